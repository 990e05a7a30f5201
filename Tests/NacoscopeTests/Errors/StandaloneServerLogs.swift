import Outputs

/// Builds logs of a standalone Nacos 1.1 server from pairs of a time in seconds and a message.
enum StandaloneServerLogs {
  static let begin = "INFO Starting Nacos v1.1.4 on desk with PID 7 (/a.jar)"
  static let up = "INFO Nacos started successfully in stand alone mode."
  static let stop = "INFO Shutting down ExecutorService 'taskScheduler'"

  static func log(_ lines: [(Int, String)]) -> String { lines.map(LoggedErrorTests.line).joined() }

  /// A start, and a line every 20 s until `end`.
  static func run(until end: Int) -> [(Int, String)] {
    [(0, begin), (6, up)]
      + stride(from: 20, through: end, by: 20).map { ($0, "INFO clearConfigHistory start") }
  }

  static func answer(_ logs: [String: String]) throws -> String {
    ShortAnswerText.render(Diagnosis(try LoggedErrorTests.report(logs))).split(
      whereSeparator: \.isWhitespace
    )
    .joined(separator: " ")
  }

  /// A start at `second`, and a line every 20 s until `end`.
  static func run(at second: Int, until end: Int) -> [(Int, String)] {
    run(until: end - second).map { ($0.0 + second, $0.1) }
  }
}
