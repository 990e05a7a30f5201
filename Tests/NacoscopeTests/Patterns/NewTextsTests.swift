import Foundation
import Testing

@Suite("tools/generate/new-texts lists new Nacos log statements that no pattern matches")
struct NewTextsTests {
  /// Files of two made-up versions, by their path.
  private static let old = [
    "naming/src/main/java/a/Cleaner.java": """
    package a;
    class Cleaner {
      void run() { Loggers.SRV_LOG.warn("the old moon is {} days old", days); }
    }
    """,
    "naming/src/main/java/a/Loggers.java": loggers,
    "distribution/conf/nacos-logback.xml": logback,
  ]
  private static let new = [
    "naming/src/main/java/a/Cleaner.java": #"""
    package a;
    import org.slf4j.Logger;
    class Cleaner {
      private static final String MOON = "the \"new\" moon";
      void run(Exception e) {
        Loggers.SRV_LOG.warn("the old moon is {} days old", days);
        // Loggers.SRV_LOG.warn("nobody prints this");
        Loggers.SRV_LOG.info("Client connection {} disconnect, remove instances and subscribers", clientId);
        Loggers.SRV_LOG.error(MOON + " rises over " + server.getAddress() + ": {} of {}", count, e);
        String text = String.format("%s moons, %d ms", count, 7);
        LoggerUtils.printIfWarnEnabled(Loggers.SRV_LOG, text);
        Loggers.SRV_LOG.info(text.trim());
        shop.order.info("a moon");
      }
    }
    """#,
    "naming/src/main/java/a/Loggers.java": loggers,
    "client/src/main/java/b/Redo.java": """
    package b;
    class Redo {
      private static final Logger LOGGER = LoggerFactory.getLogger(Redo.class);
      void run() { LOGGER.info("the moon of {}", serviceName); }
    }
    """,
    "naming/src/test/java/a/CleanerTest.java": """
    package a;
    class CleanerTest { void run() { Loggers.SRV_LOG.info("a moon in a test"); } }
    """,
    "distribution/conf/nacos-logback.xml": logback,
  ]
  private static let logback = """
    <configuration>
      <appender name="file"><file>${LOG_HOME}/naming-server.log</file></appender>
      <appender name="async"><appender-ref ref="file"/></appender>
      <logger name="com.alibaba.nacos.naming.main"><appender-ref ref="async"/></logger>
    </configuration>
    """
  private static let loggers = """
    package a;
    class Loggers {
      static final Logger SRV_LOG = LoggerFactory.getLogger("com.alibaba.nacos.naming.main");
    }
    """

  private static func write(_ files: [String: String], _ folder: URL) throws -> String {
    for (path, text) in files {
      let file = folder.appending(path: path)
      try FileManager.default.createDirectory(
        at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
      try Data(text.utf8).write(to: file)
    }
    return folder.path
  }

  private static func run(_ words: [String]) throws -> ToolRunner.ProcessResult {
    let tool = Fixture.package.appending(path: "tools/generate/new-texts")
    return try ToolRunner.run(
      "/usr/bin/python3", [tool.path] + words + ["--tool", ToolRunner.path])
  }

  @Test("Only new, unmatched statements of servers and clients are listed")
  func lists() throws {
    try ScratchDirectory.with { folder in
      let old = try Self.write(Self.old, folder.appending(path: "old"))
      let new = try Self.write(Self.new, folder.appending(path: "new"))
      let answer = try Self.run([old, new])
      #expect(
        answer.out == """
          client\tINFO\tRedo\tthe moon of naming
          naming-server\tERROR\tCleaner\tthe "new" moon rises over 10.0.0.2:8848: 12 of {}
          naming-server\tWARN\tCleaner\t12 moons, 7 ms

          """)
      #expect(answer.err == "4 new statements, 3 unknown; 1 without a text\n")
      #expect(answer.status == 1)
      let same = try Self.run([new, new])
      #expect(same.out.isEmpty && same.status == 0, "\(same.err)")
    }
  }

  @Test("A missing directory or one without sources is an error")
  func refuses() throws {
    try ScratchDirectory.with { folder in
      let missing = try Self.run([folder.path, folder.appending(path: "none").path])
      #expect(missing.status == 2 && missing.err.contains("none' is no folder"), "\(missing.err)")
      let empty = try Self.run([folder.path, folder.path])
      #expect(empty.status == 2 && empty.err.contains("no log statement"), "\(empty.err)")
    }
  }
}
