import Primitives
internal import Synchronization

/// A regular expression that is compiled on first use and shared by all workers.
///
/// Compiling 600 patterns up front takes 24–37 ms.
final class LazyCompiledRegex: Sendable {
  let source: String
  private let slot = AtomicLazyReference<LineExpression>()
  private let unanchoredSlot = AtomicLazyReference<LineExpression>()

  init(_ source: String) { self.source = source }

  /// Returns the compiled expression, compiling it on first use.
  ///
  /// Concurrent callers may both compile it; one result is kept.
  /// - Throws: `PatternError` if PCRE2 rejects the expression.
  func compiled() throws(PatternError) -> LineExpression {
    if let ready = slot.load() { return ready }
    return slot.storeIfNil(try LineExpression(source))
  }

  /// Returns an expression of the form `^.*X` as a search for `X`, or nil if it has another form.
  ///
  /// Both match the same single lines, but the search finds the first occurrence instead of the last.
  func unanchored() -> LineExpression? {
    if let ready = unanchoredSlot.load() { return ready }
    guard source.hasPrefix("^.*"), !source.hasPrefix("^.*?"), !source.hasPrefix("^.*+"),
      let search = try? LineExpression(String(source.dropFirst(3)), isAnchored: false)
    else { return nil }
    return unanchoredSlot.storeIfNil(search)
  }
}
