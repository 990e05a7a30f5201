package import Arguments
package import Console
package import Events
import Input
import NacosAPI
package import Outputs
package import Pipeline
import Primitives
import Remote

/// The main loop of `status --watch`: follows the logs and redraws the screen until the user quits.
package struct WatchLoop {
  private let checkNodeNames: ([String]) -> Void
  /// Adds what the user has said about the cluster to a report.
  private let complete: (inout Facts) -> Void
  private let processEnvironment: ProcessEnvironment
  private let query: StatusQuery
  private let renderOptions: RenderOptions
  private let terminal: Terminal
  private let live: LiveSession

  private var screen: StatusScreen
  private var position = StatusScreen.Position()
  private var reports = AdaptiveThrottle(minIntervalMs: 1_000, share: 50, maxIntervalMs: 5_000)
  /// The progress of the analysis that `screen` shows; nil before the first report.
  private var shownProgress: Progress?
  private var shownProblems: [Message] = []
  private var hasEnded = false

  /// The values that change when there is something new to show.
  private struct Progress: Equatable {
    var lastGrowth: Int64
    var eventCount: Int
    var readCount: Int?
    var connections: [InputText: StatusScreen.Connection]
  }

  /// How often the ages on the screen are updated, in ms.
  private static let drawIntervalMs: Int64 = 1_000
  /// How often a report is built without progress, to notice unreadable input, in ms.
  private static let idleReportMs: Int64 = 10_000

  package init(
    _ plan: RunOptions, _ patterns: ExtractionPlan, _ settings: FollowSettings,
    _ processEnvironment: ProcessEnvironment, _ renderOptions: RenderOptions,
    complete: @escaping (inout Facts) -> Void
  ) throws(UsageError) {
    (checkNodeNames, self.complete) = (settings.checkNodeNames, complete)
    (self.processEnvironment, self.renderOptions) = (processEnvironment, renderOptions)
    query = plan.status ?? StatusQuery()
    screen = StatusScreen(Facts(), query, renderOptions)
    terminal = try Terminal()
    // The filter also finds the instances that need no attention.
    var plan = plan
    plan.status?.all = true
    live = LiveSession(plan, patterns, settings, processEnvironment)
  }

  package mutating func run() {
    if processEnvironment.errIsTerminal { HeldMessages.hold() }
    // The nodes of a stream are not known yet.
    if live.run.plan.streams.all.isEmpty { checkNodeNames(Array(live.run.nodeNames)) }
    var nextDraw = Int64.min
    while processEnvironment.signal() == 0, !terminal.shouldQuit() {
      let now = MonotonicClock.milliseconds
      let hasKeys = handleKeys(now)
      if position.hasQuit { break }
      if update(now) || hasKeys || terminal.needsRedraw || now >= nextDraw {
        draw(now)
        nextDraw = now + Self.drawIntervalMs
      }
      if hasEnded {
        Sleep.milliseconds(nextDraw - now, orUntilReadable: [terminal.keyboard])
      } else {
        live.wait(atMostMs: nextDraw - now, or: [terminal.keyboard])
      }
    }
    TerminalMode.restore()
    HeldMessages.release()
  }

  /// Reads new lines, and returns whether there is a new report to show.
  private mutating func update(_ now: Int64) -> Bool {
    guard !hasEnded else { return false }
    let wasOutdated = live.run.isOutdated
    _ = live.poll(now: now) { [processEnvironment] in processEnvironment.signal() != 0 }
    if wasOutdated, !live.run.isOutdated { shownProgress = nil }
    guard live.run.hasCaughtUp, live.monitor?.readCount != 0 else { return false }
    hasEnded = live.run.isOver && !live.run.hasMore && live.monitor == nil
    let progress = Progress(
      lastGrowth: live.lastGrowth, eventCount: live.run.judgedCount,
      readCount: live.monitor?.readCount, connections: connections)
    let isUrgent = hasEnded || progress.connections != shownProgress?.connections
    guard isUrgent || reports.isDue(now, after: progress == shownProgress ? Self.idleReportMs : 0)
    else { return false }
    reports.begin(MonotonicClock.milliseconds)
    let recent = hasEnded ? live.finish() : live.report()
    var report = live.run.finishedResults.completing(recent)
    complete(&report)
    live.run.markReported(Diagnosis(report))
    defer { reports.end() }
    // While all logs are silent, the last state with its age says more than a screen of unknown states.
    let problems = report.inputProblems.map(\.message)
    guard hasEnded || progress != shownProgress || problems != shownProblems else { return false }
    let allInstances = report.status?.instances
    if !query.listsEveryMatch { report.status = report.status?.selecting(query) }
    screen = StatusScreen(report, query, renderOptions, allInstances: allInstances)
    screen.applyFilter(of: position)
    shownProblems = problems
    shownProgress = progress
    return true
  }

  /// Applies the keys that were pressed, and returns whether there were any.
  private mutating func handleKeys(_ now: Int64) -> Bool {
    defer { terminal.pressed = [] }
    for key in terminal.pressed {
      let size = terminal.size
      position = screen.position(after: key, columns: size.columns, rows: size.rows, context(now))
      screen.applyFilter(of: position)
    }
    return !terminal.pressed.isEmpty
  }

  private func draw(_ now: Int64) {
    terminal.draw { screen.lines(columns: $0.columns, rows: $0.rows, context(now)) }
  }

  private func context(_ now: Int64) -> StatusScreen.Context {
    var context = StatusScreen.Context(now: WallClock.milliseconds)
    context.connections = connections
    context.message = HeldMessages.latest(now: now)
    context.isReading =
      !live.run.hasCaughtUp || live.run.hasMore || live.run.awaitsStreams || live.run.isOutdated
    context.hasEnded = hasEnded
    context.position = position
    return context
  }

  private var connections: [InputText: StatusScreen.Connection] {
    live.connections.reduce(into: [:]) { states, connection in
      let node = InputText(connection.node)
      // A node with several addresses is connected only if all are.
      guard states[node] ?? .connected == .connected else { return }
      let gap = live.disconnected.first { $0.address == connection.address }
      states[node] =
        switch connection.state {
        case .connecting: .connecting
        case .catchingUp: gap == nil ? .connected : .catchingUp
        case .connected: .connected
        case .lost: .lost(since: (gap ?? connection).since)
        }
    }
  }
}
