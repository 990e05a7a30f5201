import Primitives

/// Pairs the items of two evaluations: by a shared id, and otherwise by likeness.
///
/// Ids are not enough, because a later line can refine the subject from which one is derived.
package struct Matching {
  package struct Item {
    package var ids: [String]
    /// Only items of one group are compared for likeness.
    package var group: AnyHashable = 0
    /// The id of the part that gives an old item its name, if that is known.
    package var leadID: String?

    package init(ids: [String], group: AnyHashable = 0, leadID: String? = nil) {
      self.ids = ids
      self.group = group
      self.leadID = leadID
    }
  }

  /// For each new item, the indices of the old ones that it continues.
  package private(set) var earlier: [[Int]]
  /// The indices of the old items that nothing continues.
  package private(set) var missing: [Int] = []

  /// A split item is continued by one of its parts, and with `merges` a new item can continue several old ones.
  package init(
    old: [Item], new: [Item], merges: Bool = false,
    isAlike: (_ old: Int, _ new: Int) -> Bool = { _, _ in true }
  ) {
    func indicesByID(_ items: [Item]) -> [String: Int] {
      Dictionary(firstOf: items.indices.flatMap { index in items[index].ids.map { ($0, index) } })
    }
    let owners = indicesByID(old)
    let holders = indicesByID(new)
    var unclaimed = Set(old.indices)
    let heirs = old.indices.map { index in
      Self.heir(of: old[index]) { id in owners[id] == index ? holders[id] : nil }
    }
    earlier = new.indices.map { index in
      new[index].ids.compactMap { id in
        guard let owner = owners[id], heirs[owner] == index else { return nil }
        return unclaimed.remove(owner)
      }
    }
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

  /// The index of the new item that has the lead of `item`, or else of the first that has the most of its ids.
  ///
  /// Sharing an id is not enough. If a finding moves from one incident to another, the second would continue both,
  /// and the first would be announced as new again.
  private static func heir(of item: Item, holder: (_ id: String) -> Int?) -> Int? {
    if let leader = item.leadID.flatMap(holder) { return leader }
    let shares = item.ids.compactMap(holder).sorted().grouped { $0 }
    return shares.max { $0.count < $1.count }?.first
  }
}
