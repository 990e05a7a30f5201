import Analysis
import Detectors
import Primitives

// Finds the missed changes after which the logs show no repair.
extension FactsBuilder {
  /// Fills `unprovedRepairs`: a wrong listing also ends when its instance goes away, although the fault goes on.
  func addUnprovedRepairs(_ results: [OperationResult]) {
    var timely: TimelyChanges?
    func check(_ source: String, on node: NodeID, _ channel: Channel, since: Instant, arrived: Bool)
    {
      let log: LogKind = channel == .distro ? .protocolDistro : .alipayJraft
      let isRead = clusterState.coverage.shows(log, on: node, at: since, proof: .none) != .missing
      // With the log that would show a fault going on, a late arrival is the repair.
      if arrived, isRead { return }
      timely = timely ?? TimelyChanges(results, clusterState)
      guard timely?.reached(node, through: channel, after: since) == false else { return }
      facts.unprovedRepairs.append(
        Facts.UnprovedRepair(source: source, node: nodeName(node), missingLog: isRead ? nil : log))
    }

    let unexplained = facts.operations.borrowed.filter { $0.hasLag }.flatMap { operation in
      operation.effects.filter { $0.lag?.isCertain == true && $0.lag?.cause == nil }
        .map { (operation.id, $0.node) }
    }
    let nodesByID = Dictionary(grouping: unexplained, by: \.0).mapValues { $0.map(\.1) }
    for result in results
    where !nodesByID.isEmpty && result.effects.contains(where: { $0.lag != nil }) {
      let id = id(of: result.operation)
      for effect in result.effects where nodesByID[id]?.contains(nodeName(effect.node)) == true {
        check(
          id, on: effect.node, clusterState.channel(of: result.operation),
          since: result.operation.start, arrived: effect.state == .applied)
      }
    }
    for row in facts.wrongListings.borrowed.filter({ $0.isUnexplainedMiss }) {
      guard let id = row.finding,
        let node = clusterState.servers.first(where: { nodeName($0) == row.node })
      else { continue }
      check(id, on: node, .distro, since: Instant(row.from), arrived: false)
    }
  }
}

/// When the last change through each channel was made that reached each node in time.
private struct TimelyChanges {
  private var last: [NodeID: [Channel: Instant]] = [:]

  init(_ results: [OperationResult], _ cluster: ClusterState) {
    results.borrowed.visit { result in
      for effect in result.effects where effect.state == .applied && effect.lag == nil {
        record(result.operation.start, on: effect.node, cluster.channel(of: result.operation))
      }
    }
    cluster.eachArrival { arrival in
      for copy in arrival.copies { record(arrival.at, on: copy.node, .distro) }
    }
  }

  private mutating func record(_ time: Instant, on node: NodeID, _ channel: Channel) {
    last[node, default: [:]][channel] = max(time, last[node]?[channel] ?? time)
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
