import Events
package import Primitives

/// Periods in which no node logged anything, because the machines slept or nothing ran.
///
/// They do not count towards the duration of a problem that spans them.
package struct IdlePeriods: Sendable {
  /// Minimum length of an idle period, in ms.
  ///
  /// Even unused servers log every few seconds (docs/contributing/nacos.md, Logs).
  package static let minDurationMs = OwnDuration.minutes(1)

  private struct IdlePeriod: Sendable {
    /// Time of the last record before the period.
    var from: Instant
    /// The last moment without a record.
    var until: Instant
  }
  /// The idle periods, oldest first.
  private var all: [IdlePeriod] = []

  package init() {}

  /// Records that nothing was logged from `latest` to `moment`.
  mutating func record(since latest: Instant, at moment: Instant) {
    if let last = all.last, last.from == latest {
      all[all.count - 1].until = moment
    } else {
      all.append(IdlePeriod(from: latest, until: moment))
    }
  }

  /// Milliseconds between two moments, excluding idle periods.
  package func awake(from: Instant, to: Instant) -> Int64 {
    all.reduce(to - from) { left, rest in
      left - max(0, min(rest.until, to) - max(rest.from, from))
    }
  }
}
