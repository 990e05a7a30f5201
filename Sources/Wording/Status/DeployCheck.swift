package import Primitives

// `status` is the same run with a `StatusQuery`, which adds a `ClusterStatus` to the report. `StatusVerdict` holds
// its answer. The states are the last steps of the history when the report is built, so `--until` stops the analysis
// at that time. `DeployCheck` alone decides `--expect`: it passes only if every `DeployCheck.Condition` holds, and a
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

/// Decides `status --expect`, which passes only if every `Condition` holds.
struct DeployCheck {
  enum Condition: CaseIterable {
    /// No node or consumer is known to have another state.
    case nobodyContradicts
    /// The logs or the cluster itself show which members it has.
    case membersAreKnown
    /// Each member has answered or, without a `nacos://` source, has logs.
    case allMembersAreRead
    case clusterIsRunning
    /// The address is that of an instance, and not a typo.
    case instanceIsNamed
    /// Every file that could show a listing was read and understood.
    case filesAreUnderstood
    /// So was every line that could show a change since the state began.
    case linesAreUnderstood
    /// The state on each node and in each consumer is logged or safely inferred.
    case statesAreKnown
    /// No node lacks the instance only because it has just started or is nearly empty.
    case absenceIsProved
    /// No dead connection holds a copy that would be listed after the provider stops.
    case instanceIsHeldOnce
    /// A bare IP has no listed port that the logs do not name.
    case portsAreKnown
    /// With `--settle`, the logs show when the state began.
    case startIsKnown
    case stateHasSettled
    /// A request that undid the state cannot still be in the buffer of an access log.
    case requestsAreWritten
  }

  /// The reason why a condition does not hold.
  enum Objection {
    /// Somebody has another state: exit status 1.
    case contradiction(Message)
    /// The input does not show it: exit status 2.
    case doubt(Message)
    /// More time is needed: exit status 1, unless there is a doubt.
    case tooEarly(Message)
  }

  /// How long before a state began a node's line may still concern it, in ms.
  private static let damageMarginMs = OwnDuration.minutes(1)
  /// The length of a headline; the table has every service.
  private static let maxSentences = 3

  let expectation: StatusExpectation
  let status: ClusterStatus
  /// The instances that may be at the address, with presumed states as unknown.
  let rows: [ClusterStatus.Row]
  /// The nodes and consumers that contradict the expectation.
  private(set) var waitingFor: [InputText] = []
  private let facts: Facts
  private let service: InputText?

  init(_ expectation: StatusExpectation, _ facts: Facts, service: InputText?) {
    (self.expectation, self.facts, self.service) = (expectation, facts, service)
    status = facts.status ?? ClusterStatus()
    // The query also matches the IP of a node or consumer, and then selects other instances.
    rows = status.instances.filter { $0.subject.mayHave(address: expectation.address) }.map { row in
      var row = row
      for (name, cell) in row.nodes where cell.isPresumed { row.nodes[name]?.state = .unknown }
      return row
    }
    waitingFor = names(where: contradicts)
  }

  /// The nodes whose restart left a second copy, or "a node" if neither logs nor answers name one.
  private func restartedNodes(copyExpiry: Int64) -> Message {
    let logged = facts.nodeProblems.nodesDown(around: copyExpiry - Tolerance.deadConnection)
    if !logged.isEmpty { return NameList(logged).message }
    return status.restartedNode?.message ?? WordingTask.someNode.message
  }

  func evaluate() -> (
    outcome: StatusVerdict.Outcome, headline: Message, doubts: [Message], heldSince: Int64?
  ) {
    var (contradictions, doubts, waits): ([Message], [Message], [Message]) = (
      [], [], []
    )
    for objection in Condition.allCases.compactMap(objection(to:)) {
      switch objection {
      case .contradiction(let text): contradictions.append(text)
      case .doubt(let text): doubts.append(text)
      case .tooEarly(let text): waits.append(text)
      }
    }
    if let text = contradictions.first { return (.no, text, doubts, nil) }
    if !doubts.isEmpty {
      let headline = text(
        isOffline ? .maybeOffline(address: address) : .maybeOnline(address: address))
      return (.unknown, headline, doubts.distinct, nil)
    }
    if let text = waits.first { return (.no, text, [], since) }
    let passed: WordingStatusVerdict =
      !isOffline
      ? .isOnline(address: address)
      : service == nil
        ? .isOffline(address: address) : .isOfflineIn(address: address, service: service ?? "")
    return (.yes, passed.message, [], since)
  }

  private func objection(to condition: Condition) -> Objection? {
    switch condition {
    case .nobodyContradicts:
      return contradiction.map(Objection.contradiction)
    case .membersAreKnown where facts.registry != nil:
      return facts.missingAnswers.map(Objection.doubt)
    case .membersAreKnown:
      if status.nodes.isEmpty || facts.input.logs == .applications {
        return .doubt(text(.noServers))
      }
      return status.areMembersKnown ? nil : .doubt(text(.membersUnknown))
    case .allMembersAreRead: return StatusVerdict.missingMembers(status).map(Objection.doubt)
    case .clusterIsRunning: return StatusVerdict.shutdown(facts).map(Objection.doubt)
    case .instanceIsNamed where rows.isEmpty && facts.registry != nil:
      let isAsked = facts.registry?.members.contains { $0.silentSince == nil } == true
      let text = WordingRegistry.neverSeen(address: address).message
      return .doubt(isAsked ? text : WordingStatusVerdict.unreadInput.message)
    case .instanceIsNamed:
      return rows.contains(where: isNamed)
        ? nil
        : .doubt(
          text(rows.isEmpty ? .neverNamed(address: address) : .portNotLogged(address: address)))
    case .filesAreUnderstood:
      return facts.inputProblems.allSatisfy { silentMembers.contains($0.source) }
        ? nil : .doubt(text(.unreadInput))
    case .linesAreUnderstood:
      let places = status.damagedLogs.filter(mayHideChange).map(\.place)
      return places.isEmpty ? nil : .doubt(text(.damaged(place: StatusVerdict.list(places))))
    case .statesAreKnown:
      return unknown.allSatisfy(silentMembers.contains)
        ? nil : .doubt(text(.unknownOn(names: StatusVerdict.list(unknown))))
    case .absenceIsProved:
      let cells = rows.flatMap(\.cells).filter { $0.cell.doubtfulUntil ?? .min > status.at ?? .max }
      guard isOffline, let until = cells.compactMap(\.cell.doubtfulUntil).max() else { return nil }
      let names = StatusVerdict.list(Set(cells.map(\.name)).sorted())
      return .doubt(text(.mayBeIncomplete(names: names, time: time(until))))
    case .instanceIsHeldOnce:
      let held = rows.filter { !$0.nodes.values.allSatisfy { $0.state == .gone } }
      guard isOffline, let until = held.compactMap(\.secondCopyUntil).max(),
        until > status.at ?? .max
      else { return nil }
      return .tooEarly(
        until == .max
          ? text(.heldByTwo(address: address))
          : text(
            .heldTwice(
              address: address, nodes: restartedNodes(copyExpiry: until), time: time(until))))
    case .portsAreKnown:
      let isOpen =
        isOffline && rows.contains { $0.mayHaveOtherPorts && $0.subject.ip == address }
      return isOpen && waitingFor.isEmpty ? .doubt(text(.otherPorts(address: address))) : nil
    case .startIsKnown:
      let isExpectedState = !rows.isEmpty && waitingFor.isEmpty && unknown.isEmpty
      guard isExpectedState, expectation.settleMs > 0 else { return nil }
      if facts.input == .answers, expectation.waitingSince == nil {
        return .doubt(WordingRegistry.needsTimeout.message)
      }
      return heldMs == nil ? .doubt(text(.sinceUnknown)) : nil
    case .stateHasSettled:
      let (held, settle) = (RoundedDuration(heldMs ?? 0), RoundedDuration(expectation.settleMs))
      return heldMs ?? 0 >= expectation.settleMs
        ? nil : .tooEarly(text(.notSettled(address: address, held: held, settle: settle)))
    case .requestsAreWritten:
      guard let start = expectation.waitingSince, rows.contains(where: restsOnRequests) else {
        return nil
      }
      return status.at ?? start >= start + Tolerance.accessLogDelay
        ? nil : .tooEarly(text(.notConfirmed(address: address)))
    }
  }

  /// Names who has another state, and in which services.
  private var contradiction: Message? {
    let open = rows.filter { !$0.names(where: contradicts).isEmpty }
    func services(_ rows: [ClusterStatus.Row]) -> Message {
      StatusVerdict.list(Set(rows.compactMap(\.subject.service)).sorted())
    }
    guard !open.isEmpty else {
      let weightless = rows.filter { !isOffline && $0.weight == 0 }
      return weightless.isEmpty
        ? nil : text(.hasNoWeight(address: address, service: services(weightless)))
    }
    // Services share a sentence only if it is true of each.
    let groups = open.grouped { $0.names(where: contradicts) }.prefix(Self.maxSentences)
    return groups.enumerated().map { index, rows -> Message in
      let who = rows[0].names(where: contradicts)
      let (count, names, service) = (who.count, StatusVerdict.list(who), services(rows))
      return switch (isOffline, index) {
      case (true, 0):
        text(.stillListed(address: address, count: count, names: names, service: service))
      case (true, _): text(.alsoListed(count: count, names: names, service: service))
      case (false, 0): text(.notOnline(address: address, names: names, service: service))
      case (false, _): text(.alsoNotOnline(names: names, service: service))
      }
    }.joined(separator: Bilingual(" ", ""))
  }

  /// Sentences about consumers that may call the instance although no node lists it.
  var caveats: [Message] {
    guard isOffline, waitingFor.isEmpty, !rows.isEmpty else { return [] }
    let emptied = Set(rows.filter(\.wasLastInstance).compactMap(\.subject.service)).sorted()
    let versions = facts.members.filter(\.repliesWithOfflineInstances).compactMap(\.version)
    let isStillRegistered = rows.contains { !$0.names { $0 == .offline }.isEmpty }
    return (emptied.isEmpty ? [] : [text(.lastInstance(service: StatusVerdict.list(emptied)))])
      + versions.prefix(isStillRegistered ? 1 : 0).map {
        text(.offlineInReply(version: $0))
      }
  }

  private func time(_ milliseconds: Int64) -> Message {
    Message(NodeTimeFormatter(facts).second(milliseconds + 999).plainText)
  }

  /// The members without an answer, for which `membersAreKnown` has already failed.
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
      row.nodes.values.map { $0.provenSince ?? $0.since ?? row.lastChange?.at }
    }
    // A consumer that never listed the instance has no time.
    let consumers = rows.flatMap { $0.consumers.values.map { $0.provenSince ?? $0.since } }
    return nodes.contains(nil) ? nil : (nodes + consumers).compactMap(\.self).max()
  }

  private var heldMs: Int64? { since.flatMap { since in status.at.map { max(0, $0 - since) } } }

  /// True if the row has the address, or its provider has deregistered so that the port does not matter.
  private func isNamed(_ row: ClusterStatus.Row) -> Bool {
    if row.subject.address == address || row.subject.ip == address {
      return true
    }
    // An offline of the service that no line names and some node lacks may be that of another port.
    return isOffline && row.lastChange?.kind == .deregister
      && !facts.unresolvedIssues.contains {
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
    let starts: [Int64?] = rows.flatMap { (row: ClusterStatus.Row) -> [Int64?] in
      guard let name = log.application else {
        return row.nodes.values.map { $0.since.map { $0 - Self.damageMarginMs } }
      }
      return [row.consumers[name]?.since]
    }
    return starts.contains { $0 ?? .min < until }
  }

  private func names(where matches: (ClusterStatus.State) -> Bool) -> [InputText] {
    rows.flatMap { $0.names(where: matches) }.distinct
  }

  private func text(_ wording: WordingStatusVerdict) -> Message { wording.message }
}
