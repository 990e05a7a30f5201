/// One cause with all its consequences; the outputs call it an incident.
///
/// `Report.Incident` is narrower: it groups only findings that are close in time.
struct Episode {
  enum Kind {
    /// Nodes were cut off, paused, slow, down or misconfigured. `nodeProblems` is not empty.
    case nodeProblem
    /// Instances of several services left at once with their `host`.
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
  /// The IP of the host that left, for `Kind.hostLeft`.
  var host: String?
}

/// The problems that belong to no episode, because they are a state of the cluster rather than an event.
struct StandingRisks {
  var tasks: [Report.Task] = []
  /// Worst first, including the findings of `tasks`.
  var findings: [Report.Finding] = []

  var isEmpty: Bool { tasks.isEmpty && findings.isEmpty }
}
