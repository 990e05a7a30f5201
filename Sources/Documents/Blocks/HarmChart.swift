/// The wrong listings over time: the number of instances of each kind, and a track for each service.
struct HarmChart: Sendable {
  /// The number of instances that were wrong at once, as bars that do not overlap.
  struct Histogram: Sendable {
    var title: RichText
    var bars: [(bar: TimelineChart.Bar, count: Int)]
  }

  var histograms: [Histogram]
  /// The worst first.
  var services: [TimelineChart.NodeTrack]
  var servicesTitle: RichText
}
