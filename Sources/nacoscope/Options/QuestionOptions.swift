import Arguments
import Input
import Outputs

/// The validated options of `sync` and `heartbeats`.
struct QuestionOptions: Sendable {
  enum Command: String, Sendable {
    case sync, heartbeats
  }

  let command: Command
  /// The value of `--format`.
  private var format: QuestionFormat?

  /// Nil for another command.
  init?(_ parsed: ParsedArguments) throws(UsageError) {
    guard let command = Command(rawValue: parsed.command.name) else { return nil }
    self.command = command
    guard let word = parsed.text("format") else { return }
    format = QuestionFormat(word: word)
    if format == nil {
      throw .refused("--format", word, QuestionWords.noFormat(command: command.rawValue))
    }
  }

  /// The format of a file, or of stdout for nil; a known extension takes precedence over `--format`.
  func format(of path: String?) -> QuestionFormat {
    path.flatMap(QuestionFormat.init(extensionOf:)) ?? format ?? .text
  }

  /// The destinations of `-o`, or stdout without any.
  /// - Throws: `UsageError` if a file has no format, or `--format` applies to no output.
  func outputs(_ paths: [String]) throws(UsageError) -> [OutputDestination] {
    let files = (paths.isEmpty ? ["-"] : paths).map { $0 == "-" ? nil : $0 }
    for case let path? in files where QuestionFormat(extensionOf: path) == nil {
      guard format != nil, ReportFormat(extensionOf: path) == nil else {
        throw .refused("-o", path, QuestionWords.noFormat(command: command.rawValue))
      }
    }
    if let format, !files.contains(where: { self.format(of: $0) == format }) {
      throw .conflict("--format \(format.rawValue)", "-o \(paths[0])", RefusalWords.otherExtension)
    }
    return files.map { path in
      // CSV is no format of reports, and `format(of:)` selects the renderer.
      OutputDestination(
        path: path, format: ReportFormat(word: format(of: path).rawValue) ?? .json,
        kind: command == .sync ? .sync : .heartbeats)
    }
  }
}

extension QuestionFormat {
  fileprivate init?(word: String) { self.init(rawValue: word == "markdown" ? "md" : word) }

  fileprivate init?(extensionOf path: String) {
    let word =
      path.lowercased().hasSuffix(".csv") ? "csv" : ReportFormat(extensionOf: path)?.rawValue
    self.init(rawValue: word ?? "")
  }
}
