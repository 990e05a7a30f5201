import Primitives

/// The messages about a node problem, an unresolved issue or a finding.
package struct ProblemTexts {
  package var title = Message()
  package var text = Message()
  package var advice: [Message] = []
  /// The title in the present tense, for a problem that continues.
  package var ongoingTitle: Message?
}

extension ProblemTexts {
  /// Fills the texts of a rule variant.
  init(_ rule: Rule, _ variant: String, value: (String) -> Message?) {
    let words = rule.descriptor.words(variant)
    (title, text) = (Message(words.title, value: value), Message(words.text, value: value))
    advice = words.advice.map { Message($0, value: value) }
  }
}
