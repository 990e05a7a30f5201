package import Cluster
import Events
package import Primitives

// Every 20 minutes, a live run computes a `Retention` from the same `LogAssessment` that a report uses: a horizon, and
// the older records and operations that are still open or explain something open. `FinishedResults` takes the rest. The
// detectors and the cluster state drop it a quarter of an hour later, so that no finding loses its explanation while
// it is shown. Every detector implements `forget`. Ids are never reused, so the symbol table stays.

/// The data that a long live run keeps: everything since a horizon, and older open problems with their causes.
///
/// Old findings are identified by their records, and old operations by their ids. The default value keeps everything.
package struct Retention: Sendable {
  /// The time from which reports are complete.
  package private(set) var horizon = Instant.distantPast
  /// The old operations to keep.
  package private(set) var operations: Set<Int> = []
  /// The old records that the kept findings and node problems cite.
  private var records: Set<RecordRef> = []
  /// The first records of the old findings to show.
  private var openers: Set<RecordRef> = []

  /// How long data outlives the horizon, in ms, so that a finding near it keeps its explanation.
  package static let marginMs = OwnDuration.minutes(15)

  /// The time before which data is dropped.
  package var limit: Instant { horizon - Self.marginMs }

  /// What the assessment of the logs has concluded, which tells what is still open.
  package typealias Conclusions = (
    findings: [Finding], problems: [NodeProblem], requests: UnfinishedRequests,
    issues: [UnresolvedIssue]
  )

  package init() {}

  /// Moves the horizon; what is hidden already stays hidden, even if it seems open now that its context is gone.
  package func advanced(
    to horizon: Instant, _ results: [OperationResult], _ assessment: Conclusions,
    _ cluster: ClusterState
  ) -> Retention {
    var next = Retention()
    next.horizon = horizon
    next.operations = Set(assessment.issues.map(\.operation).filter { $0 >= 0 })
      .union(assessment.requests.offlinesInForce)
    for issue in assessment.issues { next.keep(issue.evidence) }
    // The times at which something that is still open began.
    var starts = assessment.issues.map(\.since)
    let shown = results.filter { shows($0.operation) }
    for result in shown {
      let findings = assessment.requests.findings(of: result)
      if findings.contains(where: { $0.isOpen(cluster) || $0.ended >= horizon }) {
        next.operations.insert(result.operation.id)
      }
    }
    // Results are in time order and a context is later than its operation, so one pass also finds the context's own.
    for result in shown where next.shows(result.operation) {
      if next.operations.contains(result.operation.id) {
        next.operations.formUnion(assessment.requests.context(of: result.operation))
      }
      for finding in assessment.requests.findings(of: result) { next.keep(finding) }
      next.keep(result.operation.evidence + [Citation(result.operation.opener)])
    }
    let findings = assessment.findings.filter(shows)
    for finding in findings {
      let isOpen = finding.isOpen(cluster)
      if isOpen, finding.rule.descriptor.topic == .instance { starts.append(finding.began) }
      if isOpen || finding.ended >= horizon { next.keep(finding) }
    }
    let problems = assessment.problems.filter { problem in
      problem.began < horizon && shows(problem)
        && (next.shows(problem)
          || starts.contains { problem.blockage.explains(NodeChannel.allCases, at: $0) })
    }
    for problem in problems {
      next.keep(problem.evidence)
      next.openers.formUnion(problem.evidence.map(\.ref))
    }
    let index = NodeProblemIndex(problems)
    // The first symptoms of a node problem decide its id, kind and start.
    for finding in findings where finding.ended < horizon {
      guard let cause = NodeProblemFinder.cause(of: finding, among: index) else { continue }
      if finding.began < problems[cause].began + Self.marginMs { next.keep(finding) }
    }
    return next
  }

  private mutating func keep(_ finding: Finding) {
    guard finding.began < horizon else { return }
    keep(finding.evidence + [finding.opener].compactMap(\.self))
    if let opener = finding.opener { openers.insert(opener.ref) }
  }

  private mutating func keep(_ evidence: [Citation]) {
    records.formUnion(evidence.lazy.filter { [horizon] in $0.at < horizon }.map(\.ref))
  }

  // MARK: reports

  package func shows(_ finding: Finding) -> Bool {
    finding.ended >= horizon || finding.opener.map { openers.contains($0.ref) } == true
  }

  package func shows(_ operation: borrowing Operation) -> Bool {
    operation.span?.to ?? horizon >= horizon || operations.contains(operation.id)
  }

  package func shows(_ problem: NodeProblem) -> Bool {
    !problem.isOver || problem.ended >= horizon
      || problem.evidence.contains { openers.contains($0.ref) }
  }

  // MARK: data

  /// The hosts that a row or its finding shows wrongly listed at `limit`, each with a time well before that began.
  package func wronglyListedHosts(_ rows: [WrongListing], _ findings: [Finding]) -> [NameID:
    Instant]
  {
    let firstRows = findings.borrowed.filter { $0.ended >= limit }.compactMap { $0.listing }
    let lasting = (rows.filter { ($0.to ?? limit) >= limit } + firstRows).filter { $0.from < limit }
    let starts = lasting.map { ($0.key.host, $0.from - Self.marginMs) }
    return Dictionary(starts) { min($0, $1) }
  }

  package func cites(_ record: RecordRef) -> Bool { records.contains(record) }

  /// True if data that spans these records is no longer needed.
  func drops(from first: Citation, to last: Citation) -> Bool {
    last.at < limit && !cites(first.ref) && !cites(last.ref)
  }

  func drops(_ episode: LogEpisode) -> Bool {
    !episode.healedAt.happened(since: limit) && drops(from: episode.opener, to: episode.latest)
  }

  func drops(_ finding: Finding) -> Bool {
    finding.ended < limit && finding.opener.map { cites($0.ref) } != true
  }
}

extension Finding {
  /// True if the finding is ongoing, or may be a task.
  package func isOpen(_ cluster: ClusterState) -> Bool {
    if let disposition { return disposition.isTask }
    if let healed { return !healed }
    guard severity >= .warning,
      rule.descriptor.isStanding || rule.descriptor.topic == .nodes
        || rule.descriptor.topic == .logs
    else { return false }
    return subject.instance.isNone || cluster.isInUse(subject.instance)
  }
}

extension Array {
  /// Removes elements, and returns the new index of each remaining one by its old index.
  mutating func removeAndRenumber(where isDropped: (Element) -> Bool) -> [Int: Int] {
    let kept = indices.filter { !isDropped(self[$0]) }
    self = kept.map { self[$0] }
    return Dictionary(uniqueKeysWithValues: zip(kept, 0...))
  }
}
