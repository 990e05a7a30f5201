import Events
package import Primitives

// The times in which a node answered no request for instances, and so listed nothing.
extension NodeState {
  /// The time from which the node answered over HTTP after it had logged its start at `up`; nil if it does not yet.
  ///
  /// 3.x starts its HTTP API after that line, which can take most of a minute.
  package func servingTime(afterStartAt up: Instant, asOf now: Instant) -> Instant? {
    let limit = up + Tolerance.longestStart
    let stop = stopping.first { $0.at > up }?.at ?? .distantFuture
    let restart = restarts.first { $0.at > up }?.at ?? .distantFuture
    if let api = partStarts.first(where: { $0 >= up }), api <= min(limit, stop, restart) {
      return api
    }
    let isStarting =
      lastStillStarting > up + Tolerance.sameMoment && extent(of: .access).last < up
      && now <= limit && min(stop, restart) == .distantFuture
    return isStarting ? nil : up
  }

  /// True if a start had succeeded before `moment` and no shutdown has followed, or the logs begin with a running node.
  package func wasUp(at moment: Instant) -> Bool {
    guard let up = started.last(where: { $0.at <= moment })?.at else {
      let isStarting = started.first.map { $0.at - moment <= Tolerance.longestStart } ?? false
      return !isStarting && !stopping.contains { $0.at <= moment }
    }
    return !stopping.contains { up < $0.at && $0.at <= moment && !failedStartStops.contains($0) }
  }
}
