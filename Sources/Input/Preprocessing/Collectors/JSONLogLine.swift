import Primitives

/// A log line extracted from the JSON object of a collector or search engine.
///
///     {"@timestamp":"2026-11-23T07:30:48.931Z","level":"INFO","message":"…"}                    logstash, ECS
///     {"_index":"nacos","_source":{"@timestamp":"…","message":"2026-11-23 07:30:48,931 INFO …"}} Elasticsearch, Kibana
///     {"line":"2026-11-23 07:30:48,931 INFO …","timestamp":"1795419048931000000","labels":{…}}   Loki, Grafana
///     {"preview":false,"result":{"_raw":"2026-11-23 07:30:48,931 INFO …"}}                       Splunk
///     {"__REALTIME_TIMESTAMP":"…","MESSAGE":"2026-11-23 07:30:48,931 INFO …"}                    journalctl -o json
///
/// Source: the field names of Elastic Common Schema, Filebeat, Fluentd (`log`), Loki's and Grafana's exports, Splunk's JSON export,
/// systemd.journal-fields(7), Google's LogEntry, OpenTelemetry's log data model, Alibaba's Simple Log Service, Tencent's Cloud Log
/// Service, CloudWatch Logs.
package struct JSONLogLine: Sendable {
  /// The raw text of the timestamp field, or empty if there is none.
  package private(set) var date: [UInt8] = []
  package private(set) var level: [UInt8] = []
  package private(set) var message: [UInt8] = []
  /// The stack trace, if it has a separate field.
  package private(set) var trace: [UInt8] = []

  /// The pod, container or host that wrote the line, or empty if unknown.
  package private(set) var writer: [UInt8] = []

  /// The priority of the field that supplied each value; lower wins.
  private var ranks = (date: Int.max, level: Int.max, message: Int.max, writer: Int.max)

  private enum FieldRole {
    case date(Int)
    case level(Int)
    case message(Int)
    case trace
    case writer(Int)
    /// A CloudWatch log stream name such as `ecs/nacos/4f2a`, used only if no field names the pod, container or host.
    case logStream
    /// A nested object whose fields are treated as top-level fields.
    case holder
    /// A nested object whose fields are looked up as `parent.field`.
    case named
  }

  /// The role and priority of each known field name.
  ///
  /// The lowest number wins, but a message that is a complete log line beats all others.
  private static let roles: [String: FieldRole] = [
    "@timestamp": .date(0), "timestamp": .date(1), "time": .date(2), "ts": .date(3),
    "_time": .date(4), "date": .date(5), "datetime": .date(6), "Timestamp": .date(7),
    "__REALTIME_TIMESTAMP": .date(8),
    "level": .level(0), "log.level": .level(1), "severity": .level(2), "loglevel": .level(3),
    "SeverityText": .level(4), "severity_text": .level(5),
    "message": .message(0), "msg": .message(1), "log": .message(2), "line": .message(3),
    "MESSAGE": .message(4), "_raw": .message(5), "@message": .message(6), "content": .message(7),
    "textPayload": .message(8), "event.original": .message(9), "log.original": .message(10),
    "Body": .message(11), "body": .message(12), "__CONTENT__": .message(13),
    "stack_trace": .trace, "error.stack_trace": .trace,
    "_source": .holder, "result": .holder, "jsonPayload": .holder, "fields": .holder,
    "event": .named, "error": .named,
    "kubernetes": .named, "kubernetes.pod": .named, "labels": .named, "stream": .named,
    "container": .named, "agent": .named,
    "kubernetes.pod.name": .writer(0), "kubernetes.pod_name": .writer(0), "labels.pod": .writer(0),
    "labels.pod_name": .writer(0), "stream.pod": .writer(0), "stream.pod_name": .writer(0),
    "pod": .writer(1), "pod_name": .writer(1), "podName": .writer(1), "_pod_name_": .writer(1),
    "__tag__:_pod_name_": .writer(1), "labels.container": .writer(2),
    "stream.container": .writer(2), "containerName": .writer(3), "container.name": .writer(3),
    "container_name": .writer(3),
    "_container_name_": .writer(3), "CONTAINER_NAME": .writer(3), "labels.host": .writer(4),
    "labels.hostname": .writer(4),
    "stream.host": .writer(4), "stream.hostname": .writer(4), "host": .writer(5),
    "host.name": .writer(5), "hostname": .writer(5), "agent.hostname": .writer(6),
    "_HOSTNAME": .writer(6), "host.hostname": .writer(6), "__tag__:__hostname__": .writer(6),
    "__HOSTNAME__": .writer(6), "__source__": .writer(7), "__SOURCE__": .writer(7),
    "@logStream": .logStream, "logStreamName": .logStream,
  ]

  /// The Chinese titles of CSV columns, by the field that they stand for.
  static let chineseColumns = [
    "time": ["时间", "时间戳", "日志时间", "采集时间", "日期"],
    "host": ["主机", "主机名", "主机名称", "主机ip", "节点", "节点名称", "服务器", "机器"],
    "level": ["级别", "日志级别"],
    "message": ["消息", "消息内容", "内容", "日志", "日志内容", "原始日志", "信息"],
  ]

  /// Maps CSV column titles to the known JSON field names, ignoring case.
  static func memberNames(ofColumns titles: [String]) -> [String] {
    let names = titles.map { String($0.lowercased().trimmingPrefix("_source.")) }
    // Graylog calls the host `source`; elsewhere that is a file, a class or `stdout`.
    let isGraylog = names.starts(with: ["timestamp", "source"]) && !names.contains("host")
    return names.map { name in
      if isGraylog, name == "source" { return "host" }
      if let column = chineseColumns.first(where: { $0.value.contains(name) }) { return column.key }
      return roles[name] != nil ? name : roles.keys.first { $0.lowercased() == name } ?? name
    }
  }

  /// The maximum nesting depth searched for fields.
  private static let maxFieldDepth = 3

  /// Extracts the log line from a JSON object, or returns nil if it is invalid or has no message.
  /// - Complexity: O(`object.count`)
  package init?(_ object: ArraySlice<UInt8>) {
    let object = JSONLogLine.bare(object)
    guard object.first == UInt8(ascii: "{"), parseFields(object, name: "", depth: 0),
      ranks.message < .max
    else { return nil }
    // A Spring error response is not a log line, and its status and path must not be dropped.
    if level.isEmpty, ByteSearch.find(#","error":""#, in: object.span) != nil, !isWhole {
      return nil
    }
  }

  /// Strips a leading record separator (RFC 7464) or the `data: ` prefix of server-sent events.
  private static func bare(_ line: ArraySlice<UInt8>) -> ArraySlice<UInt8> {
    if line.first == 0x1E { return line.dropFirst() }
    let name = "data: "
    return line.starts(with: name.utf8) ? line.dropFirst(name.utf8.count) : line
  }

  /// Whether the message is a complete log line with its own timestamp.
  package var isWhole: Bool { JSONLogLine.hasTimestamp(message) }

  /// Whether `text` is a timestamped log line rather than nested JSON from another collector.
  private static func hasTimestamp(_ text: [UInt8]) -> Bool {
    text.first != UInt8(ascii: "{") && LogLineKind.hasTimestamp(text[...])
  }

  /// The reconstructed line: `date level message`, or just the message if it has its own timestamp.
  package var text: [UInt8] {
    if isWhole || date.isEmpty { return bare }
    return date + [0x20] + (level.isEmpty ? [] : level + [0x20]) + bare
  }

  /// The message, and the stack trace on lines of its own.
  package var bare: [UInt8] {
    var text = message
    if !trace.isEmpty { text += [0x0A] + trace }
    while let last = text.last, last == 0x0A || last == 0x0D { text.removeLast() }
    return text
  }

  private mutating func parseFields(_ object: ArraySlice<UInt8>, name: String, depth: Int) -> Bool {
    JSONLineReader.members(of: object) { key, value in
      let path = name + String(decoding: key, as: UTF8.self)
      switch JSONLogLine.roles[path] {
      case nil: break
      case .holder: descend(value, "", depth)
      case .named: descend(value, path + ".", depth)
      case .date(let rank):
        guard rank < ranks.date, let text = JSONLogLine.text(value) else { break }
        (date, ranks.date) = (text, rank)
      case .level(let rank):
        guard rank < ranks.level, let text = JSONLogLine.text(value) else { break }
        (level, ranks.level) = (text, rank)
      case .message(let rank):
        // ECS has an object of this name.
        if path == "log", value.first == UInt8(ascii: "{") { descend(value, "log.", depth) }
        guard let text = JSONLogLine.text(value) else { break }
        let rank = JSONLogLine.hasTimestamp(text) ? rank - 100 : text.isEmpty ? rank + 100 : rank
        if rank < ranks.message { (message, ranks.message) = (text, rank) }
      case .trace: trace = JSONLogLine.text(value) ?? trace
      case .logStream:
        let name = JSONLogLine.text(value)?.map { $0 == 0x2F ? UInt8(ascii: "-") : $0 }
        if writer.isEmpty, let name, JSONLogLine.isName(name) { writer = name }
      case .writer(let rank):
        if value.first == UInt8(ascii: "{") { descend(value, path + ".", depth) }
        guard rank < ranks.writer, let text = JSONLogLine.text(value),
          JSONLogLine.isName(text)
        else { break }
        (writer, ranks.writer) = (text, rank)
      }
    }
  }

  private mutating func descend(_ value: ArraySlice<UInt8>, _ name: String, _ depth: Int) {
    guard depth < JSONLogLine.maxFieldDepth else { return }
    _ = parseFields(value, name: name, depth: depth + 1)
  }

  /// Whether `text` is a plausible pod, container or host name.
  static func isName(_ text: [UInt8]) -> Bool {
    !text.isEmpty && text.count < 256
      && text.allSatisfy { ($0 | 0x20).isLetter || $0.isDigit || ".-_".utf8.contains($0) }
  }

  /// Decodes a string, or the first element of an array, since Kibana wraps every field in an array.
  private static func text(_ value: ArraySlice<UInt8>) -> [UInt8]? {
    var value = value
    if value.first == UInt8(ascii: "[") {
      value = value.dropFirst().dropLast().drop { $0 <= 0x20 }
      if value.first?.isDigit == true { return bytes(value) }
    }
    var text: [UInt8] = []
    return JSONLineReader.string(value, at: value.startIndex, into: &text) == nil ? nil : text
  }

  /// Decodes a list of byte values, which journald uses for text with control characters.
  private static func bytes(_ numbers: ArraySlice<UInt8>) -> [UInt8]? {
    var text: [UInt8] = []
    for number in numbers.split(separator: UInt8(ascii: ",")) {
      let digits = number.filter { $0 != 0x20 }
      guard digits.count < 4, digits.allSatisfy(\.isDigit),
        let byte = UInt8(String(decoding: digits, as: UTF8.self))
      else { return nil }
      text.append(byte)
    }
    return text
  }
}

extension JSONLogLine {
  /// Parses the fields of an object, even if it has no message.
  private init(members object: ArraySlice<UInt8>) {
    if !parseFields(object, name: "", depth: 0) { self = JSONLogLine(alone: []) }
  }

  /// Creates a line with only a message.
  private init(alone line: [UInt8]) { message = line }

  /// Extracts all log lines, in order, from concatenated or nested JSON such as search results and exports.
  ///
  /// An object with a message yields one line. A bare string counts only if it is a timestamped log line.
  /// - Complexity: O(`documents.count` × depth)
  package static func all(in documents: ArraySlice<UInt8>) -> [JSONLogLine] {
    var found: [JSONLogLine] = []
    JSONLineReader.values(in: documents) { collect($0, depth: 0, &found) }
    return found
  }

  /// The maximum document depth searched; search results have their lines at the sixth level.
  private static let maxDocumentDepth = 10

  /// Collects the log lines from one JSON value.
  private static func collect(_ value: ArraySlice<UInt8>, depth: Int, _ found: inout [JSONLogLine])
  {
    guard depth < maxDocumentDepth else { return }
    switch value.first {
    case UInt8(ascii: "{"):
      let line = JSONLogLine(members: value)
      if line.ranks.message < .max {
        if !line.message.isEmpty { found.append(line) }
      } else {
        let first = found.count
        _ = JSONLineReader.members(of: value) { collect($1, depth: depth + 1, &found) }
        // Loki names the pod once for all lines of a stream.
        for i in found.indices[first...] where found[i].writer.isEmpty {
          found[i].writer = line.writer
        }
      }
    case UInt8(ascii: "["):
      let elements = value.dropFirst().dropLast()
      JSONLineReader.values(in: elements) { collect($0, depth: depth + 1, &found) }
    default:
      if let line = text(value), hasTimestamp(line) { found.append(JSONLogLine(alone: line)) }
    }
  }
}

extension JSONLogLine {
  /// The maximum delay, in ms, between logging and collecting a line for which the time zone can be inferred.
  private static let maxLagMs: Int64 = 120_000
  private static let quarter: Int64 = 15 * 60_000

  /// The log's offset in minutes east of UTC, inferred by comparing its timestamp with the collector's.
  ///
  /// Nil if a timestamp is missing or the collector's has no time zone.
  package var zone: Int16? {
    guard isWhole, case .server(let own) = LogLineKind(message[...]), let utc = utc else {
      return nil
    }
    // The collector's timestamp is the later one.
    let difference = own - utc + JSONLogLine.maxLagMs
    guard difference >= -48 * JSONLogLine.quarter, difference < 57 * JSONLogLine.quarter else {
      return nil
    }
    let quarters = (difference + 100 * JSONLogLine.quarter) / JSONLogLine.quarter - 100
    let rest = difference - quarters * JSONLogLine.quarter
    return rest <= JSONLogLine.maxLagMs + 1_000 ? Int16(quarters * 15) : nil
  }

  /// The collector's timestamp in epoch ms, if it has a time zone or is an epoch value.
  private var utc: Int64? {
    if date.allSatisfy(\.isDigit), [10, 13, 16, 19].contains(date.count) {
      let padded = date.prefix(13) + repeatElement(0x30, count: max(0, 13 - date.count))
      return padded.reduce(0) { $0 * 10 + Int64($1 - 0x30) }
    }
    let line = date + [0x20]
    guard case .server(let written) = LogLineKind(line[...]),
      let place = JSONLogLine.zoneAtEnd.match(date[...])?[1],
      let east = LineTimestamp.offset(date[place])
    else { return nil }
    return written - Int64(east) * 60_000
  }

  private static let zoneAtEnd = LineExpression(known: #".*(Z|[+-]\d\d:\d\d)$"#)
}
