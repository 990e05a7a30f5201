package import Events
package import Primitives

/// A failure of nodes or the links between them, which is the common cause of several findings.
package struct NodeProblem: Sendable {
  /// The type of node or link failure.
  package enum Kind: String, CaseIterable, Sendable {
    /// One node is partitioned from all others but keeps logging.
    case cutOff = "cut-off"
    /// Two nodes do not reach each other, and a third reaches both, as far as is known.
    case link
    /// Only the traffic through one port fails.
    case portClosed = "port-closed"
    /// A node's logs stop and resume without a restart.
    case paused
    /// A node's logs stop and its peers cannot reach it; no later line shows whether it was paused or down.
    case silent
    /// A node's process ended; it is over when the next one is up.
    case down
    /// A node gets hardly any CPU: it answers, but late.
    case slow
    /// A node's logs pause while it works: its disk is full, or a file was lost.
    case logHole = "log-hole"
    /// A node does not match its peers' member lists, or announces an address that none of them knows.
    case misconfigured
    /// A node cannot reach several peers, and without their logs nothing shows which side is at fault.
    case unreachable
    /// A node runs and is a member of the cluster, but not of its raft groups.
    case outsideRaft = "outside-raft"
    /// The raft groups consist of addresses that the nodes no longer have.
    case addressChanged = "address-changed"
    /// No node knows a raft leader, and nothing shows why.
    case leaderless
    /// A node lacks many of the instances that all others list.
    case missingCopy = "missing-copy"
    /// Several nodes reach each other, but none of the rest.
    case split
    /// Only the connections to a node fail, or only those from it.
    case oneWay = "one-way"
    /// Some requests between nodes fail, and others succeed.
    case lossy
    /// So many nodes are away that Raft has no leader.
    case majorityLost = "majority-lost"
    case heapFull = "heap-full"
    case outOfFiles = "out-of-files"
    case diskFull = "disk-full"
    /// Nodes cannot reach their database.
    case database
    /// Most clients no longer reach the nodes.
    case clientsCut = "clients-cut"
    /// A node cannot resolve the names of its peers.
    case nameLookup = "name-lookup"
    /// A node of 2.0 or 2.1 lists from its store for 1.x, which its peers no longer update.
    case oldMode = "old-mode"
    /// No known cause fits what was observed.
    case unidentified

    package var isOfNetwork: Bool {
      self != .leaderless && usualCause?.definition.place == .network
    }

    /// The cause that stands for the kind where no signs are known.
    package var usualCause: NodeCause? {
      switch self {
      case .silent: .pause
      case .unreachable: .cut
      case .portClosed, .leaderless: .raftPort
      case .misconfigured: .memberList
      default: Self.firstCauses[self]
      }
    }

    private static let firstCauses = Dictionary(
      firstOf: NodeCause.allCases.map { ($0.definition.kind, $0) })
  }

  package var kind: Kind
  /// The only cause that remains or, of several `candidates`, the likeliest; nil if none does.
  package var cause: NodeCause? { didSet { definition = cause?.definition ?? .unknown } }
  /// The row of `cause` in the table of causes.
  package private(set) var definition: NodeCause.Definition
  /// What was observed.
  package var signs: NodeSigns = [:]
  /// For a problem without a cause, the causes that would be suspected but do not fit.
  package var excluded: [NodeCause] = []
  /// Who reached whom; empty unless connections between more than two nodes are in question.
  package var reach: [LinkReach] = []
  /// The failed nodes, or both ends of a broken link.
  package var nodes: [NodeID]
  /// Start and end on the reference clock; an ongoing problem ends with the logs.
  package var began: Instant
  package var ended: Instant
  package var isOver: Bool
  package var verdict: Certainty
  package var evidence: [Citation]
  /// True if a node that was down had been shut down cleanly.
  package var isOrderly: Bool
  /// True if a node that is down was removed from the members, which ends the problem once it has stopped.
  package var hasLeft = false
  /// True for maintenance that has gone as it should so far.
  package var isPlanned = false
  /// True for the orderly restart of a standalone server, which is no part of the faults around it.
  package var isRestartOfSingleServer = false
  /// True if a node that was down failed to start before it came up.
  package var hadFailed: Bool
  /// True if a node that is down has begun to start again.
  package var isStarting = false
  /// The only node that reported a broken link or port, in which case the other end may just have been paused.
  package var reporter = NodeID.none
  /// Addresses of the peers involved whose logs were not read.
  package var peers: [String] = []
  /// The number of the closed port; 0 for other kinds of problem.
  package var port = 0
  /// True if one raft group has a leader again while others stay stuck, so the port may be open by now.
  package var isPartlyRecovered = false
  /// When a closed port was open again, if some raft groups needed longer to recover.
  package var repairedAt: Instant?
  /// When a node that did not answer was removed from the members, without having left for good.
  package var removedAt: Instant?
  /// True for a cut that only the other nodes noticed: connections to the node failed while it kept running.
  package var isInboundOnly = false
  /// True if a paused node answered a peer between its pauses.
  package var isIntermittent = false
  /// True for a slow node that never stood still and that no peer lost.
  package var isMild = false
  /// The causes that nothing excludes, if there are several; `kind` is then the likeliest.
  package var candidates: [NodeCause] = []
  /// True if the logs of a node that was down begin with its start, as those of a replaced pod do.
  package var lacksEarlierLogs = false
  /// True if a node that was down had not been started yet, while its peers had; likewise for unreachable `peers`.
  package var isFirstStart = false
  /// True if other nodes fell silent or ran late at the same time.
  package var isShared = false
  /// The name of the missing log that would decide between the candidates, or between a crash and a shutdown.
  package var decidingLog: String?
  /// The collector whose pauses stopped the node, if its log names it.
  package var collector: CollectorPause.Collector?
  /// True if the GC log of a slow node begins after the problem did.
  package var lacksEarlierCollections = false
  /// The outage according to the pod's status; `nodes` is empty if no log of that node was read.
  package var pod: PodOutage?
  /// The raft groups that the nodes are not in.
  package var groups: [String] = []
  /// The address that the raft groups of a single server still have, and its present one, both with the main port.
  package var move: (from: String, to: String)?
  /// The longest time that a request waited for a slow node, in ms; 0 if unknown.
  package var longest: Int64 = 0
  /// The longest time for which the node stood still, in ms; 0 if unknown.
  package var longestStallMs: Int64 = 0
  /// The number of collections that left the heap full, or of the clients that were lost.
  package var count = 0
  /// The number of members when it began.
  package var memberCount = 3
  /// Indices of the findings that this problem caused.
  package var findings: [Int] = []

  package init(
    kind: Kind, nodes: [NodeID], began: Instant, ended: Instant, isOver: Bool, verdict: Certainty,
    evidence: [Citation] = [], isOrderly: Bool = false, hadFailed: Bool = false
  ) {
    (self.kind, self.nodes, self.began, self.ended) = (kind, nodes, began, ended)
    (self.isOver, self.verdict, self.evidence) = (isOver, verdict, evidence)
    (self.isOrderly, self.hadFailed) = (isOrderly, hadFailed)
    let usualCause = kind.usualCause
    (cause, definition) = (usualCause, usualCause?.definition ?? .unknown)
  }

  package var tolerance: Tolerance { Tolerance(memberCount: memberCount) }

  package var blockage: Blockage {
    Blockage(
      definition, began: began, ended: isOver ? ended : nil, memberCount: memberCount,
      runsLate: signs[.runsLate] == true)
  }

  package func blocks(_ channel: NodeChannel) -> Bool { definition.blocks[channel] != nil }

  /// True if the problem concerns one of these nodes; a lost majority concerns all.
  package func involves(anyOf others: [NodeID]) -> Bool {
    signs[.lacksMajority] == true || nodes.contains(where: others.contains)
  }

  /// True if running nodes do not get each other's registrations because of the network.
  package var blocksSync: Bool { definition.place == .network && cause != nil && blocks(.distro) }

  /// True if the problem stops only what goes through raft.
  package var isRaftOnly: Bool { blocks(.raft) && !blocks(.distro) }

  /// True if the problem can keep a change that `channel` carries from a node.
  package func canDelay(_ channel: Channel) -> Bool {
    guard isRaftOnly else { return blocks(.distro) }
    return channel.group.map { groups.isEmpty || groups.contains($0.rawValue) } ?? false
  }

  /// True if only the groups of persistent instances are affected, as on 1.4, so that an offline still works.
  package var sparesOfflines: Bool {
    !groups.isEmpty && groups.allSatisfy { $0 == RaftGroup.persistentData.rawValue }
  }

  /// True if the node's process did not run at all, so that it answered nobody.
  package var isUnresponsive: Bool {
    kind == .down || kind == .paused || kind == .silent
      || cause == nil && signs[.isAbsent] == true
  }

  /// True if HTTP providers that know only the affected nodes cannot deliver their heartbeats.
  package var stopsHeartbeats: Bool { isUnresponsive || kind == .outOfFiles }

  /// True if all gRPC clients of the affected nodes lose their connections.
  package var endsConnections: Bool { isUnresponsive || kind == .clientsCut }

  /// True if the affected nodes cannot reliably make or receive changes to instances.
  package var blocksChanges: Bool {
    (blocks(.distro) || blocks(.raft)) && !isMild && !sparesOfflines
  }

  /// True if `moment` lies within the problem's duration, extended on both sides by a margin in ms.
  package func lasts(at moment: Instant, within margin: Int64 = 0) -> Bool {
    moment >= began - margin && moment <= ended + margin
  }
}

extension [NodeProblem] {
  /// The time in which any of the problems lasts, extended on both sides by a margin in ms.
  package func times(within margin: Int64 = 0) -> PeriodSet {
    PeriodSet(
      borrowed.map { ($0.began - margin)..<Swift.max($0.began - margin, $0.ended + margin + 1) })
  }
}
