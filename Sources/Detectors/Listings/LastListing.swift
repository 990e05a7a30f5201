import Cluster
import Events
import Primitives

/// The last known state of an instance in the list of one node.
struct LastListing {
  let node: NodeID
  let step: ListingStep
  /// The time at which its state began; nil if that is not known.
  let since: Instant?
  /// The node's last list, or its last retained line about the instance.
  var evidence: Citation?
  /// True if the node's logs reveal offline instances, through pushed lists or 1.x data.
  var logsOfflines = false
  var mayBeRestored = false

  var reason: ListingReason? { step.reason }

  /// Nil if unknown.
  var isShown: Bool? {
    switch reason {
    case _ where mayBeRestored: nil
    // A request that timed out is not known to have changed anything.
    case .failedWrite: true
    case .neverRegistered: false
    default: step.state.isListed
    }
  }

  /// False if the instance has left the node, or none of its lines shows it any more.
  var isHeld: Bool {
    step.state != .gone
      && ![.beforeLogs, .neverRegistered, .noNamingLog, .unnamedDeparture].contains(reason)
  }
}

extension LastListing {
  /// Takes the last state that the logs of a server show, even if the server has stopped since.
  init(on node: NodeID, in listings: InstanceHistory, _ life: ProviderLife?) {
    var step = listings.tracks[node].last
    // A node that has logged the removal no longer holds the instance, although its push is still due.
    if step.reason == .missedPush, life?.holdings[node].last.state == .absent { step.assume(.gone) }
    self.init(
      node: node, step: step, since: listings.tracks[node].since,
      evidence: listings.transitions[node].last?.evidence.last)
  }
}
