import Foundation
import JSON
import Outputs
import Testing

@Suite("--cluster names a cluster and its nodes")
struct ClusterFileTests {
  /// Runs the program on a fixture with `yaml` as its cluster file; `DIR` in `words` stands for the fixture directory.
  private func analyze(_ yaml: String, _ words: [String] = []) throws -> ToolRunner.ProcessResult {
    try Fixture("heartbeat-after-offline").withCopy { folder in
      let file = folder.appendingPathComponent("cluster.yml")
      try Data(yaml.utf8).write(to: file)
      let words = ["--cluster", file.path, "--fail-on", "never"] + words
      return try ToolRunner.run(words.map { $0.replacing("DIR", with: folder.path) })
    }
  }

  private let three = """
    name: pay-eu
    zone: +08:00
    nodes:
      - {name: a, sources: node1, addresses: [10.9.9.9:8848]}
      - {name: b, sources: [node2]}
      - {name: c, sources: node3}
    """

  @Test("the report equals that for sources on the command line, plus the cluster name")
  func same() throws {
    let named = try analyze(three, ["--format", "json"])
    #expect(named.status == 0 && named.err.isEmpty, "\(named.err)")
    let document = try JSONValue(reading: named.out)
    #expect(document["cluster"]?.string == "pay-eu")
    #expect(document["nodes"]?.elements.compactMap { $0["id"]?.string } == ["a", "b", "c"])
    #expect(document["nodes"]?[0]?["zone"]?[0]?["basis"]?.string == "option")
    // Addresses from the logs take precedence over the file.
    #expect(document["nodes"]?[0]?["addresses"]?[0]?.string == "10.77.0.1:8848")
    try Fixture("heartbeat-after-offline").withCopy { folder in
      let typed = try ToolRunner.run(
        ["--format", "json", "--zone", "+08:00"]
          + ["a=node1", "b=node2", "c=node3"].map { $0.replacing("=", with: "=\(folder.path)/") })
      let other = try JSONValue(reading: typed.out)
      for key in ["nodes", "findings", "operations", "open", "timelines", "sync"] {
        #expect(document[key] == other[key], "\(key)")
      }
    }
    #expect(try analyze(three, ["--brief"]).out.contains(" · pay-eu · "))
  }

  @Test("the file supplies missing addresses, and --zone still applies")
  func rest() throws {
    let yaml =
      "name: x\nnodes: [{name: a, sources: node1/naming-server.log, addresses: 10.9.9.9:8848}]"
    let document = try JSONValue(
      reading: try analyze(yaml, ["--format", "json", "--zone", "a=+02:00"]).out)
    #expect(document["nodes"]?[0]?["addresses"]?[0]?.string == "10.9.9.9:8848")
    #expect(document["nodes"]?[0]?["zone"]?[0]?["offset"]?.string == "+02:00")
  }

  @Test(
    "errors in the file are reported with their location",
    arguments: [
      ("nodes: []", "cluster.yml:1:1: the key 'name' is missing"),
      ("name: x", "cluster.yml:1:1: the key 'nodes' must be a list"),
      ("name: x\nnodes:\n  - name: a", "cluster.yml:3:5: the key 'sources' is missing"),
      ("name: x\nnodes:\n  - {name: a, source: b}", "did you mean 'sources'?"),
      (
        "name: x\nnodes:\n  - {name: a, sources: b}\n  - {name: a, sources: c}",
        "cluster.yml:4:5: two nodes have the name 'a'"
      ),
      (
        "name: x\nzone: Asia/Shangai\nnodes: [{name: a, sources: b}]",
        "did you mean 'Asia/Shanghai'?"
      ),
    ])
  func wrong(_ yaml: String, _ says: String) throws {
    let answer = try analyze(yaml)
    #expect(answer.status == 64 && answer.err.contains(says), "\(answer.err)")
  }

  @Test("an output cannot overwrite a source listed in the file")
  func places() throws {
    let yaml = "name: x\nnodes: [{name: a, sources: new.md}]"
    let answer = try analyze(yaml, ["-o", "DIR/new.md"])
    #expect(answer.status == 64 && answer.err.contains("is one of the inputs"), "\(answer.err)")
  }
}
