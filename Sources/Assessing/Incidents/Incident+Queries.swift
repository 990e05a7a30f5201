import Analysis
package import Detectors

extension Incident {
  /// The findings of these rules that are more than a remark or a guess, worst first.
  package func faults(_ rules: Rule...) -> [Assessment.Finding] {
    let ids = rules.map(\.rawValue)
    return findings.borrowed.filter {
      $0.severity > .info && $0.verdict >= .likely && ids.contains($0.rule)
    }
  }

  /// The instances that a node certainly listed wrongly, the longest first.
  package var hurtInstances: [Assessment.Subject] {
    wrongListings.filter(\.isCertain).byInstance.map { $0[0].subject }
  }

  /// The finding on failed calls that the summary describes, or else the one with the most calls.
  package var mainCalls: Assessment.Finding? {
    if kind == .failedCalls { return mainFinding }
    return findings.borrowed.filter { $0.calls != nil }.max {
      $0.calls?.count ?? 0 < $1.calls?.count ?? 0
    }
  }

  /// The findings on empty services, except where a request removed a single instance and nothing came of it.
  package var emptyServices: [Assessment.Finding] {
    let missed = Set(
      unresolvedIssues.filter { $0.operation == nil }.map(\.subject.service)
        + findings.map(\.calls?.service))
    return faults(.serviceEmpty).filter {
      kind == .emptyService || $0.nodes.operated == nil || $0.severity >= .warning
        || missed.contains($0.subject.service)
    }
  }

  /// The services that are empty at the end of the logs and have no finding that says so.
  package var otherEmptyServices: [Assessment.UnresolvedIssue] {
    let known = Set(emptyServices.map(\.subject.serviceOnly))
    return unresolvedIssues.filter { $0.kind == .empty && !known.contains($0.subject.serviceOnly) }
  }

  /// The worst finding that says why this instance was listed again after its offline or removal.
  package func reappearance(of subject: Assessment.Subject) -> Assessment.Finding? {
    faults(
      .heartbeatAfterOffline, .reregisteredAfterOffline, .offlineForgotten, .offlineRecordExpired,
      .offlineLostInBurst, .undoneByPeer
    ).first { $0.subject.isSame(as: subject) && $0.measured[.backAfterMs] != nil }
  }

  /// Whether a node fell behind, and no node problem explains that.
  package var isLag: Bool {
    nodeProblems.isEmpty
      && (operations.first?.hasLag == true || findings.first?.isStaleListing == true)
  }

  /// When the fault began; a request that it spoiled can be older.
  package var start: Int64? { nodeProblems.first?.interval.from ?? interval.from }

  /// Whether the period shares some time with the incident.
  package func overlaps(from: Int64?, to: Int64?) -> Bool {
    to ?? .max >= interval.from ?? .min && (!isOver || from ?? .min <= interval.to ?? .max)
  }

  package var identity: [String?] {
    [nodeProblems.first?.id, findings.first?.id, operations.first?.id, unresolvedIssues.first?.id]
  }
}
