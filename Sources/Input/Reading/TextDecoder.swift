import Primitives

/// Incrementally converts text in a `TextEncoding` to plain UTF-8 lines.
final class TextDecoder {
  private let form: TextEncoding
  /// The buffered bytes of an incomplete character or line.
  private var pending: [UInt8] = []
  private var entries: JournaldDecoder?
  private var table: CSVDecoder?
  private var folded: WrappedRowJoiner?
  /// Whether the current position is in UTF-16 text, and whether it is at the start of a line.
  private var (isWide, beginsLine) = (true, true)

  init(_ form: TextEncoding) {
    self.form = form
    if case .journal(let form) = form { entries = JournaldDecoder(form) }
    if case .table(let form) = form { table = CSVDecoder(form) }
    if case .folded(let width) = form { folded = WrappedRowJoiner(width: width) }
  }

  /// The changes to the line numbers so far, or nil if the encoding keeps them.
  var lineMap: LineMap? { entries?.lineMap ?? table?.lineMap }

  /// Decodes the next chunk; `isLast` marks the end of the input.
  /// - Complexity: O(`bytes.count`)
  func decode(_ bytes: ArraySlice<UInt8>, isLast: Bool) -> [UInt8] {
    switch form {
    case .journal: return entries?.lines(of: bytes, isLast: isLast) ?? Array(bytes)
    case .returns: return bytes.map { $0 == 0x0D ? 0x0A : $0 }
    case .littered: return bytes.filter { $0 != 0 && $0 != 0x0D }
    case .table: return table?.lines(of: bytes, isLast: isLast) ?? Array(bytes)
    case .wide(let isLittle):
      pending += bytes
      return decodeUTF16(isLittle, isLast: isLast)
    case .chinese, .folded:
      pending += bytes
      let end = isLast ? pending.count : (pending.lastIndex(of: 0x0A) ?? -1) + 1
      var lines = pending[..<end].split(separator: 0x0A, omittingEmptySubsequences: false)
      pending.removeFirst(end)
      guard folded != nil else {
        // Other tools may have added lines in UTF-8.
        return Array(lines.map(ChineseText.asUTF8).joined(separator: [0x0A]))
      }
      if lines.last?.isEmpty == true { lines.removeLast() }
      var text: [UInt8] = []
      for line in lines { folded?.append(line, into: &text) }
      if isLast { folded?.finish(into: &text) }
      return text
    }
  }

  /// Decodes buffered UTF-16, passing UTF-8 lines through because programs append in their own encoding.
  private func decodeUTF16(_ isLittle: Bool, isLast: Bool) -> [UInt8] {
    var text: [UInt8] = []
    var rest = pending[...]
    while !rest.isEmpty, isLast || rest.count >= 8 {
      let first = rest.prefix(8)
      if beginsLine, first.starts(with: [0xFF, 0xFE]) || first.prefix(2).contains(0) {
        isWide = true
      } else if beginsLine, first.count == 8, first.allSatisfy({ 1..<0x80 ~= $0 }) {
        isWide = false
      }
      guard isWide else {
        let end = rest.firstIndex(of: 0x0A).map { $0 + 1 }
        beginsLine = end != nil
        text += rest[..<(end ?? rest.endIndex)]
        rest = rest[(end ?? rest.endIndex)...]
        continue
      }
      var units: [UInt16] = []
      for place in stride(from: rest.startIndex, to: rest.endIndex - 1, by: 2) {
        let (first, second) = (UInt16(rest[place]), UInt16(rest[place + 1]))
        units.append(isLittle ? second << 8 | first : first << 8 | second)
        if units.last == 0x0A { break }
      }
      // Half a pair of surrogates waits for the other, an odd last byte stays as it is.
      if !isLast, let last = units.last, UTF16.isLeadSurrogate(last) { units.removeLast() }
      if units.isEmpty { isWide = false }
      beginsLine = units.last == 0x0A
      rest = rest.dropFirst(units.count * 2)
      text += String(decoding: units.drop { $0 == 0xFEFF }, as: UTF16.self).utf8
    }
    pending = Array(rest)
    return text
  }
}

/// Reads text files that may be gzipped, in UTF-16 or start with a byte order mark.
package enum TextFileReader {
  /// Returns the start of the file, up to the given size, as UTF-8 without a byte order mark.
  package static func bytes(of path: Path, _ maxBytes: Int) throws(SystemError) -> [UInt8] {
    var bytes = try SystemCalls.head(of: path, maxBytes)
    if bytes.starts(with: [0x1F, 0x8B]) {
      let reader = FileReader(try OpenFile(path), isPlain: true)
      var next = (bytes: [UInt8](), outcome: FileReader.ReadStatus.more)
      bytes = []
      while next.outcome == .more, bytes.count < maxBytes {
        next = reader.read(256 * 1024)
        bytes += next.bytes
      }
    }
    if let isLittle = TextEncoding.isWide(bytes[...]) {
      return TextDecoder(.wide(isLittle: isLittle)).decode(bytes[...], isLast: true)
    }
    return bytes.starts(with: InvisibleCharacters.byteOrderMark)
      ? Array(bytes.dropFirst(InvisibleCharacters.byteOrderMark.count)) : bytes
  }
}
