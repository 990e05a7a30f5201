import Primitives

/// Something that was observed about some nodes during one period, and that says nothing yet about its cause.
package enum NodeSign: CaseIterable, IntegerKey, Sendable {
  package var bits: UInt64 { UInt64(unsafe unsafeBitCast(self, to: UInt8.self)) }

  // MARK: a node's own evidence

  /// Its process ended: it logged a shutdown, or a new process began.
  case hasEnded
  /// It did nothing for a while.
  case isAbsent
  /// Other nodes stood still at the same moments.
  case standsWithOthers
  /// Its timers ran late again and again.
  case runsLate
  /// Full collections freed little, or it ran out of memory.
  case hasFullHeap
  /// Collections that had enough CPU time fill most of its stalls.
  case collectsLong
  /// Its collections took much longer than the CPU time that they used.
  case waitsForCPU
  case lacksFiles
  /// It could not resolve the name of a running peer.
  case failsLookups
  case lacksDatabase
  case lacksDisk
  /// A log has no lines for a time in which the node worked.
  case losesLines
  /// Most of its clients fell silent.
  case losesClients
  /// It is in 1.x mode, and its peers are not.
  case usesOldStore

  // MARK: members

  /// The member lists of its peers lack it.
  case isUnlisted
  /// The members of its raft group do not include its address.
  case isOutsideGroup
  /// At least half of the addresses in its raft group belong to no member of the cluster.
  case hasLostAddresses
  /// The nodes have just begun to check each other's server identity, or raft says that it differs.
  case checksIdentity

  // MARK: between nodes

  /// Member reports to or from it fail.
  case isMissed
  /// It does not follow the leader of a raft group.
  case lacksLeader
  /// Requests succeed between the failures.
  case worksSometimes
  /// Every sync that succeeds is slow.
  case isAlwaysDelayed
  /// Some syncs are prompt, and others take as long as a packet that is sent again.
  case isSometimesDelayed
  /// All requests fail for a while, and all are prompt in between.
  case failsInSpells
  /// Requests in the opposite direction work.
  case isOneWay
  /// Only two nodes lose each other.
  case isOfPair
  /// Several nodes reach each other, but none of the rest.
  case isOfGroup
  /// No node reaches any other.
  case isOfAll
  /// Several connections fail, but they cut off no node or group.
  case isIrregular
  /// The nodes that run and reach each other are too few to elect a leader.
  case lacksMajority

  /// True for evidence about the node's own process or host, as opposed to its contact with others.
  package var isOwnEvidence: Bool { Self.allCases.prefix { $0 != .isUnlisted }.contains(self) }

  /// Whether a cause may count on the sign although nothing shows it either way.
  ///
  /// That holds for what only a missing log would show. The other signs must be observed.
  func mayBeAssumed(given observed: NodeSigns) -> Bool {
    switch self {
    case .hasEnded, .isAbsent, .isMissed, .lacksLeader, .hasLostAddresses: true
    case .hasFullHeap: observed[.runsLate] == true
    case .isAlwaysDelayed, .isSometimesDelayed, .failsInSpells: observed[.worksSometimes] == true
    default: false
    }
  }
}

/// The signs that were observed (true) or would have been and were not (false); a missing key is unknown.
package typealias NodeSigns = [NodeSign: Bool]
