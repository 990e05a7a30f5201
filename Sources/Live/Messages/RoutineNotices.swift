import Detectors
import Events

/// Counts routine notices, of which a busy cluster has several a minute, instead of printing each.
package struct RoutineNotices {
  /// The notices that got no line of their own.
  package struct Counts {
    package var since: Int64
    package var byRule: [String: Int] = [:]
  }

  /// The log time at which a notice of each rule was last printed.
  private var lastPrinted: [String: Int64] = [:]
  private var counts: Counts?

  /// The time between two notices of one rule, and between two lines with counts, in ms.
  private static let windowMs = OwnDuration.minutes(10)

  /// Counts the change if it is routine and gets no line, and returns whether it did.
  ///
  /// A guess never gets one, and neither does a stale read: clients that poll cause one with every change.
  mutating func count(_ change: IncidentChange) -> Bool {
    guard change.kind == .new, change.incident?.isRoutine == true else { return false }
    let lead = change.lead
    let isTooSoon = lastPrinted[lead.rule].map { change.at - $0 < Self.windowMs } == true
    if lead.verdict > .possible, !lead.matches(.staleRead), !isTooSoon {
      lastPrinted[lead.rule] = change.at
      return false
    }
    if counts == nil { counts = Counts(since: change.at) }
    counts?.byRule[lead.rule, default: 0] += 1
    return true
  }

  /// Returns and resets the counts if their line is due.
  mutating func takeCounts(at moment: FollowMoment) -> Counts? {
    guard let due = counts, moment.hasReached(due.since + Self.windowMs) else { return nil }
    counts = nil
    return due
  }
}
