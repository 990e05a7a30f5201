import Primitives

/// The messages about a node problem, an unresolved issue or a finding.
package struct ProblemTexts {
  package var title = Message()
  package var text = Message()
  package var advice: [Message] = []
  /// The title in the present tense, for a problem that continues.
  package var ongoingTitle: Message?
  /// Replaces the advice for a problem that is over.
  package var followUp: Message?

  package init(
    title: Message = Message(), text: Message = Message(), advice: [Message] = [],
    ongoingTitle: Message? = nil, followUp: Message? = nil
  ) {
    self.title = title
    self.text = text
    self.advice = advice
    self.ongoingTitle = ongoingTitle
    self.followUp = followUp
  }

  /// The title for messages that show no text; for failed calls it also says where the time went.
  package func headline(of finding: Facts.Finding) -> Message {
    guard finding.calls != nil, !text.isEmpty else { return title }
    return [WordingCalls.withStop(what: title).message, text].paragraph
  }

  /// The texts as they read for these servers.
  func worded(isStandalone: Bool) -> Self {
    Self(
      title: title.worded(isStandalone: isStandalone),
      text: text.worded(isStandalone: isStandalone),
      advice: advice.map { $0.worded(isStandalone: isStandalone) })
  }
}
