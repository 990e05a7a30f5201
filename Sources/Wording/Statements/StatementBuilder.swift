import Primitives

/// Collects the statements about an incident, and makes statements of the texts of findings and node problems.
struct StatementBuilder: SectionBuilder {
  let wording: Wording

  /// All statements about the incident by rank, without what a higher one says.
  func statements(of incident: Incident) -> [Statement] {
    StatementSelection().selecting(
      IncidentSummary(incident, wording).statements + IncidentImpact(incident, wording).statements
        + IncidentCause(incident, wording).statements
        + FollowUpSteps(incident, wording).statements)
  }

  /// The list items of the statements that have this role.
  func items(_ role: Statement.Role, of statements: [Statement]) -> [RichText] {
    statements.filter { $0.role == role }.grouped(by: \.item).map { item in
      let text = [item[0].label, wording.paragraph(item)].joined(separator: words.gap)
      let links = item[0].evidence.distinct.prefix(item[0].maxLinks).map(wording.link)
      return ([text] + links).joined(separator: " ")
    }
  }

  /// One statement for each sentence of a finding's text; of an error, only those on its usual cause.
  func sentences(_ role: Statement.Role, of finding: Facts.Finding) -> [Statement] {
    let key = finding.usualCause ?? finding.id.message
    return Sentences.split(words.text(finding.usualCause ?? finding.text)).enumerated()
      .map { Statement(role, RichText($1), topic: .sentence(of: key, $0)) }
  }

  func statement(_ role: Statement.Role, textOf problem: Facts.NodeProblem) -> Statement {
    Statement(role, wording.localized(problem.text), topic: .sentence(of: problem.id.message, 0))
  }

  /// The instances that nodes lack during an ongoing problem; all such problems report the same ones.
  func missingInstances(_ role: Statement.Role, during problem: Facts.NodeProblem) -> [Statement] {
    let nodes = problem.missingInstances.map(\.nodes).distinct
    return zip(nodes, ProblemGroupWording(wording).lacking(problem))
      .map { Statement(role, $1, topic: .missingInstances($0)) }
  }
}

extension [Statement] {
  /// The same statements as one list item.
  func asItem(_ number: Int, _ label: RichText = RichText(), citing evidence: [String] = [])
    -> [Statement]
  {
    map {
      var statement = $0
      statement.item = number
      statement.label = label
      statement.evidence = evidence
      return statement
    }
  }
}
