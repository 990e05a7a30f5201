package import Cluster
import Events
import Primitives

/// Compares the last request for each instance with what the running nodes list at the end of the logs.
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

  private mutating func stillShown(_ operationResult: OperationResult) -> UnresolvedIssue? {
    let operation = operationResult.operation
    guard operation.closedBy?.hides != false else { return nil }
    let hasFailed = !operation.wasAccepted
    var lagging: [NodeID] = []
    operationResult.deliveries.borrowed.visit { if $0.isPending { lagging.append($0.node) } }
    guard let span = operation.span,
      hasFailed || !lagging.isEmpty || span.to <= end - UnresolvedIssues.settling
    else {
      return nil
    }
    let back = operationResult.deliveries.borrowed.filter {
      $0.back != nil && !($0.backEnded?.changedAt).happened(by: end)
    }
    if operation.via == .grpc, cluster.clients.isReconnect(operation.client) {
      let twice = records.lastListings(after: operation).filter {
        $0.isShown == true && $0.reason == .heldTwice
      }
      if !twice.isEmpty {
        var open = UnresolvedIssue(.heldTwice, of: operation, twice, since: nil)
        open.isCertain = !cluster.clients.mayBeProxy(cluster.names.ip(operation.client))
        open.subject.instance =
          cluster.named.only(operation.service, at: cluster.names.ip(operation.client)) ?? .none
        return open
      }
    }
    // A client that deregistered and is there again registered by itself, as at each deploy, unless a peer brought it back.
    if operation.kind == .deregister, back.isEmpty {
      guard
        hasFailed || operation.miss != nil
          || operationResult.deliveries.borrowed.contains(where: { $0.isBehind || $0.isPending }),
        !isRegisteredAgain(operation)
      else { return nil }
    }
    guard newStart(after: operation) == nil else { return nil }
    let all = records.lastListings(after: operation, pendingOn: lagging)
    if let lag = lag(of: operationResult, all) { return lag }
    // An instance of the other kind exists even if no list shows it.
    let shown = all.filter { operation.miss == .kind ? $0.isShown != false : $0.isShown == true }
    guard !shown.isEmpty else { return unknown(operationResult, back, all) }
    let (reason, since) = reason(operationResult, back, shown)
    if reason == .registeredAgain, operation.kind == .offline, isReplaced(operation, at: since) {
      departures[operation.id] = since
      return nil
    }
    var open = UnresolvedIssue(reason, of: operation, shown, since: since)
    open.evidence.insert(contentsOf: back.flatMap { $0.back?.evidence ?? [] }, at: 1)
    // gRPC ports are not logged, so the request may have meant another instance on the same host.
    let host = cluster.names.ip(operation.instance)
    let isAlone =
      operation.instance.isNone || cluster.named.of(operation.service, at: host).count < 2
    guard isAlone || reason != .withoutEffect else { return nil }
    let isRefuted = operationResult.deliveries.contains {
      open.nodes.contains($0.node) && !$0.isBehind
    }
    if reason == .withoutEffect || reason == .neverArrived, operation.kind != .delete, isRefuted {
      let applied = operationResult.deliveries.filter { $0.state == .applied }.map(\.node)
      // It took effect and came back after its window, unless a later click put it online.
      guard operation.kind == .offline, end - span.to > OperationStore.window,
        open.nodes.allSatisfy(applied.contains), !isClicked(operation.service, after: span.to)
      else { return nil }
      guard !isReplaced(operation, at: end) else {
        departures[operation.id] = .distantPast
        return nil
      }
      open.reason = .registeredAgain
      return open
    }
    open.isCertain =
      isAlone && operation.identified >= .likely && isProved(reason, operationResult, back)
      // Without pushed lists, a later click that took it offline would go unseen.
      && (shown.contains(where: \.logsOfflines) || !isClicked(operation.service, after: span.to))
      // After a restart, only the node's own lines show what it holds.
      && shown.contains { $0.isShown == true || cluster.nodes[$0.node].processStart <= span.to }
    if reason == .undone, !isProved(reason, operationResult, back) {
      // The lines of one node say nothing about the others if the cause is unknown.
      if shown.contains(where: { $0.step.certainty == .logged }) {
        open.nodes = shown.filter({ $0.step.certainty == .logged }).map(\.node)
      }
      open.isGuess = !operationResult.findings.contains {
        $0.healed == false && $0.verdict >= .likely
      }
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

  /// The task for nodes that have not applied a successful operation; nil if there are none, or other nodes list the instance too.
  private func lag(of operationResult: OperationResult, _ standings: [LastListing])
    -> UnresolvedIssue?
  {
    let operation = operationResult.operation
    var (certain, possible): ([LastListing], [LastListing]) = ([], [])
    for standing in standings where standing.isShown != false {
      let delivery = operationResult.deliveries.first { $0.node == standing.node }
      // A node that dropped the instance and got it back still lacks the offline until raft reaches it.
      if let delivery,
        delivery.isPending
          || delivery.lackedMs > Tolerance.usualSync && standing.reason == .noLeader
      {
        // A node that has a leader again catches up at once.
        if delivery.isCertain, standing.reason == .tooRecent { continue }
        if delivery.isCertain, standing.isShown == true {
          certain.append(standing)
        } else {
          possible.append(standing)
        }
      } else if standing.isShown == true, delivery?.state != .notEvaluable {
        return nil
      }
    }
    guard !certain.isEmpty || !possible.isEmpty else { return nil }
    var open = UnresolvedIssue(
      .neverArrived, of: operation, certain.isEmpty ? possible : certain, since: nil)
    open.isCertain = !certain.isEmpty && operation.identified >= .likely
    return open
  }

  /// The task for nodes that have not applied an offline of which only the service is known, or nil.
  private mutating func laggingClick(_ operationResult: OperationResult) -> UnresolvedIssue? {
    var lagging = operationResult.deliveries.filter(\.isPending).map(\.node)
    guard !lagging.isEmpty else { return nil }
    // Its instance may have been identified since the click was judged.
    let click = cluster.operations[operationResult.operation.id]
    let behind = records.lastListings(after: click, pendingOn: lagging).filter {
      $0.isShown != false
    }
    lagging = lagging.filter(behind.map(\.node).contains)
    let certain = behind.filter { $0.isShown == true }.map(\.node).filter(lagging.contains)
    guard !lagging.isEmpty, !certain.isEmpty || end < cluster.requests.windowEnd(click) else {
      return nil
    }
    var open = UnresolvedIssue(.neverArrived, of: click, [], since: nil)
    (open.nodes, open.isCertain) = (certain.isEmpty ? lagging : certain, !certain.isEmpty)
    return open
  }

  /// True if the reason is certain enough for a task.
  private func isProved(
    _ reason: UnresolvedIssue.Reason, _ operationResult: OperationResult, _ back: [Delivery]
  ) -> Bool {
    guard reason == .undone || reason == .registeredAgain else { return true }
    // The request that put it online may be in logs that were not read.
    guard cluster.coverage.unreadMemberCount(at: end) == 0 else { return false }
    if reason == .registeredAgain { return operationResult.operation.kind == .delete }
    if operationResult.fate.lostStateAt != nil { return true }
    // Only naming-server.log tells a lost offline from one that Nacos deleted after its instance had left.
    guard
      operationResult.operation.kind != .offline
        || back.contains(where: { cluster.coverage.has(.namingServer, on: $0.node) })
    else { return false }
    // A reappeared gRPC instance may have another port, unless a line names the cause.
    return !back.contains { $0.back.map { cluster.names.isConnection($0.client) } ?? false }
      || operationResult.findings.contains { $0.severity == .critical && $0.verdict >= .likely }
  }

  /// An issue to check if the operation went wrong and the instance's final state is unknown; otherwise nil.
  private mutating func unknown(
    _ operationResult: OperationResult, _ back: [Delivery],
    _ standings: [LastListing]
  ) -> UnresolvedIssue? {
    let operation = operationResult.operation
    // A node drops the copy of a closed connection by itself, so only lines that still show it make a task.
    let behind = operation.via == .grpc ? [] : operationResult.deliveries.filter(\.isBehind)
    let wrong = (back + behind).map(\.node)
    if !standings.isEmpty, !standings.contains(where: \.isHeld) {
      departures[operation.id] = min(end, standings.compactMap(\.since).max() ?? .distantPast)
    }
    let unknown = standings.filter {
      $0.isShown == nil && $0.reason != .tooRecent && wrong.contains($0.node)
    }
    if !unknown.isEmpty, operation.kind != .offline || !isReplaced(operation, at: end) {
      return UnresolvedIssue(
        .unknown, of: operation, unknown, since: back.compactMap(\.back?.from).min())
    }
    if operation.kind == .offline, standings.contains(where: { $0.step.state == .offline }) {
      offlinesInForce.insert(operation.id)
    }
    if standings.contains(where: { $0.isShown == false })
      || hasDisconnected(after: operation)
    {
      done.insert(operation.id)
    } else if operationResult.fate.hadNoEffect {
      return UnresolvedIssue(.nothingRemoved, of: operation, standings, since: nil)
    } else if !operation.wasAccepted, operation.kind != .deregister,
      !operationResult.deliveries.contains(where: { $0.state == .applied }),
      !isReplaced(operation, at: end)
    {
      return UnresolvedIssue(.unknown, of: operation, standings, since: nil)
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
    _ operationResult: OperationResult, _ back: [Delivery],
    _ standings: [LastListing]
  ) -> (UnresolvedIssue.Reason, Instant?) {
    // A failed request removed nothing, so nothing came back.
    if !operationResult.operation.wasAccepted { return (.failed, nil) }
    switch operationResult.operation.miss {
    case .kind: return (.otherKind, nil)
    case .cluster: return (.otherCluster, nil)
    case .twin: return (.twin, nil)
    case nil: break
    }
    let shown = Set(standings.map(\.node))
    // On a shared host, the node that shows the return may not be the one that certainly lists the instance.
    let own = back.filter { shown.contains($0.node) }
    let returned = (own.isEmpty ? back : own).compactMap(\.back)
    if let first = returned.map(\.from).min() {
      let isNew =
        returned.allSatisfy { $0.kind == .appeared }
        && !operationResult.findings.contains { $0.rule == .undoneByPeer && $0.verdict >= .likely }
      return (isNew ? .registeredAgain : .undone, first)
    }
    if operationResult.fate.hadNoEffect {
      return (.withoutEffect, nil)
    }
    if let expiry = operationResult.fate.lostStateAt {
      return (.undone, max(expiry, standings.compactMap(\.since).min() ?? expiry))
    }
    // Only the line that removed the instance shows a request over gRPC.
    let wasDone =
      operationResult.operation.via == .grpc
      || operationResult.deliveries.contains {
        $0.state == .applied && !shown.contains($0.node)
      }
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
    let shown = records.lastListings(after: operation).filter { $0.isShown == true }
    return shown.isEmpty
      ? nil : UnresolvedIssue(.updated, of: operation, shown, since: Citation(operation.opener).at)
  }

  // MARK: clicks that failed

  /// One issue per possible target of a failed, unidentified console click that is still online.
  ///
  /// Once one of them has gone, it may have been the target, so the task names only the service.
  private mutating func failedClick(_ index: Int, _ retries: ClickRetries) -> [UnresolvedIssue] {
    let click = results[index].operation
    guard let span = click.span else { return [] }
    let service = click.candidates.first?.service ?? click.service
    var unnamed = UnresolvedIssue(.unnamed, of: click, [], since: nil)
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
      let shown = records.lastListings(after: meant).filter { $0.isShown == true }
      if !shown.isEmpty { left.append(UnresolvedIssue(.unnamed, of: meant, shown, since: nil)) }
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
