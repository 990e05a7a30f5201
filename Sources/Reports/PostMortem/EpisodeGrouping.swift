import Primitives

/// Divides the problems of a report into episodes and standing risks.
///
/// Every task ends up in exactly one of them. Ordinary operations and notices that need no action are in neither,
/// unless they are related to an episode.
struct EpisodeGrouping {
  /// The main episode first.
  private(set) var episodes: [Episode] = []
  private(set) var standingRisks = StandingRisks()
  private let report: Report
  /// The problems acknowledged in `--known`, whose past consequences are no incident.
  private let knownIDs: Set<String>
  private let isApplicationHistory: Bool
  /// The index of each task in `Report.tasks`.
  private let taskOrder: [TaskKey: [Int]]

  private enum TaskKey: Hashable {
    case id(String)
    case issue(Report.Subject, reason: String, operation: String?)

    init(_ source: Report.Task.TaskSource) {
      switch source {
      case .open(let one): self = .issue(one.subject, reason: one.reason, operation: one.operation)
      case .disturbance(let one): self = .id(one.id)
      case .finding(let one): self = .id(one.id)
      }
    }
  }

  private init(indexing report: Report, _ tasks: [Report.Task]) {
    self.report = report
    knownIDs = Set(report.known.flatMap(\.matches))
    isApplicationHistory = report.isApplicationHistory
    taskOrder = Dictionary(grouping: tasks.indices) { TaskKey(tasks[$0].source) }
  }

  /// One episode for each time that something happened, however minor, in no particular order.
  static func occurrences(in report: Report, tasks: [Report.Task]) -> [Episode] {
    let grouping = EpisodeGrouping(indexing: report, tasks)
    var links = EpisodeLinks(report, foldsRepeats: false)
    return links.sets().map { members in
      var made = grouping.episode(of: members, links)
      made.tasks = grouping.taskIndices(of: made).map { tasks[$0] }
      made.isOver = grouping.isOver(made)
      made.interval = grouping.interval(of: made)
      return made
    }
  }

  init(_ report: Report, tasks: [Report.Task]) {
    self.init(indexing: report, tasks)
    var links = EpisodeLinks(report)
    let sets = links.sets().filter { $0.contains { makesIncident($0, links) } }
      .map { (members: $0, episode: episode(of: $0, links)) }
    var assigned: Set<Int> = []
    episodes = sets.indices.grouped { similarityKey(sets[$0].episode) ?? "\($0)" }.map { alike in
      var made =
        alike.count == 1
        ? sets[alike[0]].episode : episode(of: alike.flatMap { sets[$0].members }, links)
      made.tasks = taskIndices(of: made).filter { assigned.insert($0).inserted }.map { tasks[$0] }
      made.isOver = isOver(made)
      made.interval = interval(of: made)
      return made
    }.sorted(on: rank, by: <)
    let caused = report.consequenceIDs
    standingRisks = StandingRisks(
      tasks: tasks.indices.filter { !assigned.contains($0) }.map { tasks[$0] },
      findings: ReportIndex.worstFirst(
        report.findings.filter {
          $0.severity >= .warning && $0.isStandingRisk && !caused.contains($0.id)
        }))
  }

  private func episode(of members: [EpisodeLinks.Member], _ links: EpisodeLinks) -> Episode {
    var made = Episode(kind: .other)
    for member in members {
      switch member {
      case .problems(let index): made.nodeProblems = links.problemGroups[index]
      case .departure(let index): made.departure = links.departures[index]
      case .finding(let index): made.findings.append(report.findings[index])
      case .operation(let index): made.operations.append(report.operations[index])
      case .issue(let index): made.unresolvedIssues.append(report.unresolvedIssues[index])
      }
    }
    made.findings = ReportIndex.worstFirst(made.findings)
    made.operations = mainFirst(operationsOf: made)
    made.kind = kind(of: made)
    let subjects = [
      made.operations.prefix(made.kind == .failedCalls ? 0 : 1).map(\.subject),
      made.departure?.instances.map(\.subject) ?? [], made.unresolvedIssues.map(\.subject),
      made.findings.filter(\.isAboutInstance).map(\.subject), made.operations.map(\.subject),
    ]
    made.subjects = subjects.joined().filter { $0.service != nil || $0.ip != nil }
      .grouped(by: \.instanceOnly).map { $0[0].short }
    return made
  }

  /// Orders the operations: those that a node missed, those that left a task, then by their worst finding.
  private func mainFirst(operationsOf episode: Episode) -> [Report.Operation] {
    guard episode.operations.count > 1 else { return episode.operations }
    let open = Set(episode.unresolvedIssues.filter { !$0.isUnnamed }.map(\.operation))
    let severities = Dictionary(
      firstOf: episode.findings.flatMap { one in one.evidence.map { ($0, one.severity.rank) } })
    func weight(_ one: Report.Operation) -> (Int, Int, Int, Int64, Int) {
      let lags = one.effects.compactMap(\.lag)
      let certain = lags.filter(\.isCertain)
      return (
        certain.contains { $0.cause != nil } ? 2 : certain.isEmpty ? 0 : 1,
        open.contains(one.id) ? 1 : 0, !lags.isEmpty && one.isOffline ? 1 : 0,
        lags.map(\.milliseconds).max() ?? 0, one.evidence.compactMap { severities[$0] }.max() ?? 0
      )
    }
    return episode.operations.sorted(on: weight, by: >)
  }

  private func kind(of episode: Episode) -> Episode.Kind {
    if !episode.nodeProblems.isEmpty { return .nodeProblem }
    if episode.departure != nil { return .hostLeft }
    let faults = episode.findings.filter { $0.severity >= .warning && !$0.isEmptyService }
    let hasFailed =
      episode.operations.contains(where: \.hasLag)
      || episode.unresolvedIssues.contains { $0.operation != nil }
      || faults.contains(where: \.isAboutOperation)
    if hasFailed, !episode.operations.isEmpty { return .operation }
    if episode.findings.contains(where: { $0.calls != nil }) { return .failedCalls }
    let isEmpty =
      episode.unresolvedIssues.contains { $0.kind == "empty" }
      || episode.findings.contains(where: \.isEmptyService)
    if isEmpty, faults.isEmpty { return .emptyService }
    let isError =
      episode.findings.first?.isLoggedError == true && faults.allSatisfy(\.isLoggedError)
    return isError ? .loggedError : .other
  }

  /// Whether a set with this member is worth reporting as an incident.
  private func makesIncident(_ member: EpisodeLinks.Member, _ links: EpisodeLinks) -> Bool {
    switch member {
    case .departure: true
    case .problems(let index):
      // The operator of a single server already knows about its orderly restarts.
      links.problemGroups[index].contains {
        report.nodes.count > 1 || $0.kind != "down" || !$0.isOver || !$0.advice.isEmpty
          || taskOrder[.id($0.id)] != nil
      }
    case .operation(let index):
      report.operations[index].effects.compactMap(\.lag).contains {
        !$0.isOver || !knownIDs.contains($0.cause ?? "")
      }
    case .finding(let index):
      report.findings[index].severity >= .warning || report.findings[index].isHostLoss
        || taskOrder[.id(report.findings[index].id)] != nil
    case .issue(let index): taskOrder[TaskKey(.open(report.unresolvedIssues[index]))] != nil
    }
  }

  /// A key shared by episodes in which the same thing happened to other instances or nodes, or at other times.
  private func similarityKey(_ episode: Episode) -> String? {
    switch episode.kind {
    case .nodeProblem, .hostLeft: return nil
    case .failedCalls:
      return "calls \(episode.mainFinding?.kind ?? "") \(episode.mainFinding?.calls?.service ?? "")"
    case .emptyService: return "empty \(episode.unresolvedIssues.first?.reason ?? "")"
    case .operation, .loggedError, .other:
      let lagging = episode.operations.first?.effects.filter { $0.lag != nil }.map(\.node) ?? []
      guard lagging.isEmpty else { return "lag \(lagging)" }
      return episode.mainFinding?.kind ?? episode.unresolvedIssues.first?.reason
    }
  }

  private func taskIndices(of episode: Episode) -> [Int] {
    let ids = episode.nodeProblems.map(\.id) + episode.findings.map(\.id)
    let keys = ids.map(TaskKey.id) + episode.unresolvedIssues.map { TaskKey(.open($0)) }
    return Set(keys).flatMap { taskOrder[$0] ?? [] }.sorted()
  }

  private func isOver(_ episode: Episode) -> Bool {
    episode.nodeProblems.allSatisfy(\.isOver)
      && episode.tasks.allSatisfy { task in
        // Asking what a failed click was for, or checking a stray error, does not keep the episode open.
        switch task.source {
        case .open(let issue): issue.isUnnamed
        case .finding(let one): one.isUnsettledError && episode.kind == .nodeProblem
        case .disturbance: false
        }
      }
  }

  private func interval(of episode: Episode) -> Report.Interval {
    var all = episode.nodeProblems.map(\.interval)
    all += (episode.departure?.instances ?? []).map {
      Report.Interval(from: $0.leftAt, to: $0.returnedAt ?? $0.leftAt)
    }
    all += episode.unresolvedIssues.map { Report.Interval(from: $0.since, to: $0.since) }
    all += episode.operations.map { one in
      let lag = one.effects.compactMap(\.lag?.milliseconds).max() ?? 0
      return Report.Interval(from: one.began, to: one.began.map { $0 + lag })
    }
    if episode.kind == .operation, let main = episode.operations.first {
      all += report.wrongListings(after: main).filter(\.isOver).flatMap(\.periods)
    }
    // A consequence that never heals, such as repeated elections, lasts as long as the logs.
    all += episode.findings.filter {
      $0.severity >= .warning && (episode.nodeProblems.isEmpty || $0.healed != false)
    }.map(\.interval)
    var interval = Report.Interval(around: all.isEmpty ? episode.findings.map(\.interval) : all)
    if !episode.isOver, episode.kind != .loggedError {
      interval.to = report.shutdown ?? report.span.to ?? interval.to
    }
    return interval
  }

  /// The sort key: things to do, ongoing faults, recent faults, things to check, then the rest.
  private func rank(_ episode: Episode) -> (Int, Int, Int, Int64) {
    let severity = episode.findings.first?.severity ?? .notice
    let hasVictim = !episode.subjects.isEmpty
    let end = episode.interval.to ?? 0
    let isRecent = (report.span.to ?? end) - end < CivilCalendar.day
    let isFault =
      severity >= .warning || hasVictim || episode.nodeProblems.contains { !$0.isRestart }
    if let task = taskIndices(of: episode).first {
      if episode.tasks.contains(where: \.isCertain) { return (0, task, 0, 0) }
      if isApplicationHistory || !episode.isOver && severity >= .warning {
        return (1, task, 0, 0)
      }
      if !isFault || !isRecent { return (3, task, 0, 0) }
    }
    let wasNoticed =
      episode.operations.contains(where: \.hasLag) || episode.findings.contains { $0.calls != nil }
    let isAboutNacos = episode.kind != .loggedError || episode.findings[0].isAboutNacos
    let harm = wasNoticed ? 3 : hasVictim ? 2 : isAboutNacos ? 1 : 0
    return (isFault && isRecent ? 2 : 4, -harm, -severity.rank, -end)
  }
}
