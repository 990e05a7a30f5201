package import Primitives

extension Facts.Finding {
  /// The texts, which are made on each call; a stored report has its own.
  package var texts: ProblemTexts {
    guard let all = allTexts else { return ProblemTexts() }
    return isBrief ? ProblemTexts(title: all.title) : all
  }

  private var allTexts: ProblemTexts? {
    switch origin {
    case .rule: wording?.texts
    case .failedCalls(let details):
      calls.map { FailedCallsWording(calls: $0, details: details).texts }
    case .nodeProblem(let problem): problem.texts
    case .issue(let issue): ProblemTexts(title: issue.text, advice: issue.advice)
    case .none, .stored: nil
    }
  }

  package var title: Message { wording?.title ?? texts.title }
  package var text: Message { texts.text }
  package var advice: [Message] { texts.advice }
  package var headline: Message { texts.headline(of: self) }

  /// The part of a logged error's text that explains it without quoting the log.
  var usualCause: Message? { wording?.usualCause }

  /// The values that the title names besides subject and nodes, by field.
  var titleFields: [String: InputText] { wording?.titleFields ?? [:] }

  /// The first advice, without the sentence that names a bug.
  var repair: Message? { bug.flatMap { _ in wording?.ownAdvice.first } ?? advice.first }

  private var wording: FindingWording? {
    guard case .rule(let details) = origin else { return nil }
    return FindingWording(self, details)
  }
}

extension Diagnosis.Task {
  /// A shell command that fixes the problem, or nil if no single request does.
  package var command: InputText? {
    switch source {
    case .open(let issue): issue.command
    case .finding(let finding): finding.request?.command
    case .nodeProblem(let problem): problem.command
    }
  }
}

/// Fills the texts of a rule or pattern with the values of a finding.
private struct FindingWording {
  private let finding: Facts.Finding
  private let details: Facts.Finding.Details
  private let words: RuleWords

  init?(_ finding: Facts.Finding, _ details: Facts.Finding.Details) {
    guard
      let words = details.error?.words
        ?? finding.knownRule?.descriptor.words(finding.variant, for: details.scope)
    else { return nil }
    self.finding = finding
    self.details = details
    self.words = words
  }

  var texts: ProblemTexts { ProblemTexts(title: title, text: fill(words.text), advice: advice) }

  /// Some outputs show nothing but the title, so it has to say if the finding is a guess.
  var title: Message {
    finding.verdict == .possible ? WordingNote.possibly(what: plainTitle).message : plainTitle
  }

  private var plainTitle: Message {
    guard let request = finding.failedRequest,
      let node = message(for: RulePlaceholder.node.rawValue),
      let title = FailedRequestWording.title(
        of: request, on: details.loggedSubject.described, node: node,
        status: Int(finding.measured[.status, default: 200]), variant: finding.variant)
    else { return fill(words.title) }
    return title
  }

  var usualCause: Message? { details.error.map { fill($0.usualCause) } }

  var titleFields: [String: InputText] {
    if let error = details.error { return error.titleFields.mapValues { InputText($0) } }
    guard !finding.restsOnAnswers else { return [:] }
    return plainTitle.names(for: [RulePlaceholder.peer, .detail, .key].map(\.rawValue))
  }

  var ownAdvice: [Message] {
    let steps = words.advice.map {
      AdviceFormatter.safe(fill($0), fields: details.error?.placeholders ?? [:])
    }
    if let risk = details.risk {
      return steps.map { ([$0] + risk.caveats).paragraph }
    }
    let affected = NameList(finding.nodes.affected)
    return switch details.extraCopy {
    case nil: steps
    case .expires: [WordingRegistry.deadCopy.message]
    case .needsRestart:
      steps + [AdviceFormatter.safe(WordingRegistry.restartRemoves(affected: affected))]
    }
  }

  private var advice: [Message] { ownAdvice.naming(finding.bug).adding(finding.request?.caveat) }

  private func fill(_ template: Bilingual) -> Message { Message(template, value: message) }

  private func message(for placeholder: String) -> Message? {
    switch finding.value(of: placeholder, details) {
    case nil: nil
    case .name(let name): name.message
    case .names(let names): NameList(names).message
    case .subject(let subject): subject.described
    case .number(let number): number.message
    case .duration(let milliseconds): RoundedDuration(milliseconds).message
    case .unknown: Message("?")
    case .removal(let kind): WordingRemoval(kind).message
    case .releases([]): WordingNote.unknownReleases.message
    case .releases(let all):
      all.map { WordingNote.runsRelease(nodes: NameList($0.nodes), version: $0.version).message }
        .joined(separator: Bilingual(", ", "，"))
    case .bugs:
      details.risk?.bugs.map { WordingBug.listed(issue: $0.number, what: $0.mechanism).message }
        .joined(separator: Bilingual("; ", "；"))
    }
  }
}

extension Facts.Subject {
  /// The instance or service in a sentence, also if no log line names it.
  var described: Message { label(address: address)?.message ?? WordingNote.unnamedInstance.message }
}

extension WordingRemoval {
  /// The participle for a request that ended a listing, such as "taken offline".
  init(_ kind: Operation.Kind?) { self = kind.flatMap { Self(rawValue: $0.rawValue) } ?? .unknown }
}
