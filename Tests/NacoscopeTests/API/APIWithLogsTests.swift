import Foundation
import JSON
import Primitives
import TestSupport
import Testing

@testable import Diagnosis
@testable import Outputs

@Suite("The answers of the nodes and their logs give one result")
struct APIWithLogsTests {
  /// The sources that tie each member to the logs of the same number.
  private func sources(_ cluster: MockCluster) -> String {
    zip(ClusterLogs.nodes, cluster.addresses).map { "\($0)=nacos://\($1)" }.joined(separator: " ")
  }

  private func states(_ out: String) throws -> [String: [String]] {
    let rows = try JSONValue(reading: out)["instances"]?.elements ?? []
    return Dictionary(
      uniqueKeysWithValues: rows.map { row in
        let cells = ClusterLogs.nodes.compactMap { row["nodes"]?[$0]?["state"]?.string }
        return (row["address"]?.string ?? "", cells)
      })
  }

  @Test("answers give ports, add untouched instances, and replace the address of a proxy")
  func merged() throws {
    var logs = ClusterLogs()
    for ip in ["10.6.1.1", "10.6.1.2", "10.6.9.1"] { logs.register(ip, at: 20) }
    logs.disconnect("10.6.1.2", connectedAt: 20, at: 60)
    try MockCluster.with("2.5.1", [.init(ip: "10.6.1.1"), .init(ip: "10.6.1.7")]) { cluster in
      let out = try logs.run("status", sources(cluster) + " --all --format json").out
      #expect(try JSONValue(reading: out)["nodes"]?.elements.map(\.string) == ClusterLogs.nodes)
      let (online, gone) = (["online", "online", "online"], ["gone", "gone", "gone"])
      #expect(try states(out) == ["10.6.1.1:80": online, "10.6.1.7:80": online, "10.6.1.2": gone])
      for (address, status) in [("10.6.1.2", 0), ("10.6.1.7", 1), ("10.6.9.1", 2)] {
        let result = try logs.run("status", sources(cluster) + " \(address) --expect offline")
        #expect(result.status == status, "\(address): \(result.out)")
      }
      // These logs are old, so they do not show that the state has lasted until now.
      let settled = try logs.run(
        "status", sources(cluster) + " 10.6.1.2 --expect offline --settle 9s")
      #expect(settled.status == 1, "\(settled.out)")
    }
  }

  @Test("an answer overrules the logs, and a consumer still counts")
  func overruled() throws {
    let check = " 10.6.1.2:80 --expect offline"
    try MockCluster.with("2.5.1", [.init(ip: "10.6.1.1")]) { cluster in
      let kept = try ClusterLogs.departure(seenBy: .java, isDropped: false)
        .run("status", sources(cluster) + check)
      #expect(kept.status == 1 && kept.out.contains("app-cart still lists"), "\(kept.out)")
      cluster.change { $0.nodes[2].append(.init(ip: "10.6.1.2")) }
      let stale = try ClusterLogs.departure(seenBy: .java, isDropped: true)
        .run("status", sources(cluster) + check)
      #expect(stale.status == 1 && stale.out.contains("node3 still lists"), "\(stale.out)")
    }
  }

  @Test("the namespaces of the logs are read, and logs of no member prevent a pass")
  func otherLogs() throws {
    var logs = ClusterLogs()
    logs.request(
      "POST", "instance?namespaceId=uncreated&serviceName=pay&ip=10.6.1.5&port=80", at: 30)
    let instance = MockCluster.Instance(ip: "10.6.1.6", namespace: "uncreated", isEnabled: false)
    try MockCluster.with("2.5.1", [instance]) { cluster in
      #expect(try logs.run("status", sources(cluster) + " 10.6.1.6 --expect offline").status == 0)
      let unmatched = try logs.run("status", cluster.source + " 10.6.1.6 --expect offline")
      #expect(unmatched.status == 2 && unmatched.out.contains("match no member"))
    }
  }

  @Test("a member is found by its address, by its pod name or by elimination")
  func names() {
    func node(_ id: InputText, _ addresses: InputText...) -> Facts.Node {
      var node = Facts.Node()
      (node.id, node.addresses) = (id, addresses)
      return node
    }
    let addresses = ["10.0.0.1:8848", "nacos-1.nacos.svc:8848", "10.0.0.3:8848"]
    let members = addresses.map { Registry.Member(address: $0, version: nil) }
    let known = [node("a", "10.0.0.1:8848"), node("nacos-1")]
    let names = MemberNames(members, servers: known + [node("c")])
    #expect(addresses.map { names[$0] } == ["a", "nacos-1", "c"])
    #expect(MemberNames(members, servers: known + [node("c", "10.9.9.9")]).unmatched.count == 1)
    #expect(MemberNames(members, servers: [node("b"), node("c")]).unmatched.count == 2)
  }

  @Test("its own reads in an access log are no events, but its name hides no write")
  func ownRequests() throws {
    func events(_ agent: String, _ requests: [String]) throws -> Int {
      var logs = ClusterLogs()
      for request in requests {
        logs.add(
          "node1/access_log.2026-03-02.log", at: 50,
          #"10.6.9.9 - - [02/Mar/2026:09:00:50 +0800] "\#(request) HTTP/1.1" 200 2 1 \#(agent) -"#)
      }
      return try logs.run("events", "--routine").out.split(separator: "\n").count
    }
    let reads = [
      "GET /nacos/v1/ns/catalog/instances?serviceName=pay&clusterName=DEFAULT",
      "GET /nacos/v3/admin/ns/instance/list?serviceName=pay&clusterName=DEFAULT",
    ]
    let none = try events("curl", [])
    #expect(try [events("nacoscope", reads), events("curl", reads)] == [none, none + 2])
    let write = "PUT /nacos/v1/ns/instance?serviceName=pay&ip=10.6.1.1&port=80&enabled=false"
    #expect(try events("nacoscope", [write]) == none + 1)
  }

  @Test("an archive gives the same result later", arguments: Sweep.cases([true, false], every: 2))
  func archive(withLogs: Bool) throws {
    let logs = ClusterLogs.departure(seenBy: .java, isDropped: true)
    try ScratchDirectory.with { folder in
      let file = folder.appendingPathComponent("all.tar.gz").path
      var live = ""
      try MockCluster.with { cluster in
        cluster.change { $0.disable("10.6.1.1", on: [0, 1]) }
        func run(_ command: String, _ words: String) throws -> ToolRunner.ProcessResult {
          try withLogs
            ? logs.run(command, sources(cluster) + " " + words)
            : ToolRunner.run(
              [command] + "\(sources(cluster)) \(words)".split(separator: " ").map(String.init))
        }
        #expect(try run("collect", "-o \(file)").status == 0)
        live = try run("status", "--all --format json").out
      }
      let stored = try ToolRunner.run(["status", file, "--all", "--format", "json"])
      #expect(stored.status == 1, "\(stored.err)")
      #expect(try states(stored.out) == states(live))
      #expect(try states(live)["10.6.1.1:80"] == ["offline", "offline", "online"])
      let answer = try ToolRunner.run([file, "--brief", "--format", "json"])
      #expect(
        answer.status == 1 && answer.out.contains("is still listed by node3"), "\(answer.out)")
      let json = try ToolRunner.run("/bin/tar", ["xzOf", file, "registry.json"]).out
      #expect(!json.contains("metadata-secret"))
      try JSONLinesValidator.validate(
        json.replacing("\n", with: ""), "nacoscope.registry-1.schema.json", lines: 1)
      let cut = folder.appendingPathComponent("registry.json")
      try Data(json.utf8.dropLast(30)).write(to: cut)
      #expect(try ToolRunner.run(["status", cut.path]).status == 2)
    }
  }

  @Test("where the logs leave a state unknown, status suggests the source")
  func suggestion() throws {
    let out = try ClusterLogs().run("status", "10.6.1.9 --expect offline").out
    #expect(out.contains("add the source nacos://"), "\(out)")
  }
}
