import Primitives

/// The fields of one JSON object from a collector or a log platform, found through `ExportFields`.
///
///     {"@timestamp":"2026-11-23T07:30:48.931Z","level":"INFO","message":"…"}                    parsed
///     {"_index":"nacos","_source":{"@timestamp":"…","message":"2026-11-23 07:30:48,931 INFO …"}} a whole line
package struct ExportRecord: Sendable {
  typealias Role = ExportFields.Role

  /// The text of each role, and the rank of the field that supplied it.
  private var fields = Array(
    repeating: (text: [UInt8](), rank: Int.max), count: Role.allCases.count)
  /// The timestamp at the start of the message, as written, with the UTC offset of an access log.
  private(set) var ownTime: (stamp: Int64, zone: Int16?)?
  /// The index of the message in the JSON text.
  private(set) var messageIndex = 0

  /// The maximum nesting depth searched for fields.
  private static let maxDepth = 4
  /// Added to the rank of an empty message, and subtracted from that of a whole line.
  private static let rankStep = 10_000

  init() {}

  /// Parses a line of JSON, or returns nil if it is invalid or has no message.
  /// - Complexity: O(`line.count`)
  package init?(_ line: ArraySlice<UInt8>) {
    let object = ExportRecord.withoutFraming(line)
    guard object.first == UInt8(ascii: "{"), read(object, in: line), hasMessage else { return nil }
    // A Spring error response is not a log line, and its status and path must not be dropped.
    if level.isEmpty, !isWhole, object.holds(#","error":""#) { return nil }
  }

  subscript(role: Role) -> [UInt8] { fields[role.rawValue].text }

  var hasMessage: Bool { fields[Role.message.rawValue].rank < .max }
  package var message: [UInt8] { self[.message] }
  package var level: [UInt8] { self[.level] }
  /// Whether the message is a complete log line with its own timestamp.
  package var isWhole: Bool { ownTime != nil }
  /// The position of the line in its file, or empty if unknown.
  var offset: [UInt8] { self[.rowMark].isEmpty ? self[.offset] : [] }
  /// The most specific name of what wrote the line, or empty if unknown.
  package var writer: [UInt8] {
    [self[.pod], self[.container], self[.host]].first { !$0.isEmpty } ?? []
  }

  /// Whether the message or a field gives a time, as in every record of a log.
  var isDated: Bool { isWhole || !date.isEmpty }

  /// The text of the field that best dates a parsed record.
  var date: [UInt8] {
    let hasBoth = !self[.time].isEmpty && !self[.collected].isEmpty
    let isLogged = hasBoth ? ExportTime(self[.time]) != nil : self[.collected].isEmpty
    return self[isLogged ? .time : .collected]
  }

  /// When the collector saw the line.
  var collectedAt: ExportTime? { ExportTime(self[.collected]) ?? ExportTime(self[.time]) }

  /// The level as Nacos writes it, if the record has a known one.
  var knownLevel: String? {
    guard !level.isEmpty else { return nil }
    let word = String(decoding: level, as: UTF8.self).uppercased()
    return LevelSpellings.levels.first(where: word.hasPrefix)
  }

  /// The reconstructed line: `date level message`, or just the message if it has its own timestamp.
  package var text: [UInt8] {
    let date = isWhole ? [] : date
    return date.isEmpty ? bare : date + [0x20] + (level.isEmpty ? [] : level + [0x20]) + bare
  }

  /// The message, and the stack trace on lines of its own.
  package var bare: [UInt8] {
    var text = message
    if !self[.stackTrace].isEmpty { text += [0x0A] + self[.stackTrace] }
    while let last = text.last, last == 0x0A || last == 0x0D { text.removeLast() }
    return text
  }

  /// The log's offset in minutes east of UTC, if the collector's time reveals it.
  package var zone: Int16? {
    guard let ownTime, let collectedAt, collectedAt.zone != nil else { return nil }
    return collectedAt.minutes(behind: ownTime.stamp)
  }

  /// The fields that an object passes on to the records inside it: those that name the log.
  var inherited: ExportRecord {
    var record = ExportRecord()
    for role in [Role.namespace, .pod, .container, .host, .file, .failure] {
      record.fields[role.rawValue] = fields[role.rawValue]
    }
    return record
  }

  /// Whether `text` is a plausible pod, container or host name.
  static func isName(_ text: [UInt8]) -> Bool {
    !text.isEmpty && text.count < 256 && text.allSatisfy(isOfName)
  }

  private static func isOfName(_ byte: UInt8) -> Bool {
    byte.isAlphanumeric || ".-_".utf8.contains(byte)
  }

  /// Strips a leading record separator (RFC 7464), the `data: ` prefix of server-sent events, or Fluentd's time and tag.
  static func withoutFraming(_ line: ArraySlice<UInt8>) -> ArraySlice<UInt8> {
    if line.first?.isDigit == true, let columns = timeAndTag.match(line)?[0] {
      return line[columns.upperBound...]
    }
    return line.first == 0x1E ? line.dropFirst() : line.trimmingPrefix("data: ".utf8)
  }

  /// Matches the columns that Fluentd's `out_file` writes before each record.
  private static let timeAndTag = LineExpression(known: #"\d{4}-\d\d-\d\dT\S++\t\S++\t(?=\{")"#)

  // MARK: reading fields

  /// Takes the known fields from a line's object, and the time in front of it.
  ///
  /// Returns whether the object is valid.
  mutating func read(_ object: ArraySlice<UInt8>, in line: ArraySlice<UInt8>) -> Bool {
    if line.first?.isDigit == true {
      set(.collected, toText: Array(line.prefix { $0 != 0x09 }), rank: Self.rankStep)
    }
    return read(members: object)
  }

  /// Takes the known fields from an object, and returns whether it is valid.
  @discardableResult
  mutating func read(
    members object: ArraySlice<UInt8>, in parent: ExportFields.Name = .init(), depth: Int = 0
  ) -> Bool {
    JSONLineReader.members(of: object) { read(parent.appending($0), $1, depth: depth) }
  }

  /// Takes one field, if the table knows it.
  mutating func read(_ name: ExportFields.Name, _ value: ArraySlice<UInt8>, depth: Int = 0) {
    guard let entry = ExportFields.entries[name], depth < Self.maxDepth else { return }
    let isObject = value.first == UInt8(ascii: "{")
    if let role = entry.role, role == .rowMark || role == .error && isObject {
      set(role, toText: Array("true".utf8))
    }
    if entry.role == .envelope {
      if isObject { read(members: value, depth: depth + 1) } else { read(pairs: value, depth) }
    } else if isObject, entry.hasChildren {
      read(members: value, in: name.appending(".".utf8), depth: depth + 1)
    } else if let role = entry.role {
      set(role, to: value, rank: entry.rank)
    }
  }

  /// Reads the attributes of OpenTelemetry: `[{"key":"host.name","value":{"stringValue":"n1"}}]`.
  private mutating func read(pairs: ArraySlice<UInt8>, _ depth: Int) {
    guard pairs.prefix(256).holds(#""key""#) else { return }
    JSONLineReader.values(in: pairs.dropFirst().dropLast()) { pair in
      var (key, value): (ArraySlice<UInt8>, ArraySlice<UInt8>) = ([], [])
      _ = JSONLineReader.members(of: pair) {
        if $0.elementsEqual("key".utf8) { key = $1.dropFirst().dropLast() } else { value = $1 }
      }
      read(ExportFields.Name().appending(key), Self.typed(value) ?? value, depth: depth + 1)
    }
  }

  /// Stores a JSON value under `role`, unless it is implausible or a better field has been read.
  mutating func set(_ role: Role, to value: ArraySlice<UInt8>, rank: Int = 0) {
    guard role == .message || rank <= fields[role.rawValue].rank,
      let text = Self.text(value, isMessage: role == .message)
    else { return }
    set(role, toText: text, rank: rank, at: value.startIndex)
  }

  mutating func set(_ role: Role, toText text: [UInt8], rank: Int = 0, at index: Int = 0) {
    var (text, rank) = (text, rank)
    switch role {
    case .message:
      let time = text.first == UInt8(ascii: "{") ? nil : LogLineKind.leadingTime(text[...])
      rank += time != nil ? -Self.rankStep : text.isEmpty ? Self.rankStep : 0
      guard rank < fields[role.rawValue].rank else { return }
      (ownTime, messageIndex) = (time, index)
    // Kibana writes `-` for a missing value, and OpenTelemetry 0 for a missing time.
    case _ where text.isEmpty || text == [UInt8(ascii: "-")]: return
    case .time, .collected, .failure, .error:
      if text == [UInt8(ascii: "0")] || text.elementsEqual("false".utf8) { return }
    case .namespace, .pod, .container, .host:
      text = text.prefix(255).trimmingPrefix([0x2F]).map { Self.isOfName($0) ? $0 : 0x2D }
      guard text.contains(where: \.isAlphanumeric) else { return }
    // Fields of these names also hold the paths of requests and the names of classes.
    case .file: guard text[...].holds(".log") || text[...].holds(".out") else { return }
    default: break
    }
    fields[role.rawValue] = (text, rank)
  }

  /// Decodes a scalar, also inside the array of Kibana or the typed value of OpenTelemetry.
  private static func text(_ value: ArraySlice<UInt8>, isMessage: Bool) -> [UInt8]? {
    var value = typed(value) ?? value
    if value.first == UInt8(ascii: "[") {
      value = value.dropFirst().dropLast().drop { $0 <= 0x20 }
      if isMessage, value.first?.isDigit == true { return bytes(value) }
    }
    if !isMessage, value.first?.isDigit == true || value.starts(with: "true".utf8) {
      return Array(value.prefix { $0 > 0x20 && $0 != UInt8(ascii: ",") })
    }
    var text: [UInt8] = []
    return JSONLineReader.string(value, at: value.startIndex, into: &text) == nil ? nil : text
  }

  /// The content of `{"stringValue":…}` or `{"intValue":…}`.
  private static func typed(_ value: ArraySlice<UInt8>) -> ArraySlice<UInt8>? {
    guard value.first == UInt8(ascii: "{") else { return nil }
    var content: ArraySlice<UInt8>?
    _ = JSONLineReader.members(of: value) {
      if $0.elementsEqual("stringValue".utf8) || $0.elementsEqual("intValue".utf8) { content = $1 }
    }
    return content
  }

  /// Decodes a list of byte values, which journald uses for text with control characters.
  private static func bytes(_ numbers: ArraySlice<UInt8>) -> [UInt8]? {
    let parts = numbers.filter { $0 > 0x20 }.split(separator: UInt8(ascii: ","))
    let text = parts.compactMap { UInt8(String(decoding: $0, as: UTF8.self)) }
    return text.count == parts.count ? text : nil
  }
}
