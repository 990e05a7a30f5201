/// Evaluates each operation after its observation window: its effects, their causes and the resulting findings.
///
/// The result is a pure function of the operation and the cluster state, so a live run can ask at any time and ends up
/// with the batch result.
package struct OperationRules: Detector {
  /// How long nodes may disagree beyond the protocol's delay before a split view is reported, in ms.
  ///
  /// Allows one retry and one verification (docs/nacos.md, Delays).
  package var splitLimitV1: Int64 = 12_000
  package var splitLimit: Int64 = 10_000

  private var next = 0
  /// Beats of the instances of open operations, by operation.
  private var watches: [Int: BeatWatch] = [:]
  private var nextCollect = Instant.distantPast
  package private(set) var judgements: [Judgement] = []
  /// The combined change-detection hash of all finished results.
  private var judgedOutline = 0

  /// Does nothing, because the cluster state turns events into operations.
  package mutating func observe(_ event: Event, _ world: World) {}

  /// Judges the operations whose window has passed.
  ///
  /// Call before the cluster state drops their observations.
  package mutating func advance(to now: Instant, _ world: World) {
    collect(now, world)
    var known = KnownReplays()
    while next < world.operations.all.count {
      guard let span = world.operations[next].span else {
        next += 1
        continue
      }
      guard now - span.to >= Operations.window - 2_000 else { return }
      let operation = world.operations[next]
      namesakes.learn(world.names)
      if let judgement = assess(operation, world, &known) { keep(shared(judgement)) }
      watches[operation.id] = nil
      next += 1
    }
  }

  /// Interval between heartbeat collections, in ms.
  ///
  /// A heartbeat is logged within 30 s and dropped from the tables after 60 s.
  private static let collecting: Int64 = 20_000

  /// Collects the heartbeats of open operations before the heartbeat tables drop them.
  private mutating func collect(_ now: Instant, _ world: World) {
    guard now >= nextCollect else { return }
    nextCollect = now + OperationRules.collecting
    let settled = now - BeatWatch.settling
    for id in next..<world.operations.all.count {
      guard let one = world.operations.watched(id) else { continue }
      let end = min(one.closedAt.map { $0 + 1_001 } ?? settled, settled)
      guard now - end <= World.beatMemory else { continue }
      watches[id, default: BeatWatch(from: one.from - BeatWatch.before)]
        .collect(one.instance, to: end, world)
    }
  }

  /// Evaluates the remaining operations at the end of the input.
  package mutating func finish(_ world: World) {
    namesakes.learn(world.names)
    var known = KnownReplays()
    // Group by service, so that each is replayed once.
    let left = (next..<world.operations.all.count)
      .map { (id: $0, service: world.operations[$0].service.rawValue) }
      .sorted { ($0.service, $0.id) < ($1.service, $1.id) }
    var judged: [(id: Int, judgement: Judgement)] = []
    for (id, _) in left {
      guard let judgement = assess(world.operations[id], world, &known) else { continue }
      judged.append((id, shared(judgement)))
    }
    for (_, judgement) in judged.sorted(by: { $0.id < $1.id }) { keep(judgement) }
    for (id, _) in left { watches[id] = nil }
    next = world.operations.all.count
  }

  /// Always empty, because findings about operations are stored in `judgements`.
  package func findings(at now: Instant) -> [Finding] { [] }

  /// Provisional results for the operations that are still open.
  package func pending(_ world: World) -> [Judgement] {
    var copy = self
    copy.judgements = []
    copy.finish(world)
    return copy.judgements
  }

  /// A number that changes when a finding about an operation comes, goes, worsens or heals, not when an operation's window ends.
  /// - Complexity: O(open operations)
  package func outline(_ world: World) -> Int {
    pending(world).reduce(judgedOutline) { $0 &+ $1.outline }
  }

  private mutating func keep(_ judgement: Judgement) {
    judgements.append(judgement)
    judgedOutline &+= judgement.outline
  }

  /// An index of services by name, ignoring namespace and group.
  private var namesakes = Namesakes()
  /// Interned cause lists, so that the many operations with equal lists share storage.
  private var lists: Set<[Cause]> = []

  /// Reduces a result's memory by interning its cause lists and dropping its transitions.
  private mutating func shared(_ judgement: Judgement) -> Judgement {
    var judgement = judgement
    // Only the evaluation needed these, and they take half of a result's memory.
    for place in judgement.effects.indices { judgement.effects[place].transition = nil }
    judgement.differential = lists.insert(judgement.differential).memberAfterInsert
    for place in judgement.findings.indices {
      judgement.findings[place].alternatives =
        lists.insert(judgement.findings[place].alternatives).memberAfterInsert
    }
    return judgement
  }

  /// Evaluates one operation against the current cluster state.
  private func assess(
    _ operation: Operation, _ world: World, _ known: inout KnownReplays
  ) -> Judgement? {
    guard operation.kind != .register else { return nil }
    if let change = weightChange(by: operation, world) { return change }
    guard operation.kind != .update else { return nil }
    let replays = operation.service.isNone ? [] : known.of(operation.service, world)
    guard let facts = OperationFacts(operation, watches[operation.id], replays, world) else {
      return nil
    }
    let about = Differential(
      facts: facts, executedByOwner: world.isExecutedByOwner(operation),
      grpcPublisher: grpcPublisher(facts, world),
      unknownClient: unknownClient(operation, world), verifies: verifies(facts, world),
      stuck: stuck(facts, world), reads: staleReads(facts, world), largestSkew: skew(world),
      sharesAddress: sharesAddress(facts, world),
      twin: twin(facts, world), parallel: parallel(facts, world),
      isPublishedByItself: isPublishedByItself(facts, world),
      wasThere: recordExpired(facts, world)?.verdict)
    let isNamed = !operation.instance.isNone || !operation.client.isNone
    var causes = operation.kind.hides && isNamed ? about.causes() : []
    for place in causes.indices where causes[place].verdict > .notEvaluable {
      causes[place].verdict = min(causes[place].verdict, operation.identified)
    }
    return Judgement(
      operation: operation, effects: facts.effects, differential: causes,
      findings: findings(facts, causes, about, world))
  }

  /// The result for a request that changed only an instance's weight; nil for any other.
  ///
  /// The console always sends `enabled` too, so such a request can look like an online.
  private func weightChange(by operation: Operation, _ world: World) -> Judgement? {
    guard operation.status < 400, operation.kind == .update || operation.kind == .online else {
      return nil
    }
    var told = operation
    if let mark = world.weightChange(by: operation) {
      told.weight = mark.weight
      told.formerWeight = mark.formerWeight
      told.evidence.append(mark.citation)
      // If the instance was offline before, the request really was an online.
      let isOnline = world.recent.flips.contains {
        $0.instance == operation.instance && !$0.disabled && abs($0.at - mark.at) <= 1_000
      }
      guard !isOnline else { return nil }
    } else if operation.kind == .online {
      return nil
    }
    told.kind = .update
    return Judgement(operation: told, effects: [], differential: [], findings: [])
  }

  // MARK: cluster state queries

  /// Finds a service with the same name in another namespace or group that holds the requested address.
  private func twin(_ facts: OperationFacts, _ world: World) -> Differential.Twin? {
    let operation = facts.operation
    guard operation.kind.hides || operation.kind == .online, operation.status < 400,
      !operation.instance.isNone,
      facts.effects.allSatisfy({ $0.reason == .absent || $0.state == .notEvaluable })
    else { return nil }
    let isSeen = facts.effects.contains { $0.reason == .absent }
    guard isSeen || facts.replays.isEmpty else { return nil }
    let address = world.names.address(operation.instance)
    for other in namesakes.of(operation.service, world.names) where other != operation.service {
      var theirs = operation
      theirs.service = other
      theirs.instance = world.names.knownInstance(other, address) ?? .none
      guard !theirs.instance.isNone else { continue }
      if world.replays(other).contains(where: {
        $0.held(theirs, at: facts.span.from, world.names)
      }) {
        return Differential.Twin(
          place: "\(world.names.namespace(other)) / \(world.names.group(other))", isSeen: isSeen)
      }
    }
    return nil
  }

  /// Requests on other instances of the service that may have run at the same time: 1.x reads, changes and writes the
  /// whole list (docs/nacos.md, Storage).
  private func parallel(_ facts: OperationFacts, _ world: World) -> [Citation] {
    guard facts.isV1, facts.operation.kind == .offline else { return [] }
    return world.operations.of(facts.operation.service).filter { other in
      guard other.id != facts.operation.id, other.kind != .write, other.status < 400,
        other.instance != facts.operation.instance, let span = other.span
      else { return false }
      return span.from <= facts.span.to && span.to >= facts.span.from
    }.map { Citation($0.opener) }
  }

  private func grpcPublisher(_ facts: OperationFacts, _ world: World) -> Bool {
    guard facts.operation.kind.isRemoval, !facts.operation.instance.isNone else { return false }
    return facts.replays.contains { replay in
      replay.heldByConnection(facts.operation, at: facts.span.from, world.names)
    }
  }

  private func unknownClient(_ operation: Operation, _ world: World) -> Citation? {
    guard operation.kind.isRemoval, let span = operation.span, !operation.instance.isNone else {
      return nil
    }
    let address = world.names.address(operation.instance)
    return world.recent.unknownRemovals.first {
      $0.node == span.node && world.names.address($0.client) == address
        && $0.at >= span.from - 100 && $0.at <= span.to + 100
    }?.citation
  }

  private func sharesAddress(_ facts: OperationFacts, _ world: World) -> Bool {
    let operation = facts.operation
    let returned = facts.effects.compactMap(\.back?.client)
    guard returned.contains(where: { world.names.isConnection($0) }) else { return false }
    let republished = clients(of: facts.effects).contains {
      world.republished($0, operation.service) != nil
    }
    if republished { return true }
    let ip =
      operation.instance.isNone
      ? world.names.ip(operation.client) : world.names.ip(operation.instance)
    return world.named(operation.service, at: ip).count > 1
  }

  /// True if the reappeared instance was registered again by its own connection, rather than restored by a peer.
  private func isPublishedByItself(_ facts: OperationFacts, _ world: World) -> Bool {
    guard let back = facts.firstReturn else { return false }
    // Clock uncertainty can put a copy's timestamp before the original's.
    let window = facts.span.from...back + 1_500
    return clients(of: facts.returned).contains { client in
      if let again = world.republished(client, facts.operation.service), window.contains(again) {
        return true
      }
      return facts.replays.contains { replay in
        world.isNative(client, on: replay.node)
          && replay.transitions.contains {
            $0.client == client && window.contains($0.changedAt) && $0.kind.isArrival
          }
      }
    }
  }

  /// The gRPC clients that these effects are about.
  private func clients(of effects: [Effect]) -> [ClientID] {
    effects.flatMap { [$0.back?.client, $0.transition?.client] }.compactMap { $0 }
      .filter { !$0.isNone }
  }

  /// Copies of the operation's client that a node fetched from a peer between the removal and the return.
  private func verifies(_ facts: OperationFacts, _ world: World) -> [Citation] {
    facts.effects.flatMap { effect -> [Citation] in
      guard let back = effect.back?.changedAt else { return [] }
      return world.recent.installed.filter {
        $0.node == effect.node && $0.at >= back - 2_000 && $0.at <= back + 100
          // A newer connection is not a copy of the removed instance.
          && world.names.epochMilliseconds($0.client) <= facts.span.to.milliseconds + 5_000
          && facts.operation.isAbout($0.client, world.names)
      }.map(\.citation)
    }
  }

  /// Pre-vote lines of lagging nodes during the operation, in the raft group that carries the offline state.
  private func stuck(_ facts: OperationFacts, _ world: World) -> [Citation] {
    guard facts.operation.kind == .offline || facts.operation.kind == .online, !facts.isV1 else {
      return []
    }
    let nodes = facts.effects.filter {
      $0.state == .notApplied || $0.back != nil || ($0.delayLow ?? 0) > facts.limit
    }.map(\.node)
    return world.recent.preVotes.filter {
      nodes.contains($0.node) && $0.at >= facts.span.from - 15_000 && $0.at <= facts.end
        && world.names.text($0.group) == Connectivity.metadataGroup
    }.suffix(3).map(\.citation)
  }

  /// Console pages of the service that were read on a node after the operation and before that node showed it.
  func staleReads(_ facts: OperationFacts, _ world: World) -> [Differential.StaleRead] {
    guard facts.operation.status < 400 else { return [] }
    var found: [Differential.StaleRead] = []
    let pages = world.recent.pages(of: facts.operation.service).filter { $0.status == 200 }
    for effect in facts.effects where effect.state == .applied && !pages.isEmpty {
      guard let visible = effect.to else { continue }
      let reads = pages.filter { $0.node == effect.node }
      guard
        let read = reads.first(where: {
          $0.began + 1_000 > facts.span.to && $0.began <= visible
            && $0.ended + 1_000 > facts.span.from
            && $0.ended >= Instant(facts.span.to.milliseconds - 1_000)
        })
      else { continue }
      let before = reads.last { $0.ended < facts.span.from }
      let after = reads.first { $0.began > visible + 1_000 }
      let same =
        (before.map { $0.size == read.size } ?? false)
        && (after.map { $0.size != read.size } ?? true)
      found.append(Differential.StaleRead(node: effect.node, same: same, citation: read.citation))
    }
    return found
  }

  private func skew(_ world: World) -> Int64? {
    var largest: Int64 = 0
    for node in world.allNodes {
      guard let bound = world.clock(node) else { return nil }
      // Include the uncertainty of the estimate.
      largest = max(largest, Int64(max(abs(bound.low), abs(bound.high))))
    }
    return largest
  }
}

extension OperationRules {
  /// `owner-moved`: another node became responsible for the instance around the operation.
  ///
  /// The owner is a hash over the healthy members (`DistroMapper`), by service on 1.x and by ip:port later; what is
  /// published over gRPC belongs to the node that holds the connection, and an offline is spread by raft from 2.0 on.
  func ownerMoved(_ facts: OperationFacts, _ world: World) -> Finding? {
    let operation = facts.operation
    guard !operation.instance.isNone, operation.via != .grpc, operation.status < 500,
      facts.isV1 || operation.kind.isRemoval && !(facts.beats.isEmpty && facts.posts.isEmpty)
    else { return nil }
    let tag = world.ownerTag(operation.service, operation.instance, isV1: facts.isV1)
    // A much later owner change is irrelevant if the operation was applied everywhere in time and stayed in force.
    let isOdd =
      !facts.late.isEmpty || !facts.missing.isEmpty || !facts.returned.isEmpty
      || operation.status >= 400
    let until = facts.span.to + (isOdd ? 30_000 : 10_000)
    var moved: [Membership.Change] = []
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
      ended: max(last.at, facts.span.to), from: world.node(of: owners.before) ?? .none,
      to: world.node(of: owners.after) ?? .none, affected: Set(moved.map(\.node)).sorted(),
      measured: ["changes": Int64(moved.count)], evidence: moved.prefix(4).map(\.citation),
      detail: owners.after)
  }
}
