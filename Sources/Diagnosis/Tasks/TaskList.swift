import Analysis
import Detectors
import Primitives

/// Decides what is left to do or to check when the logs end, and in which order.
struct TaskList {
  private typealias Finding = Facts.Finding
  private typealias NodeProblem = Facts.NodeProblem
  private typealias Task = Diagnosis.Task

  private let facts: Facts
  private let scope: Facts.Scope

  init(_ facts: Facts) {
    self.facts = facts
    scope = facts.scope
  }

  /// How long a transient disruption (lost peers, leader election, reconnects) may last, in ms.
  private static let transientMs = Tolerance.elections

  /// The things to do followed by the things to check, in the order that every output uses.
  /// - Complexity: O(facts.findings)
  var tasks: [Diagnosis.Task] {
    // The unresolved issues decide which empty services are tasks.
    let alone = facts.standaloneFindings.filter { $0.mayBeTask && !$0.isStillEmpty }
    let lasting = facts.nodeProblems.filter { !$0.isOver }
    let certain = alone.filter { $0.isLeftToDo && isConfirmed($0) }
    // For a node that cannot start, report the reason instead of advising to start it.
    func isReason(_ finding: Finding) -> Bool { lasting.contains { $0.isExplained(by: finding) } }
    let unexplained = lasting.filter { one in !certain.contains { one.isExplained(by: $0) } }
    let drops = facts.findings.borrowed.filter { $0.isOngoingDrop }
    let dropping = lasting.filter { one in drops.contains { one.findings.contains($0.id) } }
    // A node problem that blocks a task or keeps instances away comes first, however recently it began.
    let blocking = Set(
      facts.unresolvedIssues.filter(\.isCertain).compactMap(\.cause) + dropping.map(\.id))
    // Nobody has to start a service that a fault has emptied.
    let emptied = Set(drops.flatMap(\.emptyServices))
    let uncertain = facts.unresolvedIssues.filter {
      !$0.isCertain && ($0.kind != .empty || !emptied.contains($0.subject.serviceOnly))
    }
    let toDo: [[Task.TaskSource]] = [
      unexplained.filter { blocking.contains($0.id) }.map { .nodeProblem($0) },
      certain.filter(\.isMalfunction).map { .finding($0) },
      facts.unresolvedIssues.filter(\.isCertain).map { .open($0) },
      certain.filter(isReason).map { .finding($0) },
      unexplained.filter { isConfirmed($0) && !blocking.contains($0.id) }.map { .nodeProblem($0) },
      certain.filter { !isReason($0) && !$0.isMalfunction }.sorted(
        on: { $0.isStandingRisk ? 1 : 0 }, by: <
      ).map {
        .finding($0)
      },
    ]
    var unsure = alone.filter {
      $0.severity >= .warning && ($0.dependsOnIntent || !isConfirmed($0))
    }
    var few = alone.filter(\.isUnsettledError)
    if scope.isApplicationHistory {
      (unsure, few) = ((unsure + few).sorted(on: urgency, by: >), [])
    }
    let toCheck: [[Task.TaskSource]] = [
      uncertain.map { .open($0) },
      unsure.map { .finding($0) },
      lasting.filter { one in
        !isConfirmed(one) && !blocking.contains(one.id) && !alone.contains(where: one.isExplained)
      }.map { .nodeProblem($0) },
      few.map { .finding($0) },
    ]
    let fault = overridingFault
    return [(true, toDo), (false, toCheck)].flatMap { isCertain, sources in
      let all = sources.joined().map { Task(isCertain: isCertain, source: $0) }
      return fault.map { all.ledBy($0.id, since: $0.since) } ?? all.joinedByRepair
    }
  }

  /// The ongoing fault that breaks changes all over the cluster, so that what began with it can wait for its repair.
  private var overridingFault: (id: String, since: Int64)? {
    let malfunctions = facts.findings.borrowed.filter {
      $0.breaksChanges && $0.isOngoing
    }
    guard
      let problem = facts.nodeProblems.first(where: { one in
        !one.isOver
          && (one.kind == .oldMode || malfunctions.contains { one.findings.contains($0.id) })
      })
    else { return malfunctions.first.map { ($0.id, $0.start - Tolerance.recovery) } }
    let trigger = facts.nodeProblems.first {
      $0.nodes == problem.nodes && $0.end >= problem.start - Tolerance.recovery
    }
    return (problem.id, (trigger ?? problem).start - Tolerance().detection)
  }

  /// The sort key for application errors to check: recent ones first, then severe or frequent ones, then the latest.
  private func urgency(of error: Finding) -> (Int, Int64) {
    let isWeighty = error.severity >= .warning || error.measured[.count] ?? 1 >= 10
    return ((error.isOld ? 0 : 2) + (isWeighty ? 1 : 0), error.interval.to ?? 0)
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
    return finding.verdict == .proved
      ? !scope.hasOnlyRequests
      : finding.verdict == .likely
        && scope.writers.contains { $0.logs.contains(LogKind.namingServer.name) }
  }

  /// True if the node problem is confirmed to persist, and there is more to do than to look for its cause.
  private func isConfirmed(_ one: NodeProblem) -> Bool {
    if one.isPlanned { return false }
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
    func place(_ one: Subject) -> Subject {
      Subject(service: one.service, ip: one.ip, port: one.port)
    }
    let caused = nodeProblems.consequenceIDs
    let covered = Set(unresolvedIssues.map { place($0.subject) })
    return findings.borrowed.filter {
      $0.calls != nil || $0.isIgnoredList
        || $0.severity >= .notice && !$0.isRisk && !caused.contains($0.id)
          && ($0.subject == Subject() || !covered.contains(place($0.subject)))
    }
  }

  /// The repeated clicks that may have been meant for one of these instances, unless that has been taken away.
  package func clicks(among retried: [UnresolvedIssue], stillOpenOn instances: Set<Subject>)
    -> [UnresolvedIssue]
  {
    let removed = timelines.filter { $0.removalPeriods.last.map { $0.to == nil } == true }
    let online = instances.filter { one in !removed.contains { $0.subject.isSame(as: one) } }
    return retried.filter { click in
      click.subject.ip == nil
        ? online.contains { $0.serviceOnly == click.subject.serviceOnly }
        : instances.contains(click.subject)
    }
  }
}
