package import Primitives

/// Parses command-line arguments according to a `CommandTable`.
///
/// Options may appear before, between and after operands; `--` ends them.
///
///     --name=value  --name value  --no-name  -n  -nVALUE  -n VALUE  -abn VALUE
struct CommandLineParser {
  private let table: CommandTable
  private var words: ArraySlice<String>
  /// The operands; `literal` marks those after `--`, which cannot be a command.
  private var operands: [(word: String, literal: Bool)] = []
  /// The options in the order and spelling given, kept to check later that the command accepts them.
  private var typed: [(spec: OptionSpec, spelling: String)] = []
  private var given: [String: [String]] = [:]
  private var negated: Set<String> = []

  init(_ table: CommandTable, _ words: [String]) {
    self.table = table
    self.words = words[...]
  }

  mutating func run(_ exists: (String) -> Bool) throws(UsageError) -> ParsedArguments {
    while let word = words.popFirst() {
      if word == "--" {
        operands += words.map { ($0, true) }
        words = []
      } else if word.hasPrefix("--") {
        try parseLongOption(word)
      } else if word.hasPrefix("-"), word != "-" {
        try parseShortOptions(word)
      } else {
        operands.append((word, false))
      }
    }
    let (command, named) = try selectCommand(exists)
    try checkOptions(of: command)
    if given["help"] == nil, given["version"] == nil { try checkOperands(of: command) }
    return ParsedArguments(
      command: command, named: named, operands: operands.map(\.word),
      wantsShortHelp: typed.contains { $0.spelling == "-h" }, given: given, negated: negated)
  }

  // MARK: Options

  private mutating func parseLongOption(_ word: String) throws(UsageError) {
    let body = word.dropFirst(2)
    let equals = body.firstIndex(of: "=")
    let name = String(equals.map { body[..<$0] } ?? body)
    let attached = equals.map { String(body[body.index(after: $0)...]) }
    if let spec = table.options.first(where: { $0.name == name }) {
      try addOption(spec, spelled: "--" + name, attached: attached)
    } else if name.hasPrefix("no-"),
      let spec = table.options.first(where: { $0.negatable && $0.name == name.dropFirst(3) })
    {
      if let attached {
        throw UsageError(UsageWords.unexpectedValue(option: "--" + name, value: attached))
      }
      typed.append((spec, "--" + name))
      negated.insert(spec.name)
      given[spec.name] = nil
    } else {
      let names = table.options.flatMap { $0.negatable ? [$0.name, "no-" + $0.name] : [$0.name] }
      let nearest = SpellingSuggestion.name(to: name, in: names).map { "--" + $0 }
      throw .unknownOption("--" + name, nearest: table.suggestion(of: "--" + name) ?? nearest)
    }
  }

  /// The best guess at the command while parsing is still in progress.
  private var commandName: String {
    (operands.map(\.word) + words).first(where: table.commandNames.contains)
      ?? table.defaultCommand
  }

  private mutating func parseShortOptions(_ word: String) throws(UsageError) {
    var letters = word.dropFirst()
    while let letter = letters.popFirst() {
      let spelling = "-\(letter)"
      guard let spec = table.options.first(where: { $0.short == letter }) else {
        // `-output` may be a long option with one dash, but the letters after a known short option are not.
        let isName = letters.count == word.count - 2
        let nearest = SpellingSuggestion.name(
          to: String(word.dropFirst()), in: table.options(of: commandName).map(\.name))
        throw .unknownOption(
          isName || nearest != nil ? word : spelling,
          nearest: table.suggestion(of: word) ?? nearest.map { "--" + $0 })
      }
      var attached: String?
      if spec.value != .flag, !letters.isEmpty { (attached, letters) = (String(letters), "") }
      try addOption(spec, spelled: spelling, attached: attached)
    }
  }

  private mutating func addOption(
    _ spec: OptionSpec, spelled spelling: String, attached: String?
  ) throws(UsageError) {
    typed.append((spec, spelling))
    negated.remove(spec.name)
    guard let placeholder = spec.value.placeholder else {
      if let attached {
        throw UsageError(UsageWords.unexpectedValue(option: spelling, value: attached))
      }
      given[spec.name, default: []].append("")
      return
    }
    guard let value = attached ?? nextValue(), !value.isEmpty else {
      throw .missingValue(option: spelling, placeholder: placeholder)
    }
    try check(value, of: spec, spelled: spelling)
    if !spec.repeats, given[spec.name] != nil {
      throw UsageError(UsageWords.repeated(option: spelling))
    }
    given[spec.name, default: []].append(value)
  }

  /// Consumes the next argument as a value unless it starts with `--`, so that a forgotten value does not swallow an
  /// option.
  ///
  /// `-15m` and `-` are values.
  private mutating func nextValue() -> String? {
    guard let next = words.first, !next.hasPrefix("--") else { return nil }
    return words.popFirst()
  }

  private func check(
    _ value: String, of spec: OptionSpec, spelled spelling: String
  ) throws(UsageError) {
    var nearest: String?
    let fits: Bool
    switch spec.value {
    case .flag, .text: fits = true
    case .choice(let words):
      fits = words.contains(value)
      nearest = fits ? nil : SpellingSuggestion.name(to: value, in: words)
    case .language(let words):
      fits = words.contains { value.lowercased().prefix { $0.isLetter } == $0 }
    case .integer(_, let range): fits = Int(value).map { range.contains($0) } ?? false
    case .duration: fits = DurationArgument.milliseconds(value) != nil
    case .time: fits = TimeArgument(value) != nil
    case .pair: fits = ParsedArguments.pair(value) != nil
    }
    if !fits {
      throw UsageError(
        UsageWords.badValue(option: spelling, value: value, expected: spec.value.expectation),
        nearest: nearest)
    }
  }

  // MARK: Commands

  private mutating func selectCommand(
    _ exists: (String) -> Bool
  ) throws(UsageError) -> (CommandSpec, named: Bool) {
    if let (word, literal) = operands.first, !literal {
      if table.commandNames.contains(word) {
        operands.removeFirst()
        return (try selectRow(of: word), true)
      }
      guard word == "-" || word.contains("/") || word.contains("=") || exists(word) else {
        let command =
          table.suggestion(of: word) ?? SpellingSuggestion.name(to: word, in: table.commandNames)
        // With the sources in a cluster file, the word is the subject.
        if command == nil, given["cluster"] != nil { return (row(table.defaultCommand), false) }
        // `nacoscope 10.0.4.1 logs`: suggest putting the subject after the logs.
        let logs = operands.dropFirst().map(\.word)
        let swapped = ([table.program] + logs + [word]).joined(separator: " ")
        let canSwap = !logs.isEmpty && logs.allSatisfy(exists)
        throw UsageError(
          UsageWords.unknownCommand(word: word), nearest: command ?? (canSwap ? swapped : nil))
      }
    }
    return (row(table.defaultCommand), false)
  }

  /// Looks up a command, consuming the next operand if it has subcommands; the first of those is the default.
  private mutating func selectRow(of name: String) throws(UsageError) -> CommandSpec {
    let rows = table.rows(of: name)
    if let only = rows.first, only.words.count == 1 { return only }
    guard let verb = operands.first?.word else { return row(name) }
    if let found = rows.first(where: { $0.words.last == verb }) {
      operands.removeFirst()
      return found
    }
    let verbs = rows.compactMap(\.words.last)
    let list = UsageError.list(verbs)
    throw UsageError(
      UsageWords.unknownVerb(command: name, verb: verb, verbs: list),
      nearest: SpellingSuggestion.name(to: verb, in: verbs))
  }

  private func row(_ name: String) -> CommandSpec {
    table.rows(of: name).first ?? CommandSpec(words: [name])
  }

  private func checkOptions(of command: CommandSpec) throws(UsageError) {
    guard let name = command.words.first else { return }
    for (spec, spelling) in typed where !spec.commands.contains(name) {
      let other = table.options(of: name).map(\.spelling).first { $0 == table.synonyms[spelling] }
      let commands = UsageError.list(table.commandNames.filter(spec.commands.contains))
      throw UsageError(UsageWords.foreignOption(name: spelling, commands: commands), nearest: other)
    }
  }

  private func checkOperands(of command: CommandSpec) throws(UsageError) {
    // A cluster file may supply the sources instead.
    let areNamed = typed.contains { $0.spec.name == "cluster" }
    if operands.count < command.count.lowerBound, !areNamed {
      var error = UsageError(
        UsageWords.missingOperand(command: command.name, operands: command.operands))
      error.missingOperands = command.operands
      throw error
    }
    // Only an empty subject is rejected here; an empty source is later reported as unreadable.
    if ["trace", "explain"].contains(command.name), operands.first?.word.isEmpty == true {
      throw UsageError(UsageWords.emptyOperand(command: command.name, operands: command.operands))
    }
    if operands.count > command.count.upperBound {
      let extra = operands[command.count.upperBound].word
      throw UsageError(UsageWords.extraOperand(command: command.name, operand: extra))
    }
  }
}

extension CommandTable {
  /// Parses the arguments after the program name.
  ///
  /// `exists` checks for a path, to distinguish a source from a misspelt command.
  /// - Throws: `UsageError` for the first invalid option from the left, or else for an invalid command or operand.
  package func parse(_ words: [String], exists: (String) -> Bool) throws(UsageError)
    -> ParsedArguments
  {
    var parser = CommandLineParser(self, words)
    return try parser.run(exists)
  }
}

/// A command line that was checked against the command table; `Options` interprets its values.
package struct ParsedArguments: Sendable {
  package var command: CommandSpec
  /// Whether the command was named, rather than being the default.
  package var named: Bool
  /// The operands in order, without the command's words.
  package var operands: [String]
  /// Whether help was asked for with `-h`.
  package var wantsShortHelp: Bool
  /// The values of each option in order, keyed by long name; a flag has the value "".
  fileprivate var given: [String: [String]]
  fileprivate var negated: Set<String>

  /// Everything given for an option, in order; empty when it was not given.
  package func all(_ name: String) -> [String] { given[name] ?? [] }

  /// The value of a non-repeating option, or nil if it was not given.
  package func text(_ name: String) -> String? { given[name]?.last }

  /// Whether a flag was given and not negated afterwards.
  package func isOn(_ name: String) -> Bool { given[name] != nil }

  /// Whether `--no-NAME` was given last.
  package func isOff(_ name: String) -> Bool { negated.contains(name) }

  /// The whole number given for an option; its range was checked.
  package func integer(_ name: String) -> Int? { text(name).flatMap { Int($0) } }

  package func milliseconds(_ name: String) -> Int64? {
    text(name).flatMap { DurationArgument.milliseconds($0) }
  }

  package func time(_ name: String, now: Int64 = 0) -> TimeArgument? {
    text(name).flatMap { TimeArgument($0, now: now) }
  }

  /// The `KEY=VALUE` pairs given for an option, cut at the first `=`.
  package func pairs(_ name: String) -> [(key: String, value: String)] {
    all(name).compactMap { ParsedArguments.pair($0) }
  }

  /// Splits at the first `=`; nil if there is none or either side is empty.
  package static func pair(_ word: String) -> (key: String, value: String)? {
    guard let equals = word.firstIndex(of: "="), equals != word.startIndex else { return nil }
    let value = word[word.index(after: equals)...]
    return value.isEmpty ? nil : (String(word[..<equals]), String(value))
  }
}

/// An error in the arguments, or in a file that they name, that stops the run before any work.
package struct UsageError: Error, Sendable {
  /// The message without its `error:` prefix, which quotes the invalid input and says how to fix it.
  package let message: Bilingual
  /// The command's operand syntax, set if the error is that operands are missing.
  package var missingOperands: String?

  /// Creates an error, with `nearest` as a "did you mean" suggestion.
  package init(_ message: Bilingual, nearest: String? = nil) {
    self.message = SpellingSuggestion.text(message, nearest)
  }

  /// An error for an unknown option; `name` includes the dashes.
  package static func unknownOption(_ name: String, nearest: String?) -> UsageError {
    nearest == nil && !name.hasPrefix("--") && name.count > 2
      ? UsageError(UsageWords.optionOrFile(name: name))
      : UsageError(UsageWords.unknownOption(name: name), nearest: nearest)
  }

  package static func missingValue(option: String, placeholder: String) -> UsageError {
    UsageError(UsageWords.missingValue(option: option, placeholder: placeholder))
  }

  /// An error for a well-formed but unacceptable value; `reason` is a clause that follows the value.
  package static func refused(
    _ option: String, _ value: String, _ reason: Bilingual, nearest: String? = nil
  ) -> UsageError {
    UsageError(
      UsageWords.refusedValue(option: option, value: value, reason: reason), nearest: nearest)
  }

  /// Two options that exclude each other, with the reason as a clause.
  package static func conflict(_ first: String, _ second: String, _ reason: Bilingual) -> UsageError
  {
    UsageError(UsageWords.conflict(first: first, second: second, reason: reason))
  }

  /// Formats a quoted list: `'a'`, `'a' and 'b'`, or `'a', 'b' and 'c'`.
  static func list(_ words: [String]) -> Bilingual {
    let quoted = words.map { "'\($0)'" }
    let chinese = quoted.joined(separator: "、")
    guard let last = quoted.last, quoted.count > 1 else {
      return Bilingual(quoted.first ?? "none", chinese)
    }
    return Bilingual(quoted.dropLast().joined(separator: ", ") + " and " + last, chinese)
  }
}

extension OptionValueKind {
  /// Describes the expected value, to complete the message "'x' is not …" (in Chinese "应为…").
  var expectation: Bilingual {
    switch self {
    case .flag: UsageWords.flag
    case .text: UsageWords.text
    case .choice(let words), .language(let words): UsageWords.oneOf(words: Language.list(words))
    case .integer(_, let range):
      range.upperBound == Int.max
        ? UsageWords.numberFrom(least: range.lowerBound)
        : UsageWords.numberBetween(least: range.lowerBound, most: range.upperBound)
    case .duration: UsageWords.duration
    case .time: UsageWords.time
    case .pair(let shape): UsageWords.pair(shape: shape)
    }
  }
}
