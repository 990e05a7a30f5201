package import Primitives

/// Maps the method and path of an HTTP request to its pattern, without regular expressions.
package struct RequestPatternTable: Sendable {
  package enum Method: Int, Sendable, CaseIterable {
    case get, post, put, delete, patch, head, options, other
  }

  private struct WildcardRoute: Sendable {
    var method: Method?
    var head: [UInt8]
    var pattern: PatternIndex
  }

  private var paths = Interner()
  /// The pattern index (or -1) for each request, stored at path id × method count + method.
  private var table = [Int32](repeating: -1, count: Method.allCases.count)
  /// Patterns whose path ends in `*`, longest first.
  private var wildcardRoutes: [WildcardRoute] = []

  /// Adds a request in pattern-file syntax; among duplicates the first wins.
  mutating func add(method: String, path: String, _ pattern: PatternIndex) {
    let known: Method? = method == "*" ? nil : Self.method(method.utf8.span)
    if path.hasSuffix("*") {
      wildcardRoutes.append(
        WildcardRoute(method: known, head: Array(path.utf8.dropLast()), pattern: pattern))
      wildcardRoutes.sort { $0.head.count > $1.head.count }
      return
    }
    let row = Int(paths.intern(path)) * Method.allCases.count
    while table.count < row + Method.allCases.count { table.append(-1) }
    for method in known.map({ [$0] }) ?? Method.allCases where table[row + method.rawValue] < 0 {
      table[row + method.rawValue] = pattern.rawValue
    }
  }

  package static func method(_ bytes: Span<UInt8>) -> Method {
    switch bytes.count {
    case 3:
      if ByteSearch.equals(bytes, "PUT") { return .put }
      if ByteSearch.equals(bytes, "GET") { return .get }
    case 4:
      if ByteSearch.equals(bytes, "POST") { return .post }
      if ByteSearch.equals(bytes, "HEAD") { return .head }
    case 5: if ByteSearch.equals(bytes, "PATCH") { return .patch }
    case 6: if ByteSearch.equals(bytes, "DELETE") { return .delete }
    case 7: if ByteSearch.equals(bytes, "OPTIONS") { return .options }
    default: break
    }
    return .other
  }

  /// Returns a path without its context path and without one trailing `/`.
  ///
  /// The result starts at `/v1/`, `/v2/` or `/v3/` if that is the first or second segment; otherwise nothing is removed
  /// from the front.
  package static func apiPath(of path: ByteRange, in buffer: Span<UInt8>) -> ByteRange {
    var range = path
    if range.count > 1, buffer[Int(range.end) &- 1] == UInt8(ascii: "/") { range.end &-= 1 }
    if version(at: Int(range.start), end: Int(range.end), buffer) != 0 { return range }
    var i = Int(range.start) &+ 1
    while i < Int(range.end), buffer[i] != UInt8(ascii: "/") { i &+= 1 }
    if version(at: i, end: Int(range.end), buffer) != 0 {
      range.start = Int32(truncatingIfNeeded: i)
    }
    return range
  }

  /// Returns the API version if `/v1/`, `/v2/` or `/v3/` occurs at `at`, otherwise 0.
  package static func version(at: Int, end: Int, _ buffer: Span<UInt8>) -> UInt8 {
    guard at &+ 3 < end, buffer[at] == UInt8(ascii: "/"), buffer[at &+ 1] == UInt8(ascii: "v"),
      buffer[at &+ 3] == UInt8(ascii: "/")
    else { return 0 }
    let number = buffer[at &+ 2] &- UInt8(ascii: "0")
    return number >= 1 && number <= 3 ? number : 0
  }

  /// Returns the pattern for a request, or nil; `path` must not include the context path.
  package func pattern(
    _ method: Method, _ path: ByteRange, in buffer: Span<UInt8>
  ) -> PatternIndex? {
    let bytes = buffer.extracting(Int(path.start)..<Int(path.end))
    if let row = paths.find(bytes) {
      let hit = table[Int(row) &* Method.allCases.count &+ method.rawValue]
      if hit >= 0 { return PatternIndex(Int(hit)) }
    }
    for candidate in wildcardRoutes
    where (candidate.method == nil || candidate.method == method)
      && ByteSearch.hasPrefix(candidate.head, in: bytes)
    {
      return candidate.pattern
    }
    return nil
  }
}
