import Events
import Primitives

/// The track of an instance on one node, from that node's own lines.
///
/// In `fixtures/clicked-node-behind`, node3 logs this about 10.77.0.112 and its service:
///
///     node3 05:03:33,915  Client change for service … name='orders' …_10.77.0.112_50804
///     node3 05:03:42,641  [PUSH-SUCC] … name='orders' … originalSize=3, DataSize=3
///     node3 05:05:11,302  Client connection …_10.77.0.112_50804 disconnect, …
///     node3 05:05:11,863  [PUSH-SUCC] … name='orders' … originalSize=2, DataSize=2
///
/// The track is online from 05:03:34.3 and gone from 05:05:11.8. A step begins when the node's list
/// changes, about half a second after the client's line: the last push dates the removal, while the
/// arrival, which no push followed in time, is estimated from its line. The instance was taken
/// offline at 05:04:23, but no list of node3 shows that, so this track does not either.
/// `ChangeSpread` adds what that request implies.
struct NodeListing {
  private typealias Held = IDMap<ServiceMember, ServiceView.Visibility>

  private struct Change {
    var at: Instant
    var member: ServiceMember
    /// Nil after a removal.
    var visibility: ServiceView.Visibility?
    var evidence: [Citation]
    var push: ListingStep.Push?
    var isArrival = false
    /// The earlier visibility, as far as the change shows it.
    var before: ServiceView.Visibility?
    /// The time until which the node may still hold an earlier connection of a provider that left.
    var mayBeHeldUntil: Instant?
    var isRestart = false
    var basis: VisibilityTransition.EvidenceKind?
    var mayBeOlder = false
  }

  /// The facts that the lines show besides the track.
  struct Basis {
    /// True if the lines are 1.x datums, which give the offline state with every change.
    var isDatum = false
    /// The time until which the node held a connection that the key's own replaced; the distant future if it still does.
    var earlierConnectionEnd = Instant.distantPast
  }

  /// Longest overlap of an instance's old and new connection when no node has failed, in ms.
  private static let overlapMs = OwnDuration.seconds(5)

  private(set) var track = ListingTrack(unknown: .noNamingLog)
  private(set) var transitions: [VisibilityTransition] = []
  private(set) var basis = Basis()
  private let members: InstanceMembers
  private let history: ServiceHistory
  private let node: NodeID
  /// The number of instances that the connections from the host publish.
  private var instanceCount = 1

  private var cluster: ClusterState { history.cluster }
  private var isDatum: Bool { basis.isDatum }

  init(_ members: InstanceMembers, _ lines: HostLines, on node: NodeID, _ history: ServiceHistory) {
    (self.members, self.history, self.node) = (members, history, node)
    let hasV2Core = cluster.nodes[node].hasV2Core
    let isV1 = cluster.nodes[node].isV1(at: history.moment)
    let hasConnection =
      !isV1 && cluster.nodes[node].hasDatum
      && (lines.base.map(\.member) + lines.transitions.map(\.member)).contains {
        guard case .client(let client) = $0 else { return false }
        return history.names.isConnection(client) && !history.names.isStandIn(client)
      }
    // An upgraded node has both datums and clients, but serves only one of them.
    func isOwn(_ member: ServiceMember) -> Bool {
      guard members.contains(member) else { return false }
      if case .client = member { return !isV1 }
      return !hasConnection
    }
    transitions = lines.transitions
    if transitions.contains(where: { !members.contains($0.member) }) {
      transitions.removeAll { !members.contains($0.member) }
    }
    var held = Held()
    for (member, visibility) in lines.base where isOwn(member) { held[member] = visibility }
    let changes = changes(lines, where: isOwn)
    basis.isDatum =
      (isV1 || !hasV2Core)
      && (held.keys + changes.map(\.member)).contains {
        if case .instance = $0 { true } else { false }
      }
    var seen = IDMap<ServiceMember, Bool>()
    for change in changes where seen.insert(true, forKey: change.member) {
      // A base state already has the members whose first list was still due.
      if change.isArrival || held[change.member] == nil { held[change.member] = change.before }
    }
    instanceCount = max(1 + members.neighbours.count, simultaneousConnections(held, changes))
    sweep(&held, changes)
    if !isDatum { extendBackwards(changes) }
    for hole in cluster.interruptions.holes(in: .namingServer, on: node) { hide(hole, changes) }
  }

  /// Makes the state unknown from a hole in naming-server.log until a line of that log shows the instance again.
  private mutating func hide(_ hole: Range<Instant>, _ changes: [Change]) {
    func isShown(by line: Citation) -> Bool {
      line.log == .namingServer && line.at >= hole.upperBound
    }
    // Each datum has all instances of its service.
    let datum =
      !isDatum ? nil : history.replay(on: node)?.transitions.first { isShown(by: $0.cause) }
    let end =
      datum?.from ?? changes.first { !$0.isRestart && $0.evidence.contains(where: isShown) }?.at
    // The list for the last line before the hole follows that line.
    let from = hole.lowerBound + Tolerance.listWindow.upperBound
    let isDatum = isDatum
    func forget(_ step: inout ListingStep) {
      // The lists in naming-event.log show a removal, but not whether an instance is offline.
      if isDatum, step.state == .gone, !step.evidence.isEmpty { return }
      step.assume(.unknown, because: .logsMissing, since: hole.lowerBound)
    }
    track.change(from: from, to: hole.upperBound, forget)
    // From 2.0 on, the replay has dropped what it held, so only an absence can be out of date.
    track.change(from: max(from, hole.upperBound), to: end ?? .distantFuture) {
      if isDatum || $0.state == .gone { forget(&$0) }
    }
  }

  private func changes(_ lines: HostLines, where isOwn: (ServiceMember) -> Bool) -> [Change] {
    var all: [Change] = []
    all.reserveCapacity(lines.transitions.count + lines.revisions.count)
    for one in lines.transitions where isOwn(one.member) {
      let (before, after): (ServiceView.Visibility?, ServiceView.Visibility?) =
        switch one.kind {
        case .appeared: (nil, .shown)
        case .bornHidden: (nil, .hidden)
        case .hidden: (.shown, .hidden)
        case .shownAgain: (.hidden, .shown)
        case .gone: (one.wasShown ? .shown : .hidden, nil)
        }
      // A change in the last lines counts, although its push would follow the end of the logs.
      all.append(
        Change(
          at: min(one.from, max(one.changedAt, history.moment - 1)), member: one.member,
          visibility: after, evidence: one.evidence,
          push: one.basis != .pushGap ? nil : one.isFirstSight ? .firstSight : .change,
          isArrival: one.kind.isArrival, before: before,
          mayBeHeldUntil: one.kind == .gone
            ? cluster.clients.expiryOfEarlierConnection(of: one) : nil, isRestart: one.byRestart,
          basis: one.byRestart ? nil : one.basis, mayBeOlder: mayBeOlder(one)))
    }
    for one in lines.revisions where isOwn(one.member) {
      all.append(
        Change(
          at: one.at, member: one.member, visibility: one.visibility, evidence: [one.line],
          push: one.push, isArrival: one.isArrival, before: one.isArrival ? nil : .unknown))
    }
    if all.indices.dropFirst().allSatisfy({ all[$0 - 1].at <= all[$0].at }) { return all }
    // Of a transition and a revision by the same list, the revision has the final state.
    return all.indices.sorted { (all[$0].at, $0) < (all[$1].at, $1) }.map { all[$0] }
  }

  /// True if a list does not show when the node applied a change, because its sizes are all that was logged.
  private func mayBeOlder(_ one: VisibilityTransition) -> Bool {
    guard one.basis == .pushGap, one.kind != .gone else { return false }
    if one.isFirstSight || history.lackedSubscriber(on: node, at: one.from) { return true }
    guard one.operation >= 0, let span = cluster.operations.span(of: one.operation),
      one.from > span.to + Tolerance.usualSync
    else { return false }
    // Another request on the service was due when the list came.
    return cluster.operations.hidden.mayExplain(
      listsIn: one.from...one.to, of: history.service, except: one.operation)
      || cluster.operations.switches(of: history.service).contains {
        $0.id != one.operation && $0.hides == (one.kind == .hidden) && $0.from <= one.to
          && one.from <= $0.to + Tolerance.usualSync
      }
  }

  /// The most connections from the host that were open at once, not counting one that replaced another.
  private func simultaneousConnections(
    _ initial: Held, _ changes: [Change]
  ) -> Int {
    guard members.key.client.isNone, members.count > 1 else { return 1 }
    var held = initial
    var most = 1
    for position in -1..<changes.count {
      if position >= 0 { held[changes[position].member] = changes[position].visibility }
      let next = position + 1 < changes.count ? changes[position + 1].at : .distantFuture
      guard held.count > most, position < 0 || next - changes[position].at > Self.overlapMs else {
        continue
      }
      let open = held.keys.compactMap(connection)
      most = max(
        most,
        open.count { new in !open.contains { cluster.clients.isReconnect(new, replacing: $0) } })
    }
    return most
  }

  private func connection(_ member: ServiceMember) -> ClientID? {
    guard case .client(let client) = member, history.names.isConnection(client),
      !history.names.isStandIn(client)
    else { return nil }
    return client
  }

  private mutating func sweep(_ held: inout Held, _ changes: [Change]) {
    track = ListingTrack(
      held.isEmpty ? absence(before: changes.first) : step(held, at: .distantPast))
    if let arrival = arrival(of: held) {
      var first = track.last
      first.from = arrival
      let isNew =
        held.keys.compactMap(connection).allSatisfy(cluster.clients.isNewProvider)
        || cluster.coverage.showsAllRegistrations(on: node, at: arrival)
      track = ListingTrack(
        isNew ? ListingStep(state: .gone, certainty: .inferred) : ListingStep(reason: .beforeLogs))
      track.append(first)
    }
    var evidence: [Citation] = []
    for (position, change) in changes.enumerated() {
      held[change.member] = change.visibility
      if evidence.isEmpty {
        evidence = change.evidence
      } else {
        evidence += change.evidence.filter { !evidence.contains($0) }
      }
      // Changes from the same list form one step.
      if position + 1 < changes.count, changes[position + 1].at == change.at { continue }
      var step = held.isEmpty ? departure(by: change) : step(held, at: change.at)
      (step.from, step.evidence, step.push) = (change.at, evidence, change.push)
      if let dating = changes[...position].reversed().prefix(while: { $0.at == change.at })
        .first(where: { $0.basis != nil })
      {
        // The removal of one connection does not date the state of another.
        let isOfOther = dating.visibility == nil && step.state != .gone
        (step.basis, step.mayBeOlder) = (dating.basis, dating.mayBeOlder || isOfOther)
        step.wasHidden = dating.visibility == nil && dating.before == .hidden
      }
      track.append(step)
      evidence = []
    }
    if members.hasEarlierConnection {
      let own = ServiceMember.client(members.key.client)
      basis.earlierConnectionEnd =
        held.keys.contains { $0 != own }
        ? .distantFuture : changes.last { $0.member != own }?.at ?? .distantPast
    }
    if let expiry = changes.last?.mayBeHeldUntil, expiry <= history.moment,
      track.last.reason == .heldTwice
    {
      track.change(from: expiry) { $0.assume(.gone) }
    }
    // The first datum of a log that begins mid-run does not show what came before it.
    if isDatum, let first = history.replay(on: node)?.state.firstDatumAt,
      track.steps[0].state == .gone
    {
      track.change(from: .distantPast, to: first) { $0.assume(.unknown, because: .beforeLogs) }
    }
    if !held.isEmpty, let since = cluster.prior.doubt(about: held.keys, of: history.service) {
      track.change(from: since) {
        let state: ListingState = $0.state == .offline ? .hidden : .unknown
        if $0.isRegistered { $0.assume(state, because: .unnamedDeparture, since: since) }
      }
    }
  }

  /// The time at which the first of the members in the base state registered, if that was logged for all.
  private func arrival(of held: Held) -> Instant? {
    guard !held.isEmpty, let clients = history.replay(on: node)?.base.clients else { return nil }
    var first = Instant.distantFuture
    for (member, _) in held {
      guard case .client(let client) = member, let since = clients.since(client) else { return nil }
      first = min(first, since)
    }
    return first
  }

  /// The state while the node holds at least one member.
  private func step(_ held: Held, at moment: Instant)
    -> ListingStep
  {
    var (shown, hidden, unknown, connections) = (0, 0, 0, 0)
    var byAddress: ServiceView.Visibility?
    for (member, visibility) in held {
      if connection(member) != nil {
        connections += 1
      } else if byAddress != .shown {
        byAddress = visibility
      }
      switch visibility {
      case .shown: shown += 1
      case .hidden: hidden += 1
      case .unknown: unknown += 1
      }
    }
    if byAddress == .shown || shown >= instanceCount { return ListingStep(state: .online) }
    if shown == 0, unknown == 0 {
      // With fewer connections than instances on the host, this one may not be registered at all.
      let isSure = byAddress != nil || connections >= instanceCount
      return isSure
        ? ListingStep(state: .offline) : ListingStep(state: .hidden, reason: .sharedAddress)
    }
    guard instanceCount > 1, byAddress == nil else {
      let isListed =
        history.lastList(on: node, in: .distantPast...max(moment + Tolerance.oneChange, baseTime))
        != nil
      return ListingStep(reason: isListed ? .ambiguousList : .noList)
    }
    if connections == instanceCount, unknown == 0, let state = requestedState(hidden, at: moment) {
      return ListingStep(state: state)
    }
    return ListingStep(reason: .sharedAddress)
  }

  private var baseTime: Instant { history.replay(on: node)?.base.listedAt ?? .distantPast }

  /// The state by the last request, if the requests for all instances on the host account for its hidden connections.
  private func requestedState(_ hiddenCount: Int, at moment: Instant) -> ListingState? {
    let operations = cluster.operations
    let limit = max(moment, baseTime)
    guard members.neighbours.count + 1 == instanceCount, members.lastPossibleWrite == nil else {
      return nil
    }
    let offline = (members.neighbours + [members.instance]).filter { instance in
      let last = history.writes.named.last {
        operations[$0].instance == instance && operations[$0].isSwitch
          && operations.start(of: $0) <= limit
      }
      guard let last, operations[last].kind == .offline else { return false }
      let expiry = cluster.marks.metadataExpiries[instance] ?? .distantFuture
      return !(operations.start(of: last)...limit).contains(expiry)
    }
    guard offline.count == hiddenCount else { return nil }
    return offline.contains(members.instance) ? .offline : .online
  }

  /// The state after the last member has left.
  private func departure(by change: Change) -> ListingStep {
    if change.mayBeHeldUntil.happened(after: change.at) { return ListingStep(reason: .heldTwice) }
    // A restarted node loads connections whose lines name no host, and another instance of the host may predate the logs.
    if !members.neighbours.isEmpty && !isDatum || change.isRestart, !namesEveryInstance {
      return ListingStep(reason: .beforeLogs)
    }
    return ListingStep(state: .gone)
  }

  /// The state before any retained line has the instance; `next` is the first that does.
  private func absence(before next: Change?) -> ListingStep {
    guard
      cluster.coverage.has(.namingServer, on: node)
        || next != nil || history.replay(on: node)?.isV1 == true
    else { return ListingStep(reason: .noNamingLog) }
    guard members.wasRegistered else {
      return ListingStep(reason: namesEveryInstance ? .neverRegistered : .beforeLogs)
    }
    if let next {
      // A new connection or a changed datum is a registration. Other lines may repeat an earlier one.
      let isNew =
        connection(next.member).map(cluster.clients.isNewProvider)
        ?? (isDatum || namesEveryInstance)
      return isNew || cluster.coverage.showsAllRegistrations(on: node, at: next.at)
        ? ListingStep(state: .gone) : ListingStep(reason: .beforeLogs)
    }
    if namesEveryInstance { return ListingStep(state: .gone) }
    if members.isNew || members.wasHeld(on: node, cluster), members.neighbours.isEmpty {
      return ListingStep(state: .gone, certainty: .inferred)
    }
    // The removal is no longer retained, and Distro has since verified all copies.
    let hasExpired =
      !members.isRetained && members.neighbours.isEmpty && history.replay(on: node) != nil
      && cluster.coverage.shows(
        .namingServer, on: node, from: history.moment - ServiceView.retentionMs, to: history.moment,
        proof: .start
      ).isComplete
      && history.problems.allSatisfy(\.isOver)
    return hasExpired
      ? ListingStep(state: .gone, certainty: .inferred) : ListingStep(reason: .beforeLogs)
  }

  /// True if the node holds no instance of the service that its lines do not name.
  private var namesEveryInstance: Bool {
    if let replay = history.replay(on: node) {
      if replay.holdsUnloggedClients { return false }
      if replay.holdsHostlessClients(history.names) { return false }
      if replay.state.published >= 0 || replay.isV1 { return true }
    }
    return cluster.coverage.showsAllRegistrations(on: node, at: history.moment)
      && (cluster.nodes[node].hasDatum || cluster.nodes[node].hasV2Core)
  }

  /// Resolves unknown steps by what follows them: an instance that is then listed, hidden or dropped from a list was online.
  private mutating func extendBackwards(_ changes: [Change]) {
    for position in track.steps.indices.dropLast().reversed() {
      let (step, next) = (track.steps[position], track.steps[position + 1])
      guard step.reason == .noList || step.reason == .ambiguousList, instanceCount == 1 else {
        continue
      }
      let change = changes.first { $0.at == next.from }
      // The size of a list shows whether a client that left had been hidden only if an earlier list is known.
      let wasShown =
        change?.before == .shown && change?.push != nil
        && (next.state == .offline || step.reason == .ambiguousList)
      let isFirstList = step.reason == .noList && next.state == .online && change?.before != .hidden
      let wasPutOnline = members.writes.contains {
        cluster.operations[$0].kind == .online && cluster.operations.start(of: $0) < next.from
      }
      guard wasShown || isFirstList, !wasPutOnline else { continue }
      track.change(from: step.from, to: next.from) { $0.assume(.online) }
    }
  }
}
