import Events
import Input
import Primitives
import Synchronization

/// The first stage of processing a source, which splits bytes into records and matches them against patterns.
///
/// It shares no state, so it can run ahead of `SourceProcessor` on another thread, one thread at a time. This is a class
/// because an array cannot hold noncopyable values.
final class SourceReader: @unchecked Sendable {
  /// The log kind; for standard input it is determined from the first records.
  private(set) var kind: LogKind
  private let plan: ExtractionPlan
  private var isDecided: Bool
  private var isOver = false
  private var framer: RecordFramer
  var scanner: RecordScanner
  var clock = ClockChangeCorrector()
  /// Nil unless a subject is traced.
  var mentions: TraceMentions?
  /// A batch that ends before this timestamp is dropped instead of matched.
  var skipsBefore = Record.noTimestamp
  /// The approximate local time at which the next lines of a followed log without dates were written.
  var arrival: Int64? { didSet { framer.skippableMessage = [] } }
  /// The second in which the last batch ended, and the number of records in batches entirely within that second.
  private var crowd = (second: Int64.min, records: 0)
  /// The records beyond `maxRecordsPerSecond`, which are counted but not analysed.
  private(set) var crowdedOut = (records: 0, bytes: Int64(0))

  /// The maximum number of records analysed per second of log time.
  ///
  /// It bounds memory, since records are buffered until their second is over. The busiest real logs reach a tenth of
  /// it.
  static let maxRecordsPerSecond = 500_000
  /// The number of leading records that are never skipped, because the input checks sample them.
  private static let sampledRecords: Int64 = 10_000

  init(id: SourceID, kind: LogKind, plan: ExtractionPlan, readSize: Int, isUserExcerpt: Bool) {
    self.kind = kind
    self.plan = plan
    isDecided = kind != .unknown
    framer = RecordFramer(source: id, readSize: readSize)
    scanner = RecordScanner(plan: plan, kind: kind, signsOfLife: true, isUserExcerpt: isUserExcerpt)
  }

  var coverage: ReadStatistics { framer.coverage }

  /// The maximum number of reads per chunk while no record is complete.
  ///
  /// A record may be as long as `RecordFramer.longest`.
  private static let maxReads = 32

  /// Gets bytes from `read`, and stores their records and pattern matches in the chunk.
  func read(into scanned: ScannedChunk, _ read: (UnsafeMutableRawBufferPointer) -> ReadResult) {
    framer.borrow(&scanned.batch)
    scanned.outcome = unsafe framer.readRecords(read)
    for _ in 1..<SourceReader.maxReads {
      guard case .chunk = scanned.outcome, framer.batch.records.isEmpty else { break }
      let next = unsafe framer.readRecords(read)
      // Keep the outcome of the earlier read, which returned data.
      if case .end = next { break }
      scanned.outcome = next
    }
    scanRecords(scanned)
  }

  /// Completes the pending last record after the source has been idle for a while.
  func flush(into scanned: ScannedChunk) {
    framer.borrow(&scanned.batch)
    framer.flushPending()
    scanned.outcome = .end
    scanRecords(scanned)
  }

  /// Completes all pending records at the end of the source.
  func finish(into scanned: ScannedChunk) {
    framer.borrow(&scanned.batch)
    framer.finish()
    isOver = true
    scanned.outcome = .end
    scanRecords(scanned)
  }

  private func scanRecords(_ scanned: ScannedChunk) {
    if !isDecided, !framer.batch.records.isEmpty { decide() }
    framer.giveBack(&scanned.batch)
    if let arrival { LogDateInference.date(&scanned.batch, near: arrival) }
    mentions?.record(scanned.batch)
    clock.correct(&scanned.batch)
    limit(&scanned.batch)
    if framer.coverage.total.lastTimestamp < skipsBefore { scanned.batch.removeRecords() }
    scanner.scan(scanned.batch, into: &scanned.found)
    // Corrected timestamps may be further apart than the written ones.
    if arrival == nil, clock.steps.isEmpty,
      framer.coverage.total.records > SourceReader.sampledRecords,
      let message = scanner.skippableMessage(scanned.batch, scanned.found),
      mentions?.mayOccur(in: scanned.batch.buffer[message.indices]) != true
    {
      framer.skippableMessage.replaceSubrange(0..., with: scanned.batch.buffer[message.indices])
    }
    scanned.kind = kind
    scanned.isLast = isOver
    // The timeline gets no times from a GC log, and would wait for it until its end.
    scanned.newest = kind == .jvm ? Record.noTimestamp : framer.coverage.total.lastTimestamp
    if scanned.newest != Record.noTimestamp { scanned.newest += clock.shift }
    scanned.bytes = framer.coverage.total.bytes
  }

  /// Empties a batch that lies entirely within a second whose record limit is exceeded.
  private func limit(_ batch: inout RecordBatch) {
    guard let first = batch.records.first?.timestamp, let last = batch.records.last?.timestamp,
      last != Record.noTimestamp
    else { return }
    let isSame = first / 1_000 == crowd.second && last / 1_000 == crowd.second
    crowd = (last / 1_000, isSame ? crowd.records + batch.recordCount : 0)
    guard crowd.records > SourceReader.maxRecordsPerSecond else { return }
    crowdedOut.records += batch.recordCount
    crowdedOut.bytes += Int64(batch.recordBytes)
    batch.removeRecords()
  }

  private func decide() {
    isDecided = true
    var vote = LogKindDetector(fileName: "", isUserExcerpt: scanner.isUserExcerpt)
    var matcher = PatternMatcher(plan.patterns)
    vote.observe(framer.batch, matcher: &matcher)
    kind = vote.decision ?? vote.conclusion
    scanner = RecordScanner(
      plan: plan, kind: kind, signsOfLife: true, isUserExcerpt: scanner.isUserExcerpt)
  }
}
