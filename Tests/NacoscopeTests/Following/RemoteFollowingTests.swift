import Foundation
import JSON
import Outputs
import TestSupport
import Testing

/// Three containers with the logs of a fixture, behind stand-ins for `docker` and `kubectl`.
private struct FakeContainers {
  static let fixture = Fixture("clicked-node-behind")
  let folder: URL

  private static let program = #"""
    [ "$1" = get ] && exec cat "$HOSTS/pods"
    while [ "$1" != sh ]; do [ "$1" = -- ] || name=$1; shift; done
    [ -e "$HOSTS/$name.down" ] && { echo 'no route to host' >&2; exit 1; }
    exec "$1" "$2" "$3" "$4" "$HOSTS/$name${5#/home/nacos}" "$6"
    """#

  static func with(_ body: (FakeContainers) throws -> Void) throws {
    try ScratchDirectory.with { folder in
      let containers = FakeContainers(folder: folder)
      try ShellScript.write(program, to: containers.path("docker"))
      try containers.shell(
        """
        cp docker kubectl; mkdir tmp
        for n in node1 node2 node3; do
          mkdir $n; cp -r '\(fixture.directory.path)'/$n $n/logs; echo pod/$n >>pods
        done
        """)
      try body(containers)
      #expect(try FileManager.default.contentsOfDirectory(atPath: containers.path("tmp")) == [])
    }
  }

  func path(_ name: String) -> String { folder.appendingPathComponent(name).path }

  func shell(_ command: String) throws {
    #expect(try ToolRunner.run("/bin/sh", ["-ec", "cd '\(folder.path)'; \(command)"]).status == 0)
  }

  var environment: [String: String] {
    ["PATH": "\(folder.path):/usr/bin:/bin", "HOSTS": folder.path, "TMPDIR": path("tmp")]
  }

  func run(_ words: [String]) throws -> ToolRunner.ProcessResult {
    try ToolRunner.run(
      "/usr/bin/env", environment.map { "\($0)=\($1)" } + [ToolRunner.path] + words)
  }
}

@Suite("Following remote sources", .waits)
struct RemoteFollowingTests {
  private static let pods = "k8s://prod/node*"
  private static let check = ["status", pods, "10.77.0.112", "--expect", "offline", "--timeout"]

  private func values(_ key: String, in list: String, of report: String) throws -> [String] {
    try (JSONValue(reading: report)[list]?.elements ?? []).compactMap { $0[key]?.string }
  }

  @Test("remote and local sources give the findings and file names of analyze")
  func mixed() throws {
    try FakeContainers.with { containers in
      try containers.shell(
        "printf 'name: prod\\nnodes:\\n  - {name: node2, sources: \"k8s://prod/node2\"}\\n' >cluster.yml"
      )
      let sources = [
        "docker://node1", containers.path("node3"), "--cluster", containers.path("cluster.yml"),
      ]
      let file = containers.path("report.json")
      _ = try containers.run(["follow", "--until-idle", "1", "-o", file] + sources)
      let followed = try String(contentsOfFile: file, encoding: .utf8)
      let analyzed = try containers.run(sources + ["--format", "json"]).out
      for (list, key) in [("findings", "id"), ("sources", "location")] {
        let expected = try values(key, in: list, of: analyzed)
        #expect(!expected.isEmpty)
        #expect(try values(key, in: list, of: followed) == expected)
      }
      for report in [followed, analyzed] {
        #expect(report.contains(#""file":"node1/logs/naming-"#))
      }
      #expect(!followed.contains(containers.path("tmp")))
    }
  }

  @Test(
    "overlapping addresses of a node are read once",
    arguments: Sweep.cases(["logs", "logs/access"], every: 2))
  func overlap(directory: String) throws {
    try FakeContainers.with { containers in
      let file = containers.path("report.json")
      let sources = ["a=docker://node1", "a=docker://node1/home/nacos/\(directory)"]
      let result = try containers.run(["follow", "--until-idle", "1", "-o", file] + sources)
      func counts(_ report: String) throws -> [JSONValue?] {
        try (JSONValue(reading: report)["nodes"]?.elements ?? [])
          .flatMap { $0["logs"]?.elements ?? [] }.map { $0["records"] }
      }
      let expected = try counts(containers.run([sources[0], "--format", "json"]).out)
      #expect(!expected.isEmpty)
      #expect(try counts(String(contentsOfFile: file, encoding: .utf8)) == expected)
      #expect(result.err == "")
    }
  }

  @Test("operations get their lines while a node is down from the start")
  func downFromStart() throws {
    try FakeContainers.with { containers in
      try containers.shell("touch node2.down")
      let result = try containers.run(["follow", Self.pods, "--until-idle", "1"])
      #expect(result.status == 2)
      #expect(result.out.contains("node2 ?"))
    }
  }

  @Test("--mask gives a node the same pseudonym in the first and the closing message")
  func maskedMessages() throws {
    try FakeContainers.with { containers in
      try containers.shell("touch 192.0.2.7.down")
      let result = try containers.run([
        "follow", "docker://192.0.2.7", "--until-idle", "1", "--mask", "addresses",
      ])
      let nodes = result.err.split(separator: "\n").map { $0.prefix { $0 != ":" } }
      #expect(nodes.count == 2 && Set(nodes).count == 1, "\(result.err)")
      #expect(result.err.hasPrefix("ip-") && !result.err.contains("192.0.2.7"))
    }
  }

  @Test("a mistyped path is reported as such, not as a lost connection")
  func mistypedPath() throws {
    try FakeContainers.with { containers in
      let address = "docker://node1/home/nacos/lgos"
      let result = try containers.run(["follow", address, "--until-idle", "1"])
      #expect(result.status == 2)
      #expect(result.err.hasPrefix("node1: reachable, but the log path cannot be read (ls: "))
      #expect(result.err.contains("check the path in \(address) and its permissions (retrying)"))
      #expect(!result.err.contains("not connected"))
    }
  }

  @Test("an address without logs is reported at the start")
  func emptyDirectory() throws {
    try FakeContainers.with { containers in
      try containers.shell("rm -r node2/logs/*")
      try RunningTool.with(["follow", Self.pods], environment: containers.environment) { tool in
        try tool.wait { try tool.errorLines().count > 1 }
        #expect(try tool.errorLines().contains { $0.contains("no logs of the node node2") })
      }
    }
  }

  @Test("operations get their lines if no node had logs at the start")
  func lateLogs() throws {
    try FakeContainers.with { containers in
      try containers.shell("mv node1/logs saved; rm -r saved/conf")
      try RunningTool.with(["follow", "docker://node1"], environment: containers.environment) {
        tool in
        func hasOperation() throws -> Bool { try tool.lines().contains { $0.contains("node1 ✓") } }
        try tool.wait { try tool.errorLines().count > 1 }
        try containers.shell("mv saved node1/logs")
        try tool.wait(until: hasOperation)
        #expect(try hasOperation())
      }
    }
  }

  @Test("a pod that appears later joins the analysis", .fullRunOnly)
  func newPod() throws {
    try FakeContainers.with { containers in
      try containers.shell("sed -i /node3/d pods")
      let words = ["follow", Self.pods, "-o", containers.path("report.json")]
      try RunningTool.with(words, environment: containers.environment) { tool in
        func nodes() -> [String] {
          (try? values(
            "id", in: "nodes",
            of: String(contentsOfFile: containers.path("report.json"), encoding: .utf8))) ?? []
        }
        try tool.wait { !nodes().isEmpty }
        try containers.shell("echo pod/node3 >>pods")
        try tool.wait { nodes().count == 3 }
        #expect(nodes() == ["node1", "node2", "node3"])
      }
    }
  }

  @Test(
    "with --state, the findings of a node that was not connected come in the next run, once",
    .fullRunOnly)
  func state() throws {
    try FakeContainers.with { containers in
      let words = [
        "follow", Self.pods, "--until-idle", "1", "--format", "jsonl", "--state",
        containers.path("state"),
      ]
      try containers.shell("touch node3.down")
      let first = try containers.run(words)
      #expect(first.status == 2)
      #expect(first.err.contains("node3: not connected since") && first.err.contains("no route"))
      try containers.shell("rm node3.down")
      #expect(try containers.run(words).out.contains("port-closed"))
      #expect(try containers.run(words).out == "")
    }
  }

  @Test(
    "with --state, a run without a connection does not make the next one repeat lines", .fullRunOnly
  )
  func stateAfterOutage() throws {
    try FakeContainers.with { containers in
      let words = [
        "follow", Self.pods, "--until-idle", "1", "--state", containers.path("state"),
      ]
      #expect(try containers.run(words).out.contains("deregistration"))
      try containers.shell("touch node1.down node2.down node3.down")
      #expect(try containers.run(words).status == 2)
      try containers.shell("rm *.down")
      #expect(try containers.run(words).out == "")
    }
  }

  @Test("--expect passes only once every node is connected", .fullRunOnly)
  func expectation() throws {
    try FakeContainers.with { containers in
      try containers.shell("touch node2.down")
      #expect(try containers.run(Self.check + ["1"]).status == 2)
      try RunningTool.with(Self.check + ["1h"], environment: containers.environment) { tool in
        try tool.wait { try !tool.errorLines().isEmpty }
        try containers.shell("rm node2.down")
        try tool.wait { tool.status != nil }
        #expect(tool.status == 0)
      }
    }
  }

  @Test(
    "a signal does not let a waiting check pass, and leaves no copies",
    arguments: Sweep.cases([SIGTERM, SIGHUP], every: 2))
  func interruption(signal: Int32) throws {
    try FakeContainers.with { containers in
      try containers.shell("touch node1.down")
      try RunningTool.with(Self.check + ["1h"], environment: containers.environment) { tool in
        try tool.wait { try !tool.errorLines().isEmpty }
        tool.signal(signal)
        try tool.wait { tool.status != nil }
        #expect(tool.status == 130)
      }
    }
  }
}
