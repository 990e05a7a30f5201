import Cluster
import Events
import Primitives

/// A library that can ignore an empty list; patterns give the raw value as `a`.
private enum ClientLibrary: Int64 {
  case go = 1, python, java, rust, dubbo

  /// The setting with which the library applies an empty list.
  var setting: String {
    switch self {
    case .go: "UpdateCacheWhenEmpty: true (Go)"
    case .python: "update_cache_when_empty=True (Python)"
    case .java: "namingPushEmptyProtection=false (Java)"
    case .rust: "naming_push_empty_protection(false) (Rust)"
    case .dubbo: "dubbo.registry.enable-empty-protection=false (Dubbo)"
    }
  }
}

/// Detects `empty-list-ignored`: one finding for each instance that consumers keep, or else for the service.
struct IgnoredListRules: EpisodeDetector {
  static let observesApplications = true
  var minDurationMs = OwnDuration.seconds(15)

  struct Holders: Sendable {
    /// The address that is kept, or else the name of the service.
    var key: String
    var all: Set<NodeID> = []
    /// The consumers that still keep their old list.
    var current: Set<NodeID> = []
    var settings: Set<String> = []
  }

  var episodes = EpisodeTracker<Finding.Subject, Holders>("ignored-lists")
  private var hasServers = false

  mutating func prepare(nodeCount: Int) { hasServers = nodeCount > 0 }

  mutating func observe(_ event: Event, _ cluster: ClusterState) {
    let lists = cluster.consumers
    var subjects: [Finding.Subject] = []
    for service in lists.services(of: event.node) {
      guard let ignored = lists.list(of: event.node, service)?.ignored,
        ignored.line.ref == event.evidence
      else { continue }
      subjects += ignored.kept.map { Finding.Subject(service: service, instance: $0) }
    }
    for subject in subjects.isEmpty ? [Finding.Subject(service: event.service)] : subjects {
      let names = cluster.names
      let key =
        subject.instance.isNone
        ? names.serviceName(subject.service) : names.text(names.address(subject.instance))
      episodes.extend(subject, Citation(event), or: Holders(key: key))
      episodes.open[subject]?.note.all.insert(event.node)
      episodes.open[subject]?.note.current.insert(event.node)
      if let library = ClientLibrary(rawValue: event.a) {
        episodes.open[subject]?.note.settings.insert(library.setting)
      }
    }
  }

  mutating func advance(to second: Instant, _ cluster: ClusterState) {
    if !episodes.open.isEmpty { finish(cluster) }
  }

  mutating func finish(_ cluster: ClusterState) {
    for (subject, episode, holders) in Array(episodes.open.values) where !subject.service.isNone {
      var ends: [Citation] = []
      for consumer in holders.current {
        guard let end = Self.end(of: subject.service, in: consumer, cluster) else { continue }
        episodes.open[subject]?.note.current.remove(consumer)
        ends.append(end)
      }
      guard ends.count == holders.current.count,
        let end = ends.max(by: { ($0.at, $0.node) < ($1.at, $1.node) })
      else { continue }
      if end.at - episode.began < minDurationMs {
        episodes.open[subject] = nil
      } else {
        episodes.heal(subject, by: end)
      }
    }
  }

  /// The line since which a consumer no longer keeps an outdated list; nil if it still does.
  private static func end(of service: ServiceID, in consumer: NodeID, _ cluster: ClusterState)
    -> Citation?
  {
    let lists = cluster.consumers
    guard let list = lists.list(of: consumer, service) else { return nil }
    guard let since = list.ignored?.line.at else {
      let lines: [Citation?] = [list.last, lists.stopped(consumer), lists.restarted(consumer)]
      return lines.compactMap { $0 }.max { $0.at < $1.at }
    }
    // Without an earlier list, the group of the service was a guess.
    for other in lists.services(of: consumer) where list.current.isEmpty && other != service {
      guard cluster.names.serviceName(other) == cluster.names.serviceName(service),
        let later = lists.list(of: consumer, other), later.last.at >= since, !later.current.isEmpty
      else { continue }
      return later.last
    }
    // A client logs nothing if the next list equals the one that it kept.
    guard let node = lists.node(usedBy: consumer, at: since),
      cluster.services.lastDelivered(of: service, on: node) > 0,
      let pushed = cluster.services.lastList(of: service, on: node),
      pushed.at > since + Tolerance.sameMoment
    else { return nil }
    return pushed
  }

  func findings(at now: Instant) -> [Finding] {
    episodes.all().map {
      (subject: Finding.Subject, episode: LogEpisode, holders: Holders) -> Finding in
      let isNamed = !subject.instance.isNone
      let isOver = holders.current.isEmpty
      return Finding(
        .emptyListIgnored, subject.service.isNone ? .notice : .warning,
        isOver || isNamed && hasServers ? .proved : .likely, episode, at: now, subject: subject,
        affected: (isOver ? holders.all : holders.current).sorted(), key: holders.key,
        detail: holders.settings.sorted().joined(separator: ", "),
        variant: isNamed ? .main : subject.service.isNone ? .unseen : .unnamed)
    }.inOrder()
  }
}

extension RuleDescriptor {
  static let emptyListIgnored = RuleDescriptor(
    .emptyListIgnored, about: .view, severities: [.notice, .warning],
    detector: IgnoredListRules.self, events: [.emptyListIgnored],
    limits: [RuleLimit("short", \IgnoredListRules.minDurationMs)])
}
