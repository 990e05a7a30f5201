import Cluster
import Events
import Primitives

// The deliveries and returns of an instance's changes, by its whole tracks.
extension InstanceRecord {
  /// Completes `requests`, and returns the parts that have changed, by the id of their request.
  mutating func completeRequests(_ history: ClusterHistory) -> (
    deliveries: [Int: [Delivery]], returns: [Int: [Return]]
  ) {
    let deliveries = completedDeliveries(history)
    var returns: [Int: [Return]] = [:]
    for index in requests.indices {
      let id = requests[index].operation.id
      if let completed = deliveries[id] {
        requests[index] = requests[index].with(deliveries: completed)
      }
      returns[id] = completedReturns(of: requests[index], history)
      if let completed = returns[id] { requests[index] = requests[index].with(returns: completed) }
    }
    return (deliveries, returns)
  }

  /// The returns for as long as a request was in force, which may be long after its window; nil if it has none.
  private func completedReturns(of request: OperationResult, _ history: ClusterHistory) -> [Return]?
  {
    let operation = request.operation
    guard operation.wasAccepted, operation.miss == nil, !request.fate.hadNoEffect,
      let start = operation.span?.from, isTarget(of: operation, history.cluster),
      let end = removals.first(where: { $0.operation == operation.id })?.period.upperBound
    else { return nil }
    let all = tracks.servers.compactMap { node -> Return? in
      var first = request.returns.first { $0.node == node }
      var whole = Return(on: node, in: tracks[node], during: start..<max(start, end))
      if whole?.until == nil, end <= history.moment { whole?.until = end }
      // A node that still lacks an offline lists the instance for that reason, whatever the client does.
      let delivery = request.deliveries[node]
      let isBehind = operation.kind == .offline && delivery.lackedMs > Tolerance.usualSync
      if isBehind, !delivery.to.happened(by: (first ?? whole)?.from ?? end) {
        first?.isCertain = false
        return first
      }
      let isProved = whole.map { self.isProved($0, after: request, history) } == true
      guard var one = first,
        !isProved || !(whole?.from).happened(before: one.from - Tolerance.usualSync)
      else {
        whole?.isCertain = true
        return isProved ? whole : nil
      }
      if let whole { one.until = whole.until }
      // A longer list alone may be the effect of a click that put the instance online.
      let namesInstance = operation.kind.isRemoval || one.basis != .pushGap && !one.isBrief
      let isOfRunningClient = !request.heartbeats.isEmpty && (one.isCertain || namesInstance)
      one.isCertain = isProved || isOfRunningClient || request.fate.isHarmful
      return one
    }
    return all.isEmpty ? nil : all
  }

  /// True if a return has the length and the proof of a wrong listing.
  private func isProved(_ one: Return, after request: OperationResult, _ history: ClusterHistory)
    -> Bool
  {
    let tolerance = Tolerance(isV1: history.cluster.nodes[one.node].isV1(at: one.from))
    let isLasting = (one.until ?? history.moment) - one.from > tolerance.lag
    return isLasting && !request.mayBeMeantToReturn
      && tracks[one.node].step(at: one.from + tolerance.lag).certainty != .presumed
      && stages[one.from].kind.shouldBeListed == false
      && !history.lives.mayBeReplaced(key, at: one.from)
      && isProved(staleFrom: one.from, by: .cameBack, on: one.node, history)
  }

  /// The deliveries of each request that the lines of its window left open, by its id.
  ///
  /// Those lines do not show a late end, a fault that only the peers noticed, or a node that serves its old store.
  private func completedDeliveries(_ history: ClusterHistory) -> [Int: [Delivery]] {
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
        let isStarved = isOnlyLogged(first[node], history)
        let isRefuted =
          state.isListed == !change.kind.hides || later[node].end == .replaced || isStarved
        let isVaguer = later[node].to == nil && first[node].to != nil && !isRefuted
        if isVaguer, !servesOldStore(on: node, after: operation) { continue }
        if later[node].delayLow == nil, first[node].delayLow == nil { continue }
        (all[node], completed[operation.id]) = (later[node], [])
        all[node].isOwed = later[node].isOwed || first[node].isOwed
        all[node].isDoubtful =
          first[node].isDoubtful || later[node].isDoubtful
          || mayBeHidden(before: change, on: node, history.cluster)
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
      // The peers do not owe the removal of a node whose timer ran out too early.
      if stage.kind == .expired,
        stage.since - line.at > NacosTiming.beatCheck + Tolerance.sameRequest
      {
        change.made = stage.since...stage.since
      }
      // A provider that reconnects still waits for its registration to arrive.
      let next = own[(position + 1)...].first {
        kind == .removal || ![.reconnecting, .reconnected].contains($0.kind)
      }
      change.revokedAt = min(
        end(of: change, from: stage.since) ?? .distantFuture, next?.since ?? .distantFuture)
      guard change.made.lowerBound < change.revokedAt else { return nil }
      var all = deliveries(of: change, history)
      if life.twinTimes.contains(where: { $0.contains(line.at + Tolerance.usualSync) }) {
        for node in all.servers where all[node].to == nil { all[node].isDoubtful = true }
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
      if isUnseen(change, on: node, history) { all[node].isDoubtful = true }
      if delivery.to != nil, mayBeSkew(change, on: delivery.node, history) {
        all[node] = Delivery(delivery.node, .unknown, .clockUnknown)
      } else if delivery.to != nil {
        guard isOnlyLogged(delivery, history) else { continue }
        (all[node].to, all[node].delayHigh, all[node].reason) = (nil, nil, .noPush)
      } else if !delivery.isPresumed, let end = delivery.from,
        !isProved(lackOf: change, until: end, on: node, history)
      {
        all[node] = Delivery(delivery.node, .unknown, .noLog)
      }
    }
    return all
  }

  /// True if neither a list nor a line of a node shows what it held when a change was due.
  func isUnseen(_ change: Change, on node: NodeID, _ history: ClusterHistory) -> Bool {
    let due = change.made.upperBound + Tolerance.usualSync
    guard tracks[node].state(at: due) == .unknown, let life,
      life.holdings[node][due].state == .unknown
    else { return false }
    // The copy of a first registration would have left a line.
    let start = change.made.lowerBound
    let isFirst = change.kind == .registration && !life.arrivals.first.happened(before: start)
    return !isFirst || !history.lives.knowledge.hasAllLines(on: node, from: start, through: due)
  }

  /// True if only a line dates an arrival on a starved node, which rebuilds its lists long after its lines.
  private func isOnlyLogged(_ delivery: Delivery, _ history: ClusterHistory) -> Bool {
    guard let arrival = delivery.to, delivery.basis == .clientLine else { return false }
    return history.lives.knowledge.starvation(on: delivery.node, at: arrival) != nil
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
    guard change.kind == .removal, !cluster.coverage.showsAllRequests(at: time) else {
      return false
    }
    let isHeldTwice = life?.holdings[node][time + Tolerance.usualSync].replacedAt != nil
    return isHeldTwice && tracks[node].step(at: time).reason == .noList
      || tracks[node].steps.contains {
        $0.reason == .ambiguousList && (time - OperationStore.window...time).contains($0.from)
      }
  }

  private func servesOldStore(on node: NodeID, after operation: Operation) -> Bool {
    operation.span.flatMap { life?.holdings[node][$0.to + Tolerance.usualSync] }?.isInOldStore
      == true
  }

  /// False for a record without a port, if requests name several instances at its host.
  func isTarget(of operation: Operation, _ cluster: ClusterState) -> Bool {
    operation.instance.isNone || !key.address.isNone
      || cluster.named.of(key.service, at: key.host).count < 2
  }
}

extension OperationResult {
  /// True if all nodes had the request in time, and its provider may have registered again on purpose.
  var mayBeMeantToReturn: Bool {
    fate.verdict ?? .proved < .likely && returns.allSatisfy(\.isRegistration)
      && deliveries.allSatisfy { $0.lackedMs <= Tolerance(isV1: true).late }
  }
}
