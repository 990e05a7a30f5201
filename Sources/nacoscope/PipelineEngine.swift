import Arguments
import Console
import Detectors
import Events
import Explaining
import Export
import Following
import Input
import NacosAPI
import Outputs
import Pipeline
import Primitives
import Remote

/// The production engine, which builds a `RunOptions` from the options and runs the pipeline.
///
/// It has no state. It is a class so that tests can override `analyze` to share reports.
class PipelineEngine: AnalysisEngine {
  /// How long the start waits for the first copy of a slow node before it goes on with the others, in ms.
  private static let startTimeoutMs: Int64 = 20_000

  var pcre2Version: String { Pattern.version }

  var rules: [CatalogEntry] { RuleCatalogEntries.all }
  var kinds: [CatalogEntry] { KindCatalogEntries.all }

  func mask(_ options: inout Options, _ processEnvironment: ProcessEnvironment) throws(UsageError)
    -> AddressMask
  {
    let patterns = try load(options)
    var plan = try plan(options, processEnvironment, patterns)
    if options.readsStandardInput {
      do throws(InputError) { plan.input.copy = try SpooledInput.spoolAll(plan.input) } catch {
        throw UsageError(RefusalWords.mask(source: error.source, reason: error.words))
      }
      options.inputCopy = plan.input.copy
    }
    return plan.mask(patterns.plan)
  }

  func analyze(_ options: Options, _ processEnvironment: ProcessEnvironment) throws(UsageError)
    -> Facts
  {
    let patterns = try loadValidated(options, processEnvironment)
    var plan = try plan(options, processEnvironment, patterns)
    plan.leavesOutOlder = true
    // A healthy instance has no finding or operation.
    plan.status =
      plan.status ?? (options.about ?? options.service).map { StatusQuery(what: InputText($0)) }
    let answers = AnswerMerge(&plan, options.api, processEnvironment)
    var run = BatchRun(plan, patterns.plan)
    let report = readAll(&run, options, processEnvironment)
    answers?.monitor.loggedNamespaces = { [namespaces = run.namespaces] in namespaces }
    answers?.monitor.readOnce()
    return answers?.applied(to: report) ?? report
  }

  func registry(_ options: Options, _ processEnvironment: ProcessEnvironment) throws(UsageError)
    -> Registry?
  {
    guard let api = options.api else { return nil }
    let monitor = RegistryMonitor(api, processEnvironment)
    let patterns = try load(options)
    var plan = try plan(options, processEnvironment, patterns)
    plan.sources.removeAll { $0.path == "-" }
    var run = BatchRun(plan, patterns.plan)
    _ = readAll(&run, options, processEnvironment)
    monitor.loggedNamespaces = { [namespaces = run.namespaces] in namespaces }
    monitor.readOnce()
    return monitor.registry
  }

  /// Runs the batch to its end or until `goesOn` returns false, showing progress if enabled.
  private func readAll(
    _ run: inout BatchRun, _ options: Options, _ processEnvironment: ProcessEnvironment,
    while goesOn: () -> Bool = { true }
  ) -> Facts {
    IneffectiveOptionWarnings.warn(options, nodes: Array(run.nodeNames), processEnvironment)
    let progress = ProgressLine(options, processEnvironment)
    let report = run.run { reached in
      progress.show(reached)
      return goesOn()
    }
    progress.clear()
    IneffectiveOptionWarnings.warn(options, limitsOn: report, processEnvironment)
    return report
  }

  func follow(_ options: Options, _ session: FollowSession) throws(UsageError) -> Facts? {
    let patterns = try loadValidated(options, session.processEnvironment)
    let plan = try plan(options, session.processEnvironment, patterns)
    if options.mirrors != nil, session.shouldStop() { return nil }
    var loop = try FollowLoop(plan, patterns.plan, session)
    while !loop.isOver {
      loop.step()
      if session.processEnvironment.reloads() {
        reload(&loop, options, session)
        loop.requestReport()
      }
    }
    return loop.finish()
  }

  /// Reloads patterns, known issues and alert receivers; an invalid file does not stop `follow`.
  private func reload(_ loop: inout FollowLoop, _ options: Options, _ session: FollowSession) {
    attemptReload(session, RunWords.patternsReloaded, or: RunWords.oldPatterns) {
      () throws(UsageError) in
      let patterns = try loadValidated(options, session.processEnvironment)
      loop.restart(with: patterns.plan, hash: patterns.hash)
    }
    if let file = options.knownFile {
      attemptReload(session, RunWords.reloaded(file: file), or: RunWords.oldKnownIssues) {
        () throws(UsageError) in
        loop.setKnownIssues(try KnownIssuesFile.entries(file, rules: rules.map(\.id)))
      }
    }
    let receivers = options.alerts.filter { $0.hasPrefix("@") }.map { String($0.dropFirst()) }
    guard let alarm = session.alarm, !receivers.isEmpty else { return }
    let file = receivers.joined(separator: ", ")
    attemptReload(session, RunWords.reloaded(file: file), or: RunWords.oldAlerts) {
      () throws(UsageError) in try alarm.reload(session.settings)
    }
  }

  /// Runs one reload step and prints `done`, or on failure the error followed by `stays`.
  private func attemptReload(
    _ session: FollowSession, _ done: Bilingual, or stays: Bilingual,
    _ read: () throws(UsageError) -> Void
  ) {
    do throws(UsageError) {
      try read()
      session.processEnvironment.printMessage(done)
    } catch {
      session.processEnvironment.printError(RunWords.both(first: error.message, second: stays))
    }
  }

  func wait(
    _ options: Options, _ processEnvironment: ProcessEnvironment, timeoutMs: Int64,
    until isMet: (Facts) -> Bool, onWait: (Facts) -> Void
  ) throws(UsageError) -> Facts {
    let deadline = MonotonicClock.milliseconds + timeoutMs
    let patterns = try loadValidated(options, processEnvironment)
    let plan = try plan(options, processEnvironment, patterns)
    let settings = options.followSettings(processEnvironment)
    return WaitLoop(plan, patterns.plan, settings, processEnvironment, deadline: deadline)
      .run(until: isMet, onWait: onWait)
  }

  func watch(_ options: Options, _ processEnvironment: ProcessEnvironment) throws(UsageError) {
    let patterns = try loadValidated(options, processEnvironment)
    let plan = try plan(options, processEnvironment, patterns)
    var loop = try WatchLoop(
      plan, patterns.plan, options.followSettings(processEnvironment), processEnvironment,
      OutputRenderer(options, processEnvironment).options(for: nil)
    ) { options.cluster?.complete(&$0) }
    loop.run()
  }

  func trace(_ options: Options, _ processEnvironment: ProcessEnvironment) throws(UsageError)
    -> TraceResult
  {
    let patterns = try loadValidated(options, processEnvironment)
    guard let subject = options.subject.flatMap(TraceSubject.init) else {
      throw UsageError(RunWords.noSubject)
    }
    let name = InputText(options.subject ?? "")
    let plan = try plan(options, processEnvironment, patterns)
    var run = BatchRun(plan, patterns.plan, tracing: subject)
    let report = readAll(&run, options, processEnvironment)
    let traced = run.traced(report)
    let similarNames =
      traced.rows.isEmpty ? report.names(similarTo: name, including: run.serviceNames) : []
    return TraceResult(
      rows: traced.rows, timelines: traced.timelines, report: report, similarNames: similarNames)
  }

  func events(
    _ options: Options, _ processEnvironment: ProcessEnvironment,
    _ body: @escaping (EventRow) -> Bool
  ) throws(UsageError) -> EventExportResult {
    let patterns = try loadValidated(options, processEnvironment)
    let plan = try plan(options, processEnvironment, patterns)
    var filter = options.events?.filter ?? EventLog.Filter()
    filter.subject = options.events?.about.flatMap(TraceSubject.init)
    filter.log = options.log
    filter.since = plan.since
    filter.until = plan.until
    let log = EventLog(patterns.plan, filter, body)
    var run = BatchRun(plan, patterns.plan, loggingTo: log)
    let report = readAll(&run, options, processEnvironment) { !log.isStopped }
    var outcome = EventExportResult(report: report)
    if !filter.withRoutine {
      outcome.routine = run.routine
      outcome.routine.requests -= log.extractedRequests
    }
    outcome.patterns = patterns.plan.patterns.definitions.map { ($0.id, $0.says) }
    return outcome
  }

  func explain(
    _ options: Options, _ processEnvironment: ProcessEnvironment, _ body: (Explanation) -> Bool
  ) throws(UsageError) -> [Facts.InputProblem] {
    let patterns = try loadValidated(options, processEnvironment, detail: .explaining)
    let run = ExplainRun(
      patterns.plan, log: options.log, layouts: try LayoutLoader.load(options, processEnvironment),
      spool: processEnvironment.spoolLocation)
    var problems: [Facts.InputProblem] = []
    var goesOn = true
    func emit(_ made: Explanation) -> Bool {
      if goesOn { goesOn = body(made) }
      return goesOn
    }
    let questions =
      processEnvironment.isConfined
      ? options.explainOperands.map(ExplainInput.text)
      : ExplainInput.of(options.explainOperands, exists: processEnvironment.exists)
    for question in questions where goesOn {
      do throws(InputError) {
        switch question {
        case .text(let text): run.explain(Array(text.utf8)) { _ = emit($0) }
        case .standardInput: try run.explainStandardInput(emit)
        case .file(let file): try run.explain(file: file, emit)
        case .place(let file, let line):
          guard let made = try run.explain(file: file, line: line) else {
            throw InputError(file, .noSuchLine(line))
          }
          _ = emit(made)
        }
      } catch {
        problems.append(Facts.InputProblem(InputText(error.source), .error(error.words)))
      }
    }
    return problems
  }

  func verify(
    _ report: Facts, _ options: Options, _ processEnvironment: ProcessEnvironment,
    in directories: [String]
  ) throws(UsageError) -> EvidenceVerification {
    let patterns = try load(options)
    let run = VerificationRun(try plan(options, processEnvironment, patterns), patterns.plan)
    return run.verify(report, root: options.root, directories: directories)
  }

  func files(_ options: Options, _ processEnvironment: ProcessEnvironment) throws(UsageError)
    -> SourceDiscovery
  {
    let patterns = try load(options)
    var whole = options
    (whole.since, whole.until) = (nil, nil)
    return try plan(whole, processEnvironment, patterns).discovery(patterns.plan)
  }

  func patterns(_ options: Options) throws(UsageError) -> [CatalogEntry] {
    try load(options, detail: .complete).plan.patterns.definitions.map { CatalogEntry($0) }
  }

  func checkPatterns(_ files: [String], _ options: Options) throws(UsageError) -> PatternCheckResult
  {
    let set = try load(options, files: files, detail: .complete).plan.patterns
    let check = PatternSampleChecker(set, thorough: true)
    let refused = set.definitions.reduce(0) { $0 + $1.refuses.count }
    return PatternCheckResult(
      patterns: set.count, samples: check.samples + refused,
      failures: check.errors.map(\.message), warnings: set.warnings.map(\.message))
  }

  private func load(
    _ options: Options, files: [String] = [], detail: PatternLoading.Detail = .matching
  ) throws(UsageError) -> (plan: ExtractionPlan, hash: String) {
    do throws(PatternLoading.Failure) {
      var patterns = try PatternLoading.load(
        paths: options.patternPaths + files, detail: detail)
      if let mask = options.mask { patterns.plan.onHost = { mask.learn(host: $0) } }
      return patterns
    } catch {
      switch error {
      case .unreadable(let path):
        throw UsageError(RefusalWords.patterns(path: path, reason: RunWords.cannotRead))
      case .file(let error): throw UsageError(error.message)
      }
    }
  }

  /// Loads the patterns and rejects user files whose samples fail.
  ///
  /// The test suite covers the samples of the shipped files.
  private func loadValidated(
    _ options: Options, _ processEnvironment: ProcessEnvironment,
    detail: PatternLoading.Detail = .matching
  ) throws(UsageError) -> (plan: ExtractionPlan, hash: String) {
    let patterns = try load(options, detail: detail)
    let set = patterns.plan.patterns
    if options.verbosity != .quiet {
      for warning in set.warnings { processEnvironment.printMessage(warning.message) }
    }
    let given = Set(set.definitions.filter { !$0.isBuiltIn }.map(\.file))
    var failures: [Bilingual] = []
    for file in given.sorted() {
      failures += PatternSampleChecker(set, file: file).errors.map(\.message)
    }
    guard failures.isEmpty else {
      throw UsageError(
        failures.dropFirst().reduce(failures[0]) { $0 + Bilingual("\n") + $1 })
    }
    return patterns
  }

  private func plan(
    _ options: Options, _ processEnvironment: ProcessEnvironment,
    _ patterns: (plan: ExtractionPlan, hash: String)
  ) throws(UsageError) -> RunOptions {
    var plan = RunOptions()
    plan.layouts = try LayoutLoader.load(options, processEnvironment)
    plan.input = processEnvironment.spoolLocation
    plan.input.copy = options.inputCopy
    if options.showsProgress, options.readsStandardInput {
      let line = ProgressLine(options, processEnvironment)
      line.show(BatchRun.Progress(bytes: 0, share: nil))
      plan.input.progress = { line.show(BatchRun.Progress(bytes: $0, share: nil)) }
    }
    plan.listsAllCauses = options.outputs.contains { $0.kind == .reportData }
    plan.countsInstances = options.outputs.contains { $0.format == .metrics }
    plan.answersQuestions = options.question != nil || options.overMs != nil
    plan.listsTimelyChanges = plan.listsAllCauses || plan.answersQuestions || options.hasAppendix
    plan.status = options.status?.query
    plan.askedNames = [options.service, options.about].compactMap(\.self)
    plan.stopsAtUntil = options.status != nil
    plan.version = Nacoscope.version
    plan.patternsHash = patterns.hash
    plan.sources = options.sources.map { source in
      var argument = SourceArgument(node: source.node, path: source.location)
      argument.copy = source.copy.map { Path(Path(source.location), temporaryFile: $0) }
      (argument.failure, argument.isConfined) = (source.failure, processEnvironment.isConfined)
      return argument
    }
    let now = Instant(processEnvironment.now * 1_000)
    plan.fetchedPeriod =
      now - options.remoteSettings(processEnvironment).maxAgeMinutes * 60_000..<now
    plan.hasUnfetchedLogs = options.sources.contains(where: \.lacksOlderLogs)
    if let bytes = processEnvironment.environment("NACOSCOPE_TEST_LEAD_BYTES").flatMap(Int64.init) {
      plan.leadBytes = bytes
    }
    plan.sourceLocations = options.sources.map {
      Facts.Source(
        node: $0.node.map { InputText($0) },
        location: InputText(processEnvironment.absolutePath($0.location)))
    }
    if let mirrors = options.mirrors {
      let timeoutMs = options.status?.timeoutMs
      // On a terminal, a login may need longer.
      let isUnlimited = timeoutMs == nil && processEnvironment.errIsTerminal
      let deadline = MonotonicClock.milliseconds + (timeoutMs ?? PipelineEngine.startTimeoutMs)
      mirrors.synchronize(deadline: isUnlimited ? .max : deadline) {
        processEnvironment.signal() != 0
      }
      plan.setRemoteSources(mirrors.sources)
    }
    plan.typed = options.rerunArguments + options.sources.map(\.typed).filter { !$0.isEmpty }
    plan.filters = options.filters
    plan.pods = options.pods
    plan.wait = options.waitMilliseconds
    if let retentionMs = options.retentionMs { plan.retentionMs = retentionMs }
    plan.threads = options.threads
    plan.redacts = options.redacts
    plan.only = Set(options.only)
    plan.skip = Set(options.skip)
    plan.machineZone = options.machineZoneMinutes
    for zone in options.zones {
      plan.zones[zone.node ?? ""] = zone.minutesEast
      plan.zoneChanges[zone.node ?? ""] = zone.data?.zoneChanges
    }
    for (node, ahead) in options.clocks { plan.clocks[node] = Int32(clamping: ahead) }
    for (rule, key, value) in options.limits {
      plan.limits.append((rule, key, try PipelineEngine.limit(rule, key, value)))
    }
    plan.since = options.since.map(PipelineEngine.bound)
    plan.until = options.until.map(PipelineEngine.bound)
    if plan.hasTimeOfDay, !options.follows {
      do throws(InputError) { try plan.spoolStreams(patterns.plan) } catch {
        throw UsageError(ConsoleWords.at(place: error.source, reason: error.words))
      }
    }
    guard plan.settleTimes(patterns.plan) else { throw UsageError(RunWords.noDates) }
    return plan
  }

  /// Validates a `--limit` and parses its value as a number or a duration in ms.
  private static func limit(
    _ rule: String, _ key: String, _ value: String
  ) throws(UsageError) -> Int64 {
    let known = Rule(rawValue: rule)?.descriptor.limits ?? []
    guard known.contains(where: { $0.key == key }) else {
      let keys = known.map(\.key)
      throw UsageError(
        keys.isEmpty
          ? RefusalWords.noLimits(rule: rule)
          : RefusalWords.noSuchLimit(rule: rule, key: key, keys: Language.list(keys)))
    }
    guard let number = Int64(value) ?? DurationArgument.milliseconds(value), number > 0 else {
      throw UsageError(RefusalWords.noNumber(rule: rule, key: key, value: value))
    }
    return number
  }

  private static func bound(_ word: TimeArgument) -> RunOptions.TimeBound {
    switch word {
    case .instant(let milliseconds): .instant(Instant(milliseconds))
    case .local(let milliseconds): .local(milliseconds)
    case .before(let milliseconds): .beforeEnd(milliseconds)
    case .timeOfDay(let milliseconds): .timeOfDay(milliseconds)
    }
  }
}
