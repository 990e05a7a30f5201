import Events
import Primitives

/// Completes an instance's tracks with what requests and other nodes imply for a silent node.
///
/// In `fixtures/clicked-node-behind`, only node1 pushes a list after an offline:
///
///     node3 05:04:21,664  Node <naming_instance_metadata/10.77.0.3:7848> term 1 start preVote.
///     node1 05:04:23      "PUT …/instance?…&ip=10.77.0.112&…orders&enabled=false…" 200
///     node1 05:04:24,031  [PUSH-SUCC] … name='orders' … originalSize=3, DataSize=2
///
/// From 2.0 on, an offline spreads through Raft and shows only in pushed lists. node2 has no
/// subscriber to push to, but its alipay-jraft.log has no sign of a lost leader, so the instance is
/// inferred to be offline there; without that log, its state would be unknown. node3 has no leader
/// and sends its subscriber nothing, so there the instance stays online.
///
/// Removals and 1.x changes are different: every node logs them, so a line that is missing from a
/// complete log means that the change is missing.
struct ChangeSpread {
  /// A change of the offline state that all nodes should follow.
  private struct Switch {
    var at: Instant
    /// Online, offline, or unknown for something that may have changed the state without leaving a line.
    var state: ListingState
    var reason: ListingReason?
    /// The time from which a rebuilt list must show the change.
    var due: Instant
    var isRequest = false
  }

  private(set) var tracks: [ListingTrack]
  private let own: [ListingTrack]
  private let members: InstanceMembers
  private let history: ServiceHistory

  private var cluster: ClusterState { history.cluster }
  private var moment: Instant { history.moment }

  init(
    _ members: InstanceMembers, own: [ListingTrack], bases: [NodeListing.Basis],
    _ history: ServiceHistory
  ) {
    (self.members, self.own, self.history) = (members, own, history)
    tracks = own
    let raftNodes = own.servers.filter { !bases[$0].isDatum }
    if own.contains(where: { $0.steps.contains(where: \.isRegistered) }), !raftNodes.isEmpty {
      let switches = switches(on: raftNodes)
      for node in raftNodes {
        assumeInitialState(on: node, switches)
        for (position, one) in switches.enumerated() {
          let end = position + 1 < switches.count ? switches[position + 1].at : .distantFuture
          follow(one, until: end, on: node)
        }
      }
    }
    for id in members.writes where cluster.operations[id].wasAccepted {
      let end = [cluster.operations[id].closedAt, cluster.requests.replacement(of: id)].compactMap(
        \.self
      )
      .min()
      for node in own.servers where bases[node].isDatum || cluster.operations[id].kind.isRemoval {
        markMissing(
          id, until: end ?? .distantFuture, on: node,
          heldTwiceUntil: bases[node].earlierConnectionEnd)
      }
    }
    for node in own.servers { doubtUnloggedRemoval(on: node) }
  }

  // MARK: what all nodes should follow

  /// The requests and doubts about the instance, and the lists that show a change without either, oldest first.
  private func switches(on nodes: [NodeID]) -> [Switch] {
    var asked = requests() + doubts()
    if asked.count > 1 { asked.sort { $0.at < $1.at } }
    var lists: [(at: Instant, node: NodeID)] = []
    lists.reserveCapacity(nodes.count * (asked.count + ListingTrack.usualCount))
    for node in nodes {
      for step in own[node].steps where step.isRegistered && step.certainty == .logged {
        if let at = history.firstList(on: node, from: step.from) { lists.append((at, node)) }
      }
      for one in asked {
        if let at = history.firstList(on: node, from: one.due) { lists.append((at, node)) }
      }
    }
    lists.sort(by: <)
    var all: [Switch] = []
    var remaining = asked[...]
    for (at, node) in lists {
      while let next = remaining.first, next.at <= at { append(remaining.removeFirst(), to: &all) }
      if let change = change(shownAt: at, on: node, after: all.last) { all.append(change) }
    }
    for next in remaining { append(next, to: &all) }
    return all
  }

  private func requests() -> [Switch] {
    members.writes.compactMap { id in
      guard cluster.operations.isSwitch(id) || cluster.operations[id].isUnnamedOffline,
        let span = cluster.operations.span(of: id)
      else { return nil }
      let state: ListingState = cluster.operations[id].kind == .online ? .online : .offline
      let due = span.to + Tolerance.usualSync
      // A list dates the change more exactly than the second in the access log.
      var seen: Instant?
      for track in own {
        for step in track.steps
        where step.state == state && step.push != nil && span.from <= step.from && step.from <= due
        {
          seen = min(seen ?? step.from, step.from)
        }
      }
      return Switch(
        at: min(seen ?? span.to, moment), state: state, due: due, isRequest: true)
    }
  }

  /// The expiry of the offline state, and the last writes of each kind whose result or target is unknown.
  private func doubts() -> [Switch] {
    let operations = cluster.operations
    var all: [Switch] = []
    func add(_ span: Operation.ProcessingPeriod?, _ reason: ListingReason) {
      guard let span else { return }
      let due = span.to + Tolerance.listAfterWrite
      all.append(Switch(at: span.evidence.at, state: .unknown, reason: reason, due: due))
    }
    if let expiry = cluster.marks.metadataExpiries[members.instance], expiry <= moment {
      all.append(Switch(at: expiry, state: .unknown, reason: .offlineMayHaveExpired, due: expiry))
    }
    let last = members.writes.last {
      operations[$0].kind == .offline || operations[$0].kind == .online
    }
    if let last, operations[last].isServerError {
      let before = members.writes.last { operations.isSwitch($0) }.map { operations[$0].kind }
      if before ?? .online != operations[last].kind { add(operations.span(of: last), .failedWrite) }
    }
    add(members.lastPossibleWrite.flatMap { operations.span(of: $0) }, .unidentifiedWrite)
    add(history.writes.lastUnidentified, .unidentifiedWrite)
    // A guess of the service is not good enough where only a request shows the state.
    let asked = last.map(operations.start(of:))
    if let asked, own.servers.allSatisfy({ history.firstList(on: $0, from: asked) == nil }) {
      add(history.writes.lastGuessed, .unidentifiedWrite)
    }
    return all
  }

  /// Appends a request, or a doubt that no subscriber rules out.
  private func append(_ next: Switch, to all: inout [Switch]) {
    guard next.state == .unknown else { return all.append(next) }
    let isOffline = all.last?.state == .offline
    guard isOffline || next.reason != .offlineMayHaveExpired else { return }
    // A write does not affect an instance that registers long after it.
    let reach = next.at + NacosTiming.metadataExpiry
    guard
      isOffline
        || own.contains(where: {
          $0.step(at: next.at).isRegistered || $0.step(at: reach).isRegistered
        })
    else { return }
    let hasList = all.last.map { last in
      own.servers.contains {
        own[$0].step(at: next.at).state == last.state
          && history.lastList(on: $0, in: min(last.at, next.at)...next.at) != nil
      }
    }
    // A subscriber would have got a list. That it is still there needs proof only for the riskier state.
    let isWatched =
      hasList == true
      && (!isOffline || own.servers.contains(where: history.hasSubscriber) && next.due <= moment)
    if !isWatched { all.append(next) }
  }

  /// The change that a node's list shows, unless it only repeats `current` or the node is behind.
  private func change(shownAt time: Instant, on node: NodeID, after current: Switch?) -> Switch? {
    let position = own[node].index(at: time)
    let step = own[node].steps[position]
    let isAmbiguous = step.reason == .ambiguousList || step.reason == .sharedAddress
    guard step.state == .online || step.state == .offline || isAmbiguous && step.state == .unknown,
      step.state != current?.state || step.reason != current?.reason,
      outage(on: node, around: time, noticedWithin: 0) == nil
    else { return nil }
    let since = step.push == nil ? time : max(step.from, current?.at ?? step.from)
    let made = Switch(
      at: min(since, time), state: step.state, reason: step.reason, due: time + Tolerance.usualSync)
    guard let current, current.state != .unknown else { return made }
    guard time >= current.due || !current.isRequest else { return nil }
    func hasShownCurrent(_ other: NodeID) -> Bool {
      let steps = own[other].steps[own[other].index(at: current.at)...]
      return steps.contains { $0.state == current.state && $0.from < time + Tolerance.usualSync }
        && history.firstList(on: other, from: current.at) != nil
    }
    if hasShownCurrent(node), step.from > current.at { return made }
    // No node applied the request.
    guard !isAmbiguous, !own.servers.contains(where: hasShownCurrent) else { return nil }
    return Switch(at: time, state: step.state, due: made.due)
  }

  // MARK: one node

  /// Settles the state of a registered instance before the first switch, where no list of the node shows it.
  private mutating func assumeInitialState(on node: NodeID, _ switches: [Switch]) {
    let peers = own.lazy.compactMap { $0.steps.first { $0.isRegistered && $0.reason != .noList } }
    let isOnline =
      peers.contains { $0.state == .online } && peers.allSatisfy { $0.state != .offline }
    let end = switches.first?.at ?? .distantFuture
    let hasAccessLogs = cluster.coverage.hasAccessLogs
    for (position, step) in own[node].steps.enumerated() where step.from < end {
      let to = min(end, own[node].end(of: position))
      if step.reason == .noList, isOnline {
        tracks[node].change(from: step.from, to: own[node].end(of: position)) { $0.assume(.online) }
      } else if step.state == .online, step.push == nil, to == .distantFuture, !hasAccessLogs,
        !own.servers.contains(where: { history.firstList(on: $0, from: step.from) != nil })
      {
        tracks[node].change(from: step.from) {
          ($0.certainty, $0.reason) = (.presumed, .noAccessLog)
        }
      }
    }
  }

  /// Applies a switch to the steps of a node that do not show it.
  private mutating func follow(_ change: Switch, until end: Instant, on node: NodeID) {
    let track = own[node]
    for position in track.index(at: change.at)..<track.steps.count {
      let step = track.steps[position]
      let (from, to) = (max(step.from, change.at), min(track.end(of: position), end))
      guard from < to, step.isRegistered, step.state != .hidden else { continue }
      let due = max(change.due, step.from)
      let list = due <= to ? history.lastList(on: node, in: due...to) : nil
      let next = position + 1 < track.steps.count ? track.steps[position + 1] : nil
      // A list for all subscribers at the end of the step shows that the node owed one any change, unless that is new.
      let wasWatched =
        next?.push == .change
        && cluster.coverage.shows(.namingPush, on: node, from: change.due, to: to, proof: .start)
          .isComplete
        && !history.lackedSubscriber(on: node, at: max(from, change.due))
      let confirmed = wasWatched ? to : list.map { min($0.at, to) }
      if step.state == change.state {
        let before = tracks[node].step(at: from - 1)
        if step.from < from, before.state != step.state, list == nil, !wasWatched {
          infer(change, from: from, to: to, was: before.state, on: node)
        } else if step.from < from, step.state == .offline, step.push == nil, change.isRequest {
          // The list that hid the instance is no longer retained, but the request is.
          tracks[node].change(from: step.from, to: from) { $0.assume(.unknown, because: .noList) }
        }
      } else if step.state == .unknown && step.reason != .noList || change.state == .unknown {
        let isOwnListCurrent = history.lastList(on: node, in: min(change.at, to)...to) != nil
        guard step.state != .unknown || !isOwnListCurrent || step.reason == .noList,
          confirmed == nil
        else { continue }
        guard change.state == .unknown else {
          // On a shared host, a peer that lists all its connections may hold more than this node.
          let isComparable = step.reason != .sharedAddress || change.state == .offline
          if isComparable, !change.isRequest || isShownElsewhere(change) {
            infer(change, from: from, to: to, was: .unknown, on: node)
          }
          continue
        }
        tracks[node].change(from: from, to: to) {
          $0.assume(.unknown, because: change.reason, since: change.at)
        }
      } else if change.state == .offline, step.state == .online, !wasWatched,
        let expiry = cluster.marks.metadataExpiries[members.instance], (from..<to).contains(expiry),
        let first = history.firstList(on: node, from: due), (expiry...to).contains(first)
      {
        // The node's first list comes after the offline state was deleted, so it does not show that the node missed it.
        infer(change, from: from, to: expiry, was: step.state, on: node)
        tracks[node].change(from: expiry, to: first - Tolerance.listBefore) {
          $0.assume(.unknown, because: .offlineMayHaveExpired, since: expiry)
        }
      } else {
        if let confirmed, step.state != .unknown {
          markBehind(change, from: from, to: confirmed, by: list?.line, on: node)
        }
        let rest = step.state == .unknown ? from : confirmed ?? from
        infer(change, from: rest, to: to, was: step.state, on: node, isBehind: list != nil)
      }
    }
  }

  /// True if some node's own list shows the state of a request.
  private func isShownElsewhere(_ change: Switch) -> Bool {
    own.servers.contains {
      own[$0].step(at: change.due).state == change.state
        && history.firstList(on: $0, from: change.at) != nil
    }
  }

  private mutating func markBehind(
    _ change: Switch, from: Instant, to: Instant, by list: Citation?, on node: NodeID
  ) {
    guard to >= change.due else { return }
    let outage = outage(on: node, around: change.at, noticedWithin: Tolerance.raftNotice)
    tracks[node].change(from: from, to: to) {
      ($0.reason, $0.reasonSince) =
        outage.map { (.noLeader, $0.first.at) } ?? (.notApplied, change.at)
      $0.certainty = .logged
      if let list { $0.evidence = [list] }
    }
  }

  /// The period without a raft leader that includes `time`, or that the node noticed soon after it.
  private func outage(on node: NodeID, around time: Instant, noticedWithin delay: Int64)
    -> Connectivity.Outage?
  {
    let now = cluster.coverage.observedTime(of: node, at: moment)
    return cluster.history(of: node).raftOutage(
      in: .instanceMetadata, from: min(time, now), within: delay, asOf: now)
  }

  /// Sets the state of a node that has pushed no list since `change`, or since a list that lacked it (`isBehind`).
  private mutating func infer(
    _ change: Switch, from start: Instant, to: Instant, was old: ListingState, on node: NodeID,
    isBehind: Bool = false
  ) {
    guard start < to else { return }
    var from = start
    func set(until end: Instant, _ body: (inout ListingStep) -> Void) {
      tracks[node].change(from: from, to: min(end, to), body)
      from = max(from, min(end, to))
    }
    let began = max(change.at, min(cluster.nodes[node].processStart, start))
    let outage = outage(
      on: node, around: isBehind ? start : began, noticedWithin: Tolerance.raftNotice)
    let recovery = outage?.end(asOf: cluster.coverage.observedTime(of: node, at: moment))
    if let outage {
      // The node may have lost its leader only after the change, unless it missed a push or had already noticed.
      let hadList = history.lastList(on: node, in: .distantPast...change.at) != nil
      let hasMissed =
        isBehind || self.outage(on: node, around: began, noticedWithin: 0) != nil
        || hadList && (history.hasSubscriber(on: node) || isShownElsewhere(change))
          && self.outage(on: node, around: change.due + Tolerance.sameMoment, noticedWithin: 0)
            != nil
      let kept: ListingState = change.state == .offline && old != .offline ? .online : old
      set(until: recovery ?? .distantFuture) { step in
        if !hasMissed || step.state != kept { step.assume(hasMissed ? kept : .unknown) }
        (step.reason, step.reasonSince) = (.noLeader, outage.first.at)
      }
    } else if isBehind {
      return set(until: to) { ($0.reason, $0.reasonSince) = (.notApplied, change.at) }
    }
    if let (reason, since) = doubt(about: change, from: from, on: node) {
      return set(until: to) { $0.assume(.unknown, because: reason, since: since) }
    }
    var reached = max(change.at, recovery ?? change.at, min(cluster.nodes[node].processStart, to))
    for problem in history.problems
    where problem.nodes.contains(node) && problem.ended > from
      && (problem.blocks(.raft) || problem.blocks(.logs))
      && problem.began <= reached + Tolerance.raftNotice && recovery == nil
    {
      set(until: problem.isOver ? problem.ended : to) {
        $0.assume(.unknown, because: .nodeProblem, since: problem.began)
      }
      reached = max(reached, problem.ended)
    }
    if let (reason, since) = raftDoubt(since: reached, on: node) {
      return set(until: to) { $0.assume(.unknown, because: reason, since: since) }
    }
    // Nothing changes for an instance that stays online.
    let isUnchanged = !change.isRequest && change.state == .online && old == .online
    set(until: to) { if !isUnchanged { $0.assume(change.state) } }
  }

  /// A reason not to apply a change to a node even if raft reached it.
  private func doubt(about change: Switch, from: Instant, on node: NodeID) -> (
    ListingReason, Instant
  )? {
    let arrival = own[node].step(at: from).from
    let expiry = cluster.marks.metadataExpiries[members.instance] ?? .distantFuture
    if change.state == .offline, arrival > change.at + NacosTiming.metadataExpiry,
      change.at < expiry && expiry < arrival
        || !own.contains(where: { $0.step(at: arrival + Tolerance.usualSync).state == .offline })
    {
      return (.offlineMayHaveExpired, arrival)
    }
    // A request covers only one of several connections from a host.
    if change.isRequest, !isShownElsewhere(change), members.neighbours.isEmpty,
      history.connectionCount(of: members.key, on: node) > 1
    {
      return (.sharedAddress, change.at)
    }
    let isCurrent = history.firstList(on: node, from: from) == nil
    let isHeld =
      change.state == .offline && history.isListedBySubscriber(members.instance, of: node)
    return isCurrent && (history.hasSubscriber(on: node) || isHeld) ? (.missedPush, change.at) : nil
  }

  /// The reason why the node's logs do not rule out that raft failed at `time`.
  private func raftDoubt(since time: Instant, on node: NodeID) -> (ListingReason, Instant)? {
    // A single server answers a request only after it has applied it.
    guard !cluster.isStandalone else { return nil }
    let due = time + Tolerance.preVote
    switch cluster.coverage.shows(.alipayJraft, on: node, from: time, to: due, proof: .nodeEnd) {
    case .yes: return nil
    case .missing, .beginsLater, .muted: return (.noRaftLog, time)
    case .endsEarlier, .disconnected: return (.tooRecent, due)
    case .hole, .droppedLines, .stoodStill:
      // Pre-votes repeat, so the time after the interruption shows as much.
      let resumed = cluster.coverage.resumption(of: .alipayJraft, on: node, from: time, to: due)
      return raftDoubt(since: resumed ?? .distantFuture, on: node)
    }
  }

  /// Makes the last state unknown if the instance has left other nodes, and this node's log would not show that.
  private mutating func doubtUnloggedRemoval(on node: NodeID) {
    guard tracks[node].last.isRegistered, !tracks[node].last.isBehind,
      let left = own.filter({ $0.last.state == .gone }).compactMap(\.since).min()
    else { return }
    let due = left + Tolerance.usualSync
    guard due <= moment,
      let doubt = doubtAboutLine(from: left, due: due, logBegunBy: left, on: node),
      cluster.connectivity.networkOutage(of: node, at: due, asOf: moment) == nil
    else { return }
    tracks[node].change(from: left) { $0.assume(.unknown, because: doubt) }
  }

  /// The reason why a node's naming-server.log may lack a line that it owed between two times.
  private func doubtAboutLine(
    from: Instant, due: Instant, logBegunBy begin: Instant, on node: NodeID
  )
    -> ListingReason?
  {
    ListingReason(cluster.coverage.shows(.namingServer, on: node, at: begin, proof: .start))
      ?? ListingReason(
        cluster.coverage.shows(.namingServer, on: node, from: from, to: due, proof: .none))
  }

  /// Marks the time for which a node kept its state after a request whose effect every node logs.
  private mutating func markMissing(
    _ id: Int, until replaced: Instant, on node: NodeID, heldTwiceUntil: Instant
  ) {
    let kind = cluster.operations[id].kind
    guard kind.hides || kind == .online, cluster.operations[id].miss == nil,
      let span = cluster.operations.span(of: id)
    else { return }
    let track = tracks[node]
    let isV1 = cluster.nodes[node].isV1(at: span.from)
    let due = span.to + Tolerance(isV1: isV1).lag
    let first = track.index(at: span.from)
    let isHeldTwice = heldTwiceUntil > due
    let end =
      track.steps[first...].first {
        kind.isRemoval ? !$0.isRegistered : $0.state != (kind == .online ? .offline : .online)
      }?.from ?? .distantFuture
    // A node that restarts after the removal loads the earlier connection again.
    let to = min(isHeldTwice ? max(end, heldTwiceUntil) : end, replaced)
    guard to > span.to + Tolerance.usualSync else { return }
    // A missing line counts only if the log continues, or if the node was cut off and so had nothing to log.
    let now = cluster.coverage.observedTime(of: node, at: moment)
    let channel = cluster.requests.channel(of: cluster.operations[id])
    let outage = cluster.history(of: node).outage(on: channel, at: due, asOf: now)
    let isProved =
      cluster.coverage.shows(.namingServer, on: node, from: span.from, to: due, proof: .end)
      .isComplete
      || outage != nil && outage?.end(asOf: now) == nil
    let reason: ListingReason = isHeldTwice ? .heldTwice : isProved ? .notApplied : .changeNotLogged
    // The log of a node that has run for long may begin with the very line, but only if it has one.
    var doubt =
      outage == nil
      ? doubtAboutLine(
        from: span.from, due: due, logBegunBy: end < .distantFuture ? due : span.from, on: node)
      : nil
    // A single server has applied what it answered, so only a log that goes on can show otherwise.
    if cluster.isStandalone, kind == .deregister, !isProved { doubt = doubt ?? .noNamingLog }
    tracks[node].change(from: min(span.to, moment), to: to) { step in
      guard step.state == (kind == .online ? .offline : .online) else { return }
      if let doubt, !isHeldTwice { return step.assume(.unknown, because: doubt) }
      (step.reason, step.reasonSince) = (reason, span.to)
      if reason == .changeNotLogged { step.certainty = .presumed }
    }
  }
}
