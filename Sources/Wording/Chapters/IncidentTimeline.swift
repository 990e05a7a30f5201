import Primitives

/// The course of an incident in a few rows: the start of the cause, the operation, its effects and the recovery.
struct IncidentTimeline: IncidentPart {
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

  /// One table; empty if the lines have no times.
  var blocks: [DocumentBlock] {
    var all = incident.nodeProblems.flatMap(course) + hostDeparture() + failedCalls()
    all += incident.harm.isWidespread ? totals() : instanceMilestones()
    all += emptyServices()
    all += findings(areMain: all.isEmpty || [.loggedError, .other].contains(incident.kind))
    let end = endOfLogs(after: all)
    let rows = select(all, limit: Self.maxRows - end.count) + end
    return wording.table([.time, .event], rows.map { [clock.second($0.at), $0.text()] })
  }

  /// One milestone, or none if its time is unknown.
  func milestone(
    at: Int64?, _ priority: Milestone.Priority, series: String? = nil, isRecovery: Bool = false,
    _ message: @autoclosure @escaping () -> WordingMilestone
  ) -> [Milestone] {
    milestone(at: at, priority, series: series, isRecovery: isRecovery, text: { words(message()) })
  }

  func milestone(
    at: Int64?, _ priority: Milestone.Priority, series: String? = nil, isRecovery: Bool = false,
    text: @escaping () -> RichText
  ) -> [Milestone] {
    guard let at, clock.isKnown(at) else { return [] }
    return [.init(at: at, priority: priority, series: series, isRecovery: isRecovery, text: text)]
  }

  // MARK: selection

  /// Folds series, the least important first, and then omits milestones until the rest fits.
  private func select(_ all: [Milestone], limit: Int) -> [Milestone] {
    var rows = all.filter { $0.series == nil }
    var count = all.count
    let allSeries = all.filter { $0.series != nil }.sorted { $0.at < $1.at }.grouped(by: \.series)
    for level in allSeries.sorted(on: { $0[0].priority }, by: <).grouped(by: { $0[0].priority }) {
      // Starts and their ends have one priority, and must be folded together.
      if count > limit {
        rows += level.map(fold)
        count -= level.joined().count - level.count
      } else {
        rows += level.joined()
      }
    }
    return rows.sorted { $0.priority > $1.priority }.prefix(limit).sorted { $0.at < $1.at }
  }

  private func fold(_ series: [Milestone]) -> Milestone {
    let first = series[0]
    guard series.count > 1, let last = series.last else { return first }
    var row = first.isRecovery ? last : first
    row.text = {
      let more: WordingMilestone =
        first.isRecovery
        ? .moreSince(count: series.count - 1, time: clock.second(first.at), what: last.text())
        : .moreUntil(count: series.count - 1, time: clock.second(last.at), what: first.text())
      return words(more)
    }
    return row
  }

  // MARK: causes

  /// The start of a problem, what was done about it, and its end.
  private func course(of problem: Facts.NodeProblem) -> [Milestone] {
    guard let kind = problem.kind else { return [] }
    let (start, end) = messages(for: problem)
    var rows = milestone(at: loggedStart(of: problem), .essential, series: "problem \(kind)", start)
    if let pod = problem.pod {
      rows += milestone(at: pod.at, .essential, series: "pod") { words(pod.event) }
    }
    rows += milestone(at: problem.separateRepairTime, .essential, .portOpens)
    let removal = WordingMilestone.removedFromMembers(nodes: wording.enumeration(problem.nodes))
    rows += milestone(at: problem.removedAt, .essential, series: "removal", removal)
    guard problem.isOver, !incident.isFollowedByAnother(problem), let to = problem.interval.to
    else { return rows }
    return rows + milestone(at: to, .essential, series: "recovery \(kind)", isRecovery: true, end)
  }

  /// Nil if the start is unknown, or if the end of the container stands for it.
  private func loggedStart(of problem: Facts.NodeProblem) -> Int64? {
    guard let from = problem.interval.from else { return nil }
    // The logs of a node that was started again may not show when it had stopped.
    if problem.isOver, from == problem.interval.to { return nil }
    if let pod = problem.pod, pod.at - from <= Self.lastLineMs { return nil }
    return from
  }

  /// The messages for the start and the end of a problem.
  private func messages(for problem: Facts.NodeProblem) -> (WordingMilestone, WordingMilestone) {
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
    default: (.event(what: words.clause(problem.titleAtStart)), end(of: problem, on: nodes))
    }
  }

  private func end(of problem: Facts.NodeProblem, on nodes: NameList) -> WordingMilestone {
    switch problem.kind {
    case .split, .oneWay, .lossy: .networkEnds(nodes: nodes)
    case .majorityLost: .majorityBack
    case .heapFull: .heapEnds(nodes: nodes)
    case .outOfFiles: .filesEnd(nodes: nodes)
    case .database: .databaseBack(nodes: nodes)
    case .diskFull: .diskEnds(nodes: nodes)
    case .nameLookup: .lookupEnds(nodes: nodes)
    case .oldMode: .oldModeEnds(nodes: nodes)
    case .clientsCut: .instancesBack
    default: .troubleEnds(nodes: nodes)
    }
  }

  private func hostDeparture() -> [Milestone] {
    guard let departure = incident.departure else { return [] }
    let returns = departure.instances.compactMap(\.registeredAgainAt)
    let leaves = WordingMilestone.hostLeaves(count: departure.instances.count, host: departure.host)
    let back = WordingMilestone.hostReturns(count: returns.count, host: departure.host)
    return milestone(at: min(departure.at, incident.interval.from ?? .max), .essential, leaves)
      + milestone(at: returns.max(), .essential, back)
  }

  // MARK: consequences

  /// When each kind of wrong listing began and ended, and the requests that failed.
  private func totals() -> [Milestone] {
    // Without a node problem, the main request is where it began.
    let requests = incident.operations.enumerated().filter { index, operation in
      operation.isRejected || index == 0 && incident.kind == .operation
    }
    return course(of: incident.harm) + emptiness(incident.harm.emptiness)
      + self.requests(requests.map(\.element))
  }

  func course(of all: Harm, _ priority: Milestone.Priority = .essential) -> [Milestone] {
    Facts.WrongListing.Kind.allCases.map(all.of).flatMap { harm -> [Milestone] in
      guard let first = harm.first else { return [] }
      let name = wording.instanceName(first.subject)
      let nodes = HarmWording(wording).place(harm.beginning(with: first).nodes, isOnEach: true)
      let messages: (start: WordingMilestone, endOfAll: WordingMilestone) =
        switch first.kind {
        case .stale: (.becomesStale(instance: name, nodes: nodes), .staleEnds)
        case .missing: (.goesMissing(instance: name, nodes: nodes), .missingEnds)
        }
      let count = harm.instanceCount
      let start = count > 1 ? .firstOf(count: count, what: messages.start) : messages.start
      let end = count > 1 ? messages.endOfAll : .wrongEnds(instance: name)
      return milestone(at: first.from, priority, start)
        + milestone(at: harm.isOver ? harm.interval.to : nil, priority, end)
    }
  }

  /// When the service that was empty longest became so.
  private func emptiness(_ harm: Harm) -> [Milestone] {
    guard let rows = harm.instances.first,
      let longest = rows.max(by: { $0.milliseconds < $1.milliseconds })
    else { return [] }
    let together = rows.filter { abs($0.from - longest.from) <= Facts.Timeline.usualDelayMs }
    let nodes = HarmWording(wording).place(together.byNode.map(\.node), isOnEach: true)
    let service = wording.subject(longest.subject)
    return milestone(at: longest.from, .notable, .emptiedOn(nodes: nodes, service: service))
  }

  private func failedCalls() -> [Milestone] {
    let findings = incident.callFindings
    let all = incident.failedCalls
    guard let first = all.map(\.first).min(), let last = all.map(\.last).max() else { return [] }
    let consumers = wording.enumeration(all.map(\.consumer))
    let count = findings.callCount
    let services = wording.targets(of: all)
    var rows: [Milestone]
    if last - first < CivilCalendar.second {
      rows = milestone(
        at: first, .essential, .callFails(consumers: consumers, count: count, services: services))
    } else {
      rows = milestone(at: first, .essential, .callsFail(consumers: consumers, services: services))
      let end = findings.contains(where: \.isOngoing) ? nil : last
      rows += milestone(at: end, .essential, .lastCall(count: count, services: services))
    }
    for alike in all.byProviderStop {
      guard let instance = alike[0].instance.map(words.code) else { continue }
      rows += milestone(
        at: alike[0].stoppedAt, .notable, series: "stop", .providerStops(instance: instance))
    }
    return rows + consumerMilestones(incident.mainCalls?.calls ?? all[0])
  }

  /// When the consumer was without Nacos, and when it dropped the instance.
  private func consumerMilestones(_ calls: Facts.FailedCalls) -> [Milestone] {
    let consumer = calls.consumer
    var rows: [Milestone] = []
    if let instance = calls.instance.map(words.code) {
      rows += milestone(
        at: calls.droppedAt, .notable, .consumerDrops(consumer: consumer, instance: instance))
    }
    let failing = Facts.Interval(from: calls.first, to: calls.last)
    let periods = facts.consumers(named: consumer).first?.disconnections
    guard let period = periods?.first(where: failing.overlaps), calls.has(.consumerDisconnected)
    else { return rows }
    return rows + milestone(at: period.from, .essential, .consumerDisconnects(consumer: consumer))
      + milestone(at: period.to, .notable, .consumerReconnects(consumer: consumer))
  }

  private func emptyServices() -> [Milestone] {
    func name(_ subject: Facts.Subject) -> RichText { wording.subject(subject.serviceOnly) }
    func emptied(_ subject: Facts.Subject, at: Int64?) -> [Milestone] {
      milestone(at: at, .notable, series: "emptied", .emptied(service: name(subject)))
    }
    let findings =
      incident.harm.isWidespread ? incident.emptyServicesWithoutRows : incident.emptyServices
    var rows: [Milestone] = []
    for finding in findings {
      rows += emptied(finding.subject, at: finding.lastEmptiedAt)
      guard finding.healed == true else { continue }
      rows += milestone(
        at: finding.interval.to, .notable, series: "refilled", isRecovery: true,
        .refilled(service: name(finding.subject)))
    }
    return rows + incident.otherEmptyServices.flatMap { emptied($0.subject, at: $0.since) }
  }

  /// The rules whose findings are events that no other milestone shows.
  private static let eventRules: Set<Rule?> = [
    .massExpiry, .lostInRestart, .offlineInherited, .offlineRecordExpired,
  ]

  /// The first sign of each kind of finding, and the last one if the findings are the incident itself.
  private func findings(areMain: Bool) -> [Milestone] {
    let trigger = incident.kind == .operation ? incident.mainFinding?.id : nil
    let chosen = incident.findings.borrowed.filter { finding in
      // The totals have the events of single instances.
      if incident.harm.isWidespread, finding.id != trigger,
        finding.isAboutInstance || finding.matches(.massExpiry)
      {
        return false
      }
      if areMain { return finding.severity > .info && !finding.isAboutCalls }
      guard finding.severity >= .warning, finding.verdict >= .likely else { return false }
      let isTrigger = incident.nodeProblems.first?.isExplained(by: finding) ?? finding.isReason
      return isTrigger || Self.eventRules.contains(finding.knownRule)
    }
    return chosen.grouped(by: \.kind).enumerated().flatMap { index, alike -> [Milestone] in
      let first = alike.min { $0.interval.from ?? .max < $1.interval.from ?? .max } ?? alike[0]
      guard let from = first.interval.from, clock.isKnown(from) else { return [] }
      let priority: Milestone.Priority = areMain && index == 0 ? .essential : .notable
      let start = milestone(at: from, priority) { firstSign(first, count: alike.count) }
      // The interval of any other ongoing finding ends with the logs.
      let hasEnd = first.isLoggedError || !alike.contains(where: \.isOngoing)
      guard !first.isAboutInstance, hasEnd, areMain || first.isReason,
        let to = alike.compactMap(\.interval.to).max(), to - from >= CivilCalendar.second
      else { return start }
      let end = WordingMilestone.lastSign(what: words.clause(first.title))
      return start + milestone(at: to, index == 0 ? priority : .detail, end)
    }
  }

  private func firstSign(_ finding: Facts.Finding, count: Int) -> RichText {
    let title = wording.localized(finding.title) + wording.similarSuffix(count - 1)
    if finding.isFromAnswers { return words(WordingRegistry.firstAnswer(what: title)) }
    return finding.verdict < .likely ? title : words(WordingMilestone.firstSign(what: title))
  }

  private func endOfLogs(after all: [Milestone]) -> [Milestone] {
    guard !incident.isOver, !incident.awaitsCheck, facts.input != .answers,
      let first = all.map(\.at).min(), let last = all.map(\.at).max(), let end = facts.span.to,
      end - first >= CivilCalendar.second
    else { return [] }
    let isOpen = incident.hasCertainTask
    return milestone(at: max(end, last), .essential, isOpen ? .logsEnd : .logsEndUnknown)
  }
}
