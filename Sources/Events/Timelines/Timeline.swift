package import Primitives

/// Merges the events of all sources into one sequence on a reference node's clock, in a single pass.
///
///     source:  add → reorder → release ─┬─ clues by written time: zones, addresses, pairs → clock corrections
///                                       └─ events by corrected time → next()
///
/// Call `addSource` for each source. Then repeatedly `add` batches (in a batch run, as `readingOrder` suggests) and
/// consume the steps of `next()`. Call `end` when a source ends, and `finish()` last. `clock(of:)` and `names` reflect
/// the event delivered last. The output does not depend on batch boundaries unless an event arrives after the wait has
/// expired.
package struct Timeline: Sendable {
  let options: TimelineOptions
  /// The servers.
  let nodes: [NodeConfiguration]
  var applications: [NodeConfiguration] = []
  /// The size of tables indexed by server id, which is also the id of the first application.
  let serverSlots: Int
  var queues: ContiguousArray<SourceEventQueue> = []
  /// Index in `queues` by source id; -1 when not added.
  private var queueIndices: ContiguousArray<Int32> = []
  /// The time zone inference of each node, by node id.
  var zones: ContiguousArray<TimeZoneInference>
  /// The longest wait of any source for out-of-order records, in ms; see `TimelineOptions.wait`.
  package private(set) var wait: Int64

  /// The mapping from addresses to nodes, as of the last event that `next` returned.
  package internal(set) var names: NodeAddressMap
  var pairing: RecordPairing
  var corrections: ClockCorrections
  var stepFinder: ClockStepFinder

  // Merges the events that reveal time zones, addresses and clock offsets, by uncorrected time.
  var clueHeap = LoserTree()
  /// The uncorrected time before which all evidence for time zones, addresses and clock offsets has been processed.
  var learntUntil = Int64.min
  /// The UTC timestamp of each node's first event, by node id.
  var firstSeen: ContiguousArray<Int64?>
  var isSettled: ContiguousArray<Bool>
  /// The start of the next clock correction period; nil before the first period exists.
  var nextPiece: Int64?
  var chosenReference: Int?
  /// The last time at which the timeline decided whether to keep waiting for clock offsets or close a correction
  /// period.
  var decidedAt = Int64.min
  /// The time at which the first clock corrections were fixed.
  ///
  /// Addresses learned by then apply from the first event onward.
  var firstDecision = Int64.min

  // Merges events for delivery, by corrected time.
  var heap = LoserTree()
  var isStale = true
  var lastSecond: Int64?
  /// The end of the second whose clock tick `next` returned last.
  var secondEnd = Int64.min
  var lastEvent = SourceEventQueue.nothing
  /// The client and service of the event that follows the last returned event in its source, or none if unknown.
  ///
  /// The caller uses them to prefetch their state.
  package internal(set) var upcoming = (client: ClientID.none, service: ServiceID.none)
  /// The id of the node that logged the upcoming event.
  ///
  /// It is stored separately because reading it from the event just written would stall the CPU.
  package internal(set) var upcomingNode = NodeID.none
  var deliveredPiece = -1
  /// The time of the latest event that was skipped because only the timeline uses it.
  package internal(set) var lastSkipped = Instant.distantPast
  /// Events that arrived too late to be merged in order and whose time zone is known, waiting for `next` to return
  /// them.
  var lateOnes = Queue<4, Event>()
  /// The late events that the merge has not reached yet, the earliest last.
  var heldLateEvents: [Event] = []
  var areHeldLateEventsSorted = true
  /// In live mode, all records up to this time are assumed to have arrived.
  var limit: Int64?
  /// In live mode, events at or after this time are held back.
  var ceiling = Timeline.never
  /// Whether every source has ended.
  var isOver = false
  var areServersOver = false
  /// The reference time of the servers' last record, once all their logs have ended.
  var serversEnd = Timeline.never
  /// The newest timestamp of any server.
  var lastWritten = SourceEventQueue.nothing

  package internal(set) var lateCount = 0

  /// Creates a timeline for servers whose ids are consecutive, starting at 1.
  package init(nodes: [NodeConfiguration], options: TimelineOptions = TimelineOptions()) {
    self.options = options
    self.nodes = nodes.sorted { $0.id < $1.id }
    let slots = Int(nodes.map(\.id.rawValue).max() ?? 0) + 1
    serverSlots = slots
    zones = ContiguousArray(repeating: TimeZoneInference(option: nil), count: slots)
    var clocks = ContiguousArray<Int32?>(repeating: nil, count: slots)
    for node in nodes {
      zones[Int(node.id.rawValue)] = TimeZoneInference(option: node.zoneMinutes)
      zones[Int(node.id.rawValue)].likely = node.likelyZone
      zones[Int(node.id.rawValue)].former = node.formerZone
      clocks[Int(node.id.rawValue)] = node.clockMilliseconds
    }
    wait = options.wait(of: options.isLive ? .access : .unknown)
    names = NodeAddressMap(nodes)
    pairing = RecordPairing(slots: slots)
    corrections = ClockCorrections(configured: clocks)
    stepFinder = ClockStepFinder(nodes, slots: slots)
    firstSeen = ContiguousArray(repeating: nil, count: slots)
    isSettled = ContiguousArray(repeating: false, count: slots)
  }

  // MARK: input

  /// Registers a source.
  ///
  /// Add all known sources before the first event, because the wait depends on their log kinds.
  package mutating func addSource(_ id: SourceID, node: NodeID, log: LogKind) {
    let index = Int(id.rawValue)
    if index >= queueIndices.count {
      queueIndices.append(contentsOf: repeatElement(-1, count: index + 1 - queueIndices.count))
    }
    guard queueIndices[index] < 0 else { return }
    var line = SourceEventQueue(id: id, node: node, log: log, wait: options.wait(of: log))
    let zone = zones[Int(node.rawValue)]
    line.zone = zone.current?.minutes
    line.zoneIsFixed = zone.isFixed || !options.guessesZones
    let configuration =
      isApplication(node)
      ? applications[Int(node.rawValue) - serverSlots] : nodes.first { $0.id == node }
    line.zoneChanges = configuration?.zoneChanges ?? []
    line.skipsTimelineOnly = !options.deliversAll && !isApplication(node)
    queueIndices[index] = Int32(queues.count)
    queues.append(line)
    wait = max(wait, line.wait)
    isStale = true
  }

  /// Adds a source's next events, in file order and with `written` in local time.
  ///
  /// `newest` is the newest local timestamp in the batch, including records without an event, or `Record.noTimestamp` if
  /// there is none.
  package mutating func add(
    _ events: borrowing EventBatch, source: SourceID, newest: Int64, names table: SymbolTable
  ) {
    learnAddresses(events, table)
    enqueue(events, source: source, newest: newest)
  }

  /// The part of `add` that needs the symbol table, and so cannot run beside the extraction of other events.
  package mutating func learnAddresses(_ events: borrowing EventBatch, _ table: SymbolTable) {
    for i in 0..<events.count {
      let peer = events.packed[i].peer
      if !peer.isNone { names.learn(peer, table) }
      if events.heads[i].log == .access { names.learn(events.packed[i].name, table) }
    }
  }

  /// The rest of `add`.
  package mutating func enqueue(_ events: borrowing EventBatch, source: SourceID, newest: Int64) {
    let index = Int(queueIndices[Int(source.rawValue)])
    isStale = true
    guard !queues[index].hasEnded else { return }
    if events.count > 0 {
      begin(index, at: events.heads[0].written)
    } else if newest != Record.noTimestamp {
      begin(index, at: newest)
    }
    var first = 0
    let mayTurn = !queues[index].zoneChanges.isEmpty
    for i in 0..<events.count {
      while mayTurn, let minutes = queues[index].nextZone(events.heads[i].written) {
        queues[index].add(events, first..<i)
        first = i
        turnZone(minutes, at: events.heads[i].written, line: index)
      }
      if events.packed[i].kind == .zoneSeen {
        queues[index].add(events, first..<i)
        first = i
        recordZoneEvidence(events[i], line: index)
      } else if events.packed[i].kind == .timerRan, !isApplication(queues[index].node) {
        stepFinder.observe(events[i])
      }
    }
    if !stepFinder.suspects.isEmpty { recordForClockSteps(events, of: queues[index].node) }
    queues[index].add(events, first..<events.count)
    queues[index].record(newest: newest)
  }

  private mutating func begin(_ index: Int, at raw: Int64) {
    guard queues[index].firstRaw == nil else { return }
    queues[index].firstRaw = raw
    zones[Int(queues[index].node.rawValue)].begins(at: raw)
  }

  package mutating func end(_ source: SourceID) {
    let index = Int(queueIndices[Int(source.rawValue)])
    queues[index].settleSuspects()
    queues[index].hasEnded = true
    isStale = true
  }

  /// In live mode, declares that all records up to `limit` (UTC) have arrived; nil removes the limit.
  package mutating func advance(liveLimit limit: Int64?) {
    self.limit = limit
    isStale = true
  }

  /// In live mode, holds back the events at or after `moment` (UTC); nil releases them.
  package mutating func hold(at moment: Int64?) {
    ceiling = moment ?? Timeline.never
    isStale = true
  }

  /// Returns a source's newest local timestamp, ignoring outliers, or nil before the first.
  package func newest(of source: SourceID) -> Int64? {
    let line = queues[Int(queueIndices[Int(source.rawValue)])]
    return line.newest == SourceEventQueue.nothing ? nil : line.newest + line.offset
  }

  /// The UTC time before which all events have been processed.
  ///
  /// `next` returns them once the clock offsets are known.
  package var reached: Int64 { learntUntil }

  /// Whether a source was added after the timeline had run to its end for lack of sources.
  package var hasEndedEarly: Bool {
    learntUntil >= Timeline.never && queues.contains { !$0.hasEnded }
  }

  package mutating func finish() {
    for line in queues where !line.hasEnded { end(line.id) }
    isStale = true
  }

  /// Frees the event buffers after `next` has returned the last event; clocks, time zones and addresses remain
  /// available.
  package mutating func forgetEvents() {
    for index in queues.indices {
      queues[index].events = EventBuffer(source: queues[index].id, node: queues[index].node)
      queues[index].head = 0
      queues[index].sorted = 0
      queues[index].clues = Queue()
    }
    pairing.forgetRows()
  }

  // MARK: queries

  /// Returns the bounds on a node's clock offset as of the last event that `next` returned, or nil if they are unknown.
  package func clock(of node: NodeID) -> ClockOffsetBounds? {
    corrections.bound(
      Int(node.rawValue), piece: isApplication(node) ? max(deliveredPiece, 0) : deliveredPiece)
  }

  /// Returns the bounds that the matched records of the last minutes give, or nil if there are none.
  package func confirmedClock(of node: NodeID) -> ClockOffsetBounds? {
    corrections.bound(Int(node.rawValue), piece: corrections.newest)
  }

  /// Returns the bounds of the correction that a node's newest lines get, however long ago they were confirmed.
  package func latestClock(of node: NodeID) -> ClockOffsetBounds? {
    confirmedClock(of: node) ?? corrections.latest[Int(node.rawValue)]
  }

  /// Returns the bounds of the largest correction that a node's lines have got, and until when they got it.
  package func largestClock(of node: NodeID) -> (bound: ClockOffsetBounds, until: Instant)? {
    corrections.largest[Int(node.rawValue)].map { ($0, Instant($1) - Int64($0.applied)) }
  }

  /// The node whose clock is the reference; none until records of two nodes have been matched.
  package var reference: NodeID { NodeID(UInt16(chosenReference ?? 0)) }

  /// Passes on the durations of the syncs that were measured since the last call.
  package mutating func takeRoundTrips(_ body: (RoundTrips.Send) -> Void) {
    pairing.roundTrips.pending.forEach(body)
    pairing.roundTrips.pending.removeAll(keepingCapacity: true)
  }

  /// A node's time zones in order; empty while the first is not known.
  package func zones(of node: NodeID) -> [TimeZonePeriod] {
    Int(node.rawValue) < zones.count ? zones[Int(node.rawValue)].intervals : []
  }

  /// How long DISTRO sends took, by sender and receiver.
  package var syncMatrix: [SyncDelayMatrix.Row] { pairing.matrix.rows(names) }

  /// The number of buffered events, records kept for matching and candidate clock offsets, as a measure of memory use.
  package var heldCount: Int {
    queues.reduce(0) { $0 + $1.heldCount } + pairing.rows.count + pairing.votes.count
  }
}

/// The limits of `Timeline`, all in milliseconds.
package struct TimelineOptions: Sendable {
  /// How long to wait for a record that is out of order within its source (`--wait`).
  ///
  /// Nil means 12 s for an access log (Tomcat flushes about every 10 s) and 3 s for other logs, so that the longer wait
  /// buffers only access lines.
  package var wait: Int64?
  /// Whether sources may be added later, in which case the longer wait of access logs applies from the start.
  package var isLive = false
  /// This machine's time zone in minutes east of UTC, used if a node's zone cannot be inferred.
  package var machineZoneMinutes: Int16 = 0
  /// Whether to infer time zones from epoch times in log lines.
  ///
  /// False if the input is logs of several applications and of no Nacos server, since only some applications log such
  /// times.
  package var guessesZones = true
  /// The maximum log time for which a node's events wait for its time zone and clock offset to be inferred.
  ///
  /// On real clusters, records of two nodes first match 26–87 s after the first record.
  package var hold: Int64 = 120_000
  /// How long a matched pair of records counts as evidence for the clock bounds.
  package var pairLife: Int64 = 600_000
  /// The interval at which the clock bounds are recomputed.
  package var piece: Int64 = 60_000

  /// Whether `Timeline.next` also returns the events that only the timeline uses, for commands that list all events.
  package var deliversAll = false

  package init() {}

  /// Returns how long to wait for out-of-order records in a log of the given kind.
  package func wait(of log: LogKind) -> Int64 { wait ?? (log == .access ? 12_000 : 3_000) }
}

/// One item of `Timeline`'s output: an event or a clock tick.
package enum TimelineStep: Sendable, Equatable {
  /// An event was stored in the caller's variable, with `at` on the reference clock.
  case event
  /// A new second of event time has begun, and only late events from before it can follow.
  ///
  /// After 10 minutes without an event, ticks come once a minute, and after a day once an hour. After ten days, time
  /// jumps to the next event.
  case second(Instant)
}

extension Timeline {
  /// Handles a `zoneSeen` event as it is read, in file order.
  mutating func recordZoneEvidence(_ event: Event, line index: Int) {
    guard options.guessesZones || event.isZoneWritten else { return }
    let node = Int(queues[index].node.rawValue)
    if event.isZoneLikely {
      zones[node].likely = Int16(exactly: event.zoneMinutes)
      return
    }
    queues[index].evidenceCount += 1
    guard !zones[node].isFixed, let minutes = Int16(exactly: event.zoneMinutes) else { return }
    let isAccess = event.isZoneWritten
    // If the first epoch time contradicts the node's access log, it comes from a different clock.
    if !isAccess, queues[index].evidenceCount == 1, let known = zones[node].current,
      known.basis == .accessLog, known.minutes != minutes
    {
      return
    }
    zones[node].hint(minutes: minutes, isAccess: isAccess, raw: event.written.milliseconds)
    guard let now = queues[index].zone else {
      queues[index].setZone(minutes)
      return
    }
    if now != minutes { queues[index].changeZone(minutes) }
  }

  mutating func applyZoneEvidence(_ event: Event, line index: Int) {
    guard !event.isZoneLikely, options.guessesZones || event.isZoneWritten else { return }
    let node = Int(queues[index].node.rawValue)
    queues[index].evidenceTaken += 1
    guard !zones[node].isFixed, let known = zones[node].current,
      let minutes = Int16(exactly: event.zoneMinutes), known.minutes != minutes
    else { return }
    if !event.isZoneWritten, queues[index].evidenceTaken == 1, known.basis == .accessLog { return }
    let from = event.written.milliseconds
    let basis = event.isZoneWritten ? TimeZoneBasis.accessLog : .clientID
    zones[node].change(minutes: minutes, basis: basis, from: from)
    for i in queues.indices where i != index && Int(queues[i].node.rawValue) == node {
      queues[i].followZone(minutes, from: from)
    }
    isStale = true
  }

  /// Applies a change of the configured time zone, such as daylight saving time, when a source reaches it.
  mutating func turnZone(_ minutes: Int16, at raw: Int64, line index: Int) {
    queues[index].turnZone(minutes)
    let node = Int(queues[index].node.rawValue)
    guard zones[node].current?.minutes != minutes else { return }
    zones[node].change(minutes: minutes, basis: .option, from: raw - Int64(minutes) * 60_000)
    isStale = true
  }

  /// Decides the initial time zone of each node that has records but no zone yet, where possible.
  mutating func decideZones() {
    decideZones(of: nodes.isEmpty ? zones.indices : 0..<serverSlots)
    if !nodes.isEmpty { decideApplicationZones() }
  }

  /// The servers that have records but no time zone yet, each with the local timestamp of its first record.
  ///
  /// No event is delivered while there is one.
  package var serversWithoutZone: [(node: NodeID, firstRecord: Int64)] {
    nodes.compactMap { node in
      let zone = zones[Int(node.id.rawValue)]
      return zone.current == nil ? zone.firstRaw.map { (node.id, $0) } : nil
    }
  }

  /// Records a node's newest local timestamp and the time (UTC) at which its logs were last modified, in case its zone
  /// has to be guessed.
  /// - Returns: Whether the two fit a time zone.
  @discardableResult
  package mutating func suggestZone(of node: NodeID, newest: Int64, modified: Int64) -> Bool {
    let minutes = TimeZoneInference.zone(ofRecordAt: newest, inFileModifiedAt: modified)
    zones[Int(node.rawValue)].fromFileTime = minutes
    return minutes != nil
  }

  /// Gives each of `serversWithoutZone` its most likely time zone, without waiting for more evidence.
  package mutating func guessZones() {
    decideZones(of: 0..<serverSlots, mayWait: false)
    isStale = true
  }

  private mutating func decideZones(of slots: Range<Int>, mayWait: Bool = true) {
    var open: [Int] = []
    for node in slots where zones[node].current == nil && zones[node].firstRaw != nil {
      // An epoch time is sufficient once no access log can provide better evidence.
      let canWait =
        mayWait && node < serverSlots
        && queues.contains {
          Int($0.node.rawValue) == node && $0.log == .access && !$0.hasEnded
        }
      if let minutes = zones[node].decide(canWait: canWait && !holdIsOver(node)) {
        apply(minutes, to: node)
      } else {
        open.append(node)
      }
    }
    // Followed applications may stay quiet for hours, so further evidence is not awaited.
    guard !open.isEmpty,
      !mayWait || options.isLive && nodes.isEmpty
        || (limit != nil || queues.allSatisfy { $0.hasBegun || $0.hasEnded })
          && open.allSatisfy({ holdIsOver($0) })
    else { return }
    // A node that has stopped writing gets the zone of those that still write.
    // One whose lines give no hint at all is aligned with those whose lines do.
    let others = open.filter { zones[$0].fromFileTime == nil }
    guessZones(of: open.filter { zones[$0].fromFileTime != nil }, among: slots)
    guessZones(of: others.filter { zones[$0].likely != nil }, among: slots)
    guessZones(of: others.filter { zones[$0].likely == nil }, among: slots)
  }

  private mutating func guessZones(of open: [Int], among slots: Range<Int>) {
    let others = zones[slots].compactMap { zone in
      zone.firstUTC.flatMap { utc in zone.current.map { (zone: $0.minutes, firstUTC: utc) } }
    }
    for node in open {
      let zone = zones[node].guess(
        others: others, machine: options.machineZoneMinutes, isApplication: node >= serverSlots)
      apply(zone, to: node)
    }
  }

  /// Whether a node's logs have ended or span `options.hold`, so that waiting for time zone evidence should stop.
  private func holdIsOver(_ node: Int) -> Bool {
    guard let first = zones[node].firstRaw else { return false }
    let end = first + options.hold
    // Assume this machine's zone, which is the most likely one.
    if let limit, end - Int64(options.machineZoneMinutes) * 60_000 <= limit { return true }
    return queues.allSatisfy {
      Int($0.node.rawValue) != node || $0.hasEnded || ($0.hasBegun && $0.newest - $0.wait >= end)
    }
  }

  mutating func apply(_ minutes: Int16, to node: Int) {
    let basis = zones[node].current?.basis
    for i in queues.indices where Int(queues[i].node.rawValue) == node {
      if queues[i].zone == nil {
        queues[i].setZone(minutes)
      } else if queues[i].zone != minutes, basis == .accessLog, queues[i].log != .access,
        queues[i].evidenceCount == 1
      {
        queues[i].setZone(minutes)
      }
    }
  }
}
