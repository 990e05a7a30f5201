package import Arguments
import Console
package import Events
import Input
import NacosAPI
package import Outputs
package import Pipeline
import Primitives
import Remote

/// The main loop of `follow`: waits for log writes, reads new lines, reports changes and updates the `-o` files.
///
/// It may run for months. Messages come from a report of what is open or recent, and only the files have the older
/// results. Expensive steps run less often, so they use a small fraction of a core however many findings there are.
/// Only what may raise an alarm gets more.
package struct FollowLoop: ~Copyable {
  private let session: FollowSession
  private var settings: FollowSettings { session.settings }
  private let live: LiveSession
  private var reporter: FollowReporter
  private var known: KnownIssueFilter
  private var state: StateDirectory?
  /// The log time up to which all findings have been reported; nil if the state file has none.
  private var position: Int64?
  private var begins: LogStartTimes?
  private var tasks: OpenTasks

  private var notice: SystemdNotifier
  private var lastSave = MonotonicClock.milliseconds
  private var trims = AdaptiveThrottle(minIntervalMs: 500, share: 100, maxIntervalMs: 5_000)
  private var hasLeftovers = false
  private var outline = AdaptiveThrottle(minIntervalMs: 40, share: 100)
  private var reports = AdaptiveThrottle(minIntervalMs: 2_000, share: 100)
  private var alarms = AlarmPace()
  /// The number of events analysed at the last check for alarms.
  private var checkedEventCount = -1
  private var files = AdaptiveThrottle(
    minIntervalMs: 0, share: 100, maxUrgentIntervalMs: FollowLoop.metricsIntervalMs)
  /// The last report and the results that it lacks, until the `-o` files have been written from them.
  private var unpublished: (recent: Facts, finished: FinishedResults)?
  /// The number of events analysed at the last check for changes.
  private var analyzedEventCount = -1
  /// The number of events analysed at the last report.
  private var reportedEventCount = -1
  /// The hashes of the snapshot behind the last report; nil if something else calls for a new one.
  private var reported: (hash: Int, troubleHash: Int)?
  /// The last report, kept while time alone may make one of its messages due.
  private var awaitedReport: Facts?
  /// Rejected inputs that the user was already warned of.
  private var rejectedInputs: Set<InputText> = []
  /// The unreadable paths that were named, which the end of the run does not repeat.
  private var namedPaths: Set<InputText> = []
  /// Whether new input may have changed the `-o` files or expired a known issue.
  private var isDirty = true
  /// Whether there are `-o` files or known issues, which need updating even if no finding changed.
  private var showsAll: Bool { settings.hasFiles || !known.entries.isEmpty }
  /// Whether changes from an earlier report still have to be printed.
  private var hasPendingChanges = false
  private var connectionReporter: ConnectionReporter
  private var announcedWaitMs: Int64?
  /// The number of reads of the registry at the last check, the hash of their result, and whether any had an answer.
  private var answers = (readCount: 0, fingerprint: 0, hasAny: false)
  private var hasCheckedNodeNames = false
  private var hasCheckedLimits = false
  private var hasNamedOlderLogs = false
  private var progress: ProgressLines?
  package private(set) var isOver = false

  private static let position = "told-position/1"
  /// How often to check for findings when no new events arrive, in ms.
  private static let idleCheckMs: Int64 = 5_000
  private static let maxIdleCheckMs: Int64 = 30_000
  /// How often the log time reached so far is saved to the state file when there is nothing to report, in ms.
  private static let saveIntervalMs: Int64 = 60_000
  /// How often metrics are rewritten while the logs are silent, in ms; an old file then means that `follow` is stuck.
  private static let metricsIntervalMs: Int64 = 15_000

  package init(_ plan: RunOptions, _ patterns: ExtractionPlan, _ session: FollowSession)
    throws(UsageError)
  {
    let settings = session.settings
    self.session = session
    connectionReporter = ConnectionReporter(session)
    progress = ProgressLines(settings, session.processEnvironment)
    var plan = plan
    notice = SystemdNotifier(session.processEnvironment.environment)
    state = try settings.stateDirectory.map { directory throws(UsageError) in
      try StateDirectory(directory, session.processEnvironment)
    }
    let sections = state?.sections ?? [:]
    known = KnownIssueFilter(session.known, decoding: sections[KnownIssueFilter.section])
    position = Int64(String(decoding: sections[FollowLoop.position] ?? [], as: UTF8.self))
    begins = sections[LogStartTimes.section].flatMap { LogStartTimes(decoding: $0) }
    tasks = sections[OpenTasks.section].flatMap { OpenTasks(decoding: $0) } ?? OpenTasks()
    reporter = FollowReporter(session, sections: sections, position: position, begins: begins)
    plan.followsFrom = position.map { Instant($0) } ?? .distantFuture
    live = LiveSession(
      plan, patterns, settings, session.processEnvironment, mark: position,
      differences: sections[RegistryMonitor.stateSection])
    nameUnreadablePaths()
    if live.monitor == nil, live.run.hasOnlyUnsupportedSources {
      isOver = true
      return
    }
    if plan.streams.all.isEmpty { checkNodeNames() }
    let isService = settings.runsAsService(session.processEnvironment)
    if session.processEnvironment.errIsTerminal || isService, settings.verbosity != .quiet {
      let zone = RFC3339.offset(minutes: live.monitor?.registry.zoneMinutes ?? 0)
      let asking = settings.api.map {
        FollowWords.asking(seconds: $0.intervalMs / 1_000, zone: zone)
      }
      let activity =
        switch live.run.nodeCount {
        case 0: asking ?? FollowWords.waiting
        case 1: FollowWords.watchingOne
        case let count: FollowWords.watching(count: count)
        }
      session.processEnvironment.printMessage(
        isService ? activity : FollowWords.stoppable(activity: activity))
    }
  }

  /// Warns once of options that name no node; the nodes of a stream are known only after its backlog.
  private mutating func checkLimits(against facts: Facts) {
    guard !hasCheckedLimits, !facts.nodes.isEmpty else { return }
    hasCheckedLimits = true
    settings.checkLimits(facts)
  }

  /// Says once that older logs were left unread, since silence would look like a healthy cluster.
  private mutating func nameOlderLogs(of facts: Facts) {
    guard !hasNamedOlderLogs, let note = facts.olderLogsNote else { return }
    hasNamedOlderLogs = true
    if settings.verbosity != .quiet { session.processEnvironment.printMessage(note) }
  }

  private mutating func checkNodeNames() {
    guard !hasCheckedNodeNames else { return }
    hasCheckedNodeNames = true
    settings.checkNodeNames(Array(live.run.nodeNames))
  }

  /// Replaces the list of known issues to suppress.
  package mutating func setKnownIssues(_ entries: [Facts.KnownIssue]) {
    known.entries = entries
    reported = nil
  }

  /// Makes the next step report any changes and update the `-o` files, however recently the last one did.
  package mutating func requestReport() {
    isDirty = true
    outline.reset()
    reports.reset()
    files.reset()
  }

  /// Rereads all logs if the patterns have changed.
  package mutating func restart(with patterns: ExtractionPlan, hash: String) {
    if live.restart(with: patterns, hash: hash) { reported = nil }
  }

  /// Runs one iteration: polls the logs, reports changes and waits for more input.
  package mutating func step() {
    let now = MonotonicClock.milliseconds
    notice.notifyAlive(now)
    pollLogs(now)
    nameUnreadablePaths()
    if live.run.hasCaughtUp { reportConnections() }
    if live.run.hasSettled(now: now), live.monitor?.hasSettled != false { reportChanges(now) }
    publishIfDue()
    session.alarm?.poll()
    if let idle = settings.untilIdleMilliseconds, live.isIdle(for: idle, now: now) {
      isOver = true
    }
    if live.run.isOver || session.shouldStop() { isOver = true }
    // A monitor that could never log in has nothing to watch, and only a restart gives it a new Secret.
    // One that is refused later raises an alert.
    if !settings.hasLogs, !answers.hasAny, answers.readCount > 0,
      live.monitor?.isBusy == false, live.monitor?.isLoginImpossible == true
    {
      isOver = true
    }
    guard !isOver, !live.run.hasMore else { return }
    trim(now)
    waitForChanges()
  }

  /// Returns the memory freed after a report to the system; with many findings it is a third of the process's memory.
  private mutating func trim(_ now: Int64) {
    guard hasLeftovers, trims.isDue(now) else { return }
    hasLeftovers = false
    trims.time { ProcessMemory.trim() }
  }

  private mutating func reportConnections() {
    let members = live.monitor?.registry.connections(session.processEnvironment.language) ?? []
    let hasChanged = connectionReporter.update(
      disconnected: live.disconnected + members.filter { $0.state == .lost },
      among: live.connections + members, wall: WallClock.milliseconds,
      report: { [live] in live.report() })
    if hasChanged { reported = nil }
  }

  /// Whether a node has never been connected, so that the saved extent of the previous run must stay as it is.
  private var lacksNode: Bool { live.run.gapStart == .min }

  /// Advances the saved position, but not into a time for which a node's lines are still to come.
  private mutating func advancePosition(to time: Int64?) {
    if !lacksNode { position = time.map { min($0, live.run.gapStart ?? .max) } }
  }

  private mutating func pollLogs(_ now: Int64) {
    let wasOutdated = live.run.isOutdated
    if live.poll(now: now, shouldStop: session.shouldStop) { isDirty = true }
    live.run.findLaggingNodes(now: now, wall: WallClock.milliseconds)
    if wasOutdated, !live.run.isOutdated { (reported, isDirty) = (nil, true) }
    if let monitor = live.monitor, monitor.readCount != answers.readCount {
      let fingerprint = monitor.registry.fingerprint
      if fingerprint != answers.fingerprint { reported = nil }
      let hasAny = answers.hasAny || !monitor.registry.answering.isEmpty
      (answers, isDirty) = ((monitor.readCount, fingerprint, hasAny), true)
    }
    if let wait = live.run.raisedWait, wait != announcedWaitMs {
      announcedWaitMs = wait
      let seconds = wait / 1_000
      session.processEnvironment.printMessage(FollowWords.waitsLonger(seconds: seconds))
    }
  }

  /// The pause between checks without new events; it grows, because most timeouts expire soon after the last line.
  private static func idlePauseMs(afterSilenceMs silenceMs: Int64) -> Int64 {
    min(max(idleCheckMs, silenceMs / 4), maxIdleCheckMs)
  }

  private mutating func publishIfDue() {
    guard let (recent, finished) = unpublished,
      files.isDue(MonotonicClock.milliseconds, urgent: true)
    else { return }
    unpublished = nil
    files.begin(MonotonicClock.milliseconds)
    session.publish(known.matched(finished.completing(recent)))
    files.end()
    hasLeftovers = true
  }

  private var hasNewLines: Bool { live.run.judgedCount != reportedEventCount }

  /// Looks for what may raise an alarm, which costs much less than a snapshot with its open operations.
  private mutating func checkAlarms(_ now: Int64) {
    guard live.run.judgedCount != checkedEventCount, alarms.isCheckDue(now) else { return }
    checkedEventCount = live.run.judgedCount
    let start = MonotonicClock.milliseconds
    let hash = live.run.alarmHash
    alarms.record(fingerprint: hash, at: now, costMs: MonotonicClock.milliseconds - start)
  }

  private mutating func reportChanges(_ now: Int64) {
    if live.run.plan.countsInstances, now - reports.last >= Self.metricsIntervalMs {
      isDirty = true
    }
    let isQuiet = live.run.judgedCount == analyzedEventCount && !(isDirty && showsAll)
    let pause =
      isQuiet && reported != nil ? FollowLoop.idlePauseMs(afterSilenceMs: now - live.lastGrowth) : 0
    let canForget = live.run.isForgettingDue && live.run.isPastCheckpoint && !hasPendingChanges
    checkAlarms(now)
    let awaitsAlarm = reporter.awaitsAlarm(hasNewLines: hasNewLines) || hasPendingChanges
    let isAlarming = alarms.isReportDue(now, isAwaited: awaitsAlarm)
    let mayReport =
      reports.isDue(now, urgent: true) && (outline.isDue(now, after: pause) || hasPendingChanges)
    guard mayReport || canForget || isAlarming else { return }
    let start = MonotonicClock.milliseconds
    analyzedEventCount = live.run.judgedCount
    let present = outline.time { live.run.snapshot() }
    alarms.record(fingerprint: present.alarmHash, at: now)
    checkedEventCount = analyzedEventCount
    let isNews = present.hash != reported?.hash || hasPendingChanges
    // Any line may show the end of an unknown task.
    let needsUpdate =
      reporter.needsUpdate(hasNewLines: hasNewLines) || hasNewLines && !tasks.unknown.isEmpty
    guard isNews || isDirty && showsAll || needsUpdate || canForget || isAlarming else {
      save(now, isNews: false)
      progress?.print(live.run.newestTimestamps)
      return
    }
    // A busy cluster always has notices and successful operations, so they cannot go on exceeding the share.
    let isTrouble = present.troubleHash != reported?.troubleHash || hasPendingChanges
    let isUrgent = isNews && (isTrouble || !reports.isOverdrawn)
    guard canForget || isAlarming || reports.isDue(now, urgent: isUrgent) else { return }
    reports.begin(MonotonicClock.milliseconds)
    defer {
      reports.end()
      alarms.recordReport(from: start, to: MonotonicClock.milliseconds)
    }
    let isUnchanged = !isNews && !isDirty && analyzedEventCount == reportedEventCount
    if !isUnchanged { awaitedReport = nil }
    let isReused = awaitedReport != nil
    let analyzed = awaitedReport ?? live.report(reusing: present)
    let awaited = awaitedNodes()
    let (completed, whole, diagnosis) = diagnose(analyzed, mayEndTasks: awaited.isEmpty)
    let report = diagnosis.facts
    isDirty = now - live.lastGrowth < LiveSession.idleMs
    reported = (present.hash, present.troubleHash)
    reportedEventCount = analyzedEventCount
    if live.run.nodeCount > 0 { checkNodeNames() }
    checkLimits(against: report)
    nameOlderLogs(of: report)
    warnOfRejectedInput(in: whole.facts)
    connectionReporter.recordOutages(in: whole.facts)
    adoptPast(beside: report)
    let moment = moment(of: report, reached: live.run.reached, awaiting: awaited)
    reporter.summarizePast(diagnosis, at: moment)

    // The findings that the previous run reported are known only after its logs have been reread.
    if live.run.isPastCheckpoint {
      hasPendingChanges = reporter.reportChanges(diagnosis, known: known.present, at: moment)
    }
    if !lacksNode { begins = LogStartTimes(report) }
    awaitedReport = reporter.needsUpdate(hasNewLines: false) ? analyzed : nil
    save(now, isNews: reporter.isChanged || tasks.isChanged)
    if showsAll, !isReused { unpublished = (completed, live.run.finishedResults) }
    if live.run.isPastCheckpoint, !hasPendingChanges { live.run.markReported(whole) }
    hasLeftovers = true
    progress?.print(live.run.newestTimestamps)
  }

  /// The nodes whose lines are still to come, or all if some that have come are not yet analysed in order.
  private func awaitedNodes(isLast: Bool = false) -> [InputText] {
    let late =
      live.run.isOutdated
      ? Array(live.run.nodeNames.dropFirst()) : live.run.overdueNodes(isLast: isLast)
    return (live.disconnected.map(\.node) + late).distinct.map { InputText($0) }
  }

  /// Compares a report with the earlier tasks, and returns it with those that it cannot show, and its diagnoses.
  private mutating func diagnose(_ analyzed: Facts, mayEndTasks: Bool) -> (
    report: Facts, whole: Diagnosis, reported: Diagnosis
  ) {
    let (whole, reported) = known.partition(analyzed)
    let lost = lacksNode ? nil : begins.map(LogStartTimes(analyzed).periods)
    tasks.update(
      reported, lost: lost ?? [], mayEnd: mayEndTasks && live.run.isPastCheckpoint,
      states: live.instanceStates)
    guard !tasks.unknown.isEmpty else { return (analyzed, whole, reported) }
    var report = analyzed
    report.inputProblems += tasks.problems(in: analyzed)
    let diagnoses = known.partition(report)
    return (report, diagnoses.whole, diagnoses.reported)
  }

  /// Names each path that cannot be read once, without waiting for a report, which needs logs.
  private mutating func nameUnreadablePaths() {
    for error in live.run.unreadablePaths {
      let source = InputText(error.source)
      guard namedPaths.insert(source).inserted else { continue }
      let reason =
        error.isUnsupportedFormat ? error.words : FollowWords.waitsForPath(problem: error.words)
      session.processEnvironment.printMessage(Facts.InputProblem(source, .error(reason)))
    }
  }

  /// Prints the input problems of the final report, except those that `nameUnreadablePaths` has printed.
  private func printInputProblems(of report: Facts) {
    guard settings.verbosity != .quiet else { return }
    let named = live.run.unreadablePaths.filter { namedPaths.contains(InputText($0.source)) }
    for problem in report.inputProblems
    where !(problem.isDoubt && rejectedInputs.contains(problem.source))
      && !named.contains(where: {
        InputText($0.source) == problem.source && problem.reason == .error($0.words)
      })
    {
      session.processEnvironment.printMessage(problem)
    }
  }

  /// Warns once about each rejected input and incomplete copy or answer, whose lack of findings would look like a healthy cluster.
  private mutating func warnOfRejectedInput(in report: Facts) {
    for problem in report.inputProblems
    where
      (problem.isRejection || problem.isFullTable || problem.isDoubt || problem.isUnsupportedFormat
      || RemoteSource.isAddress(problem.source.unredacted))
      && !namedPaths.contains(problem.source) && rejectedInputs.insert(problem.source).inserted
    {
      let parts = [problem.source.message, problem.message]
      session.processEnvironment.printMessage(parts.joined(separator: Bilingual(": ", "：")))
    }
  }

  /// Saves the reported findings and the position, after a change or when the save interval has passed.
  private mutating func save(_ now: Int64, isNews: Bool) {
    guard state != nil, isNews || now - lastSave >= FollowLoop.saveIntervalMs,
      live.run.isPastCheckpoint
    else {
      return
    }
    lastSave = now
    if !hasPendingChanges { advancePosition(to: live.run.reached) }
    write()
  }

  private mutating func write() {
    guard state != nil else { return }
    session.alarm?.savePending()
    var sections = reporter.save()
    sections[KnownIssueFilter.section] = known.encoded
    sections[LogStartTimes.section] = begins?.encoded
    (sections[OpenTasks.section], tasks.isChanged) = (tasks.encoded, false)
    sections[RegistryMonitor.stateSection] = live.monitor?.registry.lastingDifferences.json
    sections[FollowLoop.position] = position.map { Array(String($0).utf8) }
    state?.file.write(sections)
  }

  private mutating func adoptPast(beside report: Facts) {
    let checkpoint = live.run.checkpointReport.map { known.previouslyReported(of: $0) }
    live.run.checkpointReport = nil
    reporter.adopt(
      checkpoint: checkpoint, beside: report,
      disconnected: live.disconnected.map { InputText($0.node) }, unknownIDs: tasks.unknownIDs)
  }

  private func moment(
    of report: Facts, reached: Int64, awaiting nodes: [InputText], isLast: Bool = false
  ) -> FollowMoment {
    FollowMoment(
      of: report, reached: reached, isLast: isLast, disconnected: nodes,
      unknownIDs: tasks.unknownIDs,
      retentionMs: live.run.plan.retentionMs)
  }

  private func waitForChanges() {
    let isPending = hasPendingChanges || unpublished != nil
    let longest = isPending ? LiveRun.quietMs : LiveSession.idleMs
    live.wait(atMostMs: session.alarm?.sleepMs(atMost: longest) ?? longest)
  }

  /// Completes the analysis as `analyze` would and returns the final report.
  ///
  /// After a signal with `--state`, findings that arise only from the shutdown are left to the next run. Returns nil if
  /// stopped before the existing logs were read, since a partial report would look complete.
  package consuming func finish() -> Facts? {
    let isStopped = session.processEnvironment.signal() != 0
    notice.notifyStopping()
    guard live.hasReadOnce && live.monitor?.readCount != 0 || !session.shouldStop() else {
      withExtendedLifetime(state) { session.alarm?.finish() }
      return nil
    }
    let reached = live.run.reached
    let (analyzed, earlierTasks) = (live.finish(), tasks)
    let awaited = awaitedNodes(isLast: true)
    let (recent, _, diagnosis) = diagnose(analyzed, mayEndTasks: awaited.isEmpty)
    let report = diagnosis.facts
    checkNodeNames()
    checkLimits(against: report)
    nameOlderLogs(of: report)
    adoptPast(beside: report)
    let moment = moment(of: report, reached: reached, awaiting: awaited, isLast: true)
    if !(isStopped && state != nil) {
      hasPendingChanges = reporter.reportChanges(diagnosis, known: known.present, at: moment)
      if !hasPendingChanges { advancePosition(to: report.span.to.map { $0 + 1 }) }
      if !lacksNode {
        begins = LogStartTimes(report, isFinal: !hasPendingChanges && live.run.gapStart == nil)
      }
    } else {
      tasks = earlierTasks
    }
    reporter.printSummary(of: diagnosis, at: moment)
    write()
    withExtendedLifetime(state) { session.alarm?.finish() }
    let whole = known.matched(live.run.finishedResults.completing(recent))
    printInputProblems(of: whole)
    return whole
  }
}
