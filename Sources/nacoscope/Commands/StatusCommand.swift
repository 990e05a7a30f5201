import Arguments
import Console
import Following
import Glibc
import Outputs
import Primitives
import Remote

/// `nacoscope status SOURCE… [WHAT]`: which nodes and consumers list which instances at the end of the logs.
enum StatusCommand {
  static func run(
    _ given: StatusOptions, _ options: Options, _ processEnvironment: ProcessEnvironment,
    _ engine: some AnalysisEngine
  ) throws(UsageError) -> ExitStatus {
    var status = given
    if status.isWatching {
      processEnvironment.endGracefully()
      try engine.watch(options, processEnvironment)
      return processEnvironment.signal() == SIGINT ? .interrupted : .finished
    }
    var report: Facts
    if let timeoutMs = status.timeoutMs {
      report = try engine.wait(options, processEnvironment, timeoutMs: timeoutMs) {
        if status.expectation?.waitingSince == nil {
          status.expectation?.waitingSince = $0.status?.at
        }
        return status.verdict(on: $0).outcome == .yes
      } onWait: {
        guard options.verbosity != .quiet else { return }
        let headline = status.verdict(on: $0).headline
        let reason = processEnvironment.redactor(headline.text(in: processEnvironment.language))
        processEnvironment.printMessage(
          StatusWords.waiting(reason: reason, seconds: (timeoutMs + 999) / 1_000))
      }
      if processEnvironment.signal() != 0 { return .interrupted }
    } else {
      report = try engine.analyze(options, processEnvironment)
    }
    try UsageError.check(report, options)
    options.cluster?.complete(&report)
    AnalyzeCommand.printInputProblems(report, options, processEnvironment)
    if options.api == nil, options.sources.count == 1, options.verbosity != .quiet,
      case let word = options.sources[0].typed, word != "-", !word.contains(where: "=/".contains),
      !processEnvironment.exists(word)
    {
      processEnvironment.printMessage(RunWords.maybeServer)
    }
    let verdict = status.verdict(on: report)
    if status.expectation != nil, verdict.outcome == .yes {
      warnOfOldLogs(report, options, processEnvironment)
    }
    var writer = ReportWriter(options, processEnvironment)
    writer.hasReadNothing = report.hasReadNothing
    let isWritten = writer.write { [report] renderer, output in
      let document = StatusDocument(report, verdict, renderer.options(for: output.path))
      if output.format == .json { return document.json }
      return Array((output.format == .markdown ? document.markdown : document.text).utf8)
    }
    if report.status?.instances.isEmpty == true, options.verbosity != .quiet {
      for case let name? in [status.query.service, status.query.what] {
        processEnvironment.suggest(report.names(similarTo: name))
      }
    }
    guard isWritten else { return .incomplete }
    return switch verdict.outcome {
    case .yes: .finished
    case .no: .findings
    case .unknown: .incomplete
    }
  }

  private static func warnOfOldLogs(
    _ report: Facts, _ options: Options, _ processEnvironment: ProcessEnvironment
  ) {
    guard options.until == nil, options.verbosity != .quiet, let at = report.status?.at,
      processEnvironment.now * 1_000 - at > WaitLoop.maxIdleMs
    else { return }
    processEnvironment.printMessage(StatusWords.oldLogs(time: RFC3339.text(at)))
  }
}
