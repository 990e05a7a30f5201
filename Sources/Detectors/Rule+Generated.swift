// Made by `make patterns` of the files under texts/rules/. Do not edit.
// swift-format-ignore-file

package import Primitives

/// The stable id of each kind of finding.
package enum Rule: String, CaseIterable, Sendable {
  case clockSkew = "clock-skew"
  case clockStep = "clock-step"
  case clusterMisconfigured = "cluster-misconfigured"
  case clusterRisk = "cluster-risk"
  case configFetchedRepeatedly = "config-fetched-repeatedly"
  case configNameDiffers = "config-name-differs"
  case connectionFlapping = "connection-flapping"
  case copyFailed = "copy-failed"
  case deadConnection = "dead-connection"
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
  case ownerUnreachable = "owner-unreachable"
  case peersRefuse = "peers-refuse"
  case providersVanished = "providers-vanished"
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
  case syncBehind = "sync-behind"
  case syncDelay = "sync-delay"
  case syncFailed = "sync-failed"
  case syncMissing = "sync-missing"
  case syncSilent = "sync-silent"
  case undoneByPeer = "undone-by-peer"
  case upgradeUnfinished = "upgrade-unfinished"
  case verifyLoop = "verify-loop"
  case writeNotForwarded = "write-not-forwarded"
  case wrongListing = "wrong-listing"
  case zoneMixed = "zone-mixed"

  /// The rule's detector, severities, limits and texts.
  package var descriptor: RuleDescriptor {
    switch self {
    case .clockSkew: .clockSkew
    case .clockStep: .clockStep
    case .clusterMisconfigured: .clusterMisconfigured
    case .clusterRisk: .clusterRisk
    case .configFetchedRepeatedly: .configFetchedRepeatedly
    case .configNameDiffers: .configNameDiffers
    case .connectionFlapping: .connectionFlapping
    case .copyFailed: .copyFailed
    case .deadConnection: .deadConnection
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
    case .ownerUnreachable: .ownerUnreachable
    case .peersRefuse: .peersRefuse
    case .providersVanished: .providersVanished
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
    case .syncBehind: .syncBehind
    case .syncDelay: .syncDelay
    case .syncFailed: .syncFailed
    case .syncMissing: .syncMissing
    case .syncSilent: .syncSilent
    case .undoneByPeer: .undoneByPeer
    case .upgradeUnfinished: .upgradeUnfinished
    case .verifyLoop: .verifyLoop
    case .writeNotForwarded: .writeNotForwarded
    case .wrongListing: .wrongListing
    case .zoneMixed: .zoneMixed
    }
  }
}

/// Selects one of a rule's alternative texts; texts/rules defines the meaning of each per rule.
package enum RuleVariant: String, Sendable {
  case `main` = ""
  case `hidden` = "200"
  case `legacy` = "404"
  case `gone` = "410"
  case `unfinished` = "5xx"
  case `done` = "5xx-done"
  case `forwardTimedOut` = "5xx-forward"
  case `failedAtOnce` = "5xx-quick"
  case `raftTimedOut` = "5xx-raft"
  case `address` = "address"
  case `again` = "again"
  case `alive` = "alive"
  case `alone` = "alone"
  case `answers` = "answers"
  case `arrived` = "arrived"
  case `asked` = "asked"
  case `batch` = "batch"
  case `beating` = "beating"
  case `check` = "check"
  case `client` = "client"
  case `clock` = "clock"
  case `closed` = "closed"
  case `cluster` = "cluster"
  case `connection` = "connection"
  case `console` = "console"
  case `copy` = "copy"
  case `cut` = "cut"
  case `deadClient` = "deadClient"
  case `oneNode` = "debug"
  case `delete` = "delete"
  case `deploy` = "deploy"
  case `differing` = "differing"
  case `disconnected` = "disconnected"
  case `distro` = "distro"
  case `dropped` = "dropped"
  case `end` = "end"
  case `ephemeral` = "ephemeral"
  case `failed` = "failed"
  case `goodbye` = "goodbye"
  case `halfway` = "halfway"
  case `host` = "host"
  case `joining` = "joining"
  case `late` = "late"
  case `left` = "left"
  case `list` = "list"
  case `loop` = "loop"
  case `loopback` = "loopback"
  case `metadata` = "metadata"
  case `missing` = "missing"
  case `mixed` = "mixed"
  case `namespace` = "namespace"
  case `noReturn` = "no-return"
  case `normal` = "normal"
  case `offline` = "offline"
  case `old` = "old"
  case `overdue` = "overdue"
  case `persistent` = "persistent"
  case `provider` = "provider"
  case `pushEnabled` = "pushEnabled"
  case `raft` = "raft"
  case `reconnect` = "reconnect"
  case `record` = "record"
  case `refused` = "refused"
  case `register` = "register"
  case `retries` = "retries"
  case `same` = "same"
  case `set` = "set"
  case `several` = "several"
  case `silent` = "silent"
  case `size` = "size"
  case `slept` = "slept"
  case `slow` = "slow"
  case `standalone` = "standalone"
  case `starting` = "starting"
  case `status` = "status"
  case `stays` = "stays"
  case `stranger` = "stranger"
  case `told` = "told"
  case `twin` = "twin"
  case `udp` = "udp"
  case `unanswered` = "unanswered"
  case `unavailable` = "unavailable"
  case `unfelt` = "unfelt"
  case `unhealthy` = "unhealthy"
  case `unheard` = "unheard"
  case `unmoved` = "unmoved"
  case `unnamed` = "unnamed"
  case `unnoticed` = "unnoticed"
  case `unreadable` = "unreadable"
  case `unseen` = "unseen"
  case `v1` = "v1"
  case `version` = "version"
}

/// A number that a rule measures; its name is a key of `measured` in reports, and a placeholder in rule texts.
package enum Measure: String, CaseIterable, Sendable {
  case `backAfterMs`
  case `beats`
  case `bytes`
  case `changes`
  case `clients`
  case `count`
  case `delayAtMostMs`
  case `delayMs`
  case `differedMs`
  case `emptyMs`
  case `entries`
  case `episodes`
  case `failedBeats`
  case `firstAfterMs`
  case `hidden`
  case `highMs`
  case `instances`
  case `lastBeatBeforeMs`
  case `lastedMs`
  case `late`
  case `leaderlessMs`
  case `listChanges`
  case `longestMs`
  case `lowMs`
  case `missingMs`
  case `offMs`
  case `offlineForMs`
  case `pairs`
  case `pauseMs`
  case `port`
  case `preVotes`
  case `publishers`
  case `rate`
  case `runs`
  case `services`
  case `silentMs`
  case `status`
  case `tookMs`
  case `unansweredMs`
  case `withinMs`
  case `zoneMinutes`

  package var isDuration: Bool { rawValue.hasSuffix("Ms") }
  package var label: Bilingual {
    switch self {
    case .backAfterMs: Bilingual("back after", "再次出现间隔")
    case .beats: Bilingual("heartbeats", "心跳数")
    case .bytes: Bilingual("bytes", "字节数")
    case .changes: Bilingual("changes", "变更次数")
    case .clients: Bilingual("clients", "客户端数")
    case .count: Bilingual("count", "次数")
    case .delayAtMostMs: Bilingual("delay at most", "最大延迟")
    case .delayMs: Bilingual("delay", "延迟")
    case .differedMs: Bilingual("different for", "不一致时长")
    case .emptyMs: Bilingual("empty for", "无实例时长")
    case .entries: Bilingual("entries", "entries")
    case .episodes: Bilingual("separate times", "发生的轮次")
    case .failedBeats: Bilingual("failed heartbeats", "失败的心跳数")
    case .firstAfterMs: Bilingual("first heartbeat after", "首次心跳间隔")
    case .hidden: Bilingual("offline instances", "下线实例数")
    case .highMs: Bilingual("upper bound", "上限")
    case .instances: Bilingual("instances", "实例数")
    case .lastBeatBeforeMs: Bilingual("time since the last heartbeat", "距最后一次心跳")
    case .lastedMs: Bilingual("duration", "持续时间")
    case .late: Bilingual("late runs", "迟到次数")
    case .leaderlessMs: Bilingual("no leader for", "无 Leader 时长")
    case .listChanges: Bilingual("member list changes", "成员列表变化次数")
    case .longestMs: Bilingual("longest", "最长")
    case .lowMs: Bilingual("lower bound", "下限")
    case .missingMs: Bilingual("missing for", "缺失时长")
    case .offMs: Bilingual("clock difference", "时钟差")
    case .offlineForMs: Bilingual("offline for", "下线时长")
    case .pairs: Bilingual("pairs of lines", "样本对")
    case .pauseMs: Bilingual("pauseMs", "pauseMs")
    case .port: Bilingual("port", "端口")
    case .preVotes: Bilingual("vote requests", "预投票次数")
    case .publishers: Bilingual("instances", "实例数")
    case .rate: Bilingual("rate", "rate")
    case .runs: Bilingual("runs", "执行次数")
    case .services: Bilingual("services", "服务数")
    case .silentMs: Bilingual("silent for", "静默时长")
    case .status: Bilingual("status", "状态码")
    case .tookMs: Bilingual("response time", "耗时")
    case .unansweredMs: Bilingual("no answer for", "无应答时长")
    case .withinMs: Bilingual("within", "时间范围")
    case .zoneMinutes: Bilingual("zone offset in minutes", "时区偏移（分钟）")
    }
  }
}
