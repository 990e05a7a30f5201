import Primitives

/// Counts of the bytes, lines and records read from one source, in total and per file.
package struct ReadStatistics: Sendable {
  /// The byte, line and record counts and the time span of a part of the input.
  package struct Counts: Sendable, Equatable {
    package var bytes: Int64 = 0
    /// The number of lines read, including blank, truncated and unterminated ones.
    package var lines: Int64 = 0
    package var records: Int64 = 0
    /// Bytes inside records.
    package var recordBytes: Int64 = 0
    /// The bytes of line endings and blank lines between records.
    package var separatorBytes: Int64 = 0
    /// The bytes discarded from records that exceed the maximum length.
    package var cutBytes: Int64 = 0
    package var cutRecords: Int64 = 0
    package var stampless: Int64 = 0
    /// The line endings that stand for the lines of other logs in a mixed file; they move offsets, but are not in `bytes`.
    package var fillerBytes: Int64 = 0
    /// The earliest record timestamp, or `Record.noTimestamp` if no record had one.
    package var firstTimestamp = Record.noTimestamp
    /// The latest record timestamp, or `Record.noTimestamp` if no record had one.
    package var lastTimestamp = Record.noTimestamp

    /// The bytes read that belong to the unfinished last record; 0 once the input has ended.
    package var unaccountedBytes: Int64 { bytes - recordBytes - separatorBytes - cutBytes }

    /// Adds the counts of `other` to these.
    package mutating func add(_ other: Counts) {
      bytes += other.bytes
      lines += other.lines
      records += other.records
      recordBytes += other.recordBytes
      separatorBytes += other.separatorBytes
      cutBytes += other.cutBytes
      cutRecords += other.cutRecords
      stampless += other.stampless
      fillerBytes += other.fillerBytes
      extendTimeSpan(first: other.firstTimestamp, last: other.lastTimestamp)
    }

    /// Extends the time span to include `first` and `last`, ignoring `Record.noTimestamp`.
    package mutating func extendTimeSpan(first: Int64, last: Int64) {
      if first != Record.noTimestamp, firstTimestamp == Record.noTimestamp || first < firstTimestamp
      {
        firstTimestamp = first
      }
      if last > lastTimestamp { lastTimestamp = last }
    }
  }

  package struct FileCounts: Sendable {
    /// The file's index among the source's rotated files, as in `RecordRef.file`.
    package var file: UInt16
    package var counts = Counts()
  }

  package private(set) var total = Counts()
  /// The counts of each file, in reading order.
  package private(set) var files: [FileCounts] = []

  /// Adds counts to the total and to the entry for `file`.
  package mutating func add(_ counts: Counts, file: UInt16) {
    total.add(counts)
    if files.last?.file != file { files.append(FileCounts(file: file)) }
    files[files.count - 1].counts.add(counts)
  }
}

/// Converts a record to display text, truncated and decoded lossily because logs can contain invalid UTF-8.
package enum RecordExcerpt {
  /// The default maximum number of bytes shown from a record.
  package static let limit = 4096

  /// Decodes at most `limit` bytes and returns the text with the number of bytes omitted.
  ///
  /// Never cuts inside a character, or inside a secret that redaction would then fail to recognise.
  /// - Complexity: O(`bytes.count`)
  package static func text(
    _ bytes: Span<UInt8>, limit: Int = RecordExcerpt.limit
  ) -> (text: String, cutBytes: Int) {
    var end = min(bytes.count, max(limit, 0))
    if end < bytes.count {
      // Step back over up to three UTF-8 continuation bytes (10xxxxxx).
      for _ in 0..<3 where end > 0 && bytes[end] & 0xC0 == 0x80 { end -= 1 }
      end = safeCutOffset(bytes, end)
    }
    let copy = unsafe bytes.extracting(first: end).withUnsafeBytes { unsafe Array($0) }
    return (String(decoding: copy, as: UTF8.self), bytes.count - end)
  }

  /// Moves `end` back to the start of a secret that would be unrecognisable if cut there, as in
  /// `://user:pass|word@host`.
  private static func safeCutOffset(_ bytes: Span<UInt8>, _ end: Int) -> Int {
    let whole = unsafe bytes.withUnsafeBytes { unsafe Array($0) }
    guard let split = Redaction.secrets(whole).first(where: { $0.upperBound >= end }),
      split.lowerBound < end,
      !Redaction.secrets(Array(whole[..<end])).contains(where: { $0.contains(split.lowerBound) })
    else { return end }
    return split.lowerBound
  }
}

/// Fixed-size slots that store the keys of a small cache of recently seen line fragments.
struct CacheKeyStorage: Sendable {
  private let longest: Int
  private var bytes: ContiguousArray<UInt8>

  /// Allocates the given number of slots, each for up to `longest` bytes.
  init(slots places: Int, longest: Int) {
    self.longest = longest
    bytes = ContiguousArray(repeating: 0, count: places * longest)
  }

  /// Whether the `count` bytes at `at` equal the text in a slot, which must have the same length.
  ///
  /// Mutating, because a borrowing method would retain and release the array for every line.
  @inline(__always)
  mutating func matches(_ place: Int, _ at: UnsafeRawPointer, _ count: Int) -> Bool {
    unsafe bytes.withUnsafeBytes { kept in
      guard let kept = kept.baseAddress else { return false }
      return unsafe PackedBytes.equal(kept + place &* longest, at, count: count)
    }
  }

  /// Copies `count` bytes, at most `longest`, from `at` into a slot.
  mutating func store(_ place: Int, _ at: UnsafeRawPointer, _ count: Int) {
    precondition(count <= longest)
    for i in 0..<count {
      bytes[place * longest + i] = unsafe at.load(fromByteOffset: i, as: UInt8.self)
    }
  }
}
