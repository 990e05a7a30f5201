package import Primitives

/// Splits the bytes of one source into log records.
///
/// A read may end anywhere: unfinished data waits for the next read, and the records do not depend on read boundaries.
///
///     free space ──fill──▶ buffer ──cut──▶ batch.records ──▶ used until the next fill
///
///     ┌─ buffer ──────────────────────────────────────────────────────┐
///     │ pending record (≤ longest) ┊ line being read ┊ … ┊ free space │
///     └────────────────────────────────────────────────────────────────┘
///
/// A line that starts a record (see `LinePrefixParser`) ends the previous one. An access line is complete at its own end.
///
/// Other lines, including stack traces and blank lines, continue the preceding dated record. Without one, each
/// paragraph becomes a record without a timestamp, of at most `paragraphLines` lines. So does a JVM crash message after
/// a record that is not an error.
///
/// A record is truncated to `longest` bytes and the excess is counted, so memory is bounded by `longest` plus one read.
package struct RecordFramer: ~Copyable, Sendable {
  /// The records of the last `cut`, `flushPending` or `finish`, and the bytes they point into; valid until `fill`.
  package internal(set) var batch = RecordBatch()
  /// The counts of everything read so far.
  ///
  /// The bytes of the pending record count as read, but not yet in any other total.
  package internal(set) var coverage = ReadStatistics()
  /// The layout of the most recently started record.
  package internal(set) var layout = LogLineLayout.unknown
  /// A debug message whose repeats may go to `batch.skipped` instead of becoming records; empty if there is none.
  package var skippableMessage: [UInt8] = []

  /// The maximum number of lines in a record without a timestamp; longer paragraphs are split.
  package static let paragraphLines: UInt32 = 64

  let source: SourceID
  let readSize: Int
  let longest: Int

  var end = 0
  /// The end of the bytes already passed to `cut`; new bytes from `fill` follow it.
  var known = 0
  /// The value to add to a buffer index to get its file offset.
  var shift: Int64 = 0
  var file: UInt16 = 0
  var isOpen = false

  var lines = LinePrefixParser()
  /// Supplies synthetic timestamps for a file without dates; nil for ordinary files.
  var undated: SyntheticTimestamper?
  /// Number of the line being read, from 1.
  var lineNumber: UInt32 = 1
  /// The buffer index of the current line's first retained byte; `lineOffset` is the file offset of its real start.
  var lineAt = 0
  var lineOffset: Int64 = 0
  /// Whether the current line has been classified, so that its bytes belong to the pending record.
  var lineIsClassified = false
  var lineIsBlank = false
  /// Whether the last discarded byte of an overlong line was a carriage return.
  var droppedReturn = false
  /// The buffer index at which the search for the next newline resumes.
  var searched = 0
  /// Finds the upcoming newlines for `frameFastPath`.
  var feeds = LineFeedScanner()

  var pending = PendingRecord()
  var counts = ReadStatistics.Counts()
  /// The unprocessed bytes, saved here while the framer has no buffer.
  var carried: [UInt8] = []

  /// Creates a framer that reads `readSize` bytes at a time and truncates records to `longest` bytes.
  package init(source: SourceID, readSize: Int = 256 * 1024, longest: Int = 1024 * 1024) {
    precondition(readSize > 0 && longest > 0, "read \(readSize), longest \(longest)")
    self.source = source
    self.readSize = readSize
    self.longest = longest
  }

  // MARK: operations, in calling order

  /// Calls `read` to append source bytes to the buffer, and returns the count that it reports.
  ///
  /// Invalidates the previous records. Every read is offered the same capacity, so that read boundaries do not depend
  /// on which buffer was borrowed.
  package mutating func fill<E: Error>(
    _ read: (UnsafeMutableRawBufferPointer) throws(E) -> Int
  ) throws(E) -> Int {
    batch.removeRecords()
    reserveReadSpace()
    let from = end
    let count = try unsafe batch.buffer.withUnsafeMutableBufferPointer { (all) throws(E) -> Int in
      let free = unsafe UnsafeMutableRawBufferPointer(
        UnsafeMutableBufferPointer(rebasing: all[from..<from + readSize]))
      let count = try unsafe read(free)
      precondition(count <= free.count, "\(count) bytes read into \(free.count)")
      return count
    }
    end += max(count, 0)
    return count
  }

  /// Calls `fill` with as many of the bytes as one read holds, and returns their count.
  @discardableResult
  package mutating func load(_ bytes: ArraySlice<UInt8>) -> Int {
    unsafe fill { (free) -> Int in
      let part = bytes.prefix(free.count)
      unsafe free.copyBytes(from: part)
      return part.count
    }
  }

  /// Splits the bytes from the last `fill`, which start at `offset` of `file`, into `batch.records`.
  ///
  /// A jump to another file or offset ends the pending record.
  /// - Complexity: O(new bytes)
  package mutating func cut(file: UInt16, offset: Int64, endsFile: Bool, linesBefore: UInt32 = 0) {
    batch.removeRecords()
    if isOpen, file != self.file || offset != Int64(known) + shift { endFile() }
    if !isOpen { begin(file: file, offset: offset) }
    if linesBefore > 0 { lineNumber = linesBefore &+ 1 }
    counts.bytes += Int64(end - known)
    known = end
    frame()
    if endsFile { endFile() }
    flushCounts()
  }

  /// Splits the bytes from the last `fill` into records, using the file position in `chunk`.
  package mutating func cut(_ chunk: FileChunk) {
    if chunk.fillers > 0 {
      counts.fillerBytes += Int64(chunk.fillers)
      counts.bytes -= Int64(chunk.fillers)
      counts.separatorBytes -= Int64(chunk.fillers)
      counts.lines -= Int64(chunk.fillers)
    }
    if chunk.isUndated, undated == nil { undated = SyntheticTimestamper() }
    if chunk.isUndated, chunk.offset == 0 { undated?.beginFile(of: chunk.day) }
    cut(
      file: chunk.file, offset: chunk.offset, endsFile: chunk.endsFile,
      linesBefore: chunk.linesBefore)
  }

  /// Emits the pending record of an idle live source, if its last line is complete and no further line has started.
  ///
  /// Continuation lines that arrive later form a record without a timestamp. Replaces `batch.records`.
  package mutating func flushPending() {
    batch.removeRecords()
    guard isOpen, pending.exists, !lineIsClassified, lineAt == end else { return }
    emit(upTo: lineOffset)
    flushCounts()
  }

  /// Ends the source and emits the pending record.
  ///
  /// Replaces `batch.records`.
  package mutating func finish() {
    batch.removeRecords()
    if isOpen { endFile() }
    flushCounts()
  }

  mutating func begin(file: UInt16, offset: Int64) {
    self.file = file
    shift = offset - Int64(known)
    isOpen = true
    lineNumber = 1
    lineAt = known
    lineOffset = offset
    lineIsClassified = false
    droppedReturn = false
    searched = known
    pending = PendingRecord()
  }

  private mutating func flushCounts() {
    // Filler newlines are subtracted in advance, so the separator count alone may be non-zero.
    if counts.bytes != 0 || counts.records != 0 || counts.lines != 0 || counts.separatorBytes != 0
      || counts.fillerBytes != 0
    {
      coverage.add(counts, file: file)
    }
    counts = ReadStatistics.Counts()
  }
}

/// The general framing loop, whose decisions never depend on read boundaries.
///
/// A line is classified once its end or its first `LinePrefixParser.lookahead` bytes are available.
extension RecordFramer {
  /// Frames the complete lines up to `known`.
  mutating func frame() {
    let limit = known
    // A second reference to the buffer allows mutating `batch` while the bytes are borrowed.
    let buffer = batch.buffer
    unsafe buffer.withUnsafeBytes { raw in
      guard let base = raw.baseAddress else { return }
      unsafe frame(base, to: limit)
    }
  }

  private mutating func frame(_ base: UnsafeRawPointer, to limit: Int) {
    while searched < limit {
      let newline: Int
      if lineIsClassified {
        newline = unsafe ByteSearch.far(UInt8(ascii: "\n"), in: base, from: searched, to: limit)
      } else {
        newline = unsafe frameFastPath(base, to: limit)
        if newline == limit, limit &- lineAt < LinePrefixParser.lookahead {
          searched = limit
          return
        }
        unsafe readLine(base, to: newline)
      }
      searched = newline
      if newline == limit { return }
      unsafe endLine(base, at: newline, next: newline &+ 1)
      // Nacos writes a blank line after every record; skip it without a search.
      while lineAt < limit, unsafe base.has("\n", at: lineAt) {
        lineIsBlank = true
        unsafe endLine(base, at: lineAt, next: lineAt &+ 1)
      }
    }
  }

  /// Completes any unterminated last line and emits the pending record.
  mutating func endFile() {
    let limit = known
    if lineIsClassified || lineAt < limit {
      let buffer = batch.buffer
      unsafe buffer.withUnsafeBytes { raw in
        guard let base = raw.baseAddress else { return }
        if !lineIsClassified { unsafe readLine(base, to: limit) }
        unsafe endLine(base, at: limit, next: limit)
      }
    }
    if pending.exists { emit(upTo: lineOffset) }
    isOpen = false
  }

  /// Classifies the current line from its bytes up to `end`, and starts a new record if the line begins one.
  @inline(__always)
  private mutating func readLine(_ base: UnsafeRawPointer, to end: Int) {
    lineIsClassified = true
    let count = end &- lineAt
    lineIsBlank = unsafe count == 0 || (count == 1 && base.has("\r", at: lineAt))
    if lineIsBlank { return }
    let seen = min(end, lineAt &+ LinePrefixParser.lookahead)
    var start = unsafe lines.read(base, at: lineAt, to: seen)
    if undated != nil, start.timestamp == Record.noTimestamp {
      unsafe undated?.assignTimestamp(&start, base, at: lineAt, to: seen, number: lineNumber)
    }
    if start.startsRecord {
      layout = start.layout
    } else if pending.exists {
      let isFull =
        pending.start.layout == .plain && pending.lines >= RecordFramer.paragraphLines
      let isStrange =
        unsafe pending.start.level.rawValue < Record.Level.warn.rawValue
        && pending.start.timestamp != Record.noTimestamp
        && LinePrefixParser.isJVMCrashLine(base, at: lineAt, to: seen)
      if !isFull, !isStrange { return }
    }
    if pending.exists { emit(upTo: lineOffset) }
    pending.exists = true
    pending.start = start
    pending.at = lineAt
    pending.offset = lineOffset
    pending.line = lineNumber
    pending.lines = 0
    if layout == .unknown { layout = start.layout }
  }

  /// Ends the line at `end`; the next one begins at `next`.
  @inline(__always)
  private mutating func endLine(_ base: UnsafeRawPointer, at end: Int, next: Int) {
    let hasReturn = end > lineAt ? unsafe base.has("\r", at: end &- 1) : droppedReturn
    let contentEnd = Int64(end) &+ shift &- (hasReturn ? 1 : 0)
    let nextOffset = Int64(next) &+ shift
    counts.lines &+= 1
    if pending.exists {
      pending.lines &+= 1
      if pending.lines == 1 { pending.firstLineEnd = contentEnd }
      if !lineIsBlank {
        pending.contentEnd = contentEnd
        pending.filledLines = pending.lines
      }
      if pending.start.layout == .access || (lineIsBlank && pending.start.layout == .plain) {
        emit(upTo: nextOffset)
      }
    } else {
      counts.separatorBytes &+= nextOffset &- lineOffset
    }
    lineNumber &+= 1
    lineAt = next
    lineOffset = nextOffset
    lineIsClassified = false
    droppedReturn = false
    searched = next
  }

  /// Appends the pending record to the batch, counting the bytes between its end and `limit` as separators.
  @inline(__always)
  mutating func emit(upTo limit: Int64) {
    let full = pending.contentEnd &- pending.offset
    let length = min(full, Int64(longest))
    let first = pending.at
    let firstLine = min(pending.firstLineEnd &- pending.offset, length)
    let message = min(Int64(pending.start.messageOffset), firstLine)
    batch.records.append(
      Record(
        bytes: ByteRange(first, first &+ Int(length)),
        message: ByteRange(first &+ Int(message), first &+ Int(firstLine)),
        timestamp: pending.start.timestamp, zoneMinutes: pending.start.zoneMinutes,
        level: pending.start.level, hostCount: pending.start.hostCount,
        lineCount: pending.filledLines,
        ref: RecordRef(
          source: source, file: file, offset: pending.offset, length: UInt32(clamping: length),
          line: pending.line)))
    counts.records &+= 1
    counts.recordBytes &+= length
    counts.separatorBytes &+= limit &- pending.contentEnd
    if full > length {
      counts.cutBytes &+= full &- length
      counts.cutRecords &+= 1
    }
    if pending.start.timestamp == Record.noTimestamp {
      counts.stampless &+= 1
    } else {
      counts.extendTimeSpan(first: pending.start.timestamp, last: pending.start.timestamp)
    }
    pending.exists = false
  }
}
