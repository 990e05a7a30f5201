import Arguments
import Console
import Detectors
import Diagnosis
import Glibc
import Pipeline
import Primitives
import Remote

/// Warns about options that are valid but have no effect on this run.
enum IneffectiveOptionWarnings {
  /// Prints the warnings that can be determined before the logs are read.
  static func warn(
    _ options: Options, _ parsed: ParsedArguments, _ processEnvironment: ProcessEnvironment
  ) {
    guard options.verbosity != .quiet else { return }
    for remark in remarks(options, parsed) { processEnvironment.printMessage(remark) }
    for source in options.sources where isEmpty(source.location) {
      processEnvironment.printMessage(IneffectiveWords.emptySource(source: source.location))
    }
  }

  private static func remarks(_ options: Options, _ parsed: ParsedArguments) -> [Bilingual] {
    let command = parsed.command.words.first ?? ""
    var remarks: [Bilingual] = []
    func say(_ option: String, _ reason: Bilingual) {
      remarks.append(IneffectiveWords.noEffect(option: option, reason: reason))
    }
    if command == "follow", !options.outputsAreNamed, !options.writesJSONLines {
      let format = parsed.isOn("brief") ? "--brief" : parsed.text("format").map { "--format \($0)" }
      if let format { say(format, IneffectiveWords.formatOfFollow) }
    }
    if let over = parsed.text("over"), command == "follow", options.writesJSONLines {
      say("--over \(over)", IneffectiveWords.onlyFindings)
    }
    for (rule, key, value) in options.limits {
      let isSkipped = options.skip.contains(rule)
      guard isSkipped || !options.only.isEmpty && !options.only.contains(rule) else { continue }
      let option = isSkipped ? "--skip" : "--only"
      say("--limit \(rule).\(key)=\(value)", IneffectiveWords.excluded(option: option))
    }
    let given = [
      ("--zone", options.zones.map { $0.node ?? "" }),
      ("--clock", options.clocks.map(\.node)),
      ("--limit", options.limits.map { "\($0.rule).\($0.key)" }),
    ]
    for (option, names) in given {
      for name in Set(names).sorted() where names.count(where: { $0 == name }) > 1 {
        remarks.append(
          name.isEmpty
            ? IneffectiveWords.twiceForAll(option: option)
            : IneffectiveWords.twice(option: option, name: name))
      }
    }
    let isText = options.outputs.contains { $0.path == nil && [.brief, .text].contains($0.format) }
    let isColoured =
      (isText || ["follow", "explain"].contains(command)) && !options.writesJSONLines
    if parsed.text("color") == "always", !isColoured {
      say("--color always", IneffectiveWords.noColours)
    }
    if command == "follow", parsed.text("progress") == "always" {
      say("--progress always", IneffectiveWords.noProgress)
    }
    if options.verbosity == .verbose, options.sources.isEmpty {
      say("-v", IneffectiveWords.noDetails(command: command))
    }
    for directory in options.patternPaths {
      // An unreadable directory is rejected when the patterns are loaded.
      guard let files = try? PatternLoading.texts(at: directory), files.isEmpty else { continue }
      say("--patterns \(directory)", IneffectiveWords.noPatternFiles)
    }
    return remarks
  }

  private static func isEmpty(_ path: String) -> Bool {
    var facts = stat()
    return unsafe stat(path, &facts) == 0 && facts.st_mode & S_IFMT == S_IFREG && facts.st_size == 0
  }

  /// Warns about limits that are too low for their rule, or that cannot apply to these logs.
  static func warn(
    _ options: Options, limitsOn facts: Facts, _ processEnvironment: ProcessEnvironment
  ) {
    guard options.verbosity != .quiet else { return }
    for (rule, key, value) in options.limits {
      let limit = Rule(rawValue: rule)?.descriptor.limits.first { $0.key == key }
      guard let limit, let reason = obstacle(to: limit, of: rule, value: value, in: facts) else {
        continue
      }
      let option = "--limit \(rule).\(key)=\(value)"
      processEnvironment.printMessage(IneffectiveWords.noEffect(option: option, reason: reason))
    }
  }

  private static func obstacle(to limit: RuleLimit, of rule: String, value: String, in facts: Facts)
    -> Bilingual?
  {
    if let number = Int64(value), number < limit.minimum {
      return IneffectiveWords.belowMinimum(minimum: limit.minimum)
    }
    guard !facts.nodes.isEmpty else { return nil }
    if let isForV1 = limit.isForV1,
      facts.nodes.allSatisfy({ $0.version?.value.hasPrefix("1.") == !isForV1 })
    {
      return isForV1 ? IneffectiveWords.onlyV1 : IneffectiveWords.notV1
    }
    let unchecked = Set(facts.notEvaluable.filter { $0.rule == rule }.map(\.node))
    let isUnchecked =
      unchecked.contains(nil) || facts.nodes.allSatisfy { unchecked.contains($0.id) }
    return isUnchecked ? IneffectiveWords.notEvaluable : nil
  }

  /// Warns about options that name a node that is not in `nodes`.
  static func warn(_ options: Options, nodes: [String], _ processEnvironment: ProcessEnvironment) {
    guard options.verbosity != .quiet else { return }
    let nodes = nodes.filter { !$0.isEmpty }
    let named =
      options.zones.compactMap { zone in zone.node.map { ("--zone", $0) } }
      + options.clocks.map { ("--clock", $0.node) }
      + (options.events?.filter.nodes.sorted() ?? []).map { ("--node", $0) }
    for (option, name) in named where !nodes.contains(name) {
      let effect: Bilingual =
        option == "--node" ? IneffectiveWords.findsNothing : IneffectiveWords.hasNoEffect
      processEnvironment.printMessage(
        SpellingSuggestion.text(
          IneffectiveWords.noSuchNode(
            option: option, effect: effect, name: name, there: list(nodes)),
          SpellingSuggestion.name(to: name, in: nodes)))
    }
  }

  private static func list(_ nodes: [String]) -> Bilingual {
    guard !nodes.isEmpty else { return Bilingual("") }
    let list = Language.list(nodes.prefix(maxListedNodes).map { "'\($0)'" })
    let others = nodes.count - maxListedNodes
    guard others > 0 else { return IneffectiveWords.nodes(list: list) }
    return IneffectiveWords.someNodes(list: list, others: others, count: nodes.count)
  }

  private static let maxListedNodes = 12
}
