import Primitives

/// A minimal JSON scanner for instance lists that returns byte ranges without copying or decoding.
///
///     {"instanceList":[{"instanceId":"…","ip":"10.88.0.2","port":8080,…,"metadata":{…}},{…}]}
///                      └─ one `next()` ─────────────────────────────────────────────────┘
///
/// It also reads the Python client's notation: `[Instance(ip='10.88.0.2', port=8080, healthy=True), …]`.
struct InstanceJSONScanner {
  private var json: JSONScanner
  /// Whether the list's closing `]` was reached; stays false for truncated text.
  private(set) var isComplete = false

  /// Scans from `start` up to `end`.
  init(from start: Int, to end: Int) {
    json = JSONScanner(from: start, to: end, .python)
  }

  /// Advances past the `[` of `"instanceList"`; returns false if there is none.
  mutating func openList(in bytes: Span<UInt8>) -> Bool {
    let text = bytes.extracting(0..<json.end)
    guard let key = ByteSearch.find("\"instanceList\"", in: text, from: json.at) else {
      return false
    }
    json.at = key + 14
    return json.skip(":", in: bytes) && json.skip("[", in: bytes)
  }

  /// Returns the next instance, or nil at the end of the list or of truncated text.
  mutating func next(in bytes: Span<UInt8>) -> InstanceJSON? {
    if json.skip("]", in: bytes) {
      isComplete = true
      return nil
    }
    _ = json.skip(",", in: bytes)
    return object(in: bytes)
  }

  /// Parses the instance at the current position; nil if it is not a complete JSON object.
  mutating func object(in bytes: Span<UInt8>) -> InstanceJSON? {
    var instance = InstanceJSON()
    return read(into: &instance, bytes) ? instance : nil
  }

  /// Parses an array of instances; if the text is truncated, the last one has only the fields before the cut.
  mutating func array(in bytes: Span<UInt8>) -> [InstanceJSON] {
    guard json.skip("[", in: bytes) else { return [] }
    var instances: [InstanceJSON] = []
    repeat {
      var instance = InstanceJSON()
      let isWhole = read(into: &instance, bytes)
      if instance.ip.exists { instances.append(instance) }
      guard isWhole else { break }
    } while json.skip(",", in: bytes)
    isComplete = json.skip("]", in: bytes)
    return instances
  }

  /// Reads the fields of the object at the current position, and returns whether it is complete.
  @inline(__always)
  private mutating func read(into instance: inout InstanceJSON, _ bytes: Span<UInt8>) -> Bool {
    guard json.peek(in: bytes) == UInt8(ascii: "{") else {
      return readPython(into: &instance, bytes)
    }
    do {
      try json.members(in: bytes) { Self.assign($0, $1, to: &instance, bytes) }
      return true
    } catch {
      return false
    }
  }

  @inline(never)
  private mutating func readPython(into instance: inout InstanceJSON, _ bytes: Span<UInt8>) -> Bool
  {
    let opening: StaticString = "Instance("
    guard ByteSearch.hasPrefix(opening, in: bytes.extracting(0..<json.end), from: json.at) else {
      return false
    }
    json.at += opening.utf8CodeUnitCount
    repeat {
      guard json.peek(in: bytes) != nil else { return false }
      let start = json.at
      while json.at < json.end, bytes[json.at].isLetter { json.at += 1 }
      let key = start..<json.at
      guard json.skip("=", in: bytes), let value = try? json.value(in: bytes), json.at < json.end
      else { return false }
      Self.assign(key, value, to: &instance, bytes)
    } while json.skip(",", in: bytes)
    return json.skip(")", in: bytes)
  }

  /// Stores the value of a known field, without its quotes.
  private static func assign(
    _ key: Range<Int>, _ token: Range<Int>, to instance: inout InstanceJSON, _ bytes: Span<UInt8>
  ) {
    let first = bytes[token.lowerBound]
    let quoteWidth = first == UInt8(ascii: "\"") || first == UInt8(ascii: "'") ? 1 : 0
    let value = ByteRange(token.lowerBound + quoteWidth, token.upperBound - quoteWidth)
    let name = bytes.extracting(key)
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
}
