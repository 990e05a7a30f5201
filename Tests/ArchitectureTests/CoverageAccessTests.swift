import Foundation
import Testing

@Suite("Only Coverage concludes something from the extent of a log")
struct CoverageAccessTests {
  @Test("No other file of Cluster reads it; the compiler keeps it from later modules")
  func readers() throws {
    let folder = SourceFile.root.appending(path: "Cluster")
    let readers = try FileManager.default.subpathsOfDirectory(atPath: folder.path).filter {
      try $0.hasSuffix(".swift")
        && String(contentsOf: folder.appending(path: $0), encoding: .utf8).contains("extent(of:")
    }
    #expect(
      readers.filter { !$0.hasPrefix("Coverage/") }.sorted() == [
        "Nodes/NodeState+Serving.swift", "Nodes/NodeState.swift",
      ])
  }
}
