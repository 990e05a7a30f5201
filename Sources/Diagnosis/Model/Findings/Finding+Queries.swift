package import Detectors
import Primitives

extension Facts.Finding {
  /// True if the finding is of that rule and, if one is given, that variant.
  package func matches(_ rule: Rule, _ variant: RuleVariant? = nil) -> Bool {
    guard let variant else { return self.rule == rule.rawValue }
    return self.rule == rule.rawValue && self.variant == variant.rawValue
  }

  package func matches(anyOf rules: Rule...) -> Bool { rules.contains { $0.rawValue == rule } }

  package var start: Int64 { interval.from ?? interval.end }
  /// The end so far, if it continues.
  package var end: Int64 { interval.to ?? start }

  /// True if consumers were left without an instance that works.
  var isOutage: Bool { isAboutCalls || isEmptyService }

  /// True for a setting or limitation that holds all the time, as opposed to something that happened.
  package var isStandingRisk: Bool {
    switch knownRule {
    case .upgradeUnfinished, .switchChanged, .clusterRisk: true
    case .writeNotForwarded where variant == RuleVariant.delete.rawValue: false
    default: isStanding || isAboutLogs
    }
  }

  /// True for instances that a fault has cut off, while they are harm.
  package var isOngoingDrop: Bool { healed == false && matches(.providersVanished) }

  /// True if it is also about clients whose instances no line names.
  package var hasUnnamedInstances: Bool { instances.contains { $0.subject.service == nil } }

  /// True for a warning about what can break later, which is no task and changes no exit status.
  package var isRisk: Bool { matches(.clusterRisk) }

  /// True if the finding reports that several instances of one host left together.
  package var isHostLoss: Bool { matches(.hostGone) || matches(.instanceExpired, .host) }

  package var isRaftError: Bool {
    variant.hasPrefix("alipay-jraft.") || variant.hasPrefix("protocol-raft.")
  }

  /// True for an error of raft itself, or of a change that raft did not take.
  var isRaftSymptom: Bool {
    isRaftError || variant == "naming-server.metadata-failed"
      || reason == "reasons-server.metadata-operation"
  }

  /// True if a node kept an old state of an instance.
  var isStaleListing: Bool {
    matches(anyOf: .syncMissing, .syncDelay, .splitView, .wrongListing, .listsDiffer)
  }

  /// True if a problem of any node can bring it about; failed calls and services that were emptied on request have their
  /// own explanation.
  package var dependsOnCluster: Bool {
    if let calls { return calls.has(.nodeBehind) }
    if isEmptyService, nodes.operated != nil { return false }
    guard !hasOwnCause, !isUnrelatedError, disposition != .harmless else { return false }
    return !needs.isEmpty || !isAboutInstance
  }

  /// True for a logged error that cannot make a list wrong, such as one about a configuration.
  var isBesideRegistry: Bool { loggedError?.isBesideRegistry == true && severity < .critical }

  /// True for such an error if no problem of a node can cause it either.
  var isUnrelatedError: Bool { isBesideRegistry && loggedError?.mayFollowNodeProblem == false }

  private var loggedError: LoggedError? {
    if case .rule(let details) = origin { details.error } else { nil }
  }

  /// True for a malfunction that can make any request fail or arrive late.
  var breaksChanges: Bool { matches(.syncBehind) || matches(.ownerUnreachable, .main) }

  package var isRaftOutage: Bool {
    matches(anyOf: .raftGroupStuck, .raftNoLeader, .raftMemberMissing)
  }

  /// True for a bad result of an operation that would be the same in a healthy cluster.
  var hasOwnCause: Bool {
    matches(anyOf: .heartbeatAfterOffline, .deleteHadNoEffect, .operationMissedTarget)
  }

  /// True if the finding reports that an operation failed, was late or was undone.
  package var isAboutOperation: Bool {
    switch knownRule {
    case .offlineForgotten, .offlineInherited, .offlineLostInBurst, .offlineRecordExpired,
      .operationFailed, .reregisteredAfterOffline, .undoneByPeer, .writeNotForwarded, .syncDelay,
      .syncMissing, .splitView:
      true
    default: hasOwnCause
    }
  }

  /// True if its advice is to correct a state that has since ended.
  package var needsNoRepair: Bool {
    // The advice for an expired copy is an upgrade.
    guard !isOngoing, !matches(.wrongListing, .copy) else { return false }
    return isMalfunction || matches(anyOf: .wrongListing, .pushFailed, .serviceEmpty)
      || isAboutOperation && !isStaleListing
  }

  /// True if the finding comes from the answers of the members, not from logs.
  package var isFromAnswers: Bool { matches(.listsDiffer) }

  /// The start of its latest occurrence, as far as that is known.
  package var latestStart: Int64 { (wasEmptyAgain ? lastEmptiedAt : recurredAt) ?? start }

  /// The start of the last period in which a service had no instance.
  package var lastEmptiedAt: Int64? { interval.to.map { $0 - (measured[.emptyMs] ?? 0) } }

  /// Sorts by severity, then by certainty, then by start.
  fileprivate var weight: (Int, Int, Int64, String) {
    let doubt =
      switch verdict {
      case .proved: 0
      case .likely: 1
      default: 2
      }
    return (-severity.rank, doubt, interval.lowerBound, id)
  }

  package func isWorse(than other: Self) -> Bool { weight < other.weight }
}

extension [Facts.Finding] {
  package var worstFirst: Self { sorted(on: { $0.weight }, by: <) }
}
