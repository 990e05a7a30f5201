import Foundation
import Primitives
import Testing

@testable import Outputs

@Suite("Instance lists in files and directories")
struct SavedListsTests {
  private static let empty = #"{"name":"G@@pay","cacheMillis":3000,"hosts":[]}"#
  private static let listing = empty.replacing("[]", with: #"[{"ip":"10.8.1.2","port":70}]"#)
  private static let logLine =
    "2026-03-02 10:00:01,100 INFO Client connection 10.9.0.4:81#true connect\n"

  private func report(_ files: [String: String], encoding: String.Encoding = .utf8) throws -> Facts
  {
    try ScratchDirectory.with { folder in
      for (name, text) in files {
        let file = folder.appendingPathComponent(name)
        try FileManager.default.createDirectory(
          at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
        try text.write(to: file, atomically: false, encoding: encoding)
      }
      return Analysis().report(words: [folder.path])
    }
  }

  @Test(
    "A file or its directory names the node", arguments: [".json", "/list.txt"],
    [String.Encoding.utf8, .utf16])
  func names(suffix: String, encoding: String.Encoding) throws {
    let report = try report(
      ["east" + suffix: Self.empty, "west" + suffix: Self.listing], encoding: encoding)
    #expect(report.unresolvedIssues.map(\.nodes) == [["west"]] && report.inputProblems.isEmpty)
    #expect(report.coverage.files == 2 && report.coverage.isBalanced)
  }

  @Test("fleet counts a saved report of lists as read, unlike one without any input")
  func fleet() throws {
    let lists = try report(["east.json": Self.listing, "west.json": Self.listing])
    for (report, unread) in [(lists, 0), (Facts(), 1)] {
      var bytes: [UInt8] = []
      JSONReport.write(Diagnosis(report)) {
        bytes += $0
        return true
      }
      var fleet = FleetSummary()
      fleet.add(try ReportDecoder.report(bytes, for: .fleet), name: "shop", source: "shop.json")
      #expect(fleet.unreadClusterCount == unread)
    }
  }

  @Test("A list in a node's directory belongs to that node")
  func besideLogs() throws {
    let report = try report([
      "east/naming-server.log": Self.logLine, "east/saved/pay.json": Self.empty,
      "west/naming-server.log": Self.logLine.replacing(":81", with: ":82"),
      "west/saved/pay.json": Self.listing,
    ])
    #expect(report.unresolvedIssues.map(\.nodes) == [["west"]] && report.skipped.isEmpty)
  }

  @Test(
    "Log lines in a paste are still read, and a server's log is not searched for lists",
    arguments: [("paste.txt", 1), ("naming-server.log", 0)])
  func amongLogLines(name: String, lists: Int) throws {
    let request = "$ curl n1:8848/nacos/v1/ns/instance/list?serviceName=pay\n"
    let report = try report([name: Self.logLine + request + Self.listing + "\n"])
    #expect(report.responses.lists == lists && report.input.hasRecords)
  }
}
