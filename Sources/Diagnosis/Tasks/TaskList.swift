import Cluster
import Detectors
import Events
import Primitives

/// Decides what is left to do or to check when the logs end, and in which order.
struct TaskList {
  private typealias Finding = Facts.Finding
  private typealias NodeProblem = Facts.NodeProblem
  private typealias Source = Diagnosis.Task.TaskSource

  private let facts: Facts
  private let scope: Facts.Scope
  /// The findings that may be tasks of their own.
  private let findings: [Finding]
  private let ongoingProblems: [NodeProblem]
  private let drops: [Finding]
  /// The ids of the node problems that block a task or keep instances away.
  private let blocking: Set<String>

  init(_ facts: Facts) {
    self.facts = facts
    scope = facts.scope
    // The unresolved issues decide which empty services are tasks.
    findings = facts.standaloneFindings.filter { $0.mayBeTask && !$0.isStillEmpty }
    ongoingProblems = facts.nodeProblems.filter { !$0.isOver }
    drops = facts.findings.borrowed.filter { $0.isOngoingDrop }
    let dropIDs = Set(drops.map(\.id))
    let dropping = ongoingProblems.filter { !dropIDs.isDisjoint(with: $0.findings) }
    blocking = Set(
      facts.unresolvedIssues.filter(\.isCertain).compactMap(\.cause) + dropping.map(\.id))
  }

  /// How long a transient disruption (lost peers, leader election, reconnects) may last, in ms.
  private static let transientMs = Tolerance.elections

  /// The things to do followed by the things to check, in the order that every output uses.
  /// - Complexity: O(facts.findings)
  var tasks: [Diagnosis.Task] {
    let fault = overridingFault
    return [(true, toDo), (false, toCheck)].flatMap { isCertain, sources in
      let all = sources.map { Diagnosis.Task(isCertain: isCertain, source: $0) }
        .filter { scope.whole?.includes($0) != false }
      return fault.map { all.ledBy($0.id, since: $0.since) } ?? all.joinedByRepair
    }
  }

  private var toDo: [Source] {
    let certain = findings.filter { $0.isLeftToDo && isConfirmed($0) }
    // For a node that cannot start, report the reason instead of advising to start it.
    func isReason(_ finding: Finding) -> Bool {
      ongoingProblems.contains { $0.isExplained(by: finding) }
    }
    let unexplained = ongoingProblems.filter { !certain.contains(where: $0.isExplained) }
    let others = certain.filter { !isReason($0) && !$0.isMalfunction }
    // A blocking problem comes first, however recently it began.
    var sources = unexplained.filter(isBlocking).map(Source.nodeProblem)
    sources += certain.filter(\.isMalfunction).map(Source.finding)
    sources += facts.unresolvedIssues.filter(\.isCertain).map(Source.open)
    sources += certain.filter(isReason).map(Source.finding)
    sources += unexplained.filter { isConfirmed($0) && !isBlocking($0) }.map(Source.nodeProblem)
    sources += others.filter { !$0.isStandingRisk }.map(Source.finding)
    return sources + others.filter(\.isStandingRisk).map(Source.finding)
  }

  private var toCheck: [Source] {
    // Nobody has to start a service that a fault has emptied.
    let emptied = Set(drops.flatMap(\.emptyServices))
    var issues = facts.unresolvedIssues.filter { !$0.isCertain }
    issues.removeAll { $0.kind == .empty && emptied.contains($0.subject.serviceOnly) }
    var unsure = findings.filter {
      $0.severity >= .warning && ($0.dependsOnIntent || !isConfirmed($0))
    }
    var errors = findings.filter(\.isUnsettledError)
    if scope.isApplicationHistory {
      unsure = (unsure + errors).sorted(on: urgency, by: >)
      errors = []
    }
    let problems = ongoingProblems.filter { problem in
      !isConfirmed(problem) && !isBlocking(problem)
        && !findings.contains(where: problem.isExplained)
    }
    return issues.map(Source.open) + unsure.map(Source.finding) + problems.map(Source.nodeProblem)
      + errors.map(Source.finding)
  }

  private func isBlocking(_ problem: NodeProblem) -> Bool { blocking.contains(problem.id) }

  /// The ongoing fault that breaks changes all over the cluster, so that what began with it can wait for its repair.
  private var overridingFault: (id: String, since: Int64)? {
    let malfunctions = facts.findings.borrowed.filter { $0.breaksChanges && $0.isOngoing }
    let problem = ongoingProblems.first { problem in
      problem.kind == .oldMode || malfunctions.contains { problem.findings.contains($0.id) }
    }
    guard let problem else {
      return malfunctions.first.map { ($0.id, $0.start - Tolerance.recovery) }
    }
    let trigger = facts.nodeProblems.first {
      $0.nodes == problem.nodes && $0.end >= problem.start - Tolerance.recovery
    }
    return (problem.id, (trigger ?? problem).start - Tolerance().detection)
  }

  /// The sort key for application errors to check: recent ones first, then severe or frequent ones, then the latest.
  private func urgency(of error: Finding) -> (Int, Int64) {
    let isWeighty = error.severity >= .warning || error.measured[.count] ?? 1 >= 10
    return ((error.isOld ? 0 : 2) + (isWeighty ? 1 : 0), error.interval.end)
  }

  /// True if the logs confirm the finding well enough to make it a definite task.
  private func isConfirmed(_ finding: Finding) -> Bool {
    if let disposition = finding.disposition { return disposition == .toDo }
    if finding.isMalfunction { return true }
    if finding.calls != nil || finding.isFromAnswers { return finding.verdict == .proved }
    guard finding.isAboutInstance else {
      return finding.verdict == .proved && hasLasted(since: finding.interval.from)
    }
    // Access logs show requests, not their effect; only naming-server.log would show that a likely fault is over.
    return switch finding.verdict {
    case .proved: !scope.hasOnlyRequests
    case .likely: scope.writers.contains { $0.logs.contains(LogKind.namingServer.name) }
    default: false
    }
  }

  /// True if the node problem is confirmed to persist, and there is more to do than to look for its cause.
  private func isConfirmed(_ problem: NodeProblem) -> Bool {
    if problem.isPlanned { return false }
    if problem.pod?.isStuck == true { return true }
    if problem.pod != nil, problem.evidence.isEmpty { return false }
    if problem.isFromAnswers { return problem.verdict == .proved || !problem.findings.isEmpty }
    // Raft logs these only while they last, and neither ends by itself.
    if problem.kind == .outsideRaft || problem.kind == .addressChanged { return true }
    return hasLasted(since: problem.interval.from) && !problem.isMild
      && problem.kind != .unidentified
  }

  /// True if a problem began long enough before the logs end that it is not transient.
  ///
  /// A single log needs longer: it may be written only during failures, and then shows no recovery.
  private func hasLasted(since began: Int64?) -> Bool {
    guard let began, let end = scope.span.to else { return true }
    let isAlone = scope.writers.allSatisfy { $0.logs.count < 2 }
    return (scope.shutdown ?? end) - began >= (isAlone ? Facts.minCoverageMs : Self.transientMs)
  }
}

extension Facts {
  /// The minimum time that logs must cover to show that an error at their end persists, in ms.
  package static let minCoverageMs = OwnDuration.minutes(5)

  /// Findings of at least `notice` severity that no node problem or unresolved issue already covers.
  ///
  /// The answer lists these on their own. Failed calls and ignored lists are always among them, since their cause does not
  /// say who was hit.
  /// - Complexity: O(findings)
  package var standaloneFindings: [Finding] {
    func place(_ subject: Subject) -> Subject {
      Subject(service: subject.service, ip: subject.ip, port: subject.port)
    }
    let caused = nodeProblems.consequenceIDs
    let covered = Set(unresolvedIssues.map { place($0.subject) })
    return findings.borrowed.filter { finding in
      if finding.isAboutCalls || finding.isIgnoredList { return true }
      guard finding.severity >= .notice, !finding.isRisk, !caused.contains(finding.id) else {
        return false
      }
      return finding.subject == Subject() || !covered.contains(place(finding.subject))
    }
  }
}
