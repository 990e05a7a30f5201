/// The reason why a state is unknown, or differs from the last request.
package enum ListingReason: String, CaseIterable, Sendable {
  /// The node is not running.
  case down
  /// The node stood still.
  case paused
  /// The node's logs end long before the others.
  case logsEnd
  /// The connection over which the logs are followed is lost.
  case notConnected
  /// The node's naming-server.log is missing.
  case noNamingLog
  /// The instance may have registered before the logs begin, and no line shows it since.
  case beforeLogs
  /// The instance is registered, but no list shows whether it is offline.
  case noList
  /// The list that followed an offline is the first in the logs, so another instance may be the one that it leaves out.
  case noEarlierList
  /// Some instance left the service, and no line shows which.
  case unnamedDeparture
  /// The node's logs have a gap in which it may have applied a change.
  case logHole
  /// A part of the node's naming-server.log, such as the file of a day, was not read.
  case logsMissing
  /// All servers slept, and no line has shown the instance since.
  case slept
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
  /// The node's log ends before it would show a change that other nodes have logged.
  case changeNotLogged
  /// The provider reconnected, and the node may still hold its previous connection.
  case heldTwice
  /// A list lacks the instance, but no request explains that: its subscriber may have asked for other Nacos clusters.
  case partialList
  /// The last request named another Nacos cluster, and changed nothing.
  case otherCluster
  /// The last request changed only one of the two instances at the address.
  case twin
  /// The instance registered with `enabled=false`.
  case registeredDisabled
  /// A request may have missed the instance, because lines spell its IPv6 address in several ways.
  case otherSpelling
  /// An operator raised the level of a log that would show a change.
  case logMuted
  /// The consumer serves its failover files instead of the list that it logs.
  case failover
  /// The consumer ignored an empty list.
  case ignoredEmptyList
  /// The consumer closed one Nacos client and keeps running, so the list may be in use or not.
  case clientClosed
  /// The consumer's last list was not logged in full.
  case incompleteList
  /// The consumer has lost its connection and keeps its last list.
  case disconnected

  /// The reason for a state that naming-server.log would not have shown; nil if it would have.
  init?(_ answer: Coverage.Answer) {
    switch answer {
    case .yes, .stoodStill: return nil
    case .missing, .beginsLater: self = .noNamingLog
    case .endsEarlier: self = .logsEnd
    case .disconnected: self = .notConnected
    case .muted: self = .logMuted
    case .hole, .droppedLines: self = .logHole
    }
  }

  /// True if there is evidence of a change to this instance, rather than only a lack of logs.
  package var suggestsChange: Bool {
    switch self {
    case .down, .logsEnd, .notConnected, .noNamingLog, .logHole, .neverRegistered, .noAccessLog,
      .unidentifiedWrite, .incompleteList, .disconnected, .paused, .beforeLogs, .noList, .logMuted,
      .failover, .clientClosed, .otherSpelling, .logsMissing, .slept:
      false
    default: true
    }
  }
}
