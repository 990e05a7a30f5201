package import Cluster
import Detectors
import Events
package import Primitives

/// The instance lists that the members of a cluster have returned during a run.
///
/// Times are milliseconds since the epoch on this machine's clock.
package struct Registry: Sendable {
  package struct Service: Hashable, Sendable {
    package var namespace, group, name: String

    package init(namespace: String, group: String, name: String) {
      self.namespace = namespace
      self.group = group
      self.name = name
    }
  }

  package struct Address: Hashable, Sendable {
    package let ip: String
    package let port: Int

    package init(ip: String, port: Int) {
      self.ip = ip
      self.port = port
    }
  }

  /// The state of one instance on one member.
  package struct Listing: Sendable {
    package let state: ListingState
    package let weight: Double?
    /// The time of the first answer with this state, if an earlier answer had another.
    package var changedAt: Int64?
    /// The ids of the clients that have registered it; nil unless the member was asked and named some.
    package var holders: [String]?

    package init(state: ListingState, weight: Double?) {
      self.state = state
      self.weight = weight
    }

    package static let absent = Listing(state: .gone, weight: nil)
  }

  package typealias Lists = [Service: [Address: Listing]]

  package struct Failure: Sendable, Equatable {
    /// The address of a member, or a source as it was given.
    package let source: String
    package let reason: Bilingual
    package let since: Int64

    package init(source: String, reason: Bilingual, since: Int64) {
      self.source = source
      self.reason = reason
      self.since = since
    }
  }

  /// The members, sorted by address.
  package var members: [Member] = []
  package var failures: [Failure] = []
  /// The namespaces that were read, each with the time of its first answer.
  package var namespaces: [String: Int64] = [:]
  package var differences = ListDifferences()
  package var conditions = MemberConditions()
  private(set) var size = RegistrySize()
  /// The reasons why instances may have been missed although every member answered, by source.
  package var doubts: [Failure] = []
  /// Sentences about what the user or the cluster has left out of the read.
  package var notes: [Bilingual] = []
  /// The start of the first read and of the last one.
  package var span = Facts.Interval()
  /// This machine's time zone in minutes east of UTC, for reports without logs.
  package var zoneMinutes = 0

  package init() {}

  // MARK: recording

  /// Replaces the member list, and keeps the answers of those who stay.
  package mutating func setMembers(_ all: [Member]) {
    members = all.grouped(by: \.address).map { same in
      var member = members.first { $0.address == same[0].address } ?? same[0]
      member.version = same[0].version
      member.name = same.compactMap(\.name).first
      member.facts = same[0].facts
      return member
    }.sorted(on: { ($0.address.utf8.count, $0.address) }, by: <)
  }

  /// Replaces the failures with those of the latest read; `refusing` are the members that rejected the connection.
  package mutating func setFailures(
    _ reasons: [String: Bilingual], refusing: Set<String> = [], at time: Int64
  ) {
    failures = reasons.sorted { $0.key < $1.key }.map { source, reason in
      let since = failures.first { $0.source == source }?.since
      return Failure(source: source, reason: reason, since: since ?? time)
    }
    for index in members.indices where reasons[members[index].address] != nil {
      members[index].answersSince = nil
      members[index].wasSilent = true
      if refusing.contains(members[index].address) { members[index].hasRefused = true }
    }
  }

  /// Records what a member has answered about `services` or, if that is nil, about all.
  ///
  /// An instance that has gone is forgotten, unless it is at the IP or ip:port `watched`.
  package mutating func record(
    _ lists: Lists, of address: String, about services: Set<Service>?, at time: Int64,
    watched: InputText?
  ) {
    guard let index = members.firstIndex(where: { $0.address == address }) else { return }
    let wasAnswering = members[index].isAnswering
    if !wasAnswering {
      members[index].answersSince = time
      if members[index].mayHaveJustStarted { members[index].doubtfulSince = time }
    }
    members[index].hasAnswered = true
    members[index].hasRefused = false
    for service in services ?? Set(lists.keys).union(members[index].lists.keys) {
      let old = members[index].list(of: service)
      var new = lists[service] ?? [:]
      for address in old.keys where new[address] == nil && watched.map(address.matches) == true {
        new[address] = .absent
      }
      if wasAnswering, namespaces[service.namespace] != nil {
        for (address, listing) in new {
          let former = old[address] ?? .absent
          let staysUnlisted = former.state.isListed == false && listing.state.isListed == false
          let isSame = former.state == listing.state || staysUnlisted
          new[address]?.changedAt = isSame ? former.changedAt : time
        }
      }
      members[index].lists[service] = new.isEmpty ? nil : new
    }
  }

  /// Sets the namespaces of a read of all services.
  package mutating func setNamespaces(_ ids: [String], at time: Int64) {
    namespaces = Dictionary(firstOf: ids.map { ($0, namespaces[$0] ?? time) })
  }

  /// How long after its first sighting a read must still show something for it to count, in ms.
  package struct Patience: Sendable {
    package let differenceMs: Int64
    /// For a fault of the members.
    package let faultMs: Int64
    /// For a service without a healthy instance.
    package let healthMs: Int64

    package init(differenceMs: Int64, faultMs: Int64, healthMs: Int64) {
      self.differenceMs = differenceMs
      self.faultMs = faultMs
      self.healthMs = healthMs
    }
  }

  /// Compares the members after a read of `services` or, if that is nil, of all.
  package mutating func finishRead(
    of services: Set<Service>?, during read: ClosedRange<Int64>, _ patience: Patience
  ) {
    span = Facts.Interval(from: span.from ?? read.lowerBound, to: read.lowerBound)
    if services == nil { markNearlyEmptyMembers(at: read.upperBound) }
    let waits = waits(patience)
    // A member that has just started lacks instances until it has loaded its copy.
    let loading = members.filter { member in
      guard member.wasSilent, let loaded = provesAbsence(from: member) else { return false }
      return loaded > read.lowerBound
    }.map(\.address)
    // The others take some seconds to miss a member, and only then is a lost majority known to be the cause.
    let mayLackMajority = !hasMajority
    let compared = services ?? self.services.union(differences.services)
    differences.update(members, services: compared, during: read) { split in
      let mayBeLoading = split.kind == .missing && split.affected.contains(where: loading.contains)
      return mayLackMajority || mayBeLoading ? patience.faultMs : waits(split.kind)
    }
    if services == nil, let most = answering.map(\.instanceCount).max() {
      if let (before, since) = conditions.resumedLoss { size.resume(before: before, since: since) }
      size.record(most, during: read)
    }
    updateConditions(during: read) { $0.waitMs(patience) }
  }

  package mutating func updateConditions(
    during read: ClosedRange<Int64>, lastingMs: (MemberConditions.Condition) -> Int64
  ) {
    var updated = conditions
    updated.update(
      presentConditions, during: read, isComplete: isComplete, isHidden: isHidden,
      lastingMs: lastingMs)
    conditions = updated
  }

  /// The time after which a second read can confirm all that is unconfirmed, in ms.
  package func confirmationMs(_ patience: Patience) -> Int64 {
    differences.unconfirmed.map(\.split.kind).map(waits(patience)).max() ?? patience.differenceMs
  }

  /// 1.x spreads a change of health only with its checksums, every 5 s (`ServiceReporter`).
  private func waits(_ patience: Patience) -> (ListDifferences.Split.Kind) -> Int64 {
    let isSlow = patience.differenceMs > 0 && members.contains(where: \.isV1)
    return { isSlow && $0 == .attributes ? Tolerance(isV1: true).split : patience.differenceMs }
  }

  // MARK: queries

  package var answering: [Member] { members.filter(\.isAnswering) }
  package var silentMembers: [Member] { members.filter { !$0.isAnswering } }
  var hasMajority: Bool { 2 * members.count(where: \.isAnswering) > members.count }
  /// Whether the members are known and all of them have answered everything.
  package var isComplete: Bool { !members.isEmpty && failures.isEmpty }
  package var services: Set<Service> { Set(members.flatMap(\.lists.keys)) }

  /// The namespaces with instances, which must be read even after they were deleted in the console.
  package var usedNamespaces: Set<String> {
    Set(services.union(differences.services).map(\.namespace))
  }

  /// The services with a difference that has not lasted long enough to count.
  package var unconfirmedServices: Set<Service> {
    Set(differences.unconfirmed.map(\.instance.service))
  }

  /// True if the members show a fault that has not lasted long enough to count.
  package var hasUnconfirmedFault: Bool { conditions.hasUnconfirmed }
  /// The instances on the member that has the most.
  package var instanceCount: Int { members.map(\.instanceCount).max() ?? 0 }

  /// A hash that changes when a lasting difference, a condition or a failure begins, changes or ends.
  package var fingerprint: Int {
    let keys =
      failures.map(\.source) + conditions.starts.keys.sorted()
      + conditions.faults.filter(\.problem.isPlanned).flatMap(\.members)
    return (differences.lasting + differences.ended).reduce(keys.hashValue) { $0 &+ $1.hashValue }
  }

  /// The services with this name, or with an instance at this IP or ip:port; nil matches any.
  package func services(named name: InputText?, at address: InputText?) -> Set<Service> {
    services.filter { service in
      if let name, !service.subject().names.contains(name) { return false }
      guard let address else { return true }
      return addresses(of: service).contains { $0.matches(address) }
    }
  }

  /// The instances of a service on the members that answer.
  package func addresses(of service: Service) -> Set<Address> {
    members.reduce(into: []) { found, member in
      if member.isAnswering, let list = member.lists[service] { found.formUnion(list.keys) }
    }
  }
}

extension Registry.Address {
  /// Whether `text` is this IP or ip:port.
  package func matches(_ text: InputText) -> Bool {
    Facts.Subject(ip: InputText(ip), port: port).mayHave(address: text)
  }
}

extension Registry.Service {
  /// The service of a subject, with the default namespace and group; nil if it names none.
  package init?(_ subject: Facts.Subject) {
    let full = subject.listedService
    guard let namespace = full.namespace, let group = full.group, let name = full.service else {
      return nil
    }
    self.init(namespace: namespace.unredacted, group: group.unredacted, name: name.unredacted)
  }

  package func subject(at address: Registry.Address? = nil) -> Facts.Subject {
    Facts.Subject(
      namespace: InputText(namespace), group: InputText(group), service: InputText(name),
      ip: address.map { InputText($0.ip) }, port: address?.port)
  }
}

extension Facts.Subject {
  /// The key of the instance in a list; nil without an IP or port.
  package var listedAddress: Registry.Address? {
    guard let ip, let port else { return nil }
    return Registry.Address(ip: ip.unredacted, port: port)
  }
}
