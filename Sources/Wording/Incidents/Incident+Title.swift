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
    return nodeProblems.filter {
      $0.kind == main.kind && $0.isOver == main.isOver && $0.isRestart == main.isRestart
        && $0.sharedTitle == main.sharedTitle
    }
  }

  /// The title for several instances about which the members answer differently; nil for other incidents.
  var titleOfDifferences: Message? {
    guard nodeProblems.isEmpty, findings.count > 1, findings.allSatisfy(\.isFromAnswers),
      hurtInstances.count > 1
    else { return nil }
    let common = findings[0].nodes.affected.filter { node in
      findings.allSatisfy { $0.nodes.affected.contains(node) }
    }
    return common.isEmpty
      ? WordingSummary.listsDiffer.message
      : WordingSummary.listsDifferOn(nodes: NameList(common)).message
  }

  /// A title followed by the numbers of affected and dropped instances, and of emptied services.
  func withHarm(_ title: some MessageArgument) -> Message {
    let text = withWrongListings(title)
    guard drops.count > 0 else { return text }
    let count = Counted(drops.number(drops.count).message, drops.count)
    let (dropped, emptyCount) = (
      WordingDrops.title(count: count, what: text), drops.emptyServices.count
    )
    return (emptyCount > 0 ? WordingDrops.andEmpty(count: emptyCount, what: dropped) : dropped)
      .message
  }

  private func withWrongListings(_ title: some MessageArgument) -> Message {
    guard let count = countForTitle else { return title.message }
    let affected: WordingSummary =
      faults(.deadConnection).contains(where: \.hasUnnamedInstances)
      ? .affectedAtLeast(count: count, what: title) : .affected(count: count, what: title)
    let emptied = harm.emptiness.instanceCount
    return (emptied > 0 ? WordingSummary.andEmptied(count: emptied, what: affected) : affected)
      .message
  }

  /// The number of `hurtInstances` for the title; nil if there are none, or if the title names the only one.
  var countForTitle: Int? {
    let count = hurtInstances.count
    return count > (nodeProblems.isEmpty ? 1 : 0) ? count : nil
  }
}

extension Maintenance {
  /// Nil where the title of the node problems says as much.
  var title: Message? {
    if isLeaving {
      let names = NameList(nodes.sorted())
      let title: WordingMaintenance =
        doneCount < nodes.count ? .leaving(nodes: names) : .left(nodes: names)
      return title.message
    }
    return isRollingRestart
      ? WordingMaintenance.rollingRestart(done: doneCount, total: memberCount).message : nil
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
