package import Analysis
package import Detectors
package import Primitives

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
  var deadInstances: [(instance: ListDifferences.Instance, member: String)] = []

  init(_ rule: Rule, on members: [Registry.Member]) {
    (self.rule, self.members, version) = (rule, members.map(\.address), members.first?.version)
  }

  package var severity: Severity { .critical }
  package var verdict: Certainty { .likely }
  package var key: String { "\(rule.rawValue) \(absentMember ?? "")" }
}

extension Registry {
  var malfunctions: [MemberMalfunction] {
    let absent = members.filter { $0.answersSince == nil }.map(\.address)
    return [deadConnections].compactMap(\.self)
      + absent.compactMap { stuckOwner($0) ?? lateSync(without: $0) }
  }

  /// The members in 1.x mode whose lists differ from those of a peer that has left it.
  var oldModes: [ClusterMembers.Fault] {
    let all = answering.filter { $0.version?.hasPrefix("2.") == true && $0.facts.view != nil }
    let old = all.filter { $0.facts.view?.awaitsUpgrade == true && $0.facts.switches.writesTwice }
    guard old.count < all.count else { return [] }
    return old.map { ClusterMembers.Fault(.oldMode, .proved, members: [$0.address]) }.filter {
      !differences.open.isEmpty || conditions.start(of: .fault($0)) != nil
    }
  }

  private var deadConnections: MemberMalfunction? {
    let all = answering
    // A client that has moved is active on another member.
    let silent = Dictionary(
      all.flatMap(\.facts.idleMsByHost).map { ($0.key, $0.value) }, uniquingKeysWith: min
    ).filter { $0.value > Tolerance.silentConnection }
    guard !silent.isEmpty else { return nil }
    var found = MemberMalfunction(
      .deadConnection, on: all.filter { $0.facts.idleMsByHost.keys.contains { silent[$0] != nil } })
    for member in all {
      for (service, list) in member.lists {
        for (address, listing) in list
        where silent[address.ip] != nil && listing.state.isListed == true {
          found.deadInstances.append((.init(service: service, address: address), member.address))
        }
      }
    }
    found.names = Set(found.deadInstances.map(\.instance.address.ip)).sorted()
    guard let longest = found.names.compactMap({ silent[$0] }).max() else { return nil }
    found.deadInstances = found.deadInstances.sorted(on: \.instance.subject.order, by: <)
    found.measured = [.clients: Int64(found.names.count), .silentMs: longest]
    return found
  }

  private func stuckOwner(_ absent: String) -> MemberMalfunction? {
    let observers = answering.filter { $0.facts.view?.uncounted.contains(absent) == true }
    guard let first = observers.first, observers.count == answering.count else { return nil }
    let healthy = (first.facts.view?.members ?? [:]).filter { $0.value != .down }.keys.sorted()
    var found = MemberMalfunction(.ownerUnreachable, on: observers)
    found.names = first.lists.filter { service, list in
      let tags =
        first.version?.hasPrefix("1.") == true
        ? ["\(service.group)@@\(service.name)"] : list.keys.map { "\($0.ip):\($0.port)" }
      return tags.contains { Membership.owner(of: $0, among: healthy) == absent }
    }.map(\.key.name)
    (found.absentMember, found.measured) = (absent, [.services: Int64(found.names.count)])
    return found.names.isEmpty ? nil : found
  }

  /// Answers have no times, so differences count as a late sync only on the releases that are known for it.
  private func lateSync(without absent: String) -> MemberMalfunction? {
    let views = clusterMembers
    var found = MemberMalfunction(.syncBehind, on: answering)
    let count = differences.open.values.count {
      $0.isLasting && [.extra, .missing].contains($0.split.kind)
        && !$0.split.affected.contains(absent)
    }
    (found.variant, found.absentMember, found.measured) = (.answers, absent, [.count: Int64(count)])
    guard NacosBug.causes(.syncBehind, .answers, on: found.version.flatMap { ServerVersion($0) }),
      views.states(of: absent).contains(where: { $0.state == .down }),
      views.faults.allSatisfy(\.problem.isRaftOnly),
      count > 0 || conditions.starts[found.key] != nil
    else { return nil }
    return found
  }
}

extension Assessment {
  /// Adds the rows for the dead instances of a malfunction, which `finding` reports.
  package mutating func addWrongListings(
    of malfunction: MemberMalfunction, _ finding: Finding, name: (String) -> InputText
  ) {
    for (instance, member) in malfunction.deadInstances {
      var row = WrongListing(
        .stale, instance.subject, on: name(member), from: finding.start,
        to: finding.interval.to ?? finding.start, isOver: finding.healed == true)
      (row.finding, row.mechanism) = (finding.id, .deadConnection)
      add(row)
    }
  }
}
