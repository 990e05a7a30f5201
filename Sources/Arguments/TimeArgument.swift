import Primitives

/// A moment as typed for `--since` and `--until`.
///
///     2026-05-20T21:24:00+08:00   2026-05-20T13:24:00.250Z     RFC 3339: a moment
///     2026-05-20 21:24            2026-05-20 21:24:05,120      without a zone: as the logs are written
///     2026-05-20                                               the day's midnight, likewise
///     21:24   21:24:05                                         on the day of the logs
///     15m   -90s   2h ago                                      so long before the end
///     today   yesterday                                        that day's midnight, without a zone
package enum TimeArgument: Sendable, Equatable {
  /// Milliseconds since the epoch.
  case instant(Int64)
  /// A local time without a time zone, in milliseconds since the epoch as if it were UTC.
  case local(Int64)
  /// Milliseconds before the end of the logs.
  case before(Int64)
  /// Milliseconds since midnight on the day of the logs.
  case timeOfDay(Int64)

  /// The timestamp syntax, capturing year, month, day, hour, minute, second, fraction and time zone.
  ///
  /// A time zone is allowed only with a date.
  private static let form = LineExpression(
    known: #"(?:(\d{4})-(\d\d)-(\d\d))?"#
      + #"(?:(?(1)[ Tt])(\d\d):(\d\d)(?::(\d\d)(?:[.,](\d+))?)?(?(1)([Zz]|[-+]\d\d:?\d\d)?))?$"#)

  /// Parses a time argument; nil if it is invalid.
  ///
  /// `now` is the machine's current local time, in the unit of `local`.
  package init?(_ word: String, now: Int64 = 0) {
    let day: Int64 = 86_400_000
    if let days = ["today": 0, "yesterday": 1][word] as Int64? {
      self = .local((now / day - days) * day)
      return
    }
    let length = String(
      word.dropFirst(word.hasPrefix("-") ? 1 : 0).dropLast(word.hasSuffix(" ago") ? 4 : 0))
    // A bare number could be an hour or a year.
    if word.hasPrefix("-") || length.last?.isLetter == true,
      let back = DurationArgument.milliseconds(length)
    {
      self = .before(back)
      return
    }
    guard !word.isEmpty, let parts = TimeArgument.form.groups(of: word) else { return nil }
    func number(_ part: Int, or missing: Int) -> Int { parts[part].flatMap { Int($0) } ?? missing }
    guard
      let whole = CivilCalendar.milliseconds(
        year: number(1, or: 1970), month: number(2, or: 1), day: number(3, or: 1),
        hour: number(4, or: 0), minute: number(5, or: 0), second: number(6, or: 0)), whole >= 0
    else { return nil }
    let time = whole + (Int64(((parts[7] ?? "") + "000").prefix(3)) ?? 0)
    if parts[1] == nil {
      self = .timeOfDay(time)
    } else if let zone = parts[8] {
      guard let minutes = zone.uppercased() == "Z" ? 0 : UTCOffsetArgument.minutes(zone) else {
        return nil
      }
      self = .instant(time - Int64(minutes) * 60_000)
    } else {
      self = .local(time)
    }
  }
}

/// Reads offsets from UTC as people type them: `+08:00`, `-0330`, `+8`.
package enum UTCOffsetArgument {
  private static let form = LineExpression(
    known: #"([-+])(?|(\d\d):?(\d\d)|(\d):(\d\d)|(\d\d?))$"#)

  /// Parses an offset into minutes east of UTC; nil if it is malformed or out of range.
  package static func minutes(_ word: String) -> Int16? {
    guard let parts = form.groups(of: word), let hours = parts[2].flatMap({ Int16($0) }),
      let minutes = Int16(parts[3] ?? "0"), hours <= 18, minutes < 60
    else { return nil }
    let east = hours * 60 + minutes
    return parts[1] == "-" ? -east : east
  }
}

/// Reads lengths of time as people type them: `3`, `0.5`, `1.5s`, `250ms`, `15m`, `2h`, `1d`.
///
/// A bare number is seconds.
package enum DurationArgument {
  private static let form = LineExpression(
    known: #"([-+]?)(\d{1,9})(?:\.(\d{1,9}))?(ms|[smhd]?)$"#)

  /// Milliseconds, or nil if `word` is not a length of time.
  ///
  /// A sign is accepted only where `signed` says so.
  /// Fractions finer than a millisecond are cut.
  package static func milliseconds(_ word: String, signed: Bool = false) -> Int64? {
    guard let parts = form.groups(of: word), signed || parts[1] == "",
      let whole = parts[2].flatMap({ Int64($0) })
    else { return nil }
    let unit: Int64 =
      switch parts[4] {
      case "ms": 1
      case "m": 60_000
      case "h": 3_600_000
      case "d": 86_400_000
      default: 1_000
      }
    let billionths = Int64(((parts[3] ?? "") + "000000000").prefix(9)) ?? 0
    let length = whole * unit + billionths * unit / 1_000_000_000
    return parts[1] == "-" ? -length : length
  }
}
