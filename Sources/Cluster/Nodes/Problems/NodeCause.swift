import Events

/// A reason why nodes do not work, or do not work together.
///
/// `definition` is the table of causes, and `remaining` the one function that turns observations into causes.
/// docs/contributing/causes.md says how to add one.
package enum NodeCause: String, CaseIterable, Sendable {
  case restart, pause, host
  case longCollection = "long-collection"
  case cpu
  case heapFull = "heap-full"
  case outOfFiles = "out-of-files"
  case diskFull = "disk-full"
  case lostLog = "lost-log"
  case database
  case nameLookup = "name-lookup"
  case clientsCut = "clients-cut"
  case majorityLost = "majority-lost"
  case cut, split, link
  case allLinks = "all-links"
  case oneWay = "one-way"
  case lossy
  case slowLink = "slow-link"
  case repeatedCuts = "repeated-cuts"
  case syncPort = "sync-port"
  case raftPort = "raft-port"
  case identity
  case outsideGroup = "outside-group"
  case changedAddress = "changed-address"
  case memberList = "member-list"
  case oldMode = "old-mode"

  /// A row of the table of causes.
  package struct Definition: Sendable {
    /// Where the fault lies.
    package enum Place: Sendable { case process, network, configuration, elsewhere }
    /// How bad the fault is before it has any consequence.
    package enum Urgency: Comparable, Sendable { case notice, warning, critical }

    package var kind: NodeProblem.Kind
    package var place: Place
    /// The signs that the cause always has (true) or never has (false).
    package var evidence: NodeSigns
    /// The further signs that it can bring about; any other sign excludes it.
    package var explains: Set<NodeSign> = []
    /// The channels that it blocks, each with the time in ms that it needs to recover afterwards.
    package var blocks: [NodeChannel: Int64]
    /// Below `proved` if something that no log shows would look the same.
    package var certainty = Certainty.proved
    package var urgency = Urgency.notice

    /// Stands in for a cause that is not identified, which may have blocked anything.
    package static let unknown = Definition(
      kind: .unidentified, place: .network, evidence: [:],
      blocks: Blocked.network.merging(Blocked.process, uniquingKeysWith: max), certainty: .possible,
      urgency: .warning)

    /// A fault of the network that lets some requests through.
    fileprivate static func unreliable(shownBy sign: NodeSign) -> Definition {
      Definition(
        kind: .lossy, place: .network, evidence: [.isMissed: true, sign: true],
        explains: [.worksSometimes, .lacksLeader, .isOfPair, .isOfAll], blocks: Blocked.network,
        certainty: .likely)
    }
  }

  package var definition: Definition { Self.table[self] ?? row }

  /// A row has several sets and dictionaries, so each is built only once.
  private static let table = Dictionary(uniqueKeysWithValues: allCases.map { ($0, $0.row) })

  private var row: Definition {
    switch self {
    case .restart:
      Definition(
        kind: .down, place: .process, evidence: [.hasEnded: true, .isAbsent: true],
        explains: [.isMissed, .lacksLeader, .collectsLong, .waitsForCPU],
        blocks: Blocked.process.adding(.copies, for: Tolerance.deadConnection))
    case .pause:
      Definition(
        kind: .paused, place: .process, evidence: [.isAbsent: true, .hasEnded: false],
        explains: [.isMissed, .lacksLeader, .waitsForCPU], blocks: Blocked.stalled)
    case .host:
      // A step of their common clock would look the same.
      Definition(
        kind: .paused, place: .process, evidence: [.isAbsent: true, .standsWithOthers: true],
        explains: [.isMissed, .lacksLeader], blocks: Blocked.stalled, certainty: .likely,
        urgency: .warning)
    case .longCollection:
      Definition(
        kind: .paused, place: .process, evidence: [.collectsLong: true],
        explains: [.isAbsent, .runsLate, .isMissed, .lacksLeader], blocks: Blocked.stalled)
    case .cpu:
      Definition(
        kind: .slow, place: .process, evidence: [.runsLate: true, .hasFullHeap: false],
        explains: [
          .isAbsent, .waitsForCPU, .isMissed, .lacksLeader, .worksSometimes, .isAlwaysDelayed,
          .isSometimesDelayed,
        ], blocks: Blocked.stalled,
        certainty: .likely, urgency: .warning)
    case .heapFull:
      Definition(
        kind: .heapFull, place: .process, evidence: [.hasFullHeap: true],
        explains: [.isAbsent, .runsLate, .collectsLong, .waitsForCPU, .isMissed, .lacksLeader],
        blocks: Blocked.stalled, urgency: .critical)
    case .outOfFiles:
      Definition(
        kind: .outOfFiles, place: .process, evidence: [.lacksFiles: true],
        explains: [.isMissed, .lacksLeader], blocks: Blocked.network.adding(.files).adding(.logs),
        urgency: .critical)
    case .diskFull:
      Definition(
        kind: .diskFull, place: .process, evidence: [.lacksDisk: true],
        explains: [.losesLines, .lacksLeader], blocks: Blocked.raft.adding(.disk).adding(.logs),
        urgency: .critical)
    case .lostLog:
      Definition(
        kind: .logHole, place: .elsewhere, evidence: [.losesLines: true],
        blocks: Blocked.only(.logs),
        certainty: .likely)
    case .database:
      Definition(
        kind: .database, place: .elsewhere, evidence: [.lacksDatabase: true],
        blocks: Blocked.only(.database), urgency: .critical)
    case .nameLookup:
      Definition(
        kind: .nameLookup, place: .network, evidence: [.failsLookups: true],
        blocks: Blocked.peers.adding(.names).adding(.database), urgency: .warning)
    case .clientsCut:
      Definition(
        kind: .clientsCut, place: .elsewhere, evidence: [.losesClients: true],
        blocks: Blocked.clients, certainty: .likely, urgency: .warning)
    case .oldMode:
      Definition(
        kind: .oldMode, place: .configuration, evidence: [.usesOldStore: true],
        blocks: Blocked.distro, urgency: .critical)
    case .majorityLost:
      Definition(
        kind: .majorityLost, place: .elsewhere, evidence: [.lacksMajority: true],
        blocks: Blocked.raft, urgency: .critical)
    case .cut:
      Definition(
        kind: .cutOff, place: .network, evidence: [.isMissed: true, .lacksLeader: true],
        blocks: Blocked.network)
    case .split:
      Definition(
        kind: .split, place: .network,
        evidence: [.isMissed: true, .isOfGroup: true, .lacksLeader: true],
        explains: [.lacksMajority], blocks: Blocked.network)
    case .link:
      Definition(
        kind: .link, place: .network, evidence: [.isMissed: true, .isOfPair: true],
        blocks: Blocked.peers)
    case .allLinks:
      Definition(
        kind: .link, place: .network, evidence: [.isMissed: true, .isOfAll: true],
        explains: [.lacksMajority], blocks: Blocked.network)
    case .oneWay:
      Definition(
        kind: .oneWay, place: .network,
        evidence: [.isMissed: true, .isOneWay: true, .lacksLeader: true], blocks: Blocked.network)
    case .lossy: .unreliable(shownBy: .isSometimesDelayed)
    case .slowLink: .unreliable(shownBy: .isAlwaysDelayed)
    case .repeatedCuts: .unreliable(shownBy: .failsInSpells)
    case .syncPort:
      // That Raft kept working is known only from the silence of its log.
      Definition(
        kind: .portClosed, place: .network, evidence: [.isMissed: true, .lacksLeader: false],
        explains: [.isOneWay, .isOfGroup], blocks: Blocked.distro, certainty: .likely)
    case .raftPort:
      Definition(
        kind: .portClosed, place: .network, evidence: [.isMissed: false, .lacksLeader: true],
        blocks: Blocked.raft, certainty: .likely)
    case .identity:
      Definition(
        kind: .misconfigured, place: .configuration,
        evidence: [.checksIdentity: true],
        explains: [.isMissed, .isOfAll, .lacksLeader, .lacksMajority], blocks: Blocked.peers,
        certainty: .likely)
    case .outsideGroup:
      Definition(
        kind: .outsideRaft, place: .configuration,
        evidence: [.isOutsideGroup: true, .lacksLeader: true, .hasLostAddresses: false],
        explains: [.isMissed], blocks: Blocked.only(.raft))
    case .changedAddress:
      Definition(
        kind: .addressChanged, place: .configuration,
        evidence: [.isOutsideGroup: true, .lacksLeader: true, .hasLostAddresses: true],
        explains: [.isMissed, .isUnlisted], blocks: Blocked.only(.raft))
    case .memberList:
      Definition(
        kind: .misconfigured, place: .configuration,
        evidence: [.isUnlisted: true, .hasLostAddresses: false],
        explains: [.isMissed, .lacksLeader, .isOutsideGroup], blocks: Blocked.peers)
    }
  }

  /// The causes that have their evidence and explain every sign, in the order of `causes`.
  ///
  /// `hidden` has further signs that no given log could show, and that therefore exclude no cause.
  package static func remaining(
    given observed: NodeSigns, hidden: Set<NodeSign> = [], among causes: [NodeCause] = allCases
  )
    -> [NodeCause]
  {
    causes.filter { cause in
      let row = cause.definition
      let hasEvidence = row.evidence.allSatisfy { sign, isExpected in
        observed[sign].map { $0 == isExpected }
          ?? (!isExpected || hidden.contains(sign) || sign.mayBeAssumed(given: observed))
      }
      return hasEvidence
        && observed.allSatisfy { !$1 || row.evidence[$0] == true || row.explains.contains($0) }
    }
  }

  /// The causes that could bring about one of the observed signs, and so would be suspected.
  package static func suggested(by observed: NodeSigns, among causes: [NodeCause]) -> [NodeCause] {
    causes.filter { cause in
      let row = cause.definition
      // Nobody suspects a cause whose particular sign is missing.
      return observed.contains { $1 && (row.evidence[$0] == true || row.explains.contains($0)) }
        && row.evidence.allSatisfy {
          !$1 || observed[$0] == true || $0 == .runsLate || $0.mayBeAssumed(given: observed)
        }
    }
  }
}

/// The sets of blocked channels that several causes share, with their times to recover.
private enum Blocked {
  static let distro = only(.distro).adding(.offlineStates, for: Tolerance.offlineStateExpiry)
  static let raft = [NodeChannel.raft: Tolerance.raftRecovery]
  static let clients = [
    NodeChannel.clients: Tolerance.reconnectAfterLoss, .offlineStates: Tolerance.offlineStateExpiry,
  ]
  static let peers = distro.merging(raft, uniquingKeysWith: max)
  static let network = peers.merging(clients, uniquingKeysWith: max).adding(.database).adding(
    .names)
  /// The database is left out, because a start that cannot reach it is a fault of its own.
  static let process = distro.merging(clients, uniquingKeysWith: max).adding(.raft).adding(.timers)
    .adding(.logs).adding(.names)
  static let stalled = process.adding(.database)

  static func only(_ channel: NodeChannel) -> [NodeChannel: Int64] { [channel: Tolerance.recovery] }
}

extension [NodeChannel: Int64] {
  fileprivate func adding(_ channel: NodeChannel, for recoveryMs: Int64 = Tolerance.recovery)
    -> Self
  {
    merging([channel: recoveryMs], uniquingKeysWith: Swift.max)
  }
}
