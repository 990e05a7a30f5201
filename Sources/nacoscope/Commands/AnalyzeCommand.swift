import Arguments
import Console
import Detectors
import Following
import Glibc
import Outputs
import Primitives

/// `nacoscope [analyze] SOURCE…`: read everything, write the report.
enum AnalyzeCommand {
  private static let manyFindings = 1_000

  static func run(
    _ options: Options, _ processEnvironment: ProcessEnvironment, _ engine: some AnalysisEngine
  ) throws(UsageError) -> ExitStatus {
    let known = try KnownIssuesFile.entries(options.knownFile, rules: engine.rules.map(\.id))
    var report = try engine.analyze(options, processEnvironment)
    // The large arrays of the diagnosis cannot use the small blocks that the analysis has freed.
    if report.findings.count > manyFindings { ProcessMemory.trim() }
    try UsageError.check(report, options)
    options.cluster?.complete(&report)
    report.match(known)
    printInputProblems(report, options, processEnvironment)
    var diagnosis = Diagnosis(report)
    if let number = options.incident {
      guard let part = diagnosis.only(incident: number) else {
        let count = diagnosis.numbers.count
        processEnvironment.printError(
          number > count
            ? RunWords.unknownIncident(number: number, count: count)
            : RunWords.hiddenIncident(number: number))
        return .incomplete
      }
      diagnosis = part
    }
    for case let name? in [options.service, options.about] {
      guard checkSubject(name, in: diagnosis.facts, processEnvironment) else { return .incomplete }
      diagnosis = diagnosis.about(InputText(name))
    }
    var knownWarnings = KnownIssueWarnings(options: options)
    knownWarnings.warn(diagnosis.facts, isLast: true, processEnvironment)
    var writing = ReportWriter(options, processEnvironment)
    writing.rendering.explainExitStatus(of: diagnosis, options)
    let complete = writing.write(diagnosis)
    if processEnvironment.outIsTerminal, options.verbosity != .quiet {
      processEnvironment.endPaging()
      if options.outputs.contains(OutputDestination(path: nil, format: .brief)) {
        processEnvironment.printMessage(RunWords.fullReport)
      } else if options.outputs.allSatisfy({ $0.path != nil }) {
        // Without the verdict, exit status 1 would look like a failure of the program.
        processEnvironment.printMessage(
          ShortAnswerText.verdict(diagnosis, writing.rendering.options))
      }
    }
    return complete ? ExitStatus(of: diagnosis, options) : .incomplete
  }

  /// Returns false, and prints an error, if the logs do not mention `name`.
  ///
  /// An answer about the whole cluster, or about nothing, could be taken for an all-clear.
  static func checkSubject(
    _ name: String, in facts: Facts, _ processEnvironment: ProcessEnvironment
  ) -> Bool {
    if facts.mentions(InputText(name)) { return true }
    processEnvironment.printError(RunWords.unknownSubject(about: name))
    processEnvironment.suggest(facts.names(similarTo: InputText(name)))
    processEnvironment.printMessage(RunWords.findSubject)
    return false
  }

  /// Prints unreadable inputs to stderr, and with `-v` also the logs that were read or skipped and each error's disposition.
  static func printInputProblems(
    _ report: Facts, _ options: Options, _ processEnvironment: ProcessEnvironment,
    except printed: Set<Facts.InputProblem> = []
  ) {
    guard options.verbosity != .quiet else { return }
    for problem in report.inputProblems where !printed.contains(problem) {
      processEnvironment.printMessage(problem)
    }
    if options.verbosity == .verbose { printLogDetails(report, processEnvironment) }
  }

  /// Says on stderr that older logs were left unread, for the commands whose output has no place for it.
  static func printOlderLogsNote(
    _ report: Facts, _ options: Options, _ processEnvironment: ProcessEnvironment
  ) {
    guard options.verbosity != .quiet, let note = report.olderLogsNote else { return }
    processEnvironment.printMessage(note)
  }

  private static func printLogDetails(_ report: Facts, _ processEnvironment: ProcessEnvironment) {
    let redactor = processEnvironment.redactor
    for node in report.nodes {
      for log in node.logs {
        processEnvironment.printMessage(
          RunWords.logRead(
            node: redactor(node.id), log: log.log, files: log.files, bytes: log.bytes,
            records: log.records,
            matched: log.matched, known: log.known, unmatched: log.unmatched))
      }
    }
    for error in report.errorDecisions {
      processEnvironment.printMessage(
        RunWords.errorDecision(
          node: redactor(error.node), pattern: error.patterns.joined(separator: " + "),
          records: error.records,
          disposition: error.disposition.rawValue, rule: error.rule))
    }
    for file in report.skipped {
      let message = file.reason.message(bytes: file.bytes, files: 1)
      let reason = redactor(message.text(in: processEnvironment.language))
      processEnvironment.printMessage(
        RunWords.notRead(
          file: redactor(file.file), code: file.reason.rawValue, bytes: file.bytes,
          reason: reason.replacing("`", with: "'")))
    }
  }
}

/// `nacoscope follow SOURCE…`: findings on stdout as they become certain, the files of `-o` kept up to date.
enum FollowCommand {
  static func run(
    _ options: Options, _ processEnvironment: ProcessEnvironment, _ engine: some AnalysisEngine
  ) throws(UsageError) -> ExitStatus {
    processEnvironment.endGracefully()
    processEnvironment.reloadOnHangup()
    var writing = ReportWriter(options, processEnvironment)
    let known = try KnownIssuesFile.entries(options.knownFile, rules: engine.rules.map(\.id))
    var knownWarnings = KnownIssueWarnings(options: options)
    let settings = options.followSettings(processEnvironment)
    let output = FollowOutput(settings, processEnvironment)
    var session = try FollowSession(
      settings, processEnvironment, printingTo: output, as: writing.rendering.options(for: nil),
      alertingAs: writing.rendering.options
    ) { report in
      var report = report
      options.cluster?.complete(&report)
      knownWarnings.warn(report, isLast: false, processEnvironment)
      _ = writing.write(Diagnosis(report), toStandardOutput: false, isKept: true)
    }
    session.known = known
    guard var report = try engine.follow(options, session) else {
      processEnvironment.printMessage(RunWords.stoppedEarly)
      return [SIGINT, SIGHUP].contains(processEnvironment.signal()) ? .interrupted : .finished
    }
    // After a signal, the logs may not have reached the requested time range yet.
    if processEnvironment.signal() == 0 { try UsageError.check(report, options) }
    // The engine has printed the problems that it knows of.
    let printed = Set(report.inputProblems)
    options.cluster?.complete(&report)
    AnalyzeCommand.printInputProblems(report, options, processEnvironment, except: printed)
    knownWarnings.warn(report, isLast: true, processEnvironment)
    // The findings are already on stdout; only `-o -` adds the report after them.
    let diagnosis = Diagnosis(report)
    let complete = writing.write(diagnosis, toStandardOutput: options.outputsAreNamed)
    switch processEnvironment.signal() {
    case SIGINT, SIGHUP: return .interrupted
    // SIGTERM is the normal way to stop a service.
    case SIGTERM: return .finished
    default: return complete && !output.hasFailed ? ExitStatus(of: diagnosis, options) : .incomplete
    }
  }
}
