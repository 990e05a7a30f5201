import Foundation
import TestSupport
import Testing

@Suite("Directories of applications")
struct ApplicationDirectoryTests {
  private typealias Logs = ApplicationLogs

  @Test("An empty error.log hides no application")
  func empty() throws {
    let answer = try Logs.answer([
      "shop/info.log": Logs.connects(at: "09:00:00"), "shop/error.log": Logs.fails(at: "09:00:05"),
      "till/info.log": Logs.connects(at: "10:07:00"), "till/error.log": "",
    ])
    #expect(answer.contains("2 applications") && answer.contains("shelf.path has no value"))
  }

  @Test(
    "The file name supplies the date, and a later start resolves the error",
    arguments: [false, true])
  func days(_ isStartLater: Bool) throws {
    let day = isStartLater ? "2024-05-03" : "2024-05-01"
    let answer = try Logs.answer([
      "shop/info.\(day).log": Logs.connects(at: "08:00:00") + Logs.starts(at: "08:00:10"),
      "shop/error.2024-05-02.log": Logs.fails(at: "17:00:05"),
    ])
    #expect(answer.contains("2024-05-02 17:00:05"))
    #expect(answer.contains("LEFT TO DO") != isStartLater)
  }

  @Test("An application with few Nacos client lines is not mistaken for a server")
  func noServer() throws {
    let lines = [
      (
        "c.a.n.p.a.s.c.ClientAuthPluginManager",
        "[ClientAuthPluginManager] Load ClientAuthService com.alibaba.nacos.client.auth.impl.NacosClientAuthServiceImpl success."
      ),
      ("o.a.c.h.Http11NioProtocol", "Initializing ProtocolHandler [\"http-nio-9300\"]"),
      ("o.a.c.c.StandardService", "Starting service [Tomcat]"),
      ("o.a.c.c.StandardEngine", "Starting Servlet engine: [Apache Tomcat/9.0.112]"),
    ].map { Logs.line("09:00:01", "INFO ", $0, $1) }
    let answer = try Logs.answer([
      "shop/info.log": lines.joined(), "shop/error.log": Logs.fails(at: "09:00:05"),
    ])
    #expect(answer.contains("1 application") && answer.contains("shelf.path has no value"))
  }

  /// Builds a log with a failed start, a successful start and normal activity.
  ///
  /// In `layout`, `%t` is the time, `%l` the level, `%c` the logger and `%m` the message.
  private static func recoveredLog(in layout: String) -> String {
    let lines = [
      ("09:00:00", "INFO", "com.shop.ShopApplication", "No active profile set"),
      ("09:00:05", "ERROR", "o.s.boot.SpringApplication", "Application run failed\n" + placeholder),
      ("10:00:04", "INFO", "c.a.c.n.registry.NacosServiceRegistry", registered),
      ("10:00:05", "INFO", "com.shop.ShopApplication", started),
    ]
    let business = (0..<50).map { ("10:00:09", "INFO", "com.shop.Shelf", "sold \($0)") }
    return (lines + business).map { time, level, logger, text in
      layout.replacing("%t", with: time).replacing("%l", with: level).replacing("%c", with: logger)
        .replacing("%m", with: text) + "\n"
    }.joined()
  }

  private static let placeholder =
    "java.lang.IllegalArgumentException: Could not resolve placeholder 'shelf.path' in value \"x\""
  private static let registered =
    "nacos registry, DEFAULT_GROUP shop 10.0.0.1:8080 register finished"
  private static let started = "Started ShopApplication in 5.1 seconds (JVM running for 6.0)"
  private static let usual = "2024-05-03 %t,123 [main] %l [%c] Shop.java:50 - %m"

  @Test(
    "In every usual layout a later start ends an error",
    arguments: Sweep.cases(
      [
        usual, "%t:123  %l 4711 --- [main] %c : %m", "05-03 %t:123  %l 4711 --- [main] %c : %m",
        "%t.123-[desk][sys]-- %l 4711 --- [main] %c : %m", "%t [main] %l %c - %m",
        "24-05-03.%t.123 [main] %l %c - %m", "2024-05-03 %t:123 [main] %l %c - %m",
        "[23/05/24 %t:123 CST] main %l %c: %m", "2024/05/03-%t [main] %l %c - %m",
        "%t.123 [main] %l%c - [run,61] - %m",
        "[2024-05-03 %t,123] [id] [%l] [%c] Shop[61] - %m",
        "[2024-05-03 %t,123][%l] [7] - %c  [  79]: %m", "%t.123 [main] %l %c - [trace] %m",
        "2024-五月-03 %t.123 %l [main] %c - %m", "2024-05-03 %t,123 %l (Shop.java:61)- %m",
        "%t.123 %l [main] %c - [run:61] - %m", "2024-05-03 %t.123 [main] %l \n    %c - %m",
        "2024-05-03 %t.123 [main] %l %c - <shop> run(61) - %m",
        "2024-05-03 %t.123  %l [shop,,,] 7 --- [main] %c : %m",
      ], every: 3))
  func layouts(_ layout: String) throws {
    let answer = try Logs.answer(["logs/shop.log": Self.recoveredLog(in: layout)])
    #expect(answer.contains("Nothing to do now") && answer.contains("1 application"))
    #expect(answer.contains("09:00:05") && answer.contains("shelf.path has no value"))
  }

  @Test(
    "Applications are distinguished by directory or file name",
    arguments: [
      ["shop/debug.log", "shop/2024-05/error.2024-05-03.0.log", "till/debug.log"],
      ["logs/shop.log", "logs/shop_error.log", "logs/till.log"],
      ["shop/logs/nacos.log", "shop/logs/error.log", "till/logs/spring.log"],
    ])
  func names(_ files: [String]) throws {
    let whole = Self.recoveredLog(in: Self.usual)
    let error = whole.split(separator: "\n")[1...2].joined(separator: "\n") + "\n"
    let other = whole.replacing("shelf.path", with: "till.path").replacing(":0", with: ":1")
    let answer = try Logs.answer(
      Dictionary(uniqueKeysWithValues: zip(files, [whole, error, other])))
    #expect(answer.contains("2 applications") && answer.contains("till, shop: The setting"))
    #expect(!answer.contains("Nacos server") && !answer.contains("LEFT TO DO"))
  }

  @Test("An error that two logs of an application hold counts once")
  func twice() throws {
    let errors = ["09:00:05", "09:30:05"].map { Logs.fails(at: $0) }.joined()
    let rest = (0..<50).map { _ in Logs.connects(at: "11:00:00") }.joined()
    let answer = try Logs.answer([
      "shop/all.log": Logs.connects(at: "09:00:00") + errors + rest, "shop/error.log": errors,
    ])
    #expect(answer.contains("logged at least 2 times"))
  }

  @Test("An error that recurs after a successful start is dated from its recurrence")
  func cameBack() throws {
    let log =
      Logs.connects(at: "09:00:00") + Logs.fails(at: "09:00:05") + Logs.starts(at: "10:00:00")
      + Logs.connects(at: "15:00:00") + Logs.fails(at: "15:00:05")
    #expect(try Logs.answer(["shop/spring.log": log]).contains("since 15:00:05"))
  }

  @Test("A start that fails with an unknown exception is reported with that exception")
  func unknownException() throws {
    let log =
      Logs.connects(at: "09:00:00")
      + Logs.line("09:00:05", "ERROR", "o.s.b.SpringApplication", "Application run failed")
      + "com.shop.ShelfException: the shelf leans\n\tat com.shop.Shelf.load(Shelf.java:7)\n"
    let answer = try Logs.answer(["shop/spring.log": log])
    #expect(answer.contains("The program did not start: ShelfException: the shelf leans"))
    #expect(!answer.contains("start.out"))
  }

  @Test("A server log next to an application log is still recognised")
  func besideServer() throws {
    let server =
      "2024-05-03 09:00:00,123 INFO Nacos started successfully in stand alone mode. use embedded storage\n"
    let answer = try Logs.answer([
      "logs/nacos.log": server, "logs/shop.log": Self.recoveredLog(in: Self.usual),
    ])
    #expect(answer.contains("1 node of Nacos"))
  }

  /// The log of a start that fails because `host` does not answer; `tens` is the time without its last digit.
  private static func misses(_ host: String, in tens: String) -> String {
    let check = "Server check fail, please check server \(host) ,port 9848 is available , error ={}"
    return Logs.launches(at: tens + "0")
      + (1...4).map { Logs.line(tens + "\($0)", "ERROR", "c.a.n.c.r.c.g.GrpcClient", check) }
      .joined()
      + Logs.line(tens + "5", "ERROR", "o.s.b.SpringApplication", "Application run failed")
      + "com.alibaba.nacos.api.exception.NacosException: Client not connected, current status:STARTING\n"
      + Logs.stops(at: tens + "5")
  }

  @Test("Of two starts that fail within a minute only the last is left to do")
  func quickRestart() throws {
    let log = Self.misses("10.0.0.7", in: "09:00:0") + Self.misses("127.0.0.1", in: "09:00:3")
    let left = try Logs.answer(["shop/spring.log": log]).split(separator: "WHAT HAPPENED")[0]
    #expect(left.contains("since 09:00:31") && left.contains("shut down 09:00:35"))
    #expect(!left.contains("10.0.0.7"))
  }

  @Test("Errors logged before the active profiles line belong to that start")
  func bootstrap() throws {
    let log =
      Logs.connects(at: "09:00:00")
      + Logs.line(
        "09:00:01", "ERROR", "c.a.n.c.c.h.ServerHttpAgent",
        "[NACOS ConnectException httpGet] currentServerAddr:http://localhost:8848, err : Connection refused"
      ) + Logs.launches(at: "09:00:02") + Logs.starts(at: "09:00:09")
    #expect(try !Logs.answer(["shop/spring.log": log]).contains("Nothing to do"))
  }

  @Test("A disconnect logged after the reconnect leaves the client connected")
  func reconnected() throws {
    let log = [
      ("09:00:00", "ERROR", "[17_10.0.0.1_5]Request stream error, switch server,error={}"),
      ("09:00:09", "INFO ", "[a1] Success to connect a server [10.0.0.7:8848], connectionId = 18"),
      ("09:00:09", "WARN ", "Grpc connection disconnect, mark to redo"),
      ("09:00:09", "INFO ", "Grpc connection connect"),
    ].map { Logs.line($0, $1, "c.a.n.client.naming", $2) }.joined()
    let answer = try Logs.answer(["shop/spring.log": Logs.connects(at: "08:00:00") + log])
    #expect(answer.contains("The errors are over") && !answer.contains("TO CHECK"))
  }

  @Test(
    "A Go client's empty list error is resolved when it receives instances",
    arguments: [false, true])
  func goList(_ isFilled: Bool) throws {
    let empty = (0...5).map {
      "2024-05-03T09:0\($0):00.000+0800\tERROR\tnaming_client/host_reactor.go:87\t"
        + "do not have useful host, ignore it, name:SHOP@@till\n"
    }
    let host = #"{"ip":"10.0.0.4","port":80}"#
    let list =
      "2024-05-03T09:05:01.000+0800\tINFO\tnaming_client/host_reactor.go:97\t"
      + "service key:SHOP@@till was updated to:{\"hosts\":[\(isFilled ? host : "")]}\n"
    let answer = try Logs.answer(["shop/nacos-sdk.log": empty.joined() + list])
    #expect(answer.contains("The errors are over") == isFilled)
  }

  @Test(
    "A date in a file name does not create another application",
    arguments: ["2024-0502", "2024_05_02", "2024.05.02", "20240502", "2024-05-02-17", "2024050217"])
  func dates(_ date: String) throws {
    let answer = try Logs.answer([
      "shop/info.log": Logs.connects(at: "08:00:00") + Logs.starts(at: "08:00:10"),
      "shop/error.\(date).log": Logs.fails(at: "17:00:05"),
    ])
    #expect(answer.contains("1 application") && answer.contains("2024-05-02 17:00:05"))
  }

  @Test("Overlapping files of one day keep their timestamps")
  func overlap() throws {
    let day = { (hour: Int) in (10..<50).map { Logs.connects(at: "\(hour):\($0):00") }.joined() }
    let answer = try Logs.answer([
      "shop/spring.log.2024-05-02.0": day(21), "shop/spring.log.2024-05-02.1": day(11),
      "shop/spring.log": day(12) + Logs.fails(at: "19:10:11"), "till/spring.log": day(13),
    ])
    #expect(answer.contains("since 19:10:11"))
  }

  @Test("A level attached to other columns is recognised", arguments: ["", "2024-05-03 "])
  func stuckLevel(_ date: String) throws {
    let log = [
      ("INFO", "c.a.n.client.naming", Self.registered), ("ERROR", "c.s.Shelf", "nacos leans"),
    ]
    .map { "\(date)09:00:05.123-[desk][sys]--\($0) 7 --- [main] \($1) : \($2)\n" }
    #expect(try Logs.answer(["shop/spring.log": log.joined()]).contains("an error: nacos leans"))
  }

  @Test(
    "An undated file gets the date of another log with matching times",
    arguments: ["17:00:04", "17:00:30"])
  func foundDay(_ time: String) throws {
    let answer = try Logs.answer([
      "shop/info.2024-05-02.log": Logs.connects(at: time),
      "shop/info.2024-05-03.log": Logs.connects(at: "08:00:00") + Logs.starts(at: "08:00:10"),
      "shop/error.log": Logs.fails(at: "17:00:05"),
    ])
    #expect(answer.contains("2024-05-02 17:00:05") == (time == "17:00:04"))
    #expect(answer.contains("TO CHECK") == (time != "17:00:04"))
  }

  @Test("A coincidental or ambiguous date match is rejected", arguments: [1, 2])
  func noDay(_ days: Int) throws {
    let busy = (0..<600).map { Logs.connects(at: "17:\($0 / 12 + 10):\($0 % 12 * 4 + 10)") }
    let log = days == 1 ? busy.joined() : Logs.connects(at: "17:20:10")
    var files = ["shop/error.log": Logs.fails(at: "17:20:10")]
    for day in 1...days { files["shop/info.2024-05-0\(day).log"] = log + "day \(day)\n" }
    #expect(try Logs.answer(files).contains("since 17:20:10"))
  }

  @Test("The timestamp in a connection id does not shift times of day")
  func noZone() throws {
    let connected =
      "[a1] Success to connect a server [10.0.0.7:8848], connectionId = 1714611600123_10.0.0.1_5"
    let answer = try Logs.answer([
      "shop/info.2024-05-02.log": Logs.line("09:00:00", "INFO ", "c.a.n.c.r.client", connected),
      "shop/error.2024-05-02.log": Logs.fails(at: "08:00:05") + Logs.fails(at: "17:00:05"),
    ])
    #expect(!answer.contains("+08:00") && answer.contains("17:00:05"))
  }

  @Test("An error of an unknown day may be older than the last start")
  func unknownDay() throws {
    let answer = try Logs.answer([
      "shop/info.2024-05-03.log": Logs.connects(at: "08:00:00") + Logs.starts(at: "08:00:10"),
      "shop/error.log": Logs.fails(at: "17:00:05"),
    ])
    #expect(answer.contains("TO CHECK") && answer.contains("see when its file was last written"))
  }
}
