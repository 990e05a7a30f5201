import Primitives

/// Parses the cluster member lists that Nacos logs.
///
///     10.0.0.1:8848, 10.0.0.2:8848                                         DistroMapper, except 1.2; cluster.conf
///     {"adWeight":0,…,"key":"10.0.0.1:8848",…}, {…}                        DistroMapper, 1.2
///     Member{ip='10.0.0.1', port=8848, state=UP, extendInfo={…}}, …        ServerMemberManager, 1.3 and later
package enum MemberList {
  /// Returns the members as `host:port`, sorted as strings like `DistroMapper` does; a missing port is not added.
  package static func addresses(_ text: String) -> [String] {
    if text.utf8.contains(where: { $0 == UInt8(ascii: "{") || $0 == UInt8(ascii: "\"") }) {
      // The JSON format, and the format of 1.3.0.
      let keys = pieces(of: text, after: "\"key\":\"")
      if !keys.isEmpty { return keys.map { String($0.prefix { $0 != "\"" }) }.sorted() }
      let objects = pieces(of: text, after: "Member{address='")
      if !objects.isEmpty { return objects.map { String($0.prefix { $0 != "'" }) }.sorted() }
      let members = pieces(of: text, after: "Member{ip='")
      if !members.isEmpty { return members.map(address).sorted() }
    }
    return text.utf8.split { ", []".utf8.contains($0) }.map { String(Substring($0)) }.sorted()
  }

  /// Returns the text from each occurrence of `mark` to the next, without the marks.
  private static func pieces(of text: String, after mark: StaticString) -> [Substring] {
    let bytes = Array(text.utf8)
    var pieces: [Substring] = []
    var next = ByteSearch.find(mark, in: bytes.span)
    while let found = next {
      let start = found + mark.utf8CodeUnitCount
      next = ByteSearch.find(mark, in: bytes.span, from: start)
      pieces.append(Substring(decoding: bytes[start..<(next ?? bytes.count)], as: UTF8.self))
    }
    return pieces
  }

  /// Extracts `host:port` from a fragment such as `10.0.0.1', port=8848, state=UP, …`.
  private static func address(_ member: Substring) -> String {
    let host = member.prefix { $0 != "'" }
    let port = member.dropFirst(host.count).drop { !$0.isNumber }.prefix { $0.isNumber }
    return "\(host):\(port)"
  }

  /// Whether Nacos can read an entry of `cluster.conf`: `host`, `host:port` or `[v6]:port`.
  ///
  /// Source: `InternetAddressUtil.splitIPPortStr`, `MemberUtil.singleParse`.
  package static func isReadable(_ entry: String) -> Bool {
    if entry.hasPrefix("[") { return entry.contains("]") }
    let parts = entry.split(separator: ":", omittingEmptySubsequences: false)
    guard let host = parts.first, !host.isEmpty, parts.count < 3,
      parts.count == 1 || UInt16(parts[1]) != nil
    else { return false }
    guard host.allSatisfy({ $0.isNumber || $0 == "." }) else {
      return host.utf8.allSatisfy { $0 > 32 && $0 < 128 }
    }
    let numbers = host.split(separator: ".", omittingEmptySubsequences: false)
    return numbers.count == 4 && numbers.allSatisfy { UInt8($0) != nil }
  }

  /// Returns an address as `host:port` for a URL, or nil if it is invalid, so that log text cannot inject into a
  /// suggested command.
  ///
  /// A host consists of letters, digits, `-`, `_` and dots, or is a bracketed IPv6 address. The default port is 8848.
  package static func urlHost(_ address: String) -> String? {
    let isIPv6 = address.hasPrefix("[")
    if isIPv6, !address.contains("]") { return nil }
    let host = address.dropFirst(isIPv6 ? 1 : 0).prefix { $0 != (isIPv6 ? "]" : ":") }
    let port = address.dropFirst(host.count + (isIPv6 ? 2 : 0))
    let isHost = host.utf8.allSatisfy { byte in
      isIPv6 ? byte.isHexDigit || ".:".utf8.contains(byte) : byte.isKeyCharacter
    }
    guard isHost, !host.isEmpty else { return nil }
    if port.isEmpty { return "\(address):8848" }
    return port.first == ":" && UInt16(port.dropFirst()) != nil ? address : nil
  }
}
