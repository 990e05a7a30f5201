import Primitives

/// A POSIX `TZ` rule, which defines a time zone's offsets after its last listed transition.
///
///     CET-1CEST,M3.5.0,M10.5.0/3          <-03>3<-02>,M3.5.0/-2,M10.5.0/-1
///     └1┘└2┘ └┘ └─ 3 ┘ └── 4 ──┘          1: name and hours west of UTC  2: the same in summer  3: its begin  4: its end
///
/// Source: POSIX.1-2017, section 8.3 (`TZ`), with the longer hours of RFC 8536, 3.3.1.
struct ZoneRule: Sendable {
  let standard: Int32
  /// Summer time; nil for a time zone without it.
  private let summer: (offset: Int32, begins: TransitionDay, ends: TransitionDay)?

  /// The rule syntax, capturing the standard and summer offsets west of UTC and six groups for each transition day.
  private static let form: LineExpression = {
    let name = #"(?:<[^>]*>|[A-Za-z]{3,})"#
    let time = #"([-+]?\d{1,3}(?::\d{1,3}){0,2})"#
    let day = #",(?:J(\d{1,3})|M(\d{1,3})\.(\d{1,3})\.(\d{1,3})|(\d{1,3}))(?:/"# + time + ")?"
    return LineExpression(known: name + time + "(?:\(name)\(time)?\(day)\(day))?$")
  }()

  /// Parses the rule in a TZif footer; nil if it is invalid.
  init?(_ text: String) {
    guard let parts = ZoneRule.form.groups(of: text), let west = parts[1].flatMap(ZoneRule.seconds)
    else { return nil }
    standard = -Int32(west)
    // Without a day there is no summer time.
    guard parts[3...7].contains(where: { $0 != nil }) else {
      summer = nil
      return
    }
    guard let summerWest = parts[2].map(ZoneRule.seconds) ?? west - 3_600,
      let begins = TransitionDay(Array(parts[3...8])),
      let ends = TransitionDay(Array(parts[9...14]))
    else { return nil }
    summer = (-Int32(summerWest), begins, ends)
  }

  /// Converts `3`, `-1`, `02:30` or `+5:30:10` to seconds; nil if the hours exceed 167 or another field exceeds 59.
  private static func seconds(_ text: String) -> Int? {
    let parts = text.split { "+-:".contains($0) }.compactMap { Int($0) }
    guard parts[0] <= 167, parts.dropFirst().allSatisfy({ $0 < 60 }) else { return nil }
    let seconds = zip(parts, [3_600, 60, 1]).reduce(0) { $0 + $1.0 * $1.1 }
    return text.hasPrefix("-") ? -seconds : seconds
  }

  /// The changes of a year, in seconds since the epoch, each with the offset from then on; the earlier first.
  func changes(in year: Int) -> [(at: Int64, offset: Int32)] {
    guard let summer else { return [] }
    let begin = summer.begins.wall(in: year) - Int64(standard)
    let end = summer.ends.wall(in: year) - Int64(summer.offset)
    return [(begin, summer.offset), (end, standard)].sorted { $0.0 < $1.0 }
  }

  /// The day and local time of an annual transition.
  private struct TransitionDay {
    private enum Kind {
      /// The 1-based day of the year, not counting 29 February.
      case counted(Int)
      /// The 0-based day of the year, counting leap days.
      case ofYear(Int)
      /// A weekday in a month, where day 0 is Sunday and week 5 is the last week.
      case weekday(month: Int, week: Int, day: Int)
    }
    private let kind: Kind
    private let second: Int

    /// Parses the groups that `form` captured from `J60`, `M10.5.0` or `59` and an optional time.
    init?(_ parts: [String?]) {
      let numbers = parts.prefix(5).map { $0.flatMap { Int($0) } }
      if let number = numbers[0], 1...365 ~= number {
        kind = .counted(number)
      } else if let month = numbers[1], let week = numbers[2], let day = numbers[3],
        1...12 ~= month, 1...5 ~= week, day <= 6
      {
        kind = .weekday(month: month, week: week, day: day)
      } else if let number = numbers[4], number <= 365 {
        kind = .ofYear(number)
      } else {
        return nil
      }
      guard let second = parts[5].map(ZoneRule.seconds) ?? 7_200 else { return nil }
      self.second = second
    }

    /// The local time of the transition in `year`, in epoch seconds as if it were UTC.
    func wall(in year: Int) -> Int64 {
      let first = CivilCalendar.days(year: year, month: 1, day: 1)
      let day: Int
      switch kind {
      case .counted(let number):
        let isLeap = CivilCalendar.daysIn(month: 2, year: year) == 29
        day = first + number - (isLeap && number > 59 ? 0 : 1)
      case .ofYear(let number): day = first + number
      case .weekday(let month, let week, let weekday):
        let start = CivilCalendar.days(year: year, month: month, day: 1)
        // 1 January 1970 was a Thursday.
        let ahead = ((weekday - start - 4) % 7 + 7) % 7
        let last = CivilCalendar.daysIn(month: month, year: year)
        var number = ahead + (week - 1) * 7
        if number >= last { number -= 7 }
        day = start + number
      }
      return Int64(day) * 86_400 + Int64(second)
    }
  }
}
