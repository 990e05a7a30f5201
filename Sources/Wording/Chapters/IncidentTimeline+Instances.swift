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

    var isDeparture: Bool { state != .shown }
  }

  /// The number of changes of the main instance that get a row each.
  private static let maxChanges = 5

  func instanceMilestones() -> [Milestone] {
    guard incident.host == nil else { return [] }
    let main = incident.operations.first
    let history = facts.instanceHistories(of: incident).first { history in
      main?.guess.subject.isSame(as: history.subject) ?? incident.harm.isEmpty
    }
    var rows: [Milestone] = []
    if let main { rows = milestone(at: main.began, .essential) { describe(main) } }
    let changes = history.map { listChanges(of: $0, after: main) } ?? []
    if let history { rows += milestones(for: changes, of: history) }
    if let main, changes.first?.isDeparture != true { rows += deliveries(of: main) }
    for listings in incident.harm.instances {
      if history?.subject.isSame(as: listings[0].subject) == true { continue }
      if let main, listings[0].operations.contains(main.id) { continue }
      rows += course(of: Harm(listings), .notable)
    }
    return rows + requests(incident.operations.dropFirst())
  }

  func requests(_ operations: some Sequence<Facts.Operation>) -> [Milestone] {
    operations.filter { $0.kind != .expire }.flatMap { request in
      request.isRejected
        ? milestone(at: request.began, .notable, series: "failed") { describe(request) }
        : milestone(at: request.began, .detail, series: request.kind.rawValue) { describe(request) }
    }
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
    let node = operation.firstSeen?.node ?? ""
    var place = WordingMilestone.throughUnknown
    var sender = WordingMilestone.somebody.message
    // A forwarded request shows neither its sender nor the node that received it.
    if operation.requestedAt != nil || operation.via == .grpc {
      place = operation.via == .console ? .inConsole(node: node) : .through(node: node)
      if let address = operation.by?.address, !address.isEmpty { sender = address.message }
    }
    let instance = wording.instanceName(operation.subject)
    if operation.isRejected, let status = operation.status {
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
  private func deliveries(of operation: Facts.Operation) -> [Milestone] {
    let lagging = operation.deliveries.filter(\.isCertainlyOverdue).map(\.node)
    let applied = operation.deliveries.filter { $0.state == .applied }
    return applied.grouped(by: \.isOverdue).flatMap { alike in
      let instance = wording.instanceName(operation.subject)
      let nodes = wording.enumeration(alike.map(\.node))
      var text = words(WordingMilestone.applies(instance: instance, nodes: nodes))
      if !alike[0].isOverdue { text += stillListing(lagging) }
      let at = alike.compactMap(\.interval?.from).max().map { max($0, operation.began ?? $0) }
      return milestone(at: at, .essential) { [text] in text }
    }
  }

  private func stillListing(_ nodes: [InputText]) -> RichText {
    guard !nodes.isEmpty else { return RichText() }
    return words.semicolon + words(WordingMilestone.keepsListing(nodes: wording.enumeration(nodes)))
  }

  // MARK: the main instance

  /// The logged changes between listed and not listed, from the operation to the end of the incident.
  private func listChanges(of history: Facts.Timeline, after operation: Facts.Operation?)
    -> [ListChange]
  {
    guard let start = operation?.began ?? incident.interval.from else { return [] }
    let margin = Facts.Timeline.usualDelayMs
    let end = endOfChanges(to: history.subject)
    let single = history.nodes.flatMap { node in
      // A node that was down begins with new lists, which are no change of the old ones.
      let known = node.periods.filter { $0.state != .unknown || $0.wasDown }
      return zip(known, known.dropFirst()).compactMap { before, period -> ListChange? in
        guard before.state != .unknown, period.state != .unknown, !period.evidence.isEmpty,
          (before.state == .shown) != (period.state == .shown),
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
    return operation?.isAsked == true ? merged : Array(merged.drop { !$0.isDeparture })
  }

  /// The end of the incident, or of a wrong listing of the instance that began during it.
  private func endOfChanges(to subject: Facts.Subject) -> Int64 {
    guard incident.isOver, let end = incident.interval.to else { return wording.lastMoment ?? .max }
    let periods = wording.rows(of: subject).map(\.period)
    let ends = periods.filter { incident.overlaps(from: $0.from, to: $0.to) }.compactMap(\.to)
    return ends.reduce(end, max) + Facts.Timeline.usualDelayMs
  }

  private func milestones(for changes: [ListChange], of history: Facts.Timeline) -> [Milestone] {
    let instance = words.code(history.subject.address ?? "?")
    let firstReturn = changes.firstIndex { !$0.isDeparture }
    let last = changes.count - 1
    var rows: [Milestone] = []
    var folded: [ListChange] = []
    for (index, change) in changes.enumerated() {
      let isFirst = index == 0 || index == firstReturn
      let isEssential = isFirst || index == last
      if changes.count > Self.maxChanges, index > 1, !isEssential {
        folded.append(change)
        continue
      }
      let message = message(for: change, of: history.subject, isFirst: isFirst)
      var text = words(message(instance, wording.enumeration(change.nodes)))
      if index == 0, change.isDeparture {
        text += inferredNodes() + stillListing(laggingNodes(history, after: change))
      }
      if index == last, index > 0, change.nodes.count < history.nodes.count, facts.hasAllMembers,
        isHiddenEverywhere(history, at: change.completedAt)
      {
        text += words.semicolon + words(WordingMilestone.allAgree)
      }
      rows += milestone(at: change.at, isEssential ? .essential : .notable) { [text] in text }
    }
    guard let first = folded.first, let final = folded.last else { return rows }
    let flaps = WordingMilestone.flaps(
      count: folded.count, instance: instance, nodes: wording.enumeration(folded.flatMap(\.nodes)),
      time: clock.second(final.at))
    return rows + milestone(at: first.at, .detail, flaps)
  }

  /// The message for a change; `isFirst` is true for the first departure and for the first return.
  private func message(for change: ListChange, of subject: Facts.Subject, isFirst: Bool) -> (
    _ instance: RichText, _ nodes: NameList
  ) -> WordingMilestone {
    let margin = Facts.Timeline.usualDelayMs
    func isOnTheseNodes(_ finding: Facts.Finding) -> Bool {
      finding.nodes.affected.contains(where: change.nodes.contains)
    }
    switch change.state {
    case .offline: return isFirst ? WordingMilestone.stopsListing : WordingMilestone.getsOffline
    case .gone, .unknown:
      let expiries = incident.faults(.expiredWhileBeating, .instanceExpired).filter(isOnTheseNodes)
      let ends = expiries.filter { $0.subject.isSame(as: subject) }.map(\.interval.end)
      if ends.contains(where: { abs($0 - change.at) <= margin }) {
        return WordingMilestone.dropsWithoutBeats
      }
      if isFirst { return WordingMilestone.stopsListing }
      let before = Facts.Interval(from: change.at - margin, to: change.at)
      let hasDeregistered = facts.operations.borrowed.contains { operation in
        operation.kind == .deregister && before.isNear(operation.began, within: 0)
          && operation.isAsked && operation.subject.isSame(as: subject)
      }
      return hasDeregistered ? WordingMilestone.dropsDeregistered : WordingMilestone.drops
    case .shown:
      guard isFirst, let finding = incident.reappearance(of: subject), isOnTheseNodes(finding)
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
    guard let nodes = incident.operations.first?.inferredNodes(in: facts), !nodes.isEmpty
    else { return RichText() }
    return words.comma + words(WordingMilestone.inferred(nodes: wording.enumeration(nodes)))
  }

  /// The nodes that kept listing the instance for longer than usual after others had stopped.
  private func laggingNodes(_ history: Facts.Timeline, after change: ListChange) -> [InputText] {
    let deadline = change.at + Facts.Timeline.usualDelayMs
    return history.nodes.filter { node in
      let shown = node.periods.filter { $0.state == .shown && $0.interval.lowerBound <= change.at }
      return shown.contains { $0.to ?? facts.span.upperBound > deadline }
    }.map(\.node)
  }

  private func isHiddenEverywhere(_ history: Facts.Timeline, at time: Int64) -> Bool {
    history.nodes.allSatisfy { node in
      [.offline, .gone].contains(node.periods.last { !$0.interval.begins(after: time) }?.state)
    }
  }
}
