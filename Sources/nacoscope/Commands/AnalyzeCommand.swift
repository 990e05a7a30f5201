import Analysis
import Arguments
import Glibc
import Reports

/// `nacoscope [analyze] SOURCE…`: read everything, write the report.
enum AnalyzeCommand {
  static func run(
    _ options: Options, _ surroundings: Surroundings, _ engine: some Engine
  ) throws(UsageError) -> ExitStatus {
    let known = try KnownFile.entries(options.knownFile, rules: engine.rules.map(\.id))
    var report = try engine.analyze(options, surroundings)
    try UsageError.check(report, options)
    options.cluster?.complete(&report)
    report.match(known)
    tellTroubles(report, options, surroundings)
    let isKnown = options.about.map(report.knows) ?? true
    if let about = options.about {
      if isKnown {
        report = report.about(about)
      } else {
        report.filters.removeAll { $0.option == "--about" }
        surroundings.remark(RunWords.unknownSubject(about: about))
      }
    }
    var telling = KnownTelling(options: options)
    telling.tell(report, isLast: true, surroundings)
    var writing = ReportWriting(options, surroundings)
    let complete = writing.write(report)
    if surroundings.outIsTerminal, options.talk != .quiet {
      surroundings.endPages()
      if options.outputs.contains(Output(path: nil, format: .brief)) {
        surroundings.remark(RunWords.fullReport)
      } else if options.outputs.allSatisfy({ $0.path != nil }) {
        // Without the verdict, exit status 1 would look like a failure of the program.
        surroundings.remark(ShortText.verdict(report, writing.rendering.options))
      }
    }
    return complete && isKnown ? ExitStatus(of: report, options) : .incomplete
  }

  /// Prints unreadable inputs to stderr, and with `-v` also the logs that were read or skipped.
  static func tellTroubles(_ report: Report, _ options: Options, _ surroundings: Surroundings) {
    guard options.talk != .quiet else { return }
    for trouble in report.troubles {
      surroundings.remark("\(trouble.source): \(surroundings.language.pick(trouble.says))")
    }
    if options.talk == .verbose { tellLogs(report, surroundings) }
  }

  private static func tellLogs(_ report: Report, _ surroundings: Surroundings) {
    for node in report.nodes {
      for log in node.logs {
        surroundings.remark(
          RunWords.logRead(
            node: node.id, log: log.log, files: log.files, bytes: log.bytes, records: log.records,
            matched: log.matched, known: log.known, unmatched: log.unmatched))
      }
    }
    for file in report.skipped {
      let reason = Template.text(file.reason.text.zh, ["files": "1", "bytes": "\(file.bytes)"])
      surroundings.remark(
        RunWords.notRead(
          file: file.file, code: file.reason.rawValue, bytes: file.bytes,
          reason: reason.replacing("`", with: "'")))
    }
  }
}

/// `nacoscope follow SOURCE…`: findings on stdout as they become certain, the files of `-o` kept up to date.
enum FollowCommand {
  static func run(
    _ options: Options, _ surroundings: Surroundings, _ engine: some Engine
  ) throws(UsageError) -> ExitStatus {
    surroundings.endGracefully()
    surroundings.reloadOnHangup()
    var writing = ReportWriting(options, surroundings)
    let known = try KnownFile.entries(options.knownFile, rules: engine.rules.map(\.id))
    var telling = KnownTelling(options: options)
    let alarm = try Alarm(options, surroundings)
    var isClosed = false
    let session = FollowSession(
      tell: { finding, change, evidence in
        let line = writing.rendering.line(finding, change, evidence)
        let delivery = surroundings.offer(Array(line.utf8))
        if delivery == .closed { isClosed = true }
        if delivery == .delivered { alarm?.take(finding, change, evidence, writing.rendering) }
        return delivery == .delivered
      },
      publish: { report in
        var report = report
        options.cluster?.complete(&report)
        telling.tell(report, isLast: false, surroundings)
        alarm?.see(report)
        _ = writing.write(report, toStandardOutput: false, isKept: true)
      },
      stops: { surroundings.signal() != 0 || isClosed || surroundings.isOutClosed() },
      reloads: surroundings.reloads, seeNodes: { writing.rendering.zones.nodes = $0 },
      alarm: alarm, known: known, surroundings: surroundings)
    guard var report = try engine.follow(options, session) else {
      surroundings.remark(RunWords.stoppedEarly)
      return surroundings.signal() == SIGINT ? .interrupted : .finished
    }
    // After a signal, the logs may not have reached the requested time range yet.
    if surroundings.signal() == 0 { try UsageError.check(report, options) }
    options.cluster?.complete(&report)
    AnalyzeCommand.tellTroubles(report, options, surroundings)
    telling.tell(report, isLast: true, surroundings)
    // The findings are already on stdout; only `-o -` adds the report after them.
    let complete = writing.write(report, toStandardOutput: options.outputsAreNamed)
    switch surroundings.signal() {
    case SIGINT: return .interrupted
    // SIGTERM is the normal way to stop a service.
    case SIGTERM: return .finished
    default: return complete ? ExitStatus(of: report, options) : .incomplete
    }
  }
}
