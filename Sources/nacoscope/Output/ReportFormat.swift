import Alerts
import Arguments
import Explaining
import Input
import Reports

/// The output formats of a report.
///
/// To add one, add a case here and its renderer in `Reports`; options, help and messages derive from this type.
enum ReportFormat: String, Sendable, CaseIterable {
  case json
  case markdown = "md"
  case html
  case text = "txt"
  /// The short answer.
  case brief
  /// The short answer as JSON.
  case briefJSON = "json --brief"
  /// Prometheus metrics.
  case metrics = "prom"

  private var words: [String] {
    [.markdown: ["md", "markdown"], .briefJSON: []][self] ?? [rawValue]
  }

  /// The format's file extensions, the usual one first; empty for the brief formats.
  private var extensions: [String] {
    switch self {
    case .json: ["json"]
    case .markdown: ["md", "markdown"]
    case .html: ["html", "htm"]
    case .text: ["txt", "text"]
    case .brief, .briefJSON: []
    case .metrics: ["prom"]
    }
  }

  init?(word: String) {
    guard let format = Self.allCases.first(where: { $0.words.contains(word) }) else { return nil }
    self = format
  }

  /// Infers the format from a file extension; nil if the extension is unknown.
  init?(extensionOf path: String) {
    let name = path.split(separator: "/").last ?? ""
    guard let dot = name.lastIndex(of: "."), dot != name.startIndex else { return nil }
    let ending = name[name.index(after: dot)...].lowercased()
    guard let format = Self.allCases.first(where: { $0.extensions.contains(ending) }) else {
      return nil
    }
    self = format
  }

  /// The usual extension of each format, such as `.json` and `.md`.
  static let endings = allCases.compactMap(\.extensions.first).map { ".\($0)" }

  static let table = CommandTable.nacoscope.writing(formats: allCases.flatMap(\.words))

  /// Renders the report in chunks, stopping when `write` returns false.
  /// - Complexity: O(size of the report)
  func render(_ report: Report, _ options: RenderOptions, to write: ([UInt8]) -> Bool) {
    switch self {
    case .json: JSONReport.write(report, options, to: write)
    case .markdown: _ = write(Array(MarkdownReport.render(report, options).utf8))
    case .html: _ = write(Array(HTMLReport.render(report, options).utf8))
    case .text: _ = write(Array(TextReport.render(report, options).utf8))
    case .brief: _ = write(Array(ShortAnswerText.render(report, options).utf8))
    case .briefJSON: _ = write(AnswerJSON.bytes(report, options))
    case .metrics: _ = write(Array(MetricsReport.render(report, options).utf8))
    }
  }

  func render(_ review: ReviewDocument) -> [UInt8] {
    switch self {
    case .json, .briefJSON: review.json
    case .markdown: Array(review.markdown.utf8)
    case .html: Array(review.page.utf8)
    case .text, .brief, .metrics: Array(review.text.utf8)
    }
  }
}

struct OutputDestination: Sendable, Equatable {
  /// The file; nil is stdout.
  var path: String?
  var format: ReportFormat
  var kind: ToolOutputKind

  init(path: String?, format: ReportFormat, kind: ToolOutputKind? = nil) {
    self.path = path
    self.format = format
    self.kind = kind ?? (format == .json ? .reportData : .report)
  }

  /// This output with its kind adjusted for `verify`, `diff` and `fleet`; HTML pages keep the kind of a report.
  var forReview: OutputDestination {
    var output = self
    switch format {
    case .json, .briefJSON: output.kind = .reviewData
    case .markdown, .text, .brief: output.kind = .review
    case .html, .metrics: break
    }
    return output
  }

  var forStatus: OutputDestination { OutputDestination(path: path, format: format, kind: .status) }

  /// The file; nil is stdout.
  func file(forces: Bool) -> OutputFile? { path.map { OutputFile($0, kind, forces: forces) } }
}

/// Renders findings, traces and explanations with the user's output options.
///
/// One value serves a whole run.
struct OutputRenderer {
  /// The render options for files, which have no colours.
  var options = RenderOptions()
  /// The render options for stdout.
  private var stdoutOptions = RenderOptions()
  /// A report that contains only the nodes, from which `follow` takes the time zone for printing times.
  var zones = Report()
  /// The summaries of the report whose changes `follow` is printing.
  private var summaries: AlertSummaries?
  private let writesJSONLines: Bool

  /// Combines the redaction, masking and colour options with the language and terminal of the process.
  init(_ options: Options, _ processEnvironment: ProcessEnvironment) {
    self.options.language = processEnvironment.language
    self.options.redacts = options.redacts
    self.options.mask = options.mask
    stdoutOptions = self.options
    stdoutOptions.colors = options.colours
    stdoutOptions.wraps = processEnvironment.outIsTerminal
    stdoutOptions.width = processEnvironment.width ?? stdoutOptions.width
    writesJSONLines = options.writesJSONLines
  }

  /// The render options for an output path, or for stdout if it is nil.
  func options(for output: String?) -> RenderOptions { output == nil ? stdoutOptions : options }

  /// Sets the report whose changes follow; nil releases it.
  mutating func setReport(_ report: Report?) {
    if let report { zones.nodes = report.nodes }
    summaries = report.map { AlertSummaries($0, options) }
  }

  /// One change of a finding as a JSON line.
  func line(
    _ finding: Report.Finding, _ change: FindingChange, _ evidence: [Report.Evidence]
  ) -> String {
    FindingChangeJSON.line(
      finding, change, evidence, summary: summaries?.summary(for: finding.id), options)
  }

  /// Converts a change of a finding to an alert.
  func alert(
    _ finding: Report.Finding, _ change: FindingChange, _ evidence: [Report.Evidence],
    withLine: Bool
  ) -> AlertChange {
    let summary = summaries?.summary(for: finding.id)
    let line =
      withLine ? FindingChangeJSON.line(finding, change, evidence, summary: summary, options) : ""
    var alert = AlertChange(Redacted(finding, options).value, change, line: Array(line.utf8))
    alert.time = alert.at.map { TimeFormatter.second($0, of: zones) }
    alert.summary = summary
    return alert
  }

  /// Renders the output of `trace`: the short answer about the subject, followed by the table.
  /// - Complexity: O(rows)
  func table(
    _ trace: TraceResult, _ answer: Report?, of what: String, for output: OutputDestination
  ) -> [UInt8] {
    let text = TraceReport.render(
      trace.rows, trace.timelines, of: trace.report, answer: answer, what: what,
      options(for: output.path))
    guard output.format == .markdown else { return Array(text.utf8) }
    let lines = text.split(separator: "\n", omittingEmptySubsequences: false)
    let code = lines.dropFirst().map { $0.isEmpty ? "" : "    " + $0 }
    return Array(([String(lines[0])] + code).joined(separator: "\n").utf8)
  }

  func explanation(_ made: Explanation) -> [UInt8] {
    writesJSONLines
      ? ExplanationJSON.bytes(made, options)
      : Array(ExplanationText.render(made, stdoutOptions).utf8)
  }
}

struct ReportWriter {
  private let options: Options
  private let processEnvironment: ProcessEnvironment
  /// The last write error of each path, so that repeated writes report it only once.
  private var failed: [String: String] = [:]
  /// The end of the last report, and the monotonic time in ms since which reports have had that end.
  private var end: (logTime: Int64?, since: Int64) = (nil, MonotonicClock.milliseconds)
  var rendering: OutputRenderer

  init(_ options: Options, _ processEnvironment: ProcessEnvironment) {
    self.options = options
    self.processEnvironment = processEnvironment
    rendering = OutputRenderer(options, processEnvironment)
  }

  /// Writes the result of `render` to each output.
  /// - Returns: Whether all outputs were written.
  mutating func write(_ render: @escaping (OutputRenderer, OutputDestination) -> [UInt8]) -> Bool {
    let rendering = rendering
    return writePieces { output, write in _ = write(render(rendering, output)) }
  }

  /// Writes the result of `verify`, `diff` or `fleet` to each output.
  mutating func write(_ make: @escaping (RenderOptions) -> ReviewDocument) -> Bool {
    write { rendering, output in output.format.render(make(rendering.options(for: output.path))) }
  }

  /// Writes a report to every output.
  ///
  /// With `isKept`, HTML pages show when they were written and reload themselves. A failed output is reported and does
  /// not stop the others.
  /// - Returns: Whether all were written; a stdout that nobody reads counts as written.
  mutating func write(
    _ report: Report, toStandardOutput: Bool = true, isKept: Bool = false
  ) -> Bool {
    let (rendering, keptAt) = (rendering, isKept ? WallClock.time : nil)
    if report.span.to != end.logTime { end = (report.span.to, MonotonicClock.milliseconds) }
    let now = options.follows ? WallClock.milliseconds : nil
    let silenceMs = options.follows ? MonotonicClock.milliseconds - end.since : 0
    return writePieces(toStandardOutput: toStandardOutput, isKept: isKept) { output, write in
      var options = rendering.options(for: output.path)
      (options.refreshedAt, options.now, options.silenceMs) = (keptAt, now, silenceMs)
      output.format.render(report, options, to: write)
    }
  }

  private mutating func writePieces(
    toStandardOutput: Bool = true, isKept: Bool = false,
    _ render: @escaping (OutputDestination, ([UInt8]) -> Bool) -> Void
  ) -> Bool {
    var complete = true
    for output in options.outputs {
      guard let file = output.file(forces: options.forces) else {
        if toStandardOutput { render(output, processEnvironment.out) }
        continue
      }
      do throws(OutputError) {
        try file.replace { render(output, $0) }
        failed[file.path] = nil
        if !isKept, options.verbosity != .quiet {
          processEnvironment.announce(file, isLinked: options.colours)
        }
      } catch {
        if failed[file.path] != error.message.en { processEnvironment.printError(error.message) }
        failed[file.path] = error.message.en
        complete = false
      }
    }
    return complete
  }
}
