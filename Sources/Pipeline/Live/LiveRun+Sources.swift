import Cluster
import Detectors
import Events
package import Input
package import Outputs
import Primitives

// Tracks the sources and decides which of them to read.
extension LiveRun {
  struct Source {
    var run: SourceProcessor
    /// The name of the directory, pod or source in which the log was found; empty outside the nodes' directories.
    let node: String
    /// Whether the source consists of the lines of one pod, container or host in a file that mixes several.
    let isDemultiplexed: Bool
    /// The directory of the remote source's copy that holds the log; nil for a local log.
    let mirror: Path?
    /// Standard input or the pipe that delivers the log; nil for a file.
    let pipe: FollowedStream?
    var lastGrowth: Int64
    var isFlushed = true
    /// The newest timestamp read, as written in the log; `Record.noTimestamp` before the first.
    var newest = Record.noTimestamp
    /// Whether the source is being read.
    ///
    /// An unrecognised source waits until its lines identify it as a Nacos log.
    var isRead = false
    /// Whether the log kind is final.
    ///
    /// Until then, `probedCount` is the source's size at the last probe.
    var isDecided: Bool
    var probedCount: Int64
    /// The size in bytes at the last poll, for a source that is not being read.
    var seenCount: Int64 = 0
    /// The last timestamp in the source's files at startup, as written.
    ///
    /// Set only if a time bound is relative to the end of the logs.
    var end: Int64?
    /// The monotonic time in ms until which this source is assumed to be replaying old lines, so the analysis waits for
    /// it.
    var catchesUpUntil = Int64.min

    /// Whether the content shows that a server writes the log.
    var showsServer = false
    /// Whether the analysis waits for an incomplete last record, which for applications it does only at startup.
    var isAwaited = true
    /// Whether this is an application's log whose lines have only a time of day.
    var isUndated = false
    var hasReachedEnd = false

    /// Whether the source is skipped because neither a server nor an application is known to write it.
    var isLeftOut: Bool { (isDemultiplexed || run.node.isNone) && !isRead }
  }

  /// Whether a source that is not being read has changed size since the last poll.
  mutating func hasMoreUnread(_ grown: [SourceID]) -> Bool {
    var hasMore = false
    for index in grown.map({ Int($0.rawValue) }) where !sources[index].isRead {
      let count = follow.byteCount(sources[index].run.id)
      if count != sources[index].seenCount { hasMore = true }
      sources[index].seenCount = count
    }
    return hasMore
  }

  /// Opens new streams, records input errors, and returns the sources that have grown.
  @discardableResult
  mutating func handle(_ events: [FollowEvent], now: Int64) -> [SourceID] {
    var grown: [SourceID] = []
    for event in events {
      switch event {
      case .newStream(let id, let node, let stream): open(id, node, stream, now: now)
      case .grew(let id): grown.append(id)
      case .problem(let error): errors.append(error)
      }
    }
    return grown
  }

  mutating func open(_ id: SourceID, _ node: String, _ stream: DiscoveredStream, now: Int64) {
    let verdict = probe.verdict(on: stream)
    let number = server(named: node, writing: verdict.kind)
    analyzer.clusterState.logBreaks.expect(stream.missingFiles, in: id)
    sources.append(
      Source(
        run: processor(id, node: number, kind: verdict.kind),
        node: node, isDemultiplexed: stream.isDemultiplexed, mirror: plan.mirror(of: stream),
        pipe: plan.streams.all.first { $0.contains(stream) },
        lastGrowth: now,
        isDecided: verdict.isFinal,
        probedCount: follow.byteCount(id), showsServer: verdict.writer == .server))
    if !hasCaughtUp, plan.asksForEnd {
      sources[sources.count - 1].end = stream.files.compactMap { $0.lastTimestamp() }.max()
    }
    let isKnown = verdict.kind != .unknown || verdict.isFinal && !stream.isDemultiplexed
    if isKnown, !number.isNone { start(sources.count - 1) }
  }

  /// True if the logs looked like search results only because they had just begun.
  var hasOutgrownSearch: Bool {
    guard search != nil, hasCaughtUp else { return false }
    let logs = sources.map { ClassifiedLog(stream: follow.stream($0.run.id), kind: $0.run.kind) }
    return SearchCheck.search(inFollowed: logs) == nil
  }

  func processor(_ id: SourceID, node: NodeID, kind: LogKind) -> SourceProcessor {
    SourceProcessor(id: id, node: node, kind: kind, plan: patterns, options: plan)
  }

  mutating func start(_ index: Int) {
    let run = sources[index].run
    sources[index].isRead = true
    run.reader.clock = ClockChangeCorrector(
      ClockChange.removing(analyzer.timeline.clockSteps(of: run.node)).map { .init(setting: $0) })
    analyzer.addSource(run.id, node: run.node, log: run.kind)
  }

  /// Probes the log kind of each undecided source again whenever its size has doubled, and at the end.
  ///
  /// - Returns: True if a changed log kind requires a restart of the analysis.
  mutating func decide(_ grown: [SourceID], isLast: Bool) -> Bool {
    for index in grown.map({ Int($0.rawValue) }) where !sources[index].isDecided {
      let count = follow.byteCount(sources[index].run.id)
      // One line may identify a new application.
      let isNew =
        sources[index].run.node.isNone && !sources[index].isDemultiplexed
        && count > sources[index].probedCount
      guard isLast || isNew || count / 2 >= sources[index].probedCount else { continue }
      let verdict = probe.verdict(on: follow.stream(sources[index].run.id))
      sources[index].probedCount = count
      sources[index].isDecided = verdict.isFinal || isLast
      sources[index].showsServer = verdict.writer == .server
      let old = sources[index].run
      if verdict.kind != old.kind {
        guard !sources[index].isRead else { return true }
        let node = server(named: sources[index].node, writing: verdict.kind)
        sources[index].run = processor(old.id, node: node, kind: verdict.kind)
        if !node.isNone { start(index) }
      } else if sources[index].isDecided, !sources[index].isLeftOut, !sources[index].isRead,
        !old.node.isNone
      {
        // Read it only so that its bytes are counted.
        start(index)
      }
    }
    return false
  }
}

// Intermediate and final results.
extension LiveRun {
  /// Reads the remaining input, finishes the analysis and returns the final report.
  package mutating func finish(now: Int64) -> Facts {
    if !isOver { plan.streams.poll(now: now, wall: lastPoll.wall) }
    // Logs that end early are judged as in a batch run.
    if isOutdated || hasLateLines || !lagging.isEmpty {
      lagging = [:]
      restart()
    }
    let formerLateCount = hasCaughtUp ? lateCount : .max
    analyseRest(now: now)
    if hasNewLines, lateCount > formerLateCount {
      restart()
      analyseRest(now: now)
    }
    errors += follow.unrecognised
    let report = report(isLast: true)
    // Nothing was written after the checkpoint, so the final report is also the checkpoint's report.
    if checkpoint != nil { checkpointReport = report }
    checkpoint = nil
    return report
  }

  private mutating func analyseRest(now: Int64) {
    repeat {
      _ = poll(PollTime(now: now), isLast: true, isPressed: { false })
    } while restartForClockStep()
    analyzer.timeline.hold(at: nil)
    for index in sources.indices where sources[index].isRead {
      sources[index].run.reader.finish(into: chunk)
      deliver(index)
      analyzer.timeline.end(sources[index].run.id)
    }
    analyzer.finish()
  }

  /// The findings at one moment, valid until the next poll.
  package struct FindingsSnapshot {
    /// Changes with the state of a finding or the progress of an operation.
    package let hash: Int
    /// The same as `LiveRun.alarmHash`.
    package let alarmHash: Int
    let standing: [Finding]
    /// The provisional results of the open operations.
    let pending: [OperationResult]

    /// Changes with the open operations that have a finding or wait for a node, but not with those that go well.
    package var troubleHash: Int {
      pending.reduce(0) { hash, result in
        let waiting = result.deliveries.count(where: \.isPending) &* (result.operation.id + 1)
        return result.findings.reduce(hash &+ waiting) { $0 &+ $1.fingerprint }
      }
    }
  }

  /// Evaluates the rules, which is much cheaper than building a report.
  /// - Complexity: O(recent operations + findings unrelated to an operation)
  package func snapshot() -> FindingsSnapshot {
    let standing = analyzer.standing
    let rejected = sources.count { $0.run.mixedNodes.isMixed || $0.run.timestamps.isMostlyUnread }
    let pending = analyzer.detectors.operations.pending(analyzer.clusterState)
    let operations = analyzer.detectors.operations.fingerprint(pending: pending)
    let alarms = alarmHash
    let hash = standing.reduce(operations &+ alarms) { $0 &+ $1.fingerprint }
    return FindingsSnapshot(
      hash: hash &+ rejected, alarmHash: alarms, standing: standing, pending: pending)
  }

  /// Changes with what can raise an alarm, but not with operations that go well.
  ///
  /// That is the signs of node problems and of wrong listings, warnings, lost instances and emptied services.
  /// - Complexity: O(recent errors + other findings unrelated to an operation + changes of the last seconds)
  package var alarmHash: Int {
    // The report before the last pass that dropped old data has had the earlier errors.
    let standing = analyzer.standing(errorsSince: analyzer.retention.horizon + plan.finalAfterMs)
    let cluster = analyzer.clusterState
    let signs = cluster.observations.revision &+ cluster.services.listingRevision
    let gaps =
      (plan.pods?.outages.hashValue ?? 0) &+ mirrors.gaps.hashValue &+ vanishedGaps.hashValue
    return standing.reduce(signs &+ gaps) { hash, finding in
      let harm = finding.instances.count + finding.emptyServices.count
      return finding.severity >= .warning || harm > 0 ? hash &+ finding.fingerprint &+ harm : hash
    }
  }

  /// Whether the checkpoint has been reached, or none was set.
  package var isPastCheckpoint: Bool { checkpoint == nil }

  /// Whether a source path refers to a different file or directory than at the last poll.
  package var hasOtherSources: Bool { follow.haveSourcesChanged }

  /// Builds a report of what is open or recent; `finishedResults` has the older results.
  /// - Complexity: O(operations and findings that are not final)
  package func report(isLast: Bool = false, reusing snapshot: FindingsSnapshot? = nil) -> Facts {
    let readBack = follow.readBack
    var leftOut: [SkippedFile] = []
    for source in sources where source.isLeftOut {
      let reason: SkippedFile.SkipReason =
        source.isDemultiplexed ? .noLog : source.node.isEmpty ? .besideNodes : .unrecognised
      leftOut += readBack.files(of: source.run.id).filter { $0.size > 0 }
        .map { SkippedFile(node: source.node, file: $0, reason: reason) }
    }
    let facts = FactsCollector(
      plan: plan, nodeNames: nodeNames, patterns: patterns,
      sources: sources.filter { !$0.isLeftOut }
        .map {
          FactsCollector.Source(
            $0.run, numberedFiles: readBack.numberedFiles(of: $0.run.id),
            role: analyzer.clusterState.role(of: $0.run.node))
        },
      errors: errors + (isLast ? [] : emptyMirrors) + blankSources,
      skipped: follow.skipped + follow.older + leftOut,
      duplicates: follow.duplicates,
      analyzer: analyzer, countsSkipped: isLast, search: search, finished: schedule.finished)
    var report = facts.report(
      CachingEvidenceLoader(readBack: readBack, kept: textCache), reusing: snapshot)
    hideMirrorPaths(in: &report)
    removeOldLosses(from: &report)
    return report
  }

  /// The number of records that arrived after the analysis had stopped waiting and moved past their time.
  ///
  /// While it is 0, a batch run gives the same findings.
  package var lateCount: Int { analyzer.timeline.lateCount }

  /// The number of servers, or of applications if there is no server.
  package var nodeCount: Int { analyzer.clusterState.primaryNodes.count }

  /// The namespaces that the logs read so far name.
  package var namespaces: Set<String> { analyzer.clusterState.names.namespaces }

  /// The newest timestamp (UTC, ms) read from each node, by its name; a node's clock is not corrected.
  package var newestTimestamps: [String: Int64] {
    var newest: [String: Int64] = [:]
    for source in sources where source.newest != Record.noTimestamp && isAnalysed(source) {
      guard let zone = analyzer.ahead(source.run.node)?.zone else { continue }
      let name = nodeNames[source.run.node]
      newest[name] = max(newest[name, default: .min], source.newest - zone)
    }
    return newest
  }

  package var judgedCount: Int { analyzer.events }

  /// The time (UTC, ms) up to which all records have been analysed.
  package var reached: Int64 {
    // A timeline without sources has reached the end of time, but the first log may still appear.
    let time = analyzer.timeline.reached
    return judgedCount == 0 && Instant(time) >= .distantFuture
      ? Instant.distantPast.milliseconds : time
  }

  /// How far the timestamps of each server are ahead of the log time, in ms.
  var aheadByServer: [String: Int64] {
    var aheads: [String: Int64] = [:]
    for node in analyzer.clusterState.servers {
      aheads[nodeNames[node]] = analyzer.ahead(node).map { $0.zone + $0.clock }
    }
    return aheads
  }

  /// The names of the servers none of whose logs was written in the `ageMs` before `wall`, in ms on this machine's clock.
  package func servers(notWrittenFor ageMs: Int64, wall: Int64) -> [String] {
    var written: Set<NodeID> = []
    for (index, source) in sources.enumerated()
    where follow.lastWrite(source.run.id) ?? .min >= wall - ageMs
      && !isOldStreamContent(index, ageMs: ageMs, now: wall)
    {
      written.insert(source.run.node)
    }
    let names = nodeNames
    return analyzer.clusterState.servers.filter { !written.contains($0) }.map { names[$0] }
  }

  package var directories: Set<Path> { follow.directories }
}
