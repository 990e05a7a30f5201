extension Array {
  /// Sorts by a key that is computed once per element; large elements are moved only once.
  package func sorted<Key>(on key: (Element) -> Key, by isBefore: (Key, Key) -> Bool) -> [Element] {
    guard count > 1 else { return self }
    let keys = borrowed.map(key)
    let order = indices.sorted { isBefore(keys[$0], keys[$1]) }
    return order.elementsEqual(indices) ? self : order.map { self[$0] }
  }
}
