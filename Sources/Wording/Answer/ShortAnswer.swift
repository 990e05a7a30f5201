/// A brief summary of a report: what to do, what to check, what happened, and whether it is over.
///
/// Each part is worded when it is first read, because the reports need only some of them.
package final class ShortAnswer {
  /// A heading of the answer with its entries.
  package struct AnswerSection {
    package var title: WordingAnswer
    package var entries: [Entry]

    package var hasTasks: Bool { title == .leftToDo || title == .toCheck }
  }

  /// One task or past event in the answer, with its time if known.
  package struct Entry {
    /// The lowest is dropped first when space is short.
    package enum Importance: Comparable {
      /// A successful operation.
      case ordinary
      /// Background that explains another entry.
      case context
      case fault
      /// A full or partial outage of a node.
      case outage
    }

    /// The start time in ms since the epoch, by which past events are sorted.
    package var at: Int64 = 0
    package var time: RichText?
    /// The problem or event (`harm`), the `step` that continues its line, and further lines.
    var statements: [Statement]
    /// True for a task whose advice is omitted before any past event if the answer is too long.
    package var isMinor = false
    package var weight = Importance.fault
    /// Breaks ties between entries of equal weight: the lowest rank is dropped first, then the last entry.
    package var rank: Int64 = 0
    /// Shell commands that fix the problem, one per instance.
    package var commands: [String] = []
    /// True if the entry reports a wrong listing, which `ShortAnswer.wrongListings` names when there is no room for it.
    package var isWrongListing = false
    /// True for a kill or crash that Kubernetes reports, whose first line is shown even if the entry has no room.
    package var isPodFault = false
    /// True for a request that got an error, which the note on omitted entries mentions.
    package var isFailedRequest = false
    /// True if the advice names a broken part of Nacos or its bug, and must stay whole.
    var keepsAdvice = false
    /// True if `statements` has only the first steps of the advice.
    package var omitsSteps = false
    /// Indices of the failed operations that the entry names, which need no entry of their own.
    var failedOperations: [Int] = []
    /// Ids of the log lines that support the entry.
    package var evidence: [String] = []
  }

  /// The answer's headline, which says whether the user has to act.
  package struct Verdict {
    package enum State: String {
      case toDo = "to-do"
      case toCheck = "to-check"
      /// Something happened, and no task is left.
      case over
      case well
      /// No problem was found, but the logs cannot show that there is none.
      case unknown
    }

    package var state: State
    /// One sentence, such as "2 things left to do".
    package var headline: RichText
    /// A sentence on what the logs could not show, with the gap before it; usually empty.
    package var limit = RichText()
    /// True if nothing happened, nothing is hidden, and the logs would have shown it.
    package var isAllClear = false

    package var text: RichText { headline + limit }

    /// True if there is neither a task nor a doubt.
    package var isClear: Bool { state == .well || state == .over }

    package var tone: SemanticColor {
      switch state {
      case .toDo: .critical
      case .toCheck, .unknown: .warning
      case .over, .well: .shown
      }
    }
  }

  /// The summary of the main incident, if its entries are not the better answer.
  package let lead: AnswerLead?
  /// In time order.
  package let incidentLines: [IncidentLine]

  private let wording: Wording
  private let builder: ShortAnswerBuilder
  private let hasOnlyFirstSteps: Bool
  private lazy var toDo = builder.entries(wording.tasks.filter(\.isCertain))
  private lazy var toCheck = builder.entries(wording.tasks.filter { !$0.isCertain })

  /// `parts` omits the events that the lead and the incident lines describe; without those, it has every task and event.
  ///
  /// With `hasOnlyFirstSteps`, each task has only its first steps, and as much of its explanation as fits.
  package init(
    _ wording: Wording, lead: AnswerLead? = nil, incidentLines: [IncidentLine] = [],
    hasOnlyFirstSteps: Bool = false
  ) {
    (self.wording, self.lead, self.incidentLines) = (wording, lead, incidentLines)
    self.hasOnlyFirstSteps = hasOnlyFirstSteps
    builder = ShortAnswerBuilder(wording, lead: lead, incidentLines: incidentLines)
  }

  package private(set) lazy var verdict: Verdict = builder.verdict(
    toDo: toDo.count, toCheck: toCheck.count)

  /// The second sentence of the first line: whether there was an incident, and whether it is over.
  package private(set) lazy var incidents =
    builder.incidentCount(after: verdict).map { wording.words($0) } ?? RichText()

  /// A summary of the analysed logs: nodes, version and time range.
  package private(set) lazy var header = AnswerHeader(wording).text

  /// Caveats about the input, such as missing logs and active filters.
  package private(set) lazy var scope: [RichText] =
    VerdictNotes(wording).sentences(on: wording.verdict.gaps.filter(\.isSearch))
    + ScopeNotes(wording).sentences(
      countsHiddenTasks: !wording.tasks.isEmpty || wording.facts.otherFilters.isEmpty)
    + builder.unfinishedStarts() + builder.applicationNotes()

  /// The life of the instance or consumer that the user has asked about.
  package private(set) lazy var subjectLines =
    InstanceLives(wording).lines + builder.leadingConsumerLines()

  /// Whether the instance that the user has asked about can be stopped, and which applications to check.
  package private(set) lazy var decisionLines = PlanWording(wording).decisionLines

  /// A line on the changes that were late; nil if there were none.
  package private(set) lazy var lateSync = QuestionFlags(wording).lateSync
  /// A line on heartbeats after an offline; nil if there were none.
  package private(set) lazy var heartbeats = QuestionFlags(wording).heartbeats
  package var flags: [RichText] { [lateSync, heartbeats].compactMap(\.self) }

  /// The findings of the rules of `--only`, which replace the past events.
  package private(set) lazy var askedFindings = AnswerSection(
    title: .findings, entries: builder.askedFindings())

  /// What the lines show, if the input is a short excerpt.
  package private(set) lazy var excerpt = AnswerSection(
    title: .linesShow, entries: builder.excerptEntries())

  /// The non-empty parts of the answer, the most important first.
  package lazy var parts = [
    AnswerSection(title: .leftToDo, entries: shortened(toDo)),
    AnswerSection(title: .toCheck, entries: shortened(toCheck)),
    AnswerSection(title: .risks, entries: builder.risks()),
    AnswerSection(
      title: .happened, entries: askedFindings.entries.isEmpty ? builder.happened() : []),
  ].filter { !$0.entries.isEmpty }

  /// The wrong listings of the main incident, for outputs that omit an entry about one.
  package private(set) lazy var wrongListings = builder.wrongListings()

  /// The closing sentence, which says whether the problems have ended.
  package lazy var closing = builder.closing(isEndKnown: !incidents.isEmpty) ?? RichText()

  /// Notes on input that the verdict does not cover, shown as the last lines.
  package private(set) lazy var caveats =
    builder.unshown() + ScopeNotes(wording).skippedErrors()

  private func shortened(_ tasks: [Entry]) -> [Entry] {
    hasOnlyFirstSteps ? tasks.map { $0.withFirstSteps(wording.words) } : tasks
  }
}

extension ShortAnswer.Entry {
  /// The first line without its step; nil if the summary has described the problem.
  package var gist: RichText? { texts(.harm).first }
  package var advice: RichText { texts(.step).first ?? RichText() }

  package func texts(_ role: Statement.Role) -> [RichText] {
    statements.filter { $0.role == role }.map(\.text)
  }

  package func lines(_ words: Localizer) -> [RichText] {
    [statements.filter { $0.role <= .step }.map(\.text).joined(separator: words.gap)]
      + statements.filter { $0.role > .step && $0.role != .proof }.map(\.text)
  }

  package func paragraph(_ words: Localizer) -> RichText {
    lines(words).joined(separator: words.gap)
  }

  /// The entry with its time and the lines that prove it.
  func listItem(_ wording: Wording, label: RichText? = nil) -> RichText {
    let opening = [label, time].compactMap(\.self).joined(separator: wording.words.comma)
    let colon = label == nil ? RichText() : wording.words.closingColon
    let head = opening.isEmpty ? opening : .strong(opening + colon)
    return [head, paragraph(wording.words), wording.links(evidence, limit: 2)].joined(
      separator: " ")
  }
}
