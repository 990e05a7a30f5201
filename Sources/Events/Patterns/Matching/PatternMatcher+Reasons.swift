package import Primitives

// The search for the cause of an error in the lines of its record.
extension PatternMatcher {
  /// A reason that matched a line, independent of the line's position in a buffer.
  struct ReasonMatch {
    var reason: PatternIndex
    /// Tier × number of reasons + the reason's position among them; the lowest wins.
    var rank: Int
    var isWrapper: Bool
    /// The captured groups by number, relative to the start of the line; group 0 is not stored.
    var groups: [ByteRange]
    /// The offset of the line in its record.
    var lineOffset = 0
  }

  /// The maximum number of lines of a record to search for a reason, not counting stack frames.
  private static let maxLines = 64

  /// Returns the reason pattern that best explains an error record, or nil; read its fields with `group`.
  ///
  /// Errors that need a restart rank first, then other errors, then notices, then generic wrappers, since a stack trace
  /// starts with the wrapper and names the cause later. On a tie the earlier pattern wins. Stack frames are searched
  /// only if the other lines yield at most a wrapper.
  ///
  /// Set `isTyped` if a user may have retyped the lines: a case-insensitive search then follows a failed exact one.
  /// - Complexity: O(record length), plus one expression for each reason whose keyword occurs in a line
  package mutating func reason(
    in record: ByteRange, of buffer: Span<UInt8>, isTyped: Bool = false
  ) -> PatternIndex? {
    reason(record, buffer, anyCase: false)
      ?? (isTyped ? reason(record, buffer, anyCase: true) : nil)
  }

  private mutating func reason(
    _ record: ByteRange, _ buffer: Span<UInt8>, anyCase: Bool
  ) -> PatternIndex? {
    guard record.exists, Int(record.end) <= buffer.count else { return nil }
    let counted = tries
    defer { tries = counted }
    // A single line has a cache of its own.
    let hasSeveralLines = ByteSearch.find(10, in: buffer, range: record) != nil
    let key = hasSeveralLines ? PatternMatcher.cacheKey(record, buffer, anyCase: anyCase) : nil
    var found: ReasonMatch?
    if let key, let cached = reasons[key] {
      found = cached
    } else {
      found = bestReason(in: record, of: buffer, byFrames: false, anyCase: anyCase)
      if found?.isWrapper ?? true {
        found = bestReason(in: record, of: buffer, byFrames: true, anyCase: anyCase) ?? found
      }
      if let winner = found, standing(of: winner.reason).isHarmlessIfInternal,
        let own = set.index(of: PatternDefinition.ownRecord),
        matches(own, record: record, in: buffer)
      {
        found = ReasonMatch(reason: own, rank: winner.rank, isWrapper: true, groups: [.none])
      }
      if let key { reasons[key] = .some(found) }
    }
    guard let found else { return nil }
    let lineStart = Int(record.start) + found.lineOffset
    for (number, range) in found.groups.enumerated() {
      unsafe captured[number] = CapturedGroup(range.shifted(by: lineStart))
    }
    capturedCount = found.groups.count - 1
    return found.reason
  }

  /// Hashes every byte, digits included, because a reason may depend on any of them.
  private static func cacheKey(_ text: ByteRange, _ buffer: Span<UInt8>, anyCase: Bool) -> UInt64 {
    Interner.hash(buffer.extracting(Int(text.start)..<Int(text.end))) ^ (anyCase ? 1 : 0)
  }

  /// Returns the best-ranked reason in a record, searching either only stack frames or only other lines.
  private mutating func bestReason(
    in record: ByteRange, of buffer: Span<UInt8>, byFrames: Bool, anyCase: Bool
  ) -> ReasonMatch? {
    let end = Int(record.end)
    var start = Int(record.start)
    var examined = 0
    var best: ReasonMatch?
    while start < end, examined < PatternMatcher.maxLines, best?.rank != 0 {
      let stop = ByteSearch.find(10, in: buffer, range: ByteRange(start, end)) ?? end
      let line = ByteRange(start, stop > start && buffer[stop - 1] == 13 ? stop - 1 : stop)
      start = stop + 1
      if line.isEmpty || PatternMatcher.isFrame(line, in: buffer) != byFrames { continue }
      examined += 1
      if let found = bestReason(inLine: line, of: buffer, isFrame: byFrames, anyCase: anyCase),
        found.rank < best?.rank ?? .max
      {
        best = found
        best?.lineOffset = Int(line.start) - Int(record.start)
      }
    }
    return best
  }

  /// Returns the best-ranked reason in one line.
  ///
  /// Without the cache, this search took a quarter of the time in an error storm.
  private mutating func bestReason(
    inLine line: ByteRange, of buffer: Span<UInt8>, isFrame: Bool, anyCase: Bool
  ) -> ReasonMatch? {
    let key = PatternMatcher.cacheKey(line, buffer, anyCase: anyCase)
    if let cached = lineReasons[key] { return cached }
    let candidates = buffer.extracting(Int(line.start)..<Int(line.end)).withMaskedDigits {
      self.candidates(for: $0, isFrame: isFrame)
    }
    guard !candidates.isEmpty else { return nil }
    var best: ReasonMatch?
    for place in candidates {
      let reason = set.reasons[place]
      guard matches(reason: reason, line: line, in: buffer, anyCase: anyCase) else { continue }
      let standing = standing(of: reason)
      let rank = place + standing.tier * set.reasons.count
      if rank < best?.rank ?? .max {
        var groups = [ByteRange](repeating: .none, count: capturedCount + 1)
        for number in groups.indices.dropFirst() {
          groups[number] = group(number).shifted(by: -Int(line.start))
        }
        if groups != lastReasonGroups { lastReasonGroups = groups }
        best = ReasonMatch(
          reason: reason, rank: rank, isWrapper: standing.isWrapper, groups: lastReasonGroups)
      }
      // Within a line the first reason wins, even a notice: it is more specific than a later, general warning.
      if standing.isFinal { break }
    }
    lineReasons[key] = .some(best)
    return best
  }

  /// What decides between the reasons that match; the definition itself is costly to copy.
  struct ReasonStanding {
    let tier: Int
    let isWrapper: Bool
    /// True if no later reason of the same line can replace it.
    let isFinal: Bool
    let isHarmlessIfInternal: Bool
  }

  private mutating func standing(of reason: PatternIndex) -> ReasonStanding {
    if let known = reasonStandings[UInt64(reason.rawValue)] { return known }
    let error = set[reason].declaredError
    let isWrapper = error?.isWrapper == true
    let isSevere = error.map { $0.severity > .notice } ?? false
    let standing = ReasonStanding(
      tier: isWrapper ? 3 : !isSevere ? 2 : error?.needsRestart == true ? 0 : 1,
      isWrapper: isWrapper, isFinal: error?.isWrapper == false && error?.severity != .info,
      isHarmlessIfInternal: error?.suppressionConditions.contains(.internal) == true)
    reasonStandings[UInt64(reason.rawValue)] = standing
    return standing
  }

  /// The positions of the reasons that pass the prefilters for a line with masked digits.
  private mutating func candidates(for shape: Span<UInt8>, isFrame: Bool) -> [Int] {
    let key = Interner.hash(shape)
    if let cached = reasonCandidates[key] { return cached }
    var places = set.reasonSearch.candidates(in: ByteRange(0, shape.count), of: shape)
    places.removeAll { set.matchesStackFrames(set.reasons[$0]) != isFrame }
    if !isFrame, !places.isEmpty {
      searchedLineCount += 1
      guard searchedLineCount > prefilterThreshold else { return places }
      let trigrams = TrigramSet(shape)
      places.removeAll { !filter(of: set.reasons[$0]).passes(trigrams) }
    }
    reasonCandidates[key] = places
    return places
  }

  private mutating func filter(of reason: PatternIndex) -> TrigramFilter {
    let index = Int(reason.rawValue)
    if let filter = reasonFilters[index] { return filter }
    // A user's expression may have syntax that `ParsedRegex` reads as literals, such as `{,3}`.
    let filter =
      set[reason].isBuiltIn ? TrigramFilter(set.expressions[index].source) : TrigramFilter()
    reasonFilters[index] = filter
    return filter
  }

  /// Whether a line is a stack frame, at any indentation, or a command echoed by a shell (`set -x`).
  private static func isFrame(_ line: ByteRange, in buffer: Span<UInt8>) -> Bool {
    var start = Int(line.start)
    while start < Int(line.end), buffer[start] == 9 || buffer[start] == 32 { start += 1 }
    let rest = ByteRange(start, Int(line.end))
    // A web page may have joined a whole stack trace into one line.
    return ByteSearch.hasPrefix("at ", in: buffer, range: rest)
      && ByteSearch.find("Caused by: ", in: buffer, range: rest) == nil
      || ByteSearch.hasPrefix("+ ", in: buffer, range: rest)
  }
}

extension PatternDefinition {
  /// The id of the reason that recognises Nacos's own records, and replaces a reason that is harmless for them.
  package static let ownRecord = "reasons.own-record"
}

extension ByteRange {
  fileprivate func shifted(by offset: Int) -> ByteRange {
    exists ? ByteRange(Int(start) + offset, Int(end) + offset) : .none
  }
}
