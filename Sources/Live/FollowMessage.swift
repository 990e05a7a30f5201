package import Primitives

/// One message of `follow` for people, which is worded only when an output asks for it.
package struct FollowMessage {
  enum Content {
    /// `id` is the same for all messages about one incident.
    case incident(IncidentChange, id: String)
    case operation(OperationProgress)
    case foldedOperations(OperationFeed.Folded)
    case routine(RoutineNotices.Counts)
    /// The severity is the highest of the incidents that have ended.
    case allClear(Severity)
    case summary(Totals)
  }

  struct Totals {
    /// The entries of at least `warning` severity; the others are notices.
    var incidents: Int
    var notices: Int
    var operations: Int
    /// Whether the logs of all nodes were read.
    var isComplete: Bool
    /// Whether the logs fell silent before an all-clear.
    var endsInSilence: Bool
  }

  /// The report that messages are about, with the lookups that they share.
  final class Source {
    let facts: Facts
    /// The lines that the messages cite; they are read in one call, because compressed files cannot seek.
    var citedIDs: [String] = []
    private(set) lazy var cited = Dictionary(
      firstOf: facts.evidence.read(citedIDs).map { ($0.id, $0) })
    private lazy var skippedWithErrors = facts.skippedWithErrors
    private lazy var timelines = Dictionary(grouping: facts.timelines, by: \.subject.service)
    /// The sections without an incident, which every message needs.
    private var common: Wording?

    init(_ facts: Facts) { self.facts = facts }

    /// Sections with at most one incident, so that the cost of a message does not grow with the report.
    func sections(_ options: RenderOptions, of incident: Incident? = nil) -> Wording {
      if let incident { return Wording(part(of: incident), options) }
      let sections = common?.with(options) ?? Wording(part(of: nil), options)
      common = sections
      return sections
    }

    private func part(of incident: Incident?) -> Facts {
      var part = Facts()
      (part.nodes, part.span, part.shutdown) = (facts.nodes, facts.span, facts.shutdown)
      (part.skipped, part.registry) = (skippedWithErrors, facts.registry)
      part.wrongListings =
        incident?.wrongListings ?? facts.wrongListings.filter { !$0.operations.isEmpty }
      if let incident {
        (part.applications, part.filters) = (facts.applications, facts.filters)
        (part.nodeProblems, part.findings) = (incident.nodeProblems, incident.findings)
        (part.operations, part.unresolvedIssues) = (incident.operations, incident.unresolvedIssues)
        part.timelines = incident.subjects.map(\.service).distinct.flatMap { timelines[$0] ?? [] }
      }
      return part
    }
  }

  /// A message as a chat gets it.
  package struct Alert {
    /// The incident as one finding, whose id is the same in all messages about it.
    package var finding: Facts.Finding
    /// Replaces the title of the finding; it is redacted, like the summary.
    package var title: Bilingual
    package var change: FindingChange
    package var summary: AlertSummary?
    /// The time of the message in the nodes' zone.
    package var time: String

    /// The rule of the finding that stands for an all-clear.
    package static let allClearRule = "all-clear"
  }

  let content: Content
  /// The log time at the start of the line.
  var at: Int64
  let source: Source

  init(_ content: Content, at: Int64, _ source: Source) {
    self.content = content
    self.at = at
    self.source = source
  }

  init(_ line: OperationFeed.Line, _ source: Source) {
    switch line {
    case .single(let progress, let at): self.init(.operation(progress), at: at, source)
    case .folded(let all): self.init(.foldedOperations(all), at: all.interval.to ?? 0, source)
    }
  }

  /// The date of the time at the start of the line.
  package var day: String? { TimeFormatter.day(at, of: source.facts) }

  /// The message for a terminal or a file: a line that begins with the time, and indented details.
  package func text(_ options: RenderOptions) -> String {
    FollowMessageText(self, options).lines.map { $0 + "\n" }.joined()
  }

  /// The message for a chat; nil for operations, counts and the summary, which are only printed.
  package func alert(_ options: RenderOptions) -> Alert? {
    func both(_ word: (FollowMessageText) -> RichText) -> Bilingual {
      Bilingual { language in
        var options = options
        options.language = language
        return word(FollowMessageText(self, options)).plainText
      }
    }
    let time = TimeFormatter.second(at, of: source.facts)
    switch content {
    case .operation, .foldedOperations, .routine, .summary: return nil
    case .allClear(let severity):
      let finding = Facts.Finding(
        id: Alert.allClearRule, rule: Alert.allClearRule, severity: severity,
        interval: Facts.Interval(from: at), healed: true)
      let title = Redactor(options).both(WordingFollow.allClear.message)
      return Alert(finding: finding, title: title, change: .healed, time: time)
    case .incident(let change, let id):
      var finding = change.asFinding(id: id)
      let title = both { $0.chatTitle(of: change) }
      let text = both { $0.summary(of: change) }
      let summary = text.isEmpty ? nil : AlertSummary(incidentID: id, text: text)
      if summary != nil || !change.hasAdvice { finding.advice = [] }
      return Alert(
        finding: finding, title: title, change: change.kind.basic, summary: summary, time: time)
    }
  }
}

extension IncidentChange.Kind {
  /// The nearest change that alert queues can store.
  var basic: FindingChange {
    switch self {
    case .new: .new
    case .worse, .cause, .remains: .worsened
    case .healed: .healed
    case .takenBack: .takenBack
    }
  }
}

extension IncidentChange {
  /// An early warning has no advice, because its cause is not known yet.
  var hasAdvice: Bool { kind.basic.hasAdvice(for: lead) && incident?.isEarlyWarning != true }
}

extension FollowMoment {
  /// The moment of a report; `reached` is the log time up to which everything was analysed.
  package init(
    of facts: Facts, reached: Int64? = nil, isLast: Bool = false, disconnected: [InputText] = [],
    retentionMs: Int64 = CivilCalendar.day
  ) {
    self.init(
      span: facts.span, reached: reached, isLast: isLast, disconnected: disconnected,
      retentionMs: retentionMs)
  }
}
