/// The time for which one node kept listing an instance after a successful offline or removal.
///
/// Tasks, findings, the sentence about the operation and the chart all read this value.
package struct NodeLag: Sendable {
  /// The time at which the node stopped listing the instance; nil if it still did when the operation was judged.
  package var until: Instant?
  /// False if the only evidence is a log line that did not come.
  package var isCertain: Bool
  /// True if the lag ended because the change arrived, not because the instance left or was put online.
  package var hasCaughtUp = false
}

extension ClusterState {
  /// A node that lost its raft leader has logged that after this long: two election timeouts and a failed connect.
  static let raftNoticeMs: Int64 = 15_000

  /// Adds to `effects` which nodes took longer than usual to stop listing the instance.
  func addLags(
    to effects: inout [OperationEffect], of operation: Operation, _ replays: [ServiceReplay]
  ) {
    guard operation.status < 400, let span = operation.span else { return }
    let isDoneSomewhere = effects.contains { $0.state == .applied || $0.reason == .already }
    guard operation.kind.hides || operation.isUnnamedOffline && isDoneSomewhere else { return }
    for index in effects.indices {
      let effect = effects[index]
      guard let replay = replays.first(where: { $0.node == effect.node }) else { continue }
      let due = span.to + ClusterState.settling(replay.isV1)
      let now = observedTime(of: effect.node, at: now)
      switch effect.state {
      case .unchanged: continue
      case .applied:
        guard let applied = effect.from, applied > due else { continue }
        effects[index].lag = NodeLag(until: applied, isCertain: true, hasCaughtUp: true)
      case .notApplied:
        guard isDoneSomewhere else { continue }
        let until = listingEnd(of: operation, span, replay)
        if until ?? now > due { effects[index].lag = NodeLag(until: until, isCertain: true) }
      case .notEvaluable:
        guard effect.reason == .noPush || effect.reason == .noLog,
          let (lag, outage) = inferLag(of: operation, span, replay, isDoneSomewhere),
          min(lag.until ?? now, closing) > due
        else { continue }
        if lag.isCertain, !lag.hasCaughtUp {
          effects[index] = OperationEffect(
            effect.node, .notApplied, lag.until == nil ? .silent : .left)
        }
        effects[index].lag = lag
        effects[index].evidence += outage.map { [$0.first] } ?? []
      }
    }
  }

  /// The time at which the node stopped listing the instance for any reason, or listing it became right again.
  private func listingEnd(
    of operation: Operation, _ span: Operation.ProcessingPeriod, _ replay: ServiceReplay
  ) -> Instant? {
    guard !operation.isUnnamedOffline else {
      return replay.unexplained.first { $0.at > span.from && $0.change < 0 }?.at
    }
    let start = span.from - uncertainty(replay.node).before
    let left = replay.transitions.first {
      $0.changedAt >= start && ($0.kind == .gone || $0.kind == .hidden)
        && operation.isAbout($0, names)
    }
    let putOnline = operation.closedBy?.hides == false ? operation.closedAt : nil
    return [left?.from, putOnline].compactMap(\.self).min()
  }

  /// The lag of a running node whose logs say nothing about the operation, and the outage that proves it.
  private func inferLag(
    of operation: Operation, _ span: Operation.ProcessingPeriod, _ replay: ServiceReplay,
    _ isDoneSomewhere: Bool
  ) -> (NodeLag, Connectivity.Outage?)? {
    let node = state(of: replay.node)
    let now = observedTime(of: replay.node, at: now)
    let due = span.to + ClusterState.settling(replay.isV1)
    guard nodeCount > 1, node.lastSeen ?? .distantPast >= due,
      node.runsContinuously(from: span.from, to: due),
      node.begin(of: .namingServer) <= span.from,
      operation.isUnnamedOffline || wasListed(operation, at: span.from, replay)
    else { return nil }
    let until = listingEnd(of: operation, span, replay)
    if replay.isV1 || operation.kind.isRemoval {
      // Distro spreads these, and a node logs each change that it receives.
      guard isDoneSomewhere, node.end(of: .namingServer) < due else { return nil }
      let outage = connectivity.networkOutage(of: node.node, at: due, asOf: now)
      // Without a lasting outage the copy of that log may simply end early.
      let isCertain = outage != nil && outage?.end(asOf: now) == nil
      return (NodeLag(until: until, isCertain: isCertain), outage)
    }
    let lists = replay.lists(of: operation)
    let missedPush = isDoneSomewhere && lists.isListedBefore && lists.first == nil
    // A node that missed a push may notice only later that its leader is gone.
    let outage =
      connectivity.raftOutage(of: node.node, at: span.from, asOf: now)
      ?? (missedPush ? connectivity.raftOutage(of: node.node, at: due, asOf: now) : nil)
    if let outage {
      guard let recovered = outage.end(asOf: now), recovered < until ?? .distantFuture else {
        return (NodeLag(until: until, isCertain: true), outage)
      }
      return (NodeLag(until: recovered, isCertain: true, hasCaughtUp: true), outage)
    }
    guard missedPush, until == nil else { return nil }
    // If the subscriber may have left, the missing push counts only until raft trouble would have been logged.
    let hasSubscriber = node.lastDisconnect < replay.state.listedAt
    return hasSubscriber || now - span.to < ClusterState.raftNoticeMs
      ? (NodeLag(until: nil, isCertain: false), nil) : nil
  }

  /// True if the node held the instance at `moment` and nothing shows that it was offline there.
  private func wasListed(_ operation: Operation, at moment: Instant, _ replay: ServiceReplay)
    -> Bool
  {
    guard replay.held(operation, at: moment, names) else { return false }
    let next = replay.transitions.first { $0.changedAt >= moment && operation.isAbout($0, names) }
    return next?.wasShown ?? (holds(replay, operation) != .hidden)
  }

  /// True if `node` has had no raft leader from an offline until `moment`, so that it cannot have applied it.
  package func awaitsRaft(_ node: NodeID, for operation: Operation, at moment: Instant) -> Bool {
    let moment = observedTime(of: node, at: moment)
    guard operation.kind == .offline || operation.isUnnamedOffline, operation.status < 400,
      let span = operation.span,
      let outage = connectivity.raftOutage(
        of: node, at: span.to + ClusterState.settling(false), asOf: moment)
    else { return false }
    return outage.end(asOf: moment) == nil
  }
}

extension Operation {
  /// True for a click whose body was not logged and that took one of several instances offline.
  package var isUnnamedOffline: Bool {
    kind == .write && !service.isNone && candidates.first?.kind == .offline
  }
}
