import Primitives

extension IncidentSummary {
  /// Summarises one of the incidents of `sections`, or reuses its summary.
  package init(_ incident: Incident, _ wording: Wording, isLive: Bool = false) {
    let key = isLive ? nil : incident.rank
    self =
      key.flatMap { wording.statementCache.summaries[$0] }
      ?? Self(building: incident, wording, isLive: isLive)
    if let key { wording.statementCache.summaries[key] = self }
  }

  private init(building incident: Incident, _ wording: Wording, isLive: Bool) {
    let builder = IncidentSummaryBuilder(incident: incident, wording: wording, isLive: isLive)
    let draft = builder.draft()
    title = builder.title(draft)
    // A live message has no list of tasks, which would name the bug.
    let bug = isLive ? incident.malfunction?.bug?.sentence : nil
    statements =
      (builder.failedCalls() + draft.statements + [
        .init(.cause, bug.map(wording.localized) ?? RichText()),
        .init(.state, DropWording(wording).lost(incident.drops)),
        builder.safeToDeploy, .init(.step, builder.nextStep()),
      ])
      .filter { !$0.text.isEmpty }.sorted(on: \.role, by: <)
    text = wording.paragraph(statements)
    account = wording.paragraph(statements.filter { $0.role < .step && !$0.quotesTask })
    evidence = draft.evidence.distinct
    coveredIDs = Set(draft.covers + builder.explainedFindings.map(\.id))
    let main = incident.kind == .other ? incident.mainFinding?.id : nil
    let findings = incident.findings.borrowed.filter { $0.calls != nil || $0.id == main }
    let operations = incident.kind == .operation ? incident.operations : []
    describedIDs = coveredIDs.intersection(findings.map(\.id) + operations.map(\.id))
      .union(draft.failedOperation.map { [$0] } ?? [])
  }
}
