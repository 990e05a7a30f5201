package import Analysis
import Primitives

/// Finds the periods that overlap a time range.
///
/// A search passes only the periods that began since the oldest one that overlaps.
struct PeriodIndex {
  private struct Entry {
    var began: Instant
    var ended: Instant
    var index: Int
    /// The latest end of this period and those that began before it.
    var latestEnd: Instant
  }

  /// In order of start time.
  private let entries: [Entry]

  init(_ periods: [(began: Instant, ended: Instant)]) {
    var latestEnd = Instant.distantPast
    entries = periods.indices.sorted { periods[$0].began < periods[$1].began }.map { index in
      let (began, ended) = periods[index]
      latestEnd = max(latestEnd, ended)
      return Entry(began: began, ended: ended, index: index, latestEnd: latestEnd)
    }
  }

  /// The ascending indices of the periods that end at or after `from` and begin at or before `to`.
  func overlapping(from: Instant, to: Instant) -> [Int] {
    var found: [Int] = []
    for entry in entries[entries.partitioningIndex { $0.latestEnd >= from }...] {
      guard entry.began <= to else { break }
      if entry.ended >= from { found.append(entry.index) }
    }
    found.sort()
    return found
  }
}

/// Node problems, indexed by time.
package struct NodeProblemIndex {
  let all: [NodeProblem]
  private let periods: PeriodIndex

  package init(_ problems: [NodeProblem]) {
    all = problems
    periods = PeriodIndex(problems.map { ($0.began, $0.ended) })
  }

  /// The ascending indices of the problems for which `NodeProblem.lasts` is true.
  func lasting(at moment: Instant, before: Int64, after: Int64) -> [Int] {
    periods.overlapping(from: moment - after, to: moment + before)
  }
}
