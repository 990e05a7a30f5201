package import Events
package import Primitives

/// Replays one node's observations of a service and attributes each change to its cause.
///
/// In `fixtures/clicked-node-behind`, the service `orders` has three instances:
///
///     node1 05:03:43,141  [PUSH-SUCC] … originalSize=3, DataSize=3
///     node1 05:04:23      "PUT …/instance?…&ip=10.77.0.112&…orders&enabled=false…" 200
///     node1 05:04:24,031  [PUSH-SUCC] … originalSize=3, DataSize=2
///     node1 05:05:11,302  Client connection …_10.77.0.112_50804 disconnect, …
///     node1 05:05:11,834  [PUSH-SUCC] … originalSize=2, DataSize=2
///
/// A push logs only sizes, and the change in the delivered size (`DataSize`) must equal visible
/// additions − visible removals + onlines − offlines. The second list is one shorter although no
/// client left, so the open offline explains it, and 10.77.0.112 becomes hidden. The third keeps
/// its size because the client that left was already hidden. Open operations are tried oldest
/// first, beginning with those that are due, and what none explains goes to `unexplained`.
package final class ServiceReplay {
  /// A change that is reverted within this time appears in no list, in ms.
  private static let betweenListsMs = NacosTiming.pushDelay - OwnDuration.milliseconds(50)

  package internal(set) var state: ServiceView.State
  /// The replayed service, or `.none` if the replay only updates base states.
  package let service: ServiceID
  package let node: NodeID
  /// Offlines and onlines of the service's instances, oldest first.
  var open: [OpenOperation]
  /// Index of the first operation that may still explain a list.
  ///
  /// Earlier ones are done or were closed long ago.
  var firstOpen = 0
  package internal(set) var transitions: [VisibilityTransition] = []
  /// The state before the replayed observations; empty unless history is recorded.
  package internal(set) var base: ServiceView.State
  var revisions: [Revision] = []
  /// Revisions that one list made to many clients; a record for each took 6 % of a day's analysis.
  var sharedRevisions: [(revision: Revision, clients: ClientSelection)] = []
  /// Lists that shrank or grew without a known cause.
  package internal(set) var unexplained: [UnexplainedListChange] = []
  /// The lists that were rebuilt, oldest first.
  package internal(set) var lists: [ServiceObservation] = []

  var applied: [AppliedObservation] = []
  /// The time of the last observation that was applied and then folded.
  var droppedUntil = Instant.distantPast
  /// The `SymbolTable.clientRevision` for which the results hold.
  let clientRevision: Int

  /// Caches `holdsHostlessClients` until the replay is extended.
  var holdsHostless: Bool?

  /// Reused by `confirmStale` to avoid allocations.
  private var staleBuffer: [ClientChange] = []

  /// True if transitions and lists are recorded, rather than only the final state.
  let recordsHistory: Bool

  package struct UnexplainedListChange: Sendable {
    package var at: Instant
    package var change: Int
    package var event: Citation
    /// The clients that may have changed: previously shown ones if the list shrank, hidden ones if it grew.
    package var clients: ClientSelection
    /// True if the list has instances registered before the log begins, one of which may be the cause.
    package var hasUnloggedClients: Bool
    var isForSubscriber = false
  }

  /// A change in what is known about a member, which no transition describes.
  struct Revision: Sendable {
    var at: Instant
    var client = ClientID.none
    var instance = InstanceID.none
    var visibility: ServiceView.Visibility
    var line: Citation
    var push: ListingStep.Push?
    /// True if this is the first line about the member.
    var isArrival = false
  }

  /// An offline or online that may explain what a list shows.
  package struct OpenOperation: Sendable {
    let id: Int
    package let target: Operation.Target
    package let hides: Bool
    /// The period in which the operation was processed.
    package let from: Instant
    let to: Instant
    /// The time at which the next operation on the same instance superseded this one.
    let closedAt: Instant
    let hasFailed: Bool
    /// The time of the list that showed the operation.
    var doneAt = Instant.distantFuture
    /// The time of the last list that would read differently without the operation.
    var lastUsed = Instant.distantPast

    var isDone: Bool { doneAt < .distantFuture }
  }

  /// A removal or addition that no list has confirmed yet.
  struct ClientChange {
    var client: ClientID
    var pending: ServiceView.PendingChange
    var added: Bool
  }

  /// Creates a replay from the base state of a view and the operations that may explain later changes.
  init(_ view: ServiceView, operations: [OpenOperation], _ names: SymbolTable) {
    recordsHistory = true
    clientRevision = names.clientRevision
    state = view.base
    base = view.base
    service = view.service
    node = view.node
    open = operations
  }

  /// Creates a reusable replay that updates states without recording history.
  init() {
    recordsHistory = false
    clientRevision = 0
    state = ServiceView.State()
    base = state
    service = .none
    node = NodeID(0)
    open = []
  }

  /// Moves `state` into the replay to update it in place; `swapOut` moves it out again.
  func swapIn(_ state: inout ServiceView.State, operations: [OpenOperation]) {
    swap(&self.state, &state)
    if !operations.isEmpty || !open.isEmpty {
      open = operations
      firstOpen = 0
    }
  }

  /// Moves the updated state back to the caller.
  func swapOut(_ state: inout ServiceView.State) { swap(&self.state, &state) }

  func apply(_ observation: ServiceObservation, _ names: SymbolTable) {
    switch observation.kind {
    case .add: add(observation, names)
    case .remove: remove(observation, names)
    case .push: push(observation, names)
    case .restart: restart(observation, names)
    case .datumAdded, .datumRemoved, .datumEnabled, .datumDisabled: datum(observation)
    }
  }

  /// Records the changes that no pushed list confirmed as visible 500–700 ms after their lines.
  ///
  /// Lists without a subscriber are not logged. The delay is that of `PushDelayTask`: 500 ms and a 100 ms tick
  /// (docs/contributing/nacos.md, Pushes).
  func settle(_ names: SymbolTable) {
    guard !state.added.isEmpty || !state.removed.isEmpty else { return }
    let all =
      state.removed.map { ClientChange(client: $0.key, pending: $0.value, added: false) }
      + state.added.map { ClientChange(client: $0.key, pending: $0.value, added: true) }
    for one in ServiceReplay.inOrder(all, names) { emit(one, rebuilt: nil) }
  }

  /// True if the last list has more instances than the log lines account for, both then and now.
  ///
  /// Both are checked because no list follows once the last subscriber has left.
  var holdsUnloggedClients: Bool {
    state.unloggedCount > 0 && Int(state.published) > state.clients.count
  }

  /// True if the node holds a connection through a proxy whose host no line has shown.
  func holdsHostlessClients(_ names: SymbolTable) -> Bool {
    let holds =
      holdsHostless ?? !state.clients.keys(at: .none, names).isEmpty
    holdsHostless = holds
    return holds
  }

  /// True if no line of this node names a publisher of the service.
  package var namesNoPublisher: Bool {
    transitions.isEmpty && state.clients.isEmpty && state.instances.isEmpty
  }

  /// True if the node holds an instance that is not known to be offline.
  var offersAny: Bool {
    state.clients.count(of: .hidden) < state.clients.count
      || state.instances.values.contains { $0 != .hidden }
  }

  /// True if the node stores this service as 1.x data.
  package var isV1: Bool { !state.instances.isEmpty || transitions.contains { $0.basis == .datum } }

  /// Sorts changes by time, then by logged client id.
  static func inOrder(_ all: [ClientChange], _ names: SymbolTable) -> [ClientChange] {
    guard all.count > 1 else { return all }
    return all.sorted {
      $0.pending.at != $1.pending.at
        ? $0.pending.at < $1.pending.at : names.precedes($0.client, $1.client)
    }
  }

  // MARK: 2.x and 3.x

  private func add(_ observation: ServiceObservation, _ names: SymbolTable) {
    confirmStale(before: observation.at, names)
    let client = observation.client
    // Without an earlier line or list, only these two lines show what became of the client.
    let hasList = state.delivered >= -1
    if let gone = state.removed[client], observation.at - gone.at < Self.betweenListsMs,
      hasList || gone.shown != .unknown
    {
      // Removed and added within half a second: never visible.
      state.removed[client] = nil
      state.clients[client] = gone.shown
      return
    }
    // The set is nearly always empty, and looking up the IP address is a cache miss.
    let remembered = !state.remembered.isEmpty && state.remembered[names.ip(client)] != nil
    let shown = remembered ? ServiceView.Visibility.unknown : .shown
    guard state.clients.add(client, shown, at: observation.at) else { return }
    state.pendingSince = min(state.pendingSince, observation.at)
    state.added[client] = ServiceView.PendingChange(
      at: observation.at, event: observation.event, shown: shown, byDisconnect: false)
  }

  private func remove(_ observation: ServiceObservation, _ names: SymbolTable) {
    confirmStale(before: observation.at, names)
    let client = observation.client
    if observation.isFromBefore, state.removed[client] != nil { return }
    let held = state.clients.remove(client)
    guard let shown = held ?? (observation.isFromBefore ? .unknown : nil) else { return }
    if shown == .hidden { state.remembered[names.ip(client)] = true }
    if let added = state.added.removeValue(forKey: client),
      observation.at - added.at < Self.betweenListsMs
    {
      return
    }
    state.pendingSince = min(state.pendingSince, observation.at)
    state.removed[client] = ServiceView.PendingChange(
      at: observation.at, event: observation.event, shown: shown,
      byDisconnect: observation.byDisconnect)
  }

  private func restart(_ observation: ServiceObservation, _ names: SymbolTable) {
    settle(names)
    for client in state.clients.keys.sorted(by: { $0.rawValue < $1.rawValue }) {
      gone(client: client, instance: .none, state.clients[client], observation)
    }
    for instance in state.instances.keys.sorted(by: { $0.rawValue < $1.rawValue }) {
      gone(client: .none, instance: instance, state.instances[instance], observation)
    }
    let remembered = state.remembered
    state = ServiceView.State()
    state.remembered = remembered
  }

  private func gone(
    client: ClientID, instance: InstanceID, _ shown: ServiceView.Visibility?,
    _ observation: ServiceObservation
  ) {
    recordTransition(
      VisibilityTransition(
        kind: .gone, client: client, instance: instance, from: observation.at, to: observation.at,
        basis: .clientLine, cause: observation.event, wasShown: shown != .hidden,
        byDisconnect: true, byRestart: true, changedAt: observation.at))
  }

  /// Confirms changes that no pushed list followed within 3 s, which means that the service has no subscriber.
  func confirmStale(before now: Instant, _ names: SymbolTable) {
    guard state.pendingSince < now - Tolerance.usualSync else { return }
    var stale: [ClientChange] = []
    swap(&stale, &staleBuffer)
    defer {
      stale.removeAll(keepingCapacity: true)
      staleBuffer = stale
    }
    state.pendingSince = .distantFuture
    for (client, pending) in state.removed {
      collectIfStale(pending, of: client, added: false, now, &stale)
    }
    for (client, pending) in state.added {
      collectIfStale(pending, of: client, added: true, now, &stale)
    }
    for one in recordsHistory ? ServiceReplay.inOrder(stale, names) : stale {
      if recordsHistory { emit(one, rebuilt: nil) }
      if one.added { state.added[one.client] = nil } else { state.removed[one.client] = nil }
    }
    // The next list is compared with the one that would have been pushed now.
    guard state.delivered >= 0 else { return }
    let growth = stale.reduce(0) { $0 + ($1.pending.shown != .shown ? 0 : $1.added ? 1 : -1) }
    state.delivered = max(0, state.delivered + Int32(growth))
  }

  private func collectIfStale(
    _ pending: ServiceView.PendingChange, of client: ClientID, added: Bool, _ now: Instant,
    _ stale: inout [ClientChange]
  ) {
    if now - pending.at > Tolerance.usualSync {
      stale.append(ClientChange(client: client, pending: pending, added: added))
    } else {
      state.pendingSince = min(state.pendingSince, pending.at)
    }
  }

  func emit(_ one: ClientChange, rebuilt: ServiceObservation?) {
    let pending = one.pending
    if one.added {
      if let rebuilt {
        record(.appeared, one.client, rebuilt, pending)
      } else if pending.shown == .unknown {
        guard recordsHistory else { return }
        // No list shows whether an earlier offline still applies.
        revisions.append(
          Revision(
            at: pending.at, client: one.client, visibility: .unknown, line: pending.event,
            isArrival: true))
      } else {
        var transition = VisibilityTransition(
          kind: .appeared, client: one.client,
          instance: .none, from: pending.at + Tolerance.listWindow.lowerBound,
          to: pending.at + Tolerance.listWindow.upperBound, basis: .clientLine,
          cause: pending.event, changedAt: pending.at)
        transition.wasShown = false
        recordTransition(transition)
      }
      return
    }
    var transition = VisibilityTransition(
      kind: .gone, client: one.client, instance: .none,
      from: pending.at + Tolerance.listWindow.lowerBound,
      to: pending.at + Tolerance.listWindow.upperBound, basis: .clientLine,
      cause: pending.event, list: rebuilt?.event,
      changedAt: pending.at)
    // A subscriber that came later does not date the removal; its line does.
    if let rebuilt, !rebuilt.isForSubscriber || rebuilt.at <= transition.to {
      transition.from = rebuilt.at - Tolerance.listBefore
      transition.to = rebuilt.at + Tolerance.listAfter
      transition.basis = .pushGap
      transition.isFirstSight = rebuilt.isForSubscriber
    }
    transition.wasShown = pending.shown != .hidden
    transition.byDisconnect = pending.byDisconnect
    recordTransition(transition)
  }

  func record(
    _ kind: VisibilityTransition.Kind, _ client: ClientID, _ rebuilt: ServiceObservation,
    _ pending: ServiceView.PendingChange
  ) {
    recordTransition(
      VisibilityTransition(
        kind: kind, client: client, instance: .none, from: rebuilt.at - Tolerance.listBefore,
        to: rebuilt.at + Tolerance.listAfter, basis: .pushGap, cause: pending.event,
        list: rebuilt.event, wasShown: false, changedAt: pending.at))
  }

  func recordTransition(_ transition: VisibilityTransition) {
    if recordsHistory { transitions.append(transition) }
  }

  // MARK: 1.x

  /// Records an instance of the first datum in a log that begins mid-run, which does not show what changed.
  private func recordFirstDatum(
    _ observation: ServiceObservation, _ visibility: ServiceView.Visibility
  ) {
    state.firstDatumAt = observation.at
    guard recordsHistory else { return }
    revisions.append(
      Revision(
        at: observation.at, instance: observation.instance, visibility: visibility,
        line: observation.event, isArrival: true))
  }

  private func datum(_ observation: ServiceObservation) {
    let instance = observation.instance
    let before = state.instances[instance]
    var transition = VisibilityTransition(
      kind: .appeared, client: .none, instance: instance,
      from: observation.at - Tolerance.listAfter,
      to: observation.at + Tolerance.listBefore, basis: .datum, cause: observation.event,
      changedAt: observation.at)
    switch observation.kind {
    case .datumAdded:
      state.instances[instance] = .shown
      if observation.isFromBefore { return recordFirstDatum(observation, .shown) }
      guard before == nil else { return }
      transition.wasShown = false
    case .datumRemoved:
      // A removal line proves that the instance existed.
      guard let before = before ?? (observation.isFromBefore ? .shown : nil) else { return }
      state.instances[instance] = nil
      transition.kind = .gone
      transition.wasShown = before != .hidden
    case .datumDisabled:
      state.instances[instance] = .hidden
      if observation.isFromBefore { return recordFirstDatum(observation, .hidden) }
      guard before != .hidden else { return }
      if let last = transitions.last, last.instance == instance, last.kind == .appeared,
        last.changedAt == observation.at
      {
        transitions[transitions.count - 1].kind = .bornHidden
        return
      }
      transition.kind = .hidden
    case .datumEnabled:
      state.instances[instance] = .shown
      guard before != .shown else { return }
      transition.kind = .shownAgain
      transition.wasShown = false
    default: return
    }
    recordTransition(transition)
  }
}
