import Detectors

/// Indexes over one report, built once and used by several sections.
final class ReportIndex: Sendable {
  private let findings: [Report.Finding]
  /// The index of the first operation that cites each of the findings' evidence ids.
  private let firstOperation: [String: Int]
  /// For each operation, the index of the worst finding that cites one of its lines.
  private let worstFinding: [Int?]

  /// Builds the indexes; only the findings at the `rated` indices can be an operation's worst.
  /// - Complexity: O(n) in the listed items and citations
  init(_ report: Report, rated: [Int]) {
    let findings = report.findings
    let cited = Set(findings.flatMap { $0.evidence })
    var worstByID: [String: Int] = [:]
    for place in rated {
      for id in findings[place].evidence {
        worstByID[id] = Self.worse(place, worstByID[id], findings)
      }
    }
    var firstOperation: [String: Int] = [:]
    worstFinding = report.operations.indices.map { place in
      var worst: Int?
      for id in report.operations[place].evidence where cited.contains(id) {
        if firstOperation[id] == nil { firstOperation[id] = place }
        if let finding = worstByID[id] { worst = Self.worse(finding, worst, findings) }
      }
      return worst
    }
    (self.findings, self.firstOperation) = (findings, firstOperation)
  }

  /// The severity and kind of the worst finding that cites a line of the operation at the given index.
  func worst(of place: Int) -> (severity: Report.Severity, kind: String)? {
    worstFinding[place].map { findings.borrowed.withElement(at: $0) { ($0.severity, $0.kind) } }
  }

  /// The index of the first operation whose evidence the finding cites.
  func operation(of finding: Report.Finding) -> Int? {
    finding.evidence.compactMap { firstOperation[$0] }.min()
  }

  /// The findings, worst first.
  static func worstFirst(_ findings: [Report.Finding]) -> [Report.Finding] {
    findings.sorted(on: weight, by: isWorse)
  }

  private typealias SortKey = (
    severity: Report.Severity, verdict: Report.Verdict, from: Int64?, id: String
  )

  private static func isWorse(_ a: SortKey, _ b: SortKey) -> Bool {
    (b.severity, b.verdict, a.from ?? .min, a.id) < (a.severity, a.verdict, b.from ?? .min, b.id)
  }

  /// Given the indices of two findings, returns that of the worse one.
  private static func worse(_ one: Int, _ other: Int?, _ findings: [Report.Finding]) -> Int {
    guard let other else { return one }
    return isWorse(weight(findings[one]), weight(findings[other])) ? one : other
  }

  private static func weight(_ finding: Report.Finding) -> SortKey {
    (finding.severity, finding.verdict, finding.interval.from, finding.id)
  }
}
