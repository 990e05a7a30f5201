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
    guard let from = chart?.from ?? facts.span.from, let to = chart?.to ?? facts.span.to,
      from < to, chart != nil || clock.isKnown(from) && spans.count + changes.count > 1
    else { return [] }
    let (slots, name) = (HTMLPage.Activity.slots, words(WordingPage.changes))
    let bySlot = Dictionary(grouping: changes) {
      min(slots - 1, max(0, $0 - from) * slots / (to - from))
    }
    let named = spans.count > Self.maxIncidentTracks ? Self.maxIncidentTracks - 1 : spans.count
    var activity = HTMLPage.Activity(
      time: from...to, ticks: clock.ticks(from...to),
      incidents: spans.prefix(named).map {
        (wording.incidents.count > 1 ? $0.tooltip : words(WordingPage.incident), [$0])
      },
      changesTitle: "\(name) (\(changes.count))",
      changes: bySlot.sorted { $0.key < $1.key }.map { slot, all in
        let time = clock.span(Facts.Interval(from: all.min(), to: all.max()))
        return (slot, all.count, "\(time) · \(name)\(words.colon)\(all.count)" as RichText)
      })
    activity.harm = HarmChartBuilder(wording).chart(in: from...to)
    let rest = spans.dropFirst(named)
    if !rest.isEmpty {
      let label = words(WordingPage.more(count: rest.count))
      activity.incidents.append((label, Array(rest.prefix(PageBuilder.maxRows))))
    }
    let title = chart == nil ? words(WordingPage.activity) : words(WordingHeading.picture)
    return [HTMLPage.Section(title: title, content: .activity(activity, chart))]
  }
}
