import Cluster
import Detectors
import Events
package import Primitives

// Narrows the facts to one instance, service, client, node or application.
extension Facts {
  /// The names of the consumers that the facts are narrowed to.
  package var askedConsumers: Set<InputText> {
    Set(askedName.map(consumers(named:))?.map(\.name) ?? [])
  }

  package func consumers(named word: InputText) -> [Consumer] { consumers.named(word) }

  /// True if the facts have an ip, ip:port, service, client, node or application of that name.
  package func mentions(_ word: InputText) -> Bool {
    let writers = nodes.map(\.id) + applications
    return writers.contains(word) || findings.contains { $0.names.contains(word) }
      || !consumers(named: word).isEmpty || !subjects(named: word).isEmpty
      || !connections(from: word).isEmpty
  }

  /// Up to three services, nodes or applications that a mistyped `word` may stand for, nearest first.
  ///
  /// An address gets no suggestion, because a similar address is another instance. Facts without a status
  /// lack the healthy services, which `services` can supply.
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
    all.formUnion(findings.flatMap(\.emptyServices) + providerChanges.map(\.subject))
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
    guard word.port != nil else { return exact }
    let services = Set(exact.map(\.serviceOnly))
    let portless = all.filter { $0.port == nil && $0.mayHave(address: word) }
    return exact.union(portless.filter { exact.isEmpty || services.contains($0.serviceOnly) })
  }

  /// The instances that these consumers listed for too long.
  fileprivate func subjects(keptBy consumers: Set<InputText>) -> Set<Subject> {
    let kept = timelines.filter { timeline in
      timeline.consumers.lazy.filter { consumers.contains($0.name) }
        .contains { !$0.stalePeriods(timeline.withdrawnPeriods, end: span.to).isEmpty }
    }
    guard !kept.isEmpty else { return [] }
    let byIP = Dictionary(grouping: kept.map(\.subject), by: \.ip)
    return allSubjects.filter { byIP[$0.ip, default: []].contains(where: $0.isSame) }
  }
}

/// Selects the facts about a word, with the node problems and unidentified console actions that may affect it.
private struct NameFilter {
  private let facts: Facts
  private let word: InputText
  private let isNode: Bool
  private let consumers: Set<InputText>
  /// The subjects that the word itself names.
  private let named: Set<Facts.Subject>
  /// Those, and the instances that the consumers listed for too long.
  private let subjects: Set<Facts.Subject>
  private let services: Set<Facts.Subject>

  init(_ facts: Facts, about word: InputText) {
    self.facts = facts
    self.word = word
    isNode = facts.nodes.contains { $0.id == word }
    consumers = Set(facts.consumers(named: word).map(\.name))
    named = facts.subjects(named: word)
    subjects = named.union(facts.subjects(keptBy: consumers))
    services = Set(subjects.map(\.serviceOnly))
  }

  /// - Complexity: O(findings + operations)
  func narrowed() -> Facts {
    var part = facts
    part.unresolvedIssues = facts.unresolvedIssues.filter(includes) + clicksStillOpen
    let services = Set(subjects.map(\.listedService))
    part.listReadings.removeAll { !services.contains($0.service) }
    part.operations.removeAll {
      subjects.isDisjoint(with: $0.subjects) && $0.requestedAt?.node != word
    }
    part.wrongListings.removeAll { !subjects.contains($0.subject) && $0.node != word }
    var kept = Set(
      facts.findings.filter(includes).map(\.id) + part.wrongListings.compactMap(\.finding))
    part.nodeProblems = nodeProblems(behind: part, findings: kept)
    if !subjects.isEmpty {
      let explainedElsewhere = facts.consequenceIDs.subtracting(part.consequenceIDs)
      let faults = facts.findings.filter(isOpenNodeFault).map(\.id)
      kept.formUnion(faults.filter { !explainedElsewhere.contains($0) })
    }
    part.findings.removeAll { !kept.contains($0.id) }
    part.removeConsequences { !kept.contains($0) }
    part.timelines = facts.timelines.compactMap(narrowed)
    if !isNode { removeOtherInstances(from: &part) }
    part.providerChanges.removeAll { change in
      !subjects.contains(change.subject) && !change.deliveries.contains { $0.node == word }
    }
    part.uncited = [:]
    part.askedName = word
    part.mayHideHarm = mayHideHarm
    // Otherwise the answer would say that all nodes were healthy.
    if part.nodeProblems.isEmpty { part.includesNodeProblems = false }
    return part
  }

  /// True if the logs do not show all that a node listed of a named instance, or a wrong listing may be of it.
  private var mayHideHarm: Bool {
    let timelines = facts.timelines.filter { named.contains($0.subject) }
    if timelines.contains(where: { !$0.nodesNotShown.isEmpty }) { return true }
    return facts.wrongListings.borrowed.contains { row in
      row.subject.ip == nil && services.contains(row.subject.serviceOnly)
    }
  }

  private func includes(_ issue: Facts.UnresolvedIssue) -> Bool {
    if subjects.contains(issue.subject) { return true }
    if isNode { return issue.nodes.contains(word) }
    // A request that names no instance may have been meant for this one.
    guard issue.operation != nil, issue.subject.ip == nil else { return false }
    return issue.subject.service == nil || services.contains(issue.subject.serviceOnly)
  }

  private func includes(_ finding: Facts.Finding) -> Bool {
    // The failed calls of other consumers do not answer a question about this one.
    if (finding.isAboutCalls ? named : subjects).contains(finding.subject) { return true }
    return finding.names.contains { $0 == word || consumers.contains($0) }
      || finding.calls?.instance == word
      || finding.instances.contains { named.contains($0.subject) }
      || !named.isDisjoint(with: finding.emptyServices)
  }

  /// The repeated clicks that may have been meant for a named instance, unless that has been taken away.
  private var clicksStillOpen: [Facts.UnresolvedIssue] {
    let instances = named.filter { $0.ip != nil && !$0.serviceOnly.names.contains(word) }
    let removed = facts.timelines.filter { $0.removalPeriods.last.map { $0.to == nil } == true }
    let online = instances.filter { instance in
      !removed.contains { $0.subject.isSame(as: instance) }
    }
    return facts.retriedClicks.filter { click in
      guard click.subject.ip == nil else { return instances.contains(click.subject) }
      return online.contains { $0.serviceOnly == click.subject.serviceOnly }
    }
  }

  /// The problems of the named node, those that caused something selected, and the ongoing ones that still may.
  private func nodeProblems(behind part: Facts, findings: Set<String>) -> [Facts.NodeProblem] {
    let lagCauses = part.operations.flatMap(\.overdue).compactMap(\.cause)
    let causes = Set(lagCauses + part.wrongListings.compactMap(\.cause))
    let usedNodes = Set(facts.consumers(named: word).compactMap(\.node))
    return facts.nodeProblems.filter { problem in
      let isCause = causes.contains(problem.id) || !findings.isDisjoint(with: problem.findings)
      if isCause || problem.nodes.contains(word) { return true }
      return !problem.isOver && (!subjects.isEmpty || !usedNodes.isDisjoint(with: problem.nodes))
    }
  }

  /// True for a fault of a whole Nacos node that continues when the logs end.
  private func isOpenNodeFault(_ finding: Facts.Finding) -> Bool {
    guard finding.isLeftToDo, finding.disposition != .toCheck, !finding.isBesideRegistry else {
      return false
    }
    return finding.subject == Facts.Subject() && !finding.isAboutLogs
      && !finding.nodes.affected.contains(where: facts.applications.contains)
  }

  /// The timeline with the asked consumers first; nil if it is about something else.
  private func narrowed(_ timeline: Facts.Timeline) -> Facts.Timeline? {
    let asked = timeline.consumers.filter { consumers.contains($0.name) }
    let isOnlyNode = isNode && consumers.isEmpty
    guard isOnlyNode || subjects.contains(timeline.subject) || !asked.isEmpty else { return nil }
    var timeline = timeline
    timeline.consumers = asked + timeline.consumers.filter { !consumers.contains($0.name) }
    return timeline
  }

  private func removeOtherInstances(from part: inout Facts) {
    for index in part.nodeProblems.indices {
      part.nodeProblems[index].missingInstances.removeAll { !$0.subject.names.contains(word) }
    }
    for index in part.findings.indices {
      part.findings[index].instances.removeAll { !subjects.contains($0.subject) }
      part.findings[index].emptyServices.removeAll { !services.contains($0) }
    }
    let listed = Set(services.map(\.listedService))
    part.instanceCounts?.services.removeAll { !listed.contains($0.subject) }
  }
}

extension Facts.Operation {
  /// The operation's subject and all of its candidate subjects.
  fileprivate var subjects: [Facts.Subject] { [subject] + candidates.map(\.subject) }
}

extension Diagnosis {
  /// The part about an instance, service, client, node or application.
  package func about(_ word: InputText) -> Diagnosis {
    var part = NameFilter(facts, about: word).narrowed()
    part.relate(to: self)
    return Diagnosis(part)
  }
}
