import Primitives

/// Builds the chart of instance visibility over time.
package struct ChartBuilder: SectionBuilder {
  /// The least time that a chart shows on each side of its events, in ms.
  private static let minMarginMs = OwnDuration.seconds(10)
  /// The maximum number of instances in a chart.
  package static let maxChartRows = 12
  /// The maximum number of nodes with a track each; above it, similar nodes share a track.
  static let maxSeparateNodes = 5

  package let wording: Wording

  package init(wording: Wording) { self.wording = wording }

  /// The chart of these instances and all node problems, or nil if there is nothing to draw.
  ///
  /// Its time axis also covers `moments`.
  package func chart(
    of timelines: [Facts.Timeline], covering moments: [Int64] = [], hasAllLanes: Bool = false
  ) -> TimelineChart? {
    guard
      !timelines.isEmpty || !facts.nodeProblems.isEmpty
        || hasAllLanes && !facts.wrongListings.isEmpty
    else { return nil }
    return time(of: timelines, covering: moments).map {
      chart(of: timelines, facts.nodeProblems, in: $0, hasAllLanes: hasAllLanes)
    }
  }

  func chart(
    of timelines: [Facts.Timeline], _ problems: [Facts.NodeProblem], in time: ClosedRange<Int64>,
    hasAllLanes: Bool = false
  ) -> TimelineChart {
    let drawn = ChartSelection(
      timelines.map { ranked($0, in: time) }, maxCount: Self.maxChartRows)
    let nodes = NodeLanes(wording).lanes(problems, in: time, withIdle: hasAllLanes)
    let shown = drawn.shown.map(\.timeline)
    return TimelineChart(
      from: time.lowerBound, to: time.upperBound, ticks: clock.ticks(time),
      nodes: nodes.shown + ConsumerTracks(wording).disconnectionTracks(shown, in: time),
      rows: drawn.shown.map { InstanceTracks(wording).row($0.timeline, alike: $0.alike, in: time) }
        + ConsumerTracks(wording).rowsWithoutInstance(shown, in: time), language: words.language,
      leftOut: drawn.leftOut + (facts.omittedCounts["timelines"] ?? 0),
      nodesLeftOut: nodes.leftOut > 0
        ? words(WordingPicture.nodesNotDrawn(count: nodes.leftOut)) : RichText())
  }

  /// The chart's time range: from the first to the last change in `window` plus a margin.
  ///
  /// It is limited to the logs, and to what `--since` and `--until` select.
  func time(
    of timelines: [Facts.Timeline], covering others: [Int64] = [],
    within window: ClosedRange<Int64> = Int64.min...Int64.max
  ) -> ClosedRange<Int64>? {
    guard let start = facts.span.from, let last = wording.lastMoment,
      start < facts.span.to ?? start
    else { return nil }
    let begin = max(start, facts.selectedSpan.from ?? .min)
    let end = max(begin + 1, min(last, facts.selectedSpan.to ?? .max))
    var moments = timelines.flatMap { $0.nodes.flatMap { $0.periods.compactMap(\.from) } }
    for consumer in timelines.flatMap(\.consumers) {
      moments += consumer.drops.compactMap(\.from) + consumer.failedCalls
    }
    let services = Set(timelines.compactMap(\.subject.service))
    for (service, calls) in facts.consumers.flatMap(\.callsWithoutInstance)
    where services.contains(service) {
      moments += calls
    }
    moments += facts.nodeProblems.flatMap { [$0.interval.from, $0.interval.to] }.compactMap { $0 }
    moments = (moments.filter(window.contains) + others).filter { $0 >= begin && $0 <= end }
    guard var first = moments.min(), var until = moments.max() else { return begin...end }
    let isOpen = timelines.contains {
      wronglyListedPeriods(of: $0).contains { $0.to == .max && $0.from <= window.upperBound }
    }
    if isOpen { until = end }
    let margin = max(Self.minMarginMs, (until - first) / 15)
    first = max(begin, first - margin)
    until = min(end, until + margin)
    return first...max(first + 1, until)
  }

  func ranked(_ timeline: Facts.Timeline, in time: ClosedRange<Int64>)
    -> ChartSelection.RankedTimeline
  {
    let wrong = wronglyListedPeriods(of: timeline)
    return ChartSelection.RankedTimeline(
      timeline: timeline,
      wrong: wrong.reduce(0) {
        $0 + max(0, min($1.to, time.upperBound) - max($1.from, time.lowerBound))
      },
      isOpen: wrong.contains { $0.to >= time.upperBound },
      since: timeline.removalPeriods.compactMap(\.from).min() ?? .max,
      hasFailedCalls: hasFailedCalls(timeline))
  }

  /// True if calls to the instance failed, or calls to its service whose instance is unknown.
  func hasFailedCalls(_ timeline: Facts.Timeline) -> Bool {
    timeline.consumers.contains { !$0.failedCalls.isEmpty }
      || facts.consumers.contains {
        $0.callsWithoutInstance[timeline.subject.service ?? ""] != nil
      }
  }

  /// The periods in which nodes listed the instance wrongly, or the consumers if the question is about them.
  private func wronglyListedPeriods(of timeline: Facts.Timeline) -> [(from: Int64, to: Int64)] {
    let asked = facts.askedConsumers
    let consumers = timeline.consumers.filter { asked.contains($0.name) }
    guard !consumers.isEmpty else {
      return wording.rows(of: timeline.subject).map { ($0.from, $0.period.to ?? .max) }
    }
    let withdrawn = timeline.withdrawnPeriods
    return consumers.flatMap { $0.stalePeriods(withdrawn, end: wording.lastMoment) }.map {
      ($0.from, $0.to ?? .max)
    }
  }
}
