import Detectors; import Primitives
import Foundation
import Outputs
import Testing

@Suite("One list of rules decides whether an error is a task")
struct DispositionTests {
  private typealias Lines = [(Int, String)]
  private typealias Server = StandaloneServerLogs

  private static let unknown = "ERROR The shelf is stuck"
  private static let database = "ERROR [db-error] master db 10.0.0.5 down."
  private static let raftLog = "ERROR Fail to append log entries"
  private static let forward =
    "WARN Exception while request: http://10.0.0.3:8848/nacos/v1/ns/instance, caused: {}"
  private static let push = "WARN max re-push times reached, retry times 2, key: 10.0.0.5,50000,7"
  private static let pushFailure =
    "ERROR [PUSH-FAIL] 5009ms, Service{namespace='public', group='DEFAULT_GROUP', name='cart', ephemeral=true, revision=9}, reason=Timeout After 5000 milliseconds,requestId =3476, target=10.0.0.5"
  private static let pushTimeout =
    "ERROR Reason detail: \njava.util.concurrent.TimeoutException: Timeout After 5000 milliseconds,requestId =3476"
  private static let redis = "WARN Cannot reconnect to [cache:6379]: Connection refused"
  private static let disconnected =
    "ERROR Server check fail, please check server 10.0.0.7 ,port 9848 is available , error ={}"
  private static let setting =
    "ERROR Could not resolve placeholder 'shelf.path' in value \"${shelf.path}\""
  private static let cache =
    "WARN Spring Cloud LoadBalancer is currently working with the default cache."
  private static let emptyList =
    "WARN [DUBBO] Received empty url address list and empty protection is disabled, will clear current available addresses"
  private static let noLeader =
    "ERROR Fail to refresh route configuration for group : naming_service_metadata, status is : Status[UNKNOWN<-1>: null]"
  private static let column =
    "ERROR query failed\njava.sql.SQLSyntaxErrorException: Unknown column 'shelf' in 'field list'"
  private static let launch = "INFO The following profiles are active: dev"
  private static let client = "INFO [RpcClientFactory] create a new rpc client of shelf_config-0"
  private static let stop = "WARN [NotifyCenter] Start destroying Publisher"

  private static func repeated(_ text: String, _ seconds: ClosedRange<Int>, every step: Int = 10)
    -> Lines
  {
    stride(from: seconds.lowerBound, through: seconds.upperBound, by: step).map { ($0, text) }
  }

  /// A server that runs until second 1,000, with `lines` in one of its logs.
  private static func server(
    _ lines: Lines, in log: String = "nacos", life: Lines = Server.run(until: 1_000)
  ) -> [String: String] {
    ["node1/nacos.log": life].merging(["node1/\(log).log": lines], uniquingKeysWith: +)
      .mapValues { Server.log($0.sorted { $0.0 < $1.0 }) }
  }

  private static func start(at second: Int) -> Lines {
    [
      (second, launch), (second + 1, client),
      (second + 9, "INFO Started Shop in 9.5 seconds (JVM running for 10.1)"),
    ]
  }

  private static func application(_ lines: Lines, name: String = "shop", life: Lines = start(at: 0))
    -> [String: String]
  {
    let records = (life + lines).sorted { $0.0 < $1.0 }.map { second, text in
      let level = text.prefix { $0 != " " }
      let columns = "\(level) 7 --- [main] c.a.n.c.r.client :"
      return LoggedErrorTests.line(second, columns + text.dropFirst(level.count)).replacing(
        ",123", with: ".123")
    }
    return ["\(name)/spring.log": records.joined()]
  }

  private static func both(_ one: [String: String], _ other: [String: String]) -> [String: String] {
    one.merging(other, uniquingKeysWith: +)
  }

  private static func notified(_ side: String) -> String {
    "INFO [DUBBO] Notify urls for subscribe url \(side)://10.0.0.9/com.shop.Cart, url size: 1"
  }

  /// Logs with an error that `rule` decides.
  private static func logs(for rule: String) -> [String: String]? {
    let restart = Server.run(until: 400) + [(410, Server.stop)] + Server.run(at: 500, until: 1_000)
    switch rule {
    case "subscriber-exited": return server([(990, push)], in: "naming-push")
    case "transient-warning": return application([(500, redis), (900, "INFO sold")])
    case "too-new": return server(repeated(database, 990...1_000), in: "nacos-persistence")
    case "restarted": return server([(300, raftLog)], life: restart)
    case "left-cluster": return removed(errors: repeated(database, 200...500))
    case "leaving-cluster": return removed(errors: [(505, unknown)])
    case "no-longer-logged": return server(repeated(database, 200...400), in: "nacos-persistence")
    case "others-connected":
      return both(
        application(repeated(disconnected, 200...400)),
        application([], name: "cart", life: start(at: 900)))
    case "wrong-start-script":
      let out =
        "D:\\my java/bin/java -jar nacos-server.jar\nnohup: failed to run command 'D:\\my': No such file or directory\n"
      return both(server([]), ["node1/start.out": out])
    case "earlier-day":
      let run =
        ApplicationLogs.launches(at: "09:00:00") + ApplicationLogs.connects(at: "09:00:01")
        + ApplicationLogs.starts(at: "09:00:09") + ApplicationLogs.stops(at: "09:30:00")
      return ["shop/info.log": run, "shop/error.log": ApplicationLogs.fails(at: "15:00:00")]
    case "may-be-over": return server(repeated(database, 700...940), in: "nacos-persistence")
    case "started-anyway": return server([(3, raftLog)])
    case "application-kept-running": return application([(500, unknown)])
    case "start-failure-explained":
      return application(
        [(5, setting), (6, "ERROR Application run failed")], life: [(0, launch), (1, client)])
    case "may-block-start": return server([(3, unknown)], life: [(0, Server.begin)])
    case "start-or-stop": return server([(3, unknown)])
    case "cluster-shutdown":
      return both(
        server([(1_001, Server.stop)]), application(repeated(disconnected, 1_005...1_100)))
    case "ordinary-start": return application([(4, cache)])
    case "no-override-rules": return application([(500, emptyList), (500, notified("provider"))])
    case "own-record":
      let lease =
        "ERROR [notify-retry] target:10.0.0.2:8848 dataId:nacos.ai.lease group:nacos_internal ts:1714536000000"
      return server(repeated(lease, 700...990), in: "config-server")
    case "below-threshold": return server([(500, forward)], in: "naming-server")
    case "push-retried":
      let service =
        "Service{namespace='public', group='DEFAULT_GROUP', name='cart', ephemeral=true, revision=9}"
      let pushes = [
        (
          400,
          "INFO [PUSH-SUCC] 8ms, all delay time 534ms, SLA 535ms, \(service), originalSize=1, DataSize=1, target=10.0.0.6"
        ),
        (
          500,
          "ERROR [PUSH-FAIL] 5009ms, \(service), reason=Timeout After 5000 milliseconds,requestId =3476, target=10.0.0.5"
        ),
      ]
      let checks = repeated("INFO Connection check task start", 30...1_000, every: 3)
      return server(pushes, in: "naming-push").merging(server(checks, in: "remote-digest")) { $1 }
    case "pushes-ended":
      let failures: Lines = repeated(pushFailure, 940...980, every: 6)
      let timeouts = repeated(pushTimeout, 943...980, every: 6)
      let exit =
        "INFO Client connection 1714536000000_10.0.0.5_50000 disconnect, remove instances and subscribers"
      return server(failures + timeouts, in: "naming-push")
        .merging(server([(985, exit)], in: "naming-server")) { $1 }
    case "worked-since": return failedCleanup(updateStatus: 200)
    case "provider-dropped":
      let drop =
        #"INFO removed ips(1) service: DEFAULT_GROUP@@cart -> [{"ip":"10.0.0.5","port":20880,"healthy":true,"enabled":true,"weight":1.0}]"#
      let retry =
        "WARN [DUBBO] Although retry the method get in the service x.Cart was successful by the provider 10.0.0.6:20880, but there have been failed providers [10.0.0.5:20880] (1/2). Last error is: Invoke remote method timeout. method: get"
      return application(repeated(retry, 500...520) + [(522, drop)])
    case "failed-calls":
      let list =
        #"INFO current ips:(1) service: DEFAULT_GROUP@@cart -> [{"ip":"10.0.0.5","port":8080,"healthy":true,"enabled":true,"weight":1.0}]"#
      let call =
        "ERROR Request failed\nfeign.RetryableException: Connection refused executing GET http://cart/items"
      return application([(20, list)] + repeated(call, 500...530))
    case "node-problem":
      let peer = Server.log(Server.run(until: 1_000).map { $0.0 == 440 ? (440, unknown) : $0 })
      return both(server([], life: restart), ["node2/nacos.log": peer]).mapValues {
        $0.replacing("stand alone", with: "cluster")
      }
    case "peer-not-running":
      let refused =
        "ERROR Server check fail, please check server 10.0.0.2 ,port 9849 is available , error ={}"
      let life = Server.run(until: 1_000) + [(1_010, stop)]
      let peer = Server.log(Server.run(until: 980) + [(990, stop)])
      return both(
        server(repeated(refused, 991...1_009, every: 2), life: life), ["node2/nacos.log": peer]
      ).mapValues { $0.replacing("stand alone", with: "cluster") }
    case "likely-mistaken": return unversioned(from: 5)
    case "not-about-nacos": return both(server([]), application(repeated(column, 900...1_000)))
    case "other-finding": return server(repeated(push, 500...1_000, every: 4), in: "naming-push")
    case "ghost-instance": return ghost
    case "other-error":
      return application([(500, setting), (500, unknown)])
    case "ended-with-node-problem":
      return both(
        server([], life: restart),
        application(repeated(disconnected, 415...505) + [(1_000, "INFO sold")]))
    case "ended-with-fault":
      return server(["shelf", "ladder", "kettle"].map { (850, "ERROR The \($0) is stuck") })
    case "evidence-of-fault":
      let peer = Server.log(Server.run(until: 900) + [(910, Server.stop)])
      return both(server([(950, column)]), ["node2/nacos.log": peer]).mapValues {
        $0.replacing("stand alone", with: "cluster")
      }
    case "write-not-repeated":
      let stored =
        "INFO [dump] md5 changed, update md5 and timestamp in jvm cache ,groupKey=cart.yml+shop, newMd5=5d"
      let failed =
        "ERROR [dump-exception] save disk error. shelf.yml+shop, java.io.IOException: stuck"
      return server([(100, stored), (300, failed)], in: "config-dump")
    case "keeps-failing":
      return server(
        repeated("ERROR The shelf is stuck\njava.io.EOFException: null", 700...1_000, every: 2))
    case "floods-log":
      return application(repeated("ERROR Request method 'GET' not supported", 400...900, every: 2))
    case "minor":
      return server([(990, "ERROR Responding with unauthorized error. Message - no token")])
    case "recovered":
      return application(repeated(redis, 400...500) + [(505, "INFO Reconnected to 10.0.0.3:6379")])
    case "known-notice": return application([(4, cache)], life: [(1, client)])
    case "ongoing-fault": return server(repeated(database, 700...1_000), in: "nacos-persistence")
    case "unconfirmed": return server([(995, unknown)])
    default: return nil
    }
  }

  @Test("errors that recur together every five minutes are not over between their repeats")
  func periodicBurst() throws {
    let lines = ["shelf", "ladder", "kettle"].flatMap {
      Self.repeated("ERROR The \($0) is stuck", 250...850, every: 300)
    }
    let log = Server.log((Server.run(until: 1_000) + lines).sorted { $0.0 < $1.0 })
    #expect(try LoggedErrorTests.report(["nacos.log": log]).tasks.count == 3)
  }

  /// A third node that its peers drop at second 500, and that is shut down 40 s later.
  private static func removed(errors: Lines) -> [String: String] {
    let (two, third) = ("10.0.0.1:8848, 10.0.0.2:8848", ", 10.0.0.3:8848")
    let changed =
      "INFO [serverlist] changed to : [Member{ip='10.0.0.1', port=8848, state=UP, extendInfo={}}, Member{ip='10.0.0.2', port=8848, state=UP, extendInfo={}}]"
    var logs = ["10.0.0.3/nacos-persistence.log": Server.log(errors)]
    for node in 1...3 {
      let start = (node, "INFO The server IP list of Nacos is [\(two + third)]")
      logs["10.0.0.\(node)/nacos.log"] = Server.log([start] + (node == 3 ? [(540, stop)] : []))
      logs["10.0.0.\(node)/remote-digest.log"] = Server.log(
        repeated("INFO Connection check task start", node...(node == 3 ? 540 : 700), every: 3))
      if node < 3 { logs["10.0.0.\(node)/nacos-cluster.log"] = Server.log([(499 + node, changed)]) }
    }
    return logs
  }

  /// A server whose raft fails until second 980, and that answers an offline at second 990.
  private static func failedCleanup(updateStatus status: Int) -> [String: String] {
    let failure =
      "ERROR Clean expiredMetadata fail.\ncom.alibaba.nacos.api.exception.runtime.NacosRuntimeException: errCode: 500, errMsg: do metadata operation failed "
    let request =
      "10.0.0.9 - - [01/May/2024:12:16:30 +0800] \"PUT /nacos/v1/ns/instance?serviceName=cart&ip=10.0.0.5&port=8080&enabled=false HTTP/1.1\" \(status) 2 9 curl/8 -\n"
    return both(
      server(repeated(failure, 900...980), in: "naming-server"),
      ["node1/access_log.2024-05-01.log": request])
  }

  /// Three running nodes whose logs name no version, and which log a failed database check from `second` on.
  private static func unversioned(from second: Int, until end: Int = 450) -> [String: String] {
    // Equal logs would count as copies.
    (1...3).reduce([:]) { logs, node in
      both(
        logs,
        [
          "node\(node)/remote-digest.log": Server.log(
            repeated("INFO Connection check task start", node...end, every: 3)),
          "node\(node)/nacos-persistence.log": Server.log(
            repeated(database, (second + node)...end)),
        ])
    }
  }

  /// Three nodes that run until second 450, of which the first is cut off from 200 to 300 and then logs `late`.
  private static func cutOff(late: Lines) -> [String: String] {
    var logs = unversioned(from: 0).filter { $0.key.hasSuffix("digest.log") }
    for node in 1...3 {
      let failures = (node == 1 ? [2, 3] : [1]).flatMap {
        repeated(
          "ERROR failed to report new info to target node : 10.0.0.\($0):8848, error : caused: timeout;",
          200...300, every: 4)
      }
      let own = [
        (0, "INFO The server IP list of Nacos is [10.0.0.1:8848, 10.0.0.2:8848, 10.0.0.3:8848]")
      ]
      logs["10.0.0.\(node)/remote-digest.log"] = logs.removeValue(
        forKey: "node\(node)/remote-digest.log")
      logs["10.0.0.\(node)/nacos.log"] = Server.log(own)
      logs["10.0.0.\(node)/nacos-cluster.log"] = Server.log(failures.sorted { $0.0 < $1.0 })
    }
    logs["10.0.0.1/protocol-raft.log"] = Server.log(late)
    return logs
  }

  /// An instance whose heartbeats stop, and which the server fails to remove.
  private static var ghost: [String: String] {
    let instance =
      #"{"ip":"10.0.0.5","port":8080,"enabled":true,"healthy":true,"clusterName":"DEFAULT","serviceName":"DEFAULT_GROUP@@cart"}"#
    let datum =
      "INFO [NACOS-RAFT] datum is changed, key: com.alibaba.nacos.naming.iplist.ephemeral.public##DEFAULT_GROUP@@cart, value: {\"instanceList\":[\(instance)]}"
    let failure = "ERROR [IP-DEAD] failed to delete ip automatically, ip: \(instance), error: {}"
    let requests = stride(from: 100, through: 1_000, by: 5).map { second in
      let time = String(format: "12:%02d:%02d", second / 60, second % 60)
      let request =
        second <= 300 ? "PUT /nacos/v1/ns/instance/beat" : "GET /nacos/v1/ns/instance/list"
      return
        "10.0.0.5 - - [01/May/2024:\(time) +0800] \"\(request)?serviceName=DEFAULT_GROUP%40%40cart&ip=10.0.0.5&port=8080 HTTP/1.1\" 200 5 1 curl/8 -\n"
    }
    return both(
      server([(99, datum)] + repeated(failure, 335...1_000), in: "naming-server"),
      ["node1/access_log.2024-05-01.log": requests.joined()])
  }

  private static func withFolder<Value>(_ logs: [String: String], _ body: (String) throws -> Value)
    throws -> Value
  {
    try ScratchDirectory.with { folder in
      for (name, text) in logs {
        let file = folder.appendingPathComponent(name)
        try FileManager.default.createDirectory(
          at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
        try text.write(to: file, atomically: true, encoding: .utf8)
      }
      return try body(folder.path)
    }
  }

  private static func report(_ logs: [String: String]) throws -> Facts {
    try withFolder(logs) { Analysis().report(words: [$0]) }
  }

  @Test(
    "Each rule decides an error, and the tasks follow from it", arguments: DispositionRule.names)
  func rule(_ name: String) throws {
    let report = try Self.report(try #require(Self.logs(for: name), "add logs for the new rule"))
    let rules = report.errorDecisions.map(\.rule)
    // A later rule always omits the warnings of an exited subscriber, once they count as over.
    let expected = name == "subscriber-exited" ? "transient-warning" : name
    #expect(rules.contains(expected))
    let tasks = report.tasks.filter { $0.asFinding(among: report.findings).isLoggedError }
    let dispositions = report.errorDecisions.map { $0.disposition }
    #expect(tasks.contains { $0.isCertain } == dispositions.contains(.toDo))
    #expect(tasks.contains { !$0.isCertain } == dispositions.contains(.toCheck))
  }

  @Test("A database alarm that begins within the logs is a task")
  func realAlarm() throws {
    #expect(try !Self.report(Self.unversioned(from: 200)).tasks.isEmpty)
  }

  @Test("In short logs, a database alarm is a note only if it is there from the beginning")
  func shortAlarm() throws {
    #expect(try Self.report(Self.unversioned(from: 5, until: 55)).tasks.isEmpty)
    #expect(try !Self.report(Self.unversioned(from: 35, until: 80)).tasks.isEmpty)
  }

  @Test("The first database alarm of a version that logs it by mistake is no task")
  func firstMistakenAlarm() throws {
    let logs = Self.server([(995, Self.database)], in: "nacos-persistence")
    #expect(try Self.report(logs).tasks.count == 1)
    let mistaken = logs.mapValues { $0.replacing("v1.1.4", with: "v2.5.1") }
    #expect(try Self.report(mistaken).tasks.isEmpty)
  }

  @Test("A raft failure stays a task if the next offline failed too")
  func stillFailing() throws {
    let report = try Self.report(Self.failedCleanup(updateStatus: 500))
    #expect(report.tasks.contains { $0.asFinding(among: report.findings).isLoggedError })
  }

  @Test(
    "Unanswered UDP pushes to a pod that exits are routine if other subscribers answer",
    arguments: [false, true])
  func exitedOverUDP(_ othersAnswer: Bool) throws {
    let answer =
      #"INFO received ack: {"type": "push-ack", "lastRefTime":"5174083536881", "data":""} from: 10.0.0.6:41703, cost: 5 ms, unacked: 3, total push: 5"#
    let pushes: Lines =
      Self.repeated(Self.push, 180...192, every: 1) + (othersAnswer ? [(150, answer)] : [])
    let life = Server.run(until: 200)
    let logs = Self.server(pushes, in: "naming-push", life: life).merging(
      Self.server([(100, "INFO received beat")], in: "naming-server", life: life)
    ) { $1 }
    #expect(try Self.report(logs).tasks.isEmpty == othersAnswer)
  }

  @Test("A late error of Raft belongs to the cut from which it was still recovering")
  func lateAfterCut() throws {
    let report = try Self.report(Self.cutOff(late: [(400, Self.noLeader)]))
    #expect(report.errorDecisions.contains { $0.rule == "node-problem" } && report.tasks.isEmpty)
  }

  @Test("An error that goes on after a cut is a task")
  func lastingAfterCut() throws {
    let report = try Self.report(Self.cutOff(late: Self.repeated(Self.noLeader, 360...450)))
    #expect(report.errorDecisions.contains { $0.rule == "ongoing-fault" })
  }

  @Test("A possible return is a task for the node that logged it, without a command")
  func possibleReturn() throws {
    let service =
      "Service{namespace='public', group='DEFAULT_GROUP', name='cart', ephemeral=true, revision=1}"
    let change = "INFO Client change for service \(service), 1714536000000_10.0.0.5_50000"
    var logs = [
      "node1/access_log.2024-05-01.log":
        "10.0.0.9 - - [01/May/2024:12:00:30 +0800] \"PUT /nacos/v1/ns/instance?serviceName=cart&ip=10.0.0.5&port=8080&enabled=false HTTP/1.1\" 200 2 9 curl/8 -\n"
    ]
    for node in 1...3 {
      let later: [(Int, Int)] = node == 3 ? [(90, 1), (203, 1)] : [(200 + node, 0)]
      let pushes: Lines = ([(node + 1, 1), (31, 0)] + later).map { second, size in
        let sizes = "originalSize=1, DataSize=\(size), target=10.0.0.6"
        return (
          second, "INFO [PUSH-SUCC] 8ms, all delay time 534ms, SLA 535ms, \(service), \(sizes)"
        )
      }
      logs["node\(node)/naming-server.log"] = Server.log([(node, change)])
      logs["node\(node)/naming-push.log"] = Server.log(pushes)
    }
    let issue = try #require(Self.report(logs).unresolvedIssues.first { $0.reason == .undone })
    #expect(issue.nodes == ["node3"] && issue.command == nil && issue.text.en.contains("possibly"))
  }

  @Test("-v prints the deciding rule, also for an error that the report omits")
  func verbose() throws {
    let result = try Self.withFolder(Self.server([(3, Self.unknown)])) {
      try ToolRunner.run(["-v", $0])
    }
    #expect(result.err.contains("node1 error unknown ×1: harmless, by rule start-or-stop"))
  }

  @Test("An empty Dubbo list is a task for a consumer, even if it is a provider too")
  func emptyProviders() throws {
    let lines = [
      (500, Self.emptyList), (500, Self.notified("consumer")), (505, Self.emptyList),
      (505, Self.notified("provider")),
    ]
    #expect(try Self.report(Self.application(lines)).tasks.count == 1)
  }

  @Test("A bean that fails to close is harmless only in a shutdown", arguments: [false, true])
  func closingBean(_ isStopping: Bool) throws {
    let failure =
      "WARN Invocation of destroy method failed on bean with name 'watcher': Cannot invoke \"removeListener()\" because \"this.configService\" is null"
    let lines = [(505, failure)] + (isStopping ? [(500, Self.stop)] : [])
    #expect(try Self.report(Self.application(lines)).tasks.isEmpty == isStopping)
  }

  @Test(
    "A duplicate configuration is harmless only for Dubbo's mapping",
    arguments: ["mapping", "SHOP"])
  func duplicate(_ group: String) throws {
    let failure =
      "ERROR publish failed\njava.sql.SQLException: Duplicate entry 'com.shop.Cart-\(group)-dev' for key 'config_info.uk_configinfo_datagrouptenant'"
    let report = try Self.report(Self.server([(990, failure)]))
    #expect(LoggedErrorTests.errors(report).isEmpty == (group == "mapping"))
  }

  @Test("explain and the report give the same advice for an unknown exception")
  func unknownException() throws {
    let trace =
      "com.shop.ShelfException: shelf 7 is stuck\n\tat com.shop.Shelf.pull(Shelf.java:41)\n"
    try Self.withFolder(["paste.txt": trace]) { folder in
      let file = folder + "/paste.txt"
      let advice = try #require(Analysis().report(words: [file]).findings.first?.advice.first).en
      let explained = try ToolRunner.run(["explain", file]).out.split(
        whereSeparator: \.isWhitespace
      ).joined(separator: " ")
      #expect(advice.contains("Shelf.pull") && explained.contains(advice))
    }
  }
}
