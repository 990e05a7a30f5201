package import Primitives

// The formatting that all sections share: names, times, links and measurements.
extension Wording {
  /// A link to a cited line, or just its id if the report lacks the line.
  func link(_ id: String) -> RichText {
    facts.evidence[id] == nil ? "\(id)" : RichText(.evidence(id))
  }

  /// Links to at most `limit` cited lines, followed by the number of remaining ones.
  package func links(_ ids: [String], limit: Int = 8) -> RichText {
    var parts = ids.prefix(limit).map(link)
    if ids.count > limit { parts.append(words(WordingNote.moreEvidence(count: ids.count - limit))) }
    return parts.joined(separator: " ")
  }

  /// The text in the output language, marked as untrusted because it contains names from logs.
  package func localized(_ text: some MessageArgument) -> RichText { RichText(words.text(text)) }

  /// The severity's name in its colour.
  func chip(_ severity: Severity) -> RichText {
    .toned(words(severity), SemanticColor(severity))
  }

  /// Appends a full stop unless the text is empty or already ends a sentence.
  package func asSentence(_ phrase: RichText) -> RichText {
    phrase.isEmpty || phrase.isSentence ? phrase : phrase + words.stop
  }

  /// The text in the output language as a whole sentence.
  func localizedSentence(_ text: Message) -> RichText { asSentence(localized(text)) }

  /// Joins names with commas.
  package func list(_ names: [InputText]) -> RichText {
    names.map { words($0) }.joined(separator: words.listComma)
  }

  /// Joins names, each formatted as code.
  func codes(_ names: [InputText], separator: RichText? = nil) -> RichText {
    names.map(words.code).joined(separator: separator ?? words.listComma)
  }

  /// The subject's display name, or `?` if it is unknown.
  package func subject(_ subject: Facts.Subject) -> RichText { name(subject) ?? "?" }

  /// The subject's display name, such as `10.0.1.21:8080` (`orders`); default namespace and group are omitted.
  package func name(_ subject: Facts.Subject) -> RichText? {
    var parts = [subject.address, subject.client].compactMap(\.self).distinct
    parts += [subject.service, subject.ownGroup].compactMap(\.self)
    if let namespace = subject.ownNamespace, !namespace.isEmpty { parts.append(namespace) }
    if let cluster = subject.ownCluster { parts.append(cluster) }
    guard let first = parts.first else { return nil }
    let rest = codes(Array(parts.dropFirst()))
    return rest.isEmpty ? words.code(first) : "\(words.code(first)) (\(rest))"
  }

  /// Formats a time in the nodes' time zone, or `–` if it is unknown.
  func moment(_ at: Int64?) -> RichText { at.map(clock.moment) ?? "–" }

  /// Formats an interval in the nodes' time zone.
  package func interval(_ interval: Facts.Interval) -> RichText {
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
      let name = Message(generated: key.label)
      let shown = key.isDuration ? RoundedDuration(value).message : value.message
      return words(WordingNote.measuredNote(name: name, value: shown))
    }.joined(separator: words.comma)
  }

  /// "for 5 s", or "for 5 to 12 s" if the times differ.
  func lasting(_ milliseconds: [Int64]) -> RichText {
    words(WordingHarm.lasting(time: duration(of: milliseconds)))
  }

  /// The distinct names in order, as in "node1, node2 and node3".
  func enumeration(_ names: [InputText]) -> NameList { NameList(Set(names).sorted()) }

  /// Names an instance, or says as much of it as is known.
  func instanceName(_ subject: Facts.Subject) -> RichText {
    if subject.ip != nil { return self.subject(subject.short) }
    guard subject.service != nil else { return words(WordingMilestone.someInstance) }
    return words(WordingImpact.oneOf(service: self.subject(subject.serviceOnly)))
  }

  /// The services, or else the addresses, that these calls went to.
  func targets(of calls: [Facts.FailedCalls]) -> RichText {
    let names = calls.compactMap { $0.service ?? $0.instance }
    return names.isEmpty ? words(WordingCalls.someService) : words(enumeration(names))
  }

  /// Ends a clause with its period, if the logs have times, and a full stop.
  func sentence(_ clause: RichText, during interval: Facts.Interval, isOver: Bool) -> RichText {
    asSentence(dated(clause, interval, isOver: isOver))
  }

  /// The clause with its period in parentheses, if the logs have times.
  func dated(_ clause: RichText, _ interval: Facts.Interval, isOver: Bool = true) -> RichText {
    guard let from = interval.from, clock.isKnown(from) else { return clause }
    return words(WordingSummary.during(time: period(interval, isOver: isOver), what: clause))
  }

  /// Joins a statement and its cause, with a word of doubt unless the cause is proved.
  func because(_ what: RichText, _ cause: RichText, _ verdict: Certainty) -> RichText {
    switch verdict {
    case .proved: words(WordingSummary.because(cause: cause, what: what))
    case .likely: words(WordingSummary.probablyBecause(cause: cause, what: what))
    default: words(WordingSummary.possiblyBecause(cause: cause, what: what))
    }
  }

  /// A range of times, or "since" and its start if it has no end yet.
  func period(_ interval: Facts.Interval, isOver: Bool) -> RichText {
    guard !isOver, let from = interval.from else { return clock.span(interval) }
    return words(WordingNote.opened(time: clock.second(from)))
  }

  /// All names of a usual cluster's nodes; of many, the first few and the number of remaining ones.
  func abbreviatedNodes(_ names: [InputText]) -> RichText {
    names.count > NodeProblemGroup.manyNodes ? firstFew(names) { words($0) } : list(names)
  }

  func duration(of listings: [ListedTime]) -> RichText {
    duration(of: listings.map(\.milliseconds))
  }

  /// One figure if the times differ no more than nodes usually do, or else the shortest and the longest.
  func duration(of milliseconds: [Int64]) -> RichText {
    let shortest = RoundedDuration(atLeastOneSecond: milliseconds.min() ?? 0)
    let longest = RoundedDuration(atLeastOneSecond: milliseconds.max() ?? 0)
    let spreadMs = longest.milliseconds - shortest.milliseconds
    guard spreadMs > Facts.Timeline.usualDelayMs else { return words(longest) }
    // Among minutes, two figures that differ by seconds are only harder to read.
    if longest.hasTwoUnits, spreadMs <= Fate.spreadMs {
      return words(WordingHarm.about(time: longest))
    }
    let from = longest.hasTwoUnits ? shortest.message : (shortest.milliseconds / 1_000).message
    return words(WordingHarm.between(longest: longest, shortest: from))
  }

  /// The first of these forms of a sentence that can be read at a glance, or else the last.
  func firstShort(_ forms: [RichText]) -> RichText {
    forms.first { Sentences.wordCount($0.plainText) <= Statement.maxWords }
      ?? forms[forms.count - 1]
  }

  func paragraph(_ statements: [Statement]) -> RichText {
    statements.map { asSentence($0.text) }.joined(separator: words.gap)
  }
}

extension SemanticColor {
  /// The tone of a severity; nil where it needs none.
  package init?(_ severity: Severity) {
    switch severity {
    case .critical: self = .critical
    case .warning: self = .warning
    case .notice: self = .notice
    case .info: return nil
    }
  }
}
