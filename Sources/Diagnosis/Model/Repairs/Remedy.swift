package import Primitives

/// What to do about an unresolved issue; issues with equal remedies are one task.
package struct Remedy: Sendable, Hashable {
  package enum Step: String, Sendable, CaseIterable {
    // Requests that failed or had no effect.
    case retry, retryWithV3, retryElsewhere, retryWithCluster, retryOtherKind, removeOwnKind
    case offlineAgain, offlineAgainIfUnwanted, offlineInstead, offlineOrStop, offlineOldCopy
    case deregisterAgain, keepRunningAndRetry
    // Requests whose result or instance no line shows.
    case checkThenRetry, checkConsole, checkBeforeStop, checkThenOffline, checkEachList
    case askSender, retryIfMeant, retryIfOneWasMeant
    // Nodes that must be repaired first.
    case awaitNode, awaitRaft, awaitRepair
    // What `Plan` puts in place of a step that keeps the provider running.
    case stopNow
    // Empty services.
    case putOnline, start, alignNamespace
    // Saved lists.
    case findCause, askTogether, checkRealHealth, stopOrDisable, compareLists
    case enableInstance, raiseWeight, checkProbe, checkHeartbeats, compareNames

    /// True if the provider is to run until no node lists it.
    var keepsProviderRunning: Bool {
      switch self {
      case .awaitNode, .awaitRaft, .awaitRepair, .keepRunningAndRetry, .checkBeforeStop,
        .offlineInstead, .offlineOrStop, .checkThenOffline:
        true
      default: false
      }
    }
  }

  package internal(set) var step: Step
  /// The node, sender or namespace that the step is about; empty if it is about the nodes of the issue, or about none.
  package internal(set) var names: [InputText] = []
  /// The nodes to repair before the step can work.
  package internal(set) var blockedNodes: [InputText] = []
  /// The time by which the nodes drop the old connection that keeps the instance listed.
  package internal(set) var connectionExpiry: NodeTime?
  /// The address of the instance to put online.
  package internal(set) var instance: InputText?
  package internal(set) var caveat: OfflineRequest.Caveat?
  package internal(set) var bug: KnownBug?
}

/// A time, with the clock on which to show it.
package struct NodeTime: Sendable, Hashable {
  package let milliseconds: Int64
  package let clock: NodeClock
}
