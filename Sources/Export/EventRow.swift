package import Events
package import Outputs
package import Primitives

/// An event for export, with its time and its location in the logs.
package struct EventRow: Sendable {
  /// Milliseconds since the epoch on the reference clock.
  package var at: Int64
  /// By how much the true time may differ from `at`, in milliseconds; nil when nothing bounds the node's clock.
  package var bound: (low: Int, high: Int)?
  /// The logged time, in milliseconds since the epoch on the node's own clock.
  package var written: Int64
  /// Minutes by which the node's time zone is east of UTC.
  package var zoneMinutes: Int
  package var node: InputText = ""
  package var log = ""
  package var file: InputText = ""
  /// The 1-based number of the record's first line.
  package var line = 0
  /// The record's byte offset in the uncompressed file.
  package var offset: Int64 = 0
  package var length = 0
  /// Id of the pattern that matched, or nil if the event comes from no single pattern.
  package var pattern: String?
  package var facts: ResolvedEvent

  /// Creates an event for export; the caller sets its node, file and line afterwards.
  package init(at: Int64, written: Int64, zoneMinutes: Int, facts: ResolvedEvent) {
    self.at = at
    self.written = written
    self.zoneMinutes = zoneMinutes
    self.facts = facts
  }
}

/// A text format for exporting events, one per line.
package enum EventTextFormat: String, Sendable {
  /// JSON Lines, following schema/nacoscope.event-1.schema.json.
  case jsonl
  /// CSV (RFC 4180) with a header row; cells that look like spreadsheet formulas are escaped.
  case csv
}

/// Encodes events in a text format, and buffers the result.
package struct EventEncoder {
  private let format: EventTextFormat
  private var json: JSONWriter
  private var table: [UInt8] = []
  /// The offset of the last row's time zone, which most rows share.
  private var zone = (minutes: 0, text: RFC3339.offset(minutes: 0))

  package init(_ format: EventTextFormat, _ redactor: Redactor) {
    self.format = format
    json = JSONWriter(redactor)
    if format == .csv { appendLine(EventColumns.names) }
  }

  package var byteCount: Int { json.byteCount + table.count }

  /// Returns and clears the buffered output.
  package mutating func drain() -> [UInt8] {
    defer { table = [] }
    return format == .csv ? table : json.drain()
  }

  package mutating func append(_ row: EventRow) {
    guard format == .csv else { return appendObject(row) }
    let cells = EventColumns.values(row, json.redactor).map { value in
      switch value {
      case .text(let text): Escaping.csv(text)
      case .number(let number): String(number)
      case .null: ""
      }
    }
    appendLine(cells)
  }

  private mutating func appendLine(_ cells: [String]) {
    table += (cells.joined(separator: ",") + "\r\n").utf8
  }

  private mutating func appendObject(_ row: EventRow) {
    if zone.minutes != row.zoneMinutes {
      zone = (row.zoneMinutes, RFC3339.offset(minutes: row.zoneMinutes))
    }
    let offset = zone.text
    json.appendDocument("nacoscope.event/1") { json in
      json.member("at", time: row.at)
      json.object("clock", row.bound) { json, bound in
        json.member("lowMs", bound.low)
        json.member("highMs", bound.high)
      }
      json.member("written", time: row.localTime, offset: offset)
      json.member("node", row.node)
      json.member("log", row.log)
      json.member("file", row.file)
      json.member("line", row.line)
      json.member("offset", row.offset)
      json.member("length", row.length)
      json.member("pattern", row.pattern)
      EventJSON.members(row.facts, &json)
    }
  }
}

/// The columns of an exported event, the same ones in CSV and in SQLite.
package enum EventColumns {
  package enum Value: Sendable, Equatable {
    case text(String)
    case number(Int64)
    case null
  }

  package static let names = [
    "at", "at_ms", "low_ms", "high_ms", "written", "node", "log", "file", "line", "offset",
    "length", "kind", "pattern", "namespace", "group_name", "service", "cluster", "instance",
    "client", "flags", "fields",
  ]

  static let numbers: Set<String> = ["at_ms", "low_ms", "high_ms", "line", "offset", "length"]

  /// The event's values in the order of `names`, with control characters escaped.
  static func values(_ row: EventRow, _ redactor: Redactor) -> [Value] {
    func text(_ text: String?) -> Value { text.map { .text(Escaping.visible($0)) } ?? .null }
    func input(_ value: InputText?) -> Value { text(value.map { redactor($0) }) }
    var json = JSONWriter(redactor)
    EventJSON.fields(row.facts, &json)
    let facts = row.facts
    return [
      .text(RFC3339.text(row.at)), .number(row.at),
      row.bound.map { .number(Int64($0.low)) } ?? .null,
      row.bound.map { .number(Int64($0.high)) } ?? .null,
      .text(row.writtenText), input(row.node), text(row.log), input(row.file),
      .number(Int64(row.line)), .number(row.offset), .number(Int64(row.length)),
      text(facts.kind), text(row.pattern), input(facts.namespace), input(facts.group),
      input(facts.service), input(facts.cluster), input(facts.instance), input(facts.client),
      text(facts.flags.joined(separator: " ")), .text(Escaping.visible(json.text)),
    ]
  }
}

extension EventRow {
  /// The logged time as the node's clock showed it, in ms as if it were UTC.
  fileprivate var localTime: Int64 { written + Int64(zoneMinutes) * 60_000 }

  /// The logged time with the node's inferred time zone, such as `2026-11-23T07:30:48.931+08:00`.
  var writtenText: String {
    var text = RFC3339.text(localTime)
    text.removeLast()
    return text + RFC3339.offset(minutes: zoneMinutes)
  }
}
