import Cluster
import Events
import Primitives

/// The evidence on whether a logged error without an explicit recovery line is still active at the end of the logs.
final class FinalErrorStatus {
  private let error: Finding
  private let logged: LoggedError
  private let state: NodeState
  private let cluster: ClusterState
  /// Time of the node's last line, or of its failed start.
  ///
  /// Lines after a failed start are no evidence of recovery.
  private let last: Instant
  /// Time of the last record with a known date of any writer with the same role.
  private let latest: Instant

  private let near = LoggedErrorRules.near
  private let settling = Tolerance.recovery
  private let quietAfterSingleMs = LoggedErrorRules.quietAfterSingleMs

  init(_ facts: ErrorFacts) {
    (error, logged, state) = (facts.error, facts.logged, facts.state)
    cluster = facts.context.cluster
    latest = facts.context.lastDated[cluster.role(of: facts.state.node)] ?? .distantPast
    last = facts.state.gaveUp(after: facts.error.began) ?? facts.state.lastSeen ?? .distantPast
  }

  /// True if the error and the node's last line have real timestamps that can be compared.
  private var isDated: Bool { !SyntheticTime.isOrder(max(error.ended, last).milliseconds) }

  private var log: LogKind { error.evidence.last?.log ?? .unknown }

  // MARK: over

  /// True for a few failed pushes in a long log, as every exiting subscriber leaves.
  ///
  /// They matter only in a short excerpt.
  var isFromEndedSubscriber: Bool {
    logged.isBrief && !logged.isError && logged.event == .pushFailed && !logged.isPasted
      && error.began - (state.firstSeen ?? last) > quietAfterSingleMs
  }

  var isRestarted: Bool { hasStarted && !isFromLastStart && !isUnwitnessed }

  /// True if the process that logged the error was replaced, even if the logs do not show that the next one came up.
  private var hasStarted: Bool {
    if state.started.contains(where: { $0.at > error.ended }) { return true }
    guard isDated else { return false }
    return state.processStart > error.ended && last - state.processStart > Tolerance.longestStart
      || state.failedAgain(after: error.ended) || state.wasLaunched(after: error.ended)
      || logged.isFromApplication && !endedLastStart && !awaitsStart
        && state.stopping.contains { $0.at >= error.ended && last - $0.at > 2 * near }
  }

  /// True if the error aborted the application's last start, so that later lines come from another process.
  private var endedLastStart: Bool {
    error.severity == .critical && isFromLastRun && state.launches.isUnderWay(at: error.ended)
      && state.stopping.contains { abs($0.at - error.ended) <= near }
  }

  /// True if the error is critical and the log ends during the next start, which therefore proves no fix.
  private var awaitsStart: Bool {
    error.severity == .critical && !isFromLastRun && state.hasLastStartWorked == false
      && !state.wasLaunched(after: error.ended)
  }

  private var isFromLastRun: Bool { state.launches.began.last.map { $0 <= error.ended } == true }

  /// True if an application's log ends while it cannot reach Nacos, but another application started successfully later.
  var isOverForOthers: Bool {
    isFromRunningApplication && logged.isNacosConnectionError
      && cluster.applications.compactMap { cluster.nodes[$0].launches.lastUp }.contains {
        $0 > last + near && !SyntheticTime.holds($0.milliseconds)
      }
  }

  private var silence: Int64 { logged.isLasting || !isDated ? 0 : last - error.ended }

  /// True if the node kept logging without this error for long enough to count as recovered.
  var isSilent: Bool {
    // A log that does not record starts may begin with one.
    let isAtBeginning =
      logged.isError && logged.suppressionConditions.contains(.starting)
      && error.ended <= (state.firstSeen ?? last) + settling
    // An error that repeats until its log ends at midnight continues in a file that was not read.
    let zone = Int64(cluster.clocks.zoneMinutes(of: state.node)) * 60_000
    let toMidnight = CivilCalendar.day - (error.ended.milliseconds + zone) % CivilCalendar.day
    let isCutOff =
      logged.isRepeated && toMidnight <= logged.repeatIntervalMs
      && !cluster.coverage.shows(log, on: state.node, at: error.ended + toMidnight, proof: .end)
        .isComplete
    return !isCutOff && !logged.needsLaterWrite
      && silence > (isAtBeginning ? min(logged.quietMs, 2 * settling) : logged.quietMs)
  }

  /// True if an application's last run logged a severe error that only a start or a request triggers.
  ///
  /// Hours of silence may then just mean that nobody tried again.
  var isUntried: Bool {
    if awaitsStart { return true }
    let isRare =
      error.severity == .critical && logged.isExplained
      && !logged.suppressionConditions.contains(.reconnected)
      && (!logged.endsOnReconnect || error.measured[.count] ?? 1 <= 5)
    return logged.isFromApplication && isFromLastRun && !lacksDay
      && silence < UnresolvedIssues.longAgo
      && (isRare || endedLastStart || silence < LoggedErrorRules.longBefore && logged.isOwnBug
        || logged.isReason && logged.suppressionConditions.contains(.offered))
  }

  /// True if the error comes from running the shell script on Windows, and Java came up at another start.
  var isFromWrongScript: Bool {
    guard state.triedShellOnWindows, SyntheticTime.holds(error.ended.milliseconds) else {
      return false
    }
    return isBesideStart || state.lastDated != nil
  }

  /// True if the error cannot be from the same day as the log that records the starts.
  var isFromEarlierDay: Bool { lacksDay && state.ranAndStopped(before: error.began - settling) }

  // MARK: not certain

  /// The value for `LoggedError.isOld`.
  var isOld: Bool { isDayInDoubt || latest > error.ended + UnresolvedIssues.longAgo }

  /// True if the error counts only when it persists, and began just before the logs end.
  ///
  /// Its recovery may follow the last line read.
  var isTooNew: Bool {
    (logged.mustPersist || logged.isMinor && !logged.isPasted) && error.severity > .notice
      && error.began > cluster.closing(of: cluster.role(of: state.node)) - near
  }

  /// True if the error needs a restart and came from the latest start.
  var isFromLastStart: Bool {
    logged.isLasting && isDated && state.isOfLastStart(error.ended)
  }

  /// True for a raft data error if the latest process's raft log was not read.
  ///
  /// Such errors survive a restart, and only that log shows recovery.
  var isUnwitnessed: Bool {
    logged.isLasting && log == .alipayJraft
      && !cluster.coverage.showsLastStart(in: log, of: state.node)
  }

  /// True if an ongoing error would have been logged again by now.
  var isOverdue: Bool {
    // Gaps between separate node problems are not a repeat interval.
    silence > near
      + (logged.suppressionConditions.contains(.disturbed) ? 0 : logged.repeatIntervalMs)
      // The error needs a restart, but it used to repeat and has stopped.
      || isDated && logged.repeatIntervalMs >= Tolerance.sameMoment
        && last - error.ended > logged.quietMs + quietAfterSingleMs
  }

  /// True if a running application lost a connection that it restores automatically, for less than a minute.
  private var isMomentary: Bool {
    isFromRunningApplication && logged.endsOnReconnect && error.ended - error.began < 2 * near
  }

  private var isFromRunningApplication: Bool { logged.hasHistory && state.ran(at: error.began) }

  /// True if the error may concern only single requests, or its log ends an hour before those of other applications.
  var mayBeNoTask: Bool {
    let isLesser = logged.hasHistory && error.severity < .critical
    return isFromRunningApplication && isLesser && !logged.endsOnReconnect
      || (isFromRunningApplication || isLesser) && latest > last + LoggedErrorRules.longBefore
  }

  /// True for an undated error next to a dated successful start, or to the timers of a running server.
  ///
  /// It may come from a much earlier failed start.
  private var isBesideStart: Bool {
    guard SyntheticTime.holds(error.ended.milliseconds) else { return false }
    return state.started.last.map { !SyntheticTime.holds($0.at.milliseconds) } == true
      || cluster.role(of: state.node) == .server && cluster.coverage.hasRegularLines(on: state.node)
  }

  /// True if the error has only a time of day and no other log dates it.
  ///
  /// Logs rotate only when written, so error.log may be days older than info.log.
  private var lacksDay: Bool {
    logged.isApartFromStarts && SyntheticTime.isTimeOfDay(error.ended.milliseconds)
  }

  private var isDayInDoubt: Bool {
    // Other logs continue for days after this one's last date.
    let mayBeGivenUp =
      logged.hasHistory && SyntheticTime.isTimeOfDay(error.ended.milliseconds)
      && !state.lastDated.happened(since: latest - 2 * UnresolvedIssues.longAgo)
    return !logged.isMinor && (lacksDay && !isSilent || mayBeGivenUp)
  }

  /// True if the servers' logs continue long after an application's fault, so that its state is unknown.
  private var endsLongBeforeServers: Bool {
    !cluster.isPrimary(state.node) && error.severity >= .warning
      && cluster.lastDated(of: cluster.servers).map {
        $0 - error.ended > LoggedErrorRules.longBefore
      } == true
  }

  /// The explanation for the user of why the error may already be over, or nil.
  var doubt: Bilingual? {
    if logged.hasHistory, logged.isMinor { return nil }
    if isDated, latest > (state.lastSeen ?? last) + UnresolvedIssues.longAgo {
      return ErrorWords.endedEarlier(node: "{node}")
    }
    if isUnwitnessed, hasStarted { return ErrorWords.unwitnessed }
    if isDayInDoubt { return ErrorWords.dayUnknown }
    if isBesideStart && state.lastStop == nil
      || SyntheticTime.isOrder(error.ended.milliseconds) && state.launches.lastUp != nil
    {
      return ErrorWords.mayBeOlder(node: "{node}")
    }
    if isSilent { return ErrorWords.untried }
    if endsLongBeforeServers { return ErrorWords.beforeServers(node: "{node}") }
    return isMomentary ? ErrorWords.momentary : nil
  }
}
