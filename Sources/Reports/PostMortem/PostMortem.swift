/// The incident report: a title, a part for each incident, and a folded appendix.
struct PostMortem {
  /// The number of incidents that get a part; the others are only rows of the overview.
  static let maxParts = 5
  /// The Markdown lines that an incident may use before its table of connections, and then its chart, moves to the appendix.
  private static let maxLines = 60
  private static let maxOverviewRows = 50
  /// The maximum number of events listed in a report without an incident.
  private static let maxRoutineEvents = 5
  /// Keeps the line after the title within the bytes by which `ToolOutputKind` recognises a report.
  private static let maxTitleLength = 300

  private let sections: ReportSections
  private let answer: ShortAnswer
  private let incidents: [Incident]
  private var words: Localizer { sections.words }

  init(_ sections: ReportSections) {
    self.sections = sections
    answer = ShortAnswer(sections)
    incidents = sections.incidents
  }

  /// The whole report, with its citations numbered from 1.
  func document() -> [DocumentBlock] {
    var body = [.heading(title, level: 1), .paragraph(header)] + caveats + overview
    let ending = standingRisks + routineEvents + closing
    let described = incidents.prefix(Self.maxParts)
    var freeLines = Self.maxLines * described.count - MarkdownReport.lineCount(body + ending)
    var (movedCharts, movedTables): ([DocumentBlock], [DocumentBlock]) = ([], [])
    for (index, incident) in described.enumerated() {
      let heading: RichText = "\(index + 1). \(IncidentSummary(incident, sections).title)"
      let opening: [DocumentBlock] = incidents.count > 1 ? [.heading(heading, level: 2)] : []
      var blocks = opening + parts(of: incident, level: 2 + opening.count)
      let share = freeLines / (described.count - index)
      if MarkdownReport.lineCount(blocks) > min(share, Self.maxLines),
        let table = reach(of: incident).first
      {
        movedTables += (incidents.count > 1 ? [.paragraph(heading)] : []) + [table]
        blocks.removeAll { $0 == table }
      }
      if MarkdownReport.lineCount(blocks) > min(share, Self.maxLines) {
        movedCharts += blocks.filter(\.isChart)
        blocks.removeAll(where: \.isChart)
      }
      freeLines -= MarkdownReport.lineCount(blocks)
      body += blocks
    }
    body += remainingTasks + ending + sections.known(sections.fullReport)
    return appendingAppendix(to: body, charts: movedCharts, tables: movedTables)
  }

  // MARK: opening

  /// The title of the main incident, or the state of a cluster that had none.
  var title: RichText {
    guard let main = incidents.first else {
      if sections.tasks.isEmpty, !sections.otherFilters.isEmpty,
        sections.report.inputProblems.isEmpty
      {
        return words(WordingReport.filteredTitle)
      }
      if isVerdictTitle { return answer.verdict.headline }
      return sections.standingRisks.title(sections)?.clipped(to: Self.maxTitleLength)
        ?? words(WordingReport.uncertainTitle)
    }
    let title = IncidentSummary(main, sections).title.clipped(to: Self.maxTitleLength)
    guard incidents.count > 1 else { return title }
    return words(WordingReport.severalTitle(count: incidents.count - 1, title: title))
  }

  private var isVerdictTitle: Bool {
    incidents.isEmpty && [.well, .over].contains(answer.verdict.state)
  }

  /// The time and state of a single incident, the verdict, and the logs that were read.
  private var header: RichText {
    var facts = incidents.count == 1 ? [time(of: incidents[0]), state(of: incidents[0])] : []
    if !isVerdictTitle {
      facts.append(.toned(.strong(answer.verdict.headline), answer.verdict.tone))
    }
    let source = words(WordingReport.source(logs: answer.header + sections.clockNote()))
    return [facts.joined(separator: " · "), source].joined(separator: " ")
  }

  /// Missing input and active filters, which a reader must know before trusting the rest.
  var caveats: [DocumentBlock] {
    let all = (answer.scope + answer.caveats + sections.limits()).filter { !$0.isEmpty }
    return all.count > 1 ? [.list(all)] : all.map { .paragraph($0) }
  }

  /// A table of the incidents; empty unless there are several.
  var overview: [DocumentBlock] {
    guard incidents.count > 1 else { return [] }
    let rows = incidents.prefix(Self.maxOverviewRows).enumerated().map { index, one -> [RichText] in
      ["\(index + 1)", time(of: one), IncidentSummary(one, sections).title, state(of: one)]
    }
    return sections.table([.number, .when, .incident, .state], rows)
      + sections.leftOut(incidents.count - rows.count)
  }

  private func time(of incident: Incident) -> RichText {
    guard let from = incident.interval.from, sections.clock.isKnown(from) else { return RichText() }
    return sections.period(incident.interval, isOver: incident.isOver)
  }

  private func state(of incident: Incident) -> RichText {
    if incident.isOver { return words(WordingReport.over) }
    return words(incident.tasks.contains(where: \.isCertain) ? WordingReport.ongoing : .endUnknown)
  }

  // MARK: incidents

  /// Summary, impact, cause, timeline and actions, each below a heading of this level unless it is empty.
  func parts(of incident: Incident, level: Int, withChart: Bool = true, withTasks: Bool = true)
    -> [DocumentBlock]
  {
    let chart: [DocumentBlock] = withChart ? sections.chart(of: incident) : []
    let statements = sections.statements(of: incident)
    func list(_ role: Statement.Role) -> [DocumentBlock] {
      let items = sections.items(role, of: statements)
      return items.isEmpty ? [] : [.list(items)]
    }
    let parts: [(WordingHeading, [DocumentBlock])] = [
      (.summary, [.paragraph(sections.paragraph(statements.filter { $0.role <= .step }))]),
      (.impact, list(.impact) + chart), (.cause, list(.explanation) + reach(of: incident)),
      (.timeline, IncidentTimeline(incident, sections).blocks),
      (.actions, withTasks ? IncidentActions(incident, sections).blocks : list(.action)),
    ]
    return parts.flatMap { sections.section($0, level: level, $1) }
  }

  private func reach(of incident: Incident) -> [DocumentBlock] {
    sections.reachTable(of: incident).map { [.table($0)] } ?? []
  }

  /// The open tasks of the incidents that have no part.
  private var remainingTasks: [DocumentBlock] {
    let tasks = incidents.dropFirst(Self.maxParts).flatMap(\.tasks)
    guard !tasks.isEmpty else { return [] }
    let entries = ShortAnswerBuilder(sections).entries(tasks)
    return sections.section(
      .otherActions, [.checklist(entries.map(sections.render))] + commands(of: entries))
  }

  private func commands(of entries: [ShortAnswer.Entry]) -> [DocumentBlock] {
    let commands = entries.flatMap(\.commands)
    return commands.isEmpty ? [] : [.command(commands.joined(separator: "\n"))]
  }

  // MARK: ending

  /// The most important events of logs without an incident, such as successful operations.
  var routineEvents: [DocumentBlock] {
    let entries = answer.parts.filter { $0.title == .happened }.flatMap(\.entries)
    guard incidents.isEmpty, !entries.isEmpty else { return [] }
    let shown = entries.indices.sorted { entries[$0].weight > entries[$1].weight }.prefix(
      Self.maxRoutineEvents)
    return [.list(shown.sorted().map { sections.render(entries[$0]) })]
      + sections.leftOut(entries.count - Self.maxRoutineEvents)
  }

  /// One paragraph with the open tasks that belong to no incident.
  private var standingRisks: [DocumentBlock] {
    let tasks = sections.standingRisks.tasks
    guard !tasks.isEmpty else { return [] }
    let entries = ShortAnswerBuilder(sections).entries(tasks)
    let risks = entries.flatMap { $0.lines(words) + $0.evidence.prefix(1).map(sections.link) }
    let label = RichText.strong(words(WordingReport.risks(count: entries.count)))
    return [.paragraph(label + words.colon + risks.joined(separator: " "))] + commands(of: entries)
  }

  /// The answer's closing sentence, unless an incident already says whether it is over and what to do.
  var closing: [DocumentBlock] {
    let report = sections.report
    let isNew = incidents.isEmpty || !report.input.isHistory && report.nodeProblems.isEmpty
    return isNew && !answer.closing.isEmpty ? [.paragraph(answer.closing)] : []
  }

  // MARK: appendix

  private func appendingAppendix(
    to body: [DocumentBlock], charts: [DocumentBlock], tables: [DocumentBlock]
  )
    -> [DocumentBlock]
  {
    let actions = incidents.prefix(Self.maxParts).flatMap { IncidentActions($0, sections).deferred }
    let overflow: [DocumentBlock] = [
      .part(words(WordingHeading.moreActions), level: 3, actions),
      .part(words(WordingHeading.picture), level: 3, charts),
      .part(words(WordingReach.title), level: 3, tables),
    ]
    let parts = overflow + Appendix(sections).parts
    let numbering = CitationNumbering(body + parts)
    let lines = numbering.apply(to: sections.citedLines(in: body + parts))
    let cited = DocumentBlock.part(
      words(WordingHeading.evidence), level: 3, lines.isEmpty ? [] : [.evidence(lines)])
    let appendix = ([cited] + parts).flatMap { part -> [DocumentBlock] in
      guard case .part(let title, let level, let blocks) = part, !blocks.isEmpty else { return [] }
      // The heading stays outside the fold, so that it survives in viewers that remove HTML.
      return [.heading(title, level: level), .folded(label: words(WordingReport.show), blocks)]
    }
    return numbering.apply(to: body + sections.section(.appendix, appendix))
  }
}

extension DocumentBlock {
  fileprivate var isChart: Bool {
    if case .picture = self { true } else { false }
  }
}

extension StandingRisks {
  /// The title of a report without an incident, which names the first open risk; nil if none is open.
  func title(_ sections: ReportSections) -> RichText? {
    guard let first = tasks.first else { return nil }
    let count = Set(tasks.map(\.group)).count
    let risk = sections.words.clause(first.asFinding(among: sections.report.findings).title)
    return sections.words(
      count == 1 ? WordingReport.riskTitle(risk: risk) : .risksTitle(count: count, risk: risk))
  }
}
