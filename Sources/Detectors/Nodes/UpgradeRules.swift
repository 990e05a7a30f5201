import Cluster
import Events
import Primitives

/// Detects `upgrade-unfinished`: nodes run different releases, or 2.0 nodes never left 1.x mode.
///
/// A node of 2.0 (of 2.1 where `nacos.core.support.upgrade.from.1x` is set) works as 1.x does until all members are of 2.x and
/// ready, and says every 5 s whether they are (`UpgradeJudgement`).
struct UpgradeRules: Detector {
  /// How long 1.x mode may last after a start, in ms.
  ///
  /// A healthy cluster leaves it 25 to 60 s after the last start.
  var waiting = OwnDuration.seconds(90)
  /// How long versions may differ during a rolling upgrade, in ms.
  ///
  /// At the end of the logs a difference is reported at once.
  var rolling = OwnDuration.minutes(10)

  /// Time without an "upgrade pending" line after which a node is no longer waiting, in ms.
  private static let maxGapMs = 3 * NacosTiming.upgradeCheck
  /// Minimum interval between version comparisons, with and without a new version line, in ms.
  ///
  /// Without one, only nodes that stop or leave change the result.
  private static let compareIntervalMs = (
    news: OwnDuration.seconds(30), quiet: OwnDuration.minutes(5)
  )

  private struct LoggedVersion: Sendable {
    var version: NameID
    var line: Citation
  }
  /// The version that each node logged for itself.
  private var own: [NodeID: LoggedVersion] = [:]
  /// The versions that nodes logged for their peers, by peer address.
  private var ofPeers = BoundedTable<NameID, LoggedVersion>("peer-versions", maxCount: 10_000)
  /// The nodes that are still in 1.x mode.
  private var pending: [NodeID: LogEpisode] = [:]
  /// The releases known to be running, oldest first.
  private var releases: [Finding.Release] = []
  private var lines: [Citation] = []
  private var isMixed: Bool { releases.count > 1 }
  private var isOwn = false
  /// The time at which the cluster began to run mixed versions.
  private var since: Instant?
  private var compared = Instant.distantPast
  /// True if a version was logged since the last comparison.
  private var hasNewVersion = false
  private var isFinished = false

  mutating func observe(_ event: Event, _ cluster: ClusterState) {
    let told = LoggedVersion(version: event.name, line: Citation(event))
    if event.kind == .version { hasNewVersion = true }
    switch event.kind {
    case .version where event.peer.isNone: own[event.node] = told
    case .version: ofPeers[event.peer] = told
    case .upgradePending: pending[event.node].extend(told.line)
    case .upgradedToV2: pending[event.node] = nil
    default: break
    }
  }

  var isIdle: Bool { own.count + ofPeers.count <= 1 }

  mutating func advance(to second: Instant, _ cluster: ClusterState) {
    let interval =
      hasNewVersion ? UpgradeRules.compareIntervalMs.news : UpgradeRules.compareIntervalMs.quiet
    guard second >= compared + interval, own.count + ofPeers.count > 1 else { return }
    compared = second
    hasNewVersion = false
    compare(at: second, cluster)
  }

  mutating func finish(_ cluster: ClusterState) {
    compare(at: cluster.closing, cluster)
    isFinished = true
    for (node, episode) in pending where episode.last < cluster.closing - UpgradeRules.maxGapMs {
      // The wait ended without a line, or its log was truncated.
      let end = cluster.nodes[node].lastStop?.at ?? cluster.nodes[node].lastSeen ?? episode.last
      if episode.last < end - UpgradeRules.maxGapMs { pending[node] = nil }
    }
  }

  /// Recomputes which releases are running at `moment`.
  private mutating func compare(at moment: Instant, _ cluster: ClusterState) {
    var latest: [String: (node: NodeID, told: LoggedVersion)] = [:]
    func recordLatest(_ key: String, _ node: NodeID, _ told: LoggedVersion) {
      if let before = latest[key], before.told.line.at >= told.line.at { return }
      latest[key] = (node, told)
    }
    for (node, told) in own { recordLatest("\(node.rawValue)", node, told) }
    for (peer, told) in ofPeers {
      let text = cluster.names.text(peer)
      if let node = cluster.node(of: text) {
        recordLatest("\(node.rawValue)", node, told)
      } else if let member = member(text, cluster) {
        recordLatest(member, .none, told)
      }
    }
    var runs: [ServerVersion: Finding.Release] = [:]
    var lines: [Citation] = []
    var isOwn = true
    for (key, one) in latest.sorted(by: { $0.key < $1.key }) {
      let text = cluster.names.text(one.told.version)
      guard let version = ServerVersion(text),
        one.node.isNone
          || !cluster.history(of: one.node).hasStopped(at: moment)
            && !cluster.nodes[one.node].failedToStart
      else { continue }
      var release = runs[version] ?? Finding.Release(version: text, nodes: [], others: [])
      if one.node.isNone { release.others.append(key) } else { release.nodes.append(one.node) }
      if runs[version] == nil { lines.append(one.told.line) }
      if one.told.line.node != one.node { isOwn = false }
      release.nodes.sort()
      runs[version] = release
    }
    releases = runs.sorted { $0.key < $1.key }.map(\.value)
    self.lines = lines.sorted { ($0.at, $0.node) < ($1.at, $1.node) }
    self.isOwn = isOwn
    since = isMixed ? since ?? self.lines.last?.at : nil
  }

  /// The member list entry for a peer whose logs were not read, matched by host; nil if it is not a member.
  private func member(_ peer: String, _ cluster: ClusterState) -> String? {
    let members = Set(cluster.servers.flatMap { cluster.membership.list(of: $0) })
    let onHost = members.filter { $0.prefix { $0 != ":" } == peer.prefix { $0 != ":" } }
    if onHost.count == 1 { return onHost.first }
    // A line may use the IP address of a member that is listed by host name.
    return onHost.isEmpty && !members.contains { $0.first?.isLetter == true } ? nil : peer
  }

  mutating func forEachTable(_ body: (inout TableCapacity) -> Void) { body(&ofPeers.capacity) }

  /// Keeps everything, because a version holds until another one is logged.
  mutating func forget(_ retention: Retention) {}

  func findings(at now: Instant) -> [Finding] {
    // Once one node has waited too long, all waiting nodes belong to the finding.
    let isLong = pending.values.contains { $0.last - $0.began >= waiting }
    let waiters = isLong || isMixed ? pending : [:]
    let isOld = isMixed && (isFinished || now - (since ?? now) >= rolling)
    guard isOld || !isMixed && !waiters.isEmpty else { return [] }
    let first = waiters.values.map(\.opener).min { ($0.at, $0.node) < ($1.at, $1.node) }
    let last = waiters.values.map(\.latest).max { ($0.at, $0.node) < ($1.at, $1.node) }
    guard let opener = isMixed ? lines.last : first else { return [] }
    let progress: RuleVariant = waiters.isEmpty ? .mixed : .halfway
    var finding = Finding(
      rule: .upgradeUnfinished, severity: .warning, verdict: isMixed && !isOwn ? .likely : .proved,
      began: opener.at, ended: max(now, opener.at), healed: false,
      affected: isMixed ? releases.flatMap(\.nodes).sorted() : waiters.keys.sorted(),
      evidence: (isMixed ? lines : []) + [first, last].compactMap { $0 }, opener: opener,
      variant: isMixed ? progress : .main, releases: releases)
    finding.measured[.longestMs] = waiters.values.map { $0.last - $0.began }.max()
    return [finding]
  }
}

extension RuleDescriptor {
  static let upgradeUnfinished = RuleDescriptor(
    .upgradeUnfinished, about: .nodes, severities: [.warning], detector: UpgradeRules.self,
    events: [.version, .upgradePending, .upgradedToV2], role: .reason,
    limits: [
      RuleLimit("waiting", \UpgradeRules.waiting), RuleLimit("rolling", \UpgradeRules.rolling),
    ])
}

extension Event {
  /// True for a raft line about a group that some member's release lacks, which is a part of `upgrade-unfinished`.
  func isAboutNewRaftGroup(in cluster: ClusterState) -> Bool {
    guard log == .alipayJraft || log == .protocolRaft, let own = cluster.version(of: node),
      own.has(.lockGroup)
    else { return false }
    let groups = VersionFact.allCases.filter { fact in
      fact.raftGroup != nil && own.has(fact)
        && cluster.servers.contains {
          cluster.membership.wasMember($0, at: at) && cluster.version(of: $0)?.has(fact) == false
        }
    }.compactMap(\.raftGroup)
    guard !groups.isEmpty else { return false }
    // "Failed to join" names its group only in the stack trace, and any other group has lines of its own.
    if kind == .raftNoLeader, name.isNone { return true }
    let texts = [name, kind == .loggedError ? other : .none].map { (id: NameID) in
      cluster.names.text(id)
    }
    return groups.contains { group in texts.contains { $0.contains(group) } }
  }
}
