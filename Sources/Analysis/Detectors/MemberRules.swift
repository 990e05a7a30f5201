/// Detects `member-flapping`: a node loses contact with a cluster member and regains it.
struct MemberRules: Detector {
  /// Failed reports further apart than this are two episodes; each peer is reported to every 2–4 s (docs/nacos.md, Members).
  var apart: Int64 = 20_000
  /// Minimum number of failed member reports.
  ///
  /// After a single one Nacos only marks the member suspicious and retries.
  var least: Int64 = 2

  private struct Pair: Hashable, Comparable {
    var node: NodeID
    var peer: String
    static func < (a: Pair, b: Pair) -> Bool { (a.node, a.peer) < (b.node, b.peer) }
  }
  private struct Lost: Sendable {
    /// The peer, as far as it was known when the episode was closed.
    var peer = NodeID.none
    var byList = false
    var listChanges: Int64 = 0
    /// Number of failures while neither node was starting or stopping, and whether the peer left the member list in
    /// that time.
    var felt: Int64 = 0
    var isFeltByList = false
    /// Size of the member list before the peer was removed.
    var size = 0
    /// True if the peer was removed at the beginning of the log, with no logged start to explain it.
    var isAtBeginning = false
  }
  private var losses = Episodes<Pair, Lost>()
  private var peers: [String: NodeID] = [:]

  mutating func observe(_ event: Event, _ world: World) {
    switch event.kind {
    case .healthyListChanged: listChanged(event, world)
    case .memberReportFailed, .memberUnhealthy, .distroVerifyCancelled:
      guard !event.peer.isNone else { return }
      let peer = world.names.text(event.peer)
      failed(Pair(node: event.node, peer: peer), event, isNoise: isNoise(event, world, peer))
    default: break
    }
  }

  private mutating func isNoise(_ event: Event, _ world: World, _ peer: String) -> Bool {
    if let node = world.node(of: peer) { peers[peer] = node }
    if world.isStartingOrStopping(event.node, at: event.at) { return true }
    guard let node = peers[peer] else { return false }
    let state = world.state(of: node)
    return state.isStartingOrStopping(event.at) && state.restarts.count < 2
  }

  private mutating func listChanged(_ event: Event, _ world: World) {
    guard !event.flags.contains(.same) else { return }
    let now = Set(world.membership.list(of: event.node))
    // Use the line's old list: the list may have changed without being logged, as at a start.
    let before = Set(MemberList.addresses(world.names.text(event.other)))
    // The only member of a list is the node itself, which 1.x drops when its machine wakes.
    for peer in before.subtracting(now).sorted() where before.count > 1 {
      let pair = Pair(node: event.node, peer: peer)
      let isNoise = isNoise(event, world, peer)
      failed(pair, event, isNoise: isNoise)
      losses.open[pair]?.note.byList = true
      losses.open[pair]?.note.listChanges += 1
      losses.open[pair]?.note.size = before.count
      let isAtBeginning = isNoise && isBeginning(event, world, peer)
      if isAtBeginning { losses.open[pair]?.note.isAtBeginning = true }
      if !isNoise { losses.open[pair]?.note.isFeltByList = true }
    }
    guard !now.isSubset(of: before) else { return }
    // A list that is as long as before has all its members, one perhaps under a new address.
    for (pair, _, lost) in losses.open.values.sorted(by: { $0.key < $1.key })
    where pair.node == event.node
      && (now.contains(pair.peer) || lost.byList && now.count >= lost.size)
    {
      losses.open[pair]?.episode.heal(by: Citation(event))
      losses.open[pair]?.note.listChanges += 1
      close(pair, lost)
    }
  }

  /// True if no start or stop of the node or its peer is known, so that the log merely begins here.
  private func isBeginning(_ event: Event, _ world: World, _ peer: String) -> Bool {
    let state = world.state(of: event.node)
    guard state.born == .distantPast, state.stopping.isEmpty else { return false }
    return world.node(of: peer).map { !world.isStartingOrStopping($0, at: event.at) } ?? true
  }

  /// Records a failure to reach a peer, even during a start, since it may continue afterwards.
  private mutating func failed(_ pair: Pair, _ event: Event, isNoise: Bool) {
    losses.extend(pair, Citation(event), or: Lost())
    if !isNoise { losses.open[pair]?.note.felt += 1 }
  }

  private mutating func close(_ pair: Pair, _ lost: Lost) {
    losses.open[pair]?.note.peer = peers[pair.peer] ?? .none
    losses.close(pair, least: isTold(lost) ? 1 : .max)
  }

  private func isTold(_ lost: Lost) -> Bool { lost.isFeltByList || lost.felt >= least }

  mutating func advance(to second: Instant, _ world: World) {
    // Without a list change the end of the failures is the only sign of health.
    for (pair, episode, lost) in losses.open.values
    where !lost.byList && second - episode.last > apart {
      losses.open[pair]?.episode.healedAt = episode.last
      close(pair, lost)
    }
  }

  mutating func finish(_ world: World) {
    // After a real start the member would soon have returned.
    for (pair, _, lost) in losses.open.values where lost.isAtBeginning {
      losses.open[pair]?.note.isFeltByList = true
    }
  }

  func findings(at now: Instant) -> [Finding] {
    var going = losses.open.values.filter { isTold($0.note) }
    for place in going.indices { going[place].note.peer = peers[going[place].key.peer] ?? .none }
    let all = (losses.closed + going).sorted {
      ($0.episode.began, $0.key) < ($1.episode.began, $1.key)
    }
    return all.map { pair, episode, lost in
      var finding = Finding(
        .memberFlapping, .warning, lost.byList ? .proved : .likely, episode, at: now,
        from: pair.node, to: lost.peer, affected: [lost.peer.isNone ? pair.node : lost.peer],
        key: pair.peer,
        detail: pair.peer, variant: lost.byList ? .list : .main)
      if lost.byList { finding.measured["listChanges"] = lost.listChanges }
      return finding
    }
  }
}
