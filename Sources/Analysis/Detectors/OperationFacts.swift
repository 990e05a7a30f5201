/// What the lines say about one operation, gathered once for the differential and the findings.
struct OperationFacts {
  let operation: Operation
  let span: Operation.Span
  /// What every node showed of its service.
  let replays: [Replay]
  var effects: [Effect]
  /// Where the operation's own window ends.
  var end: Instant
  /// Beats of the instance that began after the operation ended, oldest first.
  var beats: [BeatWatch.Seen] = []
  /// Registrations by POST after the operation began, oldest first, one per request.
  var posts: [Posts.Post] = []
  /// A beat answered "unknown instance" with a registration right behind it.
  var compensation: (beat: BeatWatch.Seen, post: Posts.Post)?
  /// `Remove expired metadata` of this instance within the window.
  var forgotten: [Recent.Mark] = []
  /// Removals by a server within the window, because no heartbeat came.
  var expiries: [Recent.Mark] = []
  /// Changes of the member list within ± 30 s.
  var memberChanges: [Membership.Change] = []
  /// Whether whoever may have asked for a return would be seen: every node's access log (of a gRPC removal the lines of the
  /// node that holds the connection) goes from the operation to the return, and no write with a hidden body came before it.
  var requestsAreKnown = true
  /// Effects on which the instance came back within the window.
  var returned: [Effect] { effects.filter { $0.back != nil } }
  /// When it came back first; nil where it did not.
  var firstReturn: Instant? { effects.compactMap { $0.back?.changedAt }.min() }
  /// Whether any node shows that it was done.
  var isApplied: Bool { effects.contains { $0.state == .applied } }
  let isV1: Bool
  /// The release that was asked forwards such writes, also where the log with the copy was not read.
  let isForwarded: Bool
  /// Some node's access log was read.
  let hasAccess: Bool
  /// Every node's access log goes on for two beats after the operation: only then does it tell anything that a request is in
  /// none of them.
  private(set) var hasAllAccess = false
  /// How long it was in no node's data before it was published anew and shown, in ms; 0 where some node held it all along.
  private(set) var awayFor: Int64 = 0
  /// How many members there are beside the nodes that were read: what is in their logs alone nobody can tell.
  let unreadMembers: Int64
  /// The size of a v2 or v3 answer 200 that is not that of a success, where nothing shows that it worked; nil otherwise.
  ///
  /// `{"code":0,"message":"success","data":"ok"}` has 42 bytes, 53 when chunked (docs/nacos.md, Logs).
  var oddAnswer: Int64? {
    let size = operation.opener.answerSize
    guard operation.api >= 2, operation.status == 200, size > 0, size != 42, size != 53,
      operation.via != .grpc,
      !effects.contains(where: { $0.state == .applied || $0.reason == .already })
    else { return nil }
    return size
  }
  /// No node's lines tell whether the instance came back.
  var isBlind: Bool {
    isReturnUnseen || effects.allSatisfy { $0.state == .notEvaluable && $0.back == nil }
  }
  /// The lines of all nodes that show the operation end before a return could be in them.
  private(set) var isReturnUnseen = false
  /// Nodes that had a subscriber to push the change to, and pushed nothing in time, while other nodes show it.
  private(set) var unlisted: [NodeID] = []
  /// 1.x: 5 s, later: 3 s (docs/nacos.md, Delays).
  var limit: Int64 { isV1 ? 5_000 : 3_000 }

  /// `replays` are those of the operation's service now.
  init?(_ operation: Operation, _ watch: BeatWatch?, _ replays: [Replay], _ world: World) {
    guard let span = operation.span else { return nil }
    self.operation = operation
    self.span = span
    self.replays = replays
    isV1 = world.state(of: span.node).isV1(at: span.from)
    isForwarded = operation.api >= 3 && world.version(of: span.node)?.has(.writesForwarded) == true
    unreadMembers = Int64(max(0, world.membership.mostMembers - world.nodeCount))
    hasAccess = world.allNodes.contains { world.state(of: $0).hasAccess }
    end = min(world.windowEnd(operation), world.now)
    effects = world.effects(of: operation, replays)
    hasAllAccess = isAccessRead(until: min(end, span.to + 10_000), world)
    if !operation.instance.isNone { gather(watch, world) }
    memberChanges = world.membership.changed(from: span.from - 30_000, to: span.to + 30_000)
    if operation.kind.isRemoval { endAtOwnRegistration(world) }
    requestsAreKnown = areRequestsKnown(world)
    let judged = effects.filter { $0.state != .notEvaluable }
    isReturnUnseen =
      returned.isEmpty && !judged.isEmpty && judged.allSatisfy { endsEarly($0, world) }
    if operation.kind == .offline { awayFor = absence(world) }
    if isApplied { unlisted = withoutList(world) }
  }

  /// Whether the access log of every member goes from the operation to `end`: one of which nothing was read may have been asked.
  private func isAccessRead(until end: Instant, _ world: World) -> Bool {
    unreadMembers == 0
      && world.allNodes.allSatisfy { world.state(of: $0).covers(.access, from: span.from, to: end) }
  }

  /// Where a list had to come and did not: who subscribes is sent one at once, so that who was sent one before still subscribes.
  private func withoutList(_ world: World) -> [NodeID] {
    guard !isV1, operation.kind == .offline || operation.kind == .online, operation.status < 400
    else { return [] }
    return effects.filter { effect in
      effect.reason == .noPush
        && replays.contains { $0.node == effect.node && $0.lists(of: operation).isListedBefore }
        && world.state(of: effect.node).covers(
          .namingPush, from: span.from, to: span.to + limit + 1_000)
    }.map(\.node)
  }

  /// Whether a node's lines end before those of the others, or tell that the instance was published once more and not what
  /// its list held then.
  private func endsEarly(_ effect: Effect, _ world: World) -> Bool {
    // What one node's naming-server.log tells of clients the others' tell within seconds.
    let furthest = world.allNodes.map { world.state(of: $0).end(of: .namingServer) }.max() ?? end
    if world.state(of: effect.node).end(of: .namingServer) < min(end, furthest) - 60_000 {
      return true
    }
    guard operation.kind == .offline, !isV1,
      let replay = replays.first(where: { $0.node == effect.node }),
      let again = replay.unlisted(operation, world.names)
    else { return false }
    // A list comes within a second where anybody subscribes.
    return again > span.to && again < end && world.now - again > 5_000
  }

  private func absence(_ world: World) -> Int64 {
    guard let back = firstReturn, returned.allSatisfy({ $0.back?.kind == .appeared }) else {
      return 0
    }
    // Copies are removed and added a second or two after their original.
    for replay in replays where replay.held(operation, at: back - 1_000, world.names) { return 0 }
    let left = replays.compactMap { replay in
      replay.transitions.last {
        $0.kind == .gone && $0.changedAt < back && $0.instance.isNone
          && operation.isAbout($0.client, world.names)
      }?.changedAt
    }.max()
    return left.map { back - $0 } ?? 0
  }

  private func areRequestsKnown(_ world: World) -> Bool {
    guard let back = firstReturn else { return true }
    if operation.via == .grpc {
      return world.state(of: span.node).covers(.namingServer, from: span.from, to: back)
    }
    guard isAccessRead(until: back, world) else { return false }
    return !world.operations.hidden.mayExplain(
      listsIn: back...back, of: operation.service, except: operation.id)
  }

  private mutating func gather(_ watch: BeatWatch?, _ world: World) {
    let instance = operation.instance
    let start = span.from
    var watch = watch ?? BeatWatch(from: start - BeatWatch.before)
    watch.collect(instance, to: end + 1_001, world)
    let seen = watch.beats.filter { $0.to <= end + 2_000 }
    // The original and its forwarded copy are one beat: the line of the node that executed it counts, by which the
    // answer was made; copies lie within a second of each other.
    beats = seen.filter { $0.to > start }
    posts = world.posts.of(instance, from: start - 1_000, to: end + 1_000)
      .filter { $0.status == 200 }
    for beat in beats where beat.to >= span.from && wasRefused(beat, among: seen) {
      if let post = posts.first(where: {
        $0.ended >= beat.from - 1_000 && $0.ended <= beat.to + 3_000
      }) {
        compensation = (beat, post)
        break
      }
    }
    let isOfIt = { [end] (mark: Recent.Mark) in
      mark.instance == instance && mark.at >= start && mark.at <= end
    }
    forgotten = world.recent.forgotten.filter(isOfIt)
    expiries = world.recent.expiries.filter(isOfIt)
  }

  /// Whether a beat was answered "unknown instance".
  ///
  /// 1.x and 3.x say so by the size of the answer; 2.x answers both with the
  /// same size (seen 2.0.3–2.3.2: 64 relayed, 75 local), so there a beat counts that goes on in the client's own rhythm
  /// over a removal by somebody else: it never stopped, and what it met was gone.
  private func wasRefused(_ beat: BeatWatch.Seen, among seen: [BeatWatch.Seen]) -> Bool {
    if beat.unknown { return true }
    guard operation.kind == .delete, operation.requested != nil, !isV1, operation.api == 1 else {
      return false
    }
    return seen.contains {
      let gap = beat.beat.written - $0.beat.written
      return gap >= 3_500 && gap <= 6_500 && $0.from < span.to
    }
  }

  /// What comes after the publisher registered again by its own will is no return: that ends the window of a removal.
  private mutating func endAtOwnRegistration(_ world: World) {
    var limit = end
    if operation.via == .grpc {
      // Its own connection published the service again.
      for replay in replays where replay.node == span.node {
        for transition in replay.transitions
        where transition.client == operation.client && transition.changedAt > span.to
          && transition.kind.isArrival
        {
          limit = min(limit, transition.changedAt)
        }
      }
    } else if operation.kind == .deregister, compensation == nil,
      let post = posts.first(where: { $0.began > span.to - 1_000 || $0.ended > span.from + 500 })
    {
      limit = min(limit, post.began - 500)
    }
    guard limit < end else { return }
    end = limit
    for index in effects.indices {
      if let back = effects[index].back, back.changedAt >= limit - 2_000 {
        effects[index].back = nil
      }
    }
  }

  /// Beats that certainly began after the operation had ended.
  var beatsAfter: [BeatWatch.Seen] { beats.filter { $0.from > span.to && $0.from < end } }

  /// A finding that lasts from the beginning of the operation to `end`, or to its own.
  func finding(
    _ rule: Rule, _ severity: Severity, _ verdict: Sureness, until end: Instant? = nil,
    healed: Bool? = nil, from: NodeID = .none, to: NodeID = .none, affected: [NodeID] = [],
    measured: [String: Int64] = [:], evidence: [Citation] = [], variant: Variant = .main
  ) -> Finding {
    Finding(
      rule: rule, severity: severity, verdict: verdict, began: span.from,
      ended: max(end ?? span.to, span.from), healed: healed, from: from, to: to, affected: affected,
      measured: measured, evidence: evidence, variant: variant)
  }

  /// Nodes on which it was seen late, by the lowest delay that is possible.
  var late: [Effect] {
    effects.filter { $0.state == .applied && ($0.delayLow ?? 0) > limit }
  }

  /// Nodes whose later lists still show the old state although others changed.
  var missing: [Effect] {
    let changed = effects.contains { $0.state == .applied || $0.state == .unchanged }
    return effects.filter { $0.isBehind && (changed || $0.isLagging) }
  }
}

/// The heartbeats of one open operation's instance, collected while the routine tables still hold them: those keep a minute,
/// an operation is judged after ten.
struct BeatWatch: Sendable {
  /// One heartbeat, on the reference clock.
  struct Seen: Sendable {
    var node: NodeID
    /// Earliest begin and latest end.
    var from: Instant
    var to: Instant
    /// Answered "unknown instance", as far as the size tells.
    var unknown: Bool
    var beat: Beat
  }

  /// In order of their stamps, then node and place.
  private(set) var beats: [Seen] = []
  /// Up to here they are collected, on the reference clock.
  private(set) var until: Instant
  /// Twelve minutes of one instance beating every 5 s, forwarded copies included.
  static let most = 320
  /// How long before an operation the client's rhythm is looked at, in ms: one beat of 5 s.
  static let before: Int64 = 6_500
  /// How long a beat's line may come after it: a flush of the access log, and disorder in it.
  static let settling: Int64 = 30_000

  init(from: Instant) { until = from }

  /// Collects what lies between the last time and `limit`.
  mutating func collect(_ instance: InstanceID, to limit: Instant, _ world: World) {
    guard limit > until else { return }
    var found: [Seen] = []
    world.eachBeat(of: instance, from: until, to: limit - 1) { node, beat, at in
      guard beat.status == 200 else { return }
      found.append(
        Seen(
          node: node, from: at - Int64(beat.took), to: at + 1_000,
          unknown: beat.flags.contains(.unknownInstance), beat: beat))
    }
    until = limit
    found.sort {
      ($0.to, $0.node, $0.beat.evidence.offset) < ($1.to, $1.node, $1.beat.evidence.offset)
    }
    let room = max(0, BeatWatch.most - beats.count)
    beats += found.prefix(room)
  }
}

extension Citation {
  /// The line of a heartbeat, which was absorbed and is in no event.
  init(_ beat: Beat, of node: NodeID, at moment: Instant) {
    var event = Event(
      written: beat.written, node: node, log: .access, kind: .none, evidence: beat.evidence)
    event.at = moment
    self.init(event)
  }
}

extension Citation? {
  /// Keeps the later of two heartbeats; of those in one second the one on the lowest node: which table is asked first is chance.
  mutating func keepLater(_ beat: Beat, of node: NodeID, at moment: Instant) {
    if let held = self, (moment, held.node) <= (held.at, node) { return }
    self = Citation(beat, of: node, at: moment)
  }
}

/// All that is concluded of one operation.
package struct Judgement: Sendable {
  package var operation: Operation
  package var effects: [Effect]
  package var differential: [Cause]
  package var findings: [Finding]

  /// The sum of the outlines of its findings; it also changes when the next operation ends one of them.
  var outline: Int {
    findings.reduce(0) {
      $0 &+ $1.outline &+ ($1.healed == false && operation.closedAt != nil ? 1 : 0)
    }
  }
}
