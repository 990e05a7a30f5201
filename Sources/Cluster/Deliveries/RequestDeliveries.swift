import Events
import Primitives

/// When each operation reached each node.
package struct Deliveries: ClusterPart {
  let cluster: ClusterState

  /// The delivery of `operation` to each node, in node order, by the lines that are retained.
  ///
  /// Pass the current history of its service, and that of its target, if they are already available.
  package func all(
    of operation: Operation, _ service: ServiceHistory? = nil, _ target: InstanceHistory? = nil
  ) -> [Delivery] {
    guard let change = Change(operation, cluster) else {
      // If the instance is unknown, the service's lists are the only evidence.
      return operation.listed.isEmpty
        ? servers.map { Delivery($0, .unknown, .hiddenBody) } : operation.listed
    }
    if let miss = operation.miss {
      let reason: Delivery.Reason =
        switch miss {
        case .kind: .otherKind
        case .cluster: .otherCluster
        case .twin: .twin
        }
      return servers.map { Delivery($0, .needless, reason) }
    }
    let service = service ?? ServiceHistory(operation.service, cluster)
    return RequestDeliveries(
      operation: operation, change: change, service: service,
      history: target ?? service.history(of: operation)
    ).all()
  }

  /// The returns that the nodes' own lines show within the window of an offline or removal with these deliveries.
  package func returns(
    of operation: Operation, _ deliveries: [Delivery], _ service: ServiceHistory,
    _ target: InstanceHistory
  ) -> [Return] {
    guard operation.kind.hides, let change = Change(operation, cluster) else { return [] }
    let request = RequestDeliveries(
      operation: operation, change: change, service: service, history: target)
    return deliveries.compactMap(request.return)
  }
}

/// Adds to the deliveries of a request what only its retained lines show: whose doing a change was.
private struct RequestDeliveries {
  let operation: Operation
  let change: Change
  let service: ServiceHistory
  let history: InstanceHistory

  private var cluster: ClusterState { service.cluster }

  /// An HTTP DELETE never reaches what a gRPC client publishes (docs/contributing/nacos.md, Offline).
  private var isOnlyForHTTP: Bool { operation.kind.isRemoval && operation.via != .grpc }

  func all() -> [Delivery] {
    var all = change.deliveries(in: servedTracks, until: service.moment, cluster)
    for node in all.servers where all[node].to == nil && all[node].end != .needless {
      if let shown = attributedArrival(on: node) { all[node] = shown }
    }
    let hasEffect = all.servers.contains { node in
      all[node].reason == .already || all[node].end == .arrived && isOwnDoing(all[node], on: node)
    }
    for node in all.servers {
      if all[node].end == .arrived, !hasEffect {
        let hasExpired = hasExpired(until: all[node].to)
        all[node] = Delivery(all[node].node, .missing, hasExpired ? .expired : .silent)
        all[node].isOngoing = !hasExpired
      }
      let isOpen = all[node].end != .needless && all[node].to == nil
      if !operation.wasAccepted, isOpen, all[node].reason != .expired {
        all[node] = Delivery(all[node].node, .unknown, .failed)
      }
      // The line that removes a connection's instance is the request itself.
      let isDone = hasEffect || operation.via == .grpc
      let isOwed = isDone || all[node].isOwed && all[node].delayLow != nil
      all[node].isOwed = isOwed && operation.wasAccepted
      all[node].isDoubtful = all[node].lackedMs > Tolerance.usualSync && lacksProof(on: node)
    }
    if let span = operation.span { all.narrow(to: span) }
    return all
  }

  /// The arrival by a list that changed when the request was due, where the track cannot tell one instance from another.
  private func attributedArrival(on node: NodeID) -> Delivery? {
    // A failed request may still be applied once the cluster recovers.
    let latest =
      operation.isServerError ? .distantFuture : change.made.upperBound + Tolerance.usualSync
    let own = history.transitions[node].first { $0.operation == operation.id && $0.from <= latest }
    guard let own, !own.isFirstSight else {
      return operation.listed.first { $0.node == node && $0.end == .arrived }
    }
    return Delivery(
      on: node, arrival: own.from...own.to, of: change.made, by: own.basis, own.evidence,
      cluster.clocks)
  }

  /// The tracks without the first downtime since the request; a report reads them again with all absences.
  private var servedTracks: [ListingTrack] {
    zip(cluster.servers, history.tracks).map { node, track in
      var served = track
      let down = cluster.history(of: node).downtime(from: change.made.lowerBound, asOf: cluster.now)
      if let down, down.lowerBound < cluster.closing {
        served.change(from: down.lowerBound, to: down.upperBound) {
          $0.assume(.unknown, because: .down)
        }
      }
      return served
    }
  }

  /// The node's own transitions since the request that can be of its target.
  private func transitions(on node: NodeID) -> [VisibilityTransition] {
    let start = change.made.lowerBound - cluster.clocks.uncertainty(node).before
    return history.transitions[node].filter { one in
      guard one.changedAt >= start || one.operation == operation.id else { return false }
      let isOfConnection =
        service.names.isConnection(one.client) || service.names.isStandIn(one.client)
      return !(isOnlyForHTTP && isOfConnection) && !mayBeNewcomer(one, on: node)
    }
  }

  /// False if the instance left by itself after a removal that failed or had no effect.
  private func isOwnDoing(_ delivery: Delivery, on node: NodeID) -> Bool {
    guard isOnlyForHTTP else { return true }
    let isOfConnection =
      history.transitions[node].contains { $0.kind == .gone && $0.from >= change.made.lowerBound }
      && !transitions(on: node).contains { $0.kind == .gone }
    guard !isOfConnection else { return false }
    let mayBeExpiry = !operation.wasAccepted || delivery.lackedMs > Tolerance().split
    return !(mayBeExpiry && hasExpired(until: delivery.to))
  }

  private func hasExpired(until end: Instant?) -> Bool {
    !operation.instance.isNone
      && cluster.recent.expiries.contains {
        $0.instance == operation.instance && $0.at >= change.made.lowerBound
          && $0.at <= (end ?? service.moment) + Tolerance.sameMoment
      }
  }

  /// True if a log is missing that could refute that a node of 2.x was late.
  private func lacksProof(on node: NodeID) -> Bool {
    guard service.replay(on: node)?.isV1 == false else { return false }
    // Unlogged registrations may have offset the change in the size of a list.
    if !cluster.coverage.has(.namingServer, on: node) {
      let due = change.made.upperBound + Tolerance.usualSync
      let history = cluster.history(of: node)
      if history.outage(on: change.channel, at: due, asOf: service.moment) == nil { return true }
    }
    // The instance that a node removed late may have been offline, which only its pushes would show.
    guard change.kind == .removal, !cluster.coverage.has(.namingPush, on: node) else {
      return false
    }
    let before = (change.made.lowerBound - OperationStore.window)...change.made.lowerBound
    return history.writes.contains {
      cluster.operations[$0].kind == .offline && before.contains(cluster.operations.start(of: $0))
    } || cluster.operations.hidden.mayExplain(listsIn: before, of: operation.service)
  }

  // MARK: returns

  func `return`(after delivery: Delivery) -> Return? {
    let isHeldTwice = delivery.reason == .secondCopy || delivery.reconnectedAt != nil
    guard delivery.end != .needless, !isHeldTwice else { return nil }
    let own = transitions(on: delivery.node)
    let wasHidden = change.kind == .offline && own.contains { $0.kind == .hidden }
    guard wasHidden || delivery.end == .arrived || delivery.reason == .left else { return nil }
    let start = change.made.lowerBound
    let period = start..<max(start, cluster.requests.windowEnd(operation))
    let found = Return(on: delivery.node, in: track(of: own), during: period)
    // The logs that lack the offline request also lack the online request.
    return operation.isLogged || found?.isRegistration == true ? found : nil
  }

  /// The track of the target alone; the instance's own track is unknown wherever it shares its host.
  private func track(of transitions: [VisibilityTransition]) -> ListingTrack {
    var track = ListingTrack(unknown: .beforeLogs)
    for one in transitions {
      var step = ListingStep(
        from: max(one.from, change.made.lowerBound), evidence: one.evidence, basis: one.basis)
      switch one.kind {
      case .gone where one.byRestart: step.reason = .down
      case .gone: step.state = .gone
      case .hidden, .bornHidden: step.state = .offline
      // A registered client may still be hidden, which only a pushed list or a datum shows.
      case .appeared where change.kind == .offline && one.basis == .clientLine: continue
      case .appeared, .shownAgain: step.state = .online
      }
      step.from = max(step.from, track.last.from + 1)
      track.append(step)
    }
    return track
  }

  /// True if a list that grew may hold a newly registered instance rather than one that was offline.
  ///
  /// Before 2.1.1 a push has only one size, and the line of a registration can fall on either side of the list that first has it.
  private func mayBeNewcomer(_ transition: VisibilityTransition, on node: NodeID) -> Bool {
    guard transition.kind == .shownAgain, transition.basis == .pushGap, transition.operation < 0,
      let replay = service.replay(on: node), replay.state.published < 0,
      !cluster.recent.metadataExpiries.contains(where: { $0.instance == operation.instance })
    else { return false }
    return replay.transitions.contains {
      $0.kind.isArrival && $0.client != transition.client
        && abs($0.changedAt - transition.changedAt) <= Tolerance.sameMoment
    }
  }
}
