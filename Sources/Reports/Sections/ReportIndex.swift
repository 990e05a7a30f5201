internal import Analysis

/// Indexes over one report, built once and used by several sections.
struct ReportIndex: Sendable {
  private let report: Report
  /// The index of each finding in the report, by id.
  private let findingIndices: [String: Int]
  /// The index of the first operation that cites each evidence id; `worstFinding` holds the index of the worst finding
  /// that cites it.
  private let firstOperation: [String: Int]
  private let worstFinding: [String: Int]
  /// The incidents: critical ones, then results of operations, then the rest, each by severity, certainty and time.
  let incidents: [Report.Incident]
  /// The incidents, grouped where their main findings differ only in instance or time.
  let incidentGroups: [[Report.Incident]]
  /// Findings that belong to no incident, worst first.
  let ungroupedFindings: [Report.Finding]

  /// Ids of the findings caused by a node problem.
  let consequenceIDs: Set<String>

  /// Builds the indexes.
  /// - Complexity: O(n log n) in the listed items and citations
  init(_ report: Report) {
    self.report = report
    consequenceIDs = report.consequenceIDs
    let places = Dictionary(firstOf: report.findings.enumerated().map { ($1.id, $0) })
    findingIndices = places
    var firstOperation: [String: Int] = [:]
    for (place, operation) in report.operations.enumerated() {
      for id in operation.evidence where firstOperation[id] == nil { firstOperation[id] = place }
    }
    self.firstOperation = firstOperation
    var worstFinding: [String: Int] = [:]
    for (place, finding) in report.findings.enumerated() {
      for id in finding.evidence where firstOperation[id] != nil {
        worstFinding[id] = ReportIndex.worse(place, worstFinding[id], report)
      }
    }
    self.worstFinding = worstFinding
    func weight(_ incident: Report.Incident) -> (importance: Int, SortKey) {
      let findings = incident.findings.compactMap { places[$0] }
      let importance =
        findings.first.map { IncidentGrouping.importance(report.findings[$0]) }
        ?? (incident.severity == .critical ? 1 : 3)
      let surest = findings.map { report.findings[$0].verdict }.max() ?? .ruledOut
      return (importance, (incident.severity, surest, incident.interval.from, incident.id))
    }
    incidents = report.incidents.sorted(on: weight) { one, other in
      one.importance != other.importance
        ? one.importance < other.importance : ReportIndex.isWorse(one.1, other.1)
    }
    incidentGroups = incidents.grouped { incident in
      let findings = incident.findings.compactMap { places[$0] }.map { report.findings[$0] }
      return ReportIndex.lead(findings).map {
        "\(incident.severity.rawValue) \($0.kind)"
      } ?? incident.id
    }
    let grouped = Set(report.incidents.flatMap(\.findings))
    ungroupedFindings = ReportIndex.worstFirst(report.findings.filter { !grouped.contains($0.id) })
  }

  private func finding(_ id: String) -> Report.Finding? {
    findingIndices[id].map { report.findings[$0] }
  }

  /// The worst finding that cites a line of the operation at the given index.
  func worst(of place: Int) -> Report.Finding? {
    report.operations[place].evidence.lazy.compactMap { worstFinding[$0] }
      .reduce(nil) { ReportIndex.worse($1, $0, report) }.map { report.findings[$0] }
  }

  /// The index of the first operation whose evidence the finding cites.
  func operation(of finding: Report.Finding) -> Int? {
    finding.evidence.compactMap { firstOperation[$0] }.min()
  }

  /// The findings, worst first.
  static func worstFirst(_ findings: [Report.Finding]) -> [Report.Finding] {
    findings.sorted(on: weight, by: isWorse)
  }

  /// The findings of an incident, worst first.
  func findings(of incident: Report.Incident) -> [Report.Finding] {
    ReportIndex.worstFirst(incident.findings.compactMap { finding($0) })
  }

  /// The main finding of an incident: the first of its most severe ones.
  func lead(of incident: Report.Incident) -> Report.Finding? {
    ReportIndex.lead(incident.findings.compactMap { finding($0) })
  }

  private static func lead(_ findings: [Report.Finding]) -> Report.Finding? {
    let worst = findings.map(\.severity).max()
    return findings.first { $0.severity == worst }
  }

  /// An incident's findings in display order: the main one, its cause, then the others, worst first.
  func findingsInOrder(of incident: Report.Incident) -> [Report.Finding] {
    guard let lead = lead(of: incident) else { return [] }
    let first = [lead] + (reason(for: lead, in: incident).map { [$0] } ?? [])
    let ids = Set(first.map(\.id))
    return first + findings(of: incident).filter { !ids.contains($0.id) }
  }

  /// The incident's other findings with the same rule, variant and severity as `finding`.
  func alike(_ finding: Report.Finding, in incident: Report.Incident) -> [Report.Finding] {
    incident.findings.compactMap { self.finding($0) }.filter {
      $0.id != finding.id && $0.rule == finding.rule && $0.variant == finding.variant
        && $0.severity == finding.severity
    }
  }

  /// The finding in the same incident that explains `lead`: a fault of an affected node that overlaps it in time.
  func reason(for lead: Report.Finding, in incident: Report.Incident) -> Report.Finding? {
    guard lead.mayHaveReason else { return nil }
    let places = Set(lead.nodes.affected)
    return findings(of: incident).first { other in
      other.id != lead.id && other.severity >= .warning && other.isReason
        && !places.isDisjoint(with: other.nodes.affected)
        && (other.interval.from ?? .min) <= (lead.interval.to ?? .max)
        && (other.interval.to ?? .max) >= (lead.interval.from ?? .min)
    }
  }

  private typealias SortKey = (
    severity: Report.Severity, verdict: Report.Verdict, from: Int64?, id: String
  )

  private static func isWorse(_ a: SortKey, _ b: SortKey) -> Bool {
    (b.severity, b.verdict, a.from ?? .min, a.id) < (a.severity, a.verdict, b.from ?? .min, b.id)
  }

  /// Given the indices of two findings, returns that of the worse one.
  private static func worse(_ one: Int, _ other: Int?, _ report: Report) -> Int {
    guard let other else { return one }
    return isWorse(weight(report.findings[one]), weight(report.findings[other])) ? one : other
  }

  private static func weight(_ finding: Report.Finding) -> SortKey {
    (finding.severity, finding.verdict, finding.interval.from, finding.id)
  }
}
