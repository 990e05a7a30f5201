package import Cluster
package import Detectors
import Events
package import Primitives

/// The first step of an assessment: the conclusions that need all findings and the cluster state at once.
///
/// Afterwards, `FactsBuilder` only lowers the findings that a wrong listing restates, and a sighting ends one that a
/// node's own answer refutes.
package struct LogAssessment {
  /// What the run knows about its input besides the lines.
  package struct Context {
    /// Whether a finding cites a line whose time is a guess.
    package var isDoubtful: (Finding) -> Bool = { _ in false }
    /// Whether a finding rests on a log that failed a check.
    package var isRejected: (Finding) -> Bool = { _ in false }
    /// False if a log mixes the lines of several nodes.
    package var comparesNodes = true
    package var store = ListingStore()
    package var rules = DeliveryRules()
    /// Selects the services and hosts whose histories are wanted even if they are routine.
    package var isAsked: ((ServiceID, NameID) -> Bool)?
    package var threads = 1
    /// The verdicts of the earlier reports of a live run; the final one does not use them.
    package var cache: ListingCache?

    package init() {}
  }

  /// The results of the operations, with the deliveries that the whole tracks show.
  package let results: [OperationResult]
  private let rules: DeliveryRules
  package let collections: [NodeID: [GarbageCollection]]
  package let triage: ErrorTriage
  package let requests: UnfinishedRequests
  package let listings: ListingTable
  /// The findings that `listings` adds to those of the detectors.
  private let listingFindings: [Finding]
  private let malfunctions: [Finding]
  package let issues: [UnresolvedIssue]
  /// Sorted by start time.
  package let problems: [NodeProblem]
  /// The findings to report that belong to no operation.
  package let findings: [Finding]

  /// The rules whose symptoms every start has.
  private static let startSymptoms: Set<Rule> = [
    .raftNoLeader, .raftGroupStuck, .raftElections, .memberFlapping, .syncFailed,
  ]

  /// Assesses the results of operations and the `standing` findings, which belong to no operation.
  package init(
    _ given: [OperationResult], standing: [Finding], _ cluster: ClusterState,
    _ context: Context = Context()
  ) {
    var settled = standing.borrowed.map { finding in
      var settled = finding.healedIfQuiet(cluster)
      guard context.isDoubtful(finding) else { return settled }
      settled.verdict = .possible
      settled.severity = min(settled.severity, .notice)
      return settled
    }
    settled.removeAll(where: context.isRejected)
    collections = cluster.garbageCollections.byNode
    let found = NodeProblemFinder.of(settled, at: cluster.now, cluster, collections: collections)
    triage = ErrorTriage(
      consume settled, beside: given.flatMap { $0.findings }, problems: found, cluster)
    problems = context.comparesNodes ? found : []
    let history = ClusterHistory(cluster, problems: problems)
    let records = InstanceRecords(history, store: context.store, given)
    let listings =
      cluster.isFinished
      ? ListingTable(records, isAsked: context.isAsked, threads: context.threads)
      : ListingTable(records, isAsked: context.isAsked, cache: context.cache)
    let results = context.rules.completing(given, from: listings)
    let requests = UnfinishedRequests(results, cluster, records: records)
    (self.listings, self.results, rules) = (listings, results, context.rules)
    let detected = Self.excusingMaintenance(triage.findings, found)
    self.requests = requests
    issues =
      context.comparesNodes
      ? UnresolvedIssues.of(requests, detected, problems: problems, cluster) : []
    let ofOperations = results.borrowed.filter { !$0.findings.isEmpty }.flatMap(requests.findings)
    func isUsable(_ finding: Finding) -> Bool {
      context.comparesNodes && !context.isRejected(finding) && !context.isDoubtful(finding)
    }
    malfunctions = listings.malfunctions(besides: detected, results).filter(isUsable)
    let drops = listings.dropFindings(besides: issues)
    let others = listings.findings(besides: ofOperations + detected + malfunctions, issues: issues)
    listingFindings = malfunctions + (drops + others).filter(isUsable)
    let rest = listings.removingRestated(detected, by: malfunctions)
    // `+` would leave room for as many again.
    var all: [Finding] = []
    all.reserveCapacity(rest.count + listingFindings.count)
    all += rest
    all += listingFindings
    findings = all
  }

  /// The findings about the registrations and departures without a request.
  var providerFindings: [Finding] {
    var all: [Finding] = []
    listings.eachChange(over: rules.givenLateLimit ?? Tolerance.usualSync) {
      all += rules.findings(of: $0, listings.history.cluster)
    }
    return all
  }

  package var conclusions: Retention.Conclusions { (findings, problems, requests, issues) }

  /// The current findings of the detectors, without those that a start or a changed member list always brings.
  ///
  /// The findings in `frozen` replace those of a node whose logs no longer arrive.
  package static func standing(
    of detectors: DetectorSet, at now: Instant, latest: Instant = .distantPast,
    errorsSince: Instant = .distantPast, frozen: [NodeID: [Finding]] = [:]
  ) -> [Finding] {
    var all = detectors.standing(at: now, latest: latest, errorsSince: errorsSince)
    let strangers = all.filter { $0.rule == .clusterMisconfigured && $0.variant == .stranger }
    // A peer that keeps reporting was not lost, but removed from the list.
    func isRemovedPeer(_ loss: Finding) -> Bool {
      guard loss.rule == .memberFlapping, loss.variant == .list, loss.to.isNone else {
        return false
      }
      return strangers.contains { stranger in
        stranger.detail == loss.detail && stranger.ended >= loss.began
          && stranger.began <= loss.ended
      }
    }
    let firstStarts = detectors.firstStarts
    all.removeAll { finding in
      let node = finding.opener?.node ?? .none
      if frozen[node] != nil || isRemovedPeer(finding) { return true }
      guard let start = firstStarts[node] else { return false }
      return finding.ended <= start.upperBound && startSymptoms.contains(finding.rule)
    }
    all += frozen.sorted { $0.key < $1.key }.flatMap(\.value)
    return all
  }

  /// Lowers to a notice what the nodes log about each other during maintenance; harm to instances keeps its severity.
  private static func excusingMaintenance(_ findings: [Finding], _ problems: [NodeProblem])
    -> [Finding]
  {
    guard problems.borrowed.contains(where: { $0.isPlanned }) else { return findings }
    let index = NodeProblemIndex(problems)
    return findings.borrowed.map { finding in
      var excused = finding
      if finding.severity > .notice, finding.isSideEffectOfMaintenance(among: index) {
        excused.severity = .notice
      }
      return excused
    }
  }

  /// The findings and problems, with the outages of pods in place of the problems that they explain.
  package func conclusions(
    with outages: [(outage: PodOutage, node: NodeID?)], at now: Instant,
    _ cluster: ClusterState
  ) -> (findings: [Finding], problems: [NodeProblem]) {
    guard !outages.isEmpty else { return (findings, problems) }
    // A pod's status can show that a stop was planned, or that it was not.
    let merged = NodeProblemFinder.merging(outages, into: problems, at: now, cluster)
    let detected = Self.excusingMaintenance(triage.findings, merged)
    return (listings.removingRestated(detected, by: malfunctions) + listingFindings, merged)
  }

  /// Gives each problem the indices of the findings that it caused.
  package static func attributing(_ findings: [Finding], to problems: [NodeProblem])
    -> [NodeProblem]
  {
    var all = problems
    let index = NodeProblemIndex(problems)
    let causes = findings.borrowed.map { finding in
      if finding.rule == .providersVanished { return cause(ofDrops: finding, among: problems) }
      return NodeProblemFinder.cause(of: finding, among: index)
    }
    for case (let place, let cause?) in causes.enumerated() { all[cause].findings.append(place) }
    return all
  }

  /// Instances that are still dropped when their fault is over are a task of their own.
  private static func cause(ofDrops finding: Finding, among problems: [NodeProblem]) -> Int? {
    problems.lastIndex { problem in
      guard problem.nodes == finding.affected, problem.blocks(.clients) else { return false }
      return problem.isOver == (finding.healed != false)
        && problem.lasts(at: finding.began, within: NacosTiming.beatTimeout)
    }
  }
}
