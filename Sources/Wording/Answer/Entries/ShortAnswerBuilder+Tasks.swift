import Primitives

// The entries for what is left to do or to check.
extension ShortAnswerBuilder {
  /// Converts tasks to entries, merging similar ones.
  package func entries(_ tasks: [Diagnosis.Task]) -> [Entry] {
    tasks.grouped(by: \.group).flatMap { alike -> [Entry] in
      let all = alike.grouped(by: \.kind).flatMap(entries(ofOneKind:))
      guard all.count > 1 else { return all }
      return switch alike[0].group {
      case .nodeProblem: all
      case .aftermath: wording.options.showsAll ? all : [aftermath(all)]
      case let group: [joined(all, areClicks: group.isOfClicks)]
      }
    }
  }

  /// An entry for each risk; a notice is dropped when space is short.
  func risks() -> [Entry] {
    facts.risks.map { risk in
      Entry(
        statements: task(sentence(risk.title), advice: risk.advice),
        weight: risk.severity >= .warning ? .fault : .context)
    }
  }

  /// One entry for those that the repair of another fault may end.
  private func aftermath(_ all: [Entry]) -> Entry {
    let count = words(WordingAnswer.aftermath(count: all.count))
    var entry = all[0]
    entry.statements = [
      Statement(.harm, paragraph(count, all.compactMap(\.gist).first)),
      Statement(.step, words(WordingAnswer.repairFirst)),
    ]
    entry.commands = []
    return entry
  }

  /// One entry for those that share their repair.
  private func joined(_ all: [Entry], areClicks: Bool) -> Entry {
    var gists = all.compactMap(\.gist)
    if areClicks {
      gists = gists.prefix(1) + [words(WordingAnswer.moreClicks(count: all.count - 1))]
    }
    var entry = all[0]
    entry.statements =
      gists.distinct.map { Statement(.harm, $0) } + entry.statements.filter { $0.role != .harm }
    entry.commands = all.flatMap(\.commands).distinct
    entry.evidence = all.flatMap(\.evidence)
    return entry
  }

  private func entries(ofOneKind tasks: [Diagnosis.Task]) -> [Entry] {
    var issues: [Facts.UnresolvedIssue] = []
    var problems: [Facts.NodeProblem] = []
    var findings: [Facts.Finding] = []
    for task in tasks {
      switch task.source {
      case .open(let issue): issues.append(issue)
      case .nodeProblem(let problem): problems.append(problem)
      case .finding(let finding): findings.append(finding)
      }
    }
    return [entry(ofIssues: issues), entry(ofOngoing: findings)].compactMap(\.self)
      + entries(ofProblems: problems)
  }

  /// One entry for similar unresolved issues, with a command for each.
  private func entry(ofIssues issues: [Facts.UnresolvedIssue]) -> Entry? {
    // The most recently emptied service matters most.
    let alike = issues.contains { $0.isCertain || $0.operation != nil } ? issues : issues.reversed()
    guard let first = alike.first else { return nil }
    // The text for a console action already names all candidate instances.
    let others = first.isUnnamed ? [] : alike.dropFirst().map(\.subject.short)
    return Entry(
      time: since(first.since),
      statements: task(describe(first, and: others), advice: first.advice),
      commands: alike.compactMap(\.command).map(words.text), evidence: first.evidence)
  }

  private func describe(_ issue: Facts.UnresolvedIssue, and subjects: [Facts.Subject]) -> RichText {
    func list(_ names: [RichText], limit: Int) -> RichText {
      wording.abbreviatedList(names, limit, separator: words.listComma)
    }
    let others = subjects.compactMap(wording.name)
    let limit = wording.options.showsAll ? Int.max : Self.maxNames
    if issue.isCertain, let id = issue.operation, selection.has(.problem(of: id)),
      !issue.advice.isEmpty
    {
      let names = list([wording.subject(issue.subject)] + others, limit: limit)
      return words(WordingAnswer.stillOnline(names: names))
    }
    guard !others.isEmpty else { return sentence(issue.text) }
    var also = WordingAnswer.alsoTrue(names: list(others, limit: limit))
    if others.count > limit, issue.operation != nil {
      let services = subjects.map(\.serviceOnly).distinct.map(wording.subject)
      also = .alsoInServices(count: others.count, names: list(services, limit: Self.maxServices))
    }
    return sentence(issue.text) + words.gap + words(also)
  }

  /// One entry for similar ongoing findings, with the first piece of advice.
  private func entry(ofOngoing alike: [Facts.Finding]) -> Entry? {
    guard let first = alike.first else { return nil }
    if first.isAboutCalls { return entry(ofFailedCalls: alike) }
    // Beside an incident, a state of the cluster could be mistaken for its cause.
    let isAside = lead != nil && wording.standingRisks.findings.contains { $0.id == first.id }
    let problem =
      isAside ? paragraph(words(WordingAnswer.standingRisk), title(of: [first])) : title(of: alike)
    return Entry(
      time: since(first.interval.from),
      statements: task(problem, of: first.id, advice: first.advice) + why(first) + proof(of: first),
      isMinor: isAside || isApplicationHistory && first.isOld,
      commands: alike.compactMap(\.request?.command).map(words.text),
      keepsAdvice: first.isMalfunction, evidence: first.evidence)
  }
}
