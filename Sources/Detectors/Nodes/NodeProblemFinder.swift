package import Analysis
package import Primitives

/// Infers node and link failures from findings about lost members, silent logs and restarts.
///
/// A pure function of the findings and the cluster state, so live and batch runs agree.
package struct NodeProblemFinder {
  /// Longest time until peers notice that a node is gone, in ms.
  ///
  /// It takes two member reports, sent every 2–4 s with a 3 s timeout.
  static let detectionDelayMs: Int64 = 20_000
  /// Longest time until the first member report to a lost node fails, in ms.
  static let firstFailure: Int64 = 7_000
  /// How long peers may still fail to reach a node after it is back, in ms.
  ///
  /// They reconnect every few seconds, and a starting node answers slowly on a busy host.
  static let settling: Int64 = 45_000
  /// How long a reachable node must fail to follow a raft group to count as a separate problem, in ms.
  ///
  /// Elections settle within 20 s.
  private static let stuck: Int64 = 30_000
  /// Member losses that begin this close together belong to one partition, in ms.
  ///
  /// Each node notices it on its own schedule.
  private static let together: Int64 = 25_000
  /// Longest gap between the stops of nodes in one cluster shutdown, in ms.
  private static let stopping: Int64 = 10_000
  /// The interval at which a node reports to one of its peers (`ServerMemberManager`).
  private static let reportIntervalMs: Int64 = 2_000
  /// Offset from a node's main port to the port for instance synchronisation (`GrpcClusterServer`).
  private static let syncPortOffset = 1001

  private var found: [NodeProblem] = []
  /// The findings about stuck or leaderless raft groups.
  private let raft: [Finding]
  private var stuck: [Finding] { raft.filter { $0.rule == .raftGroupStuck } }

  /// The node problems that `findings` indicate, sorted by start time.
  package static func of(_ findings: [Finding], at now: Instant, _ clusterState: ClusterState)
    -> [NodeProblem]
  {
    var all = NodeProblemFinder(
      raft: findings.filter { $0.rule == .raftGroupStuck || $0.rule == .raftNoLeader })
    // Each restart and loss searches this list, so it must not hold the thousands of findings on instances.
    let absences = findings.filter {
      $0.rule == .nodeRestarted || $0.rule == .nodeSilent || $0.rule == .memberFlapping
    }
    all.addMisconfigured(findings)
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
        && [.cutOff, .link, .portClosed].contains($0.kind)
    }
    all.found.sort {
      ($0.began, $0.nodes.first?.rawValue ?? 0, $0.kind.rawValue)
        < ($1.began, $1.nodes.first?.rawValue ?? 0, $1.kind.rawValue)
    }
    return all.found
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
      found.append(NodeProblem(.misconfigured, finding))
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
      let gone = stop?.at ?? start.ended - NodeState.longestStart
      let silence = findings.first {
        $0.rule == .nodeSilent && $0.affected == [node] && $0.began > before
          && $0.began < start.ended && $0.ended >= gone && $0.ended <= start.ended + 1_000
      }
      let lack =
        silence ?? (stop == nil ? missed(node, until: start, in: findings, clusterState) : nil)
      let began = min(stop?.at ?? start.ended, lack?.began ?? start.ended)
      let lines = [stop ?? lack?.evidence.first].compactMap { $0 } + start.evidence
      found.append(
        NodeProblem(
          kind: .down, nodes: [node], began: began, ended: start.ended, isOver: true,
          verdict: .proved, evidence: lines, isOrderly: stop != nil,
          hadFailed: stop == nil && stops.contains { state.covers(.nacos, from: $0.at, to: before) }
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
    let losses = findings.filter {
      $0.rule == .memberFlapping && $0.began > before && $0.began < start.ended
        && abs($0.ended - start.ended) <= NodeProblemFinder.settling
    }
    // A node that itself reports lost peers is still running.
    guard !losses.contains(where: { $0.from == node }) else { return nil }
    return losses.filter { $0.to == node }.min { $0.began < $1.began }
  }

  /// Adds a problem for each node that shut down for good while another kept running.
  private mutating func addStops(
    _ findings: [Finding], at now: Instant, _ clusterState: ClusterState
  ) {
    let shutdown = clusterState.shutdown
    for node in clusterState.servers {
      // Applications may be stopped at any time.
      guard let stop = clusterState.lastStop(of: node),
        shutdown == nil || stop.at < shutdown ?? stop.at
      else { continue }
      let goesOn = clusterState.servers.contains { other in
        guard other != node else { return false }
        if let later = clusterState.lastStop(of: other) {
          return later.at > stop.at + NodeProblemFinder.settling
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
      found.append(down)
    }
  }

  /// True if a peer lost `node` at or before `moment`, and at `now` still does not list it or keeps failing to reach it.
  private func isMissed(
    _ node: NodeID, since moment: Instant, at now: Instant, _ findings: [Finding]
  ) -> Bool {
    findings.contains { loss in
      guard loss.rule == .memberFlapping, loss.to == node, loss.healed != true, loss.began <= moment
      else { return false }
      return loss.variant == .list
        || loss.evidence.contains { now - $0.at <= NodeProblemFinder.firstFailure }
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
        && state.processStart <= silence.ended + NodeState.longestStart
        && !state.stopping.contains { $0.at > silence.began && $0.at < state.processStart }
      var one = NodeProblem(isNew ? .down : .paused, silence)
      if isNew { one.ended = max(one.ended, state.processStart) }
      let isMissed = isMissed(node, since: one.ended, at: now, findings)
      // The first lines of a new process need not say that it is one, but peers reach a resumed node at once.
      let isUndecided = isMissed && now - one.ended < NodeProblemFinder.detectionDelayMs
      if isNew {
        one.isStarting = state.isStarting(at: now) && (isMissed || state.unfinishedStart != nil)
      } else if !one.isOver || isUndecided {
        (one.kind, one.verdict) = (.silent, min(one.verdict, .likely))
      } else if !state.wouldShowStart(at: silence.ended) {
        // Without a log that records starts, a restart cannot be ruled out.
        one.verdict = min(one.verdict, .likely)
      }
      if one.isStarting || one.kind == .silent {
        (one.isOver, one.ended) = (false, max(now, one.ended))
      }
      found.append(one)
    }
  }

  /// True if the finding's nodes had a problem of this kind at the same time.
  private func has(_ kind: NodeProblem.Kind, during finding: Finding) -> Bool {
    found.contains { $0.kind == kind && $0.nodes == finding.affected && $0.overlaps(finding) }
  }

  /// The part of a finding that no down, silent, paused or misconfigured node explains; nil if it is fully explained.
  ///
  /// A finding that outlasts such a problem has its own cause from then on.
  private func unexplained(_ finding: Finding) -> Finding? {
    let causes = found.filter { one in
      (one.isUnresponsive || one.kind == .misconfigured)
        && one.nodes.contains { finding.affected.contains($0) || $0 == finding.from }
    }
    guard let first = causes.last(where: { $0.mayBegin(finding) }) else { return finding }
    if causes.contains(where: { $0.mayEnd(finding) }) { return nil }
    var remainder = finding
    remainder.began = max(finding.began, first.ended)
    return remainder
  }

  private func isExplained(_ finding: Finding) -> Bool { unexplained(finding) == nil }

  // MARK: holes

  /// Adds a problem for each gap in a continuously written log, or in all logs of a node that stayed reachable.
  private mutating func addLogHoles(_ findings: [Finding]) {
    for hole in findings where hole.healed == true && !isExplained(hole) {
      let isOfLog = hole.rule == .logGap && hole.variant == .main && hole.verdict == .likely
      let isOfNode =
        hole.rule == .nodeSilent && hole.variant == .unnoticed
        && hole.ended - hole.began >= NodeProblemFinder.stuck
      guard isOfLog || isOfNode else { continue }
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
      one.longest = slow.measured["longestMs"] ?? 0
      found.append(one)
    }
  }

  // MARK: cut off, link

  private mutating func addMemberLosses(_ findings: [Finding], _ clusterState: ClusterState) {
    addUnreadPeers(findings, clusterState)
    var losses = findings.filter { $0.rule == .memberFlapping }.compactMap(unexplained)
      .filter { !$0.from.isNone && !$0.to.isNone && $0.from != $0.to }
      .sorted { ($0.began, $0.from, $0.to) < ($1.began, $1.from, $1.to) }
    while let first = losses.first {
      if addCommonFault(&losses, clusterState) { continue }
      // Group the losses that overlap in time. One peer may notice a short pause only after another saw it end.
      var group = [first]
      var ended = first.ended
      for loss in losses.dropFirst()
      where loss.began <= ended + (loss.to == first.to ? NodeProblemFinder.reportIntervalMs : 0)
        && (loss.began - first.began <= NodeProblemFinder.together
          || group.contains { $0.pair == loss.pair })
      {
        group.append(loss)
        ended = max(ended, loss.ended)
      }
      losses.removeAll { loss in
        group.contains { $0.from == loss.from && $0.to == loss.to && $0.began == loss.began }
      }
      for one in problems(of: group, clusterState) { join(widened(one, by: findings)) }
    }
  }

  /// Turns a broken link into a partition of one node if that node also lost a peer whose logs were not read.
  private func widened(_ link: NodeProblem, by findings: [Finding]) -> NodeProblem {
    let others = findings.filter {
      $0.rule == .memberFlapping && $0.to.isNone && link.nodes.contains($0.from)
        && abs($0.began - link.began) <= NodeProblemFinder.together
    }
    guard link.kind == .link, let node = others.first?.from, others.allSatisfy({ $0.from == node })
    else { return link }
    var cut = link
    (cut.kind, cut.nodes, cut.verdict, cut.reporter) = (.cutOff, [node], .likely, .none)
    cut.evidence += others.flatMap(\.evidence)
    return cut
  }

  /// Adds one cluster-wide problem if every pair of nodes fails at once, starting with the first loss.
  ///
  /// On success, removes those losses and returns true.
  private mutating func addCommonFault(_ losses: inout [Finding], _ clusterState: ClusterState)
    -> Bool
  {
    let first = losses[0]
    let group = losses.prefix {
      $0.began <= min(first.ended, first.began + NodeProblemFinder.settling)
    }
    let count = clusterState.nodeCount
    guard count > 2, Set(group.map(\.pair)).count == count * (count - 1) / 2 else { return false }
    var all = makeProblem(.link, clusterState.servers, Array(group))
    let checks = clusterState.servers.compactMap { clusterState.state(of: $0).checksIdentity }
      .filter { abs($0.at - first.began) <= NodeProblemFinder.settling }
    if !checks.isEmpty, !all.isOver {
      (all.kind, all.isIdentityMismatch, all.verdict) = (.misconfigured, true, .likely)
      all.evidence.insert(contentsOf: checks, at: 0)
    }
    found.append(all)
    losses.removeFirst(group.count)
    return true
  }

  /// Adds a partition for each node that lost several peers at once whose logs were not read.
  private mutating func addUnreadPeers(_ findings: [Finding], _ clusterState: ClusterState) {
    let lost = findings.filter { $0.rule == .memberFlapping && $0.to.isNone }.compactMap(
      unexplained)
    for node in Set(lost.map(\.from)).sorted() {
      let mine = lost.filter { $0.from == node }.sorted { $0.began < $1.began }
      guard let first = mine.first else { continue }
      let together = mine.filter { $0.began - first.began <= NodeProblemFinder.together }
      let peers = Set(together.map(\.detail))
      guard peers.count > 1 else { continue }
      var cut = NodeProblem(.cutOff, [node], .likely, over: together)
      cut.peers = peers.sorted()
      join(followsRaft(node, cut, clusterState) ? closed(cut, clusterState) : cut)
    }
  }

  /// Adds a problem, merging it with one of the same kind that ended seconds earlier.
  private mutating func join(_ one: NodeProblem) {
    guard
      let index = found.lastIndex(where: {
        $0.kind == one.kind && $0.nodes == one.nodes
          && one.began - $0.ended <= NodeProblemFinder.together
      })
    else {
      found.append(one)
      return
    }
    found[index].ended = max(found[index].ended, one.ended)
    found[index].isOver = found[index].isOver && one.isOver
    found[index].verdict = max(found[index].verdict, one.verdict)
    found[index].evidence += one.evidence
    if found[index].reporter != one.reporter { found[index].reporter = .none }
  }

  /// Classifies a group of member losses that overlap in time as node problems.
  private func problems(of group: [Finding], _ clusterState: ClusterState) -> [NodeProblem] {
    let pairs = Set(group.map(\.pair))
    let common = pairs.dropFirst().reduce(pairs.first ?? []) { $0.intersection($1) }
    if pairs.count > 1, let node = common.first, common.count == 1 {
      // A node that all peers lose but that loses none was paused; its own logs would show a partition.
      let isCut =
        group.contains { $0.from == node } || clusterState.state(of: node).lastSeen == nil
        || group.allSatisfy { clusterState.isDisconnected(node, at: $0.began) }
      var one = makeProblem(isCut ? .cutOff : .paused, [node], group)
      // A pause this long would appear as a silence in the node's logs.
      if !isCut, one.ended - one.began >= NodeProblemFinder.stuck {
        one.verdict = .likely
        if clusterState.state(of: node).writesSteadily(from: one.began, to: one.ended) {
          one.kind = .cutOff
        }
      }
      if one.kind == .paused,
        clusterState.connectivity.wasActiveWhileUnreachable(node, from: one.began, to: one.ended)
      {
        (one.kind, one.isInboundOnly) = (.cutOff, true)
      }
      if !isCut { check(&one, against: clusterState.state(of: node), at: clusterState.now) }
      one.isIntermittent = one.kind == .paused && group.count > pairs.count
      // Unless raft failed too, one closed port would look the same.
      if isCut, hasDataPort(node, clusterState), !hasRaftFailed(node, during: one) {
        one.verdict = min(one.verdict, .likely)
      }
      return [isCut && followsRaft(node, one, clusterState) ? closed(one, clusterState) : one]
    }
    return pairs.sorted { $0.sorted().lexicographicallyPrecedes($1.sorted()) }.map { pair in
      let losses = group.filter { $0.pair == pair }
      var link = makeProblem(.link, Array(pair), losses)
      if let first = losses.first, losses.allSatisfy({ $0.from == first.from }) {
        link.reporter = first.from
      }
      // Without a third node, and unless raft failed too, one closed port of either would look the same.
      if clusterState.nodeCount < 3,
        pair.allSatisfy({ hasDataPort($0, clusterState) && !hasRaftFailed($0, during: link) })
      {
        link.verdict = min(link.verdict, .likely)
      }
      return link
    }
  }

  /// Corrects a problem that only the peers reported with what the node itself has logged since.
  private func check(_ one: inout NodeProblem, against state: NodeState, at now: Instant) {
    if !one.isOver, state.processStart > one.began, state.isStarting(at: now) {
      (one.kind, one.isStarting, one.isInboundOnly) = (.down, true, false)
    } else if one.kind == .paused, state.lastSeen ?? .distantPast <= one.began {
      (one.kind, one.verdict) = (.silent, min(one.verdict, .likely))
    } else if one.kind == .paused, !one.isOver {
      one.verdict = min(one.verdict, .likely)
    }
  }

  /// True if an otherwise unreachable node kept taking part in raft, which uses another port.
  private func followsRaft(_ node: NodeID, _ one: NodeProblem, _ clusterState: ClusterState) -> Bool
  {
    hasDataPort(node, clusterState) && one.ended - one.began >= NodeProblemFinder.stuck
      && !clusterState.isDisconnected(node, at: one.began + NodeProblemFinder.stuck)
      && (isWitness(.alipayJraft, of: node, from: one.ended - NodeProblemFinder.stuck, clusterState)
        || clusterState.isRaftQuiet(on: node))
      && !hasRaftFailed(node, during: one)
  }

  /// True if the node has a separate port for synchronisation.
  ///
  /// On 1.x, data, member reports and clients share the main port.
  private func hasDataPort(_ node: NodeID, _ clusterState: ClusterState) -> Bool {
    clusterState.version(of: node)?.has(.instancesApart) ?? true
  }

  private func hasRaftFailed(_ node: NodeID, during one: NodeProblem) -> Bool {
    raft.contains { $0.affected.contains(node) && one.overlaps($0) }
  }

  /// True if missing lines in a log are meaningful from `moment` on, because it begins before then or at the node's
  /// start.
  private func isWitness(
    _ log: LogKind, of node: NodeID, from moment: Instant, _ clusterState: ClusterState
  )
    -> Bool
  {
    let state = clusterState.state(of: node)
    return state.begin(of: log) <= max(moment, state.started.first?.at ?? moment)
  }

  private func closed(_ one: NodeProblem, _ clusterState: ClusterState) -> NodeProblem {
    var made = one
    let own = one.nodes.first.flatMap { clusterState.nodeNames.addresses(of: $0).first }
    let port = own.flatMap { $0.split(separator: ":").last }.flatMap { Int($0) } ?? 8848
    made.port = port + NodeProblemFinder.syncPortOffset
    (made.kind, made.verdict, made.isDataPort) = (.portClosed, .likely, true)
    return made
  }

  private func makeProblem(
    _ kind: NodeProblem.Kind, _ nodes: [NodeID], _ losses: [Finding]
  ) -> NodeProblem {
    let isProved = losses.contains { $0.verdict == .proved }
    return NodeProblem(kind, nodes, isProved ? .proved : .likely, over: losses)
  }

  // MARK: a port

  /// Adds a closed raft port for each node that stops following its raft groups although all nodes see each other.
  private mutating func addStuckGroups(_ findings: [Finding], _ clusterState: ClusterState) {
    let stuck = stuck.filter { $0.variant != .unanswered }
    for node in Set(stuck.flatMap(\.affected)).sorted() {
      // A single server has no peers.
      guard clusterState.servers.count > 1 || clusterState.membership.list(of: node).count > 1
      else { continue }
      let mine = stuck.filter { $0.affected == [node] && !follows($0, on: node) }
      var times: [[Finding]] = []
      for one in mine.sorted(by: { $0.began < $1.began }) {
        if times.last?.contains(where: { one.began - $0.ended <= NodeProblemFinder.together })
          == true
        {
          times[times.count - 1].append(one)
        } else {
          times.append([one])
        }
      }
      for time in times where time.count > 1 {
        var closed = NodeProblem(.portClosed, [node], .likely, over: time)
        closed.port = Int(time[0].measured["port"] ?? 0)
        closed.isPartlyRecovered = !closed.isOver && Self.hasRecoveredGroup(time)
        // A node that also loses a member has a wider problem than one port.
        let isAlone = findings.contains {
          $0.rule == .memberFlapping && $0.from == node && closed.overlaps($0)
        }
        guard !isAlone, closed.ended - closed.began >= NodeProblemFinder.stuck,
          isWitness(.nacosCluster, of: node, from: closed.began, clusterState)
            || keptSyncing(node, during: closed, findings, clusterState)
        else { continue }
        found.append(closed)
      }
    }
  }

  /// True if a node exchanged instances with its peers throughout a problem.
  ///
  /// That shows that it still reached them when nacos-cluster.log has no line, as it has none while all is well.
  private func keptSyncing(
    _ node: NodeID, during problem: NodeProblem, _ findings: [Finding], _ clusterState: ClusterState
  ) -> Bool {
    let state = clusterState.state(of: node)
    let margin = NodeProblemFinder.stuck
    return state.processStart == .distantPast
      && state.covers(.protocolDistro, from: problem.began + margin, to: problem.ended - margin)
      && !findings.contains {
        ($0.rule == .syncFailed || $0.rule == .memberFlapping) && [$0.from, $0.to].contains(node)
          && problem.overlaps($0)
      }
  }

  /// True if a group recovered for good after all the groups that are still stuck had lost their leader.
  private static func hasRecoveredGroup(_ findings: [Finding]) -> Bool {
    let open = findings.filter { $0.healed != true }
    return findings.contains { one in
      one.healed == true && open.allSatisfy { $0.key != one.key && $0.began < one.ended }
    }
  }

  /// Adds a closed port for each peer without logs that does not answer a raft leader.
  private mutating func addUnansweredPorts() {
    for finding in stuck
    where finding.variant == .unanswered
      && !follows(finding, on: finding.from)
    {
      var closed = NodeProblem(.portClosed, finding)
      closed.port = Int(finding.measured["port"] ?? 0)
      closed.reporter = finding.from
      closed.peers = [finding.detail]
      found.append(closed)
    }
  }

  /// True if another node problem explains the finding.
  private func follows(_ finding: Finding, on node: NodeID) -> Bool {
    found.contains {
      ($0.nodes.contains(node) || $0.kind == .down) && $0.kind != .portClosed
        && $0.mayBegin(finding) && $0.mayEnd(finding)
    }
  }
}

extension Finding {
  /// The two nodes of a member loss, regardless of direction.
  fileprivate var pair: Set<NodeID> { [from, to] }
}
