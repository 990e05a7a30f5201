import Foundation
import JSON
import Outputs
import TestSupport
import Testing

/// Three pods with the logs of `stalled-node`, in which nacos-3 is silent from 23:04:31 to 23:04:42 UTC.
private struct FakePods {
  let folder: URL

  private static let kubectl = #"""
    echo "$*" >>calls
    [ "$1" = --context ] && shift 2
    case "$*" in
      config*) echo staging; exit ;;
      get*name) ls *.json | sed 's,^,pod/,; s,.json$,,'; exit ;;
      get*) shift 7; printf '{"items":[%s]}' "$(for p; do cat $p.json; echo; done | paste -sd,)"; exit ;;
      logs*--previous) exec cat console ;;
    esac
    [ -d "$5" ] || { echo 'container not found' >&2; exit 1; }
    [ "$7" = istio-proxy ] && { echo 'ls: /home/nacos: No such file or directory' >&2; exit 2; }
    exec sh -c "${11}" sh "$PWD/$5" "${14}"
    """#

  static func with(_ body: (FakePods) throws -> Void) throws {
    try ScratchDirectory.with { folder in
      let pods = FakePods(folder: folder)
      try ShellScript.write(kubectl, to: folder.path + "/kubectl")
      let logs = Fixture("stalled-node").directory.path
      try pods.shell(
        "for n in 1 2 3; do mkdir nacos-$n; cp -r '\(logs)'/node$n nacos-$n/logs; done"
      )
      for number in 1...3 { try pods.set("nacos-\(number)", to: "sidecar-first") }
      try body(pods)
    }
  }

  /// Gives a pod a recorded status; the times that `changes` leaves are moved to long before the logs.
  func set(_ pod: String, to name: String, _ changes: [String: String] = [:]) throws {
    let text = try changes.reduce(PodStatusTests.text(name)) {
      $0.replacing($1.key, with: $1.value)
    }
    .replacing("2026-12-31", with: "2026-01-01")
    let list = try JSONSerialization.jsonObject(with: Data(text.utf8)) as? [String: Any]
    var item = try #require((list?["items"] as? [[String: Any]])?.first)
    var metadata = try #require(item["metadata"] as? [String: Any])
    metadata["name"] = pod
    metadata["annotations"] = ["note": "confidential"]
    item["metadata"] = metadata
    try JSONSerialization.data(withJSONObject: item).write(
      to: folder.appendingPathComponent("\(pod).json"))
  }

  func write(_ text: String, to name: String) throws {
    try text.write(to: folder.appendingPathComponent(name), atomically: true, encoding: .utf8)
  }

  @discardableResult
  func shell(_ command: String) throws -> String {
    try ToolRunner.run("/bin/sh", ["-ec", "cd '\(folder.path)'; \(command)"]).out
  }

  func run(_ line: String) throws -> ToolRunner.ProcessResult {
    let start = ["-C", folder.path, "PATH=\(folder.path):/usr/bin:/bin", ToolRunner.path]
    return try ToolRunner.run("/usr/bin/env", start + line.split(separator: " ").map(String.init))
  }

  func problems(_ source: String = "k8s://prod/sts/nacos") throws -> [String] {
    let report = try JSONValue(reading: run("\(source) --format json").out)
    return report["disturbances"]?.elements.compactMap { $0["title"]?["en"]?.string } ?? []
  }
}

@Suite("The status of pods in the answer", .waits)
struct PodSourceTests {
  private let pause = "nacos-3 was paused"

  @Test(
    "an outage replaces the pause that it explains, and no other",
    arguments: [
      ("oom-killed", "26", "nacos-3 was killed for exceeding its memory limit at 07:04:32"),
      ("sidecar-first", "17", "nacos-3 was down while its pod was replaced"),
    ])
  func merged(_ name: String, _ second: String, _ title: String) throws {
    try FakePods.with { pods in
      try pods.set("nacos-3", to: name, ["2026-12-31T19:10:\(second)": "2026-11-22T23:04:32"])
      #expect(try pods.problems() == [title, pause])
      #expect(
        try pods.run("--brief k8s://prod/nacos-*").out.replacing("\n", with: " ").contains(title))
    }
  }

  @Test("an old restart and a finished Job change nothing")
  func noAlarm() throws {
    try FakePods.with { pods in
      try pods.set("nacos-1", to: "oom-killed")
      try pods.set("nacos-mysql-init-x7k2p", to: "completed-job")
      #expect(try pods.problems("k8s://prod/nacos-*") == [pause, pause])
      #expect(try pods.run("k8s://prod/nacos-*").status < 2)
      #expect(try !pods.run("k8s://prod/sts/nacos").err.contains("mysql"))
    }
  }

  @Test(
    "a pod that cannot run says why, and passes no deploy check",
    arguments: [
      ("pending", "is Pending, because no host can take it"), ("evicted", "was evicted at"),
      ("init-waiting", "is waiting for its init container"),
      ("init-failing", "cannot start: its init container"),
    ])
  func stuck(_ name: String, _ words: String) throws {
    try FakePods.with { pods in
      try pods.set("nacos-4", to: name)
      #expect(try pods.problems("k8s://prod/nacos-4").first?.hasPrefix("nacos-4 " + words) == true)
      let check = try pods.run("status k8s://prod/sts/nacos 10.0.1.21:8080 --expect offline")
      #expect(check.status != 0 && (check.out + check.err).contains("nacos-4"))
    }
  }

  @Test("a kill is shown in the time of logs whose zone is unknown")
  func unknownZone() throws {
    try FakePods.with { pods in
      let kill = Date().addingTimeInterval(-90)
      try pods.set("nacos-4", to: "oom-killed", ["2026-12-31T19:10:26Z": "KILL"])
      try pods.shell("mkdir -p nacos-4/logs; sed -i s/KILL/\(kill.ISO8601Format())/g nacos-4.json")
      func local(_ seconds: Int) -> String {
        String(
          (kill + Double(8 * 3_600 + seconds)).ISO8601Format().replacing("T", with: " ").dropLast())
      }
      let lines = (-90...90).map { "\(local($0)),000 INFO Connection check task end\n" }
      try pods.write(lines.joined(), to: "nacos-4/logs/remote-digest.log")
      let title = "nacos-4 was killed for exceeding its memory limit at \(local(0).suffix(8))"
      #expect(try pods.problems("k8s://prod/nacos-4") == [title])
    }
  }

  @Test("a crash loop has the cause from its console, also in an archive and in follow")
  func crashLoop() throws {
    try FakePods.with { pods in
      try pods.set("nacos-4", to: "crash-loop")
      #expect(try pods.problems().first == "nacos-4 is in a crash loop (exit code 1)")
      try pods.write(
        """
        2026-11-23 07:04:00,000 INFO Starting Nacos v2.2.3 using Java 1.8.0_362 on nacos-4 with PID 1
        2026-11-23 07:04:01,000 INFO jdbc:mysql://db/nacos?password=confidential
        2026-11-23 07:04:09,000 ERROR Application run failed

        java.lang.IllegalStateException: No DataSource set
        \tat com.alibaba.nacos.Nacos.main(Nacos.java:35)

        """, to: "console")
      let problems = try pods.problems()
      let title = try #require(problems.first)
      #expect(
        title.hasPrefix("nacos-4 is in a crash loop (exit code 1): ") && title.contains("database"))
      #expect(try pods.run("follow k8s://prod/nacos-4 --until-idle 1s").out.contains(title))
      #expect(try pods.run("collect k8s://prod/sts/nacos -o all.tgz").status == 2)
      #expect(try pods.problems("all.tgz") == problems)
      #expect(try !pods.shell("tar xzOf all.tgz pods.json | tee stored").contains("confidential"))
      try ReportSchemaTests.check([pods.folder.path + "/stored"], against: "pods")
    }
  }

  @Test(
    "the containers are tried in turn, unless one is given",
    arguments: ["analyze", "follow --until-idle 1s"])
  func containers(_ command: String) throws {
    try FakePods.with { pods in
      try pods.set("nacos-1", to: "sidecar-first", ["nacos": "registry"])
      #expect(try pods.run("\(command) k8s://prod/nacos-1").status < 2)
      let chosen = try pods.run("\(command) k8s://prod/nacos-1 --container istio-proxy")
      #expect(chosen.status == 2 && chosen.err.contains("container istio-proxy"))
    }
  }

  @Test func context() throws {
    try FakePods.with { pods in
      let report = try pods.run("k8s://prod/nacos-* --context live --format json").out
      #expect(try JSONValue(reading: report)["context"]?.string == "live")
      #expect(try pods.shell("grep ' -n prod' calls | cut -c-14 | uniq") == "--context live\n")
      #expect(try pods.run("status k8s://prod/nacos-1").out.contains("context staging"))
    }
  }

  @Test("a notice of kubectl is no reason")
  func notice() throws {
    try FakePods.with { pods in
      try ShellScript.write(
        "echo Defaulted container nacos >&2; exit 137", to: pods.folder.path + "/kubectl")
      #expect(try pods.run("k8s://prod/nacos-1").err.contains("the shell in the pod was killed"))
    }
  }
}
