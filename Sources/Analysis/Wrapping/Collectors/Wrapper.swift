/// What collectors put around each line of a log.
///
///     {"log":"2026-11-23 07:30:48,931 INFO …\n","stream":"stdout","time":"…"}     docker
///     {"@timestamp":"2026-11-23T07:30:48.931+08:00","message":"…","level":"INFO"}  logstash, and what is like it (`CollectedLine`)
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
package enum Wrapper: Int, Sendable, CaseIterable {
  case docker, logstash, kubectl, journal, cri, timestamp, desktop, compose, stern, sternOfAll
  case syslog, loki, pdsh

  /// What a line says besides the text in it.
  package struct Piece: Sendable, Equatable {
    /// The index of the first byte of the text; of JSON the line's first.
    package var text: Int
    /// Whom the line is said to be from, as a range of the line; empty when it does not say.
    package var label: Range<Int>
    /// The stream it was written to, by its last distinct letter; 0 when it does not say.
    package var stream: UInt8 = 0
    /// Whether the text goes on in the next line.
    package var isPartial = false
  }

  /// What the first lines of a file say about its wrapping.
  enum Verdict: Equatable {
    case wrapped(Wrapper)
    case plain
    case unclear
  }

  // MARK: single lines

  /// The outermost wrapper of a line; nil when none is certain.
  package init?(around line: ArraySlice<UInt8>, layers: Int = Wrapper.mostLayers) {
    guard case .wrapped(let kind) = Wrapper.judge(line, layers: layers) else { return nil }
    self = kind
  }

  /// Whether it makes an object of JSON of the line.
  package var isObject: Bool { self == .docker || self == .logstash }

  /// Whether it says whom a line is from.
  var bearsLabels: Bool {
    switch self {
    case .logstash, .kubectl, .journal, .compose, .stern, .sternOfAll, .syslog, .loki, .pdsh: true
    case .docker, .cri, .timestamp, .desktop: false
    }
  }

  /// The line without this wrapper; nil when it is not wrapped so.
  /// - Complexity: O(`line.count`)
  package func text(of line: [UInt8]) -> [UInt8]? {
    var stage = PeelStage(self)
    var text: [UInt8] = []
    stage.take(line[...], into: &text)
    stage.finish(into: &text)
    return text == line ? nil : text
  }

  // MARK: in front

  /// The expression for what it writes in front of a line.
  ///
  /// The first group finds who the line is from, the second the last distinct letter of its stream; the third is there where the
  /// text goes on in the next line.
  private var prefix: String {
    let name = #"[\w.-]{1,256}+"#
    let time = #"\d\d:\d\d:\d\d"#
    let stamp = #"\d{4}-\d\d-\d\dT\#(time)(?:[.,]\d{1,10})?(?:Z|[+-]\d\d:?\d\d)"#
    // The text may be empty, and its blank gone.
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
    // Further tags may stand behind the first.
    case .cri: return #"()\#(stamp) std([oe])(?:ut|rr) (?:F|(P))(?::[\w.-]*)*\#(end)"#
    case .timestamp: return stamp + end
    case .desktop: return #"\d{4}-\d\d-\d\d \#(time)(?:(?:\.\d{3})?\t|\#(end))"#
    case .syslog:
      return
        #"<\d{1,3}>1 \#(stamp) ([\w.:-]+) \S+ \S+ \S+ (?:-|(?:\[(?:[^\]\\]|\\.)*+\])+) ?(?:\xEF\xBB\xBF)?"#
    case .loki:
      let writer = ["pod", "pod_name", "container", "host", "hostname", "instance"]
        .map { #"[^}]*?\b\#($0)="(\#(name))""# }
      // Labels are filled up to the width of the longest.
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

  /// The prefixes of all, by raw value.
  private static let prefixes = allCases.map { LineExpression(known: $0.prefix) }

  /// What stands in front of a line; nil when it is not wrapped so, or is JSON.
  /// - Complexity: O(length of the prefix)
  package func piece(of line: ArraySlice<UInt8>) -> Piece? {
    guard let found = Wrapper.prefixes[rawValue].match(line), let prefix = found[0] else {
      return nil
    }
    func group(_ number: Int) -> Range<Int>? { number < found.count ? found[number] : nil }
    return Piece(
      text: prefix.upperBound, label: group(1) ?? prefix.upperBound..<prefix.upperBound,
      stream: group(2).map { line[$0.lowerBound] } ?? 0, isPartial: group(3) != nil)
  }

  // MARK: recognising

  private static let dockerStart = Array("{\"log\":\"".utf8)
  private static let logstashStart = Array("{\"@timestamp\":\"".utf8)

  /// Whether a line is an object of JSON with a line of a log in it: one that the log stamped, or one with a date and a level.
  private static func holdsLine(_ line: ArraySlice<UInt8>) -> Bool {
    guard let collected = CollectedLine(line) else { return false }
    return collected.isWhole
      || !collected.level.isEmpty
        && Wrapper.timestamp.piece(of: collected.date[...])?.text == collected.date.endIndex
  }

  /// What one of the first lines says about the wrapping of them all: `unclear` where the next one has to be asked.
  ///
  /// At most `layers` are looked for.
  static func judge(_ line: ArraySlice<UInt8>, layers: Int = mostLayers) -> Verdict {
    guard layers > 0 else { return .unclear }
    // Fluentd adds who wrote it, which docker itself does not know.
    if line.starts(with: dockerStart), !line.holds("\"kubernetes\":") { return .wrapped(.docker) }
    if line.starts(with: logstashStart) || holdsLine(line) { return .wrapped(.logstash) }
    // Grafana's date looks like a log's own.
    if line.dropFirst(23).first == 0x09, LineShape.isStamped(line.dropFirst(24)) {
      return .wrapped(.desktop)
    }
    // Most logs end here. Collectors write a `T` between date and time.
    if LineShape.isStamped(line), line.dropFirst(10).first != UInt8(ascii: "T") { return .plain }
    for kind in [Wrapper.kubectl, .journal, .cri, .syslog, .loki] where kind.piece(of: line) != nil
    {
      return .wrapped(kind)
    }
    if let stamp = Wrapper.timestamp.piece(of: line) {
      let rest = line[JSONScan.blanks(line, from: stamp.text)...]
      if LineShape.isStamped(rest) || Wrapper(around: rest, layers: layers - 1) != nil {
        return .wrapped(.timestamp)
      }
      // A layout of logback goes on with a level, a thread or a process id.
      if beginsColumns(rest) { return .plain }
      let isExact = line.dropFirst(20).prefix(9).count(where: \.isDigit) == 9
      return isExact ? .wrapped(.timestamp) : .unclear
    }
    if let stamp = Wrapper.desktop.piece(of: line) {
      let rest = line[JSONScan.blanks(line, from: stamp.text)...]
      // No layout puts a date before the lines of a stack trace.
      if LineShape.isStamped(rest) || StackTrace.continues(rest) { return .wrapped(.desktop) }
    }
    if let piece = Wrapper.compose.piece(of: line), !namesLevel(line[piece.label]) {
      let rest = line[piece.text...]
      if LineShape(rest) != .nothing || Wrapper(around: rest, layers: layers - 1) != nil {
        return .wrapped(.compose)
      }
    }
    if let piece = Wrapper.pdsh.piece(of: line), LineShape(line[piece.text...]) != .nothing {
      return .wrapped(.pdsh)
    }
    for kind in [Wrapper.stern, .sternOfAll] {
      guard let piece = kind.piece(of: line), !namesLevel(line[piece.label]) else { continue }
      if LineShape.isStamped(line[piece.text...]) { return .wrapped(kind) }
    }
    return LineShape(line) == .nothing ? .unclear : .plain
  }

  /// Whether one of the words in front of a stamp is a level: then they are columns of a layout, whatever the other is.
  private static func namesLevel(_ label: ArraySlice<UInt8>) -> Bool {
    label.split(separator: 0x20).contains { word in
      LevelWords.levels.contains { word.elementsEqual($0.utf8) }
    }
  }

  private static func beginsColumns(_ rest: ArraySlice<UInt8>) -> Bool {
    guard let first = rest.first else { return false }
    return first == UInt8(ascii: "[") || first.isDigit
      || LevelWords.levels.contains { rest.starts(with: $0.utf8) }
  }

  /// More layers than anybody puts around a line.
  package static let mostLayers = 4

  /// The wrappers around the lines of a file that begins so, outermost first; nil when more bytes are needed to say so, unless
  /// `isWhole` says that there are none.
  ///
  /// The first line that tells decides, so that what a file is does not depend on how much of it was there.
  static func layers(of bytes: [UInt8], isWhole: Bool) -> [Wrapper]? {
    FirstLines.ask(bytes[...], isWhole: isWhole, else: []) { line in
      switch judge(line) {
      case .plain: []
      case .wrapped(let outer): layers(around: line, outer)
      case .unclear: nil
      }
    }
  }

  /// All layers around a line, of which the outermost is known.
  private static func layers(around line: ArraySlice<UInt8>, _ outer: Wrapper) -> [Wrapper] {
    var layers = [outer]
    var line = Array(line)
    while layers.count < mostLayers, let last = layers.last {
      line = Array((last.text(of: line) ?? line).prefix { $0 != 0x0A })
      // A layer inside its own kind would be the log's own text.
      guard case .wrapped(let next) = judge(line[...]), next != last else { break }
      layers.append(next)
    }
    return layers
  }
}
