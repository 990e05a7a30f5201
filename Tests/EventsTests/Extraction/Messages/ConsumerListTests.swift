import Cluster
import Events
import Primitives
import Scenarios
import Testing

@Suite("The lists and connections of a consumer, from its log lines")
struct ConsumerListTests {
  /// One application, whose lines are a second apart, beside one server.
  private struct Consumer {
    let state: ClusterState
    let node: NodeID
    var lists: ConsumerLists { state.consumers }

    /// `providers` are the namespace and IP address of each instance of `stock` that the server logged.
    init(_ lines: [String], providers: [(String, String)] = [], copies: Int = 1) {
      let text = lines.enumerated().map { index, line in
        "2025-02-03 10:\(10 + index / 50):\(10 + index % 50).000 INFO [main :c.a.n.c.naming] \(line)\n"
      }
      let read = ExtractionHarness(text.joined(), .client)
      state = ClusterState(
        nodeCount: 1, nodeNames: Scenario().play(to: 0).nodeNames, names: read.names)
      node = state.addApplication()
      for (namespace, ip) in providers {
        var event = Event.placeholder
        (event.kind, event.node) = (.clientChange, NodeID(1))
        event.service = read.names.service(namespace: namespace, group: "SHOP", name: "stock")
        event.client = read.names.client("1738577400000_\(ip)_4711")
        state.observe(&event)
      }
      for var event in read.events.flatMap({ Array(repeating: $0, count: copies) }) {
        event.node = node
        state.observeApplication(&event)
      }
    }

    var list: HeldList? { lists.services(of: node).first.flatMap { lists.list(of: node, $0) } }

    /// Each period as its last address byte and its first and last line.
    var periods: [String] {
      (list?.periods ?? []).map {
        let host = state.names.text(state.names.ip($0.instance)).dropFirst(7)
        let from = $0.isFromBefore ? "" : "\($0.from.ref.line)"
        let until = $0.until.map { "\($0.ref.line)" } ?? ""
        return "\(host): \(from)-\(until)\($0.isHealthy ? "" : " unhealthy")"
      }
    }
  }

  private func line(_ verb: String, _ hosts: [Int], healthy: Bool = true, cluster: String? = nil)
    -> String
  {
    let json = hosts.map {
      #"{"ip":"10.5.0.\#($0)","port":7001,"weight":1.0,"healthy":\#(healthy),"#
        + #""clusterName":"\#(cluster ?? "DEFAULT")","metadata":{"ip":"1.1.1.1"}}"#
    }
    return "\(verb) ips\(verb == "current" ? ":" : "")(\(hosts.count)) service: SHOP@@stock"
      + "\(cluster.map { "@@" + $0 } ?? "") -> [\(json.joined(separator: ","))]"
  }

  @Test("Every instance of every kind of line counts once", arguments: [1, 2])
  func changes(copies: Int) {
    let consumer = Consumer(
      [
        line("init new", [1, 2]), line("current", [1, 2]), line("new", [3]),
        line("removed", [1, 2]), line("modified", [3], healthy: false),
        line("current", [3], healthy: false),
      ], copies: copies)
    #expect(consumer.periods == ["1: 1-4", "2: 1-4", "3: 3-5", "3: 5- unhealthy"])
    #expect(consumer.list?.isComplete == true)
  }

  @Test("A log that begins late shows the instances that were held before")
  func lateLog() {
    let consumer = Consumer([line("removed", [1]), line("current", [2]), line("current", [])])
    #expect(consumer.periods == ["1: -1", "2: -3"])
  }

  @Test("A list that is cut anywhere neither drops nor invents an instance")
  func truncated() {
    let whole = line("current", [1, 22])
    let cuts = (40..<whole.count).map { String(whole.prefix($0)) }
    let consumer = Consumer([whole] + cuts)
    #expect(consumer.periods == ["1: -", "22: -"] && consumer.list?.isComplete == true)
    let partial = Consumer([String(whole.prefix(90))])
    #expect(partial.periods == ["1: -"] && partial.list?.isComplete == false)
  }

  @Test("The list of one cluster leaves the others alone")
  func clusters() {
    let consumer = Consumer([
      line("current", [1], cluster: "east"), line("current", [2], cluster: "west"),
      line("current", [], cluster: "east"),
    ])
    #expect(consumer.periods == ["1: -3", "2: 2-"])
  }

  @Test("A shutdown ends the periods without dropping the instances")
  func restart() {
    let lines = [
      line("new", [1, 2]), "com.alibaba.nacos.client.naming.core.HostReactor do shutdown begin",
    ]
    let stopped = Consumer(lines)
    #expect(stopped.list?.periods.map(\.end) == [.consumerStopped, .consumerStopped])
    #expect(stopped.lists.stopped(stopped.node) != nil)
    let again = Consumer(lines + [line("current", [2])])
    #expect(again.periods == ["1: 1-2", "2: 1-2", "2: 3-"])
    #expect(again.lists.stopped(again.node) == nil)
  }

  @Test("The history of a list is limited, and keeps what is still held")
  func limit() {
    let churn = (0..<600).flatMap { _ in [line("new", [2]), line("removed", [2])] }
    let periods = Consumer([line("new", [1])] + churn).periods
    #expect(periods.count < 520 && periods.first == "1: 1-" && periods.last == "2: 1200-1201")
  }

  @Test("The namespace comes from the providers' addresses or the application's registration")
  func namespace() {
    func namespaces(_ lines: [String], _ providers: [(String, String)]) -> [String] {
      let consumer = Consumer(lines, providers: providers)
      return consumer.lists.services(of: consumer.node).map(consumer.state.names.namespace)
    }
    let lists = [line("current", []), line("new", [2])]
    #expect(namespaces(lists, [("public", "10.5.0.1"), ("qa", "10.5.0.2")]) == ["qa"])
    let registers =
      "[REGISTER-SERVICE] dev registering service till with instance Instance{instanceId='null', ip='10.5.1.1', port=80}"
    #expect(namespaces([registers] + lists, [("dev", "10.5.0.2"), ("qa", "10.5.0.2")]) == ["dev"])
    #expect(namespaces([registers] + lists, [("dubbo", "10.5.0.2")]) == ["dubbo"])
    #expect(namespaces(lists, []) == ["public"])
    let subscribes = "[GRPC-SUBSCRIBE] qa service:stock, group:SHOP, cluster: "
    #expect(namespaces([subscribes] + lists, [("public", "10.5.0.2")]) == ["qa"])
  }

  @Test("A list supplies a port only for its own group")
  func ports() {
    let ports = Consumer([line("current", [1])]).state.ports
    #expect(
      ports.port(namespace: "public", group: "SHOP", service: "stock", ip: "10.5.0.1") == 7001)
    #expect(ports.port(namespace: "public", group: "LAB", service: "stock", ip: "10.5.0.1") == nil)
  }

  @Test("Only the naming connection counts")
  func connections() throws {
    func connects(_ client: String, _ node: Int) -> String {
      "[\(client)] Success to connect a server [\(Scenario.address(node))], connectionId = 1738577410000_10.5.1.1_\(node)"
    }
    func loses(_ client: String) -> String {
      "[\(client)] Try to reconnect to a new server, server is  not appointed"
    }
    let consumer = Consumer([
      connects("a1", 1), connects("b2_config-0", 2), loses("b2_config-0"), loses("a1"),
      connects("b2_config-0", 2), connects("a1", 3),
    ])
    let outage = try #require(consumer.lists.disconnections(of: consumer.node).first)
    #expect(outage.from.ref.line == 4 && outage.until?.ref.line == 6)
    #expect(consumer.lists.node(usedBy: consumer.node, at: outage.from.at) == NodeID(1))
    #expect(consumer.lists.node(usedBy: consumer.node, at: outage.from.at + 5_000) == NodeID(3))
    #expect(consumer.state.names.text(consumer.lists.host(of: consumer.node)) == "10.5.1.1")
  }

  @Test("A 1.x client is disconnected from a failed poll until it hears from a node")
  func polls() throws {
    let fails = "[NA] failed to update serviceName: SHOP@@stock"
    let consumer = Consumer([fails, fails, "received push data: {} from /10.77.0.2"])
    let outage = try #require(consumer.lists.disconnections(of: consumer.node).first)
    #expect(outage.from.ref.line == 1 && outage.until?.ref.line == 3)
    #expect(consumer.lists.node(usedBy: consumer.node, at: outage.from.at + 5_000) == NodeID(2))
  }
}
