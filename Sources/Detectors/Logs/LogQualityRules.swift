import Cluster
package import Events
package import Primitives

/// Reports problems with the logs themselves: `clock-skew`, `clock-step`, `zone-mixed`, `log-missing`, and `log-loss`
/// for truncated records.
package struct LogQualityRules {
  let nodes: [NodeLogSummary]
  let began: Instant
  let ended: Instant
  /// The nodes whose logs include a finished start.
  let started: Set<NodeID>
  /// Clock skew that is large enough to mislead readers of the logs and gets a warning, in ms.
  private static let warningSkewMs = Tolerance.sameMoment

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
      node.clock.flatMap { Self.finding(of: $0, on: node.node, began: began, ended: ended) }
    }
  }

  private static func finding(
    of clock: ClockOffsetBounds, on node: NodeID, began: Instant, ended: Instant
  ) -> Finding? {
    guard clock.showsSkew else { return nil }
    return Finding(
      rule: .clockSkew, severity: clock.certainMs >= warningSkewMs ? .warning : .notice,
      verdict: .proved,
      began: began, ended: ended, affected: [node],
      measured: [
        .offMs: Int64(clock.applied), .lowMs: Int64(clock.low), .highMs: Int64(clock.high),
        .pairs: Int64(clock.pairs),
      ])
  }

  /// The finding about a correction that earlier lines got, if the `latest` one does not show that they were moved.
  package static func finding(
    ofFormer clock: ClockOffsetBounds, besides latest: ClockOffsetBounds, on node: NodeID,
    began: Instant, ended: Instant
  ) -> Finding? {
    guard abs(Int64(clock.applied) - Int64(latest.applied)) >= warningSkewMs,
      var former = finding(of: clock, on: node, began: began, ended: ended)
    else { return nil }
    (former.severity, former.variant, former.healed, former.key) = (.notice, .old, true, "former")
    return former
  }

  /// Returns a node's clock offset unless its steps explain it: they put the clock right, or it is their error.
  package static func skew(_ clock: ClockOffsetBounds?, besides steps: [ClockStep])
    -> ClockOffsetBounds?
  {
    guard let clock, !steps.isEmpty else { return clock }
    let former = Int64(clock.applied)
    let present = steps.reduce(former) { $0 + $1.sizeMs }
    return min(abs(former), abs(present)) < ClockStep.minSizeMs ? nil : clock
  }

  /// The finding about a step of a clock that was `formerOffset` ms ahead of the reference clock.
  package static func finding(
    of step: ClockStep, on node: NodeID, at: Instant, formerOffset: Int64, lines: [Citation]
  ) -> Finding {
    let isPutRight = abs(formerOffset + step.sizeMs) < ClockStep.minSizeMs
    return Finding(
      rule: .clockStep, severity: isPutRight ? .notice : .warning, verdict: .proved, began: at,
      ended: at + NacosTiming.connectionCheck, affected: [node], measured: [.offMs: step.sizeMs],
      evidence: lines, opener: lines.first, key: "\(step.before)")
  }

  /// A finding that a node's clock was set forward or back by about `change` ms, by its own timestamps alone.
  package static func clock(of node: NodeID, wasSetBy change: Int64, at: Instant) -> Finding {
    Finding(
      rule: .clockStep, severity: .notice, verdict: .likely, began: at, ended: at, affected: [node],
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

extension RuleDescriptor {
  static let clockSkew = RuleDescriptor(
    .clockSkew, about: .logs, severities: [.notice, .warning], detector: nil,
    events: [.distroStart, .distroEnd, .distroReceive])

  static let clockStep = RuleDescriptor(
    .clockStep, about: .logs, severities: [.notice, .warning], detector: nil,
    events: [.timerRan, .distroStart, .distroEnd, .distroReceive])

  static let logMissing = RuleDescriptor(
    .logMissing, about: .logs, severities: [.notice], detector: nil, events: [])

  static let zoneMixed = RuleDescriptor(
    .zoneMixed, about: .logs, severities: [.notice], detector: nil, events: [.zoneSeen])
}
