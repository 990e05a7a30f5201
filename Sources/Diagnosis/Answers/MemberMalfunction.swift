package import Cluster
package import Detectors
import Events
import Primitives

/// A part of Nacos that the answers of the members show not to work.
package struct MemberMalfunction: Sendable {
  package let rule: Rule
  package var variant = RuleVariant.main
  /// The members on which it shows, and the release of the first.
  package let members: [String]
  package let version: String?
  /// The member that does not answer.
  package var absentMember: String?
  /// The hosts or services that the title names.
  package var names: [String] = []
  package var measured: [Measure: Int64] = [:]
  /// The dead instances, each with a member that lists it.
  var deadInstances: [Listing] = []
  package var severity = Severity.critical

  typealias Listing = (instance: ListDifferences.Instance, member: String)

  init(_ rule: Rule, on members: [Registry.Member]) {
    self.rule = rule
    self.members = members.map(\.address)
    version = members.first?.version
  }

  package var verdict: Certainty { .likely }
  package var key: String { "\(rule.rawValue) \(absentMember ?? "")" }
}

extension Registry {
  var malfunctions: [MemberMalfunction] {
    [deadConnections].compactMap(\.self)
      + silentMembers.map(\.address).compactMap { stuckOwner($0) ?? lateSync(without: $0) }
  }

  /// The members in 1.x mode whose lists differ from those of a peer that has left it.
  var oldModes: [ClusterMembers.Fault] {
    let all = answering.filter { $0.isV2 && $0.facts.view != nil }
    let old = all.filter { $0.facts.view?.awaitsUpgrade == true && $0.facts.switches.writesTwice }
    guard old.count < all.count else { return [] }
    return old.map { ClusterMembers.Fault(.oldMode, .proved, members: [$0.address]) }.filter {
      !differences.open.isEmpty || conditions.start(of: .fault($0)) != nil
    }
  }

  private var deadConnections: MemberMalfunction? {
    let all = answering
    let listed = all.flatMap { member in
      member.facts.silentConnections.map {
        (member: member.address, connection: $0, dead: listings(of: $0))
      }
    }
    // One that is known to keep nothing listed does no harm.
    let dead = listed.filter { $0.connection.instances == nil || !$0.dead.isEmpty }
    guard let longest = dead.map(\.connection.idleMs).max() else { return nil }
    let members = Set(dead.map(\.member))
    var found = MemberMalfunction(.deadConnection, on: all.filter { members.contains($0.address) })
    found.deadInstances = dead.flatMap(\.dead).sorted(on: \.instance.subject.order, by: <)
    found.names = Set(dead.map { $0.dead.first?.instance.address.ip ?? $0.connection.host })
      .sorted()
    found.measured = [.clients: Int64(found.names.count), .silentMs: longest]
    if found.deadInstances.isEmpty { found.severity = .warning }
    return found
  }

  /// The instances of a silent connection, each with a member that lists it.
  private func listings(of connection: Connection) -> [MemberMalfunction.Listing] {
    let all = answering
    return (connection.instances ?? instances(atSilent: connection.host)).flatMap { instance in
      all.filter { $0.lists[instance.service]?[instance.address]?.state.isListed == true }.map {
        (instance, $0.address)
      }
    }
  }

  /// The instances at a host, unless it has an active connection that may have registered them.
  private func instances(atSilent host: String) -> [ListDifferences.Instance] {
    let all = answering
    guard all.allSatisfy({ $0.facts.idleMsByHost[host] ?? .max > Tolerance.silentConnection })
    else { return [] }
    return all.flatMap(\.lists).flatMap { service, list in
      list.keys.filter { $0.ip == host }.map { .init(service: service, address: $0) }
    }.distinct
  }

  private func stuckOwner(_ absent: String) -> MemberMalfunction? {
    let observers = answering.filter { $0.facts.view?.uncounted.contains(absent) == true }
    guard let first = observers.first, observers.count == answering.count else { return nil }
    let healthy = (first.facts.view?.members ?? [:]).filter { $0.value != .down }.keys.sorted()
    var found = MemberMalfunction(.ownerUnreachable, on: observers)
    found.names = first.lists.filter { service, list in
      let tags =
        first.isV1 ? ["\(service.group)@@\(service.name)"] : list.keys.map { "\($0.ip):\($0.port)" }
      return tags.contains { Membership.owner(of: $0, among: healthy) == absent }
    }.map(\.key.name)
    found.absentMember = absent
    found.measured = [.services: Int64(found.names.count)]
    return found.names.isEmpty ? nil : found
  }

  /// Answers have no times, so differences count as a late sync only on the releases that are known for it.
  private func lateSync(without absent: String) -> MemberMalfunction? {
    let views = clusterMembers
    var found = MemberMalfunction(.syncBehind, on: answering)
    let count = differences.lastingSplits.count { split in
      [.extra, .missing].contains(split.kind) && !split.affected.contains(absent)
    }
    found.variant = .answers
    found.absentMember = absent
    found.measured = [.count: Int64(count)]
    guard NacosBug.causes(.syncBehind, .answers, on: found.version.flatMap { ServerVersion($0) }),
      views.states(of: absent).contains(where: { $0.state == .down }),
      views.faults.allSatisfy(\.problem.isRaftOnly),
      count > 0 || conditions.starts[found.key] != nil
    else { return nil }
    return found
  }
}
