import Cluster
import Detectors
import Events
import Primitives

/// Decides which late changes get a line: once when a node still lacks one, and once when it arrives.
package struct LateChangeFeed {
  /// The late changes that got no line of their own during a storm.
  package struct Folded: FoldedLines {
    package var interval = Facts.Interval()
    package var count = 0
    package var longestMs: Int64 = 0

    var content: FollowMessage.Content { .foldedLateChanges(self) }
  }

  /// What stays the same when later lines identify a change better.
  private struct Key: Hashable {
    let change: Change.Kind
    let service: InputText?
    let ip: InputText?
    let node: InputText
    let hasArrived: Bool
  }

  private let thresholdMs: Int64
  /// The periods of the delays that have had their line.
  private var printed: [Key: [Facts.Interval]] = [:]
  /// Delays that ended before this log time are no longer tracked.
  private var horizon = Int64.min
  private var allowance = LineAllowance<Folded>.generous

  /// Whether a line will become due by the passing of time alone.
  var hasDeferredLine: Bool { allowance.hasFolded }

  init(thresholdMs: Int64) { self.thresholdMs = thresholdMs }

  /// Marks the late changes of a diagnosis as printed.
  mutating func adopt(_ diagnosis: Diagnosis, at moment: FollowMoment) {
    _ = takeNew(from: diagnosis, at: moment)
  }

  /// The lines that are due, which count as printed from now on.
  mutating func lines(for diagnosis: Diagnosis, at moment: FollowMoment) -> [OperationFeed.Line] {
    var lines: [OperationFeed.Line] = []
    for delay in takeNew(from: diagnosis, at: moment).sorted(on: \.end, by: <) {
      lines += allowance.flush(at: delay.end)
      let isAllowed = allowance.take(at: delay.end) { counts in
        counts.count += 1
        counts.longestMs = max(counts.longestMs, delay.milliseconds)
      }
      if isAllowed { lines.append((.lateChange(delay), delay.end)) }
    }
    return lines + allowance.flush(at: moment.clock ?? .max)
  }

  private mutating func takeNew(from diagnosis: Diagnosis, at moment: FollowMoment) -> [SyncDelays
    .Delay]
  {
    let delays = SyncDelays(diagnosis, overMs: thresholdMs)
    let overdue = delays.never.filter { $0.milliseconds > thresholdMs }
    let earlier = printed
    var new: [SyncDelays.Delay] = []
    for delay in delays.late + overdue where delay.end >= horizon {
      let key = Key(
        change: delay.change, service: delay.subject.service, ip: delay.subject.ip,
        node: delay.node,
        hasArrived: delay.hasArrived)
      let period = Facts.Interval(from: delay.at, to: delay.end)
      if let index = earlier[key]?.firstIndex(where: {
        abs($0.start - delay.at) <= Tolerance.sameRequest
      }) {
        printed[key]?[index] = period
      } else {
        printed[key, default: []].append(period)
        new.append(delay)
      }
    }
    // The backlog of a disconnected node may have changes of any age.
    if moment.disconnected.isEmpty { horizon = max(horizon, moment.newest - OperationStore.window) }
    printed = printed.mapValues { $0.filter { $0.end + Tolerance.sameRequest >= horizon } }.filter {
      !$0.value.isEmpty
    }
    return new
  }
}
