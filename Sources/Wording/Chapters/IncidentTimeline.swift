import Primitives

/// The course of an incident in a few rows: the start of the cause, the operation, its effects and the recovery.
struct IncidentTimeline {
  /// The longest time from the last line of a node to the end of its container, in ms.
  private static let lastLineMs = OwnDuration.seconds(10)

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
  let wording: Wording
  var words: Localizer { wording.words }

  init(_ incident: Incident, _ wording: Wording) {
    self.incident = incident
    self.wording = wording
  }

  /// One table; empty if the lines have no times.
  var blocks: [DocumentBlock] {
    var all = nodeProblems() + hostDeparture() + failedCalls()
    all += incident.harm.isWidespread ? totals() : instanceMilestones()
    all += emptyServices() + otherEmptyServices()
    all += findings(areMain: all.isEmpty || [.loggedError, .other].contains(incident.kind))
    let end = endOfLogs(after: all)
    let rows = (select(all, limit: Self.maxRows - end.count) + end).map {
      [wording.clock.second($0.at), $0.text()]
    }
    return wording.table([.time, .what], rows)
  }

  /// One milestone, or none if its time is unknown.
  func milestone(
    at: Int64?, _ priority: Milestone.Priority, series: String? = nil, isRecovery: Bool = false,
    _ text: @autoclosure @escaping () -> RichText
  ) -> [Milestone] {
    guard let at, wording.clock.isKnown(at) else { return [] }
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
      let (count, time) = (series.count - 1, wording.clock.second(other.at))
      return words(
        first.isRecovery
          ? WordingMilestone.moreSince(count: count, time: time, what: shown.text())
          : .moreUntil(count: count, time: time, what: shown.text()))
    }
  }

  // MARK: causes

  private func nodeProblems() -> [Milestone] {
    incident.nodeProblems.flatMap { problem -> [Milestone] in
      guard let (start, end) = messages(for: problem) else { return [] }
      // The logs of a node that was started again may not show when it had stopped.
      let hasStart = !problem.isOver || problem.interval.from != problem.interval.to
      let from = hasStart ? problem.interval.from : nil

      let isEarlier = problem.pod.map { $0.at - (from ?? $0.at) > Self.lastLineMs } ?? true
      let podRows =
        problem.pod.map { milestone(at: $0.at, .essential, series: "pod", words($0.event)) } ?? []
      return milestone(
        at: isEarlier ? from : nil, .essential, series: "problem \(problem.kind?.rawValue ?? "")",
        words(start))
        + podRows + repairs(of: problem)
        + milestone(
          at: problem.isOver ? problem.interval.to : nil, .essential,
          series: "recovery \(problem.kind?.rawValue ?? "")",
          isRecovery: true, words(end))
    }
  }

  /// What was done about a problem before it ended.
  private func repairs(of problem: Facts.NodeProblem) -> [Milestone] {
    let removal = WordingMilestone.removedFromMembers(nodes: wording.enumeration(problem.nodes))
    return milestone(at: problem.separateRepairTime, .essential, words(WordingMilestone.portOpens))
      + milestone(at: problem.removedAt, .essential, series: "removal", words(removal))
  }

  private func messages(for problem: Facts.NodeProblem) -> (
    start: WordingMilestone, end: WordingMilestone
  )? {
    let nodes = wording.enumeration(problem.nodes)
    return switch problem.kind {
    case .cutOff: (.cutOff(nodes: nodes), .cutOffEnds(nodes: nodes))
    case .link where problem.nodes.count > 1: (.link(nodes: nodes), .linkEnds(nodes: nodes))
    case .link, .unreachable: (.peerLost(nodes: nodes), .cutOffEnds(nodes: nodes))
    case .portClosed: (.portClosed(nodes: nodes), .portClosedEnds(nodes: nodes))
    case .outsideRaft, .addressChanged, .leaderless:
      (.raftLost(nodes: nodes), .portClosedEnds(nodes: nodes))
    case .missingCopy: (.copyMissing(nodes: nodes), .portClosedEnds(nodes: nodes))
    case .paused, .silent: (.paused(nodes: nodes), .pausedEnds(nodes: nodes))
    case .down where problem.hasLeft: (.down(nodes: nodes), .left(nodes: nodes))
    case .down: (.down(nodes: nodes), .downEnds(nodes: nodes))
    case .slow: (.slow(nodes: nodes), .slowEnds(nodes: nodes))
    case .logHole: (.logHole(nodes: nodes), .logHoleEnds(nodes: nodes))
    case .misconfigured: (.misconfigured(nodes: nodes), .misconfiguredEnds(nodes: nodes))
    case .clientsCut where !problem.isFromAnswers: (.clientsSilent, .clientsBack)
    case nil: nil
    default:
      (
        .problem(what: wording.words.clause(problem.title)),
        .problemEnds(time: wording.clock.second(problem.start))
      )
    }
  }

  private func hostDeparture() -> [Milestone] {
    guard let departure = incident.departure else { return [] }
    let returns = departure.instances.compactMap(\.returnedAt)
    let leaves = WordingMilestone.hostLeaves(count: departure.instances.count, host: departure.host)
    let back = WordingMilestone.hostReturns(count: returns.count, host: departure.host)
    return milestone(
      at: min(departure.at, incident.interval.from ?? .max), .essential, words(leaves))
      + milestone(at: returns.max(), .essential, words(back))
  }

  // MARK: consequences

  private func failedCalls() -> [Milestone] {
    let findings = incident.findings.borrowed.filter { $0.calls != nil }
    let all = findings.compactMap(\.calls)
    guard let first = all.map(\.first).min(), let last = all.map(\.last).max() else { return [] }
    let consumers = wording.enumeration(all.map(\.consumer))
    let (count, services) = (findings.callCount, wording.targets(of: all))
    let isBrief = last - first < CivilCalendar.second
    let start: WordingMilestone =
      isBrief
      ? .callFails(consumers: consumers, count: count, services: services)
      : .callsFail(consumers: consumers, services: services)
    var rows = milestone(at: first, .essential, words(start))
    if !isBrief, !findings.contains(where: \.isOngoing) {
      rows += milestone(
        at: last, .essential, words(WordingMilestone.lastCall(count: count, services: services)))
    }
    for alike in all.byProviderStop {
      guard let address = alike[0].instance else { continue }
      rows += milestone(
        at: alike[0].stoppedAt, .notable, series: "stop",
        words(WordingMilestone.providerStops(instance: words.code(address))))
    }
    return rows + consumerMilestones(incident.mainCalls?.calls ?? all[0])
  }

  /// When the consumer was without Nacos, and when it dropped the instance.
  private func consumerMilestones(_ calls: Facts.FailedCalls) -> [Milestone] {
    let (consumer, instance) = (calls.consumer, words.code(calls.instance ?? ""))
    let drop = milestone(
      at: calls.instance == nil ? nil : calls.droppedAt, .notable,
      words(WordingMilestone.consumerDrops(consumer: consumer, instance: instance)))
    guard calls.causes.contains(.consumerDisconnected),
      let period = wording.facts.consumers(named: calls.consumer).first?.disconnections
        .first(where: { calls.first <= $0.to ?? .max && calls.last >= $0.from ?? .min })
    else { return drop }
    return drop
      + milestone(
        at: period.from, .essential, words(WordingMilestone.consumerDisconnects(consumer: consumer))
      )
      + milestone(
        at: period.to, .notable, words(WordingMilestone.consumerReconnects(consumer: consumer)))
  }

  private func emptyServices() -> [Milestone] {
    (incident.harm.isWidespread ? incident.emptyServicesWithoutRows : incident.emptyServices)
      .flatMap { finding in
        let service = { wording.subject(finding.subject.serviceOnly) }
        return milestone(
          at: finding.lastEmptiedAt, .notable, series: "emptied",
          words(WordingMilestone.emptied(service: service())))
          + milestone(
            at: finding.healed == true ? finding.interval.to : nil, .notable, series: "refilled",
            isRecovery: true, words(WordingMilestone.refilled(service: service())))
      }
  }

  private func otherEmptyServices() -> [Milestone] {
    incident.otherEmptyServices.flatMap { issue in
      milestone(
        at: issue.since, .notable, series: "emptied",
        words(WordingMilestone.emptied(service: wording.subject(issue.subject.serviceOnly))))
    }
  }

  /// The rules whose findings are events that no other milestone shows.
  private static let eventRules: Set<Rule?> = [
    .massExpiry, .lostInRestart, .offlineInherited, .offlineRecordExpired,
  ]

  /// The first sign of each kind of finding, and the last one if the findings are the incident itself.
  private func findings(areMain: Bool) -> [Milestone] {
    let chosen = incident.findings.borrowed.filter { finding in
      // The totals have the events of single instances.
      if incident.harm.isWidespread, finding.isAboutInstance || finding.matches(.massExpiry) {
        return false
      }
      if areMain { return finding.severity > .info && finding.calls == nil }
      let isTrigger = incident.nodeProblems.first?.isExplained(by: finding) ?? finding.isReason
      return finding.severity >= .warning && finding.verdict >= .likely
        && (isTrigger || Self.eventRules.contains(finding.knownRule))
    }
    return chosen.grouped(by: \.kind).enumerated().flatMap { index, alike in
      let first = alike.min { $0.interval.from ?? .max < $1.interval.from ?? .max } ?? alike[0]
      let priority: Milestone.Priority = areMain && index == 0 ? .essential : .notable
      let from = first.interval.from
      func sign() -> RichText {
        let title = wording.localized(first.title) + wording.similarSuffix(alike.count - 1)
        return first.isFromAnswers
          ? words(WordingRegistry.firstAnswer(what: title))
          : first.verdict < .likely ? title : words(WordingMilestone.firstSign(what: title))
      }
      var rows = milestone(at: from, priority, sign())
      // The interval of any other ongoing finding ends with the logs.
      let hasEnd = first.isLoggedError || !alike.contains(where: \.isOngoing)
      if !first.isAboutInstance, hasEnd, areMain || first.isReason, let from, !rows.isEmpty,
        let to = alike.compactMap(\.interval.to).max(), to - from >= CivilCalendar.second
      {
        rows += milestone(
          at: to, index == 0 ? priority : .detail,
          words(WordingMilestone.lastSign(time: wording.clock.second(from))))
      }
      return rows
    }
  }

  private func endOfLogs(after all: [Milestone]) -> [Milestone] {
    guard !incident.isOver, !incident.awaitsCheck, let first = all.map(\.at).min(),
      let last = all.map(\.at).max(),
      wording.facts.input != .answers, let end = wording.facts.span.to,
      end - first >= CivilCalendar.second
    else { return [] }
    return milestone(
      at: max(end, last), .essential,
      words(WordingMilestone.logsEnd(time: wording.clock.second(first))))
  }
}
