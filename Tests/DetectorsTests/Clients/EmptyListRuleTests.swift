import Detectors
import Events
import Primitives
import Scenarios
import Testing

@Suite("empty-list-pushed: subscribers get an empty list although providers are alive")
struct EmptyListRuleTests {
  static let client = "1795384790000_10.0.1.21_50001"

  @Test("A node that started again pushes an empty list while the others show the instance")
  func restarted() throws {
    var scene = Scenario()
    scene.publish("orders", Self.client, owner: 1, at: 20)
    scene.life(3, .nodeStarted, at: 300)
    scene.push(3, "orders", 0, of: 0, at: 305)
    scene.push(3, "orders", 1, of: 1, at: 330)
    let found = scene.judged(to: 400).findings(.emptyListPushed)
    #expect(found.map(\.grade) == ["warning likely"])
    let one = try #require(found.first)
    #expect(one.affected == [NodeID(3)] && one.from == NodeID(1) && one.healed == true)
    #expect(one.measured[.publishers] == 1 && one.subject.service == scene.service("orders"))
  }

  @Test(
    "An empty list from the node with the provider's connection is trusted")
  func laggingPeers() {
    var scene = Scenario()
    scene.publish("orders", Self.client, owner: 1, at: 20)
    scene.remove(1, "orders", Self.client, at: 300)
    scene.push(1, "orders", 0, of: 0, at: 300.5)
    #expect(scene.judged(to: 400).findings(.emptyListPushed).isEmpty)
  }

  @Test("An empty list after a dropped copy is reported while the owner lists the instance")
  func dropped() {
    var scene = Scenario()
    scene.publish("orders", Self.client, owner: 1, at: 20)
    scene.disconnect(3, Self.client, at: 300)
    scene.push(3, "orders", 0, of: 0, at: 300.5)
    #expect(scene.judged(to: 400).findings(.emptyListPushed).map(\.grade) == ["warning likely"])
  }

  @Test("The finding stays open while the node's list is empty")
  func unhealed() {
    var scene = Scenario()
    scene.publish("orders", Self.client, owner: 1, at: 20)
    scene.life(3, .nodeStarted, at: 300)
    scene.push(3, "orders", 0, of: 0, at: 305)
    #expect(scene.judged(to: 400).findings(.emptyListPushed).first?.healed == false)
  }

  @Test("The departure of the last instance on all nodes is not reported")
  func left() {
    var scene = Scenario()
    scene.publish("orders", Self.client, owner: 1, at: 20)
    scene.withdraw("orders", Self.client, owner: 1, at: 300)
    #expect(scene.judged(to: 400).findings(.emptyListPushed).isEmpty)
  }

  @Test("Empty lists before the first registration or after an offline are not reported")
  func early() {
    var scene = Scenario()
    scene.push(3, "orders", 0, of: 0, at: 19)
    scene.publish("orders", Self.client, owner: 1, at: 20)
    scene.put(1, "orders", "10.0.1.21:8080", enabled: false, at: 200)
    scene.pushAll("orders", 0, of: 1, at: 200.6)
    #expect(scene.judged(to: 400).findings(.emptyListPushed).isEmpty)
  }

  @Test("An HTTP registration that was not forwarded is left to another rule")
  func notForwarded() {
    var scene = Scenario()
    scene.connect(1, "10.0.1.21:8080#true", at: 20)
    scene.change(1, "orders", "10.0.1.21:8080#true", at: 20)
    scene.push(1, "orders", 1, of: 1, at: 20.5)
    scene.push(3, "orders", 0, of: 0, at: 100)
    #expect(scene.judged(to: 400).findings(.emptyListPushed).isEmpty)
  }
}
