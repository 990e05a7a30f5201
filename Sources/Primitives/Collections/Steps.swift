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
    all.indices.map { (range(at: $0), all[$0].value) }
  }

  /// The periods of the values that satisfy a predicate, in time order.
  package func ranges(where isWanted: (Value) -> Bool) -> [Range<Instant>] {
    all.indices.compactMap { isWanted(all[$0].value) ? range(at: $0) : nil }
  }

  private func range(at index: Int) -> Range<Instant> {
    all[index].from..<(index + 1 < all.count ? all[index + 1].from : .distantFuture)
  }

  /// Replaces the values in a period.
  package mutating func set(_ value: Value, from: Instant, to: Instant = .distantFuture) {
    guard from < to else { return }
    if to == .distantFuture, from > all[all.count - 1].from { return all.append((from, value)) }
    let replaced =
      all.partitioningIndex { $0.from >= from }..<all.partitioningIndex { $0.from > to }
    all.replaceSubrange(
      replaced, with: to == .distantFuture ? [(from, value)] : [(from, value), (to, self[to])])
  }
}
