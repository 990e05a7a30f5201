/// A map keyed by dense ids other than `none`, using linear search while small and a hash table when larger.
///
///     memory:  ids │ values │ slots: index in both + 1 by hash, open addressing; none while the list is short
///
/// A lookup takes 4 ns, against 20 ns for `Dictionary` (measured). The iteration order is undefined. All data is in one
/// allocation; separate arrays took twice the instructions. The map is a copy-on-write value type.
///
/// Audited: `ids`, `storedValues` and `slots` point into `storage`. It has space for `capacity` ids and values, of
/// which the first `count` are initialised, and for `mask` + 1 initialised slots. A slot holds 0 or a number up to
/// `count`. Code that reads through these pointers keeps `storage` alive.
@safe
public struct IDMap<Key: DenseID, Value: BitwiseCopyable>: Sequence {
  @usableFromInline typealias Memory = ManagedBuffer<Void, UInt64>

  @usableFromInline var storage: Memory?
  @usableFromInline var ids: UnsafeMutablePointer<UInt32>
  @usableFromInline var storedValues: UnsafeMutablePointer<Value>
  @usableFromInline var slots: UnsafeMutablePointer<UInt32>
  /// The bit mask that reduces a hash to a slot index (the slot count minus one); -1 if there is no hash table.
  @usableFromInline var mask = -1
  @usableFromInline var capacity = 0
  /// Number of values.
  public private(set) var count = 0

  /// The maximum capacity at which the map uses linear search.
  @usableFromInline static var short: Int { 8 }

  /// An empty map.
  public init() {
    // The pointers are never read while the capacity is 0.
    unsafe ids = IDMap.nowhere()
    unsafe storedValues = IDMap.nowhere()
    unsafe slots = IDMap.nowhere()
  }

  private static func nowhere<Element>() -> UnsafeMutablePointer<Element> {
    unsafe UnsafeMutableRawPointer(bitPattern: 4096).unsafelyUnwrapped.assumingMemoryBound(
      to: Element.self)
  }

  /// Whether the map has no entries.
  @inlinable public var isEmpty: Bool { count == 0 }
  /// The keys, in no particular order.
  public var keys: [Key] {
    withExtendedLifetime(storage) { (0..<count).map { unsafe Key(ids[$0]) } }
  }

  /// Returns the keys of the entries that satisfy `body`.
  @inline(__always)
  package func keys(where body: (Key, Value) -> Bool) -> [Key] {
    var found: [Key] = []
    let (ids, values) = unsafe (ids, storedValues)
    for i in 0..<count where unsafe body(Key(ids[i]), values[i]) {
      if found.count == 2 { found.reserveCapacity(count - i + 2) }
      unsafe found.append(Key(ids[i]))
    }
    return withExtendedLifetime(storage) { found }
  }

  @inlinable @inline(__always)
  static func home(_ id: UInt32, _ mask: Int) -> Int {
    let hash = id &* 0x9E37_79B1
    return Int(truncatingIfNeeded: hash ^ hash >> 15) & mask
  }

  /// Returns the slot of `id`, or the free slot where it would be inserted.
  ///
  /// The hash table must exist.
  @inlinable @inline(__always)
  func slot(_ id: UInt32) -> Int {
    var at = IDMap.home(id, mask)
    while unsafe slots[at] != 0, unsafe ids[Int(slots[at]) &- 1] != id { at = (at &+ 1) & mask }
    return at
  }

  /// Returns the index of `id` in `ids`, or -1 if it is absent.
  @inlinable @inline(__always)
  func index(of id: UInt32) -> Int {
    if mask < 0 {
      // Scan all ids without an early exit, to avoid an unpredictable branch.
      var found = -1
      for i in 0..<count { found = unsafe ids[i] == id ? i : found }
      return found
    }
    return unsafe Int(slots[slot(id)]) &- 1
  }

  /// True if a change would copy the storage.
  @inline(__always)
  public mutating func isShared() -> Bool { !isKnownUniquelyReferenced(&storage) && storage != nil }

  /// Copies the storage if it is shared with another map.
  @inline(__always)
  private mutating func makeUnique() {
    if isShared() { move(to: capacity) }
  }

  /// Reallocates the storage with the given capacity.
  @inline(never)
  private mutating func move(to wanted: Int) {
    var size = 0
    if wanted > IDMap.short {
      size = 32
      while size < wanted * 2 { size *= 2 }
    }
    let keepsTable = size == mask + 1
    let words = (wanted * (4 + MemoryLayout<Value>.stride) + size * 4) / 8 + 3
    let fresh = Memory.create(minimumCapacity: words) { _ in () }
    unsafe fresh.withUnsafeMutablePointerToElements {
      let base = UnsafeMutableRawPointer($0)
      let values = unsafe (base + wanted * 4).alignedUp(for: Value.self)
      let table = unsafe (values + wanted * MemoryLayout<Value>.stride).alignedUp(for: UInt32.self)
      let ids = unsafe base.bindMemory(to: UInt32.self, capacity: wanted)
      let kept = unsafe values.bindMemory(to: Value.self, capacity: wanted)
      unsafe ids.update(from: self.ids, count: count)
      unsafe kept.update(from: self.storedValues, count: count)
      unsafe self.ids = ids
      unsafe self.storedValues = kept
      let slots = unsafe table.bindMemory(to: UInt32.self, capacity: size)
      if keepsTable {
        unsafe slots.initialize(from: self.slots, count: size)
      } else {
        unsafe slots.initialize(repeating: 0, count: size)
      }
      unsafe self.slots = slots
    }
    storage = fresh
    capacity = wanted
    mask = size - 1
    if mask >= 0, !keepsTable { for i in 0..<count { unsafe slots[slot(ids[i])] = UInt32(i + 1) } }
  }

  /// The value for `id`; assigning nil removes the entry.
  public subscript(_ id: Key) -> Value? {
    get {
      withExtendedLifetime(storage) {
        let index = index(of: id.rawValue)
        return unsafe index < 0 ? nil : storedValues[index]
      }
    }
    set {
      if let newValue { _ = updateValue(newValue, forKey: id) } else { removeValue(forKey: id) }
    }
  }

  /// Sets the value for a key and returns the previous value, if any.
  public mutating func updateValue(_ value: Value, forKey key: Key) -> Value? {
    let index = index(of: key.rawValue)
    guard index >= 0 else {
      add(key.rawValue, value)
      return nil
    }
    makeUnique()
    let before = unsafe storedValues[index]
    unsafe storedValues[index] = value
    return before
  }

  /// Inserts a value, or returns false and changes nothing if the key is already present.
  public mutating func insert(_ value: Value, forKey key: Key) -> Bool {
    guard index(of: key.rawValue) < 0 else { return false }
    add(key.rawValue, value)
    return true
  }

  /// Adds an entry whose key must not be present yet.
  private mutating func add(_ id: UInt32, _ value: Value) {
    if count == capacity { move(to: Swift.max(IDMap.short, capacity * 2)) } else { makeUnique() }
    unsafe ids[count] = id
    unsafe storedValues[count] = value
    count &+= 1
    if mask >= 0 { unsafe slots[slot(id)] = UInt32(truncatingIfNeeded: count) }
  }

  /// Removes a key and returns its value, if any.
  @discardableResult
  public mutating func removeValue(forKey key: Key) -> Value? {
    let index = index(of: key.rawValue)
    guard index >= 0 else { return nil }
    makeUnique()
    if mask >= 0 { free(slot(key.rawValue)) }
    let value = unsafe storedValues[index]
    let last = count &- 1
    if index != last {
      if mask >= 0 { unsafe slots[slot(ids[last])] = UInt32(truncatingIfNeeded: index &+ 1) }
      unsafe ids[index] = ids[last]
      unsafe storedValues[index] = storedValues[last]
    }
    count = last
    return value
  }

  /// Frees a slot and shifts later colliding entries back to close the gap.
  private func free(_ hole: Int) {
    var hole = hole
    var at = (hole &+ 1) & mask
    while unsafe slots[at] != 0 {
      let home = unsafe IDMap.home(ids[Int(slots[at]) &- 1], mask)
      if (at &- home) & mask >= (at &- hole) & mask {
        unsafe slots[hole] = slots[at]
        hole = at
      }
      at = (at &+ 1) & mask
    }
    unsafe slots[hole] = 0
  }

  /// Counts the values that satisfy `body`, without the retain that iteration needs.
  /// - Complexity: O(n), without a look-up
  public func count(where body: (borrowing Value) -> Bool) -> Int {
    var found = 0
    withExtendedLifetime(storage) {
      for i in 0..<count where unsafe body(storedValues[i]) { found &+= 1 }
    }
    return found
  }

  /// Changes the values in place.
  /// - Complexity: O(n), without a look-up
  public mutating func update(_ body: (Key, inout Value) -> Void) {
    makeUnique()
    for i in 0..<count { unsafe body(Key(ids[i]), &storedValues[i]) }
  }

  /// Removes all entries; a small map keeps its capacity.
  public mutating func removeAll() {
    if mask < 0, isKnownUniquelyReferenced(&storage) { count = 0 } else { self = IDMap() }
  }
}

extension IDMap {
  /// Keys with their values, in the order of `keys`.
  public func makeIterator() -> Iterator { Iterator(map: self) }

  /// An iterator over the map's entries.
  public struct Iterator: IteratorProtocol {
    let map: IDMap
    var at = 0

    /// The next key and its value.
    public mutating func next() -> (key: Key, value: Value)? {
      guard at < map.count else { return nil }
      defer { at += 1 }
      return withExtendedLifetime(map.storage) { unsafe (Key(map.ids[at]), map.storedValues[at]) }
    }
  }
}

// The storage is mutated only while uniquely referenced, and the values are trivial.
extension IDMap: @unchecked Sendable where Value: Sendable {}

/// A bit set of dense ids.
public struct IDSet<ID: DenseID>: Sendable {
  @usableFromInline var words: [UInt64] = []

  /// An empty set.
  @inlinable
  public init() {}

  /// Whether the set contains `id`.
  @inlinable
  public func contains(_ id: ID) -> Bool {
    let index = Int(id.rawValue >> 6)
    return index < words.count && words[index] & 1 << UInt64(id.rawValue & 63) != 0
  }

  /// Adds `id` to the set.
  @inlinable
  public mutating func insert(_ id: ID) {
    let index = Int(id.rawValue >> 6)
    if index >= words.count {
      words.append(contentsOf: repeatElement(0, count: index + 1 - words.count + 64))
    }
    words[index] |= 1 << UInt64(id.rawValue & 63)
  }

  /// Removes `id` from the set.
  @inlinable
  public mutating func remove(_ id: ID) {
    let index = Int(id.rawValue >> 6)
    if index < words.count { words[index] &= ~(1 << UInt64(id.rawValue & 63)) }
  }
}

/// Caches results for recent records by the hash of their bytes, and is cleared when full.
package struct RecordCache<Value> {
  static var maxCount: Int { 1_024 }

  /// The index in `values` plus 1, by hash.
  private var positions = IDHashTable()
  private var values: ContiguousArray<Value?> = []

  package init() {}

  @inline(__always)
  package mutating func prefetch(_ hash: UInt64) { positions.prefetch(hash) }

  package subscript(hash: UInt64) -> Value? {
    get {
      let position = Int(positions.find(hash))
      return position == 0 ? nil : values[position - 1]
    }
    set {
      if values.count >= Self.maxCount {
        positions.removeAll()
        values.removeAll(keepingCapacity: true)
      }
      values.append(newValue)
      positions.set(hash, UInt32(values.count))
    }
  }
}

extension RecordCache: Sendable where Value: Sendable {}
