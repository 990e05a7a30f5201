import Export
import Foundation
import Input
import Primitives
import Testing

@testable import Diagnosis
@testable import Outputs
@testable import Pipeline

@Suite("Consumers in the chart, in trace and events, and as the subject of a question")
struct ConsumerViewTests {
  /// The provider's connection, opened at 10:00:00 (+08:00).
  private static let provider = "1772416800000_10.9.0.4_50000"
  private static let address = "10.9.0.4:81"

  /// The log of a node on which the provider of `pay` disconnects at 10:02:00, without any request.
  private static let serverLog = """
    2026-03-02 10:00:00,010 INFO Client connection \(provider) connect
    2026-03-02 10:00:00,020 INFO Client change for service Service{namespace='public', group='DEFAULT_GROUP', name='pay', ephemeral=true, revision=0}, \(provider)
    2026-03-02 10:02:00,000 INFO Client connection \(provider) disconnect, remove instances and subscribers
    2026-03-02 10:10:00,010 INFO Client connection 1772417400000_10.9.0.7_50000 connect

    """

  private static func line(_ time: String, _ level: String, _ logger: String, _ text: String)
    -> String
  {
    "2026-03-02T\(time).500+08:00 \(level) 1 --- [main] \(logger) : \(text)\n"
  }

  private static func list(_ time: String, _ change: String, _ hosts: [Int]) -> String {
    let entries = hosts.map {
      #"{"ip":"10.9.0.\#($0)","port":81,"weight":1.0,"healthy":true,"enabled":true}"#
    }
    return line(
      time, " INFO", "com.alibaba.nacos.client.naming",
      "\(change)(\(hosts.count)) service: DEFAULT_GROUP@@pay -> [\(entries.joined(separator: ","))]"
    )
  }

  private static func consumerLog(drops: String?, fails: [String] = [], target: String = "pay")
    -> String
  {
    var lines = [
      list("10:00:10", "init new ips", [4, 5]) + list("10:00:10", "current ips:", [4, 5])
    ]
    if let drops {
      lines.append(list(drops, "removed ips", [4]) + list(drops, "current ips:", [5]))
    }
    lines += fails.map {
      line(
        $0, "ERROR", "com.example.Checkout",
        "failed\nfeign.RetryableException: Connection refused executing GET http://\(target)/charge"
      )
    }
    return lines.sorted().joined()
  }

  private func analyze(
    _ consumers: [String: String], tracing subject: String = "", events: EventLog? = nil,
    hasServer: Bool = true
  ) throws -> (report: Facts, trace: String) {
    try ScratchDirectory.with { folder in
      var files = consumers.map { ("\($0)/app.log", $1) }
      if hasServer { files.append(("nacos1/naming-server.log", Self.serverLog)) }
      for (name, text) in files {
        let file = folder.appendingPathComponent(name)
        try FileManager.default.createDirectory(
          at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
        try Data(text.utf8).write(to: file)
      }
      var plan = RunOptions()
      plan.sources = [SourceArgument(folder.path)]
      var run = BatchRun(plan, Analysis.patterns, tracing: TraceSubject(subject), loggingTo: events)
      let report = run.run()
      let (rows, timelines) = run.traced(report)
      return (
        report, unwrapped(TraceReport.render(rows, timelines, of: report, what: InputText(subject)))
      )
    }
  }

  private func unwrapped(_ text: String) -> String {
    text.split(whereSeparator: \.isWhitespace).joined(separator: " ")
  }

  @Test("An instance that only stopped keeps its history until a consumer drops it minutes later")
  func lateDrop() throws {
    let report = try analyze([
      "cart": Self.consumerLog(drops: "10:07:00"), "shop": Self.consumerLog(drops: "10:02:00"),
    ]).report
    let timeline = try #require(report.timelines.first)
    #expect(report.timelines.count == 1 && timeline.consumers.map(\.name) == ["cart", "shop"])
    #expect(timeline.nodes[0].periods.suffix(2).map(\.state) == [.shown, .gone])
    let late = unwrapped(ShortAnswerText.render(Diagnosis(report.about("cart"))))
    #expect(
      late.contains("cart kept 10.9.0.4:81 (pay) until 10:07:00; shop dropped it by 10:02:00."))
    let prompt = unwrapped(ShortAnswerText.render(Diagnosis(report.about("shop"))))
    #expect(prompt.contains("It last dropped 10.9.0.4:81") && !prompt.contains("kept"))
  }

  @Test("A consumer that never dropped the instance gets no all-clear")
  func neverDropped() throws {
    let report = try analyze(["cart": Self.consumerLog(drops: nil)]).report
    #expect(
      ShortAnswerText.render(Diagnosis(report.about("cart"))).hasPrefix(
        "● cart may still call 10.9.0.4"))
  }

  @Test("Similar consumers share a track, except the one that was asked about")
  func folding() throws {
    var logs = ["cart": Self.consumerLog(drops: "10:02:20", fails: ["10:02:05", "10:02:30"])]
    for number in 1...8 { logs["shop\(number)"] = Self.consumerLog(drops: "10:02:00") }
    let report = try analyze(logs).report
    func tracks(_ report: Facts) -> [TimelineChart.NodeTrack] {
      ChartBuilder(Wording(Diagnosis(report), RenderOptions())).chart(of: report.timelines)?.rows
        .first?
        .strips ?? []
    }
    #expect(tracks(report).map(\.title.plainText) == ["nacos1", "cart", "shop1 +7"])
    #expect(tracks(report).flatMap(\.marks).map(\.sign) == [.failedCall, .failedCallAfterDrop])
    #expect(
      tracks(report.about("shop5")).map(\.title.plainText) == [
        "nacos1", "shop5", "cart", "shop1 +6",
      ])
  }

  @Test(
    "trace shows the drop and each call, also if the errors name only the service",
    arguments: ["pay", address], [true, false])
  func trace(target: String, hasServer: Bool) throws {
    let log = Self.consumerLog(drops: "10:02:01", fails: ["10:02:05", "10:02:15"], target: target)
    let (report, text) = try analyze(["cart": log], tracing: Self.address, hasServer: hasServer)
    #expect(text.contains("dropped since 10:02:01, 2 failed calls 10:02:05"))
    #expect(text.contains("- dropped 10.9.0.4:81 from its list of pay"))
    #expect(text.ranges(of: "x a call to \(target) failed").count == 2, "\(text)")
    #expect(text.contains("is inferred") == (target == "pay"))
    #expect(report.about("10.9.0.4").failedCalls.count == 1 && report.timelines.count == 1)
  }

  @Test("A call to an offline instance is found by its address, even without the consumer's lists")
  func withoutLists() throws {
    try Fixture("offline-one-node-behind").withCopy { folder in
      let shop = folder.appendingPathComponent("shop")
      try FileManager.default.createDirectory(at: shop, withIntermediateDirectories: true)
      let log = """
        2026-11-23 07:05:00.000  INFO 1 --- [main] c.a.c.n.registry.NacosServiceRegistry : nacos registry, DEFAULT_GROUP shop 10.9.0.8:80 register finished
        2026-11-23 07:13:00.000 ERROR 1 --- [exec-1] com.example.Checkout : failed
        feign.RetryableException: Connection refused executing GET http://10.0.4.1:8080/items

        """
      try Data(log.utf8).write(to: shop.appendingPathComponent("spring.log"))
      var plan = RunOptions()
      plan.sources = [SourceArgument(folder.path)]
      var run = BatchRun(plan, Analysis.patterns, tracing: TraceSubject("10.0.4.1:8080"))
      let report = run.run()
      let (rows, timelines) = run.traced(report)
      #expect(report.about("10.0.4.1").failedCalls.map(\.calls?.consumer) == ["shop"])
      #expect(rows.filter { $0.node == "shop" }.map(\.mark) == [.trouble])
      #expect(timelines.flatMap(\.consumers).map(\.failedCalls.count) == [1])
    }
  }

  @Test(
    "events selects a consumer's drops and calls by instance or by its name",
    arguments: [address, "cart"])
  func events(about subject: String) throws {
    var filter = EventLog.Filter()
    (filter.subject, filter.kinds) = (TraceSubject(subject), [.consumerDropped, .callFailed])
    var rows: [String] = []
    let events = EventLog(Analysis.patterns, filter) {
      rows.append("\($0.node) \($0.facts.kind) \($0.facts.instance ?? "")")
      return true
    }
    let log = Self.consumerLog(drops: "10:02:01", fails: ["10:02:05"], target: Self.address)
    _ = try analyze(["cart": log], events: events)
    #expect(rows == ["cart consumer-dropped 10.9.0.4:81", "cart call-failed 10.9.0.4:81"])
  }

  @Test(
    "A question about a consumer names its node and that node's problem",
    arguments: ["app-web", "10.77.0.121"])
  func realConsumer(_ word: String) {
    let whole = Fixture("clicked-node-behind").report
    let report = whole.about(InputText(word))
    #expect(whole.mentions(InputText(word)) && report.nodeProblems.map(\.kind) == [.portClosed])
    let text = unwrapped(ShortAnswerText.render(Diagnosis(report)))
    #expect(
      text.contains(
        "app-web gets its lists from node3 and kept 10.77.0.112:8080 (orders) until 05:05:11; app-gateway dropped it by 05:04:24."
      ))
    #expect(text.contains(/app-web gets its lists.*LEFT TO DO/.dotMatchesNewlines()))
    #expect(report.failedCalls.count == 1 && whole.about("app-gateway").failedCalls.isEmpty)
  }
}
