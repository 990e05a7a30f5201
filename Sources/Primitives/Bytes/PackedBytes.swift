public import CBytes

/// Loads, hashes and compares bytes as little-endian 64-bit words.
public enum PackedBytes {
  /// Loads up to 8 bytes at `at` as a zero-padded word, or returns 0 if `count` is below 1.
  ///
  /// `limit` is the end of the readable memory, and the bytes must lie before it.
  @inlinable @inline(__always)
  public static func word(_ base: UnsafeRawPointer, at: Int, count: Int, limit: Int) -> UInt64 {
    guard count > 0 else { return 0 }
    if at &+ 8 <= limit {
      let word = unsafe UInt64(
        littleEndian: base.loadUnaligned(fromByteOffset: at, as: UInt64.self))
      return word & mask(count)
    }
    if limit >= 8 {
      // The last eight bytes of the memory, without those before `at`; no overflow: both `at` and the
      // last of the bytes lie less than 8 before `limit`.
      let last = unsafe whole(base, at: limit &- 8) &>> UInt64((at &+ 8 &- limit) &* 8)
      return last & mask(count)
    }
    var word: UInt64 = 0
    for i in 0..<min(count, 8) {
      word |= unsafe UInt64(base.load(fromByteOffset: at &+ i, as: UInt8.self)) << UInt64(8 &* i)
    }
    return word
  }

  /// Loads up to 8 of the `count` bytes at `start` as a zero-padded word.
  package static func word(in bytes: [UInt8], at start: Int, count: Int) -> UInt64 {
    unsafe bytes.withUnsafeBytes { bytes in
      guard let base = bytes.baseAddress else { return 0 }
      return unsafe word(base, at: start, count: count, limit: bytes.count)
    }
  }

  /// Returns a mask for the first `count` bytes of a word; all bits are set if `count` is 8 or more.
  @inlinable @inline(__always)
  public static func mask(_ count: Int) -> UInt64 {
    // No overflow: count is 0...7.
    count >= 8 ? .max : (1 &<< UInt64(count &* 8)) &- 1
  }

  /// Loads the eight bytes at `at`, which must be readable.
  @inlinable @inline(__always)
  public static func whole(_ base: UnsafeRawPointer, at: Int) -> UInt64 {
    unsafe UInt64(littleEndian: base.loadUnaligned(fromByteOffset: at, as: UInt64.self))
  }

  /// A hash of two words; not seeded, so that runs are reproducible.
  @inlinable @inline(__always)
  public static func mix(_ a: UInt64, _ b: UInt64) -> UInt64 {
    var hash = (a ^ 0x9E37_79B9_7F4A_7C15) &* 0xFF51_AFD7_ED55_8CCD
    hash = (hash ^ hash >> 32 ^ b) &* 0xC4CE_B9FE_1A85_EC53
    return hash ^ hash >> 29
  }

  /// Returns the first slot to probe for a key; `slots` must be a power of two.
  @inlinable @inline(__always)
  public static func home(_ key: UInt64, of slots: Int) -> Int {
    let hash = key &* 0x9E37_79B9_7F4A_7C15
    return Int(truncatingIfNeeded: hash ^ hash >> 32) & (slots &- 1)
  }

  /// Returns a hash that is the same in every run and does not resist deliberate collisions.
  @inlinable @inline(__always)
  public static func hash(_ bytes: Span<UInt8>) -> UInt64 {
    unsafe bytes.withUnsafeBytes { raw in
      guard let base = raw.baseAddress else { return mix(0, 0) }
      let seed = 0x9E37_79B9_7F4A_7C15 ^ UInt64(truncatingIfNeeded: raw.count)
      let secret: UInt64 = 0xE703_7ED1_A0B4_28DB
      guard raw.count >= 16 else {
        let (one, other) = unsafe short(base, raw.count)
        return unsafe raw.isEmpty ? seed : fold(seed, one, other, secret)
      }
      let (one, other) = unsafe lanes(base, raw.count, seed, secret)
      return fold(one, 0x1656_67B1_9E37_79F9, other, secret)
    }
  }

  /// Seeds `secretHash` randomly.
  ///
  /// Call it once, before hashing anything or starting a thread.
  public static func drawSecrets() { cbytes_draw_secrets() }

  /// Returns a randomly seeded hash of the `count` bytes at `at`; equal hashes are treated as equal texts.
  ///
  /// Among a million texts, a collision occurs once in 37 million runs (2⁻⁶⁴ per pair), even for crafted input. Tables
  /// can therefore skip comparing the texts, which would miss the CPU cache. No output may depend on the hash.
  @inlinable @inline(__always)
  public static func secretHash(_ at: UnsafeRawPointer, count: Int) -> UInt64 {
    let (seed, secret) = (cbytes_secret(0), cbytes_secret(1))
    let length = UInt64(truncatingIfNeeded: count)
    // The length is mixed in last, so that no byte of the text can cancel it.
    guard count >= 16 else {
      let (one, other) = unsafe short(at, count)
      return fold(fold(seed, one, other, secret), length, 0x1656_67B1_9E37_79F9, secret)
    }
    let (one, other) = unsafe lanes(at, count, seed, secret)
    return fold(one, length, other, secret)
  }

  /// Returns the randomly seeded hash of `bytes`.
  @inlinable @inline(__always)
  public static func secretHash(_ bytes: Span<UInt8>) -> UInt64 {
    unsafe bytes.withUnsafeBytes { raw in
      guard let base = raw.baseAddress else { return cbytes_secret(0) }
      return unsafe secretHash(base, count: raw.count)
    }
  }

  /// Hashes 16 or more bytes into two lanes, two words per step as in wyhash.
  ///
  /// The last step may overlap the previous one.
  @inlinable @inline(__always)
  static func lanes(
    _ at: UnsafeRawPointer, _ count: Int, _ seed: UInt64, _ secret: UInt64
  ) -> (UInt64, UInt64) {
    // Two lanes, so that one multiplication need not wait for the one before.
    var one = seed
    var other = seed ^ 0xC2B2_AE3D_27D4_EB4F
    let last = count &- 16
    var i = 0
    // No overflow: i stays below count, the size of memory that exists.
    while i &+ 16 < last {
      one = unsafe fold(one, whole(at, at: i), whole(at, at: i &+ 8), secret)
      other = unsafe fold(other, whole(at, at: i &+ 16), whole(at, at: i &+ 24), secret)
      i &+= 32
    }
    if i < last { one = unsafe fold(one, whole(at, at: i), whole(at, at: i &+ 8), secret) }
    other = unsafe fold(other, whole(at, at: last), whole(at, at: last &+ 8), secret)
    return (one, other)
  }

  /// Packs fewer than 16 bytes into two words that together include every byte.
  @inlinable @inline(__always)
  static func short(_ at: UnsafeRawPointer, _ count: Int) -> (UInt64, UInt64) {
    if count >= 8 { return unsafe (whole(at, at: 0), whole(at, at: count &- 8)) }
    if count >= 4 { return unsafe (half(at, at: 0), half(at, at: count &- 4)) }
    guard count > 0 else { return (0, 0) }
    let first = unsafe UInt64(at.load(as: UInt8.self))
    let middle = unsafe UInt64(at.load(fromByteOffset: count / 2, as: UInt8.self))
    let last = unsafe UInt64(at.load(fromByteOffset: count &- 1, as: UInt8.self))
    return (first | middle << 8 | last << 16, 0)
  }

  @inlinable @inline(__always)
  static func half(_ base: UnsafeRawPointer, at: Int) -> UInt64 {
    unsafe UInt64(
      UInt32(littleEndian: base.loadUnaligned(fromByteOffset: at, as: UInt32.self)))
  }

  /// Mixes two words into the hash state.
  ///
  /// It combines both halves of a 128-bit product, so that high input bits affect low output bits (wyhash, Wang Yi
  /// 2019).
  @inlinable @inline(__always)
  static func fold(_ state: UInt64, _ one: UInt64, _ other: UInt64, _ secret: UInt64) -> UInt64 {
    let product = (state ^ one).multipliedFullWidth(by: other ^ secret)
    return product.high ^ product.low
  }

  /// Whether the `count` bytes at `a` and `b` are equal, comparing 16 at a time.
  @inlinable @inline(__always)
  public static func equal(_ a: UnsafeRawPointer, _ b: UnsafeRawPointer, count: Int) -> Bool {
    if count >= 16 {
      // Compare the end first, where unequal texts nearly always differ.
      let last = count &- 16
      if unsafe !ByteSearch.same16(a + last, b + last) { return false }
      var i = 0
      // No overflow: i stays below count, the size of memory that exists.
      while i < last {
        if unsafe !ByteSearch.same16(a + i, b + i) { return false }
        i &+= 16
      }
      return true
    }
    if count >= 8 {
      return unsafe whole(a, at: 0) == whole(b, at: 0)
        && whole(a, at: count &- 8) == whole(b, at: count &- 8)
    }
    if count >= 4 {
      return unsafe half(a, at: 0) == half(b, at: 0)
        && half(a, at: count &- 4) == half(b, at: count &- 4)
    }
    for i in 0..<max(count, 0)
    where unsafe a.load(fromByteOffset: i, as: UInt8.self)
      != b.load(fromByteOffset: i, as: UInt8.self)
    {
      return false
    }
    return true
  }
}

/// The command-line arguments of the process.
public enum ProcessArguments {
  /// All arguments, starting with the program name, with invalid UTF-8 replaced.
  ///
  /// Swift 6.3's `CommandLine` reads /proc, so it is empty where /proc is not mounted.
  public static var all: [String] {
    guard var word = unsafe cbytes_command_line() else { return [] }
    var words: [String] = []
    while let text = unsafe word.pointee {
      unsafe words.append(String(cString: text))
      unsafe word += 1
    }
    return words
  }
}
