import Cluster
import Events
import Primitives

/// The rest of the analysis, indexed once for the triage of all errors.
final class ErrorContext {
  let cluster: ClusterState
  let problemIndex: NodeProblemIndex
  var nodeProblems: [NodeProblem] { problemIndex.all }
  /// The findings of other rules, without and with an operation.
  private let findings: (standing: [Finding], judged: [Finding])
  /// The service names and instance addresses that each node problem affected, by its index.
  private(set) lazy var affectedByProblem = NodeProblemFinder.affected(
    by: problemIndex, findings.standing + findings.judged, cluster.names)
  let others: OtherFindingsIndex
  let starts: StartStopErrorClassifier
  /// The instances that stay listed without heartbeats.
  let ghosts: Set<InstanceID>
  /// The findings about instances that a node removed on waking.
  let sleeps: [Finding]
  /// The writers that have logged more sleeps than short pauses, which are then short sleeps.
  let sleepers: Set<[NodeID]>
  let failedCalls: [NodeID: [FailedCalls]]
  /// Time of the last record with a known date among the servers, and among the applications.
  private(set) var lastDated: [WriterRole: Instant] = [:]
  let hasSeveralApplications: Bool
  /// The errors that can explain a failed start, by application.
  private(set) var startFailures: [[NodeID]: [Finding]] = [:]
  /// The start of the last successful update of an instance that each node executed; filled only if an error needs it.
  private(set) var lastUpdates: [NodeID: Instant] = [:]
  /// The critical errors of each writer that no line has ended, sorted by their last line.
  let criticalErrors: [[NodeID]: [Finding]]
  /// The servers' merged errors; set before the last stage.
  var serverErrors: [Finding] = []
  /// The number of `serverErrors` that began in each span of `Tolerance.retryGap`.
  private lazy var serverErrorCounts = Dictionary(
    serverErrors.borrowed.map { ($0.began.milliseconds / Tolerance.retryGap, 1) },
    uniquingKeysWith: +)

  init(
    _ errors: [Finding], standing: [Finding], judged: [Finding], problems: [NodeProblem],
    _ cluster: ClusterState
  ) {
    self.cluster = cluster
    problemIndex = NodeProblemIndex(problems)
    findings = (standing, judged)
    criticalErrors = Dictionary(
      grouping: errors.borrowed.filter { $0.severity == .critical && $0.healed != true },
      by: \.affected
    ).mapValues { $0.sorted { $0.ended < $1.ended } }
    others = OtherFindingsIndex(
      [standing, judged].flatMap { $0.borrowed.filter { $0.severity >= .warning } })
    starts = StartStopErrorClassifier(errors, cluster)
    failedCalls = Dictionary(grouping: standing.compactMap(\.calls), by: \.consumer)
    ghosts = Set(standing.borrowed.filter { $0.rule == .ghostInstance }.map(\.subject.instance))
    sleeps = standing.borrowed.filter { $0.rule == .instanceExpired && $0.variant == .slept }
    let pauses = errors.borrowed.filter {
      $0.logged?.resource == .stall || $0.logged?.isSleep == true
    }
    sleepers = Set(
      Dictionary(grouping: pauses, by: \.affected).filter { _, all in
        2 * all.count { $0.logged?.isSleep == true } > all.count
      }.keys)
    hasSeveralApplications = cluster.applications.count > 1
    lastDated[.server] = cluster.lastDated(of: cluster.servers)
    lastDated[.application] = cluster.lastDated(of: cluster.applications)
    guard
      errors.borrowed.contains(where: {
        $0.logged?.suppressionConditions.contains(.updated) == true
      })
    else { return }
    for operation in cluster.operations.all
    where operation.opener.kind == .update && operation.status == 200 {
      guard let period = operation.executed ?? operation.requested else { continue }
      lastUpdates[period.node] = max(period.from, lastUpdates[period.node] ?? .distantPast)
    }
  }

  /// The number of `serverErrors` that began within about a minute of this moment.
  func serverErrorCount(near moment: Instant) -> Int {
    let span = moment.milliseconds / Tolerance.retryGap
    return (span - 1...span + 1).reduce(0) { $0 + serverErrorCounts[$1, default: 0] }
  }

  /// Fills `startFailures` from errors whose final status is known.
  func indexStartFailures(_ errors: [Finding]) {
    startFailures = Dictionary(
      grouping: errors.borrowed.filter {
        $0.logged.map { $0.isFromApplication && $0.isError && $0.isSevere && !$0.isBareEndOfStart }
          == true
      }, by: \.affected)
  }
}

/// One logged error in its context: the conditions that disposition rules test.
final class ErrorFacts {
  let error: Finding
  let logged: LoggedError
  let context: ErrorContext
  /// The state of the server or application that logged the error.
  let state: NodeState

  /// Number of errors of one kind that count as flooding an application's log.
  private static let floodCount: Int64 = 200

  /// Number of refused requests in one episode that show a program rather than a person.
  private static let repeatedRequests: Int64 = 3

  /// Returns nil for a finding that is not a logged error.
  init?(_ error: Finding, _ context: ErrorContext) {
    guard let logged = error.logged, let node = error.affected.first, !node.isNone else {
      return nil
    }
    self.error = error
    self.logged = logged
    self.context = context
    state = context.cluster.nodes[node]
  }

  /// Whether the error is still active.
  ///
  /// A reason that is logged no more counts for as long as the failure that it caused.
  private(set) lazy var status: FinalErrorStatus = {
    let own = FinalErrorStatus(self)
    guard logged.isExplained, logged.isSevere, own.isSilent, !own.isRestarted else { return own }
    return causedFailures.map(FinalErrorStatus.init).first { !$0.isSilent && !$0.isRestarted }
      ?? own
  }()

  /// The critical errors that followed from this one, and ended with it.
  private var causedFailures: [ErrorFacts] {
    let period = error.began...max(error.began, error.ended) + LoggedErrorRules.near
    let all = context.criticalErrors[error.affected, default: []]
    return all[all.partitioningIndex { $0.ended >= period.lowerBound }...]
      .prefix { $0.ended <= period.upperBound }.filter { $0.logged?.follows(logged) == true }
      .compactMap { ErrorFacts($0, context) }
  }

  var isOver: Bool { error.healed == true }

  /// The value for `LoggedError.hasHistory`.
  var hasHistory: Bool {
    let seen = state.lastSeen ?? .distantPast
    return logged.isFromApplication && !logged.isPasted
      && (context.hasSeveralApplications || state.launches.lastUp != nil
        || seen - (state.firstSeen ?? seen) > LoggedErrorRules.quietAfterSingleMs)
  }

  /// True if every line is about a call to an address that left the consumer's lists when the lines ended.
  var isAboutDroppedProviders: Bool {
    guard !logged.callTargets.isEmpty, !logged.callTargets.contains(.none) else { return false }
    let (names, lists) = (context.cluster.names, context.cluster.consumers)
    let periods = lists.services(of: state.node).flatMap { lists.periods(of: state.node, $0) }
    let span = error.began...max(error.began, error.ended) + Tolerance.beatExpiry
    let drops = logged.callTargets.compactMap { target -> Instant? in
      let address = names.address(names.text(target))
      return periods.filter { $0.end == .dropped && names.address($0.instance) == address }
        .compactMap { $0.until?.at }.filter { span.contains($0) }.max()
    }
    return drops.count == logged.callTargets.count
      && drops.contains { error.ended <= $0 + Listing.spreadMs }
  }

  /// True if the error says that updates fail, and the node has executed one since.
  var hasWorkedSince: Bool {
    logged.suppressionConditions.contains(.updated)
      && context.lastUpdates[state.node].happened(after: error.ended)
  }

  // MARK: starts and stops

  /// The time from which the node was no member any more, if it has been shut down since.
  var departure: Instant? {
    context.cluster.history(of: state.node).retirement.map { $0 - Tolerance.sameMoment }
  }

  /// True for a bare "start failed" next to a more specific error.
  var isExplainedStartFailure: Bool {
    let moment = LoggedErrorRules.moment
    return logged.isBareEndOfStart
      && context.startFailures[error.affected]?.contains {
        $0.began <= error.ended + moment && error.began <= $0.ended + moment
          && (isOver || $0.severity == .critical && $0.healed != true)
      } == true
  }

  var isPartOfStartOrStop: Bool {
    logged.suppressionConditions.contains(.starting) && !logged.harmsShutdown
      && context.starts.explain(error)
      || context.starts.isCausedByShutdown(error, logged)
  }

  /// True for a request or connection that a sleep of the server's machine broke; the stall itself is reported.
  var isPartOfWaking: Bool {
    guard isOver, !logged.isFromApplication,
      logged.resource == .database || logged.suppressionConditions.contains(.disturbed),
      logged.resource != .stall, let sleep = context.cluster.sleep(before: error.began)
    else { return false }
    return context.cluster.sleep(before: error.ended) == sleep
      && state.runsContinuously(from: sleep.lowerBound, to: error.ended)
  }

  /// True for a message that a working application causes when it starts, unless the input shows nothing else.
  var isPartOfOrdinaryStart: Bool {
    guard !logged.isPasted, error.ended - error.began <= Tolerance.longestStart else {
      return false
    }
    if logged.isStartNotice { return logged.hasHistory || isMinorInLongLog }
    // Without the servers' logs, the start itself may be what the user asks about.
    return logged.isFromApplication && !logged.isError && !logged.isSevere
      && !logged.suppressionConditions.contains(.filled)
      && !context.cluster.servers.isEmpty && isWithinSuccessfulStart
  }

  private var isWithinSuccessfulStart: Bool {
    guard state.launches.isUnderWay(at: error.began),
      let up = state.launches.succeeded.first(where: { $0 >= error.began })
    else { return false }
    return error.ended <= up && !state.launches.began.contains { error.began < $0 && $0 <= up }
  }

  var mayBlockStart: Bool {
    logged.isError && error.severity > .info && !error.isRemark && isPartOfStartOrStop
      && context.starts.stops(at: error)
  }

  // MARK: other findings

  /// True if every line is about a call, and `failed-calls` reports their targets from the first line to the last.
  var isCoveredByFailedCalls: Bool {
    guard !logged.callTargets.isEmpty, let all = context.failedCalls[state.node] else {
      return false
    }
    let margin = LoggedErrorRules.moment
    let own = all.filter {
      $0.first - margin <= error.ended && error.began <= $0.last + margin
        && !$0.loggedTargets.isDisjoint(with: logged.callTargets)
    }
    return logged.callTargets.isSubset(of: own.flatMap(\.loggedTargets))
      && own.contains { $0.first - margin <= error.began }
      && own.contains { error.ended <= $0.last + margin }
  }

  /// True if the error was too brief to count, and is not the symptom of a node problem.
  var isBelowThreshold: Bool {
    error.severity == .info && (context.nodeProblems.isEmpty || !isCausedByNodeProblem)
  }

  /// True if the error recurs with each node problem and at shutdown, but does not last from a start to the next stop.
  var isCausedByNodeProblem: Bool {
    let isDisturbed = logged.suppressionConditions.contains(.disturbed)
    guard isDisturbed || logged.resource.map({ $0 != .memory }) == true, !mayBlockStart,
      context.problemIndex.shortage(shownBy: error) == nil
    else { return false }
    let half = (error.ended - error.began) / 2
    let moments =
      [error.began, error.ended]
      + (half > LoggedErrorRules.quietAfterSingleMs ? [error.began + half] : [])
    return moments.allSatisfy { moment in
      !isBesideServers && mayBeCausedByProblem(at: moment)
        || isDisturbed
          && (error.affected + [error.to]).contains {
            context.starts.explain(of: $0, from: moment, to: moment)
          }
    }
  }

  private func mayBeCausedByProblem(at moment: Instant) -> Bool {
    // Elections involve all nodes, and an unidentified peer may be any of them. A resource is the node's own, but a
    // name may be that of a peer that is gone.
    let isOwn = logged.resource.map { $0 != .lookup } == true
    let nodes = isOwn ? error.affected : error.affected + [error.to]
    return context.problemIndex.blocking(error.needs, at: moment).contains {
      let problem = context.nodeProblems[$0]
      // A node may be slow all day: that explains no error that is still there.
      // Nor does a long recovery explain an error that goes on.
      let isLate = problem.blockage.isFading(at: moment)
      return (!problem.isMild || error.healed == true)
        && (!isLate || error.healed == true || logged.isBrief || status.isOverdue)
        && (!isOwn && error.to.isNone || problem.involves(anyOf: nodes))
    }
  }

  /// True if all nodes log an error from start to end that some versions log by mistake, and no error that a real fault
  /// would bring.
  var isLikelyMistaken: Bool {
    let cluster = context.cluster
    guard logged.mayBeMistaken, cluster.servers.count > 1 else { return false }
    let own = logged.pattern
    let isThroughout = cluster.servers.allSatisfy { node in
      context.serverErrors.contains {
        $0.affected == [node] && $0.logged?.pattern == own && spansLogs($0, of: node)
      }
    }
    return isThroughout
      && !context.serverErrors.contains { other in
        guard let details = other.logged, details.pattern != own else { return false }
        return logged.follows(details) || details.family == .database
          || details.isSevere && !details.isTypicalOfNodeProblem && other.healed != true
      }
  }

  /// True if a node repeats an error from its first line to its last, except while it is down or paused.
  private func spansLogs(_ error: Finding, of node: NodeID) -> Bool {
    let (state, count) = (context.cluster.nodes[node], error.measured[.count] ?? 1)
    guard let first = state.firstSeen, let last = state.lastSeen else { return false }
    guard count > 1 else { return last - first <= LoggedErrorRules.near / 2 }
    // Short logs leave no room for more than the error's own rhythm.
    let settling = Tolerance.recovery
    let margin =
      last - first > 2 * settling ? settling : 2 * (error.ended - error.began) / (count - 1)
    let absences = context.nodeProblems.count {
      [.down, .paused].contains($0.kind) && $0.nodes.contains(node)
    }
    return error.began - first <= margin && last - error.ended <= margin
      && error.measured[.episodes] ?? 1 <= 1 + Int64(absences)
  }

  var isCoveredByOtherFinding: Bool { context.others.includeReport(of: error, logged) }

  var isAboutGhostInstance: Bool {
    !error.subject.instance.isNone && context.ghosts.contains(error.subject.instance)
  }

  // MARK: minor errors

  /// True for a minor error in a log that shows normal work too.
  var isMinorInLongLog: Bool {
    let isMinor = logged.isMinor && error.severity == .notice || isStrayRequest
    guard isMinor, !logged.isPasted, logged.doubt == nil else { return false }
    let at = logged.isFromApplication ? error.ended : error.began
    return at - (state.firstSeen ?? error.began) > LoggedErrorRules.quietAfterSingleMs
      || state.started.contains { $0.at < error.began }
      || logged.isFromApplication && context.hasSeveralApplications
  }

  /// True if a server refused a few requests, and no caller kept sending them.
  private var isStrayRequest: Bool {
    guard logged.isAboutRequest, !logged.isFromApplication else { return false }
    let perEpisode = (error.measured[.count] ?? 1) / (error.measured[.episodes] ?? 1)
    return perEpisode < Self.repeatedRequests || error.ended - error.began < LoggedErrorRules.near
  }

  /// True for a server's error that goes on until the logs end, however mild its reason is.
  var keepsFailing: Bool {
    logged.isMinorByReason && logged.isError && !logged.isFromApplication && !logged.isPasted
      && !isOver && error.ended - error.began >= Tolerance.retryGap && !status.isOverdue
  }

  /// True for a failed write that no success has followed, although its retry is long overdue.
  var isLostWrite: Bool {
    logged.wouldLogSuccess && !isOver && error.severity < .critical
      && (state.lastSeen ?? error.began) - error.began >= Tolerance.retryGap
  }

  var floodsLog: Bool {
    logged.isFromApplication && logged.isError && !isOver
      && error.measured[.count] ?? 1 >= Self.floodCount
  }
}

extension Finding {
  /// True for a warning that counts only if it persists, and did not.
  ///
  /// That needs a pattern for the message: a reason alone does not show that a server's warning was harmless.
  var isTransientWarning: Bool {
    guard let logged else { return false }
    return logged.isBrief && !logged.isError && healed == true
      && (!logged.isReason || logged.isFromApplication)
  }
}
