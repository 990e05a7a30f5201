import Primitives

/// Formats times in the nodes' time zone, so that they can be found in the logs, or in UTC if the zones differ.
package struct NodeTimeFormatter: Sendable {
  private let clock: NodeClock

  init(_ clock: NodeClock) { self.clock = clock }
  package init(_ facts: Facts) { clock = NodeClock(facts) }

  /// The time zone label, such as `+08:00` or `UTC`; nil if the zone is unknown and times are shown as logged.
  package var zone: RichText? {
    guard !clock.zoneNames.isEmpty else { return "UTC" }
    if clock.isAssumed { return nil }
    return clock.zoneNames.map { "\($0)" as RichText }.joined(separator: ", ")
  }

  /// Formats a time as `07:12:58.301`, with a `Z` suffix if UTC is used because the nodes share no time zone.
  func marked(_ at: Int64) -> String { time(at) + (clock.zoneNames.isEmpty ? "Z" : "") }

  /// Formats a time as `2026-11-23 07:12:58.301`.
  package func dateAndTime(_ at: Int64) -> String {
    TimeFormatter.dateAndTime(at, offsetMinutes: clock.offset(at: at))
  }

  /// Formats a time as `07:12:58.301`.
  package func time(_ at: Int64) -> String {
    TimeFormatter.time(at, offsetMinutes: clock.offset(at: at))
  }

  /// Formats a time as `07:12:58.301`, preceded by the date if the report covers several days.
  func moment(_ at: Int64) -> RichText {
    RichText(own: clock.isOneDay ? time(at) : dateAndTime(at))
  }

  /// Formats a time as `07:12:58`.
  func timeOfDay(_ at: Int64) -> RichText { RichText(own: String(time(at).prefix(8))) }

  /// True if the value is a real time of day, not a placeholder for a line without a timestamp.
  package func isKnown(_ at: Int64) -> Bool { TimeFormatter.time(at) != "–" }

  /// Formats a time as `07:12:58`, preceded by the date if the report covers several days.
  package func second(_ at: Int64) -> RichText {
    let text = moment(at).plainText
    return RichText(own: text.count > 4 ? String(text.dropLast(4)) : text)
  }

  /// The same for the end of a wait, which must not be shown too early.
  package func roundedUp(_ at: Int64) -> RichText { second(at + 999) }

  /// Formats an interval as `07:12:45 – 07:13:50`.
  ///
  /// The end has a date if it is on another day.
  package func span(_ interval: Facts.Interval) -> RichText {
    guard let from = interval.from else { return "–" }
    guard let to = interval.to, to - from >= CivilCalendar.second else { return second(from) }
    // Without the ellipsis, an undated end would seem to be on the start's day.
    if SyntheticTime.isTimeOfDay(to), from / CivilCalendar.day != to / CivilCalendar.day {
      return "\(second(from)) – … \(second(to))"
    }
    return "\(second(from)) – \(clock.isSameDay(to, from) ? timeOfDay(to) : second(to))"
  }

  /// Formats a range as `07:12:45.100 – 07:13:50.002`; the end has a date only if it is on another day.
  func range(_ from: Int64, _ to: Int64) -> RichText {
    if from == to { return moment(from) }
    return "\(moment(from)) – \(clock.isSameDay(from, to) ? RichText(own: time(to)) : moment(to))"
  }

  /// Formats a range as `2026-11-23 07:11 – 07:15`; the end has a date only if it is on another day.
  package func minutes(_ from: Int64, _ to: Int64) -> RichText {
    let first = dateAndTime(from).prefix(16)
    let last = dateAndTime(to).prefix(16)
    guard isKnown(to), first != last else { return RichText(own: String(first)) }
    return RichText(own: "\(first) – \(last.dropFirst(clock.isSameDay(from, to) ? 11 : 0))")
  }

  /// The possible distances between axis ticks in ms, from one second to four weeks.
  private static let steps: [Int64] =
    [1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1_800, 3_600, 7_200, 10_800, 21_600, 43_200]
    .map { $0 * 1_000 } + [1, 2, 7, 14, 28].map { $0 * CivilCalendar.day }

  /// About six axis ticks at round times, with the shortest unambiguous labels.
  package func ticks(_ span: ClosedRange<Int64>) -> [AxisTick] {
    let length = span.upperBound - span.lowerBound
    let step = NodeTimeFormatter.steps.first { length / $0 <= 6 } ?? length / 6 + 1
    let ahead = Int64(clock.offset(at: span.lowerBound)) * 60_000
    let isOneDay = clock.isSameDay(span.lowerBound, span.upperBound)
    let first = ((span.lowerBound + ahead) / step + 1) * step - ahead
    return stride(from: first, to: span.upperBound, by: Int64.Stride(step)).map { at in
      let text = dateAndTime(at)
      // `07:12:30`, `07:12`, `11-23 07:12`.
      let time = text.suffix(12).prefix(step % 60_000 == 0 ? 5 : 8)
      let label = isOneDay ? time : text.dropFirst(5).prefix(6) + time
      return AxisTick(at: at, label: RichText(own: String(label)))
    }
  }
}

extension TimeFormatter {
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
}

extension NodeTime {
  var second: RichText { NodeTimeFormatter(clock).second(milliseconds) }
}
