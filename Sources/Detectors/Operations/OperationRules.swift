package import Cluster
package import Events
package import Primitives

/// Evaluates each operation once the time for tracking it has passed: its deliveries, their causes and the resulting
/// findings.
///
/// The result is a pure function of the operation and the cluster state, so a live run can ask at any time and ends up
/// with the batch result.
package struct OperationRules: Detector {
  static let logs: [LogKind] = Coverage.historyLogs + [.namingDistro]

  package var deliveryRules = DeliveryRules()
  /// False only in the test that compares the short path with the full one.
  var takesShortPath = true

  private var next = 0
  private var watches = HeartbeatWatches()
  package private(set) var results: [OperationResult] = []
  /// The combined change-detection hash of all finished results.
  private var finishedFingerprint = 0

  /// Does nothing, because the cluster state turns events into operations.
  package mutating func observe(_ event: Event, _ cluster: ClusterState) {}

  /// Evaluates the operations whose window has ended.
  ///
  /// Call before the cluster state drops their observations.
  package mutating func advance(to now: Instant, _ cluster: ClusterState) {
    Self.update(&results, with: watches.collect(at: now, from: next, cluster))
    var known = HistoryCache()
    while next < cluster.operations.nextID {
      guard let span = cluster.operations.span(of: next) else {
        next += 1
        continue
      }
      guard now - span.to >= OperationStore.window - Tolerance.sameRequest else { return }
      let operation = cluster.operations[next]
      servicesByName.learn(cluster.names)
      let result = assess(operation, cluster, &known, seals: true)
      if let result { store(compacted(result)) }
      watches.close(operation.id, tallies: result?.heartbeats ?? [])
      next += 1
    }
  }

  private static func update(
    _ results: inout [OperationResult], with tallies: [Int: [HeartbeatTally]]
  ) {
    for (id, own) in tallies {
      if let index = results.lastIndex(where: { $0.operation.id == id }) {
        results[index] = results[index].updated(own)
      }
    }
  }

  /// The finished results, with the heartbeats that have followed a long offline until now.
  package func results(at cluster: ClusterState) -> [OperationResult] {
    var all = results
    Self.update(&all, with: watches.lastingTallies(until: cluster.now + 1, before: next, cluster))
    return all
  }

  /// Evaluates the remaining operations at the end of the input.
  package mutating func finish(_ cluster: ClusterState) {
    servicesByName.learn(cluster.names)
    results = results(at: cluster)
    var known = HistoryCache()
    // Group by service, so that each is replayed once.
    let left = (next..<cluster.operations.nextID)
      .map { (id: $0, service: cluster.operations[$0].service.rawValue) }
      .sorted { ($0.service, $0.id) < ($1.service, $1.id) }
    var judged: [(id: Int, operationResult: OperationResult)] = []
    for (id, _) in left {
      guard let operationResult = assess(cluster.operations[id], cluster, &known) else { continue }
      judged.append((id, compacted(operationResult)))
    }
    for (_, operationResult) in judged.sorted(by: { $0.id < $1.id }) { store(operationResult) }
    watches = HeartbeatWatches()
    next = cluster.operations.nextID
  }

  mutating func forget(_ retention: Retention) {
    results.removeAll {
      !($0.operation.span?.to).happened(since: retention.limit) && !retention.shows($0.operation)
    }
    lists = Set(results.flatMap { [$0.differential] + $0.findings.map(\.alternatives) })
  }

  /// Always empty, because findings about operations are stored in `results`.
  package func findings(at now: Instant) -> [Finding] { [] }

  /// Provisional results for the operations that are still open.
  package func pending(_ cluster: ClusterState) -> [OperationResult] {
    var copy = self
    (copy.results, copy.lists) = ([], [])
    copy.finish(cluster)
    return copy.results
  }

  /// A hash that changes when a finding about an operation appears, disappears, worsens or heals, but not when the
  /// tracking of an operation ends.
  package func fingerprint(pending: [OperationResult]) -> Int {
    pending.reduce(finishedFingerprint) { $0 &+ $1.fingerprint }
  }

  private mutating func store(_ operationResult: OperationResult) {
    results.append(operationResult)
    finishedFingerprint &+= operationResult.fingerprint
  }

  /// An index of services by name, ignoring namespace and group.
  private var servicesByName = ServicesByName()
  /// Interned cause lists, so that the many operations with equal lists share storage.
  private var lists: Set<[CandidateCause]> = []

  /// Reduces a result's memory by interning its cause lists.
  private mutating func compacted(_ operationResult: OperationResult) -> OperationResult {
    var findings = operationResult.findings
    let causes = lists.insert(operationResult.differential).memberAfterInsert
    for index in findings.indices {
      let own = findings[index].alternatives
      findings[index].alternatives = own == causes ? causes : lists.insert(own).memberAfterInsert
    }
    return operationResult.with(differential: causes, findings: findings)
  }

  /// Evaluates one operation against the current cluster state, and `seals` its tracks if their lines are about to expire.
  private func assess(
    _ operation: Operation, _ cluster: ClusterState, _ known: inout HistoryCache,
    seals: Bool = false
  ) -> OperationResult? {
    guard operation.kind != .register else { return nil }
    if let change = weightChange(by: operation, cluster) { return change }
    guard operation.kind != .update else { return nil }
    // The list that suggested an offline was short only for one subscriber.
    guard operation.isLogged || operation.kind == .offline || operation.isUnnamedOffline
    else { return nil }
    let routine = takesShortPath ? cluster.deliveries.routine(of: operation) : nil
    let history =
      routine != nil || operation.service.isNone ? nil : known.of(operation.service, cluster)
    let target =
      operation.kind != .write || operation.isUnnamedOffline ? history?.history(of: operation) : nil
    let deliveries = routine ?? cluster.deliveries.all(of: operation, history, target)
    guard
      let facts = OperationFacts(
        operation, watches[operation], deliveries: deliveries, history, target, cluster)
    else { return nil }
    var judged = operation
    judged.identified = facts.identified
    if let back = facts.providerReturn, !operation.closedAt.happened(by: back) {
      (judged.closedAt, judged.closedBy) = (back, .register)
    }
    if seals {
      cluster.listings.seal(judged, target, in: history, routine: routine?.map(\.from), cluster)
    }
    let expired = offlineExpiry(facts, cluster)
    let about = CauseAnalysis(
      facts: facts, executedByOwner: cluster.requests.isExecutedByOwner(operation),
      grpcPublisher: grpcPublisher(facts, cluster),
      unknownClient: unknownClient(operation, cluster), verifies: verifies(facts, cluster),
      stuck: stuck(facts, cluster), reads: staleReads(facts, cluster), largestSkew: skew(cluster),
      sharesAddress: sharesAddress(facts, cluster), twin: twin(facts, cluster),
      parallel: parallel(facts, cluster), isPublishedByItself: isPublishedByItself(facts, cluster),
      wasThere: expired?.verdict,
      missedChange: deliveryRules.cause(of: judged, facts.deliveries, cluster))
    let isNamed = !operation.instance.isNone || !operation.client.isNone
    var causes = operation.kind.hides && isNamed ? about.causes() : []
    for index in causes.indices where causes[index].verdict > .notEvaluable {
      causes[index].verdict = min(causes[index].verdict, facts.identified)
    }
    let undoing = about.undoing(among: causes)
    facts.tally = HeartbeatTally(facts, undoing: undoing)
    facts.completeReturns(undoneBy: undoing)
    let found =
      findings(facts, causes, about, expired: expired, undoing: undoing, cluster)
      + deliveryRules.findings(of: judged, facts.deliveries, cluster)
    return OperationResult(
      operation: judged, deliveries: facts.deliveries, returns: facts.returns, differential: causes,
      findings: found.map { $0.about(judged, facts.deliveries, causes, cluster) },
      fate: RequestFate(
        undoing: undoing, expiry: expired, hadNoEffect: about.lackOfEffect(among: causes) != nil,
        isV1: facts.isV1),
      heartbeats: operation.kind == .write
        ? watches.tallies(ofCandidates: operation, cluster) : [facts.tally].compactMap(\.self))
  }

  /// The result for a request that changed only an instance's weight; nil for any other.
  ///
  /// The console always sends `enabled` too, so such a request can look like an online.
  private func weightChange(by operation: Operation, _ cluster: ClusterState) -> OperationResult? {
    guard operation.wasAccepted, operation.kind == .update || operation.kind == .online else {
      return nil
    }
    var updated = operation
    if let mark = cluster.requests.weightChange(by: operation) {
      updated.weight = mark.weight
      updated.formerWeight = mark.formerWeight
      updated.evidence.append(mark.citation)
      // If the instance was offline before, the request really was an online.
      let isOnline = cluster.recent.flips.contains {
        $0.instance == operation.instance && !$0.disabled
          && abs($0.at - mark.at) <= Tolerance.sameMoment
      }
      guard !isOnline else { return nil }
    } else if operation.kind == .online, operation.weight == nil {
      return nil
    }
    updated.kind = .update
    return OperationResult(operation: updated, deliveries: [], differential: [], findings: [])
  }

  // MARK: cluster state queries

  /// Finds a service with the same name in another namespace or group that holds the requested address.
  private func twin(_ facts: OperationFacts, _ cluster: ClusterState) -> CauseAnalysis
    .SameNameService?
  {
    let operation = facts.operation
    guard operation.kind.hides || operation.kind == .online, operation.wasAccepted,
      !operation.instance.isNone,
      facts.deliveries.allSatisfy({ $0.reason == .absent || $0.state == .notEvaluable })
    else { return nil }
    let isSeen = facts.deliveries.contains { $0.reason == .absent }
    guard isSeen || facts.replays.isEmpty else { return nil }
    let address = cluster.names.address(operation.instance)
    for other in servicesByName.of(operation.service, cluster.names)
    where other != operation.service {
      var theirs = operation
      theirs.service = other
      theirs.instance = cluster.names.knownInstance(other, address) ?? .none
      guard !theirs.instance.isNone else { continue }
      if ServiceHistory(linesOf: other, cluster).wasHeld(theirs, at: facts.span.from) {
        return CauseAnalysis.SameNameService(
          location: "\(cluster.names.namespace(other)) / \(cluster.names.group(other))",
          isSeen: isSeen)
      }
    }
    return nil
  }

  /// Requests on other instances of the service that may have run at the same time: 1.x reads, changes and writes the
  /// whole list (docs/contributing/nacos.md, Storage).
  private func parallel(_ facts: OperationFacts, _ cluster: ClusterState) -> [Citation] {
    guard facts.isV1, facts.operation.kind == .offline else { return [] }
    return cluster.operations.of(facts.operation.service).filter { other in
      guard other.id != facts.operation.id, other.kind != .write, other.wasAccepted,
        other.instance != facts.operation.instance, let span = other.span
      else { return false }
      return span.from <= facts.span.to && span.to >= facts.span.from
    }.map { Citation($0.opener) }
  }

  private func grpcPublisher(_ facts: OperationFacts, _ cluster: ClusterState) -> Bool {
    guard facts.operation.kind.isRemoval, !facts.operation.instance.isNone else { return false }
    return facts.replays.contains { replay in
      replay.heldByConnection(facts.operation, at: facts.span.from, cluster.names)
    }
  }

  private func unknownClient(_ operation: Operation, _ cluster: ClusterState) -> Citation? {
    guard operation.kind.isRemoval, let span = operation.span, !operation.instance.isNone else {
      return nil
    }
    let address = cluster.names.address(operation.instance)
    return cluster.recent.unknownRemovals.first {
      $0.node == span.node && cluster.names.address($0.client) == address
        && $0.at >= span.from - 2 * Tolerance.requestLine
        && $0.at <= span.to + 2 * Tolerance.requestLine
    }?.citation
  }

  private func sharesAddress(_ facts: OperationFacts, _ cluster: ClusterState) -> Bool {
    let operation = facts.operation
    let clients = facts.returnedClients
    guard clients.contains(where: cluster.names.isConnection) else { return false }
    let republished = clients.contains { cluster.clients.republished($0, operation.service) != nil }
    if republished { return true }
    let ip = operation.target.host(cluster.names)
    return cluster.named.of(operation.service, at: ip).count > 1
  }

  /// True if the reappeared instance was registered again by its own connection, rather than restored by a peer.
  private func isPublishedByItself(_ facts: OperationFacts, _ cluster: ClusterState) -> Bool {
    guard let first = facts.firstReturn else { return false }
    // Clock uncertainty can put a copy's timestamp before the original's.
    let window = facts.span.from...first + Tolerance.listRebuild
    return facts.returnedClients.contains { client in
      if let again = cluster.clients.republished(client, facts.operation.service),
        window.contains(again)
      {
        return true
      }
      return facts.replays.contains { replay in
        cluster.clients.isNative(client, on: replay.node)
          && replay.transitions.contains {
            $0.client == client && window.contains($0.changedAt) && $0.kind.isArrival
          }
      }
    }
  }

  /// Copies of the operation's client that a node fetched from a peer between the removal and the return.
  private func verifies(_ facts: OperationFacts, _ cluster: ClusterState) -> [Citation] {
    // A newer connection is not a copy of the removed instance.
    let newest = facts.span.to.milliseconds + NacosTiming.clientReconnect
    return facts.returns.flatMap { one -> [Citation] in
      let before = (one.loggedAt - Tolerance.sameRequest)...(one.loggedAt + Tolerance.oneChange)
      return cluster.recent.installed.filter {
        $0.node == one.node && before.contains($0.at)
          && cluster.names.epochMilliseconds($0.client) <= newest
          && facts.operation.isAbout($0.client, cluster.names)
      }.map(\.citation)
    }
  }

  /// Pre-vote lines of lagging nodes during the operation, in the raft group that carries it.
  private func stuck(_ facts: OperationFacts, _ cluster: ClusterState) -> [Citation] {
    guard facts.operation.kind != .write, let group = facts.channel.group else { return [] }
    let behind = facts.deliveries.filter {
      $0.state == .notApplied || ($0.delayLow ?? 0) > facts.limit
    }
    let nodes = behind.map(\.node) + facts.returns.map(\.node)
    guard !nodes.isEmpty else { return [] }
    let (from, to) = (facts.span.from - Tolerance.raftNotice, facts.end)
    let votes = cluster.recent.preVotes.filter { vote in
      vote.at >= from && vote.at <= to && nodes.contains(vote.node)
        && cluster.names.text(vote.group) == group.rawValue
    }
    return votes.suffix(3).map(\.citation)
  }

  /// Reads of the service's console page that a node answered after the operation but before it showed the change.
  func staleReads(_ facts: OperationFacts, _ cluster: ClusterState) -> [CauseAnalysis.StaleRead] {
    guard facts.operation.wasAccepted, facts.isApplied else { return [] }
    var found: [CauseAnalysis.StaleRead] = []
    let pages = cluster.recent.pages(of: facts.operation.service).filter { $0.status == 200 }
    for delivery in facts.deliveries where delivery.reconnectedAt == nil && !pages.isEmpty {
      guard let visible = delivery.to else { continue }
      let reads = pages.filter { $0.node == delivery.node }
      guard
        let read = reads.first(where: {
          $0.began + NacosTiming.accessLogResolution > facts.span.to && $0.began <= visible
            && $0.ended + NacosTiming.accessLogResolution > facts.span.from
            && $0.ended >= Instant(facts.span.to.milliseconds - NacosTiming.accessLogResolution)
        })
      else { continue }
      let before = reads.last { $0.ended < facts.span.from }
      let after = reads.first { $0.began > visible + NacosTiming.accessLogResolution }
      let same =
        (before.map { $0.size == read.size } ?? false)
        && (after.map { $0.size != read.size } ?? true)
      found.append(
        CauseAnalysis.StaleRead(node: delivery.node, same: same, citation: read.citation))
    }
    return found
  }

  private func skew(_ cluster: ClusterState) -> Int64? {
    var largest: Int64 = 0
    for node in cluster.servers {
      guard let bound = cluster.clocks.bounds(of: node) else { return nil }
      // Include the uncertainty of the estimate.
      largest = max(largest, Int64(max(abs(bound.low), abs(bound.high))))
    }
    return largest
  }

  /// `owner-moved`: another node became responsible for the instance around the operation.
  ///
  /// The owner is a hash over the healthy members (`DistroMapper`), by service on 1.x and by ip:port later; what is
  /// published over gRPC belongs to the node that holds the connection, and what raft carries has no owner.
  func ownerMoved(_ facts: OperationFacts, _ cluster: ClusterState) -> Finding? {
    let operation = facts.operation
    guard !facts.memberChanges.isEmpty, !operation.instance.isNone, operation.via != .grpc,
      !operation.isServerError,
      facts.channel == .distro, facts.isV1 || !(facts.beats.isEmpty && facts.posts.isEmpty)
    else { return nil }
    let tag = cluster.requests.ownerTag(operation.service, operation.instance, isV1: facts.isV1)
    // A much later owner change is irrelevant if the operation was applied everywhere in time and stayed in force.
    let isOdd = facts.isLate || !facts.returns.isEmpty || !operation.wasAccepted
    let until = facts.span.to + (isOdd ? Tolerance.ownerChange : Tolerance().split)
    var moved: [Membership.MemberListChange] = []
    var owners: (before: String, after: String)?
    for change in facts.memberChanges where change.at <= until {
      guard let before = Membership.owner(of: tag, among: change.old),
        let after = Membership.owner(of: tag, among: change.new), before != after
      else { continue }
      moved.append(change)
      if owners == nil { owners = (before, after) }
    }
    guard let owners, let first = moved.first, let last = moved.last else { return nil }
    return Finding(
      rule: .ownerMoved, severity: .notice, verdict: .proved, began: min(first.at, facts.span.from),
      ended: max(last.at, facts.span.to), from: cluster.node(of: owners.before) ?? .none,
      to: cluster.node(of: owners.after) ?? .none, affected: Set(moved.map(\.node)).sorted(),
      measured: [.changes: Int64(moved.count)], evidence: moved.prefix(4).map(\.citation),
      detail: owners.after)
  }
}
