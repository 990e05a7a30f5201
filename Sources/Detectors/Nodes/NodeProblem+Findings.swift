package import Analysis
package import Primitives

// Relates node problems to findings.
extension NodeProblem {
  /// True if the problem and the finding overlap in time.
  func overlaps(_ finding: Finding) -> Bool { began <= finding.ended && finding.began <= ended }

  /// True if a finding began during the problem, allowing for the delay with which nodes notice its start and end.
  func mayBegin(_ finding: Finding) -> Bool {
    lasts(
      at: finding.began, before: tolerance.detection,
      after: Tolerance.recovery)
  }

  /// True if a finding ended together with the problem.
  ///
  /// A healed finding gets more time, because raft waits for its next election.
  func mayEnd(_ finding: Finding) -> Bool {
    let settled = ended + (finding.healed == true ? 2 : 1) * Tolerance.recovery
    // A fault that is logged again and again is seen only up to its last line.
    let isSeen = finding.healed == false && finding.rule.descriptor.isRepeated
    let last = (isSeen ? finding.evidence.map(\.at).max() : nil) ?? finding.ended
    return finding.ended >= began - tolerance.firstFailure && (!isOver || last <= settled)
  }

  /// True if this node's downtime explains why another node follows no leader.
  ///
  /// With a majority left, the others only need an election. `all` has the problems that may take away further nodes.
  func stopsGroup(_ finding: Finding, among all: [NodeProblem]) -> Bool {
    guard kind == .down else { return false }
    if finding.ended - max(began, finding.began) <= Tolerance.elections { return true }
    let stopped = all.borrowed.filter { $0.isUnresponsive && $0.overlaps(finding) }.flatMap(\.nodes)
    return 2 * Set(stopped).count >= memberCount
  }

  /// Sets the kind from the causes that remain; with several it is `likeliest`, and no more than likely.
  mutating func conclude(_ causes: [NodeCause], likeliest: Kind) {
    guard causes.count == 1 else {
      (kind, verdict, candidates) = (likeliest, min(verdict, .likely), causes)
      return
    }
    switch causes[0] {
    case .restart: kind = .down
    case .pause: kind = .paused
    case .cut: kind = .cutOff
    case .syncPort: (kind, isDataPort) = (.portClosed, true)
    case .raftPort: kind = .portClosed
    case .outsideGroup: kind = .outsideRaft
    case .changedAddress: kind = .addressChanged
    case .memberList: kind = .misconfigured
    }
  }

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
    of lag: OperationEffect.Lag, on node: NodeID, after operation: Operation,
    through channel: Channel, until end: Instant,
    among problems: NodeProblemIndex
  ) -> Int? {
    let all = problems.all
    guard let span = operation.span else { return nil }
    if lag.isHeldTwice { return all.lastIndex { $0.blocksChanges && $0.began <= span.to } }
    let fitting = problems.lasting(at: span.to, after: 0).filter {
      index in
      let problem = all[index]
      return problem.blocks(channel) && problem.began <= end + problem.tolerance.firstFailure
    }
    return fitting.first { all[$0].nodes.contains(node) }
      ?? fitting.first { all[$0].nodes.contains(span.node) && all[$0].blocksSync }
  }

  /// The index of the node problem that caused a finding, or nil.
  ///
  /// The problem must involve one of the finding's nodes and match its start and end, although effects on an instance
  /// may outlast it. Among several, the one closest to the finding's start wins.
  package static func cause(of finding: Finding, among problems: NodeProblemIndex) -> Int? {
    let all = problems.all
    if finding.logged?.isFromApplication == true {
      return finding.disposition == .explained
        ? cause(ofApplicationError: finding, among: all) : nil
    }
    // Errors are triaged without the pods, so the peers' errors about a pod without logs are left.
    if finding.logged?.suppressionConditions.contains(.disturbed) == true,
      finding.severity < .critical,
      let index = all.lastIndex(where: {
        $0.pod != nil && abs(finding.began - $0.began) <= $0.tolerance.detection
          && $0.mayEnd(finding)
      })
    {
      return index
    }
    let near = problems.lasting(
      at: finding.began, after: Tolerance.recovery)
    guard !near.isEmpty, finding.rule.descriptor.consequence != .none else { return nil }
    // A restart does not explain why a service stays away.
    guard finding.lastTime != .starting else { return nil }
    let nodes = finding.affected + [finding.from, finding.to, finding.operated, finding.executed]
    let isOfCluster = finding.rule.descriptor.consequence == .ofCluster
    let possible = near.filter { position in
      let one = all[position]

      // Clients that know only that node are lost to all.
      let isLost = finding.variant == .silent && finding.rule == .serviceEmpty
      let isOfGroup =
        isLost && one.kind == .down
        || finding.rule == .raftGroupStuck && one.stopsGroup(finding, among: all)
      let isOfPod = one.pod?.isAt(finding.key) == true
      return (one.nodes.contains(where: nodes.contains) || isOfPod || isOfCluster || isOfGroup)
        && (!one.isRaftOnly || finding.goesThroughRaft)
    }
    guard
      finding.rule.descriptor.topic != .nodes || near.contains(where: { all[$0].mayEnd(finding) })
        || all.borrowed.contains(where: { $0.mayEnd(finding) })
    else {
      return nil
    }
    func distance(_ position: Int) -> Int64 {
      max(0, all[position].began - finding.began, finding.began - all[position].ended)
    }
    return possible.reversed().min { distance($0) < distance($1) }
  }
}

extension Finding {
  /// True if a fault of raft can cause this finding.
  ///
  /// Registrations, heartbeats and pushes use other ports.
  fileprivate var goesThroughRaft: Bool {
    switch rule {
    case .raftElections, .raftGroupStuck, .raftNoLeader, .raftMemberMissing, .operationFailed:
      true
    default: channel?.group != nil
    }
  }
}
