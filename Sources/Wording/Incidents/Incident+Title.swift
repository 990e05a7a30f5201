import Primitives

extension Incident {
  /// The best cause, or else what several instances have in common; nil if the main finding says it all.
  var causeTitle: Message? {
    guard let main = mainProblem else { return titleOfDifferences }
    if let title = maintenance?.title { return title }
    let names = NodeProblemGroup.names(problemsLikeMain)
    guard !main.namesAll(names), !main.sharedTitle.isEmpty else { return main.title }
    return [main.texts(forNodes: names.count).title, NameList(names).message]
      .joined(separator: Bilingual(": ", "："))
  }

  /// The main problem, and those in which the same happened to other nodes or at other times.
  var problemsLikeMain: [Facts.NodeProblem] {
    guard let main = mainProblem else { return [] }
    let state = (main.kind, main.isOver, main.isRestart)
    return nodeProblems.filter { ($0.kind, $0.isOver, $0.isRestart) == state }.filter(
      main.sharesTitle)
  }

  /// The title for several instances about which the members answer differently; nil for other incidents.
  var titleOfDifferences: Message? {
    guard nodeProblems.isEmpty, findings.count > 1, findings.allSatisfy(\.isFromAnswers),
      hurtInstances.count > 1
    else { return nil }
    let common = findings[0].nodes.affected.filter { node in
      findings.allSatisfy { $0.nodes.affected.contains(node) }
    }
    guard !common.isEmpty else { return WordingSummary.listsDiffer.message }
    return WordingSummary.listsDifferOn(nodes: NameList(common)).message
  }

  /// A title followed by the numbers of affected and dropped instances, and of emptied services.
  func withHarm(_ title: some MessageArgument) -> Message {
    let text = withWrongListings(title)
    guard drops.count > 0 else { return text }
    let count = Counted(drops.number(drops.count).message, drops.count)
    let dropped = WordingDrops.title(count: count, what: text)
    guard !drops.emptyServices.isEmpty else { return dropped.message }
    return WordingDrops.andEmpty(count: drops.emptyServices.count, what: dropped).message
  }

  private func withWrongListings(_ title: some MessageArgument) -> Message {
    guard let count = countForTitle else { return title.message }
    let affected: WordingSummary =
      faults(.deadConnection).contains(where: \.hasUnnamedInstances)
      ? .affectedAtLeast(count: count, what: title) : .affected(count: count, what: title)
    guard !harm.emptiness.isEmpty else { return affected.message }
    return WordingSummary.andEmptied(count: harm.emptiness.instanceCount, what: affected).message
  }

  /// The number of `hurtInstances` for the title; nil if there are none, or if the title names the only one.
  var countForTitle: Int? {
    switch hurtInstances.count {
    case 0: nil
    case 1 where nodeProblems.isEmpty: nil
    case let count: count
    }
  }
}

extension Maintenance {
  /// Nil where the title of the node problems says as much.
  var title: Message? {
    if isLeaving {
      let names = NameList(nodes.sorted())
      guard doneCount < nodes.count else { return WordingMaintenance.left(nodes: names).message }
      return WordingMaintenance.leaving(nodes: names).message
    }
    guard isRollingRestart else { return nil }
    return WordingMaintenance.rollingRestart(done: doneCount, total: memberCount).message
  }
}

extension FindingGroup {
  package var title: Message {
    incident.withHarm(incident.causeTitle ?? lead?.title ?? titleOfRows)
  }

  private var titleOfRows: Message {
    let rows = incident.wrongListings
    return WordingHarm.mayBeStale(
      nodes: NameList(rows.byNode.map(\.node)), service: rows[0].subject.service ?? "?"
    ).message
  }
}
