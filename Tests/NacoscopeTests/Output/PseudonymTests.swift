import Foundation
import TestSupport
import Testing

@Suite("--mask addresses gives an address the same pseudonym in every command")
struct PseudonymTests {
  private static let logs = Fixture("offline-one-node-behind").directory.path

  /// The pseudonym of each fixture address, found by comparing masked and unmasked events.
  private static let names = Result {
    func instances(_ words: [String]) throws -> [String] {
      try ToolRunner.run(["events", "--routine"] + words + [logs]).out.split(separator: "\n")
        .map { $0.firstMatch(of: /"instance":"([^"]*):8080"/).map { String($0.output.1) } ?? "" }
    }
    let pairs = zip(try instances([]), try instances(["--mask", "addresses"]))
    return Dictionary(pairs) { first, second in
      #expect(first == second)
      return first
    }
  }

  @Test(
    "pseudonyms do not depend on the format or filters",
    arguments: Sweep.cases(
      [
        ["--brief"], ["--format", "json"], ["--format", "json", "--threads", "1"],
        ["--format", "md", "--since", "2026-11-23 07:13"], ["trace", "10.0.4.1"],
        ["events", "--format", "csv", "--about", "10.0.4.1"], ["events", "--node", "node3"],
        ["follow", "--until-idle", "0"], ["follow", "--until-idle", "0", "-o", "-"],
      ], every: 7))
  func everywhere(_ words: [String]) throws {
    let names = try Self.names.get()
    let name = try #require(names["10.0.4.1"])
    #expect(name.hasPrefix("ip-"))
    let plain = try ToolRunner.run(words + [Self.logs]).out
    let masked = try ToolRunner.run(words + ["--mask", "addresses", Self.logs]).out
    #expect(plain.contains("10.0.4.1:8080") && !masked.contains("10.0.4.1"))
    #expect(masked.contains("\(name):8080"))
    // Every occurrence of the instance uses that pseudonym.
    #expect(plain.ranges(of: "10.0.4.1:8080").count == masked.ranges(of: "\(name):8080").count)
  }

  @Test("a host that only an error names is hidden, and so is a member in capitals")
  func hosts() throws {
    let script = #"""
      cp -r $fixtures/sync-missing logs
      find logs -type f -exec sed -i -E 's/10[.]77[.]0[.]([123]):8848/NACOS\1.ACME.LOCAL:8848/g' {} +
      for second in 13 23 33 43; do
        printf '2026-11-23 06:21:%s,338 ERROR [db-error] master db acme-mysql down.\n\n' $second
      done >logs/node1/nacos-persistence.log
      nacoscope logs --format html --fail-on never >plain
      nacoscope logs --format html --fail-on never --mask addresses >masked
      grep -q acme-mysql plain
      grep -q NACOS1.ACME plain
      grep -q 'master db host-' masked
      [ $(grep -ci acme masked) = 0 ]
      """#
    try ScratchDirectory.with { _ = try ShellCase.run(script, in: $0) }
  }

  @Test("pseudonyms can be used in queries", arguments: Sweep.cases(["", ":8080"], every: 2))
  func asked(_ port: String) throws {
    let name = try #require(try Self.names.get()["10.0.4.1"])
    let mask = ["--mask", "addresses", Self.logs]
    #expect(
      try ToolRunner.run(["trace", name + port] + mask).out
        == ToolRunner.run(["trace", "10.0.4.1" + port] + mask).out)
    #expect(
      try ToolRunner.run(["events", "--about", name + port] + mask).out
        == ToolRunner.run(["events", "--about", "10.0.4.1" + port] + mask).out)
  }

  @Test("standard input gives the same names as the file")
  func standardInput() throws {
    try ScratchDirectory.with { folder in
      let file = folder.appendingPathComponent("stdin.log")
      var all = Data()
      for log in Fixture.logs(in: URL(fileURLWithPath: Self.logs + "/node1")) {
        all += try Data(contentsOf: log)
      }
      try all.write(to: file)
      let words = "'\(ToolRunner.path)' events --mask addresses"
      let piped = try ToolRunner.run("/bin/sh", ["-c", "cat '\(file.path)' | \(words) -"])
      let read = try ToolRunner.run("/bin/sh", ["-c", "\(words) - < '\(file.path)'"])
      #expect(piped.status == 0 && piped.out == read.out && piped.out.contains("\"ip-"))
      let plain = try ToolRunner.run(
        "/bin/sh", ["-c", "'\(ToolRunner.path)' events - < '\(file.path)'"]
      ).out
      #expect(plain.filter { $0 == "\n" }.count == piped.out.filter { $0 == "\n" }.count)
    }
  }
}
