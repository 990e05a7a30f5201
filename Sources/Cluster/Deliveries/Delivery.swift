package import Events
package import Primitives

/// What became of one change on one node.
///
/// It has no threshold; those who read it apply theirs.
package struct Delivery: Sendable {
  package enum End: Sendable {
    /// The node's list showed the change, whatever happened to the instance afterwards.
    case arrived
    /// A later change came first.
    case replaced
    /// The node still lacked it when the logs or the node ended.
    case missing
    /// The logs do not show it.
    case unknown
    /// The node's list had nothing to change.
    case needless

    /// True for what `sync` and `sync-missing` call "never".
    package func isNever(after lackedMs: Int64, over limitMs: Int64) -> Bool {
      self == .missing || self == .replaced && lackedMs > limitMs
    }

    /// True if the node lacked the change for longer than the limit, and then showed it or may have.
    package func isLate(after lackedMs: Int64, over limitMs: Int64) -> Bool {
      (self == .arrived || self == .unknown) && lackedMs > limitMs
    }
  }

  /// What a node's own lines prove about a request, as the JSON report names it.
  package enum State: String, Sendable {
    case applied
    case notApplied = "not-applied"
    case unchanged
    case notEvaluable = "not-evaluable"

    package init(_ end: End, _ reason: Reason?) {
      self =
        switch (end, reason) {
        case (.arrived, nil): .applied
        case (.needless, _): .unchanged
        case (_, .stillShown), (_, .silent), (_, .left), (_, .expired): .notApplied
        default: .notEvaluable
        }
    }
  }

  /// Why no line dates an arrival.
  package enum Reason: String, Sendable {
    /// The node pushed no list, so the contents of its list are unknown.
    case noPush = "no-push"
    /// The relevant log of the node was not read.
    case noLog = "no-log"
    /// The instance already had the requested state.
    case already
    /// The instance was not there.
    case absent
    /// The request failed or had no effect, and the instance expired.
    case expired
    /// The instance left before the change could be seen.
    case left
    /// Lists rebuilt after the operation still show the old state.
    case stillShown = "still-shown"
    /// No line of the node shows the change, although the node kept writing that log.
    case silent
    /// The next operation on the instance came before this one arrived.
    case overtaken
    /// The request failed.
    case failed
    /// The change appears late, but the clock skew between this node and the executing node is unknown.
    case clockUnknown = "clock-unknown"
    /// The instance is persistent, and the request was about an ephemeral one, or the other way round.
    case otherKind = "other-kind"
    /// The request named another Nacos cluster than the instance's.
    case otherCluster = "other-cluster"
    /// The address has a second instance, which stays.
    case twin
    /// The node removed the connection, but may hold an earlier one of the same provider.
    case secondCopy = "second-copy"
    /// The request's parameters are in a body that was not logged.
    case hiddenBody = "hidden-body"
  }

  package var node: NodeID
  package var end: End
  package var reason: Reason?
  /// The earliest time at which the list can have shown the change; without an arrival, until when it lacked it.
  package var from: Instant?
  /// The latest such time; nil unless a line dates the arrival.
  package var to: Instant?
  /// The bounds of the delay without `downMs`.
  ///
  /// The lower one is negative if `from` lies within the request.
  package var delayLow: Int64?
  package var delayHigh: Int64?
  /// The time for which the node was down meanwhile.
  ///
  /// It listed nothing then, and so was not behind.
  package var downMs: Int64 = 0
  /// True if the node lacks the change at the time of reading.
  package var isOngoing = false
  /// False if the request changed nothing on any node, which is no matter of sync.
  package var isOwed = true
  /// True if only a line that has yet to come suggests that the node lacks the change.
  package var isPresumed = false
  /// True if the node seems late, but a log is missing that could show otherwise.
  package var isDoubtful = false
  package var basis: VisibilityTransition.EvidenceKind?
  /// If the node held the provider's previous connection as well: when the provider reconnected.
  package var reconnectedAt: Instant?
  package var evidence: [Citation] = []

  package init(_ node: NodeID, _ end: End, _ reason: Reason? = nil) {
    (self.node, self.end, self.reason) = (node, end, reason)
  }

  /// An arrival between two times of the node's clock, of a change that was made within `made`.
  init(
    on node: NodeID, arrival: ClosedRange<Instant>, of made: ClosedRange<Instant>,
    by basis: VisibilityTransition.EvidenceKind, _ evidence: [Citation], _ clocks: NodeClocks
  ) {
    self.init(node, .arrived)
    let slack = clocks.uncertainty(node)
    let earliest = max(arrival.lowerBound - slack.before, made.lowerBound)
    let latest = max(arrival.upperBound + slack.after, earliest)
    (from, to, self.basis, self.evidence) = (earliest, latest, basis, evidence)
    (delayLow, delayHigh) = (earliest - made.upperBound, latest - made.lowerBound)
  }

  /// An arrival with a pushed list.
  init(
    on node: NodeID, listAt time: Instant, of span: Operation.ProcessingPeriod,
    _ evidence: [Citation], _ clocks: NodeClocks
  ) {
    self.init(
      on: node, arrival: (time - Tolerance.listBefore)...(time + Tolerance.listAfter),
      of: span.from...max(span.from, span.to), by: .pushGap, evidence, clocks)
  }

  package var state: State { State(end, reason) }

  package var isCertain: Bool { !isPresumed && !isDoubtful }

  /// The least time for which the node lacked a change that other nodes made or should have made.
  package var lackedMs: Int64 { isOwed ? max(0, delayLow ?? 0) : 0 }

  /// True if the node lacks a change that it is owed, or may.
  package var isPending: Bool { isOngoing && isOwed }

  /// True if the node still has the old state: its lists show it, or its log continues without the change.
  package var isBehind: Bool { isOngoing && state == .notApplied }

  /// Ends what the node lacked when a later change took this one back; if that was before it was `due`, it owed nothing.
  package mutating func revoke(at time: Instant, due: Instant) {
    guard let until = from, until > time, to == nil || until > due else { return }
    (end, isOngoing, from, to, delayHigh) = (.replaced, false, time, nil, nil)
    delayLow = delayLow.map { $0 - (until - time) }
    reason = time <= due ? .overtaken : reason ?? .silent
  }
}

extension [Delivery] {
  /// The latest time at which a request can have been executed.
  ///
  /// Access logs have whole seconds, but on 1.x the executing node logs its new datum at once.
  package func executionEnd(of span: Operation.ProcessingPeriod) -> Instant {
    let own = first { $0.node == span.node && $0.basis == .datum }
    return Swift.min(span.to, own?.to ?? span.to)
  }

  /// Counts the delays of a request from `executionEnd`.
  package mutating func narrow(to span: Operation.ProcessingPeriod) {
    let end = executionEnd(of: span)
    for index in indices where end < span.to {
      if let from = self[index].from { self[index].delayLow = from - end - self[index].downMs }
    }
  }
}
