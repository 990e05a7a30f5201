import Primitives

/// Builds the chart of instance visibility over time.
extension Wording {
  /// The least time that a chart shows on each side of its events, in ms.
  private static let minMarginMs = OwnDuration.seconds(10)
  /// The maximum number of instances in a chart.
  static let maxChartRows = 12
  /// The maximum number of nodes with a track each; above it, similar nodes share a track.
  static let maxSeparateNodes = 5

  /// The short answer's chart: the instance of the summary or of the first task, or else the first wrongly listed one.
  ///
  /// Below the summary of an incident it draws only that incident. Nil if no instance was wrongly listed, unless the
  /// report is narrowed to one subject.
  func worstInstanceChart(of summarized: Incident?) -> TimelineChart? {
    let incident = narrowedTo == nil ? summarized : nil
    let candidates = incident.map(timelines(inSummaryOf:)) ?? facts.timelines
    let subjects = tasks.map { $0.asFinding(among: facts.findings).subject }
    let ofTask = subjects.lazy.compactMap { subject in
      candidates.first { $0.subject.isSame(as: subject) }
    }.first
    // With one node there is nothing to compare, unless an instance is still wrong.
    let isOfInterest =
      facts.nodes.count > 1 || narrowedTo != nil || ofTask != nil
      || candidates.contains(where: hasFailedCalls)
    guard isOfInterest,
      let time = incident.flatMap({ time(of: candidates, during: $0) }) ?? time(of: candidates)
    else { return nil }
    let worst = ChartSelection(candidates.map { ranked($0, in: time) }, maxCount: .max).shown
      .first {
        $0.wrong > 0 || $0.hasFailedCalls || narrowedTo != nil
      }
    guard let timeline = incident.flatMap(laggingTimeline) ?? ofTask ?? worst?.timeline,
      var picture = incident.flatMap({ closeUp(of: timeline, during: $0) }) ?? chart(of: [timeline])
    else { return nil }
    // The answer above the chart already names these nodes.
    if picture.nodes.count(where: { !$0.bars.isEmpty }) > Self.maxSeparateNodes {
      picture.nodes = []
    }
    if picture.nodes.count > Self.maxSeparateNodes {
      picture.nodes.removeAll(where: \.bars.isEmpty)
    }
    (picture.leftOut, picture.nodesLeftOut) = (0, RichText())
    return picture
  }

  /// The instances that can illustrate the incident's summary; for a lag, only the instance that it names.
  private func timelines(inSummaryOf incident: Incident) -> [Facts.Timeline] {
    if incident.operations.first?.hasLag == true, incident.mainCalls == nil,
      !incident.harm.isWidespread
    {
      return laggingTimeline(of: incident).map { [$0] } ?? []
    }
    let subjects = Dictionary(grouping: incident.subjects, by: \.service)
    let called = Set(incident.findings.compactMap(\.calls?.service))
    return facts.timelines.filter { timeline in
      timeline.subject.service.map(called.contains) == true
        || subjects[timeline.subject.service, default: []].contains {
          $0.ip == nil || $0.ip == timeline.subject.ip
        }
    }
  }

  /// The chart of the incident's time alone; nil for the only incident if it fills a third of the instance's history.
  private func closeUp(of timeline: Facts.Timeline, during incident: Incident) -> TimelineChart? {
    guard let own = time(of: [timeline], during: incident), let whole = time(of: [timeline]),
      incidents.count > 1 || !otherFilters.isEmpty || own.count < whole.count / 3
    else { return nil }
    return chart(of: [timeline], incident.nodeProblems, in: own)
  }

  /// The chart of these instances and all node problems, or nil if there is nothing to draw.
  ///
  /// Its time axis also covers `moments`.
  func chart(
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
      timelines.map { ranked($0, in: time) }, maxCount: Wording.maxChartRows)
    let nodes = lanes(problems, in: time, withIdle: hasAllLanes)
    let shown = drawn.shown.map(\.timeline)
    return TimelineChart(
      from: time.lowerBound, to: time.upperBound, ticks: clock.ticks(time),
      nodes: nodes.shown + disconnectionTracks(shown, in: time),
      rows: drawn.shown.map { row($0.timeline, alike: $0.alike, in: time) }
        + rowsWithoutInstance(shown, in: time), language: words.language,
      leftOut: drawn.leftOut + (facts.omittedCounts["timelines"] ?? 0),
      nodesLeftOut: nodes.leftOut > 0
        ? words(WordingPicture.nodesNotDrawn(count: nodes.leftOut)) : RichText())
  }

  // MARK: time range

  /// The end of the logs, or the last moment before the cluster was shut down.
  var lastMoment: Int64? { assessment.lastMoment }

  /// The chart's time range: from the first to the last change in `window` plus a margin.
  ///
  /// It is limited to the logs, and to what `--since` and `--until` select.
  func time(
    of timelines: [Facts.Timeline], covering others: [Int64] = [],
    within window: ClosedRange<Int64> = Int64.min...Int64.max
  ) -> ClosedRange<Int64>? {
    guard let start = facts.span.from, let last = lastMoment, start < facts.span.to ?? start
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

  // MARK: ranking

  private func ranked(_ timeline: Facts.Timeline, in time: ClosedRange<Int64>)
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
      return rows(of: timeline.subject).map { ($0.from, $0.period.to ?? .max) }
    }
    let withdrawn = timeline.withdrawnPeriods
    return consumers.flatMap { $0.stalePeriods(withdrawn, end: lastMoment) }.map {
      ($0.from, $0.to ?? .max)
    }
  }

  // MARK: tracks

  private func row(
    _ timeline: Facts.Timeline, alike: Int, in time: ClosedRange<Int64>
  ) -> TimelineChart.InstanceRow {
    let done = facts.operations.indices.filter {
      facts.operations[$0].subject.ip == timeline.subject.ip
        || !facts.operations[$0].candidates.isEmpty
    }.map { facts.operations[$0] }
    var strips = timeline.nodes.map { row in
      TimelineChart.NodeTrack(
        name: words(row.node),
        bars: bars(
          row,
          wrong: rows(of: timeline.subject).filter { $0.node == row.node }.map {
            ($0.period, .init($0.kind))
          }, in: time),
        marks: marks(done, of: timeline.subject, on: row.node, in: time))
    }
    if strips.count > Wording.maxSeparateNodes {
      strips = ChartSelection.folded(strips, in: time)
    }
    var row = TimelineChart.InstanceRow(
      address: words.redactor(timeline.subject.address ?? "?"),
      service: words.redactor(timeline.subject.service ?? ""),
      strips: strips, alike: alike)
    addConsumers(of: timeline, to: &row, in: time)
    return row
  }

  func bars(
    _ row: Facts.Timeline.NodeHistory,
    wrong: [(period: Facts.Interval, shade: TimelineChart.BarStyle)], in time: ClosedRange<Int64>
  ) -> [TimelineChart.Bar] {

    var bars: [TimelineChart.Bar] = []
    func add(_ from: Int64, _ to: Int64, _ shade: TimelineChart.BarStyle, _ reason: Message?) {
      let (from, to) = (max(from, time.lowerBound), min(to, time.upperBound))
      guard to > from else { return }
      var begin = from
      if let last = bars.last, last.shade == shade, last.to == from {
        begin = bars.removeLast().from
      }
      let why = reason.map { " (\(localized($0)))" as RichText } ?? RichText()
      let span: RichText = "\(clock.second(begin)) – \(clock.second(to))"
      bars.append(
        TimelineChart.Bar(
          from: begin, to: to, shade: shade, tooltip: words(shade) + why + words.comma + span))
    }
    for stretch in row.periods {
      var from = stretch.from ?? .min
      let to = stretch.to ?? .max
      let shade: TimelineChart.BarStyle =
        switch stretch.state {
        case .gone, .offline: .hidden
        case .unknown: .unknown
        case .shown: .shown
        }
      for part in wrong where part.period.from ?? .min < to && part.period.to ?? .max > from {
        let (begin, end) = (max(part.period.from ?? from, from), min(part.period.to ?? to, to))
        add(from, begin, shade, stretch.reason)
        add(begin, end, part.shade, nil)
        from = end
      }
      add(from, to, shade, stretch.reason)
    }
    return bars
  }

  /// Chart markers for the operations on the subject that this node received.
  private func marks(
    _ operations: [Facts.Operation], of subject: Facts.Subject, on node: InputText,
    in time: ClosedRange<Int64>
  ) -> [TimelineChart.OperationMarker] {
    operations.compactMap { operation in
      let asked = operation.requestedAt ?? operation.executedAt
      let (kind, about, _) = operation.guess
      guard let asked, asked.node == node, about.isSame(as: subject),
        let from = asked.interval.from ?? asked.interval.to
      else { return nil }
      let at = (from + (asked.interval.to ?? from)) / 2
      let hides = [.offline, .delete, .deregister].contains(kind)
      guard hides || kind == .online, time.contains(at) else { return nil }
      let hasFailed = operation.status ?? 200 >= 400
      return TimelineChart.OperationMarker(
        at: at, sign: hasFailed ? .failed : hides ? .takenAway : .broughtBack,
        tooltip: "\(clock.second(at)) \(describe(operation))")
    }
  }
}
