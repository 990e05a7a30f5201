import Primitives

/// The framer's fast path for complete lines in the two most common layouts.
///
///     2026-11-23 07:30:48,931 INFO message¶¶                    like the last plain logback line, perhaps blank lines after it
///     10.77.0.3 - - [23/Nov/2026:07:30:48 +0800] "PUT /nacos/…¶ an access line
///
/// One loop frames them with its state in local variables, whereas `readLine`, `pending` and `endLine` store and reload
/// each record. That general path handles all other lines and is the reference in tests. With it alone, the analysis of
/// a busy cluster takes 6 % more instructions.
extension RecordFramer {
  /// The number of records buffered on the stack, so that the array's capacity is checked once per group.
  ///
  /// They must total less than 1 KiB, or Swift 6.3 allocates the buffer on the heap each time.
  private static let stagingCapacity = 16

  /// Frames lines from the unread line at `lineAt` until one is incomplete or has an uncommon layout.
  ///
  /// Returns the end of that line, or `limit` if its end is not in the buffer.
  mutating func frameFastPath(_ base: UnsafeRawPointer, to limit: Int) -> Int {
    if lineAt < limit {
      let first = unsafe base.byte(lineAt)
      // Skip the fast path for stack traces and wrapped text, which are most of the other lines.
      if first != UInt8(ascii: "\t"), first != UInt8(ascii: " ") {
        return unsafe withUnsafeTemporaryAllocation(
          of: Record.self, capacity: RecordFramer.stagingCapacity
        ) { staging in
          guard let staging = staging.baseAddress else { return limit }
          return unsafe frameFastPath(base, to: limit, staging)
        }
      }
    }
    return unsafe ByteSearch.far(UInt8(ascii: "\n"), in: base, from: searched, to: limit)
  }

  // The arithmetic below cannot overflow: all values are buffer indices or file offsets.
  @inline(__always)
  private mutating func frameFastPath(
    _ base: UnsafeRawPointer, to limit: Int, _ staging: UnsafeMutablePointer<Record>
  ) -> Int {
    let begin = lineAt
    let shift = shift
    let longest = longest
    let level = lines.cachedLevel
    let (source, file) = (source, file)
    var at = begin
    var number = lineNumber
    // Whether the last record is a dated line, which may still get continuation lines.
    var waits = false
    var staged = 0
    feeds.begin(at: searched)
    var newline = unsafe feeds.first(in: base, from: searched, to: limit)
    while newline < limit {
      let count = newline &- at
      guard count >= LinePrefixParser.minFastPathLength, count <= longest else { break }
      let seen = min(newline, at &+ LinePrefixParser.lookahead)
      let hasReturn = unsafe base.has("\r", at: newline &- 1)
      let end = hasReturn ? newline &- 1 : newline
      let ref = RecordRef(
        source: source, file: file, offset: Int64(at) &+ shift,
        length: UInt32(truncatingIfNeeded: end &- at), line: number)
      if unsafe TimestampParser.looksDated(base, at: at) {
        guard let start = unsafe lines.readWithCachedLevel(base, at: at, to: seen) else { break }
        unsafe (staging + staged).initialize(
          to: Record(
            bytes: ByteRange(at, end), message: ByteRange(at &+ start.messageOffset, end),
            timestamp: start.stamp, zoneMinutes: Record.noZone, level: level, lineCount: 1, ref: ref
          ))
        waits = true
      } else {
        guard let start = unsafe lines.plainAccess(base, at: at, to: seen) else { break }
        unsafe (staging + staged).initialize(
          to: Record(
            bytes: ByteRange(at, end), message: ByteRange(at, end), timestamp: start.stamp,
            zoneMinutes: start.zone, level: .none, hostCount: start.hostCount, lineCount: 1,
            ref: ref))
        waits = false
      }
      if at == begin, pending.exists { emit(upTo: lineOffset) }
      staged &+= 1
      if staged == RecordFramer.stagingCapacity {
        unsafe appendStaged(staging, staged &- 1)
        unsafe staging.pointee = staging[staged &- 1]
        staged = 1
      }
      at = newline &+ 1
      number &+= 1
      // Nacos writes a blank line after every record; skip it without a search.
      while at < limit, unsafe base.has("\n", at: at) {
        at &+= 1
        number &+= 1
      }
      if level == .debug, waits {
        let record = unsafe staging[staged &- 1]
        let skipped = unsafe skipRepeats(
          of: record, index: batch.records.count &+ staged &- 1, base, next: at, to: limit)
        at &+= skipped &* (at &- Int(record.bytes.start))
        number &+= UInt32(truncatingIfNeeded: skipped) &* (number &- record.ref.line)
        if skipped > 0 { feeds.begin(at: at) }
      }
      newline = unsafe feeds.first(in: base, from: at, to: limit)
    }
    guard at > begin else { return newline }
    unsafe appendStaged(staging, waits ? staged &- 1 : staged)
    unsafe leaveFastPath(at: at, number: number, waiting: waits ? staging + (staged &- 1) : nil)
    return newline
  }

  /// Appends the first `count` staged records to the batch and updates the counts.
  @inline(never)
  private mutating func appendStaged(_ staging: UnsafeMutablePointer<Record>, _ count: Int) {
    guard count > 0 else { return }
    let records = unsafe UnsafeBufferPointer(start: staging, count: count)
    unsafe batch.records.append(contentsOf: records)
    var bytes: Int64 = 0
    var stamps = unsafe (first: staging.pointee.timestamp, last: staging.pointee.timestamp)
    for i in 0..<count {
      unsafe bytes &+= Int64(staging[i].ref.length)
      let stamp = unsafe staging[i].timestamp
      stamps = (min(stamps.first, stamp), max(stamps.last, stamp))
    }
    counts.records &+= Int64(count)
    counts.recordBytes &+= bytes
    counts.separatorBytes &-= bytes
    counts.extendTimeSpan(first: stamps.first, last: stamps.last)
  }

  /// Saves the fast path's state: the next line has `number` and starts at `at`, and `waiting` is a record that may
  /// continue there.
  ///
  /// All consumed bytes are counted as separators, because `appendStaged` has already subtracted the record bytes.
  @inline(never)
  private mutating func leaveFastPath(
    at: Int, number: UInt32, waiting: UnsafeMutablePointer<Record>?
  ) {
    var counted = at
    if let record = unsafe waiting?.pointee {
      counted = Int(record.bytes.start)
      let end = Int64(record.bytes.end) &+ shift
      pending = PendingRecord()
      pending.exists = true
      pending.start.layout = .logback
      pending.start.timestamp = record.timestamp
      pending.start.level = record.level
      pending.start.messageOffset = Int(record.message.start) &- counted
      pending.at = counted
      pending.offset = record.ref.offset
      pending.line = record.ref.line
      pending.lines = number &- record.ref.line
      pending.filledLines = 1
      pending.firstLineEnd = end
      pending.contentEnd = end
    }
    layout = unsafe waiting == nil ? .access : .logback
    counts.separatorBytes &+= Int64(counted &- lineAt)
    counts.lines &+= Int64(number &- lineNumber)
    lineNumber = number
    lineAt = at
    lineOffset = Int64(at) &+ shift
    droppedReturn = false
    searched = at
  }
}

/// Buffer management between reads.
extension RecordFramer {
  /// The maximum number of unprocessed bytes that are moved to the buffer's front before every read.
  ///
  /// This keeps the front in the CPU cache. A longer remainder moves only when space runs out, so that small reads do
  /// not move it repeatedly.
  private static let cheapMove = 4096
  /// The spare bytes added when the buffer grows; the first allocation adds only enough for a typical remainder.
  private static let growth = 64 * 1024
  private static let firstGrowth = 4 * 1024

  /// Takes over the memory of `other` as the working buffer, discarding its contents.
  ///
  /// This lets many sources share a few buffers, since a framer needs only its pending record between reads.
  /// - Precondition: The framer is new or has returned its previous batch.
  /// - Complexity: O(bytes of the pending record)
  package mutating func borrow(_ other: inout RecordBatch) {
    precondition(batch.buffer.isEmpty, "the batch was not given back")
    swap(&batch, &other)
    batch.removeRecords()
    guard !carried.isEmpty else { return }
    grow(to: carried.count)
    let carried = carried
    unsafe batch.buffer.withUnsafeMutableBytes { unsafe $0.copyBytes(from: carried) }
  }

  /// Moves `batch` with its latest records into the empty `other`, keeping a copy of the unprocessed bytes.
  /// - Complexity: O(bytes of the pending record)
  package mutating func giveBack(_ other: inout RecordBatch) {
    precondition(other.buffer.isEmpty, "given back into a batch that is in use")
    dropExcess()
    let keep = pending.exists ? pending.at : lineAt
    carried.removeAll(keepingCapacity: true)
    carried.append(contentsOf: batch.buffer[keep..<end])
    pending.at -= keep
    lineAt -= keep
    shift(by: keep)
    swap(&batch, &other)
  }

  /// Ensures that at least `readSize` bytes are free after `end`.
  mutating func reserveReadSpace() {
    dropExcess()
    let keep = pending.exists ? pending.at : lineAt
    let isCheap = end - keep <= RecordFramer.cheapMove
    if keep > 0, isCheap || batch.buffer.count - end < readSize {
      move(from: keep, to: 0)
      pending.at -= keep
      lineAt -= keep
    }
    grow(to: end + readSize)
  }

  private mutating func grow(to need: Int) {
    guard batch.buffer.count < need else { return }
    let growth = batch.buffer.isEmpty ? RecordFramer.firstGrowth : RecordFramer.growth
    let size = need + min(readSize, growth)
    batch.buffer.reserveCapacity(size)
    while batch.buffer.count < size {
      batch.buffer.append(contentsOf: RecordFramer.blank.prefix(size - batch.buffer.count))
    }
  }

  /// A block of zeros for growing the buffer with one copy, which is fast even in debug builds.
  private static let blank = [UInt8](repeating: 0, count: 64 * 1024)

  /// Discards the pending record's bytes beyond the maximum length, keeping any line that may still start a new record.
  private mutating func dropExcess() {
    guard pending.exists else { return }
    let limit = pending.at + longest
    let drop = lineIsClassified ? searched : lineAt
    guard drop > limit else { return }
    if lineIsClassified, drop > lineAt { droppedReturn = batch.buffer[drop - 1] == 13 }
    move(from: drop, to: limit)
    lineAt = limit
  }

  /// Moves the bytes from index `source` on to `target` and adjusts the indices; the caller must adjust `lineAt` and
  /// `pending`.
  private mutating func move(from source: Int, to target: Int) {
    let count = end - source
    if count > 0 {
      unsafe batch.buffer.withUnsafeMutableBytes { raw in
        guard let base = raw.baseAddress else { return }
        unsafe (base + target).copyMemory(from: base + source, byteCount: count)
      }
    }
    shift(by: source - target)
  }

  /// Adjusts the indices after the buffer's contents moved `distance` bytes towards the front.
  private mutating func shift(by distance: Int) {
    end -= distance
    known -= distance
    searched -= distance
    shift += Int64(distance)
  }
}
