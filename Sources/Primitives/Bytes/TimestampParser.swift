/// Parses the timestamps of one log: logback's `%date` and Tomcat's `%t`.
///
/// It caches the last second (logback) or the last whole timestamp (Tomcat), which consecutive lines usually share.
/// Without this cache, analysing a busy cluster took 14 % longer.
///
///     2026-11-23 07:30:48,931            `,` or `.` before the milliseconds, a blank or `T` before the hour
///     └─── cache: 19 B ─┘
///     [23/Nov/2026:07:30:48 +0800]       the brackets belong to it
///      └───── cache: 26 B ──────┘
@safe
public struct TimestampParser: Sendable {
  @usableFromInline var datedText: (UInt64, UInt64, UInt64) = (0, 0, 0)
  @usableFromInline var datedSecond: Int64 = 0
  @usableFromInline var accessText: (UInt64, UInt64, UInt64, UInt64) = (0, 0, 0, 0)
  @usableFromInline var accessSecond: Int64 = 0
  @usableFromInline var accessZone: Int16 = 0

  /// Creates a parser with an empty cache.
  public init() {}

  /// Length of `yyyy-MM-dd HH:mm:ss,SSS`.
  public static let datedCount = 23
  /// Length of `[dd/MMM/yyyy:HH:mm:ss ±zzzz]`.
  public static let accessCount = 28

  /// Quickly checks whether a logback timestamp may start at `at`, where `datedCount` bytes must be readable.
  @inlinable @inline(__always)
  public static func looksDated(_ base: UnsafeRawPointer, at: Int) -> Bool {
    // Check only that bytes 4 and 7 are `-`; `dated` validates the others.
    let word = unsafe base.loadUnaligned(fromByteOffset: at, as: UInt64.self)
    return word & 0xFF00_00FF_0000_0000 == 0x2D00_002D_0000_0000
  }

  /// Parses the logback timestamp at `at` into ms since the epoch, as if it were UTC, or returns nil.
  ///
  /// `datedCount` bytes must be readable.
  @inlinable @inline(__always)
  public mutating func dated(_ base: UnsafeRawPointer, at: Int) -> Int64? {
    let tail = unsafe UInt32(
      littleEndian: base.loadUnaligned(fromByteOffset: at &+ 19, as: UInt32.self))
    let mark = UInt8(truncatingIfNeeded: tail)
    guard mark == UInt8(ascii: ",") || mark == UInt8(ascii: ".") else { return nil }
    // Check three digits at once: after the XOR, a non-digit is 10 or more, which sets bit 7 of its byte.
    let digits = (tail >> 8) ^ 0x30_3030
    guard ((digits &+ 0x76_7676) | digits) & 0x80_8080 == 0,
      let second = unsafe second(base, at: at)
    else { return nil }
    let millisecond = (digits & 255) &* 100 &+ (digits >> 8 & 255) &* 10 &+ digits >> 16
    return second &+ Int64(millisecond)
  }

  /// Parses the logback timestamp at `at` without its milliseconds; 19 bytes must be readable.
  @inlinable @inline(__always)
  public mutating func second(_ base: UnsafeRawPointer, at: Int) -> Int64? {
    let text = unsafe (
      PackedBytes.whole(base, at: at), PackedBytes.whole(base, at: at &+ 8),
      PackedBytes.whole(base, at: at &+ 11)
    )
    return unsafe text == datedText ? datedSecond : newSecond(base, at: at, text)
  }

  @usableFromInline @inline(never)
  mutating func newSecond(
    _ base: UnsafeRawPointer, at: Int, _ text: (UInt64, UInt64, UInt64)
  ) -> Int64? {
    guard let value = unsafe TimestampParser.parse(dated: base, at: at) else { return nil }
    (datedText, datedSecond) = (text, value)
    return value
  }

  /// Parses the Tomcat timestamp whose `[` is at `at`, where `accessCount` bytes must be readable.
  ///
  /// Returns the local time in ms since the epoch, as if it were UTC, and the zone in minutes east of UTC.
  @inlinable @inline(__always)
  public mutating func access(_ base: UnsafeRawPointer, at: Int) -> (stamp: Int64, zone: Int16)? {
    let text = unsafe (
      PackedBytes.whole(base, at: at &+ 1), PackedBytes.whole(base, at: at &+ 9),
      PackedBytes.whole(base, at: at &+ 17), PackedBytes.whole(base, at: at &+ 20)
    )
    return unsafe text == accessText
      ? (accessSecond, accessZone) : newAccess(base, at: at, text)
  }

  @usableFromInline @inline(never)
  mutating func newAccess(
    _ base: UnsafeRawPointer, at: Int, _ text: (UInt64, UInt64, UInt64, UInt64)
  ) -> (stamp: Int64, zone: Int16)? {
    guard let (stamp, zone) = unsafe TimestampParser.parse(access: base, at: at) else { return nil }
    (accessText, accessSecond, accessZone) = (text, stamp, zone)
    return (stamp, zone)
  }

  /// Parses the bracketed Tomcat timestamp at the start of `bytes`, or returns nil.
  public mutating func access(_ bytes: Span<UInt8>) -> (stamp: Int64, zone: Int16)? {
    guard bytes.count >= TimestampParser.accessCount else { return nil }
    return unsafe bytes.withUnsafeBytes { raw -> (stamp: Int64, zone: Int16)? in
      guard let base = raw.baseAddress else { return nil }
      return unsafe access(base, at: 0)
    }
  }

  private static func parse(dated base: UnsafeRawPointer, at: Int) -> Int64? {
    let year = unsafe Digits.four(base, at)
    let month = unsafe Digits.two(base, at + 5)
    let day = unsafe Digits.two(base, at + 8)
    let hour = unsafe Digits.two(base, at + 11)
    let minute = unsafe Digits.two(base, at + 14)
    let second = unsafe Digits.two(base, at + 17)
    guard (year | month | day | hour | minute | second) >= 0,
      unsafe byte(base, at + 4, "-"), unsafe byte(base, at + 7, "-"),
      unsafe byte(base, at + 10, " ") || byte(base, at + 10, "T"), unsafe byte(base, at + 13, ":"),
      unsafe byte(base, at + 16, ":")
    else { return nil }
    return CivilCalendar.milliseconds(
      year: year, month: month, day: day, hour: hour, minute: minute, second: second)
  }

  private static func parse(
    access base: UnsafeRawPointer, at: Int
  ) -> (stamp: Int64, zone: Int16)? {
    let day = unsafe Digits.two(base, at + 1)
    let year = unsafe Digits.four(base, at + 8)
    let hour = unsafe Digits.two(base, at + 13)
    let minute = unsafe Digits.two(base, at + 16)
    let second = unsafe Digits.two(base, at + 19)
    let zoneHours = unsafe Digits.two(base, at + 23)
    let zoneMinutes = unsafe Digits.two(base, at + 25)
    guard (day | year | hour | minute | second | zoneHours | zoneMinutes) >= 0,
      zoneHours <= 18, zoneMinutes < 60,
      unsafe byte(base, at, "["), unsafe byte(base, at + 3, "/"),
      unsafe byte(base, at + 7, "/"), unsafe byte(base, at + 12, ":"),
      unsafe byte(base, at + 15, ":"), unsafe byte(base, at + 18, ":"),
      unsafe byte(base, at + 21, " "), unsafe byte(base, at + 27, "]"),
      let month = unsafe month(base, at + 4)
    else { return nil }
    let east: Int
    switch unsafe base.load(fromByteOffset: at + 22, as: UInt8.self) {
    case UInt8(ascii: "+"): east = zoneHours * 60 + zoneMinutes
    case UInt8(ascii: "-"): east = -(zoneHours * 60 + zoneMinutes)
    default: return nil
    }
    let stamp = CivilCalendar.milliseconds(
      year: year, month: month, day: day, hour: hour, minute: minute, second: second)
    guard let stamp else { return nil }
    return (stamp, Int16(east))
  }

  private static func byte(
    _ base: UnsafeRawPointer, _ at: Int, _ expected: Unicode.Scalar
  ) -> Bool {
    unsafe base.load(fromByteOffset: at, as: UInt8.self) == UInt8(ascii: expected)
  }

  /// Parses an English month abbreviation, which Tomcat uses in every locale.
  private static func month(_ base: UnsafeRawPointer, _ at: Int) -> Int? {
    let names: StaticString = "JanFebMarAprMayJunJulAugSepOctNovDec"
    return (1...12).first {
      unsafe PackedBytes.equal(base + at, names.utf8Start + 3 * ($0 - 1), count: 3)
    }
  }
}
