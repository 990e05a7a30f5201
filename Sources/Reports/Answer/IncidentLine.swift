import Detectors
import Primitives

/// An incident in one line of the short answer: its start, severity, cause and harm.
struct IncidentLine {
  /// Empty if the logs have no times.
  let time: RichText
  let severity: Report.Severity
  let text: RichText

  init(_ incident: Incident, _ sections: ReportSections) {
    let builder = IncidentSummaryBuilder(incident: incident, sections: sections)
    let start = builder.time(incident.interval.from)
    time =
      start.map { incident.isOver ? $0 : sections.words(WordingNote.opened(time: $0)) }
      ?? RichText()
    let ofTasks = incident.tasks.filter(\.isCertain).map { $0.severity(in: sections.report) }
    let ofLags = incident.unresolvedIssues.filter(\.isLag).map(\.asFinding.severity)
    let all = [
      incident.findings.map(\.severity), incident.nodeProblems.map(\.minSeverity), ofTasks, ofLags,
    ]
    severity = all.joined().reduce(.notice, max)
    text = builder.causeAndHarm
  }
}

extension IncidentSummaryBuilder {
  fileprivate var causeAndHarm: RichText {
    if incident.kind == .failedCalls {
      let cause = incident.mainCalls?.calls.flatMap(mainCause)
      return cause.map { cause in
        incident.findings.compactMap(\.calls).allSatisfy { $0.has(cause.cause) }
          ? say(.because(cause: cause.clause, what: failedCallCount))
          : say(.partlyBecause(cause: cause.clause, what: failedCallCount))
      } ?? failedCallCount
    }
    let cause =
      incident.mainProblem.map(title(ofProblem:))
      ?? incident.titleOfDifferences.map(sections.localized) ?? draft().title
    if incident.mainCalls != nil { return cause + words.semicolon + failedCallCount }
    return incident.countForTitle.map { say(.affected(count: $0, what: cause)) } ?? cause
  }
}
