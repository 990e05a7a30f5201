package import Analysis
package import Detectors
package import Primitives

extension Report {
  /// A problem of nodes or network links, with the findings that it caused.
  package struct NodeProblem: Sendable {
    package var id = ""
    /// Nil in a stored report whose kind this release does not know.
    package var kind: Analysis.NodeProblem.Kind?
    /// The node that was paused, down or common to all broken links; otherwise both ends of the link.
    package var nodes: [InputText] = []
    package var interval = Interval()
    /// True if the problem ended before the logs do.
    package var isOver = false
    package var verdict = Verdict.possible
    package var title = Message()
    package var text = Message()
    package var advice: [Message] = []
    /// The choice of texts, and the port that they name; not part of the JSON report.
    var wording: (texts: WordingNodeProblem, port: Int)?
    /// True if the node was shut down cleanly and started again; not part of the JSON report.
    package var isRestart = false
    /// True for a closed port without any sign of recovery; not part of the JSON report.
    package var isPortStillClosed = false
    /// True if the interval spans several pauses; not part of the JSON report.
    package var isIntermittent = false
    package var evidence: [String] = []
    /// Instances missing on some nodes when the logs end; set only for an ongoing problem that blocks replication.
    package var missingInstances: [MissingInstance] = []
    /// Ids of the findings that this problem caused.
    package var findings: [String] = []
    /// The causes that nothing excludes, if there are several.
    package var candidates: [NodeCause] = []
    /// A shell command that repairs the problem; the JSON report has it under `tasks`.
    package var command: InputText?
    /// True if answers of the members show the problem, and no log does; not part of the JSON report.
    package var isFromAnswers = false
    /// The severity without any consequence; not part of the JSON report.
    package var minSeverity = Severity.notice
    /// Set if the status of a pod shows the problem; not part of the JSON report.
    var pod: PodEvent?
    /// The cause, if only one remains.
    package var cause: NodeCause?
    /// Who reached whom; empty unless the problem is one of the network of three to nine nodes.
    package var reach: [Reach] = []
    /// The number of members when it began; not part of the JSON report.
    var memberCount = 3

    /// The state of both channels from one node to another.
    package struct Reach: Sendable {
      var from: InputText
      var to: InputText
      var distro: LinkState
      var raft: LinkState
    }

    /// The channels that the problem blocked, and when.
    var blockage: Blockage {
      let began = interval.from.map(Instant.init) ?? .distantPast
      return Blockage(
        (cause ?? kind?.usualCause)?.definition ?? .unknown, began: began,
        ended: isOver ? interval.to.map(Instant.init) ?? began : nil, memberCount: memberCount)
    }

    /// True for a pause whose reason the logs do not show.
    var isPlainPause: Bool { kind == .paused && candidates.isEmpty && cause != .longCollection }

    /// True if the title says "probably" itself, so that a sentence around it needs no word of doubt.
    var isHedged: Bool { wording?.texts == .cpu }

    /// True for a slow node that has hurt nobody so far.
    var isMild: Bool { kind == .slow && minSeverity < .warning }

    struct PodEvent: Sendable {
      var cause: PodOutage.Cause
      var at: Int64
      var event: Message
      /// True if waiting is unlikely to bring the node back.
      var isStuck: Bool
    }

    /// The title and advice for `count` nodes that had this problem; empty if it has none.
    func texts(forNodes count: Int) -> ProblemTexts {
      if let cause = pod?.cause {
        let title: WordingPod =
          switch cause {
          case .created: .manyReplaced(count: count)
          case .outOfMemory: .manyOutOfMemory(count: count)
          case .exited: .manyExited(count: count)
          case .evicted: .manyEvicted(count: count)
          case .unschedulable, .initializing, .initFailed, .waiting: .manyWaiting(count: count)
          }
        return ProblemTexts(title: title.message, advice: advice)
      }
      return wording.map { $0.texts.textsForMany(count: count, port: $0.port) } ?? ProblemTexts()
    }

    /// A key that is equal for problems that one title can describe, and empty if there is no such title.
    var sharedTitle: Message { texts(forNodes: 0).title }

    /// True if the finding is the fatal error that keeps the node down, or explains its misconfiguration.
    package func isExplained(by finding: Finding) -> Bool {
      if kind == .misconfigured, finding.matches(.clusterMisconfigured) {
        return !isOver && finding.nodes.affected == nodes
      }
      guard pod == nil || pod?.cause == .exited || pod?.cause == .created else { return false }
      return kind == .down && !isOver && finding.severity == .critical && finding.isLoggedError
        && finding.nodes.affected == nodes
        && finding.interval.to ?? .min >= interval.from ?? .max
    }
  }

  /// An instance that some nodes do not have.
  package struct MissingInstance: Sendable {
    package var nodes: [InputText] = []
    package var subject = Subject()
  }

  /// Something that is left to do, or to be checked, when the logs end.
  package struct UnresolvedIssue: Sendable {
    package var kind = Detectors.UnresolvedIssue.Kind.stillShown
    package var reason = Detectors.UnresolvedIssue.Reason.unknown
    /// True if action is definitely needed, false if that depends on the operator's intent.
    package var isCertain = false
    /// No surer than the identification of its instance.
    package var verdict = Verdict.proved
    package var subject = Subject()
    /// The nodes that still list the instance, or that have no instance of the service.
    package var nodes: [InputText] = []
    /// The time at which the issue began, in ms since the epoch.
    package var since: Int64?
    /// Id of the unresolved operation, if any.
    package var operation: String?
    /// Id of the node problem that must be fixed first.
    package var cause: String?
    package var text = Message()
    package var advice: [Message] = []
    /// A shell command that fixes the issue, or nil if no single request does.
    package var command: InputText?
    package var evidence: [String] = []

    /// True for a failed console action whose instance no log line names.
    var isUnnamed: Bool { reason == .unnamed }
    /// True if some nodes have not applied a successful operation, or may not have.
    var isLag: Bool { reason == .neverArrived }
  }

  /// Ids of the findings caused by a node problem.
  /// - Complexity: O(these findings)
  package var consequenceIDs: Set<String> { Set(nodeProblems.flatMap(\.findings)) }

  /// The index in `findings` of each of `consequenceIDs`.
  /// - Complexity: O(findings)
  var consequenceIndices: [String: Int] {
    let ids = consequenceIDs
    let indices = findings.indices.filter { ids.contains(findings[$0].id) }
    return Dictionary(firstOf: indices.map { (findings[$0].id, $0) })
  }
}

// Conversions for consumers that handle only findings.
extension Report.NodeProblem {
  /// The node problem as a finding, with the severity of its worst consequence.
  /// - Complexity: O(findings of `report`)
  package func asFinding(of report: Report) -> Report.Finding {
    let caused = Set(findings)
    return Report.Finding(
      id: id, rule: kind?.rawValue ?? "",
      severity: report.findings.lazy.filter { caused.contains($0.id) }.map(\.severity)
        .reduce(minSeverity, max), verdict: verdict, nodes: Report.NodeRoles(affected: nodes),
      interval: interval,
      healed: isOver, title: title, text: text, advice: advice, evidence: evidence,
      restsOnAnswers: isFromAnswers)
  }
}

extension Report.UnresolvedIssue {
  /// The issue as an ongoing finding; it is only a notice if it depends on the operator's intent.
  var asFinding: Report.Finding {
    // A script must not take a node that may be lagging for an all-clear.
    Report.Finding(
      id: operation ?? "", rule: kind.rawValue,
      severity: isCertain ? .critical : isLag ? .warning : .notice, verdict: verdict,
      subject: subject, nodes: Report.NodeRoles(affected: nodes),
      interval: Report.Interval(from: since), healed: false, title: text, advice: advice,
      evidence: evidence)
  }
}

// Properties from the rule's descriptor. A rule unknown to this release gets neutral defaults.
extension Report.Finding {
  /// Nil for a rule of a later release, and for a node problem or issue as a finding.
  var knownRule: Rule? { Rule(rawValue: rule) }
  private var descriptor: RuleDescriptor? { knownRule?.descriptor }

  /// A grouping key shared by findings that differ only in their instance or node.
  var kind: String { "\(rule) \(variant) \(reason)" }

  /// Compares `kind` without building it.
  func isSameKind(as other: Self) -> Bool {
    rule == other.rule && variant == other.variant && reason == other.reason
  }

  /// The sort rank among findings of equal severity; topics that readers ask about first are lowest.
  var topic: Int { descriptor?.topic.rawValue ?? 0 }

  /// The channels whose blockage can bring about the finding; any, for a node problem or issue as a finding.
  var needs: [NodeChannel] { isRaftSymptom ? [.raft] : descriptor?.needs ?? NodeChannel.allCases }

  /// True for a permanent limitation of the Nacos version, as opposed to the result of a request.
  var isStanding: Bool { descriptor?.isStanding ?? false }

  /// True if the problem is still ongoing when the logs end.
  package var isOngoing: Bool {
    healed.map { !$0 } ?? (isStanding || descriptor?.topic == .nodes || descriptor?.topic == .logs)
  }

  /// True if the finding is a fault only when the operator did not intend it.
  package var dependsOnIntent: Bool { descriptor?.dependsOnIntent ?? false }

  /// True if the finding is only about the logs themselves, not about the cluster.
  package var isAboutLogs: Bool { descriptor?.topic == .logs && variant.isEmpty }

  /// True if the finding affects a specific instance or service, rather than a node or its logs.
  package var isAboutInstance: Bool {
    switch descriptor?.topic {
    case .instance, .spread, .view: subject != Report.Subject()
    case .nodes, .logs, nil: false
    }
  }

  /// True if the finding can explain why a change was late, lost or undone on a node.
  package var isReason: Bool { descriptor?.role == .reason }

  /// True if a fault of a node can be the cause of this finding.
  package var mayHaveReason: Bool { descriptor?.role == .outcome }

  /// True for an ongoing fault that needs action regardless of the operator's intent.
  package var isLeftToDo: Bool { severity >= .warning && mayBeTask && !dependsOnIntent }

  /// True for a logged error that is to do or to check, and for any other finding that is ongoing.
  fileprivate var mayBeTask: Bool { disposition?.isTask ?? isOngoing }

  /// True if the finding reports an error line from a log.
  package var isLoggedError: Bool { matches(.loggedError) }

  /// True if the finding reports consumers that ignored an empty list.
  package var isIgnoredList: Bool { matches(.emptyListIgnored) }

  /// True if a line states the finding outright, so that it needs no history of the cluster.
  package var isStatedByLog: Bool { isLoggedError || isIgnoredList }
  /// True if the finding reports a service that lost all its instances.
  var isEmptyService: Bool { matches(.serviceEmpty) }

  /// True if the finding covers several periods in which a service had no instance.
  var wasEmptyAgain: Bool { isEmptyService && measured[.count] ?? 1 > 1 }

  /// True if the finding reports a service that still has no instance when the logs end.
  var isStillEmpty: Bool { isEmptyService && isOngoing }

  /// True for an error with a known reason that was logged many times or keeps recurring.
  var isFrequent: Bool { !reason.isEmpty && measured[.count] ?? 0 >= (isOngoing ? 3 : 10) }

  /// True for an error that is neither suppressed nor resolved, but has too few lines to count as a fault.
  package var isUnsettledError: Bool { disposition == .toCheck && severity == .notice }
}

extension Report {
  /// Findings of at least `notice` severity that no node problem or unresolved issue already covers.
  ///
  /// The answer lists these on their own. Failed calls and ignored lists are always among them, since their cause does not
  /// say who was hit.
  /// - Complexity: O(findings)
  package var standaloneFindings: [Finding] {
    func place(_ one: Subject) -> Subject {
      Subject(service: one.service, ip: one.ip, port: one.port)
    }
    let caused = consequenceIDs
    let covered = Set(unresolvedIssues.map { place($0.subject) })
    return findings.borrowed.filter {
      $0.calls != nil || $0.isIgnoredList
        || $0.severity >= .notice && !$0.isRisk && !caused.contains($0.id)
          && ($0.subject == Subject() || !covered.contains(place($0.subject)))
    }
  }

  /// One thing that is left to do, or to check, when the logs end.
  package struct Task: Sendable {
    /// The part of the report that a task is derived from.
    package enum TaskSource: Sendable {
      case open(UnresolvedIssue)
      case nodeProblem(NodeProblem)
      case finding(Finding)
    }

    /// True if action is definitely needed, false if the user only has to check.
    package var isCertain: Bool
    package var source: TaskSource

    /// A key shared by tasks that differ only in their instance or node.
    enum Group: Hashable {
      case operation(String?)
      case issue(Detectors.UnresolvedIssue.Reason, nodes: [InputText], advice: [Message])
      case nodeProblem
      case finding(kind: String)
    }

    var group: Group {
      switch source {
      case .open(let one) where one.isUnnamed: .operation(one.operation)
      case .open(let one): .issue(one.reason, nodes: one.nodes, advice: one.advice)
      case .nodeProblem: .nodeProblem
      case .finding(let one): .finding(kind: one.kind)
      }
    }

    /// A shell command that fixes the problem, or nil if no single request does.
    package var command: InputText? {
      switch source {
      case .open(let one): one.command
      case .finding(let one): one.command
      case .nodeProblem(let one): one.command
      }
    }

    /// The severity of the task's finding, and at least a warning if the task is certain.
    func severity(in report: Report) -> Severity {
      max(asFinding(of: report).severity, isCertain ? .warning : .info)
    }

    /// The task's text, subject, time and evidence as a finding.
    package func asFinding(of report: Report) -> Finding {
      switch source {
      case .open(let one): one.asFinding
      case .nodeProblem(let one): one.asFinding(of: report)
      case .finding(let one): one
      }
    }
  }

  /// The minimum time that logs must cover to show that an error at their end persists, in ms.
  package static let minCoverageMs = OwnDuration.minutes(5)
  /// How long a transient disruption (lost peers, leader election, reconnects) may last, in ms.
  private static let transientMs = Tolerance.elections

  /// The things to do followed by the things to check, in the order that every output uses.
  /// - Complexity: O(findings)
  package var tasks: [Task] {
    // The unresolved issues decide which empty services are tasks.
    let alone = standaloneFindings.filter { $0.mayBeTask && !$0.isStillEmpty }
    let lasting = nodeProblems.filter { !$0.isOver }
    let certain = alone.filter { $0.isLeftToDo && isConfirmed($0) }
    // For a node that cannot start, report the reason instead of advising to start it.
    func isReason(_ finding: Finding) -> Bool { lasting.contains { $0.isExplained(by: finding) } }
    let unexplained = lasting.filter { one in !certain.contains { one.isExplained(by: $0) } }
    // A node problem that blocks a task comes before it, however recently it began.
    let blocking = Set(unresolvedIssues.filter(\.isCertain).compactMap(\.cause))
    let toDo: [[Task.TaskSource]] = [
      unexplained.filter { blocking.contains($0.id) }.map { .nodeProblem($0) },
      unresolvedIssues.filter(\.isCertain).map { .open($0) },
      certain.filter(isReason).map { .finding($0) },
      unexplained.filter { isConfirmed($0) && !blocking.contains($0.id) }.map { .nodeProblem($0) },
      certain.filter { !isReason($0) }.map { .finding($0) },
    ]
    var unsure = alone.filter {
      $0.severity >= .warning && ($0.dependsOnIntent || !isConfirmed($0))
    }
    var few = alone.filter(\.isUnsettledError)
    if input == .history(.applications) {
      (unsure, few) = ((unsure + few).sorted(on: urgency, by: >), [])
    }
    let toCheck: [[Task.TaskSource]] = [
      unresolvedIssues.filter { !$0.isCertain }.map { .open($0) },
      unsure.map { .finding($0) },
      lasting.filter { one in
        !isConfirmed(one) && !blocking.contains(one.id) && !alone.contains(where: one.isExplained)
      }.map { .nodeProblem($0) },
      few.map { .finding($0) },
    ]
    return [(true, toDo), (false, toCheck)].flatMap { isCertain, sources in
      sources.joined().map { Task(isCertain: isCertain, source: $0) }.grouped(by: \.group).joined()
    }
  }

  /// The sort key for application errors to check: recent ones first, then severe or frequent ones, then the latest.
  private func urgency(of error: Finding) -> (Int, Int64) {
    let isWeighty = error.severity >= .warning || error.measured[.count] ?? 1 >= 10
    return ((error.isOld ? 0 : 2) + (isWeighty ? 1 : 0), error.interval.to ?? 0)
  }

  /// The highest severity overall and among the tasks only, for `--fail-on`; nil if there is none.
  ///
  /// A task that is certain counts at least as a warning.
  package var severities: (all: Severity?, open: Severity?) {
    let tasks = tasks
    let certain = tasks.filter(\.isCertain).map { $0.severity(in: self) }
    let all =
      findings.filter { !$0.isRisk }.map(\.severity) + certain
      + nodeProblems.filter { $0.pod != nil || $0.minSeverity >= .warning }.map(\.minSeverity)
      + unresolvedIssues.filter(\.isLag).map(\.asFinding.severity)
    return (all.max(), tasks.map { $0.severity(in: self) }.max())
  }

  /// True if the logs confirm the finding well enough to make it a definite task.
  private func isConfirmed(_ finding: Finding) -> Bool {
    if let disposition = finding.disposition { return disposition == .toDo }
    if finding.calls != nil || finding.isFromAnswers { return finding.verdict == .proved }
    guard finding.isAboutInstance else {
      return finding.verdict == .proved && hasLasted(since: finding.interval.from)
    }
    // Access logs show requests, not their effect; only naming-server.log would show that a likely fault is over.
    return finding.verdict == .proved
      ? input.logs != .requests
      : finding.verdict == .likely
        && nodes.flatMap(\.logs).contains { $0.log == LogKind.namingServer.name }
  }

  /// True if the node problem is confirmed to persist, and there is more to do than to look for its cause.
  private func isConfirmed(_ one: NodeProblem) -> Bool {
    if one.pod?.isStuck == true { return true }
    if one.pod != nil, one.evidence.isEmpty { return false }
    if one.isFromAnswers { return one.verdict == .proved || !one.findings.isEmpty }
    // Raft logs these only while they last, and neither ends by itself.
    if one.kind == .outsideRaft || one.kind == .addressChanged { return true }
    return hasLasted(since: one.interval.from) && !one.isMild && one.kind != .unidentified
  }

  /// True if a problem began long enough before the logs end that it is not transient.
  ///
  /// A single log needs longer: it may be written only during failures, and then shows no recovery.
  private func hasLasted(since began: Int64?) -> Bool {
    guard let began, let end = span.to else { return true }
    let isAlone = nodes.allSatisfy { $0.logs.count < 2 }
    return (shutdown ?? end) - began >= (isAlone ? Report.minCoverageMs : Report.transientMs)
  }
}
