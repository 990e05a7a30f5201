import Primitives

/// Stores the latest replay of recently queried views, so that the next query applies only the new observations.
///
/// A stored replay is dropped whenever a replay from the base state could give another result.
final class ReplayCache {
  /// The number of observations above which the cache is cleared; their replays take about 2 MB.
  private static let maxObservations = 8_192

  /// Indexed by view.
  private var replays: [ServiceReplay?] = []
  private var observationCount = 0

  /// Removes and returns the replay of a view.
  @discardableResult
  func remove(_ view: Int) -> ServiceReplay? {
    guard view < replays.count, let replay = replays[view].take() else { return nil }
    observationCount -= replay.applied.count
    return replay
  }

  func store(_ replay: ServiceReplay, of view: Int) {
    guard !replay.applied.isEmpty else { return }
    if observationCount > Self.maxObservations { (replays, observationCount) = ([], 0) }
    if view >= replays.count { replays += repeatElement(nil, count: view + 1 - replays.count) }
    replays[view] = replay
    observationCount += replay.applied.count
  }
}
