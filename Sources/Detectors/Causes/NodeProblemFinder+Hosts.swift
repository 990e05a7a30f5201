import Cluster
import Events
import Primitives

// The times in which several nodes stood still together, as they do on one host.
extension NodeProblemFinder {
  /// A time in which one node did nothing, and after which its process went on.
  private struct Standstill {
    var node: NodeID
    var from: Instant
    var end: Citation
    /// True if its regular lines or its peers show that it did not merely lack requests.
    var isCertain: Bool
  }

  /// Adds one problem for the nodes that stopped and resumed at the same moments.
  mutating func addCommonStalls() {
    let silences = silences.filter { $0.healed == true }
    var rest = cluster.servers.flatMap { standstills(of: $0, silences) }.sorted {
      ($0.end.at, $0.node) < ($1.end.at, $1.node)
    }[...]
    while let first = rest.popFirst() {
      let others = rest.prefix { $0.end.at - first.end.at <= Tolerance.logPause }
      // The last line before a standstill can be a whole round of a timer old.
      let group = [first] + others.filter { abs($0.from - first.from) <= NacosTiming.memoryReport }
      guard let one = problem(of: group) else { continue }
      rest.removeFirst(others.count)
      append(concluded(one, from: [.isAbsent: true, .standsWithOthers: true]))
    }
  }

  private func problem(of group: [Standstill]) -> NodeProblem? {
    let nodes = Set(group.map(\.node)).sorted()
    guard nodes.count > 1, let from = group.map(\.from).min(), let until = group.last?.end.at else {
      return nil
    }
    let period = from...(until + cluster.membership.tolerance(at: until).firstFailure)
    let isNoticed = absences.borrowed.contains {
      $0.rule == .memberFlapping && period.contains($0.began)
    }
    // From this length on, instances miss their heartbeats.
    guard isNoticed || group.allSatisfy(\.isCertain) && until - from >= NacosTiming.beatTimeout
    else { return nil }
    // A silence of all logs that left no trace in them is a hole, as when a log shipper fails.
    let isHole = cluster.coverage.unexplainedSleeps(of: nodes[0]).contains {
      $0.lowerBound < until && from < $0.upperBound
    }
    guard isNoticed || !isHole else { return nil }
    // Without a witness, a longer one is a machine that slept, or a file that was left out.
    guard
      until - from <= Self.plannedMs
        || nodes.count < cluster.membership.readMemberCount(at: from) && isNoticed
    else { return nil }
    return NodeProblem(
      kind: .unidentified, nodes: nodes, began: from, ended: until, isOver: true,
      verdict: group.allSatisfy(\.isCertain) ? .proved : .possible,
      evidence: nodes.compactMap { node in group.first { $0.node == node }?.end })
  }

  private func standstills(of node: NodeID, _ silences: [Finding]) -> [Standstill] {
    let state = cluster.nodes[node]
    let missed = silences.filter { $0.affected == [node] }
    var all = missed.compactMap { one in
      one.evidence.last.map { Standstill(node: node, from: one.began, end: $0, isCertain: true) }
    }
    all += state.silences.filter { gap in
      gap.until.at - gap.from >= NacosTiming.beatTimeout
        && !missed.contains { $0.began < gap.until.at && gap.from < $0.ended }
    }.map {
      Standstill(
        node: node, from: $0.from, end: $0.until,
        isCertain: cluster.coverage.hasRegularLines(on: node))
    }
    all += cluster.observations.timers(of: node).stalls.map(\.longest).filter {
      $0.lateMs >= NacosTiming.reportInterval
    }
    .map { Standstill(node: node, from: $0.due, end: $0.line, isCertain: true) }
    return all.filter { one in
      let period = one.from...max(one.from, one.end.at)
      // The first lines of a new process need not say that it is one, but peers reach a resumed node at once.
      let mayBeNew =
        isMissed(node, since: one.end.at)
        && now - one.end.at < cluster.membership.tolerance(at: now).detection
      return state.runsContinuously(
        from: one.from - Tolerance.longestStop, to: one.end.at + Tolerance.longestStart)
        && !mayBeNew && cluster.coverage.showsStart(of: node, at: one.end.at)
        && !found.borrowed.contains {
          $0.definition.place == .process && $0.nodes == [node] && $0.period.overlaps(period)
        }
    }
  }

  /// True if another node fell silent or began to run late at the same time.
  func isShared(_ one: NodeProblem) -> Bool {
    guard one.kind == .silent || one.kind == .slow && !one.isMild else { return false }
    let marginMs = one.kind == .silent ? Tolerance.logPause : TimerHistory.maxGapMs
    return found.borrowed.contains {
      $0.kind == one.kind && $0.nodes != one.nodes && abs($0.began - one.began) <= marginMs
    }
  }
}
