package import Primitives

/// Buffers the events of one source and sorts them by time.
///
///     events:  … │ delivered │ released, sorted │ pending: newer than newest − wait │
///                            head               sorted
///
/// Each event's `written` is converted to UTC with the source's zone at that record. An event more than `wait` older
/// than the newest one before it is late and bypasses the merge.
struct SourceEventQueue: Sendable {
  let id: SourceID
  let node: NodeID
  let log: LogKind
  /// How long to wait for out-of-order records, in ms.
  let wait: Int64

  var events: EventBuffer
  /// The sequence number of the next event to merge; `sorted` is that of the first event whose order is not final yet.
  var head = 0
  var sorted = 0
  /// The released events that `Timeline` uses to infer time zones, addresses and clocks, in time order.
  var clues = Queue<7, TimelineClue>()
  /// Events that arrived too late to be merged in order.
  var late: ContiguousArray<Event> = []
  /// Events far older than the newest, which are either late or the first after a time zone change.
  ///
  /// Their timestamps are still local.
  var suspects: ContiguousArray<Event> = []

  /// The newest timestamp read, in UTC; `SourceEventQueue.nothing` before the first.
  var newest = SourceEventQueue.nothing
  /// All events before this time have been released for merging.
  var releasedTo = SourceEventQueue.nothing
  /// The local timestamp of the first event.
  var firstRaw: Int64?
  /// The newest local timestamp before the time zone's UTC offset decreased.
  ///
  /// It belongs to the old zone, so it is ignored if the caller reports it again.
  var staleRaw: Int64?
  var isOrdered = true
  var lastPending = SourceEventQueue.nothing
  var hasEnded = false
  /// Whether the events that only the timeline uses are left out of the merge.
  var skipsTimelineOnly = true

  /// The current time zone in minutes east of UTC.
  ///
  /// While it is nil, timestamps stay in local time.
  var zone: Int16?
  /// Whether log evidence must not change the time zone, for example because `--zone` was given.
  var zoneIsFixed = false
  /// The upcoming offset changes of the configured time zone, in time order.
  var zoneChanges: [UTCOffsetChange] = []
  /// The last local timestamp that was checked against `zoneChanges`.
  private var lastHeld = SourceEventQueue.nothing
  /// The number of `zoneSeen` events read.
  var evidenceCount = 0
  /// The number of `zoneSeen` events processed in time order.
  var evidenceTaken = 0

  /// The cached clock correction for the next event to merge.
  var cursor = CachedClockCorrection()

  static let nothing = Instant.distantPast.milliseconds

  init(id: SourceID, node: NodeID, log: LogKind, wait: Int64) {
    self.wait = wait
    self.id = id
    self.node = node
    self.log = log
    events = EventBuffer(source: id, node: node)
  }

  /// The ms to subtract from a local timestamp to get UTC.
  var offset: Int64 { Int64(zone ?? 0) * 60_000 }
  var hasBegun: Bool { newest != SourceEventQueue.nothing || !suspects.isEmpty }
  var heldCount: Int { events.end - head }

  /// Adds events whose `written` is still in local time.
  /// - Complexity: O(1) per event; out-of-order events are sorted on release
  mutating func add(_ batch: borrowing EventBatch, _ range: Range<Int>) {
    var first = range.lowerBound
    while first < range.upperBound {
      let end = scanTimely(batch, first..<range.upperBound)
      if end > first {
        if !suspects.isEmpty { dismissSuspects() }
        events.append(batch, first..<end, offset: offset)
      }
      guard end < range.upperBound else { break }
      addUnordered(batch[end], utc: batch.heads[end].written &- offset)
      first = end &+ 1
    }
  }

  /// Returns the end of the leading run of events that are not late, and updates the newest timestamp.
  private mutating func scanTimely(_ batch: borrowing EventBatch, _ range: Range<Int>) -> Int {
    let offset = offset
    var newest = newest
    var last = lastPending
    var isOrdered = isOrdered
    var end = range.lowerBound
    while end < range.upperBound {
      let utc = batch.heads[end].written &- offset
      if utc < newest &- wait || utc < releasedTo { break }
      if utc < last { isOrdered = false }
      last = utc
      newest = max(newest, utc)
      end &+= 1
    }
    self.newest = newest
    self.lastPending = last
    self.isOrdered = isOrdered
    return end
  }

  /// Returns the new offset if the local time `raw` has passed the next configured time zone change or jumped back for
  /// it.
  mutating func nextZone(_ raw: Int64) -> Int16? {
    guard let next = zoneChanges.first else { return nil }
    let wentBack = raw < lastHeld - 1_800_000 && raw >= next.raw - 2 * 3_600_000
    lastHeld = raw
    guard raw >= next.raw || wentBack else { return nil }
    zoneChanges.removeFirst()
    return next.minutes
  }

  /// Switches to another time zone for all following events.
  mutating func turnZone(_ minutes: Int16) {
    staleRaw = newest == SourceEventQueue.nothing ? nil : newest + offset
    zone = minutes
  }

  /// Records the newest local timestamp of a batch, including records that produced no event.
  mutating func record(newest raw: Int64) {
    guard raw != Record.noTimestamp, raw != staleRaw, suspects.isEmpty else { return }
    newest = max(newest, raw &- offset)
  }

  /// Releases the events before `limit` for merging; any older event that arrives afterwards is late.
  ///
  /// Events before `passed` are late too, because the merged timeline has already moved past them.
  /// - Complexity: O(released), and O(pending log pending) when it is out of order
  mutating func release(below limit: Int64, passed: Int64) {
    guard limit > releasedTo else { return }
    releasedTo = limit
    if !isOrdered { sortPending() }
    var first = sorted
    while first < events.end, events.utc(first) < passed { first &+= 1 }
    if first > sorted {
      var event = Event.placeholder
      for number in sorted..<first {
        events.read(number, into: &event)
        late.append(event)
      }
      events.remove(sorted..<first)
    }
    while sorted < events.end {
      let place = events.sortKey(sorted)
      guard place.utc < limit else { break }
      // A source's first event is always a clue, because it shows that the node exists.
      if sorted == 0 || place.isClue { clues.append(EventBuffer.clue(&events, sorted, place)) }
      sorted &+= 1
    }
  }

  /// Prefetches the next event to merge, which may have left the CPU cache while other sources had their turn.
  @inline(__always)
  mutating func fetchHead() { EventBuffer.fetchPair(&events, head) }

  /// Drops the events already merged except the last, which is needed to detect a time zone change.
  mutating func compact() { events.drop(before: head - 1) }

  /// Sorts the pending events by timestamp, keeping file order for equal ones.
  mutating func sortPending() {
    events.sort(from: sorted)
    isOrdered = true
    if events.end > sorted { lastPending = events.utc(events.end - 1) }
  }
}

// Timestamps jump when a node's zone changes (daylight saving time, or a container restarted in UTC): backward for a
// change to the west, forward for one to the east. A record that states the new zone resolves both cases. Without one,
// a lasting backward jump is treated as the smallest zone change that explains it.
extension SourceEventQueue {
  /// The minimum backward jump, in ms, that may be a time zone change rather than late records.
  private static let minZoneJumpMs: Int64 = 14 * 60_000
  /// The number of consecutive events after a backward jump that confirms a time zone change.
  ///
  /// A duration of `enoughSpan` ms also confirms it.
  private static let enoughSuspects = 16
  private static let enoughSpan: Int64 = 60_000
  private static let quarter: Int64 = 15 * 60_000

  /// Sets the source's initial time zone and converts the timestamps read so far.
  mutating func setZone(_ minutes: Int16) {
    let change = -(Int64(minutes) * 60_000 - offset)
    zone = minutes
    guard change != 0 else { return }
    shift(from: events.first, by: change)
    for i in late.indices { late[i].written = late[i].written + change }
    if newest != SourceEventQueue.nothing { newest += change }
    if releasedTo != SourceEventQueue.nothing { releasedTo += change }
    if lastPending != SourceEventQueue.nothing { lastPending += change }
  }

  /// Changes the time zone because a record of this source states a new one.
  mutating func changeZone(_ minutes: Int16) {
    let change = offset - Int64(minutes) * 60_000
    zone = minutes
    if change > 0 {
      // West: the events since the backward jump are in the new zone too.
      staleRaw = newest + offset + change
      acceptSuspects()
      return
    }
    // East: the events since the forward jump are in the new zone too.
    let pending = stride(
      from: events.end - 1, through: max(head, sorted, events.first + 1), by: -1)
    let first = pending.first { events.utc($0) - events.utc($0 - 1) >= -change - wait }
    if let first { moveEast(from: first, by: change) }
  }

  /// Applies a time zone change that another source of the node found at `from`, and shifts the later events.
  mutating func followZone(_ minutes: Int16, from: Int64) {
    guard !zoneIsFixed, let old = zone, old != minutes else { return }
    let change = offset - Int64(minutes) * 60_000
    if !isOrdered { sortPending() }
    var first = head
    while first < events.end, events.utc(first) < from { first += 1 }
    if change > 0 { staleRaw = newest + offset }
    zone = minutes
    if first < events.end {
      moveEast(from: first, by: change)
    } else if newest > from {
      newest = max(from, newest + change)
    }
    if !suspects.isEmpty { acceptSuspects() }
  }

  /// Shifts the timestamps of the events from sequence number `first` onward.
  private mutating func shift(from first: Int, by change: Int64) {
    events.shift(from: first, by: change)
    for i in clues.indices where clues[i].number >= first { clues[i].utc += change }
  }

  private mutating func moveEast(from first: Int, by change: Int64) {
    shift(from: first, by: change)
    if events.end > events.first { newest = events.utc(events.end - 1) }
    lastPending = newest
    releasedTo = min(
      releasedTo, first > events.first ? events.utc(first - 1) : releasedTo)
  }

  /// Handles an event that is more than `wait` older than the newest, as a late record or a sign of a time zone change.
  mutating func addUnordered(_ event: Event, utc: Int64) {
    if utc < newest - SourceEventQueue.minZoneJumpMs, resetOutliers(before: utc) {
      add(EventBatch([event]), 0..<1)
      return
    }
    let canJump = zone != nil && !zoneIsFixed && log != .access
    guard canJump, utc < newest - SourceEventQueue.minZoneJumpMs else {
      addLate(event, Instant(utc))
      return
    }
    suspects.append(event)
    let span = event.written - suspects[0].written
    guard suspects.count >= SourceEventQueue.enoughSuspects || span >= SourceEventQueue.enoughSpan
    else {
      return
    }
    moveWest()
  }

  /// The maximum number of consecutive future timestamps that are treated as a brief clock error.
  private static let longestLeap = 3

  /// Resets the last few timestamps to their predecessor's if `utc` shows that they were outliers, and returns whether
  /// it did.
  private mutating func resetOutliers(before utc: Int64) -> Bool {
    if !isOrdered { sortPending() }
    var first = events.end
    while first > max(head, sorted, events.first + 1),
      events.end - first <= SourceEventQueue.longestLeap,
      events.utc(first - 1) > utc + SourceEventQueue.minZoneJumpMs
    { first -= 1 }
    guard first > events.first, events.end - first <= SourceEventQueue.longestLeap else {
      return false
    }
    let before = events.utc(first - 1)
    guard before <= utc + wait, before > SourceEventQueue.nothing else { return false }
    for number in first..<events.end {
      shift(from: number, by: before - events.utc(number))
    }
    staleRaw = newest + offset
    newest = before
    lastPending = before
    releasedTo = min(releasedTo, before)
    return true
  }

  /// Treats the backward jump as the smallest time zone change that explains it.
  private mutating func moveWest() {
    guard let first = suspects.first, let old = zone else { return }
    let back = newest - (first.written.milliseconds - offset) - wait
    let change = (back + SourceEventQueue.quarter - 1) / SourceEventQueue.quarter * 15
    let minutes = Int64(old) - change
    guard minutes >= -12 * 60 else {
      dismissSuspects()
      return
    }
    staleRaw = newest + offset
    zone = Int16(minutes)
    acceptSuspects()
  }

  /// Resolves an undecided backward jump at the end of the source: two or more events mean a time zone change.
  mutating func settleSuspects() {
    guard !suspects.isEmpty else { return }
    if suspects.count > 1 { moveWest() } else { dismissSuspects() }
  }

  /// Adds the events held after a backward jump to the queue, using the current time zone.
  mutating func acceptSuspects() {
    let accepted = EventBatch(suspects)
    suspects.removeAll(keepingCapacity: true)
    add(accepted, 0..<accepted.count)
  }

  mutating func dismissSuspects() {
    for event in suspects { addLate(event, event.written - offset) }
    suspects.removeAll(keepingCapacity: true)
  }

  private mutating func addLate(_ event: Event, _ utc: Instant) {
    late.append(event)
    late[late.count - 1].written = utc
    late[late.count - 1].at = utc
  }
}

/// Chooses the source to read next: the one that holds back the merged timeline.
///
/// The read order affects only how many events are buffered, not the result.
package struct ReadingOrder: Sendable {
  private struct SourceProgress: Sendable {
    /// How long to wait for out-of-order records, in ms.
    var wait: Int64
    /// The last timestamp read, as written; `Record.noTimestamp` before the first.
    var newest = Record.noTimestamp
    /// The ms to subtract from a local timestamp to get UTC; nil while the node's time zone is unknown.
    var offset: Int64?
    var isOver = false

    /// The read priority, lowest first: unread sources, then those without a time zone, then by time.
    ///
    /// The merge cannot start until each node's first timestamp and zone are known.
    var rank: (Int, Int64) {
      if newest == Record.noTimestamp { return (0, .min) }
      guard let offset else { return (1, newest &- wait) }
      return (2, newest &- offset &- wait)
    }
  }

  /// The progress of each source, by source id.
  private var needs: ContiguousArray<SourceProgress> = []

  fileprivate init(_ lines: ContiguousArray<SourceEventQueue>) {
    // A source that was not added to the timeline is never read.
    let count = (lines.map { Int($0.id.rawValue) }.max() ?? -1) + 1
    needs = ContiguousArray(repeating: SourceProgress(wait: 0, isOver: true), count: count)
    for line in lines { needs[Int(line.id.rawValue)] = SourceProgress(wait: line.wait) }
    setOffsets(lines)
  }

  fileprivate mutating func setOffsets(_ lines: ContiguousArray<SourceEventQueue>) {
    for line in lines {
      needs[Int(line.id.rawValue)].offset = line.zone == nil ? nil : line.offset
    }
  }

  /// Records a source's last timestamp, as written, and whether the source has ended.
  package mutating func record(_ source: SourceID, newest: Int64, isOver: Bool) {
    let index = Int(source.rawValue)
    if newest != Record.noTimestamp { needs[index].newest = newest }
    needs[index].isOver = isOver
  }

  /// The source to read next, of those that `mayRead` allows; nil when there is none.
  package func next(where mayRead: (SourceID) -> Bool = { _ in true }) -> SourceID? {
    var best: SourceID?
    var bestRank = (3, Int64.max)
    for (index, need) in needs.enumerated() where !need.isOver {
      let source = SourceID(UInt16(index))
      guard need.rank < bestRank, mayRead(source) else { continue }
      best = source
      bestRank = need.rank
    }
    return best
  }
}

extension Timeline {
  /// A new read order for the sources added so far.
  package var readingOrder: ReadingOrder { ReadingOrder(queues) }

  /// Updates a read order with the time zones inferred so far.
  package func updateZones(_ order: inout ReadingOrder) { order.setOffsets(queues) }
}
