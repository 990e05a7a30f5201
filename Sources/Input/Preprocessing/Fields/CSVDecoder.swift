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
    /// The number of lines above the titles, such as a heading or Excel's `sep=;`.
    var preamble = 0
    /// Whether a space follows each separator.
    var isSpaced = false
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

  /// Matches a row of titles, and captures the separator.
  private static let header: LineExpression = {
    let title = #" *+"?[A-Za-z_@\x80-\xFF][\w@.:/ \x80-\xFF-]*+"? *+"#
    return LineExpression(known: #"\#(title)(?:([,;\t])(?:\#(title))?)*\r?$"#)
  }()
  private static let maxPreamble = 5
  /// Matches a quoted log line, or an access log line with doubled quotes.
  private static let quoted = LineExpression(
    known: #"(?:\xEF\xBB\xBF)?(?:"\d{4}-\d\d-\d\d \d\d:\d\d:\d\d,\d{3}[ |](?:[^"]|"")*+"\r?$"#
      + #"|"?\S+ \S+ \S+ \[[^\]]{26}\] "")"#)

  /// Detects the CSV dialect from the first line, or returns nil if the text is not a table.
  static func form(of head: ArraySlice<UInt8>) -> Dialect? {
    let line = head.prefix { $0 != 0x0A }
    if quoted.match(line) != nil { return Dialect(separator: 0x0A, hasNames: false) }
    return titles(in: head).flatMap { $0.roles.contains(.message) ? $0.form : nil }
  }

  /// Finds the row of titles, and returns the roles of its columns.
  static func titles(in head: ArraySlice<UInt8>) -> (form: Dialect, roles: Set<ExportFields.Role>)?
  {
    var rest = head.trimmingPrefix(InvisibleCharacters.byteOrderMark)
    for preamble in 0...maxPreamble {
      guard let end = rest.firstIndex(of: 0x0A), rest.first?.isDigit == false else { return nil }
      let line = rest[..<end]
      rest = rest[end...].dropFirst()
      guard let names = header.match(line) else { continue }
      let separator = names[1].map { line[$0.lowerBound] } ?? 0x0A
      let titles = line.filter { $0 != 0x22 && $0 != 0x0D }.split(separator: separator)
      let roles = Set(fieldNames(titles.map(Array.init)).compactMap(ExportFields.role))
        .subtracting([.id, .error])
      // One known word is more likely the caption of a paste, if it is Chinese or follows other text.
      guard
        roles.count > 1
          || preamble == 0 && roles == [.message]
            && (titles.count > 1 || ByteSearch.isASCII(line.span))
      else { continue }
      let isSpaced = titles.count > 1 && titles[1].first == 0x20
      return (
        Dialect(separator: separator, hasNames: true, preamble: preamble, isSpaced: isSpaced), roles
      )
    }
    return nil
  }

  private static func fieldNames(_ titles: [[UInt8]]) -> [[UInt8]] {
    var names = titles.map {
      let title = $0.trimmingPrefix(InvisibleCharacters.byteOrderMark).drop { $0 == 0x20 }
      return Array(PastedLineExtractor.trimmed(title).trimmingPrefix("_source.".utf8))
    }
    // Graylog calls the host `source`; elsewhere that is a file, a class or `stdout`.
    let (graylog, host) = (["timestamp", "source"].map { Array($0.utf8) }, Array("host".utf8))
    if names.starts(with: graylog), !names.contains(host) { names[1] = host }
    return names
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
    case 0x20 where form.isSpaced && !isQuoted && cells[cells.count - 1].isEmpty: break
    case 0x0A where !isQuoted: endRow(&out)
    case form.separator where !isQuoted: cells.append([])
    default: cells[cells.count - 1].append(byte)
    }
  }

  private mutating func endRow(_ out: inout [UInt8]) {
    defer { (cells, rowLine) = ([[]], line) }
    if form.hasNames { lineMap.append(source: rowLine) }
    if !form.hasNames {
      out += cells[0]
    } else if rowLine <= form.preamble || cells == [[]] || cells == [Array("```".utf8)] {
      // The line stays empty.
    } else if let names {
      let members = zip(names, cells).map { CSVDecoder.string($0) + [0x3A] + CSVDecoder.string($1) }
      out += [0x7B] + members.joined(separator: [0x2C]) + [0x7D]
    } else {
      names = Self.fieldNames(cells)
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
