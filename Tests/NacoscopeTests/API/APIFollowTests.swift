import Foundation
import JSON
import Outputs
import TestSupport
import Testing

@Suite("follow alerts on a lasting disagreement between the nodes", .waits)
struct APIFollowTests {
  private func changes(_ file: URL) throws -> [String] {
    let text = (try? String(contentsOf: file, encoding: .utf8)) ?? ""
    // The last line may still be being written.
    return try text.split(separator: "\n", omittingEmptySubsequences: false).dropLast().map {
      line in
      let value = try JSONValue(reading: String(line))
      return [value["change"], value["rule"], value["subject"]?["ip"]].compactMap { $0?.string }
        .joined(separator: " ")
    }
  }

  /// Waits until the last node has answered this many more full reads.
  private func awaitReads(_ count: Int, _ cluster: MockCluster, _ tool: RunningTool) throws {
    func reads() -> Int {
      cluster.requests.count { $0.node == 2 && $0.query["withInstances"] != nil }
    }
    let goal = reads() + count
    try tool.wait { reads() >= goal }
  }

  @Test("once when it begins and once when it ends, also across a restart", .fullRunOnly)
  func lasting() throws {
    try ScratchDirectory.with { folder in
      let alerts = folder.appendingPathComponent("alerts")
      try MockCluster.with { cluster in
        let words = [
          "follow", cluster.source, "--interval", "1s", "--alert", "exec:cat >> \(alerts.path)",
          "--state", folder.appendingPathComponent("state").path,
        ]
        try RunningTool.with(words) { tool in
          try awaitReads(2, cluster, tool)
          cluster.change { $0.disable("10.6.1.2", on: [0, 1]) }
          try tool.wait { try !changes(alerts).isEmpty }
          try awaitReads(2, cluster, tool)
          #expect(try tool.lines().count { $0.contains("is still listed by") } > 0)
        }
        try RunningTool.with(words) { tool in
          try awaitReads(3, cluster, tool)
          // The others agree when the node that differs stops answering, but that ends nothing.
          cluster.change { $0.intercept = { request, _ in request.node == 2 ? (0, "") : nil } }
          try tool.wait { try tool.errorLines().contains { $0.contains("not connected") } }
          #expect(try changes(alerts) == ["new lists-differ 10.6.1.2"])
          cluster.change {
            $0.intercept = { _, _ in nil }
            $0.disable("10.6.1.2")
          }
          try tool.wait { try changes(alerts).count > 1 }
          try awaitReads(3, cluster, tool)
          let lines = try tool.lines()
          #expect(lines.count { $0.contains("healed") } == 1, "\(lines)")
        }
        #expect(try changes(alerts) == ["new", "healed"].map { $0 + " lists-differ 10.6.1.2" })
      }
    }
  }

  @Test("a slow read lengthens the interval")
  func slowRead() throws {
    try MockCluster.with(nodes: 1) { cluster in
      cluster.change {
        $0.intercept = { request, _ in
          if request.query["withInstances"] != nil { Thread.sleep(forTimeInterval: 0.4) }
          return nil
        }
      }
      try RunningTool.with(["follow", cluster.source, "--interval", "1s"]) { tool in
        func reads() -> [Date] {
          cluster.requests.filter { $0.query["withInstances"] != nil }.map(\.at)
        }
        try tool.wait { reads().count > 1 }
        #expect(reads()[1].timeIntervalSince(reads()[0]) >= 3.9)
      }
    }
  }

  @Test("40 instances that differ for one reason are one message, and 40 findings for programs")
  func manyInstances() throws {
    let instances = (1...40).map { MockCluster.Instance(ip: "10.6.1.\($0)", service: "s\($0 % 4)") }
    try ScratchDirectory.with { folder in
      let alerts = folder.appendingPathComponent("alerts")
      try MockCluster.with("2.5.1", instances) { cluster in
        let words = [
          "follow", cluster.source, "--interval", "1s", "--alert", "exec:cat >> \(alerts.path)",
        ]
        try RunningTool.with(words) { tool in
          func messages() throws -> [Substring] {
            try tool.lines().filter { $0.contains("CRITICAL") || $0.contains("WARNING") }
          }
          try awaitReads(1, cluster, tool)
          // The last node misses 30 deregistrations, and a moment later 10 registrations.
          cluster.change { for node in 0...1 { $0.nodes[node].removeFirst(30) } }
          try awaitReads(2, cluster, tool)
          cluster.change { $0.nodes[2].removeLast(10) }
          try tool.wait { try changes(alerts).count == 40 }
          #expect(try changes(alerts).count == 40)
          #expect(try messages().count == 1)
          #expect(try !tool.lines().contains { $0.contains("restarting") })
          cluster.change { $0.nodes[2] = $0.nodes[0] }
          try tool.wait { try messages().count > 1 }
          let all = try messages()
          let title = "The instance lists of \(cluster.addresses[2]) differ"
          #expect(all.count == 2 && all.allSatisfy { $0.contains(title) }, "\(all)")
          #expect(all.last?.contains("healed at") == true)
          let harm = try tool.lines().drop { !$0.contains("healed at") }.dropFirst().first
          #expect(harm?.contains("30 stopped or offline instances stayed listed") == true)
          #expect(harm?.contains("10 running instances were missing") == true)
        }
      }
    }
  }

  @Test("not for a difference of 2 s")
  func brief() throws {
    try MockCluster.with { cluster in
      try RunningTool.with(["follow", cluster.source, "--interval", "1s", "--format", "jsonl"]) {
        tool in
        try awaitReads(2, cluster, tool)
        cluster.change { state in
          let start = state.requests.count
          // The 2 s begin with a read, so that this read sees the difference.
          state.intercept = { request, state in
            guard let first = state.requests[start...].first(where: { $0.path.hasSuffix("/nodes") })
            else { return nil }
            state.disable(
              "10.6.1.2", on: request.at.timeIntervalSince(first.at) < 2 ? [0] : [0, 1, 2])
            return nil
          }
        }
        try awaitReads(5, cluster, tool)
        // The release has known bugs, which is a notice of its own.
        let lines = try tool.lines().filter { !$0.contains("cluster-risk") }
        #expect(lines.isEmpty && tool.status == nil, "\(lines)")
      }
    }
  }
}
