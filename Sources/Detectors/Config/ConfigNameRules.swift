import Cluster
import Events
import Primitives

/// Detects `config-name-differs`: a published configuration is never fetched, while a client requests a similar name
/// that does not exist.
///
/// Spring asks for `shop`, `shop.yml` and `shop-dev.yml` at each start and needs only one: a miss alone means nothing.
struct ConfigNameRules: UntimedDetector {
  /// Time in which a starting client requests all of its configuration names, in ms.
  private static let requestWindowMs = OwnDuration.seconds(2)

  private struct UnfetchedConfig: Sendable {
    var config: FetchedConfig
    var published: Citation
    /// The last failed request for a similar name.
    var miss: (config: FetchedConfig, line: Citation)?
    var firstMiss: Instant?
  }
  /// Published configurations that were not fetched yet, by name without extension.
  ///
  /// The latest one wins.
  private var unfetched = BoundedTable<String, UnfetchedConfig>("unfetched-configs")

  mutating func observe(_ event: Event, _ cluster: ClusterState) {
    let isChange = event.kind == .configChanged
    guard isChange || event.kind == .configFetched && !unfetched.isEmpty else { return }
    let config = FetchedConfig(cluster.names.text(event.name))
    let stem = config.stem
    if isChange {
      let earlier = unfetched.removeValue(forKey: stem)
      guard !config.checksum.isEmpty else { return }
      unfetched[stem] = UnfetchedConfig(config: config, published: Citation(event))
      if earlier?.config.shown == config.shown { unfetched[stem]?.firstMiss = earlier?.firstMiss }
    } else if !config.checksum.isEmpty || config.namespace == "public" {
      // The client found its own or its profile's configuration. For "public" a node answers without logging a
      // checksum.
      for end in stem.indices.filter({ stem[$0] == "-" }) + [stem.endIndex] {
        unfetched[String(stem[..<end])] = nil
      }
    } else if let one = unfetched[stem], one.config.shown != config.shown {
      // Among the names requested by one start, prefer the one with an extension.
      let isSameStart = one.miss.map { event.at - $0.line.at <= Self.requestWindowMs } == true
      guard !isSameStart || config.name.count > stem.count else { return }
      unfetched[stem]?.miss = (config, Citation(event))
      unfetched[stem]?.firstMiss = one.firstMiss ?? event.at
    }
  }

  mutating func forEachTable(_ body: (inout TableCapacity) -> Void) {
    body(&unfetched.capacity)
  }

  mutating func forget(_ retention: Retention) {
    unfetched.forget { retention.drops(from: $0.published, to: $0.miss?.line ?? $0.published) }
  }

  func findings(at now: Instant) -> [Finding] {
    unfetched.values.compactMap { one in
      guard let (config, line) = one.miss,
        (Self.requestWindowMs...UnresolvedIssues.longAgo).contains(now - line.at)
      else { return nil }
      return Finding(
        rule: .configNameDiffers, severity: .warning, verdict: .likely,
        began: one.firstMiss ?? line.at, ended: now,
        healed: false, affected: [line.node], evidence: [one.published, line],
        opener: one.published, key: config.shown,
        detail: one.config.name == config.name ? one.config.inFull : one.config.shown)
    }.inOrder()
  }
}

extension RuleDescriptor {
  static let configNameDiffers = RuleDescriptor(
    .configNameDiffers, about: .view, severities: [.warning], detector: ConfigNameRules.self,
    events: [.configFetched, .configChanged], dependsOnIntent: true)
}
