import Arguments
import Input
import Primitives

/// Parses time zone arguments: `+08:00`, `+0800`, `+8`, `UTC`, `Z`, or a name such as `Asia/Shanghai`.
enum ZoneArgument {
  /// Where Debian keeps the time zone data; `TZDIR` overrides it, as in tzset(3).
  static let directory = "/usr/share/zoneinfo"

  /// Minutes east of UTC at a time in seconds since the epoch; nil if there is no such time zone.
  static func minutes(
    _ word: String, at time: Int64, in directory: String = ZoneArgument.directory
  ) -> Int16? {
    if ["Z", "UTC", "GMT"].contains(word) { return 0 }
    // `GMT+8` is east of UTC, as in Java, although `Etc/GMT+8` in the zone data is west.
    let isNamed = word.hasPrefix("UTC") || word.hasPrefix("GMT")
    return UTCOffsetArgument.minutes(isNamed ? String(word.dropFirst(3)) : word)
      ?? zone(word, in: directory).map { Int16($0.offset(at: time) / 60) }
  }

  /// The time zone with all its changes since 1970; nil if there is no such zone.
  static func layoutZone(_ word: String, in directory: String) -> LayoutTimeZone? {
    minutes(word, at: 0, in: directory).map {
      LayoutTimeZone(minutes: $0, changes: zone(word, in: directory)?.zoneChanges ?? [])
    }
  }

  /// The time zone data of that name; nil if there is none.
  static func zone(_ word: String, in directory: String = ZoneArgument.directory) -> ZoneFile? {
    let isName = word.utf8.allSatisfy { $0.isLetter || $0.isDigit || "/_-+".utf8.contains($0) }
    guard isName, !word.isEmpty, !word.hasPrefix("/") else { return nil }
    // A file without zone data is treated like an unknown name: both return nil.
    let file = Path("\(directory)/\(word)")
    guard let bytes = SmallFile.bytes(of: file) else { return builtInZone(word) }
    return ZoneFile(bytes)
  }

  /// Looks up a built-in time zone, for systems without zone data.
  ///
  /// Only time zones whose rule has not changed since Nacos was released are built in.
  private static func builtInZone(_ word: String) -> ZoneFile? {
    guard let rule = builtInZones.first(where: { $0.name == word })?.rule else { return nil }
    return ZoneRule(rule).map { ZoneFile($0) }
  }

  private static var builtInZones: [(name: String, rule: String)] {
    var rule = ""
    return rules.split(separator: "\n").flatMap { line in
      var words = line.split(separator: " ").map(String.init)
      if line.first != " " { rule = words.removeFirst() }
      return words.map { ($0, rule) }
    }
  }

  /// The error message for a time zone name that fails because the system has no zone data; nil for other causes.
  static func missingDataMessage(of word: String, in directory: String) -> Bilingual? {
    guard word.contains("/"), SmallFile.bytes(of: Path("\(directory)/UTC")) == nil,
      SpellingSuggestion.name(to: word, in: names(in: directory)) == nil
    else { return nil }
    return ZoneWords.noData(directory: directory)
  }

  /// All known time zone names, for "did you mean" suggestions.
  static func names(in directory: String = ZoneArgument.directory) -> [String] {
    guard let bytes = SmallFile.bytes(of: Path("\(directory)/tzdata.zi")) else {
      return builtInZones.map(\.name).sorted()
    }
    var names: [String] = []
    for line in String(decoding: bytes, as: UTF8.self).split(separator: "\n") {
      let words = line.split(separator: " ")
      if words.first == "Z", words.count > 1 { names.append(String(words[1])) }
      if words.first == "L", words.count > 2 { names.append(String(words[2])) }
    }
    return names.sorted()
  }
}

/// A time zone parsed from a TZif file.
///
///     TZif ver 15×0 | counts 6×4 B | v1 data | TZif ver 15×0 | counts | transitions 8 B each | types 1 B each |
///     └── header, 44 B, and 32-bit data: skipped ─┘└── 64-bit data ──┘   local times 6 B each: offset 4, dst 1, name 1 |
///     names | leap seconds | indicators | line end, `ZoneRule`, line end
///
/// Source: RFC 8536, section 3. Many systems list only the transitions that the final rule does not cover.
struct ZoneFile: Sendable {
  /// The time at which each offset begins, in seconds since the epoch, ascending.
  private var begins: [Int64] = []
  /// The offset after each transition, in seconds east of UTC.
  private var offsets: [Int32] = []
  /// The offset before the first transition.
  private var first: Int32
  private static let lastYear = 2099

  /// Parses a TZif file; nil if it is invalid.
  /// - Complexity: O(bytes)
  init?(_ bytes: [UInt8]) {
    guard let narrow = TZifDataBlock(bytes, at: 0, timeSize: 4) else { return nil }
    let isWide = bytes[4] >= UInt8(ascii: "2")
    guard let part = isWide ? TZifDataBlock(bytes, at: narrow.end, timeSize: 8) : narrow,
      part.localTimes > 0
    else { return nil }
    let eastward = (0..<part.localTimes).map {
      Int32(ZoneFile.number(bytes, at: part.local + 6 * $0, size: 4))
    }
    first = eastward[0]
    for i in 0..<part.transitions {
      let type = Int(bytes[part.types + i])
      guard type < eastward.count else { return nil }
      begins.append(ZoneFile.number(bytes, at: part.start + part.timeSize * i, size: part.timeSize))
      offsets.append(eastward[type])
    }
    guard isWide else { return }
    let rest = bytes[part.end...]
    guard rest.first == 0x0A, let end = rest.dropFirst().firstIndex(of: 0x0A) else { return nil }
    if end > part.end + 1 {
      guard let rule = ZoneRule(String(decoding: rest[(part.end + 1)..<end], as: UTF8.self)) else {
        return nil
      }
      extend(by: rule)
    }
  }

  /// A time zone that has followed one rule since 1970.
  init(_ rule: ZoneRule) {
    first = rule.standard
    extend(by: rule)
  }

  /// Appends the transitions that `rule` generates after the last listed one.
  private mutating func extend(by rule: ZoneRule) {
    let last = begins.last ?? 0
    let year = CivilCalendar.date(days: Int(last / 86_400)).year
    guard year <= ZoneFile.lastYear else { return }
    for year in year...ZoneFile.lastYear {
      for change in rule.changes(in: year) where change.at > last {
        begins.append(change.at)
        offsets.append(change.offset)
      }
    }
  }

  /// Seconds east of UTC at a time in seconds since the epoch.
  /// - Complexity: O(transitions)
  func offset(at time: Int64) -> Int32 {
    begins.lastIndex { $0 <= time }.map { offsets[$0] } ?? first
  }

  /// Every offset since 1970, with the local time from which it applies unambiguously, in epoch seconds as if it were
  /// UTC.
  /// - Complexity: O(transitions)
  var changes: [(wall: Int64, offset: Int32)] {
    begins.indices.filter { begins[$0] >= 0 }.map { index in
      let before = index == 0 ? first : offsets[index - 1]
      return (begins[index] + Int64(max(before, offsets[index])), offsets[index])
    }
  }

  /// `changes` in the units of log timestamps.
  var zoneChanges: [UTCOffsetChange] {
    changes.map { UTCOffsetChange(raw: $0.wall * 1_000, minutes: Int16($0.offset / 60)) }
  }

  /// Reads a big-endian signed integer.
  private static func number(_ bytes: [UInt8], at start: Int, size: Int) -> Int64 {
    let value: Int64 = bytes[start..<start + size].reduce(0) { $0 << 8 | Int64($1) }
    return size == 4 ? Int64(Int32(truncatingIfNeeded: value)) : value
  }

  /// The bounds-checked sizes and offsets of the arrays in a 32-bit or 64-bit TZif data block.
  private struct TZifDataBlock {
    let timeSize: Int
    let transitions: Int
    let localTimes: Int
    let start: Int
    let types: Int
    let local: Int
    let end: Int

    init?(_ bytes: [UInt8], at header: Int, timeSize: Int) {
      guard bytes.count >= header + 44, bytes[header...].starts(with: "TZif".utf8) else {
        return nil
      }
      // Indicators (twice), leap seconds, transitions, local times, bytes of names.
      let counts = (0..<6).map {
        Int(ZoneFile.number(bytes, at: header + 20 + 4 * $0, size: 4))
      }
      guard counts.allSatisfy({ 0...1_000_000 ~= $0 }) else { return nil }
      self.timeSize = timeSize
      transitions = counts[3]
      localTimes = counts[4]
      start = header + 44
      types = start + transitions * timeSize
      local = types + transitions
      end = local + localTimes * 6 + counts[5] + counts[2] * (timeSize + 4) + counts[0] + counts[1]
      guard end <= bytes.count else { return nil }
    }
  }
}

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
