import Primitives

/// Chooses what the short answer says.
package struct ShortAnswerBuilder: WordingClient {
  package typealias Entry = ShortAnswer.Entry

  static let maxNames = Wording.maxNames

  package let wording: Wording
  let lead: AnswerLead?
  let incidentLines: [IncidentLine]
  /// What the lead and the incident lines have said already.
  let selection: StatementSelection
  private let remaining: Deferred<[Facts.Finding]>
  private let longestLags: Deferred<[Int]>

  /// Findings of at least `notice` severity that no node problem or unresolved issue already covers.
  var standaloneFindings: [Facts.Finding] { wording.standaloneFindings }
  /// Those of them that the summary does not describe.
  var remainingFindings: [Facts.Finding] { remaining.value }
  /// Indices of the operations after which a node kept listing the instance, the longest lag first.
  var lags: [Int] { longestLags.value }
  var isHistory: Bool { facts.input.isHistory }
  var isApplicationHistory: Bool { facts.input == .history(.applications) }

  package init(_ wording: Wording, lead: AnswerLead? = nil, incidentLines: [IncidentLine] = []) {
    self.wording = wording
    self.lead = lead
    self.incidentLines = incidentLines
    var selection = lead?.selection ?? StatementSelection()
    for line in incidentLines {
      selection.insert(line.coveredIDs.map { .item($0) })
      if line.hasStep { selection.insert(line.coveredIDs.map { .step(for: $0) }) }
    }
    self.selection = selection
    remaining = Deferred { [selection] in
      selection.remaining(wording.standaloneFindings).borrowed.filter { !$0.matches(.wrongListing) }
    }
    let operations = wording.facts.operations
    longestLags = Deferred {
      operations.borrowed.indices { $0.isOverdue }
        .sorted(on: { operations[$0].overdue.longestMs }, by: >)
    }
  }

  /// A problem and its first advice; only the advice if the summary describes the problem with this id.
  func task(
    _ problem: @autoclosure @escaping () -> RichText, of id: String? = nil, advice: [Message]
  ) -> [Statement] {
    let topic = advice.isEmpty ? nil : id.map(Statement.Topic.problem)
    return selection.selecting(
      [Statement(.harm, topic: topic, deferring: problem)] + first(.step, of: advice))
  }

  func first(_ role: Statement.Role, of advice: [Message]) -> [Statement] {
    advice.prefix(1).map { Statement(role, sentence($0)) }
  }

  /// The explanation of a logged error if the input is a short excerpt; empty for longer logs.
  func why(_ finding: Facts.Finding) -> [Statement] {
    guard !isHistory, finding.isLoggedError else { return [] }
    var statement = Statement(.explanation, wording.localized(finding.text))
    // If the exception and the cause do not both fit, the shorter one stays.
    let sentences = Sentences.split(statement.text.plainText)
    let cause = finding.usualCause.map { Sentences.split(wording.localized($0).plainText) } ?? []
    if let range = sentences.firstRange(of: cause), cause.joined().count < sentences[0].count {
      statement.keySentences = range
    }
    return [statement]
  }

  /// The title of the first finding with the subjects of the similar ones, and a further sentence.
  func title(of alike: [Facts.Finding], then more: RichText? = nil) -> RichText {
    paragraph(wording.asSentence(SimilarFindingsWording(wording).title(ofSimilar: alike)), more)
  }

  func sentence(_ message: Message) -> RichText { wording.localizedSentence(message) }

  /// Joins the sentences that there are.
  func paragraph(_ sentences: RichText?...) -> RichText {
    sentences.compactMap(\.self).joined(separator: words.gap)
  }

  /// What the lines of an excerpt show; a filter asks for less than all of them.
  func excerptEntries() -> [Entry] {
    let hasDiagnosis = !hasNoFault
    guard !facts.excerpt.isEmpty, facts.filters.isEmpty || !hasDiagnosis else { return [] }
    let timeline = ExcerptTimeline(facts, hasDiagnosis: hasDiagnosis)
    return ExcerptWording(wording: wording, timeline: timeline).entries
  }

  /// The formatted time, or nil if it is unknown.
  package func time(_ at: Int64?) -> RichText? { clock.secondIfKnown(at) }

  /// The formatted range, or nil if its start is unknown.
  func span(_ range: Facts.Interval) -> RichText? {
    time(range.from).map { _ in clock.span(range) }
  }

  /// The entry for something that happened at a moment or, with a `label`, began then.
  func event(
    _ text: @autoclosure @escaping () -> RichText, at: Int64?, label: RichText? = nil,
    weight: Entry.Importance = .fault,
    evidence: [String] = []
  ) -> Entry {
    Entry(
      at: at ?? 0, time: label ?? time(at), statements: [Statement(.harm, deferring: text)],
      weight: weight,
      evidence: evidence)
  }

  func since(_ at: Int64?) -> RichText? {
    if let time = time(at) { return words(WordingNote.opened(time: time)) }
    // Without a label, this entry would look like part of the timed entry above it.
    guard at != nil, clock.isKnown(facts.span.from ?? .max) else { return nil }
    return words(WordingAnswer.noTime)
  }

  /// True if the interval ended within a day of the end of the logs; older problems need no advice.
  func isRecent(_ interval: Facts.Interval) -> Bool {
    guard let to = interval.to, let end = facts.span.to else { return true }
    return end - to < CivilCalendar.day
  }
}

extension NodeTimeFormatter {
  func secondIfKnown(_ at: Int64?) -> RichText? { at.flatMap { isKnown($0) ? second($0) : nil } }
}

extension [Facts.Finding] {
  /// The interval that covers all the findings.
  var wholeInterval: Facts.Interval { Facts.Interval(around: map(\.interval)) }

  var hasErrorLeftToDo: Bool { contains { $0.isLoggedError && $0.isLeftToDo } }
}

extension Facts.NodeProblem {
  /// True for a stop that Kubernetes does not explain; the operator of a single server already knows about it.
  var isPlainDowntime: Bool { kind == .down && pod == nil }
}

extension Facts.WrongListing {
  /// True if the request failed or was undone, so that no node is at fault.
  var isDueToRequest: Bool { mechanism == .cameBack || mechanism == .requestFailed }
}
