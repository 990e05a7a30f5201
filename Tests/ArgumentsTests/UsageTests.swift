import Arguments
import Primitives
import Testing

@Suite("Usage errors suggest a fix")
struct UsageTests {
  @Test(arguments: [
    ("--formt json logs", "unknown option '--formt'; did you mean '--format'?"),
    ("--redakt logs", "unknown option '--redakt'; did you mean '--redact'?"),
    ("--no-redakt logs", "unknown option '--no-redakt'; did you mean '--no-redact'?"),
    ("--utter-nonsense", "unknown option '--utter-nonsense'"),
    ("--out f", "unknown option '--out'; did you mean '--output'?"),
    ("-f logs", "unknown option '-f'; did you mean 'follow'?"),
    ("--json logs", "unknown option '--json'; did you mean '--format json'?"),
    ("tail logs", "'tail' is neither a command nor a file or directory; did you mean 'follow'?"),
    (
      "10.0.4.1 logs",
      "'10.0.4.1' is neither a command nor a file or directory; did you mean 'nacoscope logs 10.0.4.1'?"
    ),
    ("logs --node n1", "option '--node' works only with 'events'; did you mean '--about'?"),
    ("-x logs", "unknown option '-x'"),
    ("-since logs", "unknown option '-since'; did you mean '--since'?"),
    ("-node2", "unknown option '-node2'; for a file or directory with that name, write './-node2'"),
    ("events logs -nod n1", "unknown option '-nod'; did you mean '--node'?"),
    ("-qx logs", "unknown option '-x'"),
    ("-verison", "unknown option '-verison'; did you mean '--version'?"),
    ("logs --state d", "option '--state' works only with 'follow'"),
    (
      "rules list -o f",
      "option '-o' works only with 'analyze', 'sync', 'heartbeats', 'status', 'follow', 'trace', 'events', 'collect', 'verify', 'diff' and 'fleet'"
    ),
    (
      "trace x logs --fail-on never",
      "option '--fail-on' works only with 'analyze', 'follow', 'diff' and 'fleet'"
    ),
    ("logs -o", "option '-o' needs a value: -o FILE"),
    ("logs --since --until", "option '--since' needs a value: --since TIME"),
    ("logs --output=", "option '--output' needs a value: --output FILE"),
    ("logs --quiet=yes", "option '--quiet' takes no value, but 'yes' was given"),
    ("logs --no-redact=1", "option '--no-redact' takes no value, but '1' was given"),
    (
      "logs --fail-on warnig",
      "option '--fail-on': 'warnig' is not one of info, notice, warning, critical, never; "
        + "did you mean 'warning'?"
    ),
    ("logs --lang de", "option '--lang': 'de' is not one of en, zh"),
    (
      "logs --wait soon",
      "option '--wait': 'soon' is not a duration such as 3, 0.5, 250ms, 15m"
    ),
    (
      "logs --since 21h24",
      "option '--since': '21h24' is not a time such as '2026-05-20 21:24', 21:24, 15m, yesterday"
    ),
    ("logs --clock 1.5s", "option '--clock': '1.5s' is not of the form NODE=OFFSET"),
    ("logs --lang en --lang zh", "option '--lang' was given twice; it takes one value"),
    ("folow logs", "'folow' is neither a command nor a file or directory; did you mean 'follow'?"),
    ("access.log", "'access.log' is neither a command nor a file or directory"),
    (
      "patterns chekc",
      "'patterns chekc' does not exist; the choices are 'list', 'show' and 'check'; did you mean 'check'?"
    ),
    ("rules show", "missing argument; usage: nacoscope rules show ID"),
    ("rules list all", "'rules list' does not take 'all'"),
    ("trace 10.0.0.1", "missing argument; usage: nacoscope trace WHAT SOURCE…"),
    ("-q", "missing argument; usage: nacoscope analyze SOURCE…"),
  ]) func messages(_ line: String, _ message: String) {
    let words = line.split(separator: " ").map(String.init)
    do {
      let parsed = try parse(words)
      Issue.record("accepted as \(parsed.command.name)")
    } catch {
      #expect(error.message.en == message)
    }
  }

  @Test("an empty subject is rejected", arguments: [["explain", ""], ["trace", "", "logs"]])
  func empty(_ words: [String]) {
    do {
      _ = try parse(words)
      Issue.record("accepted")
    } catch {
      #expect(
        error.message.en.hasPrefix("'\(words[0])' got an empty argument, perhaps from an unset"))
    }
  }

  @Test("validation errors are worded like parser errors") func refused() {
    #expect(
      UsageError.refused(
        "--only", "sync-dely", Bilingual("is not a rule", "不是规则"),
        nearest: "sync-delay"
      ).message.en == "option '--only': 'sync-dely' is not a rule; did you mean 'sync-delay'?")
    #expect(
      UsageError.conflict(
        "-q", "-v", Bilingual("-q asks for fewer messages, -v for more", "一个要少提示，一个要多提示")
      ).message.en
        == "'-q' and '-v' cannot be used together: -q asks for fewer messages, -v for more")
  }

  @Test(
    "the nearest name is the one with fewest typing errors",
    arguments: [
      ("anaylze", "analyze"), ("trcae", "trace"), ("pat", "patterns"), ("rulez", "rules"),
      ("xyz", nil), ("f", nil), ("", nil),
    ] as [(String, String?)]) func nearest(_ word: String, _ expected: String?)
  {
    #expect(SpellingSuggestion.name(to: word, in: CommandTable.sample.commandNames) == expected)
  }
}

@Suite("The command table is consistent")
struct CommandTableTests {
  let table = CommandTable.sample

  @Test("names are unique and exact") func names() {
    let long = table.options.map(\.name) + table.options.filter(\.negatable).map { "no-" + $0.name }
    #expect(Set(long).count == long.count)
    let short = table.options.compactMap(\.short)
    #expect(Set(short).count == short.count)
    #expect(Set(table.commands.map(\.name)).count == table.commands.count)
    for option in table.options {
      #expect(option.commands.isSubset(of: table.commandNames), "--\(option.name)")
      #expect(
        !option.commands.isEmpty && !option.says.en.hasSuffix(".")
          && !option.says.zh.hasSuffix("。"), "--\(option.name)")
    }
  }

  @Test("options of one group are adjacent") func groups() {
    var seen: [OptionGroup] = []
    for option in table.options where seen.last != option.group { seen.append(option.group) }
    #expect(Set(seen).count == seen.count)
  }

  @Test("every synonym maps to an existing command or option") func synonyms() {
    let names = table.commandNames + table.options.map { "--" + $0.name }
    for meant in table.synonyms.values {
      #expect(names.contains(String(meant.prefix { $0 != " " })))
    }
  }

  @Test("the default command exists") func defaultCommand() {
    #expect(table.commandNames.contains(table.defaultCommand))
  }
}

extension UsageError: Equatable {
  /// Compares errors by their messages.
  static func == (one: UsageError, other: UsageError) -> Bool {
    one.message == other.message
  }
}
