import Primitives

/// Words a message of `follow` in one language.
///
///     07:44:48.945  offline 10.0.15.1:8080 (wall-0): node1 ✓ node2 ✓ node3 waiting
///     07:46:25.082  CRITICAL healed at 07:46:24 after 99 s: Port 7848 was closed between … [port-closed, likely]
struct FollowMessageText {
  private let message: FollowMessage
  private let options: RenderOptions
  private let wording: Wording
  private var words: Localizer { wording.words }

  private static let timeWidth = 14
  private static let maxTasks = 5

  init(_ message: FollowMessage, _ options: RenderOptions) {
    self.message = message
    self.options = options
    wording = Wording(message.source.outline, options)
  }

  var lines: [String] {
    switch message.content {
    case .incident(let change, _): return entry(headline(of: change), details: details(of: change))
    case .operation(let progress):
      return entry(
        OperationProgressLine(wording).line(progress)
          + earlier(progress.operation.began) { .requestedAt(time: $0) })
    case .foldedOperations(let all):
      let time = wording.clock.second(all.interval.from ?? message.at)
      let text = WordingFollow.moreOperations(
        count: all.count, failed: all.failed, time: time, waiting: all.waiting)
      return entry(words(text))
    case .routine(let counts):
      let rules: [InputText] = counts.byRule.sorted { $0.key < $1.key }.map {
        "\($0.key) \($0.value)"
      }
      let (count, time) = (counts.byRule.values.reduce(0, +), wording.clock.second(counts.since))
      return entry(
        words(WordingFollow.routine(count: count, rules: wording.list(rules), time: time)))
    case .allClear: return entry(.toned(words(WordingFollow.allClear), .shown))
    case .summary(let totals): return closing(totals)
    }
  }

  private func entry(_ first: RichText, details: [RichText] = []) -> [String] {
    let writer = TextWriter(options)
    let time = TextColumns.padded(wording.clock.marked(message.at), Self.timeWidth)
    return writer.wrapped(first, prefix: time)
      + details.filter { !$0.isEmpty }.flatMap {
        writer.wrapped($0, prefix: TextColumns.padded("", Self.timeWidth))
      }
  }

  /// A note with the time of the event, if the line has a later one.
  private func earlier(_ time: Int64?, _ note: (RichText) -> WordingFollow) -> RichText {
    guard let time, time != 0, message.at - time >= CivilCalendar.second,
      wording.clock.isKnown(time)
    else {
      return RichText()
    }
    return words(note(wording.clock.second(time)))
  }

  // MARK: incidents

  private func headline(of change: IncidentChange) -> RichText {
    let severity = TextColumns.padded(words.text(change.severity).uppercased(), 9)
    let isTimed = change.kind == .healed && !healing(of: change).isEmpty
    let isOver = change.kind == .new && change.healedAt != nil
    let word = isOver ? words.text(WordingFollow.over) : label(of: change.kind)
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
      return title(of: untimed)
        + words(WordingFollow.lasted(duration: duration(change.began, end)))
    }
    guard change.kind == .cause || change.kind == .remains else { return title(of: change) }
    return RichText(own: label(of: change.kind)) + words.colon + title(of: change)
  }

  private func title(of change: IncidentChange) -> RichText {
    let isLead = change.incident?.lead.id == change.lead.id
    let causeTitle = isLead ? change.incident?.base.causeTitle : nil
    let headline = words.text(causeTitle ?? change.lead.headline)
    var title = RichText(Sentences.withoutStop(headline))
    var similar = change.similarCount
    if let incident = change.incident?.base {
      // The number of instances is given apart.
      let isCounted =
        change.lead.calls == nil && (change.lead.subject.ip == nil || incident.countForTitle == nil)
      let alike = incident.findings.count {
        incident.kind == .loggedError || $0.isSameKind(as: change.lead)
          || $0.isEmptyService && change.lead.isEmptyService
      }
      if isCounted, change.kind != .remains { similar += max(0, alike - 1) }
    }
    if causeTitle == nil { title += wording.similarSuffix(similar) }
    if let incident = change.incident, isLead, change.lead.calls == nil {
      title = words(incident.base.withHarm(title))
    }
    let healing = healing(of: change)
    if change.kind == .healed { return [healing, title].joined(separator: words.colon) }
    title += earlier(change.began) { .began(time: $0) }
    return [title, healing].joined(separator: words.semicolon)
  }

  private func healing(of change: IncidentChange) -> RichText {
    guard let end = change.healedAt, wording.clock.isKnown(end) else { return RichText() }
    return words(
      WordingFollow.healed(duration: duration(change.began, end), time: wording.clock.second(end)))
  }

  private func duration(_ start: Int64, _ end: Int64) -> RoundedDuration {
    RoundedDuration(atLeastOneSecond: end - start)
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
      incident.base.kind != .loggedError, change.lead.calls == nil
    else { return RichText() }
    let own = Wording(message.source.diagnosis.only(incident.base), options)
    guard let incident = own.incidents.first else { return RichText() }
    let summary = IncidentSummary(incident, own, isLive: true)
    let text = change.kind == .healed ? summary.account : summary.text
    let hurt = incident.hurtInstances
    // The summary of a single finding or operation already names those like it.
    guard hurt.count > 1, incident.kind == .nodeProblem else { return text }
    let names = IncidentSummaryBuilder(incident: incident, wording: own).names(hurt)
    return text + words.gap + words(WordingFollow.instances(names: names))
  }

  // MARK: summary

  private func closing(_ totals: FollowMessage.Totals) -> [String] {
    let facts = message.source.diagnosis.facts
    let tasks = message.source.diagnosis.tasks.grouped(by: \.group)
    var sentences = [
      words(
        WordingFollow.totals(
          incidents: totals.incidents, notices: totals.notices, operations: totals.operations))
    ]
    if !totals.isComplete { sentences.append(words(WordingFollow.incomplete)) }
    sentences += ScopeNotes(wording).skippedErrors()
    if totals.endsInSilence {
      sentences.append(words(WordingFollow.silent(time: wording.clock.second(message.at))))
    }
    if totals.isComplete && !totals.endsInSilence || !tasks.isEmpty {
      sentences.append(words(tasks.isEmpty ? WordingFollow.nothingOpen : .stillOpen))
    }
    var items = tasks.prefix(Self.maxTasks).map { alike in
      let title = alike[0].asFinding(among: facts.findings).title
      let what =
        RichText(Sentences.withoutStop(words.text(title)))
        + wording.similarSuffix(alike.count - 1)
      return words(alike[0].isCertain ? WordingFollow.toDo(what: what) : .toCheck(what: what))
    }
    if tasks.count > items.count {
      items.append(words(WordingFollow.moreTasks(count: tasks.count - items.count)))
    }
    let writer = TextWriter(options)
    return [""] + writer.wrapped(sentences.joined(separator: words.gap))
      + items.flatMap { writer.wrapped($0, prefix: "  - ") }
  }
}
