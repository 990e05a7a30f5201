package import Primitives

// Writers whose logs have stopped arriving because the connection to them is lost. Their silence is no evidence.
extension ClusterState {
  /// Returns `moment`, or the earlier time from which the node's logs are unavailable.
  package func observedTime(of node: NodeID, at moment: Instant) -> Instant {
    min(moment, disconnectedSince[node] ?? moment)
  }

  package func isDisconnected(_ node: NodeID, at moment: Instant) -> Bool {
    observedTime(of: node, at: moment) < moment
  }

  /// The number of members that may have received a request at `moment` that no available log shows.
  package func unreadMemberCount(at moment: Instant) -> Int {
    let members =
      membership.history.hasChanged ? memberCount(at: moment) : membership.maxMemberCount
    return max(0, members - readMemberCount(at: moment))
      + disconnectedSince.count { role(of: $0.key) == .server && $0.value < moment }
  }
}
