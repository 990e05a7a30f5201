import Primitives

/// Resolves raw names in a log to ids; a name seen before costs one lookup and no allocation.
struct NameCache {
  /// The service, instance and settings that an HTTP query string names, as ids and flags.
  struct InstanceRequestParameters {
    var service = ServiceID.none
    var instance = InstanceID.none
    /// The cluster named in the query or its heartbeat JSON, or `none`.
    var cluster = NameID.none
    /// The flags derived from the query alone: forwarded, enabled, disabled, persistent and bodyHidden.
    var flags: EventFlags = []
    /// Whether the query contains `heartBeat=true`.
    var isBeat = false
    var weight: InstanceWeight?
  }

  private var scratch: [UInt8] = []
  /// The last cluster name as logged; without this cache, analysing a busy cluster took 3 % longer.
  private var lastSpelling: [UInt8] = []
  private var lastCluster = NameID.none

  /// Returns the id of the service named by ranges of `buffer`; a missing part counts as empty.
  mutating func service(
    namespace: ByteRange, group: ByteRange, name: ByteRange, isEscaped: Bool = false,
    in buffer: Span<UInt8>, names: SymbolTable
  ) -> ServiceID {
    let parts = ServiceIDCache.NameRanges(
      namespace: namespace, group: group, name: name, isEscaped: isEscaped)
    let hash = ServiceIDCache.hash(parts, in: buffer)
    return hash == 0 ? .none : service(parts, hash: hash, in: buffer, names: names)
  }

  /// Returns the id of a service, given its precomputed, non-zero `ServiceIDCache.hash`.
  mutating func service(
    _ parts: ServiceIDCache.NameRanges, hash: UInt64, in buffer: Span<UInt8>, names: SymbolTable
  ) -> ServiceID {
    let known = names.serviceIDCache.find(hash)
    if !known.isNone { return known }
    let id = names.service(
      namespace: Self.text(parts.namespace, isEscaped: parts.isEscaped, in: buffer),
      group: Self.text(parts.group, isEscaped: parts.isEscaped, in: buffer),
      name: Self.text(parts.name, isEscaped: parts.isEscaped, in: buffer))
    if !id.isNone { names.serviceIDCache.add(hash, id) }
    return id
  }

  /// Returns the id of the address formed by separate IP and port ranges.
  mutating func address(
    ip: ByteRange, port: ByteRange, isEscaped: Bool = false, in buffer: Span<UInt8>,
    names: SymbolTable
  ) -> AddressID {
    guard ip.exists, !ip.isEmpty, port.exists, !port.isEmpty else { return .none }
    let host = buffer.extracting(Int(ip.start)..<Int(ip.end))
    if ip.count + port.count < NameCache.longestAddress,
      !isEscaped || !PercentDecoding.isEncoded(host)
    {
      return NameCache.address(
        host, buffer.extracting(Int(port.start)..<Int(port.end)), names: names)
    }
    scratch.removeAll(keepingCapacity: true)
    if isEscaped {
      PercentDecoding.decode(host, into: &scratch)
    } else {
      append(ip, buffer)
    }
    scratch.append(UInt8(ascii: ":"))
    append(port, buffer)
    return names.address(scratch.span)
  }

  /// The maximum length in bytes of an `ip:port` that is assembled on the stack.
  private static let longestAddress = 64

  private static func address(_ host: Span<UInt8>, _ port: Span<UInt8>, names: SymbolTable)
    -> AddressID
  {
    unsafe withUnsafeTemporaryAllocation(of: UInt8.self, capacity: longestAddress) { storage in
      unsafe storage[host.count] = UInt8(ascii: ":")
      unsafe host.withUnsafeBytes {
        unsafe UnsafeMutableRawBufferPointer(storage).copyMemory(from: $0)
      }
      unsafe port.withUnsafeBytes {
        unsafe UnsafeMutableRawBufferPointer(
          rebasing: UnsafeMutableRawBufferPointer(storage)[(host.count + 1)...]
        )
        .copyMemory(from: $0)
      }
      let all = unsafe UnsafeBufferPointer(rebasing: storage[..<(host.count + 1 + port.count)])
      return unsafe names.address(Span(_unsafeElements: all))
    }
  }

  /// Interns a percent-encoded cluster name, caching the last one because it rarely changes.
  mutating func cluster(_ range: ByteRange, in buffer: Span<UInt8>, names: SymbolTable) -> NameID {
    guard range.exists, !range.isEmpty else { return .none }
    let bytes = buffer.extracting(Int(range.start)..<Int(range.end))
    if isLastCluster(bytes) { return lastCluster }
    var text: [UInt8] = []
    PercentDecoding.decode(bytes, into: &text)
    lastSpelling.removeAll(keepingCapacity: true)
    for i in bytes.indices { lastSpelling.append(bytes[i]) }
    lastCluster = names.name(text.span)
    return lastCluster
  }

  private func isLastCluster(_ bytes: Span<UInt8>) -> Bool {
    guard bytes.count == lastSpelling.count else { return false }
    for i in bytes.indices where bytes[i] != lastSpelling[i] { return false }
    return true
  }

  /// Returns the id of the address formed by an IP range and a port number.
  mutating func address(
    ip: ByteRange, port: Int64, in buffer: Span<UInt8>, names: SymbolTable
  ) -> AddressID {
    guard ip.exists, !ip.isEmpty, port >= 0, port < 100_000 else { return .none }
    scratch.removeAll(keepingCapacity: true)
    append(ip, buffer)
    scratch.append(UInt8(ascii: ":"))
    var divisor: Int64 = 10_000
    while divisor > 1, port < divisor { divisor /= 10 }
    while divisor > 0 {
      scratch.append(UInt8(ascii: "0") + UInt8(truncatingIfNeeded: port / divisor % 10))
      divisor /= 10
    }
    return names.address(scratch.span)
  }

  private mutating func append(_ range: ByteRange, _ buffer: Span<UInt8>) {
    guard range.exists else { return }
    unsafe buffer.withUnsafeBufferPointer {
      unsafe scratch.append(contentsOf: $0[Int(range.start)..<Int(range.end)])
    }
  }

  /// The text of a range, percent-decoded if `isEscaped`; empty for a missing range.
  static func text(_ range: ByteRange, isEscaped: Bool, in buffer: Span<UInt8>) -> String {
    guard range.exists else { return "" }
    var bytes: [UInt8] = []
    let span = buffer.extracting(Int(range.start)..<Int(range.end))
    if isEscaped {
      PercentDecoding.decode(span, into: &bytes)
    } else {
      for i in span.indices { bytes.append(span[i]) }
    }
    return String(decoding: bytes, as: UTF8.self)
  }
}
