import Cluster
import Events
import Primitives

/// Detects `peers-refuse`: a node rejects another node's internal requests.
///
/// With authentication on, servers show each other an identity (`nacos.core.auth.server.identity.key` and `.value`, from
/// 1.4.1); where it differs, the request is answered 403 by `AuthFilter`, and nothing that goes over HTTP is ever synced:
/// all of it on 1.x, reports of members on 2.x. Requests between servers over gRPC are in no access log.
struct PeerRules: EpisodeDetector, UntimedDetector {
  struct SenderAndReceiver: Hashable {
    var from: NodeID
    var to: NodeID
  }
  struct PeerRefusal: Sendable {
    var status: Int64
    /// True if data was refused, not just member reports and checks, of which only the first of each kind becomes an
    /// event.
    var isData: Bool
  }
  var episodes = EpisodeTracker<SenderAndReceiver, PeerRefusal>("refused-peers")

  mutating func observe(_ event: Event, _ cluster: ClusterState) {
    // A node says itself that a peer showed the wrong identity (`AuthFilter`, 1.4.1–2.4.3).
    if event.kind == .identityRefused {
      let from = cluster.node(of: event.peer)
      refuse(event, from: from, status: 403, isData: true)
      return
    }
    let isRefused = event.status == 401 || event.status == 403
    guard event.kind == .peerRequest, isRefused || !episodes.open.isEmpty else { return }
    let sender = event.peer.isNone ? event.name : event.peer
    let from = cluster.node(of: sender) ?? cluster.node(of: event.name)
    if isRefused {
      refuse(event, from: from, status: Int64(event.status), isData: event.peerRequest.carriesData)
    } else if event.status == 200, !event.flags.contains(.late), let from {
      let pair = SenderAndReceiver(from: from, to: event.node)
      guard let episode = episodes.open[pair]?.episode, episode.healedAt == nil,
        event.at > episode.last
      else { return }
      episodes.open[pair]?.episode.heal(by: Citation(event))
    }
  }

  private mutating func refuse(_ event: Event, from: NodeID?, status: Int64, isData: Bool) {
    guard let from, from != event.node else { return }
    let pair = SenderAndReceiver(from: from, to: event.node)
    episodes.extend(pair, Citation(event), or: PeerRefusal(status: status, isData: isData))
    episodes.open[pair]?.episode.relapse()
    if isData { episodes.open[pair]?.note.isData = true }
  }

  func findings(at now: Instant) -> [Finding] {
    episodes.all().map { pair, episode, refusal in
      Finding(
        .peersRefuse, episode.healedAt == nil ? .critical : .warning,
        refusal.isData || episode.count > 1 ? .proved : .likely, episode, at: now, from: pair.from,
        to: pair.to, affected: [pair.from, pair.to].sorted(), measured: [.status: refusal.status])
    }.sorted { ($0.began, $0.from, $0.to) < ($1.began, $1.from, $1.to) }
  }
}

extension RuleDescriptor {
  static let peersRefuse = RuleDescriptor(
    .peersRefuse, about: .nodes, severities: [.warning, .critical], detector: PeerRules.self,
    events: [.peerRequest, .identityRefused])
}
