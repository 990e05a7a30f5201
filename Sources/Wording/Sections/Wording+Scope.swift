import Primitives

/// Notes on the report's coverage, for users who read only the short answer.
extension Wording {
  /// The service, instance or node that the report is narrowed to.
  var narrowedTo: InputText? { facts.filters.first { $0.option == "--about" }?.value }
  var otherFilters: [Facts.Filter] { facts.filters.filter { $0.option != "--about" } }

  /// Sentences about unreadable nodes and files and about active filters; empty for a complete report.
  func scope() -> [RichText] {
    var sentences = facts.unreadNodes.map { unread in
      let says = WordingScope.unreadNode(node: unread.node, reason: localized(unread.reason))
      return RichText.strong(asSentence(words(says)))
    }
    if !sentences.isEmpty, !facts.nodes.isEmpty {
      let others = words(WordingScope.othersOnly(nodes: list(facts.nodes.map(\.id))))
      sentences[sentences.count - 1] += words.gap + others
    }
    sentences += unread()
    if let narrowedTo {
      sentences.append(words(WordingVerdict.about(what: words.code(narrowedTo))))
    }
    if !otherFilters.isEmpty {
      let typed = otherFilters.map {
        RichText.code("\($0.option) \(Escaping.shell(words.text($0.value)))")
      }.joined(separator: words.listComma)
      sentences.append(words(WordingScope.filtered(options: typed)))
    }
    if facts.isRolling, let from = facts.span.from {
      sentences.append(words(WordingScope.rolling(time: clock.second(from))))
    } else if let from = facts.older?.from, let to = facts.older?.to {
      // The end must be after the last record, even if there is only one.
      let (from, to) = (
        TimeFormatter.dateAndTime(from), TimeFormatter.dateAndTime(to + CivilCalendar.second)
      )
      let typed = RichText.code("--since '\(from)' --until '\(to)'")
      sentences.append(words(WordingScope.older(options: typed)))
    }
    return sentences
  }

  /// Sentences about the first few incompletely read inputs, other than whole nodes; empty if no log was read.
  private func unread() -> [RichText] {
    let hasOnlyLists = facts.input == .responses || facts.input == .answers
    guard !facts.nodes.isEmpty || hasOnlyLists else { return [] }
    let problems = facts.inputProblems.filter { !$0.isUnreadNode }
    let named = problems.prefix(Wording.maxNames).map { problem -> RichText in
      let (reason, source) = (localized(problem.message), words.code(problem.source))
      let says: WordingScope =
        hasOnlyLists
        ? .unusable(reason: reason, source: source) : .unread(reason: reason, source: source)
      return asSentence(words(problem.isFullTable ? .notAnalysed(reason: reason) : says))
    }
    let more = problems.count - named.count
    return named + (more > 0 ? [words(WordingScope.moreUnread(count: more))] : [])
  }

  /// A note that names the skipped logs with the most error lines; empty if none has any.
  func skippedErrors() -> [RichText] {
    let alreadyNamed = Set(facts.inputProblems.map(\.source))
    let logs = facts.skippedWithErrors.filter { !alreadyNamed.contains($0.file) }
    guard !logs.isEmpty else { return [] }
    let names = logs.sorted { $0.errorLines > $1.errorLines }.map(\.file).distinct
    let files = abbreviatedList(
      names.map(words.code), Wording.maxNames, separator: words.listComma)
    let count = logs.reduce(0) { $0 + $1.errorLines }
    return [words(WordingScope.skippedErrors(count: count, files: files))]
  }

}
