package import Primitives

/// The shell completions for the word at the cursor: commands, options, values and names.
///
/// The scripts in `ShellCompletionScript` only display them, so all shells offer the same completions.
package struct Completion: Equatable, Sendable {
  /// A completion candidate with its description.
  package struct Candidate: Equatable, Sendable {
    package var word: String
    /// A one-line description, which may be empty.
    package var says: String

    package init(_ word: String, _ says: String = "") {
      self.word = word
      self.says = says
    }
  }

  package enum PathKind: String, Sendable {
    case files, directories
  }

  package private(set) var words: [Candidate] = []
  package private(set) var paths: PathKind?
  private let language: Language

  /// The output for the shell script: one line per candidate with the word, a tab and its description.
  ///
  /// A line without a word requests file or directory completion.
  package var text: String {
    words.map { $0.says.isEmpty ? "\($0.word)\n" : "\($0.word)\t\($0.says)\n" }.joined()
      + (paths.map { "\t\($0.rawValue)\n" } ?? "")
  }

  /// Computes the completions of the last word in `typed`, the command line so far.
  ///
  /// `names` supplies the current names of a kind, such as rules or nodes.
  package init(
    _ table: CommandTable, _ typed: [String], in language: Language = .en,
    names: (CompletionNameKind) -> [Candidate]
  ) {
    self.language = language
    let open = typed.last ?? ""
    let line = PartialCommandLine(table, typed.dropLast())
    if let option = line.awaiting {
      offer(option.value, of: option.name, after: "", open, names)
    } else if line.isLiteral || !open.hasPrefix("-") || open == "-" && line.command != nil {
      offerOperand(table, line, open, names)
      if open == "-", !line.isLiteral { offerOptions(table, line, open) }
    } else if let equals = open.firstIndex(of: "="),
      let option = table.options.first(where: { "--" + $0.name == open[..<equals] })
    {
      offer(option.value, of: option.name, after: String(open[...equals]), open, names)
    } else {
      offerOptions(table, line, open)
    }
    words.removeAll { !$0.word.hasPrefix(open) }
  }

  private mutating func offerOptions(
    _ table: CommandTable, _ line: PartialCommandLine, _ open: String
  ) {
    let known = line.command.map(table.options(of:)) ?? table.options
    for option in known where option.repeats || !line.options.contains(option.name) {
      words.append(Candidate(option.spelling, language.pick(option.says)))
    }
  }

  private mutating func offerOperand(
    _ table: CommandTable, _ line: PartialCommandLine, _ open: String,
    _ names: (CompletionNameKind) -> [Candidate]
  ) {
    guard let name = line.command else {
      words += table.commandNames.map { name in
        let rows = table.rows(of: name)
        let says =
          rows.count == 1
          ? language.pick(rows[0].says) : rows.map { $0.words[1] }.joined(separator: ", ")
        return Candidate(name, says)
      }
      paths = .files
      return
    }
    let rows = table.rows(of: name)
    if rows.count > 1, line.operands == 0 {
      words += rows.map { Candidate($0.words[1], language.pick($0.says)) }
      return
    }
    guard let row = rows.first(where: { rows.count == 1 || $0.words.last == line.verb }) else {
      return
    }
    let count = line.operands - (rows.count > 1 ? 1 : 0)
    guard count < row.count.upperBound else { return }
    let placeholders = row.operands.split(separator: " ")
    guard let placeholder = placeholders.prefix(count + 1).last else { return }
    switch placeholder {
    case "[COMMAND]": words += table.commandNames.map { Candidate($0) }
    case "ID": words += names(name == "rules" ? .rulesAndKinds : .patterns)
    default: paths = .files
    }
  }

  private mutating func offer(
    _ value: OptionValueKind, of option: String, after prefix: String, _ open: String,
    _ names: (CompletionNameKind) -> [Candidate]
  ) {
    var found: [Candidate] = []
    switch value {
    case .choice(let words), .language(let words): found = words.map { Candidate($0) }
    case .text("FILE"), .text("PATH"): paths = .files
    case .text("DIR"): paths = .directories
    case .text("WHERE"): found = ["exec:", "https://", "@"].map { Candidate($0) }
    case .text("[NODE=]ZONE"):
      let given = open.dropFirst(prefix.count)
      let node = given.firstIndex(of: "=").map { String(given[...$0]) } ?? ""
      found = names(.zones).map { Candidate(node + $0.word, $0.says) }
      if node.isEmpty { found += names(.nodes).map { Candidate($0.word + "=", $0.says) } }
    case .pair("NODE=OFFSET"): found = names(.nodes).map { Candidate($0.word + "=", $0.says) }
    case .text(let placeholder), .pair(let placeholder):
      found = CompletionNameKind(placeholder: placeholder).map(names) ?? []
    case .flag, .integer, .duration, .time: break
    }
    words += found.map { Candidate(prefix + $0.word, $0.says) }
  }
}

/// A category of names that shell completion can offer.
package enum CompletionNameKind: String, Sendable, CaseIterable {
  case rules, patterns
  /// The names of `rules list`: rules and the other kinds of problem.
  case rulesAndKinds
  /// Rule limits, in the form `RULE.KEY=`.
  case limits
  /// Event kinds.
  case kinds
  case logs
  case zones
  case nodes

  /// The kind for an option's value placeholder; nil if there are no names to offer for it.
  package init?(placeholder: String) {
    switch placeholder {
    case "RULE": self = .rules
    case "RULE.KEY=VALUE": self = .limits
    case "KIND": self = .kinds
    case "LOG": self = .logs
    case "NODE": self = .nodes
    default: return nil
    }
  }
}

/// An incomplete command line, parsed leniently for completion.
private struct PartialCommandLine {
  /// The first word of the command; nil if none has been typed yet.
  var command: String?
  /// The subcommand, such as `check` in `patterns check`.
  var verb: String?
  /// The number of operands after the command.
  var operands = 0
  var options: Set<String> = []
  /// The option whose value comes next.
  var awaiting: OptionSpec?
  var isLiteral = false

  init(_ table: CommandTable, _ words: ArraySlice<String>) {
    for word in words {
      if awaiting != nil {
        awaiting = nil
      } else if isLiteral || word == "-" || !word.hasPrefix("-") {
        addOperand(word, table)
      } else if word == "--" {
        isLiteral = true
      } else {
        addOption(word, table)
      }
    }
  }

  private mutating func addOperand(_ word: String, _ table: CommandTable) {
    if command == nil {
      let isCommand = !isLiteral && table.commandNames.contains(word)
      command = isCommand ? word : table.defaultCommand
      if isCommand { return }
    }
    if operands == 0 { verb = word }
    operands += 1
  }

  private mutating func addOption(_ word: String, _ table: CommandTable) {
    let option = table.options.first { option in
      word.hasPrefix("--")
        ? word.dropFirst(2).prefix { $0 != "=" } == option.name || word == "--no-" + option.name
        : option.short.map { word.hasPrefix("-\($0)") } ?? false
    }
    guard let option else { return }
    options.insert(option.name)
    let isWhole = word.hasPrefix("--") ? !word.contains("=") : word.count == 2
    if option.value != .flag, isWhole { awaiting = option }
  }
}

/// The completion script for each supported shell.
///
/// Each script passes the command line to `help --complete` and shows the result (`Completion.text`). The scripts are
/// in tools/generate/templates. The bash script rejoins words, because readline splits them at `=` and `:` and replaces only
/// the last part.
package enum ShellCompletionScript: String, Sendable, CaseIterable {
  case bash, zsh, fish

  package func text(for program: String) -> String {
    script.replacing("PROGRAM", with: program)
  }
}
