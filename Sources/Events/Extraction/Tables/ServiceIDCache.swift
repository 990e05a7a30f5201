import Primitives

/// A cache from a service's raw namespace, group and name to its id, looked up without copying.
///
/// The text itself is not stored; its hash (`PackedBytes.secretHash`) identifies it.
/// Without this cache, analysing a busy cluster took 65 % longer.
struct ServiceIDCache: Sendable {
  /// The buffer ranges of a service's namespace, group and name; a missing part counts as empty.
  struct NameRanges: BitwiseCopyable, Sendable {
    var namespace: ByteRange
    var group: ByteRange
    var name: ByteRange
    /// Whether the parts are percent-encoded, in which case the same bytes can mean a different name.
    var isEscaped: Bool

    /// One range that spans namespace, group and name, so that they can be hashed at once.
    ///
    /// Nil unless the three are close together and in that order.
    ///
    /// Servers log them that way: `Service{namespace='…', group='…', name='…'`.
    fileprivate var whole: ByteRange? {
      guard namespace.start >= 0, group.start &- namespace.end < 32, group.start >= namespace.end,
        name.start &- group.end < 32, name.start >= group.end, !isEscaped
      else { return nil }
      return ByteRange(Int(namespace.start), Int(name.end))
    }

    /// Whether all three ranges lie within a buffer of `count` bytes.
    fileprivate func fit(_ count: Int) -> Bool {
      Int(namespace.end) <= count && Int(group.end) <= count && Int(name.end) <= count
    }
  }

  /// The size above which the cache is cleared, so that hostile input cannot grow it without bound.
  private static let maxCount = 1 << 18

  private var services = IDHashTable()

  /// Returns the cache key for a service, or 0 if its name is empty or a range is out of bounds.
  /// - Complexity: O(bytes of the parts)
  static func hash(_ parts: NameRanges, in buffer: Span<UInt8>) -> UInt64 {
    guard parts.fit(buffer.count), parts.name.exists, !parts.name.isEmpty else { return 0 }
    return unsafe buffer.withUnsafeBytes { raw in
      guard let base = raw.baseAddress else { return 0 }
      return unsafe max(1, hash(parts, parts.whole, base))
    }
  }

  @inline(__always)
  private static func hash(
    _ parts: NameRanges, _ whole: ByteRange?, _ base: UnsafeRawPointer
  ) -> UInt64 {
    if let whole {
      let text = unsafe PackedBytes.secretHash(base + Int(whole.start), count: whole.count)
      // Mix in the boundaries, because a part may itself contain the separator text (under 32 bytes).
      let between =
        (parts.group.start &- parts.namespace.end) &<< 5 | (parts.name.start &- parts.group.end)
      let counts = parts.namespace.count &<< 37 ^ parts.group.count &<< 10
      // The top bit distinguishes this key from those of separately hashed parts.
      return PackedBytes.mix(text, UInt64(truncatingIfNeeded: counts ^ Int(between)) | 1 << 63)
    }
    let name = unsafe hash(parts.name, base)
    let namespace = unsafe hash(parts.namespace, base)
    let group = unsafe hash(parts.group, base)
    let rest = namespace &* 3 &+ group &+ (parts.isEscaped ? 1 : 0)
    return PackedBytes.mix(name, rest & ~(1 << 63))
  }

  /// Hashes one part of a service name; returns 0 for a missing part without reading its offset.
  @inline(__always)
  private static func hash(_ part: ByteRange, _ base: UnsafeRawPointer) -> UInt64 {
    part.isEmpty ? 0 : unsafe PackedBytes.secretHash(base + Int(part.start), count: part.count)
  }

  /// Prefetches the memory that `find` will read for this hash.
  @inline(__always)
  mutating func prefetch(_ hash: UInt64) { services.prefetch(hash) }

  /// Returns the cached service for a hash, or `none` on a miss.
  @inline(__always)
  func find(_ hash: UInt64) -> ServiceID { ServiceID(services.find(hash)) }

  /// Caches a service after `find` missed its hash.
  mutating func add(_ hash: UInt64, _ service: ServiceID) {
    if services.count > ServiceIDCache.maxCount { services = IDHashTable() }
    services.set(hash, service.rawValue)
  }
}
