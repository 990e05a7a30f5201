/// One thing that really happened to nodes or links: the cause that findings share.
package struct Disturbance: Sendable {
  /// What happened.
  package enum Kind: String, CaseIterable, Sendable {
    /// One node and all others do not reach each other; its logs go on.
    case cutOff = "cut-off"
    /// Two nodes do not reach each other, and a third reaches both, as far as is known.
    case link
    /// Only what goes through one port fails.
    case portClosed = "port-closed"
    /// A node's logs stop and go on without a start.
    case paused
    /// A node's process ended; it is over when the next one is up.
    case down
    /// A node gets hardly any CPU: it answers, but late.
    case slow
    /// A node's logs pause while it works: its disk is full, or a file was lost.
    case logHole = "log-hole"
    /// A node does not fit its peers' lists, or announces an address that none of them knows.
    case misconfigured
  }

  package var kind: Kind
  /// Who stood still, was down, or is what all broken links share; else both ends.
  package var nodes: [NodeID]
  /// Both ends on the reference clock; one that is not over ends with the logs.
  package var began: Instant
  package var ended: Instant
  package var isOver: Bool
  package var verdict: Sureness
  package var evidence: [Citation] = []
  /// Whether it was shut down in order, of a node that was down.
  package var isOrderly = false
  /// Whether a start failed before it came up, of a node that was down.
  package var hadFailed = false
  /// The only node that told of it, of a link or a port: the other one may have stood still.
  package var teller = NodeID.none
  /// The other ends as written, where none of their logs was read.
  package var peers: [String] = []
  /// The port, of one that was closed; 0 for all else.
  package var port = 0
  /// Whether instances are copied through that port; else it is raft's.
  package var isOfData = false
  /// True for a cut that only the other nodes noticed: connections to the node failed while it kept running.
  package var isInboundOnly = false
  /// Whether nodes that do not fit refuse each other's server identity.
  package var isOfIdentity = false
  /// How long a request waited for a slow node, in ms; 0 where none is known that did.
  package var longest: Int64 = 0
  /// The findings that follow from it, by their places.
  package var findings: [Int] = []

  /// Whether it keeps registrations from going from node to node.
  package var partsData: Bool {
    switch kind {
    case .cutOff, .link: true
    case .portClosed: isOfData
    default: false
    }
  }

  /// True if its nodes cannot reliably make or receive changes.
  package var blocksChanges: Bool { kind != .slow && kind != .logHole }

  /// Whether both went on at some moment.
  func overlaps(_ finding: Finding) -> Bool { began <= finding.ended && finding.began <= ended }

  /// Whether it lasted at `moment`, or began or ended within so many ms of it.
  func lasts(at moment: Instant, before: Int64, behind: Int64) -> Bool {
    moment >= began - before && moment <= ended + behind
  }

  /// Whether a finding began while it lasted, as far as the nodes can tell: they notice both its ends late.
  func mayBegin(_ finding: Finding) -> Bool {
    lasts(at: finding.began, before: Disturbances.noticed, behind: Disturbances.settling)
  }

  /// Whether a finding ended with it.
  ///
  /// One that healed may have taken longer: raft waits for its next election.
  func mayEnd(_ finding: Finding) -> Bool {
    let settled = ended + (finding.healed == true ? 2 : 1) * Disturbances.settling
    // A fault that is logged again and again is seen only up to its last line.
    let isSeen = finding.healed == false && finding.rule.card.isRepeated
    let last = (isSeen ? finding.evidence.map(\.at).max() : nil) ?? finding.ended
    return finding.ended >= began - Disturbances.firstFailure && (!isOver || last <= settled)
  }
}

extension Disturbance {
  /// One that lasts as long as a finding, of its nodes and with its lines.
  init(_ kind: Kind, _ finding: Finding) {
    self.init(
      kind: kind, nodes: finding.affected.sorted(), began: finding.began, ended: finding.ended,
      isOver: finding.healed == true, verdict: finding.verdict, evidence: finding.evidence)
  }

  /// One that lasts from the first of these findings to the last.
  init(_ kind: Kind, _ nodes: [NodeID], _ verdict: Sureness, over findings: [Finding]) {
    self.init(
      kind: kind, nodes: nodes.sorted(), began: findings.map(\.began).min() ?? .distantPast,
      ended: findings.map(\.ended).max() ?? .distantPast,
      isOver: findings.allSatisfy { $0.healed == true }, verdict: verdict,
      evidence: findings.flatMap(\.evidence))
  }
}

extension Disturbances {
  /// The index of the node problem that kept an operation from reaching `node`; nil if none fits.
  package static func cause(
    ofLagOn node: NodeID, after operation: Operation, until end: Instant, among all: [Disturbance]
  ) -> Int? {
    guard let span = operation.span else { return nil }
    let fitting = all.indices.filter { index in
      let problem = all[index]
      let isRaftOnly = problem.kind == .portClosed && !problem.isOfData
      return problem.kind != .logHole && problem.lasts(at: span.to, before: noticed, behind: 0)
        && problem.began <= end + firstFailure
        && !(isRaftOnly && operation.kind.isRemoval && !operation.persistent)
    }
    return fitting.first { all[$0].nodes.contains(node) }
      ?? fitting.first { all[$0].nodes.contains(span.node) && all[$0].partsData }
  }

  /// The place of the disturbance that a finding follows from; nil for none.
  ///
  /// It is about one of the finding's nodes, and the finding begins and ends with it. Of several it is the one that lasted when the
  /// finding began, else the nearest. What an instance suffers may outlive its cause.
  package static func cause(of finding: Finding, among all: [Disturbance]) -> Int? {
    guard finding.rule.card.consequence != .none, !all.isEmpty else { return nil }
    // A restart does not explain why a service stays away.
    guard finding.lastTime != .starting else { return nil }
    let nodes = Set(
      finding.affected + [finding.from, finding.to, finding.operated, finding.executed])
    let isOfCluster = finding.rule.card.consequence == .ofCluster
    let possible = all.indices.filter { place in
      let one = all[place]
      // A group that loses its majority with the nodes that are down has no leader for the others either.
      // Clients that know only that node are lost to all.
      let isLost = finding.variant == .silent && finding.rule == .serviceEmpty
      let isOfGroup = (finding.rule == .raftGroupStuck || isLost) && one.kind == .down
      return (!nodes.isDisjoint(with: one.nodes) || isOfCluster || isOfGroup)
        && one.mayBegin(finding)
        && (one.kind != .portClosed || one.isOfData || finding.goesThroughRaft)
    }
    guard finding.rule.card.topic != .nodes || all.contains(where: { $0.mayEnd(finding) }) else {
      return nil
    }
    func distance(_ place: Int) -> Int64 {
      max(0, all[place].began - finding.began, finding.began - all[place].ended)
    }
    return possible.reversed().min { distance($0) < distance($1) }
  }
}

extension Finding {
  /// Whether a closed raft port can bring it about: registrations, heartbeats and pushes go through other ports.
  fileprivate var goesThroughRaft: Bool {
    switch rule {
    case .raftElections, .raftGroupStuck, .raftNoLeader, .operationFailed, .splitView, .staleRead:
      true
    default: variant == .raft
    }
  }
}
