import Detectors
import Primitives

/// One occurrence of an incident as a group of findings, for the `incidents` of the JSON report.
package struct FindingGroup {
  package let id: String
  /// Shared by the recurrences that a report folds; nil for a notice that it leaves out.
  package let number: Int?
  package let incident: Incident
  /// The finding whose title names the group unless a cause does; nil if it has only wrong listings.
  package private(set) var lead: Facts.Finding?
  package let interval: Facts.Interval
  package let subjects: [Facts.Subject]
  package let findings: [String]
  private let importance: Importance

  /// The incidents that have findings or wrong listings, in the order of the report.
  ///
  /// Unlike the report for people, this lists each recurrence of a fault, and notices too.
  package static func all(in diagnosis: Diagnosis) -> [FindingGroup] {
    let ranks = Dictionary(firstOf: zip(diagnosis.incidents.map(\.number), 0...))
    func order(_ group: FindingGroup) -> (Int, Importance, Int, Int64, String) {
      let rank = group.number.flatMap { ranks[$0] } ?? .max
      return (rank, group.importance, -group.incident.severity.rank, group.interval.start, group.id)
    }
    return diagnosis.occurrences.filter { !$0.findings.isEmpty || !$0.wrongListings.isEmpty }
      .map { FindingGroup($0, number: diagnosis.numbers[$0]) }.sorted(on: order, by: <)
  }

  /// The classes of groups by their worst finding, the most important first.
  private enum Importance: Comparable {
    case criticalOperation, critical, operation, other

    init(_ worst: Facts.Finding) {
      // A permanent limitation of the Nacos version does not count as the result of an operation.
      let isAsked =
        (worst.nodes.operated != nil || worst.nodes.executed != nil) && !worst.isStanding
      self =
        switch (worst.severity, isAsked) {
        case (.critical, true): .criticalOperation
        case (.critical, false): .critical
        case (_, true): .operation
        case (_, false): .other
        }
    }
  }

  private init(_ incident: Incident, number: Int?) {
    self.incident = incident
    self.number = number
    var members = incident.findings.sorted(
      on: { (-$0.severity.rank, $0.topic, $0.interval.start, Self.name($0.subject), $0.id) }, by: <)
    findings = members.map(\.id)
    if members.isEmpty { members = incident.unresolvedIssues.prefix(1).map(\.asFinding) }
    lead = members.first
    if let main = incident.mainFinding, main.severity == lead?.severity { lead = main }
    if members.isEmpty { members = [Self.standIn(for: incident.wrongListings[0])] }
    // The first finding gives the id, so that it stays the same while the incident grows.
    let firstID = Array(members.map { (start: $0.start, id: $0.id) }.sorted(by: <)[0].id.utf8)
    id = "i-" + SHA256.hexadecimal(firstID.span).prefix(16)
    interval = incident.period
    subjects = Self.subjects(members)
    importance = Importance(members[0])
  }

  /// Gives the subject and id to an incident that has only wrong listings.
  private static func standIn(for row: Facts.WrongListing) -> Facts.Finding {
    Facts.Finding(id: row.operations.first ?? "", subject: row.subject)
  }

  /// The distinct subjects of the findings; of those that differ only in `ephemeral`, the first is kept.
  private static func subjects(_ findings: [Facts.Finding]) -> [Facts.Subject] {
    var seen: Set<Facts.Subject> = []
    return findings.map(\.subject).filter { subject in
      var bare = subject
      bare.ephemeral = nil
      return subject != Facts.Subject() && seen.insert(bare).inserted
    }
  }

  /// A sort key that orders otherwise equal findings by instance, since ids mean nothing to a reader.
  private static func name(_ subject: Facts.Subject) -> InputText {
    "\(subject.service ?? "") \(subject.ip ?? "") \(subject.port ?? 0)"
  }
}
