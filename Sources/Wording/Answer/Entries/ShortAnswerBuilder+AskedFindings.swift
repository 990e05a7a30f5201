import Primitives

extension ShortAnswerBuilder {
  /// An entry for each finding of the rules of `--only`, whatever its severity, in time order.
  func askedFindings() -> [Entry] {
    let rules = Set(facts.askedRules)
    guard !rules.isEmpty else { return [] }
    let findings = facts.findings.borrowed.filter { rules.contains(InputText($0.rule)) }
    let explainsFully = findings.count <= Self.maxNames || wording.options.showsAll
    let worstFirst = findings.sorted(on: { ($0.severity, $0.interval.durationMs) }, by: >)
    return worstFirst.enumerated().map { place, finding in
      var entry = event(
        sentence(finding.title), at: finding.interval.from, label: time(of: [finding]),
        evidence: finding.evidence)
      let explanation = Statement(.explanation) {
        Sentences.split(formatted: wording.localized(finding.text)).prefix(explainsFully ? .max : 1)
          .joined(separator: words.gap)
      }
      entry.statements.append(explanation)
      entry.rank = Int64(-place)
      return entry
    }.sorted(on: \.at, by: <)
  }
}
