import Primitives

/// Renders the short answer as a few lines of plain text and a chart, for a terminal or chat.
package enum ShortAnswerText {
  /// The number of lines that the text is shortened to; a command counts as one.
  ///
  /// Only the lines that name further tasks, the incidents and the exit status come on top.
  static let maxLines = 14
  /// The maximum number of entries under a heading, except with `--all`.
  static let maxEntries = 12
  /// The minimum terminal width at which times get their own column.
  static let narrow = 100
  /// The maximum width of the time column when times have no date.
  private static let widestTime = 21

  /// Renders the short answer and its chart, ending with a newline.
  package static func render(_ diagnosis: Diagnosis, _ options: RenderOptions = .init()) -> String {
    let wording = Wording(diagnosis, options)
    let lead = AnswerLead(wording)
    let answer = answer(wording, lead: lead)
    let omitsTask =
      !options.showsAll && answer.parts.contains { $0.hasTasks && $0.entries.count > maxEntries }
    let chart =
      omitsTask ? nil : IncidentChartBuilder(wording).worstInstanceChart(of: lead?.incident)
    let reach = ReachTable(wording)
    let table = lead.flatMap {
      reach.isNeeded(for: $0.incident) ? reach.table(of: $0.incident) : nil
    }
    let blocks = [table.map(DocumentBlock.table), chart.map(DocumentBlock.picture)].compactMap(
      \.self)
    return text(answer, wording, options)
      + (blocks.isEmpty ? "" : "\n" + TextWriter(options).text(blocks))
  }

  /// Renders only the verdict and the note on the exit status, without a newline.
  package static func verdict(_ diagnosis: Diagnosis, _ options: RenderOptions) -> String {
    let wording = Wording(diagnosis, options)
    let sentences = [ShortAnswer(wording).verdict.headline] + exitNote(wording)
    return TextWriter(options).line(sentences.joined(separator: wording.words.gap))
  }

  /// Renders the short answer without the chart.
  static func text(_ wording: Wording, _ options: RenderOptions) -> String {
    text(answer(wording, lead: AnswerLead(wording)), wording, options)
  }

  private static func answer(_ wording: Wording, lead: AnswerLead?) -> ShortAnswer {
    let lines = IncidentLine.list(wording, lead: lead, limit: maxEntries)
    let answer = ShortAnswer(wording, lead: lead, incidentLines: lines)
    return wording.options.showsAll ? answer : answer.withFirstSteps(wording.words)
  }

  private static func text(
    _ answer: ShortAnswer, _ wording: Wording, _ options: RenderOptions
  ) -> String {
    let writer = TextWriter(options, wrappingAt: options.width)
    let head = head(answer, wording, writer)
    func fitting(_ answer: ShortAnswer) -> DisplayLimits {
      if options.showsAll { return .unlimited }
      let candidates = DisplayLimits.all(for: answer)
      return candidates.first { head.count + body(answer, wording, writer, $0).count <= maxLines }
        ?? candidates[candidates.count - 1]
    }
    var (answer, limits) = (answer, fitting(answer))
    let incidents = incidentList(answer.incidentLines, wording, writer)
    let omitsFault = answer.parts.contains { part in
      part.title == .happened
        && limits.shown(of: part).count < part.entries.count { $0.weight >= .fault }
    }
    let isCluster = wording.facts.nodes.count > 1 && wording.facts.input.logs != .applications
    // A few events picked from several incidents would read as part of the summary's story.
    if !incidents.isEmpty, isCluster, omitsFault, !answer.summary.isEmpty {
      answer.parts.removeAll { $0.title == .happened }
      if !wording.facts.nodeProblems.isEmpty { answer.closing = RichText() }
      limits = fitting(answer)
    }
    limits.namesAllTasks = true
    let lines =
      head + body(answer, wording, writer, limits)
      + (limits.hasGaps && !incidents.isEmpty ? [""] : []) + incidents
      + exitNote(wording).flatMap { writer.wrapped(.toned($0, .faint)) }
    return lines.map { $0 + "\n" }.joined()
  }

  /// The summary, the entries and the closing sentences.
  private static func body(
    _ answer: ShortAnswer, _ wording: Wording, _ writer: TextWriter, _ limits: DisplayLimits
  ) -> [String] {
    var lines =
      answer.summary.isEmpty ? [] : (limits.hasGaps ? [""] : []) + writer.wrapped(answer.summary)
    lines += answer.parts.flatMap { ShortAnswerText.lines($0, wording, writer, limits) }
    let omitsListing = answer.parts.contains { part in
      limits.shown(of: part).count(where: \.isWrongListing)
        < part.entries.count(where: \.isWrongListing)
    }
    if omitsListing, !answer.wrongListings.isEmpty {
      lines += writer.wrapped(answer.wrongListings)
    }
    let podFaults = answer.parts.flatMap { part in
      let shown = limits.shown(of: part).compactMap(\.gist)
      return part.entries.filter(\.isPodFault).compactMap(\.gist).filter { !shown.contains($0) }
    }
    lines += podFaults.suffix(2).flatMap { writer.wrapped($0) }
    if limits.hasClosing, !answer.closing.isEmpty { lines += writer.wrapped(answer.closing) }
    return lines + answer.caveats.flatMap { writer.wrapped($0) }
  }

  /// The reason for exit status 1, unless a task explains it.
  private static func exitNote(_ wording: Wording) -> [RichText] {
    wording.tasks.isEmpty && wording.options.exitsWithFindings
      ? [wording.words(WordingVerdict.exitHealed)] : []
  }

  /// The `--all` option, prefixed with `analyze` if the current command does not have it.
  static func allOption(_ wording: Wording) -> RichText {
    .code(wording.options.all == nil ? "analyze --all" : "--all")
  }

  /// The line that counts omitted entries and says how to get them; empty if there are none.
  static func omissionNote(
    _ count: Int, hasFailures: Bool = false, _ wording: Wording, _ writer: TextWriter
  )
    -> [String]
  {
    guard count > 0 else { return [] }
    let option = allOption(wording)
    let note: WordingAnswer =
      hasFailures
      ? .omittedFailures(count: count, option: option) : .omitted(count: count, option: option)
    return writer.wrapped(wording.words(note), prefix: "  ")
  }

  /// Limits on how much of the answer is shown.
  private struct DisplayLimits {
    /// The maximum number of lines per entry.
    var lines = 4
    var minWeight = ShortAnswer.Entry.Importance.ordinary
    var hasGaps = true
    var hasClosing = true
    /// Whether times with a date have a column of their own.
    var hasWideColumn = true
    var advisesMinor = true
    /// The maximum number of commands per entry; an entry with more refers to `--all` instead.
    var commands = 12
    /// The maximum number of entries per heading (`maxEntries` by default); 0 also hides the heading.
    var entries: [WordingAnswer: Int] = [:]
    /// Whether a task without its full advice keeps the first sentence of it.
    var hasShortAdvice = true
    /// The number of tasks per heading that have their full advice.
    var advised: [WordingAnswer: Int] = [:]
    /// Whether the tasks beyond `entries` are named, without advice or commands.
    var namesAllTasks = false
    var maxEntries = ShortAnswerText.maxEntries

    static var unlimited: Self { Self(lines: .max, commands: .max, maxEntries: .max) }

    /// The entries of a part that fit: the most important ones, in their original order.
    func shown(of part: ShortAnswer.AnswerSection) -> [ShortAnswer.Entry] {
      let all = part.entries.filter { $0.weight >= minWeight }
      return all.indices.sorted {
        (all[$1].weight, all[$1].rank, $0) < (all[$0].weight, all[$0].rank, $1)
      }
      .prefix(namesAllTasks && part.hasTasks ? maxEntries : entries[part.title] ?? maxEntries)
      .sorted().map { all[$0] }
    }

    /// The limits to try, from most to least detailed.
    ///
    /// Consequences are dropped before their causes, past events before commands, and tasks last. The summary always stays.
    static func all(for answer: ShortAnswer) -> [DisplayLimits] {
      var candidates = [DisplayLimits()]
      func cut(_ change: (inout DisplayLimits) -> Void) {
        candidates.append(candidates[candidates.count - 1])
        change(&candidates[candidates.count - 1])
      }
      func shorten(_ title: WordingAnswer, to minCount: Int) {
        let count = answer.parts.first { $0.title == title }?.entries.count ?? 0
        for fewer in stride(
          from: min(count, ShortAnswerText.maxEntries) - 1, through: minCount, by: -1)
        {
          cut { $0.entries[title] = fewer }
        }
      }
      cut { $0.lines = 3 }
      cut { $0.minWeight = .context }
      cut { $0.hasGaps = false }
      cut { $0.hasWideColumn = false }
      cut { $0.advisesMinor = false }
      cut { $0.lines = 2 }
      cut { $0.minWeight = .fault }
      let hasToDo = answer.parts.contains { $0.title == .leftToDo }
      let longest = answer.parts.flatMap(\.entries).map(\.commands.count).max() ?? 0
      // Space freed by dropping commands goes back to past events.
      for commands in [3] + [1, 0].filter({ $0 < longest }) {
        cut {
          ($0.commands, $0.lines, $0.hasClosing) = (commands, 2, true)
          ($0.entries, $0.advised) = ([:], [:])
        }
        cut { $0.lines = 1 }
        shorten(.happened, to: 1)
        cut { $0.hasClosing = false }
        cut { ($0.hasClosing, $0.entries[.happened]) = (true, 0) }
        cut { $0.hasClosing = false }
        // Next to a summary, the commands fit only at the cost of advice on things to check.
        if hasToDo, commands > 0, longest > 0, !answer.summary.isEmpty {
          cut { $0.advised[.toCheck] = 0 }
          shorten(.toCheck, to: 0)
        }
      }
      let barest = candidates[candidates.count - 1].commands
      for fewer in hasToDo ? [2, 1, 0] : [2, 1] { cut { $0.advised[.toCheck] = fewer } }
      cut { $0.advised[.risks] = 0 }
      cut { $0.hasShortAdvice = false }
      shorten(.risks, to: 1)
      shorten(.toCheck, to: 1)
      guard hasToDo else {
        // An answer names at least one task, if need be with only the start of its advice.
        cut { ($0.advised[.toCheck], $0.entries[.toCheck], $0.hasShortAdvice) = (0, nil, true) }
        shorten(.toCheck, to: 1)
        return candidates
      }
      // If no item to check fits anyway, give the space to the commands.
      for commands in [3, barest] { cut { ($0.commands, $0.entries[.toCheck]) = (commands, 0) } }
      for fewer in [2, 1] { cut { ($0.advised[.leftToDo], $0.hasShortAdvice) = (fewer, true) } }
      shorten(.leftToDo, to: 1)
      return candidates
    }
  }

  /// The opening lines: the verdict and log summary (on one line if they fit), then notes on missing input.
  private static func head(_ answer: ShortAnswer, _ wording: Wording, _ writer: TextWriter)
    -> [String]
  {
    let isClear =
      [.over, .well].contains(answer.verdict.state) && wording.incidents.isEmpty
      && wording.facts.risks.allSatisfy { $0.severity < .warning }
    let text = [answer.verdict.headline, answer.incidents].joined(separator: wording.words.gap)
    let verdict = RichText.toned((isClear ? "✓ " : "● ") + .strong(text), answer.verdict.tone)
    let both = writer.line(verdict + "  " + .toned(answer.header, .faint))
    let header = answer.header.pieces.split(separator: .own(" · "))
      .map { $0.map { RichText($0) }.joined(separator: "") }.packed(" · ", width: writer.width)
    let fits = TextColumns.width(both) <= writer.width
    return
      (fits
      ? [both] : ([verdict] + header.map { .toned($0, .faint) }).flatMap { writer.wrapped($0) })
      + answer.scope.flatMap { writer.wrapped($0) }
  }

  private static func lines(
    _ part: ShortAnswer.AnswerSection, _ wording: Wording, _ writer: TextWriter,
    _ limits: DisplayLimits
  ) -> [String] {
    let (shown, words) = (limits.shown(of: part), wording.words)
    guard !shown.isEmpty else {
      return part.hasTasks ? omissionNote(part.entries.count, wording, writer) : []
    }
    let tone: SemanticColor? = [.leftToDo: .trouble, .toCheck: .warning, .risks: .warning][
      part.title]
    var lines =
      (limits.hasGaps ? [""] : []) + [writer.line(.toned(.strong(words(part.title)), tone))]
    let times = shown.map { $0.time.map { writer.line(.toned($0, .faint)) + "  " } ?? "" }
    let widest = times.map { TextColumns.width($0) }.max() ?? 0
    // Times with two dates would leave little space for the text.
    let hasColumn =
      writer.width >= narrow && widest <= (limits.hasWideColumn ? writer.width / 3 : widestTime)
    let column = hasColumn ? widest : 0
    let indent = hasColumn ? 2 + column : 4
    for (place, (entry, time)) in zip(shown, times).enumerated() {
      var says = Array(entry.lines(words).prefix(limits.lines))
      let isOnlyNamed = place >= limits.entries[part.title] ?? .max
      if isOnlyNamed {
        says = [entry.gist ?? entry.advice]
      } else if place >= limits.advised[part.title] ?? .max
        || entry.isMinor && !limits.advisesMinor,
        let gist = entry.gist
      {
        let opening = Sentences.split(formatted: entry.advice).prefix(limits.hasShortAdvice ? 1 : 0)
        says[0] = ([gist] + opening).joined(separator: words.gap)
      } else if place == 0 || limits.lines > 1 {
        says += entry.texts(.proof)
      }
      let showsCommands = entry.commands.count <= (isOnlyNamed ? 0 : limits.commands)
      if !showsCommands {
        says[0] +=
          words.gap
          + words(WordingVerdict.commands(count: entry.commands.count, option: allOption(wording)))
      }
      lines += writer.wrapped(
        says[0], prefix: "  " + TextColumns.padded(time, column), indent: indent)
      lines += says.dropFirst().flatMap {
        writer.wrapped($0, prefix: TextColumns.padded("", indent))
      }
      // Let the terminal wrap commands, so that they can be pasted.
      if showsCommands {
        lines += entry.commands.map { "  " + writer.line(.toned("\($0)", .notice)) }
      }
    }
    if shown.count == part.entries.count, shown.count > limits.entries[part.title] ?? .max {
      lines += writer.wrapped(
        words(WordingAnswer.taskDetails(option: allOption(wording))), prefix: "  ")
    } else if limits.hasGaps, shown.count == part.entries.count, shown.contains(where: \.omitsSteps)
    {
      let hint = words(WordingAnswer.moreSteps(option: allOption(wording)))
      lines += writer.wrapped(.toned(hint, .faint), prefix: "  ")
    }
    let hasFailures =
      shown.count(where: \.isFailedRequest) < part.entries.count(where: \.isFailedRequest)
    return lines
      + omissionNote(part.entries.count - shown.count, hasFailures: hasFailures, wording, writer)
  }
}
