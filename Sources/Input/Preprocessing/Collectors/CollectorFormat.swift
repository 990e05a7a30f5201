import Primitives

/// A format in which a log collector wraps each line.
///
///     {"log":"2026-11-23 07:30:48,931 INFO …\n","stream":"stdout","time":"…"}     docker
///     {"@timestamp":"2026-11-23T07:30:48.931+08:00","message":"…","level":"INFO"}  logstash, and what is like it (`ExportRecord`)
///     [pod/nacos-0/nacos] 2026-11-23 07:30:48,931 INFO …                           kubectl
///     Nov 23 07:30:48 host nacos[4711]: 2026-11-23 07:30:48,931 INFO …             journal
///     2026-11-23T07:30:48.123456789Z stdout F 2026-11-23 07:30:48,931 INFO …       cri
///     2026-11-23T07:30:48.123456789Z 2026-11-23 07:30:48,931 INFO …                timestamp
///     2026-11-23 07:30:48 2026-11-23 07:30:48,931 INFO …                           desktop
///     nacos1  | 2026-11-23 07:30:48,931 INFO …                                     compose
///     nacos1: 2026-11-23 07:30:48,931 INFO …                                       pdsh
///     nacos-0 nacos 2026-11-23 07:30:48,931 INFO …                                 stern
///     registry nacos-0 nacos 2026-11-23 07:30:48,931 INFO …                        stern of all namespaces
///     <134>1 2026-11-23T07:30:48+08:00 host nacos 4711 - - 2026-11-23 07:30:48,…   syslog
///     2026-11-23T07:30:48+08:00 {pod="nacos-0"} 2026-11-23 07:30:48,931 INFO …     loki
///
/// Source: docker's json-file driver (`jsonlog.JSONLog`), `kubectl logs --prefix`, `--timestamps`, CRI's log format
/// (kubernetes `kuberuntime/logs`), journalctl(1) on `-o short` and what is like it, `docker compose logs`, the log view of Docker Desktop,
/// RFC 5424, the default output of Loki's logcli, Grafana's download as text, stern's default template, `LogstashEncoder` and ECS of logback.
package enum CollectorFormat: Int, Sendable, CaseIterable {
  case docker, logstash, kubectl, journal, cri, timestamp, desktop, compose, stern, sternOfAll
  case syslog, loki, pdsh

  /// The parsed wrapper prefix of one line.
  package struct ParsedPrefix: Sendable, Equatable {
    /// The index at which the log text starts; for JSON, the start of the line.
    package var text: Int
    /// The range of the pod, container or host name in the line, or empty if there is none.
    package var label: Range<Int>
    /// The output stream: `o` for stdout, `e` for stderr, or 0 if unknown.
    package var stream: UInt8 = 0
    /// Whether the collector split a long log line, so that its text continues in the next line.
    package var isPartial = false
  }

  /// The result of detecting a wrapper on a line.
  package enum DetectionResult: Equatable {
    case wrapped(CollectorFormat)
    case plain
    case unclear
  }

  // MARK: single lines

  /// The outermost wrapper of a line; nil when none is certain.
  package init?(around line: ArraySlice<UInt8>, layers: Int = CollectorFormat.maxLayers) {
    guard case .wrapped(let kind) = CollectorFormat.detect(line, layers: layers) else { return nil }
    self = kind
  }

  /// Whether the wrapper is a JSON object.
  package var isObject: Bool { self == .docker || self == .logstash }

  /// Whether the wrapper names the pod, container or host of each line.
  var hasLabels: Bool {
    switch self {
    case .logstash, .kubectl, .journal, .compose, .stern, .sternOfAll, .syslog, .loki, .pdsh: true
    case .docker, .cri, .timestamp, .desktop: false
    }
  }

  /// Returns the line without this wrapper, or nil if the wrapper does not match.
  /// - Complexity: O(`line.count`)
  package func text(of line: [UInt8], around layout: LineFormat? = nil) -> [UInt8]? {
    var stage = DecodingStage(self, around: layout)
    var text: [UInt8] = []
    stage.decode(line[...], into: &text)
    stage.finish(into: &text)
    return text == line ? nil : text
  }

  // MARK: prefixes

  /// The regular expression for this wrapper's line prefix.
  ///
  /// Group 1 captures the pod or host and group 2 the stream letter. Group 3 is set if the text continues in the next
  /// line.
  private var prefix: String {
    let name = #"[\w.-]{1,256}+"#
    let time = #"\d\d:\d\d:\d\d"#
    let stamp = #"\d{4}-\d\d-\d\dT\#(time)(?:[.,]\d{1,10})?(?:Z|[+-]\d\d:?\d\d)"#
    // If the text is empty, the separating space may be missing.
    let end = #"(?: |(?=\r|$))"#
    switch self {
    case .docker, .logstash: return "(?!)"
    case .kubectl: return #"\[(?:pod/)?+(\#(name))/\#(name)\]\#(end)"#
    case .journal:
      let stamps = [
        stamp,
        #"[A-Z][a-z]{2} [ \d]\d \#(time)(?:\.\d*)?"#,  // short, short-precise
        #"[A-Z][a-z]{2} \d{4}-\d\d-\d\d \#(time)(?:\.\d*)? [\w.+:-]+"#,  // short-full, with-unit
        #"\d{10}\.\d{6}"#,  // short-unix
        #"\[(?=[^\]]*\.)[\d .<>*]{1,46}\]"#,  // short-monotonic, short-delta
      ]
      return #"(?:\#(stamps.joined(separator: "|"))) ([\w.:-]+) [\w.@/\\()-]+(?:\[\d+\])?:\#(end)"#
    // More tags may follow the first.
    case .cri: return #"()\#(stamp) std([oe])(?:ut|rr) (?:F|(P))(?::[\w.-]*)*\#(end)"#
    case .timestamp: return stamp + end
    case .desktop: return #"\d{4}-\d\d-\d\d \#(time)(?:(?:\.\d{3})?\t|\#(end))"#
    case .syslog:
      return
        #"<\d{1,3}>1 \#(stamp) ([\w.:-]+) \S+ \S+ \S+ (?:-|(?:\[(?:[^\]\\]|\\.)*+\])+) ?(?:\xEF\xBB\xBF)?"#
    case .loki:
      let writer = ["pod", "pod_name", "container", "host", "hostname", "instance"]
        .map { #"[^}]*?\b\#($0)="(\#(name))""# }
      // Labels are padded to the width of the longest.
      return #"\#(stamp) \{(?|\#(writer.joined(separator: "|"))|)[^}]*+\} *"#
    // Swarm writes `task@host`; the task gets a new id at each restart.
    case .compose: return #"(?:\#(name)@)?(\#(name)) +\|\#(end)"#
    // A numbered host or an IP address, unlike `Error: `, a line number or a file name.
    case .pdsh:
      return #"(?=[a-z][\w.-]*?\d|\d+\.\d+\.)(?![\w.-]*\.(?:log|out|txt)\b)(\#(name)):\#(end)"#
    case .stern: return "(\(name) \(name))\(end)"
    case .sternOfAll: return "(\(name) \(name) \(name))\(end)"
    }
  }

  /// The compiled prefix of each wrapper, indexed by raw value.
  private static let prefixes = allCases.map { LineExpression(known: $0.prefix) }

  /// Parses this wrapper's prefix, or returns nil if it does not match or the wrapper is JSON.
  /// - Complexity: O(length of the prefix)
  package func parsePrefix(of line: ArraySlice<UInt8>) -> ParsedPrefix? {
    guard let found = CollectorFormat.prefixes[rawValue].match(line), let prefix = found[0] else {
      return nil
    }
    func group(_ number: Int) -> Range<Int>? { number < found.count ? found[number] : nil }
    return ParsedPrefix(
      text: prefix.upperBound, label: group(1) ?? prefix.upperBound..<prefix.upperBound,
      stream: group(2).map { line[$0.lowerBound] } ?? 0, isPartial: group(3) != nil)
  }

  // MARK: recognising

  private static let dockerStart = Array("{\"log\":\"".utf8)
  private static let logstashStart = Array("{\"@timestamp\":\"".utf8)

  /// Whether `line` is a JSON object with a complete log line, or with a message, a date and a level.
  private static func holdsLine(_ line: ArraySlice<UInt8>) -> Bool {
    guard let collected = ExportRecord(line) else { return false }
    return collected.isWhole
      || !collected.level.isEmpty
        && CollectorFormat.timestamp.parsePrefix(of: collected.date[...])?.text
          == collected.date.endIndex
  }

  /// Detects the outermost wrapper from one line, returning `unclear` if another line is needed.
  ///
  /// At most `layers` nested wrappers are considered.
  package static func detect(_ line: ArraySlice<UInt8>, layers: Int = maxLayers) -> DetectionResult
  {
    guard layers > 0 else { return .unclear }
    // Fluentd adds pod metadata, which Docker's own format lacks.
    if line.starts(with: dockerStart), !line.holds("\"kubernetes\":") { return .wrapped(.docker) }
    if line.starts(with: logstashStart) || holdsLine(line) { return .wrapped(.logstash) }
    // Grafana's date looks like a log's own.
    if line.dropFirst(23).first == 0x09, LogLineKind.hasTimestamp(line.dropFirst(24)) {
      return .wrapped(.desktop)
    }
    // Most logs end here. Collectors write a `T` between date and time.
    if LogLineKind.hasTimestamp(line), line.dropFirst(10).first != UInt8(ascii: "T") {
      return .plain
    }
    for kind in [CollectorFormat.kubectl, .journal, .cri, .syslog, .loki]
    where kind.parsePrefix(of: line) != nil {
      return .wrapped(kind)
    }
    if let stamp = CollectorFormat.timestamp.parsePrefix(of: line) {
      let rest = line[stamp.text...].drop(while: " \t\r".utf8.contains)
      if LogLineKind.hasTimestamp(rest) || CollectorFormat(around: rest, layers: layers - 1) != nil
      {
        return .wrapped(.timestamp)
      }
      // In a logback layout, a level, thread or process id follows the timestamp.
      if beginsColumns(rest) { return .plain }
      let isExact = line.dropFirst(20).prefix(9).count(where: \.isDigit) == 9
      return isExact ? .wrapped(.timestamp) : .unclear
    }
    if let stamp = CollectorFormat.desktop.parsePrefix(of: line) {
      let rest = line[stamp.text...].drop(while: " \t\r".utf8.contains)
      // No layout puts a date before the lines of a stack trace.
      if LogLineKind.hasTimestamp(rest) || StackTrace.continues(rest) { return .wrapped(.desktop) }
    }
    if let piece = CollectorFormat.compose.parsePrefix(of: line), !namesLevel(line[piece.label]) {
      let rest = line[piece.text...]
      if LogLineKind(rest) != .nothing || CollectorFormat(around: rest, layers: layers - 1) != nil {
        return .wrapped(.compose)
      }
    }
    if let piece = CollectorFormat.pdsh.parsePrefix(of: line),
      LogLineKind(line[piece.text...]) != .nothing
    {
      return .wrapped(.pdsh)
    }
    for kind in [CollectorFormat.stern, .sternOfAll] {
      guard let piece = kind.parsePrefix(of: line), !namesLevel(line[piece.label]) else { continue }
      if LogLineKind.hasTimestamp(line[piece.text...]) { return .wrapped(kind) }
    }
    return LogLineKind(line) == .nothing ? .unclear : .plain
  }

  /// Whether `label` contains a log level, which makes it part of a layout rather than a pod or host name.
  private static func namesLevel(_ label: ArraySlice<UInt8>) -> Bool {
    label.split(separator: 0x20).contains { word in
      LevelSpellings.levels.contains { word.elementsEqual($0.utf8) }
    }
  }

  private static func beginsColumns(_ rest: ArraySlice<UInt8>) -> Bool {
    guard let first = rest.first else { return false }
    return first == UInt8(ascii: "[") || first.isDigit
      || LevelSpellings.levels.contains { rest.starts(with: $0.utf8) }
  }

  /// The maximum number of nested wrappers, more than occur in practice.
  package static let maxLayers = 4

  /// Detects the wrappers of a file that starts with `bytes`, outermost first.
  ///
  /// Returns nil if more bytes are needed and `isWhole` is false. The first conclusive line decides, so the result does
  /// not depend on how much of the file is available.
  static func layers(of bytes: [UInt8], isWhole: Bool, around layout: LineFormat? = nil)
    -> [CollectorFormat]?
  {
    LeadingLineClassifier.classify(bytes[...], isWhole: isWhole, else: []) { line in
      switch detect(line) {
      case .plain: layout.flatMap { layers(around: line, in: $0) } ?? []
      case .wrapped(let outer): layers(around: line, outer)
      case .unclear: layout.flatMap { layers(around: line, in: $0) }
      }
    }
  }

  /// Detects a wrapper that only the custom layout of the text inside it reveals.
  private static func layers(around line: ArraySlice<UInt8>, in layout: LineFormat)
    -> [CollectorFormat]?
  {
    // A layout that begins with a thread also fits a line with a prefix, but a thread may look like that of stern.
    let kinds: [CollectorFormat] =
      [.logstash, .timestamp, .compose, .pdsh]
      + (layout.fits(line) ? [] : [.desktop, .stern, .sternOfAll])
    return kinds.first {
      $0.text(of: Array(line), around: layout).map { layout.fits($0[...]) } == true
    }.map { [$0] }
  }

  /// Returns all wrappers around `line`, starting with `outer`.
  private static func layers(around line: ArraySlice<UInt8>, _ outer: CollectorFormat)
    -> [CollectorFormat]
  {
    var layers = [outer]
    var line = Array(line)
    while layers.count < maxLayers, let last = layers.last {
      line = Array((last.text(of: line) ?? line).prefix { $0 != 0x0A })
      // The same wrapper twice in a row means that the inner one is log text.
      guard case .wrapped(let next) = detect(line[...]), next != last else { break }
      layers.append(next)
    }
    return layers
  }
}
