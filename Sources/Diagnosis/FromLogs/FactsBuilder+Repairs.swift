import Cluster
import Detectors
import Events
import Primitives

// Finds the missed changes after which the logs show no repair.
extension FactsBuilder {
  /// Fills `unprovedRepairs`: a wrong listing also ends when its instance goes away, although the fault goes on.
  func addUnprovedRepairs(_ results: [OperationResult], _ table: ListingTable) {
    var timely: TimelyChanges?
    func check(_ source: String, on node: NodeID, _ channel: Channel, since: Instant, arrived: Bool)
    {
      let log: LogKind = channel == .distro ? .protocolDistro : .alipayJraft
      let isRead = cluster.coverage.shows(log, on: node, at: since, proof: .none) != .missing
      // With the log that would show a fault going on, a late arrival is the repair.
      if arrived, isRead { return }
      timely = timely ?? TimelyChanges(results, table)
      guard timely?.reached(node, through: channel, after: since) == false else { return }
      facts.unprovedRepairs.append(
        Facts.UnprovedRepair(source: source, node: nodeName(node), missingLog: isRead ? nil : log))
    }

    let unexplained = facts.operations.borrowed.filter { $0.isOverdue }.map { operation in
      (
        operation.id,
        operation.deliveries.borrowed.indices { $0.isCertainlyOverdue && $0.cause == nil }
      )
    }.filter { !$1.isEmpty }
    let nodesByID = Dictionary(firstOf: unexplained)
    for result in results
    where !nodesByID.isEmpty
      && result.deliveries.contains(where: { $0.lackedMs > Tolerance.usualSync })
    {
      let id = id(of: result.operation)
      for delivery in nodesByID[id, default: []].map({ result.deliveries[$0] }) {
        check(
          id, on: delivery.node, cluster.requests.channel(of: result.operation),
          since: result.operation.start, arrived: delivery.to != nil)
      }
    }
    for row in facts.wrongListings.borrowed.filter({ $0.isUnexplainedMiss }) {
      guard let id = row.finding,
        let node = cluster.servers.first(where: { nodeName($0) == row.node })
      else { continue }
      check(id, on: node, .distro, since: Instant(row.from), arrived: false)
    }
  }
}

/// When the last change through each channel was made that reached each node in time.
private struct TimelyChanges {
  private var last: [NodeID: [Channel: Instant]] = [:]

  init(_ results: [OperationResult], _ table: ListingTable) {
    results.borrowed.visit { result in
      record(
        result.deliveries, at: result.operation.start,
        table.history.cluster.requests.channel(of: result.operation))
    }
    table.eachChange { one in
      record(one.deliveries.filter { $0.node != one.line.node }, at: one.line.at, .distro)
    }
  }

  private mutating func record(_ deliveries: [Delivery], at time: Instant, _ channel: Channel) {
    for one in deliveries where one.to != nil && one.lackedMs <= Tolerance().lag {
      last[one.node, default: [:]][channel] = max(time, last[one.node]?[channel] ?? time)
    }
  }

  func reached(_ node: NodeID, through channel: Channel, after time: Instant) -> Bool {
    last[node]?[channel].map { $0 > time } == true
  }
}

extension Facts.WrongListing {
  /// True for a registration or removal without a request that did not arrive, for no known reason.
  fileprivate var isUnexplainedMiss: Bool {
    guard isCertain, isOver, cause == nil, operations.isEmpty else { return false }
    return mechanism == .registrationNotReceived || mechanism == .removalNotReceived
  }
}
