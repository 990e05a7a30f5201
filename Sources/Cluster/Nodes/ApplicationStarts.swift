import Events
package import Primitives

/// The starts of an application, as logged by Spring Boot.
package struct ApplicationStarts: Sendable {
  /// How long before its first start line an application may read its configuration, in ms.
  fileprivate static let configurationMs = OwnDuration.seconds(10)

  /// The time at which each start began.
  package var began: [Instant] = []
  /// The time at which each successful start finished.
  package var succeeded: [Instant] = []

  /// The time at which the last start finished, if it succeeded and its lines have timestamps.
  package var lastUp: Instant? {
    succeeded.last.flatMap {
      !isUnderWay(at: .distantFuture) && !SyntheticTime.isOrder($0.milliseconds) ? $0 : nil
    }
  }

  /// True if a start had begun but not finished at `moment`.
  package func isUnderWay(at moment: Instant) -> Bool {
    guard let launch = began.last(where: { $0 <= moment }) else { return false }
    return !succeeded.contains { launch <= $0 && $0 <= moment }
  }
}

extension NodeState {
  /// Whether the application's last start succeeded; nil if the log does not show it.
  package var hasLastStartWorked: Bool? {
    guard launches.isUnderWay(at: .distantFuture), let began = launches.began.last else {
      return launches.succeeded.isEmpty ? nil : true
    }
    // If logging continues for long, the application is up, or the log no longer reports starts.
    return (lastSeen ?? began) - began > 2 * Tolerance.longestStart ? nil : false
  }

  /// Whether the last start of the application had worked by `moment`, and it had not been stopped since.
  package func ran(at moment: Instant) -> Bool {
    guard let up = launches.lastUp, up <= moment else { return false }
    return !stopping.contains { up <= $0.at && $0.at <= moment }
  }

  /// True if the application's last start succeeded and it stopped before `moment`, in a log without dates.
  package func ranAndStopped(before moment: Instant) -> Bool {
    guard let up = launches.lastUp, let stop = stopping.last?.at else { return false }
    return up <= stop && stop < moment && SyntheticTime.holds(stop.milliseconds)
  }

  /// True if the application began a start after `moment` that has since succeeded or stopped.
  package func wasLaunched(after moment: Instant) -> Bool {
    let outcome = max(launches.succeeded.last ?? .distantPast, stopping.last?.at ?? .distantPast)
    // An application reads its configuration just before it logs that it is starting.
    let end = min(
      stopping.first { $0.at >= moment }?.at ?? .distantFuture,
      moment + ApplicationStarts.configurationMs)
    return launches.began.contains { end < $0 && $0 < outcome }
  }
}
