import Foundation
import TestSupport
import Testing

@Suite("Input that is not understood never lets the deploy check pass")
struct DamagedInputCheckTests {
  enum Damage: CaseIterable {
    case quoted, garbled, unreadable, endQuoted, endGarbled

    func apply(to file: URL, _ random: inout SeededRandomGenerator) throws {
      let lines = [UInt8](try Data(contentsOf: file)).split(separator: 0x0A).map(Array.init)
      let first =
        self == .endQuoted || self == .endGarbled
        ? Int.random(in: 0..<max(1, lines.count), using: &random) : 0
      let damaged = lines[first...].map { (line: [UInt8]) -> [UInt8] in
        self == .quoted || self == .endQuoted
          ? Array("> ".utf8) + line : line.map { _ in UInt8.random(in: 0...255, using: &random) }
      }
      try FileManager.default.removeItem(at: file)
      guard self != .unreadable else {
        // Permissions do not stop root, but a link to nothing does.
        return try FileManager.default.createSymbolicLink(
          atPath: file.path, withDestinationPath: "missing")
      }
      try Data((lines[..<first] + damaged).flatMap { $0 + [0x0A] }).write(to: file)
    }
  }

  private static let offline = "10.6.1.2:80 --expect offline"
  /// An answer from after the end of the logs.
  private static let list =
    #"{"name":"DEFAULT_GROUP@@pay","cacheMillis":10000,"hosts":\#(ClusterLogs.hosts(["10.6.1.1", "10.6.1.2"])),"lastRefTime":1772413375000}"#
  private static let paste =
    "$ curl 10.6.0.3:8848/nacos/v1/ns/instance/list?serviceName=pay\n" + list + "\n"

  /// Damages a random file of a captured cluster in which node3 still lists the instance.
  @Test("in captured logs", arguments: Sweep.cases(0..<10, every: 3))
  func captured(seed: Int) throws {
    var random = SeededRandomGenerator(UInt64(seed))
    try Fixture("clicked-node-behind-1.4.7").withCopy { folder in
      let check = ["status", folder.path, "10.77.0.112:8080", "--expect", "offline"]
      if seed == 0 { #expect(try ToolRunner.run(check).status == 1) }
      let file = try #require(
        Fixture.logs(in: folder.appendingPathComponent("node3")).randomElement(using: &random))
      try Damage.allCases[seed % Damage.allCases.count].apply(to: file, &random)
      #expect(
        [1, 2].contains(try ToolRunner.run(check).status), "seed \(seed), \(file.lastPathComponent)"
      )
    }
  }

  @Test(
    "in the log of the only consumer that lists the instance",
    arguments: Sweep.cases(ClientLibrary.allCases, every: 3),
    Damage.allCases)
  func consumer(library: ClientLibrary, damage: Damage) throws {
    var random = SeededRandomGenerator(7)
    let result = try ClusterLogs.departure(seenBy: library, isDropped: false).run(
      "status", Self.offline
    ) {
      try damage.apply(to: $0.appendingPathComponent(library.file), &random)
    }
    #expect([1, 2].contains(result.status), "\(result.out)")
  }

  @Test(
    "in the log of the only node that has the instance again", arguments: Damage.allCases,
    Sweep.cases(0..<3, keeping: [0]))
  func node(damage: Damage, seed: Int) throws {
    var random = SeededRandomGenerator(UInt64(seed))
    var logs = ClusterLogs.departure(seenBy: .java, isDropped: true)
    let client = ClusterLogs.connection("10.6.1.2", at: 100)
    logs.server("node3/naming-server.log", at: 100, "Client connection \(client) connect")
    logs.server(
      "node3/naming-server.log", at: 100,
      "Client change for service \(ClusterLogs.service("pay")), \(client)")
    let result = try logs.run("status", Self.offline) {
      try damage.apply(to: $0.appendingPathComponent("node3/naming-server.log"), &random)
    }
    #expect([1, 2].contains(result.status), "seed \(seed): \(result.out)")
  }

  @Test("in the only saved list that has the instance", arguments: Damage.allCases)
  func savedList(damage: Damage) throws {
    var random = SeededRandomGenerator(11)
    let result = try ClusterLogs.departure(seenBy: .java, isDropped: true).run(
      "status", Self.offline
    ) {
      let file = $0.appendingPathComponent("node3/pay.txt")
      try Data(Self.paste.utf8).write(to: file)
      try damage.apply(to: file, &random)
    }
    #expect([1, 2].contains(result.status), "\(result.out)")
  }

  private static func prefixed(_ text: String, with prefix: String) -> String {
    text.split(separator: "\n").map { prefix + $0 + "\n" }.joined()
  }

  @Test(
    "a list is read in the forms that people paste",
    arguments: [
      prefixed(paste, with: "> "), prefixed(paste.replacing(",\"", with: ",\n  \""), with: "> "),
      prefixed(paste, with: "[09:02:55] "), prefixed(paste, with: "2026-03-02T01:02:55.1234567Z "),
      paste.replacing("\n{", with: "\n返回：{"), paste.replacing(/"([^"]*)"/) { "“\($0.1)”" },
      paste.replacing("\n", with: "\r"),
    ])
  func forms(text: String) throws {
    func answer(_ text: String) throws -> ToolRunner.ProcessResult {
      try ScratchDirectory.with { folder in
        let file = folder.appendingPathComponent("paste.txt")
        try Data(text.utf8).write(to: file)
        return try ToolRunner.run(
          ["status", file.path] + Self.offline.components(separatedBy: " "))
      }
    }
    let result = try answer(text)
    #expect(result.status == 1 && result.out.contains("still lists 10.6.1.2:80"), "\(result.out)")
    #expect(result.out == (try answer(Self.paste)).out)
  }

  @Test("a file that was given and not understood is named")
  func named() throws {
    try ScratchDirectory.with { folder in
      let file = folder.appendingPathComponent("notes.txt")
      try Data("node3 has 10.0.4.1, I think\n".utf8).write(to: file)
      let result = try ToolRunner.run([
        "status", Fixture("healthy-2.3.2").directory.path, file.path,
      ])
      #expect(
        result.status == 2 && (result.out + result.err).contains("notes.txt"), "\(result.out)")
    }
  }
}
