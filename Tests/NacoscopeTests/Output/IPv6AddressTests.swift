import Foundation
import Outputs
import Testing

@Suite("An IPv6 instance is written with brackets")
struct IPv6AddressTests {
  private static let host = "2001:db8:0:0:0:0:0:21"

  @Test("in titles, so that it keeps one pseudonym, while operation ids stay as released")
  func failedOffline() throws {
    let request =
      "10.0.0.9 - - [01/May/2024:12:00:30 +0800] \"PUT /nacos/v1/ns/instance?serviceName=cart&ip=\(Self.host)&port=8080&enabled=false HTTP/1.1\" 500 2 9 curl/8 -\n"
    let report = try ScratchDirectory.with { folder in
      let file = folder.appendingPathComponent("access_log.2024-05-01.log")
      try request.write(to: file, atomically: true, encoding: .utf8)
      return Analysis().report(words: ["node1=" + file.path])
    }
    let title = try #require(report.findings.first { $0.rule == "operation-failed" }).title.en
    #expect(title.contains("[\(Self.host)]:8080 (cart)"))
    let mask = AddressMask()
    #expect(mask.apply(title).contains("[\(mask.apply(Self.host))]:8080"))
    #expect(report.operations.map(\.id) == ["op-1b7a658e99d206fe"])
  }
}
