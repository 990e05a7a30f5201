import Primitives

/// Formats times given in milliseconds since the epoch.
package enum TimeFormatter {
  /// Formats a time as `2026-11-22T22:09:39.767Z`; nil outside the years 1–9999 that RFC 3339 covers.
  package static func rfc3339(_ milliseconds: Int64) -> String? {
    RFC3339.years.contains(milliseconds) ? RFC3339.text(milliseconds) : nil
  }

  /// Formats a time as `2026-11-22 22:09:39.767` at the given UTC offset, or `–` outside the years 1–9999.
  ///
  /// A time from an undated line is shown without a date.
  package static func dateAndTime(_ milliseconds: Int64, offsetMinutes: Int = 0) -> String {
    if SyntheticTime.holds(milliseconds) { return time(milliseconds, offsetMinutes: offsetMinutes) }
    guard let text = rfc3339(milliseconds + Int64(offsetMinutes) * 60_000) else { return "–" }
    return text.prefix(10) + " " + text.dropFirst(11).dropLast()
  }

  /// Formats a time as `22:09:39.767` at the given UTC offset, or `–` outside the years 1–9999.
  package static func time(_ milliseconds: Int64, offsetMinutes: Int = 0) -> String {
    let day =
      SyntheticTime.isTimeOfDay(milliseconds) ? milliseconds - SyntheticTime.day : milliseconds
    guard let text = rfc3339(day + Int64(offsetMinutes) * 60_000) else { return "–" }
    return String(text.dropFirst(11).dropLast())
  }
}
