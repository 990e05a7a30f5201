import Primitives

/// An `IDMap` whose copies share their entries even after they change.
///
/// Each replay copies the tables of a service and changes a few entries. While a large table is shared, changes go to a
/// short list, so that the cost of a replay does not depend on the size of the service.
struct SharedIDMap<Key: DenseID & Sendable, Value: BitwiseCopyable & Sendable>: Sendable {
  private var table = IDMap<Key, Value>()
  /// Entries that replace those of `table`; a nil value is a removal.
  private var changes: [(key: Key, value: Value?)] = []
  private(set) var count = 0

  /// The number of changes at which the table is copied after all; a table no larger than that is copied at once.
  private static var maxChanges: Int { 32 }

  var isEmpty: Bool { count == 0 }

  @inline(__always)
  private func change(of key: Key) -> Int? {
    changes.firstIndex { $0.key.rawValue == key.rawValue }
  }

  subscript(_ key: Key) -> Value? {
    get {
      guard let index = change(of: key) else { return table[key] }
      return changes[index].value
    }
    set { replace(key, with: newValue) }
  }

  /// Sets or removes an entry, and returns its previous value.
  @discardableResult
  mutating func replace(_ key: Key, with value: Value?) -> Value? {
    let old: Value?
    if table.count > Self.maxChanges, changes.count < Self.maxChanges, table.isShared() {
      old = self[key]
      if let index = change(of: key) {
        changes[index].value = value
      } else if old != nil || value != nil {
        changes.append((key, value))
      }
    } else {
      if !changes.isEmpty { mergeChanges() }
      old =
        if let value { table.updateValue(value, forKey: key) } else {
          table.removeValue(forKey: key)
        }
    }
    count += (value == nil ? 0 : 1) - (old == nil ? 0 : 1)
    return old
  }

  private mutating func mergeChanges() {
    for (key, value) in changes { table[key] = value }
    changes = []
  }

  /// The keys of the entries that satisfy `body`, in no particular order.
  @inline(__always)
  func keys(where body: (Key, Value) -> Bool) -> [Key] {
    // A bit for each changed key spares most entries the search.
    let changed = changes.reduce(UInt64(0)) { $0 | 1 &<< UInt64($1.key.rawValue) }
    var found = table.keys { key, value in
      body(key, value) && (changed & 1 &<< UInt64(key.rawValue) == 0 || change(of: key) == nil)
    }
    for case (let key, let value?) in changes where body(key, value) { found.append(key) }
    return found
  }
}
