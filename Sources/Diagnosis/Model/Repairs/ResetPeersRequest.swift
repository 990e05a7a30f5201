import Cluster
import Events

/// The request that gives the raft groups of every node a new list of members.
///
/// It was tried on 2.2.3, 2.5.1 and 3.0.3 (docs/members.md).
package struct ResetPeersRequest: Sendable {
  /// The main addresses of all members.
  package let members: [String]
  package let api: NodeAPI

  /// Nil if an address is not safe in a command.
  init?(members: [String], api: NodeAPI) {
    guard members.count > 1, members.allSatisfy({ MemberList.urlHost($0) == $0 }) else {
      return nil
    }
    self.members = members
    self.api = api
  }

  package var raftAddresses: [String] { members.map(MemberPort.raft.address) }
}
