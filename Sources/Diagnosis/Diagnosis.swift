// The values of a report are made of these modules' types, so whoever imports `Reports` needs them too.
package import Analysis
package import Detectors
import Primitives

extension Facts {
  package typealias Cause = Facts.Cause
  package typealias Consumer = Facts.Consumer
  package typealias FailedCalls = Facts.FailedCalls
  package typealias Finding = Facts.Finding
  package typealias Interval = Facts.Interval
  package typealias MissingInstance = Facts.MissingInstance
  package typealias NodeEffect = Facts.NodeEffect
  package typealias NodeInterval = Facts.NodeInterval
  package typealias NodeProblem = Facts.NodeProblem
  package typealias NodeRoles = Facts.NodeRoles
  package typealias Operation = Facts.Operation
  package typealias OperationCandidate = Facts.OperationCandidate
  package typealias PropagationLag = Facts.PropagationLag
  package typealias Subject = Facts.Subject
  package typealias Task = Diagnosis.Task
  package typealias Timeline = Facts.Timeline
  package typealias UnresolvedIssue = Facts.UnresolvedIssue
  package typealias WrongListing = Facts.WrongListing
  package typealias Severity = Detectors.Severity
  package typealias Verdict = Certainty

  /// The part of the report from which tasks and incidents follow.
  package var assessment: Facts {
    get {
      var made = Facts(scope)
      (made.findings, made.nodeProblems) = (findings, nodeProblems)
      (made.operations, made.unresolvedIssues) = (operations, unresolvedIssues)
      (made.timelines, made.consumers) = (timelines, consumers)
      made.wrongListings = wrongListings
      return made
    }
    set {
      (findings, nodeProblems) = (newValue.findings, newValue.nodeProblems)
      (operations, unresolvedIssues) = (newValue.operations, newValue.unresolvedIssues)
      (timelines, wrongListings) = (newValue.timelines, newValue.wrongListings)
    }
  }

  var scope: Facts.Scope {
    var scope = Facts.Scope()
    (scope.span, scope.shutdown, scope.isRolling) = (span, shutdown, isRolling)
    if let recentSince { (scope.span.from, scope.isRolling) = (recentSince, true) }
    scope.writers = nodes.map { node in
      Facts.Scope.Writer(
        name: node.id, logs: node.logs.map(\.log), begin: node.logs.compactMap(\.span.from).min(),
        isV1: node.version?.value.hasPrefix("1.") == true)
    }
    scope.applications = input.logs == .applications ? nodes.map(\.id) : applications
    scope.isApplicationHistory = input == .history(.applications)
    scope.hasOnlyRequests = input.logs == .requests
    scope.hasAllFindings = omittedCounts["findings"] == nil
    scope.knownIDs = Set(known.flatMap(\.matches))
    (scope.incidentNumbers, scope.until) = (unfilteredNumbers, until)
    return scope
  }

  /// - Complexity: O(findings + operations) without a filter
  package var incidentNumbers: IncidentNumbers {
    unfilteredNumbers ?? IncidentGrouping(assessment).numbers
  }

  /// The things to do followed by the things to check, in the order that every output uses.
  /// - Complexity: O(findings)
  package var tasks: [Task] { assessment.tasks }

  /// Ids of the findings caused by a node problem.
  package var consequenceIDs: Set<String> { nodeProblems.consequenceIDs }
}
