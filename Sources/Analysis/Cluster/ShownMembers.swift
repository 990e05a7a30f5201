/// An entry of a service on a node: an instance on 1.x, a client on later versions.
enum ServiceMember: Hashable {
  case instance(InstanceID)
  case client(ClientID)
}

/// Derives the visibility history of several instances on one node from a replay of their service.
///
/// Successive connections, each with its own id, may publish the same instance, which is visible while any of them is.
/// A connection's instance port is not logged, so instances that share a host have a known state only if all or none of
/// them are visible.
struct ShownMembers {
  private struct Change {
    var at: Instant
    /// The changed instance or client; nil for a list that shows all of them or none.
    var member: ServiceMember?
    /// The new visibility, or nil after a removal.
    var state: ServiceView.Shown?
    /// The previous visibility, used if this is the member's first change.
    var before: ServiceView.Shown?
    var evidence: [Citation]

    func apply(to held: inout [ServiceMember: ServiceView.Shown]) {
      if let member {
        held[member] = state
      } else {
        for (member, shown) in held where shown == .unknown { held[member] = state }
      }
    }
  }

  private struct Told {
    var before: [ServiceMember: ServiceView.Shown] = [:]
    /// When the earliest of the initial members was registered; nil if not logged.
    var since: Instant?
    /// Number of instances on the same host, from logged addresses or simultaneous connections.
    var rivals = 1
    /// True if this instance is one of several that may have caused a list change.
    var isDoubtful = false
    var changes: [Change] = []
  }

  private let subjects: [Showings.Subject]
  /// Indices into `subjects`, by host.
  private var ofHost: [NameID: [Int]] = [:]
  private var told: [Told]
  private let isWhole: Bool
  /// The clients that are gRPC connections.
  private var connections: Set<ClientID> = []

  /// Collects the changes from a replay whose initial clients are `held`.
  ///
  /// `named` lists the service's instances whose address was logged.
  /// - Complexity: O(transitions + clients of the service)
  init(
    _ subjects: [Showings.Subject], _ replay: Replay, from held: ShownClients,
    named: [InstanceID], _ names: Names
  ) {
    self.subjects = subjects
    told = Array(repeating: Told(), count: subjects.count)
    isWhole = !replay.isBlind && !replay.holdsStrangers
    var namedAt: [NameID: Int] = [:]
    for instance in named { namedAt[names.ip(instance), default: 0] += 1 }
    for (index, subject) in subjects.enumerated() {
      ofHost[subject.host, default: []].append(index)
      told[index].rivals = max(1, namedAt[subject.host] ?? 1)
    }
    for one in replay.transitions { take(one, names) }
    // Unambiguous changes already have transitions.
    for one in replay.unexplained where one.hasStrangers || one.clients.count != abs(one.change) {
      for client in one.clients { doubt(client, one, names) }
    }
    let last = replay.lists.last
    for (instance, shown) in replay.state.instances {
      let address = names.address(instance)
      end(.instance(instance), address, names.ip(address), shown, last)
    }
    for (client, shown) in replay.state.clients where ofHost[names.ip(client)] != nil {
      if names.isConnection(client) { connections.insert(client) }
      end(.client(client), names.address(client), names.ip(client), shown, last)
    }
    for index in told.indices {
      order(index, replay.lists)
      let all = told[index].before.keys.map { member -> Instant? in
        if case .client(let client) = member { held.since(client) } else { nil }
      }
      if !all.contains(nil) { told[index].since = all.compactMap { $0 }.min() }
    }
  }

  private func numbers(_ address: AddressID, _ host: NameID) -> [Int] {
    guard let near = ofHost[host] else { return [] }
    // The port of a connection's instance is not logged.
    return near.filter {
      address.isNone || subjects[$0].address.isNone || subjects[$0].address == address
    }
  }

  private mutating func take(_ one: Transition, _ names: Names) {
    let isInstance = !one.instance.isNone
    let address = isInstance ? names.address(one.instance) : names.address(one.client)
    let host = isInstance ? names.ip(address) : names.ip(one.client)
    let member = isInstance ? ServiceMember.instance(one.instance) : .client(one.client)
    let (before, state): (ServiceView.Shown?, ServiceView.Shown?) =
      switch one.kind {
      case .appeared: (nil, .shown)
      case .bornHidden: (nil, .hidden)
      case .hidden: (one.wasShown ? .shown : .hidden, .hidden)
      case .shownAgain: (.hidden, .shown)
      case .gone: (one.wasShown ? .shown : .hidden, nil)
      }
    if !isInstance, names.isConnection(one.client) { connections.insert(one.client) }
    for index in numbers(address, host) {
      told[index].changes.append(
        Change(at: one.from, member: member, state: state, before: before, evidence: one.evidence))
    }
  }

  /// Marks a client's visibility as unknown because it may have caused an unexplained list change.
  private mutating func doubt(_ client: ClientID, _ one: Replay.Unexplained, _ names: Names) {
    for index in numbers(names.address(client), names.ip(client)) {
      told[index].isDoubtful = true
      told[index].changes.append(
        Change(
          at: one.at, member: .client(client), state: .unknown,
          before: one.change < 0 ? .shown : .hidden, evidence: [one.event]))
    }
  }

  /// Records a member's final state, which pushed lists may have changed without a transition.
  private mutating func end(
    _ member: ServiceMember, _ address: AddressID, _ host: NameID, _ state: ServiceView.Shown,
    _ list: Observation?
  ) {
    for index in numbers(address, host) {
      guard
        let last = told[index].changes.filter({ $0.member == member }).max(by: { $0.at < $1.at })
      else {
        told[index].before[member] = state
        continue
      }
      guard let list, last.state != state, list.at > last.at else { continue }
      told[index].changes.append(
        Change(at: list.at, member: member, state: state, evidence: [list.event]))
    }
  }

  /// Sorts the changes by time and derives each member's initial state from its first change.
  private mutating func order(_ index: Int, _ lists: [Observation]) {
    if told[index].isDoubtful {
      for list in lists where list.delivered == 0 || list.delivered == list.published {
        told[index].changes.append(
          Change(
            at: list.at, member: nil, state: list.delivered == 0 ? .hidden : .shown,
            evidence: [list.event]))
      }
    }
    told[index].changes.sort { $0.at < $1.at }
    var known: Set<ServiceMember> = []
    for change in told[index].changes {
      guard let member = change.member, known.insert(member).inserted else { continue }
      told[index].before[member] = change.before
    }
  }

  /// The visibility steps of the instance at `index`, beginning with its initial state.
  mutating func steps(of index: Int) -> [Showings.Step] {
    countRivals(of: index)
    var held = told[index].before
    // Only a complete list reveals instances registered before the logs begin.
    let isKnown = isWhole || !held.isEmpty || !told[index].changes.isEmpty
    let first = isKnown ? state(held, index) : .unknown
    var steps = [
      Showings.Step(
        at: nil, state: first, evidence: [],
        doubt: first != .unknown ? nil : isKnown ? doubt(held) : .noLog)
    ]
    if let since = told[index].since, first != .gone, first != .unknown {
      steps[0].at = since
      steps.insert(Showings.Step(at: nil, state: .gone, evidence: []), at: 0)
    }
    let changes = told[index].changes
    var evidence: [Citation] = []
    for (place, change) in changes.enumerated() {
      change.apply(to: &held)
      evidence += change.evidence
      // Changes from the same list form one step.
      if changes.indices.contains(place + 1), changes[place + 1].at == change.at { continue }
      defer { evidence.removeAll() }
      let now = state(held, index)
      guard now != steps.last?.state else { continue }
      steps.append(
        Showings.Step(
          at: change.at, state: now, evidence: evidence, doubt: now == .unknown ? doubt(held) : nil)
      )
    }
    return steps
  }

  /// Longest overlap of an instance's old and new connection, in ms.
  ///
  /// The old one is closed once the new one exists.
  private static let overlap: Int64 = 5_000

  /// Counts the simultaneous connections from the instance's host.
  private mutating func countRivals(of index: Int) {
    var held = told[index].before
    let changes = told[index].changes
    for place in -1..<changes.count {
      if place >= 0 { changes[place].apply(to: &held) }
      let next = changes.indices.contains(place + 1) ? changes[place + 1].at : .distantFuture
      guard place < 0 || next - changes[place].at > ShownMembers.overlap else { continue }
      told[index].rivals = max(told[index].rivals, held.keys.count { isConnection($0) })
    }
  }

  private func isConnection(_ member: ServiceMember) -> Bool {
    if case .client(let client) = member { connections.contains(client) } else { false }
  }

  private func state(_ held: [ServiceMember: ServiceView.Shown], _ index: Int) -> Showings.State {
    var connected = 0
    var isUnknown = false
    for (member, shown) in held {
      if shown == .unknown { isUnknown = true }
      guard shown == .shown else { continue }
      guard isConnection(member) else { return .shown }
      connected += 1
    }
    if connected >= told[index].rivals { return .shown }
    if connected > 0 || isUnknown { return .unknown }
    return held.isEmpty ? .gone : .offline
  }

  private func doubt(_ held: [ServiceMember: ServiceView.Shown]) -> Showings.Doubt {
    held.values.contains(.unknown) ? .noPush : .sharedAddress
  }
}

/// The clients that a node holds of one service, and whether each is shown.
///
/// Counts per state avoid visiting the clients in the usual case that a list shows all of them.
package struct ShownClients: Sendable {
  /// A client's visibility and registration time, packed into one word for fast scans.
  ///
  ///     seconds since 2015 (30 bits; 0: not known) │ shown (2 bits)
  fileprivate struct Held: BitwiseCopyable, Sendable {
    private var bits: UInt32

    private static let first: Int64 = 1_420_070_400

    init(_ shown: ServiceView.Shown, since: Instant?) {
      let seconds = since.map { $0.milliseconds / 1_000 - Held.first } ?? 0
      bits = seconds > 0 && seconds < 1 << 30 ? UInt32(seconds) << 2 : 0
      self.shown = shown
    }

    var shown: ServiceView.Shown {
      get { bits & 3 == 0 ? .shown : bits & 3 == 1 ? .hidden : .unknown }
      set { bits = bits & ~3 | (newValue == .shown ? 0 : newValue == .hidden ? 1 : 2) }
    }

    var since: Instant? { bits < 4 ? nil : Instant((Int64(bits >> 2) + Held.first) * 1_000) }
  }

  private var map = IDMap<ClientID, Held>()
  private var hidden = 0
  private var unknown = 0

  /// Creates an empty collection.
  package init() {}

  package var count: Int { map.count }
  package var isEmpty: Bool { map.isEmpty }
  /// The client ids, in no particular order.
  package var keys: [ClientID] { map.keys }

  /// The clients that satisfy `body`.
  @inline(__always)
  func keys(where body: (ClientID, ServiceView.Shown) -> Bool) -> [ClientID] {
    map.keys { body($0, $1.shown) }
  }

  /// Number of clients with the given visibility.
  package func count(of shown: ServiceView.Shown) -> Int {
    switch shown {
    case .shown: map.count - hidden - unknown
    case .hidden: hidden
    case .unknown: unknown
    }
  }

  private mutating func note(_ shown: ServiceView.Shown, _ step: Int) {
    switch shown {
    case .shown: break
    case .hidden: hidden += step
    case .unknown: unknown += step
    }
  }

  /// Whether a client is shown; nil when it is not held.
  ///
  /// Assigning nil removes the client.
  package subscript(_ client: ClientID) -> ServiceView.Shown? {
    get { map[client]?.shown }
    set {
      guard let newValue else {
        remove(client)
        return
      }
      var held = map[client] ?? Held(newValue, since: nil)
      held.shown = newValue
      if let before = map.updateValue(held, forKey: client) { note(before.shown, -1) }
      note(newValue, 1)
    }
  }

  /// When a client was registered, to the second; nil if it is absent or the time was not logged.
  func since(_ client: ClientID) -> Instant? { map[client]?.since }

  /// Adds a client; false when it is held already.
  mutating func add(
    _ client: ClientID, _ shown: ServiceView.Shown, at moment: Instant? = nil
  ) -> Bool {
    guard map.insert(Held(shown, since: moment), forKey: client) else { return false }
    note(shown, 1)
    return true
  }

  /// Removes a client and returns its previous visibility.
  @discardableResult
  mutating func remove(_ client: ClientID) -> ServiceView.Shown? {
    guard let before = map.removeValue(forKey: client) else { return nil }
    note(before.shown, -1)
    return before.shown
  }

  /// Sets the visibility of all clients.
  /// - Complexity: O(1) if nothing changes
  mutating func setAll(_ shown: ServiceView.Shown) {
    guard count(of: shown) < map.count else { return }
    map.update { $1.shown = shown }
    hidden = shown == .hidden ? map.count : 0
    unknown = shown == .unknown ? map.count : 0
  }

  /// Changes all clients with the given visibility to `.unknown`.
  /// - Complexity: O(1) when there are none
  mutating func doubt(_ shown: ServiceView.Shown) {
    let changed = count(of: shown)
    guard changed > 0, shown != .unknown else { return }
    map.update { if $1.shown == shown { $1.shown = .unknown } }
    note(shown, -changed)
    unknown += changed
  }
}

extension ShownClients: Sequence {
  /// Iterates over clients and their visibility, in no particular order.
  package struct Iterator: IteratorProtocol {
    fileprivate var held: IDMap<ClientID, Held>.Iterator

    package mutating func next() -> (key: ClientID, value: ServiceView.Shown)? {
      held.next().map { ($0.key, $0.value.shown) }
    }
  }

  package func makeIterator() -> Iterator { Iterator(held: map.makeIterator()) }
}
