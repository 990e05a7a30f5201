package import Cluster
package import Events
package import Primitives

/// One of the instances of a finding about many.
package struct AffectedInstance: Sendable {
  /// Has only a host or a client if no line names what that had registered.
  package var key: InstanceKey
  package var from: Instant
  /// Nil if it goes on.
  package var to: Instant?
}

/// One unbroken period in which a serving node's list contradicted what an instance should have been.
package struct WrongListing: Sendable {
  package enum Kind: String, CaseIterable, Sendable {
    /// The node lists an instance that was taken offline, removed or stopped.
    case stale
    /// The node does not list an instance that runs and is online, or calls it unhealthy.
    case missing
  }

  /// What went wrong inside Nacos, whatever set it off.
  package enum Mechanism: String, CaseIterable, Sendable {
    /// The node holds a copy of a connection that the provider has replaced.
    case oldConnection = "old-connection"
    /// An offline or online did not arrive: through Raft or, on 1.x, through Distro.
    case offlineNotReceived = "offline-not-received"
    case removalNotReceived = "removal-not-received"
    case registrationNotReceived = "registration-not-received"
    /// The node had hidden or removed the instance, and lists it again.
    case cameBack = "came-back"
    /// The request got an error, or changed nothing on any node.
    case requestFailed = "request-failed"
    case droppedWhileAlive = "dropped-while-alive"
    /// A restarted node serves without the instance.
    case notLoaded = "not-loaded"
    /// The node keeps a connection that has long been silent.
    case deadConnection = "dead-connection"
    /// The node got the change, and threw an exception.
    case copyFailed = "copy-failed"
    /// The provider's requests to register get an error.
    case registrationFailed = "registration-failed"
    /// The node is in 1.x mode.
    case oldStore = "old-store"
    case unknown
  }

  /// How a node came to drop an instance that was running.
  package enum Drop: Sendable {
    /// Its heartbeats did not reach the node that checked them.
    case heartbeats
    /// The clock of that node was set forward.
    case clock
    /// Its provider had lost its connection.
    case connection
    /// Its provider stayed connected, and the node removed its copy of that connection.
    case copy
  }

  package var kind: Kind
  package var key: InstanceKey
  package var node: NodeID
  package var from: Instant
  /// Nil if it goes on.
  package var to: Instant?
  /// True if it ends only because the node stopped, or its logs no longer show the instance.
  package var isCutShort = false
  package var isCertain: Bool
  package var mechanism: Mechanism
  /// Set for `Mechanism.droppedWhileAlive`, if the logs show the provider.
  package var drop: Drop?
  /// When the fault struck: for an old connection, the time of the reconnect.
  var origin: Instant
  /// The last connection of a gRPC provider, and whether it was between two connections when the row began.
  var connection: (last: ClientID, isReconnecting: Bool)?
  /// The ids of the requests that the list contradicts, oldest first.
  package var operations: [Int] = []
  package var evidence: [Citation]
  /// The longest part of it in which the node listed no healthy instance of the service.
  package var emptyPeriod: Range<Instant>?
  /// The instances of the service at that time; nil if the logs may not show all.
  package var roster: ServiceRoster?
  /// The hosts that held the wrong list, as far as the node's push log shows them.
  package var subscribers: [NameID] = []

  /// The index of the node problem that explains it.
  package func cause(among problems: NodeProblemIndex) -> Int? {
    let all = problems.all
    let needs: [NodeChannel] =
      switch mechanism {
      case .oldConnection: [.clients]
      case .offlineNotReceived: [.raft, .distro]
      case .droppedWhileAlive: [.clients, .distro]
      case .removalNotReceived, .registrationNotReceived, .notLoaded, .registrationFailed,
        .oldStore, .unknown:
        [.distro]
      case .deadConnection, .copyFailed: []
      // The findings of the request know more.
      case .cameBack, .requestFailed: []
      }
    let near = problems.blocking(needs, at: origin).filter {
      mechanism != .oldStore || all[$0].kind == .oldMode
    }
    let lasting = near.filter { all[$0].lasts(at: origin, within: all[$0].tolerance.firstFailure) }
    return lasting.last { all[$0].involves(anyOf: [node]) } ?? lasting.last ?? near.last
  }
}
