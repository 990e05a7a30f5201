import Primitives

// Replays turn a node's retained lines about a service into the changes that the history reads. A query continues the
// view's last replay, unless a later line could change how an earlier one reads. No step may visit all clients of a
// service, which grow with the logs: copies share their tables, and clients are found by host.

/// Stores the latest replay of each queried view, so that the next query applies only the new observations.
///
/// A replay loses its observations as they are folded, so the cache is bounded by the retained lines.
///
/// A stored replay is dropped whenever a replay from the base state could give another result.
final class ReplayCache {
  /// Indexed by view.
  private var replays: [ServiceReplay?] = []

  private(set) var isClosed = false

  /// Frees the replays and stores no more.
  func close() { (replays, isClosed) = ([], true) }

  /// Removes and returns the replay of a view.
  @discardableResult
  func remove(_ view: Int) -> ServiceReplay? {
    view < replays.count ? replays[view].take() : nil
  }

  func store(_ replay: ServiceReplay, of view: Int) {
    guard !isClosed, !replay.applied.isEmpty else { return }

    if view >= replays.count { replays += repeatElement(nil, count: view + 1 - replays.count) }
    replays[view] = replay
  }
}
