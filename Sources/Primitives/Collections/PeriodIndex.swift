/// Finds periods by time, without a scan of all of them.
///
/// A lookup is a binary search, followed by one step per match and per level of nested periods.
package struct PeriodIndex {
  private struct Entry {
    var began: Instant
    var ended: Instant
    var index: Int
    /// The nearest earlier entry that ends later; -1 if there is none.
    var enclosing = -1
  }

  /// In order of start time.
  private var entries: [Entry]

  package init(_ periods: [(began: Instant, ended: Instant)]) {
    entries = periods.enumerated().map { Entry(began: $1.began, ended: $1.ended, index: $0) }
    entries.sort { $0.began < $1.began }
    for position in entries.indices {
      var other = position - 1
      while other >= 0, entries[other].ended <= entries[position].ended {
        other = entries[other].enclosing
      }
      entries[position].enclosing = other
    }
  }

  /// The indices of the periods that have begun by `start` and last until `end`; the latest start first.
  package func indices(begunBy start: Instant, lastingUntil end: Instant) -> [Int] {
    var found: [Int] = []
    var position = entries.partitioningIndex { $0.began > start } - 1
    while position >= 0 {
      if entries[position].ended >= end {
        found.append(entries[position].index)
        position -= 1
      } else {
        position = entries[position].enclosing
      }
    }
    return found
  }

  /// The ascending indices of the periods that end at or after `from` and begin at or before `to`.
  package func overlapping(from: Instant, to: Instant) -> [Int] {
    var found = indices(begunBy: to, lastingUntil: from)
    found.sort()
    return found
  }
}
