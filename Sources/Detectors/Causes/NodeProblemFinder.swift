package import Cluster
import Events
package import Primitives

/// Finds the periods in which nodes had trouble, and gathers the signs of each.
///
/// In `fixtures/clicked-node-behind`, Raft fails for node3 (10.77.0.3) while Distro works:
///
///     node3 05:04:08,272  Node <naming_instance_metadata/10.77.0.3:7848> term 1 start preVote.
///     node3 05:04:21,010  … PreVote to 10.77.0.1:7848 error: … DEADLINE_EXCEEDED: …
///     node2 05:05:11,304  [DISTRO-END] … targetServer='10.77.0.3:8848'} result: true
///
/// The steps that look for a restart, a pause or a lost member run first, since each of those would
/// explain the pre-votes, and they find nothing. That leaves a node that runs and reaches its
/// peers, but has no leader. The only row of `NodeCause` that fits these signs is `raftPort`, so
/// the problem is a closed port 7848. It is `likely`, the most that this row allows.
///
/// This is a pure function of the findings and the cluster state, so live and batch runs agree.
package struct NodeProblemFinder {
  /// Longest gap between the stops of nodes in one cluster shutdown, in ms.
  static let stoppingMs = OwnDuration.seconds(10)
  /// The most members for which it is recorded who reached whom.
  private static let maxReachCount = 9

  let cluster: ClusterState
  let now: Instant
  /// The causes that may be concluded.
  var causes = NodeCause.allCases
  var found: [NodeProblem] = []
  /// The findings about restarts, silent nodes and lost members.
  ///
  /// Each of them searches this list, so it must not hold the thousands of findings on instances.
  var absences: [Finding] = []
  /// The findings about stuck or leaderless raft groups.
  var raft: [Finding] = []
  /// The errors in which a server says what it lacks.
  var shortages: [Finding] = []
  /// The findings in which a node says that a peer refused its server identity.
  var refusals: [Finding] = []
  /// The long and the full garbage collections of each server.
  var collections: [NodeID: [GarbageCollection]] = [:]

  /// The node problems that `findings` and the cluster's observations indicate, sorted by start time.
  ///
  /// Logged errors must not have been triaged yet. Tests pass fewer `causes`, to see what happens to an unknown one.
  package static func of(
    _ findings: [Finding], at now: Instant, _ cluster: ClusterState,
    collections: [NodeID: [GarbageCollection]]? = nil,
    among causes: [NodeCause] = NodeCause.allCases
  ) -> [NodeProblem] {
    var all = NodeProblemFinder(
      cluster: cluster, now: now, causes: causes,
      absences: findings.borrowed.filter {
        $0.rule == .nodeRestarted || $0.rule == .nodeSilent || $0.rule == .memberFlapping
      },
      raft: findings.borrowed.filter { $0.rule == .raftGroupStuck || $0.rule == .raftNoLeader },
      shortages: findings.borrowed.filter {
        $0.logged.map { $0.resource != nil && !$0.isFromApplication && !$0.isPasted } == true
      }, refusals: findings.borrowed.filter { $0.isRefusedIdentity },
      collections: collections ?? cluster.garbageCollections.byNode)
    // Each step sees only what the earlier ones leave unexplained, so a node's own evidence comes before the network.
    all.addMisconfigured(findings)
    all.addExclusions(findings)
    all.addRestarts()
    all.addFirstStarts()
    all.addDepartures(findings)
    all.addStops()
    all.addSlowSpells(findings)
    all.addCommonStalls()
    all.addSilences()
    all.addStallsBeforeLosses(findings)
    all.addShortages(of: [.files, .lookup, .disk], findings)
    all.addMemberLosses()
    all.addLostMajorities()
    all.extendFullHeaps()
    all.addShortages(of: [.database], findings)
    all.addClientLosses()
    all.addMassReconnects(findings)
    all.addLogHoles(findings)
    all.addSlowNodes(findings)
    all.addMissingLeader()
    all.addStuckGroups(findings)
    all.addUnansweredPorts()
    all.addOldModes()
    return all.finished()
  }

  private func finished() -> [NodeProblem] {
    // Nodes that lose each other just before the logs end may simply have been stopped one after another, and not all
    // of them have noticed yet.
    var all = found.filter {
      $0.isOver || !$0.isOnlyOfNetwork
        || now - $0.began >= max(Self.stoppingMs, $0.tolerance.firstFailure)
    }
    // Any other cause is concluded by excluding its look-alikes, which takes the lines that a search leaves out.
    if !cluster.hasRoutineLines { all.removeAll { $0.signs[.hasEnded] != true } }
    let unexplained = all.filter { $0.cause == nil }
    for index in all.indices {
      extendUntilServing(&all[index])
      let one = all[index]
      all[index].isPlanned = isPlanned(one)
      all[index].isRestartOfSingleServer = one.isOrderly && one.isOver && cluster.isStandalone
      all[index].isShared = isShared(one)
      if one.nodes.count == 1, !one.hasLeft, one.definition.place != .configuration {
        all[index].removedAt = cluster.membership.removal(of: one.nodes[0], in: one.period)
      }
      if one.kind == .down, !one.isOrderly, !one.nodes.allSatisfy(cluster.coverage.showsStop) {
        all[index].decidingLog = LogKind.nacos.name + ".log"
      }
      if one.verdict == .proved, one.kind != .down,
        unexplained.contains(where: { $0.began <= one.ended && one.began <= $0.ended })
          || one.definition.place == .network && one.nodes.contains(where: { wasLate($0, in: one) })
      {
        all[index].verdict = .likely
      }
      if one.blocksSync, !cluster.servers.contains(where: cluster.coverage.showsWhyPeersFail) {
        all[index].verdict = .possible
      }
      let members = cluster.servers.filter { cluster.membership.wasMember($0, at: one.began) }
      if one.definition.place == .network, (3...Self.maxReachCount).contains(members.count) {
        all[index].reach = cluster.links.reach(among: members, in: one.period)
      }
    }
    return all.sorted {
      ($0.began, $0.nodes.first?.rawValue ?? 0, $0.kind.rawValue)
        < ($1.began, $1.nodes.first?.rawValue ?? 0, $1.kind.rawValue)
    }
  }

  /// Returns the problem with the cause that its signs leave.
  ///
  /// Of several causes it gets `likeliest`, and is no more than likely. A single one needs all its evidence, because
  /// the table cannot know every fault.
  func concluded(
    _ problem: NodeProblem, from signs: NodeSigns, hidden: Set<NodeSign> = [],
    likeliest: NodeCause? = nil
  )
    -> NodeProblem
  {
    // On 1.x, data, member reports and clients share the main port, so Raft decides nothing about them.
    let hasOnePort = problem.nodes.first.map { !hasDataPort($0) } ?? false
    let possible = causes.filter { !hasOnePort || $0 != .syncPort }
    let remaining = NodeCause.remaining(given: signs, hidden: hidden, among: possible)
    var one = problem
    one.signs = signs
    one.cause = remaining.first { $0 == likeliest } ?? remaining.first
    let isComplete = one.definition.evidence.keys.allSatisfy {
      signs[$0] != nil || hasOnePort && $0 == .lacksLeader
    }
    if remaining.count > 1 {
      (one.candidates, one.verdict) = (remaining, min(one.verdict, .likely))
      if !hidden.isDisjoint(with: [.runsLate, .isAbsent]) {
        one.decidingLog = problem.nodes.first.map(regularLog)
      }
    } else if remaining.isEmpty || !isComplete {
      one.cause = nil
      one.excluded = NodeCause.suggested(by: signs, among: possible).filter {
        !remaining.contains($0)
      }
    }
    (one.kind, one.verdict) = (one.definition.kind, min(one.verdict, one.definition.certainty))
    return one
  }

  /// The file with the lines that a node writes every few seconds.
  private func regularLog(of node: NodeID) -> String {
    guard let version = cluster.version(of: node), version.has(.instancesApart) else {
      return "config-memory.log"
    }
    let log: LogKind =
      version < ServerVersion(2, 2)
      ? .remoteDigest : version < ServerVersion(2, 4) ? .nacos : .pluginControlConnection
    return log.name + ".log"
  }

  /// True if the node has a separate port for synchronisation.
  func hasDataPort(_ node: NodeID) -> Bool {
    cluster.version(of: node)?.has(.instancesApart) ?? true
  }

  mutating func append(_ problem: NodeProblem) { insert(problem, at: found.count) }

  mutating func insert(_ problem: NodeProblem, at index: Int) {
    found.insert(problem, at: index)
    found[index].memberCount = cluster.membership.memberCount(at: problem.began)
  }

  /// Adds a problem, merging it with one of the same kind that ended seconds earlier.
  mutating func join(_ one: NodeProblem) {
    guard
      let index = found.lastIndex(where: {
        $0.kind == one.kind && $0.cause == one.cause && $0.nodes == one.nodes
          && one.began - $0.ended <= $0.tolerance.oneFault && $0.began <= one.ended
      })
    else { return append(one) }
    found[index].ended = max(found[index].ended, one.ended)
    found[index].isOver = found[index].isOver && one.isOver
    found[index].verdict = max(found[index].verdict, one.verdict)
    found[index].evidence += one.evidence
    if one.candidates.isEmpty { found[index].candidates = [] }
    if found[index].reporter != one.reporter { found[index].reporter = .none }
  }

  /// The part of a finding that no problem found so far explains by blocking `channel`; nil if it is fully explained.
  ///
  /// A finding that outlasts such a problem has its own cause from then on. A fault of the network explains only the
  /// findings that it was made from, since another may follow it at once.
  func unexplained(_ finding: Finding, needing channel: NodeChannel) -> Finding? {
    let nodes = finding.affected + [finding.from]
    func lastFitting(where isWanted: (NodeProblem) -> Bool) -> NodeProblem? {
      found.borrowed.last {
        $0.blocks(channel) && $0.nodes.contains(where: nodes.contains) && !$0.isMild
          && !$0.isOnlyOfNetwork && isWanted($0)
      }
    }
    guard let first = lastFitting(where: { $0.blockage.explains([channel], at: finding.began) })
    else { return finding }
    guard finding.ended > first.began, !first.mayEnd(finding, [channel]) else { return nil }
    var remainder = finding
    remainder.began = max(finding.began, first.ended)
    guard let last = lastFitting(where: { $0.mayEnd(finding, [channel]) }) else { return remainder }
    // A node that is missed all the way from one restart to the next had a fault in between.
    guard finding.rule == .memberFlapping,
      let recovered = first.blockage.window(for: [channel])?.upperBound,
      lastFitting(where: { $0.blockage.explains([channel], at: recovered + 1) }) == nil
    else { return nil }
    (remainder.ended, remainder.healed) = (min(finding.ended, last.began), true)
    return remainder
  }

  /// Adds a problem for each misconfigured node.
  ///
  /// A peer missing from the others' lists is skipped, since the lists may be at fault.
  private mutating func addMisconfigured(_ findings: [Finding]) {
    for finding in findings
    where finding.rule == .clusterMisconfigured
      && ![.stranger, .standalone].contains(finding.variant)
    {
      append(concluded(NodeProblem(finding), from: [.isUnlisted: true, .hasLostAddresses: false]))
    }
  }
}

extension NodeProblem {
  /// Creates a problem without a cause that has the duration, nodes and evidence of one finding.
  init(_ finding: Finding) { self.init(of: finding.affected, finding.verdict, over: [finding]) }

  /// Creates a problem without a cause that spans all the given findings.
  init(of nodes: [NodeID], _ verdict: Certainty, over findings: [Finding]) {
    self.init(
      kind: .unidentified, nodes: nodes.sorted(),
      began: findings.map(\.began).min() ?? .distantPast,
      ended: findings.map(\.ended).max() ?? .distantPast,
      isOver: findings.allSatisfy { $0.healed == true }, verdict: verdict,
      evidence: findings.flatMap(\.evidence))
  }

  package var period: ClosedRange<Instant> { began...max(began, ended) }

  /// True for a fault of the network for which no node has evidence of its own.
  fileprivate var isOnlyOfNetwork: Bool {
    definition.place == .network && !signs.contains { $1 && $0.isOwnEvidence }
  }
}
