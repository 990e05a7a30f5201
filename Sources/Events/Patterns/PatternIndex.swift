/// The dense, zero-based index of a pattern in its `PatternSet`.
package struct PatternIndex: Hashable, Comparable, Sendable {
  package var rawValue: Int32
  package init(_ rawValue: Int) { self.rawValue = Int32(truncatingIfNeeded: rawValue) }
  /// Orders patterns by their position in the `PatternSet`, which is their matching order.
  package static func < (a: PatternIndex, b: PatternIndex) -> Bool { a.rawValue < b.rawValue }
}
