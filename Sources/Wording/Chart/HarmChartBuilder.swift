import Primitives

/// Builds the chart of all wrong listings, for the page.
package struct HarmChartBuilder: SectionBuilder {
  /// The number of equal parts of the time axis, which limits the bars of a track.
  private static let harmSlots: Int64 = 240
  private static let maxHarmTracks = 200

  package let wording: Wording

  package init(wording: Wording) { self.wording = wording }

  /// Nil without wrong listings.
  package func chart(in time: ClosedRange<Int64>) -> HarmChart? {
    let harm = Harm(facts.wrongListings)
    guard !harm.isEmpty else { return nil }
    let slotMs = (time.upperBound - time.lowerBound) / Self.harmSlots + 1
    let services = harm.byService
    return HarmChart(
      histograms: Facts.WrongListing.Kind.allCases.map {
        histogram(of: $0, harm.of($0), in: time, slotMs: slotMs)
      },
      services: services.prefix(Self.maxHarmTracks).map { track(of: $0, slotMs: slotMs) },
      servicesTitle: words(WordingPage.services(count: services.count)))
  }

  private func histogram(
    of kind: Facts.WrongListing.Kind, _ harm: Harm, in time: ClosedRange<Int64>, slotMs: Int64
  ) -> HarmChart.Histogram {
    let changes: [(at: Int64, step: Int)] = harm.instances.flatMap(\.mergingOverlaps).flatMap {
      [(at: $0.from, step: 1), (at: max($0.to, $0.from + 1), step: -1)]
    }.sorted(by: <)
    var remaining = changes[...]
    var count = 0
    var runs: [(from: Int64, to: Int64, peak: Int)] = []
    for from in stride(from: time.lowerBound, through: time.upperBound, by: Int64.Stride(slotMs)) {
      var peak = count
      while let change = remaining.first, change.at < from + slotMs {
        count += remaining.removeFirst().step
        peak = change.at < from ? count : max(peak, count)
      }
      runs.append((runs.last?.peak == peak ? runs.removeLast().from : from, from + slotMs, peak))
    }
    let bars = runs.filter { $0.peak > 0 }.map { from, to, peak in
      let span = clock.span(Facts.Interval(from: from, to: to))
      let tooltip = span + words.colon + words(WordingHarm.instances(count: peak))
      return (TimelineChart.Bar(from: from, to: to, shade: .init(kind), tooltip: tooltip), peak)
    }
    let most = runs.map(\.peak).max() ?? 0
    let title: WordingPage = kind == .stale ? .staleCount(count: most) : .missingCount(count: most)
    return HarmChart.Histogram(title: words(title), bars: bars)
  }

  private func track(of service: Harm, slotMs: Int64) -> TimelineChart.NodeTrack {
    let bars = Facts.WrongListing.Kind.allCases.reversed().flatMap { kind in
      var runs: [(rows: [Facts.WrongListing], end: Int64)] = []
      for row in service.rows where row.kind == kind {
        if row.from - slotMs > runs.last?.end ?? .min { runs.append(([], row.to)) }
        runs[runs.count - 1].rows.append(row)
        runs[runs.count - 1].end = max(runs[runs.count - 1].end, row.to)
      }
      return runs.map { rows, end in
        TimelineChart.Bar(
          from: rows[0].from, to: end, shade: .init(kind),
          tooltip: clock.span(rows.interval) + " · "
            + HarmWording(wording).text(on: Harm(rows)))
      }
    }
    return TimelineChart.NodeTrack(
      name: wording.subject(service.rows[0].subject.serviceOnly), bars: bars, isService: true)
  }
}

extension TimelineChart.BarStyle {
  init(_ kind: Facts.WrongListing.Kind) { self = kind == .stale ? .wrong : .missing }
}
