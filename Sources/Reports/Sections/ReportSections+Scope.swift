/// Notes on the report's coverage, for users who read only the short answer.
extension ReportSections {
  /// The service, instance or node that the report is narrowed to.
  var narrowedTo: String? { report.filters.first { $0.option == "--about" }?.value }
  var otherFilters: [Report.Filter] { report.filters.filter { $0.option != "--about" } }

  /// Sentences about unreadable nodes and files and about active filters; empty for a complete report.
  func scope() -> [RichText] {
    var sentences = report.unreadNodes.map { unread in
      let places: [String: RichText] = [
        "node": "\(unread.node)", "reason": localized(unread.reason),
      ]
      return RichText.strong(asSentence(words(WordingScope.unreadNode, places)))
    }
    if !sentences.isEmpty, !report.nodes.isEmpty {
      let others = words(WordingScope.othersOnly, ["nodes": list(report.nodes.map(\.id))])
      sentences[sentences.count - 1] += words.gap + others
    }
    sentences += unread()
    if let narrowedTo { sentences.append(words(WordingVerdict.about, ["what": .code(narrowedTo)])) }
    if !otherFilters.isEmpty {
      let options = otherFilters.map { "\($0.option) \(Escaping.shell($0.value))" }
      let typed = codes(options, separator: words.listComma)
      sentences.append(words(WordingScope.filtered, ["options": typed]))
    }
    if let from = report.older?.from, let to = report.older?.to {
      // The end must be after the last record, even if there is only one.
      let (from, to) = (TimeFormatter.dateAndTime(from), TimeFormatter.dateAndTime(to + 1_000))
      let typed = RichText.code("--since '\(from)' --until '\(to)'")
      sentences.append(words(WordingScope.older, ["options": typed]))
    }
    return sentences
  }

  /// Sentences about the first few incompletely read inputs, other than whole nodes; empty if no log was read.
  private func unread() -> [RichText] {
    let hasOnlyLists = report.hasOnlyResponses || report.hasOnlyAnswers
    guard !report.nodes.isEmpty || hasOnlyLists else { return [] }
    let troubles = report.inputProblems.filter { !$0.isUnreadNode }
    let named = troubles.prefix(ShortAnswerBuilder.maxNames).map { trouble in
      asSentence(
        words(
          hasOnlyLists ? WordingScope.unusable : .unread,
          ["source": .code(trouble.source), "reason": localized(trouble.message)]))
    }
    let more = troubles.count - named.count
    return named + (more > 0 ? [words(WordingScope.moreUnread, ["count": "\(more)"])] : [])
  }

  /// A note that names the skipped logs with the most error lines; empty if none has any.
  func skippedErrors() -> [RichText] {
    let alreadyNamed = Set(report.inputProblems.map(\.source))
    let logs = report.skippedWithErrors.filter { !alreadyNamed.contains($0.file) }
    guard !logs.isEmpty else { return [] }
    let names = logs.sorted { $0.errorLines > $1.errorLines }.map(\.file).distinct
    let files = abbreviatedList(
      names.map { RichText.code($0) }, ShortAnswerBuilder.maxNames, separator: words.listComma)
    let count = logs.reduce(0) { $0 + $1.errorLines }
    return [words(WordingScope.skippedErrors, ["count": "\(count)", "files": files])]
  }

  /// The verdict without findings: it says that nothing went wrong only if the logs can show that.
  func quiet() -> ShortAnswer.Verdict {
    func unknown(_ says: RichText) -> ShortAnswer.Verdict { .init(state: .unknown, headline: says) }
    if report.inputProblems.contains(where: \.isRejection) {
      return unknown(words(WordingScope.rejectedInput))
    }
    if let answers = report.registry, report.hasNoRecords { return verdictOnAnswers(answers) }
    if report.hasOnlyResponses { return verdictOnLists() }
    let logs = report.nodes.flatMap(\.logs)
    let understood = logs.reduce(0) { $0 + $1.matched + $1.known }
    let missed = logs.reduce(0) { $0 + $1.unmatched }
    guard understood + missed > 0 else { return unknown(words(WordingNote.nothingRead)) }
    // Most application lines are expected to match no pattern, and every error is reported anyway.
    guard missed <= understood || report.isApplicationHistory else {
      let counts: [String: RichText] = [
        "records": "\(understood + missed)", "unknown": "\(missed)",
      ]
      return unknown(words(WordingScope.notUnderstood, counts))
    }
    if !otherFilters.isEmpty { return unknown(words(WordingScope.nothingLeft)) }
    if report.hasOnlyRequests { return unknown(words(WordingScope.onlyRequests)) }
    guard report.unreadNodes.isEmpty, report.inputProblems.isEmpty else {
      return unknown(words(WordingScope.nothingInRest))
    }
    guard !report.meanings.isEmpty else {
      // Avoid a full all-clear if the report is narrowed, or a service became empty without a request.
      let well = report.older == nil ? WordingNote.nothingWrong : .nothingWrongLately
      let asked = Set(report.operations.filter(\.isAsked).map(\.subject.serviceOnly))
      let isMissed = report.findings.contains {
        $0.isEmptyService && $0.severity > .info && !asked.contains($0.subject.serviceOnly)
      }
      let isAll = narrowedTo == nil && !isMissed
      guard skippedErrors().isEmpty else {
        return unknown(isAll ? words(WordingScope.nothingInRest) : words(WordingVerdict.incomplete))
      }
      return .init(state: .well, headline: isAll ? words(well) : words(WordingVerdict.noTask))
    }
    let harmless = Set(report.harmless.map(\.pattern))
    let meanings = report.meanings.prefix(4).map { one in
      words(
        harmless.contains(one.pattern) ? WordingScope.meansNoHarm : .means,
        ["says": localized(one.says), "count": "\(one.count)"])
    }
    let all = meanings.joined(separator: words.semicolon)
    // A user who asks about shutdown lines did not expect the shutdown.
    let says = report.shutdown == nil ? WordingScope.tooFew : .stopped
    return unknown(words(says, ["meanings": all]))
  }
}
