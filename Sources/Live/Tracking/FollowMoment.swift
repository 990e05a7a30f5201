import Events
package import Primitives

/// The point of a live run at which a report was made.
package struct FollowMoment {
  /// The log time up to which everything was analysed; it advances even if the logs are silent.
  package let now: Int64
  /// The time of the newest analysed line.
  package let newest: Int64
  /// Whether the run has ended, so that nothing is held back any more.
  package let isLast: Bool
  /// The nodes whose logs do not arrive.
  package let disconnected: [InputText]
  /// The ids of the announced findings whose task the logs can no longer show.
  let unknownIDs: Set<String>
  /// How long the run keeps what is over, in ms.
  package let retentionMs: Int64

  /// The moment of a report; `reached` is the log time up to which everything was analysed.
  package init(
    of facts: Facts, reached: Int64? = nil, isLast: Bool = false, disconnected: [InputText] = [],
    unknownIDs: Set<String> = [], retentionMs: Int64 = CivilCalendar.day
  ) {
    // Without logs, only the answers of the members tell the time.
    var now = facts.span.end
    if let reached, Instant(reached) > .distantPast, reached != .max { now = reached }
    if isLast, let end = facts.span.to { now = max(now, end) }
    self.now = now
    newest = min(now, facts.span.upperBound)
    self.isLast = isLast
    self.disconnected = disconnected
    self.unknownIDs = unknownIDs
    self.retentionMs = retentionMs
  }

  private static let silenceMs = OwnDuration.seconds(15)

  /// Whether no log has had a line for a while, so that the end of a problem's lines proves nothing.
  package var isSilent: Bool { now - newest >= Self.silenceMs }

  /// Whether something that has left the report may only have gone out of sight.
  package var isBlind: Bool { isSilent || !disconnected.isEmpty }

  /// The time against which waits are measured; nil once the run has ended.
  var clock: Int64? { isLast ? nil : now }

  /// Whether something that was held back until `time` is due.
  func hasReached(_ time: Int64) -> Bool { isLast || now >= time }

  /// Whether an open entry must stay so, whatever the report has of it.
  func keepsOpen(_ entry: ChangeTracker.Entry) -> Bool {
    !unknownIDs.isEmpty && !entry.isOver && entry.members.keys.contains(where: unknownIDs.contains)
  }

  /// Whether the run no longer has to remember an entry that is over.
  func hasExpired(_ entry: ChangeTracker.Entry) -> Bool { entry.changedAt < newest - retentionMs }
}
