import Primitives
import TestSupport
import Testing

@testable import Documents
@testable import Outputs
@testable import Samples

@Suite("Masked addresses have one pseudonym each, the same in every output")
struct MaskTests {
  @Test(
    "addresses are found in any context, without false matches",
    arguments: [
      ("10.0.0.1", ["10.0.0.1"]), ("1795386359291_10.77.0.102_36079", ["10.77.0.102"]),
      ("ip=10.0.1.21%3A8080", ["10.0.1.21"]), ("%2010.0.0.1", ["10.0.0.1"]),
      ("http://10.0.0.1:8848/x", ["10.0.0.1"]),
      ("A10.0.0.1", ["10.0.0.1"]), ("10.0.0.1.", ["10.0.0.1"]), ("1.2.3.4.5", []), ("2.3.2", []),
      ("256.1.1.1", []), ("07:30:48,931", []), ("2026:07:30:48", []), ("a::b::c", []),
      ("std::vector", []),
      ("127.0.0.1 0.0.0.0 ::1 ::", []), ("[fe80::1]:8848", ["fe80::1"]),
      ("2001:db8:0:0:0:0:0:1", ["2001:db8:0:0:0:0:0:1"]),
      ("from 2001:DB8::1: x", ["2001:DB8::1"]), ("2001%3Adb8%3A%3A1", ["2001%3Adb8%3A%3A1"]),
      ("::ffff:10.0.0.1", ["::ffff:10.0.0.1"]), ("fe80::1%25eth0", ["fe80::1"]),
      ("1:2:3:4:5:6:7", []),
      ("10.0.0.1,10.0.0.2", ["10.0.0.1", "10.0.0.2"]), ("10.0.1.21#8080#DEFAULT", ["10.0.1.21"]),
      ("实例10.0.0.1已", ["10.0.0.1"]), ("ip-10-0-1-21.ec2.internal", ["ip-10-0-1-21"]),
      ("10-0-1-21.ns.pod.cluster.local:8848", ["10-0-1-21"]), ("node-3-10.0.0.1", ["10.0.0.1"]),
      ("2026-11-23-07-12-18", []), ("11-23-07-12", []), ("1-2-3-4-5", []), ("10-0.1-21", []),
    ])
  func scan(_ text: String, _ expected: [String]) {
    let bytes = Array(text.utf8)
    let found = AddressScanner.addresses(in: bytes).map {
      String(decoding: bytes[$0.range], as: UTF8.self)
    }
    #expect(found == expected)
  }

  /// Enough log lines to derive a mask key.
  private static func lines(_ address: String) -> [UInt8] {
    (0..<200).flatMap {
      Array("2026-11-23 07:30:48,\($0) INFO Client connection \(address)\n".utf8)
    }
  }
  private static let mask = AddressMask(logs: lines("10.0.0.9"))

  @Test("spellings of one address share a name, two addresses never do; loopback stays")
  func pseudonyms() throws {
    let names = MaskTests.mask.apply(
      "10.0.0.1:8848 ::ffff:10.0.0.1 2001:DB8:0::1 2001:db8::1 127.0.0.1"
    ).split(separator: " ")
    #expect(try #/ip-[0-3][0-9a-v]{6}:8848/#.wholeMatch(in: names[0]) != nil)
    #expect(names[0] == names[1] + ":8848")
    #expect(try #/ip-[0-7][0-9a-v]{25}/#.wholeMatch(in: names[2]) != nil)
    #expect(names[2] == names[3] && names[4] == "127.0.0.1")
    let all = Sweep.cases(0..<100_000, every: 10).map {
      "10.\($0 >> 16).\($0 >> 8 & 255).\($0 & 255)"
    }
    #expect(Set(all.map(MaskTests.mask.apply)).count == all.count)
  }

  @Test(
    "pseudonyms depend on the logs, and are random for very short logs")
  func keys() {
    let text = "10.0.0.1"
    #expect(
      MaskTests.mask.apply(text) == AddressMask(logs: MaskTests.lines("10.0.0.9")).apply(text))
    #expect(
      MaskTests.mask.apply(text) != AddressMask(logs: MaskTests.lines("10.0.0.8")).apply(text))
    let few = Array(MaskTests.lines("10.0.0.9").prefix(1_000))
    #expect(AddressMask(logs: few).apply(text) != AddressMask(logs: few).apply(text))
  }

  @Test(
    "a pseudonym can be converted back to its address",
    arguments: [
      "10.0.0.9", "10.0.0.1:8080", "17_2001:db8:0:0:0:0:0:1_38766", "255.255.255.255",
      "node1=10.0.0.1,10.0.0.2", "ip-", "ip-address", "ip-service", "orders", "",
    ])
  func reveal(_ typed: String) {
    #expect(MaskTests.mask.reveal(MaskTests.mask.apply(typed)) == typed)
  }

  @Test("text that only resembles a pseudonym is unchanged")
  func lookalikes() {
    let name = MaskTests.mask.apply("10.0.0.1")
    for typed in ["ip-4", "ip-10-0-0-1", "v\(name)", "\(name)x", "\(name)-1", "ip-4000000"] {
      #expect(MaskTests.mask.reveal(typed) == typed)
    }
  }

  @Test("no output shows an address, all show the same names")
  func outputs() {
    let report = SampleReports.full()
    var options = RenderOptions()
    let mask = MaskTests.mask
    options.mask = mask
    let markdown = MarkdownReport.render(Diagnosis(report), options)
    let json = JSONReport.render(report, options)
    let line = FollowMessage(report.findings[0], of: report).text(options)
    for text in [markdown, json, line] {
      #expect(!text.contains("10.77.") && !text.contains("10.0.3.5"))
      #expect(text.contains(mask.apply("10.0.3.5")))
    }
    #expect(json.contains("\"addresses\":[\"\(mask.apply("10.77.0.1:8848"))\"]"))
    #expect(json.contains("\"ip\":\"\(mask.apply("10.0.3.5"))\",\"port\":8080"))
  }

  @Test("nodes and applications that are named by their address are masked everywhere")
  func namedByAddress() {
    var report = Facts()
    report.nodes = [SampleReports.node(1)]
    report.nodes[0].logs[0].log = LogKind.client.name
    report.starting = [("10.9.8.5", 0)]
    report.lastStarts = ["10.9.8.7": true]
    report.applications = ["10.9.8.7"]
    var options = RenderOptions()
    options.mask = Self.mask
    let text = ShortAnswerText.render(Diagnosis(report), options)
    #expect(!text.contains("10.9.8."))
    for address in ["10.9.8.5", "10.9.8.7"] { #expect(text.contains(Self.mask.apply(address))) }
  }
}
