import Cluster
import Events

/// One node's view of its cluster, taken from its logs, its answers or a pasted member list.
///
/// Members are named by `host:port` of their main port, also in raft groups.
package struct MemberView: Sendable, Equatable {
  package enum State: String, Sendable {
    case up = "UP"
    case suspicious = "SUSPICIOUS"
    case down = "DOWN"
    /// The node lists the member, and the source does not show a state.
    case unknown = "?"

    /// Whether the node's reports to the member fail.
    package var isMissed: Bool { self == .suspicious || self == .down }
  }

  /// One raft group as the node sees it.
  ///
  /// A node never clears `leader`, and only the leader's `members` are current.
  package struct RaftGroup: Sendable, Equatable {
    package var leader: String?
    package var term: Int64?
    package var members: [String]?
    /// The error that stopped the group on this node.
    package var error: String?
    /// True if the node itself has logged that it is not among `members`.
    package var excludesNode = false

    package init(
      leader: String? = nil, term: Int64? = nil, members: [String]? = nil, error: String? = nil
    ) {
      (self.leader, self.term, self.members, self.error) = (leader, term, members, error)
    }
  }

  /// The node's address or, if nothing shows that, a name for it.
  package var address: String
  package var version: String?
  /// The node's member list; nil if it is unknown.
  package var members: [String: State]?
  /// The raft groups by name; nil if they are unknown, and empty if the node has never had a leader.
  package var groups: [String: RaftGroup]?
  /// True if member reports use the sync port, false if they use the main port.
  package var reportsByGRPC = true
  /// True if no peer has reported to the node yet, as in the first seconds after its start.
  package var hasJustStarted = false
  /// True if the node says that it is not ready to leave 1.x mode; it still does after double writing has ended.
  package var awaitsUpgrade = false
  /// The suspicious members whose failed reports the node does not count, so that it never drops them.
  package var uncounted: [String] = []

  package init(address: String, version: String? = nil) {
    (self.address, self.version) = (address, version)
  }

  /// Converts a list of raft addresses, as raft logs them, to sorted member addresses.
  static func members(ofRaft list: String) -> [String] {
    MemberList.addresses(list).map(MemberPort.raft.member).sorted()
  }
}
