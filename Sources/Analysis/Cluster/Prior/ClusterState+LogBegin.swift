package import Primitives

// Queries about the time before the logs begin.
extension ClusterState {

  /// True for a gRPC connection that was made before the logs of some node begin.
  func predatesLogs(_ client: ClientID) -> Bool {
    guard names.isConnection(client) else { return false }
    let made = Instant(names.epochMilliseconds(client))
    return (1..<nodeCount + 1).contains {
      let node = nodes[$0].node
      let answer = coverage.shows(.namingServer, on: node, at: made, proof: .start)
      let isEarlier =
        answer == .missing ? made < nodes[$0].firstSeen ?? made : answer == .beginsLater
      return isEarlier && !coverage.showsAllRegistrations(on: node, at: made)
    }
  }

  /// True for a connection that may replace one to a failed node, which that node's peers still hold.
  package func isReconnect(_ client: ClientID) -> Bool {
    guard names.isConnection(client), !names.isStandIn(client) else { return false }
    if names.isSecondConnection(client) { return true }
    // Clients notice a crash before the peers do, and a host that went silent after up to a minute and a half.
    let made = Instant(names.epochMilliseconds(client))
    return connectivity.hasLostNode
      && connectivity.hasLostNode(
        in: (made - Tolerance.reconnectAfterLoss)...(made + Tolerance.reconnectBeforeLoss))
  }

  package func isReconnect(_ new: ClientID, replacing old: ClientID) -> Bool {
    let (before, after) = (
      Instant(names.epochMilliseconds(old)), Instant(names.epochMilliseconds(new))
    )
    guard before < after, isReconnect(new) else { return false }
    return names.isSecondConnection(new)
      || connectivity.hasLostNode(in: (before + 1)...(after + Tolerance.reconnectBeforeLoss))
        && after - before > Tolerance.usualSync
  }

  /// True for a connection that was made within the logs and replaces no earlier one.
  func isNewProvider(_ client: ClientID) -> Bool {
    names.isConnection(client) && !names.isStandIn(client) && !predatesLogs(client)
      && !names.isSecondConnection(client)
      && (!isReconnect(client) || listSizes.soleConnections.contains(client))
  }

  /// The time until which a node may still hold an unlogged connection of the provider that left; nil if it has none.
  func expiryOfEarlierConnection(of removal: VisibilityTransition) -> Instant? {
    guard isReconnect(removal.client), !listSizes.soleConnections.contains(removal.client),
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
      && knowsClient(event.client, on: event.node)
      && !predatesLogs(event.client)
  }

  /// The nodes that may hold clients of which they have logged no registration.
  var nodesWithUnloggedClients: [NodeID] {
    servers.filter {
      nodes[Int($0.rawValue)].firstSeen != nil && !coverage.showsAllRegistrations(on: $0, at: now)
    }
  }

  var hasAllAccessLogs: Bool {
    coverage.hasAccessLogs && unreadMemberCount(at: now) == 0
  }
}
