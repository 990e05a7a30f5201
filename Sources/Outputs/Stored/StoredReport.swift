import JSON
import Primitives

/// The facts of a report with the sentences that were stored beside them, since too few facts remain to word it again.
package struct StoredReport {
  package private(set) var facts = Facts()
  private var items: [(texts: ProblemTexts, command: InputText?)] = []

  /// Wraps the facts of a run that has just ended, which need no stored sentences.
  package init(_ facts: Facts) { self.facts = facts }

  init(_ document: JSONValue, evidence: [Facts.Evidence]) {
    var stepNumbers: [Message: Int] = [:]
    var items = items
    facts = Facts(stored: document) { item in
      // An unresolved issue has only a text.
      let texts = ProblemTexts(
        title: Self.text(item["title"] ?? item["text"]), advice: Self.steps(item["advice"]))
      items.append((texts, item["command"]?.string.map { InputText($0) }))
      for step in texts.advice where stepNumbers[step] == nil {
        stepNumbers[step] = stepNumbers.count
      }
      return StoredText(index: items.count - 1, steps: texts.advice.compactMap { stepNumbers[$0] })
    }
    facts.evidence = Facts.Citations(evidence)
    self.items = items
  }

  /// The title and the advice of a finding, or of a node problem or issue as one.
  func texts(of finding: Facts.Finding) -> ProblemTexts {
    finding.storedText.map { items[$0.index].texts } ?? finding.texts
  }

  func command(of task: Diagnosis.Task) -> InputText? {
    guard let stored = task.asFinding(among: []).storedText else { return task.command }
    return items[stored.index].command
  }

  private static func text(_ value: JSONValue?) -> Message {
    Bilingual { value?[$0.rawValue]?.string ?? "" }.message
  }

  private static func steps(_ value: JSONValue?) -> [Message] {
    func steps(in language: Language) -> [String] {
      value?.list(language.rawValue).compactMap(\.string) ?? []
    }
    let count = Language.allCases.map { steps(in: $0).count }.reduce(0, max)
    return (0..<count).map { index in
      Bilingual { steps(in: $0).dropFirst(index).first ?? "" }.message
    }
  }
}
