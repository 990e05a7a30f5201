import Analysis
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
  /// How long the run keeps what is over, in ms.
  package let retentionMs: Int64

  package init(
    span: Facts.Interval, reached: Int64?, isLast: Bool, disconnected: [InputText],
    retentionMs: Int64
  ) {
    // Without logs, only the answers of the members tell the time.
    let isKnown = reached.map { Instant($0) > .distantPast && $0 != .max } == true
    let reached = (isKnown ? reached : span.to) ?? 0
    now = isLast ? max(reached, span.to ?? reached) : reached
    newest = min(now, span.to ?? now)
    self.isLast = isLast
    self.disconnected = disconnected
    self.retentionMs = retentionMs
  }

  private static let silenceMs = OwnDuration.seconds(15)

  /// Whether no log has had a line for a while, so that the end of a problem's lines proves nothing.
  package var isSilent: Bool { now - newest >= Self.silenceMs }

  /// Whether something that has left the report may only have gone out of sight.
  package var isBlind: Bool { isSilent || !disconnected.isEmpty }
}
