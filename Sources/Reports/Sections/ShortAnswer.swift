internal import Analysis

/// The answer for somebody who has three minutes: what is left to do, what to check, what happened, and whether it is over.
struct ShortAnswer {
  /// What stands under one title.
  struct Part {
    var title: WordingAnswer
    var entries: [Entry]
  }

  /// One thing, with its time in front where it has one.
  struct Entry {
    /// What a reader misses least is left out first.
    enum Weight: Comparable {
      /// What somebody did, and it worked.
      case ordinary
      /// What explains something else.
      case context
      /// What went wrong.
      case fault
      /// What took a node or a part of it out of service.
      case outage
    }

    /// When it began, in ms since the epoch: what happened is told in this order.
    var at: Int64 = 0
    var time: Phrase?
    /// The first says it, the others what came of it.
    var lines: [Phrase]
    /// The first of them without what to do, where it is a task.
    var gist: Phrase?
    /// Where its last line stands, for a reader who cannot follow `evidence`.
    var proof: [Phrase] = []
    /// Whether it is a task whose advice a reader misses less than what happened.
    var isMinor = false
    var weight = Weight.fault
    /// Of entries of one weight the lowest is left out first, and of equal ones the last.
    var rank: Int64 = 0
    /// What mends it, for a shell: one command for each instance.
    var commands: [String] = []
    /// Ids of the lines that show it.
    var evidence: [String] = []
  }

  /// The first thing that a reader sees: whether he has to act.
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
  /// Which logs these are.
  let header: Phrase
  /// What is missing in them.
  let scope: [Phrase]
  /// The most important first; none is empty.
  let parts: [Part]
  /// Whether it is over.
  let closing: Phrase

  /// The answer of these sections.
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
  /// Findings from `notice` on that follow from no disturbance and are of no instance that an open end tells of.
  let alone: [Report.Finding]
  /// Indices of the few operations after which a node kept listing the instance for longest, the worst first.
  let longestLags: [Int]
  var report: Report { sections.report }
  var words: Words { sections.words }
  var clock: NodeTime { sections.clock }

  /// Things of one kind that are named, and consequences that are told.
  static let named = 3

  init(_ sections: ReportSections) {
    self.sections = sections
    alone = sections.report.alone
    let lags = sections.report.operations.enumerated().compactMap { index, operation in
      operation.effects.compactMap(\.lag?.milliseconds).max().map { (-$0, index) }
    }
    longestLags = lags.sorted(by: <).prefix(Self.named).map(\.1)
  }

  /// `3 nodes of Nacos 2.1.1 · 2026-11-23 07:11 – 07:15 (+08:00)`.
  func header() -> Phrase {
    guard !report.hasNoRecords else {
      return words(WordingVerdict.filesRead, ["count": "\(report.coverage.files)"])
    }
    let areServers = !report.hasOnlyApplications
    // Nobody knows who wrote an exception that was pasted alone, or what stands on a console.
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

  /// The versions that ran: `1.4.7 → 2.1.0` where nodes were upgraded; nothing where no line tells.
  private func versions() -> Phrase {
    let last = Set(report.nodes.compactMap { $0.version?.value }).sorted()
    let former = Set(report.nodes.flatMap(\.formerVersions)).subtracting(last).sorted()
    guard !last.isEmpty else { return Phrase() }
    return [sections.list(former), sections.list(last)].joined(separator: " → ")
  }

  /// A sentence for each node whose logs end in a start, and of which no task tells.
  func unfinishedStarts() -> [Phrase] {
    // A few lines end anywhere, and what was not read may tell the end of the start.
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

  /// Tasks as entries: alike ones are one.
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

  /// Open ends of one kind, each with its own command.
  private func entry(_ alike: [Report.OpenEnd]) -> Entry? {
    // Of the services that ran empty, the last is missed most.
    let alike = alike.contains { $0.isCertain || $0.operation != nil } ? alike : alike.reversed()
    guard let first = alike.first else { return nil }
    var says = sections.ended(sections.say(first.text))
    // The text of a click names all instances that it may have meant.
    let others = first.isUnnamed ? [] : alike.dropFirst().compactMap { sections.name($0.subject) }
    if !others.isEmpty {
      let names = sections.some(others, AnswerContents.named, separator: words.listComma)
      says += words.gap + words(WordingAnswer.alsoTrue, ["names": names])
    }
    return Entry(
      time: since(first.since), lines: [says + advice(first.advice)], gist: says,
      commands: alike.compactMap(\.command), evidence: first.evidence)
  }

  /// Findings of one kind that go on when the logs end, with the first advice.
  private func entry(_ alike: [Report.Finding]) -> Entry? {
    guard let first = alike.first else { return nil }
    let says = title(of: alike)
    return Entry(
      time: since(first.interval.from), lines: [says + advice(first.advice)] + why(first),
      gist: first.mayBeOver ? says + words.gap + words(WordingAnswer.mayBeOver) : says,
      proof: proof(of: first), isMinor: report.isHistoryOfApplications && first.isOld,
      evidence: first.evidence)
  }

  /// What an error means, for whoever brought a few lines to learn that; nothing of longer logs.
  func why(_ finding: Report.Finding) -> [Phrase] {
    report.isExcerpt && finding.isLoggedError ? [sections.say(finding.text)] : []
  }

  /// What the first says, and of whom the others say it.
  func title(of alike: [Report.Finding]) -> Phrase {
    let says = sections.say(alike[0].title) + sections.alike(alike[0], in: alike)
    // Of several applications it says whose error it is.
    let names = alike.flatMap(\.nodes.affected).grouped { $0 }.map { $0[0] }
    guard report.hasOnlyApplications, report.nodes.count > 1, let first = names.first,
      !alike[0].title.en.split(separator: " ").contains(first[...])
    else { return sections.ended(says) }
    let whose = sections.some(names, AnswerContents.named)
    let isAlike = alike.allSatisfy { $0.title == alike[0].title }
    return whose + words.colon + sections.ended(isAlike ? sections.say(alike[0].title) : says)
  }

  /// What it says, of how many.
  func title(_ first: Report.Finding, _ count: Int) -> Phrase {
    sections.ended(sections.say(first.title) + sections.alike(count - 1))
  }

  /// When it was; nil where no line tells.
  func time(_ at: Int64?) -> Phrase? {
    at.flatMap { clock.isKnown($0) ? clock.second($0) : nil }
  }

  func since(_ at: Int64?) -> Phrase? {
    // Below entries with a time it would seem to be part of them.
    let isOdd = at != nil && clock.isKnown(report.span.from ?? .max)
    return time(at).map { words(WordingNote.opened, ["time": $0]) }
      ?? (isOdd ? words(WordingAnswer.noTime) : nil)
  }

  /// A blank and the first piece of advice; nothing where there is none.
  func advice(_ advice: [Report.Text]) -> Phrase {
    advice.first.map { words.gap + sections.ended(sections.say($0)) } ?? Phrase()
  }

  /// Whether it ended on the last day of the logs: older things need no advice.
  func isRecent(_ interval: Report.Interval) -> Bool {
    guard let to = interval.to, let end = report.span.to else { return true }
    return end - to < Civil.day
  }

  private var problems: [Report.Finding] {
    alone.filter { $0.severity >= .warning || $0.isLoggedError }
  }

  /// Whether somebody brought a few lines with errors in them.
  var isAboutErrors: Bool { report.isExcerpt && problems.contains(where: \.isLoggedError) }

  private var isQuiet: Bool {
    report.disturbances.isEmpty && report.open.isEmpty && problems.isEmpty
  }

  /// The verdict of an answer with so many entries under each title.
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
    // Green needs logs that were read whole and understood.
    let isFew = isAboutErrors && report.troubles.isEmpty
    return quiet.state == .unknown
      ? .init(state: .unknown, says: words(isFew ? WordingVerdict.noCertainFault : .incomplete))
      : .init(state: .over, says: words(WordingVerdict.noTask))
  }

  /// Whether it is over, since when, and what to look into then.
  func closing(hasTasks: Bool) -> Phrase {
    guard !isQuiet else {
      if report.hasNoRecords || report.troubles.contains(where: \.isRejection) { return Phrase() }
      let isUnknown = report.nodes.flatMap(\.logs).contains { $0.unmatched > 0 }
      let isOpen =
        report.isExcerpt && (isUnknown || !report.meanings.isEmpty) && report.shutdown == nil
      let isClean = report.hasOnlyApplications && !isUnknown
      if isOpen { return words(isClean ? WordingAnswer.noFaultShown : .noErrorShown) }
      // Whoever opens the logs sees these, and wonders.
      let harmless = report.harmless.reduce(0) { $0 + $1.count }
      return harmless > 0 && report.meanings.isEmpty
        ? words(WordingAnswer.harmlessLines, ["count": "\(harmless)"]) : Phrase()
    }
    guard !report.disturbances.isEmpty else {
      // A bug is worth a word only where no cause is known.
      let isOpen = !problems.contains { $0.isLeftToDo || $0.isUnsettledError && !$0.mayBeBug }
      let mayBeBug = hasTasks && isAboutErrors && isOpen
      let version = mayBeBug ? words(WordingAnswer.suspectVersion) + words.gap : Phrase()
      if let from = report.span.from, let to = report.span.to, to - from < Report.excerpt,
        report.shutdown == nil, problems.contains(where: \.isUnsettledError)
      {
        return version + words(WordingAnswer.tooShort)
      }
      if hasTasks, isAboutErrors { return version + words(WordingAnswer.unproved) }
      // Of longer logs the answer does not list every notice.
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
    // What goes on stands under what is left to do.
    let isFailing = alone.contains { $0.isLoggedError && $0.isLeftToDo }
    guard !isFailing, report.disturbances.allSatisfy(\.isOver) else { return Phrase() }
    // That a single server was restarted or slow some time says nothing of its tasks.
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
    // Nor of what goes on, or came later.
    let isLater = alone.contains {
      $0.goesOn ? $0.isFrequent || $0.isStillEmpty : $0.interval.to ?? last > last
    }
    if isLater, isSingle { return Phrase() }
    if isRoutine { return areOver(errors) ?? Phrase() }
    let says =
      hasTasks
      ? words(WordingVerdict.recovered, ["time": clock.second(recovered)])
      : words(WordingAnswer.over, ["time": clock.second(last)])
    // A wrong setting that is over has been mended, and with it what came before.
    let mended = report.disturbances.filter { $0.kind == "misconfigured" }.compactMap(\.interval.to)
    let advised = Trouble.of(report.disturbances).lazy
      .filter { one in isRecent(one.interval) && mended.allSatisfy { $0 < one.interval.to ?? .max }
      }
      .map { sections.advice($0) }
    return says + advice(advised.first { !$0.isEmpty } ?? [])
  }

  /// When the last of these errors was; nil where no line tells.
  private func areOver(_ errors: [Report.Finding]) -> Phrase? {
    let ends = errors.compactMap(\.interval.to)
    // A time without a day may lie before all others.
    guard Set(ends.map(Undated.holds)).count == 1 else { return nil }
    return time(ends.max()).map {
      words(WordingAnswer.errorsOver, ["time": $0])
    }
  }
}

/// What the report covers, for readers of the answer alone.
extension ReportSections {
  /// The service, instance or node that the report is narrowed to.
  var narrowedTo: String? { report.filters.first { $0.option == "--about" }?.value }
  private var otherFilters: [Report.Filter] { report.filters.filter { $0.option != "--about" } }

  /// Nodes and files that could not be read, and what the options leave out; a sentence or two each, none for a whole report.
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
      // The end lies behind the last record, also where that is the first one too.
      let (from, to) = (TimeText.dateAndTime(from), TimeText.dateAndTime(to + 1_000))
      let typed = Phrase.code("--since '\(from)' --until '\(to)'")
      sentences.append(words(WordingScope.older, ["options": typed]))
    }
    return sentences
  }

  /// The first inputs that were not read in full, beside whole nodes; nothing where no log at all was read.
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
    // Most of what an application writes is of its own work, and each of its errors is told.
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
      // Other things may have gone wrong in these logs, and somebody may miss a service that nobody was seen to take away.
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
    // Whoever asks about the lines of a shutdown did not expect one.
    let says = report.shutdown == nil ? WordingScope.tooFew : .stopped
    return unknown(words(says, ["meanings": all]))
  }
}
