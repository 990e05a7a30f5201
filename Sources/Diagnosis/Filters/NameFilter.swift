import Analysis
import Detectors
package import Primitives

// Narrows a report to one instance, service, client, node or application.
extension Facts {
  /// The names of the consumers that the report is narrowed to.
  package var askedConsumers: Set<InputText> {
    Set(askedName.map(consumers(named:))?.map(\.name) ?? [])
  }

  package func consumers(named word: InputText) -> [Consumer] { consumers.named(word) }

  /// True if the report has an ip, ip:port, service, client, node or application of that name.
  package func mentions(_ word: InputText) -> Bool {
    nodes.contains { $0.id == word } || findings.contains { $0.names.contains(word) }
      || applications.contains(word) || !consumers(named: word).isEmpty
      || !subjects(named: word).isEmpty
  }

  /// Up to three services, nodes or applications that a mistyped `word` may stand for, nearest first.
  ///
  /// An address gets no suggestion, because a similar address is another instance. A report without a status
  /// lacks the healthy services, which `services` can supply.
  package func names(similarTo word: InputText, including services: [InputText] = []) -> [InputText]
  {
    let known = (status?.serviceNames ?? []).union(allSubjects.compactMap(\.service))
      .union(nodes.map(\.id) + applications + services)
    let typed = word.unredacted.lowercased()
    guard !known.contains(word), typed.contains(where: \.isLetter) else { return [] }
    var candidates = known.sorted().map { (name: $0, text: $0.unredacted.lowercased()) }
    if !typed.contains("@@") { candidates.removeAll { $0.text.contains("@@") } }
    var similar: [InputText] = []
    while similar.count < 3 {
      let nearest = SpellingSuggestion.name(to: typed, in: candidates.map(\.text))
      guard
        let index = candidates.firstIndex(where: { $0.text == nearest })
          ?? candidates.firstIndex(where: { typed.count >= 3 && $0.text.contains(typed) })
      else { break }
      similar.append(candidates.remove(at: index).name)
    }
    return similar
  }

  private var allSubjects: Set<Subject> {
    var all = Set(findings.map(\.subject) + findings.flatMap(\.instances).map(\.subject))
    all.formUnion(findings.flatMap(\.emptyServices))
    all.formUnion(timelines.map(\.subject) + wrongListings.map(\.subject))
    all.formUnion((unresolvedIssues + retriedClicks).map(\.subject))
    all.formUnion(status?.instances.map(\.subject) ?? [])
    for operation in operations { all.formUnion(operation.subjects) }
    return all
  }

  /// The subjects that `word` names.
  ///
  /// Servers do not log the port of a gRPC client, so an ip:port also names its bare ip.
  package func subjects(named word: InputText) -> Set<Subject> {
    let all = allSubjects
    let exact = all.filter { $0.names.contains(word) }
    guard let port = word.port else { return exact }
    let services = Set(exact.map(\.serviceOnly))
    return exact.union(
      all.filter { subject in
        var completed = subject
        completed.port = subject.port ?? port
        return completed.address == word
          && (exact.isEmpty || services.contains(subject.serviceOnly))
      })
  }

  /// The instances that these consumers listed for too long.
  private func subjects(keptBy consumers: Set<InputText>) -> Set<Subject> {
    let kept = timelines.filter { timeline in
      timeline.consumers.contains {
        consumers.contains($0.name)
          && !$0.stalePeriods(timeline.withdrawnPeriods, end: span.to).isEmpty
      }
    }
    let byIP = Dictionary(grouping: kept.map(\.subject), by: \.ip)
    return kept.isEmpty
      ? [] : allSubjects.filter { byIP[$0.ip]?.contains(where: $0.isSame) == true }
  }

  /// The part of the report about `word`, with the node problems and unidentified console actions that may affect it.
  /// - Complexity: O(findings + operations)
  fileprivate func about(_ word: InputText, numbers: IncidentNumbers) -> Facts {
    let isNode = nodes.contains { $0.id == word }
    let asked = Set(consumers(named: word).map(\.name))
    let ownSubjects = subjects(named: word)
    let named = ownSubjects.union(subjects(keptBy: asked))
    let usedNodes = Set(consumers(named: word).compactMap(\.node))
    let services = Set(named.map(\.serviceOnly))
    let open =
      unresolvedIssues.filter { one in
        if isNode { return one.nodes.contains(word) || named.contains(one.subject) }
        let mayBeMeant =
          one.operation != nil && one.subject.ip == nil
          && (one.subject.service == nil || services.contains(one.subject.serviceOnly))
        return named.contains(one.subject) || mayBeMeant
      }
      + clicks(
        among: retriedClicks,
        stillOpenOn: ownSubjects.filter { $0.ip != nil && !$0.serviceOnly.names.contains(word) })
    let operations = operations.filter {
      !named.isDisjoint(with: $0.subjects) || $0.requestedAt?.node == word
    }
    var kept = Set(
      findings.filter { finding in
        // The failed calls of other consumers do not answer a question about this one.
        (finding.calls == nil ? named : ownSubjects).contains(finding.subject)
          || finding.names.contains { $0 == word || asked.contains($0) }
          || finding.calls?.instance == word
          || finding.instances.contains { ownSubjects.contains($0.subject) }
          || !ownSubjects.isDisjoint(with: finding.emptyServices)
      }.map(\.id))
    let rows = wrongListings.filter { named.contains($0.subject) || $0.node == word }
    kept.formUnion(rows.compactMap(\.finding))
    let causes = Set(
      operations.flatMap(\.effects).compactMap(\.lag?.cause) + rows.compactMap(\.cause))
    let problems = nodeProblems.filter { one in
      one.nodes.contains(word) || !kept.isDisjoint(with: one.findings) || causes.contains(one.id)
        || !one.isOver && (!named.isEmpty || !usedNodes.isDisjoint(with: one.nodes))
    }
    if !named.isEmpty {
      let explainedElsewhere = consequenceIDs.subtracting(problems.flatMap(\.findings))
      kept.formUnion(
        Set(findings.filter(isOpenNodeFault).map(\.id)).subtracting(explainedElsewhere))
    }
    var copy = without(findings: Set(findings.map(\.id)).subtracting(kept))
    (copy.unresolvedIssues, copy.operations, copy.nodeProblems) = (open, operations, problems)
    (copy.wrongListings, copy.unfilteredNumbers) = (rows, numbers)
    for index in problems.indices {
      copy.nodeProblems[index].findings.removeAll { !kept.contains($0) }
      if !isNode {
        copy.nodeProblems[index].missingInstances.removeAll { !$0.subject.names.contains(word) }
      }
    }
    copy.timelines = timelines.compactMap { timeline in
      let own = timeline.consumers.filter { asked.contains($0.name) }
      var timeline = timeline
      timeline.consumers = own + timeline.consumers.filter { !asked.contains($0.name) }
      return isNode && asked.isEmpty || named.contains(timeline.subject) || !own.isEmpty
        ? timeline : nil
    }
    if !isNode {
      for index in copy.findings.indices {
        copy.findings[index].instances.removeAll { !named.contains($0.subject) }
        copy.findings[index].emptyServices.removeAll { !services.contains($0) }
      }
      let listed = Set(services.map(\.listedService))
      copy.instanceCounts?.services.removeAll { !listed.contains($0.subject) }
    }
    (copy.uncited, copy.askedName) = ([:], word)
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

extension Facts.Operation {
  /// The operation's subject and all of its candidate subjects.
  fileprivate var subjects: [Facts.Subject] { [subject] + candidates.map(\.subject) }
}

extension Diagnosis {
  /// The part about an instance, service, client, node or application.
  package func about(_ word: InputText) -> Diagnosis {
    Diagnosis(facts.about(word, numbers: numbers))
  }
}
