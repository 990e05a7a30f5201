import Foundation
import Testing

@Suite("Ordering and evidence in the answer for applications")
struct ApplicationAnswerTests {
  private typealias Logs = ApplicationLogs

  @Test("A task says how often its error was logged, and where its last line is")
  func proof() throws {
    let answer = try Logs.answer(afterStart: Logs.errors(5, Logs.noNacos))
    #expect(answer.contains("Logged 5 times, last at 09:21:20: shop/spring.log:58"))
  }

  @Test(
    "Advice names the server from the log line and omits server-side steps",
    arguments: [
      Logs.noNacos + "\njava.net.NoRouteToHostException: No route to host",
      "[NACOS ConnectException httpPost] currentServerAddr: http://10.0.0.7:9848, err : Connection refused",
    ])
  func server(_ error: String) throws {
    let answer = try Logs.answer(afterStart: Logs.errors(5, error))
    #expect(answer.contains("nc -vz 10.0.0.7 9848") && !answer.contains("cluster.conf"))
  }

  @Test(
    "Simultaneous outages of different servers suggest a common cause",
    arguments: [Logs.noRabbit, Logs.noNacos])
  func together(_ other: String) throws {
    let answer = try Logs.answer([
      "shop/spring.log": Logs.runs() + Logs.errors(5, Logs.noNacos),
      "till/spring.log": Logs.runs(skew: 1) + Logs.errors(5, other),
    ])
    #expect(answer.contains("out of reach at once") == (other == Logs.noRabbit))
  }

  @Test("A setting is missing because Nacos refused the configuration")
  func refused() throws {
    let refusal =
      "get data from Nacos error,dataId:shop.yml\nNacosException: http error, code=403,msg=unknown user!"
    let answer = try Logs.answer(
      afterStart: Logs.error(at: "10:00:00", refusal) + Logs.launches(at: "10:00:01")
        + Logs.fails(at: "10:00:05"))
    #expect(answer.contains("1 thing left to do") && answer.contains("refuses username"))
    #expect(!answer.contains("shelf.path"))
  }

  @Test("A stack trace logged at DEBUG level is not an error", arguments: ["DEBUG", "INFO "])
  func debug(_ level: String) throws {
    let trace = "no such provider\njava.lang.ClassNotFoundException: com.shop.Spare"
    let answer = try Logs.answer(afterStart: Logs.line("09:20:00", level, "c.s.Shelf", trace))
    #expect(answer.contains("Spare") == (level != "DEBUG"))
  }

  @Test("An error is attributed to the code that called the library")
  func place() throws {
    let trace =
      "no price\njava.lang.IllegalStateException: no label\n\tat org.shelves.Check.that(Check.java:1)\n\tat com.shop.Till.sell(Till.java:2)"
    #expect(
      try Logs.answer(afterStart: Logs.errors(1, trace)).contains("failed in com.shop.Till.sell"))
  }

  @Test(
    "Ten quiet minutes do not resolve a programming error",
    arguments: ["NullPointerException", "RuntimeException"])
  func bug(_ exception: String) throws {
    let trace = "no price\njava.lang.\(exception): null\n\tat com.shop.Till.sell(Till.java:2)"
    let answer = try Logs.answer(
      afterStart: Logs.errors(1, trace) + Logs.info(at: "09:30:00", "sold"))
    #expect(answer.contains("TO CHECK") == (exception == "NullPointerException"))
  }

  @Test("The latest resolved error is shown alongside more severe ones")
  func latest() throws {
    let answer = try Logs.answer(
      afterStart: Logs.error(at: "09:10:00", "the door stuck")
        + Logs.error(at: "09:20:00", "the shelf fell") + Logs.launches(at: "10:00:00")
        + Logs.fails(at: "10:00:05") + Logs.launches(at: "10:10:00") + Logs.starts(at: "10:10:09"))
    #expect(answer.contains("the shelf fell. The report has 1 earlier error"))
  }

  @Test("A current error is listed before a start that failed weeks ago")
  func order() throws {
    let answer = try Logs.answer([
      "shop/spring.log": Logs.runs() + Logs.launches(at: "10:00:00") + Logs.fails(at: "10:00:05"),
      "till/spring.log": Logs.runs(day: 20) + Logs.errors(1, "the drawer stuck"),
    ])
    let today = try #require(answer.firstRange(of: "the drawer stuck"))
    #expect(answer[today.upperBound...].contains("shelf.path"))
  }

  @Test(
    "A caller may briefly fail to find a newly registered service",
    arguments: ["09:19:50", "09:10:00"])
  func cached(_ time: String) throws {
    let answer = try Logs.answer([
      "shop/spring.log": Logs.runs() + Logs.errors(1, "No servers available for service: till"),
      "till/spring.log": Logs.runs(skew: 1)
        + Logs.info(at: time, "nacos registry, DEFAULT_GROUP till 10.0.0.5:8080 register finished"),
    ])
    #expect(answer.contains("Nothing to do now") == (time == "09:19:50"))
  }

  @Test(
    "A bean that Nacos does not have identifies an application log",
    arguments: ["", " defined in URL [jar:file:/opt/nacos-server.jar]"])
  func bean(_ place: String) throws {
    let paste = """
      Error starting ApplicationContext. To display the conditions report re-run your application with 'debug' enabled.
      2024-05-02 09:00:00.123 ERROR 7 --- [main] o.s.boot.SpringApplication : Application run failed
      org.springframework.beans.factory.BeanCreationException: Error creating bean with name 'shelf'\(place): code=403,msg=user not found!

      """
    #expect(
      try Logs.answer(["paste.log": paste], of: "paste.log").contains("1 application")
        == place.isEmpty)
  }

  @Test("follow reports the errors of an application without any server log")
  func follow() throws {
    try ScratchDirectory.with { folder in
      let lines = Logs.connects(at: "09:00:00") + Logs.runs() + Logs.errors(5, Logs.noNacos)
      try Data(lines.utf8).write(to: folder.appendingPathComponent("spring.log"))
      let answer = try ToolRunner.run(["follow", "--until-idle", "0", folder.path])
      #expect(answer.status == 1 && answer.out.contains("10.0.0.7 does not answer"))
    }
  }

  @Test("A start that fails before logging is set up has only a time of day")
  func early() throws {
    let console = """
      java -Dnacos.standalone=true -Dnacos.home=/opt/nacos -jar /opt/nacos/target/nacos-server.jar
      09:00:00.123 [main] ERROR org.springframework.boot.SpringApplication - Application run failed
      org.springframework.boot.context.config.ConfigDataLocationNotFoundException: Config data location 'file:./etc/' cannot be found

      """
    #expect(try Logs.answer(["start.out": console]).contains("file:./etc/ does not exist"))
  }
}
