package import Events
package import Primitives

/// What the nodes know about a client: where it is connected, what it publishes, and whether it is a reconnect.
package struct Clients: ClusterPart {
  let cluster: ClusterState

  /// Whether `client` is connected to `node` itself; only naming-distro.log tells a connection from a peer's copy.
  @inline(__always)
  package func isNative(_ client: ClientID, on node: NodeID) -> Bool {
    nodes[node].hasUncopied(client) && coverage.has(.namingDistro, on: node)
  }

  /// The node that logged a connection without having received it from a peer, if there is exactly one.
  package func onlyNativeNode(of client: ClientID) -> NodeID? {
    let native = servers.filter { isNative(client, on: $0) }
    return native.count == 1 ? native[0] : nil
  }

  /// Whether a node removed a service of its own client because a peer's older copy of that client lacks it.
  package func isOverwritten(_ removal: Event) -> Bool {
    nodes[removal.node].isOverwritten(removal.client, at: removal.at)
  }

  /// Whether `client` publishes `service` now, as the lines of `node` say.
  package func publishes(_ client: ClientID, _ service: ServiceID, on node: NodeID) -> Bool {
    cluster.servicesByClient[node].contains(client, service)
  }

  /// The time at which a gRPC client last registered a service that it already published, according to the node with
  /// its connection.
  ///
  /// The port may have changed (`AbstractClient.addServiceInstance` keeps one instance per service), so the instance is
  /// then unknown.
  package func republished(_ client: ClientID, _ service: ServiceID) -> Instant? {
    cluster.recent.republished[client.key(with: service)]
  }

  /// True if `node` has logged that `client` registered an instance of any service.
  package func hasPublished(_ client: ClientID, on node: NodeID) -> Bool {
    !cluster.servicesByClient[node].isNew(client)
  }

  /// When a connection was made that replaced an earlier one; nil for other clients.
  package func reconnectTime(of client: ClientID) -> Instant? {
    !client.isNone && isReconnect(client) ? Instant(names.epochMilliseconds(client)) : nil
  }

  /// The time after which a node drops the copy of a connection that nobody verifies, in ms.
  package func clientExpiry(on node: NodeID) -> Int64 {
    cluster.version(of: node) == ServerVersion(2, 0, 0)
      ? NacosTiming.firstClientExpiry : NacosTiming.clientExpiry
  }

  /// True for a gRPC connection that was made before the logs of some node begin.
  func predatesLogs(_ client: ClientID) -> Bool {
    guard names.isConnection(client) else { return false }
    let made = Instant(names.epochMilliseconds(client))
    return servers.contains { node in
      let answer = coverage.shows(.namingServer, on: node, at: made, proof: .start)
      let isEarlier =
        answer == .missing ? made < nodes[node].firstSeen ?? made : answer == .beginsLater
      return isEarlier && !coverage.showsAllRegistrations(on: node, at: made)
    }
  }

  /// True for a connection that may replace one to a failed node, which that node's peers still hold.
  package func isReconnect(_ client: ClientID) -> Bool {
    guard names.isConnection(client), !names.isStandIn(client) else { return false }
    if names.isSecondConnection(client) { return true }
    // Clients notice a crash before the peers do, and a host that went silent after up to a minute and a half.
    let made = Instant(names.epochMilliseconds(client))
    return cluster.connectivity.hasLostNode
      && cluster.connectivity.hasLostNode(
        in: (made - Tolerance.reconnectAfterLoss)...(made + Tolerance.reconnectBeforeLoss))
  }

  package func isReconnect(_ new: ClientID, replacing old: ClientID) -> Bool {
    let before = Instant(names.epochMilliseconds(old))
    let after = Instant(names.epochMilliseconds(new))
    guard before < after, isReconnect(new) else { return false }
    return names.isSecondConnection(new)
      || cluster.connectivity.hasLostNode(
        in: (before + 1)...(after + Tolerance.reconnectBeforeLoss))
        && after - before > Tolerance.usualSync
  }

  /// True for a connection that was made within the logs and replaces no earlier one.
  func isNewProvider(_ client: ClientID) -> Bool {
    names.isConnection(client) && !names.isStandIn(client) && !predatesLogs(client)
      && !names.isSecondConnection(client)
      && (!isReconnect(client) || cluster.listSizes.soleConnections.contains(client))
  }

  /// The time until which a node may still hold an unlogged connection of the provider that left; nil if it has none.
  func expiryOfEarlierConnection(of removal: VisibilityTransition) -> Instant? {
    guard isReconnect(removal.client), !cluster.listSizes.soleConnections.contains(removal.client),
      !coverage.showsAllRegistrations(on: removal.cause.node, at: removal.changedAt)
    else { return nil }
    return Instant(names.epochMilliseconds(removal.client)) + Tolerance.deadConnection
  }

  /// True if a `Client remove` is from a connection whose whole life is in the log and that does not publish the service.
  ///
  /// Nacos logs the line in any case (`AbstractClient.removeServiceInstance`), as for a stop hook with its own connection.
  @inline(__always)
  func removesNothing(_ event: inout Event) -> Bool {
    !publishes(event.client, event.service, on: event.node)
      && nodes[event.node].knowsClient(event.client) && !predatesLogs(event.client)
      && !mayBeHeldUnseen(&event)
  }

  /// True for the stand-in of an instance that may have left in a period; only its own node would have named its service.
  package func mayHaveLeftUnseen(
    _ client: ClientID, of service: ServiceID, from: Instant, to: Instant
  ) -> Bool {
    guard names.isStandIn(client) else { return false }
    return cluster.prior.doubt(about: [ServiceMember.client(client)], of: service).happened(by: to)
      || servers.contains {
        cluster.interruptions.hasProvedLoss(in: .namingServer, on: $0, during: from..<max(from, to))
      }
  }

  /// True if a line about a client may concern an instance that the node has held since a hole in its log.
  func mayBeHeldUnseen(_ change: inout Event) -> Bool {
    guard let hole = cluster.interruptions.holes(in: .namingServer, on: change.node).last,
      hole.upperBound > registrations.restarts[change.node]?.last ?? .distantPast
    else { return false }
    let lines = registrations.lines(of: .init(change.client, names), on: servers, until: change.at)
      .filter { $0.service == change.service || $0.service.isNone }
    return lines.last { $0.at < hole.upperBound }?.kind.isDeparture == false
      && !lines.contains {
        $0.at >= hole.upperBound && $0.node == change.node && $0.kind.isDeparture
      }
  }

  /// The fewest connections from one host that cannot be one provider and its earlier connection.
  private static let minSharedCount = 3

  /// True if connections from `host` may come from different machines, so that the host identifies no instance.
  ///
  /// Only the line that registers a connection has the client's own address. Without its log, a host that publishes one
  /// service several times at once may be a proxy.
  /// - Complexity: O(1) if all nodes have that log, otherwise O(services)
  package func mayBeProxy(_ host: NameID) -> Bool {
    guard !host.isNone, !servers.allSatisfy(coverage.hasConnectionChecks) else { return false }
    return cluster.views.views.indices.contains { view in
      cluster.views.views[view].base.clients.keys(at: host, names).count { names.isConnection($0) }
        >= Self.minSharedCount
    }
  }
}
