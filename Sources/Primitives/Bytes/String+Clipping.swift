/// Truncation, which must happen before escaping because escaped text cannot be cut safely.
extension String {
  /// Truncates the text to `limit` characters, ending with `…`.
  package func clipped(to limit: Int) -> String {
    guard unicodeScalars.count > limit else { return self }
    return String(UnicodeScalarView(unicodeScalars.prefix(max(0, limit - 1)))) + "…"
  }

  /// Shortens the text to `limit` characters by removing its middle; two thirds come from the start.
  package func clippedInside(to limit: Int) -> String {
    guard unicodeScalars.count > limit, limit > 3 else { return clipped(to: limit) }
    let tail = (limit - 1) / 3
    let head = unicodeScalars.prefix(limit - 1 - tail)
    return String(UnicodeScalarView(head)) + "…"
      + String(UnicodeScalarView(unicodeScalars.suffix(tail)))
  }
}
