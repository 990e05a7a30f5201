package import Analysis
package import Detectors
package import Primitives

extension Facts {
  package struct NodeInterval: Sendable {
    package var node: InputText
    package var interval: Interval

    package init(node: InputText, interval: Interval) {
      (self.node, self.interval) = (node, interval)
    }
  }

  package struct Operation: Sendable {
    package typealias Kind = Analysis.Operation.Kind
    package typealias Channel = Analysis.Operation.RequestChannel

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
    package var effects: [NodeEffect] = []
    package var differential: [Cause] = []
    /// Up to eight guesses at what an unidentified `write` request did, best first.
    package var candidates: [OperationCandidate] = []
    package var evidence: [String] = []

    package init(
      id: String = "", kind: Kind = .write, subject: Subject = Subject(),
      identified: Certainty = .proved, requestedAt: NodeInterval? = nil,
      executedAt: NodeInterval? = nil, by: (address: InputText, agent: InputText)? = nil,
      via: Channel? = nil, status: Int? = nil, weight: (from: Double?, to: Double)? = nil,
      effects: [NodeEffect] = [], differential: [Cause] = [], candidates: [OperationCandidate] = [],
      evidence: [String] = []
    ) {
      (self.id, self.kind, self.subject) = (id, kind, subject)
      (self.identified, self.requestedAt, self.executedAt) = (identified, requestedAt, executedAt)
      (self.by, self.via, self.status) = (by, via, status)
      (self.weight, self.effects, self.differential) = (weight, effects, differential)
      (self.candidates, self.evidence) = (candidates, evidence)
    }
  }

  package struct NodeEffect: Sendable {
    package var node: InputText = ""
    package var state = OperationEffect.State.notEvaluable
    package var interval: Interval?
    package var delayMs: (low: Int, high: Int)?
    /// The kind of evidence for `state`: push-gap, datum or client-line; nil if the effect cannot be evaluated.
    package var basis: String?
    package var reason: OperationEffect.Reason?
    package var evidence: [String] = []
    package var lag: PropagationLag?

    package init(
      node: InputText = "", state: OperationEffect.State = .notEvaluable, interval: Interval? = nil,
      delayMs: (low: Int, high: Int)? = nil, basis: String? = nil,
      reason: OperationEffect.Reason? = nil, evidence: [String] = [], lag: PropagationLag? = nil
    ) {
      (self.node, self.state, self.interval) = (node, state, interval)
      (self.delayMs, self.basis, self.reason) = (delayMs, basis, reason)
      (self.evidence, self.lag) = (evidence, lag)
    }
  }

  /// How long a node kept listing an instance after its offline or removal, if that was longer than usual.
  package struct PropagationLag: Sendable {
    /// How long the node kept listing the instance, in ms; if it still lists it, only the time observed so far.
    package var milliseconds: Int64
    package var isOver: Bool
    package internal(set) var isCertain: Bool
    /// Id of the node problem that caused the lag.
    package var cause: String?

    package init(milliseconds: Int64, isOver: Bool, isCertain: Bool, cause: String? = nil) {
      (self.milliseconds, self.isOver, self.isCertain) = (milliseconds, isOver, isCertain)
      self.cause = cause
    }
  }

  package struct Cause: Sendable {
    package var cause: CandidateCause.Name
    package internal(set) var verdict = Certainty.notEvaluable
    package var because = Message()
    package var evidence: [String] = []

    package init(
      cause: CandidateCause.Name, verdict: Certainty = .notEvaluable, because: Message = Message(),
      evidence: [String] = []
    ) {
      (self.cause, self.verdict, self.because) = (cause, verdict, because)
      self.evidence = evidence
    }
  }

  package struct OperationCandidate: Sendable {
    package var kind = Operation.Kind.write
    package var subject = Subject()
    package internal(set) var verdict = Certainty.possible
    package var evidence: [String] = []

    package init(
      kind: Operation.Kind = .write, subject: Subject = Subject(), verdict: Certainty = .possible,
      evidence: [String] = []
    ) {
      (self.kind, self.subject, self.verdict) = (kind, subject, verdict)
      self.evidence = evidence
    }
  }
}

extension Facts.Operation {
  /// The operation's kind and subject, or the best candidate if the request body was not logged.
  package var guess: (kind: Kind, subject: Facts.Subject, verdict: Certainty) {
    guard kind == .write, let best = candidates.first else { return (kind, subject, identified) }
    return (best.kind, best.subject, best.verdict)
  }
}

extension Facts.Operation {
  /// True for a failed write request whose instance no log line names.
  package var isUnnamedFailure: Bool { kind == .write && subject.ip == nil && status ?? 0 >= 400 }

  /// True for an offline, including one that only its lag identifies.
  package var isOffline: Bool { kind == .offline || kind == .write && hasLag }

  /// True if a node kept listing the instance for longer than usual, or may have.
  package var hasLag: Bool { effects.contains { $0.lag != nil } }

  /// True for an offline, online, delete or deregister request that was not rejected.
  package var isAsked: Bool {
    switch kind {
    case .offline, .online, .delete, .deregister: status ?? 200 < 400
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
