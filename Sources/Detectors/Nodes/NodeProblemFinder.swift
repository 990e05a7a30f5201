package import Analysis
package import Primitives

/// Infers node and link failures from findings about lost members, silent logs and restarts.
///
/// It groups the findings in time and gathers the signs of each period; `NodeCause` decides what they mean. This is a
/// pure function of the findings and the cluster state, so live and batch runs agree.
package struct NodeProblemFinder {
  /// Longest gap between the stops of nodes in one cluster shutdown, in ms.
  private static let stopping = OwnDuration.seconds(10)

  let cluster: ClusterState
  var found: [NodeProblem] = []
  /// The findings about stuck or leaderless raft groups.
  let raft: [Finding]
  var stuck: [Finding] { raft.filter { $0.rule == .raftGroupStuck } }

  /// The node problems that `findings` indicate, sorted by start time.
  package static func of(_ findings: [Finding], at now: Instant, _ clusterState: ClusterState)
    -> [NodeProblem]
  {
    var all = NodeProblemFinder(
      cluster: clusterState,
      raft: findings.borrowed.filter { $0.rule == .raftGroupStuck || $0.rule == .raftNoLeader })
    // Each restart and loss searches this list, so it must not hold the thousands of findings on instances.
    let absences = findings.borrowed.filter {
      $0.rule == .nodeRestarted || $0.rule == .nodeSilent || $0.rule == .memberFlapping
    }
    all.addMisconfigured(findings)
    all.addExclusions(findings)
    all.addRestarts(absences, clusterState)
    all.addStops(absences, at: now, clusterState)
    all.addSilences(absences, at: now, clusterState)
    all.addMemberLosses(absences, clusterState)
    all.addLogHoles(findings)
    all.addSlowNodes(findings)
    all.addStuckGroups(findings, clusterState)
    all.addUnansweredPorts()
    // Nodes that lose each other just before the logs end may simply have been stopped one after another.
    all.found.removeAll {
      !$0.isOver && now - $0.began < stopping
        && [.cutOff, .link, .portClosed, .unreachable].contains($0.kind)
    }
    all.found.sort {
      ($0.began, $0.nodes.first?.rawValue ?? 0, $0.kind.rawValue)
        < ($1.began, $1.nodes.first?.rawValue ?? 0, $1.kind.rawValue)
    }
    return all.found
  }

  mutating func append(_ problem: NodeProblem) {
    found.append(problem)
    found[found.count - 1].memberCount = cluster.memberCount(at: problem.began)
  }

  // MARK: misconfigured

  /// Adds a problem for each misconfigured node.
  ///
  /// A peer missing from the others' lists is skipped, since the lists may be at fault.
  private mutating func addMisconfigured(_ findings: [Finding]) {
    for finding in findings
    where finding.rule == .clusterMisconfigured
      && ![.stranger, .standalone].contains(finding.variant)
    {
      append(NodeProblem(.misconfigured, finding))
    }
  }

  // MARK: down

  /// Adds the downtime before each restart.
  private mutating func addRestarts(_ findings: [Finding], _ clusterState: ClusterState) {
    for start in findings where start.rule == .nodeRestarted {
      guard let node = start.affected.first else { continue }
      let state = clusterState.state(of: node)
      // The previous start, or the beginning of the log.
      let before = state.started.last { $0.at < start.ended }?.at ?? state.firstSeen ?? .distantPast
      let stops = state.stopping.filter { $0.at > before && $0.at < start.ended }
      // A start that failed stopped nothing, but it explains why peers missed the node from then on.
      // Later stops do not count either if the node was never seen up.
      let ends = state.started.first?.at == start.ended ? stops.prefix(1) : stops[...]
      let stop =
        ends.first { !state.failedStartStops.contains($0) }
        ?? (clusterState.nodeCount > 1 ? stops.first : nil)
      // A silence that ended while the node still ran was a pause.
      let gone = stop?.at ?? start.ended - Tolerance.longestStart
      let silence = findings.borrowed.first {
        $0.rule == .nodeSilent && $0.affected == [node] && $0.began > before
          && $0.began < start.ended && $0.ended >= gone
          && $0.ended <= start.ended + Tolerance.sameMoment
      }
      let lack =
        silence ?? (stop == nil ? missed(node, until: start, in: findings, clusterState) : nil)
      let began = min(stop?.at ?? start.ended, lack?.began ?? start.ended)
      let lines = [stop ?? lack?.evidence.first].compactMap { $0 } + start.evidence
      append(
        NodeProblem(
          kind: .down, nodes: [node], began: began, ended: start.ended, isOver: true,
          verdict: .proved, evidence: lines, isOrderly: stop != nil,
          hadFailed: stop == nil
            && stops.contains {
              clusterState.coverage.shows(.nacos, on: node, from: $0.at, to: before).isComplete
            }
        ))
    }
  }

  /// The earliest member loss that lasted until the node restarted.
  ///
  /// It dates the downtime when the node's own logs do not.
  private func missed(
    _ node: NodeID, until start: Finding, in findings: [Finding], _ clusterState: ClusterState
  ) -> Finding? {
    let before =
      clusterState.state(of: node).started.last { $0.at < start.ended }?.at ?? .distantPast
    let losses = findings.borrowed.filter {
      $0.rule == .memberFlapping && $0.began > before && $0.began < start.ended
        && abs($0.ended - start.ended) <= Tolerance.recovery
    }
    // A node that itself reports lost peers is still running.
    guard !losses.contains(where: { $0.from == node }) else { return nil }
    return losses.filter { $0.to == node }.min { $0.began < $1.began }
  }

  /// Adds a problem for each member that shut down for good while another kept running.
  private mutating func addStops(
    _ findings: [Finding], at now: Instant, _ clusterState: ClusterState
  ) {
    let shutdown = clusterState.shutdown
    for node in clusterState.servers {
      // Applications may be stopped at any time.
      guard let stop = clusterState.lastStop(of: node),
        shutdown == nil || stop.at < shutdown ?? stop.at,
        clusterState.departure(of: node) ?? .distantFuture > stop.at + Tolerance.sameMoment
      else { continue }
      let goesOn = clusterState.servers.contains { other in
        guard other != node else { return false }
        if let later = clusterState.lastStop(of: other) {
          return later.at > stop.at + Tolerance.recovery
        }
        let seen = clusterState.state(of: other).lastSeen ?? .distantPast
        return seen > stop.at + NodeProblemFinder.stopping
      }
      guard
        goesOn || clusterState.failedToStart(node) || isMissed(node, since: now, at: now, findings)
      else { continue }
      var down = NodeProblem(
        kind: .down, nodes: [node], began: stop.at, ended: max(now, stop.at), isOver: false,
        verdict: .proved, evidence: [stop], isOrderly: true)
      down.isStarting = clusterState.state(of: node).isStarting(at: now)
      append(down)
    }
  }

  /// True if a peer lost `node` at or before `moment`, and at `now` still does not list it or keeps failing to reach it.
  private func isMissed(
    _ node: NodeID, since moment: Instant, at now: Instant, _ findings: [Finding]
  ) -> Bool {
    findings.borrowed.contains { loss in
      guard loss.rule == .memberFlapping, loss.to == node, loss.healed != true, loss.began <= moment
      else { return false }
      return loss.variant == .list
        || loss.evidence.contains { now - $0.at <= cluster.tolerance(at: now).firstFailure }
    }
  }

  // MARK: silent, paused

  /// Adds a problem for each node that stopped logging, unless known downtime explains it.
  ///
  /// No other earlier problem can explain a node's own silence.
  private mutating func addSilences(
    _ findings: [Finding], at now: Instant, _ clusterState: ClusterState
  ) {
    for silence in findings where silence.rule == .nodeSilent && silence.variant == .main {
      guard let node = silence.affected.first, !has(.down, during: silence) else { continue }
      // The logs may end before the process that ended the silence is up.
      let state = clusterState.state(of: node)
      let isNew =
        state.processStart > silence.began
        && state.processStart <= silence.ended + Tolerance.longestStart
        && !state.stopping.contains { $0.at > silence.began && $0.at < state.processStart }
      var one = NodeProblem(.paused, silence)
      if isNew { one.ended = max(one.ended, state.processStart) }
      let isMissed = isMissed(node, since: one.ended, at: now, findings)
      // The first lines of a new process need not say that it is one, but peers reach a resumed node at once.
      let hasResumed =
        one.isOver && !(isMissed && now - one.ended < cluster.tolerance(at: now).detection)
      var signs: [NodeSign: Bool] = [.isMissed: true, .keepsRunning: false]
      if isNew || hasResumed && clusterState.coverage.showsStart(of: node, at: silence.ended) {
        signs[.hasNewProcess] = isNew
      }
      one.conclude(NodeCause.remaining(given: signs), likeliest: hasResumed ? .paused : .silent)
      if isNew {
        one.isStarting = state.isStarting(at: now) && (isMissed || state.unfinishedStart != nil)
      }
      if one.isStarting || one.kind == .silent {
        (one.isOver, one.ended) = (false, max(now, one.ended))
      }
      append(one)
    }
  }

  /// True if the finding's nodes had a problem of this kind at the same time.
  func has(_ kind: NodeProblem.Kind, during finding: Finding) -> Bool {
    found.borrowed.contains {
      $0.kind == kind && $0.nodes == finding.affected && $0.overlaps(finding)
    }
  }

  /// The part of a finding that no down, silent, paused or misconfigured node explains; nil if it is fully explained.
  ///
  /// A finding that outlasts such a problem has its own cause from then on.
  func unexplained(_ finding: Finding) -> Finding? {
    func isCause(_ one: NodeProblem) -> Bool {
      (one.isUnresponsive || one.kind == .misconfigured)
        && one.nodes.contains { finding.affected.contains($0) || $0 == finding.from }
    }
    guard let first = found.borrowed.filter({ $0.mayBegin(finding) }).last(where: isCause) else {
      return finding
    }
    if first.mayEnd(finding) || finding.ended <= first.began
      || found.borrowed.contains(where: { isCause($0) && $0.mayEnd(finding) })
    {
      return nil
    }
    var remainder = finding
    remainder.began = max(finding.began, first.ended)
    return remainder
  }

  private func isExplained(_ finding: Finding) -> Bool { unexplained(finding) == nil }

  // MARK: holes

  /// Adds a problem for each gap in a continuously written log, or in all logs of a node that stayed reachable.
  private mutating func addLogHoles(_ findings: [Finding]) {
    for hole in findings where hole.healed == true {
      let isOfLog = hole.rule == .logGap && hole.variant == .main && hole.verdict == .likely
      let isOfNode =
        hole.rule == .nodeSilent && hole.variant == .unnoticed
        && hole.ended - hole.began >= Tolerance.elections
      guard isOfLog || isOfNode, !isExplained(hole) else { continue }
      var one = NodeProblem(.logHole, hole)
      one.verdict = .likely
      join(one)
    }
  }

  // MARK: slow

  /// Adds a problem for each CPU-starved node, unless it was also paused, partitioned or down.
  private mutating func addSlowNodes(_ findings: [Finding]) {
    for slow in findings where slow.rule == .nodeSlow && !isExplained(slow) {
      guard !has(.cutOff, during: slow) else { continue }
      var one = NodeProblem(.slow, slow)
      one.longest = slow.measured[.longestMs] ?? 0
      append(one)
    }
  }
}
