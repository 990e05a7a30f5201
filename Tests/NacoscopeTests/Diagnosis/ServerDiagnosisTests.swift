import Detectors
import Foundation; import Primitives
import Outputs
import Testing

@Suite("Server logs get no false all-clear and no unsupported diagnosis")
struct ServerDiagnosisTests {
  private static let started =
    "INFO Nacos started successfully in cluster mode. use external storage"

  private func line(_ second: Int, _ text: String) -> String { LoggedErrorTests.line(second, text) }

  private func lines(_ seconds: ClosedRange<Int>, every step: Int, _ text: String) -> String {
    stride(from: seconds.lowerBound, through: seconds.upperBound, by: step).map { line($0, text) }
      .joined()
  }

  private func start(members: String = "172.16.0.1:8848, 172.16.0.2:8848") -> String {
    line(0, "INFO The server IP list of Nacos is [\(members)]") + line(20, Self.started)
  }

  /// Access log lines, one every 3 s; `seconds` count from noon.
  private func requests(_ request: String, status: Int = 200, day: Int = 1, _ seconds: Range<Int>)
    -> String
  {
    stride(from: seconds.lowerBound, to: seconds.upperBound, by: 3).map {
      let time = String(format: "%02d/May/2024:12:%02d:%02d", day, $0 / 60, $0 % 60)
      return
        "172.16.5.5 - - [\(time) +0000] \"\(request) HTTP/1.1\" \(status) 90 2 Nacos-Java-Client:v1.3.3 -\n"
    }.joined()
  }

  private func findings(_ rule: String, in logs: [String: String]) throws -> [Facts.Finding] {
    try LoggedErrorTests.report(logs).findings.filter { $0.rule == rule }
  }

  @Test(
    "A minute of database warnings is reported after it ends; idle connections are only a notice",
    arguments: [("12,040", true), ("912,040", false)])
  func databaseStall(lastPacketMs: String, isStall: Bool) throws {
    let warning = """
      WARN HikariPool-2 - Failed to validate connection com.mysql.cj.jdbc.ConnectionImpl@77 (Communications link failure

      The last packet successfully received from the server was \(lastPacketMs) milliseconds ago.). \
      Possibly consider using a shorter maxLifetime value.
      """
    let log =
      start() + lines(700...760, every: 15, warning) + line(2_000, "INFO clearConfigHistory start")
    let found = try findings("logged-error", in: ["nacos.log": log])
    #expect(found.map { $0.severity >= .warning } == [isStall])
    #expect(found.map(\.healed) == [true])
  }

  @Test("A list removed by a checksum round is named with the peer")
  func checksumRemoval() throws {
    let keys = ["cart", "mail"].map { "com.alibaba.nacos.naming.iplist.ephemeral.dev##SHOP@@\($0)" }
    let log = line(
      0,
      "INFO to remove keys: [\(keys.joined(separator: ", "))], to update keys: [], source: 172.16.0.2:8848"
    )
    let found = try #require(findings("logged-error", in: ["naming-distro.log": log]).first)
    #expect(found.severity == .notice)
    #expect(found.title.en.contains("cart") && found.title.en.contains("172.16.0.2"))
    #expect(found.text.en.contains("mail"))
  }

  @Test(
    "A failed expiry is blamed on authentication only for 401 and 403", arguments: [401, 403, 500])
  func refusedExpiry(status: Int) throws {
    let json = #"{"ip":"172.16.5.5","port":81,"clusterName":"DEFAULT","serviceName":"SHOP@@cart"}"#
    let log = (0..<8).map {
      line(5 * $0, "INFO [AUTO-DELETE-IP] service: SHOP@@cart, ip: \(json)")
        + line(
          5 * $0,
          "ERROR [IP-DEAD] failed to delete ip automatically, ip: \(json), caused no, resp code: \(status)"
        )
    }.joined()
    let found = try findings("ghost-instance", in: ["naming-server.log": log])
    #expect(found.map(\.variant) == [status == 500 ? "loop" : "refused"])
  }

  @Test(
    "After all machines were off, only a node that stays away is silent", arguments: [0, 45, 600])
  func machinesOff(delaySeconds: Int) throws {
    let report = try ScratchDirectory.with { folder in
      let sources = try [("early", 0), ("late", delaySeconds)].map { node, delay in
        // Files with the same lines would be read as copies of one log.
        let request = "GET /nacos/v1/ns/instance/list?serviceName=\(node)"
        let directory = folder.appendingPathComponent(node)
        try FileManager.default.createDirectory(at: directory, withIntermediateDirectories: true)
        try (requests(request, 0..<90) + requests(request, day: 2, delay..<600)).write(
          to: directory.appendingPathComponent("access_log.log"), atomically: true, encoding: .utf8)
        return "\(node)=\(directory.path)"
      }
      return Analysis().report(words: sources)
    }
    let silent = report.findings.filter { $0.rule == "node-silent" }.flatMap(\.nodes.affected)
    #expect(silent == (delaySeconds == 600 ? ["late"] : []))
  }

  @Test("The member lists of 1.1 show a lost member")
  func oldMemberLists() throws {
    func change(_ second: Int, _ old: [Int], _ new: [Int]) -> String {
      let lists = [old, new].map {
        $0.map { #"{"alive":true,"key":"172.16.0.\#($0):8848"}"# }.joined(separator: ", ")
      }
      return line(
        second,
        "INFO [NACOS-DISTRO] healthy server list changed, disable health check for 30000 ms from now on, old: [\(lists[0])], new: [\(lists[1])]"
      )
    }
    let log = change(0, [], [1, 2]) + change(900, [1, 2], [1]) + change(940, [1], [1, 2])
    let found = try findings("member-flapping", in: ["naming-server.log": log])
    #expect(found.map { $0.title.en.contains("172.16.0.2") } == [true])
  }

  @Test(
    "Heartbeats to a missing API are explained by status and version",
    arguments: [
      ("3.2.1", 501, "404"), ("3.2.1", 404, "404"), ("3.1.0", 410, "410"),
      ("3.1.0", 404, "missing"),
    ])
  func missingAPI(version: String, status: Int, variant: String) throws {
    let beat = "PUT /nacos/v1/ns/instance/beat?ip=172.16.5.5&port=81&serviceName=cart"
    let logs = [
      "nacos.log": line(
        0,
        "INFO Starting NacosBootstrap v\(version) using Java 17.0.2 with PID 7 (/opt/nacos-server.jar started by nacos in /opt)"
      ),
      "access_log.2024-05-01.log": requests(beat, status: status, 300..<330),
    ]
    #expect(try findings("requests-refused", in: logs).map(\.variant) == [variant])
  }

  @Test(
    "A long start is unfinished, and misconfigured if it has no members",
    arguments: ["", "172.16.0.1:8848"], [false, true])
  func longStart(members: String, finishes: Bool) throws {
    let log =
      line(0, "INFO The server IP list of Nacos is [\(members)]")
      + lines(1...400, every: 1, "INFO Nacos Server is starting...")
      + (finishes ? line(401, Self.started) : "")
    let report = try LoggedErrorTests.report(["start.out": log])
    #expect(report.starting.isEmpty == finishes)
    #expect(
      report.findings.contains { $0.rule == "cluster-misconfigured" }
        == (members.isEmpty && !finishes))
  }

  @Test(
    "An incomplete vote is excused by a start, and never gets a curl hint", arguments: [25, 400])
  func incompleteVote(until second: Int) throws {
    let error = """
      ERROR CONSOLE - illegal argument, request: /nacos/v1/ns/raft/vote from 172.16.0.2
      java.lang.IllegalArgumentException: Param 'vote' is required.
      """
    let found = try findings(
      "logged-error", in: ["nacos.log": start() + lines(25...second, every: 15, error)])
    #expect(found.count == (second == 25 ? 0 : 1))
    #expect(!found.flatMap(\.advice).contains { $0.en.contains("curl") })
  }

  @Test(
    "Only a sender that may be a member needs the server identity",
    arguments: [("172.16.0.9", true), ("nacos-2", true), ("172.16.0.2", false)])
  func identityOfSender(member: String, mayBeMember: Bool) throws {
    let logs = [
      "nacos.log": start(members: "172.16.0.1:8848, \(member):8848"),
      "core-auth.log": lines(
        300...400, every: 5, "WARN Invalid server identity value for k from 172.16.0.9"),
    ]
    let found = try #require(findings("logged-error", in: logs).first)
    #expect(found.severity == (mayBeMember ? .warning : .notice))
    #expect(found.advice.contains { $0.en.contains("identity.key") } == mayBeMember)
  }

  @Test("A timed-out sync is not blamed on the server identity", arguments: [403, 500])
  func identityOfFailedSync(status: Int) throws {
    let warning = """
      WARN NamingProxy
      java.io.IOException: failed to req API:http://172.16.0.2:8848/nacos/v1/ns/distro/datum. code:\(status) msg: null
      """
    let found = try #require(
      findings("logged-error", in: ["naming-server.log": lines(0...120, every: 5, warning)]).first)
    #expect(
      (found.advice + [found.text]).contains { $0.en.contains("identity") } == (status == 403))
  }
}
