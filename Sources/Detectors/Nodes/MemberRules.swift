import Cluster
import Events
import Primitives

/// Detects `member-flapping`: a node loses contact with a cluster member and regains it.
struct MemberRules: EpisodeDetector {
  /// Failed reports further apart than this are two episodes in a cluster of three, in ms.
  var maxGapMs = Tolerance().detection
  /// Minimum number of failed member reports.
  ///
  /// After a single one Nacos only marks the member suspicious and retries.
  var minCount: Int64 = 2

  struct NodeAndPeer: Hashable {
    var node: NodeID
    /// An index in `peers`.
    var peer: Int
  }
  struct MemberLoss: Sendable {
    /// The peer, as far as it was known when the episode was closed.
    var peer = NodeID.none
    var byList = false
    var listChanges: Int64 = 0
    /// Number of failures while neither node was starting or stopping, and whether the peer left the member list in
    /// that time.
    var failureCount: Int64 = 0
    var wasDroppedFromList = false
    /// Size of the member list before the peer was removed.
    var size = 0
    /// True if the peer was removed at the beginning of the log, with no logged start to explain it.
    var isAtBeginning = false
    /// The channel of the failed reports; a change of the list does not show it.
    var port: MemberPort?
  }
  var episodes = EpisodeTracker<NodeAndPeer, MemberLoss>("lost-members")
  /// Each address that was lost, with the last node known to have it.
  private var peers: [(address: String, node: NodeID?)] = []
  private var peersByAddress: [String: Int] = [:]
  private var peersByName = IDMap<NameID, Int>()

  mutating func observe(_ event: Event, _ cluster: ClusterState) {
    switch event.kind {
    case .healthyListChanged: listChanged(event, cluster)
    case .nodeStopping: excuseLosses(before: event, cluster)
    case .memberReportFailed, .memberUnhealthy, .distroVerifyCancelled:
      guard !event.peer.isNone else { return }
      let peer = peer(named: event.peer, cluster)
      let isNoise = isNoise(event, cluster, peer, owner: cluster.node(of: event.peer))
      // The other two lines come from releases that use gRPC for what failed.
      let isReport = event.kind == .memberReportFailed
      let port: MemberPort = isReport && event.name.isNone ? .main : .sync
      failed(NodeAndPeer(node: event.node, peer: peer), event, isNoise: isNoise) { loss in
        if isReport || loss.port == nil { loss.port = port }
      }
    default: break
    }
  }

  private mutating func peer(named name: NameID, _ cluster: ClusterState) -> Int {
    if let known = peersByName[name] { return known }
    let index = peer(at: cluster.names.text(name))
    peersByName[name] = index
    return index
  }

  private mutating func peer(at address: String) -> Int {
    if let known = peersByAddress[address] { return known }
    peersByAddress[address] = peers.count
    peers.append((address, nil))
    return peers.count - 1
  }

  private func address(_ pair: NodeAndPeer) -> String { peers[pair.peer].address }

  /// True if either side is starting or stopping; `owner` is the node that has the peer's address now.
  private mutating func isNoise(
    _ event: Event, _ cluster: ClusterState, _ peer: Int, owner: NodeID?
  ) -> Bool {
    if let owner { peers[peer].node = owner }
    if !cluster.runsNormally(event.node, at: event.at) { return true }
    guard let node = peers[peer].node else { return false }
    return !cluster.runsNormally(node, at: event.at) && cluster.nodes[node].restarts.count < 2
  }

  private mutating func listChanged(_ event: Event, _ cluster: ClusterState) {
    guard !event.flags.contains(.same) else { return }
    let now = Set(cluster.membership.list(of: event.node))
    // Use the line's old list: the list may have changed without being logged, as at a start.
    let before = Set(MemberList.addresses(cluster.names.text(event.other)))
    // The only member of a list is the node itself, which 1.x drops when its machine wakes.
    let configured = cluster.membership.configuredList(of: event.node).map(MemberPort.main.address)
    for peer in before.subtracting(now).sorted() where before.count > 1 {
      // A member that an operator has removed is not lost. A list that lacks a healthy member is out of date.
      if !configured.isEmpty, !configured.contains(peer), now.allSatisfy(configured.contains) {
        continue
      }
      let pair = NodeAndPeer(node: event.node, peer: self.peer(at: peer))
      let isNoise = isNoise(event, cluster, pair.peer, owner: cluster.node(of: peer))
      let isAtBeginning = isNoise && isBeginning(event, cluster, peer)
      failed(pair, event, isNoise: isNoise) { loss in
        loss.byList = true
        loss.listChanges += 1
        loss.size = before.count
        if isAtBeginning { loss.isAtBeginning = true }
        if !isNoise { loss.wasDroppedFromList = true }
      }
    }
    guard !now.isSubset(of: before) else { return }
    // A list that is as long as before has all its members, one perhaps under a new address.
    for (pair, _, lost) in episodes.open.values.sorted(by: { address($0.key) < address($1.key) })
    where pair.node == event.node
      && (now.contains(address(pair)) || lost.byList && now.count >= lost.size)
    {
      episodes.open[pair]?.episode.heal(by: Citation(event))
      episodes.open[pair]?.note.listChanges += 1
      close(pair, lost)
    }
  }

  /// Excuses the losses that a node logged just before its own shutdown, since nodes are often stopped together.
  ///
  /// The logs of a known peer would have shown an earlier stop.
  private mutating func excuseLosses(before stop: Event, _ cluster: ClusterState) {
    for (pair, episode, _) in episodes.open.values where pair.node == stop.node {
      let isRead = peers[pair.peer].node != nil
      let window =
        isRead ? cluster.membership.tolerance(at: stop.at).firstFailure : Tolerance.longestStop
      guard stop.at - episode.began <= window else { continue }
      episodes.open[pair]?.note.failureCount = 0
      episodes.open[pair]?.note.wasDroppedFromList = false
    }
  }

  /// True if no start or stop of the node or its peer is known, so that the log merely begins here.
  private func isBeginning(_ event: Event, _ cluster: ClusterState, _ peer: String) -> Bool {
    let state = cluster.nodes[event.node]
    guard state.processStart == .distantPast, state.stopping.isEmpty else { return false }
    return cluster.node(of: peer).map { cluster.runsNormally($0, at: event.at) } ?? true
  }

  /// Records a failure to reach a peer, even during a start, since it may continue afterwards.
  private mutating func failed(
    _ pair: NodeAndPeer, _ event: Event, isNoise: Bool, update: (inout MemberLoss) -> Void
  ) {
    episodes.extend(pair, Citation(event), or: MemberLoss())
    episodes.open.update(pair) { entry in
      if !isNoise { entry.note.failureCount += 1 }
      update(&entry.note)
    }
  }

  private mutating func close(_ pair: NodeAndPeer, _ lost: MemberLoss) {
    episodes.open[pair]?.note.peer = peers[pair.peer].node ?? .none
    episodes.close(pair, minCount: isReportable(lost) ? 1 : .max)
  }

  private func isReportable(_ lost: MemberLoss) -> Bool {
    lost.wasDroppedFromList || lost.failureCount >= minCount
  }

  mutating func advance(to second: Instant, _ cluster: ClusterState) {
    let maxGapMs = maxGapMs + cluster.membership.tolerance(at: second).extraDetection
    for (pair, _, lost) in episodes.open.values where lost.byList && lost.failureCount <= 1 {
      let hasLeft = peers[pair.peer].node.flatMap(cluster.membership.departure) != nil
      if hasLeft || cluster.quietDrops.hasRemoved(address(pair), on: pair.node, cluster) {
        episodes.close(pair, minCount: .max)
      }
    }
    for (pair, episode, lost) in episodes.open.values {
      // Without a list change the end of the failures is the only sign of health.
      let hasStoppedFailing = !lost.byList && second - episode.last > maxGapMs
      // A new process begins with all members in its list, and logs no return of those that the old one had lost.
      let hasRestarted = cluster.nodes[pair.node].processStart > episode.last
      guard hasStoppedFailing || hasRestarted else { continue }
      episodes.open[pair]?.episode.healedAt = episode.last
      close(pair, lost)
    }
  }

  mutating func finish(_ cluster: ClusterState) {
    // After a real start the member would soon have returned.
    for (pair, _, lost) in episodes.open.values where lost.isAtBeginning {
      episodes.open[pair]?.note.wasDroppedFromList = true
    }
  }

  func findings(at now: Instant) -> [Finding] {
    var going = episodes.open.values.filter { isReportable($0.note) }
    for index in going.indices {
      going[index].note.peer = peers[going[index].key.peer].node ?? .none
    }
    let all = (episodes.closed + going).sorted {
      ($0.episode.began, $0.key.node, address($0.key)) < (
        $1.episode.began, $1.key.node, address($1.key)
      )
    }
    return all.map { pair, episode, lost in
      var finding = Finding(
        .memberFlapping, .warning, lost.byList ? .proved : .likely, episode, at: now,
        from: pair.node, to: lost.peer, affected: [lost.peer.isNone ? pair.node : lost.peer],
        key: address(pair),
        detail: address(pair), variant: lost.byList ? .list : .main)
      finding.measured[.port] = Int64((lost.port ?? .main).number(of: address(pair)))
      if lost.byList { finding.measured[.listChanges] = lost.listChanges }
      return finding
    }
  }
}

extension RuleDescriptor {
  static let memberFlapping = RuleDescriptor(
    .memberFlapping, about: .nodes, severities: [.warning], detector: MemberRules.self,
    events: [
      .nodeStopping, .healthyListChanged, .memberReportFailed, .memberUnhealthy,
      .distroVerifyCancelled,
    ],
    role: .reason, consequence: .ofNodes, needs: [.distro], isRepeated: true,
    limits: [RuleLimit("apart", \MemberRules.maxGapMs), RuleLimit("least", \MemberRules.minCount)])
}
