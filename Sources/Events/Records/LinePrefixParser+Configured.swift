import Primitives

/// Parsing of customised logback layouts, tried only when the default Nacos layouts do not match.
///
///     2026-11-23T07:30:48.931+08:00 INFO message               a zone after the timestamp, also `+0800`, `Z`
///     2026-11-23 07:30:48.931123456 [main] [INFO ] message     up to nine digits, levels in brackets
///     2026-11-23 07:30:48.931 +0800 4711 [main] INFO message   a zone or a process id as a column
///     07:30:48.931 [main] INFO  c.a.n.Naming - message         no date: a record without a timestamp
extension LinePrefixParser {
  /// Parses a line that starts with a time of day and a level, which begins a record with an unknown date.
  func readTimed(_ base: UnsafeRawPointer, at: Int, to: Int, into start: inout LogLinePrefix) {
    guard to &- at >= 18, unsafe base.has(":", at: at &+ 2), unsafe base.has(":", at: at &+ 5),
      unsafe base.has(",", at: at &+ 8) || base.has(".", at: at &+ 8),
      unsafe " -|[".utf8.contains(base.byte(at &+ 12)),
      unsafe LinePrefixParser.timeOfDay(base, at: at) != nil
    else { return }
    var timed = LogLinePrefix()
    unsafe readColumns(base, at: at, from: at &+ 12, to: to, into: &timed)
    guard timed.level != .none else { return }
    start.isStatus = true
    start.level = timed.level
    start.messageOffset = timed.messageOffset
  }

  /// Parses `HH:mm:ss,SSS` from twelve readable bytes as ms since midnight; nil if the digits are invalid.
  static func timeOfDay(_ base: UnsafeRawPointer, at: Int) -> Int64? {
    let (hour, minute) = unsafe (Digits.two(base, at), Digits.two(base, at &+ 3))
    let (second, millisecond) = unsafe (Digits.two(base, at &+ 6), Digits.three(base, at &+ 9))
    guard hour | minute | second | millisecond >= 0 else { return nil }
    return Int64(((hour * 60 + minute) * 60 + second) * 1_000 + millisecond)
  }

  /// Parses a UTC offset (`Z`, `+0800` or `+08:00`) and returns its minutes east of UTC and its end position.
  static func zone(_ base: UnsafeRawPointer, at: Int, to: Int) -> (minutes: Int16, end: Int)? {
    guard at < to else { return nil }
    let sign = unsafe base.byte(at)
    if sign == UInt8(ascii: "Z") { return (0, at &+ 1) }
    guard sign == UInt8(ascii: "+") || sign == UInt8(ascii: "-"), to &- at >= 5 else { return nil }
    let hours = unsafe Digits.two(base, at &+ 1)
    let isSplit = unsafe base.has(":", at: at &+ 3)
    let end = at &+ (isSplit ? 6 : 5)
    guard end <= to else { return nil }
    let minutes = unsafe Digits.two(base, end &- 2)
    guard hours >= 0, hours <= 18, minutes >= 0, minutes < 60 else { return nil }
    let east = hours &* 60 &+ minutes
    return (Int16(sign == UInt8(ascii: "-") ? 0 &- east : east), end)
  }
}

/// The format of a log line's prefix, detected per line so that concatenated files may mix formats.
///
/// Source: conf/nacos-logback.xml of 1.1.4–3.0.3 and conf/application.properties (`server.tomcat.accesslog.pattern`); the
/// column forms are what operators replace them with.
package enum LogLineLayout: UInt8, Sendable {
  /// Nothing was read yet.
  case unknown
  /// The Nacos default, `%date %level %msg%n%n`; a record continues until the next one starts.
  case logback
  /// A layout like `%date [%thread] %level %logger - %msg%n`; a record continues until the next one starts.
  case columns
  /// The layout `%date|%msg%n`; a record continues until the next one starts.
  case pipe
  /// Tomcat's access log layout, `%h %l %u %t "%r" %s %b …`; each line is a record.
  case access
  /// Text without a timestamp, such as banners, logback status lines and orphaned stack traces; each paragraph is a
  /// record.
  case plain
}

extension LogLineLayout {
  /// Detects the layout from a line's first bytes; `plain` if the line does not start a record.
  ///
  /// - Complexity: O(1): at most `LinePrefixParser.lookahead` bytes are looked at.
  package init(ofLine line: Span<UInt8>) {
    var reader = LinePrefixParser()
    self = unsafe line.withUnsafeBytes { raw in
      guard let base = raw.baseAddress else { return .plain }
      return unsafe reader.read(base, at: 0, to: min(raw.count, LinePrefixParser.lookahead)).layout
    }
  }
}

/// Assigns synthetic timestamps to the lines of a file without dates, from their time of day or else their line number.
///
///     21:38:31,332 INFO message     a record of that time, on the day in the name of its file or an unknown day
///     ERROR message                 a record after the line before it
///     [IP-DEAD] message             the same, if no line of the file has a time
///     	at a.b(C.java:1)             continues the previous record
struct SyntheticTimestamper: Sendable {
  /// The latest time of day seen, in ms; nil before the first.
  private var last: Int64?
  /// The timestamp of midnight on the current day.
  private var midnight = SyntheticTime.day
  /// Whether a record has started, so that continuation lines can attach to it.
  private var hasBegun = false

  private static let few: UInt32 = 100
  /// The largest backward time step in ms that is attributed to thread delays rather than to a new day.
  private static let maxDisorderMs: Int64 = 600_000

  /// Starts a file on the day given in its name; files without a day sort after all dated ones.
  mutating func beginFile(of day: Int64?) {
    guard day != nil || !SyntheticTime.holds(midnight) else { return }
    midnight = day ?? SyntheticTime.day
    if last != nil { last = 0 }
  }

  /// Gives the line in `at..<to` a synthetic timestamp if it starts a record.
  mutating func assignTimestamp(
    _ start: inout LogLinePrefix, _ base: UnsafeRawPointer, at: Int, to: Int, number: UInt32
  ) {
    if start.isStatus, let time = unsafe LinePrefixParser.timeOfDay(base, at: at) {
      // A backward step means a new day. Short pastes may be in any order, so there it must exceed half a day.
      let step =
        number > SyntheticTimestamper.few
        ? SyntheticTimestamper.maxDisorderMs : CivilCalendar.day / 2
      if let last, time < last - step { midnight += CivilCalendar.day }
      last = time
      start.isStatus = false
      start.layout = .columns
      start.timestamp = midnight + time
      return
    }
    guard last == nil, at < to,
      unsafe !(hasBegun && SyntheticTimestamper.isContinuation(base, at: at, to: to))
    else { return }
    hasBegun = true
    let level = unsafe LinePrefixParser.level(base, at: at, to: to)
    start.layout = .columns
    start.timestamp = SyntheticTime.order + Int64(number)
    start.level = level.level
    if level.level != .none {
      start.messageOffset = unsafe LinePrefixParser.skipBlanks(base, from: level.end, to: to) - at
    }
  }

  /// Whether a line belongs to the one before it: indented, or a part of a Java stack trace.
  private static func isContinuation(_ base: UnsafeRawPointer, at: Int, to: Int) -> Bool {
    let head = unsafe Array(UnsafeRawBufferPointer(start: base + at, count: min(to - at, 16)))
    return head[0] <= 0x20 || StackTrace.continues(head[...])
  }
}
