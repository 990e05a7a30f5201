/// Decides whether a logged error without an explicit recovery line is still active at the end of the logs.
struct ErrorAtEnd {
  private let error: Finding
  private let logged: LoggedFault
  private let state: NodeState
  private let world: World
  /// Time of the node's last line, or of its failed start.
  ///
  /// Lines after a failed start are no evidence of recovery.
  private let last: Instant
  /// Time of the last record with a known date on any node.
  private let latest: Instant

  private let near = LoggedErrorRules.near
  private let settling = LoggedErrorRules.settling
  private let restAfterOne = LoggedErrorRules.restAfterOne

  /// Returns the errors with their final healed state and certainty.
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
      // The error cannot be from the same day as the log that records the starts.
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

  /// True if the error and the node's last line have real timestamps that can be compared.
  private var isDated: Bool { !Undated.isOrder(max(error.ended, last).milliseconds) }

  private var log: LogKind { error.evidence.last?.log ?? .unknown }

  // MARK: over

  /// True for a few failed pushes in a long log, as every exiting subscriber leaves.
  ///
  /// They matter only in a short excerpt.
  private var isOfEndedSubscriber: Bool {
    logged.isBrief && !logged.isError && logged.event == .pushFailed && !logged.isPasted
      && error.began - (state.firstSeen ?? last) > restAfterOne
  }

  private var isRestarted: Bool { hasStarted && !isOfLastStart && !isUnwitnessed }

  /// True if the process that logged the error was replaced, even if the logs do not show that the next one came up.
  private var hasStarted: Bool {
    if state.started.contains(where: { $0.at > error.ended }) { return true }
    guard isDated else { return false }
    return state.born > error.ended && last - state.born > NodeState.longestStart
      || state.failedAgain(behind: error.ended) || state.wasLaunched(behind: error.ended)
      || logged.isOfClient && !endedLastStart && !awaitsStart
        && state.stopping.contains { $0.at >= error.ended && last - $0.at > 2 * near }
  }

  /// True if the error aborted the application's last start, so that later lines come from another process.
  private var endedLastStart: Bool {
    error.severity == .critical && isOfLastRun && state.launches.isUnderWay(at: error.ended)
      && state.stopping.contains { abs($0.at - error.ended) <= near }
  }

  /// True if the error is critical and the log ends during the next start, which therefore proves no fix.
  private var awaitsStart: Bool {
    error.severity == .critical && !isOfLastRun && state.hasLastStartWorked == false
      && !state.wasLaunched(behind: error.ended)
  }

  private var isOfLastRun: Bool { state.launches.began.last.map { $0 <= error.ended } == true }

  /// True if an application's log ends while it cannot reach Nacos, but another application started successfully later.
  private var isOverForOthers: Bool {
    isOfRunning && logged.isOfConnection
      && world.allNodes.compactMap { world.state(of: $0).launches.lastUp }.contains {
        $0 > last + near && !Undated.holds($0.milliseconds)
      }
  }

  private var silence: Int64 { logged.isLasting || !isDated ? 0 : last - error.ended }

  /// True if the node kept logging without this error for long enough to count as recovered.
  private var isSilent: Bool {
    // A log that does not record starts may begin with one.
    let isAtBeginning =
      logged.isError && logged.excuses.contains(.starting)
      && error.ended <= (state.firstSeen ?? last) + settling
    // An error that repeats until its log ends at midnight continues in a file that was not read.
    let zone = Int64(world.zoneMinutes(of: state.node)) * 60_000
    let toMidnight = Civil.day - (error.ended.milliseconds + zone) % Civil.day
    let isCutOff =
      logged.isRepeated && toMidnight <= logged.rhythm
      && state.end(of: log) < error.ended + toMidnight
    return !isCutOff && silence > (isAtBeginning ? min(logged.rest, 2 * settling) : logged.rest)
  }

  /// True if an application's last run logged a severe error that only a start or a request triggers.
  ///
  /// Hours of silence may then just mean that nobody tried again.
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

  /// True if the error counts only when it persists, and began just before the logs end.
  ///
  /// Its recovery may follow the last line read.
  private var isTooNew: Bool {
    (logged.hasToLast || logged.isSlight && !logged.isPasted) && error.severity > .notice
      && error.began > world.closing - near
  }

  /// True if the error needs a restart and came from the latest start.
  private var isOfLastStart: Bool {
    logged.isLasting && isDated && state.isOfLastStart(error.ended)
  }

  /// True for a raft data error if the latest process's raft log was not read.
  ///
  /// Such errors survive a restart, and only that log shows recovery.
  private var isUnwitnessed: Bool { logged.isLasting && log == .alipayJraft && !state.isRead(log) }

  /// True if an ongoing error would have been logged again by now.
  private var isOverdue: Bool {
    // Gaps between separate node problems are not a repeat interval.
    silence > near + (logged.excuses.contains(.disturbed) ? 0 : logged.rhythm)
      // The error needs a restart, but it used to repeat and has stopped.
      || isDated && logged.rhythm >= 1_000 && last - error.ended > logged.rest + restAfterOne
  }

  /// True if a running application lost a connection that it restores automatically, for less than a minute.
  private var isMomentary: Bool {
    isOfRunning && logged.mayPass && error.ended - error.began < 2 * near
  }

  private var isOfRunning: Bool { logged.isOfHistory && state.ran(at: error.began) }

  /// True if the error may concern only single requests, or its log ends an hour before those of other applications.
  private var mayBeNoTask: Bool {
    let isLesser = logged.isOfHistory && error.severity < .critical
    return isOfRunning && isLesser && !logged.mayPass
      || (isOfRunning || isLesser) && latest > last + LoggedErrorRules.longBefore
  }

  /// True for an undated error next to a dated successful start.
  ///
  /// It may come from a much earlier failed start.
  private var isBesideStart: Bool {
    Undated.holds(error.ended.milliseconds)
      && state.started.last.map { !Undated.holds($0.at.milliseconds) } == true
  }

  /// True if the error has only a time of day and no other log dates it.
  ///
  /// Logs rotate only when written, so error.log may be days older than info.log.
  private var lacksDay: Bool {
    logged.isApartFromStarts && Undated.isTimeOfDay(error.ended.milliseconds)
  }

  private var isDayInDoubt: Bool {
    // Other logs continue for days after this one's last date.
    let mayBeGivenUp =
      logged.isOfHistory && Undated.isTimeOfDay(error.ended.milliseconds)
      && latest > (state.lastDated ?? .distantPast) + 2 * OpenEnds.longAgo
    return !logged.isSlight && (lacksDay && !isSilent || mayBeGivenUp)
  }

  /// The explanation for the user of why the error may already be over, or nil.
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
