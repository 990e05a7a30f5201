package import Events
package import Primitives

extension Facts {
  /// A command-line option, such as `--since`, that excludes something from the report.
  ///
  /// Filters are shown because they limit the meaning of an all-clear.
  package typealias Filter = (option: String, value: InputText)

  /// A log source: the node name given for it, if any, and its full path (`-` for standard input).
  package typealias Source = (node: InputText?, location: InputText)

  /// The actual time range of logs that have no line in the requested range.
  ///
  /// `from` and `to` are the times of the first and last line, in ms since the epoch. `zoneMinutes` is the first node's
  /// time zone, east of UTC, or nil if unknown. `offset` is the known or assumed UTC offset of that zone, in ms.
  package typealias LogTimeRange = (from: Int64, to: Int64, zoneMinutes: Int?, offset: Int64)

  /// A node whose logs could not be read, with the reason and remedy; the report covers only the other nodes.
  package typealias UnreadNode = (node: InputText, error: Bilingual)

  /// Input byte counts by outcome; `bytes` is the sum of the other byte counts.
  package struct ByteTotals: Sendable, Equatable {
    /// Files found, read or not.
    package var files = 0
    /// The total input size: uncompressed for files that were read, on disk for the others.
    package var bytes: Int64 = 0
    /// Bytes of records that match a pattern.
    package var parsed: Int64 = 0
    /// Bytes of records that match no pattern.
    package var unparsed: Int64 = 0
    /// Bytes of line endings and blank lines between records.
    package var separators: Int64 = 0
    /// Bytes truncated from records that exceed the length limit.
    package var cut: Int64 = 0
    /// Bytes of files that were not read; `Facts.skipped` lists them.
    package var skipped: Int64 = 0
    /// Bytes of files that could not be read completely, if their size is known; `Facts.inputProblems` lists them.
    package var unreadable: Int64 = 0
    package init() {}
  }

  /// A file that was found but not read as a log.
  package struct SkippedInput: Sendable, Equatable {
    package var node: InputText?
    /// The file's path, in the same form as `Evidence.file`.
    package var file: InputText = ""
    package var reason = SkipReason.noLog
    /// The uncompressed size if it was measured, otherwise the size on disk.
    package var bytes: Int64 = 0
    /// The number of lines, or nil if they were not counted.
    package var lines: Int64?
    /// The number of lines with an error level; 0 if they were not counted.
    package var errorLines: Int64 = 0
    /// The first non-blank line with its variable parts replaced by placeholders, or nil if not informative.
    package var shape: InputText?
    /// For a duplicate: the file that is read in its place.
    package var original: InputText?
    package init() {}
  }

  /// The skipped files that have error lines, which rule out an all-clear.
  package var skippedWithErrors: [SkippedInput] { skipped.filter { $0.errorLines > 0 } }

  package enum SkipReason: String, Sendable, CaseIterable {
    /// No line of the file looks like a Nacos log line.
    case unrecognised
    /// The same content was already read from another file.
    case duplicate
    /// The log of an application that uses Nacos, not of a Nacos server.
    case clientLog = "client-log"
    /// Neither the file's name nor its content suggests a log.
    case noLog = "not-a-log"
    case binary
    /// The compression format is not supported.
    case otherCompression = "other-compression"
    /// The text encoding is not supported.
    case otherEncoding = "other-encoding"
    /// A log that ends long before the others begin.
    case older
    /// A log file next to the node directories rather than inside one.
    case besideNodes = "beside-nodes"
  }

  /// A summary of one file's records that were read too late to be sorted into the merged timeline.
  package struct LateRecordSummary: Sendable, Equatable {
    package var node: InputText = ""
    package var file: InputText = ""
    package var count = 0
    /// Corrected times of the first and last late record.
    package var interval = Interval()
    /// The largest delay of a record relative to the merged timeline, in ms.
    package var latestMs: Int64 = 0
    package init() {}
  }
}

/// A summary of the lines from all sources that matched no pattern.
///
/// Lines are grouped by shape: their text with the variable parts replaced. The most frequent shapes get an entry and
/// an example each. One more entry counts the others, so the counts add up to the total.
package struct UnmatchedLines {
  package private(set) var rows: [Facts.UnmatchedLineGroup] = []
  /// An example record for each group of similar unmatched lines, by index in `rows`.
  package private(set) var examples: [Int: (ref: RecordRef, node: NodeID)] = [:]

  private static let maxRows = 100
  /// The maximum number of line shapes stored while merging the sources.
  private static let maxShapes = 16 * 1_024

  package init(_ sources: [(id: SourceID, node: NodeID, shapes: UnmatchedLineCounter)]) {
    var all = UnmatchedLineCounter(capacity: Self.maxShapes)
    for source in sources { all.merge(source.shapes) }
    let nodes = Dictionary(firstOf: sources.map { ($0.id, $0.node) })
    for shape in all.sorted().prefix(Self.maxRows) {
      examples[rows.count] = (shape.example, nodes[shape.example.source] ?? .none)
      rows.append(
        Facts.UnmatchedLineGroup(
          log: shape.kind.name, shape: InputText(shape.text), count: shape.count,
          isExact: shape.isExact))
    }
    let others = all.total - rows.reduce(0) { $0 + $1.count }
    if others > 0 {
      rows.append(Facts.UnmatchedLineGroup(log: "unknown", shape: "…", count: others))
    }
  }
}

extension Facts {
  /// A summary of the pasted or saved HTTP responses.
  package struct Responses: Sendable {
    /// The number of files with responses, usable or not.
    package var files = 0
    package var lists = 0
    package var writes = 0
    package var memberLists = 0
    /// The number of nodes that were asked for a list.
    package var nodes = 0
    /// True if several nodes were asked, and their lists show the state of every instance.
    package var areComparable = false
  }

  /// A summary of the answers of the members.
  package struct RegistrySummary: Sendable {
    /// The node name of each member, with the time since which it has not answered.
    package var members: [(node: InputText, silentSince: Int64?)] = []
    var instanceCount = 0
    /// What texts for people call the members whose name is a host name and a port.
    package var shortNames: [InputText: InputText] = [:]
    /// Sentences about what was left out of the read.
    package var notes: [Bilingual] = []

    package var silentNodes: [InputText] { members.filter { $0.silentSince != nil }.map(\.node) }
  }
}

extension Facts.Node {
  /// True if the node's clock correction is large enough for a reader to notice.
  package var isCorrected: Bool { (clock?.appliedMs ?? 0).magnitude >= 100 }
}
