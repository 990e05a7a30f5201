package import Primitives

/// The periods in which a node's logs lost lines, or the node did not run.
///
/// The rules that report such periods record them here, so that a report and its conclusions agree about them.
package final class Interruptions {
  private struct Period {
    /// Nil for all logs of the node.
    var log: LogKind?
    var reason: Coverage.Answer
    var from: Instant
    /// The distant future while it lasts.
    var until: Instant
    var missingFile: String?
  }

  /// The periods that are kept per node and kind.
  private static let maxCount = 256

  /// Indexed by node id.
  ///
  /// The stalls of a node are sorted, and do not overlap.
  private var losses: [[Period]]
  private var stalls: [[Period]]
  private(set) var isEmpty = true

  init(nodeCount: Int) {
    losses = Array(repeating: [], count: nodeCount + 1)
    stalls = losses
  }

  /// Records that a log, or with nil every log, has no lines although the node ran.
  ///
  /// A second call moves the end.
  package func recordHole(
    in log: LogKind?, on node: NodeID, from: Instant, until: Instant?, missingFile: String? = nil
  ) {
    let hole = Period(
      log: log, reason: .hole, from: from, until: until ?? .distantFuture, missingFile: missingFile)
    losses[Int(node.rawValue)].removeAll { $0.reason == .hole && $0.log == log && $0.from == from }
    append(hole, on: node)
  }

  /// Records that a log has dropped some of its lines.
  package func recordDrop(in log: LogKind, on node: NodeID, from: Instant, until: Instant) {
    var drop = Period(log: log, reason: .droppedLines, from: from, until: until)
    if let last = losses[Int(node.rawValue)].last, last.reason == .droppedLines, last.log == log,
      last.until >= from
    {
      losses[Int(node.rawValue)].removeLast()
      (drop.from, drop.until) = (min(from, last.from), max(until, last.until))
    }
    append(drop, on: node)
  }

  /// Records that a node's timers did not run, or that it was silent while its peers missed it.
  ///
  /// A hole that was recorded for the same silence was none.
  package func recordStall(on node: NodeID, from: Instant, until: Instant) {
    let index = Int(node.rawValue)
    losses[index].removeAll { $0.log == nil && $0.from == from }
    var stall = Period(reason: .stoodStill, from: from, until: until)
    while let last = stalls[index].last, last.until >= stall.from {
      stalls[index].removeLast()
      (stall.from, stall.until) = (min(stall.from, last.from), max(stall.until, last.until))
    }
    stalls[index].append(stall)
    if stalls[index].count > Self.maxCount { stalls[index].removeFirst() }
    isEmpty = false
  }

  private func append(_ loss: Period, on node: NodeID) {
    let index = Int(node.rawValue)
    losses[index].append(loss)
    isEmpty = false
    guard losses[index].count > Self.maxCount else { return }
    // A forgotten loss would make the log look complete.
    let oldest = losses[index].removeFirst()
    if oldest.log != losses[index][0].log { losses[index][0].log = nil }
    losses[index][0].from = min(oldest.from, losses[index][0].from)
    losses[index][0].until = max(oldest.until, losses[index][0].until)
  }

  /// The last interruption of `log` within a period, and its end; lost lines come before a stall.
  func last(in log: LogKind, on node: NodeID, from: Instant, to: Instant) -> (
    reason: Coverage.Answer, until: Instant
  )? {
    let index = Int(node.rawValue)
    guard index < losses.count else { return nil }
    let loss = losses[index].last { $0.log ?? log == log && $0.from < to && from < $0.until }
    if let loss { return (loss.reason, loss.until) }
    let count = stalls[index].partitioningIndex { $0.from >= to }
    guard count > 0, from < stalls[index][count - 1].until else { return nil }
    return (.stoodStill, stalls[index][count - 1].until)
  }

  /// The periods for which a log lacks lines.
  func losses(in log: LogKind, on node: NodeID) -> [Range<Instant>] {
    losses[Int(node.rawValue)].filter { $0.log ?? log == log }.map {
      $0.from..<max($0.from, $0.until)
    }
  }

  /// The periods for which any log of a server lacks lines, those of missing files first.
  func gaps(on node: NodeID) -> [LogGap] {
    losses[Int(node.rawValue)].sorted(on: { $0.missingFile == nil ? 1 : 0 }, by: <).map { loss in
      let reason: LogGap.Reason = loss.reason == .droppedLines ? .droppedLines : .noLines
      return LogGap(
        log: loss.log, from: loss.from, to: loss.until,
        loss.missingFile.map(LogGap.Reason.missingFile) ?? reason)
    }
  }

  func lacksFile(of log: LogKind, on node: NodeID, from: Instant, to: Instant) -> Bool {
    losses[Int(node.rawValue)].contains {
      $0.missingFile != nil && $0.log == log && $0.from < to && from < $0.until
    }
  }

  /// The times for which a server stood still, in order.
  package func stalls(on node: NodeID) -> [ClosedRange<Instant>] {
    stalls[Int(node.rawValue)].map { $0.from...max($0.from, $0.until) }
  }
}
