import Detectors
import Foundation
import Testing

@Suite("The answer proves its cause, and says what to do first")
struct ActionableAnswerTests {
  private static let prelude = #"""
    logs=$fixtures/clicked-node-behind
    answer() { nacoscope "$@" --brief --fail-on never | tr -s '\n ' ' ' >said; }

    """#

  static let cases = [
    ShellCase(
      "the stopgap precedes the repair, which has a test and an address",
      """
      answer $logs
      grep -E 'For now, stop a provider .*Open port 7848 .*On node[12], test with nc -vz 10.77.0.3 7848' said
      grep -F 'node3 has the address 10.77.0.3:8848' said
      nacoscope status $logs | grep -E '^node3 .*10.77.0.3:8848'
      """),
    ShellCase(
      "a node that nothing reaches is stopped",
      """
      answer $fixtures/clicked-node-behind-1.4.7
      grep -F 'For now, stop node3' said
      """),
    ShellCase(
      "a closed port is shown by a failure and by a sync that worked",
      """
      nacoscope $logs --format md --fail-on never >said
      grep -E '^<a id="line-1".*WARN .*10.77.0.3:7848' said
      grep -E '^<a id="line-2".*result: true' said
      """),
    ShellCase(
      "the trace of a node has its lines about its peers, and theirs about it",
      """
      nacoscope trace node3 $logs >said || [ $? = 1 ]
      grep -E 'node3 +alipay-jraft .*PreVote to 10.77.0.1:7848' said
      grep -E 'node1 +protocol-distro .*10.77.0.3:8848' said
      [ $(grep -cE "node1 +protocol-distro .*targetServer='10.77.0.2" said) = 0 ]
      """),
  ]

  @Test(arguments: WrongListing.Mechanism.allCases, ["tasks.md", "tasks.zh-CN.md"])
  func hasDocumentedStopgap(_ mechanism: WrongListing.Mechanism, page: String) throws {
    let path = Fixture.package.appending(path: "docs/contributing/\(page)")
    let rows = try String(contentsOf: path, encoding: .utf8).split(separator: "\n")
    #expect(rows.contains { $0.hasPrefix("|") && $0.contains("`\(mechanism.rawValue)`") })
  }

  @Test(arguments: cases)
  func holds(_ promise: ShellCase) throws {
    try ScratchDirectory.with { _ = try ShellCase.run(Self.prelude + promise.script, in: $0) }
  }
}
