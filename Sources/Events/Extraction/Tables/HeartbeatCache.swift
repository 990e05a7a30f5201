package import Primitives

/// A cache from the request text of a heartbeat to its parsed instance and attributes.
///
/// A client repeats the same request every few seconds, so most heartbeats cost one hash and one lookup.
///
///     "PUT /nacos/v1/ns/instance/beat?app=unknown&serviceName=…&ip=10.20.32.102 HTTP/1.1"
///      └─ hashed, 64 bits ─────────────────────────────────────────────────────┘
///     set of 4 ┌ hash │ instance │ shape ┐ …  one cache line
///
/// The text itself is not stored; its hash (`PackedBytes.secretHash`) identifies it.
/// Without this cache, analysing a busy cluster took 35 % longer.
struct HeartbeatCache: Sendable {
  /// The flags and cluster of a heartbeat, stored once for all instances that share them.
  struct HeartbeatAttributes: Sendable, Equatable {
    /// The flags derived from the request's path and query.
    var flags: EventFlags
    var cluster: NameID
  }

  private struct Entry: Sendable {
    var hash: UInt64 = 0
    /// The cached instance, or `none` if the entry is free.
    var instance = InstanceID.none
    var shape: UInt32 = 0
  }

  /// The cache's associativity: the number of entries in one set.
  private static let ways = 4
  /// The maximum number of cache sets, which limits the entries to 8 MiB.
  private static let maxSets = 1 << 17
  /// The maximum number of distinct attribute combinations, since clients can send arbitrary cluster names.
  private static let maxAttributeSets = 1 << 10

  private var entries = HeartbeatCache.makeEntries(64)
  /// The index in `entries` of the first set, chosen so that sets are aligned to CPU cache lines.
  private var origin = 0
  private var sets = 64
  private var shapes: ContiguousArray<HeartbeatAttributes> = []
  /// The number of entries evicted since the table last grew.
  private var displaced = 0

  init() { align() }

  private static func makeEntries(_ sets: Int) -> [Entry] {
    Array(repeating: Entry(), count: (sets + 1) * ways)
  }

  private mutating func align() {
    let line = UInt(HeartbeatCache.ways * MemoryLayout<Entry>.stride)
    unsafe entries.withUnsafeBufferPointer { entries in
      let off = UInt(bitPattern: entries.baseAddress) % line
      origin = off == 0 ? 0 : Int(line - off) / MemoryLayout<Entry>.stride
    }
  }

  /// The hash of the request text from the method's first byte to the query's last; nil when there is no query.
  /// - Complexity: O(bytes of the text)
  static func hash(_ method: ByteRange, _ query: ByteRange, in buffer: Span<UInt8>) -> UInt64? {
    guard method.start >= 0, query.end > method.end, Int(query.end) <= buffer.count else {
      return nil
    }
    return unsafe buffer.withUnsafeBytes { raw in
      guard let base = raw.baseAddress else { return nil }
      return unsafe PackedBytes.secretHash(
        base + Int(method.start), count: Int(query.end &- method.start))
    }
  }

  private func setStart(_ hash: UInt64) -> Int {
    origin &+ Int(truncatingIfNeeded: hash >> 20) & (sets &- 1) &* HeartbeatCache.ways
  }

  /// Prefetches the memory that `find` will read for this hash.
  mutating func prefetch(_ hash: UInt64) {
    let first = setStart(hash)
    Prefetch.read(first, of: &entries)
  }

  /// Returns the cached heartbeat for a request hash, or nil on a miss.
  mutating func find(_ hash: UInt64) -> (instance: InstanceID, shape: HeartbeatAttributes)? {
    let first = setStart(hash)
    return unsafe entries.withUnsafeBufferPointer { entries in
      // The matching way is unpredictable, so compute it without branches. No overflow: a set lies within `entries`.
      let set = first..<(first &+ HeartbeatCache.ways)
      precondition(set.lowerBound >= 0 && set.upperBound <= entries.count)
      let way =
        unsafe (entries[first &+ 1].hash == hash ? 1 : 0)
        | (entries[first &+ 2].hash == hash ? 2 : 0) | (entries[first &+ 3].hash == hash ? 3 : 0)
      let entry = unsafe entries[first &+ way]
      guard entry.hash == hash, !entry.instance.isNone else { return nil }
      return (entry.instance, shapes[Int(entry.shape)])
    }
  }

  /// Caches a parsed heartbeat after `find` missed its hash.
  mutating func store(_ hash: UInt64, _ instance: InstanceID, _ shape: HeartbeatAttributes) {
    guard !instance.isNone, let number = number(of: shape) else { return }
    let entry = Entry(hash: hash, instance: instance, shape: number)
    if insert(entry) { return }
    displaced += 1
    if displaced > sets, sets < HeartbeatCache.maxSets {
      grow()
      store(hash, instance, shape)
      return
    }
    // Evict a pseudo-random entry.
    entries[setStart(hash) + Int(truncatingIfNeeded: hash & UInt64(HeartbeatCache.ways - 1))] =
      entry
  }

  /// Inserts an entry into its cache set; returns false if the set is full.
  private mutating func insert(_ entry: Entry) -> Bool {
    let first = setStart(entry.hash)
    guard
      let free = (first..<(first + HeartbeatCache.ways)).first(where: {
        entries[$0].instance.isNone
      })
    else { return false }
    entries[free] = entry
    return true
  }

  private mutating func number(of shape: HeartbeatAttributes) -> UInt32? {
    if let known = shapes.firstIndex(of: shape) { return UInt32(known) }
    guard shapes.count < HeartbeatCache.maxAttributeSets else { return nil }
    shapes.append(shape)
    return UInt32(shapes.count - 1)
  }

  /// Doubles the table, dropping entries whose new set is full.
  private mutating func grow() {
    let old = entries
    sets *= 2
    entries = HeartbeatCache.makeEntries(sets)
    align()
    displaced = 0
    for entry in old where !entry.instance.isNone { _ = insert(entry) }
  }
}

/// One heartbeat request, which is stored in `HeartbeatTable` instead of becoming an event.
package struct Heartbeat: Sendable {
  /// The logged timestamp, read as UTC: the second in which the request ended.
  package var written: Instant
  /// The request's duration in milliseconds.
  package var durationMs: UInt32
  package var instance: InstanceID
  /// Response size in bytes, capped.
  package var size: UInt16
  package var status: UInt16
  /// The heartbeat's flags, such as `.forwarded`, `.unknownInstance` and the API version.
  package var flags: EventFlags
  package var evidence: RecordRef

  package init(
    written: Instant, took: UInt32, instance: InstanceID, size: UInt16, status: UInt16,
    flags: EventFlags, evidence: RecordRef
  ) {
    self.written = written
    self.durationMs = took
    self.instance = instance
    self.size = size
    self.status = status
    self.flags = flags
    self.evidence = evidence
  }
}

/// The hashes of the last four user agent and sender pairs, which cover most forwarded requests because a node has few
/// peers.
///
/// Without this cache, a busy cluster whose requests have no Request-Source, as on 1.x, takes 4 % more instructions.
struct RecentUserAgents {
  private var keys = InlineArray<4, UInt64>(repeating: 0)
  private var next = 0

  /// Records the hash of a user agent and sender, and returns true if it is not among the last four distinct hashes.
  @inline(__always)
  mutating func isNew(_ key: UInt64) -> Bool {
    if key == keys[0] || key == keys[1] || key == keys[2] || key == keys[3] { return false }
    keys[next] = key
    next = (next &+ 1) & 3
    return true
  }
}

/// Numbers the records of one source that share a timestamp and digest, so that duplicates get distinct ids.
///
/// Only the current timestamp is tracked: the first few digests in a list, the rest in a hash table.
struct DuplicateRecordCounter {
  private struct DigestCount {
    var digest: UInt64 = 0
    var count: UInt16 = 0
  }

  private static let few = 8

  private var stamp = Int64.min
  private var rows = InlineArray<8, DigestCount>(repeating: DigestCount())
  private var used = 0
  private var counts = IntegerHashTable<UInt16>()

  /// Counts a record and returns the number of earlier records with the same timestamp and digest.
  mutating func next(stamp: Int64, digest: UInt64) -> UInt16 {
    if stamp != self.stamp {
      self.stamp = stamp
      used = 0
      // Clearing takes as long as the table is large.
      if counts.count > 128 { counts = IntegerHashTable() }
      if counts.count > 0 { counts.removeAll() }
    }
    for i in 0..<used where rows[i].digest == digest {
      let count = rows[i].count
      if count < .max { rows[i].count = count + 1 }
      return count
    }
    if used < DuplicateRecordCounter.few {
      rows[used] = DigestCount(digest: digest, count: 1)
      used += 1
      return 0
    }
    let count = counts.find(digest)
    counts.set(digest, count == .max ? count : count + 1)
    return count
  }
}
