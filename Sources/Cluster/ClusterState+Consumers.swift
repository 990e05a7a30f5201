package import Events
import Primitives

// Passes the events of applications on to the consumers' lists, in the namespace that the servers use.
extension ClusterState {
  /// Gives an event of a consumer's list the service and instance that the servers use, and learns those from other events.
  ///
  /// `observe` does this too. Call it first if the event is shown before that, or is not observed at all.
  @inline(__always)
  package func resolveConsumerNamespace(_ event: inout Event) {
    switch event.kind {
    case .clientChange, .clientRemove:
      consumerNamespaces.recordServed(event.service, at: names.ip(event.client))
    case .datumAdded, .listed, .unlisted, .push:
      consumerNamespaces.recordServed(event.service, at: names.ip(event.instance))
    case .registering: consumerNamespaces.recordRegistration(event, names)
    case .subscribing: consumerNamespaces.recordSubscription(event, names)
    case .springStarting: consumerNamespaces.forget(event.node)
    case .springStarted where event.isRefresh: consumerNamespaces.restore(event.node)
    case .emptyListIgnored: resolveIgnoredList(&event)
    case .consumerAdded, .consumerChanged, .consumerDropped, .listReceived, .listEmptied:
      resolveList(&event)
    default: break
    }
  }

  @inline(never)
  private func resolveList(_ event: inout Event) {
    guard !event.service.isNone, names.namespace(event.service) == "public" else { return }
    let (service, before) = consumerNamespaces.resolve(event, names)
    if let before, before != service {
      consumers.moveList(of: event.node, from: before, to: service)
    }
    guard service != event.service else { return }
    let cluster = names.knownCluster(event.instance)
    event.service = service
    event.instance = names.instance(service, names.address(event.instance))
    names.setCluster(event.instance, cluster)
  }

  /// Finds the service of an ignored list, which most clients log without its group.
  @inline(never)
  private func resolveIgnoredList(_ event: inout Event) {
    let parts = names.text(event.name).split(separator: "@@").map(String.init)
    guard event.service.isNone, let first = parts.first else { return }
    let (group, name): (String?, String) = parts.count > 1 ? (first, parts[1]) : (nil, first)
    func fits(_ service: ServiceID) -> Bool {
      names.serviceName(service) == name && (group == nil || names.group(service) == group)
    }
    if let held = consumers.services(of: event.node).first(where: fits) {
      return event.service = held
    }
    let groups = Set(viewsOfService.keys.filter(fits).map { names.group($0) })
    event.service = names.service(namespace: "", group: group ?? groups.min() ?? "", name: name)
    resolveList(&event)
  }

  /// Applies an event of an application's log to `consumers`.
  @inline(never)
  func observeConsumer(_ event: Event) {
    consumers.observe(event) { connection in
      if let node = node(of: names.text(connection.server)) { return node }
      // The address may be that of a load balancer.
      return connection.client.isNone
        ? nil : servers.first { clients.isNative(connection.client, on: $0) }
    }
  }
}
