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
    fileprivate let log: LogKind
    let isClue: Bool
    let isForTimelineOnly: Bool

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

  /// Returns the client and service of the event with the given sequence number.
  ///
  /// Static with `inout`, like others here, because a borrowing method would copy the value being mutated (Swift 6.3).
  @inline(__always)
  static func subject(_ held: inout EventBuffer, _ number: Int) -> (ClientID, ServiceID) {
    // The packed event has both even if the event is oversized.
    let event = held.packed[number]
    return (event.client, event.service)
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

/// A loser tree that finds the source with the earliest next event.
///
/// Replacing the winner takes one comparison per level, where a heap needs two (Knuth, The Art of Computer Programming,
/// volume 3, 5.4.1).
///
///     entries:  0   1   2   3   4        node n compares nodes 2n and 2n + 1;
///     nodes:    5   6   7   8   9        the leaves are the entries themselves
///               └ 2 ┘   └ 3 ┘ ┌ 4 …
///
/// A source with no event ready has a blocked entry with the earliest time that it could still produce. The merge waits
/// while such an entry is the earliest.
struct LoserTree: Sendable {
  /// The sort key of one source's next event.
  struct Entry: Sendable {
    /// Time and tie-breaker packed into one integer, to avoid a second unpredictable branch.
    fileprivate var order: UInt128
    /// Index of the source.
    var line: Int32
    /// Whether the source has no event ready, so that `key` is only the earliest time that its next event can have.
    var blocked: Bool
    /// The index of the loser at the tree node that has this entry's index; unrelated to the entry's other fields.
    fileprivate var loser: Int32 = 0

    /// The entry's time in ms.
    @inline(__always)
    var key: Int64 { Int64(bitPattern: UInt64(truncatingIfNeeded: order >> 64) ^ Entry.sign) }

    private static let sign: UInt64 = 1 << 63

    /// Returns a placeholder for a source whose next event cannot be earlier than `key`.
    static func blocked(until key: Int64, line: Int32) -> Entry {
      Entry(key: key, tie: 0, line: line, blocked: true)
    }

    /// Creates an entry; `tie` orders equal times, and is 0 for a blocked entry so that equal times wait for it.
    @inline(__always)
    init(key: Int64, tie: UInt64, line: Int32, blocked: Bool) {
      order = UInt128(UInt64(bitPattern: key) ^ Entry.sign) << 64 | UInt128(tie)
      self.line = line
      self.blocked = blocked
    }
  }

  private var entries: ContiguousArray<Entry> = []
  /// The winner at each tree node while the tree is built.
  ///
  /// Reused to avoid allocations.
  private var winners: ContiguousArray<Int32> = []
  /// The index of the earliest entry.
  private var first = 0

  var root: Entry? {
    @inline(__always) get { entries.isEmpty ? nil : entries[first] }
  }

  mutating func removeAll() { entries.removeAll(keepingCapacity: true) }

  /// Appends an entry; the tree must be rebuilt before its root is read.
  mutating func append(_ entry: Entry) { entries.append(entry) }

  /// Builds the tree from the appended entries.
  mutating func order() {
    let count = entries.count
    if winners.count < count * 2 { winners = ContiguousArray(repeating: 0, count: count * 2) }
    for i in 0..<count { winners[count + i] = Int32(i) }
    for node in stride(from: count - 1, to: 0, by: -1) {
      let a = winners[node * 2]
      let b = winners[node * 2 + 1]
      let isLater = entries[Int(b)].order < entries[Int(a)].order
      winners[node] = isLater ? b : a
      entries[node].loser = isLater ? a : b
    }
    first = count > 1 ? Int(winners[1]) : 0
  }

  /// Replaces the earliest entry with its source's next one, and finds the new earliest entry.
  /// - Complexity: O(log sources)
  mutating func replaceRoot(_ entry: Entry) {
    var winner = first
    // Bounds checks would double the cost. Building the tree stored a valid loser index at every inner node.
    unsafe entries.withUnsafeMutableBufferPointer { entries in
      unsafe entries[winner].order = entry.order
      unsafe entries[winner].line = entry.line
      unsafe entries[winner].blocked = entry.blocked
      var node = (entries.count &+ winner) &>> 1
      var order = entry.order
      while node > 0 {
        let other = unsafe Int(entries[node].loser)
        let others = unsafe entries[other].order
        // Use masks: the comparison is unpredictable, and a conditional would compile to a branch (Swift 6.3).
        let change = (winner ^ other) & (others < order ? -1 : 0)
        unsafe entries[node].loser = Int32(truncatingIfNeeded: other ^ change)
        winner ^= change
        order = others < order ? others : order
        node &>>= 1
      }
    }
    first = winner
  }
}
