import Cluster
import Detectors
import Events
import Primitives

/// Completes an incident from its parts: its kind, subjects, tasks, severity and end.
package struct IncidentBuilder {
  package let facts: Facts
  let scope: Facts.Scope
  let tasks: [Diagnosis.Task]
  /// The indices in `tasks` by the id of their source.
  private let taskOrder: [String: [Int]]
  private let areInstancesDropped: Bool

  /// How long an incident that keeps hurting further instances must have stopped doing so, in ms.
  private static let quietMs = Trouble.gapMs
  /// How long the first symptoms of a fault usually precede its cause and its worst consequences, in ms.
  package static let unfoldingMs = OwnDuration.seconds(15)

  init(_ facts: Facts, tasks: [Diagnosis.Task]) {
    self.facts = facts
    self.tasks = tasks
    scope = facts.scope
    areInstancesDropped = facts.findings.borrowed.contains { $0.isOngoingDrop }
    taskOrder = Dictionary(grouping: tasks.indices) { tasks[$0].id }
  }

  /// One incident for each time that something happened, however minor, in no particular order.
  var occurrences: [Incident] {
    (scope.whole?.parts(in: facts, linked: linkedParts) ?? linkedParts()).map(completed)
  }

  private func linkedParts() -> [Incident] {
    var links = IncidentLinks(facts)
    return links.sets().map { members in
      var incident = Incident(kind: .other)
      var (findings, operations, listings): ([Int], [Int], [Int]) = ([], [], [])
      for member in members {
        switch member {
        case .problems(let index): incident.nodeProblems = links.problemGroups[index]
        case .departure(let index): incident.departure = links.departures[index]
        case .finding(let index): findings.append(index)
        case .operation(let index): operations.append(index)
        case .listing(let index): listings.append(index)
        case .issue(let index): incident.unresolvedIssues.append(facts.unresolvedIssues[index])
        }
      }
      // Arrays that grow element by element would copy the large ones several times.
      incident.findings = findings.map { facts.findings[$0] }
      incident.operations = operations.map { facts.operations[$0] }
      incident.wrongListings = listings.map { facts.wrongListings[$0] }
      return incident
    }
  }

  /// Findings that belong to no incident, as one that is over.
  package func risk(of findings: [Facts.Finding]) -> Incident {
    var risk = completed(Incident(kind: .other, findings: findings))
    risk.isOver = true
    return risk
  }

  /// One incident with the parts of all these.
  package func merged(_ all: [Incident]) -> Incident {
    guard all.count > 1 else { return all[0] }
    return completed(
      Incident(
        kind: .other, nodeProblems: all.flatMap(\.nodeProblems).sorted(on: \.start, by: <),
        operations: all.flatMap(\.operations), findings: all.flatMap(\.findings),
        unresolvedIssues: all.flatMap(\.unresolvedIssues),
        wrongListings: all.flatMap(\.wrongListings).sorted(on: \.from, by: <),
        departure: all.lazy.compactMap(\.departure).first))
  }

  /// Decides everything about an incident that follows from its problems, departure, findings, operations and issues.
  package func completed(_ parts: Incident) -> Incident {
    var incident = parts
    incident.findings = incident.findings.worstFirst
    incident.harm = Harm(incident.wrongListings)
    incident.drops = Drops(incident.findings)
    incident.operations = mainFirst(operationsOf: incident)
    incident.kind = kind(of: incident)
    incident.subjects = subjects(of: incident)
    incident.tasks = taskIndices(of: incident).map { tasks[$0] }
    incident.isOver = incident.nodeProblems.allSatisfy(\.isOver) && incident.openTasks.isEmpty
    incident.unprovedRepairs = unprovedRepairs(of: incident)
    incident.interval = interval(of: incident)
    incident.period = period(of: incident)
    incident.severity = severity(of: incident)
    incident.maintenance = Maintenance(incident.nodeProblems, scope)
    return incident
  }

  /// The end of a node problem is a repair.
  private func unprovedRepairs(of incident: Incident) -> [Facts.UnprovedRepair] {
    guard !facts.unprovedRepairs.isEmpty, incident.isOver, incident.nodeProblems.isEmpty else {
      return []
    }
    let ids = Set(incident.memberIDs)
    return facts.unprovedRepairs.filter { ids.contains($0.source) }
  }

  /// The instances and services in the order of their importance; failed calls matter more than any operation.
  private func subjects(of incident: Incident) -> [Facts.Subject] {
    var all: [Facts.Subject] = []
    var seen: Set<Facts.Subject> = []
    func add(_ subject: Facts.Subject) {
      if subject.isNamed, seen.insert(subject.instanceOnly).inserted { all.append(subject.short) }
    }
    if incident.kind != .failedCalls, let main = incident.operations.first { add(main.subject) }
    for instance in incident.departure?.instances ?? [] { add(instance.subject) }
    incident.unresolvedIssues.borrowed.visit { add($0.subject) }
    incident.findings.borrowed.visit { if $0.isAboutInstance { add($0.subject) } }
    incident.operations.borrowed.visit { add($0.subject) }
    incident.wrongListings.borrowed.visit { add($0.subject) }
    return all
  }

  func taskIndices(of incident: Incident) -> [Int] {
    guard !tasks.isEmpty else { return [] }
    let ids = incident.nodeProblems.map(\.id) + incident.findings.borrowed.map { $0.id }
    return Set(ids + incident.unresolvedIssues.map(\.id)).flatMap { taskOrder[$0] ?? [] }.sorted()
  }

  /// The time until which further consequences are to be expected, so that the end is not announced before it.
  package func settlement(of incident: Incident) -> Int64 {
    let settled = max(scope.settlement(of: incident.nodeProblems), settlementOfSymptom(incident))
    let starts = incident.harmfulFindings.filter { !$0.isOutage }.map(\.start)
    guard let first = starts.min(), let last = starts.max(),
      last > (incident.nodeProblems.interval.to ?? first) + Self.unfoldingMs
    else { return settled }
    return max(settled, last + Self.quietMs)
  }

  /// Failed pushes also stop when their subscribers are dropped, which is no recovery.
  ///
  /// A node drops a silent client within `Tolerance.recovery`, and the fault behind that then shows.
  private func settlementOfSymptom(_ incident: Incident) -> Int64 {
    guard incident.nodeProblems.isEmpty,
      let last = incident.faults(.pushFailed).map(\.end).max()
    else { return .min }
    return areInstancesDropped ? .max : last + Tolerance.recovery
  }

  /// The worst of its parts, as corrected by the harm.
  private func severity(of incident: Incident) -> Severity {
    if !incident.harm.emptiedServices.isEmpty { return .critical }
    let ofTasks = incident.tasks.filter(\.isCertain).map { $0.severity(among: incident.findings) }
    let ofLags = incident.unresolvedIssues.filter(\.isLag).map(\.severity)
    let all = incident.nodeProblems.map(\.minSeverity) + ofTasks + ofLags
    let worst = all.reduce(incident.findingSeverity, max)
    guard worst == .critical, hasPassedWithoutHarm(incident) else { return worst }
    return .warning
  }

  /// True for a fault of the cluster that is over, and after which Nacos repaired every list in its usual time.
  private func hasPassedWithoutHarm(_ incident: Incident) -> Bool {
    guard incident.kind == .nodeProblem, incident.isOver, showsAllLists,
      incident.nodeProblems.allSatisfy(\.isMeasuredByLists),
      !incident.harmfulFindings.contains(where: { $0.severity == .critical || $0.isOutage })
    else { return false }
    return incident.wrongListings.byInstance.allSatisfy { $0.longestMs <= Tolerance().split }
  }

  /// True if the logs show the lists of several nodes, and of each that wrote any.
  private var showsAllLists: Bool {
    scope.hasSeveralWriters
      && scope.writers.allSatisfy { $0.logs.contains(LogKind.namingServer.name) }
  }

  /// Orders the operations: those that a node missed, those that left a task, then by their worst finding.
  private func mainFirst(operationsOf incident: Incident) -> [Facts.Operation] {
    guard incident.operations.count > 1 else { return incident.operations }
    let open = Set(incident.unresolvedIssues.filter { !$0.isUnnamed }.map(\.operation))
    var severities: [String: Int] = [:]
    incident.findings.borrowed.visit { finding in
      for id in finding.evidence where severities[id] == nil {
        severities[id] = finding.severity.rank
      }
    }
    // Failed calls open the summary, so it should go on with an instance of the same service.
    let called = incident.calledServices
    let rows = incident.wrongListings
    let contradicted = Dictionary(
      grouping: rows.borrowed.indices { $0.isCertain && !$0.operations.isEmpty }
    ) { rows[$0].operations[0] }.mapValues { $0.map { rows[$0] }.longestMs }
    func weight(_ operation: Facts.Operation) -> (Int, Int, Int, Int, Int64, Int) {
      let late = operation.overdue
      let isConfirmed = incident.harm.isEmpty || contradicted[operation.id] != nil
      let certain = isConfirmed ? late.filter(\.isCertain) : []
      let wasCalled = !certain.isEmpty && called.contains(operation.subject.service)
      let isLateOffline = operation.isOverdue && operation.isOffline
      return (
        certain.contains { $0.cause != nil } ? 2 : certain.isEmpty ? 0 : 1,
        open.contains(operation.id) ? 1 : 0, wasCalled ? 1 : 0, isLateOffline ? 1 : 0,
        contradicted[operation.id] ?? late.longestMs,
        operation.evidence.compactMap { severities[$0] }.max() ?? 0
      )
    }
    return incident.operations.sorted(on: weight, by: >)
  }

  private func kind(of incident: Incident) -> Incident.Kind {
    if !incident.nodeProblems.isEmpty { return .nodeProblem }
    if incident.malfunction != nil { return .other }
    if incident.departure != nil { return .hostLeft }
    let faults = incident.findings.borrowed.filter { $0.severity >= .warning && !$0.isEmptyService }
    let hasFailed =
      incident.operations.contains(where: \.isOverdue)
      || incident.unresolvedIssues.contains { $0.operation != nil }
      || faults.contains(where: \.isAboutOperation)
    if hasFailed, !incident.operations.isEmpty { return .operation }
    if !incident.callFindings.isEmpty { return .failedCalls }
    let hasEmptyService =
      incident.unresolvedIssues.contains { $0.kind == .empty }
      || incident.findings.borrowed.contains { $0.isEmptyService }
    if hasEmptyService, faults.isEmpty { return .emptyService }
    guard incident.findings.first?.isLoggedError == true else { return .other }
    return faults.allSatisfy(\.isLoggedError) ? .loggedError : .other
  }

  private func period(of incident: Incident) -> Facts.Interval {
    var period = Facts.Interval(from: incident.start, to: incident.interval.to)
    if !incident.isOver {
      period.to = scope.shutdown ?? scope.span.to ?? period.to
    } else if !incident.nodeProblems.isEmpty {
      let parts = incident.nodeProblems.map(\.interval) + incident.callFindings.map(\.interval)
      period.to = Facts.Interval(around: parts + [incident.harm.interval]).to
    }
    return period
  }

  private func interval(of incident: Incident) -> Facts.Interval {
    var all = incident.nodeProblems.map(\.interval)
    if let departure = incident.departure {
      all += departure.instances.map {
        .init(from: $0.leftAt, to: $0.registeredAgainAt ?? $0.leftAt)
      }
    }
    all += incident.unresolvedIssues.map { .init(at: $0.since) }
    all += incident.operations.borrowed.map { .init(at: $0.began) }
    if !incident.wrongListings.isEmpty { all.append(incident.wrongListings.interval) }
    // A consequence that never heals, such as repeated elections, lasts as long as the logs.
    incident.findings.borrowed.visit { finding in
      let mayHeal = incident.nodeProblems.isEmpty || finding.healed != false
      if finding.severity >= .warning, mayHeal { all.append(finding.interval) }
    }
    if all.isEmpty { all = incident.findings.map(\.interval) }
    var interval = Facts.Interval(around: all)
    if !incident.isOver, incident.kind != .loggedError, let end = scope.shutdown ?? scope.span.to {
      interval.to = end
    }
    return interval
  }
}

extension Facts.NodeProblem {
  /// False if the lists in the logs cannot show its harm, such as that to the configuration or the node's own data.
  fileprivate var isMeasuredByLists: Bool {
    switch kind {
    case .database, .diskFull: false
    default: pod == nil && !isFromAnswers
    }
  }
}

extension Diagnosis {
  /// Completes incidents that a live run has split or joined, because of what it announced earlier.
  package var incidentBuilder: IncidentBuilder { IncidentBuilder(facts, tasks: tasks) }
}
