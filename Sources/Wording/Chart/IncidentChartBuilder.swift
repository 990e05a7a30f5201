import Primitives

/// Chooses the instance and the time for the small chart of an incident or of the short answer.
package struct IncidentChartBuilder: SectionBuilder {
  /// The maximum height of an incident's chart as text, including its axis and legend.
  static let maxIncidentChartLines = 11

  package let wording: Wording

  package init(wording: Wording) { self.wording = wording }
  private var charts: ChartBuilder { ChartBuilder(wording) }

  /// The short answer's chart: the instance of the summary or of the first task, or else the first wrongly listed one.
  ///
  /// Below the summary of an incident it draws only that incident. Nil if no instance was wrongly listed, unless the
  /// report is narrowed to one subject.
  package func worstInstanceChart(of summarized: Incident?) -> TimelineChart? {
    let incident = wording.narrowedTo == nil ? summarized : nil
    let candidates = incident.map(timelines(inSummaryOf:)) ?? facts.timelines
    let subjects = wording.tasks.map { $0.asFinding(among: facts.findings).subject }
    let ofTask = subjects.lazy.compactMap { subject in
      candidates.first { $0.subject.isSame(as: subject) }
    }.first
    // With one node there is nothing to compare, unless an instance is still wrong.
    let isOfInterest =
      facts.nodes.count > 1 || wording.narrowedTo != nil || ofTask != nil
      || candidates.contains(where: charts.hasFailedCalls)
    guard isOfInterest,
      let time = incident.flatMap({ time(of: candidates, during: $0) })
        ?? charts.time(of: candidates)
    else { return nil }
    let worst = ChartSelection(candidates.map { charts.ranked($0, in: time) }, maxCount: .max).shown
      .first {
        $0.wrong > 0 || $0.hasFailedCalls || wording.narrowedTo != nil
      }
    guard let timeline = incident.flatMap(laggingTimeline) ?? ofTask ?? worst?.timeline,
      var picture = incident.flatMap({ closeUp(of: timeline, during: $0) })
        ?? charts.chart(of: [timeline])
    else { return nil }
    // The answer above the chart already names these nodes.
    if picture.nodes.count(where: { !$0.bars.isEmpty }) > ChartBuilder.maxSeparateNodes {
      picture.nodes = []
    }
    if picture.nodes.count > ChartBuilder.maxSeparateNodes {
      picture.nodes.removeAll(where: \.bars.isEmpty)
    }
    picture.leftOut = 0
    picture.nodesLeftOut = RichText()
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
    guard let own = time(of: [timeline], during: incident), let whole = charts.time(of: [timeline]),
      wording.incidents.count > 1 || !facts.otherFilters.isEmpty || own.count < whole.count / 3
    else { return nil }
    return charts.chart(of: [timeline], incident.nodeProblems, in: own)
  }

  /// The chart of the incident's main instance and node problems; empty if it would show only one bar.
  func chart(of incident: Incident) -> [DocumentBlock] {
    let timelines =
      (laggingTimeline(of: incident) ?? mainTimeline(of: incident, in: incident.window)).map {
        [$0]
      } ?? []
    guard let time = time(of: timelines, during: incident) else { return [] }
    var chart = charts.chart(of: timelines, incident.nodeProblems, in: time)
    guard !chart.rows.isEmpty || chart.nodes.count > 1 || !chart.activityStyles.isEmpty else {
      return []
    }
    chart.leftOut = 0
    return chart.fitted(toLines: Self.maxIncidentChartLines).map { [.picture($0)] } ?? []
  }

  /// The time range of a chart of these instances that covers the incident.
  func time(of timelines: [Facts.Timeline], during incident: Incident) -> ClosedRange<Int64>? {
    let from = incident.window.lowerBound
    // A removal period begins at its request, which may precede the first symptom.
    let removal = timelines.first?.removalPeriods.last {
      $0.from ?? .min <= from && from < $0.to ?? .max
    }
    let moments = [incident.interval.from, incident.interval.to, removal?.from].compactMap(\.self)
    return charts.time(of: timelines, covering: moments, within: incident.window)
  }

  /// The instance of the incident's main operation if a node lagged, since the summary is then about that instance.
  ///
  /// Totals are illustrated by the instance that was wrong longest.
  func laggingTimeline(of incident: Incident) -> Facts.Timeline? {
    if incident.harm.isWidespread, incident.mainCalls == nil {
      return incident.hurtInstances.lazy.compactMap { hurt in
        facts.timelines.borrowed.first { $0.subject.isSame(as: hurt) }
      }.first
    }
    guard let main = incident.operations.first, main.hasLag else { return nil }
    return facts.timelines.first { $0.subject.isSame(as: main.subject) }
  }

  /// The first of the incident's instances that was listed wrongly or had failed calls, or else the first that changed.
  private func mainTimeline(of incident: Incident, in window: ClosedRange<Int64>) -> Facts
    .Timeline?
  {
    let byService = Dictionary(grouping: facts.timelines, by: \.subject.serviceOnly)
    let candidates = incident.subjects.prefix(ChartBuilder.maxChartRows).flatMap { subject in
      byService[subject.serviceOnly, default: []].filter {
        subject.ip == nil || $0.subject.isSame(as: subject)
      }
    }
    let affected = candidates.first { timeline in
      timeline.consumers.contains { $0.failedCalls.contains(where: window.contains) }
        || wording.rows(of: timeline.subject).map(\.period).contains {
          $0.from ?? .min <= window.upperBound && $0.to ?? .max >= window.lowerBound
        }
    }
    return affected
      ?? candidates.first { timeline in
        charts.hasFailedCalls(timeline)
          || timeline.nodes.flatMap(\.periods).compactMap(\.from).contains(where: window.contains)
      }
  }
}

extension Incident {
  /// The time of the incident, unbounded where the logs show no start or end.
  fileprivate var window: ClosedRange<Int64> {
    let from = interval.from ?? .min
    return from...max(from, isOver ? interval.to ?? .max : .max)
  }
}

extension TimelineChart {
  /// The chart with similar tracks merged and the least important ones counted instead of drawn, until its text fits.
  ///
  /// Nil if it cannot be made to fit.
  fileprivate func fitted(toLines limit: Int) -> TimelineChart? {
    var chart = self
    var fits: Bool { TextChartRenderer.lines(chart).count <= limit }
    if fits { return chart }
    chart.nodes = ChartSelection.folded(nodes, in: from...to)
    for index in rows.indices {
      chart.rows[index].strips = rows[index].strips.grouped(by: \.isConsumer).flatMap {
        ChartSelection.folded($0, in: from...to)
      }
    }
    while !fits {
      let strips = chart.rows.first?.strips ?? []
      let unaffected = strips.lastIndex { strip in
        strip.marks.isEmpty && !strip.bars.contains { $0.shade.isFault }
      }
      if let unaffected, strips[unaffected].isConsumer {
        chart.omittedTracks += 1 + chart.rows[0].strips.remove(at: unaffected).others
      } else if let idle = chart.nodes.lastIndex(where: \.bars.isEmpty) {
        chart.omittedTracks += 1 + chart.nodes.remove(at: idle).others
      } else if chart.rows.count > 1 {
        chart.omittedTracks += chart.rows.removeLast().strips.reduce(0) { $0 + 1 + $1.others }
      } else if chart.nodes.count > 1 {
        chart.omittedTracks += 1 + chart.nodes.removeLast().others
      } else if strips.count > 2 {
        let index = strips.count(where: \.isConsumer) > 1 ? nil : unaffected
        chart.omittedTracks += 1 + chart.rows[0].strips.remove(at: index ?? strips.count - 1).others
      } else {
        return nil
      }
    }
    return chart
  }
}
