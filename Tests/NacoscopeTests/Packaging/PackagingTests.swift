import Foundation
import Primitives
import Testing

@Suite("Installation and deployment files")
struct PackagingTests {
  private func script(_ name: String, _ words: [String], prefix: String, root: URL) throws
    -> ToolRunner.ProcessResult
  {
    let path = Fixture.package.appendingPathComponent("tools/build/\(name)").path
    return try ToolRunner.run(
      "/usr/bin/env", ["PREFIX=\(prefix)", "DESTDIR=\(root.path)", path] + words)
  }

  private func files(_ folder: URL) -> Set<String> {
    let found = FileManager.default.enumerator(at: folder, includingPropertiesForKeys: nil)
    return Set(
      (found?.allObjects as? [URL] ?? []).filter { !$0.hasDirectoryPath }.map {
        String($0.path.dropFirst(folder.path.count))
      })
  }

  @Test("install writes all files under the prefix, and --remove deletes them") func install()
    throws
  {
    try ScratchDirectory.with { root in
      let made = try script("install", [ToolRunner.path], prefix: "/opt/tools", root: root)
      #expect(made.status == 0, "\(made.err)")
      let place = root.appendingPathComponent("opt/tools")
      #expect(
        files(place) == [
          "/bin/nacoscope", "/share/man/man1/nacoscope.1",
          "/share/man/zh_CN/man1/nacoscope.1", "/lib/systemd/system/nacoscope.service",
          "/share/bash-completion/completions/nacoscope", "/share/zsh/site-functions/_nacoscope",
          "/share/fish/vendor_completions.d/nacoscope.fish",
          "/share/nacoscope/nacoscope-spark.py", "/share/nacoscope/kubernetes-prestop.yaml",
          "/share/nacoscope/kubernetes-many-clusters.yaml", "/share/nacoscope/kubernetes.yaml",
          "/share/nacoscope/prometheus-rules.yaml", "/share/nacoscope/grafana-dashboard.json",
        ])
      let program = place.appendingPathComponent("bin/nacoscope").path
      let sections = try ToolRunner.run("/usr/bin/readelf", ["--sections", program]).out
      #expect(sections.contains(".text") && !sections.contains(".symtab"))
      #expect(try ToolRunner.run(program, ["rules", "list"]).out.contains("sync-delay"))
      let unit = try String(
        contentsOf: place.appendingPathComponent("lib/systemd/system/nacoscope.service"),
        encoding: .utf8)
      #expect(unit.contains("ExecStart=/opt/tools/bin/nacoscope follow "))
      let gone = try script(
        "install", [ToolRunner.path, "--remove"], prefix: "/opt/tools", root: root)
      #expect(gone.status == 0 && files(place).isEmpty)
    }
  }

  // tools/check/check-prometheus runs the arguments of both containers.
  @Test("the Role covers only the followed pods, and every path is a volume")
  func manifest() throws {
    let file = Fixture.package.appendingPathComponent("packaging/kubernetes.yaml")
    let items = try YamlReader.document(String(contentsOf: file, encoding: .utf8))["items"]?.items
    let deployment = items?.first { $0["kind"]?.text == "Deployment" }
    let pod = deployment?["spec"]?["template"]?["spec"]
    let follow = try #require(pod?["containers"]?.items?.first)
    let words: [String] = follow["args"]?.items?.compactMap(\.text) ?? []
    let pods = words.compactMap { $0.wholeMatch(of: /k8s:..\$\(NAMESPACE\).(.+)/)?.1 }
    let rules = items?.first { $0["kind"]?.text == "Role" }?["rules"]?.items ?? []
    let granted = rules.map { rule -> [String] in
      ["verbs", "resources", "resourceNames"].flatMap { rule[$0]?.items ?? [] }.compactMap(\.text)
    }
    let names = pods.map(String.init)
    #expect(names.count == 3)
    let expected: [[String]] = [["get", "pods", "pods/log"], ["get", "create", "pods/exec"]]
    #expect(granted == expected.map { $0 + names })
    let written = words.compactMap { $0.firstMatch(of: /=(\/\w+)/)?.1 }.map(String.init)
    let mounts = follow["volumeMounts"]?.items?.compactMap { $0["mountPath"]?.text }
    #expect(mounts == written + ["/tmp"])
  }

  @Test("a pod for each of many clusters writes its report, and the last step reads them all")
  func job() throws {
    let file = Fixture.package.appendingPathComponent("packaging/kubernetes-many-clusters.yaml")
    let root = try YamlReader.document(String(contentsOf: file, encoding: .utf8))
    let commands = (root["items"]?.items ?? []).map { job -> [String] in
      let pod = job["spec"]?["template"]?["spec"]
      return pod?["containers"]?.items?[0]["command"]?.items?.compactMap(\.text) ?? []
    }
    #expect(commands.map(\.first) == ["sh", "nacoscope"])
    for job in root["items"]?.items ?? [] {
      let security = job["spec"]?["template"]?["spec"]?["securityContext"]
      #expect(security?["seccompProfile"]?["type"]?.text == "RuntimeDefault")
    }
    try ScratchDirectory.with { folder in
      let path = URL(fileURLWithPath: ToolRunner.path).deletingLastPathComponent().path
      func run(_ command: [String], line: Int = 0) throws -> ToolRunner.ProcessResult {
        let words = command.map {
          $0.replacing(/\/(logs|reports|clusters)\b/) { "\(folder.path)/\($0.1)" }
        }
        return try ToolRunner.run(
          "/usr/bin/env",
          ["PATH=\(path):/usr/bin:/bin", "HOSTNAME=pod", "JOB_COMPLETION_INDEX=\(line)"] + words)
      }
      for name in ["logs", "reports", "clusters"] {
        try FileManager.default.createDirectory(
          at: folder.appendingPathComponent(name), withIntermediateDirectories: true)
      }
      let logs = folder.appendingPathComponent("logs")
      try Data("pay eu\ncut.tar.gz\ngone\n".utf8)
        .write(to: folder.appendingPathComponent("clusters/names"))
      try Fixture("heartbeat-after-offline").withCopy {
        try FileManager.default.copyItem(at: $0, to: logs.appendingPathComponent("pay eu"))
      }
      try Data("no archive".utf8).write(to: logs.appendingPathComponent("cut.tar.gz"))

      let answers = try (0...3).map { try run(commands[0], line: $0) }
      #expect(answers.map(\.status) == [0, 1, 1, 1], "\(answers)")
      #expect(answers[1].err.contains("nothing could be read from"))
      // The report of an unreadable cluster does not make the next run skip it.
      #expect(try run(commands[0], line: 1).status == 1)
      #expect(answers[2].err.hasSuffix("/logs/gone' is not there\n"))
      let reports = folder.appendingPathComponent("reports")
      #expect(Fixture.names(in: reports) == ["cut.json", "pay eu.json"])
      let report = reports.appendingPathComponent("pay eu.json")
      let alone = try ToolRunner.run(["--format", "json", logs.path + "/pay eu"]).out
      #expect(try String(contentsOf: report, encoding: .utf8) == alone)

      // Only clusters whose logs changed are analysed again.
      try Data("kept".utf8).write(to: report)
      #expect(try run(commands[0]).status == 0)
      #expect(try String(contentsOf: report, encoding: .utf8) == "kept")
      try FileManager.default.setAttributes(
        [.modificationDate: Date(timeIntervalSinceNow: 60)],
        ofItemAtPath: logs.path + "/pay eu/node1/naming-server.log")
      #expect(try run(commands[0]).status == 0)
      #expect(try String(contentsOf: report, encoding: .utf8) == alone)
      let answer = try run(commands[1])
      #expect(answer.status == 2 && answer.out.hasPrefix("1 of 2 clusters needs"), "\(answer)")
    }
  }

  @Test("logs that kubectl packs are read from standard input") func packed() throws {
    let folder = Fixture.root.appendingPathComponent("offline-one-node-behind/node1").path
    let answer = try ToolRunner.run(
      "/bin/sh", ["-c", "tar cz -C '\(folder)' . | '\(ToolRunner.path)' --fail-on never nacos-0=-"])
    #expect(answer.status == 0 && answer.out.contains("nacos-0"), "\(answer.err)")
  }
}
