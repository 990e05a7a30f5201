/// A moment in milliseconds since 1970-01-01T00:00:00Z.
///
/// The value does not record which clock it was read from.
public struct Instant: Hashable, Comparable, Sendable, BitwiseCopyable {
  /// Milliseconds since the epoch.
  public var milliseconds: Int64
  /// Wraps milliseconds since the epoch.
  public init(_ milliseconds: Int64) { self.milliseconds = milliseconds }
  /// An instant earlier than every timestamp.
  public static let distantPast = Instant(Int64.min / 4)
  /// An instant later than every timestamp.
  public static let distantFuture = Instant(Int64.max / 4)
  /// Whether `a` is earlier than `b`.
  public static func < (a: Instant, b: Instant) -> Bool { a.milliseconds < b.milliseconds }
  /// The moment `b` milliseconds after `a`.
  public static func + (a: Instant, b: Int64) -> Instant { Instant(a.milliseconds &+ b) }
  /// The moment `b` milliseconds before `a`.
  public static func - (a: Instant, b: Int64) -> Instant { Instant(a.milliseconds &- b) }
  /// Milliseconds from `b` to `a`.
  public static func - (a: Instant, b: Instant) -> Int64 { a.milliseconds &- b.milliseconds }
}

/// The proleptic Gregorian calendar, in days since 1970-01-01.
///
/// Source: Howard Hinnant, "chrono-Compatible Low-Level Date Algorithms", `days_from_civil`, `civil_from_days`.
public enum CivilCalendar {
  /// The length of a second, in ms.
  public static let second: Int64 = 1_000
  /// The length of a minute, in ms.
  public static let minute: Int64 = 60_000
  /// The length of an hour, in ms.
  public static let hour: Int64 = 3_600_000
  /// The length of a day, in ms.
  public static let day: Int64 = 86_400_000

  /// Returns the days from 1970-01-01 to a date.
  ///
  /// The month is 1...12 and the day 1...31; a day past the end of its month rolls over.
  public static func days(year: Int, month: Int, day: Int) -> Int {
    let y = month <= 2 ? year - 1 : year
    let era = (y >= 0 ? y : y - 399) / 400
    let yearOfEra = y - era * 400
    let dayOfYear = (153 * (month + (month > 2 ? -3 : 9)) + 2) / 5 + day - 1
    let dayOfEra = yearOfEra * 365 + yearOfEra / 4 - yearOfEra / 100 + dayOfYear
    return era * 146_097 + dayOfEra - 719_468
  }

  /// The date of a number of days since 1970-01-01.
  public static func date(days: Int) -> (year: Int, month: Int, day: Int) {
    let z = days + 719_468
    let era = (z >= 0 ? z : z - 146_096) / 146_097
    let dayOfEra = z - era * 146_097
    let yearOfEra =
      (dayOfEra - dayOfEra / 1460 + dayOfEra / 36_524 - dayOfEra / 146_096) / 365
    let dayOfYear = dayOfEra - (365 * yearOfEra + yearOfEra / 4 - yearOfEra / 100)
    let shifted = (5 * dayOfYear + 2) / 153
    let month = shifted < 10 ? shifted + 3 : shifted - 9
    let year = yearOfEra + era * 400 + (month <= 2 ? 1 : 0)
    return (year, month, dayOfYear - (153 * shifted + 2) / 5 + 1)
  }

  /// Number of days of that month.
  public static func daysIn(month: Int, year: Int) -> Int {
    switch month {
    case 2: year % 4 == 0 && (year % 100 != 0 || year % 400 == 0) ? 29 : 28
    case 4, 6, 9, 11: 30
    default: 31
    }
  }

  /// Converts a date and time, treated as UTC, to ms since the epoch, or returns nil if a field is out of range.
  ///
  /// A leap second (60) counts as the next second.
  public static func milliseconds(
    year: Int, month: Int, day: Int, hour: Int, minute: Int, second: Int
  ) -> Int64? {
    guard 1...12 ~= month, day >= 1, day <= daysIn(month: month, year: year), 0...23 ~= hour,
      0...59 ~= minute, 0...60 ~= second
    else { return nil }
    let days = CivilCalendar.days(year: year, month: month, day: day)
    return Int64(((days * 24 + hour) * 60 + minute) * 60 + second) * 1000
  }

  /// The same for the fields from year to millisecond, in that order; missing ones are 0.
  package static func milliseconds(_ fields: [Int]) -> Int64? {
    let all = fields + repeatElement(0, count: 7)
    return milliseconds(
      year: all[0], month: all[1], day: all[2], hour: all[3], minute: all[4], second: all[5]
    ).map { $0 + Int64(all[6]) }
  }
}

/// Formats times as RFC 3339 in UTC with milliseconds: `2026-11-23T07:30:48.931Z`.
public enum RFC3339 {
  /// The years 1 to 9999, in ms since the epoch.
  public static let years: Range<Int64> = -62_135_596_800_000..<253_402_300_800_000

  /// Formats a time given in ms since the epoch.
  ///
  /// Years outside 0...9999, which RFC 3339 cannot represent, get a sign and as many digits as needed.
  public static func text(_ milliseconds: Int64) -> String {
    var out: [UInt8] = []
    out.reserveCapacity(24)
    append(milliseconds, to: &out)
    return String(decoding: out, as: UTF8.self)
  }

  /// Appends the text of a number of milliseconds since the epoch.
  public static func append(_ milliseconds: Int64, to out: inout [UInt8]) {
    var days = milliseconds / CivilCalendar.day
    var remainder = milliseconds % CivilCalendar.day
    if remainder < 0 {
      remainder += CivilCalendar.day
      days -= 1
    }
    let date = CivilCalendar.date(days: Int(days))
    if 0...9999 ~= date.year {
      append(twoDigits: date.year / 100, to: &out)
      append(twoDigits: date.year, to: &out)
    } else {
      out.append(contentsOf: (date.year < 0 ? "-" : "+").utf8)
      out.append(contentsOf: String(abs(date.year)).utf8)
    }
    let second = Int(remainder / 1000)
    let start = out.count
    out.append(contentsOf: "-00-00T00:00:00.000Z".utf8)
    var text = out.mutableSpan
    let fraction = Int(remainder % 1000)
    let pairs: InlineArray = [
      date.month, date.day, second / 3600, second / 60 % 60, second % 60, fraction / 10,
    ]
    for index in pairs.indices {
      text[start + 3 * index + 1] += UInt8(pairs[index] / 10)
      text[start + 3 * index + 2] += UInt8(pairs[index] % 10)
    }
    text[start + 18] += UInt8(fraction % 10)
  }

  /// Formats an offset in minutes east of UTC, such as `+08:00`.
  public static func offset(minutes: Int) -> String {
    var out: [UInt8] = [minutes < 0 ? UInt8(ascii: "-") : UInt8(ascii: "+")]
    append(twoDigits: abs(minutes) / 60, to: &out)
    out.append(UInt8(ascii: ":"))
    append(twoDigits: abs(minutes) % 60, to: &out)
    return String(decoding: out, as: UTF8.self)
  }

  private static func append(twoDigits value: Int, to out: inout [UInt8]) {
    out.append(UInt8(48 + value / 10 % 10))
    out.append(UInt8(48 + value % 10))
  }
}

/// Synthetic timestamps, in ms since the epoch, for lines that have no date.
///
/// They lie after the year 9999 and so never collide with real ones. Output code must show them as having no date.
public enum SyntheticTime {
  /// Midnight of the synthetic day assigned to lines that have only a time of day.
  public static let day: Int64 = 253_403_164_800_000
  /// The first synthetic timestamp for lines without any time; each further line adds 1 ms.
  public static let order: Int64 = 253_489_564_800_000

  /// Whether a timestamp comes from a line with only a time of day, even after time zone conversion.
  public static func isTimeOfDay(_ milliseconds: Int64) -> Bool {
    holds(milliseconds) && !isOrder(milliseconds)
  }

  /// Whether a timestamp merely encodes the position of a line without any time, even after time zone conversion.
  public static func isOrder(_ milliseconds: Int64) -> Bool { milliseconds >= order - 864_000_000 }

  /// Whether a timestamp is synthetic, meaning that its date is unknown.
  public static func holds(_ milliseconds: Int64) -> Bool { milliseconds > day - 864_000_000 }
}

extension Instant {
  /// Returns the later of this time and `next`, but never replaces a real time with the synthetic timestamp of a line
  /// without a time.
  @inline(__always)
  package func moved(to next: Instant) -> Instant {
    let isPlace = SyntheticTime.isOrder(next.milliseconds) && !SyntheticTime.isOrder(milliseconds)
    return isPlace && self > .distantPast ? self : Swift.max(self, next)
  }
}

/// A change of a time zone's UTC offset, such as the start or end of daylight saving time.
package struct UTCOffsetChange: Sendable, Hashable {
  /// The first local time that certainly has the new offset, in ms since the epoch as if it were UTC.
  package var raw: Int64
  /// The new offset in minutes east of UTC.
  package var minutes: Int16

  package init(raw: Int64, minutes: Int16) {
    self.raw = raw
    self.minutes = minutes
  }
}
