import Glibc
import Primitives

/// Finds IPv4 and IPv6 addresses inside any text, percent-encoded colons and host names made of an address included.
///
///     1795386359291_10.77.0.102_36079   ip=10.0.1.21%3A8080   [fe80::1]:8848   %2010.0.0.1   ip-10-0-1-21.ec2.internal
///                   └─────────┘            └───────┘           └─────┘            └──────┘   └──────────┘
enum AddressScanner {
  /// An IPv6 address as a number; an IPv4 one as the IPv4-mapped IPv6 address (RFC 4291 §2.5.5.2).
  struct Address: Hashable, Sendable {
    var number: UInt128

    init(number: UInt128) { self.number = number }
    init(dotted: UInt32) { number = 0xFFFF << 32 | UInt128(dotted) }

    /// The 32-bit value of an IPv4 address; nil for IPv6.
    var dotted: UInt32? { number >> 32 == 0xFFFF ? UInt32(truncatingIfNeeded: number) : nil }
    /// True for loopback and unspecified addresses, which identify no host.
    var isLoopbackOrUnspecified: Bool { dotted.map { $0 == 0 || $0 >> 24 == 127 } ?? (number <= 1) }
    /// The address as Java and Nacos print it; IPv6 has all eight groups, without leading zeros.
    var text: String {
      func parts(_ count: Int, _ bits: Int) -> [UInt128] {
        (1...count).map { number >> ((count - $0) * bits) & (1 << bits - 1) }
      }
      return dotted == nil
        ? parts(8, 16).map { String($0, radix: 16) }.joined(separator: ":")
        : parts(4, 8).map { String($0) }.joined(separator: ".")
    }
  }

  /// An address and its byte range in the text.
  struct AddressMatch: Sendable {
    var range: Range<Int>
    var address: Address
  }

  /// The addresses in order; loopback and unspecified ones are left out.
  /// - Complexity: O(`bytes.count`)
  static func addresses(in bytes: [UInt8]) -> [AddressMatch] {
    var found: [AddressMatch] = []
    // Whether `i` follows a letter or digit, and whether it follows a number with an optional dot.
    var followsWord = false
    var followsNumber = false
    var i = 0
    while i < bytes.count {
      let byte = bytes[i]
      if let length = escapeLength(bytes, i) {
        i += length
        followsWord = false
        followsNumber = false
        continue
      }
      let item =
        (followsWord ? nil : colonAddress(bytes, i))
        ?? (followsNumber ? nil : dottedAddress(bytes, i))
      if let item {
        if !item.address.isLoopbackOrUnspecified { found.append(item) }
        i = item.range.upperBound
        followsWord = true
        followsNumber = true
        continue
      }
      followsNumber = byte.isDigit || (followsNumber && byte == UInt8(ascii: "."))
      // `std::b::c` is no address, `at:fe80::1` holds one.
      let endsScope = byte == UInt8(ascii: ":") && i > 0 && bytes[i - 1] == byte
      followsWord = byte.isAlphanumeric || endsScope
      i += 1
    }
    return found
  }

  /// Parses an IPv4 address at `start`: exactly four numbers up to 255, separated by dots or, in names, `-` or `_`.
  private static func dottedAddress(_ bytes: [UInt8], _ start: Int) -> AddressMatch? {
    guard bytes[start].isDigit else { return nil }
    var i = start
    var separator = UInt8(ascii: ".")
    var value: UInt32 = 0
    for part in 0..<4 {
      var number: UInt32 = 0
      let first = i
      while i < bytes.count, bytes[i].isDigit, i - first < 4 {
        number = number * 10 + UInt32(bytes[i] & 15)
        i += 1
      }
      guard i > first, i - first < 4, number < 256 else { return nil }
      value = value << 8 | number
      if part == 0, i < bytes.count, "-_".utf8.contains(bytes[i]) { separator = bytes[i] }
      // Dates and times have leading zeros, addresses have none.
      if separator != UInt8(ascii: "."), bytes[first] == 0x30, i > first + 1 { return nil }
      if part < 3 {
        guard i < bytes.count, bytes[i] == separator else { return nil }
        i += 1
      }
    }
    if i + 1 < bytes.count, bytes[i] == separator, bytes[i + 1].isDigit { return nil }
    let address = Address(dotted: value)
    guard separator != UInt8(ascii: ".") else {
      return AddressMatch(range: start..<i, address: address)
    }
    if start > 1, bytes[start - 1] == separator, bytes[start - 2].isDigit { return nil }
    // `ip-10-0-1-21` becomes `ip-2k7m0qd`, not `ip-ip-2k7m0qd`.
    let isNamed = bytes[..<start].suffix(3).elementsEqual("ip-".utf8)
    return AddressMatch(range: (isNamed ? start - 3 : start)..<i, address: address)
  }

  /// Parses an IPv6 address at `start`, excluding a trailing dot or colon of the sentence.
  private static func colonAddress(_ bytes: [UInt8], _ start: Int) -> AddressMatch? {
    guard bytes[start].isOfIPv6 else { return nil }
    var end = start
    while end < bytes.count, end - start < longestSpelling {
      if bytes[end].isOfIPv6 || bytes[end] == UInt8(ascii: ".") {
        end += 1
      } else if let length = escapeLength(bytes, end),
        bytes[end + length - 2] == UInt8(ascii: "3"),
        bytes[end + length - 1] | 0x20 == UInt8(ascii: "a")
      {
        // A colon as `%3A`.
        end += length
      } else {
        break
      }
    }
    if end < bytes.count, bytes[end].isAlphanumeric { return nil }
    while end > start, bytes[end - 1] == UInt8(ascii: ".") { end -= 1 }
    if let found = parseIPv6(bytes, start..<end) { return found }
    guard end > start, bytes[end - 1] == UInt8(ascii: ":") else { return nil }
    return parseIPv6(bytes, start..<end - 1)
  }

  /// The IPv6 address that exactly these bytes spell (RFC 4291 §2.2); `%3A` counts as a colon.
  private static func parseIPv6(_ bytes: [UInt8], _ range: Range<Int>) -> AddressMatch? {
    var text: [CChar] = []
    var i = range.lowerBound
    while i < range.upperBound {
      let escape = escapeLength(bytes, i)
      text.append(CChar(escape == nil ? bytes[i] : UInt8(ascii: ":")))
      i += escape ?? 1
    }
    var groups = in6_addr()
    guard unsafe inet_pton(AF_INET6, text + [0], &groups) == 1 else { return nil }
    let number = unsafe withUnsafeBytes(of: groups) {
      unsafe $0.reduce(UInt128(0)) { $0 << 8 | UInt128($1) }
    }
    return AddressMatch(range: range, address: Address(number: number))
  }

  /// Length of the percent escape at `i`, encoded once or more often: `%3A`, `%253A`; nil when there is none.
  private static func escapeLength(_ bytes: [UInt8], _ i: Int) -> Int? {
    guard i < bytes.count, bytes[i] == UInt8(ascii: "%") else { return nil }
    var j = i + 1
    while j + 3 < bytes.count, bytes[j] == UInt8(ascii: "2"), bytes[j + 1] == UInt8(ascii: "5"),
      bytes[j + 2].isHexDigit, bytes[j + 3].isHexDigit
    {
      j += 2
    }
    guard j + 1 < bytes.count, bytes[j].isHexDigit, bytes[j + 1].isHexDigit else { return nil }
    return j + 2 - i
  }

  /// The maximum byte length of an IPv6 address: 39 characters, seven of them encoded colons (`%25253A`), plus a
  /// margin.
  private static let longestSpelling = 96
}

extension UInt8 {
  fileprivate var isOfIPv6: Bool { isHexDigit || self == UInt8(ascii: ":") }
}
