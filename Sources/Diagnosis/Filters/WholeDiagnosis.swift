import Primitives

/// The incidents and tasks of the unfiltered diagnosis, from which a filter selects.
struct WholeDiagnosis: Sendable {
  let numbers: IncidentNumbers
  /// False if acknowledged problems were removed, whose consequences are then tasks and incidents of their own.
  var hasAllCauses = true
  private let taskIDs: Set<String>
  /// The index of the occurrence that each node problem, finding, issue and operation belongs to.
  private let occurrences: [String: Int]
  /// The hosts that left, by the index of their occurrence.
  let departures: [Int: HostDeparture]
  /// The ids of all its node problems, findings and issues; the members' answers can add others later.
  private let judgedIDs: Set<String>
  private let plan: Plan

  init(_ diagnosis: Diagnosis) {
    numbers = diagnosis.numbers
    plan = diagnosis.plan
    taskIDs = Set(diagnosis.tasks.map(\.id))
    let all = diagnosis.occurrences.enumerated()
    occurrences = Dictionary(
      firstOf: all.flatMap { index, incident in incident.memberIDs.map { ($0, index) } })
    departures = Dictionary(
      firstOf: all.compactMap { index, incident in incident.departure.map { (index, $0) } })
    judgedIDs = Set(diagnosis.facts.troubleIDs)
  }

  func occurrence(of id: String?) -> Int? { id.flatMap { occurrences[$0] } }

  func hasJudged(_ id: String) -> Bool { judgedIDs.contains(id) }

  /// Nil if the members' answers have added a problem that the plan does not know.
  func plan(for facts: Facts) -> Plan? {
    facts.nodeProblems.allSatisfy { $0.isOver || hasJudged($0.id) } ? plan : nil
  }

  func includes(_ task: Diagnosis.Task) -> Bool {
    !hasAllCauses || taskIDs.contains(task.id) || !hasJudged(task.id)
  }
}

extension Facts {
  /// The ids of the node problems, findings and issues.
  var troubleIDs: [String] {
    nodeProblems.map(\.id) + findings.borrowed.map { $0.id } + unresolvedIssues.map(\.id)
  }

  /// Makes these facts a selection from `diagnosis`, and counts the tasks that they lack.
  package mutating func relate(to diagnosis: Diagnosis) {
    whole = diagnosis.whole
    let shown = Set(TaskList(self).tasks.map(\.id))
    let hidden = diagnosis.withoutKnown.tasks.filter { !shown.contains($0.id) }
    // Node problems share a group, but each is a task of its own.
    hiddenTaskCount += hidden.grouped(by: \.group).reduce(0) { count, alike in
      count + (alike[0].group == .nodeProblem ? alike.count : 1)
    }
  }
}

extension Diagnosis {
  /// The decisions before the first filter.
  var whole: WholeDiagnosis { facts.whole ?? WholeDiagnosis(self) }
}

extension WholeDiagnosis {
  /// Returns the part of each occurrence that passes the filter; `linked` groups the facts that were added later.
  func parts(in facts: Facts, linked: () -> [Incident]) -> [Incident] {
    guard hasAllCauses else { return linked() }
    var places: [String: Int] = [:]
    if !facts.troubleIDs.allSatisfy(hasJudged) {
      for (index, incident) in linked().enumerated() {
        let ids = incident.memberIDs
        let place = ids.lazy.compactMap(occurrence).first ?? -1 - index
        for id in ids where !hasJudged(id) { places[id] = place }
      }
    }
    var parts: [Int: Incident] = [:]
    func add(to ids: [String?], _ append: (inout Incident) -> Void) {
      let found = ids.lazy.compactMap { id in self.occurrence(of: id) ?? id.flatMap { places[$0] } }
      guard let place = found.first else { return }
      append(&parts[place, default: Incident(kind: .other)])
    }
    for problem in facts.nodeProblems { add(to: [problem.id]) { $0.nodeProblems.append(problem) } }
    for issue in facts.unresolvedIssues {
      add(to: [issue.id]) { $0.unresolvedIssues.append(issue) }
    }
    for finding in facts.findings { add(to: [finding.id]) { $0.findings.append(finding) } }
    facts.operations.borrowed.visit { operation in
      add(to: [operation.id]) { $0.operations.append(operation) }
    }
    for row in facts.wrongListings {
      add(to: [row.cause, row.finding] + row.operations) { $0.wrongListings.append(row) }
    }
    return parts.sorted { $0.key < $1.key }.map { place, part in
      var part = part
      if !part.findings.isEmpty { part.departure = departures[place] }
      return part
    }
  }
}
