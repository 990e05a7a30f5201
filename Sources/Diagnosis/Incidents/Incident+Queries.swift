import Cluster
package import Detectors
import Events
import Primitives

extension Incident {
  /// The findings of these rules that are more than a remark or a guess, worst first.
  package func faults(_ rules: Rule...) -> [Facts.Finding] {
    let ids = rules.map(\.rawValue)
    return findings.borrowed.filter {
      $0.severity > .info && $0.verdict >= .likely && ids.contains($0.rule)
    }
  }

  /// The finding about a part of Nacos that did not work, one that goes on first.
  package var malfunction: Facts.Finding? {
    let all = findings.borrowed.filter { $0.isMalfunction }
    return all.first(where: \.isOngoing) ?? all.first
  }

  /// The bug of Nacos behind the malfunction or, without one, behind the worst finding that has one.
  package var bug: KnownBug? {
    if let malfunction { return malfunction.bug }
    guard nodeProblems.isEmpty else { return nil }
    return findings.borrowed.first { $0.bug != nil && $0.severity >= .warning }?.bug
  }

  /// True while a part of Nacos does not work, so that the harm keeps growing.
  var isMalfunctioning: Bool {
    malfunction?.isOngoing == true || nodeProblems.contains { $0.kind == .oldMode && !$0.isOver }
  }

  /// The instances that a node certainly listed wrongly, the longest first.
  package var hurtInstances: [Facts.Subject] { harm.instances.map { $0[0].subject } }

  /// The finding on failed calls that the summary describes, or else the one with the most calls.
  package var mainCalls: Facts.Finding? {
    kind == .failedCalls ? mainFinding : callFindings.withMostCalls
  }

  package var callFindings: [Facts.Finding] { findings.borrowed.filter { $0.isAboutCalls } }
  package var hasCertainTask: Bool { tasks.contains(where: \.isCertain) }

  /// The severity of its worst finding, before the harm corrects it.
  var findingSeverity: Severity { findings.first?.severity ?? .notice }

  /// The findings on empty services, except where a request removed a single instance and nothing came of it.
  package var emptyServices: [Facts.Finding] {
    let all = faults(.serviceEmpty)
    if kind == .emptyService { return all }
    let missed = Set(
      unresolvedIssues.filter { $0.operation == nil }.map(\.subject.service)
        + findings.borrowed.map { $0.isAboutCalls ? $0.calls?.service : nil })
    return all.filter { finding in
      guard finding.nodes.operated != nil, finding.severity < .warning else { return true }
      return missed.contains(finding.subject.service)
    }
  }

  /// Those of them that neither the wrong listings nor the dropped instances show as empty.
  package var emptyServicesWithoutRows: [Facts.Finding] {
    let shown = Set(harm.emptiness.rows.map(\.subject) + drops.emptyServices)
    return emptyServices.filter { !shown.contains($0.subject.serviceOnly) }
  }

  /// The services that are empty at the end of the logs and have no finding that says so.
  package var otherEmptyServices: [Facts.UnresolvedIssue] {
    let known = Set(emptyServices.map(\.subject.serviceOnly) + drops.emptyServices)
    return unresolvedIssues.filter { $0.kind == .empty && !known.contains($0.subject.serviceOnly) }
  }

  /// The worst finding that says why this instance was listed again after its offline or removal.
  package func reappearance(of subject: Facts.Subject) -> Facts.Finding? {
    faults(
      .heartbeatAfterOffline, .reregisteredAfterOffline, .offlineForgotten, .offlineRecordExpired,
      .offlineLostInBurst, .undoneByPeer
    ).first { $0.subject.isSame(as: subject) && $0.measured[.backAfterMs] != nil }
  }

  /// True if a deployment left instances offline, because they kept the state of their predecessors.
  package var hasInheritedOffline: Bool {
    findings.borrowed.contains { $0.matches(.offlineInherited, .deploy) }
  }

  /// True if the node had another problem from the moment that this one ended, and so did not recover.
  package func isFollowedByAnother(_ problem: Facts.NodeProblem) -> Bool {
    nodeProblems.borrowed.contains { next in
      guard next.nodes == problem.nodes, problem.kind != .down else { return false }
      return next.end > problem.end && abs(next.start - problem.end) <= Tolerance.usualSync
    }
  }

  /// Whether a node fell behind, and no node problem explains that.
  package var isLag: Bool {
    guard nodeProblems.isEmpty else { return false }
    return operations.first?.isOverdue == true || findings.first?.isStaleListing == true
  }

  /// When the fault began; a request that it spoiled can be older.
  package var start: Int64? {
    guard let began = nodeProblems.first?.interval.from else { return interval.from }
    return min(began, harm.first?.from ?? began)
  }

  /// The number of services that a node listed without any instance, although that was not wanted.
  var emptiedCount: Int {
    let reported = emptyServices.filter { $0.severity >= .warning }.map(\.subject.serviceOnly)
    return Set(reported + harm.emptiedServices + drops.emptyServices).count
  }

  /// True if the logs show that its cause has ended too.
  package var isKnownToBeOver: Bool { isOver && unprovedRepairs.isEmpty }

  /// Whether the fault and its wrong listings have ended, and only something to check keeps the incident open.
  package var awaitsCheck: Bool {
    guard !isOver, !harm.isEmpty, !hasCertainTask else { return false }
    return wrongListings.allSatisfy(\.isOver) && nodeProblems.allSatisfy(\.isOver)
  }

  /// Whether a list is still wrong, an instance still dropped, a service still empty, or calls still fail.
  var hurtsNow: Bool {
    guard !isOver else { return false }
    let isListWrong = !harm.isOver || unresolvedIssues.contains(where: \.isCertain)
    return isListWrong || !drops.ongoing.isEmpty || callFindings.contains(where: \.isOngoing)
  }

  /// True while it is critical because a service has no instance, or instances are dropped.
  package var isOutageNow: Bool {
    severity == .critical && (!drops.ongoing.isEmpty || !harm.emptiness.isOver)
  }

  /// Whether its fault or one of its wrong listings lasted at this time.
  func wasRunning(at time: Int64) -> Bool {
    [nodeProblems.interval, harm.interval].contains { period in
      if let from = period.from, let to = period.to { from <= time && time <= to } else { false }
    }
  }

  /// The ids of its parts, the most characteristic first.
  package var memberIDs: [String] {
    nodeProblems.map(\.id) + findings.borrowed.map { $0.id } + unresolvedIssues.map(\.id)
      + operations.map(\.id)
  }

  /// Whether the period shares some time with the incident.
  package func overlaps(from: Int64?, to: Int64?) -> Bool {
    let lifetime = Facts.Interval(from: interval.from, to: isOver ? interval.to : nil)
    return lifetime.overlaps(Facts.Interval(from: from, to: to))
  }
}
