import Analysis
import Detectors
import Primitives

/// The incidents and standing risks as a report for people has them: recurrences are folded, and the main one is first.
///
/// Every task ends up in exactly one of them. Ordinary operations and notices that need no action are in neither,
/// unless they are related to an incident.
package struct IncidentGrouping {
  package private(set) var incidents: [Incident] = []
  package private(set) var standingRisks = StandingRisks()
  private let builder: IncidentBuilder
  private var scope: Assessment.Scope { builder.assessment.scope }

  /// The number of outages with failed calls from which similar ones are one incident.
  private static let manyOutages = 3
  /// The number of node problems of one kind from which they are one incident, if they are more than three outages.
  private static let manyProblems = 9

  /// One incident for each time that something happened, however minor, in no particular order.
  package static func occurrences(in assessment: Assessment) -> [Incident] {
    IncidentBuilder(assessment, tasks: assessment.tasks).occurrences
  }

  package init(_ assessment: Assessment, tasks: [Assessment.Task]) {
    builder = IncidentBuilder(assessment, tasks: tasks)
    let all = builder.occurrences.filter(isWorthReporting)
    let alike = all.indices.grouped { similarityKey(all[$0]) ?? "\($0)" }
    var assigned: Set<Int> = []
    incidents = alike.flatMap { recurrences(among: $0.map { all[$0] }) }.map { parts in
      var made = builder.merged(parts)
      made.occurrences = parts.count { $0.mainCalls != nil }
      made.tasks = builder.taskIndices(of: made).filter { assigned.insert($0).inserted }
        .map { tasks[$0] }
      return made
    }.sorted(on: rank, by: <)
    for index in incidents.indices { incidents[index].rank = index }
    let caused = assessment.nodeProblems.consequenceIDs.union(
      assessment.wrongListings.compactMap(\.finding))
    standingRisks = StandingRisks(
      tasks: tasks.indices.filter { !assigned.contains($0) }.map { tasks[$0] },
      findings: assessment.findings.borrowed.filter {
        $0.severity >= .warning && $0.isStandingRisk && !caused.contains($0.id)
      }.worstFirst)
  }

  private func isWorthReporting(_ incident: Incident) -> Bool {
    // The operator of a single server already knows about its orderly restarts.
    let hasProblem = incident.nodeProblems.contains {
      scope.writers.count > 1 || $0.kind != .down || !$0.isOver || !$0.advice.isEmpty
    }
    let hasLag = incident.operations.contains { operation in
      operation.effects.compactMap(\.lag).contains {
        !$0.isOver || !scope.knownIDs.contains($0.cause ?? "")
      }
    }
    return hasProblem || hasLag || !incident.wrongListings.isEmpty || incident.departure != nil
      || !incident.tasks.isEmpty
      || incident.findings.borrowed.contains { $0.severity >= .warning || $0.isHostLoss }
  }

  /// Divides similar incidents into those that are reported as one.
  private func recurrences(among alike: [Incident]) -> [[Incident]] {
    let separate = alike.map { [$0] }
    if alike[0].kind == .nodeProblem {
      let count = alike.reduce(0) { $0 + $1.nodeProblems.count }
      if alike.count > Self.manyOutages, count >= Self.manyProblems { return [alike] }
      guard alike[0].mainProblem?.isRestart == true else { return separate }
      return alike.runs(within: NodeProblemFinder.rolloutPauseMs) { $0.interval.from ?? 0 }
    }
    // Failed calls stay with the fault that caused them, unless it keeps recurring.
    if alike.contains(where: { $0.mainCalls != nil }) {
      return alike.count < Self.manyOutages ? separate : [alike]
    }
    // A mistake can be repeated for hours, but a node that falls behind again has another fault.
    return alike[0].isLag ? separate : [alike]
  }

  /// A key shared by incidents in which the same thing happened to other instances or nodes, or at other times.
  private func similarityKey(_ incident: Incident) -> InputText? {
    switch incident.kind {
    case .hostLeft: return nil
    case .nodeProblem:
      guard let main = incident.mainProblem else { return nil }
      let kind = [main.kind?.rawValue, main.cause?.rawValue, main.pod.map { "\($0.cause)" }]
      let key: String = "problem \(kind) \(main.isOver) \(main.isOrderly) \(main.hasLeft)"
      return InputText(key)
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

  /// The sort key: urgent tasks, recent harm to users, other tasks and ongoing faults, recent faults, then the rest.
  private func rank(_ incident: Incident) -> (Int, Int, Int, Int64) {
    let severity = incident.findings.first?.severity ?? .notice
    let hasVictim = !incident.subjects.isEmpty
    let end = incident.interval.to ?? 0
    let isRecent = (scope.span.to ?? end) - end < CivilCalendar.day
    let isFault =
      severity >= .warning || hasVictim || incident.nodeProblems.contains { !$0.isRestart }
    let calls = incident.findings.callCount
    let wasListed = incident.wrongListings.contains(where: \.isCertain)
    let task = builder.taskIndices(of: incident).first
    let isToDo = incident.tasks.contains(where: \.isCertain) && !incident.isOver
    // A limitation of the version lasts for ever, and must not hide every fault.
    if let task, incident.findings.first?.isStandingRisk == true, incident.kind == .other {
      return (2, task, 0, 0)
    }
    if isToDo, incident.kind != .loggedError || severity == .critical {
      return (0, task ?? 0, 0, 0)
    }
    if isRecent, calls > 0 || wasListed { return (1, incident.isOver ? 1 : 0, -calls, -end) }
    if let task {
      if incident.tasks.contains(where: \.isCertain) { return (2, task, 0, 0) }
      if scope.isApplicationHistory || !incident.isOver && severity >= .warning {
        return (3, task, 0, 0)
      }
      if !isFault || !isRecent { return (5, task, 0, 0) }
    }
    let wasNoticed = calls > 0 || incident.operations.contains(where: \.hasLag)
    let isAboutNacos = incident.kind != .loggedError || incident.findings[0].isAboutNacos
    let harm = wasNoticed ? 3 : hasVictim ? 2 : isAboutNacos ? 1 : 0
    return (isFault && isRecent ? 4 : 6, -harm, -severity.rank, -end)
  }
}
