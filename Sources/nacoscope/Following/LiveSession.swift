import Analysis
import Arguments
import Pipeline
import Reports

/// Feeds a live run from its sources, for `follow`, `status --timeout` and `status --watch`.
///
/// The caller alternates between `poll` and `wait`, and asks for a report when it needs one.
final class LiveSession {
  /// The analysis, which `restart` replaces.
  var run: LiveRun
  /// The monotonic time in ms at which data last arrived.
  private(set) var lastGrowth = MonotonicClock.milliseconds

  private var plan: RunOptions
  private var watcher = DirectoryWatcher()
  private var change = DirectoryWatcher.WaitResult.other
  /// Schedules the full rescans that run even without a file change notification.
  private var rescans = AdaptiveThrottle(
    minIntervalMs: 60_000, share: 3_000, maxIntervalMs: 600_000)

  /// How much log history before the newest line is read at startup, in ms; no rule looks back further.
  static let lookbackMs: Int64 = 6 * 3_600_000
  /// The longest sleep, in ms.
  static let idleMs: Int64 = 1_000
  /// How long writes are gathered before they are read, in ms.
  private static let debounceMs: Int64 = 50
  /// How long one poll may read before the caller gets control back, in ms.
  private static let maxPollMs: Int64 = 500

  /// Opens the sources; `mark` is the time of the run's checkpoint report.
  init(
    _ plan: RunOptions, _ patterns: ExtractionPlan, _ options: Options,
    _ processEnvironment: ProcessEnvironment, mark: Int64? = nil
  ) throws(UsageError) {
    self.plan = plan
    run = LiveRun(plan, patterns, mark: mark)
  }

  /// Rereads all logs if the patterns have changed, and returns whether they have.
  func restart(with patterns: ExtractionPlan, hash: String) -> Bool {
    guard hash != plan.patternsHash else { return false }
    plan.patternsHash = hash
    let marked = run.checkpointReport
    run = LiveRun(plan, patterns, begins: run.begins)
    run.checkpointReport = marked
    change = .other
    return true
  }

  /// Reads and analyses new lines, and returns whether any arrived.
  func poll(now: Int64, shouldStop: () -> Bool = { false }) -> Bool {
    var written: Set<Path>?
    if watcher.isComplete, !rescans.isDue(now), !run.hasOtherSources {
      switch change {
      case .nothing: written = []
      case .written(let files): written = files
      case .other: break
      }
    }
    if written == nil { rescans.begin(now) }
    let hasGrown = run.poll(
      now: now, wall: WallClock.milliseconds, written: written,
      isPressed: { MonotonicClock.milliseconds - now > Self.maxPollMs || shouldStop() })
    if hasGrown { lastGrowth = now }
    if written == nil {
      watcher.watch(run.directories)
      if !hasGrown { rescans.end() }
    }
    return hasGrown
  }

  /// Sleeps until a source changes, one of the descriptors `others` is readable, a signal arrives or the time is up.
  func wait(atMostMs: Int64 = idleMs, or others: [Int32] = []) {
    guard !run.hasMore else { return }
    let isBusy = MonotonicClock.milliseconds - lastGrowth < LiveRun.quietMs + Self.idleMs
    let inputs = [run.descriptor].compactMap { $0 }
    Sleep.milliseconds(
      min(atMostMs, isBusy ? Self.debounceMs : Self.idleMs),
      orUntilReadable: [watcher.descriptor] + inputs + others)
    change = watcher.wait(milliseconds: 0, or: run.descriptor)
    guard case .written(var files) = change else { return }
    // Writes often come in bursts.
    Sleep.milliseconds(Self.debounceMs)
    switch watcher.wait(milliseconds: 0, or: run.descriptor) {
    case .nothing: break
    case .written(let more):
      files.formUnion(more)
      change = .written(files)
    case .other: change = .other
    }
  }

  /// Builds a report of the current state.
  func report() -> Report { run.report() }

  /// Reads the remaining input and completes the analysis as `analyze` would.
  func finish() -> Report { run.finish(now: MonotonicClock.milliseconds) }
}
