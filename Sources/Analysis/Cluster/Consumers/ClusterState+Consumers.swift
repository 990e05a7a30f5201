import Primitives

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
    case .springStarting: consumerNamespaces.forget(event.node)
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
    let cluster = names.name(names.cluster(event.instance))
    event.service = service
    event.instance = names.instance(service, names.address(event.instance))
    names.setCluster(event.instance, cluster)
  }

  /// Applies an event of an application's log to `consumers`.
  @inline(never)
  func observeConsumer(_ event: Event) {
    consumers.observe(event) { connection in
      if let node = node(of: names.text(connection.server)) { return node }
      // The address may be that of a load balancer.
      return connection.client.isNone ? nil : servers.first { isNative(connection.client, on: $0) }
    }
  }
}
