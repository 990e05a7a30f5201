import Detectors
import Outputs
import Primitives

/// The rules as `rules list` and `rules show` print them, those about instances first.
enum RuleCatalogEntries {
  static let all: [CatalogEntry] = Rule.allCases
    .sorted {
      ($0.descriptor.topic.rawValue, $0.rawValue) < ($1.descriptor.topic.rawValue, $1.rawValue)
    }
    .map { rule in
      CatalogEntry(
        id: rule.rawValue, aliases: causes(rule), group: severities(rule),
        says: rule.descriptor.texts.summary,
        text: { text(rule, $0) })
    }

  /// The causes that reports name in place of the rule.
  private static func causes(_ rule: Rule) -> [String] {
    switch rule {
    case .syncDelay, .syncMissing: [CandidateCause.Name.sync.rawValue]
    case .failedCalls: FailedCalls.Cause.allCases.map(\.rawValue)
    default: []
    }
  }

  private static func severities(_ rule: Rule) -> Bilingual {
    let names = rule.descriptor.severities.map(\.rawValue)
    let words = names.compactMap(Severity.init).map { Redactor.verbatim.both($0.message).zh }
    return Bilingual(names.joined(separator: ", "), words.joined(separator: "、"))
  }

  private static func text(_ rule: Rule, _ language: Language) -> String {
    let descriptor = rule.descriptor
    var text =
      rule.rawValue + language.pick(RuleListingWords.severities(names: severities(rule))) + "\n\n"

    func append(_ words: Bilingual, after mark: String = "    ") {
      text += CatalogEntry.paragraph(language.pick(words), after: mark)
    }
    func appendMessage(_ message: some MessageArgument, _ mark: String = "    ") {
      append(Redactor.verbatim.both(message.message), after: mark)
    }
    func appendHeading(_ words: Bilingual) {
      text += "\n"
      append(words, after: "  ")
    }

    let words = ProblemTexts(exampleOf: rule, descriptor.variants[0])
    appendMessage(descriptor.texts.summary, "  ")
    appendHeading(RuleListingWords.example)
    appendMessage(words.title)
    text += "\n"
    appendMessage(words.text)
    for advice in words.advice {
      text += "\n"
      appendMessage(advice, "  → ")
    }
    let titles = descriptor.variants.map { ProblemTexts(exampleOf: rule, $0).title }
    let others = titles.indices.dropFirst().filter { !titles[..<$0].contains(titles[$0]) }
    if !others.isEmpty {
      appendHeading(RuleListingWords.otherTitles)
      for index in others { appendMessage(titles[index]) }
    }
    appendHeading(RuleListingWords.falsePositives)
    for wrong in descriptor.texts.falsePositives { appendMessage(wrong) }
    if !descriptor.logs.isEmpty {
      let names = descriptor.logs.map(\.name).sorted().joined(separator: ", ")
      appendHeading(RuleListingWords.silentLogs(names: names))
    }
    if !descriptor.limits.isEmpty {
      let option = "--limit \(rule.rawValue).KEY=VALUE"
      appendHeading(RuleListingWords.limits(option: option))
      for limit in descriptor.limits {
        let says = descriptor.words(of: limit)
        append(RuleListingWords.limit(key: limit.key, says: says, standard: limit.defaultValue))
      }
    }
    if !descriptor.texts.references.isEmpty {
      text += "\n  \(descriptor.texts.references.joined(separator: "\n  "))\n"
    }
    return text
  }
}
