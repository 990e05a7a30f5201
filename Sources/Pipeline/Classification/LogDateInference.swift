import Events
import Input
import Primitives

/// Infers the date of the newest file of a log whose lines have only a time of day.
///
/// Rotated files have the date in their names. A log is rotated only on its next write, so files in one directory may
/// be weeks apart:
///
///     info.log               08:00:00 INFO  … connectionId = 1714953600000_…     the epoch time gives the date
///     error.log              17:25:10 ERROR Application run failed
///     info.2024-05-02.log    17:25:09 INFO  Stopping service                     the same time, so it dates error.log
enum LogDateInference {
  /// The seconds of a day in which a log was written.
  private typealias Seconds = Set<Int64>

  private struct LogActivity {
    let node: Int
    let stream: Int
    /// The latest date in the log's file names, as midnight in ms.
    let rotated: Int64
    /// The seconds in which the log was written, keyed by midnight.
    ///
    /// Days without a date yet are counted from `SyntheticTime.day`.
    var written: [Int64: Seconds] = [:]
    /// The date on which the log's last file begins, once it is known.
    var day: Int64?

    var lacksDay: Bool { written[SyntheticTime.day] != nil }

    mutating func assign(day: Int64) {
      self.day = day
      let moved = written.map { (SyntheticTime.holds($0) ? day + $0 - SyntheticTime.day : $0, $1) }
      written = Dictionary(moved) { $0.union($1) }
    }
  }

  /// Sets the date of the last file of each application log, where it can be inferred.
  /// - Complexity: O(bytes) of logs without dates where a file lacks a day, else O(files)
  static func find(of nodes: inout [DiscoveredNode]) {
    let places = nodes.indices.flatMap { node in
      nodes[node].streams.enumerated().filter { isDatedByNames($1) }.map { (node, $0, $1) }
    }
    guard places.contains(where: { $2.files.last?.day == nil && !$2.isUserExcerpt }) else { return }
    var logs = places.map { read($2, node: $0, place: $1) }
    // A date inferred from other applications may in turn date another log of the same application.
    for isOwn in [true, false, true] {
      for i in logs.indices {
        let others = logs.indices.filter { $0 != i && (logs[$0].node == logs[i].node) == isOwn }
        if let day = day(of: logs[i], beside: others.map { logs[$0] }) {
          logs[i].assign(day: day)
        }
      }
    }
    for log in logs {
      let own = logs.filter { $0.node == log.node }
      // Undated files sort last, and must not appear later than the last lines of their application.
      guard let day = log.day,
        !own.contains(where: \.lacksDay) || own.contains(where: { day <= $0.rotated })
      else { continue }
      let last = nodes[log.node].streams[log.stream].files.count - 1
      nodes[log.node].streams[log.stream].files[last].readOptions.day = day
    }
  }

  /// Whether the stream's lines have no date, and all files but the last have one in their names.
  private static func isDatedByNames(_ stream: DiscoveredStream) -> Bool {
    stream.files.contains(where: \.readOptions.isUndated)
      && stream.files.allSatisfy { $0.readOptions.isUndated || $0.size == 0 }
      && stream.files.dropLast().allSatisfy { $0.day != nil }
  }

  // MARK: inference from the time of writing

  /// Returns the local times of an undated file's first and last line, given roughly when the last was written.
  /// - Complexity: O(bytes)
  static func range(of file: DiscoveredFile, endingNear end: Int64) -> ClosedRange<Int64>? {
    var range: ClosedRange<Int64>?
    RawRecordReader.read(DiscoveredStream(file)) { batch in
      for record in batch.records where hasTime(record) {
        let stamp = record.timestamp
        range = min(range?.lowerBound ?? stamp, stamp)...max(range?.upperBound ?? stamp, stamp)
      }
      return true
    }
    guard let range, SyntheticTime.holds(range.upperBound) else { return range }
    let shift = wholeDays(from: range.upperBound, to: end)
    return range.lowerBound + shift...range.upperBound + shift
  }

  /// Moves each record to the day on which its time of day is nearest to `arrival`; a log may be quiet for days.
  static func date(_ batch: inout RecordBatch, near arrival: Int64) {
    for i in batch.records.indices where hasTime(batch.records[i]) {
      batch.records[i].timestamp += wholeDays(from: batch.records[i].timestamp, to: arrival)
    }
  }

  private static func hasTime(_ record: Record) -> Bool {
    record.timestamp != Record.noTimestamp && !SyntheticTime.isOrder(record.timestamp)
  }

  private static func wholeDays(from start: Int64, to end: Int64) -> Int64 {
    Int64((Double(end - start) / Double(CivilCalendar.day)).rounded()) * CivilCalendar.day
  }

  // MARK: inference from the log's own lines

  /// Collects the times at which a log was written, and dates its last file if all epoch times in it agree.
  private static func read(_ stream: DiscoveredStream, node: Int, place: Int) -> LogActivity {
    var log = LogActivity(
      node: node, stream: place, rotated: stream.files.compactMap(\.day).max() ?? .min)
    var inferred: Set<Int64> = []
    RawRecordReader.read(stream) { batch in
      for record in batch.records where hasTime(record) {
        let time = record.timestamp % CivilCalendar.day
        let midnight = record.timestamp - time
        log.written[midnight, default: []].insert(time / 1_000)
        let message = batch.buffer[record.message.indices]
        if SyntheticTime.holds(midnight), let day = day(in: message, at: time) {
          inferred.insert(day - (midnight - SyntheticTime.day))
        }
      }
      return true
    }
    if inferred.count == 1, let day = inferred.first, day >= log.rotated { log.assign(day: day) }
    return log
  }

  /// Matches a current epoch time in ms in a new connection's id, a request header, or a list pushed over UDP.
  private static let epoch = LineExpression(
    known: #"(?|\[[^\]]*+\] ?[Ss]uccess to connect .*connectionId ?= ?(\d{13})_"#
      + #"|Send request fail, .*?Client-RequestTS=(\d{13})\b"#
      + #"|received push data: .*?lastRefTime\\":(\d{13})\b)"#)
  /// The maximum clock skew in ms, ignoring the time zone.
  ///
  /// A server with a larger skew may have the wrong date too.
  private static let maxSkewMs: Int64 = 180_000

  /// Returns the local date implied by an epoch time in a message, assuming a time zone between −10:00 and +14:00.
  private static func day(in message: ArraySlice<UInt8>, at time: Int64) -> Int64? {
    guard let moment = epoch.captures(in: message).first.flatMap({ Int64($0) }),
      (moment - time + maxSkewMs) % (CivilCalendar.hour / 2) <= 2 * maxSkewMs
    else { return nil }
    return (moment - time + 14 * CivilCalendar.hour) / CivilCalendar.day * CivilCalendar.day
  }

  // MARK: inference from other logs

  /// The maximum gap in seconds at which lines of two logs count as written at the same time of day.
  private static let maxGapSeconds: Int64 = 2
  /// The length of a working day in seconds, used to estimate how likely lines are to coincide by chance.
  private static let workingDay = 8.0 * 3_600
  /// A date is accepted only if the probability of a chance match is below this value.
  private static let maxChance = 0.05

  /// Infers the date of a log's last file from lines in `others` that were written at the same times of day.
  private static func day(of log: LogActivity, beside others: [LogActivity]) -> Int64? {
    guard log.lacksDay else { return nil }
    let later = others.flatMap(\.written).filter { $0.key >= log.rotated }
    let days = Dictionary(later.map { ($0.key, $0.value) }) { $0.union($1) }
    // A file that could not be rotated holds several days.
    let inferred = log.written.filter { SyntheticTime.holds($0.key) }.map { midnight, seconds in
      day(of: seconds, among: days).flatMap {
        SyntheticTime.holds($0) ? nil : $0 - midnight + SyntheticTime.day
      }
    }
    return Set(inferred).count == 1 ? inferred[0] : nil
  }

  /// Returns the day on which other logs were written at the times of day in `own`, or nil if no day clearly fits best.
  ///
  /// The times must coincide in most of the minutes in `own`.
  private static func day(of own: Seconds, among days: [Int64: Seconds]) -> Int64? {
    func widened(_ seconds: Seconds) -> Seconds {
      Set(seconds.flatMap { $0 - maxGapSeconds...$0 + maxGapSeconds })
    }
    func minutes(_ seconds: Seconds) -> Int { Set(seconds.map { $0 / 60 }).count }
    let fits = days.map { midnight, seconds in
      let moments = widened(seconds)
      return (midnight: midnight, shared: minutes(own.intersection(moments)), all: moments.count)
    }.sorted { $0.shared > $1.shared }
    guard let best = fits.first, 2 * best.shared > minutes(own),
      fits.dropFirst().allSatisfy({ $0.shared < best.shared })
    else { return nil }
    let chance = (0..<best.shared).reduce(Double(fits.count)) { chance, _ in
      chance * min(1, Double(best.all) / workingDay)
    }
    return chance < maxChance ? best.midnight : nil
  }
}
