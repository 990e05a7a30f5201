/// `log-gap`: a log in which something is written every few seconds begins late, pauses or ends early, while its node goes
/// on.
///
/// Only logs with a rhythm say so: requests of clients and peers, and what a server notes of its connections every 3 s; all
/// others rest for as long as nothing happens. Asked nothing, an access log rests too: a pause is told only where another
/// node is asked meanwhile, and stays as doubtful as that is.
package struct LogGapRules: Detector {
  /// Shortest pause worth telling, in ms: what the longest look-back of heartbeats needs (`World.beatMemory`).
  package var least: Int64 = 60_000
  /// The same of a log in which a server notes of its connections every 3 s, whatever happens.
  package var leastOfChecks: Int64 = 20_000
  /// A pause must be this many times the log's own longest before it.
  package var times: Int64 = 6
  /// A log that once rested longer than this has no rhythm, in ms: beats come every 5 s, checks of connections every 3 s, and
  /// a busy host adds to that.
  package var ordinary: Int64 = 10_000
  /// Seconds in which it wrote something before it is believed to have a rhythm: four minutes of beats every 5 s.
  package var proven = 48
  /// The same for such notes: they come in an even rhythm.
  private static let provenOfChecks = 15
  /// So many of them say that they are made there: from 2.2 on one of these logs has lines of new connections alone, of which a start
  /// brings as many.
  private static let leastTicks = 3

  private static let kinds: [LogKind] = [.access, .remote, .remoteDigest, .pluginControlConnection]

  private struct Rhythm: Sendable {
    var first: Citation
    var last: Citation
    var longest: Int64 = 0
    var seconds = 1
    /// Lines in it that tell of a timer of the server's.
    var ticks = 0
    /// It pauses, and its node goes on.
    var isOpen = false
  }
  /// A stretch of one log that is not there.
  private struct Gap: Sendable {
    var node: NodeID
    var log: LogKind
    var from: Instant
    var before: Citation?
    var after: Citation?
    var until: Instant? { after?.at }
    /// The log's own longest pause before.
    var longest: Int64
  }

  /// By node and kind.
  private var rhythms: [Rhythm?] = []
  private var done: [Gap] = []

  private func slot(_ node: NodeID, _ log: LogKind) -> Int? {
    LogGapRules.kinds.firstIndex(of: log).map {
      Int(node.rawValue) * LogGapRules.kinds.count + $0
    }
  }

  /// Takes the first record of a log in a new second (`EventKind.alive`).
  package mutating func observe(_ event: Event, _ world: World) {
    guard let slot = slot(event.node, event.log) else { return }
    if event.kind == .timerRan, rhythms.indices.contains(slot) { rhythms[slot]?.ticks += 1 }
    guard event.kind == .alive else { return }
    while rhythms.count <= slot { rhythms.append(nil) }
    let citation = Citation(event)
    guard var rhythm = rhythms[slot] else {
      rhythms[slot] = Rhythm(first: citation, last: citation)
      return
    }
    guard event.at > rhythm.last.at else { return }
    // A sleep is no pause of this log.
    let gone = event.at - rhythm.last.at
    let pause = gone < Rests.least ? gone : world.rests.awake(from: rhythm.last.at, to: event.at)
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

  package mutating func advance(to second: Instant, _ world: World) {
    for slot in rhythms.indices {
      guard let rhythm = rhythms[slot], !rhythm.isOpen, isSteady(rhythm),
        second - rhythm.last.at > limit(rhythm), goesOn(rhythm, at: second, world),
        isOfChecks(rhythm) || isAskedElsewhere(rhythm, at: second),
        // Behind a sleep one log is the first to go on.
        world.rests.awake(from: rhythm.last.at, to: second) > limit(rhythm)
      else { continue }
      rhythms[slot]?.isOpen = true
    }
  }

  private func isSteady(_ rhythm: Rhythm) -> Bool {
    let isProven =
      isOfChecks(rhythm)
      ? rhythm.ticks >= LogGapRules.leastTicks && rhythm.seconds >= LogGapRules.provenOfChecks
      : rhythm.seconds >= proven
    return isProven && rhythm.longest <= ordinary
  }

  private func isOfChecks(_ rhythm: Rhythm) -> Bool {
    NodeState.ofChecks.contains(rhythm.last.log)
  }

  private func limit(_ rhythm: Rhythm) -> Int64 {
    max(isOfChecks(rhythm) ? leastOfChecks : least, rhythm.longest * times)
  }

  /// Whether the log's node wrote into others all the while, and neither stopped nor started.
  private func goesOn(_ rhythm: Rhythm, at second: Instant, _ world: World) -> Bool {
    let state = world.state(of: rhythm.last.node)
    // Others of its logs rest for half of that when little happens.
    guard (state.lastSeen ?? .distantPast) > second - limit(rhythm) / 2 else { return false }
    return state.lives(from: rhythm.last.at - 1_000, to: second)
  }

  /// Whether the same log of another node goes on: else nobody is asked any more.
  private func isAskedElsewhere(_ rhythm: Rhythm, at second: Instant) -> Bool {
    rhythms.contains { other in
      guard let other, other.last.log == rhythm.last.log, other.last.node != rhythm.last.node
      else { return false }
      return isSteady(other) && second - other.last.at <= ordinary
    }
  }

  private func gap(_ rhythm: Rhythm, until: Citation?) -> Gap {
    Gap(
      node: rhythm.last.node, log: rhythm.last.log, from: rhythm.last.at, before: rhythm.last,
      after: until, longest: rhythm.longest)
  }

  /// Logs that begin later than their nodes do, where the beginning of the process was not read: what was written before is
  /// elsewhere.
  private func late(_ world: World) -> [Gap] {
    let steady = rhythms.compactMap(\.self).filter(isSteady)
    return steady.compactMap { rhythm -> Gap? in
      let state = world.state(of: rhythm.first.node)
      guard let begun = state.firstSeen, rhythm.first.at - begun > limit(rhythm),
        state.lives(from: begun, to: rhythm.first.at),
        // What is written all the time elsewhere was written here.
        steady.contains(where: {
          $0.first.log == rhythm.first.log && $0.first.node != rhythm.first.node
            && rhythm.first.at - $0.first.at > limit(rhythm)
        })
      else { return nil }
      return Gap(
        node: rhythm.first.node, log: rhythm.first.log, from: begun,
        before: nil, after: rhythm.first, longest: rhythm.longest)
    }
  }
  /// What `late` said when everything was read.
  private var begunLate: [Gap] = []

  package mutating func finish(_ world: World) { begunLate = late(world) }

  private func gaps() -> [Gap] {
    let open = rhythms.compactMap(\.self).filter(\.isOpen).map { gap($0, until: nil) }
    return (begunLate + done + open).sorted {
      ($0.from, $0.node, $0.log.rawValue) < ($1.from, $1.node, $1.log.rawValue)
    }
  }

  /// Where `log` of `node` is missing, oldest first; a gap that goes on ends at `now`.
  package func gaps(
    of node: NodeID, _ log: LogKind, at now: Instant
  ) -> [(from: Instant, until: Instant)] {
    gaps().filter { $0.node == node && $0.log == log }.map { ($0.from, $0.until ?? now) }
  }

  package func findings(at now: Instant) -> [Finding] {
    gaps().map { gap in
      Finding(
        rule: .logGap, severity: .notice, verdict: gap.log == .access ? .possible : .likely,
        began: gap.from, ended: gap.until ?? max(now, gap.from), healed: gap.until != nil,
        affected: [gap.node],
        measured: [
          "missingMs": (gap.until ?? max(now, gap.from)) - gap.from, "longestMs": gap.longest,
        ], evidence: [gap.before, gap.after].compactMap { $0 }, opener: gap.before ?? gap.after,
        key: gap.log.name, detail: gap.log.name,
        variant: gap.before == nil ? .late : gap.after == nil ? .end : .main)
    }
  }
}

/// `log-loss`: records of naming-server.log are not there although its node must have written them.
///
/// A gRPC connection is told when it is made (`Client connection … connect`, `ConnectionBasedClientManager`), on its own
/// node and on each that gets a copy, before anything it publishes. What is published by a connection that was never told,
/// and is younger than the log, is proof of a record less: that log is written through an appender which drops records in
/// bursts (queue of 1024, neverBlock), or somebody cut lines out.
struct LogLossRules: Detector {
  /// A connection made this long behind the log's first record must be in it, in ms: its id bears the time of a clock that
  /// may be a minute off.
  var settled: Int64 = 120_000

  private struct Loss: Sendable {
    var clients: Set<ClientID>
    var text: String
  }
  private var losses = Episodes<NodeID, Loss>()

  /// Connections that need not be in their node's log, being made before `begin`, or by then.
  ///
  /// They publish over and over, and when they were made stands far away.
  private struct Old: Sendable {
    var begin = Instant.distantFuture
    var clients = IDSet<ClientID>()
  }
  /// By node id.
  private var old: [Old] = []

  /// Takes what a gRPC client published.
  mutating func observe(_ event: Event, _ world: World) {
    guard event.kind == .clientChange, !event.flags.contains(.late),
      world.names.isConnection(event.client)
    else { return }
    guard !world.isTold(event.client, on: event.node) else { return }
    let node = Int(event.node.rawValue)
    while old.count <= node { old.append(Old()) }
    let begin = world.begin(of: .namingServer, on: event.node) + settled
    if old[node].begin != begin { old[node] = Old(begin: begin) }
    if old[node].clients.contains(event.client) { return }
    guard
      world.names.epochMilliseconds(event.client) > begin.milliseconds
    else {
      old[node].clients.insert(event.client)
      return
    }
    if losses.open[event.node]?.note.clients.contains(event.client) == true { return }
    losses.extend(
      event.node, Citation(event), or: Loss(clients: [], text: world.names.text(event.client)))
    if losses.open[event.node]?.note.clients.count ?? 0 < 4_096 {
      losses.open[event.node]?.note.clients.insert(event.client)
    }
  }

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

/// `clock-skew`, `zone-mixed`, `log-missing`, and of `log-loss` what was too long to keep: what is wrong with the evidence
/// itself.
package struct EvidenceRules {
  let nodes: [NodeEvidence]
  let began: Instant
  let ended: Instant
  /// A clock this far off is worth telling, in ms: beyond what pairs leave open.
  private let tell: Int64 = 200
  /// From here on people misread logs: a warning.
  private let warn: Int64 = 1_000

  /// What is known of one node at the end; `cut` are the records of which only the beginning was kept, and the bytes lost, by log.
  package typealias NodeEvidence = (
    node: NodeID, clock: ClockBound?, zones: [ZoneInterval], logs: Set<LogKind>,
    cut: [LogKind: (records: Int64, bytes: Int64)]
  )

  /// The findings on the evidence of these nodes, read from `began` to `ended`.
  package static func findings(_ nodes: [NodeEvidence], began: Instant, ended: Instant) -> [Finding]
  {
    let rules = EvidenceRules(nodes: nodes, began: began, ended: ended)
    return rules.clocks() + rules.zones() + rules.logs() + rules.cuts()
  }

  private func cuts() -> [Finding] {
    nodes.flatMap { node in
      node.cut.sorted { $0.key.rawValue < $1.key.rawValue }.map { log, cut in
        Finding(
          rule: .logLoss, severity: .notice, verdict: .proved, began: began, ended: ended,
          affected: [node.node], measured: ["count": cut.records, "bytes": cut.bytes],
          key: log.name, detail: log.name, variant: .cut)
      }
    }
  }

  private func clocks() -> [Finding] {
    nodes.compactMap { node in
      guard let clock = node.clock else { return nil }
      // The whole interval must lie beyond: what may be nothing is not told.
      let off = max(Int64(clock.low), -Int64(clock.high))
      guard off >= tell else { return nil }
      return Finding(
        rule: .clockSkew, severity: off >= warn ? .warning : .notice, verdict: .proved,
        began: began, ended: ended, affected: [node.node],
        measured: [
          "offMs": Int64(clock.applied), "lowMs": Int64(clock.low), "highMs": Int64(clock.high),
          "pairs": Int64(clock.pairs),
        ])
    }
  }

  /// That the clock of a node was set forward by so many ms, or back.
  package static func clock(of node: NodeID, wasSetBy change: Int64, at: Instant) -> Finding {
    Finding(
      rule: .clockSkew, severity: .notice, verdict: .likely, began: at, ended: at, affected: [node],
      measured: ["offMs": change / 1_000 * 1_000], key: "\(at.milliseconds / 60_000)", variant: .set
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
        affected: [node.node], measured: ["zoneMinutes": Int64(first)],
        detail: RFC3339.offset(minutes: Int(first)))
    }
  }

  /// A log that another node has, and rules need, is missing on this one.
  ///
  /// Who gives a single log asks what that one says.
  private func logs() -> [Finding] {
    guard nodes.reduce(0, { $0 + $1.logs.count }) > 1 else { return [] }
    // The console holds the start alone: one word for all that lies elsewhere.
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
      // A log that no node has is said once for all of them, and only those without which no question is answered.
      let isVital = kind == .access || kind == .namingServer || kind == .namingPush
      guard !missing.isEmpty, missing.count < nodes.count || isVital else { continue }
      found += missing.map { node in
        Finding(
          rule: .logMissing, severity: .notice, verdict: .proved, began: began, ended: ended,
          affected: [node.node], key: kind.name, detail: kind.name)
      }
    }
    return found
  }
}
