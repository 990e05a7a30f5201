/// Parses decimal numbers directly from ASCII bytes.
public enum Digits {
  /// Parses the two digits at `at`; the result is negative if either byte is not a digit.
  @inlinable @inline(__always)
  public static func two(_ base: UnsafeRawPointer, _ at: Int) -> Int {
    let a = unsafe Int(base.load(fromByteOffset: at, as: UInt8.self)) &- 48
    let b = unsafe Int(base.load(fromByteOffset: at &+ 1, as: UInt8.self)) &- 48
    // A value outside 0...9 sets the sign bit of one of the four terms.
    let bad = a | b | (9 &- a) | (9 &- b)
    return bad < 0 ? -1 : a &* 10 &+ b
  }

  /// Parses the three digits at `at`; the result is negative if any byte is not a digit.
  @inlinable @inline(__always)
  public static func three(_ base: UnsafeRawPointer, _ at: Int) -> Int {
    let head = unsafe two(base, at)
    let last = unsafe Int(base.load(fromByteOffset: at &+ 2, as: UInt8.self)) &- 48
    return head < 0 || last < 0 || last > 9 ? -1 : head &* 10 &+ last
  }

  /// Parses the four digits at `at`; the result is negative if any byte is not a digit.
  @inlinable @inline(__always)
  public static func four(_ base: UnsafeRawPointer, _ at: Int) -> Int {
    let high = unsafe two(base, at)
    let low = unsafe two(base, at &+ 2)
    return (high | low) < 0 ? -1 : high &* 100 &+ low
  }

  /// The run of digits from `from`: its value and where it ends.
  ///
  /// Nil when there is no digit or more than 18.
  @inlinable @inline(__always)
  public static func run(_ base: UnsafeRawPointer, from: Int, to: Int) -> (value: Int64, end: Int)?
  {
    var value: Int64 = 0
    var i = from
    while i < to {
      let digit = unsafe base.load(fromByteOffset: i, as: UInt8.self) &- 48
      guard digit < 10 else { break }
      // No overflow: more than 18 digits are refused below, and wrapping before that changes nothing.
      value = value &* 10 &+ Int64(digit)
      i &+= 1
    }
    return i == from || i &- from > 18 ? nil : (value, i)
  }

  /// Returns the number of leading ASCII digits, 0 to 8, in a little-endian word.
  @inlinable @inline(__always)
  public static func count(_ word: UInt64) -> Int {
    // After the XOR, a non-digit byte is 10 or more, so the addition carries into its high bit.
    let digits = word ^ 0x3030_3030_3030_3030
    let others =
      (((digits & 0x7F7F_7F7F_7F7F_7F7F) &+ 0x7676_7676_7676_7676) | digits)
      & 0x8080_8080_8080_8080
    return others.trailingZeroBitCount >> 3
  }

  /// Returns the value and the number of the leading ASCII digits in a little-endian word.
  @inlinable @inline(__always)
  public static func leading(_ word: UInt64) -> (value: Int64, count: Int) {
    let count = count(word)
    return count == 0 ? (0, 0) : (value(word, count: count), count)
  }

  /// Parses the first `count` (1 to 8) ASCII digits of a little-endian word.
  ///
  /// Digits are combined pairwise in three multiplications, as in D. Lemire's fast_float.
  @inlinable @inline(__always)
  public static func value(_ word: UInt64, count: Int) -> Int64 {
    // Pad with leading zeros. No overflow: each partial product fits its field.
    var value = (word ^ 0x3030_3030_3030_3030) &<< UInt64(truncatingIfNeeded: 64 &- count &* 8)
    value = value &* 10 &+ value >> 8
    value =
      ((value & 0xFF_0000_00FF) &* 0x000F_4240_0000_0064
        &+ (value >> 16 & 0xFF_0000_00FF) &* 0x0000_2710_0000_0001) >> 32
    return Int64(truncatingIfNeeded: value & 0xFFFF_FFFF)
  }

  /// Parses `from..<to` as an optional `-` followed by 1 to 18 digits, or returns nil.
  public static func decimal(_ bytes: Span<UInt8>, from: Int, to: Int) -> Int64? {
    guard from >= 0, to <= bytes.count, from < to else { return nil }
    let negative = bytes[from] == UInt8(ascii: "-")
    let first = negative ? from + 1 : from
    guard first < to, to - first <= 18 else { return nil }
    return unsafe bytes.withUnsafeBytes { raw in
      guard let base = raw.baseAddress else { return nil }
      let count = to - first
      if count <= 8 {
        let word = unsafe PackedBytes.word(base, at: first, count: count, limit: raw.count)
        let digits = leading(word)
        guard digits.count == count else { return nil }
        return negative ? -digits.value : digits.value
      }
      guard let run = unsafe run(base, from: first, to: to), run.end == to else { return nil }
      return negative ? -run.value : run.value
    }
  }
}

/// Percent-decoding of query values (RFC 3986 §2.1; `+` for a blank as `application/x-www-form-urlencoded` has it).
public enum PercentDecoding {
  /// Replaces the contents of `out` with the decoded bytes.
  ///
  /// A `%` that is not followed by two hex digits is kept unchanged.
  /// - Complexity: O(`bytes.count`); allocates only while `out` grows
  public static func decode(_ bytes: Span<UInt8>, into out: inout [UInt8]) {
    out.removeAll(keepingCapacity: true)
    var i = 0
    let count = bytes.count
    if !isEncoded(bytes) {
      unsafe bytes.withUnsafeBytes { unsafe out.append(contentsOf: $0) }
      return
    }
    while i < count {
      let byte = bytes[i]
      if byte == UInt8(ascii: "%"), i + 2 < count, let high = bytes[i + 1].hexValue,
        let low = bytes[i + 2].hexValue
      {
        out.append(high << 4 | low)
        i += 3
        continue
      }
      out.append(byte == UInt8(ascii: "+") ? UInt8(ascii: " ") : byte)
      i += 1
    }
  }

  /// Whether decoding would change anything.
  public static func isEncoded(_ bytes: Span<UInt8>) -> Bool {
    unsafe bytes.withUnsafeBytes { raw in
      guard let base = raw.baseAddress else { return false }
      let count = raw.count
      return unsafe ByteSearch.near(UInt8(ascii: "%"), in: base, from: 0, to: count) < count
        || ByteSearch.near(UInt8(ascii: "+"), in: base, from: 0, to: count) < count
    }
  }
}

extension Span<UInt8> {
  /// Calls `body` with each digit replaced by `0`, which makes lines equal that differ only in their numbers.
  @inline(__always)
  package func withMaskedDigits<Value>(_ body: (Span<UInt8>) -> Value) -> Value {
    unsafe withUnsafeBufferPointer { bytes in
      unsafe withUnsafeTemporaryAllocation(of: UInt8.self, capacity: bytes.count) { masked in
        for index in 0..<bytes.count { unsafe masked[index] = bytes[index].maskingDigit }
        let whole = unsafe UnsafeBufferPointer(rebasing: masked[..<bytes.count])
        return unsafe body(whole.span)
      }
    }
  }
}

extension UInt8 {
  /// `0` for any digit.
  @inlinable @inline(__always)
  package var maskingDigit: UInt8 { self &- 0x30 < 10 ? 0x30 : self }
}
