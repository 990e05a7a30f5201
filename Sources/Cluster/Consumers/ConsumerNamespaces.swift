import Events
package import Primitives

/// Finds the namespace of a consumer's list, which clients before 3.3 do not log.
package struct ConsumerNamespaces {
  private struct Choice {
    var service: ServiceID
    /// Whether a registration or an instance's address supports the choice; otherwise it is made again for each event.
    var isFinal: Bool
  }

  /// The services that servers logged.
  private var served = IDSet<ServiceID>()
  /// The pairs of service and provider IP address that servers logged.
  private var hosts = IDHashTable()
  var hostCapacity = TableCapacity("provider-hosts")
  private var servicesByName = ServicesByName()
  /// The namespace in which each application last registered.
  private var own: [NodeID: String] = [:]
  /// The choice for each application and service as logged.
  private var choices: [NodeID: [ServiceID: Choice]] = [:]

  /// The values that `forget` discarded last for each application.
  private var forgotten: [NodeID: (own: String?, choices: [ServiceID: Choice]?)] = [:]

  /// Records that a server logged a service, and a provider of it at `host` unless that is none.
  @inline(__always)
  mutating func recordServed(_ service: ServiceID, at host: NameID) {
    guard !service.isNone else { return }
    if !served.contains(service) { served.insert(service) }
    if !host.isNone { recordProvider(of: service, at: host) }
  }

  private mutating func recordProvider(of service: ServiceID, at host: NameID) {
    if hostCapacity.hasRoom(count: hosts.count) {
      hosts.set(service.key(with: host), 1)
    } else if !wasServed(service, at: host) {
      hostCapacity.recordRefusal()
    }
  }

  /// Makes room for new providers once the table is half full, by keeping only the `current` ones.
  mutating func forgetProviders(except current: some Sequence<(ServiceID, NameID)>) {
    guard hostCapacity.isCrowded(count: hosts.count) else { return }
    let kept = current.filter { wasServed($0, at: $1) }
    hosts = IDHashTable()
    for (service, host) in kept { recordServed(service, at: host) }
  }

  /// True if a server logged a provider of the service at `host`.
  package func wasServed(_ service: ServiceID, at host: NameID) -> Bool {
    hosts.find(service.key(with: host)) != 0
  }

  mutating func recordRegistration(_ event: Event, _ names: SymbolTable) {
    if !event.service.isNone { own[event.node] = names.namespace(event.service) }
  }

  /// Settles the service of the lists that follow a subscription, which are logged without their namespace.
  mutating func recordSubscription(_ event: Event, _ names: SymbolTable) {
    guard !event.service.isNone else { return }
    let logged = names.service(
      namespace: "public", group: names.group(event.service), name: names.serviceName(event.service)
    )
    choices[event.node, default: [:]][logged] = Choice(service: event.service, isFinal: true)
  }

  /// Forgets the choices for an application that starts again, possibly with other settings.
  mutating func forget(_ consumer: NodeID) {
    forgotten[consumer] = (own[consumer], choices[consumer])
    own[consumer] = nil
    choices[consumer] = choices[consumer]?.filter { !$0.value.isFinal }
  }

  /// Undoes `forget`, because the application only refreshed its configuration.
  mutating func restore(_ consumer: NodeID) {
    guard let before = forgotten.removeValue(forKey: consumer) else { return }
    (own[consumer], choices[consumer]) = before
  }

  /// Returns the service that a list event means, and the one chosen for the previous event of that list.
  mutating func resolve(_ event: Event, _ names: SymbolTable) -> (
    now: ServiceID, before: ServiceID?
  ) {
    let before = choices[event.node]?[event.service]
    if let before, before.isFinal { return (before.service, before.service) }
    let choice = choose(event, names)
    choices[event.node, default: [:]][event.service] = choice
    return (choice.service, before?.service)
  }

  private mutating func choose(_ event: Event, _ names: SymbolTable) -> Choice {
    servicesByName.learn(names)
    let group = names.group(event.service)
    let candidates = servicesByName.of(event.service, names).filter {
      served.contains($0) && names.group($0) == group
    }
    let namespace = own[event.node]
    if let service = candidates.first(where: { names.namespace($0) == namespace }) {
      return Choice(service: service, isFinal: true)
    }
    // Dubbo often subscribes in another namespace than the one in which Spring Cloud registers.
    let atHost = candidates.filter { wasServed($0, at: names.ip(event.instance)) }
    if atHost.count == 1 { return Choice(service: atHost[0], isFinal: true) }
    if let namespace {
      let name = names.serviceName(event.service)
      return Choice(
        service: names.service(namespace: namespace, group: group, name: name), isFinal: false)
    }
    let previous = choices[event.node]?[event.service]?.service ?? event.service
    return Choice(service: candidates.count == 1 ? candidates[0] : previous, isFinal: false)
  }
}
