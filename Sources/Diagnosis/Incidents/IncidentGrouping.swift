import Cluster
import Detectors
import Primitives

/// Selects, folds and ranks the incidents and standing risks that a report shows.
///
/// In `fixtures/offline-forgotten-3.1.0`, two unrelated things go wrong:
///
///     node2 06:30:30      "POST /nacos/v3/client/ns/instance?…&ip=10.88.0.2&…" 200   and five more
///     node1 06:31:19      "PUT /v3/console/ns/instance HTTP/1.1" 200
///     node3 06:32:40,803  Remove expired metadata … metadataId='10.77.0.102:8080:DEFAULT' …
///     node3 06:33:17,054  Client change for service … name='orders' …_10.77.0.102_41486
///
/// The six registrations that reached only one node each are one incident, and the offline instance
/// that came back is another. The first is the main one, because it has a certain task and its
/// lists are still wrong, while the second leaves only something to check. Their numbers follow the
/// start times, whatever the rank.
///
/// Every task ends up in exactly one incident or in the standing risks. Ordinary operations and
/// notices that need no action are in neither, unless they are related to an incident.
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
  var numbers: IncidentNumbers { scope.whole?.numbers ?? IncidentNumbers(incidents) }

  init(_ facts: Facts, tasks: [Diagnosis.Task]) {
    builder = IncidentBuilder(facts, tasks: tasks)
    occurrences = builder.occurrences
    var assigned: Set<Int> = []
    incidents = folded(occurrences.filter(isWorthReporting)).map { parts in
      var incident = builder.merged(parts)
      incident.occurrences = parts.count { $0.mainCalls != nil }
      incident.tasks = builder.taskIndices(of: incident).filter { assigned.insert($0).inserted }
        .map { tasks[$0] }
      return incident
    }.sorted(on: rank, by: <)
    // The faults that go on are in the answer about a name only because they may still affect it.
    if facts.askedName != nil { incidents = incidents.prioritizing(\.hasHurtInstances) }
    let byTime = Array(incidents.indices).sorted(
      on: { (incidents[$0].start ?? .max, incidents[$0].memberIDs.first ?? "") }, by: <)
    for (position, index) in byTime.enumerated() {
      incidents[index].rank = index
      incidents[index].number =
        if let given = scope.whole?.numbers { given[incidents[index]] } else { position + 1 }
    }
    let caused = facts.consequenceIDs.union(facts.wrongListings.compactMap(\.finding))
    let risks = facts.findings.borrowed.filter { $0.severity >= .warning && $0.isStandingRisk }
    standingRisks = StandingRisks(
      tasks: tasks.indices.filter { !assigned.contains($0) }.map { tasks[$0] },
      findings: risks.filter { !caused.contains($0.id) }.worstFirst)
  }

  /// Groups the occurrences that are reported as one; what a filter has left of one incident stays together.
  private func folded(_ all: [Incident]) -> [[Incident]] {
    all.grouped { scope.whole?.numbers[$0] }.flatMap { own in
      guard scope.whole?.numbers[own[0]] == nil else { return [own] }
      return own.enumerated().grouped { Similarity($1, index: $0) }
        .flatMap { recurrences(among: $0.map(\.element)) }
    }
  }

  private func isWorthReporting(_ incident: Incident) -> Bool {
    if let whole = scope.whole, whole.numbers[incident] == nil, incident.tasks.isEmpty,
      incident.memberIDs.contains(where: whole.hasJudged)
    {
      return false
    }
    let hasHurt = !incident.wrongListings.isEmpty || incident.departure != nil
    if hasHurt || !incident.tasks.isEmpty { return true }
    if scope.hasSeveralWriters, !incident.nodeProblems.isEmpty { return true }
    // The operator of a single server already knows about its orderly restarts.
    if !incident.nodeProblems.allSatisfy(\.isUneventfulOutage) { return true }
    let late = incident.operations.flatMap(\.deliveries).filter(\.isOverdue)
    guard !late.contains(where: \.isOngoing), late.allSatisfy(scope.hasAcknowledged) else {
      return true
    }
    return incident.findings.borrowed.contains { $0.severity >= .warning || $0.isHostLoss }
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

  /// The classes of incidents, the worst first.
  private enum Urgency: Comparable {
    case ranAtUntil, hurtsNow, faultNow, hasHurt, task, thingToCheck, recentFault, oldThingToCheck,
      other
  }

  private func urgency(of incident: Incident) -> Urgency {
    if let until = scope.until, incident.severity >= .warning, incident.wasRunning(at: until) {
      return .ranAtUntil
    }
    let hasTask = incident.hasCertainTask
    if hasTask, incident.hurtsNow { return .hurtsNow }
    if hasTask, incident.isActiveFault { return .faultNow }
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
        urgency, -incident.activity, -incident.findings.callCount, -incident.emptiedCount,
        -incident.harm.weightMs, urgency == .hasHurt ? -end : task
      )
    case .task, .thingToCheck, .oldThingToCheck: return (urgency, 0, 0, 0, 0, task)
    case .recentFault, .other:
      return (urgency, -incident.reach, -incident.findingSeverity.rank, 0, 0, -end)
    }
  }
}

/// A key shared by incidents in which the same thing happened to other instances or nodes, or at other times.
private enum Similarity: Hashable {
  case unique(index: Int)
  case problem(
    NodeProblem.Kind?, NodeCause?, PodOutage.Cause?, isOver: Bool, isOrderly: Bool, hasLeft: Bool)
  case failedCalls(kind: String?, service: InputText?)
  case emptyService(UnresolvedIssue.Reason?)
  case lag(nodes: [InputText])
  case finding(kind: String)
  case issue(UnresolvedIssue.Reason)

  init(_ incident: Incident, index: Int) {
    self = .unique(index: index)
    let reason = incident.unresolvedIssues.first?.reason
    switch incident.kind {
    case .hostLeft: break
    case .nodeProblem:
      guard let main = incident.mainProblem else { break }
      self = .problem(
        main.kind, main.cause, main.pod?.cause, isOver: main.isOver, isOrderly: main.isOrderly,
        hasLeft: main.hasLeft)
    case .failedCalls:
      let main = incident.mainFinding
      self = .failedCalls(kind: main?.kind, service: main?.calls?.service)
    case .emptyService: self = .emptyService(reason)
    case .operation, .loggedError, .other:
      if let operation = incident.operations.first, operation.isOverdue {
        self = .lag(nodes: operation.deliveries.filter(\.isOverdue).map(\.node))
      } else if let main = incident.mainFinding {
        self = .finding(kind: main.kind)
      } else if let reason {
        self = .issue(reason)
      }
    }
  }
}

extension Incident {
  /// False for orderly restarts and remarks that concern no instance.
  fileprivate var isFault: Bool {
    findingSeverity >= .warning || !subjects.isEmpty || !nodeProblems.allSatisfy(\.isRestart)
  }

  fileprivate var hasHurtInstances: Bool { !harm.isEmpty || drops.count > 0 || mainCalls != nil }

  fileprivate var isActiveFault: Bool {
    guard !isOver else { return false }
    return switch kind {
    case .loggedError: findingSeverity == .critical
    // A limitation of the version lasts for ever, and counts only by its harm.
    case .other: findings.first?.isStandingRisk != true
    default: true
    }
  }

  /// How much it still hurts, from not at all to harm that keeps growing.
  fileprivate var activity: Int {
    if isMalfunctioning { return 2 }
    return hurtsNow ? 1 : 0
  }

  /// How close it came to the lists, from an error outside Nacos to a change that a node missed.
  fileprivate var reach: Int {
    if operations.contains(where: \.isOverdue) { return 3 }
    if !subjects.isEmpty { return 2 }
    return kind != .loggedError || findings[0].isAboutNacos ? 1 : 0
  }
}
