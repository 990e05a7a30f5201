import Arguments
import Console
import Diagnosis
import Glibc
import Pipeline
import Primitives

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
    if outcome.report.hasReadNothing, let file = events.file, file.hasContent {
      AnalyzeCommand.printInputProblems(outcome.report, options, processEnvironment)
      processEnvironment.printMessage(RunWords.leftUnchanged(file: file.path))
      return .incomplete
    }
    let isWritten = writing.finish(outcome)
    AnalyzeCommand.printOlderLogsNote(outcome.report, options, processEnvironment)
    AnalyzeCommand.printInputProblems(outcome.report, options, processEnvironment)
    if options.verbosity != .quiet {
      if isWritten, let file = events.file {
        processEnvironment.announce(file, options.verbosity, asLink: options.colours)
      }
      if count == 0 { printActiveFilters(options, events, processEnvironment) }
      printRoutineCounts(outcome, processEnvironment)
    }
    return isWritten ? ExitStatus(reading: outcome.report) : .incomplete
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
