import Detectors
import Events
import Primitives
import Scenarios
import Testing

@Suite("requests-refused: a client whose heartbeats or registrations are answered 401 or 403")
struct RefusalRuleTests {
  static let a = "10.0.1.21:8080"

  private func refused(_ times: Int, status: UInt16 = 403) -> Scenario {
    var scene = Scenario()
    let target = scene.instance("orders", Self.a)
    for number in 0..<times {
      scene.request(
        2, .beatRefused, target, by: .client("10.0.1.21"), at: 100 + Double(number) * 5,
        status: status)
    }
    return scene
  }

  @Test(
    "Refused heartbeats are reported with caller, count and period", arguments: [UInt16(401), 403])
  func beats(_ status: UInt16) throws {
    let found = refused(6, status: status).judged(to: 130).findings(.requestsRefused)
    #expect(found.map(\.grade) == ["warning proved"])
    let one = try #require(found.first)
    #expect(one.key == Self.a && one.detail == "10.0.1.21" && one.healed == false)
    #expect(one.measured == [.count: 6, .status: Int64(status)])
    #expect(one.began <= Scenario.at(100) && one.ended == Scenario.at(125))
  }

  @Test("An accepted heartbeat heals the finding, and two refusals are not reported")
  func healed() {
    var scene = refused(4)
    scene.beat(2, "orders", Self.a, at: 120)
    #expect(scene.judged(to: 200).findings(.requestsRefused).map(\.healed) == [true])
    #expect(refused(2).judged(to: 200).findings.isEmpty)
  }

  @Test("Registrations that fail with 500 are reported unless a later one succeeds")
  func failed() {
    var scene = Scenario()
    scene.add(1, .alive, .nacos, at: 1)
    let target = scene.instance("orders", Self.a)
    for second in [100.0, 105, 110] {
      scene.request(1, .register, target, by: .client("10.0.1.21"), at: second, status: 500)
    }
    #expect(
      scene.judged(to: 130).findings(.requestsRefused).map(\.grade) == ["warning proved failed"])
    scene.request(2, .register, target, by: .client("10.0.1.21"), at: 400)
    #expect(scene.judged(to: 430).findings(.requestsRefused).isEmpty)
  }

  @Test("A refused registration without a logged instance is reported by caller")
  func unnamed() {
    var scene = Scenario()
    for second in [100.0, 110, 120] {
      scene.request(1, .register, .none, by: .curl("10.0.9.7"), at: second, status: 403, api: 3)
    }
    let found = scene.judged(to: 130).findings(.requestsRefused)
    #expect(found.map(\.grade) == ["warning proved unnamed"] && found.first?.key == "10.0.9.7")
  }
}
