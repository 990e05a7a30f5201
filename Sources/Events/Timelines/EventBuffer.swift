import Primitives

/// Buffers one source's events in packed form until they are merged, with their sort keys stored separately.
///
///     packed:     64 bytes each, written on arrival and read on delivery
///     sort keys:  16 bytes each, read repeatedly in between
///     wide:       the few oversized events, unpacked
///
/// An event is buffered for up to a minute of log time (`TimelineOptions.piece`), so it leaves the CPU cache before it
/// is delivered. Reading only its time must not load the whole event again.
struct EventBuffer: Sendable {
  /// The fields of an event that are needed for sorting and merging.
  struct SortKey: BitwiseCopyable, Sendable {
    /// The timestamp in UTC, converted with the source's time zone at that time.
    var utc: Int64
    /// Index in `wide`; -1 when the event is packed.
    fileprivate var wide: Int32
    /// The rank that sorts causes before effects among events with equal times (`EventKind.causalRank`).
    fileprivate let rank: UInt8
    let log: LogKind
    let isClue: Bool
    let isForTimelineOnly: Bool

    var isPacked: Bool { wide < 0 }

    @inline(__always)
    fileprivate init(_ head: EventBatch.EventHeader, _ event: PackedEvent, _ offset: Int64) {
      utc = head.written &- offset
      wide = head.wide
      rank = event.kind.causalRank(event.flags)
      log = head.log
      isClue = event.kind.isClue
      isForTimelineOnly = event.kind.isForTimelineOnly
    }
  }

  private var packed = Queue<8, PackedEvent>()
  private var sortKeys = Queue<8, SortKey>()
  private var wide: ContiguousArray<Event> = []
  /// Indices in `wide` that are free.
  private var free: ContiguousArray<Int32> = []
  private let source: SourceID
  private let node: NodeID

  init(source: SourceID, node: NodeID) {
    self.source = source
    self.node = node
  }

  /// The sequence number of the oldest buffered event.
  ///
  /// Numbers count over the whole life of the source, and `end` is the next one.
  var first: Int { sortKeys.first }
  var end: Int { sortKeys.end }

  /// Unpacks the event with the given sequence number into `event`, with its timestamp in UTC.
  ///
  /// It writes in place because an event is too large to return in registers.
  @inline(__always)
  func read(_ number: Int, into event: inout Event) {
    let key = sortKeys[number]
    guard key.wide < 0 else {
      event = wideEvent(key)
      return
    }
    packed[number].unpack(
      into: &event, written: key.utc, node: node, log: key.log, source: source)
  }

  private func wideEvent(_ key: SortKey) -> Event {
    var event = wide[Int(key.wide)]
    event.written = Instant(key.utc)
    event.at = event.written
    return event
  }

  /// Returns the packed form of an event, which has its client and service even if the event is oversized.
  ///
  /// Static with `inout`, like others here, because a borrowing method would copy the value being mutated (Swift 6.3).
  @inline(__always)
  static func packed(_ held: inout EventBuffer, _ number: Int) -> PackedEvent {
    held.packed[number]
  }

  /// Returns an event's whole sort key, since locating it costs more than reading it.
  @inline(__always)
  func sortKey(_ number: Int) -> SortKey { sortKeys[number] }

  /// Returns the fields of an event that `Timeline` uses to infer time zones, addresses and clocks.
  ///
  /// The packed event has these fields even if the event is oversized.
  @inline(__always)
  static func clue(_ held: inout EventBuffer, _ number: Int, _ key: SortKey) -> TimelineClue {
    let one = held.packed[number]
    return TimelineClue(
      utc: key.utc, number: number, client: one.client, service: one.service, peer: one.peer,
      kind: one.kind, rank: key.rank, log: key.log, a: one.a, flags: one.flags)
  }

  @inline(__always)
  func utc(_ number: Int) -> Int64 { sortKeys[number].utc }

  /// Returns the tie-breaker for events with equal times: causal rank, then node, log kind and source.
  ///
  /// Within one source, events keep their file order.
  @inline(__always)
  func tie(_ key: SortKey) -> UInt64 { tie(rank: key.rank, log: key.log) }

  /// Returns the value that orders `TimelineClue`s with equal times: causal rank, then node, log kind and source.
  @inline(__always)
  func tie(_ clue: TimelineClue) -> UInt64 { tie(rank: clue.rank, log: clue.log) }

  @inline(__always)
  private func tie(rank: UInt8, log: LogKind) -> UInt64 {
    1 << 63 | UInt64(rank) << 48 | UInt64(node.rawValue) << 32
      | UInt64(truncatingIfNeeded: log.index) << 16 | UInt64(source.rawValue)
  }

  /// Prefetches an event that will be merged soon; does nothing if its sequence number is past the end.
  @inline(__always)
  static func fetch(_ held: inout EventBuffer, _ number: Int) {
    guard number < held.packed.end else { return }
    held.packed.fetch(number)
    // Four sort keys share a cache line, which is needed before their events.
    held.sortKeys.fetch(min(number &+ 4, held.packed.end &- 1))
  }

  /// Prefetches an event and the following one, if there are both.
  @inline(__always)
  static func fetchPair(_ held: inout EventBuffer, _ number: Int) {
    guard number &+ 1 < held.packed.end else { return }
    held.sortKeys.fetch(number &+ 1)
    held.packed.fetch(number)
    held.packed.fetch(number &+ 1)
  }

  /// Appends a range of events whose timestamps are `offset` ms ahead of UTC.
  mutating func append(_ batch: borrowing EventBatch, _ range: Range<Int>, offset: Int64) {
    let begin = sortKeys.end
    sortKeys.append(batch.heads, batch.packed, range) { SortKey($0, $1, offset) }
    packed.append(batch.packed, range)
    guard !batch.wide.isEmpty else { return }
    for number in begin..<sortKeys.end where sortKeys[number].wide >= 0 {
      sortKeys[number].wide = storeWide(batch.wide[Int(sortKeys[number].wide)])
    }
  }

  private mutating func storeWide(_ event: Event) -> Int32 {
    if let index = free.popLast() {
      wide[Int(index)] = event
      return index
    }
    wide.append(event)
    return Int32(wide.count - 1)
  }

  mutating func shift(from first: Int, by change: Int64) {
    for number in first..<end { sortKeys[number].utc += change }
  }

  /// Stably sorts the events from sequence number `first` onward by time.
  mutating func sort(from first: Int) {
    // Threads swap a few neighbouring lines, which an insertion sort repairs without touching the others.
    var movesLeft = 4 * (end - first)
    for number in stride(from: first + 1, to: end, by: 1) where utc(number) < utc(number - 1) {
      guard movesLeft > 0 else { return sortByMerging(from: first) }
      let (event, key) = (packed[number], sortKeys[number])
      var place = number
      while place > first, utc(place - 1) > key.utc {
        (packed[place], sortKeys[place]) = (packed[place - 1], sortKeys[place - 1])
        place -= 1
      }
      (packed[place], sortKeys[place]) = (event, key)
      movesLeft -= number - place
    }
  }

  private mutating func sortByMerging(from first: Int) {
    var order = ContiguousArray<(utc: Int64, number: Int)>()
    order.reserveCapacity(end - first)
    for number in first..<end { order.append((utc(number), number)) }
    order.sort { $0.utc < $1.utc || ($0.utc == $1.utc && $0.number < $1.number) }
    let moved = order.map { (packed[$0.number], sortKeys[$0.number]) }
    for (index, one) in moved.enumerated() {
      packed[first + index] = one.0
      sortKeys[first + index] = one.1
    }
  }

  /// Drops the events before the given sequence number.
  /// - Complexity: O(dropped) while an oversized event is buffered, otherwise O(blocks)
  mutating func drop(before number: Int) {
    if free.count < wide.count { release(first..<max(first, min(number, end))) }
    packed.drop(before: number)
    sortKeys.drop(before: number)
  }

  /// Removes a range of events and renumbers the following ones.
  mutating func remove(_ range: Range<Int>) {
    release(range)
    packed.remove(range)
    sortKeys.remove(range)
  }

  private mutating func release(_ range: Range<Int>) {
    for number in range where sortKeys[number].wide >= 0 { free.append(sortKeys[number].wide) }
  }
}
