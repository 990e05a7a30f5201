import Analysis

// The per-node visibility of instances that were removed or taken offline.
extension ReportBuilder {
  /// Keeps the histories of instances that `trace` asked for, that `calls` went to, or whose visibility changed between
  /// `--since` and `--until`.
  func inSpan(_ strips: [VisibilityHistory.InstanceHistory], _ calls: [FailedCalls])
    -> [VisibilityHistory.InstanceHistory]
  {
    guard since != nil || until != nil else { return strips }
    let called = Set(calls.map { serviceHostKey($0.service, $0.instance, .none) })
    return strips.filter { one in
      one.filterIndex != nil
        || called.contains(ServiceHostKey(service: one.subject.service, host: one.subject.host))
        || one.steps.values.joined().contains { step in
          step.at.map { isInSpan($0, $0) } ?? false
        }
    }
  }

  /// Converts visibility histories to the report's timelines.
  func timelines(
    _ strips: [VisibilityHistory.InstanceHistory], _ operationResults: [OperationResult],
    _ disturbances: [NodeProblem]
  ) -> [Report.Timeline] {
    var about: [ServiceHostKey: [OperationResult]] = [:]
    for one in strips {
      about[ServiceHostKey(service: one.subject.service, host: one.subject.host)] = []
    }
    for operationResult in operationResults {
      let operation = operationResult.operation
      let own = serviceHostKey(operation.service, operation.instance, operation.client)
      let others = operation.candidates.map { serviceHostKey($0.service, $0.instance, $0.client) }
      for place in Set(others + [own]) { about[place]?.append(operationResult) }
    }
    return strips.map {
      timeline(
        $0, about[ServiceHostKey(service: $0.subject.service, host: $0.subject.host)] ?? [],
        disturbances)
    }
  }

  /// A lookup key for the instances of one service on one host.
  private struct ServiceHostKey: Hashable {
    var service: ServiceID
    var host: NameID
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
    _ one: VisibilityHistory.InstanceHistory, _ operationResults: [OperationResult],
    _ disturbances: [NodeProblem]
  ) -> Report.Timeline {
    var made = Report.Timeline()
    let names = clusterState.names
    let instance =
      one.subject.address.isNone
      ? nil : names.knownInstance(one.subject.service, one.subject.address)
    made.subject = subject(one.subject.service, instance ?? .none, .none, persistent: nil)
    made.subject.ip = names.text(one.subject.host)
    made.trace = one.filterIndex
    if instance == nil, !one.subject.address.isNone {
      made.subject.port = names.port(one.subject.address)
    }
    made.nodes = clusterState.servers.map { node in
      var stretches = stretches(one.steps[node], of: node)
      for (span, reason) in outagePeriods(node, disturbances) {
        stretches = ReportBuilder.markingUnknown(span, reason, in: stretches)
      }
      for (span, doubt) in unconfirmed(node, one.subject, operationResults) {
        let since = span.lowerBound
        stretches = ReportBuilder.markingUnknown(span, doubt.text, in: stretches) {
          $0.state == .shown && $0.from ?? .min < since.milliseconds
            && $0.to ?? .max > since.milliseconds + Report.Timeline.usualDelayMs
        }
      }
      for span in periodsWithoutPush(node, one.subject, operationResults) {
        stretches = ReportBuilder.markingUnknown(
          span, VisibilityHistory.UnknownReason.noPush.text, in: stretches
        ) {
          $0.state == .shown
        }
      }
      return Report.Timeline.NodeHistory(node: self.node(node) ?? "", periods: stretches)
    }
    made.inferFromOtherNodes(where: VisibilityHistory.UnknownReason.noPush.text) { node, from, to in
      !disturbances.contains { disturbance in
        disturbance.nodes.contains { self.node($0) == node }
          && disturbance.began.milliseconds <= to
          && disturbance.ended.milliseconds + ReportBuilder.catchUpMs >= from
      }
    }
    made.removalPeriods = removalPeriods(one, operationResults)
    return made
  }

  /// How long after a node problem the node may still be missing changes, in ms.
  private static let catchUpMs: Int64 = 45_000

  /// The periods in which the instance should not be listed: from each removal or offline until it was restored.
  ///
  /// A client that deregisters and registers again is normal, unless a rule reports it.
  private func removalPeriods(
    _ one: VisibilityHistory.InstanceHistory, _ operationResults: [OperationResult]
  ) -> [Report.Interval] {
    let own = operationResults.filter { isAbout($0.operation, one.subject) }
      .sorted { $0.operation.span?.from ?? .distantPast < $1.operation.span?.from ?? .distantPast }
    var away: [Report.Interval] = []
    for (place, operationResult) in own.enumerated() where operationResult.operation.kind.hides {
      guard let span = operationResult.operation.span, !operationResult.operation.missesKind else {
        continue
      }
      let next = own[(place + 1)...].first {
        $0.operation.kind == .online && $0.operation.status < 400
      }
      // A write with an unlogged body may also have restored the instance, so listing it is no longer provably wrong.
      let perhaps = operationResults.lazy.filter { mayBe(.online, $0.operation, one.subject) }
        .compactMap { $0.operation.span?.from }.filter { $0 > span.to }.min()
      var end = [next?.operation.span?.from, perhaps].compactMap { $0 }.min()
      if operationResult.operation.kind != .offline, operationResult.operation.status < 400,
        !operationResult.findings.contains(where: {
          ReportBuilder.reappearanceRules.contains($0.rule)
        })
      {
        let back = one.steps.values.compactMap { steps in
          steps.indices.dropFirst().first {
            steps[$0].state == .shown && steps[$0 - 1].state != .unknown
              && steps[$0].at ?? .distantPast > span.to
          }.flatMap { steps[$0].at }
        }.min()
        end = [end, back].compactMap { $0 }.min()
      }
      away.append(Report.Interval(from: span.to.milliseconds, to: end?.milliseconds))
    }
    return away
  }

  /// The rules that report an instance that reappeared when it should not have.
  private static let reappearanceRules: Set<Rule> = [
    .heartbeatAfterOffline, .reregisteredAfterOffline, .offlineForgotten, .offlineRecordExpired,
    .offlineLostInBurst, .undoneByPeer,
  ]

  /// True if a successful write with an unlogged body may have been an operation of this kind on the subject.
  private func mayBe(
    _ kind: Operation.Kind, _ operation: Operation, _ subject: VisibilityHistory.TrackedInstance
  ) -> Bool {
    operation.status < 400
      && operation.candidates.contains {
        $0.kind == kind && isAbout($0.service, $0.instance, $0.client, subject)
      }
  }

  private func isAbout(_ operation: Operation, _ subject: VisibilityHistory.TrackedInstance) -> Bool
  {
    isAbout(operation.service, operation.instance, operation.client, subject)
  }

  private func isAbout(
    _ service: ServiceID, _ instance: InstanceID, _ client: ClientID,
    _ subject: VisibilityHistory.TrackedInstance
  ) -> Bool {
    guard service == subject.service else { return false }
    guard !instance.isNone else {
      return !client.isNone && clusterState.names.ip(client) == subject.host
    }
    let address = clusterState.names.address(instance)
    return subject.address.isNone
      ? clusterState.names.ip(address) == subject.host : address == subject.address
  }

  private func stretches(_ steps: [VisibilityHistory.VisibilityChange]?, of node: NodeID) -> [Report
    .Timeline.VisibilityPeriod]
  {
    guard let steps, !steps.isEmpty else {
      // The node logged nothing about the service, so it had no instance, provided that its naming log was read.
      let hasNamingLog = clusterState.begin(of: .namingServer, on: node) < .distantFuture
      let reason = hasNamingLog ? nil : VisibilityHistory.UnknownReason.noLog.text
      return [.init(from: nil, to: nil, state: hasNamingLog ? .gone : .unknown, reason: reason)]
    }
    return steps.indices.map { place in
      let step = steps[place]
      let next = steps.indices.contains(place + 1) ? steps[place + 1].at : nil
      return Report.Timeline.VisibilityPeriod(
        from: step.at?.milliseconds, to: next?.milliseconds, state: step.state,
        reason: step.doubt?.text, evidence: evidence.ids(step.evidence))
    }
  }

  /// Periods in which the node's last pushed list may be stale, because it is unknown whether a change reached the
  /// node.
  private func unconfirmed(
    _ node: NodeID, _ subject: VisibilityHistory.TrackedInstance,
    _ operationResults: [OperationResult]
  ) -> [(ClosedRange<Instant>, VisibilityHistory.UnknownReason)] {
    operationResults.compactMap { operationResult in
      let operation = operationResult.operation
      guard operation.kind.hides, operation.status < 400, isAbout(operation, subject),
        let span = operation.span,
        let effect = operationResult.effects.first(where: { $0.node == node }),
        effect.state == .notEvaluable, effect.reason == .noPush || effect.reason == .noLog
      else { return nil }
      let since = effect.lag?.isCertain == true ? effect.lag?.until ?? span.to : span.to
      let until = (operation.closedBy == .online ? operation.closedAt : nil) ?? .distantFuture
      guard since < until else { return nil }
      if effect.lag?.isCertain == false { return (since...until, .changeNotSeen) }
      guard effect.reason == .noPush, clusterState.lastDelivered(of: subject.service, on: node) >= 0
      else { return nil }
      return (since...until, .noPush)
    }
  }

  /// Periods in which the instance may have been offline on a node that pushed no list of its service.
  ///
  /// Only pushes reveal that state, so each period lasts until the instance is put online.
  private func periodsWithoutPush(
    _ node: NodeID, _ subject: VisibilityHistory.TrackedInstance,
    _ operationResults: [OperationResult]
  ) -> [ClosedRange<Instant>] {
    guard clusterState.lastDelivered(of: subject.service, on: node) < 0,
      !clusterState.state(of: node).isV1(at: clusterState.now)
    else { return [] }
    var spans: [ClosedRange<Instant>] = []
    var since: Instant?
    for operationResult in operationResults {
      let operation = operationResult.operation
      guard let span = operation.span, operation.status < 400 else { continue }
      if operation.kind == .offline && isAbout(operation, subject)
        || mayBe(.offline, operation, subject)
      {
        let lag = operationResult.effects.first { $0.node == node }?.lag
        since = since ?? (lag == nil ? span.from : lag?.until)
      } else if operation.kind == .online, isAbout(operation, subject), let began = since {
        if span.to > began { spans.append(began...span.to) }
        since = nil
      }
    }
    return spans + (since.map { [$0...Instant.distantFuture] } ?? [])
  }

  /// Periods in which the node was down or paused, each with an explanation.
  private func outagePeriods(
    _ node: NodeID, _ disturbances: [NodeProblem]
  ) -> [(ClosedRange<Instant>, Report.Text)] {
    let reasons = [NodeProblem.Kind.down: WordingDoubt.wasDown, .paused: .stoodStill]
    return disturbances.compactMap { one in
      guard one.nodes.contains(node), one.ended > one.began, let reason = reasons[one.kind] else {
        return nil
      }
      return (one.began...one.ended, reason.text)
    }
  }

  /// Marks the parts of the periods that lie within `span` as unknown.
  private static func markingUnknown(
    _ span: ClosedRange<Instant>, _ reason: Report.Text,
    in stretches: [Report.Timeline.VisibilityPeriod],
    where isHidden: (Report.Timeline.VisibilityPeriod) -> Bool = { _ in true }
  ) -> [Report.Timeline.VisibilityPeriod] {
    let from = span.lowerBound.milliseconds
    let to = span.upperBound == .distantFuture ? .max : span.upperBound.milliseconds
    var made: [Report.Timeline.VisibilityPeriod] = []
    for one in stretches {
      guard isHidden(one), one.to ?? .max > from, one.from ?? .min < to else {
        made.append(one)
        continue
      }
      if one.from ?? .min < from {
        var before = one
        before.to = from
        made.append(before)
      }
      if made.last?.state != .unknown || made.last?.to != one.from || made.last?.reason != reason {
        made.append(
          Report.Timeline.VisibilityPeriod(
            from: max(from, one.from ?? .min), to: nil, state: .unknown, reason: reason))
      }
      made[made.count - 1].to = one.to ?? .max <= to ? one.to : to
      if one.to ?? .max > to {
        var remainder = one
        remainder.from = to
        made.append(remainder)
      }
    }
    return made
  }
}
