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
    let range = try Self.scan(bytes.indices) { scanner throws(JSONScanner.Failure) in
      let range = try scanner.value(in: bytes.span)
      guard scanner.peek(in: bytes.span) == nil else { throw .trailingData }
      return range
    }
    self.init(bytes, range)
  }

  private init(_ bytes: [UInt8], _ range: Range<Int>) {
    self.bytes = bytes
    self.range = range
  }

  /// Parses the value completely.
  /// - Complexity: O(its bytes)
  package func value() throws(JSONError) -> JSONValue {
    do { return try JSONValue(reading: Array(bytes[range])) } catch {
      // Its line and column count from the start of this value.
      throw JSONError(reason: "\(error.reason) in the value at byte \(range.lowerBound)")
    }
  }

  /// The text of a string; nil for anything else.
  /// - Complexity: O(its bytes)
  package var string: String? {
    guard range.count > 1, bytes[range.lowerBound] == UInt8(ascii: "\"") else { return nil }
    let text = bytes[range.lowerBound + 1..<range.upperBound - 1]
    if !text.contains(UInt8(ascii: "\\")) { return String(decoding: text, as: UTF8.self) }
    return (try? value())?.string
  }

  /// The object's values for `keys`, in that order, with nil for missing keys.
  ///
  /// Keys are compared as raw bytes, without decoding escapes.
  /// - Complexity: O(its bytes)
  /// - Throws: `JSONError` if the value is not an object.
  package func members(_ keys: [StaticString]) throws(JSONError) -> [LazyJSONValue?] {
    var found = [LazyJSONValue?](repeating: nil, count: keys.count)
    try forEachMember { name, value in
      let position = keys.firstIndex { ByteSearch.equals(bytes.span.extracting(name), $0) }
      if let position, found[position] == nil { found[position] = LazyJSONValue(bytes, value) }
    }
    return found
  }

  /// The keys and values of an object, in document order.
  /// - Throws: `JSONError` if the value is not an object.
  package func entries() throws(JSONError) -> [(key: LazyJSONValue, value: LazyJSONValue)] {
    var found: [(key: LazyJSONValue, value: LazyJSONValue)] = []
    try forEachMember { name, value in
      let quoted = name.lowerBound - 1..<name.upperBound + 1
      found.append((LazyJSONValue(bytes, quoted), LazyJSONValue(bytes, value)))
    }
    return found
  }

  /// Passes the range of each key, without its quotes, and of its value to `body`.
  private func forEachMember(_ body: (Range<Int>, Range<Int>) -> Void) throws(JSONError) {
    try Self.scan(range) { scanner throws(JSONScanner.Failure) in
      try scanner.members(in: bytes.span, body)
    }
  }

  /// The elements of an array.
  /// - Complexity: O(its bytes)
  /// - Throws: `JSONError` if the value is not an array.
  package func elements() throws(JSONError) -> [LazyJSONValue] {
    var found: [LazyJSONValue] = []
    try Self.scan(range) { scanner throws(JSONScanner.Failure) in
      try scanner.elements(in: bytes.span) { found.append(LazyJSONValue(bytes, $0)) }
    }
    return found
  }

  /// Runs `read` on `range`, and adds the offset to a failure.
  private static func scan<Value>(
    _ range: Range<Int>, _ read: (inout JSONScanner) throws(JSONScanner.Failure) -> Value
  ) throws(JSONError) -> Value {
    var scanner = JSONScanner(from: range.lowerBound, to: range.upperBound)
    do {
      return try read(&scanner)
    } catch {
      throw JSONError(reason: "\(error.rawValue) at byte \(scanner.at)")
    }
  }
}
