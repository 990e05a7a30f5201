import Primitives

/// Notes on the report's coverage, for users who read only the short answer.
package struct ScopeNotes: SectionBuilder {
  package let wording: Wording

  package init(wording: Wording) { self.wording = wording }

  /// Sentences about unreadable nodes and files and about active filters; empty for a complete report.
  func sentences(countsHiddenTasks: Bool = false) -> [RichText] {
    var sentences = facts.unreadNodes.map { unread in
      let says = WordingScope.unreadNode(node: unread.node, reason: wording.localized(unread.error))
      return RichText.strong(wording.asSentence(words(says)))
    }
    if !sentences.isEmpty, !facts.nodes.isEmpty {
      let others = words(WordingScope.othersOnly(nodes: wording.list(facts.nodes.map(\.id))))
      sentences[sentences.count - 1] += words.gap + others
    }
    sentences += unread() + listReadings()
    if let narrowedTo = wording.narrowedTo {
      sentences.append(words(WordingVerdict.about(what: words.code(narrowedTo))))
    }
    if !facts.otherFilters.isEmpty {
      let typed = facts.otherFilters.map {
        RichText.code("\($0.option) \(Escaping.shell(words.text($0.value)))")
      }.joined(separator: words.listComma)
      sentences.append(words(WordingScope.filtered(options: typed)))
    }
    if countsHiddenTasks, facts.hiddenTaskCount > 0, let filter = sentences.popLast() {
      let hidden = words(WordingVerdict.hiddenTasks(count: facts.hiddenTaskCount))
      sentences.append(filter + words.gap + hidden)
    }
    if facts.isRolling, let from = facts.span.from {
      sentences.append(words(WordingScope.rolling(time: clock.second(from))))
    }
    return sentences + olderLogs()
  }

  /// The note on older logs that were left unread; empty if there are none.
  func olderLogs() -> [RichText] { facts.olderLogs.map { [words($0)] } ?? [] }

  /// Sentences about the first few incompletely read inputs, other than whole nodes; empty if no log was read.
  private func unread() -> [RichText] {
    let hasOnlyLists = facts.input == .responses || facts.input == .answers
    guard !facts.nodes.isEmpty || hasOnlyLists else { return [] }
    let problems = facts.inputProblems.filter { !$0.isUnreadNode }
    return wording.lines(for: problems, more: WordingScope.moreUnread) { problem in
      let reason = wording.localized(problem.message)
      let source = words.code(problem.source)
      let says: WordingScope =
        hasOnlyLists
        ? .unusable(reason: reason, source: source) : .unread(reason: reason, source: source)
      return wording.asSentence(words(problem.isFullTable ? .notAnalysed(reason: reason) : says))
    }
  }

  /// What the first few saved lists show, those with the largest share of uncalled instances first.
  private func listReadings() -> [RichText] {
    let all = facts.listReadings.sorted(
      on: { Double($0.callableCount) / Double(max(1, $0.instanceCount)) }, by: <)
    return wording.lines(for: all, more: WordingList.moreServices) { wording.localized($0.text) }
  }

  /// A note that names the skipped logs with the most error lines; empty if none has any.
  func skippedErrors() -> [RichText] {
    let alreadyNamed = Set(facts.inputProblems.map(\.source))
    let logs = facts.skippedWithErrors.filter { !alreadyNamed.contains($0.file) }
    guard !logs.isEmpty else { return [] }
    let names = logs.sorted { $0.errorLines > $1.errorLines }.map(\.file).distinct
    let files = wording.firstFew(names, name: words.code)
    let count = logs.reduce(0) { $0 + $1.errorLines }
    return [words(WordingScope.skippedErrors(count: count, files: files))]
  }

  /// A note naming the reference clock, if any node's times were corrected.
  package func clockNote() -> RichText {
    guard facts.nodes.contains(where: \.isCorrected),
      let node = facts.nodes.compactMap(\.clock?.reference).first(where: { !$0.isEmpty })
    else { return RichText() }
    return " · " + words(WordingNote.timesNote(node: node))
  }

  /// Notes on the logs that are missing for a check, and on input that could not be read.
  func limits() -> [RichText] {
    // A node without subscribers has a push log without pushes; no input is missing there.
    let withPushLog = Set(
      facts.nodes.filter { $0.logs.contains { $0.log == LogKind.namingPush.name } }.map(\.id))
    let nodes = facts.notEvaluable.filter {
      $0.rule != Rule.syncMissing.rawValue || !withPushLog.contains($0.node ?? "")
    }.compactMap(\.node)
    let section: WordingHeading = wording.options.hasAppendix ? .input : .notRead
    var notes: [WordingNote] = []
    if !nodes.isEmpty { notes.append(.limits(nodes: wording.enumeration(nodes), section: section)) }
    if !facts.inputProblems.isEmpty {
      notes.append(.troublesNote(count: facts.inputProblems.count, section: section))
    }
    return notes.map { words($0) }
  }
}

extension Facts {
  /// Says where reading began and how to read more; nil unless older logs were left unread.
  package var olderLogsNote: Message? { olderLogs?.message }

  fileprivate var olderLogs: WordingScope? {
    guard let readFrom else { return nil }
    let time = NodeTimeFormatter(self).second(readFrom)
    guard let from = older?.from else { return .olderUnfetched(time: time) }
    return .olderUnread(
      option: RichText.code("--since '\(TimeFormatter.dateAndTime(from).dropLast(4))'"), time: time)
  }
}
