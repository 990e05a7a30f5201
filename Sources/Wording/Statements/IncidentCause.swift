import Primitives

/// Explains an incident: its trigger, why it lasted, and the usual suspects that the logs rule out.
struct IncidentCause: IncidentPart {
  let incident: Incident
  let wording: Wording

  private typealias Label = (Certainty) -> WordingRootCause

  private struct Item {
    var label: Label = WordingRootCause.lasted
    var certainty = Certainty.ofInferredCause
    var statements: [Statement]
    var evidence: [String]
  }

  /// The number of sentences quoted from a finding; later ones are details.
  private static let maxSentences = 3

  /// The list items: the trigger, the mechanisms, and what is ruled out.
  var statements: [Statement] {
    let reasons = mechanisms() + [failedCalls()].compactMap(\.self)
    var all = [trigger(isExplained: !reasons.isEmpty), brokenPart].compactMap(\.self) + reasons
    if !all.isEmpty {
      if brokenPart == nil { all[0].statements += bug }
      if !incident.harm.isWidespread { all[0].label = WordingRootCause.trigger }
    }
    return (all + [ruledOut()].compactMap(\.self)).enumerated().flatMap { number, item in
      let label = words(item.label(item.certainty))
      return item.statements.asItem(number, label, citing: item.evidence)
    }
  }

  /// The part of Nacos that a node problem broke, and the bug behind that.
  private var brokenPart: Item? {
    guard !incident.nodeProblems.isEmpty, let broken = incident.malfunction else { return nil }
    return Item(
      label: WordingRootCause.worsened, certainty: broken.verdict,
      statements: [explain(wording.localizedSentence(broken.title))] + bug,
      evidence: broken.evidence)
  }

  private var bug: [Statement] {
    [incident.bug?.sentence].compactMap(\.self).map { explain(wording.localizedSentence($0)) }
  }

  private func explain(_ cause: WordingRootCause) -> Statement { explain(words(cause)) }
  private func explain(_ text: RichText) -> Statement { Statement(.explanation, text) }

  // MARK: trigger

  /// The first cause; nil if the other statements already begin with it.
  private func trigger(isExplained: Bool) -> Item? {
    switch incident.trigger(in: wording.allFacts, hasOtherCauses: isExplained) {
    case .nodeProblem(let problem): trigger(problem)
    case .finding(let finding): item(WordingRootCause.trigger, finding)
    case .departure(let departure):
      Item(
        label: WordingRootCause.trigger, statements: [explain(.hostLeft(host: departure.host))],
        evidence: departure.instances.compactMap(\.evidence.first))
    case nil: nil
    }
  }

  private func trigger(_ problem: Facts.NodeProblem) -> Item {
    let isOutage = problem.kind == .down
    let alike = isOutage && incident.mainProblem != nil ? incident.problemsLikeMain : [problem]
    let nodes = wording.enumeration(alike.flatMap(\.nodes))
    let name = Self.name(of: problem, on: nodes).map { words($0) }
    let title = name ?? wording.localized(problem.title)
    var statements = [explain(wording.dated(title, alike.faultInterval, isOver: problem.isOver))]
    // A stall takes three lines to show: those around the silence, and a peer's failure within it.
    statements[0].maxLinks = 3
    // The text of one restart would hide the others.
    if alike.count == 1 {
      statements.append(StatementBuilder(wording).statement(.explanation, textOf: problem))
    }
    if let remark = remark(on: problem, nodes: nodes) { statements.append(explain(remark)) }
    if problem.hasRecoveredSlowly {
      statements.append(explain(words(WordingHarm.recovery(time: clock.second(problem.end)))))
    }
    if !isOutage, let link = SyncDelay(wording).slowedLinks(in: incident).first {
      let topic = Statement.Topic.slowedLink(of: incident.mainProblem?.id)
      statements.append(Statement(.explanation, link, topic: topic))
    }
    return Item(
      label: WordingRootCause.trigger, certainty: problem.verdict, statements: statements,
      evidence: problem.evidence)
  }

  /// What the logs leave open about a problem, or how its harm ended.
  private func remark(on problem: Facts.NodeProblem, nodes: NameList) -> WordingRootCause? {
    switch problem.kind {
    case .cutOff where problem.candidates.isEmpty: .networkUnknown(nodes: nodes)
    case .down where incident.hasCrash || problem.pod != nil || problem.hasLeft: nil
    case .down: .stopUnknown(nodes: nodes)
    case .clientsCut where problem.isOver && !incident.harm.of(.missing).isEmpty: .clientsReturned
    case .paused where problem.isPlainPause: .stallUnknown(nodes: nodes)
    default: nil
    }
  }

  /// Nil where the title of the problem says more.
  private static func name(of problem: Facts.NodeProblem, on nodes: NameList) -> WordingRootCause? {
    switch problem.kind {
    case .down where problem.pod != nil: nil
    case .down where problem.hasLeft: .removal(nodes: nodes)
    case .down where problem.isRestart: .restart(nodes: nodes)
    case .down: .outage(nodes: nodes)
    case .paused where problem.isPlainPause: .pause(nodes: nodes)
    case .slow where problem.isMild: .slowdown(nodes: nodes)
    case .cutOff, .link, .unreachable: .lostContact(nodes: nodes)
    case .lossy where !problem.candidates.contains(.cpu): .unreliableLink(nodes: nodes)
    case .portClosed where !problem.isFromAnswers: .blockedPort(nodes: nodes)
    default: nil
    }
  }

  /// An item with the finding's title, which stays when the summary already has the text that follows it.
  private func item(_ label: @escaping Label, _ finding: Facts.Finding) -> Item {
    let limit = finding.isLoggedError || finding.isAboutCalls ? .max : Self.maxSentences
    let text = StatementBuilder(wording).sentences(.explanation, of: finding).prefix(limit)
    let title = Statement(
      .explanation, wording.localized(finding.title), topic: .sentence(of: finding.title, 0))
    return Item(
      label: label, certainty: finding.certaintyAsCause, statements: [title] + text,
      evidence: finding.evidence)
  }

  // MARK: mechanisms

  /// One item for each mechanism of the wrong listings.
  private func mechanisms() -> [Item] {
    guard !incident.harm.isEmpty else {
      return [incident.operations.first.flatMap(reappearance)].compactMap(\.self)
    }
    return incident.harm.byMechanism.compactMap { harm -> Item? in
      guard var item = mechanism(of: harm) else { return nil }
      let count = harm.instanceCount
      if count == 1, incident.harm.instanceCount > 1, let row = harm.first, row.subject.isNamed {
        let name = wording.instanceName(row.subject)
        let label =
          row.kind == .missing ? WordingRootCause.oneWasMissing : WordingRootCause.oneStayedListed
        item.label = { label($0, name) }
      } else if harm.first?.kind == .missing {
        item.label = { .wereMissing(certainty: $0, count: count) }
      } else if incident.harm.instanceCount > 1 {
        item.label = { .stayedListed(certainty: $0, count: count) }
      }
      return item
    }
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
    guard let text = MechanismWording(wording).explanation(of: harm) else { return nil }
    let evidence = row.mechanism == .requestFailed ? operation?.evidence : facts.evidence(near: row)
    return Item(statements: [explain(words(text))], evidence: [evidence?.first].compactMap(\.self))
  }

  /// Nil unless the same Raft outage explains all these rows.
  private func lostLeader(on harm: Harm, after operation: Facts.Operation) -> Item? {
    guard let outage = incident.raftOutage(explaining: harm, after: operation),
      let from = outage.interval.from, let to = outage.interval.to
    else { return nil }
    let nodes = wording.enumeration(outage.nodes.affected)
    let duration = RoundedDuration(to - from, wholeSeconds: true)
    let isReceiver = outage.nodes.affected.contains { $0 == operation.requestedAt?.node }
    let text = isReceiver ? WordingRootCause.receiverNeedsLeader : WordingRootCause.stateNeedsLeader
    return Item(statements: [explain(text(duration, nodes))], evidence: outage.evidence)
  }

  /// Why the instance of an operation was listed again.
  private func reappearance(after operation: Facts.Operation) -> Item? {
    guard let finding = incident.reappearance(of: operation.guess.subject) else { return nil }
    var item = item(WordingRootCause.returned, finding)
    let affected = finding.nodes.affected
    let nodes = wording.enumeration(affected)
    let instance = wording.instanceName(finding.subject)
    switch finding.knownRule {
    case .undoneByPeer where incident.raftOutage(of: affected, after: operation) != nil:
      item.statements = [explain(.stateCameLater(nodes: nodes))]
    case .undoneByPeer: item.statements = [explain(.oldCopy(instance: instance, nodes: nodes))]
    case .heartbeatAfterOffline where operation.guess.kind != .offline:
      item.statements = [explain(.heartbeat(instance: instance))]
    default: break
    }
    // The finding cites the request first; its entry in the differential cites the return.
    let cause = operation.differential.first { $0.cause.rawValue == finding.rule }
    if let evidence = cause?.evidence, !evidence.isEmpty { item.evidence = evidence }
    return item
  }

  /// Why consumers called an instance that could not answer.
  private func failedCalls() -> Item? {
    guard let finding = incident.mainCalls, let calls = finding.calls else { return nil }
    var item = item(WordingRootCause.callsFailed, finding)
    item.statements.removeFirst()
    guard incident.kind == .failedCalls else { return item }
    // The summary of such an incident has the history, but not how Nacos and its clients work.
    let consumer = calls.consumer
    let service = wording.targets(of: [calls])
    let mechanisms = calls.causes.map { cause in
      let text: WordingRootCause =
        switch cause {
        case .notNoticed: .notNoticed(service: service)
        case .nodeBehind: .nodeLagged(consumer: consumer)
        case .consumerDisconnected: .consumerDisconnected(consumer: consumer, service: service)
        case .balancerCache: .balancerCache(consumer: consumer)
        case .stillRegistered: .stillRegistered(consumer: consumer, service: service)
        case .noInstance: .noInstance(consumer: consumer, service: service)
        }
      return Statement(.explanation, words(text), topic: .mechanism(cause))
    }
    item.statements = mechanisms + item.statements
    return item
  }

  // MARK: ruled out

  private func ruledOut() -> Item? {
    guard let ruledOut = RuledOutCauses(incident, in: facts) else { return nil }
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
    let text = suspects.map { words($0) }.joined(separator: words.itemSemicolon) + words.stop
    return Item(label: { _ in .ruledOut }, statements: [explain(text)], evidence: ruledOut.evidence)
  }
}
