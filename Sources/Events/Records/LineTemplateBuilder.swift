import Primitives

/// Turns a line into a template by replacing its variable parts with placeholders.
///
///     'orders' "x"                     <q>
///     10.77.0.3  10.77.0.3:8848        <ip>
///     64f8718e-848b-44f8-b68c-7e…      <id>     8 or more hex digits, letters and digits mixed, dashes within
///     17  -3.5  0x1f                   <n>
package enum LineTemplateBuilder {
  /// Appends the template of `line` to `out`.
  /// - Complexity: O(`line.count`)
  package static func fold(_ line: Span<UInt8>, into out: inout [UInt8]) {
    var i = 0
    while i < line.count {
      let byte = line[i]
      if byte == UInt8(ascii: "'") || byte == UInt8(ascii: "\""),
        let close = closingQuote(line, from: i)
      {
        out += "<q>".utf8
        i = close + 1
      } else if isWord(byte) {
        let end = wordEnd(line, from: i)
        foldWord(line, from: i, to: end, into: &out)
        i = end
      } else {
        // Replace control characters, which could affect a terminal.
        out.append(byte < 0x20 || byte == 0x7F ? UInt8(ascii: "?") : byte)
        i += 1
      }
    }
  }

  /// The quote that closes the one at `from`.
  ///
  /// An apostrophe inside a word, as in `didn't`, does not open a quotation.
  private static func closingQuote(_ line: Span<UInt8>, from: Int) -> Int? {
    if line[from] == UInt8(ascii: "'"), from > 0, isWord(line[from - 1]) { return nil }
    return ByteSearch.find(line[from], in: line, from: from + 1)
  }

  private static func isWord(_ byte: UInt8) -> Bool { byte.isDigit || byte.isLetter }

  /// Returns the end of a word, which includes any dot, colon or dash that is followed by a letter or digit.
  private static func wordEnd(_ line: Span<UInt8>, from: Int) -> Int {
    var i = from + 1
    while i < line.count {
      let byte = line[i]
      if isWord(byte) {
        i += 1
      } else if byte == UInt8(ascii: ".") || byte == UInt8(ascii: ":") || byte == UInt8(ascii: "-"),
        i + 1 < line.count, isWord(line[i + 1])
      {
        i += 2
      } else {
        break
      }
    }
    return i
  }

  private static func foldWord(_ line: Span<UInt8>, from: Int, to: Int, into out: inout [UInt8]) {
    var digits = 0
    var hexDigits = 0
    var letters = 0
    var dots = 0
    for i in from..<to {
      let byte = line[i]
      if byte.isDigit { digits += 1 }
      if byte.isHexDigit { hexDigits += 1 }
      if byte.isLetter { letters += 1 }
      if byte == UInt8(ascii: ".") { dots += 1 }
    }
    let marks = to - from - digits - letters
    if digits == 0 {
      for i in from..<to { out.append(line[i]) }
    } else if letters == 0, dots == 3, marks <= 4 {
      out += "<ip>".utf8
    } else if letters == 0 || isPrefixed(line, from: from, to: to, hexDigits: hexDigits) {
      out += "<n>".utf8
    } else if hexDigits == digits + letters, hexDigits >= 8 {
      out += "<id>".utf8
    } else {
      foldDigits(line, from: from, to: to, into: &out)
    }
  }

  /// Whether a word is a hexadecimal number with a prefix, such as `0x1f`.
  private static func isPrefixed(_ line: Span<UInt8>, from: Int, to: Int, hexDigits: Int) -> Bool {
    to - from > 2 && hexDigits == to - from - 1 && line[from] == 48
      && line[from + 1] | 0x20 == UInt8(ascii: "x")
  }

  /// Appends a word with each run of digits replaced by `<n>`, so that `load-17` and `load-18` become equal.
  private static func foldDigits(_ line: Span<UInt8>, from: Int, to: Int, into out: inout [UInt8]) {
    for i in from..<to {
      if !line[i].isDigit {
        out.append(line[i])
      } else if i == from || !line[i - 1].isDigit {
        out += "<n>".utf8
      }
    }
  }
}
