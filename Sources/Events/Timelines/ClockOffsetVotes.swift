import Primitives

/// Collects candidate clock offsets between each pair of nodes from the last ten minutes.
///
/// Each vote states that `clock(second) − clock(first)` lies in `[low, high]` ms if a given receipt belongs to a given
/// send. If several sends fit one receipt, only one is right and the others scatter, so the offset on which most
/// receipts agree wins (Marzullo, "Maintaining the time in a distributed system", 1984). Choosing the nearest send
/// would fail, because heartbeats repeat every 5 s.
struct ClockOffsetVotes: Sendable {
  /// An interval for the clock offset between two nodes, with the number of record matches (votes) that support it.
  struct NodePairClockOffset: Sendable, Equatable {
    var first: Int
    var second: Int
    var low: Int64
    var high: Int64
    var votes: Int

    /// Whether the interval is consistent with clocks that are synchronised by NTP.
    var isNear: Bool {
      low <= ClockOffsetVotes.maxSyncedOffsetMs && high >= -ClockOffsetVotes.maxSyncedOffsetMs
    }

    /// Whether the offset interval rests on a single record match that needs confirmation.
    ///
    /// A receipt with a large offset may belong to a send that is missing from the logs, and a request timed in whole
    /// seconds fits many others.
    var isDoubtful: Bool {
      votes < 2 && (ClockOffsetVotes.isFar(low, high) || high - low > ClockOffsetVotes.wide)
    }
  }

  /// Whether an interval lies entirely beyond the offset that a single record pair can establish.
  static func isFar(_ low: Int64, _ high: Int64) -> Bool {
    low > maxSinglePairOffsetMs || high < -maxSinglePairOffsetMs
  }

  /// The maximum offset between clocks that are synchronised by NTP, in ms.
  static let maxSyncedOffsetMs: Int64 = 1_000

  private struct Vote: Sendable {
    var time: Int64
    var receipt: Int
    var low: Int32
    var high: Int32
  }

  private struct NodePairVotes: Sendable {
    var votes: ContiguousArray<Vote> = []
    var head = 0
    /// The current minute, used with `inMinute` to limit the votes per minute.
    var minute = Int64.min
    var inMinute = 0
  }

  /// The largest clock offset, in ms, that is accepted from a single record pair.
  ///
  /// A truncated log has receipts whose sends are missing, and another send of the same client or service may fit by
  /// chance.
  static let maxSinglePairOffsetMs: Int64 = 10_000

  /// The maximum number of candidate intervals compared for one pair of nodes.
  static let maxCandidates = 16

  /// The width in ms above which an offset interval is taken to come from requests, whose timestamps are whole seconds.
  static let wide: Int64 = 1_500

  /// The maximum number of votes kept per pair of nodes and minute.
  ///
  /// More would slow each update without tightening the bounds.
  static let maxVotesPerMinute = 512

  private let slots: Int
  private var ballots: ContiguousArray<NodePairVotes>
  private(set) var count = 0

  init(slots: Int) {
    self.slots = slots
    ballots = ContiguousArray(repeating: NodePairVotes(), count: slots * slots)
  }

  /// Adds a possible clock offset found at `time`: clock(to) − clock(from) lies in `[low, high]` ms.
  mutating func add(time: Int64, receipt: Int, from: Int, to: Int, low: Int64, high: Int64) {
    guard from != to, low <= high, from < slots, to < slots else { return }
    let forward = from < to
    let index = forward ? from * slots + to : to * slots + from
    let minute = time / 60_000
    if ballots[index].minute != minute {
      ballots[index].minute = minute
      ballots[index].inMinute = 0
    }
    guard ballots[index].inMinute < ClockOffsetVotes.maxVotesPerMinute else { return }
    ballots[index].inMinute += 1
    ballots[index].votes.append(
      Vote(
        time: time, receipt: receipt, low: Int32(clamping: forward ? low : -high),
        high: Int32(clamping: forward ? high : -low)))
    count += 1
  }

  mutating func expire(through limit: Int64) {
    guard count > 0 else { return }
    for i in ballots.indices where !ballots[i].votes.isEmpty {
      var head = ballots[i].head
      while head < ballots[i].votes.count, ballots[i].votes[head].time <= limit { head += 1 }
      count -= head - ballots[i].head
      ballots[i].head = head
      if head > 256, head * 2 > ballots[i].votes.count || head == ballots[i].votes.count {
        ballots[i].votes.removeSubrange(0..<head)
        ballots[i].head = 0
      }
    }
  }

  /// Returns, for each pair of nodes, the intervals with at least half the highest vote count, best first.
  /// - Complexity: O(votes · log votes)
  func candidates() -> [[NodePairClockOffset]] {
    var found: [[NodePairClockOffset]] = []
    for first in 0..<slots {
      for second in first..<slots {
        let ballot = ballots[first * slots + second]
        guard ballot.head < ballot.votes.count else { continue }
        let peaks = ClockOffsetVotes.sweep(ballot.votes[ballot.head...])
        guard !peaks.isEmpty else { continue }
        found.append(
          peaks.map {
            NodePairClockOffset(
              first: first, second: second, low: $0.low, high: $0.high, votes: $0.votes)
          })
      }
    }
    return found
  }

  /// Finds the intervals with the most votes by Marzullo's algorithm, counting each receipt once per offset.
  ///
  /// Ties prefer the smaller offset. Each peak is widened to the range that has seven eighths of its votes, so that
  /// drift within the ten minutes widens the bounds instead of making them falsely narrow.
  private static func sweep(
    _ ballot: ArraySlice<Vote>
  ) -> [(low: Int64, high: Int64, votes: Int)] {
    var votes = ContiguousArray(ballot)
    votes.sort { $0.receipt < $1.receipt || ($0.receipt == $1.receipt && $0.low < $1.low) }
    // Encode endpoints as twice the position, plus 1 for an end: integers sort faster than tuples.
    var ends = ContiguousArray<Int64>()
    ends.reserveCapacity(votes.count * 2)
    var i = 0
    while i < votes.count {
      let low = Int64(votes[i].low)
      var high = Int64(votes[i].high)
      let receipt = votes[i].receipt
      i += 1
      while i < votes.count, votes[i].receipt == receipt, Int64(votes[i].low) <= high {
        high = max(high, Int64(votes[i].high))
        i += 1
      }
      ends.append(low * 2)
      ends.append((high + 1) * 2 + 1)
    }
    // `sort()` took over 3 % of a run with many operations.
    ends.radixSort()
    // Compute the vote count between each pair of consecutive endpoints.
    var starts = ContiguousArray<Int64>()
    var counts = ContiguousArray<Int>()
    starts.reserveCapacity(ends.count)
    counts.reserveCapacity(ends.count)
    var level = 0
    for k in ends.indices {
      level &+= 1 &- 2 &* Int(ends[k] & 1)
      guard k + 1 == ends.count || ends[k + 1] >> 1 != ends[k] >> 1 else { continue }
      starts.append(ends[k] >> 1)
      counts.append(level)
    }
    guard let maxVotes = counts.max(), maxVotes > 0 else { return [] }
    var peaks: [(place: Int, count: Int, offset: Int64)] = []
    for k in counts.indices where counts[k] * 2 >= maxVotes && counts[k] > 0 {
      guard k == 0 || counts[k - 1] < counts[k], k + 1 == counts.count || counts[k + 1] < counts[k]
      else { continue }
      peaks.append((k, counts[k], abs(starts[k] + starts[k + 1] - 1)))
    }
    peaks.sort { $0.count > $1.count || ($0.count == $1.count && $0.offset < $1.offset) }
    return peaks.prefix(maxCandidates).map { peak in
      let enough = peak.count - peak.count / 8
      var first = peak.place
      while first > 0, counts[first - 1] >= enough { first -= 1 }
      var last = peak.place
      while counts[last + 1] >= enough { last += 1 }
      return (starts[first], starts[last + 1] - 1, peak.count)
    }
  }
}

/// A mergeable histogram of delays in ms.
///
/// It has one bucket per ms below 64 ms and 32 buckets per doubling above, so a percentile is at most 1/32 too high.
package struct DelayHistogram: Sendable, Equatable {
  private var buckets: [UInt32] = []
  package private(set) var count = 0
  /// The exact maximum delay, or 0 if the histogram is empty.
  package private(set) var longest: Int64 = 0

  /// Adds one delay; a negative delay counts as 0.
  package mutating func add(_ delay: Int64) {
    let value = max(0, delay)
    let index = DelayHistogram.bucket(value)
    if index >= buckets.count {
      buckets.append(contentsOf: repeatElement(0, count: index + 1 - buckets.count))
    }
    buckets[index] &+= 1
    count += 1
    longest = max(longest, value)
  }

  /// Adds the counts of another histogram.
  package mutating func merge(_ other: DelayHistogram) {
    if other.buckets.count > buckets.count {
      buckets.append(
        contentsOf: repeatElement(0, count: other.buckets.count - buckets.count))
    }
    for i in other.buckets.indices { buckets[i] &+= other.buckets[i] }
    count += other.count
    longest = max(longest, other.longest)
  }

  /// Returns a percentile as the upper end of its bucket, capped at the maximum delay; 0 if the histogram is empty.
  package func percentile(_ percent: Int) -> Int64 {
    guard count > 0 else { return 0 }
    let wanted = max(1, (count * percent + 99) / 100)
    var seen = 0
    for i in buckets.indices {
      seen += Int(buckets[i])
      if seen >= wanted { return min(DelayHistogram.upper(i), longest) }
    }
    return longest
  }

  private static func bucket(_ value: Int64) -> Int {
    guard value >= 64 else { return Int(value) }
    let exponent = 63 - value.leadingZeroBitCount
    return (exponent - 4) * 32 + Int(value >> Int64(exponent - 5)) - 32
  }

  private static func upper(_ bucket: Int) -> Int64 {
    guard bucket >= 64 else { return Int64(bucket) }
    let exponent = bucket / 32 + 4
    return (Int64(bucket % 32 + 33) << Int64(exponent - 5)) - 1
  }
}
