/// The state of one instance on each node and in each consumer's list.
package struct InstanceStatus: Sendable {
  package var service: ServiceID
  /// The instance, or `.none` for a gRPC client whose port no log names.
  package var instance: InstanceID
  package var host: NameID
  package var weight: InstanceWeight?
  /// One entry per server, in node order.
  package var nodes: [InstanceListing] = []
  package var consumers: [InstanceListing] = []
  /// The id of the last write that changed the instance.
  package var lastOperation: Int?

  /// True if the instance is or may be offline, is unhealthy or has weight 0, or if nodes or consumers disagree.
  package var needsAttention: Bool {
    // On a node, unlike in a consumer's list, this state always follows an offline.
    if nodes.contains(where: { $0.state == .hidden }) { return true }
    let all = nodes + consumers
    if all.contains(where: {
      $0.state == .offline || $0.state == .unhealthy || $0.reason?.suggestsChange == true
    }) {
      return true
    }
    return all.contains { $0.state == .online }
      && (weight?.value == 0 || all.contains { $0.state.isListed == false })
  }
}

/// The state of an instance on one node or in one consumer's list.
package struct InstanceListing: Sendable {
  /// The reason why a state is unknown, or differs from the last request.
  package enum Reason: String, CaseIterable, Sendable {
    /// The node is not running.
    case down
    /// The node's logs end long before the others.
    case logsEnd
    /// The connection over which the logs are followed is lost.
    case notConnected
    /// The node's naming-server.log is missing, or begins after the registration.
    case noNamingLog
    /// The node's logs have a gap in which it may have applied a change.
    case logHole
    /// Only requests or applications name the address.
    case neverRegistered
    /// An offline would have left no line: the node pushed no list, and an access log is missing.
    case noAccessLog
    /// A request without a logged target may have changed the instance.
    case unidentifiedWrite
    /// The node's list leaves out some instance, and its size does not show which.
    case ambiguousList
    /// Several gRPC instances share the host and are in different states.
    case sharedAddress
    /// The last request timed out, and may still have been applied.
    case failedWrite
    /// The offline state expired, or the instance registered again long after the request.
    case offlineMayHaveExpired
    /// Raft trouble since the change would not have been logged yet.
    case tooRecent
    /// Raft trouble would be in a log that was not read.
    case noRaftLog
    /// The node has a problem that can keep changes from it.
    case nodeProblem
    /// The node has a subscriber, but has not pushed the change.
    case missedPush
    /// The node has had no raft leader since before the change.
    case noLeader
    /// The node still lists the instance after its offline or removal.
    case notApplied
    /// The consumer's last list was not logged in full.
    case incompleteList
    /// The consumer has lost its connection and keeps its last list.
    case disconnected

    /// True if there is evidence of a change to this instance, rather than only a lack of logs.
    var suggestsChange: Bool {
      switch self {
      case .down, .logsEnd, .notConnected, .noNamingLog, .logHole, .neverRegistered, .noAccessLog,
        .unidentifiedWrite, .incompleteList, .disconnected:
        false
      default: true
      }
    }
  }

  package var writer: NodeID
  package var state: ListingState
  package var since: Instant?
  package var isInferred = false
  package var reason: Reason?
  /// The time from which `reason` applies.
  package var reasonSince: Instant?
  /// The node that a consumer is connected to.
  package var server: NodeID?

  static func unknown(_ writer: NodeID, _ reason: Reason, since: Instant? = nil) -> InstanceListing
  {
    InstanceListing(writer: writer, state: .unknown, reason: reason, reasonSince: since)
  }
}
