import Foundation
import Input
import Outputs
import Testing

@testable import Pipeline

@Suite("Logs of a cluster whose members changed")
struct ChangedMembersTests {
  private func addresses(_ members: ClosedRange<Int>) -> [String] {
    members.map { "10.77.0.\($0):8848" }
  }

  /// Writes a node whose members change at 07:30, if `new` differs.
  private func write(
    _ node: Int, _ old: ClosedRange<Int>, _ new: ClosedRange<Int>, to folder: URL
  ) throws {
    func healthy(_ minute: Int, _ now: ClosedRange<Int>) -> String {
      let (old, new) = (
        addresses(old).joined(separator: ", "), addresses(now).joined(separator: ", ")
      )
      return "2026-11-23 07:\(minute):00,005 INFO [NACOS-DISTRO] healthy server list changed, "
        + "old: [\(old)], new: [\(new)]\n\n"
    }
    var files = ["naming-server.log": healthy(10 + node, old)]
    files["conf/cluster.conf"] =
      "#2026-11-23T07:\(old == new ? "00" : "30"):00.001\n" + addresses(new).joined(separator: "\n")
    if old != new {
      let members = new.map {
        "Member{ip='10.77.0.\($0)', port=8848, state=UP, extendInfo={raftMetaData={leader=10.77.0.\($0):7848}}}"
      }
      files["naming-server.log"]? += healthy(30, new)
      files["nacos-cluster.log"] =
        "2026-11-23 07:30:00,000 INFO [serverlist] changed to : [\(members.joined(separator: ", "))]\n\n"
    }
    for (path, text) in files {
      let file = folder.appendingPathComponent("node\(node)/\(path)")
      try FileManager.default.createDirectory(
        at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
      try Data(text.utf8).write(to: file)
    }
  }

  @Test("nodes that left belong to the cluster, and are not misconfigured")
  func scaleIn() throws {
    try ScratchDirectory.with { folder in
      for node in 1...5 { try write(node, 1...5, node > 3 ? 1...5 : 1...3, to: folder) }
      let report = Analysis().report([folder])
      #expect(report.nodes.count == 5 && report.inputProblems.isEmpty)
      #expect(!report.findings.contains { $0.rule == "cluster-misconfigured" })
    }
  }

  @Test("nodes that were never members together are two clusters")
  func separate() throws {
    try ScratchDirectory.with { folder in
      for node in 1...5 {
        try write(node, node > 3 ? 4...6 : 1...3, node > 3 ? 4...5 : 1...3, to: folder)
      }
      let report = Analysis().report([folder])
      #expect(report.nodes.count == 3 && report.clusters.count == 2)
    }
  }

  @Test(
    "the logs give the first members, not the final cluster.conf", arguments: [1...2, 1...3, 1...5])
  func initial(_ old: ClosedRange<Int>) throws {
    try ScratchDirectory.with { folder in
      try write(1, old, 1...3, to: folder)
      var plan = RunOptions()
      plan.sources = [SourceArgument(folder.appendingPathComponent("node1").path)]
      let nodes = BatchRun(plan, Analysis.patterns).discovery.nodes
      #expect(
        TimelineSetup(plan, nodes, Analysis.patterns.patterns).initialMembers == [addresses(old)])
      // A run that begins after the change does not see it.
      #expect(
        TimelineSetup(plan, nodes, Analysis.patterns.patterns, begins: ["node1": .max])
          .initialMembers == [addresses(1...3)])
    }
  }
}
