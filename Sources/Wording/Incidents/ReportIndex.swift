import Primitives

/// Indexes over the facts, built once and used by several sections.
final class ReportIndex: Sendable {
  private let findings: [Facts.Finding]
  /// The index of the first operation that cites each of the findings' evidence ids.
  private let firstOperation: [String: Int]
  /// For each operation, the index of the worst finding that cites one of its lines.
  private let worstFinding: [Int?]
  /// The indices of the certain wrong listings, in time order.
  let wrongListingsByIP: [InputText?: [Int]]
  let wrongListingsByOperation: [String: [Int]]
  /// The index of each finding that a node problem caused, by id.
  let consequences: [String: Int]

  /// Builds the indexes; only the `independentFindings` can be an operation's worst.
  /// - Complexity: O(n) in the listed items and citations
  init(_ facts: Facts) {
    consequences = facts.consequenceIndices
    let rows = facts.wrongListings
    let certain = rows.borrowed.indices { $0.isCertain }
    wrongListingsByIP = Dictionary(grouping: certain) { rows[$0].subject.ip }
    var byOperation: [String: [Int]] = [:]
    for index in certain {
      for id in rows[index].operations { byOperation[id, default: []].append(index) }
    }
    wrongListingsByOperation = byOperation
    let findings = facts.findings
    let cited = Set(findings.borrowed.map { $0.evidence }.joined())
    var worstByID: [String: Int] = [:]
    for place in facts.independentFindings {
      for id in findings[place].evidence {
        worstByID[id] = Self.worse(place, worstByID[id], in: findings)
      }
    }
    var firstOperation: [String: Int] = [:]
    worstFinding = facts.operations.indices.map { place in
      var worst: Int?
      for id in facts.operations[place].evidence where cited.contains(id) {
        if firstOperation[id] == nil { firstOperation[id] = place }
        if let finding = worstByID[id] { worst = Self.worse(finding, worst, in: findings) }
      }
      return worst
    }
    self.findings = findings
    self.firstOperation = firstOperation
  }

  /// The severity and kind of the worst finding that cites a line of the operation at the given index.
  func worst(of place: Int) -> (severity: Severity, kind: String)? {
    worstFinding[place].map { findings.borrowed.withElement(at: $0) { ($0.severity, $0.kind) } }
  }

  /// The index of the first operation whose evidence the finding cites.
  func operation(of finding: Facts.Finding) -> Int? {
    finding.evidence.compactMap { firstOperation[$0] }.min()
  }

  /// Given the indices of two findings, returns that of the worse one.
  private static func worse(_ index: Int, _ other: Int?, in findings: [Facts.Finding]) -> Int {
    guard let other, !findings[index].isWorse(than: findings[other]) else { return index }
    return other
  }
}
