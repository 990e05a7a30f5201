package import Events
package import Input
package import Outputs
package import Primitives

/// Analyses growing logs.
///
/// It ends with the same findings as `BatchRun`. The caller controls time: it calls `poll` with a monotonic clock
/// reading when the logs may have changed, and `report` when it needs a result.
package struct LiveRun: ~Copyable {
  /// The idle time in ms after which a log's last newline-terminated record counts as complete.
  ///
  /// Appenders write a record and its stack trace at once, and a partial write completes within milliseconds.
  package static let quietMs: Int64 = 250

  /// The settings; a change of the sources needs a `restart`.
  package var plan: RunOptions
  let patterns: ExtractionPlan
  var follow: LogFollower
  var probe: LogKindProbe
  var sources: [Source] = []
  /// The read buffer that all sources share.
  let chunk = ScannedChunk()
  /// Events of the current chunk.
  ///
  /// Reused to avoid allocations.
  private let slice = BatchRun.ExtractedChunk()
  var analyzer: Analyzer
  /// Node names indexed by node id; index 0 is unused.
  package var nodeNames: NodeTable<String> { analyzer.nodeNames }
  /// The nodes whose configuration files were known when the timeline was created.
  private var configured: Set<String> = []
  /// The applications whose logs have not quoted the time of a server yet.
  var withoutClock: Set<NodeID> = []
  var errors: [InputError] = []
  let search: Facts.Search?
  var wait: Int64 { analyzer.timeline.wait }
  private(set) var clock = LogTimeEstimator()
  /// The clock before a reconnect restarted the run; falling behind it would retract the newest findings.
  var formerClock: LogTimeEstimator?
  /// Indices of the sources that the last poll did not read to the end.
  private(set) var unread: Set<Int> = []
  /// Whether the content that existed at startup has been read.
  package var hasCaughtUp: Bool { caughtUpAt != nil }
  private var caughtUpAt: Int64?
  /// The monotonic time in ms since which a server has had records but no time zone.
  var zoneWaitBegan: Int64?
  /// The time (UTC, ms) at which to save a checkpoint report, which covers only earlier records.
  var checkpoint: Int64?
  /// The report that covers only the records before the time in `checkpoint`.
  ///
  /// It is set when the analysis reaches that time, or at the latest when new data arrives after the initial content.
  package var checkpointReport: Facts?
  private(set) var lastPoll = PollTime(now: 0)
  var lateness = AdaptiveWait()
  var rereads = RereadSchedule()
  var lagging: [String: LaggingNode] = [:]
  /// Whether a log has grown since the initial content; until then, a late record is out of order in its file.
  private(set) var hasNewLines = false
  /// Whether any of those lines was late.
  var hasLateLines = false
  /// The time (UTC, ms) that the analysis had reached before it read the logs again.
  var formerlyReached = Int64.min
  /// The servers whose timestamps have jumped ahead, each with the monotonic time in ms at which they did.
  var jumps: [NodeID: Int64] = [:]
  /// The monotonic time in ms at which records began to be late.
  var lateSince: Int64?
  var mirrors = MirrorProgress()
  var vanished: [String: VanishedNode] = [:]
  var schedule = ForgetSchedule()
  /// The local time in ms from which each server's logs are read, unless that is their start.
  let begins: [String: Int64]
  let textCache = CachingEvidenceLoader.TextCache()

  /// Discovers the sources; the first `poll` reads their existing content.
  ///
  /// When the analysis restarts, `nodes` are carried over, and the servers are read from the times in `retained`.
  package init(
    _ plan: RunOptions, _ patterns: ExtractionPlan, mark: Int64? = nil,
    retained: [String: Int64] = [:], nodes: [String] = []
  ) {
    var plan = plan
    self.patterns = patterns.skippingDigests(where: \.isForTimelineOnly)
    lazy var classifier = StreamLineClassifier(patterns.patterns)
    plan.streams.open(plan.sources, plan.input) { classifier.log(of: $0, after: $1) }
    // In locals: Swift 6.3 destroys uninitialised properties when a noncopyable one is borrowed before `init` ends.
    var follow = LogFollower(
      plan.sources, layouts: plan.layouts, zones: plan.zones, streams: plan.streams)
    var probe = LogKindProbe(patterns.patterns)
    let events = follow.poll()
    // A demultiplexed source is not a node itself; each of its writers is.
    var named = Set(plan.sources.compactMap(\.node) + nodes).subtracting(follow.demultiplexedNodes)
    var logs: [String: [ClassifiedLog]] = [:]
    for case .newStream(_, let node, let stream) in events {
      let verdict = probe.verdict(on: stream)
      logs[node, default: []].append(
        ClassifiedLog(stream: stream, kind: verdict.kind, showsServer: verdict.writer == .server))
    }
    // A remote machine that hosts several nodes is not a node either.
    let filled = Set(
      logs.filter { !$0.key.isEmpty }.values.joined().compactMap { plan.mirror(of: $0.stream) })
    for source in plan.sources where source.mirror.map(filled.contains) == true {
      if let node = source.node, logs[node] == nil { named.remove(node) }
    }
    if logs.values.joined().contains(where: { $0.kind != .unknown }) {
      for source in plan.sources where source.mirror == nil && !plan.streams.contains(source) {
        if let node = source.node, WriterAssignment.areBlank(logs[node] ?? []) {
          named.remove(node)
        }
      }
    }
    let confFiles = follow.confFiles
    let servers = LiveRun.servers(in: logs, named: named, confFiles: confFiles)
    let begins = follow.skipOlderRecords(
      of: events, servers: servers, retained: retained, &plan, &probe)
    self.begins = begins
    self.plan = plan
    let setup = TimelineSetup(plan, servers, patterns.patterns, isLive: true, begins: begins)
    configured = Set(confFiles.filter { !$0.value.isEmpty }.keys)
    self.follow = follow
    self.probe = probe
    let search = SearchCheck.search(inFollowed: logs.sorted { $0.key < $1.key }.flatMap(\.value))
    self.search = search
    analyzer = Analyzer(setup, limits: plan.limits, patterns: patterns.patterns)
    analyzer.clusterState.hasRoutineLines = search?.hasRoutineLines != false
    analyzer.clusterState.isSearchResult = search != nil
    handle(events, now: 0)
    _ = assignWriters(isLast: false)
    // The zones of long logs are guessed while they are still being read.
    for server in setup.nodes[..<setup.serverCount] where server.zoneMinutes == nil {
      if let newest = server.loggedRange?.upperBound { suggestZone(of: server.id, newest: newest) }
    }
    self.checkpoint = mark
    analyzer.timeline.hold(at: mark)
  }

  // MARK: reading

  struct PollTime {
    var now: Int64
    var wall: Int64?
  }

  /// Reads new data and analyses the events that are ready.
  /// - Parameters:
  ///   - now: A monotonic clock reading in ms.
  ///   - wall: This machine's time in ms since the epoch, or nil if it is unrelated to the logs.
  ///   - written: The modified files, if nothing else changed since the last poll; nil checks everything.
  ///   - isPressed: Returns true to pause reading. `hasMore` is then true, and the next poll continues.
  /// - Returns: Whether any data arrived.
  package mutating func poll(
    now: Int64, wall: Int64? = nil, written: Set<Path>? = nil,
    isPressed: () -> Bool = { false }
  ) -> Bool {
    let streams = plan.streams
    let wasHeld = streams.holdsAnalysis
    // While the analysis is behind, the writers wait, which keeps the spool within its limit.
    if unread.isEmpty || wasHeld { streams.poll(now: now, wall: wall) }
    if streams.holdsAnalysis { return true }
    let formerLateCounts = lateCounts
    let hasGrown = poll(
      PollTime(now: now, wall: wall), written: wasHeld || streams.hasUnread ? nil : written,
      isLast: false, isPressed: isPressed)
    if needsReread(since: formerLateCounts, now: now) {
      reread(now: now)
      _ = poll(PollTime(now: now, wall: wall), isLast: false, isPressed: isPressed)
    }
    while restartForClockStep() {
      _ = poll(PollTime(now: now, wall: wall), isLast: false, isPressed: isPressed)
    }
    if !hasNewLines { lateness.ignore(analyzer.late) }
    if unread.isEmpty { streams.markRead() }
    return hasGrown
  }

  /// Whether the existing logs have been read and the last record of each is known to be complete.
  ///
  /// An earlier report would soon be outdated, or would retract findings that were already reported.
  package func hasSettled(now: Int64) -> Bool {
    now - (caughtUpAt ?? now) > LiveRun.quietMs && reached >= formerlyReached
      && !awaitsClockStep(now: now) && !awaitsReread(now: now)
  }

  /// Whether data remains for the next poll even if no log grows.
  package var hasMore: Bool { !unread.isEmpty || plan.streams.hasMore }

  /// Polls the sources, and restarts the analysis if that is needed and allowed.
  ///
  /// The poll that follows a restart may not restart again, even if the sources changed in between.
  mutating func poll(
    _ moment: PollTime, written: Set<Path>? = nil, isLast: Bool,
    mayRestart mayBeginAnew: Bool = true,
    isPressed: () -> Bool
  ) -> Bool {
    let now = moment.now
    lastPoll = moment
    if search == nil, let grown = written.flatMap({ pollWrittenFiles($0) }) {
      return read(grown, moment, isPressed)
    }
    let events = follow.poll(isLast: isLast)
    let grown = handle(events, now: now)
    let isOtherwise = decide(grown, isLast: isLast) || assignWriters(isLast: isLast)
    let comesLate = analyzer.timeline.hasEndedEarly || hasNewLogWithOldLines(events)
    let isConfigured = follow.confFiles.contains { node, files in
      !files.isEmpty && !configured.contains(node)
    }
    let isBack = updateVanishedNodes(moment)
    let hasOtherSetup = isOtherwise || isConfigured || !grown.isEmpty && hasOutgrownSearch
    if mayBeginAnew, hasOtherSetup || follow.hasSplitStream || comesLate || isBack {
      if isBack { restartAfterGap() } else { restart() }
      _ = poll(moment, isLast: isLast, mayRestart: false, isPressed: isPressed)
      return true
    }
    let hasMoreUnread = hasMoreUnread(grown)
    let work = grown.map { Int($0.rawValue) }
      .filter { sources[$0].isRead && !sources[$0].run.node.isNone }
    let hasRead = read(work, moment, isPressed)
    if isLast { markVanishedNodes(now: now, isLast: true) }
    return hasRead || hasMoreUnread
  }

  /// Restarts the analysis, because a timeline's servers, member lists and wait are fixed at its creation.
  package mutating func restart(with newPatterns: ExtractionPlan? = nil) {
    let (marked, lateness, mirrors, reached) = (
      checkpointReport, lateness, mirrors, formerlyReached
    )
    let (schedule, retained, vanished) = (schedule, retainedBegins, vanished)
    let (lagging, notBefore) = (lagging, rereads.notBefore)
    if retained != nil { rememberZones() }
    self = LiveRun(
      plan, newPatterns ?? patterns, mark: checkpoint, retained: retained ?? begins,
      nodes: sources.filter { !$0.isDemultiplexed && isOfServer($0) }.map(\.node) + vanished.keys)
    self.checkpointReport = marked
    self.lateness = lateness
    self.mirrors = mirrors
    self.schedule = schedule
    self.vanished = vanished
    self.lagging = lagging
    rereads.notBefore = notBefore
    formerlyReached = reached
    markDisconnectedNodes()
    markLaggingNodes()
  }

  /// The increased time to wait for late records in ms, or nil if it was never increased.
  package var raisedWait: Int64? { lateness.wait }

  /// Whether a newly discovered log of a server has lines older than the time already analysed.
  private func hasNewLogWithOldLines(_ events: [FollowEvent]) -> Bool {
    guard hasCaughtUp else { return false }
    return events.contains { event in
      guard case .newStream(let id, _, let stream) = event, !stream.isDemultiplexed,
        sources[Int(id.rawValue)].mirror.flatMap({ mirrors.gaps[$0] }) == nil,
        let raw = stream.files.compactMap(\.firstTimestamp).min(),
        isOfServer(sources[Int(id.rawValue)]),
        let ahead = analyzer.ahead(sources[Int(id.rawValue)].run.node)
      else { return false }
      return raw - ahead.zone < analyzer.timeline.reached
    }
  }

  /// Polls only the `written` files and returns the indices of the sources that grew, or nil if a full poll is needed.
  private mutating func pollWrittenFiles(_ written: Set<Path>) -> [Int]? {
    guard let events = follow.poll(written: written) else { return nil }
    var grown: [Int] = []
    for case .grew(let id) in events {
      let index = Int(id.rawValue)
      // The full poll that runs every few minutes may still correct the log kind.
      guard sources[index].isRead, !sources[index].run.node.isNone else { return nil }
      grown.append(index)
    }
    return grown
  }

  /// Reads the grown sources, analyses the ready events, and returns whether there was anything to read.
  private mutating func read(_ grown: [Int], _ moment: PollTime, _ isPressed: () -> Bool) -> Bool {
    unread.formUnion(grown.filter { !awaitsMirror($0) })
    markVanishedNodes(now: moment.now)
    let hasWork = !unread.isEmpty
    if hasCaughtUp, hasWork { saveCheckpoint() }
    readAll(moment, isPressed)
    completeIdleRecords(moment)
    if unread.isEmpty { guessZonesIfDue(now: moment.now) }
    // The clock cannot begin before a zone is known.
    if unread.isEmpty, !hasCaughtUp || clock.time(now: moment.now) == nil {
      caughtUpAt = caughtUpAt ?? moment.now
      clock.begin(
        sources.indices.filter { setsTime($0) }.map { utc($0) }.filter { $0 != Int64.min },
        now: moment.now,
        wall: moment.wall)
      if let time = formerClock?.time(now: moment.now) {
        clock.observe(time, now: moment.now, wall: moment.wall)
      }
    }
    if hasCaughtUp, plan.asksForEnd { settleBounds(clock.time(now: moment.now)) }
    mirrors.record(logTime: clock.time(now: moment.now), now: moment.now)
    markLostStreams()
    flushEvents(until: limit(now: moment.now))
    return hasWork
  }

  /// Converts `--since` and `--until` values relative to the end of the logs into absolute times, using the end at
  /// startup.
  private mutating func settleBounds(_ time: Int64?) {
    let ends = sources.filter { analyzer.clusterState.isPrimary($0.run.node) }.compactMap {
      source in
      source.end.flatMap { end in analyzer.ahead(source.run.node).map { end - $0.zone } }
    }
    guard let end = ends.max() ?? time else { return }
    plan.since = plan.since?.settled(end)
    plan.until = plan.until?.settled(end)
  }

  /// Reads every grown source to its current end, the most lagging one first, to keep few events buffered.
  private mutating func readAll(_ moment: PollTime, _ isPressed: () -> Bool) {
    while let index = unread.min(by: { (sources[$0].newest, $0) < (sources[$1].newest, $1) }),
      !isPressed()
    {
      let source = sources[index]
      if source.isUndated, source.hasReachedEnd { source.run.reader.arrival = arrival(of: index) }
      unsafe source.run.reader.read(into: chunk) { (free) -> ReadResult in
        unsafe follow.read(source.run.id, into: free)
      }
      if case .end = chunk.outcome {
        unread.remove(index)
        sources[index].hasReachedEnd = true
        // The file has been idle long enough for its last record to be complete.
        if let wall = moment.wall, let last = follow.lastWrite(source.run.id),
          wall - last >= LiveRun.quietMs
        {
          complete(index, moment)
        }
        continue
      }
      let (count, newest) = (source.run.bytes, source.newest)
      deliver(index)
      // The bytes of an incomplete record are not counted yet.
      sources[index].isFlushed = false
      // Newlines that replace the lines of other writers do not count as growth.
      guard source.run.bytes > count else { continue }
      recordGrowth(index, from: newest, moment)
      // All logs of a new application are read before any of its events is analysed.
      if hasCaughtUp, !source.hasReachedEnd, !isOfServer(source) { continue }
      markLostStreams()
      // Sources that are still being read may have older records.
      if let earliest = unread.map({ utc($0) }).min() {
        let limit = min(earliest, heldBack, maxWatermark(moment), watermark)
        flushEvents(until: limit == Int64.min ? nil : limit - wait)
      }
    }
  }

  /// How long the analysis waits for more data from a source that is replaying old lines, in ms.
  private static let pause: Int64 = 2_000

  /// Records that a source grew, and detects whether it is still catching up.
  ///
  /// Several pods or hosts may replay old lines into one file or pipe in turn. A pod or host whose timestamps advance
  /// much faster than real time is still replaying.
  private mutating func recordGrowth(_ index: Int, from newest: Int64, _ moment: PollTime) {
    let now = moment.now
    let source = sources[index]
    updateClock(index, from: newest, moment)
    sources[index].lastGrowth = now
    if hasCaughtUp { hasNewLines = true }
    if hasCaughtUp, !setsTime(index) { sources[index].isAwaited = false }
    guard source.isDemultiplexed, setsTime(index), source.newest > newest else { return }
    if newest == Record.noTimestamp
      || source.newest - newest > 1_000 + 2 * (now - source.lastGrowth)
    {
      sources[index].catchesUpUntil = now + LiveRun.pause
    }
  }

  /// Updates the log clock if the source's newest timestamp has advanced.
  private mutating func updateClock(_ index: Int, from newest: Int64, _ moment: PollTime) {
    let stamp = utc(index)
    guard hasCaughtUp, setsTime(index), sources[index].newest > newest, stamp != Int64.min,
      !isDoubtfulJump(index, to: stamp, now: moment.now)
    else { return }
    clock.observe(stamp, now: moment.now, wall: moment.wall)
    forgetCaughtUpJumps(now: moment.now)
  }

  /// Returns the latest time up to which events may be analysed, so that a fast clock cannot make other records late.
  private func maxWatermark(_ moment: PollTime) -> Int64 {
    let time = hasCaughtUp ? clock.time(now: moment.now) : moment.wall
    return time.map {
      $0 + (doubtfulJumps(now: moment.now).isEmpty ? LogTimeEstimator.maxJumpMs : 0)
    }
      ?? Int64.max
  }

  mutating func deliver(_ index: Int) {
    let run = sources[index].run
    run.extractEvents(
      chunk, names: analyzer.clusterState.names, routine: &analyzer.clusterState.routines[index],
      into: &slice.events)
    analyzer.clusterState.observations.record(run.pauses, of: run.node)
    // Unrecognised logs are just counted.
    guard isAnalysed(sources[index]) else { return }
    if withoutClock.contains(run.node),
      slice.events.all.contains(where: { $0.kind == .connected || $0.kind == .pushReceived })
    {
      probeClock(of: run.node)
    }
    analyzer.append(slice.events, source: run.id, newest: run.newest)
    if let newest = analyzer.timeline.newest(of: run.id) { sources[index].newest = newest }
  }

  private mutating func completeIdleRecords(_ moment: PollTime) {
    for index in sources.indices
    where !sources[index].isFlushed && moment.now - sources[index].lastGrowth >= LiveRun.quietMs {
      complete(index, moment)
    }
  }

  private mutating func complete(_ index: Int, _ moment: PollTime) {
    let newest = sources[index].newest
    sources[index].isFlushed = true
    sources[index].run.reader.flush(into: chunk)
    deliver(index)
    updateClock(index, from: newest, moment)
  }

  // MARK: watermark

  /// Whether a source's timestamps count as the current log time; those of applications beside servers do not.
  private func setsTime(_ index: Int) -> Bool {
    analyzer.clusterState.isPrimary(sources[index].run.node)
  }

  /// Returns a source's newest timestamp in UTC, corrected if its node's clock is fast; `Int64.min` if unknown.
  func utc(_ index: Int) -> Int64 {
    let newest = sources[index].newest
    guard newest != Record.noTimestamp, let ahead = analyzer.ahead(sources[index].run.node) else {
      return Int64.min
    }
    return newest - ahead.zone - max(0, ahead.clock)
  }

  /// The earliest UTC time reached by any source whose last record is still incomplete.
  ///
  /// That record may be hours newer, but not older.
  private var heldBack: Int64 {
    sources.indices.reduce(.max) {
      let waits =
        !sources[$1].isFlushed && sources[$1].isAwaited && isAnalysed(sources[$1])
        && !unread.contains($1)
      return waits ? min($0, utc($1)) : $0
    }
  }

  /// Returns the time before which all records are assumed to have arrived: the current log time minus the wait.
  private func limit(now: Int64) -> Int64? {
    guard var limit = clock.time(now: now) else { return nil }
    for index in sources.indices where now < sources[index].catchesUpUntil || unread.contains(index)
    {
      limit = min(limit, utc(index))
    }
    limit = min(limit, watermark)
    let heldBack = heldBack
    return min(limit, heldBack) == Int64.min ? nil : min(limit - wait, heldBack)
  }

  mutating func flushEvents(until limit: Int64?) {
    if let limit { analyzer.timeline.advance(liveLimit: limit) }
    analyzer.drain()
    if let checkpoint, analyzer.timeline.reached >= checkpoint {
      saveCheckpoint()
      analyzer.drain()
    }
    forgetIfDue()
  }

  private mutating func saveCheckpoint() {
    guard checkpoint != nil else { return }
    checkpoint = nil
    analyzer.timeline.hold(at: nil)
    checkpointReport = report()
  }
}
