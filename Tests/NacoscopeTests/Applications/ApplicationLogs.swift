import Foundation
import Outputs

/// Builds application logs in the RuoYi layout and analyses them.
enum ApplicationLogs {
  static func line(_ time: String, _ level: String, _ logger: String, _ text: String)
    -> String
  {
    "\(time).123 [main] \(level) \(logger) - [run,61] - \(text)\n"
  }

  static func connects(at time: String) -> String {
    line(
      time, "INFO ", "c.a.n.c.r.client",
      "[RpcClientFactory] create a new rpc client of shelf_config-0")
  }

  static func fails(at time: String) -> String {
    line(time, "ERROR", "o.s.b.SpringApplication", "Application run failed")
      + "java.lang.IllegalArgumentException: Could not resolve placeholder 'shelf.path' in value \"${shelf.path}\"\n"
  }

  static func launches(at time: String) -> String {
    line(time, "INFO ", "c.s.ShopApplication", "The following profiles are active: dev")
  }

  static func info(at time: String, _ text: String) -> String {
    line(time, "INFO ", "c.a.n.c.r.client", text)
  }

  static func error(at time: String, _ text: String) -> String {
    line(time, "ERROR", "c.s.Shelf", text)
  }

  static func stops(at time: String) -> String {
    line(time, "WARN ", "c.a.n.c.n.NotifyCenter", "[NotifyCenter] Start destroying Publisher")
  }

  static func starts(at time: String) -> String {
    line(
      time, "INFO ", "c.s.ShopApplication",
      "Started ShopApplication in 9.5 seconds (JVM running for 10.1)")
  }

  /// The log of a successful start at 09:00, `day` days after 2024-05-02, long enough not to count as an excerpt.
  static func runs(day: Int = 0, skew: Int = 0) -> String {
    let moment = 1_714_611_601_000 + day * 86_400_000 + skew
    let connected =
      "[a1] Success to connect a server [10.0.0.7:8848], connectionId = \(moment)_10.0.0.1_5"
    return launches(at: "09:00:00") + info(at: "09:00:01", connected)
      + starts(at: "09:00:09")
      + (0..<50).map { info(at: "09:00:10", "sold \($0)") }.joined()
  }

  static func answer(afterStart lines: String) throws -> String {
    try answer(["shop/spring.log": runs() + lines])
  }

  /// The same error every 20 s from 09:20 on.
  static func errors(_ count: Int, _ text: String) -> String {
    (0..<count).map { error(at: "09:\(20 + $0 / 3):\($0 % 3 * 2)0", text) }.joined()
  }

  static let noRabbit = "org.springframework.amqp.AmqpConnectException: no way"
  static let noNacos =
    "Server check fail, please check server 10.0.0.7 ,port 9848 is available , error ={}"

  /// Writes the files to a directory and returns the short answer for it, or only for the file `name`.
  static func answer(_ files: [String: String], of name: String? = nil) throws -> String {
    try ScratchDirectory.with { folder in
      for (name, text) in files {
        let file = folder.appendingPathComponent(name)
        try FileManager.default.createDirectory(
          at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
        try text.write(to: file, atomically: true, encoding: .utf8)
      }
      return ShortAnswerText.render(
        Diagnosis(
          Analysis().report(words: [(name.map(folder.appendingPathComponent) ?? folder).path]))
      )
      .split(whereSeparator: \.isWhitespace).joined(separator: " ")
    }
  }
}
