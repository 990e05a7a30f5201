internal import Analysis

// Narrows a report to one instance, service, client or node.
extension Report {
  /// True if the report has an ip, ip:port, service, client or node of that name.
  package func mentions(_ word: String) -> Bool {
    nodes.contains { $0.id == word } || findings.contains { $0.names.contains(word) }
      || !subjects(named: word).isEmpty
  }

  /// The subjects that `word` names.
  ///
  /// Servers do not log the port of a gRPC client, so an ip:port also names its bare ip.
  private func subjects(named word: String) -> Set<Subject> {
    var all = Set(findings.map(\.subject))
    all.formUnion(timelines.map(\.subject))
    all.formUnion(unresolvedIssues.map(\.subject))
    for operation in operations { all.formUnion(operation.subjects) }
    let exact = all.filter { $0.names.contains(word) }
    guard let port = word.split(separator: ":").last.flatMap({ Int($0) }) else { return exact }
    let services = Set(exact.map(\.serviceOnly))
    return exact.union(
      all.filter { subject in
        var completed = subject
        completed.port = subject.port ?? port
        return completed.address == word
          && (exact.isEmpty || services.contains(subject.serviceOnly))
      })
  }

  /// The part of the report about `word`, with the node problems and unidentified console actions that may affect it.
  /// - Complexity: O(findings + operations)
  package func about(_ word: String) -> Report {
    let isNode = nodes.contains { $0.id == word }
    let named = subjects(named: word)
    let services = Set(named.map(\.serviceOnly))
    let open = unresolvedIssues.filter { one in
      if isNode { return one.nodes.contains(word) || named.contains(one.subject) }
      let mayBeMeant =
        one.operation != nil && one.subject.ip == nil
        && (one.subject.service == nil || services.contains(one.subject.serviceOnly))
      return named.contains(one.subject) || mayBeMeant
    }
    let operations = operations.filter {
      !named.isDisjoint(with: $0.subjects) || $0.requestedAt?.node == word
    }
    var kept = Set(
      findings.filter { named.contains($0.subject) || $0.names.contains(word) }.map(\.id))
    let causes = Set(operations.flatMap(\.effects).compactMap(\.lag?.cause))
    let problems = nodeProblems.filter { one in
      one.nodes.contains(word) || !kept.isDisjoint(with: one.findings) || causes.contains(one.id)
        || !one.isOver && !named.isEmpty
    }
    if !named.isEmpty {
      let explainedElsewhere = consequenceIDs.subtracting(problems.flatMap(\.findings))
      kept.formUnion(
        Set(findings.filter(isOpenNodeFault).map(\.id)).subtracting(explainedElsewhere))
    }
    var copy = without(findings: Set(findings.map(\.id)).subtracting(kept))
    (copy.unresolvedIssues, copy.operations, copy.nodeProblems) = (open, operations, problems)
    for index in problems.indices {
      copy.nodeProblems[index].findings.removeAll { !kept.contains($0) }
      if !isNode {
        copy.nodeProblems[index].missingInstances.removeAll { !$0.subject.names.contains(word) }
      }
    }
    copy.timelines.removeAll { !named.contains($0.subject) && !isNode }
    copy.uncited = [:]
    // Otherwise the answer would say that all nodes were healthy.
    if problems.isEmpty { copy.includesNodeProblems = false }
    return copy
  }

  /// True for a fault of a whole Nacos node that continues when the logs end.
  private func isOpenNodeFault(_ finding: Finding) -> Bool {
    finding.isLeftToDo && finding.subject == Subject() && !finding.isAboutLogs
      && finding.disposition != .toCheck
      && !finding.nodes.affected.contains(where: applications.contains)
  }
}

extension Report.Operation {
  /// The operation's subject and all of its candidate subjects.
  fileprivate var subjects: [Report.Subject] { [subject] + candidates.map(\.subject) }
}
