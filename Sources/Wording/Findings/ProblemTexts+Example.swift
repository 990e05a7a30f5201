extension ProblemTexts {
  private static let samples = [
    "subject": "X", "node": "node1", "executed": "node1", "from": "node1", "affected": "node2",
    "to": "node2", "peer": "node2", "member": "node3", "count": "N",
  ]

  /// The texts of a rule variant with sample values in the placeholders, for `rules show`.
  package init(exampleOf rule: Rule, _ variant: String) {
    func sample(_ name: String) -> Message? {
      if RulePlaceholder(rawValue: name) == .removal { return WordingRemoval.unknown.message }
      if RulePlaceholder(rawValue: name) == .ended { return 0.message }
      let isDuration = Measure(rawValue: name)?.isDuration == true
      return isDuration ? WordingNote.sampleDuration.message : Message(Self.samples[name] ?? "…")
    }
    let words = rule.descriptor.words(variant)
    self.init(
      title: Message(words.title, value: sample), text: Message(words.text, value: sample),
      advice: words.advice.map { Message($0, value: sample) })
  }
}
