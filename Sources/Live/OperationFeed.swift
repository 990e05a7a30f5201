import Detectors
import Analysis
import Primitives

/// Decides which operations get a line: once when their result is known or overdue, and again when they complete.
package struct OperationFeed {
  /// Counts of the operations that got no line of their own during a storm.
  package struct Folded {
    package var interval: Facts.Interval
    package var count = 0
    package var waiting = 0
    package var failed = 0
  }

  enum Line {
    case single(OperationProgress, at: Int64)
    case folded(Folded)
  }

  private var tracker = ChangeTracker(nil)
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
  private static let windowMs = OwnDuration.seconds(30)

  /// Marks operations as printed, optionally except those for which a node is waiting.
  mutating func adopt(_ facts: Facts, at moment: FollowMoment, includingWaiting: Bool) {
    for (progress, before) in changes(in: facts, at: moment)
    where includingWaiting || !progress.isWaiting {
      record(progress, after: before)
    }
  }

  /// The lines that are due, which count as printed from now on.
  mutating func lines(for facts: Facts, at moment: FollowMoment) -> [Line] {
    var lines: [Line] = []
    let due = changes(in: facts, at: moment).map { progress, before in
      let isFirst = before == nil
      let applied = progress.operation.effects.compactMap(\.interval?.from).max()
      let isComplete = progress.states.allSatisfy { $0 == .applied }
      let at = isFirst ? progress.operation.began : isComplete ? applied : nil
      if isFirst { count += 1 }
      return (progress: progress, at: at ?? moment.newest, before: before)
    }
    for (progress, at, before) in due.sorted(on: \.at, by: <) {
      record(progress, after: before)
      lines += flush(at: at)
      let hasTrouble =
        before != nil || progress.isWaiting || progress.hasFailed
        || progress.states.contains(.missed)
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
    let listed = Set(facts.operations.map(\.id))
    tracker.remove { [horizon] entry in
      entry.changedAt + OperationProgress.maxShiftMs < horizon
        && (entry.phase != .ongoing
          || facts.recentSince != nil && listed.isDisjoint(with: entry.members.keys))
    }
    return lines
  }

  private mutating func changes(in facts: Facts, at moment: FollowMoment) -> [(
    progress: OperationProgress, before: ChangeTracker.Entry?
  )] {
    let printed = tracker.reportedSeverities
    let all = facts.operations.filter { $0.began ?? .min >= horizon || printed[$0.id] != nil }
      .compactMap {
        $0.began == nil ? nil : OperationProgress($0, now: moment.isLast ? nil : moment.now)
      }
    (hasDeferredLines, isWaiting) = (false, false)
    return zip(all, tracker.match(all).earlier.map(\.first)).compactMap { progress, before in
      if progress.isWaiting, progress.began + OperationStore.window > moment.now {
        isWaiting = true
      }
      if progress.isRecent, progress.isWaiting {
        hasDeferredLines = true
        return nil
      }
      guard let before else { return (progress, nil) }
      if before.phase == .ongoing, moment.isBlind, progress.states.contains(.unknown) {
        isWaiting = true
        return nil
      }
      let hasChanged =
        before.phase != progress.phase && (before.phase != .over || progress.isWaiting)
      return hasChanged ? (progress, before) : nil
    }
  }

  private mutating func record(_ progress: OperationProgress, after before: ChangeTracker.Entry?) {
    let operation = progress.operation
    let lead = Facts.Finding.marker(
      subject: operation.subject, interval: Facts.Interval(from: progress.began))
    tracker.replace(
      [],
      with: ChangeTracker.Entry(
        id: before?.id ?? tracker.unusedID(like: operation.id), phase: progress.phase,
        members: [operation.id: .info], changedAt: progress.began, lead: lead))
  }

  private mutating func fold(_ progress: OperationProgress, at time: Int64) {
    var counts = folded ?? Folded(interval: Facts.Interval(from: time))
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

extension OperationProgress: Trackable {
  package static let merges = false
  /// How far the time of an operation may shift when later lines identify it better, in ms.
  fileprivate static let maxShiftMs = Tolerance.sameRequest

  package var memberIDs: [String] { [operation.id] }
  fileprivate var began: Int64 { operation.began ?? 0 }

  /// An operation for which no node waits any more, but which none has applied, is not over.
  fileprivate var phase: ChangeTracker.Phase {
    isWaiting ? .ongoing : states.contains(.applied) ? .over : .aftermath
  }

  package func absorbs(_ former: Facts.Finding) -> Bool {
    abs(former.start - began) <= Self.maxShiftMs
      && former.subject.service == operation.subject.service
      && (former.subject.ip == nil || former.subject.ip == operation.subject.ip)
  }
}
