import Cluster
import Events
import Primitives

/// Detects `empty-list-pushed`: subscribers received an empty list although providers are alive.
///
/// A node that just started, lost its copies or was partitioned rebuilds a list before it has its peers' data. An empty
/// service is normal if all nodes agree, so the check waits until they have had time to.
struct EmptyListRules: Detector {
  static let logs: [LogKind] = [.namingServer, .namingPush, .namingDistro]
  /// The most by which a push is dated back to its list, in ms.
  private static let maxPushLagMs = OwnDuration.minutes(1)

  /// How long other nodes' lists must be unchanged around the empty list to rule out a change in transit, in ms.
  var settled = Tolerance().split + OwnDuration.seconds(5)
  /// Empty lists of one node further apart than this are two episodes, in ms.
  var maxGapMs = OwnDuration.seconds(30)

  /// Maximum number of services checked for recovery per node and second.
  private static let asked = 64

  private struct EmptyPush: Sendable {
    /// The time at which the list was rebuilt.
    var at: Instant
    var service: ServiceID
    var citation: Citation
    var node: NodeID { citation.node }
  }
  private struct ServiceOnNode: Hashable {
    var service: ServiceID
    var node: NodeID
  }
  private struct EmptyListDetails: Sendable {
    var holder: NodeID
    var services: Set<ServiceID>
    /// The services for which the node has not listed an instance yet; may contain duplicates.
    var unhealed: [ServiceID]
    var publishers: Int64
    var shown: Citation?
  }
  private var waiting: [EmptyPush] = []
  private var isWaiting = BoundedTable<ServiceOnNode, Void>("empty-pushes")
  private var cases = EpisodeTracker<NodeID, EmptyListDetails>("empty-push-episodes")

  /// True if a pushed list has no instances at all, not even offline ones.
  static func isEmpty(_ push: Event) -> Bool { push.listSize == 0 && push.publishedSize <= 0 }

  mutating func observe(_ event: Event, _ cluster: ClusterState) {
    // Persistent instances have a separate list with the same name.
    guard event.kind == .push, EmptyListRules.isEmpty(event), !event.service.isNone,
      !event.flags.contains(.persistent),
      isWaiting.insert((), forKey: ServiceOnNode(service: event.service, node: event.node))
    else { return }
    waiting.append(
      EmptyPush(
        at: event.at - min(max(event.sinceRebuilt, 0), Self.maxPushLagMs), service: event.service,
        citation: Citation(event)))
  }

  mutating func restrict(_ repeats: inout PushRepeats, after push: Event) -> Bool {
    !Self.isEmpty(push)
  }

  var isIdle: Bool { cases.open.isEmpty && waiting.isEmpty }

  mutating func advance(to second: Instant, _ cluster: ClusterState) {
    for (node, _, one) in cases.open.values where !one.unhealed.isEmpty {
      // The episode ends when all services recover. Only the last few are checked each time.
      let tail = one.unhealed.suffix(EmptyListRules.asked)
      let left = tail.filter { cluster.services.lastDelivered(of: $0, on: node) <= 0 }
      guard left.count < tail.count else { continue }
      cases.open[node]?.note.unhealed.replaceSubrange(tail.indices, with: left)
      if left.isEmpty, tail.count == one.unhealed.count {
        cases.open[node]?.episode.healedAt = second
      }
    }
    guard let first = waiting.first, second - first.at >= settled else { return }
    let due = waiting.prefix { second - $0.at >= settled }
    waiting.removeFirst(due.count)
    for empty in due {
      isWaiting[ServiceOnNode(service: empty.service, node: empty.node)] = nil
      judge(empty, cluster)
    }
  }

  private mutating func judge(_ empty: EmptyPush, _ cluster: ClusterState) {
    let others = cluster.servers.filter {
      $0 != empty.node && cluster.services.lastDelivered(of: empty.service, on: $0) > 0
        && !cluster.coverage.isDisconnected($0, at: empty.at + settled)
    }
    guard !others.isEmpty, !isStopping(empty, cluster) else { return }
    let history = ServiceHistory(linesOf: empty.service, cluster)
    // A node that never had the instance is outvoted by the others; one that removed it may be right.
    let hadNone = !history.hasRemoval(on: empty.node, since: empty.at - settled)
    var agreeing = 0
    for node in others {
      // Nothing came or went there: the publishers it shows were there all the while.
      guard
        cluster.coverage.shows(
          .namingPush, on: node, from: empty.at - settled, to: empty.at, proof: .start
        ).isYes,
        cluster.coverage.shows(
          .namingServer, on: node, from: empty.at - settled, to: empty.at, proof: .nodeEnd
        ).isComplete,
        !history.hasChange(on: node, since: empty.at - settled)
      else { continue }
      // An HTTP instance of v2 and v3 may stay on the node that it was registered on (`write-not-forwarded`).
      let publishers = history.listedConnections(on: node)
      guard !publishers.isEmpty else { continue }
      agreeing += 1
      // The node that holds the connection knows best.
      let isHolder = publishers.contains { cluster.clients.isNative($0, on: node) }
      guard isHolder || hadNone && agreeing >= 2 && agreeing == cluster.nodeCount - 1
      else { continue }
      let shown = cluster.services.lastList(of: empty.service, on: node)
      record(empty, node, Int64(publishers.count), shown, cluster)
      return
    }
  }

  /// True if the list was pushed during a shutdown, when a node drops its clients first.
  private func isStopping(_ empty: EmptyPush, _ cluster: ClusterState) -> Bool {
    cluster.nodes[empty.node].stopping.contains {
      empty.at >= $0.at - Tolerance.sameMoment && empty.at <= $0.at + Tolerance.afterStop
    }
  }

  private mutating func record(
    _ empty: EmptyPush, _ holder: NodeID, _ publishers: Int64, _ shown: Citation?,
    _ cluster: ClusterState
  ) {
    let isHealed = cluster.services.lastDelivered(of: empty.service, on: empty.node) > 0
    if let last = cases.open[empty.node]?.episode.last, empty.at - last > maxGapMs {
      cases.close(empty.node)
    }
    cases.extend(
      empty.node, empty.citation,
      or: EmptyListDetails(
        holder: holder, services: [], unhealed: [], publishers: publishers, shown: shown))
    cases.open.update(empty.node) { entry in
      entry.note.services.insert(empty.service)
      if !isHealed { entry.note.unhealed.append(empty.service) }
      entry.episode.healedAt = entry.note.unhealed.isEmpty ? cluster.now : nil
    }
  }

  mutating func forEachTable(_ body: (inout TableCapacity) -> Void) {
    body(&isWaiting.capacity)
    body(&cases.capacity)
  }

  mutating func forget(_ retention: Retention) { cases.forget(retention) }

  func findings(at now: Instant) -> [Finding] {
    cases.all().map { node, episode, one in
      var finding = Finding(
        .emptyListPushed, .warning, .likely, episode, at: now, from: one.holder, affected: [node],
        measured: [.services: Int64(one.services.count), .publishers: one.publishers])
      if one.services.count == 1, let only = one.services.first { finding.subject.service = only }
      if let shown = one.shown { finding.evidence.append(shown) }
      return finding
    }.sorted { ($0.began, $0.affected[0]) < ($1.began, $1.affected[0]) }
  }
}

extension RuleDescriptor {
  static let emptyListPushed = RuleDescriptor(
    .emptyListPushed, about: .view, severities: [.warning], detector: EmptyListRules.self,
    events: [.push], consequence: .ofNodes, needs: [.clients, .distro],
    limits: [RuleLimit("settled", \EmptyListRules.settled)])
}
