import Arguments
import Console
import Explaining
import Input
import Outputs
import Primitives

/// `nacoscope explain LINE|FILE:LINE|-`: what each record means, or why no pattern matches.
enum ExplainCommand {
  static func run(
    _ options: Options, _ processEnvironment: ProcessEnvironment, _ engine: some AnalysisEngine
  ) throws(UsageError) -> ExitStatus {
    let rendering = OutputRenderer(options, processEnvironment)
    var isKnown = false
    let problems = try engine.explain(options, processEnvironment) { made in
      if made.isKnown { isKnown = true }
      return processEnvironment.out(rendering.explanation(made))
    }
    if options.verbosity != .quiet {
      for problem in problems { processEnvironment.printMessage(problem) }
    }
    return problems.isEmpty && isKnown ? .finished : .incomplete
  }
}

/// `nacoscope trace WHAT SOURCE…`: prints a table of the log lines of all nodes about one subject.
enum TraceCommand {
  static func run(
    _ options: Options, _ processEnvironment: ProcessEnvironment, _ engine: some AnalysisEngine
  ) throws(UsageError) -> ExitStatus {
    let trace = try engine.trace(options, processEnvironment)
    try UsageError.check(trace.report, options)
    AnalyzeCommand.printInputProblems(trace.report, options, processEnvironment)
    AnalyzeCommand.printOlderLogsNote(trace.report, options, processEnvironment)
    var writing = ReportWriter(options, processEnvironment)
    writing.hasReadNothing = trace.report.hasReadNothing
    // Name the filters in the title, since the table omits the rows that they exclude.
    let what: [InputText] =
      [InputText(options.subject ?? "")] + options.filters.map { "\($0.option) \($0.value)" }
    let answer = options.subject.map { InputText($0) }.flatMap {
      trace.report.mentions($0) ? Diagnosis(trace.report).about($0) : nil
    }
    let complete = writing.write { rendering, output in
      rendering.table(trace, answer, of: what.joined(separator: " "), for: output)
    }
    if options.verbosity != .quiet { processEnvironment.suggest(trace.similarNames) }
    // Only unreadable input affects the exit status of `trace`; findings do not.
    return complete ? ExitStatus(reading: trace.report) : .incomplete
  }
}

enum ExplainInput: Equatable {
  case text(String)
  /// A file and a 1-based line number.
  case place(file: String, line: Int)
  case file(String)
  case standardInput

  /// Parses each operand as `-`, FILE or FILE:LINE.
  ///
  /// If any operand has another form, all are joined into one pasted line.
  static func of(_ operands: [String], exists: (String) -> Bool) -> [ExplainInput] {
    let questions = operands.compactMap { parseOperand($0, exists) }
    return questions.count == operands.count
      ? questions : [.text(operands.joined(separator: " "))]
  }

  private static func parseOperand(_ word: String, _ exists: (String) -> Bool) -> ExplainInput? {
    if word == "-" { return .standardInput }
    // Both log lines and paths may contain spaces, so a path must exist or be named like a log.
    if exists(word) { return .file(word) }
    guard let colon = word.lastIndex(of: ":"), colon != word.startIndex,
      let line = Int(word[word.index(after: colon)...]), line > 0
    else { return isNamedLog(word) || Path(word).archive != nil ? .file(word) : nil }
    let file = String(word[..<colon])
    return exists(file) || isNamedLog(file) || Path(file).archive != nil
      ? .place(file: file, line: line) : nil
  }

  /// Whether an argument looks like the path of a log file, even if the file does not exist.
  private static func isNamedLog(_ word: String) -> Bool {
    guard !word.contains(where: { " \t\n?&=\"'[]{}".contains($0) }) else { return false }
    let name = word.split(separator: "/").last ?? ""
    return name.hasSuffix(".gz") || name.hasSuffix(".out") || name.hasSuffix(".log")
      || name.contains(".log.")
  }
}
