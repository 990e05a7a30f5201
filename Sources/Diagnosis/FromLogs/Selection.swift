import Cluster
import Detectors
package import Primitives

/// The findings and the time range that the options of a run select.
package struct Selection {
  let since: Instant?
  let until: Instant?
  private let only: Set<String>
  private let skip: Set<String>
  /// The rules of the findings that count after their last line, by their start in ms.
  ///
  /// Those are the tasks, and the findings of a selected incident that has no node problem to name it.
  fileprivate var lasting: [Int64: [String]] = [:]

  package init(
    since: Instant? = nil, until: Instant? = nil, only: Set<String> = [], skip: Set<String> = []
  ) {
    self.since = since
    self.until = until
    self.only = only
    self.skip = skip
  }

  var hasTimeRange: Bool { since != nil || until != nil }
  var hasAllRules: Bool { only.isEmpty && skip.isEmpty }

  /// An issue lasts until the logs end, so only its start can lie outside the time range.
  func includes(_ issue: UnresolvedIssue) -> Bool { includes(beginning: issue.since) }
  func includes(_ problem: NodeProblem) -> Bool { includes(from: problem.began, to: problem.ended) }

  /// True if something that begins then, and may last for ever, reaches into the time range.
  func includes(beginning began: Instant) -> Bool { began <= until ?? .distantFuture }

  func includes(from began: Instant, to ended: Instant) -> Bool {
    ended >= since ?? .distantPast && includes(beginning: began)
  }

  func includes(_ finding: Finding) -> Bool {
    let lasts = lasting[finding.began.milliseconds]?.contains(finding.rule.rawValue) == true
    return includes(finding, lastingUntil: lasts ? .distantFuture : finding.ended)
  }

  func includes(_ finding: Finding, lastingUntil end: Instant) -> Bool {
    includes(finding.rule) && includes(from: finding.began, to: end)
  }

  func includes(_ rule: Rule) -> Bool {
    (only.isEmpty || only.contains(rule.rawValue)) && !skip.contains(rule.rawValue)
  }

  func includes(_ operation: Operation, under retention: Retention) -> Bool {
    guard retention.shows(operation), let span = operation.span else { return false }
    return includes(from: span.from, to: span.to)
  }
}

// What `--since` and `--until` leave out of a report.
extension FactsBuilder {
  /// True if the selection leaves something out, so that only the whole facts can number the incidents.
  package func hidesAnything(of assessment: LogAssessment) -> Bool {
    guard selection.hasTimeRange || !selection.hasAllRules else { return false }
    guard pods == nil, assessment.findings.allSatisfy(selection.includes),
      assessment.issues.allSatisfy(selection.includes),
      assessment.problems.allSatisfy(selection.includes)
    else { return true }
    return !assessment.results.allSatisfy { result in
      selection.includes(result.operation, under: retention)
        && result.findings.allSatisfy(selection.includes)
    }
  }

  /// Builds the facts that the options select from the `whole` diagnosis; an incident keeps its cause.
  package func build(
    _ assessment: LogAssessment, texts: some EvidenceLoader,
    selecting whole: Diagnosis
  ) -> Facts {
    let asked = Facts.Interval(
      from: selection.since?.milliseconds, to: selection.until?.milliseconds)
    // A consequence can come after the end of its incident.
    let selected = whole.occurrences.filter { incident in
      incident.overlaps(from: asked.from, to: asked.to)
        || incident.findings.borrowed.contains {
          $0.interval.from != nil && $0.interval.overlaps(asked)
        }
    }
    let begun = selected.flatMap(\.nodeProblems).filter {
      selection.includes(beginning: Instant($0.start))
    }
    selectedCauses = Set(begun.map(\.id))
    let uncaused = selected.filter(\.nodeProblems.isEmpty)
    selectedRequests = Set(uncaused.flatMap(\.operations).map(\.id))
    var lasting = uncaused.flatMap(\.findings)
    for case .finding(let finding) in whole.tasks.map(\.source) { lasting.append(finding) }
    for finding in lasting where reachesPeriod {
      if let from = finding.interval.from {
        selection.lasting[from, default: []].append(finding.rule)
      }
    }
    let ids = whole.facts.findings.borrowed.map { (id: $0.id, interval: $0.interval) }
    namesakes = Dictionary(grouping: ids) {
      $0.id.split(separator: "-").prefix(2).joined(separator: "-")
    }
    .filter { $0.value.count > 1 }.mapValues {
      $0.sorted { ($0.id.count, $0.id) < ($1.id.count, $1.id) }
    }
    var part = build(assessment, texts: texts)
    part.relate(to: whole)
    return part
  }

  /// False if the logs end before `--since`, so that nothing is known to go on then.
  private var reachesPeriod: Bool { !selection.since.happened(after: cluster.latest) }

  /// The indices of the operations of the time range, and of the older ones whose effects reach into it.
  func selectedOperations(in assessment: LogAssessment) -> [Int] {
    guard let since = selection.since, reachesPeriod else {
      return assessment.results.borrowed.indices {
        selection.includes($0.operation, under: retention)
      }
    }
    var wrong = Set(assessment.issues.map(\.operation))
    assessment.listings.rows.borrowed.visit {
      if $0.end >= since { wrong.formUnion($0.operations) }
    }
    let requests = requestTimes(among: answersQuestions ? assessment.results : [])
    return assessment.results.borrowed.indices { result in
      guard retention.shows(result.operation), let span = result.operation.span,
        selection.includes(beginning: span.from)
      else { return false }
      return span.to >= since || wrong.contains(result.operation.id)
        || result.deliveries.contains { span.to + $0.lackedMs >= since }
        || assessment.requests.findings(of: result).contains(where: selection.includes)
        || !selectedRequests.isEmpty && selectedRequests.contains(id(of: result.operation))
        || clientRuns(after: result, at: since, requests)
    }
  }

  /// The requests that end what `heartbeats` counts as a connection after an earlier one.
  private func requestTimes(among results: [OperationResult]) -> RequestTimes {
    var requests: [(subject: Facts.Subject, at: Int64)] = []
    for operation in results.lazy.map(\.operation) where operation.wasAccepted {
      guard let at = operation.span?.from.milliseconds else { continue }
      if [.offline, .online, .delete, .deregister].contains(operation.kind) {
        requests.append((subject(Finding.Subject(operation)), at))
      }
      requests += operation.candidates.filter { $0.kind == .online }.map { (subject(of: $0), at) }
    }
    return RequestTimes(requests)
  }

  /// True if the client of an instance that was told to go still sent heartbeats, or was connected.
  private func clientRuns(after result: OperationResult, at time: Instant, _ requests: RequestTimes)
    -> Bool
  {
    guard result.heartbeats.isEmpty else {
      return result.heartbeats.contains { $0.last.at >= time }
    }
    guard answersQuestions, let began = result.operation.span?.from.milliseconds else {
      return false
    }
    let clients =
      [(signsOfLife(after: result), subject(Finding.Subject(result.operation)))]
      + result.operation.candidates.map { (signsOfLife(of: $0, result), subject(of: $0)) }
    return clients.contains { signs, subject in
      guard let connection = signs?.connection else { return false }
      let ends = [connection.until, requests.next(about: subject, after: began)]
      return ends.compactMap(\.self).allSatisfy { $0 >= time.milliseconds }
    }
  }

  func applyTimeRange(_ results: [OperationResult], _ assessment: LogAssessment) {
    guard selection.hasTimeRange else { return }
    let all = assessment.findings + results.flatMap { assessment.requests.findings(of: $0) }
    let hidden = all.filter { !selection.includes(from: $0.began, to: $0.ended) }
    // A bound outside the logs is no filter.
    if let since = selection.since, since.milliseconds <= facts.span.lowerBound,
      !hidden.contains(where: { $0.ended < since })
    {
      facts.filters.removeAll { $0.option == "--since" }
    }
    if let until = selection.until, until.milliseconds >= facts.span.upperBound,
      !hidden.contains(where: { $0.began > until })
    {
      facts.filters.removeAll { $0.option == "--until" }
    }
    facts.askedSpan = Facts.Interval(
      from: selection.since?.milliseconds, to: selection.until?.milliseconds)
    facts.selectedSpan = selectedSpan
    if let until = selection.until, let end = facts.span.to, until.milliseconds < end {
      facts.until = until.milliseconds
    }
  }

  /// The requested range, widened to the whole of each reported problem.
  ///
  /// Logged errors and findings about the logs are not drawn, and often span all of the logs.
  private var selectedSpan: Facts.Interval {
    let drawn = facts.findings.filter {
      !$0.isLoggedError && $0.knownRule?.descriptor.topic != .logs
    }
    let intervals =
      drawn.map(\.interval) + facts.nodeProblems.map(\.interval)
      + facts.unresolvedIssues.map { Facts.Interval(from: $0.since, to: facts.span.to) }
    return Facts.Interval(
      from: selection.since.map { intervals.compactMap(\.from).reduce($0.milliseconds, min) },
      to: selection.until.map { intervals.compactMap(\.to).reduce($0.milliseconds, max) })
  }
}
