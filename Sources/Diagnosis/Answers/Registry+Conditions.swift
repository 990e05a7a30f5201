import Analysis
package import Detectors

// What the answers show about the members themselves.
extension Registry {
  /// A member that lacks this many instances has one fault, not one for each.
  private static let manyInstances = 10

  package var clusterMembers: ClusterMembers { ClusterMembers(answering.compactMap(\.facts.view)) }

  var presentConditions: [MemberConditions.Condition] {
    (faults + stoppedMembers + [lostMajority, lostInstances].compactMap(\.self)).map(
      MemberConditions.Condition.fault)
      + risks.map(MemberConditions.Condition.risk)
      + malfunctions.map(MemberConditions.Condition.malfunction)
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
        period.ended != nil,
        !members.contains(where: { fault.members.contains($0.address) })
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
  private func isAway(_ member: Member, _ views: ClusterMembers) -> Bool {
    let states = views.states(of: member.address).map(\.state)
    return member.answersSince == nil
      && (states.isEmpty || states.contains { $0?.isMissed == true })
  }

  /// The members whose process has ended during this run, and does not answer again yet.
  ///
  /// Answers cannot tell a shutdown from a crash, so each is maintenance while it takes no longer and leaves a majority.
  private var stoppedMembers: [ClusterMembers.Fault] {
    let (views, hasMajority) = (clusterMembers, 2 * answering.count > members.count)
    return members.filter { $0.answersSince == nil }.compactMap { member in
      var fault = ClusterMembers.Fault(.down, .proved, members: [member.address])
      // Its peers see it back some time before it answers.
      let began = conditions.start(of: .fault(fault))
      guard
        began != nil
          || member.hasAnswered && member.hasRefused && hasMajority && isAway(member, views)
      else { return nil }
      let now = span.to ?? 0
      fault.problem.isOrderly = true
      fault.problem.isPlanned = hasMajority && now - (began ?? now) <= NodeProblemFinder.plannedMs
      fault.problem.memberCount = members.count
      return fault
    }
  }

  /// So many members do not answer that Raft has no leader; on 1.x an offline does not need one.
  private var lostMajority: ClusterMembers.Fault? {
    let (views, listed) = (clusterMembers, members.filter { !$0.facts.isUnlisted })
    let away = listed.filter { isAway($0, views) }
    guard listed.count > 2, 2 * away.count >= listed.count, away.count < listed.count,
      !answering.isEmpty, !members.contains(where: { $0.version?.hasPrefix("1.") == true })
    else { return nil }
    return ClusterMembers.Fault(
      .majorityLost, views.listed.isEmpty ? .likely : .proved, members: away.map(\.address))
  }

  /// Most instances have gone from all members at once; a stop of their applications would look the same.
  private var lostInstances: ClusterMembers.Fault? {
    guard let loss = size.loss else { return nil }
    var fault = ClusterMembers.Fault(.clientsCut, .possible, members: answering.map(\.address))
    (fault.problem.count, fault.details) = (loss.count, [String(loss.before)])
    fault.problem.port = MemberPort.clients.number(of: members.first?.address)
    return fault
  }

  private var faults: [ClusterMembers.Fault] {
    let silent = members.filter { $0.answersSince == nil && !$0.facts.isUnlisted }
    // While a member is down, the others hold elections, and their terms differ.
    var faults = clusterMembers.faults.filter { silent.isEmpty || !$0.problem.isRaftOnly }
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
    let lacks = differences.open.values.filter {
      $0.isLasting && $0.split.kind == .missing && $0.split.affected.count == 1
    }
    let counts = Dictionary(lacks.map { ($0.split.affected[0], 1) }, uniquingKeysWith: +)
    guard let worst = counts.max(by: { ($0.value, $0.key) < ($1.value, $1.key) }) else {
      return nil
    }
    let isMost = worst.value > 2 && 2 * worst.value > instanceCount
    // A member that also keeps what the others have dropped gets no changes, which is another fault.
    let all = differences.open.values.count { $0.split.affected == [worst.key] }
    return (worst.value >= Self.manyInstances || isMost) && 2 * worst.value > all
      ? (worst.key, worst.value) : nil
  }

  private var risks: [MemberRisk] {
    let all = answering
    func risk(_ variant: RuleVariant, detail: String = "", where applies: (Member) -> Bool)
      -> MemberRisk?
    {
      let members = all.filter(applies).map(\.address)
      return members.isEmpty ? nil : MemberRisk(variant: variant, members: members, detail: detail)
    }
    let bytes = all.map(\.facts.listBytes).max() ?? 0
    let status = all.compactMap(\.facts.switches.overriddenStatus).first
    let unhealthy = unhealthyServices
    let found = [
      risk(.size, detail: "\((bytes + 500_000) / 1_000_000) MB") {
        bytes >= MemberRisk.largeBytes && members.count > 1 && $0.version?.hasPrefix("2.") == true
      },
      risk(.pushEnabled) { !$0.facts.switches.pushes },
      risk(.check) { !$0.facts.switches.checksHealth },
      risk(.distro) { !$0.facts.switches.usesDistro },
      risk(.status, detail: status ?? "") { $0.facts.switches.overriddenStatus != nil },
      risk(
        .unhealthy,
        detail: (unhealthy.prefix(3) + (unhealthy.count > 3 ? ["…"] : [])).joined(separator: ", ")
      ) { _ in !unhealthy.isEmpty },
    ]
    return found.compactMap(\.self)
      + MemberRisk.ofVersions(all.map { MemberView(address: $0.address, version: $0.version) })
  }

  /// The names of the services that have an unhealthy instance, and a healthy one on no member.
  private var unhealthyServices: [String] {
    let all = answering
    return (all.first?.lists ?? [:]).compactMap { service, own in
      let isUnhealthy =
        own.values.contains { $0.state == .unhealthy }
        && !all.contains { $0.hasOnlineInstance(of: service) }
      return isUnhealthy ? service.name : nil
    }.sorted()
  }
}
