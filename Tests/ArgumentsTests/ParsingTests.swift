import Arguments
import Testing

/// A command line and its expected parse result.
struct ParsingCase: Sendable, CustomTestStringConvertible {
  var words: [String]
  var command: String
  var operands: [String] = []
  var values: [String: [String]] = [:]
  var testDescription: String { words.joined(separator: " ") }
}

/// Parses against the tool's own table; only `logs` and `trace.d` exist.
func parse(_ words: [String]) throws(UsageError) -> ParsedArguments {
  try CommandTable.sample.parse(words) { $0 == "logs" || $0 == "trace.d" }
}

@Suite("Arguments are parsed into a command, operands and options")
struct ParsingTests {
  @Test(
    "valid command lines are parsed",
    arguments: [
      ParsingCase(words: ["logs"], command: "analyze", operands: ["logs"]),
      ParsingCase(words: ["./follow"], command: "analyze", operands: ["./follow"]),
      ParsingCase(words: ["n1=here"], command: "analyze", operands: ["n1=here"]),
      ParsingCase(words: ["-"], command: "analyze", operands: ["-"]),
      ParsingCase(words: ["--", "follow"], command: "analyze", operands: ["follow"]),
      ParsingCase(words: ["analyze", "gone"], command: "analyze", operands: ["gone"]),
      ParsingCase(
        words: ["trace", "10.0.1.21", "logs"], command: "trace", operands: ["10.0.1.21", "logs"]),
      ParsingCase(words: ["trace.d"], command: "analyze", operands: ["trace.d"]),
      ParsingCase(words: ["patterns", "check"], command: "patterns check"),
      ParsingCase(words: ["patterns"], command: "patterns list"),
      ParsingCase(words: ["rules"], command: "rules list"),
      ParsingCase(
        words: ["patterns", "show", "raft.leader"], command: "patterns show",
        operands: ["raft.leader"]),
      ParsingCase(
        words: ["-q", "follow", "logs"], command: "follow", operands: ["logs"],
        values: ["quiet": [""]]),
      ParsingCase(
        words: ["-qv", "logs"], command: "analyze", operands: ["logs"],
        values: ["quiet": [""], "verbose": [""]]),
      ParsingCase(
        words: ["-oa.json", "logs", "-o", "b.md", "--output=c=d.txt"], command: "analyze",
        operands: ["logs"], values: ["output": ["a.json", "b.md", "c=d.txt"]]),
      ParsingCase(
        words: ["-qo", "a.md", "logs"], command: "analyze", operands: ["logs"],
        values: ["output": ["a.md"]]),
      ParsingCase(
        words: ["-o-", "logs"], command: "analyze", operands: ["logs"], values: ["output": ["-"]]),
      ParsingCase(
        words: ["-o", "-", "logs"], command: "analyze", operands: ["logs"],
        values: ["output": ["-"]]),
      ParsingCase(
        words: ["logs", "--since", "-15m", "--until=2026-05-20 21:24"], command: "analyze",
        operands: ["logs"], values: ["since": ["-15m"], "until": ["2026-05-20 21:24"]]),
      ParsingCase(
        words: ["logs", "--clock", "node2=-0.25s", "--clock=node3=+4s"], command: "analyze",
        operands: ["logs"], values: ["clock": ["node2=-0.25s", "node3=+4s"]]),
      ParsingCase(
        words: ["logs", "--", "-q"], command: "analyze", operands: ["logs", "-q"],
        values: ["quiet": []]),
      ParsingCase(
        words: ["follow", "logs", "--until-idle", "2.5", "--state", "s"], command: "follow",
        operands: ["logs"], values: ["until-idle": ["2.5"], "state": ["s"]]),
      ParsingCase(words: ["trace", "--help"], command: "trace"),
      ParsingCase(words: ["patterns", "--help"], command: "patterns list"),
    ]) func words(_ line: ParsingCase) throws
  {
    let parsed = try parse(line.words)
    #expect(parsed.command.name == line.command)
    #expect(parsed.operands == line.operands)
    for (name, expected) in line.values {
      #expect(parsed.all(name) == expected, "--\(name)")
    }
  }

  @Test("an option is off only if it was negated") func negation() throws {
    #expect(try parse(["--no-redact", "logs"]).isOff("redact"))
    #expect(try !parse(["--no-redact", "--redact", "logs"]).isOff("redact"))
    #expect(try !parse(["logs"]).isOff("redact"))
  }

  @Test("values are converted to their types") func typed() throws {
    let parsed = try parse(["follow", "logs", "--until-idle", "1.5", "--since", "-2h", "-vv"])
    #expect(parsed.milliseconds("until-idle") == 1500)
    #expect(parsed.time("since") == .before(7_200_000))
    #expect(parsed.all("verbose").count == 2)
    #expect(parsed.text("state") == nil)
    let limits = try parse(["--limit", "sync-delay.ms=4000", "logs"]).pairs("limit")
    #expect(limits.map(\.key) == ["sync-delay.ms"] && limits.map(\.value) == ["4000"])
  }

  @Test("an explicit command is distinguished from the default") func named() throws {
    #expect(try parse(["analyze", "logs"]).named)
    #expect(try !parse(["logs"]).named)
  }
}

@Suite("Duration and time arguments")
struct TimeArgumentTests {
  @Test(
    arguments: [
      ("3", 3000), ("0.5", 500), ("250ms", 250), ("1.5s", 1500), ("15m", 900_000),
      ("2h", 7_200_000),
      ("1d", 86_400_000), ("0.0005", 0), ("", nil), ("s", nil), ("1.", nil), (".5", nil),
      ("1x", nil),
      ("-1", nil), ("1.2.3", nil), ("99999999999", nil),
    ] as [(String, Int64?)]) func durations(_ word: String, _ expected: Int64?)
  {
    #expect(DurationArgument.milliseconds(word) == expected)
  }

  @Test("a sign is accepted only for signed durations") func signs() {
    #expect(DurationArgument.milliseconds("+1.5s", signed: true) == 1500)
    #expect(DurationArgument.milliseconds("-200ms", signed: true) == -200)
    #expect(DurationArgument.milliseconds("+1.5s") == nil)
    #expect(DurationArgument.milliseconds("+-1", signed: true) == nil)
  }

  @Test(
    arguments: [
      ("1970-01-01T00:00:00Z", .instant(0)),
      ("2026-05-20T21:24:00+08:00", .instant(1_779_283_440_000)),
      ("2026-05-20T13:24:00.250Z", .instant(1_779_283_440_250)),
      ("2026-05-20 21:24 +0800", nil),
      ("2026-05-20 21:24:00+0800", .instant(1_779_283_440_000)),
      ("2026-05-20 13:24", .local(1_779_283_440_000)),
      ("2026-05-20 13:24:00,250", .local(1_779_283_440_250)),
      ("2024-02-29", .local(1_709_164_800_000)),
      ("2026-02-29", nil), ("2026-13-01", nil), ("2026-05-20 24:00", nil), ("2026-05-20 21", nil),
      ("21:24", .timeOfDay(77_040_000)), ("21:64", nil), ("tomorrow", nil), ("", nil), ("-", nil),
      ("-15", .before(15_000)),
      ("-15m", .before(900_000)), ("--15m", nil), ("15m", .before(900_000)),
      ("2h ago", .before(7_200_000)), ("15", nil), ("today", .local(172_800_000)),
      ("yesterday", .local(86_400_000)),
    ] as [(String, TimeArgument?)]) func moments(_ word: String, _ expected: TimeArgument?)
  {
    #expect(TimeArgument(word, now: 200_000_000) == expected)
  }
}
