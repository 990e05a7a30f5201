import Analysis
import Detectors
import Primitives

// The per-node visibility of instances that were removed or taken offline.
extension ReportBuilder {
  /// Keeps the histories of instances that `trace` asked for, that `calls` went to, or whose visibility changed between
  /// `--since` and `--until`.
  func inSpan(_ strips: [HistoryArchive.Entry], _ calls: [FailedCalls])
    -> [HistoryArchive.Entry]
  {
    guard since != nil || until != nil else { return strips }
    let called = Set(calls.map { serviceHostKey($0.service, $0.instance, .none) })
    return strips.filter { one in
      one.filterIndex != nil
        || called.contains(serviceHostKey(one.key))
        || one.tracks.contains { $0.steps.dropFirst().contains { isInSpan($0.from, $0.from) } }
    }
  }

  /// Converts visibility histories to the report's timelines.
  func timelines(
    _ strips: [HistoryArchive.Entry], _ operationResults: [OperationResult]
  ) -> [Report.Timeline] {
    var about: [ServiceHostKey: [Int]] = [:]
    for one in strips {
      about[serviceHostKey(one.key)] = []
    }
    let hosts = Set(strips.map(\.key.host))
    for index in operationResults.indices {
      func add(_ key: ServiceHostKey) {
        if hosts.contains(key.host), about[key]?.last != index { about[key]?.append(index) }
      }
      operationResults.borrowed.withElement(at: index) {
        add(serviceHostKey($0.operation.service, $0.operation.instance, $0.operation.client))
        for other in $0.operation.candidates {
          add(serviceHostKey(other.service, other.instance, other.client))
        }
      }
    }
    return strips.map {
      timeline($0, about[serviceHostKey($0.key), default: []].map { operationResults[$0] })
    }
  }

  /// A lookup key for the instances of one service on one host.
  private struct ServiceHostKey: Hashable {
    var service: ServiceID
    var host: NameID
  }

  private func serviceHostKey(_ key: InstanceKey) -> ServiceHostKey {
    ServiceHostKey(service: key.service, host: key.host)
  }

  private func serviceHostKey(_ service: ServiceID, _ instance: InstanceID, _ client: ClientID)
    -> ServiceHostKey
  {
    let names = clusterState.names
    let host = instance.isNone ? names.ip(client) : names.ip(instance)
    return ServiceHostKey(service: service, host: host)
  }

  /// Builds one instance's timeline from its history and the operations that may concern its service and host.
  private func timeline(
    _ one: HistoryArchive.Entry, _ operationResults: [OperationResult]
  ) -> Report.Timeline {
    var made = Report.Timeline()
    let names = clusterState.names
    let instance =
      one.key.address.isNone
      ? nil : names.knownInstance(one.key.service, one.key.address)
    made.subject = subject(one.key.service, instance ?? .none, .none, persistent: nil)
    made.subject.ip = InputText(names.text(one.key.host))
    made.trace = one.filterIndex
    if instance == nil, !one.key.address.isNone {
      made.subject.port = names.port(one.key.address)
    }
    made.nodes = zip(clusterState.servers, one.tracks).map { node, track in
      Report.Timeline.NodeHistory(
        node: self.node(node) ?? "", periods: periods(of: track),
        usualDelayMs: usualDelayMs(on: node))
    }
    made.removalPeriods = removalPeriods(one, operationResults)
    return made
  }

  func usualDelayMs(on node: NodeID) -> Int64 {
    Tolerance(isV1: clusterState.state(of: node).isV1(at: clusterState.now)).lag
  }

  /// The periods in which the instance should not be listed: from each removal or offline until it was restored.
  ///
  /// A client that deregisters and registers again is normal, unless a rule reports it. That also ends an earlier offline,
  /// unless a node has kept it.
  private func removalPeriods(
    _ one: HistoryArchive.Entry, _ operationResults: [OperationResult]
  ) -> [Report.Interval] {
    let own = operationResults.borrowed.filter { isAbout($0.operation, one.key) }
      .sorted(on: { $0.operation.span?.from ?? .distantPast }, by: <)
    let onlines = own.borrowed.indices { $0.operation.kind == .online && $0.operation.status < 400 }
    let removals = own.borrowed.indices { $0.operation.kind.hides && $0.operation.kind != .offline }
    // A write with an unlogged body may also have restored the instance, so listing it is no longer provably wrong.
    let writes = operationResults.borrowed.filter { mayBe(.online, $0.operation, one.key) }
      .compactMap { $0.operation.span?.from }.sorted()
    var away: [Report.Interval] = []
    for (place, operationResult) in own.enumerated() where operationResult.operation.kind.hides {
      guard let span = operationResult.operation.span, operationResult.operation.miss == nil else {
        continue
      }
      let next = onlines[onlines.partitioningIndex { $0 > place }...].first.map { own[$0] }
      let perhaps = writes[writes.partitioningIndex { $0 > span.to }...].first
      let removal = removals[removals.partitioningIndex { $0 >= place }...].first {
        own[$0].operation.status < 400 || own[$0].operation.id == operationResult.operation.id
      }
      var back = removal.flatMap { registration(after: own[$0], one) }
      if operationResult.operation.kind == .offline, let at = back {
        let due = at + Tolerance(isV1: true).lag
        let isKept = one.tracks.contains { track in
          track.step(at: at).state == .offline
            || track.steps.contains {
              $0.state == .offline && $0.from >= at && $0.from <= due
            }
        }
        if isKept || isUndone(operationResult) { back = nil }
      }
      let end = [next?.operation.span?.from, perhaps, back].compactMap(\.self).min()
      away.append(Report.Interval(from: span.to.milliseconds, to: end?.milliseconds))
    }
    return away
  }

  /// When the first node listed the instance again after a successful removal; nil if none did, or if that was a fault.
  private func registration(after removal: OperationResult, _ one: HistoryArchive.Entry) -> Instant?
  {
    guard let span = removal.operation.span, removal.operation.status < 400, !isUndone(removal)
    else { return nil }
    return one.tracks.compactMap { track in
      zip(track.steps, track.steps.dropFirst()).first {
        $0.state == .gone && $1.state == .online && $1.from > span.to && $0.from > .distantPast
          && $1.reason != .heldTwice
      }?.1.from
    }.min()
  }

  private func isUndone(_ result: OperationResult) -> Bool {
    result.findings.contains { $0.severity > .info && Self.reappearanceRules.contains($0.rule) }
  }

  /// The rules that report an instance that reappeared when it should not have.
  private static let reappearanceRules: Set<Rule> = [
    .heartbeatAfterOffline, .reregisteredAfterOffline, .offlineForgotten, .offlineRecordExpired,
    .offlineLostInBurst, .undoneByPeer,
  ]

  /// True if a successful write with an unlogged body may have been an operation of this kind on the subject.
  private func mayBe(
    _ kind: Operation.Kind, _ operation: Operation, _ subject: InstanceKey
  ) -> Bool {
    operation.status < 400
      && operation.candidates.contains {
        $0.kind == kind && isAbout($0.service, $0.instance, $0.client, subject)
      }
  }

  private func isAbout(_ operation: Operation, _ subject: InstanceKey) -> Bool {
    isAbout(operation.service, operation.instance, operation.client, subject)
  }

  private func isAbout(
    _ service: ServiceID, _ instance: InstanceID, _ client: ClientID,
    _ subject: InstanceKey
  ) -> Bool {
    guard service == subject.service else { return false }
    guard !instance.isNone else {
      return !client.isNone && clusterState.names.ip(client) == subject.host
    }
    let address = clusterState.names.address(instance)
    return subject.address.isNone
      ? clusterState.names.ip(address) == subject.host : address == subject.address
  }

  private func periods(of track: ListingTrack) -> [Report.Timeline.VisibilityPeriod] {
    var periods: [Report.Timeline.VisibilityPeriod] = []
    for (index, step) in track.steps.enumerated() {
      let end = track.end(of: index)
      let to = end == .distantFuture ? nil : end.milliseconds
      let reason = step.state == .unknown ? step.reason?.chartText : nil
      if let last = periods.indices.last, periods[last].state == .init(step.state),
        periods[last].reason == reason
      {
        periods[last].to = to
        continue
      }
      periods.append(
        Report.Timeline.VisibilityPeriod(
          from: index == 0 ? nil : step.from.milliseconds, to: to, state: .init(step.state),
          reason: reason,
          wasDown: step.state == .unknown && step.reason == .down,
          evidence: evidence.ids(step.evidence)))
    }
    return periods
  }
}
