import Primitives

/// Chooses the instance and the time for the small chart of an incident or of the short answer.
package struct IncidentChartBuilder: SectionBuilder {
  /// The maximum height of an incident's chart as text, including its axis and legend.
  static let maxIncidentChartLines = 11

  package let wording: Wording

  package init(wording: Wording) { self.wording = wording }

  private var charts: ChartBuilder { ChartBuilder(wording) }
  private var isNarrowed: Bool { wording.narrowedTo != nil }

  /// The short answer's chart: the instance of the summary or of the first task, or else the first wrongly listed one.
  ///
  /// Below the summary of an incident it draws only that incident. Nil if no instance was wrongly listed, unless the
  /// report is narrowed to one subject.
  package func worstInstanceChart(of summarized: Incident?) -> TimelineChart? {
    let incident = isNarrowed ? nil : summarized
    guard let timeline = worstTimeline(in: incident),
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

  private func worstTimeline(in incident: Incident?) -> Facts.Timeline? {
    let candidates = incident.map(timelines(inSummaryOf:)) ?? facts.timelines
    let subjects = wording.tasks.map { $0.asFinding(among: facts.findings).subject }
    let ofTask = candidates.first(ofAny: subjects)
    // With one node there is nothing to compare, unless an instance is still wrong.
    let isOfInterest =
      facts.nodes.count > 1 || isNarrowed || ofTask != nil
      || candidates.contains(where: charts.hasFailedCalls)
    guard isOfInterest,
      let time = incident.flatMap({ time(of: candidates, during: $0) })
        ?? charts.time(of: candidates)
    else { return nil }
    if let named = incident.flatMap(laggingTimeline) ?? ofTask { return named }
    let ranked = ChartSelection(candidates.map { charts.ranked($0, in: time) }, maxCount: .max)
    return ranked.shown.first { $0.isAffected || isNarrowed }?.timeline
  }

  /// The instances that can illustrate the incident's summary; for a lag, only the instance that it names.
  private func timelines(inSummaryOf incident: Incident) -> [Facts.Timeline] {
    if incident.operations.first?.isOverdue == true, incident.mainCalls == nil,
      !incident.harm.isWidespread
    {
      return [laggingTimeline(of: incident)].compactMap(\.self)
    }
    let subjects = Dictionary(grouping: incident.subjects, by: \.service)
    let called = Set(incident.findings.compactMap(\.calls?.service))
    return facts.timelines.filter { timeline in
      let subject = timeline.subject
      return subject.service.map(called.contains) == true
        || subjects[subject.service, default: []].contains { $0.ip == nil || $0.ip == subject.ip }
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
    let timelines = [laggingTimeline(of: incident) ?? mainTimeline(of: incident)].compactMap(\.self)
    guard let time = time(of: timelines, during: incident) else { return [] }
    var chart = charts.chart(of: timelines, incident.nodeProblems, in: time)
    chart.leftOut = 0
    let isInformative =
      !chart.rows.isEmpty || chart.nodes.count > 1 || !chart.activityStyles.isEmpty
    guard isInformative, chart.fit(toLines: Self.maxIncidentChartLines) else { return [] }
    return [.picture(chart)]
  }

  /// The time range of a chart of these instances that covers the incident.
  private func time(of timelines: [Facts.Timeline], during incident: Incident)
    -> ClosedRange<Int64>?
  {
    let from = incident.window.lowerBound
    // A removal period begins at its request, which may precede the first symptom.
    let removal = timelines.first?.removalPeriods.last { period in
      !period.begins(after: from) && from < period.upperBound
    }
    let moments = [incident.interval.from, incident.interval.to, removal?.from].compactMap(\.self)
    return charts.time(of: timelines, covering: moments, within: incident.window)
  }

  /// The instance of the incident's main operation if a node lagged, since the summary is then about that instance.
  ///
  /// Totals are illustrated by the instance that was wrong longest.
  private func laggingTimeline(of incident: Incident) -> Facts.Timeline? {
    if incident.harm.isWidespread, incident.mainCalls == nil {
      return facts.timelines.first(ofAny: incident.hurtInstances)
    }
    guard let main = incident.operations.first, main.isOverdue else { return nil }
    return facts.timelines.first(ofAny: [main.subject])
  }

  /// The first of the incident's instances that was listed wrongly or had failed calls, or else the first that changed.
  private func mainTimeline(of incident: Incident) -> Facts.Timeline? {
    let window = incident.window
    let period = Facts.Interval(from: window.lowerBound, to: window.upperBound)
    let byService = Dictionary(grouping: facts.timelines, by: \.subject.serviceOnly)
    let candidates = incident.subjects.prefix(ChartBuilder.maxChartRows).flatMap { subject in
      byService[subject.serviceOnly, default: []].filter {
        subject.ip == nil || $0.subject.isSame(as: subject)
      }
    }
    let affected = candidates.first { timeline in
      timeline.consumers.contains { $0.failedCalls.contains(where: window.contains) }
        || wording.rows(of: timeline.subject).contains { $0.period.overlaps(period) }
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
    interval.lowerBound...max(interval.lowerBound, isOver ? interval.upperBound : .max)
  }
}

extension [Facts.Timeline] {
  /// The timeline of the first of these instances that has one.
  fileprivate func first(ofAny subjects: [Facts.Subject]) -> Facts.Timeline? {
    subjects.lazy.compactMap { subject in borrowed.first { $0.subject.isSame(as: subject) } }.first
  }
}

extension TimelineChart {
  /// Merges similar tracks and counts the least important ones instead of drawing them, until the text fits.
  ///
  /// Returns false if it cannot be made to fit.
  fileprivate mutating func fit(toLines limit: Int) -> Bool {
    if TextChartRenderer.lines(self).count <= limit { return true }
    let time = from...to
    nodes = ChartSelection.folded(nodes, in: time)
    for index in rows.indices {
      let kinds = rows[index].strips.grouped(by: \.isConsumer)
      rows[index].strips = kinds.flatMap { ChartSelection.folded($0, in: time) }
    }
    while TextChartRenderer.lines(self).count > limit {
      guard let removed = removeLeastImportantTracks() else { return false }
      omittedTracks += removed.reduce(0) { $0 + $1.memberCount }
    }
    return true
  }

  private mutating func removeLeastImportantTracks() -> [NodeTrack]? {
    let strips = rows.first?.strips ?? []
    let unaffected = strips.lastIndex { strip in
      strip.marks.isEmpty && !strip.bars.contains(where: \.shade.isFault)
    }
    if let unaffected, strips[unaffected].isConsumer {
      return [rows[0].strips.remove(at: unaffected)]
    }
    if let idle = nodes.lastIndex(where: \.bars.isEmpty) { return [nodes.remove(at: idle)] }
    if rows.count > 1 { return rows.removeLast().strips }
    if nodes.count > 1 { return [nodes.removeLast()] }
    guard strips.count > 2 else { return nil }
    guard let unaffected, strips.count(where: \.isConsumer) <= 1 else {
      return [rows[0].strips.removeLast()]
    }
    return [rows[0].strips.remove(at: unaffected)]
  }
}
