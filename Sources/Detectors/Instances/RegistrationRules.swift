import Cluster
import Events
import Primitives

/// Detects `write-not-forwarded` for registrations: a v2/v3 HTTP registration on a node that does not own the instance
/// stays on that node.
///
/// `DistroFilter` is mapped to `/v1/ns/*` only (docs/contributing/nacos.md, Responsible node). Newer releases forward the request;
/// if the version is unknown, a forwarded copy shows that.
struct RegistrationRules: Detector {
  /// The time between two checks of the reported instances, in ms.
  private static let pollMs = OwnDuration.seconds(5)

  private var done: [InstanceOnNode: Finding] = [:]
  /// The findings whose instance has reached all nodes or has left.
  private var healed: [Finding] = []
  private var nextPoll = Instant.distantPast
  /// The nodes that were seen to forward a registration.
  private var forwarding: Set<NodeID> = []

  mutating func observe(_ event: Event, _ cluster: ClusterState) {
    if event.kind == .healthyListChanged { return healOwned(event, cluster) }
    guard event.kind == .register, event.status == 200, !event.instance.isNone,
      event.flags.contains(.v2) || event.flags.contains(.v3), !event.flags.contains(.persistent)
    else { return }
    guard !event.flags.contains(.forwarded) else {
      recordForwardedCopy(event, cluster)
      return
    }
    guard !forwarding.contains(event.node),
      cluster.version(of: event.node)?.has(.writesForwarded) != true
    else { return }
    let key = InstanceOnNode(instance: event.instance, node: event.node)
    let tag = cluster.names.text(cluster.names.address(event.instance))
    guard let node = cluster.requests.owner(ofTag: tag, seenBy: event.node), node != event.node
    else { return }
    if var known = done[key] {
      known.measured[.count, default: 1] += 1
      (known.ended, known.healed) = (max(event.at, known.began), nil)
      done[key] = known
      return
    }
    done[key] = Finding(
      rule: .writeNotForwarded, severity: .warning, verdict: .likely,
      began: event.at - Int64(event.took), ended: event.at,
      subject: Finding.Subject(service: event.service, instance: event.instance),
      operated: event.node, owner: node, affected: cluster.servers.filter { $0 != event.node },
      measured: [.count: 1], evidence: [Citation(event)], opener: Citation(event), key: tag,
      variant: .register)
  }

  /// Heals the registrations that a new member list has made the node responsible for, since it now syncs them.
  ///
  /// A client that sends its writes to the usual owner misses the owner for as long as some member is away.
  private mutating func healOwned(_ event: Event, _ cluster: ClusterState) {
    for (key, finding) in done
    where key.node == event.node && finding.healed != true
      && cluster.requests.owner(ofTag: finding.key, seenBy: key.node) == key.node
    {
      done[key]?.healed = true
      done[key]?.ended = max(event.at, finding.ended)
      done[key]?.evidence = [finding.evidence[0], Citation(event)]
    }
  }

  /// Records that a node forwards registrations and withdraws its findings, since it then forwards all of them.
  private mutating func recordForwardedCopy(_ event: Event, _ cluster: ClusterState) {
    let sender = event.peer.isNone ? event.name : event.peer
    guard let node = cluster.node(of: sender), node != event.node, forwarding.insert(node).inserted
    else { return }
    done = done.filter { $0.key.node != node }
    healed.removeAll { $0.operated == node }
  }

  var isIdle: Bool { done.isEmpty }

  /// Ends the findings on which the nodes agree again, as they do once the instance's node becomes responsible for it.
  mutating func advance(to second: Instant, _ cluster: ClusterState) {
    guard !done.isEmpty, second >= nextPoll else { return }
    nextPoll = second + Self.pollMs
    for (key, var finding) in done where second - finding.ended > Tolerance.usualSync {
      let (client, service) = (finding.key + "#true", finding.subject.service)
      let id = cluster.names.client(client)
      let holders = cluster.servers.count { cluster.clients.publishes(id, service, on: $0) }
      // Without naming-server.log no node is seen to hold it.
      guard cluster.clients.hasPublished(id, on: key.node),
        holders == 0 || holders == cluster.nodeCount && holders > 1
      else { continue }
      (finding.healed, finding.ended) = (true, second)
      healed.append(finding)
      done[key] = nil
    }
  }

  mutating func forget(_ retention: Retention) {
    done = done.filter { !retention.drops($0.value) }
    healed.removeAll(where: retention.drops)
  }

  func findings(at now: Instant) -> [Finding] {
    (healed + done.values).sorted {
      ($0.began, $0.subject.instance.rawValue, $0.operated)
        < ($1.began, $1.subject.instance.rawValue, $1.operated)
    }
  }
}

extension RuleDescriptor {
  static let writeNotForwarded = RuleDescriptor(
    .writeNotForwarded, about: .instance, severities: [.warning], detector: RegistrationRules.self,
    events: [.register, .deregister, .removeUnknownClient, .healthyListChanged], isStanding: true)
}
