import Cluster
import Events
import Primitives
import Scenarios
import Testing

@Suite("The configured members are a history")
struct MemberHistoryTests {
  private func cluster(nodes: Int, members: Int) -> Scenario {
    var scene = Scenario(nodes: nodes)
    scene.members = (0..<members).map { Scenario.address($0 + 1) }
    return scene
  }

  private func configure(_ scene: inout Scenario, _ nodes: [Int], _ members: [Int], at time: Double)
  {
    let text = members.map(Scenario.address).joined(separator: ", ")
    for node in nodes {
      scene.add(node, .memberList, .nacosCluster, at: time) { $0.name = $1.name(text) }
    }
  }

  private func counts(_ state: ClusterState, at times: [Double]) -> [Int] {
    times.map { state.membership.memberCount(at: Scenario.at($0)) }
  }

  @Test("Nodes that leave keep their old lists, which do not count")
  func scaleIn() {
    var scene = cluster(nodes: 5, members: 5)
    configure(&scene, [1, 2, 3, 4], [1, 2, 3, 4], at: 100)
    configure(&scene, [1, 2, 3], [1, 2, 3], at: 200)
    let state = scene.play()
    #expect(counts(state, at: [0, 99, 150, 250]) == [5, 5, 4, 3])
    #expect(
      state.servers.filter { state.membership.wasMember($0, at: Scenario.at(150)) }.map(\.rawValue)
        == [
          1, 2, 3, 4,
        ])
    #expect(state.membership.departure(of: NodeID(4)) == Scenario.at(200))
    #expect(state.membership.departure(of: NodeID(1)) == nil)
    #expect(state.membership.largestList == scene.addresses(1, 2, 3))
  }

  @Test("Most of the nodes can leave at once")
  func mostLeave() {
    var scene = cluster(nodes: 5, members: 5)
    configure(&scene, [1, 2], [1, 2], at: 100)
    for node in 3...5 { scene.life(node, .nodeStopping, at: 110) }
    #expect(counts(scene.play(), at: [50, 120]) == [5, 2])
  }

  @Test("A new node is no member before the others list it")
  func scaleOut() {
    var scene = cluster(nodes: 4, members: 3)
    configure(&scene, [4], [1, 2, 3, 4], at: 50)
    configure(&scene, [1, 2, 3], [1, 2, 3, 4], at: 100)
    let state = scene.play()
    #expect(counts(state, at: [0, 60, 110]) == [3, 3, 4])
    #expect(!state.membership.wasMember(NodeID(4), at: Scenario.at(60)))
    #expect(state.membership.wasMember(NodeID(4), at: Scenario.at(110)))
  }

  @Test("Neither an unhealthy member, one wrong list nor a stop changes the members")
  func unchanged() {
    var scene = cluster(nodes: 3, members: 3)
    scene.list(1, [1], from: [1, 2, 3], at: 10)
    configure(&scene, [3], [3, 9], at: 20)
    scene.life(3, .nodeStopping, at: 30)
    #expect(counts(scene.play(), at: [0, 15, 25, 35]) == [3, 3, 3, 3])
  }

  @Test(
    "Healthy members were members from the start, whatever cluster.conf has", arguments: [0, 3])
  func finalFile(members: Int) {
    var scene = cluster(nodes: 3, members: members)
    scene.list(1, [1, 2, 3, 4], from: [1, 2, 3, 4, 5], at: 10)
    configure(&scene, [1, 2, 3], [1, 2, 3], at: 100)
    let state = scene.play()
    #expect(counts(state, at: [0, 50, 110]) == [5, 5, 3])
    #expect([50, 110].map { state.coverage.unreadMemberCount(at: Scenario.at($0)) } == [2, 0])
  }

  @Test("Without any list the members are the nodes that were read")
  func unknown() {
    let state = cluster(nodes: 2, members: 0).play()
    #expect(
      counts(state, at: [0]) == [2] && state.membership.wasMember(NodeID(2), at: Scenario.at(0)))
  }
}
