import Detectors
import Analysis
import Primitives

/// Divides the problems of a report into incidents and standing risks.
///
/// Every task ends up in exactly one of them. Ordinary operations and notices that need no action are in neither,
/// unless they are related to an incident.
struct IncidentGrouping {
  /// The main incident first.
  private(set) var incidents: [Incident] = []
  private(set) var standingRisks = StandingRisks()
  private let report: Report
  /// The problems acknowledged in `--known`, whose past consequences are no incident.
  private let knownIDs: Set<String>
  private let isApplicationHistory: Bool
  /// The index of each task in `Report.tasks`.
  private let taskOrder: [String: [Int]]

  private init(indexing report: Report, _ tasks: [Report.Task]) {
    self.report = report
    knownIDs = Set(report.known.flatMap(\.matches))
    isApplicationHistory = report.input == .history(.applications)
    taskOrder = Dictionary(grouping: tasks.indices) { index in
      switch tasks[index].source {
      case .open(let one): one.id
      case .nodeProblem(let one): one.id
      case .finding(let one): one.id
      }
    }
  }

  /// One incident for each time that something happened, however minor, in no particular order.
  static func occurrences(in report: Report, tasks: [Report.Task]) -> [Incident] {
    let grouping = IncidentGrouping(indexing: report, tasks)
    var links = IncidentLinks(report, foldsRepeats: false)
    return links.sets().map { members in
      var made = grouping.incident(of: members, links)
      made.tasks = grouping.taskIndices(of: made).map { tasks[$0] }
      made.isOver = grouping.isOver(made)
      made.interval = grouping.interval(of: made)
      return made
    }
  }

  init(_ report: Report, tasks: [Report.Task]) {
    self.init(indexing: report, tasks)
    var links = IncidentLinks(report)
    let sets = links.sets().filter { $0.contains { makesIncident($0, links) } }
      .map { (members: $0, incident: incident(of: $0, links)) }
    var assigned: Set<Int> = []
    let groups = sets.indices.grouped { similarityKey(sets[$0].incident) ?? "\($0)" }.flatMap {
      alike -> [[Int]] in
      // Failed calls stay with the fault that caused them, unless it keeps recurring.
      if alike.contains(where: { sets[$0].incident.mainCalls != nil }) {
        return alike.count < IncidentLinks.manyOutages ? alike.map { [$0] } : [alike]
      }
      // A mistake can be repeated for hours, but a node that falls behind again has another fault.
      guard sets[alike[0]].incident.isLag else { return [alike] }
      return alike.runs(within: IncidentLinks.sameFaultGapMs) {
        interval(of: sets[$0].incident).from ?? 0
      }
    }
    incidents = groups.map { alike in
      var made =
        alike.count == 1
        ? sets[alike[0]].incident : incident(of: alike.flatMap { sets[$0].members }, links)
      made.occurrences = alike.count { sets[$0].incident.mainCalls != nil }
      made.tasks = taskIndices(of: made).filter { assigned.insert($0).inserted }.map { tasks[$0] }
      made.isOver = isOver(made)
      made.interval = interval(of: made)
      return made
    }.sorted(on: rank, by: <)
    for index in incidents.indices { incidents[index].rank = index }
    let caused = report.consequenceIDs
    standingRisks = StandingRisks(
      tasks: tasks.indices.filter { !assigned.contains($0) }.map { tasks[$0] },
      findings: ReportIndex.worstFirst(
        report.findings.borrowed.filter {
          $0.severity >= .warning && $0.isStandingRisk && !caused.contains($0.id)
        }))
  }

  private func incident(of members: [IncidentLinks.Member], _ links: IncidentLinks) -> Incident {
    var made = Incident(kind: .other)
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
      made.findings.borrowed.filter { $0.isAboutInstance }.map(\.subject),
      made.operations.map(\.subject),
    ]
    made.subjects = subjects.joined().filter { $0.service != nil || $0.ip != nil }
      .grouped(by: \.instanceOnly).map { $0[0].short }
    return made
  }

  /// Orders the operations: those that a node missed, those that left a task, then by their worst finding.
  private func mainFirst(operationsOf incident: Incident) -> [Report.Operation] {
    guard incident.operations.count > 1 else { return incident.operations }
    let open = Set(incident.unresolvedIssues.filter { !$0.isUnnamed }.map(\.operation))
    let severities = Dictionary(
      firstOf: incident.findings.flatMap { one in one.evidence.map { ($0, one.severity.rank) } })
    // Failed calls open the summary, so it should go on with an instance of the same service.
    let called = Set(incident.findings.compactMap(\.calls?.service))
    func weight(_ one: Report.Operation) -> (Int, Int, Int, Int, Int64, Int) {
      let lags = one.effects.compactMap(\.lag)
      let certain = lags.filter(\.isCertain)
      let wasCalled = !certain.isEmpty && one.subject.service.map(called.contains) == true
      return (
        certain.contains { $0.cause != nil } ? 2 : certain.isEmpty ? 0 : 1,
        open.contains(one.id) ? 1 : 0, wasCalled ? 1 : 0, !lags.isEmpty && one.isOffline ? 1 : 0,
        lags.map(\.milliseconds).max() ?? 0, one.evidence.compactMap { severities[$0] }.max() ?? 0
      )
    }
    return incident.operations.sorted(on: weight, by: >)
  }

  private func kind(of incident: Incident) -> Incident.Kind {
    if !incident.nodeProblems.isEmpty { return .nodeProblem }
    if incident.departure != nil { return .hostLeft }
    let faults = incident.findings.borrowed.filter { $0.severity >= .warning && !$0.isEmptyService }
    let hasFailed =
      incident.operations.contains(where: \.hasLag)
      || incident.unresolvedIssues.contains { $0.operation != nil }
      || faults.contains(where: \.isAboutOperation)
    if hasFailed, !incident.operations.isEmpty { return .operation }
    if incident.findings.borrowed.contains(where: { $0.calls != nil }) { return .failedCalls }
    let isEmpty =
      incident.unresolvedIssues.contains { $0.kind == .empty }
      || incident.findings.borrowed.contains { $0.isEmptyService }
    if isEmpty, faults.isEmpty { return .emptyService }
    let isError =
      incident.findings.first?.isLoggedError == true && faults.allSatisfy(\.isLoggedError)
    return isError ? .loggedError : .other
  }

  /// Whether a set with this member is worth reporting as an incident.
  private func makesIncident(_ member: IncidentLinks.Member, _ links: IncidentLinks) -> Bool {
    switch member {
    case .departure: true
    case .problems(let index):
      // The operator of a single server already knows about its orderly restarts.
      links.problemGroups[index].contains {
        report.nodes.count > 1 || $0.kind != .down || !$0.isOver || !$0.advice.isEmpty
          || taskOrder[$0.id] != nil
      }
    case .operation(let index):
      report.operations[index].effects.compactMap(\.lag).contains {
        !$0.isOver || !knownIDs.contains($0.cause ?? "")
      }
    case .finding(let index):
      report.findings[index].severity >= .warning || report.findings[index].isHostLoss
        || taskOrder[report.findings[index].id] != nil
    case .issue(let index): taskOrder[report.unresolvedIssues[index].id] != nil
    }
  }

  /// A key shared by incidents in which the same thing happened to other instances or nodes, or at other times.
  private func similarityKey(_ incident: Incident) -> InputText? {
    switch incident.kind {
    case .nodeProblem, .hostLeft: return nil
    case .failedCalls:
      return
        "calls \(incident.mainFinding?.kind ?? "") \(incident.mainFinding?.calls?.service ?? "")"
    case .emptyService: return "empty \(incident.unresolvedIssues.first?.reason.rawValue ?? "")"
    case .operation, .loggedError, .other:
      let lagging = incident.operations.first?.effects.filter { $0.lag != nil }.map(\.node) ?? []
      guard lagging.isEmpty else { return "lag \(lagging.joined(separator: " "))" }
      let kind = incident.mainFinding?.kind ?? incident.unresolvedIssues.first?.reason.rawValue
      return kind.map { InputText($0) }
    }
  }

  private func taskIndices(of incident: Incident) -> [Int] {
    let ids = incident.nodeProblems.map(\.id) + incident.findings.map(\.id)
    return Set(ids + incident.unresolvedIssues.map(\.id)).flatMap { taskOrder[$0] ?? [] }.sorted()
  }

  private func isOver(_ incident: Incident) -> Bool {
    incident.nodeProblems.allSatisfy(\.isOver)
      && incident.tasks.allSatisfy { task in
        // Asking what a failed click was for, or checking a stray error, does not keep the incident open.
        switch task.source {
        case .open(let issue): issue.isUnnamed
        case .finding(let one):
          (one.isUnsettledError || one.isRaftSymptom && !task.isCertain)
            && incident.kind == .nodeProblem
        case .nodeProblem: false
        }
      }
  }

  private func interval(of incident: Incident) -> Report.Interval {
    var all = incident.nodeProblems.map(\.interval)
    all += (incident.departure?.instances ?? []).map {
      Report.Interval(from: $0.leftAt, to: $0.returnedAt ?? $0.leftAt)
    }
    all += incident.unresolvedIssues.map { Report.Interval(from: $0.since, to: $0.since) }
    all += incident.operations.map { one in
      let lag = one.effects.compactMap(\.lag?.milliseconds).max() ?? 0
      return Report.Interval(from: one.began, to: one.began.map { $0 + lag })
    }
    if let main = incident.operations.first, incident.kind == .operation || main.hasLag {
      all += report.wrongListings(after: main).filter(\.isOver).flatMap(\.periods)
    }
    // A consequence that never heals, such as repeated elections, lasts as long as the logs.
    all += incident.findings.borrowed.filter {
      $0.severity >= .warning && (incident.nodeProblems.isEmpty || $0.healed != false)
    }.map(\.interval)
    var interval = Report.Interval(around: all.isEmpty ? incident.findings.map(\.interval) : all)
    if !incident.isOver, incident.kind != .loggedError {
      interval.to = report.shutdown ?? report.span.to ?? interval.to
    }
    return interval
  }

  /// The sort key: urgent tasks, recent harm to users, other tasks and ongoing faults, recent faults, then the rest.
  private func rank(_ incident: Incident) -> (Int, Int, Int, Int64) {
    let severity = incident.findings.first?.severity ?? .notice
    let hasVictim = !incident.subjects.isEmpty
    let end = incident.interval.to ?? 0
    let isRecent = (report.span.to ?? end) - end < CivilCalendar.day
    let isFault =
      severity >= .warning || hasVictim || incident.nodeProblems.contains { !$0.isRestart }
    let calls = incident.findings.callCount
    let wasListed =
      incident.operations.contains { $0.effects.contains { $0.lag?.isCertain == true } }
      || incident.findings.borrowed.contains {
        $0.measured[.backAfterMs] != nil && $0.verdict >= .likely && $0.severity >= .warning
      }
    let task = taskIndices(of: incident).first
    let isToDo = incident.tasks.contains(where: \.isCertain) && !incident.isOver
    if isToDo, incident.kind != .loggedError || severity == .critical {
      return (0, task ?? 0, 0, 0)
    }
    if isRecent, calls > 0 || wasListed { return (1, incident.isOver ? 1 : 0, -calls, -end) }
    if let task {
      if incident.tasks.contains(where: \.isCertain) { return (2, task, 0, 0) }
      if isApplicationHistory || !incident.isOver && severity >= .warning { return (3, task, 0, 0) }
      if !isFault || !isRecent { return (5, task, 0, 0) }
    }
    let wasNoticed = calls > 0 || incident.operations.contains(where: \.hasLag)
    let isAboutNacos = incident.kind != .loggedError || incident.findings[0].isAboutNacos
    let harm = wasNoticed ? 3 : hasVictim ? 2 : isAboutNacos ? 1 : 0
    return (isFault && isRecent ? 4 : 6, -harm, -severity.rank, -end)
  }
}
