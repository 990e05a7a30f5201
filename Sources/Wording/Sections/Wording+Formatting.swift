import Primitives

/// Formatting helpers for all sections: subjects, times, links and measurements.
extension Wording {
  /// A link to a cited line, or just its id if the report lacks the line.
  func link(_ id: String) -> RichText {
    facts.evidence[id] == nil ? "\(id)" : RichText(.evidence(id))
  }

  /// Links to at most `limit` cited lines, followed by the number of remaining ones.
  func links(_ ids: [String], limit: Int = 8) -> RichText {
    abbreviatedList(ids.map { link($0) }, limit, separator: " ")
  }

  /// The text in the output language, marked as untrusted because it contains names from logs.
  func localized(_ text: Message) -> RichText { RichText(words.text(text)) }

  /// The severity's name in its colour.
  func chip(_ severity: Severity) -> RichText {
    .toned(words(severity), SemanticColor(severity))
  }

  /// Appends a full stop unless the text is empty or already ends a sentence.
  func asSentence(_ phrase: RichText) -> RichText {
    phrase.isEmpty || phrase.isSentence ? phrase : phrase + words.stop
  }

  /// Joins names with commas.
  func list(_ names: [InputText]) -> RichText {
    names.map { words($0) }.joined(separator: words.listComma)
  }

  /// Joins names, each formatted as code.
  func codes(_ names: [InputText], separator: RichText? = nil) -> RichText {
    names.map(words.code).joined(separator: separator ?? words.comma)
  }

  /// The subject's display name, or `?` if it is unknown.
  func subject(_ subject: Facts.Subject) -> RichText { name(subject) ?? "?" }

  /// The subject's display name, such as `10.0.1.21:8080` (`orders`); default namespace and group are omitted.
  func name(_ subject: Facts.Subject) -> RichText? {
    var parts: [InputText] = []
    if let address = subject.address { parts.append(address) }
    if let client = subject.client, subject.address != client { parts.append(client) }
    if let service = subject.service { parts.append(service) }
    if let group = subject.group, group != "DEFAULT_GROUP" { parts.append(group) }
    if let space = subject.namespace, !space.isEmpty, space != "public" { parts.append(space) }
    if let cluster = subject.cluster, cluster != "DEFAULT" { parts.append(cluster) }
    guard let first = parts.first else { return nil }
    let rest = codes(Array(parts.dropFirst()))
    return rest.isEmpty ? words.code(first) : "\(words.code(first)) (\(rest))"
  }

  /// Formats a time in the nodes' time zone, or `–` if it is unknown.
  func moment(_ at: Int64?) -> RichText { at.map(clock.moment) ?? "–" }

  /// Formats an interval in the nodes' time zone.
  func interval(_ interval: Facts.Interval) -> RichText {
    switch (interval.from, interval.to) {
    case (let from?, let to?): clock.range(from, to)
    case (let from?, nil): words(WordingNote.opened(time: moment(from)))
    case (nil, let to?): words(WordingNote.closed(time: moment(to)))
    case (nil, nil): "–"
    }
  }

  /// Formats named measurements, with millisecond values as durations.
  func measured(_ measured: [Measure: Int64]) -> RichText {
    measured.sorted { $0.key.rawValue < $1.key.rawValue }.map { key, value in
      words(
        WordingNote.measuredNote(name: Message(generated: key.label), value: key.message(value)))
    }.joined(separator: words.comma)
  }
}

// Descriptions of operations and their effects.
extension Wording {
  /// Describes an operation and the nodes involved.
  ///
  /// Example: "Offline of `10.0.1.21:8080` (`orders`), received by node2, executed by node1, through the console".
  func describe(_ operation: Facts.Operation) -> RichText {
    let asked = operation.requestedAt?.node
    let executed = operation.executedAt?.node
    let (kind, what) = (operation.kind, name(operation.subject) ?? words(WordingNote.someInstance))
    let entry: WordingNote =
      switch (asked, executed) {
      case (let asked?, let executed?) where asked != executed:
        .operationBoth(asked: asked, executed: executed, kind: kind, what: what)
      case (let asked?, nil): .operationAsked(asked: asked, kind: kind, what: what)
      case (_, let executed?): .operationExecuted(executed: executed, kind: kind, what: what)
      case (nil, nil): .operationUnplaced(kind: kind, what: what)
      }
    if operation.kind == .write, name(operation.subject) == nil, let asked {
      let isConsole = operation.via == .console
      return words(
        isConsole ? WordingReport.unknownClick(node: asked) : .unknownRequest(node: asked))
    }
    var text = words(entry)
    if let via = operation.via {
      text +=
        words.comma + words(WordingNote.via(way: via))
    }
    if let weight = weight(of: operation) { text += words.colon + weight }
    return text.capitalized
  }

  /// Describes a weight change as "weight 1.0 → 0.1"; nil if the operation set no weight.
  func weight(of operation: Facts.Operation) -> RichText? {
    operation.weight.map { weight in
      let to = RichText(own: "\(weight.to)")
      guard let from = weight.from else { return words(WordingNote.weightSet(to: to)) }
      return words(WordingNote.weightChanged(from: RichText(own: "\(from)"), to: to))
    }
  }

  /// The effect's delay, such as "within 0.6 s" or "after 1.0 … 1.6 s", or its time if the delay is unknown.
  func duration(_ effect: Facts.NodeEffect) -> RichText {
    guard let delay = effect.delayMs else {
      return effect.interval.map { interval($0) } ?? RichText()
    }
    let high = RoundedDuration.signedSeconds(max(0, delay.high)).dropFirst()
    guard delay.low > 0 else {
      return words(WordingNote.within(seconds: RichText(own: String(high))))
    }
    let low = RoundedDuration.signedSeconds(delay.low).dropFirst()
    let seconds = low == high ? String(low) : "\(low) … \(high)"
    return words(WordingNote.after(seconds: RichText(own: seconds)))
  }
}

// Sentences that the short answer and the summary share.
extension Wording {
  /// A sentence that names the other called addresses; empty if there are none.
  func otherInstances(in calls: [Facts.FailedCalls], than main: Facts.Finding) -> RichText {
    let names = calls.filter { $0.instance != main.calls?.instance }.grouped(by: \.instance)
      .compactMap { same in (same.first { !$0.isInferred } ?? same[0]).instanceLabel }
    guard !names.isEmpty else { return RichText() }
    let list = abbreviatedList(
      names.map(localized), Wording.maxNames, separator: words.listComma)
    return words(WordingCalls.otherInstances(names: list))
  }

  /// A note that the errors were intermittent within their time range; empty if they were continuous.
  func pauses(in errors: [Facts.Finding]) -> RichText {
    let all = Facts.Interval(around: errors.map(\.interval))
    guard let from = all.from, let to = all.to, to - from > CivilCalendar.minute,
      errors.contains(where: { $0.measured[.episodes] != nil })
    else { return RichText() }
    let count = errors.reduce(0) { $0 + ($1.measured[.count] ?? 1) }
    return words(WordingAnswer.cameAndWent(count: count))
  }
}
