package import Primitives

/// The instance-related parameters of an HTTP query, as ranges that are still percent-encoded.
///
///     app=unknown&serviceName=DEFAULT_GROUP%40%40orders&namespaceId=public&port=8080&&?encoding=UTF-8&nofix=1
///     └ skipped ┘ └ name ───┘ └ value ───────────────┘                              ↑ an empty segment, then one with a second `?`
///
/// Malformed segments are skipped. If a name repeats, the first value wins.
package struct QueryFields: Sendable, Equatable {
  package var ip = ByteRange.none
  package var port = ByteRange.none
  /// The `serviceName` parameter (`dom` in old clients), either a bare name or `group@@name`.
  package var service = ByteRange.none
  /// The `groupName` parameter.
  package var group = ByteRange.none
  /// The `namespaceId` parameter; empty means `public`.
  package var namespace = ByteRange.none
  /// The `clusterName` or `cluster` parameter.
  package var cluster = ByteRange.none
  /// The `enabled` parameter, which takes precedence over `enable`.
  package var enabled = ByteRange.none
  package var enable = ByteRange.none
  package var ephemeral = ByteRange.none
  package var weight = ByteRange.none
  /// The `heartBeat` parameter, which marks a v3 registration as a heartbeat.
  package var heartBeat = ByteRange.none
  /// The `beat` parameter, which holds the JSON of a full heartbeat.
  package var beat = ByteRange.none
  /// The `source` parameter of a checksum request: the sender's `ip:port`.
  package var source = ByteRange.none
  /// Whether the query contains `nofix=1`, which only Nacos servers send.
  package var isServer = false

  package init() {}

  /// Parses the query string at the range `query` of `buffer`.
  /// - Complexity: O(`query.count`)
  package init(_ query: ByteRange, in buffer: Span<UInt8>) {
    guard query.exists else { return }
    unsafe buffer.withUnsafeBytes { raw in
      guard let base = raw.baseAddress, Int(query.end) <= raw.count else { return }
      unsafe scan(base, from: Int(query.start), to: Int(query.end), limit: raw.count)
    }
  }

  private mutating func scan(_ base: UnsafeRawPointer, from: Int, to: Int, limit: Int) {
    var at = unsafe QueryFields.skipQuestionMark(base, from, to)
    // The first `=` of the segment that starts at `at`, or -1 until one is found.
    var equals = -1
    var block = from
    while block < to {
      var marks = unsafe ByteSearch.marks(
        UInt8(ascii: "="), or: UInt8(ascii: "&"), in: base, at: block,
        limit: min(limit, block &+ 64))
      while marks != 0 {
        let hit = block &+ marks.trailingZeroBitCount
        marks &= marks &- 1
        if hit >= to { break }
        if unsafe base.load(fromByteOffset: hit, as: UInt8.self) == UInt8(ascii: "=") {
          if equals < 0 { equals = hit }
          continue
        }
        if equals > at { unsafe storeParameter(base, at, equals, end: hit, limit: limit) }
        at = unsafe QueryFields.skipQuestionMark(base, hit &+ 1, to)
        equals = -1
      }
      block &+= 64
    }
    if equals > at { unsafe storeParameter(base, at, equals, end: to, limit: limit) }
  }

  /// Returns the start of a query segment after skipping one leading `?`.
  @inline(__always)
  private static func skipQuestionMark(_ base: UnsafeRawPointer, _ at: Int, _ to: Int) -> Int {
    let isMark =
      unsafe at < to && base.load(fromByteOffset: at, as: UInt8.self) == UInt8(ascii: "?")
    return isMark ? at &+ 1 : at
  }

  @inline(__always)
  private mutating func storeParameter(
    _ base: UnsafeRawPointer, _ name: Int, _ equals: Int, end: Int, limit: Int
  ) {
    guard equals &- name <= 11 else { return }
    let value = ByteRange(equals &+ 1, end)
    if name &+ 11 <= limit {
      unsafe storeParameter(base + name, count: equals &- name, base, value: value)
    } else {
      unsafe storeParameter(near: base, name: name, equals: equals, value: value)
    }
  }

  /// Stores a parameter via a padded copy of its name, which is too close to the buffer's end to read eleven bytes.
  private mutating func storeParameter(
    near base: UnsafeRawPointer, name: Int, equals: Int, value: ByteRange
  ) {
    var copy: (UInt64, UInt64) = (0, 0)
    unsafe withUnsafeMutableBytes(of: &copy) { storage in
      unsafe storage.copyMemory(
        from: UnsafeRawBufferPointer(start: base + name, count: equals &- name))
    }
    unsafe withUnsafeBytes(of: copy) { storage in
      guard let start = storage.baseAddress else { return }
      unsafe storeParameter(start, count: equals &- name, base, value: value)
    }
  }

  /// Stores a parameter's value in the field for its name, if there is one.
  ///
  /// The name has `count` bytes, at most eleven, and eleven must be readable. Names are compared as little-endian
  /// integers, eight bytes at a time.
  ///
  /// Not inlined, or every field would get an extra stack slot.
  @inline(never)
  private mutating func storeParameter(
    _ name: UnsafeRawPointer, count: Int, _ base: UnsafeRawPointer, value: ByteRange
  ) {
    let word = unsafe UInt64(littleEndian: name.loadUnaligned(as: UInt64.self))
    let last = unsafe UInt64(littleEndian: name.loadUnaligned(fromByteOffset: 3, as: UInt64.self))
    switch count {
    // ip
    case 2: if word & 0xFFFF == 0x7069 { Self.set(&ip, value) }
    // dom
    case 3: if word & 0xFF_FFFF == 0x6D_6F64 { Self.set(&service, value) }
    case 4:
      switch word & 0xFFFF_FFFF {
      // port
      case 0x7472_6F70: Self.set(&port, value)
      // beat
      case 0x7461_6562: Self.set(&beat, value)
      default: break
      }
    case 5:
      if word & 0xFF_FFFF_FFFF == 0x78_6966_6F6E {  // nofix
        isServer =
          unsafe value.count == 1
          && base.load(fromByteOffset: Int(value.start), as: UInt8.self) == UInt8(ascii: "1")
      }
    case 6:
      switch word & 0xFFFF_FFFF_FFFF {
      // enable
      case 0x656C_6261_6E65: Self.set(&enable, value)
      // source
      case 0x6563_7275_6F73: Self.set(&source, value)
      // weight
      case 0x7468_6769_6577: Self.set(&weight, value)
      default: break
      }
    case 7:
      switch word & 0xFF_FFFF_FFFF_FFFF {
      // enabled
      case 0x64_656C_6261_6E65: Self.set(&enabled, value)
      // cluster
      case 0x72_6574_7375_6C63: Self.set(&cluster, value)
      default: break
      }
    case 9:
      let ninth = unsafe name.load(fromByteOffset: 8, as: UInt8.self)
      switch word {
      // groupName
      case 0x6D61_4E70_756F_7267: if ninth == UInt8(ascii: "e") { Self.set(&group, value) }
      // ephemeral
      case 0x6172_656D_6568_7065: if ninth == UInt8(ascii: "l") { Self.set(&ephemeral, value) }
      // heartBeat
      case 0x6165_4274_7261_6568: if ninth == UInt8(ascii: "t") { Self.set(&heartBeat, value) }
      default: break
      }
    case 11:
      switch (word, last) {
      // serviceName
      case (0x4E65_6369_7672_6573, 0x656D_614E_6563_6976): Self.set(&service, value)
      // namespaceId
      case (0x6361_7073_656D_616E, 0x6449_6563_6170_7365): Self.set(&namespace, value)
      // clusterName
      case (0x4E72_6574_7375_6C63, 0x656D_614E_7265_7473): Self.set(&cluster, value)
      default: break
      }
    default: break
    }
  }

  /// Sets a field unless an earlier parameter has already set it.
  @inline(__always)
  private static func set(_ field: inout ByteRange, _ value: ByteRange) {
    if !field.exists { field = value }
  }

  /// Parses a Boolean value, ignoring case: 1 for true, 0 for false, -1 if absent or invalid.
  ///
  /// `yes`, `on`, `no`, `off`, `0` and their like are read as Nacos does (`ConvertUtils`).
  package static func parseBoolean(_ value: ByteRange, in buffer: Span<UInt8>) -> Int {
    guard value.exists else { return -1 }
    let bytes = buffer.extracting(Int(value.start)..<Int(value.end))
    if bytes.count == 4, bytes[0] | 32 == UInt8(ascii: "t"), bytes[1] | 32 == UInt8(ascii: "r"),
      bytes[2] | 32 == UInt8(ascii: "u"), bytes[3] | 32 == UInt8(ascii: "e")
    {
      return 1
    }
    if bytes.count == 5, bytes[0] | 32 == UInt8(ascii: "f"), bytes[1] | 32 == UInt8(ascii: "a"),
      bytes[2] | 32 == UInt8(ascii: "l"), bytes[3] | 32 == UInt8(ascii: "s"),
      bytes[4] | 32 == UInt8(ascii: "e")
    {
      return 0
    }
    return bytes.isEmpty || bytes.count > 3 ? -1 : parseShortBoolean(bytes)
  }

  /// Parses a short Boolean such as `on` or `no`.
  ///
  /// Not inlined, because these forms are rare.
  @inline(never)
  private static func parseShortBoolean(_ bytes: Span<UInt8>) -> Int {
    var word: UInt32 = 0
    for i in bytes.indices { word = word << 8 | UInt32(bytes[i] | 32) }
    return switch word {
    // y, t, on, yes
    case 0x79, 0x74, 0x6F6E, 0x79_6573: 1
    // n, f, 0, no, off
    case 0x6E, 0x66, 0x30, 0x6E6F, 0x6F_6666: 0
    default: -1
    }
  }
}
