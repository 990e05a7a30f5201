package import Primitives

/// A value that changes at points in time, and is defined for all time.
package struct Steps<Value> {
  /// In time order; the first begins in the distant past.
  package private(set) var all: [(from: Instant, value: Value)]

  package init(_ initial: Value) { all = [(.distantPast, initial)] }

  package var last: Value { all[all.count - 1].value }

  package subscript(moment: Instant) -> Value {
    all[max(1, all.partitioningIndex { $0.from > moment }) - 1].value
  }

  package var periods: [(range: Range<Instant>, value: Value)] {
    all.indices.map {
      (all[$0].from..<($0 + 1 < all.count ? all[$0 + 1].from : .distantFuture), all[$0].value)
    }
  }

  /// Replaces the values in a period.
  package mutating func set(_ value: Value, from: Instant, to: Instant = .distantFuture) {
    guard from < to else { return }
    let replaced =
      all.partitioningIndex { $0.from >= from }..<all.partitioningIndex { $0.from > to }
    all.replaceSubrange(
      replaced, with: to == .distantFuture ? [(from, value)] : [(from, value), (to, self[to])])
  }
}
