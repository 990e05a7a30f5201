import Primitives
import Analysis
import Detectors

// What `--since` and `--until` leave out of a report.
extension FactsBuilder {
  /// A builder for the same report without filters, which numbers the incidents; nil if the filters hide nothing.
  func unfiltered(_ results: [OperationResult], _ assessment: LogAssessment) -> FactsBuilder? {
    guard since != nil || until != nil || !only.isEmpty || !skip.isEmpty else { return nil }
    let showsAll =
      assessment.findings.allSatisfy(isWanted) && pods == nil
      && results.allSatisfy { isInSpan($0) && $0.findings.allSatisfy(isWanted) }
      && assessment.issues.allSatisfy { $0.since <= until ?? .distantFuture }
      && assessment.problems.allSatisfy { isInSpan($0.began, $0.ended) }
    guard !showsAll else { return nil }
    let whole = FactsBuilder(
      clusterState: clusterState, nodeNames: nodeNames.map(\.unredacted), base: facts)
    (whole.retention, whole.context, whole.maxListLength) = (retention, context, maxListLength)
    (whole.memberViews, whole.pods, whole.listsAllCauses) = (memberViews, pods, false)
    return whole
  }

  /// Records the effect of the requested time range on the finished report.
  func applyTimeRange(_ results: [OperationResult], _ assessment: LogAssessment) {
    guard since != nil || until != nil else { return }
    let all = assessment.findings + results.flatMap { assessment.requests.findings(of: $0) }
    let hidden = all.filter { !isInSpan($0.began, $0.ended) }
    // A bound outside the logs is no filter.
    if let since, since.milliseconds <= facts.span.from ?? .min,
      !hidden.contains(where: { $0.ended < since })
    {
      facts.filters.removeAll { $0.option == "--since" }
    }
    if let until, until.milliseconds >= facts.span.to ?? .max,
      !hidden.contains(where: { $0.began > until })
    {
      facts.filters.removeAll { $0.option == "--until" }
    }
    facts.selectedSpan = selectedSpan
    if let until, until.milliseconds < facts.span.to ?? .min { facts.until = until.milliseconds }
  }

  /// The requested range, widened to the whole of each reported problem.
  ///
  /// Logged errors and findings about the logs are not drawn, and often span all of the logs.
  private var selectedSpan: Facts.Interval {
    let intervals =
      facts.findings.filter {
        !$0.isLoggedError && $0.knownRule?.descriptor.topic != .logs
      }
      .map(\.interval)
      + facts.nodeProblems.map(\.interval)
      + facts.unresolvedIssues.map { Facts.Interval(from: $0.since, to: facts.span.to) }
    return Facts.Interval(
      from: since.map { intervals.compactMap(\.from).reduce($0.milliseconds, min) },
      to: until.map { intervals.compactMap(\.to).reduce($0.milliseconds, max) })
  }
}
