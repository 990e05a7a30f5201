import Analysis
import Primitives

/// Detects `requests-refused`: a client's heartbeats or registrations get 401 or 403 or use a missing API, or all its
/// registrations fail.
///
/// The instance is removed 30 s later or never appears. A client that renews an expired token is refused only once.
struct RefusalRules: Detector {
  /// Minimum number of refusals for one instance to report.
  var minCount: Int64 = 3
  /// Longest gap between refusals of one episode, in ms.
  ///
  /// A client beats every 5 s and requests a new token in between.
  var maxGapMs: Int64 = 60_000

  private struct CallerKey: Hashable {
    var instance: InstanceID
    /// The caller's address, used if the line names no instance.
    var remote: NameID
  }
  private struct RefusedRequest: Sendable {
    var service: ServiceID
    var status: UInt16
    var variant: RuleVariant
    var began: Instant
    /// The logged addresses of the caller and the instance.
    var remote: String
    var text: String
  }
  private var refusals = EpisodeTracker<CallerKey, RefusedRequest>("refused-requests")
  /// Registrations that failed with a server error, until one succeeds.
  private var failures = EpisodeTracker<CallerKey, RefusedRequest>("failed-registrations")

  mutating func observe(_ event: Event, _ clusterState: ClusterState) {
    guard event.kind == .beatRefused || event.kind == .register else { return }
    let key = CallerKey(
      instance: event.instance, remote: event.instance.isNone ? event.name : .none)
    var refused: RefusedRequest {
      RefusedRequest(
        service: event.service, status: event.status,
        variant: Self.variant(of: event, clusterState),
        began: event.at - Int64(event.took),
        remote: clusterState.names.text(event.name),
        text: event.instance.isNone
          ? "" : clusterState.names.text(clusterState.names.address(event.instance)))
    }
    switch event.status {
    case 200 where !event.flags.contains(.late):
      refusals.heal(key, by: Citation(event), minCount: minCount)
      if !failures.open.isEmpty { failures.open[key] = nil }
    case _ where event.status == 401 || event.status == 403 || Self.usesMissingAPI(event):
      if refusals.append(Citation(event), to: key, maxGapMs: maxGapMs, minCount: minCount) {
        return
      }
      refusals.begin(key, Citation(event), refused)
    // The client asks the next node when one starts or stops.
    case 500... where !clusterState.state(of: event.node).isStartingOrStopping(event.at):
      guard !event.flags.contains(.forwarded), !failures.append(Citation(event), to: key) else {
        return
      }
      failures.begin(key, Citation(event), refused)
    default: break
    }
  }

  /// True if the request used a v1 or v2 API that the server lacks.
  ///
  /// v3 is excluded because 3.x clients probe it on older servers.
  private static func usesMissingAPI(_ event: Event) -> Bool {
    VersionFact.isGone(event.status) && !event.flags.contains(.v3)
  }

  private static func variant(of event: Event, _ clusterState: ClusterState) -> RuleVariant {
    if usesMissingAPI(event) {
      if event.status == VersionFact.operatorAPIsOff.status { return .gone }
      return clusterState.version(of: event.node)?.has(.legacyAPIsGone) == true ? .legacy : .missing
    }
    return event.status >= 500 ? .failed : event.instance.isNone ? .unnamed : .main
  }

  mutating func advance(to second: Instant, _ clusterState: ClusterState) {
    // Accepted heartbeats come every 5 s and are not events, so poll for them.
    guard second.milliseconds % 5_000 == 0 else { return }
    func accepted(_ key: CallerKey, behind episode: LogEpisode) -> Citation? {
      guard !key.instance.isNone else { return nil }
      var first: Citation?
      clusterState.eachBeat(of: key.instance, from: episode.last + 1_000, to: second) {
        node, beat, at in
        guard beat.status == 200, at < first?.at ?? .distantFuture else { return }
        first = Citation(beat, of: node, at: at)
      }
      return first
    }
    for (key, episode, _) in refusals.open.values {
      if let beat = accepted(key, behind: episode) {
        refusals.heal(key, by: beat, minCount: minCount)
      }
    }
    for (key, episode, _) in failures.open.values where accepted(key, behind: episode) != nil {
      failures.open[key] = nil
    }
    refusals.closeSilent(at: second, maxGapMs: maxGapMs, minCount: minCount)
  }

  mutating func forEachTable(_ body: (inout TableCapacity) -> Void) {
    body(&refusals.capacity)
    body(&failures.capacity)
  }

  mutating func forget(_ retention: Retention) {
    refusals.forget(retention)
    failures.forget(retention)
  }

  func findings(at now: Instant) -> [Finding] {
    (refusals.all(minCount: minCount) + failures.all(minCount: minCount)).map {
      key, episode, refused in
      var finding = Finding(
        .requestsRefused, .warning, .proved, episode, at: episode.last,
        subject: Finding.Subject(service: refused.service, instance: key.instance),
        affected: [episode.opener.node], measured: [.status: Int64(refused.status)],
        key: refused.text.isEmpty ? refused.remote : refused.text, detail: refused.remote,
        variant: refused.variant)
      finding.began = refused.began
      finding.operated = episode.opener.node
      // A client that has been silent since was removed or gave up.
      if episode.healedAt == nil, now - episode.last > maxGapMs { finding.healed = nil }
      return finding
    }.sorted { ($0.began, $0.key) < ($1.began, $1.key) }
  }
}

/// Detects `peers-refuse`: a node rejects another node's internal requests.
///
/// With authentication on, servers show each other an identity (`nacos.core.auth.server.identity.key` and `.value`, from
/// 1.4.1); where it differs, the request is answered 403 by `AuthFilter`, and nothing that goes over HTTP is ever synced:
/// all of it on 1.x, reports of members on 2.x. Requests between servers over gRPC are in no access log.
struct PeerRules: Detector {
  private struct SenderAndReceiver: Hashable {
    var from: NodeID
    var to: NodeID
  }
  private struct PeerRefusal: Sendable {
    var status: Int64
    /// True if data was refused, not just member reports and checks, of which only the first of each kind becomes an
    /// event.
    var isData: Bool
  }
  private var refusals = EpisodeTracker<SenderAndReceiver, PeerRefusal>("refused-peers")

  mutating func observe(_ event: Event, _ clusterState: ClusterState) {
    // A node says itself that a peer showed the wrong identity (`AuthFilter`, 1.4.1–2.4.3).
    if event.kind == .identityRefused {
      let from = clusterState.node(of: event.peer)
      refuse(event, from: from, status: 403, isData: true)
      return
    }
    let isRefused = event.status == 401 || event.status == 403
    guard event.kind == .peerRequest, isRefused || !refusals.open.isEmpty else { return }
    let sender = event.peer.isNone ? event.name : event.peer
    let from =
      clusterState.node(of: sender)
      ?? clusterState.node(of: event.name)
    if isRefused {
      refuse(event, from: from, status: Int64(event.status), isData: event.peerRequest.carriesData)
    } else if event.status == 200, !event.flags.contains(.late), let from {
      let pair = SenderAndReceiver(from: from, to: event.node)
      guard let episode = refusals.open[pair]?.episode, episode.healedAt == nil,
        event.at > episode.last
      else { return }
      refusals.open[pair]?.episode.heal(by: Citation(event))
    }
  }

  private mutating func refuse(_ event: Event, from: NodeID?, status: Int64, isData: Bool) {
    guard let from, from != event.node else { return }
    let pair = SenderAndReceiver(from: from, to: event.node)
    refusals.extend(pair, Citation(event), or: PeerRefusal(status: status, isData: isData))
    refusals.open[pair]?.episode.relapse()
    if isData { refusals.open[pair]?.note.isData = true }
  }

  mutating func forEachTable(_ body: (inout TableCapacity) -> Void) {
    body(&refusals.capacity)
  }

  mutating func forget(_ retention: Retention) { refusals.forget(retention) }

  func findings(at now: Instant) -> [Finding] {
    refusals.all().map { pair, episode, refusal in
      Finding(
        .peersRefuse, episode.healedAt == nil ? .critical : .warning,
        refusal.isData || episode.count > 1 ? .proved : .likely, episode, at: now, from: pair.from,
        to: pair.to, affected: [pair.from, pair.to].sorted(), measured: [.status: refusal.status])
    }.sorted { ($0.began, $0.from, $0.to) < ($1.began, $1.from, $1.to) }
  }
}

/// Detects `write-not-forwarded` for registrations: a v2/v3 HTTP registration on a node that does not own the instance
/// stays on that node.
///
/// `DistroFilter` is mapped to `/v1/ns/*` only (docs/nacos.md, Responsible node). Newer releases forward the request;
/// if the version is unknown, a forwarded copy shows that.
struct RegistrationRules: Detector {
  private var done: [InstanceOnNode: Finding] = [:]
  /// The findings whose instance has reached all nodes or has left.
  private var healed: [Finding] = []
  private var nextPoll = Instant.distantPast
  /// The nodes that were seen to forward a registration.
  private var forwarding: Set<NodeID> = []

  mutating func observe(_ event: Event, _ clusterState: ClusterState) {
    if event.kind == .healthyListChanged { return healOwned(event, clusterState) }
    guard event.kind == .register, event.status == 200, !event.instance.isNone,
      event.flags.contains(.v2) || event.flags.contains(.v3), !event.flags.contains(.persistent)
    else { return }
    guard !event.flags.contains(.forwarded) else {
      recordForwardedCopy(event, clusterState)
      return
    }
    guard !forwarding.contains(event.node),
      clusterState.version(of: event.node)?.has(.writesForwarded) != true
    else { return }
    let key = InstanceOnNode(instance: event.instance, node: event.node)
    let tag = clusterState.names.text(clusterState.names.address(event.instance))
    guard let node = Self.owner(of: tag, seenBy: event.node, clusterState), node != event.node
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
      operated: event.node, owner: node,
      affected: clusterState.servers.filter { $0 != event.node },
      measured: [.count: 1], evidence: [Citation(event)], opener: Citation(event), key: tag,
      variant: .register)
  }

  private static func owner(of tag: String, seenBy node: NodeID, _ clusterState: ClusterState)
    -> NodeID?
  {
    clusterState.membership.owner(of: tag, seenBy: node).flatMap { clusterState.node(of: $0) }
  }

  /// Heals the registrations that a new member list has made the node responsible for, since it now syncs them.
  ///
  /// A client that sends its writes to the usual owner misses the owner for as long as some member is away.
  private mutating func healOwned(_ event: Event, _ clusterState: ClusterState) {
    for (key, finding) in done
    where key.node == event.node && finding.healed != true
      && Self.owner(of: finding.key, seenBy: key.node, clusterState) == key.node
    {
      done[key]?.healed = true
      done[key]?.ended = max(event.at, finding.ended)
      done[key]?.evidence = [finding.evidence[0], Citation(event)]
    }
  }

  /// Records that a node forwards registrations and withdraws its findings, since it then forwards all of them.
  private mutating func recordForwardedCopy(_ event: Event, _ clusterState: ClusterState) {
    let sender = event.peer.isNone ? event.name : event.peer
    guard let node = clusterState.node(of: sender), node != event.node,
      forwarding.insert(node).inserted
    else { return }
    done = done.filter { $0.key.node != node }
    healed.removeAll { $0.operated == node }
  }

  /// Ends the findings on which the nodes agree again, as they do once the instance's node becomes responsible for it.
  mutating func advance(to second: Instant, _ clusterState: ClusterState) {
    guard !done.isEmpty, second >= nextPoll else { return }
    nextPoll = second + 5_000
    for (key, var finding) in done where second - finding.ended > SyncDelays.usual {
      let (client, service) = (finding.key + "#true", finding.subject.service)
      let id = clusterState.names.client(client)
      let holders = clusterState.servers.count { clusterState.publishes(id, service, on: $0) }
      // Without naming-server.log no node is seen to hold it.
      guard clusterState.hasPublished(id, on: key.node),
        holders == 0 || holders == clusterState.nodeCount && holders > 1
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
