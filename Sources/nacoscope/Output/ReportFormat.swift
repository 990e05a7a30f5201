import Arguments
import Console
import Input
import Outputs

/// The output formats of a report.
///
/// To add one, add a case here and its renderer in `Outputs`; options, help and messages derive from this type.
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
  func render(_ diagnosis: Diagnosis, _ options: RenderOptions, to write: ([UInt8]) -> Bool) {
    switch self {
    case .json: JSONReport.write(diagnosis, options, to: write)
    case .markdown: _ = write(Array(MarkdownReport.render(diagnosis, options).utf8))
    case .html: _ = write(Array(HTMLReport.render(diagnosis, options).utf8))
    case .text: _ = write(Array(TextReport.render(diagnosis, options).utf8))
    case .brief: _ = write(Array(ShortAnswerText.render(diagnosis, options).utf8))
    case .briefJSON: _ = write(AnswerJSON.bytes(diagnosis, options))
    case .metrics: _ = write(Array(MetricsReport.render(diagnosis, options).utf8))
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
