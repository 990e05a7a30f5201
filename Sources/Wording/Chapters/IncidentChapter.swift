import Primitives

/// All that a report says about one incident, which can be sent without the rest.
package struct IncidentChapter {
  /// How much a chapter shows.
  package struct Detail {
    var maxServices: Int
    var hasChart = true
    var hasReach = true
    var hasTasks = true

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
    (incident.number.map { "\($0). " as RichText } ?? "")
      + IncidentSummary(incident, wording).title
  }

  package var time: RichText {
    guard let from = incident.start, wording.clock.isKnown(from) else { return RichText() }
    let measured =
      incident.nodeProblems.map(\.interval) + [incident.harm.interval]
      + incident.findings.filter { $0.calls != nil }.map(\.interval)
    let end =
      incident.nodeProblems.isEmpty ? incident.interval.to : Facts.Interval(around: measured).to
    return wording.period(Facts.Interval(from: from, to: end), isOver: incident.isOver)
  }

  var state: RichText {
    if incident.isOver { return words(WordingReport.over) }
    if incident.awaitsCheck { return words(WordingReport.awaitsCheck) }
    return words(incident.tasks.contains(where: \.isCertain) ? WordingReport.ongoing : .endUnknown)
  }

  /// The line below the title: severity, state, and how long the fault and the wrong lists lasted.
  package var facts: RichText {
    let (problems, harm) = (incident.nodeProblems, incident.harm)
    let periods = [
      length(of: problems.faultInterval, isOver: problems.allSatisfy(\.isOver)).map {
        words(
          incident.maintenance != nil
            ? WordingReport.maintenance(period: $0)
            : problems.allSatisfy(\.isOver) ? .fault(period: $0) : .faultSince(period: $0))
      },
      length(of: harm.interval, isOver: harm.isOver).map {
        words(WordingReport.listsWrong(period: $0))
      },
    ].compactMap(\.self)
    return
      ([.strong(words(incident.severity).capitalized), state]
      + (periods.isEmpty ? [time] : periods)).joined(separator: " · ")
  }

  private func length(of interval: Facts.Interval, isOver: Bool) -> RichText? {
    guard let from = interval.from, wording.clock.isKnown(from) else { return nil }
    let period = wording.period(interval, isOver: isOver)
    guard isOver, let to = interval.to, to - from >= CivilCalendar.second else { return period }
    return words(
      WordingSummary.during(time: RoundedDuration(to - from, wholeSeconds: true), what: period))
  }

  /// Summary, impact, cause, timeline and actions, each below a heading of this level unless it is empty.
  package func parts(level: Int, _ detail: Detail) -> [DocumentBlock] {
    let builder = StatementBuilder(wording)
    let statements = builder.statements(of: incident)
    func list(_ role: Statement.Role) -> [DocumentBlock] {
      let items = builder.items(role, of: statements)
      return items.isEmpty ? [] : [.list(items)]
    }
    let table = ImpactTable(harm: incident.harm, wording: wording).blocks(
      maxRows: detail.maxServices)
    let chart: [DocumentBlock] =
      detail.hasChart ? IncidentChartBuilder(wording).chart(of: incident) : []
    let reach =
      detail.hasReach ? ReachTable(wording).table(of: incident).map(DocumentBlock.table) : nil
    let followUp = builder.items(.action, of: statements)
    let parts: [(WordingHeading, [DocumentBlock])] = [
      (.summary, [.paragraph(wording.paragraph(statements.filter { $0.role <= .step }))]),
      (.impact, table + list(.impact) + chart),
      (.cause, list(.explanation) + [reach].compactMap(\.self)),
      (.timeline, IncidentTimeline(incident, wording).blocks),
      (
        .actions,
        detail.hasTasks
          ? IncidentActions(incident, followUp: followUp, wording).blocks : list(.action)
      ),
    ]
    return parts.flatMap { wording.section($0, level: level, $1) }
  }
}
