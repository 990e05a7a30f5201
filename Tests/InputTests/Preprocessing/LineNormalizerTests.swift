import Input
import Testing

/// A stub that recognises a few fixed messages, with or without a timestamp.
private final class StubLineRecognizer: LineRecognizer {
  let samples: [String] = []

  func recognizes(_ text: [UInt8]) -> Bool {
    let line = String(decoding: text, as: UTF8.self)
    let isStamped = beginsRecord(text)
    let message = isStamped ? line.dropFirst(29) : line[...]
    return message.hasPrefix("Client connection") && message.hasSuffix("connect")
  }

  func log(of line: [UInt8]) -> UInt8? { nil }

  func beginsRecord(_ line: [UInt8]) -> Bool { LogLineKind.hasTimestamp(line[...]) }

  func reportsFailure(_ text: [UInt8], isFew: Bool) -> Bool {
    text.starts(with: "Out of memory".utf8)
  }
}

@Suite("Edited log lines are restored with their line numbers")
struct LineNormalizerTests {
  private static let line = "2026-11-23 07:30:48,931 INFO Client connection a connect"

  private static func normalized(_ text: String) -> (
    need: LineNormalizer.RequiredNormalization, text: String
  ) {
    let bytes = Array(text.utf8)
    let need = LineNormalizer.need(of: bytes, isWhole: true, StubLineRecognizer())
    let isUndated = if case .mendingUndated = need { true } else { false }
    var mending = LineNormalizer(StubLineRecognizer(), isUndated: isUndated)
    var out: [UInt8] = []
    for line in bytes.split(separator: 0x0A, omittingEmptySubsequences: false).dropLast() {
      mending.append(line, into: &out)
    }
    mending.finish(into: &out)
    return (need, String(decoding: out, as: UTF8.self))
  }

  @Test(
    "text around a log line is removed",
    arguments: [
      ("\(line) \n\n\(line)\t\n", "\(line)\n\n\(line)\n"),
      ("> \(line)\n> \(line)\n", "\(line)\n\(line)\n"),
      ("==> naming-server.log <==\n\(line)\n", "\n\(line)\n"),
      ("\u{1B}[32m\(line)\u{1B}[0m\n", "\(line)\n"),
      ("naming-server.log:12:\(line)\n", "\(line)\n"),
      (
        "\(line) \njava.lang.X: y\n\tat a.b(C.java:1)\n",
        "\(line)\njava.lang.X: y\n\tat a.b(C.java:1)\n"
      ),
    ])
  func around(_ text: String, _ expected: String) {
    let made = LineNormalizerTests.normalized(text)
    #expect(made.text == expected)
    guard case .mending = made.need else {
      Issue.record("\(made.need)")
      return
    }
  }

  @Test("unaltered logs and unrelated text need no normalising")
  func untouched() {
    for text in [
      "\(LineNormalizerTests.line)\n\n\(LineNormalizerTests.line)\n", "# notes\n\nnothing here\n",
    ] {
      guard case .none = LineNormalizerTests.normalized(text).need else {
        Issue.record("\(text)")
        continue
      }
    }
  }

  @Test("undated lines are detected")
  func undated() {
    guard
      case .mendingUndated = LineNormalizerTests.normalized("INFO Client connection a connect\n")
        .need
    else {
      Issue.record("it needs another thing")
      return
    }
  }
}
