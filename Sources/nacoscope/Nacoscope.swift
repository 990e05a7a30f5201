import Arguments
import Console
import Explaining
import Export
import Following
import Input
import Outputs
import Primitives
import Remote

/// The entry point: parses the arguments, runs one subcommand and exits with its status.
@main
enum Nacoscope {
  /// The version shown by `--version` and in reports.
  static let version = "0.8.0"

  static func main() { exitProcess(run(ProcessEnvironment.process(), PipelineEngine())) }

  /// Runs the command line without touching global state, so that tests can call it.
  static func run(_ processEnvironment: ProcessEnvironment, _ engine: some AnalysisEngine)
    -> ExitStatus
  {
    var processEnvironment = processEnvironment
    do throws(UsageError) {
      return try dispatch(&processEnvironment, engine)
    } catch {
      processEnvironment.printError(error.message)
      return .usage
    }
  }

  /// Whether a command may use the pager: not if it runs indefinitely, reads stdin or is a check in a script.
  private static func isPaged(_ parsed: ParsedArguments) -> Bool {
    if parsed.isOn("help") { return true }
    return switch parsed.command.name {
    case "follow", "mcp": false
    case "status" where parsed.text("expect") != nil || parsed.isOn("watch"): false
    case "explain": !parsed.operands.isEmpty && !parsed.operands.contains("-")
    default: !parsed.operands.contains("-")
    }
  }

  /// Parses the arguments, using piped input if no source is given; nil if there are neither arguments nor input.
  private static func parse(_ processEnvironment: ProcessEnvironment) throws(UsageError)
    -> ParsedArguments?
  {
    let (table, words) = (ReportFormat.table, processEnvironment.words)
    do { return try table.parse(words, exists: processEnvironment.exists) } catch {
      if let operands = error.missingOperands, operands != "ID",
        !["mcp", "collect"].contains(words.first),
        let piped = try? table.parse(words + ["-"], exists: processEnvironment.exists),
        processEnvironment.hasInput()
      {
        return piped
      }
      if words.isEmpty { return nil }
      throw error
    }
  }

  private static func dispatch(
    _ processEnvironment: inout ProcessEnvironment, _ engine: some AnalysisEngine
  ) throws(UsageError) -> ExitStatus {
    guard let parsed = try parse(processEnvironment) else {
      return HelpCommand.hint(processEnvironment)
    }
    if isPaged(parsed) { processEnvironment.startPaging() }
    if parsed.isOn("help") { return try HelpCommand.run(of: parsed, processEnvironment) }
    if parsed.isOn("version") {
      processEnvironment.printOutput("nacoscope \(version) (PCRE2 \(engine.pcre2Version))\n")
      return .finished
    }
    var options = try Options(parsed, processEnvironment, rules: engine.rules.map(\.id))
    processEnvironment.redacts = options.redacts
    try options.readCluster(parsed.text("cluster"), processEnvironment)
    try options.checkForcedTargets(processEnvironment, engine)
    try options.readAPI(parsed, processEnvironment)
    try options.status?.check(options.sources, until: options.until)
    try options.status?.checkTerminal(options, processEnvironment)
    IneffectiveOptionWarnings.warn(options, parsed, processEnvironment)
    // The key is random until the logs are available.
    for name in options.sources.compactMap({ RemoteSource($0.location)?.name }) {
      options.mask?.learn(host: name)
    }
    processEnvironment.mask = options.mask
    if options.sources.contains(where: { RemoteSource.isAddress($0.location) }) {
      let remote = options.remoteSettings(processEnvironment)
      if options.follows {
        // The copies must be removed after a signal too.
        processEnvironment.endGracefully()
        processEnvironment.endGracefullyOnHangup()
        options.mirrors = try RemoteMirrors(options.sources, remote, processEnvironment)
      } else {
        (options.sources, options.pods) = try RemoteFetcher.sources(
          of: options.sources, remote, processEnvironment)
      }
    }
    defer { options.mirrors?.close() }
    if options.mask != nil, !options.sources.isEmpty {
      try options.readMask(processEnvironment, engine)
      processEnvironment.mask = options.mask
      options.mirrors?.setMask(options.mask)
    }
    if let status = options.status {
      return try StatusCommand.run(status, options, processEnvironment, engine)
    }
    if let question = options.question {
      return try QuestionCommand.run(question, options, processEnvironment, engine)
    }
    switch parsed.command.words.first {
    case "follow": return try FollowCommand.run(options, processEnvironment, engine)
    case "trace": return try TraceCommand.run(options, processEnvironment, engine)
    case "events": return try EventsCommand.run(options, processEnvironment, engine)
    case "collect": return try CollectCommand.run(options, processEnvironment, engine)
    case "mcp": return try MCPServer(parsed.operands, processEnvironment, engine).run()
    case "verify": return try VerifyCommand.run(options, processEnvironment, engine)
    case "diff": return DiffCommand.run(options, processEnvironment)
    case "fleet": return FleetCommand.run(options, processEnvironment, engine)
    case "explain": return try ExplainCommand.run(options, processEnvironment, engine)
    case "patterns": return try PatternsCommand.run(parsed, options, processEnvironment, engine)
    case "rules":
      return try RulesCommand.run(parsed, options, processEnvironment, engine)
    case "help": return try HelpCommand.run(parsed, options, processEnvironment, engine)
    default: return try AnalyzeCommand.run(options, processEnvironment, engine)
    }
  }
}

/// The analysis operations that subcommands use.
///
/// The program uses `PipelineEngine`; tests substitute a fake.
protocol AnalysisEngine {
  /// All rules, in listing order.
  var rules: [CatalogEntry] { get }
  /// The other names that outputs print like those of rules.
  var kinds: [CatalogEntry] { get }
  var pcre2Version: String { get }

  /// Creates the address mask, with a key derived from the logs.
  ///
  /// Standard input is spooled to a file for this, and `options` is updated to read that file.
  func mask(_ options: inout Options, _ processEnvironment: ProcessEnvironment) throws(UsageError)
    -> AddressMask

  func analyze(_ options: Options, _ processEnvironment: ProcessEnvironment) throws(UsageError)
    -> Facts
  /// Reads the existing logs and follows them until `session` requests a stop or the sources become idle.
  func follow(_ options: Options, _ session: FollowSession) throws(UsageError) -> Facts?
  /// Follows the logs until their report meets a condition or the time is up, and returns that report.
  func wait(
    _ options: Options, _ processEnvironment: ProcessEnvironment, timeoutMs: Int64,
    until isMet: (Facts) -> Bool, onWait: (Facts) -> Void
  ) throws(UsageError) -> Facts
  /// Follows the logs and shows their status on the terminal until the user quits.
  func watch(_ options: Options, _ processEnvironment: ProcessEnvironment) throws(UsageError)
  /// Reads the logs once and collects the lines about `options.subject`.
  func trace(_ options: Options, _ processEnvironment: ProcessEnvironment) throws(UsageError)
    -> TraceResult
  /// Reads the logs once and passes the selected events to `body` in order, until it returns false.
  func events(
    _ options: Options, _ processEnvironment: ProcessEnvironment,
    _ body: @escaping (EventRow) -> Bool
  ) throws(UsageError) -> EventExportResult

  /// Passes an explanation of each requested record to `body` until it returns false, and returns the unreadable
  /// inputs.
  func explain(
    _ options: Options, _ processEnvironment: ProcessEnvironment, _ body: (Explanation) -> Bool
  ) throws(UsageError) -> [Facts.InputProblem]

  /// Rereads the lines that a report cites; without `--root`, also searches `directories` for the logs.
  func verify(
    _ report: Facts, _ options: Options, _ processEnvironment: ProcessEnvironment,
    in directories: [String]
  ) throws(UsageError) -> EvidenceVerification

  /// Asks the members of the `nacos://` sources, also about the namespaces that the logs name.
  func registry(_ options: Options, _ processEnvironment: ProcessEnvironment) throws(UsageError)
    -> Registry?

  /// Finds the files of the sources.
  func files(_ options: Options, _ processEnvironment: ProcessEnvironment) throws(UsageError)
    -> SourceDiscovery

  /// The shipped patterns and those of `--patterns`.
  func patterns(_ options: Options) throws(UsageError) -> [CatalogEntry]
  /// Tests the samples of the shipped patterns, those of `--patterns` and those in `files`.
  func checkPatterns(_ files: [String], _ options: Options) throws(UsageError) -> PatternCheckResult
}

/// The result of `trace`: the log lines and timelines about one subject.
struct TraceResult {
  /// The log records and inferred facts about the subject, sorted by time, node and log.
  var rows: [TraceRow]
  var timelines: [Facts.Timeline] = []
  /// The full report, whose input problems and coverage determine the exit status.
  var report: Facts
  /// Names that the user may have meant, if there are no rows.
  var similarNames: [InputText] = []
}

struct EventExportResult {
  /// The full report, whose input problems and coverage determine the exit status.
  var report: Facts
  var routine: (beats: Int, reads: Int, requests: Int) = (0, 0, 0)
  var patterns: [(id: String, says: Bilingual)] = []
}

/// The description of a pattern or rule that `list` and `show` print.
struct CatalogEntry: Sendable {
  var id: String
  /// Former ids that `show` also accepts.
  var aliases: [String] = []
  /// The logs of a pattern, the severities of a rule, or what else the name stands for.
  var group: Bilingual
  /// A one-line summary.
  var says: Bilingual
  /// Renders the full description in a language, ending in a newline.
  var text: @Sendable (Language) -> String
}

struct PatternCheckResult: Sendable {
  var patterns: Int
  var samples: Int
  /// The failure messages, each in the form `file:line:column: …`.
  var failures: [Bilingual]
  /// Likely mistakes that do not fail the check.
  var warnings: [Bilingual] = []
}
