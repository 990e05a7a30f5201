/// A cursor that finds the values in JSON text, without decoding or validating them.
///
/// Instance lists, the lines of collectors and lazily read documents all skip most of their bytes this way.
/// A struct cannot store a span, so every call receives the same bytes. Whitespace before a token is skipped.
public struct JSONScanner {
  /// The accepted extensions of RFC 8259.
  public enum Dialect: Sendable {
    case standard
    /// Values without quotes may contain blanks.
    case lenient
    /// Strings may have single quotes, and `)` ends a value without quotes.
    case python
  }

  /// What is wrong at the offset where the cursor stopped.
  public enum Failure: String, Error {
    case notAnObject = "an object was expected"
    case notAnArray = "an array was expected"
    case missingKey = "a key is missing"
    case missingColon = "':' is missing"
    case missingValue = "a value is missing"
    case missingComma = "',' or the closing bracket is missing"
    case endsInString = "the document ends inside a text"
    case endsEarly = "the document ends early"
    case trailingData = "more than one document"
  }

  /// The offset of the next byte to read.
  public var at: Int
  /// The offset just past the last byte to read.
  public let end: Int
  @usableFromInline let dialect: Dialect

  /// Scans from `start` up to `end`.
  @inlinable
  public init(from start: Int = 0, to end: Int, _ dialect: Dialect = .standard) {
    at = start
    self.end = end
    self.dialect = dialect
  }

  /// Advances to the next token and returns its first byte, or nil at the end.
  @inlinable @inline(__always)
  public mutating func peek(in bytes: Span<UInt8>) -> UInt8? {
    while at < end, bytes[at] <= 0x20 { at &+= 1 }
    return at < end ? bytes[at] : nil
  }

  /// Consumes `character` if it is the next token.
  @inlinable @inline(__always)
  public mutating func skip(_ character: Unicode.Scalar, in bytes: Span<UInt8>) -> Bool {
    guard peek(in: bytes) == UInt8(ascii: character) else { return false }
    at &+= 1
    return true
  }

  /// Consumes an object and passes the range of each key, without its quotes, and of its value to `body`.
  @inlinable @inline(__always)
  public mutating func members(
    in bytes: Span<UInt8>, _ body: (_ key: Range<Int>, _ value: Range<Int>) -> Void
  ) throws(Failure) {
    guard skip("{", in: bytes) else { throw .notAnObject }
    if skip("}", in: bytes) { return }
    repeat {
      guard let first = peek(in: bytes), isQuote(first) else { throw .missingKey }
      let key = try value(in: bytes)
      guard skip(":", in: bytes) else { throw .missingColon }
      let value = try value(in: bytes)
      // A number at the end of truncated text may lack digits.
      guard at < end else { throw .endsEarly }
      body(key.lowerBound + 1..<key.upperBound - 1, value)
    } while skip(",", in: bytes)
    guard skip("}", in: bytes) else { throw .missingComma }
  }

  /// Consumes an array and passes the range of each element to `body`.
  public mutating func elements(in bytes: Span<UInt8>, _ body: (Range<Int>) -> Void) throws(Failure)
  {
    guard skip("[", in: bytes) else { throw .notAnArray }
    if skip("]", in: bytes) { return }
    repeat {
      body(try value(in: bytes))
    } while skip(",", in: bytes)
    guard skip("]", in: bytes) else { throw .missingComma }
  }

  /// Consumes a value and returns its range; brackets are counted, and their kinds are not compared.
  @inlinable @inline(__always)
  public mutating func value(in bytes: Span<UInt8>) throws(Failure) -> Range<Int> {
    guard peek(in: bytes) != nil else { throw .endsEarly }
    let start = at
    var depth = 0
    scan: while at < end {
      switch bytes[at] {
      case let byte where isQuote(byte):
        try skipString(in: bytes)
        if depth == 0 { break scan }
        continue
      case UInt8(ascii: "{"), UInt8(ascii: "["): depth &+= 1
      case UInt8(ascii: "}"), UInt8(ascii: "]"):
        // This bracket closes the container around a number or literal.
        if depth == 0 { break scan }
        depth &-= 1
        if depth == 0 {
          at &+= 1
          break scan
        }
      case UInt8(ascii: ")") where dialect == .python, UInt8(ascii: ","),
        0...0x20 where dialect != .lenient:
        if depth == 0 { break scan }
      default: break
      }
      at &+= 1
    }
    guard depth == 0, at > start else { throw at < end ? .missingValue : .endsEarly }
    return start..<at
  }

  /// Whether `byte` opens a string.
  @inlinable @inline(__always)
  func isQuote(_ byte: UInt8) -> Bool {
    byte == UInt8(ascii: "\"") || byte == UInt8(ascii: "'") && dialect == .python
  }

  /// Consumes the string whose opening quote is at the cursor.
  @inlinable @inline(__always)
  mutating func skipString(in bytes: Span<UInt8>) throws(Failure) {
    let quote = bytes[at]
    var next = at &+ 1
    while next < end, bytes[next] != quote {
      next &+= bytes[next] == UInt8(ascii: "\\") ? 2 : 1
    }
    at = min(next &+ 1, end)
    guard next < end else { throw .endsInString }
  }
}

/// Tracks the open strings and brackets of JSON text that arrives in pieces.
package struct JSONNesting {
  package private(set) var depth = 0
  package private(set) var isInString = false
  private var isEscaped = false

  package init() {}

  /// Consumes one byte, and returns whether it closes the outermost bracket.
  package mutating func scan(_ byte: UInt8) -> Bool {
    switch byte {
    case _ where isEscaped: isEscaped = false
    case UInt8(ascii: "\""): isInString.toggle()
    case _ where isInString: isEscaped = byte == UInt8(ascii: "\\")
    case UInt8(ascii: "{"), UInt8(ascii: "["): depth += 1
    case UInt8(ascii: "}"), UInt8(ascii: "]"):
      depth -= 1
      return depth == 0
    default: break
    }
    return false
  }
}
