/// Indexes over one report, built once and used by several sections.
struct ReportIndex: Sendable {
  private let report: Report
  /// The index of the first operation that cites each evidence id; `worstFinding` holds the index of the worst finding
  /// that cites it.
  private let firstOperation: [String: Int]
  private let worstFinding: [String: Int]

  /// Builds the indexes.
  /// - Complexity: O(n) in the listed items and citations
  init(_ report: Report) {
    self.report = report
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
