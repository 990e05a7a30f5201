import Analysis
import Detectors
import Primitives

/// The incidents and standing risks as a report for people has them: recurrences are folded, and the main one is first.
///
/// Every task ends up in exactly one of them. Ordinary operations and notices that need no action are in neither,
/// unless they are related to an incident.
struct IncidentGrouping {
  private(set) var incidents: [Incident] = []
  private(set) var standingRisks = StandingRisks()
  private let builder: IncidentBuilder
  private var scope: Facts.Scope { builder.scope }

  /// The number of outages with failed calls from which similar ones are one incident.
  private static let manyOutages = 3
  /// The number of node problems of one kind from which they are one incident, if they are more than three outages.
  private static let manyProblems = 9

  /// One incident for each time that something happened, however minor, in no particular order.
  let occurrences: [Incident]
  var numbers: IncidentNumbers { scope.incidentNumbers ?? IncidentNumbers(incidents) }

  init(_ facts: Facts, tasks: [Diagnosis.Task]) {
    builder = IncidentBuilder(facts, tasks: tasks)
    occurrences = builder.occurrences
    var assigned: Set<Int> = []
    incidents = folded(occurrences.filter(isWorthReporting)).map { parts in
      var made = builder.merged(parts)
      made.occurrences = parts.count { $0.mainCalls != nil }
      made.tasks = builder.taskIndices(of: made).filter { assigned.insert($0).inserted }
        .map { tasks[$0] }
      return made
    }.sorted(on: rank, by: <)
    let byTime = Array(incidents.indices).sorted(
      on: { (incidents[$0].start ?? .max, incidents[$0].memberIDs.first ?? "") }, by: <)
    for (position, index) in byTime.enumerated() {
      let number =
        if let given = scope.incidentNumbers { given[incidents[index]] } else {
          position + 1 as Int?
        }
      (incidents[index].rank, incidents[index].number) = (index, number)
    }
    let caused = facts.nodeProblems.consequenceIDs.union(
      facts.wrongListings.compactMap(\.finding))
    standingRisks = StandingRisks(
      tasks: tasks.indices.filter { !assigned.contains($0) }.map { tasks[$0] },
      findings: facts.findings.borrowed.filter {
        $0.severity >= .warning && $0.isStandingRisk && !caused.contains($0.id)
      }.worstFirst)
  }

  /// Groups the occurrences that are reported as one; what a filter has left of one incident stays together.
  private func folded(_ all: [Incident]) -> [[Incident]] {
    all.grouped { scope.incidentNumbers?[$0] }.flatMap { own in
      guard scope.incidentNumbers?[own[0]] == nil else { return [own] }
      return own.indices.grouped { similarityKey(own[$0]) ?? "\($0)" }.flatMap {
        recurrences(among: $0.map { own[$0] })
      }
    }
  }

  private func isWorthReporting(_ incident: Incident) -> Bool {
    // The operator of a single server already knows about its orderly restarts.
    let hasProblem = incident.nodeProblems.contains {
      scope.writers.count > 1 || !$0.isUneventfulOutage
    }
    let hasLag = incident.operations.contains { operation in
      operation.effects.compactMap(\.lag).contains {
        !$0.isOver || !scope.knownIDs.contains($0.cause ?? "")
      }
    }
    let hasHurt = !incident.wrongListings.isEmpty || incident.departure != nil
    return hasProblem || hasLag || hasHurt || !incident.tasks.isEmpty
      || incident.findings.borrowed.contains { $0.severity >= .warning || $0.isHostLoss }
  }

  /// Divides similar incidents into those that are reported as one.
  private func recurrences(among alike: [Incident]) -> [[Incident]] {
    let separate = alike.map { [$0] }
    if alike[0].kind == .nodeProblem {
      let count = alike.reduce(0) { $0 + $1.nodeProblems.count }
      if alike.count > Self.manyOutages, count >= Self.manyProblems { return [alike] }
      guard alike[0].mainProblem?.isRestart == true else { return separate }
      return alike.runs(within: NodeProblemFinder.rolloutPauseMs) { $0.interval.start }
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
      let main = incident.mainFinding
      return "calls \(main?.kind ?? "") \(main?.calls?.service ?? "")"
    case .emptyService: return "empty \(incident.unresolvedIssues.first?.reason.rawValue ?? "")"
    case .operation, .loggedError, .other:
      let lagging = incident.operations.first?.effects.filter { $0.lag != nil }.map(\.node) ?? []
      guard lagging.isEmpty else { return "lag \(lagging.joined(separator: " "))" }
      let kind = incident.mainFinding?.kind ?? incident.unresolvedIssues.first?.reason.rawValue
      return kind.map { InputText($0) }
    }
  }

  /// The classes of incidents, the worst first.
  private enum Urgency: Comparable {
    case hurtsNow, faultNow, ranAtUntil, hasHurt, task, thingToCheck, recentFault, oldThingToCheck,
      other
  }

  private func urgency(of incident: Incident) -> Urgency {
    let hasTask = incident.hasCertainTask
    if hasTask, incident.hurtsNow { return .hurtsNow }
    if hasTask, incident.isActiveFault { return .faultNow }
    if let until = scope.until, incident.severity >= .warning, incident.wasRunning(at: until) {
      return .ranAtUntil
    }
    if incident.findings.callCount > 0 || !incident.harm.isEmpty { return .hasHurt }
    let isRecent = scope.span.to.map { $0 - incident.interval.end < CivilCalendar.day } ?? true
    if isRecent, incident.emptiedCount > 0 { return .hasHurt }
    if hasTask { return .task }
    let hasCheck = !builder.taskIndices(of: incident).isEmpty
    let isOpenFault = !incident.isOver && incident.findingSeverity >= .warning
    if hasCheck, scope.isApplicationHistory || isOpenFault { return .thingToCheck }
    if isRecent, incident.isFault { return .recentFault }
    return hasCheck ? .oldThingToCheck : .other
  }

  /// The sort key: the class, and within it failed calls, emptied services, and wrong listings by number and length.
  private func rank(_ incident: Incident) -> (Urgency, Int, Int, Int, Int64, Int64) {
    let urgency = urgency(of: incident)
    let end = incident.interval.end
    let task = Int64(builder.taskIndices(of: incident).first ?? 0)
    switch urgency {
    case .hurtsNow, .faultNow, .ranAtUntil, .hasHurt:
      return (
        urgency, incident.isMalfunctioning ? 0 : incident.hurtsNow ? 1 : 2,
        -incident.findings.callCount, -incident.emptiedCount, -incident.harm.weightMs,
        urgency == .hasHurt ? -end : task
      )
    case .task, .thingToCheck, .oldThingToCheck: return (urgency, 0, 0, 0, 0, task)
    case .recentFault, .other:
      return (urgency, -incident.reach, -incident.findingSeverity.rank, 0, 0, -end)
    }
  }
}

extension Incident {
  /// False for orderly restarts and remarks that concern no instance.
  fileprivate var isFault: Bool {
    findingSeverity >= .warning || !subjects.isEmpty || !nodeProblems.allSatisfy(\.isRestart)
  }

  fileprivate var isActiveFault: Bool {
    guard !isOver else { return false }
    return switch kind {
    case .loggedError: findingSeverity == .critical
    // A limitation of the version lasts for ever, and counts only by its harm.
    case .other: findings.first?.isStandingRisk != true
    default: true
    }
  }

  /// How close it came to the lists, from an error outside Nacos to a change that a node missed.
  fileprivate var reach: Int {
    if operations.contains(where: \.hasLag) { return 3 }
    if !subjects.isEmpty { return 2 }
    return kind != .loggedError || findings[0].isAboutNacos ? 1 : 0
  }
}
