import Primitives
import Analysis
package import Detectors

// What `--since` and `--until` leave out of a report.
extension FactsBuilder {
  /// True if the selection leaves something out, so that only the whole facts can number the incidents.
  package func hidesAnything(of assessment: LogAssessment, results: [OperationResult]) -> Bool {
    guard selection.hasTimeRange || !selection.hasAllRules else { return false }
    guard pods == nil, assessment.findings.allSatisfy(selection.includes),
      assessment.issues.allSatisfy({ selection.includes(beginning: $0.since) }),
      assessment.problems.allSatisfy({ selection.includes(from: $0.began, to: $0.ended) })
    else { return true }
    return !results.allSatisfy { result in
      selection.includes(result.operation, under: retention)
        && result.findings.allSatisfy(selection.includes)
    }
  }

  /// Records the effect of the requested time range on the finished report.
  func applyTimeRange(_ results: [OperationResult], _ assessment: LogAssessment) {
    guard selection.hasTimeRange else { return }

    let all = assessment.findings + results.flatMap { assessment.requests.findings(of: $0) }
    let hidden = all.filter { !selection.includes(from: $0.began, to: $0.ended) }
    // A bound outside the logs is no filter.
    if let since = selection.since, since.milliseconds <= facts.span.from ?? .min,
      !hidden.contains(where: { $0.ended < since })
    {
      facts.filters.removeAll { $0.option == "--since" }
    }
    if let until = selection.until, until.milliseconds >= facts.span.to ?? .max,
      !hidden.contains(where: { $0.began > until })
    {
      facts.filters.removeAll { $0.option == "--until" }
    }
    facts.selectedSpan = selectedSpan
    if let until = selection.until, until.milliseconds < facts.span.to ?? .min {
      facts.until = until.milliseconds
    }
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
      from: selection.since.map { intervals.compactMap(\.from).reduce($0.milliseconds, min) },
      to: selection.until.map { intervals.compactMap(\.to).reduce($0.milliseconds, max) })
  }
}
