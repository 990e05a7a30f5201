/// The state of the connection to one remote node.
///
/// Times are in ms since the epoch, on this machine's clock.
package struct NodeConnection: Equatable, Sendable {
  package enum State: Sendable {
    /// The first attempt has neither succeeded nor failed yet.
    case connecting
    /// The node answers, but the copy of its logs is not complete.
    case catchingUp
    case connected
    /// The last attempt failed; the state lasts until the node answers again.
    case lost
  }

  package let node: String
  package let address: String
  package var state: State
  /// When the state began; for a lost connection, when the copy was last complete.
  package var since: Int64
  /// Why the connection is lost, in the words of `ssh`, `kubectl` or `docker`.
  package var reason: String?
  /// The copy has everything that the node wrote before this time; nil until the first copy is complete.
  package var completeUntil: Int64?
  /// Whether the node answers but the path has never been found there, which suggests a typing error.
  package var lacksPath: Bool

  package init(
    node: String, address: String, state: State = .connecting, since: Int64, reason: String? = nil,
    completeUntil: Int64? = nil, lacksPath: Bool = false
  ) {
    (self.node, self.address, self.state, self.since) = (node, address, state, since)
    (self.reason, self.completeUntil, self.lacksPath) = (reason, completeUntil, lacksPath)
  }
}

/// The local copy of one remote node's logs.
package struct MirroredSource: Equatable, Sendable {
  package let node: String
  package let address: String
  /// Has the layout of the archive that `analyze` fetches: `logs`, `bin/logs` and `conf/cluster.conf`.
  package let directory: String
  /// Why the copy lacks data although the node is connected, such as an unreadable file.
  package var failure: String?
  /// Whether the copy is empty because another address of the node includes this one.
  package var isRedundant = false
  /// Whether the copy has left older logs behind.
  package var lacksOlderLogs = false
}
