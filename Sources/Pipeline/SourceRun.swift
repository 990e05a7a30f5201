package import Analysis
import Reports
import Synchronization

/// The second stage of processing a source, which turns scanned records into events.
///
/// The caller supplies the bytes, so batch and live runs share this code. This is a class because an array cannot hold
/// noncopyable values. Only one thread uses it.
final class SourceRun {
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
  private(set) var tally = ExtractTally()
  private(set) var shapes: Shapes
  private(set) var troubles: [Trouble] = []
  /// The number of uncompressed bytes processed.
  private(set) var bytes: Int64 = 0
  /// The number of bytes read from the source's files on disk.
  private(set) var fromDisk: Int64 = 0
  /// Bytes of the records that no pattern matched.
  private(set) var unmatchedBytes: Int64 = 0
  /// The newest timestamp in the last chunk, as written; `Record.noStamp` if there was none.
  private(set) var newest = Record.noStamp
  /// Tracks which pattern produced each event, for the `events` command.
  var watcher: RecordWatcher?
  var extractor: Extractor
  private(set) var mixedNodes = MixedNodesCheck()
  private(set) var timestamps = TimestampCheck()

  /// Creates both processing stages of a source; `isAsked` marks a short input that the user named or pasted.
  init(
    id: SourceID, node: NodeID, kind: LogKind, plan: ExtractionPlan, readSize: Int, redacts: Bool,
    isAsked: Bool = false
  ) {
    self.id = id
    self.node = node
    self.kind = kind
    self.plan = plan
    shapes = Shapes(redacts: redacts)
    reader = SourceReader(id: id, kind: kind, plan: plan, readSize: readSize, isAsked: isAsked)
    extractor = Extractor(plan: plan, kind: kind, node: node)
  }

  var coverage: Coverage { reader.coverage }

  /// Replaces the contents of `events` with the events of a scanned chunk, in file order.
  ///
  /// All sources share one event batch so that it stays in the CPU cache.
  func take(
    _ portion: Portion, names: Names, routine: inout RoutineTable,
    into events: inout EventBatch
  ) {
    events.removeAll()
    bytes = portion.bytes
    fromDisk = portion.fromDisk
    if case .failed(let trouble) = portion.outcome { troubles.append(trouble) }
    if portion.kind != kind {
      kind = portion.kind
      extractor = Extractor(plan: plan, kind: kind, node: node)
    }
    extractor.extract(
      portion.batch, &portion.found, names: names, routine: &routine, into: &events,
      tally: &tally)
    if portion.isLast, !isOver {
      isOver = true
      extractor.finish(into: &events, tally: &tally)
    }
    countUnmatched(in: portion.batch)
    mixedNodes.observe(portion.batch, of: kind)
    timestamps.observe(portion.batch)
    if let watcher {
      var all = events.all
      watcher.watch(portion.batch, portion.found, kind, names: names, events: &all)
      events = EventBatch(all)
    }
    newest = tally.newestInBatch
  }

  private func countUnmatched(in batch: borrowing RecordBatch) {
    let text = batch.buffer.span
    for index in tally.unmatchedInBatch {
      let record = batch.records[Int(index)]
      unmatchedBytes += Int64(record.ref.length)
      shapes.add(
        kind: kind,
        line: text.extracting(Int(record.message.start)..<Int(record.message.end)),
        ref: record.ref)
    }
  }
}

/// The first stage of processing a source, which splits bytes into records and matches them against patterns.
///
/// It shares no state, so it can run ahead of `SourceRun` on another thread, one thread at a time. This is a class
/// because an array cannot hold noncopyable values.
final class SourceReader: @unchecked Sendable {
  /// The log kind; for standard input it is determined from the first records.
  private(set) var kind: LogKind
  private let plan: ExtractionPlan
  private var isDecided: Bool
  private var isOver = false
  private var framer: RecordFramer
  var scanner: RecordScanner
  var clock = SteadyClock()
  /// The second in which the last batch ended, and the number of records in batches entirely within that second.
  private var crowd = (second: Int64.min, records: 0)
  /// The records beyond `mostOfSecond`, which are counted but not analysed.
  private(set) var crowdedOut = (records: 0, bytes: Int64(0))

  /// The maximum number of records analysed per second of log time.
  ///
  /// It bounds memory, since records are buffered until their second is over. The busiest real logs reach a tenth of
  /// it.
  static let mostOfSecond = 500_000

  init(id: SourceID, kind: LogKind, plan: ExtractionPlan, readSize: Int, isAsked: Bool) {
    self.kind = kind
    self.plan = plan
    isDecided = kind != .unknown
    framer = RecordFramer(source: id, readSize: readSize)
    scanner = RecordScanner(plan: plan, kind: kind, signsOfLife: true, isAsked: isAsked)
  }

  var coverage: Coverage { framer.coverage }

  /// The maximum number of reads per chunk while no record is complete.
  ///
  /// A record may be as long as `RecordFramer.longest`.
  private static let mostReads = 32

  /// Gets bytes from `read`, and stores their records and pattern matches in the chunk.
  func read(into portion: Portion, _ read: (UnsafeMutableRawBufferPointer) -> ReadResult) {
    framer.borrow(&portion.batch)
    portion.outcome = unsafe framer.take(read)
    for _ in 1..<SourceReader.mostReads {
      guard case .chunk = portion.outcome, framer.batch.records.isEmpty else { break }
      let next = unsafe framer.take(read)
      // Keep the outcome of the earlier read, which returned data.
      if case .end = next { break }
      portion.outcome = next
    }
    hand(portion)
  }

  /// Completes the pending last record after the source has been idle for a while.
  func flush(into portion: Portion) {
    framer.borrow(&portion.batch)
    framer.flushPending()
    portion.outcome = .end
    hand(portion)
  }

  /// Completes all pending records at the end of the source.
  func finish(into portion: Portion) {
    framer.borrow(&portion.batch)
    framer.finish()
    isOver = true
    portion.outcome = .end
    hand(portion)
  }

  private func hand(_ portion: Portion) {
    if !isDecided, !framer.batch.records.isEmpty { decide() }
    framer.giveBack(&portion.batch)
    clock.correct(&portion.batch)
    limit(&portion.batch)
    scanner.scan(portion.batch, into: &portion.found)
    portion.kind = kind
    portion.isLast = isOver
    portion.newest = framer.coverage.total.lastStamp
    if portion.newest != Record.noStamp { portion.newest += clock.shift }
    portion.bytes = framer.coverage.total.bytes
  }

  /// Empties a batch that lies entirely within a second whose record limit is exceeded.
  private func limit(_ batch: inout RecordBatch) {
    guard let first = batch.records.first?.stamp, let last = batch.records.last?.stamp,
      last != Record.noStamp
    else { return }
    let isSame = first / 1_000 == crowd.second && last / 1_000 == crowd.second
    crowd = (last / 1_000, isSame ? crowd.records + batch.records.count : 0)
    guard crowd.records > SourceReader.mostOfSecond else { return }
    crowdedOut.records += batch.records.count
    crowdedOut.bytes += batch.records.reduce(0) { $0 + Int64($1.ref.length) }
    batch.records.removeAll(keepingCapacity: true)
  }

  private func decide() {
    isDecided = true
    var vote = LogKindVote(fileName: "", isAsked: scanner.isAsked)
    var matcher = Matcher(plan.patterns)
    vote.observe(framer.batch, matcher: &matcher)
    kind = vote.decision ?? vote.conclusion
    scanner = RecordScanner(plan: plan, kind: kind, signsOfLife: true, isAsked: scanner.isAsked)
  }
}

extension RecordFramer {
  /// Reads once and splits the new bytes into records.
  mutating func take(_ read: (UnsafeMutableRawBufferPointer) -> ReadResult) -> ReadResult {
    var result = ReadResult.end
    _ = unsafe fill { (free) -> Int in
      result = unsafe read(free)
      return if case .chunk(let chunk) = result { chunk.count } else { 0 }
    }
    if case .chunk(let chunk) = result { cut(chunk) }
    return result
  }
}

extension ReadBack: EvidenceTexts {
  package func texts(_ refs: [RecordRef]) -> [[UInt8]?] { read(refs) }
  package func file(_ ref: RecordRef) -> String { shown(ref) ?? "" }
}

/// Reads cited records back from growing logs, even after rotation.
///
/// The texts are cached for the next report, because files get deleted, and because a wrapped or compressed file must
/// be read from the start to quote one record.
struct CitedTexts: EvidenceTexts {
  final class Kept: Sendable {
    fileprivate let held = Mutex<(texts: [RecordRef: [UInt8]], bytes: Int)>(([:], 0))
  }

  /// The cache limits: twice the size of a long report, beyond which most entries are no longer cited.
  private static let most = (records: 200_000, bytes: 128 << 20)

  let readBack: ReadBack
  let kept: Kept

  func texts(_ refs: [RecordRef]) -> [[UInt8]?] {
    kept.held.withLock { held in
      if held.texts.count > Self.most.records || held.bytes > Self.most.bytes { held = ([:], 0) }
      let missing = refs.filter { held.texts[$0] == nil }
      for (ref, text) in zip(missing, readBack.read(missing)) {
        held.texts[ref] = text
        held.bytes += text?.count ?? 0
      }
      return refs.map { held.texts[$0] }
    }
  }

  func file(_ ref: RecordRef) -> String { readBack.file(ref) }
}
