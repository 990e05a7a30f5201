import TestSupport
import Testing

@testable import Input

@Suite("Compressing with gzip")
struct GzipCompressorTests {
  @Test("what is written in pieces is read back", arguments: [0, 1, 300_000])
  func roundTrip(_ count: Int) throws {
    // Random bytes do not shrink, so one piece fills the output buffer several times.
    var generator = SeededGenerator(5)
    let bytes = (0..<count).map { _ in UInt8.random(in: 0...255, using: &generator) }
    let compressor = try GzipCompressor(
      to: TemporaryFile(in: SpooledInput.SpoolOptions().directories))
    let pieces: [ArraySlice<UInt8>] = [bytes.prefix(512), [], bytes.dropFirst(512)]
    for piece in pieces {
      try unsafe piece.withUnsafeBytes { try unsafe compressor.write($0) }
    }
    try compressor.finish()
    let reader = FileReader(try OpenFile(compressor.file.path), isPlain: true)
    let (back, outcome) = reader.read(count + 1)
    #expect(back == bytes && outcome == .end && reader.isEncoded == true)
  }
}
