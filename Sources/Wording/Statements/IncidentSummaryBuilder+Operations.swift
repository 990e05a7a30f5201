import Primitives

// Summaries of an offline or removal that was late, failed or was undone.
extension IncidentSummaryBuilder {
  /// Says where the main operation took effect, and why not elsewhere; nil unless a node missed it.
  func laggedOperation() -> Draft? {
    guard let operation = incident.operations.first,
      let request = OperationWording(wording).request(of: operation)
    else { return nil }
    let certain = operation.effects.filter { $0.lag?.isCertain == true }
    let lagging = certain.isEmpty ? operation.effects.filter { $0.lag != nil } : certain
    guard !lagging.isEmpty else { return nil }
    // A cause that is acknowledged in `--known` belongs to no incident.
    let problems =
      incident.nodeProblems.isEmpty ? wording.allFacts.nodeProblems : incident.nodeProblems
    let cause = problems.first { one in lagging.contains { $0.lag?.cause == one.id } }
    // A node problem that does not explain the lag is the larger event.
    guard cause != nil || incident.nodeProblems.isEmpty else { return nil }
    let listings = wording.wrongListings(after: operation).filter { listing in
      lagging.contains { $0.node == listing.node } || listing.rows[0].mechanism == .oldConnection
    }
    // A node that applied the change late without listing the instance, as after a pause, is the least of the harm.
    let wasPaused = listings.isEmpty && !certain.isEmpty
    if wasPaused,
      !incident.hurtInstances.isEmpty || certain.contains(where: { $0.state != .applied })
    {
      return nil
    }
    let isOver =
      (listings.isEmpty
        ? lagging.allSatisfy { $0.lag?.isOver == true } : listings.allSatisfy(\.isOver))
      && !incident.unresolvedIssues.contains { $0.operation == operation.id && $0.isCertain }
    let subject = name(operation.subject)
    var nodes = NameList(listings.isEmpty ? lagging.map(\.node) : listings.map(\.node))
    let what = operation.subject.ip == nil ? say(.instanceOf(what: subject)) : subject
    let done: WordingSummary =
      operation.isOffline
      ? .wasTakenOffline : operation.kind == .deregister ? .deregistered : .wasRemoved

    let outcome = certain.isEmpty ? nil : outcome(of: operation, certain, listings, isOver: isOver)
    let lag: WordingSummary =
      if let time = outcome?.duration {
        wasPaused ? .gotItLate(nodes: nodes, time: time) : .missedFor(nodes: nodes, time: time)
      } else {
        certain.isEmpty ? .mayHaveMissed(nodes: nodes) : .missed(nodes: nodes)
      }
    let missed = say(.but(other: lag, what: dated(request, operation.began)))
    let isRaftPort =
      cause?.kind == .portClosed && operation.isOffline
      && incident.findings.borrowed.contains { $0.isRaftOutage }
    let statements = [
      Statement(.harm, explain(missed, on: lagging, by: cause)),
      isRaftPort ? Statement(.cause, say(.raftPort)) : slowedLink, heartbeats(after: operation),
      Statement(.state, appliedInTime(operation)), Statement(.state, outcome?.end ?? RichText()),
      otherInstance(than: operation),
    ]
    if !certain.isEmpty, !isOver, case let holders = stillListing(operation), !holders.isEmpty {
      nodes = NameList(holders)
    }
    let title: WordingSummary =
      switch (certain.isEmpty, isOver, wasPaused) {
      case (true, _, _): .mayShow(done: done, nodes: nodes, what: what)
      case (_, false, _): .stillShows(done: done, nodes: nodes, what: what)
      case (_, _, true): .learnedLate(done: done, nodes: nodes, what: what)
      default: .keptShowing(done: done, nodes: nodes, what: what)
      }
    return Draft(
      title: say(title), statements: statements,
      evidence: Array(operation.evidence.prefix(1)) + (cause?.evidence.prefix(1) ?? [])
        + lagging.flatMap(\.evidence),
      covers: [cause?.id, incident.mainProblem?.id].compactMap(\.self) + ids(about: operation))
  }

  /// The nodes that list the instance of an operation when the logs end.
  private func stillListing(_ operation: Facts.Operation) -> [InputText] {
    incident.unresolvedIssues.first { $0.operation == operation.id && $0.isCertain }?.nodes
      ?? wording.wrongListings(after: operation).filter { !$0.isOver }.map(\.node)
  }

  /// The ids of the operation and of the findings on its instance.
  private func ids(about operation: Facts.Operation) -> [String] {
    let main = operation.subject
    return [operation.id]
      + ids {
        $0.calls == nil && !$0.isStillEmpty && $0.subject.ip == main.ip
          && $0.subject.service == main.service && [nil, main.port].contains($0.subject.port)
      }
  }

  /// The second instance of the story: the one that the next step is about, or else any that was listed wrongly.
  private func otherInstance(than operation: Facts.Operation) -> Statement {
    let open = otherOpenInstance(than: operation)
    let others = incident.harm.instances.filter {
      !$0.contains { $0.operations.contains(operation.id) }
    }
    guard open.text.isEmpty, others.count == 1, others[0].allSatisfy(\.isOver) else { return open }
    return Statement(
      .state, harmWording.totals(of: Harm(others[0])).joined(separator: words.gap),
      topic: others[0][0].finding.map { .item($0) })
  }

  /// Introduces the instance that the next step is about, unless it is that of the operation.
  private func otherOpenInstance(than operation: Facts.Operation) -> Statement {
    guard incident.mainProblem?.isOver != false, case .open(let issue)? = urgentTask?.source,
      !issue.subject.isSame(as: operation.subject)
    else { return Statement(.state, RichText()) }
    if issue.isCertain, issue.reason == .failed {
      return Statement(.state, say(.otherFailed(what: name(issue.subject))))
    }
    var statement = Statement(.state, wording.localized(issue.text))
    statement.quotesTask = true
    return statement
  }

  private func appliedInTime(_ operation: Facts.Operation) -> RichText {
    let others = operation.effects.filter { $0.lag == nil }
    let applied = others.filter { $0.state == .applied }
    guard !applied.isEmpty else { return RichText() }
    let delays = applied.compactMap(\.delayMs?.high)
    let nodes = NameList(applied.map(\.node))
    let seconds = max(1, ((delays.max() ?? 0) + 999) / 1_000)
    var text = say(
      delays.count == applied.count
        ? .appliedWithin(nodes: nodes, seconds: seconds) : .applied(nodes: nodes))
    let inferred = wording.facts.inferredNodes(of: operation)
    if !inferred.isEmpty { text += say(.alsoInferred(nodes: NameList(inferred))) }
    let unknown = others.filter { $0.state == .notEvaluable && !inferred.contains($0.node) }
    guard !unknown.isEmpty else { return text }
    return text + words.semicolon
      + words(WordingAnswer.notLogged(nodes: NameList(unknown.map(\.node))))
  }

  private func explain(
    _ missed: RichText, on lagging: [Facts.NodeEffect], by problem: Facts.NodeProblem?
  )
    -> RichText
  {
    if let problem {
      return wording.because(missed, cause(problem), problem.certainty(asCauseOf: lagging))
    }
    let nodes = lagging.map(\.node)
    let reason = incident.findings.borrowed.first { one in
      one.isReason && nodes.contains { one.nodes.affected.contains($0) || one.nodes.to == $0 }
    }
    if let reason { return wording.because(missed, clause(reason.title), .ofInferredCause) }
    // A filter may have removed the reason.
    return facts.filters.isEmpty ? say(.noCause(what: missed)) : missed
  }

  /// For how long the lagging nodes listed the instance, if that has ended, and a sentence on the end.
  private func outcome(
    of operation: Facts.Operation, _ lagging: [Facts.NodeEffect], _ listings: [ListedTime],
    isOver: Bool
  ) -> (duration: RichText?, end: RichText) {
    let lag = lagging.compactMap(\.lag?.milliseconds).max() ?? 0
    let longest = listings.max { $0.milliseconds < $1.milliseconds }
    let nodes = NameList(lagging.map(\.node))
    guard isOver else {
      let isLagging = lagging.contains { $0.lag?.isOver == false }
      let holders = listings.filter { !$0.isOver && $0.periods.count == 1 }.map(\.node)
      let neverLeft = lagging.filter { $0.state != .applied && holders.contains($0.node) }
      if !isLagging, !neverLeft.isEmpty {
        return (nil, say(.stillOnline(nodes: NameList(neverLeft.map(\.node)))))
      }
      guard isLagging else { return (nil, say(isLive ? .listedAgainNow : .listedAgain)) }
      let open = listings.filter { !$0.isOver }
      guard !open.isEmpty else { return (nil, RichText()) }
      let (time, nodes) = (wording.duration(of: open), NameList(open.map(\.node)))
      let listed: WordingSummary =
        isLive ? .listedSoFar(nodes: nodes, time: time) : .stillListed(nodes: nodes, time: time)
      return (nil, say(listed))
    }
    // A listing that continues into a shutdown has no end in the chart.
    let ended = longest?.isOver == true ? longest : nil
    var length = duration(ended?.milliseconds ?? lag)
    let end = listings.compactMap(\.periods.last?.to).max() ?? operation.began.map { $0 + lag }
    let until = time(end) ?? "–"
    let next = wording.facts.instanceHistories(of: incident).first?.nodes.first {
      $0.node == ended?.node
    }?.periods.first { $0.from == end }
    // A listing that ends in an unknown state, such as a pause, does not show when the node caught up.
    if ended?.rows.last?.isCutShort == true { return (say(.atLeast(time: length)), RichText()) }
    if ended?.periods.count ?? 0 > 1 {
      length = say(.onAndOff(time: length))
    } else if !listings.isEmpty {
      length = wording.lasting(ended == nil ? [lag] : listings.map(\.milliseconds))
    }
    let wording: WordingSummary =
      operation.isOffline && next?.state == .gone
      ? .listedUntilGone(end: until)
      : lagging.allSatisfy { $0.state == .applied }
        ? .caughtUp(end: until, nodes: nodes) : .listedUntil(end: until)
    // Its end is not that of the incident.
    if let end, let last = incident.harm.interval.to,
      last - end > Facts.Timeline.usualDelayMs, incident.wrongListings.allSatisfy(\.isOver),
      let time = time(last)
    {
      return (length, words(WordingHarm.lastEnded(time: time)))
    }
    return (length, withDelayAfterFault(say(wording), end: end))
  }

  /// Clears the usual suspect, if heartbeats followed or the instance came back, and the analysis has ruled it out.
  private func heartbeats(after operation: Facts.Operation) -> Statement {
    let isRuledOut = operation.differential.contains {
      $0.cause == .heartbeatAfterOffline && $0.verdict == .ruledOut
    }
    let applies = isRuledOut && operation.isOffline && operation.status ?? 200 < 400
    let isSuspected =
      applies
      && wording.facts.findings.borrowed.contains {
        ($0.matches(.heartbeatAfterOffline) || $0.measured[.backAfterMs] != nil)
          && $0.subject.isSame(as: operation.subject)
      }
    return Statement(.cause, isSuspected ? say(.notHeartbeats) : RichText())
  }

  /// Describes an operation that failed, had no effect or was undone.
  func failedOperation(_ operation: Facts.Operation) -> Draft? {
    guard let main = incident.mainFinding,
      let request = OperationWording(wording).request(of: operation)
    else {
      return nil
    }
    let open = incident.unresolvedIssues.first {
      $0.operation == operation.id && $0.kind == .stillShown
    }
    let mayBeHeartbeat = !main.matches(.offlineInherited) && !main.matches(.offlineForgotten, .v1)
    let result = [
      dated(request, operation.began), OperationWording(wording).result(of: operation),
    ]
    let state = open.map {
      $0.nodes.isEmpty ? RichText() : say(.stillOnline(nodes: NameList($0.nodes)))
    }
    let alike = incident.findings.borrowed.filter { $0.kind == main.kind }
    var statements = [Statement(.harm, result.joined(separator: words.semicolon))]
    statements +=
      explanation(of: main).map { [Statement(.harm, $0)] }
      ?? statementBuilder.sentences(.cause, of: main)
    if mayBeHeartbeat { statements.append(heartbeats(after: operation)) }
    statements += [
      Statement(.state, state ?? leftAgain(main, after: operation)),
      sameFor(alike.map(\.subject), besides: main.subject),
    ]
    return Draft(
      title: title(of: main, isStillOnline: open != nil), statements: statements,
      evidence: Array(operation.evidence.prefix(1)) + main.evidence,
      covers: alike.map(\.id) + ids(about: operation))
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

  private func leftAgain(_ finding: Facts.Finding, after operation: Facts.Operation) -> RichText {
    let listings = wording.wrongListings(after: operation)
    if listings.allSatisfy(\.isOver), let end = time(listings.compactMap(\.periods.last?.to).max())
    {
      return say(.stayedUntil(time: end))
    }
    guard finding.healed == true, finding.measured[.backAfterMs] != nil,
      let end = time(finding.interval.to)
    else { return RichText() }
    return say(.stayedUntil(time: end))
  }

  /// The result of an operation with its cause; nil if the finding's own text says it best.
  private func explanation(of finding: Facts.Finding) -> RichText? {
    let back = finding.measured[.backAfterMs].map { say(.backAfter(time: duration($0))) }
    var result = back ?? say(.back)
    let reason: WordingSummary
    switch (finding.knownRule, RuleVariant(rawValue: finding.variant)) {
    case (.heartbeatAfterOffline, .main), (.heartbeatAfterOffline, .unseen): reason = .byHeartbeat
    case (.offlineForgotten, .record): reason = .byLongAbsence
    case (.offlineForgotten, .v1): reason = .byForgetting
    case (.reregisteredAfterOffline, .main): reason = .byRegistration
    case (.undoneByPeer, .main): reason = .byOldCopy
    case (.undoneByPeer, .raft): reason = .byMissingState
    case (.offlineLostInBurst, _): reason = .byParallelChange
    case (.deleteHadNoEffect, _): (result, reason) = (say(.notRemoved), .byGrpcClient)
    case (.offlineInherited, .main):
      (result, reason) = (dated(say(.registeredOffline), finding.interval.from), .byKeptState)
    default: return nil
    }
    return wording.because(result, say(reason), finding.verdict)
  }
}
