import Primitives

extension IncidentSummary {
  /// Summarises one of the incidents of `wording`, or reuses its summary.
  package init(_ incident: Incident, _ wording: Wording) {
    self =
      incident.rank.flatMap { wording.summaries[$0] }
      ?? Self(IncidentSummaryBuilder(incident: incident, wording: wording))
    if let rank = incident.rank { wording.summaries[rank] = self }
  }

  init(_ builder: IncidentSummaryBuilder) {
    let incident = builder.incident
    let draft = builder.draft()
    title = builder.title(draft)
    statements = builder.statements(draft)
    let wording = builder.wording
    let said = statements.filter { $0.role < .step && !$0.quotesTask }
    text = wording.paragraph(statements)
    account = wording.paragraph(said)
    cause = wording.paragraph(Array(said.prefix(1)))
    let rest = said.dropFirst().grouped(by: \.harmKind)
    harms = rest.compactMap { line in
      let brief = wording.paragraph(line.map { Statement(.harm, $0.brief ?? $0.text) })
      return line[0].harmKind.map {
        HarmLine(kind: $0, text: wording.paragraph(line), brief: brief)
      }
    }
    story = wording.paragraph(said.dropFirst().filter { $0.harmKind == nil })
    stopgap = builder.stopgap ?? RichText()
    step = wording.paragraph(statements.filter { $0.role == .step || $0.quotesTask })
    coveredIDs = Set(draft.covers + builder.explainedFindings.map(\.id))
    var described = incident.callFindings.map(\.id)
    if incident.kind == .other, let main = incident.mainFinding { described.append(main.id) }

    if incident.kind == .operation { described += incident.operations.map(\.id) }
    describedIDs = coveredIDs.intersection(described).union(draft.described)
  }
}
