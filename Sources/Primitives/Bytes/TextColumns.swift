/// Aligns plain-text columns by display width: Chinese, Japanese and Korean characters and fullwidth forms take two cells.
package enum TextColumns {
  /// Returns the width of a text in terminal cells, ignoring combining marks and colour codes.
  ///
  /// Source: Unicode 16, UAX 11 (East Asian Width: W and F), general categories Mn and Me.
  package static func width(_ text: String) -> Int {
    var width = 0
    var isColour = false
    for scalar in text.unicodeScalars {
      if scalar == "\u{1B}" { isColour = true }
      if !isColour { width += cells(scalar) }
      if scalar == "m" { isColour = false }
    }
    return width
  }

  /// The width of an output line in terminal cells; a Chinese character takes two.
  package static let lineWidth = 110

  /// Pads a text with trailing spaces to `width` cells; longer text is unchanged.
  package static func padded(_ text: String, _ width: Int) -> String {
    text + String(repeating: " ", count: max(0, width - TextColumns.width(text)))
  }

  /// The width of the widest cell in each column.
  package static func columnWidths(_ rows: [[String]]) -> [Int] {
    var widths: [Int] = []
    for row in rows {
      for (i, cell) in row.enumerated() {
        if i == widths.count { widths.append(0) }
        widths[i] = max(widths[i], width(cell))
      }
    }
    return widths
  }

  /// Formats rows as lines of aligned columns, separated by two spaces and without trailing spaces.
  package static func table(_ rows: [[String]]) -> [String] {
    let widths = columnWidths(rows)
    return rows.map { row in
      var line = ""
      for (i, cell) in row.enumerated() {
        line += i == row.count - 1 ? cell : padded(cell, widths[i] + 2)
      }
      return line.trimmingEnd
    }
  }

  /// Wraps a text into indented lines of at most `width` cells, breaking at spaces and between wide characters.
  ///
  /// If given, `first` replaces the indent of the first line.
  package static func wrapped(
    _ text: String, first: String? = nil, indent: Int, width lineWidth: Int = TextColumns.lineWidth
  ) -> [String] {
    // Blanks and wide characters are words of their own.
    var words: [String] = []
    var isAlone = true
    for character in text {
      let wasAlone = isAlone
      isAlone = character == " " || width(String(character)) > 1
      // A line never starts with closing punctuation or ends with an opening bracket.
      let isJoined =
        words.last.map { $0 == "（" || !character.isASCII && "。，、；：）！？".contains(character) }
        ?? false
      if isAlone || wasAlone, !isJoined { words.append("") }
      words[words.count - 1].append(character)
    }
    var lines = [""]
    var cells = 0
    for word in words {
      let size = width(word)
      if cells + size > lineWidth - indent, cells > 0 {
        lines.append("")
        cells = 0
      }
      if cells > 0 || word != " " {
        lines[lines.count - 1] += word
        cells += size
      }
    }
    if cells == 0, lines.count > 1 { lines.removeLast() }
    let blanks = String(repeating: " ", count: indent)
    return lines.indices.map { ($0 == 0 ? first ?? blanks : blanks) + lines[$0].trimmingEnd }
  }

  private static func cells(_ scalar: Unicode.Scalar) -> Int {
    switch scalar.value {
    case 0..<0x300: return 1
    case 0x1100...0x115F, 0x2E80...0x303E, 0x3041...0xA4CF, 0xA960...0xA97C, 0xAC00...0xD7A3,
      0xF900...0xFAFF, 0xFE30...0xFE6F, 0xFF00...0xFF60, 0xFFE0...0xFFE6, 0x1F300...0x1F64F,
      0x1F900...0x1F9FF, 0x20000...0x3FFFD:
      return 2
    default: break
    }
    switch scalar.properties.generalCategory {
    case .nonspacingMark, .enclosingMark: return 0
    default: return 1
    }
  }
}

extension String {
  /// The string without trailing spaces.
  fileprivate var trimmingEnd: String {
    var copy = self
    while copy.last == " " { copy.removeLast() }
    return copy
  }
}
