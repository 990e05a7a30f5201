import Cluster
import Events
import Primitives

/// Recognises the raft lines of a node that has started before the other members.
///
/// Until a majority runs, it asks for votes and fails to connect, just as it would with a closed port. The logs of
/// its peers tell the two apart, and so do its member reports, which use another port.
struct MemberWait: Sendable {
  /// How long members are assumed to start later if no log shows whether they run, in ms.
  static let patienceMs = OwnDuration.minutes(5)

  private struct Start: Sendable {
    var at: Instant
    /// The groups that have had a leader since.
    var ledGroups: Set<NameID> = []
    /// The last failure on another port, by host.
    var misses: [Substring: Instant] = [:]
    /// The last failed raft request to each host that has not answered since the first election.
    var unanswered: [Substring: Instant] = [:]
  }
  private var starts: [NodeID: Start] = [:]

  mutating func observe(_ event: Event, _ cluster: ClusterState) {
    guard let began = cluster.nodes[event.node].raftStart else { return }
    if starts[event.node]?.at != began { starts[event.node] = Start(at: began) }
    switch event.kind {
    case .raftLeader, .raftBecameLeader:
      starts[event.node]?.ledGroups.insert(event.name)
    case .memberReportFailed, .memberUnhealthy, .portUnanswered:
      guard !event.peer.isNone else { return }
      starts[event.node]?.misses[RaftRules.host(cluster.names.text(event.peer))] = event.at
    case .raftRpcFailed:
      guard !event.peer.isNone, let start = starts[event.node] else { return }
      let host = RaftRules.host(cluster.names.text(event.peer))
      if let last = start.unanswered[host] ?? cluster.nodes[event.node].firstLeader,
        event.at - last <= Tolerance.raftErrorGap
      {
        starts[event.node]?.unanswered[host] = event.at
      }
    default: break
    }
  }

  /// True for a pre-vote of a node that has had no leader since its start, while too few members run to elect one.
  func awaitsMajority(_ preVote: Event, _ cluster: ClusterState) -> Bool {
    guard let start = starts[preVote.node], !start.ledGroups.contains(preVote.name) else {
      return false
    }
    let now = preVote.at
    let size = max(2, cluster.membership.memberCount(at: now))
    let peers = cluster.servers.filter {
      $0 != preVote.node && cluster.membership.wasMember($0, at: now)
    }
    let running = peers.map { isRunning($0, at: now, cluster) }
    if 2 * (1 + running.count { $0 == true }) > size { return false }
    if 2 * (size - running.count { $0 == false }) <= size { return true }
    guard cluster.coverage.has(.nacosCluster, on: preVote.node) else {
      return now - start.at <= Self.patienceMs
    }
    let missed = start.misses.values.count { now - $0 <= Tolerance.recovery }
    return 2 * (size - missed) <= size
  }

  /// True for a failed request of the first leader to a member that does not seem to run yet.
  func awaitsPeer(_ failure: Event, _ cluster: ClusterState) -> Bool {
    let host = RaftRules.host(cluster.names.text(failure.peer))
    guard let start = starts[failure.node], start.unanswered[host] == failure.at else {
      return false
    }
    guard cluster.coverage.has(.nacosCluster, on: failure.node) else {
      return failure.at - start.at <= Self.patienceMs
    }
    return start.misses[host].map { failure.at - $0 <= Tolerance.recovery } ?? false
  }

  /// Nil if the logs of the node begin later, and would not show its start.
  private func isRunning(_ node: NodeID, at moment: Instant, _ cluster: ClusterState) -> Bool? {
    let state = cluster.nodes[node]
    guard state.firstSeen != nil else {
      return cluster.coverage.has(.nacos, on: node) ? false : nil
    }
    return state.lastStop == nil && cluster.runsNormally(node, at: moment)
  }
}
