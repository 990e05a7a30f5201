package import Cluster
package import Detectors
import Events
package import Primitives

/// Builds `Facts` from the results of the analysis: ids become names, and citations become evidence.
package final class FactsBuilder {
  let cluster: ClusterState
  let nodeNames: NodeTable<InputText>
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
  /// Whether to add what only `sync` and `heartbeats` show: connections and the lines of heartbeats.
  package var answersQuestions = false
  private(set) lazy var publications = answersQuestions ? cluster.clients.publications : [:]
  /// Whether an output counts the registrations and departures that all nodes showed in time.
  package var listsTimelyChanges = true
  /// The service and the instance that the report will be narrowed to.
  package var askedNames: [String] = []
  package var search: Facts.Search?
  /// Whether a log of a node may be empty or absent only because older lines were not read.
  package var mayBeOnlyOlder: (InputText, LogKind) -> Bool = { _, _ in false }
  /// The ids of the node problems whose incidents reach into the selected time.
  var selectedCauses: Set<String> = []
  /// The ids of the operations of the selected incidents without a node problem, which give those their time.
  var selectedRequests: Set<String> = []
  /// The findings of the whole facts that share the stem of their id, in the order of their suffixes.
  var namesakes: [String: [(id: String, interval: Facts.Interval)]] = [:]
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
  /// Indices into the rows of the table, and into the findings.
  typealias ShownRow = (row: Int, finding: Int?)

  /// The results that the options select, before their evidence is numbered.
  private struct Shown {
    let findings: [Finding]
    let problems: [NodeProblem]
    /// Indices into the results of the operations.
    let operations: [Int]
    let issues, retriedClicks: [UnresolvedIssue]
    let rows: [ShownRow]
    let calls: [FailedCalls]
    let records: [InstanceRecord]
  }

  /// Creates a builder for the given cluster state.
  ///
  /// - Parameters:
  ///   - cluster: the cluster state at the end of the merged timeline.
  ///   - nodeNames: the name of each writer.
  ///   - base: the parts that the pipeline has filled: tool, nodes, coverage, input problems, sync, unmatched shapes.
  package init(cluster: ClusterState, nodeNames: NodeTable<String>, base: Facts) {
    self.cluster = cluster
    self.nodeNames = NodeTable(nodeNames.map { InputText($0) })
    clock = NodeClock(base)
    facts = base
  }

  func node(_ id: NodeID) -> InputText? {
    id.isNone || id >= nodeNames.endIndex ? nil : nodeNames[id]
  }

  /// The name of a node, or empty if no line names one.
  func nodeName(_ id: NodeID) -> InputText { node(id) ?? "" }

  func name(_ id: NameID) -> InputText? { id.isNone ? nil : InputText(cluster.names.text(id)) }

  func nodes(_ ids: [NodeID]) -> [InputText] {
    (ids.count > 1 ? Set(ids).sorted() : ids).compactMap(node)
  }

  /// Builds the facts; a builder can be used only once.
  ///
  /// Records are cited and numbered before anything is converted, since the facts refer to them by number.
  package func build(
    _ assessment: LogAssessment, texts: some EvidenceLoader
  ) -> Facts {
    let results = assessment.results
    let concluded = withPodOutages(assessment)
    let standing = concluded.findings.borrowed.filter(retention.shows)
    let shown = select(from: assessment, results, standing: standing, problems: concluded.problems)
    cite(shown, results, assessment.listings)
    let consumerRecords = citeConsumerRecords(of: shown.records.map(\.key), shown.calls)
    numberEvidence(texts)

    let table = assessment.listings
    addErrors(assessment.triage)
    addPlatformAndStarts()
    addActivity(assessment)
    addMembers(findings: standing, history: table.history)
    addGaps(besides: concluded.problems)
    addResults(shown, results, table)
    addUnprovedRepairs(results, table)
    facts.timelines = shown.records.map {
      timeline($0, table.history, consumers: consumerRecords[$0.key, default: []])
    }
    facts.consumers = consumers(shown.calls)
    facts.status = statusQuery.map { status($0, table.source) }
    if countsInstances { facts.instanceCounts = instanceCounts(table.source) }

    facts.recordOmitted(omittedHistoryCount, from: "timelines")
    if comparesNodes { facts.recordOmitted(table.omittedRowCount, from: "wrongListings") }
    facts.recordOmitted(cluster.consumers.omitted, from: "consumerLists")
    facts.fillPorts(from: cluster.ports)
    facts.setFindings(facts.findings)

    applyTimeRange(results, assessment)
    return facts
  }

  /// Converts the results; each kind refers to the ids of earlier ones.
  private func addResults(_ shown: Shown, _ results: [OperationResult], _ table: ListingTable) {
    let index = NodeProblemIndex(shown.problems)
    facts.findings = findings(shown.findings, shown.problems)
    facts.nodeProblems = shown.problems.map { nodeProblem($0, results) }
    let explanations = DelayExplanations(index, table)
    facts.operations = operations(at: shown.operations, in: results, explanations)
    facts.providerChanges = providerChanges(explanations, findings: shown.rows)
    facts.unresolvedIssues = unresolvedIssues(shown.issues, shown.problems)
    facts.retriedClicks = unresolvedIssues(shown.retriedClicks, shown.problems)
    facts.wrongListings = wrongListings(shown.rows, of: table, index)
    addMissingInstances(shown.problems)
    let services =
      shown.issues.map(\.subject.service) + shown.records.map(\.key.service)
      + shown.rows.map { table.rows[$0.row].key.service }
    for service in Set(services) where !service.isNone {
      facts.isEphemeral[subject(service: service)] = cluster.storage.hasEphemeralClients[service]
    }
  }

  // MARK: selecting

  private func select(
    from assessment: LogAssessment, _ results: [OperationResult], standing: [Finding],
    problems: [NodeProblem]
  ) -> Shown {
    let places = selectedOperations(in: assessment)
    let unresolved = Set(assessment.issues.map(\.operation))
    var findings: [Finding] = []
    findings.reserveCapacity(results.reduce(standing.count) { $0 + $1.findings.count })
    for place in places where !results[place].findings.isEmpty {
      let result = results[place]
      let isOpen = unresolved.contains(result.operation.id)
      let own = assessment.requests.findings(of: result).filter {
        selection.includes($0)
          || isOpen && $0.healed != true && selection.includes($0, lastingUntil: .distantFuture)
      }
      if result.fate.lostStateAt != nil { lostOfflineStates.insert(result.operation.id) }
      if let opener = own.first?.opener { requestKinds[opener.ref] = result.operation.kind }
      findings += own
    }
    findings += standing.borrowed.filter(selection.includes)
    truncate(&findings, "findings", on: { (-$0.severity.rank, $0.began) }, by: <)
    var rows = shownRows(of: assessment.listings, findings)
    findings += lateProviderChanges(assessment)
    truncate(&rows, "wrongListings", on: { assessment.listings.rows[$0.row].end }, by: >)
    let calls = findings.borrowed.filter { $0.isAboutCalls }.compactMap(\.calls)
    // Problems are derived from all node and link findings, including those that filters exclude.
    let problems = problems.filter(retention.shows).filter {
      selection.includes($0) || !selectedCauses.isEmpty && selectedCauses.contains(id(of: $0))
    }
    return Shown(
      findings: findings, problems: LogAssessment.attributing(findings, to: problems),
      operations: listedOperations(among: places, in: results, findings),
      issues: assessment.issues.filter(selection.includes),
      retriedClicks: assessment.requests.retried.filter(selection.includes), rows: rows,
      calls: calls, records: drawnRecords(of: assessment.listings, rows, calls))
  }

  /// The findings about registrations and departures that were late or never arrived.
  ///
  /// The finding of a wrong listing reports their harm, so beside that they are only information, for the JSON report.
  private func lateProviderChanges(_ assessment: LogAssessment) -> [Finding] {
    let isRestated = selection.includes(.wrongListing)
    guard comparesNodes, listsAllCauses || !isRestated else { return [] }
    var all = assessment.providerFindings.filter { selection.includes($0) && retention.shows($0) }
    truncate(&all, "findings", on: \.began, by: <)
    for index in all.indices where isRestated { all[index].severity = .info }
    return all
  }

  /// The indices of the operations that are listed individually; routine ones that no finding cites are only counted.
  private func listedOperations(
    among places: [Int], in results: [OperationResult], _ findings: [Finding]
  ) -> [Int] {
    let cited = Set(findings.compactMap { $0.opener?.ref })
    func isListed(_ result: OperationResult) -> Bool {
      switch result.operation.kind {
      case .offline, .online, .delete, .deregister, .write, .update: true
      default: cited.contains(result.operation.opener.evidence)
      }
    }
    var listed: [Int] = []
    for place in places {
      if results.borrowed.withElement(at: place, isListed) {
        listed.append(place)
      } else {
        facts.uncited[results[place].operation.kind, default: 0] += 1
      }
    }
    truncate(&listed, "operations", on: { results[$0].operation.start }, by: <)
    return listed
  }

  /// Truncates a list to the `maxListLength` elements that sort first, preserving their original order.
  private func truncate<Element, Key>(
    _ list: inout [Element], _ name: String, on key: (Element) -> Key,
    by isBefore: (Key, Key) -> Bool
  ) {
    guard list.count > maxListLength else { return }
    facts.recordOmitted(list.count - maxListLength, from: name)
    let keys = list.map(key)
    let first = list.indices.sorted { isBefore(keys[$0], keys[$1]) }.prefix(maxListLength)
    list = first.sorted().map { list[$0] }
  }

  // MARK: evidence

  /// Cites the most important records first, so that they survive if the list is truncated.
  private func cite(_ shown: Shown, _ results: [OperationResult], _ table: ListingTable) {
    evidence.maxCount = maxListLength
    for problem in shown.problems {
      evidence.cite(decidingLines(of: problem, results).lines + problem.evidence)
    }
    for issue in shown.issues + shown.retriedClicks { evidence.cite(issue.evidence) }
    for finding in shown.findings {
      if let first = finding.opener ?? finding.evidence.first { evidence.cite(first) }
    }
    for place in shown.operations { evidence.cite(Citation(results[place].operation.opener)) }
    for finding in shown.findings {
      evidence.cite(finding.evidence)
      for cause in finding.alternatives { evidence.cite(cause.evidence) }
    }
    for place in shown.operations { results.borrowed.withElement(at: place, cite) }
    for (row, _) in shown.rows { evidence.cite(table.rows[row].evidence) }
    for track in shown.records.lazy.flatMap(\.tracks) {
      for step in track.steps { evidence.cite(step.evidence) }
    }
  }

  private func cite(_ result: OperationResult) {
    evidence.cite(result.operation.evidence)
    for tally in result.heartbeats where answersQuestions { evidence.cite(tally.evidence) }
    result.deliveries.borrowed.visit { evidence.cite($0.evidence) }
    for one in result.returns { evidence.cite(one.evidence) }
    for cause in result.differential where !cause.evidence.isEmpty { evidence.cite(cause.evidence) }
    for candidate in result.operation.candidates { evidence.cite(candidate.evidence) }
  }

  private func numberEvidence(_ texts: some EvidenceLoader) {
    facts.evidence = evidence.assignNumbers(
      after: earlierEvidenceCount, examples: examples.sorted { $0.key < $1.key }.map(\.value),
      texts, nodeNames: nodeNames)
    for (place, example) in examples { facts.unmatched[place].example = evidence.id(example.ref) }
    facts.recordOmitted(evidence.leftOut, from: "evidence")
  }

  // MARK: causes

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
}
