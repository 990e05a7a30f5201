/// The union of some periods, in which a lookup is a binary search.
package struct PeriodSet: Sendable {
  /// In time order; none is empty, and none touches the next.
  package private(set) var ranges: [Range<Instant>] = []

  package init(_ periods: [Range<Instant>]) {
    for period in periods.sorted(by: { $0.lowerBound < $1.lowerBound }) where !period.isEmpty {
      if let last = ranges.last, period.lowerBound <= last.upperBound {
        ranges[ranges.count - 1] = last.lowerBound..<max(last.upperBound, period.upperBound)
      } else {
        ranges.append(period)
      }
    }
  }

  package init(closed periods: [ClosedRange<Instant>]) {
    self.init(periods.map { $0.lowerBound..<($0.upperBound + 1) })
  }

  package func contains(_ moment: Instant) -> Bool { overlaps(from: moment, through: moment) }

  /// True if a period ends after `from` and begins by `end`.
  package func overlaps(from: Instant, through end: Instant) -> Bool {
    let next = ranges.partitioningIndex { $0.upperBound > from }
    return next < ranges.count && ranges[next].lowerBound <= end
  }

  /// The parts of `period` that are not in the set, in time order.
  package func gaps(in period: Range<Instant>) -> [Range<Instant>] {
    var (gaps, from): ([Range<Instant>], Instant) = ([], period.lowerBound)
    for range in ranges[ranges.partitioningIndex { $0.upperBound > from }...] {
      guard range.lowerBound < period.upperBound else { break }
      if from < range.lowerBound { gaps.append(from..<range.lowerBound) }
      from = range.upperBound
    }
    if from < period.upperBound { gaps.append(from..<period.upperBound) }
    return gaps
  }
}
