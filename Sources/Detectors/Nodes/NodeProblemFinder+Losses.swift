import Analysis
import Primitives

// The causes of failed member reports.
extension NodeProblemFinder {
  mutating func addMemberLosses(_ findings: [Finding], _ clusterState: ClusterState) {
    var losses = findings.filter { $0.rule == .memberFlapping }.compactMap(unexplained)
      .filter { !$0.from.isNone && !$0.to.isNone && $0.from != $0.to }
      .sorted { ($0.began, $0.from, $0.to) < ($1.began, $1.from, $1.to) }
    let unread = findings.filter { $0.rule == .memberFlapping && $0.to.isNone }
    while let first = losses.first {
      if addCommonFault(&losses, clusterState) { continue }
      // Group the losses that overlap in time. One peer may notice a short pause only after another saw it end.
      var group = [first]
      var ended = first.ended
      for loss in losses.dropFirst()
      where loss.began <= ended
        + (loss.to == first.to ? cluster.tolerance(at: first.began).nextReporter : 0)
        && (loss.began - first.began <= cluster.tolerance(at: first.began).oneFault
          || group.contains { $0.pair == loss.pair })
      {
        group.append(loss)
        ended = max(ended, loss.ended)
      }
      losses.removeAll { loss in
        group.contains { $0.from == loss.from && $0.to == loss.to && $0.began == loss.began }
      }
      for one in problems(of: group, unread: unread, clusterState) {
        join(widened(one, by: unread, clusterState))
      }
    }
    addUnreadPeers(findings, clusterState)
  }

  /// Turns a broken link into a problem of one node if that node also lost a peer whose logs were not read.
  private func widened(_ link: NodeProblem, by unread: [Finding], _ clusterState: ClusterState)
    -> NodeProblem
  {
    let others = unread.filter {
      link.nodes.contains($0.from)
        && abs($0.began - link.began) <= cluster.tolerance(at: link.began).oneFault
    }
    guard link.kind == .link, let node = others.first?.from, others.allSatisfy({ $0.from == node })
    else { return link }
    var cut = link
    (cut.nodes, cut.reporter) = ([node], .none)
    var signs: [NodeSign: Bool] = [.isMissed: true, .keepsRunning: true]
    signs[.lacksLeader] = lacksLeader(node, during: cut, clusterState)
    let causes = NodeCause.remaining(given: signs).filter {
      $0 != .syncPort || hasDataPort(node, clusterState)
    }
    cut.conclude(causes, likeliest: .cutOff)
    cut.verdict = .likely
    if causes.contains(.syncPort) { cut.port = syncPort(of: node, clusterState) }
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
      $0.began <= min(first.ended, first.began + Tolerance.recovery)
    }
    let members = clusterState.servers.filter { clusterState.wasMember($0, at: first.began) }
    let count = members.count
    guard count > 2, Set(group.map(\.pair)).count == count * (count - 1) / 2 else { return false }
    var all = makeProblem(.link, members, Array(group))
    let checks = clusterState.servers.compactMap { clusterState.state(of: $0).checksIdentity }
      .filter { abs($0.at - first.began) <= Tolerance.recovery }
    if !checks.isEmpty, !all.isOver {
      (all.kind, all.isIdentityMismatch, all.verdict) = (.misconfigured, true, .likely)
      all.evidence.insert(contentsOf: checks, at: 0)
    }
    append(all)
    losses.removeFirst(group.count)
    return true
  }

  /// Adds a problem for each node that lost several peers at once whose logs were not read, or cannot be told apart.
  ///
  /// One side's logs do not show whose fault that is, unless raft kept working, which proves that the peers ran.
  private mutating func addUnreadPeers(_ findings: [Finding], _ clusterState: ClusterState) {
    let lost = findings.filter { $0.rule == .memberFlapping && $0.to.isNone }.compactMap(
      unexplained)
    for node in Set(lost.map(\.from)).sorted() {
      var mine = lost.filter { $0.from == node }.sorted { $0.began < $1.began }[...]
      while let first = mine.first {
        let window = cluster.tolerance(at: first.began).oneFault
        let together = mine.prefix { $0.began - first.began <= window }
        mine.removeFirst(together.count)
        addUnreachable(node, Array(together))
      }
    }
  }

  private mutating func addUnreachable(_ node: NodeID, _ losses: [Finding]) {
    let (first, peers) = (losses[0], Set(losses.map(\.detail)))
    guard peers.count > 1,
      !found.contains(where: { $0.nodes == [node] && $0.blocksSync && $0.overlaps(first) })
    else { return }
    var one = NodeProblem(.unreachable, [node], .likely, over: losses)
    (one.peers, one.port) = (peers.sorted(), Int(first.measured[.port] ?? 0))
    if lacksLeader(node, during: one, cluster) == false {
      (one.kind, one.isDataPort) = (.portClosed, true)
      one.port = syncPort(of: node, cluster)
    }
    join(one)
  }

  /// Adds a problem, merging it with one of the same kind that ended seconds earlier.
  mutating func join(_ one: NodeProblem) {
    guard
      let index = found.lastIndex(where: {
        $0.kind == one.kind && $0.nodes == one.nodes
          && one.began - $0.ended <= $0.tolerance.oneFault
      })
    else {
      append(one)
      return
    }
    found[index].ended = max(found[index].ended, one.ended)
    found[index].isOver = found[index].isOver && one.isOver
    found[index].verdict = max(found[index].verdict, one.verdict)
    found[index].evidence += one.evidence
    if one.candidates.isEmpty { found[index].candidates = [] }
    if found[index].reporter != one.reporter { found[index].reporter = .none }
  }

  /// Classifies a group of member losses that overlap in time as node problems.
  ///
  /// `unread` has the losses of peers that are not known as nodes.
  private func problems(of group: [Finding], unread: [Finding], _ clusterState: ClusterState)
    -> [NodeProblem]
  {
    let pairs = Set(group.map(\.pair))
    let common = pairs.dropFirst().reduce(pairs.first ?? []) { $0.intersection($1) }
    if pairs.count > 1, let node = common.first, common.count == 1 {
      return [problem(of: node, group, unread: unread, clusterState)]
    }
    // A start explains the loss even if only one peer has logged it.
    if let node = group.first?.to, group.allSatisfy({ $0.to == node }),
      case let one = problem(of: node, group, unread: unread, clusterState), one.kind == .down
    {
      return [one]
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
      // A member whose logs are missing may have lost one of the two as well.
      if clusterState.unreadMemberCount(at: link.began) > 0 {
        link.verdict = min(link.verdict, .likely)
      }
      return link
    }
  }

  /// The problem of the node that is common to all losses of a group.
  private func problem(
    of node: NodeID, _ group: [Finding], unread: [Finding], _ clusterState: ClusterState
  ) -> NodeProblem {
    var one = makeProblem(.paused, [node], group)
    let state = clusterState.state(of: node)
    let missesPeers =
      group.contains { $0.from == node } || unread.contains { $0.from == node && one.overlaps($0) }
    let isUnobserved =
      state.lastSeen == nil || group.allSatisfy { clusterState.isDisconnected(node, at: $0.began) }
    var signs: [NodeSign: Bool] = [.isMissed: true]
    signs[.lacksLeader] = lacksLeader(node, during: one, clusterState)
    let isLong = one.ended - one.began >= Tolerance.elections
    if !missesPeers, hasStarted(state, during: one, at: clusterState.now) {
      (signs[.keepsRunning], signs[.hasNewProcess]) = (false, true)
      one.isStarting = !one.isOver && state.isStarting(at: clusterState.now)
      one.lacksEarlierLogs = state.firstSeen ?? .distantPast > one.began
    } else if missesPeers
      || isLong
        && clusterState.coverage.showsConnectionChecks(on: node, from: one.began, to: one.ended)
    {
      signs[.keepsRunning] = true
    } else if clusterState.connectivity.wasActiveWhileUnreachable(
      node, from: one.began, to: one.ended)
    {
      (signs[.keepsRunning], one.isInboundOnly) = (true, true)
    } else if !isUnobserved {
      // A node that all peers lose but that loses none stood still; its own logs would show a partition.
      signs[.keepsRunning] = false
      if state.lastSeen ?? .distantPast > one.began { signs[.hasNewProcess] = false }
      // A long pause would appear as a silence in its logs, and one that is not over may be a stop.
      if isLong || !one.isOver { one.verdict = min(one.verdict, .likely) }
    }
    let causes = NodeCause.remaining(given: signs).filter {
      $0 != .syncPort || hasDataPort(node, clusterState)
    }
    one.conclude(causes, likeliest: signs[.keepsRunning] == false ? .silent : .cutOff)
    one.isIntermittent = one.kind == .paused && group.count > pairs(of: group)
    if causes.contains(.syncPort) { one.port = syncPort(of: node, clusterState) }
    // A member whose logs are missing may be on its side.
    if one.kind == .cutOff, clusterState.unreadMemberCount(at: one.began) > 0 {
      one.verdict = min(one.verdict, .likely)
    }
    // That raft kept working is known only from the silence of its log.
    if one.kind == .portClosed { one.verdict = .likely }
    return one
  }

  private func pairs(of group: [Finding]) -> Int { Set(group.map(\.pair)).count }

  /// True if a new process began after the peers lost the node, and they kept missing it until then.
  private func hasStarted(_ state: NodeState, during one: NodeProblem, at now: Instant) -> Bool {
    guard state.processStart > one.began else { return false }
    return one.isOver
      ? state.started.contains { abs($0.at - one.ended) <= Tolerance.recovery }
      : state.isStarting(at: now) || state.firstSeen ?? .distantPast > one.began
  }

  /// Whether raft failed too while a node was unreachable; nil if its logs cannot show that, or not yet.
  private func lacksLeader(_ node: NodeID, during one: NodeProblem, _ clusterState: ClusterState)
    -> Bool?
  {
    if hasRaftFailed(node, during: one) { return true }
    let wouldShow =
      hasDataPort(node, clusterState) && one.ended - one.began >= Tolerance.elections
      && !clusterState.isDisconnected(node, at: one.began + Tolerance.elections)
      && showsEnd(of: one, in: .alipayJraft, on: node, last: Tolerance.elections, clusterState)
    return wouldShow ? false : nil
  }

  /// True if the node has a separate port for synchronisation.
  ///
  /// On 1.x, data, member reports and clients share the main port.
  private func hasDataPort(_ node: NodeID, _ clusterState: ClusterState) -> Bool {
    clusterState.version(of: node)?.has(.instancesApart) ?? true
  }

  private func hasRaftFailed(_ node: NodeID, during one: NodeProblem) -> Bool {
    raft.borrowed.contains { $0.affected.contains(node) && one.overlaps($0) }
  }

  /// True if a node's log would show the `last` ms of a problem, or all since the start with which its logs begin.
  func showsEnd(
    of problem: NodeProblem, in log: LogKind, on node: NodeID, last: Int64,
    _ clusterState: ClusterState
  ) -> Bool {
    let start = clusterState.state(of: node).started.first?.at ?? .distantPast
    let from = max(problem.began, problem.ended - last, start)
    return clusterState.coverage.shows(log, on: node, from: from, to: problem.ended, proof: .start)
      .isComplete
  }

  private func syncPort(of node: NodeID, _ clusterState: ClusterState) -> Int {
    MemberPort.sync.number(of: clusterState.nodeNames.addresses(of: node).first)
  }

  private func makeProblem(
    _ kind: NodeProblem.Kind, _ nodes: [NodeID], _ losses: [Finding]
  ) -> NodeProblem {
    let isProved = losses.contains { $0.verdict == .proved }
    return NodeProblem(kind, nodes, isProved ? .proved : .likely, over: losses)
  }
}

extension Finding {
  /// The two nodes of a member loss, regardless of direction.
  fileprivate var pair: Set<NodeID> { [from, to] }
}
