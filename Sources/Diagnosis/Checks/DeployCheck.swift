import Events
package import Primitives

// `status` is the same run with a `StatusQuery`, which adds a `ClusterStatus` to the facts. `StatusVerdict` words
// its answer. The states are the last steps of the history when the facts are built, so `--until` stops the analysis
// at that time. `DeployCheck` alone decides `--expect`: it passes only if it finds no `Obstacle`, and a
// presumed state counts as unknown. Only such a run has a `DamageCheck` on each log, which finds lines that were not
// understood. With `--timeout`, `WaitLoop` polls a live run, and confirms a success on the finished run, because a
// live report lacks the newest seconds. For the same reason it reads small logs again every few seconds.

/// The state that a deploy script expects of an instance.
package struct StatusExpectation: Sendable, Equatable {
  package enum Goal: String, Sendable {
    case offline, online
  }

  package var goal: Goal
  /// An ip:port, or an IP, which stands for all of its instances.
  package var address: InputText
  /// How long the state must have held, in ms of log time.
  package var settleMs: Int64
  /// The end of the logs when a check that follows them began; nil for a check that reads them once.
  package var waitingSince: Int64?

  package init(_ goal: Goal, of address: InputText, settleMs: Int64 = 0) {
    self.goal = goal
    self.address = address
    self.settleMs = settleMs
  }
}

/// Decides `status --expect`, which passes only if it finds no `Obstacle`.
package struct DeployCheck {
  /// How long before a state began a node's line may still concern it, in ms.
  private static let damageMarginMs = OwnDuration.minutes(1)

  package let expectation: StatusExpectation
  package private(set) var outcome = StatusOutcome.yes
  /// The obstacle that makes the outcome `no`.
  package private(set) var refusal: Obstacle?
  /// What the input does not show.
  package private(set) var doubts: [Obstacle] = []
  /// The nodes and consumers that contradict the expectation.
  package private(set) var waitingFor: [InputText] = []
  /// The time since which the expected state has held everywhere.
  package private(set) var heldSince: Int64?
  private let status: ClusterStatus
  /// The instances that may be at the address, with presumed states as unknown.
  private let rows: [ClusterStatus.Row]
  private let facts: Facts

  package init(_ expectation: StatusExpectation, _ facts: Facts) {
    self.expectation = expectation
    self.facts = facts
    status = facts.knownStatus
    // The query also matches the IP of a node or consumer, and then selects other instances.
    rows = status.instances.filter { $0.subject.mayHave(address: expectation.address) }.map { row in
      var row = row
      for (name, cell) in row.nodes where cell.isPresumed { row.nodes[name]?.state = .unknown }
      return row
    }
    waitingFor = names(where: contradicts)
    let obstacles = [contradiction].compactMap(\.self) + inputGaps + hiddenListings + waits
    doubts = obstacles.filter { $0.kind == .doubt }
    if let contradiction = obstacles.first(where: { $0.kind == .contradiction }) {
      outcome = .no
      refusal = contradiction
    } else if !doubts.isEmpty {
      outcome = .unknown
      doubts = doubts.distinct
    } else {
      outcome = obstacles.isEmpty ? .yes : .no
      refusal = obstacles.first
      heldSince = since
    }
  }

  /// True if `heldSince` is the time on the nodes, and some clients poll.
  package var isPolled: Bool { status.hasPollingClients && rows.allSatisfy(\.consumers.isEmpty) }

  /// The time until which load balancers may still call an instance that nobody lists.
  package var callsUntil: Int64? {
    guard isOffline, let heldSince else { return nil }
    return heldSince + ExternalTiming.balancerCache + (isPolled ? NacosTiming.clientPoll : 0)
  }

  /// The reasons why consumers may call the address although the check passes.
  package var caveats: [Caveat] {
    guard isOffline else { return [] }
    var caveats: [Caveat] = []
    if !status.otherServices.isEmpty { caveats.append(.otherServices(status.otherServices)) }
    guard waitingFor.isEmpty else { return caveats }
    let emptied = rows.filter(\.wasLastInstance).services
    if !emptied.isEmpty { caveats.append(.lastInstance(services: emptied)) }
    let isStillRegistered = !names { $0 == .offline }.isEmpty
    let versions = facts.members.filter(\.repliesWithOfflineInstances).compactMap(\.version)
    if isStillRegistered, let version = versions.first {
      caveats.append(.offlineInReply(version: version))
    }
    return caveats
  }

  /// What the input lacks about the members and the instance, and what was not understood of it.
  private var inputGaps: [Obstacle] {
    var gaps: [Obstacle] = []
    if facts.registry != nil {
      if facts.lacksAnswers { gaps.append(.missingAnswers) }
    } else if status.nodes.isEmpty || facts.input.logs == .applications {
      gaps.append(.noServers)
    } else if !status.areMembersKnown {
      gaps.append(.membersUnknown)
    }
    if !status.membersWithoutLogs.isEmpty {
      gaps.append(.missingMembers(status.membersWithoutLogs))
    }
    if let shutdown = facts.shutdown { gaps.append(.shutDown(at: shutdown)) }
    // The address may be a typo.
    if !rows.contains(where: isNamed) { gaps.append(unnamedInstance) }
    if !facts.inputProblems.map(\.source).allSatisfy(silentMembers.contains) {
      gaps.append(.unreadInput)
    }
    if facts.isSearchResult, facts.registry == nil { gaps.append(.unreadInput) }
    let places = status.damagedLogs.filter(mayHideChange).map(\.place)
    if !places.isEmpty { gaps.append(.damagedLines(places: places)) }
    // The state on each node and in each consumer must be logged or safely inferred.
    if !unknown.allSatisfy(silentMembers.contains) { gaps.append(.unknownStates(names: unknown)) }
    return gaps
  }

  private var unnamedInstance: Obstacle {
    guard rows.isEmpty else { return .portNotLogged }
    guard let members = facts.registry?.members else { return .neverNamed }
    return members.contains { $0.silentSince == nil } ? .neverSeen : .unreadInput
  }

  /// The ways in which an address that seems to be offline may be listed after all.
  private var hiddenListings: [Obstacle] {
    guard isOffline else { return [] }
    var found: [Obstacle] = []
    // A node may lack the instance only because it has just started or is nearly empty.
    let cells = rows.flatMap(\.cells).filter { isInFuture($0.cell.doubtfulUntil) }
    if let until = cells.compactMap(\.cell.doubtfulUntil).max() {
      found.append(.incompleteLists(names: Set(cells.map(\.name)).sorted(), until: until))
    }
    // A dead connection may hold a copy that would be listed after the provider stops.
    let held = rows.filter { !$0.nodes.values.allSatisfy { $0.state == .gone } }
    if let until = held.compactMap(\.secondCopyUntil).max(), isInFuture(until) {
      found.append(secondCopy(until: until))
    }
    // A bare IP may have a listed port that the logs do not name.
    if waitingFor.isEmpty,
      rows.contains(where: { $0.mayHaveOtherPorts && $0.subject.ip == address })
    {
      found.append(.otherPorts)
    }
    return found
  }

  private func secondCopy(until: Int64) -> Obstacle {
    guard until != .max else { return .heldByTwo }
    let restarted = facts.nodeProblems.nodesDown(around: until - Tolerance.deadConnection)
    return .heldTwice(until: until, nodesDown: restarted)
  }

  /// Why the state is not known to have held for long enough.
  private var waits: [Obstacle] {
    var waits: [Obstacle] = []
    if expectation.settleMs > 0, !rows.isEmpty, waitingFor.isEmpty, unknown.isEmpty {
      if facts.input == .answers, expectation.waitingSince == nil {
        waits.append(.needsTimeout)
      } else if heldMs == nil {
        waits.append(.startUnknown)
      }
    }
    let held = heldMs ?? 0
    if held < expectation.settleMs { waits.append(.notSettled(heldMs: held)) }
    // A request that undid the state may still be in the buffer of an access log.
    if let start = expectation.waitingSince, rows.contains(where: restsOnRequests),
      status.at ?? start < start + Tolerance.accessLogDelay
    {
      waits.append(.notConfirmed)
    }
    return waits
  }

  /// Who has another state, and in which services.
  private var contradiction: Obstacle? {
    let open = rows.filter { !$0.names(where: contradicts).isEmpty }
    guard open.isEmpty else {
      let groups = open.grouped { $0.names(where: contradicts) }
      return .otherState(
        groups.map { Dissent(names: $0[0].names(where: contradicts), services: $0.services) })
    }
    let weightless = rows.filter { $0.weight == 0 }
    guard !isOffline, !weightless.isEmpty else { return nil }
    return .noWeight(services: weightless.services)
  }

  private func isInFuture(_ time: Int64?) -> Bool {
    if let time, let now = status.at { time > now } else { false }
  }

  /// The members without an answer, which `missingAnswers` already reports.
  private var silentMembers: [InputText] { facts.registry?.silentNodes ?? [] }

  private var isOffline: Bool { expectation.goal == .offline }
  private var address: InputText { expectation.address }

  private func contradicts(_ state: ClusterStatus.State) -> Bool {
    isOffline ? state.isListed == true : state != .online && state != .unknown
  }

  private var unknown: [InputText] { names { $0 == .unknown } }

  /// The time at which the last state began; nil if that is not known for a node.
  private var since: Int64? {
    let nodes = rows.flatMap { row in
      row.nodes.values.map { $0.settlesFrom ?? row.lastChange?.at }
    }
    // A consumer that never listed the instance has no time.
    let consumers = rows.flatMap { $0.consumers.values.map { $0.settlesFrom } }
    return nodes.contains(nil) ? nil : (nodes + consumers).compactMap(\.self).max()
  }

  private var heldMs: Int64? { since.flatMap { since in status.at.map { max(0, $0 - since) } } }

  /// True if the row has the address, or its provider has deregistered so that the port does not matter.
  private func isNamed(_ row: ClusterStatus.Row) -> Bool {
    if row.subject.address == address || row.subject.ip == address { return true }
    // An offline of the service that no line names and some node lacks may be that of another port.
    guard isOffline, row.lastChange?.kind == .deregister else { return false }
    return !facts.unresolvedIssues.contains {
      $0.isLag && $0.subject.ip == nil && $0.subject.serviceOnly == row.subject.serviceOnly
    }
  }

  /// True if no node pushed a list with the state, so that none would push its end either.
  private func restsOnRequests(_ row: ClusterStatus.Row) -> Bool {
    row.nodes.values.allSatisfy { $0.isInferred && $0.state != .gone }
  }

  /// False if a later line shows the state, so that the damaged lines cannot have changed it.
  private func mayHideChange(_ log: ClusterStatus.DamagedLog) -> Bool {
    guard let until = log.until else { return true }
    if let name = log.application {
      return rows.contains { $0.consumers[name]?.since ?? .min < until }
    }
    return rows.flatMap(\.nodes.values).contains { $0.since ?? .min < until + Self.damageMarginMs }
  }

  private func names(where matches: (ClusterStatus.State) -> Bool) -> [InputText] {
    rows.flatMap { $0.names(where: matches) }.distinct
  }
}

extension [ClusterStatus.Row] {
  fileprivate var services: [InputText] { Set(compactMap(\.subject.service)).sorted() }
}

extension ClusterStatus.Cell {
  fileprivate var settlesFrom: Int64? { provenSince ?? since }
}
