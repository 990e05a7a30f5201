import Analysis
import Detectors
import Primitives

/// One occurrence of an incident as a group of findings, for the `incidents` of the JSON report.
package struct FindingGroup {
  package let id: String
  /// Shared by the recurrences that a report folds; nil for a notice that it leaves out.
  package private(set) var number: Int?
  package let incident: Incident
  /// The finding whose title names the group unless a cause does; nil if it has only wrong listings.
  package let lead: Facts.Finding?
  package let interval: Facts.Interval
  package let subjects: [Facts.Subject]
  package let findings: [String]

  /// How long after its cause a consequence may end and still extend the incident, in ms.
  private static let recoveryMs = OwnDuration.minutes(1)

  /// The incidents that have findings or wrong listings, in the order of the report.
  ///
  /// Unlike the report for people, this lists each recurrence of a fault, and notices too.
  package static func all(in diagnosis: Diagnosis) -> [FindingGroup] {
    let (numbers, ranks) = (
      diagnosis.numbers, Dictionary(firstOf: diagnosis.incidents.map { ($0.number, $0.rank ?? 0) })
    )
    let all = diagnosis.occurrences.filter {
      !$0.findings.isEmpty || !$0.wrongListings.isEmpty

    }
    return all.map { incident in
      var (main, made) = group(incident)
      made.number = numbers[incident]
      let rank = made.number.flatMap { ranks[$0] } ?? .max
      let key = (rank, importance(main), -incident.severity.rank, made.interval.from ?? 0, made.id)
      return (key: key, made)
    }.sorted { $0.key < $1.key }.map(\.1)
  }

  /// The sort rank of an incident, given its main finding; lower is more important.
  ///
  /// 0 is a critical result of an operation, 1 any other critical finding, 2 any other result of an operation, and 3
  /// the rest. A permanent limitation of the Nacos version does not count as the result of an operation.
  package static func importance(_ main: Facts.Finding) -> Int {
    let isAsked = (main.nodes.operated != nil || main.nodes.executed != nil) && !main.isStanding
    if main.severity == .critical { return isAsked ? 0 : 1 }
    return isAsked ? 2 : 3
  }

  /// Builds the group for an incident and returns it with its main finding.
  private static func group(_ incident: Incident) -> (main: Facts.Finding, FindingGroup) {
    func key(_ one: Facts.Finding) -> (Int, Int, Int64, InputText, String) {
      (-one.severity.rank, one.topic, one.interval.from ?? 0, name(one.subject), one.id)
    }
    let sorted =
      incident.findings.isEmpty
      ? [standIn(for: incident)] : incident.findings.sorted(on: key, by: <)
    // The first finding gives the id, so that it stays the same while the incident grows.
    let first = sorted.lazy.map { ($0.start, $0.id) }.min { $0 < $1 }
    let text = Array((first?.1 ?? "").utf8)
    let main = incident.mainFinding.flatMap { $0.severity == sorted[0].severity ? $0 : nil }
    let hasLead = !incident.findings.isEmpty || !incident.unresolvedIssues.isEmpty
    let made = FindingGroup(
      id: "i-" + String(SHA256.hexadecimal(text.span).prefix(16)), incident: incident,
      lead: hasLead ? main ?? sorted[0] : nil, interval: interval(of: incident),
      subjects: subjects(sorted),
      findings: incident.findings.isEmpty ? [] : sorted.map(\.id))
    return (sorted[0], made)
  }

  /// The subject and id for an incident that has no finding.
  private static func standIn(for incident: Incident) -> Facts.Finding {
    let row = incident.wrongListings[0]

    return incident.unresolvedIssues.first?.asFinding
      ?? Facts.Finding(id: row.operations.first ?? "", subject: row.subject)
  }

  /// The time of the fault and its wrong listings; of another consequence that long outlasts its cause, only the start counts.
  private static func interval(of incident: Incident) -> Facts.Interval {
    let limit = incident.nodeProblems.interval.to.map { $0 + recoveryMs } ?? .max
    let consequences = incident.findings.map {
      $0.interval.to ?? .min > limit ? Facts.Interval(from: $0.start, to: $0.start) : $0.interval
    }
    return Facts.Interval(
      around: incident.nodeProblems.map(\.interval) + consequences + [
        incident.wrongListings.interval
      ])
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
