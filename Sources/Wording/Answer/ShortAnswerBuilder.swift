import Primitives

/// Chooses what the short answer says.
package struct ShortAnswerBuilder {
  package typealias Entry = ShortAnswer.Entry

  let wording: Wording
  let lead: AnswerLead?
  let incidentLines: [IncidentLine]
  let selection: StatementSelection
  /// Findings of at least `notice` severity that no node problem or unresolved issue already covers.
  let standaloneFindings: [Facts.Finding]
  /// Those of them that the summary does not describe.
  let remainingFindings: [Facts.Finding]
  /// Indices of the operations after which a node kept listing the instance, the longest lag first.
  let lags: [Int]
  let facts: Facts
  var words: Localizer { wording.words }
  var clock: NodeTimeFormatter { wording.clock }

  static let maxNames = Wording.maxNames

  package init(_ wording: Wording, lead: AnswerLead? = nil, incidentLines: [IncidentLine] = []) {
    self.wording = wording
    self.lead = lead
    facts = wording.facts
    self.incidentLines = incidentLines
    var selection = lead?.selection ?? StatementSelection()
    selection.insert(incidentLines.flatMap(\.coveredIDs).map { .item($0) })
    let advised = incidentLines.filter { $0.incident.isOver && !$0.detail.isEmpty }
    selection.insert(advised.flatMap(\.coveredIDs).map { .step(for: $0) })
    self.selection = selection
    standaloneFindings = wording.facts.standaloneFindings
    remainingFindings = selection.remaining(standaloneFindings).filter {
      !$0.matches(.wrongListing)
    }
    let operations = facts.operations
    let lags = operations.borrowed.indices { $0.hasLag }.compactMap { index in
      operations[index].effects.compactMap(\.lag?.milliseconds).max().map { (-$0, index) }
    }
    self.lags = lags.sorted(by: <).map(\.1)
  }

  /// The summary of the logs, such as `3 nodes of Nacos 2.1.1 · 2026-11-23 07:11 – 07:15 (+08:00)`.
  func header() -> RichText {
    guard let context = facts.context else { return inputSummary() }
    return [inputSummary(), words(WordingPod.context(name: context))].joined(separator: " · ")
  }

  private func inputSummary() -> RichText {
    if facts.input == .answers {
      guard !facts.nodes.isEmpty else { return words(WordingRegistry.nothingRead) }
      let nodes = words(WordingAnswer.nodes(count: facts.nodes.count))
      let header = words(WordingRegistry.header(nodes: [nodes, versions()].joined(separator: " ")))
      let cluster = facts.cluster.map { RichText.strong(words($0)) }
      return [header, cluster, time(facts.span.to)].compactMap(\.self).joined(separator: " · ")
    }
    if facts.input == .responses, facts.responses.lists == 0, facts.responses.memberLists > 0 {
      return words(WordingList.membersHeader(count: facts.responses.memberLists))
    }
    if facts.input == .responses, facts.responses.lists > 0 {
      return words(WordingList.header(count: facts.responses.lists))
    }
    guard facts.input.hasRecords else {
      let zone = facts.nodeProblems.contains { $0.pod != nil } ? clock.zone : nil
      return [words(WordingVerdict.filesRead(count: facts.coverage.files)), zone].compactMap(
        \.self
      ).joined(separator: " · ")
    }
    let areServers = facts.input.logs != .applications
    // A pasted exception or console output may come from a server or an application.
    let isOfConsole = facts.nodes.flatMap(\.logs).allSatisfy { $0.log == LogKind.startOut.name }
    let isPasted =
      !clock.isKnown(facts.span.from ?? .max) && facts.nodes.allSatisfy { $0.version == nil }
      && (!areServers || !facts.input.isHistory || isOfConsole)
    let nodes = words(
      isPasted
        ? WordingAnswer.pasted
        : areServers
          ? .nodes(count: facts.nodes.count) : .applicationsAlone(count: facts.nodes.count))
    var parts = [[nodes, versions()].joined(separator: " ")]
    let reportedNodes = Set(facts.findings.flatMap(\.nodes.affected))
    if !reportedNodes.isDisjoint(with: facts.applications) {
      let count = facts.applications.count
      parts[0] += words.gap + words(WordingAnswer.applications(count: count))
    }
    if let cluster = facts.cluster { parts.append(.strong(words(cluster))) }
    if let from = facts.span.from, let to = facts.span.to, clock.isKnown(from) {
      parts.append(clock.minutes(from, to) + (clock.zone.map { " (\($0))" } ?? RichText()))
      if facts.endsUndated { parts[parts.count - 1] += words(WordingAnswer.laterDay) }
    }
    if let end = facts.shutdown, !facts.endsUndated {
      let hasFailed =
        facts.gaveUpStarting && standaloneFindings.contains { $0.isLoggedError && $0.isLeftToDo }
      let time = clock.second(end)
      parts.append(words(hasFailed ? WordingAnswer.startFailed(time: time) : .shutDown(time: time)))
    }
    return parts.joined(separator: " · ")
  }

  /// The Nacos versions, such as `1.4.7 → 2.1.0` after an upgrade; empty if unknown.
  private func versions() -> RichText {
    let last = Set(facts.nodes.compactMap { $0.version?.value }).sorted()
    let former = Set(facts.nodes.flatMap(\.formerVersions)).subtracting(last).sorted()
    guard !last.isEmpty else { return RichText() }
    return [wording.list(former), wording.list(last)].joined(separator: " → ")
  }

  /// A sentence for each node that is still starting when its logs end and that no task mentions.
  func unfinishedStarts() -> [RichText] {
    // An excerpt can end anywhere, and unread input may show that the start finished.
    guard !facts.starting.isEmpty, facts.input.isHistory, facts.inputProblems.isEmpty else {
      return []
    }
    let tasks = wording.tasks.filter(\.isCertain).map { $0.asFinding(among: facts.findings) }
    let reportedNodes = Set(tasks.flatMap(\.nodes.affected))
    return facts.starting.filter { !reportedNodes.contains($0.node) }.prefix(
      ShortAnswerBuilder.maxNames
    )
    .compactMap { node, since in
      time(since).map { words(WordingAnswer.notUp(node: node, time: $0)) }
    }
  }

  /// An entry for each risk; a notice is dropped when space is short.
  func risks() -> [Entry] {
    facts.risks.map { risk in
      Entry(
        statements: task(wording.asSentence(wording.localized(risk.title)), risk.advice),
        weight: risk.severity >= .warning ? .fault : .context)
    }
  }

  /// A caveat about a fault that the input cannot show, to add if no task was found.
  ///
  /// Only an access log shows a request that had no effect, and only logs show that raft works.
  func unshown(_ verdict: ShortAnswer.Verdict) -> [RichText] {
    if !facts.input.hasRecords, !facts.members.isEmpty {
      return wording.tasks.isEmpty && facts.leavesRaftUnproved
        ? [words(WordingRegistry.raftUnproved)] : []
    }
    let isLimited = verdict.state == .unknown && !ScopeNotes(wording).skippedErrors().isEmpty
    let isClear = [.well, .over].contains(verdict.state) || isLimited && facts.input.hasRecords
    guard isClear, facts.input.logs != .applications else { return [] }
    let logs = facts.nodes.flatMap(\.logs)
    let hasRequests = logs.contains { $0.log == LogKind.access.name && $0.records > 0 }
    let count = facts.registry == nil ? facts.unreadMemberCount : 0
    return (count == 0 ? [] : [words(WordingScope.unreadMembers(count: count))])
      + (hasRequests ? [] : [words(WordingScope.noAccessLog)])
  }

  /// Converts tasks to entries, merging similar ones.
  package func entries(_ tasks: [Diagnosis.Task]) -> [Entry] {
    tasks.grouped(by: \.group).flatMap { group in
      let all = entries(byKind: group)
      return group[0].group == .nodeProblem || all.count < 2
        || group[0].group == .aftermath && wording.options.showsAll
        ? all : [joined(all, of: group[0].group)]
    }
  }

  /// One entry for those that share their repair.
  private func joined(_ all: [Entry], of group: Diagnosis.Task.Group) -> Entry {
    var (entry, gists) = (all[0], all.compactMap(\.gist))
    if group == .aftermath {
      let problems = [words(WordingAnswer.aftermath(count: all.count))] + gists.prefix(1)
      entry.statements =
        [
          Statement(.harm, Array(problems).joined(separator: words.gap)),
          Statement(.step, words(WordingAnswer.repairFirst)),
        ]
      entry.commands = []
      return entry
    }
    if group.isOfClicks {
      gists = gists.prefix(1) + [words(WordingAnswer.moreClicks(count: all.count - 1))]
    }
    entry.statements =
      gists.distinct.map { Statement(.harm, $0) } + entry.statements.filter { $0.role != .harm }
    (entry.commands, entry.evidence) = (all.flatMap(\.commands).distinct, all.flatMap(\.evidence))
    return entry
  }

  private func entries(byKind tasks: [Diagnosis.Task]) -> [Entry] {
    tasks.grouped(by: \.kind).flatMap { alike -> [Entry] in
      var open: [Facts.UnresolvedIssue] = []
      var problems: [Facts.NodeProblem] = []
      var findings: [Facts.Finding] = []
      for task in alike {
        switch task.source {
        case .open(let one): open.append(one)
        case .nodeProblem(let one): problems.append(one)
        case .finding(let one): findings.append(one)
        }
      }
      return [entry(open), entry(findings)].compactMap(\.self) + entries(problems)
    }
  }

  /// One entry for similar unresolved issues, with a command for each.
  private func entry(_ alike: [Facts.UnresolvedIssue]) -> Entry? {
    // The most recently emptied service matters most.
    let alike = alike.contains { $0.isCertain || $0.operation != nil } ? alike : alike.reversed()
    guard let first = alike.first else { return nil }
    var says = wording.asSentence(wording.localized(first.text))
    // The text for a console action already names all candidate instances.
    let subjects = first.isUnnamed ? [] : alike.dropFirst().map(\.subject.short)
    let others = subjects.compactMap(wording.name)
    let maxNames = wording.options.showsAll ? Int.max : Self.maxNames
    if others.count > maxNames, first.operation != nil {
      let services = subjects.map(\.serviceOnly).distinct.map(wording.subject)
      let names = wording.abbreviatedList(services, Self.maxServices, separator: words.listComma)
      says +=
        words.gap
        + words(WordingAnswer.alsoInServices(count: others.count, names: names))
    } else if !others.isEmpty {
      let names = wording.abbreviatedList(others, maxNames, separator: words.listComma)
      says += words.gap + words(WordingAnswer.alsoTrue(names: names))
    }
    if first.isCertain, !first.advice.isEmpty, let id = first.operation,
      selection.has(.problem(of: id))
    {
      let names = wording.abbreviatedList(
        [wording.subject(first.subject)] + others, maxNames, separator: words.listComma)
      says = words(WordingAnswer.stillOnline(names: names))
    }
    return Entry(
      time: since(first.since), statements: task(says, first.advice),
      commands: alike.compactMap(\.command).map(words.text), evidence: first.evidence)
  }

  /// One entry for similar ongoing findings, with the first piece of advice.
  private func entry(_ alike: [Facts.Finding]) -> Entry? {
    guard let first = alike.first else { return nil }
    if first.calls != nil { return entry(ofFailedCalls: alike) }
    // Beside an incident, a state of the cluster could be mistaken for its cause.
    let isAside = lead != nil && wording.standingRisks.findings.contains { $0.id == first.id }
    let label = isAside ? words(WordingAnswer.standingRisk) : RichText()
    let problem = [label, title(of: isAside ? [first] : alike)].joined(separator: words.gap)
    return Entry(
      time: since(first.interval.from),
      statements: task(problem, of: first.id, first.advice) + why(first) + proof(of: first),
      isMinor: isAside || facts.input == .history(.applications) && first.isOld,
      commands: alike.compactMap(\.request?.command).map(words.text),
      keepsAdvice: first.isMalfunction,
      evidence: first.evidence)
  }

  /// A problem and its first advice; only the advice if the summary describes the problem with this id.
  func task(_ problem: RichText, of id: String? = nil, _ advice: [Message]) -> [Statement] {
    let topic = advice.isEmpty ? nil : id.map(Statement.Topic.problem)
    return selection.selecting([Statement(.harm, problem, topic: topic)] + first(.step, of: advice))
  }

  func first(_ role: Statement.Role, of advice: [Message]) -> [Statement] {
    advice.prefix(1).map { Statement(role, wording.asSentence(wording.localized($0))) }
  }

  /// The explanation of a logged error if the input is a short excerpt; empty for longer logs.
  func why(_ finding: Facts.Finding) -> [Statement] {
    guard !facts.input.isHistory, finding.isLoggedError else { return [] }
    var statement = Statement(.explanation, wording.localized(finding.text))
    // If the exception and the cause do not both fit, the shorter one stays.
    let sentences = Sentences.split(statement.text.plainText)
    let cause = finding.usualCause.map { Sentences.split(wording.localized($0).plainText) } ?? []
    if let range = sentences.firstRange(of: cause), cause.joined().count < sentences[0].count {
      statement.keySentences = range
    }
    return [statement]
  }

  /// The title of the first finding with the subjects of the similar ones, and any further sentences.
  func title(of alike: [Facts.Finding], then more: RichText...) -> RichText {
    ([wording.asSentence(SimilarFindingsWording(wording).title(ofSimilar: alike))] + more).joined(
      separator: words.gap)
  }

  /// The formatted time, or nil if it is unknown.
  package func time(_ at: Int64?) -> RichText? {
    at.flatMap { clock.isKnown($0) ? clock.second($0) : nil }
  }

  func since(_ at: Int64?) -> RichText? {
    // Without a label, this entry would look like part of the timed entry above it.
    let isOdd = at != nil && clock.isKnown(facts.span.from ?? .max)
    return time(at).map { words(WordingNote.opened(time: $0)) }
      ?? (isOdd ? words(WordingAnswer.noTime) : nil)
  }

  /// True if the interval ended within a day of the end of the logs; older problems need no advice.
  func isRecent(_ interval: Facts.Interval) -> Bool {
    guard let to = interval.to, let end = facts.span.to else { return true }
    return end - to < CivilCalendar.day
  }
}
