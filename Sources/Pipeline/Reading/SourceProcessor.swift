import Detectors
import Events
package import Input
import Outputs
package import Primitives
import Synchronization

/// The second stage of processing a source, which turns scanned records into events.
///
/// The caller supplies the bytes, so batch and live runs share this code. This is a class because an array cannot hold
/// noncopyable values. Only one thread uses it.
final class SourceProcessor {
  let id: SourceID
  let node: NodeID
  /// The stage that frames and scans records.
  ///
  /// Do not access it while another thread may be reading.
  let reader: SourceReader
  /// The log kind; for standard input it is determined from the first records.
  private(set) var kind: LogKind
  private let plan: ExtractionPlan
  private(set) var isOver = false
  private(set) var tally = ExtractionCounts()
  private(set) var shapes: UnmatchedLineCounter
  /// The numbers of unmatched records that are errors, and that have no level.
  private(set) var unknownErrors = 0
  private(set) var unknownWithoutLevel = 0
  private(set) var errors: [InputError] = []
  /// The number of uncompressed bytes processed.
  private(set) var bytes: Int64 = 0
  /// The number of bytes read from the source's files on disk.
  private(set) var fromDisk: Int64 = 0
  /// Bytes of the records that no pattern matched.
  private(set) var unmatchedBytes: Int64 = 0
  /// The newest timestamp in the last chunk, as written; `Record.noTimestamp` if there was none.
  private(set) var newest = Record.noTimestamp
  /// Tracks which pattern produced each event, for the `events` command.
  var watcher: EventPatternTracker?
  var extractor: EventExtractor
  private(set) var mixedNodes = MixedNodesCheck()
  private(set) var timestamps = TimestampCheck()
  /// Nil unless the run is a deploy check.
  private(set) var damage: DamageCheck?
  /// For a GC log, which has no events, the pauses of the last chunk.
  private(set) var pauses: [CollectorPause] = []
  private var collector = CollectorLogParser()
  /// True for a GC log without any other log, whose pauses must then show when the node ran.
  var isOnlyLog = false
  private let isUserExcerpt: Bool

  /// Creates both processing stages of a source; `isUserExcerpt` marks a short input that the user named or pasted.
  init(
    id: SourceID, node: NodeID, kind: LogKind, plan: ExtractionPlan, options: RunOptions,
    isUserExcerpt: Bool = false
  ) {
    damage = options.status?.scrutiny == .everything ? DamageCheck() : nil
    self.id = id
    self.node = node
    self.kind = kind
    self.plan = plan
    self.isUserExcerpt = isUserExcerpt
    shapes = UnmatchedLineCounter(redacts: options.redacts)
    reader = SourceReader(
      id: id, kind: kind, plan: plan, readSize: options.readSize, isUserExcerpt: isUserExcerpt)
    extractor = EventExtractor(plan: plan, kind: kind, node: node)
  }

  var coverage: ReadStatistics { reader.coverage }

  /// Replaces the contents of `events` with the events of a scanned chunk, in file order.
  ///
  /// All sources share one event batch so that it stays in the CPU cache.
  func extractEvents(
    _ scanned: ScannedChunk, names: SymbolTable, routine: inout HeartbeatTable,
    into events: inout EventBatch
  ) {
    events.removeAll()
    bytes = scanned.bytes
    fromDisk = scanned.fromDisk
    if case .failed(let error) = scanned.outcome { errors.append(error) }
    if scanned.kind != kind {
      kind = scanned.kind
      extractor = EventExtractor(plan: plan, kind: kind, node: node)
    }
    if kind == .jvm { pauses = collector.pauses(in: scanned.batch) }
    for pause in pauses where isOnlyLog {
      for time in [pause.localStart, pause.localStart + pause.durationMs]
      where newest == Record.noTimestamp || time > newest {
        events.append(
          Event(written: Instant(time), node: node, log: kind, kind: .alive, evidence: pause.line))
        newest = time
      }
    }
    guard kind != .jvm || isUserExcerpt else {
      tally.records += scanned.batch.records.count
      (tally.known, isOver) = (tally.records, isOver || scanned.isLast)
      return
    }
    extractor.extract(
      scanned.batch, &scanned.found, names: names, routine: &routine, into: &events,
      tally: &tally)
    if scanned.isLast, !isOver {
      isOver = true
      extractor.finish(into: &events, tally: &tally)
    }
    if kind != .client, kind != .unknown { countUnmatched(in: scanned.batch) }
    damage?.observe(scanned.batch, unmatched: Set(tally.unmatchedInBatch), of: kind)
    mixedNodes.observe(scanned.batch, of: kind)
    timestamps.observe(scanned.batch)
    if let watcher {
      var all = events.all
      watcher.watch(scanned.batch, scanned.found, kind, names: names, events: &all)
      events = EventBatch(all)
    }
    newest = tally.newestInBatch
  }

  private func countUnmatched(in batch: borrowing RecordBatch) {
    let text = batch.buffer.span
    for index in tally.unmatchedInBatch {
      let record = batch.records[Int(index)]
      unmatchedBytes += Int64(record.ref.length)
      if record.level == .error || record.level == .fatal { unknownErrors += 1 }
      if record.level == .none { unknownWithoutLevel += 1 }
      shapes.add(kind: kind, line: text.extracting(record.message.indices), ref: record.ref)
    }
  }
}

extension RecordFramer {
  /// Reads once and splits the new bytes into records.
  mutating func readRecords(_ read: (UnsafeMutableRawBufferPointer) -> ReadResult) -> ReadResult {
    var result = ReadResult.end
    _ = unsafe fill { (free) -> Int in
      result = unsafe read(free)
      return if case .chunk(let chunk) = result { chunk.count } else { 0 }
    }
    if case .chunk(let chunk) = result { cut(chunk) }
    return result
  }
}

extension RecordRereader: EvidenceLoader {
  package func texts(_ refs: [RecordRef]) -> [[UInt8]?] { read(refs) }
  package func file(_ ref: RecordRef) -> String { displayName(ref) ?? "" }
}

/// Reads cited records back from growing logs, even after rotation.
///
/// The texts are cached for the next report, because files get deleted, and because a wrapped or compressed file must
/// be read from the start to quote one record.
struct CachingEvidenceLoader: EvidenceLoader {
  final class TextCache: Sendable {
    fileprivate struct Content {
      /// Each text is dated by the next `forget`.
      var texts: [RecordRef: (bytes: [UInt8], readAt: Instant)] = [:]
      var byteCount = 0
    }

    fileprivate let held = Mutex(Content())

    /// Drops the texts that were read before the data that is kept, unless that still cites them.
    func forget(_ retention: Retention, at now: Instant) {
      held.withLock { held in
        held.texts = held.texts.filter {
          $0.value.readAt >= retention.limit || retention.cites($0.key)
        }
        .mapValues { ($0.bytes, min($0.readAt, now)) }
        held.byteCount = held.texts.values.reduce(0) { $0 + $1.bytes.count }
      }
    }
  }

  /// The cache limits: twice the size of a long report, beyond which most entries are no longer cited.
  private static let cacheLimit = (records: 200_000, bytes: 128 << 20)

  let readBack: RecordRereader
  let kept: TextCache

  func texts(_ refs: [RecordRef]) -> [[UInt8]?] {
    kept.held.withLock { held in
      if held.texts.count > Self.cacheLimit.records || held.byteCount > Self.cacheLimit.bytes {
        (held.texts, held.byteCount) = ([:], 0)
      }
      let missing = refs.filter { held.texts[$0] == nil }
      for (ref, text) in zip(missing, readBack.read(missing)) {
        held.texts[ref] = text.map { ($0, .distantFuture) }
        held.byteCount += text?.count ?? 0
      }
      return refs.map { held.texts[$0]?.bytes }
    }
  }

  func file(_ ref: RecordRef) -> String { readBack.file(ref) }
  func line(_ ref: RecordRef) -> Int { readBack.line(ref) }
}
