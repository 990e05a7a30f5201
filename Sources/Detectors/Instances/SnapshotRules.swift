import Cluster
import Events
import Primitives

/// Detects `lost-in-restart`: a starting node loads a peer's stale copy of its own client and drops the services that
/// the copy lacks.
struct SnapshotRules: EpisodeDetector {
  static let logs: [LogKind] = [.namingDistro]

  struct RegistrationKey: Hashable {
    var node: NodeID
    var client: ClientID
    var service: ServiceID
  }
  /// Lost registrations, each with its client id and service name as text.
  var episodes = EpisodeTracker<RegistrationKey, String>("overwritten-clients")

  mutating func observe(_ event: Event, _ cluster: ClusterState) {
    guard event.kind == .clientRemove, cluster.clients.isOverwritten(event) else { return }
    episodes.begin(
      RegistrationKey(node: event.node, client: event.client, service: event.service),
      Citation(event),
      cluster.names.text(event.client) + " " + cluster.names.serviceName(event.service))
  }

  /// Ends a loss when the client registers again or disconnects, since it registers everything on a new connection.
  mutating func advance(to second: Instant, _ cluster: ClusterState) {
    for key in episodes.open.keys
    where cluster.clients.publishes(key.client, key.service, on: key.node)
      || !cluster.clients.isNative(key.client, on: key.node)
    {
      episodes.open[key]?.episode.healedAt = second
      episodes.close(key)
    }
  }

  func findings(at now: Instant) -> [Finding] {
    episodes.all().map { key, episode, text in
      Finding(
        .lostInRestart, episode.healedAt == nil ? .critical : .warning, .likely, episode, at: now,
        subject: Finding.Subject(service: key.service, client: key.client), affected: [key.node],
        key: text)
    }.sorted { ($0.began, $0.key) < ($1.began, $1.key) }
  }
}

extension RuleDescriptor {
  static let lostInRestart = RuleDescriptor(
    .lostInRestart, about: .instance, severities: [.warning, .critical],
    detector: SnapshotRules.self, events: [.clientRemove], needs: [.distro, .raft, .clients])
}
