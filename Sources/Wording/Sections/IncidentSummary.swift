/// The title of an incident and its leading statements: the cause, who was hurt, whether it is over, and what to do.
package struct IncidentSummary {
  /// What the summary says of one kind of harm.
  package struct HarmLine {
    package let kind: HarmKind
    package let text: RichText
    /// The same without the lesser harm.
    package let brief: RichText
  }

  /// The headline of the incident, without a full stop.
  package let title: RichText
  /// In the order of rank.
  let statements: [Statement]
  /// One sentence.
  let cause: RichText
  /// What users felt most comes first.
  let harms: [HarmLine]
  /// The story of one or two instances, and whether it is over; may be empty.
  let story: RichText
  /// What stops the harm of a node problem that goes on; the start of `step`, or empty.
  let stopgap: RichText
  /// What to do; may be empty.
  let step: RichText
  /// The statements as a paragraph, which is complete without the title.
  package let text: RichText
  /// The paragraph without the step, for outputs that list the tasks right after it.
  let account: RichText
  /// Ids of the node problems, findings, issues and the operation that the summary describes or explains.
  let coveredIDs: Set<String>
  /// Ids of those that it describes in full.
  let describedIDs: Set<String>

  /// The selection for what follows `text` or, without the step, `account`.
  func selection(withStep: Bool) -> StatementSelection {
    var topics = statements.compactMap(\.topic) + coveredIDs.map { .item($0) }
    topics += describedIDs.map { .problem(of: $0) }
    if withStep { topics += coveredIDs.map { .step(for: $0) } }
    return StatementSelection(stated: topics)
  }
}
