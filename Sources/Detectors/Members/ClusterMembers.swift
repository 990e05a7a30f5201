package import Cluster
import Events
import Primitives

// A `MemberView` is what one node believes about the members and the Raft groups, from its logs, its answers or a
// pasted list. `ClusterMembers` compares the views, and gives the member table and the faults, whose causes come from
// the same table as those in the logs. `MemberConditions` tracks faults and risks over successive answers, because a
// restart looks like a fault for a moment. If the logs show a problem of the same node, theirs is reported.

/// The members and raft groups of a cluster as each node sees them, and the faults that follow from that.
package struct ClusterMembers: Sendable {
  /// A state of the cluster that does not end by itself, unless a node is just starting.
  package struct Fault: Sendable {
    /// The kind and its details; it names no nodes and no times.
    package var problem: NodeProblem
    /// The members at fault, sorted.
    package var members: [String]
    /// The members that miss them, or whose lists differ from theirs.
    package var observers: [String] = []
    /// The error of a raft group, or the members that only some lists have.
    package var details: [String] = []

    package init(_ kind: NodeProblem.Kind, _ verdict: Certainty, members: [String]) {
      problem = NodeProblem(
        kind: kind, nodes: [], began: .distantPast, ended: .distantPast, isOver: false,
        verdict: verdict)
      self.members = members.sorted()
    }
  }

  package let views: [MemberView]

  package init(_ views: [MemberView]) { self.views = views.sorted { $0.address < $1.address } }

  /// The members in any node's list.
  package var listed: Set<String> { Set(views.compactMap(\.members).flatMap(\.keys)) }

  /// The group that carries offline states or, on 1.4, persistent instances.
  package var mainGroup: String {
    views.contains { $0.groups?[RaftGroup.instanceMetadata.rawValue] != nil }
      ? RaftGroup.instanceMetadata.rawValue : RaftGroup.persistentData.rawValue
  }

  /// The state of a member in each other node's list; nil where a list lacks it.
  package func states(of member: String) -> [(observer: String, state: MemberView.State?)] {
    views.filter { $0.address != member && $0.members != nil }
      .map { ($0.address, $0.members?[member]) }
  }

  /// The group as its leader sees it; that is the node that names itself, with the highest term of all.
  package func leadersView(of group: String) -> MemberView.RaftGroup? {
    let newest = views.compactMap { $0.groups?[group]?.term }.max()
    return views.lazy.compactMap { view in
      view.groups?[group].flatMap { $0.leader == view.address && $0.term == newest ? $0 : nil }
    }.first
  }

  /// The groups that do not include a member, by its own word or that of their leaders.
  package func groups(without member: String) -> [String] {
    let own = views.first { $0.address == member }?.groups ?? [:]
    return Set(views.compactMap(\.groups).flatMap(\.keys)).filter { group in
      own[group]?.excludesNode == true
        || leadersView(of: group)?.members.map { !$0.contains(member) } == true
    }.sorted()
  }

  /// The causes that remain for a running member that is outside a group which consists of `group`.
  package func causes(ofExcluding member: String, from group: [String]) -> [NodeCause] {
    var signs: NodeSigns = [
      .isAbsent: false, .lacksLeader: true, .isOutsideGroup: true, .isMissed: false,
    ]
    signs[.isUnlisted] = states(of: member).contains { $0.state == nil }
    let known = listed
    if !known.isEmpty {
      signs[.hasLostAddresses] = 2 * group.count { !known.contains($0) } >= group.count
    }
    return NodeCause.remaining(given: signs)
  }

  /// The faults that the views show if they are all from the same moment.
  package var faults: [Fault] {
    let differing = differingLists
    let isExplained = Set(differing?.members ?? [])
    let missed = missedMembers.filter { isExplained.isDisjoint(with: $0.members) }
    let explained = isExplained.union(missed.flatMap(\.members))
    if let leaderless { return [differing, leaderless].compactMap(\.self) + missed }
    return [differing].compactMap(\.self) + missed
      + views.filter { !explained.contains($0.address) }.compactMap(raftFault)
  }

  /// The members that are missed and have given no list of their own, so that nothing shows whether they run.
  package var unheardFaults: [Fault] {
    listed.sorted().compactMap { member in
      let observers = states(of: member).filter { $0.state?.isMissed == true }.map(\.observer)
      guard !observers.isEmpty,
        !views.contains(where: { $0.address == member && $0.members != nil })
      else { return nil }
      var fault = Fault(.cutOff, .likely, members: [member])
      (fault.observers, fault.problem.candidates) = (
        observers, NodeCause.remaining(given: [.isMissed: true])
      )
      return fault
    }
  }

  /// Blames the nodes whose list is not the most common one, and the members that this list lacks.
  private var differingLists: Fault? {
    let lists = views.compactMap { view in view.members.map { (view.address, Set($0.keys)) } }
    func weight(_ list: Set<String>) -> (Int, Int) { (lists.count { $0.1 == list }, list.count) }
    guard let usual = lists.map(\.1).max(by: { weight($0) < weight($1) }),
      case let odd = lists.filter({ $0.1 != usual }), !odd.isEmpty
    else { return nil }
    var fault = Fault(.misconfigured, .proved, members: odd.map(\.0))
    fault.observers = lists.filter { $0.1 == usual }.map(\.0)
    fault.details = Set(odd.flatMap { $0.1.symmetricDifference(usual) }).sorted()
    return fault
  }

  /// The fault of a cluster in which no node has ever had a leader.
  private var leaderless: Fault? {
    let members = views.filter { listed.contains($0.address) }
    guard !members.isEmpty, members.count == listed.count,
      members.allSatisfy({ $0.groups?.isEmpty == true })
    else { return nil }
    var fault = Fault(.leaderless, .likely, members: members.map(\.address))
    fault.problem.port = MemberPort.raft.number(of: members[0].address)
    fault.problem.candidates = members.count > 1 ? [.raftPort, .changedAddress] : []
    let isOld = members[0].version.flatMap { ServerVersion($0) }?.has(.instancesApart) == false
    fault.problem.groups = [
      isOld ? RaftGroup.persistentData.rawValue : RaftGroup.instanceMetadata.rawValue
    ]
    return fault
  }

  /// Whether a node knows an older term than the leader of some group, or has never had a leader.
  func isBehind(_ view: MemberView) -> Bool {
    guard let own = view.groups else { return false }
    return Set(views.compactMap(\.groups).flatMap(\.keys)).contains { group in
      guard let term = leadersView(of: group)?.term else { return false }
      // During an upgrade, only some nodes have the groups of the new release.
      return own[group]?.term.map { $0 < term } ?? own.isEmpty
    }
  }

  private func raftFault(of view: MemberView) -> Fault? {
    let isMissed = states(of: view.address).contains { $0.state?.isMissed == true }
    guard !view.hasJustStarted, !isMissed, listed.contains(view.address) else { return nil }
    let errors = (view.groups ?? [:]).sorted { $0.key < $1.key }.filter { $0.value.error != nil }
    var fault = Fault(.outsideRaft, .proved, members: [view.address])
    if !errors.isEmpty {
      (fault.problem.groups, fault.details) = (errors.map(\.key), errors.compactMap(\.value.error))
    } else if case let groups = groups(without: view.address), !groups.isEmpty {
      fault.problem.groups = groups
    } else if isBehind(view) {
      fault = Fault(.portClosed, .likely, members: [view.address])
      fault.problem.port = MemberPort.raft.number(of: view.address)
    } else {
      return nil
    }
    return fault
  }
}
