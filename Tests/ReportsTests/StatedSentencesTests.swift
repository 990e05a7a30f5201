import Testing

@testable import Reports

@Suite("Repeated sentences")
struct StatedSentencesTests {
  @Test("the remaining sentences keep their formatting, and log text stays untrusted")
  func formatting() {
    var stated = StatedSentences()
    stated.record("Check the network.")
    let text = RichText(.own("Check the network. Stop "), .code("10.0.0.1"), .foreign(" <b>."))
    #expect(
      stated.removingRepeats(from: text, gap: " ").pieces == [
        .own("Stop "), .code("10.0.0.1"), .foreign(" <b>."),
      ])
    #expect(stated.removingRepeats(from: text, gap: " ").isEmpty)
  }
}
