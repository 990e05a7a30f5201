package import Cluster
package import Detectors
package import Primitives

extension Facts {
  package struct NodeInterval: Sendable {
    package var node: InputText
    package var interval: Interval
  }

  package struct Operation: Sendable {
    package typealias Kind = Cluster.Operation.Kind
    package typealias Channel = Cluster.Operation.RequestChannel

    package var id = ""
    package var kind = Kind.write
    package var subject = Subject()
    /// The certainty with which the operation's subject was identified.
    package var identified = Certainty.proved
    package var requestedAt: NodeInterval?
    package var executedAt: NodeInterval?
    package var by: (address: InputText, agent: InputText)?
    /// Nil if no log has the request.
    package var via: Channel?
    package var status: Int?
    /// The previous weight (if known) and the new one, for an `update` that set the weight.
    package var weight: (from: Double?, to: Double)?
    package var deliveries: [Delivery] = []
    package var returns: [Return] = []
    /// True if Nacos deleted the offline state, which the next list that it builds will show.
    package var hasLostState = false
    package var differential: [Cause] = []
    /// Up to eight guesses at what an unidentified `write` request did, best first.
    package var candidates: [OperationCandidate] = []
    package var evidence: [String] = []
    @Boxed package var signsOfLife: SignsOfLife?
  }

  package struct Cause: Sendable {
    /// Why the cause has its verdict.
    package struct Reason: Sendable, Hashable {
      package let because: Because
      /// The node that the reason is about; nil for all.
      package let node: InputText?
      /// Milliseconds, a count or an HTTP status.
      package let number: Int64
    }

    package var cause: CandidateCause.Name
    package internal(set) var verdict = Certainty.notEvaluable
    package var reason: Reason
    package var evidence: [String] = []
  }

  package struct OperationCandidate: Sendable {
    package var kind = Operation.Kind.write
    package var subject = Subject()
    package internal(set) var verdict = Certainty.possible
    package var evidence: [String] = []
    @Boxed package var signsOfLife: SignsOfLife?
  }
}

extension Facts.Operation {
  /// The operation's kind and subject, or the best candidate if the request body was not logged.
  package var guess: (kind: Kind, subject: Facts.Subject, verdict: Certainty) {
    guard kind == .write, let best = candidates.first else { return (kind, subject, identified) }
    return (best.kind, best.subject, best.verdict)
  }

  /// True if the node answered with an HTTP error; the operation may still have taken effect.
  package var isRejected: Bool { hasStatus(atLeast: 400) }
  var hasServerErrorStatus: Bool { hasStatus(atLeast: 500) }

  private func hasStatus(atLeast limit: Int) -> Bool { status.map { $0 >= limit } == true }

  /// True for a failed write request whose instance no log line names.
  package var isUnnamedFailure: Bool { kind == .write && subject.ip == nil && isRejected }

  /// True for an offline, including one that only a late node identifies.
  package var isOffline: Bool { kind == .offline || kind == .write && isOverdue }

  /// True if a node kept listing the instance for longer than usual, or may have.
  package var isOverdue: Bool { deliveries.contains(where: \.isOverdue) }

  /// The deliveries to the nodes that certainly did so or, if none did, to those that may have.
  package var overdue: [Facts.Delivery] { deliveries.filter(\.isOverdue).preferring(\.isCertain) }

  /// The nodes that logged nothing about an offline, but whose state is inferred from the nodes that they were in sync with.
  package func inferredNodes(in facts: Facts) -> [InputText] {
    let timely = deliveries.filter { !$0.isOverdue }
    let silent = timely.filter { $0.state == .notEvaluable }
    guard !silent.isEmpty, let moment = timely.compactMap(\.interval?.to).max(),
      let timeline = facts.timelines.borrowed.first(where: { $0.subject.isSame(as: subject) })
    else { return [] }
    return timeline.nodes.filter { history in
      silent.contains { $0.node == history.node }
        && history.periods.last { !$0.interval.begins(after: moment) }?.state == .offline
    }.map(\.node)
  }

  /// True for a successful update to weight 0, which operators use instead of an offline.
  package var setsZeroWeight: Bool { kind == .update && weight?.to == 0 && !isRejected }

  /// True for an offline, online, delete or deregister request that was not rejected.
  package var isAsked: Bool {
    switch kind {
    case .offline, .online, .delete, .deregister: !isRejected
    default: false
    }
  }

  /// True if the operation came from an HTTP request.
  package var isByRequest: Bool { via != .grpc && kind != .expire }

  /// The time at which the operation was executed or, if that is unknown, requested.
  package var began: Int64? {
    let moment = executedAt ?? requestedAt
    return moment?.interval.from ?? moment?.interval.to
  }
}
