import Analysis

extension Report.Operation {
  /// The operation's kind and subject, or the best candidate if the request body was not logged.
  var guess: (kind: Kind, subject: Report.Subject, verdict: Report.Verdict) {
    guard kind == .write, let best = candidates.first else { return (kind, subject, identified) }
    return (best.kind, best.subject, best.verdict)
  }
}

extension Report.Operation {
  /// True for a failed write request whose instance no log line names.
  var isUnnamedFailure: Bool { kind == .write && subject.ip == nil && status ?? 0 >= 400 }

  /// True for an offline, including one that only its lag identifies.
  var isOffline: Bool { kind == .offline || kind == .write && hasLag }

  /// True if a node kept listing the instance for longer than usual, or may have.
  var hasLag: Bool { effects.contains { $0.lag != nil } }

  /// True for an offline, online, delete or deregister request that was not rejected.
  var isAsked: Bool {
    switch kind {
    case .offline, .online, .delete, .deregister: status ?? 200 < 400
    default: false
    }
  }

  /// True if the operation came from an HTTP request.
  var isByRequest: Bool { via != .grpc && kind != .expire }

  /// The time at which the operation was executed or, if that is unknown, requested.
  package var began: Int64? {
    let moment = executedAt ?? requestedAt
    return moment?.interval.from ?? moment?.interval.to
  }
}
