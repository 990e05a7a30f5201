extension Array {
  /// Sorts the elements by time, and splits them wherever one is more than `gapMs` later than the one before.
  package func runs(within gapMs: Int64, by time: (Element) -> Int64) -> [[Element]] {
    var runs: [[Element]] = []
    var last: Int64?
    for (at, element) in map({ (time($0), $0) }).sorted(by: { $0.0 < $1.0 }) {
      if last.map({ at - $0 > gapMs }) ?? true { runs.append([]) }
      runs[runs.count - 1].append(element)
      last = at
    }
    return runs
  }
}

extension Sequence {
  /// Groups the elements by key, in order of first appearance.
  /// - Complexity: O(n)
  package func grouped<Key: Hashable>(by key: (Element) -> Key) -> [[Element]] {
    var places: [Key: Int] = [:]
    var groups: [[Element]] = []
    for element in self {
      let key = key(element)
      if let place = places[key] {
        groups[place].append(element)
      } else {
        places[key] = groups.count
        groups.append([element])
      }
    }
    return groups
  }
}

extension Dictionary {
  /// Creates a dictionary that keeps the first value of each duplicate key.
  /// - Complexity: O(n)
  package init(firstOf pairs: some Sequence<(Key, Value)>) {
    self.init(pairs, uniquingKeysWith: { first, _ in first })
  }
}

extension CaseIterable where Self: Equatable {
  /// The zero-based index of this case in `allCases`.
  package var rank: Int { Self.allCases.prefix { $0 != self }.count }
}

extension Sequence where Element: Hashable {
  /// The elements without repetitions, in order of first appearance.
  package var distinct: [Element] {
    var seen: Set<Element> = []
    return filter { seen.insert($0).inserted }
  }
}
