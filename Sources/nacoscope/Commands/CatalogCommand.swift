import Analysis
import Arguments
import Detectors
import Primitives
import Outputs

/// `nacoscope patterns|rules list|show`: prints a table of all entries, or one entry in full.
struct CatalogCommand {
  /// The noun for an entry in messages: "pattern" or "rule".
  var kind: Bilingual
  var entries: [CatalogEntry]

  /// Prints one line per entry for `list`, or the full text of the named entry for `show`.
  /// - Throws: `UsageError` with the closest id if there is no such entry.
  func run(_ parsed: ParsedArguments, _ processEnvironment: ProcessEnvironment) throws(UsageError)
    -> ExitStatus
  {
    let language = processEnvironment.language
    guard parsed.command.words.last == "show" else {
      let lines = TextColumns.table(
        entries.map { [$0.id, language.pick($0.group), language.pick($0.says)] })
      for line in lines where !processEnvironment.printOutput(line + "\n") { break }
      return .finished
    }
    let id = parsed.operands.first ?? ""
    let matches = entries(named: id)
    guard !matches.isEmpty else {
      throw UsageError(
        RuleListingWords.unknown(kind: kind, id: id),
        nearest: SpellingSuggestion.name(to: id, in: entries.map(\.id)))
    }
    processEnvironment.printOutput(matches.map { $0.text(language) }.joined(separator: "\n"))
    return .finished
  }

  /// The entries with this id or alias, which may have been copied with its brackets.
  ///
  /// A rule and a task can share a name.
  func entries(named typed: String) -> [CatalogEntry] {
    let id = String(typed.trimmingPrefix("[").prefix { !"],，、".contains($0) })
    return entries.filter { $0.id == id || $0.aliases.contains(id) }
  }
}

/// `nacoscope rules list|show`.
enum RulesCommand {
  static func run(
    _ parsed: ParsedArguments, _ options: Options, _ processEnvironment: ProcessEnvironment,
    _ engine: some AnalysisEngine
  ) throws(UsageError) -> ExitStatus {
    var catalog = CatalogCommand(kind: RuleListingWords.rule, entries: engine.rules + engine.kinds)
    // Patterns are slow to load, and too many to list.
    if let id = parsed.operands.first, catalog.entries(named: id).isEmpty {
      catalog.entries += try engine.patterns(options)
    }
    return try catalog.run(parsed, processEnvironment)
  }
}

/// `nacoscope patterns list|show|check`.
enum PatternsCommand {
  static func run(
    _ parsed: ParsedArguments, _ options: Options, _ processEnvironment: ProcessEnvironment,
    _ engine: some AnalysisEngine
  ) throws(UsageError) -> ExitStatus {
    if parsed.command.words.last == "check" {
      return check(try engine.checkPatterns(parsed.operands, options), options, processEnvironment)
    }
    let entries = try engine.patterns(options)
    return try CatalogCommand(kind: RuleListingWords.pattern, entries: entries).run(
      parsed, processEnvironment)
  }

  private static func check(
    _ outcome: PatternCheckResult, _ options: Options, _ processEnvironment: ProcessEnvironment
  ) -> ExitStatus {
    if options.verbosity != .quiet {
      for warning in outcome.warnings { processEnvironment.printMessage(warning) }
    }
    for failure in outcome.failures {
      processEnvironment.printOutput(
        Redaction.apply(processEnvironment.language.pick(failure)) + "\n")
    }
    if outcome.failures.isEmpty {
      if options.verbosity != .quiet {
        processEnvironment.printOutput(
          processEnvironment.language.pick(
            RunWords.samplesPassed(patterns: outcome.patterns, samples: outcome.samples)))
      }
      return .finished
    }
    let (failed, all) = (outcome.failures.count, outcome.samples)
    processEnvironment.printMessage(RunWords.samplesFailed(failed: failed, all: all))
    return .findings
  }
}

extension CatalogEntry {
  /// Creates the entry of a pattern for `patterns list` and `patterns show`.
  init(_ pattern: PatternDefinition) {
    let logs = pattern.logs.map(\.name).joined(separator: ",")
    self.init(
      id: pattern.id, aliases: pattern.aliases, group: Bilingual(logs),
      says: pattern.says,
      text: { CatalogEntry.text(pattern, logs, $0) })
  }

  private static func text(
    _ pattern: PatternDefinition, _ logs: String, _ language: Language
  ) -> String {
    var text = pattern.id + "\n"
    func row(_ label: Bilingual, _ value: String) {
      text += "  " + TextColumns.padded(language.pick(label), 9) + value + "\n"
    }

    // English output includes the Chinese text, as `rules show` does.
    if language == .en { text += "  \(pattern.says.en)\n" }
    text += "  \(pattern.says.zh)\n\n"
    if pattern.declaredError != nil {
      text += "  \(language.pick(RuleListingWords.seeExplain))\n\n"
    }
    row(RuleListingWords.log, logs)
    let none = language.pick(RuleListingWords.noEvent)
    row(RuleListingWords.event, pattern.event ?? none)
    switch pattern.shape {
    case .expression(let source): row(RuleListingWords.match, source)
    case .request(let method, let path): row(RuleListingWords.request, "\(method) \(path)")
    }
    for constant in pattern.constants {
      row(RuleListingWords.set, "\(constant.name) = \(constant.value)")
    }
    if !pattern.level.isEmpty { row(RuleListingWords.level, pattern.level) }
    row(
      RuleListingWords.source,
      pattern.sourceClass + language.pick(RuleListingWords.versions) + "\(pattern.versions)")
    if !pattern.basis.isEmpty { row(RuleListingWords.basis, pattern.basis) }
    for id in pattern.aliases { row(RuleListingWords.alias, id) }
    for id in pattern.before { row(RuleListingWords.before, id) }
    row(RuleListingWords.file, "\(pattern.file):\(pattern.fileLine)")
    // Samples come from real logs, so redact them.
    for sample in pattern.samples {
      text += "\n"
      row(RuleListingWords.sample, Redaction.apply(sample.line))
      for field in sample.fields {
        text += Redaction.apply("           \(field.name) = \(field.text)") + "\n"
      }
    }
    for refusal in pattern.refuses {
      text += "\n"
      row(RuleListingWords.refuses, Redaction.apply(refusal.line))
    }
    return text
  }
}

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

    /// Appends a message; English output includes the Chinese text so that it can be forwarded to anyone.
    func appendMessage(_ message: some MessageArgument, _ mark: String = "    ") {
      let says = Redactor.verbatim.both(message.message)
      let indent = String(repeating: " ", count: mark.count)
      text += mark + language.pick(says) + "\n"
      if language == .en { text += indent + says.zh + "\n" }
    }

    let words = ProblemTexts(exampleOf: rule, descriptor.variants[0])
    appendMessage(descriptor.texts.summary, "  ")
    text += language.pick(RuleListingWords.example)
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
      text += language.pick(RuleListingWords.otherTitles)
      for index in others { appendMessage(titles[index]) }
    }
    text += language.pick(RuleListingWords.falsePositives)
    for wrong in descriptor.texts.falsePositives { appendMessage(wrong) }
    if !descriptor.logs.isEmpty {
      let names = descriptor.logs.map(\.name).sorted().joined(separator: ", ")
      text += language.pick(RuleListingWords.silentLogs(names: names))
    }
    if !descriptor.limits.isEmpty {
      let option = "--limit \(rule.rawValue).KEY=VALUE"
      text += language.pick(RuleListingWords.limits(option: option))
      for limit in descriptor.limits {
        let says = descriptor.words(of: limit)
        text += language.pick(
          RuleListingWords.limit(key: limit.key, says: says, standard: limit.defaultValue))
      }
    }
    if !descriptor.texts.references.isEmpty {
      text += "\n  \(descriptor.texts.references.joined(separator: "\n  "))\n"
    }
    return text
  }
}
