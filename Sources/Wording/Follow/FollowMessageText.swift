import Primitives

/// Words a message of `follow` in one language.
///
///     07:44:48.945  offline 10.0.15.1:8080 (wall-0): node1 ✓ node2 ✓ node3 waiting
///     07:46:25.082  CRITICAL healed at 07:46:24 after 99 s: Port 7848 was closed between … [port-closed, likely]
struct FollowMessageText {
  private let message: FollowMessage
  private let wording: Wording
  private var words: Localizer { wording.words }
  private var clock: NodeTimeFormatter { wording.clock }

  private static let timeWidth = 14
  private static let maxTasks = 5

  init(_ message: FollowMessage, _ options: RenderOptions) {
    self.message = message
    wording = Wording(message.source.outline, options)
  }

  var lines: [String] {
    switch message.content {
    case .incident(let change, _): return entry(headline(of: change), details: details(of: change))
    case .operation(let progress):
      let line = OperationProgressLine(wording).line(progress)
      return entry(line + earlier(progress.operation.began) { .requestedAt(time: $0) })
    case .foldedOperations(let all):
      let time = clock.second(all.interval.from ?? message.at)
      return entry(
        say(.moreOperations(count: all.count, failed: all.failed, time: time, waiting: all.waiting))
      )
    case .lateChange(let delay): return entry(DelayWording(wording).line(delay))
    case .foldedLateChanges(let all):
      let longest = DelayWording(wording).figure(all.longestMs)
      let since = clock.second(all.interval.start)
      return entry(words(WordingFlag.moreLate(count: all.count, longest: longest, time: since)))
    case .routine(let counts):
      let rules: [InputText] = counts.byRule.sorted { $0.key < $1.key }.map { "\($0) \($1)" }
      let count = counts.byRule.values.reduce(0, +)
      return entry(
        say(.routine(count: count, rules: wording.list(rules), time: clock.second(counts.since))))
    case .allClear: return entry(.toned(say(.allClear), .shown))
    case .summary(let totals): return closing(totals)
    }
  }

  private func say(_ message: WordingFollow) -> RichText { words(message) }

  private func entry(_ first: RichText, details: [RichText] = []) -> [String] {
    let writer = TextWriter(wording.options)
    let time = TextColumns.padded(clock.marked(message.at), Self.timeWidth)
    let indent = TextColumns.padded("", Self.timeWidth)
    return writer.wrapped(first, prefix: time)
      + details.filter { !$0.isEmpty }.flatMap { writer.wrapped($0, prefix: indent) }
  }

  /// A note with the time of the event, if the line has a later one.
  private func earlier(_ time: Int64?, _ note: (RichText) -> WordingFollow) -> RichText {
    guard let time, time != 0, message.at - time >= CivilCalendar.second, clock.isKnown(time)
    else { return RichText() }
    return words(note(clock.second(time)))
  }

  // MARK: incidents

  private func headline(of change: IncidentChange) -> RichText {
    let severity = TextColumns.padded(words.text(change.severity).uppercased(), 9)
    let isOver = change.kind == .new && change.healedAt != nil
    let word = isOver ? words.text(WordingFollow.over) : label(of: change.kind)
    // A title that begins with "healed at" needs no label.
    let isTimed = change.kind == .healed && !healing(of: change).isEmpty
    let label = isTimed ? "" : TextColumns.padded(word + " ", 8)
    let parts: [RichText] = [
      .toned(RichText(own: severity), SemanticColor(change.severity)), RichText(own: label),
      title(of: change),
      .toned(" [\(change.lead.rule)\(words.comma)\(words(change.lead.verdict))]", .faint),
    ]
    return parts.joined(separator: "")
  }

  private func label(of kind: IncidentChange.Kind) -> String {
    switch kind {
    case .cause: words.text(WordingFollow.cause)
    case .remains: words.text(WordingFollow.remains)
    case .new, .worse, .healed, .takenBack: words.text(kind.basic)
    }
  }

  /// The title, preceded by the label if chats do not have that one.
  func chatTitle(of change: IncidentChange) -> RichText {
    if change.kind == .healed, let end = change.healedAt {
      // The chat's own label and time already say when it healed.
      var untimed = change
      untimed.healedAt = nil
      let duration = RoundedDuration(atLeastOneSecond: end - change.began)
      return title(of: untimed) + say(.lasted(duration: duration))
    }
    guard change.kind == .cause || change.kind == .remains else { return title(of: change) }
    return RichText(own: label(of: change.kind)) + words.colon + title(of: change)
  }

  private func title(of change: IncidentChange) -> RichText {
    // The incident describes the change only while this finding leads it.
    let incident = change.incident.flatMap { $0.lead.id == change.lead.id ? $0.base : nil }
    let causeTitle = incident?.causeTitle
    var title = RichText(Sentences.withoutStop(words.text(causeTitle ?? change.lead.headline)))
    if causeTitle == nil {
      title += wording.similarSuffix(change.similarCount + countOfFindings(like: change))
    }
    if let incident, !change.lead.isAboutCalls { title = words(incident.withHarm(title)) }
    let healing = healing(of: change)
    if change.kind == .healed { return [healing, title].joined(separator: words.colon) }
    title += earlier(change.began) { .began(time: $0) }
    return [title, healing].joined(separator: words.semicolon)
  }

  /// The number of other findings of the incident that the title of the change stands for.
  private func countOfFindings(like change: IncidentChange) -> Int {
    let lead = change.lead
    guard let incident = change.incident?.base, change.kind != .remains, !lead.isAboutCalls
    else { return 0 }
    // The number of instances is given apart.
    if lead.subject.ip != nil, incident.countForTitle != nil { return 0 }
    let count = incident.findings.count { finding in
      incident.kind == .loggedError || finding.isSameKind(as: lead)
        || finding.isEmptyService && lead.isEmptyService
    }
    return max(0, count - 1)
  }

  private func healing(of change: IncidentChange) -> RichText {
    guard let end = change.healedAt, clock.isKnown(end) else { return RichText() }
    let duration = RoundedDuration(atLeastOneSecond: end - change.began)
    return say(.healed(duration: duration, time: clock.second(end)))
  }

  private func details(of change: IncidentChange) -> [RichText] {
    let summary = summary(of: change)
    guard change.kind != .healed || change.hasAdvice else { return [summary] }
    var parts: [RichText] = []
    if let line = change.lead.evidence.first.flatMap({ message.source.cited[$0] }) {
      parts.append(words.location("\(Escaping.fileName(words.text(line.location)))", of: line))
    }
    if summary.isEmpty, change.hasAdvice, let advice = change.lead.advice.first {
      parts.append(wording.localized(advice))
    }
    return [summary, parts.joined(separator: " · ")]
  }

  /// The report's paragraph on the incident; empty if the title and its advice say as much.
  func summary(of change: IncidentChange) -> RichText {
    guard let incident = change.incident,
      incident.causes.count + incident.base.findings.count > 1 || incident.base.maintenance != nil,
      incident.base.kind != .loggedError, !change.lead.isAboutCalls
    else { return RichText() }
    let own = Wording(message.source.diagnosis.only(incident.base), wording.options)
    guard let incident = own.incidents.first else { return RichText() }
    let builder = IncidentSummaryBuilder(incident: incident, wording: own, isLive: true)
    let summary = IncidentSummary(builder)
    let text = change.kind == .healed ? summary.account : summary.text
    let hurt = incident.hurtInstances
    // The summary of a single finding or operation already names those like it.
    guard hurt.count > 1, incident.kind == .nodeProblem else { return text }
    return text + words.gap + say(.instances(names: builder.names(hurt)))
  }

  // MARK: summary

  private func closing(_ totals: FollowMessage.Totals) -> [String] {
    let facts = message.source.diagnosis.facts
    let tasks = message.source.diagnosis.tasks.grouped(by: \.group)
    let counts = WordingFollow.totals(
      incidents: totals.incidents, notices: totals.notices, operations: totals.operations)
    var sentences = [words(counts)]
    if !totals.isComplete { sentences.append(say(.incomplete)) }
    sentences += ScopeNotes(wording).skippedErrors()
    if totals.endsInSilence { sentences.append(say(.silent(time: clock.second(message.at)))) }
    if !tasks.isEmpty {
      sentences.append(say(.stillOpen))
    } else if totals.isComplete, !totals.endsInSilence {
      sentences.append(say(.nothingOpen))
    }
    var items = tasks.prefix(Self.maxTasks).map { alike in
      let title = words.text(alike[0].asFinding(among: facts.findings).title)
      let what = RichText(Sentences.withoutStop(title)) + wording.similarSuffix(alike.count - 1)
      return say(alike[0].isCertain ? .toDo(what: what) : .toCheck(what: what))
    }
    if tasks.count > items.count { items.append(say(.moreTasks(count: tasks.count - items.count))) }
    let writer = TextWriter(wording.options)
    return [""] + writer.wrapped(sentences.joined(separator: words.gap))
      + items.flatMap { writer.wrapped($0, prefix: "  - ") }
  }
}
