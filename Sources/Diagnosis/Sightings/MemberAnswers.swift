import Analysis
import Primitives

/// The sightings in the answers of the members, and the status that they give.
struct MemberAnswers {
  private typealias Instance = ListDifferences.Instance

  private let registry: Registry
  private let names: MemberNames
  private let now: Int64
  /// The differences that have lasted, by IP.
  private let differences: [InputText?: [ListDifferences.Difference]]

  init(_ registry: Registry, names: MemberNames) {
    self.registry = registry
    self.names = names
    now = registry.span.end
    differences = Dictionary(grouping: registry.differences.lasting) {
      InputText($0.instance.address.ip)
    }
  }

  /// What the answering members say about the instances that the logs leave wrongly listed or removed.
  func sightings(continuing facts: Facts) -> [Sighting] {
    guard registry.span.to != nil else { return [] }
    let wrong = facts.wrongListings.filter { !$0.isOver }.map(\.subject)
    let removed = facts.timelines.filter { $0.removedAt != nil }.map(\.subject)
    return (wrong + removed).map(\.instanceOnly).distinct.flatMap { subject in
      sightings(of: subject) { registry.listing(of: subject, on: $0) }
    }
  }

  private func sightings(
    of subject: Facts.Subject, listing: (Registry.Member) -> Registry.Listing?
  ) -> [Sighting] {
    guard let service = Registry.Service(subject),
      let firstRead = registry.namespaces[service.namespace]
    else { return [] }
    let own = differences[subject.ip, default: []].filter { difference in
      difference.instance.service == service
        && [nil, difference.instance.address.port].contains(subject.port)
    }
    return registry.members.compactMap { member in
      guard let answersSince = member.answersSince, let listing = listing(member) else {
        return nil
      }
      let answer = Sighting.Answer(
        at: now, since: max(answersSince, firstRead), changedAt: listing.changedAt,
        doubtfulUntil: registry.provesAbsence(from: member), differences: own,
        member: member.address)
      return Sighting(
        subject: subject, node: names[member.address], state: listing.state, weight: listing.weight,
        source: .answer(answer))
    }
  }

  /// The status with a row for every instance that the logs or the answers name.
  func status(after logged: LoggedStatus) -> ClusterStatus {
    var status = logged.status
    status.restartedNode = registry.restartedMember.map { names[$0] }
    status.nodes += registry.members.map { names[$0.address] }.filter {
      !logged.status.nodes.contains($0)
    }
    status.membersWithoutLogs.removeAll(
      where: registry.members.map { InputText($0.address) }.contains)
    if !registry.answering.isEmpty { status.at = registry.span.to }
    if registry.isComplete { status.damagedLogs.removeAll { $0.application == nil } }
    let context = RowContext(
      logged: logged, nodes: status.nodes, silentNodes: registry.failures.map { names[$0.source] },
      incomplete: registry.conditions.faults.first { $0.problem.kind == .missingCopy }?.members,
      restartExpiry: registry.restartExpiry)
    status.instances = rows(besides: logged.status.instances).map { row in
      guard let service = askedService(of: row.subject) else {
        return unasked(row, nodes: context.nodes)
      }
      return answered(row, of: service, context)
    }
    return status
  }

  /// What all rows of a status share.
  private struct RowContext {
    let logged: LoggedStatus
    let nodes: [InputText]
    /// The members without an answer, whose unknown states would make every instance need attention.
    let silentNodes: [InputText]
    /// The member that lacks many instances, if there is one.
    let incomplete: [String]?
    let restartExpiry: Int64?
  }

  private func askedService(of subject: Facts.Subject) -> Registry.Service? {
    guard let service = Registry.Service(subject), registry.namespaces[service.namespace] != nil
    else { return nil }
    return service
  }

  /// The rows of the logs that are still of use, and an empty one for each further instance.
  private func rows(besides logged: [ClusterStatus.Row]) -> [ClusterStatus.Row] {
    var seen: Set<Instance> = []
    // Server logs name a gRPC instance without its port, so a consumer's log may give it a second row.
    var rows = logged.sorted(on: { -$0.consumers.count }, by: <).filter { row in
      guard let service = askedService(of: row.subject) else { return true }
      guard let address = row.subject.listedAddress else { return isStillOfUse(row, of: service) }
      return seen.insert(Instance(service: service, address: address)).inserted
    }
    for service in registry.services {
      for address in registry.addresses(of: service)
      where !seen.contains(Instance(service: service, address: address)) {
        var row = ClusterStatus.Row()
        row.subject = service.subject(at: address)
        rows.append(row)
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

  private func unasked(_ logged: ClusterStatus.Row, nodes: [InputText]) -> ClusterStatus.Row {
    var row = logged
    row.markUnknown(on: nodes) { _ in
      .notAsked(namespace: logged.subject.listedService.namespace ?? "")
    }
    return row
  }

  private func answered(
    _ logged: ClusterStatus.Row, of service: Registry.Service, _ context: RowContext
  ) -> ClusterStatus.Row {
    var row = logged
    let instance = row.subject.listedAddress.map { Instance(service: service, address: $0) }
    let sightings = sightings(of: row.subject) { member in
      instance.flatMap { member.lists[service]?[$0.address] } ?? .absent
    }
    for sighting in sightings {
      row.nodes[sighting.node] = context.logged.cell(after: sighting, in: logged)
    }
    if let weight = sightings.compactMap(\.weight).min() { row.weight = weight }
    row.markUnknown(on: context.nodes) { _ in nil }
    let ageMs = registry.span.to.flatMap(context.logged.ageMs) ?? 0
    for (name, cell) in row.consumers {
      row.consumers[name]?.provenSince = cell.since.map { $0 + ageMs }
    }
    let isNewerThanLogs = sightings.contains { sighting in
      ![nil, sighting.state.isListed].contains(logged.nodes[sighting.node]?.state.isListed)
    }
    if let difference = instance.flatMap({ registry.differences.open[$0] }) {
      row.comparison = .init(difference, incomplete: context.incomplete)
    } else if isNewerThanLogs, row.hasDisagreement, registry.isComplete {
      // The logs of the consumers were read before the change too.
      row.comparison = .changing
    }
    if let instance, row.nodes.values.contains(where: { $0.state == .offline }) {
      row.secondCopyUntil = secondCopyExpiry(
        of: instance, orElse: [row.secondCopyUntil, context.restartExpiry])
    }
    if registry.isComplete {
      row.mayHaveOtherPorts = false
      row.wasLastInstance =
        !row.nodes.values.contains { $0.state == .online }
        && !registry.members.contains { $0.hasOnlineInstance(of: service) }
    }
    row.updateAttention(
      nodes: context.nodes.filter { !context.silentNodes.contains($0) },
      hasZeroWeight: row.weight == 0)
    return row
  }

  /// The lists of publishers decide; without them, the logs or a recent start do.
  private func secondCopyExpiry(of instance: Instance, orElse guesses: [Int64?]) -> Int64? {
    guard let copy = registry.secondCopy(of: instance.address, in: instance.service) else {
      return guesses.compactMap(\.self).max()
    }
    return copy.exists ? copy.expiry : nil
  }
}

extension ClusterStatus.Row.Comparison {
  fileprivate init(_ difference: ListDifferences.Difference, incomplete: [String]?) {
    self =
      switch difference.split.kind {
      case _ where !difference.isLasting: .changing
      case .missing where difference.split.affected == incomplete: .lacking
      default: .differs
      }
  }
}

extension Registry {
  /// How a member lists the instance or, without a port, any at its IP; nil if it was not asked.
  func listing(of subject: Facts.Subject, on member: Member) -> Listing? {
    guard let service = Service(subject), let ip = subject.ip, namespaces[service.namespace] != nil
    else { return nil }
    let listed = member.lists[service, default: [:]].first { address, listing in
      guard InputText(address.ip) == ip, listing.state.isListed == true else { return false }
      return [nil, address.port].contains(subject.port)
    }
    return listed?.value ?? .absent
  }
}
