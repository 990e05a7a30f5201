import Outputs
import Testing

@testable import Samples

@Suite("Splitting a stream of JSON reports")
struct ReportStreamTests {
  @Test("chunk boundaries do not matter, and a truncated report ends where the next begins")
  func cuts() {
    let text = "{\"a\":1}\r\n\n{\n  \"b\": {\n  }\n}\n{\n  \"cut\":\n{\n}\n{\"c\"\n{\n \"end"
    let expected = [
      "{\"a\":1}", "{\n  \"b\": {\n  }\n}", "{\n  \"cut\":\n", "{\n}", "{\"c\"", "{\n \"end\n",
    ]
    let bytes = [UInt8](text.utf8)
    for size in 1...bytes.count {
      var stream = ReportStreamSplitter()
      var found: [String] = []
      for start in stride(from: 0, to: bytes.count, by: size) {
        stream.push(bytes[start..<min(start + size, bytes.count)]) {
          found.append(String(decoding: $0, as: UTF8.self))
        }
      }
      stream.finish { found.append(String(decoding: $0, as: UTF8.self)) }
      #expect(found == expected, "\(size)")
    }
  }
}
