import Detectors
import Analysis
import Primitives

/// Decides which node problems, findings, operations and unresolved issues of a report belong together.
///
/// This is a union-find structure in which a set has at most one cause: a group of node problems or a host's departure.
/// Two sets that each have one are never joined, so the strongest links are made first.
struct IncidentLinks {
  /// An element of the report by its index; `problems` and `departure` index the arrays of this type.
  enum Member: Hashable {
    case problems(Int)
    case departure(Int)
    case finding(Int)
    case operation(Int)
    case issue(Int)

    var isCause: Bool {
      switch self {
      case .problems, .departure: true
      case .finding, .operation, .issue: false
      }
    }
  }

  let problemGroups: [[Report.NodeProblem]]
  private(set) var departures: [HostDeparture] = []
  let report: Report
  /// Indices of the findings that can be part of an incident, in order of start time.
  let findings: [Int]
  private let consequenceIndices: [String: Int]
  private var parents: [Member: Member] = [:]
  /// The node problems, by the time in which they can have effects.
  private let blockers: IntervalIndex<Blocker>
  private let applications: Set<InputText>

  /// A node problem, and the index of its group in `problemGroups`.
  typealias Blocker = (problem: Report.NodeProblem, blockage: Blockage, group: Int)

  /// The maximum gap between events that count as simultaneous, in ms.
  private static let marginMs = OwnDuration.seconds(10)
  /// The maximum gap between related findings on one instance or service, in ms.
  static let maxGapMs = OwnDuration.minutes(1)

  /// The longest pause within one fault, in ms; what begins later is another.
  static let sameFaultGapMs = OwnDuration.minutes(2)
  /// The number of outages with failed calls from which similar ones are reported as one incident.
  static let manyOutages = 3

  /// Links the report; without `foldsRepeats`, each recurrence of a node problem is a cause of its own.
  init(_ report: Report, foldsRepeats: Bool = true) {
    self.report = report
    consequenceIndices = report.consequenceIndices
    applications = Set(report.applications)
    problemGroups = Self.groups(of: report, foldsRepeats: foldsRepeats)
    let all = problemGroups.enumerated().flatMap { group, problems in
      problems.map { Blocker($0, $0.blockage, group) }
    }
    blockers = IntervalIndex(all) { one in
      one.blockage.window(for: NodeChannel.allCases).map {
        Report.Interval($0.lowerBound, $0.upperBound)
      }
        ?? one.problem.interval
    }
    findings = report.findings.borrowed.indices { $0.severity >= .notice && !$0.isStandingRisk }
      .sorted(on: { report.findings[$0].interval.from ?? 0 }, by: <)
    linkNodeProblems()
    linkOperations()
    linkDepartures()
    linkInstances()
    linkEmptyServices()
    linkFailedCalls(toRecurrences: foldsRepeats)
    linkLostSubscribers()
    linkSymptomsOfNodes()
    linkAftereffects()
    linkConsequences()
    linkSimultaneousFaults()
  }

  /// The sets of related members; an operation that went well and is related to nothing is left out.
  mutating func sets() -> [[Member]] {
    var all = problemGroups.indices.map(Member.problems) + departures.indices.map(Member.departure)
    all += report.unresolvedIssues.indices.map(Member.issue)
    let candidates = Set(findings)
    all += report.findings.indices.filter {
      candidates.contains($0) || parents[.finding($0)] != nil
    }.map(Member.finding)
    var operations = Set(report.operations.borrowed.indices { $0.hasLag })
    for case .operation(let index) in parents.keys { operations.insert(index) }
    all += operations.sorted().map(Member.operation)
    return all.grouped { root($0) }
  }

  // MARK: causes

  /// Groups a rolling restart, a recurring problem, nodes down or misconfigured together, and adjoining problems of one node.
  private static func groups(of report: Report, foldsRepeats: Bool) -> [[Report.NodeProblem]] {
    let hasCalls = report.findings.contains { $0.calls != nil }
    let runs = NodeProblemGroup.of(report.nodeProblems).flatMap {
      $0.isFolded ? [$0.all] : NodeProblemGroup.times($0.all, maxGapMs: sameFaultGapMs)
    }
    let alike = runs.flatMap { run in
      // Failed calls belong to the occurrence that caused them.
      let isSplit =
        hasCalls && !run[0].isRestart && run.count < manyOutages && run[0].nodes == run.last?.nodes
      return foldsRepeats && !isSplit ? [run] : run.map { [$0] }
    }
    var groups: [[Report.NodeProblem]] = []
    for group in NodeProblemGroup.inOrder(alike, by: { $0[0] }) {
      let next = group[0]
      let continues = groups.last?.contains { one in
        if one.kind == next.kind, [.down, .misconfigured].contains(one.kind) {
          return !one.isOver && !next.isOver
            || one.interval.isNear(next.interval.from, within: FindingUnionFind.incidentGapMs)
        }
        // What begins in the middle of a long problem is another fault.
        let start = next.interval.from ?? 0
        let isEarly = start - (one.interval.from ?? start) <= sameFaultGapMs
        let end = one.isOver && one.kind != .logHole ? one.interval.to : nil
        let isAtEnd = end.map { start + marginMs >= $0 } ?? false
        return (isEarly || isAtEnd) && one.nodes.contains(where: next.nodes.contains)
          && one.interval.isNear(start, within: marginMs)
      }
      if continues == true { groups[groups.count - 1] += group } else { groups.append(group) }
    }
    return groups.map { NodeProblemGroup.inOrder($0) { $0 } }
  }

  private mutating func linkNodeProblems() {
    guard !problemGroups.isEmpty else { return }
    var causes: [String?: Member] = [:]
    let byNodes = Dictionary(grouping: findings) { report.findings[$0].nodes.affected }
    for (group, problems) in problemGroups.enumerated() {
      for problem in problems {
        causes[problem.id] = .problems(group)
        let candidates =
          problem.isOver && problem.kind != .heapFull ? [] : byNodes[problem.nodes] ?? []
        let reasons = candidates.filter { index in
          let one = report.findings[index]
          return problem.isExplained(by: one)
            || one.isLoggedError && one.evidence.contains(where: problem.evidence.contains)
        }
        for index in problem.findings.compactMap({ consequenceIndices[$0] }) + reasons {
          join(.finding(index), .problems(group))
        }
      }
    }
    for (index, issue) in report.unresolvedIssues.enumerated() {
      join(.issue(index), causes[issue.cause])
    }
    for index in report.operations.borrowed.indices(where: { $0.hasLag || $0.status ?? 0 >= 500 }) {
      let operation = report.operations[index]
      for lag in operation.effects.compactMap(\.lag) { join(.operation(index), causes[lag.cause]) }
      if operation.status ?? 0 >= 500, let node = operation.requestedAt?.node {
        join(
          .operation(index), problem(of: [node], blocking: [.distro, .raft], at: operation.began))
      }
    }
    for index in findings(where: { $0.calls != nil || $0.matches(.offlineInherited) }) {
      let one = report.findings[index]
      if let calls = one.calls, let node = calls.node, calls.has(.nodeBehind) {
        join(
          .finding(index),
          problem(of: [node], blocking: [.distro, .raft], at: calls.nodesDroppedAt))
      } else if one.matches(.offlineInherited, .reconnect) {
        join(.finding(index), problem(blocking: one.needs, at: one.interval.from))
      }
    }
  }

  /// The node problems that can make something fail at this time that needs one of the channels, the latest first.
  func problems(blocking needs: [NodeChannel], at time: Int64?) -> [Blocker] {
    guard let time else { return [] }
    return blockers.values(at: time, within: 0).filter {
      $0.blockage.explains(needs, at: Instant(time))
    }
  }

  /// The group of the latest such problem of one of the nodes or, with nil, of any node.
  private func problem(of nodes: [InputText]? = nil, blocking needs: [NodeChannel], at time: Int64?)
    -> Member?
  {
    problems(blocking: needs, at: time).first { one in
      nodes?.contains(where: one.problem.nodes.contains) != false
        || one.problem.kind == .majorityLost
    }.map { .problems($0.group) }
  }

  /// Links the latest departure of each host, and earlier ones that left a service empty, to their consequences.
  private mutating func linkDepartures() {
    let all = HostDeparture.all(in: report.timelines).filter {
      problem(blocking: [.clients, .distro], at: $0.at) == nil
    }
    guard !all.isEmpty else { return }
    let latest = Dictionary(all.map { ($0.host, $0.at) }, uniquingKeysWith: max)
    let issues = report.unresolvedIssues
    let issuesByService = Dictionary(grouping: issues.indices) { issues[$0].subject }
    let emptied = Dictionary(grouping: findings { $0.isEmptyService }) {
      report.findings[$0].subject.serviceOnly
    }.mapValues(indexedByStart)
    let byHost = Dictionary(grouping: findings) { report.findings[$0].subject.ip }
    let hostLosses = indexed(findings { $0.isHostLoss })
    for departure in all {
      let moment = Report.Interval(from: departure.at, to: departure.instances.last?.leftAt)
      let services = departure.instances.map(\.subject.serviceOnly).distinct
      let open = services.flatMap { issuesByService[$0] ?? [] }.filter {
        moment.isNear(issues[$0].since, within: Self.marginMs)
      }
      guard !open.isEmpty || latest[departure.host] == departure.at else { continue }
      var candidates = services.flatMap {
        emptied[$0]?.values(at: departure.at, within: HostDeparture.windowMs + Self.marginMs) ?? []
      }
      candidates += byHost[departure.host, default: []].filter {
        services.contains(report.findings[$0].subject.serviceOnly)
      }
      candidates += hostLosses.values(at: departure.at, within: Self.marginMs)
      let related = candidates.filter { index in
        let one = report.findings[index]
        if one.isEmptyService { return moment.isNear(one.interval.from, within: Self.marginMs) }
        let isOfHost =
          one.isHostLoss
          ? one.measured[.count] == Int64(departure.instances.count)
          : one.subject.ip == departure.host && (one.calls != nil || one.matches(.instanceExpired))
        return isOfHost && one.interval.isNear(departure.at, within: Self.marginMs)
      }
      let members = open.map(Member.issue) + related.map(Member.finding)
      // Failed calls alone have a better explanation of their own.
      guard !open.isEmpty || related.contains(where: { report.findings[$0].calls == nil }),
        !members.contains(where: { root($0).isCause })
      else { continue }
      for member in members { join(member, .departure(departures.count)) }
      departures.append(departure)
    }
  }

  // MARK: consequences

  /// Links each operation to its unresolved issues and to the findings on its service that cite it.
  private mutating func linkOperations() {
    let operations = report.operations
    let openIDs = Set(report.unresolvedIssues.compactMap(\.operation))
    let citedIDs = Set(findings.flatMap { report.findings[$0].evidence })
    var byID: [String?: Int] = [:]
    var byEvidence: [String: Int] = [:]
    for index in operations.indices.reversed() {
      if openIDs.contains(operations[index].id) { byID[operations[index].id] = index }
      guard operations[index].kind != .register || operations[index].status ?? 0 >= 400 else {
        continue
      }
      for id in operations[index].evidence where citedIDs.contains(id) { byEvidence[id] = index }
    }
    for index in findings {
      let one = report.findings[index]
      let cited = one.evidence.compactMap { byEvidence[$0] }.filter {
        report.operations[$0].subject.service == one.subject.service
      }
      join(.finding(index), cited.min().map(Member.operation))
    }
    for (index, issue) in report.unresolvedIssues.enumerated() {
      join(.issue(index), byID[issue.operation].map(Member.operation))
    }
  }

  /// Links the findings on one instance that follow each other closely, and its unresolved issue to the last of them.
  private mutating func linkInstances() {
    var latest: [Report.Subject: (member: Member, end: Int64)] = [:]
    // A cut or restart nearby does not explain these.
    let selfExplained = Set(
      findings { $0.hasOwnCause }.map { root(.finding($0)) })
    let isSeparate = Set(findings.filter { selfExplained.contains(root(.finding($0))) })
    for index in findings
    where report.findings[index].subject.ip != nil && !isSeparate.contains(index) {
      let one = report.findings[index]
      let key = one.subject.instanceOnly
      let gap = one.matches(.offlineRecordExpired) ? Tolerance.offlineStateExpiry : Self.maxGapMs
      if let last = latest[key], one.interval.from ?? 0 <= last.end + gap {
        join(.finding(index), last.member)
      }
      latest[key] = (.finding(index), max(one.interval.to ?? 0, latest[key]?.end ?? .min))
    }
    for (index, issue) in report.unresolvedIssues.enumerated()
    where !selfExplained.contains(root(.issue(index))) {
      if let last = latest[issue.subject.instanceOnly], issue.since ?? 0 <= last.end + Self.marginMs
      {
        join(.issue(index), last.member)
      }
    }
  }

  /// Links a service that is still empty to the findings on how its last instance left.
  private mutating func linkEmptyServices() {
    guard !report.unresolvedIssues.isEmpty else { return }
    let byService = Dictionary(grouping: findings) { report.findings[$0].subject.serviceOnly }
    for (index, issue) in report.unresolvedIssues.enumerated() where issue.kind == .empty {
      for other in byService[issue.subject.serviceOnly] ?? [] {
        let one = report.findings[other]
        if one.isStillEmpty || one.interval.isNear(issue.since, within: Self.marginMs) {
          join(.issue(index), .finding(other))
        }
      }
    }
  }

  /// Links failed calls to others of their service, to the service being empty, and to the errors that they come with.
  ///
  /// A service that was empty several times spans other outages, so it is linked only to calls that found no instance,
  /// and only with `toRecurrences`.
  private mutating func linkFailedCalls(toRecurrences: Bool) {
    guard findings.contains(where: { report.findings[$0].calls != nil }) else { return }
    let symptoms = report.disconnectionSymptoms(among: findings.map { report.findings[$0] })
    var byService: [InputText: (member: Member, end: Int64)] = [:]
    let recurrences = Dictionary(
      grouping: findings.filter { toRecurrences && report.findings[$0].wasEmptyAgain }
    ) { report.findings[$0].subject.service }.mapValues(indexed)
    var byConsumer: [InputText: [Int]] = [:]
    var byStart: [Int64: Int] = [:]
    var disconnected: [Int] = []
    for index in findings {
      let one = report.findings[index]
      if let calls = one.calls {
        byConsumer[calls.consumer, default: []].append(index)
        for second in -2...2 as ClosedRange<Int64> { byStart[calls.first / 1_000 + second] = index }
        if calls.has(.consumerDisconnected) { disconnected.append(index) }
        if calls.has(.noInstance) {
          let empty = recurrences[calls.service]?.last(at: calls.first, within: Self.maxGapMs)
          join(.finding(index), empty.map(Member.finding))
        }
      }
      let isEmpty = one.isEmptyService && !one.wasEmptyAgain
      guard let service = isEmpty ? one.subject.service : one.calls?.service else { continue }
      if let last = byService[service], one.interval.from ?? 0 <= last.end + Self.maxGapMs {
        join(.finding(index), last.member)
      }
      let end = max(one.interval.to ?? 0, byService[service]?.end ?? .min)
      byService[service] = (.finding(index), end)
    }
    let callsByConsumer = byConsumer.mapValues(indexed)
    let sinceDisconnected = IntervalIndex(disconnected) {
      Report.Interval(from: report.findings[$0].interval.from, to: nil)
    }
    for index in findings {
      let one = report.findings[index]
      var calls: Int?
      if symptoms.contains(one.id) {
        calls = sinceDisconnected.last(at: one.interval.to, within: 0)
      } else if one.isLoggedError, !one.isOngoing, let name = one.nodes.affected.first {
        // Another consumer's errors count only if they begin with the calls.
        let simultaneous =
          applications.contains(name) ? byStart[(one.interval.from ?? 0) / 1_000] : nil
        let candidates = callsByConsumer[name] ?? simultaneous.map { indexed([$0]) }
        calls = candidates?.last(covering: one.interval, within: Self.marginMs)
      }
      join(.finding(index), calls.map(Member.finding))
    }
  }

  /// Links failed pushes to simultaneous ones, and to what their node and their receiver logged about them.
  private mutating func linkLostSubscribers() {
    let pushes = findings.filter { report.findings[$0].subscriber != nil }
    guard !pushes.isEmpty else { return }
    let all = indexedByStart(pushes)
    let byNodes = Dictionary(grouping: pushes) { report.findings[$0].nodes.affected }
      .mapValues(indexed)
    for index in findings where !root(.finding(index)).isCause {
      let one = report.findings[index]
      guard let start = one.interval.from, !one.isOngoing else { continue }
      var push: Int?
      if one.subscriber != nil {
        push = all.last(at: start, within: Self.marginMs)
      } else if one.lost != nil, one.isAboutNacos {
        // An application whose host is unknown may be any subscriber.
        let host = one.nodes.affected.first.flatMap { report.consumers(named: $0).first?.host }
        push = all.values(at: start, within: Self.marginMs).first {
          host == nil || report.findings[$0].subscriber == host
        }
      } else if one.isLoggedError {
        push = byNodes[one.nodes.affected]?.last(
          covering: one.interval, within: Tolerance.sameMoment)
      }
      join(.finding(index), push.map(Member.finding))
    }
  }

  /// Links simultaneous faults of one node that are too short or too unclear to be a node problem.
  private mutating func linkSymptomsOfNodes() {
    let symptoms = findings {
      $0.severity >= .warning && !$0.isLoggedError && ($0.isReason || $0.mayHaveReason)
    }
    .filter { !root(.finding($0)).isCause }
    var ties = FindingUnionFind(near: Self.marginMs)
    for index in symptoms {
      var one = report.findings[index]
      // A broken link concerns both of its ends, whichever peer the finding has as its subject.
      if one.isReason { one.subject = Report.Subject() }
      // An instance that stays wrong does not explain what begins later.
      if !one.isReason { one.interval.to = min(one.interval.to ?? 0, one.start + Self.maxGapMs) }
      one.nodes.affected += [one.nodes.from, one.nodes.to].compactMap(\.self)
      ties.add(one)
    }
    for (index, first) in zip(symptoms, ties.groups()) {
      join(.finding(index), .finding(symptoms[first]))
    }
    linkErrors(to: symptoms.filter { report.findings[$0].isReason })
  }

  /// Links the errors that begin together with a fault: those of its node, and any that raft caused to a raft fault.
  private mutating func linkErrors(to faults: [Int]) {
    guard !faults.isEmpty else { return }
    let gap = FindingUnionFind.incidentGapMs
    let byNodes = Dictionary(grouping: faults) { report.findings[$0].nodes.affected }
      .mapValues(indexedByStart)
    let outages = indexedByStart(faults.filter { report.findings[$0].isRaftOutage })
    for index in findings {
      let error = report.findings[index]
      if error.matches(.operationFailed), error.severity >= .warning {
        join(.finding(index), outages.last(at: error.start, within: gap).map(Member.finding))
      }
      guard error.disposition?.isTask == true, error.severity < .critical,
        let start = error.interval.from
      else { continue }
      let outage = error.isRaftSymptom ? outages.last(at: start, within: gap) : nil
      let fault = outage ?? byNodes[error.nodes.affected]?.last(at: start, within: gap)
      join(.finding(index), fault.map(Member.finding))
    }
  }

  /// Links faults of a node's links, and its stray errors, to a past problem from which the cluster was still recovering.
  private mutating func linkAftereffects() {
    guard report.nodes.count > 1, !problemGroups.isEmpty else { return }
    let strays = findings { $0.isLoggedError ? $0.isUnsettledError : $0.isReason && !$0.isOngoing }
    for index in strays {
      let one = report.findings[index]
      guard !one.nodes.affected.contains(where: applications.contains) else { continue }
      let nodes = one.nodes.affected + [one.nodes.to].compactMap(\.self)
      // A request that hung during the fault fails minutes later, when TCP gives up.
      let needs = one.needs + (one.needs.contains(.distro) ? [.raft] : [])
      let cause = problems(blocking: needs, at: one.interval.from).first {
        // An error does not say which peer it is about.
        $0.problem.isOver && (one.isLoggedError || $0.problem.nodes.contains(where: nodes.contains))
          && $0.blockage.explains(needs, at: Instant(one.interval.to ?? one.start))
      }
      join(.finding(index), cause.map { .problems($0.group) })
    }
  }

  /// Those of `findings` that satisfy a condition.
  func findings(where isIncluded: (Report.Finding) -> Bool) -> [Int] {
    findings.filter { report.findings.borrowed.withElement(at: $0, isIncluded) }
  }

  // MARK: findings by time

  private func indexed(_ findings: [Int]) -> IntervalIndex<Int> {
    IntervalIndex(findings) { report.findings[$0].interval }
  }

  private func indexedByStart(_ findings: [Int]) -> IntervalIndex<Int> {
    IntervalIndex(findings) { index in
      let start = report.findings[index].interval.from ?? 0
      return Report.Interval(from: start, to: start)
    }
  }

  // MARK: union-find

  mutating func join(_ one: Member, _ other: Member?) {
    guard let other else { return }
    let (first, second) = (root(one), root(other))
    guard !first.isCause || !second.isCause else { return }
    let parent = first.isCause ? first : second
    parents[first] = parent
    parents[second] = parent
  }

  mutating func root(_ member: Member) -> Member {
    var member = member
    while let parent = parents[member], parent != member {
      let next = parents[parent] ?? parent
      parents[member] = next
      member = next
    }
    return member
  }
}

extension Report.Interval {
  /// True if the time lies in the interval or at most `margin` ms outside it.
  fileprivate func isNear(_ time: Int64?, within margin: Int64) -> Bool {
    time.map { $0 + margin >= from ?? .min && $0 - margin <= to ?? .max } ?? false
  }
}
