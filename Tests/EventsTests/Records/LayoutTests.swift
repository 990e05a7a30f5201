import Events
import Primitives
import Testing

@Suite("Each logger call becomes one record")
struct LayoutTests {
  private let first = "2026-11-23 07:30:48,931"
  private let stamp: Int64 = 1_795_419_048_931

  @Test(
    "A dated record includes its stack trace but not trailing blank lines")
  func logback() {
    let seen = FramerHarness.records(
      of: """
        \(first) WARN Exception while request: http://x, caused: {}

        java.lang.IllegalStateException: a

        b
        \tat com.alibaba.nacos.A.b(A.java:1)
        2026-11-23 07:30:48,932 INFO next


        """)
    #expect(seen.count == 2)
    #expect(seen[0].messageText == "Exception while request: http://x, caused: {}")
    #expect(seen[0].text.hasSuffix("b\n\tat com.alibaba.nacos.A.b(A.java:1)"))
    #expect(seen[0].lineCount == 6)
    #expect(seen[0].level == .warn)
    #expect(seen[0].stamp == stamp)
    #expect(seen[0].zoneMinutes == Record.noZone)
    #expect(seen[1].text == "2026-11-23 07:30:48,932 INFO next")
    #expect(seen[1].lineCount == 1)
    #expect(seen[1].ref.line == 7)
    #expect(seen[1].ref.length == 33)
    #expect(seen[1].ref.source == SourceID(7))
  }

  @Test("A Go log line starts a record, with or without a coloured level")
  func coloured() {
    let lines = ["ERROR", "\u{1B}[31mERROR\u{1B}[0m"].map {
      "2026-11-23T07:30:48.931+0800\t\($0)\tnaming/client.go:57\tm\n"
    }
    let seen = FramerHarness.records(of: lines.joined())
    #expect(seen.map(\.level) == [.error, .error] && seen.map(\.messageText) == ["m", "m"])
  }

  @Test(
    "Layout columns are excluded from the message",
    arguments: [
      ("INFO m: x", Record.Level.info, "m: x"),
      ("INFO  m", .info, "m"),
      ("ERROR [DISTRO-START] Task for k", .error, "[DISTRO-START] Task for k"),
      ("DEBUG client 1_a", .debug, "client 1_a"),
      ("TRACE x.y is z", .trace, "x.y is z"),
      ("FATAL", .fatal, ""),
      ("[main] WARN c.a.nacos.Naming - m", .warn, "m"),
      ("[grpc-exec 1] INFO  com.alibaba.X   : m - n", .info, "m - n"),
      (" INFO 4711 --- [  main] c.a.n.Nacos  : Started", .info, "Started"),
      ("INFO [main] com.alibaba.X$Y_1 - m", .info, "m"),
      ("WARN  [main] com.shop.Order#pay(L:57) -> [a] m", .warn, "[a] m"),
      ("[main] WARN  com.shop.Order [pay] [57] - m - n", .warn, "m - n"),
      ("[WARN] [main] [com.shop.Order] : m", .warn, "m"),
      ("[main] [WARN] [com.shop.Order:57] m", .warn, "m"),
      ("WARN 7 [] [main] com.shop.Order [a] m", .warn, "[a] m"),
      ("[main] WARN Order:57 - m", .warn, "m"),
      ("[TID: N/A] [main] WARN com.shop.Order -m", .warn, "m"),
      ("orders [main] ERROR com.shop.Order - m", .error, "m"),
      ("| WARN | main | com.shop.Order | m | n", .warn, "m | n"),
      ("- shop.order - WARNING - m", .warn, "m"),
      ("shop.order WARNING (order.py:57) - m", .warn, "m"),
      ("[main] ERROR java.io.IOException: m", .error, "java.io.IOException: m"),
      ("INFO [a] com.shop.Order does m", .info, "[a] com.shop.Order does m"),
      ("the level ERROR is on", .none, "the level ERROR is on"),
      ("INFO com.alibaba.nacos.naming.main - m", .info, "m"),
      ("[main] INFO m", .info, "m"),
      ("[main] no level", .none, "[main] no level"),
      ("INFORMATION m", .none, "INFORMATION m"),
      ("[INFO] m", .info, "m"),
      ("[ WARN ] [a b] c.a.n.n.c.ServiceManager - m", .warn, "m"),
      ("[main] [ERROR] c.a.n.Naming : m", .error, "m"),
      ("[http exec 1] [INFO ] m", .info, "m"),
      ("4711 [main] DEBUG c.a.n.Naming - m", .debug, "m"),
      ("4711 INFO m", .info, "m"),
      ("[4711] [main] INFO  m", .info, "m"),
      ("INFO [4711] [grpc exec 1] c.a.n.Naming - m", .info, "m"),
      ("INFO 4711 --- [nacos] [  main] c.a.n.Naming : m", .info, "m"),
      ("+0800 INFO m", .info, "m"),
      ("INFO [A] [B] m", .info, "[A] [B] m"),
      ("[INFO m", .none, "[INFO m"),
      ("[INFORMATION] m", .none, "[INFORMATION] m"),
      ("4711 m INFO", .none, "4711 m INFO"),
      ("plain words", .none, "plain words"),
      ("", .none, ""),
    ])
  func columns(rest: String, level: Record.Level, message: String) {
    let seen = FramerHarness.records(of: "\(first) \(rest)\n")
    #expect(seen.count == 1)
    #expect(seen.first?.level == level)
    #expect(seen.first?.messageText == message)
    #expect(seen.first?.stamp == stamp)
  }

  @Test("The previous line's columns do not affect how a line is parsed")
  func afterOthers() {
    let rests = [
      "INFO Client connect 1_a", "INFO [DISTRO-START] Task for k", "INFO [main] com.alibaba.X - M",
      "INFO [main] [x] com.alibaba.X : M", "INFO [A] [B] M", "INFO [A] 2ms, all", "INFO [A] m",
      "INFO  Two blanks before it", "INFO Com.alibaba.X - M", "INFO com.alibaba.X - M long enough",
      "WARN Client connect 1_a", "ERROR Client connect 1_a", "INFORMATION Client connect 1_a",
      "INFO 4711 --- [main] c.a.n.Nacos : M", "[main] INFO Client connect 1_a", "INFO [unclosed M",
      "INFO [closed]", "INFO", "INFO M", "no level at all", "ERROR [main] c.a.n.X - Much longer",
    ]
    for before in rests {
      for rest in rests {
        let alone = FramerHarness.records(of: "\(first) \(rest)\n")
        let behind = FramerHarness.records(of: "\(first) \(before)\n\(first) \(rest)\n")
        #expect(behind.count == 2)
        #expect(behind.last?.messageText == alone.first?.messageText, "\(rest) behind \(before)")
        #expect(behind.last?.level == alone.first?.level, "\(rest) behind \(before)")
      }
    }
  }

  @Test("A timestamp may use a dot, end the line or precede a pipe")
  func stamps() {
    let seen = FramerHarness.records(
      of: "2026-11-23 07:30:48.931 INFO a\n\(first)\n\(first)|b|c\nstill b\n\(first)\r\n")
    #expect(seen.map(\.messageText) == ["a", "", "b|c", ""])
    #expect(seen.allSatisfy { $0.stamp == stamp })
    #expect(seen[2].text == "\(first)|b|c\nstill b")
    #expect(seen[2].level == .none)
  }

  @Test(
    "A timestamp may have a T, up to nine fractional digits and a zone",
    arguments: [
      ("2026-11-23T07:30:48,931", Record.noZone), ("2026-11-23T07:30:48.931Z", 0),
      ("2026-11-23T07:30:48.931+08:00", 480), ("2026-11-23 07:30:48.931+0800", 480),
      ("2026-11-23 07:30:48,931-03:30", -210), ("2026-11-23 07:30:48,9311", Record.noZone),
      ("2026-11-23T07:30:48.931999999", Record.noZone), ("2026-11-23T07:30:48.931123Z", 0),
    ])
  func configured(stamp: String, zone: Int16) {
    let seen = FramerHarness.records(
      of: "\(stamp) INFO a\n\(stamp) [main] WARN c.a.n.Naming - b\nstill b\n\(stamp)|c\n\(stamp)\n")
    #expect(seen.map(\.messageText) == ["a", "b", "c", ""])
    #expect(seen.map(\.level) == [.info, .warn, .none, .none])
    #expect(seen.allSatisfy { $0.stamp == self.stamp && $0.zoneMinutes == zone })
    #expect(seen[1].lineCount == 2)
  }

  @Test("A time of day followed by a level starts a record without a timestamp")
  func timed() {
    let seen = FramerHarness.records(
      of: "07:30:48.931 [main] INFO  c.a.n.Naming - a\n\tat b\n07:30:48,932 WARN c d e f g\n")
    #expect(seen.map(\.messageText) == ["a", "c d e f g"])
    #expect(seen.map(\.level) == [.info, .warn])
    #expect(seen.map(\.lineCount) == [2, 1])
    #expect(seen.allSatisfy { $0.stamp == Record.noTimestamp })
  }

  @Test(
    "Text that only resembles a timestamp does not start a record",
    arguments: [
      "2026-11-23 07:30:48,9311234567 INFO x", "2026-11-31 07:30:48,931 INFO x",
      "2026-11-23 07:30:48 INFO x", "2026-11-23 07:30:48,931x INFO x",
      "2026-11-23 07:30:48,931+8 INFO x", "2026-11-23 07:30:48,931+08:60 INFO x",
      "2026-11-23T07:30:48Z INFO x", "2026-11-23t07:30:48,931 INFO x",
      "07:30:48,931 a line of INFO", "27:3a:48,931 INFO x", "07:30:48,931INFO x",
      "07:30:48 [main] INFO x and more",
      " 2026-11-23 07:30:48,931 INFO x", " 07:30:48,931 INFO x",
      "10.0.0.1 - - [23/Nov/2026:07:30:48 +0800 \"GET / HTTP/1.1\" 200 -",
      "\tat x - - [23/Nov/2026:07:30:48 +0800] \"GET / HTTP/1.1\" 200 -",
    ])
  func resembling(line: String) {
    let seen = FramerHarness.records(of: "\(first) INFO a\n\(line)\n")
    #expect(seen.count == 1)
    #expect(seen.first?.lineCount == 2)
  }

  @Test("An access line is a single record with a time zone")
  func access() {
    let lines = [
      #"10.77.0.3 - - [23/Nov/2026:07:30:48 +0800] "GET /nacos/v1 HTTP/1.1" 200 2 59 x -"#,
      #"::1 - admin [23/Nov/2026:07:30:49 -0330] "GET / HTTP/1.1" 200 -"#,
    ]
    let seen = FramerHarness.records(of: lines.joined(separator: "\n") + "\n")
    #expect(seen.map(\.text) == lines)
    #expect(seen.map(\.messageText) == lines)
    #expect(seen.map(\.stamp) == [1_795_419_048_000, 1_795_419_049_000])
    #expect(seen.map(\.zoneMinutes) == [480, -210])
  }

  @Test("An access line is complete at its end, and a dated record when the next starts")
  func completeness() {
    var framing = FramerHarness()
    framing.push(
      "10.77.0.3 - - [23/Nov/2026:07:30:48 +0800] \"GET / HTTP/1.1\" 200 -\n\(first) INFO a\n\n")
    #expect(framing.seen.count == 1)
    framing.push("\(first) INFO b\n")
    #expect(framing.seen.count == 2)
    framing.finish()
    #expect(framing.seen.map(\.ref.line) == [1, 2, 4])
  }

  @Test("Without timestamps, each paragraph or status line is a record")
  func plain() {
    let seen = FramerHarness.records(
      of: """

        06:29:29,579 |-INFO in ch.qos.logback.classic.LoggerContext[default] - This is logback
        06:29:29,580 |-WARN in x - y
        \tmore of it

            ,--.
          ,--.'|   Nacos

        java.lang.Error
        \tat x
        \(first) INFO a

            ,--.
        06:29:31,001 |-ERROR in z
        """)
    #expect(seen.map(\.hasStamp) == [false, false, false, false, true, false])
    #expect(seen.map(\.lineCount) == [1, 2, 2, 2, 3, 1])
    #expect(seen.map(\.level) == [.info, .warn, .none, .none, .info, .error])
    #expect(seen[1].messageText == "06:29:29,580 |-WARN in x - y")
    #expect(seen[2].text == "    ,--.\n  ,--.'|   Nacos")
    #expect(seen.map(\.ref.line) == [2, 3, 6, 9, 11, 14])
  }

  @Test("A very long paragraph is split into several records")
  func endlessParagraph() {
    let seen = FramerHarness.records(of: String(repeating: "word\n", count: 200))
    #expect(seen.map(\.lineCount) == [64, 64, 64, 8])
    #expect(seen.map(\.ref.line) == [1, 65, 129, 193])
  }

  @Test("Concatenated logs are framed by each line's own layout")
  func glued() {
    var framing = FramerHarness()
    framing.push("banner\n")
    framing.push("\(first) INFO a\n\n")
    framing.push("10.77.0.3 - - [23/Nov/2026:07:30:48 +0800] \"GET / HTTP/1.1\" 200 -\n")
    #expect(framing.framer.layout == .access)
    framing.push("what is this\n\(first)|c\n")
    framing.push("\(first) [main] INFO com.a.B - d\n")
    framing.finish()
    #expect(framing.framer.layout == .columns)
    #expect(framing.seen.map(\.hasStamp) == [false, true, true, false, true, true])
    #expect(framing.seen.map(\.messageText).last == "d")
  }

  @Test("Trailing carriage returns are excluded from records and messages")
  func carriageReturns() {
    let seen = FramerHarness.records(
      of: "\(first) INFO a\r\n\r\nb\r\n\r\n\(first) INFO info: x#1\r\n\n\n\(first) INFO z\r")
    #expect(seen.map(\.messageText) == ["a", "info: x#1", "z"])
    #expect(seen[0].text == "\(first) INFO a\r\n\r\nb")
    #expect(seen[0].lineCount == 3)
    #expect(seen[1].text == "\(first) INFO info: x#1")
  }

  @Test("NUL bytes and invalid UTF-8 are preserved")
  func zeros() {
    let bytes = Array("\(first) INFO a".utf8) + [0, 0xFF, 0xC3, 10, 0, 0, 10]
    let seen = FramerHarness.records(of: bytes).seen
    #expect(seen.count == 1)
    #expect(seen.first?.bytes == Array(bytes.dropLast()))
    #expect(seen.first?.message == [97, 0, 0xFF, 0xC3])
  }

  @Test("The last line needs no terminator, and blank input has no records")
  func ends() {
    #expect(FramerHarness.records(of: "\(first) INFO a").map(\.messageText) == ["a"])
    #expect(FramerHarness.records(of: "").isEmpty)
    #expect(FramerHarness.records(of: "\n\n\r\n").isEmpty)
  }
}
