/// The wrong listings over time: the number of instances of each kind, and a track for each service.
package struct HarmChart: Sendable {
  /// The number of instances that were wrong at once, as bars that do not overlap.
  package struct Histogram: Sendable {
    package var title: RichText
    package var bars: [(bar: TimelineChart.Bar, count: Int)]

    package init(title: RichText, bars: [(bar: TimelineChart.Bar, count: Int)]) {
      self.title = title
      self.bars = bars
    }
  }

  package var histograms: [Histogram]
  /// The worst first.
  package var services: [TimelineChart.NodeTrack]
  package var servicesTitle: RichText

  package init(
    histograms: [Histogram], services: [TimelineChart.NodeTrack], servicesTitle: RichText
  ) {
    self.histograms = histograms
    self.services = services
    self.servicesTitle = servicesTitle
  }
}
