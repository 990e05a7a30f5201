/// How a logged error stands when the logs end, of which no line has said that it is over.
struct ErrorAtEnd {
  private let error: Finding
  private let logged: LoggedFault
  private let state: NodeState
  private let world: World
  /// The last line of its node; what a process writes behind the start that it gave up shows nothing to be over.
  private let last: Instant
  /// When any node last wrote on a day that is known.
  private let latest: Instant

  private let near = LoggedErrorRules.near
  private let settling = LoggedErrorRules.settling
  private let restAfterOne = LoggedErrorRules.restAfterOne

  /// The errors with whether each is over, and how sure that is.
  static func judged(_ errors: [Finding], _ world: World) -> [Finding] {
    let latest = world.lastDated ?? .distantPast
    return errors.map { judged($0, latest: latest, world) }
  }

  private static func judged(_ error: Finding, latest: Instant, _ world: World) -> Finding {
    guard var logged = error.logged, let node = error.affected.first, !node.isNone else {
      return error
    }
    let state = world.state(of: node)
    let seen = state.lastSeen ?? .distantPast
    logged.isOfHistory =
      logged.isOfClient && !logged.isPasted
      && (world.allNodes.count > 1 || state.launches.lastUp != nil
        || seen - (state.firstSeen ?? seen) > LoggedErrorRules.restAfterOne)
    var error = error
    error.logged = logged
    guard error.healed != true else { return error }
    let last = state.gaveUp(behind: error.began) ?? seen
    return Self(
      error: error, logged: logged, state: state, world: world, last: last, latest: latest
    ).judged
  }

  private var judged: Finding {
    var error = error
    if isOfEndedSubscriber {
      error.healed = true
    } else if isTooNew {
      (error.severity, error.verdict) = (.notice, .likely)
    } else if isRestarted || isSilent && !isUntried || isOverForOthers {
      error.healed = true
    } else if isBesideStart, state.triedShellOnWindows {
      (error.healed, error.severity) = (true, .notice)
    } else if lacksDay, state.ranAndStopped(before: error.began - settling) {
      // Nobody wrote it on the day of the log that tells of starts.
      error.healed = true
    } else {
      error.logged?.doubt = doubt
      error.logged?.isOld = isDayInDoubt || latest > error.ended + OpenEnds.longAgo
      if !error.isRemark,
        isOverdue || isOfLastStart || isUnwitnessed || mayBeNoTask || error.logged?.doubt != nil
      {
        error.verdict = min(error.verdict, .likely)
      }
    }
    return error
  }

  /// A line without a date says nothing of when others were written.
  private var isDated: Bool { !Undated.isOrder(max(error.ended, last).milliseconds) }

  private var log: LogKind { error.evidence.last?.log ?? .unknown }

  // MARK: over

  /// Each subscriber that ends leaves a few pushes unanswered: they are news only to whoever brings little else.
  private var isOfEndedSubscriber: Bool {
    logged.isBrief && !logged.isError && logged.event == .pushFailed && !logged.isPasted
      && error.began - (state.firstSeen ?? last) > restAfterOne
  }

  private var isRestarted: Bool { hasStarted && !isOfLastStart && !isUnwitnessed }

  /// Of a few logs it may not be known that the next process came up: the one that failed is gone all the same.
  private var hasStarted: Bool {
    if state.started.contains(where: { $0.at > error.ended }) { return true }
    guard isDated else { return false }
    return state.born > error.ended && last - state.born > NodeState.longestStart
      || state.failedAgain(behind: error.ended) || state.wasLaunched(behind: error.ended)
      || logged.isOfClient && !endedLastStart && !awaitsStart
        && state.stopping.contains { $0.at >= error.ended && last - $0.at > 2 * near }
  }

  /// Whether an application gave up its last start for it: who writes on is another process.
  private var endedLastStart: Bool {
    error.severity == .critical && isOfLastRun && state.launches.isUnderWay(at: error.ended)
      && state.stopping.contains { abs($0.at - error.ended) <= near }
  }

  /// Whether it is grave, and the only start behind it breaks off with the log: that shows nothing to be mended.
  private var awaitsStart: Bool {
    error.severity == .critical && !isOfLastRun && state.hasLastStartWorked == false
      && !state.wasLaunched(behind: error.ended)
  }

  private var isOfLastRun: Bool { state.launches.began.last.map { $0 <= error.ended } == true }

  /// Whether the log of a running application ends while it has lost Nacos, and another application came up behind that.
  private var isOverForOthers: Bool {
    isOfRunning && logged.isOfConnection
      && world.allNodes.compactMap { world.state(of: $0).launches.lastUp }.contains {
        $0 > last + near && !Undated.holds($0.milliseconds)
      }
  }

  private var silence: Int64 { logged.isLasting || !isDated ? 0 : last - error.ended }

  /// Whether its node wrote on without it for long enough.
  private var isSilent: Bool {
    // A log that does not tell of starts may begin with one.
    let isAtBeginning =
      logged.isError && logged.excuses.contains(.starting)
      && error.ended <= (state.firstSeen ?? last) + settling
    // What went on until midnight, where its log ends, goes on in a file that was not read.
    let zone = Int64(world.zoneMinutes(of: state.node)) * 60_000
    let toMidnight = Civil.day - (error.ended.milliseconds + zone) % Civil.day
    let isCutOff =
      logged.isRepeated && toMidnight <= logged.rhythm
      && state.end(of: log) < error.ended + toMidnight
    return !isCutOff && silence > (isAtBeginning ? min(logged.rest, 2 * settling) : logged.rest)
  }

  /// Whether the last run of an application logged a grave fault that comes only with a start or a request: then a silence of hours may only
  /// mean that nobody tried again.
  private var isUntried: Bool {
    if awaitsStart { return true }
    let isRare =
      error.severity == .critical && logged.isExplained && !logged.excuses.contains(.reconnected)
      && (!logged.mayPass || error.measured["count"] ?? 1 <= 5)
    return logged.isOfClient && isOfLastRun && !lacksDay && silence < OpenEnds.longAgo
      && (isRare || endedLastStart || silence < LoggedErrorRules.longBefore && logged.isOwnBug
        || logged.isReason && logged.excuses.contains(.offered))
  }

  // MARK: not certain

  /// It counts only as it lasts, and began just before the logs end: what excuses it may stand behind the last line that was read.
  private var isTooNew: Bool {
    (logged.hasToLast || logged.isSlight && !logged.isPasted) && error.severity > .notice
      && error.began > world.closing - near
  }

  /// What only a restart ends is not ended by the start that it came with.
  private var isOfLastStart: Bool {
    logged.isLasting && isDated && state.isOfLastStart(error.ended)
  }

  /// What is wrong in the data of raft outlasts a start: only the raft log of the last process says that it is over.
  private var isUnwitnessed: Bool { logged.isLasting && log == .alipayJraft && !state.isRead(log) }

  /// Whether it should have been logged again by now.
  private var isOverdue: Bool {
    // The pauses between several disturbances are no rhythm.
    silence > near + (logged.excuses.contains(.disturbed) ? 0 : logged.rhythm)
      // Only a restart ends it, but it came again and again, and ceased.
      || isDated && logged.rhythm >= 1_000 && last - error.ended > logged.rest + restAfterOne
  }

  /// Whether a running application lacked for less than a minute a connection that it makes anew by itself.
  private var isMomentary: Bool {
    isOfRunning && logged.mayPass && error.ended - error.began < 2 * near
  }

  private var isOfRunning: Bool { logged.isOfHistory && state.ran(at: error.began) }

  /// Whether it may be a matter of single requests, or the other applications wrote on for an hour behind its log.
  private var mayBeNoTask: Bool {
    let isLesser = logged.isOfHistory && error.severity < .critical
    return isOfRunning && isLesser && !logged.mayPass
      || (isOfRunning || isLesser) && latest > last + LoggedErrorRules.longBefore
  }

  /// A line without a date may be of a start that failed long before the one that runs.
  private var isBesideStart: Bool {
    Undated.holds(error.ended.milliseconds)
      && state.started.last.map { !Undated.holds($0.at.milliseconds) } == true
  }

  /// A log is rotated only when it is written again: error.log may be days older than the info.log beside it.
  private var lacksDay: Bool {
    logged.isApartFromStarts && Undated.isTimeOfDay(error.ended.milliseconds)
  }

  private var isDayInDoubt: Bool {
    // The others were written for days behind the last date of this one.
    let mayBeGivenUp =
      logged.isOfHistory && Undated.isTimeOfDay(error.ended.milliseconds)
      && latest > (state.lastDated ?? .distantPast) + 2 * OpenEnds.longAgo
    return !logged.isSlight && (lacksDay && !isSilent || mayBeGivenUp)
  }

  /// Why it may be over.
  private var doubt: Bilingual? {
    if logged.isOfHistory, logged.isSlight { return nil }
    if isDated, latest > (state.lastSeen ?? last) + OpenEnds.longAgo {
      return ErrorWords.endedEarlier(node: "{node}")
    }
    if isUnwitnessed, hasStarted { return ErrorWords.unwitnessed }
    if isDayInDoubt { return ErrorWords.dayUnknown }
    if isBesideStart && state.lastStop == nil
      || Undated.isOrder(error.ended.milliseconds) && state.launches.lastUp != nil
    {
      return ErrorWords.mayBeOlder(node: "{node}")
    }
    if isSilent { return ErrorWords.untried }
    return isMomentary ? ErrorWords.momentary : nil
  }
}
