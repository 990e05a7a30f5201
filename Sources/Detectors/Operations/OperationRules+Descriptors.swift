import Cluster
import Events

extension RuleDescriptor {
  static let deleteHadNoEffect = RuleDescriptor(
    .deleteHadNoEffect, about: .instance, severities: [.warning], detector: OperationRules.self,
    events: [.deregister, .clientConnect, .clientRemove, .removeUnknownClient])

  static let heartbeatAfterOffline = RuleDescriptor(
    .heartbeatAfterOffline, about: .instance, severities: [.info, .notice, .warning, .critical],
    detector: OperationRules.self,
    events: [.deregister, .update, .beat, .register, .datumAdded, .datumRemoved])

  static let offlineForgotten = RuleDescriptor(
    .offlineForgotten, about: .instance, severities: [.notice, .critical],
    detector: OperationRules.self,
    events: [
      .update, .metadataExpired, .autoDelete, .datumEnabled, .datumDisabled, .version,
      .upgradedToV2,
    ], needs: [.distro, .raft, .clients], dependsOnIntent: true)

  static let offlineInherited = RuleDescriptor(
    .offlineInherited, about: .instance, severities: [.notice, .warning],
    detector: OperationRules.self, events: [.register, .clientChange],
    needs: [.distro, .raft, .clients], dependsOnIntent: true)

  static let offlineLostInBurst = RuleDescriptor(
    .offlineLostInBurst, about: .instance, severities: [.notice, .critical],
    detector: OperationRules.self, events: [.update, .datumEnabled, .datumDisabled])

  static let offlineRecordExpired = RuleDescriptor(
    .offlineRecordExpired, about: .instance, severities: [.notice, .critical],
    detector: OperationRules.self, events: [.metadataExpired, .push],
    needs: [.offlineStates, .raft], dependsOnIntent: true)

  static let operationFailed = RuleDescriptor(
    .operationFailed, about: .instance, severities: [.notice, .warning],
    detector: OperationRules.self, events: [.deregister, .update, .forwardFailed], role: .outcome,
    consequence: .ofCluster, needs: [.distro, .raft])

  static let operationMissedTarget = RuleDescriptor(
    .operationMissedTarget, about: .instance, severities: [.notice, .warning],
    detector: OperationRules.self, events: [.deregister, .update])

  static let reregisteredAfterOffline = RuleDescriptor(
    .reregisteredAfterOffline, about: .instance, severities: [.notice, .warning],
    detector: OperationRules.self,
    events: [.register, .clientConnect, .clientDisconnect, .clientChange], dependsOnIntent: true)

  static let undoneByPeer = RuleDescriptor(
    .undoneByPeer, about: .instance, severities: [.notice, .critical],
    detector: OperationRules.self,
    events: [
      .deregister, .clientChange, .clientRemove, .clientAdd, .clientDelete, .datumAdded,
      .datumRemoved, .datumEnabled, .datumDisabled, .distroReceive, .verifyInvalid, .verifyResent,
      .checksumRepair,
    ], role: .outcome, consequence: .ofNodes, needs: [.distro, .raft, .copies])

  static let syncDelay = RuleDescriptor(
    .syncDelay, about: .spread, severities: [.info, .warning, .critical],
    detector: OperationRules.self,
    events: [
      .update, .clientChange, .clientRemove, .clientAdd, .clientDelete, .datumAdded, .datumRemoved,
      .datumEnabled, .datumDisabled, .datum, .datumSame, .distroStart, .distroEnd, .distroReceive,
      .push,
    ], role: .outcome, consequence: .ofNodes, needs: [.distro, .raft, .copies],
    limits: [RuleLimit("late", \OperationRules.deliveryRules.lateLimit)])

  static let syncMissing = RuleDescriptor(
    .syncMissing, about: .spread, severities: [.info, .critical], detector: OperationRules.self,
    events: [.update, .clientChange, .clientRemove, .checksumRepair, .push], role: .outcome,
    consequence: .ofNodes, needs: [.distro, .raft, .copies])

  static let splitView = RuleDescriptor(
    .splitView, about: .view, severities: [.critical], detector: OperationRules.self,
    events: [
      .update, .catalogRead, .clientChange, .clientRemove, .datumAdded, .datumRemoved,
      .datumEnabled, .datumDisabled, .datum, .datumSame, .push, .raftApplyFailed,
    ], role: .outcome, consequence: .ofNodes, needs: [.distro, .raft, .copies],
    limits: [
      RuleLimit("differs", \OperationRules.deliveryRules.splitLimit, isForV1: false),
      RuleLimit("differs-1x", \OperationRules.deliveryRules.splitLimitV1, isForV1: true),
    ])

  static let staleRead = RuleDescriptor(
    .staleRead, about: .view, severities: [.notice], detector: OperationRules.self,
    events: [.update, .catalogRead, .push], consequence: .ofNodes, needs: [.distro, .raft, .copies])

  static let ownerMoved = RuleDescriptor(
    .ownerMoved, about: .nodes, severities: [.notice], detector: OperationRules.self,
    events: [.healthyListChanged], consequence: .ofCluster, needs: [.distro])
}
