/// A lazily parsed JSON value; parts that are skipped allocate nothing.
///
///     {"findings": [ … ], "evidence": { … }}
///                  └ a ┘              └ only its end is looked for: strings and brackets
///                  piece
///
/// Skipped parts are only checked for a proper end, while `value` validates everything it reads. A truncated document
/// is rejected.
package struct JsonPiece: Sendable {
  private let bytes: [UInt8]
  private let range: Range<Int>

  /// Wraps bytes that contain exactly one JSON value.
  /// - Complexity: O(n)
  /// - Throws: `JsonError` with the offset at which the document is truncated or has trailing data.
  package init(_ bytes: [UInt8]) throws(JsonError) {
    let start = JsonPiece.nextSign(bytes.span, 0)
    let end = try JsonPiece.end(bytes.span, start)
    let rest = JsonPiece.nextSign(bytes.span, end)
    guard rest == bytes.count else {
      throw JsonPiece.error(rest, "more than one document")
    }
    self.init(bytes, start..<end)
  }

  private init(_ bytes: [UInt8], _ range: Range<Int>) {
    self.bytes = bytes
    self.range = range
  }

  /// Parses the value completely.
  /// - Complexity: O(its bytes)
  package func value() throws(JsonError) -> JsonValue {
    try JsonValue(reading: Array(bytes[range]))
  }

  /// The text of a string; nil for anything else.
  /// - Complexity: O(its bytes)
  package var string: String? {
    guard range.count > 1, bytes[range.lowerBound] == JsonPiece.quote else { return nil }
    let text = bytes[range.lowerBound + 1..<range.upperBound - 1]
    if !text.contains(JsonPiece.backslash) { return String(decoding: text, as: UTF8.self) }
    return (try? value())?.string
  }

  /// The object's values for `keys`, in that order, with nil for missing keys.
  ///
  /// Keys are compared as raw bytes, without decoding escapes.
  /// - Complexity: O(its bytes)
  /// - Throws: `JsonError` if the value is not an object.
  package func members(_ keys: [StaticString]) throws(JsonError) -> [JsonPiece?] {
    var found = [JsonPiece?](repeating: nil, count: keys.count)
    let span = bytes.span
    try walk("an object", open: 0x7B, close: 0x7D) { (start: Int) throws(JsonError) in
      guard span[start] == JsonPiece.quote else { throw JsonPiece.error(start, "a key is missing") }
      let endOfKey = try JsonPiece.end(span, start)
      let colon = JsonPiece.nextSign(span, endOfKey)
      guard colon < span.count, span[colon] == 0x3A else {
        throw JsonPiece.error(colon, "':' is missing")
      }
      let value = JsonPiece.nextSign(span, colon + 1)
      let end = try JsonPiece.end(span, value)
      let place = keys.firstIndex { JsonPiece.holds(span, start + 1..<endOfKey - 1, $0) }
      if let place, found[place] == nil { found[place] = JsonPiece(bytes, value..<end) }
      return end
    }
    return found
  }

  /// The elements of an array.
  /// - Complexity: O(its bytes)
  /// - Throws: `JsonError` if the value is not an array.
  package func elements() throws(JsonError) -> [JsonPiece] {
    var found: [JsonPiece] = []
    let span = bytes.span
    try walk("an array", open: 0x5B, close: 0x5D) { (start: Int) throws(JsonError) in
      let end = try JsonPiece.end(span, start)
      found.append(JsonPiece(bytes, start..<end))
      return end
    }
    return found
  }

  /// Iterates over an object or array; `part` receives each element's start offset and returns its end offset.
  private func walk(
    _ what: String, open: UInt8, close: UInt8, _ part: (Int) throws(JsonError) -> Int
  ) throws(JsonError) {
    let span = bytes.span
    guard span[range.lowerBound] == open else {
      throw JsonPiece.error(range.lowerBound, "\(what) was expected")
    }
    let last = range.upperBound - 1
    var place = JsonPiece.nextSign(span, range.lowerBound + 1)
    while place < last {
      place = JsonPiece.nextSign(span, try part(place))
      if place == last { break }
      guard place < last, span[place] == 0x2C else {
        throw JsonPiece.error(place, "',' is missing")
      }
      place = JsonPiece.nextSign(span, place + 1)
    }
    guard place == last, span[last] == close else {
      throw JsonPiece.error(place, "\(what) does not end as it began")
    }
  }
}

// Skipping to the end of a value, which is all the processing that most bytes get.
extension JsonPiece {
  private static let quote: UInt8 = 0x22
  private static let backslash: UInt8 = 0x5C

  private static func error(_ offset: Int, _ reason: String) -> JsonError {
    JsonError(reason: "\(reason) at byte \(offset)")
  }

  /// The offset of the first non-whitespace byte at or after `start`.
  private static func nextSign(_ bytes: borrowing Span<UInt8>, _ start: Int) -> Int {
    var place = start
    while place < bytes.count, bytes[place] <= 0x20 { place += 1 }
    return place
  }

  /// True if the bytes in the range equal the key.
  private static func holds(
    _ bytes: borrowing Span<UInt8>, _ range: Range<Int>, _ key: StaticString
  ) -> Bool {
    guard key.utf8CodeUnitCount == range.count else { return false }
    let text = unsafe UnsafeBufferPointer(start: key.utf8Start, count: key.utf8CodeUnitCount)
    for place in 0..<range.count where unsafe bytes[range.lowerBound + place] != text[place] {
      return false
    }
    return true
  }

  /// The offset just after the string that begins at `start`.
  private static func endOfString(
    _ bytes: borrowing Span<UInt8>, _ start: Int
  ) throws(JsonError) -> Int {
    var place = start + 1
    while place < bytes.count {
      let byte = bytes[place]
      if byte == quote { return place + 1 }
      place += byte == backslash ? 2 : 1
    }
    throw error(bytes.count, "the document ends inside a text")
  }

  /// The offset just after the value that begins at `start`.
  private static func end(_ bytes: borrowing Span<UInt8>, _ start: Int) throws(JsonError) -> Int {
    var place = start
    var depth = 0
    while place < bytes.count {
      switch bytes[place] {
      case quote:
        place = try endOfString(bytes, place)
        if depth == 0 { return place }
      case 0x7B, 0x5B:
        depth += 1
        place += 1
      case 0x7D, 0x5D:
        // This bracket closes the container around a number or literal.
        if depth == 0 { return try isBare(place, start) }
        depth -= 1
        place += 1
        if depth == 0 { return place }
      case 0x2C, 0...0x20:
        if depth == 0 { return try isBare(place, start) }
        place += 1
      default: place += 1
      }
    }
    if depth == 0, place > start { return place }
    throw error(bytes.count, "the document ends early")
  }

  /// Returns `end` after checking that the number or literal is not empty.
  private static func isBare(_ end: Int, _ start: Int) throws(JsonError) -> Int {
    guard end > start else { throw error(start, "a value is missing") }
    return end
  }
}
