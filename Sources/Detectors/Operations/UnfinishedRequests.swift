package import Cluster
import Events
import Primitives

/// Turns the last request for each instance into an issue if a stale listing is left of it, or its outcome is unknown.
package struct UnfinishedRequests {
  /// Maximum number of candidate instances to name for a failed console click.
  private static let maxCandidates = 3

  /// Requests that failed without a retry, were undone, or have an unknown outcome.
  package private(set) var open: [UnresolvedIssue] = []

  /// The failed clicks that were probably repeated, which matter only in a question about one of their instances.
  package private(set) var retried: [UnresolvedIssue] = []

  private struct TargetKey: Hashable {
    var service: ServiceID
    var instance: InstanceID
    var client: ClientID

    init(_ operation: borrowing Operation) {
      (service, instance) = (operation.service, operation.instance)
      client = operation.instance.isNone ? operation.client : .none
    }
  }

  private let cluster: ClusterState
  private let results: [OperationResult]
  private let end: Instant
  private let records: InstanceRecords
  /// Index in `operationResults` of the last request for each instance.
  private var last: [TargetKey: Int] = [:]
  /// Successful writes with an unknown instance, sorted by end time.
  private let hidden: [(span: Operation.ProcessingPeriod, service: ServiceID, id: Int)]
  /// The gRPC requests of each service, sorted by time.
  private lazy var clientRequests = Dictionary(
    grouping: results.borrowed.indices { $0.operation.via == .grpc },
    by: { results[$0].operation.service }
  ).mapValues { indices -> [(at: Instant, client: ClientID)] in
    let requests = indices.map {
      (at: results[$0].operation.opener.at, client: results[$0].operation.client)
    }
    return requests.sorted { $0.at < $1.at }
  }
  /// Ids of the operations whose instance no node lists any more.
  private var done: Set<Int> = []
  /// When the provider of an operation left all nodes or was replaced at its address; the distant past if not known.
  private var departures: [Int: Instant] = [:]
  /// Ids of the offlines whose instance a node still holds and hides, and which can therefore still be undone.
  private(set) var offlinesInForce: Set<Int> = []
  /// By the id of an undone operation, the ids of the requests that may have put its instance online.
  private var possibleOnlines: [Int: [Int]] = [:]

  /// Evaluates the requests against the cluster state at `cluster.closing`.
  package init(
    _ operationResults: [OperationResult], _ cluster: ClusterState, records: InstanceRecords? = nil
  ) {
    self.cluster = cluster
    self.results = operationResults
    end = cluster.closing
    if let records, records.history.moment == end {
      self.records = records
    } else {
      let history = ClusterHistory(cluster, problems: records?.history.problems ?? [], until: end)
      self.records = InstanceRecords(
        history, store: records?.store ?? ListingStore(), operationResults)
    }
    hidden = operationResults.borrowed.filter {
      $0.operation.kind == .write && $0.operation.wasAccepted
    }
    .compactMap { one in one.operation.span.map { ($0, one.operation.service, one.operation.id) } }
    .sorted { $0.span.to < $1.span.to }
    for index in operationResults.borrowed.indices(where: { isRequest($0.operation) }) {
      let key = TargetKey(operationResults[index].operation)
      if let held = last[key], began(held) > began(index) { continue }
      last[key] = index
    }
    // Service by service, so that each is replayed once.
    for (_, index) in last.sorted(by: {
      ($0.key.service.rawValue, $0.value) < ($1.key.service.rawValue, $1.value)
    }) {
      let operationResult = operationResults[index]
      if operationResult.operation.kind.hides, let one = stillShown(operationResult) {
        open.append(one)
      }
      if operationResult.operation.isImplicitOnline, let one = putOnline(operationResult) {
        open.append(one)
      }
    }
    explainReturns()
    let clicks = operationResults.indices.filter {
      operationResults[$0].operation.kind == .write && !operationResults[$0].operation.wasAccepted
    }
    if !clicks.isEmpty {
      let retries = ClickRetries(operationResults)
      for issue in clicks.flatMap({ failedClick($0, retries) }) {
        if issue.isRetried { retried.append(issue) } else { open.append(issue) }
      }
    }
    for result in operationResults.borrowed.filter({ $0.operation.isUnnamedOffline }) {
      if let one = laggingClick(result) {
        open.append(one)
      } else {
        done.insert(result.operation.id)
      }
    }
  }

  private func began(_ index: Int) -> Instant {
    results.borrowed.withElement(at: index) { $0.operation.span?.from ?? .distantPast }
  }

  /// True if an operation expresses the intended state of an instance.
  private func isRequest(_ operation: borrowing Operation) -> Bool {
    guard let span = operation.span, !operation.service.isNone else { return false }
    // Clients deregister when everything is shut down, and an online that failed changed nothing.
    if operation.kind == .deregister { return span.from <= end }
    return operation.kind.hides
      || operation.kind == .online && operation.wasAccepted && operation.miss == nil
  }

  /// The findings of an operation, marked as healed if a later request superseded it or no node lists the instance any
  /// more.
  package func findings(of operationResult: OperationResult) -> [Finding] {
    operationResult.findings.map { finding in
      guard finding.healed == false else { return finding }
      var over = finding
      over.healed = true
      if let next = replacement(of: operationResult.operation, finding.rule) {
        over.ended = max(finding.began, next)
        return over
      }
      if finding.rule == .operationMissedTarget,
        isRegisteredAgain(operationResult.operation) || isGoneSinceStart(operationResult.operation)
      {
        return over
      }
      let id = operationResult.operation.id
      switch finding.rule {
      // These are about an instance that is hidden.
      case .offlineInherited, .offlineRecordExpired:
        guard let left = departures[id] else { return finding }
        over.ended = max(finding.ended, left)
        return over
      // This is about another instance than the request named.
      case .operationMissedTarget: return finding
      default: return done.contains(id) ? over : finding
      }
    }
  }

  /// The ids of the later requests on which the judgement of an operation rests.
  ///
  /// A live run must keep them as long as the operation, or what they excuse would become a task.
  /// - Complexity: O(results)
  func context(of operation: Operation) -> [Int] {
    guard let span = operation.span else { return [] }
    let latest = last[TargetKey(operation)].map { results[$0].operation.id }
    let click = firstClick(on: operation.service, after: span.to)
    let deregistration = results.borrowed.first {
      $0.operation.via == .grpc && $0.operation.service == operation.service
        && $0.operation.opener.at >= span.from
        && operation.isAbout($0.operation.client, cluster.names)
    }
    let single = operation.kind.hides ? [latest, click, deregistration?.operation.id] : [latest]
    return single.compactMap(\.self) + possibleOnlines[operation.id, default: []]
  }

  /// True if a deregistered client registered again, or may have after a restart that the access logs do not cover.
  private func isRegisteredAgain(_ operation: Operation) -> Bool {
    guard operation.kind == .deregister, !operation.instance.isNone else { return false }
    return cluster.operations[operation.id].postedAgainAt != nil
      || cluster.servers.allSatisfy {
        let start = cluster.nodes[$0].processStart
        return cluster.coverage.shows(.access, on: $0, at: start, proof: .end) == .endsEarlier
      }
  }

  /// The first registration that came too long after a removal to be a failure of it.
  private func newStart(after operation: Operation) -> Instant? {
    cluster.requests.registrationTimes(after: operation.id).first {
      $0 > cluster.requests.windowEnd(operation)
    }
  }

  /// True if all nodes restarted after a removal missed its instance, and none lists it now.
  private func isGoneSinceStart(_ operation: Operation) -> Bool {
    operation.miss != nil && done.contains(operation.id)
      && cluster.servers.allSatisfy { cluster.nodes[$0].processStart > operation.span?.to ?? end }
  }

  /// The time at which a later request superseded an operation, or nil.
  ///
  /// It must target the same instance or, if the operation missed, the same address.
  private func replacement(of operation: Operation, _ rule: Rule) -> Instant? {
    if let next = operation.closedAt ?? newStart(after: operation) { return next }
    let names = cluster.names
    let keys =
      rule != .operationMissedTarget
      ? [TargetKey(operation)]
      : last.keys.filter {
        !$0.instance.isNone && names.address($0.instance) == names.address(operation.instance)
          && names.serviceName($0.service) == names.serviceName(operation.service)
      }
    return keys.compactMap { last[$0] }.filter { results[$0].operation.wasAccepted }
      .map(began).filter { $0 > operation.span?.from ?? end }.min()
  }

  // MARK: instances that should be gone

  /// The final state of a request's instance on the running nodes that logged its service.
  private struct Ending {
    let record: InstanceRecord
    /// A node that lacks the request still counts after the connection to it is lost.
    let nodes: [NodeID]
    let service: ServiceHistory

    func nodes(where fits: (ListingStep) -> Bool) -> [NodeID] {
      nodes.filter { fits(record.lastSteps[$0]) }
    }
  }

  private func ending(of operation: Operation, pendingOn pending: [NodeID] = []) -> Ending {
    let service = records.service(operation.service)
    let nodes = service.replays.map(\.node).filter { node in
      records.history.nodes[node].isRunning(at: end)
        || pending.contains(node) && cluster.coverage.isDisconnected(node, at: end)
    }
    return Ending(record: records.record(ofTarget: operation), nodes: nodes, service: service)
  }

  /// An issue that cites the last list of each node, or else its last line about the instance.
  private func issue(
    _ reason: UnresolvedIssue.Reason, of operation: Operation, on nodes: [NodeID], _ ending: Ending,
    since: Instant? = nil
  ) -> UnresolvedIssue {
    let start = min(operation.span?.from ?? end, end)
    let period = start...max(start, min(end, operation.closedAt ?? end))
    var issue = UnresolvedIssue(reason, of: operation, on: nodes, since: since)
    issue.evidence += nodes.compactMap {
      ending.service.lastList(on: $0, in: period)?.line
        ?? ending.record.lastSteps[$0].evidence.last { $0.at >= start }
    }
    return issue
  }

  private mutating func stillShown(_ result: OperationResult) -> UnresolvedIssue? {
    let operation = result.operation
    guard operation.closedBy?.hides != false, let span = operation.span else { return nil }
    var pending: [NodeID] = []
    result.deliveries.borrowed.visit { if $0.isPending { pending.append($0.node) } }
    let isDue =
      !operation.wasAccepted || !pending.isEmpty || span.to <= end - UnresolvedIssues.settling
    guard isDue else { return nil }
    if let twice = heldTwice(result) { return twice }
    // A return without a cause is reported by the finding of its wrong listing.
    let returns = result.returns.filter {
      result.fate.isUndone && $0.isListed && !$0.until.happened(by: end)
    }
    // A client that deregistered and is there again registered by itself, as at each deploy, unless a peer brought it back.
    if operation.kind == .deregister, returns.isEmpty {
      let isBehind = !pending.isEmpty || result.deliveries.borrowed.contains { $0.isBehind }
      guard result.hasFailed || isBehind, !isRegisteredAgain(operation) else { return nil }
    }
    guard newStart(after: operation) == nil else { return nil }
    let ending = ending(of: operation, pendingOn: pending)
    let listing = ending.nodes.filter { mayList(operation, on: $0, ending) }
    let stale = listing.isEmpty && pending.isEmpty ? [] : staleListings(after: result, ending)
    if stale.isEmpty, returns.isEmpty {
      let unproved = ending.nodes { $0.state.isListed != false && $0.reason != .tooRecent }.filter(
        pending.contains)
      if !unproved.isEmpty { return issue(.neverArrived, of: operation, on: unproved, ending) }
    }
    guard !stale.isEmpty || !listing.isEmpty else { return unknown(result, returns, ending) }
    return issue(
      of: result, returns, stale, on: stale.isEmpty ? listing : stale.map(\.node), ending)
  }

  private func staleListings(after result: OperationResult, _ ending: Ending) -> [WrongListing] {
    // A node that has a leader again catches up at once.
    let nodes = ending.nodes { $0.reason != .tooRecent }
    return ending.record.lastStaleListings(after: result, records.history)
      .filter { nodes.contains($0.node) }.preferring(\.isCertain)
  }

  /// True if a node lists the target of a request or, after one that changed nothing, is not known to lack it.
  private func mayList(_ operation: Operation, on node: NodeID, _ ending: Ending) -> Bool {
    let step = ending.record.lastSteps[node]
    guard operation.miss == .kind else { return step.isStillListed }
    // A restarted node restores persistent instances without a line.
    let mayBeRestored = ending.service.replays.contains { $0.node == node && $0.namesNoPublisher }
    return mayBeRestored || !step.isKnownUnlisted
  }

  /// The issue for the nodes that hold the earlier connection of a provider that has deregistered.
  private func heldTwice(_ result: OperationResult) -> UnresolvedIssue? {
    let operation = result.operation
    guard operation.via == .grpc, cluster.clients.isReconnect(operation.client) else { return nil }
    let ending = ending(of: operation)
    let nodes = ending.nodes { $0.state.isListed == true && $0.reason == .heldTwice }
    guard !nodes.isEmpty else { return nil }
    var open = issue(.heldTwice, of: operation, on: nodes, ending)
    let host = cluster.names.ip(operation.client)
    open.isCertain = staleListings(after: result, ending).contains(where: \.isCertain)
    open.subject.instance = cluster.named.only(operation.service, at: host) ?? .none
    return open
  }

  /// The issue for a request whose target these nodes list; only a stale listing or a failure makes it certain.
  private mutating func issue(
    of result: OperationResult, _ returns: [Return], _ stale: [WrongListing], on nodes: [NodeID],
    _ ending: Ending
  ) -> UnresolvedIssue? {
    let operation = result.operation
    let requestEnd = operation.span?.to ?? end
    let (reason, since) = reason(result, returns, on: nodes, ending)
    if reason == .registeredAgain, operation.kind == .offline, isReplaced(operation, at: since) {
      departures[operation.id] = since
      return nil
    }
    var open = issue(reason, of: operation, on: nodes, ending, since: since)
    open.evidence.insert(contentsOf: returns.flatMap(\.evidence), at: 1)
    // gRPC ports are not logged, so the request may have meant another instance on the same host.
    let host = cluster.names.ip(operation.instance)
    let isAlone =
      operation.instance.isNone || cluster.named.of(operation.service, at: host).count < 2
    guard isAlone || reason != .withoutEffect else { return nil }
    let isPending =
      reason == .neverArrived
      && nodes.contains {
        result.deliveries[$0].isPending || ending.record.lastSteps[$0].reason == .noLeader
      }
    let isRefuted = !isPending && nodes.contains { !result.deliveries[$0].isBehind }
    if reason == .withoutEffect || reason == .neverArrived, operation.kind != .delete, isRefuted {
      // It took effect and came back after its window, unless a later click put it online.
      let wasApplied = nodes.allSatisfy { result.deliveries[$0].state == .applied }
      guard operation.kind == .offline, end - requestEnd > OperationStore.window, wasApplied,
        !isClicked(operation.service, after: requestEnd)
      else { return nil }
      guard !isReplaced(operation, at: end) else {
        departures[operation.id] = .distantPast
        return nil
      }
      open.reason = .registeredAgain
      return open
    }
    // After a restart, only the node's own lines show what it holds.
    let isLeftByFailure =
      result.hasFailed
      && nodes.contains {
        ending.record.lastSteps[$0].isStillListed || cluster.nodes[$0].processStart <= requestEnd
      }
    // Without pushed lists, a later click that took it offline would go unseen.
    let showsOfflines = ending.service.replays.contains {
      nodes.contains($0.node) && ($0.state.delivered >= 0 || $0.isV1)
    }
    let mayBeOther = !isAlone || !showsOfflines && isClicked(operation.service, after: requestEnd)
    // The request that put it online may be in logs that were not read.
    let mayBeWanted =
      since != nil && cluster.coverage.unreadMemberCount(at: end) > 0
      || reason == .registeredAgain && operation.kind != .delete
    let isWrong =
      isLeftByFailure || result.fate.lostStateAt != nil || stale.contains(where: \.isCertain)
    let isProved = isWrong && !mayBeWanted
    open.isCertain = isProved && (isPending || !mayBeOther) && operation.identified >= .likely
    if reason == .undone, !isProved {
      // The lines of one node say nothing about the others if the cause is unknown.
      open.nodes = nodes.preferring { ending.record.lastSteps[$0].certainty == .logged }
      open.isGuess = result.fate.verdict ?? .possible < .likely
    }
    return open
  }

  /// True if the provider deregistered after its offline and before `arrival`, as in a deployment that reuses its address.
  private mutating func isReplaced(_ offline: Operation, at arrival: Instant?) -> Bool {
    guard let from = offline.span?.from, let arrival else { return false }
    let (all, end) = (clientRequests[offline.service] ?? [], max(from, arrival))
    return all[all.partitioningIndex { $0.at >= from }..<all.partitioningIndex { $0.at > end }]
      .contains { offline.isAbout($0.client, cluster.names) }
  }

  /// The task for nodes that have not applied an offline of which only the service is known, or nil.
  private mutating func laggingClick(_ operationResult: OperationResult) -> UnresolvedIssue? {
    var lagging = operationResult.deliveries.filter(\.isPending).map(\.node)
    guard !lagging.isEmpty else { return nil }
    // Its instance may have been identified since the click was judged.
    let click = cluster.operations[operationResult.operation.id]
    let ending = ending(of: click, pendingOn: lagging)
    lagging = ending.nodes { !$0.isKnownUnlisted }.filter(lagging.contains)
    let certain = ending.nodes(where: \.isStillListed).filter(lagging.contains)
    guard !lagging.isEmpty, !certain.isEmpty || end < cluster.requests.windowEnd(click) else {
      return nil
    }
    var open = UnresolvedIssue(.neverArrived, of: click)
    (open.nodes, open.isCertain) = (certain.isEmpty ? lagging : certain, !certain.isEmpty)
    return open
  }

  /// An issue to check if the operation went wrong and the instance's final state is unknown; otherwise nil.
  private mutating func unknown(_ result: OperationResult, _ returns: [Return], _ ending: Ending)
    -> UnresolvedIssue?
  {
    let operation = result.operation
    // A node drops the copy of a closed connection by itself, so only lines that still show it make a task.
    let behind = operation.via == .grpc ? [] : result.deliveries.filter(\.isBehind)
    let wrong = returns.map(\.node) + behind.map(\.node)
    if !ending.nodes.isEmpty, ending.nodes(where: \.isHeld).isEmpty {
      let left = ending.nodes.map { ending.record.lastSteps[$0].from }.max() ?? .distantPast
      departures[operation.id] = min(end, left)
    }
    let unknown = ending.nodes { !$0.isKnownUnlisted && $0.reason != .tooRecent }.filter(
      wrong.contains)
    if !unknown.isEmpty, operation.kind != .offline || !isReplaced(operation, at: end) {
      return issue(.unknown, of: operation, on: unknown, ending, since: returns.map(\.from).min())
    }
    if operation.kind == .offline, !ending.nodes(where: { $0.state == .offline }).isEmpty {
      offlinesInForce.insert(operation.id)
    }
    let isUnapplied = !operation.wasAccepted && !result.deliveries.contains { $0.state == .applied }
    if !ending.nodes(where: \.isKnownUnlisted).isEmpty || hasDisconnected(after: operation) {
      done.insert(operation.id)
    } else if result.fate.hadNoEffect {
      return issue(.nothingRemoved, of: operation, on: ending.nodes, ending)
    } else if isUnapplied, operation.kind != .deregister, !isReplaced(operation, at: end) {
      return issue(.unknown, of: operation, on: ending.nodes, ending)
    }
    return nil
  }

  /// True if the gRPC connections of the target's host have all ended since a request.
  private func hasDisconnected(after operation: Operation) -> Bool {
    guard !operation.instance.isNone, let span = operation.span else { return false }
    return records.history.lives.hasDisconnected(
      cluster.names.ip(operation.instance), after: span.to)
  }

  /// Whether somebody made a click after `moment` that may have been about `service`.
  private func isClicked(_ service: ServiceID, after moment: Instant) -> Bool {
    firstClick(on: service, after: moment) != nil
  }

  private func firstClick(on service: ServiceID, after moment: Instant) -> Int? {
    hidden[hidden.partitioningIndex { $0.span.to > moment }...].first {
      $0.service.isNone || $0.service == service
    }?.id
  }

  /// The reason why the instance is still listed, and when it reappeared, if it did.
  private func reason(
    _ result: OperationResult, _ returns: [Return], on nodes: [NodeID], _ ending: Ending
  )
    -> (UnresolvedIssue.Reason, Instant?)
  {
    // A failed request removed nothing, so nothing came back.
    if !result.operation.wasAccepted { return (.failed, nil) }
    switch result.operation.miss {
    case .kind: return (.otherKind, nil)
    case .cluster: return (.otherCluster, nil)
    case .twin: return (.twin, nil)
    case nil: break
    }
    // A node that dropped the instance and got it back still lacks the offline until Raft reaches it.
    let isNeverArrived = nodes.allSatisfy { node in
      let delivery = result.deliveries[node]
      let lacksLeader = ending.record.lastSteps[node].reason == .noLeader
      return delivery.isPending || delivery.lackedMs > Tolerance.usualSync && lacksLeader
    }
    if isNeverArrived { return (.neverArrived, nil) }
    // On a shared host, the node that shows the return may not be the one that certainly lists the instance.
    let own = returns.preferring { nodes.contains($0.node) }
    if let first = own.map(\.from).min() {
      let isNew =
        own.allSatisfy(\.isRegistration) && !result.fate.isUndoneByPeer
        && result.fate.lostStateAt == nil
      return (isNew ? .registeredAgain : .undone, first)
    }
    if result.fate.hadNoEffect { return (.withoutEffect, nil) }
    if let expiry = result.fate.lostStateAt {
      return (
        .undone, max(expiry, nodes.compactMap { ending.record.tracks[$0].since }.min() ?? expiry)
      )
    }
    // Only the line that removed the instance shows a request over gRPC.
    let wasDone =
      result.operation.via == .grpc
      || result.deliveries.contains { $0.state == .applied && !nodes.contains($0.node) }
    return (wasDone ? .neverArrived : .withoutEffect, nil)
  }

  /// Drops the issues for reappeared instances if as many write requests at that time may have put them online.
  ///
  /// With fewer writes, all are kept as uncertain, since the unexplained one cannot be identified.
  private mutating func explainReturns() {
    let returns = open.filter { $0.reason == .undone }.map(\.since).sorted()
    for one in open where one.reason == .undone {
      possibleOnlines[one.operation] = writes(before: one)
    }
    open = open.compactMap { [possibleOnlines] one in
      guard one.reason == .undone else { return one }
      let writes = possibleOnlines[one.operation, default: []].count
      let together =
        returns.partitioningIndex { $0 > one.since + Tolerance.listAfterWrite }
        - returns.partitioningIndex { $0 >= one.since - Tolerance.listAfterWrite }
      var one = one
      one.isCertain = one.isCertain && writes == 0
      return writes >= together ? nil : one
    }
  }

  /// The ids of the requests that may have put an instance online just before it reappeared.
  ///
  /// These are unidentified clicks, and onlines on the same host, which list sizes cannot distinguish.
  private func writes(before one: UnresolvedIssue) -> [Int] {
    let time = (one.since - UnresolvedIssues.settling)...(one.since + Tolerance.sameMoment)
    let clicks = hidden[hidden.partitioningIndex { $0.span.to >= time.lowerBound }...]
      .prefix { $0.span.to <= time.upperBound + UnresolvedIssues.settling }
      .filter {
        $0.span.from <= time.upperBound
          && ($0.service.isNone || $0.service == one.subject.service)
      }
    let names = cluster.names
    let host = names.ip(one.subject.instance)
    let onlines = cluster.operations.of(one.subject.service).filter { other in
      guard other.kind == .online, other.wasAccepted, let span = other.span else { return false }
      return time.overlaps(span.from...span.to) && names.ip(other.instance) == host
    }
    return clicks.map(\.id) + onlines.map(\.id)
  }

  /// An issue for an offline instance that an unrelated update put online, perhaps by accident.
  private mutating func putOnline(_ operationResult: OperationResult) -> UnresolvedIssue? {
    let operation = operationResult.operation
    let ending = ending(of: operation)
    let nodes = ending.nodes(where: \.isStillListed)
    return nodes.isEmpty
      ? nil
      : issue(.updated, of: operation, on: nodes, ending, since: Citation(operation.opener).at)
  }

  // MARK: clicks that failed

  /// One issue per possible target of a failed, unidentified console click that is still online.
  ///
  /// Once one of them has gone, it may have been the target, so the task names only the service.
  private mutating func failedClick(_ index: Int, _ retries: ClickRetries) -> [UnresolvedIssue] {
    let click = results[index].operation
    guard let span = click.span else { return [] }
    let service = click.candidates.first?.service ?? click.service
    var unnamed = UnresolvedIssue(.unnamed, of: click)
    (unnamed.subject.service, unnamed.isRetried) = (service, retries.follow(click, in: service))
    guard !click.candidates.isEmpty else {
      return unnamed.isRetried && service.isNone ? [] : [unnamed]
    }
    var left: [UnresolvedIssue] = []
    let targets = click.candidates.filter { $0.kind == .offline }
    for candidate in targets {
      var meant = click
      (meant.kind, meant.service, meant.instance) = (.offline, service, candidate.instance)
      meant.client = candidate.instance.isNone ? candidate.client : .none
      // A later request for this instance is judged by itself.
      if let later = last[TargetKey(meant)], began(later) > span.from { continue }
      let ending = ending(of: meant)
      let nodes = ending.nodes(where: \.isStillListed)
      if !nodes.isEmpty { left.append(issue(.unnamed, of: meant, on: nodes, ending)) }
    }
    let namesAll = left.count == targets.count && left.count <= UnfinishedRequests.maxCandidates
    guard unnamed.isRetried || namesAll || left.isEmpty else { return [unnamed] }
    let candidates = left.map(\.subject)
    for index in left.indices {
      left[index].candidates = unnamed.isRetried ? [] : candidates
      left[index].isRetried = unnamed.isRetried
    }
    return left
  }
}

extension OperationResult {
  /// True if the request got an error or named another instance.
  fileprivate var hasFailed: Bool { !operation.wasAccepted || operation.miss != nil }
}

extension ListingStep {
  /// A request that timed out is not known to have changed anything.
  fileprivate var isStillListed: Bool { state.isListed == true || reason == .failedWrite }

  fileprivate var isKnownUnlisted: Bool { state.isListed == false || reason == .neverRegistered }

  /// False if the instance has left the node, or none of its lines shows it any more.
  fileprivate var isHeld: Bool {
    state != .gone
      && ![.beforeLogs, .neverRegistered, .noNamingLog, .unnamedDeparture].contains(reason)
  }
}
