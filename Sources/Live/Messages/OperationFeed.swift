import Cluster
import Detectors
import Events
import Primitives

/// Decides which operations get a line: once when their result is known or overdue, and again when they complete.
package struct OperationFeed {
  /// Counts of the operations that got no line of their own during a storm.
  package struct Folded: FoldedLines {
    package var interval = Facts.Interval()
    package var count = 0
    package var waiting = 0
    package var failed = 0
    /// True if all went well.
    package var isRoutine = true

    var content: FollowMessage.Content { .foldedOperations(self) }
  }

  typealias Line = (content: FollowMessage.Content, at: Int64)

  /// An operation whose line is due, with its entry if it has had one before.
  private typealias Change = (progress: OperationProgress, before: ChangeTracker.Entry?)

  var tracker = ChangeTracker(nil)
  /// Operations that began before this log time are no longer tracked, unless a node is waiting.
  var horizon = Int64.min
  private var routine = LineAllowance<Folded>.scarce
  private var troubled = LineAllowance<Folded>.generous
  /// The number of operations that were printed or folded.
  private(set) var count = 0
  /// Whether a line will become due by the passing of time alone.
  private(set) var hasDeferredLines = false
  /// Whether a node has yet to apply an operation whose effects the analysis still tracks.
  private(set) var isWaiting = false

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
      (progress, before, at: progress.changedAt(isFirst: before == nil) ?? moment.newest)
    }
    for (progress, before, at) in due.sorted(on: \.at, by: <) {
      if before == nil { count += 1 }
      record(progress, after: before)
      let isOld = tracker.previousRun.has(changeAt: progress.isWaiting ? progress.began : at)
      if before != nil, isOld { continue }
      lines += flush(at: at)
      let hasTrouble = before != nil || progress.isWaiting || progress.hasGoneWrong
      func add(to counts: inout Folded) {
        counts.count += 1
        counts.isRoutine = !hasTrouble
        if progress.isWaiting { counts.waiting += 1 }
        if progress.hasGoneWrong { counts.failed += 1 }
      }
      let isAllowed =
        hasTrouble ? troubled.take(at: at, orCount: add) : routine.take(at: at, orCount: add)
      if isAllowed { lines.append((.operation(progress), at)) }
    }
    lines += flush(at: moment.clock ?? .max)
    if routine.hasFolded || troubled.hasFolded { hasDeferredLines = true }
    // The backlog of a disconnected node may have operations of any age.
    if moment.disconnected.isEmpty { horizon = max(horizon, moment.newest - OperationStore.window) }
    let listed = Set(facts.operations.map(\.id))
    tracker.remove { [horizon] entry in
      guard entry.changedAt + OperationProgress.maxShiftMs < horizon else { return false }
      guard entry.phase == .ongoing else { return true }
      return facts.recentSince != nil && listed.isDisjoint(with: entry.members.keys)
    }
    return lines
  }

  private mutating func changes(in facts: Facts, at moment: FollowMoment) -> [Change] {
    let printed = tracker.reportedSeverities
    let all: [OperationProgress] = facts.operations.compactMap { operation in
      guard let began = operation.began, began >= horizon || printed[operation.id] != nil else {
        return nil
      }
      return OperationProgress(operation, now: moment.clock)
    }
    hasDeferredLines = false
    isWaiting = false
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
      // One that is over comes back only if a node is waiting again.
      guard before.phase != progress.phase, !before.isOver || progress.isWaiting else { return nil }
      return (progress, before)
    }
  }

  private mutating func record(_ progress: OperationProgress, after before: ChangeTracker.Entry?) {
    let operation = progress.operation
    let lead = Facts.Finding.marker(
      subject: operation.subject, interval: Facts.Interval(from: progress.began))
    let id = tracker.id(continuing: before, orLike: operation.id)
    tracker.store(
      .init(
        id: id, phase: progress.phase, members: [operation.id: .info], changedAt: progress.began,
        lead: lead))
  }

  private mutating func flush(at time: Int64) -> [Line] {
    troubled.flush(at: time) + routine.flush(at: time)
  }
}

extension OperationProgress: Trackable {
  static let merges = false
  /// How far the time of an operation may shift when later lines identify it better, in ms.
  fileprivate static let maxShiftMs = Tolerance.sameRequest

  var memberIDs: [String] { [operation.id] }
  fileprivate var hasGoneWrong: Bool { hasFailed || states.contains(.missed) }

  /// The time of its first line or, for a later one, at which the last node applied it; nil if a node has not.
  fileprivate func changedAt(isFirst: Bool) -> Int64? {
    if isFirst { return operation.began }
    guard states.allSatisfy({ $0 == .applied }) else { return nil }
    return operation.deliveries.compactMap(\.interval?.from).max()
  }

  /// An operation for which no node waits any more, but which none has applied, is not over.
  fileprivate var phase: ChangeTracker.Phase {
    if isWaiting { return .ongoing }
    return states.contains(.applied) ? .over : .aftermath
  }

  func absorbs(_ former: Facts.Finding) -> Bool {
    guard abs(former.start - began) <= Self.maxShiftMs,
      former.subject.service == operation.subject.service
    else { return false }
    return former.subject.ip == nil || former.subject.ip == operation.subject.ip
  }
}
