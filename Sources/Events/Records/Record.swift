package import Primitives

/// One log entry, represented as ranges of its batch's buffer.
///
///     2026-11-23 07:30:48,931 INFO Client connection 10.0.1.21:8080#true connect\n\n
///     └──── 23 bytes ───────┘ └level└─ message: first line ───────────────────┘
///     └─ record: to the next record's start, trailing line ends excluded ──────┘
///
///     10.77.0.3 - - [23/Nov/2026:07:30:48 +0800] "PUT /nacos/… HTTP/1.1" 200 2 191 Nacos-Server:2.3.2-OEM 10.77.0.3:8848
///     └─ message: the whole line ──────────────────────────────────────────────────────────────────────────────────────┘
public struct Record: Sendable {
  /// The record in the buffer, its continuation lines included, the final line end excluded.
  package var bytes: ByteRange
  /// The range of the first line after its timestamp, level and other columns.
  ///
  /// For an access line or a record without a timestamp, this is the whole first line.
  package var message: ByteRange
  /// The logged timestamp read as UTC, in epoch milliseconds; `Record.noTimestamp` if there is none.
  package var timestamp: Int64
  /// The timestamp's explicit offset in minutes east of UTC, as in access logs; otherwise `Record.noZone`.
  package var zoneMinutes: Int16
  package var level: Level
  /// The length of an access line's host field if ` - - [` is known to follow it; otherwise 0.
  package var hostCount: UInt8 = 0
  package var lineCount: UInt32
  package var ref: RecordRef

  /// The sentinel for a record without a timestamp.
  @inlinable public static var noTimestamp: Int64 { .min }
  /// The sentinel for a record without an explicit time zone.
  @inlinable public static var noZone: Int16 { .max }

  package enum Level: UInt8, Sendable { case none, trace, debug, info, warn, error, fatal }

  /// Whether `text` occurs anywhere in the record, its continuation lines included.
  @inline(__always)
  func contains(_ text: StaticString, in buffer: Span<UInt8>) -> Bool {
    ByteSearch.find(text, in: buffer, range: bytes) != nil
  }
}

/// The records from one read of a source, with the buffer that their ranges point into.
///
/// Owned and reused by the source's `RecordFramer`; valid until that is filled again.
package struct RecordBatch: Sendable {
  package var buffer: [UInt8] = []
  /// The complete records, in file order.
  package var records: [Record] = []
  /// The lines that were counted without becoming records, in file order.
  package var skipped: [SkippedRepeats] = []

  /// Copies of a record that lie between it and the next record, which is a copy too.
  package struct SkippedRepeats: Sendable {
    /// The maximum time between those two records, which are also in the same second.
    static var maxSpanMs: Int64 { 20 }

    /// The index of the record before the copies.
    package var record: Int
    package var count: Int
  }

  package init() {}

  /// The number of records, including the skipped ones.
  package var recordCount: Int { skipped.reduce(records.count) { $0 + $1.count } }

  /// The total length of the records, including the skipped ones.
  package var recordBytes: Int {
    records.reduce(0) { $0 + $1.bytes.count }
      + skipped.reduce(0) { $0 + $1.count * records[$1.record].bytes.count }
  }

  package mutating func removeRecords() {
    records.removeAll(keepingCapacity: true)
    if !skipped.isEmpty { skipped.removeAll(keepingCapacity: true) }
  }
}

/// The record being framed, whose end has not been seen yet.
struct PendingRecord {
  /// Whether a record is pending; if false, the other properties are undefined.
  var exists = false
  /// The parsed prefix of the record's first line.
  var start = LogLinePrefix()
  /// The buffer index of the record's first byte.
  var at = 0
  /// The file offset of the record's first byte.
  var offset: Int64 = 0
  /// The line number of the record's first line.
  var line: UInt32 = 0
  /// The number of lines so far; `filledLines` excludes trailing blank lines.
  var lines: UInt32 = 0
  var filledLines: UInt32 = 0
  /// The file offset of the end of the first line, excluding the line ending.
  var firstLineEnd: Int64 = 0
  /// The file offset of the end of the last non-blank line, excluding the line ending.
  var contentEnd: Int64 = 0
}
