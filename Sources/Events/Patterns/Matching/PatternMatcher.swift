public import Primitives

/// Matches records against a `PatternSet` and holds the captures of the last match.
///
/// Each worker has its own matcher. Allocates nothing per record.
@safe
public struct PatternMatcher: ~Copyable {
  package let set: PatternSet
  /// The number of expressions tried; its ratio to the number of records measures how selective `PatternDispatchTable` is.
  ///
  /// A field program that fails is not counted, because it costs no more than the literal check before an attempt.
  package internal(set) var tries = 0
  package private(set) var lookupCount = 0
  /// The number of matches abandoned without a result at PCRE2's limit.
  package private(set) var limited = 0
  private var scratch = MatchScratch()
  private let programs: FieldPrograms
  /// A local copy of the set's dispatch table, which avoids retaining and releasing its arrays for every record.
  private let dispatch: PatternDispatchTable
  /// A direct-mapped cache of the candidate ranges for recently seen message prefixes.
  ///
  /// Without it, analysing a busy cluster took 13 % longer.
  private var candidateCache = ReusableBuffer<CandidateCacheEntry>()
  /// The groups captured by the last match.
  ///
  /// Allocated manually: with an array, every match would retain and release the programs' tables.
  @usableFromInline let captured: UnsafeMutablePointer<CapturedGroup>
  /// The number of groups captured by the last match, or -1 if it failed.
  @usableFromInline var capturedCount = -1
  /// The compiled expression of each pattern, or nil until this worker first needs it.
  ///
  /// Unmanaged, because a retain per record would be shared by all workers; `set` owns them.
  private var compiled: [Unmanaged<LineExpression>?]
  /// For each pattern, whether PCRE2 failed to compile it; such patterns are not retried.
  private var broken: [Bool]
  /// Caches the recent matches of the slow path.
  var messages = RecordCache<CachedMatch>()
  /// Caches the reason of recent records, because errors often repeat byte for byte.
  var reasons = RecordCache<ReasonMatch?>()
  /// Caches the reason of recent lines, because records with different messages share their exceptions.
  var lineReasons = RecordCache<ReasonMatch?>()
  /// Caches the reasons that can match lines which differ only in their digits, such as one warning about many clients.
  var reasonCandidates = RecordCache<[Int]>()
  /// By pattern index.
  var reasonStandings = RecordCache<ReasonStanding>()
  /// The groups of the last reason found.
  ///
  /// Similar lines share this array, because reading one per cached line misses the CPU cache.
  var lastReasonGroups: [ByteRange] = []
  /// The number of lines searched for a reason, without stack frames and cache hits.
  var searchedLineCount = 0
  /// The filters built so far, by pattern index.
  var reasonFilters: [Int: TrigramFilter] = [:]
  /// Case-insensitive compilations of reason patterns, by pattern index.
  private var caseless: [Int: LineExpression] = [:]
  /// The number of lines after which prefilters are built; a short log would not repay their cost.
  let prefilterThreshold: Int

  /// Creates a matcher for `set`; if `programs` is false, all expressions run in PCRE2, the reference engine.
  package init(_ set: PatternSet, programs: Bool = true, prefilterThreshold: Int = 128) {
    self.set = set
    self.prefilterThreshold = prefilterThreshold
    dispatch = set.dispatch
    self.programs = programs ? set.programs : set.programs.disabled
    unsafe captured = .allocate(capacity: CapturedGroup.slotCount)
    unsafe captured.initialize(repeating: .none, count: CapturedGroup.slotCount)
    unsafe compiled = Array(repeating: nil, count: set.count)
    broken = Array(repeating: false, count: set.count)
    for _ in 0..<PatternMatcher.candidateCacheSize { candidateCache.append(CandidateCacheEntry()) }
  }

  deinit { unsafe captured.deallocate() }

  /// Returns the pattern of the log `kind` that matches a message, or nil.
  ///
  /// Read the captured fields with `group`.
  /// - Complexity: a table look-up and, nearly always, one regular expression over the message
  package mutating func match(
    record message: ByteRange, in buffer: Span<UInt8>, kind: LogKind
  ) -> PatternIndex? {
    guard message.exists, Int(message.end) <= buffer.count else { return nil }
    return unsafe buffer.withUnsafeBytes { raw in
      unsafe match(raw, from: Int(message.start), to: Int(message.end), kind: kind)
    }
  }

  private mutating func match(
    _ raw: UnsafeRawBufferPointer, from: Int, to: Int, kind: LogKind
  ) -> PatternIndex? {
    lookupCount &+= 1
    let log = dispatch.logs[kind.index]
    guard log.lengths != 0 || log.count != 0, let base = raw.baseAddress else { return nil }
    if log.hasLongestKeys, to &- from >= PatternDispatchTable.longestKey, from &+ 16 <= raw.count,
      let pattern = unsafe matchFastPath(base, from: from, to: to, limit: raw.count, kind: kind)
    {
      return pattern
    }
    return unsafe matchWithCache(raw, from: from, to: to, kind: kind)
  }

  private static let candidateCacheSize = 128

  /// A cached range of candidate patterns for the messages of one log that share their first sixteen bytes.
  ///
  /// The range starts at the first candidate whose prefix agrees with those bytes.
  private struct CandidateCacheEntry: BitwiseCopyable {
    var key: UInt64 = 0
    var afterKey: UInt64 = 0
    var first: Int32 = 0
    /// The exclusive end of the cached range of candidate patterns.
    var end: Int32 = 0
    /// The `LogKind.index` of the log, or -1 if the cache entry is empty.
    var kind: Int = -1
  }

  /// Returns the range of candidate patterns for a message's first sixteen bytes, or nil if no pattern starts with its
  /// first eight.
  @inline(__always)
  private mutating func candidates(_ key: UInt64, _ behind: UInt64, _ kind: LogKind) -> Range<Int>?
  {
    let place =
      Int(truncatingIfNeeded: PackedBytes.mix(key, behind))
      & (PatternMatcher.candidateCacheSize &- 1)
    if candidateCache[place].key == key, candidateCache[place].afterKey == behind,
      candidateCache[place].kind == kind.index
    {
      // The bounds were valid when they were cached.
      return unsafe Range(
        uncheckedBounds: (Int(candidateCache[place].first), Int(candidateCache[place].end)))
    }
    guard
      let slot = dispatch.slot(
        key, PatternDispatchTable.tag(kind, PatternDispatchTable.longestKey)),
      slot.first >= 0, Int(slot.first) &+ Int(slot.count) <= dispatch.candidates.count
    else { return nil }
    let end = Int(slot.first) &+ Int(slot.count)
    var first = Int(slot.first)
    while first < end, !dispatch.candidates[first].matchesAfterKey(behind) { first &+= 1 }
    candidateCache[place] = CandidateCacheEntry(
      key: key, afterKey: behind, first: Int32(truncatingIfNeeded: first),
      end: Int32(truncatingIfNeeded: end), kind: kind.index)
    return first..<end
  }

  /// Returns the first pattern that shares the message's first eight bytes and whose `FieldProgram` matches; this fast
  /// path handles nearly all records.
  ///
  /// Returns nil if the slow path must decide. The message must have at least eight bytes, and sixteen must be
  /// readable.
  @inline(__always)
  private mutating func matchFastPath(
    _ base: UnsafeRawPointer, from: Int, to: Int, limit: Int, kind: LogKind
  ) -> PatternIndex? {
    let behind = unsafe PackedBytes.whole(base, at: from &+ PatternDispatchTable.longestKey)
    guard let range = unsafe candidates(PackedBytes.whole(base, at: from), behind, kind) else {
      return nil
    }
    return unsafe dispatch.candidates.withUnsafeBufferPointer { candidates in
      guard var candidate = candidates.baseAddress else { return nil }
      let last = unsafe candidate + range.upperBound
      unsafe candidate += range.lowerBound
      while unsafe candidate < last {
        if unsafe candidate.pointee.matchesAfterKey(behind) {
          let pattern = unsafe Int(candidate.pointee.pattern)
          guard programs.has(pattern) else { return nil }
          if unsafe programs.run(pattern, base, from: from, to: to, limit: limit, into: captured) {
            capturedCount = programs.groupCount(pattern)
            tries &+= 1
            return PatternIndex(pattern)
          }
        }
        unsafe candidate += 1
      }
      return nil
    }
  }

  /// Finds the matching pattern the slow way, by looking up message prefixes of every length and then trying the
  /// patterns without a literal prefix.
  ///
  /// Not inlined: it needs a large stack frame and few records reach it.
  @inline(never)
  mutating func matchSlowPath(
    _ raw: UnsafeRawBufferPointer, from: Int, to: Int, kind: LogKind
  ) -> PatternIndex? {
    let log = dispatch.logs[kind.index]
    guard let base = raw.baseAddress else { return nil }
    let word = unsafe PackedBytes.word(base, at: from, count: to &- from, limit: to)
    var length = min(PatternDispatchTable.longestKey, to &- from)
    while length >= PatternDispatchTable.shortestKey {
      if log.lengths & (1 &<< UInt16(truncatingIfNeeded: length)) != 0,
        let slot = dispatch.slot(
          word & PackedBytes.mask(length), PatternDispatchTable.tag(kind, length)),
        let hit = unsafe first(of: Int(slot.first), Int(slot.count), raw, from: from, to: to)
      {
        return hit
      }
      length &-= 1
    }
    if kind == .client, lookupCount > prefilterThreshold {
      return unsafe matchByKeyword(raw, from: from, to: to)
    }
    return unsafe first(of: Int(log.first), Int(log.count), raw, from: from, to: to)
  }

  /// Tries only those application patterns without a prefix whose literal occurs in the message.
  ///
  /// An application's own lines match nothing. Searching them for each literal in turn took 63 % of a run.
  @inline(never)
  private mutating func matchByKeyword(_ raw: UnsafeRawBufferPointer, from: Int, to: Int)
    -> PatternIndex?
  {
    let start = Int(dispatch.logs[LogKind.client.index].first)
    let bytes = unsafe raw.assumingMemoryBound(to: UInt8.self)
    let offsets = unsafe set.applicationSearch.candidates(
      in: ByteRange(from, to), of: Span(_unsafeElements: bytes))
    for offset in offsets {
      if let hit = unsafe first(of: start + offset, 1, raw, from: from, to: to) { return hit }
    }
    return nil
  }

  private mutating func first(
    of start: Int, _ count: Int, _ raw: UnsafeRawBufferPointer, from: Int, to: Int
  ) -> PatternIndex? {
    guard let base = raw.baseAddress else { return nil }
    // No overflow: `from` is an offset in the buffer.
    let behind =
      from &+ 16 <= raw.count
      ? unsafe PackedBytes.whole(base, at: from &+ PatternDispatchTable.longestKey) : nil
    for i in start..<(start &+ count) {
      let candidate = dispatch.candidates[i]
      // The bytes after the key rule out half of the candidates.
      if let behind, !candidate.matchesAfterKey(behind) { continue }
      // A field program rejects a message as fast as the literal check would.
      guard
        unsafe programs.has(Int(candidate.pattern))
          || containsLiterals(candidate, raw, from: from, to: to)
      else { continue }
      if unsafe tryPattern(Int(candidate.pattern), raw, from: from, to: to) {
        return PatternIndex(Int(candidate.pattern))
      }
    }
    return nil
  }

  private func containsLiterals(
    _ candidate: PatternDispatchTable.Candidate, _ raw: UnsafeRawBufferPointer, from: Int, to: Int
  ) -> Bool {
    let (prefix, inner) = (candidate.prefix, candidate.inner)
    guard Int(prefix.count) <= to &- from, let base = raw.baseAddress else { return false }
    return unsafe dispatch.arena.withUnsafeBytes { arena in
      guard let literals = arena.baseAddress else { return prefix.count == 0 && inner.count == 0 }
      return unsafe PackedBytes.equal(
        literals + Int(prefix.start), base + from, count: Int(prefix.count))
        && (inner.count == 0
          || ByteSearch.holds(
            literals + Int(inner.start), count: Int(inner.count), in: base,
            from: from &+ Int(candidate.innerFrom), to: to))
    }
  }

  private mutating func tryPattern(
    _ pattern: Int, _ raw: UnsafeRawBufferPointer, from: Int, to: Int
  ) -> Bool {
    if programs.has(pattern), let base = raw.baseAddress {
      let isMatch = unsafe programs.run(
        pattern, base, from: from, to: to, limit: raw.count, into: captured)
      capturedCount = isMatch ? programs.groupCount(pattern) : -1
      if isMatch { tries &+= 1 }
      return isMatch
    }
    return unsafe matchWithPCRE2(pattern, raw, from: from, to: to)
  }

  /// Matches one pattern with PCRE2.
  ///
  /// Not inlined, or its setup would run for every record.
  @inline(never)
  private mutating func matchWithPCRE2(
    _ pattern: Int, _ raw: UnsafeRawBufferPointer, from: Int, to: Int, anyCase: Bool = false
  ) -> Bool {
    capturedCount = -1
    tries &+= 1
    guard let ready = unsafe expression(pattern, anyCase) else { return false }
    // The set, or `caseless`, owns the expression for longer than this call.
    let outcome = unsafe ready._withUnsafeGuaranteedRef {
      unsafe scratch.match($0.pattern, in: raw, from: from, to: to)
    }
    switch outcome {
    case .matched:
      let count = scratch.groupCount
      for number in 0...count {
        unsafe captured[number] = CapturedGroup(scratch.group(number))
      }
      // PCRE2 may report fewer groups than the source has: after `(?n)`, unnamed groups do not capture.
      for number in count..<PatternMatcher.maxGroups { unsafe captured[number + 1] = .none }
      capturedCount = count
      return true
    case .no: return false
    case .limit:
      limited &+= 1
      return false
    }
  }

  private mutating func expression(_ pattern: Int, _ anyCase: Bool) -> Unmanaged<LineExpression>? {
    if anyCase {
      let source = "(?i)" + set.expressions[pattern].source
      if caseless[pattern] == nil { caseless[pattern] = try? LazyCompiledRegex(source).compiled() }
      guard let ready = caseless[pattern] else { return nil }
      return unsafe Unmanaged.passUnretained(ready)
    }
    if let ready = unsafe compiled[pattern] { return unsafe ready }
    guard !broken[pattern] else { return nil }
    do throws(PatternError) {
      let ready = unsafe Unmanaged.passUnretained(try set.expressions[pattern].compiled())
      unsafe compiled[pattern] = ready
      return unsafe ready
    } catch {
      broken[pattern] = true
      return nil
    }
  }

  /// Whether one given pattern matches, whatever its log.
  package mutating func matches(
    _ pattern: PatternIndex, record message: ByteRange, in buffer: Span<UInt8>,
    anyCase: Bool = false
  ) -> Bool {
    guard message.exists, Int(message.end) <= buffer.count else { return false }
    let (pattern, from, to) = (Int(pattern.rawValue), Int(message.start), Int(message.end))
    return unsafe buffer.withUnsafeBytes { raw in
      unsafe anyCase
        ? matchWithPCRE2(pattern, raw, from: from, to: to, anyCase: true)
        : tryPattern(pattern, raw, from: from, to: to)
    }
  }

  /// The longest line for an unanchored search, whose total work PCRE2's match limit does not bound.
  private static let maxSearchBytes = 1_024

  /// Whether a reason matches a line without line feeds; only its named groups can be read afterwards.
  ///
  /// PCRE2 searches for `X` about ten times as fast as it backtracks through `^.*X`, which took 4 % of an error storm.
  mutating func matches(
    reason: PatternIndex, line: ByteRange, in buffer: Span<UInt8>, anyCase: Bool
  ) -> Bool {
    let index = Int(reason.rawValue)
    guard !anyCase, line.count <= PatternMatcher.maxSearchBytes, set.fields[index].isEmpty,
      set.definitions[index].isBuiltIn, let search = set.expressions[index].unanchored()
    else { return matches(reason, record: line, in: buffer, anyCase: anyCase) }
    capturedCount = -1
    let outcome = scratch.match(
      search.pattern, in: buffer, from: Int(line.start), to: Int(line.end))
    if outcome == .limit { limited &+= 1 }
    return outcome == .matched
  }

  package static let maxGroups = Pattern.maxGroups

  /// The groups of the last match, indexed by group number up to `maxGroups` and valid until the next match.
  ///
  /// Groups that did not participate, and `CapturedGroup.noGroup`, have no range. Slots beyond the pattern's groups
  /// hold stale values.
  package var groups: UnsafePointer<CapturedGroup> {
    @inline(__always) get { unsafe UnsafePointer(captured) }
  }

  /// Returns the buffer range of a group of the last match, or `none` if the group did not participate.
  @inlinable @inline(__always)
  public func group(_ number: Int) -> ByteRange {
    unsafe number >= 0 && number <= capturedCount ? captured[number].range : .none
  }
}
