import Cluster
import Events
import Primitives

/// Detects `redirect-refused` and `owner-conflict`: two nodes disagree about which of them owns an instance or service.
///
/// A node that gets a forwarded request for what it does not own either refuses it (`receive invalid redirect request from
/// peer`, the caller gets 400), and a 1.x node that is sent checksums of what it owns itself says so (`receive responsible
/// key timestamp of …`): their lists of healthy members differ.
struct OwnerRules: EpisodeDetector {
  /// Lines further apart than this are two episodes: beats come every 5 s, checksums too.
  ///
  /// If the two nodes' member lists are unknown, a silence this long is the only evidence of recovery.
  var maxGapMs = 6 * NacosTiming.beatInterval
  /// Time without a refusal that confirms recovery once both member lists are equal, in ms: two heartbeats or
  /// checksums.
  var agreed = 2 * NacosTiming.beatInterval

  struct OwnershipDisputeKey: Hashable {
    var rule: Rule
    var node: NodeID
    var peer: NameID
  }
  struct OwnershipDispute: Sendable {
    var peer: NodeID
    var peerText: String
    /// The disputed service, or `.none` if there are several or it is unknown.
    var service: ServiceID
  }
  var episodes = EpisodeTracker<OwnershipDisputeKey, OwnershipDispute>("owner-disputes")

  mutating func observe(_ event: Event, _ cluster: ClusterState) {
    let rule: Rule
    switch event.kind {
    case .redirectRefused: rule = .redirectRefused
    case .ownerConflict: rule = .ownerConflict
    default: return
    }
    // A standalone node has no peer; these errors mean that its address changed.
    guard !event.peer.isNone, cluster.nodes[event.node].standalone == nil else { return }
    let text = cluster.names.text(event.peer)
    let peer = cluster.node(of: text) ?? .none
    // A node that starts or stops is not in every list yet, or still in some (docs/contributing/nacos.md, Logs).
    if !cluster.runsNormally(event.node, at: event.at) { return }
    if !peer.isNone, !cluster.runsNormally(peer, at: event.at) { return }
    // So may be a member whose logs are missing. That the node has lost it is reported anyway.
    func has(_ list: [String]) -> Bool { list.contains { $0.hasPrefix(text + ":") } }
    let (membership, node) = (cluster.membership, event.node)
    if peer.isNone, has(membership.configuredList(of: node)), !membership.list(of: node).isEmpty,
      !has(membership.list(of: node))
    {
      return
    }
    let key = OwnershipDisputeKey(rule: rule, node: event.node, peer: event.peer)
    let claim = OwnershipDispute(peer: peer, peerText: text, service: event.service)
    episodes.extend(key, Citation(event), maxGapMs: maxGapMs, or: claim)
    episodes.open[key]?.episode.relapse()
    if episodes.open[key]?.note.service != event.service {
      episodes.open[key]?.note.service = .none
    }
  }

  mutating func advance(to second: Instant, _ cluster: ClusterState) {
    for (key, episode, claim) in episodes.open.values
    where episode.healedAt == nil && !claim.peer.isNone && second - episode.last >= agreed {
      let mine = cluster.membership.list(of: key.node)
      guard !mine.isEmpty, mine == cluster.membership.list(of: claim.peer) else { continue }
      // The change that made the lists equal, if it came after the first refusal.
      let change = cluster.membership.changed(from: episode.began, to: second).last {
        $0.node == key.node || $0.node == claim.peer
      }
      episodes.open[key]?.episode.healedAt = max(change?.at ?? episode.last, episode.last)
      episodes.open[key]?.episode.healer = change?.citation
    }
  }

  func findings(at now: Instant) -> [Finding] {
    episodes.all().map { key, episode, claim in
      var finding = Finding(
        key.rule, .warning, .proved, episode, at: now,
        subject: Finding.Subject(service: claim.service), from: claim.peer, to: key.node,
        affected: claim.peer.isNone ? [key.node] : [claim.peer, key.node].sorted(),
        key: claim.peerText, detail: claim.peerText)
      finding.ended = episode.last
      if now - episode.last > maxGapMs { finding.healed = true }
      // It should have been logged again by now, and may be over.
      if finding.healed != true, now - episode.last >= agreed { finding.verdict = .likely }
      return finding
    }.sorted {
      ($0.began, $0.rule.rawValue, $0.to, $0.key) < ($1.began, $1.rule.rawValue, $1.to, $1.key)
    }
  }
}

extension RuleDescriptor {
  static let ownerConflict = RuleDescriptor(
    .ownerConflict, about: .nodes, severities: [.warning], detector: OwnerRules.self,
    events: [.ownerConflict, .healthyListChanged], consequence: .ofCluster, needs: [.distro])

  static let redirectRefused = RuleDescriptor(
    .redirectRefused, about: .nodes, severities: [.warning], detector: OwnerRules.self,
    events: [.redirectRefused, .healthyListChanged], consequence: .ofCluster, needs: [.distro],
    limits: [RuleLimit("apart", \OwnerRules.maxGapMs)])
}
