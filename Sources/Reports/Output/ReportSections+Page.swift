import Analysis

/// The layout of the HTML report: summary, tasks, chart and main incident are expanded, and details are collapsed.
extension ReportSections {
  /// The maximum number of card items and of instance table rows; the JSON report has them all.
  private static let maxRows = 200
  /// The maximum number of instances in a chart that precedes the incidents; a taller one would push them off the screen.
  private static let maxLeadingChartRows = 4

  func page() -> HTMLPage {
    let answer = ShortAnswer(self)
    let toDo = cards(tasks.filter(\.isCertain))
    let toCheck = cards(tasks.filter { !$0.isCertain })
    let postMortem = PostMortem(self)
    var page = HTMLPage(
      title: words(WordingHeading.report), headline: answer.verdict.headline,
      tone: answer.verdict.state == .unknown ? nil : answer.verdict.tone,
      notes: postMortem.closing + [.paragraph(answer.header + clockNote())] + postMortem.caveats,
      sections: [])
    if let main = incidents.first {
      let summary = IncidentSummary(main, self)
      (page.title, page.headline) = (.strong(answer.verdict.headline), postMortem.title)
      page.summary = [summary.text, links(Array(summary.evidence.prefix(2)))].joined(separator: " ")
    }
    for (title, cards, tone) in [
      (WordingPage.toDo, toDo, SemanticColor.critical), (.toCheck, toCheck, .warning),
    ] where !cards.isEmpty {
      page.sections.append(HTMLPage.Section(title: words(title), content: .cards(cards, tone)))
    }
    let (chart, parts) = (activity(), incidents(postMortem))
    page.sections +=
      report.timelines.count > Self.maxLeadingChartRows ? parts + chart : chart + parts
    page.sections += instances() + HTMLPage.sections(known(fullReport))
    let deferred = incidents.prefix(PostMortem.maxParts).flatMap {
      IncidentActions($0, self).deferred
    }
    page.sections += HTMLPage.sections(section(.moreActions, deferred), areOpen: false)
    for case .part(let title, _, let blocks) in Appendix(self).parts {
      page.sections.append(HTMLPage.Section(title: title, content: .blocks(blocks), isOpen: false))
    }
    page.sections += HTMLPage.sections(evidence(citedBy: page.blocks), areOpen: false)
    return page
  }

  /// The parts of a single incident as sections, or an overview and a section for each of several.
  private func incidents(_ postMortem: PostMortem) -> [HTMLPage.Section] {
    guard let main = incidents.first else {
      return [.init(title: words(WordingPage.happened), content: .blocks(postMortem.routineEvents))]
    }
    guard incidents.count > 1 else {
      // The first part is the summary, which is in the band.
      return Array(
        HTMLPage.sections(postMortem.parts(of: main, level: 2, withChart: false)).dropFirst())
    }
    let parts = incidents.prefix(PostMortem.maxParts).enumerated().map { index, incident in
      HTMLPage.Section(
        title: "\(index + 1). \(IncidentSummary(incident, self).title)",
        content: .blocks(postMortem.parts(of: incident, level: 3, withChart: false)),
        isOpen: index == 0)
    }
    return [.init(title: words(WordingPage.incidents), content: .blocks(postMortem.overview))]
      + parts
  }

  // MARK: cards

  /// One card per task entry, listing each affected instance with its command.
  private func cards(_ tasks: [Report.Task]) -> [HTMLPage.TaskCard] {
    tasks.grouped(by: \.group).flatMap { alike in
      let items = alike.compactMap { task -> HTMLPage.CardItem? in
        if case .disturbance = task.source { return nil }
        guard alike.count > 1 || task.command != nil else { return nil }
        let one = task.asFinding(of: report)
        let name = task.command == nil ? nil : name(one.subject)
        return HTMLPage.CardItem(name: name ?? localized(one.title), command: task.command)
      }
      return ShortAnswerBuilder(self).entries(alike).map { entry in
        HTMLPage.TaskCard(
          says: entry.lines.joined(separator: words.gap),
          footnote: [entry.time ?? RichText(), links(entry.evidence, limit: 2)].joined(
            separator: " · "),
          items: Array(items.prefix(ReportSections.maxRows)),
          leftOut: max(0, items.count - ReportSections.maxRows))
      }
    }
  }

  // MARK: over time

  /// The starts of incidents, the operations and the visibility chart, on one time axis.
  private func activity() -> [HTMLPage.Section] {
    let incidents = incidents.compactMap(\.interval.from)
    let changes = report.operations.compactMap(\.began)
    let chart = chart(of: report.timelines, covering: incidents + changes)
    guard let from = chart?.from ?? report.span.from, let to = chart?.to ?? report.span.to,
      from < to, chart != nil || clock.isKnown(from)
    else { return [] }
    let slots = Int64(HTMLPage.ActivityHistogram.slots)
    func series(_ name: WordingPage, _ tone: SemanticColor, _ moments: [Int64])
      -> HTMLPage.ActivityHistogram.Series
    {
      let counts = Dictionary(grouping: moments) {
        min(slots - 1, max(0, $0 - from) * slots / (to - from))
      }
      let bars = counts.sorted { $0.key < $1.key }.map { slot, all in
        let time = clock.span(Report.Interval(from: all.min(), to: all.max()))
        return (
          Int(slot), all.count, "\(time) · \(words(name))\(words.colon)\(all.count)" as RichText
        )
      }
      return HTMLPage.ActivityHistogram.Series(name: words(name), tone: tone, bars: bars)
    }
    let all = [series(.incidents, .trouble, incidents), series(.changes, .shown, changes)]
      .filter { !$0.bars.isEmpty }
    guard chart != nil || incidents.count + changes.count > 1 else { return [] }
    let activity = HTMLPage.ActivityHistogram(
      time: from...to, ticks: clock.ticks(from...to), series: all)
    let title = chart == nil ? words(WordingPage.activity) : words(WordingHeading.picture)
    return [HTMLPage.Section(title: title, content: .activity(activity, chart))]
  }

  // MARK: instances

  /// A table of the instances that have a timeline, with their final state and last request.
  private func instances() -> [HTMLPage.Section] {
    guard !report.timelines.isEmpty, !report.hasOnlyApplications, let end = lastMoment else {
      return []
    }
    let all = report.timelines.map { (timeline: $0, state: state(of: $0, at: end)) }
    let ordered = all.filter(\.state.isWrong) + all.filter { !$0.state.isWrong }
    let rows = ordered.prefix(ReportSections.maxRows).map { timeline, state -> [RichText] in
      let requests = report.operations.filter {
        $0.by != nil && $0.guess.subject.isSame(as: timeline.subject)
      }
      let request = requests.max { $0.began ?? .min < $1.began ?? .min }
      return [
        .code(timeline.subject.address ?? "?"), subject(timeline.subject.serviceOnly), state.says,
        lastChange(of: timeline, before: end).map(clock.second) ?? RichText(),
        request.map(requestSummary) ?? RichText(), "\(request?.by?.address ?? "")",
      ]
    }
    let head: [WordingPage] = [.instance, .service, .atEnd, .lastChange, .lastRequest, .by]
    let table = Table(head: head.map { words($0) }, rows: rows)
    let left = all.count - rows.count + (report.omittedCounts["timelines"] ?? 0)
    return [
      HTMLPage.Section(
        title: words(WordingPage.instances), content: .blocks([.table(table)] + leftOut(left)),
        isOpen: rows.count <= ReportSections.maxChartRows)
    ]
  }

  /// The time of the instance's last state change on any node, ignoring periods of unknown state.
  private func lastChange(of timeline: Report.Timeline, before end: Int64) -> Int64? {
    timeline.nodes.compactMap { row in
      let known = row.periods.filter { $0.state != .unknown && $0.from ?? .min <= end }
      return known.reversed().prefix { $0.state == known.last?.state }.last?.from
    }.max()
  }

  /// The request's kind, such as "offline", with its certainty if unproved and its status if it failed.
  private func requestSummary(_ request: Report.Operation) -> RichText {
    let guess = request.guess
    let doubt = guess.verdict == .proved ? RichText() : words(guess.verdict)
    let failure = request.status.flatMap { status in
      status < 400 ? nil : words(WordingNote.statusWas, ["status": "\(status)"])
    }
    let says = [words(guess.kind), doubt, failure ?? RichText()].joined(separator: words.comma)
    return "\(says) \(links(request.evidence, limit: 1))"
  }

  /// The instance's state per node ("offline: node1, node2 · online: node3"), and whether any node lists it wrongly.
  private func state(of timeline: Report.Timeline, at end: Int64) -> (says: RichText, isWrong: Bool)
  {
    let states = timeline.nodes.map { row in
      let state = row.periods.last { $0.from ?? .min <= end }?.state ?? .unknown
      let isWrong = wronglyListedPeriods(row, timeline.removalPeriods).contains {
        $0.from <= end && end < $0.to
      }
      let says = isWrong ? words(WordingPage.stillOnline) : words(state)
      return (node: row.node, says: says, isWrong: isWrong)
    }
    let groups = states.grouped(by: \.says.plainText)
    let says = groups.map { group in
      let nodes =
        groups.count == 1
        ? words(WordingPage.allNodes)
        : abbreviatedList(group.map(\.node), ReportSections.maxNames)
      return "\(RichText.toned(group[0].says, group[0].isWrong ? .trouble : .faint)) \(nodes)"
        as RichText
    }
    return (says.joined(separator: " "), states.contains(where: \.isWrong))
  }
}
