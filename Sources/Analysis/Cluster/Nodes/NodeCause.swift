/// Something that can be observed about a node while its peers have trouble with it.
package enum NodeSign: CaseIterable, Sendable {
  /// The member reports of its peers to it fail.
  case isMissed
  /// One process of it logs or answers all the time.
  case keepsRunning
  case hasNewProcess
  /// It does not follow the leader of a raft group.
  case lacksLeader
  /// The members of its raft group do not include its address.
  case isOutsideGroup
  /// At least half of the addresses in its raft group belong to no member of the cluster.
  case hasLostAddresses
  /// The member lists of its peers lack it.
  case isUnlisted
}

/// A reason why a node and its peers do not work together.
///
/// These look alike from the peers, so each is defined by the signs that go with it. A test checks that docs/members.md
/// has the same table.
package enum NodeCause: String, CaseIterable, Sendable {
  case restart, pause, cut
  case syncPort = "sync-port"
  case raftPort = "raft-port"
  case outsideGroup = "outside-group"
  case changedAddress = "changed-address"
  case memberList = "member-list"

  /// The signs that the cause has or lacks; it may or may not have the others.
  package var signs: [NodeSign: Bool] {
    switch self {
    case .restart: [.isMissed: true, .keepsRunning: false, .hasNewProcess: true]
    case .pause: [.isMissed: true, .keepsRunning: false, .hasNewProcess: false]
    case .cut:
      [
        .isMissed: true, .keepsRunning: true, .lacksLeader: true, .isOutsideGroup: false,
        .isUnlisted: false,
      ]
    case .syncPort: [.isMissed: true, .keepsRunning: true, .lacksLeader: false, .isUnlisted: false]
    case .raftPort:
      [
        .isMissed: false, .keepsRunning: true, .lacksLeader: true, .isOutsideGroup: false,
        .isUnlisted: false,
      ]
    case .outsideGroup:
      [
        .keepsRunning: true, .lacksLeader: true, .isOutsideGroup: true, .hasLostAddresses: false,
        .isUnlisted: false,
      ]
    case .changedAddress:
      [.keepsRunning: true, .lacksLeader: true, .isOutsideGroup: true, .hasLostAddresses: true]
    case .memberList: [.keepsRunning: true, .hasLostAddresses: false, .isUnlisted: true]
    }
  }

  /// The causes that no observation excludes, in the order of `allCases`; a missing key is a sign that is unknown.
  ///
  /// A cause is proved only if it alone remains. Being outside a group or a list must have been observed, since nothing
  /// else suggests it.
  package static func remaining(given observed: [NodeSign: Bool]) -> [NodeCause] {
    allCases.filter { cause in
      cause.signs.allSatisfy { sign, isExpected in
        observed[sign].map { $0 == isExpected }
          ?? !(isExpected && (sign == .isOutsideGroup || sign == .isUnlisted))
      }
    }
  }
}
