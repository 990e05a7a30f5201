import Detectors
import Analysis
import Primitives

/// Merges the answers of the members into the state that the logs show.
///
/// A member is asked after its logs are read, so its answer overrides them. The logs add since when and by whom.
struct RegistryMerger {
  private typealias Instance = ListDifferences.Instance

  private(set) var status: ClusterStatus
  private let registry: Registry
  private let names: MemberNames
  /// The members without an answer, whose unknown states would make every instance need attention.
  private let silentNodes: [InputText]
  /// The member that lacks many instances, if there is one.
  private let incomplete: [String]?
  private let restartExpiry: Int64?
  /// The offset from the end of the logs to the time of the answers, in ms; nil without server logs.
  private let logShiftMs: Int64?

  /// How far the end of the logs may be from the answers for both to describe the same moment, in ms.
  static let maxLogAgeMs = OwnDuration.minutes(2)

  /// `logged` must have a row for every instance.
  init(_ registry: Registry, names: MemberNames, into logged: ClusterStatus) {
    (status, self.registry, self.names) = (logged, registry, names)
    let (logsEnd, now) = (logged.nodes.isEmpty ? nil : logged.at, registry.span.to)
    logShiftMs = logsEnd.flatMap { end in now.map { $0 - end } }
    silentNodes = registry.failures.map { names[$0.source] }
    incomplete = registry.conditions.faults.first { $0.problem.kind == .missingCopy }?.members
    restartExpiry = registry.restartExpiry
    status.restartedNode = registry.restartedMember.map { names[$0] }
    let nodes = registry.members.map { names[$0.address] }
    status.nodes += nodes.filter { !logged.nodes.contains($0) }
    status.membersWithoutLogs.removeAll { one in
      registry.members.contains { InputText($0.address) == one }
    }
    if !registry.answering.isEmpty { status.at = now }
    if registry.isComplete { status.damagedLogs.removeAll { $0.application == nil } }
    status.instances = []
    var seen: Set<Instance> = []
    // Server logs name a gRPC instance without its port, so a consumer's log may give it a second row.
    for row in logged.instances.sorted(on: { -$0.consumers.count }, by: <) {
      guard let service = Registry.Service(row.subject),
        registry.namespaces[service.namespace] != nil
      else {
        appendUnasked(row)
        continue
      }
      guard let address = row.subject.listedAddress else {
        if isStillOfUse(row, of: service) { append(row, service, at: nil) }
        continue
      }
      let instance = Instance(service: service, address: address)
      if seen.insert(instance).inserted { append(row, service, at: address) }
    }
    for service in registry.services {
      for address in registry.addresses(of: service)
      where !seen.contains(Instance(service: service, address: address)) {
        var row = ClusterStatus.Row()
        row.subject = service.subject(at: address)
        append(row, service, at: address)
      }
    }
  }

  /// Whether a row without a port says more than the answers: that its instance has left.
  ///
  /// Otherwise its IP may be that of a proxy, and "gone" would be wrong for the instance behind it.
  private func isStillOfUse(_ row: ClusterStatus.Row, of service: Registry.Service) -> Bool {
    guard !registry.answering.isEmpty else { return true }
    return row.nodes.values.contains { $0.state.isListed == false }
      && !registry.addresses(of: service).contains { InputText($0.ip) == row.subject.ip }
  }

  private mutating func appendUnasked(_ logged: ClusterStatus.Row) {
    var row = logged
    let namespace = row.subject.listedService.namespace ?? ""
    let reason = WordingRegistry.notAsked(namespace: namespace).message
    for node in status.nodes where row.nodes[node] == nil {
      row.nodes[node] = .init(state: .unknown, reason: reason)
    }
    status.instances.append(row)
  }

  private mutating func append(
    _ logged: ClusterStatus.Row, _ service: Registry.Service, at address: Registry.Address?
  ) {
    var row = logged
    var isNewerThanLogs = false
    var weights: [Double] = []
    for member in registry.members {
      guard let answersSince = member.answersSince else { continue }
      let node = names[member.address]
      let listing = address.flatMap { member.lists[service]?[$0] } ?? .absent
      let firstAnswer = max(answersSince, registry.namespaces[service.namespace] ?? .min)
      row.nodes[node] = cell(listing, firstAnswer: firstAnswer, logged: logged.nodes[node])
      if listing.state == .gone {
        row.nodes[node]?.doubtfulUntil = registry.provesAbsence(from: member)
      }
      if let weight = listing.weight { weights.append(weight) }
      if let was = logged.nodes[node]?.state.isListed, was != listing.state.isListed {
        isNewerThanLogs = true
      }
    }
    row.weight = weights.min() ?? row.weight
    for node in status.nodes where row.nodes[node] == nil {
      row.nodes[node] = .init(state: .unknown)
    }
    for (name, cell) in row.consumers {
      row.consumers[name]?.provenSince = cell.since.map { $0 + (logShiftMs ?? 0) }
    }
    if let difference = address.flatMap({
      registry.differences.open[Instance(service: service, address: $0)]
    }) {
      let isLack = difference.split.kind == .missing && difference.split.affected == incomplete
      row.comparison = !difference.isLasting ? .changing : isLack ? .lacking : .differs
    } else if isNewerThanLogs, row.hasDisagreement, registry.isComplete {
      // The logs of the consumers were read before the change too.
      row.comparison = .changing
    }
    if let address, row.nodes.values.contains(where: { $0.state == .offline }) {
      row.secondCopyUntil = secondCopyExpiry(of: address, in: service, logged: row.secondCopyUntil)
    }
    row.wasLastInstance =
      registry.isComplete && !row.nodes.values.contains { $0.state == .online }
      && !registry.members.contains { $0.hasOnlineInstance(of: service) }
    if registry.isComplete { row.mayHaveOtherPorts = false }
    row.updateAttention(
      nodes: status.nodes.filter { !silentNodes.contains($0) }, hasZeroWeight: row.weight == 0)
    status.instances.append(row)
  }

  /// The lists of publishers decide; without them, the logs or a recent start do.
  private func secondCopyExpiry(
    of address: Registry.Address, in service: Registry.Service, logged: Int64?
  )
    -> Int64?
  {
    if let copy = registry.secondCopy(of: address, in: service) {
      return copy.exists ? copy.expiry : nil
    }
    return [logged, restartExpiry].compactMap(\.self).max()
  }

  private func cell(_ listing: Registry.Listing, firstAnswer: Int64, logged: ClusterStatus.Cell?)
    -> ClusterStatus.Cell
  {
    var cell = ClusterStatus.Cell(state: listing.state, since: listing.changedAt)
    cell.provenSince = max(firstAnswer, listing.changedAt ?? .min)
    guard listing.changedAt == nil, let logged, !logged.isPresumed,
      logged.state == listing.state || logged.state == .hidden && listing.state.isListed == false
    else { return cell }
    (cell.since, cell.reason) = (logged.since, logged.reason)
    if let since = logged.since, let shift = logShiftMs, abs(shift) <= Self.maxLogAgeMs {
      cell.provenSince = min(firstAnswer, since + shift)
    }
    return cell
  }
}
