import Primitives

// The cache for messages that the fast path cannot match.
extension PatternMatcher {
  /// A match and its groups, independent of the message's position in a buffer.
  struct CachedMatch {
    static var maxGroups: Int { 7 }

    var pattern: PatternIndex
    var groupCount: Int
    /// The bounds of each group, relative to the start of the message; -1 if the group did not participate.
    var starts = SIMD8<Int16>(repeating: -1)
    var ends = SIMD8<Int16>(repeating: -1)
  }

  /// Matches a message on the slow path, unless the same message was matched recently.
  ///
  /// Servers repeat their warnings byte for byte. Matching each one took 7 % of an error storm.
  @inline(never)
  mutating func matchWithCache(
    _ raw: UnsafeRawBufferPointer, from: Int, to: Int, kind: LogKind
  ) -> PatternIndex? {
    // An application's own lines rarely repeat.
    guard kind != .client, lookupCount > prefilterThreshold, from < to, to - from <= Int(Int16.max),
      let base = raw.baseAddress
    else { return unsafe matchSlowPath(raw, from: from, to: to, kind: kind) }
    let key = unsafe PackedBytes.secretHash(base + from, count: to - from) ^ UInt64(kind.index)
    if let cached = messages[key] {
      restoreGroups(of: cached, at: from)
      return cached.pattern
    }
    let limitedBefore = limited
    guard let pattern = unsafe matchSlowPath(raw, from: from, to: to, kind: kind) else {
      return nil
    }
    // In a user's expression, `(?n)` can number the fields beyond `capturedCount`.
    if limited == limitedBefore, capturedCount <= CachedMatch.maxGroups,
      set.definitions[Int(pattern.rawValue)].isBuiltIn
    {
      var match = CachedMatch(pattern: pattern, groupCount: capturedCount)
      for number in 0...capturedCount {
        let range = unsafe captured[number].range
        guard range.exists else { continue }
        match.starts[number] = Int16(truncatingIfNeeded: Int(range.start) - from)
        match.ends[number] = Int16(truncatingIfNeeded: Int(range.end) - from)
      }
      messages[key] = match
    }
    return pattern
  }

  private mutating func restoreGroups(of match: CachedMatch, at offset: Int) {
    for number in 0...match.groupCount {
      let (start, end) = (Int(match.starts[number]), Int(match.ends[number]))
      unsafe captured[number] = CapturedGroup(
        start < 0 ? .none : ByteRange(offset + start, offset + end))
    }
    capturedCount = match.groupCount
  }
}
