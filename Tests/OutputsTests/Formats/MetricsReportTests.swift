import Cluster
import Detectors
import Primitives
import Testing

@testable import Diagnosis
@testable import Outputs
@testable import Samples

@Suite("Metrics are bounded, and show what is wrong now")
struct MetricsReportTests {
  private func series(_ name: String, _ report: Facts, _ options: RenderOptions = .init())
    -> [String]
  {
    MetricsReport.render(Diagnosis(report), options).split(separator: "\n")
      .filter { $0.hasPrefix("nacoscope_\(name){") || $0.hasPrefix("nacoscope_\(name) ") }
      .map { String($0.dropFirst("nacoscope_\(name)".count)) }
  }

  private func service(_ name: String, listed: Int = 1, disputed: Int = 0) -> InstanceCounts.Service
  {
    .init(
      subject: Facts.Subject(service: InputText(name)), listed: [(InputText("n1"), listed)],
      disputed: disputed)
  }

  @Test("a node problem that goes on is a task, and every severity has a series") func tasks() {
    var report = Facts()
    report.nodeProblems = [Facts.NodeProblem(id: "d1", kind: .down, nodes: ["n1"])]
    #expect(series("open", report) == [" 1"])
    #expect(
      series("tasks", report) == [
        #"{severity="critical"} 0"#, #"{severity="info"} 0"#, #"{severity="notice"} 0"#,
        #"{severity="warning"} 1"#,
      ])
    report.match([Facts.KnownIssue(rule: "down", because: "being replaced")])
    #expect(series("open", report) == [" 0"] && series("known", report) == [" 1"])
  }

  @Test("an outage counts at once, and a service that its owner stopped does not") func drops() {
    var report = Facts()
    report.instanceCounts = InstanceCounts(services: [service("stopped", listed: 0)])
    #expect(series("emptied_services", report) == [" 0"] && series("open", report) == [" 0"])
    report.addOutage()
    #expect(series("dropped_instances", report) == [" 2"])
    #expect(series("emptied_services", report) == [" 1"])
    #expect(series("tasks", report).contains(#"{severity="critical"} 1"#))
    report.findings[0].healed = nil
    #expect(series("dropped_instances", report) == [" 0"])
    #expect(series("emptied_services", report) == [" 0"])
  }

  @Test("series over the limit are merged, and still cross a threshold") func limit() {
    var report = Facts()
    let many = (0..<MetricsFile.maxSeries + 3).map { service("s\($0)", listed: 0, disputed: 1) }
    report.instanceCounts = InstanceCounts(
      services: many + [service("z", listed: 9, disputed: 7), service("a", listed: 9)])
    let other = #"{namespace="(other)",group="(other)",service="(other)""#
    let disputed = series("disagreeing_instances", report)
    #expect(disputed.count == MetricsFile.maxSeries + 1)
    #expect(disputed.contains(other + "} 4"))
    #expect(disputed.contains(#"{namespace="",group="",service="z"} 7"#))
    #expect(series("instances", report).contains(other + #",node="(other)"} 0"#))
    #expect(series("omitted_series", report).contains(#"{metric="nacoscope_instances"} 5"#))
  }

  @Test("merged findings keep their severity") func mergedFindings() {
    var report = Facts()
    report.findings = (0...MetricsFile.maxSeries).map {
      Facts.Finding(rule: "r", severity: .critical, nodes: .init(affected: ["n\($0)"]))
    }
    let merged = #"{rule="(other)",severity="critical",nodes="(other)",healed=""} 1"#
    #expect(series("findings", report).contains(merged))
  }

  @Test("names are redacted, masked and shortened, and never give a series twice") func names() {
    var report = Facts()
    let long = String(repeating: "x", count: 300)
    let names = ["a?password=hunter2", "a?password=hunter3", long + "1", long + "2", "10.1.2.3"]
    report.instanceCounts = InstanceCounts(services: names.map { service($0, disputed: 1) })
    var options = RenderOptions()
    options.mask = AddressMask()
    let rows = series("disagreeing_instances", report, options)
    #expect(rows.map(\.last) == ["2", "1", "2"], "\(rows)")
    #expect(!rows.contains { $0.contains("hunter") || $0.contains("10.1.2.3") })
  }

  @Test("failed calls stop being recent five minutes after the last one") func failedCalls() {
    var report = Facts()
    report.findings = [(30, 0), (12, 200_000)].map { (count: Int, last: Int64) in
      Facts.Finding(calls: .init(consumer: "web", service: "pay", count: count, last: last))
    }
    let labels = #"{consumer="web",service="pay"} "#
    for (end, recent) in [(300_000, 42), (300_001, 12), (500_001, 0)] {
      report.span.to = Int64(end)
      #expect(series("failed_calls", report) == [labels + "42"])
      #expect(series("recent_failed_calls", report) == [labels + "\(recent)"])
    }
    // A consumer may log nothing after its last failed call.
    report.span.to = 200_000
    var options = RenderOptions()
    options.silenceMs = 300_001
    #expect(series("recent_failed_calls", report, options) == [labels + "0"])
  }

  @Test("the sync delay is that of a current slowdown, and then the usual one") func syncDelay() {
    var link = Facts.SyncStatistics()
    (link.from, link.to, link.count, link.usualMs) = ("a", "b", 10, 4)
    link.degradations = [.init(slowSendAt: 0, delayMs: 7_500), .init(failureAt: 7_500)]
    var report = Facts()
    report.sync = [link]
    for (end, delay, failures) in [(60_000, "7.5", "1"), (70_000, "0.004", "0")] {
      report.span.to = Int64(end)
      #expect(series("sync_delay_seconds", report) == [#"{from="a",to="b"} "# + delay])
      #expect(series("sync_failures", report) == [#"{from="a",to="b"} "# + failures])
    }
  }

  @Test("ages count from the time of writing in follow, else from the end of the logs") func age() {
    var node = Facts.Node()
    (node.id, node.newest) = ("n1", 1_000)
    var report = Facts()
    (report.nodes, report.span.to) = ([node], 3_000)
    #expect(series("newest_line_age_seconds", report) == [#"{node="n1"} 2"#])
    #expect(series("updated_timestamp_seconds", report).isEmpty)
    var options = RenderOptions()
    options.now = 91_000
    #expect(series("newest_line_age_seconds", report, options) == [#"{node="n1"} 90"#])
    #expect(series("updated_timestamp_seconds", report, options) == [" 91"])
  }
}
