import Input
import Testing

/// A stub that knows no message, and two failures.
private final class StubRecognizer: LineRecognizer {
  let samples: [String] = []

  func recognizes(_ text: [UInt8]) -> Bool { false }

  func log(of line: [UInt8]) -> UInt8? { nil }

  func beginsRecord(_ line: [UInt8]) -> Bool { LogLineKind.hasTimestamp(line[...]) }

  func reportsFailure(_ text: [UInt8], isFew: Bool) -> Bool {
    let line = String(decoding: text, as: UTF8.self)
    return line.contains("Out of memory") || line.contains("Nacos") && line.contains("error")
  }
}

@Suite("Captions, fences and links in a paste")
struct CaptionTests {
  private static let line = "2026-11-23 07:30:48,931 INFO something happened"

  private static func read(_ lines: [String]) -> (node: String?, lines: [String]) {
    var normalizer = LineNormalizer(StubRecognizer(), isUndated: false)
    let node = normalizer.findNodes(in: Array(lines.joined(separator: "\n").utf8), isWhole: true)
    var out: [UInt8] = []
    for line in lines { normalizer.append(Array(line.utf8)[...], into: &out) }
    normalizer.finish(into: &out)
    let made = out.split(separator: 0x0A, omittingEmptySubsequences: false).dropLast()
    return (node, made.map { String(decoding: $0, as: UTF8.self) })
  }

  @Test(
    "a caption or fence becomes a blank line",
    arguments: [
      "### Log of the node that has the error", "## Nacos 2.4.3 startup error", "**Error log**",
      "# Error", "错误日志如下：", "【报错信息】", "===== naming-server.log =====", "Error log:",
      "h3. The exception", "<summary>error</summary>", "````shell-session", "{code:java}",
    ])
  func dropped(_ caption: String) {
    let made = Self.read([caption, Self.line, caption, Self.line])
    #expect(made.node == nil && made.lines == ["", Self.line, "", Self.line])
  }

  @Test(
    "a message in the form of a caption stays",
    arguments: [
      "### Error querying database.  Cause: none", "### The error may exist in A.xml",
      "# Native memory allocation (mmap) failed to map 4096 bytes", "## Out of memory",
      "**Connection refused**", "Failed to connect to node2:", "ERROR no space for the log:",
      "java.sql.SQLException:", "Description:", "10.0.0.1:8848",
    ])
  func kept(_ message: String) {
    #expect(Self.read([Self.line, message]).lines == [Self.line, message])
  }

  @Test(
    "a caption begins the node that it names",
    arguments: [
      ("node2:", "node2"), ("节点2日志：", "node2"), ("--- nacos-1 ---", "nacos-1"),
      ("**Node B**", "node-b"), ("On the second server:", "node2"), ("【第三台】", "node3"),
      ("Log of 10.0.0.2:", "10.0.0.2"), ("reg-02 log:", "reg-02"), ("[nacos3]", "nacos3"),
      ("## Log of its neighbour", "other-node"), ("### node2 after node1 was stopped", "node2"),
    ])
  func named(_ caption: String, _ node: String) {
    let made = Self.read(["### node1", Self.line, caption, Self.line]).lines
    #expect(made == ["", "node1 | \(Self.line)", "", "\(node) | \(Self.line)"])
  }

  @Test("the only node gets its name, and lines above the first caption are another node")
  func firstNode() {
    let one = Self.read(["node2:", Self.line])
    #expect(one.node == "node2" && one.lines == ["", Self.line])
    let two = Self.read([Self.line, "node2:", Self.line]).lines
    #expect(two == ["nacos | \(Self.line)", "", "node2 | \(Self.line)"])
  }

  @Test(
    "a paste stays whole if its lines cannot be divided",
    arguments: [
      ["### node1 and node2", line], ["After restarting node2:", line], ["nacos2", "nacos3", line],
      ["node2:", "the request was refused"],
    ])
  func undivided(_ rest: [String]) {
    let made = Self.read(["node1:", Self.line] + rest)
    #expect(made.node == nil && made.lines[1] == Self.line && made.lines.last == rest.last)
  }

  @Test(
    "a link around an address is removed",
    arguments: ["[10.0.0.1](http://10.0.0.1):8848", "<http://10.0.0.1:8848|10.0.0.1:8848>"])
  func link(_ address: String) {
    let made = Self.read(["\(Self.line) [x] at \(address), \(address)"]).lines
    #expect(made == ["\(Self.line) [x] at 10.0.0.1:8848, 10.0.0.1:8848"])
  }
}
