package import Cluster
package import Detectors
package import Primitives

extension Facts {
  /// A problem of nodes or network links, with the findings that it caused.
  package struct NodeProblem: Sendable {
    package var id = ""
    /// Nil in a stored report whose kind this release does not know.
    package var kind: Cluster.NodeProblem.Kind?
    /// The node that was paused, down or common to all broken links; otherwise both ends of the link.
    package var nodes: [InputText] = []
    package var interval = Interval()
    /// True if the problem ended before the logs do.
    package var isOver = false
    package internal(set) var verdict = Certainty.possible
    package internal(set) var origin: Origin
    /// True if the node was shut down cleanly, or has left the cluster.
    package var isOrderly = false
    /// True if the node was removed from the members.
    package var hasLeft = false
    /// True for maintenance that has gone as it should.
    package var isPlanned = false
    /// True for a closed port without any sign of recovery.
    package var isPortStillClosed = false
    /// True if the interval spans several pauses.
    package var isIntermittent = false
    package var evidence: [String] = []
    /// Instances missing on some nodes when the logs end; set only for an ongoing problem that blocks replication.
    package var missingInstances: [MissingInstance] = []
    /// Ids of the findings that this problem caused.
    package var findings: [String] = []
    /// The causes that nothing excludes, if there are several.
    package var candidates: [NodeCause] = []
    /// True if answers of the members show the problem, and no log does.
    package var isFromAnswers = false
    /// The severity without any consequence.
    package internal(set) var minSeverity = Severity.notice
    /// Set if the status of a pod shows the problem.
    @Boxed package var pod: PodOutage?
    /// The cause, if only one remains.
    package var cause: NodeCause?
    /// Who reached whom; empty unless the problem is one of the network of three to nine nodes.
    package var reach: [Reach] = []
    /// The number of members when it began.
    package var memberCount = 3
    /// When the fault itself ended, if the nodes needed longer to recover from it.
    package var repairedAt: Int64?
    /// When the node was removed from the members during the problem.
    package var removedAt: Int64?

    /// The state of both channels from one node to another.
    package struct Reach: Sendable {
      package var from: InputText
      package var to: InputText
      package var distro: LinkState
      package var raft: LinkState
    }

    package var start: Int64 { interval.start }
    /// The end so far, if the problem continues.
    package var end: Int64 { interval.to ?? start }

    /// The interval without the recovery.
    package var faultInterval: Interval {
      Interval(from: interval.from, to: repairedAt ?? interval.to)
    }

    /// True if the node was shut down cleanly and started again.
    package var isRestart: Bool { isOrderly && isOver && !hasLeft }

    var isRestartOfSingleServer: Bool { observed?.isRestartOfSingleServer == true }

    /// The channels that the problem blocked, and when.
    package var blockage: Blockage {
      let definition = (cause ?? kind?.usualCause)?.definition ?? .unknown
      let began = interval.from.map(Instant.init) ?? .distantPast
      let ended = interval.to.map(Instant.init) ?? began
      return Blockage(
        definition, began: began, ended: isOver ? ended : nil, memberCount: memberCount)
    }

    /// True for a pause whose reason the logs do not show.
    package var isPlainPause: Bool {
      kind == .paused && candidates.isEmpty && cause != .longCollection
    }

    /// True for a slow node that has hurt nobody so far.
    package var isMild: Bool { kind == .slow && minSeverity < .warning }

    /// - Complexity: O(`findings`) only for a node that is still down or misconfigured
    func hasReason(among findings: [Finding]) -> Bool {
      guard !isOver, kind == .down || kind == .misconfigured else { return false }
      return findings.borrowed.contains(where: isExplained)
    }

    /// True if the finding is the fatal error that keeps the node down, or explains its misconfiguration.
    package func isExplained(by finding: Finding) -> Bool {
      guard !isOver else { return false }
      switch (kind, pod?.cause) {
      case (.misconfigured, _):
        return finding.matches(.clusterMisconfigured) && finding.nodes.affected == nodes
      case (.down, nil), (.down, .exited), (.down, .created):
        guard finding.severity == .critical, finding.isLoggedError,
          let lastLogged = finding.interval.to, let began = interval.from
        else { return false }
        return lastLogged >= began && finding.nodes.affected == nodes
      default: return false
      }
    }
  }

  /// An instance that some nodes do not have.
  package struct MissingInstance: Sendable {
    package var nodes: [InputText] = []
    package var subject = Subject()
  }
}

extension Facts.NodeProblem {
  /// Creates the problem with its cause, certainty and severity, but without id and times.
  init(_ details: Details) {
    let problem = details.problem
    self.init(
      kind: problem.kind, nodes: details.nodes, isOver: problem.isOver, verdict: problem.verdict,
      origin: .observed(details), isOrderly: problem.isOrderly, hasLeft: problem.hasLeft,
      isPlanned: problem.isPlanned, isPortStillClosed: details.isPortStillClosed,
      isIntermittent: problem.isIntermittent, candidates: problem.candidates,
      isFromAnswers: details.isFromAnswers,
      minSeverity: Self.severity(of: problem, isFromAnswers: details.isFromAnswers),
      memberCount: problem.memberCount, repairedAt: problem.repairedAt?.milliseconds)
    if problem.candidates.isEmpty, problem.definition.kind == problem.kind { cause = problem.cause }
  }

  private static func severity(of problem: NodeProblem, isFromAnswers: Bool) -> Severity {
    if let outage = problem.pod, outage.isFault {
      return outage.isRepeated ? .critical : .warning
    }
    if isFromAnswers, problem.isPlanned { return .notice }
    // Answers show no consequence of a fault that stops offlines until somebody tries one.
    if isFromAnswers, problem.kind != .oldMode {
      return problem.isRaftOnly && !problem.sparesOfflines ? .critical : .warning
    }
    // A slow node without a slow request may be healthy.
    if problem.isMild, problem.longest == 0 { return .notice }
    if problem.cause == .longCollection, problem.signs[.runsLate] == true { return .warning }
    return switch problem.definition.urgency {
    case .notice: .notice
    case .warning: .warning
    case .critical: .critical
    }
  }

  /// The node problem as a finding, with the severity of its worst consequence among `all`.
  /// - Complexity: O(`all`)
  package func asFinding(among all: [Facts.Finding]) -> Facts.Finding {
    let caused = Set(findings)
    return Facts.Finding(
      id: id, rule: kind?.rawValue ?? "",
      severity: all.lazy.filter { caused.contains($0.id) }.map(\.severity).reduce(minSeverity, max),
      verdict: verdict, nodes: Facts.NodeRoles(affected: nodes), interval: interval,
      healed: isOver, origin: .nodeProblem(self), evidence: evidence,
      restsOnAnswers: isFromAnswers)
  }
}

extension [Facts.NodeProblem] {
  /// Ids of the findings that the problems caused.
  package var consequenceIDs: Set<String> { Set(flatMap(\.findings)) }

  /// The nodes whose outage can have made a client reconnect at this time, or ended then.
  package func nodesDown(around time: Int64) -> [InputText] {
    filter { $0.kind == .down && $0.blockage.explains([.clients], at: Instant(time)) }
      .flatMap(\.nodes).distinct
  }

  /// True for several problems, sorted by start time, of which each began after the one before had ended.
  package var areInTurn: Bool {
    count > 1 && zip(self, dropFirst()).allSatisfy { $0.end <= $1.start }
  }

  /// The interval that covers all faults, without the recovery from them.
  package var faultInterval: Facts.Interval { Facts.Interval(around: map(\.faultInterval)) }

  /// The interval that covers all problems, which must be sorted by start time.
  package var interval: Facts.Interval {
    Facts.Interval(from: first?.interval.from, to: compactMap(\.interval.to).max())
  }
}

extension PodOutage {
  /// When the container ended or, if none ran, when the outage began.
  package var at: Int64 { stoppedAt ?? began }

  /// True if waiting is unlikely to bring the node back.
  package var isStuck: Bool { isFault && (isRepeated || restartedAt == nil) }
}
