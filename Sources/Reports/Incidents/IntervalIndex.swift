/// Finds the values whose interval covers a time, without a scan of all of them.
///
/// A lookup is a binary search, followed by one step per match and per level of nested intervals.
struct IntervalIndex<Value> {
  private struct Entry {
    var from: Int64
    var to: Int64
    var value: Value
    /// The nearest earlier entry that ends later; -1 if there is none.
    var enclosing = -1
  }

  /// In order of start time.
  private var entries: [Entry]

  /// Indexes the values; an interval without a start or an end is unbounded on that side.
  init(_ values: [Value], interval: (Value) -> Report.Interval) {
    entries = values.map { value in
      let span = interval(value)
      return Entry(from: span.from ?? .min, to: span.to ?? .max, value: value)
    }.sorted { $0.from < $1.from }
    for index in entries.indices {
      var other = index - 1
      while other >= 0, entries[other].to <= entries[index].to { other = entries[other].enclosing }
      entries[index].enclosing = other
    }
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
    var (low, high) = (0, entries.count)
    while low < high {
      let middle = (low + high) / 2
      if entries[middle].from <= from + margin { low = middle + 1 } else { high = middle }
    }
    var found: [Value] = []
    var index = low - 1
    while index >= 0, found.count < limit {
      if entries[index].to >= to - margin {
        found.append(entries[index].value)
        index -= 1
      } else {
        index = entries[index].enclosing
      }
    }
    return found
  }
}
