// Decides which errors are over, harmless, or covered by other findings.
extension LoggedErrorRules {
  /// The result of filtering logged errors against all other findings.
  package struct FilteredFindings {
    /// All findings except errors that are harmless or covered by another finding.
    package var findings: [Finding] = []
    /// Ids of the patterns whose lines were all harmless.
    package var excused: Set<String> = []
  }

  /// How long peers need to settle after a start or a node problem, in ms.
  static let settling: Int64 = 45_000
  /// Longest gap between two events that may be related, in ms.
  static let near: Int64 = 30_000
  /// An application error this long before the end of the other logs may have been fixed, in ms.
  package static let longBefore: Int64 = 3_600_000

  /// Drops errors that are harmless in context or covered by another finding, and merges the rest by kind.
  ///
  /// `standing` holds the findings without an operation, including logged errors; `judged` holds those about
  /// operations.
  package static func settled(
    _ standing: [Finding], beside judged: [Finding], _ clusterState: ClusterState
  ) -> FilteredFindings {
    var settled = FilteredFindings()
    settled.findings = standing.filter { $0.logged == nil }
    let errors = standing.filter { $0.logged != nil }
    guard !errors.isEmpty else { return settled }
    let others = OtherFindingsIndex(settled.findings + judged)
    let disturbances = NodeProblemFinder.of(settled.findings, at: clusterState.now, clusterState)
    let starts = StartStopErrorClassifier(errors, clusterState)
    var kept: [Finding] = []
    var places: [MergeKey: Int] = [:]
    var significant: Set<String> = []
    for var error in withoutExplainedStarts(FinalErrorStatus.judged(errors, clusterState)) {
      guard let logged = error.logged else { continue }
      let isOfStart =
        logged.suppressionConditions.contains(.starting) && starts.explain(error)
        || starts.isCausedByShutdown(error, logged)
      let mayHang =
        isOfStart && logged.isError && error.severity > .info && !error.isRemark
        && starts.stops(at: error)
      if mayHang {
        (error.severity, error.verdict) = (.notice, .likely)
      } else if isOfStart || error.severity == .info {
        settled.excused.insert(logged.pattern)
        continue
      }
      // An error that recurs with each node problem and at shutdown is caused by them. One that lasts from a start to
      // the next stop is not.
      let half = (error.ended - error.began) / 2
      let moments =
        [error.began, error.ended] + (half > quietAfterSingleMs ? [error.began + half] : [])
      let isCaused =
        !mayHang && logged.suppressionConditions.contains(.disturbed)
        && moments.allSatisfy { moment in
          disturbances.contains { causes($0, error, at: moment) }
            || (error.affected + [error.to]).contains {
              starts.explain(of: $0, from: moment, to: moment)
            }
        }
      let isCovered = isCaused || others.includeReport(of: error, logged)
      // A warning that counts only if it persists, and did not, resolved itself.
      // That needs a pattern for the message: a reason alone does not show that a server's warning was harmless.
      let isKnownOnlyByReason = logged.isReason && !logged.isFromApplication
      if logged.isBrief, !logged.isError, error.healed == true, !isKnownOnlyByReason {
        if !isCovered { settled.excused.insert(logged.pattern) }
        continue
      }
      significant.insert(logged.pattern)
      if isCovered { continue }
      let kind = MergeKey(
        title: logged.title.en + logged.shape + logged.particulars, node: error.affected,
        key: error.key,
        subject: error.subject)
      // Do not merge a few new lines with an earlier process's error, or a failed start with one before a successful
      // start.
      if let index = places[kind],
        !logged.isBrief && !starts.isGivenUp(of: error)
          || !starts.separate(kept[index], from: error),
        !isNewOccurrence(error, after: kept[index], clusterState)
      {
        if goesOn(kept[index], with: error, clusterState) { error.verdict = .proved }
        kept[index].join(error)
      } else {
        places[kind] = kept.count
        kept.append(error)
      }
    }
    settled.excused.subtract(significant)
    // Instances that stay without heartbeats are covered by `ghost-instance`.
    let ghosts = Set(settled.findings.filter { $0.rule == .ghostInstance }.map(\.subject.instance))
    kept.removeAll { !$0.subject.instance.isNone && ghosts.contains($0.subject.instance) }
    // An instance whose removal failed did not expire.
    let stay = Set(kept.map(\.subject.instance)).subtracting([.none])
    settled.findings.removeAll {
      stay.contains($0.subject.instance) && $0.rule.card.events.contains(.autoDelete)
    }
    settled.findings += rootCauses(kept).map { dismissingMinor($0, clusterState) }
    return settled
  }

  /// True if an ongoing application error is a new occurrence rather than a continuation of one that ended long ago.
  private static func isNewOccurrence(
    _ error: Finding, after earlier: Finding, _ clusterState: ClusterState
  ) -> Bool {
    guard let logged = error.logged, logged.isFromApplication, !logged.isMinor,
      let node = error.affected.first, error.healed != true, earlier.healed == true
    else { return false }
    // Requests that fail within one run have had no fix in between.
    let isOfOneRun = !logged.endsOnReconnect && clusterState.state(of: node).ran(at: earlier.began)
    return !isOfOneRun && error.began - earlier.began > 6 * quietAfterSingleMs
  }

  /// True if a proved fault resumes after a short pause at the end of the logs, so that it needs no new proof of
  /// persisting.
  private static func goesOn(_ fault: Finding, with last: Finding, _ clusterState: ClusterState)
    -> Bool
  {
    guard let node = last.affected.first, !node.isNone, let logged = last.logged else {
      return false
    }
    return fault.logged?.isProved == true && fault.severity > .notice && logged.doubt == nil
      && (clusterState.isStandalone || !logged.suppressionConditions.contains(.disturbed))
      && last.began - fault.ended < quietAfterSingleMs
      && clusterState.now(of: clusterState.role(of: node)) - last.ended < near
      && clusterState.state(of: node).runsContinuously(from: fault.ended, to: last.ended)
  }

  /// Number of errors of one kind that count as flooding an application's log.
  private static let floodCount: Int64 = 200

  /// Marks a minor error in a long log as needing no check, unless it floods the log.
  private static func dismissingMinor(_ error: Finding, _ clusterState: ClusterState) -> Finding {
    guard let logged = error.logged, logged.isMinor, !logged.isPasted, error.severity == .notice,
      logged.doubt == nil, let node = error.affected.first, !node.isNone
    else { return error }
    let state = clusterState.state(of: node)
    guard
      (logged.isFromApplication ? error.ended : error.began) - (state.firstSeen ?? error.began)
        > quietAfterSingleMs
        || state.started.contains(where: { $0.at < error.began })
        || logged.isFromApplication && clusterState.applications.count > 1
    else { return error }
    var error = error
    let fillsLog =
      logged.isFromApplication && logged.isError && error.healed != true
      && error.measured["count"] ?? 1 >= floodCount
    error.verdict = fillsLog ? .likely : .proved
    return error
  }

  /// The properties that errors must have in common to be merged into one finding.
  ///
  /// Different patterns with the same title share a key.
  private struct MergeKey: Hashable {
    var title: String
    var node: [NodeID]
    var key: String
    var subject: Finding.Subject
  }

  /// Decides which errors are explained by a node starting or stopping.
  private struct StartStopErrorClassifier {
    private let clusterState: ClusterState
    /// The estimated end of each start whose completion was not logged, based on when its errors stop.
    private var ends: [NodeID: Instant] = [:]

    init(_ errors: [Finding], _ clusterState: ClusterState) {
      self.clusterState = clusterState
      for error in errors.sorted(by: { $0.began < $1.began }) {
        guard let node = error.affected.first, !node.isNone else { continue }
        let end = ends[node] ?? clusterState.state(of: node).processStart + settling
        ends[node] = error.began <= end ? max(end, error.ended + settling) : end
      }
    }

    /// True if the error lies entirely within a start or a stop of its node.
    func explain(_ error: Finding) -> Bool {
      error.affected.first.map { explain(of: $0, from: error.began, to: error.ended) } ?? false
    }

    /// True if a successful start separates a healed error from an ongoing one.
    func separate(_ earlier: Finding, from later: Finding) -> Bool {
      guard earlier.healed == true, later.healed != true, let node = later.affected.first else {
        return false
      }
      return clusterState.state(of: node).started.contains {
        earlier.ended < $0.at && $0.at < later.began
      }
    }

    /// True if the node's last start was aborted after the error.
    func isGivenUp(of error: Finding) -> Bool {
      guard let node = error.affected.first, !node.isNone else { return false }
      return clusterState.state(of: node).gaveUp(after: error.began) != nil
    }

    /// True if the error is only a side effect of a shutdown.
    ///
    /// An error before the shutdown may instead be its cause.
    func isCausedByShutdown(_ error: Finding, _ logged: LoggedError) -> Bool {
      guard let node = error.affected.first, !node.isNone,
        isStopping(node, from: error.began - 1, to: error.ended)
      else { return false }
      return logged.isFromApplication
        ? error.severity < .critical : logged.isBrief && ran(until: error)
    }

    /// True if the node came up before the error and had no failed start in between.
    private func ran(until error: Finding) -> Bool {
      guard let state = error.affected.first.map(clusterState.state(of:)),
        let up = state.started.last(where: { $0.at < error.began })
      else { return false }
      return !state.failedStartStops.contains { $0.at > up.at && $0.at <= error.began }
    }

    private func isStopping(_ node: NodeID, from: Instant, to: Instant) -> Bool {
      let state = clusterState.state(of: node)
      let launch = state.launches.began.last { $0 <= to } ?? .distantPast
      return state.stopping.contains { from >= $0.at && to <= $0.at + settling && launch <= $0.at }
    }

    /// True if an error during a start may have blocked it.
    ///
    /// It is either the start's last line, or an unknown error that has not healed.
    func stops(at error: Finding) -> Bool {
      guard let node = error.affected.first, !node.isNone else { return false }
      let state = clusterState.state(of: node)
      // An error before an aborted start may be its cause.
      if let stop = state.stopping.first(where: { $0.at >= state.processStart }),
        state.hasComeUp || stop.at < error.began
      {
        return false
      }
      return error.logged?.pattern == LoggedError.unknown && error.healed != true
        || state.lastSeen == error.began && !state.hasComeUp
    }

    func explain(of node: NodeID, from: Instant, to: Instant) -> Bool {
      guard !node.isNone else { return false }
      let state = clusterState.state(of: node)
      // A stop begins just before its first line, unless it aborts a start: then the preceding error is the cause.
      let early: Int64 = state.launches.isUnderWay(at: from) ? -1 : 1_000
      let isOfKnown =
        state.started.contains { from >= $0.at - NodeState.longestStart && to <= $0.at + settling }
        || isStopping(node, from: from + early, to: to)
      // The start is still under way, or its end was not logged.
      return isOfKnown
        || state.processStart > .distantPast && !state.hasComeUp
          && from >= state.processStart - 1_000
          && to <= min(state.processStart + NodeState.longestStart, ends[node] ?? .distantFuture)
    }
  }

  /// True if a node problem may have caused the error at `moment`.
  private static func causes(_ one: NodeProblem, _ error: Finding, at moment: Instant) -> Bool {
    // A node may be slow all day: that explains no error that is still there.
    guard one.kind != .slow || error.healed == true else { return false }
    // Elections involve all nodes, and an unidentified peer may be any of them.
    let isNear =
      error.to.isNone || one.nodes.contains { error.affected.contains($0) || $0 == error.to }
    return isNear && one.lasts(at: moment, before: near, after: settling)
  }

  /// The findings of other rules, indexed by cited record and by node.
  private struct OtherFindingsIndex {
    /// For each record, the highest severity of a finding that cites it.
    private var citing: [RecordRef: Severity] = [:]
    private var byNode: [NodeID: [Finding]] = [:]

    init(_ findings: [Finding]) {
      for finding in findings where finding.severity >= .warning {
        for line in finding.evidence {
          citing[line.ref] = max(citing[line.ref] ?? .info, finding.severity)
        }
        guard finding.rule.card.topic == .nodes || finding.rule == .pushFailed else { continue }
        for node in Set(finding.affected + [finding.from, finding.to]) {
          byNode[node, default: []].append(finding)
        }
      }
    }

    /// True if another finding covers the error: it cites the line, or its rule handles such lines for the same node
    /// and peer.
    func includeReport(of error: Finding, _ logged: LoggedError) -> Bool {
      // Other findings would omit the reason.
      guard !logged.hasReason else { return false }
      if error.evidence.contains(where: { citing[$0.ref] ?? .info >= error.severity }) {
        return true
      }
      guard let event = logged.event, let node = error.affected.first else { return false }
      return byNode[node]?.contains { other in
        other.severity >= error.severity && other.rule.card.events.contains(event)
          && other.began - near <= error.ended && error.began - near <= other.ended
          && (other.rule != .pushFailed || error.key.prefix { $0 != "," } == other.key)
          && (error.detail.isEmpty || other.detail == error.detail
            || !error.to.isNone && [other.from, other.to].contains(error.to))
      } ?? false
    }
  }
}

extension Finding {
  /// Merges a later error of the same kind into this one.
  fileprivate mutating func join(_ later: Finding) {
    // A console stack trace only inherits the time of the line above it, so prefer the copy in a log file.
    if evidence.allSatisfy({ $0.log == .startOut }), logged?.isError == false,
      later.evidence.first?.log != .startOut
    {
      self = later
      return
    }
    let earlier = (ended, measured)
    measured["count", default: 0] += later.measured["count"] ?? 0
    measured["episodes", default: 1] += 1
    // For an error that needs a restart, use the details from the latest process.
    if logged?.isLasting == true { logged = later.logged }
    // An ongoing error is described with its latest values.
    if later.healed != true, let places = later.logged?.placeholders {
      logged?.placeholders = places
    }
    logged?.isRepeated = true
    logged?.earlier = earlier
    logged?.doubt = later.logged?.doubt
    logged?.isOld = later.logged?.isOld == true
    severity = max(severity, later.severity)
    ended = max(ended, later.ended)
    (healed, verdict) = (later.healed, later.healed == true ? verdict : later.verdict)
    evidence = [evidence.first, later.evidence.last].compactMap { $0 }
  }
}
