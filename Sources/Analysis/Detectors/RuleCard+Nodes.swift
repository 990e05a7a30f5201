// Rules about the health of nodes.
extension RuleCard {
  static let clusterMisconfigured = RuleCard(
    .clusterMisconfigured, about: .nodes, severities: [.warning, .critical],
    detector: ClusterConfRules.self,
    events: [
      .selfUnlisted, .membersUnreadable, .membersAwaited, .strangerReported, .memberList,
      .memberLookup, .nodeStarting, .nodeStarted, .stillStarting,
    ], role: .reason,
    variants: [.main, .unreadable, .alone, .differing, .stranger, .standalone, .starting],
    limits: [RuleLimit("settling", \ClusterConfRules.settling)])

  static let connectionFlapping = RuleCard(
    .connectionFlapping, about: .nodes, severities: [.info, .warning],
    detector: ConnectionRules.self, events: [.clientConnect, .clientDisconnect],
    consequence: .ofNodes, variants: [.main, .udp],
    limits: [
      RuleLimit("short", \ConnectionRules.short), RuleLimit("next", \ConnectionRules.next),
      RuleLimit("least", \ConnectionRules.least),
    ])

  /// The rule for logged errors.
  ///
  /// Its texts are generic; each finding uses those of its own pattern.
  static let loggedError = RuleCard(
    .loggedError, about: .nodes, severities: [.notice, .warning, .critical],
    detector: LoggedErrorRules.self,
    events: [
      .loggedError, .version, .nodeStarting, .nodeStarted, .nodeStopping, .connected, .raftLeader,
      .listReceived, .registering, .snapshotLoaded, .springStarted, .registered, .reached, .alive,
    ],
    // Errors explained by a node problem are already dropped; the rest may be its cause.
    consequence: .none, limits: [RuleLimit("apart", \LoggedErrorRules.apart)])

  static let memberFlapping = RuleCard(
    .memberFlapping, about: .nodes, severities: [.warning], detector: MemberRules.self,
    events: [.healthyListChanged, .memberReportFailed, .memberUnhealthy, .distroVerifyCancelled],
    role: .reason, consequence: .ofNodes, isRepeated: true, variants: [.main, .list],
    limits: [RuleLimit("apart", \MemberRules.apart), RuleLimit("least", \MemberRules.least)])

  static let nodeRestarted = RuleCard(
    .nodeRestarted, about: .nodes, severities: [.notice], detector: NodeRules.self,
    events: [.nodeStarted, .nodeStarting, .nodeStopping], consequence: .ofNodes)

  static let nodeSilent = RuleCard(
    .nodeSilent, about: .nodes, severities: [.notice, .warning], detector: NodeRules.self,
    events: [
      .nodeStarting, .nodeStarted, .nodeStopping, .distroEnd, .distroSyncCancelled,
      .distroSyncFailed, .distroVerifyCancelled, .forwardFailed, .healthyListChanged,
      .memberReportFailed, .memberUnhealthy, .raftRpcFailed,
    ], role: .reason, consequence: .ofNodes, variants: [.main, .starting, .unnoticed],
    limits: [RuleLimit("least", \NodeRules.least), RuleLimit("times", \NodeRules.times)])

  static let nodeSlow = RuleCard(
    .nodeSlow, about: .nodes, severities: [.notice, .warning], detector: SlowNodeRules.self,
    events: [.timerRan], role: .reason, consequence: .ofNodes, variants: [.main, .unfelt],
    limits: [
      RuleLimit("late", \SlowNodeRules.late), RuleLimit("share", \SlowNodeRules.share),
      RuleLimit("longest", \SlowNodeRules.longest),
    ])

  static let ownerConflict = RuleCard(
    .ownerConflict, about: .nodes, severities: [.warning], detector: OwnerRules.self,
    events: [.ownerConflict, .healthyListChanged], consequence: .ofCluster)

  static let ownerMoved = RuleCard(
    .ownerMoved, about: .nodes, severities: [.notice], detector: OperationRules.self,
    events: [.healthyListChanged], consequence: .ofCluster)

  static let peersRefuse = RuleCard(
    .peersRefuse, about: .nodes, severities: [.warning, .critical], detector: PeerRules.self,
    events: [.peerRequest, .identityRefused])

  static let raftElections = RuleCard(
    .raftElections, about: .nodes, severities: [.warning], detector: ElectionRules.self,
    events: [.raftBecameLeader], consequence: .ofCluster,
    limits: [RuleLimit("least", \ElectionRules.least), RuleLimit("within", \ElectionRules.within)])

  static let raftGroupStuck = RuleCard(
    .raftGroupStuck, about: .nodes, severities: [.warning, .critical], detector: RaftRules.self,
    events: [
      .raftPreVote, .raftPreVoteIgnored, .raftLeader, .raftBecameLeader, .raftRpcFailed,
      .memberReportFailed, .memberUnhealthy, .portUnanswered,
    ], role: .reason, consequence: .ofNodes, variants: [.main, .metadata, .unanswered],
    limits: [RuleLimit("least", \RaftRules.least), RuleLimit("unanswered", \RaftRules.unanswered)])

  static let raftNoLeader = RuleCard(
    .raftNoLeader, about: .nodes, severities: [.critical], detector: LeaderRules.self,
    events: [
      .raftNoLeader, .raftStepDown, .raftLeader, .raftBecameLeader, .raftPreVote,
      .raftPreVoteIgnored, .voteRefused,
    ], role: .reason, consequence: .ofCluster, variants: [.main, .alone, .joining, .old, .refused],
    limits: [RuleLimit("leaderless", \LeaderRules.leaderless)])

  static let redirectRefused = RuleCard(
    .redirectRefused, about: .nodes, severities: [.warning], detector: OwnerRules.self,
    events: [.redirectRefused, .healthyListChanged], consequence: .ofCluster,
    limits: [RuleLimit("apart", \OwnerRules.apart)])

  static let switchChanged = RuleCard(
    .switchChanged, about: .nodes, severities: [.warning], detector: SwitchRules.self,
    events: [.switchChanged], variants: [.distro, .check, .pushEnabled, .oneNode])

  static let syncFailed = RuleCard(
    .syncFailed, about: .nodes, severities: [.warning, .critical], detector: SyncRules.self,
    events: [.distroEnd, .distroSyncCancelled, .distroSyncFailed, .snapshotLoaded], role: .reason,
    consequence: .ofNodes, isRepeated: true, variants: [.main, .copy],
    limits: [RuleLimit("apart", \SyncRules.apart), RuleLimit("copies", \SyncRules.leastCopies)])

  static let syncSilent = RuleCard(
    .syncSilent, about: .nodes, severities: [.critical], detector: CopyRules.self,
    events: [
      .clientDisconnect, .distroEnd, .distroSyncCancelled, .distroSyncFailed,
      .distroVerifyCancelled,
    ], consequence: .ofNodes,
    limits: [RuleLimit("many", \CopyRules.many), RuleLimit("silent", \CopyRules.silent)])

  static let upgradeUnfinished = RuleCard(
    .upgradeUnfinished, about: .nodes, severities: [.warning], detector: UpgradeRules.self,
    events: [.version, .upgradePending, .upgradedToV2], role: .reason,
    variants: [.main, .halfway, .mixed],
    limits: [
      RuleLimit("waiting", \UpgradeRules.waiting), RuleLimit("rolling", \UpgradeRules.rolling),
    ])

  static let verifyLoop = RuleCard(
    .verifyLoop, about: .nodes, severities: [.notice], detector: VerifyRules.self,
    events: [.verifyDiffers, .verifyInvalid, .verifyResent], consequence: .ofNodes,
    limits: [RuleLimit("least", \VerifyRules.least)])
}

// Rules about the quality of the logs.
extension RuleCard {
  static let clockSkew = RuleCard(
    .clockSkew, about: .logs, severities: [.notice, .warning], detector: nil,
    events: [.distroStart, .distroEnd, .distroReceive], variants: [.main, .set])

  static let logGap = RuleCard(
    .logGap, about: .logs, severities: [.notice], detector: LogGapRules.self,
    events: [.alive, .timerRan], consequence: .ofNodes, variants: [.main, .late, .end],
    limits: [
      RuleLimit("least", \LogGapRules.least), RuleLimit("checks", \LogGapRules.leastOfChecks),
      RuleLimit("times", \LogGapRules.times), RuleLimit("ordinary", \LogGapRules.ordinary),
    ])

  static let logLoss = RuleCard(
    .logLoss, about: .logs, severities: [.notice], detector: LogLossRules.self,
    events: [.clientChange, .clientConnect], variants: [.main, .cut],
    limits: [RuleLimit("settled", \LogLossRules.settled)])

  static let logMissing = RuleCard(
    .logMissing, about: .logs, severities: [.notice], detector: nil, events: [],
    variants: [.main, .console])

  static let zoneMixed = RuleCard(
    .zoneMixed, about: .logs, severities: [.notice], detector: nil, events: [.zoneSeen])
}
