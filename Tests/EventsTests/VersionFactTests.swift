import Analysis
import Foundation
import Testing

@Suite("Version-specific behaviour is defined in one place")
struct VersionFactTests {
  @Test("docs/nacos.md shows the table that the code reads, row by row")
  func documented() throws {
    let page = try String(
      contentsOf: ExtractionHarness.root.appending(path: "docs/nacos.md"), encoding: .utf8)
    let section = try #require(page.components(separatedBy: "\n## Versions\n").last)
    let rows = section.prefix { $0 != "#" }.split(separator: "\n")
      .filter { $0.dropFirst(2).first?.isNumber == true }
    #expect(rows == VersionFact.allCases.map { "| \($0.since.text) | \($0.summary) |" })
  }

  @Test("docs/nacos.md shows the bugs that the code names, with their releases")
  func bugs() throws {
    let page = try String(
      contentsOf: ExtractionHarness.root.appending(path: "docs/nacos.md"), encoding: .utf8)
    let section = try #require(page.components(separatedBy: "\n## Bugs\n").last)
    let rows = section.split(separator: "\n").prefix { !$0.hasPrefix("## ") }
      .filter { $0.contains("/issues/") }
    #expect(
      rows
        == KnownBug.allCases.map {
          let link = "[#\($0.rawValue)](https://github.com/alibaba/nacos/issues/\($0.rawValue))"
          return "| \($0.english) | \($0.fixed) | \($0.summary) | \(link) |"
        })
  }

  @Test("A bug's affected releases are formatted in both languages")
  func spans() {
    #expect(KnownBug.neverRemoved.english == "up to 1.4.1")
    #expect(KnownBug.deadHTTPClient.english == "1.4")
    #expect(KnownBug.offlineLostByRestart.english == "2.0 to 3.2.4")
    #expect(KnownBug.offlineLostByRestart.chinese == "2.0 至 3.2.4")
  }

  @Test("Versions compare numerically and ignore suffixes")
  func order() throws {
    let release = try #require(ServerVersion("v3.2.10-SNAPSHOT"))
    #expect(release.text == "3.2.10" && release.has(.writesForwarded))
    #expect(try #require(ServerVersion("3.2")).has(.legacyAPIsGone))
    #expect(!(try #require(ServerVersion("2.10.3")).has(.microseconds)))
    for text in ["", "v", "3", "latest", ".2.1"] { #expect(ServerVersion(text) == nil, "\(text)") }
  }
}
