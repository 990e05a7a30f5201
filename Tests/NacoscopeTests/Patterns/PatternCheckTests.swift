import TestSupport
import Testing

@Suite("nacoscope patterns check")
struct PatternCheckTests {
  @Test("samples cover every branch, and stress lines stay cheap", .fullRunOnly)
  func shipped() throws {
    let result = try ToolRunner.run(["patterns", "check"])
    #expect(result.status == 0, "\(result.out)\(result.err)")
  }
}
