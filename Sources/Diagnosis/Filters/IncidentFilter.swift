import Detectors
import Events
import Primitives

extension Diagnosis {
  /// The part about one incident; nil if it has none of that number.
  package func only(incident number: Int) -> Diagnosis? {
    guard let incident = incidents.first(where: { $0.number == number }) else { return nil }
    let ids = Set(incident.memberIDs)
    let cited = Set(incident.operations.flatMap(\.evidence))
    let places = Dictionary(grouping: incident.subjects, by: \.serviceOnly)
    func isAffected(_ subject: Facts.Subject) -> Bool {
      places[subject.serviceOnly]?.contains { $0.ip == nil || $0.isSame(as: subject) } == true
    }
    // Remarks on its requests say what was ruled out.
    func isRemark(_ finding: Facts.Finding) -> Bool {
      finding.severity <= .info && !cited.isDisjoint(with: finding.evidence)
    }
    var copy = facts
    copy.findings.removeAll { !ids.contains($0.id) && !isRemark($0) }
    copy.operations.removeAll { operation in
      if ids.contains(operation.id) { return false }
      guard !operation.isOverdue, isAffected(operation.subject) else { return true }
      return !incident.overlaps(from: operation.began, to: operation.began)
    }
    copy.timelines.removeAll { !isAffected($0.subject) }
    copy.nodeProblems = incident.nodeProblems
    copy.removeConsequences { !ids.contains($0) }
    copy.unresolvedIssues = incident.unresolvedIssues
    copy.wrongListings = incident.wrongListings
    copy.uncited = [:]
    // Otherwise the answer would say that all nodes were healthy.
    if copy.nodeProblems.isEmpty, !facts.nodeProblems.isEmpty { copy.includesNodeProblems = false }
    copy.selectedSpan = Facts.Interval(
      from: incident.interval.from.map { $0 - Tolerance.recovery },
      to: incident.isOver ? incident.interval.to.map { $0 + Tolerance.recovery } : nil)
    copy.relate(to: self)
    return Diagnosis(copy)
  }

  /// What the messages of a live run need besides their incident, whose size does not grow with the run.
  package var outline: Diagnosis {
    var part = Facts()
    part.nodes = facts.nodes
    part.span = facts.span
    part.gaps = facts.gaps
    part.shutdown = facts.shutdown
    part.skipped = facts.skippedWithErrors
    part.registry = facts.registry
    part.applications = facts.applications
    part.wrongListings = facts.wrongListings.filter { !$0.operations.isEmpty }
    return Diagnosis(part, plan: plan)
  }
}
