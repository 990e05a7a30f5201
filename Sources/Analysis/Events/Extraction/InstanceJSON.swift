import Primitives

/// The fields of an instance logged as JSON (`Instances` in 1.x, `InstancePublishInfo` in 2.x, or a client's `beat`).
///
/// Keys may come in any order; missing keys keep their defaults.
struct InstanceJSON {
  var ip = ByteRange.none
  var port: Int64 = -1
  var cluster = ByteRange.none
  /// The range of the `serviceName` value, which heartbeats include.
  var service = ByteRange.none
  /// The `enabled` value: 1 for true, 0 for false, -1 if absent.
  var enabled = -1
  /// The `healthy` value: 1 for true, 0 for false, -1 if absent.
  var healthy = -1
  var weight = ByteRange.none
  /// The time of the last heartbeat in epoch ms, or 0 if absent.
  var lastBeat: Int64 = 0
}

/// A minimal JSON scanner for instance lists that returns byte ranges without copying or decoding.
///
///     {"instanceList":[{"instanceId":"…","ip":"10.88.0.2","port":8080,…,"metadata":{…}},{…}]}
///                      └─ one `next()` ─────────────────────────────────────────────────┘
///
/// It also reads the Python client's notation: `[Instance(ip='10.88.0.2', port=8080, healthy=True), …]`.
struct InstanceJSONScanner {
  private(set) var at: Int
  private let end: Int
  /// Whether the list's closing `]` was reached; stays false for truncated text.
  private(set) var isComplete = false

  /// Scans from `start` up to `end`.
  init(from start: Int, to end: Int) {
    at = start
    self.end = end
  }

  /// Advances past the `[` of `"instanceList"`; returns false if there is none.
  mutating func openList(in bytes: Span<UInt8>) -> Bool {
    guard
      let key = ByteSearch.find("\"instanceList\"", in: bytes.extracting(0..<end), from: at)
    else { return false }
    at = key + 14
    skipBlanks(bytes)
    guard skipIfPresent(":", bytes) else { return false }
    skipBlanks(bytes)
    return skipIfPresent("[", bytes)
  }

  /// Returns the next instance, or nil at the end of the list or of truncated text.
  mutating func next(in bytes: Span<UInt8>) -> InstanceJSON? {
    skipBlanks(bytes)
    if skipIfPresent("]", bytes) {
      isComplete = true
      return nil
    }
    if skipIfPresent(",", bytes) { skipBlanks(bytes) }
    return object(in: bytes)
  }

  /// Parses the instance at the current position; nil if it is not a complete JSON object.
  mutating func object(in bytes: Span<UInt8>) -> InstanceJSON? {
    var instance = InstanceJSON()
    return read(into: &instance, bytes) ? instance : nil
  }

  /// Parses an array of instances; if the text is truncated, the last one has only the fields before the cut.
  mutating func array(in bytes: Span<UInt8>) -> [InstanceJSON] {
    guard skipIfPresent("[", bytes) else { return [] }
    var instances: [InstanceJSON] = []
    repeat {
      skipBlanks(bytes)
      var instance = InstanceJSON()
      let isWhole = read(into: &instance, bytes)
      if instance.ip.exists { instances.append(instance) }
      guard isWhole else { break }
      skipBlanks(bytes)
    } while skipIfPresent(",", bytes)
    isComplete = skipIfPresent("]", bytes)
    return instances
  }

  /// Reads the fields of the object at the current position, and returns whether it is complete.
  @inline(__always)
  private mutating func read(into instance: inout InstanceJSON, _ bytes: Span<UInt8>) -> Bool {
    guard skipIfPresent("{", bytes) else { return readPython(into: &instance, bytes) }
    skipBlanks(bytes)
    if skipIfPresent("}", bytes) { return true }
    while true {
      skipBlanks(bytes)
      guard let key = string(bytes) else { return false }
      skipBlanks(bytes)
      guard skipIfPresent(":", bytes) else { return false }
      skipBlanks(bytes)
      guard let value = value(bytes), at < end else { return false }
      assign(key, value, to: &instance, bytes)
      skipBlanks(bytes)
      if skipIfPresent("}", bytes) { return true }
      guard skipIfPresent(",", bytes) else { return false }
    }
  }

  @inline(never)
  private mutating func readPython(into instance: inout InstanceJSON, _ bytes: Span<UInt8>) -> Bool
  {
    let opening: StaticString = "Instance("
    guard ByteSearch.hasPrefix(opening, in: bytes.extracting(0..<end), from: at) else {
      return false
    }
    at += opening.utf8CodeUnitCount
    repeat {
      skipBlanks(bytes)
      let start = at
      while at < end, bytes[at].isLetter { at += 1 }
      let key = ByteRange(start, at)
      guard skipIfPresent("=", bytes), let value = value(bytes), at < end else { return false }
      assign(key, value, to: &instance, bytes)
    } while skipIfPresent(",", bytes)
    return skipIfPresent(")", bytes)
  }

  private func assign(
    _ key: ByteRange, _ value: ByteRange, to instance: inout InstanceJSON, _ bytes: Span<UInt8>
  ) {
    let name = bytes.extracting(Int(key.start)..<Int(key.end))
    switch name.count {
    case 2: if ByteSearch.equals(name, "ip") { instance.ip = value }
    case 4:
      if ByteSearch.equals(name, "port") {
        instance.port =
          Digits.decimal(bytes, from: Int(value.start), to: Int(value.end)) ?? -1
      }
    case 6: if ByteSearch.equals(name, "weight") { instance.weight = value }
    case 7:
      if ByteSearch.equals(name, "enabled") {
        instance.enabled = QueryFields.parseBoolean(value, in: bytes)
      } else if ByteSearch.equals(name, "healthy") {
        instance.healthy = QueryFields.parseBoolean(value, in: bytes)
      } else if ByteSearch.equals(name, "cluster") {
        instance.cluster = value
      }
    case 8, 17:
      if ByteSearch.equals(name, "lastBeat") || ByteSearch.equals(name, "lastHeartBeatTime") {
        instance.lastBeat =
          Digits.decimal(bytes, from: Int(value.start), to: Int(value.end)) ?? 0
      }
    case 11:
      if ByteSearch.equals(name, "clusterName") {
        instance.cluster = value
      } else if ByteSearch.equals(name, "serviceName") {
        instance.service = value
      }
    default: break
    }
  }

  private mutating func skipBlanks(_ bytes: Span<UInt8>) {
    while at < end, bytes[at] <= 32 { at &+= 1 }
  }

  private mutating func skipIfPresent(_ character: Unicode.Scalar, _ bytes: Span<UInt8>) -> Bool {
    guard at < end, bytes[at] == UInt8(ascii: character) else { return false }
    at &+= 1
    return true
  }

  /// Consumes a string in double or single quotes and returns the range between its quotes.
  private mutating func string(_ bytes: Span<UInt8>) -> ByteRange? {
    guard at < end, bytes[at] == UInt8(ascii: "\"") || bytes[at] == UInt8(ascii: "'") else {
      return nil
    }
    let (start, after) = (at, JSONScanner.stringEnd(in: bytes, at: at, limit: end))
    at = after ?? end
    return after.map { ByteRange(start &+ 1, $0 &- 1) }
  }

  /// Consumes a JSON value, including nested objects and arrays, and returns its range (without quotes for a string).
  private mutating func value(_ bytes: Span<UInt8>) -> ByteRange? {
    guard at < end else { return nil }
    let start = at
    switch bytes[at] {
    case UInt8(ascii: "\""), UInt8(ascii: "'"): return string(bytes)
    case UInt8(ascii: "{"), UInt8(ascii: "["):
      let after = try? JSONScanner.valueEnd(in: bytes, at: at, limit: end, .python)
      at = after ?? end
      return after.map { ByteRange(start, $0) }
    default:
      while at < end, bytes[at] != UInt8(ascii: ","), bytes[at] != UInt8(ascii: "}"),
        bytes[at] != UInt8(ascii: "]"), bytes[at] != UInt8(ascii: ")"), bytes[at] > 32
      {
        at &+= 1
      }
      return at > start ? ByteRange(start, at) : nil
    }
  }
}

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
      switch byte {
      case 0x30...0x39, 0x41...0x46, 0x61...0x66, UInt8(ascii: "."): true
      case UInt8(ascii: ":"): isIPv6
      case 0x47...0x5A, 0x67...0x7A, UInt8(ascii: "-"), UInt8(ascii: "_"): !isIPv6
      default: false
      }
    }
    guard isHost, !host.isEmpty else { return nil }
    if port.isEmpty { return "\(address):8848" }
    return port.first == ":" && UInt16(port.dropFirst()) != nil ? address : nil
  }
}
