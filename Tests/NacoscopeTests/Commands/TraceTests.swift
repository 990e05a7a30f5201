import Foundation; import Primitives
import Input
import Outputs
import TestSupport
import Testing

@testable import Pipeline

@Suite("trace shows the lines and operations of all nodes about one subject")
struct TraceTests {
  private func rows(_ what: String, _ name: String) throws -> [TraceRow] {
    var plan = RunOptions()
    plan.sources = [SourceArgument(Fixture(name).directory.path)]
    var run = BatchRun(plan, Analysis.patterns, tracing: TraceSubject(what))
    let report = run.run()
    return run.traced(report).rows
  }

  @Test(
    "a minute in log time can be traced with or without its date",
    arguments: Sweep.cases(["07:12", "7:12", "2026-11-23 07:12", "2026-11-23T7:12"], every: 2))
  func minute(_ what: String) throws {
    let rows = try rows(what, "offline-one-node-behind")
    #expect(rows.count > 10)
    #expect(Set(rows.map(\.node)) == ["node1", "node2", "node3"])
    #expect(rows.allSatisfy { $0.written.contains("07:12:") }, "\(rows.map(\.written))")
  }

  @Test("a single second can be traced") func second() throws {
    let rows = try rows("07:12:48", "offline-one-node-behind")
    #expect(!rows.isEmpty && rows.allSatisfy { $0.written.contains("07:12:48") })
  }

  @Test(
    "clients, servers, groups and qualified service names can be traced",
    arguments: Sweep.cases(
      ["10.77.0.104", "10.77.0.2", "DEFAULT_GROUP", "DEFAULT_GROUP@@cut-0", "public"], every: 3))
  func anyName(_ what: String) throws {
    #expect(try rows(what, "offline-one-node-behind").count > 3)
  }

  @Test("a word that matches no event is searched for in all lines")
  func anyWord() throws {
    let rows = try rows("NACOS-DISTRO", "offline-one-node-behind")
    #expect(!rows.isEmpty && rows.allSatisfy { $0.says.en.contains("[NACOS-DISTRO]") })
    #expect(rows.compactMap(\.at) == rows.compactMap(\.at).sorted())
    #expect(try self.rows("no-such-word", "offline-one-node-behind").isEmpty)
  }

  @Test(
    "without an exact match, substrings match regardless of case",
    arguments: ["nacos-dist", "Cut-"])
  func part(_ what: String) throws {
    let rows = try rows(what, "offline-one-node-behind")
    #expect(!rows.isEmpty)
    #expect(
      rows.allSatisfy {
        $0.mark == .operation || $0.says.en.lowercased().contains(what.lowercased())
      })
  }

  @Test("a click in the console is shown on the node that received it, before its effects")
  func click() throws {
    let rows = try rows("10.77.0.112:8080", "clicked-node-behind")
    let first = try #require(rows.first { $0.mark == .operation })
    #expect(first.node == "node3" && first.says.en.hasPrefix("offline, through the console"))
  }

  @Test("heartbeats are found by ip and port, and many are one row")
  func heartbeats() throws {
    let rows = try rows("10.0.4.1:8080", "offline-one-node-behind")
    let beats = rows.filter { $0.says.en.contains("/instance/beat?") }
    #expect(beats.contains { $0.says.en.contains(" × until ") })
    #expect(Set(rows.compactMap(\.evidence)).count == rows.compactMap(\.evidence).count)
  }

  @Test("each node has a line that says from when to when the instance was online")
  func states() throws {
    var plan = RunOptions()
    plan.sources = [SourceArgument(Fixture("offline-one-node-behind").directory.path)]
    var run = BatchRun(plan, Analysis.patterns, tracing: TraceSubject("10.0.4.1:8080"))
    let report = run.run()
    let timelines = run.traced(report).timelines
    let timeline = try #require(timelines.first)
    #expect(timelines.count == 1)
    #expect(timeline.subject.ip == "10.0.4.1" && timeline.subject.service == "cut-0")
    #expect(timeline.nodes.map(\.node) == ["node1", "node2", "node3"])
    #expect(
      timeline.nodes.allSatisfy { row in
        zip(row.periods, row.periods.dropFirst()).allSatisfy {
          $0.state != $1.state && $0.to == $1.from && ($0.from ?? 0) < ($1.from ?? 0)
        }
      })
    // The cut-off node still lists an instance that is offline on the others.
    let moment = try #require(timeline.nodes[0].periods.first { $0.state == .offline }?.from)
    #expect(
      timeline.nodes[2].periods.contains {
        $0.state == .shown && $0.from ?? 0 < moment && $0.to ?? .max > moment + 10_000
      })
    let text = TraceReport.render([TraceRow()], timelines, of: report, what: "x")
    #expect(text.contains("\n10.0.4.1:8080 cut-0\n  node1"))
    #expect(text.contains("!!!!!"))
  }

  @Test("a trace begins with the short answer about its subject") func answer() throws {
    let logs = Fixture("offline-one-node-behind").directory.path
    let answer = try ToolRunner.run([logs, "10.0.4.1:8080", "--brief"]).out.split(separator: "\n")
    let trace = try ToolRunner.run(["trace", "10.0.4.1:8080", logs]).out.split(separator: "\n")
    #expect(trace[1] == answer[0] && trace.contains { $0.contains("node3 was cut off") })
    // The answer ends with the chart of that instance.
    #expect(answer.contains("10.0.4.1:8080 cut-0") && answer.contains { $0.contains("!!!!!") })
  }

  @Test("--since and --until limit a trace") func bounds() throws {
    let logs = Fixture("offline-one-node-behind").directory.path
    func count(_ words: [String]) throws -> Int {
      try ToolRunner.run(["trace", "10.0.4.1:8080"] + words + [logs]).out
        .count { $0 == "\n" }
    }
    let all = try count([])
    let (before, after) = (
      try count(["--until", "2026-11-23 07:13"]), try count(["--since", "-90s"])
    )
    #expect(before < all && after < all && before > 8 && after > 8)
  }

  @Test(
    "an exact search matches only whole words",
    arguments: [
      ("10.0.1.21", "10.0.1.21:8080#true", true), ("10.0.1.21", "17_10.0.1.21_38766", true),
      ("10.0.1.21", "10.0.1.210", false), ("10.0.1.21", "110.0.1.21", false),
      ("0.1.21", "10.0.1.21", false), ("10.0.1.21", "%2010.0.1.21%3A8080", true),
      ("10.0.1.21", "10.0.1.21.", true), ("10.0.1.21", "10.0.1.210 10.0.1.21", true),
      ("orders", "DEFAULT_GROUP%40%40orders", true), ("orders", "orders-v2", false),
      ("orders", "my.orders", false), ("orders", "of orders.", true), ("orders", "", false),
      ("GROUP", "DEFAULT_GROUP", false),
    ])
  func word(_ word: String, _ text: String, _ expected: Bool) {
    #expect(TraceWordMatcher(word).isIn(text) == expected)
  }

  @Test(
    "a substring matches anywhere, but never splits a number",
    arguments: [
      ("HelloServ", "providers:com.example.HELLOService::", true), ("orders", "my.orders-v2", true),
      ("10.0.1.2", "10.0.1.21", false), ("0.1.21", "10.0.1.21", true),
      (".1.21", "10.0.1.21", true),
      ("x", "", false),
    ])
  func partOfWord(_ word: String, _ text: String, _ expected: Bool) {
    #expect(TraceWordMatcher(word, isPart: true).isIn(text) == expected)
  }

  @Test(
    "an address matches when IP and port are separate fields",
    arguments: [
      ("port=8056&clusterName=DEFAULT&ip=10.0.2.88&x=1", true),
      (#"{"ip":"10.0.2.88","port":8056}"#, true),
      ("beat=%7B%22ip%22%3A%2210.0.2.88%22%2C%22port%22%3A8056", true),
      ("port=80561&ip=10.0.2.88", false), ("port=8056&ip=10.0.2.8", false), ("ip=10.0.2.88", false),
    ])
  func address(_ text: String, _ expected: Bool) throws {
    let address = try #require(TraceAddressMatcher("10.0.2.88:8056"))
    #expect(unsafe Array(text.utf8).withUnsafeBytes { unsafe address.isIn($0) } == expected)
  }

  @Test("a minute that no log covers has no rows", arguments: ["23:12", "2026-11-22 07:12"])
  func elsewhere(_ what: String) throws {
    #expect(try rows(what, "offline-one-node-behind").isEmpty)
  }

  @Test("an offline request without a logged body appears in its instance's trace")
  func hiddenBody() throws {
    let rows = try rows("10.0.4.1:8080", "offline-one-node-behind")
    let offline = rows.firstIndex { $0.says.en.hasPrefix("offline, ") }
    let place = try #require(offline)
    #expect(
      rows[place].says.en
        == "offline, through the console, executed by node1, status 200, sent by 10.77.0.101 "
        + "(the match with this instance is likely)")
    #expect(rows[place].says.zh == "下线，来源：控制台，由 node1 执行，状态码 200，请求来自 10.77.0.101（很可能是该实例）")
    #expect(rows[place].evidence == "node1/access/access_log.2026-11-23.log:27")
    let times = rows.compactMap(\.at)
    #expect(times == times.sorted())
  }
}
