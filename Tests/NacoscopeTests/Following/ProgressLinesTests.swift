import Foundation
import Testing

@Suite("follow -v prints how far it has read", .waits)
struct ProgressLinesTests {
  @Test(
    "the time advances although no finding changes",
    arguments: [("en", ": read up to "), ("zh", "：已读到 ")])
  func quietLines(language: String, label: String) throws {
    try ScratchDirectory.with { folder in
      let log = folder.appendingPathComponent("nacos.log")
      try Data("2024-03-01 23:58:00,000 INFO on\n".utf8).write(to: log)
      let words = ["follow", "node1=\(folder.path)", "--zone", "+08:00", "-v", "--lang", language]
      let expected = ["00", "05"].map { "node1\(label)2024-03-01T15:58:\($0).000Z" }
      try RunningTool.with(words) { tool in
        func progress() throws -> [Substring] {
          try tool.errorLines().filter { $0.contains(label) }
        }
        try tool.wait { try progress().count == 1 }
        let file = try FileHandle(forWritingTo: log)
        try file.seekToEnd()
        try file.write(contentsOf: Data("2024-03-01 23:58:05,000 INFO on\n".utf8))
        tool.signal(SIGHUP)
        try tool.wait { try progress().count == 2 }
        #expect(try progress().map(String.init) == expected)
      }
    }
  }
}
