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
  static let settling: Int64 = 45_000
  /// What began within this of each other may be one thing, in ms.
  static let near: Int64 = 30_000
  /// What an application last logged so long before the other logs end may have been mended, in ms.
  package static let longBefore: Int64 = 3_600_000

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
    for var error in withoutExplainedStarts(ErrorAtEnd.judged(errors, world)) {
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
      // That needs a pattern for the message: a reason alone does not show that a server's warning was harmless.
      let isKnownOnlyByReason = logged.isReason && !logged.isOfClient
      if logged.isBrief, !logged.isError, error.healed == true, !isKnownOnlyByReason {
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
        !isNewBout(error, after: kept[place], world)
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
  private static func isNewBout(_ error: Finding, after earlier: Finding, _ world: World) -> Bool {
    guard let logged = error.logged, logged.isOfClient, !logged.isSlight,
      let node = error.affected.first, error.healed != true, earlier.healed == true
    else { return false }
    // Between the requests that fail in one run nobody has mended anything.
    let isOfOneRun = !logged.mayPass && world.state(of: node).ran(at: earlier.began)
    return !isOfOneRun && error.began - earlier.began > 6 * restAfterOne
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

  /// So many errors of one kind fill the log of an application.
  private static let filling: Int64 = 200

  /// The error, no longer to be checked where it is slight and the logs tell much more than it, unless it fills them.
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
    let fillsLog =
      logged.isOfClient && logged.isError && error.healed != true
      && error.measured["count"] ?? 1 >= filling
    error.verdict = fillsLog ? .likely : .proved
    return error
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
      let launch = state.launches.began.last { $0 <= to } ?? .distantPast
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
      let early: Int64 = state.launches.isUnderWay(at: from) ? -1 : 1_000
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
    logged?.isOld = later.logged?.isOld == true
    severity = max(severity, later.severity)
    ended = max(ended, later.ended)
    (healed, verdict) = (later.healed, later.healed == true ? verdict : later.verdict)
    evidence = [evidence.first, later.evidence.last].compactMap { $0 }
  }
}
