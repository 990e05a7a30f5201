import Events
import Input
import Primitives

/// The intervals of a node's connection check that may be steps of its clock.
///
/// It compares two messages instead of matching every line, because it reads the log of every node before the analysis.
struct TimerLog {
  /// The pattern `remote.check-task`.
  private static let checkMessage: StaticString = "Connection check task start"
  /// The pattern `remote.check-count` after a start; a node whose clock is set keeps its connections.
  private static let noConnections: StaticString = "ConnectionMetrics, totalCount = 0,"
  /// The longest step that is reported, in ms.
  private static let maxStepMs: Int64 = 600_000

  /// With the timestamps as written.
  private(set) var possibleSteps: [ClockStep] = []
  private var lastCheck: Int64?
  private var wasOnTime = false
  private var lastRecord: Int64?
  /// The longest time between two records since the last check, in ms.
  private var longestPauseMs: Int64 = 0
  private var hasLostConnections = false

  /// Nil for a log that does not begin with such checks.
  /// - Complexity: O(bytes)
  init?(_ stream: DiscoveredStream) {
    RawRecordReader.read(stream) { batch in
      let bytes = batch.buffer.span
      for record in batch.records where record.timestamp != Record.noTimestamp {
        longestPauseMs = max(longestPauseMs, record.timestamp - (lastRecord ?? record.timestamp))
        lastRecord = record.timestamp
        if ByteSearch.equals(bytes, range: record.message, Self.checkMessage) {
          recordCheck(at: record.timestamp)
        } else if ByteSearch.hasPrefix(Self.noConnections, in: bytes, range: record.message) {
          hasLostConnections = true
        }
      }
      return lastCheck != nil
    }
    if lastCheck == nil { return nil }
  }

  private mutating func recordCheck(at time: Int64) {
    defer { (lastCheck, longestPauseMs, hasLostConnections) = (time, 0, false) }
    guard let before = lastCheck else { return }
    let step = ClockStep(between: before, and: time)
    // A check that waits for a silent client is late too, but other lines go on meanwhile.
    let isInAllLines = longestPauseMs + ClockStep.timerJitterMs >= step.sizeMs
    let hasSizeOfStep = step.isLargeEnough && abs(step.sizeMs) <= Self.maxStepMs
    if wasOnTime, hasSizeOfStep, isInAllLines, !hasLostConnections { possibleSteps.append(step) }
    wasOnTime = step.isJitter
  }
}
