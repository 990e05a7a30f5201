import Primitives
import Testing

@testable import Input

@Suite(
  "Layout conversion and demultiplexing while reading files")
struct DecodingLayerTests {
  private static func format(_ pattern: String) -> LineFormat {
    do { return try LineFormat(logback: pattern) } catch { fatalError("\(error.reason)") }
  }

  private static let odd =
    "INFO [exec 1] 20/05/2026 21:24:05.931 a \u{4E2D}\r\n\njava.lang.X: y\n\tat a.b(C.java:1)\n"
    + "WARN  [m] 20/05/2026 21:24:06.001 b\n20/05/2026\nERROR [] 20/05/2026 21:24:07.000 no end"
  private static let own =
    "2026-05-20 21:24:05,931 INFO a \u{4E2D}\r\n\njava.lang.X: y\n\tat a.b(C.java:1)\n"
    + "2026-05-20 21:24:06,001 WARN b\n20/05/2026\n2026-05-20 21:24:07,000 ERROR no end"
  /// The lines of `odd`; splitting needs care because CRLF is a single `Character`.
  private static let lines = odd.utf8.split(separator: 0x0A, omittingEmptySubsequences: false)
    .map { String(decoding: Array($0), as: UTF8.self) }
  private static let pattern = "%-5level [%thread] %d{dd/MM/yyyy HH:mm:ss.SSS} %msg%n"

  /// Returns the output of a stage that receives the bytes in two chunks.
  private static func output(
    _ layer: DecodingLayer, _ lines: ReadOptions.PodOrHostSelection, _ bytes: [UInt8], cut: Int
  ) -> (bytes: [UInt8], fillers: [Int]) {
    var stage = DecodingStage(layer, lines)
    var out: [UInt8] = []
    stage.decode(bytes[..<cut], into: &out)
    var fillers = stage.fillers
    stage.decode(bytes[cut...], into: &out)
    fillers += stage.fillers
    stage.finish(into: &out)
    return (out, fillers)
  }

  @Test("output does not depend on chunk boundaries", arguments: UInt64(1)...4)
  func anyCut(seed: UInt64) {
    var random = SeededGenerator(seed)
    let format = DecodingLayer.format(DecodingLayerTests.format(DecodingLayerTests.pattern))
    let label = ReadOptions.PodOrHostLabel(layer: 0, name: Array("n2".utf8), isFirst: false)
    let merged = DecodingLayerTests.lines.enumerated().map {
      $0 % 3 == 2 ? String($1) : "n\($0 % 3 + 1) | \($1)"
    }
    .joined(separator: "\n")
    for (layer, lines, text) in [
      (format, ReadOptions.PodOrHostSelection.ofFirst, DecodingLayerTests.odd),
      (.wrapper(.compose), .of(label), merged), (.wrapper(.compose), .ofAll, merged),
    ] {
      var bytes = Array(text.utf8)
      for _ in 0..<8 where seed > 1 {
        bytes[Int.random(in: 0..<bytes.count, using: &random)] = UInt8.random(
          in: 0...255, using: &random)
      }
      let expected = DecodingLayerTests.output(layer, lines, bytes, cut: bytes.count)
      for cut in 0...bytes.count {
        let got = DecodingLayerTests.output(layer, lines, bytes, cut: cut)
        if got != expected { Issue.record("\(layer), seed \(seed), cut \(cut)") }
      }
      if seed == 1, layer == format {
        #expect(String(decoding: expected.bytes, as: UTF8.self) == DecodingLayerTests.own)
      }
    }
  }

  @Test(
    "inferred and configured layouts work in plain, gzip and wrapped files",
    arguments: [1, 7, 65_536])
  func read(chunk: Int) {
    for gzip in [false, true] {
      let plain = CollectorFormatTests.read(DecodingLayerTests.odd, chunk: chunk, gzip: gzip)
      #expect(plain.text == DecodingLayerTests.own && plain.isPacked && plain.problems.isEmpty)
    }
    // A bare timestamp before a level is itself a layout, and compose and stern prefixes are detected only before a
    // timestamp.
    let marked: [CollectorFormat] = [.kubectl, .cri, .journal]
    for (kind, wrap) in CollectorFormatTests.wrappers where marked.contains(kind) {
      let wrapped = DecodingLayerTests.lines.map(wrap).joined(separator: "\n")
      #expect(
        CollectorFormatTests.read(wrapped, chunk: chunk).text == DecodingLayerTests.own, "\(kind)")
    }
  }

  @Test("a file that starts with a line in the Nacos layout is not converted")
  func known() {
    for first in [
      "2026-11-23 07:30:48,931 INFO x", "06:56:46,438 |-INFO in ch.qos.logback",
      "Nacos is starting",
    ] {
      let text = "banner\n\(first)\n\(DecodingLayerTests.odd)"
      let got = CollectorFormatTests.read(text)
      #expect(got.text == text && !got.isPacked)
    }
  }

  @Test("an overlong line has its start converted and the rest passed through")
  func long() {
    let text = String(repeating: "x", count: DecodingStage.longest + 5000)
    let head = "INFO [m] 20/05/2026 21:24:05.931 "
    for chunk in [1000, 65_536] {
      #expect(
        CollectorFormatTests.read("\(head)a\n\(head)\(text)\n\(head)b\n", chunk: chunk).text
          == "2026-05-20 21:24:05,931 INFO a\n2026-05-20 21:24:05,931 INFO \(text)\n"
          + "2026-05-20 21:24:05,931 INFO b\n")
    }
  }

  @Test("each line of a shared file goes to exactly one writer")
  func demultiplexed() {
    let scratch = ScratchDirectory()
    let log = "2026-11-23 07:30:48,931 INFO"
    let text =
      "head\nn1 | \(log) a\nn2 | \(log) b\nn2 | \tat c\nno label\nn1 | \(log) d\nn3 | \(log) e"
    let path = scratch.write("all.log", text)
    let found = SourceDiscovery([SourceArgument(path: path)])
    #expect(found.nodes.map(\.name) == ["n1", "n2", "n3"] && found.errors.isEmpty)
    var sum = 0
    for (node, expected) in zip(
      found.nodes,
      [
        "head\n\(log) a\n\n\nno label\n\(log) d\n", "\n\n\(log) b\n\tat c\n\n\n",
        "\n\n\n\n\n\n\(log) e",
      ])
    {
      var reader = StreamReader(node.streams[0], source: SourceID(0))
      var bytes: [UInt8] = []
      var buffer = [UInt8](repeating: 0, count: 16)
      loop: while true {
        switch unsafe buffer.withUnsafeMutableBytes({ unsafe reader.read(into: $0) }) {
        case .chunk(let chunk):
          bytes += buffer[..<chunk.count]
          sum += chunk.count - chunk.fillers
        case .end: break loop
        case .failed(let trouble): Issue.record("\(trouble)")
        }
      }
      #expect(String(decoding: bytes, as: UTF8.self) == expected)
    }
    #expect(sum == text.utf8.count - 5 * 5)
  }

  @Test("a custom layout is followed through a partial line and rotation")
  func follow() {
    let tests = FollowTests()
    tests.scratch.write("n/naming-server.log", DecodingLayerTests.lines[0] + "\n")
    var follow = LogFollower([tests.argument])
    #expect(tests.drain(&follow).text == "2026-05-20 21:24:05,931 INFO a \u{4E2D}\r\n")
    tests.scratch.append("n/naming-server.log", "WARN [m] 20/05/2026 21:24:06")
    #expect(tests.drain(&follow).text == "")
    tests.scratch.append("n/naming-server.log", ".001 b\n")
    #expect(tests.drain(&follow).text == "2026-05-20 21:24:06,001 WARN b\n")
    tests.scratch.rename("n/naming-server.log", "n/naming-server.log.1")
    tests.scratch.write("n/naming-server.log", "INFO [m] 20/05/2026 21:24:09.001 c\n")
    let last = tests.drain(&follow)
    #expect(last.text == "2026-05-20 21:24:09,001 INFO c\n" && last.problems.isEmpty)
  }
}
