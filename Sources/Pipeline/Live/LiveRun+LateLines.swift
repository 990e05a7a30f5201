import Cluster
import Detectors
import Events
import Input
import Primitives

/// When a run reads its logs again because lines have arrived late; it outlasts a restart of the analysis.
struct RereadSchedule {
  /// The monotonic time in ms since which the analysis has been out of date.
  var neededSince: Int64?
  /// The monotonic time in ms before which another reread would take too much of a core.
  var notBefore = Int64.min

  /// How long a reread waits for the other files of a copy, in ms.
  static let gatheringMs: Int64 = 2_000
  /// How long reports wait for a reread, in ms; after that, an alarm matters more.
  static let maxHoldMs: Int64 = 5_000
  /// The shortest time between two rereads in ms, which leaves time for reports if lines are late all the time.
  static let minIntervalMs = 2 * maxHoldMs
  /// The bytes that may be read again per ms, which takes about a twentieth of a core.
  static let bytesPerMs: Int64 = 50_000
}

/// A server whose lines have stopped arriving, although it has not stopped and its peers do not miss it.
struct LaggingNode {
  /// Where its logs are, or the address of their remote source.
  let directory: String
  /// The time (UTC, ms) of its newest line.
  let logEnd: Int64
  /// This machine's time in ms at which that line was due.
  let since: Int64
}

// A timeline cannot go back, so late lines are analysed by reading all logs again. Until the files of a whole node
// arrive, the analysis goes on without it, as it does without a remote source.
extension LiveRun {
  /// How far a server's lines may be behind before its silence is no longer judged, in ms.
  ///
  /// Its peers would have missed it by then, and the rules do not yet take it for dead.
  private static let maxLagMs = 2 * Tolerance.regularPause

  /// The numbers of all late records, and of those of the report's nodes.
  typealias LateCounts = (all: Int, primary: Int)

  /// Nil while the existing logs are read.
  var lateCounts: LateCounts? { hasCaughtUp ? (lateCount, analyzer.late.count) : nil }

  /// Whether lines that have arrived are not yet analysed in their order.
  package var isOutdated: Bool { rereads.neededSince != nil }

  /// The servers that the analysis goes on without, with this machine's time in ms from which their lines are overdue.
  package var laggingNodes: [(node: String, directory: String, since: Int64)] {
    lagging.sorted { $0.key < $1.key }.map { ($0, $1.directory, $1.since) }
  }

  /// The servers that should have written since their newest line, so that no recovery is certain.
  ///
  /// At the end of a run, only those count whose logs end early for a batch run too.
  package func overdueNodes(isLast: Bool) -> [String] {
    let limitMs = isLast ? Tolerance.deadNode : Tolerance.regularPause
    return Set(logEnds(behindBy: limitMs).keys).union(lagging.keys).sorted()
  }

  /// Goes on without the servers whose lines are long overdue, and takes back those that have caught up.
  package mutating func findLaggingNodes(now: Int64, wall: Int64) {
    guard hasCaughtUp, !hasMore, !awaitsClockStep(now: now) else { return }
    let (former, overdue) = (lagging, logEnds(behindBy: Tolerance.regularPause))
    lagging = [:]
    for (node, end) in overdue where former[node] != nil || reached - end > Self.maxLagMs {
      let since = former[node]?.since ?? wall - (reached - end) - wait
      lagging[node] = LaggingNode(directory: location(of: node), logEnd: end, since: since)
    }
    guard Set(lagging.keys) != Set(former.keys) else { return }
    markLaggingNodes()
    rereads.neededSince = rereads.neededSince ?? now
  }

  private func location(of node: String) -> String {
    let logs = sources.filter { $0.node == node }
    let remote = plan.sources.first { $0.mirror != nil && $0.mirror == logs.first?.mirror }
    return remote?.path ?? logs.map { follow.stream($0.run.id).directory }.min()?.text ?? node
  }

  func markLaggingNodes() {
    for (name, lag) in lagging {
      let node = server(named: name, writing: .unknown)
      if !node.isNone { analyzer.disconnect(node, since: Instant(lag.logEnd)) }
    }
  }

  /// The time of the newest line of each server that is so many ms behind both the analysis and another server.
  private func logEnds(behindBy limitMs: Int64) -> [String: Int64] {
    var ends: [NodeID: Int64] = [:]
    for source in sources where isOfServer(source) && source.newest != Record.noTimestamp {
      guard let ahead = analyzer.ahead(source.run.node) else { continue }
      let end = source.newest - ahead.zone - ahead.clock
      ends[source.run.node] = max(end, ends[source.run.node] ?? end)
    }
    guard let present = ends.values.max().map({ min($0, reached) }) else { return [:] }
    let behind = ends.filter { node, end in
      let name = nodeNames[node]
      let isLost = analyzer.clusterState.disconnectedSince[node] != nil && lagging[name] == nil
      return end + limitMs < present && !isLost
        && shouldHaveWritten(node, in: Instant(end)...Instant(present))
    }
    return Dictionary(uniqueKeysWithValues: behind.map { (nodeNames[$0], $1) })
  }

  /// Whether a server writes steadily, and nothing shows that it did not run in the period.
  private func shouldHaveWritten(_ node: NodeID, in period: ClosedRange<Instant>) -> Bool {
    let cluster = analyzer.clusterState
    let (state, coverage) = (cluster.nodes[node], cluster.coverage)
    // The rule about silence knows a rhythm after a few lines, and of any log.
    let isSteady =
      coverage.writesSteadily(node)
      || analyzer.detectors.nodes.findings(at: period.upperBound).contains {
        $0.rule == .nodeSilent && $0.healed == false && $0.affected == [node]
      }
    guard isSteady, state.lastStop == nil, state.starting == nil,
      cluster.membership.wasMember(node, at: period.upperBound),
      !cluster.links.failingDirections(in: period).contains(where: { $0.to == node })
    else { return false }
    // Raft also fails at a closed port, so it decides only where no log has the member reports.
    return !cluster.servers.contains { peer in
      peer != node && !coverage.has(.nacosCluster, on: peer)
        && cluster.links.raftFails(Direction(from: peer, to: node), in: period)
    }
  }

  /// Whether reports would be better after the reread that is about to begin.
  func awaitsReread(now: Int64) -> Bool {
    rereads.neededSince.map { max(now, rereads.notBefore) - $0 <= RereadSchedule.maxHoldMs }
      ?? false
  }

  /// Takes the result of a poll, lengthens the wait if lines are often late, and returns whether to reread now.
  mutating func needsReread(since former: LateCounts?, now: Int64) -> Bool {
    if let former, lateCount > former.all {
      recordLateRecords(now: now)
      hasLateLines = hasLateLines || hasNewLines
      // No wait covers the logs of an application beside the servers, so they may be late for good.
      if hasNewLines, analyzer.late.count > former.primary {
        rereads.neededSince = rereads.neededSince ?? now
      }
      if lateness.increaseIfNeeded(skew: analyzer.clockSkew, wait: wait) {
        (plan.wait, formerlyReached) = (lateness.wait, reached)
        return true
      }
    }
    guard hasNewLines || isOutdated, !awaitsStepBack(now: now),
      analyzer.timeline.newClockStep == nil
    else { return false }
    if lateness.increaseIfNeeded(analyzer.late, wait: wait, now: now) {
      plan.wait = lateness.wait
      return true
    }
    guard let since = rereads.neededSince, !hasMore, !awaitsClockStep(now: now) else {
      return false
    }
    return now >= max(since + RereadSchedule.gatheringMs, rereads.notBefore)
  }

  /// Restarts the analysis, and holds reports until it has again seen the lines that the last one rested on.
  mutating func reread(now: Int64) {
    let bytes = sources.reduce(0) { $0 + $1.run.bytes }
    rereads.notBefore = now + max(RereadSchedule.minIntervalMs, bytes / RereadSchedule.bytesPerMs)
    formerlyReached = max(formerlyReached, min(reached, analyzer.lastAt?.milliseconds ?? .min))
    let lateSince = lateSince
    restart()
    self.lateSince = lateSince
  }
}
