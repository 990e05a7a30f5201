import Primitives

/// Skipping of repeated debug lines, which make up two thirds of the logs of a 3.x cluster.
///
///     2026-12-31 00:05:08,171 DEBUG auth start, request: DistroDataRequest     a record
///     2026-12-31 00:05:08,171 DEBUG auth start, request: DistroDataRequest     only counted
///     2026-12-31 00:05:08,174 DEBUG auth start, request: DistroDataRequest     a record: it may have more lines
///
/// The lines of a run differ only in their milliseconds, which never decrease, so its first and last record show its
/// whole time span. Framing and matching each line took a fifth of the time on a day of 3.0.3.
extension RecordFramer {
  /// Counts the copies that follow a record with `skippableMessage`, except the last, and returns their number.
  ///
  /// `index` is the record's future index in the batch, and `next` the start of the next line that is not blank.
  @inline(never)
  mutating func skipRepeats(
    of record: Record, index: Int, _ base: UnsafeRawPointer, next: Int, to limit: Int
  ) -> Int {
    let isSkippable = unsafe skippableMessage.withUnsafeBytes { message in
      guard message.count == record.message.count, let text = message.baseAddress else {
        return false
      }
      return unsafe PackedBytes.equal(text, base + Int(record.message.start), count: message.count)
    }
    guard isSkippable else { return 0 }
    let start = Int(record.bytes.start)
    let count =
      unsafe Self.countCopies(of: base + start, stride: next - start, end: base + limit) - 1
    guard count > 0 else { return 0 }
    batch.skipped.append(RecordBatch.SkippedRepeats(record: index, count: count))
    let bytes = Int64(count * record.bytes.count)
    counts.records += Int64(count)
    counts.recordBytes += bytes
    counts.separatorBytes -= bytes
    return count
  }

  /// Returns the number of lines that continue the run of `first`, which takes `stride` bytes with its blank lines.
  @inline(__always)
  private static func countCopies(of first: UnsafeRawPointer, stride: Int, end: UnsafeRawPointer)
    -> Int
  {
    let rest = TimestampParser.datedCount
    guard var previous = unsafe TimestampParser.millisecond(first) else { return 0 }
    let latest = previous &+ RecordBatch.SkippedRepeats.maxSpanMs
    var line = unsafe first + stride
    var count = 0
    while unsafe end - line >= stride, unsafe PackedBytes.equal(first, line, count: rest &- 3),
      unsafe PackedBytes.equal(first + rest, line + rest, count: stride &- rest),
      let millisecond = unsafe TimestampParser.millisecond(line), millisecond >= previous,
      millisecond <= latest
    {
      previous = millisecond
      count &+= 1
      unsafe line += stride
    }
    return count
  }
}

extension TimestampParser {
  /// Parses the last three digits of the logback timestamp at `line`.
  @inline(__always)
  fileprivate static func millisecond(_ line: UnsafeRawPointer) -> Int64? {
    let word = unsafe PackedBytes.whole(line, at: datedCount &- 3)
    return Digits.count(word) >= 3 ? Digits.value(word, count: 3) : nil
  }
}
