import Arguments
import Console
import Detectors
import Events
import Input
import Primitives
import Remote

/// `nacoscope help [COMMAND]`, `--help`, and the hint shown when there are no arguments.
enum HelpCommand {
  /// `--help`: the general text, or that of the command that was named.
  static func run(of parsed: ParsedArguments, _ processEnvironment: ProcessEnvironment)
    throws(UsageError) -> ExitStatus
  {
    let names = parsed.command.words.prefix(1).filter { parsed.named && $0 != "help" }
    return try run(about: names, isShort: parsed.wantsShortHelp, processEnvironment)
  }

  /// Runs `help`, which prints help text, completions, a completion script or the manual page.
  static func run(
    _ parsed: ParsedArguments, _ options: Options, _ processEnvironment: ProcessEnvironment,
    _ engine: some AnalysisEngine
  ) throws(UsageError) -> ExitStatus {
    let table = ReportFormat.table
    if parsed.isOn("complete") {
      let completion = Completion(table, parsed.operands, in: processEnvironment.language) {
        CompletionNames.of($0, parsed.operands, options, processEnvironment, engine)
      }
      processEnvironment.printOutput(completion.text)
    } else if parsed.isOn("man") {
      processEnvironment.printOutput(
        table.manualPage(version: Nacoscope.version, in: processEnvironment.language))
    } else if let shell = parsed.text("completions").flatMap(ShellCompletionScript.init) {
      processEnvironment.printOutput(shell.text(for: table.program))
    } else {
      return try run(about: parsed.operands, processEnvironment)
    }
    return .finished
  }

  static func run(
    about words: [String], isShort: Bool = false, _ processEnvironment: ProcessEnvironment
  ) throws(UsageError) -> ExitStatus {
    let (table, language) = (ReportFormat.table, processEnvironment.language)
    let width = processEnvironment.width ?? 80
    let text: String? =
      switch words {
      case [] where isShort: table.shortHelp(in: language, width: width)
      case []: table.overview(in: language, width: width)
      case ["all"]: table.help(in: language, width: width)
      default: table.help(of: words, isShort: isShort, in: language, width: width)
      }
    guard let text else {
      let name = words.joined(separator: " ")
      throw UsageError(
        RunWords.noCommand(name: name),
        nearest: SpellingSuggestion.name(to: words[0], in: table.commandNames))
    }
    processEnvironment.printOutput(text)
    return .finished
  }

  static func hint(_ processEnvironment: ProcessEnvironment) -> ExitStatus {
    let text = ReportFormat.table.shortHelp(
      in: processEnvironment.language, width: processEnvironment.width ?? 80)
    processEnvironment.printMessage(String(text.dropLast()))
    return .usage
  }
}

/// Supplies names for shell completion, such as rules, time zones and nodes.
enum CompletionNames {
  /// Every name of a kind; `typed` is the command line that is to be completed.
  static func of(
    _ kind: CompletionNameKind, _ typed: [String], _ options: Options,
    _ processEnvironment: ProcessEnvironment,
    _ engine: some AnalysisEngine
  ) -> [Completion.Candidate] {
    let language = processEnvironment.language
    func words(_ entries: [CatalogEntry]) -> [Completion.Candidate] {
      entries.map { Completion.Candidate($0.id, language.pick($0.says)) }
    }
    switch kind {
    case .rules: return words(engine.rules)
    case .rulesAndKinds: return words(engine.rules + engine.kinds)
    case .patterns:
      var options = options
      options.patternPaths = values(of: "--patterns", in: typed)
      // Errors in pattern files are reported when a command uses them.
      return words((try? engine.patterns(options)) ?? [])
    case .limits:
      return Rule.allCases.flatMap { rule in
        rule.descriptor.limits.map { limit in
          let says = language.pick(rule.descriptor.words(of: limit))
          return Completion.Candidate(
            "\(rule.rawValue).\(limit.key)=", "\(says) (\(limit.defaultValue))")
        }
      }
    case .kinds: return EventOptions.knownKinds.map { Completion.Candidate($0.rawValue) }
    case .logs:
      return LogKind.allCases.filter { $0 != .unknown }.map { Completion.Candidate($0.name) }
    case .zones:
      return ZoneArgument.names(in: processEnvironment.zoneDirectory).map {
        Completion.Candidate($0)
      }
    case .nodes: return nodes(typed.dropLast(), processEnvironment)
    }
  }

  /// The values of an option, given as `--name value` or `--name=value`.
  private static func values(of option: String, in words: [String]) -> [String] {
    zip(words, words.dropFirst()).compactMap { $0 == option ? $1 : nil }
      + words.filter { $0.hasPrefix(option + "=") }.map { String($0.dropFirst(option.count + 1)) }
  }

  /// The nodes that the sources name: `NODE=LOCATION`, or the folders in a folder.
  private static func nodes(
    _ typed: ArraySlice<String>, _ processEnvironment: ProcessEnvironment
  ) -> [Completion.Candidate] {
    var found: [Completion.Candidate] = []
    for word in typed where !word.hasPrefix("-") {
      let source = GivenSource(word, exists: processEnvironment.exists)
      let folder = Path(source.location)
      let folders = (SmallFile.names(in: folder) ?? []).sorted().filter {
        SmallFile.names(in: folder.appending($0)) != nil
      }
      found += (source.node.map { [$0] } ?? folders.map(\.text)).map {
        Completion.Candidate($0, source.location)
      }
    }
    // A shell may execute a completion that needs quoting.
    return found.filter { $0.word.utf8.allSatisfy { $0 >= 0x80 || $0.isKeyCharacter } }
  }
}
