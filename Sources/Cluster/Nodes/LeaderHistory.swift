package import Events
package import Primitives

/// Who led each Raft group, as each node logged it, and when a node had no leader.
package struct LeaderHistory: Sendable {
  /// The last leader that a node logged, which it never clears.
  package struct Leader: Sendable {
    /// With the Raft port.
    package var address: String
    package var term: Int64?
    package var line: Citation
  }

  /// By node and group name.
  private(set) var followed: [NodeID: [String: Leader]] = [:]
  private(set) var outages: [NodeID: [RaftGroup: [Connectivity.Outage]]] = [:]
  /// The node that won the last election of each group.
  package private(set) var elected: [NameID: NodeID] = [:]
  /// The highest term that a leader of each group has had.
  package private(set) var terms: [NameID: Int64] = [:]

  mutating func recordPreVote(_ event: Event, in group: RaftGroup) {
    Connectivity.extend(
      &outages[event.node, default: [:]][group, default: []], by: event,
      maxGapMs: Tolerance.preVoteGap, isActive: true)
  }

  /// Records a line that names a leader or its term, or with which a node begins a group.
  mutating func record(_ event: Event, _ names: SymbolTable) {
    let (node, name, term) = (event.node, names.text(event.name), event.raftTerm)
    guard event.kind != .raftInitialized else {
      followed[node]?[name] = nil
      return
    }
    // An event that arrived too late for the merged timeline is not the last election.
    if !event.flags.contains(.late) {
      if event.kind == .raftBecameLeader { elected[event.name] = node }
      terms[event.name] = max(term, terms[event.name] ?? 0)
    }
    guard event.kind != .raftLogEmpty else { return }
    let leader = Leader(
      address: names.text(event.peer), term: term > 0 ? term : followed[node]?[name]?.term,
      line: Citation(event))
    followed[node, default: [:]][name] = leader
    guard let group = RaftGroup(rawValue: name), let own = outages[node]?[group],
      let outage = own.last, event.at > outage.last, outage.end(asOf: event.at) == nil
    else { return }
    outages[node]?[group]?[own.count - 1].recovered = event.at
  }
}
