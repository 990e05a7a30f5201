import Primitives

/// Words a message about an incident in five lines of 80 columns: the cause, the harm and the next step.
///
///     17:25:29.102  CRITICAL cause   The clients cannot reach any node (began at
///       17:24:43) [clients-cut, likely]
///       24 services empty, 72 instances dropped.
///       Next step: test port 9848 from the host of a client (nc -vz).
struct IncidentMessageText: WordingClient {
  private static let maxLines = 5
  private static let width = 80
  /// A longer headline would leave no room for both harm and step.
  private static let maxHeadlineLines = 3

  private let change: IncidentChange
  private let message: FollowMessage
  let wording: Wording

  private(set) var headline = RichText()
  /// The harm and the step, each as short as it has to be.
  private(set) var details: [RichText] = []
  /// The bug and the place of the first log line, as far as lines are left for them.
  private(set) var extras: [RichText] = []

  init(_ change: IncidentChange, in message: FollowMessage, _ wording: Wording) {
    self.change = change
    self.message = message
    self.wording = wording
    headline = fitting(Self.maxHeadlineLines, title, isHeadline: true, completedBy: headline(of:))
    var room = Self.maxLines - lineCount(headline, isHeadline: true)
    let harms = harmForms
    details = fittingDetails(harms, in: room)
    if let named = detailsNamingBug(harms, in: room) { details = named }
    room -= details.reduce(0) { $0 + lineCount($1) }
    for extra in [namesBug(details) ? nil : bug, place].compactMap(\.self)
    where lineCount(extra) <= room {
      extras.append(extra)
      room -= lineCount(extra)
    }
  }

  // MARK: room

  /// The rows on a terminal, which also wraps a word that is longer than a line.
  private func lineCount(_ text: RichText, isHeadline: Bool = false) -> Int {
    guard !text.isEmpty else { return 0 }
    let indent = FollowMessageText.indent
    let prefix = TextColumns.padded("", isHeadline ? FollowMessageText.timeWidth : indent)
    var options = wording.options
    options.colors = false
    return TextWriter(options, wrappingAt: Self.width).wrapped(text, prefix: prefix, indent: indent)
      .reduce(0) { $0 + (TextColumns.width($1) + Self.width - 1) / Self.width }
  }

  /// The text, cut until what `complete` makes of it has at most so many lines.
  private func fitting(
    _ maxLines: Int, _ text: RichText, isHeadline: Bool = false,
    completedBy complete: (RichText) -> RichText = { $0 }
  ) -> RichText {
    let lengths = stride(from: maxLines * Self.width, through: Self.width / 8, by: -4)
    let forms = lengths.lazy.map { text.clipped(to: $0) }
    return complete(
      forms.first { lineCount(complete($0), isHeadline: isHeadline) <= maxLines }
        ?? text.clipped(to: Self.width / 8))
  }

  /// The fullest harm that leaves room for the first sentence of the step, and as much of the step as then fits.
  private func fittingDetails(_ harms: [RichText], in room: Int) -> [RichText] {
    var steps = Sentences.split(formatted: step)
    func fullestHarm() -> RichText? {
      let needed = steps.first.map { lineCount($0) } ?? 0
      return harms.first { lineCount($0) + needed <= room }
    }
    if !harms.isEmpty, fullestHarm() == nil { steps = steps.prefix(1).map(withoutAside) }
    var harm = fullestHarm() ?? RichText()
    if harm.isEmpty, let shortest = harms.last { harm = fitting(1, shortest) }
    let rest = room - lineCount(harm)
    let forms = steps.indices.reversed().map { steps[...$0].joined(separator: words.gap) }
    let step = forms.first { lineCount($0) <= rest } ?? steps.first.map { fitting(rest, $0) }
    return [harm, step ?? RichText()].filter { !$0.isEmpty }
  }

  /// The details with the bug after the harm; nil if it is named anyway, or does not fit there either.
  private func detailsNamingBug(_ harms: [RichText], in room: Int) -> [RichText]? {
    let rest = details.reduce(room) { $0 - lineCount($1) }
    guard let name = bugName, !namesBug(details), bug.map({ lineCount($0) > rest }) ?? true
    else { return nil }
    let forms = harms.isEmpty ? [name] : harms.map { [$0, name].joined(separator: words.gap) }
    let named = fittingDetails(forms, in: room)
    return namesBug(named) ? named : nil
  }

  private func namesBug(_ texts: [RichText]) -> Bool {
    guard let name = bugName?.plainText else { return false }
    return texts.contains { Sentences.split($0.plainText).contains(name) }
  }

  /// The sentence without the parentheses at its end or the clause after a semicolon, which is better than a cut.
  private func withoutAside(_ sentence: RichText) -> RichText {
    let text = Sentences.withoutStop(sentence.plainText)
    let marks = text.last.map(")）".contains) == true ? "(（" : ";；"
    guard let start = text.lastIndex(where: marks.contains) else { return sentence }
    let kept = text[..<start].dropLast(text[..<start].last == " " ? 1 : 0)
    return wording.asSentence(RichText(String(kept)))
  }

  // MARK: cause

  private func headline(of title: RichText) -> RichText {
    let severity = TextColumns.padded(words.text(change.severity).uppercased(), 9)
    let isOver = change.kind == .new && change.healedAt != nil
    let word = isOver ? words.text(WordingFollow.over) : label
    var text = [healing, title].joined(separator: words.colon)
    if change.kind != .healed {
      text = [title + began, healing].joined(separator: words.semicolon)
    }
    // A title that begins with "healed at" needs no label.
    let isTimed = change.kind == .healed && !healing.isEmpty
    let parts: [RichText] = [
      .toned(RichText(own: severity), SemanticColor(change.severity)),
      RichText(own: isTimed ? "" : TextColumns.padded(word + " ", 8)), text,
      .toned(" [\(change.lead.rule)\(words.comma)\(words(change.lead.verdict))]", .faint),
    ]
    return parts.joined(separator: "")
  }

  /// The headline for a chat, whose own label and time say the rest.
  var chatTitle: RichText {
    if change.kind == .healed {
      guard let end = change.healedAt else { return title }
      let duration = RoundedDuration(atLeastOneSecond: end - change.began)
      return title + words(WordingFollow.lasted(duration: duration))
    }
    let text = [title + began, healing].joined(separator: words.semicolon)
    guard change.kind == .cause || change.kind == .remains else { return text }
    return RichText(own: label) + words.colon + text
  }

  private var label: String {
    switch change.kind {
    case .cause: words.text(WordingFollow.cause)
    case .remains: words.text(WordingFollow.remains)
    case .new, .worse, .healed, .takenBack: words.text(change.kind.basic)
    }
  }

  /// The incident, which describes the change only while this finding leads it.
  private var ledIncident: Incident? {
    change.incident.flatMap { $0.lead.id == change.lead.id ? $0.base : nil }
  }

  private var title: RichText {
    func withoutStop(_ title: Message) -> RichText {
      RichText(Sentences.withoutStop(words.text(title)))
    }
    if let cause = ledIncident?.causeTitle { return withoutStop(cause) }
    return withoutStop(change.lead.title)
      + wording.similarSuffix(change.similarCount + similarCount)
  }

  /// The number of other findings of the incident that the title stands for.
  private var similarCount: Int {
    let lead = change.lead
    guard let incident = change.incident?.base, change.kind != .remains, !lead.isAboutCalls
    else { return 0 }
    // The line on the harm counts the instances.
    if lead.subject.ip != nil, incident.countForTitle != nil { return 0 }
    let count = incident.findings.count { finding in
      incident.kind == .loggedError || finding.isSameKind(as: lead)
        || finding.isEmptyService && lead.isEmptyService
    }
    return max(0, count - 1)
  }

  private var began: RichText { message.earlier(change.began, wording) { .began(time: $0) } }

  private var healing: RichText {
    guard let end = change.healedAt, clock.isKnown(end) else { return RichText() }
    let duration = RoundedDuration(atLeastOneSecond: end - change.began)
    return words(WordingFollow.healed(duration: duration, time: clock.second(end)))
  }

  // MARK: harm and step

  /// What the title leaves unsaid about the harm, from the fullest form to the shortest.
  private var harmForms: [RichText] {
    // The title has the number of failed calls, and the text says where the time went.
    if change.lead.isAboutCalls {
      let sentences = Sentences.split(formatted: wording.localized(change.lead.text))
      return sentences.indices.reversed().map { sentences[...$0].joined(separator: words.gap) }
    }
    guard let incident = change.incident?.base, change.kind != .remains, change.kind != .takenBack
    else { return [] }
    let isInTitle =
      incident.countForTitle == nil && incident.drops.count == 0 && incident.mainCalls == nil
    return isInTitle ? [] : BriefHarm(incident, wording).forms
  }

  private var step: RichText {
    if let incident = change.incident?.base, change.healedAt != nil,
      let doubt = VerdictNotes(wording).sentence(onEndOf: [incident])
    {
      return doubt
    }
    let builder = ledIncident.map { IncidentSummaryBuilder(incident: $0, wording: wording) }
    guard change.hasAdvice || change.kind == .new && ledIncident?.kind == .nodeProblem else {
      return builder?.safeToDeploy ?? RichText()
    }
    if let builder, builder.incident.mainProblem == nil, change.lead.subject.ip != nil,
      let own = builder.incident.unresolvedIssues.first(where: {
        $0.subject.instanceOnly == change.lead.subject.instanceOnly
      }),
      builder.incident.unresolvedIssues.count > 1, let step = builder.step(for: own)
    {
      return words(WordingSummary.next(step: step))
    }
    if let builder, isAboutTitle(builder.incident) {
      // A message has room for one step, and while lists are wrong the stopgap matters more.
      let corrects = PlanWording(wording).step(for: builder.incident)?.isHelpless == false
      let hasStopgap = corrects && !builder.incident.harm.isOver
      let steps = [hasStopgap ? builder.stopgap : nil, builder.nextStep(), builder.safeToDeploy]
        .compactMap(\.self)
      if steps.contains(where: { !$0.isEmpty }) { return steps.joined(separator: words.gap) }
    }
    // The rest of the advice for an issue is about its command, which a message does not have.
    if case .issue(let issue) = change.lead.origin, let incident = change.incident?.base {
      let step = IncidentSummaryBuilder(incident: incident, wording: wording).step(for: issue)
      return step.map { words(WordingSummary.next(step: $0)) } ?? RichText()
    }
    guard let advice = change.lead.advice.first, let first = words.clauses(of: advice).first
    else { return RichText() }
    let rest = Sentences.split(formatted: wording.localized(advice)).dropFirst()
    return ([words(WordingSummary.next(step: first))] + rest).joined(separator: words.gap)
  }

  /// Whether the next step of the incident is about what the title names, and not about another of its findings.
  private func isAboutTitle(_ incident: Incident) -> Bool {
    switch incident.kind {
    case .nodeProblem, .hostLeft: true
    case .operation: change.lead.subject.isNamed
    case .failedCalls, .emptyService, .loggedError, .other: false
    }
  }

  /// The bug behind what a node problem has broken; the advice of a finding names its own.
  private var bug: RichText? {
    guard change.hasAdvice, ledIncident?.kind == .nodeProblem else { return nil }
    return ledIncident?.malfunction?.bug.map { wording.localizedSentence($0.sentence) }
  }

  /// The sentence that names the bug behind the incident and its fix, without the caveats.
  private var bugName: RichText? {
    guard change.hasAdvice, let known = change.lead.bug ?? ledIncident?.malfunction?.bug
    else { return nil }
    return Sentences.split(formatted: wording.localizedSentence(known.sentence)).first
  }

  private var place: RichText? {
    guard change.kind != .healed || change.hasAdvice,
      let line = change.lead.evidence.first.flatMap({ message.source.cited[$0] })
    else { return nil }
    return words.location("\(Escaping.fileName(words.text(line.location)))", of: line)
  }
}
