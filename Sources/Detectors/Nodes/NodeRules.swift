package import Cluster
package import Events
package import Primitives

/// Detects `node-silent` (a node's logs stop while its peers' continue) and `node-restarted`.
package struct NodeRules: Detector {
  static let logs: [LogKind] =
    [.access, .namingServer, .protocolDistro, .alipayJraft, .protocolRaft, .nacosCluster, .remote]
    + Coverage.connectionCheckLogs

  /// Shortest silence to report, in ms.
  package var minSilenceMs = Tolerance.regularPause + Tolerance.sameMoment
  /// Factor by which a silence must exceed the node's longest normal gap between records to be reported.
  package var times: Int64 = 2
  /// Longest gap between records that counts as a node's normal cadence rather than a stall, in ms.
  package var ordinary = Tolerance.regularPause

  /// The tolerances for the members at the time of the latest silence.
  private var tolerance = Tolerance()

  /// The state of a node at the moment it stopped logging.
  private struct SilenceOnset: Sendable {
    var since: Citation
    /// True if the node was starting.
    var wasStarting: Bool
    /// True if a continuously written log of the node was read.
    var hasRhythm: Bool
    /// True if a peer's log was read that would show the node as unreachable.
    var hasWitness: Bool
    /// True if a log was read that the node would have kept writing during a mere network partition.
    var wouldShowPartition: Bool
  }

  private struct NodeActivity: BitwiseCopyable, Sendable {
    var last: Citation?
    var longest: Int64 = 0
    var silent: SilenceOnset?
    /// True if a log that would show a network partition begins only after a silence.
    var hasLaterPartitionLog = false
    var hasAccessLog = false
    /// True if a peer's log that would show the node as unreachable had been read after its first silence.
    var hasLaterWitness = false
    /// The time at which a peer first failed to reach the node or dropped it from its member list, since the node's
    /// last record.
    var missed: Instant?
    /// The index of the node's last entry in `silences`.
    var lastSilence: Int?

    mutating func recordMiss(at moment: Instant) {
      if let missed, !last.happened(after: missed + Tolerance.sameMoment) { return }
      missed = moment
    }

    /// Fast path that records an ordinary event; returns false for the node's first event or one that ends a silence.
    mutating func recordOrdinary(_ event: Event, _ ordinary: Int64) -> Bool {
      guard silent == nil, let before = last?.at else { return false }
      guard event.at >= before else { return true }
      let gap = event.at - before
      if gap <= ordinary, gap > longest { longest = gap }
      last = Citation(event)
      return true
    }
  }

  private struct SilentPeriod: Sendable {
    var node: NodeID
    var onset: SilenceOnset
    var until: Citation
    var wasMissed: Bool
    /// True if the node's access log begins only after the silence.
    var precedesAccessLog = false

    /// A node that its peers missed stood still; otherwise it may have run, and lost its lines.
    func record(in interruptions: Interruptions) {
      if wasMissed {
        interruptions.recordStall(on: node, from: onset.since.at, until: until.at)
      } else if onset.hasRhythm {
        interruptions.recordHole(in: nil, on: node, from: onset.since.at, until: until.at)
      }
    }
  }
  private var lives = NodeTable<NodeActivity>()
  /// Each node's restarts, kept apart so that reading from `lives` needs no reference counting.
  private var restarts = NodeTable<[Citation]>()
  private var silences: [SilentPeriod] = []

  mutating func prepare(nodeCount: Int) {
    lives = NodeTable(repeating: NodeActivity(), nodeCount: nodeCount)
    restarts = NodeTable(repeating: [], nodeCount: nodeCount)
  }

  package mutating func observe(_ event: Event, _ cluster: ClusterState) {
    let node = event.node
    recordUnreachablePeer(event, cluster)
    if lives[node].recordOrdinary(event, ordinary) { return }
    let citation = Citation(event)
    // An event that arrived too late for the merged timeline may add to findings but not retract them.
    let isLate = event.flags.contains(.late) && lives[node].silent != nil
    if let last = lives[node].last, let onset = lives[node].silent, event.at > last.at, !isLate {
      lives[node].silent = nil
      if !Self.isCommonSleep(from: onset.since.at, to: event.at, cluster) {
        let wasMissed = wasMissed(lives[node], since: onset.since)
        lives[node].lastSilence = silences.count
        silences.append(
          SilentPeriod(node: event.node, onset: onset, until: citation, wasMissed: wasMissed))
        silences[silences.count - 1].record(in: cluster.interruptions)
      }
    }
    if !isLate, !lives[node].last.happened(after: citation.at) {
      lives[node].last = citation
    }
  }

  /// True if all nodes slept for nearly the whole silence; their last and first lines are some seconds apart.
  private static func isCommonSleep(from: Instant, to: Instant, _ cluster: ClusterState) -> Bool {
    guard let sleep = cluster.sleep(before: to) else { return false }
    return sleep.upperBound - sleep.lowerBound > NodeProblemFinder.plannedMs
      && abs(sleep.lowerBound - from) <= IdlePeriods.minDurationMs
  }

  /// Skipped pushes must not look like a longer gap than the node has had.
  mutating func restrict(_ repeats: inout PushRepeats, after push: Event) -> Bool {
    let node = push.node
    repeats.spanMs = min(repeats.spanMs, lives[node].longest)
    return lives[node].silent == nil
  }

  package mutating func finish(_ cluster: ClusterState) {
    for node in lives.indices.dropFirst() { restarts[node] = cluster.nodes[node].restarts }
  }

  package mutating func advance(to second: Instant, _ cluster: ClusterState) {
    if let silence = silences.last, !silence.onset.wouldShowPartition {
      lives[silence.node].hasLaterPartitionLog = cluster.coverage.showsPartition(
        on: silence.node, at: second)
    }
    for node in lives.indices.dropFirst() {
      restarts[node] = cluster.nodes[node].restarts
      if !lives[node].hasAccessLog, cluster.coverage.has(.access, on: node) {
        lives[node].hasAccessLog = true
        for position in silences.indices where silences[position].node == node {
          silences[position].precedesAccessLog =
            cluster.coverage.shows(
              .access, on: node, at: silences[position].until.at, proof: .start) == .beginsLater
        }
      }
      if lives[node].lastSilence != nil, !lives[node].hasLaterWitness {
        lives[node].hasLaterWitness = hasWitness(node, cluster)
      }
      guard second - (lives[node].last?.at ?? second) > minSilenceMs else { continue }
      guard lives[node].silent == nil, let last = lives[node].last,
        cluster.nodes[node].lastStop == nil, second - last.at > limit(lives[node])
      else { continue }
      tolerance = cluster.membership.tolerance(at: last.at)
      // A silence counts only if the peers kept logging.
      let others = lives.indices.contains {
        $0 != node && !$0.isNone
          && lives[$0].last.happened(after: last.at + limit(lives[node]) - Tolerance.sameRequest)
      }
      guard others, !isResuming(lives[node], since: last, at: second, cluster) else { continue }
      let state = cluster.nodes[node]
      // Silence and unreachability during a start are part of that start.
      let wasStarting =
        state.starting != nil
        || state.started.last.map { last.at - $0.at <= Tolerance.afterStart } ?? false
      lives[node].silent = SilenceOnset(
        since: last, wasStarting: wasStarting, hasRhythm: hasRhythm(node, at: last.at, cluster),
        hasWitness: hasWitness(node, cluster),
        wouldShowPartition: cluster.coverage.showsPartition(on: node, at: last.at))
    }
  }

  /// True if all nodes stopped logging together and the others resumed more recently than a start takes.
  ///
  /// Machines do not wake from sleep at the same moment.
  private func isResuming(
    _ life: NodeActivity, since last: Citation, at second: Instant, _ cluster: ClusterState
  )
    -> Bool
  {
    let awakeMs = cluster.idlePeriods.awake(from: last.at, to: second)
    return awakeMs < min(second - last.at, Tolerance.longestStart) && !wasMissed(life, since: last)
  }

  /// True if a continuously written log of the node was read up to `moment`.
  ///
  /// These are the access log and the connection check logs. If they were truncated, silence in the other logs means
  /// nothing.
  private func hasRhythm(_ node: NodeID, at moment: Instant, _ cluster: ClusterState) -> Bool {
    let coverage = cluster.coverage
    let regular = ([.remote] + Coverage.connectionCheckLogs).filter {
      coverage.isRegular($0, on: node)
    }
    return ([.access] + regular).contains {
      coverage.shows($0, on: node, from: moment, to: moment - 2 * ordinary).isComplete
    }
  }

  /// True if another node has a log that records unreachable peers.
  private func hasWitness(_ node: NodeID, _ cluster: ClusterState) -> Bool {
    cluster.servers.contains { other in
      other != node
        && [.nacosCluster, .namingServer, .protocolDistro, .alipayJraft].contains {
          cluster.coverage.has($0, on: other)
        }
    }
  }

  /// Records events that show a peer as unreachable.
  ///
  /// Peers log a paused or dead node within seconds (docs/contributing/nacos.md, Members), but not one whose log merely ends.
  private mutating func recordUnreachablePeer(_ event: Event, _ cluster: ClusterState) {
    switch event.kind {
    case .memberReportFailed, .memberUnhealthy, .distroSyncCancelled, .distroSyncFailed,
      .distroVerifyCancelled, .forwardFailed, .raftRpcFailed, .distroEnd:
      if event.kind == .distroEnd, event.flags.contains(.ok) { return }
      guard !event.peer.isNone, let node = cluster.node(of: event.peer) else { return }
      miss(node, at: event.at, cluster)
    case .healthyListChanged where event.dropsMember:
      let list = cluster.membership.list(of: event.node).compactMap { cluster.node(of: $0) }
      for node in cluster.servers where node != event.node && !list.contains(node) {
        miss(node, at: event.at, cluster)
      }
    default: break
    }
  }

  /// Records that a peer failed to reach `node`, which shows that the node itself was silent, not just its log.
  private mutating func miss(_ node: NodeID, at moment: Instant, _ cluster: ClusterState) {
    lives[node].recordMiss(at: moment)
    guard let index = lives[node].lastSilence else { return }
    let since = silences[index].onset.since.at

    guard
      moment <= min(silences[index].until.at, since + tolerance.detection) + tolerance.reportGap
        + NacosTiming.reportTimeout
    else { return }
    // If the node has stopped since, the failure is due to the stop.
    let stops = cluster.nodes[node].lastStop.map { $0.at >= since } ?? false
    guard !stops, !silences[index].wasMissed else { return }
    silences[index].wasMissed = true
    silences[index].record(in: cluster.interruptions)
  }

  private func wasMissed(_ life: NodeActivity, since: Citation) -> Bool {
    // A later failure may be due to the peers' own shutdown.
    life.missed.map {
      $0 >= since.at - Tolerance.sameMoment && $0 <= since.at + tolerance.detection
    } ?? false
  }

  private func limit(_ life: NodeActivity) -> Int64 { max(minSilenceMs, life.longest * times) }

  private func finding(
    _ node: NodeID, _ onset: SilenceOnset, until: Instant, wasMissed: Bool, ender: Citation?
  ) -> Finding {
    let (since, wasStarting) = (onset.since, onset.wasStarting)
    // If no peer noticed the silence, the log was truncated or not written. Without a regular log, a node that only
    // gets no requests is silent too.
    return Finding(
      rule: .nodeSilent, severity: wasMissed && !wasStarting ? .warning : .notice,
      verdict: ender == nil || !wasMissed || !onset.hasRhythm ? .likely : .proved, began: since.at,
      ended: until,
      healed: ender != nil, affected: [node], measured: [.silentMs: until - since.at],
      evidence: [since] + (ender.map { [$0] } ?? []), opener: since,
      variant: wasStarting ? .starting : wasMissed ? .main : .unnoticed)
  }

  private func restart(_ citation: Citation) -> Finding {
    Finding(
      rule: .nodeRestarted, severity: .notice, verdict: .proved, began: citation.at - 1,
      ended: citation.at, affected: [citation.node], evidence: [citation], opener: citation)
  }

  /// The lines before and after each silence that no peer noticed.
  package var unnoticed: [(since: Citation, until: Citation)] {
    silences.filter { !$0.wasMissed }.map { ($0.onset.since, $0.until) }
  }

  mutating func forget(_ retention: Retention) {
    silences.removeAll { retention.drops(from: $0.onset.since, to: $0.until) }
    for node in lives.indices {
      lives[node].lastSilence = silences.lastIndex { $0.node == node }
    }
  }

  package func findings(at now: Instant) -> [Finding] {
    var all = restarts.joined().sorted { $0.at < $1.at }.map(restart)
    for silence in silences where silence.wasMissed || silence.onset.hasRhythm {
      // The logs that would show a partition begin after the silence, so they may have been truncated.
      if silence.wasMissed, !silence.onset.wouldShowPartition,
        lives[silence.node].hasLaterPartitionLog
      {
        continue
      }
      // The node's only continuous log begins later: `tail` cut off its records from this period.
      if !silence.onset.hasRhythm, silence.precedesAccessLog { continue }
      // Without peer logs to check, assume that a pause in the log was a pause of the node.
      let hasWitness = silence.onset.hasWitness || lives[silence.node].hasLaterWitness
      var one = finding(
        silence.node, silence.onset, until: silence.until.at,
        wasMissed: silence.wasMissed || !hasWitness, ender: silence.until)
      if !silence.wasMissed { one.verdict = .likely }
      all.append(one)
    }
    for node in lives.indices {
      guard let onset = lives[node].silent else { continue }
      let missed = wasMissed(lives[node], since: onset.since)
      guard missed || onset.hasRhythm else { continue }
      let until = max(now, onset.since.at)
      all.append(finding(node, onset, until: until, wasMissed: missed, ender: nil))
    }
    return all
  }
}

extension RuleDescriptor {
  static let nodeRestarted = RuleDescriptor(
    .nodeRestarted, about: .nodes, severities: [.notice], detector: NodeRules.self,
    events: [.nodeStarted, .nodeStarting, .nodeStopping], consequence: .ofNodes, needs: [.timers])

  static let nodeSilent = RuleDescriptor(
    .nodeSilent, about: .nodes, severities: [.notice, .warning], detector: NodeRules.self,
    events: [
      .nodeStarting, .nodeStarted, .nodeStopping, .distroEnd, .distroSyncCancelled,
      .distroSyncFailed, .distroVerifyCancelled, .forwardFailed, .healthyListChanged,
      .memberReportFailed, .memberUnhealthy, .raftRpcFailed,
    ], role: .reason, consequence: .ofNodes, needs: [.timers, .logs, .clients, .distro],
    limits: [RuleLimit("least", \NodeRules.minSilenceMs), RuleLimit("times", \NodeRules.times)])
}
