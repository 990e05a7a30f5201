import Cluster
import Detectors
import Events
package import Primitives

extension Facts {
  /// A row of the member table.
  package struct Member: Sendable {
    /// The part that a node plays in the raft group that carries offline states.
    package enum Role: String, Sendable, CaseIterable {
      case leader, follower
      /// It knows an older term than the leader.
      case behind
      case outside, failed
      case noLeader = "no-leader"
    }

    package var node: InputText
    /// Nil if the logs do not show it.
    package var address: InputText?
    package var version: InputText?
    /// The node's state in each other member's list; nil where that list lacks it.
    package var seenAs: [(observer: InputText, state: MemberView.State?)] = []
    package var role: Role?
    package var term: Int64?
    /// The instances that it lists, and the clients that it is responsible for; only answers show these.
    package var instanceCount: Int?
    package var connectionCount: Int?
    /// True if it was asked and did not answer.
    package var isSilent = false

    /// Its address, unless its name says that already.
    package var distinctAddress: InputText? {
      address.flatMap { $0.unredacted.hasPrefix(node.unredacted + ":") || $0 == node ? nil : $0 }
    }

    /// False if its peers or its raft group show that something is wrong.
    package var isWell: Bool {
      !isSilent && seenAs.allSatisfy { $0.state?.isMissed == false }
        && [nil, .leader, .follower].contains(role)
    }
  }

  /// The node problems that continue and are a state of the members, which no list of instances need show.
  package var memberProblems: [NodeProblem] {
    let states: [Cluster.NodeProblem.Kind?] = [
      .outsideRaft, .addressChanged, .misconfigured, .portClosed, .cutOff, .link,
    ]
    return nodeProblems.filter { !$0.isOver && ($0.isFromAnswers || states.contains($0.kind)) }
  }

  /// The longest recent stall of a member in ms; nil without logs that would show one.
  package func longestRecentStallMs(of member: Member) -> Int64? {
    nodes.first { $0.id == member.node }?.longestRecentStallMs
  }

  /// True if only answers were read, and they show no fault of the members of a cluster.
  package var leavesRaftUnproved: Bool {
    !input.hasRecords && members.count > 1 && memberProblems.isEmpty
  }

  /// The findings that have `calls`, ordered by their first failed call.
  /// - Complexity: O(findings), plus sorting the result
  package var failedCalls: [Finding] {
    findings.filter { $0.calls != nil }.sorted(on: { ($0.calls?.first ?? 0, $0.id) }, by: <)
  }

  /// The warnings about what can break later, the worst first.
  package var risks: [Finding] {
    findings.filter { $0.isRisk && $0.isOngoing }.sorted(on: \.severity, by: >)
  }

  /// The parts of Nacos that still do not work.
  package var malfunctions: [Finding] { findings.filter { $0.isMalfunction && $0.isOngoing } }
}

extension Facts.Member {
  /// A row for each node that has a view or is in one; `name` gives the node name of an address.
  static func all(in members: ClusterMembers, name: (String) -> InputText) -> [Self] {
    let group = members.mainGroup
    let listed = members.listed
    let leadersTerm = members.leadersView(of: group)?.term
    return listed.union(members.views.map(\.address)).map { address in
      let view = members.views.first { $0.address == address }
      let own = view?.groups?[group]
      var row = Self(
        node: name(address), version: view?.version.map { InputText($0) }, term: own?.term)
      // A node whose address is unknown goes by its name, which no list has.
      if listed.contains(address) || row.node != InputText(address)
        || MemberList.urlHost(address) == address
      {
        row.address = InputText(address)
        row.seenAs = members.states(of: address).map { (name($0.observer), $0.state) }
      }
      if own?.error != nil {
        row.role = .failed
      } else if row.address != nil, members.groups(without: address).contains(group) {
        row.role = .outside
      } else if let term = own?.term, let leadersTerm, term < leadersTerm {
        row.role = .behind
      } else if let leader = own?.leader {
        row.role = leader == address ? .leader : .follower
      } else if view?.groups?.isEmpty == true {
        row.role = .noLeader
      }
      return row
    }.sorted(on: \.node, by: ListedTime.precedes)
  }

  /// True for the versions whose reply to a subscription includes offline instances.
  var repliesWithOfflineInstances: Bool {
    guard let version = version.flatMap({ ServerVersion($0.unredacted) }) else { return false }
    return (ServerVersion(2, 0)..<ServerVersion(2, 1, 1)).contains(version)
  }
}
