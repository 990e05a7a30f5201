import Arguments
import Console
import Events
import Glibc
import Input
import Pipeline
import Primitives
import Remote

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
  init(_ parsed: ParsedArguments, sources: [GivenSource]) throws(UsageError) {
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
