import Primitives

// The operations of an incident, and the changes of its main instance on each node.
extension IncidentTimeline {
  /// One change of the instance's state on the nodes that showed it at about the same time.
  private struct ListChange {
    var at: Int64
    /// When the last of the nodes showed it.
    var completedAt: Int64
    var state: Facts.Timeline.State
    var nodes: [InputText]
  }

  /// The number of changes of the main instance that get a row each.
  private static let maxChanges = 5

  func instanceMilestones() -> [Milestone] {
    guard incident.host == nil else { return [] }
    let main = incident.operations.first
    let history = wording.facts.instanceHistories(of: incident).first { history in
      main?.guess.subject.isSame(as: history.subject) ?? incident.harm.isEmpty
    }
    var rows: [Milestone] = []
    if let main { rows = milestone(at: main.began, .essential, describe(main)) }
    let changes = history.map { listChanges(of: $0, after: main) } ?? []
    if let history { rows += milestones(for: changes, of: history) }
    if let main, changes.first?.state ?? .shown == .shown { rows += effects(of: main) }
    let isMain = { (rows: [Facts.WrongListing]) in
      history?.subject.isSame(as: rows[0].subject) == true
        || rows[0].operations.contains { $0 == main?.id }
    }
    return rows
      + incident.harm.instances.filter { !isMain($0) }.flatMap { course(of: Harm($0), .notable) }
      + requests(incident.operations.dropFirst())
  }

  func requests(_ operations: some Sequence<Facts.Operation>) -> [Milestone] {
    var rows: [Milestone] = []
    for other in operations where other.kind != .expire {
      let hasFailed = other.status ?? 200 >= 400
      rows += milestone(
        at: other.began, hasFailed ? .notable : .detail,
        series: hasFailed ? "failed" : other.kind.rawValue,
        describe(other))
    }
    return rows
  }

  // MARK: operations

  private func describe(_ operation: Facts.Operation) -> RichText {
    let text = words(message(for: operation))
    let isIneffective = incident.faults(.deleteHadNoEffect, .operationMissedTarget).contains {
      $0.evidence.contains(where: operation.evidence.contains)
    }
    return isIneffective ? text + words.semicolon + words(WordingMilestone.noEffect) : text
  }

  private func message(for operation: Facts.Operation) -> WordingMilestone {
    let node = (operation.requestedAt ?? operation.executedAt)?.node ?? ""
    // A forwarded request shows neither its sender nor the node that received it.
    let isForwarded = operation.requestedAt == nil && operation.via != .grpc
    let place: WordingMilestone =
      isForwarded
      ? .throughUnknown : operation.via == .console ? .inConsole(node: node) : .through(node: node)
    let address = operation.by?.address ?? ""
    let sender =
      isForwarded || address.isEmpty ? WordingMilestone.somebody.message : address.message
    let instance = wording.instanceName(operation.subject)
    if let status = operation.status, status >= 400 {
      return switch operation.kind {
      case .offline:
        .failedOffline(instance: instance, place: place, sender: sender, status: status)
      case .delete, .deregister:
        .failedRemoval(instance: instance, place: place, sender: sender, status: status)
      default: .failedChange(instance: instance, place: place, sender: sender, status: status)
      }
    }
    return switch operation.kind {
    case _ where operation.isOffline: .offline(instance: instance, place: place, sender: sender)
    case .delete: .delete(instance: instance, place: place, sender: sender)
    case .deregister: .deregister(instance: instance, place: place)
    case .online: .online(instance: instance, place: place, sender: sender)
    case .register: .register(instance: instance, place: place)
    case .expire: .expire(instance: instance, node: node)
    case .beatStop: .beatStop(instance: instance)
    default: .change(instance: instance, place: place, sender: sender)
    }
  }

  /// When the prompt and the late nodes applied an operation whose effect no history shows.
  private func effects(of operation: Facts.Operation) -> [Milestone] {
    let lagging = operation.effects.filter { $0.lag?.isCertain == true }.map(\.node)
    let applied = operation.effects.filter { $0.state == .applied }
    return applied.grouped { $0.lag == nil }.flatMap { alike in
      let text = WordingMilestone.applies(
        instance: wording.instanceName(operation.subject),
        nodes: wording.enumeration(alike.map(\.node)))
      return milestone(
        at: alike.compactMap(\.interval?.from).max().map { max($0, operation.began ?? $0) },
        .essential,
        words(text) + stillListing(alike[0].lag == nil ? lagging : []))
    }
  }

  private func stillListing(_ nodes: [InputText]) -> RichText {
    guard !nodes.isEmpty else { return RichText() }
    return words.semicolon
      + words(WordingMilestone.keepsListing(nodes: wording.enumeration(nodes)))
  }

  // MARK: the main instance

  /// The logged changes between listed and not listed, from the operation to the end of the incident.
  private func listChanges(of history: Facts.Timeline, after operation: Facts.Operation?)
    -> [ListChange]
  {
    guard let start = operation?.began ?? incident.interval.from else { return [] }
    let margin = Facts.Timeline.usualDelayMs
    // A wrong listing that began during the incident is followed to its end.
    let ends = wording.rows(of: history.subject).map(\.period)
      .filter { incident.overlaps(from: $0.from, to: $0.to) }.compactMap(\.to)
    let last = incident.isOver ? incident.interval.to.map { ends.reduce($0, max) + margin } : nil
    let end = last ?? wording.lastMoment ?? .max
    let single = history.nodes.flatMap { node in
      // A node that was down begins with new lists, which are no change of the old ones.
      let known = node.periods.filter {
        $0.state != .unknown || $0.wasDown
      }
      return zip(known, known.dropFirst()).compactMap { before, period -> ListChange? in
        guard (before.state == .shown) != (period.state == .shown), !period.evidence.isEmpty,
          before.state != .unknown, period.state != .unknown,
          let at = period.from, at >= start - (period.state == .shown ? 0 : margin), at <= end
        else { return nil }
        return ListChange(
          at: max(at, start), completedAt: at, state: period.state, nodes: [node.node])
      }
    }
    let merged = single.sorted { $0.at < $1.at }.reduce(into: [ListChange]()) { all, next in
      guard let last = all.last, last.state == next.state, next.at - last.at <= margin else {
        return all.append(next)
      }
      all[all.count - 1].nodes += next.nodes
      all[all.count - 1].completedAt = next.completedAt
    }
    // The first registration is not a return.
    return operation?.isAsked == true ? merged : Array(merged.drop { $0.state == .shown })
  }

  private func milestones(for changes: [ListChange], of history: Facts.Timeline) -> [Milestone] {
    let firstReturn = changes.firstIndex { $0.state == .shown }
    let last = changes.count - 1
    let folded =
      changes.count > Self.maxChanges
      ? changes.indices.filter { $0 > 1 && $0 != firstReturn && $0 != last } : []
    let omitted = Set(folded)
    var rows = changes.indices.filter { !omitted.contains($0) }.flatMap { index in
      let change = changes[index]
      let sentence = wording(
        for: change, of: history.subject, isFirst: index == 0 || index == firstReturn)
      var text = words(sentence(address(of: history), wording.enumeration(change.nodes)))
      if index == 0, change.state != .shown {
        text += inferredNodes() + stillListing(laggingNodes(history, after: change))
      }
      if index == last, index > 0, change.nodes.count < history.nodes.count,
        isHiddenEverywhere(history, at: change.completedAt)
      {
        text += words.semicolon + words(WordingMilestone.allAgree)
      }
      let isEssential = [0, firstReturn, last].contains(index)
      return milestone(at: change.at, isEssential ? .essential : .notable, text)
    }
    if let first = folded.first, let final = folded.last {
      let text = WordingMilestone.flaps(
        count: folded.count, instance: address(of: history),
        nodes: wording.enumeration(folded.flatMap { changes[$0].nodes }),
        time: wording.clock.second(changes[final].at))
      rows += milestone(at: changes[first].at, .detail, words(text))
    }
    return rows
  }

  /// The message for a change; `isFirst` is true for the first departure and for the first return.
  private func wording(for change: ListChange, of subject: Facts.Subject, isFirst: Bool) -> (
    _ instance: RichText, _ nodes: NameList
  ) -> WordingMilestone {
    switch change.state {
    case .offline: return isFirst ? WordingMilestone.stopsListing : WordingMilestone.getsOffline
    case .gone, .unknown:
      let hasExpired = incident.faults(.expiredWhileBeating, .instanceExpired).contains {
        $0.subject.isSame(as: subject) && $0.nodes.affected.contains(where: change.nodes.contains)
          && abs(($0.interval.to ?? 0) - change.at) <= Facts.Timeline.usualDelayMs
      }
      if hasExpired { return WordingMilestone.dropsWithoutBeats }
      if isFirst { return WordingMilestone.stopsListing }
      let hasDeregistered = wording.facts.operations.borrowed.contains {
        (0...Facts.Timeline.usualDelayMs).contains(change.at - ($0.began ?? 0))
          && $0.kind == .deregister && $0.isAsked && $0.subject.isSame(as: subject)
      }
      return hasDeregistered ? WordingMilestone.dropsDeregistered : WordingMilestone.drops
    case .shown:
      guard isFirst, let finding = incident.reappearance(of: subject),
        finding.nodes.affected.contains(where: change.nodes.contains)
      else { return WordingMilestone.listsAgain }
      return switch finding.knownRule {
      case .heartbeatAfterOffline: WordingMilestone.backByHeartbeat
      case .reregisteredAfterOffline: WordingMilestone.backByClient
      case .undoneByPeer where incident.operations.first?.guess.kind != .offline:
        WordingMilestone.backByOldCopy
      default: WordingMilestone.backWithoutState
      }
    }
  }

  private func inferredNodes() -> RichText {
    let nodes = incident.operations.first.map(wording.facts.inferredNodes) ?? []
    guard !nodes.isEmpty else { return RichText() }
    return words.comma + words(WordingMilestone.inferred(nodes: wording.enumeration(nodes)))
  }

  private func address(of history: Facts.Timeline) -> RichText {
    words.code(history.subject.address ?? "?")
  }

  /// The nodes that kept listing the instance for longer than usual after others had stopped.
  private func laggingNodes(_ history: Facts.Timeline, after change: ListChange) -> [InputText] {
    history.nodes.filter { node in
      node.periods.contains {
        $0.state == .shown && $0.from ?? .min <= change.at
          && $0.to ?? wording.facts.span.to ?? .max > change.at + Facts.Timeline.usualDelayMs
      }
    }.map(\.node)
  }

  private func isHiddenEverywhere(_ history: Facts.Timeline, at time: Int64) -> Bool {
    history.nodes.allSatisfy { node in
      [.offline, .gone].contains(node.periods.last { $0.from ?? .min <= time }?.state)
    }
  }
}
