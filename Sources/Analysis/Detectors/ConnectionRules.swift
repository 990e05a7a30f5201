/// Detects `connection-flapping`: a client repeatedly connects and loses its connection.
///
/// Each connection has a new id, so clients are identified by address. Only consecutive short connections count, which
/// excludes several clients on one host. UDP subscribers appear as clients that publish nothing and come and go about
/// once a minute (`IpPortBasedClient` of a `PushReceiver`); that is normal and reported once.
struct ConnectionRules: Detector {
  /// Longest lifetime of a connection that counts as flapping, in ms.
  var short: Int64 = 60_000
  /// Longest time until the next connection, in ms.
  ///
  /// A client retries at once, then with pauses of up to 5 s (`RpcClient`).
  var next: Int64 = 15_000
  /// Minimum number of consecutive short connections to report.
  var least: Int64 = 5

  /// Maximum number of tracked recent connections, reconnect chains or UDP pseudo-clients.
  private static let most = 4_096

  private struct Young: Sendable {
    var ip: NameID
    var citation: Citation
    var at: Instant { citation.at }
  }
  private struct Chain: Sendable {
    var client: ClientID
    var nodes: Set<NodeID>
    /// The client's IP address as logged.
    var text: String
  }
  private var young: [ClientID: Young] = [:]
  /// Number of recent connections per IP address.
  private var youngOf: [NameID: Int] = [:]
  private var chains = Episodes<NameID, Chain>()
  /// Number of disconnects of each client that never published a service.
  private var bare: [ClientID: Int64] = [:]
  /// Disconnect episodes of UDP pseudo-clients per node, with the number of clients.
  private var pseudo = Episodes<NodeID, Int64>()

  mutating func observe(_ event: Event, _ world: World) {
    guard !event.client.isNone, !world.isStartingOrStopping(event.node, at: event.at) else {
      return
    }
    switch event.kind {
    case .clientConnect where world.names.isConnection(event.client): connected(event, world)
    case .clientDisconnect where world.names.isConnection(event.client): lost(event, world)
    case .clientDisconnect where !world.names.isPersistent(event.client):
      if !world.hasPublished(event.client, on: event.node) { leftBare(event) }
    default: break
    }
  }

  private mutating func connected(_ event: Event, _ world: World) {
    guard young.count < ConnectionRules.most, world.isNative(event.client, on: event.node)
    else { return }
    let ip = world.names.ip(event.client)
    // Two simultaneous connections are two clients on one host.
    if youngOf[ip] != nil { chains.close(ip, least: least) }
    let one = Young(ip: ip, citation: Citation(event))
    if young.updateValue(one, forKey: event.client) == nil { youngOf[ip, default: 0] += 1 }
  }

  private mutating func lost(_ event: Event, _ world: World) {
    guard let one = young[event.client], one.citation.node == event.node else { return }
    forget(event.client, one)
    guard event.at - one.at <= short else { return }
    if youngOf[one.ip] != nil {
      chains.close(one.ip, least: least)
      return
    }
    if let last = chains.open[one.ip]?.episode.last, one.at - last > next {
      chains.close(one.ip, least: least)
    }
    if chains.append(Citation(event), to: one.ip) {
      chains.open[one.ip]?.note.client = event.client
      chains.open[one.ip]?.note.nodes.insert(event.node)
      return
    }
    guard chains.open.count < ConnectionRules.most else { return }
    chains.begin(
      one.ip, one.citation,
      Chain(client: event.client, nodes: [event.node], text: world.names.text(one.ip)))
    chains.open[one.ip]?.episode.last = event.at
    chains.open[one.ip]?.episode.latest = Citation(event)
  }

  private mutating func forget(_ client: ClientID, _ one: Young) {
    young[client] = nil
    let rest = youngOf[one.ip, default: 1] - 1
    youngOf[one.ip] = rest > 0 ? rest : nil
  }

  /// Records the disconnect of a client that published nothing.
  private mutating func leftBare(_ event: Event) {
    guard bare.count < ConnectionRules.most || bare[event.client] != nil else { return }
    let times = bare[event.client, default: 0] + 1
    bare[event.client] = times
    guard times >= 2 else { return }
    pseudo.extend(event.node, Citation(event), or: 0)
    if times == 2 { pseudo.open[event.node]?.note += 1 }
  }

  mutating func advance(to second: Instant, _ world: World) {
    for (client, one) in young where second - one.at > short { forget(client, one) }
    chains.closeSilent(at: second, apart: short + next, least: least)
  }

  func findings(at now: Instant) -> [Finding] {
    let flapping = chains.all(least: least).map { _, episode, chain in
      var finding = Finding(
        .connectionFlapping, .warning, .likely, episode, at: episode.last,
        subject: Finding.Subject(client: chain.client), affected: chain.nodes.sorted(),
        key: chain.text, detail: chain.text)
      finding.healed = now - episode.last > short
      return finding
    }
    let bare = pseudo.all(least: least).map { node, episode, clients in
      var finding = Finding(
        .connectionFlapping, .info, .likely, episode, at: episode.last, affected: [node],
        measured: ["clients": clients], variant: .udp)
      finding.healed = nil
      return finding
    }
    return (flapping + bare).inOrder()
  }
}

/// Detects `lost-in-restart`: a starting node loads a peer's stale copy of its own client and drops the services that
/// the copy lacks.
struct SnapshotRules: Detector {
  private struct Key: Hashable {
    var node: NodeID
    var client: ClientID
    var service: ServiceID
  }
  /// Lost registrations, each with its client id and service name as text.
  private var losses = Episodes<Key, String>()

  mutating func observe(_ event: Event, _ world: World) {
    guard event.kind == .clientRemove, world.isOverwritten(event) else { return }
    losses.begin(
      Key(node: event.node, client: event.client, service: event.service), Citation(event),
      world.names.text(event.client) + " " + world.names.serviceName(event.service))
  }

  /// Ends a loss when the client registers again or disconnects, since it registers everything on a new connection.
  mutating func advance(to second: Instant, _ world: World) {
    for key in losses.open.keys
    where world.publishes(key.client, key.service, on: key.node)
      || !world.isNative(key.client, on: key.node)
    {
      losses.open[key]?.episode.healedAt = second
      losses.close(key)
    }
  }

  func findings(at now: Instant) -> [Finding] {
    losses.all().map { key, episode, text in
      Finding(
        .lostInRestart, episode.healedAt == nil ? .critical : .warning, .likely, episode, at: now,
        subject: Finding.Subject(service: key.service, client: key.client), affected: [key.node],
        key: text)
    }.sorted { ($0.began, $0.key) < ($1.began, $1.key) }
  }
}
