/// Removes terminal escape sequences and byte order marks.
package enum InvisibleCharacters {
  /// The UTF-8 byte order mark.
  package static let byteOrderMark: [UInt8] = [0xEF, 0xBB, 0xBF]

  /// Adds a line without escape sequences and without a byte order mark in front.
  package static func add(_ line: ArraySlice<UInt8>, to out: inout [UInt8]) {
    out += withoutColours(
      line.starts(with: byteOrderMark) ? line.dropFirst(byteOrderMark.count) : line)
  }

  /// The line without escape sequences.
  /// - Complexity: O(`line.count`)
  package static func withoutColours(_ line: ArraySlice<UInt8>) -> [UInt8] {
    var text: [UInt8] = []
    var rest = line
    while let escape = rest.firstIndex(of: 0x1B) {
      text += rest[..<escape]
      rest = rest[sequenceEnd(line, escape)...]
    }
    return text + rest
  }

  /// Where the escape sequence at `i` ends.
  ///
  /// Source: ECMA-48, 5.4 and 8.3.
  private static func sequenceEnd(_ text: ArraySlice<UInt8>, _ i: Int) -> Int {
    guard i + 1 < text.endIndex else { return i + 1 }
    let rest = text[(i + 2)...]
    switch text[i + 1] {
    case UInt8(ascii: "["):
      return min((rest.firstIndex { $0 >= 0x40 } ?? text.endIndex) + 1, text.endIndex)
    case UInt8(ascii: "]"), UInt8(ascii: "P"):
      // The sequence ends at BEL or ESC \. If it is unterminated, remove only its introducer.
      guard let end = rest.firstIndex(where: { $0 == 7 || $0 == 0x1B }) else { return i + 2 }
      return min(end + (text[end] == 7 ? 1 : 2), text.endIndex)
    default: return i + 2
    }
  }
}
