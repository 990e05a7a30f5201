package import Primitives

extension CommandTable {
  /// The short help for `-h`, which fits on one screen.
  package func shortHelp(in language: Language, width: Int = 80) -> String {
    HelpFormatter(language, width).paragraphs(
      "\(program) \(language.pick(says))\n\n\(language.pick(summary))\n\n"
        + language.pick(HelpWords.moreThanShort))
  }

  /// The text of `--help`: first examples, the commands without one, severities and exit statuses.
  package func overview(in language: Language, width: Int = 80) -> String {
    let help = HelpFormatter(language, width)
    let examples = language.pick(summary)
    let others = commands.filter { !commandsInSummary.contains($0.name) }
    return [
      help.paragraphs("\(program) \(language.pick(says))\n\n\(examples)"),
      help.list(HelpWords.otherCommands, others.map { ($0.name, $0.says) }, column: 18),
      help.paragraphs(language.pick(epilogue)),
      help.paragraphs(language.pick(HelpWords.moreThanOverview)),
    ].joined(separator: "\n")
  }

  /// The text of `help all`: usage, commands, all options, exit status, examples.
  package func help(in language: Language, width: Int = 100) -> String {
    let help = HelpFormatter(language, width)
    let parts = [
      help.paragraphs("\(program) \(language.pick(says))"), usage(of: commands, help),
      help.list(HelpWords.commands, commands.map { ($0.name, $0.says) }),
    ]
    let end = [
      help.paragraphs(language.pick(epilogue)),
      examples(commands.prefix(1).flatMap(\.examples), help),
    ]
    return (parts + optionHelp(options, formats: [], help) + end).joined(separator: "\n")
  }

  /// The help of the command or subcommand named by `words`; nil if there is no such command.
  ///
  /// With `isShort`, details and options are omitted.
  package func help(
    of words: [String], isShort: Bool = false, in language: Language, width: Int = 100
  ) -> String? {
    let rows = commands.filter { $0.words.starts(with: words) }
    guard let first = rows.first, let name = first.words.first, !words.isEmpty else { return nil }
    let help = HelpFormatter(language, width)
    var parts = [
      usage(of: rows, help),
      rows.count > 1
        ? help.list(HelpWords.commands, rows.map { ($0.name, $0.says) })
        : help.paragraphs(language.pick(first.says.asSentence)),
      examples(rows.flatMap(\.examples), help),
    ]
    if isShort {
      parts.append(language.pick(HelpWords.more) + "\(program) help \(name)\n")
    } else {
      parts.append(help.paragraphs(language.pick(first.details)))
      parts += optionHelp(options(of: name), formats: first.formats, help)
    }
    return parts.filter { $0 != "\n" }.joined(separator: "\n")
  }

  private func usage(of commands: [CommandSpec], _ help: HelpFormatter) -> String {
    help.heading(HelpWords.usage)
      + commands.map { command in
        let name = command.name == defaultCommand ? "[\(command.name)]" : command.name
        let operands = command.operands.isEmpty ? "" : " " + command.operands
        return "  \(program) \(name) [OPTION…]\(operands)\n"
      }.joined()
  }

  private func examples(_ lines: [String], _ help: HelpFormatter) -> String {
    help.heading(HelpWords.examples) + lines.map { "  \(program) \($0)\n" }.joined()
  }

  /// Renders one list per option group; `formats` holds the command's formats and is empty in the general help.
  private func optionHelp(_ options: [OptionSpec], formats: [String], _ help: HelpFormatter)
    -> [String]
  {
    OptionGroup.allCases.compactMap { group in
      let rows = options.filter { $0.group == group }.map { option in
        var option = option
        if option.name == "format" {
          option.value = formats.isEmpty ? .text("FORMAT") : .choice(formats)
          if formats.isEmpty { option.says = HelpWords.seeFormats(says: option.says) }
        }
        return (HelpFormatter.spelling(option), HelpFormatter.remark(option))
      }
      return rows.isEmpty ? nil : help.list(group.words, rows)
    }
  }
}

/// Lays out help in one language for a terminal of some width.
struct HelpFormatter {
  /// Where the second column of commands and options begins.
  private static let column = 30
  /// The minimum width of the second column, in terminal cells; with less space it moves below the first.
  private static let minColumnWidth = 40

  private let language: Language
  /// The maximum line width, in terminal cells.
  private let width: Int

  init(_ language: Language, _ width: Int) {
    self.language = language
    self.width = min(width, 100)
  }

  /// Formats an option as `-o, --output FILE`, padding with spaces if it has no short form.
  static func spelling(_ option: OptionSpec) -> String {
    (option.short.map { "-\($0), " } ?? "    ") + option.spelling
      + (option.value.placeholder.map { " " + $0 } ?? "")
  }

  static func remark(_ option: OptionSpec) -> Bilingual {
    option.repeats ? HelpWords.repeats(says: option.says) : option.says
  }

  /// Formats a section title, followed by a colon.
  func heading(_ title: Bilingual) -> String {
    language.pick(title + Bilingual(":\n", "：\n"))
  }

  /// Names and remarks in two columns, under a title.
  func list(_ title: Bilingual, _ rows: [(String, Bilingual)], column: Int = Self.column) -> String
  {
    heading(title)
      + rows.map { row("  " + $0, language.pick($1), at: column) }.joined()
  }

  /// Wraps text, treating an indented line that contains two consecutive spaces as a two-column row.
  func paragraphs(_ text: String) -> String {
    text.split(separator: "\n", omittingEmptySubsequences: false).map { line in
      guard line.hasPrefix("  "), let gap = line.dropFirst(2).firstRange(of: "  ") else {
        return row("", String(line), at: 0)
      }
      let right = line[gap.upperBound...].drop { $0 == " " }
      let column = TextColumns.width(String(line[..<right.startIndex]))
      return row(String(line[..<gap.lowerBound]), String(right), at: column)
    }.joined()
  }

  /// Formats a name and its wrapped description side by side; a name that is too wide gets a line of its own.
  private func row(_ left: String, _ right: String, at column: Int) -> String {
    let indent = width - column < HelpFormatter.minColumnWidth ? min(column, 10) : column
    let isAlone = !left.isEmpty && TextColumns.width(left) > indent - 2
    let first = isAlone ? nil : TextColumns.padded(left, indent)
    let lines = TextColumns.wrapped(right, first: first, indent: indent, width: width)
    return ((isAlone ? [left] : []) + lines).map { $0 + "\n" }.joined()
  }
}

extension CommandTable {
  /// Renders the help as a manual page in man(7) format.
  ///
  /// A paragraph shared by several commands appears once, as the description.
  package func manualPage(version: String, in language: Language) -> String {
    let page = ManualPage(language: language)
    var text = ".TH \(program.uppercased()) 1 \"\" \"\(program) \(version)\" "
    text += "\"\(page.text(HelpWords.userCommands))\"\n"
    // Chinese has no spaces to stretch, so turn off justification.
    if language == .zh { text += ".ad l\n.ds AD l\n" }
    text += page.heading(HelpWords.manName) + "\(program) \\- \(page.text(says))\n"
    text += page.heading(HelpWords.manSynopsis) + ".nf\n"
    for command in commands { text += usage(of: command) + "\n" }
    text += ".fi\n"

    let paragraphs = commands.flatMap { page.paragraphs($0.details) }
    let shared = paragraphs.filter { one in paragraphs.count { $0 == one } > 1 }
    if let first = shared.first {
      text += page.heading(HelpWords.manDescription) + ManualPage.filled(first)
    }
    text += page.heading(HelpWords.manCommands)
    for command in commands {
      text += ".TP\n\(Roff.bold(command.name)) \(Roff.text(command.operands))\n"
      text += ManualPage.filled(language.pick(command.says.asSentence))
      for paragraph in page.paragraphs(command.details) where !shared.contains(paragraph) {
        text += ".IP\n" + ManualPage.filled(paragraph)
      }
      if !command.formats.isEmpty {
        let formats = HelpWords.formats(formats: Language.list(command.formats))
        text += ".IP\n" + ManualPage.filled(language.pick(formats))
      }
    }

    text += page.heading(HelpWords.manOptions)
    var group: OptionGroup?
    for option in options {
      if option.group != group {
        group = option.group
        text += ".SS \(page.text(option.group.words))\n"
      }
      text += ".TP\n\(ManualPage.spelling(option))\n"
      text += ManualPage.filled(language.pick(HelpFormatter.remark(option).asSentence))
      let known = commandNames.filter(option.commands.contains)
      if known.count < commandNames.count { text += page.commands(known) }
    }
    for section in page.paragraphs(epilogue) { text += page.section(section) }
    let examples = commands.flatMap(\.examples).map { "\(program) \($0)\n" }.joined()
    return text + page.section(HelpFormatter(language, 100).heading(HelpWords.examples) + examples)
  }

  private func usage(of command: CommandSpec) -> String {
    let name =
      command.name == defaultCommand ? "[\(Roff.bold(command.name))]" : Roff.bold(command.name)
    let operands = command.operands.isEmpty ? "" : " " + Roff.text(command.operands)
    return "\(Roff.bold(program)) \(name) [\(Roff.italic("OPTION"))\\[u2026]]\(operands)"
  }
}

private struct ManualPage {
  let language: Language

  func text(_ text: Bilingual) -> String { Roff.text(language.pick(text)) }

  func heading(_ title: Bilingual) -> String { ".SH \(text(title))\n" }

  func paragraphs(_ text: Bilingual) -> [String] {
    language.pick(text).split(separator: "\n\n").map(String.init)
  }

  func commands(_ names: [String]) -> String {
    let names = names.map(Roff.bold)
    return language == .zh
      ? Roff.text("适用于 ") + names.joined(separator: Roff.text("、")) + Roff.text("。") + "\n"
      : "Works with " + names.joined(separator: ", ") + ".\n"
  }

  /// Renders text as a manual section whose title is the first line, such as `Exit status:`.
  func section(_ text: String) -> String {
    let lines = text.split(separator: "\n")
    let title = lines.first ?? ""
    return ".SH \(Roff.text(String(title.dropLast()).uppercased()))\n.nf\n"
      + lines.dropFirst().map { Roff.text(String($0.drop { $0 == " " })) + "\n" }.joined() + ".fi\n"
  }

  static func filled(_ paragraph: String) -> String { Roff.filled(paragraph) + "\n" }

  static func spelling(_ option: OptionSpec) -> String {
    (option.short.map { Roff.bold("-\($0)") + ", " } ?? "") + Roff.bold(option.spelling)
      + (option.value.placeholder.map { " " + Roff.italic($0) } ?? "")
  }
}

/// Formats text as troff markup, following groff_man(7) and groff_char(7).
enum Roff {
  static func bold(_ text: String) -> String { "\\fB\(Roff.text(text))\\fR" }
  static func italic(_ text: String) -> String { "\\fI\(Roff.text(text))\\fR" }

  /// Escapes a paragraph and adds break points to Chinese text, since troff breaks lines only at spaces.
  static func filled(_ text: String) -> String {
    var broken = ""
    var last: Character = "\n"
    for character in text {
      let isWide = [last, character].contains { TextColumns.width(String($0)) > 1 }
      if isWide, !"（《「 \n".contains(last), !"。，、；：）》」！？ \n".contains(character) {
        broken += "\u{200B}"
      }
      broken.append(character)
      last = character
    }
    return Roff.text(broken)
  }

  /// Escapes text so that troff prints it literally and dashes can be copied as ASCII.
  static func text(_ text: String) -> String {
    var result = ""
    var startsLine = true
    for scalar in text.unicodeScalars {
      switch scalar {
      case "\\": result += "\\e"
      case "-": result += "\\-"
      case "'": result += "\\(aq"
      case "`": result += "\\(ga"
      case "^": result += "\\(ha"
      case "~": result += "\\(ti"
      case "\u{200B}": result += "\\:"
      case "." where startsLine: result += "\\&."
      // Leave Chinese characters unescaped: whatis(1) reads the title without troff.
      case _ where scalar.isASCII || scalar.value >= 0x3000: result.unicodeScalars.append(scalar)
      default:
        let digits = String(scalar.value, radix: 16, uppercase: true)
        result += "\\[u\(String(repeating: "0", count: max(0, 4 - digits.count)))\(digits)]"
      }
      startsLine = scalar == "\n"
    }
    return result
  }
}
