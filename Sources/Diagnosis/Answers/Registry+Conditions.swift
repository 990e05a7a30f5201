import Cluster
package import Detectors

// What the answers show about the members themselves.
extension Registry {
  /// A member that lacks this many instances has one fault, not one for each.
  private static let manyInstances = 10

  package var clusterMembers: ClusterMembers { ClusterMembers(answering.compactMap(\.facts.view)) }

  var presentConditions: [MemberConditions.Condition] {
    let all = faults + stoppedMembers + [lostMajority, lostInstances].compactMap(\.self)
    return all.map { .fault($0) } + risks.map { .risk($0) } + malfunctions.map { .malfunction($0) }
  }

  /// Whether the answers could not show a condition, because members that it needs are silent.
  package func isHidden(_ condition: MemberConditions.Condition) -> Bool {
    let heard = Set(answering.map(\.address))
    guard case .fault(let fault) = condition, !heard.isEmpty else { return true }
    if [.majorityLost, .clientsCut, .down].contains(fault.problem.kind) { return false }
    return fault.problem.isRaftOnly || !heard.isSuperset(of: fault.members + fault.observers)
  }

  /// The lasting conditions; a member that stopped and is no longer listed has left.
  package var lastingConditions: [MemberConditions.Period] {
    conditions.lasting.map { period in
      guard case .fault(var fault) = period.condition, fault.problem.kind == .down,
        period.isOver, !members.contains(where: { fault.members.contains($0.address) })
      else { return period }
      var departure = period
      fault.problem.hasLeft = true
      departure.condition = .fault(fault)
      return departure
    }
  }

  /// Whether the other members miss one that does not answer, or show no member lists.
  ///
  /// A member that its peers still reach is silent only to us.
  private func isAway(_ member: Member, in views: ClusterMembers) -> Bool {
    guard !member.isAnswering else { return false }
    let states = views.states(of: member.address).map(\.state)
    return states.isEmpty || states.contains { $0?.isMissed == true }
  }

  /// The members whose process has ended during this run, and does not answer again yet.
  ///
  /// Answers cannot tell a shutdown from a crash, so each is maintenance while it takes no longer and leaves a majority.
  private var stoppedMembers: [ClusterMembers.Fault] {
    let views = clusterMembers
    return silentMembers.compactMap { member in
      var fault = ClusterMembers.Fault(.down, .proved, members: [member.address])
      // Its peers see it back some time before it answers.
      let began = conditions.start(of: .fault(fault))
      if began == nil {
        guard member.hasAnswered, member.hasRefused, hasMajority, isAway(member, in: views)
        else { return nil }
      }
      let awayMs = Facts.Interval(from: began, to: span.end).durationMs
      fault.problem.isOrderly = true
      fault.problem.isPlanned = hasMajority && awayMs <= NodeProblemFinder.plannedMs
      fault.problem.memberCount = members.count
      return fault
    }
  }

  /// So many members do not answer that Raft has no leader; on 1.x an offline does not need one.
  private var lostMajority: ClusterMembers.Fault? {
    let views = clusterMembers
    let listed = members.filter { !$0.facts.isUnlisted }
    let away = listed.filter { isAway($0, in: views) }
    guard listed.count > 2, 2 * away.count >= listed.count, away.count < listed.count,
      !answering.isEmpty, !members.contains(where: \.isV1)
    else { return nil }
    return ClusterMembers.Fault(
      .majorityLost, views.listed.isEmpty ? .likely : .proved, members: away.map(\.address))
  }

  /// Most instances have gone from all members at once; a stop of their applications would look the same.
  private var lostInstances: ClusterMembers.Fault? {
    guard let loss = size.loss else { return nil }
    var fault = ClusterMembers.Fault(.clientsCut, .possible, members: answering.map(\.address))
    fault.problem.count = loss.count
    fault.details = [String(loss.before)]
    fault.problem.port = MemberPort.clients.number(of: members.first?.address)
    return fault
  }

  private var faults: [ClusterMembers.Fault] {
    let areAllUp = silentMembers.allSatisfy(\.facts.isUnlisted)
    // While a member is down, the others hold elections, and their terms differ.
    var faults = clusterMembers.faults.filter { areAllUp || !$0.problem.isRaftOnly }
    faults += oldModes
    let unlisted = members.filter(\.facts.isUnlisted).map(\.address)
    if !unlisted.isEmpty, !faults.contains(where: { $0.problem.kind == .misconfigured }) {
      var fault = ClusterMembers.Fault(.misconfigured, .likely, members: unlisted)
      fault.details = unlisted
      faults.append(fault)
    }
    guard faults.allSatisfy(\.problem.isRaftOnly), let incomplete else { return faults }
    var fault = ClusterMembers.Fault(.missingCopy, .likely, members: [incomplete.member])
    fault.details = [String(incomplete.count)]
    return faults + [fault]
  }

  /// The member that lacks many instances which all others list.
  private var incomplete: (member: String, count: Int)? {
    let lacks = differences.lastingSplits.filter { $0.kind == .missing && $0.affected.count == 1 }
    let counts = Dictionary(lacks.map { ($0.affected[0], 1) }, uniquingKeysWith: +)
    guard let (member, count) = counts.max(by: { ($0.value, $0.key) < ($1.value, $1.key) }) else {
      return nil
    }
    let isMost = count > 2 && 2 * count > instanceCount
    // A member that also keeps what the others have dropped gets no changes, which is another fault.
    let all = differences.open.values.count { $0.split.affected == [member] }
    guard count >= Self.manyInstances || isMost, 2 * count > all else { return nil }
    return (member, count)
  }

  private var risks: [MemberRisk] {
    let all = answering
    var risks: [MemberRisk] = []
    func add(_ variant: RuleVariant, detail: String = "", where applies: (Member) -> Bool) {
      let members = all.filter(applies).map(\.address)
      if !members.isEmpty {
        risks.append(MemberRisk(variant: variant, members: members, detail: detail))
      }
    }
    if let bytes = all.map(\.facts.listBytes).max(), bytes >= MemberRisk.largeBytes,
      members.count > 1
    {
      add(.size, detail: "\((bytes + 500_000) / 1_000_000) MB", where: \.isV2)
    }
    add(.pushEnabled) { !$0.facts.switches.pushes }
    add(.check) { !$0.facts.switches.checksHealth }
    add(.distro) { !$0.facts.switches.usesDistro }
    if let status = all.compactMap(\.facts.switches.overriddenStatus).first {
      add(.status, detail: status) { $0.facts.switches.overriddenStatus != nil }
    }
    var unhealthy = unhealthyServices
    if unhealthy.count > 3 { unhealthy[3...] = ["…"] }
    add(.unhealthy, detail: unhealthy.joined(separator: ", ")) { _ in !unhealthy.isEmpty }
    return risks
      + MemberRisk.ofVersions(all.map { MemberView(address: $0.address, version: $0.version) })
  }

  /// The names of the services that have an unhealthy instance, and a healthy one on no member.
  private var unhealthyServices: [String] {
    let all = answering
    guard let first = all.first else { return [] }
    return first.lists.filter { service, list in
      list.values.contains { $0.state == .unhealthy }
        && !all.contains { $0.hasOnlineInstance(of: service) }
    }.map(\.key.name).sorted()
  }
}
