import Primitives

/// A jump of a node's clock while Nacos ran, shown by its timer lines and confirmed by records of another node.
///
///     true time:  … 17:38:19  17:38:22 │ 17:38:25  17:38:28 …     a timer does not follow the clock
///     written:    … 17:38:19  17:38:22 │ 17:39:10  17:39:13 …     a step of 45 s
package struct ClockStep: Sendable, Equatable {
  /// The local timestamp of the last timer line before the step, as if no earlier step had happened.
  package let before: Int64
  /// The size of the step in ms; negative if the clock was set back.
  package let sizeMs: Int64

  /// How late a timer of a healthy node may run, in ms: the JVM's pause goal of 200 ms for G1, and a margin.
  package static let timerJitterMs: Int64 = 250
  /// The smallest step that is looked for, in ms; access logs, with their whole seconds, cannot show a smaller one.
  package static let minSizeMs: Int64 = 2_000 - timerJitterMs

  package init(before: Int64, sizeMs: Int64) {
    self.before = before
    self.sizeMs = sizeMs
  }

  /// The step that would explain the interval between two lines of a timer.
  package init(between before: Int64, and after: Int64) {
    self.init(before: before, sizeMs: after - before - NacosTiming.connectionCheck)
  }

  package var isJitter: Bool { abs(sizeMs) <= Self.timerJitterMs }
  package var isLargeEnough: Bool { abs(sizeMs) >= Self.minSizeMs }

  /// Whether both begin in the same or adjacent runs of the timers, and so are about the same moment.
  func coincides(with other: ClockStep) -> Bool {
    abs(before - other.before) <= 2 * NacosTiming.connectionCheck
  }
}

/// Watches the timer lines of all nodes for an interval that is too long or too short.
///
/// A pause, a restart or a hole in the log gives a long interval too, so each is only a `SuspectedClockStep`.
struct ClockStepFinder: Sendable {
  private struct Timer: Sendable {
    /// Its latest line in file order, with the local timestamp.
    var last: Event
    var wasOnTime = false
  }

  /// The timers of each node, by node id.
  private var timers: [[Timer]]
  /// The steps that the timestamps are already corrected for, by node id.
  private var known: [[ClockStep]]
  /// The timer lines on both sides of each known step.
  private(set) var lines: [(step: ClockStep, before: Event, after: Event)] = []
  var suspects: [SuspectedClockStep] = []
  /// The latest late events that can be one side of a pair, with local timestamps; a step back makes all of them late.
  private(set) var lateEvents: [Event] = []
  /// The earliest step that was confirmed.
  ///
  /// Later ones are judged against offsets that lack it, so they are left for the next reading.
  private(set) var found: (node: NodeID, step: ClockStep, at: Int64)?

  /// No step is looked for once so many are known, because each that is found reads the logs again.
  private static let maxSteps = 64
  /// The maximum number of undecided suspects; a starved node has one with nearly every other line.
  private static let maxSuspects = 256
  private static let maxLateEvents = 2_048
  /// The unit of all time zones, whose changes are no steps.
  private static let zoneUnitMs: Int64 = 15 * 60_000

  init(_ nodes: [NodeConfiguration], slots: Int) {
    timers = Array(repeating: [], count: slots)
    known = Array(repeating: [], count: slots)
    for node in nodes { known[Int(node.id.rawValue)] = node.clockSteps }
  }

  /// Records the next timer line of a source.
  mutating func observe(_ line: Event) {
    let node = Int(line.node.rawValue)
    guard
      let index = timers[node].firstIndex(where: {
        $0.last.name == line.name && $0.last.evidence.source == line.evidence.source
      })
    else { return timers[node].append(Timer(last: line)) }
    let timer = timers[node][index]
    let step = ClockStep(between: timer.last.written.milliseconds, and: line.written.milliseconds)
    timers[node][index] = Timer(last: line, wasOnTime: step.isJitter)
    if let same = known[node].first(where: { $0.before == step.before }) {
      lines.append((same, timer.last, line))
    }
    if timer.wasOnTime, step.isLargeEnough { suspect(step, on: line.node) }
  }

  private mutating func suspect(_ step: ClockStep, on node: NodeID) {
    let size = abs(step.sizeMs) + ClockStep.timerJitterMs
    let isZoneChange =
      size >= Self.zoneUnitMs && size % Self.zoneUnitMs <= 2 * ClockStep.timerJitterMs
    // Each timer of the node shows the same step.
    let isRepeated = suspects.contains {
      $0.node == node && $0.step.coincides(with: step)
        && abs($0.step.sizeMs - step.sizeMs) <= ClockStep.timerJitterMs
    }
    guard !isZoneChange, !isRepeated, timers.count > 2, suspects.count < Self.maxSuspects,
      known.joined().count < Self.maxSteps,
      !known[Int(node.rawValue)].contains(where: step.coincides)
    else { return }
    suspects.append(SuspectedClockStep(node: node, step: step))
  }

  /// Keeps an event that bypasses the merge; `offset` is that of its source's time zone, in ms.
  mutating func recordLate(_ event: Event, offset: Int64) {
    guard SuspectedClockStep.uses(event.kind) else { return }
    if lateEvents.count == Self.maxLateEvents { lateEvents.removeFirst(Self.maxLateEvents / 2) }
    lateEvents.append(event)
    lateEvents[lateEvents.count - 1].written = event.written + offset
  }

  var hasTimers: Bool { timers.contains { !$0.isEmpty } }

  /// Records a confirmed step that happened at `time` on the reference clock.
  mutating func confirm(_ step: ClockStep, on node: NodeID, at time: Int64) {
    if time < found?.at ?? .max { found = (node, step, time) }
  }

  /// The local timestamp of a node's latest timer line.
  func lastTimerLine(of node: NodeID) -> Int64? {
    timers[Int(node.rawValue)].map(\.last.written.milliseconds).max()
  }

  func suspectsStepForward(of node: NodeID) -> Bool {
    suspects.contains { $0.node == node && $0.step.sizeMs > 0 }
  }

  /// Whether a node that has just written the local timestamp `newest` may have had its clock set forward.
  func mayHaveJumped(_ node: NodeID, to newest: Int64) -> Bool {
    if suspectsStepForward(of: node) { return true }
    let own = timers[Int(node.rawValue)]
    // Other logs show the jump before the next timer line does.
    return own.contains(where: \.wasOnTime)
      && own.allSatisfy { newest - $0.last.written.milliseconds > NacosTiming.connectionCheck }
  }
}
