import Analysis

/// Decides which operations get a line: once when their result is known or overdue, and again when they complete.
struct ReportedOperations {
  /// Counts of the operations that got no line of their own during a storm.
  struct Folded {
    var interval: Report.Interval
    var count = 0
    var waiting = 0
    var failed = 0
  }

  enum Line {
    case single(OperationProgress, at: Int64)
    case folded(Folded)
  }

  private struct Printed {
    var subject: Report.Subject
    var began: Int64
    var isWaiting: Bool
    var isApplied: Bool
  }

  private var printed: [String: Printed] = [:]
  /// Operations that began before this log time are no longer tracked, unless a node is waiting.
  var horizon = Int64.min
  /// The times of the latest lines; operations with trouble have an allowance of their own.
  private var recentLines: [Bool: [Int64]] = [:]
  private var folded: Folded?
  /// The number of operations that were printed or folded.
  private(set) var count = 0
  /// Whether a line will become due by the passing of time alone.
  private(set) var hasDeferredLines = false
  /// Whether a node has yet to apply an operation whose effects the analysis still tracks.
  private(set) var isWaiting = false

  private static let maxLinesPerWindow = 10
  private static let windowMs: Int64 = 30_000
  /// How far the time of an operation may shift when later lines identify it better, in ms.
  private static let maxShiftMs: Int64 = 2_000

  /// Marks operations as printed, optionally except those for which a node is waiting.
  mutating func adopt(_ report: Report, at moment: FollowMoment, includingWaiting: Bool) {
    for (progress, _) in changes(in: report, at: moment)
    where includingWaiting || !progress.isWaiting {
      record(progress)
    }
  }

  /// The lines that are due, which count as printed from now on.
  mutating func lines(for report: Report, at moment: FollowMoment) -> [Line] {
    var lines: [Line] = []
    let due = changes(in: report, at: moment).map { progress, isFirst in
      let applied = progress.operation.effects.compactMap(\.interval?.from).max()
      let isComplete = progress.states.allSatisfy { $0 == .applied }
      let at = isFirst ? progress.operation.began : isComplete ? applied : nil
      if isFirst { count += 1 }
      return (progress: progress, at: at ?? moment.newest, isFirst: isFirst)
    }
    for (progress, at, isFirst) in due.sorted(on: \.at, by: <) {
      record(progress)
      lines += flush(at: at)
      let hasTrouble =
        !isFirst || progress.isWaiting || progress.hasFailed || progress.states.contains(.missed)
      let recent = recentLines[hasTrouble, default: []].filter { abs(at - $0) < Self.windowMs }
      if recent.count < Self.maxLinesPerWindow {
        recentLines[hasTrouble] = recent + [at]
        lines.append(.single(progress, at: at))
      } else {
        fold(progress, at: at)
      }
    }
    lines += flush(at: moment.isLast ? .max : moment.now)
    hasDeferredLines = hasDeferredLines || folded != nil
    // The backlog of a disconnected node may have operations of any age.
    if moment.disconnected.isEmpty { horizon = max(horizon, moment.newest - OperationStore.window) }
    printed = printed.filter { $0.value.isWaiting || $0.value.began + Self.maxShiftMs >= horizon }
    return lines
  }

  private mutating func changes(in report: Report, at moment: FollowMoment) -> [(
    progress: OperationProgress, isFirst: Bool
  )] {
    let tracked = report.operations.filter { $0.began ?? .min >= horizon || printed[$0.id] != nil }
    let ids = Set(tracked.map(\.id))
    var renamed = printed.filter { !ids.contains($0.key) }
    (hasDeferredLines, isWaiting) = (false, false)
    return tracked.compactMap { operation in
      guard let progress = OperationProgress(operation, now: moment.isLast ? nil : moment.now),
        let began = operation.began
      else { return nil }
      if progress.isWaiting, began + OperationStore.window > moment.now { isWaiting = true }
      if printed[operation.id] == nil {
        let former = renamed.first {
          abs($1.began - began) <= Self.maxShiftMs
            && $1.subject.service == operation.subject.service
            && ($1.subject.ip == nil || $1.subject.ip == operation.subject.ip)
        }
        if let former {
          printed[operation.id] = printed.removeValue(forKey: former.key)
          renamed[former.key] = nil
        }
      }
      if progress.isRecent, progress.isWaiting {
        hasDeferredLines = true
        return nil
      }
      guard let before = printed[operation.id] else { return (progress, true) }
      if before.isWaiting, moment.isBlind, progress.states.contains(.unknown) {
        isWaiting = true
        return nil
      }
      let hasChanged =
        before.isWaiting != progress.isWaiting
        || !before.isApplied && progress.states.contains(.applied)
      return hasChanged ? (progress, false) : nil
    }
  }

  private mutating func record(_ progress: OperationProgress) {
    let operation = progress.operation
    printed[operation.id] = Printed(
      subject: operation.subject, began: operation.began ?? 0, isWaiting: progress.isWaiting,
      isApplied: progress.states.contains(.applied))
  }

  private mutating func fold(_ progress: OperationProgress, at time: Int64) {
    var counts = folded ?? Folded(interval: Report.Interval(from: time))
    counts.interval.to = time
    counts.count += 1
    if progress.isWaiting { counts.waiting += 1 }
    if progress.hasFailed || progress.states.contains(.missed) { counts.failed += 1 }
    folded = counts
  }

  private mutating func flush(at time: Int64) -> [Line] {
    guard let counts = folded, time >= (counts.interval.from ?? 0) + Self.windowMs else {
      return []
    }
    folded = nil
    return [.folded(counts)]
  }
}
