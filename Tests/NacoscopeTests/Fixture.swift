import Foundation
import Outputs

@testable import Pipeline

/// An excerpt of a real cluster's logs with its ground truth, in `fixtures/NAME` (see fixtures/README.md).
struct Fixture: Sendable, Equatable, CustomStringConvertible {
  let name: String
  var description: String { name }

  init(_ name: String) { self.name = name }

  static let package = URL(fileURLWithPath: #filePath).deletingLastPathComponent()
    .deletingLastPathComponent().deletingLastPathComponent()
  static let root = package.appendingPathComponent("fixtures")
  /// The inputs for tests of single layers.
  static let inputs = package.appendingPathComponent("Tests/Inputs")

  /// All fixtures: the directories that contain a truth.jsonl.
  static let all: [Fixture] = names(in: root).filter {
    FileManager.default.fileExists(atPath: root.appendingPathComponent("\($0)/truth.jsonl").path)
  }.map(Fixture.init)

  var directory: URL { Self.root.appendingPathComponent(name) }
  /// The nodes' directories.
  var nodes: [String] { Self.names(in: directory).filter { $0.hasPrefix("node") } }
  /// The report on the whole fixture.
  var report: Facts {
    FixtureReports.report(name) {
      precondition(Self.all.contains { $0.name == name }, "no fixture \(name)")
      return Analysis().report([directory])
    }
  }

  /// The findings of one rule.
  func findings(_ rule: String) -> [Facts.Finding] { report.findings.filter { $0.rule == rule } }

  /// Passes `body` a temporary copy of the fixture that it may modify.
  func withCopy<T>(_ body: (URL) throws -> T) throws -> T {
    try ScratchDirectory.with { folder in
      for node in nodes {
        try FileManager.default.copyItem(
          at: directory.appendingPathComponent(node), to: folder.appendingPathComponent(node))
      }
      return try body(folder)
    }
  }

  /// Names in a directory, sorted; none when there is no such directory.
  static func names(in directory: URL) -> [String] {
    ((try? FileManager.default.contentsOfDirectory(atPath: directory.path)) ?? []).sorted()
  }

  /// Every log below a directory, sorted by path.
  static func logs(in directory: URL) -> [URL] {
    let found = FileManager.default.enumerator(at: directory, includingPropertiesForKeys: nil)
    return (found?.allObjects as? [URL] ?? [])
      .filter { $0.lastPathComponent.contains(".log") || $0.pathExtension == "out" }
      .sorted { $0.path < $1.path }
  }
}

extension JSONReport {
  /// The report as text.
  static func render(_ report: Facts, _ options: RenderOptions = RenderOptions()) -> String {
    String(decoding: bytes(report, options), as: UTF8.self)
  }
}
