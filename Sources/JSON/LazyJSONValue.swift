import Primitives

/// A lazily parsed JSON value; parts that are skipped allocate nothing.
///
///     {"findings": [ … ], "evidence": { … }}
///                  └ a ┘              └ only its end is looked for: strings and brackets
///                  piece
///
/// Skipped parts are only checked for a proper end, while `value` validates everything it reads. A truncated document
/// is rejected.
package struct LazyJSONValue: Sendable {
  private let bytes: [UInt8]
  private let range: Range<Int>

  /// Wraps bytes that contain exactly one JSON value.
  /// - Complexity: O(n)
  /// - Throws: `JSONError` with the offset at which the document is truncated or has trailing data.
  package init(_ bytes: [UInt8]) throws(JSONError) {
    let start = Self.skipWhitespace(bytes.span, 0)
    let end = try Self.end(bytes.span, start)
    let rest = Self.skipWhitespace(bytes.span, end)
    guard rest == bytes.count else { throw Self.error(rest, "more than one document") }
    self.init(bytes, start..<end)
  }

  private init(_ bytes: [UInt8], _ range: Range<Int>) {
    self.bytes = bytes
    self.range = range
  }

  /// Parses the value completely.
  /// - Complexity: O(its bytes)
  package func value() throws(JSONError) -> JSONValue {
    try JSONValue(reading: Array(bytes[range]))
  }

  /// The text of a string; nil for anything else.
  /// - Complexity: O(its bytes)
  package var string: String? {
    guard range.count > 1, bytes[range.lowerBound] == Self.quote else { return nil }
    let text = bytes[range.lowerBound + 1..<range.upperBound - 1]
    if !text.contains(Self.backslash) { return String(decoding: text, as: UTF8.self) }
    return (try? value())?.string
  }

  /// The object's values for `keys`, in that order, with nil for missing keys.
  ///
  /// Keys are compared as raw bytes, without decoding escapes.
  /// - Complexity: O(its bytes)
  /// - Throws: `JSONError` if the value is not an object.
  package func members(_ keys: [StaticString]) throws(JSONError) -> [LazyJSONValue?] {
    var found = [LazyJSONValue?](repeating: nil, count: keys.count)
    try forEachMember { key, value in
      let name = key.lowerBound + 1..<key.upperBound - 1
      let position = keys.firstIndex { ByteSearch.equals(bytes.span.extracting(name), $0) }
      if let position, found[position] == nil { found[position] = LazyJSONValue(bytes, value) }
    }
    return found
  }

  /// The keys and values of an object, in document order.
  /// - Throws: `JSONError` if the value is not an object.
  package func entries() throws(JSONError) -> [(key: LazyJSONValue, value: LazyJSONValue)] {
    var found: [(key: LazyJSONValue, value: LazyJSONValue)] = []
    try forEachMember { found.append((LazyJSONValue(bytes, $0), LazyJSONValue(bytes, $1))) }
    return found
  }

  /// Passes the range of each key, with its quotes, and of its value to `body`.
  private func forEachMember(_ body: (Range<Int>, Range<Int>) -> Void) throws(JSONError) {
    let span = bytes.span
    try walk("an object", open: 0x7B, close: 0x7D) { (start: Int) throws(JSONError) in
      guard span[start] == Self.quote else { throw Self.error(start, "a key is missing") }
      let endOfKey = try Self.end(span, start)
      let colon = Self.skipWhitespace(span, endOfKey)
      guard colon < span.count, span[colon] == 0x3A else {
        throw Self.error(colon, "':' is missing")
      }
      let value = Self.skipWhitespace(span, colon + 1)
      let end = try Self.end(span, value)
      body(start..<endOfKey, value..<end)
      return end
    }
  }

  /// The elements of an array.
  /// - Complexity: O(its bytes)
  /// - Throws: `JSONError` if the value is not an array.
  package func elements() throws(JSONError) -> [LazyJSONValue] {
    var found: [LazyJSONValue] = []
    let span = bytes.span
    try walk("an array", open: 0x5B, close: 0x5D) { (start: Int) throws(JSONError) in
      let end = try Self.end(span, start)
      found.append(LazyJSONValue(bytes, start..<end))
      return end
    }
    return found
  }

  /// Iterates over an object or array; `part` receives each element's start offset and returns its end offset.
  private func walk(
    _ what: String, open: UInt8, close: UInt8, _ part: (Int) throws(JSONError) -> Int
  ) throws(JSONError) {
    let span = bytes.span
    guard span[range.lowerBound] == open else {
      throw Self.error(range.lowerBound, "\(what) was expected")
    }
    let last = range.upperBound - 1
    var position = Self.skipWhitespace(span, range.lowerBound + 1)
    while position < last {
      position = Self.skipWhitespace(span, try part(position))
      if position == last { break }
      guard position < last, span[position] == 0x2C else {
        throw Self.error(position, "',' is missing")
      }
      position = Self.skipWhitespace(span, position + 1)
    }
    guard position == last, span[last] == close else {
      throw Self.error(position, "\(what) does not end as it began")
    }
  }
}

// Skipping to the end of a value, which is all the processing that most bytes get.
extension LazyJSONValue {
  private static let quote: UInt8 = 0x22
  private static let backslash: UInt8 = 0x5C

  private static func error(_ offset: Int, _ reason: String) -> JSONError {
    JSONError(reason: "\(reason) at byte \(offset)")
  }

  /// The offset of the first non-whitespace byte at or after `start`.
  private static func skipWhitespace(_ bytes: borrowing Span<UInt8>, _ start: Int) -> Int {
    var position = start
    while position < bytes.count, bytes[position] <= 0x20 { position += 1 }
    return position
  }

  /// The offset just after the value that begins at `start`.
  private static func end(_ bytes: borrowing Span<UInt8>, _ start: Int) throws(JSONError) -> Int {
    do throws(JSONScanner.Failure) {
      return try JSONScanner.valueEnd(in: bytes, at: start, limit: bytes.count)
    } catch {
      switch error {
      case .missingValue: throw Self.error(start, "a value is missing")
      case .endsInString: throw Self.error(bytes.count, "the document ends inside a text")
      case .endsEarly: throw Self.error(bytes.count, "the document ends early")
      }
    }
  }
}
