import Foundation
import TestSupport
import Testing

@Suite("packaging/nacoscope-spark.py analyses each cluster separately", .waits)
struct SparkTests {
  /// Python code that loads the script and defines a Spark substitute that runs tasks locally in sequence.
  private static let here = """
    import importlib.util, os, sys
    spec = importlib.util.spec_from_file_location("script", sys.argv[1])
    script = importlib.util.module_from_spec(spec)
    spec.loader.exec_module(script)
    class Here:
        def __init__(self, tool):
            self.tool = lambda: tool
        def places(self, location):
            return ["file:" + entry.path for entry in os.scandir(location)]
        def map(self, function, clusters):
            return map(function, clusters)
        def stop(self):
            pass
    """
  private static let script = Fixture.package.appendingPathComponent(
    "packaging/nacoscope-spark.py"
  ).path

  /// A directory of clusters, and one for their reports.
  private struct JobDirectories {
    var logs: URL
    var reports: URL

    func report(_ name: String) -> Data? {
      try? Data(contentsOf: reports.appendingPathComponent("\(name).json"))
    }

    /// The JSON report from running nacoscope directly on one cluster.
    func alone(_ entry: String) throws -> Data {
      let source = logs.appendingPathComponent(entry).path
      return Data(
        try ToolRunner.run(["--threads", "1", "--fail-on", "never", "--format", "json", source]).out
          .utf8)
    }
  }

  /// Creates three clusters for `body`: the directory `late`, the archive `pay` and a truncated archive.
  private func withClusters(_ body: (JobDirectories) throws -> Void) throws {
    try ScratchDirectory.with { folder in
      let place = JobDirectories(
        logs: folder.appendingPathComponent("logs"),
        reports: folder.appendingPathComponent("reports"))
      try FileManager.default.createDirectory(at: place.logs, withIntermediateDirectories: true)
      try Fixture("heartbeat-after-offline").withCopy { logs in
        let packed = place.logs.appendingPathComponent("pay.tar.gz").path
        #expect(try ToolRunner.run("/bin/tar", ["czf", packed, "-C", logs.path, "."]).status == 0)
        let whole = try Data(contentsOf: URL(fileURLWithPath: packed))
        try whole.prefix(2_000).write(to: place.logs.appendingPathComponent("cut.tar.gz"))
      }
      try Fixture("healthy-2.3.2").withCopy { logs in
        try FileManager.default.copyItem(at: logs, to: place.logs.appendingPathComponent("late"))
      }
      try body(place)
    }
  }

  private func run(_ place: JobDirectories, _ words: [String] = [], tool: String = ToolRunner.path)
    throws
    -> ToolRunner.ProcessResult
  {
    try ToolRunner.run(
      "/usr/bin/python3",
      [
        "-B", "-c", SparkTests.here + "\nsys.exit(script.main(sys.argv[2:], Here))",
        SparkTests.script, "--tool", tool, "--reports", place.reports.path, place.logs.path,
      ] + words)
  }

  @Test("reports match direct runs, and a second run analyses only changed clusters")
  func reports() throws {
    try withClusters { place in
      let first = try run(place)
      #expect(first.status == 1 || first.status == 2, "\(first)")
      #expect(first.err.hasPrefix("clusters: 3; new or changed: 3; without a report: 0\n"))
      #expect(first.out.hasPrefix("1 of 3 clusters needs attention."), "\(first)")
      for (name, entry) in [("pay", "pay.tar.gz"), ("late", "late"), ("cut", "cut.tar.gz")] {
        #expect(try place.report(name) == place.alone(entry), "\(name)")
      }
      #expect(try run(place).err.hasPrefix("clusters: 3; new or changed: 0;"))

      let log = place.logs.appendingPathComponent("late/node1/naming-server.log")
      let handle = try FileHandle(forWritingTo: log)
      try handle.seekToEnd()
      try handle.write(contentsOf: Data("2026-11-23 07:30:48,931 INFO one more\n".utf8))
      try handle.close()
      #expect(try run(place).err.hasPrefix("clusters: 3; new or changed: 1;"))
      #expect(try place.report("late") == place.alone("late"))
      // Other options give other reports.
      #expect(
        try run(place, ["--", "--skip", "log-gap"]).err.hasPrefix("clusters: 3; new or changed: 3;")
      )
    }
  }

  @Test("a failed or timed-out cluster is reported and retried, without stopping the others")
  func failures() throws {
    try withClusters { place in
      #expect(try run(place).err.contains("; without a report: 0\n"))
      let tool = place.logs.deletingLastPathComponent().appendingPathComponent("tool")
      try ShellScript.write(
        """
        case "$*" in
          *pay.tar.gz) echo "no memory" >&2; kill -9 $$ ;;
          *late) exec sleep 100 ;;
        esac
        exec '\(ToolRunner.path)' "$@"
        """, to: tool.path)
      let answer = try run(place, ["--seconds", "20"], tool: tool.path)
      #expect(answer.status == 2)
      #expect(answer.err.contains("clusters: 3; new or changed: 3; without a report: 2\n"))
      #expect(answer.err.contains("/logs/pay.tar.gz: no memory\n"), "\(answer.err)")
      #expect(answer.err.contains("/logs/late: took longer than 20 s\n"), "\(answer.err)")
      // A stale report would be mistaken for a current one.
      #expect(place.report("pay") == nil && place.report("late") == nil)
      #expect(try place.report("cut") == place.alone("cut.tar.gz"))
      #expect(try run(place).err.hasPrefix("clusters: 3; new or changed: 3; without a report: 0"))
    }
  }

  @Test("duplicate cluster names, invalid arguments and a missing directory are errors")
  func refusals() throws {
    try withClusters { place in
      let twin = place.logs.appendingPathComponent("late.zip")
      try Data("x".utf8).write(to: twin)
      let answer = try run(place)
      #expect(answer.status == 2)
      #expect(answer.err.contains("/logs/late.zip: has the name, and so the report, of "))
      #expect(try place.report("late") == place.alone("late"))

      let option = try run(place, ["--", "--sinc", "1"])
      #expect(option.status == 64 && option.err.contains("'--sinc'; did you mean '--since'?"))
      #expect(try run(place, ["--nothing"]).status == 64)
      #expect(try run(place, tool: "/nowhere/nacoscope").status == 64)
      let missing = try run(place, [place.logs.path + "/none"])
      #expect(missing.status == 2 && missing.err.contains("/logs/none"), "\(missing.err)")
    }
  }

  @Test("a cluster file counts as a cluster and is analysed in every run")
  func described() throws {
    try withClusters { place in
      for name in Fixture.names(in: place.logs) where name != "late" {
        try FileManager.default.removeItem(at: place.logs.appendingPathComponent(name))
      }
      try FileManager.default.moveItem(
        at: place.logs.appendingPathComponent("late"),
        to: place.logs.appendingPathComponent(".late"))
      try Data("name: \"pay\\e[2J\"\nnodes: [{name: n, sources: .late/node1}]\n".utf8)
        .write(to: place.logs.appendingPathComponent("eu\u{1B}.yml"))
      for _ in 1...2 {
        let answer = try run(place)
        #expect(answer.err.hasPrefix("clusters: 1; new or changed: 1; without a report: 0"))
        #expect(answer.out.contains("pay\\x1b[2J"), "\(answer)")
      }
      let late = try run(place, ["--seconds", "0"])
      #expect(late.err.contains("/logs/eu\\u{1b}.yml: took longer than 0 s\n"), "\(late.err)")
    }
  }

  @Test("a cluster too large for its task's disk is not copied")
  func large() throws {
    let cluster = #"{"name": "a", "place": "s3a://b/a", "bytes": 1 << 60}"#
    let job = #"{"tool": None, "options": [], "seconds": 9, "hadoop": ""}"#
    let answer = try ToolRunner.run(
      "/usr/bin/python3",
      [
        "-B", "-c", SparkTests.here + "\nprint(script.analyze(\(cluster), \(job))['said'])",
        SparkTests.script,
      ])
    #expect(answer.out.hasPrefix("too large for the disk of its task: 1099511627776 MB"))
  }

  /// The path of a Python with PySpark; nil if PySpark or Java is missing.
  private static let python: String? = {
    let asked = try? ToolRunner.run(
      "/usr/bin/env",
      [
        "PATH=\(ProcessInfo.processInfo.environment["PATH"] ?? "")", "python3", "-c",
        "import pyspark, shutil, sys; print(sys.executable if shutil.which('java') else '')",
      ])
    let path = asked?.out.split(separator: "\n").last.map(String.init) ?? ""
    return asked?.status == 0 && !path.isEmpty ? path : nil
  }()

  @Test(
    "on Spark, mounted and remote logs give the same reports as direct runs",
    .enabled(if: python != nil, "no PySpark with a Java"))
  func spark() throws {
    let python = try #require(SparkTests.python)
    try withClusters { place in
      let store = "spark.hadoop.fs.viewfs.mounttable.store.link./logs=file://\(place.logs.path)"
      for location in ["file://\(place.logs.path)", "viewfs://store/logs"] {
        try? FileManager.default.removeItem(at: place.reports)
        let answer = try ToolRunner.run(
          "/usr/bin/env",
          [
            "SPARK_LOCAL_IP=127.0.0.1", "PYSPARK_PYTHON=\(python)",
            "PATH=\(ProcessInfo.processInfo.environment["PATH"] ?? "")",
            "PYSPARK_SUBMIT_ARGS=--master local-cluster[2,1,1024] --conf \(store) pyspark-shell",
            python, "-B", SparkTests.script, "--tool", ToolRunner.path, "--reports",
            place.reports.path,
            location,
          ])
        #expect(answer.out.hasPrefix("1 of 3 clusters needs attention."), "\(answer)")
        for (name, entry) in [("pay", "pay.tar.gz"), ("late", "late"), ("cut", "cut.tar.gz")] {
          // The report names the original location of the logs.
          let made = place.report(name).map { String(decoding: $0, as: UTF8.self) }
          let alone = String(decoding: try place.alone(entry), as: UTF8.self)
          #expect(made?.replacing("viewfs://store/logs", with: place.logs.path) == alone, "\(name)")
        }
      }
    }
  }
}
