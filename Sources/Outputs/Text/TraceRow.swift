package import Primitives

/// One row of `nacoscope trace`: a log record or a derived fact about the traced subject.
package struct TraceRow: Sendable {
  /// The time on the reference clock, in ms since the epoch; nil if the record has none, in which case it is shown
  /// after the preceding one.
  package var at: Int64?
  /// The timestamp exactly as logged, or "" if there is none.
  package var written: InputText = ""
  package var node: InputText = ""
  /// The log's name, such as `naming-server`, or "" for a fact that was inferred rather than logged.
  package var log: InputText = ""
  package var says = Message()
  /// The record's location as `file:line` or an evidence id; nil for a fact that was inferred rather than logged.
  package var evidence: InputText?
  /// The record that an event's row quotes.
  package var record: RecordRef?
  package var mark = RowMarker.plain
  package init() {}

  /// The kind of a line in the table that `trace` prints; the raw value is its symbol there.
  package enum RowMarker: String, Sendable {
    /// An ordinary record.
    case plain = " "
    /// A write request.
    case operation = "!"
    /// The instance became visible on the node.
    case shown = "+"
    /// The instance was hidden (offline) on the node.
    case hidden = "~"
    /// The instance was gone on the node.
    case gone = "-"
    /// Something failed.
    case trouble = "x"
  }
}
