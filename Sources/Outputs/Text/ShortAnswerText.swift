import Primitives

/// Renders the short answer as a few lines of plain text and a chart, for a terminal or chat.
package struct ShortAnswerText {
  /// The number of lines that the text is shortened to; a command counts as one.
  ///
  /// Only further tasks, the decision about an instance, the lines of an excerpt, late sync and heartbeats, the findings of `--only`, the incidents and the exit status come on top.
  static let maxLines = 14
  /// The same for an answer that opens with the summary of an incident.
  private static let maxLinesWithLead = 18
  /// The line by which the cause must have begun.
  private static let causeLine = 5
  /// The most words between the cause and the next step.
  private static let maxWordsBeforeStep = 60
  /// The number of tasks that always have their first step.
  private static let minAdvisedTasks = 3
  /// The maximum number of entries under a heading, except with `--all`.
  static let maxEntries = 12
  /// The minimum terminal width at which times get their own column.
  private static let narrow = 100
  /// The maximum width of the time column when times have no date.
  private static let widestTime = 21

  private let wording: Wording
  private let writer: TextWriter
  private var words: Localizer { wording.words }

  private init(_ wording: Wording, _ options: RenderOptions) {
    self.wording = wording
    writer = TextWriter(options, wrappingAt: options.width)
  }

  /// Renders the short answer and its chart, ending with a newline.
  package static func render(_ diagnosis: Diagnosis, _ options: RenderOptions = .init()) -> String {
    let wording = Wording(diagnosis, options)
    let renderer = Self(wording, options)
    let lead = AnswerLead(wording)
    let answer = renderer.answer(lead: lead)
    var blocks: [DocumentBlock] = []
    if let incident = lead?.incident, case let reach = ReachTable(wording),
      reach.isNeeded(for: incident), let table = reach.table(of: incident)
    {
      blocks.append(.table(table))
    }
    let omitsTask = answer.parts.contains { $0.hasTasks && $0.entries.count > maxEntries }
    let charts = options.showsAll || !omitsTask ? IncidentChartBuilder(wording) : nil
    if let chart = charts?.worstInstanceChart(of: lead?.incident) { blocks.append(.picture(chart)) }
    let text = renderer.text(of: answer)
    return blocks.isEmpty ? text : text + "\n" + TextWriter(options).text(blocks)
  }

  /// Renders only the verdict and the note on the exit status, without a newline.
  package static func verdict(_ diagnosis: Diagnosis, _ options: RenderOptions) -> String {
    let renderer = Self(Wording(diagnosis, options), options)
    let sentences = [ShortAnswer(renderer.wording).verdict.text] + renderer.exitNote
    return renderer.writer.line(sentences.joined(separator: renderer.words.gap))
  }

  /// Renders the short answer without the chart.
  static func text(_ wording: Wording, _ options: RenderOptions) -> String {
    let renderer = Self(wording, options)
    return renderer.text(of: renderer.answer(lead: AnswerLead(wording)))
  }

  private func answer(lead: AnswerLead?) -> ShortAnswer {
    let lines = IncidentLine.list(wording, lead: lead, limit: Self.maxEntries)
    return ShortAnswer(
      wording, lead: lead, incidentLines: lines, hasOnlyFirstSteps: !wording.options.showsAll)
  }

  private func text(of answer: ShortAnswer) -> String {
    var lines = head(answer)
    // The closing sentence would be about past events, which the findings of `--only` replace.
    if !answer.askedFindings.entries.isEmpty { answer.closing = RichText() }
    let room =
      (answer.lead == nil ? Self.maxLines : Self.maxLinesWithLead) - lines.count
      + wrapped(answer.decisionLines).count
    var limits = limits(for: answer, room: room)
    if mixesIncidents(answer, limits) {
      answer.parts.removeAll { $0.title == .happened }
      if !wording.facts.nodeProblems.isEmpty { answer.closing = RichText() }
      limits = self.limits(for: answer, room: room)
    }
    limits.namesAllTasks = true
    if answer.lead != nil, lines.count + 1 < Self.causeLine { lines += [""] }
    let excerpt = section(answer.excerpt, wording.options.showsAll ? .unlimited : .ofExcerpt)
    // Without tasks, the lines are the answer, and the closing sentence refers to them.
    let leadsWithExcerpt = answer.parts.isEmpty && answer.lead == nil
    lines += leadsWithExcerpt ? excerpt + body(answer, limits) : body(answer, limits) + excerpt
    lines += section(answer.askedFindings, wording.options.showsAll ? .unlimited : DisplayLimits())
    if !answer.incidentLines.isEmpty { lines += [""] + incidentList(answer.incidentLines) }
    if !answer.flags.isEmpty { lines += [""] + wrapped(answer.flags) }
    lines += wrapped(exitNote.map { .toned($0, .faint) })
    return lines.map { $0 + "\n" }.joined()
  }

  /// The most generous limits under which the body has at most `room` lines, or else the strictest.
  private func limits(for answer: ShortAnswer, room: Int) -> DisplayLimits {
    if wording.options.showsAll { return .unlimited }
    let candidates = DisplayLimits.all(for: answer)
    return candidates.first {
      body(answer, $0).count + (answer.lead == nil ? 0 : 1) <= room
    } ?? candidates[candidates.count - 1]
  }

  /// A few events picked from several incidents would read as part of the summary's story.
  private func mixesIncidents(_ answer: ShortAnswer, _ limits: DisplayLimits) -> Bool {
    guard !answer.incidentLines.isEmpty, answer.lead != nil, wording.facts.nodes.count > 1,
      wording.facts.input.logs != .applications,
      let events = answer.parts.first(where: { $0.title == .happened })
    else { return false }
    return limits.shown(of: events).count < events.entries.count { $0.weight >= .fault }
  }

  /// The opening lines: the verdict and log summary (on one line if they fit), then notes on missing input.
  private func head(_ answer: ShortAnswer) -> [String] {
    let text =
      [answer.verdict.headline, answer.incidents].joined(separator: words.gap)
      + answer.verdict.limit
    let verdict = RichText.verdict(
      text, isAllClear: answer.verdict.isAllClear, tone: answer.verdict.tone)
    let both = writer.line(verdict + "  " + .toned(answer.header, .faint))
    if TextColumns.width(both) <= writer.width { return [both] + wrapped(answer.scope) }
    let header = answer.header.pieces.split(separator: .own(" · "))
      .map { $0.map { RichText($0) }.joined(separator: "") }.packed(" · ", width: writer.width)
    return wrapped([verdict] + header.map { .toned($0, .faint) } + answer.scope)
  }

  /// The cause, the life of what was asked about, a line for each kind of harm, and the story.
  private func summary(of answer: ShortAnswer, _ limits: DisplayLimits) -> [String] {
    guard let lead = answer.lead else { return wrapped(answer.subjectLines + answer.decisionLines) }
    let labels = lead.harms.map { writer.line(.toned(words($0.kind), .trouble)) }
    let column = width(of: HarmKind.allCases.map(words.text)) + 2
    let harms = zip(labels, lead.harms).flatMap { label, line in
      writer.wrapped(
        limits.hasLesserHarm ? line.text : line.brief,
        prefix: "  " + TextColumns.padded(label, column))
    }
    let account = wrapped(answer.subjectLines) + wrapped([lead.story].filter { !$0.isEmpty })
    func isShort(_ lines: [String]) -> Bool {
      Sentences.wordCount(lines.joined(separator: " ")) <= Self.maxWordsBeforeStep
    }
    let isBrief = isShort(harms + account)
    let ofIncident = isBrief || !answer.decisionLines.isEmpty ? lead.step : lead.earlyStep
    let step = wrapped(answer.decisionLines + [ofIncident].filter { !$0.isEmpty })
    let parts =
      isBrief
      ? [harms, account, step] : isShort(harms) ? [harms, step, account] : [step, harms, account]
    return wrapped([lead.cause]) + parts.joined()
  }

  /// The summary, the entries and the closing sentences.
  private func body(_ answer: ShortAnswer, _ limits: DisplayLimits) -> [String] {
    var lines = summary(of: answer, limits)
    var taskCount = 0
    for part in answer.parts {
      lines += section(part, limits, advising: part.hasTasks ? Self.minAdvisedTasks - taskCount : 0)
      if part.hasTasks { taskCount += part.entries.count }
    }
    let all = answer.parts.flatMap(\.entries)
    let shown = answer.parts.flatMap(limits.shown)
    let podFaults = answer.parts.flatMap { part in
      let gists = limits.shown(of: part).compactMap(\.gist)
      return part.entries.filter(\.isPodFault).compactMap(\.gist).filter { !gists.contains($0) }
    }
    let omitsListing = shown.count(where: \.isWrongListing) < all.count(where: \.isWrongListing)
    if omitsListing, !answer.wrongListings.isEmpty { lines += writer.wrapped(answer.wrongListings) }
    lines += wrapped(podFaults.suffix(2))
    if limits.hasClosing, !answer.closing.isEmpty { lines += writer.wrapped(answer.closing) }
    return lines + wrapped(answer.caveats)
  }

  /// The heading, the entries that are shown, and how to get the rest; the first `advising` ones have a step.
  private func section(
    _ part: ShortAnswer.AnswerSection, _ limits: DisplayLimits, advising: Int = 0
  ) -> [String] {
    let shown = limits.shown(of: part)
    guard !shown.isEmpty else { return part.hasTasks ? omissionNote(part.entries.count) : [] }
    let tone: SemanticColor? = part.title == .leftToDo ? .trouble : .warning
    let title = RichText.toned(
      .strong(words(part.title)), [.happened, .linesShow].contains(part.title) ? nil : tone)
    var lines = [""] + [writer.line(title)]
    let times = shown.map { $0.time.map { writer.line(.toned($0, .faint)) + "  " } ?? "" }
    let widest = width(of: times)
    // Times with two dates would leave little space for the text.
    let maxWidth = limits.hasWideColumn ? writer.width / 3 : Self.widestTime
    let column = writer.width >= Self.narrow && widest <= maxWidth ? widest : nil
    let indent = column.map { 2 + $0 } ?? 4
    for (place, entry) in shown.enumerated() {
      var texts = texts(
        of: entry, at: place, under: part.title, limits, needsStep: place < advising)
      var commands = entry.commands
      if commands.count > (limits.onlyNames(at: place, under: part.title) ? 0 : limits.commands) {
        let note = WordingVerdict.commands(count: commands.count, option: allOption)
        texts[0] += words.gap + words(note)
        commands = []
      }
      let prefix = "  " + TextColumns.padded(times[place], column ?? 0)
      lines += writer.wrapped(texts[0], prefix: prefix, indent: indent)
      lines += wrapped(Array(texts.dropFirst()), indent: indent)
      // Let the terminal wrap commands, so that they can be pasted.
      lines += commands.map { "  " + writer.line(.toned("\($0)", .notice)) }
    }
    if shown.count < part.entries.count {
      let hasFailures =
        shown.count(where: \.isFailedRequest) < part.entries.count(where: \.isFailedRequest)
      lines += omissionNote(part.entries.count - shown.count, hasFailures: hasFailures)
    } else if shown.count > advising, limits.onlyNames(at: shown.count - 1, under: part.title) {
      lines += wrapped([words(WordingAnswer.taskDetails(option: allOption))], indent: 2)
    } else if limits.hasHint, shown.contains(where: \.omitsSteps) {
      let hint = words(WordingAnswer.moreSteps(option: allOption))
      lines += wrapped([.toned(hint, .faint)], indent: 2)
    }
    return lines
  }

  /// As much of an entry as the limits allow; each text begins a line.
  private func texts(
    of entry: ShortAnswer.Entry, at place: Int, under title: WordingAnswer, _ limits: DisplayLimits,
    needsStep: Bool
  ) -> [RichText] {
    func shortened(hasStep: Bool) -> RichText {
      let step = Sentences.split(formatted: entry.advice).prefix(
        hasStep || entry.gist == nil ? 1 : 0)
      return (entry.texts(.harm).prefix(1) + step).joined(separator: words.gap)
    }
    if limits.onlyNames(at: place, under: title) { return [shortened(hasStep: needsStep)] }
    var texts = Array(entry.lines(words).prefix(limits.linesPerEntry))
    if !limits.advises(entry, at: place, under: title), entry.gist != nil {
      texts[0] = shortened(hasStep: needsStep || limits.hasShortAdvice)
    } else if place == 0 || limits.linesPerEntry > 1 {
      texts += entry.texts(.proof)
    }
    return texts
  }

  /// The heading, a line for each incident, and how to get the rest.
  private func incidentList(_ rows: [IncidentLine]) -> [String] {
    func column(_ cells: [RichText]) -> [String] {
      let texts = cells.map { writer.line($0) }
      let width = width(of: texts) + 2
      return texts.map { TextColumns.padded($0, width) }
    }
    let tones: [Severity: SemanticColor] = [.critical: .trouble, .warning: .warning]
    let numbers = column(rows.map { $0.incident.number.map { "\($0)" } ?? "–" })
    let times = column(rows.map { .toned($0.time, .faint) })
    let severities = column(rows.map(\.incident.severity).map { .toned(words($0), tones[$0]) })
    var lines = [writer.line(.strong(words(WordingAnswer.incidents)))]
    for (index, row) in rows.enumerated() {
      let prefix = "  " + numbers[index] + times[index] + severities[index]
      lines += writer.wrapped(
        row.text, prefix: prefix, indent: writer.width >= Self.narrow ? nil : 4)
      if !row.detail.isEmpty { lines += wrapped([row.detail], indent: 4) }
    }
    if wording.incidents.count > rows.count {
      lines += omissionNote(wording.incidents.count - rows.count)
    } else if !wording.options.showsAll {
      let hint = WordingAnswer.incidentDetails(one: option("--incident N"), option: allOption)
      lines += wrapped([words(hint)], indent: 2)
    }
    return lines
  }

  /// The reason for exit status 1, unless a task explains it.
  private var exitNote: [RichText] {
    guard wording.tasks.isEmpty, wording.options.exitsWithFindings else { return [] }
    return [words(WordingVerdict.exitHealed)]
  }

  /// The line that counts omitted entries and says how to get them.
  private func omissionNote(_ count: Int, hasFailures: Bool = false) -> [String] {
    let note = hasFailures ? WordingAnswer.omittedFailures : WordingAnswer.omitted
    return wrapped([words(note(count, allOption))], indent: 2)
  }

  private var allOption: RichText { option("--all") }

  /// An option of `analyze`, prefixed with that if another command is running.
  private func option(_ name: String) -> RichText {
    .code(wording.options.all == nil ? "analyze \(name)" : name)
  }

  private func wrapped(_ paragraphs: [RichText], indent: Int = 0) -> [String] {
    paragraphs.flatMap { writer.wrapped($0, prefix: TextColumns.padded("", indent)) }
  }

  private func width(of cells: [String]) -> Int { cells.map { TextColumns.width($0) }.max() ?? 0 }
}
