/// `instance-expired`, `expired-while-beating` and `mass-expiry`: a server removed instances because no
/// heartbeat arrived (docs/nacos.md, Heartbeats).
struct ExpiryRules: Detector {
  /// A beat this recent anywhere means the client is alive: it beats every 5 s, three may be lost before it is unhealthy.
  var alive: Int64 = 15_000

  /// Living instances that one node removes within `together` which are worth telling as one thing.
  var many: Int64 = 5
  /// Removals within this belong together, in ms: the check of all instances runs every 5 s, and what a new owner took over
  /// is 30 s without a heartbeat at about one moment (`ClientBeatCheckTask`, `ClientBeatCheckTaskV2`).
  var together: Int64 = 30_000

  /// Instances of one host that are removed within this are one thing about the host, in ms: the check of each runs every 5 s, on the
  /// node that is responsible for it.
  var oneHost: Int64 = 6_000

  private var done: [Finding] = []
  /// Where in `done` the removals of an instance by a node stand.
  private var places: [InstanceOnNode: Int] = [:]
  /// Expired lately: others of their host may follow, or the removal may turn out to have failed.
  private var waiting: [Expired] = []
  private struct Expired: Sendable {
    var finding: Finding
    var host: NameID
    /// Its text.
    var address: String
  }
  private var sweeps = Episodes<NodeID, Sweep>()
  /// Living instances that one node removed one soon after the other.
  private struct Sweep: Sendable {
    /// The first six removals, with what the change of the node's members said before them.
    var evidence: [Citation]
    var hasMoved: Bool
  }
  /// Lines about one instance within this on one node are one removal: 1.x logs it up to three times in a check round.
  var oneRemoval: Int64 = 10_000

  /// Lines this far apart may be one heartbeat and its forwarded copy: stamps in whole seconds, and what clocks leave open.
  private static let oneBeat: Int64 = 1_500

  /// Goodbyes kept before those are dropped that no beat in memory can follow; then twice those that are left.
  private var most = 1_024

  /// When a removal was last told, by instance and node.
  private var told: [InstanceOnNode: Instant] = [:]
  /// When a removal of an instance was last asked for, whatever came of it: beats that began before are no sign of life.
  private var goodbyes: [InstanceID: Citation] = [:]

  mutating func observe(_ event: Event, _ world: World) {
    guard !event.instance.isNone else { return }
    switch event.kind {
    case .deregister: noteGoodbye(event)
    case .autoDelete: removed(event, world)
    case .autoDeleteFailed: stayed(event)
    default: break
    }
  }

  /// The removal that was told just now failed: it is still there.
  private mutating func stayed(_ event: Event) {
    func isOfIt(_ finding: Finding) -> Bool {
      finding.subject.instance == event.instance && finding.affected == [event.node]
        && event.at - finding.ended <= 2_000
    }
    waiting.removeAll { isOfIt($0.finding) }
    if let last = done.last, last.rule == .expiredWhileBeating, isOfIt(last) { done.removeLast() }
  }

  /// A client that says goodbye stops beating at once, also when it is refused; what beats on afterwards is alive.
  private mutating func noteGoodbye(_ event: Event) {
    // 1.x removes an expired instance by a DELETE to itself (`ClientBeatCheckTask`).
    if event.flags.contains(.loopback), event.flags.contains(.forwarded) { return }
    goodbyes[event.instance] = Citation(event)
    guard goodbyes.count > most else { return }
    goodbyes = goodbyes.filter { event.at - $0.value.at < World.beatMemory + oneRemoval }
    most = max(1_024, 2 * goodbyes.count)
  }

  private mutating func removed(_ event: Event, _ world: World) {
    var last: Citation?
    var sent: Citation?
    var failing = 0
    // The stamp of a request is the second in which it ended.
    let goodbye = goodbyes[event.instance]
    let left = goodbye.map { $0.at + 1_000 } ?? .distantPast
    var isAlive = false
    world.eachBeat(of: event.instance, from: event.at - World.beatMemory, to: event.at) {
      node, beat, at in
      last.keepLater(beat, of: node, at: at)
      if !beat.flags.contains(.forwarded) { sent.keepLater(beat, of: node, at: at) }
      if beat.status >= 500, at > event.at - 30_000 { failing += 1 }
      if event.at - at < alive, at - Int64(beat.took) >= left { isAlive = true }
    }
    // Its client asked one node; a forwarded copy of the same request tells of another.
    if let held = last, let own = sent, held.at - own.at <= ExpiryRules.oneBeat { last = own }
    let key = InstanceOnNode(instance: event.instance, node: event.node)
    if let last = told[key], event.at - last < oneRemoval { return }
    told[key] = event.at
    let silence = last == nil ? world.silence(event) : nil
    // A single server that wakes removes all whose last heartbeat came before it slept.
    if let silence, silence >= Rests.least, world.standalone(event.node) != nil,
      world.rests.awake(from: event.at - silence, to: event.at) < alive
    {
      return
    }
    var finding = Finding(
      rule: isAlive ? .expiredWhileBeating : .instanceExpired,
      severity: isAlive ? .critical : .notice, verdict: isAlive ? .likely : .proved,
      began: min(last?.at ?? event.at - (silence ?? 30_000), event.at), ended: event.at,
      // Only what lives by its heartbeats is removed when they stop.
      subject: Finding.Subject(service: event.service, instance: event.instance, persistent: false),
      from: last?.node ?? .none, affected: [event.node], evidence: [Citation(event)],
      opener: Citation(event),
      key: world.names.text(world.names.address(event.instance)))
    finding.measured["lastBeatBeforeMs"] = last.map { event.at - $0.at } ?? silence
    if failing > 0 { finding.measured["failedBeats"] = Int64(failing) }
    if let last { finding.evidence.append(last) }
    if isAlive {
      finding.variant = failing > 0 ? .refused : .main
    } else {
      finding.variant = last != nil ? .main : silence != nil ? .told : .unheard
    }
    // Who asked for its own removal and beat no more had left, whatever became of the request.
    if !isAlive, let goodbye, let last, goodbye.at + 1_000 >= last.at,
      event.at - goodbye.at < World.beatMemory
    {
      finding.variant = .goodbye
      finding.evidence.append(goodbye)
    }
    guard isAlive else {
      let host = world.names.ip(event.instance)
      waiting.append(Expired(finding: finding, host: host, address: world.names.text(host)))
      return
    }
    done.append(finding)
    sweep(event, world)
  }

  mutating func advance(to second: Instant, _ world: World) {
    while let first = waiting.first, second - first.finding.ended > oneHost { settle(first) }
  }

  mutating func finish(_ world: World) {
    while let first = waiting.first { settle(first) }
  }

  /// Tells what was removed of one host.
  private mutating func settle(_ first: Expired) {
    let all = waiting.filter { $0.host == first.host }.map(\.finding)
    waiting.removeAll { $0.host == first.host }
    let instances = Set(all.map(\.subject.instance))
    guard instances.count > 1 else {
      for finding in all { keep(finding) }
      return
    }
    var finding = first.finding
    finding.subject = Finding.Subject()
    finding.began = all.map(\.began).min() ?? finding.began
    finding.ended = all.map(\.ended).max() ?? finding.ended
    finding.affected = Set(all.flatMap(\.affected)).sorted()
    finding.measured = ["count": Int64(instances.count)]
    finding.evidence = all.prefix(8).compactMap(\.opener)
    finding.key = first.address
    finding.detail = first.address
    finding.variant = .host
    done.append(finding)
  }

  /// Puts a removal to earlier ones of the same instance: who ends a process by force several times a day has one thing told.
  private mutating func keep(_ finding: Finding) {
    let key = InstanceOnNode(instance: finding.subject.instance, node: finding.affected[0])
    guard let place = places[key] else {
      places[key] = done.count
      done.append(finding)
      return
    }
    done[place].ended = finding.ended
    // Cited are the first and the last.
    if done[place].measured["count"] != nil { done[place].evidence.removeLast() }
    done[place].measured["count", default: 1] += 1
    done[place].evidence += finding.evidence.prefix(1)
    // Who registered again has sent a newer heartbeat.
    let isSameBeat = abs(finding.began - done[place].began) <= ExpiryRules.oneBeat
    done[place].variant = isSameBeat ? .stays : .again
  }

  /// One more living instance is gone from a node.
  private mutating func sweep(_ event: Event, _ world: World) {
    let citation = Citation(event)
    if sweeps.append(citation, to: event.node, apart: together, least: many) {
      if sweeps.open[event.node]?.note.evidence.count ?? 8 < 8 {
        sweeps.open[event.node]?.note.evidence.append(citation)
      }
      return
    }
    // What a node takes over it has not heard of for 30 s when it removes it, at the latest two rounds later.
    let moves = world.membership.changed(from: event.at - 90_000, to: event.at)
      .filter { $0.node == event.node }
    sweeps.begin(
      event.node, citation,
      Sweep(evidence: moves.suffix(1).map(\.citation) + [citation], hasMoved: !moves.isEmpty))
  }

  func findings(at now: Instant) -> [Finding] {
    done
      + sweeps.all(least: many).map { node, episode, sweep in
        var finding = Finding(
          .massExpiry, .critical, sweep.hasMoved ? .likely : .possible, episode, at: episode.last,
          affected: [node], variant: sweep.hasMoved ? .main : .unmoved)
        finding.healed = nil
        finding.evidence = sweep.evidence
        return finding
      }.sorted { ($0.began, $0.affected[0]) < ($1.began, $1.affected[0]) }
  }
}
