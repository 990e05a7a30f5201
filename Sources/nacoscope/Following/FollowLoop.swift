import Analysis
import Arguments
import Glibc
import Pipeline
import Reports

/// The main loop of `follow`: waits for log writes, reads new lines, reports changes and updates the `-o` files.
///
/// It may run for months. Expensive steps run less often, so they use a small share of a core however many findings
/// there are.
struct FollowLoop: ~Copyable {
  private let options: Options
  private let session: FollowSession
  private var plan: Plan
  private var run: LiveRun
  private var watch = ChangeWatch()
  private var change = ChangeWatch.Outcome.other
  private var told: ToldFindings
  private var known: KnownFindings
  private var state: StateDirectory?
  /// The log time up to which all findings have been reported; nil if the state file has none.
  private var position: Int64?
  private var begins: LogBegins?
  /// True until the first report of a run that started without saved state.
  private var isFirst = true
  /// Whether the saved state comes from a release that did not track node problems.
  private var isFromBefore = false

  private var notice: ServiceNotice
  /// Schedules the full rescans that run even without a file change notification.
  private var looks = Pace(least: 60_000, share: 3_000, longest: 600_000)
  private var lastGrowth = MonotonicClock.milliseconds
  private var lastSave = MonotonicClock.milliseconds
  /// When freed memory was last returned to the system.
  private var lastTrim = Int64.min / 2
  private var hasLeftovers = false
  private var outline = Pace(least: 40, share: 100)
  private var reports = Pace(least: 2_000, share: 100)
  /// When the run finished reading the logs that existed at startup.
  private var caughtUp: Int64?
  /// The number of events analysed at the last check for changes.
  private var judged = -1
  private var reported: Int?
  /// Rejected inputs that the user was already warned of.
  private var rejectedInputs: Set<String> = []
  /// Whether new input may have changed the `-o` files or expired a known issue.
  private var isDirty = true
  /// Whether there are `-o` files or known issues, which need updating even if no finding changed.
  private var showsAll: Bool {
    options.outputs.contains { $0.path != nil } || !known.entries.isEmpty
  }
  /// Whether changes from an earlier report still have to be printed.
  private var owes = false
  private var toldWait: Int64?
  private var hasToldOfApplications = false
  private(set) var isOver = false

  private static let position = "told-position/1"
  /// The state section with the time from which a restart reads each node's logs.
  private static let resumed = "read-from/1"
  /// How long before the newest line reading starts, in ms; no rule looks back further.
  private static let lookback: Int64 = 6 * 3_600_000
  /// How long writes are gathered before they are read, in ms.
  private static let gathering: Int64 = 50
  /// The sleep interval when idle, in ms.
  private static let rest: Int64 = 1_000
  /// How often to check for findings when no new events arrive, in ms.
  private static let silence: Int64 = 5_000
  /// How often the position is saved when there is nothing to report, in ms.
  private static let saving: Int64 = 60_000

  init(
    _ plan: Plan, _ patterns: ExtractionPlan, _ options: Options, _ session: FollowSession
  ) throws(UsageError) {
    self.options = options
    self.session = session
    self.plan = plan
    notice = ServiceNotice(session.surroundings.environment)
    state = try options.stateDirectory.map { directory throws(UsageError) in
      try StateDirectory(directory, session.surroundings)
    }
    let sections = state?.sections ?? [:]
    told = ToldFindings(decoding: sections[ToldFindings.section] ?? [])
    told.isForPrograms = options.writesJSONLines
    known = KnownFindings(session.known, decoding: sections[KnownFindings.section])
    position = Int64(String(decoding: sections[FollowLoop.position] ?? [], as: UTF8.self))
    begins = sections[LogBegins.section].flatMap { LogBegins(decoding: $0) }
    if let position, let begins { told.former = (position, begins) }
    isFirst = sections.isEmpty
    isFromBefore = position == nil && !sections.isEmpty
    if options.since == nil {
      self.plan.resumed = sections[FollowLoop.resumed].flatMap { LogBegins(decoding: $0) }?.begins
      let pause = position.map { max(0, WallClock.milliseconds - $0) } ?? 0
      self.plan.lookback = FollowLoop.lookback + pause
    }
    run = LiveRun(self.plan, patterns, mark: position)
    Ineffective.tell(options, nodes: run.nodeNames, session.surroundings)
    if session.surroundings.errIsTerminal, options.talk != .quiet {
      let count = run.nodeNames.count { !$0.isEmpty }
      session.surroundings.remark(
        count == 0
          ? RunWords.waiting : count == 1 ? RunWords.watchingOne : RunWords.watching(count: count))
    }
  }

  /// Replaces the list of known issues to suppress.
  mutating func know(_ entries: [Report.Known]) {
    known.entries = entries
    reported = nil
  }

  /// Rereads all logs if the patterns have changed.
  mutating func beginAnew(with patterns: ExtractionPlan, hash: String) {
    guard hash != plan.patternsHash else { return }
    plan.patternsHash = hash
    let marked = run.marked
    run = LiveRun(plan, patterns, begins: run.begins)
    run.marked = marked
    change = .other
    reported = nil
  }

  /// Runs one iteration: polls the logs, reports changes and waits for more input.
  mutating func step() {
    let now = MonotonicClock.milliseconds
    notice.isAlive(now)
    look(now)
    if hasSettled(now) { tell(now) }
    session.alarm?.turn()
    if let idle = options.untilIdleMilliseconds, !run.hasMore, now - lastGrowth >= idle {
      isOver = true
    }
    if run.isOver || session.stops() { isOver = true }
    guard !isOver, !run.hasMore else { return }
    trim(now)
    rest(now)
  }

  /// Returns freed report memory to the system: a third of the total with many findings.
  private mutating func trim(_ now: Int64) {
    guard hasLeftovers, now - lastTrim >= FollowLoop.silence else { return }
    (hasLeftovers, lastTrim) = (false, now)
    Heap.trim()
  }

  /// Whether the existing logs have been read and the last record of each is known to be complete.
  ///
  /// An earlier report would soon be outdated.
  private mutating func hasSettled(_ now: Int64) -> Bool {
    guard run.hasCaughtUp else { return false }
    let since = caughtUp ?? now
    caughtUp = since
    return now - since > LiveRun.quiet
  }

  private mutating func look(_ now: Int64) {
    var written: Set<Path>?
    if watch.isComplete, !looks.isDue(now), !run.hasOtherSources {
      switch change {
      case .nothing: written = []
      case .written(let files): written = files
      case .other: break
      }
    }
    if written == nil { looks.begin(now) }
    let session = session
    let hasGrown = run.look(
      now: now, wall: WallClock.milliseconds, written: written,
      isPressed: { MonotonicClock.milliseconds - now > 500 || session.stops() })
    if hasGrown {
      lastGrowth = now
      isDirty = true
    }
    if written == nil {
      watch.watch(run.directories)
      if !hasGrown { looks.end() }
    }
    if let wait = run.raisedWait, wait != toldWait {
      toldWait = wait
      let seconds = wait / 1_000
      session.surroundings.remark(RunWords.waitsLonger(seconds: seconds))
    }
  }

  private mutating func tell(_ now: Int64) {
    let isQuiet = run.judgedCount == judged && !(isDirty && showsAll)
    let pause = isQuiet ? FollowLoop.silence : 0
    guard outline.isDue(now, after: pause) || owes else { return }
    judged = run.judgedCount
    let present = outline.time { run.outline }
    let isNews = present != reported || owes
    guard isNews || isDirty && showsAll else { return save(now, isNews: false) }
    guard reports.isDue(now, urgent: isNews) else { return }
    reports.begin(MonotonicClock.milliseconds)
    defer { reports.end() }
    let (whole, report) = known.part(run.report())
    isDirty = now - lastGrowth < FollowLoop.rest
    reported = present
    warnOfRejectedInput(in: whole)
    tellOfApplications(in: whole)
    adoptPast(beside: report)
    passOverPast(report)
    // The findings that the previous run reported are known only after its logs have been reread.
    if run.isUnmarked { owes = told.tell(report, known: known.present, session) }
    begins = LogBegins(report)
    save(now, isNews: told.isChanged)
    session.publish(whole)
    hasLeftovers = true
  }

  /// Warns once if there are only application logs, since no output would look like a healthy cluster.
  private mutating func tellOfApplications(in report: Report) {
    guard !hasToldOfApplications, report.hasNoRecords,
      report.skipped.contains(where: { $0.reason == .clientLog })
    else { return }
    hasToldOfApplications = true
    session.surroundings.remark(RunWords.onlyApplications)
  }

  /// Rejected input yields no findings, which would otherwise look like a healthy cluster.
  private mutating func warnOfRejectedInput(in report: Report) {
    for trouble in report.troubles
    where trouble.isRejection && rejectedInputs.insert(trouble.source).inserted {
      let reason = (en: trouble.says.en, zh: trouble.says.zh)
      session.surroundings.remark(RunWords.at(place: trouble.source, reason: reason))
    }
  }

  /// Saves the reported findings and the position, after a change or when the save interval has passed.
  private mutating func save(_ now: Int64, isNews: Bool) {
    guard state != nil, isNews || now - lastSave >= FollowLoop.saving, run.isUnmarked else {
      return
    }
    lastSave = now
    if !owes { position = run.reached }
    write()
  }

  private mutating func write() {
    guard state != nil else { return }
    session.alarm?.keep()
    told.isChanged = false
    var sections = [ToldFindings.section: told.encoded]
    sections[KnownFindings.section] = known.encoded
    sections[LogBegins.section] = begins?.encoded
    if let position {
      sections[FollowLoop.position] = Array(String(position).utf8)
      let begins = run.begins(before: position, atMost: FollowLoop.lookback)
      sections[FollowLoop.resumed] = LogBegins(begins: begins).encoded
    }
    state?.file.write(sections)
  }

  /// On the first start, summarises past findings in one line, or suppresses them for `--from now`.
  private mutating func passOverPast(_ report: Report) {
    guard isFirst else { return }
    isFirst = false
    if options.followsFromNow {
      told.adopt(report)
    } else if options.untilIdleMilliseconds == nil, !options.writesJSONLines {
      let language = session.surroundings.language
      let counts = told.foldPast(report).map { severity, count in
        "\(count) \(language.pick(severity.text))"
      }
      guard !counts.isEmpty else { return }
      let line = language.pick(RunWords.problemsOver(counts: Language.list(counts)))
      _ = session.surroundings.offer(Array(line.utf8))
    }
  }

  /// Marks the previous run's findings as reported, since their ids may differ from those in the saved state.
  private mutating func adoptPast(beside report: Report) {
    if let report = run.marked { told.adopt(known.told(of: report)) }
    run.marked = nil
    if isFromBefore { told.adoptDisturbances(of: report) }
    isFromBefore = false
  }

  private mutating func rest(_ now: Int64) {
    let isBusy = now - lastGrowth < LiveRun.quiet + FollowLoop.rest
    var longest = isBusy ? FollowLoop.gathering : owes ? LiveRun.quiet : FollowLoop.rest
    if let alarm = session.alarm { longest = alarm.rest(atMost: longest) }
    change = watch.wait(milliseconds: Int32(longest), or: run.descriptor)
    guard case .written(var files) = change else { return }
    // Writes often come in bursts.
    Pause.milliseconds(FollowLoop.gathering)
    switch watch.wait(milliseconds: 0, or: run.descriptor) {
    case .nothing: break
    case .written(let more):
      files.formUnion(more)
      change = .written(files)
    case .other: change = .other
    }
  }

  /// Completes the analysis as `analyze` would and returns the final report.
  ///
  /// After a signal with `--state`, findings that arise only from the shutdown are left to the next run. Returns nil if
  /// stopped before the existing logs were read, since a partial report would look complete.
  consuming func finish() -> Report? {
    let isStopped = session.surroundings.signal() != 0
    notice.isStopping()
    guard run.hasCaughtUp || !session.stops() else {
      withExtendedLifetime(state) { session.alarm?.finish() }
      return nil
    }
    let (whole, report) = known.part(run.finish(now: MonotonicClock.milliseconds))
    tellOfApplications(in: whole)
    adoptPast(beside: report)
    if !(isStopped && state != nil) {
      owes = told.tell(report, known: known.present, isLast: true, session)
      if !owes { position = report.span.to.map { $0 + 1 } }
      begins = LogBegins(report, isFinal: !owes)
    }
    write()
    withExtendedLifetime(state) { session.alarm?.finish() }
    return whole
  }
}

/// Limits how often a task of growing cost runs, so that it uses only a small share of the time.
struct Pace {
  /// The minimum interval between runs, in ms.
  let least: Int64
  /// The ratio of the interval to the task's duration: 100 allows the task 1 % of the time.
  let share: Int64
  /// The maximum interval between runs, in ms.
  var longest: Int64 = 30_000
  /// The maximum interval between urgent runs, in ms.
  private static let longestForNews: Int64 = 5_000
  /// The factor by which urgent runs may exceed their share of the time.
  private static let urgency: Int64 = 20

  private(set) var last = Int64.min / 2
  private(set) var cost: Int64 = 0

  /// Whether the task should run now; `urgent` shortens the interval.
  func isDue(_ now: Int64, urgent: Bool = false) -> Bool {
    let rest = cost * share
    return now - last
      >= (urgent ? min(rest / Pace.urgency, Pace.longestForNews) : min(max(least, rest), longest))
  }

  /// Whether the task is due and at least `pause` ms have passed since its last run.
  func isDue(_ now: Int64, after pause: Int64) -> Bool { now - last >= pause && isDue(now) }

  mutating func begin(_ now: Int64) { last = now }

  mutating func end() { cost = MonotonicClock.milliseconds - last }

  mutating func time<Value>(_ body: () -> Value) -> Value {
    begin(MonotonicClock.milliseconds)
    defer { end() }
    return body()
  }
}

enum Pause {
  /// Sleeps for `count` ms or until a signal arrives.
  static func milliseconds(_ count: Int64) {
    _ = poll(nil, 0, Int32(count))
  }
}
