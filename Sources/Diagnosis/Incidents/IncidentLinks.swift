import Cluster
import Detectors
import Events
import Primitives

/// Decides which node problems, findings, operations and unresolved issues belong together.
///
/// Trouble at the same time is one incident, unless two independent causes are shown or the subjects have nothing to do
/// with each other. This is a union-find structure in which a set has at most one cause, so the strongest links come first.
struct IncidentLinks {
  /// An element of the facts by its index; `problems` and `departure` index the arrays of this type.
  enum Member: IntegerKey {
    case problems(Int)
    case departure(Int)
    case finding(Int)
    case operation(Int)
    case issue(Int)
    case listing(Int)

    var bits: UInt64 {
      switch self {
      case .problems(let index): UInt64(index) << 3
      case .departure(let index): UInt64(index) << 3 | 1
      case .finding(let index): UInt64(index) << 3 | 2
      case .operation(let index): UInt64(index) << 3 | 3
      case .issue(let index): UInt64(index) << 3 | 4
      case .listing(let index): UInt64(index) << 3 | 5
      }
    }

    var isCause: Bool {
      switch self {
      case .problems, .departure: true
      case .finding, .operation, .issue, .listing: false
      }
    }
  }

  let problemGroups: [[Facts.NodeProblem]]
  private(set) var departures: [HostDeparture] = []
  private let facts: Facts
  /// In order of start time.
  private let troubles: [Trouble]
  /// The indices of the findings among the troubles.
  private let troubleFindings: [Int]
  private var parents: [Member: Member] = [:]
  /// The kind of mistake that explains a set without any fault of the cluster, by its root.
  private var ownCauses: [Member: String] = [:]
  private var causesByID: [String?: Member] = [:]
  /// The node problems, by the time in which they can have effects.
  private let blockers: IntervalIndex<Blocker>

  private typealias Blocker = (problem: Facts.NodeProblem, blockage: Blockage, group: Int)

  init(_ facts: Facts) {
    self.facts = facts
    let scope = facts.scope
    problemGroups = scope.causeGroups(of: facts.nodeProblems)
    let all = problemGroups.enumerated().flatMap { group, problems in
      problems.map { Blocker($0, $0.blockage, group) }
    }
    blockers = IntervalIndex(all) { blocker in
      guard let window = blocker.blockage.window(for: NodeChannel.allCases) else {
        return blocker.problem.interval
      }
      return Facts.Interval(window.lowerBound, window.upperBound)
    }
    troubles = Trouble.all(in: facts, scope: scope)
    troubleFindings = troubles.compactMap(\.findingIndex)
    for blocker in all { causesByID[blocker.problem.id] = .problems(blocker.group) }
    for trouble in troubles { ownCauses[trouble.member] = trouble.ownCause }
    linkConsequences()
    linkReferences()
    linkWrongListings()
    linkSleeps()
    linkDepartures()
    link(troubles, by: \.subjects)
    linkToNodeProblems()
    linkToMalfunctions()
    link(troubles.borrowed.filter { !root($0.member).isCause }, by: \.circumstances)
  }

  /// The sets of related members; an operation that went well and is related to nothing is left out.
  mutating func sets() -> [[Member]] {
    var all = problemGroups.indices.map(Member.problems) + departures.indices.map(Member.departure)
    var findings: Set<Int> = []
    var operations: Set<Int> = []
    for member in troubles.lazy.filter(\.standsAlone).map(\.member) + Array(parents.keys) {
      if case .finding(let index) = member { findings.insert(index) }
      if case .operation(let index) = member { operations.insert(index) }
    }
    all += facts.unresolvedIssues.indices.map(Member.issue)
    all += findings.sorted().map(Member.finding) + operations.sorted().map(Member.operation)
    all += facts.wrongListings.indices.map(Member.listing)
    return all.grouped { root($0) }
  }

  // MARK: what the analysis has shown

  /// Links each node problem to the findings that it caused, and to those that explain it.
  private mutating func linkConsequences() {
    guard !problemGroups.isEmpty else { return }
    let findings = facts.findings
    let indices = facts.consequenceIndices
    let byNodes = Dictionary(grouping: troubleFindings) { findings[$0].nodes.affected }
    for (group, problems) in problemGroups.enumerated() {
      for problem in problems {
        var related = problem.findings.compactMap { indices[$0] }
        if !problem.isOver, let onSameNodes = byNodes[problem.nodes] {
          related += onSameNodes.filter { problem.isExplained(by: findings[$0]) }
        }
        for index in related { join(.finding(index), .problems(group), isShown: true) }
      }
    }
  }

  /// Links what names its node problem or its operation, or cites a line of an operation.
  private mutating func linkReferences() {
    let findings = facts.findings
    let operations = facts.operations
    let openIDs = Set(facts.unresolvedIssues.compactMap(\.operation))
    let citedIDs = Set(troubleFindings.flatMap { findings[$0].evidence })
    var byID: [String?: Member] = [:]
    var byEvidence: [String: Int] = [:]
    for index in operations.indices.reversed() {
      if openIDs.contains(operations[index].id) { byID[operations[index].id] = .operation(index) }
      if operations[index].kind == .register, !operations[index].isRejected { continue }
      for id in operations[index].evidence where citedIDs.contains(id) { byEvidence[id] = index }
    }
    for case .operation(let index) in troubles.map(\.member) {
      for delivery in operations[index].deliveries where delivery.isOverdue {
        join(.operation(index), causesByID[delivery.cause], isShown: true)
      }
    }
    for (index, issue) in facts.unresolvedIssues.enumerated() {
      join(.issue(index), causesByID[issue.cause], isShown: true)
      join(.issue(index), byID[issue.operation], isShown: true)
    }
    for index in troubleFindings {
      let cited = findings[index].evidence.compactMap { byEvidence[$0] }.filter {
        operations[$0].subject.service == findings[index].subject.service
      }
      join(.finding(index), cited.min().map(Member.operation), isShown: true)
    }
  }

  /// Links each wrong listing to its finding, its node problem and its requests.
  private mutating func linkWrongListings() {
    let rows = facts.wrongListings
    guard !rows.isEmpty else { return }
    var members: [String?: Member] = [:]
    for index in troubleFindings { members[facts.findings[index].id] = .finding(index) }
    members.merge(causesByID) { _, cause in cause }
    let asked = Set(rows.borrowed.map { $0.operations }.joined())
    for index in facts.operations.borrowed.indices(where: { asked.contains($0.id) }) {
      members[facts.operations[index].id] = .operation(index)
    }
    let issues = Dictionary(firstOf: zip(facts.unresolvedIssues.map(\.subject.instanceOnly), 0...))
    for index in rows.indices {
      for id in [rows[index].cause, rows[index].finding] + rows[index].operations {
        join(.listing(index), members[id], isShown: true)
      }
      if !rows[index].isOver, let issue = issues[rows[index].subject.instanceOnly] {
        join(.listing(index), .issue(issue), isShown: true)
      }
    }
  }

  /// Links the instances that were missing after a node woke to the finding about its sleep.
  private mutating func linkSleeps() {
    for index in troubleFindings where facts.findings[index].matches(.instanceExpired, .slept) {
      let waking = facts.findings[index].interval
      let missing = facts.wrongListings.borrowed.indices { row in
        row.kind == .missing && waking.isNear(row.from, within: Tolerance.oneExpiry)
      }
      for row in missing { join(.listing(row), .finding(index), isShown: true) }
    }
  }

  /// Makes the latest departure of each host, and earlier ones that left a service empty, the cause of what followed.
  private mutating func linkDepartures() {
    let all = HostDeparture.all(in: facts.timelines).filter { departure in
      !blockers.values(at: departure.at)
        .contains { $0.blockage.explains([.clients, .distro], at: Instant(departure.at)) }
    }
    for (departure, members) in HostDeparture.consequences(of: all, in: facts)
    where !members.contains(where: { root($0).isCause }) {
      for member in members { join(member, .departure(departures.count), isShown: true) }
      departures.append(departure)
    }
  }

  // MARK: what happened at the same time

  private mutating func link(_ troubles: [Trouble], by relations: (Trouble) -> [Trouble.Relation]) {
    for (member, other) in troubles.coincidences(by: relations) { join(member, other) }
  }

  private mutating func linkToNodeProblems() {
    guard !problemGroups.isEmpty else { return }
    for trouble in troubles where !trouble.needs.isEmpty && !root(trouble.member).isCause {
      if let blocker = blocker(of: trouble) { join(trouble.member, .problems(blocker.group)) }
    }
  }

  /// The latest node problem that blocks what the trouble needs, or else one that lasts when it begins.
  private func blocker(of trouble: Trouble) -> Blocker? {
    let start = Instant(trouble.start)
    let near = blockers.values(at: trouble.start)
      .filter { !$0.problem.isMinor && !$0.blockage.isLongUnderWay(at: start) }
      .filter { !(trouble.isSevere && $0.problem.isRestartOfSingleServer) }
    func explains(_ blocker: Blocker, _ needs: [NodeChannel]) -> Bool {
      // What goes on after the recovery has a cause of its own.
      [trouble.start, trouble.lastLine ?? trouble.start]
        .allSatisfy { blocker.blockage.explains(needs, at: Instant($0)) }
    }
    if let blocker = near.first(where: { explains($0, trouble.needs) }) { return blocker }
    guard trouble.isSevere else { return nil }
    return near.first { explains($0, NodeChannel.immediate) && !$0.blockage.isFading(at: start) }
  }

  /// Links what went wrong while changes did not work in the whole cluster.
  private mutating func linkToMalfunctions() {
    for index in facts.findings.borrowed.indices(where: { $0.breaksChanges }) {
      let period = facts.findings[index].interval
      for trouble in troubles
      where trouble.isSevere && period.isNear(trouble.start, within: Tolerance.recovery) {
        join(trouble.member, .finding(index))
      }
    }
  }

  // MARK: union-find

  /// Joins two sets unless each has a cause; if the link `isShown`, a mistake does not count as one.
  private mutating func join(_ member: Member, _ other: Member?, isShown: Bool = false) {
    guard let other else { return }
    var parent = root(other)
    var child = root(member)
    if child.isCause { swap(&parent, &child) }
    guard !child.isCause else { return }
    if let mistake = ownCauses[child] {
      let hasOtherCause = parent.isCause || ownCauses[parent] ?? mistake != mistake
      if hasOtherCause, !isShown { return }
      if !parent.isCause { ownCauses[parent] = mistake }
    }
    parents[child] = parent
    parents[parent] = parent
  }

  private mutating func root(_ member: Member) -> Member {
    var member = member
    while let parent = parents[member], parent != member, let grandparent = parents[parent] {
      parents[member] = grandparent
      member = grandparent
    }
    return member
  }
}
