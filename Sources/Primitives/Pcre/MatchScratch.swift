import CPCRE2

/// One thread's state for regex matching: PCRE2's match data, limits and JIT stack.
///
/// It is reused for all patterns and allocates nothing after `init`. It is `Sendable` because it has a single owner and
/// shares no memory.
///
/// JIT code honours the match limit (counted more coarsely than by the interpreter) but ignores the depth and heap
/// limits, so the caller must cap the subject's length. Source: pcre2api(3), "The match context".
@safe
public struct MatchScratch: ~Copyable, @unchecked Sendable {
  private let data: OpaquePointer
  private let context: OpaquePointer
  private let stack: OpaquePointer?
  /// Pairs of offsets in `data`: group n is at 2n and 2n + 1, relative to where the match began.
  private let pairs: UnsafeMutablePointer<Int>
  private let unset: Int
  private var start = 0
  /// The number of capture groups in the last match, excluding group 0; -1 if nothing matched.
  public private(set) var groupCount = -1

  /// Creates match state that aborts after `matchLimit` steps, at a depth of 5,000, or at 4 MiB of heap.
  ///
  /// PCRE2's own default is 10 million steps, which take about a second.
  public init(matchLimit: UInt32 = 100_000) {
    guard let data = unsafe pcre2_match_data_create_8(UInt32(Pattern.maxGroups + 1), nil),
      let context = unsafe pcre2_match_context_create_8(nil),
      let pairs = unsafe pcre2_get_ovector_pointer_8(data)
    else { preconditionFailure("no memory for a match of \(Pattern.maxGroups) groups") }
    unsafe self.data = data
    unsafe self.context = context
    unsafe self.pairs = UnsafeMutableRawPointer(pairs).assumingMemoryBound(to: Int.self)
    unset = cpcre2_unset()
    unsafe pcre2_set_match_limit_8(context, matchLimit)
    unsafe pcre2_set_depth_limit_8(context, 5_000)
    unsafe pcre2_set_heap_limit_8(context, 4_096)
    unsafe stack = pcre2_jit_stack_create_8(32 * 1024, 512 * 1024, nil)
    if let stack = unsafe stack {
      unsafe pcre2_jit_stack_assign_8(context, nil, UnsafeMutableRawPointer(stack))
    }
  }

  deinit {
    unsafe pcre2_match_data_free_8(data)
    unsafe pcre2_match_context_free_8(context)
    if let stack = unsafe stack { unsafe pcre2_jit_stack_free_8(stack) }
  }

  /// Matches `pattern` at the start of `from..<to`; `^` and `$` refer to the ends of that range.
  @discardableResult
  public mutating func match(
    _ pattern: borrowing Pattern, in bytes: UnsafeRawBufferPointer, from: Int, to: Int
  ) -> MatchOutcome {
    precondition(
      from >= 0 && from <= to && to <= bytes.count, "match in \(from)..<\(to) of \(bytes.count)")
    groupCount = -1
    // An empty buffer may have no address; any will do, since no byte is read there.
    let base = unsafe bytes.baseAddress ?? UnsafeRawPointer(pairs)
    let subject = unsafe (base + from).assumingMemoryBound(to: UInt8.self)
    let result = unsafe pcre2_match_8(pattern.code, subject, to &- from, 0, 0, data, context)
    if result > 0 {
      start = from
      groupCount = pattern.captureCount
      return .matched
    }
    return result == PCRE2_ERROR_NOMATCH ? .no : .limit
  }

  /// Whether `pattern` matches `bytes` at `from`, the subject ending at `to`.
  @discardableResult
  public mutating func match(
    _ pattern: borrowing Pattern, in bytes: Span<UInt8>, from: Int, to: Int
  ) -> MatchOutcome {
    // The buffer pointer is used within the closure only.
    unsafe bytes.withUnsafeBytes { unsafe match(pattern, in: $0, from: from, to: to) }
  }

  /// Returns the buffer range of a group in the last match (0 is the whole match), or `none` if it did not match.
  @inline(__always)
  public func group(_ number: Int) -> ByteRange {
    guard number >= 0, number <= groupCount else { return .none }
    let from = unsafe pairs[2 &* number]
    guard from != unset else { return .none }
    return unsafe ByteRange(start &+ from, start &+ pairs[2 &* number &+ 1])
  }

  /// Returns the length of the longest prefix of `text` that matches `pattern` or could be extended to a match.
  ///
  /// It runs a binary search with partial matches in PCRE2's interpreter, which suits single lines but not whole logs.
  /// Source: pcre2partial(3).
  /// - Complexity: O(log `text.count`) matches
  package mutating func reach(of pattern: borrowing Pattern, in text: Span<UInt8>) -> Int {
    // Binary search works because every prefix of a partial match is also a partial match.
    var good = 0
    var bad = text.count + 1
    while bad - good > 1 {
      let middle = good + (bad - good) / 2
      if agrees(pattern, text.extracting(0..<middle)) { good = middle } else { bad = middle }
    }
    return good
  }

  private mutating func agrees(_ pattern: borrowing Pattern, _ text: Span<UInt8>) -> Bool {
    unsafe text.withUnsafeBufferPointer { buffer in
      guard let base = buffer.baseAddress else { return true }
      let options = UInt32(PCRE2_PARTIAL_SOFT | PCRE2_NO_JIT)
      let result = unsafe pcre2_match_8(pattern.code, base, buffer.count, 0, options, data, context)
      return result >= 0 || result == PCRE2_ERROR_PARTIAL
    }
  }
}

/// The result of a regex match.
public enum MatchOutcome: Sendable {
  /// The pattern matched, and its groups are available until the next match.
  case matched
  /// The pattern did not match.
  case no
  /// Matching was aborted at a resource limit, so the result is unknown and the caller should count it.
  case limit
}
