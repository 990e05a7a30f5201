/// How lines are written by somebody's own configuration, ready to be written anew as Nacos writes them.
///
///     %-5level [%thread] %d{dd/MM/yyyy HH:mm:ss} %logger - %msg%n
///     INFO  [main] 20/05/2026 21:24:05 c.a.n.Naming - text   ──▶   2026-05-20 21:24:05,000 INFO text
///
///     %t %a "%r" %s %D
///     [20/May/2026:21:24:05 +0800] 10.0.0.1 "GET / HTTP/1.1" 200 7   ──▶   10.0.0.1 - - [20/May/…] "GET / HTTP/1.1" 200 - 7
///
/// A pattern becomes one expression, whose groups find the columns that later rooms read. Threads, loggers and process ids have none.
package struct LineFormat: Hashable, Sendable {
  /// What it makes of a line.
  enum Target: Hashable, Sendable {
    /// `yyyy-MM-dd HH:mm:ss,SSS LEVEL message`; `|message` where the pattern has no level, as Nacos writes such logs.
    case message
    /// The same with columns between date and message, which later rooms understand.
    case columns
    /// `HH:mm:ss,SSS LEVEL message`: the lines do not say the day.
    case timed
    case access
  }

  private let expression: LineExpression
  private let columns: [LineColumns.Column]
  /// The columns behind the message; nil when there are none.
  private let trail: LineExpression?
  private let target: Target
  /// The zone of lines that do not name one; nil when nothing says it.
  private(set) var zone: LayoutZone?
  /// Whether lines may hold the escape sequences of colours.
  private let hasColours: Bool

  /// - Throws: `tooLong` for a pattern of more columns than an expression may have groups.
  init(
    _ columns: LineColumns, _ target: Target, zone: LayoutZone?, hasColours: Bool = false
  ) throws(FormatError) {
    self.columns = columns.groups
    self.target = target
    self.zone = zone
    self.hasColours = hasColours
    do throws(PatternError) {
      expression = try LineExpression("(?s)\(columns.head)" + (target == .access ? "$" : ""))
      trail = columns.trail.isEmpty ? nil : try LineExpression("(?s)(.*)\(columns.trail)$")
    } catch {
      throw FormatError(LayoutWords.tooLong, byte: 0)
    }
  }

  /// Whether stamps are counted since the epoch and put into no zone yet.
  package var needsZone: Bool {
    zone == nil && (columns.contains(.seconds) || columns.contains(.milliseconds))
  }

  /// The same format, whose stamps are put into that zone where they need one.
  func inZone(_ east: Int16?) -> LineFormat {
    var made = self
    if needsZone { made.zone = east.map { LayoutZone(minutes: $0) } }
    return made
  }

  /// Whether a line that begins as this one is written anew up to its message only, so that what follows may still come.
  package var keepsRest: Bool { target != .access && trail == nil }

  /// Adds `line`, written anew; false, with nothing added, for one that is not written so.
  ///
  /// One line gives one line. A carriage return at its end stays.
  /// - Complexity: O(`line.count`)
  package func rewrite(_ line: ArraySlice<UInt8>, into out: inout [UInt8]) -> Bool {
    var plain: [UInt8] = []
    if hasColours, line.contains(0x1B) { Unseen.add(line, to: &plain) }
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

  /// The date and the columns of a line; nil when it is not written so.
  private func read(_ line: ArraySlice<UInt8>) -> (LineDate, FoundColumns)? {
    guard let groups = expression.match(line) else { return nil }
    let texts = zip(columns, groups.dropFirst()).compactMap { column, place in
      place.map { (column, line[$0]) }
    }
    let found = FoundColumns(texts: texts)
    return LineDate(found, zone: zone).map { ($0, found) }
  }

  /// The message without the columns behind it, where they stand there: of a message of several lines they stand behind its last.
  private func withoutTrail(_ message: ArraySlice<UInt8>) -> ArraySlice<UInt8> {
    // Nobody writes longer columns there, and each byte of them may be where they begin.
    guard let end = trail?.match(message.suffix(1024))?[1]?.upperBound else { return message }
    return message[..<end]
  }

  /// Adds `host ident user [stamp] "request" status bytes duration agent source`, the last ones as far as the format has them.
  private func writeAccess(_ date: LineDate, _ found: FoundColumns, _ out: inout [UInt8]) {
    func text(_ column: LineColumns.Column) -> ArraySlice<UInt8> {
      found[column].flatMap { $0.isEmpty ? nil : $0 } ?? [UInt8(ascii: "-")]
    }
    var request = text(.request)
    if found[.request] == nil {
      let version = found[.version] ?? Array("HTTP/1.1".utf8)[...]
      let path = text(.path) + (found[.query] ?? [])
      request = ArraySlice([text(.method), path, version].joined(separator: [0x20]))
    }
    let last: [LineColumns.Column] = [.duration, .agent, .source]
    let count = (last.lastIndex { found[$0] != nil } ?? -1) + 1
    var parts = [.host, .ident, .user].map(text)
    parts += [date.access[...], [0x22] + request + [0x22]]
    parts += ([.status, .bytes] + last.prefix(count)).map(text)
    out += parts.joined(separator: [0x20])
  }
}

/// What the groups of a format found in one line.
struct FoundColumns {
  let texts: [(column: LineColumns.Column, text: ArraySlice<UInt8>)]

  subscript(_ column: LineColumns.Column) -> ArraySlice<UInt8>? {
    texts.first { $0.column == column }?.text
  }

  /// The level as Nacos writes it; nil when the line has none.
  var level: String? {
    for case (.level(let level), _) in texts { return level }
    return nil
  }
}

/// Layouts that are told from the lines themselves, beside those that the reader of records knows.
///
///     2026-05-20 21:24:05 [main] INFO c.a.n.Naming - text    whole seconds
///     20/05/2026 21:24:05.931 INFO text                      another order of the date, slashes, points
///     1779312245931 INFO text                                milliseconds since the epoch
///     INFO [main] 2026-05-20 21:24:05,931 text               level or thread in front of the date
///     -----> 2026-05-20 21:24:05 INFO text                   a fixed mark in front
///     [2026-05-20 21:24:05.931] [INFO] text                  brackets around the date
///     05-20 21:24:05:931 INFO text                           no year, or no date at all; a colon in front of the milliseconds
///
/// Only what stands up to the date is taken apart: what follows are columns as everywhere.
extension LineFormat {
  /// The layout that a line is written in; nil when it is none of these.
  ///
  /// A level has to stand in front of the message: no text of people, and hardly a line of another program, begins so.
  /// - Complexity: O(1): the first columns of the line are looked at, some ten times.
  package static func inferred(from line: ArraySlice<UInt8>) -> LineFormat? {
    let head = line.prefix(512)
    guard anyLevel.match(head) != nil else { return nil }
    return candidates.first { format in
      guard let (_, found) = format.read(head) else { return false }
      return found.level != nil || found[.message].flatMap { levelInFront.match($0) } != nil
    }
  }

  private static let anyLevel = LineExpression(known: "^.*?\(level)")

  /// The layout of a line that is Nacos' own but for how words are written: levels in small letters, or a clock of twelve hours.
  static func respelled(_ line: ArraySlice<UInt8>) -> LineFormat? {
    let head = line.prefix(64)
    return spellings.first { $0.read(head)?.1.level != nil }
  }

  private static let spellings: [LineFormat] = [
    "%d{yyyy-MM-dd HH:mm:ss,SSS} %-5level{lowerCase=true} %msg%n",
    #"%d{"yyyy-MM-dd hh:mm:ss,SSS a"} %-5level %msg%n"#,
  ].map { LineFormat(known: $0, .message) }

  /// The format of a pattern that stands in the source.
  private init(known pattern: String, _ target: Target) {
    do throws(FormatError) {
      let made = try ConversionPattern(pattern) { _ in nil }
      try self.init(made.columns, target, zone: nil)
    } catch {
      preconditionFailure("\(pattern): \(error.reason.en)")
    }
  }

  /// Of `05/06/2026` the day comes first, unless it cannot.
  private static let dates = [
    "yyyy-MM-dd", "yyyy/MM/dd", "dd/MM/yyyy", "dd-MM-yyyy", "dd.MM.yyyy", "MM/dd/yyyy",
    "dd MMM yyyy", "dd/MMM/yyyy", "dd-MMM-yyyy", "yyyy-MMM-dd", "yyyy.MM.dd", "yyyyMMdd",
    "yyyy年MM月dd日",
  ]

  private static let candidates: [LineFormat] = {
    let days = dates.map { "\($0) " } + ["yy-MM-dd ", "yy-MM-dd.", "yyyy/MM/dd-"]
    let stamps = days.map { "\($0)HH:mm:ss" } + ["dd/MM/yy HH:mm:ss:SSS z", "UNIX_MILLIS"]
    // Programs in Go put tabs between the columns.
    let tabbed = "%d{yyyy-MM-dd HH:mm:ss}%notEmpty{%d{XXX}}\t%-5level\t%msg%n"
    return [LineFormat(known: tabbed, .columns)] + stamps.compactMap { try? around($0, .columns) }
      + [try? around("HH:mm:ss", .timed)].compactMap(\.self)
  }()

  /// A stamp of that form, perhaps in brackets, behind a fixed mark, columns in brackets and a level.
  private static func around(_ stamp: String, _ target: Target) throws(FormatError) -> LineFormat {
    let brackets = #"(?:\[(?! *\#(level) *\])[^\]]*+\] *+){0,3}?"#
    var columns = LineColumns()
    columns.add(#"(?:[-=*#]{3,}+>*+ ?|[a-zA-Z][\w-]{0,40} ?- )?\#(brackets)(?:(?:\[ *+)?"#)
    columns.add(LevelWords.levels.map { ($0, $0) })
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

  private static let level = "(?:\(LevelWords.levels.joined(separator: "|")))"

  /// A level at the beginning, or behind at most three columns.
  private static let levelInFront = LineExpression(
    known: #"[ \t|]*+(?:(?:\[[^\]]*+\]-?|[^ \t\[|][^ \t|]*+)[ \t|]*+){0,3}"#
      + #"(?:\[[ \t]*\#(level)[ \t]*\]|\#(level)[ \t|])"#)
}

extension LineFormat {
  /// The format that a conversion pattern of logback or log4j2 gives lines.
  ///
  /// `zone` is that of stamps that do not say it; `zoneOf` knows zones by name.
  /// - Throws: the first thing that is wrong with it.
  package init(
    logback: String, zone: LayoutZone? = nil,
    zoneOf: @escaping (String) -> LayoutZone? = { _ in nil }
  ) throws(FormatError) {
    let made = try ConversionPattern(logback, zoneOf: zoneOf)
    try self.init(
      made.columns, made.columns.hasDate ? .message : .timed, zone: zone ?? made.zone,
      hasColours: made.hasColours)
  }

  /// The format that a pattern of Tomcat's access log gives lines: `server.tomcat.accesslog.pattern`, or `common`, `combined`.
  /// - Throws: the first thing that is wrong with it.
  package init(access: String, zone: LayoutZone? = nil) throws(FormatError) {
    let made = try AccessPattern(access, isZoned: zone != nil)
    try self.init(made.columns, .access, zone: zone)
  }
}
