import Testing

@Suite("Which application errors become tasks")
struct ApplicationErrorTests {
  private typealias Logs = ApplicationLogs

  /// The answer for an application that starts at nine and then logs `lines`.
  private static func answer(afterStart lines: String) throws -> String {
    try Logs.answer([
      "shop/spring.log": Logs.launches(at: "09:00:00") + Logs.connects(at: "09:00:01")
        + Logs.starts(at: "09:00:09") + lines
    ])
  }

  private static func failure(at time: String, _ exception: String, in method: String) -> String {
    Logs.error(at: time, "Request failed")
      + "\(exception)\n\tat com.shop.Shelf.\(method)(Shelf.java:7)\n"
  }

  @Test("An unknown error in application code is reported alongside a known one")
  func own() throws {
    let answer = try Self.answer(
      afterStart: Logs.error(at: "09:20:00", "No mapping for GET /till")
        + Self.failure(at: "09:20:10", "java.lang.NullPointerException: null", in: "load"))
    #expect(answer.contains("TO CHECK") && answer.contains("It failed in com.shop.Shelf.load"))
  }

  @Test("Errors with the same message are distinguished by code location")
  func places() throws {
    let answer = try Self.answer(
      afterStart: Self.failure(at: "09:20:00", "java.lang.NullPointerException: a", in: "load")
        + Self.failure(at: "10:20:00", "java.lang.ClassCastException: b", in: "sell"))
    #expect(answer.contains("since 10:20:00 shop logged an error: Request failed: ClassCast"))
  }

  @Test("A business exception is reported but is not a task")
  func refusal() throws {
    let answer = try Self.answer(
      afterStart: Self.failure(at: "09:20:00", "com.shop.BusinessException: sold out", in: "sell"))
    #expect(!answer.contains("TO CHECK") && answer.contains("BusinessException: sold out"))
  }

  @Test("Dubbo's message footer does not turn a warning into a failure", arguments: [false, true])
  func dubboFooter(_ hasFailed: Bool) throws {
    let text =
      " [DUBBO] The shelf \(hasFailed ? "failed" : "is idle"), dubbo version: 3.2.1, "
      + "current host: 10.0.0.1, error code: 99-0. This may be caused by unknown error"
    let answer = try Self.answer(afterStart: Logs.line("09:20:00", "WARN ", "o.a.d.Server", text))
    #expect(answer.contains("The shelf") == hasFailed)
  }

  @Test("A severe error is resolved by a restart, not by silence", arguments: [false, true])
  func untried(_ isRestarted: Bool) throws {
    let later =
      isRestarted
      ? Logs.launches(at: "11:00:00") + Logs.starts(at: "11:00:09") : Logs.connects(at: "11:00:00")
    let answer = try Self.answer(
      afterStart: Logs.error(at: "09:20:00", "invalid version format: UNSUPPORTED") + later)
    #expect(answer.contains("whether it was fixed") != isRestarted)
    #expect(answer.contains("The errors are over") == isRestarted)
  }

  @Test("The shutdown after a failed start does not suppress the preceding error")
  func failedStart() throws {
    let log =
      Logs.launches(at: "09:00:00") + Logs.connects(at: "09:00:01")
      + Logs.error(at: "09:00:05", "nacos registry, shop register failed...NacosRegistration{}")
      + "com.alibaba.nacos.api.exception.NacosException: Client not connected, current status:STARTING\n"
      + Logs.stops(at: "09:00:06")
    #expect(try Logs.answer(["shop/spring.log": log]).contains("shop could not register"))
  }

  @Test("An instance that did not answer is back when it registers", arguments: [8090, 8091])
  func back(_ port: Int) throws {
    let refused =
      "io.netty.channel.AbstractChannel$AnnotatedConnectException: Connection refused: /10.0.0.3:8090"
    let registered = "nacos registry, DEFAULT_GROUP till 10.0.0.3:\(port) register finished"
    let answer = try Logs.answer([
      "gate/spring.log": Logs.connects(at: "09:00:00") + Logs.error(at: "09:20:00", refused),
      "till/spring.log": Logs.connects(at: "09:20:10")
        + Logs.line("09:20:15", "INFO ", "c.a.c.n.r.NacosServiceRegistry", registered),
    ])
    #expect(answer.contains("cannot reach 10.0.0.3:8090"))
    #expect(answer.contains("The errors are over") == (port == 8090))
  }

  @Test(
    "A Go client that registers as disabled is a task until it registers as enabled",
    arguments: [false, true])
  func offline(_ isFixed: Bool) throws {
    let lines = [("09:00", "till", false), ("10:00", isFixed ? "till" : "shelf", true)].map {
      "2024-05-03T\($0):00.000+0800\tINFO\tnaming_grpc/naming_grpc_proxy.go:95\t"
        + "register instance namespaceId:<public>,serviceName:<\($1)> with instance:"
        + "<{\"ip\":\"10.0.0.3\",\"port\":80,\"weight\":1,\"enabled\":\($2)}>\n"
    }
    let answer = try Logs.answer(["shop/nacos-sdk.log": lines.joined()])
    #expect(answer.contains("registers till offline"))
    #expect(answer.contains("LEFT TO DO") != isFixed)
  }

  @Test("An undated error later than the last shutdown belongs to an earlier day")
  func earlierDay() throws {
    let stop = Logs.stops(at: "10:00:00")
    let answer = try Logs.answer([
      "shop/info.log": Logs.launches(at: "09:00:00") + Logs.connects(at: "09:00:01")
        + Logs.starts(at: "09:00:09") + stop,
      "shop/error.log": Logs.error(at: "17:00:00", "invalid version format: UNSUPPORTED"),
    ])
    #expect(answer.contains("not HTTP") && !answer.contains("TO CHECK"))
  }

  @Test("Two unreachable addresses are both named")
  func addresses() throws {
    let lines = [("09:20:00", 8090), ("10:20:00", 8092)].map {
      Logs.error(
        at: $0, "io.netty.channel.ConnectTimeoutException: connection timed out: /10.0.0.3:\($1)")
    }
    let answer = try Self.answer(afterStart: lines.joined() + Logs.connects(at: "12:00:00"))
    #expect(answer.contains("10.0.0.3:8090") && answer.contains("also 10.0.0.3:8092"))
  }

  @Test("Earlier failed starts are reported only by their causes")
  func earlierStarts() throws {
    let starts = ["07", "08"].map { hour in
      Logs.launches(at: "\(hour):00:00")
        + Logs.error(
          at: "\(hour):00:05",
          "Server check fail, please check server 10.0.0.7 ,port 9848 is available , error ={}")
        + Logs.error(at: "\(hour):00:06", "Application run failed")
    }
    let answer = try Logs.answer([
      "shop/spring.log": Logs.connects(at: "06:00:00") + starts.joined()
        + Logs.launches(at: "09:00:00") + Logs.starts(at: "09:00:09")
    ])
    #expect(answer.contains("10.0.0.7") && !answer.contains("does not say why"))
  }

  @Test(
    "A missing service is resolved by its registration, not by silence",
    arguments: ["till", "shelf"])
  func missed(_ service: String) throws {
    let update =
      "new ips(1) service: DEFAULT_GROUP@@\(service) -> [{\"ip\":\"10.0.0.3\",\"port\":80}]"
    let answer = try Self.answer(
      afterStart: Logs.error(at: "09:20:00", "No instances available for till")
        + Logs.line("11:00:00", "INFO ", "c.a.n.client.naming", update))
    #expect(answer.contains("no instance of till"))
    #expect(answer.contains("TO CHECK") == (service != "till"))
  }

  @Test("The most frequent reason wins over a rare, more specific one")
  func outnumbered() throws {
    let check =
      "Server check fail, please check server 10.0.0.7 ,port 9848 is available , error ={}"
    let timeout =
      "java.util.concurrent.TimeoutException: Waited 3000 milliseconds for com.alibaba.nacos.shaded.io.grpc.stub.ClientCalls$GrpcFuture@1[status=PENDING]\n"
    let refused =
      "Caused by: com.alibaba.nacos.shaded.io.grpc.netty.shaded.io.netty.channel.AbstractChannel$AnnotatedConnectException: Connection refused: no further information: /10.0.0.7:9848\n"
    let lines = (10..<50).map {
      Logs.error(at: "09:\($0):00", check) + ($0 < 12 ? timeout : refused)
    }
    let log = lines.joined() + Logs.launches(at: "11:00:00") + Logs.starts(at: "11:00:09")
    #expect(try Self.answer(afterStart: log).contains("the connection was refused"))
  }

  @Test("An error without a time may be older than a start that worked")
  func timeless() throws {
    let answer = try Logs.answer([
      "shop/info.log": Logs.launches(at: "09:00:00") + Logs.connects(at: "09:00:01")
        + Logs.starts(at: "09:00:09"),
      "shop/error.log": "ERROR nacos: invalid version format: UNSUPPORTED\n",
    ])
    #expect(answer.contains("the last start in the logs worked") && !answer.contains("LEFT TO DO"))
  }

  @Test("The Spring Boot layout accepts any logger name")
  func logger() throws {
    let log = [
      ("INFO", "c.a.n.c.r.client", "[RpcClientFactory] create a new rpc client of shelf_config-0"),
      ("ERROR", "o.a.c.c.C.[.[.[/].[dispatcherServlet]", "the shelf leans"),
    ].map { "2024-05-03 09:00:05.123 \($0) 7 --- [main] \($1)    : \($2)\n" }
    #expect(try Logs.answer(["shop/spring.log": log.joined()]).contains("error: the shelf leans"))
  }
}
