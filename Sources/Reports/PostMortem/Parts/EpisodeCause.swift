internal import Analysis

/// Explains an episode: its trigger, why it lasted, and the usual suspects that the logs rule out.
struct EpisodeCause {
  private let episode: Episode
  private let sections: ReportSections
  private var words: Localizer { sections.words }

  private struct Statement {
    var label: WordingRootCause
    var certainty: Report.Verdict
    var text: RichText
    var evidence: [String]
  }

  /// The number of sentences quoted from a finding; later ones are details.
  private static let maxSentences = 3

  init(_ episode: Episode, _ sections: ReportSections) {
    self.episode = episode
    self.sections = sections
  }

  /// A list of at most four items, without the sentences of the summary and of earlier episodes.
  var blocks: [DocumentBlock] {
    var stated = StatedSentences()
    for earlier in sections.episodes(before: episode) {
      stated.record(EpisodeSummary(earlier, sections).text)
      for statement in Self(earlier, sections).statements { stated.record(statement.text) }
    }
    stated.record(EpisodeSummary(episode, sections).text)
    let items = statements.compactMap { statement -> RichText? in
      var text = stated.removingRepeats(from: statement.text, gap: words.gap)
      if text.isEmpty {
        guard statement.label == .trigger else { return nil }
        text = sections.sentence(words(WordingRootCause.asAbove), during: episode)
      }
      let label = words(statement.label, ["certainty": words(statement.certainty)])
      return ([label + words.gap + text] + statement.evidence.prefix(2).map(sections.link))
        .joined(separator: " ")
    }
    return items.isEmpty ? [] : [.list(items)]
  }

  private var statements: [Statement] {
    let calls = episode.callFindings.first.map { statement(.callsFailed, $0) }
    let reasons = [lag(), reappearance(), calls].compactMap(\.self).suffix(2)
    var all = [trigger(isExplained: !reasons.isEmpty)].compactMap(\.self) + reasons
    if !all.isEmpty { all[0].label = .trigger }
    return all + [ruledOut()].compactMap(\.self)
  }

  // MARK: trigger

  /// The first cause; nil if the other statements already begin with it.
  private func trigger(isExplained: Bool) -> Statement? {
    let lagCause = episode.operations.first?.effects.compactMap(\.lag?.cause).first
    if let problem = episode.nodeProblems.first(where: { $0.id == lagCause })
      ?? episode.nodeProblems.first
    {
      return trigger(problem)
    }
    if let host = episode.host {
      return Statement(
        label: .trigger, certainty: .likely,
        text: words(WordingRootCause.hostLeft, ["host": "\(host)"]),
        evidence: episode.findings.first?.evidence ?? episode.operations.first?.evidence ?? [])
    }
    if let reason = episode.findings.first(where: { $0.isReason && $0.severity >= .warning }),
      episode.kind != .loggedError
    {
      return statement(.trigger, reason)
    }
    guard !isExplained || episode.kind == .loggedError else { return nil }
    let finding = episode.findings.first { $0.severity > .info }
    return (finding ?? episode.unresolvedIssues.first?.asFinding).map { statement(.trigger, $0) }
  }

  private func trigger(_ problem: Report.NodeProblem) -> Statement {
    if let reason = episode.findings.first(where: problem.isExplained) {
      var statement = statement(.trigger, reason)
      statement.text =
        sections.asSentence(sections.localized(reason.title)) + words.gap + statement.text
      return statement
    }
    var sentences = [sections.localized(problem.text)]
    if problem.kind == "cut-off" { sentences.append(words(WordingRootCause.whyUnknown)) }
    sentences += SyncDelay(sections).slowedLinks(in: episode).prefix(1)
    return Statement(
      label: .trigger, certainty: problem.verdict, text: sentences.joined(separator: words.gap),
      evidence: problem.evidence)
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
    guard let operation = episode.operations.first else { return nil }
    let lagging = operation.effects.filter { $0.lag?.isCertain == true }
    guard !lagging.isEmpty else { return nil }
    if let outage = raftOutage(of: lagging.map(\.node), after: operation),
      let from = outage.interval.from, let to = outage.interval.to
    {
      let places = [
        "nodes": sections.enumeration(outage.nodes.affected),
        "duration": RichText(own: Wording.roundedDuration(to - from)),
      ]
      return Statement(
        label: .lasted, certainty: .likely, text: words(WordingRootCause.stateNeedsLeader, places),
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
    guard let operation = episode.operations.first,
      let finding = episode.reappearance(of: operation.guess.subject)
    else { return nil }
    var statement = statement(.returned, finding)
    let places = [
      "nodes": sections.enumeration(finding.nodes.affected),
      "instance": sections.instanceName(finding.subject),
    ]
    switch Rule(rawValue: finding.rule) {
    case .undoneByPeer:
      let isLate = raftOutage(of: finding.nodes.affected, after: operation) != nil
      statement.text = words(isLate ? WordingRootCause.stateCameLater : .oldCopy, places)
    case .heartbeatAfterOffline where operation.guess.kind != "offline":
      statement.text = words(WordingRootCause.heartbeat, places)
    default: break
    }
    // The finding cites the request first; its entry in the differential cites the return.
    if let cause = operation.differential.first(where: { $0.cause == finding.rule }),
      !cause.evidence.isEmpty
    {
      statement.evidence = cause.evidence
    }
    return statement
  }

  /// The finding that one of these nodes could not get the state that an offline had set.
  private func raftOutage(of nodes: [String], after operation: Report.Operation) -> Report.Finding?
  {
    guard ["offline", "write"].contains(operation.guess.kind) else { return nil }
    return episode.faults(.raftGroupStuck).first {
      $0.variant == "metadata" && $0.nodes.affected.contains(where: nodes.contains)
        && $0.interval.to ?? .max >= operation.began ?? .min
    }
  }

  // MARK: ruled out

  private func ruledOut() -> Statement? {
    guard let operation = episode.operations.first, operation.isAsked, operation.kind != "online",
      episode.kind == .operation || operation.hasLag
    else { return nil }
    var places = ["instance": sections.instanceName(operation.subject)]
    var suspects: [WordingRootCause] = []
    var evidence = operation.evidence.prefix(1)
    if let cause = cause(.heartbeatAfterOffline, of: operation), cause.verdict == .ruledOut {
      let harmless = sections.report.findings.first {
        $0.rule == cause.cause && $0.severity == .info
          && $0.evidence.contains(where: operation.evidence.contains)
      }
      places["count"] = harmless?.measured["beats"].map { "\($0)" }
      places["reason"] = sections.localized(cause.because)
      evidence += harmless?.evidence.filter { !operation.evidence.contains($0) } ?? []
      let afterOffline: WordingRootCause =
        places["count"] == nil ? .heartbeatsAfterOffline : .countedHeartbeats
      suspects.append(operation.kind == "offline" ? afterOffline : .heartbeats)
    }
    if cause(.sync, of: operation)?.verdict == .ruledOut, !operation.hasLag,
      operation.effects.count(where: { $0.state == "applied" }) > 1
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
    operation.differential.first { $0.cause == name.rawValue }
  }
}
