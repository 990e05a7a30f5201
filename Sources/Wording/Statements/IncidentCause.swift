import Primitives

/// Explains an incident: its trigger, why it lasted, and the usual suspects that the logs rule out.
struct IncidentCause {
  private let incident: Incident
  private let wording: Wording
  private var words: Localizer { wording.words }

  private typealias Label = (Certainty) -> WordingRootCause

  private struct Item {
    var label: Label
    var certainty: Certainty
    var statements: [Statement]
    var evidence: [String]

    init(
      label: @escaping Label, certainty: Certainty, text: RichText = RichText(),
      then more: [Statement] = [], evidence: [String]
    ) {
      self.label = label
      self.certainty = certainty
      self.evidence = evidence
      statements = [Statement(.explanation, text)] + more
    }
  }

  /// The number of sentences quoted from a finding; later ones are details.
  private static let maxSentences = 3
  /// The number of mechanisms that get an item and evidence of their own.
  private static let maxMechanisms = 3

  init(_ incident: Incident, _ wording: Wording) {
    self.incident = incident
    self.wording = wording
  }

  /// The list items: the trigger, the mechanisms, and what is ruled out.
  var statements: [Statement] {
    let reasons = mechanisms() + [failedCalls()].compactMap(\.self)
    var all = [trigger(isExplained: !reasons.isEmpty)].compactMap(\.self) + reasons
    if !all.isEmpty { all[0].statements += brokenPart }
    if !all.isEmpty, !incident.harm.isWidespread { all[0].label = WordingRootCause.trigger }
    return (all + [ruledOut()].compactMap(\.self)).enumerated().flatMap { number, item in
      let label = words(item.label(item.certainty))
      return item.statements.asItem(number, label, citing: item.evidence)
    }
  }

  /// The part of Nacos that the trigger broke, and the bug behind that.
  private var brokenPart: [Statement] {
    let title = incident.nodeProblems.isEmpty ? nil : incident.malfunction?.title

    return [title, incident.hasTaskWithBug ? nil : incident.bug?.sentence].compactMap(\.self).map {
      Statement(.explanation, wording.asSentence(wording.localized($0)))
    }
  }

  // MARK: trigger

  /// The first cause; nil if the other statements already begin with it.
  private func trigger(isExplained: Bool) -> Item? {
    guard let trigger = incident.trigger(in: wording.allFacts, hasOtherCauses: isExplained)
    else {
      return nil
    }
    return switch trigger {
    case .nodeProblem(let problem): self.trigger(problem)
    case .finding(let finding): item(WordingRootCause.trigger, finding)
    case .departure(let departure):
      Item(
        label: WordingRootCause.trigger, certainty: .ofInferredCause,
        text: words(WordingRootCause.hostLeft(host: departure.host)),
        evidence: departure.instances.compactMap(\.evidence.first))
    }
  }

  private func trigger(_ problem: Facts.NodeProblem) -> Item {
    // The text of one restart would hide the others.
    let alike =
      problem.kind == .down && incident.mainProblem != nil ? incident.problemsLikeMain : [problem]
    let nodes = wording.enumeration(alike.flatMap(\.nodes))
    let name = wording.dated(
      Self.name(of: problem, on: nodes).map { words($0) } ?? wording.localized(problem.title),
      alike.faultInterval, isOver: problem.isOver)
    let unknown: WordingRootCause? =
      switch problem.kind {
      case .cutOff: problem.candidates.isEmpty ? .networkUnknown(nodes: nodes) : nil
      case .down:
        incident.hasCrash || problem.pod != nil || problem.hasLeft
          ? nil : .stopUnknown(nodes: nodes)
      case .clientsCut where problem.isOver && !incident.harm.of(.missing).isEmpty: .clientsReturned
      case .paused: problem.isPlainPause ? .stallUnknown(nodes: nodes) : nil
      default: nil
      }
    var more =
      alike.count > 1 ? [] : [StatementBuilder(wording).statement(.explanation, textOf: problem)]
    if let unknown { more.append(Statement(.explanation, words(unknown))) }
    if problem.hasRecoveredSlowly {
      more.append(
        Statement(
          .explanation, words(WordingHarm.recovery(time: wording.clock.second(problem.end)))))
    }
    more += SyncDelay(wording).slowedLinks(in: incident).prefix(problem.kind == .down ? 0 : 1).map {
      Statement(.explanation, $0, topic: .slowedLink(of: incident.mainProblem?.id))
    }
    return Item(
      label: WordingRootCause.trigger, certainty: problem.verdict, text: name, then: more,
      evidence: problem.evidence)
  }

  private static func name(of problem: Facts.NodeProblem, on nodes: NameList) -> WordingRootCause? {
    switch problem.kind {
    case .down where problem.pod != nil: nil
    case .down where problem.hasLeft: .removal(nodes: nodes)
    case .down: problem.isRestart ? .restart(nodes: nodes) : .outage(nodes: nodes)
    case .paused: problem.isPlainPause ? .pause(nodes: nodes) : nil
    case .slow: problem.isMild ? .slowdown(nodes: nodes) : nil
    case .cutOff, .link, .unreachable: .lostContact(nodes: nodes)
    case .lossy: problem.candidates.contains(.cpu) ? nil : .unreliableLink(nodes: nodes)
    case .portClosed: problem.isFromAnswers ? nil : .blockedPort(nodes: nodes)
    default: nil
    }
  }

  /// An item with the finding's title, which stays when the summary already has the text that follows it.
  private func item(_ label: @escaping Label, _ finding: Facts.Finding) -> Item {
    let limit = finding.isLoggedError || finding.calls != nil ? .max : Self.maxSentences
    return Item(
      label: label,
      certainty: finding.certaintyAsCause,
      text: wording.localized(finding.title),
      then: Array(StatementBuilder(wording).sentences(.explanation, of: finding).prefix(limit)),
      evidence: finding.evidence)
  }

  // MARK: mechanisms

  /// One item for each of the main mechanisms of the wrong listings.
  private func mechanisms() -> [Item] {
    guard !incident.harm.isEmpty else {
      return [incident.operations.first.flatMap(reappearance)].compactMap(\.self)
    }
    let all = incident.harm.byMechanism.compactMap { harm -> Item? in
      guard var item = mechanism(of: harm) else { return nil }
      let count = harm.instanceCount
      if harm.first?.kind == .missing {
        item.label = { .wereMissing(certainty: $0, count: count) }
      } else if incident.harm.instanceCount > 1 {
        item.label = { .stayedListed(certainty: $0, count: count) }
      }
      return item
    }
    var items = Array(all.prefix(Self.maxMechanisms))
    for item in all.dropFirst(Self.maxMechanisms) {
      let text = words(item.label(item.certainty)) + words.gap + item.statements[0].text
      items[Self.maxMechanisms - 1].statements.append(Statement(.explanation, text))
    }
    return items
  }

  private func mechanism(of harm: Harm) -> Item? {
    let row = harm.instances[0][0]
    let operation = incident.operations.first { $0.id == row.operations.first }
    switch row.mechanism {
    case .cameBack: if let item = operation.flatMap(reappearance) { return item }
    case .offlineNotReceived:
      if let item = operation.flatMap({ lostLeader(on: harm, after: $0) }) { return item }
    // The finding on the request says why, as the trigger.
    case .requestFailed where incident.nodeProblems.isEmpty: return nil
    default: break
    }
    return HarmWording(wording).explanation(of: harm).map {
      Item(
        label: WordingRootCause.lasted, certainty: .ofInferredCause, text: $0,
        evidence: Array(
          (row.mechanism == .requestFailed
            ? operation?.evidence ?? [] : wording.facts.evidence(near: row)).prefix(1)
        ))
    }
  }

  /// Nil unless the same Raft outage explains all these rows.
  private func lostLeader(on harm: Harm, after operation: Facts.Operation) -> Item? {
    guard let outage = incident.raftOutage(explaining: harm, after: operation),
      let from = outage.interval.from, let to = outage.interval.to
    else { return nil }
    let nodes = wording.enumeration(outage.nodes.affected)
    let duration = RoundedDuration(to - from, wholeSeconds: true)
    let isReceiver = outage.nodes.affected.contains { $0 == operation.requestedAt?.node }
    let text: WordingRootCause =
      isReceiver
      ? .receiverNeedsLeader(duration: duration, nodes: nodes)
      : .stateNeedsLeader(duration: duration, nodes: nodes)
    return Item(
      label: WordingRootCause.lasted, certainty: .ofInferredCause, text: words(text),
      evidence: outage.evidence)
  }

  /// Why the instance of an operation was listed again.
  private func reappearance(after operation: Facts.Operation) -> Item? {
    guard let finding = incident.reappearance(of: operation.guess.subject) else { return nil }
    var item = item(WordingRootCause.returned, finding)
    let nodes = wording.enumeration(finding.nodes.affected)
    let instance = wording.instanceName(finding.subject)
    switch finding.knownRule {
    case .undoneByPeer:
      let isLate = incident.raftOutage(of: finding.nodes.affected, after: operation) != nil
      let cause: WordingRootCause =
        isLate ? .stateCameLater(nodes: nodes) : .oldCopy(instance: instance, nodes: nodes)
      item.statements = [Statement(.explanation, words(cause))]
    case .heartbeatAfterOffline where operation.guess.kind != .offline:
      item.statements = [
        Statement(.explanation, words(WordingRootCause.heartbeat(instance: instance)))
      ]
    default: break
    }
    // The finding cites the request first; its entry in the differential cites the return.
    if let cause = operation.differential.first(where: { $0.cause.rawValue == finding.rule }),
      !cause.evidence.isEmpty
    {
      item.evidence = cause.evidence
    }
    return item
  }

  /// Why consumers called an instance that could not answer.
  private func failedCalls() -> Item? {
    guard let finding = incident.mainCalls, let calls = finding.calls else { return nil }
    var item = item(WordingRootCause.callsFailed, finding)
    // The summary of such an incident has the history, but not how Nacos and its clients work.
    let mechanisms = (incident.kind == .failedCalls ? calls.causes : []).map {
      Statement(.explanation, words(mechanism(of: $0, in: calls)), topic: .mechanism($0))
    }
    item.statements.replaceSubrange(..<1, with: mechanisms)
    return item
  }

  private func mechanism(of cause: Facts.FailedCalls.Cause, in calls: Facts.FailedCalls)
    -> WordingRootCause
  {
    let (consumer, service) = (calls.consumer, wording.targets(of: [calls]))
    return switch cause {
    case .notNoticed: .notNoticed(service: service)
    case .nodeBehind: .nodeLagged(consumer: consumer)
    case .consumerDisconnected: .consumerDisconnected(consumer: consumer, service: service)
    case .balancerCache: .balancerCache(consumer: consumer)
    case .stillRegistered: .stillRegistered(consumer: consumer, service: service)
    case .noInstance: .noInstance(consumer: consumer, service: service)
    }
  }

  // MARK: ruled out

  private func ruledOut() -> Item? {
    guard let ruledOut = RuledOutCauses(incident, in: wording.facts) else { return nil }
    let instance = wording.instanceName(ruledOut.subject)
    let suspects = ruledOut.suspects.map { suspect -> WordingRootCause in
      switch suspect {
      case .heartbeatsAfterOffline(let count?): .countedHeartbeats(count: count, instance: instance)
      case .heartbeatsAfterOffline(nil): .heartbeatsAfterOffline(instance: instance)
      case .heartbeats(let cause):
        .heartbeats(instance: instance, reason: wording.localized(cause.reason))
      case .sync: .sync(instance: instance)
      case .failedRequest(let node): .failedRequest(node: node)
      }
    }
    return Item(
      label: { _ in .ruledOut }, certainty: .ruledOut,
      text: suspects.map { words($0) }.joined(separator: words.itemSemicolon) + words.stop,
      evidence: ruledOut.evidence)
  }
}
