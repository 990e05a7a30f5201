package import Analysis
import Reports
import Synchronization

/// The second half of a source's way: from records whose patterns are known to events.
///
/// Who reads its bytes is the caller's business, so that files at rest and growing ones pass the same way.
///
/// A class, because an array cannot hold what is not copyable; it is used by one task only.
final class SourceRun {
  let id: SourceID
  let node: NodeID
  /// The first half; while another thread may be reading, it is not to be touched.
  let reader: SourceReader
  /// Which log it is; decided by the first records where nobody could look before (standard input).
  private(set) var kind: LogKind
  private let plan: ExtractionPlan
  private(set) var isOver = false
  private(set) var tally = ExtractTally()
  private(set) var shapes: Shapes
  private(set) var troubles: [Trouble] = []
  /// Uncompressed bytes whose records were taken.
  private(set) var bytes: Int64 = 0
  /// How far its files were read, in bytes on disk.
  private(set) var fromDisk: Int64 = 0
  /// Bytes of the records that no pattern matched.
  private(set) var unmatchedBytes: Int64 = 0
  /// Newest stamp among the records of the last portion, as written; `Record.noStamp` when none had one.
  private(set) var newest = Record.noStamp
  /// Looks at every batch beside the extractor, for `events`.
  var watcher: RecordWatcher?
  var extractor: Extractor
  private(set) var mixedNodes = MixedNodesCheck()
  private(set) var timestamps = TimestampCheck()

  /// `redacts` is false where secrets are to be shown; `isAsked` says that somebody asks about these very lines.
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

  /// Takes what the reader left in `portion` and leaves the events that came of it in `events`, in file order.
  ///
  /// One row serves all sources: one of each would be far away at every portion.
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

/// The first half of a source's way: from bytes to records whose patterns are known.
///
/// It touches nothing that others touch, so it may run on another thread than the second half, `SourceRun`, and ahead of it. A
/// class, because an array cannot hold what is not copyable; one thread at a time uses it.
final class SourceReader: @unchecked Sendable {
  /// Which log it is; decided by the first records where nobody could look before (standard input).
  private(set) var kind: LogKind
  private let plan: ExtractionPlan
  private var isDecided: Bool
  private var isOver = false
  private var framer: RecordFramer
  var scanner: RecordScanner
  var clock = SteadyClock()
  /// The second that the last batch ended in, and the records of whole batches in it.
  private var crowd = (second: Int64.min, records: 0)
  /// Records beyond `mostOfSecond`, which are counted and not judged.
  private(set) var crowdedOut = (records: 0, bytes: Int64(0))

  /// Records wait for their second to pass; the busiest logs have a tenth of these in one.
  static let mostOfSecond = 500_000

  init(id: SourceID, kind: LogKind, plan: ExtractionPlan, readSize: Int, isAsked: Bool) {
    self.kind = kind
    self.plan = plan
    isDecided = kind != .unknown
    framer = RecordFramer(source: id, readSize: readSize)
    scanner = RecordScanner(plan: plan, kind: kind, signsOfLife: true, isAsked: isAsked)
  }

  var coverage: Coverage { framer.coverage }

  /// Reads until records have come, but not for ever: a record may be as long as `RecordFramer.longest`.
  private static let mostReads = 32

  /// Reads through `read` and leaves what came of it in `portion`.
  func read(into portion: Portion, _ read: (UnsafeMutableRawBufferPointer) -> ReadResult) {
    framer.borrow(&portion.batch)
    portion.outcome = unsafe framer.take(read)
    for _ in 1..<SourceReader.mostReads {
      guard case .chunk = portion.outcome, framer.batch.records.isEmpty else { break }
      let next = unsafe framer.take(read)
      // Something was read, if not now.
      if case .end = next { break }
      portion.outcome = next
    }
    hand(portion)
  }

  /// Completes the record that waits for its end: nothing has come behind it for a while.
  func flush(into portion: Portion) {
    framer.borrow(&portion.batch)
    framer.flushPending()
    portion.outcome = .end
    hand(portion)
  }

  /// Completes everything: the source has ended.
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

  /// Empties a batch that is all of a second which has had its share of records.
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
  /// Reads once, and cuts what came into records.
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

/// Cited records of growing logs, read back from their files, wherever those lie by now.
///
/// What was shown is kept for the next report: files are deleted, and wrapped and compressed ones are read from their beginning to
/// quote one record.
struct CitedTexts: EvidenceTexts {
  final class Kept: Sendable {
    fileprivate let held = Mutex<(texts: [RecordRef: [UInt8]], bytes: Int)>(([:], 0))
  }

  /// Twice what a long report lists: beyond it most of what is kept is cited no more.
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
