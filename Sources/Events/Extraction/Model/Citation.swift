public import Primitives

/// A reference to a log record, with the data needed to quote it and to derive a finding's id.
public struct Citation: Timed, Sendable, Hashable, BitwiseCopyable {
  /// The location of the record.
  public var ref: RecordRef
  /// Hash of the record's text.
  public var digest: UInt64
  /// The record's time on the reference clock.
  public var at: Instant
  /// The record's time on its node's own clock, in UTC.
  public var written: Instant
  /// The node that wrote the record.
  public var node: NodeID
  /// The kind of log that contains the record.
  public var log: LogKind
  /// Zero-based index among records with the same timestamp and text.
  public var ordinal: UInt16

  package init(
    ref: RecordRef, digest: UInt64, at: Instant, written: Instant, node: NodeID, log: LogKind,
    ordinal: UInt16
  ) {
    (self.ref, self.digest, self.at, self.written) = (ref, digest, at, written)
    (self.node, self.log, self.ordinal) = (node, log, ordinal)
  }

  /// Creates a citation of an event's record.
  @inlinable
  public init(_ event: Event) {
    ref = event.evidence
    digest = event.digest
    at = event.at
    written = event.written
    node = event.node
    log = event.log
    ordinal = event.ordinal
  }
}

extension Citation {
  /// Creates a citation for a heartbeat, which is stored in a table rather than as an event.
  package init(_ beat: Heartbeat, of node: NodeID, at moment: Instant) {
    var event = Event(
      written: beat.written, node: node, log: .access, kind: .none, evidence: beat.evidence)
    event.at = moment
    self.init(event)
  }
}
