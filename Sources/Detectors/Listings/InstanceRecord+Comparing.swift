import Cluster
import Events
import Primitives

// Compares what each node listed with what the instance should have been.
extension InstanceRecord {
  private typealias Difference = (kind: WrongListing.Kind, period: Range<Instant>)

  /// The reasons for which a node gave nobody a list, or its logs would not show one.
  private static let unserved: [ListingReason?] = [
    .down, .paused, .slept, .logsEnd, .notConnected, .logHole, .logsMissing, .logMuted,
    .noNamingLog,
  ]

  /// `changes` are those of `providerChanges`.
  func wrongListings(_ changes: [ProviderChange], _ history: ClusterHistory) -> [WrongListing] {
    tracks.servers.flatMap { node -> [WrongListing] in
      let late = lateness(on: node, changes, history)
      let all = differences(on: node, late: late, history)
      // A node that stood still for most of a delay served the wrong list only briefly.
      let longLacks = late.filter { lack in
        lack.period.upperBound > lack.period.lowerBound + Tolerance().split
          && all.count { Self.overlaps($0, [lack]) } == 1
      }
      return all.compactMap { one -> WrongListing? in
        let isBrief =
          min(one.period.upperBound, history.moment) - one.period.lowerBound <= Tolerance.usualSync
        let isLate = Self.overlaps(one, isBrief ? longLacks : late)
        guard isLate || outlastsTimers(one.period, on: node, history) else { return nil }
        return row(of: one.kind, one.period, on: node, late: late, history)
      }
    }
  }

  /// The stale listings against a request that last as long as the logs of their nodes, however young they are.
  func lastStaleListings(after result: OperationResult, _ history: ClusterHistory) -> [WrongListing]
  {
    var record = self
    record.requests = requests.map { $0.operation.id == result.operation.id ? result : $0 }
    _ = record.completeRequests(history)
    return tracks.servers.compactMap { node in
      let late = record.lateness(on: node, [], history)
      guard let (kind, period) = record.differences(on: node, late: late, history).last,
        kind == .stale
      else { return nil }
      let endsWithLogs =
        period.upperBound >= tracks[node].last.from && lastSteps[node].state.isListed == true
      guard period.upperBound == .distantFuture || endsWithLogs else { return nil }
      return record.row(of: kind, period, on: node, late: late, history)
    }.filter { $0.operations.contains(result.operation.id) }
  }

  /// The periods in which a node certainly lacked a change, and for longer than a wrong listing takes.
  private func lateness(on node: NodeID, _ changes: [ProviderChange], _ history: ClusterHistory)
    -> [Difference]
  {
    func lack(of change: Change?, _ delivery: Delivery) -> Difference? {
      guard delivery.isCertain, let change, let until = delivery.from,
        !isUnseen(change, on: node, history)
      else { return nil }
      let from = change.made.upperBound
      guard delivery.lackedMs > Tolerance(isV1: history.cluster.nodes[node].isV1(at: from)).lag
      else { return nil }
      return (
        change.kind.hides ? .stale : .missing,
        from..<(delivery.isOngoing ? .distantFuture : max(from, until))
      )
    }
    let late = requests.borrowed.filter {
      !$0.deliveries.isEmpty && $0.deliveries[node].lackedMs > Tolerance.usualSync
        && isTarget(of: $0.operation, history.cluster)
    }
    return late.compactMap { lack(of: Change($0.operation, history.cluster), $0.deliveries[node]) }
      + changes.compactMap { lack(of: $0.change, $0.deliveries[node]) }
  }

  private static func overlaps(_ one: Difference, _ others: [Difference]) -> Bool {
    others.contains { $0.kind == one.kind && $0.period.overlaps(one.period) }
  }

  /// True if a list is wrong for lack of a change, although the track itself does not show that.
  private func isWrong(_ lack: Difference, at time: Instant, _ step: ListingStep) -> Bool {
    let isWanted = lack.kind == .missing
    return lack.period.contains(time) && !Self.unserved.contains(step.reason)
      && stages[time].kind.shouldBeListed == isWanted && step.state.isListed != isWanted
  }

  private func difference(at time: Instant, on node: NodeID, listing state: ListingState)
    -> WrongListing.Kind?
  {
    guard state != .unknown, case let stage = stages[time],
      let shouldBeListed = stage.kind.shouldBeListed
    else { return nil }
    guard shouldBeListed else { return state.isListed == true ? .stale : nil }
    if state == .online || state == .hidden { return nil }
    // Nobody should list an instance that a request outside the logs took offline.
    if stage.kind != .online, mayBeOffline(at: time, missingOn: node) { return nil }
    switch state {
    case .unhealthy: return .missing
    // A replay also says so of the time before its first line.
    case .gone:
      return life?.holdings[node][time + Tolerance.listRebuild].state == .absent
        || life?.holdings[node][time].state == .absent ? .missing : nil
    // An offline that no line shows is no fault.
    case .offline:
      return stage.kind == .online && tracks[node].step(at: time).isBehind ? .missing : nil
    case .online, .hidden, .unknown: return nil
    }
  }

  /// True if another node holds the instance and leaves it out of its list, or this one last held it as offline.
  private func mayBeOffline(at time: Instant, missingOn node: NodeID) -> Bool {
    let lastHeld = life?.holdings[node].all.last { $0.from <= time && $0.value.state == .held }
    if lastHeld?.value.isEnabled == false { return true }
    return tracks.servers.contains { other in
      let state = tracks[other].state(at: time)
      return other != node && life?.holdings[other][time].state == .held
        && (state == .offline || state == .hidden)
    }
  }

  /// True if a 1.x node may have taken the instance offline while it was cut off, so that its peers cannot show it.
  ///
  /// Only a datum in its own naming-server.log has that state.
  private func mayBeOfflineAlone(at time: Instant, on node: NodeID, _ history: ClusterHistory)
    -> Bool
  {
    let state = history.cluster.nodes[node]
    let mayBeV1 = state.isV1(at: time) || !state.hasV2Core
    guard mayBeV1, stages[time].kind != .online else { return false }
    let lastHeld = life?.holdings[node].all.last { $0.from <= time && $0.value.state == .held }?
      .value
    if lastHeld?.isEnabled == true, let line = lastHeld?.line, line.log == .namingServer,
      history.lives.knowledge.hasAllLines(on: node, from: line.at, through: time)
    {
      return false
    }
    return history.problems(near: time).contains { cut in
      cut.blocksSync && cut.nodes.contains(node)
        && !history.lives.knowledge.hasAllLines(
          on: node, from: cut.began - cut.tolerance.detection, through: time)
    }
  }

  /// True if the logs prove that a node lacked a change when it was due, or else just before `end`.
  func isProved(
    lackOf change: Change, until end: Instant, on node: NodeID, _ history: ClusterHistory
  )
    -> Bool
  {
    let from = change.made.upperBound
    if change.kind.hides {
      return isProved(staleFrom: from, by: .removalNotReceived, on: node, history)
    }
    let due = from + Tolerance.usualSync
    let known = tracks[node].state(at: due) == .unknown ? end - 1 : due
    let state = tracks[node].state(at: known)
    return change.kind != .registration || state == .unknown
      || difference(at: known, on: node, listing: state) != nil
  }

  /// False if lost or unread lines may explain why a node lists the instance from `from` on.
  func isProved(
    staleFrom from: Instant, by mechanism: WrongListing.Mechanism, on node: NodeID,
    _ history: ClusterHistory
  ) -> Bool {
    let settled = from + Tolerance(isV1: history.cluster.nodes[node].isV1(at: from)).lag
    return isShown(staleAt: settled, on: node, history)
      && !mayBeWanted(at: from, mechanism, history)
  }

  /// True if a node's list can be trusted at `time`: a line shows the instance, or none is lost since the removal.
  private func isShown(staleAt time: Instant, on node: NodeID, _ history: ClusterHistory) -> Bool {
    // The size of a list identifies no instance while the lines about the others are lost.
    let lists = tracks[node].step(at: time).evidence.filter { $0.log == .namingPush }
    let end = lists.map(\.at).reduce(time, max)
    let holding = life?.holdings[node][time].state
    guard holding != .unknown else { return false }
    if lists.isEmpty, holding == .held { return true }
    // A node that is back from a fault logs changes that its peers made during it.
    let stage = stages[time]
    let fault = history.problems(near: stage.since, within: Tolerance.recovery).last {
      $0.blocks(.distro) && stage.line.map(\.node).map($0.nodes.contains) == true
        && (0...Tolerance.recovery).contains(stage.since - $0.ended)
    }
    let changedFrom = fault.map { $0.began - $0.tolerance.detection } ?? min(stage.since, time)
    return history.lives.knowledge.hasAllLines(on: node, from: changedFrom, through: end)
  }

  /// True if the instance may have been put online, or registered again, without a line that shows it.
  private func mayBeWanted(
    at time: Instant, _ mechanism: WrongListing.Mechanism, _ history: ClusterHistory
  ) -> Bool {
    let (stage, cluster) = (stages[time], history.cluster)
    let isOffline = stage.kind == .offline && mechanism == .cameBack
    let isDeregistered = stage.kind == .deregistered && life?.connections.isEmpty == true
    guard isOffline || isDeregistered, mechanism != .requestFailed,
      !requests.contains(where: { $0.fate.lostStateAt != nil })
    else { return false }
    if history.lives.knowledge.hasSleep(from: stage.since, to: time) { return true }
    // Heartbeats that never paused are those of another process at the same address.
    if isDeregistered, mechanism == .removalNotReceived,
      let later = life?.stages[time + Tolerance.beatExpiry],
      later.kind.shouldBeListed == true, later.since < stage.since,
      time + Tolerance.beatExpiry < history.moment
    {
      return true
    }
    guard !cluster.coverage.showsAllRequests(at: time) else { return false }
    // Such a request would have reached all nodes.
    let due = time + Tolerance(isV1: true).lag
    return !zip(cluster.servers, tracks).contains { node, track in
      let log: LogKind =
        isOffline && !cluster.nodes[node].isV1(at: time) ? .namingPush : .namingServer
      let step = track.step(at: due)
      return step.state.isListed == false && step.certainty == .logged
        && cluster.coverage.shows(log, on: node, at: time, proof: .start).isComplete
    }
  }

  private func differences(on node: NodeID, late: [Difference], _ history: ClusterHistory)
    -> [Difference]
  {
    let changes =
      stages.all.map(\.from) + tracks[node].steps.map(\.from)
      + (life?.holdings[node].all.map(\.from) ?? [])
      + late.flatMap { [$0.period.lowerBound, $0.period.upperBound] }
    let begin = max(history.begins[node], history.horizon)
    let times = changes.map { max($0, begin) }.filter { $0 < history.moment }.sorted()
    var found: [Difference] = []
    // An instance that stays for days has two steps for each absence of the node, so they are walked, not searched.
    let steps = tracks[node].steps
    var position = 0
    for (from, to) in zip(times, times.dropFirst() + [.distantFuture]) where from < to {
      while position + 1 < steps.count, steps[position + 1].from <= from { position += 1 }
      let shown = difference(at: from, on: node, listing: steps[position].state)
      guard let kind = shown ?? late.first(where: { isWrong($0, at: from, steps[position]) })?.kind
      else { continue }
      // What is right for less than a list takes to be rebuilt reaches no consumer.
      if let last = found.last, last.kind == kind,
        from - last.period.upperBound <= NacosTiming.pushDelay
      {
        found[found.count - 1].period = last.period.lowerBound..<to
      } else {
        found.append((kind, from..<to))
      }
    }
    return found
  }

  private func outlastsTimers(_ period: Range<Instant>, on node: NodeID, _ history: ClusterHistory)
    -> Bool
  {
    let from = period.lowerBound
    // A provider that lost its connection or its registration notices that with its next attempt or heartbeat.
    let noticeMs = stages[from].kind == .reconnecting ? NacosTiming.clientReconnect : 0
    let lagMs = Tolerance(isV1: history.cluster.nodes[node].isV1(at: from)).lag
    return min(period.upperBound, history.moment) - from > lagMs + noticeMs
  }

  /// The row for a difference; nil without proof, which a late delivery already has.
  private func row(
    of kind: WrongListing.Kind, _ period: Range<Instant>, on node: NodeID, late: [Difference],
    _ history: ClusterHistory
  ) -> WrongListing? {
    let (track, from, state) = (tracks[node], period.lowerBound, history.cluster.nodes[node])
    let settled = min(from + Tolerance(isV1: state.isV1(at: from)).lag, period.upperBound - 1)
    let (step, holding) = (track.step(at: settled), life?.holdings[node][settled])
    let mechanism =
      malfunction(at: from, holding, on: node, history.cluster)
      ?? (kind == .stale
        ? mechanism(ofStale: from, step, holding, on: node)
        : mechanism(ofMissing: from, step, holding, on: node))
    // The lists in the naming-event.log of 1.x include offline instances, so they show no missed offline.
    if stages[from].kind == .offline, mechanism == .unknown, !state.hasV2Core, !state.hasDatum {
      return nil
    }
    let isLate = Self.overlaps((kind, period), late)
    if kind == .stale, !isLate, !isProved(staleFrom: from, by: mechanism, on: node, history) {
      return nil
    }
    var row = WrongListing(
      kind: kind, key: key, node: node, from: from, isCertain: step.certainty != .presumed,
      mechanism: mechanism, origin: from, evidence: [])
    row.operations =
      kind == .stale
      ? removals.filter { $0.period.overlaps(period) }.map(\.operation)
      : [stages[from].operation].compactMap(\.self)
    let asked = requests.borrowed.filter { row.operations.contains($0.operation.id) }
    if isDoubtful(row, after: asked.first, settled: settled, history) { row.isCertain = false }
    if mechanism == .oldConnection {
      let reconnects = asked.compactMap { $0.deliveries[node].reconnectedAt }
      row.origin = holding?.replacedAt ?? reconnects.first ?? from
    }
    if mechanism == .oldStore { row.origin = settled }
    if mechanism == .droppedWhileAlive { row.drop = drop(at: from, history.cluster) }
    var lines = [stages[from].line, holding?.line].compactMap(\.self) + step.evidence
    if period.upperBound < .distantFuture {
      let next = track.step(at: period.upperBound)
      (row.to, row.isCutShort) = (
        period.upperBound, next.state == .unknown && (kind == .stale || !next.isRegistered)
      )
      lines += next.evidence.prefix(1)
    }
    for line in lines where !row.evidence.contains(line) { row.evidence.append(line) }
    return row
  }

  /// True if the row may be of another instance, or a request that the logs lack may explain it.
  private func isDoubtful(
    _ row: WrongListing, after request: OperationResult?, settled: Instant,
    _ history: ClusterHistory
  ) -> Bool {
    let isGuessed = request?.operation.identified ?? .proved < .likely
    let hasTwin = life?.twinTimes.contains { $0.contains(settled) } == true
    if isGuessed || hasTwin || request?.deliveries[row.node].isDoubtful == true { return true }
    switch row.mechanism {
    case .cameBack:
      let isUnproved = request.map {
        !$0.returns.contains(where: \.isCertain) || $0.mayBeMeantToReturn
      }
      return isUnproved == true || history.lives.mayBeReplaced(key, at: row.from)
    case .droppedWhileAlive:
      // Without its heartbeats, only a node that keeps the instance tells a provider that ran on from a new one.
      let lastBeat =
        stages[row.from].kind == .reconnecting
        ? stages[row.from].since - NacosTiming.beatInterval : row.from
      let isUnheard =
        life?.connections.isEmpty == true
        && !history.cluster.coverage.showsAllRequests(at: lastBeat)
      let isKept = tracks.contains { $0.state(at: settled + Tolerance.beatExpiry).isListed == true }
      return isUnheard && !isKept || mayBeOfflineAlone(at: row.from, on: row.node, history)
    // The other connections from a proxy are other providers.
    case .oldConnection: return key.address.isNone && history.cluster.clients.mayBeProxy(key.host)
    default: return false
    }
  }

  /// The part of Nacos that did not work, whatever the requests did.
  private func malfunction(
    at time: Instant, _ holding: ProviderLife.Holding?, on node: NodeID, _ cluster: ClusterState
  ) -> WrongListing.Mechanism? {
    if holding?.isInOldStore == true { return .oldStore }
    if life?.stages[time].kind == .unresponsive { return .deadConnection }
    if stages[time].kind == .rejected { return .registrationFailed }
    let hasFailed = cluster.failedChanges.copies.contains {
      $0.line.node == node && abs($0.line.at - time) <= Tolerance.usualSync
        && life?.connections.contains($0.client) == true
    }
    return hasFailed ? .copyFailed : nil
  }

  private func mechanism(
    ofStale from: Instant, _ step: ListingStep, _ holding: ProviderLife.Holding?, on node: NodeID
  ) -> WrongListing.Mechanism {
    let stage = stages[from]
    if stage.kind != .offline || life?.stages[from].kind.shouldBeListed == false,
      holding?.replacedAt != nil || step.reason == .heldTwice
    {
      return .oldConnection
    }
    if let request = requests.first(where: { $0.operation.id == stage.operation }) {
      let hasFailed = !request.operation.wasAccepted || request.operation.miss != nil
      if hasFailed || request.fate.hadNoEffect {
        return .requestFailed
      }
      // Distro never sent the removal that a registration had already replaced.
      let isOvertaken =
        stage.kind != .offline && request.deliveries.contains { $0.reason == .overtaken }
      let isUndone = request.returns.contains {
        $0.isCertain && abs($0.from - from) <= Tolerance.usualSync
      }
      if isOvertaken ? !request.returns.isEmpty : isUndone && !step.isBehind { return .cameBack }
    }
    if stage.kind == .offline, step.reason == .noLeader { return .offlineNotReceived }
    let first = Return(on: node, in: tracks[node], during: stage.since..<Instant.distantFuture)
    if (first?.from).happened(by: from) { return .cameBack }
    let due = from + Tolerance(isV1: true).lag
    guard step.isBehind || tracks.contains(where: { $0.state(at: due).isListed == false })
    else { return .unknown }
    return stage.kind == .offline ? .offlineNotReceived : .removalNotReceived
  }

  private func drop(at time: Instant, _ cluster: ClusterState) -> WrongListing.Drop? {
    guard let life else { return nil }
    if life.connections.isEmpty {
      let hasJumped = cluster.servers.contains {
        cluster.clocks.forwardStep(on: $0, before: time) != nil
      }
      return hasJumped ? .clock : .heartbeats
    }
    return stages[time].kind == .reconnecting ? .connection : .copy
  }

  private func mechanism(
    ofMissing from: Instant, _ step: ListingStep, _ holding: ProviderLife.Holding?, on node: NodeID
  ) -> WrongListing.Mechanism {
    if step.state == .offline { return .offlineNotReceived }
    if holding?.isAfterStart == true, stages[from].since < from { return .notLoaded }
    if step.state == .unhealthy || stages[from].kind == .reconnecting { return .droppedWhileAlive }
    let registeredAt = life?.arrivals.last { $0 <= from } ?? .distantPast
    let heldThen = registeredAt < from && life?.holdings[node][from - 1].state == .held
    return heldThen || (holding?.line).happened(after: registeredAt)
      ? .droppedWhileAlive : .registrationNotReceived
  }
}
