package import Events
package import Primitives

/// Periods in which changes could not reach a node.
///
/// A node that misses a change logs nothing about it. These periods turn that silence into evidence.
package struct Connectivity: Sendable {
  /// A series of failed raft pre-votes or member reports for one node, with no long gap between them.
  package struct Outage: Sendable {
    package let first: Citation
    fileprivate(set) var last: Instant
    /// The longest gap between two of the failures, in ms.
    fileprivate let maxGapMs: Int64
    /// The time at which a log line showed that the outage was over.
    var recovered: Instant?
    fileprivate var failures = 0
    /// Failures at which the affected node itself was still writing logs.
    fileprivate var failuresWhileActive = 0

    /// The nodes that logged the failures.
    fileprivate(set) var reporters: Set<NodeID> = []

    /// The time at which the outage ended, or nil if it continues at `moment`.
    package func end(asOf moment: Instant) -> Instant? {
      let end = recovered ?? (moment - last > maxGapMs ? last : nil)
      return end.flatMap { $0 <= moment ? $0 : nil }
    }
  }

  /// Outages kept per node and kind.
  ///
  /// The oldest are dropped.
  private static let maxOutages = 256

  private(set) var unreachable: [NodeID: [Outage]] = [:]
  /// The times at which a node dropped a peer, oldest first.
  ///
  /// One that closes its connections is dropped without a failed report.
  private var drops: [Instant] = []

  mutating func recordDrop(at moment: Instant) {
    if drops.count == Self.maxOutages { drops.removeFirst() }
    drops.append(moment)
  }

  /// Records a failed member report to `peer`, which wrote its own last line at `peerLastSeen`.
  mutating func recordFailedReport(
    _ event: Event, to peer: NodeID, peerLastSeen: Instant?, _ tolerance: Tolerance
  ) {
    let isActive = peerLastSeen.map { event.at - $0 < NacosTiming.reportTimeout } ?? false
    Self.extend(
      &unreachable[peer, default: []], by: event, maxGapMs: tolerance.reportGap, isActive: isActive)
  }

  static func extend(
    _ outages: inout [Outage], by event: Event, maxGapMs: Int64, isActive: Bool
  ) {
    if outages.last.map({ $0.end(asOf: event.at) != nil }) ?? true {
      if outages.count == maxOutages { outages.removeFirst() }
      outages.append(Outage(first: Citation(event), last: event.at, maxGapMs: maxGapMs))
    }
    let index = outages.count - 1
    outages[index].last = max(outages[index].last, event.at)
    outages[index].failures += 1
    outages[index].reporters.insert(event.node)
    if isActive { outages[index].failuresWhileActive += 1 }
  }

  /// True if any node has ever been unreachable.
  var hasLostNode: Bool { !unreachable.isEmpty || !drops.isEmpty }

  /// True if peers began to miss some node within `period`.
  func hasLostNode(in period: ClosedRange<Instant>) -> Bool {
    unreachable.values.contains { $0.contains { period.contains($0.first.at) } }
      || drops.contains(where: period.contains)
  }

  /// The period in which peers could not reach `node` at `moment`, as known at `now`.
  func networkOutage(of node: NodeID, at moment: Instant, asOf now: Instant) -> Outage? {
    unreachable[node]?.last {
      $0.first.at - $0.maxGapMs <= moment && !$0.end(asOf: now).happened(by: moment)
    }
  }

  /// True if `node` kept writing logs while its peers failed to reach it, which rules out a pause.
  package func wasActiveWhileUnreachable(_ node: NodeID, from: Instant, to: Instant) -> Bool {
    // A quiet node writes only every few seconds, and a paused one writes before the last reports time out.
    (unreachable[node] ?? []).contains {
      $0.first.at <= to && from <= $0.last && $0.failuresWhileActive >= 3
        && 2 * $0.failuresWhileActive > $0.failures
    }
  }
}
