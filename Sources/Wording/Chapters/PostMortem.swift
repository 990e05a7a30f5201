import Primitives

/// The incident report: a title, a chapter for each incident, and a folded appendix.
package struct PostMortem: WordingClient {
  /// The number of incidents that get a chapter; the others are only rows of the overview.
  private static let maxChapters = 100
  /// The Markdown lines that a report of one incident may have before its appendix, and so any chapter.
  private static let maxLines = 80
  /// The rows of the table of wrong listings: for the main incident, and for each of the others.
  private static let maxRows = (main: 12, other: 6)
  /// The maximum number of events listed in a report without an incident.
  private static let maxRoutineEvents = 5
  /// Keeps the line after the title within the bytes by which `ToolOutputKind` recognises a report.
  private static let maxTitleLength = 300

  package let wording: Wording
  package let answer: ShortAnswer
  private let incidents: [Incident]
  private var hasSeveralIncidents: Bool { incidents.count > 1 }

  package init(_ wording: Wording) {
    self.wording = wording
    answer = ShortAnswer(wording)
    incidents = wording.incidents
  }

  /// The whole report, with its citations numbered from 1.
  func document() -> [DocumentBlock] {
    let opening = [.heading(title, level: 1), .paragraph(header)] + caveats + openTasks
    let ending =
      askedFindings + risks + (incidents.isEmpty ? excerpt + pastEvents : pastEvents + excerpt)
    var freeLines = Self.maxLines
    if !hasSeveralIncidents { freeLines -= MarkdownReport.lineCount(opening + ending) }
    // Below the open tasks, the table needs a heading of its own.
    var middle = overview
    if !wording.tasks.isEmpty, hasSeveralIncidents {
      middle.insert(.heading(words(WordingPage.incidents), level: 2), at: 0)
    }
    middle += chapters.flatMap { blocks(of: $0, maxLines: freeLines) }
    middle += wording.section(.actions, actions)
    return appendingAppendix(to: opening + middle + ending + KnownProblemsSection(wording).blocks())
  }

  // MARK: opening

  /// The title of the main incident, or the state of a cluster that had none.
  package var title: RichText {
    guard let main = incidents.first else { return titleWithoutIncident }
    let title = IncidentSummary(main, wording).title.clipped(to: Self.maxTitleLength)
    guard hasSeveralIncidents else { return title }
    return words(WordingReport.severalTitle(count: incidents.count, title: title))
  }

  private var titleWithoutIncident: RichText {
    if wording.tasks.isEmpty, !facts.otherFilters.isEmpty, facts.inputProblems.isEmpty {
      return words(WordingReport.filteredTitle)
    }
    if isVerdictTitle { return answer.verdict.text }
    let risks = wording.standingRisks.tasks
    guard let first = risks.first else { return words(WordingReport.uncertainTitle) }
    let count = Set(risks.map(\.group)).count
    let risk = words.clause(first.asFinding(among: facts.findings).title)
    let title =
      count == 1 ? WordingReport.riskTitle(risk: risk) : .risksTitle(count: count, risk: risk)
    return words(title).clipped(to: Self.maxTitleLength)
  }

  private var isVerdictTitle: Bool {
    incidents.isEmpty && [.well, .over].contains(answer.verdict.state)
  }

  /// The time and state of a single incident, the verdict, and the logs that were read.
  private var header: RichText {
    var parts = incidents.count == 1 ? [chapters[0].facts] : []
    if !isVerdictTitle { parts.append(verdict) }
    let source = words(WordingReport.source(logs: answer.header + ScopeNotes(wording).clockNote()))
    return [parts.joined(separator: " · "), source].joined(separator: " ")
  }

  /// Whether the tasks, if there are any, include those of the main incident.
  package var isVerdictOnMain: Bool {
    wording.tasks.isEmpty || incidents.first?.tasks.isEmpty != true
  }

  package var verdict: RichText {
    let text = RichText.toned(.strong(answer.verdict.text), answer.verdict.tone)
    return isVerdictOnMain ? text : words(WordingReport.apartFromMain(verdict: text))
  }

  /// Missing input and active filters, which a reader must know before trusting the rest.
  package var caveats: [DocumentBlock] {
    let all =
      (answer.scope + answer.subjectLines + answer.decisionLines + answer.caveats
      + ScopeNotes(wording).limits())
      .filter { !$0.isEmpty }
    return all.count > 1 ? [.list(all)] : all.map { .paragraph($0) }
  }

  /// A paragraph on all incidents and their table, the worst first; empty unless there are several.
  package var overview: [DocumentBlock] {
    guard hasSeveralIncidents else { return [] }
    let rows = incidents.map { incident -> [RichText] in
      let chapter = IncidentChapter(incident: incident, wording: wording)
      let wrongTime =
        incident.harm.isEmpty ? "–" : words(ReportSummary.wrongTime(incident.harm.rows))
      return [
        incident.number.map { "\($0)" } ?? "–", chapter.time, wording.chip(incident.severity),
        IncidentSummary(incident, wording).title, wrongTime, chapter.state,
      ]
    }
    let table = wording.table([.number, .when, .severity, .incident, .wrongTime, .state], rows)
    let note =
      chapters.count < incidents.count
      ? [words(WordingReport.someChapters(count: chapters.count))] : []
    return [.paragraph(ReportSummary(wording: wording).paragraph)] + table
      + note.map { .paragraph($0) }
  }

  /// The actions of all chapters; empty unless there are several incidents.
  package var actions: [DocumentBlock] {
    hasSeveralIncidents ? ReportSummary(wording: wording).actions(of: chapters) : []
  }

  private var openTasks: [DocumentBlock] {
    wording.section(.open, TaskChecklist(wording).blocks(of: wording.tasks))
  }

  // MARK: incidents

  /// The main incident and all that are at least a warning, the worst first.
  package var chapters: [IncidentChapter] {
    let shown = incidents.filter { $0.rank == 0 || $0.severity >= .warning }
    return shown.prefix(Self.maxChapters).map { IncidentChapter(incident: $0, wording: wording) }
  }

  /// A chapter that is too long loses its table of connections, then its chart, and then rows of its impact.
  private func blocks(of chapter: IncidentChapter, maxLines: Int) -> [DocumentBlock] {
    func blocks(_ detail: IncidentChapter.Detail) -> [DocumentBlock] {
      guard hasSeveralIncidents else { return chapter.parts(level: 2, detail) }
      let opening: [DocumentBlock] = [.heading(chapter.title, level: 2), .paragraph(chapter.facts)]
      return opening + chapter.parts(level: 3, detail)
    }
    guard !wording.options.hasAppendix else { return blocks(.init(maxRows: .max)) }
    var detail = IncidentChapter.Detail(maxRows: Self.maxRows.main)
    if chapter.incident.rank != 0 {
      detail.maxRows = Self.maxRows.other
      // One instance can illustrate a story, but stands for little of a total.
      detail.hasChart = !chapter.incident.harm.isWidespread
      detail.hasReach = ReachTable(wording).isNeeded(for: chapter.incident)
    }
    var all = blocks(detail)
    for part in [\IncidentChapter.Detail.hasReach, \.hasChart]
    where MarkdownReport.lineCount(all) > maxLines {
      detail[keyPath: part] = false
      all = blocks(detail)
    }
    guard MarkdownReport.lineCount(all) > maxLines else { return all }
    detail.maxRows = Self.maxRows.other
    return blocks(detail)
  }

  // MARK: ending

  /// The routine events and the closing sentences, which below the open tasks need a heading of their own.
  private var pastEvents: [DocumentBlock] {
    let events = routineEvents
    guard !wording.tasks.isEmpty, !events.isEmpty else { return events + closing }
    return [.heading(words(WordingPage.happened), level: 2)] + events + closing
  }

  /// The most important events of logs without an incident, such as successful operations.
  package var routineEvents: [DocumentBlock] {
    guard incidents.isEmpty else { return [] }
    let changes = facts.operations.borrowed.filter {
      $0.weight != nil && !$0.isAsked && !$0.setsZeroWeight
    }
    let weights = changes.map { operation in
      ShortAnswer.Entry(
        time: operation.began.map(clock.second),
        statements: [Statement(.harm, OperationWording(wording).describe(operation))],
        weight: .ordinary, evidence: operation.evidence)
    }
    let entries = answer.parts.filter { $0.title == .happened }.flatMap(\.entries) + weights
    guard !entries.isEmpty else { return [] }
    let byWeight = entries.indices.sorted { entries[$0].weight > entries[$1].weight }
    let shown = byWeight.prefix(Self.maxRoutineEvents).sorted()
    return [.list(shown.map { entries[$0].listItem(wording) })]
      + wording.leftOut(entries.count - Self.maxRoutineEvents)
  }

  /// The findings of the rules of `--only`.
  package var askedFindings: [DocumentBlock] {
    let entries = answer.askedFindings.entries
    guard !entries.isEmpty else { return [] }
    let shown = entries.prefix(wording.options.hasAppendix ? .max : Self.maxChapters)
    return [
      .heading(words(WordingFlag.findings), level: 2), .list(shown.map { $0.listItem(wording) }),
    ]
      + wording.leftOut(entries.count - shown.count)
  }

  /// What the lines of an excerpt show.
  package var excerpt: [DocumentBlock] {
    let entries = answer.excerpt.entries
    guard !entries.isEmpty else { return [] }
    return [
      .heading(words(WordingExcerpt.heading), level: 2),
      .list(entries.map { $0.listItem(wording) }),
    ]
  }

  /// The risks that the members' answers show.
  private var risks: [DocumentBlock] {
    let risks = ShortAnswerBuilder(wording).risks()
    guard !risks.isEmpty else { return [] }
    let label = RichText.strong(words(WordingReport.risks(count: risks.count)))
    return [
      .paragraph(label + words.colon + risks.map { $0.paragraph(words) }.joined(separator: " "))
    ]
  }

  /// The answer's closing sentence, unless an incident already says whether it is over and what to do.
  ///
  /// Without a chapter, the lines on late sync and heartbeats precede it.
  package var closing: [DocumentBlock] {
    let isNew = incidents.isEmpty || !facts.input.isHistory && facts.nodeProblems.isEmpty
    let flags = incidents.isEmpty ? answer.flags : []
    return (flags + (isNew ? [answer.closing] : [])).filter { !$0.isEmpty }.map { .paragraph($0) }
  }

  // MARK: appendix

  private func appendingAppendix(to body: [DocumentBlock]) -> [DocumentBlock] {
    let parts =
      wording.options.hasAppendix ? Appendix(wording).parts : Appendix(unreadOf: wording).parts
    let numbering = CitationNumbering(body + parts)
    let lines = numbering.apply(to: EvidenceSection(wording).citedLines(in: body + parts))
    // The heading stays outside the fold, so that it survives in viewers that remove HTML.
    func folded(_ blocks: [DocumentBlock], below title: RichText, level: Int) -> [DocumentBlock] {
      [.heading(title, level: level), .folded(label: words(WordingReport.show), blocks)]
    }
    let heading = words(WordingHeading.evidence)
    var appendix = lines.isEmpty ? [] : folded([.evidence(lines)], below: heading, level: 3)
    for case .part(let title, let level, let blocks) in parts where !blocks.isEmpty {
      appendix += folded(blocks, below: title, level: level)
    }
    if !wording.options.hasAppendix {
      appendix.append(.paragraph(words(WordingReport.moreInAppendix)))
    }
    return numbering.apply(to: body + wording.section(.appendix, appendix))
  }
}
