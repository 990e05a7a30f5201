import Foundation
import Testing

@Suite("No command shows the value of a secret setting, whatever its form")
struct RandomSecretTests {
  private static let settings = (0..<120).map { RandomSetting(seed: $0) }

  /// Errors that no pattern knows, and errors whose text a pattern takes apart and quotes.
  private static let lines = settings.enumerated().map { index, setting in
    let error = [
      "ERROR could not apply the settings: ",
      "ERROR Startup errors : \njava.lang.IllegalArgumentException: Could not resolve placeholder 'a\(index)' in value ",
      "ERROR [NACOS-DISTRO] request of 10.0.9.1 failed\ncom.alibaba.nacos.api.exception.NacosException: ",
    ]
    return "2026-11-23 06:54:\(10 + index / 3),000 \(error[index % 3])\(setting.text)\n\n"
  }.joined()

  private func expectNoSecret(in output: String) {
    for setting in Self.settings {
      #expect(!setting.parts.contains(where: output.contains), "\(setting.text)")
    }
  }

  private func withPlantedLogs(_ body: (URL) throws -> Void) throws {
    try Fixture("delete-had-no-effect").withCopy { folder in
      let file = folder.appending(path: "node1/nacos.log")
      try (((try? Data(contentsOf: file)) ?? Data()) + Data(Self.lines.utf8)).write(to: file)
      try body(folder)
    }
  }

  @Test(arguments: [
    ["--appendix"], ["--brief", "--all"], ["--format", "json"], ["--format", "html"],
    ["trace", "06:54"], ["events", "--routine"], ["events", "--format", "csv"], ["status"],
    ["sync"], ["heartbeats"], ["fleet"], ["follow", "--until-idle", "1"],
  ])
  func command(_ words: [String]) throws {
    try withPlantedLogs { folder in
      let answer = try ToolRunner.run(words + [folder.path])
      #expect(!answer.out.isEmpty, "\(answer.err)")
      expectNoSecret(in: answer.out + answer.err)
    }
  }

  @Test func explain() throws {
    for format in ["txt", "jsonl"] {
      expectNoSecret(in: try ToolRunner.run(["explain", "--format", format, Self.lines]).out)
    }
    let shown = try ToolRunner.run(["explain", "--format", "jsonl", "--no-redact", Self.lines]).out
    #expect(Self.settings.allSatisfy { shown.contains($0.parts[0]) })
  }

  @Test("a collected archive has no secret, and gives the answer of the logs")
  func archive() throws {
    try withPlantedLogs { folder in
      try ScratchDirectory.with { scratch in
        let script = """
          nacoscope collect '\(folder.path)' -o logs.tar.gz >/dev/null
          nacoscope '\(folder.path)' --brief --all --fail-on never >said
          nacoscope logs.tar.gz --brief --all --fail-on never | cmp - said
          tar -xzOf logs.tar.gz >all
          """
        _ = try ShellCase.run(script, in: scratch)
        let all = String(
          decoding: try Data(contentsOf: scratch.appending(path: "all")), as: UTF8.self)
        #expect(all.contains("could not apply the settings"))
        expectNoSecret(in: all)
      }
    }
  }
}

/// A setting with a secret, in a random form.
private struct RandomSetting {
  let text: String
  /// The beginning and the end of the secret.
  let parts: [String]

  init(seed: UInt64) {
    var random = SeededRandomGenerator(seed)
    func one<Item>(of items: [Item]) -> Item { items[Int(random.next() % UInt64(items.count))] }
    let letters = Array("abcdefghijkmnopqrstuvwxyzABCDEFGHJKLMNPQRSTUVWXYZ")
    parts = (0..<2).map { _ in String((0..<7).map { _ in one(of: letters) }) }
    let words =
      one(of: [[], ["db"], ["spring", "redis"], ["oss"]])
      + one(of: [
        ["password"], ["passwd"], ["pwd"], ["secret"], ["token"], ["credentials"],
        ["access", "key"], ["secret", "key"], ["api", "key"], ["private", "key"],
      ]) + one(of: [[], [], ["master"], ["0"]])
    let key = one(of: [
      words.joined(separator: "."), words.joined(separator: "-"),
      words.joined(separator: "_").uppercased(),
      words[0] + words.dropFirst().map(\.capitalized).joined(),
    ])
    let bare = parts.joined(
      separator: one(of: ["", "7", "!", "#", "$", "%", "*", "/", "+", "=", "@"]))
    let quoted = parts.joined(separator: one(of: ["", " ", ", ", "&", ";", ": ", "}", "="]))
    let gap = one(of: ["", " ", "    ", "\t"])
    let encoded = quoted.addingPercentEncoding(withAllowedCharacters: .alphanumerics) ?? ""
    text = one(of: [
      "\(key)\(gap)=\(gap)\(bare)", "-D\(key)=\(bare) -Dx=1", "\(key)\(gap)=\(gap)\"\(quoted)\"",
      "\n  \(key): \(gap)\(quoted)\n  x: 1", "\(key): '\(quoted)'",
      "\n  \(key): |\n    \(parts[0])\n    \(parts[1])\n  x: 1",
      "{\"\(key)\"\(gap):\(gap)\"\(quoted)\",\"x\":1}", "{\\\"\(key)\\\":\\\"\(quoted)\\\"}",
      "<\(key)>\(gap)\(quoted)</\(key)>", "<\(key)><![CDATA[\(quoted)]]></\(key)>",
      "<property name=\"\(key)\" value=\"\(quoted)\"/>",
      "<source \(key)\(gap)=\(gap)\"\(quoted)\"/>",
      "jdbc:mysql://10.0.0.5/nacos?user=n&\(key)=\(encoded)&useSSL=false",
      "https://admin:\(encoded)@10.0.0.5/nacos", "/cs/configs?content=\(key)%3D\(encoded)&x=1",
    ])
  }
}
