import Events
package import Primitives

/// Whether one server ran, served lists, was a member and had a leader, at any time of its logs.
///
/// While events are read it has only the node's own lines. For a report it also has the node problems, which add what
/// the peers saw.
package struct NodeHistory {
  /// A period in which the node gave nobody a list, or its logs do not show what it gave.
  package struct Absence {
    package var reason: ListingReason
    package var from: Instant
    /// The distant future while it lasts.
    package var to = Instant.distantFuture
    /// The time to name for it.
    var since: Instant?
  }

  package let node: NodeID
  let problems: [NodeProblem]
  private let cluster: ClusterState
  private var finalRestarts: [Range<Instant>]?
  private var state: NodeState { cluster.nodes[node] }

  init(_ node: NodeID, _ cluster: ClusterState) {
    (self.node, self.cluster, problems) = (node, cluster, [])
  }

  /// The history for a report, during which no line is read.
  init(_ node: NodeID, _ cluster: ClusterState, problems: [NodeProblem]) {
    (self.node, self.cluster) = (node, cluster)
    self.problems = problems.filter { $0.nodes.contains(node) }
    finalRestarts = restarts
  }

  // MARK: running and serving

  /// True if the node's process has ended, and the next has not come up.
  package func hasStopped(at moment: Instant) -> Bool { state.lastStop.happened(by: moment) }

  /// The time at which the node was removed from the members, if it has also been shut down.
  package var retirement: Instant? {
    state.lastStop == nil ? nil : cluster.membership.departure(of: node)
  }

  /// True if a process of the node was up at `moment`, although it may have stood still.
  package func isRunning(at moment: Instant) -> Bool {
    if hasStopped(at: moment) || cluster.coverage.isDisconnected(node, at: moment) { return false }
    if restarts.contains(where: { $0.contains(moment) }) { return false }
    guard let seen = state.lastSeen, seen < moment - Tolerance.deadNode else { return true }
    return !cluster.coverage.hasConnectionChecks(on: node)
      || !cluster.servers.contains {
        cluster.nodes[$0].lastSeen.happened(after: seen + Tolerance.deadNode)
      }
  }

  /// True if the node was running, and far from a start or stop, which log errors of their own.
  package func isSettled(at moment: Instant) -> Bool {
    if hasStopped(at: moment) || !cluster.runsNormally(node, at: moment) { return false }
    return !state.unfinishedStart.happened(by: moment)
      && !state.failedStartStops.contains { abs($0.at - moment) <= Tolerance.longestStart }
  }

  /// The first period without service that has not ended at `moment`; one that goes on ends in the distant future.
  func downtime(from moment: Instant, asOf now: Instant) -> ClosedRange<Instant>? {
    for logged in state.downtimes where logged.upperBound + Tolerance.longestStart > moment {
      let whole = untilServing(logged, asOf: now)
      if whole.upperBound > moment { return whole }
    }
    return state.downSince.map { $0...Instant.distantFuture }
  }

  /// The period without service around the start that the node logged at `up`.
  package func downtime(ofStartAt up: Instant, asOf now: Instant) -> ClosedRange<Instant>? {
    state.downtimes.first { $0.upperBound == up }.map { untilServing($0, asOf: now) }
  }

  /// The time from which the start logged at `up` answered over HTTP; `distantFuture` until it does.
  package func serviceBegin(afterStartAt up: Instant, asOf now: Instant) -> Instant {
    state.servingTime(afterStartAt: up, asOf: now) ?? .distantFuture
  }

  private func untilServing(_ down: ClosedRange<Instant>, asOf now: Instant) -> ClosedRange<Instant>
  {
    down.lowerBound...serviceBegin(afterStartAt: down.upperBound, asOf: now)
  }

  /// The periods from the end of one process until the next served, in time order.
  var restarts: [Range<Instant>] {
    if let finalRestarts { return finalRestarts }
    var all: [Range<Instant>] = []
    var moment = Instant.distantPast
    while moment < .distantFuture, let next = downtime(from: moment, asOf: cluster.now) {
      if next.lowerBound > .distantPast { all.append(next.lowerBound..<next.upperBound) }
      moment = next.upperBound
    }
    for problem in problems where problem.isUnresponsive {
      let period = problem.began..<max(problem.began, end(of: problem))
      // Without the logs of a start, only the load of the registry tells it from a pause.
      let hasLoaded = (cluster.registrations.loads[node] ?? []).contains {
        $0 > problem.began && problem.lasts(at: $0, within: Tolerance.afterStart)
      }
      if problem.kind == .down || problem.kind == .silent || hasLoaded,
        !all.contains(where: period.overlaps)
      {
        all.append(period)
      }
    }
    // The logs may show a start, but not for how long the node was away.
    for start in cluster.registrations.restarts[node] ?? [] {
      let up =
        state.started.first { (0...Tolerance.longestStart).contains($0.at - start) }?.at ?? start
      if all.contains(where: { $0.lowerBound <= start && start <= $0.upperBound }) { continue }
      // A period that was found only by the end of this start must not count as a second one.
      all.removeAll { start < $0.lowerBound && $0.upperBound <= up }
      all.append(start..<up)
    }
    return all.sorted { $0.lowerBound < $1.lowerBound }
  }

  /// The time from the node's first line until it served, if its logs begin with a start.
  var firstStart: Range<Instant>? {
    guard let up = endOfFirstStart(asOf: cluster.now), let first = state.firstSeen, first <= up
    else { return nil }
    return first..<up
  }

  private func endOfFirstStart(asOf now: Instant) -> Instant? {
    let first = downtime(from: .distantPast, asOf: now)
    return first?.lowerBound == .distantPast ? first?.upperBound : nil
  }

  private func end(of problem: NodeProblem) -> Instant {
    problem.isOver && !problem.hasLeft ? problem.ended : .distantFuture
  }

  /// The absences up to `moment`; of two that overlap, the later one has the better reason.
  func absences(until moment: Instant) -> [Absence] {
    var all: [Absence] = []
    func add(_ reason: ListingReason, from: Instant, to: Instant = .distantFuture) {
      if from < to, from <= moment {
        all.append(
          Absence(reason: reason, from: from, to: to, since: from == .distantPast ? nil : from))
      }
    }
    if let up = endOfFirstStart(asOf: moment), up < .distantFuture {
      add(.down, from: .distantPast, to: up)
    }
    for restart in restarts { add(.down, from: restart.lowerBound, to: restart.upperBound) }
    for problem in problems where problem.isUnresponsive || problem.signs[.isAbsent] == true {
      let reason: ListingReason =
        problem.kind == .down ? .down : problem.kind == .silent ? .logsEnd : .paused
      add(reason, from: problem.began, to: end(of: problem))
    }
    let unexplained = cluster.coverage.unexplainedSleeps(of: node)
    for sleep in cluster.logBreaks.sleeps where !restarts.contains(where: sleep.overlaps) {
      add(
        unexplained.contains(sleep) ? .logsMissing : .slept, from: sleep.lowerBound,
        to: sleep.upperBound)
    }
    if let start = state.starting?.at { add(.down, from: start) }
    if let seen = state.lastSeen, seen < moment - Tolerance.deadNode {
      all.append(Absence(reason: .logsEnd, from: seen + Tolerance.sameMoment, since: seen))
    }
    if state.lastSeen == nil { add(.noNamingLog, from: .distantPast) }
    if let stop = state.lastStop?.at { add(.down, from: stop) }
    if let since = cluster.disconnectedSince[node] { add(.notConnected, from: min(since, moment)) }
    return all
  }

  /// The time from which the node served and its logs show that; the distant future if they never do.
  package var begin: Instant {
    endOfFirstStart(asOf: cluster.now) ?? cluster.coverage.firstLine(of: node)
  }

  package func isMember(at moment: Instant) -> Bool {
    cluster.membership.wasMember(node, at: moment)
  }

  // MARK: leaders

  /// The last leader that the node's present process has logged for a group.
  package func leader(of group: String) -> LeaderHistory.Leader? {
    cluster.leaders.followed[node]?[group].flatMap {
      state.downSince.happened(after: $0.line.at) && state.lastStop == nil ? nil : $0
    }
  }

  private func raftOutages(in group: RaftGroup) -> [Connectivity.Outage] {
    cluster.leaders.outages[node]?[group] ?? []
  }

  /// The period around `moment` in which the node had no leader for a group, as known at `now`.
  package func raftOutage(in group: RaftGroup, at moment: Instant, asOf now: Instant)
    -> Connectivity.Outage?
  {
    raftOutages(in: group).last {
      $0.first.at - NacosTiming.electionTimeout <= moment && $0.first.at <= now
        && !$0.end(asOf: now).happened(by: moment)
    }
  }

  /// The first period without a leader that had not ended at `moment`, and that includes it or was logged within `delay` ms.
  func raftOutage(in group: RaftGroup, from moment: Instant, within delay: Int64, asOf now: Instant)
    -> Connectivity.Outage?
  {
    raftOutages(in: group).first {
      $0.first.at <= min(now, moment + max(delay, NacosTiming.electionTimeout))
        && !$0.end(asOf: now).happened(by: moment)
    }
  }

  /// The period in which a channel did not reach the node at `moment`, as known at `now`.
  ///
  /// A node that its peers cannot reach gets nothing through Raft either, even if its own Raft log was not read.
  func outage(on channel: Channel, at moment: Instant, asOf now: Instant) -> Connectivity.Outage? {
    channel.group.flatMap { raftOutage(in: $0, at: moment, asOf: now) }
      ?? cluster.connectivity.networkOutage(of: node, at: moment, asOf: now)
  }

  /// True if, at some time in a period, the node had no leader for offline states or was missed by most of its peers.
  func wasCutOff(from: Instant, to: Instant) -> Bool {
    func overlaps(_ outage: Connectivity.Outage) -> Bool {
      outage.first.at - NacosTiming.electionTimeout <= to && from <= outage.recovered ?? outage.last
    }
    return raftOutages(in: .instanceMetadata).contains(where: overlaps)
      || (cluster.connectivity.unreachable[node] ?? []).contains {
        overlaps($0) && 2 * $0.reporters.count >= cluster.membership.memberCount(at: from)
      }
  }

  /// True if the node asked for votes in any group during a period.
  func lackedLeader(in period: ClosedRange<Instant>) -> Bool {
    RaftGroup.allCases.contains {
      raftOutages(in: $0).contains {
        $0.first.at <= period.upperBound && period.lowerBound <= $0.last
      }
    }
  }
}
