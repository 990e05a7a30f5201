import Primitives

/// Converts CSV rows to JSON objects, so that columns are recognised like a collector's fields.
///
///     @timestamp,host.name,message                               (blank)
///     07:30,n1,"2026-11-23 07:30:48,931 INFO x ""y"""     ──▶    {"@timestamp":"07:30","host.name":"n1","message":"2026-…"}
///     "2026-11-23 07:30:48,931 INFO x ""y"""              ──▶    2026-11-23 07:30:48,931 INFO x "y"        without names
///
/// Source: RFC 4180; spreadsheets also separate cells with semicolons or tabs.
struct CSVDecoder {
  struct Dialect: Hashable, Sendable {
    var separator: UInt8
    var hasNames: Bool
  }

  private(set) var lineMap = LineMap()
  /// The number of the current line, and of the first line of its row.
  private var (line, rowLine) = (1, 1)
  private let form: Dialect
  private var names: [[UInt8]]?
  private var cells: [[UInt8]] = [[]]
  private var isQuoted = false
  /// Whether the last byte was a quote that may be the first of two.
  private var isAfterQuote = false

  init(_ form: Dialect) { self.form = form }

  /// Matches a header row with a message column, and captures the separator.
  ///
  /// Alone on its line, a Chinese title is more likely the caption of a paste.
  private static let header: LineExpression = {
    let chinese = JSONLogLine.chineseColumns["message", default: []].joined(separator: "|")
    let english = #"(?i:(?:_source\.)?(?:@?message|msg|log|line|content|__content__|_raw|body))"#
    let title = #""?[A-Za-z_@\x80-\xFF][\w@.: \x80-\xFF-]*+"?"#
    return LineExpression(
      known: #"(?:\xEF\xBB\xBF)?+(?!(?:\#(chinese))\r?$)"#
        + #"(?=(?:.*[,;\t])?"?(?:\#(english)|\#(chinese))"?(?:[,;\t]|\r?$))"#
        + #"\#(title)(?:([,;\t])\#(title))*\r?$"#)
  }()
  /// Matches a quoted log line, or an access log line with doubled quotes.
  private static let quoted = LineExpression(
    known: #"(?:\xEF\xBB\xBF)?(?:"\d{4}-\d\d-\d\d \d\d:\d\d:\d\d,\d{3}[ |](?:[^"]|"")*+"\r?$"#
      + #"|"?\S+ \S+ \S+ \[[^\]]{26}\] "")"#)

  /// Detects the CSV dialect from the first line, or returns nil if the text is not a table.
  static func form(of head: ArraySlice<UInt8>) -> Dialect? {
    let line = head.prefix { $0 != 0x0A }
    if quoted.match(line) != nil { return Dialect(separator: 0x0A, hasNames: false) }
    guard let names = header.match(line), line.endIndex < head.endIndex else { return nil }
    return Dialect(separator: names[1].map { line[$0.lowerBound] } ?? 0x0A, hasNames: true)
  }

  /// Returns one line for each row that this chunk completes; `isLast` marks the end of the input.
  mutating func lines(of bytes: ArraySlice<UInt8>, isLast: Bool) -> [UInt8] {
    var out: [UInt8] = []
    for byte in bytes {
      let wasQuote = isAfterQuote
      isAfterQuote = false
      if byte == 0x22, wasQuote {
        cells[cells.count - 1].append(byte)
      } else if byte == 0x22, !isQuoted,
        [[], InvisibleCharacters.byteOrderMark].contains(cells[cells.count - 1])
      {
        (cells[cells.count - 1], isQuoted) = ([], true)
      } else if byte == 0x22 {
        isAfterQuote = true
      } else {
        if wasQuote { isQuoted = false }
        consume(byte, &out)
      }
    }
    if isLast, cells != [[]] { endRow(&out) }
    return out
  }

  private mutating func consume(_ byte: UInt8, _ out: inout [UInt8]) {
    if byte == 0x0A { line += 1 }
    switch byte {
    case 0x0D: break
    case 0x0A where !isQuoted: endRow(&out)
    case form.separator where !isQuoted: cells.append([])
    default: cells[cells.count - 1].append(byte)
    }
  }

  private mutating func endRow(_ out: inout [UInt8]) {
    defer { (cells, rowLine) = ([[]], line) }
    if form.hasNames { lineMap.append(source: rowLine) }
    if !form.hasNames || cells == [[]] {
      out += cells[0]
    } else if let names {
      let members = zip(names, cells).map { CSVDecoder.string($0) + [0x3A] + CSVDecoder.string($1) }
      out += [0x7B] + members.joined(separator: [0x2C]) + [0x7D]
    } else {
      let titles = cells.map {
        String(decoding: $0.trimmingPrefix(InvisibleCharacters.byteOrderMark), as: UTF8.self)
      }
      names = JSONLogLine.memberNames(ofColumns: titles).map { Array($0.utf8) }
    }
    out.append(0x0A)
  }

  private static func string(_ text: [UInt8]) -> [UInt8] {
    var out: [UInt8] = [0x22]
    for byte in text {
      if byte < 0x20 {
        out += "\\u00\(byte >> 4)\(String(byte & 15, radix: 16))".utf8
      } else {
        out += byte == 0x22 || byte == 0x5C ? [0x5C, byte] : [byte]
      }
    }
    return out + [0x22]
  }
}
