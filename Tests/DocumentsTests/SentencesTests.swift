import Testing

@testable import Outputs

@Suite("Splitting formatted text into sentences")
struct SentencesTests {
  @Test("Each sentence keeps its code, its emphasis and the trust of its parts")
  func formatting() {
    let text: RichText =
      "Run \(RichText.code("curl 10.0.0.1")) first. \(RichText.strong("Wait. Then")) ask \(RichText("a*b"))."
    let expected: [RichText] = [
      "Run \(RichText.code("curl 10.0.0.1")) first.", .strong("Wait."),
      "\(RichText.strong("Then")) ask \(RichText("a*b")).",
    ]
    #expect(Sentences.split(formatted: text) == expected)
  }
}
