import Cluster
import Detectors
import Events
import Primitives

/// Finds the node problem that explains a late delivery, and the wrong listing that it caused.
final class DelayExplanations {
  /// The rows that one change can cause on one node.
  private struct Series: Hashable {
    var place: InstanceKey
    var node: NodeID
    var isStale: Bool
  }
  /// A certain row, with the latest end of any row of its series up to it.
  private typealias Entry = (index: Int, from: Instant, latestEnd: Instant)

  let problems: NodeProblemIndex
  let table: ListingTable
  /// Each series is in order of start time.
  private lazy var entries = table.rows.indices.reduce(into: [Series: [Entry]]()) { all, index in
    table.rows.borrowed.withElement(at: index) { row in
      guard row.isCertain else { return }
      let series = Series(
        place: InstanceKey(place: row.key), node: row.node, isStale: row.kind == .stale)
      let latestEnd = max(row.end, all[series]?.last?.latestEnd ?? row.end)
      all[series, default: []].append((index, row.from, latestEnd))
    }
  }

  init(_ problems: NodeProblemIndex, _ table: ListingTable) {
    (self.problems, self.table) = (problems, table)
  }

  /// The index of the first row that began while a node lacked a change.
  func row(during delivery: Delivery, of change: Change) -> Int? {
    let series = Series(
      place: InstanceKey(place: change.key), node: delivery.node, isStale: change.kind.hides)
    let own = entries[series] ?? []
    let first = own[own.partitioningIndex { $0.latestEnd > change.made.upperBound }...].first
    return first.flatMap { delivery.from.happened(after: $0.from) ? $0.index : nil }
  }
}

extension InstanceKey {
  /// The service and the host of a key, which is all that some lines name.
  fileprivate init(place key: InstanceKey) {
    self = key
    (address, client) = (.none, .none)
  }
}

// The deliveries of requests, and the changes without one.
extension FactsBuilder {
  func deliveries(of result: OperationResult, _ explanations: DelayExplanations) -> [Facts.Delivery]
  {
    var all = result.deliveries.borrowed.map(delivery)
    guard all.contains(where: { $0.milliseconds > Tolerance.usualSync }),
      result.operation.wasAccepted, let change = Change(result.operation, cluster)
    else { return all }
    for (index, own) in result.deliveries.enumerated() where own.lackedMs > Tolerance.usualSync {
      _ = explain(&all[index], own, of: change, explanations)
      let isV1 = cluster.nodes[own.node].isV1(at: change.made.lowerBound)
      let allowedMs = max(Tolerance(isV1: isV1).lag, own.isOngoing ? 0 : facts.lateLimitMs ?? 0)
      all[index].isOverdue = change.kind.hides && own.lackedMs > allowedMs
    }
    return all
  }

  /// `findings` has the index of the finding that reports each shown row.
  func providerChanges(_ explanations: DelayExplanations, findings: [ShownRow]) -> [Facts
    .ProviderChange]
  {
    guard comparesNodes else { return [] }
    let reporters = Dictionary(firstOf: findings.map { ($0.row, $0.finding) })
    let limitMs = listsTimelyChanges ? 0 : min(Tolerance.usualSync, facts.lateLimitMs ?? .max)
    var all: [Facts.ProviderChange] = []
    // The changes of one instance share their strings.
    var subjects: [InstanceKey: Facts.Subject] = [:]
    explanations.table.eachChange(over: limitMs) { one in
      let at = max(one.line.at, one.change.made.lowerBound)
      guard listsTimelyChanges || one.deliveries.contains(where: { $0.lackedMs > limitMs }),
        selection.includes(
          from: at, to: one.deliveries.reduce(at) { max($0, $1.from ?? at + $1.lackedMs) }),
        at >= retention.horizon
      else { return }
      // The node that made a change has nothing to sync, unless its own list fails to show it.
      var deliveries: [Facts.Delivery] = []
      deliveries.reserveCapacity(one.deliveries.count - 1)
      for own in one.deliveries where own.delayLow != nil {
        let isLate = own.lackedMs > Tolerance.usualSync
        guard isLate || own.node != one.line.node else { continue }
        var made = delivery(own)
        if isLate, let row = explain(&made, own, of: one.change, explanations) {
          made.finding = reporters[row]?.map { facts.findings[$0].id }
        }
        deliveries.append(made)
      }
      let subject = subjects[one.change.key] ?? subject(of: one.change.key)
      subjects[one.change.key] = subject
      all.append(
        Facts.ProviderChange(
          kind: one.change.kind, subject: subject, at: at.milliseconds,
          origin: nodeName(one.line.node), deliveries: deliveries))
    }
    return all.sorted(on: \.at, by: <)
  }

  private func delivery(_ own: Delivery) -> Facts.Delivery {
    Facts.Delivery(
      node: nodeName(own.node), end: own.end, reason: own.reason,
      interval: own.to.map { Facts.Interval(own.from ?? $0, $0) },
      leastMs: own.isOwed || own.to != nil ? own.delayLow : nil, mostMs: own.delayHigh,
      downMs: own.downMs,
      isOngoing: own.isPending, isCertain: own.isCertain, basis: own.basis,
      evidence: evidence.ids(own.evidence))
  }

  /// Adds the cause and the mechanism, and returns the index of the wrong listing.
  private func explain(
    _ made: inout Facts.Delivery, _ own: Delivery, of change: Change,
    _ explanations: DelayExplanations
  ) -> Int? {
    let index = explanations.row(during: own, of: change)
    let row = index.map { explanations.table.rows[$0] }
    let ofRow = row?.cause(among: explanations.problems)
    let ofChannel = NodeProblemFinder.cause(of: own, of: change, among: explanations.problems)
    let isRowDecisive = row?.operations.isEmpty == true || row?.mechanism == .oldStore
    made.cause = (isRowDecisive ? ofRow : ofChannel ?? ofRow).map { facts.nodeProblems[$0].id }
    made.mechanism = row?.mechanism
    return index
  }
}
