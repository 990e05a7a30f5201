import Primitives

/// All that a report says about one incident, which can be sent without the rest.
package struct IncidentChapter {
  /// How much a chapter shows.
  package struct Detail {
    var maxServices: Int
    var hasChart: Bool
    var hasReach: Bool
    var hasTasks: Bool

    package init(
      maxServices: Int, hasChart: Bool = true, hasReach: Bool = true, hasTasks: Bool = true
    ) {
      self.maxServices = maxServices
      self.hasChart = hasChart
      self.hasReach = hasReach
      self.hasTasks = hasTasks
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
    var period = Facts.Interval(from: from, to: incident.interval.to)
    if !incident.nodeProblems.isEmpty {
      let parts = incident.nodeProblems.map(\.interval) + incident.findingsOnCalls.map(\.interval)
      period.to = Facts.Interval(around: parts + [incident.harm.interval]).to
    }
    return wording.period(period, isOver: incident.isOver)
  }

  var state: RichText {
    if incident.isOver { return words(WordingReport.over) }
    if incident.awaitsCheck { return words(WordingReport.awaitsCheck) }
    return words(incident.tasks.contains(where: \.isCertain) ? WordingReport.ongoing : .endUnknown)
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

  /// Summary, impact, cause, timeline and actions, each below a heading of this level unless it is empty.
  package func parts(level: Int, _ detail: Detail) -> [DocumentBlock] {
    let builder = StatementBuilder(wording)
    let statements = builder.statements(of: incident)
    func list(_ role: Statement.Role) -> [DocumentBlock] {
      let items = builder.items(role, of: statements)
      return items.isEmpty ? [] : [.list(items)]
    }
    let table = ImpactTable(harm: incident.harm, wording: wording)
    var impact = table.blocks(maxRows: detail.maxServices) + list(.impact)
    impact += QuestionFlags(wording).blocks(of: incident)
    if detail.hasChart { impact += IncidentChartBuilder(wording).chart(of: incident) }
    var cause = list(.explanation)
    if detail.hasReach, let reach = ReachTable(wording).table(of: incident) {
      cause.append(.table(reach))
    }
    let followUp = builder.items(.action, of: statements)
    lazy var checklist = IncidentActions(incident, followUp: followUp, wording).blocks
    let parts: [(WordingHeading, [DocumentBlock])] = [
      (.summary, [.paragraph(wording.paragraph(statements.filter { $0.role <= .step }))]),
      (.impact, impact), (.cause, cause), (.timeline, IncidentTimeline(incident, wording).blocks),
      (.actions, detail.hasTasks ? checklist : list(.action)),
    ]
    return parts.flatMap { wording.section($0, level: level, $1) }
  }
}
