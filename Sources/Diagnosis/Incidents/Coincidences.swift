/// Finds the troubles that share something at the same time, in one pass in time order.
///
/// - Complexity: O(n log n) in the added entries
struct Coincidences<Key: Hashable, Member> {
  private struct Entry {
    var member: Member
    var key: Key
    var from: Int64
    var until: Int64
    var leads: Bool
  }

  private var entries: [Entry] = []

  /// Adds a trouble that is related to those of the same key which begin by `until`.
  ///
  /// Troubles that do not lead are related only to those that do, so they form no chain of their own.
  mutating func add(_ member: Member, _ key: Key, from: Int64, until: Int64, leads: Bool = true) {
    entries.append(Entry(member: member, key: key, from: from, until: until, leads: leads))
  }

  /// Enough related pairs to connect each set.
  var pairs: [(Member, Member)] {
    var pairs: [(Member, Member)] = []
    var leaders: [Key: Entry] = [:]
    var waiting: [Key: [Entry]] = [:]
    for var entry in entries.sorted(by: { $0.from < $1.from }) {
      let leader = leaders[entry.key].flatMap { $0.until >= entry.from ? $0 : nil }
      if let leader { pairs.append((entry.member, leader.member)) }
      guard entry.leads else {
        if leader == nil { waiting[entry.key, default: []].append(entry) }
        continue
      }
      for earlier in waiting.removeValue(forKey: entry.key) ?? [] where earlier.until >= entry.from
      {
        pairs.append((earlier.member, entry.member))
      }
      if let leader { entry.until = max(entry.until, leader.until) }
      leaders[entry.key] = entry
    }
    return pairs
  }
}
