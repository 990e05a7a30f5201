import Analysis

// The per-node visibility of instances that were removed or taken offline.
extension Assembly {
  /// The visibility histories that are traced or have a change in the requested time range.
  func inSpan(_ strips: [Showings.Strips]) -> [Showings.Strips] {
    guard since != nil || until != nil else { return strips }
    return strips.filter { one in
      one.wish != nil
        || one.steps.values.joined().contains { step in
          step.at.map { isInSpan($0, $0) } ?? false
        }
    }
  }

  /// Converts visibility histories to the report's timelines.
  func timelines(
    _ strips: [Showings.Strips], _ judgements: [Judgement], _ disturbances: [Disturbance]
  ) -> [Report.Timeline] {
    var about: [Place: [Judgement]] = [:]
    for one in strips { about[Place(service: one.subject.service, host: one.subject.host)] = [] }
    for judgement in judgements {
      let operation = judgement.operation
      let own = place(operation.service, operation.instance, operation.client)
      let others = operation.candidates.map { place($0.service, $0.instance, $0.client) }
      for place in Set(others + [own]) { about[place]?.append(judgement) }
    }
    return strips.map {
      timeline(
        $0, about[Place(service: $0.subject.service, host: $0.subject.host)] ?? [], disturbances)
    }
  }

  /// A lookup key for the instances of one service on one host.
  private struct Place: Hashable {
    var service: ServiceID
    var host: NameID
  }

  private func place(_ service: ServiceID, _ instance: InstanceID, _ client: ClientID) -> Place {
    let names = world.names
    let host = instance.isNone ? names.ip(client) : names.ip(instance)
    return Place(service: service, host: host)
  }

  /// Builds one instance's timeline from its history and the operations that may concern its service and host.
  private func timeline(
    _ one: Showings.Strips, _ judgements: [Judgement], _ disturbances: [Disturbance]
  ) -> Report.Timeline {
    var made = Report.Timeline()
    let names = world.names
    let instance =
      one.subject.address.isNone
      ? nil : names.knownInstance(one.subject.service, one.subject.address)
    made.subject = subject(one.subject.service, instance ?? .none, .none, persistent: nil)
    made.subject.ip = names.text(one.subject.host)
    made.trace = one.wish
    if instance == nil, !one.subject.address.isNone {
      made.subject.port = names.port(one.subject.address)
    }
    made.nodes = world.allNodes.map { node in
      var stretches = stretches(one.steps[node], of: node)
      for (span, reason) in blind(node, disturbances) {
        stretches = Assembly.hiding(span, reason, in: stretches)
      }
      for (span, doubt) in unconfirmed(node, one.subject, judgements) {
        let since = span.lowerBound
        stretches = Assembly.hiding(span, doubt.text, in: stretches) {
          $0.state == .shown && $0.from ?? .min < since.milliseconds
            && $0.to ?? .max > since.milliseconds + Report.Timeline.usualDelayMs
        }
      }
      for span in untold(node, one.subject, judgements) {
        stretches = Assembly.hiding(span, Showings.Doubt.noPush.text, in: stretches) {
          $0.state == .shown
        }
      }
      return Report.Timeline.Row(node: self.node(node) ?? "", stretches: stretches)
    }
    made.followOthers(where: Showings.Doubt.noPush.text) { node, from, to in
      !disturbances.contains { disturbance in
        disturbance.nodes.contains { self.node($0) == node }
          && disturbance.began.milliseconds <= to
          && disturbance.ended.milliseconds + Assembly.catchingUp >= from
      }
    }
    made.away = away(one, judgements)
    return made
  }

  /// How long after a node problem the node may still be missing changes, in ms.
  private static let catchingUp: Int64 = 45_000

  /// The periods in which the instance should not be listed: from each removal or offline until it was restored.
  ///
  /// A client that deregisters and registers again is normal, unless a rule reports it.
  private func away(_ one: Showings.Strips, _ judgements: [Judgement]) -> [Report.Interval] {
    let own = judgements.filter { isAbout($0.operation, one.subject) }
      .sorted { $0.operation.span?.from ?? .distantPast < $1.operation.span?.from ?? .distantPast }
    var away: [Report.Interval] = []
    for (place, judgement) in own.enumerated() where judgement.operation.kind.hides {
      guard let span = judgement.operation.span, !judgement.operation.missesKind else { continue }
      let next = own[(place + 1)...].first {
        $0.operation.kind == .online && $0.operation.status < 400
      }
      // A write with an unlogged body may also have restored the instance, so listing it is no longer provably wrong.
      let perhaps = judgements.lazy.filter { mayBe(.online, $0.operation, one.subject) }
        .compactMap { $0.operation.span?.from }.filter { $0 > span.to }.min()
      var end = [next?.operation.span?.from, perhaps].compactMap { $0 }.min()
      if judgement.operation.kind != .offline, judgement.operation.status < 400,
        !judgement.findings.contains(where: { Assembly.returns.contains($0.rule) })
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
  private static let returns: Set<Rule> = [
    .heartbeatAfterOffline, .reregisteredAfterOffline, .offlineForgotten, .offlineRecordExpired,
    .offlineLostInBurst, .undoneByPeer,
  ]

  /// True if a successful write with an unlogged body may have been an operation of this kind on the subject.
  private func mayBe(
    _ kind: Operation.Kind, _ operation: Operation, _ subject: Showings.Subject
  ) -> Bool {
    operation.status < 400
      && operation.candidates.contains {
        $0.kind == kind && isAbout($0.service, $0.instance, $0.client, subject)
      }
  }

  private func isAbout(_ operation: Operation, _ subject: Showings.Subject) -> Bool {
    isAbout(operation.service, operation.instance, operation.client, subject)
  }

  private func isAbout(
    _ service: ServiceID, _ instance: InstanceID, _ client: ClientID, _ subject: Showings.Subject
  ) -> Bool {
    guard service == subject.service else { return false }
    guard !instance.isNone else { return !client.isNone && world.names.ip(client) == subject.host }
    let address = world.names.address(instance)
    return subject.address.isNone
      ? world.names.ip(address) == subject.host : address == subject.address
  }

  private func stretches(_ steps: [Showings.Step]?, of node: NodeID) -> [Report.Timeline.Stretch] {
    guard let steps, !steps.isEmpty else {
      // The node logged nothing about the service, so it had no instance, provided that its naming log was read.
      let tells = world.begin(of: .namingServer, on: node) < .distantFuture
      let reason = tells ? nil : Showings.Doubt.noLog.text
      return [.init(from: nil, to: nil, state: tells ? .gone : .unknown, reason: reason)]
    }
    return steps.indices.map { place in
      let step = steps[place]
      let next = steps.indices.contains(place + 1) ? steps[place + 1].at : nil
      return Report.Timeline.Stretch(
        from: step.at?.milliseconds, to: next?.milliseconds, state: step.state,
        reason: step.doubt?.text, evidence: evidence.ids(step.evidence))
    }
  }

  /// Periods in which the node's last pushed list may be stale, because it is unknown whether a change reached the
  /// node.
  private func unconfirmed(
    _ node: NodeID, _ subject: Showings.Subject, _ judgements: [Judgement]
  ) -> [(ClosedRange<Instant>, Showings.Doubt)] {
    judgements.compactMap { judgement in
      let operation = judgement.operation
      guard operation.kind.hides, operation.status < 400, isAbout(operation, subject),
        let span = operation.span,
        let effect = judgement.effects.first(where: { $0.node == node }),
        effect.state == .notEvaluable, effect.reason == .noPush || effect.reason == .noLog
      else { return nil }
      let since = effect.lag?.isCertain == true ? effect.lag?.until ?? span.to : span.to
      let until = (operation.closedBy == .online ? operation.closedAt : nil) ?? .distantFuture
      guard since < until else { return nil }
      if effect.lag?.isCertain == false { return (since...until, .changeNotSeen) }
      guard effect.reason == .noPush, world.lastDelivered(of: subject.service, on: node) >= 0
      else { return nil }
      return (since...until, .noPush)
    }
  }

  /// Periods in which the instance may have been offline on a node that pushed no list of its service.
  ///
  /// Only pushes reveal that state, so each period lasts until the instance is put online.
  private func untold(
    _ node: NodeID, _ subject: Showings.Subject, _ judgements: [Judgement]
  ) -> [ClosedRange<Instant>] {
    guard world.lastDelivered(of: subject.service, on: node) < 0,
      !world.state(of: node).isV1(at: world.now)
    else { return [] }
    var spans: [ClosedRange<Instant>] = []
    var since: Instant?
    for judgement in judgements {
      let operation = judgement.operation
      guard let span = operation.span, operation.status < 400 else { continue }
      if operation.kind == .offline && isAbout(operation, subject)
        || mayBe(.offline, operation, subject)
      {
        let lag = judgement.effects.first { $0.node == node }?.lag
        since = since ?? (lag == nil ? span.from : lag?.until)
      } else if operation.kind == .online, isAbout(operation, subject), let began = since {
        if span.to > began { spans.append(began...span.to) }
        since = nil
      }
    }
    return spans + (since.map { [$0...Instant.distantFuture] } ?? [])
  }

  /// Periods in which the node was down or paused, each with an explanation.
  private func blind(
    _ node: NodeID, _ disturbances: [Disturbance]
  ) -> [(ClosedRange<Instant>, Report.Text)] {
    let reasons = [Disturbance.Kind.down: WordingDoubt.wasDown, .paused: .stoodStill]
    return disturbances.compactMap { one in
      guard one.nodes.contains(node), one.ended > one.began, let reason = reasons[one.kind] else {
        return nil
      }
      return (one.began...one.ended, reason.text)
    }
  }

  /// Marks the parts of the periods that lie within `span` as unknown.
  private static func hiding(
    _ span: ClosedRange<Instant>, _ reason: Report.Text, in stretches: [Report.Timeline.Stretch],
    where isHidden: (Report.Timeline.Stretch) -> Bool = { _ in true }
  ) -> [Report.Timeline.Stretch] {
    let from = span.lowerBound.milliseconds
    let to = span.upperBound == .distantFuture ? .max : span.upperBound.milliseconds
    var made: [Report.Timeline.Stretch] = []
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
          Report.Timeline.Stretch(
            from: max(from, one.from ?? .min), to: nil, state: .unknown, reason: reason))
      }
      made[made.count - 1].to = one.to ?? .max <= to ? one.to : to
      if one.to ?? .max > to {
        var behind = one
        behind.from = to
        made.append(behind)
      }
    }
    return made
  }
}
