// Pushed lists: the rule at the head of `Replay`.
extension Replay {
  mutating func push(_ observation: Observation, _ names: Names) {
    confirmStale(before: observation.at, names)
    see(observation)
    let before = state.delivered
    if before == -2 { first(observation, names) }
    let doubtful = state.removed.count { $0.shown == .unknown }
    let unsure = state.added.count { $0.shown == .unknown }
    var left = 0
    if before != -2 {
      let removedShown = state.removed.count { $0.shown == .shown }
      left = Int(observation.delivered) - (Int(before) - removedShown + state.added.count - unsure)
      if doubtful + unsure == 0 { left -= unloggedGrowth(left, observation) }
    }
    if doubtful + unsure > 0 || (left < 0 && !state.added.isEmpty && !open.isEmpty) {
      weigh(&left, isFirst: before == -2, observation, names)
    } else if isStory {
      confirm(observation, names)
    }
    if !state.added.isEmpty { state.added.removeAll() }
    if !state.removed.isEmpty { state.removed.removeAll() }
    state.pendingSince = .distantFuture
    if left != 0 { attribute(left, observation, names) }
    state.published = observation.published
    state.strangers = observation.published - Int32(truncatingIfNeeded: state.clients.count)
    state.delivered = observation.delivered
    state.listedAt = observation.at
    resync(observation)
  }

  /// The part of a list's `change` that comes from registrations and removals whose lines were not written between it and the last list.
  ///
  /// Lines and lists come from different threads, so a line can fall on the wrong side of the list that first shows it.
  private func unloggedGrowth(_ change: Int, _ list: Observation) -> Int {
    guard list.published >= 0, state.published >= 0 else { return 0 }
    let growth = Int(list.published) - state.clients.count - Int(state.strangers)
    guard growth != 0 else { return 0 }
    if growth > 0, dueOffline(at: list.at) != nil { return growth }
    // Such an instance may be offline itself, so it explains a change but never implies one.
    return growth > 0 ? max(0, min(growth, change)) : min(0, max(growth, change))
  }

  /// An offline that no list has shown yet, and that a list rebuilt at `moment` may be the first to show.
  private func dueOffline(at moment: Instant) -> Open? {
    open[firstOpen...].first {
      $0.hides && !$0.done && $0.from <= moment && moment <= $0.to + Lists.due
    }
  }

  /// Marks the target of a due offline as unknown, since a list may lack it instead of `newcomer`.
  ///
  /// Returns false if there is none.
  private mutating func doubtDueOffline(
    besides newcomer: ClientID, _ list: Observation, _ names: Names
  ) -> Bool {
    guard let offline = dueOffline(at: list.at), !offline.target.isPublished(by: newcomer, names)
    else { return false }
    let targets = state.clients.keys { $1 == .shown && offline.target.isPublished(by: $0, names) }
    for client in targets { state.clients[client] = .unknown }
    if isStory, !targets.isEmpty { ambiguousOfflines.append(offline.id) }
    return !targets.isEmpty
  }

  /// Clients by their written ids: numbers depend on what was read first.
  private func ordered(_ clients: [ClientID], _ names: Names) -> [ClientID] {
    // Nearly always there is one, or none.
    guard clients.count > 1 else { return clients }
    var texts: [(String, ClientID)] = []
    for client in clients { texts.append((names.text(client), client)) }
    return texts.sorted { $0.0 < $1.0 }.map(\.1)
  }

  /// Puts the `change` of a list's size down to those of which it is not known whether they were or are shown, nearly always none,
  /// and puts on record what the list shows.
  private mutating func weigh(
    _ change: inout Int, isFirst: Bool, _ observation: Observation, _ names: Names
  ) {
    // Of what left, and may have been hidden, the size tells.
    var doubtful = state.removed.keys { $1.shown == .unknown }
    if doubtful.count > 1 { doubtful.sort { $0.rawValue < $1.rawValue } }
    // A list that hides fewer than were hidden shows those again: it did not stay as long because who left was hidden.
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
      if !wasShown { state.remembered.insert(names.ip(client)) }
    }
    var suspects = ordered(state.added.keys { $1.shown == .unknown }, names)
    // What was published after it was taken offline and is missing in its first list was born hidden.
    if change < 0, !state.added.isEmpty, !open.isEmpty {
      let late = state.added.keys { $1.shown == .shown && wasTakenOffline($0, $1.at, names) }
      for client in ordered(late, names) where change < 0 {
        state.added[client]?.shown = .unknown
        suspects.append(client)
        change += 1
      }
    }
    if isStory { confirm(observation, names) }
    // Born under an offline that may still be remembered: shown or hidden, the size tells.
    for client in suspects {
      guard let pending = state.added[client] else { continue }
      if change > 0 {
        change -= 1
        state.clients[client] = .shown
        state.remembered.remove(names.ip(client))
        record(.appeared, client, observation, pending, names)
      } else if change == 0, doubtDueOffline(besides: client, observation, names) {
        state.clients[client] = .unknown
      } else {
        state.clients[client] = .hidden
        record(.bornHidden, client, observation, pending, names)
      }
    }
  }

  /// Puts on record what lines said and this list shows.
  private mutating func confirm(_ observation: Observation, _ names: Names) {
    guard !state.added.isEmpty || !state.removed.isEmpty else { return }
    // Nearly always it is one.
    if state.added.count + state.removed.count == 1 {
      for (client, pending) in state.removed {
        emit(Settled(client: client, pending: pending, added: false), rebuilt: observation, names)
      }
      for (client, pending) in state.added where pending.shown == .shown {
        emit(Settled(client: client, pending: pending, added: true), rebuilt: observation, names)
      }
      return
    }
    let all =
      state.removed.map { Settled(client: $0.key, pending: $0.value, added: false) }
      + state.added.filter { $0.value.shown == .shown }
      .map { Settled(client: $0.key, pending: $0.value, added: true) }
    for one in Replay.inOrder(all, names) { emit(one, rebuilt: observation, names) }
  }

  /// Whether an offline that is in force was executed before `client` published what is not listed yet.
  private func wasTakenOffline(_ client: ClientID, _ added: Instant, _ names: Names) -> Bool {
    open.contains { one in
      one.hides && one.from < added && added < one.closedAt
        && one.target.isPublished(by: client, names)
    }
  }

  /// The first list seen: its sizes say how many are hidden, if not which.
  private mutating func first(_ observation: Observation, _ names: Names) {
    guard observation.published >= 0 else { return }
    let hidden = observation.published - observation.delivered
    if hidden == 0 {
      state.clients.setAll(.shown)
    } else if observation.delivered == 0 {
      state.clients.setAll(.hidden)
      // What was added since is born hidden, whoever did that.
      state.added.update { $1.shown = .unknown }
    } else {
      state.clients.setAll(.unknown)
    }
  }

  /// Puts `change` down to open operations; what is left is kept as unexplained.
  private mutating func attribute(_ change: Int, _ observation: Observation, _ names: Names) {
    var left = change
    while firstOpen < open.count, open[firstOpen].explainsNothing(behind: observation.at) {
      firstOpen += 1
    }
    // Whose list was due comes first: one before it may have come in a list that another change hid.
    for isDue in [true, false] {
      for index in open.indices[firstOpen...] where left != 0 {
        let one = open[index]
        guard observation.at >= one.from, !one.explainsNothing(behind: observation.at),
          one.hides == (left < 0), (observation.at <= one.to + Lists.due) == isDue
        else { continue }
        explain(&left, by: index, isDue: isDue, observation, names)
      }
    }
    guard left != 0 else { return }
    let from: ServiceView.Shown = left < 0 ? .shown : .hidden
    let hasStrangers = hasStrangers(observation)
    let isOdd = observation.at >= oddSince
    if !isOdd {
      let count = state.clients.count(of: from) + state.clients.count(of: .unknown)
      if count != abs(left) || hasStrangers {
        state.clients.doubt(from)
        return
      }
    }
    var clients = state.clients.keys { $1 == from || $1 == .unknown }
    let areTold = clients.count == abs(left) && !hasStrangers
    if areTold, isOdd { clients = ordered(clients, names) }
    if isOdd {
      unexplained.append(
        Unexplained(
          at: observation.at, change: left, event: observation.event,
          clients: clients, hasStrangers: hasStrangers))
    }
    if areTold {
      for client in clients {
        state.clients[client] = left < 0 ? .hidden : .shown
        if left < 0 { state.remembered.insert(names.ip(client)) }
        note(client, isHidden: left < 0, by: observation)
      }
    } else {
      for client in clients { state.clients[client] = .unknown }
    }
  }

  /// Puts one of the `change` of a list's size down to an open operation, where who it is about can be the one.
  private mutating func explain(
    _ change: inout Int, by index: Int, isDue: Bool, _ observation: Observation,
    _ names: Names
  ) {
    let one = open[index]
    let from: ServiceView.Shown = one.hides ? .shown : .hidden
    let clients = state.clients.keys {
      ($1 == from || $1 == .unknown) && one.target.isPublished(by: $0, names)
    }
    let client = ordered(clients, names).first
    // One of those of which no line told, the log beginning later, is put down to it only at the time it takes.
    guard client != nil || isDue && hasStrangers(observation) else { return }
    open[index].done = true
    change += one.hides ? 1 : -1
    if let client {
      state.clients[client] = one.hides ? .hidden : .shown
      if one.hides {
        state.remembered.insert(names.ip(client))
      } else {
        state.remembered.remove(names.ip(client))
      }
    }
    note(client ?? .none, isHidden: one.hides, by: observation, operation: one.id)
  }

  /// Puts on record that a list hides a client, or shows it again.
  private mutating func note(
    _ client: ClientID, isHidden: Bool, by list: Observation, operation: Int = -1
  ) {
    note(
      Transition(
        kind: isHidden ? .hidden : .shownAgain, client: client, instance: .none, from: list.at - 60,
        to: list.at + 20, basis: .pushGap, cause: list.event, operation: operation,
        wasShown: isHidden, changedAt: list.at))
  }

  /// Whether the list is longer than what lines told of.
  private func hasStrangers(_ observation: Observation) -> Bool {
    if observation.published >= 0 { return Int(observation.published) > state.clients.count }
    let known = state.clients.count - state.clients.count(of: .hidden)
    return max(Int(observation.delivered), Int(state.delivered)) > known
  }

  /// Sizes that say all or nothing is shown are taken at their word.
  private mutating func resync(_ observation: Observation) {
    if observation.published >= 0 {
      if observation.published == observation.delivered {
        state.clients.setAll(.shown)
      } else if observation.delivered == 0 {
        state.clients.setAll(.hidden)
      }
    }
  }
}

extension Replay.Open {
  /// Whether no list rebuilt at `moment` or later is its doing.
  fileprivate func explainsNothing(behind moment: Instant) -> Bool {
    done || closedAt < moment - 2_000
  }
}

// Whom a node held, by what a replay tells.
extension Replay {
  /// Whether the node held what `operation` is about at `moment`: by the transitions around it, else by what it holds in
  /// the end.
  package func held(_ operation: Operation, at moment: Instant, _ names: Names) -> Bool {
    let mine = transitions.filter { operation.isAbout($0, names) }
    if let next = mine.first(where: { $0.changedAt >= moment }) { return !next.kind.isArrival }
    if let last = mine.last { return last.kind != .gone }
    return state.instances[operation.instance] != nil
      || state.clients.keys.contains { operation.isAbout($0, names) }
  }

  /// When a client that `operation` may be about published the service without a list rebuilt since; nil where none did.
  package func unlisted(_ operation: Operation, _ names: Names) -> Instant? {
    state.added.filter { operation.isAbout($0.key, names) }.map(\.value.at).max()
  }

  /// Whether a gRPC client of the operation's address published the service on this node at `moment`.
  package func heldByConnection(
    _ operation: Operation, at moment: Instant, _ names: Names
  ) -> Bool {
    func isMine(_ client: ClientID) -> Bool {
      names.isConnection(client) && operation.isAbout(client, names)
    }
    let next = transitions.first { isMine($0.client) && $0.changedAt >= moment }
    return next.map { !$0.kind.isArrival } ?? state.clients.keys.contains(where: isMine)
  }
}
