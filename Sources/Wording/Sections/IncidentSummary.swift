/// The title of an incident and its leading statements: who was hurt, why, whether it is over, and what to do.
package struct IncidentSummary {
  /// The headline of the incident, without a full stop.
  package let title: RichText
  /// In the order of rank.
  let statements: [Statement]
  /// The statements as a paragraph, which is complete without the title.
  package let text: RichText
  /// The paragraph without the step, for outputs that list the tasks right after it.
  let account: RichText
  /// Ids of the lines that support the summary, the most important first.
  let evidence: [String]
  /// Ids of the node problems, findings, issues and the operation that the summary describes or explains.
  let coveredIDs: Set<String>
  /// Ids of those that it describes in full.
  let describedIDs: Set<String>

  /// The selection for what follows `text` or, without the step, `account`.
  func selection(withStep: Bool = true) -> StatementSelection {
    var topics = statements.compactMap(\.topic) + coveredIDs.map { .item($0) }
    topics += describedIDs.map { .problem(of: $0) }
    if withStep { topics += coveredIDs.map { .step(for: $0) } }
    return StatementSelection(stated: topics)
  }
}
