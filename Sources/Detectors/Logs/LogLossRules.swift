import Cluster
import Events
import Primitives

/// Detects `log-loss`: naming-server.log lacks records that the node must have written.
///
/// Every node logs a gRPC connection or its copy before anything that it publishes (`Client connection … connect`,
/// `ConnectionBasedClientManager`). A registration by an unlogged connection younger than the log therefore proves a
/// lost record: the appender drops records in bursts (queue of 1024, neverBlock), or lines were cut out.
struct LogLossRules: EpisodeDetector, UntimedDetector {
  static let logs: [LogKind] = [.namingServer]

  /// How long after the log's first record a connection must be made to be expected in it, in ms.
  var settled = 2 * Tolerance.connectionClock

  struct UnloggedConnections: Sendable {
    var clients: Set<ClientID>
    var text: String
  }
  private struct OldConnections: Sendable {
    var clients = IDSet<ClientID>()
    /// The beginning of the log for which they are too old; a late line can move it.
    var logBegin = Instant.distantFuture
  }

  var episodes = EpisodeTracker<NodeID, UnloggedConnections>("log-losses")

  /// The connections that are too old to be expected in each node's log.
  ///
  /// They publish repeatedly, and looking up their creation time is a cache miss.
  private var old = NodeTable<OldConnections>()

  /// Checks that the connection of each gRPC registration was logged.
  mutating func observe(_ event: Event, _ cluster: ClusterState) {
    guard event.kind == .clientChange, !event.flags.contains(.late),
      cluster.names.isConnection(event.client)
    else { return }
    guard !cluster.nodes[event.node].knowsClient(event.client) else { return }
    let node = event.node
    let begin = cluster.coverage.lastBegin(of: .namingServer, on: event.node)
    while old.endIndex <= node { old.append(OldConnections()) }
    if old[node].logBegin != begin { old[node] = OldConnections(logBegin: begin) }
    if old[node].clients.contains(event.client) { return }
    let made = Instant(cluster.names.epochMilliseconds(event.client))
    guard made - settled > begin else {
      old[node].clients.insert(event.client)
      return
    }
    if episodes.open[event.node]?.note.clients.contains(event.client) == true { return }
    episodes.extend(
      event.node, Citation(event),
      or: UnloggedConnections(clients: [], text: cluster.names.text(event.client)))
    episodes.open[event.node]?.note.clients.insert(event.client)
    // A peer logs a connection together with its first registration, and the node that has it when it is made.
    let first = max(
      min(made, event.at - Tolerance.sameMoment), event.at - Tolerance.connectionClock)
    cluster.interruptions.recordDrop(
      in: .namingServer, on: event.node, from: first, until: event.at)
  }

  func findings(at now: Instant) -> [Finding] {
    episodes.all().map { node, episode, loss in
      var finding = Finding(
        .logLoss, .notice, .likely, episode, at: episode.last, affected: [node],
        key: LogKind.namingServer.name, detail: loss.text)
      finding.healed = nil
      return finding
    }.sorted { ($0.began, $0.affected[0]) < ($1.began, $1.affected[0]) }
  }
}

extension RuleDescriptor {
  static let logLoss = RuleDescriptor(
    .logLoss, about: .logs, severities: [.notice], detector: LogLossRules.self,
    events: [.clientChange, .clientConnect], limits: [RuleLimit("settled", \LogLossRules.settled)])
}
