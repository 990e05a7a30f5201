import Primitives

/// Ties a log that was restored from exports to the files that the user gave.
struct ExportPart: Hashable, Sendable {
  struct Source: Hashable, Sendable {
    var path: Path
    var shown: String
    var lineNumbers: LineNumbers
  }

  /// The exports that were read together, such as the pages of one search.
  var sources: [Source]
  /// The pod, container or host that wrote the log, or "" if no field names one.
  var node: String
  /// Whether the exports have several nodes, so that this log belongs to `node` rather than to their directory.
  var isSplit = false
  /// Whether records are missing from the middle of the period.
  var hasHoles: Bool
  /// The time field of one of its records, in ms.
  var collectedAt: Int64?

  /// Stands before the name of an export that would otherwise say which log its lines are, such as `nacos.json`.
  static let namePrefix = "export-of-"

  /// Packs the index of an export and a line in it into the source of a `LineMap`.
  static func source(export: Int, line: Int) -> Int { export << 40 | line }
  static func export(of source: Int) -> Int { source >> 40 }

  func place(of source: Int) -> (shown: String, line: Int) {
    let export = sources[Self.export(of: source)]
    return (export.shown, export.lineNumbers.original(of: source & (1 << 40 - 1)))
  }
}
