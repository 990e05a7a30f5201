import Cluster
import Detectors
import Events
package import Primitives

/// Remembers the serious tasks of a live run, so that one does not seem done because its lines are no longer read.
///
/// A task that leaves the report has ended if the logs still have all that they had. Otherwise it is unknown, until
/// later lines show its end.
package struct OpenTasks {
  /// The kind of evidence that ends a task.
  ///
  /// The raw values are stored in the state file.
  package enum Ending: UInt8 {
    /// The nodes no longer list the instance.
    case unlisted
    /// The nodes list the instance, or some instance of the service.
    case listed
    /// The logs go on without a fault that was logged again and again.
    case quiet
    /// The nodes have started again.
    case restart
  }

  package struct Task: Equatable {
    /// The id of a rule, or the kind of a node problem or unresolved issue.
    package var rule: String
    package var variant: String
    package var subject: Facts.Subject
    package var nodes: [InputText]
    package var ending: Ending
    /// From its start to the end of the last report that had it.
    package var period: Facts.Interval
    /// The ids under which it was announced: its own, and those of the findings that go on with it.
    package var ids: [String]
    /// True if lines of its period have been deleted or skipped since.
    package var lacksLines = false

    package init(
      rule: String, variant: String, subject: Facts.Subject, nodes: [InputText], ending: Ending,
      period: Facts.Interval, ids: [String]
    ) {
      (self.rule, self.variant, self.subject, self.nodes) = (rule, variant, subject, nodes)
      (self.ending, self.period, self.ids) = (ending, period, ids)
    }
  }

  /// The tasks of the last report, and the earlier ones that are not known to have ended.
  package private(set) var tasks: [Task]
  /// Those that the last report could not show.
  package private(set) var unknown: [Task] = []
  /// Whether a task was added or removed since the caller last reset this flag.
  package var isChanged = false

  /// How long before a task's start its cause can be, and how far times can shift between two analyses, in ms.
  fileprivate static let marginMs = OwnDuration.minutes(1)

  package init(_ tasks: [Task] = []) { self.tasks = tasks }

  /// The ids of the findings that must be neither healed nor taken back.
  package var unknownIDs: Set<String> { Set(unknown.flatMap(\.ids)) }

  /// Compares the tasks with those of a report.
  /// - Parameters:
  ///   - diagnosis: the latest one, without known issues.
  ///   - lost: the periods that some log had at the last call, and no longer has.
  ///   - mayEnd: false while lines are still to come, so that no task is dropped.
  ///   - states: returns the present state of all instances; called at most once.
  package mutating func update(
    _ diagnosis: Diagnosis, lost: [Facts.Interval], mayEnd: Bool, states: () -> ClusterStatus?
  ) {
    let facts = diagnosis.facts
    let present = Self.tasks(of: diagnosis)
    let bySubject = Dictionary(grouping: present, by: \.task.subject.serviceOnly)
    var (kept, rows) = ([Task](), [ClusterStatus.Row]?.none)
    func instances() -> [ClusterStatus.Row] {
      rows = rows ?? states()?.instances ?? []
      return rows ?? []
    }
    var keptIDs: [String: [String]] = [:]
    unknown = []
    for var task in tasks {
      let alike = bySubject[task.subject.serviceOnly] ?? []
      if let next = alike.first(where: { $0.task.continues(task) })?.task {
        // Lines that are read from a later time give the same task other ids.
        keptIDs[next.ids[0], default: []] += task.ids
        continue
      }
      task.lacksLines = task.lacksLines || lost.contains(where: task.isAffected)
      let isUnknown = task.isOutOfSight(in: facts) && !task.hasEnded(in: facts, instances)
      if isUnknown { unknown.append(task) }
      if isUnknown || !mayEnd { kept.append(task) }
    }
    for case (var task, let isSerious) in present where isSerious || keptIDs[task.ids[0]] != nil {
      task.ids = Array((task.ids + keptIDs[task.ids[0], default: []]).distinct.prefix(Self.maxIDs))
      kept.append(task)
    }
    if Set(kept.map(\.ids[0])) != Set(tasks.map(\.ids[0])) { isChanged = true }
    tasks = kept
  }

  private static let maxIDs = 16

  /// A notice wakes nobody, and a service that was emptied on purpose would stay unknown for ever.
  private static func tasks(of diagnosis: Diagnosis) -> [(task: Task, isSerious: Bool)] {
    guard !diagnosis.tasks.isEmpty else { return [] }
    let facts = diagnosis.facts
    let ongoing = Dictionary(
      grouping: facts.findings.borrowed.filter { $0.healed != true && $0.subject.isNamed },
      by: \.subject.instanceOnly)
    let missing = Set(
      facts.wrongListings.borrowed.filter { !$0.isOver && $0.kind == .missing }
        .map(\.subject.instanceOnly))
    return diagnosis.tasks.map { task in
      var finding = task.asFinding(among: facts.findings)
      let subject = finding.subject.instanceOnly
      var ending = finding.interval.durationMs >= Tolerance.elections ? Ending.quiet : .restart
      switch task.source {
      case .open(let issue):
        finding = issue.asMember
        if issue.kind == .empty {
          ending = .listed
        } else if subject.ip != nil {
          ending = .unlisted
        }
      case .nodeProblem: ending = .quiet
      case .finding where finding.isAboutCalls: ending = .quiet
      case .finding:
        if finding.isAboutInstance, subject.ip != nil {
          ending = missing.contains(subject) ? .listed : .unlisted
        }
      }
      let made = Task(
        rule: finding.rule, variant: finding.variant, subject: subject,
        nodes: finding.nodes.affected, ending: ending,
        period: Facts.Interval(from: finding.interval.from, to: facts.span.to),
        ids: [finding.id] + (ongoing[subject] ?? []).map(\.id))
      return (made, task.isCertain || finding.severity >= .warning)
    }
  }
}

extension OpenTasks.Task {
  private var seenAt: Int64 { period.end }

  /// Whether this task of a report is the same as an earlier one, perhaps with another cause.
  fileprivate func continues(_ earlier: Self) -> Bool {
    if ids[0] == earlier.ids[0] { return true }
    if subject.isNamed { return subject.isSame(as: earlier.subject) && ending == earlier.ending }
    let sharesNode = nodes == earlier.nodes || nodes.contains(where: earlier.nodes.contains)
    return !earlier.subject.isNamed && sharesNode
      && (rule, variant) == (earlier.rule, earlier.variant)
  }

  fileprivate func isAffected(byLossOf lost: Facts.Interval) -> Bool {
    lost.overlaps(Facts.Interval(from: period.from.map { $0 - OpenTasks.marginMs }, to: period.to))
  }

  /// Whether the report could lack the task although it is still open.
  fileprivate func isOutOfSight(in facts: Facts) -> Bool {
    if lacksLines || facts.askedSpan.begins(after: period.lowerBound) { return true }
    // A gap ends what was known about an instance.
    return subject.ip != nil
      && facts.gaps.contains { gap in
        gap.period.from != nil && !gap.period.ends(before: seenAt)
          && gap.nodes.contains(where: nodes.contains)
      }
  }

  /// Whether lines that are newer than the last report with the task show its end.
  fileprivate func hasEnded(in facts: Facts, _ instances: () -> [ClusterStatus.Row]) -> Bool {
    guard facts.span.end > seenAt || facts.registry != nil else { return false }
    if isReportedAsOver(in: facts) { return true }
    switch ending {
    case .unlisted, .listed: return wasRequestedAgain(in: facts) || isRight(in: facts, instances())
    case .quiet: return hasRestarted(in: facts) || hasBeenQuiet(in: facts)
    case .restart: return hasRestarted(in: facts)
    }
  }

  private func isReportedAsOver(in facts: Facts) -> Bool {
    guard !subject.isNamed else { return false }
    let later = Facts.Interval(from: seenAt - OpenTasks.marginMs)
    return facts.findings.borrowed.contains { $0.id == ids[0] && $0.healed == true }
      || facts.nodeProblems.contains {
        $0.isOver && $0.kind?.rawValue == rule && $0.nodes == nodes && $0.interval.overlaps(later)
      }
  }

  /// Whether a newer request for the instance replaces this task.
  ///
  /// If that request fails, it gets its own task.
  private func wasRequestedAgain(in facts: Facts) -> Bool {
    facts.operations.borrowed.contains {
      subject.ip != nil && $0.isAsked && $0.subject.isSame(as: subject)
        && $0.began ?? .min > seenAt && $0.began ?? .max < facts.span.end - OpenTasks.marginMs
    }
  }

  /// Whether the nodes now list what they should.
  private func isRight(in facts: Facts, _ instances: [ClusterStatus.Row]) -> Bool {
    let rows = instances.filter { row in
      subject.coversService(of: row.subject)
        && subject.address.map { row.subject.mayHave(address: $0) } != false
    }
    let hasAnswers = facts.registry != nil && facts.inputProblems.isEmpty
    func cells(_ row: ClusterStatus.Row) -> [ClusterStatus.Cell] {
      let own = row.nodes.filter { nodes.contains($0.key) }
      return Array((own.isEmpty ? row.nodes : own).values)
    }
    if ending == .listed,
      rows.contains(where: { row in cells(row).allSatisfy { $0.state == .online } })
    {
      return true
    }
    guard subject.ip != nil else { return false }
    // An older state may only lack the lines that changed it.
    let all = rows.flatMap(cells)
    let isNew = hasAnswers || all.contains { $0.since ?? .min > seenAt - Tolerance.usualSync }
    return isNew
      && all.allSatisfy { ending == .listed ? $0.state == .gone : $0.state.isListed == false }
  }

  private func servers(in facts: Facts) -> [Facts.Node] {
    facts.nodes.filter { nodes.isEmpty || nodes.contains($0.id) }
  }

  private func hasRestarted(in facts: Facts) -> Bool {
    let servers = servers(in: facts)
    return !servers.isEmpty
      && servers.allSatisfy { $0.activity.contains { $0.kind == .restart && $0.to > seenAt } }
  }

  private func hasBeenQuiet(in facts: Facts) -> Bool {
    let due = max(seenAt, facts.span.start) + Facts.minCoverageMs
    return facts.hasAllMembers && facts.span.end >= due && facts.hiddenTaskCount == 0
      && servers(in: facts).allSatisfy { $0.newest ?? .min >= due }
  }
}
