import Analysis

/// Finds the day of a file whose lines and name have none, by the other logs of its application.
///
/// A log is rotated only when it is written again, so error.log may be days older than the info.log beside it:
///
///     error.log              17:25:10 ERROR Application run failed
///     info.2024-05-02.log    17:25:09 INFO  Stopping service       written at that moment: this is its day
///     info.log               08:00:00 INFO  Started
enum LastDays {
  /// The seconds of a day in which a log was written.
  private typealias Seconds = Set<Int64>

  private static let day: Int64 = 86_400_000
  /// Lines so many seconds apart are of one moment.
  private static let near: Int64 = 2
  /// People work at the same hours each day: lines fall into so many seconds by chance.
  private static let workingDay = 8.0 * 3_600
  /// A day is taken only if it is less likely than this that it fits by chance.
  private static let mostChance = 0.05

  /// Gives the last file of each of the logs of one application its day, where that is found.
  /// - Complexity: O(bytes) of logs without dates where one has been rotated, else O(files)
  static func find(of streams: inout [DiscoveredStream]) {
    let undated = streams.indices.filter {
      streams[$0].files.allSatisfy { $0.reading.isUndated || $0.size == 0 }
    }
    guard undated.count > 1,
      undated.contains(where: { streams[$0].files.contains { $0.day != nil } })
    else { return }
    let written = undated.map { days(in: streams[$0]) }
    for (place, i) in undated.enumerated() {
      let unknown = written[place].filter { Undated.holds($0.key) }
      guard let last = streams[i].files.indices.last, streams[i].files[last].day == nil,
        streams[i].files.dropLast().allSatisfy({ $0.day != nil }),
        unknown.count == 1, let own = unknown.first?.value
      else { continue }
      let rotated = streams[i].files.compactMap(\.day).max() ?? .min
      var others: [Int64: Seconds] = [:]
      for other in written.indices where other != place {
        others.merge(written[other].filter { $0.key >= rotated }) { $0.union($1) }
      }
      if let found = day(of: own, among: others), !Undated.holds(found) {
        streams[i].files[last].reading.day = found
      }
    }
  }

  /// By midnight, when a log was written.
  private static func days(in stream: DiscoveredStream) -> [Int64: Seconds] {
    var days: [Int64: Seconds] = [:]
    BareRecords.read(stream) { batch in
      for record in batch.records
      where record.stamp != Record.noStamp && !Undated.isOrder(record.stamp) {
        let time = record.stamp % day
        days[record.stamp - time, default: []].insert(time / 1_000)
      }
      return true
    }
    return days
  }

  /// The one of `days` on which something was written in most of the minutes of `own`, at the same moment.
  private static func day(of own: Seconds, among days: [Int64: Seconds]) -> Int64? {
    func widened(_ seconds: Seconds) -> Seconds { Set(seconds.flatMap { $0 - near...$0 + near }) }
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
    return chance < mostChance ? best.midnight : nil
  }
}
