package import Detectors
package import Primitives

extension Facts {
  /// The disposition of one kind of error on one node, and the rule that decided it.
  package struct ErrorDecision: Sendable, Hashable {
    package var node: InputText
    /// The id of the error's pattern, followed by that of its reason.
    package var patterns: [String]
    package var disposition: Disposition
    package var rule: String
    package var records: Int64 = 0
  }
}

extension FactsBuilder {
  /// The decisions on all errors in the requested time range, including omitted ones.
  func errorDecisions(_ triage: ErrorTriage) -> [Facts.ErrorDecision] {
    var counts: [Facts.ErrorDecision: Int64] = [:]
    for error in [triage.findings, triage.omitted].joined()
    where selection.includes(from: error.began, to: error.ended) {
      guard let logged = error.logged, let rule = error.decidedBy else { continue }
      let reason = ["", logged.pattern].contains(logged.cause) ? [] : [logged.cause]
      let decision = Facts.ErrorDecision(
        node: error.affected.first.flatMap(node) ?? "", patterns: [logged.pattern] + reason,
        disposition: rule.disposition, rule: rule.name)
      counts[decision, default: 0] += error.measured[.count] ?? 1
    }
    let decisions = counts.map { decision, count in
      var decision = decision
      decision.records = count
      return decision
    }
    return decisions.sorted(on: { ($0.node, $0.patterns.joined(separator: " "), $0.rule) }, by: <)
  }
}
