import Primitives

/// Texts about groups of node problems.
extension Wording {
  /// The group's title, with the numbers of nodes and repetitions if it is summarised.
  func title(_ problems: NodeProblemGroup) -> RichText {
    let count = problems.names.count
    guard problems.isFolded else { return localized(problems.first.title) }
    let title =
      count == 1
      ? localized(problems.first.title)
      : words(problems.first.texts(forNodes: count).title)
    let times = count == 1 ? problems.all.map { [$0] } : problems.times
    guard times.count > 1, let last = times.last else { return title }
    let time = period(last.interval, isOver: problems.first.isOver)
    return title + words(WordingAnswer.again(count: times.count, time: time))
  }

  /// The first few affected nodes, followed by the number of remaining ones.
  func abbreviatedNames(of problems: NodeProblemGroup) -> RichText {
    abbreviatedNodes(problems.names)
  }

  /// All names of a usual cluster's nodes.
  ///
  /// Of many, only the first few and the number of remaining ones.
  func abbreviatedNodes(_ names: [InputText]) -> RichText {
    abbreviatedList(
      names, names.count > NodeProblemGroup.manyNodes ? Wording.maxNames : names.count)
  }

  /// The advice for a group of node problems.
  func advice(_ problems: NodeProblemGroup) -> [Message] {
    guard problems.isFolded, problems.names.count > 1 else { return problems.first.advice }
    return problems.first.texts(forNodes: problems.names.count).advice
  }

  // MARK: consequences

  /// One sentence per set of nodes with missing instances, naming the services, or the instance if it is the only one.
  func lacking(_ one: Facts.NodeProblem) -> [RichText] {
    one.missingInstances.grouped(by: \.nodes).map { group in
      let names = group.map(\.subject).grouped(by: \.serviceOnly).map { instances in
        subject(instances.count == 1 ? instances[0].short : instances[0].serviceOnly)
      }
      return words(
        WordingAnswer.lacking(
          count: group.count,
          names: abbreviatedList(names, Wording.maxNames, separator: words.listComma),
          nodes: abbreviatedList(group[0].nodes, NodeProblemGroup.manyNodes)))
    }
  }
}

extension Facts {
  /// The indices of the findings that no node problem caused, and of all failed calls and results of operations.
  var independentFindings: [Int] {
    let listed = consequenceIDs
    return findings.borrowed.indices {
      !listed.contains($0.id) || $0.isOperationResult || $0.calls != nil
    }
  }
}

extension Facts.Finding {
  /// True if the finding reports a bad result of a requested operation.
  fileprivate var isOperationResult: Bool {
    severity >= .warning && subject != Facts.Subject()
      && (nodes.operated != nil || nodes.executed != nil)
  }
}
