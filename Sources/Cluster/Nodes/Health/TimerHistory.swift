package import Events
package import Primitives

/// Whether one node ran on time, from the tasks that it runs every 3 s.
///
/// From 2.0 on a server checks its connections 3 s after the last check ended, and from 2.2 on it counts them in the same
/// way (`ConnectionManager`, `ConnectionControlManager`). On a host with time for it, the next run is 1 or 2 ms late.
/// Without these lines, the task that every release runs after 10 s takes their place.
package struct TimerHistory: Sendable {
  /// The connection check logs when it begins and when it ends; the count is one line.
  enum Line { case checkStart, checkEnd, wholeTask }

  /// One run of a task.
  package struct Run: Sendable {
    package var line: Citation
    package var lateMs: Int64

    package var due: Instant { line.at - max(lateMs, 0) }
  }

  /// Stalls that follow each other closely.
  package struct StallSeries: Sendable {
    package var from: Instant
    package var until: Instant
    /// The runs that ended the first and the longest stall.
    package var first: Run
    package var longest: Run
    /// Stalls that several tasks show count once.
    package var stallCount = 1
    /// The runs from the first stall to the last, and how many of them were late.
    fileprivate var runCount = 1
    fileprivate var lateCount = 1

    /// True if the node was late between its stalls too; one that is only paused now and then is on time there.
    package var runsLate: Bool { stallCount >= 3 && 5 * lateCount >= 3 * runCount }
  }

  /// The longest pause between the stalls of one series, in ms: ten runs of a task.
  ///
  /// A single stall of that length is left to the rule about silent nodes, because lost lines look the same.
  package static let maxGapMs = 10 * NacosTiming.connectionCheck
  /// The delay from which a run is late on any host, in ms; the timers of Windows have a resolution of 16 ms.
  private static let lateMs = OwnDuration.milliseconds(20)
  private static let maxSeriesCount = 4_096

  /// In time order.
  package private(set) var stalls: [StallSeries] = []
  /// The run that the node's latest timer line shows; nil if that line measures none.
  package internal(set) var latest: Run?
  /// The time at which the connection check last ended, until it begins again.
  private var checkEnded: Instant?
  /// The time at which each other task last ended, by its logged name.
  private var ended = IDMap<NameID, Instant>()
  /// The runs since the last stall, and how many of them were late.
  private var sinceStall = (runCount: 0, lateCount: 0)

  private var lastMemoryReport: Instant?
  private var hasConnectionTasks = false
  /// True if some run was measured.
  private(set) var hasRuns = false

  /// Records the line in `config-memory.log`, and returns its run if that ended a stall.
  mutating func recordMemoryReport(_ event: Event, isStartingOrStopping: Bool) -> Run? {
    latest = nil
    defer { lastMemoryReport = event.written }
    guard let before = lastMemoryReport, !hasConnectionTasks, !isStartingOrStopping else {
      return nil
    }
    let lateMs = event.written - before - NacosTiming.memoryReport
    // A delay of whole rounds comes from lines that are missing.
    guard lateMs < NacosTiming.memoryReport || lateMs % NacosTiming.memoryReport >= Self.lateMs
    else { return nil }
    let stall = measure(Run(line: Citation(event), lateMs: lateMs))
    latest = nil
    return stall
  }

  /// Records a timer line, and returns its run if that ended a stall.
  mutating func record(_ event: Event, as line: Line, isStartingOrStopping: Bool) -> Run? {
    (latest, hasConnectionTasks) = (nil, true)
    let before: Instant?
    switch line {
    case .checkEnd: (before, checkEnded) = (nil, event.written)
    case .checkStart: before = checkEnded.take()
    case .wholeTask: before = ended.updateValue(event.written, forKey: event.name)
    }
    guard let before, !isStartingOrStopping else { return nil }
    return measure(
      Run(line: Citation(event), lateMs: event.written - before - NacosTiming.connectionCheck))
  }

  private mutating func measure(_ run: Run) -> Run? {
    guard run.lateMs > -NacosTiming.connectionCheck / 2, run.lateMs < Self.maxGapMs else {
      return nil
    }
    (latest, hasRuns) = (run, true)
    sinceStall.runCount += 1
    if run.lateMs >= Self.lateMs { sinceStall.lateCount += 1 }
    guard run.lateMs >= Tolerance.sameMoment else { return nil }
    recordStall(endedBy: run)
    return run
  }

  private mutating func recordStall(endedBy run: Run) {
    defer { sinceStall = (0, 0) }
    guard var series = stalls.last, run.due - series.until <= Self.maxGapMs else {
      if stalls.count == Self.maxSeriesCount { stalls.removeFirst() }
      return stalls.append(StallSeries(from: run.due, until: run.line.at, first: run, longest: run))
    }
    if run.due > series.until { series.stallCount += 1 }
    if run.lateMs > series.longest.lateMs { series.longest = run }
    (series.from, series.until) = (min(series.from, run.due), max(series.until, run.line.at))
    series.runCount += sinceStall.runCount
    series.lateCount += sinceStall.lateCount
    stalls[stalls.count - 1] = series
  }

  /// The series that share some time with a period.
  package func stalls(from: Instant, to: Instant) -> ArraySlice<StallSeries> {
    stalls[stalls.partitioningIndex { $0.until >= from }...].prefix { $0.from <= to }
  }
}
