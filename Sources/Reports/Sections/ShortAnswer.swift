internal import Analysis

/// A brief summary of a report: what to do, what to check, what happened, and whether it is over.
struct ShortAnswer {
  /// A heading of the answer with its entries.
  struct AnswerSection {
    var title: WordingAnswer
    var entries: [Entry]
  }

  /// One task or past event in the answer, with its time if known.
  struct Entry {
    /// The importance of an entry; the lowest is dropped first when space is short.
    enum Importance: Comparable {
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
    var time: RichText?
    /// The main statement, followed by its consequences.
    var lines: [RichText]
    /// For a task, the first line without its advice.
    var gist: RichText?
    /// The location of the last log line, for outputs that cannot link to `evidence`.
    var proof: [RichText] = []
    /// True for a task whose advice is omitted before any past event if the answer is too long.
    var isMinor = false
    var weight = Importance.fault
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
    var headline: RichText

    var tone: SemanticColor {
      switch state {
      case .toDo: .critical
      case .toCheck, .unknown: .warning
      case .over, .well: .shown
      }
    }
  }

  let verdict: Verdict
  /// A summary of the analysed logs: nodes, version and time range.
  let header: RichText
  /// Caveats about the input, such as missing logs and active filters.
  let scope: [RichText]
  /// The non-empty parts of the answer, the most important first.
  let parts: [AnswerSection]
  /// The closing sentence, which says whether the problems have ended.
  let closing: RichText
  /// What an all-clear could not check, shown as the last lines.
  let caveats: [RichText]

  /// Builds the short answer for a report.
  init(_ sections: ReportSections) {
    let contents = ShortAnswerBuilder(sections)
    header = contents.header()
    let tasks = sections.tasks
    let toDo = contents.entries(tasks.filter(\.isCertain))
    let toCheck = contents.entries(tasks.filter { !$0.isCertain })
    verdict = contents.verdict(toDo: toDo.count, toCheck: toCheck.count)
    scope =
      sections.scope() + contents.unfinishedStarts() + contents.lastStarts()
      + contents.commonCause() + contents.presentStates() + contents.leadingConsumerLines()
    caveats = contents.missingAccessLogs(verdict)
    parts = [
      AnswerSection(title: .leftToDo, entries: toDo),
      AnswerSection(title: .toCheck, entries: toCheck),
      AnswerSection(title: .happened, entries: contents.happened()),
    ].filter { !$0.entries.isEmpty }
    closing = contents.closing(hasTasks: !tasks.isEmpty)
  }
}

/// Chooses what the short answer says.
struct ShortAnswerBuilder {
  typealias Entry = ShortAnswer.Entry

  let sections: ReportSections
  /// Findings of at least `notice` severity that no node problem or unresolved issue already covers.
  let standaloneFindings: [Report.Finding]
  /// Indices of the few operations with the longest lag (a node kept listing the instance afterwards), the longest
  /// first.
  let longestLags: [Int]
  var report: Report { sections.report }
  var words: Localizer { sections.words }
  var clock: NodeTimeFormatter { sections.clock }

  /// The maximum number of names or consequences listed before the rest is only counted.
  static let maxNames = 3

  init(_ sections: ReportSections) {
    self.sections = sections
    standaloneFindings = sections.report.standaloneFindings
    let lags = sections.report.operations.enumerated().compactMap { index, operation in
      operation.effects.compactMap(\.lag?.milliseconds).max().map { (-$0, index) }
    }
    longestLags = lags.sorted(by: <).prefix(Self.maxNames).map(\.1)
  }

  /// The summary of the logs, such as `3 nodes of Nacos 2.1.1 · 2026-11-23 07:11 – 07:15 (+08:00)`.
  func header() -> RichText {
    if report.hasOnlyResponses, report.responses.lists > 0 {
      return words(WordingList.header, ["count": "\(report.responses.lists)"])
    }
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
    let reportedNodes = Set(report.findings.flatMap(\.nodes.affected))
    if !reportedNodes.isDisjoint(with: report.applications) {
      let count: RichText = "\(report.applications.count)"
      parts[0] += words.gap + words(WordingAnswer.applications, ["count": count])
    }
    if let cluster = report.cluster { parts.append(.strong("\(cluster)")) }
    if let from = report.span.from, let to = report.span.to, clock.isKnown(from) {
      parts.append(clock.minutes(from, to) + (clock.zone.map { " (\($0))" } ?? RichText()))
      if report.endsUndated { parts[parts.count - 1] += words(WordingAnswer.laterDay) }
    }
    if let end = report.shutdown, !report.endsUndated {
      let hasFailed =
        report.gaveUpStarting && standaloneFindings.contains { $0.isLoggedError && $0.isLeftToDo }
      let says = hasFailed ? WordingAnswer.startFailed : .shutDown
      parts.append(words(says, ["time": clock.second(end)]))
    }
    return parts.joined(separator: " · ")
  }

  /// The Nacos versions, such as `1.4.7 → 2.1.0` after an upgrade; empty if unknown.
  private func versions() -> RichText {
    let last = Set(report.nodes.compactMap { $0.version?.value }).sorted()
    let former = Set(report.nodes.flatMap(\.formerVersions)).subtracting(last).sorted()
    guard !last.isEmpty else { return RichText() }
    return [sections.list(former), sections.list(last)].joined(separator: " → ")
  }

  /// A sentence for each node that is still starting when its logs end and that no task mentions.
  func unfinishedStarts() -> [RichText] {
    // An excerpt can end anywhere, and unread input may show that the start finished.
    guard !report.starting.isEmpty, !report.isExcerpt, report.inputProblems.isEmpty else {
      return []
    }
    let tasks = sections.tasks.filter(\.isCertain).map { $0.asFinding(of: report) }
    let reportedNodes = Set(tasks.flatMap(\.nodes.affected))
    return report.starting.filter { !reportedNodes.contains($0.node) }.prefix(
      ShortAnswerBuilder.maxNames
    )
    .compactMap { node, since in
      time(since).map { words(WordingAnswer.notUp, ["node": "\(node)", "time": $0]) }
    }
  }

  /// A caveat to add if no task was found but no access log was read: only that log shows a request that had no effect.
  func missingAccessLogs(_ verdict: ShortAnswer.Verdict) -> [RichText] {
    guard [.well, .over].contains(verdict.state), !report.hasOnlyApplications else { return [] }
    let logs = report.nodes.flatMap(\.logs)
    let hasRequests = logs.contains { $0.log == LogKind.access.name && $0.records > 0 }
    return hasRequests ? [] : [words(WordingScope.noAccessLog)]
  }

  /// Converts tasks to entries, merging similar ones.
  func entries(_ tasks: [Report.Task]) -> [Entry] {
    tasks.grouped(by: \.group).flatMap { alike -> [Entry] in
      var open: [Report.UnresolvedIssue] = []
      var disturbances: [Report.NodeProblem] = []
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
  private func entry(_ alike: [Report.UnresolvedIssue]) -> Entry? {
    // The most recently emptied service matters most.
    let alike = alike.contains { $0.isCertain || $0.operation != nil } ? alike : alike.reversed()
    guard let first = alike.first else { return nil }
    var says = sections.asSentence(sections.localized(first.text))
    // The text for a console action already names all candidate instances.
    let others = first.isUnnamed ? [] : alike.dropFirst().compactMap { sections.name($0.subject) }
    if !others.isEmpty {
      let names = sections.abbreviatedList(
        others, ShortAnswerBuilder.maxNames, separator: words.listComma)
      says += words.gap + words(WordingAnswer.alsoTrue, ["names": names])
    }
    return Entry(
      time: since(first.since), lines: [says + advice(first.advice)], gist: says,
      commands: alike.compactMap(\.command), evidence: first.evidence)
  }

  /// One entry for similar ongoing findings, with the first piece of advice.
  private func entry(_ alike: [Report.Finding]) -> Entry? {
    guard let first = alike.first else { return nil }
    if first.calls != nil { return entry(ofFailedCalls: alike) }
    let says = title(of: alike)
    return Entry(
      time: since(first.interval.from), lines: [says + advice(first.advice)] + why(first),
      gist: first.mayBeOver ? says + words.gap + words(WordingAnswer.mayBeOver) : says,
      proof: proof(of: first), isMinor: report.isApplicationHistory && first.isOld,
      evidence: first.evidence)
  }

  /// The explanation of a logged error if the input is a short excerpt; empty for longer logs.
  func why(_ finding: Report.Finding) -> [RichText] {
    report.isExcerpt && finding.isLoggedError ? [sections.localized(finding.text)] : []
  }

  /// The title of the first finding, followed by the subjects of the similar ones.
  func title(of alike: [Report.Finding]) -> RichText {
    let says = sections.localized(alike[0].title) + sections.similarSuffix(alike[0], in: alike)
    // With several applications, name those that logged the error.
    let names = alike.flatMap(\.nodes.affected).grouped { $0 }.map { $0[0] }
    guard report.hasOnlyApplications, report.nodes.count > 1, let first = names.first,
      !alike[0].title.en.split(separator: " ").contains(first[...])
    else { return sections.asSentence(says) }
    let whose = sections.abbreviatedList(names, ShortAnswerBuilder.maxNames)
    let isAlike = alike.allSatisfy { $0.title == alike[0].title }
    return whose + words.colon
      + sections.asSentence(isAlike ? sections.localized(alike[0].title) : says)
  }

  /// The finding's title, followed by the number of similar findings.
  func title(_ first: Report.Finding, _ count: Int) -> RichText {
    sections.asSentence(sections.localized(first.title) + sections.similarSuffix(count - 1))
  }

  /// The formatted time, or nil if it is unknown.
  func time(_ at: Int64?) -> RichText? {
    at.flatMap { clock.isKnown($0) ? clock.second($0) : nil }
  }

  func since(_ at: Int64?) -> RichText? {
    // Without a label, this entry would look like part of the timed entry above it.
    let isOdd = at != nil && clock.isKnown(report.span.from ?? .max)
    return time(at).map { words(WordingNote.opened, ["time": $0]) }
      ?? (isOdd ? words(WordingAnswer.noTime) : nil)
  }

  /// The first piece of advice, preceded by a space; empty if there is none.
  func advice(_ advice: [Report.Text]) -> RichText {
    advice.first.map { words.gap + sections.asSentence(sections.localized($0)) } ?? RichText()
  }

  /// True if the interval ended within a day of the end of the logs; older problems need no advice.
  func isRecent(_ interval: Report.Interval) -> Bool {
    guard let to = interval.to, let end = report.span.to else { return true }
    return end - to < CivilCalendar.day
  }

  private var problems: [Report.Finding] {
    standaloneFindings.filter { $0.severity >= .warning || $0.isLoggedError }
  }

  /// True if the input is a short excerpt that contains errors.
  var isAboutErrors: Bool { report.isExcerpt && problems.contains(where: \.isLoggedError) }

  private var isQuiet: Bool {
    report.nodeProblems.isEmpty && report.unresolvedIssues.isEmpty && problems.isEmpty
  }

  /// The verdict, given the numbers of entries to do and to check.
  func verdict(toDo: Int, toCheck: Int) -> ShortAnswer.Verdict {
    if toDo > 0 {
      let counts: [String: RichText] = ["count": "\(toDo)", "checks": "\(toCheck)"]
      return .init(state: .toDo, headline: words(toCheck > 0 ? WordingVerdict.both : .toDo, counts))
    }
    if toCheck > 0 {
      return .init(
        state: .toCheck, headline: words(WordingVerdict.toCheck, ["count": "\(toCheck)"]))
    }
    if !unfinishedStarts().isEmpty {
      return .init(state: .unknown, headline: words(WordingAnswer.endsInStart))
    }
    if let stale = staleListVerdict() { return stale }
    let quiet = sections.quiet()
    if isQuiet { return quiet }
    // An all-clear requires logs that were fully read and understood.
    let isFew = isAboutErrors && report.inputProblems.isEmpty
    return quiet.state == .unknown
      ? .init(state: .unknown, headline: words(isFew ? WordingVerdict.noCertainFault : .incomplete))
      : .init(state: .over, headline: words(WordingVerdict.noTask))
  }

  /// The closing sentence: whether and when the problems ended, and what to investigate.
  func closing(hasTasks: Bool) -> RichText {
    if report.hasOnlyResponses { return RichText() }
    guard !isQuiet else {
      if report.hasNoRecords || report.inputProblems.contains(where: \.isRejection) {
        return RichText()
      }
      let isUnknown = report.nodes.flatMap(\.logs).contains { $0.unmatched > 0 }
      let isOpen =
        report.isExcerpt && (isUnknown || !report.meanings.isEmpty) && report.shutdown == nil
      let isClean = report.hasOnlyApplications && !isUnknown
      if isOpen { return words(isClean ? WordingAnswer.noFaultShown : .noErrorShown) }
      // Users will see these lines in the logs and wonder about them.
      let harmless = report.harmless.reduce(0) { $0 + $1.count }
      return harmless > 0 && report.meanings.isEmpty
        ? words(WordingAnswer.harmlessLines, ["count": "\(harmless)"]) : RichText()
    }
    guard !report.nodeProblems.isEmpty else {
      // Suggest a bug only if no cause is known.
      let isOpen = !problems.contains { $0.isLeftToDo || $0.isUnsettledError && !$0.mayBeBug }
      let mayBeBug = hasTasks && isAboutErrors && isOpen
      let version = mayBeBug ? words(WordingAnswer.suspectVersion) + words.gap : RichText()
      if let from = report.span.from, let to = report.span.to, to - from < Report.minCoverageMs,
        report.shutdown == nil, problems.contains(where: \.isUnsettledError)
      {
        return version + words(WordingAnswer.tooShort)
      }
      if hasTasks, isAboutErrors { return version + words(WordingAnswer.unproved) }
      // For longer logs the answer does not list every notice.
      let listed = problems.filter {
        report.isExcerpt || $0.severity >= .warning
      }
      if !hasTasks, !report.isApplicationHistory || report.lastStarts.isEmpty,
        problems.allSatisfy({ $0.isLoggedError && $0.healed == true }),
        let over = areOver(listed)
      {
        return over
      }
      let areNodesWell =
        report.includesNodeProblems && !report.hasOnlyRequests
        && problems.allSatisfy(\.isAboutInstance)
        && longestLags.isEmpty && problems.allSatisfy { $0.calls == nil }
      return areNodesWell ? words(WordingAnswer.noTrouble) : RichText()
    }
    // Ongoing problems are listed as tasks instead.
    let isFailing = standaloneFindings.contains { $0.isLoggedError && $0.isLeftToDo }
    guard !isFailing, report.nodeProblems.allSatisfy(\.isOver) else { return RichText() }
    // A past restart or slowdown of a single server says nothing about its tasks.
    let isSingle =
      report.nodes.count == 1
      && report.nodeProblems.allSatisfy { ["down", "slow", "log-hole"].contains($0.kind) }
    let isRoutine = isSingle && report.nodeProblems.allSatisfy { $0.kind == "down" }
    if isSingle && hasTasks || isRoutine && problems.isEmpty { return RichText() }
    let ends = report.nodeProblems.flatMap { one in
      [one.interval.to]
        + sections.consequences(of: one).filter { $0.healed == true }.map(\.interval.to)
    }
    let errors = standaloneFindings.filter {
      ($0.isLoggedError || $0.calls != nil) && $0.severity >= .warning
    }
    guard let recovered = ends.compactMap(\.self).max() else { return RichText() }
    let last = errors.compactMap(\.interval.to).reduce(recovered, max)
    // It also says nothing about ongoing or later problems.
    let isLater = standaloneFindings.contains {
      $0.isOngoing ? $0.isFrequent || $0.isStillEmpty : $0.interval.to ?? last > last
    }
    if isLater, isSingle { return RichText() }
    if isRoutine { return areOver(errors) ?? RichText() }
    let says =
      hasTasks
      ? words(WordingVerdict.recovered, ["time": clock.second(recovered)])
      : words(WordingAnswer.over, ["time": clock.second(last)])
    // A misconfiguration that ended has been fixed, so earlier problems need no advice.
    let fixTimes = report.nodeProblems.filter { $0.kind == "misconfigured" }.compactMap(
      \.interval.to)
    let advised = NodeProblemGroup.of(report.nodeProblems).lazy
      .filter { one in
        isRecent(one.interval) && fixTimes.allSatisfy { $0 < one.interval.to ?? .max }
      }
      .map { sections.advice($0) }
    return says + advice(advised.first { !$0.isEmpty } ?? [])
  }

  /// A sentence with the time of the last error, or nil if that is unknown.
  private func areOver(_ errors: [Report.Finding]) -> RichText? {
    let ends = errors.compactMap(\.interval.to)
    // Undated times cannot be compared with dated ones.
    guard Set(ends.map(SyntheticTime.holds)).count == 1 else { return nil }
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
    guard !report.nodes.isEmpty || report.hasOnlyResponses else { return [] }
    let troubles = report.inputProblems.filter { !$0.isUnreadNode }
    let named = troubles.prefix(ShortAnswerBuilder.maxNames).map { trouble in
      asSentence(
        words(
          report.hasOnlyResponses ? WordingScope.unusable : .unread,
          ["source": .code(trouble.source), "reason": localized(trouble.message)]))
    }
    let more = troubles.count - named.count
    return named + (more > 0 ? [words(WordingScope.moreUnread, ["count": "\(more)"])] : [])
  }

  /// The verdict without findings: it says that nothing went wrong only if the logs can show that.
  func quiet() -> ShortAnswer.Verdict {
    func unknown(_ says: RichText) -> ShortAnswer.Verdict { .init(state: .unknown, headline: says) }
    if report.inputProblems.contains(where: \.isRejection) {
      return unknown(words(WordingScope.rejectedInput))
    }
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
