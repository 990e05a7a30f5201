import Analysis
import Arguments

/// `nacoscope help [COMMAND]`, `--help`, and the hint shown when there are no arguments.
enum HelpCommand {
  /// `--help`: the general text, or that of the command that was named.
  static func run(of parsed: Parsed, _ surroundings: Surroundings) throws(UsageError) -> ExitStatus
  {
    let names = parsed.command.words.prefix(1).filter { parsed.named && $0 != "help" }
    return try run(about: names, isShort: parsed.wantsShortHelp, surroundings)
  }

  /// Runs `help`, which prints help text, completions, a completion script or the manual page.
  static func run(
    _ parsed: Parsed, _ options: Options, _ surroundings: Surroundings, _ engine: some Engine
  ) throws(UsageError) -> ExitStatus {
    let table = ReportFormat.table
    if parsed.isOn("complete") {
      let completion = Completion(table, parsed.operands, in: surroundings.language) {
        KnownNames.of($0, parsed.operands, options, surroundings, engine)
      }
      surroundings.say(completion.text)
    } else if parsed.isOn("man") {
      surroundings.say(table.manualPage(version: Nacoscope.version, in: surroundings.language))
    } else if let shell = parsed.text("completions").flatMap(ShellScript.init) {
      surroundings.say(shell.text(for: table.program))
    } else {
      return try run(about: parsed.operands, surroundings)
    }
    return .finished
  }

  static func run(
    about words: [String], isShort: Bool = false, _ surroundings: Surroundings
  ) throws(UsageError) -> ExitStatus {
    let (table, language) = (ReportFormat.table, surroundings.language)
    let width = surroundings.width ?? 80
    if words.isEmpty {
      surroundings.say(
        isShort
          ? table.shortHelp(in: language, width: width) : table.help(in: language, width: width))
      return .finished
    }
    guard let text = table.help(of: words, isShort: isShort, in: language, width: width) else {
      let name = words.joined(separator: " ")
      throw UsageError(
        RunWords.noCommand(name: name), nearest: Nearest.name(to: words[0], in: table.commandNames))
    }
    surroundings.say(text)
    return .finished
  }

  static func hint(_ surroundings: Surroundings) -> ExitStatus {
    let text = ReportFormat.table.shortHelp(
      in: surroundings.language, width: surroundings.width ?? 80)
    surroundings.remark(String(text.dropLast()))
    return .usage
  }
}

/// Supplies names for shell completion, such as rules, time zones and nodes.
enum KnownNames {
  /// Every name of a kind; `typed` is the command line that is to be completed.
  static func of(
    _ kind: NameKind, _ typed: [String], _ options: Options, _ surroundings: Surroundings,
    _ engine: some Engine
  ) -> [Completion.Word] {
    let language = surroundings.language
    func words(_ cards: [Card]) -> [Completion.Word] {
      cards.map { Completion.Word($0.id, language.pick($0.says)) }
    }
    switch kind {
    case .rules: return words(engine.rules)
    case .patterns:
      var options = options
      options.patternDirectories = values(of: "--patterns", in: typed)
      // Errors in pattern files are reported when a command uses them.
      return words((try? engine.patterns(options)) ?? [])
    case .limits:
      return Rule.allCases.flatMap { rule in
        rule.card.limits.map { limit in
          let says = language.pick(rule.card.words(of: limit))
          return Completion.Word("\(rule.rawValue).\(limit.key)=", "\(says) (\(limit.standard))")
        }
      }
    case .kinds: return EventOptions.knownKinds.map { Completion.Word($0.rawValue) }
    case .logs: return LogKind.allCases.filter { $0 != .unknown }.map { Completion.Word($0.name) }
    case .zones:
      return ZoneWord.names(in: surroundings.zoneDirectory).map { Completion.Word($0) }
    case .nodes: return nodes(typed.dropLast(), surroundings)
    }
  }

  /// The values of an option, given as `--name value` or `--name=value`.
  private static func values(of option: String, in words: [String]) -> [String] {
    zip(words, words.dropFirst()).compactMap { $0 == option ? $1 : nil }
      + words.filter { $0.hasPrefix(option + "=") }.map { String($0.dropFirst(option.count + 1)) }
  }

  /// The nodes that the sources name: `NODE=LOCATION`, or the folders in a folder.
  private static func nodes(
    _ typed: ArraySlice<String>, _ surroundings: Surroundings
  ) -> [Completion.Word] {
    var found: [Completion.Word] = []
    for word in typed where !word.hasPrefix("-") {
      let source = Options.Source(word, exists: surroundings.exists)
      let folder = Path(source.location)
      let folders = (SmallFile.names(in: folder) ?? []).sorted().filter {
        SmallFile.names(in: folder.appending($0)) != nil
      }
      found += (source.node.map { [$0] } ?? folders.map(\.text)).map {
        Completion.Word($0, source.location)
      }
    }
    return found.filter { isPlain($0.word) }
  }

  /// True if the word needs no quoting.
  ///
  /// A shell may execute other completions.
  private static func isPlain(_ word: String) -> Bool {
    word.utf8.allSatisfy { $0 >= 0x80 || $0.isKeySign }
  }
}
