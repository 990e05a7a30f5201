import Primitives

/// Removes the secrets from a log that arrives in chunks.
///
/// It redacts whole records, because a secret can be on a later line than its name.
package struct LogRedactor {
  /// The complete lines of the current record, and the incomplete line after them.
  private var record: [UInt8] = []
  private var line: [UInt8] = []

  /// The size above which a record or line is redacted in pieces, to bound memory.
  private static let maximumBytes = 4 << 20

  package init() {}

  /// Returns the records that this chunk completes, redacted.
  package mutating func redact(_ chunk: [UInt8], isLast: Bool) -> [UInt8] {
    var output: [UInt8] = []
    output.reserveCapacity(record.count + line.count + chunk.count)
    var start = 0
    while let end = ByteSearch.find(0x0A, in: chunk.span, from: start) {
      line += chunk[start...end]
      finishLine(into: &output)
      start = end + 1
    }
    line += chunk[start...]
    if isLast || line.count > LogRedactor.maximumBytes { finishLine(into: &output) }
    if isLast { finishRecord(into: &output) }
    return output
  }

  private mutating func finishLine(into output: inout [UInt8]) {
    let startsRecord = line.starts(with: "{\"".utf8) || LogLineKind.isKnown(line[...])
    if startsRecord || record.count > LogRedactor.maximumBytes { finishRecord(into: &output) }
    record += line
    line.removeAll(keepingCapacity: true)
  }

  private mutating func finishRecord(into output: inout [UInt8]) {
    // A secret that was cut off must not swallow the line end before the next record.
    let hasLineEnd = record.last == 0x0A
    if hasLineEnd { record.removeLast() }
    output += Redaction.apply(record)
    if hasLineEnd { output.append(0x0A) }
    record.removeAll(keepingCapacity: true)
  }
}
