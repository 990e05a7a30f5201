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

  /// The parts of the expression up to and including the message.
  private(set) var parts: [String] = []
  var head: String { parts.joined() }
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
    if contains(.message) { trail += expression } else { parts.append(expression) }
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
