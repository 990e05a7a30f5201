public import CBytes
public import Glibc

/// Fast search and comparison functions for bytes.
///
/// The unsafe forms are for framers and scanners that have checked their bounds once per batch; the `Span` forms check
/// theirs.
///
/// `memchr` for far targets (measured: 5 times a loop over a span), sixteen bytes at a time for near ones, where the call
/// would cost more than the search.
public enum ByteSearch {
  /// The index of the first `byte` in `from..<to`, `to` when there is none.
  ///
  /// For targets that may be far away.
  /// - Complexity: O(`to` − `from`), by `memchr`
  @inlinable @inline(__always)
  public static func far(_ byte: UInt8, in base: UnsafeRawPointer, from: Int, to: Int) -> Int {
    guard from < to,
      let hit = unsafe memchr(base + from, Int32(byte), to &- from)
    else { return to }
    return unsafe UnsafeRawPointer(hit) - base
  }

  /// The index of the last `byte` in `from..<to`, nil when there is none.
  /// - Complexity: O(`to` − `from`), by `memrchr`
  public static func last(_ byte: UInt8, in base: UnsafeRawPointer, from: Int, to: Int) -> Int? {
    guard from < to, let hit = unsafe cbytes_memrchr(base + from, Int32(byte), to &- from) else {
      return nil
    }
    return unsafe hit - base
  }

  /// The index of the first `byte` in `from..<to`, `to` when there is none.
  ///
  /// For targets within a few words.
  /// - Complexity: O(`to` − `from`), sixteen bytes at a time
  @inlinable @inline(__always)
  public static func near(_ byte: UInt8, in base: UnsafeRawPointer, from: Int, to: Int) -> Int {
    let pattern = 0x0101_0101_0101_0101 &* UInt64(byte)
    var i = from
    // No overflow: i + 16 is at most 15 beyond `to`, which is an index into memory.
    while i &+ 16 <= to {
      let hit = unsafe first(byte, of16: base + i)
      i &+= hit
      if hit < 16 { return i }
    }
    while i &+ 8 <= to {
      let word = unsafe base.loadUnaligned(fromByteOffset: i, as: UInt64.self) ^ pattern
      let zeros = (word &- 0x0101_0101_0101_0101) & ~word & 0x8080_8080_8080_8080
      if zeros != 0 { return i &+ (zeros.trailingZeroBitCount >> 3) }
      i &+= 8
    }
    while i < to {
      if unsafe base.load(fromByteOffset: i, as: UInt8.self) == byte { return i }
      i &+= 1
    }
    return to
  }

  /// Returns the offset of the first `byte` in the 16 bytes at `at`, or 16 if there is none.
  @inlinable @inline(__always)
  public static func first(_ byte: UInt8, of16 at: UnsafeRawPointer) -> Int {
    unsafe cbytes_first16(at, byte)
  }

  /// Returns the offset of the first byte below the threshold in the 16 bytes at `at`, or 16 if there is none.
  @inlinable @inline(__always)
  public static func first(below threshold: UInt8, of16 at: UnsafeRawPointer) -> Int {
    unsafe cbytes_below16(at, threshold)
  }

  /// Whether the 16 bytes at `a` and `b` are equal.
  @inlinable @inline(__always)
  public static func same16(_ a: UnsafeRawPointer, _ b: UnsafeRawPointer) -> Bool {
    unsafe cbytes_same16(a, b)
  }

  /// Returns a mask in which bit i is set if the byte at `at` + i is `one` or `other`, for up to 64 bytes before
  /// `limit`.
  @inlinable @inline(__always)
  public static func marks(
    _ one: UInt8, or other: UInt8, in base: UnsafeRawPointer, at: Int, limit: Int
  ) -> UInt64 {
    limit &- at >= 64
      ? unsafe cbytes_marks(base + at, one, other)
      : unsafe marksAtEnd(one, or: other, in: base, at: at, limit: limit)
  }

  @usableFromInline @inline(never)
  static func marksAtEnd(
    _ one: UInt8, or other: UInt8, in base: UnsafeRawPointer, at: Int, limit: Int
  ) -> UInt64 {
    var marks: UInt64 = 0
    for i in 0..<max(0, limit &- at) {
      let byte = unsafe base.load(fromByteOffset: at &+ i, as: UInt8.self)
      if byte == one || byte == other { marks |= 1 << UInt64(i) }
    }
    return marks
  }

  /// Whether `from..<to` begins with `prefix`.
  @inlinable
  public static func has(
    _ prefix: StaticString, in base: UnsafeRawPointer, at from: Int, to: Int
  ) -> Bool {
    let count = prefix.utf8CodeUnitCount
    guard to &- from >= count else { return false }
    return unsafe memcmp(base + from, prefix.utf8Start, count) == 0
  }

  /// The index of the first `byte` at or after `from`, nil when there is none.
  /// - Complexity: O(`bytes.count`), by `memchr`
  public static func find(_ byte: UInt8, in bytes: Span<UInt8>, from: Int = 0) -> Int? {
    guard from >= 0, from < bytes.count else { return nil }
    return unsafe bytes.withUnsafeBytes { raw -> Int? in
      guard let base = raw.baseAddress else { return nil }
      let hit = unsafe far(byte, in: base, from: from, to: raw.count)
      return hit < raw.count ? hit : nil
    }
  }

  /// Returns the index of the first `needle` at or after `from`, or nil if it is absent or empty.
  /// - Complexity: O(`bytes.count`), by `memmem`
  public static func find(_ needle: StaticString, in bytes: Span<UInt8>, from: Int = 0) -> Int? {
    let count = needle.utf8CodeUnitCount
    guard count > 0, from >= 0, from < bytes.count else { return nil }
    return unsafe bytes.withUnsafeBytes { raw -> Int? in
      guard let base = raw.baseAddress,
        let hit = unsafe cbytes_memmem(base + from, raw.count - from, needle.utf8Start, count)
      else { return nil }
      return unsafe hit - base
    }
  }

  /// Whether no byte has its highest bit set.
  package static func isASCII(_ bytes: Span<UInt8>) -> Bool {
    (try? UTF8Span(validating: bytes))?.isKnownASCII ?? false
  }

  /// Whether the `count` bytes at `needle` occur in `from..<to`.
  package static func holds(
    _ needle: UnsafeRawPointer, count: Int, in base: UnsafeRawPointer, from: Int, to: Int
  ) -> Bool {
    unsafe from < to && cbytes_memmem(base + from, to &- from, needle, count) != nil
  }

  /// Whether `bytes` holds `prefix` at `from`.
  public static func hasPrefix(
    _ prefix: StaticString, in bytes: Span<UInt8>, from: Int = 0
  ) -> Bool {
    guard from >= 0, from <= bytes.count else { return false }
    return unsafe bytes.withUnsafeBytes { raw in
      guard let base = raw.baseAddress else { return prefix.utf8CodeUnitCount == 0 }
      return unsafe has(prefix, in: base, at: from, to: raw.count)
    }
  }

  /// Whether `prefix` occurs at `from`, which must be within `bytes`.
  package static func hasPrefix(_ prefix: [UInt8], in bytes: Span<UInt8>, from: Int = 0) -> Bool {
    guard bytes.count - from >= prefix.count else { return false }
    for i in prefix.indices where bytes[from + i] != prefix[i] { return false }
    return true
  }

  /// Whether `bytes` are exactly `text`.
  public static func equals(_ bytes: Span<UInt8>, _ text: StaticString) -> Bool {
    bytes.count == text.utf8CodeUnitCount && hasPrefix(text, in: bytes)
  }
}

/// Searches within a `ByteRange` of a buffer.
///
/// A range that is absent or out of bounds matches nothing.
extension ByteSearch {
  /// The index, in the buffer, of the first `byte` in `range`, nil when there is none.
  /// - Complexity: O(`range.count`), by `memchr`
  public static func find(_ byte: UInt8, in bytes: Span<UInt8>, range: ByteRange) -> Int? {
    guard isWithin(range, bytes) else { return nil }
    let piece = bytes.extracting(Int(range.start)..<Int(range.end))
    return find(byte, in: piece).map { $0 + Int(range.start) }
  }

  /// Returns the buffer index of the first `needle` that lies entirely in `range`, or nil.
  /// - Complexity: O(`range.count`), by `memmem`
  public static func find(_ needle: StaticString, in bytes: Span<UInt8>, range: ByteRange) -> Int? {
    guard isWithin(range, bytes) else { return nil }
    let piece = bytes.extracting(Int(range.start)..<Int(range.end))
    return find(needle, in: piece).map { $0 + Int(range.start) }
  }

  /// Whether `range` begins with `prefix`.
  public static func hasPrefix(
    _ prefix: StaticString, in bytes: Span<UInt8>, range: ByteRange
  ) -> Bool {
    isWithin(range, bytes) && range.count >= prefix.utf8CodeUnitCount
      && hasPrefix(prefix, in: bytes, from: Int(range.start))
  }

  /// Whether `range` is exactly `text`.
  public static func equals(_ bytes: Span<UInt8>, range: ByteRange, _ text: StaticString) -> Bool {
    range.count == text.utf8CodeUnitCount && hasPrefix(text, in: bytes, range: range)
  }

  private static func isWithin(_ range: ByteRange, _ bytes: Span<UInt8>) -> Bool {
    range.start >= 0 && range.start <= range.end && Int(range.end) <= bytes.count
  }
}

/// A half-open range of byte offsets in a batch's buffer.
public struct ByteRange: Hashable, Sendable, BitwiseCopyable {
  /// Offset of the first byte.
  public var start: Int32
  /// The offset just past the last byte.
  public var end: Int32
  /// The bytes from `start` up to `end`.
  public init(_ start: Int, _ end: Int) {
    self.start = Int32(truncatingIfNeeded: start)
    self.end = Int32(truncatingIfNeeded: end)
  }
  /// An absent range, such as that of an unmatched capture group.
  public static let none = ByteRange(-1, -1)
  /// Whether the range is present, even if it is empty.
  public var exists: Bool { start >= 0 }
  /// The number of bytes; 0 for an absent range.
  public var count: Int { Int(end &- start) }
  /// Whether the range contains no bytes.
  public var isEmpty: Bool { end <= start }
  /// The offsets as a range, for slicing a buffer.
  @inlinable public var indices: Range<Int> { Int(start)..<Int(end) }
}

/// ASCII character classes.
extension UInt8 {
  /// Whether the byte is an ASCII digit.
  public var isDigit: Bool { self &- 0x30 < 10 }
  /// Whether the byte is an ASCII letter.
  public var isLetter: Bool { (self | 0x20) &- 0x61 < 26 }
  /// True for an ASCII letter or digit.
  @inlinable public var isAlphanumeric: Bool { isDigit || isLetter }
  /// Whether the byte is a hexadecimal digit in either case.
  public var isHexDigit: Bool { isDigit || (self | 0x20) &- 0x61 < 6 }
  /// The value of a hexadecimal digit, or nil for any other character.
  public var hexValue: UInt8? { isHexDigit ? self & 15 + (isDigit ? 0 : 9) : nil }
  /// Whether the byte can be part of a key name: a letter, a digit, `_`, `-` or `.`.
  public var isKeyCharacter: Bool {
    isDigit || isLetter || self == UInt8(ascii: "_") || self == UInt8(ascii: "-")
      || self == UInt8(ascii: ".")
  }
}

extension ArraySlice<UInt8> {
  /// Returns the first index of `byte` using `memchr`, because the generic version is slow in debug builds.
  package func firstIndex(of byte: UInt8) -> Int? {
    unsafe withUnsafeBytes { bytes in
      guard let base = bytes.baseAddress else { return nil }
      let offset = unsafe ByteSearch.far(byte, in: base, from: 0, to: count)
      return offset < count ? startIndex + offset : nil
    }
  }
}

extension ByteSearch {
  /// Counts the occurrences of `byte` in `bytes`.
  package static func count(_ byte: UInt8, in bytes: UnsafeRawBufferPointer) -> Int {
    guard let base = bytes.baseAddress else { return 0 }
    let whole = bytes.count & ~63
    return unsafe stride(from: 0, to: whole, by: 64).reduce(bytes[whole...].count { $0 == byte }) {
      unsafe $0 + cbytes_marks(base + $1, byte, byte).nonzeroBitCount
    }
  }
}

extension ArraySlice<UInt8> {
  /// Parses `digits` decimal digits at offset `from`.
  package func number(_ from: Int, _ digits: Int) -> Int {
    dropFirst(from).prefix(digits).reduce(0) { $0 * 10 + Int($1 & 15) }
  }

  package func holds(_ text: StaticString) -> Bool { ByteSearch.find(text, in: span) != nil }
}

extension ArraySlice<UInt8> {
  /// The bytes with their ASCII letters in lower case.
  package var lowercased: [UInt8] { map { $0.isLetter ? $0 | 0x20 : $0 } }
}
