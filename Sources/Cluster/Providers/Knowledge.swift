import Events
package import Primitives

/// Decides for which periods the logs show what a node holds and whether a provider runs.
///
/// In `fixtures/offline-record-expired`, node3 starts again after a crash:
///
///     node3 07:18:30,610  Client change for service … name='bg-service-0' … 10.88.0.4:8080#true
///     node3 07:18:34,893  Nacos started successfully in cluster mode. …
///     node3 07:18:45,798  Client change for service … name='bg-service-2' … 10.88.0.3:8080#true
///
/// Its naming-server.log covers the start, so the new process holds only what it has logged. It
/// therefore lacks 10.88.0.3 until the last line, and the instance is reported as missing there for
/// 11 s. If the log began at 07:18:45, that period would be unknown, and node3 would get no wrong
/// listing. The same goes for any period that this table does not cover:
///
/// | Knowledge | Begins with | Is kept by | Ends with |
/// |---|---|---|---|
/// | a node holds an instance | its own line about it | a log that goes on | a start, a sleep, a gap |
/// | a node lacks it | its removal; a start or a creation that the log covers | a log that goes on | a gap, an unseen start |
/// | a provider runs | a registration | a node that holds it, heartbeats, a reconnect | the last of those |
/// | a provider has left | a deregistration, a disconnect, an expiry | a node that would log its return | a time without one |
package struct Knowledge {
  /// What the lines of all nodes show about the time before the first of them.
  enum Origin {
    /// No node had the instance before `earliest`, and the first line about it is at `logged`.
    case created(earliest: Instant, logged: Instant)
    /// It registered before the logs, and no node had removed it by this time.
    case existed(at: Instant)
    case unknown
  }

  /// How an instance can come and go without a line.
  struct Subject {
    var origin: Origin
    /// When its connection closed; no later gap can hide a return.
    var closedAt = Instant.distantFuture
    /// True if a restarted node may have it again without a line, as on 1.x.
    var isRestoredSilently = false
    /// True if it is stored on disk, and so outlasts a sleep.
    var isPersistent = false
  }

  /// A period after which a node's earlier lines no longer show what it holds.
  private struct Break: Hashable {
    enum Kind {
      /// The time before the first line of naming-server.log.
      case beforeLog
      /// A start from which on the log has every line, so that the node holds only what it logs.
      case start
      /// A start whose first lines the log may lack.
      case unseenStart
      case sleep
      /// Lines are lost, and no other node's log shows what changed meanwhile.
      case gap
      /// Lines are lost, but a peer would have logged each change.
      case watchedGap
      /// The node is in 1.x mode, and writes its lines only about a late copy of its lists.
      case oldMode
    }

    var kind: Kind
    var period: Range<Instant>

    var losesLines: Bool { [.beforeLog, .gap, .watchedGap, .oldMode].contains(kind) }
  }

  private typealias Line = RegistrationLog.Line
  private typealias Holdings = Steps<ProviderLife.Holding>

  private let cluster: ClusterState
  private let moment: Instant
  /// The breaks of each server in time order, in node order.
  private var breaks: [[Break]] = []
  /// The times at which the last node that would have logged a registration stopped doing so, in time order.
  private var blindFrom: [Instant] = []
  /// The time for which each server's naming-server.log lacks lines, in node order.
  private var lostTimes: [PeriodSet] = []
  private let sleeps: PeriodSet
  /// The time in which the network kept registrations from some node.
  let cutTimes: PeriodSet
  /// The problems that starved each server, in node order.
  private let starvations: [[NodeProblem]]

  init(
    _ cluster: ClusterState, nodes: [NodeHistory], problems: [NodeProblem], until moment: Instant
  ) {
    (self.cluster, self.moment) = (cluster, moment)
    sleeps = PeriodSet(cluster.logBreaks.sleeps)
    cutTimes = problems.filter(\.blocksSync).times()
    starvations = nodes.map { $0.problems.filter { $0.kind == .slow && !$0.isMild } }
    breaks = nodes.map(findBreaks)
    lostTimes = breaks.map {
      PeriodSet($0.filter { $0.losesLines && $0.kind != .oldMode }.map(\.period))
    }
    blindFrom = findBlindTimes()
  }

  // MARK: what ends knowledge about a node

  /// Changes when a start, a sleep or a gap is found or proved.
  var fingerprint: Int { breaks.hashValue }

  private func findBreaks(of history: NodeHistory) -> [Break] {
    let node = history.node
    var all = history.restarts.map {
      Break(kind: logShowsStart($0, on: node) ? .start : .unseenStart, period: $0)
    }
    all += sleeps.ranges.map { Break(kind: .sleep, period: $0) }
    all += cluster.coverage.unexplainedSleeps(of: node).map { Break(kind: .gap, period: $0) }
    let begin = cluster.coverage.begin(of: .namingServer, on: node)
    // Before its first line, only the lists of 1.x need to be doubted: nothing else names an instance.
    let losses = cluster.interruptions.losses(in: .namingServer, on: node).filter {
      $0.upperBound != begin || cluster.nodes[node].hasDatum
    }
    all += losses.map {
      Break(kind: isCoveredByPeer($0, besides: node) ? .watchedGap : .gap, period: $0)
    }
    all += cluster.oldStores.periods
      .filter { $0.node == node && !cluster.nodes[node].isV1(at: $0.first.at) && $0.end == nil }
      .map { Break(kind: .oldMode, period: $0.first.at..<Instant.distantFuture) }
    if cluster.coverage.has(.namingServer, on: node) {
      all.append(Break(kind: .beforeLog, period: .distantPast..<begin))
      if let start = history.firstStart, logShowsStart(start, on: node) {
        all.append(Break(kind: .start, period: begin..<max(begin, start.upperBound)))
      }
    }
    // Every start writes to this log, so its latest file is missing if it has nothing from then on.
    let logEnd = cluster.coverage.end(of: .namingServer, on: node)
    if let unlogged = history.restarts.first(where: { !Self.reaches($0, logEnd) }),
      unlogged.upperBound < .distantFuture, logEnd > .distantPast
    {
      all.append(Break(kind: .gap, period: unlogged.lowerBound..<Instant.distantFuture))
    }
    // A server that is switched off is silent too, and the start after that decides what it holds.
    let downtimes = PeriodSet(all.filter { $0.kind == .start }.map(\.period))
    return all.filter { $0.kind == .start || !isWithin(downtimes, $0.period) }
      .filter { $0.period.lowerBound <= moment }.sorted(on: \.period.lowerBound, by: <)
  }

  /// True if a log that ends at `logEnd` can have lines of the start that ended a downtime.
  private static func reaches(_ downtime: Range<Instant>, _ logEnd: Instant) -> Bool {
    logEnd > max(downtime.lowerBound, downtime.upperBound - Tolerance.longestStart)
  }

  private func isWithin(_ times: PeriodSet, _ period: Range<Instant>) -> Bool {
    times.contains(period.upperBound - 1) && times.gaps(in: period).isEmpty
  }

  /// True if naming-server.log has everything that the process which came up at the end of `downtime` registered.
  private func logShowsStart(_ downtime: Range<Instant>, on node: NodeID) -> Bool {
    // Without the beginning of a start, the lines of the new process cannot be told from those of the old.
    guard downtime.upperBound - downtime.lowerBound > Tolerance.logPause else { return false }
    let state = cluster.nodes[node]
    let coverage = cluster.coverage
    let log = (
      first: coverage.begin(of: .namingServer, on: node),
      last: coverage.end(of: .namingServer, on: node)
    )
    guard downtime.upperBound < .distantFuture else { return coverage.has(.namingServer, on: node) }
    let hasLines = coverage.shows(
      .namingServer, on: node, from: downtime.upperBound, to: downtime.upperBound, proof: .start)
    guard hasLines.isComplete, Self.reaches(downtime, log.last) else { return false }
    let loading =
      max(downtime.lowerBound, downtime.upperBound - Tolerance.longestStart)..<downtime.upperBound
    if cluster.interruptions.hasProvedLoss(in: .namingServer, on: node, during: loading) {
      return false
    }
    if state.namingStart.firstInitialisation == log.first, downtime.contains(log.first) {
      return true
    }
    // A process that had loaded the registry by then began earlier, and so may have logged more.
    let ups = state.started.lazy.map(\.at)
    let previousUp = ups.last { $0 < downtime.lowerBound } ?? .distantPast
    let earliest = max(
      previousUp + Tolerance.retryGap, downtime.upperBound - Tolerance.longestStart)
    let logged = max(log.first, downtime.lowerBound)
    let loads = cluster.registrations.loads[node] ?? []
    if loads.contains(where: { earliest < $0 && $0 <= logged }) { return false }
    let hasEarlierProcess =
      log.first < downtime.lowerBound - Tolerance.deadNode
      || log.first < downtime.lowerBound && previousUp > .distantPast
    if hasEarlierProcess { return true }
    // A log that begins this late must begin with the start itself: before any instance, and before the load.
    let firstInstance = cluster.registrations.firstLine(on: node) ?? .distantFuture
    guard log.first + Tolerance.sameMoment < firstInstance else { return false }
    return log.first <= downtime.lowerBound + Tolerance.sameMoment || cluster.isStandalone
      || loads.contains { (log.first...downtime.upperBound + Tolerance.retryGap).contains($0) }
  }

  /// True if another node would have logged each change in a period.
  private func isCoveredByPeer(_ period: Range<Instant>, besides node: NodeID) -> Bool {
    cluster.servers.contains { peer in
      peer != node
        && cluster.coverage.shows(
          .namingServer, on: peer, from: period.lowerBound, to: min(period.upperBound, moment),
          proof: .start
        ).isYes
    }
  }

  private func findBlindTimes() -> [Instant] {
    let blind = zip(cluster.servers, breaks).compactMap { node, own in
      cluster.coverage.has(.namingServer, on: node) || cluster.nodeCount == 1
        ? PeriodSet(
          own.filter { $0.kind != .oldMode }.map {
            $0.period.lowerBound..<max($0.period.upperBound, $0.period.lowerBound + 1)
          })
        : nil
    }
    return blind.flatMap(\.ranges).map(\.lowerBound)
      .filter { begin in begin > .distantPast && blind.allSatisfy { $0.contains(begin) } }.sorted()
  }

  /// True if every node has logged all that it got since a start, so that an instance without a line does not exist.
  func showsEverything(at time: Instant) -> Bool {
    breaks.servers.allSatisfy { showsEverything(on: $0, at: time) }
  }

  /// True if a server has logged all that it got since the start before `time`.
  package func showsEverything(on node: NodeID, at time: Instant) -> Bool {
    breaks[node].last { $0.kind != .sleep && $0.period.lowerBound <= time }?.kind == .start
  }

  /// True if a server's log has every line from one time through another.
  package func hasAllLines(on node: NodeID, from: Instant, through end: Instant) -> Bool {
    !lostTimes[node].overlaps(from: from, through: end)
  }

  /// The problem that kept a server from its work at a time, so that its lists lag behind its lines.
  package func starvation(on node: NodeID, at time: Instant) -> NodeProblem? {
    starvations[node].last { $0.lasts(at: time) }
  }

  /// True if all servers slept at some time in a period, so that nothing links what came before it with what came after.
  package func hasSleep(from: Instant, to: Instant) -> Bool {
    sleeps.overlaps(from: from, through: to)
  }

  // MARK: what a node holds

  /// What one server held, at the times from which its list shows that; `lines` are those of all nodes.
  func holdings(of subject: Subject, from lines: [RegistrationLog.Line], on node: NodeID) -> Steps<
    ProviderLife.Holding
  > {
    let own = lines.filter { $0.node == node }
    let isLogged = cluster.coverage.has(.namingServer, on: node)
    guard isLogged || own.contains(where: \.isOwn) else {
      return Steps(.init(state: .unknown))
    }
    let hasChanges = isLogged || own.contains { !$0.kind.isOfHealth }
    var steps = Holdings(.init(state: isLogged ? subject.origin.state : .unknown))
    var remaining = breaks(on: node, for: subject.origin, lines, firstOwn: own.first)[...]
    var latest = Instant.distantPast
    var lastLoss: Break?
    func applyBreaks(before time: Instant) {
      while let next = remaining.first, next.period.lowerBound <= time {
        remaining.removeFirst()
        latest = max(latest, next.period.lowerBound)
        if next.losesLines, !(lastLoss?.period.upperBound).happened(after: next.period.upperBound) {
          lastLoss = next
        }
        if next.kind == .watchedGap, peersAgree(with: steps.last, throughout: next.period, lines) {
          continue
        }
        guard let after = holding(after: next, before: steps.last, subject, isLogged: isLogged)
        else { continue }
        steps.set(after, from: latest)
      }
    }
    for line in own {
      applyBreaks(before: line.at)
      let isDatum = cluster.nodes[node].isV1(at: line.at)
      let loss = lastLoss.flatMap { line.at < $0.period.upperBound ? $0.kind : nil }
      // A mark in naming-event.log is lifted by a line of naming-server.log, which may be lost.
      let isLoneMark = line.kind.isOfHealth && (loss != nil || !hasChanges)
      if !isDatum, isLoneMark || loss == .oldMode { continue }
      // The lists that fill in for lost datums do not show whether an instance is offline.
      if isDatum, loss == .gap || loss == .watchedGap, !line.kind.isDeparture,
        line.citation.log != .namingServer || !line.isOwn
      {
        latest = max(latest, line.at)
        steps.set(.init(state: .unknown, doubt: .logsMissing), from: latest)
        continue
      }
      if steps.last.isRefuted(by: line) {
        steps.set(.init(state: .unknown), from: latest)
      }
      guard var next = steps.last.applying(line, isDatum: isDatum) else {
        continue
      }
      let isAtOnce = isDatum || line.kind.isOfHealth
      latest = max(latest, isAtOnce ? line.at : min(line.at + NacosTiming.pushDelay, moment))
      next.dating = line.kind.isOfHealth ? nil : (latest, isDatum ? .datum : .clientLine)
      steps.set(next, from: latest)
      // A starved node rebuilds its lists long after its lines.
      if next.state == .absent, let slow = starvation(on: node, at: line.at) {
        steps.set(
          .init(state: .unknown), from: latest, to: slow.isOver ? slow.ended : .distantFuture)
      }
    }
    applyBreaks(before: moment)
    doubtMissingLines(in: &steps, on: node, lines)
    return steps
  }

  /// True if a node had nothing to log or to catch up on in a period.
  private func peersAgree(
    with holding: ProviderLife.Holding, throughout period: Range<Instant>, _ lines: [Line]
  ) -> Bool {
    // Peers log a change of the node itself a sync later.
    let last = lines.last {
      $0.at < period.upperBound + Tolerance.usualSync && ($0.kind == .added || $0.kind.isDeparture)
    }
    let isSwitched = lines.contains {
      period.contains($0.at) && [.enabled, .disabled].contains($0.kind)
    }
    guard let last, !isSwitched else { return !isSwitched }
    return last.at < period.lowerBound && holding.state == (last.kind == .added ? .held : .absent)
  }

  /// The breaks that change a holding.
  ///
  /// A long run has hundreds, and those far from the lines repeat each other.
  private func breaks(on node: NodeID, for origin: Origin, _ lines: [Line], firstOwn: Line?)
    -> [Break]
  {
    let (all, times) = (breaks[node], lines.lazy.map { $0.at })
    let (begin, end) = (times.min() ?? .distantPast, times.max() ?? .distantPast)
    let first = max(0, all.partitioningIndex { $0.period.lowerBound >= begin } - Self.nearbyCount)
    let next = all.partitioningIndex { $0.period.lowerBound > end + Tolerance.usualSync }
    let rest = all[min(all.count, next + Self.nearbyCount)...]
    let near =
      all[..<first].prefix(Self.nearbyCount) + all[first..<rest.startIndex]
      + rest.suffix(Self.nearbyCount)
    // A connection can stay open after its deregistration, so its end shows less than a removal does.
    let isRemovedFirst = lines.contains { $0.kind == .removed }
    func showsHolding(_ line: Line) -> Bool {
      line.kind == .removed || line.kind == .disconnected && !isRemovedFirst
    }
    return near.compactMap { one in
      switch origin {
      case .created(let earliest, let logged):
        guard one.period.upperBound > (one.losesLines ? earliest : logged) else { return nil }
        return Break(
          kind: one.kind, period: max(one.period.lowerBound, earliest)..<one.period.upperBound)
      case .existed(let time):
        // The node would have logged the departure that its peers did.
        let isWatched = one.period.upperBound <= time || firstOwn.map(showsHolding) == true
        return one.kind == .beforeLog && isWatched ? nil : one
      case .unknown: return one
      }
    }
  }

  /// Switching a server off and on again is two breaks: a sleep and a start.
  private static let nearbyCount = 2

  /// Nil if the break changes nothing.
  private func holding(
    after one: Break, before: ProviderLife.Holding, _ subject: Subject, isLogged: Bool
  ) -> ProviderLife.Holding? {
    let isOver = subject.closedAt < one.period.lowerBound
    if isOver, before.state == .absent { return nil }
    switch one.kind {
    case .start:
      let isEmpty = isLogged && !subject.isRestoredSilently
      return .init(state: isEmpty ? .absent : .unknown, isAfterStart: true)
    case .unseenStart: return .init(state: .unknown, isAfterStart: true, doubt: .beforeLogs)
    case .beforeLog, .oldMode: return .init(state: .unknown)
    case .gap, .watchedGap: return .init(state: .unknown, doubt: .logsMissing)
    case .sleep:
      // A node that wakes drops what it has not heard from, but gains nothing without a line.
      guard before.state == .held, !subject.isPersistent else { return nil }
      return .init(state: .unknown, doubt: .slept)
    }
  }

  /// Makes the holding unknown from each change of a peer that the node's log could not have shown.
  private func doubtMissingLines(in steps: inout Holdings, on node: NodeID, _ lines: [Line]) {
    for line in lines where line.node != node && line.isOwn {
      guard line.kind == .added || line.kind.isDeparture else { continue }
      let due = line.at + Tolerance.usualSync
      guard steps[due].state == (line.kind == .added ? .absent : .held) else { continue }
      // A node that is cut off has nothing to log, and exchanges nothing that would show its clock.
      let isCutOff = cutTimes.contains(due)
      let answer = cluster.coverage.shows(
        .namingServer, on: node, from: line.at, to: due, proof: isCutOff ? .nodeEnd : .both)
      if answer.isComplete, isCutOff || cluster.clocks.isOrdered(node, line.node) { continue }
      let next = steps.all.first { $0.from > due }?.from ?? .distantFuture
      steps.set(.init(state: .unknown), from: line.at, to: next)
    }
  }

  // MARK: what a provider does

  /// Makes the stages unknown in which a provider is said to run without a sign of life.
  ///
  /// A node drops an instance whose heartbeats or connection have stopped, so one that holds it is such a sign.
  /// `heartbeats` has the periods in which they arrived while a node did not hold it.
  func requireSignsOfLife(_ life: inout ProviderLife, heartbeats: [Range<Instant>] = []) {
    var signs = heartbeats
    for (node, holdings) in zip(cluster.servers, life.holdings) {
      let lastSeen = cluster.nodes[node].lastSeen ?? .distantPast
      let end = lastSeen < moment - Tolerance.deadNode ? lastSeen : .distantFuture
      // A holding is dated by the list that shows it, which follows the line.
      signs += holdings.ranges { $0.state == .held }.compactMap { held in
        let from = held.lowerBound - Tolerance.listRebuild
        return from < end ? from..<min(held.upperBound, end) : nil
      }
    }
    let alive = PeriodSet(signs)
    // For a provider that is reconnecting, its return shows that it ran until then.
    let running = life.stages.ranges { $0.kind.shouldBeListed == true && $0.kind != .reconnecting }
    for gap in running.flatMap(alive.gaps) {
      life.stages.set(
        .init(.unknown, since: gap.lowerBound), from: gap.lowerBound, to: gap.upperBound)
    }
  }

  /// Makes each removal unknown from the first time at which no node would have logged a new registration.
  ///
  /// An offline is not among them: Nacos should keep it, also across a restart.
  package func endRemovals(in stages: inout Steps<ProviderLife.Stage>) {
    for (period, stage) in stages.periods
    where stage.kind.shouldBeListed == false && stage.kind != .offline {
      let next = blindFrom.partitioningIndex { $0 >= stage.since }
      guard next < blindFrom.count else { continue }
      let end = max(period.lowerBound, blindFrom[next])
      stages.set(.init(.unknown, since: end), from: end, to: period.upperBound)
    }
  }
}

extension Knowledge.Origin {
  fileprivate var state: ProviderLife.Holding.State {
    switch self {
    case .created: .absent
    case .existed: .held
    case .unknown: .unknown
    }
  }
}
