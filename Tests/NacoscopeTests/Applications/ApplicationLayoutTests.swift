import TestSupport
import Testing

@Suite("The answer for an application is the same in every layout")
struct ApplicationLayoutTests {
  @Test(
    "Starts and errors are recognised",
    arguments: Sweep.cases(
      [
        "-------> DAY TIME [main] LEVEL LOGGER - ", "shop- DAY TIME [main] LEVEL LOGGER - ",
        "[shop] [dev] DAY TIME.123 LEVEL [main] LOGGER : ",
        "[LEVEL] [main] 05-20 TIME,123 LOGGER - ",
        "[LEVEL] [TIME] LOGGER - ", "LEVEL TIME.123 [main] LOGGER - ",
        "DAY TIME|LEVEL|main|LOGGER|",
        "2024年05月20日 TIME [main] LEVEL LOGGER - ", "DAY TIME [LOGGER]-[LEVEL] ",
        "DAY TIME.123 [main] LEVEL LOGGER-", "DAY TIME,123 LEVEL [main] LOGGER: ",
        "DAY TIME,123 LEVEL LOGGER [main] ", "DAY TIME.123 LEVEL main LOGGER ",
        "DAY TIME.123 LEVEL [LOGGER] (main) ", "DAY TIME [main] LEVEL [LOGGER] >>> ",
        "DAY TIME\tLEVEL\tLOGGER - ", "DAY TIME,123 [main] LEVEL LOGGER 57 - ",
        "DAY TIME.123 LEVEL [main] LOGGER.run/57 - ",
      ], every: 3))
  func story(_ layout: String) throws {
    func line(_ time: String, _ level: String, _ text: String, by logger: String = "com.shop.Shelf")
      -> String
    {
      layout.replacing("DAY", with: "2024-05-20").replacing("TIME", with: time)
        .replacing("LEVEL", with: level).replacing("LOGGER", with: logger) + text + "\n"
    }
    let lines = [
      line("09:00:00", "INFO", "The following profiles are active: dev"),
      line("09:00:05", "ERROR", "Application run failed"),
      "java.lang.IllegalArgumentException: Could not resolve placeholder 'shelf.path'\n",
      line("09:20:00", "INFO", "The following profiles are active: dev"),
      line(
        "09:20:08", "INFO", "nacos registry, DEFAULT_GROUP shop 10.0.0.5:8080 register finished",
        by: "com.alibaba.cloud.nacos.registry.NacosServiceRegistry"),
      line("09:20:09", "INFO", "Started ShopApplication in 9.5 seconds (JVM running for 10.1)"),
      (0..<80).map { line("09:21:00", "INFO", "sold \($0)") }.joined(),
      line("09:30:00", "ERROR", "the shelf fell over"),
    ]
    let answer = try ApplicationLogs.answer(["shop.log": lines.joined()])
    #expect(answer.contains("The last start of shop worked") && !answer.contains("LEFT TO DO"))
    #expect(answer.contains("shelf.path has no value"))
    #expect(answer.contains("logged an error: the shelf fell over"))
  }
}
