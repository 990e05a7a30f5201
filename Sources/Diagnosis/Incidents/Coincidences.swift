extension [Trouble] {
  /// Enough pairs to connect the troubles that share something at the same time; they must be in order of start time.
  ///
  /// Relations that do not lead join only those that do, so they form no chain of their own.
  /// - Complexity: O(n) in the relations
  func coincidences(
    by relations: (Trouble) -> [Trouble.Relation]
  ) -> [(IncidentLinks.Member, IncidentLinks.Member)] {
    typealias Entry = (member: IncidentLinks.Member, until: Int64)
    var pairs: [(IncidentLinks.Member, IncidentLinks.Member)] = []
    var leaders: [Trouble.Key: Entry] = [:]
    var waiting: [Trouble.Key: [Entry]] = [:]
    for trouble in self {
      for relation in relations(trouble) {
        var entry = Entry(trouble.member, relation.until)
        if let leader = leaders[relation.key], leader.until >= trouble.start {
          pairs.append((trouble.member, leader.member))
          entry.until = Swift.max(entry.until, leader.until)
        } else if !relation.leads {
          waiting[relation.key, default: []].append(entry)
        }
        guard relation.leads else { continue }
        leaders[relation.key] = entry
        guard let earlier = waiting.removeValue(forKey: relation.key) else { continue }
        pairs += earlier.filter { $0.until >= trouble.start }.map { ($0.member, trouble.member) }
      }
    }
    return pairs
  }
}
