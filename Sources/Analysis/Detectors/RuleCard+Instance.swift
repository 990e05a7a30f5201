// Rules about instances.
extension RuleCard {
  static let deleteHadNoEffect = RuleCard(
    .deleteHadNoEffect, about: .instance, severities: [.warning], detector: OperationRules.self,
    events: [.deregister, .clientConnect, .clientRemove, .removeUnknownClient])

  static let expiredWhileBeating = RuleCard(
    .expiredWhileBeating, about: .instance, severities: [.critical], detector: ExpiryRules.self,
    events: [.autoDelete, .beat, .deregister, .healthyListChanged], role: .outcome,
    consequence: .ofCluster, variants: [.main, .refused],
    limits: [RuleLimit("alive", \ExpiryRules.alive)])

  static let ghostInstance = RuleCard(
    .ghostInstance, about: .instance, severities: [.warning], detector: GhostRules.self,
    events: [
      .clientChange, .datumAdded, .datumRemoved, .beat, .unhealthy, .datumUnhealthy, .deregister,
      .autoDelete, .autoDeleteFailed, .switchChanged,
    ], variants: [.main, .loop, .deadClient, .refused],
    limits: [RuleLimit("silent", \GhostRules.silent), RuleLimit("removals", \GhostRules.removals)])

  static let healthCheckFailing = RuleCard(
    .healthCheckFailing, about: .instance, severities: [.notice, .warning],
    detector: HealthCheckRules.self,
    events: [
      .unhealthy, .healthy, .datumAdded, .datumRemoved, .datumHealthy, .datumUnhealthy, .unlisted,
      .clientChange, .clientRemove, .autoDelete,
    ], dependsOnIntent: true, variants: [.main, .silent],
    limits: [RuleLimit("lasting", \HealthCheckRules.lasting)])

  static let heartbeatAfterOffline = RuleCard(
    .heartbeatAfterOffline, about: .instance, severities: [.info, .notice, .warning, .critical],
    detector: OperationRules.self,
    events: [.deregister, .update, .beat, .register, .datumAdded, .datumRemoved],
    variants: [.main, .unseen, .normal, .noReturn])

  static let hostGone = RuleCard(
    .hostGone, about: .instance, severities: [.notice], detector: ServiceRules.self,
    events: [.datumRemoved, .unlisted], consequence: .ofNodes,
    limits: [RuleLimit("at-once", \ServiceRules.atOnce)])

  static let instanceExpired = RuleCard(
    .instanceExpired, about: .instance, severities: [.notice], detector: ExpiryRules.self,
    events: [.autoDelete, .autoDeleteFailed, .beat, .deregister, .unhealthy, .datumUnhealthy],
    consequence: .ofNodes, variants: [.main, .unheard, .stays, .told, .goodbye, .again, .host],
    limits: [RuleLimit("one-host", \ExpiryRules.oneHost)])

  static let lostInRestart = RuleCard(
    .lostInRestart, about: .instance, severities: [.warning, .critical],
    detector: SnapshotRules.self, events: [.clientRemove])

  static let massExpiry = RuleCard(
    .massExpiry, about: .instance, severities: [.critical], detector: ExpiryRules.self,
    events: [.autoDelete, .beat, .healthyListChanged], consequence: .ofCluster,
    variants: [.main, .unmoved],
    limits: [RuleLimit("least", \ExpiryRules.many), RuleLimit("together", \ExpiryRules.together)])

  static let offlineForgotten = RuleCard(
    .offlineForgotten, about: .instance, severities: [.notice, .critical],
    detector: OperationRules.self,
    events: [
      .update, .metadataExpired, .autoDelete, .datumEnabled, .datumDisabled, .version,
      .upgradedToV2,
    ], dependsOnIntent: true, variants: [.record, .v1])

  static let offlineInherited = RuleCard(
    .offlineInherited, about: .instance, severities: [.notice, .warning],
    detector: OperationRules.self, events: [.register, .clientChange], dependsOnIntent: true,
    variants: [.main, .reconnect, .deploy])

  static let offlineLostInBurst = RuleCard(
    .offlineLostInBurst, about: .instance, severities: [.notice, .critical],
    detector: OperationRules.self, events: [.update, .datumEnabled, .datumDisabled])

  static let offlineRecordExpired = RuleCard(
    .offlineRecordExpired, about: .instance, severities: [.notice, .critical],
    detector: OperationRules.self, events: [.metadataExpired, .push], dependsOnIntent: true)

  static let operationFailed = RuleCard(
    .operationFailed, about: .instance, severities: [.notice, .warning],
    detector: OperationRules.self, events: [.deregister, .update, .forwardFailed], role: .outcome,
    consequence: .ofCluster, variants: [.main, .gone, .legacy, .unfinished, .done, .hidden])

  static let operationMissedTarget = RuleCard(
    .operationMissedTarget, about: .instance, severities: [.notice, .warning],
    detector: OperationRules.self, events: [.deregister, .update],
    variants: [.main, .persistent, .ephemeral])

  static let requestsRefused = RuleCard(
    .requestsRefused, about: .instance, severities: [.warning], detector: RefusalRules.self,
    events: [.beatRefused, .register],
    variants: [.main, .unnamed, .failed, .legacy, .gone, .missing],
    limits: [RuleLimit("least", \RefusalRules.least), RuleLimit("apart", \RefusalRules.apart)])

  static let reregisteredAfterOffline = RuleCard(
    .reregisteredAfterOffline, about: .instance, severities: [.notice, .warning],
    detector: OperationRules.self,
    events: [.register, .clientConnect, .clientDisconnect, .clientChange], dependsOnIntent: true,
    variants: [.main, .address])

  static let serviceEmpty = RuleCard(
    .serviceEmpty, about: .instance, severities: [.info, .notice, .warning],
    detector: ServiceRules.self,
    events: [
      .clientRemove, .clientDisconnect, .datumRemoved, .datumDisabled, .unlisted, .push,
      .serviceCleaned,
    ], consequence: .ofNodes,
    variants: [.main, .asked, .offline, .silent, .disconnected, .starting, .again],
    limits: [RuleLimit("empty", \ServiceRules.empty)])

  static let serviceFlapping = RuleCard(
    .serviceFlapping, about: .instance, severities: [.warning], detector: ServiceRules.self,
    events: [.datumAdded, .datumRemoved, .listed, .unlisted, .clientRemove, .clientDisconnect],
    consequence: .ofNodes, variants: [.main, .client, .several],
    limits: [RuleLimit("least", \ServiceRules.least), RuleLimit("apart", \ServiceRules.apart)])

  static let undoneByPeer = RuleCard(
    .undoneByPeer, about: .instance, severities: [.notice, .critical],
    detector: OperationRules.self,
    events: [
      .deregister, .clientChange, .clientRemove, .clientAdd, .clientDelete, .datumAdded,
      .datumRemoved, .datumEnabled, .datumDisabled, .distroReceive, .verifyInvalid, .verifyResent,
      .checksumRepair,
    ], role: .outcome, consequence: .ofNodes, variants: [.main, .raft])

  static let writeNotForwarded = RuleCard(
    .writeNotForwarded, about: .instance, severities: [.warning], detector: RegistrationRules.self,
    events: [.register, .deregister, .removeUnknownClient], isStanding: true,
    variants: [.register, .delete])
}

// Rules about the propagation of changes between nodes.
extension RuleCard {
  static let syncDelay = RuleCard(
    .syncDelay, about: .spread, severities: [.warning, .critical], detector: OperationRules.self,
    events: [
      .update, .clientChange, .clientRemove, .clientAdd, .clientDelete, .datumAdded, .datumRemoved,
      .datumEnabled, .datumDisabled, .datum, .datumSame, .distroStart, .distroEnd, .distroReceive,
      .push,
    ], role: .outcome, consequence: .ofNodes, variants: [.distro, .raft])

  static let syncMissing = RuleCard(
    .syncMissing, about: .spread, severities: [.critical], detector: OperationRules.self,
    events: [.update, .clientChange, .clientRemove, .checksumRepair, .push], role: .outcome,
    consequence: .ofNodes, variants: [.distro, .raft])
}

// Rules about the data that nodes and subscribers see.
extension RuleCard {
  static let configFetchedRepeatedly = RuleCard(
    .configFetchedRepeatedly, about: .view, severities: [.warning], detector: ConfigRules.self,
    events: [.configFetched], dependsOnIntent: true,
    variants: [.main, .namespace, .unreadable, .missing, .starting],
    limits: [RuleLimit("loop", \ConfigRules.loop), RuleLimit("missing", \ConfigRules.missing)])

  static let configNameDiffers = RuleCard(
    .configNameDiffers, about: .view, severities: [.warning], detector: ConfigNameRules.self,
    events: [.configFetched, .configChanged], dependsOnIntent: true)

  static let emptyListPushed = RuleCard(
    .emptyListPushed, about: .view, severities: [.warning], detector: EmptyListRules.self,
    events: [.push], consequence: .ofNodes, limits: [RuleLimit("settled", \EmptyListRules.settled)])

  static let halfOpenConnection = RuleCard(
    .halfOpenConnection, about: .view, severities: [.warning], detector: CopyRules.self,
    events: [.clientDisconnect, .clientConnect], consequence: .ofNodes,
    limits: [RuleLimit("settled", \CopyRules.settled)])

  static let pushFailed = RuleCard(
    .pushFailed, about: .view, severities: [.warning], detector: PushRules.self,
    events: [.pushFailed, .pushAnswered, .push], consequence: .ofNodes,
    variants: [.main, .udp, .loopback],
    limits: [
      RuleLimit("least", \PushRules.least), RuleLimit("apart", \PushRules.apart),
      RuleLimit("apart-udp", \PushRules.apartUDP), RuleLimit("least-udp", \PushRules.leastUDP),
    ])

  static let pushSlow = RuleCard(
    .pushSlow, about: .view, severities: [.notice, .warning], detector: PushRules.self,
    events: [.push], consequence: .ofNodes,
    limits: [RuleLimit("slow", \PushRules.slow), RuleLimit("many", \PushRules.many)])

  static let splitView = RuleCard(
    .splitView, about: .view, severities: [.critical], detector: OperationRules.self,
    events: [
      .update, .catalogRead, .clientChange, .clientRemove, .datumAdded, .datumRemoved,
      .datumEnabled, .datumDisabled, .datum, .datumSame, .push, .raftApplyFailed,
    ], role: .outcome, consequence: .ofNodes,
    limits: [
      RuleLimit("differs", \OperationRules.splitLimit),
      RuleLimit("differs-1x", \OperationRules.splitLimitV1),
    ])

  static let staleRead = RuleCard(
    .staleRead, about: .view, severities: [.notice], detector: OperationRules.self,
    events: [.update, .catalogRead, .push], consequence: .ofNodes, variants: [.main, .same])
}
