// Which errors are over, harmless, or told by other findings.
extension LoggedErrorRules {
  /// What is left of logged errors beside everything else that was found.
  package struct Settled {
    /// All findings, without errors that are harmless or that others tell.
    package var findings: [Finding] = []
    /// Patterns all of whose lines are harmless.
    package var excused: Set<String> = []
  }

  /// So long after a start or a disturbance peers still settle, in ms.
  private static let settling: Int64 = 45_000
  /// What began within this of each other may be one thing, in ms.
  static let near: Int64 = 30_000

  /// Leaves out what the logs excuse and what another finding tells already, and joins what is left of one kind.
  ///
  /// `standing` are findings that are about no operation, logged errors among them; `judged` those about operations.
  package static func settled(
    _ standing: [Finding], beside judged: [Finding], _ world: World
  ) -> Settled {
    var settled = Settled()
    settled.findings = standing.filter { $0.logged == nil }
    let errors = standing.filter { $0.logged != nil }
    guard !errors.isEmpty else { return settled }
    let others = Others(settled.findings + judged)
    let disturbances = Disturbances.of(settled.findings, at: world.now, world)
    let starts = Starts(errors, world)
    var kept: [Finding] = []
    var places: [Kind: Int] = [:]
    var grave: Set<String> = []
    for var error in withoutExplainedStarts(errors.map { atEnd($0, world) }) {
      guard let logged = error.logged else { continue }
      let isOfStart =
        logged.excuses.contains(.starting) && starts.explain(error) || starts.isOfEnd(error, logged)
      let mayHang =
        isOfStart && logged.isError && error.severity > .info && !error.isRemark
        && starts.stops(at: error)
      if mayHang {
        (error.severity, error.verdict) = (.notice, .likely)
      } else if isOfStart || error.severity == .info {
        settled.excused.insert(logged.pattern)
        continue
      }
      // One that comes with each of several disturbances, and again when the cluster stops, follows from all of them.
      // One that lasts from a start to the next stop follows from neither.
      let half = (error.ended - error.began) / 2
      let moments = [error.began, error.ended] + (half > restAfterOne ? [error.began + half] : [])
      let isCaused =
        !mayHang && logged.excuses.contains(.disturbed)
        && moments.allSatisfy { moment in
          disturbances.contains { causes($0, error, at: moment) }
            || (error.affected + [error.to]).contains {
              starts.explain(of: $0, from: moment, to: moment)
            }
        }
      let isTold = isCaused || others.tell(of: error, logged)
      // A warning that has to last before it counts, and did not, was mended before anybody need know.
      if logged.isBrief, !logged.isError, error.healed == true {
        if !isTold { settled.excused.insert(logged.pattern) }
        continue
      }
      grave.insert(logged.pattern)
      if isTold { continue }
      let kind = Kind(
        title: logged.title.en + logged.shape + logged.particulars, node: error.affected,
        key: error.key,
        subject: error.subject)
      // A few lines of today do not go on with what an earlier process suffered, nor does a start that fails after one that worked.
      if let place = places[kind],
        !logged.isBrief && !starts.isGivenUp(of: error) || !starts.part(kept[place], from: error),
        !isNewBout(error, after: kept[place])
      {
        if goesOn(kept[place], with: error, world) { error.verdict = .proved }
        kept[place].join(error)
      } else {
        places[kind] = kept.count
        kept.append(error)
      }
    }
    settled.excused.subtract(grave)
    // Who stays although its heartbeats stopped has a rule of its own.
    let ghosts = Set(settled.findings.filter { $0.rule == .ghostInstance }.map(\.subject.instance))
    kept.removeAll { !$0.subject.instance.isNone && ghosts.contains($0.subject.instance) }
    // An instance that could not be removed was not.
    let stay = Set(kept.map(\.subject.instance)).subtracting([.none])
    settled.findings.removeAll {
      stay.contains($0.subject.instance) && $0.rule.card.events.contains(.autoDelete)
    }
    settled.findings += told(kept).map { weighed($0, world) }
    return settled
  }

  /// Whether an error of an application that goes on came back after it was over: it has not lasted since the first, long ago.
  private static func isNewBout(_ error: Finding, after earlier: Finding) -> Bool {
    error.logged?.isOfClient == true && error.logged?.isSlight == false && error.healed != true
      && earlier.healed == true && error.began - earlier.began > 6 * restAfterOne
  }

  /// Whether the last lines of the logs take up a fault after a short pause: they need not show again that it lasts.
  private static func goesOn(_ fault: Finding, with last: Finding, _ world: World) -> Bool {
    guard let node = last.affected.first, !node.isNone, let logged = last.logged else {
      return false
    }
    return fault.logged?.isProved == true && fault.severity > .notice && logged.doubt == nil
      && (world.isStandalone || !logged.excuses.contains(.disturbed))
      && last.began - fault.ended < restAfterOne
      && world.now - last.ended < near
      && world.state(of: node).lives(from: fault.ended, to: last.ended)
  }

  /// The error, no longer to be checked where it is slight and the logs tell much more than it.
  private static func weighed(_ error: Finding, _ world: World) -> Finding {
    guard let logged = error.logged, logged.isSlight, !logged.isPasted, error.severity == .notice,
      logged.doubt == nil, let node = error.affected.first, !node.isNone
    else { return error }
    let state = world.state(of: node)
    guard
      (logged.isOfClient ? error.ended : error.began) - (state.firstSeen ?? error.began)
        > restAfterOne
        || state.started.contains(where: { $0.at < error.began })
        || logged.isOfClient && world.allNodes.count > 1
    else { return error }
    var error = error
    error.verdict = .proved
    return error
  }

  /// The error with whether it is over: its node was restarted, or writes on without it.
  ///
  /// What counts only as it lasts, and began just before the logs end, is to be checked: what excuses it may stand behind the last
  /// line that was read.
  private static func atEnd(_ error: Finding, _ world: World) -> Finding {
    guard error.healed != true, let logged = error.logged, let node = error.affected.first,
      !node.isNone
    else { return error }
    var error = error
    let state = world.state(of: node)
    // What a process writes behind the start that it gave up shows nothing to be over.
    let last = state.gaveUp(behind: error.began) ?? state.lastSeen ?? .distantPast
    // Each subscriber that ends leaves a few pushes unanswered: they are news only to whoever brings little else.
    if logged.isBrief, !logged.isError, logged.event == .pushFailed, !logged.isPasted,
      error.began - (state.firstSeen ?? last) > restAfterOne
    {
      error.healed = true
      return error
    }
    if logged.hasToLast || logged.isSlight && !logged.isPasted, error.severity > .notice,
      error.began > world.closing - near
    {
      error.severity = .notice
      error.verdict = .likely
      return error
    }
    // A line without a date says nothing of when others were written.
    let isDated = !Undated.isOrder(max(error.ended, last).milliseconds)
    // What only a restart ends is not ended by the start that it came with.
    let isOfLastStart = logged.isLasting && isDated && state.isOfLastStart(error.ended)
    // Of a few logs it may not be known that the next process came up: the one that failed is gone all the same.
    let hasStarted =
      state.started.contains { $0.at > error.ended }
      || isDated && state.born > error.ended && last - state.born > NodeState.longestStart
      || isDated && state.failedAgain(behind: error.ended)
      || isDated && state.wasLaunched(behind: error.ended)
      || isDated && logged.isOfClient
        && state.stopping.contains { $0.at >= error.ended && last - $0.at > 2 * near }
    // What is wrong in the data of raft outlasts a start: only the raft log of the last process says that it is over.
    let log = error.evidence.last?.log ?? .unknown
    let isUnwitnessed = logged.isLasting && log == .alipayJraft && !state.isRead(log)
    let isRestarted = hasStarted && !isOfLastStart && !isUnwitnessed
    let silence = logged.isLasting || !isDated ? 0 : last - error.ended
    // A log that does not tell of starts may begin with one.
    let isAtBeginning =
      logged.isError && logged.excuses.contains(.starting)
      && error.ended <= (state.firstSeen ?? last) + settling
    // What went on until midnight, where its log ends, goes on in a file that was not read.
    let toMidnight =
      86_400_000 - (error.ended.milliseconds + Int64(world.zoneMinutes(of: node)) * 60_000)
      % 86_400_000
    let isCutOff =
      logged.isRepeated && toMidnight <= logged.rhythm
      && state.end(of: log) < error.ended + toMidnight
    let isSilent =
      !isCutOff && silence > (isAtBeginning ? min(logged.rest, 2 * settling) : logged.rest)
    if isSilent, !isRestarted, isUntried(error, logged, state) {
      error.logged?.doubt = ErrorWords.untried
    } else if isRestarted || isSilent {
      error.healed = true
      return error
    }
    // It should have been logged again by now. The pauses between several disturbances are no rhythm.
    let isOverdue = silence > near + (logged.excuses.contains(.disturbed) ? 0 : logged.rhythm)
    // Only a restart ends it, but it came again and again, and ceased.
    let hasCeased =
      isDated && logged.rhythm >= 1_000 && last - error.ended > logged.rest + restAfterOne
    // A line without a date may be of a start that failed long before the one that runs.
    let isBesideStart =
      Undated.holds(error.ended.milliseconds)
      && state.started.last.map { !Undated.holds($0.at.milliseconds) } == true
    if isBesideStart, state.triedShellOnWindows {
      (error.healed, error.severity) = (true, .notice)
      return error
    }
    let mayBeOlder =
      isBesideStart && state.lastStop == nil
      || Undated.isOrder(error.ended.milliseconds) && state.ranAtKnownTime
    if mayBeOlder { error.logged?.doubt = ErrorWords.mayBeOlder(node: "{node}") }
    // A log is rotated only when it is written again: error.log may be days older than the info.log beside it.
    if logged.isApartFromStarts, Undated.isTimeOfDay(error.ended.milliseconds) {
      // Nobody wrote it on the day of that info.log.
      if state.ranAndStopped(before: error.began - settling) {
        error.healed = true
        return error
      }
      if !logged.isSlight, !isSilent { error.logged?.doubt = ErrorWords.dayUnknown }
    }
    if isUnwitnessed, hasStarted { error.logged?.doubt = ErrorWords.unwitnessed }
    if isDated, !Undated.holds(world.now.milliseconds), world.now - last > OpenEnds.longAgo {
      error.logged?.doubt = ErrorWords.endedEarlier(node: "{node}")
    }
    if !error.isRemark,
      isOverdue || hasCeased || isOfLastStart || isUnwitnessed || error.logged?.doubt != nil
    {
      error.verdict = min(error.verdict, .likely)
    }
    return error
  }

  /// Whether the last run of an application logged a grave fault that comes only with a start or a request: then silence may only
  /// mean that nobody tried again.
  private static func isUntried(_ error: Finding, _ logged: LoggedFault, _ state: NodeState) -> Bool
  {
    let isRare =
      error.severity == .critical && logged.isExplained && !logged.excuses.contains(.reconnected)
      && error.measured["count"] ?? 1 <= 5
    return logged.isOfClient && (isRare || logged.isReason && logged.excuses.contains(.offered))
      && state.launches.last.map { $0 <= error.began } == true
  }

  /// What is one finding: two patterns that say the same are one as well.
  private struct Kind: Hashable {
    var title: String
    var node: [NodeID]
    var key: String
    var subject: Finding.Subject
  }

  /// Which errors starts and stops of nodes explain.
  private struct Starts {
    private let world: World
    /// Until when a start goes on whose end no line tells: errors follow each other until then.
    private var ends: [NodeID: Instant] = [:]

    init(_ errors: [Finding], _ world: World) {
      self.world = world
      for error in errors.sorted(by: { $0.began < $1.began }) {
        guard let node = error.affected.first, !node.isNone else { continue }
        let end = ends[node] ?? world.state(of: node).born + settling
        ends[node] = error.began <= end ? max(end, error.ended + settling) : end
      }
    }

    /// Whether all of it lies in a start or a stop of its node.
    func explain(_ error: Finding) -> Bool {
      error.affected.first.map { explain(of: $0, from: error.began, to: error.ended) } ?? false
    }

    /// Whether one is over, the other is not, and their node came up between them.
    func part(_ earlier: Finding, from later: Finding) -> Bool {
      guard earlier.healed == true, later.healed != true, let node = later.affected.first else {
        return false
      }
      return world.state(of: node).started.contains { earlier.ended < $0.at && $0.at < later.began }
    }

    /// Whether the last start of its node was given up behind it.
    func isGivenUp(of error: Finding) -> Bool {
      guard let node = error.affected.first, !node.isNone else { return false }
      return world.state(of: node).gaveUp(behind: error.began) != nil
    }

    /// Whether it only comes of the end of its program: what fails before that may be why it ends.
    func isOfEnd(_ error: Finding, _ logged: LoggedFault) -> Bool {
      guard let node = error.affected.first, !node.isNone,
        isStopping(node, from: error.began - 1, to: error.ended)
      else { return false }
      return logged.isOfClient ? error.severity < .critical : logged.isBrief && ran(until: error)
    }

    /// Whether its node was seen to come up before, and has given up no start since.
    private func ran(until error: Finding) -> Bool {
      guard let state = error.affected.first.map(world.state(of:)),
        let up = state.started.last(where: { $0.at < error.began })
      else { return false }
      return !state.givingUp.contains { $0.at > up.at && $0.at <= error.began }
    }

    private func isStopping(_ node: NodeID, from: Instant, to: Instant) -> Bool {
      let state = world.state(of: node)
      let launch = state.launches.last { $0 <= to } ?? .distantPast
      return state.stopping.contains { from >= $0.at && to <= $0.at + settling && launch <= $0.at }
    }

    /// Whether the start does not excuse it: it is the last line of a start, which may hang there, or no pattern knows it and the
    /// logs do not show that it is over.
    func stops(at error: Finding) -> Bool {
      guard let node = error.affected.first, !node.isNone else { return false }
      let state = world.state(of: node)
      // What fails before a start is given up may be the reason for that.
      if let stop = state.stopping.first(where: { $0.at >= state.born }),
        state.hasComeUp || stop.at < error.began
      {
        return false
      }
      return error.logged?.pattern == LoggedFault.unknown && error.healed != true
        || state.lastSeen == error.began && !state.hasComeUp
    }

    func explain(of node: NodeID, from: Instant, to: Instant) -> Bool {
      guard !node.isNone else { return false }
      let state = world.state(of: node)
      // A stop begins just before its first line, unless it ends a start: then what stands before it is the reason.
      let early: Int64 = state.isLaunching(at: from) ? -1 : 1_000
      let isOfKnown =
        state.started.contains { from >= $0.at - NodeState.longestStart && to <= $0.at + settling }
        || isStopping(node, from: from + early, to: to)
      // A start that is not over, or of which the log does not tell the end.
      return isOfKnown
        || state.born > .distantPast && !state.hasComeUp && from >= state.born - 1_000
          && to <= min(state.born + NodeState.longestStart, ends[node] ?? .distantFuture)
    }
  }

  /// Whether an error may follow from a disturbance at `moment`.
  private static func causes(_ one: Disturbance, _ error: Finding, at moment: Instant) -> Bool {
    // A node may be slow all day: that explains no error that is still there.
    guard one.kind != .slow || error.healed == true else { return false }
    // Elections move between all nodes; a peer that was not read may be any.
    let isNear =
      error.to.isNone || one.nodes.contains { error.affected.contains($0) || $0 == error.to }
    return isNear && one.lasts(at: moment, before: near, behind: settling)
  }

  /// Findings of other rules, as it is asked for them.
  private struct Others {
    /// The gravest that cites a record.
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

    /// Whether one of them tells of the same: it cites the line, or its rule looks at such lines, of this node and peer.
    func tell(of error: Finding, _ logged: LoggedFault) -> Bool {
      // Why it is so they do not know.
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
  /// Takes over a later one of the same kind.
  fileprivate mutating func join(_ later: Finding) {
    // A trace on the console has only the time of the line above it: the log that has it too knows when it was.
    if evidence.allSatisfy({ $0.log == .startOut }), logged?.isError == false,
      later.evidence.first?.log != .startOut
    {
      self = later
      return
    }
    let earlier = (ended, measured)
    measured["count", default: 0] += later.measured["count"] ?? 0
    measured["episodes", default: 1] += 1
    // What only a restart ends is as the last process found it.
    if logged?.isLasting == true { logged = later.logged }
    // What is left to do is told as it was last.
    if later.healed != true, let places = later.logged?.places { logged?.places = places }
    logged?.isRepeated = true
    logged?.earlier = earlier
    logged?.doubt = later.logged?.doubt
    severity = max(severity, later.severity)
    ended = max(ended, later.ended)
    (healed, verdict) = (later.healed, later.healed == true ? verdict : later.verdict)
    evidence = [evidence.first, later.evidence.last].compactMap { $0 }
  }
}
