import Primitives
import Testing

@testable import Input

@Suite("A stream can begin at a time")
struct SkippedPrefixTests {
  /// A record with a second line for each of these seconds after 07:00.
  private func text(_ seconds: Range<Int>) -> [UInt8] {
    Array(seconds.map { serverLine($0 * 1_000, "message \($0)\n\tat a.B.c(B.java)") }.joined().utf8)
  }

  private func time(_ second: Int) -> Int64 {
    LogLineKind(Array(serverLine(second * 1_000, "x").utf8)[...]).timestamp ?? 0
  }

  private func stream(_ files: [[UInt8]], in scratch: ScratchDirectory) -> DiscoveredStream {
    let found = files.enumerated().map { StreamReaderTests.file(scratch.write("x.log.\($0)", $1)) }
    return DiscoveredStream(directory: Path(scratch.root), name: "x", files: found)
  }

  private func read(_ stream: DiscoveredStream) -> (bytes: [UInt8], first: FileChunk?) {
    var reader = StreamReader(stream, source: SourceID(0))
    var buffer = [UInt8](repeating: 0, count: 65_536)
    var (bytes, first) = ([UInt8](), FileChunk?.none)
    while case .chunk(let chunk) = unsafe buffer.withUnsafeMutableBytes({
      unsafe reader.read(into: $0)
    }) {
      bytes += buffer[..<chunk.count]
      first = first ?? chunk
    }
    return (bytes, first)
  }

  @Test(
    "It begins with the first record of that time, whose offset and line number stay",
    arguments: [0, 1, 1_900, 4_999, 5_000], [false, true])
  func firstRecord(second: Int, isCompressed: Bool) {
    let scratch = ScratchDirectory()
    let whole = text(0..<5_000)
    var stream = stream([isCompressed ? gzipStored(whole) : whole], in: scratch)
    let skipped = stream.skipRecords(before: time(second), of: "node")
    let (bytes, first) = read(stream)
    #expect(bytes == text(second..<5_000))
    #expect(first?.offset == Int64(whole.count - bytes.count))
    #expect(first?.linesBefore == UInt32(3 * second))
    #expect(skipped.reduce(0) { $0 + $1.file.size } == Int64(whole.count - bytes.count))
  }

  @Test("Rotated files that end earlier are left out", arguments: [false, true])
  func rotatedFiles(areCompressed: Bool) {
    let scratch = ScratchDirectory()
    let rotated = [text(0..<100), text(100..<200)].map { areCompressed ? gzipStored($0) : $0 }
    var stream = stream(rotated + [text(200..<300)], in: scratch)
    let skipped = stream.skipRecords(before: time(150), of: "node")
    #expect(stream.files.count == 2 && skipped.map(\.reason) == [.older, .older])
    #expect(read(stream).bytes == text(150..<300))
  }

  @Test("Nothing is skipped in a file whose newest part comes first")
  func outOfOrder() {
    let scratch = ScratchDirectory()
    let whole = text(20_000..<20_100) + text(0..<5_000)
    var stream = stream([whole], in: scratch)
    #expect(stream.skipRecords(before: time(20_050), of: "node").isEmpty)
    #expect(read(stream).bytes == whole)
  }
}
