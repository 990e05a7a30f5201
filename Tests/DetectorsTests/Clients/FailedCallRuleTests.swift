import Cluster
import Detectors
import Events
import Primitives
import Scenarios
import Testing

@Suite("failed-calls: calls are joined to instances and causes")
struct FailedCallRuleTests {
  /// Three gRPC providers of `stock`, numbered 1 to 3, and two consumers that use node 3.
  private struct Shop {
    static let (cart, edge) = (4, 5)
    var scene = Scenario()

    init() {
      for provider in 1...3 {
        scene.publish(
          "stock", client(provider), owner: 1, at: 2 * Double(provider), list: Int32(provider))
      }
      for _ in 0..<2 {
        let consumer = scene.addApplication()
        connection(.connected, of: consumer, at: 9)
        for provider in 1...3 { list(.consumerAdded, provider, of: consumer, at: 10) }
      }
    }

    func client(_ provider: Int) -> String { "1795384800000_10.4.0.\(provider)_40000" }

    mutating func connection(_ kind: EventKind, of consumer: Int = cart, at second: Double) {
      scene.add(consumer, kind, .client, at: second) {
        ($0.name, $0.peer) = ($1.name("rpc"), $1.name(Scenario.address(3)))
      }
    }

    mutating func list(
      _ kind: EventKind, _ provider: Int, of consumer: Int = cart, at second: Double
    ) {
      let instance = scene.instance("stock", "10.4.0.\(provider):9000")
      scene.add(consumer, kind, .client, at: second) {
        ($0.service, $0.instance, $0.d) = ($1.service(instance), instance, 1)
      }
    }

    /// The provider deregisters, and `cart` learns of it after `delay` seconds.
    mutating func stop(_ provider: Int, at second: Double, delay: Double = 1.7) {
      scene.withdraw("stock", client(provider), owner: 1, at: second, list: Int32(3 - provider))
      list(.consumerDropped, provider, at: second + delay)
    }

    /// Adds a failed call every two seconds, which names the provider's address or else the service.
    mutating func fail(
      _ failure: CallFailure, _ span: ClosedRange<Double>, of consumer: Int = cart,
      to provider: Int? = nil,
      service: String = "STOCK", statement: Int32 = 0
    ) {
      for second in stride(from: span.lowerBound, through: span.upperBound, by: 2) {
        scene.add(consumer, .callFailed, .client, at: second) {
          if let provider {
            $0.peer = $1.name("10.4.0.\(provider):9000")
          } else {
            $0.name = $1.name(service)
          }
          $0.callClient = provider == nil ? .feign : .gateway
          $0.callFailure = failure
          $0.callStatement = statement
        }
      }
    }

    func findings(to end: Double = 400) -> [Finding] {
      scene.judged(to: end).findings(.failedCalls)
    }

    /// The count, address and causes of each finding; `~` marks an inferred address.
    func summary(to end: Double = 400) -> [String] {
      findings(to: end).compactMap(\.calls).map {
        let address = $0.instance.isNone ? "?" : ($0.isInferred ? "~" : "") + $0.address
        return (["\($0.count)", address] + $0.stages.map(\.cause.rawValue)).joined(separator: " ")
      }
    }
  }

  @Test(
    "Calls after the client's drop come from the cache, however long that is set",
    arguments: [120.0, 200])
  func cache(last: Double) {
    var shop = Shop()
    shop.stop(1, at: 100)
    shop.fail(.refused, 100...last)
    #expect(shop.summary() == ["\(Int(last) / 2 - 49) ~10.4.0.1:9000 balancer-cache"])
    #expect(shop.findings().map(\.healed) == [true])
  }

  @Test("Calls that fit two stopped providers name neither")
  func overlapping() {
    var shop = Shop()
    shop.stop(1, at: 100)
    shop.stop(2, at: 120)
    shop.fail(.refused, 100...150)
    #expect(
      shop.summary() == [
        "9 ~10.4.0.1:9000 balancer-cache", "10 ? balancer-cache", "7 ~10.4.0.2:9000 balancer-cache",
      ])
  }

  @Test("A late list is due to the consumer's connection if its node was on time")
  func disconnected() {
    var shop = Shop()
    shop.connection(.connectionLost, at: 95)
    shop.connection(.connected, at: 248)
    shop.stop(1, at: 100, delay: 150)
    shop.fail(.refused, 100...250)
    #expect(shop.summary() == ["76 ~10.4.0.1:9000 consumer-disconnected"])
    #expect(shop.summary(to: 160) == ["31 ~10.4.0.1:9000 consumer-disconnected"])
  }

  @Test("A late list is due to the node if that dropped the instance late")
  func nodeBehind() {
    var shop = Shop()
    for (node, second) in [(1, 100.0), (2, 101), (3, 140)] {
      shop.scene.remove(node, "stock", shop.client(1), at: second)
    }
    shop.list(.consumerDropped, 1, at: 140.6)
    shop.fail(.refused, 100...140)
    #expect(shop.summary() == ["21 ~10.4.0.1:9000 node-behind"])
  }

  @Test("Timeouts soon after a drop began before it, and the finding keeps its identity")
  func powerLoss() {
    var shop = Shop()
    for node in 1...3 { shop.scene.disconnect(node, shop.client(2), at: 124) }
    shop.list(.consumerDropped, 2, at: 125)
    shop.fail(.connectTimeout, 110...134)
    #expect(shop.summary() == ["13 ~10.4.0.2:9000 not-noticed"])
    let (early, late) = (shop.findings(to: 120), shop.findings())
    #expect(early.map(\.healed) == [false])
    #expect(early.map(\.key) == late.map(\.key) && early.map(\.opener) == late.map(\.opener))
  }

  @Test("A deploy during a network fault is not blamed for its timeouts", arguments: [170.0, 260])
  func firewall(last: Double) {
    var shop = Shop()
    shop.fail(.connectTimeout, 60...last)
    shop.stop(1, at: 150)
    shop.fail(.refused, 151...161)
    #expect(
      shop.summary() == [
        "\(Int(last) / 2 - 29) ? still-registered", "6 ~10.4.0.1:9000 balancer-cache",
      ])
  }

  @Test("Another consumer's errors identify an instance that stays registered")
  func namedByOthers() {
    var shop = Shop()
    shop.fail(.connectTimeout, 110...200)
    shop.fail(.connectTimeout, 130...200, of: Shop.edge, to: 3)
    #expect(
      shop.summary() == ["46 ~10.4.0.3:9000 still-registered", "36 10.4.0.3:9000 still-registered"])
    #expect(shop.findings().allSatisfy { $0.calls?.othersFailed == true && $0.healed == false })
    // Nothing shows whether the calls work again or the logs ended.
    #expect([210, 400].map { shop.findings(to: $0).last?.verdict } == [.proved, .likely])
  }

  @Test(
    "A provider that is killed after long timeouts is not blamed for them",
    arguments: [true, false])
  func laterKill(isNamed: Bool) {
    var shop = Shop()
    shop.fail(.connectTimeout, 110...200)
    if isNamed { shop.fail(.connectTimeout, 130...200, of: Shop.edge, to: 3) }
    for node in 1...3 { shop.scene.disconnect(node, shop.client(1), at: 202) }
    #expect(shop.summary().first == "46 \(isNamed ? "~10.4.0.3:9000" : "?") still-registered")
  }

  @Test("Three records of one call count once, and an empty list lasts until it is filled")
  func emptyList() {
    var shop = Shop()
    for provider in 1...3 { shop.stop(provider, at: 10 * Double(provider) + 50) }
    for statement: Int32 in 1...3 { shop.fail(.noInstance, 100...118, statement: statement) }
    shop.list(.consumerAdded, 1, at: 350)
    #expect(shop.summary() == ["10 ? no-instance"])
    #expect(
      shop.findings(to: 340).map(\.healed) == [false] && shop.findings().map(\.healed) == [true])
  }

  @Test("Each restart of an instance is an outage of its own")
  func restarts() {
    var shop = Shop()
    for second in [100.0, 160] {
      shop.stop(1, at: second)
      shop.fail(.refused, second...second + 10, to: 1)
      shop.scene.publish("stock", shop.client(1), owner: 1, at: second + 20, list: 3)
      shop.list(.consumerAdded, 1, at: second + 22)
    }
    #expect(shop.summary() == Array(repeating: "6 10.4.0.1:9000 balancer-cache", count: 2))
  }

  @Test("Without the consumer's lists, the nodes give the service but no cause")
  func withoutLists() {
    var shop = Shop()
    let console = shop.scene.addApplication()
    for node in 1...3 { shop.scene.disconnect(node, "1795384800000_10.4.0.8_1", at: 100) }
    shop.scene.publish("stock", "1795384800000_10.4.0.8_1", owner: 1, at: 20, list: 4)
    shop.fail(.refused, 100...120, of: console, to: 8)
    #expect(shop.summary() == ["11 10.4.0.8:9000"])
    #expect(shop.findings().first?.calls?.missingLogs.contains(.consumerLists) == true)
  }

  @Test("A long outage keeps its count")
  func long() {
    var shop = Shop()
    shop.fail(.refused, 100...698, to: 2)
    #expect(shop.summary(to: 700) == ["300 10.4.0.2:9000 still-registered"])
  }

  @Test("Unknown hosts, slow answers and a filtered list are left to the logged errors")
  func unrelated() {
    var shop = Shop()
    shop.fail(.refused, 100...120, service: "pay.example.com")
    shop.fail(.refused, 100...120, to: 77)
    shop.fail(.readTimeout, 100...120)
    shop.fail(.noInstance, 100...120)
    #expect(shop.summary() == [])
  }
}
