internal import Analysis

/// A brief summary of a report: what to do, what to check, what happened, and whether it is over.
struct ShortAnswer {
  /// A heading of the answer with its entries.
  struct Part {
    var title: WordingAnswer
    var entries: [Entry]
  }

  /// One task or past event in the answer, with its time if known.
  struct Entry {
    /// The importance of an entry; the lowest is dropped first when space is short.
    enum Weight: Comparable {
      /// A successful operation.
      case ordinary
      /// Background that explains another entry.
      case context
      /// A failure.
      case fault
      /// A full or partial outage of a node.
      case outage
    }

    /// The start time in ms since the epoch, by which past events are sorted.
    var at: Int64 = 0
    var time: Phrase?
    /// The main statement, followed by its consequences.
    var lines: [Phrase]
    /// For a task, the first line without its advice.
    var gist: Phrase?
    /// The location of the last log line, for outputs that cannot link to `evidence`.
    var proof: [Phrase] = []
    /// True for a task whose advice is dropped before past events are.
    var isMinor = false
    var weight = Weight.fault
    /// Breaks ties between entries of equal weight: the lowest rank is dropped first, then the last entry.
    var rank: Int64 = 0
    /// Shell commands that fix the problem, one per instance.
    var commands: [String] = []
    /// Ids of the log lines that support the entry.
    var evidence: [String] = []
  }

  /// The answer's headline, which says whether the user has to act.
  struct Verdict {
    enum State: String {
      case toDo = "to-do"
      case toCheck = "to-check"
      /// Something happened, and no task is left.
      case over
      case well
      /// No problem was found, but the logs cannot show that there is none.
      case unknown
    }

    var state: State
    /// One sentence, such as "2 things left to do".
    var says: Phrase

    var tone: Tone {
      switch state {
      case .toDo: .critical
      case .toCheck, .unknown: .warning
      case .over, .well: .shown
      }
    }
  }

  let verdict: Verdict
  /// A summary of the analysed logs: nodes, version and time range.
  let header: Phrase
  /// Caveats about the input, such as missing logs and active filters.
  let scope: [Phrase]
  /// The non-empty parts of the answer, the most important first.
  let parts: [Part]
  /// The closing sentence, which says whether the problems have ended.
  let closing: Phrase

  /// Builds the short answer for a report.
  init(_ sections: ReportSections) {
    let contents = AnswerContents(sections)
    header = contents.header()
    let tasks = sections.tasks
    let toDo = contents.entries(tasks.filter(\.isCertain))
    let toCheck = contents.entries(tasks.filter { !$0.isCertain })
    verdict = contents.verdict(toDo: toDo.count, toCheck: toCheck.count)
    scope =
      sections.scope() + contents.unfinishedStarts() + contents.lastStarts()
      + contents.commonCause() + contents.missingAccessLogs(verdict)
    parts = [
      Part(title: .leftToDo, entries: toDo), Part(title: .toCheck, entries: toCheck),
      Part(title: .happened, entries: contents.happened()),
    ].filter { !$0.entries.isEmpty }
    closing = contents.closing(hasTasks: !tasks.isEmpty)
  }
}

/// Chooses what the short answer says.
struct AnswerContents {
  typealias Entry = ShortAnswer.Entry

  let sections: ReportSections
  /// Findings of at least `notice` severity that no node problem or unresolved issue already covers.
  let alone: [Report.Finding]
  /// Indices of the few operations after which a node kept listing the instance for longest, the worst first.
  let longestLags: [Int]
  var report: Report { sections.report }
  var words: Words { sections.words }
  var clock: NodeTime { sections.clock }

  /// The maximum number of names or consequences listed before the rest is only counted.
  static let named = 3

  init(_ sections: ReportSections) {
    self.sections = sections
    alone = sections.report.alone
    let lags = sections.report.operations.enumerated().compactMap { index, operation in
      operation.effects.compactMap(\.lag?.milliseconds).max().map { (-$0, index) }
    }
    longestLags = lags.sorted(by: <).prefix(Self.named).map(\.1)
  }

  /// The summary of the logs, such as `3 nodes of Nacos 2.1.1 · 2026-11-23 07:11 – 07:15 (+08:00)`.
  func header() -> Phrase {
    guard !report.hasNoRecords else {
      return words(WordingVerdict.filesRead, ["count": "\(report.coverage.files)"])
    }
    let areServers = !report.hasOnlyApplications
    // A pasted exception or console output may come from a server or an application.
    let isOfConsole = report.nodes.flatMap(\.logs).allSatisfy { $0.log == LogKind.startOut.name }
    let isPasted =
      !clock.isKnown(report.span.from ?? .max) && report.nodes.allSatisfy { $0.version == nil }
      && (!areServers || report.isExcerpt || isOfConsole)
    let nodes = words(
      isPasted ? WordingAnswer.pasted : areServers ? .nodes : .applicationsAlone,
      ["count": "\(report.nodes.count)"])
    var parts = [[nodes, versions()].joined(separator: " ")]
    let told = Set(report.findings.flatMap(\.nodes.affected))
    if !told.isDisjoint(with: report.applications) {
      let count: Phrase = "\(report.applications.count)"
      parts[0] += words.gap + words(WordingAnswer.applications, ["count": count])
    }
    if let cluster = report.cluster { parts.append(.strong("\(cluster)")) }
    if let from = report.span.from, let to = report.span.to, clock.isKnown(from) {
      parts.append(clock.minutes(from, to) + (clock.zone.map { " (\($0))" } ?? Phrase()))
      if report.endsUndated { parts[parts.count - 1] += words(WordingAnswer.laterDay) }
    }
    if let end = report.shutdown, !report.endsUndated {
      let hasFailed = report.gaveUpStarting && alone.contains { $0.isLoggedError && $0.isLeftToDo }
      let says = hasFailed ? WordingAnswer.startFailed : .shutDown
      parts.append(words(says, ["time": clock.second(end)]))
    }
    return parts.joined(separator: " · ")
  }

  /// The Nacos versions, such as `1.4.7 → 2.1.0` after an upgrade; empty if unknown.
  private func versions() -> Phrase {
    let last = Set(report.nodes.compactMap { $0.version?.value }).sorted()
    let former = Set(report.nodes.flatMap(\.formerVersions)).subtracting(last).sorted()
    guard !last.isEmpty else { return Phrase() }
    return [sections.list(former), sections.list(last)].joined(separator: " → ")
  }

  /// A sentence for each node that is still starting when its logs end and that no task mentions.
  func unfinishedStarts() -> [Phrase] {
    // An excerpt can end anywhere, and unread input may show that the start finished.
    guard !report.starting.isEmpty, !report.isExcerpt, report.troubles.isEmpty else { return [] }
    let tasks = sections.tasks.filter(\.isCertain).map { $0.asFinding(of: report) }
    let told = Set(tasks.flatMap(\.nodes.affected))
    return report.starting.filter { !told.contains($0.node) }.prefix(AnswerContents.named)
      .compactMap { node, since in
        time(since).map { words(WordingAnswer.notUp, ["node": "\(node)", "time": $0]) }
      }
  }

  /// A caveat for an all-clear about servers without any access log: only that log shows a request that had no effect.
  func missingAccessLogs(_ verdict: ShortAnswer.Verdict) -> [Phrase] {
    guard [.well, .over].contains(verdict.state), !report.hasOnlyApplications else { return [] }
    let logs = report.nodes.flatMap(\.logs)
    let hasRequests = logs.contains { $0.log == LogKind.access.name && $0.records > 0 }
    return hasRequests ? [] : [words(WordingScope.noAccessLog)]
  }

  /// Converts tasks to entries, merging similar ones.
  func entries(_ tasks: [Report.Task]) -> [Entry] {
    tasks.grouped(by: \.group).flatMap { alike -> [Entry] in
      var open: [Report.OpenEnd] = []
      var disturbances: [Report.Disturbance] = []
      var findings: [Report.Finding] = []
      for task in alike {
        switch task.source {
        case .open(let one): open.append(one)
        case .disturbance(let one): disturbances.append(one)
        case .finding(let one): findings.append(one)
        }
      }
      return [entry(open), entry(findings)].compactMap(\.self) + entries(disturbances)
    }
  }

  /// One entry for similar unresolved issues, with a command for each.
  private func entry(_ alike: [Report.OpenEnd]) -> Entry? {
    // The most recently emptied service matters most.
    let alike = alike.contains { $0.isCertain || $0.operation != nil } ? alike : alike.reversed()
    guard let first = alike.first else { return nil }
    var says = sections.ended(sections.say(first.text))
    // The text for a console action already names all candidate instances.
    let others = first.isUnnamed ? [] : alike.dropFirst().compactMap { sections.name($0.subject) }
    if !others.isEmpty {
      let names = sections.some(others, AnswerContents.named, separator: words.listComma)
      says += words.gap + words(WordingAnswer.alsoTrue, ["names": names])
    }
    return Entry(
      time: since(first.since), lines: [says + advice(first.advice)], gist: says,
      commands: alike.compactMap(\.command), evidence: first.evidence)
  }

  /// One entry for similar ongoing findings, with the first piece of advice.
  private func entry(_ alike: [Report.Finding]) -> Entry? {
    guard let first = alike.first else { return nil }
    let says = title(of: alike)
    return Entry(
      time: since(first.interval.from), lines: [says + advice(first.advice)] + why(first),
      gist: first.mayBeOver ? says + words.gap + words(WordingAnswer.mayBeOver) : says,
      proof: proof(of: first), isMinor: report.isHistoryOfApplications && first.isOld,
      evidence: first.evidence)
  }

  /// The explanation of a logged error if the input is a short excerpt; empty for longer logs.
  func why(_ finding: Report.Finding) -> [Phrase] {
    report.isExcerpt && finding.isLoggedError ? [sections.say(finding.text)] : []
  }

  /// The title of the first finding, followed by the subjects of the similar ones.
  func title(of alike: [Report.Finding]) -> Phrase {
    let says = sections.say(alike[0].title) + sections.alike(alike[0], in: alike)
    // With several applications, name those that logged the error.
    let names = alike.flatMap(\.nodes.affected).grouped { $0 }.map { $0[0] }
    guard report.hasOnlyApplications, report.nodes.count > 1, let first = names.first,
      !alike[0].title.en.split(separator: " ").contains(first[...])
    else { return sections.ended(says) }
    let whose = sections.some(names, AnswerContents.named)
    let isAlike = alike.allSatisfy { $0.title == alike[0].title }
    return whose + words.colon + sections.ended(isAlike ? sections.say(alike[0].title) : says)
  }

  /// The finding's title, followed by the number of similar findings.
  func title(_ first: Report.Finding, _ count: Int) -> Phrase {
    sections.ended(sections.say(first.title) + sections.alike(count - 1))
  }

  /// The formatted time, or nil if it is unknown.
  func time(_ at: Int64?) -> Phrase? {
    at.flatMap { clock.isKnown($0) ? clock.second($0) : nil }
  }

  func since(_ at: Int64?) -> Phrase? {
    // Without a label, this entry would look like part of the timed entry above it.
    let isOdd = at != nil && clock.isKnown(report.span.from ?? .max)
    return time(at).map { words(WordingNote.opened, ["time": $0]) }
      ?? (isOdd ? words(WordingAnswer.noTime) : nil)
  }

  /// The first piece of advice, preceded by a space; empty if there is none.
  func advice(_ advice: [Report.Text]) -> Phrase {
    advice.first.map { words.gap + sections.ended(sections.say($0)) } ?? Phrase()
  }

  /// True if the interval ended within a day of the end of the logs; older problems need no advice.
  func isRecent(_ interval: Report.Interval) -> Bool {
    guard let to = interval.to, let end = report.span.to else { return true }
    return end - to < Civil.day
  }

  private var problems: [Report.Finding] {
    alone.filter { $0.severity >= .warning || $0.isLoggedError }
  }

  /// True if the input is a short excerpt that contains errors.
  var isAboutErrors: Bool { report.isExcerpt && problems.contains(where: \.isLoggedError) }

  private var isQuiet: Bool {
    report.disturbances.isEmpty && report.open.isEmpty && problems.isEmpty
  }

  /// The verdict, given the numbers of entries to do and to check.
  func verdict(toDo: Int, toCheck: Int) -> ShortAnswer.Verdict {
    if toDo > 0 {
      let counts: [String: Phrase] = ["count": "\(toDo)", "checks": "\(toCheck)"]
      return .init(state: .toDo, says: words(toCheck > 0 ? WordingVerdict.both : .toDo, counts))
    }
    if toCheck > 0 {
      return .init(state: .toCheck, says: words(WordingVerdict.toCheck, ["count": "\(toCheck)"]))
    }
    if !unfinishedStarts().isEmpty {
      return .init(state: .unknown, says: words(WordingAnswer.endsInStart))
    }
    let quiet = sections.quiet()
    if isQuiet { return quiet }
    // An all-clear requires logs that were fully read and understood.
    let isFew = isAboutErrors && report.troubles.isEmpty
    return quiet.state == .unknown
      ? .init(state: .unknown, says: words(isFew ? WordingVerdict.noCertainFault : .incomplete))
      : .init(state: .over, says: words(WordingVerdict.noTask))
  }

  /// The closing sentence: whether and when the problems ended, and what to investigate.
  func closing(hasTasks: Bool) -> Phrase {
    guard !isQuiet else {
      if report.hasNoRecords || report.troubles.contains(where: \.isRejection) { return Phrase() }
      let isUnknown = report.nodes.flatMap(\.logs).contains { $0.unmatched > 0 }
      let isOpen =
        report.isExcerpt && (isUnknown || !report.meanings.isEmpty) && report.shutdown == nil
      let isClean = report.hasOnlyApplications && !isUnknown
      if isOpen { return words(isClean ? WordingAnswer.noFaultShown : .noErrorShown) }
      // Users will see these lines in the logs and wonder about them.
      let harmless = report.harmless.reduce(0) { $0 + $1.count }
      return harmless > 0 && report.meanings.isEmpty
        ? words(WordingAnswer.harmlessLines, ["count": "\(harmless)"]) : Phrase()
    }
    guard !report.disturbances.isEmpty else {
      // Suggest a bug only if no cause is known.
      let isOpen = !problems.contains { $0.isLeftToDo || $0.isUnsettledError && !$0.mayBeBug }
      let mayBeBug = hasTasks && isAboutErrors && isOpen
      let version = mayBeBug ? words(WordingAnswer.suspectVersion) + words.gap : Phrase()
      if let from = report.span.from, let to = report.span.to, to - from < Report.excerpt,
        report.shutdown == nil, problems.contains(where: \.isUnsettledError)
      {
        return version + words(WordingAnswer.tooShort)
      }
      if hasTasks, isAboutErrors { return version + words(WordingAnswer.unproved) }
      // For longer logs the answer does not list every notice.
      let listed = problems.filter {
        report.isExcerpt || $0.severity >= .warning
      }
      if !hasTasks, !report.isHistoryOfApplications || report.lastStarts.isEmpty,
        problems.allSatisfy({ $0.isLoggedError && $0.healed == true }),
        let over = areOver(listed)
      {
        return over
      }
      let areNodesWell =
        report.tellsDisturbances && !report.hasOnlyRequests && problems.allSatisfy(\.isOfInstance)
        && longestLags.isEmpty
      return areNodesWell ? words(WordingAnswer.noTrouble) : Phrase()
    }
    // Ongoing problems are listed as tasks instead.
    let isFailing = alone.contains { $0.isLoggedError && $0.isLeftToDo }
    guard !isFailing, report.disturbances.allSatisfy(\.isOver) else { return Phrase() }
    // A past restart or slowdown of a single server says nothing about its tasks.
    let isSingle =
      report.nodes.count == 1
      && report.disturbances.allSatisfy { ["down", "slow", "log-hole"].contains($0.kind) }
    let isRoutine = isSingle && report.disturbances.allSatisfy { $0.kind == "down" }
    if isSingle && hasTasks || isRoutine && problems.isEmpty { return Phrase() }
    let ends = report.disturbances.flatMap { one in
      [one.interval.to]
        + sections.consequences(of: one).filter { $0.healed == true }.map(\.interval.to)
    }
    let errors = alone.filter { $0.isLoggedError && $0.severity >= .warning }
    guard let recovered = ends.compactMap(\.self).max() else { return Phrase() }
    let last = errors.compactMap(\.interval.to).reduce(recovered, max)
    // It also says nothing about ongoing or later problems.
    let isLater = alone.contains {
      $0.goesOn ? $0.isFrequent || $0.isStillEmpty : $0.interval.to ?? last > last
    }
    if isLater, isSingle { return Phrase() }
    if isRoutine { return areOver(errors) ?? Phrase() }
    let says =
      hasTasks
      ? words(WordingVerdict.recovered, ["time": clock.second(recovered)])
      : words(WordingAnswer.over, ["time": clock.second(last)])
    // A misconfiguration that ended has been fixed, so earlier problems need no advice.
    let mended = report.disturbances.filter { $0.kind == "misconfigured" }.compactMap(\.interval.to)
    let advised = Trouble.of(report.disturbances).lazy
      .filter { one in isRecent(one.interval) && mended.allSatisfy { $0 < one.interval.to ?? .max }
      }
      .map { sections.advice($0) }
    return says + advice(advised.first { !$0.isEmpty } ?? [])
  }

  /// A sentence with the time of the last error, or nil if that is unknown.
  private func areOver(_ errors: [Report.Finding]) -> Phrase? {
    let ends = errors.compactMap(\.interval.to)
    // Undated times cannot be compared with dated ones.
    guard Set(ends.map(Undated.holds)).count == 1 else { return nil }
    return time(ends.max()).map {
      words(WordingAnswer.errorsOver, ["time": $0])
    }
  }
}

/// Notes on the report's coverage, for users who read only the short answer.
extension ReportSections {
  /// The service, instance or node that the report is narrowed to.
  var narrowedTo: String? { report.filters.first { $0.option == "--about" }?.value }
  private var otherFilters: [Report.Filter] { report.filters.filter { $0.option != "--about" } }

  /// Sentences about unreadable nodes and files and about active filters; empty for a complete report.
  func scope() -> [Phrase] {
    var sentences = report.unreadNodes.map { unread in
      let places: [String: Phrase] = ["node": "\(unread.node)", "reason": say(unread.reason)]
      return Phrase.strong(ended(words(WordingScope.unreadNode, places)))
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
      let (from, to) = (TimeText.dateAndTime(from), TimeText.dateAndTime(to + 1_000))
      let typed = Phrase.code("--since '\(from)' --until '\(to)'")
      sentences.append(words(WordingScope.older, ["options": typed]))
    }
    return sentences
  }

  /// Sentences about the first few incompletely read inputs, other than whole nodes; empty if no log was read.
  private func unread() -> [Phrase] {
    guard !report.nodes.isEmpty else { return [] }
    let troubles = report.troubles.filter { trouble in
      !report.unreadNodes.contains { trouble.says.en.hasSuffix($0.reason.en) }
    }
    let named = troubles.prefix(AnswerContents.named).map { trouble in
      ended(
        words(WordingScope.unread, ["source": .code(trouble.source), "reason": say(trouble.says)]))
    }
    let more = troubles.count - named.count
    return named + (more > 0 ? [words(WordingScope.moreUnread, ["count": "\(more)"])] : [])
  }

  /// The verdict without findings: it says that nothing went wrong only if the logs can show that.
  func quiet() -> ShortAnswer.Verdict {
    func unknown(_ says: Phrase) -> ShortAnswer.Verdict { .init(state: .unknown, says: says) }
    if report.troubles.contains(where: \.isRejection) {
      return unknown(words(WordingScope.rejectedInput))
    }
    let logs = report.nodes.flatMap(\.logs)
    let understood = logs.reduce(0) { $0 + $1.matched + $1.known }
    let missed = logs.reduce(0) { $0 + $1.unmatched }
    guard understood + missed > 0 else { return unknown(words(WordingNote.nothingRead)) }
    // Most application lines are expected to match no pattern, and every error is reported anyway.
    guard missed <= understood || report.isHistoryOfApplications else {
      let counts: [String: Phrase] = ["records": "\(understood + missed)", "unknown": "\(missed)"]
      return unknown(words(WordingScope.notUnderstood, counts))
    }
    if !otherFilters.isEmpty { return unknown(words(WordingScope.nothingLeft)) }
    if report.hasOnlyRequests { return unknown(words(WordingScope.onlyRequests)) }
    guard report.unreadNodes.isEmpty, report.troubles.isEmpty else {
      return unknown(words(WordingScope.nothingInRest))
    }
    guard !report.meanings.isEmpty else {
      // Avoid a full all-clear if the report is narrowed, or a service became empty without a request.
      let well = report.older == nil ? WordingNote.nothingWrong : .nothingWrongLately
      let asked = Set(report.operations.filter(\.isAsked).map(\.subject.ofService))
      let isMissed = report.findings.contains {
        $0.isEmptyService && $0.severity > .info && !asked.contains($0.subject.ofService)
      }
      let isAll = narrowedTo == nil && !isMissed
      return .init(state: .well, says: isAll ? words(well) : words(WordingVerdict.noTask))
    }
    let harmless = Set(report.harmless.map(\.pattern))
    let meanings = report.meanings.prefix(4).map { one in
      words(
        harmless.contains(one.pattern) ? WordingScope.meansNoHarm : .means,
        ["says": say(one.says), "count": "\(one.count)"])
    }
    let all = meanings.joined(separator: words.semicolon)
    // A user who asks about shutdown lines did not expect the shutdown.
    let says = report.shutdown == nil ? WordingScope.tooFew : .stopped
    return unknown(words(says, ["meanings": all]))
  }
}
