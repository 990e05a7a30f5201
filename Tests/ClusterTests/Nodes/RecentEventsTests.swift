import Cluster
import Events
import Primitives
import Scenarios
import Testing

@Suite("Recent events are queried by time and dropped when no rule needs them")
struct RecentEventsTests {
  static let service = "orders"
  static let address = "10.0.1.21:8080"

  @Test("Registrations are found by instance and end, oldest first")
  func posts() {
    var scene = Scenario()
    scene.post(2, Self.service, Self.address, by: .client("10.0.1.21"), at: 20, took: 1_500)
    scene.post(1, Self.service, Self.address, by: .node(2), at: 10)
    scene.post(1, Self.service, "10.0.1.22:8080", by: .curl("10.0.9.8"), at: 11)
    let instance = scene.instance(Self.service, Self.address)
    let clusterState = scene.play()
    let found = clusterState.posts.of(instance, from: Scenario.at(0), to: Scenario.at(30))
    #expect(found.map(\.ended) == [Scenario.at(10), Scenario.at(20)])
    #expect(found[1].began == Scenario.at(18.5))
    #expect(clusterState.posts.of(instance, from: Scenario.at(11), to: Scenario.at(19)).isEmpty)
    #expect(clusterState.posts.of(instance, from: Scenario.at(20), to: Scenario.at(20)).count == 1)
  }

  @Test("A registration without an instance is not stored")
  func nameless() {
    var scene = Scenario()
    scene.request(1, .register, .none, by: .console, at: 1, flags: .bodyHidden)
    #expect(scene.play().tableSizes.posts == 0)
  }

  @Test("Registrations are dropped after eleven minutes, the later ones stay findable")
  func postsExpire() {
    var scene = Scenario()
    for second in stride(from: 0.0, through: 900, by: 100) {
      scene.post(1, Self.service, Self.address, by: .client("10.0.1.21"), at: second)
    }
    let instance = scene.instance(Self.service, Self.address)
    let clusterState = scene.play(to: 910)
    let left = clusterState.posts.of(instance, from: .distantPast, to: .distantFuture)
    #expect(
      left.map { Scenario.seconds($0.ended) }
        == stride(from: 300.0, through: 900, by: 100).map { $0 })
    #expect(clusterState.tableSizes.posts == left.count)
  }

  @Test("Server actions are dropped after eleven minutes, list sizes after two")
  func recent() {
    var scene = Scenario()
    for second in [0.0, 400, 700] {
      scene.expire(1, Self.service, Self.address, at: second)
      scene.forget(1, Self.service, Self.address, at: second)
      scene.install(1, "10.0.1.21:8080#true", from: 2, at: second)
      scene.removeUnknown(1, "10.0.1.21:8080#true", at: second)
      scene.raft(1, .raftPreVote, "naming_instance_metadata", at: second, peer: 1)
      scene.page(1, Self.service, size: 400, at: second)
      scene.datum(1, .datumDisabled, "old", "10.0.1.9:80", at: second)
      scene.push(1, Self.service, Int32(second / 100), of: 9, at: second)
    }
    let early = scene.play(to: 600)
    #expect(early.recent.expiries.count == 2)
    // The first list has nothing before it to differ from; the second is older than two minutes.
    #expect(early.recent.unexplainedLists.isEmpty)
    let late = scene.play(to: 720)
    #expect(late.recent.expiries.map { Scenario.seconds($0.at) } == [400, 700])
    #expect(late.recent.metadataExpiries.count == 2)
    #expect(late.recent.installed.count == 2)
    #expect(late.recent.unknownRemovals.count == 2)
    #expect(late.recent.preVotes.count == 2)
    #expect(late.recent.reads.count == 2)
    #expect(late.recent.flips.count == 2)
    #expect(late.recent.unexplainedLists.map { Scenario.seconds($0.at) } == [700])
  }

  @Test("A list with unchanged sizes is not recorded as unexplained")
  func same() {
    var scene = Scenario()
    scene.push(1, Self.service, 2, of: 2, at: 1)
    scene.push(1, Self.service, 2, of: 2, at: 2)
    scene.push(1, Self.service, 1, of: 2, at: 3)
    scene.push(2, Self.service, 1, of: 2, at: 4)
    #expect(scene.play().recent.unexplainedLists.map { Scenario.seconds($0.at) } == [3])
  }

  @Test("Additions and removals explain a change in list size", arguments: [true, false])
  func explained(saysPublished: Bool) {
    var scene = Scenario()
    func sizes(_ shown: Int32, _ published: Int32) -> (Int32, Int32?) {
      (shown, saysPublished ? published : nil)
    }
    var at = 1.0
    func list(_ shown: Int32, of published: Int32) {
      let (delivered, all) = sizes(shown, published)
      scene.push(1, Self.service, delivered, of: all, at: at + 0.5)
      at += 10
    }
    list(0, of: 0)
    scene.change(1, Self.service, "10.0.1.1:80#true", at: at)
    scene.change(1, Self.service, "10.0.1.2:80#true", at: at)
    list(2, of: 2)
    scene.remove(1, Self.service, "10.0.1.1:80#true", at: at)
    list(1, of: 1)
    #expect(scene.play().recent.unexplainedLists.isEmpty)
    // One comes and one is taken offline: the size stays.
    scene.change(1, Self.service, "10.0.1.3:80#true", at: at)
    list(1, of: 2)
    #expect(scene.play().recent.unexplainedLists.count == 1)
  }
}
