import Analysis
import Detectors
import Primitives

extension Facts {
  /// The part of the report about one incident; nil if it has none of that number.
  package func only(incident number: Int) -> Facts? {
    let grouping = IncidentGrouping(assessment)
    guard let incident = grouping.incidents.first(where: { $0.number == number }) else {
      return nil
    }
    let ids = Set(incident.memberIDs)
    let cited = Set(incident.operations.flatMap(\.evidence))
    let places = Dictionary(grouping: incident.subjects, by: \.serviceOnly)
    func isAffected(_ subject: Subject) -> Bool {
      places[subject.serviceOnly]?.contains { $0.ip == nil || $0.isSame(as: subject) } == true
    }
    var copy = self
    // Remarks on its requests say what was ruled out.
    copy.findings.removeAll {
      !ids.contains($0.id) && ($0.severity > .info || cited.isDisjoint(with: $0.evidence))
    }
    copy.operations.removeAll {
      !ids.contains($0.id)
        && ($0.hasLag || !isAffected($0.subject)
          || !incident.overlaps(from: $0.began, to: $0.began))
    }
    copy.timelines.removeAll { !isAffected($0.subject) }
    (copy.nodeProblems, copy.unresolvedIssues) = (incident.nodeProblems, incident.unresolvedIssues)
    for index in copy.nodeProblems.indices {
      copy.nodeProblems[index].findings.removeAll { !ids.contains($0) }
    }
    (copy.wrongListings, copy.uncited) = (incident.wrongListings, [:])
    // Otherwise the answer would say that all nodes were healthy.
    if copy.nodeProblems.isEmpty, !nodeProblems.isEmpty { copy.includesNodeProblems = false }
    copy.unfilteredNumbers = grouping.numbers
    copy.selectedSpan = Interval(
      from: incident.interval.from.map { $0 - Tolerance.recovery },
      to: incident.isOver ? incident.interval.to.map { $0 + Tolerance.recovery } : nil)
    let hasTimeRange = filters.contains { $0.option == "--since" || $0.option == "--until" }
    copy.showsAllTasks = (showsAllTasks || !hasTimeRange) && copy.hasTasks(of: self)
    return copy
  }

  func hasTasks(of whole: Facts) -> Bool {
    Set(tasks.map(\.id)).isSuperset(of: whole.withoutKnown.tasks.map(\.id))
  }
}
