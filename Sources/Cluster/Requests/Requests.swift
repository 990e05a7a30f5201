import Events
package import Primitives

/// What a recorded operation meant: its channel, its owner, and the changes that belong to it.
package struct Requests: ClusterPart {
  let cluster: ClusterState

  /// True if a successful offline or removal request explains why an instance left.
  package func isRequested(_ leaving: RecentEvents.InstanceDeparture) -> Bool {
    operations.ids(of: leaving.service).contains { id in
      guard operations[id].kind.hides, operations[id].wasAccepted, let span = operations[id].span,
        span.from <= leaving.at, span.to >= leaving.at - Tolerance(isV1: true).late
      else { return false }
      let target = operations[id].instance
      if !target.isNone, !leaving.instance.isNone { return target == leaving.instance }
      let host = operations[id].target.host(names)
      // With NAT, the connection has another IP address than its instance.
      return host == leaving.host || host.isNone || leaving.host.isNone
        || !cluster.consumerNamespaces.wasServed(leaving.service, at: host)
    }
  }

  /// The time until which an operation's returns are tracked: the next operation on the same instance, or the time limit.
  package func windowEnd(_ operation: Operation) -> Instant {
    let limit = (operation.span?.to ?? now) + OperationStore.window
    return min(operation.closedAt ?? limit, limit)
  }

  /// The channel that carries an operation to the other nodes.
  package func channel(of operation: borrowing Operation) -> Channel {
    let isV1 = operation.span.map { nodes[$0.node].isV1(at: $0.from) } ?? false
    // A removal reaches only the kind of instance that it names. The body of a console write may not be logged.
    let isPersistent =
      operation.persistent
      || !operation.kind.isRemoval && cluster.storage.isPersistent(operation.instance)
    return Channel(operation.kind, isPersistent: isPersistent, isV1: isV1)
  }

  /// The weight change that a request caused, if a datum line shows one.
  package func weightChange(by operation: Operation) -> RecentEvents.WeightChange? {
    guard let span = operation.span, !operation.instance.isNone else { return nil }
    let (from, to) = (span.from - Tolerance.requestLine, span.to + Tolerance(isV1: true).lag)
    return cluster.recent.weights.first {
      $0.instance == operation.instance && $0.at >= from && $0.at <= to
    }
  }

  /// Whether the node that executed `operation` owned its instance by the members it knew then; nil when that is not known.
  package func isExecutedByOwner(_ operation: Operation) -> Bool? {
    let owner = ownerAddress(of: operation.instance, for: operation).flatMap {
      cluster.node(of: $0)
    }
    return owner.map { $0 == operation.span?.node }
  }

  /// The node to which `node` now forwards requests for `instance`; nil if that is not known.
  package func owner(of instance: InstanceID, seenBy node: NodeID) -> NodeID? {
    guard !instance.isNone else { return nil }
    let tag = ownerTag(names.service(instance), instance, isV1: nodes[node].isV1(at: now))
    return owner(ofTag: tag, seenBy: node)
  }

  package func owner(ofTag tag: String, seenBy node: NodeID) -> NodeID? {
    cluster.membership.owner(of: tag, seenBy: node).flatMap(cluster.node(of:))
  }

  /// Address of the owner of `instance`, according to the member list at the time of `operation`; nil if unknown.
  func ownerAddress(of instance: InstanceID, for operation: Operation) -> String? {
    guard !instance.isNone, let span = operation.span else { return nil }
    let isV1 = nodes[span.node].isV1(at: span.from)
    let tag = ownerTag(names.service(instance), instance, isV1: isV1)
    return Membership.owner(of: tag, among: operation.members)
  }

  /// The string that Nacos hashes to choose an owner: the service name on 1.x, the instance address later.
  ///
  /// Source: `DistroMapper`; docs/contributing/nacos.md, Responsible node.
  package func ownerTag(_ service: ServiceID, _ instance: InstanceID, isV1: Bool) -> String {
    isV1
      ? "\(names.group(service))@@\(names.serviceName(service))"
      : names.text(names.address(instance))
  }
}
