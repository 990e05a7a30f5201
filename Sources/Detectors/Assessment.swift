package import Analysis

/// The conclusions that need all findings at once: the dispositions of errors, the node problems, and what is still wrong.
package struct Assessment {
  package let triage: ErrorTriage
  package let requests: UnfinishedRequests
  package let issues: [UnresolvedIssue]
  /// Sorted by start time.
  package let problems: [NodeProblem]

  /// Assesses the results of operations and the `standing` findings, which belong to no operation.
  package init(_ results: [OperationResult], standing: [Finding], _ clusterState: ClusterState) {
    let findings = standing.borrowed.map { $0.healedIfQuiet(clusterState) }
    problems = NodeProblemFinder.of(findings, at: clusterState.now, clusterState)
    triage = ErrorTriage(
      consume findings, beside: results.flatMap { $0.findings }, problems: problems, clusterState)
    requests = UnfinishedRequests(results, clusterState)
    issues = UnresolvedIssues.of(requests, triage.findings, clusterState)
  }
}
