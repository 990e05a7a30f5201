import Input
import Testing

@Suite("Conversion of multi-line journald entries to JSON lines")
struct JournaldDecoderTests {
  private static let first = "2026-11-23 07:30:48,931 INFO a \"quoted\" one"
  private static let second = "2026-11-23 07:30:49,120 ERROR failed\njava.lang.X: y"
  private static let made = [
    #"{"__REALTIME_TIMESTAMP":"1795390248931482","_HOSTNAME":"n1","MESSAGE":"2026-11-23 07:30:48,931 INFO a \"quoted\" one"}"#,
    #"{"__REALTIME_TIMESTAMP":"1795390249120000","_HOSTNAME":"n2","MESSAGE":"2026-11-23 07:30:49,120 ERROR failed\njava.lang.X: y"}"#,
  ].map { $0 + "\n" }.joined()

  private static let export: [UInt8] = {
    var text = Array(
      "__CURSOR=s=1\n__REALTIME_TIMESTAMP=1795390248931482\n_HOSTNAME=n1\n_PID=7\nMESSAGE=\(first)\n\n"
        .utf8)
    text += "__CURSOR=s=2\n__REALTIME_TIMESTAMP=1795390249120000\n_HOSTNAME=n2\nMESSAGE\n".utf8
    text += [UInt8(second.utf8.count), 0, 0, 0, 0, 0, 0, 0]
    return text + second.utf8 + [0x0A, 0x0A]
  }()

  private static let verbose = Array(
    """
    Mon 2026-11-23 07:30:48.931482 CST [s=1;i=2]
        _HOSTNAME=n1
        MESSAGE=\(first)
        _PID=7
    Mon 2026-11-23 07:30:49.120000 CST [s=1;i=3]
        _HOSTNAME=n2
        MESSAGE=2026-11-23 07:30:49,120 ERROR failed
                java.lang.X: y

    """.utf8)

  private static func lines(_ text: [UInt8], cut size: Int) throws -> String {
    let form = try #require(JournaldDecoder.form(of: text[...]))
    var entries = JournaldDecoder(form)
    var out: [UInt8] = []
    for start in stride(from: 0, to: text.count, by: size) {
      let end = min(start + size, text.count)
      out += entries.lines(of: text[start..<end], isLast: end == text.count)
    }
    return String(decoding: out, as: UTF8.self)
  }

  @Test("each format is converted at any chunk size", arguments: [1, 2, 7, 64, 100_000])
  func forms(_ size: Int) throws {
    #expect(try Self.lines(Self.export, cut: size) == Self.made)
    let verbose = try Self.lines(Self.verbose, cut: size)
    let withoutTimes = Self.made.replacing(#/"__REALTIME_TIMESTAMP":"\d+",/#, with: "")
    #expect(verbose == withoutTimes)
  }

  @Test("malformed entries neither stop parsing nor read past the input")
  func broken() throws {
    for end in stride(from: 12, to: Self.export.count, by: 5) {
      _ = try Self.lines(Array(Self.export[..<end]), cut: 16)
    }
    var long = Array("__CURSOR=s=1\nMESSAGE\n".utf8)
    long += [UInt8](repeating: 0xFF, count: 8)
    long += "\nMESSAGE=\(Self.first)\n".utf8
    #expect(try Self.lines(long, cut: 5).contains("quoted"))
  }

  @Test("byte array messages and streamed JSON objects are decoded")
  func numbers() throws {
    let bytes = Array(Self.first.utf8).map { "\($0)" }.joined(separator: ", ")
    for front in ["", "\u{1E}", "data: "] {
      let line = Array("\(front){\"_HOSTNAME\":\"n1\",\"MESSAGE\":[\(bytes)]}".utf8)
      let read = try #require(ExportRecord(line[...]))
      #expect(read.message == Array(Self.first.utf8) && read.isWhole)
    }
    #expect(ExportRecord(Array(#"{"MESSAGE":[27,999]}"#.utf8)[...]) == nil)
  }
}
