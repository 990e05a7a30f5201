import Primitives

/// A cache of recently parsed request prefixes (method and path), of which an access log has only a few.
///
///     "PUT /nacos/v1/ns/instance/beat?ip=10.0.1.21&… HTTP/1.1"
///      └─ head: method, path, `?` ───┘
///
/// A cached prefix needs no parsing, and the caller can store a classification per slot. For a request without a query,
/// the prefix ends with the space after the path.
/// Without this cache, analysing a busy cluster took 11 % longer.
public struct RequestPrefixCache: Sendable {
  @usableFromInline
  struct CachedPrefix: Sendable {
    /// The prefix length in bytes, or 0 if the slot is empty.
    var count: Int32 = 0
    var methodCount: Int32 = 0
    var hasQuery = false
    @usableFromInline var isClassified = false
  }

  /// The minimum length of a cacheable request, since its slot is computed from two 8-byte words.
  static let shortest = 16
  /// The maximum length of a cached prefix, in bytes.
  static let longest = 96
  package static let slotCount = 32

  @usableFromInline var heads = ContiguousArray(
    repeating: CachedPrefix(), count: RequestPrefixCache.slotCount)
  private var texts = CacheKeyStorage(
    slots: RequestPrefixCache.slotCount, longest: RequestPrefixCache.longest)

  /// Creates an empty cache.
  public init() {}

  /// Whether the caller has classified the prefix in a slot; false for a negative slot.
  @inlinable @inline(__always)
  public func isClassified(_ head: Int) -> Bool { head >= 0 && heads[head].isClassified }

  /// Marks the prefix in a slot as classified by the caller.
  package mutating func markClassified(_ head: Int) {
    if head >= 0 { heads[head].isClassified = true }
  }

  /// Returns the cache slot for a request of `count` bytes, which must be at least `shortest`.
  ///
  /// Hashes the words at offsets 0 and 22, which hold the method and the distinguishing part of Nacos paths.
  @inline(__always)
  static func slot(_ at: UnsafeRawPointer, _ count: Int) -> Int {
    let first = unsafe PackedBytes.whole(at, at: 0)
    let second = unsafe PackedBytes.whole(at, at: min(22, count &- 8))
    return Int(truncatingIfNeeded: PackedBytes.mix(first, second))
      & (RequestPrefixCache.slotCount &- 1)
  }

  /// Returns the prefix cached in a slot if the request at `at` starts with it, otherwise nil.
  ///
  /// `count` covers the method, path and query. Mutating, because a borrowing method would retain and release both
  /// arrays for every line.
  @inline(__always)
  mutating func find(
    _ place: Int, _ at: UnsafeRawPointer, _ count: Int
  ) -> (methodCount: Int, count: Int, hasQuery: Bool)? {
    let head = heads[place]
    let own = Int(head.count)
    // Without a query, the prefix includes the space after the target.
    guard own != 0, head.hasQuery ? own <= count : own == count &+ 1,
      unsafe texts.matches(place, at, own)
    else { return nil }
    return (Int(head.methodCount), own, head.hasQuery)
  }

  /// Stores a prefix in a slot and clears the slot's classification.
  mutating func store(_ place: Int, _ at: UnsafeRawPointer, _ count: Int, methodCount: Int) {
    unsafe texts.store(place, at, count)
    let last = unsafe at.load(fromByteOffset: count &- 1, as: UInt8.self)
    heads[place] = CachedPrefix(
      count: Int32(count), methodCount: Int32(methodCount), hasQuery: last == UInt8(ascii: "?"))
  }
}

/// A cache of recently parsed access line suffixes (user agent and sender), of which a log has only a few.
///
///     … HTTP/1.1" 200 75 6 Nacos-Server:2.3.2-OEM 10.77.0.3:8848
///                          └─ tail: agent ──────┘ └─ source ───┘
///
/// A cached suffix needs no search for the end of its agent, and the caller can attach a tag to it.
/// Without this cache, analysing a busy cluster took 12 % longer.
public struct UserAgentCache: Sendable {
  @usableFromInline
  struct CachedSuffix: Sendable {
    /// The suffix length in bytes, or 0 if the slot is empty.
    var count: Int32 = 0
    /// The offset at which the user agent ends; `source` is the offset of the Request-Source, or -1.
    var agentEnd: Int32 = 0
    var source: Int32 = -1
    @usableFromInline var tag: UInt8 = 0
  }

  static let shortest = 16
  static let longest = 64
  private static let slotCount = 8

  @usableFromInline var tails = ContiguousArray(
    repeating: CachedSuffix(), count: UserAgentCache.slotCount)
  private var texts = CacheKeyStorage(
    slots: UserAgentCache.slotCount, longest: UserAgentCache.longest)

  /// Creates an empty cache.
  public init() {}

  /// Returns the caller's tag for a slot, or 0 if it is unset or the slot is negative.
  @inlinable @inline(__always)
  public func tag(_ tail: Int) -> UInt8 { tail >= 0 ? tails[tail].tag : 0 }

  /// Attaches a tag to a slot; the tag must depend only on the cached text.
  package mutating func setTag(_ tail: Int, _ note: UInt8) {
    if tail >= 0 { tails[tail].tag = note }
  }

  /// Returns the cache slot for a suffix whose length is between `shortest` and `longest`.
  @inline(__always)
  static func slot(_ at: UnsafeRawPointer, _ count: Int) -> Int {
    let mixed = unsafe PackedBytes.whole(at, at: count &- 8) &* 0x9E37_79B9_7F4A_7C15
    return Int(truncatingIfNeeded: mixed >> 61) & (UserAgentCache.slotCount &- 1)
  }

  /// Returns the cached field offsets if the slot holds the `count` bytes at `at`, otherwise nil.
  ///
  /// Mutating, because a borrowing method would retain and release both arrays for every line.
  @inline(__always)
  mutating func find(
    _ place: Int, _ at: UnsafeRawPointer, _ count: Int
  ) -> (agentEnd: Int, source: Int)? {
    let tail = tails[place]
    guard Int(tail.count) == count, unsafe texts.matches(place, at, count) else { return nil }
    return (Int(tail.agentEnd), Int(tail.source))
  }

  /// Stores a suffix and its field offsets in a slot.
  mutating func store(
    _ place: Int, _ at: UnsafeRawPointer, _ count: Int, agentEnd: Int, source: Int
  ) {
    unsafe texts.store(place, at, count)
    tails[place] = CachedSuffix(
      count: Int32(count), agentEnd: Int32(agentEnd), source: Int32(source))
  }
}
