import Primitives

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
  private(set) var written = Instant(0)
  /// The latest timestamp in the chunk.
  private(set) var newest = Instant.distantPast
  private var source = SourceID(0)
  private var file: UInt16 = 0
  private var offset: Int64 = 0
  private var line: UInt32 = 0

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
