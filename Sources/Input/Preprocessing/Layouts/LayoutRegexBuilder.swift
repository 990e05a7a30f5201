import Primitives

/// Builds the regular expression for a line layout and records the column that each group captures.
///
///     %d{HH:mm} [%thread] %level: %msg   ──▶   (\d\d):(\d\d) \[.*?\] (INFO|…): (.*)
struct LayoutRegexBuilder {
  enum Column: Hashable, Sendable {
    case year, month, day, hour, minute, second, fraction
    /// The AM/PM marker, such as `AM` or `下午`.
    case half
    /// A UTC offset, such as `Z`, `+08`, `+0800` or `+08:00`.
    case offset
    /// A time zone name, such as `CST`, `GMT+08:00` or `Asia/Shanghai`.
    case zoneName
    /// Time since the Unix epoch.
    case seconds, milliseconds
    /// A group that matches if the line has the named level.
    case level(String)
    case message
    case host, ident, user, request, method, path, query, version, status, bytes, duration
    case agent, source
  }

  /// The expression up to and including the message.
  private(set) var head = ""
  /// The expression for the columns after the message.
  private(set) var trail = ""
  private(set) var groups: [Column] = []

  func contains(_ column: Column) -> Bool { groups.contains(column) }

  var hasDate: Bool {
    isEpochBased || [.year, .month, .day].allSatisfy(groups.contains)
  }
  var hasTime: Bool { isEpochBased || [.hour, .minute].allSatisfy(groups.contains) }
  private var isEpochBased: Bool { contains(.seconds) || contains(.milliseconds) }

  /// Appends an expression whose text is matched but not captured.
  mutating func add(_ expression: String) {
    if contains(.message) { trail += expression } else { head += expression }
  }

  /// Appends a captured column, which must not come after the message.
  mutating func add(_ column: Column, _ expression: String) {
    add("(\(expression))")
    groups.append(column)
  }

  /// Appends a level column that accepts the given spellings.
  mutating func add(_ levels: [(word: String, level: String)]) {
    let words = levels.map { "(\($0.word.utf8.map(LayoutRegexBuilder.literal).joined()))" }
    add("(?:\(words.joined(separator: "|")))")
    groups += levels.map { .level($0.level) }
  }

  /// Appends a literal byte; a space matches any run of spaces or tabs.
  mutating func add(literal byte: UInt8) {
    if byte.isBlank {
      // Around an empty column, the previous separator has already consumed the spaces.
      addBlanks(#"(?:[ \t]++|(?<=[ \t]))"#)
    } else {
      add(LayoutRegexBuilder.literal(byte))
    }
  }

  /// Appends optional column padding.
  mutating func addPadding() { addBlanks(#"[ \t]*+"#) }

  private mutating func addBlanks(_ expression: String) {
    // Exclude the spaces before the next column from the message.
    if contains(.message), trail.isEmpty { trail = #"(?<![ \t])"# }
    add(expression)
  }

  static func literal(_ byte: UInt8) -> String {
    byte.isDigit || byte.isLetter
      ? String(decoding: [byte], as: UTF8.self) : "\\x{\(String(byte, radix: 16))}"
  }

  /// Appends an optional group of columns, which is mandatory if it contains the message.
  mutating func add(optional inner: LayoutRegexBuilder) {
    add(inner.contains(.message) ? inner.head : "(?:\(inner.head))?")
    groups += inner.groups
    trail += inner.trail
  }

  /// Appends the columns of a Java date format; "" means the logback and log4j2 default.
  ///
  /// A comma also matches a period and a space also matches `T`, because named formats differ between versions.
  ///
  /// Source: the letters of `SimpleDateFormat` and `DateTimeFormatter`; the names of logback's `DateConverter` and of log4j2's
  /// `FixedDateFormat`, `UNIX` and `UNIX_MILLIS` of its `DatePatternConverter`.
  /// - Throws: `LayoutPatternError`; the format begins at the byte `begin`.
  mutating func add(date format: String, at begin: Int) throws(LayoutPatternError) {
    if format == "UNIX" { return add(.seconds, #"\d{10}(?!\d)"#) }
    if format == "UNIX_MILLIS" { return add(.milliseconds, #"\d{13}(?!\d)"#) }
    let text = Array((LayoutRegexBuilder.dateNames[format] ?? format).utf8)
    var at = 0
    while at < text.count {
      let byte = text[at]
      if byte == UInt8(ascii: "'") {
        guard let close = text[(at + 1)...].firstIndex(of: byte) else {
          throw LayoutPatternError(LayoutWords.unclosed(sign: "'"), byte: begin + at)
        }
        // Two quotes are one.
        for byte in close == at + 1 ? [byte] : text[(at + 1)..<close] { add(ofDate: byte) }
        at = close + 1
      } else if byte.isLetter {
        let end = text[at...].firstIndex { $0 != byte } ?? text.count
        guard add(letter: byte, count: end - at) else {
          let letter = String(decoding: [byte], as: UTF8.self)
          throw LayoutPatternError(LayoutWords.dateLetter(letter: letter), byte: begin + at)
        }
        at = end
      } else {
        add(ofDate: byte)
        at += 1
      }
    }
  }

  private static let dateNames = [
    "": "yyyy-MM-dd HH:mm:ss,SSS", "ISO8601": "yyyy-MM-dd HH:mm:ss,SSS",
    "DEFAULT": "yyyy-MM-dd HH:mm:ss,SSS", "STRICT": "yyyy-MM-dd'T'HH:mm:ss,SSS",
    "ISO8601_BASIC": "yyyyMMdd'T'HHmmss,SSS", "ISO8601_PERIOD": "yyyy-MM-dd HH:mm:ss.SSS",
    "ISO8601_OFFSET_DATE_TIME_HH": "yyyy-MM-dd'T'HH:mm:ss,SSSX",
    "ISO8601_OFFSET_DATE_TIME_HHMM": "yyyy-MM-dd'T'HH:mm:ss,SSSXX",
    "ISO8601_OFFSET_DATE_TIME_HHCMM": "yyyy-MM-dd'T'HH:mm:ss,SSSXXX",
    "ABSOLUTE": "HH:mm:ss,SSS", "ABSOLUTE_PERIOD": "HH:mm:ss.SSS",
    "COMPACT": "yyyyMMddHHmmssSSS", "DATE": "dd MMM yyyy HH:mm:ss,SSS",
    "DATE_PERIOD": "dd MMM yyyy HH:mm:ss.SSS", "DEFAULT_PERIOD": "yyyy-MM-dd HH:mm:ss.SSS",
    "ABSOLUTE_MICROS": "HH:mm:ss,nnnnnn", "ABSOLUTE_NANOS": "HH:mm:ss,nnnnnnnnn",
    "DEFAULT_MICROS": "yyyy-MM-dd HH:mm:ss,nnnnnn",
    "DEFAULT_NANOS": "yyyy-MM-dd HH:mm:ss,nnnnnnnnn",
    "ISO8601_BASIC_PERIOD": "yyyyMMdd'T'HHmmss.SSS",
    "ISO8601_PERIOD_MICROS": "yyyy-MM-dd'T'HH:mm:ss.nnnnnn",
    // The day comes first, whatever the names say.
    "US_MONTH_DAY_YEAR2_TIME": "dd/MM/yy HH:mm:ss.SSS",
    "US_MONTH_DAY_YEAR4_TIME": "dd/MM/yyyy HH:mm:ss.SSS",
  ]

  private mutating func add(ofDate byte: UInt8) {
    switch byte {
    case UInt8(ascii: ","), UInt8(ascii: "."): add("[,.]")
    case UInt8(ascii: " "), UInt8(ascii: "T"): add("[ T]")
    default: add(LayoutRegexBuilder.literal(byte))
    }
  }

  /// Appends the column for a date letter repeated `count` times, or returns false if the letter is unsupported.
  private mutating func add(letter: UInt8, count: Int) -> Bool {
    let number = count == 1 ? #"\d\d?"# : #"\d\d"#
    let offset = #"[+-][01]\d(?::?\d\d)?"#
    switch Character(Unicode.Scalar(letter)) {
    case "y", "u", "Y": add(.year, count == 2 ? number : #"\d{4}"#)
    case "M", "L":
      let names = LineTimestamp.monthNames.joined(separator: "|")
      add(.month, count > 2 ? #"(?:\#(names))[A-Za-z.]*|\d\d?月"# : number)
    case "d": add(.day, number)
    case "H", "k", "h", "K": add(.hour, number)
    case "m": add(.minute, number)
    case "s": add(.second, number)
    case "S", "n": add(.fraction, #"\d{\#(count)}"#)
    case "a": add(.half, "[AP]M|[ap]m|上午|下午")
    case "X", "x", "Z": add(.offset, "Z|" + offset)
    case "z", "V", "O", "v": add(.zoneName, "[A-Za-z/_]++(?:\(offset))?")
    // The name of a day.
    case "E", "e": add(#"[A-Za-z\x80-\xFF]++"#)
    default: return false
    }
    return true
  }
}

/// A line's parsed timestamp in its local time zone.
struct LineTimestamp {
  /// The timestamp as `yyyy-MM-dd HH:mm:ss,SSS`.
  private(set) var text: [UInt8] = []
  /// The offset in minutes east of UTC, or nil if unknown.
  private(set) var zone: Int16?

  static let months = [
    "Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec",
  ]
  /// The English month names, followed by the Chinese ones that Java 8 writes.
  static let monthNames =
    months + ["一", "二", "三", "四", "五", "六", "七", "八", "九", "十", "十一", "十二"].map { $0 + "月" }

  /// Builds a timestamp from captured columns, or returns nil if it is invalid.
  ///
  /// `given` applies to lines without a time zone. Epoch values are converted to that zone, or to UTC if it is nil.
  init?(_ found: CapturedColumns, zone given: LayoutTimeZone?) {
    var (year, month, day, hour, minute, second, millisecond) = (1970, 1, 1, 0, 0, 0, 0)
    var isAfternoon: Bool?
    var sinceEpoch: Int?
    for (column, text) in found.texts {
      let number = text.prefix(13).prefix(while: \.isDigit).reduce(0) { $0 * 10 + Int($1 & 15) }
      switch column {
      case .year: year = text.count == 2 ? 2000 + number : number
      case .month:
        let name = LineTimestamp.monthNames.firstIndex { text.starts(with: $0.utf8) }
        month = name.map { $0 % 12 + 1 } ?? number
      case .day: day = number
      case .hour: hour = number == 24 ? 0 : number
      case .minute: minute = number
      case .second: second = number
      case .fraction: millisecond = (text.prefix(3) + [0x30, 0x30])[...].number(0, 3)
      case .half: isAfternoon = ["PM", "pm", "下午"].contains { text.elementsEqual($0.utf8) }
      case .offset, .zoneName: zone = LineTimestamp.offset(text) ?? zone
      case .seconds: sinceEpoch = number * 1000
      case .milliseconds: sinceEpoch = number
      default: break
      }
    }
    if let isAfternoon {
      guard hour <= 12 else { return nil }
      hour = hour % 12 + (isAfternoon ? 12 : 0)
    }
    guard
      var local = CivilCalendar.milliseconds(
        year: year, month: month, day: day, hour: hour, minute: minute, second: second)
    else { return nil }
    local += Int64(millisecond)
    zone = zone ?? given?.minutes(atLocal: local)
    if let sinceEpoch {
      let east = given?.minutes(atUTC: Int64(sinceEpoch)) ?? 0
      zone = east
      local = Int64(sinceEpoch) + Int64(east) * 60_000
    }
    RFC3339.append(local, to: &text)
    text.removeLast()
    // A leap second may end the year 9999.
    guard text.count == 23 else { return nil }
    (text[10], text[19]) = (0x20, UInt8(ascii: ","))
  }

  /// Parses `+08:00`, `Z` or `GMT-3` as minutes east of UTC; returns nil for an ambiguous name such as `CST`.
  static func offset(_ text: ArraySlice<UInt8>) -> Int16? {
    let name = text.prefix { $0.isLetter || $0 == UInt8(ascii: "/") || $0 == UInt8(ascii: "_") }
    guard name.isEmpty || ["Z", "GMT", "UTC"].contains(String(decoding: name, as: UTF8.self)) else {
      return nil
    }
    let digits = text[name.endIndex...].filter(\.isDigit)[...]
    let minutes = Int16(digits.number(0, 2) * 60 + digits.number(2, 2))
    return text[name.endIndex...].first == UInt8(ascii: "-") ? -minutes : minutes
  }

  /// The timestamp in access log format: `[dd/MMM/yyyy:HH:mm:ss ±zzzz]`.
  var access: [UInt8] {
    func digits(_ range: Range<Int>) -> String { String(decoding: text[range], as: UTF8.self) }
    let month = LineTimestamp.months[text[...].number(5, 2) - 1]
    let zone = RFC3339.offset(minutes: Int(zone ?? 0)).filter { $0 != ":" }
    return Array("[\(digits(8..<10))/\(month)/\(digits(0..<4)):\(digits(11..<19)) \(zone)]".utf8)
  }
}

extension UInt8 {
  var isBlank: Bool { self == 0x20 || self == 0x09 }
}
