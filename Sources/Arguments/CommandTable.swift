package import Primitives

/// The definition of all commands and options, which drives parsing, help and "did you mean" suggestions.
///
/// The table of nacoscope is generated from texts/command-line.yml.
package struct CommandTable: Sendable {
  /// The name of the program, for usage lines.
  package var program = "nacoscope"
  package var says = HelpWords.says
  /// The first examples, with which `-h` and `--help` begin.
  package var summary = HelpWords.summary
  /// The commands that have an example in `summary`.
  package var commandsInSummary: Set = [
    "analyze", "sync", "heartbeats", "status", "follow", "trace",
  ]
  /// The commands, in the order in which help lists them.
  package var commands: [CommandSpec]
  /// The options, in the order in which help lists them; those of one group are adjacent.
  package var options: [OptionSpec]
  /// The command to run when none is named.
  package var defaultCommand = "analyze"
  /// The closing text of the general help.
  package var epilogue = HelpWords.epilogue
  /// Maps command and option names familiar from other programs to their equivalents here.
  package var synonyms: [String: String]

  /// The first words of the commands, each once, in table order.
  package var commandNames: [String] { commands.compactMap(\.words.first).distinct }

  /// The commands whose first word is `name`: a single command, or one per subcommand.
  package func rows(of name: String) -> [CommandSpec] {
    commands.filter { $0.words.first == name }
  }

  /// The options accepted by the command whose first word is `name`, in table order.
  package func options(of name: String) -> [OptionSpec] {
    options.filter { $0.commands.contains(name) }
  }
}

package struct CommandSpec: Sendable {
  /// The words of the command's name, such as `["analyze"]` or `["patterns", "check"]`.
  package var words: [String]
  /// The operands as shown in help, such as `[SOURCE…]`; empty if the command takes none.
  package var operands = ""
  package var count = 0...0
  /// One line for the list of commands, without a full stop.
  package var says = Bilingual("")
  /// The paragraphs that the command's help shows below the usage line.
  package var details = Bilingual("")
  /// The `--format` values that the command accepts.
  package var formats: [String] = []
  /// Example command lines for the help text, without the name of the program.
  package var examples: [String] = []

  /// The full command name, such as `patterns check`.
  package var name: String { words.joined(separator: " ") }
}

/// The definition of a command-line option: its spelling, the value it takes, and its help text.
package struct OptionSpec: Sendable {
  /// The long name without dashes: `fail-on`.
  ///
  /// This is the key for look-ups in `ParsedArguments`.
  package var name: String
  package var short: Character?
  package var value: OptionValueKind
  /// Whether the option may be given more than once.
  package var repeats: Bool
  /// Whether `--no-NAME` exists.
  ///
  /// Such an option is on unless negated, and help shows it negated.
  package var negatable: Bool
  /// The commands that accept this option, by the first word of their name.
  package var commands: Set<String>
  /// The heading under which help lists the option.
  package var group: OptionGroup
  /// The option's help text: one sentence without a full stop.
  package var says: Bilingual

  /// The option as shown in help, such as `--fail-on` or `--no-redact`.
  var spelling: String { (negatable ? "--no-" : "--") + name }
}

package enum OptionGroup: Sendable, CaseIterable {
  case output, input, filters, following, messages, setup, advanced
}

/// The type of an option's value.
///
/// The text is checked while parsing, so that a wrong value stops the run before any work.
package enum OptionValueKind: Sendable, Equatable {
  case flag
  /// Any non-empty text; the placeholder is for help.
  case text(String)
  case choice([String])
  /// One of these languages, perhaps as part of a locale's name: `zh_CN.UTF-8`, `zh-Hans`.
  case language([String])
  case integer(String, ClosedRange<Int>)
  /// A length of time (`DurationArgument`), not negative.
  case duration(String)
  /// A moment (`TimeArgument`).
  case time(String)
  /// `KEY=VALUE` with both sides non-empty, such as `NODE=+1.5s`.
  case pair(String)

  /// The value placeholder shown after the option's name in help; nil for a flag.
  package var placeholder: String? {
    switch self {
    case .flag: nil
    case .text(let name), .integer(let name, _), .duration(let name), .time(let name),
      .pair(let name):
      name
    case .choice(let words), .language(let words): words.joined(separator: "|")
    }
  }
}

extension CommandTable {
  /// Returns a copy of the table with these report formats added to `--format`.
  package func writing(formats: [String]) -> CommandTable {
    var table = self
    for index in options.indices where options[index].name == "format" {
      guard case .choice(let others) = options[index].value else { continue }
      table.options[index].value = .choice(formats + others)
    }
    for index in commands.indices {
      if commands[index].name == "analyze" { table.commands[index].formats = formats }
      if commands[index].name == "follow" { table.commands[index].formats = formats + ["jsonl"] }
    }
    return table
  }

  /// Suggests a replacement for an unknown command or option: a synonym, or an option with that value (`--format json`
  /// for `--json`).
  func suggestion(of word: String) -> String? {
    if let synonym = synonyms[word] { return synonym }
    guard word.hasPrefix("--") else { return nil }
    let value = String(word.dropFirst(2))
    let option = options.first { option in
      switch option.value {
      case .choice(let words), .language(let words): words.contains(value)
      default: false
      }
    }
    return option.map { "\($0.spelling) \(value)" }
  }
}
