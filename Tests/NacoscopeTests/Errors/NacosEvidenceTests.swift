import Foundation
import Outputs
import Testing

@Suite("A Nacos cause needs Nacos evidence")
struct NacosEvidenceTests {
  /// Made-up errors of other programs, one per line.
  private static let file = Fixture.inputs.appending(path: "explain/unrelated-errors.txt")

  private static func unrelated() throws -> [String] {
    try String(contentsOf: file, encoding: .utf8).split(separator: "\n").map(String.init)
  }

  private func errors(in text: String) throws -> [Facts.Finding] {
    try ScratchDirectory.with { folder in
      let file = folder.appendingPathComponent("output.log")
      try Data((text + "\n").utf8).write(to: file)
      return LoggedErrorTests.errors(Analysis().report(words: [file.path]))
    }
  }

  @Test(
    "An unrelated error is quoted, alone and in an application's log", arguments: try unrelated())
  func quoted(_ error: String) throws {
    let log = """
      2025-03-04 09:00:00.100  INFO 7 --- [main] c.a.c.n.registry.NacosServiceRegistry : nacos registry, DEFAULT_GROUP crm 10.1.0.4:8080 register finished
      2025-03-04 09:05:00.100 ERROR 7 --- [exec-1] c.acme.crm.LeadService : request failed
      \(error)
      \tat com.acme.crm.LeadService.save(LeadService.java:41)
      """
    for text in [error, log] {
      #expect(try errors(in: text).map(\.reason) == [""], "\(text)")
    }
  }

  @Test("explain gives no cause for unrelated errors")
  func explain() throws {
    let out = try ToolRunner.run(["explain", "--format", "json", Self.file.path]).out
    #expect(out.contains("invoices"))
    #expect(out.matches(of: /"reasons[-.][\w.-]+/).map(\.output) == [])
  }

  @Test(
    "The cause stays with evidence, and for a bare reply of Nacos",
    arguments: [
      ("user not found!", "reasons-login.user-unknown"),
      (
        "com.alibaba.nacos.api.exception.NacosException: user not found!",
        "reasons-login.user-unknown"
      ),
      (
        "org.rocksdb.RocksDBException: Corruption: bad record in /opt/nacos/data/1.log",
        "reasons-start.raft-damaged"
      ),
      (
        "java.lang.NumberFormatException: For input string: \"8848/\"",
        "reasons-usual-java.number-expected"
      ),
      (
        "java.sql.SQLSyntaxErrorException: Table 'reg.config_info' doesn't exist",
        "reasons.table-missing"
      ),
    ])
  func kept(_ text: String, _ reason: String) throws {
    #expect(try errors(in: text).map(\.reason) == [reason])
  }

  @Test("A server's log is evidence")
  func server() throws {
    let line = LoggedErrorTests.line(
      0, "ERROR sync failed\njava.lang.IllegalStateException: I/O reactor status: STOPPED")
    let found = LoggedErrorTests.errors(try LoggedErrorTests.report(["naming-server.log": line]))
    #expect(found.map(\.reason) == ["reasons.http-client-stopped"])
  }
}
