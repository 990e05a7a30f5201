import Cluster
import Events
import Primitives

/// Decides for how long each offline and removal of one instance was in force.
struct RemovalPeriods {
  let cluster: ClusterState
  let life: ProviderLife?
  let tracks: [ListingTrack]
  /// The requests about the instance, oldest first.
  let requests: [OperationResult]
  /// The sorted times of the writes with an unlogged body that may have put the instance online.
  let possibleOnlines: [Instant]

  /// The id and the period of each offline and removal, oldest first.
  var all: [(operation: Int, period: Range<Instant>)] {
    requests.indices.compactMap { place in
      let operation = requests[place].operation
      guard operation.kind.hides || operation.isUnnamedOffline,
        let from = operation.span.map(requests[place].deliveries.executionEnd)
      else {
        return nil
      }
      let end = end(ofRemovalAt: place, possibleOnline: possibleOnlines.first { $0 > from })
      return (operation.id, from..<max(from, end))
    }
  }

  /// A provider that leaves and registers again is normal, unless that undid the request.
  ///
  /// That also ends an earlier offline, unless a node has kept it.
  private func end(ofRemovalAt place: Int, possibleOnline: Instant?) -> Instant {
    let request = requests[place]
    let later = requests[(place + 1)...].lazy.filter {
      $0.operation.wasAccepted && $0.operation.miss == nil
    }
    let isOffline = request.operation.kind == .offline
    let removal = later.first { $0.operation.kind.isRemoval && !$0.fate.isUndone }
    // A request that failed left no state for a new process to inherit.
    let isKeptByNacos = isOffline && request.operation.wasAccepted
    var back = [
      isKeptByNacos ? nil : providerReturn(after: request), removal.flatMap(providerReturn),
    ].compactMap(\.self).min()
    if isOffline, let at = back {
      let due = at + Tolerance(isV1: true).lag
      let isKept = tracks.contains { track in
        track.state(at: at) == .offline
          || track.steps.contains { $0.state == .offline && (at...due).contains($0.from) }
      }
      // A new pod at the same address does no harm.
      if isKept || request.fate.isHarmful { back = nil }
    }
    let online = later.first { $0.operation.kind == .online }?.operation.span?.from
    // The old list of a node that never got the offline explains a return better.
    let due = (request.operation.span?.to ?? request.operation.opener.at) + Tolerance().lag
    let isLost = tracks.contains { track in
      let step = track.step(at: due)
      return step.isBehind && step.state == .online
        && track.listingEnd(after: due)?.state != .offline
    }
    let unseen =
      isOffline && !request.fate.isUndone && !isLost
      ? request.operation.span.flatMap { unexplainedReturn(after: $0.from) } : nil
    return [online, possibleOnline, unseen, back].compactMap(\.self).min() ?? .distantFuture
  }

  /// When all nodes listed a running instance again; the request that put it online may be in a log that was not read.
  private func unexplainedReturn(after offline: Instant) -> Instant? {
    let returns = tracks.compactMap { track in
      track.steps.drop { $0.state != .offline || $0.from < offline }.first {
        $0.state.isListed == true
      }?.from
    }
    return returns.sorted().first { time in
      life?.stages[time].kind.shouldBeListed != false
        && tracks.allSatisfy { $0.state(at: time + Tolerance(isV1: true).lag) != .offline }
    }
  }

  /// When the provider registered again after a request, other than by a return that undid it.
  private func providerReturn(after request: OperationResult) -> Instant? {
    let operation = request.operation
    if operation.closedBy == .register { return operation.closedAt }
    guard let span = operation.span else { return nil }
    // A heartbeat that registers an instance again does not take back the wish to have it offline.
    if operation.kind == .offline, let life {
      return life.stages.all.first { $0.from > span.from && $0.value.kind == .registered }?.from
    }
    if hasRunningSuccessor(operation, at: span.to) { return span.from }
    // The rules look no further than the window.
    let earliest = request.fate.isUndone ? span.to + OperationStore.window : span.from
    return [
      cluster.requests.registrationTimes(after: operation.id).first { $0 >= earliest },
      arrival(after: earliest, span),
    ].compactMap(\.self).min()
  }

  /// True if a connection deregistered when that of the next process on its host had already registered.
  private func hasRunningSuccessor(_ operation: Operation, at time: Instant) -> Bool {
    guard operation.via == .grpc, let life, life.stages[time].kind.shouldBeListed == true else {
      return false
    }
    return life.connections.drop { $0 != operation.client }.dropFirst().contains {
      Instant(cluster.names.epochMilliseconds($0)) <= time
    }
  }

  private func arrival(after earliest: Instant, _ span: Operation.ProcessingPeriod) -> Instant? {
    if let life { return life.arrivals.first { $0 > earliest } }
    return tracks.compactMap { track in
      zip(track.steps, track.steps.dropFirst()).first {
        $0.state == .gone && $1.state == .online && $1.from > max(earliest, span.to)
          && $0.from > .distantPast
          && $1.reason != .heldTwice
      }?.1.from
    }.min()
  }
}
