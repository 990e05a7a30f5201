import Arguments
import Detectors
import Foundation
import Primitives
import Synchronization
import Testing

@testable import Console
@testable import Diagnosis
@testable import Following
@testable import Outputs
@testable import nacoscope

@Suite("Commands write results to stdout and messages to stderr, and set the exit status")
struct CommandTests {
  let desk = FakeProcess()

  func run(_ words: [String], _ engine: FakeEngine = FakeEngine()) -> Status {
    Nacoscope.run(desk.processEnvironment(words), engine)
  }

  /// A report with one finding of this severity.
  func report(_ severity: Severity) -> Facts {
    var report = FakeEngine.recognised()
    var finding = Facts.Finding()
    finding.severity = severity
    report.findings = [finding]
    return report
  }

  @Test("the report goes to stdout") func analyze() {
    #expect(run(["logs"]) == .finished)
    #expect(desk.out.hasPrefix("# ") && desk.err.isEmpty)
    let json = FakeProcess()
    #expect(
      Nacoscope.run(json.processEnvironment(["logs", "--format=json"]), FakeEngine()) == .finished)
    #expect(json.out.hasPrefix("{") && json.out.contains("nacoscope.report/1"))
  }

  @Test(
    "findings at or above --fail-on exit with 1",
    arguments: [
      ([], Severity.notice, Status.finished), ([], .warning, .findings),
      ([], .critical, .findings), (["--fail-on", "critical"], .warning, .finished),
      (["--fail-on", "never"], .critical, .finished), (["--fail-on", "info"], .info, .findings),
    ]) func severity(_ words: [String], _ severity: Severity, _ expected: Status)
  {
    #expect(run(words + ["logs"], FakeEngine(report: report(severity))) == expected)
  }

  @Test(
    "a task exits with 1; a healed finding does so only without --ignore-healed",
    arguments: [
      ([], true, Status.findings), (["--ignore-healed"], true, .findings),
      (["--fail-on", "never"], true, .finished), ([], false, .findings),
      (["--ignore-healed"], false, .finished),
    ]) func tasks(_ words: [String], _ hasTask: Bool, _ expected: Status)
  {
    var found = report(hasTask ? .notice : .warning)
    found.findings[0].healed = true
    var open = Facts.UnresolvedIssue(
      observation: .protected, repair: .own(Remedy(step: .checkRealHealth)))
    open.isCertain = true
    found.unresolvedIssues = hasTask ? [open] : []
    #expect(run(words + ["logs"], FakeEngine(report: found)) == expected)
  }

  @Test("piped input is read if no source is given", arguments: [[], ["--brief"], ["trace", "x"]])
  func piped(_ words: [String]) {
    var around = desk.processEnvironment(words)
    #expect(Nacoscope.run(around, FakeEngine()) == .usage)
    around.hasInput = { true }
    #expect(Nacoscope.run(around, FakeEngine()) == .finished && !desk.out.isEmpty)
  }

  @Test("the answer has colours on a terminal only, and COLUMNS is its width") func terminal() {
    // A check mark needs both the lists and the requests.
    var engine = FakeEngine()
    engine.report.nodes[0].logs = [LogKind.namingServer, .access].map { kind in
      var log = Facts.LogCoverage()
      (log.log, log.records, log.matched) = (kind.name, 1, 1)
      return log
    }
    let narrow = desk.processEnvironment(["logs"], environment: ["COLUMNS": "40"], terminal: true)
    #expect(Nacoscope.run(narrow, engine) == .finished)
    #expect(desk.out.hasPrefix("\u{1B}[32m✓ ") && desk.err.contains("-o report.html"))
    #expect(desk.out.split(separator: "\n").allSatisfy { TextColumns.width(String($0)) <= 40 })
    let piped = FakeProcess()
    _ = Nacoscope.run(piped.processEnvironment(["logs", "--brief"]), engine)
    #expect(piped.out.hasPrefix("✓ ") && piped.err.isEmpty)
  }

  @Test("on a terminal a written file is named, with the verdict") func written() throws {
    let file = FileManager.default.temporaryDirectory.appendingPathComponent("\(UUID()) a.md")
    defer { try? FileManager.default.removeItem(at: file) }
    try "my notes".write(to: file, atomically: true, encoding: .utf8)
    #expect(run(["logs", "-o", file.path]) == .usage && desk.err.contains("--force"))
    let shown = FakeProcess()
    let around = shown.processEnvironment(["logs", "-o", file.path, "--force"], terminal: true)
    #expect(Nacoscope.run(around, FakeEngine(report: report(.warning))) == .findings)
    #expect(shown.err.hasPrefix("wrote \u{1B}]8;;file://") && shown.err.contains("%20a.md\u{1B}"))
    #expect(
      shown.err.hasSuffix(" KB)\nNothing to do now.\n"), "\(shown.err)")
    let verbose = FakeProcess()
    let words = ["logs", "-o", file.path, "--force", "-v"]
    _ = Nacoscope.run(
      verbose.processEnvironment(words, terminal: true), FakeEngine(report: report(.warning)))
    #expect(verbose.err.contains("Nothing to do now. The exit status is 1 because"))
  }

  @Test("unreadable input is reported and exits with 2, even with findings") func troubles() {
    var troubled = report(.critical)
    troubled.inputProblems = [
      Facts.InputProblem("n1/x\u{1b}[2J.gz", .error(Bilingual(en: "cut short", zh: "不完整")))
    ]
    #expect(run(["logs"], FakeEngine(report: troubled)) == .incomplete)
    #expect(desk.err == "n1/x\\u{1b}[2J.gz: cut short\n")
    let quiet = FakeProcess()
    let status = Nacoscope.run(
      quiet.processEnvironment(["-q", "logs"]), FakeEngine(report: troubled))
    #expect(status == .incomplete && quiet.err.isEmpty)
  }

  @Test("unrecognised input exits with 2") func unrecognised() {
    #expect(run(["logs"], FakeEngine(report: Facts())) == .incomplete)
  }

  @Test("a usage error from the engine prints one line and exits with 64") func refusal() {
    let engine = FakeEngine(
      refusal: UsageError(Bilingual("patterns/raft.yml:12:12: no sample", "")))
    #expect(run(["logs"], engine) == .usage)
    #expect(desk.err == "error: patterns/raft.yml:12:12: no sample\n" && desk.out.isEmpty)
  }

  @Test("invalid arguments exit with 64") func usage() {
    #expect(run(["--lang", "de", "logs"]) == .usage)
    #expect(desk.err == "error: option '--lang': 'de' is not one of en, zh\n")
  }

  @Test("a closed stdout changes no status") func closedPipe() {
    desk.closed.store(true, ordering: .relaxed)
    #expect(run(["logs"], FakeEngine(report: report(.warning))) == .findings)
    #expect(run(["rules", "list"]) == .finished)
    #expect(desk.err.isEmpty)
  }

  @Test("an empty command line prints a hint and exits with 64") func nothing() {
    #expect(run([]) == .usage)
    #expect(desk.err.hasPrefix("nacoscope reads Nacos logs") && desk.out.isEmpty)
  }

  @Test("--help and --version need no operands") func help() {
    #expect(run(["trace", "--help"]) == .finished)
    #expect(desk.out.hasPrefix("Usage:\n  nacoscope trace [OPTION…] WHAT SOURCE…\n"))
    let version = FakeProcess()
    #expect(Nacoscope.run(version.processEnvironment(["--version"]), FakeEngine()) == .finished)
    #expect(version.out == "nacoscope \(Nacoscope.version) (PCRE2 10.42)\n")
  }

  @Test("lists that are too wide are wrapped between words", arguments: ["rules", "patterns"])
  func narrowLists(_ command: String) {
    for language in ["en", "zh"] {
      let (narrow, wide) = (FakeProcess(), FakeProcess())
      let words = [command, "--lang", language]
      let columns = ["COLUMNS": "80"]
      _ = Nacoscope.run(narrow.processEnvironment(words, environment: columns), PipelineEngine())
      _ = Nacoscope.run(wide.processEnvironment(words), PipelineEngine())
      let lines = narrow.out.split(separator: "\n").map(String.init)
      #expect(lines.filter { TextColumns.width($0) > 80 } == [])
      let ids = [narrow, wide].map { process in
        process.out.split(separator: "\n").filter { $0.first != " " }.map {
          $0.prefix { !" （".contains($0) }
        }
      }
      #expect(ids[0].count > 100 && ids[0] == ids[1])
    }
  }

  @Test("rules and patterns are listed in columns and shown whole") func listings() {
    #expect(run(["rules", "list"]) == .finished)
    #expect(
      desk.out == """
        sync-delay  warning  late
        log-gap     notice   a file ends early

        """)
    let shown = FakeProcess()
    #expect(
      Nacoscope.run(shown.processEnvironment(["patterns", "show", "raft.leader"]), FakeEngine())
        == .finished)
    #expect(shown.out == "raft.leader\n")
    let wrong = FakeProcess()
    #expect(
      Nacoscope.run(wrong.processEnvironment(["rules", "show", "log-gup"]), FakeEngine()) == .usage)
    #expect(wrong.err == "error: there is no rule 'log-gup'; did you mean 'log-gap'?\n")
  }

  @Test("patterns check lists the failing samples") func check() {
    #expect(run(["patterns", "check"]) == .finished)
    #expect(desk.out == "1 patterns, 2 samples and counterexamples: all passed\n")
    let failing = FakeProcess()
    let engine = FakeEngine(failures: [Bilingual("raft.yml:9:7: sample 1 is not matched", "")])
    #expect(Nacoscope.run(failing.processEnvironment(["patterns", "check"]), engine) == .findings)
    #expect(failing.out == "raft.yml:9:7: sample 1 is not matched\n")
    #expect(failing.err == "1 of 2 failed\n")
  }

  @Test("follow prints findings, and the report only with -o -")
  func follow() {
    var finding = Facts.Finding()
    finding.rule = "sync-delay"
    finding.origin = .rule(.init(loggedSubject: .init(ip: "10.0.1.21")))
    let announce: @Sendable (FollowSession) -> Void = { [finding] session in
      var (feed, report) = (FollowFeed(), Facts())
      report.findings = [finding]
      _ = feed.update(Diagnosis(report), at: FollowMoment(of: report), deliver: session.announce)
    }
    var engine = FakeEngine(following: announce)
    #expect(run(["follow", "logs"], engine) == .finished)
    #expect(desk.out.contains("the change of 10.0.1.21 late [sync-delay, "))
    #expect(!desk.out.contains("# "))
    let asked = FakeProcess()
    let words = ["follow", "logs", "-o", "-", "--mask", "addresses"]
    #expect(Nacoscope.run(asked.processEnvironment(words), engine) == .finished)
    #expect(asked.out.contains(#/ip-[0-9a-v]{7} late/#) && asked.out.contains("\n# "))
    let closed = FakeProcess()
    closed.closed.store(true, ordering: .relaxed)
    engine.following = { session in
      #expect(!session.shouldStop())
      announce(session)
      #expect(session.shouldStop())
    }
    #expect(Nacoscope.run(closed.processEnvironment(["follow", "logs"]), engine) == .finished)
  }

  @Test("trace prints its table, masked like everything else") func trace() {
    #expect(run(["trace", "10.0.1.21", "logs", "--mask", "addresses"]) == .finished)
    #expect(desk.out.contains(#/DELETE of ip-[0-9a-v]{7}\b/#))
    #expect(!desk.out.contains("10.0.1.21"))
  }

  @Test("an interrupted follow writes its report and ends with 130, a terminated one as finished")
  func interrupted() {
    desk.interrupted.store(SIGINT, ordering: .relaxed)
    #expect(run(["follow", "logs", "-o", "-"]) == .interrupted)
    #expect(desk.out.hasPrefix("# "))
    desk.interrupted.store(SIGTERM, ordering: .relaxed)
    #expect(run(["follow", "logs"]) == .finished)
  }

  @Test("follow writes no partial report if stopped before the logs are read")
  func stoppedEarly() throws {
    let root = URL(fileURLWithPath: #filePath).deletingLastPathComponent()
      .deletingLastPathComponent().deletingLastPathComponent().deletingLastPathComponent()
    let logs = root.appendingPathComponent("fixtures/offline-one-node-behind").path
    let report = FileManager.default.temporaryDirectory
      .appendingPathComponent("nacoscope-\(UUID().uuidString).md")
    desk.interrupted.store(SIGTERM, ordering: .relaxed)
    let words = ["follow", logs, "-o", report.path]
    #expect(Nacoscope.run(desk.processEnvironment(words), PipelineEngine()) == .finished)
    #expect(
      desk.err == "watching 3 nodes\nstopped before all logs were read, so no report was written\n")
    #expect(!FileManager.default.fileExists(atPath: report.path))
  }
}
