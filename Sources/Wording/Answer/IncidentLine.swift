import Primitives

/// An incident in one line of the short answer: its start, severity, cause and harm.
package struct IncidentLine {
  package let incident: Incident
  /// Empty if the logs have no times.
  package private(set) var time = RichText()
  package let text: RichText
  /// The text below the line; usually empty.
  package private(set) var detail = RichText()
  /// Ids of the node problems, findings and operations that need no entry beside this line.
  private(set) var coveredIDs: [String] = []
  var hasStep: Bool { incident.isOver && !detail.isEmpty }

  /// The number of incidents that get their next step in an answer that has no other advice.
  private static let maxAdvised = 2

  /// The lines of the `limit` main incidents, in time order; empty unless there are several.
  ///
  /// With `--all` every incident is listed, and has its summary unless that opens the answer.
  package static func list(_ wording: Wording, lead: AnswerLead?, limit: Int) -> [IncidentLine] {
    guard wording.facts.input.isHistory, wording.incidents.count > 1 else { return [] }
    let showsAll = wording.options.showsAll
    let hasOtherAdvice = lead != nil || !wording.tasks.isEmpty
    return wording.incidents.prefix(showsAll ? .max : limit).enumerated().map { rank, incident in
      let builder = IncidentSummaryBuilder(incident: incident, wording: wording)
      var line = IncidentLine(builder)
      guard incident.rank != lead?.incident.rank else { return line }
      guard showsAll || incident.nodeProblems.isEmpty else {
        // The line names a node problem, but only counts its consequences.
        line.coveredIDs = incident.problemsLikeMain.map(\.id)
        return line
      }
      line.coveredIDs = builder.draft().covers
      if showsAll {
        line.detail = builder.details
      } else if !hasOtherAdvice, rank < maxAdvised {
        line.detail = wording.asSentence(builder.nextStep())
      }
      return line
    }.sorted(on: { $0.incident.number ?? .max }, by: <)
  }

  private init(_ builder: IncidentSummaryBuilder) {
    incident = builder.incident
    text = builder.causeAndHarm
    guard let start = builder.time(incident.start) else { return }
    time = incident.isOver ? start : builder.words(WordingNote.opened(time: start))
  }
}

extension IncidentSummaryBuilder {
  /// The summary, without the step if tasks have that, and with the whole advice for a past error.
  fileprivate var details: RichText {
    let summary = IncidentSummary(incident, wording)
    guard incident.isOver else { return summary.account }
    guard incident.kind == .loggedError, incident.tasks.isEmpty,
      let advice = incident.mainFinding?.advice.first
    else { return summary.text }
    return summary.account + words.gap + wording.asSentence(wording.localized(advice))
  }

  private var titleOfErrors: RichText? {
    guard incident.kind == .loggedError, let main = incident.mainFinding else { return nil }
    let others = incident.findings.borrowed.filter { $0.isSameKind(as: main) && $0.id != main.id }
    return SimilarFindingsWording(wording).title(ofSimilar: [main] + others)
  }

  fileprivate var causeAndHarm: RichText {
    if incident.kind == .failedCalls {
      guard let cause = incident.mainCalls?.calls.flatMap(mainCause) else { return failedCallCount }
      return incident.findings.compactMap(\.calls).allSatisfy { $0.has(cause.cause) }
        ? say(.because(cause: cause.clause, what: failedCallCount))
        : say(.partlyBecause(cause: cause.clause, what: failedCallCount))
    }
    let cause =
      incident.mainProblem.map(title(ofProblem:))
      ?? incident.titleOfDifferences.map(wording.localized) ?? titleOfErrors ?? draft().title
    if incident.mainCalls != nil { return cause + words.semicolon + failedCallCount }
    return words(incident.withHarm(cause))
  }
}
