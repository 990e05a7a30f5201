import Detectors

extension Report.Finding {
  /// True if the finding is of that rule and, if one is given, that variant.
  func matches(_ rule: Rule, _ variant: RuleVariant? = nil) -> Bool {
    self.rule == rule.rawValue && (variant == nil || self.variant == variant?.rawValue)
  }

  var start: Int64 { interval.from ?? interval.to ?? 0 }

  /// True for a setting or limitation that holds all the time, as opposed to something that happened.
  var isStandingRisk: Bool {
    isStanding && !matches(.writeNotForwarded, .delete) || isAboutLogs
      || matches(.upgradeUnfinished) || matches(.switchChanged) || isRisk
  }

  /// True for a warning about what can break later, which is no task and changes no exit status.
  var isRisk: Bool { matches(.clusterRisk) }

  /// True if the finding reports that several instances of one host left together.
  var isHostLoss: Bool { matches(.hostGone) || matches(.instanceExpired, .host) }

  var isRaftError: Bool {
    variant.hasPrefix("alipay-jraft.") || variant.hasPrefix("protocol-raft.")
  }

  /// True for an error of raft itself, or of a change that raft did not take.
  var isRaftSymptom: Bool {
    isRaftError || variant == "naming-server.metadata-failed"
      || reason == "reasons-server.metadata-operation"
  }

  /// True if a node kept an old state of an instance.
  var isStaleListing: Bool {
    matches(.syncMissing) || matches(.syncDelay) || matches(.splitView) || isFromAnswers
  }

  /// True for a fault that a problem of any node can bring about.
  var mayFollowNodeProblem: Bool {
    switch knownRule {
    case .offlineForgotten, .offlineInherited, .offlineRecordExpired, .lostInRestart, .massExpiry,
      .pushFailed, .pushSlow, .serviceFlapping:
      true
    case .loggedError: isRaftSymptom
    default: mayHaveReason && calls == nil
    }
  }

  var isRaftOutage: Bool {
    matches(.raftGroupStuck) || matches(.raftNoLeader) || matches(.raftMemberMissing)
  }

  /// True for a bad result of an operation that would be the same in a healthy cluster.
  var hasOwnCause: Bool {
    matches(.heartbeatAfterOffline) || matches(.deleteHadNoEffect)
      || matches(.operationMissedTarget)
  }

  /// True if the finding reports that an operation failed, was late or was undone.
  var isAboutOperation: Bool {
    switch knownRule {
    case .offlineForgotten, .offlineInherited, .offlineLostInBurst, .offlineRecordExpired,
      .operationFailed, .reregisteredAfterOffline, .undoneByPeer, .writeNotForwarded, .syncDelay,
      .syncMissing, .splitView:
      true
    default: hasOwnCause
    }
  }

  /// True if the finding comes from the answers of the members, not from logs.
  var isFromAnswers: Bool { matches(.listsDiffer) }

  /// The start of the last period in which a service had no instance.
  var lastEmptiedAt: Int64? { interval.to.map { $0 - (measured[.emptyMs] ?? 0) } }
}

extension Report.FailedCalls {
  func has(_ cause: FailedCalls.Cause) -> Bool { stages.contains { $0.cause == cause } }
}
