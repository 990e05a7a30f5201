// Made by `make patterns` of the files under patterns/rules/. Do not edit.
// swift-format-ignore-file

/// The stable id of each kind of finding.
package enum Rule: String, CaseIterable, Sendable {
  case clockSkew = "clock-skew"
  case clusterMisconfigured = "cluster-misconfigured"
  case clusterRisk = "cluster-risk"
  case configFetchedRepeatedly = "config-fetched-repeatedly"
  case configNameDiffers = "config-name-differs"
  case connectionFlapping = "connection-flapping"
  case deleteHadNoEffect = "delete-had-no-effect"
  case emptyListIgnored = "empty-list-ignored"
  case emptyListPushed = "empty-list-pushed"
  case expiredWhileBeating = "expired-while-beating"
  case failedCalls = "failed-calls"
  case ghostInstance = "ghost-instance"
  case halfOpenConnection = "half-open-connection"
  case healthCheckFailing = "health-check-failing"
  case heartbeatAfterOffline = "heartbeat-after-offline"
  case hostGone = "host-gone"
  case instanceExpired = "instance-expired"
  case listsDiffer = "lists-differ"
  case logGap = "log-gap"
  case logLoss = "log-loss"
  case logMissing = "log-missing"
  case loggedError = "logged-error"
  case lostInRestart = "lost-in-restart"
  case massExpiry = "mass-expiry"
  case memberFlapping = "member-flapping"
  case nodeRestarted = "node-restarted"
  case nodeSilent = "node-silent"
  case nodeSlow = "node-slow"
  case offlineForgotten = "offline-forgotten"
  case offlineInherited = "offline-inherited"
  case offlineLostInBurst = "offline-lost-in-burst"
  case offlineRecordExpired = "offline-record-expired"
  case operationFailed = "operation-failed"
  case operationMissedTarget = "operation-missed-target"
  case ownerConflict = "owner-conflict"
  case ownerMoved = "owner-moved"
  case peersRefuse = "peers-refuse"
  case pushFailed = "push-failed"
  case pushSlow = "push-slow"
  case raftDataEmpty = "raft-data-empty"
  case raftElections = "raft-elections"
  case raftGroupStuck = "raft-group-stuck"
  case raftMemberMissing = "raft-member-missing"
  case raftNoLeader = "raft-no-leader"
  case redirectRefused = "redirect-refused"
  case requestsRefused = "requests-refused"
  case reregisteredAfterOffline = "reregistered-after-offline"
  case serviceEmpty = "service-empty"
  case serviceFlapping = "service-flapping"
  case splitView = "split-view"
  case staleRead = "stale-read"
  case switchChanged = "switch-changed"
  case syncDelay = "sync-delay"
  case syncFailed = "sync-failed"
  case syncMissing = "sync-missing"
  case syncSilent = "sync-silent"
  case undoneByPeer = "undone-by-peer"
  case upgradeUnfinished = "upgrade-unfinished"
  case verifyLoop = "verify-loop"
  case writeNotForwarded = "write-not-forwarded"
  case zoneMixed = "zone-mixed"

  /// The rule's detector, severities, limits and texts.
  package var descriptor: RuleDescriptor {
    switch self {
    case .clockSkew: .clockSkew
    case .clusterMisconfigured: .clusterMisconfigured
    case .clusterRisk: .clusterRisk
    case .configFetchedRepeatedly: .configFetchedRepeatedly
    case .configNameDiffers: .configNameDiffers
    case .connectionFlapping: .connectionFlapping
    case .deleteHadNoEffect: .deleteHadNoEffect
    case .emptyListIgnored: .emptyListIgnored
    case .emptyListPushed: .emptyListPushed
    case .expiredWhileBeating: .expiredWhileBeating
    case .failedCalls: .failedCalls
    case .ghostInstance: .ghostInstance
    case .halfOpenConnection: .halfOpenConnection
    case .healthCheckFailing: .healthCheckFailing
    case .heartbeatAfterOffline: .heartbeatAfterOffline
    case .hostGone: .hostGone
    case .instanceExpired: .instanceExpired
    case .listsDiffer: .listsDiffer
    case .logGap: .logGap
    case .logLoss: .logLoss
    case .logMissing: .logMissing
    case .loggedError: .loggedError
    case .lostInRestart: .lostInRestart
    case .massExpiry: .massExpiry
    case .memberFlapping: .memberFlapping
    case .nodeRestarted: .nodeRestarted
    case .nodeSilent: .nodeSilent
    case .nodeSlow: .nodeSlow
    case .offlineForgotten: .offlineForgotten
    case .offlineInherited: .offlineInherited
    case .offlineLostInBurst: .offlineLostInBurst
    case .offlineRecordExpired: .offlineRecordExpired
    case .operationFailed: .operationFailed
    case .operationMissedTarget: .operationMissedTarget
    case .ownerConflict: .ownerConflict
    case .ownerMoved: .ownerMoved
    case .peersRefuse: .peersRefuse
    case .pushFailed: .pushFailed
    case .pushSlow: .pushSlow
    case .raftDataEmpty: .raftDataEmpty
    case .raftElections: .raftElections
    case .raftGroupStuck: .raftGroupStuck
    case .raftMemberMissing: .raftMemberMissing
    case .raftNoLeader: .raftNoLeader
    case .redirectRefused: .redirectRefused
    case .requestsRefused: .requestsRefused
    case .reregisteredAfterOffline: .reregisteredAfterOffline
    case .serviceEmpty: .serviceEmpty
    case .serviceFlapping: .serviceFlapping
    case .splitView: .splitView
    case .staleRead: .staleRead
    case .switchChanged: .switchChanged
    case .syncDelay: .syncDelay
    case .syncFailed: .syncFailed
    case .syncMissing: .syncMissing
    case .syncSilent: .syncSilent
    case .undoneByPeer: .undoneByPeer
    case .upgradeUnfinished: .upgradeUnfinished
    case .verifyLoop: .verifyLoop
    case .writeNotForwarded: .writeNotForwarded
    case .zoneMixed: .zoneMixed
    }
  }
}
