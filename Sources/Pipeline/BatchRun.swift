import Cluster
package import Events
import Input
package import Outputs
package import Primitives

/// Analyses a fixed set of logs from start to end and builds the report.
package struct BatchRun {
  let plan: RunOptions
  private let patterns: ExtractionPlan
  private let input: SpooledInput
  private(set) var sources: [FileSource] = []
  private(set) var discovery: SourceDiscovery
  /// The sources as discovered, before sorting.
  ///
  /// Kept, like `subject`, for a second pass.
  private let found: SourceDiscovery
  let subject: TraceSubject?
  /// The result of the first pass, or nil during the first pass.
  private let firstPass: FirstPassResult?
  /// By node name; a later pass need not search the logs for them again.
  private let initialMembers: [String: [String]]
  private let servers: [NodeConfiguration]
  private let search: Facts.Search?
  /// Size of all files that are read; 0 with standard input.
  private var onDisk: Int64 = 0
  var analyzer: Analyzer
  /// Node names indexed by node id; index 0 is unused.
  package var nodeNames: NodeTable<String> { analyzer.nodeNames }

  /// The namespaces that the logs read so far name.
  package var namespaces: Set<String> { analyzer.clusterState.names.namespaces }

  /// The services that the logs read so far name, each with and without its group.
  package var serviceNames: [InputText] {
    let names = analyzer.clusterState.names
    return (0..<names.serviceCount).flatMap { index in
      let service = ServiceID(UInt32(index + 1))
      let (group, name) = (InputText(names.group(service)), InputText(names.serviceName(service)))
      return [name, "\(group)@@\(name)"]
    }
  }

  /// Discovers the sources and determines the log kind of each.
  ///
  /// Events about `subject` are collected for `traced`. `eventLog` receives every event in timeline order.
  package init(
    _ plan: RunOptions, _ patterns: ExtractionPlan, tracing subject: TraceSubject? = nil,
    loggingTo eventLog: EventLog? = nil
  ) {
    let input = SpooledInput(plan.input)
    var discovery = SourceDiscovery(
      plan.sources, layouts: plan.layouts, zones: plan.zones, input: input,
      normalizer: plan.normalizer(patterns))
    var probe = LogKindProbe(patterns.patterns)
    discovery.skipStreams { probe.kind(of: $0) == .unknown }
    if plan.sources.allSatisfy({ $0.node == nil }) {
      discovery.groupByApplication { probe.verdict(on: $0).writer }
    }
    discovery.setAsideUndated { probe.kind(of: $0) }
    LogDateInference.find(of: &discovery.nodes)
    if plan.leavesOutOlder, plan.since == nil, plan.until == nil { discovery.skipOlderFiles() }
    self.init(plan, patterns, discovery, input, &probe, tracing: subject, loggingTo: eventLog)
    guard mayReadAgain else { return }
    var corrected = plan
    corrected.clockSteps = ClockStepScout(servers, sources, self.patterns).steps()
    guard !corrected.clockSteps.isEmpty else { return }
    self = BatchRun(corrected, patterns, discovery, input, &probe, tracing: subject)
  }

  private init(
    _ plan: RunOptions, _ patterns: ExtractionPlan, _ found: SourceDiscovery, _ input: SpooledInput,
    _ probe: inout LogKindProbe, tracing subject: TraceSubject? = nil,
    loggingTo eventLog: EventLog? = nil, after firstPassResult: FirstPassResult? = nil,
    knownMembers: [String: [String]] = [:]
  ) {
    var plan = plan
    self.input = input
    self.found = found
    self.subject = subject
    self.firstPass = firstPassResult
    discovery = found
    let isShown = subject != nil || eventLog != nil
    self.patterns = isShown ? patterns : patterns.skippingDigests(where: \.isForTimelineOnly)
    let given = Set(plan.sources.compactMap(\.node))
    var known = firstPassResult ?? FirstPassResult()
    known.clockChanges.merge(plan.clockSteps.mapValues(ClockChange.removing)) { $1 }
    var logs = SourceClassifier.sort(&discovery, given: given, known, &probe, patterns.patterns)
    plan.readingStart = ReadingStart.skipOlderRecords(in: &logs, &discovery, plan)
    self.plan = plan
    if discovery.nodes.allSatisfy({ $0.role == .application }) {
      // The file name of a short paste is not the name of the application.
      let isPasted =
        given.isEmpty && discovery.nodes.count == 1
        && discovery.nodes[0].streams.allSatisfy(\.isUserExcerpt)
      for i in discovery.nodes.indices
      where isPasted || discovery.nodes[i].name == DiscoveredNode.nameless {
        discovery.nodes[i].name = DiscoveredNode.namelessApplication
      }
    }
    var setup = TimelineSetup(plan, discovery.nodes, patterns.patterns, knownMembers: knownMembers)
    initialMembers = Dictionary(firstOf: zip(discovery.nodes.map(\.name), setup.initialMembers))
    servers = Array(setup.nodes[..<setup.serverCount])
    setup.options.deliversAll = isShown
    for i in logs.indices {
      for step in logs[i].first?.steps ?? [] { setup.nodes[i].adjustZoneChanges(step.setting) }
    }
    search = SearchCheck.search(in: logs.flatMap(\.self))
    analyzer = Analyzer(setup, limits: plan.limits, patterns: patterns.patterns)
    analyzer.clusterState.hasRoutineLines = search?.hasRoutineLines != false
    analyzer.clusterState.isSearchResult = search != nil
    if let subject {
      analyzer.trace([
        TraceEventCollector(subject, plan.window), TraceEventCollector(subject.asPart, plan.window),
      ])
    }
    analyzer.eventLog = eventLog
    if let word = plan.askedNames.last {
      analyzer.askedHost = HostConnections(askedFor: word, analyzer.clusterState.names)
    }
    if plan.stopsAtUntil, let until = plan.until, !until.isRelative {
      analyzer.cutoff = (until, plan.machineZone)
    }
    let mentions = subject.map { TraceMentions(of: [$0]) }
    for (index, node) in discovery.nodes.enumerated() {
      for log in logs[index] {
        let (stream, kind) = (log.stream, log.kind)
        let isStandardInput = stream.files.contains(where: \.isStandardInput)
        // The pauses in a GC log without dates cannot be placed.
        let isUndated = kind == .jvm && !stream.files.contains(where: \.isCollectorLog)
        guard isStandardInput || kind.isRead(for: node.role) && !isUndated else {
          discovery.skip(stream.files.filter { $0.size > 0 }, of: node.name, .unrecognised)
          continue
        }
        let id = SourceID(UInt16(sources.count))
        let nodeID = NodeID(UInt16(index + 1))
        analyzer.addSource(id, node: nodeID, log: isStandardInput ? .access : kind)
        analyzer.clusterState.logBreaks.expect(stream.missingFiles, in: id)
        let run = SourceProcessor(
          id: id, node: nodeID, kind: kind, plan: self.patterns, options: plan,
          isUserExcerpt: stream.isUserExcerpt && kind != .jvm)
        run.isOnlyLog = logs.joined().allSatisfy { $0.kind == .jvm }
        run.reader.clock = ClockChangeCorrector(log.steps)
        if !isStandardInput { run.reader.mentions = mentions }
        run.watcher = eventLog?.watcher(node: nodeID)
        sources.append(FileSource(stream, run, input: input))
      }
    }
    let files = sources.flatMap(\.stream.files)
    if !files.contains(where: \.isStandardInput) { onDisk = files.reduce(0) { $0 + $1.size } }
    eventLog?.begin(analyzer, files: sources.map(\.stream.files))
  }

  /// Counts of routine requests: heartbeats, list reads, and periodic requests between servers.
  package var routine: (beats: Int, reads: Int, requests: Int) {
    var found = (beats: 0, reads: 0, requests: 0)
    for source in sources {
      found.beats += source.run.tally.beats
      for (pattern, count) in source.run.extractor.byPattern {
        if patterns.kind(of: pattern) == .listRead { found.reads += count }
        if patterns.isRoutineRequest(pattern) { found.requests += count }
      }
    }
    return found
  }

  /// Events from one read, with interned names, not yet merged into the timeline.
  ///
  /// This is a class because an array cannot hold noncopyable values.
  final class ExtractedChunk {
    var source = SourceID(0)
    var events = EventBatch()
    /// The newest timestamp of the read, as written in the log.
    var newest = Record.noTimestamp
    var isLast = false
  }

  /// Holds the timeline while another thread adds the events of a round to it and prepares it.
  private final class TimelineHandoff: @unchecked Sendable {
    private var timeline = Timeline(nodes: [])
    private var round: [ExtractedChunk]?

    func acquire(_ timeline: inout Timeline, adding round: [ExtractedChunk]) {
      swap(&timeline, &self.timeline)
      self.round = round
    }

    func prepare() {
      for slice in round ?? [] {
        timeline.enqueue(slice.events, source: slice.source, newest: slice.newest)
        if slice.isLast { timeline.end(slice.source) }
      }
      timeline.prepare()
    }

    func restore(_ timeline: inout Timeline) {
      guard round.take() != nil else { return }
      swap(&timeline, &self.timeline)
    }
  }

  /// The number of reads between two timeline updates, each of which visits every source.
  ///
  /// It grows with the applications, so that the updates do not take quadratic time.
  private var readsPerRound: Int { 4 + analyzer.clusterState.applications.count / 5 }
  /// The extra events that may be analysed per read, so that the analysis advances even if a read produced none.
  private static let minBudgetPerRead = 64

  /// Reads all sources to the end and returns the report.
  ///
  /// The result does not depend on the number or timing of threads. Each round extracts the events of a fixed number of
  /// reads while another thread adds those of the previous round to the timeline. It then delivers about as many events
  /// as were read. `progress` is called periodically and can return false to stop the run.
  ///
  ///     this thread:   extract ─ … ─ extract ─┬─ deliver events ───────────┐ extract …
  ///     a worker:      add ─ prepare ─ read ──┴ read ─ read ─ read ─ read ─┴ add …
  package mutating func run(progress: (Progress) -> Bool = { _ in true }) -> Facts {
    let ahead = ReadAhead(
      sources, order: analyzer.timeline.readingOrder, threads: plan.threads - 1)
    let handoff = TimelineHandoff()
    var round = (0..<readsPerRound).map { _ in ExtractedChunk() }
    var handedOver = round.map { _ in ExtractedChunk() }
    var rounds = 0
    while true {
      var count = 0
      var owed = 0
      while count < round.count, let next = ahead.next() {
        extractEvents(next.scannedChunk, of: next.source, into: round[count])
        ahead.recycle(next.scannedChunk)
        // About half of the events are used only by the timeline.
        owed += round[count].events.count + BatchRun.minBudgetPerRead
        count += 1
      }
      ahead.finish()
      handoff.restore(&analyzer.timeline)
      analyzer.drain(budget: owed)
      ahead.updateZones(analyzer.timeline)
      guard count > 0, newClockStep == nil else { break }
      for slice in round[..<count] {
        analyzer.timeline.learnAddresses(slice.events, analyzer.clusterState.names)
      }
      handoff.acquire(&analyzer.timeline, adding: Array(round[..<count]))
      ahead.begin { handoff.prepare() }
      // A single thread adds the events while they are still in its cache.
      if plan.threads > 1 { swap(&round, &handedOver) } else { ahead.finish() }
      rounds += 1
      guard rounds % 4 != 0 || progress(reached) else { break }
    }
    ahead.finish()
    handoff.restore(&analyzer.timeline)
    ahead.stop()
    if newClockStep == nil { analyzer.finish() }
    if let again = passWithoutClockStep() ?? secondPass() ?? passWithSettledTimes() {
      self = again
      return run(progress: progress)
    }
    return report()
  }

  /// Whether the logs can be read again with a corrected clock or order.
  private var mayReadAgain: Bool { firstPass == nil && analyzer.eventLog == nil && onDisk > 0 }

  /// A step that `ClockStepScout` has missed.
  private var newClockStep: (node: NodeID, step: ClockStep)? {
    mayReadAgain ? analyzer.timeline.newClockStep : nil
  }

  private func passWithoutClockStep() -> BatchRun? {
    guard let (node, step) = newClockStep else { return nil }
    var corrected = plan
    corrected.addClockStep(step, of: nodeNames[node])
    var probe = LogKindProbe(patterns.patterns)
    return BatchRun(corrected, patterns, found, input, &probe, tracing: subject)
  }

  /// Returns a second pass if this one found logs out of order or a clock change, otherwise nil.
  private func secondPass() -> BatchRun? {
    guard mayReadAgain, sources.allSatisfy(\.run.isOver),
      let shown = FirstPassResult(sources, analyzer)
    else { return nil }
    var probe = LogKindProbe(patterns.patterns)
    let again = BatchRun(
      plan, patterns, found, input, &probe, tracing: subject, after: shown,
      knownMembers: initialMembers)
    let isSame =
      again.sources.map(\.stream.files.count) == sources.map(\.stream.files.count)
      && again.discovery.skipped.count == discovery.skipped.count
      && again.sources.allSatisfy { $0.run.reader.clock.steps.allSatisfy(\.setting.isMeasured) }
    return isSame ? nil : again
  }

  /// Returns a pass with absolute times, if those relative to the end of the logs were needed before it was known.
  ///
  /// The status must stop at `--until`, and a trace must not be filled by the lines from before `--since`.
  private func passWithSettledTimes() -> BatchRun? {
    let isTraceFull = plan.since?.isRelative == true && analyzer.traces.contains { $0.dropped > 0 }
    guard plan.stopsAtUntil && plan.until?.isRelative == true || isTraceFull, onDisk > 0,
      sources.allSatisfy(\.run.isOver), let end = analyzer.lastAt?.milliseconds
    else { return nil }
    var settled = plan
    (settled.since, settled.until) = (plan.since?.settled(end), plan.until?.settled(end))
    var probe = LogKindProbe(patterns.patterns)
    return BatchRun(
      settled, patterns, found, input, &probe, tracing: subject, after: firstPass,
      knownMembers: initialMembers)
  }

  /// Extracts the events of one chunk into `slice` and interns their names.
  mutating func extractEvents(
    _ scannedChunk: ScannedChunk, of source: SourceID, into slice: ExtractedChunk
  ) {
    let index = Int(source.rawValue)
    let run = sources[index].run
    slice.source = source
    run.extractEvents(
      scannedChunk, names: analyzer.clusterState.names,
      routine: &analyzer.clusterState.routines[index],
      into: &slice.events)
    analyzer.clusterState.observations.record(run.pauses, of: run.node)
    slice.newest = run.newest
    slice.isLast = run.isOver
  }

  package struct Progress: Equatable, Sendable {
    package var bytes: Int64
    /// The fraction of the bytes on disk read so far, from 0 to 1, or nil if standard input makes the total unknown.
    package var share: Double?

    package init(bytes: Int64, share: Double?) {
      self.bytes = bytes
      self.share = share
    }
  }

  private var reached: Progress {
    let fromDisk = sources.reduce(0) { $0 + $1.run.fromDisk }
    let share = onDisk > 0 ? min(1, Double(fromDisk) / Double(onDisk)) : nil
    return Progress(bytes: sources.reduce(0) { $0 + $1.run.bytes }, share: share)
  }

  func texts() -> RecordRereader {
    var texts = RecordRereader()
    for source in sources {
      texts.add(source.run.id, files: source.stream.files, descriptors: source.descriptors)
    }
    return texts
  }

  func report() -> Facts {
    let transcripts = discovery.transcripts
    var options = plan
    let stored = discovery.podFiles.map { (file: $0, history: PodHistory(file: $0)) }
    let pods = plan.pods ?? stored.compactMap(\.history).max { $0.readAt < $1.readAt }
    options.pods = pods?.withErrors(plan, patterns)
    let registries = plan.asksNodes ? [] : discovery.registries
    // Instance lists can change which rows a query selects.
    let hasLists = !transcripts.isEmpty || !registries.isEmpty
    if hasLists { options.status = (plan.status ?? StatusQuery()).widened }
    let facts = FactsCollector(
      plan: options, nodeNames: nodeNames, patterns: patterns,
      sources: sources.map {
        FactsCollector.Source(
          $0.run, files: $0.stream.files, role: analyzer.clusterState.role(of: $0.run.node))
      },
      errors: discovery.errors, skipped: discovery.skipped, duplicates: discovery.duplicates,
      analyzer: analyzer, countsSkipped: true, savedLists: transcripts.map(\.path), search: search)
    var report = facts.report(texts())
    for (file, history) in stored where history == nil {
      report.inputProblems.append(.init(InputText(file.text), .unreadablePods))
    }
    let until = facts.instant(plan.until)?.milliseconds
    if !transcripts.isEmpty { report = report.applying(transcripts, until: until) }
    let answers = registries.map { (InputText($0.text), Registry(file: $0)) }
    report = report.applying(stored: answers, until: until, withFindings: plan.reportsDifferences)
    if hasLists { report.status = plan.status.flatMap { report.status?.selecting($0) } }
    report.clusters = discovery.clusters.map { $0.map { InputText($0) } }
    return report
  }
}
