/// The default timers of Nacos, in ms, defined only here.
///
/// Static members hold for every release that has the feature; the others depend on the version or on the number of
/// members. What nacoscope allows on top of them is in `Tolerance`.
package struct NacosTiming: Sendable {
  /// True for a node that serves 1.x data, which 2.0 does until it logs its upgrade.
  package let isV1: Bool
  /// The configured members, healthy or not.
  package let memberCount: Int

  package init(isV1: Bool, memberCount: Int) {
    (self.isV1, self.memberCount) = (isV1, memberCount)
  }

  // MARK: heartbeats

  /// Source: `Constants.DEFAULT_HEART_BEAT_INTERVAL`.
  package static let beatInterval: Int64 = 5_000
  /// An instance is unhealthy after this time without a heartbeat.
  ///
  /// Source: `Constants.DEFAULT_HEART_BEAT_TIMEOUT`.
  package static let beatTimeout: Int64 = 15_000
  /// An instance is removed after this time without a heartbeat.
  ///
  /// Source: `Constants.DEFAULT_IP_DELETE_TIMEOUT`.
  package static let beatExpiry: Int64 = 30_000
  /// The responsible node checks both timeouts this often.
  ///
  /// Source: `HealthCheckReactor.scheduleCheck`.
  package static let beatCheck: Int64 = 5_000

  // MARK: stored state, from 2.0 on

  /// The offline state outlives its instance by this time.
  ///
  /// Source: `GlobalConfig.getExpiredMetadataExpiredTime`.
  package static let metadataExpiry: Int64 = 60_000
  /// Expired offline states are deleted this often.
  ///
  /// Source: `GlobalConfig.getExpiredMetadataCleanInterval`.
  package static let metadataCheck: Int64 = 5_000
  /// A copy of a client is dropped after this time without a verification.
  ///
  /// Source: `ClientConfig.clientExpiredTime`.
  package static let clientExpiry: Int64 = 180_000
  /// The same on 2.0.0.
  ///
  /// Source: `ConnectionBasedClient.isExpire`.
  package static let firstClientExpiry: Int64 = 30_000

  // MARK: Distro

  /// A node sends a change after this time.
  ///
  /// Source: `DistroConfig.syncDelayMillis`, which 1.4 doubles.
  package var distroDelay: Int64 { isV1 ? 2_000 : 1_000 }
  /// A failed sync is sent again after this time.
  ///
  /// Source: `DistroConfig.syncRetryDelayMillis`, `GlobalConfig` on 1.x.
  package var distroRetry: Int64 { isV1 ? 5_000 : 3_000 }
  /// Copies are verified this often.
  ///
  /// Source: `DistroConfig.verifyIntervalMillis`.
  package static let distroVerify: Int64 = 5_000
  /// A starting node asks for the registry again after this time.
  ///
  /// Source: `DistroConfig.loadDataRetryDelayMillis`.
  package static let distroLoadRetry: Int64 = 30_000
  /// A node waits this long for a connection to the responsible node, and again for its answer.
  ///
  /// Source: `DistroFilter`.
  package static let forwardTimeout: Int64 = 2_000

  // MARK: Raft

  /// A follower asks for votes after this time without its leader.
  ///
  /// Source: `RaftSysConstants.DEFAULT_ELECTION_TIMEOUT`.
  package static let electionTimeout: Int64 = 5_000
  /// The most that is added at random to each timeout.
  ///
  /// Source: JRaft's `RaftOptions.maxElectionDelayMs`.
  package static let electionJitter: Int64 = 1_000
  /// A request to the leader waits this long.
  ///
  /// Source: `RaftSysConstants.DEFAULT_RAFT_RPC_REQUEST_TIMEOUT_MS`.
  package static let raftRequestTimeout: Int64 = 5_000
  /// A write waits this long for its commit.
  ///
  /// Source: `JRaftProtocol.write`.
  package static let raftWriteTimeout: Int64 = 10_000
  /// The old Raft of 1.x votes after this time and up to a third more.
  ///
  /// Source: `GlobalExecutor.LEADER_TIMEOUT_MS`.
  package static let oldLeaderTimeout: Int64 = 15_000

  // MARK: members

  /// A node reports to one of its peers this often, to each in turn.
  ///
  /// Source: `ServerMemberManager.MemberInfoReportTask`.
  package static let reportInterval: Int64 = 2_000
  /// A report over gRPC waits this long for its answer.
  ///
  /// Source: `ClusterRpcClientProxy.DEFAULT_REQUEST_TIME_OUT`.
  package static let reportTimeout: Int64 = 3_000
  /// The time between two reports to the same peer.
  ///
  /// Source: `ServerMemberManager.MemberInfoReportTask`.
  package var reportRound: Int64 { Self.reportInterval * Int64(max(1, memberCount - 1)) }
  /// A peer is dropped with its fourth failed report.
  ///
  /// Source: `MemberUtil.onFail`, `nacos.core.member.fail-access-cnt`.
  package var memberDrop: Int64 { 4 * reportRound }
  /// A node without peers logs that it waits for them this often.
  ///
  /// Source: `DistroLoadDataTask.load`.
  package static let memberWait: Int64 = 1_000
  /// A 2.0 node that still serves 1.x data checks its peers this often.
  ///
  /// Source: `UpgradeJudgement.initUpgradeChecker`.
  package static let upgradeCheck: Int64 = 5_000

  // MARK: pushes and clients

  /// A node rebuilds and pushes a list this long after a change.
  ///
  /// Source: `PushConfig.pushTaskDelay`.
  package static let pushDelay: Int64 = 500
  /// A push waits this long for its answer.
  ///
  /// Source: `PushConfig.pushTaskTimeout`.
  package static let pushTimeout: Int64 = 5_000
  /// An HTTP client asks for its list this often.
  ///
  /// Source: `SwitchDomain.defaultPushCacheMillis`.
  package static let clientPoll: Int64 = 10_000
  /// The longest pause of a 1.x client between polls that fail.
  ///
  /// Source: `HostReactor.UpdateTask`.
  package static let clientPollBackoff: Int64 = 60_000
  /// The longest pause of a gRPC client between attempts to reconnect.
  ///
  /// Source: `RpcClient.reconnect`.
  package static let clientReconnect: Int64 = 5_000
  /// A node doubts a gRPC connection that has been silent for this long.
  ///
  /// Source: `RuntimeConnectionEjector.KEEP_ALIVE_TIME`, `ConnectionManager` up to 2.1.
  package static let idleConnection: Int64 = 20_000

  // MARK: logs

  /// From 2.0 on, a node checks and counts its connections this long after the last time.
  ///
  /// Source: `ConnectionManager.start`.
  package static let connectionCheck: Int64 = 3_000
  /// Every release logs the counters of its configuration module this long after the last time.
  ///
  /// Source: `MemoryMonitor.DELAY_SECONDS`.
  package static let memoryReport: Int64 = 10_000
  /// The access log is written this often.
  ///
  /// Source: Tomcat's `AccessLogValve.buffered` and `backgroundProcessorDelay`.
  package static let accessLogFlush: Int64 = 10_000
  /// An access line has the whole second in which its request ended.
  ///
  /// Source: `%t` in `server.tomcat.accesslog.pattern`.
  package static let accessLogResolution: Int64 = 1_000
}
