import Detectors
import Events
import JSON
import Outputs
import Primitives

/// Parses the answers to each `APIQuestion`.
///
/// Every method throws if a field is missing: a list that is taken for empty would let a deploy check pass.
struct APIAnswer {
  typealias Instances = [Registry.Address: Registry.Listing]

  struct Invalid: Error {}

  /// The document without the envelope `{"code":0,"data":…}`, which most answers have.
  private let data: LazyJSONValue

  init(_ body: [UInt8]) throws {
    let document = try LazyJSONValue(body)
    guard let envelope = try? document.members(["code", "data"]), let code = envelope[0] else {
      data = document
      return
    }
    guard [0, 200].contains(try code.value().integer) else { throw Invalid() }
    data = try Self.need(envelope[1])
  }

  /// Whether an error says that the service or its Nacos cluster does not exist.
  ///
  /// The status is 400, 404 or 500, depending on the release, so only the text shows it.
  static func meansNotFound(_ response: APIRequest.Response) -> Bool {
    let text = String(decoding: response.body.prefix(4_096), as: UTF8.self)
    return [400, 404, 500].contains(response.status)
      && (text.contains(" is not found") || text.contains("\"code\":21008"))
  }

  /// The reason that an error gives, on one line; empty if it has none.
  static func reason(_ response: APIRequest.Response) -> String {
    let text = String(decoding: response.body.prefix(4_096), as: UTF8.self)
    let reason =
      text.hasPrefix("{") ? (try? JSONValue(reading: text))?["message"]?.string ?? "" : text
    guard !reason.hasPrefix("<"), !reason.hasPrefix("[") else { return "" }
    return reason.split(whereSeparator: \.isWhitespace).joined(separator: " ")
  }

  func token() throws -> (text: String, lifeSeconds: Int64) {
    let fields = try data.members(["accessToken", "tokenTtl"])
    let text = try Self.need(fields[0]?.string)
    guard APILogin.isToken(text) else { throw Invalid() }
    return (text, try Self.need(fields[1]?.value().integer))
  }

  func members() throws -> MemberListAnswer { try Self.need(MemberListAnswer(data.value())) }

  func ownAddress() throws -> String {
    try Self.need(MemberListAnswer.Entry(data.value())).view.address
  }

  /// The key is `standalone_mode` up to 2.2.
  func isStandalone() throws -> Bool {
    let fields = try data.members(["startup_mode", "standalone_mode"])
    return try Self.need((fields[0] ?? fields[1])?.string) == "standalone"
  }

  /// The number of services in each namespace that has some; the key is `META-INF/services` from 2.2.1 on.
  func serviceCounts() throws -> [String: Int] {
    let fields = try data.members(["services", "META-INF/services"])
    let counts = try Self.need(fields[0] ?? fields[1]).entries().map {
      (try Self.need($0.key.string), try $0.value.elements().count)
    }
    return Dictionary(firstOf: counts.filter { $0.1 > 0 })
  }

  func metrics() throws -> (services: Int?, clients: Int?, connections: Int?) {
    let counts = try data.members(["serviceCount", "clientCount", "responsibleClientCount"]).map {
      try $0?.value().integer.flatMap { 0...1 << 40 ~= $0 ? Int($0) : nil }
    }
    return (counts[0], counts[1], counts[2])
  }

  func switches() throws -> Registry.Switches {
    let document = try data.value()
    var switches = Registry.Switches()
    switches.pushes = document["pushEnabled"]?.bool ?? true
    switches.checksHealth = document["healthCheckEnabled"]?.bool ?? true
    switches.usesDistro = document["distroEnabled"]?.bool ?? true
    switches.writesTwice = document["doubleWriteEnabled"]?.bool ?? false
    switches.overriddenStatus = document["overriddenServerStatus"]?.string.flatMap {
      ["", "null"].contains($0) ? nil : $0.clipped(to: 40)
    }
    return switches
  }

  /// The gRPC connections of the naming clients, each with the time since its last message.
  ///
  /// The connections of the peers show the node's clock. Without one, `now` on this machine has to do.
  func connections(at now: Int64) throws -> [Registry.Connection] {
    let all = try data.entries().map { try Self.connection(id: Self.need($0.key.string), $0.value) }
    let clock = all.map(\.activeAt).reduce(
      all.contains(where: \.isPeer) ? 0 : now - Tolerance.connectionClock, max)
    return all.filter { !$0.isPeer && !$0.isForConfig }.map {
      Registry.Connection(id: $0.id, host: $0.host, idleMs: clock - $0.activeAt)
    }
  }

  private struct Connection {
    let id, host: String
    let activeAt: Int64
    let isPeer, isForConfig: Bool
  }

  private static func connection(id: String, _ entry: LazyJSONValue) throws -> Connection {
    let fields = try need(entry.members(["metaInfo"])[0]).members([
      "clientIp", "lastActiveTime", "clusterSource", "labels",
    ])
    guard let activeAt = try fields[1]?.value().integer, 0...1 << 43 ~= activeAt else {
      throw Invalid()
    }
    return Connection(
      id: id, host: IPAddress.canonical(try need(fields[0]?.string)), activeAt: activeAt,
      isPeer: try fields[2]?.value().bool == true,
      isForConfig: try fields[3]?.value()["module"]?.string == "config")
  }

  /// The instances that one connection has registered.
  func published() throws -> [ListDifferences.Instance] {
    try data.elements().map { item in
      let one = try item.value()
      let service = Registry.Service(
        namespace: try Self.need(one["namespace"]?.string),
        group: try Self.need(one["group"]?.string), name: try Self.need(one["serviceName"]?.string))
      let instance = try Self.need(one["registeredInstance"])
      let address = Registry.Address(
        ip: IPAddress.canonical(try Self.need(instance["ip"]?.string)),
        port: Int(try Self.need(instance["port"]?.integer)))
      return ListDifferences.Instance(service: service, address: address)
    }
  }

  /// The ids of the clients that have registered this address.
  func publishers(of address: Registry.Address) throws -> [String] {
    let own = try data.value().elements.filter {
      $0["ip"]?.string.map { IPAddress.canonical($0) } == address.ip
        && $0["port"]?.integer == Int64(address.port)
    }
    return Set(try own.map { try Self.need($0["clientId"]?.string) }).sorted()
  }

  func namespaces() throws -> [String] {
    try data.elements().map {
      let id = try Self.need($0.members(["namespace"])[0]?.string)
      return id.isEmpty ? "public" : id
    }
  }

  /// The services of a page, also those without instances.
  func page(of namespace: String, _ api: APIVersion) throws -> [(Registry.Service, Instances)] {
    let items = api == .v1 ? data : try Self.need(data.members(["pageItems"])[0])
    return try items.elements().map { item in
      let fields = try item.members(["serviceName", "groupName", "clusterMap"])
      let service = Registry.Service(
        namespace: namespace, group: try Self.need(fields[1]?.string),
        name: try Self.need(fields[0]?.string))
      var instances: Instances = [:]
      for cluster in try Self.need(fields[2]).entries() {
        try Self.add(Self.need(cluster.value.members(["hosts"])[0]).elements(), to: &instances)
      }
      return (service, instances)
    }
  }

  func clusters(_ api: APIVersion) throws -> [String] {
    let fields = try data.members(["clusters", "clusterMap"])
    return api == .v1
      ? try Self.need(fields[0]).elements().map { try Self.need($0.members(["name"])[0]?.string) }
      : try Self.need(fields[1]).entries().map { try Self.need($0.key.string) }
  }

  func addInstances(_ api: APIVersion, to instances: inout Instances) throws {
    guard api == .v1 else { return try Self.add(data.elements(), to: &instances) }
    let fields = try data.members(["list", "count"])
    let items = try Self.need(fields[0]).elements()
    guard try fields[1]?.value().integer == Int64(items.count) else { throw Invalid() }
    try Self.add(items, to: &instances)
  }

  private static func add(_ items: [LazyJSONValue], to instances: inout Instances) throws {
    for item in items {
      let fields = try item.members(["ip", "port", "enabled", "healthy", "valid", "weight"])
      let address = Registry.Address(
        ip: IPAddress.canonical(try need(fields[0]?.string)),
        port: Int(try need(fields[1]?.value().integer)))
      let isEnabled = try need(fields[2]?.value().bool)
      let isHealthy = try need((fields[3] ?? fields[4])?.value().bool)
      let health: ListingState = isHealthy ? .online : .unhealthy
      let listing = Registry.Listing(
        state: isEnabled ? health : .offline, weight: try fields[5]?.value().number)
      // An address can be registered in two Nacos clusters, and gets calls if either lists it.
      if instances[address].map({ rank($0) < rank(listing) }) ?? true {
        instances[address] = listing
      }
    }
  }

  private static func rank(_ listing: Registry.Listing) -> (Int, Double) {
    ([.unhealthy: 1, .online: 2][listing.state] ?? 0, listing.weight ?? 0)
  }

  private static func need<Value>(_ value: Value?) throws -> Value {
    guard let value else { throw Invalid() }
    return value
  }
}
