import Cluster
import Events
import Primitives

/// Detects `half-open-connection` and `sync-silent`: a node dropped its copies of clients that their owner still holds.
///
/// A node drops a copy after 3 min without a verification (`nacos.naming.client.expired.time`). On a real disconnect
/// the owner logs it first, so a copy dropped while the owner still holds the client means that verifications do not
/// arrive.
struct ClientCopyRules: Detector {
  static let logs: [LogKind] = [.namingServer, .namingDistro, .protocolDistro]

  /// How much later than its peers the owner may log a disconnect, in ms.
  ///
  /// Allows for clock uncertainty and busy hosts.
  var settled = OwnDuration.seconds(10)
  /// How long to wait for another line in the owner's naming-server.log, which is silent while nothing changes, in ms.
  var patience = OwnDuration.minutes(5)
  /// Copies dropped further apart than this are two episodes, in ms.
  var maxGapMs = Tolerance.retryGap
  /// Number of dropped clients from which the owning node, rather than a client, is blamed.
  var many: Int64 = 3
  /// Time without any sync attempt after which a node counts as silent, in ms.
  var silent = NacosTiming.clientExpiry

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
  private var sent = NodeTable<Instant>()

  mutating func prepare(nodeCount: Int) {
    sent = NodeTable(repeating: .distantPast, nodeCount: nodeCount)
  }

  mutating func observe(_ event: Event, _ cluster: ClusterState) {
    switch event.kind {
    case .distroEnd, .distroSyncCancelled, .distroSyncFailed, .distroVerifyCancelled:
      sent[event.node] = event.at
    case .clientDisconnect: dropped(event, cluster)
    case .clientConnect:
      if !waiting.isEmpty { returned(event, cluster) }
      for (pair, _, one) in cases.open.values
      where pair.node == event.node && one.clients.contains(event.client) {
        cases.open[pair]?.episode.heal(by: Citation(event))
      }
    default: break
    }
  }

  private mutating func dropped(_ event: Event, _ cluster: ClusterState) {
    guard !event.client.isNone, cluster.names.isConnection(event.client),
      cluster.runsNormally(event.node, at: event.at)
    else { return }
    for node in cluster.servers where node != event.node {
      guard cluster.clients.isNative(event.client, on: node) else { continue }
      guard waitingCapacity.admits(count: waiting.count) else { return }
      waiting.append(
        DroppedClientCopy(client: event.client, holder: node, citation: Citation(event)))
      return
    }
  }

  /// Settles a dropped copy that its node got back, which proves that the owner still held the client.
  private mutating func returned(_ event: Event, _ cluster: ClusterState) {
    let place = waiting.firstIndex { $0.client == event.client && $0.citation.node == event.node }
    guard let place else { return }
    let one = waiting.remove(at: place)
    guard event.at - one.citation.at < settled else { return record(one, cluster) }
    let pair = OwnerAndPeer(holder: one.holder, node: event.node)
    let first = DroppedClients(clients: [], text: cluster.names.text(one.client), isSilent: false)
    blips.extend(pair, one.citation, maxGapMs: patience, or: first)
    blips.open[pair]?.note.clients.insert(one.client)
    blips.open[pair]?.episode.heal(by: Citation(event))
  }

  var isIdle: Bool { held.isEmpty && waiting.isEmpty }

  mutating func advance(to second: Instant, _ cluster: ClusterState) {
    for one in held.values where isReleased(one, cluster) {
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
      let (from, to) = (one.citation.at - settled, one.citation.at + settled + 1)
      if !cluster.coverage.shows(
        .namingServer, on: one.holder, from: from, to: to, proof: .end
      ).isComplete {
        if second - one.citation.at < patience { left.append(one) }
      } else if isHeld(one, cluster) {
        record(one, cluster)
      }
    }
    waiting = left
  }

  /// True if the owner has dropped the client too or has restarted.
  ///
  /// A shutdown does not count.
  private func isReleased(_ one: DroppedClientCopy, _ cluster: ClusterState) -> Bool {
    cluster.nodes[one.holder].restarts.last.happened(after: one.citation.at)
      || !cluster.clients.isNative(one.client, on: one.holder)
        && cluster.nodes[one.holder].lastStop == nil
  }

  /// True if the owner is still running and has not logged the client's disconnect.
  private func isHeld(_ one: DroppedClientCopy, _ cluster: ClusterState) -> Bool {
    let state = cluster.nodes[one.holder]
    // With unknown clock skew, the disconnects cannot be ordered.
    guard cluster.clocks.bounds(of: one.holder) != nil,
      cluster.clocks.bounds(of: one.citation.node) != nil
    else {
      return false
    }
    guard cluster.clients.isNative(one.client, on: one.holder),
      state.lastSeen.happened(since: one.citation.at + NacosTiming.distroVerify),
      cluster.runsNormally(one.holder, at: one.citation.at), state.processStart < one.citation.at
    else { return false }
    // Connections from before the owner's last start are gone, even without a line.
    let made = Instant(cluster.names.epochMilliseconds(one.client))
    return state.started.allSatisfy {
      $0.at + Tolerance.connectionClock < made || $0.at > one.citation.at + settled
    }
  }

  private mutating func record(_ one: DroppedClientCopy, _ cluster: ClusterState) {
    let pair = OwnerAndPeer(holder: one.holder, node: one.citation.node)
    let since =
      one.citation.at - silent * cluster.clients.clientExpiry(on: one.citation.node)
      / NacosTiming.clientExpiry
    let isSilent =
      sent[one.holder] < since
      && !cluster.links.failingDirections(in: since...one.citation.at).contains {
        $0.to == one.holder
      }
      && cluster.coverage.shows(
        .protocolDistro, on: one.holder, from: since, to: one.citation.at, proof: .start
      ).isComplete
    let first = DroppedClients(clients: [], text: cluster.names.text(one.client), isSilent: true)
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

extension RuleDescriptor {
  static let halfOpenConnection = RuleDescriptor(
    .halfOpenConnection, about: .view, severities: [.notice, .warning],
    detector: ClientCopyRules.self, events: [.clientDisconnect, .clientConnect],
    consequence: .ofNodes, needs: [.clients, .distro],
    limits: [RuleLimit("settled", \ClientCopyRules.settled)])

  static let syncSilent = RuleDescriptor(
    .syncSilent, about: .nodes, severities: [.critical], detector: ClientCopyRules.self,
    events: [
      .clientDisconnect, .distroEnd, .distroSyncCancelled, .distroSyncFailed,
      .distroVerifyCancelled,
    ], consequence: .ofNodes, needs: [.distro],
    limits: [
      RuleLimit("many", \ClientCopyRules.many), RuleLimit("silent", \ClientCopyRules.silent),
    ])
}
