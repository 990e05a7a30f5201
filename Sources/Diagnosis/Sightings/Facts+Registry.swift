import Analysis
import Detectors
package import Input
import Primitives

extension Facts {

  /// Merges the newest of the files that `collect` stored, unless it is later than `until`.
  package mutating func merge(storedAnswers files: [Path], until: Int64?, withFindings: Bool) {
    var stored: [(file: InputText, registry: Registry)] = []
    for file in files {
      if let registry = Registry(file: file), registry.span.to != nil {
        stored.append((InputText(file.text), registry))
      } else {
        inputProblems.append(InputProblem(InputText(file.text), WordingRegistry.unreadable))
      }
    }
    guard let newest = stored.max(by: { $0.registry.span.to ?? 0 < $1.registry.span.to ?? 0 }),
      let at = newest.registry.span.to, at <= until ?? .max
    else { return }
    let isZoneKnown = !nodes.contains { $0.zone.last?.basis == .assumed }
    if isZoneKnown, let end = span.to, end - at > RegistryMerger.maxLogAgeMs {
      return inputProblems.append(InputProblem(newest.file, WordingRegistry.outdated))
    }
    merge(newest.registry, withFindings: withFindings)
  }

  /// Adds the answers of the members: as states, ports, findings, and as the outcome of what the logs leave open.
  ///
  /// `status`, if there is one, must have a row for every instance.
  package mutating func merge(_ answers: Registry, withFindings: Bool) {
    let names = MemberNames(answers.members, servers: input.logs == .applications ? [] : nodes)
    addNodes(of: answers, names)
    if input.hasRecords { fillPorts(from: answers.ports) }
    if let logged = status { status = RegistryMerger(answers, names: names, into: logged).status }
    instanceCounts?.merge(answers, names)
    if !answers.answering.isEmpty { shutdown = nil }
    let lasting = answers.differences.lasting
    let shown = lasting.prefix(ListDifferences.maxCount).map { Finding($0, names, at: span.to) }
    let open = nodeProblems.indices.filter { !nodeProblems[$0].isOver }
    assessment.overrule(by: answers) { names[$0] }
    for index in open where nodeProblems[index].isOver { nodeProblems[index].rewordAsEnded() }
    assessment.settleIssues(by: answers, differences: shown) { names[$0] }
    if withFindings {
      let ended = answers.differences.ended.map { Finding($0, names, at: span.to) }
      setFindings(findings + withDeadCopyAdvice(shown, answers) + ended)
      if lasting.count > shown.count {
        omittedCounts["findings", default: 0] += lasting.count - shown.count
      }
      assessment.addWrongListings(of: shown + ended)
      assessment.explainDifferences()
    }
    add(answers.lastingConditions, of: answers.clusterMembers) { names[$0] }
  }

  /// Advises to wait for an extra instance, if a member has just restarted and the members reach each other.
  private func withDeadCopyAdvice(_ differences: [Finding], _ answers: Registry) -> [Finding] {
    guard answers.isComplete, members.allSatisfy(\.isWell),
      answers.restartExpiry ?? .min > answers.span.to ?? 0
    else { return differences }
    return differences.map { one in
      var one = one
      if one.matches(.listsDiffer, .main) { one.advice = [WordingRegistry.deadCopy.message] }
      return one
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
    summary.notes = answers.notes.map(\.message)
    registry = summary
    if !answers.members.isEmpty { members = answers.memberRows(names) }
    inputProblems += answers.doubts.map {
      InputProblem(source: InputText($0.source), message: $0.reason.message, isDoubt: true)
    }
    inputProblems += answers.failures.map { InputProblem(names[$0.source], $0.reason) }
    guard !answers.members.isEmpty else { return }
    inputProblems += names.unmatched.map { InputProblem($0.id, WordingRegistry.noMember) }
  }
}

extension InstanceCounts {
  /// Replaces the numbers from the logs with those of the members that answered.
  fileprivate mutating func merge(_ answers: Registry, _ names: MemberNames) {
    let members = answers.members.filter { $0.answersSince != nil }
    let disputes = answers.differences.lasting.filter { $0.split.kind != .attributes }
    let disputed = Dictionary(disputes.map { ($0.instance.service, 1) }, uniquingKeysWith: +)
    let unlogged = answers.services.subtracting(
      services.compactMap { Registry.Service($0.subject) })
    services += unlogged.map { Service(subject: $0.subject(at: nil)) }
    for index in services.indices {
      guard let service = Registry.Service(services[index].subject),
        answers.namespaces[service.namespace] != nil
      else { continue }
      for member in members {
        let node = names[member.address]
        let count = member.lists[service]?.values.count { $0.state.isListed == true }
        services[index].listed.removeAll { $0.node == node }
        services[index].listed.append((node, count ?? 0))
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
}

extension Facts.Finding {
  /// Describes a lasting difference; `end` is the end of the report.
  fileprivate init(_ difference: ListDifferences.Difference, _ names: MemberNames, at end: Int64?) {
    let (subject, split) = (difference.instance.subject, difference.split)
    let variant: RuleVariant =
      switch split.kind {
      case .extra: .main
      case .missing: .missing
      case .offline: .offline
      case .attributes: .differing
      }
    let affected = split.affected.map { names[$0] }
    let instance: InputText = "\(subject.address ?? "") (\(subject.service ?? ""))"
    let texts = ProblemTexts(.listsDiffer, variant.rawValue) { name in
      switch RulePlaceholder(rawValue: name) {
      case .subject: instance.message
      case .affected: NameList(affected).message
      case .others: NameList(split.others.map { names[$0] }).message
      default: nil
      }
    }
    let parts = [subject.namespace, subject.group, subject.service, subject.address]
    self.init(
      id: FactsBuilder.id("f-", parts.compactMap { $0?.unredacted } + [String(difference.began)]),
      rule: Rule.listsDiffer.rawValue, variant: variant.rawValue,
      severity: difference.severity, verdict: difference.verdict,
      subject: subject, nodes: Facts.NodeRoles(affected: affected),
      interval: Facts.Interval(
        from: difference.began, to: difference.ended ?? max(difference.began, end ?? 0)),
      healed: difference.ended != nil, title: texts.title, text: texts.text,
      advice: texts.advice.map { AdviceFormatter.safe($0) },
      restsOnAnswers: true)
    if split.kind == .extra, healed == false,
      (interval.to ?? start) - start > Tolerance.deadConnection
    {
      advice.append(
        AdviceFormatter.safe(WordingRegistry.restartRemoves(affected: NameList(affected))))
    }
  }
}
