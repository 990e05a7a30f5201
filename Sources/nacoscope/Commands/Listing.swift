import Analysis
import Arguments
import Reports

/// `nacoscope patterns|rules list|show`: prints a table of all entries, or one entry in full.
struct Listing {
  /// The noun for an entry in messages: "pattern" or "rule".
  var kind: Bilingual
  var cards: [Card]

  /// Prints one line per entry for `list`, or the full text of the named entry for `show`.
  /// - Throws: `UsageError` with the closest id if there is no such entry.
  func run(_ parsed: Parsed, _ surroundings: Surroundings) throws(UsageError) -> ExitStatus {
    let language = surroundings.language
    guard parsed.command.words.last == "show" else {
      let lines = Columns.table(
        cards.map { [$0.id, language.pick($0.group), language.pick($0.says)] })
      for line in lines where !surroundings.say(line + "\n") { break }
      return .finished
    }
    let id = parsed.operands.first ?? ""
    guard let card = cards.first(where: { $0.id == id || $0.aliases.contains(id) }) else {
      throw UsageError(
        CardWords.unknown(kind: kind, id: id), nearest: Nearest.name(to: id, in: cards.map(\.id)))
    }
    surroundings.say(card.text(language))
    return .finished
  }
}

/// `nacoscope patterns list|show|check`.
enum PatternsCommand {
  static func run(
    _ parsed: Parsed, _ options: Options, _ surroundings: Surroundings, _ engine: some Engine
  ) throws(UsageError) -> ExitStatus {
    if parsed.command.words.last == "check" {
      return check(try engine.checkPatterns(parsed.operands, options), options, surroundings)
    }
    let cards = try engine.patterns(options)
    return try Listing(kind: CardWords.pattern, cards: cards).run(parsed, surroundings)
  }

  private static func check(
    _ outcome: PatternCheck, _ options: Options, _ surroundings: Surroundings
  ) -> ExitStatus {
    if options.talk != .quiet {
      for warning in outcome.warnings { surroundings.remark(warning) }
    }
    for failure in outcome.failures {
      surroundings.say(Redaction.apply(surroundings.language.pick(failure)) + "\n")
    }
    if outcome.failures.isEmpty {
      if options.talk != .quiet {
        surroundings.say(
          surroundings.language.pick(
            RunWords.samplesPassed(patterns: outcome.patterns, samples: outcome.samples)))
      }
      return .finished
    }
    let (failed, all) = (outcome.failures.count, outcome.samples)
    surroundings.remark(RunWords.samplesFailed(failed: failed, all: all))
    return .findings
  }
}

extension Card {
  /// Creates the entry of a pattern for `patterns list` and `patterns show`.
  init(_ pattern: PatternDefinition) {
    let logs = pattern.logs.map(\.name).joined(separator: ",")
    self.init(
      id: pattern.id, aliases: pattern.aliases, group: (logs, logs),
      says: (pattern.english, pattern.chinese),
      text: { Card.text(pattern, logs, $0) })
  }

  private static func text(
    _ pattern: PatternDefinition, _ logs: String, _ language: Language
  ) -> String {
    var text = pattern.id + "\n"
    func row(_ label: Bilingual, _ value: String) {
      text += "  " + Columns.padded(language.pick(label), 9) + value + "\n"
    }

    // English output includes the Chinese text, as `rules show` does.
    text += language.pick(
      ("  \(pattern.english)\n  \(pattern.chinese)\n", "  \(pattern.chinese)\n"))
    text += "\n"
    row(CardWords.log, logs)
    let none = language.pick(CardWords.noEvent)
    row(CardWords.event, pattern.event ?? none)
    switch pattern.shape {
    case .expression(let source): row(CardWords.match, source)
    case .request(let method, let path): row(CardWords.request, "\(method) \(path)")
    }
    for constant in pattern.constants {
      row(CardWords.set, "\(constant.name) = \(constant.value)")
    }
    if !pattern.level.isEmpty { row(CardWords.level, pattern.level) }
    row(
      CardWords.source,
      pattern.sourceClass + language.pick(CardWords.versions) + "\(pattern.versions)")
    if !pattern.basis.isEmpty { row(CardWords.basis, pattern.basis) }
    for id in pattern.aliases { row(CardWords.alias, id) }
    for id in pattern.before { row(CardWords.before, id) }
    row(CardWords.file, "\(pattern.file):\(pattern.fileLine)")
    // Samples come from real logs, so redact them.
    for sample in pattern.samples {
      text += "\n"
      row(CardWords.sample, Redaction.apply(sample.line))
      for field in sample.fields {
        text += Redaction.apply("           \(field.name) = \(field.text)") + "\n"
      }
    }
    for refusal in pattern.refuses {
      text += "\n"
      row(CardWords.refuses, Redaction.apply(refusal.line))
    }
    return text
  }
}

/// The rules as `rules list` and `rules show` print them, those about instances first.
enum RuleCards {
  static let all: [Card] = Rule.allCases
    .sorted { ($0.card.topic.rawValue, $0.rawValue) < ($1.card.topic.rawValue, $1.rawValue) }
    .map { rule in
      Card(
        id: rule.rawValue, group: severities(rule), says: rule.card.texts.summary,
        text: { text(rule, $0) })
    }

  private static func severities(_ rule: Rule) -> Bilingual {
    let names = rule.card.severities.map(\.name)
    let words = names.compactMap(Report.Severity.init).map(\.text.zh)
    return (names.joined(separator: ", "), words.joined(separator: "、"))
  }

  private static func text(_ rule: Rule, _ language: Language) -> String {
    let card = rule.card
    let severities = language.pick(severities(rule))
    var text = rule.rawValue + language.pick(("  (\(severities))\n\n", "（\(severities)）\n\n"))

    /// Appends a message; English output includes the Chinese text so that it can be forwarded to anyone.
    func tell(_ says: Report.Text, _ mark: String = "    ") {
      let indent = String(repeating: " ", count: mark.count)
      text += mark + language.pick((says.en, says.zh)) + "\n"
      if language == .en { text += indent + says.zh + "\n" }
    }

    let words = Wording.example(rule, card.variants[0])
    tell(Report.Text(card.texts.summary), "  ")
    text += language.pick(CardWords.example)
    tell(words.title)
    text += "\n"
    tell(words.text)
    for advice in words.advice {
      text += "\n"
      tell(advice, "  → ")
    }
    let titles = card.variants.map { Wording.example(rule, $0).title }
    let others = titles.indices.dropFirst().filter { !titles[..<$0].contains(titles[$0]) }
    if !others.isEmpty {
      text += language.pick(CardWords.otherTitles)
      for place in others { tell(titles[place]) }
    }
    text += language.pick(CardWords.falsePositives)
    for wrong in card.texts.falsePositives { tell(Report.Text(wrong)) }
    if !card.limits.isEmpty {
      let option = "--limit \(rule.rawValue).KEY=VALUE"
      text += language.pick(CardWords.limits(option: option))
      for limit in card.limits {
        let says = card.words(of: limit)
        text += language.pick(CardWords.limit(key: limit.key, says: says, standard: limit.standard))
      }
    }
    if !card.texts.references.isEmpty {
      text += "\n  \(card.texts.references.joined(separator: "\n  "))\n"
    }
    return text
  }
}
