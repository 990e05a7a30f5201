import Analysis
import Primitives

/// Detects `owner-unreachable`: the nodes keep forwarding requests to a member that answers none of them.
struct ForwardRules: Detector {
  /// The longest gap between the failures of one episode, in ms; every heartbeat for that member is forwarded.
  private static let maxGapMs = NacosTiming.beatTimeout

  private struct Outage: Sendable {
    var address: String
    var member = NodeID.none
    var senders: Set<NodeID> = []
    /// The names of the services that the member is responsible for; empty until the outage has lasted.
    var services: [String] = []
    var countedAt = Instant.distantPast
  }

  private var outages = EpisodeTracker<NameID, Outage>("failed-forwards")

  mutating func observe(_ event: Event, _ clusterState: ClusterState) {
    switch event.kind {
    case .forwardFailed where !event.peer.isNone: recordFailure(event, clusterState)
    case .healthyListChanged:
      let healthy = clusterState.membership.list(of: event.node)
      for (peer, _, outage) in outages.open.values
      where outage.senders.contains(event.node) && !healthy.contains(outage.address) {
        outages.heal(peer, by: Citation(event))
      }
    default: break
    }
  }

  private mutating func recordFailure(_ event: Event, _ clusterState: ClusterState) {
    guard clusterState.names.text(event.name).contains("/ns/instance") else { return }
    outages.extend(
      event.peer, Citation(event), or: Outage(address: clusterState.names.text(event.peer)))
    outages.open[event.peer]?.note.senders.insert(event.node)
    // Each of the reports after which Nacos drops a member may have waited for a timeout.
    guard let (_, episode, outage) = outages.open[event.peer],
      event.at - episode.began > clusterState.tolerance(at: event.at).detection
        + Tolerance.recovery,
      event.at - Tolerance.retryGap > outage.countedAt
    else { return }
    outages.open[event.peer]?.note.member = clusterState.node(of: event.peer) ?? .none
    outages.open[event.peer]?.note.countedAt = event.at
    outages.open[event.peer]?.note.services = Self.services(
      of: outage.address, seenBy: event.node, clusterState)
  }

  private static func services(of member: String, seenBy node: NodeID, _ clusterState: ClusterState)
    -> [String]
  {
    let names = clusterState.names
    let isV1 = clusterState.state(of: node).isV1(at: clusterState.now)
    let owned = names.allInstances.filter {
      clusterState.membership.owner(
        of: clusterState.ownerTag(names.service($0), $0, isV1: isV1), seenBy: node) == member
    }
    return Set(owned.map { names.service($0) }).map { names.serviceName($0) }.sorted()
  }

  var isIdle: Bool { outages.open.isEmpty }

  mutating func advance(to second: Instant, _ clusterState: ClusterState) {
    outages.closeSilent(at: second, maxGapMs: Self.maxGapMs, isHealthy: true)
  }

  mutating func forEachTable(_ body: (inout TableCapacity) -> Void) { body(&outages.capacity) }

  mutating func forget(_ retention: Retention) { outages.forget(retention) }

  func findings(at now: Instant) -> [Finding] {
    outages.all().filter { !$0.note.services.isEmpty }.map { _, episode, outage in
      Finding(
        .ownerUnreachable, .critical, .proved, episode, at: now, to: outage.member,
        affected: outage.senders.sorted(),
        measured: [.services: Int64(outage.services.count)], key: outage.address,
        detail: Finding.detail(naming: outage.services))
    }.inOrder()
  }
}

extension RuleDescriptor {
  static let ownerUnreachable = RuleDescriptor(
    .ownerUnreachable, about: .spread, severities: [.critical], detector: ForwardRules.self,
    events: [.forwardFailed, .healthyListChanged], role: .malfunction, consequence: .ofNodes,
    needs: [.distro])
}
