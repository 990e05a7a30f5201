import Primitives

/// Pairs the items of two evaluations: by a shared id, and otherwise by likeness.
///
/// Ids are not enough, because a later line can refine the subject from which one is derived.
package struct Matching {
  package struct Item {
    package var ids: [String]
    /// Only items of one group are compared for likeness.
    package var group: AnyHashable = 0

    package init(ids: [String], group: AnyHashable = 0) {
      (self.ids, self.group) = (ids, group)
    }
  }

  /// For each new item, the indices of the old ones that it continues.
  package private(set) var earlier: [[Int]]
  /// The indices of the old items that nothing continues.
  package private(set) var missing: [Int] = []

  /// A split item is continued by its first part, and with `merges` a new item can continue several old ones.
  package init(
    old: [Item], new: [Item], merges: Bool = false,
    isAlike: (_ old: Int, _ new: Int) -> Bool = { _, _ in true }
  ) {
    let owners = Dictionary(
      firstOf: old.indices.flatMap { index in old[index].ids.map { ($0, index) } })
    var unclaimed = Set(old.indices)
    earlier = new.map { $0.ids.compactMap { owners[$0].flatMap { unclaimed.remove($0) } } }
    guard !unclaimed.isEmpty else { return }
    // In reverse, so that removing the first candidate is cheap.
    var candidates = Dictionary(
      grouping: new.indices.reversed().filter { merges || earlier[$0].isEmpty }
    ) { new[$0].group }
    for index in unclaimed.sorted() {
      let group = old[index].group
      guard let place = candidates[group]?.lastIndex(where: { isAlike(index, $0) }),
        let successor = merges ? candidates[group]?[place] : candidates[group]?.remove(at: place)
      else {
        missing.append(index)
        continue
      }
      earlier[successor].append(index)
    }
  }
}
