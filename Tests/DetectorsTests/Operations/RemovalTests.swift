import Cluster
import Detectors
import Primitives
import Scenarios
import Testing

@Suite("Cause analysis of a removal that was undone or had no effect")
struct RemovalTests {
  static let a = "10.0.1.21:8080"
  static let client = "10.0.1.21:8080#true"
  static let connection = "1795384800000_10.0.1.21_5000"

  /// An HTTP client's instance; node 2 owns it; every node's access log is read.
  static func registered(_ client: String = client) -> Scenario {
    var scene = Scenario()
    scene.publish("orders", client, owner: 2, at: 1)
    scene.hasAccessLogs = true
    return scene
  }

  /// A scenario in which `caller` deletes the instance at second 30.
  static func deleted(by caller: Caller = .curl("10.0.9.8")) -> Scenario {
    var scene = registered()
    scene.delete(2, "orders", a, by: caller, at: 30.3)
    scene.withdraw("orders", client, owner: 2, at: 30.3)
    return scene
  }

  @Test("A removal that stays in force gives no finding")
  func gone() {
    let verdicts = Self.deleted().judged(to: 100)
    #expect(verdicts.findings.isEmpty)
    #expect(verdicts.verdict(.heartbeatAfterOffline) == "ruled-out noBeatAfter")
    #expect(verdicts.verdict(.offlineForgotten) == "ruled-out removalHasNoMemory")
    #expect(verdicts.verdict(.offlineRecordExpired) == "ruled-out removalHasNoMemory")
    #expect(verdicts.verdict(.deleteHadNoEffect) == "ruled-out deleteWorked")
  }

  @Test("Heartbeats are not ruled out if an access log is missing")
  func partialAccess() {
    var scene = Scenario()
    scene.publish("orders", Self.client, owner: 2, at: 1)
    scene.delete(2, "orders", Self.a, by: .curl("10.0.9.8"), at: 30.3)
    scene.withdraw("orders", Self.client, owner: 2, at: 30.3)
    #expect(scene.judged(to: 100).verdict(.heartbeatAfterOffline) == "not-evaluable noAccessLog")
  }

  @Test(
    "A refused heartbeat followed by a registration is a proved, critical cause")
  func beatAndPost() throws {
    var scene = Self.deleted()
    scene.beats(1, "orders", Self.a, from: 12, to: 30)
    scene.beat(2, "orders", Self.a, at: 33.2, unknown: true)
    scene.post(2, "orders", Self.a, by: .client("10.0.1.21"), at: 33.4)
    scene.publish("orders", Self.client, owner: 2, at: 33.4)
    scene.beats(1, "orders", Self.a, from: 38, to: 90)
    let verdicts = scene.judged(to: 100)
    #expect(verdicts.verdict(.heartbeatAfterOffline) == "proved beatAnsweredUnknownThenPost")
    // One return has one cause: the registration was asked for by the heartbeat.
    #expect(verdicts.verdict(.reregisteredAfterOffline) == "ruled-out beatAnsweredUnknownThenPost")
    #expect(verdicts.verdict(.undoneByPeer) == "ruled-out postBrought")
    #expect(verdicts.findings.map(\.rule) == [.heartbeatAfterOffline])
    #expect(verdicts.findings.map(\.grade) == ["critical proved"])
    #expect(verdicts.findings.first?.affected == verdicts.clusterState.servers)
  }

  @Test("Before the lists show the return, an applied removal is not called unapplied")
  func returnNotYetListed() throws {
    var scene = Self.deleted()
    scene.beat(2, "orders", Self.a, at: 36.2, unknown: true)
    scene.post(2, "orders", Self.a, by: .client("10.0.1.21"), at: 36.4)
    let finding = try #require(scene.judged(to: 37).findings(.heartbeatAfterOffline).first)
    #expect(finding.variant == .main && finding.severity == .critical)
    #expect(finding.affected.count == 1 && finding.measured[.backAfterMs, default: 0] > 0)
  }

  @Test("A single in-flight heartbeat after a deregistration is a warning")
  func inFlight() {
    var scene = Self.deleted(by: .client("10.0.1.21"))
    scene.beat(2, "orders", Self.a, at: 31.5, unknown: true)
    scene.post(2, "orders", Self.a, by: .client("10.0.1.21"), at: 31.6)
    scene.publish("orders", Self.client, owner: 2, at: 31.6)
    let found = scene.judged(to: 100).findings(.heartbeatAfterOffline)
    #expect(found.map(\.severity) == [.warning])
    #expect(found.first?.healed == true)
  }

  @Test(
    "A heartbeat that recreates the instance without a registration is the likely cause",
    arguments: [31.6, 36.2])
  func created(second: Double) {
    var scene = Self.deleted()
    scene.beat(2, "orders", Self.a, at: second)
    scene.publish("orders", Self.client, owner: 2, at: second)
    let verdicts = scene.judged(to: 100)
    #expect(verdicts.verdict(.heartbeatAfterOffline) == "likely beatAfterRemovalCreated")
    #expect(verdicts.findings.map(\.grade) == ["critical likely"])
  }

  @Test("Heartbeats that do not bring the instance back are a notice")
  func noReturn() {
    var scene = Self.deleted()
    scene.beats(1, "orders", Self.a, from: 36, to: 90)
    let verdicts = scene.judged(to: 100)
    #expect(verdicts.verdict(.heartbeatAfterOffline) == "ruled-out beatsButNoReturn")
    #expect(verdicts.findings.map(\.grade) == ["notice proved no-return"])
  }

  @Test("A failed DELETE followed by beats is no heartbeat after offline")
  func failed() {
    var scene = Self.registered()
    scene.delete(2, "orders", Self.a, by: .curl("10.0.9.8"), at: 32.3, took: 2_007, status: 500)
    scene.beats(1, "orders", Self.a, from: 36, to: 90)
    let verdicts = scene.judged(to: 100)
    #expect(verdicts.verdict(.heartbeatAfterOffline) == "ruled-out requestFailed")
    #expect(verdicts.findings.map(\.rule) == [.operationFailed])
    // No line shows that any node executed the request.
    #expect(verdicts.verdict(.writeNotForwarded) == "ruled-out requestFailed")
    #expect(verdicts.verdict(.deleteHadNoEffect) == "ruled-out requestFailed")
    #expect(verdicts.findings.first?.executed == NodeID.none)
  }

  @Test(
    "An unprompted registration after a DELETE is only a possible cause"
  )
  func ownWill() {
    var scene = Self.deleted()
    scene.post(2, "orders", Self.a, by: .client("10.0.1.21"), at: 60.4)
    scene.publish("orders", Self.client, owner: 2, at: 60.4)
    let verdicts = scene.judged(to: 200)
    #expect(verdicts.findings.map(\.rule) == [.reregisteredAfterOffline])
    #expect(verdicts.findings.map(\.grade) == ["notice possible"])
  }

  @Test("A reappearance after fetching a peer's copy proves undone-by-peer")
  func peer() throws {
    var scene = Self.deleted()
    scene.install(1, Self.client, from: 3, at: 40.17)
    scene.change(1, "orders", Self.client, at: 40.23)
    scene.push(1, "orders", 1, of: 1, at: 40.8)
    let verdicts = scene.judged(to: 100)
    #expect(verdicts.verdict(.undoneByPeer) == "proved peerInstalledCopy")
    #expect(verdicts.findings.map(\.grade) == ["critical proved"])
    #expect(verdicts.findings.first?.affected == [NodeID(1)])
  }

  @Test(
    "An unexplained reappearance is likely a peer's doing only if all access logs were read"
  )
  func unexplained() {
    var scene = Self.deleted()
    scene.change(1, "orders", Self.client, at: 40.23)
    scene.push(1, "orders", 1, of: 1, at: 40.8)
    #expect(scene.judged(to: 100).verdict(.undoneByPeer) == "likely backWithoutRequest")
    var partial = Scenario()
    partial.publish("orders", Self.client, owner: 2, at: 1)
    partial.delete(2, "orders", Self.a, by: .curl("10.0.9.8"), at: 30.3)
    partial.withdraw("orders", Self.client, owner: 2, at: 30.3)
    partial.change(1, "orders", Self.client, at: 40.23)
    partial.push(1, "orders", 1, of: 1, at: 40.8)
    #expect(partial.judged(to: 100).verdict(.undoneByPeer) == "possible backWithoutRequest")
  }

  @Test("Heartbeats are ruled out when a peer undoes a gRPC deregistration")
  func grpc() {
    var scene = Self.registered(Self.connection)
    scene.withdraw("orders", Self.connection, owner: 2, at: 30)
    scene.install(1, Self.connection, from: 3, at: 40.17)
    scene.change(1, "orders", Self.connection, at: 40.23)
    scene.push(1, "orders", 1, of: 1, at: 40.8)
    let verdicts = scene.judged(to: 100)
    #expect(verdicts.verdict(.heartbeatAfterOffline) == "ruled-out grpcHasNoBeats")
    #expect(verdicts.verdict(.undoneByPeer) == "proved peerInstalledCopy")
    #expect(verdicts.verdict(.deleteHadNoEffect) == "ruled-out notADelete")
    #expect(verdicts.verdict(.writeNotForwarded) == "ruled-out executedByOwner")
  }

  @Test("A gRPC client that registers again on its own connection gives no finding")
  func grpcAgain() {
    var scene = Self.registered(Self.connection)
    scene.withdraw("orders", Self.connection, owner: 2, at: 30)
    for node in 1...3 {
      scene.change(node, "orders", Self.connection, at: 60 + (node == 2 ? 0 : 1.1))
      scene.push(node, "orders", 1, of: 1, at: 62)
    }
    #expect(scene.judged(to: 200).findings.isEmpty)
  }

  @Test(
    "A DELETE of a live gRPC instance has no effect, more certainly if the node logs that"
  )
  func noEffect() throws {
    var scene = Self.registered(Self.connection)
    scene.delete(2, "orders", Self.a, by: .curl("10.0.9.8"), at: 30.3)
    #expect(scene.judged(to: 100).verdict(.deleteHadNoEffect) == "possible deleteOfLiveGrpc")
    scene.removeUnknown(2, Self.client, at: 30.3)
    let verdicts = scene.judged(to: 100)
    #expect(verdicts.verdict(.deleteHadNoEffect) == "likely deleteOfLiveGrpc")
    let found = verdicts.findings(.deleteHadNoEffect)
    #expect(found.map(\.grade) == ["warning likely"])
    #expect(verdicts.findings(.syncMissing).isEmpty)
  }

  @Test("A second DELETE of something gone is harmless")
  func twice() {
    var scene = Self.deleted()
    scene.delete(2, "orders", Self.a, by: .curl("10.0.9.8"), at: 60.3)
    scene.removeUnknown(2, Self.client, at: 60.3)
    let verdicts = scene.judged(to: 200)
    #expect(verdicts.verdict(.deleteHadNoEffect, of: 1) == "possible deleteUnknownClient")
    #expect(verdicts.findings.isEmpty)
    var quiet = Self.deleted()
    quiet.delete(2, "orders", Self.a, by: .curl("10.0.9.8"), at: 60.3)
    #expect(quiet.judged(to: 200).verdict(.deleteHadNoEffect, of: 1) == "ruled-out nothingToDelete")
  }

  @Test(
    "A v3 DELETE is reported as not forwarded only on a non-owner"
  )
  func notForwarded() {
    var scene = Self.registered()
    scene.delete(1, "orders", Self.a, by: .curl("10.0.9.8"), at: 30.3, api: 3)
    scene.remove(1, "orders", Self.client, at: 30.3)
    let verdicts = scene.judged(to: 100)
    #expect(verdicts.verdict(.writeNotForwarded) == "likely notForwardedNonOwner")
    #expect(verdicts.findings(.writeNotForwarded).map(\.grade) == ["warning likely delete"])
    var owned = Self.registered()
    owned.delete(2, "orders", Self.a, by: .curl("10.0.9.8"), at: 30.3, api: 3)
    owned.withdraw("orders", Self.client, owner: 2, at: 30.3)
    let right = owned.judged(to: 100)
    #expect(right.verdict(.writeNotForwarded) == "ruled-out executedByOwner")
    #expect(right.findings.isEmpty)
    var blind = owned
    blind.members = []
    #expect(blind.judged(to: 100).verdict(.writeNotForwarded) == "not-evaluable ownerUnknown")
  }

  @Test("A missed removal is sync-missing, unless the logs end before it is due")
  func missing() {
    var scene = Self.registered()
    scene.delete(2, "orders", Self.a, by: .curl("10.0.9.8"), at: 30.3)
    for node in [1, 2] { scene.remove(node, "orders", Self.client, at: 30.4) }
    let verdicts = scene.judged(to: 100)
    #expect(verdicts.findings(.syncMissing).map(\.grade) == ["critical likely distro"])
    #expect(scene.judged(to: 34).findings.isEmpty)
  }
}
