import Foundation
import Testing

@testable import Input

@Suite("State files")
struct CheckpointTests {
  let sample = Checkpoint(sections: ["reading": [1, 2, 3], "": [], "detectors": Array("状态".utf8)])

  @Test("a state file survives a round trip")
  func roundTrip() throws {
    let scratch = ScratchDirectory()
    let path = Path(scratch.path("state"))
    #expect(try Checkpoint.read(path) == nil)
    try sample.write(to: path)
    #expect(try Checkpoint.read(path) == sample)
    try Checkpoint().write(to: path)
    #expect(try Checkpoint.read(path) == Checkpoint())
    #expect(try FileManager.default.contentsOfDirectory(atPath: scratch.root) == ["state"])
  }

  @Test("every truncation and every changed byte is rejected")
  func damaged() {
    let whole = sample.encoded
    let path = Path("/s")
    for cut in 0..<whole.count {
      #expect(throws: CheckpointError.self) {
        try Checkpoint(decoding: Array(whole[..<cut]), path: path)
      }
    }
    for i in whole.indices {
      var broken = whole
      broken[i] ^= 1
      #expect(throws: CheckpointError.self) { try Checkpoint(decoding: broken, path: path) }
    }
    #expect(throws: CheckpointError(words: StateWords.broken(path: "/s"))) {
      try Checkpoint(decoding: whole + [0], path: path)
    }
    #expect(throws: CheckpointError(words: StateWords.notAStateFile(path: "/s"))) {
      try Checkpoint(
        decoding: Array("something else, long enough to be one or the other".utf8), path: path)
    }
  }

  @Test("a newer format is rejected with a version error")
  func future() {
    var bytes = sample.encoded
    bytes[16] = 2
    #expect(throws: CheckpointError(words: StateWords.futureVersion(path: "/s", version: 2))) {
      try Checkpoint(decoding: bytes, path: Path("/s"))
    }
  }

  @Test("a failed write names the failing step and preserves the old file")
  func failedWrite() throws {
    let scratch = ScratchDirectory()
    let nowhere = scratch.path("missing/state")
    #expect(
      throws: CheckpointError(
        words: StateWords.notWritten(
          path: nowhere, step: "create", reason: SystemCalls.message(ENOENT)))
    ) { try sample.write(to: Path(nowhere)) }
    // A directory that is not empty cannot be replaced by a file.
    scratch.write("taken/x", "y")
    #expect(
      throws: CheckpointError(
        words: StateWords.notWritten(
          path: scratch.path("taken"), step: "rename", reason: SystemCalls.message(EISDIR)))
    ) { try sample.write(to: Path(scratch.path("taken"))) }
    #expect(try FileManager.default.contentsOfDirectory(atPath: scratch.root) == ["taken"])
    let path = Path(scratch.path("state"))
    try sample.write(to: path)
    // A temporary file left by a killed run is harmless, and failing to open one leaves the old file intact.
    scratch.makeDirectory("state.new")
    #expect(throws: CheckpointError.self) { try Checkpoint().write(to: path) }
    #expect(try Checkpoint.read(path) == sample)
  }

  @Test("a directory at the state path is reported as unreadable")
  func directory() {
    let scratch = ScratchDirectory()
    #expect(
      throws: CheckpointError(
        words: StateWords.unreadable(path: scratch.root, reason: SystemCalls.message(EISDIR)))
    ) {
      try Checkpoint.read(Path(scratch.root))
    }
  }

  @Test("numbers, strings and lists survive a round trip")
  func coding() throws {
    var writer = StateWriter()
    writer.write(UInt8(200))
    writer.write(Int16(-2))
    writer.write(UInt32(4_000_000_000))
    writer.write(Int64.min)
    writer.write("节点")
    writer.write(list: [1, 2, 3] as [UInt64]) { $0.write($1) }
    var reader = StateReader(writer.bytes)
    #expect(try reader.read(UInt8.self) == 200)
    #expect(try reader.read(Int16.self) == -2)
    #expect(try reader.read(UInt32.self) == 4_000_000_000)
    #expect(try reader.read(Int64.self) == .min)
    #expect(try reader.readText() == "节点")
    let list = try reader.readList { (r: inout StateReader) throws(CheckpointError) in
      try r.read(UInt64.self)
    }
    #expect(list == [1, 2, 3])
    #expect(reader.isAtEnd)
    #expect(throws: CheckpointError.self) { try reader.read(UInt8.self) }
    var cut = StateReader([255, 255, 255, 255, 0])
    #expect(throws: CheckpointError.self) { try cut.readBytes() }
  }
}
