import Cluster
import Events
import Primitives

/// Detects `connection-flapping`: a client repeatedly connects and loses its connection.
///
/// Each connection has a new id, so clients are identified by address. Only consecutive short connections count, which
/// excludes several clients on one host. UDP subscribers appear as clients that publish nothing and come and go about
/// once a minute (`IpPortBasedClient` of a `PushReceiver`); that is normal and reported once.
struct ConnectionRules: Detector {
  static let logs: [LogKind] = [.namingDistro]

  /// Longest lifetime of a connection that counts as flapping, in ms.
  var short = OwnDuration.minutes(1)
  /// Longest time until the next connection, in ms.
  var next = Tolerance.reconnect
  /// Minimum number of consecutive short connections to report.
  var minCount: Int64 = 5

  private struct RecentConnection: Sendable {
    var ip: NameID
    var citation: Citation
    var at: Instant { citation.at }
  }
  private struct ReconnectChain: Sendable {
    var client: ClientID
    var nodes: Set<NodeID>
    /// The client's IP address as logged.
    var text: String
  }
  private var young = BoundedTable<ClientID, RecentConnection>("recent-connections")
  /// A lower bound of the times in `young`.
  private var earliestYoung = Instant.distantFuture
  /// Number of recent connections per IP address.
  private var youngOf: [NameID: Int] = [:]
  private var chains = EpisodeTracker<NameID, ReconnectChain>("reconnect-chains")
  /// Number of disconnects of each client that never published a service, and the time of the last.
  private var bare = BoundedTable<ClientID, (count: Int64, last: Instant)>("bare-clients")
  /// Disconnect episodes of UDP pseudo-clients per node, with the number of clients.
  private var pseudo = EpisodeTracker<NodeID, Int64>("udp-clients")
  /// Removals of HTTP clients while no line has shown a client connecting, as in the output of grep.
  private var removals = EpisodeTracker<ClientID, String>("client-removals")
  private var showsConnects = false
  /// The lowest port that systems give to a UDP subscriber by default.
  private static let firstEphemeralPort = 32_768

  mutating func observe(_ event: Event, _ cluster: ClusterState) {
    guard !event.client.isNone, cluster.runsNormally(event.node, at: event.at) else { return }
    switch event.kind {
    case .clientConnect where cluster.names.isConnection(event.client):
      connected(event, cluster)
    case .clientConnect: showsConnects = true
    case .clientDisconnect where cluster.names.isConnection(event.client):
      lost(event, cluster)
    case .clientDisconnect where !cluster.names.isPersistent(event.client):
      guard !cluster.clients.hasPublished(event.client, on: event.node) else { return }
      let (names, address) = (cluster.names, cluster.names.address(event.client))
      // Such lines cannot show that the client published nothing.
      guard !showsConnects, !address.isNone, 1..<Self.firstEphemeralPort ~= names.port(address)
      else { return leftBare(event) }
      // Each node logs the same removal.
      guard removals.open[event.client]?.episode.opener.node ?? event.node == event.node else {
        return
      }
      removals.extend(
        event.client, Citation(event), maxGapMs: LoggedErrorRules.quietAfterSingleMs,
        or: names.text(address))
    default: break
    }
  }

  private mutating func connected(_ event: Event, _ cluster: ClusterState) {
    guard cluster.clients.isNative(event.client, on: event.node) else { return }
    let ip = cluster.names.ip(event.client)
    // Two simultaneous connections are two clients on one host.
    if youngOf[ip] != nil { chains.close(ip, minCount: minCount) }
    let one = RecentConnection(ip: ip, citation: Citation(event))
    earliestYoung = min(earliestYoung, one.at)
    if young.insert(one, forKey: event.client) {
      youngOf[ip, default: 0] += 1
    } else {
      young.update(event.client) { $0 = one }
    }
  }

  private mutating func lost(_ event: Event, _ cluster: ClusterState) {
    guard let one = young[event.client], one.citation.node == event.node else { return }
    forget(event.client, one)
    guard event.at - one.at <= short else { return }
    if youngOf[one.ip] != nil {
      chains.close(one.ip, minCount: minCount)
      return
    }
    if let last = chains.open[one.ip]?.episode.last, one.at - last > next {
      chains.close(one.ip, minCount: minCount)
    }
    let isAppended = chains.append(Citation(event), to: one.ip) { chain, _ in
      chain.client = event.client
      chain.nodes.insert(event.node)
    }
    if isAppended { return }
    var episode = LogEpisode(one.citation)
    (episode.last, episode.latest) = (event.at, Citation(event))
    chains.begin(
      one.ip, episode,
      ReconnectChain(client: event.client, nodes: [event.node], text: cluster.names.text(one.ip)))
  }

  /// Forgets the connections that have lasted too long to count as flapping.
  private mutating func forgetLastingConnections(at second: Instant) {
    guard second - earliestYoung > short else { return }
    earliestYoung = .distantFuture
    // Removing a connection during the iteration would copy the table.
    var lasting: [(ClientID, RecentConnection)] = []
    for (client, one) in young {
      if second - one.at > short {
        lasting.append((client, one))
      } else {
        earliestYoung = min(earliestYoung, one.at)
      }
    }
    for (client, one) in lasting { forget(client, one) }
  }

  private mutating func forget(_ client: ClientID, _ one: RecentConnection) {
    young[client] = nil
    let remaining = youngOf[one.ip, default: 1] - 1
    youngOf[one.ip] = remaining > 0 ? remaining : nil
  }

  /// Records the disconnect of a client that published nothing.
  private mutating func leftBare(_ event: Event) {
    let times = (bare[event.client]?.count ?? 0) + 1
    bare[event.client] = (times, event.at)
    guard times >= 2 else { return }
    pseudo.extend(event.node, Citation(event), or: 0)
    if times == 2 { pseudo.open[event.node]?.note += 1 }
  }

  var isIdle: Bool { young.isEmpty && chains.open.isEmpty }

  mutating func advance(to second: Instant, _ cluster: ClusterState) {
    forgetLastingConnections(at: second)
    chains.closeSilent(at: second, maxGapMs: short + next, minCount: minCount)
  }

  mutating func forEachTable(_ body: (inout TableCapacity) -> Void) {
    body(&young.capacity)
    body(&chains.capacity)
    body(&bare.capacity)
    body(&pseudo.capacity)
    body(&removals.capacity)
  }

  mutating func forget(_ retention: Retention) {
    chains.forget(retention)
    pseudo.forget(retention)
    removals.forget(retention)
    bare.forget { $0.last < retention.limit }
  }

  func findings(at now: Instant) -> [Finding] {
    let flapping = chains.all(minCount: minCount).map { _, episode, chain in
      var finding = Finding(
        .connectionFlapping, .warning, .likely, episode, at: episode.last,
        subject: Finding.Subject(client: chain.client), affected: chain.nodes.sorted(),
        key: chain.text, detail: chain.text)
      finding.healed = now - episode.last > short
      return finding
    }
    let bare = pseudo.all(minCount: minCount).map { node, episode, clients in
      var finding = Finding(
        .connectionFlapping, .info, .likely, episode, at: episode.last, affected: [node],
        measured: [.clients: clients], variant: .udp)
      finding.healed = nil
      return finding
    }
    let removed = removals.all(minCount: minCount).map { client, episode, address in
      var finding = Finding(
        .connectionFlapping, .warning, .likely, episode, at: episode.last,
        subject: Finding.Subject(client: client), affected: [episode.opener.node], key: address,
        detail: address, variant: .client)
      finding.healed = now - episode.last > LoggedErrorRules.quietAfterSingleMs
      return finding
    }
    return (flapping + removed + bare).inOrder()
  }
}

extension RuleDescriptor {
  static let connectionFlapping = RuleDescriptor(
    .connectionFlapping, about: .nodes, severities: [.info, .warning],
    detector: ConnectionRules.self, events: [.clientConnect, .clientDisconnect],
    consequence: .ofNodes, needs: [.clients, .distro],
    limits: [
      RuleLimit("short", \ConnectionRules.short), RuleLimit("next", \ConnectionRules.next),
      RuleLimit("least", \ConnectionRules.minCount),
    ])
}
