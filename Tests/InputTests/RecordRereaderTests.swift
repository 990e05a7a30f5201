import Input
import Primitives
import Testing

@Suite("Rereading records by reference")
struct RecordRereaderTests {
  @Test("records are reread from plain and gzip files in any order")
  func both() {
    let scratch = ScratchDirectory()
    let text = CompressedSample.text
    let files = [
      scratch.write("a.log.1.gz", CompressedSample.gzip), scratch.write("a.log", text),
    ].map(StreamReaderTests.file)
    var back = RecordRereader()
    back.add(SourceID(7), files: files)
    var generator = SeededGenerator(11)
    var refs: [RecordRef] = []
    for _ in 0..<100 {
      let offset = Int.random(in: 0..<text.count, using: &generator)
      let length = Int.random(in: 0...min(300, text.count - offset), using: &generator)
      refs.append(
        RecordRef(
          source: SourceID(7), file: UInt16.random(in: 0...1, using: &generator),
          offset: Int64(offset), length: UInt32(length), line: 1))
    }
    let texts = back.read(refs)
    for (ref, got) in zip(refs, texts) {
      let start = Int(ref.offset)
      #expect(got == Array(text[start..<(start + Int(ref.length))]))
    }
    #expect(back.read(refs[0], cap: 2)?.count == min(2, Int(refs[0].length)))
    let beyond = RecordRef(
      source: SourceID(7), file: 0, offset: Int64(text.count), length: 5, line: 1)
    #expect(back.read(beyond) == nil)
    let unknown = RecordRef(source: SourceID(1), file: 0, offset: 0, length: 5, line: 1)
    #expect(back.read(unknown) == nil)
  }

  @Test("a deleted file is read through its open descriptor")
  func deleted() {
    let scratch = ScratchDirectory()
    let file = StreamReaderTests.file(scratch.write("a.log", "some text\n"))
    let stream = DiscoveredStream(directory: Path("."), name: "a", files: [file])
    var reader = StreamReader(stream, source: SourceID(0))
    var buffer = [UInt8](repeating: 0, count: 100)
    _ = unsafe buffer.withUnsafeMutableBytes { unsafe reader.read(into: $0) }
    scratch.delete("a.log")
    let ref = RecordRef(source: SourceID(0), file: 0, offset: 5, length: 4, line: 1)
    var back = RecordRereader()
    back.add(SourceID(0), files: [file])
    #expect(back.read(ref) == nil)
    back.add(SourceID(0), files: [file], descriptors: reader.descriptors)
    #expect(back.read(ref) == Array("text".utf8))
  }
}
