import Foundation
import Testing

@Suite("Pattern aliases and overrides on the command line")
struct PatternOverrideTests {
  private static let yaml = """
    patterns:
      - id: own.quota
        aliases: [own.limit]
        override: true
        log: nacos
        says: {en: x, zh: y}
        match: '^tenant quota was raised$'
        source: {class: C, versions: all}
        samples: [{line: tenant quota was raised}]
    """

  private func run(_ words: [String]) throws -> ToolRunner.ProcessResult {
    try ScratchDirectory.with { folder in
      try Data(Self.yaml.utf8).write(to: folder.appendingPathComponent("own.yml"))
      return try ToolRunner.run(words + ["--patterns", folder.path])
    }
  }

  @Test("An override that replaces nothing is used, with a warning")
  func unusedOverride() throws {
    let answer = try run(["explain", "tenant quota was raised"])
    #expect(answer.status == 0 && answer.out.contains("own.quota"))
    #expect(answer.err.contains("own.yml:2:9: 'own.quota': 'override' replaces nothing"))
  }

  @Test(
    "The manual's pattern, a file in one language without a source, gives a finding",
    arguments: ["en", "zh"])
  func privatePattern(_ written: String) throws {
    let page = Fixture.package.appendingPathComponent("docs/custom.md")
    let blocks = try String(contentsOf: page, encoding: .utf8).matches(of: /(?s)```yaml\n(.*?)```/)
    try ScratchDirectory.with { folder in
      let (file, log) = (
        folder.appendingPathComponent("own.yml"), folder.appendingPathComponent("nacos.log")
      )
      let yaml = try #require(blocks.last).1.replacing("{en:", with: "{\(written):")
      try Data(yaml.utf8).write(to: file)
      try Data("2026-05-06 11:00:40,330 WARN [audit] queue orders is full\n".utf8).write(to: log)
      for language in ["en", "zh"] {
        let answer = try ToolRunner.run(["--lang", language, "--patterns", file.path, log.path])
        #expect(answer.status == 1, "\(answer)")
        #expect(answer.out.contains("audit queue orders"), "\(answer)")
      }
    }
  }

  @Test("The command 'patterns show' accepts an alias")
  func showAlias() throws {
    let answer = try run(["patterns", "show", "own.limit"])
    #expect(answer.status == 0 && answer.out.hasPrefix("own.quota\n"))
  }
}
