import Analysis

// Rules about the health of nodes.
extension RuleDescriptor {
  static let clusterMisconfigured = RuleDescriptor(
    .clusterMisconfigured, about: .nodes, severities: [.warning, .critical],
    detector: ClusterConfRules.self,
    events: [
      .selfUnlisted, .membersUnreadable, .membersAwaited, .strangerReported, .memberList,
      .memberLookup, .nodeStarting, .nodeStarted, .stillStarting,
    ], role: .reason,
    variants: [.main, .unreadable, .alone, .differing, .stranger, .standalone, .starting],
    limits: [RuleLimit("settling", \ClusterConfRules.settling)])

  static let clusterRisk = RuleDescriptor(
    .clusterRisk, about: .nodes, severities: [.notice, .warning], detector: nil, events: [],
    variants: [.size, .pushEnabled, .check, .distro, .status, .unhealthy, .version])

  static let connectionFlapping = RuleDescriptor(
    .connectionFlapping, about: .nodes, severities: [.info, .warning],
    detector: ConnectionRules.self, events: [.clientConnect, .clientDisconnect],
    consequence: .ofNodes, variants: [.main, .client, .udp],
    limits: [
      RuleLimit("short", \ConnectionRules.short), RuleLimit("next", \ConnectionRules.next),
      RuleLimit("least", \ConnectionRules.minCount),
    ])

  /// The rule for logged errors.
  ///
  /// Its texts are generic; each finding uses those of its own pattern.
  static let loggedError = RuleDescriptor(
    .loggedError, about: .nodes, severities: [.notice, .warning, .critical],
    detector: LoggedErrorRules.self,
    events: [
      .loggedError, .version, .nodeStarting, .nodeStarted, .nodeStopping, .connected, .raftLeader,
      .listReceived, .registering, .snapshotLoaded, .springStarted, .registered, .consumerAdded,
      .reached, .alive,
    ],
    // Errors explained by a node problem are already dropped; the rest may be its cause.
    consequence: .none, limits: [RuleLimit("apart", \LoggedErrorRules.maxGapMs)])

  static let memberFlapping = RuleDescriptor(
    .memberFlapping, about: .nodes, severities: [.warning], detector: MemberRules.self,
    events: [.healthyListChanged, .memberReportFailed, .memberUnhealthy, .distroVerifyCancelled],
    role: .reason, consequence: .ofNodes, isRepeated: true, variants: [.main, .list],
    limits: [RuleLimit("apart", \MemberRules.maxGapMs), RuleLimit("least", \MemberRules.minCount)])

  static let nodeRestarted = RuleDescriptor(
    .nodeRestarted, about: .nodes, severities: [.notice], detector: NodeRules.self,
    events: [.nodeStarted, .nodeStarting, .nodeStopping], consequence: .ofNodes)

  static let nodeSilent = RuleDescriptor(
    .nodeSilent, about: .nodes, severities: [.notice, .warning], detector: NodeRules.self,
    events: [
      .nodeStarting, .nodeStarted, .nodeStopping, .distroEnd, .distroSyncCancelled,
      .distroSyncFailed, .distroVerifyCancelled, .forwardFailed, .healthyListChanged,
      .memberReportFailed, .memberUnhealthy, .raftRpcFailed,
    ], role: .reason, consequence: .ofNodes, variants: [.main, .starting, .unnoticed],
    limits: [RuleLimit("least", \NodeRules.minSilenceMs), RuleLimit("times", \NodeRules.times)])

  static let nodeSlow = RuleDescriptor(
    .nodeSlow, about: .nodes, severities: [.notice, .warning], detector: SlowNodeRules.self,
    events: [.timerRan], role: .reason, consequence: .ofNodes, variants: [.main, .unfelt],
    limits: [
      RuleLimit("late", \SlowNodeRules.late), RuleLimit("share", \SlowNodeRules.share),
      RuleLimit("longest", \SlowNodeRules.longest),
    ])

  static let ownerConflict = RuleDescriptor(
    .ownerConflict, about: .nodes, severities: [.warning], detector: OwnerRules.self,
    events: [.ownerConflict, .healthyListChanged], consequence: .ofCluster)

  static let ownerMoved = RuleDescriptor(
    .ownerMoved, about: .nodes, severities: [.notice], detector: OperationRules.self,
    events: [.healthyListChanged], consequence: .ofCluster)

  static let peersRefuse = RuleDescriptor(
    .peersRefuse, about: .nodes, severities: [.warning, .critical], detector: PeerRules.self,
    events: [.peerRequest, .identityRefused])

  static let raftDataEmpty = RuleDescriptor(
    .raftDataEmpty, about: .nodes, severities: [.notice], detector: RaftMemberRules.self,
    events: [.raftInitialized, .raftLogEmpty], consequence: .ofNodes)

  static let raftElections = RuleDescriptor(
    .raftElections, about: .nodes, severities: [.warning], detector: ElectionRules.self,
    events: [.raftBecameLeader], consequence: .ofCluster,
    limits: [
      RuleLimit("least", \ElectionRules.minCount), RuleLimit("within", \ElectionRules.within),
    ])

  static let raftGroupStuck = RuleDescriptor(
    .raftGroupStuck, about: .nodes, severities: [.warning, .critical], detector: RaftRules.self,
    events: [
      .raftPreVote, .raftPreVoteIgnored, .raftLeader, .raftBecameLeader, .raftRpcFailed,
      .memberReportFailed, .memberUnhealthy, .portUnanswered,
    ], role: .reason, consequence: .ofNodes, variants: [.main, .metadata, .unanswered],
    limits: [
      RuleLimit("least", \RaftRules.minCount), RuleLimit("unanswered", \RaftRules.unanswered),
    ])

  static let raftMemberMissing = RuleDescriptor(
    .raftMemberMissing, about: .nodes, severities: [.warning, .critical],
    detector: RaftMemberRules.self,
    events: [.raftExcluded, .raftMembers, .raftLeader, .raftBecameLeader], role: .reason,
    consequence: .ofNodes, variants: [.main, .address, .list, .unseen],
    limits: [RuleLimit("joining", \RaftMemberRules.joining)])

  static let raftNoLeader = RuleDescriptor(
    .raftNoLeader, about: .nodes, severities: [.critical], detector: LeaderRules.self,
    events: [
      .raftNoLeader, .raftStepDown, .raftLeader, .raftBecameLeader, .raftPreVote,
      .raftPreVoteIgnored, .voteRefused, .raftInitialized, .raftLogEmpty,
    ], role: .reason, consequence: .ofCluster, variants: [.main, .alone, .joining, .old, .refused],
    limits: [RuleLimit("leaderless", \LeaderRules.leaderless)])

  static let redirectRefused = RuleDescriptor(
    .redirectRefused, about: .nodes, severities: [.warning], detector: OwnerRules.self,
    events: [.redirectRefused, .healthyListChanged], consequence: .ofCluster,
    limits: [RuleLimit("apart", \OwnerRules.maxGapMs)])

  static let switchChanged = RuleDescriptor(
    .switchChanged, about: .nodes, severities: [.warning], detector: SwitchRules.self,
    events: [.switchChanged], variants: [.distro, .check, .pushEnabled, .oneNode])

  static let syncFailed = RuleDescriptor(
    .syncFailed, about: .nodes, severities: [.warning, .critical], detector: SyncRules.self,
    events: [.distroEnd, .distroSyncCancelled, .distroSyncFailed, .snapshotLoaded], role: .reason,
    consequence: .ofNodes, isRepeated: true, variants: [.main, .copy],
    limits: [
      RuleLimit("apart", \SyncRules.maxGapMs), RuleLimit("copies", \SyncRules.minSnapshotFailures),
    ])

  static let syncSilent = RuleDescriptor(
    .syncSilent, about: .nodes, severities: [.critical], detector: ClientCopyRules.self,
    events: [
      .clientDisconnect, .distroEnd, .distroSyncCancelled, .distroSyncFailed,
      .distroVerifyCancelled,
    ], consequence: .ofNodes,
    limits: [
      RuleLimit("many", \ClientCopyRules.many), RuleLimit("silent", \ClientCopyRules.silent),
    ])

  static let upgradeUnfinished = RuleDescriptor(
    .upgradeUnfinished, about: .nodes, severities: [.warning], detector: UpgradeRules.self,
    events: [.version, .upgradePending, .upgradedToV2], role: .reason,
    variants: [.main, .halfway, .mixed],
    limits: [
      RuleLimit("waiting", \UpgradeRules.waiting), RuleLimit("rolling", \UpgradeRules.rolling),
    ])

  static let verifyLoop = RuleDescriptor(
    .verifyLoop, about: .nodes, severities: [.notice], detector: VerifyRules.self,
    events: [.verifyDiffers, .verifyInvalid, .verifyResent], consequence: .ofNodes,
    limits: [RuleLimit("least", \VerifyRules.minCount)])
}

// Rules about the quality of the logs.
extension RuleDescriptor {
  static let clockSkew = RuleDescriptor(
    .clockSkew, about: .logs, severities: [.notice, .warning], detector: nil,
    events: [.distroStart, .distroEnd, .distroReceive], variants: [.main, .set])

  static let logGap = RuleDescriptor(
    .logGap, about: .logs, severities: [.notice], detector: LogGapRules.self,
    events: [.alive, .timerRan], consequence: .ofNodes, variants: [.main, .late, .end],
    limits: [
      RuleLimit("least", \LogGapRules.minGapMs), RuleLimit("checks", \LogGapRules.minCheckGapMs),
      RuleLimit("times", \LogGapRules.times), RuleLimit("ordinary", \LogGapRules.ordinary),
    ])

  static let logLoss = RuleDescriptor(
    .logLoss, about: .logs, severities: [.notice], detector: LogLossRules.self,
    events: [.clientChange, .clientConnect], variants: [.main, .cut],
    limits: [RuleLimit("settled", \LogLossRules.settled)])

  static let logMissing = RuleDescriptor(
    .logMissing, about: .logs, severities: [.notice], detector: nil, events: [],
    variants: [.main, .console])

  static let zoneMixed = RuleDescriptor(
    .zoneMixed, about: .logs, severities: [.notice], detector: nil, events: [.zoneSeen])
}
