import Analysis
import Arguments
import Export
import Glibc
import Input
import Pipeline
import Primitives
import Reports

/// `nacoscope events SOURCE…`: every event in order, as JSON lines, CSV or an SQLite file.
enum EventsCommand {
  static func run(
    _ options: Options, _ processEnvironment: ProcessEnvironment, _ engine: some AnalysisEngine
  ) throws(UsageError) -> ExitStatus {
    guard let events = options.events else { return .usage }
    // Catch signals so that a partial file is removed before exiting.
    if events.path != nil { processEnvironment.endGracefully() }
    let writing: EventWriter
    do throws(OutputError) {
      writing = try EventWriter(options, events, processEnvironment)
    } catch {
      throw UsageError(error.message)
    }
    defer { writing.abandon() }
    var count = 0
    let outcome = try engine.events(options, processEnvironment) { row in
      count += 1
      return writing.write(row) && processEnvironment.signal() == 0
    }
    guard processEnvironment.signal() == 0 else { return .interrupted }
    try UsageError.check(outcome.report, options)
    let isWritten = writing.finish(outcome)
    AnalyzeCommand.printInputProblems(outcome.report, options, processEnvironment)
    if options.verbosity != .quiet {
      if isWritten, let file = events.file {
        processEnvironment.announce(file, isLinked: options.colours)
      }
      if count == 0 { printActiveFilters(options, events, processEnvironment) }
      printRoutineCounts(outcome, processEnvironment)
    }
    return isWritten ? ExitStatus(of: outcome.report, failOn: nil) : .incomplete
  }

  private static func printActiveFilters(
    _ options: Options, _ events: EventOptions, _ processEnvironment: ProcessEnvironment
  ) {
    var filters = events.about.map { ["--about \($0)"] } ?? []
    filters += events.filter.nodes.sorted().map { "--node \($0)" }
    filters += events.filter.kinds.map { "--kind \($0.rawValue)" }.sorted()
    if options.log != .unknown { filters.append("--log \(options.log.name)") }
    if options.since != nil { filters.append("--since") }
    if options.until != nil { filters.append("--until") }
    guard !filters.isEmpty else { return }
    processEnvironment.printMessage(RunWords.noEvent(words: filters.joined(separator: " ")))
  }

  private static func printRoutineCounts(
    _ outcome: EventExportResult, _ processEnvironment: ProcessEnvironment
  ) {
    let (beats, reads, requests) = outcome.routine
    guard beats + reads + requests > 0 else { return }
    processEnvironment.printMessage(
      RunWords.routine(beats: beats, reads: reads, requests: requests))
  }
}

/// The validated options specific to `events`.
struct EventOptions: Sendable {
  enum Format: String, Sendable, CaseIterable {
    case jsonl, csv, sqlite

    /// Infers the format from a file extension; nil if the extension is unknown.
    init?(extensionOf path: String) {
      guard let dot = path.lastIndex(of: ".") else { return nil }
      switch path[path.index(after: dot)...].lowercased() {
      case "jsonl", "ndjson", "json": self = .jsonl
      case "csv": self = .csv
      case "db", "sqlite", "sqlite3": self = .sqlite
      default: return nil
      }
    }

    var output: ToolOutputKind {
      switch self {
      case .jsonl: .events
      case .csv: .eventTable
      case .sqlite: .eventDatabase
      }
    }
  }

  var format = Format.jsonl
  /// The output file, or nil for stdout.
  var path: String?
  private var forces = false
  var file: OutputFile? { path.map { OutputFile($0, format.output, forces: forces) } }
  /// The subject to filter by, in the same syntax as for `trace`.
  var about: String?
  var filter = EventLog.Filter()

  /// Validates the options and checks that the output would not overwrite one of `sources`.
  /// - Throws: `UsageError` for the first invalid option.
  init(_ parsed: ParsedArguments, sources: [Options.Source]) throws(UsageError) {
    about = parsed.text("about")
    filter.nodes = Set(parsed.all("node"))
    for word in parsed.all("kind") { filter.kinds.insert(try EventOptions.kind(word)) }
    // Asking for a routine kind by name implies `--routine`.
    filter.withRoutine =
      parsed.isOn("routine") || !filter.kinds.isDisjoint(with: [.beat, .listRead])
    let paths = parsed.all("output").filter { $0 != "-" }
    if paths.count > 1 {
      throw .conflict("-o \(paths[0])", "-o \(paths[1])", RefusalWords.oneEventFile)
    }
    path = paths.first
    forces = parsed.isOn("force")
    format = try EventOptions.format(parsed.text("format"), path)
    if format == .sqlite, path == nil {
      throw .missingValue(option: "--format sqlite -o", placeholder: "FILE")
    }
    if let file { try Options.checkTargets([file], sources) }
  }

  /// Chooses the format from `--format` and the file extension, which must agree.
  ///
  /// The default is JSON lines.
  private static func format(_ word: String?, _ path: String?) throws(UsageError) -> Format {
    let inferred = path.flatMap { Format(extensionOf: $0) }
    guard let word else {
      guard let path, inferred == nil else { return inferred ?? .jsonl }
      throw .refused("-o", path, RefusalWords.noExtension(endings: ".jsonl .csv .db"))
    }
    guard let asked = Format(rawValue: word == "json" ? "jsonl" : word) else {
      throw .refused("--format", word, RefusalWords.noEventFormat)
    }
    if let inferred, let path, inferred != asked {
      throw .conflict("--format \(word)", "-o \(path)", RefusalWords.otherExtension)
    }
    return asked
  }

  /// The event kinds that `events` exports; the others are internal.
  static let knownKinds = EventKind.allCases.filter {
    !$0.isPulse && $0 != .none && $0 != .datum
  }

  private static func kind(_ word: String) throws(UsageError) -> EventKind {
    if let kind = EventKind(rawValue: word), knownKinds.contains(kind) { return kind }
    throw .refused(
      "--kind", word, RefusalWords.noKind,
      nearest: SpellingSuggestion.name(to: word, in: knownKinds.map(\.rawValue)))
  }
}

/// Streams events to stdout, or to a file that appears only once it is complete.
final class EventWriter {
  /// The output file, or nil for stdout.
  private let file: AtomicFileWriter?
  /// The SQLite database that writes `file`; nil for text formats.
  private let database: EventDatabase?
  private let text: EventTextFormat
  private let processEnvironment: ProcessEnvironment
  private let options: RenderOptions
  /// Buffered output, since a system call per event would dominate the run time.
  private var pending: [UInt8] = []
  private var hasFailed = false
  private static let flushThresholdBytes = 64 * 1024

  init(
    _ options: Options, _ events: EventOptions, _ processEnvironment: ProcessEnvironment
  ) throws(OutputError) {
    self.processEnvironment = processEnvironment
    self.options = OutputRenderer(options, processEnvironment).options
    text = events.format == .csv ? .csv : .jsonl
    file = try events.file.map { file throws(OutputError) in try AtomicFileWriter(file) }
    guard let file, events.format == .sqlite else {
      database = nil
      pending = text.head
      return
    }
    do throws(EventDatabase.Failure) { database = try EventDatabase(file.temporary) } catch {
      file.abandon()
      throw OutputError(path: file.path, reason: (error.message, error.message))
    }
  }

  /// Writes one event; returns false if the output is closed or writing failed.
  func write(_ row: EventRow) -> Bool {
    guard !hasFailed else { return false }
    if database != nil {
      return store { database throws(EventDatabase.Failure) in try database.write(row, options) }
    }
    pending += text.bytes(row, options)
    return pending.count < EventWriter.flushThresholdBytes || flush()
  }

  private func flush() -> Bool {
    defer { pending.removeAll(keepingCapacity: true) }
    guard let file else { return processEnvironment.out(pending) }
    return succeeds { () throws(OutputError) in try file.append(pending) }
  }

  /// Runs `body` on the database, if any; prints the error and returns false if it throws.
  private func store(_ body: (EventDatabase) throws(EventDatabase.Failure) -> Void) -> Bool {
    guard let database, let file else { return true }
    return succeeds { () throws(OutputError) in
      do throws(EventDatabase.Failure) { try body(database) } catch {
        throw OutputError(path: file.path, reason: (error.message, error.message))
      }
    }
  }

  /// Runs `body`; prints the error and returns false if it throws.
  private func succeeds(_ body: () throws(OutputError) -> Void) -> Bool {
    do throws(OutputError) {
      try body()
      return true
    } catch {
      hasFailed = true
      processEnvironment.printError(error.message)
      return false
    }
  }

  /// Completes the result; false when it could not be written.
  func finish(_ outcome: EventExportResult) -> Bool {
    _ = flush()
    return !hasFailed
      && store { database throws(EventDatabase.Failure) in
        try database.finish(patterns: outcome.patterns)
      }
      && succeeds { () throws(OutputError) in try file?.complete() }
  }

  /// Removes a file that was not completed.
  func abandon() { file?.abandon() }
}
