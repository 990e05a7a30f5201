import Cluster
import Events
import Primitives

/// Detects `raft-group-stuck`: one node does not follow a raft group that the others follow.
///
/// A node that sends pre-votes has lost its leader. While the others ignore it because the leader's lease is valid, it
/// misses the group's changes, regardless of Distro health (docs/contributing/nacos.md, Raft). Without that node's logs, the
/// leader's replication errors are used.
struct RaftRules: Detector {
  static let logs: [LogKind] = [.alipayJraft, .nacosCluster, .nacos]

  /// Minimum number of pre-votes to report.
  ///
  /// They repeat every 5 s, the election timeout.
  var minCount: Int64 = 3
  /// Time without a pre-vote after which the node is assumed to have a leader again, in ms.
  var quiet = Tolerance.preVoteGap
  /// How long a peer may fail to answer its leader before it is reported, in ms.
  ///
  /// A restart takes about as long.
  var unanswered = Tolerance.recovery

  private struct GroupOnNode: Hashable {
    var node: NodeID
    var group: NameID
  }
  /// Pre-vote episodes, each with the last line in which a peer ignored a pre-vote.
  private var prevotes = EpisodeTracker<GroupOnNode, Citation?>("pre-votes")
  private var ignored: [GroupOnNode: Citation] = [:]
  private var groupText: [NameID: String] = [:]
  /// The port that a node's raft listens at, as its lines say.
  private var ports: [NodeID: Int64] = [:]

  /// A raft leader and the address of a peer that does not answer it.
  private struct LeaderAndPeer: Hashable {
    var node: NodeID
    var peer: String
  }
  /// Episodes of unanswered raft requests, each flagged if the peer was also unreachable on other ports.
  private var silent = EpisodeTracker<LeaderAndPeer, Bool>("silent-raft-peers")
  private var wait = MemberWait()
  private var standalone: Set<NodeID> = []

  mutating func observe(_ event: Event, _ cluster: ClusterState) {
    guard !event.isAboutNewRaftGroup(in: cluster) else { return }
    wait.observe(event, cluster)
    switch event.kind {
    case .raftPreVote: preVote(event, cluster)
    case .raftPreVoteIgnored:
      let peer = cluster.names.text(event.peer)
      if let node = cluster.node(of: peer) {
        let key = GroupOnNode(node: node, group: event.name)
        ignored[key] = Citation(event)
        prevotes.open[key]?.note = Citation(event)
      }
      let line = LeaderAndPeer(node: event.node, peer: peer)
      if let silence = silent.open[line] {
        silent.heal(line, by: Citation(event), minCount: requiredCount(silence, until: event.at))
      }
    case .raftBecameLeader, .raftLeader:
      // An event that arrived too late for the merged timeline does not retract a finding.
      if !event.flags.contains(.late) { heal(event) }
    case .raftRpcFailed: fail(event, cluster)
    case .memberReportFailed, .memberUnhealthy, .portUnanswered:
      guard !silent.open.isEmpty else { return }
      let host = RaftRules.host(cluster.names.text(event.peer))
      for line in silent.open.keys where RaftRules.host(line.peer) == host {
        silent.open[line]?.note = true
      }
    default: break
    }
  }

  private mutating func preVote(_ event: Event, _ cluster: ClusterState) {
    // A standalone node has no leader to follow: its errors say why it does not elect itself.
    guard cluster.runsNormally(event.node, at: event.at),
      cluster.nodes[event.node].standalone == nil, !wait.awaitsMajority(event, cluster)
    else { return }
    if groupText[event.name] == nil { groupText[event.name] = cluster.names.text(event.name) }
    if ports[event.node] == nil {
      ports[event.node] = RaftRules.port(cluster.names.text(event.peer))
    }
    let key = GroupOnNode(node: event.node, group: event.name)
    prevotes.extend(key, Citation(event), or: ignored[key])
  }

  /// Ends a pre-vote episode when the node logs a leader again.
  private mutating func heal(_ event: Event) {
    let key = GroupOnNode(node: event.node, group: event.name)
    guard let episode = prevotes.open[key]?.episode, event.at > episode.last else { return }
    prevotes.heal(key, by: Citation(event), minCount: minCount)
  }

  /// A peer's refusal of pre-votes that were delivered only when the partition healed.
  private func lateRefusal(_ key: GroupOnNode, _ episode: LogEpisode) -> Citation? {
    guard let refusal = ignored[key], let healed = episode.healedAt,
      refusal.at >= episode.began, refusal.at - healed <= quiet
    else { return nil }
    return refusal
  }

  // MARK: peers that do not answer

  private mutating func fail(_ event: Event, _ cluster: ClusterState) {
    guard !event.peer.isNone, cluster.runsNormally(event.node, at: event.at),
      !wait.awaitsPeer(event, cluster)
    else { return }
    let line = LeaderAndPeer(node: event.node, peer: cluster.names.text(event.peer))
    // The peer's own raft log is better evidence.
    if let node = cluster.node(of: line.peer), cluster.coverage.has(.alipayJraft, on: node) {
      return
    }
    silent.extend(line, Citation(event), or: false)
  }

  static func host(_ address: String) -> Substring {
    address.lastIndex(of: ":").map { address[..<$0] } ?? address[...]
  }

  private static func port(_ address: String) -> Int64? {
    address.lastIndex(of: ":").flatMap { Int64(address[address.index(after: $0)...]) }
  }

  /// A start that shows the mode may come only after the pre-votes of an earlier process.
  mutating func finish(_ cluster: ClusterState) {
    standalone = Set(cluster.servers.filter { cluster.nodes[$0].standalone != nil })
  }

  var isIdle: Bool { prevotes.open.isEmpty && silent.open.isEmpty }

  mutating func advance(to second: Instant, _ cluster: ClusterState) {
    prevotes.closeSilent(at: second, maxGapMs: quiet, minCount: minCount, isHealthy: true)
    for (line, silence) in silent.open
    where second - silence.episode.last > Tolerance.raftErrorGap {
      let end = silence.episode.last
      silent.open[line]?.episode.healedAt = end
      silent.close(line, minCount: requiredCount(silence, until: end))
    }
  }

  /// Minimum number of errors to report; `.max` if the failure was brief or the peer was unreachable on other ports
  /// too.
  private func requiredCount(
    _ silence: EpisodeTracker<LeaderAndPeer, Bool>.Entry, until end: Instant
  ) -> Int64 {
    silence.note || end - silence.episode.began < unanswered ? .max : minCount
  }

  // MARK: findings

  mutating func forEachTable(_ body: (inout TableCapacity) -> Void) {
    body(&prevotes.capacity)
    body(&silent.capacity)
  }

  mutating func forget(_ retention: Retention) {
    prevotes.forget(retention)
    silent.forget(retention)
  }

  func findings(at now: Instant) -> [Finding] {
    let stuck = prevotes.all(minCount: minCount).filter { !standalone.contains($0.key.node) }.map {
      finding($0, $1, $2, at: now)
    }
    let unheard =
      silent.closed
      + silent.open.values.filter { $0.episode.count >= requiredCount($0, until: now) }
    return (stuck + unheard.map { finding($0.key, $0.episode, at: now) }).inOrder()
  }

  private func finding(
    _ key: GroupOnNode, _ episode: LogEpisode, _ noted: Citation?, at now: Instant
  ) -> Finding {
    let refusal = noted ?? lateRefusal(key, episode)
    let group = groupText[key.group] ?? ""
    // The group that carries enabled=false is the one an operator's action waits for.
    let carries = group == RaftGroup.instanceMetadata.rawValue
    var finding = Finding(
      .raftGroupStuck, carries ? .critical : .warning, refusal == nil ? .likely : .proved, episode,
      at: now, affected: [key.node], key: group, detail: group, variant: carries ? .metadata : .main
    )
    finding.measured = [
      .preVotes: episode.count, .port: ports[key.node] ?? RaftRules.usualPort,
    ]
    if let refusal { finding.evidence.append(refusal) }
    return finding
  }

  private func finding(_ line: LeaderAndPeer, _ episode: LogEpisode, at now: Instant) -> Finding {
    var finding = Finding(
      .raftGroupStuck, .warning, .likely, episode, at: now, from: line.node, affected: [line.node],
      key: line.peer, detail: line.peer, variant: .unanswered)
    finding.measured = [
      .unansweredMs: finding.ended - finding.began,
      .port: RaftRules.port(line.peer) ?? RaftRules.usualPort,
    ]
    return finding
  }

  /// The default raft port, 1,000 below the main port 8848.
  private static let usualPort: Int64 = 7848
}

extension RuleDescriptor {
  static let raftGroupStuck = RuleDescriptor(
    .raftGroupStuck, about: .nodes, severities: [.warning, .critical], detector: RaftRules.self,
    events: [
      .raftPreVote, .raftPreVoteIgnored, .raftLeader, .raftBecameLeader, .raftRpcFailed,
      .memberReportFailed, .memberUnhealthy, .portUnanswered,
    ], role: .reason, consequence: .ofNodes, needs: [.raft],
    limits: [
      RuleLimit("least", \RaftRules.minCount), RuleLimit("unanswered", \RaftRules.unanswered),
    ])
}
