import Primitives

/// A text encoding or structure that must be converted to plain UTF-8 lines.
enum TextEncoding: Hashable, Sendable {
  /// UTF-16, either little-endian (as PowerShell's `>` writes it) or big-endian.
  case wide(isLittle: Bool)
  /// GBK or GB18030, the encoding of Chinese Windows.
  case chinese
  /// Lines end in a carriage return alone.
  case returns
  /// Leading NUL bytes from truncating an open log, or doubled carriage returns from a Windows terminal.
  case littered
  /// Multi-line journald entries.
  case journal(JournaldDecoder.JournalFormat)
  /// Rows of a spreadsheet or of a search engine's export.
  case table(CSVDecoder.Dialect)
  /// Lines are broken at this column.
  case folded(Int)

  /// Detects the format from a file's first bytes, or returns nil for plain log text.
  /// - Complexity: O(`head.count`)
  init?(_ head: ArraySlice<UInt8>) {
    if let isLittle = TextEncoding.isWide(head) {
      self = .wide(isLittle: isLittle)
    } else if head.starts(with: [0, 0, 0, 0])
      || head.firstIndex(of: 0x0A).map({ head[..<$0].suffix(2) }) == [0x0D, 0x0D]
    {
      self = .littered
    } else if !head.contains(0x0A), head.dropLast().contains(0x0D) {
      self = .returns
    } else if let form = JournaldDecoder.form(of: head) {
      self = .journal(form)
    } else if !ByteSearch.isASCII(head.span), TextEncoding.isChinese(head) {
      self = .chinese
    } else if let form = CSVDecoder.form(of: head) {
      self = .table(form)
    } else if let width = WrappedRowJoiner.width(of: head) {
      self = .folded(width)
    } else {
      return nil
    }
  }

  var isFolded: Bool { if case .folded = self { true } else { false } }

  /// Whether the format can name the host or pod that wrote each line.
  var namesWriters: Bool {
    switch self {
    case .journal: true
    case .table(let form): form.hasNames
    case .wide, .chinese, .returns, .littered, .folded: false
    }
  }

  /// Returns true for UTF-16LE, false for UTF-16BE and nil otherwise, judging by a BOM or alternating zero bytes.
  static func isWide(_ head: ArraySlice<UInt8>) -> Bool? {
    if head.starts(with: [0xFF, 0xFE]) { return true }
    if head.starts(with: [0xFE, 0xFF]) { return false }
    let first = Array(head.prefix(64))
    guard first.count == 64 else { return nil }
    let zeros = (0..<2).map { side in (0..<32).count { first[2 * $0 + side] == 0 } }
    return zeros == [0, 32] ? true : zeros == [32, 0] ? false : nil
  }

  /// Whether a file's last bytes are UTF-16, as when PowerShell's `>>` appends to a UTF-8 file.
  static func endsInUTF16(_ end: ArraySlice<UInt8>) -> Bool {
    end.suffix(2) == [0x0A, 0] && end.suffix(32).count { $0 == 0 } >= 8
  }

  /// Whether some lines are invalid UTF-8 and all of those use the common two-byte range of GBK.
  private static func isChinese(_ head: ArraySlice<UInt8>) -> Bool {
    var isThere = false
    // The last line may be cut in a character.
    for line in head.split(separator: 0x0A).dropLast(head.last == 0x0A ? 0 : 1) {
      guard line.contains(where: { $0 >= 0x80 }), !isUTF8(line) else { continue }
      var at = line.startIndex
      while at < line.endIndex {
        if line[at] < 0x80 {
          at += 1
          continue
        }
        guard line[at] >= 0xA1, at + 1 < line.endIndex, line[at + 1] >= 0xA1 else { return false }
        at += 2
      }
      isThere = true
    }
    return isThere
  }

  static func isUTF8(_ line: ArraySlice<UInt8>) -> Bool {
    String(validating: line, as: UTF8.self) != nil
  }
}

/// Reads GB18030, which includes GBK and GB2312.
///
///     1 byte    00…7F                                    ASCII
///     2 bytes   81…FE  40…7E, 80…FE                      `pairs`
///     4 bytes   81…FE  30…39  81…FE  30…39               counted: `spans`, and from 90 30 81 30 on U+10000 and what follows
///
/// Source: GB 18030-2005. Written here because a static program has no iconv(3) for it, and small systems leave its tables out.
enum ChineseText {
  private static let characters: [Unicode.Scalar] = Array(
    pairs.unicodeScalars.filter { $0 != "\n" })
  /// The index of the four-byte code for U+10000.
  private static let supplementary = 189_000

  /// Converts GB18030 to UTF-8, leaving valid UTF-8 unchanged.
  static func asUTF8(_ bytes: ArraySlice<UInt8>) -> [UInt8] {
    TextEncoding.isUTF8(bytes) ? Array(bytes) : decoded(bytes)
  }

  /// Converts GB18030 to UTF-8, copying invalid bytes unchanged.
  /// - Complexity: O(`bytes.count`)
  static func decoded(_ bytes: ArraySlice<UInt8>) -> [UInt8] {
    var text: [UInt8] = []
    text.reserveCapacity(bytes.count * 3 / 2)
    var rest = bytes
    while let first = rest.first {
      if first >= 0x80, let (character, length) = character(rest) {
        text += UTF8.encode(character) ?? UTF8.encodedReplacementCharacter
        rest = rest.dropFirst(length)
      } else {
        text.append(first)
        rest = rest.dropFirst()
      }
    }
    return text
  }

  /// Decodes the first character and its length in bytes, or returns nil if it is invalid.
  private static func character(_ bytes: ArraySlice<UInt8>) -> (Unicode.Scalar, length: Int)? {
    let code = bytes.prefix(4).map(Int.init)
    guard code.count >= 2, 0x81...0xFE ~= code[0] else { return nil }
    switch code[1] {
    case 0x40...0x7E, 0x80...0xFE:
      let place = (code[0] - 0x81) * 190 + code[1] - (code[1] < 0x7F ? 0x40 : 0x41)
      return characters[place] == "." ? nil : (characters[place], 2)
    case 0x30...0x39:
      guard code.count == 4, 0x81...0xFE ~= code[2], 0x30...0x39 ~= code[3] else { return nil }
      let place =
        (((code[0] - 0x81) * 10 + code[1] - 0x30) * 126 + code[2] - 0x81) * 10 + code[3] - 0x30
      return scalar(at: place).map { ($0, 4) }
    default: return nil
    }
  }

  /// Returns the character for the zero-based index of a four-byte code.
  private static func scalar(at place: Int) -> Unicode.Scalar? {
    if place >= supplementary { return Unicode.Scalar(UInt32(place - supplementary + 0x10000)) }
    guard place < 39_420, let span = spans.last(where: { $0.place <= place }) else { return nil }
    return Unicode.Scalar(span.character + UInt32(place - span.place))
  }
}
