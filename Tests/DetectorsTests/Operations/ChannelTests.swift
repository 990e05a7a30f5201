import Cluster
import Detectors
import Events
import Primitives
import Scenarios
import Testing

@Suite("A change is explained by the channel that carries it")
struct ChannelTests {
  private static let address = "10.0.1.21:8080"

  @Test("The channel depends on the version, the kind of instance and the kind of change")
  func channels() {
    #expect(Channel(.offline, isPersistent: false, isV1: true) == .distro)
    #expect(Channel(.offline, isPersistent: true, isV1: true) == .raft(.persistentData))
    #expect(Channel(.offline, isPersistent: false, isV1: false) == .raft(.instanceMetadata))
    #expect(Channel(.offline, isPersistent: true, isV1: false) == .raft(.instanceMetadata))
    #expect(Channel(.delete, isPersistent: false, isV1: false) == .distro)
    #expect(Channel(.delete, isPersistent: true, isV1: false) == .raft(.persistentInstances))
  }

  @Test(
    "A closed Raft port explains a late removal only of a persistent instance",
    arguments: [false, true])
  func removal(isPersistent: Bool) throws {
    var scene = Scenario()
    scene.hasAccessLogs = true
    let client = "\(Self.address)#\(!isPersistent)"
    scene.publish("orders", client, owner: 1, at: 1)
    scene.add(3, .alive, .nacosCluster, at: 1)
    for group in RaftGroup.allCases {
      for second in stride(from: 50.0, to: 140, by: 5) {
        scene.raft(3, .raftPreVote, group.rawValue, at: second)
      }
    }
    scene.request(
      1, .deregister, scene.instance("orders", Self.address), by: .curl("10.0.9.9"), at: 100,
      flags: isPersistent ? .persistent : [])
    for (node, second) in [(1, 100.1), (2, 100.2), (3, 140)] {
      scene.remove(node, "orders", client, at: second)
      scene.push(node, "orders", 0, of: 0, at: second + 0.55)
    }
    let results = scene.judged(to: 300)
    let late = try #require(results.findings(.syncDelay).first)
    #expect(late.variant == (isPersistent ? .raft : .distro))
    let problems = NodeProblemFinder.of(
      results.standing, at: Scenario.at(300), results.clusterState)
    #expect(problems.map(\.kind) == [.portClosed])
    #expect(
      NodeProblemFinder.cause(of: late, among: NodeProblemIndex(problems))
        == (isPersistent ? 0 : nil))
  }
}
