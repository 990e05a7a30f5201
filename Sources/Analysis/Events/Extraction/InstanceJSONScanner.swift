import Primitives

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
