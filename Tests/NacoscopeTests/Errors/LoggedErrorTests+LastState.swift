import Detectors
import Outputs
import Testing

// The state of a standalone server and its services at the end of the logs.
extension LoggedErrorTests {
  private static let listening = "INFO listen for service meta change"

  /// The datum line of naming-server.log, with one instance or none.
  private static func datum(_ service: String, _ isThere: Bool) -> String {
    let instance = #"{"enabled":true,"healthy":true,"ip":"10.0.0.5","port":8080,"weight":1.0}"#
    return
      "INFO [NACOS-RAFT] datum is changed, key: com.alibaba.nacos.naming.iplist.ephemeral.public##DEFAULT_GROUP@@\(service), "
      + #"value: {"instanceList":[\#(isThere ? instance : "")]}"#
  }

  /// The instance list line of naming-event.log, with one instance or none.
  private static func list(_ service: String, _ isThere: Bool) -> String {
    "INFO [IP-UPDATED] namespace: public, service: DEFAULT_GROUP@@\(service), ips: "
      + (isThere ? "10.0.0.5:8080_true," : "")
  }

  @Test(
    "A service that does not register again after a restart is reported", arguments: [false, true])
  func forgotten(_ isBack: Bool) throws {
    let again = [(1_003, Self.listening)] + (isBack ? [(1_200, Self.datum("shop", true))] : [])
    let answer = try StandaloneServerLogs.answer([
      "nacos.log": StandaloneServerLogs.log(
        StandaloneServerLogs.run(until: 400) + StandaloneServerLogs.run(at: 1_000, until: 1_400)),
      "naming-server.log": StandaloneServerLogs.log(
        [(3, Self.listening), (50, Self.datum("shop", true))] + again),
    ])
    #expect(answer.contains("shop lost its last instance and still has none") != isBack)
    #expect(answer.contains("Nothing to do now") && !answer.contains("was back"))
  }

  @Test(
    "A service is not reported missing if another one took over its address",
    arguments: [false, true])
  func renamed(_ isRenamed: Bool) throws {
    let lists = [(50, Self.list("shop", true)), (100, Self.list("shop", false))]
    let answer = try StandaloneServerLogs.answer([
      "nacos.log": StandaloneServerLogs.log(StandaloneServerLogs.run(until: 400)),
      "naming-event.log": StandaloneServerLogs.log(
        lists + (isRenamed ? [(110, Self.list("store", true))] : [])),
    ])
    #expect(answer.contains(/shop (has|had|lost)\b/) != isRenamed, "\(answer)")
  }

  @Test("naming-event.log shows removals after naming-server.log has ended")
  func laterLists() throws {
    let answer = try StandaloneServerLogs.answer([
      "nacos.log": StandaloneServerLogs.log(StandaloneServerLogs.run(until: 1_400)),
      "naming-server.log": StandaloneServerLogs.log([
        (3, Self.listening), (50, Self.datum("shop", true)),
      ]),
      "naming-event.log": StandaloneServerLogs.log([
        (50, Self.list("shop", true)), (900, Self.list("shop", false)),
      ]
      ),
    ])
    #expect(answer.contains("shop lost its last instance and still has none"))
  }

  @Test("A service that was its own only subscriber is found empty without a push")
  func lastSubscriber() throws {
    let service =
      "Service{namespace='public', group='DEFAULT_GROUP', name='shop', ephemeral=true, revision=1}"
    let client = "1714536050000_10.0.0.5_50100"
    let pushed =
      "INFO [PUSH-SUCC] 4ms, all delay time 548ms, SLA 548ms, \(service), originalSize=1, DataSize=1, target=10.0.0.5"
    let answer = try StandaloneServerLogs.answer([
      "nacos.log": StandaloneServerLogs.log(StandaloneServerLogs.run(until: 400)),
      "naming-event.log": StandaloneServerLogs.log([
        (50, "INFO Client change for service \(service), \(client)"),
        (400, "INFO Client remove for service \(service), \(client)"),
      ]), "naming-push.log": StandaloneServerLogs.log([(51, pushed)]),
    ])
    #expect(answer.contains("shop lost its last instance and still has none"))
  }

  @Test(
    "The last start counts as failed despite a late shutdown and a similar earlier failure"
  )
  func lastStartFailed() throws {
    func failing(at second: Int) -> [(Int, String)] {
      [
        (second, StandaloneServerLogs.begin),
        (
          second + 4,
          "ERROR Application run failed\njava.lang.IllegalArgumentException: db.num is null"
        ),
        (second + 5, "WARN [NotifyCenter] Start destroying Publisher"),
      ]
    }
    let ended = (1_500, "WARN [ThreadPoolManager] Start destroying ThreadPool")
    let log =
      failing(at: 0) + StandaloneServerLogs.run(at: 300, until: 700) + failing(at: 1_200) + [ended]
    let report = try Self.report(["nacos.log": StandaloneServerLogs.log(log)])
    #expect(report.tasks.map(\.isCertain) == [true])
    #expect(Self.errors(report).filter { $0.healed == true }.map(\.severity) == [.warning])
    #expect(ShortAnswerText.render(Diagnosis(report)).contains("start failed"))
  }

  @Test("A lasting error stays certain despite a pause just before the end")
  func paused() throws {
    let failing = (Array(stride(from: 100, through: 900, by: 15)) + [975, 990]).map {
      ($0, "WARN [LOAD-ROLES] load failed")
    }
    let report = try Self.report([
      "nacos.log": StandaloneServerLogs.log(StandaloneServerLogs.run(until: 1_000)),
      "core-auth.log": StandaloneServerLogs.log(failing),
    ])
    #expect(report.tasks.map(\.isCertain) == [true])
  }

  @Test(
    "Missed heartbeats in the last seconds are a task to check",
    arguments: [false, true])
  func lastHeartbeat(_ isBack: Bool) throws {
    let instance = "valid: 10.0.0.5:8080@DEFAULT@DEFAULT_GROUP@@shop, region: unknown, msg: client"
    let missed = (
      395, "INFO {POS} {IP-DISABLED} \(instance) timeout after 15000, last beat: 1714536380000"
    )
    let back = (
      398,
      "INFO service: DEFAULT_GROUP@@shop {POS} {IP-ENABLED} valid: 10.0.0.5:8080@DEFAULT, region: unknown, msg: client beat ok"
    )
    let report = try Self.report([
      "nacos.log": StandaloneServerLogs.log(StandaloneServerLogs.run(until: 400)),
      "naming-event.log": StandaloneServerLogs.log([missed] + (isBack ? [back] : [])),
    ])
    #expect(report.tasks.map(\.isCertain) == (isBack ? [] : [false]))
  }

  @Test("A standalone server gets no advice about other members")
  func noMembers() throws {
    for (file, text, advice) in [
      ("config-fatal.log", "ERROR unhealthIp:10.0.0.7:8848, unhealthCount:13", "It calls itself"),
      (
        "protocol-raft.log",
        "ERROR Fail to refresh leader for group : naming_instance_metadata, status is : Status[UNKNOWN<-1>: Unknown leader]",
        "A standalone server is its own leader"
      ),
    ] {
      let lines = stride(from: 300, through: 1_000, by: 5).map { ($0, text) }
      let logs = [
        "nacos.log": StandaloneServerLogs.log(StandaloneServerLogs.run(until: 1_000)),
        file: StandaloneServerLogs.log(lines),
      ]
      #expect(try StandaloneServerLogs.answer(logs).contains(advice))
    }
  }
}
