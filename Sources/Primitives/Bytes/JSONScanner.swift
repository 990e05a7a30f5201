/// Finds where JSON values end, without decoding or validating them.
///
/// Instance lists, the lines of collectors and lazily read documents all skip most of their bytes this way.
public enum JSONScanner {
  /// The accepted extensions of RFC 8259.
  public enum Dialect: Sendable {
    case standard
    /// Values without quotes may contain blanks.
    case lenient
    /// Strings may have single quotes.
    case python
  }

  /// Why a value has no end.
  public enum Failure: Error {
    case missingValue
    case endsInString
    case endsEarly
  }

  /// Returns the offset after the string whose opening quote is at `start`, or nil if it is still open at `limit`.
  @inlinable @inline(__always)
  public static func stringEnd(in bytes: Span<UInt8>, at start: Int, limit: Int) -> Int? {
    let quote = bytes[start]
    var at = start &+ 1
    while at < limit {
      if bytes[at] == quote { return at &+ 1 }
      at &+= bytes[at] == UInt8(ascii: "\\") ? 2 : 1
    }
    return nil
  }

  /// Returns the offset after the value at `start`; brackets are counted, and their kinds are not compared.
  @inlinable @inline(__always)
  public static func valueEnd(
    in bytes: Span<UInt8>, at start: Int, limit: Int, _ dialect: Dialect = .standard
  ) throws(Failure) -> Int {
    var at = start
    var depth = 0
    scan: while at < limit {
      switch bytes[at] {
      case UInt8(ascii: "'") where dialect == .python, UInt8(ascii: "\""):
        guard let end = stringEnd(in: bytes, at: at, limit: limit) else { throw .endsInString }
        if depth == 0 { return end }
        at = end
        continue
      case UInt8(ascii: "{"), UInt8(ascii: "["): depth &+= 1
      case UInt8(ascii: "}"), UInt8(ascii: "]"):
        // This bracket closes the container around a number or literal.
        if depth == 0 { break scan }
        depth &-= 1
        if depth == 0 { return at &+ 1 }
      case let byte:
        if depth == 0, byte == UInt8(ascii: ",") || byte <= 0x20 && dialect != .lenient {
          break scan
        }
      }
      at &+= 1
    }
    guard depth == 0, at > start else { throw at < limit ? .missingValue : .endsEarly }
    return at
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
