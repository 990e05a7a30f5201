import Foundation; import Primitives
import Input
import Outputs
import Testing

@testable import Pipeline

@Suite("Skipped logs with ERROR lines are named")
struct SkippedErrorsTests {
  private static let log = """
    2026-11-23 06:21:01.000  INFO 7 --- [main] o.acme.Billing : ready
    2026-11-23 06:21:02.000 ERROR 7 --- [main] o.acme.Billing : invoice 4 has no total
    2026-11-23 06:21:03.000 ERROR 7 --- [main] o.acme.Billing : invoice 9 has no total

    """

  private func withHealthyCluster(adding files: [String: String], _ body: (URL) throws -> Void)
    throws
  {
    try Fixture("healthy-2.3.2").withCopy { copy in
      for (name, text) in files {
        let file = copy.appendingPathComponent(name)
        try FileManager.default.createDirectory(
          at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
        try Data(text.utf8).write(to: file)
      }
      try body(copy)
    }
  }

  @Test(
    "the all-clear is limited to the logs that were read",
    arguments: ["billing/run.log", "run.log", "node2/run.log"])
  func limitedAllClear(file: String) throws {
    try withHealthyCluster(adding: [file: Self.log]) { folder in
      let report = Analysis().report([folder])
      #expect(report.skipped.first { $0.file.hasSuffix(file) }?.errorLines == 2)
      #expect(report.inputProblems.isEmpty && report.coverage.isBalanced)
      let text = MarkdownReport.render(Diagnosis(report))
      #expect(text.contains("Nothing went wrong in the logs that could be read."))
      #expect(text.contains("Skipped 2 ERROR lines in "))
    }
  }

  @Test(
    "each answer names the log, and the exit status stays 0",
    arguments: [
      (["--brief"], "Skipped 2 ERROR lines in billing/run.log"),
      (["--brief", "--lang", "zh"], "billing/run.log 中的 2 行 ERROR"),
      (["--brief", "--format", "json"], "Skipped 2 ERROR lines in billing/run.log"),
      (["--format", "json"], #""errorLines":2"#),
      (["status"], "Skipped 2 ERROR lines in billing/run.log"),
      (["follow", "--until-idle", "1"], "billing/run.log"),
    ])
  func commands(words: [String], expected: String) throws {
    try withHealthyCluster(adding: ["billing/run.log": Self.log]) { folder in
      let result = try ToolRunner.run(words + [folder.path])
      #expect(result.status == 0)
      #expect(result.out.contains(expected), "\(result.out)")
    }
  }

  @Test("fleet does not call the cluster well")
  func fleet() throws {
    try withHealthyCluster(adding: ["billing/run.log": Self.log]) { folder in
      let json = try ToolRunner.run(["--format", "json", folder.path]).out
      var fleet = FleetSummary()
      fleet.add(
        try ReportDecoder.report(Array(json.utf8), for: .fleet), name: "shop", source: "shop.json")
      let cluster = try #require(fleet.clusters.first)
      #expect(cluster.state == .inputMissing)
      #expect(cluster.missing?.first.en.contains("2 ERROR lines in billing/run.log") == true)
    }
  }

  @Test("a live report names the log before the run ends")
  func liveReport() throws {
    try withHealthyCluster(adding: ["billing/run.log": Self.log]) { folder in
      var plan = RunOptions()
      plan.sources = [SourceArgument(node: nil, path: folder.path)]
      var run = LiveRun(plan, Analysis.patterns)
      for now in [0, LiveRun.quietMs] { _ = run.poll(now: now) }
      let text = MarkdownReport.render(Diagnosis(run.report()))
      #expect(text.contains("Skipped 2 ERROR lines in "), "\(text)")
    }
  }

  @Test("files that only mention the level keep the all-clear")
  func unrelatedFiles() throws {
    let files = [
      "billing/run.log": Self.log.replacing("ERROR", with: " INFO")
        .replacing("no total", with: "the state ERROR now"),
      "node1/conf/logback.xml": "<root level=\"ERROR\"/>\n",
    ]
    try withHealthyCluster(adding: files) { folder in
      let text = MarkdownReport.render(Diagnosis(Analysis().report([folder])))
      #expect(text.contains("Nothing went wrong in these logs.") && !text.contains("ERROR line"))
    }
  }

  @Test(
    "only a line's own level counts, wherever a read ends",
    arguments: [
      ("2026-03-01 10:00:00,120 ERROR FATAL ERROR twice", true),
      ("[FATAL] 2026/03/01 10:00:00 gone", true),
      ("01-Mar-2026 10:00:00.120 SEVERE [main] gone", true),
      ("10:00:00.120 \u{1B}[1;31mERROR\u{1B}[0m gone", true),
      ("time=2026-03-01T10:00:00Z level=ERROR msg=gone", true),
      ("10:00:00 ERROR " + String(repeating: "x", count: 260), true),
      ("10:00:00.120 WARN the state is ERROR now", false),
      ("10:00:00.120 NO_ERROR and 0 ERRORS so far", false),
      ("[01/Mar/2026:10:00:00 +0000] \"GET /logs?level=ERROR HTTP/1.1\" 200", false),
      ("Caused by: ERROR 42X05: no table", false),
    ])
  func levels(line: String, isError: Bool) {
    let bytes = Array("\(line)\n\(line)".utf8)
    for cut in 0...bytes.count {
      var counter = ErrorLineCounter()
      counter.append(bytes[..<cut])
      counter.append(bytes[cut...])
      #expect(counter.count == (isError ? 2 : 0), "cut at \(cut)")
    }
  }
}
