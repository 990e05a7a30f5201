import Arguments
import Console
import Events
import Outputs
import Primitives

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
      let lines = list(in: language, width: processEnvironment.width)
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

  /// One line for each entry, or where those would not fit, its summary wrapped below its id.
  private func list(in language: Language, width: Int?) -> [String] {
    let table = TextColumns.table(
      entries.map { [$0.id, language.pick($0.group), language.pick($0.says)] })
    guard let width, table.contains(where: { TextColumns.width($0) > width }) else { return table }
    return entries.flatMap { entry in
      let title = entry.id + language.pick(RuleListingWords.severities(names: entry.group))
      return TextColumns.wrapped(title, first: "", indent: 6, width: width)
        + TextColumns.wrapped(language.pick(entry.says), indent: 4, width: width)
    }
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
  /// A paragraph of `show`, which fits the usual terminal.
  static func paragraph(_ text: String, after mark: String) -> String {
    TextColumns.wrapped(text, first: mark, indent: mark.count, width: 80).map { $0 + "\n" }.joined()
  }

  /// Creates the entry of a pattern for `patterns list` and `patterns show`.
  init(_ pattern: PatternDefinition) {
    let logs = pattern.logs.map(\.name).joined(separator: ", ")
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

    text += paragraph(language.pick(pattern.says), after: "  ") + "\n"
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
    if !pattern.sourceClass.isEmpty {
      row(
        RuleListingWords.source,
        pattern.sourceClass + language.pick(RuleListingWords.versions) + "\(pattern.versions)")
    }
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
