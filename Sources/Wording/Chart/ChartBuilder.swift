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
    let hasLanes = !facts.nodeProblems.isEmpty || hasAllLanes && !facts.wrongListings.isEmpty
    guard !timelines.isEmpty || hasLanes, let time = time(of: timelines, covering: moments)
    else { return nil }
    return chart(of: timelines, facts.nodeProblems, in: time, hasAllLanes: hasAllLanes)
  }

  func chart(
    of timelines: [Facts.Timeline], _ problems: [Facts.NodeProblem], in time: ClosedRange<Int64>,
    hasAllLanes: Bool = false
  ) -> TimelineChart {
    let drawn = ChartSelection(timelines.map { ranked($0, in: time) }, maxCount: Self.maxChartRows)
    let nodes = NodeLanes(wording: wording, time: time).lanes(problems, withIdle: hasAllLanes)
    let shown = drawn.shown.map(\.timeline)
    let instances = InstanceTracks(wording: wording, time: time)
    let consumers = ConsumerTracks(wording: wording, time: time)
    var chart = TimelineChart(
      from: time.lowerBound, to: time.upperBound, ticks: clock.ticks(time),
      nodes: nodes.shown + consumers.disconnectionTracks(shown),
      rows: drawn.shown.map { instances.row($0.timeline, alike: $0.alike) }
        + consumers.rowsWithoutInstance(shown),
      language: words.language,
      leftOut: drawn.leftOut + facts.omittedCounts["timelines", default: 0])
    if nodes.leftOut > 0 {
      chart.nodesLeftOut = words(WordingPicture.nodesNotDrawn(count: nodes.leftOut))
    }
    return chart
  }

  /// The chart's time range: from the first to the last change in `window` plus a margin.
  ///
  /// It is limited to the logs, and to what `--since` and `--until` select.
  func time(
    of timelines: [Facts.Timeline], covering others: [Int64] = [],
    within window: ClosedRange<Int64> = Int64.min...Int64.max
  ) -> ClosedRange<Int64>? {
    guard let start = facts.span.from, let last = wording.lastMoment, facts.span.durationMs > 0
    else { return nil }
    let begin = max(start, facts.selectedSpan.lowerBound)
    let end = max(begin + 1, min(last, facts.selectedSpan.upperBound))
    let inWindow = changes(in: timelines).filter(window.contains)
    let moments = (inWindow + others).filter((begin...end).contains)
    guard let first = moments.min(), var until = moments.max() else { return begin...end }
    let isStillWrong = timelines.lazy.flatMap(wronglyListedPeriods).contains { period in
      period.to == nil && !period.begins(after: window.upperBound)
    }
    if isStillWrong { until = end }
    let margin = max(Self.minMarginMs, (until - first) / 15)
    let from = max(begin, first - margin)
    return from...max(from + 1, min(end, until + margin))
  }

  /// The times at which anything that a chart of these instances draws begins or ends.
  private func changes(in timelines: [Facts.Timeline]) -> [Int64] {
    var moments = timelines.flatMap { $0.nodes.flatMap { $0.periods.compactMap(\.from) } }
    for consumer in timelines.flatMap(\.consumers) {
      moments += consumer.drops.compactMap(\.from) + consumer.failedCalls
    }
    let services = Set(timelines.compactMap(\.subject.service))
    for (service, calls) in facts.consumers.flatMap(\.callsWithoutInstance)
    where services.contains(service) {
      moments += calls
    }
    return moments
      + facts.nodeProblems.flatMap { [$0.interval.from, $0.interval.to] }.compactMap(\.self)
  }

  func ranked(_ timeline: Facts.Timeline, in time: ClosedRange<Int64>) -> ChartSelection.Candidate {
    let wrong = wronglyListedPeriods(of: timeline)
    return ChartSelection.Candidate(
      timeline: timeline, wasWrong: wrong.contains { $0.part(in: time) != nil },
      isOpen: wrong.contains { !$0.ends(before: time.upperBound) },
      since: timeline.removalPeriods.compactMap(\.from).min() ?? .max,
      hasFailedCalls: hasFailedCalls(timeline))
  }

  /// True if calls to the instance failed, or calls to its service whose instance is unknown.
  func hasFailedCalls(_ timeline: Facts.Timeline) -> Bool {
    let service = timeline.subject.service ?? ""
    return timeline.consumers.contains { !$0.failedCalls.isEmpty }
      || facts.consumers.contains { $0.callsWithoutInstance[service] != nil }
  }

  /// The periods in which nodes listed the instance wrongly, or the consumers if the question is about them.
  private func wronglyListedPeriods(of timeline: Facts.Timeline) -> [Facts.Interval] {
    let asked = facts.askedConsumers
    let consumers = timeline.consumers.filter { asked.contains($0.name) }
    if consumers.isEmpty { return wording.rows(of: timeline.subject).map(\.period) }
    let withdrawn = timeline.withdrawnPeriods
    return consumers.flatMap { $0.stalePeriods(withdrawn, end: wording.lastMoment) }.map(\.span)
  }
}
