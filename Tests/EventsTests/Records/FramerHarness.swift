import Events
import Foundation
import Primitives

/// A record with its bytes, so that it outlives its batch.
struct CollectedRecord: Equatable, CustomStringConvertible {
  var bytes: [UInt8]
  var message: [UInt8]
  var stamp: Int64
  var zoneMinutes: Int16
  var level: Record.Level
  var lineCount: UInt32
  var ref: RecordRef

  var text: String { String(decoding: bytes, as: UTF8.self) }
  var messageText: String { String(decoding: message, as: UTF8.self) }
  var hasStamp: Bool { stamp != Record.noTimestamp }
  var description: String {
    "\(ref.file):\(ref.line)@\(ref.offset)+\(ref.length) \(level) «\(text)»"
  }
}

/// A test harness that feeds a framer and collects its records.
struct FramerHarness: ~Copyable {
  var framer: RecordFramer
  var seen: [CollectedRecord] = []
  var offset: Int64 = 0
  /// The batch lent to the framer for each call; nil if the framer uses its own.
  var lent: RecordBatch?

  init(readSize: Int = 4096, longest: Int = 1024 * 1024, lends: Bool = false) {
    lent = lends ? RecordBatch() : nil
    framer = RecordFramer(source: SourceID(7), readSize: readSize, longest: longest)
  }

  mutating func push(_ bytes: ArraySlice<UInt8>, file: UInt16 = 0, endsFile: Bool = false) {
    var rest = bytes
    repeat {
      lend()
      let count = unsafe framer.fill { free in
        let count = min(free.count, rest.count)
        unsafe rest.prefix(count).withUnsafeBytes { unsafe free.copyMemory(from: $0) }
        return count
      }
      rest = rest.dropFirst(count)
      framer.cut(file: file, offset: offset, endsFile: endsFile && rest.isEmpty)
      offset += Int64(count)
      collect()
    } while !rest.isEmpty
  }

  mutating func push(_ text: String, file: UInt16 = 0, endsFile: Bool = false) {
    push(Array(text.utf8)[...], file: file, endsFile: endsFile)
  }

  private mutating func lend() {
    guard var batch = lent else { return }
    // The framer must ignore leftover bytes in a borrowed buffer.
    _ = unsafe memset(&batch.buffer, 0x0A, batch.buffer.count)
    framer.borrow(&batch)
    lent = batch
  }

  mutating func collect() {
    var batch = RecordBatch()
    if lent != nil {
      framer.giveBack(&batch)
      lent = batch
    } else {
      batch = framer.batch
    }
    for record in batch.records {
      let range = Int(record.bytes.start)..<Int(record.bytes.end)
      let message = Int(record.message.start)..<Int(record.message.end)
      seen.append(
        CollectedRecord(
          bytes: Array(batch.buffer[range]), message: Array(batch.buffer[message]),
          stamp: record.timestamp, zoneMinutes: record.zoneMinutes, level: record.level,
          lineCount: record.lineCount, ref: record.ref))
    }
  }

  mutating func finish() {
    lend()
    framer.finish()
    collect()
  }

  /// Frames `bytes`, split into reads at the offsets `cuts`, and returns all records.
  static func records(
    of bytes: [UInt8], cuts: [Int] = [], readSize: Int = 4096, longest: Int = 1024 * 1024,
    lends: Bool = false
  ) -> (seen: [CollectedRecord], counts: ReadStatistics.Counts) {
    var framing = FramerHarness(readSize: readSize, longest: longest, lends: lends)
    var from = 0
    for cut in cuts + [bytes.count] {
      framing.push(bytes[from..<cut], endsFile: false)
      from = cut
    }
    framing.finish()
    return (framing.seen, framing.framer.coverage.total)
  }

  static func records(of text: String) -> [CollectedRecord] { records(of: Array(text.utf8)).seen }
}

/// The excerpts of real logs under `Tests/Inputs/framing`.
enum Fixture {
  static let names = [
    "access-2.3.2.log", "alipay-jraft-2.3.2.log", "naming-server-1.4.1.log",
    "naming-server-2.3.2.log", "start-3.1.0.out",
  ]

  static func bytes(_ name: String) throws -> [UInt8] {
    let root = URL(filePath: #filePath).deletingLastPathComponent().deletingLastPathComponent()
      .deletingLastPathComponent().deletingLastPathComponent()
    return Array(try Data(contentsOf: root.appending(path: "Tests/Inputs/framing/\(name)")))
  }
}

/// A generator whose numbers depend on its seed only (SplitMix64).
struct Seeded: RandomNumberGenerator {
  private var state: UInt64
  init(seed: UInt64) { state = seed }
  mutating func next() -> UInt64 {
    state &+= 0x9E37_79B9_7F4A_7C15
    var z = state
    z = (z ^ (z >> 30)) &* 0xBF58_476D_1CE4_E5B9
    z = (z ^ (z >> 27)) &* 0x94D0_49BB_1331_11EB
    return z ^ (z >> 31)
  }
}
