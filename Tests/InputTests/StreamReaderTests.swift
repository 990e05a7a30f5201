import Foundation
import Primitives
import TestSupport
import Testing

@testable import Input

@Suite("A stream gives the same bytes whatever the size of its chunks")
struct StreamReaderTests {
  static let chunkSizes = [1, 2, 3, 7, 64, 1000, 4096, 65_536, 1 << 20]

  /// Reads a whole stream and returns the bytes of each file, the files that ended, and the errors.
  static func drain(
    _ files: [DiscoveredFile], chunk: Int, limits: ReadLimits = ReadLimits()
  ) -> (bytes: [[UInt8]], ended: [Int], problems: [InputError]) {
    let stream = DiscoveredStream(directory: Path("."), name: "x", files: files)
    var reader = StreamReader(stream, source: SourceID(3), limits: limits)
    var buffer = [UInt8](repeating: 0, count: chunk)
    var bytes = [[UInt8]](repeating: [], count: files.count)
    var ended: [Int] = []
    var problems: [InputError] = []
    while true {
      switch unsafe buffer.withUnsafeMutableBytes({ unsafe reader.read(into: $0) }) {
      case .chunk(let chunk):
        let file = Int(chunk.file)
        let isNext = chunk.source == SourceID(3) && chunk.offset == Int64(bytes[file].count)
        if !isNext || (chunk.count <= 0 && !chunk.endsFile) {
          Issue.record("unexpected \(chunk) after \(bytes[file].count) bytes")
        }
        bytes[file] += buffer[..<chunk.count]
        if chunk.endsFile { ended.append(file) }
      case .failed(let trouble): problems.append(trouble)
      case .end:
        return (bytes, ended, problems)
      }
    }
  }

  static func file(_ path: String) -> DiscoveredFile {
    let status = must(try SystemCalls.status(of: Path(path)))
    let peek = must(try FileProbe(OpenFile(Path(path))))
    return DiscoveredFile(
      path: Path(path), shown: path, name: LogFileName(Path(path)), status: status, probe: peek)
  }

  @Test("plain, gzip, padded multi-member and empty files are read", arguments: chunkSizes)
  func anyChunk(size: Int) {
    let scratch = ScratchDirectory()
    let text = Array((0..<900).map { serverLine($0, "message \($0)") }.joined().utf8)
    let halves = (Array(text[..<20_001]), Array(text[20_001...]))
    let files = [
      scratch.write("a.log.1", text),
      scratch.write("a.log.2", gzipStored(text)),
      scratch.write(
        "a.log.3", gzipStored(halves.0) + gzipStored([]) + gzipStored(halves.1) + [0, 0, 0]),
      scratch.write("a.log.4", ""),
      scratch.write("a.log.5.gz", CompressedSample.gzip + CompressedSample.gzip),
      scratch.write("a.log", "x"),
    ].map(StreamReaderTests.file)
    let result = StreamReaderTests.drain(files, chunk: size)
    #expect(result.problems == [])
    #expect(result.ended == [0, 1, 2, 3, 4, 5])
    #expect(
      result.bytes == [
        text, text, text, [], CompressedSample.text + CompressedSample.text, Array("x".utf8),
      ])
  }

  @Test(
    "a truncated gzip file yields the data before the cut, then one error",
    arguments: Sweep.cases([1, 64, 65_536], keeping: [64]))
  func truncated(size: Int) {
    let scratch = ScratchDirectory()
    let whole = CompressedSample.gzip
    var longest = 0
    for cut in stride(from: 3, to: whole.count, by: size == 1 ? 211 : 7) {
      let path = scratch.write("cut.gz", Array(whole[..<cut]))
      let result = StreamReaderTests.drain([StreamReaderTests.file(path)], chunk: size)
      #expect(CompressedSample.text.starts(with: result.bytes[0]))
      #expect(result.ended == [0])
      #expect(
        result.problems == [InputError(path, .truncatedGzip(offset: Int64(result.bytes[0].count)))])
      longest = max(longest, result.bytes[0].count)
    }
    #expect(
      size == 1 || longest == CompressedSample.text.count, "the last cuts miss the trailer only")
  }

  @Test("a corrupt gzip file gives an error and the next file is read")
  func corrupt() {
    let scratch = ScratchDirectory()
    var broken = CompressedSample.gzip
    broken[broken.count - 6] ^= 0x40
    var torn = CompressedSample.gzip
    torn[torn.count / 2] ^= 0xFF
    let files = [
      scratch.write("checksum.gz", broken), scratch.write("data.gz", torn),
      scratch.write("tail.gz", CompressedSample.gzip + Array("not gzip".utf8)),
      scratch.write("plain.log", "still here\n"),
    ].map(StreamReaderTests.file)
    let result = StreamReaderTests.drain(files, chunk: 4096)
    #expect(result.ended == [0, 1, 2, 3])
    #expect(result.problems.count == 3)
    for trouble in result.problems {
      guard case .corruptGzip = trouble.kind else {
        Issue.record("\(trouble)")
        continue
      }
    }
    #expect(result.bytes[0] == CompressedSample.text)
    #expect(result.bytes[2] == CompressedSample.text)
    #expect(result.bytes[3] == Array("still here\n".utf8))
  }

  @Test("the output of a corrupt file does not depend on the chunk size", arguments: 0..<20)
  func corruptAnywhere(seed: UInt64) {
    let scratch = ScratchDirectory()
    var generator = SeededGenerator(seed + 1)
    var torn = CompressedSample.gzip
    torn[Int.random(in: 10..<torn.count, using: &generator)] ^= UInt8.random(
      in: 1...255, using: &generator)
    let file = StreamReaderTests.file(scratch.write("torn.gz", torn))
    let all = StreamReaderTests.drain([file], chunk: 1 << 20)
    for size in [1, 7, 4096, 65_536] {
      let result = StreamReaderTests.drain([file], chunk: size)
      #expect(result.bytes == all.bytes, "seed \(seed), chunk \(size)")
      #expect(result.problems == all.problems, "seed \(seed), chunk \(size)")
    }
  }

  @Test("expanded bytes and ratio are capped")
  func capped() {
    let scratch = ScratchDirectory()
    let path = scratch.write("bomb.gz", CompressedSample.gzip)
    var limits = ReadLimits()
    limits.expandedBytes = 1000
    let result = StreamReaderTests.drain([StreamReaderTests.file(path)], chunk: 333, limits: limits)
    #expect(result.bytes[0] == Array(CompressedSample.text[..<1000]))
    #expect(result.problems == [InputError(path, .expandsTooFar(offset: 1000))])
    limits = ReadLimits()
    limits.ratio = 2
    let thin = StreamReaderTests.drain([StreamReaderTests.file(path)], chunk: 64, limits: limits)
    #expect(thin.problems.count == 1)
    #expect(thin.bytes[0].count < CompressedSample.text.count)
  }

  @Test("a file renamed after discovery is read, and a deleted one is an error")
  func moved() {
    let scratch = ScratchDirectory()
    let a = StreamReaderTests.file(scratch.write("a.log", "first\n"))
    let b = StreamReaderTests.file(scratch.write("b.log", "second\n"))
    scratch.rename("a.log", "a.log.1")
    scratch.delete("b.log")
    let result = StreamReaderTests.drain([a, b], chunk: 100)
    #expect(result.bytes == [Array("first\n".utf8), []])
    #expect(result.problems == [InputError(b.path.text, .notFound)])
  }

  @Test("a file replaced by a directory is an error")
  func directory() {
    let scratch = ScratchDirectory()
    var file = StreamReaderTests.file(scratch.write("a.log", "x"))
    scratch.delete("a.log")
    scratch.makeDirectory("a.log")
    file.status.identity = must(try SystemCalls.status(of: file.path)).identity
    let result = StreamReaderTests.drain([file], chunk: 100)
    #expect(result.problems == [InputError(file.path.text, .readFailed(errno: EISDIR, offset: 0))])
  }

  @Test("a pipe is read in order, gzip or not", arguments: [1, 5, 4096])
  func pipes(size: Int) {
    for bytes in [CompressedSample.gzip, Array("plain text\n".utf8), [0x1F], []] {
      var ends: [Int32] = [0, 0]
      #expect(unsafe pipe(&ends) == 0)
      let written = unsafe bytes.withUnsafeBytes {
        unsafe Foundation.write(ends[1], $0.baseAddress, $0.count)
      }
      #expect(written == bytes.count)
      close(ends[1])
      let reader = FileReader(OpenFile(borrowing: ends[0]))
      var buffer = [UInt8](repeating: 0, count: size)
      var all: [UInt8] = []
      while true {
        let (count, outcome) = unsafe buffer.withUnsafeMutableBytes { unsafe reader.read(into: $0) }
        all += buffer[..<count]
        if outcome != .more { break }
      }
      close(ends[0])
      #expect(all == (bytes.count > 100 ? CompressedSample.text : bytes))
    }
  }
}
