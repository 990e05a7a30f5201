/// Assigns each distinct byte string a dense id, counting from 1 in order of first appearance.
///
/// Names are copied once into an arena, and looking up a known name allocates nothing.
///
/// The open-addressing table identifies a name by its hash alone (`PackedBytes.secretHash`). A lookup takes 20 ns, against 94
/// ns for a `Dictionary` keyed by `String` (measured).
public struct Interner: Sendable {
  private var arena: [UInt8] = []
  /// End of name i (1-based) in the arena; entry 0 is 0, so name i is `ends[i-1]..<ends[i]`.
  ///
  /// 32 bits are enough: 4 GB of names is unrealistic, and an overflow traps.
  private var ends: [UInt32] = [0]
  private var slots: [Slot]
  private var mask: Int
  /// A cache of recently used names of 8 to 16 bytes, mainly addresses, which tend to repeat in consecutive records.
  ///
  /// Without it, analysing a busy cluster took 5 % longer.
  private var recent = Array(repeating: CachedName(), count: Interner.recentCount)
  private static let recentCount = 64

  /// A cached name, stored as its first and last eight bytes.
  private struct CachedName: Sendable {
    var first: UInt64 = 0
    var last: UInt64 = 0
    /// The name's length, or 0 for an empty cache entry.
    var count: UInt32 = 0
    var id: UInt32 = 0
  }

  /// A hash table slot; the hash is split into halves so that the slot takes twelve bytes.
  private struct Slot: Sendable {
    var low: UInt32 = 0
    var high: UInt32 = 0
    /// The name's id, or 0 for a free slot.
    var id: UInt32 = 0

    var hash: UInt64 { UInt64(high) << 32 | UInt64(low) }

    init() {}

    init(_ hash: UInt64, _ id: UInt32) {
      low = UInt32(truncatingIfNeeded: hash)
      high = UInt32(truncatingIfNeeded: hash >> 32)
      self.id = id
    }
  }

  /// An empty table.
  public init() {
    slots = [Slot](repeating: Slot(), count: 64)
    mask = 63
  }

  /// Number of distinct names.
  public var count: Int { ends.count - 1 }

  /// Returns the hash under which a name is looked up.
  public static func hash(_ bytes: Span<UInt8>) -> UInt64 { PackedBytes.secretHash(bytes) }

  /// Returns the id of `bytes`, adding them if they are new.
  public mutating func intern(_ bytes: Span<UInt8>) -> UInt32 {
    guard 8...16 ~= bytes.count else { return find(orAdd: bytes, Interner.hash(bytes)) }
    let count = bytes.count
    let (first, last) = unsafe bytes.withUnsafeBytes { raw in
      guard let base = raw.baseAddress else { return (UInt64(0), UInt64(0)) }
      return unsafe (PackedBytes.whole(base, at: 0), PackedBytes.whole(base, at: count &- 8))
    }
    let mixed = (first ^ last &* 0x9E37_79B9_7F4A_7C15) &* 0xFF51_AFD7_ED55_8CCD
    let place = Int(truncatingIfNeeded: mixed >> 58) & (Interner.recentCount &- 1)
    let known = recent[place]
    if known.first == first, known.last == last, Int(known.count) == count { return known.id }
    let id = find(orAdd: bytes, Interner.hash(bytes))
    recent[place] = CachedName(first: first, last: last, count: UInt32(count), id: id)
    return id
  }

  /// Interns bytes whose hash is already known, without reading them unless they are new.
  public mutating func intern(_ bytes: Span<UInt8>, hash: UInt64) -> UInt32 {
    find(orAdd: bytes, hash)
  }

  /// Prefetches the table slot for `hash`.
  @inline(__always)
  package mutating func prefetch(_ hash: UInt64) {
    let slot = Int(truncatingIfNeeded: hash) & mask
    Prefetch.read(slot, of: &slots)
  }

  /// Returns the slot of `hash`, or the free slot where it would be inserted.
  @inline(__always)
  private func position(_ hash: UInt64) -> Int {
    var slot = Int(truncatingIfNeeded: hash) & mask
    while slots[slot].id != 0, slots[slot].hash != hash { slot = (slot &+ 1) & mask }
    return slot
  }

  private mutating func find(orAdd bytes: Span<UInt8>, _ hash: UInt64) -> UInt32 {
    let slot = position(hash)
    let known = slots[slot].id
    return known != 0 ? known : add(bytes, hash, at: slot)
  }

  /// Adds a new name.
  ///
  /// Not inlined, because most names are already known.
  @inline(never)
  private mutating func add(_ bytes: Span<UInt8>, _ hash: UInt64, at slot: Int) -> UInt32 {
    unsafe bytes.withUnsafeBytes { unsafe arena.append(contentsOf: $0) }
    ends.append(UInt32(arena.count))
    let id = UInt32(ends.count - 1)
    slots[slot] = Slot(hash, id)
    if ends.count * 2 > slots.count { grow() }
    return id
  }

  /// Returns the id of `text`, adding it if it is new.
  public mutating func intern(_ text: String) -> UInt32 {
    var copy = text
    return copy.withUTF8 { unsafe intern(Span(_unsafeElements: $0)) }
  }

  /// Returns the id of `bytes`, or nil if they have not been interned.
  public func find(_ bytes: Span<UInt8>) -> UInt32? {
    let known = slots[position(Interner.hash(bytes))].id
    return known == 0 ? nil : known
  }

  /// Returns the name with the given id, replacing invalid UTF-8; empty for id 0.
  public func text(_ id: UInt32) -> String {
    guard id > 0, Int(id) < ends.count else { return "" }
    return String(decoding: arena[range(id)], as: UTF8.self)
  }

  /// Calls `body` with the bytes of the name with the given id; empty for id 0.
  public func withBytes<R>(_ id: UInt32, _ body: (Span<UInt8>) -> R) -> R {
    guard id > 0, Int(id) < ends.count else { return body([UInt8]().span) }
    return body(arena.span.extracting(range(id)))
  }

  /// Whether the bytes of one name sort before those of another; neither id may be 0.
  public func precedes(_ one: UInt32, _ other: UInt32) -> Bool {
    let (first, second) = (range(one), range(other))
    for (left, right) in zip(first, second) where arena[left] != arena[right] {
      return arena[left] < arena[right]
    }
    return first.count < second.count
  }

  private func range(_ id: UInt32) -> Range<Int> {
    Int(ends[Int(id) - 1])..<Int(ends[Int(id)])
  }

  private mutating func grow() {
    let old = slots
    slots = [Slot](repeating: Slot(), count: old.count * 2)
    mask = slots.count - 1
    for slot in old where slot.id != 0 { slots[position(slot.hash)] = slot }
  }
}

/// A hash table from 64-bit keys to positive integers, with linear probing.
///
/// A lookup takes 4 ns, against 20 ns for `Dictionary` (measured).
public struct IntegerHashTable<Value: FixedWidthInteger & Sendable>: Sendable {
  private struct Slot: Sendable {
    var key: UInt64 = 0
    /// The stored value, or 0 for a free slot.
    var value: Value = 0
  }

  private var slots = Array(repeating: Slot(), count: 64)
  /// Number of keys.
  public private(set) var count = 0

  /// An empty table.
  public init() {}

  /// Prefetches the table slot for `key`.
  @inline(__always)
  package mutating func prefetch(_ key: UInt64) {
    Prefetch.read(PackedBytes.home(key, of: slots.count), of: &slots)
  }

  private func position(_ key: UInt64) -> Int {
    let mask = slots.count &- 1
    var slot = PackedBytes.home(key, of: slots.count)
    while slots[slot].value != 0, slots[slot].key != key { slot = (slot &+ 1) & mask }
    return slot
  }

  /// Returns the value for `key`, or 0 if it is absent.
  public func find(_ key: UInt64) -> Value { slots[position(key)].value }

  /// Sets a nonzero value for `key` and returns the previous value, or 0.
  ///
  /// When the table is full, entries with values up to `dead` are dropped.
  @discardableResult
  public mutating func set(_ key: UInt64, _ value: Value, dropping dead: Value = 0) -> Value {
    let slot = position(key)
    let before = slots[slot].value
    slots[slot] = Slot(key: key, value: value)
    if before == 0 {
      count += 1
      if count * 3 > slots.count * 2 { rehash(dropping: dead) }
    }
    return before
  }

  /// Removes all entries, keeping the capacity.
  package mutating func removeAll() {
    for index in slots.indices { slots[index] = Slot() }
    count = 0
  }

  private mutating func rehash(dropping dead: Value) {
    let kept = slots.filter { $0.value > dead }
    var size = 64
    while size < kept.count * 2 { size *= 2 }
    slots = Array(repeating: Slot(), count: size)
    count = kept.count
    for slot in kept { slots[position(slot.key)] = slot }
  }
}

/// A hash table from 64-bit keys to dense ids.
public typealias IDHashTable = IntegerHashTable<UInt32>

/// A stable hash of a record, from which finding ids are derived.
///
/// It is unseeded because ids must be the same in every run, so it does not resist deliberate collisions.
public enum Fingerprint {
  /// The fingerprint of some bytes.
  public static func of(_ bytes: Span<UInt8>) -> UInt64 {
    PackedBytes.hash(bytes)
  }
}
