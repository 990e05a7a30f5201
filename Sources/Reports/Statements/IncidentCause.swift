import Analysis
import Detectors

/// Explains an incident: its trigger, why it lasted, and the usual suspects that the logs rule out.
struct IncidentCause {
  private let incident: Incident
  private let sections: ReportSections
  private var words: Localizer { sections.words }

  private struct Statement {
    var label: WordingRootCause
    var certainty: Report.Verdict
    var text: RichText
    var evidence: [String]
    /// Names a trigger in a few words, for use if the summary has its first sentence.
    var name: RichText?
  }

  /// The number of sentences quoted from a finding; later ones are details.
  private static let maxSentences = 3

  init(_ incident: Incident, _ sections: ReportSections) {
    self.incident = incident
    self.sections = sections
  }

  /// A list of at most four items, without the sentences of the summary and of earlier incidents.
  var blocks: [DocumentBlock] {
    var stated = StatedSentences()
    for earlier in sections.incidents(before: incident) {
      stated.record(IncidentSummary(earlier, sections).text)
      for statement in Self(earlier, sections).statements { stated.record(statement.text) }
    }
    stated.record(IncidentSummary(incident, sections).text)
    let items = statements.compactMap { statement -> RichText? in
      let opening = StatedSentences.split(statement.text.plainText).first ?? ""
      let isKnownTrigger = statement.label == .trigger && stated.contains(opening)
      var text = stated.removingRepeats(from: statement.text, gap: words.gap)
      // Without its first sentence, the rest of a trigger would read as the cause itself.
      if isKnownTrigger {
        guard let start = statement.name ?? basis(of: statement) else { return nil }
        text = [start, text].joined(separator: words.gap)
      }
      guard !text.isEmpty else { return nil }
      let label = words(
        isKnownTrigger && statement.name == nil ? WordingRootCause.evidence : statement.label,
        ["certainty": words(statement.certainty)])
      return ([label + words.gap + text] + statement.evidence.distinct.prefix(2).map(sections.link))
        .joined(separator: " ")
    }
    return items.isEmpty ? [] : [.list(items)]
  }

  /// A sentence with the locations of the statement's first lines; nil if it cites none.
  private func basis(of statement: Statement) -> RichText? {
    let lines = sections.records(statement.evidence.distinct.prefix(2)).map {
      RichText.code($0.location)
    }
    guard !lines.isEmpty else { return nil }
    return words(WordingRootCause.restsOn, ["lines": lines.joined(separator: words.listComma)])
  }

  private var statements: [Statement] {
    let reasons = [lag(), reappearance(), failedCalls()].compactMap(\.self).suffix(2)
    var all = [trigger(isExplained: !reasons.isEmpty)].compactMap(\.self) + reasons
    if !all.isEmpty { all[0].label = .trigger }
    return all + [ruledOut()].compactMap(\.self)
  }

  // MARK: trigger

  /// The first cause; nil if the other statements already begin with it.
  private func trigger(isExplained: Bool) -> Statement? {
    let lagCause = incident.operations.first?.effects.compactMap(\.lag?.cause).first
    if let problem = sections.fullReport.nodeProblems.first(where: { $0.id == lagCause })
      ?? incident.mainProblem
    {
      return trigger(problem)
    }
    if let departure = incident.departure {
      return Statement(
        label: .trigger, certainty: .likely,
        text: words(WordingRootCause.hostLeft, ["host": "\(departure.host)"]),
        evidence: departure.instances.compactMap(\.evidence.first))
    }
    if let reason = incident.findings.first(where: { $0.isReason && $0.severity >= .warning }),
      incident.kind != .loggedError
    {
      return statement(.trigger, reason)
    }
    if let calls = incident.mainCalls?.calls, calls.has(.noInstance),
      let emptied = incident.emptyServices.first(where: { $0.subject.service == calls.service })
    {
      return statement(.trigger, emptied)
    }
    guard !isExplained || incident.kind == .loggedError else { return nil }
    let finding = incident.mainFinding ?? incident.findings.first { $0.severity > .info }
    return (finding ?? incident.unresolvedIssues.first?.asFinding).map { statement(.trigger, $0) }
  }

  private func trigger(_ problem: Report.NodeProblem) -> Statement {
    if let reason = incident.findings.first(where: problem.isExplained) {
      var statement = statement(.trigger, reason)
      statement.text =
        sections.asSentence(sections.localized(reason.title)) + words.gap + statement.text
      return statement
    }
    // The text of one restart would hide the others.
    let alike = problem.isRestart ? incident.nodeProblems.filter(\.isRestart) : [problem]
    let places = ["nodes": sections.enumeration(alike.flatMap(\.nodes))]
    let name = Self.name(of: problem).map {
      sections.sentence(
        words($0, places), during: Report.Interval(around: alike.map(\.interval)),
        isOver: problem.isOver)
    }
    var sentences = [(alike.count > 1 ? name : nil) ?? sections.localized(problem.text)]
    switch problem.kind {
    case .cutOff: sentences.append(words(WordingRootCause.networkUnknown, places))
    case .down
    where !incident.findings.contains(where: { $0.isLoggedError && $0.severity == .critical }):
      sentences.append(words(WordingRootCause.stopUnknown, places))
    case .paused, .slow: sentences.append(words(WordingRootCause.stallUnknown, places))
    default: break
    }
    sentences += SyncDelay(sections).slowedLinks(in: incident).prefix(1)
    return Statement(
      label: .trigger, certainty: problem.verdict, text: sentences.joined(separator: words.gap),
      evidence: problem.evidence, name: name)
  }

  private static func name(of problem: Report.NodeProblem) -> WordingRootCause? {
    switch problem.kind {
    case .down: problem.isRestart ? .restart : .outage
    case .paused: .pause
    case .slow: .slowdown
    case .cutOff, .link: .lostContact
    case .portClosed: .blockedPort
    case .logHole, .misconfigured, nil: nil
    }
  }

  private func statement(_ label: WordingRootCause, _ finding: Report.Finding) -> Statement {
    var text = words.language.pick(finding.text == Report.Text() ? finding.title : finding.text)
    if finding.isLoggedError { text = LoggedError.explanation(in: text) }
    let limit = finding.isLoggedError || finding.calls != nil ? .max : Self.maxSentences
    let sentences = StatedSentences.split(text).prefix(limit).map { RichText($0) }
    // The logs prove an error, but its text gives only the usual cause.
    return Statement(
      label: label,
      certainty: finding.isLoggedError ? min(finding.verdict, .likely) : finding.verdict,
      text: sections.asSentence(sentences.joined(separator: words.gap)), evidence: finding.evidence)
  }

  // MARK: mechanisms

  /// Why nodes kept listing the main instance.
  private func lag() -> Statement? {
    guard let operation = incident.operations.first else { return nil }
    let lagging = operation.effects.filter { $0.lag?.isCertain == true }
    guard !lagging.isEmpty else { return nil }
    if let outage = raftOutage(of: lagging.map(\.node), after: operation),
      let from = outage.interval.from, let to = outage.interval.to
    {
      let places = [
        "nodes": sections.enumeration(outage.nodes.affected),
        "duration": RichText(own: Wording.roundedDuration(to - from)),
      ]
      let isReceiver = outage.nodes.affected.contains { $0 == operation.requestedAt?.node }
      return Statement(
        label: .lasted, certainty: .likely,
        text: words(isReceiver ? WordingRootCause.receiverNeedsLeader : .stateNeedsLeader, places),
        evidence: outage.evidence)
    }
    let sync = cause(.sync, of: operation).flatMap { $0.verdict >= .possible ? $0 : nil }
    let places = [
      "nodes": sections.enumeration(lagging.map(\.node)),
      "instance": sections.instanceName(operation.subject),
    ]
    let evidence = [sync?.evidence ?? [], lagging.flatMap(\.evidence), operation.evidence]
    return Statement(
      label: .lasted, certainty: sync?.verdict ?? .likely,
      text: words(WordingRootCause.ownCopy, places), evidence: evidence.first { !$0.isEmpty } ?? [])
  }

  /// Why the main instance was listed again.
  private func reappearance() -> Statement? {
    guard let operation = incident.operations.first,
      let finding = incident.reappearance(of: operation.guess.subject)
    else { return nil }
    var statement = statement(.returned, finding)
    let places = [
      "nodes": sections.enumeration(finding.nodes.affected),
      "instance": sections.instanceName(finding.subject),
    ]
    switch finding.knownRule {
    case .undoneByPeer:
      let isLate = raftOutage(of: finding.nodes.affected, after: operation) != nil
      statement.text = words(isLate ? WordingRootCause.stateCameLater : .oldCopy, places)
    case .heartbeatAfterOffline where operation.guess.kind != .offline:
      statement.text = words(WordingRootCause.heartbeat, places)
    default: break
    }
    // The finding cites the request first; its entry in the differential cites the return.
    if let cause = operation.differential.first(where: { $0.cause.rawValue == finding.rule }),
      !cause.evidence.isEmpty
    {
      statement.evidence = cause.evidence
    }
    return statement
  }

  /// Why consumers called an instance that could not answer.
  private func failedCalls() -> Statement? {
    guard let finding = incident.mainCalls, let calls = finding.calls else { return nil }
    var statement = statement(.callsFailed, finding)
    // The summary of such an incident has the figures, but not how Nacos and its clients work.
    guard incident.kind == .failedCalls else { return statement }
    let places: [String: RichText] = [
      "consumer": "\(calls.consumer)", "service": sections.targets(of: [calls]),
    ]
    let mechanisms = calls.causes.map {
      words(Self.mechanism(of: $0), places)
    }
    statement.text = (mechanisms + [statement.text]).joined(separator: words.gap)
    return statement
  }

  private static func mechanism(of cause: FailedCalls.Cause) -> WordingRootCause {
    switch cause {
    case .notNoticed: .notNoticed
    case .nodeBehind: .nodeLagged
    case .consumerDisconnected: .consumerDisconnected
    case .balancerCache: .balancerCache
    case .stillRegistered: .stillRegistered
    case .noInstance: .noInstance
    }
  }

  /// The finding that one of these nodes could not get the state that an offline had set.
  private func raftOutage(of nodes: [String], after operation: Report.Operation) -> Report.Finding?
  {
    guard [.offline, .write].contains(operation.guess.kind) else { return nil }
    return incident.faults(.raftGroupStuck).first {
      $0.matches(.raftGroupStuck, .metadata) && $0.nodes.affected.contains(where: nodes.contains)
        && $0.interval.to ?? .max >= operation.began ?? .min
    }
  }

  // MARK: ruled out

  private func ruledOut() -> Statement? {
    guard let operation = incident.operations.first, operation.isAsked, operation.kind != .online,
      operation.differential.contains(where: { $0.verdict >= .possible }),
      incident.kind == .operation || operation.hasLag
    else { return nil }
    var places = ["instance": sections.instanceName(operation.subject)]
    var suspects: [WordingRootCause] = []
    var evidence = operation.evidence.prefix(1)
    // Once the offline state is lost, a heartbeat can be what registers the instance again.
    let isStateLost =
      incident.reappearance(of: operation.subject)?.matches(.offlineForgotten) == true
    if let cause = cause(.heartbeatAfterOffline, of: operation), cause.verdict == .ruledOut,
      !isStateLost
    {
      let harmless = sections.report.findings.first {
        $0.matches(.heartbeatAfterOffline) && $0.severity == .info
          && $0.evidence.contains(where: operation.evidence.contains)
      }
      places["count"] = harmless?.measured["beats"].map { "\($0)" }
      places["reason"] = sections.localized(cause.because)
      evidence += harmless?.evidence.filter { !operation.evidence.contains($0) } ?? []
      let afterOffline: WordingRootCause =
        places["count"] == nil ? .heartbeatsAfterOffline : .countedHeartbeats
      suspects.append(operation.kind == .offline ? afterOffline : .heartbeats)
    }
    if cause(.sync, of: operation)?.verdict == .ruledOut, !operation.hasLag,
      operation.effects.count(where: { $0.state == .applied }) > 1
    {
      suspects.append(.sync)
    }
    if cause(.operationFailed, of: operation)?.verdict == .ruledOut,
      let node = operation.requestedAt?.node
    {
      places["node"] = "\(node)"
      suspects.append(.failedRequest)
    }
    guard !suspects.isEmpty else { return nil }
    return Statement(
      label: .ruledOut, certainty: .ruledOut,
      text: suspects.map { words($0, places) }.joined(separator: words.semicolon) + words.stop,
      evidence: Array(evidence))
  }

  private func cause(_ name: CandidateCause.Name, of operation: Report.Operation) -> Report.Cause? {
    operation.differential.first { $0.cause == name }
  }
}
