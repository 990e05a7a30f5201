/// Compares the last request for each instance with what the running nodes list at the end of the logs.
package struct LastRequests {
  /// Maximum number of candidate instances to name for a failed console click.
  private static let mostCandidates = 3
  /// Time after a failed click in which another from the same browser counts as a retry, in ms.
  private static let retry: Int64 = 300_000

  /// Requests that failed without a retry, were undone, or have an unknown outcome.
  package private(set) var open: [OpenEnd] = []

  private struct Key: Hashable {
    var service: ServiceID
    var instance: InstanceID
    var client: ClientID

    init(_ operation: borrowing Operation) {
      (service, instance) = (operation.service, operation.instance)
      client = operation.instance.isNone ? operation.client : .none
    }
  }

  private let world: World
  private let judgements: [Judgement]
  private let end: Instant
  private var known = KnownReplays()
  /// Index in `judgements` of the last request for each instance.
  private var last: [Key: Int] = [:]
  /// Successful writes with an unknown instance, sorted by end time.
  private let hidden: [(span: Operation.Span, service: ServiceID)]
  /// Ids of the operations whose instance no node lists any more.
  private var done: Set<Int> = []

  /// Evaluates the requests against the cluster state at `world.closing`.
  package init(_ judgements: [Judgement], _ world: World) {
    self.world = world
    self.judgements = judgements
    end = world.closing
    hidden = judgements.lazy.filter { $0.operation.kind == .write && $0.operation.status < 400 }
      .compactMap { one in one.operation.span.map { ($0, one.operation.service) } }
      .sorted { $0.span.to < $1.span.to }
    for place in judgements.indices where isRequest(judgements[place].operation) {
      let key = Key(judgements[place].operation)
      if let held = last[key], began(held) > began(place) { continue }
      last[key] = place
    }
    // Service by service, so that each is replayed once.
    for (_, place) in last.sorted(by: {
      ($0.key.service.rawValue, $0.value) < ($1.key.service.rawValue, $1.value)
    }) {
      let judgement = judgements[place]
      if judgement.operation.kind.hides, let one = stillShown(judgement) { open.append(one) }
      if judgement.operation.isOnlineUnasked, let one = putOnline(judgement) { open.append(one) }
    }
    explainReturns()
    for place in judgements.indices
    where judgements[place].operation.kind == .write && judgements[place].operation.status >= 400 {
      open += failedClick(place)
    }
    open += judgements.lazy.filter(\.operation.isUnnamedOffline).compactMap(laggingClick)
  }

  private func began(_ place: Int) -> Instant {
    judgements[place].operation.span?.from ?? .distantPast
  }

  /// True if an operation expresses the intended state of an instance.
  private func isRequest(_ operation: borrowing Operation) -> Bool {
    guard let span = operation.span, !operation.service.isNone else { return false }
    // Clients deregister when everything is shut down, and an online that failed changed nothing.
    if operation.kind == .deregister { return span.from <= end }
    return operation.kind.hides || operation.kind == .online && operation.status < 400
  }

  /// The findings of an operation, marked as healed if a later request superseded it or no node lists the instance any
  /// more.
  package func findings(of judgement: Judgement) -> [Finding] {
    judgement.findings.map { finding in
      guard finding.healed == false else { return finding }
      var over = finding
      over.healed = true
      if let next = replacement(of: judgement.operation, finding.rule) {
        over.ended = max(finding.began, next)
        return over
      }
      if judgement.operation.isUnnamedOffline, laggingClick(judgement) == nil { return over }
      if finding.rule == .operationMissedTarget,
        isRegisteredAgain(judgement.operation) || isGoneSinceStart(judgement.operation)
      {
        return over
      }
      // These are about an instance that is hidden, or about another one than the request named.
      let others: [Rule] = [.offlineInherited, .offlineRecordExpired, .operationMissedTarget]
      return done.contains(judgement.operation.id) && !others.contains(finding.rule)
        ? over : finding
    }
  }

  /// True if a deregistered client registered again, or may have after a restart that the access logs do not cover.
  private func isRegisteredAgain(_ operation: Operation) -> Bool {
    guard operation.kind == .deregister, !operation.instance.isNone else { return false }
    return world.registered.contains(operation.instance)
      || world.allNodes.map(world.state).allSatisfy {
        $0.hasAccess && $0.born > $0.end(of: .access)
      }
  }

  /// True if all nodes restarted after a removal missed its instance, and none lists it now.
  private func isGoneSinceStart(_ operation: Operation) -> Bool {
    operation.missesKind && done.contains(operation.id)
      && world.allNodes.allSatisfy { world.state(of: $0).born > operation.span?.to ?? end }
  }

  /// When a later request superseded an operation, or nil.
  ///
  /// It must target the same instance or, if the operation missed, the same address.
  private func replacement(of operation: Operation, _ rule: Rule) -> Instant? {
    if let next = operation.closedAt { return next }
    let names = world.names
    let keys =
      rule != .operationMissedTarget
      ? [Key(operation)]
      : last.keys.filter {
        !$0.instance.isNone && names.address($0.instance) == names.address(operation.instance)
          && names.serviceName($0.service) == names.serviceName(operation.service)
      }
    return keys.compactMap { last[$0] }.filter { judgements[$0].operation.status < 400 }
      .map(began).filter { $0 > operation.span?.from ?? end }.min()
  }

  // MARK: instances that should be gone

  private mutating func stillShown(_ judgement: Judgement) -> OpenEnd? {
    let operation = judgement.operation
    let hasFailed = operation.status >= 400
    let lagging = judgement.effects.filter(\.isLagging)
    guard let span = operation.span,
      hasFailed || !lagging.isEmpty || span.to <= end - OpenEnds.settling
    else {
      return nil
    }
    let back = judgement.effects.filter {
      $0.back != nil && $0.backEnded?.changedAt ?? .distantFuture > end
    }
    // A client that deregistered and is there again registered by itself, as at each deploy, unless a peer brought it back.
    if operation.kind == .deregister, back.isEmpty {
      guard
        hasFailed || operation.missesKind
          || judgement.effects.contains(where: { $0.isBehind || $0.isLagging }),
        !isRegisteredAgain(operation)
      else { return nil }
    }
    let applied = judgement.effects.filter { $0.state == .applied }.map(\.node)
    let all = world.standings(
      of: operation, applied: applied, lagging: lagging.map(\.node), at: end, &known)
    if let lag = lag(of: judgement, all) { return lag }
    // An instance of the other kind exists even if no list shows it.
    let shown = all.filter { operation.missesKind ? $0.isShown != false : $0.isShown == true }
    guard !shown.isEmpty else { return unknown(judgement, back, all) }
    let (reason, since) = reason(judgement, back, shown)
    var open = OpenEnd(reason, of: operation, shown, since: since)
    open.evidence.insert(contentsOf: back.flatMap { $0.back?.evidence ?? [] }, at: 1)
    // gRPC ports are not logged, so the request may have meant another instance on the same host.
    let host = world.names.ip(operation.instance)
    let isAlone = operation.instance.isNone || world.named(operation.service, at: host).count < 2
    guard isAlone || reason != .withoutEffect else { return nil }
    let isRefuted = judgement.effects.contains { open.nodes.contains($0.node) && !$0.isBehind }
    if reason == .withoutEffect || reason == .neverArrived, operation.kind != .delete, isRefuted {
      // It took effect and came back after its window, unless a later click put it online.
      guard operation.kind == .offline, end - span.to > Operations.window,
        open.nodes.allSatisfy(applied.contains), !isClicked(operation.service, after: span.to)
      else { return nil }
      open.reason = .registeredAgain
      return open
    }
    open.isCertain =
      isAlone && operation.identified >= .likely && isProved(reason, judgement, back)
      // Without pushed lists, a later click that took it offline would go unseen.
      && (shown.contains(where: \.tellsOfflines) || !isClicked(operation.service, after: span.to))
      // After a restart, only the node's own lines show what it holds.
      && shown.contains { $0.isShown == true || world.state(of: $0.node).born <= span.to }
    return open
  }

  /// The task for nodes that have not applied a successful operation; nil if there are none, or other nodes list the instance too.
  private func lag(of judgement: Judgement, _ standings: [World.Standing]) -> OpenEnd? {
    let operation = judgement.operation
    var (certain, possible): ([World.Standing], [World.Standing]) = ([], [])
    for standing in standings where standing.isShown != false {
      let effect = judgement.effects.first { $0.node == standing.node }
      // A node that dropped the instance and got it back still lacks the offline until raft reaches it.
      if let lag = effect?.lag,
        lag.until == nil || world.awaitsRaft(standing.node, for: operation, at: end)
      {
        if lag.isCertain, standing.isShown == true {
          certain.append(standing)
        } else {
          possible.append(standing)
        }
      } else if standing.isShown == true, effect?.state != .notEvaluable {
        return nil
      }
    }
    guard !certain.isEmpty || !possible.isEmpty else { return nil }
    var open = OpenEnd(
      .neverArrived, of: operation, certain.isEmpty ? possible : certain, since: nil)
    open.isCertain = !certain.isEmpty && operation.identified >= .likely
    return open
  }

  /// The task for nodes that have not applied an offline of which only the service is known, or nil.
  private func laggingClick(_ judgement: Judgement) -> OpenEnd? {
    let click = judgement.operation
    let lagging = judgement.effects.filter(\.isLagging).map(\.node)
    let certain = lagging.filter { world.awaitsRaft($0, for: click, at: end) }
    // After its window no list is compared with the click any more.
    guard !lagging.isEmpty, !certain.isEmpty || end < world.windowEnd(click) else { return nil }
    var open = OpenEnd(.neverArrived, of: click, [], since: nil)
    (open.nodes, open.isCertain) = (certain.isEmpty ? lagging : certain, !certain.isEmpty)
    return open
  }

  /// True if the reason is certain enough for a task.
  private func isProved(_ reason: OpenEnd.Reason, _ judgement: Judgement, _ back: [Effect]) -> Bool
  {
    guard reason == .undone || reason == .registeredAgain else { return true }
    // The request that put it online may be in logs that were not read.
    guard world.membership.mostMembers <= world.nodeCount else { return false }
    if reason == .registeredAgain { return judgement.operation.kind == .delete }
    // A reappeared gRPC instance may have another port, unless a line names the cause.
    return !back.contains { $0.back.map { world.names.isConnection($0.client) } ?? false }
      || judgement.findings.contains { $0.severity == .critical && $0.verdict >= .likely }
  }

  /// An issue to check if the operation went wrong and the instance's final state is unknown; otherwise nil.
  private mutating func unknown(
    _ judgement: Judgement, _ back: [Effect], _ standings: [World.Standing]
  ) -> OpenEnd? {
    let operation = judgement.operation
    let wrong = (back + judgement.effects.filter(\.isBehind)).map(\.node)
    let unknown = standings.filter { $0.isShown == nil && wrong.contains($0.node) }
    if !unknown.isEmpty {
      return OpenEnd(.unknown, of: operation, unknown, since: back.compactMap(\.back?.from).min())
    }
    if standings.contains(where: { $0.isShown == false }) {
      done.insert(operation.id)
    } else if operation.status >= 400, operation.kind != .deregister,
      !judgement.effects.contains(where: { $0.state == .applied })
    {
      return OpenEnd(.unknown, of: operation, standings, since: nil)
    }
    return nil
  }

  /// Whether somebody made a click after `moment` that may have been about `service`.
  private func isClicked(_ service: ServiceID, after moment: Instant) -> Bool {
    hidden[hidden.partitioningIndex { $0.span.to > moment }...].contains {
      $0.service.isNone || $0.service == service
    }
  }

  /// The reason why the instance is still listed, and when it reappeared, if it did.
  private func reason(
    _ judgement: Judgement, _ back: [Effect], _ standings: [World.Standing]
  ) -> (OpenEnd.Reason, Instant?) {
    // A failed request removed nothing, so nothing came back.
    if judgement.operation.status >= 400 { return (.failed, nil) }
    if judgement.operation.missesKind { return (.otherKind, nil) }
    let shown = Set(standings.map(\.node))
    let returned = back.filter { shown.contains($0.node) }.compactMap(\.back)
    if let first = returned.map(\.from).min() {
      let isNew =
        returned.allSatisfy { $0.kind == .appeared }
        && !judgement.findings.contains { $0.rule == .undoneByPeer && $0.verdict >= .likely }
      return (isNew ? .registeredAgain : .undone, first)
    }
    if judgement.findings.contains(where: { $0.rule == .deleteHadNoEffect }) {
      return (.withoutEffect, nil)
    }
    let wasDone = judgement.effects.contains { $0.state == .applied && !shown.contains($0.node) }
    return (wasDone ? .neverArrived : .withoutEffect, nil)
  }

  /// Drops reappearances that an equal number of simultaneous writes explains.
  ///
  /// With fewer writes, all are kept as uncertain, since the unexplained one cannot be identified.
  private mutating func explainReturns() {
    let returns = open.filter { $0.reason == .undone }.map(\.since).sorted()
    open = open.compactMap { one in
      guard one.reason == .undone else { return one }
      let writes = writes(before: one)
      let together =
        returns.partitioningIndex { $0 > one.since + HiddenWrites.latestList }
        - returns.partitioningIndex { $0 >= one.since - HiddenWrites.latestList }
      var one = one
      one.isCertain = one.isCertain && writes == 0
      return writes >= together ? nil : one
    }
  }

  /// Number of requests that may have put an instance online just before it reappeared.
  ///
  /// Counts unidentified clicks, and onlines on the same host, which list sizes cannot distinguish.
  private func writes(before one: OpenEnd) -> Int {
    let time = (one.since - OpenEnds.settling)...(one.since + 1_000)
    let clicks = hidden[hidden.partitioningIndex { $0.span.to >= time.lowerBound }...]
      .prefix { $0.span.to <= time.upperBound + OpenEnds.settling }
      .count {
        $0.span.from <= time.upperBound
          && ($0.service.isNone || $0.service == one.subject.service)
      }
    let names = world.names
    let host = names.ip(one.subject.instance)
    return clicks
      + world.operations.of(one.subject.service).count { other in
        guard other.kind == .online, other.status < 400, let span = other.span else { return false }
        return time.overlaps(span.from...span.to) && names.ip(other.instance) == host
      }
  }

  /// An issue for an offline instance that an unrelated update put online, perhaps by accident.
  private mutating func putOnline(_ judgement: Judgement) -> OpenEnd? {
    let operation = judgement.operation
    let shown = world.standings(of: operation, at: end, &known).filter { $0.isShown == true }
    return shown.isEmpty
      ? nil : OpenEnd(.updated, of: operation, shown, since: Citation(operation.opener).at)
  }

  // MARK: clicks that failed

  /// One issue per possible target of a failed, unidentified console click, unless a list shows that it was done.
  private mutating func failedClick(_ place: Int) -> [OpenEnd] {
    let click = judgements[place].operation
    guard let span = click.span else { return [] }
    var unnamed = OpenEnd(.unnamed, of: click, [], since: nil)
    guard let service = click.candidates.first?.service else {
      let isRepeated = judgements[(place + 1)...].lazy.map(\.operation)
        .prefix { $0.span?.from ?? span.to <= span.to + LastRequests.retry }
        .contains { $0.remote == click.remote && $0.via == click.via && $0.status < 400 }
      return isRepeated ? [] : [unnamed]
    }
    var left: [OpenEnd] = []
    for candidate in click.candidates where candidate.kind == .offline {
      var meant = click
      (meant.kind, meant.service, meant.instance) = (.offline, service, candidate.instance)
      meant.client = candidate.instance.isNone ? candidate.client : .none
      // A later request for this instance is judged by itself.
      if let later = last[Key(meant)], began(later) > span.from {
        if judgements[later].operation.kind == .offline { return [] }
        continue
      }
      let standings = world.standings(of: meant, at: end, &known)
      let shown = standings.filter { $0.isShown == true }
      if shown.isEmpty, standings.contains(where: { $0.isOffline || $0.isShown == nil }) {
        return []
      }
      if !shown.isEmpty { left.append(OpenEnd(.unnamed, of: meant, shown, since: nil)) }
    }
    guard left.count <= LastRequests.mostCandidates else {
      unnamed.subject.service = service
      return [unnamed]
    }
    let candidates = left.map(\.subject)
    for place in left.indices { left[place].candidates = candidates }
    return left
  }
}
