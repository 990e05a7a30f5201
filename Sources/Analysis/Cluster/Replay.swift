/// Replays a view's observations and puts every change down to what explains it.
///
/// The rule for a pushed list: its delivered size less the one before must be what was added shown, less what was removed
/// shown, plus what operations switched on, less what they switched off. What is left over is put to the open operations
/// of the service in the order they were executed; what even they do not explain is reported.
package struct Replay: Sendable {
  package internal(set) var state: ServiceView.State
  /// None in one that folds.
  package let service: ServiceID
  package let node: NodeID
  /// Offlines and onlines of the service's instances, oldest first.
  var open: [Open]
  /// Those before it explain nothing that is still to come: they are done, or were closed long ago.
  var firstOpen = 0
  package private(set) var transitions: [Transition] = []
  /// Lists whose size changed without anything that explains it: shown less (negative) or more (positive).
  package internal(set) var unexplained: [Unexplained] = []
  /// Ids of offlines whose list came together with a registration, so that its size does not show which instance it left out.
  var ambiguousOfflines: [Int] = []
  /// The lists that were rebuilt, oldest first, and whether one was seen before these.
  package private(set) var lists: [Observation] = []
  private let wasListed: Bool

  /// Whether all that it tells is put on record on the way.
  let isStory: Bool
  /// Lists from then on that nothing explains are; in a replay that only folds none.
  let oddSince: Instant

  package struct Unexplained: Sendable {
    package var at: Instant
    package var change: Int
    package var event: Citation
    /// Clients that may be the ones: shown before (negative) or hidden before (positive).
    package var clients: [ClientID]
    /// The list holds instances of which no line told (the log begins later): one of those may be it.
    package var hasStrangers: Bool
  }

  /// An offline or online that may explain what a list shows.
  package struct Open: Sendable {
    let id: Int
    let target: Operation.Target
    let hides: Bool
    /// When it was in work.
    let from: Instant
    let to: Instant
    /// When the next operation on the same subject ended its window.
    let closedAt: Instant
    var done = false

    @inline(__always)
    init?(_ operation: borrowing Operation) {
      guard let span = operation.span else { return nil }
      id = operation.id
      target = operation.target
      hides = operation.kind == .offline
      from = span.from
      to = span.to
      closedAt = operation.closedAt ?? .distantFuture
    }
  }

  /// A removal or addition that no list has confirmed yet.
  struct Settled {
    var client: ClientID
    var pending: ServiceView.Pending
    var added: Bool
  }

  /// A replay that begins with `state`, the operations known that may explain what follows.
  ///
  /// With `oddSince` it puts nothing on record but the lists from then on that nothing explains.
  init(
    state: ServiceView.State, service: ServiceID, node: NodeID, operations: [Open],
    oddSince: Instant? = nil
  ) {
    isStory = oddSince == nil
    self.oddSince = oddSince ?? .distantPast
    self.state = state
    self.service = service
    self.node = node
    open = operations
    wasListed = state.delivered != -2
  }

  /// A replay that only changes states, which it takes one after the other.
  init() {
    isStory = false
    oddSince = .distantFuture
    state = ServiceView.State()
    service = .none
    node = NodeID(0)
    open = []
    wasListed = false
  }

  /// Takes a state to change it, until `giveBack`.
  mutating func take(_ state: inout ServiceView.State, operations: [Open]) {
    swap(&self.state, &state)
    if !operations.isEmpty || !open.isEmpty {
      open = operations
      firstOpen = 0
    }
  }

  /// Makes room for what so many observations may give.
  mutating func expect(_ observations: Int) {
    lists.reserveCapacity(observations / 2)
    transitions.reserveCapacity(observations / 2)
  }

  /// Gives back what was taken last.
  mutating func giveBack(_ state: inout ServiceView.State) { swap(&self.state, &state) }

  /// What the lists of this node were to `operation`.
  func lists(of operation: Operation) -> Lists {
    Lists(operation, among: lists, wasListed: wasListed)
  }

  /// Takes a list for the question what it was to an operation.
  mutating func see(_ list: Observation) {
    if isStory { lists.append(list) }
  }

  mutating func apply(_ observation: Observation, _ names: Names) {
    switch observation.kind {
    case .add: add(observation, names)
    case .remove: remove(observation, names)
    case .push: push(observation, names)
    case .restart: restart(observation, names)
    case .datumAdded, .datumRemoved, .datumEnabled, .datumDisabled: datum(observation)
    }
  }

  /// Lists rebuilt without a subscriber leave no line: what is still pending was shown 500–700 ms after its line
  /// (`PushDelayTask`, 500 ms and a 100 ms tick; docs/nacos.md, Pushes).
  mutating func settle(_ names: Names) {
    let all =
      state.removed.map { Settled(client: $0.key, pending: $0.value, added: false) }
      + state.added.map { Settled(client: $0.key, pending: $0.value, added: true) }
    for one in Replay.inOrder(all, names) { emit(one, rebuilt: nil, names) }
  }

  /// The last list is longer than what lines told of, then and now: no list follows where the last subscriber left first.
  var holdsStrangers: Bool { state.strangers > 0 && Int(state.published) > state.clients.count }

  /// No line of this node says who publishes the service.
  var isBlind: Bool { transitions.isEmpty && state.clients.isEmpty && state.instances.isEmpty }

  /// The node holds an instance that is not known to be offline.
  var offersAny: Bool {
    state.clients.count(of: .hidden) < state.clients.count
      || state.instances.values.contains { $0 != .hidden }
  }

  /// The node keeps this service as 1.x data.
  var isV1: Bool { !state.instances.isEmpty || transitions.contains { $0.basis == .datum } }

  /// By time, those of one moment by the clients' written ids.
  ///
  /// Static, and the names are asked outside of the sorting: a closure that captures a borrowed value copies it
  /// (Swift 6.3), and nearly always there is one change only.
  static func inOrder(_ all: [Settled], _ names: Names) -> [Settled] {
    guard all.count > 1 else { return all }
    var texts: [(text: String, one: Settled)] = []
    for one in all { texts.append((names.text(one.client), one)) }
    texts.sort {
      $0.one.pending.at != $1.one.pending.at
        ? $0.one.pending.at < $1.one.pending.at : $0.text < $1.text
    }
    return texts.map(\.one)
  }

  // MARK: 2.x and 3.x

  private mutating func add(_ observation: Observation, _ names: Names) {
    confirmStale(before: observation.at, names)
    let client = observation.client
    if let gone = state.removed[client], observation.at - gone.at < 450 {
      // Removed and added within half a second: never visible.
      state.removed[client] = nil
      state.clients[client] = gone.shown
      return
    }
    // Nearly nowhere is anything remembered, and an ip is far away.
    let remembered = !state.remembered.isEmpty && state.remembered.contains(names.ip(client))
    let shown = remembered ? ServiceView.Shown.unknown : .shown
    guard state.clients.add(client, shown, at: observation.at) else { return }
    state.pendingSince = min(state.pendingSince, observation.at)
    state.added[client] = ServiceView.Pending(
      at: observation.at, event: observation.event, shown: shown, byDisconnect: false)
  }

  private mutating func remove(_ observation: Observation, _ names: Names) {
    confirmStale(before: observation.at, names)
    let client = observation.client
    if observation.isFromBefore, state.removed[client] != nil { return }
    let held = state.clients.remove(client)
    guard let shown = held ?? (observation.isFromBefore ? .unknown : nil) else { return }
    if shown == .hidden { state.remembered.insert(names.ip(client)) }
    if let added = state.added.removeValue(forKey: client), observation.at - added.at < 450 {
      return
    }
    state.pendingSince = min(state.pendingSince, observation.at)
    state.removed[client] = ServiceView.Pending(
      at: observation.at, event: observation.event, shown: shown,
      byDisconnect: observation.byDisconnect)
  }

  private mutating func restart(_ observation: Observation, _ names: Names) {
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

  private mutating func gone(
    client: ClientID, instance: InstanceID, _ shown: ServiceView.Shown?,
    _ observation: Observation
  ) {
    note(
      Transition(
        kind: .gone, client: client, instance: instance, from: observation.at, to: observation.at,
        basis: .clientLine, cause: observation.event, wasShown: shown != .hidden,
        byDisconnect: true, byRestart: true, changedAt: observation.at))
  }

  /// What no list confirmed within 3 s of its line has nobody to be pushed to.
  mutating func confirmStale(before now: Instant, _ names: Names) {
    guard state.pendingSince < now - 3_000 else { return }
    var stale: [Settled] = []
    state.pendingSince = .distantFuture
    for (client, pending) in state.removed {
      note(pending, of: client, added: false, now, &stale)
    }
    for (client, pending) in state.added { note(pending, of: client, added: true, now, &stale) }
    for one in isStory ? Replay.inOrder(stale, names) : stale {
      if isStory { emit(one, rebuilt: nil, names) }
      if one.added { state.added[one.client] = nil } else { state.removed[one.client] = nil }
    }
    // The next list is held against the one that would have been pushed now.
    guard state.delivered >= 0 else { return }
    let growth = stale.reduce(0) { $0 + ($1.pending.shown != .shown ? 0 : $1.added ? 1 : -1) }
    state.delivered = max(0, state.delivered + Int32(growth))
  }

  private mutating func note(
    _ pending: ServiceView.Pending, of client: ClientID, added: Bool, _ now: Instant,
    _ stale: inout [Settled]
  ) {
    if now - pending.at > 3_000 {
      stale.append(Settled(client: client, pending: pending, added: added))
    } else {
      state.pendingSince = min(state.pendingSince, pending.at)
    }
  }

  mutating func emit(_ one: Settled, rebuilt: Observation?, _ names: Names) {
    let pending = one.pending
    if one.added {
      if let rebuilt {
        record(.appeared, one.client, rebuilt, pending, names)
      } else {
        var transition = Transition(
          kind: pending.shown == .unknown ? .bornHidden : .appeared, client: one.client,
          instance: .none, from: pending.at + 400, to: pending.at + 750, basis: .clientLine,
          cause: pending.event, changedAt: pending.at)
        if pending.shown == .unknown { return }
        transition.wasShown = false
        note(transition)
      }
      return
    }
    var transition = Transition(
      kind: .gone, client: one.client, instance: .none, from: pending.at + 400,
      to: pending.at + 750, basis: .clientLine,
      cause: pending.event, list: rebuilt?.event,
      changedAt: pending.at)
    if let rebuilt {
      transition.from = rebuilt.at - 60
      transition.to = rebuilt.at + 20
      transition.basis = .pushGap
    }
    transition.wasShown = pending.shown != .hidden
    transition.byDisconnect = pending.byDisconnect
    note(transition)
  }

  mutating func record(
    _ kind: Transition.Kind, _ client: ClientID, _ rebuilt: Observation,
    _ pending: ServiceView.Pending, _ names: Names
  ) {
    var transition = Transition(
      kind: kind, client: client, instance: .none, from: rebuilt.at - 60, to: rebuilt.at + 20,
      basis: .pushGap, cause: pending.event, list: rebuilt.event, changedAt: pending.at)
    transition.wasShown = false
    note(transition)
  }

  mutating func note(_ transition: Transition) {
    if isStory { transitions.append(transition) }
  }

  // MARK: 1.x

  private mutating func datum(_ observation: Observation) {
    let instance = observation.instance
    let before = state.instances[instance]
    var transition = Transition(
      kind: .appeared, client: .none, instance: instance, from: observation.at - 20,
      to: observation.at + 60, basis: .datum, cause: observation.event,
      changedAt: observation.at)
    switch observation.kind {
    case .datumAdded:
      state.instances[instance] = .shown
      if observation.isFromBefore { return }
      guard before == nil else { return }
      transition.wasShown = false
    case .datumRemoved:
      // A line that names what is gone says that it was there.
      guard let before = before ?? (observation.isFromBefore ? .shown : nil) else { return }
      state.instances[instance] = nil
      transition.kind = .gone
      transition.wasShown = before != .hidden
    case .datumDisabled:
      state.instances[instance] = .hidden
      guard before != .hidden, !observation.isFromBefore else { return }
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
    note(transition)
  }
}

/// What every node showed of the services that were asked about last, while the world stands still: of the operations of one
/// moment many may be about one service.
package struct KnownReplays {
  /// Services kept; then all are forgotten.
  private static let most = 16

  private var replays: [ServiceID: [Replay]] = [:]
  private var odd: [ServiceID: (since: Instant, lists: [Replay.Unexplained])] = [:]

  /// `World.replays` of a service, made once; all calls must name the same moment.
  package mutating func of(
    _ service: ServiceID, until moment: Instant = .distantFuture, _ world: World
  ) -> [Replay] {
    if let known = replays[service] { return known }
    if replays.count >= KnownReplays.most { replays.removeAll(keepingCapacity: true) }
    let made = world.replays(service, until: moment)
    replays[service] = made
    return made
  }

  /// The lists of a service in a time whose size nothing explains.
  mutating func unexplained(
    _ service: ServiceID, in time: ClosedRange<Instant>, _ world: World
  ) -> [Replay.Unexplained] {
    if odd[service]?.since ?? .distantFuture > time.lowerBound {
      odd[service] = (time.lowerBound, world.unexplained(service, since: time.lowerBound))
    }
    return odd[service]?.lists.filter { time.contains($0.at) } ?? []
  }

  /// Forgets a service, since more is known of it now.
  mutating func forget(_ service: ServiceID) { (replays[service], odd[service]) = (nil, nil) }
}
