package import Cluster
package import Events
package import Primitives

/// A conclusion of a detector, as plain facts; the user-facing text comes from the rule's descriptor.
package struct Finding: Sendable {
  package var rule: Rule
  package var severity: Severity
  package var verdict: Certainty
  /// Start and end of the problem on the reference clock.
  package var began: Instant
  package var ended: Instant
  /// Whether the problem is over; nil if unknown or not applicable.
  package var healed: Bool?
  package var subject = Subject()
  package var operated = NodeID.none
  package var executed = NodeID.none
  package var owner = NodeID.none
  package var from = NodeID.none
  package var to = NodeID.none
  package var affected: [NodeID] = []
  package var measured: [Measure: Int64] = [:]
  package var alternatives: [CandidateCause] = []
  package var evidence: [Citation] = []
  /// The first record, from which the finding's id is derived; nil if the finding is about missing records.
  package var opener: Citation?
  /// The `ip:port`, client id or peer that identifies the finding; empty for a finding about a node.
  package var key = ""
  /// A value for the message text, such as a peer address, raft group or log name.
  package var detail = ""
  /// The rule that set the disposition of a `logged-error` finding.
  package internal(set) var decidedBy: DispositionRule?
  package var disposition: Disposition? { decidedBy?.disposition }
  /// Selects which of the rule's texts to use.
  package var variant = RuleVariant.main
  /// The variant of the latest occurrence, since `variant` may only say that the problem recurred.
  package var lastTime: RuleVariant?
  /// Details from the matching pattern, for a `logged-error` finding.
  @Boxed package var logged: LoggedError?
  /// The calls and their causes, for a `failed-calls` finding.
  @Boxed package var calls: FailedCalls?
  /// The instances of a finding about many, for `providers-vanished` and `dead-connection`.
  package var instances: [AffectedInstance] = []
  /// The services that have no healthy instance without them.
  package var emptyServices: [ServiceID] = []
  /// The first row of a `wrong-listing` finding.
  @Boxed var listing: WrongListing?
  /// The Nacos versions in use and their nodes, oldest version first.
  package var releases: [Release] = []
  /// The channel that carried the operation which the finding is about; nil for other findings.
  var channel: Channel?
  /// The raft groups that a `raft-member-missing` finding is about.
  var raftGroups: [String] = []

  package var isLoggedError: Bool { _logged.isSet }
  package var isAboutCalls: Bool { _calls.isSet }

  /// A hash that changes when the finding worsens, heals or affects other nodes.
  ///
  /// It is stable only within this process. Hashes can be summed to compare findings regardless of order.
  package var fingerprint: Int {
    var hasher = Hasher()
    hasher.combine(rule)
    hasher.combine(severity)
    hasher.combine(healed)
    hasher.combine(key)
    hasher.combine(opener?.ref)
    hasher.combine(affected)
    return hasher.finalize()
  }

  /// The most names that a title lists.
  private static let maxNamed = 12

  /// The first of some names in sorted order, for `detail`.
  package static func detail(naming names: [String]) -> String {
    let all = Set(names).sorted()
    return all.prefix(maxNamed).joined(separator: ", ")
      + (all.count > maxNamed ? " +\(all.count - maxNamed)" : "")
  }

  /// A Nacos version and the nodes that run it.
  package struct Release: Sendable {
    /// The version string as logged.
    package var version: String
    package var nodes: [NodeID]
    /// Addresses of nodes of which no log was read.
    package var others: [String]
  }

  /// How long a node must keep logging without a repeating fault for it to count as resolved, in ms.
  private static let quietMs = Tolerance.retryGap

  /// Returns the finding marked as healed at its last line if the node has since restarted or kept logging without it.
  package func healedIfQuiet(_ cluster: ClusterState) -> Finding {
    guard healed == false, logged == nil, let writer = from.isNone ? affected.first : from,
      !writer.isNone, let last = evidence.map(\.at).max()
    else { return self }
    let state = cluster.nodes[writer]
    let isRestarted =
      rule.descriptor.consequence == .ofNodes && state.restarts.contains { $0.at > ended }
    guard
      isRestarted
        || rule.descriptor.isRepeated && (state.lastSeen ?? .distantPast) - last > Finding.quietMs
    else { return self }
    var finding = self
    finding.healed = true
    finding.ended = last
    finding.severity = min(severity, .warning)
    return finding
  }

  /// The service, instance or client that a finding concerns; unknown parts are `.none`.
  package struct Subject: Sendable, Hashable {
    package var service = ServiceID.none
    package var instance = InstanceID.none
    package var client = ClientID.none
    package var persistent: Bool?
  }
}

/// A candidate cause of what an operation did or did not do.
package struct CandidateCause: Sendable, Hashable {
  package enum Name: String, CaseIterable, Sendable {
    case heartbeatAfterOffline = "heartbeat-after-offline"
    case reregisteredAfterOffline = "reregistered-after-offline"
    case offlineForgotten = "offline-forgotten"
    case offlineRecordExpired = "offline-record-expired"
    case offlineLostInBurst = "offline-lost-in-burst"
    case undoneByPeer = "undone-by-peer"
    case writeNotForwarded = "write-not-forwarded"
    case sync
    case staleRead = "stale-read"
    case operationFailed = "operation-failed"
    case operationMissedTarget = "operation-missed-target"
    case deleteHadNoEffect = "delete-had-no-effect"
    case ownerConflict = "owner-conflict"
    case clockSkew = "clock-skew"

    /// True for a cause that takes several nodes.
    package var needsCluster: Bool {
      switch self {
      case .undoneByPeer, .writeNotForwarded, .sync, .ownerConflict, .clockSkew: true
      default: false
      }
    }
  }

  package var name: Name
  package var verdict: Certainty
  package var because: Because
  /// The node that the explanation refers to, or `.none` for all.
  package var node = NodeID.none
  /// The number shown in the explanation: milliseconds, a count or an HTTP status.
  package var number: Int64 = 0
  package var evidence: [Citation] = []

  package init(
    _ name: Name, _ verdict: Certainty, _ because: Because, node: NodeID = .none,
    number: Int64 = 0, evidence: [Citation] = []
  ) {
    self.name = name
    self.verdict = verdict
    self.because = because
    self.node = node
    self.number = number
    self.evidence = evidence
  }

  /// Hashes only what varies most, because every operation's list of causes is looked up twice.
  package func hash(into hasher: inout Hasher) {
    let detail = number &+ Int64(node.rawValue) &+ (evidence.first?.ref.offset ?? 0)
    if detail != 0 { hasher.combine(detail) }
  }
}

/// How bad a finding is.
package enum Severity: String, Comparable, Sendable, CaseIterable {
  case info, notice, warning, critical

  /// The index in `allCases`, without a search: sorts compare severities often.
  package var rank: Int {
    switch self {
    case .info: 0
    case .notice: 1
    case .warning: 2
    case .critical: 3
    }
  }

  package static func < (a: Severity, b: Severity) -> Bool { a.rank < b.rank }
}
