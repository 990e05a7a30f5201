internal import CJansson

/// A parsed JSON value, for small documents and the parts of large ones (`LazyJSONValue`); not for the hot path.
package indirect enum JSONValue: Sendable, Equatable {
  case null
  case bool(Bool)
  case integer(Int64)
  case real(Double)
  case string(String)
  case array([JSONValue])
  /// An object, with unique keys in document order.
  case object([Member])

  package struct Member: Sendable, Equatable {
    package var key: String
    package var value: JSONValue

    package init(key: String, value: JSONValue) {
      self.key = key
      self.value = value
    }
  }

  /// The value for a key, or nil if this is not an object or lacks the key.
  /// - Complexity: O(members)
  package subscript(key: String) -> JSONValue? { members.first { $0.key == key }?.value }

  /// The members of an object; empty for anything else.
  package var members: [Member] {
    if case .object(let members) = self { members } else { [] }
  }

  /// The elements of an array; empty for anything else.
  package var elements: [JSONValue] {
    if case .array(let elements) = self { elements } else { [] }
  }

  /// The text of a string; nil for anything else.
  package var string: String? {
    if case .string(let text) = self { text } else { nil }
  }

  /// The integer value, also of a whole number written as a float; nil for anything else.
  package var integer: Int64? {
    if case .real(let number) = self { return Int64(exactly: number) }
    return if case .integer(let number) = self { number } else { nil }
  }

  /// The value of any number; nil for anything else.
  package var number: Double? {
    if case .real(let number) = self { number } else { integer.map(Double.init) }
  }

  /// The value of a boolean; nil for anything else.
  package var bool: Bool? {
    if case .bool(let truth) = self { truth } else { nil }
  }
}

extension JSONValue {
  /// Reads one JSON document (RFC 8259).
  ///
  /// Duplicate keys, trailing data, invalid UTF-8 and nesting deeper than `maxDepth` are errors, because parsers
  /// disagree on them.
  /// - Complexity: O(n)
  /// - Throws: `JSONError` with line and column; depth errors have no location.
  package init(reading bytes: [UInt8]) throws(JSONError) {
    var failure = json_error_t()
    let flags = JSON_REJECT_DUPLICATES | JSON_ALLOW_NUL | JSON_DECODE_ANY
    let tree = unsafe bytes.withUnsafeBytes { buffer in
      unsafe json_loadb(buffer.baseAddress, buffer.count, Int(flags), &failure)
    }
    guard let tree = unsafe tree else {
      let reason = unsafe withUnsafeBytes(of: &failure.text) { bytes in
        unsafe String(decoding: bytes.prefix { $0 != 0 }, as: UTF8.self)
      }
      throw JSONError(
        line: max(0, Int(failure.line)), column: max(0, Int(failure.column)), reason: reason)
    }
    defer { unsafe json_decref(tree) }
    self = unsafe try JSONValue(tree, depthLeft: JSONValue.maxDepth)
  }

  /// Reads one JSON document from text.
  /// - Throws: `JSONError` with line and column.
  package init(reading text: String) throws(JSONError) {
    try self.init(reading: [UInt8](text.utf8))
  }

  private static let maxDepth = 64

  private init(_ tree: UnsafeMutablePointer<json_t>, depthLeft: Int) throws(JSONError) {
    switch unsafe tree.pointee.type {
    case JSON_NULL: self = .null
    case JSON_TRUE: self = .bool(true)
    case JSON_FALSE: self = .bool(false)
    case JSON_INTEGER: self = unsafe .integer(Int64(json_integer_value(tree)))
    case JSON_REAL: self = unsafe .real(json_real_value(tree))
    case JSON_STRING:
      let bytes = unsafe UnsafeRawBufferPointer(
        start: json_string_value(tree), count: json_string_length(tree))
      self = unsafe .string(String(decoding: bytes, as: UTF8.self))
    case _ where depthLeft == 0: throw JSONError(reason: "nested too deeply")
    case JSON_ARRAY:
      var elements: [JSONValue] = []
      for index in 0..<(unsafe json_array_size(tree)) {
        guard let element = unsafe json_array_get(tree, index) else { continue }
        elements.append(unsafe try JSONValue(element, depthLeft: depthLeft - 1))
      }
      self = .array(elements)
    default:
      var members: [Member] = []
      var place = unsafe json_object_iter(tree)
      while let here = unsafe place {
        if let key = unsafe json_object_iter_key(here),
          let value = unsafe json_object_iter_value(here)
        {
          let value = unsafe try JSONValue(value, depthLeft: depthLeft - 1)
          members.append(Member(key: unsafe String(cString: key), value: value))
        }
        unsafe place = json_object_iter_next(tree, here)
      }
      self = .object(members)
    }
  }
}

/// A JSON parsing error with its location.
package struct JSONError: Error, Sendable, Equatable, CustomStringConvertible {
  /// The 1-based line, or 0 if unknown.
  package var line = 0
  /// The 1-based column in characters, or 0 if unknown.
  package var column = 0
  /// The error message, from the Jansson parser or from this module's own checks.
  package var reason: String

  package init(line: Int = 0, column: Int = 0, reason: String) {
    self.line = line
    self.column = column
    self.reason = reason
  }

  /// The location and message, such as `3:14: unexpected token near '}'`.
  package var description: String { line > 0 ? "\(line):\(column): \(reason)" : reason }
}
