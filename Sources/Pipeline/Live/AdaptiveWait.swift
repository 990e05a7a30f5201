import Events
import Primitives

/// Detects that lines repeatedly arrive late, and computes a longer wait for them.
///
/// Typical causes are logs that are copied every half minute, and caching in a network file system.
struct AdaptiveWait {
  /// The maximum delay to wait for, in ms.
  ///
  /// A longer one points to a clock change or a forgotten log.
  static let longest: Int64 = 5 * 60_000

  /// The increased wait in ms, or nil if the wait has not been increased.
  private(set) var wait: Int64?
  /// The number of late records at the last check; `times` counts the occasions on which it grew.
  private var count = 0
  private var times = 0
  /// The monotonic times in ms at which the last occasion began, and at which the number last grew.
  private var (began, last) = (Int64.min / 2, Int64.min / 2)
  /// Late records that arrive within this many ms count as one occasion, unless they go on for `longestOccasion`.
  private static let occasion: Int64 = 5_000
  private static let longestOccasion: Int64 = 60_000
  /// The part of `wait` that covers the difference between the nodes' clocks, in ms.
  private var coveredSkew: Int64 = 0
  /// The default wait has this much to spare, in ms.
  private static let toleratedSkew: Int64 = 2_000

  /// Returns true if it increased `wait`, given that records were late and the nodes' clocks are `skew` ms apart.
  ///
  /// The fastest clock sets the log time, so every further line of a slower node would be late too.
  mutating func increaseIfNeeded(skew: Int64, wait present: Int64) -> Bool {
    guard skew > coveredSkew + Self.toleratedSkew, skew <= Self.longest else { return false }
    wait = present + skew - coveredSkew
    (coveredSkew, count, times) = (skew, 0, 0)
    return true
  }

  /// Forgets the late records so far, once something other than their arrival explains them.
  mutating func forgetLateRecords() { (count, times) = (0, 0) }

  /// Takes the records that are out of order in the existing logs, for which no wait would help.
  mutating func ignore(_ late: LateRecords) { count = Self.totals(of: late).records }

  /// Checks the late records and returns true if it increased `wait`.
  mutating func increaseIfNeeded(_ late: LateRecords, wait present: Int64, now: Int64) -> Bool {
    let (records, latest) = Self.totals(of: late)
    return increaseIfNeeded(records: records, latest: latest, wait: present, now: now)
  }

  private static func totals(of late: LateRecords) -> (records: Int, latest: Int64) {
    late.byFile.values.filter { $0.latest <= longest }
      .reduce((0, 0)) { ($0.0 + $1.records, max($0.1, $1.latest)) }
  }

  /// Returns true if it increased `wait`, given the number of late records so far and their longest delay in ms.
  ///
  /// One occasion may be chance, so the wait increases only on the second.
  mutating func increaseIfNeeded(records: Int, latest: Int64, wait present: Int64, now: Int64)
    -> Bool
  {
    let hasGrown = records > count
    // The number falls when old records are forgotten.
    count = records
    guard hasGrown else { return false }
    if now - last >= Self.occasion || now - began >= Self.longestOccasion {
      (times, began) = (times + 1, now)
    }
    last = now
    let wanted = present + latest + latest / 4
    guard times > 1, wanted <= AdaptiveWait.longest + present else { return false }
    wait = wanted
    count = 0
    times = 0
    return true
  }
}

/// Counts by file the records that arrived after the analysis had stopped waiting and moved past their time.
///
/// Such records can add to findings, but only a new analysis puts them in order.
struct LateRecords: Sendable {
  struct FileKey: Hashable, Sendable {
    var node: NodeID
    var source: SourceID
    var file: UInt16
  }

  struct FileStatistics: Sendable {
    var records = 0
    /// The corrected time of the earliest late record.
    var first: Instant
    var last: Instant
    /// The longest delay relative to the merged timeline, in ms.
    var latest: Int64 = 0
  }

  private(set) var byFile: [FileKey: FileStatistics] = [:]
  /// The number of late events, including forgotten ones.
  private(set) var count = 0
  private var newest: RecordRef?

  mutating func forget(before horizon: Instant) {
    byFile = byFile.filter { $0.value.last >= horizon }
  }

  /// Counts a late event that arrived when the timeline had reached `now`; several events of one record count once.
  mutating func record(_ event: Event, now: Instant) {
    let key = FileKey(node: event.node, source: event.evidence.source, file: event.evidence.file)
    var count = byFile[key] ?? FileStatistics(first: event.at, last: event.at)
    if newest != event.evidence { count.records += 1 }
    newest = event.evidence
    count.first = min(count.first, event.at)
    count.last = max(count.last, event.at)
    count.latest = max(count.latest, now.milliseconds - event.at.milliseconds)
    byFile[key] = count
    self.count += 1
  }
}

/// Estimates the current time in growing logs: the newest trusted timestamp plus the time since it arrived.
///
/// A machine whose clock is briefly wrong writes future timestamps, and trusting them would make all other records
/// late. A timestamp far ahead is therefore ignored until a second one confirms it. One ahead of this machine's clock
/// is ignored as long as the logs have a more plausible time.
///
/// All values are in ms, and timestamps are UTC.
struct LogTimeEstimator {
  /// How far a timestamp may be ahead of the expected time and still be trusted without confirmation, in ms.
  static let maxJumpMs: Int64 = 10 * 60_000

  /// The newest trusted timestamp, and its arrival time on the caller's clock.
  private var newest: (stamp: Int64, at: Int64)?
  /// A timestamp far ahead of the expected time that has not been confirmed yet.
  private var unconfirmed: Int64?

  /// Initialises the clock from the newest timestamp of each existing log.
  mutating func begin(_ stamps: [Int64], now: Int64, wall: Int64?) {
    let past = stamps.filter { stamp in
      wall.map { stamp <= $0 + LogTimeEstimator.maxJumpMs } ?? true
    }
    newest = (past.max() ?? stamps.max()).map { ($0, now) }
    unconfirmed = nil
  }

  /// Updates the clock with the newest timestamp of a read.
  ///
  /// `wall` is this machine's time, or nil if it is unrelated to the logs.
  mutating func observe(_ stamp: Int64, now: Int64, wall: Int64?) {
    guard let expected = time(now: now) else {
      newest = (stamp, now)
      return
    }
    guard stamp > expected else { return }
    let isNearWall = wall.map { abs(stamp - $0) <= LogTimeEstimator.maxJumpMs } ?? false
    if stamp - expected <= LogTimeEstimator.maxJumpMs || isNearWall {
      newest = (stamp, now)
      return
    }
    let isOfTheFuture =
      wall.map { stamp > $0 && expected <= $0 + LogTimeEstimator.maxJumpMs } ?? false
    guard !isOfTheFuture, let other = unconfirmed, abs(stamp - other) <= LogTimeEstimator.maxJumpMs
    else {
      unconfirmed = stamp
      return
    }
    newest = (stamp, now)
    unconfirmed = nil
  }

  /// Returns the estimated log time, or nil before the first timestamp.
  func time(now: Int64) -> Int64? { newest.map { $0.stamp + max(0, now - $0.at) } }
}
