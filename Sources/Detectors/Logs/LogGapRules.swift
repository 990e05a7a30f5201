package import Cluster
package import Events
package import Primitives

/// Detects `log-gap`: a continuously written log begins late, pauses or ends early while its node keeps running.
///
/// Only access logs and the logs with a connection check every 3 s qualify; others are silent while nothing happens. An
/// access log is silent without traffic too, so its gap is reported only if another node gets requests, and with low
/// certainty.
package struct LogGapRules: Detector {
  /// Shortest gap to report, in ms.
  ///
  /// Equals the longest look-back for heartbeats (`ClusterState.beatMemory`).
  package var minGapMs = OwnDuration.minutes(1)
  /// Shortest gap to report in a log that gets a connection check every 3 s, in ms.
  package var minCheckGapMs = Tolerance.deadNode
  /// Factor by which a gap must exceed the log's longest earlier pause.
  package var times: Int64 = 6
  /// Longest pause for a log to count as continuously written, in ms.
  package var ordinary = 2 * NacosTiming.beatInterval
  /// Number of seconds with a record needed for a log to count as continuously written.
  ///
  /// This is four minutes of heartbeats every 5 s.
  package var proven = 48
  /// Number of seconds with a record needed for a connection check log, which is more regular.
  private static let provenOfChecks = 15
  /// Minimum number of timer lines to prove that a log gets the connection checks.
  ///
  /// From 2.2 on, one of these logs records only new connections, which a start produces in similar numbers.
  private static let minTicks = 3

  /// The number of kinds of logs that have a `slot`.
  private static let kindCount = 4

  private struct LogActivity: Sendable {
    var first: Citation
    var last: Citation
    let isConnectionCheckLog: Bool
    var longest: Int64 = 0
    var seconds = 1
    /// Number of lines written by a server timer.
    var ticks = 0
    /// True while the log has a gap although its node is running.
    var isOpen = false

    mutating func append(_ record: Citation, afterMs pause: Int64) {
      if !isOpen { longest = max(longest, pause) }
      isOpen = false
      last = record
      seconds += 1
    }
  }
  /// A missing period in one log.
  private struct MissingLogPeriod: Sendable {
    var node: NodeID
    var log: LogKind
    var from: Instant
    var before: Citation?
    var after: Citation?
    var until: Instant? { after?.at }
    /// The log's longest pause before the gap, in ms.
    var longest: Int64
  }

  /// The write activity of each log, indexed by node and log kind.
  private var rhythms: [LogActivity?] = []
  private var done: [MissingLogPeriod] = []

  private func slot(_ node: NodeID, _ log: LogKind) -> Int? {
    let first = Int(node.rawValue) * Self.kindCount
    return switch log {
    case .access: first
    case .remote: first + 1
    case .remoteDigest: first + 2
    case .pluginControlConnection: first + 3
    default: nil
    }
  }

  /// Processes the first record of a log in each second (`EventKind.alive`).
  package mutating func observe(_ event: Event, _ cluster: ClusterState) {
    guard let slot = slot(event.node, event.log) else { return }
    if event.kind == .timerRan, rhythms.indices.contains(slot) { rhythms[slot]?.ticks += 1 }
    guard event.kind == .alive else { return }
    while rhythms.count <= slot { rhythms.append(nil) }
    let citation = Citation(event)
    guard let last = rhythms[slot]?.last.at else {
      rhythms[slot] = LogActivity(
        first: citation, last: citation,
        isConnectionCheckLog: Coverage.connectionCheckLogs.contains(event.log))
      return
    }
    guard event.at > last else { return }
    if rhythms[slot]?.isOpen == true, let rhythm = rhythms[slot] {
      done.append(gap(rhythm, until: citation))
      cluster.interruptions.recordHole(
        in: event.log, on: event.node, from: last, until: event.at)
    }
    // Time in which the machine slept does not count.
    let gone = event.at - last
    let pause =
      gone < IdlePeriods.minDurationMs ? gone : cluster.idlePeriods.awake(from: last, to: event.at)
    let isExplained =
      gone > ordinary
      && cluster.interruptions.isInMissingFile(last + ordinary, of: event.log, on: event.node)
    rhythms[slot]?.append(citation, afterMs: isExplained ? 0 : pause)
  }

  package mutating func advance(to second: Instant, _ cluster: ClusterState) {
    let recent = second - min(minGapMs, minCheckGapMs)
    for slot in rhythms.indices where rhythms[slot]?.last.at ?? recent < recent {
      guard let rhythm = rhythms[slot], !rhythm.isOpen, isSteady(rhythm),
        second - rhythm.last.at > limit(rhythm), goesOn(rhythm, at: second, cluster),
        rhythm.isConnectionCheckLog || isAskedElsewhere(rhythm, at: second),
        !cluster.interruptions.isInMissingFile(
          rhythm.last.at + ordinary, of: rhythm.last.log, on: rhythm.last.node),
        // After a sleep, some logs resume before others.
        cluster.idlePeriods.awake(from: rhythm.last.at, to: second) > limit(rhythm)
      else { continue }
      rhythms[slot]?.isOpen = true
      cluster.interruptions.recordHole(
        in: rhythm.last.log, on: rhythm.last.node, from: rhythm.last.at, until: nil)
    }
  }

  private func isSteady(_ rhythm: LogActivity) -> Bool {
    let isProven =
      rhythm.isConnectionCheckLog
      ? rhythm.ticks >= LogGapRules.minTicks && rhythm.seconds >= LogGapRules.provenOfChecks
      : rhythm.seconds >= proven
    return isProven && rhythm.longest <= ordinary
  }

  private func limit(_ rhythm: LogActivity) -> Int64 {
    max(rhythm.isConnectionCheckLog ? minCheckGapMs : minGapMs, rhythm.longest * times)
  }

  /// True if the node kept writing its other logs, without a stop or start.
  private func goesOn(_ rhythm: LogActivity, at second: Instant, _ cluster: ClusterState) -> Bool {
    let state = cluster.nodes[rhythm.last.node]
    // On a quiet node the other logs can be silent for half of the limit.
    guard state.lastSeen.happened(after: second - limit(rhythm) / 2) else { return false }
    return state.runsContinuously(from: rhythm.last.at - Tolerance.sameMoment, to: second)
  }

  /// True if the same log continues on another node, which shows that clients still send requests.
  private func isAskedElsewhere(_ rhythm: LogActivity, at second: Instant) -> Bool {
    rhythms.contains { other in
      guard let other, other.last.log == rhythm.last.log, other.last.node != rhythm.last.node
      else { return false }
      return isSteady(other) && second - other.last.at <= ordinary
    }
  }

  private func gap(_ rhythm: LogActivity, until: Citation?) -> MissingLogPeriod {
    MissingLogPeriod(
      node: rhythm.last.node, log: rhythm.last.log, from: rhythm.last.at, before: rhythm.last,
      after: until, longest: rhythm.longest)
  }

  /// Gaps for logs that begin later than the node's other logs, with no start in between.
  ///
  /// Their earlier records are in files that were not read.
  private func late(_ cluster: ClusterState) -> [MissingLogPeriod] {
    let steady = rhythms.compactMap(\.self).filter(isSteady)
    return steady.compactMap { rhythm -> MissingLogPeriod? in
      let state = cluster.nodes[rhythm.first.node]
      guard let begun = state.firstSeen, rhythm.first.at - begun > limit(rhythm),
        state.runsContinuously(from: begun, to: rhythm.first.at),
        // The same log was already written continuously on another node.
        steady.contains(where: {
          $0.first.log == rhythm.first.log && $0.first.node != rhythm.first.node
            && rhythm.first.at - $0.first.at > limit(rhythm)
        })
      else { return nil }
      return MissingLogPeriod(
        node: rhythm.first.node, log: rhythm.first.log, from: begun,
        before: nil, after: rhythm.first, longest: rhythm.longest)
    }
  }
  /// The gaps of logs that begin late, computed at the end of the input.
  private var begunLate: [MissingLogPeriod] = []

  package mutating func finish(_ cluster: ClusterState) { begunLate = late(cluster) }

  private func gaps() -> [MissingLogPeriod] {
    let open = rhythms.compactMap(\.self).filter(\.isOpen).map { gap($0, until: nil) }
    return (begunLate + done + open).sorted {
      ($0.from, $0.node, $0.log.rawValue) < ($1.from, $1.node, $1.log.rawValue)
    }
  }

  mutating func forget(_ retention: Retention) {
    done.removeAll { gap in
      gap.after.map { retention.drops(from: gap.before ?? $0, to: $0) } == true
    }
  }

  package func findings(at now: Instant) -> [Finding] {
    gaps().map { gap in
      Finding(
        rule: .logGap, severity: .notice, verdict: gap.log == .access ? .possible : .likely,
        began: gap.from, ended: gap.until ?? max(now, gap.from), healed: gap.until != nil,
        affected: [gap.node],
        measured: [
          .missingMs: (gap.until ?? max(now, gap.from)) - gap.from, .longestMs: gap.longest,
        ], evidence: [gap.before, gap.after].compactMap { $0 }, opener: gap.before ?? gap.after,
        key: gap.log.name, detail: gap.log.name,
        variant: gap.before == nil ? .late : gap.after == nil ? .end : .main)
    }
  }
}

extension RuleDescriptor {
  static let logGap = RuleDescriptor(
    .logGap, about: .logs, severities: [.notice], detector: LogGapRules.self,
    events: [.alive, .timerRan], consequence: .ofNodes, needs: [.logs, .clients, .distro],
    limits: [
      RuleLimit("least", \LogGapRules.minGapMs), RuleLimit("checks", \LogGapRules.minCheckGapMs),
      RuleLimit("times", \LogGapRules.times), RuleLimit("ordinary", \LogGapRules.ordinary),
    ])
}
