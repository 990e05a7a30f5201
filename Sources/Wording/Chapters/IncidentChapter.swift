import Primitives

/// All that a report says about one incident, which can be sent without the rest.
package struct IncidentChapter {
  /// How much a chapter shows.
  package struct Detail {
    var maxRows: Int
    var hasChart: Bool
    var hasReach = true

    package init(maxRows: Int, hasChart: Bool = true) {
      self.maxRows = maxRows
      self.hasChart = hasChart
    }
  }

  package let incident: Incident
  let wording: Wording
  private var words: Localizer { wording.words }

  package init(incident: Incident, wording: Wording) {
    self.incident = incident
    self.wording = wording
  }

  package var title: RichText {
    let title = IncidentSummary(incident, wording).title
    guard let number = incident.number else { return title }
    return "\(number). \(title)"
  }

  package var time: RichText {
    guard let from = incident.start, wording.clock.isKnown(from) else { return RichText() }
    return wording.period(incident.period, isOver: incident.isOver)
  }

  var state: RichText {
    if incident.isKnownToBeOver { return words(WordingReport.over) }
    if incident.awaitsCheck { return words(WordingReport.awaitsCheck) }
    return words(incident.hasCertainTask ? WordingReport.ongoing : .endUnknown)
  }

  /// The line below the title: severity, state, and how long the fault and the wrong lists lasted.
  package var facts: RichText {
    var periods = [faultPeriod].compactMap(\.self)
    if let period = length(of: incident.harm.interval, isOver: incident.harm.isOver) {
      periods.append(words(WordingReport.listsWrong(period: period)))
    }
    if periods.isEmpty { periods = [time] }
    let severity = RichText.strong(words(incident.severity).capitalized)
    return ([severity, state] + periods).joined(separator: " · ")
  }

  private var faultPeriod: RichText? {
    let isOver = incident.nodeProblems.allSatisfy(\.isOver)
    let period = length(of: incident.nodeProblems.faultInterval, isOver: isOver)
    guard let period else { return nil }
    if incident.maintenance != nil { return words(WordingReport.maintenance(period: period)) }
    return words(isOver ? WordingReport.fault(period: period) : .faultSince(period: period))
  }

  private func length(of interval: Facts.Interval, isOver: Bool) -> RichText? {
    guard let from = interval.from, wording.clock.isKnown(from) else { return nil }
    let period = wording.period(interval, isOver: isOver)
    guard isOver, interval.durationMs >= CivilCalendar.second else { return period }
    let time = RoundedDuration(interval.durationMs, wholeSeconds: true)
    return words(WordingSummary.during(time: time, what: period))
  }

  /// The cause, a line for each kind of harm, and the rest; one paragraph for a story.
  private var summary: [DocumentBlock] {
    let summary = IncidentSummary(incident, wording)
    guard !summary.harms.isEmpty else { return [.paragraph(summary.text)] }
    let rest = [summary.story, summary.step].joined(separator: words.gap)
    return [.paragraph(summary.cause), .list(summary.harms.map(\.text))]
      + (rest.isEmpty ? [] : [.paragraph(rest)])
  }

  /// Summary, impact, cause, timeline and actions, each below a heading of this level unless it is empty.
  package func parts(level: Int, _ detail: Detail) -> [DocumentBlock] {
    let builder = StatementBuilder(wording)
    let statements = builder.statements(of: incident)
    func list(_ role: Statement.Role) -> [DocumentBlock] {
      wording.bulleted(builder.items(role, of: statements))
    }
    let table = ImpactTable(incident, wording).blocks(maxRows: detail.maxRows)
    // Failed calls are the first item of the list, and come before any wrong listing.
    var impact = incident.mainCalls == nil ? table + list(.impact) : list(.impact) + table
    impact += QuestionFlags(wording).blocks(of: incident)
    if detail.hasChart { impact += IncidentChartBuilder(wording).chart(of: incident) }
    var cause = list(.explanation)
    if detail.hasReach, let reach = ReachTable(wording).table(of: incident) {
      cause.append(.table(reach))
    }
    // The actions of several incidents are one list at the end of the report.
    let followUp = wording.incidents.count > 1 ? [] : builder.items(.action, of: statements)

    let parts: [(WordingHeading, [DocumentBlock])] = [
      (.summary, summary),
      (.impact, impact), (.cause, cause), (.timeline, IncidentTimeline(incident, wording).blocks),
      (.actions, followUp.isEmpty ? [] : [.checklist(followUp)]),
    ]
    return parts.flatMap { wording.section($0, level: level, $1) }
  }
}
