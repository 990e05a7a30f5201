import Events
import Primitives

/// Finds the last lines of a log that were not understood and may show a listing; only a deploy check needs that.
struct DamageCheck {
  struct Damage {
    var ref: RecordRef
    /// The timestamp of the next intact record, as written; nil while there is none.
    var until: Int64?
  }

  /// The last record with binary data, or with a list in an unknown form.
  private(set) var certain: Damage?
  /// The same, or with any unexpected line, which means damage only in a log that Nacos alone writes.
  private(set) var strict: Damage?
  /// An access line without its end, which is usual for the last line because Tomcat writes in blocks.
  private var tornRequest: RecordRef?

  /// Shorter lines cannot name an instance, and may be the start of a line that is being written.
  private static let minLineBytes = 48
  private static let minControlBytes = 8
  private static let list = LineExpression(
    known: #"(?s).*?(?: ips:?\(\d++\) service: |-> \[\{"|service key:.{1,300} was updated to)"#)
  private static let address = LineExpression(known: #".*?(?:\d\.\d++\.\d++\.\d|\{\w++=')"#)

  /// Checks a batch; `unmatched` has the indices of the records that no pattern matched.
  mutating func observe(_ batch: borrowing RecordBatch, unmatched: Set<Int32>, of kind: LogKind) {
    for (index, record) in batch.records.enumerated() {
      let text = batch.buffer[record.bytes.indices]
      let message = batch.buffer[record.message.indices]
      let rest = text[message.endIndex...]
      let isDated = record.timestamp != Record.noTimestamp && !SyntheticTime.holds(record.timestamp)
      let isUnknown = !isDated || unmatched.contains(Int32(index))
      if let torn = tornRequest.take() { strict = Damage(ref: torn) }
      if isUnknown || !rest.isEmpty,
        Self.hasBinaryData(text)
          || kind == .client && Self.list.match(isUnknown ? text : rest) != nil
      {
        (certain, strict) = (Damage(ref: record.ref), Damage(ref: record.ref))
      } else if kind == .access, isDated {
        if isUnknown, !message.holds(" HTTP/") { tornRequest = record.ref }
        end(at: record.timestamp)
      } else if !isDated || record.level == .none
        ? Self.hasLongLine(text) : record.level == .info && Self.hasLongLine(rest)
      {
        strict = Damage(ref: record.ref)
      } else if isUnknown, record.level == .info, kind == .namingServer || kind == .namingPush,
        Self.address.match(message) != nil
      {
        strict = Damage(ref: record.ref)
      } else if isDated {
        end(at: record.timestamp)
      }
    }
  }

  private mutating func end(at timestamp: Int64) {
    if certain?.until == nil { certain?.until = timestamp }
    if strict?.until == nil { strict?.until = timestamp }
  }

  private static func hasBinaryData(_ text: ArraySlice<UInt8>) -> Bool {
    text.count { (byte: UInt8) -> Bool in byte < 0x09 || byte > 0x0D && byte < 0x1B }
      >= minControlBytes
  }

  /// True if the text has a line that is neither short nor indented like part of a message.
  private static func hasLongLine(_ text: ArraySlice<UInt8>) -> Bool {
    text.count >= minLineBytes
      && text.split(separator: 0x0A).contains { $0.count >= minLineBytes && $0.first ?? 0 > 0x20 }
  }
}
