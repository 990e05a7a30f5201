import Cluster
import Events
import Primitives

/// Detects `config-fetched-repeatedly`: a client fetches one configuration in an endless loop (docs/contributing/nacos.md, Clients).
///
/// A client fetches five times a second if its checksum never matches the node's, and every few seconds if a required
/// configuration does not exist. A normal start fetches each one once.
struct ConfigRules: Detector {
  /// Minimum fetches per minute of one configuration that count as a loop.
  var loop: Int64 = 120
  /// Minimum fetches per minute for a configuration that does not exist.
  var missing: Int64 = 10

  /// Minimum duration of a fetch loop, in ms.
  private static let minDurationMs = OwnDuration.minutes(1)
  /// Longest gap between fetches of one episode, in ms.
  private static let maxGapMs = OwnDuration.seconds(15)

  private struct FetchKey: Hashable {
    var node: NodeID
    var client: NameID
    var config: NameID
  }
  private struct ConfigFetch: Sendable {
    var client: String
    var config: FetchedConfig
    var status: Int64
  }
  private var fetches = EpisodeTracker<FetchKey, ConfigFetch>("config-fetches")
  private var starts = CrashLoopTracker()
  private var minCount: Int64 { min(loop, missing) }

  mutating func observe(_ event: Event, _ cluster: ClusterState) {
    guard event.kind == .configFetched else { return }
    let key = FetchKey(node: event.node, client: event.peer, config: event.name)
    if fetches.append(Citation(event), to: key, maxGapMs: Self.maxGapMs, minCount: minCount) {
      return
    }
    let config = FetchedConfig(cluster.names.text(event.name))
    starts.observe(event, config, cluster)
    fetches.begin(
      key, Citation(event),
      ConfigFetch(client: cluster.names.text(event.peer), config: config, status: event.a))
  }

  var isIdle: Bool { fetches.open.isEmpty && starts.isIdle }

  mutating func advance(to second: Instant, _ cluster: ClusterState) {
    guard second.milliseconds % Self.maxGapMs == 0 else { return }
    fetches.closeSilent(at: second, maxGapMs: Self.maxGapMs, minCount: minCount)
    starts.advance(to: second)
  }

  mutating func forEachTable(_ body: (inout TableCapacity) -> Void) {
    body(&fetches.capacity)
    starts.forEachTable(body)
  }

  mutating func forget(_ retention: Retention) {
    fetches.forget(retention)
    starts.forget(retention)
  }

  func findings(at now: Instant) -> [Finding] {
    (loops(at: now) + starts.findings(at: now)).inOrder()
  }

  private func loops(at now: Instant) -> [Finding] {
    fetches.all(minCount: minCount).compactMap { key, episode, fetch in
      guard episode.last - episode.began >= Self.minDurationMs else { return nil }
      let rate = episode.count * 60_000 / (episode.last - episode.began)
      guard let variant = variant(fetch, rate: rate) else { return nil }
      var finding = Finding(
        .configFetchedRepeatedly, .warning, .proved, episode, at: episode.last,
        affected: [key.node], measured: [.rate: rate], key: fetch.config.shown,
        detail: fetch.client, variant: variant)
      finding.healed = now - episode.last > Self.maxGapMs
      return finding
    }
  }

  private func variant(_ fetch: ConfigFetch, rate: Int64) -> RuleVariant? {
    guard fetch.config.checksum.isEmpty else {
      return rate < loop ? nil : [300, 404].contains(fetch.status) ? .unreadable : .main
    }
    // Before 3.0 a node answers for the default namespace, and logs no checksum.
    if fetch.config.namespace == "public" { return rate < loop ? nil : .namespace }
    return rate < missing ? nil : .missing
  }
}

extension RuleDescriptor {
  static let configFetchedRepeatedly = RuleDescriptor(
    .configFetchedRepeatedly, about: .view, severities: [.warning], detector: ConfigRules.self,
    events: [.configFetched], dependsOnIntent: true,
    limits: [RuleLimit("loop", \ConfigRules.loop), RuleLimit("missing", \ConfigRules.missing)])
}
