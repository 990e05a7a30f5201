import Primitives

/// Parses a logback or log4j2 conversion pattern.
struct ConversionPattern {
  private var text: [UInt8]
  private let zoneOf: (String) -> LayoutTimeZone?
  private var at = 0
  private(set) var columns = LayoutRegexBuilder()
  private(set) var hasColours = false
  /// The time zone given in the second option of `%d`.
  private(set) var zone: LayoutTimeZone?
  /// Whether parsing has passed the pattern's first newline.
  private var isOver = false
  private var hasMessage = false
  private var stampByte: Int?
  /// The error for an unknown word that resembles `%level`.
  private var misspeltLevel: LayoutPatternError?

  /// The maximum pattern length in bytes, which also bounds the recursion depth of nested groups.
  static let longest = 2000

  /// Parses `pattern`, looking up time zone names with `zoneOf`.
  /// - Throws: The first error in the pattern.
  init(_ pattern: String, zoneOf: @escaping (String) -> LayoutTimeZone?) throws(LayoutPatternError)
  {
    text = Array(pattern.utf8)
    self.zoneOf = zoneOf
    guard text.count <= ConversionPattern.longest else {
      throw LayoutPatternError(LayoutWords.tooLong, byte: ConversionPattern.longest)
    }
    try read(until: nil)
    try check()
  }

  private func check() throws(LayoutPatternError) {
    guard let stampByte else { throw LayoutPatternError(LayoutWords.noStamp, byte: 0) }
    if columns.contains(.day), !columns.hasDate {
      throw LayoutPatternError(LayoutWords.noYearOrMonth, byte: stampByte)
    }
    guard hasMessage else {
      throw LayoutPatternError(LayoutWords.missing(word: "%msg"), byte: text.count)
    }
    guard columns.hasTime else {
      throw LayoutPatternError(LayoutWords.noTimeOfDay, byte: stampByte)
    }
    let hasLevel = columns.groups.contains { if case .level = $0 { true } else { false } }
    // Without their level, errors would be read as routine lines.
    if !hasLevel, let misspeltLevel { throw misspeltLevel }
    guard columns.hasDate || hasLevel else {
      throw LayoutPatternError(LayoutWords.timeWithoutLevel, byte: stampByte)
    }
  }

  // MARK: reading

  /// Parses up to the end of the pattern or to `close`, which is not consumed.
  private mutating func read(until close: UInt8?) throws(LayoutPatternError) {
    while at < text.count, text[at] != close {
      let (byte, next) = (text[at], at + 1 < text.count ? text[at + 1] : 0)
      switch (byte, next) {
      case (UInt8(ascii: "%"), UInt8(ascii: "%")):
        add(literal: byte)
        at += 2
      case (UInt8(ascii: "%"), _): try readWord()
      case (UInt8(ascii: "$"), UInt8(ascii: "{")): try readProperty()
      case (UInt8(ascii: "\\"), 1...):
        switch next {
        case UInt8(ascii: "t"): add(literal: 0x09)
        case UInt8(ascii: "n"): isOver = true
        case UInt8(ascii: "r"): break
        default: add(literal: next)
        }
        at += 2
      default:
        add(literal: byte)
        at += 1
      }
    }
  }

  private mutating func add(literal byte: UInt8) {
    if byte == 0x0A { isOver = true }
    if !isOver { columns.add(literal: byte) }
  }

  /// Parses `${NAME:-default}`, common in Spring Boot's patterns, using the default value.
  private mutating func readProperty() throws(LayoutPatternError) {
    let from = at
    at += 1
    let inner = try braces() ?? ""
    guard let mark = inner.firstRange(of: ":-") else {
      throw LayoutPatternError(LayoutWords.property(name: inner), byte: from)
    }
    let outer = (text, at)
    (text, at) = (Array(inner[mark.upperBound...].utf8), 0)
    defer { (text, at) = outer }
    do throws(LayoutPatternError) { try read(until: nil) } catch {
      throw LayoutPatternError(error.reason, byte: from)
    }
  }

  // MARK: words

  /// Matches `%-5.20name`, capturing the alignment flag, minimum width, truncation flag, maximum width and name.
  private static let word = LineExpression(known: #"%(-)?(\d+)?(?:\.(-)?(\d+)?)?([A-Za-z_]+)?"#)

  private mutating func readWord() throws(LayoutPatternError) {
    let from = at
    let parts = ConversionPattern.word.groups(of: text[at...]) ?? []
    guard parts.count == 6 else { throw LayoutPatternError(LayoutWords.noWord, byte: from) }
    at += parts[0]?.utf8.count ?? 1
    let isFilled = parts[2] != nil
    if isFilled, parts[1] == nil, !isOver { columns.addPadding() }
    defer { if isFilled, parts[1] != nil, !isOver { columns.addPadding() } }
    guard let name = parts[5] else {
      guard at < text.count, text[at] == UInt8(ascii: "(") else {
        throw LayoutPatternError(LayoutWords.noWord, byte: from)
      }
      return try readGroup()
    }
    let known = ConversionWord.known[name]
    if known == nil, Self.resemblesLevel(name) {
      misspeltLevel = LayoutPatternError(LayoutWords.misspeltLevel(word: name), byte: from)
    }
    let word =
      known ?? (text[at...].first == UInt8(ascii: "(") ? .group(hasColours: true) : .unknown)
    switch word {
    case .group(let hasColours):
      self.hasColours = self.hasColours || hasColours
      try readGroup()
      while try braces() != nil {}
      return
    case .optional: return try readOptional()
    case .bracketed, .column:
      // `%prefix(…)`, `%esb(){NAME}`, `%esb{NAME}`, `%correlationId{…}`: which value it is makes no difference.
      let outer = columns
      var hasGroup = name == "prefix"
      if case .bracketed = word { hasGroup = true }
      if hasGroup, text[at...].first == UInt8(ascii: "(") { try readGroup() }
      columns = outer
    default: break
    }
    var options: [(text: String, at: Int)] = []
    while let option = try braces() { options.append((option, at - 1 - option.utf8.count)) }
    let cut = (most: parts[4].flatMap { Int($0) }, isAtEnd: parts[3] != nil)
    try add(word, options, cut, from)
  }

  private static func resemblesLevel(_ name: String) -> Bool {
    name.lowercased().contains("level") || SpellingSuggestion.name(to: name, in: ["level"]) != nil
  }

  private mutating func add(
    _ word: ConversionWord, _ options: [(text: String, at: Int)],
    _ cut: (most: Int?, isAtEnd: Bool), _ from: Int
  ) throws(LayoutPatternError) {
    if isOver {
      if case .message = word, !hasMessage {
        throw LayoutPatternError(LayoutWords.secondLine, byte: from)
      }
      return
    }
    switch word {
    case .date:
      if hasMessage { throw LayoutPatternError(LayoutWords.dateBehindMessage, byte: from) }
      stampByte = stampByte ?? from
      try addDate(options, from)
    case .level:
      if hasMessage { throw LayoutPatternError(LayoutWords.levelBehindMessage, byte: from) }
      columns.add(
        LevelSpellings.spellings(options.map(\.text), maxLength: cut.most, cutsEnd: cut.isAtEnd))
    case .message where hasMessage: columns.add(".*?")
    case .message:
      columns.add(.message, ".*")
      hasMessage = true
    case .column(let expression): columns.add(expression)
    case .bracketed: columns.add(#"(?:\[[^\]]*+\][ \t]++)?"#)
    case .end: isOver = true
    case .nothing, .group, .optional: break
    }
  }

  private mutating func addDate(
    _ options: [(text: String, at: Int)], _ from: Int
  ) throws(LayoutPatternError) {
    var (format, begin) = options.first ?? ("", from)
    var zoneNames = options.dropFirst().map(\.text)
    // logback's second option is a zone, its third a locale; a comma is as often the one before the milliseconds.
    while let comma = format.lastIndex(of: ",") {
      let rest = format[format.index(after: comma)...].drop { $0 == " " }
      guard rest.last != "\"", rest.contains(where: { $0.isLetter && !"SXZ".contains($0) }) else {
        break
      }
      zoneNames.insert(String(rest), at: 0)
      format = String(format[..<comma])
    }
    if format.count > 1, format.hasPrefix("\""), format.hasSuffix("\"") {
      format = String(format.dropFirst().dropLast())
      begin += 1
    }
    try columns.add(date: format, at: begin)
    if let name = zoneNames.first {
      zone = zoneOf(name)
      if zone == nil { throw LayoutPatternError(LayoutWords.unknownZone(name: name), byte: from) }
    }
  }

  // MARK: groups

  /// Parses a nested pattern in `(…)` or log4j2's `{…}`.
  private mutating func readGroup() throws(LayoutPatternError) {
    let open = at
    let sign = text[at...].first.map { String(decoding: [$0], as: UTF8.self) }
    guard let sign, sign == "(" || sign == "{" else {
      throw LayoutPatternError(LayoutWords.missing(word: "("), byte: at)
    }
    at += 1
    try read(until: UInt8(ascii: sign == "(" ? ")" : "}"))
    guard at < text.count else {
      throw LayoutPatternError(LayoutWords.unclosed(sign: sign), byte: open)
    }
    at += 1
  }

  /// Parses `%notEmpty{…}`, which prints nothing if a column inside it is empty.
  private mutating func readOptional() throws(LayoutPatternError) {
    let outer = columns
    columns = LayoutRegexBuilder()
    try readGroup()
    let inner = columns
    columns = outer
    columns.add(optional: inner)
  }

  /// Consumes a `{…}` at the current position and returns its content, or nil if there is none.
  private mutating func braces() throws(LayoutPatternError) -> String? {
    guard at < text.count, text[at] == UInt8(ascii: "{") else { return nil }
    let from = at
    var depth = 0
    while at < text.count {
      if text[at] == UInt8(ascii: "{") { depth += 1 }
      if text[at] == UInt8(ascii: "}") { depth -= 1 }
      at += 1
      if depth == 0 { return String(decoding: text[(from + 1)..<(at - 1)], as: UTF8.self) }
    }
    throw LayoutPatternError(LayoutWords.unclosed(sign: "{"), byte: from)
  }
}

/// The meaning of a `%word` in a conversion pattern.
///
/// Source: logback's `PatternLayout.DEFAULT_CONVERTER_MAP` (1.2–1.5), log4j2's "Pattern Layout" (2.25), Spring Boot's `clr`,
/// `wEx`, `esb` and `correlationId` (3.4).
enum ConversionWord {
  case date, level, message, end
  /// A stack trace, which adds nothing to the record's first line.
  case nothing
  /// A word that wraps a nested pattern.
  case group(hasColours: Bool)
  /// A nested pattern whose output may be absent.
  case optional
  /// An optional value in square brackets, followed by a space.
  case bracketed
  /// An ignored column that matches the given regular expression.
  case column(String)

  /// The word of a plugin, such as SkyWalking's `%tid`.
  ///
  /// Its value is one word, unless the line then does not match.
  static let unknown = column(#"(?:[^ \t]+?|.*?)"#)

  static let known: [String: ConversionWord] = {
    var words: [String: ConversionWord] = [:]
    func add(_ word: ConversionWord, _ names: String) {
      for name in names.split(separator: " ") { words[String(name)] = word }
    }
    add(.date, "d date")
    add(.level, "p le level")
    add(.message, "m msg message")
    add(.end, "n")
    add(
      .nothing,
      "ex exception throwable rEx rootException nopex nopexception xEx xException xThrowable wEx wex "
        + "rThrowable rException")
    add(
      .group(hasColours: true),
      "clr highlight style black red green yellow blue magenta cyan white gray boldRed boldGreen "
        + "boldYellow boldBlue boldMagenta boldCyan boldWhite")
    add(.group(hasColours: false), "enc encode maxLen maxLength replace equals equalsIgnoreCase")
    add(.optional, "notEmpty varsNotEmpty variablesNotEmpty")
    add(.bracketed, "esb correlationId")
    // A number, or `-` or `?` if it is unavailable.
    add(
      .column(#"(?:[-?]|\d*+)"#),
      "L line r relative pid processId T threadId tp threadPriority sn sequenceNumber N nano lsn "
        + "ms micros epoch i index"
    )
    add(
      .column(#"[^ \t]*?"#),
      "c lo logger C class M method F file cn contextName fqcn pn processName traceId spanId traceFlags"
    )
    add(
      .column(".*?"),
      "t tn thread threadName l location caller cwd X mdc MDC property marker markerSimpleName x NDC K map MAP "
        + "u uuid kvp host hostName h endOfBatch maskedKvp prefix repeat R")
    return words
  }()
}
