import Foundation
import Testing

@testable import Console

@Suite("Failed writes to stdout")
struct StandardOutputTests {
  @Test("EIO means a closed terminal, but is an error on a file") func failingDisk() throws {
    let file = try #require(FileHandle(forReadingAtPath: #filePath))
    let device = try #require(FileHandle(forWritingAtPath: "/dev/null"))
    #expect(!StandardOutput.meansClosed(EIO, on: file.fileDescriptor))
    #expect(StandardOutput.meansClosed(EIO, on: device.fileDescriptor))
  }
}
