import Primitives

/// A hash table that maps the first bytes of a message to the few patterns that can match it, usually just one.
///
///     message   [PUSH-SUCC] 13ms, all delay time 541ms, SLA 543ms, Service{…
///               └─ key ─┘└ the rest of the prefix   └─ inner ─┘ the longest literal after it
///
/// A pattern whose literal prefixes have at least three bytes is stored under each prefix, keyed by up to eight bytes.
/// Other patterns are tried last, and only if the message contains a literal that they require.
struct PatternDispatchTable: Equatable, Sendable {
  /// The location of a literal's bytes in `arena`.
  struct LiteralRange: BitwiseCopyable, Equatable, Sendable {
    var start: Int32 = 0
    var count: Int32 = 0
  }

  /// A pattern, with the literals that a message must contain before the pattern is tried.
  struct Candidate: Equatable, Sendable {
    var pattern: Int32 = 0
    /// The literal that every match starts with; the table lookup has already compared its first eight bytes.
    var prefix = LiteralRange()
    /// A literal that every match contains at offset `innerFrom` or later; empty if there is none.
    var inner = LiteralRange()
    var innerFrom: Int32 = 0
    /// Bytes 9 to 16 of the pattern's literal prefix, packed into an integer for one comparison; `mask` selects the
    /// valid bits.
    var word: UInt64 = 0
    var mask: UInt64 = 0

    /// Whether bytes 9 to 16 of a message agree with this pattern's literal prefix.
    @inline(__always)
    func matchesAfterKey(_ afterKey: UInt64) -> Bool { (afterKey ^ word) & mask == 0 }
  }

  /// A hash table entry: up to eight leading message bytes (the key) and the range of patterns that start with them.
  struct Slot: Equatable, Sendable {
    var key: UInt64 = 0
    /// The log kind × 16 plus the byte count of `key`, so that all logs and prefix lengths share one table; 0 marks a
    /// free slot.
    var tag: UInt16 = 0
    var count: UInt16 = 0
    var first: Int32 = 0
  }

  /// The prefix lengths to look up for one log kind, and the range of its patterns that have no literal prefix.
  struct LogKindDispatchInfo: Equatable, Sendable {
    /// A bit set in which bit n means that a pattern of this log is indexed by its first n bytes.
    var lengths: UInt16 = 0
    var first: Int32 = 0
    var count: Int32 = 0
    /// Whether any pattern of this log is indexed by a full `longestKey` bytes, as the matcher's fast path requires.
    var hasLongestKeys: Bool { lengths & 1 &<< UInt16(PatternDispatchTable.longestKey) != 0 }
  }

  static let shortestKey = 3
  static let longestKey = 8

  var arena: [UInt8] = []
  var candidates: [Candidate] = []
  var slots: [Slot] = []
  var mask = 0
  /// The entry for each log kind, indexed by `LogKind.rawValue`.
  var logs: [LogKindDispatchInfo] = []

  static func hash(_ key: UInt64, _ tag: UInt16) -> Int {
    let mixed = (key ^ UInt64(tag) &* 0x9E37_79B9_7F4A_7C15) &* 0xFF51_AFD7_ED55_8CCD
    return Int(truncatingIfNeeded: mixed >> 32)
  }

  static func tag(_ kind: LogKind, _ length: Int) -> UInt16 {
    UInt16(truncatingIfNeeded: kind.index) &* 16 &+ UInt16(truncatingIfNeeded: length)
  }

  /// Returns the table entry for a message's leading bytes, or nil if no pattern is indexed by them.
  func slot(_ key: UInt64, _ tag: UInt16) -> Slot? {
    var index = PatternDispatchTable.hash(key, tag) & mask
    while true {
      let slot = slots[index]
      if slot.tag == 0 { return nil }
      if slot.tag == tag, slot.key == key { return slot }
      index = (index &+ 1) & mask
    }
  }
}

extension PatternDispatchTable {
  /// Builds the table from each pattern's literals and the logs in which the pattern occurs.
  init(_ patterns: [(literals: PatternLiterals, logs: [LogKind])]) {
    self.init()
    logs = Array(repeating: LogKindDispatchInfo(), count: 256)
    // Keep the load factor at most 80 %, even if all candidates have different keys.
    let count = patterns.reduce(0) { $0 + $1.literals.candidates.count * $1.logs.count }
    var size = 64
    while size < count + count / 4 + 2 { size *= 2 }
    slots = Array(repeating: Slot(), count: size)
    mask = size - 1
    // One list per slot, then one per log. Each is sorted by longest prefix first, then by pattern order.
    var lists = Array(repeating: [Candidate](), count: size + logs.count)
    for (pattern, own) in patterns.enumerated() {
      let base = Int32(arena.count)
      arena += own.literals.bytes
      for candidate in own.literals.candidates {
        var candidate = candidate
        candidate.pattern = Int32(pattern)
        candidate.prefix.start += base
        candidate.inner.start += base
        let afterKey = max(0, Int(candidate.prefix.count) - PatternDispatchTable.longestKey)
        candidate.word = PackedBytes.word(
          in: arena, at: Int(candidate.prefix.start) + PatternDispatchTable.longestKey,
          count: afterKey)
        candidate.mask = PackedBytes.mask(afterKey)
        for log in own.logs {
          let list = claimSlot(of: candidate.prefix, in: log)
          let at = lists[list].firstIndex { $0.prefix.count < candidate.prefix.count }
          lists[list].insert(candidate, at: at ?? lists[list].count)
        }
      }
    }
    for index in slots.indices {
      slots[index].first = Int32(candidates.count)
      slots[index].count = UInt16(lists[index].count)
      candidates += lists[index]
    }
    for index in logs.indices {
      logs[index].first = Int32(candidates.count)
      logs[index].count = Int32(lists[size + index].count)
      candidates += lists[size + index]
    }
  }

  /// Returns the slot index for a prefix, claiming a free slot if needed.
  ///
  /// For an empty prefix, returns `slots.count` plus the log's index.
  private mutating func claimSlot(of prefix: LiteralRange, in log: LogKind) -> Int {
    guard prefix.count > 0 else { return slots.count + log.index }
    let length = min(Int(prefix.count), PatternDispatchTable.longestKey)
    let key = PackedBytes.word(in: arena, at: Int(prefix.start), count: length)
    let tag = PatternDispatchTable.tag(log, length)
    var index = PatternDispatchTable.hash(key, tag) & mask
    while slots[index].tag != 0, slots[index].tag != tag || slots[index].key != key {
      index = (index + 1) & mask
    }
    slots[index].key = key
    slots[index].tag = tag
    logs[log.index].lengths |= 1 << UInt16(length)
    return index
  }
}
