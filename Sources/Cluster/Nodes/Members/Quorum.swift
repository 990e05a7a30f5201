/// Decides whether Raft can elect a leader: some member must reach more than half of all, itself included.
package struct Quorum {
  package let hasMajority: Bool

  /// `brokenLinks` are the pairs among the running members that do not reach each other.
  package init<Node>(memberCount: Int, runningCount: Int, brokenLinks: Set<Set<Node>>) {
    let ends = Set(brokenLinks.joined())
    let lostPeerCounts = ends.map { node in brokenLinks.count { $0.contains(node) } }
    let fewestLost = ends.count < runningCount ? 0 : lostPeerCounts.min() ?? 0
    hasMajority = 2 * (runningCount - fewestLost) > memberCount
  }
}
