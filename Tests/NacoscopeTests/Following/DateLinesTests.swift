import Foundation
import Testing

@Suite("The log of a service shows that follow runs, and the date of its messages", .waits)
struct DateLinesTests {
  @Test("the date is that of the logs, and is printed again after midnight") func midnight() throws
  {
    try ScratchDirectory.with { folder in
      let log = folder.appendingPathComponent("nacos.log")
      let error = "ERROR failed\njava.lang.OutOfMemoryError: Java heap space\n"
      try Data("2024-03-01 23:58:00,000 \(error)2024-03-01 23:58:30,000 INFO on\n".utf8).write(
        to: log)
      try RunningTool.with(["follow", folder.path, "--zone", "+08:00"]) { tool in
        try tool.wait { try !tool.lines().isEmpty }
        #expect(try tool.errorLines() == ["watching 1 node", "date: 2024-03-01"])
        let file = try FileHandle(forWritingTo: log)
        try file.seekToEnd()
        try file.write(contentsOf: Data("2024-03-02 00:10:00,000 \(error)".utf8))
        tool.signal(SIGINT)
        try tool.wait { tool.status != nil }
        let dates = try tool.errorLines().filter { $0.hasPrefix("date") }
        #expect(dates == ["date: 2024-03-01", "date: 2024-03-02"])
      }
    }
  }
}
