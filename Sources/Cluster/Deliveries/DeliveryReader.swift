import Events
package import Primitives

extension Change {
  /// Reads the change on each node from the instance's tracks, as they are known at `moment`.
  package func deliveries(
    in tracks: [ListingTrack], until moment: Instant, _ cluster: ClusterState
  ) -> [Delivery] {
    let readers = zip(cluster.servers, tracks).map {
      DeliveryReader(
        change: self, node: $0, track: $1, all: tracks, moment: moment, cluster: cluster)
    }
    var all = readers.map { $0.delivery() }
    guard !all.contains(where: { $0.end == .arrived || $0.reason == .already }) else { return all }
    for index in all.indices { all[index].isOwed = readers[index].isOwed(alone: all[index]) }
    return all
  }
}

/// Decides when a change reached a node.
///
/// In `fixtures/long-running`, an instance goes offline while node1 has no Raft leader:
///
///     node2 14:47:12      "PUT …/instance?…&ip=10.78.31.43&…mail-rule&enabled=false…" 200
///     node3 14:47:13,524  [PUSH-SUCC] … name='mail-rule' … originalSize=4, DataSize=3
///     node1 14:48:22,385  [PUSH-SUCC] … name='mail-rule' … originalSize=4, DataSize=3
///
/// The reader walks a node's track from the request to the first step that shows the change. The
/// offline arrived on node3 after 0.4 to 1.6 s, and on node1 after 69.3 to 70.4 s; these are ranges
/// because access logs have whole seconds. Time in which the node was down would be subtracted.
/// Whatever undoes the change after that step is a `Return`, and does not alter the delivery.
///
/// Routine operations skip the reader (`Deliveries.routine(of:)`), and `HiddenWrite` dates the
/// lists of a write whose instance is unknown.
private struct DeliveryReader {
  /// What the track has between the change and its end.
  private struct Wait {
    /// The last step that lacked the change, and until when it did.
    var lack: (step: ListingStep, until: Instant)?
    /// The downtime before `lack.until`, and after it.
    var downMs: (before: Int64, after: Int64) = (0, 0)
    /// The last step since then that does not show whether the node had the change.
    var doubt: ListingStep?
    var reconnectedAt: Instant?
    /// The last lines that show the old state after the change.
    var evidence: [Citation] = []
    /// The index of the step that shows the change, or in which the instance has left without it.
    var last: Int?
  }

  let change: Change
  let node: NodeID
  let track: ListingTrack
  /// The tracks of all nodes.
  let all: [ListingTrack]
  let moment: Instant
  let cluster: ClusterState

  private var isV1: Bool { cluster.nodes[node].isV1(at: change.made.lowerBound) }

  /// The time by which a line or a list would have shown the change on a healthy node.
  private var due: Instant { change.made.upperBound + Tolerance(isV1: isV1).lag }

  private var observed: Instant { cluster.coverage.observedTime(of: node, at: moment) }

  /// What is missing if the track does not show the change: from 2.0 on, only pushes show an offline.
  private var unseen: Delivery.Reason {
    let needsPush = !isV1 && (change.kind == .offline || change.kind == .online)
    let hasLines = cluster.nodes[node].hasPushes || knowsService
    return needsPush && hasLines ? .noPush : .noLog
  }

  func delivery() -> Delivery {
    guard isCovered else { return Delivery(node, .unknown, .noLog) }
    let slackMs = cluster.clocks.uncertainty(node).before + Tolerance.listBefore
    var first = track.index(at: change.made.lowerBound - slackMs)
    let served = track.steps[...first].last { $0.reason != .down && $0.reason != .paused }
    // What a node lists after its restart, and had not listed before, is a return.
    if track.steps[first].reason == .down, change.kind.hides, served.map(ends) == true {
      return Delivery(node, .unknown, .noLog)
    }
    if ends(track.steps[first]) || track.steps[first].reason == .neverRegistered {
      guard let earlier = earlierChange(after: first) else { return needless(track.steps[first]) }
      first = earlier
    }
    let wait = wait(from: first, lacked: served.map(lacks) == true)
    var delivery = wait.last.map { outcome(at: $0, wait) } ?? outstanding(wait)
    delivery.reconnectedAt = wait.reconnectedAt
    guard !cluster.hasRoutineLines else { return delivery }
    // Search results show neither that a line is missing, nor which instance changed the size of a late list.
    let isNamed = delivery.to != nil && delivery.basis != .pushGap
    let isGuess = delivery.end == .missing || delivery.lackedMs > Tolerance.usualSync && !isNamed
    return isGuess ? Delivery(node, .unknown, .noLog) : delivery
  }

  /// True if the node is owed a change that no node has shown.
  func isOwed(alone delivery: Delivery) -> Bool {
    if change.kind == .registration || delivery.reconnectedAt != nil { return true }
    let isNamed = !change.key.host.isNone || !change.key.client.isNone
    return isNamed && !delivery.isPresumed && track.step(at: due).reason == .noLeader
  }

  private var knowsService: Bool { cluster.views.knownSlot(change.key.service, node) != nil }

  private func isAfterNextChange(_ time: Instant) -> Bool {
    time > max(due, change.followedAt + Tolerance.sameRequest)
  }

  // MARK: steps

  private func shows(_ step: ListingStep) -> Bool {
    switch change.kind {
    case .registration: step.isRegistered
    case .online: step.state.isListed == true
    case .offline: step.state == .offline || step.state == .hidden
    case .removal: step.state.isListed == false
    }
  }

  /// True if the step shows the change, or the instance has left without it.
  private func ends(_ step: ListingStep) -> Bool {
    guard step.state == .gone, change.kind != .registration else { return shows(step) }
    // A node that lacks the instance itself also lacks its online.
    return change.kind != .online || !all.contains { $0.step(at: due).state.isListed == true }
  }

  private func lacks(_ step: ListingStep) -> Bool {
    step.state != .unknown && step.state != .hidden && !ends(step)
  }

  /// The index of a step with which a change just before this one reached the node, and which this one has to end.
  private func earlierChange(after first: Int) -> Int? {
    let next = first + 1
    guard next < track.steps.count, lacks(track.steps[next]) else { return nil }
    if track.steps[next].from <= change.made.upperBound { return next }
    guard next + 1 < track.steps.count, shows(track.steps[next + 1]),
      track.end(of: next) <= min(due, change.revokedAt + Tolerance.sameRequest)
    else { return nil }
    return next
  }

  /// `lacked` is true if the node had the old state when it last served.
  private func wait(from first: Int, lacked: Bool) -> Wait {
    var wait = Wait()
    let limit = min(change.revokedAt, observed)
    for index in first..<track.steps.count {
      let step = track.steps[index]
      // Changes reach a node in their order, so this one may show a moment after the next was made.
      guard step.from <= min(change.revokedAt, moment) + Tolerance.sameRequest else { break }
      if ends(step) {
        wait.last = index
        break
      }
      let (from, to) = (max(step.from, change.made.upperBound), min(track.end(of: index), limit))
      guard from < to || index == first && lacks(step) else { continue }
      let isPausedBehind = step.reason == .paused && lacked && wait.doubt == nil
      let isProvedLate = wait.lack.map { $0.until > due && !$0.step.isPresumedBehind } == true
      if step.reason == .down {
        wait.downMs.after += to - from
      } else if !lacks(step), !isPausedBehind {
        wait.doubt = step
      } else if step.isPresumedBehind, wait.doubt == nil, isProvedLate {
        // A later change that is still on its way takes nothing from the proof.
        continue
      } else if wait.doubt == nil || step.isBehind || isFirstSign(step, after: wait) {
        (wait.lack, wait.doubt) = ((step, to), nil)
        wait.downMs = (wait.downMs.before + wait.downMs.after, 0)
        let lines = step.evidence.filter {
          $0.at >= change.made.lowerBound || step.reason == .heldTwice
        }
        if !lines.isEmpty { wait.evidence = lines }
        if step.reason == .heldTwice {
          wait.reconnectedAt = cluster.clients.reconnectTime(of: change.key.client) ?? from
        }
      } else {
        // The change may have arrived unseen, and been undone.
        break
      }
    }
    return wait
  }

  /// True if only the time before the node's lines is unknown, in which a new instance did not exist.
  ///
  /// A node that then logs the instance's removal had it.
  private func isFirstSign(_ step: ListingStep, after wait: Wait) -> Bool {
    guard change.kind == .registration, step.evidence.isEmpty else { return false }
    return wait.lack == nil && wait.doubt?.reason == .beforeLogs
  }

  // MARK: ends

  private func outcome(at index: Int, _ wait: Wait) -> Delivery {
    let step = track.steps[index]
    let isPrompt = step.from <= change.made.upperBound + Tolerance.usualSync
    if change.kind == .removal, wasHidden(before: step, isPrompt: isPrompt, wait) {
      let isKnown = isPrompt || step.wasHidden
      return isKnown ? Delivery(node, .needless, .already) : Delivery(node, .unknown, .noPush)
    }
    guard shows(step), !isAfterNextChange(step.from) else {
      guard wait.doubt == nil, wait.downMs.after == 0 else { return unresolved(wait) }
      var left = lacking(.replaced, step.from <= due ? .overtaken : .left, wait)
      if left.reason == .left { left.evidence = step.evidence + left.evidence }
      return left
    }
    // A list that ends a doubt about its sizes may show a much older state.
    let isVague =
      change.kind != .removal && wait.doubt?.isRegistered == true || wait.doubt?.isUnread == true
    guard let (dating, basis) = dating(from: index), isPrompt || !(dating.mayBeOlder || isVague)
    else {
      return (wait.lack?.until).happened(after: due)
        ? lacking(.arrived, unseen, wait) : unresolved(wait)
    }
    let widthMs =
      basis == .clientLine
      ? Tolerance.listWindow.upperBound - Tolerance.listWindow.lowerBound
      : Tolerance.listBefore + Tolerance.listAfter
    let isUndated = dating.push == .firstSight && dating.state != .gone
    let earliest = isUndated ? min(dating.from, change.made.lowerBound) : dating.from
    var arrived = Delivery(
      on: node, arrival: earliest...(dating.from + widthMs), of: change.made, by: basis,
      dating.evidence, cluster.clocks)
    arrived.downMs = wait.downMs.before + wait.downMs.after
    arrived.delayLow? -= arrived.downMs
    arrived.delayHigh? -= arrived.downMs
    // Without a request, the whole tracks decide that: they know whether a fault explains the delay.
    let mayBeSkew =
      (change.isRequested || wait.doubt != nil) && dating.from > due
      && !cluster.clocks.isOrdered(node, change.origin)
    return mayBeSkew ? Delivery(node, .unknown, .clockUnknown) : arrived
  }

  /// True if an offline had, or may have, taken the instance out of the list before this removal could.
  private func wasHidden(before step: ListingStep, isPrompt: Bool, _ wait: Wait) -> Bool {
    if isPrompt { return step.state == .offline || step.wasHidden }
    let wasHiddenElsewhere = all.contains {
      $0.state(at: change.made.lowerBound) == .offline || $0.step(at: due).wasHidden
    }
    return wait.lack == nil && wasHiddenElsewhere
  }

  /// The step that the node's own line dates: that at `index`, or a prompt one that confirms an inferred state.
  private func dating(from index: Int) -> (ListingStep, VisibilityTransition.EvidenceKind)? {
    let prompt = max(track.steps[index].from, change.made.upperBound + Tolerance.usualSync)
    let same = track.steps[index...].prefix {
      $0.state == track.steps[index].state && $0.from <= prompt
    }
    return same.lazy.compactMap { step in step.basis.map { (step, $0) } }.first
  }

  /// The delivery of a change that no step shows.
  private func outstanding(_ wait: Wait) -> Delivery {
    let isRevoked = change.revokedAt <= observed
    if let doubt = wait.doubt, doubt.reason != .notConnected {
      if !(wait.lack?.until).happened(after: due), !isRevoked, owesPush(doubt) {
        var presumed = wait
        presumed.lack = (doubt, observed)
        var missing = lacking(.missing, .noPush, presumed)
        (missing.isPresumed, missing.isOngoing) = (true, true)
        return missing
      }
      // The list that settles a doubt may be just about to be pushed.
      let isFresh = !isRevoked && doubt.from + Tolerance.listRebuild >= observed
      guard isFresh || doubt.reason == .logsEnd, (wait.lack?.until).happened(after: due) else {
        return unresolved(wait)
      }
      var missing = lacking(.missing, nil, wait)
      missing.isOngoing = doubt.reason != .logsEnd
      return missing
    }
    guard let (step, until) = wait.lack else { return Delivery(node, .unknown, .noLog) }
    let isShownByList = !isRevoked && step.isBehind && unseen == .noPush && !wait.evidence.isEmpty
    guard until > due && step.reason != .paused || isShownByList else {
      let isOvertaken = isRevoked && wait.downMs.after == 0 && until <= due
      return lacking(isOvertaken ? .replaced : .unknown, isOvertaken ? .overtaken : unseen, wait)
    }
    // A node that has served since its restart may have loaded the change.
    if wait.downMs.after > 0, track.step(at: min(change.revokedAt, observed) - 1).reason != .down {
      return lacking(.unknown, unseen, wait)
    }
    var missing = lacking(isRevoked ? .replaced : .missing, nil, wait)
    missing.isOngoing = !isRevoked && wait.downMs.after == 0
    return missing
  }

  private func unresolved(_ wait: Wait) -> Delivery {
    let mayBeHeldTwice = change.kind == .removal && wait.doubt?.reason == .heldTwice
    return lacking(.unknown, mayBeHeldTwice ? .secondCopy : unseen, wait)
  }

  /// A delivery without a dated arrival.
  ///
  /// Without a `reason`, it is the way in which the node lacked the change.
  private func lacking(_ end: Delivery.End, _ reason: Delivery.Reason?, _ wait: Wait) -> Delivery {
    var delivery = Delivery(node, end, reason)
    guard let (step, lackedUntil) = wait.lack, end != .unknown || lackedUntil > due else {
      return delivery
    }
    if end != .missing, isAfterNextChange(lackedUntil) { delivery.end = .replaced }
    let until = min(lackedUntil, cluster.closing)
    (delivery.from, delivery.downMs) = (until, wait.downMs.before)
    delivery.delayLow = until - change.made.upperBound - delivery.downMs
    delivery.isPresumed = step.isPresumedBehind
    guard lackedUntil > due || reason == nil else { return delivery }
    delivery.evidence = wait.evidence.isEmpty ? [outage?.first].compactMap(\.self) : wait.evidence
    let isShown = !wait.evidence.isEmpty || wait.reconnectedAt != nil
    delivery.reason = delivery.isPresumed ? .noLog : reason ?? (isShown ? .stillShown : .silent)
    return delivery
  }

  /// The delivery to a node whose list had the new state already, if its logs would have shown another.
  private func needless(_ step: ListingStep) -> Delivery {
    func isLogged(_ log: LogKind) -> Bool {
      cluster.coverage.shows(log, on: node, at: change.made.lowerBound, proof: .end).isComplete
    }
    guard isLogged(.namingServer) else { return Delivery(node, .unknown, .noLog) }
    if step.state == .gone || step.state == .unknown {
      if !step.evidence.isEmpty, change.kind != .online {
        return Delivery(node, .needless, .already)
      }
      let isWhole = cluster.coverage.isLoggedSinceStart(node, at: change.made.lowerBound)
      return isWhole && knowsService
        ? Delivery(node, .needless, .absent) : Delivery(node, .unknown, unseen)
    }
    guard !isV1, change.kind == .offline || change.kind == .online else {
      return Delivery(node, .needless, .already)
    }
    // Only an earlier list shows the state before the request, and only a later one that no offline came unseen.
    let lists = cluster.pushLog.rounds(
      of: change.key.service, on: node, around: change.made.lowerBound)
    let isProved =
      step.certainty == .logged && lists.0 != nil && (change.kind.hides || lists.next != nil)
    return isProved && isLogged(.namingPush)
      ? Delivery(node, .needless, .already) : Delivery(node, .unknown, unseen)
  }

  // MARK: what the logs cover

  /// False if the node's naming-server.log begins too late to show when the change arrived.
  private var isCovered: Bool {
    let (state, from) = (cluster.nodes[node], change.made.lowerBound)
    guard !cluster.coverage.isDisconnected(node, at: from), state.firstSeen.happened(by: due) else {
      return false
    }
    let answer = cluster.coverage.shows(.namingServer, on: node, at: from, proof: .start)
    // The log of a node that has run for long is empty until something happens.
    return answer.isComplete || answer == .missing
      || answer == .beginsLater && state.processStart == .distantPast
  }

  /// True if a running node that has a subscriber, or lost its leader, has pushed no list since the change.
  private func owesPush(_ doubt: ListingStep) -> Bool {
    let (state, from) = (cluster.nodes[node], change.made.lowerBound)
    guard doubt.reason == .missedPush || doubt.reason == .noLeader, cluster.nodeCount > 1,
      state.lastSeen.happened(since: due), state.runsContinuously(from: from, to: due)
    else { return false }
    return cluster.pushLog.rounds(of: change.key.service, on: node, around: from).next == nil
  }

  private var outage: Connectivity.Outage? {
    let history = cluster.history(of: node)
    return history.outage(on: change.channel, at: due, asOf: observed)
      ?? change.channel.group.flatMap {
        history.raftOutage(
          in: $0, from: change.made.lowerBound, within: Tolerance.raftNotice, asOf: observed)
      }
  }
}

extension ListingStep {
  fileprivate var isPresumedBehind: Bool { certainty == .presumed && isBehind }
}
