/// What each node showed of chosen instances, from when to when: those that somebody took away, and those that are asked for.
///
/// The world forgets what happened to an instance, so it is asked on the way, once an operation: when its window ends, all that was
/// seen since before it is still there. What it costs follows the operations, not the records.
package struct Showings: Sendable {
  /// Whom a strip is about.
  package struct Subject: Hashable, Sendable {
    package var service: ServiceID
    /// Its `ip:port`; none for a gRPC client of which no line says the port.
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

  /// Since when a node showed it, or did not.
  package struct Step: Sendable {
    /// Nil before the logs begin.
    package var at: Instant?
    package var state: State
    /// The lines that say so; none where nothing speaks against it.
    package var evidence: [Citation]
    /// Why it is not known.
    package var doubt: Doubt?
  }

  /// Why it is not known what a node showed.
  package enum Doubt: Sendable {
    /// Its lines do not cover the time.
    case noLog
    /// No list that would tell was pushed.
    case noPush
    /// It has not logged a change that other nodes have applied.
    case changeNotSeen
    /// Several instances share the address, and no line says which of them is the one that is shown.
    case sharedAddress
  }

  /// What the nodes showed of one subject.
  package struct Strips: Sendable {
    package var subject: Subject
    /// By node, in order, each another state than the one before; none of a node that tells nothing of the service.
    package internal(set) var steps: [NodeID: [Step]] = [:]
    /// What happened up to then is in it.
    var noted = Instant.distantPast
    /// Whether it was shown after it was taken away, or not by all nodes alike.
    package internal(set) var isOdd = false
    /// The first of the wishes that it fulfils, from 0; nil for none.
    ///
    /// What is wished for is not left out.
    package internal(set) var wish: Int?
  }

  /// Most subjects that are kept.
  package static let most = 400
  /// So long it may learn what explains a list, in ms.
  private static let settling: Int64 = 30_000
  /// The world drops nothing sooner than that after it was asked, in ms.
  private static let ahead: Int64 = 10_000

  private var all: [Strips] = []
  private var places: [Subject: Int] = [:]
  private var ofService: [ServiceID: [Int]] = [:]
  /// Subjects that were taken away like others and found no room.
  package private(set) var leftOut = 0
  /// Services of which somebody asks for more than what was taken away, and up to when they were asked.
  private var followed: [ServiceID: Instant] = [:]
  private var nextLook = Instant.distantPast

  package init() {}

  // MARK: choose

  /// Asks for what is wished of a service, too.
  package mutating func follow(_ service: ServiceID) {
    guard !service.isNone, followed.count < 256, followed[service] == nil else { return }
    followed[service] = .distantPast
  }

  /// Whom an operation took away, or was to; nil where no line says it.
  private func subject(of operation: Operation, _ world: World) -> Subject? {
    if operation.kind.hides {
      return subject(operation.service, operation.instance, operation.client, world)
    }
    // Of a request whose body was not logged, what it most likely was.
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

  /// Makes room for a subject; false where there is none.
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

  // MARK: note

  /// Takes operations whose windows have ended at `second`, before the world forgets what they did.
  ///
  /// Their effects say whether that was out of the ordinary. Without a moment they wait for `finish`.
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

  /// Asks for what is wished of the services that are followed, before the world forgets it.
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

  /// What every node showed of the subjects chosen, when all was read.
  package mutating func finish(_ world: World, _ wishes: inout some Wishes) -> [Strips] {
    let services = Set(ofService.keys).union(followed.keys)
    for service in services.sorted(by: { $0.rawValue < $1.rawValue }) {
      let replays = world.replays(service)
      if followed[service] != nil { choose(replays, world, &wishes) }
      // What goes when the whole cluster is shut down is no news.
      note(service, replays, until: world.closing, world)
    }
    var kept: [Subject: Strips] = [:]
    for one in all {
      // A line behind it may have named the port.
      var named = one
      if one.subject.address.isNone {
        named.subject.address = Showings.onlyAddress(of: one.subject, world)
      }
      if let other = kept[named.subject], other.steps.count >= named.steps.count { continue }
      kept[named.subject] = named
    }
    // By what they are called: ids depend on how the logs were read.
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

  /// Steps with those behind them that were told since.
  private static func joined(
    _ before: [Step]?, _ told: [Step], noted: Instant, until limit: Instant,
    knownSince known: Instant
  ) -> [Step] {
    // Of a service that is long quiet nothing is left to be told.
    if let before, told.count == 1, told[0].doubt == .noLog { return before }
    var steps = before ?? []
    if before == nil {
      steps = told.first.map { [$0] } ?? []
    } else if let last = steps.last {
      // What it was when this was still known, and whether it changed in between.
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
  /// The clients of a service that a node held before what is still replayed.
  fileprivate func held(_ service: ServiceID, on node: NodeID) -> ShownClients {
    knownView(service, node).map { views.views[$0].base.clients } ?? ShownClients()
  }
}

/// Whose strips are wanted beside those of what was taken away.
package protocol Wishes {
  /// The first that an instance fulfils, or a client where no line names the instance; nil where none does.
  mutating func first(
    _ service: ServiceID, _ instance: InstanceID, _ client: ClientID, _ names: Names
  ) -> Int?
}
