import Analysis
package import Primitives

/// The point of a live run at which a report was made.
package struct FollowMoment {
  /// The log time up to which everything was analysed; it advances even if the logs are silent.
  let now: Int64
  /// The time of the newest analysed line.
  let newest: Int64
  /// Whether the run has ended, so that nothing is held back any more.
  package let isLast: Bool
  /// The nodes whose logs do not arrive.
  let disconnected: [InputText]
  /// How long the run keeps what is over, in ms.
  let retentionMs: Int64

  package init(
    of report: Report, reached: Int64? = nil, isLast: Bool = false, disconnected: [InputText] = [],
    retentionMs: Int64 = CivilCalendar.day
  ) {
    let reached = reached.flatMap { $0 == .min || $0 == .max ? nil : $0 } ?? report.span.to ?? 0
    now = isLast ? max(reached, report.span.to ?? reached) : reached
    newest = min(now, report.span.to ?? now)
    self.isLast = isLast
    self.disconnected = disconnected
    self.retentionMs = retentionMs
  }

  private static let silenceMs = OwnDuration.seconds(15)

  /// Whether no log has had a line for a while, so that the end of a problem's lines proves nothing.
  var isSilent: Bool { now - newest >= Self.silenceMs }

  /// Whether something that has left the report may only have gone out of sight.
  var isBlind: Bool { isSilent || !disconnected.isEmpty }
}
