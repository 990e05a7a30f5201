package import Events
package import Primitives

/// What one provider did, and what each node held of it, across its reconnects and restarts.
package struct ProviderLife {
  /// What the provider last did, or what was last asked for it.
  package struct Stage {
    package enum Kind: String, CaseIterable, Sendable {
      case unknown
      /// It registered before the logs begin.
      case running
      case registered
      /// A fault took its connection, and it will be back with another.
      case reconnecting
      case reconnected
      /// A fault took its connection or its heartbeats, and it did not come back.
      case vanished
      /// It was gone just before a fault seems to begin, so that it may have stopped or been cut off.
      case lostNearFault
      case deregistered, disconnected
      /// Its heartbeats have stopped, and Nacos's timers still run.
      case silent
      case expired
      /// Its connection has been silent for longer than Nacos should keep it.
      case unresponsive
      /// It keeps asking to register, and gets an error.
      case rejected
      case offline, online, deleted

      /// Whether the nodes should list the instance; nil if either is right.
      package var shouldBeListed: Bool? {
        switch self {
        case .unknown, .vanished, .lostNearFault, .silent: nil
        case .running, .registered, .reconnecting, .reconnected, .online, .rejected: true
        case .deregistered, .disconnected, .expired, .unresponsive, .offline, .deleted: false
        }
      }
    }

    package var kind: Kind
    package var since: Instant
    package var line: Citation?
    /// The id of the request.
    package var operation: Int?

    package init(
      _ kind: Kind, since: Instant = .distantPast, line: Citation? = nil, operation: Int? = nil
    ) {
      (self.kind, self.since, self.line, self.operation) = (kind, since, line, operation)
    }
  }

  /// What one node's own lines say that it holds.
  package struct Holding {
    package enum State: Comparable { case absent, unknown, held }

    package var state: State
    package var isHealthy = true
    /// True if only a peer logged the last change of health.
    var isHealthInferred = false
    /// Only 1.x logs this.
    package var isEnabled: Bool?
    /// If the node holds only a connection that the provider has replaced: when it did that.
    package var replacedAt: Instant?
    /// True if the node holds such a connection, alone or beside the new one.
    var hasOldCopy = false
    /// True if the node has had no line about the instance since it started.
    package var isAfterStart = false
    /// True if the node is in 1.x mode, and this is the content of its old store.
    package var isInOldStore = false
    package var line: Citation?
    /// The time from which the list shows what the node itself logged, and the kind of that line.
    var dating: (at: Instant, basis: VisibilityTransition.EvidenceKind)?
    /// If the state is unknown because earlier knowledge has ended: what ended it.
    var doubt: ListingReason?
  }

  package var key: InstanceKey
  /// The provider's connections, oldest first; empty if it registers over HTTP.
  package var connections: [ClientID] = []
  /// True if other connections from the host publish the service at the same time, so that it does not identify the instance.
  package var sharesHost = false
  /// The periods in which another connection of the host may have been the same instance.
  package var twinTimes: [Range<Instant>] = []
  package var stages = Steps(Stage(.unknown))
  /// The times at which it registered.
  package var arrivals: [Instant] = []
  /// One for each server, in node order.
  package var holdings: [Steps<Holding>] = []

  mutating func enter(_ kind: Stage.Kind, at moment: Instant, _ line: Citation? = nil) {
    stages.set(Stage(kind, since: moment, line: line), from: moment)
  }
}
