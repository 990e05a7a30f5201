import Analysis
import Primitives

/// Detects `raft-group-stuck`: one node does not follow a raft group that the others follow.
///
/// A node that sends pre-votes has lost its leader. While the others ignore it because the leader's lease is valid, it
/// misses the group's changes, regardless of Distro health (docs/nacos.md, Raft). Without that node's logs, the
/// leader's replication errors are used.
struct RaftRules: Detector {
  /// Minimum number of pre-votes to report.
  ///
  /// They repeat every 5 s, the election timeout.
  var minCount: Int64 = 3
  /// Time without a pre-vote after which the node is assumed to have a leader again, in ms.
  var quiet: Int64 = 12_000
  /// How long a peer may fail to answer its leader before it is reported, in ms.
  ///
  /// A restart takes about as long.
  var unanswered: Int64 = 45_000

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
  /// Longest gap between a leader's replication errors, in ms.
  ///
  /// `Replicator` logs only every tenth.
  private static let betweenErrors: Int64 = 40_000

  mutating func observe(_ event: Event, _ clusterState: ClusterState) {
    switch event.kind {
    case .raftPreVote: preVote(event, clusterState)
    case .raftPreVoteIgnored:
      let peer = clusterState.names.text(event.peer)
      if let node = clusterState.node(of: peer) {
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
    case .raftRpcFailed: fail(event, clusterState)
    case .memberReportFailed, .memberUnhealthy, .portUnanswered:
      guard !silent.open.isEmpty else { return }
      let host = RaftRules.host(clusterState.names.text(event.peer))
      for line in silent.open.keys where RaftRules.host(line.peer) == host {
        silent.open[line]?.note = true
      }
    default: break
    }
  }

  private mutating func preVote(_ event: Event, _ clusterState: ClusterState) {
    // A standalone node has no leader to follow: its errors say why it does not elect itself.
    guard !clusterState.isStartingOrStopping(event.node, at: event.at),
      clusterState.standalone(event.node) == nil
    else { return }
    if groupText[event.name] == nil { groupText[event.name] = clusterState.names.text(event.name) }
    if ports[event.node] == nil {
      ports[event.node] = RaftRules.port(clusterState.names.text(event.peer))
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

  private mutating func fail(_ event: Event, _ clusterState: ClusterState) {
    guard !event.peer.isNone, !clusterState.isStartingOrStopping(event.node, at: event.at) else {
      return
    }
    let line = LeaderAndPeer(node: event.node, peer: clusterState.names.text(event.peer))
    // The peer's own raft log is better evidence.
    if let node = clusterState.node(of: line.peer),
      clusterState.begin(of: .alipayJraft, on: node) < .distantFuture
    {
      return
    }
    silent.extend(line, Citation(event), or: false)
  }

  private static func host(_ address: String) -> Substring {
    address.lastIndex(of: ":").map { address[..<$0] } ?? address[...]
  }

  private static func port(_ address: String) -> Int64? {
    address.lastIndex(of: ":").flatMap { Int64(address[address.index(after: $0)...]) }
  }

  mutating func advance(to second: Instant, _ clusterState: ClusterState) {
    prevotes.closeSilent(at: second, maxGapMs: quiet, minCount: minCount, isHealthy: true)
    for (line, silence) in silent.open
    where second - silence.episode.last > RaftRules.betweenErrors {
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
    let stuck = prevotes.all(minCount: minCount).map { finding($0, $1, $2, at: now) }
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
    let carries = group == Connectivity.metadataGroup
    var finding = Finding(
      .raftGroupStuck, carries ? .critical : .warning, refusal == nil ? .likely : .proved, episode,
      at: now, affected: [key.node], key: group, detail: group, variant: carries ? .metadata : .main
    )
    finding.measured = [
      "preVotes": episode.count, "port": ports[key.node] ?? RaftRules.usualPort,
    ]
    if let refusal { finding.evidence.append(refusal) }
    return finding
  }

  private func finding(_ line: LeaderAndPeer, _ episode: LogEpisode, at now: Instant) -> Finding {
    var finding = Finding(
      .raftGroupStuck, .warning, .likely, episode, at: now, from: line.node, affected: [line.node],
      key: line.peer, detail: line.peer, variant: .unanswered)
    finding.measured = [
      "unansweredMs": finding.ended - finding.began,
      "port": RaftRules.port(line.peer) ?? RaftRules.usualPort,
    ]
    return finding
  }

  /// The default raft port, 1,000 below the main port 8848.
  private static let usualPort: Int64 = 7848
}

/// Detects `raft-no-leader`: a raft group has lost its leader, or nodes cannot find one.
struct LeaderRules: Detector {
  /// Shortest time without a leader to report, in ms; anything shorter is a normal hand-over.
  var leaderless: Int64 = 15_000
  /// Longest gap between the lines of a node that searches for a leader, in ms.
  ///
  /// Groups are looked up every few seconds (`JRaftServer`), and 1.x votes every 15 to 20 s (`RaftCore`).
  var quiet: Int64 = 60_000

  private struct LeaderLoss: Sendable {
    var episode: LogEpisode
    /// True if a node that was neither starting nor stopping logged the loss.
    var isFelt = false
    /// True if a line reported the group's own state, not just one node's failed search.
    var isGroupWide = false
    /// The nodes that failed to find a leader, with the times of their first and last failure.
    var seekers: [NodeID: (first: Instant, last: Instant)] = [:]
    /// Addresses of the peers that refused to vote, and their response status.
    var refusers: Set<String> = []
    var status: Int64 = 0
    /// True for the raft implementation of 1.x, which has a single unnamed group.
    var isOld = false

    mutating func recordSearch(_ event: Event) {
      let known = seekers[event.node] ?? (event.at, event.at)
      seekers[event.node] = (known.first, max(known.last, event.at))
    }
  }

  /// The nodes whose raft lines were read.
  ///
  /// A majority is needed to decide that a group has no leader.
  private var witnesses: Set<NodeID> = []
  /// The most recently elected leader of each group.
  private var leaders: [NameID: NodeID] = [:]
  private var lost: [NameID: LeaderLoss] = [:]
  private var closed: [(group: String, loss: LeaderLoss, leaderless: Int64)] = []
  private var isJudged = false
  /// True if the logs cover no majority of the members, so that the others may have had a leader.
  private var isAlone = false
  private var groupText: [NameID: String] = [:]
  private var idlePeriods = IdlePeriods()

  mutating func observe(_ event: Event, _ clusterState: ClusterState) {
    // The errors of a standalone node say why it does not elect itself.
    guard clusterState.standalone(event.node) == nil else { return }
    witnesses.insert(event.node)
    switch event.kind {
    case .raftNoLeader, .voteRefused: lose(event, clusterState)
    case .raftStepDown:
      // A candidate that gives up, or a follower that lost its leader, speaks for itself only.
      guard event.hasLostMajority, !event.name.isNone else { return }
      // An old leader that was cut off steps down after the others elected a new one.
      if let leader = leaders[event.name], leader != event.node { return }
      lose(event, clusterState)
    case .raftBecameLeader, .raftLeader:
      // An event that arrived too late for the merged timeline does not retract a finding.
      if event.flags.contains(.late) { return }
      if event.kind == .raftBecameLeader { leaders[event.name] = event.node }
      guard var loss = lost[event.name], event.at > loss.episode.began else { return }
      loss.episode.heal(by: Citation(event))
      close(event.name, loss, clusterState)
    default: break
    }
  }

  private mutating func lose(_ event: Event, _ clusterState: ClusterState) {
    let isFelt = !clusterState.isStartingOrStopping(event.node, at: event.at)
    if groupText[event.name] == nil { groupText[event.name] = clusterState.names.text(event.name) }
    var loss = LeaderLoss(episode: LogEpisode(Citation(event)))
    // Lines from a much earlier start are unrelated.
    if let held = lost[event.name], held.isFelt || event.at - held.episode.last <= quiet {
      loss = held
      loss.episode.append(Citation(event))
    }
    if isFelt { loss.isFelt = true }
    loss.isOld = event.log == .namingRaft && event.name.isNone
    if event.kind == .voteRefused {
      loss.refusers.insert(clusterState.names.text(event.peer))
      loss.status = event.a
      loss.recordSearch(event)
    } else if event.kind == .raftNoLeader, event.isRepeated {
      loss.recordSearch(event)
    } else {
      loss.isGroupWide = true
    }
    lost[event.name] = loss
  }

  private mutating func close(_ group: NameID, _ loss: LeaderLoss, _ clusterState: ClusterState) {
    lost[group] = nil
    guard let end = loss.episode.healedAt, isReportable(loss), judges(clusterState) else { return }
    let leaderless = clusterState.idlePeriods.awake(from: loss.episode.began, to: end)
    guard leaderless >= self.leaderless else { return }
    closed.append((groupText[group] ?? "", loss, leaderless))
  }

  /// True if the whole group lacks a leader, rather than a minority of nodes that cannot find it.
  ///
  /// A node that still has no leader keeps logging it. One that fails only around an election has found the new one.
  private func isReportable(_ loss: LeaderLoss) -> Bool {
    let searching = loss.seekers.values.count {
      $0.last > $0.first && $0.last - loss.episode.began >= leaderless
    }
    return loss.isFelt && (loss.isGroupWide || searching * 2 > witnesses.count)
  }

  private func judges(_ clusterState: ClusterState) -> Bool {
    witnesses.count * 2 > clusterState.nodeCount
  }

  mutating func advance(to second: Instant, _ clusterState: ClusterState) {
    isJudged = judges(clusterState)
    isAlone = witnesses.count * 2 <= clusterState.membership.maxMemberCount
    guard !lost.isEmpty else { return }
    idlePeriods = clusterState.idlePeriods
    let over = lost.filter { !$0.value.isGroupWide && second - $0.value.episode.last > quiet }
    for (group, var loss) in over.sorted(by: { $0.key.rawValue < $1.key.rawValue }) {
      loss.episode.healedAt = loss.episode.last
      close(group, loss, clusterState)
    }
  }

  mutating func forget(_ retention: Retention) {
    closed.removeAll { retention.drops($0.loss.episode) }
  }

  func findings(at now: Instant) -> [Finding] {
    let open = lost.filter { isJudged && isReportable($0.value) }
      .map {
        (
          groupText[$0.key] ?? "", $0.value,
          idlePeriods.awake(from: $0.value.episode.began, to: now)
        )
      }
      .filter { $0.2 >= leaderless }
    return (closed + open).map { group, loss, leaderless in
      var finding = Finding(
        .raftNoLeader, .critical, .likely, loss.episode, at: now,
        affected: [loss.episode.opener.node], key: group, detail: group)
      finding.measured = ["leaderlessMs": leaderless]
      if !loss.refusers.isEmpty {
        finding.detail = loss.refusers.sorted().joined(separator: ", ")
        finding.measured["status"] = loss.status
        finding.variant = .refused
      } else if group.isEmpty {
        finding.variant = loss.isOld ? .old : .joining
      } else {
        finding.variant = isAlone ? .alone : .main
      }
      return finding
    }.sorted { ($0.began, $0.key) < ($1.began, $1.key) }
  }
}

/// Detects `raft-elections`: the leadership of a raft group moves repeatedly.
///
/// A group elects a new leader when its followers hear nothing from the old one for 5 s (jraft's election timeout). Once is
/// a hiccup or a restart; again and again it means a slow link, a node that stands still, or a disk that cannot follow.
/// While it elects, an offline or online fails or hangs (2.x and later).
struct ElectionRules: Detector {
  /// Minimum number of elections in one group to report.
  var minCount: Int64 = 3
  /// The time window in which elections are counted, in ms.
  var within: Int64 = 600_000
  /// Time without an election after which the leadership counts as stable, in ms.
  var quiet: Int64 = 120_000

  /// The elections of one group that are reported together.
  private struct ElectionSeries: Sendable {
    let group: String
    var episode: LogEpisode
    var leaders: Set<NodeID>
    /// The first three and the last three elections.
    var evidence: [Citation]

    init(_ group: String, _ first: Citation) {
      self.group = group
      (episode, leaders, evidence) = (LogEpisode(first), [first.node], [first])
    }

    mutating func append(_ election: Citation) {
      episode.append(election)
      leaders.insert(election.node)
      evidence.append(election)
      if evidence.count > 6 { evidence.remove(at: 3) }
    }
  }
  /// The elections within the time window of each group that has too few to report, oldest first.
  private var recent: [NameID: [Citation]] = [:]
  private var open: [NameID: ElectionSeries] = [:]
  private var closed: [ElectionSeries] = []

  mutating func observe(_ event: Event, _ clusterState: ClusterState) {
    // Starts and stops move leaders, and a rolling restart moves them all. A standalone node elects itself.
    guard event.kind == .raftBecameLeader, !event.name.isNone, event.groupSize != 1,
      !clusterState.servers.contains(where: { isUnsettled(clusterState.state(of: $0), event.at) })
    else { return }
    let election = Citation(event)
    if var series = open.removeValue(forKey: event.name) {
      guard election.at - series.episode.last > within else {
        series.append(election)
        open[event.name] = series
        return
      }
      closed.append(series)
    }
    let elections =
      recent[event.name, default: []].filter { election.at - $0.at <= within } + [election]
    recent[event.name] = elections.count < minCount ? elections : nil
    guard elections.count >= minCount else { return }
    var series = ElectionSeries(clusterState.names.text(event.name), elections[0])
    for later in elections.dropFirst() { series.append(later) }
    open[event.name] = series
  }

  /// True if a node is starting or stopping.
  ///
  /// Without a "started" line, the first three minutes count as starting.
  private func isUnsettled(_ state: NodeState, _ moment: Instant) -> Bool {
    if state.isStartingOrStopping(moment) { return true }
    guard state.started.isEmpty, let first = state.firstSeen else { return false }
    return moment < first + NodeState.longestStart
  }

  mutating func forget(_ retention: Retention) {
    closed.removeAll { retention.drops($0.episode) }
    open = open.filter { !retention.drops($0.value.episode) }
  }

  func findings(at now: Instant) -> [Finding] {
    (closed + open.values).map { series in
      let episode = series.episode
      return Finding(
        rule: .raftElections, severity: .warning, verdict: .proved, began: episode.began,
        ended: episode.last, healed: now - episode.last > quiet, affected: series.leaders.sorted(),
        measured: ["count": episode.count, "withinMs": episode.last - episode.began],
        evidence: series.evidence, opener: episode.opener, key: series.group, detail: series.group)
    }.sorted { ($0.began, $0.key) < ($1.began, $1.key) }
  }
}
