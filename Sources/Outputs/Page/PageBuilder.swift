import Primitives

/// Lays out the HTML report: verdict, key figures, open tasks, members and chart, then incidents and collapsed details.
struct PageBuilder: SectionBuilder {
  /// The maximum number of card items and of instance table rows; the JSON report has them all.
  static let maxRows = 200
  /// The maximum number of members that are not folded; more would push the chart off the screen.
  private static let maxOpenMembers = 5
  /// In longer logs an incident is too narrow in the main chart, and gets a chart of its own.
  private static let maxSingleChartMs = OwnDuration.minutes(15)

  let wording: Wording

  func page() -> HTMLPage {
    let postMortem = PostMortem(wording)
    let answer = postMortem.answer
    var page = HTMLPage(
      title: words(WordingHeading.report), headline: answer.verdict.text,
      tone: bandTone(answer.verdict),
      notes: postMortem.closing + [.paragraph(answer.header + ScopeNotes(wording).clockNote())]
        + postMortem.caveats,
      sections: [])
    if !wording.incidents.isEmpty {
      page.title = .strong(answer.verdict.text)
      page.headline = postMortem.title
      page.figures = KeyFigures(wording).figures()
      if !postMortem.isVerdictOnMain {
        // The band must not suggest that the tasks come from the incident that it names.
        page.title = postMortem.chapters[0].facts
        page.tone = .warning
        page.notes.insert(.paragraph(postMortem.verdict), at: 0)
      }
    }
    for (title, isCertain, tone) in [
      (WordingPage.toDo, true, SemanticColor.critical), (.toCheck, false, .warning),
    ] {
      let cards = TaskCards(wording).cards(wording.tasks.filter { $0.isCertain == isCertain })
      if !cards.isEmpty {
        page.sections.append(.init(title: words(title), content: .cards(cards, tone)))
      }
    }
    page.sections += members() + ActivitySection(wording).build()
    page.sections +=
      HTMLPage.sections(postMortem.askedFindings) + incidents(postMortem)
      + HTMLPage.sections(postMortem.excerpt) + InstanceTable(wording).build()
      + HTMLPage.sections(KnownProblemsSection(wording).blocks())
    for case .part(let title, _, let blocks) in Appendix(wording).parts {
      page.sections.append(HTMLPage.Section(title: title, content: .blocks(blocks), isOpen: false))
    }
    page.sections += HTMLPage.sections(
      EvidenceSection(wording).evidence(citedBy: page.blocks), areOpen: false)
    return page
  }

  /// The colour of the band, which is green only if there was no incident and no call failed.
  private func bandTone(_ verdict: ShortAnswer.Verdict) -> SemanticColor? {
    switch verdict.state {
    case .toDo, .toCheck: verdict.tone
    case .over, .well:
      verdict.isAllClear && facts.failedCalls.callCount == 0 ? .shown : .notice
    case .unknown: nil
    }
  }

  /// The table of members; of many, those with a fault come first and the rest is folded.
  private func members() -> [HTMLPage.Section] {
    guard let table = MemberTable(wording).table else { return [] }
    var blocks = [DocumentBlock.table(table)]
    if table.rows.count > Self.maxOpenMembers {
      let rows = Array(zip(facts.members, table.rows)).prioritizing { !$0.0.isWell }.map(\.1)
      let rest = Table(head: table.head, rows: Array(rows[Self.maxOpenMembers...]))
      blocks = [
        .table(Table(head: table.head, rows: Array(rows[..<Self.maxOpenMembers]))),
        .folded(label: words(WordingPage.more(count: rest.rows.count)), [.table(rest)]),
      ]
    }
    return [HTMLPage.Section(title: words(WordingMembers.title), content: .blocks(blocks))]
  }

  /// The parts of a single incident as sections, or an overview and a section for each of several.
  private func incidents(_ postMortem: PostMortem) -> [HTMLPage.Section] {
    guard let main = postMortem.chapters.first else {
      return [.init(title: words(WordingPage.happened), content: .blocks(postMortem.routineEvents))]
    }
    let isLong = facts.span.end - facts.span.start > Self.maxSingleChartMs
    let detail = IncidentChapter.Detail(maxRows: Self.maxRows, hasChart: isLong)
    guard wording.incidents.count > 1 else {
      var blocks = main.parts(level: 2, detail)
      blocks.insert(.paragraph(main.facts), at: 1)
      return HTMLPage.sections(blocks)
    }
    let parts = postMortem.chapters.map { chapter in
      let blocks = [.paragraph(chapter.facts)] + chapter.parts(level: 3, detail)
      return HTMLPage.Section(
        title: chapter.title, content: .blocks(blocks), isOpen: chapter.incident.rank == 0)
    }
    return [.init(title: words(WordingPage.incidents), content: .blocks(postMortem.overview))]
      + parts
      + (postMortem.actions.isEmpty
        ? [] : [.init(title: words(WordingHeading.actions), content: .blocks(postMortem.actions))])
  }
}
