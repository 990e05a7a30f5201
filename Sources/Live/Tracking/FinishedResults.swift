import Cluster
import Detectors
import Events
package import Primitives

/// The older results that a live run still reports after it has discarded their source data.
///
/// These results are final. They have the text of the lines that they cite.
package struct FinishedResults: Sendable {
  /// The results that one pass removed from the analysis.
  private struct Batch: Sendable {
    /// The horizons before and after the pass.
    var period: Range<Int64>
    var findings: [Facts.Finding] = []
    var nodeProblems: [Facts.NodeProblem] = []
    /// The ids of these findings, by the id of the node problem that caused them and is not finished itself.
    var consequences: [String: [String]] = [:]
    var operations: [Facts.Operation] = []
    var providerChanges: [Facts.ProviderChange] = []
    var uncited: [Facts.Operation.Kind: Int] = [:]
    var wrongListings: [Facts.WrongListing] = []
    /// Those of the instances that had trouble.
    var timelines: [Facts.Timeline] = []
    var activity: [InputText: [Facts.Node.Activity]] = [:]
    var degradations: [[InputText]: [SyncDegradation]] = [:]
    var evidence: [Facts.Evidence] = []
  }

  /// Oldest first.
  private var batches: [Batch] = []
  /// The time from which the results are complete.
  package private(set) var begin = Instant.distantPast
  /// The number of evidence ids that are taken; later reports must continue from it.
  package private(set) var evidenceCount = 0

  package init() {}

  /// Keeps what the report `before` a pass has and the one `after` it lacks.
  package mutating func add(_ diagnosis: Diagnosis, after: Facts, horizon: Int64) {
    let before = diagnosis.facts
    let previous = batches.last?.period.upperBound ?? begin.milliseconds
    var batch = Batch(period: min(previous, horizon)..<horizon)
    // Nothing would ever end a task that is kept here.
    let unfinished = Set(diagnosis.tasks.map(\.id)).union(
      after.findings.map(\.id) + after.nodeProblems.map(\.id) + after.operations.map(\.id))
    func isFinished(_ id: String, at end: Int64?) -> Bool {
      end ?? .min < horizon && !unfinished.contains(id)
    }
    batch.findings = before.findings.filter { isFinished($0.id, at: $0.lastKnownTime) }
    batch.operations = before.operations.filter { isFinished($0.id, at: $0.began) }
    batch.providerChanges = before.providerChanges.filter { batch.period.contains($0.at) }
    batch.wrongListings = before.wrongListings.filter { $0.ended(before: horizon) }
    let findingIDs = Set(batch.findings.map(\.id))
    for problem in before.nodeProblems {
      if problem.isOver, isFinished(problem.id, at: problem.end) {
        batch.nodeProblems.append(problem)
      } else {
        batch.consequences[problem.id] = problem.findings.filter(findingIDs.contains)
      }
    }
    let troubled = Dictionary(
      grouping: batch.findings.map(\.subject) + batch.wrongListings.map(\.subject), by: \.ip)
    batch.timelines = before.timelines.filter { timeline in
      troubled[timeline.subject.ip]?.contains(where: timeline.subject.isSame) == true
    }
    batch.uncited = before.uncited.merging(after.uncited) { max(0, $0 - $1) }
    for node in before.nodes { batch.activity[node.id] = node.activity.filter { $0.to < horizon } }
    for link in before.sync {
      batch.degradations[[link.from, link.to]] = link.degradations.filter { $0.to < horizon }
    }
    batch.evidence = before.evidence.read(Self.citedIDs(in: batch))
    evidenceCount += before.evidence.count
    batches.append(batch)
  }

  /// Drops the results that were finished by `time`.
  package mutating func forget(until time: Int64) {
    let old = batches.prefix { $0.period.upperBound <= time }
    if let last = old.last { begin = Instant(last.period.upperBound) }
    batches.removeFirst(old.count)
  }

  /// Adds the results to a report of what the run still analyses.
  /// - Complexity: O(n log n) in the results
  package func completing(_ recent: Facts) -> Facts {
    guard let horizon = batches.last?.period.upperBound else { return recent }
    var facts = recent
    facts.recentSince = nil
    facts.setFindings(Self.joined(batches.flatMap(\.findings), recent.findings, by: \.id))
    let problems = Self.joined(batches.flatMap(\.nodeProblems), recent.nodeProblems, by: \.id)
    facts.nodeProblems = problems.map { problem in
      var complete = problem
      let earlier = batches.flatMap { $0.consequences[problem.id] ?? [] }
      complete.findings = (earlier + problem.findings).distinct
      return complete
    }.sorted(on: \.start, by: <)
    facts.operations = Self.joined(batches.flatMap(\.operations), recent.operations, by: \.id)
      .sorted(on: { ($0.began ?? 0, $0.id) }, by: <)
    facts.providerChanges =
      batches.flatMap(\.providerChanges) + recent.providerChanges.filter { $0.at >= horizon }
    let unfinished = recent.wrongListings.filter { !$0.ended(before: horizon) }
    facts.wrongListings = (batches.flatMap(\.wrongListings) + unfinished).sorted(on: \.from, by: <)
    facts.timelines = timelines(continuedBy: recent.timelines, from: horizon)
    for batch in batches { facts.uncited.merge(batch.uncited, uniquingKeysWith: +) }
    for (index, node) in recent.nodes.enumerated() {
      facts.nodes[index].activity = batches.flatMap { $0.activity[node.id] ?? [] } + node.activity
    }
    for (index, link) in recent.sync.enumerated() {
      facts.sync[index].degradations =
        batches.flatMap { $0.degradations[[link.from, link.to]] ?? [] } + link.degradations
    }
    for record in batches.flatMap(\.evidence) { facts.evidence.append(record) }
    return facts
  }

  /// The elements of both lists; of several with one id, the last.
  private static func joined<Element>(
    _ earlier: [Element], _ later: [Element], by id: (Element) -> String
  ) -> [Element] {
    var seen: Set<String> = []
    return (earlier + later).reversed().filter { seen.insert(id($0)).inserted }.reversed()
  }

  private func timelines(continuedBy recent: [Facts.Timeline], from horizon: Int64)
    -> [Facts.Timeline]
  {
    var all: [Facts.Timeline] = []
    var indices: [Facts.Subject: Int] = [:]
    let parts = batches.map { ($0.timelines, $0.period.lowerBound) } + [(recent, horizon)]
    for (timelines, begin) in parts {
      for timeline in timelines {
        if let index = indices[timeline.subject] {
          all[index] = timeline.continuing(all[index], from: begin)
        } else {
          indices[timeline.subject] = all.count
          all.append(timeline)
        }
      }
    }
    return all
  }

  private static func citedIDs(in batch: Batch) -> [String] {
    var ids = batch.nodeProblems.flatMap(\.evidence) + batch.wrongListings.flatMap(\.evidence)
    for finding in batch.findings {
      ids += finding.evidence + finding.alternatives.flatMap(\.evidence)
    }
    for operation in batch.operations {
      ids += operation.evidence + operation.deliveries.flatMap(\.evidence)
      ids += operation.differential.flatMap(\.evidence) + operation.candidates.flatMap(\.evidence)
    }
    for timeline in batch.timelines {
      ids += timeline.nodes.flatMap(\.periods).flatMap(\.evidence)
      ids += timeline.consumers.flatMap(\.periods).flatMap(\.evidence)
    }
    return ids
  }
}

extension Facts.WrongListing {
  fileprivate func ended(before time: Int64) -> Bool { isOver && to < time }
}

extension Facts.Timeline {
  /// The timeline with what an earlier one of the same instance shows before `time`.
  fileprivate func continuing(_ earlier: Self, from time: Int64) -> Self {
    var whole = self
    for (index, history) in nodes.enumerated() {
      guard let former = earlier.nodes.first(where: { $0.node == history.node }) else { continue }
      whole.nodes[index].periods = history.periods.continuing(former.periods, from: time)
    }
    for former in earlier.consumers {
      guard let index = consumers.firstIndex(where: { $0.name == former.name }) else {
        whole.consumers.append(former)
        continue
      }
      let later = consumers[index]
      whole.consumers[index].periods = later.periods.continuing(former.periods, from: time)
      whole.consumers[index].failedCalls = Set(former.failedCalls + later.failedCalls).sorted()
      whole.consumers[index].nodeByPeriodStart.merge(former.nodeByPeriodStart) { own, _ in own }
    }
    let starts = Set(removalPeriods.map(\.from))
    whole.removalPeriods =
      earlier.removalPeriods.filter { !starts.contains($0.from) } + removalPeriods
    return whole
  }
}

extension [Facts.Timeline.VisibilityPeriod] {
  fileprivate func continuing(_ earlier: Self, from time: Int64) -> Self {
    var before = earlier.filter { $0.interval.lowerBound < time }
    var after = filter { $0.interval.upperBound > time }
    guard !before.isEmpty, !after.isEmpty else { return self }
    before[before.count - 1].to = time
    after[0].from = time
    return (before + after).withoutRepeats
  }
}
