import Detectors
import Foundation
import Outputs
import Testing

extension LoggedErrorTests {
  private static let opens = "INFO Nacos GrpcSdkServer Rpc server starting at port 9848"
  private static let closes = "INFO Nacos GrpcSdkServer Rpc server stopping"
  private static let begin =
    "INFO Starting Nacos v2.2.2 using Java 1.8.0 on host with PID 7 (/a.jar)"
  private static let up =
    "INFO Nacos started successfully in stand alone mode. use embedded storage"
  private static let upInCluster = "INFO Nacos started successfully in cluster mode."
  private static let stop = "WARN [WatchFileCenter] start close"

  private static func log(_ lines: [(Int, String)]) -> String { lines.map(line).joined() }

  @Test("Without nacos.log, a start counts only if the node keeps running", arguments: [60, 400])
  func startWithoutItsLog(_ runs: Int) throws {
    let work = stride(from: 20, through: runs, by: 20).map { (620 + $0, "INFO a") }
    let lines = [(0, "INFO a"), (600, Self.closes), (620, Self.opens)] + work
    let report = try Self.report(["remote.log": Self.log(lines)])
    #expect(report.nodeProblems.contains(where: \.isRestart) == (runs == 400))
  }

  @Test("A line long after a start does not prove that the start succeeded")
  func startAndNothing() throws {
    let lines = [(0, "INFO a"), (600, Self.opens), (9_000, "INFO b"), (9_005, "INFO c")]
    #expect(try Self.report(["remote.log": Self.log(lines)]).nodeProblems.isEmpty)
  }

  @Test("A restart within a minute is recognised")
  func quickRestart() throws {
    let lines = [(0, Self.begin), (6, Self.up), (30, Self.stop), (40, Self.begin), (46, Self.up)]
    #expect(try Self.report(["nacos.log": Self.log(lines)]).nodeProblems.map(\.isRestart) == [true])
  }

  @Test("A server that never ran is not said to have stopped")
  func cameUp() throws {
    let lines = [(0, Self.begin), (4, Self.stop), (400, Self.stop), (600, Self.begin)]
    let report = try Self.report(["nacos.log": Self.log(lines + [(606, Self.up)])])
    #expect(report.nodeProblems.map(\.title.en) == ["node1 came up after it had failed to start"])
  }

  @Test("A failure after exhausted retries is reported with the retried error")
  func givenUp() throws {
    let tried = "ERROR [master-db] master db not found."
    let failed = "ERROR Startup errors : \njava.lang.IllegalStateException: the context is broken"
    let report = try Self.report([
      "nacos-persistence.log": Self.log([0, 5, 10].map { ($0, "\(tried)\nUnknown database 'a'") }),
      "nacos.log": Self.line(10, failed),
    ])
    #expect(Self.errors(report).map { $0.title.en.contains("does not exist") } == [true])
  }

  @Test("Starts that fail for different reasons each get their own reason")
  func twoReasons() throws {
    let failed = "ERROR Startup errors : \njava.lang.IllegalStateException: the context is broken"
    let tried = "ERROR [master-db] master db not found."
    let report = try Self.report([
      "nacos-persistence.log": Self.log([
        (0, "\(tried)\nUnknown database 'a'"), (600, "\(tried)\nAccess denied for user 'a'@'b'"),
      ]), "nacos.log": Self.log([(0, failed), (600, failed)]),
    ])
    #expect(Self.errors(report).map { $0.title.en.contains("no database") } == [true, true])
  }

  @Test("An undated failed start is only a task to check while the server runs", arguments: [2, 3])
  func undatedStart(_ count: Int) throws {
    let lines = [(0, Self.begin), (6, Self.up), (900, Self.stop)].prefix(count)
    let report = try Self.report([
      "nacos.log": Self.log(Array(lines)),
      "start.out": "/opt/my java/bin/java -Dnacos.standalone=true -jar nacos-server.jar\n"
        + "nohup: failed to run command '/opt/my': No such file or directory\n",
    ])
    #expect(report.tasks.map(\.isCertain) == [count == 3])
    let answer = ShortAnswerText.render(Diagnosis(report)).split(whereSeparator: \.isWhitespace)
      .joined(
        separator: " ")
    #expect(answer.contains("no time given") && answer.contains("has no date") == (count == 2))
    #expect(report.span.to == report.span.from.map { $0 + Int64(lines[count - 1].0) * 1_000 })
  }

  @Test("A server without members is reported once, however often its machine sleeps")
  func aloneAndAsleep() throws {
    let waits = "INFO [DISTRO-INIT] waiting server list init..."
    let lines = [0, 9_000, 20_000].flatMap { start in (0..<100).map { (start + $0, waits) } }
    let report = try Self.report(["protocol-distro.log": Self.log(lines)])
    #expect(report.nodeProblems.map(\.kind) == [.misconfigured] && report.tasks.count == 1)
  }

  @Test(
    "An instance removed before an overnight shutdown is not an unresolved issue",
    arguments: [900, 30_000])
  func switchedOff(_ morning: Int) throws {
    let service = "Service{namespace='public', group='G', name='shop', ephemeral=true, revision=1}"
    let client = "10.0.0.5:8080#true"
    let naming = [
      (40, "INFO Client change for service \(service), \(client)"),
      (100, #"INFO [AUTO-DELETE-IP] service: \#(service), ip: {"ip":"10.0.0.5","port":8080}"#),
      (100, "INFO Client remove for service \(service), \(client)"),
    ]
    var runs: [(Int, String)] = []
    for start in [0, morning] {
      runs += [(start, Self.begin), (start + 6, Self.upInCluster)]
      for step in 1...20 { runs.append((start + 20 * step, "INFO a")) }
    }
    let report = try Self.report([
      "nacos.log": Self.log(runs),
      "naming-server.log": Self.log(naming + [(morning + 5, "INFO a")]),
    ])
    #expect(report.unresolvedIssues.map(\.kind) == (morning == 900 ? [.empty] : []))
  }

  @Test("A crash is quoted instead of the routine line before it")
  func crashAfterRoutineLine() throws {
    let log = Self.line(0, "INFO request 7 ok") + "thread 'main' panicked at src/a.rs:4:2:\n"
    let titles = try ScratchDirectory.with { folder in
      let file = folder.appendingPathComponent("paste.log")
      try log.write(to: file, atomically: true, encoding: .utf8)
      return Self.errors(Analysis().report(words: [file.path])).map(\.title.en)
    }
    #expect(titles.map { $0.contains("panicked") && !$0.contains("request 7") } == [true])
  }

  @Test(
    "A pause of hours means that the machine slept, and is not a task",
    arguments: ["48s5ms", "6h3m2s"])
  func slept(_ pause: String) throws {
    let leap = "WARN HikariPool-1 - Thread starvation or clock leap detected"
    let lines = [(0, "INFO a"), (900, "\(leap) (housekeeper delta=\(pause)).")]
    let report = try Self.report(["nacos.log": Self.log(lines)])
    #expect(report.tasks.map(\.isCertain) == (pause == "6h3m2s" ? [] : [true]))
    #expect(Self.errors(report).count == 1)
  }

  private static let alone = "INFO Current addressing mode selection : StandaloneMemberLookup"

  @Test(
    "On a standalone server, a removal without an expiry is a deregistration",
    arguments: [true, false])
  func deregistered(_ isStandalone: Bool) throws {
    let service = "Service{namespace='public', group='G', name='shop', ephemeral=true, revision=1}"
    let naming = [(40, "change"), (100, "remove")].map {
      ($0, "INFO Client \($1) for service \(service), 10.0.0.5:8080#true")
    }
    let runs = [(0, Self.begin), (6, Self.upInCluster)] + (1...20).map { (20 * $0, "INFO a") }
    let report = try Self.report([
      "nacos.log": Self.log(runs), "naming-server.log": Self.log(naming),
      "nacos-cluster.log": Self.line(1, isStandalone ? Self.alone : "INFO a"),
    ])
    #expect(report.unresolvedIssues.map(\.reason) == (isStandalone ? [] : [.vanished]))
  }

  @Test("A standalone server's changed address is one task, whatever errors it causes")
  func newAddress() throws {
    func often(_ texts: String...) -> String {
      Self.log(stride(from: 300, to: 900, by: 5).flatMap { second in texts.map { (second, $0) } })
    }
    let old = [
      "naming-server.log": often(
        "ERROR local ip is not in serverlist, ip: 10.0.0.2:8848, serverlist: [10.0.0.1:8848]",
        "WARN NamingProxy\njava.net.ConnectException: Connection refused")
    ]
    let new = [
      "protocol-raft.log": often(
        "ERROR Fail to refresh leader for group : g1, status is : Status[UNKNOWN<-1>: Unknown leader]"
      ),
      "alipay-jraft.log": often(
        "WARN Node <g1/10.0.0.2:7848> can't do preVote as it is not in conf <ConfigurationEntry "
          + "[id=LogId [index=9, term=3], conf=10.0.0.1:7848, oldConf=]>."),
    ]
    for var logs in [old, new] {
      logs["nacos-cluster.log"] = Self.line(1, Self.alone)
      let report = try Self.report(logs)
      let titles = report.tasks.map { $0.asFinding(among: report.findings).title.en }
      #expect(
        titles.map { $0.contains(/calls itself 10.0.0.2|address of \S+ changed/) } == [true],
        "\(titles)")
    }
  }

  @Test("A database that is down is one task, though one log reaches further back")
  func databaseDown() throws {
    let failed = "ERROR [master-db] master db not found.\nUnknown database 'a'"
    let report = try Self.report([
      "nacos.log": Self.log(
        stride(from: 0, to: 900, by: 10).map { ($0, "ERROR [db-error] master db 10.0.0.9 down.") }),
      "nacos-persistence.log": Self.log(stride(from: 600, to: 900, by: 10).map { ($0, failed) }),
    ])
    #expect(report.tasks.count == 1)
  }

  @Test(
    "A warning that matters only if it persists is resolved when it stops", arguments: [20, 120])
  func once(_ runs: Int) throws {
    let warning = "WARN max re-push times reached, retry times 2, key: 10.0.0.5,40000,1"
    let lines = [(0, "INFO a"), (60, warning), (60 + runs, "INFO b")]
    #expect(try Self.report(["naming-push.log": Self.log(lines)]).tasks.isEmpty == (runs == 120))
  }

  @Test("An error resolved more than a day ago gets no advice", arguments: ["01", "04"])
  func longAgo(_ day: String) throws {
    let last = Self.line(3_000, "INFO a").replacing("-05-01", with: "-05-\(day)")
    let failed = Self.line(0, "ERROR [master-db] master db not found.")
    let answer = ShortAnswerText.render(
      Diagnosis(try Self.report(["nacos-persistence.log": failed + last])))
    #expect(answer.contains("no database") && answer.contains("Log in") == (day == "01"))
  }

  @Test("An error with a harmless cause is reported but is not a task")
  func harmlessReason() throws {
    let failed =
      "ERROR [db-error] java.sql.SQLException\nbad SQL grammar [delete from his_config_info "
      + "where gmt_modified < ? OFFSET 0 ROWS FETCH NEXT ? ROWS ONLY]"
    let report = try Self.report([
      "config-fatal.log": Self.log((2...12).map { (600 * $0, failed) }),
      "nacos.log": Self.log(
        [(0, "INFO a"), (600, Self.begin), (606, Self.up)] + (7...77).map { (100 * $0, "INFO b") }),
    ])
    #expect(report.tasks.isEmpty && Self.errors(report).map(\.isOngoing) == [true])
    #expect(ShortAnswerText.render(Diagnosis(report)).contains("statement to the database"))
  }

  @Test("One message with two reasons is two entries")
  func twoEntries() throws {
    let tried = "ERROR [master-db] master db not found."
    let lines = [
      (0, "\(tried)\nUnknown database 'a'"), (600, "\(tried)\nAccess denied for user 'a'@'b'"),
      (3_000, "INFO a"),
    ]
    let answer = ShortAnswerText.render(
      Diagnosis(try Self.report(["nacos-persistence.log": Self.log(lines)])))
    #expect(answer.ranges(of: "no database").count == 2 && !answer.contains("similar"))
  }

  @Test(
    "A job that fails every ten minutes is unresolved until one run logs no error",
    arguments: [500, 900])
  func periodic(_ runs: Int) throws {
    let lines = (0...4).map { (600 * $0, "ERROR [master-db] master db not found.") }
    let log = Self.log(lines + [(2_400 + runs, "INFO a")])
    #expect(try Self.report(["nacos-persistence.log": log]).tasks.isEmpty == (runs == 900))
  }

  @Test("Only the last failed start determines the task")
  func lastFailure() throws {
    let lines = [
      (0, Self.begin), (10, "ERROR Startup errors : \njava.sql.SQLException: Unknown database 'a'"),
      (12, Self.stop), (70, Self.begin),
      (80, "ERROR Startup errors : \njava.net.BindException: Address already in use"),
      (82, Self.stop),
    ]
    let report = try Self.report(["nacos.log": Self.log(lines)])
    let titles = report.tasks.map { $0.asFinding(among: report.findings).title.en }
    #expect(titles.map { $0.contains("port") } == [true], "\(titles)")
  }

  @Test("naming-event.log supplies the instances if naming-server.log ends before the last start")
  func otherWitness() throws {
    func listed(_ ips: String) -> String {
      "INFO [IP-UPDATED] namespace: public, service: G@@shop, ips: \(ips)"
    }
    let gone = "INFO G@@shop {SYNC} {IP-DEAD} cluster: DEFAULT, dead ips size: 1, content: "
    let events = [
      (1_040, listed("10.0.0.5:8080_true,")),
      (1_100, gone + "[10.0.0.5:8080:unknown:DEFAULT_1.0_true_false_DEFAULT]"), (1_100, listed("")),
    ]
    let runs = [(0, "INFO a"), (1_000, Self.begin), (1_006, Self.up), (1_300, "INFO b")]
    let report = try Self.report([
      "nacos.log": Self.log(runs), "naming-server.log": Self.line(5, "INFO a"),
      "naming-event.log": Self.log(events),
    ])
    #expect(report.findings.contains { $0.rule == "service-empty" && $0.healed == false })
  }

  @Test(
    "Only the raft log of the last start shows that raft works again", arguments: [true, false])
  func raftUnread(_ isRead: Bool) throws {
    let stranger =
      "WARN Node <g1/10.0.0.2:7848> can't do preVote as it is not in conf <ConfigurationEntry "
      + "[id=LogId [index=9, term=3], conf=10.0.0.1:7848, oldConf=]>."
    let runs = [0, 2_000].flatMap { [($0, Self.begin), ($0 + 6, Self.up), ($0 + 900, "INFO a")] }
    let raft = [(100, stranger), (105, stranger)] + (isRead ? [(2_004, "INFO a")] : [])
    let report = try Self.report(["nacos.log": Self.log(runs), "alipay-jraft.log": Self.log(raft)])
    #expect(report.tasks.map(\.isCertain) == (isRead ? [] : [false]))
  }

  @Test("An instance that registers again after a restart is tracked until it leaves")
  func sameDatum() throws {
    func datum(_ instances: String) -> String {
      "INFO [NACOS-RAFT] datum is changed, key: com.alibaba.nacos.naming.iplist.ephemeral.public##G@@shop, "
        + "value: {\"instanceList\":[\(instances)]}"
    }
    let one = datum(#"{"ip":"10.0.0.5","port":8080,"healthy":true,"enabled":true}"#)
    let starts = "INFO listen for service meta change"
    let lines = [
      (0, starts), (40, one), (1_000, starts), (1_040, one), (1_200, datum("")), (1_400, "INFO a"),
    ]
    let report = try Self.report(["naming-server.log": Self.log(lines)])
    #expect(report.unresolvedIssues.map(\.kind) == [.empty])
  }

  @Test("Services that have been gone for days are mentioned but are not tasks")
  func goneForDays() throws {
    let naming = [(40, "change"), (100, "remove")].flatMap { second, what in
      ["shop", "till"].map {
        let service =
          "Service{namespace='public', group='G', name='\($0)', ephemeral=true, revision=1}"
        return (second, "INFO Client \(what) for service \(service), 10.0.0.5:8080#true")
      }
    }
    let runs = Self.log([(0, Self.begin), (6, Self.up)] + (1...50).map { (20 * $0, "INFO a") })
    let report = try Self.report([
      "nacos.log": runs + Self.line(0, "INFO b").replacing("-05-01", with: "-05-04"),
      "naming-server.log": Self.log(naming),
    ])
    #expect(
      report.tasks.isEmpty && ShortAnswerText.render(Diagnosis(report)).contains("still have none"))
  }
}
