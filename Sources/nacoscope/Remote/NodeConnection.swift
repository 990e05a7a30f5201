/// The state of the connection to one remote node.
///
/// Times are in ms since the epoch, on this machine's clock.
struct NodeConnection: Equatable, Sendable {
  enum State: Sendable {
    /// The first attempt has neither succeeded nor failed yet.
    case connecting
    /// The node answers, but the copy of its logs is not complete.
    case catchingUp
    case connected
    /// The last attempt failed; the state lasts until the node answers again.
    case lost
  }

  let node: String
  let address: String
  var state = State.connecting
  /// When the state began; for a lost connection, when the copy was last complete.
  var since: Int64
  /// Why the connection is lost, in the words of `ssh`, `kubectl` or `docker`.
  var reason: String?
  /// The copy has everything that the node wrote before this time; nil until the first copy is complete.
  var completeUntil: Int64?
  /// Whether the node answers but the path has never been found there, which suggests a typing error.
  var lacksPath = false
}

/// The local copy of one remote node's logs.
struct MirroredSource: Equatable, Sendable {
  let node: String
  let address: String
  /// Has the layout of the archive that `analyze` fetches: `logs`, `bin/logs` and `conf/cluster.conf`.
  let directory: String
  /// Why the copy lacks data although the node is connected, such as an unreadable file.
  var failure: String?
  /// Whether the copy is empty because another address of the node includes this one.
  var isRedundant = false
}
