import Cluster
import Events
import Primitives

// The times in which nodes lost each other, and nothing about the nodes themselves explains that.
extension NodeProblemFinder {
  mutating func addMemberLosses() {
    let all = absences.filter { $0.rule == .memberFlapping }
    var losses = all.compactMap { unexplained($0, needing: .distro) }
      .filter { !$0.from.isNone && !$0.to.isNone && $0.from != $0.to }
      .sorted { ($0.began, $0.from, $0.to) < ($1.began, $1.from, $1.to) }
    let unread = all.filter { loss in
      loss.to.isNone && !found.borrowed.contains { $0.isShutdown(noticedAs: loss) }
    }
    losses = Self.runs(of: losses, maxGapMs: Tolerance.recovery).flatMap {
      addUnsteadyLinks($0) ? [] : $0
    }
    while let first = losses.first {
      if addCommonFault(&losses) { continue }
      // Group the losses that overlap in time. One peer may notice a short pause only after another saw it end.
      let tolerance = cluster.membership.tolerance(at: first.began)
      var group = [first]
      var ended = first.ended
      for loss in losses.dropFirst()
      where loss.began <= ended + (loss.to == first.to ? tolerance.nextReporter : 0)
        && (loss.began - first.began <= tolerance.oneFault
          || group.contains { $0.pair == loss.pair })
      {
        group.append(loss)
        ended = max(ended, loss.ended)
      }
      losses.removeAll { loss in
        group.contains { $0.from == loss.from && $0.to == loss.to && $0.began == loss.began }
      }
      join(withLoggedReason(problem(of: group, unread: unread)))
    }
    addUnreadPeers(unread.compactMap { unexplained($0, needing: .distro) })
  }

  /// Adds one cluster-wide problem if every pair of nodes fails at once, starting with the first loss.
  ///
  /// On success, removes those losses and returns true.
  private mutating func addCommonFault(_ losses: inout [Finding]) -> Bool {
    let first = losses[0]
    let group = losses.prefix { $0.began <= min(first.ended, first.began + Tolerance.recovery) }
    let members = cluster.servers.filter { cluster.membership.wasMember($0, at: first.began) }
    let count = members.count
    guard count > 2, Set(group.map(\.pair)).count == count * (count - 1) / 2 else { return false }
    var all = makeProblem(of: members, Array(group))
    var signs = ownSigns(in: all)
    (signs[.isMissed], signs[.isOfAll]) = (true, true)
    let checks = cluster.servers.compactMap { cluster.nodes[$0].checksIdentity }
      .filter { abs($0.at - first.began) <= Tolerance.recovery }
    if !checks.isEmpty, !all.isOver {
      signs[.checksIdentity] = true
      all.evidence.insert(contentsOf: checks, at: 0)
    }
    append(withLoggedReason(concluded(all, from: signs)))
    losses.removeFirst(group.count)
    return true
  }

  /// Replaces a fault of the network, which only silence shows, if the nodes logged a refusal when it began.
  ///
  /// A refusal is an answer, so it also proves that the network works.
  private func withLoggedReason(_ problem: NodeProblem) -> NodeProblem {
    guard problem.definition.place == .network,
      let refusal = refusals.borrowed.first(where: {
        $0.affected.contains(where: problem.nodes.contains) && $0.ended >= problem.began
          && $0.began <= problem.began + problem.tolerance.detection
      })
    else { return problem }
    var one = NodeProblem(
      kind: .unidentified, nodes: problem.nodes, began: problem.began, ended: problem.ended,
      isOver: problem.isOver, verdict: .likely,
      evidence: refusal.evidence.prefix(1) + problem.evidence)
    var signs: NodeSigns = [.checksIdentity: true, .isMissed: true]
    signs[.isOfAll] = problem.signs[.isOfAll]
    one.port = problem.port
    return concluded(one, from: signs)
  }

  /// The problem behind member losses that overlap in time; `unread` has the losses of peers that are not known as nodes.
  private func problem(of group: [Finding], unread: [Finding]) -> NodeProblem {
    if let split = split(by: group) { return split }
    if let node = group.commonNode { return problem(of: node, group, unread: unread) }
    // A start explains the loss even if only one peer has logged it.
    if group.allSatisfy({ $0.to == group[0].to }),
      case let one = problem(of: group[0].to, group, unread: unread), one.signs[.hasEnded] == true
    {
      return one
    }
    let one = makeProblem(of: Array(Set(group.flatMap(\.pair))), group)
    guard one.nodes.count > 2 else { return link(one, group, unread: unread) }
    var signs = ownSigns(in: one)
    (signs[.isMissed], signs[.isIrregular]) = (true, true)
    return concluded(one, from: signs)
  }

  /// The problem of several nodes that lost all the others; nil if the losses divide the running members in no such way.
  private func split(by losses: [Finding]) -> NodeProblem? {
    var one = makeProblem(of: [], losses)
    let running = runningMembers(during: one)
    // A direction has failed some seconds before it counts as lost.
    let lost =
      cluster.links.failingDirections(in: one.period)
      + losses.map { Direction(from: $0.from, to: $0.to) }
    let groups = NodeGroups(of: running, lost: Set(lost))
    guard groups.minority.count > 1, groups.groups[0].count > 1 else { return nil }
    one.nodes = groups.minority
    // The members whose logs are missing may make the smaller group the majority.
    if groups.groups.count == 2, !one.nodes.contains(where: { hasRaftFailed($0, during: one) }),
      groups.groups[0].allSatisfy({ hasRaftFailed($0, during: one) })
    {
      one.nodes = groups.groups[0]
    }
    var signs = ownSigns(in: one)
    (signs[.isMissed], signs[.isOfGroup]) = (true, true)
    let leaderless = one.nodes.map { lacksLeader($0, during: one) }
    signs[.lacksLeader] = leaderless.contains(true) ? true : leaderless.contains(nil) ? nil : false
    let awayCount = cluster.membership.readMemberCount(at: one.began) - running.count
    signs[.lacksMajority] = groups.hasMajority(
      of: cluster.membership.memberCount(at: one.began), awayCount: awayCount
    ).map(!)
    if signs[.lacksLeader] == false { signs[.lacksMajority] = nil }
    // A member whose logs are missing may be on either side.
    if cluster.coverage.unreadMemberCount(at: one.began) > 0 {
      one.verdict = min(one.verdict, .likely)
    }
    one.port = port(.sync, of: one.nodes[0])
    return concluded(one, from: signs, likeliest: .split)
  }

  private func runningMembers(during problem: NodeProblem) -> [NodeID] {
    cluster.servers.filter { node in
      cluster.membership.wasMember(node, at: problem.began)
        && !found.borrowed.contains {
          $0.definition.place == .process && $0.nodes.contains(node)
            && $0.blockage.window(for: [.distro])?.overlaps(problem.period) == true
        }
    }
  }

  /// The problem of two nodes that lost each other, or of the one that also lost a peer whose logs were not read.
  private func link(_ pair: NodeProblem, _ losses: [Finding], unread: [Finding]) -> NodeProblem {
    var one = pair
    let others = unread.filter {
      one.nodes.contains($0.from)
        && abs($0.began - one.began) <= cluster.membership.tolerance(at: one.began).oneFault
    }
    // A single unknown address may be that of the other node, if no line gives that.
    let mayBeSameLink =
      Set(others.map(\.detail)).count == 1
      && one.nodes.contains { $0 != others[0].from && cluster.nodeNames.addresses(of: $0).isEmpty }
    if !mayBeSameLink, let node = others.first?.from, others.allSatisfy({ $0.from == node }) {
      (one.nodes, one.verdict, one.port) = ([node], .likely, port(.sync, of: node))
      one.evidence += others.flatMap(\.evidence)
      var signs = ownSigns(in: one)
      (signs[.isMissed], signs[.isAbsent]) = (true, false)
      signs[.lacksLeader] = lacksLeader(node, during: one)
      return concluded(one, from: signs, likeliest: .cut)
    }
    if losses.allSatisfy({ $0.from == losses[0].from }) { one.reporter = losses[0].from }
    // The other peers may have lost the node too: in a log that was not read, or just before a fault of their own.
    let showsAllLosses = cluster.servers.allSatisfy { peer in
      [LogKind.nacosCluster, .namingServer].contains { cluster.coverage.has($0, on: peer) }
    }
    let isLostByOthers = absences.borrowed.contains {
      $0.rule == .memberFlapping && $0.to == losses[0].to && $0.from != one.reporter
        && abs($0.began - one.began) <= one.tolerance.oneFault
    }
    if !one.reporter.isNone, !showsAllLosses || isLostByOthers { one.verdict = .possible }
    // Without a third node, and unless raft failed too, one closed port of either would look the same. A member whose
    // logs are missing may have lost one of the two as well.
    if cluster.coverage.unreadMemberCount(at: one.began) > 0
      || cluster.nodeCount < 3
        && one.nodes.allSatisfy({ hasDataPort($0) && !hasRaftFailed($0, during: one) })
    {
      one.verdict = min(one.verdict, .likely)
    }
    // Further losses of unnamed peers may make it a fault of either node.
    if !others.isEmpty, !mayBeSameLink, !one.reporter.isNone { one.verdict = .possible }
    var signs = ownSigns(in: one)
    (signs[.isMissed], signs[.isOfPair]) = (true, true)
    let showsSyncs = one.nodes.contains { cluster.coverage.has(.protocolDistro, on: $0) }
    return concluded(
      one, from: signs, hidden: showsSyncs ? [] : [.isAlwaysDelayed], likeliest: .link)
  }

  /// The problem of the node that is common to all losses of a group.
  private func problem(of node: NodeID, _ group: [Finding], unread: [Finding]) -> NodeProblem {
    var one = makeProblem(of: [node], group)
    let state = cluster.nodes[node]
    let missesPeers =
      group.contains { $0.from == node } || unread.contains { $0.from == node && one.overlaps($0) }
    let isUnobserved =
      state.lastSeen == nil
      || group.allSatisfy { cluster.coverage.isDisconnected(node, at: $0.began) }
    var signs = ownSigns(in: one)
    (signs[.isMissed], signs[.lacksLeader]) = (true, lacksLeader(node, during: one))
    let isLong = one.ended - one.began >= Tolerance.elections
    // A node that kept its Raft leader had CPU time.
    var hidden = signs[.lacksLeader] == false ? [] : hiddenSigns(of: node)
    if !missesPeers, hasStarted(state, during: one) {
      signs = [.isMissed: true, .isAbsent: true, .hasEnded: true]
      one.isStarting = !one.isOver && state.isStarting(at: now)
      one.lacksEarlierLogs = state.firstSeen.happened(after: one.began)
    } else if missesPeers || isLong && signs[.runsLate] == false {
      signs[.isAbsent] = false
    } else if cluster.connectivity.wasActiveWhileUnreachable(node, from: one.began, to: one.ended) {
      (signs[.isAbsent], one.isInboundOnly) = (false, true)
    } else if keptSending(node, during: one) {
      (signs[.isAbsent], one.isInboundOnly) = (false, true)
    } else if !isUnobserved, !cluster.coverage.hasRegularLines(on: node),
      isLong || !cluster.coverage.showsRunning(of: node, at: one.began)
    {
      hidden = [.isAbsent]
      if showsSameProcess(node, after: one) { signs[.hasEnded] = false }
    } else if !isUnobserved {
      // A node that all peers lose but that loses none stood still; its own logs would show a partition.
      signs[.isAbsent] = true
      if showsSameProcess(node, after: one) { signs[.hasEnded] = false }
      // A long pause would appear as a silence in its logs, and one that is not over may be a stop.
      if isLong || !one.isOver { one.verdict = min(one.verdict, .likely) }
      // Only its member reports would show that it lost its peers for a few seconds too.
      if !isLong, !cluster.coverage.has(.nacosCluster, on: node) {
        one.verdict = .possible
      }
    }
    if signs[.isAbsent] == false { observeDirections(of: node, group, &signs, &one) }
    one.port = port(.sync, of: node)
    let likeliest: NodeCause =
      signs[.isAbsent] == true ? .pause : signs[.isOneWay] == true ? .oneWay : .cut
    if signs[.isAbsent] == true || isUnobserved { hidden = [] }
    if !group.contains(where: { $0.from == node }), !isUnobserved, signs[.isAbsent] != true {
      hidden.insert(.isOneWay)
    }
    one = concluded(one, from: signs, hidden: hidden, likeliest: likeliest)
    if likeliest == .pause, !one.candidates.isEmpty { one.kind = .silent }
    one.isIntermittent = one.kind == .paused && group.count > Set(group.map(\.pair)).count
    // A member whose logs are missing may be on its side.
    if one.blocksSync, cluster.coverage.unreadMemberCount(at: one.began) > 0 {
      one.verdict = min(one.verdict, .likely)
    }
    return one
  }

  /// True if a node's syncs succeeded in the middle of a time in which none reached it.
  private func keptSending(_ node: NodeID, during problem: NodeProblem) -> Bool {
    guard problem.ended - problem.began >= Tolerance.elections else { return false }
    let slack = (problem.ended - problem.began) / 4
    let middle = (problem.began + slack)...(problem.ended - slack)
    let outbound = cluster.servers.filter { $0 != node }.map { Direction(from: node, to: $0) }
    return outbound.contains { !cluster.links.syncTimes($0, in: middle).sends.isEmpty }
      && outbound.allSatisfy { cluster.links.syncTimes($0.reversed, in: middle).sends.isEmpty }
  }

  /// Without its regular lines, a node that gets hardly any CPU looks like one whose network fails.
  func hiddenSigns(of node: NodeID) -> Set<NodeSign> {
    cluster.coverage.hasRegularLines(on: node) ? [] : [.runsLate]
  }

  /// Adds whether a running node's connections fail only in one direction, or only with some of its peers.
  private func observeDirections(
    of node: NodeID, _ losses: [Finding], _ signs: inout NodeSigns, _ problem: inout NodeProblem
  ) {
    let peers = runningMembers(during: problem).filter { $0 != node }
    let outbound = peers.map {
      cluster.links.distroState(Direction(from: node, to: $0), in: problem.period)
    }
    let inbound = peers.map {
      cluster.links.distroState(Direction(from: $0, to: node), in: problem.period)
    }
    // Each peer notices a fault on its own schedule.
    guard !peers.isEmpty,
      problem.ended - problem.began >= cluster.membership.tolerance(at: problem.began).detection
    else { return }
    if zip(outbound, inbound).contains(where: { $0 == .works && $1 == .works }) {
      signs[.isIrregular] = true
    } else if outbound.allSatisfy({ $0 == .works }) || inbound.allSatisfy({ $0 == .works }) {
      (signs[.isOneWay], problem.isInboundOnly) = (true, outbound[0] == .works)
    } else if !losses.contains(where: { $0.from == node }) {
      problem.verdict = min(problem.verdict, .likely)
    }
  }

  /// True if the node wrote again, and its logs would show a start.
  private func showsSameProcess(_ node: NodeID, after problem: NodeProblem) -> Bool {
    cluster.nodes[node].lastSeen.happened(after: problem.began)
      && cluster.coverage.showsStart(of: node, at: problem.ended)
  }

  /// Adds a problem for each node that lost several peers at once whose logs were not read, or cannot be told apart.
  private mutating func addUnreadPeers(_ lost: [Finding]) {
    for node in Set(lost.map(\.from)).sorted() {
      var mine = lost.filter { $0.from == node }.sorted { $0.began < $1.began }[...]
      while let first = mine.first {
        let window = cluster.membership.tolerance(at: first.began).oneFault
        let together = mine.prefix { $0.began - first.began <= window }
        mine.removeFirst(together.count)
        addUnreachable(node, Array(together))
      }
    }
  }

  /// One side's logs do not show whose fault it is, unless raft kept working, which proves that the peers ran.
  private mutating func addUnreachable(_ node: NodeID, _ losses: [Finding]) {
    let (first, peers) = (losses[0], Set(losses.map(\.detail)))
    if addLaterPeers(of: node, losses) { return }
    guard peers.count > 1,
      !found.contains(where: {
        $0.nodes.contains(node) && $0.signs[.isOfPair] != true && $0.definition.place == .network
          && $0.overlaps(first)
      })
    else { return }
    var one = NodeProblem(of: [node], .likely, over: losses)
    (one.peers, one.port) = (peers.sorted(), Int(first.measured[.port] ?? 0))
    if lacksLeader(node, during: one) == false {
      one.port = port(.sync, of: node)
      one = concluded(one, from: [.isMissed: true, .isAbsent: false, .lacksLeader: false])
    } else {
      (one.kind, one.cause) = (.unreachable, NodeProblem.Kind.unreachable.usualCause)
    }
    join(one)
  }

  /// What the nodes of a problem show about themselves when it begins.
  func ownSigns(in problem: NodeProblem) -> NodeSigns {
    let tolerance = cluster.membership.tolerance(at: problem.began)
    func lacks(_ resource: ErrorDefinition.Resource) -> Bool {
      problem.nodes.flatMap { errors(resource, on: $0) }.contains {
        $0.began <= problem.began + tolerance.firstFailure
          && problem.began - tolerance.oneFault <= $0.ended
      }
    }
    var signs: NodeSigns = [:]
    if lacks(.memory) { signs[.hasFullHeap] = true }
    if lacks(.files) { signs[.lacksFiles] = true }
    // The next check may be 3 s away.
    let end = max(problem.began, problem.ended - (problem.isOver ? 0 : Tolerance.logPause))
    if problem.nodes.allSatisfy({
      cluster.coverage.showsConnectionChecks(on: $0, from: problem.began, to: end)
    }) {
      signs[.runsLate] = false
    } else if problem.nodes.contains(where: { starvedCollection(on: $0, in: problem.period) != nil }
    ) {
      signs[.waitsForCPU] = true
    }
    return signs
  }

  /// True if a new process began after the peers lost the node, and they kept missing it until then.
  private func hasStarted(_ state: NodeState, during one: NodeProblem) -> Bool {
    guard state.processStart > one.began else { return false }
    return one.isOver
      ? state.started.contains { abs($0.at - one.ended) <= Tolerance.recovery }
      : state.isStarting(at: now) || state.firstSeen.happened(after: one.began)
  }

  /// Whether raft failed too while a node was unreachable; nil if its logs cannot show that, or not yet.
  private func lacksLeader(_ node: NodeID, during one: NodeProblem) -> Bool? {
    if hasRaftFailed(node, during: one) { return true }
    // The votes of a node that still waits for its first leader are no finding, and no sign that raft works.
    let state = cluster.nodes[node]
    if let start = state.raftStart, start <= one.ended,
      !state.firstLeader.happened(by: one.ended - Tolerance.elections)
    {
      return nil
    }
    let wouldShow =
      hasDataPort(node) && one.ended - one.began >= Tolerance.elections
      && !cluster.coverage.isDisconnected(node, at: one.began + Tolerance.elections)
      && cluster.coverage.has(.alipayJraft, on: node)
      && showsEnd(of: one, in: .alipayJraft, on: node, last: Tolerance.elections)
    return wouldShow ? false : nil
  }

  private func hasRaftFailed(_ node: NodeID, during one: NodeProblem) -> Bool {
    raft.borrowed.contains { $0.affected.contains(node) && one.overlaps($0) }
  }

  /// True if a node's log would show the `last` ms of a problem, or all since the start with which its logs begin.
  func showsEnd(of problem: NodeProblem, in log: LogKind, on node: NodeID, last: Int64) -> Bool {
    let start = cluster.nodes[node].started.first?.at ?? .distantPast
    let from = max(problem.began, problem.ended - last, start)
    return cluster.coverage.shows(log, on: node, from: from, to: problem.ended, proof: .start)
      .isComplete
  }

  func port(_ kind: MemberPort, of node: NodeID) -> Int {
    kind.number(of: cluster.nodeNames.addresses(of: node).first)
  }

  func makeProblem(of nodes: [NodeID], _ losses: [Finding]) -> NodeProblem {
    NodeProblem(
      of: nodes, losses.contains { $0.verdict == .proved } ? .proved : .likely, over: losses)
  }
}

extension Finding {
  /// The two nodes of a member loss, regardless of direction.
  var pair: Set<NodeID> { [from, to] }
}

extension [Finding] {
  /// The only node that is part of each of these member losses.
  var commonNode: NodeID? {
    let common = reduce(first?.pair ?? []) { $0.intersection($1.pair) }
    return common.count == 1 ? common.first : nil
  }
}
