import Cluster
import Events
import Primitives
import Scenarios
import Testing

@Suite("Identifying a write from consumers' lists")
struct WriteTargetTests {
  /// Three gRPC instances of `stock` that one consumer holds, and a write without a logged body at 30.2 s.
  private struct Click {
    var scene = Scenario()
    let consumer: Int

    init() {
      consumer = scene.addApplication()
      for host in 1...3 {
        for node in 1...3 { scene.change(node, "stock", Self.client(host), at: 1) }
        list(.consumerAdded, host, at: 1.6)
      }
      scene.pushAll("stock", 3, of: 3, at: 1.6)
      scene.hiddenPut(1, at: 30.2, took: 40)
    }

    static func client(_ host: Int) -> String { "1738577400000_10.5.0.\(host)_4711" }

    mutating func list(_ kind: EventKind, _ host: Int, at seconds: Double) {
      let instance = scene.instance("stock", "10.5.0.\(host):7001")
      scene.add(consumer, kind, .client, at: seconds) { event, names in
        (event.service, event.instance, event.d) = (names.service(instance), instance, 1)
      }
    }
  }

  @Test("The instance that left and came back was clicked", arguments: [true, false])
  func offlineAndOnline(hasPushes: Bool) {
    var click = Click()
    click.list(.consumerDropped, 2, at: 31)
    click.scene.hiddenPut(1, at: 60.2, took: 40)
    click.list(.consumerAdded, 2, at: 61)
    if hasPushes {
      click.scene.pushAll("stock", 2, of: 3, at: 31)
      click.scene.pushAll("stock", 3, of: 3, at: 61)
    }
    let target = click.scene.instance("stock", "10.5.0.2:7001")
    let all = click.scene.play(to: 80).operations.all
    #expect(all.map(\.kind) == [.offline, .online])
    #expect(all.map(\.instance) == [target, target])
  }

  @Test("An instance that the nodes removed was not clicked")
  func removed() {
    var click = Click()
    for node in 1...3 { click.scene.remove(node, "stock", Click.client(2), at: 30.5) }
    click.list(.consumerDropped, 2, at: 31)
    #expect(click.scene.play(to: 100).operations.hidden.count == 1)
  }

  @Test("An instance that registered again was not clicked")
  func registered() {
    var click = Click()
    for node in 1...3 {
      click.scene.remove(node, "stock", Click.client(2), at: 10)
      click.scene.change(node, "stock", Click.client(2), at: 30.5)
    }
    click.list(.consumerDropped, 2, at: 10.5)
    click.list(.consumerAdded, 2, at: 31)
    #expect(click.scene.play(to: 100).operations.hidden.count == 1)
  }

  @Test("Two instances that left identify nothing")
  func ambiguous() {
    var click = Click()
    for host in 1...2 { click.list(.consumerDropped, host, at: 31) }
    #expect(click.scene.play(to: 45).operations.hidden.count == 1)
  }
}
