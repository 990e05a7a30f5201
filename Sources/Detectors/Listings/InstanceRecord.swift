package import Analysis
package import Primitives

/// The history of one instance: what it should have been, and what each node listed.
package struct InstanceRecord {
  package var key: InstanceKey
  /// Nil if only requests and the sizes of lists show the instance.
  var life: ProviderLife?
  /// One for each server, in node order; they may be sparse (`ClusterHistory.withAllAbsences`).
  package var tracks: [ListingTrack]
  /// The provider's own stages, overruled by the requests in force.
  package private(set) var stages: Steps<ProviderLife.Stage>
  /// Each offline and removal, with the time for which it was in force.
  package private(set) var removals: [(operation: Int, period: Range<Instant>)] = []
  /// The requests about the instance, oldest first.
  let requests: [OperationResult]
  /// Whether reports draw it even if no node listed it wrongly.
  package var isArchived = false
  package var filterIndex: Int?

  /// The rules that report an instance that reappeared when it should not have.
  private static let reappearanceRules: Set<Rule> = [
    .heartbeatAfterOffline, .reregisteredAfterOffline, .offlineForgotten, .offlineRecordExpired,
    .offlineLostInBurst, .undoneByPeer,
  ]

  /// `possibleOnlines` are the sorted times of the writes with an unlogged body that may have put the instance online.
  init(
    _ key: InstanceKey, _ life: ProviderLife?, tracks: [ListingTrack], requests: [OperationResult],
    possibleOnlines: [Instant]
  ) {
    (self.key, self.life, self.tracks, self.requests) = (key, life, tracks, requests)
    stages = life?.stages ?? Steps(.init(.unknown))
    for place in requests.indices
    where requests[place].operation.kind.hides || requests[place].operation.isUnnamedOffline {
      guard let from = requests[place].operation.span?.to else { continue }
      let end = end(ofRemovalAt: place, possibleOnline: possibleOnlines.first { $0 > from })
      removals.append((requests[place].operation.id, from..<max(from, end)))
    }
    addRequestsToStages()
  }

  /// What happened to the instance, in time order.
  package var events: [ProviderLife.Stage] {
    let asked = requests.filter { $0.operation.status < 400 && $0.operation.miss == nil }.compactMap
    { stage(of: $0.operation) }
    let own = (life?.stages.all ?? []).filter { $0.from == $0.value.since }.map(\.value).filter {
      stage in
      switch stage.kind {
      case .unknown: false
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
    for operation in requests.lazy.map(\.operation)
    where operation.kind == .online && operation.status < 400 && operation.miss == nil {
      guard let stage = stage(of: operation), let from = operation.span?.to,
        stages[from].kind.shouldBeListed == true
      else { continue }
      stages.set(stage, from: from, to: stages.all.first { $0.from > from }?.from ?? .distantFuture)
    }
    let byID = Dictionary(requests.map { ($0.operation.id, $0.operation) }) { first, _ in first }
    for (id, period) in removals {
      guard let operation = byID[id], let stage = stage(of: operation) else { continue }
      stages.set(stage, from: period.lowerBound, to: period.upperBound)
    }
  }

  /// A provider that leaves and registers again is normal, unless a rule reports it.
  ///
  /// That also ends an earlier offline, unless a node has kept it.
  private func end(ofRemovalAt place: Int, possibleOnline: Instant?) -> Instant {
    let request = requests[place]
    let later = requests[(place + 1)...].lazy.filter {
      $0.operation.status < 400 && $0.operation.miss == nil
    }
    let isOffline = request.operation.kind == .offline
    let removal =
      isOffline || isUndone(request)
      ? later.first { $0.operation.kind.hides && $0.operation.kind != .offline && !isUndone($0) }
      : request
    var back = removal?.operation.span.flatMap { registration(after: $0) }
    // A request that failed left no state for a new process to inherit.
    if request.operation.status >= 400, let span = request.operation.span {
      back = registration(after: span)
    }
    if isOffline, let at = back {
      let due = at + Tolerance(isV1: true).lag
      let isKept = tracks.contains { track in
        track.step(at: at).state == .offline
          || track.steps.contains { $0.state == .offline && (at...due).contains($0.from) }
      }
      // Only a notice reports a new pod at the same address.
      if isKept || isUndone(request, atLeast: .warning) { back = nil }
    }
    let online = later.first { $0.operation.kind == .online }?.operation.span?.from
    // The old list of a node that never got the offline explains a return better.
    let isLost = request.effects.contains { $0.lag?.isCertain == true && $0.state != .applied }
    let unseen =
      isOffline && !isUndone(request) && !isLost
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
        && tracks.allSatisfy { $0.step(at: time + Tolerance(isV1: true).lag).state != .offline }
    }
  }

  private func registration(after span: Operation.ProcessingPeriod) -> Instant? {
    if let life { return life.arrivals.first { $0 > span.from } }
    return tracks.compactMap { track in
      zip(track.steps, track.steps.dropFirst()).first {
        $0.state == .gone && $1.state == .online && $1.from > span.to && $0.from > .distantPast
          && $1.reason != .heldTwice
      }?.1.from
    }.min()
  }

  private func isUndone(_ result: OperationResult, atLeast severity: Severity = .notice) -> Bool {
    result.findings.contains { $0.severity >= severity && Self.reappearanceRules.contains($0.rule) }
  }
}
