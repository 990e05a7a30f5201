/// Records when each node listed selected instances: those taken offline or removed, and those being traced.
///
/// The cluster state discards old observations, so they are collected once per operation, when its window ends and they
/// are all still available. The cost grows with the number of operations, not records.
package struct Showings: Sendable {
  /// Identifies a tracked instance.
  package struct Subject: Hashable, Sendable {
    package var service: ServiceID
    /// The instance's `ip:port`, or `.none` for a gRPC client whose port was not logged.
    package var address: AddressID
    package var host: NameID
  }

  package enum State: String, Sendable {
    case shown
    /// Registered, and offline.
    case offline
    /// Not registered, as far as the node knows.
    case gone
    case unknown
  }

  /// The start of a period with one visibility state on one node.
  package struct Step: Sendable {
    /// When the state began; nil if before the logs begin.
    package var at: Instant?
    package var state: State
    /// The lines that show the state; empty if it is only assumed.
    package var evidence: [Citation]
    /// The reason why the state is unknown.
    package var doubt: Doubt?
  }

  /// The reason why an instance's visibility on a node is unknown.
  package enum Doubt: Sendable {
    /// The node's logs do not cover the period.
    case noLog
    /// The node pushed no list that would show the state.
    case noPush
    /// The node has not logged a change that other nodes have applied.
    case changeNotSeen
    /// Several instances share the address, and no line says which of them is the one that is shown.
    case sharedAddress
  }

  /// The visibility history of one instance on all nodes.
  package struct Strips: Sendable {
    package var subject: Subject
    /// Each node's state changes in time order.
    ///
    /// Nodes that log nothing about the service are omitted.
    package internal(set) var steps: [NodeID: [Step]] = [:]
    /// The time up to which the history is complete.
    var noted = Instant.distantPast
    /// True if the instance was listed after its offline or removal, or the nodes disagreed.
    package internal(set) var isOdd = false
    /// Index of the first matching trace filter, or nil.
    ///
    /// A matching instance is never evicted.
    package internal(set) var wish: Int?
  }

  /// Maximum number of tracked instances.
  package static let most = 400
  /// How long to wait for late evidence that explains a list, in ms.
  private static let settling: Int64 = 30_000
  /// Safety margin for collecting observations before the cluster state drops them, in ms.
  private static let ahead: Int64 = 10_000

  private var all: [Strips] = []
  private var places: [Subject: Int] = [:]
  private var ofService: [ServiceID: [Int]] = [:]
  /// Number of instances omitted because the limit was reached.
  package private(set) var leftOut = 0
  /// The traced services, each with the time up to which its history has been collected.
  private var followed: [ServiceID: Instant] = [:]
  private var nextLook = Instant.distantPast

  package init() {}

  // MARK: choose

  /// Also tracks the instances of `service` that match the trace filter.
  package mutating func follow(_ service: ServiceID) {
    guard !service.isNone, followed.count < 256, followed[service] == nil else { return }
    followed[service] = .distantPast
  }

  /// The instance that an operation tried to take offline or remove; nil if unknown.
  private func subject(of operation: Operation, _ world: World) -> Subject? {
    if operation.kind.hides {
      return subject(operation.service, operation.instance, operation.client, world)
    }
    // If the request's body was not logged, use the most likely candidate.
    guard operation.kind == .write, let best = operation.candidates.first, best.kind.hides else {
      return nil
    }
    return subject(best.service, best.instance, best.client, world)
  }

  private func subject(
    _ service: ServiceID, _ instance: InstanceID, _ client: ClientID, _ world: World
  ) -> Subject? {
    guard !service.isNone else { return nil }
    if !instance.isNone {
      let address = world.names.address(instance)
      return Subject(service: service, address: address, host: world.names.ip(address))
    }
    guard !client.isNone else { return nil }
    var made = Subject(
      service: service, address: world.names.address(client), host: world.names.ip(client))
    if made.address.isNone { made.address = Showings.onlyAddress(of: made, world) }
    return made.host.isNone ? nil : made
  }

  /// The only `ip:port` that a line named at the host.
  private static func onlyAddress(of subject: Subject, _ world: World) -> AddressID {
    world.onlyNamed(subject.service, at: subject.host).map { world.names.address($0) } ?? .none
  }

  /// Starts tracking an instance; returns false if the limit prevents it.
  private mutating func add(_ subject: Subject, isOdd: Bool, wish: Int? = nil) -> Bool {
    if let place = places[subject] {
      all[place].isOdd = all[place].isOdd || isOdd
      all[place].wish = [all[place].wish, wish].compactMap { $0 }.min()
      return true
    }
    var place = all.count
    if place >= Showings.most {
      leftOut += 1
      guard isOdd || wish != nil, let plain = all.firstIndex(where: { !$0.isOdd && $0.wish == nil })
      else { return false }
      places[all[plain].subject] = nil
      ofService[all[plain].subject.service]?.removeAll { $0 == plain }
      place = plain
    }
    let made = Strips(subject: subject, isOdd: isOdd, wish: wish)
    if place < all.count { all[place] = made } else { all.append(made) }
    places[subject] = place
    ofService[subject.service, default: []].append(place)
    return true
  }

  // MARK: record

  /// Records the history for operations whose windows ended at `second`, before the cluster state drops it.
  ///
  /// The effects determine whether an instance is unusual. If `second` is nil, recording is left to `finish`.
  package mutating func take(
    _ operations: some Sequence<(operation: Operation, effects: [Effect])>, at second: Instant?,
    _ world: World
  ) {
    var due: [ServiceID] = []
    for (operation, effects) in operations {
      guard let subject = subject(of: operation, world) else { continue }
      let isOdd = effects.contains { $0.isBehind || $0.lag != nil || $0.back != nil }
      guard add(subject, isOdd: isOdd), !due.contains(subject.service) else { continue }
      due.append(subject.service)
    }
    guard let second else { return }
    for service in due {
      note(service, world.replays(service), until: second - Showings.settling, world)
    }
  }

  /// Collects the history of traced instances before the cluster state drops it.
  package mutating func advance(to second: Instant, _ world: World, _ wishes: inout some Wishes) {
    guard !followed.isEmpty, second >= nextLook else { return }
    nextLook = second + 5_000
    for (service, noted) in followed.sorted(by: { $0.key.rawValue < $1.key.rawValue })
    where world.operations.foldLimit(service, at: second + Showings.ahead) >= noted {
      let replays = world.replays(service)
      choose(replays, world, &wishes)
      followed[service] = second - Showings.settling
      note(service, replays, until: second - Showings.settling, world)
    }
  }

  /// Completes and returns the histories of all tracked instances at the end of the input.
  package mutating func finish(_ world: World, _ wishes: inout some Wishes) -> [Strips] {
    let services = Set(ofService.keys).union(followed.keys)
    for service in services.sorted(by: { $0.rawValue < $1.rawValue }) {
      let replays = world.replays(service)
      if followed[service] != nil { choose(replays, world, &wishes) }
      // Ignore instances that leave because the whole cluster shuts down.
      note(service, replays, until: world.closing, world)
    }
    var kept: [Subject: Strips] = [:]
    for one in all {
      // A later line may have named the port.
      var named = one
      if one.subject.address.isNone {
        named.subject.address = Showings.onlyAddress(of: one.subject, world)
      }
      if let other = kept[named.subject], other.steps.count >= named.steps.count { continue }
      kept[named.subject] = named
    }
    // Sort by name, because ids depend on the reading order.
    return kept.values.map { (Showings.title($0.subject, world.names), $0) }
      .sorted { $0.0.lexicographicallyPrecedes($1.0) }.map(\.1)
  }

  private static func title(_ subject: Subject, _ names: Names) -> [String] {
    [
      names.serviceName(subject.service), names.group(subject.service),
      names.namespace(subject.service), names.text(subject.host), names.text(subject.address),
    ]
  }

  private mutating func note(
    _ service: ServiceID, _ replays: [Replay], until limit: Instant, _ world: World
  ) {
    let chosen = ofService[service] ?? []
    guard !chosen.isEmpty else { return }
    let known = world.operations.foldLimit(service, at: world.now)
    for replay in replays {
      var members = ShownMembers(
        chosen.map { all[$0].subject }, replay, from: world.held(service, on: replay.node),
        named: world.named[service] ?? [], world.names)
      for (index, place) in chosen.enumerated() {
        let told = members.steps(of: index)
        let before = all[place].steps[replay.node]
        all[place].steps[replay.node] = Showings.joined(
          before, told, noted: all[place].noted, until: limit, knownSince: known)
      }
    }
    for place in chosen { all[place].noted = max(all[place].noted, limit) }
  }

  private mutating func choose(_ replays: [Replay], _ world: World, _ wishes: inout some Wishes) {
    for replay in replays {
      var named = replay.transitions.map { ($0.instance, $0.client) }
      named += replay.state.instances.keys.sorted { $0.rawValue < $1.rawValue }.map { ($0, .none) }
      named += replay.state.clients.keys.sorted { $0.rawValue < $1.rawValue }.map { (.none, $0) }
      for (instance, client) in named {
        guard let wish = wishes.first(replay.service, instance, client, world.names),
          let subject = subject(replay.service, instance, client, world)
        else { continue }
        _ = add(subject, isOdd: false, wish: wish)
      }
    }
  }

  /// Appends newly observed steps to the ones already recorded.
  private static func joined(
    _ before: [Step]?, _ told: [Step], noted: Instant, until limit: Instant,
    knownSince known: Instant
  ) -> [Step] {
    // A service that has long been quiet has no observations left.
    if let before, told.count == 1, told[0].doubt == .noLog { return before }
    var steps = before ?? []
    if before == nil {
      steps = told.first.map { [$0] } ?? []
    } else if let last = steps.last {
      // Detect a state change in the gap since the last collection.
      let then = told.last { $0.at ?? .distantPast <= noted } ?? told.first
      if let then, then.state != last.state {
        if known > noted {
          steps.append(Step(at: noted, state: .unknown, evidence: [], doubt: .noLog))
        }
        steps.append(
          Step(
            at: max(known, noted), state: then.state, evidence: then.evidence, doubt: then.doubt))
      }
    }
    for step in told {
      guard let at = step.at, at > noted, at <= limit, steps.last?.state != step.state else {
        continue
      }
      steps.append(step)
    }
    return steps
  }
}

extension World {
  /// The clients of a service in a node's base state, before the retained observations.
  fileprivate func held(_ service: ServiceID, on node: NodeID) -> ShownClients {
    knownView(service, node).map { views.views[$0].base.clients } ?? ShownClients()
  }
}

/// Selects instances to track in addition to those that were taken offline or removed.
package protocol Wishes {
  /// Index of the first filter that matches the instance, or the client if the instance is unknown; nil if none
  /// matches.
  mutating func first(
    _ service: ServiceID, _ instance: InstanceID, _ client: ClientID, _ names: Names
  ) -> Int?
}
