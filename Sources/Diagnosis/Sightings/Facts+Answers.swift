import Cluster
import Detectors
import Events
package import Primitives

extension Facts {
  /// The facts with the newest of the answers that `collect` stored, unless those are later than `until`.
  ///
  /// A file that could not be read has no registry.
  package func applying(
    stored files: [(name: InputText, answers: Registry?)], until: Int64?, withFindings: Bool
  ) -> Facts {
    var facts = self
    var newest: (name: InputText, answers: Registry)?
    for (name, answers) in files {
      guard let answers, let at = answers.span.to else {
        facts.inputProblems.append(InputProblem(name, .unreadableAnswers))
        continue
      }
      if at > newest?.answers.span.to ?? .min { newest = (name, answers) }
    }
    guard let newest, newest.answers.span.end <= until ?? .max else { return facts }
    let isZoneKnown = !nodes.contains { $0.zone.last?.basis == .assumed }
    if isZoneKnown, let end = span.to, end - newest.answers.span.end > LoggedStatus.maxAgeMs {
      facts.inputProblems.append(InputProblem(newest.name, .outdatedAnswers))
      return facts
    }
    return facts.applying(newest.answers, withFindings: withFindings)
  }

  /// The facts with the answers of the members: as states, ports, findings, and as the outcome of what the logs leave open.
  ///
  /// `status`, if there is one, must have a row for every instance.
  package func applying(_ registry: Registry, withFindings: Bool) -> Facts {
    let names = MemberNames(registry.members, servers: input.logs == .applications ? [] : nodes)
    let answers = MemberAnswers(registry, names: names)
    var facts = self
    facts.addNodes(of: registry, names)
    if facts.input.hasRecords { facts.fillPorts(from: registry.ports) }
    if status != nil { facts.status = answers.status(after: LoggedStatus(facts)) }
    facts.instanceCounts?.merge(registry, names)
    if !registry.answering.isEmpty { facts.shutdown = nil }
    facts.endOutages(of: registry.answering, names)
    for row in facts.wrongListings where !row.isOver {
      if let sighting = answers.sighting(of: row.subject, on: row.node) { facts.apply(sighting) }
    }
    facts.continueRemovals(with: answers)
    let differences = AnswerFindings(registry, names: names, facts: facts)
    facts.settleIssues(by: registry, differences: differences.open, names)
    if withFindings { facts.add(differences) }
    facts.add(registry.lastingConditions, of: registry.clusterMembers) { names[$0] }
    return facts
  }

  /// Ends the outage of each node that has answered since, although its logs do not show the start yet.
  private mutating func endOutages(of answering: [Registry.Member], _ names: MemberNames) {
    for (index, problem) in nodeProblems.enumerated() where problem.kind == .down {
      guard !problem.isOver, !problem.hasLeft,
        let since = answering.first(where: { [names[$0.address]] == problem.nodes })?.answersSince,
        since > problem.start + Tolerance.longestStop
      else { continue }
      nodeProblems[index].endOutage(at: since)
    }
  }

  /// Removes the issues that complete answers refute, and names the instance of a lag that their differences confirm.
  private mutating func settleIssues(
    by answers: Registry, differences: [Finding], _ names: MemberNames
  ) {
    guard answers.isComplete else {
      // An instance that each lagging node has dropped needs no answer from the others.
      return unresolvedIssues.removeAll { $0.isLag && answers.showsRemoval(of: $0, names) }
    }
    unresolvedIssues.removeAll(where: answers.refutes)
    for (index, lag) in unresolvedIssues.enumerated() where lag.isLag {
      guard !lag.isCertain || lag.subject.port == nil,
        let difference = differences.first(where: { $0.confirms(lag) })
      else { continue }
      unresolvedIssues[index].subject = difference.subject
      unresolvedIssues[index].observation = .answers(difference)
      unresolvedIssues[index].isCertain = true
      if !lag.isCertain, lag.cause == nil { unresolvedIssues[index].repair = .like(difference) }
    }
  }

  private mutating func addNodes(of answers: Registry, _ names: MemberNames) {
    var summary = RegistrySummary()
    summary.instanceCount = answers.services.reduce(0) { $0 + answers.addresses(of: $1).count }
    summary.shortNames = MemberNames.shortened(answers.members.map(\.address))
    let hasLogs = input.hasRecords
    if !hasLogs { span = answers.span }
    for member in answers.members {
      let name = names[member.address]
      summary.members.append((name, answers.failures.first { $0.source == member.address }?.since))
      if !hasLogs, !nodes.contains(where: { $0.id == name }) {
        var node = Node()
        node.id = name
        let offset = RFC3339.offset(minutes: answers.zoneMinutes)
        node.zone = [Zone(offset: offset, basis: .machine, from: nil)]
        nodes.append(node)
      }
      guard let index = nodes.firstIndex(where: { $0.id == name }) else { continue }
      if nodes[index].addresses.isEmpty { nodes[index].addresses = [InputText(member.address)] }
      nodes[index].version = nodes[index].version ?? member.version.map { (InputText($0), "api") }
    }
    summary.notes = answers.notes
    registry = summary
    if !answers.members.isEmpty { members = answers.memberRows(names) }
    inputProblems += answers.doubts.map { InputProblem(InputText($0.source), .doubt($0.reason)) }
    inputProblems += answers.failures.map { InputProblem(names[$0.source], .error($0.reason)) }
    guard !answers.members.isEmpty else { return }
    inputProblems += names.unmatched.map { InputProblem($0.id, .noMember) }
  }
}

extension Facts.Finding {
  /// Whether this difference between the answers shows the instance that the nodes of a lag still list.
  fileprivate func confirms(_ lag: Facts.UnresolvedIssue) -> Bool {
    guard severity == .critical, !matches(.listsDiffer, .missing),
      nodes.affected.sorted() == lag.nodes.sorted(),
      [nil, Registry.Service(subject)].contains(Registry.Service(lag.subject))
    else { return false }
    return subject.completesAddress(of: lag.subject)
  }
}

extension InstanceCounts {
  /// Replaces the numbers from the logs with those of the members that answered.
  fileprivate mutating func merge(_ answers: Registry, _ names: MemberNames) {
    let members = answers.answering
    let disputes = answers.differences.lasting.filter { $0.split.kind != .attributes }
    let disputed = Dictionary(disputes.map { ($0.instance.service, 1) }, uniquingKeysWith: +)
    let unlogged = answers.services.subtracting(
      services.compactMap { Registry.Service($0.subject) })
    services += unlogged.map { Service(subject: $0.subject()) }
    for index in services.indices {
      guard let service = answers.askedService(of: services[index].subject) else { continue }
      for member in members {
        let node = names[member.address]
        let count = member.list(of: service).values.count { $0.state.isListed == true }
        services[index].listed.removeAll { $0.node == node }
        services[index].listed.append((node, count))
      }
      let logged = answers.isComplete ? 0 : services[index].disputed
      services[index].disputed = max(logged, disputed[service] ?? 0)
    }
  }
}

extension Registry {
  fileprivate var ports: InstancePorts {
    var ports = InstancePorts()
    for service in services {
      for address in addresses(of: service) {
        ports.record(
          namespace: service.namespace, group: service.group, service: service.name, ip: address.ip,
          port: address.port)
      }
    }
    return ports
  }

  /// Whether all nodes of an issue have answered, and none of them lists its instance.
  fileprivate func showsRemoval(of issue: Facts.UnresolvedIssue, _ names: MemberNames) -> Bool {
    let asked = answering.filter { issue.nodes.contains(names[$0.address]) }
    guard !asked.isEmpty, asked.count == issue.nodes.count else { return false }
    return asked.allSatisfy { listing(of: issue.subject, on: $0)?.state.isListed == false }
  }

  /// Whether complete answers show that an issue from the logs is over.
  fileprivate func refutes(_ issue: Facts.UnresolvedIssue) -> Bool {
    guard let service = Service(issue.subject) else {
      return issue.isLag && differences.open.isEmpty
    }
    guard namespaces[service.namespace] != nil else { return false }
    if issue.kind == .empty { return members.allSatisfy { $0.hasOnlineInstance(of: service) } }
    guard let address = issue.subject.listedAddress else {
      return issue.isLag && !differences.services.contains(service)
    }
    return members.allSatisfy { $0.lists[service]?[address]?.state.isListed != true }
  }
}
