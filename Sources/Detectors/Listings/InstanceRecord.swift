package import Cluster
import Events
package import Primitives

/// The history of one instance: what it should have been, and what each node listed.
///
/// In `fixtures/sync-missing`, a provider deregisters, and node3 logs no removal:
///
///     node1 06:21:54      "DELETE …/instance?…orders&…&ip=10.0.1.21&…" 200 … Nacos-Java-Client…
///     node2 06:21:54,834  Client remove for service … name='orders' … 10.0.1.21:8080#true
///     node1 06:21:55,938  Client remove for service … name='orders' … 10.0.1.21:8080#true
///
/// By `stages`, no node should list the instance from 06:21:55, the latest time at which the
/// request can have ended. `wrongListings` compares that with each of the `tracks`. node1 and node2
/// drop it within 2 s, which is less than `Tolerance.lag`, so neither is reported. node3 still has
/// it online when the logs end 17 s later, and its log has no gap that could hide the removal. That
/// is a stale listing, with the mechanism `removalNotReceived`.
package struct InstanceRecord {
  package var key: InstanceKey
  /// Nil if only requests and the sizes of lists show the instance.
  var life: ProviderLife?
  /// One for each server, in node order; they may be sparse (`ClusterHistory.withAllAbsences`).
  package var tracks: [ListingTrack]
  /// The same with what a node held while it stood still: it served nobody then, but a change waited for it.
  private(set) var tracksWithPauses: [ListingTrack] = []
  /// The ids of the writes to the instance, oldest first.
  let writes: [Int]
  /// The provider's own stages, overruled by the requests in force.
  package private(set) var stages: Steps<ProviderLife.Stage>
  /// Each offline and removal, with the time for which it was in force.
  package private(set) var removals: [(operation: Int, period: Range<Instant>)] = []
  /// The requests about the instance, oldest first.
  var requests: [OperationResult]
  /// The last state that the logs of each server show, even if it has not served since.
  let lastSteps: [ListingStep]
  /// Whether reports draw it even if no node listed it wrongly.
  package var isDrawn = false
  package var filterIndex: Int?

  /// `possibleOnlines` are the sorted times of the writes with an unlogged body that may have put the instance online.
  init(
    _ listings: InstanceHistory, _ life: ProviderLife?, requests: [OperationResult],
    possibleOnlines: [Instant], _ history: ClusterHistory, isSparse: Bool
  ) {
    (key, self.life, writes, self.requests) = (listings.key, life, listings.writes, requests)
    lastSteps = listings.tracks.servers.map { node in
      var step = listings.tracks[node].last
      // A node that has logged the removal no longer holds the instance, although its push is still due.
      if step.reason == .missedPush, life?.holdings[node].last.state == .absent {
        step.assume(.gone)
      }
      return step
    }
    tracks = history.whileServing(
      listings.tracks, life, !isSparse ? .all : requests.isEmpty ? .nearChanges : .duringLife,
      lastRequest: requests.last?.operation.span?.to)
    tracksWithPauses = zip(tracks, listings.tracks).map { served, whole in
      let pauses = served.ranges { $0.reason == .paused }
      guard !pauses.isEmpty else { return served }
      let knownTimes = whole.ranges { $0.state != .unknown }
      var track = served
      for pause in pauses {
        let first = knownTimes.partitioningIndex { $0.upperBound > pause.lowerBound }
        for known in knownTimes[first...].prefix(while: pause.overlaps) {
          track.replace(during: known.clamped(to: pause), with: whole)
        }
      }
      return track
    }
    stages = life?.stages ?? Steps(.init(.unknown))
    removals =
      RemovalPeriods(
        cluster: history.cluster, life: life, tracks: tracks, requests: requests,
        possibleOnlines: possibleOnlines
      ).all
    addRequestsToStages()
    history.lives.knowledge.endRemovals(in: &stages)
  }

  /// What happened to the instance, in time order.
  package var events: [ProviderLife.Stage] {
    let asked = requests.filter { $0.operation.wasAccepted && $0.operation.miss == nil }.compactMap
    { stage(of: $0.operation) }
    // A time that the logs do not show splits a stage into several steps.
    var seen: Set<Instant> = []
    let known = (life?.stages.all ?? []).map(\.value).filter {
      $0.kind != .unknown && seen.insert($0.since).inserted
    }
    let own = known.filter { stage in
      switch stage.kind {
      case .deregistered, .silent, .expired:
        !asked.contains {
          ($0.kind == .deregistered || $0.kind == .deleted)
            && abs($0.since - stage.since)
              <= (stage.kind == .deregistered ? Tolerance.sameRequest : Tolerance.beatExpiry)
        }
      default: true
      }
    }
    return (own + asked).sorted { $0.since < $1.since }
  }

  /// The serving nodes whose logs do not show the state at the end, after a removal, or during a fault of theirs.
  package func nodesNotShown(_ history: ClusterHistory) -> [NodeID] {
    zip(history.cluster.servers, tracks).filter { node, track in
      let faults = history.problems.filter { $0.nodes.contains(node) && !$0.isMild }.times().ranges
      let lagMs = Tolerance(isV1: history.cluster.nodes[node].isV1(at: history.moment)).lag
      let idle: [ListingReason?] = [.down, .paused, .slept]
      return track.ranges { $0.state == .unknown }.contains { unknown in
        let reason = track.step(at: unknown.lowerBound).reason
        if unknown.upperBound == .distantFuture { return reason != .down }
        // Before its first line the instance may not have existed.
        let relevant = removals.map(\.period) + (unknown.lowerBound == .distantPast ? [] : faults)
        return !idle.contains(reason)
          && relevant.map(unknown.clamped).contains { $0.upperBound - $0.lowerBound > lagMs }
      }
    }.map(\.0)
  }

  private func stage(of operation: Operation) -> ProviderLife.Stage? {
    let kind: ProviderLife.Stage.Kind? =
      switch operation.kind {
      case .offline, .write: .offline
      case .online: .online
      case .deregister: .deregistered
      case .delete: .deleted
      default: nil
      }
    guard let kind, let span = operation.span else { return nil }
    return .init(kind, since: span.from, line: Citation(operation.opener), operation: operation.id)
  }

  private mutating func addRequestsToStages() {
    for request in requests where request.operation.kind == .online {
      let operation = request.operation
      guard operation.wasAccepted, operation.miss == nil, let stage = stage(of: operation),
        let from = operation.span?.to,
        stages[from].kind.shouldBeListed == true
      else { continue }
      stages.set(stage, from: from, to: stages.all.first { $0.from > from }?.from ?? .distantFuture)
    }
    let byID = Dictionary(firstOf: requests.map { ($0.operation.id, $0) })
    for (id, period) in removals {
      guard let request = byID[id], let stage = stage(of: request.operation) else { continue }
      stages.set(stage, from: period.lowerBound, to: period.upperBound)
    }
  }
}
