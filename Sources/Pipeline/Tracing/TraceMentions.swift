import Events
import Outputs
import Primitives

/// Notes the records of one log that mention a traced subject, without keeping their text.
struct TraceMentions: Sendable {
  struct Mention: Sendable {
    /// Its timestamp is as written.
    let record: Record
    /// The same for similar lines.
    let kind: UInt64
    /// False if the subject is only a part of a word.
    let isExact: Bool
  }

  private let subjects: [TraceSubject]
  private let parts: [TraceSubject]
  /// Finds the records that may mention a subject in a whole batch; nil for a time.
  private let search: LineExpression?
  /// In file order.
  private(set) var all: [Mention] = []

  init(of subjects: [TraceSubject]) {
    self.subjects = subjects
    parts = subjects.map(\.asPart)
    let literals = subjects.flatMap(\.literals).map { text in
      text.utf8.map { "\\x{\(String($0, radix: 16))}" }.joined()
    }
    search =
      subjects.contains { $0.moment != nil }
      ? nil : try? LineExpression("(?i)" + literals.joined(separator: "|"), isAnchored: false)
  }

  /// Whether a record with this message can mention a subject.
  func mayOccur(in message: ArraySlice<UInt8>) -> Bool {
    search.map { $0.match(message) != nil } ?? true
  }

  mutating func record(_ batch: borrowing RecordBatch) {
    var records = batch.records[...]
    while let first = records.first, let last = records.last {
      let rest = Int(first.bytes.start)..<Int(last.bytes.end)
      if let search {
        guard let hit = search.match(batch.buffer[rest])?[0] else { return }
        records = records.drop { Int($0.bytes.end) <= hit.lowerBound }
      }
      if let record = records.popFirst() { append(record, in: batch.buffer) }
    }
  }

  private mutating func append(_ record: Record, in buffer: [UInt8]) {
    func isMentioned(_ subject: TraceSubject) -> Bool {
      unsafe buffer.withUnsafeBytes { unsafe subject.isIn(record, $0) }
    }
    let isExact = subjects.contains(where: isMentioned)
    guard isExact || parts.contains(where: isMentioned) else { return }
    let line = TraceRow.message(
      of: buffer[record.bytes.indices].prefix(TraceEventCollector.longest))
    all.append(Mention(record: record, kind: Interner.hash(Self.kind(line).span), isExact: isExact))
  }

  /// A key for grouping similar lines: a request's method, path and status, or else the line's start without digits.
  private static func kind(_ line: ArraySlice<UInt8>) -> [UInt8] {
    let quote = UInt8(ascii: "\"")
    if let open = line.firstIndex(of: quote), let close = line[(open + 1)...].firstIndex(of: quote),
      line[open..<close].dropLast().suffix(7).elementsEqual("HTTP/1.".utf8)
    {
      let query = line[open..<close].firstIndex(of: UInt8(ascii: "?")) ?? close
      return Array(line[open..<query] + line[close...].prefix(5))
    }
    let hasFailed = line.suffix(5).elementsEqual("false".utf8)
    return line.prefix(60).filter { !$0.isDigit } + (hasFailed ? [0] : [])
  }
}
