import Cluster
import Events
import Primitives

/// Collects the heartbeats that follow requests, before the heartbeat tables drop them.
struct HeartbeatWatches: Sendable {
  /// The time between two collections, in ms.
  ///
  /// A heartbeat is logged within 30 s, and dropped after 60 s.
  private static let intervalMs = OwnDuration.seconds(20)

  /// For each operation whose window has not ended, those of its instance or its candidates.
  private var open: [Int: [InstanceID: HeartbeatCollector]] = [:]
  /// The tallies of the evaluated operations whose heartbeats go on, by operation id.
  private var lasting: [Int: [HeartbeatTally]] = [:]
  private var nextCollection = Instant.distantPast

  subscript(operation: Operation) -> HeartbeatCollector? { open[operation.id]?[operation.instance] }

  /// Collects for the operations from id `next` on, and returns the tallies of earlier ones that have ended.
  mutating func collect(at now: Instant, from next: Int, _ cluster: ClusterState) -> [Int:
    [HeartbeatTally]]
  {
    guard now >= nextCollection else { return [:] }
    nextCollection = now + Self.intervalMs
    let settled = now - HeartbeatCollector.settling
    for id in next..<cluster.operations.nextID {
      guard let one = cluster.operations.watched(id) else { continue }
      let end = min(
        one.closedAt.map { $0 + NacosTiming.accessLogResolution + 1 } ?? settled, settled)
      guard now - end <= ClusterState.beatMemory else { continue }
      let empty = HeartbeatCollector(from: one.from - HeartbeatCollector.before)
      for instance in one.instances {
        open[id, default: [:]][instance, default: empty].collect(instance, to: end, cluster)
      }
    }
    let all = lastingTallies(until: settled, before: next, cluster)
    // A client that was paused or cut off goes on later.
    lasting = all.filter {
      $0.value.contains { $0.isOpen && settled - $0.last.at <= OperationStore.window }
    }
    return all.filter { lasting[$0.key] == nil }
  }

  /// Ends the window of an operation, and counts on if its heartbeats have not ended.
  mutating func close(_ id: Int, tallies: [HeartbeatTally]) {
    open[id] = nil
    if tallies.contains(where: \.isOpen) { lasting[id] = tallies }
  }

  /// The tallies of the operations before id `next` whose heartbeats went on, counted up to `limit`.
  func lastingTallies(until limit: Instant, before next: Int, _ cluster: ClusterState) -> [Int:
    [HeartbeatTally]]
  {
    guard !lasting.isEmpty else { return [:] }
    let requests = firstRequests(from: next, cluster)
    return lasting.mapValues { tallies in
      tallies.map { earlier in
        var tally = earlier
        tally.extend(to: limit, nextRequest: requests[tally.instance], cluster)
        return tally
      }
    }
  }

  /// A tally for each candidate that kept beating after an offline whose instance no line names.
  func tallies(ofCandidates click: Operation, _ cluster: ClusterState) -> [HeartbeatTally] {
    guard let (instances, start, _) = cluster.operations.watched(click.id) else { return [] }
    let requests = firstRequests(from: click.id + 1, cluster)
    let end = cluster.requests.windowEnd(click)
    return instances.compactMap { instance in
      var watch = open[click.id]?[instance] ?? .init(from: start - HeartbeatCollector.before)
      watch.collect(instance, to: min(end, cluster.now) + 1, cluster)
      let posts = cluster.posts.of(instance, from: start, to: end).filter { $0.status == 200 }
      return HeartbeatTally(
        of: instance, after: click, heard: watch.beats, posts: posts,
        nextRequest: requests[instance])
    }
  }

  /// When the first request from id `next` on was about each instance, or may have put it online.
  private func firstRequests(from next: Int, _ cluster: ClusterState) -> [InstanceID: Instant] {
    let operations = cluster.operations
    var requests: [InstanceID: Instant] = [:]
    for id in next..<max(next, operations.nextID) where operations[id].wasAccepted {
      guard operations[id].kind != .update, operations[id].kind != .register else { continue }
      let start = operations.start(of: id)
      let guesses = operations[id].candidates.lazy.filter { $0.kind == .online }.map(\.instance)
      for instance in [operations[id].instance] + guesses {
        requests[instance] = min(start, requests[instance] ?? start)
      }
    }
    return requests
  }
}
