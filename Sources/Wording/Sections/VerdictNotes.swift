import Primitives

/// Words why a verdict is no all-clear, in the same sentences for every command.
package struct VerdictNotes: SectionBuilder {
  package let wording: Wording

  package init(wording: Wording) { self.wording = wording }

  /// A sentence for each gap; of those that lack only a period, the longest few.
  package func sentences(on gaps: [Facts.Gap]) -> [RichText] {
    if let search = gaps.first(where: \.isSearch) { return [sentence(on: [search])] }
    let silences = wording.options.showsAll ? [] : gaps.filter(isSilenceOfOnlyServer)
    let others = gaps.filter { $0.kind != .log && !silences.contains($0) }
    let limit = wording.options.showsAll ? Int.max : Wording.maxNames
    let sentences = wording.lines(for: others, limit: limit, more: WordingGap.more) {
      sentence(on: [$0])
    }
    let logs = gaps.filter { $0.kind == .log }.grouped { $0.log == .access }
    return [sentence(onSilences: silences)].compactMap(\.self) + sentences
      + logs.flatMap { $0.grouped(by: \.nodes) }.map(sentence)
  }

  /// True if all logs pause together, and no other node can show whether the server ran meanwhile.
  private func isSilenceOfOnlyServer(_ gap: Facts.Gap) -> Bool {
    gap.kind == .lines(.absent) && gap.log == nil && facts.servers.count == 1
  }

  private func sentence(onSilences gaps: [Facts.Gap]) -> RichText? {
    guard let longest = gaps.first else { return nil }
    let (node, period) = (NameList(longest.nodes), clock.span(longest.period))
    return words(
      gaps.count == 1
        ? WordingGap.silent(node: node, period: period)
        : .silentOften(count: gaps.count, node: node, period: period))
  }

  /// The sentence on the incidents whose end is not proved, followed by those on the gaps.
  func sentences(on gaps: [Facts.Gap], unprovedEnds: [Incident]) -> [RichText] {
    [sentence(onEndOf: unprovedEnds)].compactMap(\.self) + sentences(on: gaps)
  }

  /// The sentence on one gap, or on several logs that the same nodes lack.
  private func sentence(on alike: [Facts.Gap]) -> RichText {
    let gap = alike[0]
    let nodes = NameList(gap.nodes)
    let period = clock.span(gap.period)
    let files = NameList(alike.compactMap(\.log).distinct.map(Self.fileName))
    let logs: WordingGap =
      gap.log == nil ? .allLogs(nodes: nodes) : .oneLog(file: files, nodes: nodes)
    let text: WordingGap =
      switch gap.kind {
      case .members: WordingGap(members: gap.nodes, in: facts)
      case .log where gap.log == .access:
        gap.nodes == facts.servers ? .noAccessLog : .noAccessLogOf(nodes: nodes)
      case .log where facts.showsNoLists: .noNamingLogs(files: files)
      case .log: .noLogOf(files: files, nodes: nodes)
      case .lines(.absent): .absent(logs: logs, period: period)
      case .lines(.dropped): .dropped(logs: logs, period: period)
      case .lines(.muted): .muted(logs: logs, period: period)
      case .lines(.disconnected): .disconnected(nodes: nodes, time: clock.second(gap.period.start))
      case .missingFile(let name): .missingFile(file: name, nodes: nodes, period: period)
      case .search(let term?): .searchFor(export: export, term: words.code(term))
      case .search(nil): .search(export: export)
      }
    return words(text).capitalized
  }

  /// Asks for whole minutes, since the lines that a search finds lie within what matters.
  private var export: WordingGap {
    guard let from = facts.span.from, let to = facts.span.to, clock.isKnown(from), clock.isKnown(to)
    else { return .exportAll }
    return .export(period: clock.minutes(from, to + CivilCalendar.minute))
  }

  private static func fileName(of log: LogKind) -> InputText {
    log == .access ? "access_log" : InputText(log.name + ".log")
  }

  /// Says which nodes are not known to get changes again, and what would show it; nil if there is none.
  func sentence(onEndOf incidents: [Incident]) -> RichText? {
    let repairs = incidents.flatMap(\.unprovedRepairs)
    guard !repairs.isEmpty else { return nil }
    let nodes = NameList(repairs.map(\.node).distinct)
    let files = repairs.compactMap(\.missingLog).distinct.map(Self.fileName)
    return words(
      files.isEmpty
        ? WordingGap.endNeedsChange(nodes: nodes)
        : .endNeedsLog(files: NameList(files), nodes: nodes))
  }

  /// Points from `sync` or `heartbeats` to the answer, if that has more about the subject.
  func pointer(of verdict: Diagnosis.Verdict) -> RichText? {
    guard verdict.hasTrouble || verdict.mayHaveTrouble else { return nil }
    let name = verdict.hasTrouble ? facts.askedName : nil
    let arguments =
      [facts.tool.name, "analyze", "SOURCE"] + [name].compactMap { $0.map(words.text) }
    let command = RichText.code(arguments.map { Escaping.shell($0) }.joined(separator: " "))
    guard verdict.hasTrouble else { return words(WordingGap.troubleElsewhere(command: command)) }
    guard let name, facts.wrongListings.contains(where: \.isCertain) else {
      return words(WordingGap.trouble(command: command))
    }
    return words(WordingGap.listedWrongly(command: command, what: words.code(name)))
  }
}

extension RichText {
  /// A first line with its symbol; `tone` is for one that is no all-clear.
  package static func verdict(_ text: RichText, isAllClear: Bool, tone: SemanticColor) -> RichText {
    isAllClear ? .toned("✓ " + .strong(text), .shown) : .toned("● " + .strong(text), tone)
  }
}

extension WordingGap {
  /// The sentence on the members without logs, of which the logs may show only the number.
  init(members: [InputText], in facts: Facts) {
    var count = members.count
    if case .members(let unread)? = facts.gaps.first(where: \.isOfMembers)?.kind {
      count = min(count, unread)
    }
    let sentence = count < members.count ? Self.someMembers : Self.members
    self = sentence(count, NameList(members))
  }
}
