package import Detectors
package import Primitives

/// One cause with all its consequences.
package struct Incident {
  package enum Kind {
    /// Nodes were cut off, paused, slow, down or misconfigured. `nodeProblems` is not empty.
    case nodeProblem
    /// Several instances left at once with their `host`.
    case hostLeft
    /// An operation failed, was late or was undone, and no node problem explains that.
    case operation
    /// Calls to a provider failed, and no node problem explains that.
    case failedCalls
    /// Services lost their last instance.
    case emptyService
    /// A node or an application logged an error, such as a failed start.
    case loggedError
    case other
  }

  package var kind: Kind
  /// The index in `Diagnosis.incidents`; nil for a single occurrence.
  package var rank: Int?
  /// Its position in time among the incidents of the unfiltered report, from 1; nil if that report lacks it.
  package var number: Int?
  /// From the start of the cause to the last consequence that the logs show.
  package var interval = Facts.Interval()
  /// Its time in every output: that of its fault, its wrong listings and its failed calls.
  ///
  /// `interval` also covers the requests that it spoiled and the errors that outlast it.
  package internal(set) var period = Facts.Interval()
  /// See `IncidentBuilder.severity`.
  package internal(set) var severity = Severity.notice
  /// Whether the cause and its consequences have ended; there may still be something to check.
  package var isOver = true
  /// Not empty if only its consequences are seen to end, so that no output may call it over.
  package internal(set) var unprovedRepairs: [Facts.UnprovedRepair] = []
  /// In order of start time.
  package var nodeProblems: [Facts.NodeProblem] = []
  /// The operations that went wrong or led to the findings, the main one first.
  package var operations: [Facts.Operation] = []
  /// Worst first, including failed calls.
  package var findings: [Facts.Finding] = []
  package var unresolvedIssues: [Facts.UnresolvedIssue] = []
  /// In order of start time.
  package var wrongListings: [Facts.WrongListing] = []
  package internal(set) var harm = Harm()
  package internal(set) var drops = Drops()
  /// In the order of `Diagnosis.tasks`.
  package var tasks: [Diagnosis.Task] = []
  /// The affected instances and services, the main one first.
  package var subjects: [Facts.Subject] = []
  /// The number of separate times that the same thing happened.
  package var occurrences = 1
  /// The instances that left, for `Kind.hostLeft`.
  package var departure: HostDeparture?
  /// Set if all its node problems are orderly stops.
  package var maintenance: Maintenance?

  /// The tasks that keep the incident open; asking what a failed click was for, or checking a stray error, does not.
  package var openTasks: [Diagnosis.Task] {
    tasks.filter { task in
      switch task.source {
      case .open(let issue): !issue.isUnnamed
      case .finding(let finding) where kind == .nodeProblem:
        !finding.isUnsettledError && (!finding.isRaftSymptom || task.isCertain)
      case .finding, .nodeProblem: true
      }
    }
  }

  /// The findings that instances or their consumers suffered from.
  package var harmfulFindings: [Facts.Finding] {
    findings.borrowed.filter { $0.severity >= .warning && ($0.isAboutInstance || $0.isAboutCalls) }
  }

  /// The IP of the host that left, for `Kind.hostLeft`.
  package var host: InputText? { departure?.host }

  /// The node problem that says most: one whose reason is known, a critical one, a fault, one that continues, or the longest.
  package var mainProblem: Facts.NodeProblem? {
    guard nodeProblems.count > 1 else { return nodeProblems.first }
    let isCritical = nodeProblems.borrowed.contains { $0.minSeverity == .critical }
    func weight(_ problem: Facts.NodeProblem) -> (Severity, Int64) {
      (problem.minSeverity, problem.interval.end - problem.start)
    }
    return nodeProblems.preferring { isCritical && $0.hasReason(among: findings) }
      .preferring { $0.minSeverity == .critical }
      .preferring { !$0.isPlanned }
      .preferring { !$0.isOver }
      .max { weight($0) < weight($1) }
  }

  /// The finding that best says what went wrong.
  /// - Complexity: O(findings)
  package var mainFinding: Facts.Finding? {
    switch kind {
    case .operation: return findings.borrowed.first(where: isAboutMainOperation)
    case .failedCalls:
      // Every outage ends with a stale cache, so any other cause says more.
      return callFindings.preferring { $0.isOngoing }
        .preferring { $0.calls?.causes.contains { $0 != .balancerCache } == true }.withMostCalls
    case .emptyService:
      return findings.borrowed.filter { $0.isEmptyService }.preferring(\.isOngoing).first
    case .nodeProblem, .hostLeft: return findings.first
    case .loggedError, .other:
      if let malfunction { return malfunction }
      // Errors that accompany another fault are its symptoms.
      func isSymptom(_ finding: Facts.Finding) -> Bool {
        kind != .loggedError && finding.isLoggedError
      }
      if case .finding(let open)? = tasks.first?.source, !isSymptom(open) { return open }
      return widest(of: findings.borrowed.filter { !isSymptom($0) })
    }
  }

  private func isAboutMainOperation(_ finding: Facts.Finding) -> Bool {
    let instance = operations.first?.subject
    guard finding.isAboutOperation, finding.subject.service == instance?.service,
      finding.subject.ip == instance?.ip
    else { return false }
    if let port = finding.subject.port, port != instance?.port { return false }
    return finding.severity >= .warning || !finding.matches(.offlineInherited)
  }

  /// Of the most severe findings, which must come first, the first of the kind that most nodes show.
  private func widest(of findings: [Facts.Finding]) -> Facts.Finding? {
    guard let worst = findings.first, findings.count > 1 else { return findings.first }
    func nodeCount(_ alike: [Facts.Finding]) -> Int { Set(alike.flatMap(\.nodes.affected)).count }
    return findings.prefix { ($0.severity, $0.verdict) == (worst.severity, worst.verdict) }
      .grouped(by: \.kind).max { nodeCount($0) < nodeCount($1) }?.first
  }
}

/// The problems that belong to no incident, because they are a state of the cluster rather than an event.
package struct StandingRisks {
  package var tasks: [Diagnosis.Task] = []
  /// Worst first, including the findings of `tasks`.
  package var findings: [Facts.Finding] = []
}
