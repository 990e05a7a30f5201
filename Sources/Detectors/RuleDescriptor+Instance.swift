import Analysis

// Rules about instances.
extension RuleDescriptor {
  static let deleteHadNoEffect = RuleDescriptor(
    .deleteHadNoEffect, about: .instance, severities: [.warning], detector: OperationRules.self,
    events: [.deregister, .clientConnect, .clientRemove, .removeUnknownClient],
    variants: [.main, .unseen])

  static let expiredWhileBeating = RuleDescriptor(
    .expiredWhileBeating, about: .instance, severities: [.critical], detector: ExpiryRules.self,
    events: [.autoDelete, .beat, .deregister, .healthyListChanged], role: .outcome,
    consequence: .ofCluster, variants: [.main, .refused],
    limits: [RuleLimit("alive", \ExpiryRules.alive)])

  static let ghostInstance = RuleDescriptor(
    .ghostInstance, about: .instance, severities: [.warning], detector: GhostRules.self,
    events: [
      .clientChange, .datumAdded, .datumRemoved, .beat, .unhealthy, .datumUnhealthy, .deregister,
      .autoDelete, .autoDeleteFailed, .switchChanged,
    ], variants: [.main, .loop, .deadClient, .refused],
    limits: [RuleLimit("silent", \GhostRules.silent), RuleLimit("removals", \GhostRules.removals)])

  static let healthCheckFailing = RuleDescriptor(
    .healthCheckFailing, about: .instance, severities: [.notice, .warning],
    detector: HealthCheckRules.self,
    events: [
      .unhealthy, .healthy, .datumAdded, .datumRemoved, .datumHealthy, .datumUnhealthy, .unlisted,
      .clientChange, .clientRemove, .autoDelete,
    ], dependsOnIntent: true, variants: [.main, .silent],
    limits: [RuleLimit("lasting", \HealthCheckRules.minDurationMs)])

  static let heartbeatAfterOffline = RuleDescriptor(
    .heartbeatAfterOffline, about: .instance, severities: [.info, .notice, .warning, .critical],
    detector: OperationRules.self,
    events: [.deregister, .update, .beat, .register, .datumAdded, .datumRemoved],
    variants: [.main, .unseen, .normal, .noReturn])

  static let hostGone = RuleDescriptor(
    .hostGone, about: .instance, severities: [.notice], detector: ServiceRules.self,
    events: [.datumRemoved, .unlisted], consequence: .ofNodes,
    limits: [RuleLimit("at-once", \ServiceRules.atOnce)])

  static let instanceExpired = RuleDescriptor(
    .instanceExpired, about: .instance, severities: [.notice], detector: ExpiryRules.self,
    events: [.autoDelete, .autoDeleteFailed, .beat, .deregister, .unhealthy, .datumUnhealthy],
    consequence: .ofNodes, variants: [.main, .unheard, .stays, .told, .goodbye, .again, .host],
    limits: [RuleLimit("one-host", \ExpiryRules.oneHost)])

  static let lostInRestart = RuleDescriptor(
    .lostInRestart, about: .instance, severities: [.warning, .critical],
    detector: SnapshotRules.self, events: [.clientRemove])

  static let massExpiry = RuleDescriptor(
    .massExpiry, about: .instance, severities: [.critical], detector: ExpiryRules.self,
    events: [.autoDelete, .beat, .healthyListChanged], consequence: .ofCluster,
    variants: [.main, .unmoved],
    limits: [
      RuleLimit("least", \ExpiryRules.minMassExpiryCount),
      RuleLimit("together", \ExpiryRules.maxGapMs),
    ])

  static let offlineForgotten = RuleDescriptor(
    .offlineForgotten, about: .instance, severities: [.notice, .critical],
    detector: OperationRules.self,
    events: [
      .update, .metadataExpired, .autoDelete, .datumEnabled, .datumDisabled, .version,
      .upgradedToV2,
    ], dependsOnIntent: true, variants: [.record, .v1])

  static let offlineInherited = RuleDescriptor(
    .offlineInherited, about: .instance, severities: [.notice, .warning],
    detector: OperationRules.self, events: [.register, .clientChange], dependsOnIntent: true,
    variants: [.main, .reconnect, .deploy])

  static let offlineLostInBurst = RuleDescriptor(
    .offlineLostInBurst, about: .instance, severities: [.notice, .critical],
    detector: OperationRules.self, events: [.update, .datumEnabled, .datumDisabled])

  static let offlineRecordExpired = RuleDescriptor(
    .offlineRecordExpired, about: .instance, severities: [.notice, .critical],
    detector: OperationRules.self, events: [.metadataExpired, .push], dependsOnIntent: true,
    variants: [.main, .reconnect])

  static let operationFailed = RuleDescriptor(
    .operationFailed, about: .instance, severities: [.notice, .warning],
    detector: OperationRules.self, events: [.deregister, .update, .forwardFailed], role: .outcome,
    consequence: .ofCluster,
    variants: [
      .main, .gone, .legacy, .unfinished, .failedAtOnce, .forwardTimedOut, .raftTimedOut, .done,
      .hidden,
    ])

  static let operationMissedTarget = RuleDescriptor(
    .operationMissedTarget, about: .instance, severities: [.notice, .warning],
    detector: OperationRules.self, events: [.deregister, .update],
    variants: [.main, .cluster, .twin, .persistent, .ephemeral])

  static let requestsRefused = RuleDescriptor(
    .requestsRefused, about: .instance, severities: [.warning], detector: RefusalRules.self,
    events: [.beatRefused, .register],
    variants: [.main, .unnamed, .failed, .legacy, .gone, .missing],
    limits: [
      RuleLimit("least", \RefusalRules.minCount), RuleLimit("apart", \RefusalRules.maxGapMs),
    ])

  static let reregisteredAfterOffline = RuleDescriptor(
    .reregisteredAfterOffline, about: .instance, severities: [.notice, .warning],
    detector: OperationRules.self,
    events: [.register, .clientConnect, .clientDisconnect, .clientChange], dependsOnIntent: true,
    variants: [.main, .address])

  static let serviceEmpty = RuleDescriptor(
    .serviceEmpty, about: .instance, severities: [.info, .notice, .warning],
    detector: ServiceRules.self,
    events: [
      .clientRemove, .clientDisconnect, .datumRemoved, .datumDisabled, .unlisted, .push,
      .serviceCleaned,
    ], consequence: .ofNodes,
    variants: [.main, .asked, .offline, .silent, .disconnected, .starting, .again],
    limits: [RuleLimit("empty", \ServiceRules.empty)])

  static let serviceFlapping = RuleDescriptor(
    .serviceFlapping, about: .instance, severities: [.warning], detector: ServiceRules.self,
    events: [.datumAdded, .datumRemoved, .listed, .unlisted, .clientRemove, .clientDisconnect],
    consequence: .ofNodes, variants: [.main, .client, .several],
    limits: [
      RuleLimit("least", \ServiceRules.minCount), RuleLimit("apart", \ServiceRules.maxGapMs),
    ])

  static let undoneByPeer = RuleDescriptor(
    .undoneByPeer, about: .instance, severities: [.notice, .critical],
    detector: OperationRules.self,
    events: [
      .deregister, .clientChange, .clientRemove, .clientAdd, .clientDelete, .datumAdded,
      .datumRemoved, .datumEnabled, .datumDisabled, .distroReceive, .verifyInvalid, .verifyResent,
      .checksumRepair,
    ], role: .outcome, consequence: .ofNodes, variants: [.main, .raft])

  static let writeNotForwarded = RuleDescriptor(
    .writeNotForwarded, about: .instance, severities: [.warning], detector: RegistrationRules.self,
    events: [.register, .deregister, .removeUnknownClient, .healthyListChanged], isStanding: true,
    variants: [.register, .delete])
}

// Rules about the propagation of changes between nodes.
extension RuleDescriptor {
  static let syncDelay = RuleDescriptor(
    .syncDelay, about: .spread, severities: [.warning, .critical], detector: OperationRules.self,
    events: [
      .update, .clientChange, .clientRemove, .clientAdd, .clientDelete, .datumAdded, .datumRemoved,
      .datumEnabled, .datumDisabled, .datum, .datumSame, .distroStart, .distroEnd, .distroReceive,
      .push,
    ], role: .outcome, consequence: .ofNodes, variants: [.distro, .raft])

  static let syncMissing = RuleDescriptor(
    .syncMissing, about: .spread, severities: [.critical], detector: OperationRules.self,
    events: [.update, .clientChange, .clientRemove, .checksumRepair, .push], role: .outcome,
    consequence: .ofNodes, variants: [.distro, .raft, .reconnect])
}

// Rules about the data that nodes and subscribers see.
extension RuleDescriptor {
  static let configFetchedRepeatedly = RuleDescriptor(
    .configFetchedRepeatedly, about: .view, severities: [.warning], detector: ConfigRules.self,
    events: [.configFetched], dependsOnIntent: true,
    variants: [.main, .namespace, .unreadable, .missing, .starting],
    limits: [RuleLimit("loop", \ConfigRules.loop), RuleLimit("missing", \ConfigRules.missing)])

  static let configNameDiffers = RuleDescriptor(
    .configNameDiffers, about: .view, severities: [.warning], detector: ConfigNameRules.self,
    events: [.configFetched, .configChanged], dependsOnIntent: true)

  static let emptyListPushed = RuleDescriptor(
    .emptyListPushed, about: .view, severities: [.warning], detector: EmptyListRules.self,
    events: [.push], consequence: .ofNodes, limits: [RuleLimit("settled", \EmptyListRules.settled)])

  static let failedCalls = RuleDescriptor(
    .failedCalls, about: .view, severities: [.warning], detector: FailedCallRules.self,
    events: [.callFailed, .unhealthy, .healthy],
    role: .outcome)

  static let emptyListIgnored = RuleDescriptor(
    .emptyListIgnored, about: .view, severities: [.notice, .warning],
    detector: IgnoredListRules.self,
    events: [.emptyListIgnored], variants: [.main, .unnamed, .unseen],
    limits: [RuleLimit("short", \IgnoredListRules.minDurationMs)])

  static let halfOpenConnection = RuleDescriptor(
    .halfOpenConnection, about: .view, severities: [.notice, .warning],
    detector: ClientCopyRules.self,
    events: [.clientDisconnect, .clientConnect], consequence: .ofNodes, variants: [.main, .again],
    limits: [RuleLimit("settled", \ClientCopyRules.settled)])

  static let pushFailed = RuleDescriptor(
    .pushFailed, about: .view, severities: [.warning], detector: PushRules.self,
    events: [.pushFailed, .pushAnswered, .push, .clientDisconnect], consequence: .ofNodes,
    variants: [.main, .udp, .loopback],
    limits: [
      RuleLimit("least", \PushRules.minCount), RuleLimit("apart", \PushRules.maxGapMs),
      RuleLimit("apart-udp", \PushRules.maxUDPGapMs),
      RuleLimit("least-udp", \PushRules.minUDPDurationMs),
    ])

  static let pushSlow = RuleDescriptor(
    .pushSlow, about: .view, severities: [.notice, .warning], detector: PushRules.self,
    events: [.push], consequence: .ofNodes,
    limits: [RuleLimit("slow", \PushRules.slow), RuleLimit("many", \PushRules.many)])

  static let listsDiffer = RuleDescriptor(
    .listsDiffer, about: .view, severities: [.warning, .critical], detector: nil, events: [],
    role: .outcome, variants: [.main, .missing, .offline, .differing])

  static let splitView = RuleDescriptor(
    .splitView, about: .view, severities: [.critical], detector: OperationRules.self,
    events: [
      .update, .catalogRead, .clientChange, .clientRemove, .datumAdded, .datumRemoved,
      .datumEnabled, .datumDisabled, .datum, .datumSame, .push, .raftApplyFailed,
    ], role: .outcome, consequence: .ofNodes,
    limits: [
      RuleLimit("differs", \OperationRules.splitLimit),
      RuleLimit("differs-1x", \OperationRules.splitLimitV1),
    ])

  static let staleRead = RuleDescriptor(
    .staleRead, about: .view, severities: [.notice], detector: OperationRules.self,
    events: [.update, .catalogRead, .push], consequence: .ofNodes, variants: [.main, .same])
}
