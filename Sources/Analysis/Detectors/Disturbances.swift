/// Tells what really happened to nodes and links from what was found of them: who dropped whom, whose logs went on, who started.
///
/// A pure function of the findings and the world, so that a live run gets what a batch run gets.
package struct Disturbances {
  /// Peers notice within this that a node is gone, in ms: reports every 2–4 s that wait 3 s, twice.
  static let noticed: Int64 = 20_000
  /// The first of these reports fails within this, in ms.
  static let firstFailure: Int64 = 7_000
  /// So long after a node is back its peers may still fail to reach it, in ms: connections are made anew every few seconds, and
  /// a node that starts answers late on a busy host.
  static let settling: Int64 = 45_000
  /// A raft group that one node does not follow for so long, though all see it, has a cause of its own, in ms: elections settle
  /// within 20 s.
  private static let stuck: Int64 = 30_000
  /// What began within this of each other is one cut, in ms: each node notices it in its own rhythm.
  private static let together: Int64 = 25_000
  /// The nodes of a cluster are stopped within this of each other, in ms.
  private static let stopping: Int64 = 10_000
  /// What servers tell each other of instances goes through the port so far above the node's own (`GrpcClusterServer`).
  private static let aboveMain = 1001

  private var found: [Disturbance] = []
  /// What was found of raft groups that one node does not follow, or that have no leader.
  private let raft: [Finding]
  private var stuck: [Finding] { raft.filter { $0.rule == .raftGroupStuck } }

  /// The disturbances that `findings` tell of, in the order they began.
  package static func of(_ findings: [Finding], at now: Instant, _ world: World) -> [Disturbance] {
    var all = Disturbances(
      raft: findings.filter { $0.rule == .raftGroupStuck || $0.rule == .raftNoLeader })
    all.takeMisconfigured(findings)
    all.takeStarts(findings, world)
    all.takeStops(at: now, world)
    all.takeSilences(findings, world)
    all.takeLosses(findings, world)
    all.takeHoles(findings)
    all.takeSlowNodes(findings)
    all.takeStuckGroups(findings, world)
    all.takeUnansweredPorts()
    // Nodes that miss each other when their logs end may all be stopped, each a little later than the one before.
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

  /// A node that others do not have in their lists may be right: the list may be wrong.
  private mutating func takeMisconfigured(_ findings: [Finding]) {
    for finding in findings
    where finding.rule == .clusterMisconfigured
      && ![.stranger, .standalone].contains(finding.variant)
    {
      found.append(Disturbance(.misconfigured, finding))
    }
  }

  // MARK: down

  /// A node that started again was down before.
  private mutating func takeStarts(_ findings: [Finding], _ world: World) {
    for start in findings where start.rule == .nodeRestarted {
      guard let node = start.affected.first else { continue }
      let state = world.state(of: node)
      // The start before it, or the beginning of its log.
      let before = state.started.last { $0.at < start.ended }?.at ?? state.firstSeen ?? .distantPast
      let stops = state.stopping.filter { $0.at > before && $0.at < start.ended }
      // A start that failed stopped nothing, but it explains why peers missed the node from then on.
      // Nor did anything behind it, where the node was never seen up.
      let ends = state.started.first?.at == start.ended ? stops.prefix(1) : stops[...]
      let stop =
        ends.first { !state.givingUp.contains($0) } ?? (world.nodeCount > 1 ? stops.first : nil)
      // One that was over when it still ran was a pause.
      let gone = stop?.at ?? start.ended - NodeState.longestStart
      let silence = findings.first {
        $0.rule == .nodeSilent && $0.affected == [node] && $0.began > before
          && $0.began < start.ended && $0.ended >= gone && $0.ended <= start.ended + 1_000
      }
      let lack = silence ?? (stop == nil ? missed(node, until: start, in: findings, world) : nil)
      let began = min(stop?.at ?? start.ended, lack?.began ?? start.ended)
      let lines = [stop ?? lack?.evidence.first].compactMap { $0 } + start.evidence
      found.append(
        Disturbance(
          kind: .down, nodes: [node], began: began, ended: start.ended, isOver: true,
          verdict: .proved, evidence: lines, isOrderly: stop != nil,
          hadFailed: stop == nil && stops.contains { state.covers(.nacos, from: $0.at, to: before) }
        ))
    }
  }

  /// The first peer that missed a node until it was up again: that tells since when it was down, where its own logs do not.
  private func missed(
    _ node: NodeID, until start: Finding, in findings: [Finding], _ world: World
  ) -> Finding? {
    let before = world.state(of: node).started.last { $0.at < start.ended }?.at ?? .distantPast
    let losses = findings.filter {
      $0.rule == .memberFlapping && $0.began > before && $0.began < start.ended
        && abs($0.ended - start.ended) <= Disturbances.settling
    }
    // Who misses others itself still runs.
    guard !losses.contains(where: { $0.from == node }) else { return nil }
    return losses.filter { $0.to == node }.min { $0.began < $1.began }
  }

  /// A node that shut down and did not come back, while another went on.
  private mutating func takeStops(at now: Instant, _ world: World) {
    let shutdown = world.shutdown
    for node in world.allNodes {
      // Applications end whenever somebody likes.
      guard let stop = world.lastStop(of: node), stop.log != .client,
        shutdown == nil || stop.at < shutdown ?? stop.at
      else { continue }
      let goesOn = world.allNodes.contains { other in
        other != node
          && (world.lastStop(of: other)?.at ?? world.state(of: other).lastSeen ?? .distantPast)
            > stop.at + Disturbances.settling
      }
      guard goesOn || world.failedToStart(node) else { continue }
      found.append(
        Disturbance(
          kind: .down, nodes: [node], began: stop.at, ended: max(now, stop.at), isOver: false,
          verdict: .proved, evidence: [stop], isOrderly: true))
    }
  }

  // MARK: paused

  /// A node's own silence is never the consequence of an older trouble: only its being down explains it.
  private mutating func takeSilences(_ findings: [Finding], _ world: World) {
    for silence in findings where silence.rule == .nodeSilent && silence.variant == .main {
      guard let node = silence.affected.first, !has(.down, during: silence) else { continue }
      // The logs may end before the process that ended the silence is up.
      let state = world.state(of: node)
      let isNew =
        state.born > silence.began && state.born <= silence.ended + NodeState.longestStart
        && !state.stopping.contains { $0.at > silence.began && $0.at < state.born }
      var one = Disturbance(isNew ? .down : .paused, silence)
      if isNew { one.ended = max(one.ended, state.born) }
      // Only the lines of a start that did not come would show that it is the same process.
      if !isNew, one.isOver, !state.wouldTellOfStart(at: silence.ended) {
        one.verdict = min(one.verdict, .likely)
      }
      found.append(one)
    }
  }

  /// Whether the nodes of a finding had such a trouble meanwhile.
  private func has(_ kind: Disturbance.Kind, during finding: Finding) -> Bool {
    found.contains { $0.kind == kind && $0.nodes == finding.affected && $0.overlaps(finding) }
  }

  /// What is left of a finding where one of its nodes was down, frozen or no member: nil if it began and ended with such troubles.
  ///
  /// What outlives them has a cause of its own, from their end on.
  private func unexplained(_ finding: Finding) -> Finding? {
    let causes = found.filter { one in
      (one.kind == .down || one.kind == .paused || one.kind == .misconfigured)
        && one.nodes.contains { finding.affected.contains($0) || $0 == finding.from }
    }
    guard let first = causes.last(where: { $0.mayBegin(finding) }) else { return finding }
    if causes.contains(where: { $0.mayEnd(finding) }) { return nil }
    var rest = finding
    rest.began = max(finding.began, first.ended)
    return rest
  }

  private func isExplained(_ finding: Finding) -> Bool { unexplained(finding) == nil }

  // MARK: holes

  /// A log that is written all the time pauses and goes on, or all logs do though nobody missed the node.
  private mutating func takeHoles(_ findings: [Finding]) {
    for hole in findings where hole.healed == true && !isExplained(hole) {
      let isOfLog = hole.rule == .logGap && hole.variant == .main && hole.verdict == .likely
      let isOfNode =
        hole.rule == .nodeSilent && hole.variant == .unnoticed
        && hole.ended - hole.began >= Disturbances.stuck
      guard isOfLog || isOfNode else { continue }
      var one = Disturbance(.logHole, hole)
      one.verdict = .likely
      join(one)
    }
  }

  // MARK: slow

  /// A node without CPU; one that also stood still, was cut off or down has that trouble.
  private mutating func takeSlowNodes(_ findings: [Finding]) {
    for slow in findings where slow.rule == .nodeSlow && !isExplained(slow) {
      guard !has(.cutOff, during: slow) else { continue }
      var one = Disturbance(.slow, slow)
      one.longest = slow.measured["longestMs"] ?? 0
      found.append(one)
    }
  }

  // MARK: cut off, link

  private mutating func takeLosses(_ findings: [Finding], _ world: World) {
    takeUnreadPeers(findings, world)
    var losses = findings.filter { $0.rule == .memberFlapping }.compactMap(unexplained)
      .filter { !$0.from.isNone && !$0.to.isNone && $0.from != $0.to }
      .sorted { ($0.began, $0.from, $0.to) < ($1.began, $1.from, $1.to) }
    while let first = losses.first {
      if takeCommonFault(&losses, world) { continue }
      // All that goes on at the time of another one of them.
      var group = [first]
      var ended = first.ended
      for loss in losses.dropFirst()
      where loss.began <= ended
        && (loss.began - first.began <= Disturbances.together
          || group.contains { $0.pair == loss.pair })
      {
        group.append(loss)
        ended = max(ended, loss.ended)
      }
      losses.removeAll { loss in
        group.contains { $0.from == loss.from && $0.to == loss.to && $0.began == loss.began }
      }
      for one in disturbances(of: group, world) { join(widened(one, by: findings)) }
    }
  }

  /// Of two nodes that miss each other, the one that misses a peer without logs as well was cut off.
  private func widened(_ link: Disturbance, by findings: [Finding]) -> Disturbance {
    let others = findings.filter {
      $0.rule == .memberFlapping && $0.to.isNone && link.nodes.contains($0.from)
        && abs($0.began - link.began) <= Disturbances.together
    }
    guard link.kind == .link, let node = others.first?.from, others.allSatisfy({ $0.from == node })
    else { return link }
    var cut = link
    (cut.kind, cut.nodes, cut.verdict, cut.teller) = (.cutOff, [node], .likely, .none)
    cut.evidence += others.flatMap(\.evidence)
    return cut
  }

  /// Where every pair of nodes fails at once, something changed on all of them.
  ///
  /// Takes these losses away if the first is one of them.
  private mutating func takeCommonFault(_ losses: inout [Finding], _ world: World) -> Bool {
    let first = losses[0]
    let group = losses.prefix { $0.began <= min(first.ended, first.began + Disturbances.settling) }
    let count = world.nodeCount
    guard count > 2, Set(group.map(\.pair)).count == count * (count - 1) / 2 else { return false }
    var all = disturbance(.link, world.allNodes, Array(group))
    let checks = world.allNodes.compactMap { world.state(of: $0).checksIdentity }
      .filter { abs($0.at - first.began) <= Disturbances.settling }
    if !checks.isEmpty, !all.isOver {
      (all.kind, all.isOfIdentity, all.verdict) = (.misconfigured, true, .likely)
      all.evidence.insert(contentsOf: checks, at: 0)
    }
    found.append(all)
    losses.removeFirst(group.count)
    return true
  }

  /// A node that loses several peers at a time, of which nothing was read, was cut off itself.
  private mutating func takeUnreadPeers(_ findings: [Finding], _ world: World) {
    let lost = findings.filter { $0.rule == .memberFlapping && $0.to.isNone }.compactMap(
      unexplained)
    for node in Set(lost.map(\.from)).sorted() {
      let mine = lost.filter { $0.from == node }.sorted { $0.began < $1.began }
      guard let first = mine.first else { continue }
      let together = mine.filter { $0.began - first.began <= Disturbances.together }
      let peers = Set(together.map(\.detail))
      guard peers.count > 1 else { continue }
      var cut = Disturbance(.cutOff, [node], .likely, over: together)
      cut.peers = peers.sorted()
      join(followsRaft(node, cut, world) ? closed(cut, world) : cut)
    }
  }

  /// Adds a disturbance of links; what comes and goes within seconds is one.
  private mutating func join(_ one: Disturbance) {
    guard
      let place = found.lastIndex(where: {
        $0.kind == one.kind && $0.nodes == one.nodes
          && one.began - $0.ended <= Disturbances.together
      })
    else {
      found.append(one)
      return
    }
    found[place].ended = max(found[place].ended, one.ended)
    found[place].isOver = found[place].isOver && one.isOver
    found[place].verdict = max(found[place].verdict, one.verdict)
    found[place].evidence += one.evidence
    if found[place].teller != one.teller { found[place].teller = .none }
  }

  /// What a group of losses at one time comes to.
  private func disturbances(of group: [Finding], _ world: World) -> [Disturbance] {
    let pairs = Set(group.map(\.pair))
    let common = pairs.dropFirst().reduce(pairs.first ?? []) { $0.intersection($1) }
    if pairs.count > 1, let node = common.first, common.count == 1 {
      // Whom all miss and who misses nobody stood still; its own logs would tell of a cut.
      let isCut = group.contains { $0.from == node } || world.state(of: node).lastSeen == nil
      var one = disturbance(isCut ? .cutOff : .paused, [node], group)
      // So long a pause would be a silence in its logs.
      if !isCut, one.ended - one.began >= Disturbances.stuck {
        one.verdict = .likely
        if world.state(of: node).writesSteadily(from: one.began, to: one.ended) {
          one.kind = .cutOff
        }
      }
      if one.kind == .paused,
        world.connectivity.wasActiveWhileUnreachable(node, from: one.began, to: one.ended)
      {
        (one.kind, one.isInboundOnly) = (.cutOff, true)
      }
      // Unless raft failed too, one closed port would look the same.
      if isCut, hasDataPort(node, world), !hasRaftFailed(node, during: one) {
        one.verdict = min(one.verdict, .likely)
      }
      return [isCut && followsRaft(node, one, world) ? closed(one, world) : one]
    }
    return pairs.sorted { $0.sorted().lexicographicallyPrecedes($1.sorted()) }.map { pair in
      let losses = group.filter { $0.pair == pair }
      var link = disturbance(.link, Array(pair), losses)
      if let first = losses.first, losses.allSatisfy({ $0.from == first.from }) {
        link.teller = first.from
      }
      // Without a third node, and unless raft failed too, one closed port of either would look the same.
      if world.nodeCount < 3,
        pair.allSatisfy({ hasDataPort($0, world) && !hasRaftFailed($0, during: link) })
      {
        link.verdict = min(link.verdict, .likely)
      }
      return link
    }
  }

  /// Whether a node that all others miss went on with raft all the while, which goes through another port.
  private func followsRaft(_ node: NodeID, _ one: Disturbance, _ world: World) -> Bool {
    hasDataPort(node, world) && one.ended - one.began >= Disturbances.stuck
      && isWitness(.alipayJraft, of: node, from: one.ended - Disturbances.stuck, world)
      && !hasRaftFailed(node, during: one)
  }

  /// On 1.x data and reports go through the main port, and so do clients.
  private func hasDataPort(_ node: NodeID, _ world: World) -> Bool {
    world.version(of: node)?.has(.instancesApart) ?? true
  }

  private func hasRaftFailed(_ node: NodeID, during one: Disturbance) -> Bool {
    raft.contains { $0.affected.contains(node) && one.overlaps($0) }
  }

  /// Whether the silence of a log tells anything from `moment` on: it was read from before then, or from the node's start.
  private func isWitness(_ log: LogKind, of node: NodeID, from moment: Instant, _ world: World)
    -> Bool
  {
    let state = world.state(of: node)
    return state.begin(of: log) <= max(moment, state.started.first?.at ?? moment)
  }

  private func closed(_ one: Disturbance, _ world: World) -> Disturbance {
    var made = one
    let own = one.nodes.first.flatMap { world.nodeNames.addresses(of: $0).first }
    let port = own.flatMap { $0.split(separator: ":").last }.flatMap { Int($0) } ?? 8848
    made.port = port + Disturbances.aboveMain
    (made.kind, made.verdict, made.isOfData) = (.portClosed, .likely, true)
    return made
  }

  private func disturbance(
    _ kind: Disturbance.Kind, _ nodes: [NodeID], _ losses: [Finding]
  ) -> Disturbance {
    let isProved = losses.contains { $0.verdict == .proved }
    return Disturbance(kind, nodes, isProved ? .proved : .likely, over: losses)
  }

  // MARK: a port

  /// A node that follows no raft group any more although all nodes see each other.
  private mutating func takeStuckGroups(_ findings: [Finding], _ world: World) {
    let stuck = stuck.filter { $0.variant != .unanswered }
    for node in Set(stuck.flatMap(\.affected)).sorted() {
      // A single server has nobody to whom a port could be closed.
      guard world.allNodes.count > 1 || world.membership.list(of: node).count > 1 else { continue }
      let mine = stuck.filter { $0.affected == [node] && !follows($0, on: node) }
      var times: [[Finding]] = []
      for one in mine.sorted(by: { $0.began < $1.began }) {
        if times.last?.contains(where: { one.began - $0.ended <= Disturbances.together }) == true {
          times[times.count - 1].append(one)
        } else {
          times.append([one])
        }
      }
      for time in times where time.count > 1 {
        var closed = Disturbance(.portClosed, [node], .likely, over: time)
        closed.port = Int(time[0].measured["port"] ?? 0)
        // Whoever loses a member has more trouble than one port.
        let isAlone = findings.contains {
          $0.rule == .memberFlapping && $0.from == node && closed.overlaps($0)
        }
        guard !isAlone, closed.ended - closed.began >= Disturbances.stuck,
          // Only the log in which it would miss the others says that it sees them.
          isWitness(.nacosCluster, of: node, from: closed.began, world)
        else { continue }
        found.append(closed)
      }
    }
  }

  /// A peer without logs that answers no leader, as one node tells.
  private mutating func takeUnansweredPorts() {
    for finding in stuck
    where finding.variant == .unanswered
      && !follows(finding, on: finding.from)
    {
      var closed = Disturbance(.portClosed, finding)
      closed.port = Int(finding.measured["port"] ?? 0)
      closed.teller = finding.from
      closed.peers = [finding.detail]
      found.append(closed)
    }
  }

  /// Whether another disturbance of the node is the reason.
  private func follows(_ finding: Finding, on node: NodeID) -> Bool {
    found.contains {
      ($0.nodes.contains(node) || $0.kind == .down) && $0.kind != .portClosed
        && $0.mayBegin(finding) && $0.mayEnd(finding)
    }
  }
}

extension Finding {
  /// Who lost whom, whichever way.
  fileprivate var pair: Set<NodeID> { [from, to] }
}
