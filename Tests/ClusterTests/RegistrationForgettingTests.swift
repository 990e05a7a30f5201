import Events
import Primitives
import Scenarios
import Testing

@testable import Cluster

@Suite("A live run keeps only the old registrations that decide what the nodes hold")
struct RegistrationForgettingTests {
  private static let host = "10.1.0.1"
  private static let address = "10.1.0.1:8080#true"

  /// The seconds of the entries that are left of the first hour.
  private func kept(_ scene: Scenario, isWronglyListed: Bool = false) -> [Int] {
    let cluster = scene.play(to: 7_200)
    let host = cluster.names.ip(cluster.names.client(Self.address))
    let (horizon, since) = (Scenario.at(3_600), Scenario.at(1_500))
    cluster.forget(
      before: horizon, except: [], wronglyListed: isWronglyListed ? [host: since] : [:])
    #expect(ClusterHistory(cluster, problems: []).horizon == (isWronglyListed ? since : horizon))
    return cluster.registrations.entries.map { $0.first.at }.filter { $0 < horizon }
      .map { Int(Scenario.seconds($0)) }
  }

  /// A provider on one host that is replaced at 1,000 s and 2,000 s.
  private func redeployments(isConnection: Bool) -> Scenario {
    var scene = Scenario()
    for start in [10.0, 1_010, 2_010] {
      let client =
        isConnection ? "\(Scenario.at(start).milliseconds)_\(Self.host)_4711" : Self.address
      scene.publish("orders", client, owner: 1, at: start)
      guard start < 2_000 else { break }
      scene.withdraw("orders", client, owner: 1, at: start + 990)
      for node in 1...3 { scene.disconnect(node, client, at: start + 992) }
    }
    return scene
  }

  @Test("a host that stays in use keeps only its last registration", arguments: [true, false])
  func replaced(isConnection: Bool) {
    #expect(kept(redeployments(isConnection: isConnection)) == [2_010])
  }

  @Test("a host that is wrongly listed keeps all", arguments: [true, false])
  func wronglyListed(isConnection: Bool) {
    let times = kept(redeployments(isConnection: isConnection), isWronglyListed: true)
    #expect(times == [10, 1_000, 1_002, 1_010, 2_000, 2_002, 2_010])
  }

  @Test("a registration stays while it is the last one on any node")
  func unevenlyReplaced() {
    var scene = Scenario()
    scene.publish("orders", Self.address, owner: 1, at: 10)
    scene.remove(2, "orders", Self.address, at: 1_000)
    scene.change(2, "orders", Self.address, at: 1_010)
    #expect(kept(scene) == [10, 1_000, 1_010])
  }
}
