import Analysis
import Arguments
import Glibc
import Pipeline
import Reports

/// `follow` as it runs for months: it wakes when logs are written to, looks for what is new, tells what changed, and keeps the
/// files of `-o` up to date.
///
/// What it does by itself takes a small part of a core, however much was found: what is dear is done the less often.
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
  /// Up to where all that was concluded has been told; nil where a state file does not say it.
  private var position: Int64?
  private var begins: LogBegins?
  /// Whether nobody was told anything before.
  private var isFirst = true
  /// Whether a state is there that knows no disturbances.
  private var isFromBefore = false

  private var notice: ServiceNotice
  /// How often everything is looked at though nothing is known to have happened.
  private var looks = Pace(least: 60_000, share: 3_000, longest: 600_000)
  private var lastGrowth = MonotonicClock.milliseconds
  private var lastSave = MonotonicClock.milliseconds
  /// When memory was last given back, and whether a report took some since.
  private var lastTrim = Int64.min / 2
  private var hasLeftovers = false
  private var outline = Pace(least: 40, share: 100)
  private var reports = Pace(least: 2_000, share: 100)
  /// When what lay there at the beginning had been read.
  private var caughtUp: Int64?
  /// Events that had been judged when it was last asked whether anything changed.
  private var judged = -1
  private var reported: Int?
  /// Rejected inputs that the user was already warned of.
  private var rejectedInputs: Set<String> = []
  /// Whether something came that only the files of `-o` show, or the end of what somebody knows.
  private var isDirty = true
  /// Whether there is anybody to see that.
  private var showsAll: Bool {
    options.outputs.contains { $0.path != nil } || !known.entries.isEmpty
  }
  /// Whether something is still to be told though nothing changed.
  private var owes = false
  private var toldWait: Int64?
  private var hasToldOfApplications = false
  private(set) var isOver = false

  private static let position = "told-position/1"
  /// From when on a restart reads each node's logs.
  private static let resumed = "read-from/1"
  /// How long before the newest line it begins to read, in ms: no rule looks back further.
  private static let lookback: Int64 = 6 * 3_600_000
  /// How long writes are gathered before they are read, in ms.
  private static let gathering: Int64 = 50
  /// How long it rests while nothing happens, in ms.
  private static let rest: Int64 = 1_000
  /// How often is asked what silence tells alone, in ms.
  private static let silence: Int64 = 5_000
  /// How often the place is saved while nothing is told, in ms.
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

  /// Keeps quiet about other things from now on.
  mutating func know(_ entries: [Report.Known]) {
    known.entries = entries
    reported = nil
  }

  /// Reads everything again where the patterns are others.
  mutating func beginAnew(with patterns: ExtractionPlan, hash: String) {
    guard hash != plan.patternsHash else { return }
    plan.patternsHash = hash
    let marked = run.marked
    run = LiveRun(plan, patterns, begins: run.begins)
    run.marked = marked
    change = .other
    reported = nil
  }

  /// Looks once, tells what is to be told, and rests until something happens.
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

  /// Gives back what reports took: where much was found, a third of the memory.
  private mutating func trim(_ now: Int64) {
    guard hasLeftovers, now - lastTrim >= FollowLoop.silence else { return }
    (hasLeftovers, lastTrim) = (false, now)
    Heap.trim()
  }

  /// Whether what lay there was read, and the last record of each log is known to be complete: before that a report would soon be
  /// followed by another one.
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
    // What a former run had told is only known once its logs are read again.
    if run.isUnmarked { owes = told.tell(report, known: known.present, session) }
    begins = LogBegins(report)
    save(now, isNews: told.isChanged)
    session.publish(whole)
    hasLeftovers = true
  }

  /// Says once that all there is are logs of applications: silence would pass for health.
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

  /// Remembers what was told, and up to where all is told.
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

  /// At the first start tells in one line what lies behind, or nothing of it where that is wanted.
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

  /// Takes for told what a former run had concluded: what it had told is in its state, but may have another name now.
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
    // Who writes a line often writes the next at once.
    Pause.milliseconds(FollowLoop.gathering)
    switch watch.wait(milliseconds: 0, or: run.descriptor) {
    case .nothing: break
    case .written(let more):
      files.formUnion(more)
      change = .written(files)
    case .other: change = .other
    }
  }

  /// Ends as `analyze` would; what is only concluded because somebody ends it is left to the next run where there will be one.
  ///
  /// Nil when that was before all that lay there was read: a report of a part would pass for one of the whole.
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

/// How often something may be done that becomes dearer with what was found: so that it takes a small share of the time.
struct Pace {
  /// Not more often than that, in ms.
  let least: Int64
  /// It takes one part in so many of the time.
  let share: Int64
  /// Nobody waits longer for it, in ms.
  var longest: Int64 = 30_000
  /// Nor longer for news.
  private static let longestForNews: Int64 = 5_000
  /// News may take so many times its share.
  private static let urgency: Int64 = 20

  private(set) var last = Int64.min / 2
  private(set) var cost: Int64 = 0

  /// Whether its time has come; `urgent` where somebody waits for it.
  func isDue(_ now: Int64, urgent: Bool = false) -> Bool {
    let rest = cost * share
    return now - last
      >= (urgent ? min(rest / Pace.urgency, Pace.longestForNews) : min(max(least, rest), longest))
  }

  /// Whether its time has come and so many ms have passed since the last time.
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
  /// Ends early when a signal comes.
  static func milliseconds(_ count: Int64) {
    _ = poll(nil, 0, Int32(count))
  }
}
