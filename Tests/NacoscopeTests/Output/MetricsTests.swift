import Foundation
import Testing

@Suite("Metrics count the instances of real clusters")
struct MetricsTests {
  private func metrics(_ fixture: String, _ words: [String] = []) throws -> String {
    let fixture = Fixture(fixture)
    let nodes = fixture.nodes.map { fixture.directory.appendingPathComponent($0).path }
    return try ToolRunner.run(nodes + ["--format", "prom"] + words).out
  }

  /// The values of the series of a metric whose line contains `label`, in the order of the file.
  private func values(_ name: String, _ label: String = "{", in text: String) -> [Double] {
    text.split(separator: "\n").filter { $0.hasPrefix("nacoscope_\(name)") && $0.contains(label) }
      .compactMap { $0.split(separator: " ").last.flatMap { Double($0) } }
  }

  // In the second, no line names the instance, and node2 has pushed no list.
  @Test(
    "a node that still lists an offline instance",
    arguments: [
      ("clicked-node-behind-1.4.7", [2.0, 2, 3]), ("clicked-node-behind-3.0.3", [2, 3]),
    ])
  func lag(fixture: String, listed: [Double]) throws {
    let text = try metrics(fixture)
    #expect(values("instances", "\"orders\"", in: text) == listed)
    #expect(values("disagreeing", "\"orders\"", in: text) == [1])
    #expect(values("disagreeing", in: text).reduce(0, +) == 1)
    #expect(values("sync_lag", in: text).map { $0 > 10 } == [false, false, true])
    #expect(values("tasks", "critical", in: text) == [2])
  }

  @Test("instances that registered before the logs count, and a finished lag does not")
  func longRunning() throws {
    let text = try metrics("long-running")
    #expect(values("instances", "\"feed-web\"", in: text) == [4, 4, 4])
    #expect(Set(values("disagreeing", in: text)) == [0])
  }

  @Test("--service leaves out the other services") func narrowed() throws {
    let text = try metrics("clicked-node-behind-1.4.7", ["--service", "orders"])
    #expect(values("instances", in: text) == [2, 2, 3])
  }

  @Test("writing metrics changes no other output") func otherOutputs() throws {
    try ScratchDirectory.with { folder in
      let logs = Fixture("clicked-node-behind-3.0.3").directory.path
      for format in ["md", "json"] {
        let words = [logs, "--format", format, "-o", "-"]
        let alone = try ToolRunner.run(words).out
        let beside = try ToolRunner.run(words + ["-o", folder.path + "/n.prom"]).out
        #expect(alone.contains("orders") && alone == beside)
      }
      #expect(Fixture.names(in: folder) == ["n.prom"])
    }
  }

  @Test("follow takes the numbers from the answers of the nodes") func answers() throws {
    try ScratchDirectory.with { folder in
      let file = folder.appendingPathComponent("n.prom")
      func text() -> String { (try? String(contentsOf: file, encoding: .utf8)) ?? "" }
      try MockCluster.with { cluster in
        cluster.change { $0.disable("10.6.1.2", on: [0, 1]) }
        try RunningTool.with(["follow", cluster.source, "--interval", "1s", "-o", file.path]) {
          try $0.wait { values("disagreeing", in: text()) == [1] }
          #expect(values("disagreeing", in: text()) == [1])
          #expect(values("instances", "\"pay\"", in: text()) == [1, 1, 2])
          #expect(values("readable", " ", in: text()) == [3])
          cluster.change { $0.intercept = { _, _ in (0, "") } }
          try $0.wait { values("readable", " ", in: text()) == [0] }
          #expect(values("readable", " ", in: text()) == [0])
        }
      }
    }
  }

  @Test("follow rewrites the file while the logs are silent", .waits) func silence() throws {
    try ScratchDirectory.with { folder in
      let file = folder.appendingPathComponent("n.prom")
      func time() -> Double? {
        values("updated", " ", in: (try? String(contentsOf: file, encoding: .utf8)) ?? "").first
      }
      let logs = Fixture("healthy-1.4.1").directory.path
      try RunningTool.with(["follow", logs, "-o", file.path]) { tool in
        try tool.wait { time() != nil }
        // Later than the reports that follow the last line.
        let goal = try #require(time()) + 14
        try tool.wait { time() ?? 0 >= goal }
        #expect(time() ?? 0 >= goal)
      }
    }
  }
}
