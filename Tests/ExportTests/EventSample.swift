import Events
import Primitives

extension Event {
  /// An empty event of a kind that has a peer field.
  static let sample = Event(
    written: Instant(0), node: NodeID(1), log: .protocolDistro, kind: .distroEnd,
    evidence: RecordRef(source: SourceID(0), file: 0, offset: 0, length: 1, line: 1))
}
