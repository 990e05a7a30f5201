import Analysis
import Primitives

/// Detects `sync-failed`: a node fails to send data to a peer, or to load a peer's snapshot at startup.
struct SyncRules: Detector {
  /// Failures further apart than this are two episodes; retries come every 3 s (2.x) or 5 s (1.x).
  var maxGapMs: Int64 = 60_000

  /// Minimum number of failed snapshot loads to report.
  ///
  /// They are retried every 30 s (`DistroLoadDataTask`), and nodes that start together may take a minute.
  var minSnapshotFailures: Int64 = 3

  private struct SyncLink: Hashable {
    var from: NodeID
    var to: NameID
    /// True for the snapshot load of a starting node.
    var isCopy = false
  }
  private var open: [SyncLink: LogEpisode] = [:]
  private var closed: [(SyncLink, LogEpisode, NodeID)] = []
  private var nodeOf: [NameID: NodeID] = [:]
  private var textOf: [NameID: String] = [:]

  mutating func observe(_ event: Event, _ clusterState: ClusterState) {
    let failed: Bool
    switch event.kind {
    case .distroEnd: failed = !event.flags.contains(.ok)
    case .distroSyncCancelled, .distroSyncFailed: failed = true
    case .snapshotLoaded:
      failed = !event.flags.contains(.ok)
      // One peer's data are enough.
      if !failed { copied(event, clusterState) }
    default: return
    }
    guard !event.peer.isNone else { return }
    let pair = SyncLink(from: event.node, to: event.peer, isCopy: event.kind == .snapshotLoaded)
    guard failed else {
      guard var episode = open[pair], event.at > episode.last else { return }
      episode.heal(by: Citation(event))
      close(pair, episode, clusterState)
      return
    }
    // Failures during a start or shutdown are transient (docs/nacos.md, Logs).
    guard !clusterState.isStartingOrStopping(event.node, at: event.at) else { return }
    let peer = peerNode(event.peer, clusterState)
    if let peer, clusterState.isStartingOrStopping(peer, at: event.at) { return }
    if let episode = open[pair] {
      if event.at - episode.last <= maxGapMs { return open[pair].extend(Citation(event)) }
      close(pair, episode, clusterState)
    }
    open[pair] = LogEpisode(Citation(event))
    textOf[event.peer] = clusterState.names.text(event.peer)
  }

  private mutating func copied(_ event: Event, _ clusterState: ClusterState) {
    let waiting = open.filter { $0.key.isCopy && $0.key.from == event.node }
    for (pair, var episode) in waiting.sorted(by: { $0.key.to.rawValue < $1.key.to.rawValue }) {
      episode.heal(by: Citation(event))
      close(pair, episode, clusterState)
    }
  }

  private mutating func peerNode(_ name: NameID, _ clusterState: ClusterState) -> NodeID? {
    if let known = nodeOf[name] { return known }
    guard let node = clusterState.node(of: name) else { return nil }
    nodeOf[name] = node
    return node
  }

  private mutating func close(_ pair: SyncLink, _ episode: LogEpisode, _ clusterState: ClusterState)
  {
    open[pair] = nil
    closed.append((pair, episode, peerNode(pair.to, clusterState) ?? .none))
  }

  mutating func forget(_ retention: Retention) { closed.removeAll { retention.drops($0.1) } }

  func findings(at now: Instant) -> [Finding] {
    let all =
      closed
      + open.map { ($0.key, $0.value, nodeOf[$0.key.to] ?? .none) }
      .sorted {
        ($0.1.began, $0.0.from, $0.0.to.rawValue) < ($1.1.began, $1.0.from, $1.0.to.rawValue)
      }
    return all.filter { !$0.0.isCopy || $0.1.count >= minSnapshotFailures }.map {
      pair, episode, peer in
      let text = textOf[pair.to] ?? ""
      return Finding(
        .syncFailed, episode.healedAt == nil ? .critical : .warning, .proved, episode, at: now,
        from: pair.from, to: peer, affected: [peer.isNone || pair.isCopy ? pair.from : peer],
        key: text, detail: text, variant: pair.isCopy ? .copy : .main)
    }
  }
}

/// Detects `verify-loop`: the verification of one client fails repeatedly on one node.
///
/// Owners verify their clients every 5 s. A client fails once before its first sync (docs/nacos.md, Sync), and once if
/// a change races with a verification; failing in every round means that it is never repaired. Consumers are
/// unaffected, so this is a notice. Other rules report wrongly listed instances.
struct VerifyRules: Detector {
  /// Longest gap between consecutive failures, in ms: two 5 s rounds plus delays on a busy host.
  var maxGapMs: Int64 = 13_000
  /// Minimum number of failed rounds to report; six take half a minute.
  var minCount: Int64 = 6

  private struct ClientOnNode: Hashable {
    var node: NodeID
    var client: ClientID
  }
  /// Episodes of failed verifications, each with the logged client id.
  private var failures = EpisodeTracker<ClientOnNode, String>("failed-verifications")

  mutating func observe(_ event: Event, _ clusterState: ClusterState) {
    // `[DISTRO-VERIFY-FAILED]` is the first line of every failure; the next one names the peer.
    guard event.kind == .verifyDiffers, !event.client.isNone,
      !clusterState.isStartingOrStopping(event.node, at: event.at)
    else { return }
    let key = ClientOnNode(node: event.node, client: event.client)
    if let last = failures.open[key]?.episode.last, event.at - last <= maxGapMs {
      // Two lines of one round are one failure.
      if event.at - last > 1_000 { failures.open[key]?.episode.append(Citation(event)) }
    } else {
      failures.begin(key, Citation(event), clusterState.names.text(event.client))
    }
  }

  mutating func advance(to second: Instant, _ clusterState: ClusterState) {
    failures.closeSilent(at: second, maxGapMs: maxGapMs, minCount: minCount, isHealthy: true)
  }

  mutating func forEachTable(_ body: (inout TableCapacity) -> Void) {
    body(&failures.capacity)
  }

  mutating func forget(_ retention: Retention) { failures.forget(retention) }

  func findings(at now: Instant) -> [Finding] {
    failures.all(minCount: minCount).map { key, episode, client in
      Finding(
        .verifyLoop, .notice, .proved, episode, at: now,
        subject: Finding.Subject(client: key.client), affected: [key.node], key: client,
        detail: client)
    }.inOrder()
  }
}

/// Detects `half-open-connection` and `sync-silent`: a node dropped its copies of clients that their owner still holds.
///
/// A node drops a copy after 3 min without a verification (`nacos.naming.client.expired.time`). On a real disconnect
/// the owner logs it first, so a copy dropped while the owner still holds the client means that verifications do not
/// arrive.
struct ClientCopyRules: Detector {
  /// How much later than its peers the owner may log a disconnect, in ms.
  ///
  /// Allows for clock uncertainty and busy hosts.
  var settled: Int64 = 10_000
  /// How long to wait for another line in the owner's naming-server.log, which is silent while nothing changes, in ms.
  var patience: Int64 = 300_000
  /// Copies dropped further apart than this are two episodes, in ms.
  var maxGapMs: Int64 = 60_000
  /// Number of dropped clients from which the owning node, rather than a client, is blamed.
  var many: Int64 = 3
  /// Time without any sync attempt after which a node counts as silent, in ms.
  ///
  /// Copies expire after 3 min.
  var silent: Int64 = 180_000

  private struct DroppedClientCopy: Sendable {
    var client: ClientID
    var holder: NodeID
    var citation: Citation
  }
  private struct OwnerAndPeer: Hashable {
    var holder: NodeID
    var node: NodeID
  }
  private struct DroppedClients: Sendable {
    var clients: Set<ClientID>
    var text: String
    var isSilent: Bool
  }
  private var waiting: [DroppedClientCopy] = []
  private var waitingCapacity = TableCapacity("dropped-copies")
  private var cases = EpisodeTracker<OwnerAndPeer, DroppedClients>("dropped-copy-episodes")
  /// The copies that a node got back with the next verification.
  private var blips = EpisodeTracker<OwnerAndPeer, DroppedClients>("briefly-dropped-copies")
  /// The dropped clients that their owner still holds, and when it released each of the others.
  private var held = BoundedTable<ClientID, DroppedClientCopy>("held-clients")
  private var released: [ClientID: Instant] = [:]
  /// The time at which each node last logged a sync attempt, successful or not.
  private var sent: ContiguousArray<Instant> = []

  mutating func prepare(nodeCount: Int) {
    sent = ContiguousArray(repeating: .distantPast, count: nodeCount + 1)
  }

  mutating func observe(_ event: Event, _ clusterState: ClusterState) {
    switch event.kind {
    case .distroEnd, .distroSyncCancelled, .distroSyncFailed, .distroVerifyCancelled:
      sent[Int(event.node.rawValue)] = event.at
    case .clientDisconnect: dropped(event, clusterState)
    case .clientConnect:
      if !waiting.isEmpty { returned(event, clusterState) }
      for (pair, _, one) in cases.open.values
      where pair.node == event.node && one.clients.contains(event.client) {
        cases.open[pair]?.episode.heal(by: Citation(event))
      }
    default: break
    }
  }

  private mutating func dropped(_ event: Event, _ clusterState: ClusterState) {
    guard !event.client.isNone, clusterState.names.isConnection(event.client),
      !clusterState.isStartingOrStopping(event.node, at: event.at)
    else { return }
    for node in clusterState.servers where node != event.node {
      guard clusterState.isNative(event.client, on: node) else { continue }
      guard waitingCapacity.admits(count: waiting.count) else { return }
      waiting.append(
        DroppedClientCopy(client: event.client, holder: node, citation: Citation(event)))
      return
    }
  }

  /// Settles a dropped copy that its node got back, which proves that the owner still held the client.
  private mutating func returned(_ event: Event, _ clusterState: ClusterState) {
    let place = waiting.firstIndex { $0.client == event.client && $0.citation.node == event.node }
    guard let place else { return }
    let one = waiting.remove(at: place)
    guard event.at - one.citation.at < settled else { return record(one, clusterState) }
    let pair = OwnerAndPeer(holder: one.holder, node: event.node)
    let first = DroppedClients(
      clients: [], text: clusterState.names.text(one.client), isSilent: false)
    blips.extend(pair, one.citation, maxGapMs: patience, or: first)
    blips.open[pair]?.note.clients.insert(one.client)
    blips.open[pair]?.episode.heal(by: Citation(event))
  }

  mutating func advance(to second: Instant, _ clusterState: ClusterState) {
    for one in held.values where isReleased(one, clusterState) {
      (held[one.client], released[one.client]) = (nil, second)
    }
    guard let first = waiting.first, second - first.citation.at >= settled else { return }
    var left: [DroppedClientCopy] = []
    for one in waiting {
      guard second - one.citation.at >= settled else {
        left.append(one)
        continue
      }
      // The owner's log must continue past the drop; otherwise it may just be truncated.
      if clusterState.state(of: one.holder).end(of: .namingServer) <= one.citation.at + settled {
        if second - one.citation.at < patience { left.append(one) }
      } else if isHeld(one, clusterState) {
        record(one, clusterState)
      }
    }
    waiting = left
  }

  /// True if the owner has dropped the client too or has restarted.
  ///
  /// A shutdown does not count.
  private func isReleased(_ one: DroppedClientCopy, _ clusterState: ClusterState) -> Bool {
    clusterState.restarts(of: one.holder).last?.at ?? .distantPast > one.citation.at
      || !clusterState.isNative(one.client, on: one.holder)
        && clusterState.lastStop(of: one.holder) == nil
  }

  /// True if the owner is still running and has not logged the client's disconnect.
  private func isHeld(_ one: DroppedClientCopy, _ clusterState: ClusterState) -> Bool {
    let state = clusterState.state(of: one.holder)
    // With unknown clock skew, the disconnects cannot be ordered.
    guard clusterState.clock(one.holder) != nil, clusterState.clock(one.citation.node) != nil else {
      return false
    }
    guard state.isNative(one.client), (state.lastSeen ?? .distantPast) >= one.citation.at + 5_000,
      !state.isStartingOrStopping(one.citation.at)
    else { return false }
    // Connections from before the owner's last start are gone, even without a line.
    let made = Instant(clusterState.names.epochMilliseconds(one.client))
    return state.started.allSatisfy { $0.at + 60_000 < made || $0.at > one.citation.at + settled }
  }

  private mutating func record(_ one: DroppedClientCopy, _ clusterState: ClusterState) {
    let pair = OwnerAndPeer(holder: one.holder, node: one.citation.node)
    let state = clusterState.state(of: one.holder)
    let since = max(sent[Int(one.holder.rawValue)], state.begin(of: .protocolDistro))
    let isSilent =
      state.begin(of: .protocolDistro) < .distantFuture && one.citation.at - since > silent
    let first = DroppedClients(
      clients: [], text: clusterState.names.text(one.client), isSilent: true)
    cases.extend(pair, one.citation, maxGapMs: maxGapMs, or: first)
    cases.open[pair]?.note.clients.insert(one.client)
    held[one.client] = one
    if !isSilent { cases.open[pair]?.note.isSilent = false }
  }

  mutating func forEachTable(_ body: (inout TableCapacity) -> Void) {
    body(&waitingCapacity)
    body(&cases.capacity)
    body(&blips.capacity)
    body(&held.capacity)
  }

  mutating func forget(_ retention: Retention) {
    cases.forget(retention)
    blips.forget(retention)
    let clients = Set(cases.all().flatMap(\.note.clients))
    released = released.filter { clients.contains($0.key) }
  }

  func findings(at now: Instant) -> [Finding] {
    let brief = blips.all().map { pair, episode, one in
      Finding(
        .halfOpenConnection, .notice, .proved, episode, at: now,
        subject: Finding.Subject(
          client: one.clients.count == 1 ? one.clients.first ?? .none : .none),
        from: pair.holder, to: pair.node, affected: [pair.node],
        measured: [.clients: Int64(one.clients.count)], key: one.text, detail: one.text,
        variant: .again)
    }
    let lasting = cases.all().map { pair, episode, one in
      let isSilent = one.isSilent && one.clients.count >= many
      var episode = episode
      let ends = one.clients.compactMap { released[$0] }
      // A node that has stopped syncing does not recover just because its clients leave.
      if !isSilent, ends.count == one.clients.count {
        episode.healedAt = episode.healedAt ?? ends.max()
      }
      var finding = Finding(
        isSilent ? .syncSilent : .halfOpenConnection, isSilent ? .critical : .warning,
        isSilent ? .possible : .likely, episode, at: now, from: pair.holder, to: pair.node,
        affected: isSilent ? [pair.holder] : [pair.node], key: one.text, detail: one.text)
      if one.clients.count == 1, let only = one.clients.first { finding.subject.client = only }
      finding.measured = [.clients: Int64(one.clients.count)]
      return finding
    }
    return (lasting + brief).sorted { ($0.began, $0.from, $0.to) < ($1.began, $1.from, $1.to) }
  }
}

/// Detects `redirect-refused` and `owner-conflict`: two nodes disagree about which of them owns an instance or service.
///
/// A node that gets a forwarded request for what it does not own either refuses it (`receive invalid redirect request from
/// peer`, the caller gets 400), and a 1.x node that is sent checksums of what it owns itself says so (`receive responsible
/// key timestamp of …`): their lists of healthy members differ.
struct OwnerRules: Detector {
  /// Lines further apart than this are two episodes: beats come every 5 s, checksums too.
  ///
  /// If the two nodes' member lists are unknown, a silence this long is the only evidence of recovery.
  var maxGapMs: Int64 = 30_000
  /// Time without a refusal that confirms recovery once both member lists are equal, in ms: two heartbeats or
  /// checksums.
  var agreed: Int64 = 10_000

  private struct OwnershipDisputeKey: Hashable {
    var rule: Rule
    var node: NodeID
    var peer: NameID
  }
  private struct OwnershipDispute: Sendable {
    var peer: NodeID
    var peerText: String
    /// The disputed service, or `.none` if there are several or it is unknown.
    var service: ServiceID
  }
  private var claims = EpisodeTracker<OwnershipDisputeKey, OwnershipDispute>("owner-disputes")

  mutating func observe(_ event: Event, _ clusterState: ClusterState) {
    let rule: Rule
    switch event.kind {
    case .redirectRefused: rule = .redirectRefused
    case .ownerConflict: rule = .ownerConflict
    default: return
    }
    // A standalone node has no peer; these errors mean that its address changed.
    guard !event.peer.isNone, clusterState.standalone(event.node) == nil else { return }
    let text = clusterState.names.text(event.peer)
    let peer = clusterState.node(of: text) ?? .none
    // A node that starts or stops is not in every list yet, or still in some (docs/nacos.md, Logs).
    if clusterState.isStartingOrStopping(event.node, at: event.at) { return }
    if !peer.isNone, clusterState.isStartingOrStopping(peer, at: event.at) { return }
    let key = OwnershipDisputeKey(rule: rule, node: event.node, peer: event.peer)
    let claim = OwnershipDispute(peer: peer, peerText: text, service: event.service)
    claims.extend(key, Citation(event), maxGapMs: maxGapMs, or: claim)
    claims.open[key]?.episode.relapse()
    if claims.open[key]?.note.service != event.service { claims.open[key]?.note.service = .none }
  }

  mutating func advance(to second: Instant, _ clusterState: ClusterState) {
    for (key, episode, claim) in claims.open.values
    where episode.healedAt == nil && !claim.peer.isNone && second - episode.last >= agreed {
      let mine = clusterState.membership.list(of: key.node)
      guard !mine.isEmpty, mine == clusterState.membership.list(of: claim.peer) else { continue }
      // The change that made the lists equal, if it came after the first refusal.
      let change = clusterState.membership.changed(from: episode.began, to: second).last {
        $0.node == key.node || $0.node == claim.peer
      }
      claims.open[key]?.episode.healedAt = max(change?.at ?? episode.last, episode.last)
      claims.open[key]?.episode.healer = change?.citation
    }
  }

  mutating func forEachTable(_ body: (inout TableCapacity) -> Void) {
    body(&claims.capacity)
  }

  mutating func forget(_ retention: Retention) { claims.forget(retention) }

  func findings(at now: Instant) -> [Finding] {
    claims.all().map { key, episode, claim in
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
