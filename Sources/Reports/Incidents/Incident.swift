import Detectors
import Primitives

/// One cause with all its consequences.
struct Incident {
  enum Kind {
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

  var kind: Kind
  /// The index in `IncidentGrouping.incidents`; nil for a single occurrence.
  var rank: Int?
  /// From the start of the cause to the last consequence that the logs show.
  var interval = Report.Interval()
  /// Whether the cause and its consequences have ended; there may still be something to check.
  var isOver = true
  /// In order of start time.
  var nodeProblems: [Report.NodeProblem] = []
  /// The operations that went wrong or led to the findings, the main one first.
  var operations: [Report.Operation] = []
  /// Worst first, including failed calls.
  var findings: [Report.Finding] = []
  var unresolvedIssues: [Report.UnresolvedIssue] = []
  /// In the order of `Report.tasks`.
  var tasks: [Report.Task] = []
  /// The affected instances and services, the main one first.
  var subjects: [Report.Subject] = []
  /// The number of separate times that the same thing happened.
  var occurrences = 1
  /// The instances that left, for `Kind.hostLeft`.
  var departure: HostDeparture?

  /// The IP of the host that left, for `Kind.hostLeft`.
  var host: InputText? { departure?.host }

  /// The node problem that says most: one whose reason is known, a critical one, one that continues, or the longest.
  var mainProblem: Report.NodeProblem? {
    guard nodeProblems.count > 1 else { return nodeProblems.first }
    let isCritical = nodeProblems.contains { $0.minSeverity == .critical }
    func weight(_ one: Report.NodeProblem) -> (Int, Int, Int, Int, Int64) {
      (
        isCritical && findings.borrowed.contains(where: one.isExplained) ? 1 : 0,
        one.minSeverity == .critical ? 1 : 0, one.isOver ? 0 : 1, one.minSeverity.rank,
        (one.interval.to ?? 0) - (one.interval.from ?? 0)
      )
    }
    return nodeProblems.max { weight($0) < weight($1) }
  }

  /// The main problem, and those in which the same happened to other nodes or at other times.
  var problemsLikeMain: [Report.NodeProblem] {
    guard let main = mainProblem else { return [] }
    return nodeProblems.filter {
      $0.kind == main.kind && $0.isOver == main.isOver && $0.isRestart == main.isRestart
        && $0.sharedTitle == main.sharedTitle
    }
  }

  /// The finding that best says what went wrong.
  /// - Complexity: O(findings)
  var mainFinding: Report.Finding? {
    switch kind {
    case .operation:
      let instance = operations.first?.subject
      return findings.borrowed.first {
        $0.isAboutOperation && $0.subject.service == instance?.service
          && $0.subject.ip == instance?.ip
          && ($0.subject.port == nil || $0.subject.port == instance?.port)
          && ($0.severity >= .warning || !$0.matches(.offlineInherited))
      }
    case .failedCalls:
      // Every outage ends with a stale cache, so any other cause says more.
      func weight(_ one: Report.Finding) -> (Int, Int, Int) {
        let hasCause = one.calls?.causes.contains { $0 != .balancerCache } == true
        return (one.isOngoing ? 1 : 0, hasCause ? 1 : 0, one.calls?.count ?? 0)
      }
      return findings.borrowed.filter { $0.calls != nil }.max { weight($0) < weight($1) }
    case .emptyService: return findings.borrowed.first { $0.isEmptyService }
    case .nodeProblem, .hostLeft: return findings.first
    case .loggedError, .other:
      // Errors that accompany another fault are its symptoms.
      func canLead(_ one: Report.Finding) -> Bool { kind == .loggedError || !one.isLoggedError }
      if case .finding(let open)? = tasks.first?.source, canLead(open) { return open }
      return findings.borrowed.first(where: canLead)
    }
  }
}

/// The problems that belong to no incident, because they are a state of the cluster rather than an event.
struct StandingRisks {
  var tasks: [Report.Task] = []
  /// Worst first, including the findings of `tasks`.
  var findings: [Report.Finding] = []

}
