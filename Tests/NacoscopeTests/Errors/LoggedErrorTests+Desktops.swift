import Foundation
import Outputs
import Testing

// Single servers on the machines of developers, most of them old.
extension LoggedErrorTests {
  @Test("A 1.1 shutdown is reported and distinguished from a failed start")
  func oldStops() throws {
    let stopped = StandaloneServerLogs.run(until: 400) + [(410, StandaloneServerLogs.stop)]
    #expect(
      try StandaloneServerLogs.answer(["nacos.log": StandaloneServerLogs.log(stopped)]).contains(
        "shut down"))
    let taken =
      "ERROR Failed to start component [Connector[HTTP/1.1-8858]]\n"
      + "Caused by: java.net.BindException: Address already in use"
    let failed = try StandaloneServerLogs.answer([
      "nacos.log": StandaloneServerLogs.log([
        (0, StandaloneServerLogs.begin), (5, taken), (6, StandaloneServerLogs.stop),
      ])
    ])
    #expect(failed.contains("start failed") && failed.contains("could not open port 8858"))
  }

  @Test("A failed startup.sh on Windows is not a task if another start succeeded")
  func gitBash() throws {
    let out =
      #"D:\my java/bin/java -jar nacos-server.jar"# + "\n"
      + #"nohup: failed to run command 'D:\my': No such file or directory"# + "\n"
    #expect(try Self.report(["start.out": out]).tasks.count == 1)
    let logs = [
      "start.out": out, "nacos.log": StandaloneServerLogs.log(StandaloneServerLogs.run(until: 400)),
    ]
    #expect(try Self.report(logs).tasks.isEmpty)
  }

  @Test(
    "A minor error in the last line is a task only in a short excerpt",
    arguments: [
      "ERROR Responding with unauthorized error. Message - no token",
      "WARN HikariPool-1 - Thread starvation or clock leap detected (housekeeper delta=2h1m5s40ms).",
    ])
  func slight(_ text: String) throws {
    #expect(try Self.report(["nacos.log": Self.line(401, text)]).tasks.count == 1)
    let report = try Self.report([
      "nacos.log": StandaloneServerLogs.log(StandaloneServerLogs.run(until: 400) + [(401, text)])
    ]
    )
    #expect(report.tasks.isEmpty && Self.errors(report).count == 1)
    #expect(ShortAnswerText.render(Diagnosis(report)).contains("WHAT HAPPENED"))
  }

  private static let request =
    #"10.0.0.5 - - [01/May/2024:12:01:00 +0800] "GET /nacos/ HTTP/1.1" 200 5 1 curl/8 -"# + "\n"

  @Test("Access logs alone cannot show that nothing went wrong")
  func onlyRequests() throws {
    let log = String(repeating: Self.request, count: 100)
    #expect(
      try StandaloneServerLogs.answer(["access_log.2024-05-01.log": log]).contains(
        "only access logs"))
  }

  @Test("Loading the snapshot resolves a node's wait for initial data", arguments: [false, true])
  func copied(_ isLoaded: Bool) throws {
    let waits = stride(from: 100, through: 400, by: 5).map {
      ($0, "WARN data storage Shelf has not finished initial step, do not send verify data")
    }
    let end = (402, "INFO [DISTRO-INIT] load snapshot v2 from 10.0.0.2:8848 result: \(isLoaded)")
    let report = try Self.report(["protocol-distro.log": StandaloneServerLogs.log(waits + [end])])
    #expect(Self.errors(report).map(\.healed) == [isLoaded])
  }

  @Test("Lines without a timestamp do not extend the end of the logs")
  func noTimePasses() throws {
    let waiting = (10...400).map { ($0, "INFO waiting server list init...") }
    let logs = [
      "nacos.log": StandaloneServerLogs.log([
        (0, StandaloneServerLogs.begin), (6, "INFO Nacos started successfully in cluster mode."),
      ]),
      // The access log supplies the zone, which also shifts the undated lines.
      "access_log.2024-05-01.log": Self.request,
      "naming-distro.log": StandaloneServerLogs.log(waiting),
      "start.out": #"nohup: failed to run command 'D:\my': No such file or directory"# + "\n",
    ]
    let report = try Self.report(logs)
    #expect(
      report.tasks.contains { $0.asFinding(among: report.findings).rule == "cluster-misconfigured" }
    )
  }

  @Test("A standalone server's unreachable member is identified as itself")
  func ownMember() throws {
    let lines = stride(from: 100, through: 400, by: 5).map {
      ($0, "ERROR unhealthIp:10.0.0.7:8848, unhealthCount:\($0)")
    }
    var logs = ["config-server.log": StandaloneServerLogs.log(lines)]
    #expect(try !StandaloneServerLogs.answer(logs).contains("server itself"))
    logs["nacos.log"] = StandaloneServerLogs.log(StandaloneServerLogs.run(until: 400))
    #expect(
      try StandaloneServerLogs.answer(logs).contains(
        "10.0.0.7:8848, which is this standalone server itself"))
  }

  @Test("A slow first start is not a restart")
  func slowStart() throws {
    let report = try Self.report([
      "nacos.log": StandaloneServerLogs.log([
        (0, StandaloneServerLogs.begin), (900, StandaloneServerLogs.up),
      ])
    ])
    #expect(report.nodeProblems.isEmpty)
  }

  @Test("An undated console stack trace gets its time from another log")
  func consoleTrace() throws {
    let trace =
      "org.springframework.dao.RecoverableDataAccessException: Communications link failure"
    let report = try Self.report([
      "nacos.log": StandaloneServerLogs.log(StandaloneServerLogs.run(until: 900)),
      "start.out": StandaloneServerLogs.log([
        (6, StandaloneServerLogs.up), (100, "INFO Completed initialization in 4 ms"),
      ])
        + trace
        + "\n",
      "config-fatal.log": StandaloneServerLogs.log([(900, "ERROR [db-error] \(trace)")]),
    ])
    let began = Self.errors(report).compactMap(\.interval.from)
    #expect(began == [try #require(report.span.to)])
  }

  @Test(
    "An error on a node whose logs end days early is only a task to check",
    arguments: [false, true])
  func endsEarlier(_ goesOn: Bool) throws {
    let lines = stride(from: 100, through: 900, by: 5).map {
      ($0, "ERROR unhealthIp:10.0.0.7:8848, unhealthCount:\($0)")
    }
    let other = Self.line(900, "INFO [all-dump] 1 / 1").replacing(
      "05-01", with: goesOn ? "05-04" : "05-01")
    let report = try ScratchDirectory.with { folder in
      let words = try [("node1", StandaloneServerLogs.log(lines)), ("node2", other)].map {
        node, text in
        let own = folder.appendingPathComponent(node)
        try FileManager.default.createDirectory(at: own, withIntermediateDirectories: true)
        try Data(text.utf8).write(to: own.appendingPathComponent("config-server.log"))
        return "\(node)=\(own.path)"
      }
      return Analysis().report(words: words)
    }
    #expect(report.tasks.map(\.isCertain) == [!goesOn])
  }

  @Test(
    "A few failed pushes to a stopped subscriber are not a task in longer logs",
    arguments: [0, 600])
  func lastPushes(_ ran: Int) throws {
    let lost = "WARN max re-push times reached, retry times 2, key: 10.0.0.5,50000,"
    let report = try Self.report([
      "nacos.log": StandaloneServerLogs.log(StandaloneServerLogs.run(until: ran)),
      "naming-push.log": StandaloneServerLogs.log((0..<3).map { (ran + 70 + $0, "\(lost)\($0)") }),
    ])
    #expect(report.tasks.isEmpty == (ran > 0))
  }

  @Test("A service that lost its last instance is reported even without errors")
  func stillEmpty() throws {
    let naming = [(40, Self.naming("change", 1)), (100, Self.naming("remove", 1))]
    let answer = try StandaloneServerLogs.answer([
      "nacos.log": StandaloneServerLogs.log(StandaloneServerLogs.run(until: 400)),
      "naming-server.log": StandaloneServerLogs.log(naming + [(400, "INFO a")]),
    ])
    #expect(answer.contains("and still has none") && !answer.contains("Nothing went wrong"))
  }

  @Test("Harmless lines are counted below a verdict without a fault")
  func harmlessLines() throws {
    let harmless = (910, "WARN [ThreadPoolManager] Destruction of the end")
    let answer = try StandaloneServerLogs.answer([
      "nacos.log": StandaloneServerLogs.log(StandaloneServerLogs.run(until: 900) + [harmless])
    ]
    )
    #expect(
      answer.hasPrefix("● These logs show no fault, but they cannot show wrong lists."), "\(answer)"
    )
    #expect(answer.contains("1 line looks like trouble"), "\(answer)")
  }

  @Test("A client that names the namespace public is found in config-client-request.log")
  func fetchLoop() throws {
    let fetch = "|1|null|10.0.0.5|get|shop.yml|DEFAULT_GROUP|public||unknown\n"
    let log = (0..<360).map { Self.line($0 / 4, "").dropLast(3) + fetch }.joined()
    let answer = try StandaloneServerLogs.answer(["config-client-request.log": log])
    #expect(answer.contains("10.0.0.5 fetches the configuration shop.yml"), "\(answer)")
    #expect(answer.contains("Leave the namespace of that application empty"))
  }

  @Test("A client that is refused its configurations again and again is a task")
  func refusedClient() throws {
    let refused = "|1|403|10.0.0.5|get|shop.yml|DEFAULT_GROUP|||unknown\n"
    let log = (0..<90).map { Self.line(5 * $0, "").dropLast(3) + refused }.joined()
    let report = try Self.report(["config-client-request.log": log])
    let titles = report.tasks.map { $0.asFinding(among: report.findings).title.en }
    #expect(titles == ["node1 refuses the requests of 10.0.0.5 for configurations (403)"])
  }

  private static func naming(_ what: String, _ port: Int) -> String {
    "INFO Client \(what) for service \(service), 1714564800000_10.0.0.5_\(port)"
  }
  private static let service =
    "Service{namespace='public', group='G', name='shop', ephemeral=true, revision=1}"

  @Test("A removal without a push does not hide the next instance")
  func unpushedRemoval() throws {
    let push =
      "INFO [PUSH-SUCC] 9ms, all delay time 560ms, SLA 560ms, \(Self.service), DataSize=1, target=10.0.0.5"
    let naming = [
      (40, Self.naming("change", 1)), (100, Self.naming("remove", 1)),
      (300, Self.naming("change", 2)),
    ]
    let report = try Self.report([
      "nacos.log": StandaloneServerLogs.log(StandaloneServerLogs.run(until: 600)),
      "naming-server.log": StandaloneServerLogs.log(naming),
      "naming-push.log": StandaloneServerLogs.log([(41, push), (301, push)]),
    ])
    #expect(report.findings.filter { $0.rule == "service-empty" }.map(\.healed) == [true])
  }

  @Test("After a start without a naming log, no service is reported as still empty")
  func unwitnessed() throws {
    let again = StandaloneServerLogs.run(until: 400).map { ($0.0 + 1_000, $0.1) }
    let report = try Self.report([
      "nacos.log": StandaloneServerLogs.log(StandaloneServerLogs.run(until: 400) + again),
      "naming-server.log": StandaloneServerLogs.log([
        (40, Self.naming("change", 1)), (100, Self.naming("remove", 1)),
      ]),
    ])
    #expect(report.findings.filter { $0.rule == "service-empty" }.map(\.healed) == [nil])
  }

  @Test("An error whose log ends at midnight is not over", arguments: [43_100, 43_198])
  func midnight(_ last: Int) throws {
    let error =
      "ERROR Fail to refresh leader for group : naming_instance_metadata, status is : Status[UNKNOWN<-1>: Unknown leader]"
    let nextDay = Self.line(0, "INFO clearConfigHistory start").replacing("05-01", with: "05-02")
    let report = try Self.report([
      "nacos.log": StandaloneServerLogs.log(StandaloneServerLogs.run(until: 100)) + nextDay,
      "protocol-raft.log": StandaloneServerLogs.log(
        (0..<60).reversed().map { (last - 5 * $0, error) }),
    ])
    #expect(report.tasks.isEmpty == (last == 43_100))
  }

  @Test("An old unexplained start failure is not a task alongside the latest one")
  func earlierFailure() throws {
    let failed = "ERROR Startup errors : \njava.lang.IllegalStateException: the context is broken"
    let tried = "ERROR [master-db] master db not found.\nUnknown database 'a'"
    let report = try Self.report([
      "nacos-persistence.log": Self.line(600, tried),
      "nacos.log": StandaloneServerLogs.log([(0, failed), (600, failed)]),
    ])
    #expect(report.tasks.count == 1 && Self.errors(report).count == 2)
  }

  @Test("A recurring error is not reported as continuous")
  func cameAndWent() throws {
    let error = "ERROR [master-db] master db not found.\nUnknown database 'a'"
    let answer = try StandaloneServerLogs.answer([
      "nacos.log": StandaloneServerLogs.log(StandaloneServerLogs.run(until: 5_000)),
      "nacos-persistence.log": StandaloneServerLogs.log([300, 900, 2_500].map { ($0, error) }),
    ])
    #expect(answer.contains("It was logged at least 3 times, with pauses."))
  }
}

// Logs that hold several runs of one server.
extension LoggedErrorTests {
  private static let databaseDown = "ERROR [db-error] master db  down."

  @Test(
    "Logs that end during a start are reported, even without a version", arguments: [" v1.1.4", ""])
  func endsInStart(_ version: String) throws {
    let again = (2_000, "INFO Starting Nacos\(version) on desk with PID 9 (/a.jar)")
    let lines = StandaloneServerLogs.run(until: 900) + [again]
    let answer = try StandaloneServerLogs.answer(["nacos.log": StandaloneServerLogs.log(lines)])
    #expect(answer.contains("The logs end during a start") && answer.contains("12:33:20"))
    let up = try StandaloneServerLogs.answer([
      "nacos.log": StandaloneServerLogs.log(lines + [(2_006, StandaloneServerLogs.up)])
    ])
    #expect(!up.contains("began to start"))
    let served = Self.line(2_030, "INFO [IP-UPDATED] namespace: public, service: G@@shop, ips: ")
    let cut = try StandaloneServerLogs.answer([
      "nacos.log": StandaloneServerLogs.log(lines), "naming-event.log": served,
    ])
    #expect(!cut.contains("began to start"))
  }

  @Test(
    "A stuck health check is a task, but a few late ones are not", arguments: [3, 60])
  func checkHangs(_ times: Int) throws {
    let late =
      "WARN tcp check started before last one finished, service: G@@shop:DEFAULT:10.0.0.5:80"
    let report = try Self.report([
      "nacos.log": StandaloneServerLogs.log(StandaloneServerLogs.run(until: 400)),
      "naming-server.log": StandaloneServerLogs.log((0..<times).map { (100 + 5 * $0, late) }),
    ])
    #expect(report.tasks.count == (times == 60 ? 1 : 0))
  }

  @Test("A shutdown that overlaps the next start is not a failed start")
  func overlappingRuns() throws {
    let next = [
      (901, StandaloneServerLogs.begin), (903, StandaloneServerLogs.stop),
      (908, StandaloneServerLogs.up),
    ]
    let answer = try StandaloneServerLogs.answer([
      "nacos.log": StandaloneServerLogs.log(StandaloneServerLogs.run(until: 900) + next)
    ])
    #expect(answer.contains("was restarted") && !answer.contains("failed"))
  }

  @Test(
    "A service's recovery time is shown unless it became empty again", arguments: [false, true])
  func emptyAgain(_ leaves: Bool) throws {
    let naming =
      [(40, "change"), (100, "remove"), (200, "change")] + (leaves ? [(398, "remove")] : [])
    let answer = try StandaloneServerLogs.answer([
      "nacos.log": StandaloneServerLogs.log(StandaloneServerLogs.run(until: 400)),
      "naming-server.log": StandaloneServerLogs.log(
        naming.map { ($0.0, Self.naming($0.1, 1)) } + [(400, "INFO a")]),
    ])
    #expect(answer.contains("It was back at 12:03:2") != leaves)
    #expect(answer.contains("still has none") == leaves)
  }

  @Test("One failed database check is a task with its own start time, except during shutdown")
  func lastCheck() throws {
    func answer(_ end: [(Int, String)]) throws -> String {
      try StandaloneServerLogs.answer([
        "nacos.log": StandaloneServerLogs.log(
          StandaloneServerLogs.run(until: 200) + StandaloneServerLogs.run(at: 1_000, until: 2_000)
            + end),
        "config-fatal.log": StandaloneServerLogs.log(
          [100, 110, 2_003].map { ($0, Self.databaseDown) }),
      ])
    }
    #expect(try answer([(2_001, StandaloneServerLogs.stop)]).contains("Nothing to do now"))
    #expect(try answer([]).contains("since 12:33:23 The database failed a check of node1"))
  }

  @Test("A resolved error does not hide a recurrence with another cause")
  func comesAgain() throws {
    let first = "ERROR [db-error] java.sql.SQLException: Access denied for user 'shop'@'desk'"
    let later = (0..<30).map { (1_710 + 10 * $0, "ERROR [db-error] the shelf is upside down") }
    let report = try Self.report([
      "nacos.log": StandaloneServerLogs.log(StandaloneServerLogs.run(until: 2_000)),
      "config-fatal.log": StandaloneServerLogs.log([(100, first), (110, first)] + later),
    ])
    #expect(report.tasks.count == 1 && Self.errors(report).count == 2)
  }

  @Test("An error that lasts from startup to shutdown is reported")
  func wholeRun() throws {
    let failing = stride(from: 10, through: 1_000, by: 15).map {
      ($0, "WARN [LOAD-ROLES] load failed")
    }
    let first =
      (StandaloneServerLogs.run(until: 1_000) + failing).sorted { $0.0 < $1.0 } + [
        (1_001, StandaloneServerLogs.stop)
      ]
    let report = try Self.report([
      "nacos.log": StandaloneServerLogs.log(
        first + StandaloneServerLogs.run(at: 1_020, until: 2_000))
    ])
    #expect(Self.errors(report).map(\.title.en) == ["node1 cannot read users and roles"])
  }

  @Test(
    "Advice uses the file and setting names of the running version",
    arguments: [("1.4.1", "conf/nacos-mysql.sql"), ("2.2.3", "conf/mysql-schema.sql")])
  func formerNames(_ version: String, _ file: String) throws {
    let failed = "ERROR Application run failed\njava.lang.IllegalStateException: No DataSource set"
    let begin = StandaloneServerLogs.begin.replacing("1.1.4", with: version)
    let errors = Self.errors(
      try Self.report(["nacos.log": StandaloneServerLogs.log([(0, begin), (5, failed)])]))
    #expect(errors.first?.advice.first?.en.contains(file) == true)
  }

  @Test(
    "A configuration published under almost the requested name is a task to check")
  func nearName() throws {
    func tasks(_ lines: [(Int, String)]) throws -> [String] {
      let log = lines.map { Self.line($0.0, "").dropLast(3) + "|1|\($0.1)|unknown\n" }.joined()
      let report = try Self.report([
        "nacos.log": StandaloneServerLogs.log(StandaloneServerLogs.run(until: 400)),
        "config-client-request.log": log,
      ])
      return report.tasks.map { $0.asFinding(among: report.findings).title.en }
    }
    let published = (50, "true|10.0.0.5|publish|shop.yml|DEFAULT_GROUP||5d41")
    let misses = ["shop.properties", "shop"].map { (90, "null|10.0.0.5|get|\($0)|DEFAULT_GROUP||") }
    #expect(
      try tasks([published] + misses) == [
        "A client asks for the configuration shop.properties and finds none; what was published is shop.yml"
      ])
    #expect(try tasks(misses).isEmpty)
    for end in [
      "null|10.0.0.5|get|shop.yml|DEFAULT_GROUP||5d41",
      "null|10.0.0.5|get|shop-dev.properties|DEFAULT_GROUP||7a2c",
      "true|10.0.0.5|remove|shop.yml|DEFAULT_GROUP||null",
    ] {
      #expect(try tasks([published] + misses + [(91, end)]).isEmpty)
    }
  }
}
