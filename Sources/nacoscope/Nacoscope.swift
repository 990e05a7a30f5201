import Analysis
import Arguments
import Explaining
import Export
import Reports

/// The entry point: parses the arguments, runs one subcommand and exits with its status.
@main
enum Nacoscope {
  /// The version shown by `--version` and in reports.
  static let version = "0.1.0"

  static func main() { exitProcess(run(Surroundings.process(), PipelineEngine())) }

  /// Runs the command line without touching global state, so that tests can call it.
  static func run(_ surroundings: Surroundings, _ engine: some Engine) -> ExitStatus {
    var surroundings = surroundings
    do throws(UsageError) {
      return try dispatch(&surroundings, engine)
    } catch {
      surroundings.complain(error.message)
      return .usage
    }
  }

  /// Whether a command may use the pager: not if it runs indefinitely or reads stdin.
  private static func isPaged(_ parsed: Parsed) -> Bool {
    if parsed.isOn("help") { return true }
    return switch parsed.command.name {
    case "follow", "mcp": false
    case "explain": !parsed.operands.isEmpty && !parsed.operands.contains("-")
    default: !parsed.operands.contains("-")
    }
  }

  /// Parses the arguments, using piped input if no source is given; nil if there are neither arguments nor input.
  private static func parse(_ surroundings: Surroundings) throws(UsageError) -> Parsed? {
    let (table, words) = (ReportFormat.table, surroundings.words)
    do { return try table.parse(words, exists: surroundings.exists) } catch {
      if let operands = error.missingOperands, operands != "ID",
        !["mcp", "collect"].contains(words.first),
        let piped = try? table.parse(words + ["-"], exists: surroundings.exists),
        surroundings.hasInput()
      {
        return piped
      }
      if words.isEmpty { return nil }
      throw error
    }
  }

  private static func dispatch(
    _ surroundings: inout Surroundings, _ engine: some Engine
  ) throws(UsageError) -> ExitStatus {
    guard let parsed = try parse(surroundings) else { return HelpCommand.hint(surroundings) }
    if isPaged(parsed) { surroundings.pages() }
    if parsed.isOn("help") { return try HelpCommand.run(of: parsed, surroundings) }
    if parsed.isOn("version") {
      surroundings.say("nacoscope \(version) (PCRE2 \(engine.pcre2Version))\n")
      return .finished
    }
    var options = try Options(parsed, surroundings, rules: engine.rules.map(\.id))
    surroundings.redacts = options.redacts
    try options.readCluster(parsed.text("cluster"), surroundings)
    Ineffective.tell(options, parsed, surroundings)
    if options.sources.contains(where: { RemoteSource.isAddress($0.location) }) {
      if parsed.command.name == "follow" { throw UsageError(FetchWords.notFollowed) }
      options.sources = try Fetching.sources(of: options, surroundings)
    }
    if options.mask != nil, !options.sources.isEmpty {
      try options.readMask(surroundings, engine, isGrowing: parsed.command.name == "follow")
    }
    switch parsed.command.words.first {
    case "follow": return try FollowCommand.run(options, surroundings, engine)
    case "trace": return try TraceCommand.run(options, surroundings, engine)
    case "events": return try EventsCommand.run(options, surroundings, engine)
    case "collect":
      return try CollectCommand.run(options, redacts: parsed.isOn("redact"), surroundings, engine)
    case "mcp": return try AssistantServer(parsed.operands, surroundings, engine).run()
    case "verify": return try VerifyCommand.run(options, surroundings, engine)
    case "diff": return DiffCommand.run(options, surroundings)
    case "fleet": return FleetCommand.run(options, surroundings, engine)
    case "explain": return try ExplainCommand.run(options, surroundings, engine)
    case "patterns": return try PatternsCommand.run(parsed, options, surroundings, engine)
    case "rules":
      return try Listing(kind: CardWords.rule, cards: engine.rules).run(parsed, surroundings)
    case "help": return try HelpCommand.run(parsed, options, surroundings, engine)
    default: return try AnalyzeCommand.run(options, surroundings, engine)
    }
  }
}

/// The analysis operations that subcommands use.
///
/// The program uses `PipelineEngine`; tests substitute a fake.
protocol Engine {
  /// All rules, in listing order.
  var rules: [Card] { get }
  var pcre2Version: String { get }

  /// Creates the address mask, with a key derived from the logs.
  ///
  /// Standard input is spooled to a file for this, and `options` is updated to read that file.
  func mask(_ options: inout Options, _ surroundings: Surroundings) throws(UsageError) -> Mask

  func analyze(_ options: Options, _ surroundings: Surroundings) throws(UsageError) -> Report
  /// Reads the existing logs and follows them until `session` requests a stop or the sources become idle.
  func follow(_ options: Options, _ session: FollowSession) throws(UsageError) -> Report?
  /// Reads the logs once and collects the lines about `options.subject`.
  func trace(_ options: Options, _ surroundings: Surroundings) throws(UsageError) -> Trace
  /// Reads the logs once and passes the selected events to `body` in order, until it returns false.
  func events(
    _ options: Options, _ surroundings: Surroundings, _ body: @escaping (EventRow) -> Bool
  ) throws(UsageError) -> EventOutcome

  /// Passes an explanation of each requested record to `body` until it returns false, and returns the unreadable
  /// inputs.
  func explain(
    _ options: Options, _ surroundings: Surroundings, _ body: (Explanation) -> Bool
  ) throws(UsageError) -> [Report.Trouble]

  /// Rereads the lines that a report cites; without `--root`, also searches `directories` for the logs.
  func verify(
    _ report: Report, _ options: Options, _ surroundings: Surroundings, in directories: [String]
  ) throws(UsageError) -> Verification

  /// Finds the files of the sources.
  func files(_ options: Options, _ surroundings: Surroundings) throws(UsageError) -> Discovery

  /// The shipped patterns and those of `--patterns`.
  func patterns(_ options: Options) throws(UsageError) -> [Card]
  /// Tests the samples of the shipped patterns, those of `--patterns` and those in `files`.
  func checkPatterns(_ files: [String], _ options: Options) throws(UsageError) -> PatternCheck
}

/// The result of `trace`: the log lines and timelines about one subject.
struct Trace {
  /// Sorted by time, node, log.
  var rows: [Report.TraceRow]
  var timelines: [Report.Timeline] = []
  /// The full report, whose input problems and coverage determine the exit status.
  var report: Report
}

struct EventOutcome {
  /// The full report, whose input problems and coverage determine the exit status.
  var report: Report
  var routine: (beats: Int, reads: Int, requests: Int) = (0, 0, 0)
  var patterns: [(id: String, en: String, zh: String)] = []
}

/// The description of a pattern or rule that `list` and `show` print.
struct Card: Sendable {
  var id: String
  /// Former ids that `show` also accepts.
  var aliases: [String] = []
  /// The logs of a pattern, or the severities of a rule.
  var group: Bilingual
  /// A one-line summary.
  var says: Bilingual
  /// Renders the full description in a language, ending in a newline.
  var text: @Sendable (Language) -> String
}

struct PatternCheck: Sendable {
  var patterns: Int
  var samples: Int
  /// The failure messages, each in the form `file:line:column: …`.
  var failures: [Bilingual]
  /// Likely mistakes that do not fail the check.
  var warnings: [Bilingual] = []
}

/// The callbacks and settings of a `follow` run, used from one thread.
struct FollowSession {
  /// Prints a new, worsened, healed or retracted finding with its evidence, best first.
  ///
  /// Returns false if it was not delivered because the reader is slow or gone.
  var tell: (Report.Finding, TerminalLine.Change, [Report.Evidence]) -> Bool
  /// Rewrites the `-o` files with the current report.
  var publish: (Report) -> Void
  /// Whether the run should stop, because a signal arrived or stdout was closed.
  ///
  /// Call this at least once a second.
  var stops: () -> Bool
  /// Returns true once for each request to reload the patterns.
  var reloads: () -> Bool = { false }
  /// Receives the nodes before findings are printed, so that times can be shown in their zone.
  var seeNodes: ([Report.Node]) -> Void = { _ in }
  /// Sends alerts; nil without `--alert`.
  var alarm: Alarm?
  /// The known issues, which reports list separately and other outputs suppress.
  var known: [Report.Known] = []
  var surroundings: Surroundings
}
