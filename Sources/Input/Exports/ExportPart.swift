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

  /// Packs the index of an export and a line in it into the source of a `LineMap`.
  static func source(export: Int, line: Int) -> Int { export << 40 | line }
  static func export(of source: Int) -> Int { source >> 40 }

  func place(of source: Int) -> (shown: String, line: Int) {
    let export = sources[Self.export(of: source)]
    return (export.shown, export.lineNumbers.original(of: source & (1 << 40 - 1)))
  }
}

/// Compares the records in the responses of a search engine with what they say about the whole result.
struct ExportCompleteness {
  private struct Total: Hashable {
    var count: Int
    var isLowerBound: Bool
  }

  /// The number of records in each response; those with the same total are pages of one search.
  private var pages: [Total: [Int]] = [:]
  /// Whether a search timed out, or a shard failed.
  private(set) var hasFailed = false

  mutating func observe(_ container: ExportRecord, count: Int) {
    hasFailed = hasFailed || !container[.failure].isEmpty
    guard !container[.total].isEmpty,
      let total = Int(String(decoding: container[.total], as: UTF8.self))
    else { return }
    let isLowerBound = container[.totalRelation].elementsEqual("gte".utf8)
    pages[Total(count: total, isLowerBound: isLowerBound), default: []].append(count)
  }

  /// Nil if nothing says that records are missing.
  var error: InputError.Kind? {
    if hasFailed { return .searchFailed }
    for (total, counts) in pages.sorted(by: { $0.key.count > $1.key.count }) {
      let read = counts.reduce(0, +)
      // Only a shorter page shows the end of a search that did not count its hits.
      let mayGoOn = total.isLowerBound && counts.min() == counts.max()
      guard read > 0, read < total.count || mayGoOn else { continue }
      return .someHits(read, of: total.isLowerBound ? nil : total.count)
    }
    return nil
  }
}
