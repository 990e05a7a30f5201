package import Cluster
import Events
import Primitives

extension Finding.Subject {
  /// Creates the subject from an operation's target.
  package init(_ operation: Operation) {
    let isKnown = !operation.service.isNone && operation.kind != .write
    self.init(
      service: operation.service, instance: operation.instance, client: operation.client,
      persistent: isKnown ? operation.persistent : nil)
  }
}

/// Collects the issues left at the end of the logs: instances still listed after an offline or removal, and empty
/// services.
package enum UnresolvedIssues {
  /// Requests this close to the end of the logs may still be propagating, in ms.
  static let settling = Tolerance().split
  /// Age after which a missing service or configuration is assumed to be unneeded, in ms.
  static let longAgo = CivilCalendar.day

  /// The issues from the last requests and from empty services, certain ones first, then by time.
  package static func of(
    _ requests: UnfinishedRequests, _ findings: [Finding], problems: [NodeProblem] = [],
    _ cluster: ClusterState
  ) -> [UnresolvedIssue] {
    func rank(_ one: UnresolvedIssue) -> (Int, Instant, Int) {
      (one.isCertain ? 0 : 1, one.since, one.operation)
    }
    let empty = EmptyServiceIssues(problems: problems, cluster: cluster).all(findings)
    return (requests.open + empty).sorted { rank($0) < rank($1) }
  }
}
