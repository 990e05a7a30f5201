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
struct VisibilityHistoryBuilder {
  private struct ServiceMemberChange {
    var at: Instant
    /// The changed instance or client; nil for a list that shows all of them or none.
    var member: ServiceMember?
    /// The new visibility, or nil after a removal.
    var state: ServiceView.Visibility?
    /// The previous visibility, used if this is the member's first change.
    var before: ServiceView.Visibility?
    var evidence: [Citation]

    func apply(to held: inout [ServiceMember: ServiceView.Visibility]) {
      if let member {
        held[member] = state
      } else {
        for (member, shown) in held where shown == .unknown { held[member] = state }
      }
    }
  }

  private struct InstanceVisibilityEvidence {
    var before: [ServiceMember: ServiceView.Visibility] = [:]
    /// The time at which the earliest of the initial members was registered; nil if not logged.
    var since: Instant?
    /// Number of instances on the same host, from logged addresses or simultaneous connections.
    var rivals = 1
    /// True if this instance is one of several that may have caused a list change.
    var isDoubtful = false
    var changes: [ServiceMemberChange] = []
  }

  private let subjects: [VisibilityHistory.TrackedInstance]
  /// Indices into `subjects`, by host.
  private var ofHost: [NameID: [Int]] = [:]
  private var histories: [InstanceVisibilityEvidence]
  private let isWhole: Bool
  /// The clients that are gRPC connections.
  private var connections: Set<ClientID> = []

  /// Collects the changes from a replay whose initial clients are `held`.
  ///
  /// `named` lists the service's instances whose address was logged, and `closing` is the end of the logs.
  /// - Complexity: O(transitions + clients of the service)
  init(
    _ subjects: [VisibilityHistory.TrackedInstance], _ replay: ServiceReplay,
    from held: ClientVisibilityMap,
    named: [InstanceID], closing: Instant, _ names: SymbolTable
  ) {
    self.subjects = subjects
    histories = Array(repeating: InstanceVisibilityEvidence(), count: subjects.count)
    isWhole = !replay.namesNoPublisher && !replay.holdsUnloggedClients
    var namedAt: [NameID: Int] = [:]
    for instance in named { namedAt[names.ip(instance), default: 0] += 1 }
    for (index, subject) in subjects.enumerated() {
      ofHost[subject.host, default: []].append(index)
      histories[index].rivals = max(1, namedAt[subject.host] ?? 1)
    }
    for one in replay.transitions { record(one, closing: closing, names) }
    // Unambiguous changes already have transitions.
    for one in replay.unexplained
    where one.hasUnloggedClients || one.clients.count != abs(one.change) {
      for client in one.clients { doubt(client, one, names) }
    }
    for one in replay.unconfirmedAdditions { recordArrival(one, names) }
    let last = replay.lists.last
    for (instance, shown) in replay.state.instances {
      let address = names.address(instance)
      end(.instance(instance), address, names.ip(address), shown, last)
    }
    for (client, shown) in replay.state.clients where ofHost[names.ip(client)] != nil {
      if names.isConnection(client) { connections.insert(client) }
      end(.client(client), names.address(client), names.ip(client), shown, last)
    }
    for index in histories.indices {
      order(index, replay.lists)
      let all = histories[index].before.keys.map { member -> Instant? in
        if case .client(let client) = member { held.since(client) } else { nil }
      }
      if !all.contains(nil) { histories[index].since = all.compactMap { $0 }.min() }
    }
  }

  private func numbers(_ address: AddressID, _ host: NameID) -> [Int] {
    guard let near = ofHost[host] else { return [] }
    // The port of a connection's instance is not logged.
    return near.filter {
      address.isNone || subjects[$0].address.isNone || subjects[$0].address == address
    }
  }

  private mutating func record(_ one: VisibilityTransition, closing: Instant, _ names: SymbolTable)
  {
    let isInstance = !one.instance.isNone
    let address = isInstance ? names.address(one.instance) : names.address(one.client)
    let host = isInstance ? names.ip(address) : names.ip(one.client)
    let member = isInstance ? ServiceMember.instance(one.instance) : .client(one.client)
    let (before, state): (ServiceView.Visibility?, ServiceView.Visibility?) =
      switch one.kind {
      case .appeared: (nil, .shown)
      case .bornHidden: (nil, .hidden)
      case .hidden: (one.wasShown ? .shown : .hidden, .hidden)
      case .shownAgain: (.hidden, .shown)
      case .gone: (one.wasShown ? .shown : .hidden, nil)
      }
    if !isInstance, names.isConnection(one.client) { connections.insert(one.client) }
    // A change in the last lines counts, although its push would follow the end of the logs.
    let at = one.changedAt <= closing ? min(one.from, closing - 1) : one.from
    for index in numbers(address, host) {
      histories[index].changes.append(
        ServiceMemberChange(
          at: at, member: member, state: state, before: before, evidence: one.evidence))
    }
  }

  /// Dates the arrival of a client whose first change would otherwise imply that it was there from the beginning.
  private mutating func recordArrival(_ one: ServiceReplay.ClientChange, _ names: SymbolTable) {
    let member = ServiceMember.client(one.client)
    for index in numbers(names.address(one.client), names.ip(one.client)) {
      let first = histories[index].changes.filter { $0.member == member }.min { $0.at < $1.at }
      guard let first, first.at > one.pending.at, let state = first.before else { continue }
      histories[index].changes.append(
        ServiceMemberChange(
          at: one.pending.at, member: member, state: state, evidence: [one.pending.event]))
    }
  }

  /// Marks a client's visibility as unknown because it may have caused an unexplained list change.
  private mutating func doubt(
    _ client: ClientID, _ one: ServiceReplay.UnexplainedListChange, _ names: SymbolTable
  ) {
    for index in numbers(names.address(client), names.ip(client)) {
      histories[index].isDoubtful = true
      histories[index].changes.append(
        ServiceMemberChange(
          at: one.at, member: .client(client), state: .unknown,
          before: one.change < 0 ? .shown : .hidden, evidence: [one.event]))
    }
  }

  /// Records a member's final state, which pushed lists may have changed without a transition.
  private mutating func end(
    _ member: ServiceMember, _ address: AddressID, _ host: NameID, _ state: ServiceView.Visibility,
    _ list: ServiceObservation?
  ) {
    for index in numbers(address, host) {
      guard
        let last = histories[index].changes.filter({ $0.member == member }).max(by: {
          $0.at < $1.at
        })
      else {
        histories[index].before[member] = state
        continue
      }
      guard let list, last.state != state, list.at > last.at else { continue }
      histories[index].changes.append(
        ServiceMemberChange(at: list.at, member: member, state: state, evidence: [list.event]))
    }
  }

  /// Sorts the changes by time and derives each member's initial state from its first change.
  private mutating func order(_ index: Int, _ lists: [ServiceObservation]) {
    if histories[index].isDoubtful {
      for list in lists where list.delivered == 0 || list.delivered == list.published {
        histories[index].changes.append(
          ServiceMemberChange(
            at: list.at, member: nil, state: list.delivered == 0 ? .hidden : .shown,
            evidence: [list.event]))
      }
    }
    histories[index].changes.sort { $0.at < $1.at }
    var known: Set<ServiceMember> = []
    for change in histories[index].changes {
      guard let member = change.member, known.insert(member).inserted else { continue }
      histories[index].before[member] = change.before
    }
  }

  /// The visibility steps of the instance at `index`, beginning with its initial state.
  mutating func steps(of index: Int) -> [VisibilityHistory.VisibilityChange] {
    countRivals(of: index)
    var held = histories[index].before
    // Only a complete list reveals instances registered before the logs begin.
    let isKnown = isWhole || !held.isEmpty || !histories[index].changes.isEmpty
    let first = isKnown ? state(held, index) : .unknown
    var steps = [
      VisibilityHistory.VisibilityChange(
        at: nil, state: first, evidence: [],
        doubt: first != .unknown ? nil : isKnown ? doubt(held) : .noLog)
    ]
    if let since = histories[index].since, first != .gone, first != .unknown {
      steps[0].at = since
      steps.insert(VisibilityHistory.VisibilityChange(at: nil, state: .gone, evidence: []), at: 0)
    }
    let changes = histories[index].changes
    var evidence: [Citation] = []
    for (position, change) in changes.enumerated() {
      change.apply(to: &held)
      evidence += change.evidence
      // Changes from the same list form one step.
      if changes.indices.contains(position + 1), changes[position + 1].at == change.at { continue }
      defer { evidence.removeAll() }
      let now = state(held, index)
      guard now != steps.last?.state else { continue }
      steps.append(
        VisibilityHistory.VisibilityChange(
          at: change.at, state: now, evidence: evidence, doubt: now == .unknown ? doubt(held) : nil)
      )
    }
    return steps
  }

  /// Longest overlap of an instance's old and new connection, in ms.
  ///
  /// The old one is closed once the new one exists.
  private static let overlap: Int64 = 5_000

  /// Counts the connections from the instance's host that were open at the same time, to estimate how many instances
  /// run there.
  private mutating func countRivals(of index: Int) {
    var held = histories[index].before
    let changes = histories[index].changes
    for position in -1..<changes.count {
      if position >= 0 { changes[position].apply(to: &held) }
      let next = changes.indices.contains(position + 1) ? changes[position + 1].at : .distantFuture
      guard position < 0 || next - changes[position].at > VisibilityHistoryBuilder.overlap else {
        continue
      }
      histories[index].rivals = max(histories[index].rivals, held.keys.count { isConnection($0) })
    }
  }

  private func isConnection(_ member: ServiceMember) -> Bool {
    if case .client(let client) = member { connections.contains(client) } else { false }
  }

  private func state(_ held: [ServiceMember: ServiceView.Visibility], _ index: Int)
    -> VisibilityHistory.State
  {
    var connected = 0
    var isUnknown = false
    for (member, shown) in held {
      if shown == .unknown { isUnknown = true }
      guard shown == .shown else { continue }
      guard isConnection(member) else { return .shown }
      connected += 1
    }
    if connected >= histories[index].rivals { return .shown }
    if connected > 0 || isUnknown { return .unknown }
    return held.isEmpty ? .gone : .offline
  }

  private func doubt(_ held: [ServiceMember: ServiceView.Visibility])
    -> VisibilityHistory.UnknownReason
  {
    held.values.contains(.unknown) ? .noPush : .sharedAddress
  }
}

/// The clients that a node holds of one service, and whether each is shown.
///
/// Counts per state avoid visiting the clients in the usual case that a list shows all of them.
package struct ClientVisibilityMap: Sendable {
  /// A client's visibility and registration time, packed into one word for fast scans.
  ///
  ///     seconds since 2015 (30 bits; 0: not known) │ shown (2 bits)
  fileprivate struct PackedClientState: BitwiseCopyable, Sendable {
    private var bits: UInt32

    private static let first: Int64 = 1_420_070_400

    init(_ shown: ServiceView.Visibility, since: Instant?) {
      let seconds = since.map { $0.milliseconds / 1_000 - PackedClientState.first } ?? 0
      bits = seconds > 0 && seconds < 1 << 30 ? UInt32(seconds) << 2 : 0
      self.shown = shown
    }

    var shown: ServiceView.Visibility {
      get { bits & 3 == 0 ? .shown : bits & 3 == 1 ? .hidden : .unknown }
      set { bits = bits & ~3 | (newValue == .shown ? 0 : newValue == .hidden ? 1 : 2) }
    }

    var since: Instant? {
      bits < 4 ? nil : Instant((Int64(bits >> 2) + PackedClientState.first) * 1_000)
    }
  }

  private var map = IDMap<ClientID, PackedClientState>()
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
  func keys(where body: (ClientID, ServiceView.Visibility) -> Bool) -> [ClientID] {
    map.keys { body($0, $1.shown) }
  }

  /// Number of clients with the given visibility.
  package func count(of shown: ServiceView.Visibility) -> Int {
    switch shown {
    case .shown: map.count - hidden - unknown
    case .hidden: hidden
    case .unknown: unknown
    }
  }

  private mutating func adjustCount(_ shown: ServiceView.Visibility, _ step: Int) {
    switch shown {
    case .shown: break
    case .hidden: hidden += step
    case .unknown: unknown += step
    }
  }

  /// Whether a client is shown; nil when it is not held.
  ///
  /// Assigning nil removes the client.
  package subscript(_ client: ClientID) -> ServiceView.Visibility? {
    get { map[client]?.shown }
    set {
      guard let newValue else {
        remove(client)
        return
      }
      var held = map[client] ?? PackedClientState(newValue, since: nil)
      held.shown = newValue
      if let before = map.updateValue(held, forKey: client) { adjustCount(before.shown, -1) }
      adjustCount(newValue, 1)
    }
  }

  /// The time at which a client was registered, to the second; nil if it is absent or the time was not logged.
  func since(_ client: ClientID) -> Instant? { map[client]?.since }

  /// Adds a client; false when it is held already.
  mutating func add(
    _ client: ClientID, _ shown: ServiceView.Visibility, at moment: Instant? = nil
  ) -> Bool {
    guard map.insert(PackedClientState(shown, since: moment), forKey: client) else { return false }
    adjustCount(shown, 1)
    return true
  }

  /// Removes a client and returns its previous visibility.
  @discardableResult
  mutating func remove(_ client: ClientID) -> ServiceView.Visibility? {
    guard let before = map.removeValue(forKey: client) else { return nil }
    adjustCount(before.shown, -1)
    return before.shown
  }

  /// Sets the visibility of all clients.
  /// - Complexity: O(1) if nothing changes
  mutating func setAll(_ shown: ServiceView.Visibility) {
    guard count(of: shown) < map.count else { return }
    map.update { $1.shown = shown }
    hidden = shown == .hidden ? map.count : 0
    unknown = shown == .unknown ? map.count : 0
  }

  /// Changes all clients with the given visibility to `.unknown`.
  /// - Complexity: O(1) when there are none
  mutating func doubt(_ shown: ServiceView.Visibility) {
    let changed = count(of: shown)
    guard changed > 0, shown != .unknown else { return }
    map.update { if $1.shown == shown { $1.shown = .unknown } }
    adjustCount(shown, -changed)
    unknown += changed
  }
}

extension ClientVisibilityMap: Sequence {
  /// Iterates over clients and their visibility, in no particular order.
  package struct Iterator: IteratorProtocol {
    fileprivate var held: IDMap<ClientID, PackedClientState>.Iterator

    package mutating func next() -> (key: ClientID, value: ServiceView.Visibility)? {
      held.next().map { ($0.key, $0.value.shown) }
    }
  }

  package func makeIterator() -> Iterator { Iterator(held: map.makeIterator()) }
}
