import Detectors
import Events
import Input
import Outputs
import Primitives

/// Collects a run's nodes, coverage, input problems and analysis results into a final or intermediate report.
struct FactsCollector {
  let plan: RunOptions
  let nodeNames: NodeTable<String>
  let patterns: ExtractionPlan
  let sources: [Source]
  let errors: [InputError]
  /// Files that were discovered but not read.
  let skipped: [SkippedFile]
  /// Files that were skipped because they duplicate another file.
  let duplicates: [DuplicateFile]
  let analyzer: Analyzer
  /// Whether skipped files are read to count their lines.
  ///
  /// Live reports are built every few seconds and show only file sizes and recent error lines.
  let countsSkipped: Bool
  /// The files from which instance lists were read.
  var savedLists: [Path] = []
  var search: Facts.Search?
  /// The results that a live run no longer analyses.
  var finished = FinishedResults()

  /// A source and the files it was read from.
  struct Source {
    let run: SourceProcessor
    let files: [DiscoveredFile]
    /// The files by the number in a `RecordRef`; a followed log lacks those that were deleted or skipped.
    let numberedFiles: [Int: DiscoveredFile]
    /// True for a recognised log of a server or an application.
    ///
    /// Other sources are listed as skipped.
    let isLog: Bool

    init(_ run: SourceProcessor, files: [DiscoveredFile], role: WriterRole) {
      self.init(run, numberedFiles: .init(uniqueKeysWithValues: zip(0..., files)), role: role)
    }

    init(_ run: SourceProcessor, numberedFiles: [Int: DiscoveredFile], role: WriterRole) {
      self.run = run
      self.numberedFiles = numberedFiles
      files = numberedFiles.sorted { $0.key < $1.key }.map(\.value)
      isLog = run.kind.isRead(for: role)
    }
  }

  /// Builds the report; with a `snapshot` of the same state, no rule or operation is evaluated again.
  func report(_ texts: some EvidenceLoader, reusing snapshot: LiveRun.FindingsSnapshot? = nil)
    -> Facts
  {
    var base = Facts()
    base.tool.version = plan.version
    base.tool.pcre2 = Pattern.version
    base.tool.patterns = plan.patternsHash
    base.arguments = plan.typed.map { InputText($0) }
    base.sources = plan.sourceLocations.sorted {
      ($0.location, $0.node ?? "") < ($1.location, $1.node ?? "")
    }
    base.filters = plan.filters
    base.lateLimitMs = analyzer.detectors.operations.deliveryRules.givenLateLimit
    base.context = plan.pods?.context.map { InputText($0) }
    let primary = analyzer.clusterState.primaryNodes
    if let first = analyzer.firstAt, let last = analyzer.lastAt {
      let dated =
        SyntheticTime.holds(last.milliseconds) ? analyzer.clusterState.lastDated(of: primary) : nil
      let horizon = min(finished.begin, last)
      base.span = Facts.Interval(max(first, horizon), dated ?? last)
      base.isRolling = first < horizon
      if first < analyzer.retention.horizon {
        base.recentSince = min(analyzer.retention.horizon, last).milliseconds
      }
    }
    base.nodes = primary.map(node)
    base.applications = nodeNames.dropFirst(primary.count + 1).map { InputText($0) }.sorted()
    base.sync = sync()
    base.connections = connections()
    let unmatched = UnmatchedLines(primarySources.map { ($0.run.id, $0.run.node, $0.run.shapes) })
    base.unmatched = unmatched.rows
    base.harmless = lines { $0.isHarmless }
    if !base.input.isHistory {
      var reader = ExcerptReader(patterns, analyzer.clusterState.clocks)
      for source in primarySources { reader.read(source.run, of: name(of: source.run.node), texts) }
      base.excerpt = reader.series(lines { _ in true })
    }
    let skipped = skippedFiles()
    base.skipped = skipped.map(\.row)
    base.coverage = totals(base.skipped)
    base.late = late(texts)
    base.ownOutputs = self.skipped.filter { $0.reason == .ownOutput }.map {
      InputText($0.file.shown)
    }.sorted()
    base.unreadNodes = unreadNodes()
    base.older = older()
    base.readFrom = readFrom?.milliseconds
    let rejected = RejectedInput(sources, isExcerpt: !base.input.isHistory)
    base.inputProblems = inputProblems(skipped.flatMap(\.errors))
    base.inputProblems += rejected.problems
    base.inputProblems += unrecognisedFileProblems(base.skipped)
    base.inputProblems += unusedFiles(besides: base.inputProblems)
    base.inputProblems.sort { ($0.source, $0.message.sortKey) < ($1.source, $1.message.sortKey) }
    base.notEvaluable = notEvaluable()
    for (capacity, rules) in analyzer.fullTables { base.declareFullTable(capacity, of: rules) }
    base.actualLogRange = otherTime()
    var report = withResults(base, rejected, examples: unmatched.examples, texts, reusing: snapshot)
    if !rejected.allowsComparingNodes {
      (report.sync, report.shutdown) = ([], nil)
      if plan.status != nil { report.status = ClusterStatus() }
    }
    report.status?.damagedLogs = damagedLogs()
    report.status?.hasPollingClients = hasPollingClients
    return report
  }

  func name(of node: NodeID) -> InputText { InputText(nodeNames[node]) }

  func instant(_ bound: RunOptions.TimeBound?) -> Instant? {
    analyzer.instant(bound, machineZone: plan.machineZone)
  }

  func evidenceFindings() -> [Finding] {
    // A search leaves out logs, and the lines by which clocks are compared.
    guard let first = analyzer.firstAt, let last = analyzer.lastAt,
      analyzer.clusterState.hasRoutineLines
    else { return [] }
    let nodes = servers.map { node -> LogQualityRules.NodeLogSummary in
      var cut: [LogKind: (records: Int64, bytes: Int64)] = [:]
      for source in sources(of: node) where source.run.coverage.total.cutRecords > 0 {
        let (total, before) = (source.run.coverage.total, cut[source.run.kind] ?? (0, 0))
        cut[source.run.kind] = (before.records + total.cutRecords, before.bytes + total.cutBytes)
      }
      let clock = LogQualityRules.skew(
        analyzer.timeline.latestClock(of: node), besides: analyzer.timeline.clockSteps(of: node))
      return (
        node, clock, analyzer.timeline.zones(of: node),
        logKinds(of: node), cut
      )
    }
    let started = Set(servers.filter { analyzer.clusterState.nodes[$0].hasComeUp })
    let findings =
      LogQualityRules.findings(nodes, began: first, ended: last, started: started)
      + formerSkews(from: first, to: last)
    // A disconnected node may have created the log in the meantime.
    return findings.filter { finding in
      finding.rule != .logMissing
        || finding.affected.allSatisfy { analyzer.clusterState.disconnectedSince[$0] == nil }
    }
  }

  /// The findings about clocks that were further off than they are now, other than by a step, which has its own.
  private func formerSkews(from first: Instant, to last: Instant) -> [Finding] {
    servers.compactMap { node in
      guard analyzer.timeline.clockSteps(of: node).isEmpty,
        let latest = analyzer.timeline.latestClock(of: node),
        let (former, until) = analyzer.timeline.largestClock(of: node)
      else { return nil }
      return LogQualityRules.finding(
        ofFormer: former, besides: latest, on: node, began: first,
        ended: max(first, min(until, last)))
    }
  }

  /// The servers, except one whose streamed input turned out to be an application's, and those that were never connected.
  private var servers: [NodeID] {
    analyzer.clusterState.servers.filter {
      !logKinds(of: $0).contains(.client)
        && analyzer.clusterState.disconnectedSince[$0] != .distantPast
    }
  }

  /// The sources of the report's nodes; most lines of the applications beside them are not about Nacos.
  private var primarySources: [Source] {
    sources.filter { analyzer.clusterState.isPrimary($0.run.node) }
  }

  private func sources(of node: NodeID) -> [Source] {
    sources.filter { $0.run.node == node && $0.run.coverage.total.records > 0 }
  }

  /// Returns the kinds of a node's logs; empty files are classified by name.
  private func logKinds(of node: NodeID) -> Set<LogKind> {
    let empty = sources.filter { $0.run.node == node && $0.run.coverage.total.records == 0 }
    // A followed log has no file until its first byte is written.
    let named =
      empty.flatMap(\.files).map { LogKind.of(fileName: $0.path.lastComponent.text) }
      + empty.filter(\.files.isEmpty).map(\.run.kind)
    return Set(sources(of: node).map(\.run.kind) + named.filter(\.isServerLog))
  }

  // MARK: nodes

  private func node(_ id: NodeID) -> Facts.Node {
    var made = Facts.Node()
    made.id = name(of: id)
    made.addresses = analyzer.timeline.names.addresses(of: id).map { InputText($0) }
    let banners = banners(of: id)
    made.version = banners.last.map { ($0, "banner") } ?? versionToOthers(id)
    made.formerVersions = Array(banners.dropLast())
    made.zone = analyzer.timeline.zones(of: id).map {
      Facts.Zone(
        offset: RFC3339.offset(minutes: Int($0.minutes)), basis: $0.basis,
        from: $0.from?.milliseconds)
    }
    made.zone = withWinterTime(made.zone, of: id)
    let reference = analyzer.timeline.reference
    if let bound = analyzer.timeline.latestClock(of: id), !reference.isNone {
      made.clock = Facts.ClockOffset(
        reference: name(of: reference), lowMs: Int(bound.low),
        highMs: Int(bound.high), pairs: Int(bound.pairs), appliedMs: Int(bound.applied))
    }
    made.logs = logs(id)
    // The spans of the logs use the first zone, which is an hour off after a change to summer time.
    let zones = analyzer.timeline.zones(of: id).map { Int64($0.minutes) * 60_000 }
    let shiftMs = (zones.first ?? 0) - (zones.last ?? 0)
    made.newest = made.logs.compactMap(\.span.to).max().map { $0 + shiftMs }
    return made
  }

  private func banners(of id: NodeID) -> [InputText] {
    analyzer.versions.filter { $0.node == id && $0.sender.isNone }
      .map { InputText(analyzer.clusterState.names.text($0.version)) }
  }

  /// Returns the version in the user agent of a node's latest requests to other nodes.
  private func versionToOthers(_ id: NodeID) -> (value: InputText, basis: InputText)? {
    let names = analyzer.clusterState.names
    for claim in analyzer.versions.reversed() where !claim.sender.isNone {
      guard analyzer.timeline.names.node(of: claim.sender) == id else { continue }
      let version = InputText(names.text(claim.version))
      return (version, "user-agent Nacos-Server:\(version)")
    }
    return nil
  }

  private func logs(_ id: NodeID) -> [Facts.LogCoverage] {
    var made: [LogKind: Facts.LogCoverage] = [:]
    for source in sources where source.run.node == id && source.isLog {
      let run = source.run
      var log = made[run.kind] ?? Facts.LogCoverage()
      let coverage = run.coverage
      log.log = run.kind.name
      log.files += source.files.count
      log.bytes += coverage.total.bytes
      log.records += Int64(run.tally.records)
      log.matched += Int64(run.tally.matched)
      log.known += Int64(run.tally.known)
      log.unmatched += Int64(run.tally.unmatched + run.tally.unread)
      log.unimportant += Int64(run.tally.unmatched + run.tally.unread - run.unreadCount)
      log.lossy = run.kind.dropsLinesUnderLoad
      let zone = Int64(analyzer.timeline.zones(of: id).first?.minutes ?? 0) * 60_000
      if coverage.total.firstTimestamp != Record.noTimestamp {
        log.span.from = min(log.span.from ?? Int64.max, coverage.total.firstTimestamp - zone)
        log.span.to = max(log.span.to ?? Int64.min, coverage.total.lastTimestamp - zone)
      }
      made[run.kind] = log
    }
    return made.values.sorted { $0.log < $1.log }
  }

  // MARK: other sections

  private func sync() -> [Facts.SyncStatistics] {
    analyzer.timeline.syncMatrix.map { row in
      var made = Facts.SyncStatistics()
      made.from = name(of: row.from)
      made.to =
        row.to.isNone
        ? InputText(analyzer.clusterState.names.text(row.address)) : name(of: row.to)
      made.count = row.count
      made.p50Ms = Int(row.delays.percentile(50))
      made.p95Ms = Int(row.delays.percentile(95))
      made.p99Ms = Int(row.delays.percentile(99))
      made.maxMs = Int(row.delays.longest)
      made.failed = row.failed
      made.unfinished = row.unfinished
      made.usualMs = Int(row.usualMs)
      let skew = Int64(analyzer.timeline.latestClock(of: row.from)?.applied ?? 0)
      let horizon = analyzer.retention.horizon.milliseconds
      made.degradations = row.degradations.filter { $0.to - skew >= horizon }.map { period in
        var corrected = period
        (corrected.from, corrected.to) = (period.from - skew, period.to - skew)
        return corrected
      }
      return made
    }
  }

  /// Returns the number of matched lines for each pattern that satisfies `isWanted`.
  func lines(_ isWanted: (PatternDefinition) -> Bool) -> [Facts.PatternSummary] {
    let counts = Dictionary(primarySources.flatMap { Array($0.run.extractor.byPattern) }) {
      $0 + $1
    }
    let wanted = counts.map { (patterns.patterns[$0], $1) }.filter { isWanted($0.0) }
    return wanted.sorted { $0.0.id < $1.0.id }.map { Facts.PatternSummary($0, count: $1) }
  }

  private func unreadNodes() -> [Facts.UnreadNode] {
    errors.compactMap { error in
      guard case .wholeNode(let name, let reason) = error.kind else { return nil }
      let words = InputError(error.source, reason).words
      return Facts.UnreadNode(node: InputText(name), error: words)
    }
    .sorted { $0.node < $1.node }
  }

  private func inputProblems(_ others: [InputError]) -> [Facts.InputProblem] {
    let all = errors + others + sources.flatMap(\.run.errors)
    var made = all.map { error in
      var problem = Facts.InputProblem(InputText(error.source), .error(error.words))
      if case .wholeNode = error.kind { problem.isUnreadNode = true }
      problem.isUnsupportedFormat = error.isUnsupportedFormat
      if case .lostTail = error.kind { problem.isPastLoss = true }
      return problem
    }
    for source in sources {
      let (run, file) = (source.run, InputText(source.files.first?.shown ?? ""))
      func addLoss(_ reason: Facts.InputProblem.Reason) {
        made.append(.init(file, reason))
        made[made.count - 1].isPastLoss = true
      }
      let total = run.coverage.total
      if total.cutRecords > 0 { addLoss(.cut(bytes: total.cutBytes, records: total.cutRecords)) }
      let crowd = run.reader.crowdedOut.records
      if crowd > 0 { addLoss(.crowded(most: SourceReader.maxRecordsPerSecond, records: crowd)) }
      if run.isMostlyUnread, !run.timestamps.isMostlyUnread {
        let (records, unknown) = (run.tally.records, run.unreadCount)
        made.append(
          .init(
            file,
            run.mayNeedLayout
              ? .notUnderstood(records: records, unknown: unknown)
              : .unknownMessages(records: records, unknown: unknown)))
      }
    }
    return made
  }

  /// Returns the rules that cannot be evaluated because a log is missing, each with the setting that enables the log.
  private func notEvaluable() -> [Facts.UnevaluatedRule] {
    var made: [Facts.UnevaluatedRule] = []
    for id in servers {
      let state = analyzer.clusterState.nodes[id]
      let name = name(of: id)
      let files = sources.filter { $0.run.node == id }.flatMap(\.files)
      if files.contains(where: \.readOptions.isUndated) {
        made.append(.init(.clockSkew, on: name, .noDate))
      }
      if !logKinds(of: id).contains(.access) {
        made.append(.init(.heartbeatAfterOffline, on: name, .noAccessLog))
      }
      if state.hasV2Core, !state.hasPushes {
        made.append(.init(.syncMissing, on: name, .noPushes))
      }
    }
    return made
  }
}

/// Checks whether the logs have any line in the requested time range.
extension FactsCollector {
  /// The corrected time range of one file, and the offset in ms of its written timestamps from corrected time.
  ///
  /// A followed file may be gone.
  private typealias FileTimeRange = (file: DiscoveredFile?, first: Int64, last: Int64, ahead: Int64)

  /// Returns the time range of the logs if none has a line in the requested range, otherwise nil.
  /// - Complexity: O(files); a file that spans the whole range is read up to its first line in the range
  func otherTime() -> Facts.LogTimeRange? {
    guard plan.since != nil || plan.until != nil, countsSkipped else { return nil }
    let spans = spans()
    guard let first = spans.map(\.first).min(), let last = spans.map(\.last).max() else {
      return nil
    }
    let since = instant(plan.since)?.milliseconds ?? .min
    let until = instant(plan.until)?.milliseconds ?? .max
    if since <= until {
      let asked = since...until
      if spans.contains(where: { asked.contains($0.first) || asked.contains($0.last) }) {
        return nil
      }
      for span in spans where span.first < since && span.last > until {
        let stamps = since + span.ahead...until + span.ahead
        guard let file = span.file, !file.isStandardInput,
          !RawRecordReader.hasRecord(stamps, in: file)
        else { return nil }
      }
    }
    let zone = analyzer.timeline.zones(of: NodeID(1)).first
    let knownMinutes = zone.flatMap { $0.basis == .assumed ? nil : Int($0.minutes) }
    let skippedFrom = older()?.from.map { $0 - firstZoneOffsetMs }
    return Facts.LogTimeRange(
      from: min(first, skippedFrom ?? first), to: last, zoneMinutes: knownMinutes,
      offset: firstZoneOffsetMs)
  }

  private func spans() -> [FileTimeRange] {
    sources.filter(\.isLog).flatMap { source -> [FileTimeRange] in
      let node = source.run.node
      let zone = Int64(analyzer.timeline.zones(of: node).first?.minutes ?? plan.machineZone)
      let clock = Int64(analyzer.timeline.latestClock(of: node)?.applied ?? 0)
      let ahead = zone * 60_000 + clock
      return source.run.coverage.files.filter { $0.counts.firstTimestamp != Record.noTimestamp }.map
      {
        (
          source.numberedFiles[Int($0.file)], $0.counts.firstTimestamp - ahead,
          $0.counts.lastTimestamp - ahead,
          ahead
        )
      }
    }
  }
}
