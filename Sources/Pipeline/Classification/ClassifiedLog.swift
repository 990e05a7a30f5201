import Events
import Input
import Primitives

/// One log of a node, classified and ready to be read.
struct ClassifiedLog {
  var stream: DiscoveredStream
  var kind: LogKind
  var steps: [ClockChangeCorrector.CorrectionStep] = []
  /// Whether the content, not only the file name, shows that a server wrote the log.
  var showsServer = false

  /// The number of leading records that are searched for in another log to detect a copy.
  private static let sampleRecords = 8

  /// Whether the log has a standard Nacos file name.
  var isNamed: Bool { LogKind.of(fileName: stream.name + ".log") != .unknown }

  /// The range from the log's first timestamp to its last, as written; nil if it has none.
  /// - Complexity: O(files); O(bytes) for compressed files
  private var span: ClosedRange<Int64>? {
    let stamps = stream.files.flatMap { [$0.firstTimestamp, $0.lastTimestamp()] }.compactMap(\.self)
    guard let first = stamps.min(), let last = stamps.max() else { return nil }
    return first...last
  }

  /// Whether both logs are of the same kind and overlap in time.
  func overlaps(_ other: ClassifiedLog) -> Bool {
    guard kind == other.kind, kind.isServerLog else { return false }
    // These log kinds cover many files with different names.
    if [.config, .sideModules, .pluginControl, .startOut].contains(kind),
      stream.name != other.stream.name, isNamed, other.isNamed
    {
      return false
    }
    guard let own = span, let others = other.span else { return false }
    return own.overlaps(others)
  }

  /// Whether the two logs must come from different nodes.
  func contradicts(_ other: ClassifiedLog) -> Bool { overlaps(other) && !sharesLines(with: other) }

  /// Whether the first lines of either log also occur in the other.
  /// - Complexity: O(bytes up to the later beginning)
  func sharesLines(with other: ClassifiedLog) -> Bool {
    kind == other.kind && (begins(in: other) || other.begins(in: self))
  }

  private func begins(in other: ClassifiedLog) -> Bool {
    var wanted: [UInt64: Int64] = [:]
    read { record, hash in
      wanted[hash] = record.timestamp
      return wanted.count < ClassifiedLog.sampleRecords
    }
    guard let last = wanted.values.max() else { return false }
    let count = wanted.count
    var reached = Int64.min
    other.read { record, hash in
      wanted[hash] = nil
      reached = max(reached, record.timestamp)
      return !wanted.isEmpty && reached <= last + RecordScanner.maxDisorderMs
    }
    // The other log may end in the middle of these records.
    return wanted.count < count && wanted.values.allSatisfy { $0 >= reached }
  }

  /// Calls `body` with each timestamped record and a hash of its timestamp and message, until `body` returns false.
  func read(_ body: (Record, UInt64) -> Bool) {
    RawRecordReader.read(stream, readSize: 32 * 1024) { batch in
      for record in batch.records where record.timestamp != Record.noTimestamp {
        let text = record.message.indices
        let hash = PackedBytes.hash(batch.buffer.span.extracting(text)) ^ record.timestamp.magnitude
        guard body(record, hash) else { return false }
      }
      return true
    }
  }

  /// Calls `body` with each message up to roughly the given number of bytes, until `body` returns false.
  func readMessages(within reach: Int, _ body: (ArraySlice<UInt8>) -> Bool) {
    var read = 0
    RawRecordReader.read(stream, readSize: 32 * 1024) { batch in
      for record in batch.records {
        guard body(batch.buffer[record.message.indices]) else { return false }
        read += Int(record.ref.length)
      }
      return read < reach
    }
  }
}
