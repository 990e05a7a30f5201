import EmbeddedPatterns
import Events
import Foundation
import Primitives

/// Frames log bytes and extracts their events, as the tool does.
struct ExtractionHarness {
  static let plan: ExtractionPlan = {
    do { return try ExtractionPlan.shipped() } catch { fatalError("\(error)") }
  }()

  /// The built-in pattern files, parsed once because that takes seconds in a debug build.
  static let files = Result { try ShippedPatterns.load(vocabulary: .events) }
  /// The patterns of `files`, which have the samples that `plan` lacks.
  static let parsedSet = Result { try PatternSet(files.get()) }

  let names = SymbolTable()
  var routine = HeartbeatTable(source: SourceID(3), node: NodeID(2))
  var events: [Event] = []
  var tally = ExtractionCounts()
  var byPattern: [PatternIndex: Int] = [:]
  var tries = 0
  var asked = 0

  /// The root of the clone.
  static var root: URL {
    URL(filePath: #filePath).deletingLastPathComponent().deletingLastPathComponent()
      .deletingLastPathComponent().deletingLastPathComponent()
  }

  init(_ text: String, _ kind: LogKind, step: Int = .max) {
    self.init(Array(text.utf8), kind, step: step)
  }

  /// Extracts the events of `bytes`, read `step` bytes at a time.
  init(_ bytes: [UInt8], _ kind: LogKind, step: Int = .max, plan: ExtractionPlan = Self.plan) {
    var extractor = SingleSourceExtractor(plan: plan, kind: kind, node: NodeID(2))
    Self.batches(bytes, step: step) { batch in
      extractor.extract(
        batch, names: names, routine: &routine, into: &events, tally: &tally)
    }
    extractor.finish(into: &events, tally: &tally)
    byPattern = extractor.byPattern
    tries = extractor.dispatch.tries
    asked = extractor.dispatch.asked
  }

  /// Frames `bytes` in reads of `step` bytes and calls `body` with every batch.
  static func batches(_ bytes: [UInt8], step: Int = .max, _ body: (borrowing RecordBatch) -> Void) {
    var framer = RecordFramer(source: SourceID(3))
    var at = 0
    while at < bytes.count {
      let count = unsafe framer.fill { (free: UnsafeMutableRawBufferPointer) -> Int in
        let count = min(step, free.count, bytes.count - at)
        unsafe bytes.withUnsafeBytes {
          unsafe free.copyMemory(from: UnsafeRawBufferPointer(rebasing: $0[at..<(at + count)]))
        }
        return count
      }
      framer.cut(file: 0, offset: Int64(at), endsFile: at + count == bytes.count)
      at += count
      body(framer.batch)
    }
    framer.finish()
    body(framer.batch)
  }

  var kinds: [EventKind] { events.map(\.kind) }

  func service(_ event: Event) -> String {
    event.service.isNone
      ? ""
      : names.namespace(event.service) + "##" + names.group(event.service) + "@@"
        + names.serviceName(event.service)
  }

  func instance(_ event: Event) -> String {
    event.instance.isNone ? "" : names.text(names.address(event.instance))
  }
}
