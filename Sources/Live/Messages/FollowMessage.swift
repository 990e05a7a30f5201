import Primitives

/// One message of `follow` for people, which is worded only when an output asks for it.
package struct FollowMessage {
  package enum Content {
    /// `id` is the same for all messages about one incident.
    case incident(IncidentChange, id: String)
    case operation(OperationProgress)
    case foldedOperations(OperationFeed.Folded)
    case lateChange(SyncDelays.Delay)
    case foldedLateChanges(LateChangeFeed.Folded)
    case routine(RoutineNotices.Counts)
    /// The severity is the highest of the incidents that have ended.
    case allClear(Severity)
    case summary(Totals)
  }

  package struct Totals {
    /// The entries of at least `warning` severity; the others are notices.
    package var incidents: Int
    package var notices: Int
    package var operations: Int
    /// Whether the logs of all nodes were read.
    package var isComplete: Bool
    /// Whether the logs fell silent before an all-clear.
    package var endsInSilence: Bool
  }

  /// The diagnosis that messages are about, with the lookups that they share.
  package final class Source {
    package let diagnosis: Diagnosis
    /// The lines that the messages cite; they are read in one call, because compressed files cannot seek.
    var citedIDs: [String] = []
    package private(set) lazy var cited = Dictionary(
      firstOf: diagnosis.facts.evidence.read(citedIDs).map { ($0.id, $0) })
    /// The part that every message needs.
    package private(set) lazy var outline = diagnosis.outline

    init(_ diagnosis: Diagnosis) { self.diagnosis = diagnosis }
  }

  package let content: Content
  /// The log time at the start of the line.
  package var at: Int64
  package let source: Source

  init(_ content: Content, at: Int64, _ source: Source) {
    self.content = content
    self.at = at
    self.source = source
  }
}
