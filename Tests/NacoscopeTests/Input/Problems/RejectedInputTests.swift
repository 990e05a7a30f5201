import Foundation
import Outputs
import Testing

@Suite("Mixed nodes and unread timestamps give neither tasks nor an all-clear")
struct RejectedInputTests {
  private func expectRejected(_ saved: SavedLogs, because reason: String) throws {
    let answer = try ToolRunner.run(["--brief", saved.folder.path])
    #expect(answer.status == 2 && answer.err.contains(reason), "\(answer.err)")
    #expect(answer.out.contains("No result"), "\(answer.out)")
  }

  /// A raft log with one line for each time and host.
  private func raftLog(_ lines: [(time: String, host: String)]) -> String {
    lines.map {
      "2025-03-04 09:\($0.time),200 INFO Node <nacos_config/\($0.host):7848> term 2 start preVote.\n"
    }.joined()
  }

  @Test("one log of three nodes, merged by time", arguments: ["naming-server", "protocol-distro"])
  func merged(log: String) throws {
    try SavedLogs.with { saved in
      let records = saved.logs.filter { $0.path.contains(log) }.flatMap(\.records)
      try saved.write(records.map(\.text).sorted().joined(), to: "\(log).log")
      try expectRejected(saved, because: "several nodes")
    }
  }

  @Test("two nodes share a log directory, also when it is followed")
  func sharedDirectory() throws {
    try SavedLogs.with { saved in
      let text = raftLog([("00:01", "east"), ("00:02", "west"), ("00:04", "east")])
      try saved.write(text, to: "alipay-jraft.log")
      try expectRejected(saved, because: "several nodes")
      let script = #"timeout 60 "$0" follow - < "$1/alipay-jraft.log""#
      let followed = try ToolRunner.run(
        "/bin/sh", ["-c", script, ToolRunner.path, saved.folder.path])
      #expect(followed.status == 2 && followed.err.contains("several nodes"), "\(followed.err)")
    }
  }

  @Test("a node that changes its address at each restart is not mixed")
  func changedAddress() throws {
    try SavedLogs.with { saved in
      let text = raftLog([
        ("00:01", "10.1.0.4"), ("00:20", "10.1.0.9"), ("00:41", "10.1.0.4"), ("01:00", "10.1.0.7"),
      ])
      try saved.write(text, to: "alipay-jraft.log")
      let report = saved.report
      #expect(report.nodes.count == 1 && report.inputProblems.isEmpty)
    }
  }

  @Test("most lines have an unknown prefix")
  func unknownPrefix() throws {
    try SavedLogs.with { saved in
      let lines = (10..<60).map {
        "rack seven => 2025-03-04 09:00:\($0),200 ERROR java.lang.OutOfMemoryError: Metaspace\n"
      }
      let first = "2025-03-04 09:00:01,200 INFO Nacos started successfully in cluster mode.\n"
      try saved.write(first + lines.joined(), to: "nacos.log")
      try expectRejected(saved, because: "timestamps could not be read")
    }
  }
}
