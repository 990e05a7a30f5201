import Primitives

// Replays turn a node's retained lines about a service into the changes that the history reads. A query continues the
// view's last replay, unless a later line could change how an earlier one reads. No step may visit all clients of a
// service, which grow with the logs: copies share their tables, and clients are found by host.

/// Stores the latest replay of recently queried views, so that the next query applies only the new observations.
///
/// A stored replay is dropped whenever a replay from the base state could give another result.
final class ReplayCache {
  /// The number of observations above which the cache is cleared.
  private static let maxObservations = 8_192

  /// Indexed by view.
  private var replays: [ServiceReplay?] = []
  private var observationCount = 0
  private(set) var isClosed = false

  /// Frees the replays and stores no more.
  func close() { (replays, observationCount, isClosed) = ([], 0, true) }

  /// Removes and returns the replay of a view.
  @discardableResult
  func remove(_ view: Int) -> ServiceReplay? {
    guard view < replays.count, let replay = replays[view].take() else { return nil }
    observationCount -= replay.applied.count
    return replay
  }

  func store(_ replay: ServiceReplay, of view: Int) {
    guard !isClosed, !replay.applied.isEmpty else { return }
    if observationCount > Self.maxObservations { (replays, observationCount) = ([], 0) }
    if view >= replays.count { replays += repeatElement(nil, count: view + 1 - replays.count) }
    replays[view] = replay
    observationCount += replay.applied.count
  }
}
