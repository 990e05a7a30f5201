package import Primitives

extension ClusterState {
  /// The delivery of `operation` to each node, in node order, by the lines that are retained.
  ///
  /// Pass the current history of its service, and that of its target, if they are already available.
  package func deliveries(
    of operation: Operation, _ service: ServiceHistory? = nil, _ target: InstanceHistory? = nil
  ) -> [Delivery] {
    guard let change = Change(operation, self) else {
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
    let service = service ?? ServiceHistory(operation.service, self)
    return RequestDeliveries(
      operation: operation, change: change, service: service,
      history: target ?? service.history(of: operation)
    ).all()
  }

  /// The time until which an operation's returns are tracked: the next operation on the same instance, or the time limit.
  package func windowEnd(_ operation: Operation) -> Instant {
    let limit = (operation.span?.to ?? now) + OperationStore.window
    return min(operation.closedAt ?? limit, limit)
  }
}

/// Adds to the deliveries of a request what only its retained lines show: whose doing a removal was, and the returns.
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
    for index in all.indices where all[index].to == nil && all[index].end != .needless {
      if let shown = attributedArrival(on: index) { all[index] = shown }
    }
    let hasEffect = all.indices.contains { index in
      all[index].reason == .already
        || all[index].end == .arrived && isOwnDoing(all[index], on: index)
    }
    for index in all.indices {
      if all[index].end == .arrived, !hasEffect {
        let hasExpired = hasExpired(until: all[index].to)
        all[index] = Delivery(all[index].node, .missing, hasExpired ? .expired : .silent)
        all[index].isOngoing = !hasExpired
      }
      if operation.status >= 400, all[index].end != .needless, all[index].to == nil,
        all[index].reason != .expired
      {
        all[index] = Delivery(all[index].node, .unknown, .failed)
      }
      // The line that removes a connection's instance is the request itself.
      let isDone = hasEffect || operation.via == .grpc
      let isOwed = isDone || all[index].isOwed && all[index].delayLow != nil
      all[index].isOwed = isOwed && operation.status < 400
      all[index].isDoubtful = all[index].lackedMs > Tolerance.usualSync && lacksProof(on: index)
      if operation.kind.hides { addReturn(to: &all[index], on: index) }
    }
    if let span = operation.span { all.narrow(to: span) }
    return all
  }

  /// The arrival by a list that changed when the request was due, where the track cannot tell one instance from another.
  private func attributedArrival(on index: Int) -> Delivery? {
    let node = cluster.servers[index]
    // A failed request may still be applied once the cluster recovers.
    let latest =
      operation.status >= 500 ? .distantFuture : change.made.upperBound + Tolerance.usualSync
    let own = history.transitions[index].first { $0.operation == operation.id && $0.from <= latest }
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
  private func transitions(on index: Int) -> [VisibilityTransition] {
    let start = change.made.lowerBound - cluster.clocks.uncertainty(cluster.servers[index]).before
    return history.transitions[index].filter { one in
      guard one.changedAt >= start || one.operation == operation.id else { return false }
      let isOfConnection =
        service.names.isConnection(one.client) || service.names.isStandIn(one.client)
      return !(isOnlyForHTTP && isOfConnection) && !mayBeNewcomer(one, on: index)
    }
  }

  /// False if the instance left by itself after a removal that failed or had no effect.
  private func isOwnDoing(_ delivery: Delivery, on index: Int) -> Bool {
    guard isOnlyForHTTP else { return true }
    let isOfConnection =
      history.transitions[index].contains { $0.kind == .gone && $0.from >= change.made.lowerBound }
      && !transitions(on: index).contains { $0.kind == .gone }
    guard !isOfConnection else { return false }
    let mayBeExpiry = operation.status >= 400 || delivery.lackedMs > Tolerance().split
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
  private func lacksProof(on index: Int) -> Bool {
    let node = cluster.servers[index]
    guard service.replay(on: index)?.isV1 == false else { return false }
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

  /// Records whether the node listed the instance again after it had stopped to, and when that ended.
  ///
  /// After an offline only a pushed list or a datum counts, because a registered client may still be hidden.
  private func addReturn(to delivery: inout Delivery, on index: Int) {
    let isHeldTwice = delivery.reason == .secondCopy || delivery.reconnectedAt != nil
    guard delivery.end != .needless, !isHeldTwice else { return }
    let (own, end) = (transitions(on: index), cluster.windowEnd(operation))
    let left = own.first { $0.kind == .gone || $0.kind == .hidden && change.kind == .offline }
    guard let left, !left.byRestart,
      left.kind == .hidden || delivery.end == .arrived || delivery.reason == .left
    else { return }

    for next in own where next.changedAt > left.changedAt && next.changedAt < end {
      switch next.kind {
      case .appeared, .shownAgain:
        guard change.kind != .offline || next.basis != .clientLine else { continue }
        // The logs that lack the offline request also lack the online request.
        if !operation.isLogged, next.kind == .shownAgain { return }
        (delivery.back, delivery.backEnded) = (delivery.back ?? next, nil)
        delivery.leftClient = left.client
      case .hidden, .gone, .bornHidden:
        // The instance may leave and return repeatedly; the last transition counts.
        if let back = delivery.back, next.changedAt > back.changedAt {
          delivery.backEnded = delivery.backEnded ?? next
        }
      }
    }
  }

  /// True if a list that grew may hold a newly registered instance rather than one that was offline.
  ///
  /// Before 2.1.1 a push has only one size, and the line of a registration can fall on either side of the list that first has it.
  private func mayBeNewcomer(_ transition: VisibilityTransition, on index: Int) -> Bool {
    guard transition.kind == .shownAgain, transition.basis == .pushGap, transition.operation < 0,
      let replay = service.replay(on: index), replay.state.published < 0,
      !cluster.recent.metadataExpiries.contains(where: { $0.instance == operation.instance })
    else { return false }
    return replay.transitions.contains {
      $0.kind.isArrival && $0.client != transition.client
        && abs($0.changedAt - transition.changedAt) <= Tolerance.sameMoment
    }
  }
}
