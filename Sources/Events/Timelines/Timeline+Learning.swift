import Primitives

// The first phase of the timeline: infers time zones, addresses and clock offsets from clues, the events that reveal
// them (`TimelineClue`), in order of uncorrected time. Between clues it stops waiting for nodes' clock offsets and
// closes clock correction periods. Both depend only on the timestamps in the logs.
extension Timeline {
  static let never = Instant.distantFuture.milliseconds

  /// Returns the earliest uncorrected UTC time that a source can still produce, not counting late records.
  func frontier(_ index: Int) -> Int64 {
    let ceiling = onClock(ofSource: index, ceiling)
    if queues[index].hasEnded { return ceiling }
    if queues[index].zone == nil, queues[index].firstRaw != nil { return SourceEventQueue.nothing }
    let newest = queues[index].newest
    let read = newest == SourceEventQueue.nothing ? newest : newest - queues[index].wait
    return min(limit.map { max(read, onClock(ofSource: index, $0) + 1) } ?? read, ceiling)
  }

  /// Infers time zones and clock offsets from the added events so that `next` can return them; `next` calls this if
  /// necessary.
  package mutating func prepare() {
    // In a live run, a server's first log may appear later.
    areServersOver =
      (nodes.isEmpty || queues.contains { $0.hasEnded })
      && queues.allSatisfy { $0.hasEnded || isApplication($0.node) }
    decideZones()
    isOver = true
    lastWritten = SourceEventQueue.nothing
    for i in queues.indices {
      if !queues[i].hasEnded { isOver = false }
      if !isApplication(queues[i].node) { lastWritten = max(lastWritten, queues[i].newest) }
    }
    // A zone change shifts timestamps, which changes the events that can be released next.
    while learn(until: release()) {}
    closeCorrectionsAfterServers()
    advanceClockSteps()
    isStale = false
    orderDelivery()
  }

  /// Releases each source's events whose order is final, and returns the time that all sources have reached.
  private mutating func release() -> Int64 {
    var reached = Timeline.never
    // The old lines of a newly found application are late, but its logs are still merged with each other.
    var history: [Event] = []
    for i in queues.indices {
      let frontier = frontier(i)
      reached = min(reached, onClock(ofSource: i, frontier, sign: -1))
      if queues[i].zone != nil {
        let passed = onClock(ofSource: i, learntUntil)
        queues[i].release(below: frontier, passed: passed)
        for event in queues[i].late {
          if !isApplication(event.node) { stepFinder.recordLate(event, offset: queues[i].offset) }
          if options.isLive, isApplication(event.node) {
            history.append(event)
          } else {
            lateOnes.append(event)
          }
        }
        queues[i].late.removeAll(keepingCapacity: true)
      }
    }
    for event in history.sorted(by: { $0.written < $1.written }) { lateOnes.append(event) }
    return reached
  }

  /// Removes and returns a source's first `TimelineClue`, together with the merge entry of the clue after it.
  ///
  /// It also prefetches the lookups of upcoming clues. Prefetching on release would be too early, since a source that
  /// is ahead waits for the others. Static with `inout` because a borrowing method would copy the value being mutated
  /// (Swift 6.3).
  @inline(__always)
  private static func popClue(
    _ line: inout SourceEventQueue, _ index: Int32, _ pairing: inout RecordPairing
  ) -> (TimelineClue, LoserTree.Entry) {
    let first = line.clues.first
    let clue = line.clues[first]
    let left = line.clues.end &- first
    if left > 5 { pairing.fetchRow(line.clues[first &+ 5]) }
    if left > 12 { pairing.fetchSlot(line.clues[first &+ 12]) }
    line.clues.drop(before: first &+ 1)
    return (clue, clueEntry(&line, index))
  }

  @inline(__always)
  private static func clueEntry(_ line: inout SourceEventQueue, _ index: Int32) -> LoserTree.Entry {
    guard !line.clues.isEmpty else { return .blocked(until: Timeline.never, line: index) }
    let clue = line.clues[line.clues.first]
    return LoserTree.Entry(
      key: clue.utc, tie: line.events.tie(clue), line: index, blocked: false)
  }

  private mutating func orderClues() {
    clueHeap.removeAll()
    for i in queues.indices where !queues[i].clues.isEmpty {
      clueHeap.append(Timeline.clueEntry(&queues[i], Int32(i)))
    }
    clueHeap.order()
  }

  /// Infers time zones, addresses and clock offsets from the events before `reached`, and returns true if a time zone
  /// change stopped it early.
  private mutating func learn(until reached: Int64) -> Bool {
    isStale = false
    orderClues()
    var moment = nextMoment()
    while true {
      if let root = clueHeap.root, !root.blocked, root.key <= moment {
        guard root.key < reached else { break }
        let index = Int(root.line)
        let (clue, following) = Timeline.popClue(&queues[index], root.line, &pairing)
        let paired = pairing.pairedNodes
        let isNew = process(clue, line: index)
        // Timestamps were shifted, possibly including the next clue's, so the merge must be rebuilt.
        if isStale {
          learntUntil = max(learntUntil, root.key)
          return true
        }
        clueHeap.replaceRoot(following)
        if isNew || paired != pairing.pairedNodes { moment = nextMoment() }
      } else {
        guard moment < reached, moment < Timeline.never else { break }
        decide(at: moment, reached: reached)
        moment = nextMoment()
      }
    }
    learntUntil = max(learntUntil, reached)
    return false
  }

  /// Records what one event reveals about time zones, addresses or clocks, and returns whether it is its node's first
  /// event.
  private mutating func process(_ clue: TimelineClue, line index: Int) -> Bool {
    let node = queues[index].node
    guard !isApplication(node) else {
      if clue.kind == .zoneSeen { processEvent(clue.number, line: index) }
      return false
    }
    let isNew = firstSeen[Int(node.rawValue)] == nil
    if isNew { firstSeen[Int(node.rawValue)] = clue.utc }
    names.now = clue.utc
    switch clue.kind {
    case .distroStart: pairing.start(clue, on: node)
    case .distroEnd: pairing.end(clue, on: node)
    case .distroReceive:
      names.claim(node, clue.peer)
      pairing.receive(clue, on: node)
    case .datumAdded, .datumRemoved, .datumEnabled, .datumDisabled, .datumHealthy,
      .datumUnhealthy, .datumSame:
      pairing.datum(clue, on: node, names)
    default: processEvent(clue.number, line: index)
    }
    if pairing.isUnproven {
      pairing.prove(begins: distroBegins(), names, now: clue.utc)
    }
    return isNew
  }

  /// Records the time zone, address or clock evidence of a rare event whose `TimelineClue` lacks the necessary fields.
  private mutating func processEvent(_ number: Int, line index: Int) {
    var event = Event.placeholder
    queues[index].events.read(number, into: &event)
    switch event.kind {
    case .zoneSeen: applyZoneEvidence(event, line: index)
    case .selfAddress: names.claim(event.node, event.peer)
    case .raftPreVote, .raftBecameLeader: names.claim(event.node, event.peer, raft: true)
    case .peerRequest: names.called(event.node, by: event.name)
    case .memberReportFailed, .memberUnhealthy: names.called(event.node, by: event.peer)
    case .register, .deregister, .update:
      if event.flags.contains(.forwarded) { names.called(event.node, by: event.name) }
      pairing.request(event, names)
    default: break
    }
  }

  /// Returns the start time of each node's DISTRO logs, by node id.
  ///
  /// In 1.x, sends and receipts are in different logs, so the later start is used.
  private func distroBegins() -> ContiguousArray<Int64> {
    var begins = ContiguousArray(repeating: Int64.min, count: firstSeen.count)
    for line in queues where line.log == .protocolDistro || line.log == .namingServer {
      guard let raw = line.firstRaw else { continue }
      let node = Int(line.node.rawValue)
      begins[node] = max(begins[node], raw - line.offset)
    }
    return begins
  }

  // MARK: decision points

  /// Returns the time until which a node's events wait for its clock offset to be inferred, or nil if they are not
  /// waiting.
  private func settles(_ node: Int) -> Int64? {
    guard let seen = firstSeen[node], !isSettled[node] else { return nil }
    if nodes.count < 2 { return seen }
    if nodes.contains(where: { Int($0.id.rawValue) == node && $0.clockMilliseconds != nil }) {
      return seen
    }
    let deadline = seen + options.hold
    return min(pairing.firstPair[node].map { max($0 + wait, seen) } ?? deadline, deadline)
  }

  private var earliestSeen: Int64? { firstSeen.lazy.compactMap { $0 }.min() }

  private func nextMoment() -> Int64 {
    var moment = Timeline.never
    for node in firstSeen.indices {
      if let at = settles(node) { moment = min(moment, at) }
    }
    if nextPiece == nil, let seen = earliestSeen, seen + options.hold > decidedAt {
      moment = min(moment, seen + options.hold)
    }
    if let nextPiece {
      // No period is needed after the last event. A period uses only earlier pairs, so its events never wait for one.
      if !areServersOver || nextPiece <= lastWritten { moment = min(moment, nextPiece) }
    }
    return moment
  }

  private mutating func decide(at moment: Int64, reached: Int64) {
    decidedAt = moment
    let settledNow = firstSeen.indices.filter { node in
      settles(node).map { $0 <= moment } ?? false
    }
    for node in settledNow { isSettled[node] = true }
    guard let begin = nextPiece else {
      // A node with a fast clock appears later. Wait for all nodes, but no longer than `options.hold`.
      let isPatient = earliestSeen.map { moment < $0 + options.hold } ?? true
      let waiting = nodes.contains {
        let node = Int($0.id.rawValue)
        return firstSeen[node] == nil ? isPatient : !isSettled[node]
      }
      guard !waiting else { return }
      // The first period extends to the end of the current minute.
      let until = Timeline.floor(moment, to: options.piece) + options.piece
      firstDecision = moment
      close(until: until, bounds: solve(at: moment))
      return
    }
    if !settledNow.isEmpty {
      let bounds = solve(at: moment)
      for node in settledNow {
        if let bound = bounds[node], let seen = firstSeen[node] {
          corrections.patch(node, from: seen, bound: bound)
        }
      }
    }
    if moment >= begin {
      if pairing.votes.count == 0, chosenReference == nil || isQuiet {
        skipQuiet(from: begin, reached: reached)
      } else {
        close(until: begin + options.piece, bounds: solve(at: moment))
      }
    }
  }

  mutating func close(until: Int64, bounds: ContiguousArray<ClockOffsetBounds?>) {
    let ofApplications = applications.map { self.bounds(of: $0, servers: bounds) }
    corrections.close(until: until, bounds: bounds + ofApplications)
    nextPiece = until
    countArrivals()
  }

  /// Adds the latest Distro sync delays to `SyncDelayMatrix`, using the newest clock corrections.
  mutating func countArrivals() {
    var applied = ContiguousArray<Int64>()
    var slack = ContiguousArray<Int64>()
    var state = RecordPairing.ClockPrecision(isBounded: true, isTight: true)
    for node in firstSeen.indices {
      let bound = corrections.bound(node, piece: corrections.newest)
      if firstSeen[node] != nil {
        if bound == nil { state.isBounded = false }
        if bound.map({ $0.high - $0.low >= 1000 }) ?? true { state.isTight = false }
        state.recent = max(state.recent, 15_000 + 2 * abs(Int64(bound?.applied ?? 0)))
      }
      applied.append(Int64(bound?.applied ?? 0))
      slack.append(bound.map { Int64($0.high - $0.low) / 2 + 1 } ?? 0)
    }
    pairing.countArrivals(applied: applied, slack: slack)
    pairing.state = state
  }

  /// Whether the newest clock correction period has no offset bounds for any node but the reference node.
  private var isQuiet: Bool {
    corrections.newest >= 0
      && firstSeen.indices.allSatisfy {
        $0 == chosenReference || corrections.bound($0, piece: corrections.newest) == nil
      }
  }

  /// Extends the current clock correction period up to the next event that may reveal an offset, when no matched
  /// records could change the correction.
  private mutating func skipQuiet(from begin: Int64, reached: Int64) {
    var known = min(reached, lastWritten)
    if let root = clueHeap.root, !root.blocked { known = min(known, root.key) }
    let until = max(begin + options.piece, Timeline.floor(known, to: options.piece))
    if corrections.newest < 0 {
      close(until: until, bounds: ContiguousArray(repeating: nil, count: firstSeen.count))
    } else {
      corrections.extend(until: until)
      nextPiece = until
    }
  }

  /// Computes bounds on each node's clock offset from the records matched between nodes in the last ten minutes.
  private mutating func solve(at moment: Int64) -> ContiguousArray<ClockOffsetBounds?> {
    pairing.votes.expire(through: moment - wait - options.pairLife)
    let solution = ClockOffsetSolver(
      slots: firstSeen.count, edges: pairing.edges(begins: distroBegins(), names))
    if chosenReference == nil { chosenReference = solution.reference() }
    guard let chosenReference else {
      return ContiguousArray(repeating: nil, count: firstSeen.count)
    }
    return solution.bounds(reference: chosenReference)
  }
}
