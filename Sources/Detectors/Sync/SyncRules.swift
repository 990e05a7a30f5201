import Cluster
import Events
import Primitives

/// Detects `sync-failed`: a node fails to send data to a peer, or to load a peer's snapshot at startup.
struct SyncRules: UntimedDetector {
  /// Failures further apart than this are two episodes, in ms.
  var maxGapMs = Tolerance.retryGap

  /// Minimum number of failed snapshot loads to report.
  ///
  /// They are retried every 30 s (`DistroLoadDataTask`), and nodes that start together may take a minute.
  var minSnapshotFailures: Int64 = 3

  private struct SyncLink: Hashable {
    var from: NodeID
    var to: NameID
    /// True for the snapshot load of a starting node.
    var isCopy = false
  }
  private var open: [SyncLink: LogEpisode] = [:]
  private var closed: [(SyncLink, LogEpisode, NodeID)] = []
  /// The start of each send that hung, by the line about its failure, with which an episode opens.
  private var sentAt: [Citation: Instant] = [:]
  private var nodeOf = IDMap<NameID, NodeID>()
  private var textOf: [NameID: String] = [:]

  mutating func observe(_ event: Event, _ cluster: ClusterState) {
    let failed: Bool
    switch event.kind {
    case .distroEnd: failed = !event.flags.contains(.ok)
    case .distroSyncCancelled, .distroSyncFailed: failed = true
    case .snapshotLoaded:
      failed = !event.flags.contains(.ok)
      // One peer's data are enough.
      if !failed { copied(event, cluster) }
    default: return
    }
    guard !event.peer.isNone else { return }
    let pair = SyncLink(from: event.node, to: event.peer, isCopy: event.kind == .snapshotLoaded)
    guard failed else {
      guard var episode = open[pair], event.at > episode.last else { return }
      episode.heal(by: Citation(event))
      close(pair, episode, cluster)
      return
    }
    // Failures during a start or shutdown are transient (docs/contributing/nacos.md, Logs).
    guard cluster.runsNormally(event.node, at: event.at) else { return }
    let peer = peerNode(event.peer, cluster)
    if let peer, !cluster.runsNormally(peer, at: event.at) { return }
    let hang = event.kind == .distroEnd ? cluster.observations.hang(endingWith: event) : nil
    // A connection attempt times out minutes after it began, when other sends may long have got through.
    if let hang, let recovery = hang.overtaken {
      var episode = LogEpisode(Citation(event))
      (episode.last, episode.healedAt) = (recovery, recovery)
      sentAt[episode.opener] = hang.began
      textOf[event.peer] = cluster.names.text(event.peer)
      return closed.append((pair, episode, peer ?? .none))
    }
    if let index = open.index(forKey: pair) {
      if event.at - open.values[index].last <= maxGapMs {
        return open.values[index].append(Citation(event))
      }
      close(pair, open.values[index], cluster)
    }
    open[pair] = LogEpisode(Citation(event))
    sentAt[Citation(event)] = hang?.began
    textOf[event.peer] = cluster.names.text(event.peer)
  }

  private mutating func copied(_ event: Event, _ cluster: ClusterState) {
    let waiting = open.filter { $0.key.isCopy && $0.key.from == event.node }
    for (pair, var episode) in waiting.sorted(by: { $0.key.to.rawValue < $1.key.to.rawValue }) {
      episode.heal(by: Citation(event))
      close(pair, episode, cluster)
    }
  }

  private mutating func peerNode(_ name: NameID, _ cluster: ClusterState) -> NodeID? {
    if let known = nodeOf[name] { return known }
    guard let node = cluster.node(of: name) else { return nil }
    nodeOf[name] = node
    return node
  }

  private mutating func close(_ pair: SyncLink, _ episode: LogEpisode, _ cluster: ClusterState) {
    open[pair] = nil
    closed.append((pair, episode, peerNode(pair.to, cluster) ?? .none))
  }

  mutating func forget(_ retention: Retention) {
    for (_, episode, _) in closed where retention.drops(episode) { sentAt[episode.opener] = nil }
    closed.removeAll { retention.drops($0.1) }
  }

  func findings(at now: Instant) -> [Finding] {
    let all =
      closed
      + open.map { ($0.key, $0.value, nodeOf[$0.key.to] ?? .none) }
      .sorted {
        ($0.1.began, $0.0.from, $0.0.to.rawValue) < ($1.1.began, $1.0.from, $1.0.to.rawValue)
      }
    return all.filter { !$0.0.isCopy || $0.1.count >= minSnapshotFailures }.map {
      pair, episode, peer in
      let text = textOf[pair.to] ?? ""
      var finding = Finding(
        .syncFailed, episode.healedAt == nil ? .critical : .warning, .proved, episode, at: now,
        from: pair.from, to: peer, affected: [peer.isNone || pair.isCopy ? pair.from : peer],
        key: text, detail: text, variant: pair.isCopy ? .copy : .main)
      finding.began = sentAt[episode.opener] ?? finding.began
      return finding
    }
  }
}

extension RuleDescriptor {
  static let syncFailed = RuleDescriptor(
    .syncFailed, about: .nodes, severities: [.warning, .critical], detector: SyncRules.self,
    events: [.distroEnd, .distroSyncCancelled, .distroSyncFailed, .snapshotLoaded], role: .reason,
    consequence: .ofNodes, needs: [.distro], isRepeated: true,
    limits: [
      RuleLimit("apart", \SyncRules.maxGapMs), RuleLimit("copies", \SyncRules.minSnapshotFailures),
    ])
}
