import Cluster
import Events
import Primitives

/// Detects `owner-unreachable`: the nodes keep forwarding requests to a member that answers none of them, or
/// some of them too late.
struct ForwardRules: EpisodeDetector {
  static let logs: [LogKind] = [.access]
  /// The longest gap between the failures of one episode, in ms; every heartbeat for that member is forwarded.
  private static let maxGapMs = NacosTiming.beatTimeout

  struct Outage: Sendable {
    var address: String
    var member = NodeID.none
    var senders: Set<NodeID> = []
    /// The names of the services that the member is responsible for; empty until the outage has lasted.
    var services: [String] = []
    var countedAt = Instant.distantPast
    /// True once a count has found no forward that succeeded.
    var wasUnanswered = false
    /// True if a success would have been logged.
    var isWitnessed = false
  }

  var episodes = EpisodeTracker<NameID, Outage>("failed-forwards")

  mutating func observe(_ event: Event, _ cluster: ClusterState) {
    switch event.kind {
    case .forwardFailed where !event.peer.isNone: recordFailure(event, cluster)
    case .healthyListChanged:
      let healthy = cluster.membership.list(of: event.node)
      for (peer, _, outage) in episodes.open.values
      where outage.senders.contains(event.node) && !healthy.contains(outage.address) {
        episodes.heal(peer, by: Citation(event))
      }
    default: break
    }
  }

  private mutating func recordFailure(_ event: Event, _ cluster: ClusterState) {
    let path = cluster.names.text(event.name)
    guard ByteSearch.find("/ns/instance", in: path.utf8.span) != nil else { return }
    episodes.extend(
      event.peer, Citation(event), or: Outage(address: cluster.names.text(event.peer)))
    episodes.open[event.peer]?.note.senders.insert(event.node)
    // Each of the reports after which Nacos drops a member may have waited for a timeout.
    guard let (_, episode, outage) = episodes.open[event.peer],
      event.at - episode.began > cluster.membership.tolerance(at: event.at).detection
        + Tolerance.recovery,
      event.at - Tolerance.retryGap > outage.countedAt
    else { return }
    var counted = outage
    let owned = Self.instances(of: outage.address, seenBy: event.node, cluster)
    let names = cluster.names
    (counted.member, counted.countedAt) = (cluster.node(of: event.peer) ?? .none, event.at)
    counted.services = Set(owned.map { names.service($0) }).map { names.serviceName($0) }.sorted()
    if !Self.hasAnswered(counted, about: owned, before: event.at, cluster) {
      counted.wasUnanswered = true
    }
    counted.isWitnessed = (Array(outage.senders) + [counted.member]).contains {
      !$0.isNone && cluster.coverage.has(.access, on: $0)
    }
    episodes.open[event.peer]?.note = counted
  }

  /// The instances for which a node holds a member responsible.
  private static func instances(of member: String, seenBy node: NodeID, _ cluster: ClusterState)
    -> [InstanceID]
  {
    let names = cluster.names
    let isV1 = cluster.nodes[node].isV1(at: cluster.now)
    return names.allInstances.filter {
      cluster.membership.owner(
        of: cluster.requests.ownerTag(names.service($0), $0, isV1: isV1), seenBy: node) == member
    }
  }

  /// True if a heartbeat of one of its instances has lately been forwarded to the member, and was answered in time.
  ///
  /// Every failed forward is logged, also a read that only took too long (`HttpClient.request`), but no successful one.
  private static func hasAnswered(
    _ outage: Outage, about instances: [InstanceID], before moment: Instant,
    _ cluster: ClusterState
  ) -> Bool {
    instances.contains { instance in
      var isAnswered = false
      cluster.heartbeats.eachBeat(of: instance, from: moment - NacosTiming.beatExpiry, to: moment) {
        node, beat, _ in
        let isCopy = beat.flags.contains(.forwarded)
        let isOfForward = node == outage.member ? isCopy : !isCopy && outage.senders.contains(node)
        if isOfForward, beat.status == 200, beat.durationMs < NacosTiming.forwardTimeout {
          isAnswered = true
        }
      }
      return isAnswered
    }
  }

  mutating func advance(to second: Instant, _ cluster: ClusterState) {
    episodes.closeSilent(at: second, maxGapMs: Self.maxGapMs, isHealthy: true)
  }

  func findings(at now: Instant) -> [Finding] {
    episodes.all().filter { !$0.note.services.isEmpty }.map { _, episode, outage in
      Finding(
        .ownerUnreachable, outage.wasUnanswered ? .critical : .warning,
        outage.isWitnessed ? .proved : .likely, episode, at: now, to: outage.member,
        affected: outage.senders.sorted(),
        measured: [.services: Int64(outage.services.count)], key: outage.address,
        detail: Finding.detail(naming: outage.services),
        variant: outage.wasUnanswered ? .main : .slow)
    }.inOrder()
  }
}

extension RuleDescriptor {
  static let ownerUnreachable = RuleDescriptor(
    .ownerUnreachable, about: .spread, severities: [.warning, .critical],
    detector: ForwardRules.self,
    events: [.forwardFailed, .healthyListChanged], role: .malfunction, consequence: .ofNodes,
    needs: [.distro])
}
