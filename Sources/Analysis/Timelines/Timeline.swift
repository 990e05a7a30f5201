/// The events of all sources of all nodes in one order, on the clock of one node, in one pass.
///
///     source:  add → reorder → release ─┬─ clues by written time: zones, addresses, pairs → clock pieces
///                                       └─ events by corrected time → next()
///
/// Use: `addSource` for each, then again and again `add` slices (in batch those that `readingOrder` asks for), and take what
/// `next()` gives; `end` a source, `finish()` at last. While `next()` gives an event, `clock(of:)` and `names` are those in force.
/// What it gives depends only on the events, not on how they were sliced, as long as none comes later than the wait.
package struct Timeline: Sendable {
  let options: TimelineOptions
  let nodes: [NodeFacts]
  var lines: ContiguousArray<SourceLine> = []
  /// Index in `lines` by source id; -1 when not added.
  private var lineOf: ContiguousArray<Int32> = []
  /// By node id.
  var zones: ContiguousArray<ZoneInference>
  /// How long records of any source may be late, ms: see `TimelineOptions.wait`.
  package private(set) var wait: Int64

  /// Which addresses belong to which node, as known at the event last given.
  package internal(set) var names: NodeNames
  var pairing: Pairing
  var pieces: ClockPieces

  // The order of clues, by written time.
  var clueHeap = Tournament()
  /// Whatever was written before this has been learnt from.
  var learntUntil = Int64.min
  /// By node id: UTC stamp of its first event in the order.
  var firstSeen: ContiguousArray<Int64?>
  var isSettled: ContiguousArray<Bool>
  /// End of the newest piece and begin of the next; nil before the first piece.
  var nextPiece: Int64?
  var chosenReference: Int?
  /// The last moment at which something was decided.
  var decidedAt = Int64.min
  /// When the first piece closed: what was learnt by then is known from the first event on.
  var firstDecision = Int64.min

  // The order of delivery, by corrected time.
  var heap = Tournament()
  var isStale = true
  var lastSecond: Int64?
  /// Where the second last given ends.
  var secondEnd = Int64.min
  var lastEvent = SourceLine.nothing
  /// Whom the event behind the last one given is about, of the same source; none where it is not known.
  ///
  /// It comes soon, so what is known of that client can be fetched meanwhile.
  package internal(set) var coming = ClientID.none
  /// The number of the node that `coming` is of.
  ///
  /// Not to be read from the event last given, which has hardly been written.
  package internal(set) var comingNode = 0
  var deliveredPiece = -1
  /// The latest event that was not delivered because only the timeline learns from it.
  package internal(set) var lastSkipped = Instant.distantPast
  /// Events that came too late for the order and have a zone, waiting for the next delivery.
  var lateOnes = Queue<4, Event>()
  /// Live: whatever was written by then is believed to have arrived.
  var limit: Int64?
  /// Live: nothing written from here on is learnt from or given.
  var ceiling = Timeline.never
  /// Every source has ended.
  var isOver = false
  /// The newest stamp of any source.
  var lastWritten = SourceLine.nothing

  package internal(set) var lateCount = 0

  /// Node ids are dense from 1.
  package init(nodes: [NodeFacts], options: TimelineOptions = TimelineOptions()) {
    self.options = options
    self.nodes = nodes.sorted { $0.id < $1.id }
    let slots = Int(nodes.map(\.id.rawValue).max() ?? 0) + 1
    zones = ContiguousArray(repeating: ZoneInference(option: nil), count: slots)
    var clocks = ContiguousArray<Int32?>(repeating: nil, count: slots)
    for node in nodes {
      zones[Int(node.id.rawValue)] = ZoneInference(option: node.zoneMinutes)
      zones[Int(node.id.rawValue)].likely = node.likelyZone
      clocks[Int(node.id.rawValue)] = node.clockMilliseconds
    }
    wait = options.wait(of: options.expectsAccess ? .access : .unknown)
    names = NodeNames(nodes)
    pairing = Pairing(slots: slots)
    pieces = ClockPieces(configured: clocks)
    firstSeen = ContiguousArray(repeating: nil, count: slots)
    isSettled = ContiguousArray(repeating: false, count: slots)
  }

  // MARK: input

  /// Announces a source.
  ///
  /// All that are known belong here before the first event: the wait depends on their kinds.
  package mutating func addSource(_ id: SourceID, node: NodeID, log: LogKind) {
    let index = Int(id.rawValue)
    if index >= lineOf.count {
      lineOf.append(contentsOf: repeatElement(-1, count: index + 1 - lineOf.count))
    }
    guard lineOf[index] < 0 else { return }
    var line = SourceLine(id: id, node: node, log: log, wait: options.wait(of: log))
    let zone = zones[Int(node.rawValue)]
    line.zone = zone.current?.minutes
    line.zoneIsFixed = zone.isFixed || !options.guessesZones
    line.zoneChanges = nodes.first { $0.id == node }?.zoneChanges ?? []
    lineOf[index] = Int32(lines.count)
    lines.append(line)
    wait = max(wait, line.wait)
    isStale = true
  }

  /// Takes the next of a source's events, in file order, `written` as printed.
  ///
  /// `newest` is the newest printed stamp among the records of this slice, those without an event included; `Record.noStamp`
  /// when none has one.
  package mutating func add(
    _ events: borrowing EventBatch, source: SourceID, newest: Int64, names table: Names
  ) {
    let index = Int(lineOf[Int(source.rawValue)])
    isStale = true
    guard !lines[index].hasEnded else { return }
    if events.count > 0 {
      begin(index, at: events.heads[0].written)
    } else if newest != Record.noStamp {
      begin(index, at: newest)
    }
    var first = 0
    let mayTurn = !lines[index].zoneChanges.isEmpty
    for i in 0..<events.count {
      while mayTurn, let minutes = lines[index].coming(events.heads[i].written) {
        lines[index].add(events, first..<i)
        first = i
        turnZone(minutes, at: events.heads[i].written, line: index)
      }
      let peer = events.packed[i].peer
      if !peer.isNone { names.learn(peer, table) }
      if events.heads[i].log == .access { names.learn(events.packed[i].name, table) }
      if events.packed[i].kind == .zoneSeen {
        lines[index].add(events, first..<i)
        first = i
        noteZone(events[i], line: index)
      }
    }
    lines[index].add(events, first..<events.count)
    lines[index].note(newest: newest)
  }

  private mutating func begin(_ index: Int, at raw: Int64) {
    guard lines[index].firstRaw == nil else { return }
    lines[index].firstRaw = raw
    zones[Int(lines[index].node.rawValue)].begins(at: raw)
  }

  package mutating func end(_ source: SourceID) {
    let index = Int(lineOf[Int(source.rawValue)])
    lines[index].settleSuspects()
    lines[index].hasEnded = true
    isStale = true
  }

  /// Live: all that was written up to `limit` (UTC) is believed to have arrived, so nothing waits for it any more; nil
  /// takes that back.
  package mutating func advance(liveLimit limit: Int64?) {
    self.limit = limit
    isStale = true
  }

  /// Live: stops before what was written from this moment on (UTC) until that is lifted by nil.
  package mutating func hold(at moment: Int64?) {
    ceiling = moment ?? Timeline.never
    isStale = true
  }

  /// The newest stamp of a source as it is printed, one that turned out to be wrong left out; nil before the first.
  package func newest(of source: SourceID) -> Int64? {
    let line = lines[Int(lineOf[Int(source.rawValue)])]
    return line.newest == SourceLine.nothing ? nil : line.newest + line.offset
  }

  /// Everything written before this (UTC) was learnt from, and is given as soon as the clocks are compared.
  package var reached: Int64 { learntUntil }

  package mutating func finish() {
    for line in lines where !line.hasEnded { end(line.id) }
    isStale = true
  }

  /// Frees what events took when all were given: clocks, zones and names are still known.
  package mutating func forgetEvents() {
    for index in lines.indices {
      lines[index].events = HeldEvents(source: lines[index].id, node: lines[index].node)
      lines[index].head = 0
      lines[index].sorted = 0
      lines[index].clues = Queue()
    }
    pairing.forgetRows()
  }

  // MARK: asking

  /// The bound of a node's clock in the piece in force at the event last given; nil when no pair bounds it.
  package func clock(of node: NodeID) -> ClockBound? {
    pieces.bound(Int(node.rawValue), piece: deliveredPiece)
  }

  package func latestClock(of node: NodeID) -> ClockBound? {
    pieces.bound(Int(node.rawValue), piece: pieces.newest)
  }

  /// The node whose clock is the reference; none until the first pairs decide it.
  package var reference: NodeID { NodeID(UInt16(chosenReference ?? 0)) }

  /// A node's zones in order; empty while the first is not known.
  package func zones(of node: NodeID) -> [ZoneInterval] {
    Int(node.rawValue) < zones.count ? zones[Int(node.rawValue)].intervals : []
  }

  /// How long DISTRO sends took, by sender and receiver.
  package var syncMatrix: [SyncMatrix.Row] { pairing.matrix.rows(names) }

  /// Events held now, and rows kept for pairing: what memory it takes.
  package var heldCount: Int {
    lines.reduce(0) { $0 + $1.heldCount } + pairing.rows.count + pairing.votes.count
  }
}

/// The limits of `Timeline`, all in milliseconds.
package struct TimelineOptions: Sendable {
  /// How long a record may come later than newer ones of its source (`--wait`).
  ///
  /// Nil: 12 s for an access log (Tomcat flushes about every 10 s), 3 s for any other: what waits for an access log is then its
  /// own lines, a few, and not those of all logs.
  package var wait: Int64?
  /// Whether access logs may come that nobody knows of yet: what all sources wait for is then their wait.
  package var expectsAccess = false
  /// Minutes east of UTC of the machine this runs on: the zone of a node when nothing tells it.
  package var machineZoneMinutes: Int16 = 0
  /// Whether numbers in lines tell a zone; several applications alone keep their times as written, since only some have such lines.
  package var guessesZones = true
  /// How long a node's events are held for its zone and its first pair, by its own stamps.
  ///
  /// On real clusters the first pair comes 26–87 s after the first record.
  package var hold: Int64 = 120_000
  /// How long a pair bounds the clocks.
  package var pairLife: Int64 = 600_000
  /// How often the bounds are renewed.
  package var piece: Int64 = 60_000

  /// Whether events that only the timeline learns from are delivered too, for those who want to see everything.
  package var deliversAll = false

  package init() {}

  /// How long a record of such a log may come later than newer ones of its source.
  package func wait(of log: LogKind) -> Int64 { wait ?? (log == .access ? 12_000 : 3_000) }
}

/// What `Timeline` hands over next.
package enum TimelineStep: Sendable, Equatable {
  /// The next event, which stands where the caller said; its `at` is on the reference clock.
  case event
  /// A whole second of event time has begun: no event before it will follow (but late ones), all of this second will.
  /// After 10 min without an event only whole minutes, after a day only whole hours,
  /// after ten days none, and the second of the next event.
  case second(Instant)
}

extension Timeline {
  /// A source says its zone, in file order.
  mutating func noteZone(_ event: Event, line index: Int) {
    guard options.guessesZones || event.isZoneWritten else { return }
    let node = Int(lines[index].node.rawValue)
    if event.isZoneLikely {
      zones[node].likely = Int16(exactly: event.zoneMinutes)
      return
    }
    lines[index].evidenceCount += 1
    guard !zones[node].isFixed, let minutes = Int16(exactly: event.zoneMinutes) else { return }
    let isAccess = event.isZoneWritten
    // An epoch that contradicts the node's own access log from the start is no stamp of the same clock.
    if !isAccess, lines[index].evidenceCount == 1, let known = zones[node].current,
      known.basis == .accessLog, known.minutes != minutes
    {
      return
    }
    zones[node].hint(minutes: minutes, isAccess: isAccess, raw: event.written.milliseconds)
    guard let now = lines[index].zone else {
      lines[index].setZone(minutes)
      return
    }
    if now != minutes { lines[index].changeZone(minutes) }
  }

  mutating func takeZone(_ event: Event, line index: Int) {
    guard !event.isZoneLikely, options.guessesZones || event.isZoneWritten else { return }
    let node = Int(lines[index].node.rawValue)
    lines[index].evidenceTaken += 1
    guard !zones[node].isFixed, let known = zones[node].current,
      let minutes = Int16(exactly: event.zoneMinutes), known.minutes != minutes
    else { return }
    if !event.isZoneWritten, lines[index].evidenceTaken == 1, known.basis == .accessLog { return }
    let from = event.written.milliseconds
    let basis = event.isZoneWritten ? ZoneBasis.accessLog : .clientID
    zones[node].change(minutes: minutes, basis: basis, from: from)
    for i in lines.indices where i != index && Int(lines[i].node.rawValue) == node {
      lines[i].followZone(minutes, from: from)
    }
    isStale = true
  }

  /// A source has come to where the zone that was given for its node changes, as summer time does.
  mutating func turnZone(_ minutes: Int16, at raw: Int64, line index: Int) {
    lines[index].turnZone(minutes)
    let node = Int(lines[index].node.rawValue)
    guard zones[node].current?.minutes != minutes else { return }
    zones[node].change(minutes: minutes, basis: .option, from: raw - Int64(minutes) * 60_000)
    isStale = true
  }

  /// Decides the first zone of nodes that have records and no zone yet, as far as that can be done.
  mutating func decideZones() {
    var open: [Int] = []
    for node in zones.indices where zones[node].current == nil && zones[node].firstRaw != nil {
      // An epoch is good enough once no access log can say it better.
      let canWait = lines.contains {
        Int($0.node.rawValue) == node && $0.log == .access && !$0.hasEnded
      }
      if let minutes = zones[node].decide(canWait: canWait && !holdIsOver(node)) {
        apply(minutes, to: node)
      } else {
        open.append(node)
      }
    }
    guard !open.isEmpty, open.allSatisfy({ holdIsOver($0) }),
      limit != nil || lines.allSatisfy({ $0.hasBegun || $0.hasEnded })
    else { return }
    let others = zones.compactMap { zone in
      zone.firstUTC.flatMap { utc in zone.current.map { (zone: $0.minutes, firstUTC: utc) } }
    }
    for node in open {
      let isApplication = lines.allSatisfy { Int($0.node.rawValue) != node || $0.log == .client }
      let zone = zones[node].guess(
        others: others, machine: options.machineZoneMinutes, isApplication: isApplication)
      apply(zone, to: node)
    }
  }

  /// Whether a node has shown 120 s of its own stamps without telling its zone.
  private func holdIsOver(_ node: Int) -> Bool {
    guard let first = zones[node].firstRaw else { return false }
    let end = first + options.hold
    // In the likeliest zone: the machine's.
    if let limit, end - Int64(options.machineZoneMinutes) * 60_000 <= limit { return true }
    return lines.allSatisfy {
      Int($0.node.rawValue) != node || $0.hasEnded || ($0.hasBegun && $0.newest - $0.wait >= end)
    }
  }

  private mutating func apply(_ minutes: Int16, to node: Int) {
    let basis = zones[node].current?.basis
    for i in lines.indices where Int(lines[i].node.rawValue) == node {
      if lines[i].zone == nil {
        lines[i].setZone(minutes)
      } else if lines[i].zone != minutes, basis == .accessLog, lines[i].log != .access,
        lines[i].evidenceCount == 1
      {
        lines[i].setZone(minutes)
      }
    }
  }
}
