import Analysis
import Primitives

extension ReportSections {
  /// The nodes that listed the instance at any time at which it should not have been listed.
  func wrongListings(of timeline: Report.Timeline) -> [WrongListing] {
    assessment.wrongListings(of: timeline, during: timeline.removalPeriods)
  }

  func wrongListings(after operation: Report.Operation) -> [WrongListing] {
    assessment.wrongListings(after: operation)
  }

  /// True if the node applied a change late because it was paused, during which it gave its old list to nobody.
  func wasDelayedByPause(_ effect: Report.NodeEffect) -> Bool {
    effect.state == .applied
      && fullReport.nodeProblems.contains {
        $0.id == effect.lag?.cause && $0.kind == .paused
      }
  }

  /// The nodes that logged nothing about an offline, but whose state is inferred from the nodes that they were in sync with.
  func inferredNodes(of operation: Report.Operation) -> [InputText] {
    let silent = operation.effects.filter { $0.state == .notEvaluable && $0.lag == nil }
    let applied = operation.effects.filter { $0.state == .applied && $0.lag == nil }
    guard !silent.isEmpty, let moment = applied.compactMap(\.interval?.to).max(),
      let timeline = assessment.removal(by: operation)?.timeline
    else { return [] }
    return timeline.nodes.filter { history in
      silent.contains { $0.node == history.node }
        && history.periods.last { $0.from ?? .min <= moment }?.state == .offline
    }.map(\.node)
  }
}
