package import Analysis
package import Detectors
package import Primitives

/// Builds `Facts` from the results of the analysis: ids become names, and citations become evidence.
package final class FactsBuilder {
  let clusterState: ClusterState
  let nodeNames: [InputText]
  let clock: NodeClock
  var facts: Facts
  let evidence = EvidenceList()
  package var selection = Selection()
  /// Selects the findings, operations and node problems that a long live run still reports.
  package var retention = Retention()
  /// The number of evidence ids that the finished results of a live run have taken.
  package var earlierEvidenceCount = 0
  /// The instances whose present state to report; nil for none.
  package var statusQuery: StatusQuery?
  package var countsInstances = false
  /// The service and the instance that the report will be narrowed to.
  package var askedNames: [String] = []
  /// False if a log mixes the lines of several nodes.
  package var comparesNodes = true
  /// The number of instances whose history the analysis had no room for.
  package var omittedHistoryCount = 0
  /// An example record for each group of similar lines that matched no pattern, by index in `Facts.unmatched`.
  package var examples: [Int: (ref: RecordRef, node: NodeID)] = [:]
  /// Error line counts by pattern; a pattern is listed as harmless if all its lines are suppressed.
  package var faults: [Facts.PatternSummary] = []
  /// The maximum length of the lists of findings, operations and cited records.
  package var maxListLength = 100_000
  /// Whether to list candidate causes even if none has a verdict of at least `possible`; only the JSON report shows
  /// those.
  package var listsAllCauses = true

  /// Each server's view of the cluster, in node order.
  package var memberViews: [MemberView] = []
  /// The outages of the pods, when they were read, and the main error of each console.
  package var pods: (outages: [PodOutage], readAt: Int64, errors: [String: Facts.Finding?])?
  /// The kinds of the operations that have findings, by their first record.
  private(set) var requestKinds: [RecordRef: Operation.Kind] = [:]
  /// The ids of the offlines whose state Nacos deleted.
  private(set) var lostOfflineStates: Set<Int> = []
  var adviceScopes: [NodeID: AdviceScope] = [:]
  /// Converted cause lists by checksum; most operations have equal lists, which then share memory.
  private var causes: [Int64: [CauseList]] = [:]
  /// The list converted last, from which the next differs in few causes.
  private var lastCauses: CauseList = ([], [])

  private typealias CauseList = (given: [CandidateCause], converted: [Facts.Cause])

  /// Creates a builder for the given cluster state.
  ///
  /// - Parameters:
  ///   - clusterState: the cluster state at the end of the merged timeline.
  ///   - nodeNames: the names by node number; index 0 is unused.
  ///   - base: the parts that the pipeline has filled: tool, nodes, coverage, input problems, sync, unmatched shapes.
  package init(clusterState: ClusterState, nodeNames: [String], base: Facts) {
    self.clusterState = clusterState
    self.nodeNames = nodeNames.map { InputText($0) }
    clock = NodeClock(base)
    facts = base
  }

  func node(_ id: NodeID) -> InputText? {
    id.isNone || Int(id.rawValue) >= nodeNames.count ? nil : nodeNames[Int(id.rawValue)]
  }

  func name(_ id: NameID) -> InputText? { id.isNone ? nil : InputText(clusterState.names.text(id)) }

  func nodes(_ ids: [NodeID]) -> [InputText] {
    (ids.count > 1 ? Set(ids).sorted() : ids).compactMap(node)
  }

  /// Builds the facts; a builder can be used only once.
  package func build(
    _ assessment: LogAssessment, results operationResults: [OperationResult],
    texts: some EvidenceLoader
  ) -> Facts {
    let (triage, requests) = (assessment.triage, assessment.requests)
    // An issue lasts until the logs end, so only its start can lie outside the time range.
    let open = assessment.issues.filter { selection.includes(beginning: $0.since) }
    let concluded = withPodOutages(assessment)
    let standing = concluded.findings.borrowed.filter(retention.shows)
    facts.api = api
    facts.isStandalone = isStandalone
    facts.errorDecisions = errorDecisions(triage)
    facts.harmless =
      (facts.harmless + faults.filter { triage.harmlessPatterns.contains($0.pattern) })
      .sorted { $0.pattern < $1.pattern }
    var findings: [Finding] = []
    findings.reserveCapacity(operationResults.reduce(standing.count) { $0 + $1.findings.count })
    var listed: [Int] = []
    let shown = operationResults.borrowed.indices {
      selection.includes($0.operation, under: retention)
    }
    for place in shown where !operationResults[place].findings.isEmpty {
      let operationResult = operationResults[place]
      let own = requests.findings(of: operationResult).filter(selection.includes)
      if operationResult.lostOfflineState != nil {
        lostOfflineStates.insert(operationResult.operation.id)
      }
      if let opener = own.first?.opener {
        requestKinds[opener.ref] = operationResult.operation.kind
      }
      findings += own
    }
    findings += standing.borrowed.filter(selection.includes)
    truncate(&findings, "findings", on: { (-$0.severity.rank, $0.began) }, by: <)
    let shownProblems = nodeProblems(
      concluded.problems.filter(retention.shows), findings)
    let cited = Set(findings.compactMap { $0.opener?.ref })
    for place in shown {
      if operationResults.borrowed.withElement(at: place, { isListed($0.operation, cited) }) {
        listed.append(place)
      } else {
        facts.uncited[operationResults[place].operation.kind, default: 0] += 1
      }
    }
    truncate(
      &listed, "operations", on: { operationResults[$0].operation.span?.from ?? .distantPast },
      by: <)
    (evidence.maxCount, evidence.earlierCount) = (maxListLength, earlierEvidenceCount)
    for one in shownProblems { evidence.cite(one.evidence) }
    let retried = assessment.requests.retried.filter { selection.includes(beginning: $0.since) }
    for one in open + retried { evidence.cite(one.evidence) }
    cite(listed, operationResults, findings)
    let calls = findings.compactMap(\.calls)
    let (table, history) = (assessment.listings, assessment.listings.history)
    var rows = shownRows(of: table, findings)
    truncate(&rows, "wrongListings", on: { $0.row.to ?? .distantFuture }, by: >)
    for (row, _) in rows { evidence.cite(row.evidence) }
    let strips = drawnRecords(of: table, rows.map(\.row), calls)
    for one in strips {
      for track in one.tracks {
        for step in track.steps { evidence.cite(step.evidence) }
      }
    }
    let consumerRecords = consumerRecords(of: strips.map(\.key), calls)
    for (_, example) in examples.sorted(by: { $0.key < $1.key }) {
      evidence.addExample(example.ref, of: example.node)
    }
    facts.evidence = evidence.assignNumbers(texts, nodeNames: nodeNames)
    for (place, example) in examples { facts.unmatched[place].example = evidence.id(example.ref) }
    recordTruncation(maxListLength + evidence.leftOut, "evidence")
    let namedFindings = numbered(findings, shownProblems)
    facts.nodeProblems = shownProblems.map { nodeProblem($0, namedFindings) }
    facts.operations = operations(listed, operationResults, shownProblems)
    facts.members = members(standing, history)
    addActivity(assessment)
    facts.unreadMemberCount = max(
      0, (memberViews.compactMap(\.members?.count).min() ?? 0) - memberViews.count)
    facts.unresolvedIssues = unresolvedIssues(open, shownProblems)
    facts.retriedClicks = unresolvedIssues(retried, shownProblems)

    facts.timelines = strips.map { timeline($0, history) }
    facts.wrongListings = wrongListings(rows, of: table, namedFindings, shownProblems)
    addMissingInstances(shownProblems)
    if omittedHistoryCount > 0 { facts.omittedCounts["timelines"] = omittedHistoryCount }
    if clusterState.consumers.omitted > 0 {
      facts.omittedCounts["consumerLists"] = clusterState.consumers.omitted
    }
    facts.shutdown = clusterState.shutdown?.milliseconds
    facts.consumers = consumers(calls)
    for (index, instance) in strips.map(\.key).enumerated() {
      let histories = consumerRecords[instance]?.map { self.history($0, of: instance.service) }
      facts.timelines[index].consumers = histories ?? []
    }
    facts.status = statusQuery.map { status($0, table.source) }
    if countsInstances { facts.instanceCounts = instanceCounts(table.source) }
    facts.gaveUpStarting = clusterState.gaveUpStarting
    facts.starting = clusterState.primaryNodes.compactMap { node in
      clusterState.state(of: node).unfinishedStart.map {
        (nodeNames[Int(node.rawValue)], $0.milliseconds)
      }
    }
    for node in clusterState.primaryNodes {
      facts.lastStarts[nodeNames[Int(node.rawValue)]] =
        clusterState.state(of: node).hasLastStartWorked
    }
    facts.findings = consume namedFindings
    facts.fillPorts(from: clusterState.ports)
    facts.setFindings(facts.findings)
    facts.showsAllTasks = true
    applyTimeRange(operationResults, assessment)
    return facts
  }

  /// Truncates a list to the `maxListLength` elements that sort first, preserving their original order.
  private func truncate<Element, Key>(
    _ list: inout [Element], _ name: String, on key: (Element) -> Key,
    by isBefore: (Key, Key) -> Bool
  ) {
    guard list.count > maxListLength else { return }
    recordTruncation(list.count, name)
    let keys = list.map(key)
    let first = list.indices.sorted { isBefore(keys[$0], keys[$1]) }.prefix(maxListLength)
    list = first.sorted().map { list[$0] }
  }

  private func recordTruncation(_ count: Int, _ name: String) {
    if count > maxListLength { facts.omittedCounts[name] = count - maxListLength }
  }

  /// True if the report lists the operation individually: an offline, online, delete, deregister, write or weight
  /// update, or one that a finding cites.
  private func isListed(_ operation: Operation, _ cited: Set<RecordRef>) -> Bool {
    switch operation.kind {
    case .offline, .online, .delete, .deregister, .write, .update: true
    default: cited.contains(operation.opener.evidence)
    }
  }

  /// Converts the operations at the given indices, sorted by request time and then by id.
  private func operations(
    _ listed: [Int], _ all: [OperationResult], _ problems: [NodeProblem]
  )
    -> [Facts.Operation]
  {
    let problems = NodeProblemIndex(problems)
    let keyed = listed.map { place in
      all.borrowed.withElement(at: place) {
        (
          began: ($0.operation.requested ?? $0.operation.executed)?.from ?? Instant(0),
          id: id(of: $0.operation, subject(Finding.Subject($0.operation))), place: place
        )
      }
    }
    return keyed.sorted(by: <).map { key in
      all.borrowed.withElement(at: key.place) { operation($0, id: key.id, problems) }
    }
  }

  /// Registers the evidence of findings and operations.
  ///
  /// The first record of each is registered first, so that it survives if the list is truncated.
  private func cite(
    _ listed: [Int], _ operationResults: [OperationResult], _ findings: [Finding]
  ) {
    for finding in findings {
      if let first = finding.opener ?? finding.evidence.first { evidence.cite(first) }
    }
    for place in listed { evidence.cite(Citation(operationResults[place].operation.opener)) }
    for finding in findings {
      evidence.cite(finding.evidence)
      for cause in finding.alternatives { evidence.cite(cause.evidence) }
    }
    for place in listed { operationResults.borrowed.withElement(at: place, cite) }
  }

  private func cite(_ result: OperationResult) {
    evidence.cite(result.operation.evidence)
    result.effects.borrowed.visit { effect in
      evidence.cite(effect.evidence)
      if let back = effect.back { evidence.cite(back.evidence) }
    }
    for cause in result.differential where !cause.evidence.isEmpty { evidence.cite(cause.evidence) }
    for candidate in result.operation.candidates { evidence.cite(candidate.evidence) }
  }

  func convertCauses(_ list: [CandidateCause]) -> [Facts.Cause] {
    let list = isStandalone ? list.filter { !$0.name.needsCluster } : list
    guard listsAllCauses || list.contains(where: { $0.verdict >= .possible }) else { return [] }
    let checksum = list.reduce(Int64(0)) { sum, cause in
      cause.evidence.reduce(sum &* 1_000_003 &+ cause.number) { $0 &* 31 &+ $1.ref.offset }
    }
    if let known = causes[checksum]?.first(where: { $0.given == list }) { return known.converted }
    let last = lastCauses
    let made = list.enumerated().map { index, cause in
      if index < last.given.count, last.given[index] == cause { return last.converted[index] }
      let reason = Facts.Cause.Reason(
        because: cause.because, node: node(cause.node), number: cause.number)
      return Facts.Cause(
        cause: cause.name, verdict: cause.verdict, reason: reason,
        evidence: evidence.ids(cause.evidence))
    }
    lastCauses = (list, made)
    causes[checksum, default: []].append(lastCauses)
    return made
  }

  // MARK: ids

  /// Adds what identifies a record, wherever its file lies.
  func append(_ citation: Citation?, to id: inout StableID) {
    guard let citation else { return }
    id.append(node(citation.node)?.unredacted ?? "")
    id.append(citation.log.name)
    id.append(String(citation.written.milliseconds))
    id.append(hexadecimal: citation.digest)
    id.append(String(citation.ordinal))
  }

  /// The stable id of something that begins with a record.
  func id(_ prefix: String, _ parts: [String], opener: Citation?) -> String {
    var id = StableID(parts)
    append(opener, to: &id)
    return id.text(prefix: prefix)
  }

  private func numbered(_ findings: [Finding], _ problems: [NodeProblem]) -> [Facts
    .Finding]
  {
    var seen: [String: Int] = [:]
    return findings.borrowed.map { finding in
      var made = self.finding(finding)
      if finding.rule == .pushFailed { made.subscriber = InputText(finding.key) }
      if !finding.instances.isEmpty { addInstances(of: finding, to: &made) }
      made.recurredAt = finding.logged?.recurredAt?.milliseconds
      if let calls = finding.calls { addFailedCalls(calls, to: &made) }
      made.addBug(
        on: clusterState.nodeCount > 0 ? version(of: finding.affected.first ?? .none) : nil)
      addRequest(to: &made, for: finding, problems)
      // Two findings of one rule from one record about different nodes.
      let count = seen[made.id, default: 0]
      seen[made.id] = count + 1
      if count > 0 { made.id += "-\(count + 1)" }
      return made
    }
  }
}
