import Analysis
import Detectors

extension Report.UnresolvedIssue {
  /// Tells the issue from the others of its report, like the id of a finding.
  var id: String { "\(String(describing: subject)) \(reason) \(operation ?? "")" }
}

extension Incident {
  /// The findings of these rules that are more than a remark or a guess, worst first.
  func faults(_ rules: Rule...) -> [Report.Finding] {
    let ids = rules.map(\.rawValue)
    return findings.borrowed.filter {
      $0.severity > .info && $0.verdict >= .likely && ids.contains($0.rule)
    }
  }

  /// The finding on failed calls that the summary describes, or else the one with the most calls.
  var mainCalls: Report.Finding? {
    if kind == .failedCalls { return mainFinding }
    return findings.borrowed.filter { $0.calls != nil }.max {
      $0.calls?.count ?? 0 < $1.calls?.count ?? 0
    }
  }

  /// The findings on empty services, except where a request removed a single instance and nothing came of it.
  var emptyServices: [Report.Finding] {
    let missed = Set(
      unresolvedIssues.filter { $0.operation == nil }.map(\.subject.service)
        + findings.map(\.calls?.service))
    return faults(.serviceEmpty).filter {
      kind == .emptyService || $0.nodes.operated == nil || $0.severity >= .warning
        || missed.contains($0.subject.service)
    }
  }

  /// The services that are empty at the end of the logs and have no finding that says so.
  var otherEmptyServices: [Report.UnresolvedIssue] {
    let known = Set(emptyServices.map(\.subject.serviceOnly))
    return unresolvedIssues.filter { $0.kind == .empty && !known.contains($0.subject.serviceOnly) }
  }

  /// The worst finding that says why this instance was listed again after its offline or removal.
  func reappearance(of subject: Report.Subject) -> Report.Finding? {
    faults(
      .heartbeatAfterOffline, .reregisteredAfterOffline, .offlineForgotten, .offlineRecordExpired,
      .offlineLostInBurst, .undoneByPeer
    ).first { $0.subject.isSame(as: subject) && $0.measured[.backAfterMs] != nil }
  }

  /// Whether a node fell behind, and no node problem explains that.
  var isLag: Bool {
    nodeProblems.isEmpty
      && (operations.first?.hasLag == true || findings.first?.isStaleListing == true)
  }

  /// Whether the period shares some time with the incident.
  func overlaps(from: Int64?, to: Int64?) -> Bool {
    to ?? .max >= interval.from ?? .min && (!isOver || from ?? .min <= interval.to ?? .max)
  }

  var identity: [String?] {
    [nodeProblems.first?.id, findings.first?.id, operations.first?.id, unresolvedIssues.first?.id]
  }
}
