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
  }

  package var kind: Kind
  /// The failed node, or both ends of a broken link.
  package var nodes: [NodeID]
  /// Start and end on the reference clock; an ongoing problem ends with the logs.
  package var began: Instant
  package var ended: Instant
  package var isOver: Bool
  package var verdict: Certainty
  package var evidence: [Citation]
  /// True if a node that was down had been shut down cleanly.
  package var isOrderly: Bool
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
  /// True if the closed port carries instance synchronisation, false if it carries raft.
  package var isDataPort = false
  /// True if one raft group has a leader again while others stay stuck, so the port may be open by now.
  package var isPartlyRecovered = false
  /// True for a cut that only the other nodes noticed: connections to the node failed while it kept running.
  package var isInboundOnly = false
  /// True if a paused node answered a peer between its pauses.
  package var isIntermittent = false
  /// True if the misconfigured nodes reject each other's server identity.
  package var isIdentityMismatch = false
  /// The causes that nothing excludes, if there are several; `kind` is then the likeliest.
  package var candidates: [NodeCause] = []
  /// True if the logs of a node that was down begin with its start, as those of a replaced pod do.
  package var lacksEarlierLogs = false
  /// The outage according to the pod's status; `nodes` is empty if no log of that node was read.
  package var pod: PodOutage?
  /// The raft groups that the nodes are not in.
  package var groups: [String] = []
  /// The longest time that a request waited for a slow node, in ms; 0 if unknown.
  package var longest: Int64 = 0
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
  }

  package var tolerance: Tolerance { Tolerance(memberCount: memberCount) }

  /// True if the problem stops registrations from being synchronised between nodes.
  package var blocksSync: Bool {
    switch kind {
    case .cutOff, .link, .unreachable: true
    case .portClosed: isDataPort
    default: false
    }
  }

  /// True if the problem stops only what goes through raft.
  package var isRaftOnly: Bool {
    switch kind {
    case .outsideRaft, .addressChanged, .leaderless: true
    case .portClosed: !isDataPort
    default: false
    }
  }

  /// True if the problem can keep a change that `channel` carries from a node.
  package func blocks(_ channel: Channel) -> Bool {
    guard isRaftOnly else { return kind != .logHole }
    return channel.group.map { groups.isEmpty || groups.contains($0.rawValue) } ?? false
  }

  /// True if only the groups of persistent instances are affected, as on 1.4, so that an offline still works.
  package var sparesOfflines: Bool {
    !groups.isEmpty && groups.allSatisfy { $0 == RaftGroup.persistentData.rawValue }
  }

  /// True if the node's process did not run, so that it answered nobody.
  package var isUnresponsive: Bool { kind == .down || kind == .paused || kind == .silent }

  /// True if the affected nodes cannot reliably make or receive changes to instances.
  package var blocksChanges: Bool { kind != .slow && kind != .logHole && !sparesOfflines }

  /// True if `moment` lies within the problem's duration, extended by the given margins in ms.
  package func lasts(at moment: Instant, before: Int64, after behind: Int64) -> Bool {
    moment >= began - before && moment <= ended + behind
  }
}
