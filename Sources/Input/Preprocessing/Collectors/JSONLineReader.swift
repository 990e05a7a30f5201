import Primitives

/// Scans single-line JSON without building a tree.
///
/// Source: RFC 8259. Control characters and invalid UTF-8 are passed through, to preserve the logged text.
enum JSONLineReader {
  /// Decodes the string whose opening quote is at `at` and adds it to `out`.
  ///
  /// Half of a surrogate pair becomes U+FFFD.
  /// - Returns: The index after the closing quote, or nil, leaving `out` unchanged, if the string is invalid.
  /// - Complexity: O(length of the string)
  static func string(_ line: ArraySlice<UInt8>, at: Int, into out: inout [UInt8]) -> Int? {
    guard at < line.endIndex, line[at] == UInt8(ascii: "\"") else { return nil }
    let before = out.count
    var i = at + 1
    while i < line.endIndex {
      let byte = line[i]
      if byte == UInt8(ascii: "\"") { return i + 1 }
      if byte != UInt8(ascii: "\\") {
        out.append(byte)
        i += 1
        continue
      }
      guard let next = escape(line, at: i, into: &out) else { break }
      i = next
    }
    out.removeLast(out.count - before)
    return nil
  }

  /// Decodes the escape at `at` and returns the index after it.
  private static func escape(_ line: ArraySlice<UInt8>, at: Int, into out: inout [UInt8]) -> Int? {
    guard at + 1 < line.endIndex else { return nil }
    switch line[at + 1] {
    case UInt8(ascii: "n"): out.append(0x0A)
    case UInt8(ascii: "t"): out.append(0x09)
    case UInt8(ascii: "r"): out.append(0x0D)
    case UInt8(ascii: "b"): out.append(0x08)
    case UInt8(ascii: "f"): out.append(0x0C)
    case UInt8(ascii: "\""), UInt8(ascii: "\\"), UInt8(ascii: "/"): out.append(line[at + 1])
    case UInt8(ascii: "u"):
      guard let unit = unit(line, at: at) else { return nil }
      var end = at + 6
      var scalar = Unicode.Scalar(UInt32(unit))
      if unit & 0xFC00 == 0xD800, let low = self.unit(line, at: end), low & 0xFC00 == 0xDC00 {
        let value = 0x10000 + (UInt32(unit & 0x3FF) << 10 | UInt32(low & 0x3FF))
        scalar = Unicode.Scalar(value)
        end += 6
      }
      out += Array(String(Character(scalar ?? "\u{FFFD}")).utf8)
      return end
    default: return nil
    }
    return at + 2
  }

  /// Returns the code unit of the `\uXXXX` escape at `at`, or nil if there is none.
  private static func unit(_ line: ArraySlice<UInt8>, at: Int) -> UInt16? {
    guard at + 6 <= line.endIndex, line[at] == UInt8(ascii: "\\"), line[at + 1] == UInt8(ascii: "u")
    else { return nil }
    let digits = line[(at + 2)..<(at + 6)]
    guard digits.allSatisfy(\.isHexDigit) else { return nil }
    return digits.reduce(0) { $0 << 4 | UInt16($1.hexValue ?? 0) }
  }

  /// Calls `body` with the name and value index of each member of a JSON object.
  ///
  /// - Returns: Whether the line is a single object. Nested values are not validated.
  /// - Complexity: O(`line.count`)
  static func members(
    of line: ArraySlice<UInt8>, _ body: (_ name: ArraySlice<UInt8>, _ value: Int) -> Void
  ) -> Bool {
    var i = skipWhitespace(line, from: line.startIndex)
    guard i < line.endIndex, line[i] == UInt8(ascii: "{") else { return false }
    i = skipWhitespace(line, from: i + 1)
    while i < line.endIndex {
      guard line[i] == UInt8(ascii: "\""), let nameEnd = valueEnd(line, at: i) else { return false }
      let colon = skipWhitespace(line, from: nameEnd)
      guard colon < line.endIndex, line[colon] == UInt8(ascii: ":") else { return false }
      let value = skipWhitespace(line, from: colon + 1)
      guard let end = valueEnd(line, at: value) else { return false }
      body(line[(i + 1)..<(nameEnd - 1)], value)
      i = skipWhitespace(line, from: end)
      guard i < line.endIndex else { return false }
      if line[i] == UInt8(ascii: "}") { return skipWhitespace(line, from: i + 1) == line.endIndex }
      guard line[i] == UInt8(ascii: ",") else { return false }
      i = skipWhitespace(line, from: i + 1)
    }
    return false
  }

  /// Returns the end index of the value at `at`, matching brackets without parsing nested values.
  static func valueEnd(_ line: ArraySlice<UInt8>, at: Int) -> Int? {
    let rest = line[at...]
    let count = try? JSONScanner.valueEnd(in: rest.span, at: 0, limit: rest.count, .lenient)
    return count.map { at + $0 }
  }

  /// Returns the first non-whitespace index at or after `from`.
  static func skipWhitespace(_ line: ArraySlice<UInt8>, from: Int) -> Int {
    var i = from
    while i < line.endIndex, line[i] == 0x20 || line[i] == 0x09 || line[i] == 0x0D { i += 1 }
    return i
  }
}
