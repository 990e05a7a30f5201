import Primitives

/// A period in which the Distro sends from one node to another were slow or failed.
package struct SyncDegradation: Sendable, Equatable {
  /// The delay from which a send counts as slow; a healthy one takes a few ms.
  static let slowMs: Int64 = 500
  /// The longest pause between the slow or failed sends of one period.
  static let maxGapMs: Int64 = 45_000
  /// The maximum number of periods that are kept per link.
  static let maxCount = 64

  /// The times of the first and last such send, in ms since the epoch.
  package var from: Int64
  package var to: Int64
  /// The longest delay before the first failure, or 0 if no send was slow then.
  ///
  /// A send that arrives after failures has waited for the link to come back, which says nothing about its speed.
  package var slowestMs: Int64 = 0
  package var failed = 0
  private var firstFailure = Int64.max

  package init(slowSendAt time: Int64, delayMs: Int64) {
    (from, to, slowestMs) = (time, time + delayMs, delayMs)
  }

  package init(failureAt time: Int64) { (from, to, firstFailure, failed) = (time, time, time, 1) }

  fileprivate mutating func merge(_ other: SyncDegradation) {
    slowestMs = max(
      from + slowestMs < other.firstFailure ? slowestMs : 0,
      other.from + other.slowestMs < firstFailure ? other.slowestMs : 0)
    (from, to) = (min(from, other.from), max(to, other.to))
    firstFailure = min(firstFailure, other.firstFailure)
    failed += other.failed
  }
}

extension [SyncDegradation] {
  /// Inserts a period in time order, and merges it with those nearby.
  ///
  /// Delays are known up to a minute later than failures, so periods arrive out of order.
  mutating func record(_ period: SyncDegradation) {
    let index = partitioningIndex { $0.to + SyncDegradation.maxGapMs >= period.from }
    var merged = period
    while index < count, self[index].from <= merged.to + SyncDegradation.maxGapMs {
      merged.merge(remove(at: index))
    }
    insert(merged, at: index)
    if count > SyncDegradation.maxCount { removeFirst() }
  }
}
