import Primitives

/// Words a message of `follow` in one language.
///
///     07:44:48.945  offline 10.0.15.1:8080 (wall-0): node1 ✓ node2 ✓ node3 waiting
///     07:46:25.082  CRITICAL healed at 07:46:24 after 99 s: Port 7848 was closed between … [port-closed, likely]
struct FollowMessageText: WordingClient {
  private let message: FollowMessage
  let wording: Wording

  static let timeWidth = 14
  /// The indent of all lines of a message but the first.
  static let indent = 2
  private static let maxTasks = 5

  init(_ message: FollowMessage, _ options: RenderOptions) {
    self.message = message
    wording = Wording(message.source.outline, options)
  }

  var lines: [String] {
    switch message.content {
    case .incident(let change, _):
      let text = IncidentMessageText(change, in: message, wording)
      return entry(text.headline, details: text.details + text.extras)
    case .operation(let progress):
      let line = OperationProgressLine(wording).line(progress)
      return entry(
        line + message.earlier(progress.operation.began, wording) { .requestedAt(time: $0) })
    case .foldedOperations(let all):
      let time = clock.second(all.interval.from ?? message.at)
      if all.isRoutine { return entry(say(.moreSuccesses(count: all.count, time: time))) }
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
    case .allClear: return entry(.toned(say(.allClear), .shown), details: limits(of: .present))
    case .summary(let totals): return closing(totals)
    }
  }

  /// What the logs do not show, in the words of the answer.
  func limits(of claim: Diagnosis.Verdict.Claim) -> [RichText] {
    let verdict = message.source.diagnosis.verdict(on: claim)
    return VerdictNotes(wording).sentences(on: verdict.gaps, unprovedEnds: verdict.unprovedEnds)
      + (verdict.lacksOlderLogs ? ScopeNotes(wording).olderLogs() : [])
  }

  private func say(_ message: WordingFollow) -> RichText { words(message) }

  private func entry(_ first: RichText, details: [RichText] = []) -> [String] {
    let writer = TextWriter(wording.options)
    let time = TextColumns.padded(clock.marked(message.at), Self.timeWidth)
    let indent = TextColumns.padded("", Self.indent)
    return writer.wrapped(first, prefix: time, indent: Self.indent)
      + details.flatMap { writer.wrapped($0, prefix: indent) }
  }

  // MARK: summary

  private func closing(_ totals: FollowMessage.Totals) -> [String] {
    let facts = message.source.diagnosis.facts
    let tasks = message.source.diagnosis.tasks.grouped(by: \.group)
    let counts = WordingFollow.totals(
      incidents: totals.incidents, notices: totals.notices, operations: totals.operations)
    var sentences = [words(counts)]
    if !totals.isComplete { sentences.append(say(.incomplete)) }
    sentences += limits(of: .history) + ScopeNotes(wording).skippedErrors()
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

extension FollowMessage {
  /// A note with the time of the event, if the message has a later one.
  func earlier(_ time: Int64?, _ wording: Wording, note: (RichText) -> WordingFollow) -> RichText {
    guard let time, time != 0, at - time >= CivilCalendar.second, wording.clock.isKnown(time)
    else { return RichText() }
    return wording.words(note(wording.clock.second(time)))
  }
}
