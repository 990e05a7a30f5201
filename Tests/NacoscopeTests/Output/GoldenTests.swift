import Foundation
import Primitives
import Outputs
import Testing

@Suite("Fixture reports match their golden files")
struct GoldenTests {
  @Test("JSON and Markdown reports match", arguments: Fixture.all)
  func golden(_ fixture: Fixture) throws {
    let expected = fixture.directory.appendingPathComponent("expected")
    try Golden.expect(
      JSONReport.render(fixture.report), is: expected.appendingPathComponent("report.json"))
    try Golden.expect(
      MarkdownReport.render(Diagnosis(fixture.report)),
      is: expected.appendingPathComponent("report.md"))
  }

  @Test("The whole appendix matches")
  func appendix() throws {
    let fixture = Fixture("offline-one-node-behind")
    try Golden.expect(
      MarkdownReport.render(Diagnosis(fixture.report), .withAppendix),
      is: fixture.directory.appendingPathComponent("expected/appendix.md"))
  }

  @Test(
    "rendering fewer causes does not change the human-readable reports",
    arguments: ["rolling-deploy", "healthy-2.3.2"])
  func brief(name: String) {
    let fixture = Fixture(name)
    let brief = Analysis(listsAllCauses: false).report([fixture.directory])
    #expect(
      ShortAnswerText.render(Diagnosis(brief)) == ShortAnswerText.render(Diagnosis(fixture.report)))
    #expect(
      MarkdownReport.render(Diagnosis(brief)) == MarkdownReport.render(Diagnosis(fixture.report)))
    #expect(HTMLReport.render(Diagnosis(brief)) == HTMLReport.render(Diagnosis(fixture.report)))
    let causes = [brief, fixture.report].map { $0.operations.flatMap(\.differential).count }
    #expect(causes[0] < causes[1])
  }

  @Test("The short answer matches in both languages", arguments: Fixture.all, Language.allCases)
  func shortAnswer(_ fixture: Fixture, language: Language) throws {
    var options = RenderOptions()
    options.language = language
    let name = language == .zh ? "answer.zh.txt" : "answer.txt"
    try Golden.expect(
      ShortAnswerText.render(Diagnosis(fixture.report), options),
      is: fixture.directory.appendingPathComponent("expected/\(name)"))
  }

  /// The READMEs link to the golden files of `long-running`.
  @Test(
    "the Chinese report matches", arguments: ["offline-one-node-behind", "long-running"])
  func chinese(name: String) throws {
    let fixture = Fixture(name)
    var options = RenderOptions()
    options.language = .zh
    try Golden.expect(
      MarkdownReport.render(Diagnosis(fixture.report), options),
      is: fixture.directory.appendingPathComponent("expected/report.zh.md"))
  }

  @Test("reports contain no machine-specific paths", arguments: Fixture.all)
  func independent(_ fixture: Fixture) {
    let json = JSONReport.render(fixture.report)
    #expect(!json.contains(Fixture.package.path))
    #expect(!MarkdownReport.render(Diagnosis(fixture.report)).contains(Fixture.package.path))
    for evidence in fixture.report.evidence.all {
      #expect(evidence.file.hasPrefix("\(evidence.node)/"))
    }
  }
}
