import Analysis
import Detectors
package import Primitives

/// Decides what is left to do, and which troubles are one incident, how severe it is, what caused it and when it ends.
///
/// `LogAssessment` is its first step, while findings still refer to the cluster state. From then on they have names, so
/// the answers of the members, pasted lists and stored reports are assessed in the same way. Texts are only passed on.
package struct Facts: Sendable {
  /// What the input covers, which limits the conclusions.
  package struct Scope: Sendable {
    /// A server or, if there is none, an application.
    package struct Writer: Sendable {
      package var name: InputText
      package var logs: [String]
      /// The time of its first line.
      package var begin: Int64?
      package var isV1: Bool

      package init(name: InputText, logs: [String], begin: Int64? = nil, isV1: Bool) {
        (self.name, self.logs, self.begin) = (name, logs, begin)
        self.isV1 = isV1
      }
    }

    package var writers: [Writer] = []
    package var applications: [InputText] = []
    package var span = Interval()
    /// The time at which the whole cluster was shut down.
    package var shutdown: Int64?
    /// The end of the time range that the user has selected.
    package var until: Int64?
    /// True if a live run has dropped what was over before `span`.
    package var isRolling = false
    /// True for logs of applications alone that are more than an excerpt.
    package var isApplicationHistory = false
    /// True for access logs alone, which show requests but not their effects.
    package var hasOnlyRequests = false
    /// False if the list of findings was truncated.
    package var hasAllFindings = true
    /// The problems that the user has acknowledged, whose past consequences are no incident.
    package var knownIDs: Set<String> = []
    /// Set once a filter has removed something.
    package var incidentNumbers: IncidentNumbers?

    package init() {}

    /// Whether nodes copy each other's clients, as they do from 2.0 on.
    var keepsDeadCopies: Bool { writers.count > 1 && !writers.contains(where: \.isV1) }
  }

  package let scope: Scope
  package var findings: [Finding] = []
  /// In order of start time.
  package var nodeProblems: [NodeProblem] = []
  package var operations: [Operation] = []
  package var unresolvedIssues: [UnresolvedIssue] = []
  package var timelines: [Timeline] = []
  /// In order of start time.
  package var wrongListings: [WrongListing] = []
  package var consumers: [Consumer] = []

  package init(_ scope: Scope) { self.scope = scope }

  /// The index in `findings` of each finding that a node problem caused.
  /// - Complexity: O(findings)
  package var consequenceIndices: [String: Int] {
    let ids = nodeProblems.consequenceIDs
    let indices = findings.indices.filter { ids.contains(findings[$0].id) }
    return Dictionary(firstOf: indices.map { (findings[$0].id, $0) })
  }
}
