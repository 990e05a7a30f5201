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
    if report.isRolling, let from = report.span.from {
      sentences.append(words(WordingScope.rolling, ["time": clock.second(from)]))
    } else if let from = report.older?.from, let to = report.older?.to {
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
    let named = troubles.prefix(ReportSections.maxNames).map { trouble -> RichText in
      if trouble.isFullTable {
        return asSentence(words(WordingScope.notAnalysed, ["reason": localized(trouble.message)]))
      }
      return asSentence(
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
      names.map { RichText.code($0) }, ReportSections.maxNames, separator: words.listComma)
    let count = logs.reduce(0) { $0 + $1.errorLines }
    return [words(WordingScope.skippedErrors, ["count": "\(count)", "files": files])]
  }

}
