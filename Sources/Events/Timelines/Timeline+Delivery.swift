import Primitives

// The second phase of the timeline: returns events to the caller of `next` in order of corrected time.
extension Timeline {
  /// Returns the next event or clock tick, or nil if more input is needed or all events have been returned.
  ///
  /// `event` is overwritten only if the step is an event.
  /// - Complexity: O(log sources) per step, O(1) while one source stays the earliest
  package mutating func next(_ event: inout Event) -> TimelineStep? {
    if isStale { prepare() }
    guard nextPiece != nil else { return nil }
    if !lateOnes.isEmpty || !heldLateEvents.isEmpty, let late = dueLateEvent() {
      event = late
      upcoming = (.none, .none)
      return .event
    }
    guard let root = heap.root else { return nil }
    if root.blocked {
      let reached = root.key >= Timeline.never ? spanEnd : root.key
      if let second = nextSecond(through: reached) { return .second(second) }
      finishDelivery()
      return nil
    }
    if root.key >= secondEnd, let second = nextSecond(before: root.key) { return .second(second) }
    let index = Int(root.line)
    upcomingNode = queues[index].node
    let piece = queues[index].cursor.piece
    lastEvent = root.key
    let following = Timeline.popEvent(
      &queues[index], root.line, &event, mayPass: min(corrections.closedUntil, learntUntil),
      &lastSkipped, &upcoming)
    event.at = Instant(root.key)
    if !isApplication(upcomingNode) {
      deliveredPiece = piece
      names.horizon = max(firstDecision, event.written.milliseconds)
    } else {
      // Only servers have client state to prefetch.
      upcomingNode = .none
      upcoming = (.none, .none)
    }
    heap.replaceRoot(following ?? entry(index))
    if let next = heap.root?.line, next != root.line { queues[Int(next)].fetchHead() }
    return .event
  }

  /// The number of events by which prefetching runs ahead of a source's next event.
  static let ahead = 10

  /// Moves a source's next event into `event` and returns the merge entry of the following one.
  ///
  /// This fast path looks up the source once and covers the usual case, in which the following event is in the same
  /// correction period. Otherwise it returns nil, and the caller must use `entry`.
  @inline(__always)
  private static func popEvent(
    _ line: inout SourceEventQueue, _ index: Int32, _ event: inout Event, mayPass: Int64,
    _ lastSkipped: inout Instant, _ upcoming: inout (client: ClientID, service: ServiceID)
  ) -> LoserTree.Entry? {
    line.events.read(line.head, into: &event)
    EventBuffer.fetch(&line.events, line.head &+ Timeline.ahead)
    line.head &+= 1
    let until = min(mayPass, line.cursor.end)
    let (following, skipped) = advance(&line, before: until, skipsLearnt: line.skipsTimelineOnly)
    if skipped != Int64.min {
      lastSkipped = max(lastSkipped, Instant(line.cursor.referenceTime(skipped)))
    }
    guard let following else {
      upcoming = (.none, .none)
      return nil
    }
    let next = EventBuffer.packed(&line.events, line.head)
    upcoming = (next.client, next.service)
    return LoserTree.Entry(
      key: line.cursor.referenceTime(following.utc), tie: line.events.tie(following), line: index,
      blocked: false)
  }

  /// Skips timeline-only events, which are over a third of a busy cluster's events.
  ///
  /// Returns the first other event before `until`, and the time of the last skipped event (`Int64.min` if there is
  /// none).
  @inline(__always)
  private static func advance(
    _ line: inout SourceEventQueue, before until: Int64, skipsLearnt: Bool
  ) -> (following: EventBuffer.SortKey?, skipped: Int64) {
    var head = line.head
    defer { line.head = head }
    var skipped = Int64.min
    while head < line.sorted {
      let place = line.events.sortKey(head)
      guard place.utc < until else { break }
      guard skipsLearnt, place.isForTimelineOnly else { return (place, skipped) }
      skipped = place.utc
      head &+= 1
      EventBuffer.fetch(&line.events, head &+ Timeline.ahead &- 1)
    }
    return (nil, skipped)
  }

  mutating func orderDelivery() {
    guard nextPiece != nil else { return }
    for i in queues.indices { queues[i].compact() }
    heap.removeAll()
    for i in queues.indices {
      queues[i].cursor.end = Int64.min
      heap.append(entry(i))
    }
    heap.order()
  }

  /// Returns a source's merge entry: its next event, or a lower bound on the time of that event.
  private mutating func entry(_ index: Int) -> LoserTree.Entry {
    let node = Int(queues[index].node.rawValue)
    let mayPass = onClock(ofSource: index, min(corrections.closedUntil, learntUntil))
    skipLearnt(index, node: node, mayPass: mayPass)
    guard queues[index].head < queues[index].sorted else {
      let next = frontier(index)
      return .blocked(
        until: next < Timeline.never ? earliest(node, min(next, mayPass)) : Timeline.never,
        line: Int32(index))
    }
    let place = queues[index].events.sortKey(queues[index].head)
    guard place.utc < mayPass, isSettled[node] else {
      return .blocked(until: earliest(node, min(place.utc, mayPass)), line: Int32(index))
    }
    if place.utc >= queues[index].cursor.end {
      corrections.seek(&queues[index].cursor, node: node, utc: place.utc)
    }
    return LoserTree.Entry(
      key: queues[index].cursor.referenceTime(place.utc), tie: queues[index].events.tie(place),
      line: Int32(index), blocked: false)
  }

  private mutating func skipLearnt(_ index: Int, node: Int, mayPass: Int64) {
    guard queues[index].skipsTimelineOnly, isSettled[node] else { return }
    let utc = Timeline.advance(&queues[index], before: mayPass, skipsLearnt: true).skipped
    guard utc != Int64.min else { return }
    if utc >= queues[index].cursor.end {
      corrections.seek(&queues[index].cursor, node: node, utc: utc)
    }
    lastSkipped = max(lastSkipped, Instant(queues[index].cursor.referenceTime(utc)))
  }

  /// Returns the earliest reference time that a node's timestamp can map to.
  ///
  /// A node without a known clock offset may be corrected later, but never to a time before its first event.
  private func earliest(_ node: Int, _ utc: Int64) -> Int64 {
    guard utc > SourceEventQueue.nothing else { return SourceEventQueue.nothing }
    return isSettled[node] ? corrections.referenceTime(node, utc) : utc
  }

  // MARK: seconds

  private static let fineGap: Int64 = 600_000
  private static let coarseGap = CivilCalendar.day
  /// After a gap this long, time jumps directly to the next event.
  ///
  /// All rule windows have closed by then, and stepping to a far-future timestamp would take too long.
  private static let endlessGap = 10 * CivilCalendar.day

  package static func floor(_ time: Int64, to unit: Int64) -> Int64 {
    let remainder = time % unit
    return time - (remainder < 0 ? remainder + unit : remainder)
  }

  /// Returns the time of the tick after `last`.
  ///
  /// As a gap between events grows, the step grows from a second to a minute to an hour, and finally jumps to `goal`,
  /// the next event.
  private func followingSecond(_ last: Int64, goal: Int64) -> Int64 {
    let silence = last - lastEvent
    if silence < Timeline.fineGap { return last + 1000 }
    if silence >= Timeline.endlessGap {
      return max(last + 1000, min(Timeline.floor(goal, to: 1000), Timeline.never))
    }
    let unit: Int64 = silence < Timeline.coarseGap ? 60_000 : 3_600_000
    return Timeline.floor(last, to: unit) + unit
  }

  /// Returns the clock tick that must precede an event at `time`, or nil if the event's second has already begun.
  private mutating func nextSecond(before time: Int64) -> Instant? {
    let own = Timeline.floor(time, to: 1000)
    guard let last = lastSecond else { return begin(own) }
    guard !isOutOfTime(time) else { return nextSecond(through: time) }
    return own > last ? begin(min(followingSecond(last, goal: own), own)) : nil
  }

  /// Returns the next tick up to `time` while no event is ready, or nil if none is due.
  private mutating func nextSecond(through time: Int64) -> Instant? {
    guard let last = lastSecond else { return nil }
    let time = isOutOfTime(time) ? spanEnd : time
    let second = followingSecond(last, goal: time)
    return second <= time ? begin(second) : nil
  }

  /// Whether `time` is the synthetic timestamp of an untimed line that follows timed ones; no ticks lead up to it.
  private func isOutOfTime(_ time: Int64) -> Bool {
    SyntheticTime.isOrder(time) && lastSecond.map(SyntheticTime.isOrder) == false
  }

  private mutating func begin(_ second: Int64) -> Instant {
    lastSecond = second
    secondEnd = second + 1000
    return Instant(second)
  }

  /// Reference time of the last record read.
  private var spanEnd: Int64 { spanEnd { _ in true } }

  func spanEnd(of includes: (NodeID) -> Bool) -> Int64 {
    var end = SourceEventQueue.nothing
    for line in queues
    where includes(line.node) && line.newest != SourceEventQueue.nothing
      && !isOutOfTime(line.newest)
    {
      end = max(end, corrections.referenceTime(Int(line.node.rawValue), line.newest))
    }
    return end
  }

  // MARK: late events

  /// The next late event that the merge has reached.
  ///
  /// A small log is read far ahead of the merge, and its late events would otherwise move the analysis into the future.
  private mutating func dueLateEvent() -> Event? {
    while !lateOnes.isEmpty {
      let event = lateOnes[lateOnes.first]
      lateOnes.drop(before: lateOnes.first + 1)
      if let due = delivered(late: event) { return due }
      heldLateEvents.append(event)
      areHeldLateEventsSorted = false
    }
    if !areHeldLateEventsSorted {
      heldLateEvents.sort {
        ($1.written, $1.node, $1.evidence.offset) < ($0.written, $0.node, $0.evidence.offset)
      }
      areHeldLateEventsSorted = true
    }
    guard let first = heldLateEvents.last, let due = delivered(late: first) else { return nil }
    heldLateEvents.removeLast()
    return due
  }

  /// Counts a late event and returns it with its corrected time; nil if the merge has not reached that time.
  private mutating func delivered(late event: Event) -> Event? {
    let time = corrections.referenceTime(Int(event.node.rawValue), event.written.milliseconds)
    let next = heap.root?.key ?? Timeline.never
    let isInSecond = time < secondEnd || lastSecond == nil || next >= Timeline.never
    guard time <= lastEvent || time <= next && isInSecond else { return nil }
    var late = event
    late.flags.insert(.late)
    late.at = Instant(time)
    lateCount += 1
    return late
  }

  // MARK: end

  /// Drops unused clock correction periods once `next` has returned all ready events, and finalises `SyncDelayMatrix` at the
  /// end of the input.
  private mutating func finishDelivery() {
    var oldest = Int.max
    // A followed log can be silent for months, and its next line is then a recent one.
    let recent = options.isLive ? corrections.newest - Int(CivilCalendar.day / options.piece) : .min
    for line in queues where line.head < line.events.end || !line.hasEnded {
      let isWaiting = line.head < line.events.end
      oldest = min(oldest, isWaiting ? line.cursor.piece : max(line.cursor.piece, recent))
    }
    if oldest != Int.max { corrections.drop(before: oldest) }
    guard isOver else { return }
    names.horizon = Int64.max - 1
    countArrivals()
    pairing.finish(before: lastWritten - wait)
  }
}
