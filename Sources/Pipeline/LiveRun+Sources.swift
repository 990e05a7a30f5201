package import Analysis
package import Reports

// Which sources there are, and which of them are logs to be read.
extension LiveRun {
  struct Source {
    var run: SourceRun
    let node: String
    /// Whether it is what one of several wrote into its files.
    let isParted: Bool
    var lastGrowth: Int64
    var isFlushed = true
    /// Newest stamp read, as written; `Record.noStamp` before the first.
    var newest = Record.noStamp
    /// Whether it is read: what no name and no line tells to be a log of Nacos waits for lines that do.
    var isRead = false
    /// Whether it is known for good which log it is, and else how many bytes there were when that was last looked at.
    var isDecided: Bool
    var probedCount: Int64
    /// How many bytes there were at the last look, where it is not read.
    var seenCount: Int64 = 0
    /// The last stamp of its files at the beginning, as written, where somebody asks for a time before the end.
    var end: Int64?
    /// Until then lines that are older than those of others are expected, on the caller's clock.
    var catchesUpUntil = Int64.min

    /// Whether it is left out: of those who write into one file some are not of Nacos.
    var isLeftOut: Bool { isParted && !isRead }
  }

  /// Whether there is more than at the last look of what is not read.
  mutating func hasMoreUnread(_ grown: [SourceID]) -> Bool {
    var hasMore = false
    for index in grown.map({ Int($0.rawValue) }) where !sources[index].isRead {
      let count = follow.byteCount(sources[index].run.id)
      if count != sources[index].seenCount { hasMore = true }
      sources[index].seenCount = count
    }
    return hasMore
  }

  /// Takes note of new streams; gives those that have something to be read.
  @discardableResult
  mutating func take(_ events: [FollowEvent], now: Int64) -> [SourceID] {
    var grown: [SourceID] = []
    for event in events {
      switch event {
      case .newStream(let id, let node, let stream): open(id, node, stream, now: now)
      case .grew(let id): grown.append(id)
      case .trouble(let trouble): troubles.append(trouble)
      }
    }
    return grown
  }

  mutating func open(_ id: SourceID, _ node: String, _ stream: DiscoveredStream, now: Int64) {
    let verdict = probe.verdict(on: stream)
    let number = NodeID(UInt16(nodeNames.firstIndex(of: node) ?? 0))
    conclusions.world.routines.append(RoutineTable(source: id, node: number))
    sources.append(
      Source(
        run: SourceRun(
          id: id, node: number, kind: verdict.kind, plan: patterns, readSize: plan.readSize,
          redacts: plan.redacts),
        node: node, isParted: stream.isParted, lastGrowth: now, isDecided: verdict.isFinal,
        probedCount: follow.byteCount(id)))
    if !hasCaughtUp, plan.asksForEnd {
      sources[sources.count - 1].end = stream.files.compactMap { $0.lastStamp() }.max()
    }
    let isKnown = verdict.kind != .unknown || verdict.isFinal && !stream.isParted
    if isKnown, !number.isNone { start(sources.count - 1) }
  }

  mutating func start(_ index: Int) {
    let run = sources[index].run
    sources[index].isRead = true
    conclusions.timeline.addSource(run.id, node: run.node, log: run.kind)
  }

  /// Looks again which log a source is where that was not certain, as often as it has become twice as long, so that in the end
  /// it is what the whole of it says.
  ///
  /// - Returns: whether that, or a node that nobody knew, makes everything otherwise than it was taken for.
  mutating func decide(_ grown: [SourceID], isLast: Bool) -> Bool {
    for index in grown.map({ Int($0.rawValue) }) where !sources[index].isDecided {
      let count = follow.byteCount(sources[index].run.id)
      guard isLast || count / 2 >= sources[index].probedCount else { continue }
      let verdict = probe.verdict(on: follow.stream(sources[index].run.id))
      sources[index].probedCount = count
      sources[index].isDecided = verdict.isFinal || isLast
      let old = sources[index].run
      if verdict.kind != old.kind {
        guard !sources[index].isRead, !old.node.isNone else { return true }
        sources[index].run = SourceRun(
          id: old.id, node: old.node, kind: verdict.kind, plan: patterns, readSize: plan.readSize,
          redacts: plan.redacts)
        start(index)
      } else if sources[index].isDecided, !sources[index].isLeftOut, !sources[index].isRead,
        !old.node.isNone
      {
        // It is read to be counted.
        start(index)
      }
    }
    return sources.contains { $0.run.node.isNone && (!$0.isParted || $0.run.kind != .unknown) }
  }
}

// What is known as things stand, and at the end.
extension LiveRun {
  /// Ends the run as `BatchRun` ends.
  package mutating func finish(now: Int64) -> Report {
    _ = look(Moment(now: now), isLast: true, isPressed: { false })
    conclusions.timeline.hold(at: nil)
    for index in sources.indices where sources[index].isRead {
      sources[index].run.reader.finish(into: portion)
      deliver(index)
      conclusions.timeline.end(sources[index].run.id)
    }
    conclusions.finish()
    troubles += follow.unrecognised
    let report = report(isLast: true)
    // Nothing came since: all of it was concluded by then.
    if mark != nil { marked = report }
    mark = nil
    return report
  }

  /// A number that changes when a finding comes, goes, worsens or heals: much cheaper than a report.
  /// - Complexity: O(operations of the last minutes, and findings about none)
  package var outline: Int {
    let detectors = conclusions.detectors
    let rejected = sources.count { $0.run.mixedNodes.isMixed || $0.run.timestamps.isMostlyUnread }
    return rejected
      &+ detectors.standing(at: conclusions.lastAt ?? Instant(0))
      .reduce(detectors.operations.outline(conclusions.world)) { $0 &+ $1.outline }
  }

  /// Whether the moment that somebody waited for has passed.
  package var isUnmarked: Bool { mark == nil }

  /// Whether a source itself is another file or directory than at the last look.
  package var hasOtherSources: Bool { follow.hasOtherSources }

  /// The report as things stand.
  /// - Complexity: O(operations and findings so far)
  package func report(isLast: Bool = false) -> Report {
    let readBack = follow.readBack
    var leftOut: [SkippedFile] = []
    for source in sources where source.isLeftOut {
      leftOut += readBack.files(of: source.run.id)
        .map { SkippedFile(node: source.node, file: $0, reason: .noLog) }
    }
    let facts = ReportFacts(
      plan: plan, nodeNames: nodeNames, patterns: patterns,
      sources: sources.filter { !$0.isLeftOut }
        .map { ReportFacts.Source($0.run, files: readBack.files(of: $0.run.id)) },
      troubles: troubles, skipped: follow.skipped + follow.older + leftOut,
      duplicates: follow.duplicates,
      conclusions: conclusions, countsSkipped: isLast)
    return facts.report(CitedTexts(readBack: readBack, kept: kept))
  }

  /// Records that came later than the wait so far; while there are none, a batch run gives the same findings.
  package var lateCount: Int { conclusions.timeline.lateCount }

  package var judgedCount: Int { conclusions.events }

  /// Up to where (UTC, ms) all that was written has been judged.
  package var reached: Int64 { conclusions.timeline.reached }

  /// So many bytes take about a second to read.
  private static let bytesAtRestart = 800e6

  /// From when on a restart must read each node's logs when all up to `position` was told, in ms as written.
  ///
  /// It looks back `longest` ms. Where the logs grow so fast that this would take long, it looks back less, but never less than an
  /// operation is watched.
  package func begins(before position: Int64, atMost longest: Int64) -> [String: Int64] {
    guard let firstAt = conclusions.firstAt, let last = conclusions.lastAt else { return [:] }
    var aheads: [String: Int64] = [:]
    for node in conclusions.world.allNodes {
      aheads[nodeNames[Int(node.rawValue)]] = conclusions.ahead(node).map { $0.zone + $0.clock }
    }
    // Small logs are read whole, the others from where this run began: that is the time which the bytes stand for.
    let began = aheads.compactMap { name, ahead in begins?[name].map { $0 - ahead } }.min()
    let span = last.milliseconds - max(firstAt.milliseconds, began ?? .min)
    let bytes = sources.reduce(1) { $0 + $1.run.bytes }
    let affordable = min(Double(longest), LiveRun.bytesAtRestart / Double(bytes) * Double(span))
    let from =
      min(position, last.milliseconds)
      - max(Int64(affordable), Operations.window + World.beatMemory)
    return aheads.mapValues { from + $0 }
  }

  package var directories: Set<Path> { follow.directories }

  /// What is to be waited on for more of standard input; nil when nothing more comes of it.
  package var descriptor: Int32? {
    plan.sources.contains { $0.path == "-" } ? input.descriptor : nil
  }

  /// Whether nothing more can come: standard input is all there is, and has ended.
  package var isOver: Bool { input.isOver && plan.sources.allSatisfy { $0.path == "-" } }
}
