import Detectors
import Primitives

/// Finds the values of a report whose interval covers a time.
struct IntervalIndex<Value> {
  private let all: [Value]
  private let periods: PeriodIndex

  /// Indexes the values; an interval without a start or an end is unbounded on that side.
  init(_ values: [Value], interval: (Value) -> Report.Interval) {
    all = values
    periods = PeriodIndex(
      values.map(interval).map { (Instant($0.from ?? .min), Instant($0.to ?? .max)) })
  }

  /// The values whose interval, widened by `margin` ms, contains the time; the latest start first.
  func values(at time: Int64?, within margin: Int64) -> [Value] {
    matches(Report.Interval(from: time, to: time), margin, limit: .max)
  }

  /// The value with the latest start whose interval, widened by `margin` ms, contains the time.
  func last(at time: Int64?, within margin: Int64) -> Value? {
    last(covering: Report.Interval(from: time, to: time), within: margin)
  }

  /// The value with the latest start whose interval, widened by `margin` ms, contains the whole period.
  func last(covering period: Report.Interval, within margin: Int64) -> Value? {
    matches(period, margin, limit: 1).first
  }

  private func matches(_ period: Report.Interval, _ margin: Int64, limit: Int) -> [Value] {
    guard let from = period.from, let to = period.to else { return [] }
    return periods.indices(
      begunBy: Instant(from) + margin, lastingUntil: Instant(to) - margin, limit: limit
    ).map { all[$0] }
  }
}
