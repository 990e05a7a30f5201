import Events
import Primitives

/// The ports of instances, from applications or the API; server logs name a gRPC instance only by its IP address.
package struct InstancePorts: Sendable {
  private struct Key: Hashable {
    var namespace: String
    /// Nil for a registration, because a gRPC client does not log its group.
    var group: String?
    var service: String
    var ip: String
  }

  private var ports = BoundedTable<Key, Set<Int>>("instance-ports")

  package init() {}

  package var isEmpty: Bool { ports.isEmpty }

  /// Records the instance of a registration or of a change in a consumer's list.
  mutating func record(_ event: Event, _ names: SymbolTable) {
    let key = Key(
      namespace: names.namespace(event.service),
      group: event.kind == .registering ? nil : names.group(event.service),
      service: names.serviceName(event.service), ip: names.text(names.ip(event.instance)))
    record(names.port(names.address(event.instance)), for: key)
  }

  /// Records an instance that a node has listed.
  package mutating func record(
    namespace: String, group: String, service: String, ip: String, port: Int
  ) {
    record(port, for: Key(namespace: namespace, group: group, service: service, ip: ip))
  }

  private mutating func record(_ port: Int, for key: Key) {
    // Two ports are enough to know that the address is ambiguous.
    guard ports[key]?.count ?? 0 < 2 else { return }
    ports[key, default: []].insert(port)
  }

  mutating func forEachTable(_ body: (inout TableCapacity) -> Void) { body(&ports.capacity) }

  mutating func forget(_ service: ServiceID, at host: NameID, _ names: SymbolTable) {
    for group in [names.group(service), nil] {
      let key = Key(
        namespace: names.namespace(service), group: group, service: names.serviceName(service),
        ip: names.text(host))
      ports[key] = nil
    }
  }

  /// The port of a service at an IP address, if exactly one is known.
  package func port(namespace: String, group: String, service: String, ip: String) -> Int? {
    let known = Set(
      [group, nil].flatMap {
        ports[Key(namespace: namespace, group: $0, service: service, ip: ip)] ?? []
      })
    return known.count == 1 ? known.first : nil
  }
}
