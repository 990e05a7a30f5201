import Foundation
import TestSupport
import Testing

@Suite("A nacos+k8s:// source asks every member through the pod proxy", .waits)
struct PodProxyTests {
  private static let source = "nacos+k8s://prod/nacos-*"
  private static let password = "pw-71c3"

  /// Runs nacoscope with the fake `kubectl`; `body` gets a function that returns its calls and URLs.
  private func run(
    _ words: [String], _ cluster: MockCluster, _ variables: [String: String] = [:],
    _ body: (RunningTool, () -> String) throws -> Void
  ) throws {
    try ScratchDirectory.with { folder in
      let fake = URL(fileURLWithPath: #filePath + "/../../../Inputs/pod-proxy").standardized.path
      let calls = folder.path + "/calls"
      let environment = [
        "PATH": fake + ":/usr/bin:/bin", "SERVERS": cluster.addresses.joined(separator: " "),
        "CALLS": calls, "NACOS_USERNAME": "ops", "NACOS_PASSWORD": Self.password,
      ]
      try RunningTool.with(words, environment: environment.merging(variables) { $1 }) { tool in
        try body(tool) { (try? String(contentsOfFile: calls, encoding: .utf8)) ?? "" }
      }
    }
  }

  /// A deploy check of an instance that is offline on `nodes`.
  private func check(
    _ variables: [String: String] = [:], version: String = "2.5.1", nodes: [Int] = [0, 1, 2],
    _ prepare: (MockCluster) -> Void = { _ in }
  ) throws -> (status: Int32?, text: String, calls: String) {
    var result: (Int32?, String, String) = (nil, "", "")
    try MockCluster.with(version) { cluster in
      cluster.change {
        $0.disable("10.6.1.2", on: nodes)
        $0.password = Self.password
      }
      prepare(cluster)
      try run(["status", Self.source, "10.6.1.2:80", "--expect", "offline"], cluster, variables) {
        tool, calls in
        try tool.wait { tool.status != nil }
        let lines = try tool.lines() + tool.errorLines()
        result = (tool.status, lines.joined(separator: "\n"), calls())
      }
    }
    return result
  }

  @Test(
    "a check passes, with no secret in an argument or URL",
    arguments: Sweep.cases(["2.5.1", "3.0.3"], every: 2))
  func login(version: String) throws {
    let result = try check(version: version)
    #expect(result.status == 0, "\(result.text)")
    #expect(result.calls.contains("POST /api/v1/namespaces/prod/pods/nacos-"))
    #expect(!result.calls.contains(Self.password) && !result.calls.contains("mock.token"))
    #expect(!result.calls.contains(/POST .*mysql/))
    #expect(result.calls.contains(/--context.staging proxy/))
  }

  @Test("members with pod IPs are named after their pods") func names() throws {
    let result = try check(["MEMBER": "10.200.0.{}:8848"], nodes: [0, 1])
    #expect(result.status == 1 && result.text.contains("nacos-2 still"), "\(result.text)")
  }

  @Test(
    "a member without a pod, or a silent pod that may be a node, fails the check",
    arguments: [
      ("nacos-0 nacos-1", "no running pod of"), ("", "pod matches"),
      ("nacos-0 nacos-1 nacos-2 nacos-3", "nacos-*: nacos-3: Kubernetes cannot reach the pod"),
    ])
  func missing(pods: String, reason: String) throws {
    let result = try check(["PODS": pods])
    #expect(result.status == 2 && result.text.contains(reason), "\(result.text)")
  }

  @Test("a pod that the other members do not list is read too") func split() throws {
    let result = try check(nodes: [0, 1]) { cluster in
      let all = cluster.addresses.map { #"{"address":"\#($0)"}"# }
      cluster.change {
        $0.intercept = { request, _ in
          let listed = request.node == 2 ? all[2] : all[0] + "," + all[1]
          return request.path.hasSuffix("cluster/nodes")
            ? (200, #"{"code":200,"data":[\#(listed)]}"#) : nil
        }
      }
    }
    #expect(result.status == 1 && result.text.contains("nacos-2 still"), "\(result.text)")
  }

  @Test(
    "an error of Kubernetes is not taken for one of Nacos",
    arguments: [
      ("GET", 401, "log in to Kubernetes again"), ("GET", 403, "get on pods/proxy"),
      ("GET", 503, "not in Nacos"), ("POST", 403, "create to log in"),
      ("POST", 500, "not in Nacos"),
    ])
  func errors(method: String, status: Int, reason: String) throws {
    let result = try check(["FAIL_" + method: "\(status)"])
    #expect(result.status == 2 && result.text.contains(reason), "\(result.text)")
    #expect(!result.text.contains("NACOS_PASSWORD"))
    #expect(result.calls.contains("POST ") == (method == "POST"))
  }

  @Test("a standalone server may call itself anything") func standalone() throws {
    try MockCluster.with(nodes: 1) { cluster in
      let variables = ["PODS": "nacos-mysql-0 nacos-0", "MEMBER": "nacos.example:8848"]
      try run(["status", Self.source, "--all"], cluster, variables) { tool, _ in
        try tool.wait { tool.status != nil }
        let text = try (tool.lines() + tool.errorLines()).joined(separator: "\n")
        #expect(tool.status == 0 && text.contains("nacos-0"), "\(text)")
      }
    }
  }

  @Test("a wrong password is an error of Nacos, and is sent once") func wrongPassword() throws {
    let result = try check(["NACOS_PASSWORD": "other"])
    #expect(result.status == 2 && result.text.contains("the login was refused"), "\(result.text)")
    #expect(result.calls.matches(of: /POST .*v1.auth/).count == 1)
  }

  @Test("kubectl is replaced when it ends, and ends when nacoscope is killed")
  func lifetime() throws {
    try MockCluster.with { cluster in
      try run(["follow", Self.source, "--interval", "1s"], cluster) { tool, calls in
        func proxies() -> [(id: Int32, socket: String)] {
          calls().matches(of: /(\d+) .*--unix-socket=(\S+)/).compactMap { match in
            Int32(match.1).map { ($0, String(match.2)) }
          }
        }
        func hasSocket() -> Bool { FileManager.default.fileExists(atPath: proxies()[1].socket) }
        func isRunning() -> Bool {
          FileManager.default.fileExists(atPath: "/proc/\(proxies()[1].id)/exe")
        }
        try tool.wait { !cluster.requests.isEmpty }
        kill(try #require(proxies().first).id, SIGTERM)
        try tool.wait { proxies().count == 2 && hasSocket() }
        try #require(proxies().count == 2 && isRunning())
        tool.signal(SIGKILL)
        try tool.wait { !isRunning() }
        #expect(!isRunning() && !hasSocket())
      }
    }
  }
}
