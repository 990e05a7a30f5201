import Detectors
import Events
import Primitives
import Scenarios
import Testing

@Suite("empty-list-ignored: a client keeps the last instance")
struct IgnoredListRuleTests {
  /// A Go consumer ignores an empty list at second 50, and gets another instance at `refilled`.
  private func findings(refilled: Double?) -> [Finding] {
    var scene = Scenario()
    let consumer = scene.addApplication()
    let (last, next) = (
      scene.instance("stock", "10.4.0.1:9000"), scene.instance("stock", "10.4.0.2:9000")
    )
    scene.add(consumer, .consumerAdded, .client, at: 10) {
      ($0.service, $0.instance, $0.d) = ($1.service(last), last, 1)
    }
    scene.add(consumer, .emptyListIgnored, .client, at: 50) {
      ($0.service, $0.a) = ($1.service(last), 1)
    }
    if let refilled {
      scene.add(consumer, .consumerAdded, .client, at: refilled) {
        ($0.service, $0.instance, $0.d) = ($1.service(next), next, 1)
      }
    }
    return scene.judged(to: 200).findings(.emptyListIgnored)
  }

  @Test("the finding names the kept address and the setting", arguments: [nil, 120.0])
  func kept(refilled: Double?) throws {
    let finding = try #require(findings(refilled: refilled).first)
    #expect(finding.key == "10.4.0.1:9000" && finding.detail == "UpdateCacheWhenEmpty: true (Go)")
    #expect(finding.healed == (refilled != nil))
  }

  @Test("a list that is refilled within seconds is no finding")
  func brief() { #expect(findings(refilled: 55).isEmpty) }
}
