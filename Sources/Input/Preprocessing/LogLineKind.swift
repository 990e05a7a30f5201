import Primitives

/// A rough classification of a line by its layout, used for probing files rather than parsing them.
///
///     2026-11-23 07:30:48,931 INFO Client connection …                   server: %date %level %msg
///     2026-11-23 07:30:48,931|…                                          server: %date|%msg
///     2026-11-22 22:17:35.359 INFO [main:c.a.n.c.naming] …               client: thread and logger in brackets
///     10.77.0.3 - - [23/Nov/2026:07:30:48 +0800] "PUT … HTTP/1.1" 200 …  access log of Tomcat
///     06:56:46,438 |-INFO in ch.qos.logback…                             start.out: status of logback
package enum LogLineKind: Equatable, Sendable {
  /// A server or access log line, with its timestamp read as UTC, in epoch ms.
  case server(Int64)
  case client(Int64)
  case startUp
  /// A line with a time of day and a level, and no date.
  case timed
  case nothing

  /// Classifies `line` by its layout.
  /// - Complexity: O(`line.count`), at most 16 KiB of it.
  package init(_ line: ArraySlice<UInt8>) {
    let line = line.prefix(16 * 1024)
    if let (stamp, end) = LogLineKind.stamp(line) {
      self = LogLineKind.isFromApplication(line, from: end) ? .client(stamp) : .server(stamp)
    } else if let (stamp, _) = LogLineKind.access(line) {
      self = .server(stamp)
    } else if LogLineKind.isStartupLine(line) {
      self = .startUp
    } else {
      self = LogLineKind.timedColumns.match(line.prefix(112)) != nil ? .timed : .nothing
    }
  }

  /// Whether the kind of `line` is other than `nothing`, without the cost of finding out which.
  static func isKnown(_ line: ArraySlice<UInt8>) -> Bool {
    // Nacos writes an empty line after each record.
    line.count > 2 && (stamp(line) != nil || LogLineKind(line) != .nothing)
  }

  /// The timestamp of a server's or a client's line.
  var timestamp: Int64? {
    switch self {
    case .server(let stamp), .client(let stamp): stamp
    case .startUp, .timed, .nothing: nil
    }
  }

  /// Whether the line begins as logback writes it, with a date, or as Tomcat does, with `host ident user [date]`.
  package static func hasTimestamp(_ line: ArraySlice<UInt8>) -> Bool { leadingTime(line) != nil }

  /// The timestamp of such a line, as written, with the UTC offset of an access log.
  static func leadingTime(_ line: ArraySlice<UInt8>) -> (stamp: Int64, zone: Int16?)? {
    if let (stamp, _) = stamp(line) { return (stamp, nil) }
    return access(line).flatMap { begins(line) ? ($0.stamp, $0.zone) : nil }
  }

  /// Whether the line starts like a log record, even if its end is cut off.
  static func begins(_ line: ArraySlice<UInt8>) -> Bool {
    stamp(line) != nil || host.match(line) != nil
  }

  /// Matches the `host ident user [date` start of an access log line that has no quote or grep prefix.
  private static let host = LineExpression(
    known: #" *+(?!\d+[:-]\d+\.|[^ ]*\.log[:-])[^ \[/"]++ ++[^ \[]++ ++[^ \[]++ *+\[\d\d/"#)

  /// Parses a leading `yyyy-MM-dd HH:mm:ss,SSS` and returns it with the index of the remaining text.
  ///
  /// Also accepts `T` for the space, `.` for the comma, 3 to 9 fraction digits and a time zone. A space, tab, bar or
  /// bracketed column must follow.
  private static func stamp(_ line: ArraySlice<UInt8>) -> (stamp: Int64, end: Int)? {
    var stamps = TimestampParser()
    let written = unsafe line.withUnsafeBytes { (bytes) -> Int64? in
      guard let base = bytes.baseAddress, bytes.count >= TimestampParser.datedCount else {
        return nil
      }
      return unsafe stamps.dated(base, at: 0)
    }
    guard let stamp = written,
      let rest = afterTimestamp.match(line.dropFirst(TimestampParser.datedCount))?[0]
    else { return nil }
    return (stamp, rest.upperBound)
  }

  private static let afterTimestamp = LineExpression(
    known: #"\d{0,6}(?:Z|[+-]\d\d:?\d\d)?(?:[ |\t]|(?=-?\[))"#)

  /// Parses the timestamp and UTC offset of an access log line.
  static func access(_ line: ArraySlice<UInt8>) -> (stamp: Int64, zone: Int16)? {
    guard let place = request.match(line)?[1] else { return nil }
    var stamps = TimestampParser()
    return stamps.access(line[place].span)
  }

  /// Captures a bracketed timestamp followed by a quoted request and a status.
  private static let request = LineExpression(
    known: #"(?s)[^\[]{0,255}+(\[.{26}\])[^"]{0,2}".*?" \d{3}"#)

  /// Whether the level is followed by a thread and a Nacos client logger; servers log neither.
  private static func isFromApplication(_ line: ArraySlice<UInt8>, from: Int) -> Bool {
    let columns = line[from...].drop { $0 == 0x20 || $0.isLetter }.prefix(200)
    return clientColumns.match(columns) != nil
  }

  /// Matches client columns: `[main:c.a.n.c.naming] …` or Spring Boot's `7 --- [main] c.a.n.client.naming : …`.
  private static let clientColumns = LineExpression(
    known: #"(?s)\[[^\]]*?:(?:c\.a\.n|com\.alibaba\.nacos)\."#
      + #"|(?!\[)(?=.*?--- \[).*?(?:c\.a\.n\.c|com\.alibaba\.nacos\.c|RpcClient|HOST-SERVER)"#)

  /// Matches an undated line: a time of day followed by a level within 100 bytes.
  private static let timedColumns = LineExpression(
    known: #"(?s)(?=.{19})\d\d:\d\d:\d\d[,.]\d{3}[ |\[-].*?(?:INFO|WARN|ERROR|DEBUG)"#)

  private static func isStartupLine(_ line: ArraySlice<UInt8>) -> Bool {
    [
      " |-INFO in ", " |-WARN in ", " |-ERROR in ", "|   :  :  | |", "function modules", "-Dnacos.",
      "/nacos/index.html", "Nacos is starting", "Nacos started",
    ].contains { line.holds($0) }
  }
}

/// Selects the lines of one log from a file that mixes several logs.
package struct LogLineFilter: Hashable, Sendable {
  package var shares: LineToLogMap
  /// The id of the selected log in `shares`.
  package var log: UInt8

  package init(_ shares: LineToLogMap, log: UInt8) {
    self.shares = shares
    self.log = log
  }

  /// Whether the line at this zero-based index belongs to the selected log.
  func holds(_ line: Int) -> Bool {
    guard let last = shares.logs.last else { return true }
    return (line < shares.logs.count ? shares.logs[line] : last) == log
  }
}

/// Maps each line of a mixed file to its log; lines past the end belong to the last log.
package final class LineToLogMap: Hashable, Sendable {
  let logs: [UInt8]

  /// Builds the map from the 1-based lines at which each log starts.
  ///
  /// The first log gets all lines before the second. If `share` is given, lines outside it belong to no log.
  package init(_ begins: [(log: UInt8, line: UInt32)], of share: LogLineFilter? = nil) {
    var logs: [UInt8] = []
    for (index, begin) in begins.enumerated() {
      let end = index + 1 < begins.count ? begins[index + 1].line - 1 : begin.line
      logs += repeatElement(begin.log, count: max(0, Int(end) - logs.count))
    }
    if let share, let last = logs.last {
      logs += repeatElement(last, count: max(0, share.shares.logs.count - logs.count))
      for line in logs.indices where !share.holds(line) { logs[line] = .max }
    }
    self.logs = logs
  }

  /// Whether any line belongs to `log`.
  package func holds(_ log: UInt8) -> Bool { logs.contains(log) }

  package static func == (a: LineToLogMap, b: LineToLogMap) -> Bool { a === b }
  package func hash(into hasher: inout Hasher) { hasher.combine(ObjectIdentifier(self)) }
}

/// Options for decoding a file that cannot be detected from its content.
package struct ReadOptions: Hashable, Sendable {
  /// The configured line layout, or nil to infer it.
  package var format: LineFormat?

  /// The offset for rendering epoch timestamps, in minutes east of UTC, or nil if unknown.
  ///
  /// It comes from the node's other logs, so that they all share one time zone.
  package var zone: Int16?

  /// The order of day and month in an inferred layout, once other dates have settled it.
  package var dateOrder: DateOrder?

  /// The pods or hosts whose lines are read when a collector combined several in one file.
  package var lines = PodOrHostSelection.ofFirst

  /// Which log's lines are read, where one file holds several; nil for all.
  package var share: LogLineFilter?

  /// Whether the lines have no dates.
  ///
  /// Each unindented line is then a record, with only its position and an optional time of day.
  package var isUndated = false

  /// The date for undated lines, inferred from other files, as midnight UTC in ms.
  package var day: Int64?

  package enum PodOrHostSelection: Hashable, Sendable {
    /// Reads only the lines of the first pod or host; the others are counted and reported.
    case ofFirst
    case ofAll
    case of(PodOrHostLabel)
  }

  /// Identifies the pod, container or host that wrote some of the lines in a shared file.
  package struct PodOrHostLabel: Hashable, Sendable {
    /// The index of the wrapper layer that holds the name, outermost first.
    package var layer: Int
    package var name: [UInt8]
    /// Whether this is the file's first pod or host, which also gets the unlabelled lines.
    package var isFirst: Bool

    /// The name as a string for display and keys; `CollectorFormat` restricts its characters.
    package var text: String { String(decoding: name, as: UTF8.self) }
    /// The name without its namespace prefix.
    package var shortText: String {
      String(decoding: name[((name.lastIndex(of: 0x20) ?? -1) + 1)...], as: UTF8.self)
    }
  }

  /// The pod, container or host whose lines are read, or nil if the file is not split that way.
  package var label: PodOrHostLabel? {
    if case .of(let label) = lines { label } else { nil }
  }

  /// Whether only the lines of one pod, host or log are read from the file.
  package var isDemultiplexed: Bool { label != nil || share != nil }
}
