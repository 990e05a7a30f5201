import Primitives

// Summaries of an offline or removal that was late, failed or was undone.
extension IncidentSummaryBuilder {
  private var operationWording: OperationWording { OperationWording(wording) }

  /// The wrong listings of the nodes that missed an operation.
  private func listings(missing operation: Facts.Operation) -> [ListedTime] {
    let nodes = operation.overdue.map(\.node)
    return wording.wrongListings(after: operation).filter {
      nodes.contains($0.node) || $0.rows[0].mechanism == .oldConnection
    }
  }

  /// Says where the main operation took effect, and why not elsewhere; nil unless a node missed it.
  func laggedOperation() -> Draft? {
    guard let operation = incident.operations.first,
      let request = operationWording.request(of: operation), operation.isOverdue
    else { return nil }
    let (late, listings) = (operation.overdue, listings(missing: operation))
    // A node that applied the change late without listing the instance, as after a pause, is the least of the harm.
    if listings.isEmpty, late[0].isCertain, !late.haveArrived || !incident.hurtInstances.isEmpty {
      return nil
    }
    // A cause that is acknowledged in `--known` belongs to no incident.
    let problems =
      incident.nodeProblems.isEmpty ? wording.allFacts.nodeProblems : incident.nodeProblems
    let cause = problems.first { problem in late.contains { $0.cause == problem.id } }
    // A node problem that does not explain the lag is the larger event.
    guard cause != nil || incident.nodeProblems.isEmpty else { return nil }

    let course = course(of: operation, listings)
    var draft = Draft(
      title: say(course.title),
      covers: [cause?.id, incident.mainProblem?.id].compactMap(\.self) + ids(about: operation))
    draft.described = [cause?.id].compactMap(\.self)
    draft.add(.cause, explain(late, by: cause))
    let asked = dated(request, at: operation.began)
    let inTwo = wording.asSentence(asked) + words.gap + say(.butThen(what: course.miss))
    draft.add(.harm, wording.firstShort([say(.but(other: course.miss, what: asked)), inTwo]))
    if let cause, let main = incident.mainProblem, main.kind != cause.kind {
      draft.add(.detail, also(main))
    }
    if cause?.kind == .portClosed, operation.isOffline, hasRaftOutage {
      draft.add(.detail, say(.raftPort))
    } else {
      addSlowedLink(to: &draft)
    }
    draft.add(.detail, heartbeats(after: operation))
    draft.add(.state, appliedInTime(operation))
    draft.add(.state, course.end)
    let other = otherOpenInstance(than: operation) ?? otherHurtInstance(than: operation)
    if let other { draft.statements.append(other) }
    return draft
  }

  var hasRaftOutage: Bool { incident.findings.borrowed.contains { $0.isRaftOutage } }

  /// The title of a lag, the clause on the nodes that missed the operation, and a sentence on the end.
  private typealias Course = (title: WordingSummary, miss: WordingSummary, end: RichText?)

  private func course(of operation: Facts.Operation, _ listings: [ListedTime]) -> Course {
    let late = operation.overdue
    let nodes = NameList(listings.isEmpty ? late.map(\.node) : listings.map(\.node))
    var what = name(operation.subject)
    if operation.subject.ip == nil { what = say(.instanceOf(what: what)) }
    let done: WordingSummary =
      switch operation.kind {
      case _ where operation.isOffline: .wasTakenOffline
      case .deregister: .deregistered
      default: .wasRemoved
      }
    guard late[0].isCertain else {
      return (.mayShow(done: done, nodes: nodes, what: what), .mayHaveMissed(nodes: nodes), nil)
    }
    let issue = incident.unresolvedIssues.first { $0.operation == operation.id && $0.isCertain }
    let isOver =
      listings.isEmpty ? !late.contains(where: \.isOngoing) : listings.allSatisfy(\.isOver)
    guard isOver, issue == nil else {
      let holders =
        issue?.nodes ?? wording.wrongListings(after: operation).filter { !$0.isOver }.map(\.node)
      let title = WordingSummary.stillShows(
        done: done, nodes: holders.isEmpty ? nodes : NameList(holders), what: what)
      return (title, .missed(nodes: nodes), state(of: late, listings))
    }
    guard let longest = listings.longest else {
      let miss = WordingSummary.gotItLate(nodes: nodes, time: duration(late.longestMs))
      return (
        .learnedLate(done: done, nodes: nodes, what: what), miss, end(of: operation, listings)
      )
    }
    let title = WordingSummary.keptShowing(done: done, nodes: nodes, what: what)
    let length = duration(longest.milliseconds)
    // A listing that ends in an unknown state, such as a pause, does not show when the node caught up.
    if longest.rows.last?.isCutShort == true {
      return (title, .missedFor(nodes: nodes, time: say(.atLeast(time: length))), nil)
    }
    let time =
      longest.rows.count > 1
      ? say(.onAndOff(time: length)) : wording.lasting(listings.map(\.milliseconds))
    return (title, .missedFor(nodes: nodes, time: time), end(of: operation, listings))
  }

  /// Where the instance of a lag that is not over is listed when the logs end.
  private func state(of late: [Facts.Delivery], _ listings: [ListedTime]) -> RichText? {
    let open = listings.filter { !$0.isOver }
    if late.contains(where: \.isOngoing) {
      guard !open.isEmpty else { return nil }
      return say(.stillListed(nodes: NameList(open.map(\.node)), time: wording.duration(of: open)))
    }
    let holders = open.filter { $0.rows.count == 1 }.map(\.node)
    let neverLeft = late.filter { $0.end != .arrived }.map(\.node).filter(holders.contains)
    guard neverLeft.isEmpty else { return say(.stillOnline(nodes: NameList(neverLeft))) }
    return say(.listedAgain)
  }

  /// When and how a lag ended.
  private func end(of operation: Facts.Operation, _ listings: [ListedTime]) -> RichText {
    let late = operation.overdue
    let end = listings.end ?? operation.began.map { $0 + late.longestMs }
    // Its end is not that of the incident.
    if let end, let last = incident.harm.interval.to, last - end > Facts.Timeline.usualDelayMs,
      incident.wrongListings.allSatisfy(\.isOver), let time = time(last)
    {
      return words(WordingHarm.lastEnded(time: time))
    }
    if !wording.rows(of: operation.subject).allSatisfy(\.isOver) {
      return say(.listedAgain)
    }
    let until = time(end) ?? "–"
    let node = listings.longest?.node
    let history = facts.instanceHistories(of: incident).first?.nodes.first { $0.node == node }
    let text: WordingSummary =
      switch history?.periods.first(where: { $0.from == end })?.state {
      case .gone where operation.isOffline: .listedUntilGone(end: until)
      // Without the node's own lines, the instance may also have been removed.
      case _ where late.contains(where: { $0.state == .notEvaluable }): .listedUntil(end: until)
      case _ where late.haveArrived && !late.contains { $0.mechanism == .oldConnection }:
        .caughtUp(end: until, nodes: NameList(late.map(\.node)))
      default: .listedUntil(end: until)
      }
    return withDelayAfterFault(say(text), end: end)
  }

  /// The ids of the operation and of the findings on its instance.
  private func ids(about operation: Facts.Operation) -> [String] {
    let main = operation.subject
    let findings = ids { finding in
      (finding.subject.ip, finding.subject.service) == (main.ip, main.service)
        && [nil, main.port].contains(finding.subject.port) && !finding.needsOwnMention
    }
    return [operation.id] + findings
  }

  /// Introduces the instance that the next step is about, unless it is that of the operation.
  private func otherOpenInstance(than operation: Facts.Operation) -> Statement? {
    guard incident.mainProblem?.isOver != false, case .open(let issue)? = urgentTask?.source,
      !issue.subject.isSame(as: operation.subject)
    else { return nil }
    if issue.isCertainFailure {
      return Statement(.state, say(.otherFailed(what: name(issue.subject))))
    }
    var statement = Statement(.state, wording.localized(issue.text))
    statement.quotesTask = true
    return statement
  }

  /// The only other instance that was listed wrongly, if that is over.
  private func otherHurtInstance(than operation: Facts.Operation) -> Statement? {
    let others = incident.harm.instances.filter { rows in
      !rows.contains { $0.operations.contains(operation.id) }
    }
    guard others.count == 1, others[0].allSatisfy(\.isOver) else { return nil }
    let text = harmWording.text(on: Harm(others[0]))
    return Statement(.state, text, topic: others[0][0].finding.map { .item($0) })
  }

  private func appliedInTime(_ operation: Facts.Operation) -> RichText? {
    let others = operation.deliveries.filter { !$0.isOverdue }
    let applied = others.filter { $0.state == .applied }
    guard !applied.isEmpty else { return nil }
    let delays = applied.compactMap(\.mostMs)
    let nodes = NameList(applied.map(\.node))
    var text = say(.applied(nodes: nodes))
    if delays.count == applied.count, let longest = delays.max() {
      text = say(.appliedWithin(nodes: nodes, seconds: max(1, (longest + 999) / 1_000)))
    }
    let inferred = operation.inferredNodes(in: facts)
    if !inferred.isEmpty { text += say(.alsoInferred(nodes: NameList(inferred))) }
    let unknown = others.filter { $0.state == .notEvaluable && !inferred.contains($0.node) }
    guard !unknown.isEmpty else { return text }
    return text + words.semicolon
      + words(WordingAnswer.notLogged(nodes: NameList(unknown.map(\.node))))
  }

  /// The opening sentence for a lag of these nodes.
  private func explain(_ lagging: [Facts.Delivery], by problem: Facts.NodeProblem?) -> RichText? {
    if let problem { return cause(clause(on: problem), problem.certainty(asCauseOf: lagging)) }
    let nodes = lagging.map(\.node)
    let reason = incident.findings.borrowed.first { finding in
      guard finding.isReason else { return false }
      return nodes.contains { finding.nodes.affected.contains($0) || finding.nodes.to == $0 }
    }
    return reason.map { cause(words.clause($0.title), .ofInferredCause) } ?? unknownCause
  }

  /// Clears the usual suspect, if heartbeats followed or the instance came back, and the analysis has ruled it out.
  private func heartbeats(after operation: Facts.Operation) -> RichText? {
    let ruledOut = operation.differential.filter { $0.verdict == .ruledOut }.map(\.cause)
    guard ruledOut.contains(.heartbeatAfterOffline), operation.isOffline, !operation.isRejected
    else { return nil }
    let isSuspected = facts.findings.borrowed.contains { finding in
      guard finding.subject.isSame(as: operation.subject) else { return false }
      return finding.matches(.heartbeatAfterOffline) || finding.measured[.backAfterMs] != nil
    }
    return isSuspected ? say(.notHeartbeats) : nil
  }

  /// Describes an operation that failed, had no effect or was undone.
  func failedOperation(_ operation: Facts.Operation) -> Draft? {
    guard let main = incident.mainFinding, let request = operationWording.request(of: operation)
    else { return nil }
    let open = incident.unresolvedIssues.first {
      $0.operation == operation.id && $0.kind == .stillShown
    }
    let alike = incident.findings.borrowed.filter { $0.kind == main.kind }
    var draft = Draft(
      title: title(of: main, isStillOnline: open != nil),
      covers: alike.map(\.id) + ids(about: operation))
    let asked = dated(request, at: operation.began)
    let result = operationWording.result(of: operation)
    let inTwo = [wording.asSentence(asked), result.capitalized].joined(separator: words.gap)
    let story = wording.firstShort([[asked, result].joined(separator: words.semicolon), inTwo])
    if let reason = reason(for: main) {
      draft.add(.cause, cause(say(reason), main.verdict))
      draft.add(.harm, story)
      draft.add(.harm, outcome(of: main))
    } else if main.matches(.operationFailed, .done) {
      // The error is an effect of whatever made the request slow.
      draft.add(.cause, unknownCause)
      draft.add(.harm, dated(wording.localized(main.title), at: operation.began))
      draft.statements += statementBuilder.sentences(.detail, of: main)
    } else if main.matches(.operationFailed), operation.isRejected {
      // Its title has the request and the error.
      draft.add(.cause, cause(main) { dated($0, at: operation.began) })
      draft.statements += statementBuilder.sentences(.detail, of: main)
    } else {
      draft.add(.cause, cause(main))
      draft.add(.harm, story)
      draft.statements += statementBuilder.sentences(.detail, of: main)
    }
    if !main.matches(.offlineInherited), !main.matches(.offlineForgotten, .v1) {
      draft.add(.detail, heartbeats(after: operation))
    }
    if let open {
      if !open.nodes.isEmpty { draft.add(.state, say(.stillOnline(nodes: NameList(open.nodes)))) }
    } else if let end = end(of: main, after: operation) {
      draft.add(.state, say(.stayedUntil(time: end)))
    }
    draft.add(.state, sameFor(alike.map(\.subject), besides: main.subject))
    return draft
  }

  /// The result of an operation as a title, which is no more certain than the summary.
  private func title(of finding: Facts.Finding, isStillOnline: Bool) -> RichText {
    let what = name(finding.subject)
    if finding.matches(.offlineForgotten), isStillOnline || finding.verdict > .possible {
      return say(.backTitle(what: what))
    }
    if finding.matches(.heartbeatAfterOffline, .main), finding.verdict == .likely {
      return say(.removedBackTitle(what: what))
    }
    if finding.matches(.offlineInherited, .main) { return say(.keptOfflineTitle(what: what)) }
    return wording.localized(finding.title)
  }

  /// When an instance that came back left the lists again.
  private func end(of finding: Facts.Finding, after operation: Facts.Operation) -> RichText? {
    let listings = wording.wrongListings(after: operation)
    if listings.allSatisfy(\.isOver), let end = time(listings.end) { return end }
    guard finding.healed == true, finding.measured[.backAfterMs] != nil else { return nil }
    return time(finding.interval.to)
  }

  /// Why an operation was undone or had no effect; nil if the finding's own text says it best.
  private func reason(for finding: Facts.Finding) -> WordingSummary? {
    let what = name(finding.subject)
    return switch (finding.knownRule, RuleVariant(rawValue: finding.variant)) {
    case (.heartbeatAfterOffline, .main), (.heartbeatAfterOffline, .unseen):
      .byHeartbeat(what: what)
    case (.offlineForgotten, .record): .byLongAbsence(what: what)
    case (.offlineForgotten, .v1): .byForgetting(what: what)
    case (.reregisteredAfterOffline, .main): .byRegistration(what: what)
    case (.undoneByPeer, .main): .byOldCopy
    case (.undoneByPeer, .raft): .byMissingState(what: what)
    case (.offlineLostInBurst, _): .byParallelChange
    case (.deleteHadNoEffect, _): .byGrpcClient
    case (.offlineInherited, .main): .byKeptState
    default: nil
    }
  }

  private func outcome(of finding: Facts.Finding) -> RichText {
    switch (finding.knownRule, finding.measured[.backAfterMs]) {
    case (.deleteHadNoEffect, _): say(.notRemoved)
    case (.offlineInherited, _): dated(say(.registeredOffline), at: finding.interval.from)
    case (_, let delayMs?): say(.backAfter(time: duration(delayMs)))
    case (_, nil): say(.back)
    }
  }
}

extension [Facts.Delivery] {
  fileprivate var haveArrived: Bool { allSatisfy { $0.end == .arrived } }
}

extension [ListedTime] {
  fileprivate var longest: ListedTime? { self.max { $0.milliseconds < $1.milliseconds } }

  fileprivate var end: Int64? { compactMap(\.periods.last?.to).max() }
}
