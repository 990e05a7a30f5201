// A table that refuses entries when it is full is a `BoundedTable`, or asks a `TableCapacity`. Most hold a million
// entries and reserve nothing. `DetectorSet.forEachTable` lists them with their rules. A refusal makes those rules
// `notEvaluable` and the answer incomplete.

/// The size limit of a table, and how often the table refused an entry.
///
/// A refusal may lose a finding, so every one is reported. `BoundedTable` has a capacity; an array or a specialised hash
/// table asks one before it grows.
public struct TableCapacity: Sendable {
  /// Enough for a cluster of 100,000 instances with an entry for each of up to ten nodes.
  public static let defaultCount = 1_000_000

  /// The id by which reports name the table.
  public let name: String
  /// The maximum number of entries; no memory is reserved for them.
  public var maxCount: Int
  /// The number of refused insertions; a key that is offered again counts again.
  public private(set) var refusedCount = 0
  /// The value of `refusedCount` at the last call of `forgetRefusals` that found it increased, and the time of that call.
  private var checked = (count: 0, at: Instant.distantPast)

  /// Creates a capacity without refusals.
  public init(_ name: String, maxCount: Int = TableCapacity.defaultCount) {
    self.name = name
    self.maxCount = maxCount
  }

  /// True if a table with `count` entries can take another.
  public func hasRoom(count: Int) -> Bool { count < maxCount }

  /// True if a table with `count` entries is more than half full, so that its owner should store less.
  public func isCrowded(count: Int) -> Bool { count > maxCount / 2 }

  /// Returns whether a table with `count` entries can take another, and records a refusal if not.
  public mutating func admits(count: Int) -> Bool {
    if !hasRoom(count: count) { recordRefusal() }
    return hasRoom(count: count)
  }

  /// Counts an entry that was left out.
  public mutating func recordRefusal() { refusedCount += 1 }

  /// Forgets the refusals once all of them are older than `horizon`.
  ///
  /// Refusals have no time of their own: they count as made at the `now` of the first call after them.
  public mutating func forgetRefusals(before horizon: Instant, now: Instant) {
    if refusedCount > checked.count {
      checked = (refusedCount, now)
    } else if checked.at < horizon {
      (refusedCount, checked.count) = (0, 0)
    }
  }
}

/// A dictionary with a size limit, which ignores and counts new keys while it is full.
///
/// Existing entries can always be changed and removed.
public struct BoundedTable<Key: Hashable, Value>: Sequence {
  /// The table's name, limit and refusals.
  public var capacity: TableCapacity
  private var entries: [Key: Value] = [:]

  /// Creates an empty table.
  public init(_ name: String, maxCount: Int = TableCapacity.defaultCount) {
    capacity = TableCapacity(name, maxCount: maxCount)
  }

  /// The number of entries.
  public var count: Int { entries.count }
  /// True if there are no entries.
  public var isEmpty: Bool { entries.isEmpty }
  /// True if the table is more than half full.
  public var isCrowded: Bool { capacity.isCrowded(count: entries.count) }
  /// The keys, in no particular order.
  public var keys: Dictionary<Key, Value>.Keys { entries.keys }
  /// The values, in no particular order.
  public var values: Dictionary<Key, Value>.Values { entries.values }

  /// Iterates over a snapshot of the entries, so that the loop may change the table.
  public func makeIterator() -> Dictionary<Key, Value>.Iterator { entries.makeIterator() }

  /// The value of a key; a new key is refused if the table is full.
  public subscript(key: Key) -> Value? {
    get { entries[key] }
    _modify {
      defer { refuseExcess(key) }
      yield &entries[key]
    }
  }

  /// The value of a key, or `initial`; a new key is refused if the table is full.
  public subscript(key: Key, default initial: @autoclosure () -> Value) -> Value {
    get { entries[key] ?? initial() }
    _modify {
      defer { refuseExcess(key) }
      yield &entries[key, default: initial()]
    }
  }

  /// Adds an entry for a new key; false if the key exists or the table is full.
  public mutating func insert(_ value: Value, forKey key: Key) -> Bool {
    guard entries.index(forKey: key) == nil, capacity.admits(count: entries.count) else {
      return false
    }
    entries[key] = value
    return true
  }

  /// Changes an entry in place and returns the result of `change`; nil if there is no such entry.
  @discardableResult
  public mutating func update<Result>(_ key: Key, _ change: (inout Value) -> Result) -> Result? {
    guard let index = entries.index(forKey: key) else { return nil }
    return change(&entries.values[index])
  }

  /// Removes an entry and returns its value.
  public mutating func removeValue(forKey key: Key) -> Value? { entries.removeValue(forKey: key) }

  /// Drops the entries that are no longer needed, and releases their memory.
  public mutating func forget(where isDropped: (Value) -> Bool) {
    if !entries.isEmpty { entries = entries.filter { !isDropped($0.value) } }
  }

  /// Undoes the insertion of `key` if it took the table over its limit, which spares each change a second lookup.
  private mutating func refuseExcess(_ key: Key) {
    guard entries.count > capacity.maxCount else { return }
    entries[key] = nil
    capacity.recordRefusal()
  }
}

extension BoundedTable: Sendable where Key: Sendable, Value: Sendable {}
