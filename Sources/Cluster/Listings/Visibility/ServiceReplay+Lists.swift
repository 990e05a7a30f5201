package import Events
package import Primitives

// Applies pushed lists, following the size equation documented on `ServiceReplay`.
extension ServiceReplay {
  func push(_ observation: ServiceObservation, _ names: SymbolTable) {
    confirmStale(before: observation.at, names)
    if recordsHistory { lists.append(observation) }
    let before = state.delivered
    let (revisionCount, sharedCount) = (revisions.count, sharedRevisions.count)
    let firstChange = before == -2 ? applyFirstList(observation) : 0
    let doubtful = state.removed.count { $0.shown == .unknown }
    let unsure = state.added.count { $0.shown == .unknown }
    var left = 0
    if before != -2 {
      let removedShown = state.removed.count { $0.shown == .shown }
      left = Int(observation.delivered) - (Int(before) - removedShown + state.added.count - unsure)
      if doubtful + unsure == 0 { left -= unloggedGrowth(left, observation) }
    }
    if doubtful + unsure > 0 || (left < 0 && !state.added.isEmpty && !open.isEmpty) {
      resolveUnknownStates(&left, isFirst: before == -2, observation, names)
    } else if recordsHistory {
      confirm(observation, names)
    }
    if !state.added.isEmpty { state.added.removeAll() }
    if !state.removed.isEmpty { state.removed.removeAll() }
    state.pendingSince = .distantFuture
    left += firstChange
    if left != 0 { attribute(left, observation, names) }
    if firstOpen < open.count, observation.isForSubscriber || before == -2 {
      doubtUnshownOfflines(observation, isFirst: before == -2, names)
    }
    state.published = observation.published
    state.unloggedCount = observation.published - Int32(truncatingIfNeeded: state.clients.count)
    state.delivered = observation.delivered
    state.listedAt = observation.at
    let common = resync(observation)
    for index in revisionCount..<revisions.count where !revisions[index].client.isNone {
      revisions[index].visibility = state.clients[revisions[index].client] ?? .unknown
    }
    for index in sharedCount..<sharedRevisions.count {
      sharedRevisions[index].revision.visibility = common ?? .unknown
    }
  }

  /// The part of a list's size change caused by registrations and removals that were not logged since the previous
  /// list.
  ///
  /// Lines and lists come from different threads, so a line can fall on the wrong side of the list that first shows it.
  private func unloggedGrowth(_ change: Int, _ list: ServiceObservation) -> Int {
    guard list.published >= 0, state.published >= 0 else { return 0 }
    let growth = Int(list.published) - state.clients.count - Int(state.unloggedCount)
    guard growth != 0 else { return 0 }
    if growth > 0, dueOffline(at: list.at) != nil { return growth }
    // Such an instance may be offline itself, so it explains a change but never implies one.
    return growth > 0 ? max(0, min(growth, change)) : min(0, max(growth, change))
  }

  /// An offline that no list has shown yet, and that a list rebuilt at `moment` may be the first to show.
  private func dueOffline(at moment: Instant) -> OpenOperation? {
    firstOperation(usedAt: moment) {
      $0.hides && !$0.isDone && $0.from <= moment && moment <= $0.to + Tolerance.usualSync
    }
  }

  /// Finds an operation, and records that the list rebuilt at `moment` depends on it.
  private func firstOperation(usedAt moment: Instant, where fits: (OpenOperation) -> Bool)
    -> OpenOperation?
  {
    guard let index = open.firstIndex(where: fits) else { return nil }
    open[index].lastUsed = moment
    return open[index]
  }

  /// Marks the visibility of a pending offline's target as unknown, since the instance missing from a list may be that
  /// target rather than `newcomer`.
  ///
  /// Returns false if there is no such offline.
  private func doubtDueOffline(
    besides newcomer: ClientID, _ list: ServiceObservation, _ names: SymbolTable
  ) -> Bool {
    guard let offline = dueOffline(at: list.at), !offline.target.isPublished(by: newcomer, names)
    else { return false }
    let targets = state.clients.publishers(of: offline.target, names).filter {
      state.clients[$0] == .shown
    }
    for client in targets { revise(client, to: .unknown, by: list) }
    return !targets.isEmpty
  }

  /// Makes the targets of the offlines unknown that a node without a subscriber may have applied before this list.
  private func doubtUnshownOfflines(_ list: ServiceObservation, isFirst: Bool, _ names: SymbolTable)
  {
    // Before 2.1.1 a list has one size, and only a first one is not compared with the one before.
    guard list.published >= 0 || isFirst, !hasUnloggedClients(list) else { return }
    let heldCount = list.published >= 0 ? Int(list.published) : state.clients.count
    let leftOutCount = heldCount - Int(list.delivered)
    guard leftOutCount > 0 else { return }
    let isUnexplained = leftOutCount > state.clients.count - state.clients.count(of: .shown)
    for index in open.indices[firstOpen...] {
      let one = open[index]
      guard one.hides, one.from <= list.at, !one.explainsNothing(after: list.at) else { continue }
      let clients = state.clients.publishers(of: one.target, names)
      let hasHiddenConnection = clients.contains { state.clients[$0] == .hidden }
      guard isUnexplained || hasHiddenConnection else { continue }
      open[index].lastUsed = list.at
      for client in clients where state.clients[client] == .shown {
        revise(client, to: .unknown, by: list)
      }
    }
  }

  private func ordered(_ clients: [ClientID], _ names: SymbolTable) -> [ClientID] {
    // Nearly always there is one, or none.
    clients.count > 1 ? clients.sorted(by: names.precedes) : clients
  }

  /// Uses a list's size change to resolve clients of unknown visibility, and records the resulting transitions.
  ///
  /// Such clients are rare.
  private func resolveUnknownStates(
    _ change: inout Int, isFirst: Bool, _ observation: ServiceObservation, _ names: SymbolTable
  ) {
    // The size shows whether a client that left had been hidden.
    var doubtful = state.removed.keys { $1.shown == .unknown }
    if doubtful.count > 1 { doubtful.sort { $0.rawValue < $1.rawValue } }
    // If the list hides fewer clients than before, its unchanged size comes from those being shown again, not from a
    // hidden one leaving.
    var shownAgain = 0
    if !isFirst, observation.published >= 0 {
      let hidden = Int(observation.published) - Int(observation.delivered)
      shownAgain = state.clients.count(of: .hidden) - hidden - max(0, change)
    }
    for client in doubtful {
      let isMissing = change < 0
      let wasShown = isFirst || isMissing || shownAgain > 0
      if !isFirst, wasShown { change += 1 }
      if !isMissing { shownAgain -= 1 }
      state.removed[client]?.shown = wasShown ? .shown : .hidden
      if !wasShown { state.remembered[names.ip(client)] = true }
    }
    var suspects = ordered(state.added.keys { $1.shown == .unknown }, names)
    // A client that registered after its offline and is missing from its first list was hidden from the start.
    if change < 0, !state.added.isEmpty, !open.isEmpty {
      let late = state.added.keys {
        $1.shown == .shown && wasTakenOffline($0, $1.at, listedAt: observation.at, names)
      }
      for client in ordered(late, names) where change < 0 {
        state.added[client]?.shown = .unknown
        suspects.append(client)
        change += 1
      }
    }
    if recordsHistory { confirm(observation, names) }
    // An earlier offline may still apply to these new clients; the size shows whether it does.
    for client in suspects {
      guard let pending = state.added[client] else { continue }
      if change > 0 {
        change -= 1
        state.clients[client] = .shown
        state.remembered[names.ip(client)] = nil
        record(.appeared, client, observation, pending)
      } else if change == 0, doubtDueOffline(besides: client, observation, names) {
        revise(client, to: .unknown, by: observation, isArrival: true)
      } else {
        state.clients[client] = .hidden
        record(.bornHidden, client, observation, pending)
      }
    }
  }

  /// Records the pending additions and removals that this list confirms.
  private func confirm(_ observation: ServiceObservation, _ names: SymbolTable) {
    guard !state.added.isEmpty || !state.removed.isEmpty else { return }
    // There is nearly always exactly one.
    if state.added.count + state.removed.count == 1 {
      for (client, pending) in state.removed {
        emit(ClientChange(client: client, pending: pending, added: false), rebuilt: observation)
      }
      for (client, pending) in state.added where pending.shown == .shown {
        emit(ClientChange(client: client, pending: pending, added: true), rebuilt: observation)
      }
      return
    }
    let all =
      state.removed.map { ClientChange(client: $0.key, pending: $0.value, added: false) }
      + state.added.filter { $0.value.shown == .shown }
      .map { ClientChange(client: $0.key, pending: $0.value, added: true) }
    for one in ServiceReplay.inOrder(all, names) { emit(one, rebuilt: observation) }
  }

  /// True if an offline of `client` was already in force when it registered at `added`.
  private func wasTakenOffline(
    _ client: ClientID, _ added: Instant, listedAt: Instant, _ names: SymbolTable
  ) -> Bool {
    firstOperation(usedAt: listedAt) { one in
      one.hides && one.from < added && added < one.closedAt
        && one.target.isPublished(by: client, names)
    } != nil
  }

  /// Initialises visibility from the first pushed list, whose sizes show how many clients are hidden but not which.
  ///
  /// Returns the change in size since the logs began, if other nodes' lists show that.
  private func applyFirstList(_ observation: ServiceObservation) -> Int {
    guard observation.published >= 0 else { return 0 }
    let hidden = observation.published - observation.delivered
    if let before = state.hiddenAtStart, before < hidden {
      reviseAll(to: before == 0 ? .shown : .unknown, by: observation)
      return Int(before - hidden)
    }
    if hidden == 0 {
      reviseAll(to: .shown, by: observation)
    } else if observation.delivered == 0 {
      reviseAll(to: .hidden, by: observation)
      // Pending additions are hidden from the start, whatever the cause.
      state.added.update { $1.shown = .unknown }
    } else {
      reviseAll(to: .unknown, by: observation)
    }
    return 0
  }

  /// Attributes a size change to open operations and records the remainder as unexplained.
  private func attribute(
    _ change: Int, _ observation: ServiceObservation, _ names: SymbolTable
  ) {
    var left = change
    while firstOpen < open.count, open[firstOpen].explainsNothing(after: observation.at) {
      firstOpen += 1
    }
    // Operations that are due now come first: an earlier one may have been masked by another change in the same list.
    // A failed request comes last, because it is seldom applied later.
    for (isDue, mayHaveFailed) in [(true, true), (false, false), (false, true)] {
      for index in open.indices[firstOpen...] where left != 0 {
        let one = open[index]
        let isInForce = observation.at >= one.from && !one.explainsNothing(after: observation.at)
        let isInTime = observation.at <= one.to + Tolerance.usualSync
        let isOfThisPass = isInTime == isDue && (mayHaveFailed || !one.hasFailed)
        guard isInForce, isOfThisPass, one.hides == (left < 0) else { continue }
        explain(&left, by: index, isDue: isDue, observation, names)
      }
    }
    guard left != 0 else { return }
    let from: ServiceView.Visibility = left < 0 ? .shown : .hidden
    let hasStrangers = hasUnloggedClients(observation)
    let clients = ClientSelection(state.clients, except: left < 0 ? .hidden : .shown)
    if recordsHistory {
      unexplained.append(
        UnexplainedListChange(
          at: observation.at, change: left, event: observation.event,
          clients: clients, hasUnloggedClients: hasStrangers,
          isForSubscriber: observation.isForSubscriber))
    }
    // A new subscriber may have asked for other Nacos clusters than the earlier ones.
    let mayBeWider = left > 0 && observation.isForSubscriber
    if clients.count == abs(left), !hasStrangers, !mayBeWider {
      for client in ordered(clients.all, names) {
        state.clients[client] = left < 0 ? .hidden : .shown
        if left < 0 { state.remembered[names.ip(client)] = true }
        recordVisibility(client, isHidden: left < 0, by: observation)
      }
    } else {
      state.clients.doubt(from)
      recordRevision(of: clients, to: .unknown, by: observation)
    }
  }

  /// Attributes one unit of a list's size change to an open operation, if its target fits.
  private func explain(
    _ change: inout Int, by index: Int, isDue: Bool, _ observation: ServiceObservation,
    _ names: SymbolTable
  ) {
    let one = open[index]
    let from: ServiceView.Visibility = one.hides ? .shown : .hidden
    var clients = state.clients.publishers(of: one.target, names)
    clients.removeAll { state.clients[$0] != from && state.clients[$0] != .unknown }
    let client = ordered(clients, names).first
    // A client registered before the log begins is assumed to be the target only within the usual delay.
    guard client != nil || isDue && hasUnloggedClients(observation) else { return }
    (open[index].doneAt, open[index].lastUsed) = (observation.at, observation.at)
    change += one.hides ? 1 : -1
    if let client {
      state.clients[client] = one.hides ? .hidden : .shown
      if one.hides {
        state.remembered[names.ip(client)] = true
      } else {
        state.remembered[names.ip(client)] = nil
      }
    }
    recordVisibility(client ?? .none, isHidden: one.hides, by: observation, operation: one.id)
    // The old and the new connection of one provider publish the same instance.
    let hasDoubles = (0..<state.clients.count).contains(Int(observation.published))
    let isOneInstance = hasDoubles || clients.contains(where: names.isSecondConnection)
    // Double writing copies a connection's instance to its address, and before 2.1.1 no size shows that.
    let mayBeCopied = observation.published < 0 && !clients.allSatisfy(names.isConnection)
    for other in clients where other != client && (isOneInstance || mayBeCopied) {
      let isTarget = isOneInstance || !names.isConnection(other)
      revise(other, to: !isTarget ? .unknown : one.hides ? .hidden : .shown, by: observation)
    }
  }

  /// Records that a list hides a client or shows it again.
  private func recordVisibility(
    _ client: ClientID, isHidden: Bool, by list: ServiceObservation, operation: Int = -1
  ) {
    recordTransition(
      VisibilityTransition(
        kind: isHidden ? .hidden : .shownAgain, client: client, instance: .none,
        from: list.at - Tolerance.listBefore,
        to: list.at + Tolerance.listAfter, basis: .pushGap, cause: list.event, operation: operation,
        wasShown: isHidden, isFirstSight: list.isForSubscriber, changedAt: list.at))
  }

  /// True if the list has more instances than the log lines account for.
  private func hasUnloggedClients(_ observation: ServiceObservation) -> Bool {
    if observation.published >= 0 { return Int(observation.published) > state.clients.count }
    let known = state.clients.count - state.clients.count(of: .hidden)
    return max(Int(observation.delivered), Int(state.delivered)) > known
  }

  /// Resets every client's visibility if the sizes show that all or none are listed, and returns it.
  private func resync(_ observation: ServiceObservation) -> ServiceView.Visibility? {
    let isAllShown = observation.published == observation.delivered
    guard observation.published >= 0, isAllShown || observation.delivered == 0 else { return nil }
    let visibility: ServiceView.Visibility = isAllShown ? .shown : .hidden
    if recordsHistory, state.clients.count(of: visibility) < state.clients.count {
      recordRevision(
        of: ClientSelection(state.clients, except: visibility), to: visibility, by: observation)
    }
    state.clients.setAll(visibility)
    return visibility
  }

  /// Sets a client's visibility as a list shows it, when the list does not show a change of that client.
  private func revise(
    _ client: ClientID, to visibility: ServiceView.Visibility, by list: ServiceObservation,
    isArrival: Bool = false
  ) {
    state.clients[client] = visibility
    guard recordsHistory else { return }
    var revision = Revision(visibility, by: list)
    (revision.client, revision.isArrival) = (client, isArrival)
    revisions.append(revision)
  }

  /// Records a revision of clients that the rest of this list treats alike.
  private func recordRevision(
    of clients: ClientSelection, to visibility: ServiceView.Visibility, by list: ServiceObservation
  ) {
    guard recordsHistory, clients.count > 0 else { return }
    sharedRevisions.append((Revision(visibility, by: list), clients))
  }

  private func reviseAll(
    to visibility: ServiceView.Visibility, by list: ServiceObservation
  ) {
    guard recordsHistory, state.clients.count(of: visibility) < state.clients.count else {
      return state.clients.setAll(visibility)
    }
    for client in state.clients.keys(where: { $1 != visibility }) {
      revise(client, to: visibility, by: list)
    }
  }
}

extension ServiceReplay.Revision {
  fileprivate init(_ visibility: ServiceView.Visibility, by list: ServiceObservation) {
    self.init(
      at: list.at - Tolerance.listBefore, visibility: visibility, line: list.event,
      push: list.isForSubscriber ? .firstSight : .change)
  }
}

extension ServiceReplay.OpenOperation {
  /// True if the operation cannot explain any list rebuilt at or after `moment`.
  fileprivate func explainsNothing(after moment: Instant) -> Bool {
    isDone || closedAt < moment - Tolerance.sameRequest
  }
}

// Queries about which instances a node held.
extension ServiceReplay {
  /// True if the node held the operation's target at `moment`.
  ///
  /// Uses the surrounding transitions or, without any, the final state.
  package func held(_ operation: Operation, at moment: Instant, _ names: SymbolTable) -> Bool {
    let mine = transitions.filter { operation.isAbout($0, names) }
    if let next = mine.first(where: { $0.changedAt >= moment }) { return !next.kind.isArrival }
    if let last = mine.last { return last.kind != .gone }
    return state.instances[operation.instance] != nil
      || !state.clients.publishers(of: operation.target, names).isEmpty
  }

  /// The time at which a possible target of `operation` registered, if no list has been rebuilt since; otherwise nil.
  package func unlisted(_ operation: Operation, _ names: SymbolTable) -> Instant? {
    state.added.filter { operation.isAbout($0.key, names) }.map(\.value.at).max()
  }

  /// Whether a gRPC client of the operation's address published the service on this node at `moment`.
  package func heldByConnection(
    _ operation: Operation, at moment: Instant, _ names: SymbolTable
  ) -> Bool {
    func isMine(_ client: ClientID) -> Bool {
      names.isConnection(client) && operation.isAbout(client, names)
    }
    let next = transitions.first { isMine($0.client) && $0.changedAt >= moment }
    return next.map { !$0.kind.isArrival }
      ?? state.clients.publishers(of: operation.target, names).contains(where: isMine)
  }
}
