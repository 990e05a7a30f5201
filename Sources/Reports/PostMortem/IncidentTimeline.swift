import Analysis
import Detectors

/// The course of an incident in a few rows: the start of the cause, the operation, its effects and the recovery.
struct IncidentTimeline {
  /// A candidate for a row.
  struct Milestone {
    /// The lowest is omitted first.
    enum Priority: Comparable { case detail, notable, essential }

    var at: Int64
    var priority: Priority
    /// Milestones of one series share a row if there are too many.
    var series: String?
    /// Whether a shared row shows the last milestone of the series instead of the first.
    var isRecovery = false
    /// Called only for the rows that are shown.
    var text: () -> RichText
  }

  static let maxRows = 10

  let incident: Incident
  let sections: ReportSections
  var words: Localizer { sections.words }

  init(_ incident: Incident, _ sections: ReportSections) {
    self.incident = incident
    self.sections = sections
  }

  /// One table; empty if the lines have no times.
  var blocks: [DocumentBlock] {
    var all = nodeProblems() + hostDeparture() + instanceMilestones() + failedCalls()
    all += emptyServices() + otherEmptyServices()
    all += findings(areMain: all.isEmpty || [.loggedError, .other].contains(incident.kind))
    let end = endOfLogs(after: all)
    let rows = (select(all, limit: Self.maxRows - end.count) + end).map {
      [sections.clock.second($0.at), $0.text()]
    }
    return sections.table([.time, .what], rows)
  }

  /// One milestone, or none if its time is unknown.
  func milestone(
    at: Int64?, _ priority: Milestone.Priority, series: String? = nil, isRecovery: Bool = false,
    _ text: @autoclosure @escaping () -> RichText
  ) -> [Milestone] {
    guard let at, sections.clock.isKnown(at) else { return [] }
    return [
      Milestone(at: at, priority: priority, series: series, isRecovery: isRecovery, text: text)
    ]
  }

  // MARK: selection

  /// Folds series, the least important first, and then omits milestones until the rest fits.
  private func select(_ all: [Milestone], limit: Int) -> [Milestone] {
    var rows = all.filter { $0.series == nil }
    var count = all.count
    let allSeries = all.filter { $0.series != nil }.sorted { $0.at < $1.at }.grouped(by: \.series)
    for level in allSeries.sorted(on: { $0[0].priority }, by: <).grouped(by: { $0[0].priority }) {
      // Starts and their ends have one priority, and must be folded together.
      let mustFold = count > limit
      rows += mustFold ? level.map(fold) : level.flatMap(\.self)
      if mustFold { count -= level.joined().count - level.count }
    }
    return rows.sorted { $0.priority > $1.priority }.prefix(limit).sorted { $0.at < $1.at }
  }

  private func fold(_ series: [Milestone]) -> Milestone {
    let (first, last) = (series[0], series[series.count - 1])
    guard series.count > 1 else { return first }
    let (shown, other) = first.isRecovery ? (last, first) : (first, last)
    return Milestone(at: shown.at, priority: shown.priority) {
      words(
        first.isRecovery ? WordingMilestone.moreSince : .moreUntil,
        [
          "what": shown.text(), "count": "\(series.count - 1)",
          "time": sections.clock.second(other.at),
        ])
    }
  }

  // MARK: causes

  private func nodeProblems() -> [Milestone] {
    incident.nodeProblems.flatMap { problem -> [Milestone] in
      guard let (start, end) = Self.messages(for: problem) else { return [] }
      let places = { ["nodes": sections.enumeration(problem.nodes)] }
      // The logs of a node that was started again may not show when it had stopped.
      let hasStart = !problem.isOver || problem.interval.from != problem.interval.to
      return milestone(
        at: hasStart ? problem.interval.from : nil, .essential, series: "problem",
        words(start, places()))
        + milestone(
          at: problem.isOver ? problem.interval.to : nil, .essential, series: "recovery",
          isRecovery: true, words(end, places()))
    }
  }

  private static func messages(for problem: Report.NodeProblem) -> (
    start: WordingMilestone, end: WordingMilestone
  )? {
    switch problem.kind {
    case .cutOff: (.cutOff, .cutOffEnds)
    case .link: problem.nodes.count > 1 ? (.link, .linkEnds) : (.peerLost, .cutOffEnds)
    case .unreachable: (.peerLost, .cutOffEnds)
    case .portClosed: (.portClosed, .portClosedEnds)
    case .outsideRaft, .addressChanged, .leaderless: (.raftLost, .portClosedEnds)
    case .missingCopy: (.copyMissing, .portClosedEnds)
    case .paused, .silent: (.paused, .pausedEnds)
    case .down: (.down, .downEnds)
    case .slow: (.slow, .slowEnds)
    case .logHole: (.logHole, .logHoleEnds)
    case .misconfigured: (.misconfigured, .misconfiguredEnds)
    case nil: nil
    }
  }

  private func hostDeparture() -> [Milestone] {
    guard let departure = incident.departure else { return [] }
    let changes: [(WordingMilestone, [Int64])] = [
      (.hostLeaves, departure.instances.map { min($0.leftAt, incident.interval.from ?? .max) }),
      (.hostReturns, departure.instances.compactMap(\.returnedAt)),
    ]
    return changes.flatMap { message, times in
      milestone(
        at: message == .hostLeaves ? times.min() : times.max(), .essential,
        words(message, ["host": "\(departure.host)", "count": "\(times.count)"]))
    }
  }

  // MARK: consequences

  private func failedCalls() -> [Milestone] {
    let findings = incident.findings.filter { $0.calls != nil }
    let all = findings.compactMap(\.calls)
    guard let first = all.map(\.first).min(), let last = all.map(\.last).max() else { return [] }
    let places: [String: RichText] = [
      "consumers": sections.enumeration(all.map(\.consumer)), "services": sections.targets(of: all),
      "count": "\(all.map(\.count).reduce(0, +))",
    ]
    let isBrief = last - first < 1_000
    var rows = milestone(
      at: first, .essential, words(isBrief ? WordingMilestone.callFails : .callsFail, places))
    if !isBrief, !findings.contains(where: \.isOngoing) {
      rows += milestone(at: last, .essential, words(WordingMilestone.lastCall, places))
    }
    for alike in all.grouped(by: { "\($0.instance ?? "") \($0.stoppedAt ?? 0)" }) {
      guard let address = alike[0].instance else { continue }
      rows += milestone(
        at: alike[0].stoppedAt, .notable, series: "stop",
        words(WordingMilestone.providerStops, ["instance": .code(address)]))
    }
    return rows + consumerMilestones(incident.mainCalls?.calls ?? all[0])
  }

  /// When the consumer was without Nacos, and when it dropped the instance.
  private func consumerMilestones(_ calls: Report.FailedCalls) -> [Milestone] {
    let places: [String: RichText] = [
      "consumer": "\(calls.consumer)", "instance": .code(calls.instance ?? ""),
    ]
    let drop = milestone(
      at: calls.instance == nil ? nil : calls.droppedAt, .notable,
      words(WordingMilestone.consumerDrops, places))
    guard calls.causes.contains(.consumerDisconnected),
      let period = sections.report.consumers(named: calls.consumer).first?.disconnections
        .first(where: { calls.first <= $0.to ?? .max && calls.last >= $0.from ?? .min })
    else { return drop }
    return drop
      + milestone(at: period.from, .essential, words(WordingMilestone.consumerDisconnects, places))
      + milestone(at: period.to, .notable, words(WordingMilestone.consumerReconnects, places))
  }

  private func emptyServices() -> [Milestone] {
    incident.emptyServices.flatMap { finding in
      let places = { ["service": sections.subject(finding.subject.serviceOnly)] }
      return milestone(
        at: finding.lastEmptiedAt, .notable, series: "emptied",
        words(WordingMilestone.emptied, places()))
        + milestone(
          at: finding.healed == true ? finding.interval.to : nil, .notable, series: "refilled",
          isRecovery: true, words(WordingMilestone.refilled, places()))
    }
  }

  private func otherEmptyServices() -> [Milestone] {
    incident.otherEmptyServices.flatMap { issue in
      milestone(
        at: issue.since, .notable, series: "emptied",
        words(WordingMilestone.emptied, ["service": sections.subject(issue.subject.serviceOnly)]))
    }
  }

  /// The rules whose findings are events that no other milestone shows.
  private static let eventRules: Set<Rule?> = [
    .massExpiry, .lostInRestart, .offlineInherited, .offlineRecordExpired,
  ]

  /// The first sign of each kind of finding, and the last one if the findings are the incident itself.
  private func findings(areMain: Bool) -> [Milestone] {
    let chosen = incident.findings.filter { finding in
      if areMain { return finding.severity > .info && finding.calls == nil }
      let isTrigger = incident.nodeProblems.first?.isExplained(by: finding) ?? finding.isReason
      return finding.severity >= .warning
        && (isTrigger || Self.eventRules.contains(finding.knownRule))
    }
    return chosen.grouped(by: \.kind).enumerated().flatMap { index, alike in
      let first = alike.min { $0.interval.from ?? .max < $1.interval.from ?? .max } ?? alike[0]
      let priority: Milestone.Priority = areMain && index == 0 ? .essential : .notable
      let from = first.interval.from
      let title = { sections.localized(first.title) + sections.similarSuffix(alike.count - 1) }
      let sign: any LocalizedMessage =
        first.isFromAnswers ? WordingRegistry.firstAnswer : WordingMilestone.firstSign
      var rows = milestone(at: from, priority, words(sign, ["what": title()]))
      // The interval of any other ongoing finding ends with the logs.
      let hasEnd = first.isLoggedError || !alike.contains(where: \.isOngoing)
      if !first.isAboutInstance, hasEnd, areMain || first.isReason, let from, !rows.isEmpty,
        let to = alike.compactMap(\.interval.to).max(), to - from >= 1_000
      {
        rows += milestone(
          at: to, index == 0 ? priority : .detail,
          words(WordingMilestone.lastSign, ["time": sections.clock.second(from)]))
      }
      return rows
    }
  }

  private func endOfLogs(after all: [Milestone]) -> [Milestone] {
    guard !incident.isOver, let first = all.map(\.at).min(), let last = all.map(\.at).max(),
      !sections.report.hasOnlyAnswers, let end = sections.report.span.to, end - first >= 1_000
    else { return [] }
    return milestone(
      at: max(end, last), .essential,
      words(WordingMilestone.logsEnd, ["time": sections.clock.second(first)]))
  }
}
