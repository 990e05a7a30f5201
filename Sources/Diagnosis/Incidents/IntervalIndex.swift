import Detectors
import Primitives

/// Finds the values whose interval covers a time.
struct IntervalIndex<Value> {
  private let all: [Value]
  private let periods: PeriodIndex

  /// Indexes the values; an interval without a start or an end is unbounded on that side.
  init(_ values: [Value], interval: (Value) -> Facts.Interval) {
    all = values
    periods = PeriodIndex(
      values.map(interval).map { (Instant($0.lowerBound), Instant($0.upperBound)) })
  }

  /// The values whose interval, widened by `margin` ms, contains the time; the latest start first.
  func values(at time: Int64, within margin: Int64 = 0) -> [Value] {
    periods.indices(begunBy: Instant(time) + margin, lastingUntil: Instant(time) - margin)
      .map { all[$0] }
  }
}
