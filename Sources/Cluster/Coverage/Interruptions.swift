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
    /// For a hole that other lines prove, the times of the first and the last of them.
    var proofs: ClosedRange<Instant>?
  }

  /// The periods that are kept per node and kind.
  private static let maxCount = 256

  /// Indexed by node id.
  ///
  /// The stalls of a node are sorted, and do not overlap.
  private var losses: NodeTable<[Period]>
  private var stalls: NodeTable<[Period]>
  private(set) var isEmpty = true

  init(nodeCount: Int) {
    losses = NodeTable(repeating: [], nodeCount: nodeCount)
    stalls = losses
  }

  /// Records that a log, or with nil every log, has no lines although the node ran.
  ///
  /// A second call moves the end.
  package func recordHole(
    in log: LogKind?, on node: NodeID, from: Instant, until: Instant?, missingFile: String? = nil,
    proofs: ClosedRange<Instant>? = nil
  ) {
    let hole = Period(
      log: log, reason: .hole, from: from, until: until ?? .distantFuture, missingFile: missingFile,
      proofs: proofs)
    losses[node].removeAll { $0.reason == .hole && $0.log == log && $0.from == from }
    append(hole, on: node)
  }

  /// Records that a log has dropped some of its lines.
  package func recordDrop(in log: LogKind, on node: NodeID, from: Instant, until: Instant) {
    var drop = Period(log: log, reason: .droppedLines, from: from, until: until)
    if let last = losses[node].last, last.reason == .droppedLines, last.log == log,
      last.until >= from
    {
      losses[node].removeLast()
      (drop.from, drop.until) = (min(from, last.from), max(until, last.until))
    }
    append(drop, on: node)
  }

  /// Records that a node's timers did not run, or that it was silent while its peers missed it.
  ///
  /// A hole that was recorded for the same silence was none.
  package func recordStall(on node: NodeID, from: Instant, until: Instant) {
    losses[node].removeAll { $0.log == nil && $0.from == from }
    var stall = Period(reason: .stoodStill, from: from, until: until)
    while let last = stalls[node].last, last.until >= stall.from {
      stalls[node].removeLast()
      (stall.from, stall.until) = (min(stall.from, last.from), max(stall.until, last.until))
    }
    stalls[node].append(stall)
    if stalls[node].count > Self.maxCount { stalls[node].removeFirst() }
    isEmpty = false
  }

  private func append(_ loss: Period, on node: NodeID) {
    losses[node].append(loss)
    isEmpty = false
    guard losses[node].count > Self.maxCount else { return }
    // A forgotten loss would make the log look complete.
    let oldest = losses[node].removeFirst()
    if oldest.log != losses[node][0].log { losses[node][0].log = nil }
    losses[node][0].from = min(oldest.from, losses[node][0].from)
    losses[node][0].until = max(oldest.until, losses[node][0].until)
  }

  /// The last interruption of `log` within a period, and its end; lost lines come before a stall.
  func last(in log: LogKind, on node: NodeID, from: Instant, to: Instant) -> (
    reason: Coverage.Answer, until: Instant
  )? {
    guard node < losses.endIndex else { return nil }
    let loss = losses[node].last { $0.log ?? log == log && $0.from < to && from < $0.until }
    if let loss { return (loss.reason, loss.until) }
    let count = stalls[node].partitioningIndex { $0.from >= to }
    guard count > 0, from < stalls[node][count - 1].until else { return nil }
    return (.stoodStill, stalls[node][count - 1].until)
  }

  /// The periods for which a log lacks lines.
  func losses(in log: LogKind, on node: NodeID) -> [Range<Instant>] {
    losses[node].filter { $0.log ?? log == log }.map { $0.from..<max($0.from, $0.until) }
  }

  /// The periods for which one log has no line at all, while the node's other logs go on.
  func holes(in log: LogKind, on node: NodeID) -> [Range<Instant>] {
    guard !isEmpty, node < losses.endIndex else { return [] }
    return losses[node].filter { $0.log == log && $0.reason == .hole }.map {
      $0.from..<max($0.from, $0.until)
    }
  }

  /// True if one log lacks lines at some time in a period, while the node's other logs go on.
  func hasProvedLoss(in log: LogKind, on node: NodeID, during period: Range<Instant>) -> Bool {
    losses[node].contains {
      $0.log == log && $0.from < period.upperBound && period.lowerBound < $0.until
    }
  }

  /// The periods for which any log of a server lacks lines, those of missing files first.
  func gaps(on node: NodeID) -> [LogGap] {
    losses[node].sorted(on: { $0.missingFile == nil ? 1 : 0 }, by: <).map { loss in
      let reason: LogGap.Reason = loss.reason == .droppedLines ? .droppedLines : .noLines
      return LogGap(
        log: loss.log, period: loss.from..<max(loss.from, loss.until),
        reason: loss.missingFile.map(LogGap.Reason.missingFile) ?? reason, proofs: loss.proofs)
    }
  }

  /// True if a time lies in a rotated file that is missing, so that its hole needs no other proof.
  package func isInMissingFile(_ time: Instant, of log: LogKind, on node: NodeID) -> Bool {
    losses[node].contains {
      $0.missingFile != nil && $0.log == log && $0.from <= time && time < $0.until
    }
  }

  /// The times for which a server stood still, in order.
  package func stalls(on node: NodeID) -> [ClosedRange<Instant>] {
    stalls[node].map { $0.from...max($0.from, $0.until) }
  }
}
