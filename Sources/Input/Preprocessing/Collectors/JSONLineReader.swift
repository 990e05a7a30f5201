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
      let end = line[i...].firstIndex { $0 == UInt8(ascii: "\"") || $0 == UInt8(ascii: "\\") }
      guard let end else { break }
      out += line[i..<end]
      if line[end] == UInt8(ascii: "\"") { return end + 1 }
      i = end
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

  /// Calls `body` with the name and value of each member of a JSON object.
  ///
  /// - Returns: Whether the line is a single object. Nested values are not validated.
  /// - Complexity: O(`line.count`)
  static func members(
    of line: ArraySlice<UInt8>,
    _ body: (_ name: ArraySlice<UInt8>, _ value: ArraySlice<UInt8>) -> Void
  ) -> Bool {
    var scanner = JSONScanner(to: line.count, .lenient)
    do {
      try scanner.members(in: line.span) { body(slice($0, of: line), slice($1, of: line)) }
    } catch {
      return false
    }
    return scanner.peek(in: line.span) == nil
  }

  /// Calls `body` with each of a sequence of JSON values with optional commas, up to the first that has no end.
  /// - Returns: Whether all have an end.
  @discardableResult
  static func values(in text: ArraySlice<UInt8>, _ body: (ArraySlice<UInt8>) -> Void) -> Bool {
    var scanner = JSONScanner(to: text.count, .lenient)
    while scanner.peek(in: text.span) != nil {
      guard let value = try? scanner.value(in: text.span) else { return false }
      body(slice(value, of: text))
      _ = scanner.skip(",", in: text.span)
    }
    return true
  }

  /// The scanner counts from 0, while a slice has the indices of its array.
  private static func slice(_ offsets: Range<Int>, of text: ArraySlice<UInt8>) -> ArraySlice<UInt8>
  {
    text[(text.startIndex + offsets.lowerBound)..<(text.startIndex + offsets.upperBound)]
  }
}
