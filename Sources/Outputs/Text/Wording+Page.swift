import Primitives

/// The layout of the HTML report: verdict, key figures, members and chart, then tasks, incidents and collapsed details.
extension Wording {
  /// The maximum number of card items and of instance table rows; the JSON report has them all.
  private static let maxRows = 200
  /// The maximum number of members that are not folded; more would push the chart off the screen.
  private static let maxOpenMembers = 5
  /// The maximum number of incident tracks in the chart.
  private static let maxIncidentTracks = 3
  /// In longer logs an incident is too narrow in the main chart, and gets a chart of its own.
  private static let maxSingleChartMs = OwnDuration.minutes(15)

  func page() -> HTMLPage {
    let answer = ShortAnswer(self)
    let toDo = cards(tasks.filter(\.isCertain))
    let toCheck = cards(tasks.filter { !$0.isCertain })
    let postMortem = PostMortem(self)
    var page = HTMLPage(
      title: words(WordingHeading.report), headline: answer.verdict.headline,
      tone: bandTone(answer.verdict),
      notes: postMortem.closing + [.paragraph(answer.header + clockNote())] + postMortem.caveats,
      wording: members() + activity())
    if !incidents.isEmpty {
      (page.title, page.headline) = (.strong(answer.verdict.headline), postMortem.title)
      page.figures = figures()
      if !postMortem.isVerdictOnMain {
        // The band must not suggest that the tasks come from the incident that it names.
        (page.title, page.tone) = (postMortem.chapters[0].facts, .warning)
        page.notes.insert(.paragraph(postMortem.verdict), at: 0)
      }
    }
    for (title, cards, tone) in [
      (WordingPage.toDo, toDo, SemanticColor.critical), (.toCheck, toCheck, .warning),
    ] where !cards.isEmpty {
      page.wording.append(HTMLPage.Section(title: words(title), content: .cards(cards, tone)))
    }
    page.wording += incidents(postMortem) + instances() + HTMLPage.wording(known(allFacts))
    for case .part(let title, _, let blocks) in Appendix(self).parts {
      page.wording.append(HTMLPage.Section(title: title, content: .blocks(blocks), isOpen: false))
    }
    page.wording += HTMLPage.wording(evidence(citedBy: page.blocks), areOpen: false)
    return page
  }

  /// The colour of the band, which is green only if there was no incident and no call failed.
  private func bandTone(_ verdict: ShortAnswer.Verdict) -> SemanticColor? {
    switch verdict.state {
    case .toDo, .toCheck: verdict.tone
    case .over, .well: incidents.isEmpty && facts.failedCalls.callCount == 0 ? .shown : .notice
    case .unknown: nil
    }
  }

  /// The table of members; of many, those with a fault come first and the rest is folded.
  private func members() -> [HTMLPage.Section] {
    guard let table = memberTable else { return [] }
    var blocks = [DocumentBlock.table(table)]
    if table.rows.count > Self.maxOpenMembers {
      let all = zip(facts.members, table.rows)
      let rows = (all.filter { !$0.0.isWell } + all.filter { $0.0.isWell }).map(\.1)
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
    let isLong = (facts.span.to ?? 0) - (facts.span.from ?? 0) > Self.maxSingleChartMs
    // The cards already have the tasks.
    let detail = IncidentChapter.Detail(
      maxServices: Self.maxRows, hasChart: isLong, hasTasks: false)
    guard incidents.count > 1 else {
      var blocks = main.parts(level: 2, detail)
      blocks.insert(.paragraph(main.facts), at: 1)
      return HTMLPage.wording(blocks)
    }
    let parts = postMortem.chapters.map {
      HTMLPage.Section(
        title: $0.title, content: .blocks([.paragraph($0.facts)] + $0.parts(level: 3, detail)),
        isOpen: $0.incident.rank == 0)
    }
    return [.init(title: words(WordingPage.incidents), content: .blocks(postMortem.overview))]
      + parts
  }

  // MARK: cards

  /// One card per task entry, listing each affected instance with its command.
  private func cards(_ tasks: [Diagnosis.Task]) -> [HTMLPage.TaskCard] {
    tasks.grouped(by: \.checklistGroup).flatMap { alike in
      let subjects = alike.map { $0.asFinding(among: facts.findings).subject }
      // The card states the problem, so an item repeats it only if its name does not distinguish it.
      let areNamesEnough = Set(subjects).count == alike.count
      let items = alike.compactMap { task -> HTMLPage.CardItem? in
        if case .nodeProblem = task.source, task.command == nil { return nil }
        guard alike.count > 1 || task.command != nil else { return nil }
        let one = task.asFinding(among: facts.findings)
        let name = task.command != nil || areNamesEnough ? name(one.subject) : nil
        return HTMLPage.CardItem(
          name: name ?? localized(one.title), command: task.command.map { words.text($0) })
      }
      return ShortAnswerBuilder(self).entries(alike).map { entry in
        HTMLPage.TaskCard(
          says: entry.paragraph(words),
          footnote: [entry.time ?? RichText(), links(entry.evidence, limit: 2)].joined(
            separator: " · "),
          items: Array(items.prefix(Wording.maxRows)),
          leftOut: max(0, items.count - Wording.maxRows))
      }
    }
  }

  // MARK: key figures

  /// The time of an incident, up to the end of the logs if it is not over; nil if the logs have no times.
  private func period(of incident: Incident) -> ClosedRange<Int64>? {
    guard let from = incident.interval.from, clock.isKnown(from) else { return nil }
    return from...max(from, (incident.isOver ? incident.interval.to : facts.span.to) ?? from)
  }

  /// The failed calls, duration, services and nodes of all incidents; time in which several overlap counts once.
  private func figures() -> [(value: RichText, label: RichText)] {
    let findings = incidents.flatMap(\.findings)
    let calls = facts.failedCalls.callCount
    let hasConsumers =
      calls > 0 || facts.input.logs == .applications || !facts.applications.isEmpty
    var figures: [(value: RichText, label: RichText)] = [
      hasConsumers
        ? ("\(calls)", words(WordingPage.failedCalls)) : ("?", words(WordingPage.noConsumerLogs))
    ]
    let periods = incidents.compactMap(period(of:)).sorted(on: \.lowerBound, by: <)
    var (total, end) = (Int64(0), Int64.min)
    for period in periods where period.upperBound > end {
      total += period.upperBound - max(end, period.lowerBound)
      end = period.upperBound
    }
    if total >= 500 {
      let label: WordingPage =
        incidents.allSatisfy(\.isOver)
        ? .duration(count: incidents.count) : .durationSoFar(count: incidents.count)
      figures.append((words(RoundedDuration(total, wholeSeconds: true)), words(label)))
    }
    let faults = findings.filter { $0.severity >= .warning }
    let harm = Harm(facts.wrongListings)
    if !harm.isEmpty {
      figures.append(("\(harm.instanceCount)", words(WordingPage.affectedInstances)))
    }
    let others =
      harm.isEmpty
      ? incidents.flatMap(\.subjects) + faults.map(\.subject)
      : faults.filter { $0.calls != nil || $0.isEmptyService }.map(\.subject)
    let subjects = harm.rows.map(\.subject) + others
    let services = Set(subjects.filter { $0.service != nil }.map(\.listedService))
    figures.append(("\(services.count)", words(WordingPage.affectedServices)))
    guard facts.input.logs != .applications else { return figures }
    let nodes = Set(
      incidents.flatMap { $0.nodeProblems.flatMap(\.nodes) + $0.unresolvedIssues.flatMap(\.nodes) }
        + faults.flatMap(\.nodes.affected))
    let count = facts.nodes.count { nodes.contains($0.id) }
    return figures + [
      ("\(count)", words(WordingPage.affectedNodes(all: facts.nodes.count)))
    ]
  }

  // MARK: over time

  /// The incidents, the operations and the visibility chart, on one time axis.
  private func activity() -> [HTMLPage.Section] {
    let spans = incidents.compactMap { incident -> TimelineChart.Bar? in
      guard let period = period(of: incident) else { return nil }
      let chapter = IncidentChapter(incident: incident, wording: self)
      return TimelineChart.Bar(
        from: period.lowerBound, to: period.upperBound, shade: .disturbed, label: chapter.time,
        tooltip: incidents.count > 1 ? chapter.title : IncidentSummary(incident, self).title)
    }
    let changes = facts.operations.compactMap(\.began)
    let ends = spans.flatMap { [$0.from, min($0.to, lastMoment ?? .max)] }
    let chart = chart(of: facts.timelines, covering: ends + changes, hasAllLanes: true)
    guard let from = chart?.from ?? facts.span.from, let to = chart?.to ?? facts.span.to,
      from < to, chart != nil || clock.isKnown(from) && spans.count + changes.count > 1
    else { return [] }
    let (slots, name) = (HTMLPage.Activity.slots, words(WordingPage.changes))
    let bySlot = Dictionary(grouping: changes) {
      min(slots - 1, max(0, $0 - from) * slots / (to - from))
    }
    let named = spans.count > Self.maxIncidentTracks ? Self.maxIncidentTracks - 1 : spans.count
    var activity = HTMLPage.Activity(
      time: from...to, ticks: clock.ticks(from...to),
      incidents: spans.prefix(named).map {
        (incidents.count > 1 ? $0.tooltip : words(WordingPage.incident), [$0])
      },
      changesTitle: "\(name) (\(changes.count))",
      changes: bySlot.sorted { $0.key < $1.key }.map { slot, all in
        let time = clock.span(Facts.Interval(from: all.min(), to: all.max()))
        return (slot, all.count, "\(time) · \(name)\(words.colon)\(all.count)" as RichText)
      })
    activity.harm = harmChart(in: from...to)
    let rest = spans.dropFirst(named)
    if !rest.isEmpty {
      let label = words(WordingPage.more(count: rest.count))
      activity.incidents.append((label, Array(rest.prefix(Self.maxRows))))
    }
    let title = chart == nil ? words(WordingPage.activity) : words(WordingHeading.picture)
    return [HTMLPage.Section(title: title, content: .activity(activity, chart))]
  }

  // MARK: instances

  /// A table of the instances that have a timeline, with their final state and last request.
  private func instances() -> [HTMLPage.Section] {
    guard !facts.timelines.isEmpty, facts.input.logs != .applications, let end = lastMoment else {
      return []
    }
    let all = facts.timelines.map { (timeline: $0, state: state(of: $0, at: end)) }
    let ordered = all.filter(\.state.isWrong) + all.filter { !$0.state.isWrong }
    let rows = ordered.prefix(Wording.maxRows).map { timeline, state -> [RichText] in
      let requests = facts.operations.filter {
        $0.by != nil && $0.guess.subject.isSame(as: timeline.subject)
      }
      let request = requests.max { $0.began ?? .min < $1.began ?? .min }
      return [
        words.code(timeline.subject.address ?? "?"), subject(timeline.subject.serviceOnly),
        state.says,
        lastChange(of: timeline, before: end).map(clock.second) ?? RichText(),
        request.map(requestSummary) ?? RichText(), words(request?.by?.address ?? ""),
      ]
    }
    let head: [WordingPage] = [.instance, .service, .atEnd, .lastChange, .lastRequest, .by]
    let table = Table(head: head.map { words($0) }, rows: rows)
    let left = all.count - rows.count + (facts.omittedCounts["timelines"] ?? 0)
    return [
      HTMLPage.Section(
        title: words(WordingPage.instances), content: .blocks([.table(table)] + leftOut(left)),
        isOpen: rows.count <= Wording.maxChartRows)
    ]
  }

  /// The time of the instance's last state change on any node, ignoring periods of unknown state.
  private func lastChange(of timeline: Facts.Timeline, before end: Int64) -> Int64? {
    timeline.nodes.compactMap { row in
      let known = row.periods.filter { $0.state != .unknown && $0.from ?? .min <= end }
      return known.reversed().prefix { $0.state == known.last?.state }.last?.from
    }.max()
  }

  /// The request's kind, such as "offline", with its certainty if unproved and its status if it failed.
  private func requestSummary(_ request: Facts.Operation) -> RichText {
    let guess = request.guess
    let doubt = guess.verdict == .proved ? RichText() : words(guess.verdict)
    let failure = request.status.flatMap { status in
      status < 400 ? nil : words(WordingNote.statusWas(status: status))
    }
    let says = [words(guess.kind), doubt, failure ?? RichText()].joined(separator: words.comma)
    return "\(says) \(links(request.evidence, limit: 1))"
  }

  /// The instance's state per node ("offline: node1, node2 · online: node3"), and whether any node lists it wrongly.
  private func state(of timeline: Facts.Timeline, at end: Int64) -> (says: RichText, isWrong: Bool)
  {
    let states = timeline.nodes.map { row in
      let state = row.periods.last { $0.from ?? .min <= end }?.state ?? .unknown
      let isWrong = rows(of: timeline.subject).contains {
        $0.node == row.node && $0.from <= end && end < $0.period.to ?? .max
      }
      let says = isWrong && state == .shown ? words(WordingPage.stillOnline) : words(state)
      return (node: row.node, says: says, isWrong: isWrong)
    }
    let groups = states.grouped(by: \.says.plainText)
    let says = groups.map { group in
      let nodes =
        groups.count == 1
        ? words(WordingPage.allNodes)
        : abbreviatedList(group.map(\.node), Wording.maxNames)
      return "\(RichText.toned(group[0].says, group[0].isWrong ? .trouble : .faint)) \(nodes)"
        as RichText
    }
    return (says.joined(separator: " "), states.contains(where: \.isWrong))
  }
}
