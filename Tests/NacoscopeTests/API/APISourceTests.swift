import Foundation
import JSON
import Outputs
import Synchronization
import TestSupport
import Testing

@Suite("A nacos:// source asks every node what it lists", .waits)
struct APISourceTests {
  private typealias Instance = MockCluster.Instance
  private static let check = "10.6.1.2:80 --expect offline"

  @Test(
    "no page and no namespace is missed", arguments: ["1.4.7", "2.5.1", "3.0.3"],
    Sweep.cases([200, 450], keeping: [450]))
  func pages(version: String, count: Int) throws {
    let instances =
      (0..<count).map { Instance(ip: "10.6.1.1", service: "s\($0)") }
      + ["test", "uncreated"].map { Instance(ip: "10.6.1.2", namespace: $0) }
    try MockCluster.with(version, instances) { cluster in
      let result = try cluster.run("analyze", "--brief --namespace uncreated")
      #expect(result.status == 0, "\(result.err)")
      #expect(result.out.contains("3 nodes agree about \(count + 2) instances"), "\(result.out)")
      #expect(cluster.requests.allSatisfy { $0.method == "GET" })
    }
  }

  @Test(
    "a lasting difference names the instance and the node",
    arguments: Sweep.cases(["1.4.7", "3.0.3"], every: 2))
  func difference(version: String) throws {
    try MockCluster.with(version) { cluster in
      cluster.change {
        $0.disable("10.6.1.2", on: [0, 1])
        $0.nodes[1][0].weight = 5
      }
      let status = try cluster.run("status")
      #expect(status.status == 1 && status.out.contains("disagree about 2"), "\(status.out)")
      let result = try cluster.run("analyze", "--format json")
      let all = try JSONValue(reading: result.out)["findings"]?.elements ?? []
      // 3.0.3 also gets a notice about a known bug of that release.
      let findings = all.filter { $0["rule"]?.string != "cluster-risk" }
      #expect(result.status == 1 && all.count - findings.count == (version == "3.0.3" ? 1 : 0))
      #expect(findings.map { $0["subject"]?["ip"]?.string } == ["10.6.1.2", "10.6.1.1"])
      #expect(
        findings.map { $0["nodes"]?["affected"]?[0]?.string }
          == [2, 1].map { cluster.addresses[$0] })
      try JSONLinesValidator.validate(
        result.out.replacing("\n", with: ""), "nacoscope.report-1.schema.json", lines: 1)
    }
  }

  @Test(
    "a page that does not arrive whole is read in small pages, and twice for a check", .fullRunOnly)
  func smallPages() throws {
    let instances =
      (0..<450).map { Instance(ip: "10.6.1.1", service: "s\($0)") } + [
        Instance(ip: "10.6.1.2", service: "z")
      ]
    try MockCluster.with(nodes: 1, instances) { cluster in
      cluster.change {
        $0.intercept = { request, _ in
          request.query["pageSize"] == "1000000"
            ? (200, String(repeating: " ", count: 65 << 20)) : nil
        }
      }
      let result = try cluster.run("status", Self.check)
      #expect(result.status == 1 && result.out.contains("10.6.1.2:80 in z"), "\(result.out)")
      #expect(cluster.requests.count { $0.query["pageNo"] == "3" } == 2)
    }
  }

  @Test(
    "a pass on 2.0 says that new subscribers get offline instances", arguments: ["2.0.4", "2.1.1"])
  func firstReply(version: String) throws {
    try MockCluster.with(version) { cluster in
      cluster.change { $0.disable("10.6.1.2") }
      let result = try cluster.run("status", Self.check)
      #expect(result.status == 0 && result.out.contains("new subscriber") == (version == "2.0.4"))
    }
  }

  @Test("a check on 3.x needs the count of services, and a denied counter does not end its wait")
  func counters() throws {
    try MockCluster.with("3.0.3") { cluster in
      cluster.change {
        $0.disable("10.6.1.2")
        $0.intercept = { request, _ in request.path.hasSuffix("/metrics") ? (403, "") : nil }
      }
      let result = try cluster.run("status", Self.check)
      #expect(result.status == 2 && result.out.contains("--only-namespace"), "\(result.out)")
      #expect(
        try cluster.run("status", Self.check + " --only-namespace public --settle 1s").status == 0)
    }
  }

  @Test("two given servers with the same address of their own give no pass")
  func twins() throws {
    try MockCluster.with(nodes: 2) { cluster in
      cluster.change {
        $0.disable("10.6.1.2", on: [0])
        $0.intercept = { request, _ in
          request.path.hasSuffix("/nodes")
            ? (200, #"{"code":200,"data":[{"address":"127.0.0.1:1"}]}"#)
            : request.path.hasSuffix("/state") ? (200, #"{"startup_mode":"standalone"}"#) : nil
        }
      }
      let result = try cluster.run("status", "nacos://\(cluster.addresses[1]) " + Self.check)
      #expect(result.status == 2 && result.out.contains("several servers"), "\(result.out)")
    }
  }

  @Test("a change that is under way is no disagreement")
  func transient() throws {
    try MockCluster.with { cluster in
      cluster.change {
        $0.disable("10.6.1.2", on: [0, 1])
        // By the second look the last node has followed, and the next change has begun.
        $0.intercept = { request, state in
          guard request.query["serviceName"] != nil else { return nil }
          state.disable("10.6.1.2")
          state.disable("10.6.1.1", on: [0])
          return nil
        }
      }
      let result = try cluster.run("status")
      #expect(result.status == 0 && result.out.contains("has just changed"), "\(result.out)")
    }
  }

  @Test("a single server is asked through the given address, not its own")
  func standalone() throws {
    try MockCluster.with(nodes: 1) { cluster in
      cluster.change {
        $0.disable("10.6.1.2", on: [0])
        $0.intercept = { request, _ in
          request.path.hasSuffix("/nodes")
            ? (200, #"{"code":200,"data":[{"address":"127.0.0.1:1"}]}"#) : nil
        }
      }
      let result = try cluster.run("status", Self.check)
      #expect(result.status == 0, "\(result.out)")
    }
  }

  @Test(
    "an answer that is no complete list never passes a check",
    arguments: Sweep.cases(
      [
        (0, "", "cannot connect"), (302, "", "redirect"), (503, "[]", "HTTP 503"),
        (200, "<html>", "not understood"), (200, #"{"code":500,"data":[]}"#, "not understood"),
        (200, #"[{"serviceName":"pay","groupName":"G"}]"#, "not understood"),
        (200, #"[{"serviceName":"pay","groupName":"G","clusterMap":{"A":{"ho"#, "not understood"),
      ], every: 3))
  func badAnswer(status: Int, body: String, reason: String) throws {
    try MockCluster.with { cluster in
      cluster.change {
        $0.disable("10.6.1.2")
        $0.intercept = { request, _ in request.node == 2 ? (status, body) : nil }
      }
      let result = try cluster.run("status", Self.check)
      #expect(result.status == 2 && result.out.contains(reason), "\(result.out)")
      #expect(result.out.contains("No usable answer from \(cluster.addresses[2])"))
      #expect(!cluster.requests.contains { $0.path == "/moved" })
    }
  }

  @Test(
    "an instance that has gone passes only if this run saw it",
    arguments: Sweep.cases(["2.5.1", "3.0.3"], every: 2))
  func departure(version: String) throws {
    let instances = [Instance(ip: "10.6.1.2"), Instance(ip: "10.6.1.3", service: "other")]
    try MockCluster.with(version, instances) { cluster in
      cluster.change {
        $0.intercept = { request, state in
          if request.query["serviceName"] != nil { state.nodes[request.node] = [instances[1]] }
          return nil
        }
      }
      let waited = try cluster.run("status", Self.check + " --timeout 50s --settle 2s")
      #expect(waited.status == 0, "\(waited.out)")
      let asked = cluster.requests.filter { $0.node == 1 && $0.query["serviceName"] != nil }
      #expect(asked.count > 1 && asked.allSatisfy { $0.query["serviceName"] == "pay" })
      #expect(zip(asked, asked.dropFirst()).allSatisfy { $1.at.timeIntervalSince($0.at) >= 1 })
      let late = try cluster.run("status", Self.check + " --timeout 10m")
      #expect(late.status == 2 && late.out.contains("No node has an instance"), "\(late.out)")
    }
  }

  @Test("a waiting check sees another Nacos cluster and another service of the address")
  func returns() throws {
    let others = [
      Instance(ip: "10.6.1.2", cluster: "west"), Instance(ip: "10.6.1.2", service: "b"),
    ]
    for other in others {
      try MockCluster.with { cluster in
        cluster.change {
          $0.intercept = { request, state in
            guard request.query["serviceName"] != nil else { return nil }
            state.nodes[request.node] = [Instance(ip: "10.6.1.2", isEnabled: false), other]
            return nil
          }
        }
        let result = try cluster.run("status", Self.check + " --timeout 6s")
        #expect(result.status == 1, "\(result.out)")
      }
    }
  }

  @Test(
    "the login is sent once, renewed in time and never shown",
    arguments: Sweep.cases(["2.2.3", "3.0.3"], every: 2))
  func login(version: String) throws {
    let password = #"p&ss "wörd"#
    try MockCluster.with(version) { cluster in
      cluster.change {
        $0.password = password
        $0.disable("10.6.1.2")
      }
      let without = try cluster.run("status", Self.check)
      #expect(without.status == 2 && without.out.contains("NACOS_PASSWORD"))
      let wrong = try cluster.run("status", Self.check + " --timeout 10m", password: "not-this")
      #expect(wrong.status == 2 && cluster.requests.count { $0.method == "POST" } == 1)
      #expect(try cluster.run("follow", password: "not-this").status == 2)
      let once = try cluster.run("status", Self.check, password: password)
      #expect(once.status == 0 && cluster.state.withLock(\.loginCount) == 1, "\(once.out)")
      cluster.change { $0.tokenSeconds = 2 }
      let long = try cluster.run(
        "status", Self.check + " --timeout 50s --settle 3s", password: password)
      #expect(long.status == 0 && cluster.state.withLock(\.loginCount) > 2, "\(long.out)")
      let texts = [wrong, once, long].map { $0.out + $0.err } + cluster.requests.map { "\($0)" }
      #expect(!texts.contains { $0.contains(/not-this|wörd|mock\.token/) })
    }
  }

  @Test(
    "wrong usage is refused before any request, without the password",
    arguments: [
      ["status", "nacos://ops:hunter2@127.0.0.1:1"], ["status", "nacos://127.0.0.1:1/a?b=hunter2"],
      ["status", "nacos://127.0.0.1:1", "--until", "5m"], ["trace", "pay", "nacos://127.0.0.1:1"],
      ["follow", "nacos://127.0.0.1:1", "--interval", "10ms"], ["status", ".", "--namespace", "a"],
      ["status", "nacos://127.0.0.1:1", "nacos+https://127.0.0.1:1"],
    ])
  func usage(words: [String]) throws {
    let result = try ToolRunner.run(words)
    #expect(result.status == 64 && !result.err.contains("hunter2"), "\(result.err)")
  }

  @Test("a cluster file can hold the address, and names the members")
  func clusterFile() throws {
    try MockCluster.with { cluster in
      try ScratchDirectory.with { folder in
        let file = folder.appendingPathComponent("pay.yml")
        let text = """
          name: pay-eu
          sources: ['\(cluster.source)']
          nodes:
            - {name: second, addresses: ['\(cluster.addresses[1])']}
            - {name: third, sources: ['nacos://\(cluster.addresses[2])']}
          """
        try Data(text.utf8).write(to: file)
        let out = try ToolRunner.run(["status", "--cluster", file.path, "--format", "json"]).out
        #expect(
          try JSONValue(reading: out)["nodes"]?.elements.map(\.string)
            == [cluster.addresses[0], "second", "third"])
      }
    }
  }

  @Test("an assistant may ask only the address that was given at the start")
  func assistant() throws {
    try MockCluster.with { cluster in
      let calls = ["{}", #"{"address":"nacos://\#(cluster.addresses[1])"}"#].map {
        #"{"jsonrpc":"2.0","id":1,"method":"tools/call","params":{"name":"status","arguments":\#($0)}}"#
      }
      let script = #"printf '%s\n' "$2" "$3" | "$0" mcp "$1""#
      let out = try ToolRunner.run(
        "/bin/sh", ["-c", script, ToolRunner.path, cluster.source] + calls
      )
      .out.split(separator: "\n")
      try #require(out.count == 2)
      #expect(out[0].contains("The nodes agree") && out[1].contains("only these addresses"))
    }
  }
}
