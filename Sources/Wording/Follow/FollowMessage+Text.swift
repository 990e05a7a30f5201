package import Primitives

extension FollowMessage {
  /// A message as a chat gets it.
  package struct Alert {
    /// The incident as one finding, whose id is the same in all messages about it.
    package var finding: Facts.Finding
    /// Replaces the title of the finding; it is redacted, like the summary.
    package var title: Bilingual
    package var change: FindingChange
    /// The harm and the next step.
    package var summary: AlertSummary?
    /// The time of the message in the nodes' zone.
    package var time: String
    /// Whether it gives the cause of symptoms that were announced before.
    package var namesCause = false

    /// The rule of the finding that stands for an all-clear.
    package static let allClearRule = "all-clear"
  }

  /// The date of the time at the start of the line.
  package var day: String? { TimeFormatter.day(at, of: source.diagnosis.facts) }

  /// The message for a terminal or a file: a line that begins with the time, and indented details.
  package func text(_ options: RenderOptions) -> String {
    FollowMessageText(self, options).lines.map { $0 + "\n" }.joined()
  }

  /// The message for a chat; nil for operations, counts and the summary, which are only printed.
  package func alert(_ options: RenderOptions) -> Alert? {
    let time = TimeFormatter.second(at, of: source.diagnosis.facts)
    switch content {
    case .operation, .foldedOperations, .lateChange, .foldedLateChanges, .routine, .summary:
      return nil
    case .allClear(let severity):
      let finding = Facts.Finding.marker(
        id: Alert.allClearRule, rule: Alert.allClearRule, severity: severity,
        interval: Facts.Interval(from: at), healed: true)
      let title = Redactor(options).both(WordingFollow.allClear.message)
      let limits = Bilingual { language in
        var options = options
        options.language = language
        let text = FollowMessageText(self, options)
        return text.limits(of: .present).map(\.plainText).joined(separator: " ")
      }
      let summary = limits.isEmpty ? nil : AlertSummary(incidentID: finding.id, text: limits)
      return Alert(finding: finding, title: title, change: .healed, summary: summary, time: time)
    case .incident(let change, let id):
      func both(_ part: (IncidentMessageText, Localizer) -> RichText) -> Bilingual {
        Bilingual { language in
          var options = options
          options.language = language
          let wording = Wording(source.outline, options)
          return part(IncidentMessageText(change, in: self, wording), wording.words).plainText
        }
      }
      let details = both { text, words in text.details.joined(separator: words.gap) }
      return Alert(
        finding: change.lead.representing(incident: id, severity: change.severity),
        title: both { text, _ in text.chatTitle }, change: change.kind.basic,
        summary: details.isEmpty ? nil : AlertSummary(incidentID: id, text: details), time: time,
        namesCause: change.kind == .cause)
    }
  }
}
