import Foundation
import Glibc
import Synchronization
import Testing

/// A Nacos cluster on free loopback ports that answers the read-only requests like a given release.
final class MockCluster: Sendable {
  struct Instance: Equatable {
    var ip: String
    var service = "pay"
    var namespace = "public"
    var cluster = "DEFAULT"
    var isEnabled = true
    var weight = 1.0
  }

  struct Request {
    var node: Int
    var method: String
    var path: String
    var query: [String: String]
    var at = Date()
  }

  struct State {
    /// The instances of each node.
    var nodes: [[Instance]]
    var password: String?
    var tokenSeconds = 18_000
    var loginCount = 0
    var requests: [Request] = []
    /// Runs before each request; it may change the state, or return the status and body of the answer.
    var intercept: @Sendable (Request, inout State) -> (Int, String)? = { _, _ in nil }

    /// Takes an IP offline on these nodes.
    mutating func disable(_ ip: String, on indices: [Int] = [0, 1, 2]) {
      for node in indices {
        for index in nodes[node].indices where nodes[node][index].ip == ip {
          nodes[node][index].isEnabled = false
        }
      }
    }
  }

  let state: Mutex<State>
  let addresses: [String]
  private let version: String
  private let sockets: [Int32]

  var source: String { "nacos://\(addresses[0])" }
  var requests: [Request] { state.withLock(\.requests) }

  /// Serves nodes with the same instances while `body` runs.
  static func with(
    _ version: String = "2.5.1", nodes: Int = 3,
    _ instances: [Instance] = [Instance(ip: "10.6.1.1"), Instance(ip: "10.6.1.2")],
    _ body: (MockCluster) throws -> Void
  ) throws {
    let cluster = try MockCluster(version, State(nodes: Array(repeating: instances, count: nodes)))
    defer { for socket in cluster.sockets { shutdown(socket, Int32(SHUT_RDWR)) } }
    try body(cluster)
  }

  private init(_ version: String, _ state: State) throws {
    let listeners = try state.nodes.map { _ in try Self.listener() }.sorted { $0.port < $1.port }
    (self.version, sockets) = (version, listeners.map(\.socket))
    addresses = listeners.map { "127.0.0.1:\($0.port)" }
    self.state = Mutex(state)
    for node in sockets.indices { Thread { self.serve(node) }.start() }
  }

  func change(_ body: (inout State) -> Void) { state.withLock { body(&$0) } }

  /// Runs `nacoscope COMMAND SOURCE WORDS` to its end.
  func run(_ command: String, _ words: String = "", password: String? = nil) throws
    -> ToolRunner.ProcessResult
  {
    var result = ToolRunner.ProcessResult(status: -1, out: "", err: "")
    try RunningTool.with(
      [command, source] + words.split(separator: " ").map(String.init),
      environment: password.map { ["NACOS_USERNAME": "ops", "NACOS_PASSWORD": $0] } ?? [:]
    ) { tool in
      try tool.wait { tool.status != nil }
      result = ToolRunner.ProcessResult(
        status: tool.status ?? -1, out: try tool.lines().joined(separator: "\n"),
        err: try tool.errorLines().joined(separator: "\n"))
    }
    return result
  }

  // MARK: HTTP

  private static func listener() throws -> (socket: Int32, port: UInt16) {
    let socket = socket(AF_INET, Int32(SOCK_STREAM.rawValue | SOCK_CLOEXEC.rawValue), 0)
    var address = sockaddr_in()
    (address.sin_family, address.sin_addr.s_addr) = (UInt16(AF_INET), UInt32(0x7F00_0001).bigEndian)
    var size = socklen_t(MemoryLayout<sockaddr_in>.size)
    let isBound = unsafe withUnsafeMutablePointer(to: &address) {
      unsafe $0.withMemoryRebound(to: sockaddr.self, capacity: 1) {
        unsafe bind(socket, $0, size) == 0 && getsockname(socket, $0, &size) == 0
      }
    }
    try #require(isBound && listen(socket, 16) == 0)
    return (socket, UInt16(bigEndian: address.sin_port))
  }

  private func serve(_ node: Int) {
    while case let connection = accept(sockets[node], nil, nil), connection >= 0 || errno == EINTR {
      guard connection >= 0 else { continue }
      let handle = FileHandle(fileDescriptor: connection)
      var text = ""
      // The password is the last field of a login, and only a login has a body.
      while !text.contains(text.hasPrefix("POST") ? "password=" : "\r\n\r\n"),
        case let data = handle.availableData, !data.isEmpty
      {
        text += String(decoding: data, as: UTF8.self)
      }
      let (status, body) = answer(text, on: node)
      let reply = Array(
        "HTTP/1.1 \(status) X\r\nLocation: /moved\r\nContent-Length: \(body.utf8.count)\r\n\r\n\(body)"
          .utf8)
      if status != 0 { _ = unsafe send(connection, reply, reply.count, Int32(MSG_NOSIGNAL)) }
      shutdown(connection, Int32(SHUT_RDWR))
      close(connection)
    }
    close(sockets[node])
  }

  /// Status 0 closes the connection without an answer.
  private func answer(_ text: String, on node: Int) -> (Int, String) {
    let words = text.split(separator: " ", maxSplits: 2).map(String.init)
    guard words.count == 3, let url = URLComponents(string: words[1]) else { return (0, "") }
    let query = (url.queryItems ?? []).map { ($0.name, $0.value ?? "") }
    let request = Request(
      node: node, method: words[0], path: url.path, query: Dictionary(query) { $1 })
    return state.withLock { state in
      state.requests.append(request)
      let intercept = state.intercept
      if let answer = intercept(request, &state) { return answer }
      guard request.path.hasPrefix(isV3 ? "/nacos/v3/" : "/nacos/v1/") else {
        return (isV3 ? 410 : 404, "{}")
      }
      if let password = state.password, request.path.hasSuffix("/login") {
        guard text.removingPercentEncoding?.hasSuffix("password=\(password)") == true else {
          return (isV3 ? 500 : 403, "user not found!")
        }
        state.loginCount += 1
        return (
          200,
          #"{"accessToken":"mock.token.\#(state.loginCount)","tokenTtl":\#(state.tokenSeconds)}"#
        )
      }
      if state.password != nil, !text.contains("Authorization: Bearer mock.token.") {
        return (403, "{}")
      }
      return answer(request, state.nodes[node])
    }
  }

  // MARK: Nacos

  private var isV3: Bool { version.hasPrefix("3") }

  private func answer(_ request: Request, _ all: [Instance]) -> (Int, String) {
    func json(_ value: Any, isWrapped: Bool) -> (Int, String) {
      let whole = isWrapped ? ["code": isV3 ? 0 : 200, "data": value] : value
      let data = try? JSONSerialization.data(withJSONObject: whole)
      return (200, String(decoding: data ?? Data(), as: UTF8.self))
    }
    let inNamespace = all.filter { $0.namespace == request.query["namespaceId"] }
    let own = inNamespace.filter { $0.service == request.query["serviceName"] }
    switch request.path.split(separator: "/").suffix(2).joined(separator: "/") {
    case "cluster/nodes", "node/list":
      let members = addresses.map { ["address": $0, "extendInfo": ["version": version]] }
      return json(members, isWrapped: true)
    case "console/namespaces", "namespace/list":
      return json([["namespace": isV3 ? "public" : ""], ["namespace": "test"]], isWrapped: true)
    case "server/state", "core/state":
      return json(
        ["startup_mode": addresses.count == 1 ? "standalone" : "cluster"], isWrapped: isV3)
    case "service/names":
      let names = Dictionary(grouping: all, by: \.namespace).mapValues {
        Array(Set($0.map(\.service)))
      }
      return json(["services": names], isWrapped: false)
    case "operator/metrics", "ops/metrics":
      return json(
        ["serviceCount": Set(all.map { [$0.namespace, $0.service] }).count], isWrapped: isV3)
    case "operator/switches", "ops/switches": return json(["pushEnabled": true], isWrapped: isV3)
    case "cluster/self", "node/self":
      return json(["address": addresses[request.node]], isWrapped: true)
    case "publisher/list": return (404, "{}")
    case "catalog/services", "service/list":
      let page = page(of: inNamespace, request)
      return json(isV3 ? ["pageItems": page] : page, isWrapped: isV3)
    case _ where own.isEmpty: return (isV3 ? 404 : 500, "caused: service x is not found!;")
    case "catalog/service":
      return json(["clusters": Set(own.map(\.cluster)).map { ["name": $0] }], isWrapped: false)
    case "ns/service": return json(["clusterMap": clusters(own)], isWrapped: true)
    default:
      let hosts = hosts(own.filter { $0.cluster == request.query["clusterName"] })
      return json(isV3 ? hosts : ["list": hosts, "count": hosts.count], isWrapped: isV3)
    }
  }

  private func page(of instances: [Instance], _ request: Request) -> [[String: Any]] {
    let all = Dictionary(grouping: instances, by: \.service).sorted { $0.key < $1.key }
    let numbers = ["pageNo", "pageSize"].map { Int(request.query[$0] ?? "") ?? 1 }
    let first = max(0, numbers[0] - (version.hasPrefix("1") ? 0 : 1)) * numbers[1]
    let page = all.count < numbers[1] && !isV3 ? all[...] : all.dropFirst(first).prefix(numbers[1])
    return page.map {
      ["serviceName": $0, "groupName": "DEFAULT_GROUP", "clusterMap": clusters($1)]
    }
  }

  private func clusters(_ instances: [Instance]) -> [String: Any] {
    Dictionary(grouping: instances, by: \.cluster).mapValues { ["hosts": hosts($0)] }
  }

  private func hosts(_ instances: [Instance]) -> [[String: Any]] {
    instances.map {
      [
        "ip": $0.ip, "port": 80, "enabled": $0.isEnabled, isV3 ? "healthy" : "valid": true,
        "weight": $0.weight, "metadata": ["db": "metadata-secret"],
      ]
    }
  }
}
