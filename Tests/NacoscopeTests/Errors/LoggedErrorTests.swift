import Foundation; import Detectors; import Primitives
import Outputs
import Testing

@Suite("Logged errors are reported unless the logs explain them")
struct LoggedErrorTests {
  /// A line of a log; `second` counts from noon.
  static func line(_ second: Int, _ text: String) -> String {
    let time = String(
      format: "%02d:%02d:%02d", 12 + second / 3_600, second / 60 % 60, second % 60)
    return "2024-05-01 \(time),123 \(text)\n\n"
  }

  /// Analyses one node whose logs are given as contents by file name.
  static func report(_ logs: [String: String]) throws -> Facts {
    try ScratchDirectory.with { folder in
      for (name, text) in logs {
        try text.write(
          to: folder.appendingPathComponent(name), atomically: true, encoding: .utf8)
      }
      return Analysis().report(words: ["node1=" + folder.path])
    }
  }

  static func errors(_ report: Facts) -> [Facts.Finding] {
    report.findings.filter { $0.rule == "logged-error" }
  }

  /// The log of a node that fails to join its raft group every 4 s.
  private static func joining(from: Int, to: Int) -> String {
    stride(from: from, through: to, by: 4).map {
      String(line($0, "ERROR Failed to join the cluster, retry...").dropLast())
        + "java.lang.IllegalStateException: Fail to get leader of group g1, Unknown leader, Unknown leader\n"
    }.joined()
  }

  @Test("Startup does not excuse an error that continues long after it", arguments: [40, 150])
  func afterStart(_ end: Int) throws {
    let report = try Self.report([
      "protocol-raft.log": Self.line(0, "INFO ========= The raft protocol is starting... =========")
        + Self.joining(from: 10, to: end) + Self.line(160, "INFO create raft group : g1")
        + Self.line(240, "INFO create raft group : g2")
    ])
    #expect(report.findings.contains { $0.severity >= .warning } == (end == 150))
  }

  @Test(
    "A request in flight during a leader election is not a new error", arguments: [1, 9])
  func underWay(_ later: Int) throws {
    let leader =
      "INFO This Raft event changes : RaftEvent{groupId='g1', leader='10.0.0.1:7848', term=2, raftClusterInfo=[10.0.0.1:7848]}"
    let error = "ERROR Fail to refresh leader for group : g1, status is : Status[UNKNOWN<-1>: x]"
    let log = Self.line(0, "INFO a") + Self.line(600, leader) + Self.line(600 + later, error)
    #expect(Self.errors(try Self.report(["protocol-raft.log": log])).count == (later == 1 ? 0 : 1))
  }

  @Test(
    "An error that needs a restart is not resolved by the start that logged it",
    arguments: [false, true])
  func withStart(_ startsAgain: Bool) throws {
    let begins = "INFO The server IP list of Nacos is [10.0.0.1:8848]"
    let log =
      Self.line(0, begins) + Self.line(9, "ERROR Fail to append log entries")
      + (startsAgain
        ? Self.line(10, "WARN [WatchFileCenter] start close") + Self.line(20, begins) : "")
      + Self.line(40, "INFO Nacos started successfully in cluster mode. use external storage")
      + Self.line(900, "INFO Tomcat started on port 8848")
    #expect(
      try Self.report(["nacos.log": log]).tasks.map(\.isCertain) == (startsAgain ? [] : [false]))
  }

  @Test("A harmless error's stack trace is harmless unless it shows an OutOfMemoryError")
  func harmless() throws {
    let error = Self.line(0, "ERROR failed to send metrics to influx")
    for (trace, count) in [
      ("java.net.ConnectException: Connection refused", 0),
      ("java.lang.OutOfMemoryError: Java heap space", 1),
    ] {
      let log = error + trace + "\n" + Self.line(5, "INFO Tomcat started on port 8848")
      #expect(Self.errors(try Self.report(["nacos.log": log])).count == count, "\(trace)")
    }
  }

  @Test("An error that came in bursts and then stopped is a task to check", arguments: [10, 55])
  func bursts(_ silence: Int) throws {
    let error = "ERROR ReadIndex has error : read-index request timeout, go to Leader read."
    let log = [600, 601, 650, 651, 700].map { Self.line($0, error) }.joined()
    let report = try Self.report([
      "protocol-raft.log": Self.line(0, "INFO a") + log + Self.line(700 + silence, "INFO b")
    ])
    #expect(report.tasks.map(\.isCertain) == [silence == 10])
  }

  @Test("An error that needs a restart is resolved by one, and uncertain if it just stops")
  func endedByRestart() throws {
    let error =
      "WARN Node <g1/10.0.0.3:7848> can't do preVote as it is not in conf <ConfigurationEntry "
      + "[id=LogId [index=2, term=2], conf=10.0.0.2:7848, oldConf=]>."
    let errors = stride(from: 0, to: 120, by: 5).map { Self.line($0, error) }.joined()
    let start = Self.line(600, "INFO ========= The raft protocol is starting... =========")
    func tasks(until end: Int, _ others: [String: String] = [:]) throws -> [Bool] {
      let log = ["alipay-jraft.log": errors + Self.line(end, "INFO onShutdown.")]
      return try Self.report(log.merging(others) { one, _ in one }).tasks.map(\.isCertain)
    }
    #expect(try tasks(until: 130) == [true])
    #expect(try tasks(until: 900) == [false])
    #expect(try tasks(until: 900, ["protocol-raft.log": start]).isEmpty)
  }

  @Test("A second process that fails to start does not count as a stop of the first")
  func secondProcess() throws {
    let begin = "INFO Starting Nacos v2.2.2 using Java 1.8.0 on host with PID 7 (/opt/nacos.jar)"
    let up = "INFO Nacos started successfully in stand alone mode. use embedded storage"
    let stop = "WARN [WatchFileCenter] start close"
    let lines = [(0, begin), (6, up), (300, begin), (304, stop), (900, stop), (1_200, begin)]
    let report = try Self.report(["nacos.log": (lines + [(1_206, up)]).map(Self.line).joined()])
    let down = try #require(report.nodeProblems.first?.interval)
    #expect(report.nodeProblems.count == 1 && down.to == down.from.map { $0 + 306_000 })
  }

  @Test(
    "Timer output from a process that failed to start does not resolve the failure",
    arguments: [0, 900])
  func lingering(_ at: Int) throws {
    let lines = [
      (at, "INFO Starting Nacos v2.0.3 using Java 1.8.0 on host with PID 7 (/opt/nacos.jar)"),
      (
        at + 5, "ERROR Startup errors : \njava.sql.SQLSyntaxErrorException: Unknown database 'shop'"
      ),
      (at + 6, "WARN [WatchFileCenter] start close"),
    ]
    let checks = stride(from: 3, to: 2_400, by: 3).map {
      Self.line($0, "INFO Connection check task end")
    }
    let report = try Self.report([
      "nacos.log": lines.map(Self.line).joined(), "remote-digest.log": checks.joined(),
    ])
    // Timers that ran before the start belong to another process.
    #expect(report.tasks.contains(where: \.isCertain) == (at == 0))
  }

  @Test(
    "A push that succeeds shows that UDP reaches its host", arguments: ["10.0.0.5", "10.0.0.6"])
  func pushSucceeds(_ target: String) throws {
    let lost = (10...60).map {
      (4 * $0, "WARN max re-push times reached, retry times 2, key: 10.0.0.5,50000,\($0)")
    }
    let pushed =
      "INFO [PUSH-SUCC] 3ms, all delay time 510ms, SLA 510ms, Service{namespace='public', group='DEFAULT_GROUP', "
      + "name='orders', ephemeral=true, revision=2}, DataSize=1, target=\(target)"
    let report = try Self.report([
      "naming-push.log": ([(0, "INFO a")] + lost + [(244, pushed)]).map(Self.line).joined()
    ])
    let failure = try #require(report.findings.first { $0.rule == "push-failed" })
    #expect(failure.healed == (target == "10.0.0.5"))
  }

  @Test(
    "A possible startup error is resolved sooner in the first seconds of a log",
    arguments: [0, 600])
  func atBeginning(_ at: Int) throws {
    let fault = "ERROR No corresponding Raft Group found : nacos_config"
    let log =
      Self.line(0, "INFO a") + Self.line(at + 2, fault) + Self.line(at + 150, "INFO b")
    let error = try #require(Self.errors(try Self.report(["naming-server.log": log])).first)
    #expect((error.healed == true) == (at == 0))
  }

  @Test(
    "An empty list is reported until that service has instances", arguments: ["orders", "stock"])
  func emptyList(_ filled: String) throws {
    let log =
      Self.line(0, "INFO current ips:(0) service: DEFAULT_GROUP@@orders -> []")
      + Self.line(2, "INFO current ips:(1) service: DEFAULT_GROUP@@\(filled) -> [{}]")
    let found = Self.errors(try Self.report(["naming.log": log]))
    #expect(found.count == (filled == "orders" ? 0 : 1))
  }

  @Test("Similar lines form one finding with a count, time range, cause and remedy")
  func one() throws {
    let log = stride(from: 0, through: 200, by: 10).map {
      Self.line($0, "ERROR [db-error] master db 10.0.0.5 down.")
    }.joined()
    let found = Self.errors(try Self.report(["nacos-persistence.log": log]))
    #expect(found.count == 1)
    let error = try #require(found.first)
    #expect(error.severity == .warning && error.measured[.count] == 21)
    #expect((error.interval.to ?? 0) - (error.interval.from ?? 0) == 200_000)
    #expect(error.title.en.contains("10.0.0.5") && error.title.en.contains("node1"))
    #expect(!error.text.zh.isEmpty && !error.advice.isEmpty && error.evidence.count == 2)
  }

  @Test("A line belongs to the version that wrote it")
  func version() throws {
    func starting(_ second: Int, _ version: String) -> String {
      Self.line(second, "INFO Starting Nacos v\(version) using Java 17.0.15 on node1 with PID 7")
    }
    let down = stride(from: 600, through: 700, by: 10).map {
      Self.line($0, "ERROR [db-error] master db 10.0.0.5 down.")
    }.joined()
    let report = try Self.report([
      "nacos.log": starting(0, "2.4.3") + starting(2_000, "2.5.1"), "nacos-persistence.log": down,
    ])
    #expect(Self.errors(report).map(\.severity) == [.warning])
  }

  @Test("The same line on several nodes at once counts as several", arguments: [1, 3])
  func severalNodes(count: Int) throws {
    let report = try ScratchDirectory.with { folder in
      try Analysis().report(
        words: (1...count).map { node in
          let place = folder.appendingPathComponent("node\(node)")
          try FileManager.default.createDirectory(at: place, withIntermediateDirectories: true)
          let logs = [
            "nacos-persistence.log": Self.line(
              node / 2, "ERROR [db-error] master db 10.0.0.\(node) down."),
            "nacos.log": Self.line(100 + node, "INFO clearConfigHistory start"),
          ]
          for (name, text) in logs {
            try Data(text.utf8).write(to: place.appendingPathComponent(name))
          }
          return "node\(node)=\(place.path)"
        })
    }
    #expect(Self.errors(report).count == count)
    #expect(Self.errors(report).allSatisfy { $0.measured[.count] == 1 })
    #expect(Self.errors(report).allSatisfy { $0.severity == (count > 1 ? .warning : .notice) })
  }

  @Test("A database pool warning is reported")
  func pool() throws {
    let broken =
      "WARN HikariPool-1 - Connection com.mysql.cj.jdbc.ConnectionImpl@5f3b marked as broken because of SQLSTATE(08S01), ErrorCode(0)"
    let report = try Self.report([
      "nacos.log": Self.line(0, "INFO clearConfigHistory start") + Self.line(100, broken)
    ])
    #expect(Self.errors(report).count == 1)
  }

  @Test("An error covered by another rule is not reported twice")
  func once() throws {
    let report = try Self.report(["protocol-raft.log": Self.joining(from: 0, to: 200)])
    #expect(Self.errors(report).isEmpty)
    #expect(report.findings.map(\.rule) == ["raft-no-leader"])
  }

  @Test("Join retries during startup are listed as harmless")
  func start() throws {
    let log =
      Self.line(0, "INFO ========= The raft protocol is starting... =========")
      + Self.joining(from: 2, to: 60)
    let report = try Self.report(["protocol-raft.log": log])
    #expect(Self.errors(report).isEmpty)
    #expect(report.harmless.map(\.pattern) == ["protocol-raft.join-retried"])
  }

  @Test("The cause in a stack trace determines the title and advice")
  func reason() throws {
    let log =
      String(Self.line(0, "ERROR [db-load-error]load jdbc.properties error").dropLast())
      + "java.lang.RuntimeException: java.sql.SQLException: Access denied for user 'nacos'@'a'\n"
      + "\tat com.alibaba.nacos.A.b(A.java:1)\n"
    let error = try #require(Self.errors(try Self.report(["nacos-persistence.log": log])).first)
    #expect(error.severity == .critical)
    #expect(error.title.en.hasSuffix("the database refuses user or password"))
    #expect(error.advice.count == 1 && error.advice[0].en.contains("mysql client"))
  }

  @Test("An error that the running version logs spuriously is a notice")
  func mistaken() throws {
    let log = stride(from: 0, to: 100, by: 10).map {
      Self.line($0, "ERROR [db-error] master db 10.0.0.5 down.")
    }.joined()
    let banner = "\n         ,--.\n   ,--,:  : |       Nacos 2.5.1\n\n"
    let known = Self.errors(
      try Self.report(["nacos-persistence.log": log, "start.out": banner + Self.line(1, "INFO x")]))
    #expect(known.map(\.severity) == [.notice])
    let unknown = Self.errors(try Self.report(["nacos-persistence.log": log]))
    #expect(unknown.map(\.severity) == [.warning])
  }

  @Test("A possibly spurious error is a task to check if the version is unknown")
  func versionUnknown() throws {
    let log = stride(from: 0, to: 400, by: 10).map {
      Self.line($0, "ERROR [db-error] master db 10.0.0.5 down.")
    }.joined()
    #expect(try Self.report(["nacos-persistence.log": log]).tasks.map(\.isCertain) == [false])
  }

  @Test(
    "Partial logs give no task for an error that they explain or resolve",
    arguments: [
      [
        "nacos-persistence.log": line(
          0,
          "ERROR [db-error] DataAccessException : caused: StatementCallback; bad SQL grammar [SELECT COUNT(*) FROM config_info_beta ];"
        )
      ],
      [
        "nacos.log": "io.grpc.StatusRuntimeException: CANCELLED: HTTP/2 error code: CANCEL\n"
          + line(1, "INFO clearConfigHistory start"),
        "remote.log": line(0, "INFO Nacos GrpcSdkServer Rpc server stopping"),
      ],
      [
        "alipay-jraft.log": [100, 120].map {
          line(
            $0,
            "WARN Node <g1/10.0.0.3:7848> steps down when alive nodes don't satisfy quorum, term=2, deadNodes=10.0.0.2:7848, conf=10.0.0.3:7848."
          )
        }.joined(),
        "naming-raft.log": [125, 140].map {
          line($0, "INFO Raft group g1 has leader 10.0.0.2:7848")
        }
        .joined(),
      ],
    ])
  func settledPart(_ logs: [String: String]) throws {
    #expect(try Self.report(logs).tasks.isEmpty)
  }

  @Test("Unreachable peers during startup are not a network partition")
  func missedAtStart() throws {
    let missed = stride(from: 32, to: 50, by: 2).flatMap { second in
      [1, 2].map {
        Self.line(
          second,
          "WARN [STATUS-SYNCHRONIZE] failed to request serverStatus, remote server: 10.0.0.\($0):8848"
        )
      }
    }
    let log =
      Self.line(0, "INFO listen for service meta change") + missed.joined()
      + Self.line(300, "INFO Client connection 1_10.0.0.9_1 connect")
    #expect(try Self.report(["naming-server.log": log]).nodeProblems.isEmpty)
  }

  /// A Nacos client log line, whose timestamp has a period before the milliseconds.
  private static func clientLine(_ second: Int, _ text: String) -> String {
    line(second, text).replacing(",123 ", with: ".123 ")
  }

  /// The log of an application that cannot reach a server from second 10 to 60.
  private static let disconnected =
    stride(from: 10, through: 60, by: 5).map {
      clientLine(
        $0,
        "ERROR [main :c.a.n.c.r.c.g.GrpcClient] Server check fail, please check server 10.0.0.1 ,port 9848 is available , error ={}"
      )
    }.joined()

  @Test("An application's connection error is resolved when it reconnects")
  func reconnected() throws {
    let again = Self.clientLine(
      70,
      "INFO [main :c.a.n.c.r.client] [naming] Success to connect a server [10.0.0.1:8848], connectionId = 1_10.0.0.9_1"
    )
    let over = try #require(
      Self.errors(try Self.report(["remote.log": Self.disconnected + again])).first)
    #expect(over.healed == true && over.title.en.contains("port 9848"))
    #expect((over.interval.to ?? 0) - (over.interval.from ?? 0) == 50_000)
    let open = Self.errors(try Self.report(["remote.log": Self.disconnected]))
    #expect(open.map(\.healed) == [false])
  }

  @Test("Application errors are reported with evidence alongside server logs")
  func besideNodes() throws {
    try ScratchDirectory.with { folder in
      for (name, text) in [
        ("node1/naming-server.log", Self.line(0, "INFO Client connection 1_10.0.0.9_1 connect")),
        ("shop/remote.log", Self.disconnected),
      ] {
        let file = folder.appendingPathComponent(name)
        try FileManager.default.createDirectory(
          at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
        try text.write(to: file, atomically: true, encoding: .utf8)
      }
      let report = Analysis().report(words: [folder.path])
      #expect(report.nodes.map(\.id) == ["node1"] && report.applications == ["shop"])
      let error = try #require(Self.errors(report).first)
      #expect(error.nodes.affected == ["shop"] && error.evidence.count == 2)
      let lines = report.evidence.read(error.evidence)
      #expect(lines.count == 2 && lines.allSatisfy { $0.file.hasSuffix("shop/remote.log") })
      #expect(report.coverage.isBalanced)
    }
  }

  @Test("An instance that could not be removed is not said to be removed")
  func stays() throws {
    let instance =
      #"{"ip":"10.0.0.7","port":80,"clusterName":"DEFAULT","serviceName":"DEFAULT_GROUP@@a"}"#
    let log = stride(from: 0, to: 60, by: 5).map {
      Self.line($0, "INFO [AUTO-DELETE-IP] service: DEFAULT_GROUP@@a, ip: \(instance)")
        + Self.line(
          $0, "ERROR [IP-DEAD] failed to delete ip automatically, ip: \(instance), error: {}")
    }.joined()
    let report = try Self.report(["naming-server.log": log])
    let about = report.findings.filter { $0.subject.ip == "10.0.0.7" }
    #expect(about.map(\.rule) == ["ghost-instance"])
    #expect(about.first?.subject.port == 80 && about.first?.subject.service == "a")
  }

  @Test("An error without a definition is a notice with its text and meaning")
  func plain() throws {
    let log = Self.line(0, "ERROR Config health check fail.")
    let found = Self.errors(try Self.report(["nacos-cluster.log": log]))
    #expect(found.map(\.severity) == [.notice])
    #expect(found.first?.title.en == "node1 logged an error: Config health check fail")
    #expect(found.first?.text.en.contains("another module speaks of the members") == true)
  }

  @Test("Similar unknown errors form one finding that quotes the innermost exception")
  func unknown() throws {
    let log = (1...3).map {
      String(Self.line($0, "ERROR No such thing as this, take \($0)").dropLast())
        + "a.b.OuterException: x\n\tat a.b.C.d(C.java:1)\nCaused by: a.b.InnerException: why\n"
    }.joined()
    let found = Self.errors(try Self.report(["naming-server.log": log]))
    #expect(found.count == 1 && found.first?.measured[.count] == 3)
    let title = found.first?.title.en ?? ""
    #expect(title.hasSuffix("No such thing as this, take 1: InnerException: why"))
  }

  private static let unreached = line(
    0, "ERROR failed to report new info to target node : 10.0.0.2:8848, error : ")

  @Test("An error that matters only if it persists is a task to check if the logs end with it")
  func brief() throws {
    let report = try Self.report(["nacos-cluster.log": Self.unreached])
    #expect(Self.errors(report).map(\.severity) == [.notice])
    let answer = ShortAnswerText.render(Diagnosis(report))
    #expect(answer.contains("TO CHECK") && answer.contains("10.0.0.2"))
    #expect(answer.contains("too few lines") && !answer.contains("LEFT TO DO"))
  }

  @Test("A transient error is resolved once the node logs for minutes without it")
  func resolved() throws {
    let later = Self.line(400, "INFO [serverlist] membercount=3")
    let report = try Self.report(["nacos-cluster.log": Self.unreached + later])
    let found = Self.errors(report)
    #expect(found.map(\.severity) == [.notice] && found.first?.healed == true)
    #expect(ShortAnswerText.render(Diagnosis(report)).contains("WHAT HAPPENED"))
  }

  @Test("A periodic error becomes a task to check when its next occurrence is overdue")
  func overdue() throws {
    let log = stride(from: 0, through: 60, by: 10).map {
      Self.line($0, "ERROR [db-error] master db 10.0.0.5 down.")
    }.joined()
    func answer(_ end: Int) throws -> String {
      let later = Self.line(end, "INFO clearConfigHistory start")
      let banner = "\n         ,--.\n   ,--,:  : |       Nacos 2.4.3\n\n" + Self.line(1, "INFO x")
      let logs = ["nacos-persistence.log": log + later, "start.out": banner]
      return ShortAnswerText.render(Diagnosis(try Self.report(logs)))
    }
    #expect(try answer(65).contains("LEFT TO DO"))
    #expect(try answer(110).contains("TO CHECK"))
  }

  @Test("An error that needs a restart is not resolved by further logging")
  func lasting() throws {
    let log =
      Self.line(0, "INFO Client connection 1_10.0.0.9_1 connect")
      + "java.lang.OutOfMemoryError: Java heap space\n"
      + (1...20).map { Self.line($0 * 60, "INFO Client connection \($0)_10.0.0.9_1 connect") }
      .joined()
    let found = Self.errors(try Self.report(["naming-server.log": log]))
    #expect(found.map(\.severity) == [.critical] && found.first?.healed != true)
    let start = "INFO Nacos started successfully in cluster mode. use external storage"
    let restarted = Self.errors(
      try Self.report(["naming-server.log": log, "nacos.log": Self.line(1_300, start)]))
    #expect(restarted.map(\.healed) == [true])
  }

  @Test(
    "A bare exception without a timestamp is reported",
    arguments: [
      ("Caused by: java.lang.IllegalStateException: No DataSource set\n", "no database"),
      ("com.example.FooException: bar\n\tat com.example.A.b(A.java:1)\n", "FooException: bar"),
    ])
  func alone(_ text: String, _ says: String) throws {
    let found = Self.errors(try Self.report(["paste.txt": text]))
    #expect(found.count == 1)
    #expect(found.first?.title.en.lowercased().contains(says.lowercased()) == true)
  }
}
