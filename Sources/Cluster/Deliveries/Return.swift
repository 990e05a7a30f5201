package import Events
package import Primitives

/// A node listed an instance again after it had been taken offline or removed.
///
/// Findings, wrong listings, tasks and `heartbeats` all take from these whether an instance came back.
package struct Return: Sendable {
  package let node: NodeID
  /// When the list had the instance again, and when the line that shows it was written.
  package let from: Instant
  package let loggedAt: Instant
  /// The time from the start of the request to `from`.
  package let afterMs: Int64
  /// When the node last ceased to list it; nil if the logs do not show that.
  package var until: Instant?
  /// True if the instance had left the node, rather than been hidden there.
  package private(set) var isRegistration = true
  /// True if the node lacked it for less than a list takes to reach a consumer.
  package private(set) var isBrief = false
  /// False if only a heartbeat and its registration show the return, and no list does.
  package private(set) var isListed = false
  /// The kind of the node's own line that dates it.
  package private(set) var basis: VisibilityTransition.EvidenceKind?
  /// False if a request that the logs lack, or a new process, may explain it.
  package var isCertain = false
  package private(set) var evidence: [Citation] = []
  package private(set) var endEvidence: [Citation] = []

  package init(on node: NodeID, at time: Instant, loggedAt: Instant, requestedAt: Instant) {
    (self.node, from, self.loggedAt) = (node, time, min(loggedAt, time + Tolerance.listBefore))
    afterMs = max(0, time - requestedAt)
  }

  /// Reads from a node's track whether an instance left the list within `period`, and was listed again.
  package init?(on node: NodeID, in track: ListingTrack, during period: Range<Instant>) {
    let steps = track.steps
    let earliest = period.lowerBound - Tolerance.listBefore
    guard let left = steps.firstIndex(where: { $0.from >= earliest && $0.state.isListed == false })
    else { return nil }
    let listed = steps.indices[left...].filter {
      steps[$0].state.isListed == true && steps[$0].loggedAt < period.upperBound
    }
    guard let first = listed.first, let last = listed.last else { return nil }
    let step = steps[first]
    self.init(on: node, at: step.from, loggedAt: step.loggedAt, requestedAt: period.lowerBound)
    (isListed, basis, evidence) = (true, step.basis, step.evidence)
    isRegistration = !steps[first - 1].isRegistered
    isBrief = step.from - steps[left].from <= NacosTiming.pushDelay
    let end = steps[(last + 1)...].first { $0.state.isListed == false || $0.reason == .down }
    if let end, end.loggedAt < period.upperBound { (until, endEvidence) = (end.from, end.evidence) }
  }
}

extension [Return] {
  /// The time from the request to its first return; a certain one counts before any other.
  package var afterMs: Int64? { preferring(\.isCertain).map(\.afterMs).min() }
}

extension ListingStep {
  fileprivate var loggedAt: Instant { basis == nil ? from : evidence.first?.at ?? from }
}
