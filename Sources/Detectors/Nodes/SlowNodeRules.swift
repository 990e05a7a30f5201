import Cluster
import Events
import Primitives

/// Detects `node-slow`: a node is starved of CPU and runs its 3 s timer tasks late.
///
/// Of nodes that worked, also under load or while others failed, no more than half of the tasks in half a minute were late; of
/// each that was starved, seven in ten and more (measured, docs/contributing/nacos.md, Logs).
struct SlowNodeRules: UntimedDetector {
  /// Delay from which a timer task counts as late, in ms.
  var late = OwnDuration.milliseconds(10)
  /// Percentage of late tasks within half a minute that makes a node slow.
  var share: Int64 = 60
  /// Request duration that raises the finding to a warning, in ms.
  ///
  /// A healthy node takes a few ms.
  var longest = OwnDuration.milliseconds(500)

  /// Length of the sliding window, in ms: ten runs of each task.
  private static let windowMs = 10 * NacosTiming.connectionCheck + OwnDuration.seconds(2)
  /// Minimum number of timer task runs, and of late runs, needed to call a node slow.
  private static let minRuns = 10
  private static let minLateRuns = 7
  /// The number of stored runs at which the expired ones are dropped: about three windows.
  private static let trimThreshold = 64
  /// The timer resolution of Windows, in ms.
  ///
  /// Tasks are about this late even on an idle host.
  private static let tick = OwnDuration.milliseconds(16)
  /// The delay that macOS adds to background timers to save power, in ms: about 5 % of the interval.
  private static let leeway: ClosedRange<Int64> = 130...160

  private struct SlowPeriod: Sendable {
    var began: Instant
    var first: Citation
    var last: Citation
    /// Number of runs since the slow period began, and how many were late.
    var runs: Int64
    var late: Int64
    var slowest: Citation?
    var longest: Int64 = 0
    /// The time up to which requests have been searched for the slowest one.
    var searched: Instant
    /// True for a standalone node.
    ///
    /// On a desktop, late tasks alone only indicate power saving or other load.
    var isAlone: Bool
  }
  private struct NodeTimerDelays: Sendable {
    /// The runs of the sliding window and, until `trim` is called, older ones.
    var runs: [TimerHistory.Run] = []
    /// The number of late ones in `runs`.
    var lateCount = 0
    var slow: SlowPeriod?
    /// Number of timer task runs that began on time, and of those late by at most the Windows timer resolution.
    var punctual = 0
    var ticked = 0

    /// True if the host's timers are as coarse as those of Windows.
    var isCoarse: Bool { ticked >= 2 * SlowNodeRules.minRuns && ticked > punctual }

    /// Records a run, and returns false if the node is certainly not slow; otherwise `runs` is trimmed.
    mutating func append(_ run: TimerHistory.Run, late: Int64) -> Bool {
      if run.lateMs <= 2 {
        punctual += 1
      } else if run.lateMs <= SlowNodeRules.tick {
        ticked += 1
      }
      // A run that is out of order must not move the window back over expired ones.
      if let last = runs.last?.line.at,
        run.line.at < last || runs.count >= SlowNodeRules.trimThreshold
      {
        trim(at: last, late: late)
      }
      runs.append(run)
      if run.lateMs >= late { lateCount += 1 }
      guard slow != nil || lateCount >= SlowNodeRules.minLateRuns else { return false }
      trim(at: run.line.at, late: late)
      return true
    }

    private mutating func trim(at now: Instant, late: Int64) {
      runs.removeAll { now - $0.line.at > SlowNodeRules.windowMs }
      lateCount = runs.count { $0.lateMs >= late }
    }
  }

  private var rhythms = NodeTable<NodeTimerDelays>()
  private var done: [SlowPeriod] = []

  mutating func prepare(nodeCount: Int) {
    rhythms = NodeTable(repeating: NodeTimerDelays(), nodeCount: nodeCount)
  }

  mutating func observe(_ event: Event, _ cluster: ClusterState) {
    guard event.kind == .timerRan, let run = cluster.observations.latestTimerRun(of: event.node)
    else { return }
    let node = event.node
    if rhythms[node].append(run, late: late) { judge(node, cluster) }
  }

  /// Starts, extends or ends a node's slow period, based on the runs of the last half minute.
  private mutating func judge(_ node: NodeID, _ cluster: ClusterState) {
    guard let newest = rhythms[node].runs.last else { return }
    let runs = rhythms[node].runs
    let late = late + (rhythms[node].isCoarse ? SlowNodeRules.tick : 0)
    guard rhythms[node].slow != nil || runs.count(where: { $0.lateMs >= late }) >= Self.minLateRuns
    else { return }
    let isSaving = runs.count { SlowNodeRules.leeway.contains($0.lateMs) } * 3 > runs.count
    let lateOnes = runs.filter { $0.lateMs >= (isSaving ? SlowNodeRules.leeway.upperBound : late) }
    if var slow = rhythms[node].slow {
      slow.runs += 1
      // A late run after a gap in the log does not show that the node was slow during the gap.
      if newest.lateMs >= late, runs.count > 1 {
        slow.late += 1
        slow.last = newest.line
      }
      // Up to half of the runs are late on a merely busy host.
      let isOver = lateOnes.count * 2 < runs.count || runs.count < SlowNodeRules.minRuns
      if isOver || newest.line.at - slow.searched > 2 * Tolerance.accessLogDelay {
        search(&slow, node, isOver: isOver, cluster)
      }
      rhythms[node].slow = isOver ? nil : slow
      if isOver { done.append(slow) }
      return
    }
    guard runs.count >= SlowNodeRules.minRuns, lateOnes.count >= SlowNodeRules.minLateRuns,
      Int64(lateOnes.count * 100) >= share * Int64(runs.count),
      lateOnes.count(where: { $0.lateMs > SlowNodeRules.tick }) * 3 >= lateOnes.count,
      lateOnes.contains(where: { $0.lateMs > SlowNodeRules.tick * 3 / 2 }),
      let first = lateOnes.first, let last = lateOnes.last
    else { return }
    rhythms[node].slow = SlowPeriod(
      began: first.due, first: first.line, last: last.line,
      runs: Int64(runs.count { $0.due >= first.due }), late: Int64(lateOnes.count),
      searched: first.due, isAlone: cluster.isSingleServer)
  }

  /// Looks for the request that waited longest for the node.
  private func search(
    _ slow: inout SlowPeriod, _ node: NodeID, isOver: Bool, _ cluster: ClusterState
  ) {
    let until =
      isOver
      ? slow.last.at + NacosTiming.accessLogResolution : slow.last.at - Tolerance.accessLogDelay
    guard until > slow.searched else { return }
    if let (beat, at) = cluster.heartbeats.slowestBeat(on: node, from: slow.searched, to: until),
      Int64(beat.durationMs) > slow.longest
    {
      slow.longest = Int64(beat.durationMs)
      slow.slowest = Citation(beat, of: node, at: at)
    }
    slow.searched = until
  }

  mutating func finish(_ cluster: ClusterState) {
    for node in rhythms.indices {
      guard var slow = rhythms[node].slow else { continue }
      search(&slow, node, isOver: true, cluster)
      rhythms[node].slow = slow
    }
  }

  mutating func forget(_ retention: Retention) {
    done.removeAll { retention.drops(from: $0.first, to: $0.last) }
  }

  func findings(at now: Instant) -> [Finding] {
    // The log with the timer lines may end long before the others.
    done.compactMap { finding($0, until: nil) }
      + rhythms.compactMap(\.slow).compactMap {
        finding($0, until: now - $0.last.at > 2 * SlowNodeRules.windowMs ? nil : now)
      }
  }

  private func finding(_ slow: SlowPeriod, until now: Instant?) -> Finding? {
    let isFelt = slow.longest >= longest
    guard isFelt || !slow.isAlone else { return nil }
    var finding = Finding(
      rule: .nodeSlow, severity: isFelt ? .warning : .notice, verdict: isFelt ? .proved : .likely,
      began: slow.began, ended: max(now ?? slow.last.at, slow.last.at), healed: now == nil,
      affected: [slow.first.node], measured: [.late: slow.late, .runs: slow.runs],
      evidence: [slow.first, slow.last] + (isFelt ? [slow.slowest].compactMap { $0 } : []),
      opener: slow.first, variant: isFelt ? .main : .unfelt)
    if isFelt { finding.measured[.longestMs] = slow.longest }
    return finding
  }
}

extension RuleDescriptor {
  static let nodeSlow = RuleDescriptor(
    .nodeSlow, about: .nodes, severities: [.notice, .warning], detector: SlowNodeRules.self,
    events: [.timerRan], role: .reason, consequence: .ofNodes, needs: [.timers],
    limits: [
      RuleLimit("late", \SlowNodeRules.late), RuleLimit("share", \SlowNodeRules.share),
      RuleLimit("longest", \SlowNodeRules.longest),
    ])
}
