import Cluster
import Events
import Primitives
import Scenarios
import Testing

@Suite("The effect of an operation on each node")
struct EffectTests {
  static let a = "10.0.1.21:8080"
  static let client = "10.0.1.21:8080#true"

  /// The per-node effects of the operation with the given index.
  private static func deliveries(
    _ scene: Scenario, of number: Int = 0, to end: Double? = nil
  ) throws -> [Delivery] {
    let clusterState = scene.play(to: end)
    try #require(clusterState.operations.all.count > number)
    return clusterState.deliveries.all(of: clusterState.operations[number])
  }

  /// The returns after the first operation.
  private static func returns(_ scene: Scenario, to end: Double? = nil) throws -> [Return] {
    let cluster = scene.play(to: end)
    let operation = try #require(cluster.operations.all.first)
    let service = ClusterHistory(cluster, problems: [], until: cluster.now).of(operation.service)
    return cluster.deliveries.returns(
      of: operation, cluster.deliveries.all(of: operation), service, service.history(of: operation))
  }

  private static func words(_ deliveries: [Delivery]) -> [String] {
    deliveries.map {
      [$0.state.rawValue, $0.reason?.rawValue].compactMap { $0 }.joined(separator: " ")
    }
  }

  /// One instance held and shown by every node, then the offline at second 30.
  private static func offline(status: UInt16 = 200) -> Scenario {
    var scene = Scenario()
    scene.publish("orders", client, owner: 2, at: 1)
    scene.put(2, "orders", a, enabled: false, at: 30.1, took: 100, status: status)
    return scene
  }

  // MARK: offline

  @Test("An offline is applied when the next list omits the instance, within clock uncertainty")
  func applied() throws {
    var scene = Self.offline()
    scene.clocks[3] = ClockOffsetBounds(low: -40, high: 60, applied: 10, pairs: 9)
    scene.pushAll("orders", 0, of: 1, at: 31)
    let deliveries = try Self.deliveries(scene)
    #expect(Self.words(deliveries) == ["applied", "applied", "applied"])
    #expect(
      deliveries[0].from == Scenario.at(30.94) - 5 && deliveries[0].to == Scenario.at(31.02) + 5)
    #expect(
      deliveries[2].from == Scenario.at(30.94) - 50 && deliveries[2].to == Scenario.at(31.02) + 50)
    // Processed from 29.9 until some time in second 30, with 5 ms of uncertainty at each end.
    #expect(deliveries[0].delayLow == -70)
    #expect(deliveries[0].delayHigh == 1_130)
    #expect(
      deliveries.allSatisfy { $0.basis == .pushGap && $0.evidence.count == 1 })
    #expect(try Self.returns(scene).isEmpty)
  }

  @Test("A node whose later lists still show the instance has not applied the offline")
  func stillShown() throws {
    var scene = Self.offline()
    for node in [1, 2] { scene.push(node, "orders", 0, of: 1, at: 31) }
    scene.push(3, "orders", 1, of: 1, at: 40)
    let deliveries = try Self.deliveries(scene, to: 60)
    #expect(Self.words(deliveries) == ["applied", "applied", "not-applied still-shown"])
    #expect(deliveries[2].evidence.count == 1)
    // Only a list that was due says so.
    #expect(Self.words(try Self.deliveries(scene, to: 34))[2] == "not-evaluable no-push")
  }

  @Test("An earlier state is assumed to hold only as far as the node's logs reach")
  func endsBefore() throws {
    var scene = Self.offline()
    scene.pushAll("orders", 0, of: 1, at: 31)
    scene.put(1, "orders", Self.a, enabled: true, at: 60.1)
    scene.put(2, "orders", Self.a, enabled: false, at: 90.1)
    for node in [1, 2] {
      scene.push(node, "orders", 1, of: 1, at: 61)
      scene.push(node, "orders", 0, of: 1, at: 91)
    }
    // Node 3 has logged no list for this period.
    let deliveries = try Self.deliveries(scene, of: 2, to: 120)
    #expect(Self.words(deliveries) == ["applied", "applied", "not-evaluable no-push"])
    // Nor does a later one show whether it applied both changes or neither.
    scene.push(3, "orders", 0, of: 1, at: 95)
    #expect(Self.words(try Self.deliveries(scene, of: 2, to: 120))[2] == "not-evaluable no-push")
  }

  @Test(
    "Without an earlier list, the previous state of an instance is unknown")
  func listsBeginLater() throws {
    var scene = Scenario()
    for node in 1...3 {
      scene.connect(node, Self.client, at: 1)
      scene.change(node, "orders", Self.client, at: 1)
    }
    scene.put(2, "orders", Self.a, enabled: true, at: 30.1)
    scene.push(1, "orders", 1, of: 1, at: 60)
    #expect(Self.words(try Self.deliveries(scene, to: 90))[0] == "not-evaluable no-push")
    var gone = Scenario()
    for node in 1...3 {
      gone.connect(node, Self.client, at: 1)
      gone.change(node, "orders", Self.client, at: 1)
    }
    gone.put(2, "orders", Self.a, enabled: false, at: 30.1)
    gone.withdraw("orders", Self.client, owner: 2, at: 32)
    #expect(
      Self.words(try Self.deliveries(gone, to: 90)).allSatisfy { $0 == "not-evaluable overtaken" })
  }

  @Test("A list rebuilt before the change was due is no evidence")
  func early() throws {
    var scene = Self.offline()
    for node in [1, 2] { scene.push(node, "orders", 0, of: 1, at: 31) }
    scene.push(3, "orders", 1, of: 1, at: 30.2)
    #expect(Self.words(try Self.deliveries(scene, to: 60))[2] == "not-evaluable no-push")
  }

  @Test("A node that pushed no later list cannot be evaluated")
  func noPush() throws {
    var scene = Self.offline()
    for node in [1, 2] { scene.push(node, "orders", 0, of: 1, at: 31) }
    #expect(
      Self.words(try Self.deliveries(scene, to: 60))
        == ["applied", "applied", "not-evaluable no-push"])
  }

  @Test("A node without logs cannot be evaluated")
  func noLog() throws {
    var scene = Scenario()
    for node in [1, 2] {
      scene.change(node, "orders", Self.client, at: 1)
      scene.push(node, "orders", 1, of: 1, at: 1.6)
    }
    scene.put(2, "orders", Self.a, enabled: false, at: 30.1)
    for node in [1, 2] { scene.push(node, "orders", 0, of: 1, at: 31) }
    #expect(Self.words(try Self.deliveries(scene))[2] == "not-evaluable no-log")
  }

  @Test("An offline of a hidden instance changes nothing")
  func already() throws {
    var scene = Self.offline()
    scene.pushAll("orders", 0, of: 1, at: 31)
    scene.put(2, "orders", Self.a, enabled: false, at: 60.1)
    scene.pushAll("orders", 0, of: 1, at: 61)
    let deliveries = try Self.deliveries(scene, of: 1)
    #expect(Set(Self.words(deliveries)) == ["unchanged already"])
  }

  @Test("An offline of an absent instance changes nothing")
  func absent() throws {
    var scene = Self.offline()
    scene.withdraw("orders", Self.client, owner: 2, at: 20)
    scene.pushAll("orders", 0, of: 0, at: 31)
    #expect(Set(Self.words(try Self.deliveries(scene))) == ["unchanged already"])
    var never = Scenario()
    never.pushAll("orders", 0, of: 0, at: 5)
    never.put(2, "orders", Self.a, enabled: false, at: 30.1)
    never.pushAll("orders", 0, of: 0, at: 31)
    #expect(Set(Self.words(try Self.deliveries(never))) == ["unchanged absent"])
  }

  @Test("An offline is not applied if the instance stays listed until it leaves")
  func left() throws {
    var scene = Self.offline()
    for node in [1, 2] { scene.push(node, "orders", 0, of: 1, at: 31) }
    scene.push(3, "orders", 1, of: 1, at: 35)
    scene.remove(3, "orders", Self.client, at: 38)
    scene.push(3, "orders", 0, of: 0, at: 38.6)
    #expect(Self.words(try Self.deliveries(scene))[2] == "not-applied left")
  }

  @Test("An offline cannot be evaluated if the instance leaves before a list is due")
  func leftUnseen() throws {
    var scene = Self.offline()
    for node in [1, 2] { scene.push(node, "orders", 0, of: 1, at: 31) }
    scene.push(3, "orders", 1, of: 1, at: 30.2)
    scene.remove(3, "orders", Self.client, at: 33)
    scene.push(3, "orders", 0, of: 0, at: 33.6)
    #expect(try Self.deliveries(scene)[2].state == .notEvaluable)
  }

  @Test("An offline cannot be evaluated if an online follows at once")
  func overtaken() throws {
    var scene = Self.offline()
    scene.put(2, "orders", Self.a, enabled: true, at: 31.1, took: 10)
    scene.pushAll("orders", 1, of: 1, at: 31.7)
    let words = Set(Self.words(try Self.deliveries(scene)))
    #expect(words == ["not-evaluable overtaken"], "\(words)")
  }

  @Test("A failed offline is evaluated only on nodes that show an effect")
  func failed() throws {
    var scene = Self.offline(status: 500)
    scene.push(1, "orders", 0, of: 1, at: 31)
    for node in [2, 3] { scene.push(node, "orders", 1, of: 1, at: 31) }
    #expect(
      Self.words(try Self.deliveries(scene))
        == ["applied", "not-evaluable failed", "not-evaluable failed"])
  }

  @Test("An unidentified write has no known effect")
  func hidden() throws {
    var scene = Scenario()
    scene.hiddenPut(1, at: 30)
    #expect(Set(Self.words(try Self.deliveries(scene))) == ["not-evaluable hidden-body"])
  }

  @Test(
    "A reappearance needs a pushed list, not just a client line")
  func back() throws {
    var scene = Self.offline()
    scene.pushAll("orders", 0, of: 1, at: 31)
    scene.push(1, "orders", 1, of: 1, at: 90)
    scene.disconnect(2, Self.client, at: 90)
    scene.push(2, "orders", 0, of: 0, at: 90.6)
    scene.change(2, "orders", Self.client, at: 100)
    let returns = try Self.returns(scene, to: 120)
    #expect(returns.map(\.from) == [Scenario.at(89.94)])
    #expect(returns.map(\.isRegistration) == [false])
  }

  @Test("A requested online is not a reappearance")
  func online() throws {
    var scene = Self.offline()
    scene.pushAll("orders", 0, of: 1, at: 31)
    scene.put(2, "orders", Self.a, enabled: true, at: 60.1)
    scene.pushAll("orders", 1, of: 1, at: 61)
    #expect(try Self.returns(scene).isEmpty)
    let second = try Self.deliveries(scene, of: 1)
    #expect(Set(Self.words(second)) == ["applied"])
    #expect(second.allSatisfy { $0.end == .arrived && $0.basis == .pushGap })
  }

  @Test("On 1.x datum lines show the effect, which reaches the receiving node late")
  func v1() throws {
    var scene = Scenario()
    scene.datumAll(.datumAdded, "orders", Self.a, owner: 1, at: 1)
    scene.put(2, "orders", Self.a, enabled: false, at: 30.4, took: 30)
    scene.put(1, "orders", Self.a, enabled: false, by: .node(2), at: 30.4, took: 10)
    scene.datumAll(.datumDisabled, "orders", Self.a, owner: 1, at: 30.4)
    let deliveries = try Self.deliveries(scene)
    #expect(Self.words(deliveries) == ["applied", "applied", "applied"])
    #expect(deliveries.allSatisfy { $0.basis == .datum })
    #expect((deliveries[1].delayLow ?? 0) > 1_000 && (deliveries[1].delayHigh ?? 0) < 3_000)
  }

  @Test(
    "On 1.x a missing datum line counts once the log covers a retry and a verification"
  )
  func v1Missing() throws {
    var scene = Scenario()
    scene.datumAll(.datumAdded, "orders", Self.a, owner: 1, at: 1)
    scene.put(1, "orders", Self.a, enabled: false, at: 30.4, took: 10)
    for node in [1, 2] { scene.datum(node, .datumDisabled, "orders", Self.a, at: 30.4) }
    #expect(
      Self.words(try Self.deliveries(scene, to: 60))
        == ["applied", "applied", "not-applied silent"])
    #expect(Self.words(try Self.deliveries(scene, to: 35))[2] == "not-evaluable no-log")
  }

  // MARK: logs that begin later

  @Test("A list that shrinks in time is attributed to the offline of an unlogged instance")
  func stranger() throws {
    var scene = Scenario()
    scene.pushAll("orders", 2, of: 2, at: 20)
    scene.put(2, "orders", Self.a, enabled: false, at: 30.1, took: 100)
    for node in [1, 2] { scene.push(node, "orders", 1, of: 2, at: 31) }
    // Too late to be attributed to this offline.
    scene.push(3, "orders", 1, of: 2, at: 37)
    let deliveries = try Self.deliveries(scene, to: 60)
    #expect(Self.words(deliveries) == ["applied", "applied", "not-evaluable no-push"])
    #expect(deliveries[0].basis == .pushGap)
  }

  @Test("The first list of a log does not show when an instance was hidden")
  func firstList() throws {
    var scene = Scenario()
    for node in 1...3 { scene.change(node, "orders", Self.client, at: 1) }
    scene.put(2, "orders", Self.a, enabled: false, at: 30.1, took: 100)
    scene.pushAll("orders", 0, of: 1, at: 40)
    #expect(Set(Self.words(try Self.deliveries(scene, to: 60))) == ["not-evaluable no-push"])
  }

  @Test(
    "An instance that registers later was absent only if the log has the node's start",
    arguments: [true, false])
  func successor(hasStart: Bool) throws {
    var scene = Scenario()
    scene.isTicking = hasStart
    scene.put(2, "orders", Self.a, enabled: false, at: 30.1, took: 100)
    scene.publish("orders", Self.client, owner: 2, at: 40)
    scene.withdraw("orders", Self.client, owner: 2, at: 60)
    let ends = Set(try Self.deliveries(scene, to: 90).map(\.end))
    #expect(ends == [hasStart ? .needless : .unknown])
  }

  @Test("A delay is not reported if the node's clock skew is unknown")
  func unboundClock() throws {
    var scene = Self.offline()
    scene.clocks[3] = nil
    for node in [1, 2] { scene.push(node, "orders", 0, of: 1, at: 31) }
    scene.push(3, "orders", 0, of: 1, at: 61)
    #expect(
      Self.words(try Self.deliveries(scene, to: 90))
        == ["applied", "applied", "not-evaluable clock-unknown"])
  }

  // MARK: online

  @Test("A node that lacks or still hides an instance has not applied its online")
  func onlines() throws {
    var scene = Scenario()
    scene.change(1, "orders", Self.client, at: 1)
    scene.push(1, "orders", 1, of: 1, at: 1.6)
    scene.push(2, "orders", 0, of: 0, at: 1.6)
    scene.change(3, "orders", Self.client, at: 1)
    scene.push(3, "orders", 0, of: 1, at: 1.6)
    scene.put(2, "orders", Self.a, enabled: true, at: 30.1)
    scene.push(1, "orders", 1, of: 1, at: 35)
    scene.push(2, "orders", 0, of: 0, at: 35)
    scene.push(3, "orders", 0, of: 1, at: 35)
    let words = Self.words(try Self.deliveries(scene, to: 60))
    #expect(words == ["unchanged already", "not-applied silent", "not-applied still-shown"])
  }

  @Test("An online without a later list cannot be evaluated")
  func onlineNoPush() throws {
    var scene = Scenario()
    scene.publish("orders", Self.client, owner: 2, at: 1)
    scene.put(2, "orders", Self.a, enabled: true, at: 30.1)
    #expect(Set(Self.words(try Self.deliveries(scene, to: 60))) == ["not-evaluable no-push"])
  }

  @Test("An online that some node's lists do not follow is not applied there")
  func onlineStill() throws {
    var scene = Self.offline()
    scene.pushAll("orders", 0, of: 1, at: 31)
    scene.put(2, "orders", Self.a, enabled: true, at: 60.1)
    for node in [1, 2] { scene.push(node, "orders", 1, of: 1, at: 61) }
    scene.push(3, "orders", 0, of: 1, at: 70)
    #expect(
      Self.words(try Self.deliveries(scene, of: 1, to: 90))
        == ["applied", "applied", "not-applied still-shown"])
  }

  // MARK: removals

  @Test("A removal takes effect with the next list, or 400–750 ms after its line")
  func removal() throws {
    var scene = Scenario()
    scene.publish("orders", Self.client, owner: 2, at: 1)
    scene.delete(2, "orders", Self.a, by: .curl("10.0.9.8"), at: 30.3)
    scene.remove(2, "orders", Self.client, at: 30.2)
    scene.remove(1, "orders", Self.client, at: 31.3)
    scene.push(1, "orders", 0, of: 0, at: 31.8)
    let deliveries = try Self.deliveries(scene, to: 60)
    #expect(Self.words(deliveries) == ["applied", "applied", "not-applied silent"])
    #expect(deliveries[0].basis == .pushGap && deliveries[1].basis == .clientLine)
    #expect(deliveries[1].from == Scenario.at(30.6) - 5)
    // The log ends before the sync of the removal can be called missing.
    #expect(Self.words(try Self.deliveries(scene, to: 33))[2] == "not-evaluable no-log")
  }

  @Test("An expiry soon after a failed removal is not that removal's effect")
  func failedAndExpired() throws {
    var scene = Scenario()
    scene.publish("orders", Self.client, owner: 2, at: 1)
    scene.delete(2, "orders", Self.a, by: .curl("10.0.9.8"), at: 30.3, status: 500)
    scene.expire(2, "orders", Self.a, at: 35)
    for node in 1...3 { scene.remove(node, "orders", Self.client, at: 35.1) }
    scene.pushAll("orders", 0, of: 0, at: 36)
    #expect(Set(Self.words(try Self.deliveries(scene))) == ["not-applied expired"])
  }

  @Test("A repeated reappearance ends only with the last transition")
  func undoneTwice() throws {
    var scene = Self.offline()
    scene.pushAll("orders", 0, of: 1, at: 31)
    scene.push(3, "orders", 1, of: 1, at: 60)
    scene.remove(3, "orders", Self.client, at: 65)
    scene.push(3, "orders", 0, of: 0, at: 65.6)
    scene.change(3, "orders", Self.client, at: 70)
    scene.push(3, "orders", 1, of: 1, at: 70.6)
    #expect(try Self.returns(scene, to: 80).map(\.until) == [nil])
    scene.push(3, "orders", 0, of: 1, at: 100)
    let ended = try #require(try Self.returns(scene, to: 120).first?.until)
    #expect(ended > Scenario.at(98))
  }

  @Test("Removing a hidden instance changes no list")
  func removalHidden() throws {
    var scene = Self.offline()
    scene.pushAll("orders", 0, of: 1, at: 31)
    scene.delete(2, "orders", Self.a, by: .curl("10.0.9.8"), at: 60.3)
    for node in 1...3 { scene.remove(node, "orders", Self.client, at: 60.4) }
    scene.pushAll("orders", 0, of: 0, at: 61)
    #expect(Set(Self.words(try Self.deliveries(scene, of: 1))) == ["unchanged already"])
  }

  @Test("Removing an absent instance changes nothing")
  func removalAbsent() throws {
    var scene = Scenario()
    scene.pushAll("orders", 0, of: 0, at: 1)
    scene.delete(2, "orders", Self.a, by: .curl("10.0.9.8"), at: 30.3)
    #expect(Set(Self.words(try Self.deliveries(scene))) == ["unchanged absent"])
  }

  @Test("A removal has arrived when the list shows it, even by an expiry")
  func expired() throws {
    var scene = Scenario()
    scene.publish("orders", Self.client, owner: 2, at: 1)
    scene.delete(1, "orders", Self.a, by: .curl("10.0.9.8"), at: 30.3)
    for node in [1, 2] { scene.remove(node, "orders", Self.client, at: 30.3) }
    scene.expire(3, "orders", Self.a, at: 59.9)
    scene.remove(3, "orders", Self.client, at: 60)
    let delivery = try Self.deliveries(scene)[2]
    #expect(delivery.end == .arrived)
    #expect((28_500...30_200).contains(delivery.lackedMs))
    #expect(try #require(delivery.delayHigh) >= 30_200)
  }

  @Test("An HTTP DELETE does not affect the instance of a gRPC client")
  func removalOfGrpc() throws {
    var scene = Scenario()
    let id = "1795384800000_10.0.1.21_5000"
    scene.publish("orders", id, owner: 2, at: 1)
    scene.delete(2, "orders", Self.a, by: .curl("10.0.9.8"), at: 30.3)
    scene.withdraw("orders", id, owner: 2, at: 200)
    let deliveries = try Self.deliveries(scene)
    #expect(deliveries.allSatisfy { $0.state != .applied })
    #expect(try Self.returns(scene).isEmpty)
  }

  @Test("A failed removal is not expected to change anything")
  func removalFailed() throws {
    var scene = Scenario()
    scene.publish("orders", Self.client, owner: 2, at: 1)
    scene.delete(2, "orders", Self.a, by: .curl("10.0.9.8"), at: 30.3, status: 500)
    #expect(Set(Self.words(try Self.deliveries(scene))) == ["not-evaluable failed"])
  }

  @Test("A gRPC deregistration reaches every node, and a new connection is no reappearance")
  func grpcRemoval() throws {
    var scene = Scenario()
    let id = "1795384800000_10.0.1.30_5000"
    scene.publish("orders", id, owner: 2, at: 1)
    scene.withdraw("orders", id, owner: 2, at: 30)
    scene.publish("orders", "1795384840000_10.0.1.30_5001", owner: 1, at: 60)
    let deliveries = try Self.deliveries(scene)
    #expect(Self.words(deliveries) == ["applied", "applied", "applied"])
    #expect(try Self.returns(scene).isEmpty)
  }

  @Test("Unknown clock skew adds half a second of uncertainty on each side")
  func unbounded() throws {
    var scene = Self.offline()
    scene.clocks[1] = nil
    scene.pushAll("orders", 0, of: 1, at: 31)
    let effect = try Self.deliveries(scene)[0]
    #expect(effect.from == Scenario.at(30.94) - 500 && effect.to == Scenario.at(31.02) + 500)
  }
}
