package import Analysis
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
  package var minGapMs: Int64 = 60_000
  /// Shortest gap to report in a log that gets a connection check every 3 s, in ms.
  package var minCheckGapMs: Int64 = 20_000
  /// Factor by which a gap must exceed the log's longest earlier pause.
  package var times: Int64 = 6
  /// Longest pause for a log to count as continuously written, in ms.
  ///
  /// Heartbeats come every 5 s and connection checks every 3 s, plus delays on a busy host.
  package var ordinary: Int64 = 10_000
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

  private static let kinds: [LogKind] = [.access, .remote, .remoteDigest, .pluginControlConnection]

  private struct LogActivity: Sendable {
    var first: Citation
    var last: Citation
    var longest: Int64 = 0
    var seconds = 1
    /// Number of lines written by a server timer.
    var ticks = 0
    /// True while the log has a gap although its node is running.
    var isOpen = false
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
    LogGapRules.kinds.firstIndex(of: log).map {
      Int(node.rawValue) * LogGapRules.kinds.count + $0
    }
  }

  /// Processes the first record of a log in each second (`EventKind.alive`).
  package mutating func observe(_ event: Event, _ clusterState: ClusterState) {
    guard let slot = slot(event.node, event.log) else { return }
    if event.kind == .timerRan, rhythms.indices.contains(slot) { rhythms[slot]?.ticks += 1 }
    guard event.kind == .alive else { return }
    while rhythms.count <= slot { rhythms.append(nil) }
    let citation = Citation(event)
    guard var rhythm = rhythms[slot] else {
      rhythms[slot] = LogActivity(first: citation, last: citation)
      return
    }
    guard event.at > rhythm.last.at else { return }
    // Time in which the machine slept does not count.
    let gone = event.at - rhythm.last.at
    let pause =
      gone < IdlePeriods.minDurationMs
      ? gone : clusterState.idlePeriods.awake(from: rhythm.last.at, to: event.at)
    if rhythm.isOpen {
      rhythm.isOpen = false
      done.append(gap(rhythm, until: citation))
    } else {
      rhythm.longest = max(rhythm.longest, pause)
    }
    rhythm.last = citation
    rhythm.seconds += 1
    rhythms[slot] = rhythm
  }

  package mutating func advance(to second: Instant, _ clusterState: ClusterState) {
    for slot in rhythms.indices {
      guard let rhythm = rhythms[slot], !rhythm.isOpen, isSteady(rhythm),
        second - rhythm.last.at > limit(rhythm), goesOn(rhythm, at: second, clusterState),
        isConnectionCheckLog(rhythm) || isAskedElsewhere(rhythm, at: second),
        // After a sleep, some logs resume before others.
        clusterState.idlePeriods.awake(from: rhythm.last.at, to: second) > limit(rhythm)
      else { continue }
      rhythms[slot]?.isOpen = true
    }
  }

  private func isSteady(_ rhythm: LogActivity) -> Bool {
    let isProven =
      isConnectionCheckLog(rhythm)
      ? rhythm.ticks >= LogGapRules.minTicks && rhythm.seconds >= LogGapRules.provenOfChecks
      : rhythm.seconds >= proven
    return isProven && rhythm.longest <= ordinary
  }

  private func isConnectionCheckLog(_ rhythm: LogActivity) -> Bool {
    NodeState.connectionCheckLogs.contains(rhythm.last.log)
  }

  private func limit(_ rhythm: LogActivity) -> Int64 {
    max(isConnectionCheckLog(rhythm) ? minCheckGapMs : minGapMs, rhythm.longest * times)
  }

  /// True if the node kept writing its other logs, without a stop or start.
  private func goesOn(_ rhythm: LogActivity, at second: Instant, _ clusterState: ClusterState)
    -> Bool
  {
    let state = clusterState.state(of: rhythm.last.node)
    // On a quiet node the other logs can be silent for half of the limit.
    guard (state.lastSeen ?? .distantPast) > second - limit(rhythm) / 2 else { return false }
    return state.runsContinuously(from: rhythm.last.at - 1_000, to: second)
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
  private func late(_ clusterState: ClusterState) -> [MissingLogPeriod] {
    let steady = rhythms.compactMap(\.self).filter(isSteady)
    return steady.compactMap { rhythm -> MissingLogPeriod? in
      let state = clusterState.state(of: rhythm.first.node)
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

  package mutating func finish(_ clusterState: ClusterState) { begunLate = late(clusterState) }

  private func gaps() -> [MissingLogPeriod] {
    let open = rhythms.compactMap(\.self).filter(\.isOpen).map { gap($0, until: nil) }
    return (begunLate + done + open).sorted {
      ($0.from, $0.node, $0.log.rawValue) < ($1.from, $1.node, $1.log.rawValue)
    }
  }

  /// The periods missing from a node's log, oldest first; an ongoing gap ends at `now`.
  package func gaps(
    of node: NodeID, _ log: LogKind, at now: Instant
  ) -> [(from: Instant, until: Instant)] {
    gaps().filter { $0.node == node && $0.log == log }.map { ($0.from, $0.until ?? now) }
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

/// Detects `log-loss`: naming-server.log lacks records that the node must have written.
///
/// Every node logs a gRPC connection or its copy before anything that it publishes (`Client connection … connect`,
/// `ConnectionBasedClientManager`). A registration by an unlogged connection younger than the log therefore proves a
/// lost record: the appender drops records in bursts (queue of 1024, neverBlock), or lines were cut out.
struct LogLossRules: Detector {
  /// How long after the log's first record a connection must be made to be expected in it, in ms.
  ///
  /// The time in a connection id may be a minute off.
  var settled: Int64 = 120_000

  private struct UnloggedConnections: Sendable {
    var clients: Set<ClientID>
    var text: String
  }
  private var losses = EpisodeTracker<NodeID, UnloggedConnections>("log-losses")

  /// A cache of connections made up to `begin`, which are too old to be expected in the log.
  ///
  /// They publish repeatedly, and looking up their creation time is a cache miss.
  private struct PreexistingConnections: Sendable {
    var begin = Instant.distantFuture
    var clients = IDSet<ClientID>()
  }
  /// The connections that predate each node's log, indexed by node id.
  private var old: [PreexistingConnections] = []

  /// Checks that the connection of each gRPC registration was logged.
  mutating func observe(_ event: Event, _ clusterState: ClusterState) {
    guard event.kind == .clientChange, !event.flags.contains(.late),
      clusterState.names.isConnection(event.client)
    else { return }
    guard !clusterState.knowsClient(event.client, on: event.node) else { return }
    let node = Int(event.node.rawValue)
    while old.count <= node { old.append(PreexistingConnections()) }
    let begin = clusterState.begin(of: .namingServer, on: event.node) + settled
    if old[node].begin != begin { old[node] = PreexistingConnections(begin: begin) }
    if old[node].clients.contains(event.client) { return }
    guard
      clusterState.names.epochMilliseconds(event.client) > begin.milliseconds
    else {
      old[node].clients.insert(event.client)
      return
    }
    if losses.open[event.node]?.note.clients.contains(event.client) == true { return }
    losses.extend(
      event.node, Citation(event),
      or: UnloggedConnections(clients: [], text: clusterState.names.text(event.client)))
    losses.open[event.node]?.note.clients.insert(event.client)
  }

  mutating func forEachTable(_ body: (inout TableCapacity) -> Void) {
    body(&losses.capacity)
  }

  mutating func forget(_ retention: Retention) { losses.forget(retention) }

  func findings(at now: Instant) -> [Finding] {
    losses.all().map { node, episode, loss in
      var finding = Finding(
        .logLoss, .notice, .likely, episode, at: episode.last, affected: [node],
        key: LogKind.namingServer.name, detail: loss.text)
      finding.healed = nil
      return finding
    }.sorted { ($0.began, $0.affected[0]) < ($1.began, $1.affected[0]) }
  }
}

/// Reports problems with the logs themselves: `clock-skew`, `zone-mixed`, `log-missing`, and `log-loss` for truncated
/// records.
package struct LogQualityRules {
  let nodes: [NodeLogSummary]
  let began: Instant
  let ended: Instant
  /// The nodes whose logs include a finished start.
  let started: Set<NodeID>
  /// Smallest clock skew to report, in ms, beyond the uncertainty of the estimate.
  private let minSkewMs: Int64 = 200
  /// Clock skew that is large enough to mislead readers of the logs and gets a warning, in ms.
  private let warningSkewMs: Int64 = 1_000

  /// A node's clock skew, time zones and logs at the end of the run.
  ///
  /// `cut` counts truncated records and lost bytes per log.
  package typealias NodeLogSummary = (
    node: NodeID, clock: ClockOffsetBounds?, zones: [TimeZonePeriod], logs: Set<LogKind>,
    cut: [LogKind: (records: Int64, bytes: Int64)]
  )

  /// The findings about the logs of these nodes, which span `began` to `ended`.
  package static func findings(
    _ nodes: [NodeLogSummary], began: Instant, ended: Instant, started: Set<NodeID> = []
  ) -> [Finding] {
    let rules = LogQualityRules(nodes: nodes, began: began, ended: ended, started: started)
    return rules.clocks() + rules.zones() + rules.logs() + rules.cuts()
  }

  private func cuts() -> [Finding] {
    nodes.flatMap { node in
      node.cut.sorted { $0.key.rawValue < $1.key.rawValue }.map { log, cut in
        Finding(
          rule: .logLoss, severity: .notice, verdict: .proved, began: began, ended: ended,
          affected: [node.node], measured: [.count: cut.records, .bytes: cut.bytes],
          key: log.name, detail: log.name, variant: .cut)
      }
    }
  }

  private func clocks() -> [Finding] {
    nodes.compactMap { node in
      guard let clock = node.clock else { return nil }
      // The whole interval must exceed the threshold, so that a skew that may be zero is not reported.
      let off = max(Int64(clock.low), -Int64(clock.high))
      guard off >= minSkewMs else { return nil }
      return Finding(
        rule: .clockSkew, severity: off >= warningSkewMs ? .warning : .notice, verdict: .proved,
        began: began, ended: ended, affected: [node.node],
        measured: [
          .offMs: Int64(clock.applied), .lowMs: Int64(clock.low), .highMs: Int64(clock.high),
          .pairs: Int64(clock.pairs),
        ])
    }
  }

  /// A finding that a node's clock was set forward or back by `change` ms.
  package static func clock(of node: NodeID, wasSetBy change: Int64, at: Instant) -> Finding {
    Finding(
      rule: .clockSkew, severity: .notice, verdict: .likely, began: at, ended: at, affected: [node],
      measured: [.offMs: change / 1_000 * 1_000], key: "\(at.milliseconds / 60_000)", variant: .set
    )
  }

  private func zones() -> [Finding] {
    var count: [Int16: Int] = [:]
    for node in nodes {
      for zone in Set(node.zones.map(\.minutes)) { count[zone, default: 0] += 1 }
    }
    guard count.count > 1,
      let usual = count.max(by: { ($0.value, -$0.key) < ($1.value, -$1.key) })?.key
    else { return [] }
    return nodes.compactMap { node in
      let odd = node.zones.map(\.minutes).filter { $0 != usual }
      guard let first = odd.first else { return nil }
      return Finding(
        rule: .zoneMixed, severity: .notice, verdict: .proved, began: began, ended: ended,
        affected: [node.node], measured: [.zoneMinutes: Int64(first)],
        detail: RFC3339.offset(minutes: Int(first)))
    }
  }

  /// Reports logs that the rules need but that are missing on a node.
  ///
  /// Nothing is reported if the user supplied only a single log.
  private func logs() -> [Finding] {
    guard nodes.reduce(0, { $0 + $1.logs.count }) > 1 else { return [] }
    // Console output holds only the start, so one finding covers all missing logs.
    let (consoles, nodes) = (
      nodes.filter { $0.logs == [.startOut] }, nodes.filter { $0.logs != [.startOut] }
    )
    var found = consoles.map { node in
      Finding(
        rule: .logMissing, severity: .notice, verdict: .proved, began: began, ended: ended,
        affected: [node.node], variant: .console)
    }
    let needed: [LogKind] = [
      .access, .namingServer, .namingPush, .protocolDistro, .namingDistro, .alipayJraft,
      .nacosCluster,
    ]
    for kind in needed {
      let missing = nodes.filter { !$0.logs.contains(kind) }
      // A log that no node has is reported only if it is essential.
      let isVital = kind == .access || kind == .namingServer || kind == .namingPush
      guard !missing.isEmpty, missing.count < nodes.count || isVital else { continue }
      // These get lines at a start, and then perhaps none for hours.
      let isQuiet = kind == .alipayJraft || kind == .nacosCluster
      found += missing.filter { !isQuiet || started.contains($0.node) }.map { node in
        Finding(
          rule: .logMissing, severity: .notice, verdict: .proved, began: began, ended: ended,
          affected: [node.node], key: kind.name, detail: kind.name)
      }
    }
    return found
  }
}
