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
    var fresh = spare ?? HeartbeatChunk()
    spare = nil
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
        let (beat, back) = (chunk.beat(behind - age), chunk.rows[behind - age].back)
        // Rows of one instance are nearly in time order: an access log may be disordered by one flush (about 10 s).
        guard beat.instance == instance, beat.written >= from - 15_000 else { return }
        if beat.written >= from, beat.written <= to, !body(beat) { return }
        if back == 0 { return }
        age += Int(back)
      }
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

/// A few thousand consecutive heartbeats of one file, in 32-byte rows with times and positions relative to the first
/// row.
///
/// Filled once, then only read; dropped as a whole.
struct HeartbeatChunk: Sendable {
  /// One heartbeat, stored relative to its chunk's base values.
  struct Row: Sendable {
    /// Milliseconds after `HeartbeatChunk.written`; negative if the log is out of order.
    var written: Int32
    var durationMs: UInt32
    var instance: InstanceID
    /// The distance in rows to the same instance's previous heartbeat, or 0 for its first.
    var back: UInt32
    /// The file offset relative to `HeartbeatChunk.offset`.
    var offset: UInt32
    var length: UInt32
    /// The line number relative to `HeartbeatChunk.line`.
    var line: UInt16
    var size: UInt16
    var status: UInt16
    var flags: EventFlags
  }

  /// The maximum number of heartbeats in a chunk.
  static let maxRows = 4096

  private(set) var rows: ContiguousArray<Row> = []
  /// The timestamp of the chunk's first heartbeat.
  private var written = Instant(0)
  /// The latest timestamp in the chunk.
  private(set) var newest = Instant.distantPast
  private var source = SourceID(0)
  private var file: UInt16 = 0
  private var offset: Int64 = 0
  private var line: UInt32 = 0

  init() {}

  /// Removes all heartbeats, keeping the allocated capacity.
  mutating func removeAll() {
    rows.removeAll(keepingCapacity: true)
    newest = .distantPast
  }

  /// Appends a heartbeat, or returns false if it needs a new chunk; an empty chunk always accepts it.
  ///
  /// `back` is the distance in rows to the instance's previous heartbeat.
  @inline(__always)
  mutating func append(_ beat: Heartbeat, back: UInt32) -> Bool {
    if rows.isEmpty { begin(beat.written, beat.evidence) }
    guard rows.count < HeartbeatChunk.maxRows, beat.evidence.file == file,
      beat.evidence.source == source, let stamp = Int32(exactly: beat.written - written),
      let place = UInt32(exactly: beat.evidence.offset &- offset),
      let lines = UInt16(exactly: beat.evidence.line &- line)
    else { return false }
    if beat.written > newest { newest = beat.written }
    rows.append(
      Row(
        written: stamp, durationMs: beat.durationMs, instance: beat.instance, back: back,
        offset: place,
        length: beat.evidence.length, line: lines, size: beat.size,
        status: beat.status, flags: beat.flags))
    Prefetch.spareCapacity(of: &rows)
    return true
  }

  private mutating func begin(_ written: Instant, _ evidence: RecordRef) {
    rows.reserveCapacity(HeartbeatChunk.maxRows)
    self.written = written
    source = evidence.source
    file = evidence.file
    offset = evidence.offset
    line = evidence.line
  }

  /// Decodes the heartbeat in the row at `index`.
  func beat(_ index: Int) -> Heartbeat {
    let row = rows[index]
    return Heartbeat(
      written: written + Int64(row.written), took: row.durationMs, instance: row.instance,
      size: row.size, status: row.status, flags: row.flags,
      evidence: RecordRef(
        source: source, file: file, offset: offset &+ Int64(row.offset), length: row.length,
        line: line &+ UInt32(row.line)))
  }
}

extension EventFlags {
  /// Marks an event made by `RoutineRequestReader` for display only; rules never receive it.
  package static let routine = EventFlags(rawValue: 16_384)
}

/// Creates events for heartbeats, list reads and periodic peer requests, so that `explain` and `events` can show them.
///
/// `EventExtractor` only counts or stores such requests. Parsing them again here keeps its hot path short.
package struct RoutineRequestReader: ~Copyable {
  /// A separate extractor, used only to resolve HTTP query strings to services and instances.
  private var extractor: EventExtractor
  private let plan: ExtractionPlan
  private let node: NodeID
  private var line = AccessLogLine()
  /// Detects whether the log's durations are milliseconds or microseconds.
  private var unit = DurationUnitDetector()

  /// A reader of one access log of `node`.
  package init(plan: ExtractionPlan, node: NodeID) {
    self.plan = plan
    self.node = node
    extractor = EventExtractor(plan: plan, kind: .access, node: node)
  }

  /// Returns the event for a heartbeat, list read or periodic request between nodes; nil if the record is unknown or
  /// `EventExtractor` emits it itself.
  package mutating func event(_ record: Record, in buffer: Span<UInt8>, names: SymbolTable)
    -> Event?
  {
    guard record.timestamp != Record.noTimestamp, line.parse(buffer, message: record.message),
      line.method.exists
    else { return nil }
    line.parseRest(buffer)
    guard
      let (index, tail) = plan.patterns.request(method: line.method, path: line.path, in: buffer)
    else { return nil }
    let version = RequestPatternTable.version(at: Int(tail.start), end: Int(tail.end), buffer)
    if version == 3, line.status != 404 { unit.markAsV3() }
    let entry = plan.entries[Int(index.rawValue)]
    if line.status == 200 { unit.observe(line.duration, entry.kind) }
    var made = self.makeEvent(entry.kind, record, in: buffer, names: names)
    made.flags = version == 2 ? .v2 : version == 3 ? .v3 : []
    made.b = entry.b
    switch entry.kind {
    case .peerRequest:
      // The extractor already emits an event for every non-routine peer request.
      guard plan.isRoutineRequest(index) else { return nil }
      let fields = QueryFields(line.query, in: buffer)
      if fields.isServer { made.flags.insert(.forwarded) }
      if fields.source.exists, !fields.source.isEmpty {
        made.peer = EventExtractor.name(fields.source, in: buffer, names)
      }
    case .listRead where line.isFromNacoscope(buffer): return nil
    case .beat, .listRead, .register:
      let query = extractor.resolve(line.query, in: buffer, names: names)
      if entry.kind == .register {
        guard version == 3, query.isBeat else { return nil }
        made.kind = .beat
      }
      made.flags.formUnion(query.flags)
      if made.kind == .beat, line.status == 200,
        EventExtractor.isUnknownInstance(line.bytes, version)
      {
        made.flags.insert(.unknownInstance)
      }
      made.service = query.service
      made.instance = query.instance
    default: return nil
    }
    made.flags.insert(.routine)
    if RecordScanner.isFromServer(line.agent, in: buffer) { made.flags.insert(.forwarded) }
    return made
  }

  private func makeEvent(
    _ kind: EventKind, _ record: Record, in buffer: Span<UInt8>, names: SymbolTable
  ) -> Event {
    var made = Event(
      written: Instant(record.timestamp), node: node, log: .access, kind: kind, evidence: record.ref
    )
    made.took = RecordScanner.durationMs(line.duration, isMicroseconds: unit.isMicroseconds)
    made.status = line.status
    made.a = line.bytes
    made.name = EventExtractor.name(line.remote, in: buffer, names)
    made.other = EventExtractor.name(line.agent, in: buffer, names)
    made.peer = EventExtractor.name(line.requestSource, in: buffer, names)
    return made
  }
}

extension ExtractionPlan {
  /// Whether a pattern is a periodic request between Nacos servers, for which the extractor emits only one event per
  /// sender.
  package func isRoutineRequest(_ pattern: PatternIndex) -> Bool {
    let entry = entries[Int(pattern.rawValue)]
    return entry.kind == .peerRequest && (entry.b == 2 || (entry.b >= 5 && entry.b <= 7))
  }
}
