import Analysis
import Detectors
import Primitives

// The stalls, collections and restarts of each server.
extension FactsBuilder {
  /// How far back a stall counts as recent, in ms.
  private static let recentMs = OwnDuration.minutes(15)

  /// Fills `activity` and `longestRecentStallMs` of the report's nodes.
  func addActivity(_ assessment: LogAssessment) {
    guard facts.nodes.count == clusterState.nodeCount else { return }
    facts.nodes = zip(facts.nodes, clusterState.servers).map { node, id in
      var node = node
      let absences = assessment.problems.filter { $0.isUnresponsive && $0.nodes == [id] }
      let stalls = clusterState.interruptions.stalls(on: id).filter { stall in
        !absences.contains { $0.kind == .down && overlap($0, stall) }
      }
      let collections = assessment.collections[id, default: []]
        .filter { $0.pause.isFull || $0.pause.durationMs >= Tolerance.sameMoment }.map {
          $0.from...$0.until
        }
      // The bar of a pause already shows its stall.
      let unexplained = stalls.filter { stall in !absences.contains { overlap($0, stall) } }
      node.activity =
        activity(.stall, unexplained) + activity(.collection, collections)
        + activity(.restart, clusterState.restarts(of: id).map { $0.at...$0.at })
      let silences = absences.filter { $0.kind == .silent }.map(\.period)
      node.longestRecentStallMs = longestRecent(stalls + collections + silences, on: id)
      return node
    }
  }

  private func overlap(_ problem: NodeProblem, _ period: ClosedRange<Instant>) -> Bool {
    problem.began < period.upperBound && period.lowerBound < problem.ended
  }

  private func activity(_ kind: Facts.Node.Activity.Kind, _ periods: [ClosedRange<Instant>])
    -> [Facts.Node.Activity]
  {
    periods.filter { $0.upperBound >= retention.horizon }.map {
      Facts.Node.Activity(
        kind: kind, from: $0.lowerBound.milliseconds, to: $0.upperBound.milliseconds)
    }
  }

  /// Nil if no stall is known, and the node's logs would not show a short one.
  private func longestRecent(_ stalls: [ClosedRange<Instant>], on node: NodeID) -> Int64? {
    let since = clusterState.now - Self.recentMs
    let longest = stalls.filter { $0.upperBound >= since }.map { $0.upperBound - $0.lowerBound }
      .filter { $0 >= Tolerance.sameMoment }.max()
    let hasTimers =
      clusterState.coverage.hasConnectionChecks(on: node)
      && clusterState.history(of: node).isRunning(at: clusterState.now)
    return longest ?? (hasTimers ? 0 : nil)
  }
}
