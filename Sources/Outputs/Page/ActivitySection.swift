import Primitives

/// The page's section on what happened over time.
struct ActivitySection: SectionBuilder {
  /// The maximum number of incident tracks in the chart.
  private static let maxIncidentTracks = 3

  let wording: Wording

  /// The incidents, the operations and the visibility chart, on one time axis.
  func build() -> [HTMLPage.Section] {
    let spans = wording.incidents.compactMap { incident -> TimelineChart.Bar? in
      guard let period = KeyFigures(wording).period(of: incident) else { return nil }
      let chapter = IncidentChapter(incident: incident, wording: wording)
      return TimelineChart.Bar(
        from: period.lowerBound, to: period.upperBound, shade: .disturbed, label: chapter.time,
        tooltip: wording.incidents.count > 1
          ? chapter.title : IncidentSummary(incident, wording).title)
    }
    let changes = facts.operations.compactMap(\.began)
    let ends = spans.flatMap { [$0.from, min($0.to, wording.lastMoment ?? .max)] }
    let chart = ChartBuilder(wording).chart(
      of: facts.timelines, covering: ends + changes, hasAllLanes: true)
    guard let time = timeAxis(of: chart, eventCount: spans.count + changes.count) else { return [] }
    let slots = HTMLPage.Activity.slots
    let name = words(WordingPage.changes)
    let bySlot = Dictionary(grouping: changes) {
      min(slots - 1, max(0, $0 - time.lowerBound) * slots / (time.upperBound - time.lowerBound))
    }
    let named = spans.count > Self.maxIncidentTracks ? Self.maxIncidentTracks - 1 : spans.count
    var activity = HTMLPage.Activity(
      time: time, ticks: clock.ticks(time),
      incidents: spans.prefix(named).map {
        (wording.incidents.count > 1 ? $0.tooltip : words(WordingPage.incident), [$0])
      },
      changesTitle: "\(name) (\(changes.count))",
      changes: bySlot.sorted { $0.key < $1.key }.map { slot, all in
        let span = clock.span(Facts.Interval(from: all.min(), to: all.max()))
        return (slot, all.count, "\(span) · \(name)\(words.colon)\(all.count)" as RichText)
      })
    activity.harm = HarmChartBuilder(wording).chart(in: time)
    let rest = spans.dropFirst(named)
    if !rest.isEmpty {
      let label = words(WordingPage.more(count: rest.count))
      activity.incidents.append((label, Array(rest.prefix(PageBuilder.maxRows))))
    }
    let title = chart == nil ? words(WordingPage.activity) : words(WordingHeading.picture)
    return [HTMLPage.Section(title: title, content: .activity(activity, chart))]
  }

  /// The time range of the chart; without one, that of the logs if they have times and several events to draw.
  private func timeAxis(of chart: TimelineChart?, eventCount: Int) -> ClosedRange<Int64>? {
    if let chart { return chart.from < chart.to ? chart.from...chart.to : nil }
    guard let from = facts.span.from, let to = facts.span.to, from < to, clock.isKnown(from),
      eventCount > 1
    else { return nil }
    return from...to
  }
}
