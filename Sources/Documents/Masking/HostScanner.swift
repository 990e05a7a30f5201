import Primitives

/// Finds host names in text, by their domain or by what surrounds them.
///
///     nacos-1.prod.svc.cluster.local     db.example.xyz:3306     nacos1:8848     http://nacos1/     ip=orders-0&
///
/// A bare word such as `nacos1` is found only after one of these forms has shown that it is a host.
package enum HostScanner {
  private static func set(_ words: String) -> Set<[UInt8]> {
    Set(words.split(separator: " ").map { Array($0.utf8) })
  }

  private static let domains = set(
    "local localdomain internal intranet lan corp svc com net org cn io")
  /// A name with one of these endings is a file, and a number behind it is a line.
  private static let fileEndings = set(
    "java jar class kt go py log out txt csv json jsonl ndjson xml yml yaml conf current gz xz zst tgz zip"
  )
  /// The first labels of Java packages.
  private static let packages = set("java javax jdk sun com org io")
  /// Words and public sites that identify nobody's machine.
  private static let harmless = set(
    "nacos localhost localhost.localdomain null true false unknown port server address stdin nacos.io github.com"
  )
  private static let introductions = [
    "://", "ip=", "ip='", "\"ip\":\"", "\"ip\": \"", "host=", "host='", "UnknownHostException: ",
    "Unable to resolve host ",
  ].map { Array($0.utf8) }

  /// The ranges of the host names, in order.
  /// - Complexity: O(`bytes.count`)
  package static func hosts(in bytes: ArraySlice<UInt8>) -> [Range<Int>] {
    var found: [Range<Int>] = []
    var start = bytes.startIndex
    while start < bytes.endIndex {
      guard bytes[start].isAlphanumeric else {
        // The digits of a percent escape belong to no name.
        start += bytes[start] == UInt8(ascii: "%") ? 3 : 1
        continue
      }
      var (end, lastDot, hasLetter) = (start, start - 1, false)
      while end < bytes.endIndex, continuesName(bytes, at: end) {
        if bytes[end] == UInt8(ascii: ".") { lastDot = end }
        hasLetter = hasLetter || bytes[end].isLetter
        end += 1
      }
      if hasLetter, isHost(start..<end, ending: lastDot + 1, in: bytes) {
        found.append(start..<end)
      }
      start = end
    }
    return found
  }

  /// Whether a name may be hidden wherever it occurs.
  static func isPrivate(_ name: ArraySlice<UInt8>) -> Bool {
    let isOfIPv6 = name.count <= 4 && name.allSatisfy(\.isHexDigit)
    return name.contains(where: \.isLetter) && !isOfIPv6 && !harmless.contains(name.lowercased)
  }

  @inline(__always)
  static func continuesName(_ bytes: ArraySlice<UInt8>, at index: Int) -> Bool {
    let byte = bytes[index]
    if byte.isAlphanumeric || byte == UInt8(ascii: "-") || byte == UInt8(ascii: "_") { return true }
    return byte == UInt8(ascii: ".") && index + 1 < bytes.endIndex
      && bytes[index + 1].isAlphanumeric
  }

  private static func isHost(_ name: Range<Int>, ending: Int, in bytes: ArraySlice<UInt8>) -> Bool {
    let (before, port) = (bytes[..<name.lowerBound], port(bytes[name.upperBound...]))
    let hasDomain = ending > name.lowerBound && bytes[ending].isLetter
    guard hasDomain || port != nil || isIntroduced(before) else { return false }
    guard isPrivate(bytes[name]) else { return false }
    guard hasDomain else { return port.map(\.isOfNacos) != false || isIntroduced(before) }
    let last = bytes[ending..<name.upperBound].lowercased
    if fileEndings.contains(last) { return false }
    if isIntroduced(before) || port?.isOfNacos == true { return true }
    guard port != nil || domains.contains(last) else { return false }
    let isInCapitals = !bytes[name].contains { UInt8(ascii: "a")...UInt8(ascii: "z") ~= $0 }
    let isClass = !isInCapitals && !last.elementsEqual(bytes[ending..<name.upperBound])
    return !isClass && !packages.contains(bytes[name].prefix { $0 != UInt8(ascii: ".") }.lowercased)
  }

  private static func isIntroduced(_ before: ArraySlice<UInt8>) -> Bool {
    introductions.contains { before.last == $0.last && before.suffix($0.count).elementsEqual($0) }
  }

  /// Parses the `:8848`, `%3A8848` or `#8080` at the start of `text`.
  ///
  /// `isOfNacos` is true for a port near one of Nacos, and for that in the key of an instance, which a `#` follows.
  private static func port(_ text: ArraySlice<UInt8>) -> (number: Int, isOfNacos: Bool)? {
    let isEscaped = text.first == UInt8(ascii: "%") && text.starts(with: "%3A".utf8)
    guard isEscaped || text.first == UInt8(ascii: ":") || text.first == UInt8(ascii: "#") else {
      return nil
    }
    let digits = text.dropFirst(isEscaped ? 3 : 1).prefix(while: \.isDigit)
    guard 2...5 ~= digits.count else { return nil }
    let number = digits.number(0, digits.count)
    let isNear = [7848, 8848, 9848].contains { abs($0 - number) <= 10 }
    return (number, isNear || text[digits.endIndex...].first == UInt8(ascii: "#"))
  }
}
