import Events
package import Primitives

// Queries that the nodes' own lines answer, without the history of each instance.
extension ServiceHistory {
  /// Skips the service's writes and named instances, which the queries in this file do not need.
  package convenience init(
    linesOf service: ServiceID, until moment: Instant = .distantFuture, _ cluster: ClusterState
  ) {
    self.init(service, until: moment, instances: [], writes: ServiceWrites(), cluster)
  }

  private func replay(of node: NodeID) -> ServiceReplay? { replays.first { $0.node == node } }

  private func running(at moment: Instant) -> [ServiceReplay] {
    replays.filter { cluster.history(of: $0.node).isRunning(at: moment) }
  }

  var isOffered: Bool { running(at: moment).contains(where: \.offersAny) }

  /// The 1.x instances of each running node.
  func datumInstances(at moment: Instant) -> [InstanceID] {
    running(at: moment).flatMap(\.state.instances.keys)
  }

  /// True if any node held the operation's target.
  package func wasHeld(_ operation: Operation, at time: Instant) -> Bool {
    replays.contains { $0.held(operation, at: time, names) }
  }

  package func hasChange(on node: NodeID, since: Instant) -> Bool {
    replay(of: node)?.transitions.contains { $0.to >= since } == true
  }

  /// True if the node removed an instance, other than by restarting.
  package func hasRemoval(on node: NodeID, since: Instant) -> Bool {
    replay(of: node)?.transitions.contains { $0.kind == .gone && !$0.byRestart && $0.to >= since }
      == true
  }

  package func listedConnections(on node: NodeID) -> [ClientID] {
    replay(of: node)?.state.clients.keys { $1 == .shown && names.isConnection($0) } ?? []
  }

  /// The nodes that hold an instance registered over HTTP; none if its provider has switched to gRPC.
  package func httpHolders(of instance: InstanceID) -> [NodeID] {
    let address = names.address(instance)
    func clients(_ replay: ServiceReplay) -> [ClientID] {
      replay.state.clients.keys(at: names.ip(address), names)
    }
    guard !replays.flatMap(clients).contains(where: names.isConnection) else { return [] }
    return replays.filter { replay in
      replay.state.instances[instance] != nil
        || clients(replay).contains { names.address($0) == address }
    }.map(\.node)
  }

  /// The size of a node's list, given the last step of each known instance there; nil if the logs do not show it.
  package func listedCount(on node: NodeID, _ steps: [ListingStep], at moment: Instant) -> Int? {
    let replay = replay(of: node)
    // A pushed list also counts the instances that registered before the logs, which no line names.
    if let replay, !replay.isV1, replay.state.delivered >= 0 { return Int(replay.state.delivered) }
    guard replay?.isV1 == true || cluster.coverage.showsAllRegistrations(on: node, at: moment),
      steps.allSatisfy({ $0.state != .unknown || $0.reason == .neverRegistered })
    else { return nil }
    return steps.count { $0.state.isListed == true }
  }

  /// Describes the service if no node that was running at `moment` offers an instance.
  func emptied(peakCount: Int, at moment: Instant) -> EmptyService? {
    var last: VisibilityTransition?
    var hiddenAt = Instant.distantFuture
    var hidden = 0
    let informative = running(at: moment).filter { !$0.namesNoPublisher }
    // Only a complete list reveals instances registered before the logs begin.
    guard
      informative.contains(where: {
        $0.isV1 || $0.state.delivered >= 0 || coverage.isLoggedSinceStart($0.node, at: moment)
      })
    else { return nil }
    // Only a list shows whether an instance is offline.
    let listed = informative.filter { $0.state.delivered >= 0 }
    for replay in listed.isEmpty ? informative : listed {
      guard !replay.offersAny, !replay.holdsUnloggedClients else { return nil }
      hidden = max(hidden, replay.state.clients.count + replay.state.instances.count)
      if let own = replay.transitions.last(where: { $0.kind == .gone || $0.kind == .hidden }),
        !(last?.changedAt).happened(by: own.changedAt)
      {
        last = own
      }
      // The last instance went offline before it left.
      if replay.transitions.last?.kind == .gone, let offline = replay.transitions.dropLast().last,
        offline.kind == .hidden, replay.transitions.last?.wasShown == false
      {
        hiddenAt = min(hiddenAt, offline.changedAt)
      }
    }
    return last.map {
      EmptyService(
        service: service, peakCount: peakCount, hidden: hidden, last: $0,
        since: min($0.changedAt, hiddenAt),
        nodes: (listed.isEmpty ? informative : listed).map(\.node))
    }
  }
}
