import Events
import Primitives

/// Detects a log whose timestamps were mostly not read, because an unknown prefix or export format surrounds its lines.
///
/// Without their times, errors of a start or a shutdown look like open problems.
struct TimestampCheck {
  /// The minimum number of unparsed timestamps for a log to be rejected.
  ///
  /// An input with fewer is a paste, which is useful without times.
  private static let minimumUnread = 40
  /// A date and time that a level follows, or the timestamp of an access log.
  private static let timestamp = LineExpression(
    known: #".{0,512}?(?:\d{4}-\d\d-\d\d[ T]\d\d:\d\d:\d\d[,.]\d{3}"#
      + #"(?:\||\S{0,12} +(?:\[[^\]]{0,80}\] +)?(?:DEBUG|INFO|WARN|ERROR) )"#
      + #"|\[\d\d/[A-Z][a-z]{2}/\d{4}:\d\d:\d\d:\d\d [+-]\d{4}\] )"#)

  /// The number of lines still to be checked, since only the start of a log is sampled.
  private var remainingLines = 4_000
  private var read = 0
  private var unread = 0

  var isMostlyUnread: Bool { unread >= Self.minimumUnread && unread > read }

  mutating func observe(_ batch: borrowing RecordBatch) {
    for record in batch.records {
      guard remainingLines > 0 else { return }
      var start = Int(record.bytes.start)
      let end = Int(record.bytes.end)
      if record.timestamp != Record.noTimestamp, !SyntheticTime.isOrder(record.timestamp) {
        read += 1
        remainingLines -= 1
        start = Int(record.message.end) + 1
      }
      while start < end, remainingLines > 0 {
        // Nacos ends most records with an empty line.
        if batch.buffer[start] == 0x0A {
          start += 1
          continue
        }
        let lineEnd = batch.buffer[start..<end].firstIndex(of: 0x0A) ?? end
        let line = batch.buffer[start..<lineEnd]
        start = lineEnd + 1
        remainingLines -= 1
        if line.first != 0x09, Self.timestamp.match(line) != nil { unread += 1 }
      }
    }
  }
}
