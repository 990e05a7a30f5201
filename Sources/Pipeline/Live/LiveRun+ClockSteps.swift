import Cluster
import Events
import Primitives

// Steps of a server's clock while it is followed.
extension LiveRun {
  /// How long reports wait for a few syncs or requests to confirm a likely step, in ms.
  private static let jumpDoubtMs: Int64 = 60_000

  /// Restarts the analysis with the step removed if one is confirmed, and returns whether it did.
  mutating func restartForClockStep() -> Bool {
    if unread.isEmpty { analyzer.timeline.judgeClockSteps() }
    guard let (node, step) = analyzer.timeline.newClockStep else { return false }
    plan.addClockStep(step, of: nodeNames[node])
    lateness.forgetLateRecords()
    restart()
    return true
  }

  /// Records that records were late, which is the first sign of a step back.
  mutating func recordLateRecords(now: Int64) {
    guard analyzer.timeline.findsClockSteps,
      lateSince.map({ now - $0 >= 2 * Self.jumpDoubtMs }) ?? true
    else { return }
    lateSince = now
  }

  /// Whether a clock has probably been set, so that a report would have false findings.
  ///
  /// A pause or a restart is not waited for: its lines arrive at the time that they give.
  func awaitsClockStep(now: Int64) -> Bool {
    if doubtfulJumps(now: now).contains(where: analyzer.timeline.suspectsStepForward) {
      return true
    }
    guard let lateSince else { return false }
    // The next timer line shows whether late records come from a step.
    return now - lateSince <= NacosTiming.connectionCheck + Self.quietMs + ClockStep.timerJitterMs
      || awaitsStepBack(now: now)
  }

  func awaitsStepBack(now: Int64) -> Bool {
    analyzer.timeline.suspectsStepBack && now - (lateSince ?? now) < Self.jumpDoubtMs
  }

  /// The servers that have recently jumped ahead; none if most have, as after a sleep of their machine.
  func doubtfulJumps(now: Int64) -> [NodeID] {
    guard !jumps.isEmpty, 2 * jumps.count <= analyzer.clusterState.nodeCount else { return [] }
    return jumps.filter { now - $0.value < Self.jumpDoubtMs }.map(\.key)
  }

  /// Whether a source's newest timestamp, `stamp` in UTC, must not set the log time.
  ///
  /// After a step forward it would make the records of all other servers late.
  mutating func isDoubtfulJump(_ index: Int, to stamp: Int64, now: Int64) -> Bool {
    let node = sources[index].run.node
    guard analyzer.timeline.mayHaveJumped(node, to: sources[index].newest) else {
      // An access log is buffered, so its newest line may be from before the jump.
      if sources[index].run.kind != .access { jumps[node] = nil }
      return false
    }
    guard let expected = clock.time(now: now), stamp - expected >= ClockStep.minSizeMs else {
      return false
    }
    jumps[node] = jumps[node] ?? now
    return doubtfulJumps(now: now).contains(node)
  }

  /// Forgets the jumps of servers that are no longer ahead of the log time.
  ///
  /// If lines arrive in batches, a server that was paused or restarted seems ahead until the other logs are read.
  mutating func forgetCaughtUpJumps(now: Int64) {
    guard !jumps.isEmpty, let time = clock.time(now: now) else { return }
    let ahead = sources.indices.filter { utc($0) >= time + ClockStep.minSizeMs }
    let nodes = Set(ahead.map { sources[$0].run.node })
    jumps = jumps.filter { nodes.contains($0.key) }
  }
}
