import Primitives

/// The sightings in the answers of the members, and the status that they give.
struct MemberAnswers {
  private typealias Instance = ListDifferences.Instance

  private let registry: Registry
  private let names: MemberNames
  /// The differences that have lasted, by IP.
  private let differences: [InputText?: [ListDifferences.Difference]]
  /// The members without an answer, whose unknown states would make every instance need attention.
  private let silentNodes: [InputText]
  /// The member that lacks many instances, if there is one.
  private let incomplete: [String]?
  private let restartExpiry: Int64?

  init(_ registry: Registry, names: MemberNames) {
    self.registry = registry
    self.names = names
    silentNodes = registry.failures.map { names[$0.source] }
    incomplete = registry.conditions.faults.first { $0.problem.kind == .missingCopy }?.members
    restartExpiry = registry.restartExpiry
    differences = Dictionary(grouping: registry.differences.lasting) {
      InputText($0.instance.address.ip)
    }
  }

  /// What a node says about the instance or, without a port, about any at its IP; nil if it has not answered.
  func sighting(of subject: Facts.Subject, on node: InputText) -> Sighting? {
    guard registry.span.to != nil,
      let member = registry.members.first(where: { $0.isAnswering && names[$0.address] == node }),
      let listing = registry.listing(of: subject, on: member)
    else { return nil }
    return sighting(of: subject, as: listing, by: member)
  }

  private func sighting(
    of subject: Facts.Subject, as listing: Registry.Listing, by member: Registry.Member
  ) -> Sighting? {
    guard let answersSince = member.answersSince, let service = Registry.Service(subject),
      let firstRead = registry.namespaces[service.namespace]
    else { return nil }
    let own = differences[subject.ip, default: []].filter { difference in
      difference.instance.service == service
        && [nil, difference.instance.address.port].contains(subject.port)
    }
    let surplus = own.first { [.extra, .offline].contains($0.split.kind) }
    let isAlone = surplus?.split.affected.contains(member.address) == true
    let answer = Sighting.Answer(
      at: registry.span.end, since: max(answersSince, firstRead), changedAt: listing.changedAt,
      doubtfulUntil: registry.provesAbsence(from: member), isDisputed: !own.isEmpty,
      listedAloneSince: isAlone ? surplus?.began : nil)
    return Sighting(
      subject: subject, node: names[member.address], state: listing.state, weight: listing.weight,
      source: .answer(answer))
  }

  /// The status with a row for every instance that the logs or the answers name.
  func status(after logged: LoggedStatus) -> ClusterStatus {
    var status = logged.status
    status.restartedNode = registry.restartedMember.map { names[$0] }
    let asked = registry.members.map { names[$0.address] }
    status.nodes += asked.filter { !logged.status.nodes.contains($0) }
    status.membersWithoutLogs.removeAll(
      where: registry.members.map { InputText($0.address) }.contains)
    if !registry.answering.isEmpty { status.at = registry.span.to }
    if registry.isComplete { status.damagedLogs.removeAll { $0.application == nil } }
    let nodes = status.nodes
    status.instances = rows(besides: logged.status.instances).map { row in
      if let service = registry.askedService(of: row.subject) {
        return answered(row, of: service, nodes: nodes, after: logged)
      }
      var unasked = row
      let namespace = row.subject.listedService.namespace ?? ""
      unasked.markUnknown(on: nodes) { _ in .notAsked(namespace: namespace) }
      return unasked
    }
    return status
  }

  /// The rows of the logs that are still of use, and an empty one for each further instance.
  private func rows(besides logged: [ClusterStatus.Row]) -> [ClusterStatus.Row] {
    var seen: Set<Instance> = []
    // Server logs name a gRPC instance without its port, so a consumer's log may give it a second row.
    var rows = logged.sorted(on: { -$0.consumers.count }, by: <).filter { row in
      guard let service = registry.askedService(of: row.subject) else { return true }
      guard let address = row.subject.listedAddress else { return isStillOfUse(row, of: service) }
      return seen.insert(Instance(service: service, address: address)).inserted
    }
    for service in registry.services {
      for address in registry.addresses(of: service)
      where !seen.contains(Instance(service: service, address: address)) {
        rows.append(ClusterStatus.Row(subject: service.subject(at: address)))
      }
    }
    return rows
  }

  /// Whether a row without a port says more than the answers: that its instance has left.
  ///
  /// Otherwise its IP may be that of a proxy, and "gone" would be wrong for the instance behind it.
  private func isStillOfUse(_ row: ClusterStatus.Row, of service: Registry.Service) -> Bool {
    guard !registry.answering.isEmpty else { return true }
    return row.nodes.values.contains { $0.state.isListed == false }
      && !registry.addresses(of: service).contains { InputText($0.ip) == row.subject.ip }
  }

  private func answered(
    _ logged: ClusterStatus.Row, of service: Registry.Service, nodes: [InputText],
    after logs: LoggedStatus
  ) -> ClusterStatus.Row {
    var row = logged
    let instance = row.subject.listedAddress.map { Instance(service: service, address: $0) }
    let sightings = registry.members.compactMap { member in
      let listing = instance.flatMap { member.lists[service]?[$0.address] }
      return sighting(of: row.subject, as: listing ?? .absent, by: member)
    }
    for sighting in sightings { row.nodes[sighting.node] = logs.cell(after: sighting, in: logged) }
    if let weight = sightings.compactMap(\.weight).min() { row.weight = weight }
    row.markUnknown(on: nodes) { _ in nil }
    let ageMs = registry.span.to.flatMap(logs.ageMs) ?? 0
    for (name, cell) in row.consumers {
      row.consumers[name]?.provenSince = cell.since.map { $0 + ageMs }
    }
    let isNewerThanLogs = sightings.contains { sighting in
      ![nil, sighting.state.isListed].contains(logged.nodes[sighting.node]?.state.isListed)
    }
    if let difference = instance.flatMap({ registry.differences.open[$0] }) {
      row.comparison = comparison(difference)
    } else if isNewerThanLogs, row.hasDisagreement, registry.isComplete {
      // The logs of the consumers were read before the change too.
      row.comparison = .changing
    }
    if let instance, row.nodes.values.contains(where: { $0.state == .offline }) {
      // The lists of publishers decide; without them, the logs or a recent start do.
      if let copy = registry.secondCopy(of: instance.address, in: service) {
        row.secondCopyUntil = copy.exists ? copy.expiry : nil
      } else {
        row.secondCopyUntil = [row.secondCopyUntil, restartExpiry].compactMap(\.self).max()
      }
    }
    if registry.isComplete {
      row.mayHaveOtherPorts = false
      row.wasLastInstance =
        !row.nodes.values.contains { $0.state == .online }
        && !registry.members.contains { $0.hasOnlineInstance(of: service) }
    }
    row.updateAttention(
      nodes: nodes.filter { !silentNodes.contains($0) }, hasZeroWeight: row.weight == 0)
    return row
  }

  private func comparison(_ difference: ListDifferences.Difference) -> ClusterStatus.Row.Comparison
  {
    switch difference.split.kind {
    case _ where !difference.isLasting: .changing
    case .missing where difference.split.affected == incomplete: .lacking
    default: .differs
    }
  }
}

extension Registry {
  /// The service of a subject, if its namespace was read.
  func askedService(of subject: Facts.Subject) -> Service? {
    guard let service = Service(subject), namespaces[service.namespace] != nil else { return nil }
    return service
  }

  /// How a member lists the instance or, without a port, any at its IP; nil if it was not asked.
  func listing(of subject: Facts.Subject, on member: Member) -> Listing? {
    guard let service = askedService(of: subject), let ip = subject.ip else { return nil }
    let listed = member.list(of: service).first { address, listing in
      guard InputText(address.ip) == ip, listing.state.isListed == true else { return false }
      return [nil, address.port].contains(subject.port)
    }
    return listed?.value ?? .absent
  }
}
