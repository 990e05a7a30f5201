/// A type that draws tracks on the time axis of one chart.
protocol TrackBuilder: WordingClient {
  typealias Row = TimelineChart.InstanceRow
  typealias Track = TimelineChart.NodeTrack
  typealias Bar = TimelineChart.Bar
  typealias Marker = TimelineChart.OperationMarker

  var time: ClosedRange<Int64> { get }
}

extension TrackBuilder {
  /// The bar for a fault of a node or consumer; `part` is what the chart shows of its `period`.
  func faultBar(_ label: RichText, part: Facts.Interval, of period: Facts.Interval) -> Bar {
    let tooltip = label + words.comma + wording.interval(period)
    return Bar(from: part.start, to: part.end, shade: .disturbed, label: label, tooltip: tooltip)
  }
}

extension Facts.Interval {
  /// The part that a chart of this time shows; nil if it has no length.
  func part(in time: ClosedRange<Int64>) -> Self? {
    let part = Self(from: max(lowerBound, time.lowerBound), to: min(upperBound, time.upperBound))
    return part.lowerBound < part.upperBound ? part : nil
  }

  /// Unlike `overlaps`, false for intervals that only touch.
  func reaches(into other: Self) -> Bool {
    lowerBound < other.upperBound && upperBound > other.lowerBound
  }
}

extension Facts.Timeline.StalePeriod {
  var span: Facts.Interval { Facts.Interval(from: from, to: to) }
}
