package import Primitives

/// The syncs of one direction in a period, and its failures.
package struct SyncTimes {
  /// From START to END of each successful sync, in time order.
  package var sends: [ClosedRange<Instant>]
  /// Failures without a success between them.
  package var outages: [ClosedRange<Instant>]
}

extension ClusterState {
  package func syncTimes(_ direction: Direction, in period: ClosedRange<Instant>) -> SyncTimes {
    let skew = Int64(clocks.bounds(of: direction.from)?.applied ?? 0)
    let sends = observations.sends[Int(direction.from.rawValue)].filter {
      node(of: $0.key) == direction.to
    }
    .flatMap(\.value).map {
      Instant($0.began - skew)...Instant($0.began - skew + max(0, $0.tookMs))
    }
    return SyncTimes(
      sends: sends.filter { period.contains($0.upperBound) }.sorted {
        $0.upperBound < $1.upperBound
      },
      outages: observations.distroLinks[direction].outages(in: period).map {
        $0.from...$0.until
      })
  }
}
