import Cluster
import Events
import Primitives

// The deliveries of an instance's changes, by its whole tracks.
extension InstanceRecord {
  /// The deliveries of each request that the lines of its window left open, by its id.
  ///
  /// Those lines do not show a late end, a fault that only the peers noticed, or a node that serves its old store.
  func completedDeliveries(_ history: ClusterHistory) -> [Int: [Delivery]] {
    var completed: [Int: [Delivery]] = [:]
    for request in requests where isTarget(of: request.operation, history.cluster) {
      let (operation, first) = (request.operation, request.deliveries)
      let open = first.servers.filter { !isSettled(first[$0], after: operation, on: $0) }
      guard !open.isEmpty, operation.wasAccepted, operation.miss == nil,
        first.contains(where: \.isOwed), var change = Change(operation, history.cluster)
      else { continue }
      let period = removals.first { $0.operation == operation.id }?.period
      let end = life == nil ? nil : end(of: change, from: change.made.upperBound)
      change.revokedAt = min(change.revokedAt, period?.upperBound ?? end ?? .distantFuture)
      // A deregistration over gRPC does not name the instance of an earlier offline.
      let next = removals.first { $0.period.lowerBound > change.made.upperBound }?.period.lowerBound
      change.followedAt = min(change.followedAt, next ?? .distantFuture)
      var all = first
      let later = deliveries(of: change, history)
      for node in open {
        // The tracks of a shared host or connection show less than the lines of the request did.
        let state = tracks[node].state(at: change.made.upperBound + Tolerance.usualSync)
        let isRefuted = state.isListed == !change.kind.hides || later[node].end == .replaced
        let isVaguer = later[node].to == nil && first[node].to != nil && !isRefuted
        if isVaguer, !servesOldStore(on: node, after: operation) { continue }
        if later[node].delayLow == nil, first[node].delayLow == nil { continue }
        (all[node], completed[operation.id]) = (later[node], [])
        all[node].isOwed = later[node].isOwed || first[node].isOwed
        let isHeldTwice = later[node].reconnectedAt != nil
        all[node].isDoubtful =
          first[node].isDoubtful
          || isHeldTwice && mayBeHidden(before: change, on: node, history.cluster)
        (all[node].back, all[node].backEnded) = (first[node].back, first[node].backEnded)
      }
      if let span = operation.span, completed[operation.id] != nil {
        all.narrow(to: span)
        completed[operation.id] = all
      }
    }
    return completed
  }

  /// The registrations and departures that no request accounts for, except those that `eachRoutineChange` has in full.
  func providerChanges(_ history: ClusterHistory) -> [ProviderChange] {
    guard let life else { return [] }
    let own = events.filter { $0.operation == nil && $0.since >= history.horizon }
    return own.indices.compactMap { position in
      let stage = own[position]
      let kind: Change.Kind
      switch stage.kind {
      case .registered, .reconnected: kind = .registration
      case .deregistered, .disconnected, .expired: kind = .removal
      default: return nil
      }
      guard let line = stage.line, kind != .removal || !isDeleted(at: line.at) else { return nil }
      var change = Change(kind, of: key, by: line, history.cluster)
      let next = position + 1 < own.count ? own[position + 1].since : .distantFuture
      change.revokedAt = min(end(of: change, from: stage.since) ?? .distantFuture, next)
      guard line.at < change.revokedAt else { return nil }
      var all = deliveries(of: change, history)
      if life.twinTimes.contains(where: { $0.contains(line.at + Tolerance.usualSync) }) {
        for node in all.servers { all[node].isDoubtful = all[node].to == nil }
      }
      guard all.contains(where: { $0.lackedMs > Tolerance.usualSync - NacosTiming.pushDelay })
      else {
        return nil
      }
      return ProviderChange(change, line: line, client: life.connections.last ?? .none, all)
    }
  }

  /// True if a request of that moment removed the instance, and so has the deliveries.
  private func isDeleted(at time: Instant) -> Bool {
    requests.contains { request in
      let operation = request.operation
      guard [.delete, .deregister].contains(operation.kind), operation.wasAccepted,
        operation.miss == nil,
        let span = operation.span
      else { return false }
      return (span.from...span.to + Tolerance.sameRequest).contains(time)
    }
  }

  /// The first time from `start` on at which the lists no longer have to show a change.
  private func end(of change: Change, from start: Instant) -> Instant? {
    stages.periods.first { $0.upperBound > start && $1.kind.shouldBeListed != !change.kind.hides }?
      .0.lowerBound
  }

  /// Reads a change from the tracks.
  ///
  /// A node lacks it only with the proof that a wrong listing needs.
  private func deliveries(of change: Change, _ history: ClusterHistory) -> [Delivery] {
    var all = change.deliveries(in: tracksWithPauses, until: history.moment, history.cluster)
    for (node, delivery) in zip(all.servers, all) where delivery.lackedMs > Tolerance.usualSync {
      if delivery.to != nil, mayBeSkew(change, on: delivery.node, history) {
        all[node] = Delivery(delivery.node, .unknown, .clockUnknown)
      } else if let arrival = delivery.to {
        // A starved node rebuilds its lists long after its lines.
        guard delivery.basis == .clientLine,
          history.lives.knowledge.starvation(on: node, at: arrival) != nil
        else { continue }
        (all[node].to, all[node].delayHigh, all[node].reason) = (nil, nil, .noPush)
      } else if !delivery.isPresumed, let end = delivery.from,
        !isProved(lackOf: change, until: end, on: node, history)
      {
        all[node] = Delivery(delivery.node, .unknown, .noLog)
      }
    }
    return all
  }

  /// True if the clocks of a node and of the origin cannot be compared, and no fault explains a delay.
  private func mayBeSkew(_ change: Change, on node: NodeID, _ history: ClusterHistory) -> Bool {
    let isUnknown = [node, change.origin].contains { history.cluster.clocks.bounds(of: $0) == nil }
    let due = change.made.upperBound + Tolerance.usualSync
    return isUnknown && node != change.origin && history.problems(near: due).isEmpty
  }

  /// True if a node's own line showed the request in time, or it had nothing to change.
  private func isSettled(_ delivery: Delivery, after operation: Operation, on node: NodeID) -> Bool
  {
    let isPrompt = delivery.to != nil && delivery.lackedMs <= Tolerance.usualSync
    return (isPrompt || delivery.end == .needless) && !servesOldStore(on: node, after: operation)
  }

  /// True if a list has lately lost an instance that no line names, and a request for that may be in no log.
  private func mayBeHidden(before change: Change, on node: NodeID, _ cluster: ClusterState) -> Bool
  {
    let time = change.made.lowerBound
    return !cluster.coverage.showsAllRequests(at: time)
      && tracks[node].steps.contains {
        $0.reason == .ambiguousList && (time - OperationStore.window...time).contains($0.from)
      }
  }

  private func servesOldStore(on node: NodeID, after operation: Operation) -> Bool {
    operation.span.flatMap { life?.holdings[node][$0.to + Tolerance.usualSync] }?.isInOldStore
      == true
  }

  /// False for a record without a port, if requests name several instances at its host.
  private func isTarget(of operation: Operation, _ cluster: ClusterState) -> Bool {
    operation.instance.isNone || !key.address.isNone
      || cluster.named.of(key.service, at: key.host).count < 2
  }
}
