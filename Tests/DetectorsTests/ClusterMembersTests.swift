import Cluster
import Detectors
import Testing

@Suite("The faults that the views of the members show")
struct ClusterMembersTests {
  private static let all = ["10.0.0.1:8848", "10.0.0.2:8848", "10.0.0.3:8848"]
  private static let group = "naming_instance_metadata"

  /// The faults of a healthy cluster led by its first node, after `change`, as `kind member…`.
  private func faults(after change: (inout [MemberView]) -> Void) -> [String] {
    var views = Self.all.map { address in
      var view = MemberView(address: address, version: "2.5.1")
      view.members = Dictionary(uniqueKeysWithValues: Self.all.map { ($0, .up) })
      view.groups = [Self.group: .init(leader: Self.all[0], term: 2, members: Self.all)]
      return view
    }
    change(&views)
    return ClusterMembers(views).faults.map { fault in
      ([fault.problem.kind.rawValue]
        + fault.members.map { "\((Self.all.firstIndex(of: $0) ?? -1) + 1)" })
        .joined(separator: " ")
    }
  }

  @Test("only the leader's list of a group counts")
  func outside() {
    let two = Array(Self.all.prefix(2))
    #expect(faults { _ in }.isEmpty)
    #expect(faults { $0[1].groups?[Self.group]?.members = two } == [])
    #expect(faults { $0[0].groups?[Self.group]?.members = two } == ["outside-raft 3"])
  }

  @Test("a former leader with an older term is behind, and its list does not count")
  func formerLeader() {
    let stale = MemberView.RaftGroup(leader: Self.all[2], term: 1, members: [Self.all[2]])
    #expect(faults { $0[2].groups = [Self.group: stale] } == ["port-closed 3"])
  }

  @Test("a node without raft data is a fault only once its peers have reported to it")
  func start() {
    #expect(faults { ($0[2].groups, $0[2].hasJustStarted) = ([:], true) } == [])
    #expect(faults { $0[2].groups = [:] } == ["port-closed 3"])
    #expect(
      faults { views in views.indices.forEach { views[$0].groups = [:] } } == ["leaderless 1 2 3"])
  }

  @Test("differing member lists are the one cause of a node outside its group")
  func differingLists() {
    let found = faults { views in
      for index in 0..<2 { views[index].members?[Self.all[2]] = nil }
      views[0].groups?[Self.group]?.members = Array(Self.all.prefix(2))
    }
    #expect(found == ["misconfigured 3"])
  }

  @Test("the common end of broken links is blamed once")
  func missed() {
    let found = faults { views in
      for index in 0..<2 {
        views[index].members?[Self.all[2]] = .down
        views[2].members?[Self.all[index]] = .down
      }
    }
    #expect(found == ["cut-off 3"])
  }
}
