import Primitives
import Testing

@testable import Outputs
@testable import Samples

@Suite("Every writer redacts secrets")
struct RedactionTests {
  @Test("every writer redacts, and only --no-redact stops it")
  func writers() {
    let report = HostileTexts.texts("?accessToken=S3CRET&x=1")
    var options = RenderOptions()
    var row = TraceRow()
    row.says = Bilingual(en: "token=S3CRET", zh: "token=S3CRET").message
    row.evidence = "password=S3CRET"
    func outputs() -> [String] {
      [
        JSONReport.render(report, options), MarkdownReport.render(Diagnosis(report), options),
        ShortAnswerText.render(Diagnosis(report), options),
        TextReport.render(Diagnosis(report), options),
        FollowMessage(report.findings[0], of: report).text(options),
        TraceReport.render([row], what: "token=S3CRET", options),
      ]
    }
    for text in outputs() { #expect(!text.contains("S3CRET") && text.contains("***")) }
    options.redacts = false
    for text in outputs() { #expect(text.contains("S3CRET")) }
  }
}
