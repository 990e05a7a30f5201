import Events
package import Primitives

/// The groups into which lost connections divide some nodes.
package struct NodeGroups: Sendable {
  /// No node reaches one of another group; the largest group comes first.
  package private(set) var groups: [[NodeID]] = []

  /// Two nodes are apart if either direction between them is in `lost`.
  /// - Complexity: O(nodes²)
  package init(of nodes: [NodeID], lost: Set<Direction>) {
    var rest = nodes.sorted()
    while !rest.isEmpty {
      var group = [rest.removeFirst()]
      var next = 0
      while next < group.count {
        let reached = rest.filter {
          let direction = Direction(from: group[next], to: $0)
          return !lost.contains(direction) && !lost.contains(direction.reversed)
        }
        rest.removeAll(where: reached.contains)
        group += reached
        next += 1
      }
      groups.append(group.sorted())
    }
    groups.sort { ($1.count, $0[0]) < ($0.count, $1[0]) }
  }

  /// The nodes outside the largest group.
  package var minority: [NodeID] { groups.dropFirst().joined().sorted() }

  /// Whether the largest group can elect a leader; nil if that depends on members that are neither in a group nor away.
  package func hasMajority(of memberCount: Int, awayCount: Int) -> Bool? {
    let largest = groups.first?.count ?? 0
    if 2 * largest > memberCount { return true }
    return 2 * (memberCount - minority.count - awayCount) > memberCount ? nil : false
  }
}
