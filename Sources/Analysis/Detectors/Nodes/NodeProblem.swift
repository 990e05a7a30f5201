/// A failure of nodes or the links between them, which is the common cause of several findings.
package struct NodeProblem: Sendable {
  /// The type of node or link failure.
  package enum Kind: String, CaseIterable, Sendable {
    /// One node is partitioned from all others but keeps logging.
    case cutOff = "cut-off"
    /// Two nodes do not reach each other, and a third reaches both, as far as is known.
    case link
    /// Only the traffic through one port fails.
    case portClosed = "port-closed"
    /// A node's logs stop and resume without a restart.
    case paused
    /// A node's process ended; it is over when the next one is up.
    case down
    /// A node gets hardly any CPU: it answers, but late.
    case slow
    /// A node's logs pause while it works: its disk is full, or a file was lost.
    case logHole = "log-hole"
    /// A node does not match its peers' member lists, or announces an address that none of them knows.
    case misconfigured
  }

  package var kind: Kind
  /// The failed node, or both ends of a broken link.
  package var nodes: [NodeID]
  /// Start and end on the reference clock; an ongoing problem ends with the logs.
  package var began: Instant
  package var ended: Instant
  package var isOver: Bool
  package var verdict: Certainty
  package var evidence: [Citation] = []
  /// True if a node that was down had been shut down cleanly.
  package var isOrderly = false
  /// True if a node that was down failed to start before it came up.
  package var hadFailed = false
  /// The only node that reported a broken link or port, in which case the other end may just have been paused.
  package var reporter = NodeID.none
  /// Addresses of the peers involved whose logs were not read.
  package var peers: [String] = []
  /// The number of the closed port; 0 for other kinds of problem.
  package var port = 0
  /// True if the closed port carries instance synchronisation, false if it carries raft.
  package var isDataPort = false
  /// True if one raft group has a leader again while others stay stuck, so the port may be open by now.
  package var isPartlyRecovered = false
  /// True for a cut that only the other nodes noticed: connections to the node failed while it kept running.
  package var isInboundOnly = false
  /// True if a paused node answered a peer between its pauses.
  package var isIntermittent = false
  /// True if the misconfigured nodes reject each other's server identity.
  package var isIdentityMismatch = false
  /// The longest time that a request waited for a slow node, in ms; 0 if unknown.
  package var longest: Int64 = 0
  /// Indices of the findings that this problem caused.
  package var findings: [Int] = []

  /// True if the problem stops registrations from being synchronised between nodes.
  package var blocksSync: Bool {
    switch kind {
    case .cutOff, .link: true
    case .portClosed: isDataPort
    default: false
    }
  }

  /// True if the affected nodes cannot reliably make or receive changes to instances.
  package var blocksChanges: Bool { kind != .slow && kind != .logHole }

  /// True if the problem and the finding overlap in time.
  func overlaps(_ finding: Finding) -> Bool { began <= finding.ended && finding.began <= ended }

  /// True if `moment` lies within the problem's duration, extended by the given margins in ms.
  func lasts(at moment: Instant, before: Int64, after behind: Int64) -> Bool {
    moment >= began - before && moment <= ended + behind
  }

  /// True if a finding began during the problem, allowing for the delay with which nodes notice its start and end.
  func mayBegin(_ finding: Finding) -> Bool {
    lasts(
      at: finding.began, before: NodeProblemFinder.detectionDelayMs,
      after: NodeProblemFinder.settling)
  }

  /// True if a finding ended together with the problem.
  ///
  /// A healed finding gets more time, because raft waits for its next election.
  func mayEnd(_ finding: Finding) -> Bool {
    let settled = ended + (finding.healed == true ? 2 : 1) * NodeProblemFinder.settling
    // A fault that is logged again and again is seen only up to its last line.
    let isSeen = finding.healed == false && finding.rule.card.isRepeated
    let last = (isSeen ? finding.evidence.map(\.at).max() : nil) ?? finding.ended
    return finding.ended >= began - NodeProblemFinder.firstFailure && (!isOver || last <= settled)
  }
}

extension NodeProblem {
  /// Creates a problem with the duration, nodes and evidence of one finding.
  init(_ kind: Kind, _ finding: Finding) {
    self.init(
      kind: kind, nodes: finding.affected.sorted(), began: finding.began, ended: finding.ended,
      isOver: finding.healed == true, verdict: finding.verdict, evidence: finding.evidence)
  }

  /// Creates a problem that spans all the given findings.
  init(_ kind: Kind, _ nodes: [NodeID], _ verdict: Certainty, over findings: [Finding]) {
    self.init(
      kind: kind, nodes: nodes.sorted(), began: findings.map(\.began).min() ?? .distantPast,
      ended: findings.map(\.ended).max() ?? .distantPast,
      isOver: findings.allSatisfy { $0.healed == true }, verdict: verdict,
      evidence: findings.flatMap(\.evidence))
  }
}

extension NodeProblemFinder {
  /// The index of the node problem that kept an operation from reaching `node`; nil if none fits.
  package static func cause(
    ofLagOn node: NodeID, after operation: Operation, until end: Instant, among all: [NodeProblem]
  ) -> Int? {
    guard let span = operation.span else { return nil }
    let fitting = all.indices.filter { index in
      let problem = all[index]
      let isRaftOnly = problem.kind == .portClosed && !problem.isDataPort
      return problem.kind != .logHole
        && problem.lasts(at: span.to, before: detectionDelayMs, after: 0)
        && problem.began <= end + firstFailure
        && !(isRaftOnly && operation.kind.isRemoval && !operation.persistent)
    }
    return fitting.first { all[$0].nodes.contains(node) }
      ?? fitting.first { all[$0].nodes.contains(span.node) && all[$0].blocksSync }
  }

  /// The index of the node problem that caused a finding, or nil.
  ///
  /// The problem must involve one of the finding's nodes and match its start and end, although effects on an instance
  /// may outlast it. Among several, the one closest to the finding's start wins.
  package static func cause(of finding: Finding, among all: [NodeProblem]) -> Int? {
    if finding.logged?.isFromApplication == true {
      return finding.disposition == .explained
        ? cause(ofApplicationError: finding, among: all) : nil
    }
    guard finding.rule.card.consequence != .none, !all.isEmpty else { return nil }
    // A restart does not explain why a service stays away.
    guard finding.lastTime != .starting else { return nil }
    let nodes = Set(
      finding.affected + [finding.from, finding.to, finding.operated, finding.executed])
    let isOfCluster = finding.rule.card.consequence == .ofCluster
    let possible = all.indices.filter { position in
      guard all[position].mayBegin(finding) else { return false }
      let one = all[position]
      // A group that loses its majority with the nodes that are down has no leader for the others either.
      // Clients that know only that node are lost to all.
      let isLost = finding.variant == .silent && finding.rule == .serviceEmpty
      let isOfGroup = (finding.rule == .raftGroupStuck || isLost) && one.kind == .down
      return (!nodes.isDisjoint(with: one.nodes) || isOfCluster || isOfGroup)
        && (one.kind != .portClosed || one.isDataPort || finding.goesThroughRaft)
    }
    guard finding.rule.card.topic != .nodes || all.contains(where: { $0.mayEnd(finding) }) else {
      return nil
    }
    func distance(_ position: Int) -> Int64 {
      max(0, all[position].began - finding.began, finding.began - all[position].ended)
    }
    return possible.reversed().min { distance($0) < distance($1) }
  }
}

extension Finding {
  /// True if a closed raft port can cause this finding.
  ///
  /// Registrations, heartbeats and pushes use other ports.
  fileprivate var goesThroughRaft: Bool {
    switch rule {
    case .raftElections, .raftGroupStuck, .raftNoLeader, .operationFailed, .splitView, .staleRead:
      true
    default: variant == .raft
    }
  }
}
