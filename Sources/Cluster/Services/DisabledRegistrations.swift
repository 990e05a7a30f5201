import Events
import Primitives

/// The instances whose last registration had `enabled=false`, which from 2.0 on no line of a node shows.
struct DisabledRegistrations {
  private struct Key: Hashable {
    var namespace: String
    var service: String
    var host: NameID

    init(_ id: ServiceID, _ host: NameID, _ names: SymbolTable) {
      (namespace, service, self.host) = (names.namespace(id), names.serviceName(id), host)
    }
  }

  private struct Registration {
    /// Nil for a provider's own line, because a gRPC client does not log its group.
    var group: String?
    var address: AddressID
    var at: Instant
  }

  private var registrations = BoundedTable<Key, Registration>("disabled-registrations")

  /// Applies a successful registration request, or a provider's line about its registration.
  @inline(__always)
  mutating func record(_ event: inout Event, _ names: SymbolTable) {
    if event.flags.contains(.disabled) || !registrations.isEmpty { update(event, names) }
  }

  @inline(never)
  private mutating func update(_ event: Event, _ names: SymbolTable) {
    guard !event.instance.isNone else { return }
    let key = Key(event.service, names.ip(event.instance), names)
    let address = names.address(event.instance)
    if event.flags.contains(.disabled) {
      let group = event.kind == .register ? names.group(event.service) : nil
      registrations[key] = Registration(group: group, address: address, at: event.at)
    } else if registrations[key]?.address == address {
      registrations[key] = nil
    }
  }

  /// The time at which an instance registered as disabled; nil if it did not.
  func time(of instance: InstanceKey, _ names: SymbolTable) -> Instant? {
    guard !registrations.isEmpty,
      let found = registrations[Key(instance.service, instance.host, names)],
      found.group == nil || found.group == names.group(instance.service),
      instance.address.isNone || instance.address == found.address
    else { return nil }
    return found.at
  }

  mutating func forEachTable(_ body: (inout TableCapacity) -> Void) {
    body(&registrations.capacity)
  }

  mutating func forget(_ service: ServiceID, at host: NameID, _ names: SymbolTable) {
    registrations[Key(service, host, names)] = nil
  }
}
