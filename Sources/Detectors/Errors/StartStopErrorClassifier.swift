import Cluster
import Events
import Primitives

/// Decides which errors are explained by a node starting or stopping.
struct StartStopErrorClassifier {
  private let cluster: ClusterState
  /// The estimated end of each start whose completion was not logged, based on when its errors stop.
  private var ends: [NodeID: Instant] = [:]

  init(_ errors: [Finding], _ cluster: ClusterState) {
    self.cluster = cluster
    let periods = errors.map { (node: $0.affected.first, began: $0.began, ended: $0.ended) }
    for error in periods.sorted(by: { $0.began < $1.began }) {
      guard let node = error.node, !node.isNone else { continue }
      let end = ends[node] ?? cluster.nodes[node].processStart + Tolerance.recovery
      ends[node] = error.began <= end ? max(end, error.ended + Tolerance.recovery) : end
    }
  }

  /// True if the error lies entirely within a start or a stop of its node.
  func explain(_ error: Finding) -> Bool {
    error.affected.first.map { explain(of: $0, from: error.began, to: error.ended) } ?? false
  }

  /// True if a successful start separates a healed error from an ongoing one.
  func separate(_ earlier: Finding, from later: Finding) -> Bool {
    guard earlier.healed == true, later.healed != true, let node = later.affected.first else {
      return false
    }
    return cluster.nodes[node].started.contains { earlier.ended < $0.at && $0.at < later.began }
  }

  /// False if the process had worked for minutes when it logged the error, so that it is not an earlier one that goes on.
  func followsStartClosely(_ error: Finding) -> Bool {
    let starts = error.affected.first.map { cluster.nodes[$0].started } ?? []
    guard let up = starts.last(where: { $0.at < error.began }) else { return true }
    return error.began - up.at <= LoggedErrorRules.quietAfterSingleMs
  }

  /// True if the node's last start was aborted after the error.
  func isGivenUp(of error: Finding) -> Bool {
    guard let node = error.affected.first, !node.isNone else { return false }
    return cluster.nodes[node].gaveUp(after: error.began) != nil
  }

  /// True if the error is only a side effect of a shutdown.
  ///
  /// An error before the shutdown may instead be its cause.
  func isCausedByShutdown(_ error: Finding, _ logged: LoggedError) -> Bool {
    guard let node = error.affected.first, !node.isNone,
      isStopping(node, from: error.began - 1, to: error.ended)
    else { return false }
    return logged.isFromApplication
      ? error.severity < .critical && !logged.harmsShutdown : logged.isBrief && ran(until: error)
  }

  /// True if the node came up before the error and had no failed start in between.
  private func ran(until error: Finding) -> Bool {
    guard let state = error.affected.first.map({ cluster.nodes[$0] }),
      let up = state.started.last(where: { $0.at < error.began })
    else { return false }
    return !state.failedStartStops.contains { $0.at > up.at && $0.at <= error.began }
  }

  private func isStopping(_ node: NodeID, from: Instant, to: Instant) -> Bool {
    let state = cluster.nodes[node]
    let launch = state.launches.began.last { $0 <= to } ?? .distantPast
    return state.stopping.contains {
      from >= $0.at && to <= $0.at + Tolerance.recovery && launch <= $0.at
    }
  }

  /// True if an error during a start may have blocked it.
  ///
  /// It is either the start's last line, or an unknown error that has not healed.
  func stops(at error: Finding) -> Bool {
    guard let node = error.affected.first, !node.isNone else { return false }
    let state = cluster.nodes[node]
    // An error before an aborted start may be its cause.
    if let stop = state.stopping.first(where: { $0.at >= state.processStart }),
      state.hasComeUp || stop.at < error.began
    {
      return false
    }
    return error.logged?.pattern == LoggedError.unknown && error.healed != true
      || state.lastSeen == error.began && !state.hasComeUp
  }

  func explain(of node: NodeID, from: Instant, to: Instant) -> Bool {
    guard !node.isNone else { return false }
    let state = cluster.nodes[node]
    // A stop begins just before its first line, unless it aborts a start: then the preceding error is the cause.
    let early: Int64 = state.launches.isUnderWay(at: from) ? -1 : Tolerance.sameMoment
    let isOfKnown =
      state.started.contains {
        from >= $0.at - Tolerance.longestStart && to <= $0.at + Tolerance.recovery
      }
      || isStopping(node, from: from + early, to: to)
    // The start is still under way, or its end was not logged.
    return isOfKnown
      || state.processStart > .distantPast && !state.hasComeUp
        && from >= state.processStart - Tolerance.sameMoment
        && to <= min(state.processStart + Tolerance.longestStart, ends[node] ?? .distantFuture)
  }
}
