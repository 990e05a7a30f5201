package import Events
package import Primitives

// Who was a member at a given time.
extension Membership {
  /// The number of configured members at a moment, healthy or not, and at least that of the nodes that were members.
  ///
  /// Where no list of them is known, it is the number that any node has called healthy.
  /// - Complexity: O(changes of the members)
  package func memberCount(at moment: Instant) -> Int {
    let period = history.period(at: moment)
    return max(period.members.count, nodeCount - period.absentNodes.count)
  }

  /// The tolerances that depend on the number of members at `moment`.
  package func tolerance(at moment: Instant) -> Tolerance {
    Tolerance(memberCount: memberCount(at: moment))
  }

  /// False if the member lists show that a server had not joined the cluster yet, or had left it.
  /// - Complexity: O(changes of the members)
  package func wasMember(_ node: NodeID, at moment: Instant) -> Bool {
    !history.period(at: moment).absentNodes.contains(node)
  }

  /// The number of members at a moment whose logs are among the input.
  package func readMemberCount(at moment: Instant) -> Int {
    nodeCount - history.period(at: moment).absentNodes.count
  }

  /// The members before each change, and the time of that change.
  package var formerMembers: [(members: [String], until: Instant)] {
    let periods = history.periods
    return zip(periods, periods.dropFirst()).map { ($0.members.sorted(), $1.from) }
  }

  /// The time at which a server was removed from the members; nil unless it has been one, and is none now.
  package func departure(of node: NodeID) -> Instant? {
    history.endOfLastPeriod { !$0.absentNodes.contains(node) }
  }

  /// The first time within a period at which a server was removed from the members, even if it came back.
  package func removal(of node: NodeID, in period: ClosedRange<Instant>) -> Instant? {
    let periods = history.periods
    return zip(periods, periods.dropFirst()).first { before, after in
      period.contains(after.from) && after.absentNodes.contains(node)
        && !before.absentNodes.contains(node)
    }?.1.from
  }

  /// True if a server was removed from the members so recently that it may still be about to stop.
  package func isLeaving(_ node: NodeID, at moment: Instant) -> Bool {
    departure(of: node).map { moment - $0 < Tolerance.leaving } ?? false
  }

  /// The time until which these were the members; nil if they are now, or never were.
  package func end(ofMembers members: Set<String>) -> Instant? {
    history.endOfLastPeriod { $0.members == members }
  }

  /// True if the others cannot elect a leader while so many members are away.
  package func leavesNoMajority(
    _ out: Set<NodeID>, brokenLinks: Set<Set<NodeID>> = [], at moment: Instant
  ) -> Bool {
    let count = memberCount(at: moment)
    let quorum = Quorum(
      memberCount: count, runningCount: count - out.count,
      brokenLinks: brokenLinks.filter(out.isDisjoint))
    // Two nodes are usually a part of a cluster whose list of members was not read.
    return count > 2 && !quorum.hasMajority
  }
}
