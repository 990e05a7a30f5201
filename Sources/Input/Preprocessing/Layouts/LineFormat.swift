import Primitives

/// Which comes first in a date such as `01/02/2027`.
package enum DateOrder: Hashable, Sendable {
  case dayFirst, monthFirst
  /// Both are the same number in every line.
  case either
}

/// A compiled custom line layout that converts matching lines to the Nacos layout.
///
///     %-5level [%thread] %d{dd/MM/yyyy HH:mm:ss} %logger - %msg%n
///     INFO  [main] 20/05/2026 21:24:05 c.a.n.Naming - text   ──▶   2026-05-20 21:24:05,000 INFO text
///
///     %t %a "%r" %s %D
///     [20/May/2026:21:24:05 +0800] 10.0.0.1 "GET / HTTP/1.1" 200 7   ──▶   10.0.0.1 - - [20/May/…] "GET / HTTP/1.1" 200 - 7
///
/// A pattern compiles to one regular expression that captures the columns needed for analysis. Threads, loggers and
/// process ids are not captured.
package struct LineFormat: Hashable, Sendable {
  /// The layout that lines are converted to.
  enum OutputLayout: Hashable, Sendable {
    /// `yyyy-MM-dd HH:mm:ss,SSS LEVEL message`; `|message` where the pattern has no level, as Nacos writes such logs.
    case message
    /// A Nacos timestamp followed by the original columns, which the record parser understands.
    case columns
    /// `HH:mm:ss,SSS LEVEL message`, for lines without a date.
    case timed
    case access
  }

  private let expression: LineExpression
  /// The parts of which `expression` is joined.
  private let parts: [String]
  private var columns: [LayoutRegexBuilder.Column]
  /// Matches the columns after the message, if the layout has any.
  private let trail: LineExpression?
  private let target: OutputLayout
  /// The time zone for lines without one, or nil if unknown.
  private(set) var zone: LayoutTimeZone?
  /// Whether lines may hold the escape sequences of colours.
  private let hasColours: Bool
  /// Set if the layout was inferred, and its day and month could also be the other way round.
  private(set) var dateOrder: DateOrder?

  /// Compiles `columns` into a format.
  /// - Throws: `tooLong` if there are more columns than a regular expression can capture.
  init(
    _ columns: LayoutRegexBuilder, _ target: OutputLayout, zone: LayoutTimeZone?,
    hasColours: Bool = false
  ) throws(LayoutPatternError) {
    self.columns = columns.groups
    parts = columns.parts
    self.target = target
    self.zone = zone
    self.hasColours = hasColours
    do throws(PatternError) {
      expression = try LineExpression("(?s)\(columns.head)" + (target == .access ? "$" : ""))
      trail = columns.trail.isEmpty ? nil : try LineExpression("(?s)(.*)\(columns.trail)$")
    } catch {
      throw LayoutPatternError(LayoutWords.tooLong, byte: 0)
    }
  }

  /// Whether the layout uses epoch timestamps and has no time zone yet.
  package var needsZone: Bool {
    zone == nil && (columns.contains(.seconds) || columns.contains(.milliseconds))
  }

  /// Returns a copy that uses the offset `east`, in minutes, for epoch timestamps without a time zone.
  func inZone(_ east: Int16?) -> LineFormat {
    var made = self
    if needsZone { made.zone = east.map { LayoutTimeZone(minutes: $0) } }
    return made
  }

  /// Returns a copy that reads ambiguous dates in the given order.
  func reading(_ order: DateOrder?) -> LineFormat {
    guard let dateOrder, let order, order != .either, order != dateOrder else { return self }
    var made = self
    made.columns = columns.map { $0 == .day ? .month : $0 == .month ? .day : $0 }
    made.dateOrder = order
    return made
  }

  /// Whether the date of `line` is valid in both orders, and differs between them.
  func isAmbiguous(_ line: ArraySlice<UInt8>) -> Bool {
    guard dateOrder != nil else { return false }
    return Set([DateOrder.dayFirst, .monthFirst].compactMap { reading($0).read(line)?.0.text })
      .count > 1
  }

  /// Whether the message is the last column, so a line can be converted before its end arrives.
  package var endsWithMessage: Bool { target != .access && trail == nil }

  /// Whether the first line of `text` has this layout.
  func fits(_ text: ArraySlice<UInt8>) -> Bool {
    var rewritten: [UInt8] = []
    return rewrite(text.prefix { $0 != 0x0A }, into: &rewritten)
  }

  /// The number of leading bytes of `line` that the longest matching start of the layout covers.
  ///
  /// If all parts match, the values of the date are wrong, and this is where they begin.
  func reach(in line: ArraySlice<UInt8>) -> Int {
    if let groups = expression.match(line) {
      let date = zip(columns, groups.dropFirst()).first { $0.0 == .day || $0.0 == .hour }?.1
      return (date?.lowerBound ?? line.startIndex) - line.startIndex
    }
    let ends = parts.indices.reversed().lazy.compactMap { last in
      try? LineExpression("(?s)" + parts[...last].joined()).match(line)?[0]?.count
    }
    return ends.first ?? 0
  }

  /// Appends `line` in the Nacos layout, or returns false and appends nothing if it does not match.
  ///
  /// One line gives one line. A carriage return at its end stays.
  /// - Complexity: O(`line.count`)
  package func rewrite(_ line: ArraySlice<UInt8>, into out: inout [UInt8]) -> Bool {
    var plain: [UInt8] = []
    if hasColours, line.contains(0x1B) { InvisibleCharacters.add(line, to: &plain) }
    let line = plain.isEmpty ? line : plain[...]
    let hasReturn = line.last == 0x0D
    guard let (date, found) = read(hasReturn ? line.dropLast() : line) else { return false }
    if target == .access {
      writeAccess(date, found, &out)
    } else {
      if target == .timed {
        out += date.text.dropFirst(11)
      } else {
        out += date.text
        if let zone = date.zone { out += RFC3339.offset(minutes: Int(zone)).utf8 }
      }
      if let level = found.level { out += " \(level)".utf8 }
      out.append(target == .message && found.level == nil ? UInt8(ascii: "|") : 0x20)
      out += withoutTrail(found[.message] ?? [])
    }
    if hasReturn { out.append(0x0D) }
    return true
  }

  /// Parses a line's timestamp and columns, or returns nil if it does not match.
  private func read(_ line: ArraySlice<UInt8>) -> (LineTimestamp, CapturedColumns)? {
    guard let groups = expression.match(line) else { return nil }
    let texts = zip(columns, groups.dropFirst()).compactMap { column, place in
      place.map { (column, line[$0]) }
    }
    let found = CapturedColumns(texts: texts)
    return LineTimestamp(found, zone: zone).map { ($0, found) }
  }

  /// Strips the trailing columns from `message` if present; a multi-line message has them only on its last line.
  private func withoutTrail(_ message: ArraySlice<UInt8>) -> ArraySlice<UInt8> {
    // Trailing columns are short, and each extra byte is another start position to try.
    guard let end = trail?.match(message.suffix(1024))?[1]?.upperBound else { return message }
    return message[..<end]
  }

  /// Appends `host ident user [time] "request" status bytes`, then duration, agent and source if the format has them.
  private func writeAccess(_ date: LineTimestamp, _ found: CapturedColumns, _ out: inout [UInt8]) {
    func text(_ column: LayoutRegexBuilder.Column) -> ArraySlice<UInt8> {
      found[column].flatMap { $0.isEmpty ? nil : $0 } ?? [UInt8(ascii: "-")]
    }
    var request = text(.request)
    if found[.request] == nil {
      let version = found[.version] ?? Array("HTTP/1.1".utf8)[...]
      let path = text(.path) + (found[.query] ?? [])
      request = ArraySlice([text(.method), path, version].joined(separator: [0x20]))
    }
    let last: [LayoutRegexBuilder.Column] = [.duration, .agent, .source]
    let count = (last.lastIndex { found[$0] != nil } ?? -1) + 1
    var parts = [.host, .ident, .user].map(text)
    parts += [date.access[...], [0x22] + request + [0x22]]
    parts += ([.status, .bytes] + last.prefix(count)).map(text)
    out += parts.joined(separator: [0x20])
  }
}

/// The columns captured from one line.
struct CapturedColumns {
  let texts: [(column: LayoutRegexBuilder.Column, text: ArraySlice<UInt8>)]

  subscript(_ column: LayoutRegexBuilder.Column) -> ArraySlice<UInt8>? {
    texts.first { $0.column == column }?.text
  }

  /// The level as Nacos writes it; nil when the line has none.
  var level: String? {
    for case (.level(let level), _) in texts { return level }
    return nil
  }
}

/// Inference of layouts that the record parser does not support directly.
///
///     2026-05-20 21:24:05 [main] INFO c.a.n.Naming - text    whole seconds
///     20/05/2026 21:24:05.931 INFO text                      another order of the date, slashes, points
///     1779312245931 INFO text                                milliseconds since the epoch
///     INFO [main] 2026-05-20 21:24:05,931 text               level or thread in front of the date
///     -----> 2026-05-20 21:24:05 INFO text                   a fixed mark in front
///     [2026-05-20 21:24:05.931] [INFO] text                  brackets around the date
///     05-20 21:24:05:931 INFO text                           no year, or no date at all; a colon in front of the milliseconds
///
/// Only the text up to the date is parsed here; the record parser handles the remaining columns.
extension LineFormat {
  /// Infers the layout of `line`, or returns nil if no candidate matches.
  ///
  /// A level must precede the message, which rules out prose and most other programs' output.
  /// - Complexity: O(1): only the first columns are examined, about ten times.
  package static func inferred(from line: ArraySlice<UInt8>) -> LineFormat? {
    let head = line.prefix(512)
    guard anyLevel.match(head) != nil else { return nil }
    return candidates.first { format in
      guard let (_, found) = format.read(head) else { return false }
      return found.level != nil || found[.message].flatMap { levelInFront.match($0) } != nil
    }
  }

  private static let anyLevel = LineExpression(known: "^.*?\(level)")

  /// Returns the layout if `line` differs from the Nacos layout only by lowercase levels or a 12-hour clock.
  static func respelled(_ line: ArraySlice<UInt8>) -> LineFormat? {
    let head = line.prefix(64)
    return spellings.first { $0.read(head)?.1.level != nil }
  }

  private static let spellings: [LineFormat] = [
    "%d{yyyy-MM-dd HH:mm:ss,SSS} %-5level{lowerCase=true} %msg%n",
    #"%d{"yyyy-MM-dd hh:mm:ss,SSS a"} %-5level %msg%n"#,
  ].map { LineFormat(known: $0, .message) }

  /// Compiles a built-in pattern, trapping if it is invalid.
  private init(known pattern: String, _ target: OutputLayout) {
    do throws(LayoutPatternError) {
      let made = try ConversionPattern(pattern) { _ in nil }
      try self.init(made.columns, target, zone: nil)
    } catch {
      preconditionFailure("\(pattern): \(Language.en.pick(error.reason))")
    }
  }

  /// The date formats to try, in order; those with a number for the day and month in front are tried both ways.
  private static let dates = [
    "yyyy-MM-dd", "yyyy/MM/dd", "dd/MM/yyyy", "dd-MM-yyyy", "dd.MM.yyyy",
    "dd MMM yyyy", "dd/MMM/yyyy", "dd-MMM-yyyy", "yyyy-MMM-dd", "yyyy.MM.dd", "yyyyMMdd",
    "yyyy年MM月dd日",
  ]

  private static let candidates: [LineFormat] = {
    let days = dates.map { "\($0) " } + ["yy-MM-dd ", "yy-MM-dd.", "yyyy/MM/dd-"]
    let stamps = days.map { "\($0)HH:mm:ss" } + ["dd/MM/yy HH:mm:ss:SSS z", "UNIX_MILLIS"]
    // Programs in Go put tabs between the columns.
    let tabbed = "%d{yyyy-MM-dd HH:mm:ss}%notEmpty{%d{XXX}}\t%-5level\t%msg%n"
    let dated = stamps.flatMap { stamp -> [LineFormat] in
      guard var format = try? around(stamp, .columns) else { return [] }
      guard stamp.hasPrefix("dd"), !stamp.contains("MMM") else { return [format] }
      format.dateOrder = .dayFirst
      return [format, format.reading(.monthFirst)]
    }
    return [LineFormat(known: tabbed, .columns)] + dated
      + [try? around("HH:mm:ss", .timed)].compactMap(\.self)
  }()

  /// Builds a layout for a timestamp format, allowing brackets and a leading marker, bracketed columns and a level.
  private static func around(_ stamp: String, _ target: OutputLayout) throws(LayoutPatternError)
    -> LineFormat
  {
    let brackets = #"(?:\[(?! *\#(level) *\])[^\]]*+\] *+){0,3}?"#
    var columns = LayoutRegexBuilder()
    columns.add(#"(?:[-=*#]{3,}+>*+ ?|[a-zA-Z][\w-]{0,40} ?- )?\#(brackets)(?:(?:\[ *+)?"#)
    columns.add(LevelSpellings.levels.map { ($0, $0) })
    columns.add(#"(?: *+\] *+|[ \t]++)\#(brackets))?\[?"#)
    // A month and a day without a year are no date.
    if target == .timed { columns.add(#"(?:\d\d-\d\d )?"#) }
    try columns.add(date: stamp, at: 0)
    if stamp.hasSuffix("ss") {
      columns.add("(?:[.,:]")
      try columns.add(date: "SSS", at: 0)
      columns.add(")?(?:")
      try columns.add(date: "XXX", at: 0)
      columns.add(")?")
    }
    columns.add(target == .timed ? #"\]?(?:[ -]|(?=[\[|]))"# : #"\]?[ \t]*+"#)
    columns.add(.message, ".*")
    return try LineFormat(columns, target, zone: nil)
  }

  private static let level = "(?:\(LevelSpellings.levels.joined(separator: "|")))"

  /// Matches a level preceded by at most three columns.
  private static let levelInFront = LineExpression(
    known: #"[ \t|]*+(?:(?:\[[^\]]*+\]-?|[^ \t\[|][^ \t|]*+)[ \t|]*+){0,3}"#
      + #"(?:\[[ \t]*\#(level)[ \t]*\]|\#(level)[ \t|])"#)
}

extension LineFormat {
  /// Compiles a logback or log4j2 conversion pattern.
  ///
  /// `zone` applies to timestamps without one, and `zoneOf` looks up time zones by name.
  /// - Throws: The first error in the pattern.
  package init(
    logback: String, zone: LayoutTimeZone? = nil,
    zoneOf: @escaping (String) -> LayoutTimeZone? = { _ in nil }
  ) throws(LayoutPatternError) {
    let made = try ConversionPattern(logback, zoneOf: zoneOf)
    try self.init(
      made.columns, made.columns.hasDate ? .message : .timed, zone: zone ?? made.zone,
      hasColours: made.hasColours)
  }

  /// Compiles a Tomcat access log pattern (`server.tomcat.accesslog.pattern`), including `common` and `combined`.
  /// - Throws: The first error in the pattern.
  package init(access: String, zone: LayoutTimeZone? = nil) throws(LayoutPatternError) {
    let made = try AccessLogPattern(access, isZoned: zone != nil)
    try self.init(made.columns, .access, zone: zone)
  }
}
