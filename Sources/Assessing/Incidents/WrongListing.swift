import Analysis
import Detectors
package import Primitives

/// The time for which one node listed an instance that had been taken offline or removed.
///
/// Sentences and the chart's `!` both come from these periods, so they cannot disagree.
package struct WrongListing {
  package var node: InputText
  /// In time order; the last has no end if the node still lists the instance.
  package var periods: [Assessment.Interval]
  /// The total length of the periods, up to the end of the logs.
  package var milliseconds: Int64

  package init(node: InputText, periods: [Assessment.Interval], milliseconds: Int64) {
    (self.node, self.periods, self.milliseconds) = (node, periods, milliseconds)
  }

  package var isOver: Bool { periods.last?.to != nil }
}

extension Assessment.Timeline.NodeHistory {
  /// The parts of `removals` in which the instance was listed for longer than usual; an open one ends at `.max`.
  package func wronglyListedPeriods(_ removals: [Assessment.Interval]) -> [(from: Int64, to: Int64)]
  {
    var merged: [(from: Int64, to: Int64)] = []
    for period in periods where period.state == .shown {
      for removal in removals {
        let from = max(period.from ?? .min, removal.from ?? .min)
        let to = min(period.to ?? .max, removal.to ?? .max)
        guard to > from, to - max(from, 0) > usualDelayMs else { continue }
        // The periods of an offline and a later deregistration overlap.
        if let last = merged.last, from <= last.to, to >= last.from {
          merged[merged.count - 1] = (min(from, last.from), max(to, last.to))
        } else {
          merged.append((from, to))
        }
      }
    }
    return merged
  }
}

extension Assessment {
  /// The end of the logs, or the last moment before the cluster was shut down.
  package var lastMoment: Int64? {
    scope.span.to.map { min($0, scope.shutdown.map { $0 - Tolerance.clientsLeave } ?? $0) }
  }

  /// The nodes that listed the instance between this offline or removal and its next online.
  package func wrongListings(after operation: Operation) -> [WrongListing] {
    removal(by: operation).map { wrongListings(of: $0.timeline, during: [$0.period]) } ?? []
  }

  package func wrongListings(of timeline: Timeline, during removals: [Interval])
    -> [WrongListing]
  {
    guard let end = lastMoment else { return [] }
    return timeline.nodes.compactMap { history in
      let periods = history.wronglyListedPeriods(removals).filter { $0.from < end }
      guard !periods.isEmpty else { return nil }
      return WrongListing(
        node: history.node,
        periods: periods.map { Interval(from: $0.from, to: $0.to > end ? nil : $0.to) },
        milliseconds: periods.reduce(0) { $0 + min($1.to, end) - max($1.from, 0) })
    }
  }

  /// The timeline of the operation's instance, and the removal period that the operation began.
  package func removal(by operation: Operation) -> (timeline: Timeline, period: Interval)? {
    let request = Interval(
      around: [operation.requestedAt, operation.executedAt].compactMap { $0?.interval })
    guard let from = request.from, let to = request.to, from <= to else { return nil }
    let onHost = timelines.borrowed.filter { $0.subject.ip == operation.subject.ip }
    for timeline in onHost where timeline.subject.isSame(as: operation.subject) {
      let period = timeline.removalPeriods.first { (from...to).contains($0.from ?? .min) }
      if let period { return (timeline, period) }
    }
    return nil
  }
}
