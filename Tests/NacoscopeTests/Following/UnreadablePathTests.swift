import Foundation
import Testing

@Suite("follow says at once what it cannot read", .waits)
struct UnreadablePathTests {
  /// A file that begins like an xz archive.
  private static func writeArchive(in folder: URL) throws -> String {
    let archive = folder.appendingPathComponent("logs.tar.xz")
    try Data([0xFD, 0x37, 0x7A, 0x58, 0x5A, 0x00] + [UInt8](repeating: 0, count: 64))
      .write(to: archive)
    return archive.path
  }

  @Test("a missing path is named once, and read when it appears", arguments: ["", "node1="])
  func missing(prefix: String) throws {
    try ScratchDirectory.with { folder in
      let (node, draft) = (
        folder.appendingPathComponent("node1"), folder.appendingPathComponent("draft")
      )
      try RunningTool.with(["follow", prefix + node.path, "--zone", "+08:00", "-v"]) { tool in
        func complaints() throws -> [Substring] {
          try tool.errorLines().filter { $0.contains("no such file") }
        }
        try tool.wait { try !complaints().isEmpty }
        try FileManager.default.createDirectory(at: draft, withIntermediateDirectories: false)
        try Data("2024-03-01 23:58:00,000 INFO on\n".utf8)
          .write(to: draft.appendingPathComponent("nacos.log"))
        try FileManager.default.moveItem(at: draft, to: node)
        try tool.wait { try tool.errorLines().contains { $0.contains("read up to") } }
        tool.signal(SIGTERM)
        try tool.wait { tool.status != nil }
        #expect(try complaints().count == 1)
        #expect(try complaints().allSatisfy { $0.hasPrefix(node.path) })
        #expect(try complaints().allSatisfy { $0.hasSuffix("; waiting for it") })
        #expect(try !tool.lines().joined().contains("could not be read"))
      }
    }
  }

  @Test("with only archives, it says so once and exits with 2", arguments: ["", "node1="])
  func onlyArchives(prefix: String) throws {
    try ScratchDirectory.with { folder in
      try RunningTool.with(["follow", prefix + (try Self.writeArchive(in: folder))]) { tool in
        try tool.wait { tool.status != nil }
        #expect(tool.status == 2)
        #expect(try tool.errorLines().map { $0.contains("cannot be followed") } == [true])
      }
    }
  }

  @Test("beside an archive, it waits for a missing path, and repeats neither at the end")
  func archiveAndMissing() throws {
    try ScratchDirectory.with { folder in
      let words = ["follow", try Self.writeArchive(in: folder), folder.path + "/later"]
      try RunningTool.with(words) { tool in
        try tool.wait { try tool.errorLines().contains { $0.contains("watching for logs") } }
        tool.signal(SIGTERM)
        try tool.wait { tool.status != nil }
        #expect(tool.status == 0)
        for text in ["cannot be followed", "no such file"] {
          #expect(try tool.errorLines().count { $0.contains(text) } == 1)
        }
      }
    }
  }
}
