import Primitives

/// Formats times in the nodes' time zone, so that they can be found in the logs, or in UTC if the zones differ.
struct NodeTimeFormatter: Sendable {
  /// The time zone label, such as `+08:00` or `UTC`; nil if the zone is unknown and times are shown as logged.
  let zone: RichText?
  /// The UTC offsets in minutes with the times they take effect, in order; empty for UTC.
  private let offsets: [(from: Int64, minutes: Int)]
  /// True if the report covers a single day, so that times need no date.
  private var isOneDay = false

  init(_ facts: Facts) {
    let zones = facts.nodes.map(\.zone).filter { !$0.isEmpty }
    let first = zones.first ?? []
    let isCommon = !first.isEmpty && zones.allSatisfy { $0.map(\.offset) == first.map(\.offset) }
    offsets = isCommon ? first.map { ($0.from ?? .min, $0.minutes ?? 0) } : []
    let isAssumed = zones.joined().allSatisfy { $0.basis == .assumed }
    let names = first.grouped(by: \.offset).map { "\($0[0].offset)" as RichText }
    zone = !isCommon ? "UTC" : isAssumed ? nil : names.joined(separator: ", ")
    if let from = facts.span.from, let to = facts.span.to {
      isOneDay =
        isSameDay(from, to) && !facts.endsUndated
        && facts.nodeProblems.allSatisfy {
          $0.pod == nil || isSameDay(from, $0.interval.from ?? from)
        }
    }
  }

  /// Formats a time as `07:12:58.301`, with a `Z` suffix if UTC is used because the nodes share no time zone.
  func marked(_ at: Int64) -> String { time(at) + (offsets.isEmpty ? "Z" : "") }

  private func offset(_ at: Int64) -> Int {
    (offsets.last { $0.from <= at } ?? offsets.first)?.minutes ?? 0
  }

  private func isSameDay(_ from: Int64, _ to: Int64) -> Bool {
    TimeFormatter.isSameDay(from, to, offsetMinutes: offset(from))
  }

  /// Formats a time as `2026-11-23 07:12:58.301`.
  func dateAndTime(_ at: Int64) -> String {
    TimeFormatter.dateAndTime(at, offsetMinutes: offset(at))
  }

  /// Formats a time as `07:12:58.301`.
  func time(_ at: Int64) -> String { TimeFormatter.time(at, offsetMinutes: offset(at)) }

  /// Formats a time as `07:12:58.301`, preceded by the date if the report covers several days.
  func moment(_ at: Int64) -> RichText { RichText(own: isOneDay ? time(at) : dateAndTime(at)) }

  /// True if the value is a real time of day, not a placeholder for a line without a timestamp.
  func isKnown(_ at: Int64) -> Bool { TimeFormatter.time(at) != "–" }

  /// Formats a time as `07:12:58`, preceded by the date if the report covers several days.
  func second(_ at: Int64) -> RichText {
    let text = moment(at).plainText
    return RichText(own: text.count > 4 ? String(text.dropLast(4)) : text)
  }

  /// Formats an interval as `07:12:45 – 07:13:50`.
  ///
  /// The end has a date if it is on another day.
  func span(_ interval: Facts.Interval) -> RichText {
    let from = interval.from.map { second($0) } ?? "–"
    guard let to = interval.to, to - (interval.from ?? to) >= CivilCalendar.second else {
      return from
    }
    // Without the ellipsis, an undated end would seem to be on the start's day.
    if SyntheticTime.isTimeOfDay(to),
      (interval.from ?? to) / CivilCalendar.day != to / CivilCalendar.day
    {
      return "\(from) – … \(second(to))"
    }
    let isSame = TimeFormatter.isSameDay(interval.from ?? to, to, offsetMinutes: offset(to))
    return "\(from) – \(isSame ? RichText(own: String(time(to).prefix(8))) : second(to))"
  }

  /// Formats a range as `07:12:45.100 – 07:13:50.002`; the end has a date only if it is on another day.
  func range(_ from: Int64, _ to: Int64) -> RichText {
    if from == to { return moment(from) }
    return "\(moment(from)) – \(isSameDay(from, to) ? RichText(own: time(to)) : moment(to))"
  }

  /// Formats a range as `2026-11-23 07:11 – 07:15`; the end has a date only if it is on another day.
  func minutes(_ from: Int64, _ to: Int64) -> RichText {
    let (first, last) = (dateAndTime(from).prefix(16), dateAndTime(to).prefix(16))
    guard isKnown(to), first != last else { return RichText(own: String(first)) }
    return RichText(own: "\(first) – \(last.dropFirst(isSameDay(from, to) ? 11 : 0))")
  }

  /// The possible distances between axis ticks in ms, from one second to four weeks.
  private static let steps: [Int64] =
    [1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1_800, 3_600, 7_200, 10_800, 21_600, 43_200]
    .map { $0 * 1_000 } + [1, 2, 7, 14, 28].map { $0 * CivilCalendar.day }

  /// About six axis ticks at round times, with the shortest unambiguous labels.
  func ticks(_ span: ClosedRange<Int64>) -> [AxisTick] {
    let length = span.upperBound - span.lowerBound
    let step = NodeTimeFormatter.steps.first { length / $0 <= 6 } ?? length / 6 + 1
    let ahead = Int64(offset(span.lowerBound)) * 60_000
    let isOneDay = isSameDay(span.lowerBound, span.upperBound)
    let first = ((span.lowerBound + ahead) / step + 1) * step - ahead
    return stride(from: first, to: span.upperBound, by: Int64.Stride(step)).map { at in
      let text = dateAndTime(at)
      // `07:12:30`, `07:12`, `11-23 07:12`.
      let time = text.suffix(12).prefix(step % 60_000 == 0 ? 5 : 8)
      return AxisTick(
        at: at, label: RichText(own: isOneDay ? "\(time)" : "\(text.dropFirst(5).prefix(6))\(time)")
      )
    }
  }
}

/// Formats times given in milliseconds since the epoch.
package enum TimeFormatter {
  /// The years 1 to 9999, in ms since the epoch.
  static let years: Range<Int64> = -62_135_596_800_000..<253_402_300_800_000

  /// Formats a time as `2026-11-22T22:09:39.767Z`; nil outside the years 1–9999 that RFC 3339 covers.
  static func rfc3339(_ milliseconds: Int64) -> String? {
    years.contains(milliseconds) ? RFC3339.text(milliseconds) : nil
  }

  /// Formats a time as `2026-11-22 22:09:39.767` at the given UTC offset, or `–` outside the years 1–9999.
  ///
  /// A time from an undated line is shown without a date.
  static func dateAndTime(_ milliseconds: Int64, offsetMinutes: Int = 0) -> String {
    if SyntheticTime.holds(milliseconds) { return time(milliseconds, offsetMinutes: offsetMinutes) }
    guard let text = rfc3339(milliseconds + Int64(offsetMinutes) * 60_000) else { return "–" }
    return text.prefix(10) + " " + text.dropFirst(11).dropLast()
  }

  /// Formats a time as `22:09:39.767` at the given UTC offset, or `–` outside the years 1–9999.
  package static func time(_ milliseconds: Int64, offsetMinutes: Int = 0) -> String {
    let isTimed = SyntheticTime.isTimeOfDay(milliseconds)
    let day = isTimed ? milliseconds - SyntheticTime.day : milliseconds
    return rfc3339(day + Int64(offsetMinutes) * 60_000).map {
      String($0.dropFirst(11).dropLast())
    } ?? "–"
  }

  /// Formats a time as `06:09:39` in the nodes' time zone, or as `22:09:39Z` if they share none.
  package static func second(_ milliseconds: Int64, of facts: Facts = Facts()) -> String {
    let text = NodeTimeFormatter(facts).marked(milliseconds)
    return String(text.prefix(8) + text.dropFirst(12))
  }

  /// Formats a time as `2026-11-23` in the zone of `second`; nil if its line had no date.
  package static func day(_ milliseconds: Int64, of facts: Facts) -> String? {
    guard milliseconds > 0, !SyntheticTime.holds(milliseconds) else { return nil }
    return String(NodeTimeFormatter(facts).dateAndTime(milliseconds).prefix(10))
  }

  /// True if both times fall on the same day at the given UTC offset.
  static func isSameDay(_ a: Int64, _ b: Int64, offsetMinutes: Int = 0) -> Bool {
    let days = [a, b].map { rfc3339($0 + Int64(offsetMinutes) * 60_000)?.prefix(10) }
    return days[0] != nil && days[0] == days[1]
  }
}

package struct AxisTick: Sendable, Equatable {
  package var at: Int64
  package var label: RichText
}
