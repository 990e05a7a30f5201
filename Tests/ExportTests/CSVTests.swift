import Events
import Outputs
import Testing

@testable import Export

@Suite("A CSV cell is text, whatever it holds")
struct CSVTests {
  static let cells: [(text: String, cell: String)] = [
    ("orders", "orders"), ("", ""), ("a b", "a b"), ("a,b", "\"a,b\""),
    ("a\"b", "\"a\"\"b\""), ("=1+1", "'=1+1"), ("+1", "'+1"), ("-1", "'-1"),
    ("@SUM(A1)", "'@SUM(A1)"), ("\tx", #"\tx"#), ("\rx", #"\rx"#), ("\u{1B}[2J", #"\x1b[2J"#),
    ("=cmd|' /C calc'!A0", "'=cmd|' /C calc'!A0"), ("=A1,B1", "\"'=A1,B1\""),
    ("a\nb", #"a\nb"#), ("1-2", "1-2"), ("'=1", "'=1"),
  ]

  /// The text of a row, without the header.
  private static func text(_ row: EventRow, _ format: EventTextFormat) -> String {
    var encoder = EventEncoder(format, Redactor(RenderOptions()))
    _ = encoder.drain()
    encoder.append(row)
    return String(decoding: encoder.drain(), as: UTF8.self)
  }

  @Test("quoted by RFC 4180, never a formula", arguments: cells.indices)
  func cell(_ index: Int) {
    #expect(Escaping.csv(Self.cells[index].text) == Self.cells[index].cell)
  }

  @Test("a row has one cell per column and no control characters")
  func row() {
    let names = SymbolTable()
    var bytes = Array("=HYPERLINK(\"x\"),\u{1B}[2J\u{202E}\r\n".utf8)
    bytes += [0xFF, 0]
    let evil = names.name(bytes.span)
    var event = Event.sample
    event.peer = evil
    event.service = names.service(namespace: "", group: "", name: "=1+1")
    let facts = ResolvedEvent(event, names)
    let row = EventRow(at: 0, written: 0, zoneMinutes: 480, facts: facts)
    let line = Self.text(row, .csv)
    #expect(line.hasSuffix("\r\n") && line.contains(",'=1+1,"))
    let acting = line.dropLast().unicodeScalars.first { $0.value < 0x20 || $0.value == 0x202E }
    #expect(acting == nil)
    #expect(line.hasPrefix("1970-01-01T00:00:00.000Z,0,,,1970-01-01T08:00:00.000+08:00,"))
    #expect(EventColumns.values(row, Redactor(RenderOptions())).count == EventColumns.names.count)
  }

  @Test("secrets are redacted in every format")
  func secrets() {
    let names = SymbolTable()
    var event = Event.sample
    event.peer = names.name("x?accessToken=verysecret&y=1")
    let row = EventRow(
      at: 0, written: 0, zoneMinutes: 0, facts: ResolvedEvent(event, names))
    for format in [EventTextFormat.jsonl, .csv] {
      let text = Self.text(row, format)
      #expect(!text.contains("verysecret") && text.contains("accessToken=***"))
    }
  }
}
