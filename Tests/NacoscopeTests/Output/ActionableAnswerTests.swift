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
      grep -E 'For now, stop an ephemeral provider .*Open port 7848 .*On node[12], test with nc -vz 10.77.0.3 7848' said
      grep -F 'node3 has the address 10.77.0.3:8848' said
      nacoscope status $logs | grep -E '^node3 .*10.77.0.3:8848'
      """),
    ShellCase(
      "a node that nothing reaches is tested, and then stopped",
      """
      answer $fixtures/clicked-node-behind-1.4.7
      grep -E 'For now, test on node[12] with nc -vz .*, then stop node3 if' said
      [ $(grep -o 'nc -vz' said | wc -l) = 1 ]
      """),
    ShellCase(
      "the plan and the task of an instance agree",
      """
      answer $fixtures/clicked-node-behind-3.0.3
      grep -F 'stop an ephemeral provider' said | grep -F 'it can be stopped now'
      [ $(grep -ci 'keep it running' said) = 0 ]
      """),
    ShellCase(
      "a failed offline is called that, and its own line is cited",
      """
      answer $fixtures/long-running 10.78.26.147
      grep -F 'because its offline failed (500)' said
      grep -E 'That request was sent at 14:47:41: [^ ]*access_log' said
      [ $(grep -c 'after its offline' said) = 0 ]
      """),
    ShellCase(
      "the answer about an instance names ten subscribers, and JSON has all",
      """
      answer $fixtures/long-running 10.78.31.43
      grep -E '19 subscribers got the wrong list, so check these applications: ([0-9.]+, ){9}[0-9.]+ [+]9' said
      nacoscope $fixtures/long-running 10.78.31.43 --format json --fail-on never |
        python3 -c 'import json, sys; assert len(json.load(sys.stdin)["decision"]["subscribers"]) == 19'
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
