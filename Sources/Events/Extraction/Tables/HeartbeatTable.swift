package import Primitives

/// Compact storage for one source's heartbeats, which bypass the merged timeline.
///
/// Each heartbeat is one row, kept until it is older than the longest time that a rule looks back. Query results depend
/// only on the instance and time range, never on how far the source has been read.
///
///     full:  chunk │ chunk │ …   oldest first      tail: the chunk being filled
///            └─ each row stores the distance to the previous row of its instance
package struct HeartbeatTable: Sendable {
  private var full: [HeartbeatChunk] = []
  private var tail = HeartbeatChunk()
  /// The sequence number of the first heartbeat in `tail`; the numbers start at 1 and wrap around.
  private var tailFirst: UInt32 = 1
  /// An expired chunk whose storage the next chunk reuses.
  private var spare: HeartbeatChunk?
  /// The sequence number of each instance's newest heartbeat, or 0 if it has none, indexed by instance id.
  ///
  /// That heartbeat may already have expired.
  private var newest: ContiguousArray<UInt32> = []
  /// The number of heartbeats currently stored.
  package private(set) var count = 0

  package let source: SourceID
  package let node: NodeID

  package init(source: SourceID, node: NodeID) {
    self.source = source
    self.node = node
  }

  /// The sequence number of the next heartbeat to append.
  private var next: UInt32 { tailFirst &+ UInt32(truncatingIfNeeded: tail.rows.count) }

  /// Appends the source's next heartbeat.
  ///
  /// Inlined, so that the caller writes the fields directly without building a `Heartbeat`.
  @inline(__always)
  package mutating func append(_ beat: Heartbeat) {
    let index = Int(beat.instance.rawValue)
    if index >= newest.count { growIndex(index) }
    let number = next
    let back = newest[index] == 0 ? 0 : number &- newest[index]
    while !tail.append(beat, back: back) { startChunk(at: number) }
    newest[index] = number
    count += 1
  }

  private mutating func growIndex(_ index: Int) {
    newest.append(contentsOf: repeatElement(0, count: index + 1 - newest.count + 256))
  }

  /// Prefetches the memory needed to append a heartbeat of `instance`.
  @inline(__always)
  func prefetch(_ instance: InstanceID) {
    unsafe newest.withUnsafeBufferPointer { unsafe Prefetch.read(Int(instance.rawValue), of: $0) }
  }

  private mutating func startChunk(at number: UInt32) {
    var fresh = spare.take() ?? HeartbeatChunk()
    swap(&fresh, &tail)
    full.append(fresh)
    tailFirst = number
  }

  /// Calls `body` with the heartbeats of `instance` logged in `from...to`, newest first, until it returns false.
  /// - Complexity: O(rows of that instance that are newer than `from`, and chunks)
  package func each(
    of instance: InstanceID, from: Instant, to: Instant, _ body: (Heartbeat) -> Bool
  ) {
    guard Int(instance.rawValue) < newest.count, newest[Int(instance.rawValue)] != 0 else {
      return
    }
    // Distances from the end of the table, in rows: to the next row to visit, and to the current chunk's first row.
    var age = Int(next &- newest[Int(instance.rawValue)])
    var behind = 0
    for place in (0...full.count).reversed() {
      behind += place < full.count ? full[place].rows.count : tail.rows.count
      guard age > 0, age <= behind else { continue }
      let chunk = place < full.count ? full[place] : tail
      while age <= behind {
        let row = chunk.rows[behind - age]
        let (written, back) = (chunk.written + Int64(row.written), row.back)
        // Rows of one instance are nearly in time order: an access log may be disordered by one flush (about 10 s).
        guard row.instance == instance, written >= from - 15_000 else { return }
        if written >= from, written <= to, !body(chunk.beat(behind - age)) { return }
        if back == 0 { return }
        age += Int(back)
      }
    }
  }

  /// Returns the heartbeats logged in `from...to`, in the order of the log.
  /// - Complexity: O(rows in the chunks that extend to `from` or later)
  package func beats(from: Instant, to: Instant) -> [Heartbeat] {
    (full + [tail]).filter { $0.newest >= from }
      .flatMap { chunk in
        chunk.rows.indices.lazy.map(chunk.beat).filter { $0.written >= from && $0.written <= to }
      }
  }

  /// Returns the slowest heartbeat logged in `from...to`, or the earliest of them on a tie.
  /// - Complexity: O(rows in the chunks that extend to `from` or later)
  package func slowest(from: Instant, to: Instant) -> Heartbeat? {
    var slowest: Heartbeat?
    for chunk in full + [tail] where chunk.newest >= from {
      for index in chunk.rows.indices where chunk.rows[index].durationMs > slowest?.durationMs ?? 0
      {
        let beat = chunk.beat(index)
        if beat.written >= from, beat.written <= to { slowest = beat }
      }
    }
    return slowest
  }

  /// Drops the leading full chunks whose heartbeats are all older than `limit`.
  package mutating func expire(before limit: Instant) {
    var cut = 0
    while cut < full.count, full[cut].newest < limit {
      count -= full[cut].rows.count
      cut += 1
    }
    guard cut > 0 else { return }
    spare = full[cut - 1]
    full.removeFirst(cut)
    spare?.removeAll()
  }
}

extension EventFlags {
  /// Marks an event made by `RoutineRequestReader` for display only; rules never receive it.
  package static let routine = EventFlags(rawValue: 16_384)
}
