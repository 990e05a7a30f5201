import Console
import Explaining
import Outputs
import Primitives

/// Renders findings, traces and explanations with the user's output options.
///
/// One value serves a whole run.
struct OutputRenderer {
  /// The render options for files, which have no colours.
  var options = RenderOptions()
  /// The render options for stdout.
  private var stdoutOptions = RenderOptions()
  private let writesJSONLines: Bool

  /// Combines the redaction, masking and colour options with the language and terminal of the process.
  init(_ options: Options, _ processEnvironment: ProcessEnvironment) {
    self.options.language = processEnvironment.language
    self.options.redacts = options.redacts
    self.options.mask = options.mask
    self.options.all = options.showsAll
    self.options.hasAppendix = options.hasAppendix
    stdoutOptions = self.options
    stdoutOptions.colors = options.colours
    stdoutOptions.wraps = processEnvironment.outIsTerminal
    stdoutOptions.width = processEnvironment.width ?? stdoutOptions.width
    writesJSONLines = options.writesJSONLines
  }

  /// The render options for an output path, or for stdout if it is nil.
  func options(for output: String?) -> RenderOptions { output == nil ? stdoutOptions : options }

  /// Renders the output of `trace`: the short answer about the subject, followed by the table.
  /// - Complexity: O(rows)
  func table(
    _ trace: TraceResult, _ answer: Diagnosis?, of what: InputText, for output: OutputDestination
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

extension OutputRenderer {
  /// With `-v`, lets the short answer say why the exit status is 1.
  mutating func explainExitStatus(of diagnosis: Diagnosis, _ given: Options) {
    options.exitsWithFindings =
      given.verbosity == .verbose && ExitStatus(of: diagnosis, given) == .findings
    stdoutOptions.exitsWithFindings = options.exitsWithFindings
  }
}
