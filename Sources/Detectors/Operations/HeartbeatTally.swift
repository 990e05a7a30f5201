package import Analysis
package import Primitives

/// The heartbeats that a client sent after its instance was taken offline or removed.
///
/// They count until the instance is put online or registers again, and a forwarded copy is no further heartbeat.
package struct HeartbeatTally: Sendable {
  package private(set) var count: Int
  package let first: Citation
  package private(set) var last: Citation
  /// How long after the request the instance was registered or listed again, in ms.
  package let backAfterMs: Int64?
  /// False once another request or a registration has ended the count.
  package private(set) var isOpen: Bool
  private let countsCopies: Bool
  /// The time up to which heartbeats have been counted.
  private var until: Instant

  /// Nil if the request failed, or no heartbeat followed it.
  init?(_ facts: OperationFacts) {
    guard facts.operation.kind.hides, facts.operation.status < 400 else { return nil }
    // A node that never got the change lists the instance for that reason, whatever the client does.
    let returns = facts.returned.filter { $0.state != .notApplied }.compactMap(\.back?.changedAt)
    let back = returns.min() ?? facts.compensation?.post.ended
    var ends = [facts.providerReturn, facts.posts.first { $0.ended > facts.span.to }?.ended]
    // A heartbeat that carries the instance registers it again without a request of its own.
    if facts.operation.kind.isRemoval { ends.append(back) }
    let registration = ends.compactMap(\.self).min()
    var beats = facts.beatsAfter
    if let registration { beats.removeAll { $0.from > registration } }
    // The beat that undid a removal may lie in the second of the request.
    if beats.isEmpty, let undoing = facts.compensation?.beat { beats = [undoing] }
    // Without the log of the node that the client talks to, only the copies show its heartbeats.
    countsCopies = beats.allSatisfy(\.isCopy)
    if !countsCopies { beats.removeAll(where: \.isCopy) }
    guard let first = beats.first, let last = beats.last else { return nil }
    self.first = first.citation
    self.last = last.citation
    count = beats.count
    backAfterMs = back.map { max(0, $0 - facts.span.to) }
    isOpen = registration == nil && facts.operation.closedAt == nil
    until = self.last.at + 1
  }

  /// True if more heartbeats are to be expected, because the client has not missed enough for its instance to expire.
  package func goesOn(at now: Instant) -> Bool { isOpen && now - last.at <= NacosTiming.beatExpiry }

  /// Counts on up to `limit`, or to the next request about the instance if that is earlier.
  mutating func extend(
    to limit: Instant, of instance: InstanceID, nextRequest: Instant?, _ clusterState: ClusterState
  ) {
    let post = clusterState.posts.of(instance, from: until, to: limit).first { $0.status == 200 }
    let end = [nextRequest, post?.ended].compactMap(\.self).reduce(limit, min)
    var collector = HeartbeatCollector(from: until)
    collector.collect(instance, to: end, clusterState)
    let beats = collector.beats.filter { $0.isCopy == countsCopies }
    count += beats.count
    if let newest = beats.last { last = newest.citation }
    until = max(until, end)
    isOpen = end == limit
  }

  /// The lines of the first and the last heartbeat.
  package var evidence: [Citation] { first.ref == last.ref ? [first] : [first, last] }
}

extension HeartbeatCollector.ObservedHeartbeat {
  fileprivate var isCopy: Bool { beat.flags.contains(.forwarded) }
  fileprivate var citation: Citation {
    Citation(beat, of: node, at: to - NacosTiming.accessLogResolution)
  }
}

extension OperationResult {
  /// The result with another tally, also in the finding that reports the heartbeats as normal.
  func updated(_ tally: HeartbeatTally) -> OperationResult {
    var findings = findings
    for index in findings.indices
    where findings[index].rule == .heartbeatAfterOffline && findings[index].variant == .normal {
      findings[index].measured[.beats] = Int64(tally.count)
      findings[index].ended = tally.last.at + NacosTiming.accessLogResolution
      findings[index].evidence = [Citation(operation.opener)] + tally.evidence
    }
    return OperationResult(
      operation: operation, deliveries: deliveries, differential: differential, findings: findings,
      fate: fate, heartbeats: tally)
  }
}
