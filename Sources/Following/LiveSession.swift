import Console
import Events
import Input
import NacosAPI
import Outputs
package import Pipeline
import Primitives
package import Remote

// Live commands (`follow`, `status --timeout`, `status --watch`) poll a `LiveSession`. `RemoteMirrors` copies each
// remote source into a private directory, which `LogFollower` tails like any other. `MirrorProgress` keeps the
// watermark behind the oldest copy. After 10 s without a connection the run goes on: `ClusterState.disconnectedSince`
// marks the node, and `Analyzer` freezes the findings that its lines opened. A timeline cannot go back, so the run
// restarts when the node's backlog is complete. The same happens if the local files of a node vanish and return,
// or lag behind those of its peers.

/// Feeds a live run from its sources, for `follow`, `status --timeout` and `status --watch`.
///
/// The caller alternates between `poll` and `wait`, and asks for a report when it needs one.
final class LiveSession {
  /// The analysis, which `restart` replaces.
  var run: LiveRun
  /// Whether the existing logs have been read, even if a restart is reading them again.
  private(set) var hasReadOnce = false
  /// The monotonic time in ms at which data last arrived.
  private(set) var lastGrowth = MonotonicClock.milliseconds

  /// The nodes whose logs do not arrive.
  var disconnected: [NodeConnection] { lostMirrors + lostLocally }
  /// Asks the members of a `nacos://` source.
  var monitor: RegistryMonitor? { answers?.monitor }
  var connections: [NodeConnection] { (mirrors?.connections ?? []) + lostLocally }

  /// The disconnected remote nodes; each keeps the time of the loss until its backlog is copied.
  private var lostMirrors: [NodeConnection] = []
  private let mirrors: RemoteMirrors?
  private let answers: AnswerMerge?
  private let language: Language
  private var mirrorStates: [MirrorState] = []
  private var watcher = DirectoryWatcher()
  private var change = DirectoryWatcher.WaitResult.other
  /// Schedules the full rescans that run even without a file change notification.
  private var rescans = AdaptiveThrottle(
    minIntervalMs: 60_000, share: 3_000, maxIntervalMs: 600_000)

  /// The longest sleep, in ms.
  static let idleMs: Int64 = 1_000
  /// How long writes are gathered before they are read, in ms.
  private static let debounceMs: Int64 = 50
  /// How long one poll may read before the caller gets control back, in ms.
  private static let maxPollMs: Int64 = 500

  /// How long a final report waits for the newest lines of remote nodes, in ms.
  private static let finishTimeoutMs: Int64 = 5_000

  /// Opens the sources; `mark` is the time of the run's checkpoint report, and `differences` are those that it saved.
  init(
    _ plan: RunOptions, _ patterns: ExtractionPlan, _ settings: FollowSettings,
    _ processEnvironment: ProcessEnvironment, mark: Int64? = nil, differences: [UInt8]? = nil
  ) {
    var plan = plan
    mirrors = settings.mirrors
    language = processEnvironment.language
    answers = AnswerMerge(&plan, settings.api, processEnvironment, state: differences)
    run = LiveRun(plan, patterns, mark: mark)
    monitor?.loggedNamespaces = { [unowned self] in run.namespaces }
  }

  /// Rereads all logs if the patterns have changed, and returns whether they have.
  func restart(with patterns: ExtractionPlan, hash: String) -> Bool {
    guard hash != run.plan.patternsHash else { return false }
    run.plan.patternsHash = hash
    run.restart(with: patterns)
    change = .other
    return true
  }

  /// Starts the analysis again, which also makes it usable after `finish`.
  func restart() {
    run.restart()
    change = .other
  }

  /// Reads and analyses new lines, and returns whether any arrived.
  func poll(now: Int64, shouldStop: () -> Bool = { false }) -> Bool {
    // The copies change only here, and their changes must be read before they count as complete.
    if mirrors?.poll(now: now) == true { collectChanges() }
    updateConnections()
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
    if run.hasCaughtUp { hasReadOnce = true }
    // The logs come first, because they name namespaces.
    if hasReadOnce { monitor?.poll() }
    if written == nil {
      watcher.watch(run.directories)
      if !hasGrown { rescans.end() }
    }
    if !run.hasMore, !isCopying, !run.awaitsStreams { mirrors?.markRead() }
    return hasGrown
  }

  /// Sleeps until a source changes, one of the descriptors `others` is readable, a signal arrives or the time is up.
  func wait(atMostMs: Int64 = idleMs, or others: [Int32] = []) {
    guard !run.hasMore else { return }
    let isBusy = MonotonicClock.milliseconds - lastGrowth < LiveRun.quietMs + Self.idleMs
    // A stream delivers line by line, so gather its lines unless it has a backlog.
    let inputs = isBusy && !run.awaitsStreams ? [] : run.descriptors
    let untilRequestMs = (mirrors?.nextPoll ?? .max) - MonotonicClock.milliseconds
    let untilReadMs = hasReadOnce ? monitor?.idleMs ?? .max : .max
    let remote = (mirrors?.descriptors ?? []) + (monitor?.descriptors ?? [])
    Sleep.milliseconds(
      min(atMostMs, untilRequestMs, untilReadMs, isBusy ? Self.debounceMs : Self.idleMs),
      orUntilReadable: [watcher.descriptor] + inputs + others + remote)
    change = watcher.wait(milliseconds: 0)
    guard case .written = change else { return }
    // Writes often come in bursts.
    Sleep.milliseconds(Self.debounceMs)
    collectChanges()
  }

  private func collectChanges() {
    switch (change, watcher.wait(milliseconds: 0)) {
    case (_, .nothing), (.other, _): break
    case (.written(let files), .written(let more)): change = .written(files.union(more))
    case (_, let new): change = new
    }
  }

  /// Whether all available lines are read and none has arrived for `durationMs`.
  func isIdle(for durationMs: Int64, now: Int64) -> Bool {
    !run.hasMore && !run.awaitsStreams && !isCopying && monitor?.isBusy != true
      && now - lastGrowth >= durationMs
  }

  /// Builds a report of the current state.
  func report(reusing snapshot: LiveRun.FindingsSnapshot? = nil) -> Facts {
    withAnswers(withConnectionProblems(run.report(reusing: snapshot)))
  }

  /// The present state of every instance, which costs as much as a report.
  func instanceStates() -> ClusterStatus? {
    let query = run.plan.status
    run.plan.status = StatusQuery(all: true)
    defer { run.plan.status = query }
    let logged = run.report()
    return (monitor.map { logged.applying($0.registry, withFindings: false) } ?? logged).status
  }

  /// Reads the remaining input and completes the analysis as `analyze` would.
  func finish() -> Facts { withAnswers(finishLogs()) }

  /// Adds the latest answers of the members, if they are asked, to a report of the logs.
  func withAnswers(_ logged: Facts) -> Facts { answers?.applied(to: logged) ?? logged }

  /// Like `finish`, but without the answers of the members.
  func finishLogs() -> Facts {
    let (start, deadline) = (
      WallClock.milliseconds, MonotonicClock.milliseconds + Self.finishTimeoutMs
    )
    let wasConnected = disconnected.isEmpty
    mirrors?.synchronize(deadline: deadline)
    // The first attempt may only have noticed that a connection was closed.
    if wasConnected, connections.contains(where: { $0.state == .lost }) {
      mirrors?.synchronize(deadline: deadline)
    }
    updateConnections(finalAt: start)
    let report = run.finish(now: MonotonicClock.milliseconds)
    monitor?.finishFirstRead()
    return withConnectionProblems(report)
  }

  // MARK: remote sources

  /// The nodes whose stream has ended, or whose files have vanished or lag.
  private var lostLocally: [NodeConnection] {
    func lost(_ node: String, _ source: String, since: Int64, _ reason: String?) -> NodeConnection {
      NodeConnection(
        node: node, address: "\(node)=\(source)", state: .lost, since: since, reason: reason)
    }
    let reason = language.pick(FollowWords.logsVanished)
    let lag = language.pick(FollowWords.logsLag)
    return run.nodesOfLostStreams.map { lost($0.node, $0.source, since: $0.since, nil) }
      + run.vanishedNodes.map { lost($0.node, $0.directory, since: $0.since, reason) }
      + run.laggingNodes.map { lost($0.node, $0.directory, since: $0.since, lag) }
  }

  private var isCopying: Bool { connections.contains { $0.state == .catchingUp } }

  /// Passes new sources and the state of the copies to the run.
  ///
  /// For a final report, a node counts as lost unless its copy is complete up to the wall time `end`.
  private func updateConnections(finalAt end: Int64? = nil) {
    guard let mirrors else { return }
    if mirrors.sources.contains(where: \.lacksOlderLogs) { run.plan.hasUnfetchedLogs = true }
    if mirrors.sources.count != run.plan.sources.count(where: { $0.mirror != nil }) {
      run.plan.setRemoteSources(mirrors.sources)
      restart()
    }
    let (now, wall) = (MonotonicClock.milliseconds, WallClock.milliseconds)
    if let pods = mirrors.pods { run.updatePods(pods) }
    let connections = mirrors.connections
    let incomplete = connections.filter {
      $0.state != .connected || $0.completeUntil ?? .min < end ?? .min
    }
    let states = mirrors.sources.compactMap { source in
      connections.first { $0.address == source.address }.map { connection in
        MirrorState(
          directory: Path(source.directory).normalized,
          completeAt: connection.completeUntil.map { now - max(0, wall - $0) },
          isConnected: !incomplete.contains(connection))
      }
    }
    if states.map(\.isConnected) != mirrorStates.map(\.isConnected) { change = .other }
    mirrorStates = states
    run.updateMirrors(states, now: now, isLast: end != nil)
    lostMirrors = incomplete.compactMap { connection in
      let former = disconnected.first { $0.address == connection.address }
      // A burst of lines is no interruption.
      if connection.state == .catchingUp, former == nil, run.gapStart == nil { return nil }
      var lost = connection
      lost.since = former?.since ?? connection.completeUntil ?? connection.since
      return lost
    }
  }

  private func withConnectionProblems(_ analyzed: Facts) -> Facts {
    var report = analyzed
    for source in mirrors?.sources ?? [] {
      if source.isRedundant {
        report.inputProblems.removeAll { $0.source == InputText(source.address) }
      }
      guard let reason = source.failure else { continue }
      let words = InputError(source.address, .notFetched(reason)).words
      report.inputProblems.append(Facts.InputProblem(InputText(source.address), .error(words)))
    }
    let gone = Set(mirrors?.sources.map(\.node) ?? []).subtracting(connections.map(\.node))
    report.disconnectedNodes = gone.union(disconnected.map(\.node)).sorted().map { InputText($0) }
    for connection in disconnected.reversed() {
      // An empty copy is only a consequence.
      report.inputProblems.removeAll { $0.source == InputText(connection.address) }
      report.unreadNodes.removeAll { $0.node == InputText(connection.node) }
      let message = connection.problem(in: report)
      report.inputProblems.insert(
        Facts.InputProblem(InputText(connection.node), .error(message)), at: 0)
    }
    return report
  }
}

extension RunOptions {
  /// Replaces the addresses among the sources with the copies of their nodes.
  package mutating func setRemoteSources(_ mirrored: [MirroredSource]) {
    sources.removeAll { RemoteSource.isAddress($0.path) }
    sourceLocations.removeAll { RemoteSource.isAddress($0.location.unredacted) }
    for source in mirrored {
      var argument = SourceArgument(node: source.node, path: source.address)
      argument.mirror = Path(source.directory).normalized
      sources.append(argument)
      sourceLocations.append(
        Facts.Source(node: InputText(source.node), location: InputText(source.address)))
    }
  }
}
